// Pictures of figures with intervals. A figure is [value, lower end, upper end]; a cell without one is not published.

/** Bars from zero with their intervals; `rows` are [label, figure]. */
function barPicture(width, rows, show) {
  const largest = Math.max(...rows.map(([, it]) => it?.[2] ?? 0));
  const x = value => value / largest * (width - 4);
  const svg = s("svg", { width, height: 40 * rows.length });
  rows.forEach(([label, it], at) => {
    const y = 40 * at;
    svg.append(s("text", { y: y + 14 }, label), s("text", { class: it ? "strong" : "soft", x: width, y: y + 14, "text-anchor": "end" }, it ? show(it[0]) : "not published"));
    if (!it) return svg.append(s("rect", { class: "gap", y: y + 19, width: 28, height: 12 }));
    svg.append(s("rect", { class: "bar", y: y + 19, width: x(it[0]), height: 12 }), s("path", { class: "whisker", d: `M${x(it[1])} ${y + 25}H${x(it[2])}` }));
  });
  return svg;
}

/** Lines with bands over `labels`. A line is [name, figures]; `null` is not published and hatched, `undefined` has no data. */
function linePicture(width, labels, lines) {
  const [height, left, foot] = [190, 42, 22];
  const largest = Math.max(1, ...lines.flatMap(([, all]) => all.map(it => it?.[2] ?? 0)));
  const each = (width - left - 6) / labels.length;
  const x = at => left + (at + .5) * each;
  const y = value => 8 + (1 - value / largest) * (height - foot - 8);
  const svg = s("svg", { width, height });
  lines[0][1].forEach((it, at) => it === null && svg.append(s("rect", { class: "gap", x: x(at) - each / 2, y: 8, width: each, height: y(0) - 8 })));
  for (let value = 0; value <= largest; value += step(largest, 4)) {
    svg.append(s("line", { class: "axis", x1: left, x2: width, y1: y(value), y2: y(value) }), s("text", { class: "soft", x: left - 6, y: y(value) + 4, "text-anchor": "end" }, value >= 1000 ? `${value / 1000}k` : value));
  }
  const every = Math.ceil((8 * Math.max(...labels.map(it => it.length)) + 10) / each);
  labels.forEach((label, at) => at % every || svg.append(s("text", { class: "soft", x: x(at), y: height - 4, "text-anchor": "middle" }, label)));
  lines.forEach(([, all], order) => {
    const other = order ? " other" : "";
    for (const run of runs(all)) {
      // A lone figure is drawn a little wide.
      const points = run.length > 1 ? run.map(at => [x(at), all[at]]) : [-4, 4].map(by => [x(run[0]) + by, all[run[0]]]);
      const along = end => points.map(([across, it]) => `${across} ${y(it[end])}`);
      svg.append(s("path", { class: `band${other}`, d: `M${[...along(2), ...along(1).reverse()].join("L")}Z` }), s("path", { class: `line${other}`, d: `M${along(0).join("L")}` }));
    }
  });
  return svg;
}

/** A map of district outlines that shows the rectangle around some points; returns it and its projection. */
function landPicture(width, points) {
  const height = Math.min(380, width);
  const squeeze = Math.cos(points[0][1] * Math.PI / 180);
  const [[west, east], [south, north]] = [0, 1].map(axis => [Math.min, Math.max].map(pick => pick(...points.map(it => it[axis]))));
  const scale = Math.min((width - 110) / Math.max((east - west) * squeeze, .02), (height - 70) / Math.max(north - south, .02));
  const place = ([lon, lat]) => [width / 2 + (lon - (west + east) / 2) * squeeze * scale, height / 2 - (lat - (south + north) / 2) * scale];
  const rings = (data.geography?.districts ?? []).flatMap(it => it.rings).map(ring => ring.map(place));
  const seen = rings.filter(ring => ring.some(([x, y]) => Math.abs(x - width / 2) < width && Math.abs(y - height / 2) < height));
  return [s("svg", { width, height }, s("path", { class: "land", d: seen.map(ring => `M${ring.map(it => it.map(Math.round).join(" ")).join("L")}Z`).join("") })), place];
}

/** Arrows to and from a place, as wide as their figures; `flows` are [other place, whether it leaves, figure], the largest first. */
function flowPicture(width, own, flows) {
  const [svg, place] = landPicture(width, [own.at, ...flows.map(([it]) => it.at)]);
  for (const [other, leaves, it] of flows) {
    const [from, to] = (leaves ? [own, other] : [other, own]).map(end => place(end.at));
    svg.append(s("path", { class: leaves ? "out" : "in", d: arrow(from, to, Math.max(1.5, 13 * it[0] / flows[0][2][0])) }));
  }
  const taken = [];
  for (const spot of new Set([own, ...flows.map(([it]) => it)])) {
    const [x, y] = place(spot.at);
    svg.append(s("circle", { class: "dot", cx: x, cy: y, r: 3.5 }));
    const half = 3.6 * spot.name.length;
    const middle = Math.min(width - half, Math.max(half, x));
    const top = [y - 9, y + 19].find(top => taken.every(it => Math.abs(it.top - top) > 14 || Math.abs(it.middle - middle) > it.half + half));
    if (top === undefined) continue;
    taken.push({ middle, top, half });
    svg.append(s("text", { class: spot === own ? "name strong" : "name", x: middle, y: top }, spot.name));
  }
  return svg;
}

/** The outline of half an arrow on one side of a line, so that the two directions lie beside each other. */
function arrow([x, y], to, width) {
  const length = Math.max(1, Math.hypot(to[0] - x, to[1] - y));
  const [east, south] = [(to[0] - x) / length, (to[1] - y) / length];
  const [start, end] = [.1 * length, .9 * length];
  const neck = end - Math.min(8 + 1.5 * width, .4 * length);
  const corners = [[start, 0], [end, 0], [neck, 4 + 1.5 * width], [neck, width], [start, width]];
  return `M${corners.map(([along, aside]) => `${x + along * east + (aside + 1) * south} ${y + along * south - (aside + 1) * east}`).join("L")}Z`;
}

/** Rings of equal width around a place, darker for more people; `rows` are [label, figure], the nearest first. */
function ringPicture(width, rows, show) {
  const radius = Math.min(150, width / 2 - 2);
  const each = radius / rows.length;
  const largest = Math.max(...rows.map(([, it]) => it?.[0] ?? 0));
  const [svg, middle] = [s("svg", { width, height: 2 * radius + 4 }), { cx: radius + 2, cy: radius + 2 }];
  for (let at = rows.length - 1; at >= 0; at--) {
    const [it, r] = [rows[at][1], each * (at + 1)];
    svg.append(s("circle", { ...middle, r, fill: "var(--surface)" }), s("circle", { ...middle, r, class: it ? `c${Math.round(4 * it[0] / largest)}` : "gap" }), s("circle", { ...middle, r, class: "disc" }));
  }
  rows.forEach(([label, it], at) => {
    const off = at ? each * (at + .5) : 8;
    svg.append(s("text", { class: "name", x: middle.cx, y: middle.cy - off + 4 }, label), s("text", { class: "name strong", x: middle.cx, y: middle.cy + off + 5 }, it ? show(it[0]) : "[c]"));
  });
  return svg;
}
