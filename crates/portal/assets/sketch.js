// Fills the form of an area from its map. One click is the middle of a circle, and three or more are corners.
// A postcode moves the map to its circle, and a file replaces both.

/* global L */

/** A form has at most 1 MB, and its encoding can triple a text. */
const FILE_BYTES = 300_000;

/** Returns the corners that the form already has. */
export function sketch(map) {
  const [text, file, near, metres] = ["shape", "file", "near", "metres"].map(it => document.getElementById(it));
  const layer = L.layerGroup().addTo(map), radius = () => Math.max(Number(metres.value), 1);
  let corners = [], middle = null, typing;

  function show() {
    const style = { className: "sketch", interactive: false };
    layer.clearLayers();
    (middle ? L.circle(middle, { radius: radius(), ...style }) : L.polygon(corners, style)).addTo(layer);
    for (const it of middle ? [middle] : corners) L.circleMarker(it, { className: "corner", radius: 4, interactive: false }).addTo(layer);
  }

  function setCorners(now) {
    corners = now;
    middle = now.length === 1 ? now[0] : null;
    text.value = now.length < 3 ? "" : `POLYGON((${[...now, now[0]].map(([lat, lon]) => `${lon.toFixed(5)} ${lat.toFixed(5)}`).join(", ")}))`;
    file.value = "";
    for (const it of [file, near]) it.setCustomValidity("");
    show();
  }

  function clicked(now) {
    setCorners(now);
    near.value = middle?.map(it => it.toFixed(5)).join(", ") ?? "";
  }

  async function locate() {
    const asked = near.value;
    if (!asked.trim() || text.value) return;
    // After a failure, sending the form tells what is wrong.
    const point = await fetch(`/locate.json?q=${encodeURIComponent(asked)}`).then(it => it.json()).catch(() => undefined);
    if (asked !== near.value) return;
    near.setCustomValidity(point === null ? near.dataset.unknown : "");
    if (!point) return;
    middle = point.toReversed();
    map.fitBounds(L.latLng(middle).toBounds(3 * radius()), { animate: false });
    show();
  }

  const drawn = /^POLYGON\(\(([-\d., ]+)\)\)$/.exec(text.value);
  if (drawn) corners = drawn[1].split(",").slice(0, -1).map(it => it.trim().split(" ").map(Number).reverse()).filter(it => it.length === 2 && it.every(Number.isFinite));
  show();
  locate();
  map.doubleClickZoom.disable();
  map.on("click", ({ latlng }) => clicked([...corners, [latlng.lat, latlng.lng]]));
  document.querySelector("[data-undo]").addEventListener("click", () => clicked(corners.slice(0, -1)));
  document.querySelector("[data-clear]").addEventListener("click", () => clicked([]));
  metres.addEventListener("input", show);
  text.addEventListener("input", () => near.setCustomValidity(""));
  near.addEventListener("input", () => {
    setCorners([]);
    clearTimeout(typing);
    typing = setTimeout(locate, 400);
  });
  file.addEventListener("change", async () => {
    const [own] = file.files;
    file.setCustomValidity(own?.size > FILE_BYTES ? file.dataset.large : "");
    near.setCustomValidity("");
    [corners, middle, near.value] = [[], null, ""];
    show();
    text.value = file.reportValidity() && own ? await own.text() : "";
  });
  return corners;
}
