// Draws each chart with Observable Plot from the table in its section, so that the two cannot disagree.
//
// A chart is `<div class="chart" data-chart="columns">`, or `lines`. A row of its table has `data-tick`, and for each series
// a cell with `data-series`, which has `data-value`, `data-lo` and `data-hi` unless its number is hidden, and `data-outage`
// if masts were out of service. A row may have the
// class `chosen`, and a link. After replacing content, dispatch `updated` on the document.

/* global Plot */
"use strict";

(() => {
  function read(box) {
    const rows = [...box.closest("section").querySelectorAll("tr[data-tick]")];
    const amount = text => text === undefined ? NaN : Number(text), words = it => it.textContent.trim().replace(/\s+/g, " ");
    return rows.map((row, at) => {
      const cells = [...row.querySelectorAll("[data-series]")];
      return {
        at, tick: row.dataset.tick, link: row.querySelector("a")?.href, isChosen: row.classList.contains("chosen"),
        said: [words(row.cells[0]), ...cells.map(it => `${it.dataset.series}: ${words(it)}`)].join("\n"),
        points: cells.map(({ dataset }, series) => ({ at, series, value: amount(dataset.value), lo: amount(dataset.lo), hi: amount(dataset.hi), isOut: "outage" in dataset })),
      };
    });
  }

  const colour = it => `var(--k${it.series % 5})`;

  function lines(points) {
    const line = { x: "at", z: "series" };
    return [
      Plot.areaY(points, { ...line, y1: "lo", y2: "hi", fill: colour, fillOpacity: 0.16 }),
      // Dashes tell the series apart without colour.
      ...[...new Set(points.map(it => it.series))].map(series => Plot.lineY(points.filter(it => it.series === series), {
        ...line, y: "value", stroke: colour, strokeWidth: 2.5, strokeDasharray: [null, "7 5", "1 5", "9 4 1 4", "14 5"][series % 5],
      })),
      Plot.dot(points, { x: "at", y: "value", fill: colour, r: 2.2 }),
    ];
  }

  function columns(points, count, top, widest) {
    const step = Math.min(0.76 / count, widest), middle = it => it.at + step * (it.series - (count - 1) / 2);
    const bar = { x1: it => middle(it) - step * 0.47, x2: it => middle(it) + step * 0.47, y1: 0 };
    return [
      Plot.rect(points, { ...bar, y2: "value", fill: colour, fillOpacity: 0.75 }),
      Plot.rect(points.filter(it => Number.isNaN(it.value)), { ...bar, y2: top / 30, fill: "var(--hatch)", fillOpacity: 0.5 }),
      Plot.ruleX(points, { x: middle, y1: "lo", y2: "hi", stroke: "var(--ink)", strokeWidth: 1.5 }),
    ];
  }

  function draw(box) {
    const rows = read(box), points = rows.flatMap(it => it.points), { clientWidth: width, clientHeight: height } = box;
    if (!rows.length || !width) return;
    const top = Math.max(1, ...points.flatMap(it => [it.value, it.hi]).filter(Number.isFinite));
    const number = it => it.toLocaleString(document.documentElement.lang, { useGrouping: "always" });
    const room = 8 + 7 * Math.max(...rows.map(it => it.tick.length));
    const every = [1, 2, 3, 4, 6].find(it => it * (width - 60) / rows.length > room) ?? 12;
    const slot = { x1: it => it.at - 0.5, x2: it => it.at + 0.5, y1: 0, y2: top };
    const chart = Plot.plot({
      width, height, marginLeft: 18 + 7 * number(Math.round(top)).length, marginRight: 10, marginTop: 12,
      x: { domain: [-0.5, rows.length - 0.5], ticks: rows.map(it => it.at).filter(it => it % every === 0), tickFormat: it => rows[it].tick, label: null },
      y: { domain: [0, top], nice: true, ticks: 5, tickFormat: number, tickSize: 0, grid: true, label: null },
      color: { type: "identity" },
      marks: [
        Plot.rect(rows.filter(it => it.isChosen), { ...slot, fill: "var(--ink)", fillOpacity: 0.08 }),
        box.dataset.chart === "lines" ? lines(points) : columns(points, rows[0].points.length, top, 90 * rows.length / width),
        Plot.text(points.filter(it => it.isOut), { x: "at", y: it => it.hi || 0, dy: -9, text: () => "†", fill: "var(--warm)", fontSize: 16 }),
        Plot.rect(rows, { ...slot, fill: "transparent", href: "link", title: "said", className: "slots" }),
      ],
    });
    // Plot brings an inline style sheet, which a content security policy may forbid; style.css has those rules.
    chart.querySelector("style").remove();
    for (const link of chart.querySelectorAll("a")) link.setAttribute("tabindex", "-1");
    box.replaceChildren(chart);
  }

  // The observer draws a chart at once, and again whenever its width changes.
  const sizes = new ResizeObserver(changed => changed.forEach(it => draw(it.target)));

  function watch() {
    sizes.disconnect();
    for (const box of document.querySelectorAll(".chart")) sizes.observe(box);
  }

  watch();
  document.addEventListener("updated", watch);
})();
