"use strict";
// State, address and small parts. A picture is a table, from which the shared charts are drawn.

const data = JSON.parse(document.getElementById("data").textContent) || {};
// Each column's figures are followed by what they estimate, and the page goes by that.
if (data.explorer?.figures) {
  const meaningOf = figures => figures?.measure.split(" means ")[1];
  data.explorer.figures = data.explorer.figures.flatMap((figures, order, all) => meaningOf(figures) ? [] : [{ ...figures, measure: meaningOf(all[order + 1]) ?? figures.measure }]);
}
const at = id => document.getElementById(id);
const svgSpace = document.querySelector("svg").namespaceURI;
const group = value => Math.round(value).toLocaleString("en-GB");
// The upper end of a lower bound is the largest number, or none.
const upperEnd = figure => figure?.[2] != null && figure[2] < 1e18 ? figure[2] : undefined;
const interval = (figure, show = group) => upperEnd(figure) === undefined ? `at least ${show(figure[1])}` : `${show(figure[1])} to ${show(figure[2])}`;
const floor = data.headline?.floor ?? 50;
const whyHidden = `Fewer than ${floor} people, or noise put it under the threshold, or it would have revealed such a group. Which of these is not known.`;
// What is counted by the hour, by measure: present people and active phones, on an average day and on at least one day.
const measureOf = it => (it.is_of_phones ? ["seen", "presence"] : ["present_once", "present"])[Number(it.is_average)];
const present = Object.fromEntries((data.presence ?? []).map(it => [measureOf(it), it]));
const dayTypes = data.presence?.[0]?.day_types ?? [];
const measureNames = {
  residents: "Residents", present: "Present people, average day", present_once: "Present people, at least once",
  presence: "Active phones, average day", seen: "Active phones, at least once",
};
const isOfPhones = () => present[state.measure]?.is_of_phones;
const clock = hour => `${String(hour).padStart(2, "0")}:00`;
const hourText = hour => isOfPhones() ? `${clock(hour)} to ${clock(hour + 1)}` : clock(hour);

const state = { measure: "residents", hour: 12, day: "weekday", place: "", area: "", kind: "site", category: "", site: "", spot: "", date: "", part: "" };
const listeners = [];

/** Changes the state, redraws what listens to a changed key, and keeps the address in step. */
function change(next) {
  const keys = Object.keys(next).filter(key => state[key] !== next[key]);
  if (!keys.length) return;
  Object.assign(state, next);
  for (const [needs, draw] of listeners) if (needs.some(key => keys.includes(key))) draw();
  const address = new URLSearchParams(Object.entries(state).filter(([, value]) => value !== ""));
  history.replaceState(null, "", `#${address}`);
}

/** Calls `draw` whenever one of `needs` changes. */
function on(needs, draw) { listeners.push([needs, draw]); }

/** What the address asks for, as far as it exists. */
function fromAddress() {
  if (!location.hash.includes("=")) return {};
  const wanted = Object.fromEntries([...new URLSearchParams(location.hash.slice(1))].filter(([key]) => Object.hasOwn(state, key)));
  if ("hour" in wanted) {
    wanted.hour = Math.min(23, Math.max(0, Math.trunc(Number(wanted.hour)) || 0));
    wanted.measure ??= Object.keys(present)[0] ?? "residents";
  }
  if (wanted.day && !dayTypes.includes(wanted.day)) delete wanted.day;
  if (wanted.measure && !measures().includes(wanted.measure)) delete wanted.measure;
  return wanted;
}

/** The measures that this page has. */
function measures() { return Object.keys(measureNames).filter(name => name === "residents" ? data.residents?.districts.length : present[name]); }

function build(node, attributes, children) {
  for (const [name, value] of Object.entries(attributes ?? {})) {
    if (name.startsWith("on")) node.addEventListener(name.slice(2), value);
    else if (value !== false && value != null) node.setAttribute(name, value === true ? "" : value);
  }
  node.append(...children.flat().filter(child => child != null));
  return node;
}

/** An element; `onclick` and the like are listeners. */
function h(tag, attributes, ...children) { return build(document.createElement(tag), attributes, children); }

/** An SVG element. */
function s(tag, attributes, ...children) { return build(document.createElementNS(svgSpace, tag), attributes, children); }

/** Fills a list of choices; it is absent when there is nothing to choose. */
function choices(key, options) {
  const list = at(key);
  list.parentElement.hidden = options.length < 2;
  list.append(...options.map(([value, label]) => h("option", { value }, label)));
  list.addEventListener("change", () => change({ [key]: list.value }));
  on([key], () => { list.value = state[key]; });
  list.value = state[key];
}

/** A figure is [value, lower end, upper end]; `null` is not published, and `undefined` has no data. */
const written = (it, show = group) => it ? `${show(it[0])} (${interval(it, show)})` : it === null ? "[c]" : "[x]";

function panel(title, note, ...parts) { return h("section", { class: "panel" }, h("h3", {}, title), h("p", { class: "note" }, note), parts); }

/** A chart over `labels` with its table; each of `series` is [name, figure for each label]. */
function chartPanel(kind, title, note, labels, series, ticks = labels) {
  const cell = (name, it, lost) => h("td", { class: "number", "data-series": name, "data-value": it?.[0], "data-lo": it?.[1], "data-hi": upperEnd(it), "data-outage": lost?.[0] }, written(it), lost ? "†" : null);
  const table = h("table", {}, h("thead", {}, h("tr", {}, h("td"), series.map(([name]) => h("th", { scope: "col", class: "number" }, name)))),
    h("tbody", {}, labels.map((label, order) => h("tr", { "data-tick": ticks[order] }, h("th", { scope: "row" }, label), series.map(([name, all, lost]) => cell(name, all[order], lost?.[order]))))));
  return panel(title, note, h("div", { class: "chart", "data-chart": kind, "aria-hidden": "true" }),
    series.length > 1 ? h("ul", { class: "keys" }, series.map(([name], order) => h("li", {}, h("i", { class: `k${order}` }), name))) : null,
    h("details", {}, h("summary", {}, "Show as table"), h("div", { class: "scroll", role: "region", tabindex: 0, "aria-label": `${title}: ${note}` }, table)));
}

/** Bars from zero with their intervals; `rows` are [label, figure]. */
function barPanel(title, note, rows, show = group, ...more) {
  const largest = Math.max(...rows.map(([, it]) => upperEnd(it) ?? it?.[0] ?? 0)), x = value => `${100 * value / largest}%`;
  const bar = it => s("svg", { "aria-hidden": "true" }, s("rect", { class: "column", height: "100%", width: x(it[0]) }), s("line", { class: "whisker", x1: x(it[1]), x2: x(upperEnd(it) ?? largest), y1: "50%", y2: "50%" }));
  const row = ([label, it]) => h("tr", {}, h("th", { scope: "row" }, label), h("td", { class: "meters" }, it && bar(it)),
    h("td", { class: "number" }, it ? [show(it[0]), h("span", { class: "range" }, interval(it, show))] : written(it)));
  return panel(title, note, ...more, h("table", { class: "ranked" }, h("tbody", {}, rows.map(row))));
}

/** Replaces what an element shows, and has its charts drawn. */
function put(id, ...parts) {
  at(id).replaceChildren(...parts.filter(Boolean));
  document.dispatchEvent(new Event("updated"));
}

/** Residents by gender and age. */
function startPyramid() {
  const groups = data.residents.pyramid, bands = [...new Set(groups.map(it => it.age_band))];
  const areas = new Map(groups.filter(it => it.area).map(it => [it.area, it.area_name || it.area]));
  const options = groups.some(it => !it.area) ? [["*", "All areas together"], ...areas] : [...areas];
  const people = (gender, band, area) => groups.find(it => it.gender === gender && it.age_band === band && (it.area || "*") === area)?.people;
  const series = area => ["F+", "M+"].map(gender => [gender, bands.map(band => people(gender, band, area))]);
  const published = ([area]) => series(area).flatMap(it => it[1]).filter(Boolean).length;
  if (!options.some(([area]) => area === state.area)) state.area = d3.greatest(options, published)[0];
  const draw = () => put("pyramid", chartPanel("columns", "Residents by gender and age", "", bands, series(state.area)));
  choices("area", options);
  on(["area"], draw);
  draw();
}

/** Unpacks the libraries, which are in gzip and Base64, and draws the page. */
async function start(libraries) {
  for (const packed of libraries.split(" ")) {
    const bytes = new Blob([Uint8Array.from(atob(packed), it => it.charCodeAt(0))]);
    document.head.append(h("script", {}, await new Response(bytes.stream().pipeThrough(new DecompressionStream("gzip"))).text()));
  }
  for (const part of document.querySelectorAll(".needs-script")) part.hidden = false;
  state.measure = measures()[0] ?? "";
  state.day = dayTypes[0] ?? "";
  Object.assign(state, fromAddress());
  if (at("map")) startMap();
  if (at("pyramid")) startPyramid();
  if (at("web")) startSites();
  if (at("explorer")) startExplorer();
  addEventListener("hashchange", () => change(fromAddress()));
}
