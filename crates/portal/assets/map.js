// Draws each `.map` with Leaflet, from the outlines of this server and the numbers in its `data-map` (src/map.rs).
// Nothing comes from another host. streets.js adds the operator's street map, and sketch.js the drawing of an area.

/* global L, d3 */
"use strict";

(() => {
  const LARGER = ["lad", "area", "region"], STEPS = 10_000;
  const fetched = new Map(), views = new Map(), open = new Map();
  const version = new URL(document.currentScript.src).search;
  const flipped = ([lon, lat]) => [lat, lon];

  /** Leaflet reads a string as markup, so every text goes into an element. */
  const plain = text => Object.assign(document.createElement("span"), { textContent: text });

  function points(steps) {
    const all = steps.split(" ").map(Number), at = [0, 0];
    return d3.range(0, all.length, 2).map(it => [(at[1] += all[it + 1]) / STEPS, (at[0] += all[it]) / STEPS]);
  }

  async function outlines(address) {
    const { districts, names, towns } = await (await fetch(address)).json();
    const district = ([code, name, larger, isCovered, centre, rings]) => ({
      name, isCovered, centre: points(centre)[0], rings: rings.map(points),
      codes: { district: code, ...Object.fromEntries(LARGER.map((level, at) => [level, larger[at]])) },
    });
    names.district = Object.fromEntries(districts.map(([code, name]) => [code, name && code.length <= 6 ? `${code}, ${name}` : name]));
    return { districts: districts.map(district), names, towns };
  }

  function told(box, data, value, [lo, hi]) {
    const digits = { minimumFractionDigits: data.decimals, maximumFractionDigits: data.decimals, useGrouping: "always" };
    const number = it => it?.toLocaleString(document.documentElement.lang, digits), { between, least, hidden } = box.dataset;
    return value === null ? hidden : `${number(value)} (${(hi === null ? least : between).replace("{lo}", number(lo)).replace("{hi}", number(hi))})`;
  }

  /** Draws the districts; returns the corners of the chosen ones, of those with a number, and of the covered ones. */
  function places({ map, box, data, land, name }) {
    const cells = new Map(data.cells.map(it => [it[0], it])), corners = { chosen: [], counted: [], covered: [] }, rings = [];
    const poolOf = new Map(Object.entries(data.pools).flatMap(([pool, members]) => members.map(member => [member, pool])));
    for (const it of land.districts) {
      const code = it.codes[data.level], pool = poolOf.get(code), members = data.pools[pool]?.length ?? 1;
      // The outermost pool may have a whole country, which the first view leaves out.
      const isNear = members <= 100, cell = cells.get(pool ?? code), isChosen = data.chosen.includes(code);
      const shade = !cell ? it.isCovered && (!cells.size || data.is_catchment) ? "land" : "out" : cell[1] === null ? "hatched" : `c${data.classes.findLast(own => own[0] <= cell[1] / members)?.[1] ?? 0}`;
      const shape = options => it.rings.length ? L.polygon(it.rings, { smoothFactor: 0.5, ...options }) : L.circleMarker(it.centre, { radius: 7, ...options });
      const isActive = Boolean(code) && it.isCovered && !("draws" in box.dataset), own = shape({ className: `place ${shade}`, pane: "ground", interactive: isActive }).addTo(map);
      own.getElement().dataset.code = code;
      if (isActive) own.bindTooltip(() => plain(cell ? `${name(code)}${pool ? ` (${pool})` : ""}: ${told(box, data, cell[1], cell[2])}` : name(code)), { sticky: true });
      if (isActive && data.link) own.on("click", () => location.assign(data.link + encodeURIComponent(code)));
      if (isChosen) rings.push(shape({ className: data.level === "district" ? "ring" : "tinted", interactive: false }));
      for (const [list, has] of [["chosen", isChosen], ["counted", isNear && cell?.[1]], ["covered", it.isCovered]]) if (has) corners[list].push(it.centre, ...it.rings[0] ?? []);
    }
    for (const it of rings) it.addTo(map);
    return corners;
  }

  function zone({ map, box }, { name, link, rings: steps }) {
    const rings = steps.map(points), corners = rings.flat();
    const own = L.polygon(rings, { className: "zone", smoothFactor: 0, fillRule: "nonzero", pane: "ground", interactive: !("draws" in box.dataset) }).addTo(map);
    own.bindTooltip(plain(name), { permanent: true, direction: "top", className: "zone-name" }).openTooltip(d3.greatest(corners, ([lat]) => lat));
    if (link) own.on("click", () => location.assign(link));
    return corners;
  }

  /** A flow bends to its right, so that the two directions lie apart, and is widest where it arrives. */
  function flows({ map, box, data, name }) {
    const top = d3.max(data.lines, it => it.value), shapes = [];
    for (const it of data.lines.toReversed()) {
      const own = L.polygon([], { className: "flow", smoothFactor: 0 }).addTo(map);
      own.bindTooltip(() => plain(`${it.codes.map(name).join(" → ")}: ${told(box, data, it.value, it.range)}`), { sticky: true });
      own.getElement().style.opacity = 0.2 + 0.7 * Math.sqrt(it.value / top);
      shapes.push(() => {
        const [from, to] = it.ends.map(end => map.project(flipped(end))), along = to.subtract(from), length = from.distanceTo(to) || 1;
        const right = L.point(-along.y, along.x).divideBy(length), width = 1 + (data.lines.length < 12 ? 11 : 7) * it.value / top, head = Math.max(0.5, 1 - (5 + 2 * width) / length);
        const at = (share, aside) => map.unproject(from.add(along.multiplyBy(share)).add(right.multiplyBy(0.5 * length * share * (1 - share) + aside)));
        const shaft = d3.range(13).map(step => head * step / 12);
        own.setLatLngs([...shaft.map(share => at(share, width * share)), at(head, 1.5 * width + 2), at(1, 0), at(head, -0.5 * width - 2), ...shaft.reverse().map(share => at(share, 0))]);
      });
    }
    map.on("zoomend", () => shapes.forEach(it => it()));
    return data.lines.slice(0, 60).flatMap(it => it.ends.map(flipped));
  }

  /** Names the largest towns that fit without touching; where there are none, the districts. */
  function names({ map, land }) {
    const layer = L.layerGroup().addTo(map);
    const all = land.towns.length ? land.towns.map(([name, lon, lat]) => [name, [lat, lon]]) : land.districts.map(it => [it.name || it.codes.district, it.centre]);
    map.on("moveend", () => {
      const bounds = map.getBounds(), box = map.getPixelBounds(), taken = [];
      layer.clearLayers();
      for (const [name, place] of all) {
        if (taken.length === 30) break;
        if (!bounds.contains(place)) continue;
        const middle = map.project(place), half = [12 + 3.5 * name.length, 14], room = L.bounds(middle.subtract(half), middle.add(half));
        if (!box.contains(room) || taken.some(it => it.intersects(room))) continue;
        taken.push(room);
        L.marker(place, { icon: L.divIcon({ html: plain(name), className: "town", iconSize: [0, 0] }), interactive: false, keyboard: false }).addTo(layer);
      }
    });
  }

  async function draw(box) {
    const data = JSON.parse(box.dataset.map), address = box.dataset.outlines + (data.around ? `&lon=${data.around[0]}&lat=${data.around[1]}` : "");
    if (!fetched.has(address)) fetched.set(address, outlines(address));
    const [land, sketching] = await Promise.all([fetched.get(address), "draws" in box.dataset ? import(`/assets/sketch.js${version}`) : null]);
    if (!box.isConnected) return;
    // The wheel scrolls the page until the map is clicked.
    const map = L.map(box, { attributionControl: false, zoomControl: false, scrollWheelZoom: false, zoomSnap: 0.25, maxZoom: box.dataset.streets ? 18 : 16, minZoom: 2 });
    map.on("focus", () => map.scrollWheelZoom.enable()).on("blur", () => map.scrollWheelZoom.disable());
    map.fitWorld({ animate: false });
    // Shades lie under the streets, and flows and outlines over them.
    map.createPane("ground").style.zIndex = 150;
    open.set(box, map);
    L.control.zoom({ zoomInTitle: box.dataset.in, zoomOutTitle: box.dataset.out }).addTo(map);
    L.control.scale({ imperial: false }).addTo(map);
    const own = { map, box, data, land, name: code => land.names[data.level]?.[code] || code };
    const { chosen, counted, covered } = places(own), zones = data.zones.flatMap(it => zone(own, it)), lines = flows(own);
    const drawn = data.drawn.map(ring => ring.map(flipped)), sketched = sketching?.sketch(map) ?? [];
    L.polygon(drawn, { className: "sketch", interactive: false }).addTo(map);
    if (land.towns.length || !box.dataset.streets) names(own);
    const isOfZones = drawn.length || data.zones.some(it => !it.link) || !counted.length;
    const framed = [[sketched, 0.5], [lines, data.lines.length < 12 ? 0.4 : 0.12], data.is_catchment ? [[...chosen, ...zones, ...counted], 0.08] : [chosen, 0.6], [isOfZones ? [...zones, ...drawn.flat()] : [], drawn.length ? 0.2 : 0.8], [counted, 0.02], [covered, 0]];
    const [corners, margin] = framed.find(it => it[0].length) ?? [[[0, 0]], 0], kept = views.get(box.id + data.chosen);
    const frame = () => map.fitBounds(L.latLngBounds(corners).pad(margin), { animate: false, maxZoom: box.dataset.streets ? 16 : 14 });
    if (kept) map.setView(...kept, { animate: false }); else frame();
    map.fire("zoomend").fire("moveend");
    map.on("moveend", () => views.set(box.id + data.chosen, [map.getCenter(), map.getZoom()]));
    if (box.dataset.streets) {
      // The figures stay readable if the streets cannot be had.
      await import(`/assets/streets.js${version}`).then(it => it.addStreets(map, box)).catch(console.error);
    }
    box.dataset.ready = "";
  }

  // A map keeps its middle when its box changes, as it does for printing.
  const sizes = new ResizeObserver(changed => changed.forEach(it => open.get(it.target)?.invalidateSize()));
  matchMedia("print").addEventListener("change", () => open.forEach(it => it.invalidateSize()));

  function drawAll() {
    sizes.disconnect();
    for (const map of open.values()) map.remove();
    open.clear();
    for (const box of document.querySelectorAll("[data-map]")) draw(box).then(() => sizes.observe(box));
  }

  drawAll();
  document.addEventListener("updated", drawAll);
})();
