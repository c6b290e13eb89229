// Every page works without this script. With it, a form that is marked `data-live` updates the page as it changes:
// the server renders the page again, and the elements that are marked `data-part` are replaced.

"use strict";

/** Fetches the page for the state of a form. Only one request is under way; the newest state follows it. */
function updater(form) {
  let running = null, isStale = false;
  const load = async () => {
    do {
      isStale = false;
      const address = `${form.getAttribute("action")}?${new URLSearchParams([...new FormData(form)].filter(([, value]) => value))}`;
      const response = await fetch(address).catch(() => null);
      // The session has ended, or the page is refused: the page itself says why.
      if (!response?.ok || response.redirected) return location.assign(address);
      const text = await response.text();
      // A form may be among the parts, and must not lose what was chosen meanwhile.
      if (isStale && form.querySelector("[data-part]")) continue;
      replace(new DOMParser().parseFromString(text, "text/html"));
      history.replaceState(null, "", address);
    } while (isStale);
    running = null;
  };
  return () => {
    isStale = true;
    return running ??= load();
  };
}

/** Closes the tables that a chart shows as well. */
function fold(page) {
  for (const it of page.querySelectorAll("details[data-folded]")) it.open = false;
}

/** A page loads only the scripts that it needs, so a map that turns into a chart lacks some. They run in their order. */
function addScriptsOf(page) {
  const loaded = new Set([...document.scripts].map(script => script.getAttribute("src")));
  for (const script of page.querySelectorAll("script[src]")) {
    const src = script.getAttribute("src");
    if (!loaded.has(src)) document.head.append(Object.assign(document.createElement("script"), { src, async: false }));
  }
}

function replace(page) {
  const focused = document.activeElement?.id;
  fold(page);
  for (const part of document.querySelectorAll("[data-part]")) {
    const next = page.getElementById(part.id);
    for (const it of part.querySelectorAll("details[id]")) page.getElementById(it.id)?.toggleAttribute("open", it.open);
    if (next) part.replaceWith(next);
  }
  if (focused) document.getElementById(focused)?.focus({ preventScroll: true });
  document.getElementById("status").textContent = (document.querySelector("[data-say] .panel h2") ?? document.querySelector("[data-say]"))?.textContent ?? "";
  addScriptsOf(page);
  document.dispatchEvent(new Event("updated"));
}

/** Shows the hour beside its slider, and steps through the day while the button is pressed. */
function clock(form, update) {
  const slider = form.querySelector("input[type=range]"), button = form.querySelector("[data-play]");
  if (!slider) return;
  const show = () => {
    const text = `${slider.value.padStart(2, "0")}:00`;
    form.querySelector("[data-hour]").textContent = text;
    slider.setAttribute("aria-valuetext", text);
  };
  let playing = null;
  slider.addEventListener("input", show);
  button.hidden = false;
  button.addEventListener("click", async () => {
    const own = playing = playing ? null : {};
    button.setAttribute("aria-pressed", Boolean(own));
    while (own && own === playing) {
      slider.value = (Number(slider.value) + 1) % 24;
      show();
      await Promise.all([update(), new Promise(done => setTimeout(done, 700))]);
    }
  });
}

fold(document);

// On a phone the explorer's choices would push its chart off the screen.
if (matchMedia("(max-width: 48rem)").matches) {
  for (const choices of document.querySelectorAll("details[data-folded-if-narrow]")) choices.open = false;
}


// A printed page needs its caveats.
addEventListener("beforeprint", () => document.getElementById("about")?.setAttribute("open", ""));

for (const form of document.querySelectorAll("form[data-live]")) {
  const update = updater(form);
  form.querySelector("[data-update]").hidden = true;
  // A control that is marked `data-reloads` changes what the page is about, so its form is sent as usual.
  form.addEventListener("input", event => { if (!["text", "search"].includes(event.target.type)) update(); });
  form.addEventListener("change", event => { if (event.target.type === "text") update(); });
  form.addEventListener("submit", event => {
    if (event.submitter?.matches("[data-reloads]")) return;
    event.preventDefault();
    update();
  });
  clock(form, update);
}

for (const button of document.querySelectorAll("[data-print]")) {
  button.hidden = false;
  button.addEventListener("click", () => print());
}

document.getElementById("sql")?.addEventListener("keydown", event => {
  if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) event.target.form.requestSubmit();
});
