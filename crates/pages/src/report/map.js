// The map of districts: colour by quantile, hatched where not published.

const mapData = {
  residents: new Map((data.residents?.districts ?? []).map(it => [it.code, it.people])),
  ...Object.fromEntries(Object.entries(present).map(([name, { cells }]) => [name, new Map(cells.map(it => [`${it.district}|${it.day_type}`, it.hours]))])),
  errors: new Map((data.presence?.[0]?.cells ?? []).map(it => [it.district, it.place_error])),
};

/** The estimate shown for a district: null when not published, undefined when not in the code list. */
function peopleAt(code) {
  if (state.measure === "residents") return mapData.residents.get(code);
  return mapData[state.measure].get(`${code}|${state.day}`)?.[state.hour];
}

/** What is said of a place beside its interval: phones are counted where their masts stand. */
function placeError(code) {
  const error = state.measure in present ? mapData.errors.get(code) : undefined;
  return error === undefined ? "" : `, place error ${error} %`;
}

/** Two significant digits, so that a legend can be read. */
function roundBreak(value) {
  const power = 10 ** Math.max(0, Math.floor(Math.log10(value)) - 1);
  return Math.round(value / power) * power;
}

/** Lower ends of up to six classes with about as many published cells each, for all hours alike. */
function breaksOf(measure) {
  const all = measure === "residents" ? [...mapData.residents.values()] : [...mapData[measure].values()].flat();
  const values = all.filter(Boolean).map(it => it[0]).sort((a, b) => a - b);
  if (!values.length) return [];
  const inner = [1, 2, 3, 4, 5].map(part => roundBreak(values[Math.floor(part * values.length / 6)]));
  return [values[0], ...new Set(inner.filter(it => it > values[0]))];
}

function inWords(people) {
  if (people === undefined) return "not in this table";
  if (people === null) return `not published. ${whyHidden}`;
  return `${group(people[0])} ${isOfPhones() ? "active phones" : "people"}, 95% range ${interval(people)}${people[3] ? "; near the threshold, likely a little high" : ""}`;
}

function startMap() {
  const svg = d3.select("#map > svg").attr("viewBox", "0 0 1000 1000"), layer = svg.append("g");
  const { districts } = data.geography;
  const place = d3.geoMercator().fitExtent([[20, 20], [980, 980]], { type: "MultiPoint", coordinates: districts.flatMap(it => it.rings.flat()) });
  // A district without an outline is a ring of one corner, and becomes a dot.
  const outline = ring => ring.length > 1 ? `M${ring.map(place).join("L")}Z` : `M${place(ring[0])}m-9 0a1 1 0 1 0 18 0a1 1 0 1 0 -18 0`;
  const shapes = districts.map(it => ({
    ...it, title: it.name ? `${it.name} (${it.code})` : it.code, d: it.rings.map(outline).join(""), at: place([0, 1].map(axis => d3.mean(it.rings.flat(), point => point[axis]))),
  }));
  const paths = layer.selectAll("path").data(shapes).join("path").attr("d", it => it.d).attr("role", "img").on("click focus", (_, it) => change({ place: it.code }));
  const [tips, ring] = [paths.append("title"), layer.append("path").attr("class", "ring")];
  const chosen = () => shapes.find(it => it.code === state.place) ?? d3.greatest(shapes, it => peopleAt(it.code)?.[0] ?? 0);
  const zoom = d3.zoom().scaleExtent([1, 40]).on("zoom", ({ transform }) => layer.attr("transform", transform));
  svg.call(zoom).on("wheel.zoom", null);
  d3.selectAll("[data-zoom]").on("click", ({ target }) => Number(target.dataset.zoom)
    ? svg.call(zoom.scaleBy, Number(target.dataset.zoom)).call(zoom.translateTo, ...chosen().at) : svg.call(zoom.transform, d3.zoomIdentity));
  // The arrow keys go to the nearest district in their direction.
  paths.on("keydown", (event, from) => {
    const [east, south] = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] }[event.key] ?? [];
    if (east === undefined) return;
    event.preventDefault();
    const far = it => {
      const [x, y] = [it.at[0] - from.at[0], it.at[1] - from.at[1]], ahead = x * east + y * south;
      return ahead > 0 ? ahead + 2.5 * Math.abs(x * south - y * east) : NaN;
    };
    paths.nodes()[d3.minIndex(shapes, far)]?.focus();
  });
  const breaks = Object.fromEntries(measures().map(name => [name, breaksOf(name)]));
  const paint = () => {
    const own = breaks[state.measure], shape = chosen(), people = peopleAt(shape.code), isTimed = state.measure in present;
    const shade = index => `c${Math.round(Math.max(0, index) * 5 / Math.max(1, own.length - 1))}`;
    const fill = it => it ? shade(own.findLastIndex(least => it[0] >= least)) : it === null ? "hatched" : "out";
    paths.attr("class", it => fill(peopleAt(it.code))).attr("tabindex", it => it === shape ? 0 : -1);
    tips.text(it => `${it.title}, ${it.region}: ${inWords(peopleAt(it.code))}`);
    ring.attr("d", shape.d);
    at("time").hidden = !isTimed;
    at("hour").value = state.hour;
    at("hour-text").textContent = at("hour").ariaValueText = hourText(state.hour);
    put("legend", ...own.map((least, index) => h("li", {}, h("i", { class: shade(index) }), `from ${group(least)}`)), h("li", {}, h("i", { class: "reserve" }), "not published, which is not zero"));
    put("place", h("h3", {}, shape.title), people && h("p", { class: "big" }, group(people[0])), h("p", { class: "note" }, inWords(people) + placeError(shape.code)));
    const measure = isTimed ? state.measure : Object.keys(present)[0];
    const days = dayTypes.map(name => [name, mapData[measure].get(`${shape.code}|${name}`)]).filter(([, hours]) => hours?.some(Boolean));
    put("curve", days.length && chartPanel("lines", `${shape.title} by hour`, measureNames[measure], d3.range(24).map(clock), days));
  };
  choices("measure", measures().map(name => [name, measureNames[name]]));
  choices("day", dayTypes.map(name => [name, name[0].toUpperCase() + name.slice(1)]));
  at("hour").addEventListener("input", event => change({ hour: Number(event.target.value) }));
  let timer = 0;
  at("play").addEventListener("click", () => {
    timer = timer ? clearInterval(timer) : setInterval(() => change({ hour: (state.hour + 1) % 24 }), 700);
    at("play").textContent = timer ? "Pause" : "Play";
  });
  state.place = chosen().code;
  on(["measure", "hour", "day", "place"], paint);
  paint();
}
