// A retailer's own site, and the questions of a media planner; questions.mjs asks them.

import assert from "node:assert/strict";
import { download, drawn, press, rowsOf, says } from "./browser.mjs";

const total = (rows, column) => rows.reduce((sum, it) => sum + Number(it[column]), 0);
const cellOf = (page, code, column) => page.locator(`.listing tr[data-code="${code}"] .${column}`);
const listed = page => page.locator(".listing tbody tr").evaluateAll(all => all.map(it => it.dataset.code));

const webTruth = {};

/** The customers of a group who truly used a site, or with "" any site. */
function users(demo, site, group = {}, operator = "operator") {
  webTruth[operator] ??= demo.truthFile("web.csv", operator);
  return total(webTruth[operator].filter(it => it.name === site && Object.entries(group).every(([key, code]) => it[key] === code)), "people");
}

const reach = (demo, site, group, operator) => 100 * users(demo, site, group, operator) / users(demo, "", group, operator);
const adults = (demo, site) => demo.truth("web_audience", "site", "people", { site })[0].adults;

async function choose(page, choices) {
  for (const [name, label] of Object.entries(choices)) await page.getByLabel(name, { exact: true }).selectOption({ label });
  await press(page, /^Show$/, "main");
}

async function build(demo, role, choices) {
  await demo.enter(`Enter as ${role}`);
  await press(demo.page, "Audiences", "nav");
  await choose(demo.page, choices);
}

/** Takes the suggested price, or the most accurate one; the answer is stored if this folder was asked before. */
async function pay(demo, name, { isMostAccurate = false } = {}) {
  const { page } = demo;
  if (await page.locator("#answered").count()) return "free, as it was asked before";
  if (isMostAccurate) await page.locator("#offer").getByRole("radio", { disabled: false }).first().check();
  const price = await page.locator("#offer tr:has(:checked) td").last().innerText();
  await demo.check(name);
  await press(page, "Ask at this price");
  await says(page, "Opening them again is free");
  return `for ${price} of the budget`;
}

export const questions = {
  async R5(demo) {
    const { page } = demo, name = "Corner shop";
    await demo.enter("Enter as buyer");
    await demo.search("LU1 2", /^LU1/);
    await demo.search("lu1 2tl", "Draw your own area here");
    await drawn(page);
    await page.locator(".map .corner").waitFor();
    await page.locator(".map").click();
    await page.getByLabel("Name of the area").fill(name);
    await page.getByLabel("Radius in metres").fill("400");
    await demo.check("own-area");
    await press(page, "Show what will be counted");
    await says(page, "0.50 km²", "It is private");
    const size = await page.locator("#size").innerText(), own = page.locator("#around tr", { hasText: "Your area lies here" }).first();
    assert.match(await own.innerText(), /^LU1/);
    const [real] = demo.truth("footfall", "district", "average_day", { present_in: "LU1" });
    const footfall = demo.holds(await demo.figure(own.locator(".footfall")), real.adults);
    await demo.check("own-area-counted");
    await demo.picture("own-area", page.locator(".panels"));
    await press(page, "Send for approval");
    await press(page, name, "main");
    await says(page, size, "Already published around it");
    return `${size} Its district's footfall at once: ${footfall}`;
  },

  async M1(demo) {
    const { page } = demo;
    await build(demo, "buyer", { Category: "News" });
    const sites = await listed(page), [first] = sites;
    const news = rowsOf(demo.run("sites", "export")).filter(it => it.category === "News").map(it => it.site ?? it.domain);
    assert(sites.length >= 5 && sites.every(it => news.includes(it)), `${sites}`);
    assert.equal(users(demo, first), Math.max(...news.map(it => users(demo, it))));
    for (const site of sites.slice(0, 5)) demo.holds(await demo.figure(cellOf(page, site, "people")), adults(demo, site));
    assert.equal(rowsOf((await download(page, "Download the table")).buffer)[0].site, first);
    await demo.check("audience");
    await demo.picture("audience-news", page.locator(".heading"), page.locator(".listing tbody tr").nth(4));
    return `${sites.length} sites; reach of ${first} in per cent: ${demo.holds(await demo.figure(cellOf(page, first, "reach")), reach(demo, first))}`;
  },

  async M2(demo) {
    const { page } = demo, group = { gender: "F", age_band: "25-34" };
    // One month's reserve does not pay for the match, the rivals' minutes and this.
    await build(demo, "analyst", { "From age": "25", "To age": "34", Gender: "Women", Month: "September 2026" });
    const trueReach = (site, among) => reach(demo, site, among, "operator-september");
    // Where the release has the largest sites by gender and age, the offer is one link away.
    const longer = "See the price of a longer list";
    if (await page.getByRole("link", { name: longer }).count()) await press(page, longer);
    const price = await pay(demo, "audience-price", { isMostAccurate: true }), sites = await listed(page);
    assert(sites.length >= 10, `${sites}`);
    const largest = demo.holds(await demo.figure(cellOf(page, sites[0], "reach")), trueReach(sites[0], group));
    await press(page, "By index");
    const [best] = await listed(page);
    const index = demo.holds(await demo.figure(cellOf(page, best, "index")), 100 * trueReach(best, group) / trueReach(best));
    await demo.check("audience-answer");
    await demo.picture("audience-index", page.locator(".heading"), page.locator(".listing tbody tr").nth(4));
    return `${sites.length} sites, ${price}; reach of ${sites[0]}: ${largest}; index of ${best}: ${index}`;
  },

  async M3(demo) {
    const { page } = demo, pair = ["bbc.co.uk", "theguardian.com"], shops = ["tesco.com", "sainsburys.co.uk"];
    const shown = async () => [await demo.figure(page.locator("#any")), await demo.figure(page.locator("#several dd"))];
    await build(demo, "analyst", { Category: "News" });
    for (const site of pair) await page.getByLabel(`Include ${site}`).check();
    await press(page, "Joint reach of the ticked sites");
    if (await page.locator("#offer").count()) await pay(demo, "joint-price");
    const combinations = demo.truth("web_overlap", "combination", "people");
    const using = least => total(combinations.filter(it => pair.filter(site => it.labels.combination.includes(site)).length >= least), "adults");
    const [any, both] = (await shown()).map((it, at) => demo.holds(it, using(at + 1)));
    await demo.picture("audience-joint", page.locator(".heading"), page.locator(".listing"));

    // No list has these two, so their truth is known only as a sum: any and both add up to the two audiences.
    for (const [at, name] of ["Tesco", "Sainsbury's"].entries()) await page.getByLabel(`Site or app ${at + 1}`).fill(name);
    await choose(page, {});
    const price = await pay(demo, "joint-price"), figures = (await shown()).filter(it => it.value);
    const sum = demo.holds(Object.fromEntries(["value", "lo", "hi"].map(it => [it, total(figures, it)])), adults(demo, shops[0]) + adults(demo, shops[1]));
    await demo.check("joint-reach");
    return `BBC or Guardian: ${any}; both: ${both}. Tesco and Sainsbury's, ${price}: ${figures.map(it => it.value).join(" + ")} = ${sum}`;
  },

  async M4(demo) {
    const { page } = demo, found = [];
    await demo.enter("Enter as buyer");
    await demo.search("bbc.co.uk", "bbc.co.uk");
    const sites = await listed(page);
    assert(sites.length >= 3 && sites.includes("bbc.co.uk"), `${sites}`);
    const september = demo.truthFile("web.csv", "operator-september");
    for (const site of sites) {
      const real = demo.truthFile("visits.csv").find(it => it.site === site);
      for (const it of ["minutes", "visits"]) {
        const shown = await demo.figure(cellOf(page, site, it));
        if (shown.value) found.push(`${it} ${demo.holds(shown, real[it] / users(demo, site))}`);
      }
      const { lo, hi } = await demo.figure(cellOf(page, site, "change"));
      const change = 100 * (users(demo, site) / total(september.filter(it => it.name === site), "people") - 1);
      found.push(`change in per cent ${demo.holds({ value: (lo + hi) / 2, lo, hi }, change)}`);
    }
    await demo.check("site-rivals");
    // A release has the minutes of the largest sites only; those of a category's leaders are a priced question.
    await build(demo, "analyst", { Category: "News" });
    await press(page, /See the price of this audience.s time spent/);
    const price = await pay(demo, "time-price", { isMostAccurate: true }), timed = [];
    for (const site of await listed(page)) {
      const shown = await demo.figure(cellOf(page, site, "minutes"));
      if (shown.value) timed.push(`${site} ${demo.holds(shown, demo.truthFile("visits.csv").find(it => it.site === site).minutes / users(demo, site))}`);
    }
    return { found: `${sites[0]}: ${found.slice(0, 3).join("; ")}. Minutes, ${price}: ${timed.join("; ")}`, lacks: timed.length < 2 && "the minutes of a rival" };
  },

  async M5(demo) {
    const { page } = demo, site = "bbc.co.uk";
    await build(demo, "buyer", { "Living in": "East of England", Category: "News" });
    const regional = demo.holds(await demo.figure(cellOf(page, site, "reach")), reach(demo, site, { region: "E12000006" }));
    await press(page, /^BBC/, "#rows");
    await says(page, "Where do they live?", "Where do its users spend time?");
    await demo.search("LU1", /^LU1/);
    await press(page, "Everybody here", "main");
    const row = page.locator("#categories tbody tr").first(), category = await row.locator("th").innerText();
    const [real] = demo.truth("place_web", "district_category", "people", { present_in: "LU1", category });
    return `reach in the East of England: ${regional}; ${category} in LU1: ${demo.holds(await demo.figure(row.locator(".number").first()), real.adults)}`;
  },
};
