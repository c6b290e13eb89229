// A buyer's questions with real clicks, on a phone and on a desk: places, websites, flows and a drawn area.
//
// Usage: node answers.mjs REPOSITORY PROGRAM FOLDER; a folder that exists is reused. Answers are held against `quorate estimate`,
// and tables against the releases' own files.

import assert from "node:assert/strict";
import fs from "node:fs";
import path from "node:path";
import { audit, download, drawn, faults, isRounded, launch, press, says, signIn, step, visitor } from "./browser.mjs";
import { Instance, MONTHS, PASSWORD, freePort } from "./instance.mjs";

const [, program, folder] = process.argv.slice(2), instance = new Instance(program, folder), month = MONTHS[1];
instance.simulate();
const port = await freePort(), stop = await instance.serve(port), browser = await launch();
const arrive = async (name, options) => signIn(await visitor(browser, `http://127.0.0.1:${port}`, options), name);
const files = new Map(), rowsOf = release => files.get(release) ?? files.set(release, instance.rows(release)).get(release);
const estimates = (...request) => JSON.parse(instance.run(["estimate", ...request, "--period", month, "--json"])).estimates;

async function search(page, text, result) {
  await page.getByRole("searchbox", { name: "Place, area or website" }).fill(text);
  await press(page, "Search");
  await press(page, result, "main");
  // questions.mjs tests the view of a place's visitors.
  if (await page.getByRole("link", { name: "Everybody here" }).count()) await press(page, "Everybody here");
}

/** The answer is the estimator's, with its range, and needs no scrolling. */
async function answers(page, { value, low: lo, high: hi }, at = 0) {
  const said = page.locator(".hero [data-say]").nth(at), box = await said.locator(".note strong").boundingBox();
  const [figure, range] = await said.locator(".big, .note strong").allInnerTexts(), [least, most] = range.replaceAll(",", "").split(" to ");
  isRounded(figure, value, lo, hi);
  assert(least <= lo && most >= hi && most - least <= 2 * (hi - lo), `${range} for ${lo} to ${hi}`);
  assert(box.y + box.height < page.viewportSize().height, `the range is at ${box.y} pixels`);
}

/** No jargon, and no sentence twice. */
async function readsPlainly(page) {
  const text = (await page.locator("main").innerText()).replace(/^Source.*|Releases? \S+/gm, "");
  assert.doesNotMatch(text, /ρ|ε|\brows\b|[a-z]_[a-z]|\[[cx]\]|customers of data|\bnone\b(?! of| under)|undefined|NaN/);
  const sentences = (await page.locator("main :is(.about li, .basis, .inset, .hero .note)").allInnerTexts()).flatMap(it => it.split(/(?<=\.) /));
  const long = sentences.filter(it => it.length > 50);
  assert.deepEqual(long, [...new Set(long)]);
}

/** Downloads the table of every panel, and holds its largest number against its release; returns how many there are. */
async function savesEachTable(page) {
  const panels = await page.locator(".panel:has(tbody tr):not(#rivals)").evaluateAll(all => all.map(it => it.id));
  for (const id of panels) {
    const [file] = await Promise.all([page.waitForEvent("download"), page.locator(`#${id} .save a[href*="csv="]`).click()]);
    const [head, ...lines] = fs.readFileSync(await file.path(), "utf8").trim().split("\n").map(line => [...`${line},`.matchAll(/(?:"([^"]*)"|([^,]*)),/g)].map(it => it[1] ?? it[2]));
    const column = head[head.indexOf("range_low") - 1], rows = lines.map(it => Object.fromEntries(head.map((name, at) => [name, it[at]])));
    const saved = rows.reduce((one, other) => Number(other[column]) > Number(one[column]) ? other : one), isShare = column.endsWith("_percent");
    // Sums over purposes and lengths are in no release.
    if (!saved[column] || ["purposes", "lengths"].includes(id)) continue;
    const measure = { trips: "rows", trips_a_day: "average_day" }[column] ?? column.replace("_percent", ""), keys = head.filter(it => it in rowsOf(saved.release)[0] && ![measure, "status", "index"].includes(it) && saved[it]);
    const pair = other => rowsOf(saved.release).find(row => row.site === saved.site && row.also_site === other).people;
    const share = row => 100 * (id === "other_sites" ? pair(saved.also_site) / pair(saved.site) : row[measure]);
    const released = saved.counts === "population" ? `${measure}_weighted` : measure;
    // An estimate adds the people whom a measurement misses, so it lies in the measurement's range, or has the measurement in its own.
    const holds = (value, low, high) => Number(low) <= Number(value) && Number(value) <= Number(high || Infinity);
    const agrees = row => holds(isShare ? share(row) : row[released], saved.range_low, saved.range_high) || !isShare && holds(saved[column], row[`${released}_range_lo`] || NaN, row[`${released}_range_hi`]);
    assert(rowsOf(saved.release).some(row => keys.every(it => row[it] === saved[it]) && agrees(row)), `${id}: ${JSON.stringify(saved)}`);
    // The last column may be an index.
    const figures = await page.locator(`#${id} th.index`).count() ? "td:not(:last-child)" : "td";
    const shown = (await page.locator(`#${id} tbody ${figures}`).allTextContents()).map(it => parseFloat(it.replaceAll(",", ""))).filter(Number.isFinite);
    // A panel that has only lower bounds prints no estimate.
    if (!shown.length && (await page.locator(`#${id} tbody`).textContent()).includes("at least")) continue;
    isRounded(String(Math.max(...shown)), saved[column], saved.range_low, saved.range_high || saved.interval_high);
  }
  return panels.length;
}

async function pansAndZooms(page, map) {
  await drawn(page);
  await map.scrollIntoViewIfNeeded();
  const scale = map.locator(".leaflet-control-scale-line"), town = map.locator(".town span", { hasText: /^Bolton$/ }), box = await map.boundingBox();
  const from = await town.boundingBox(), start = [box.x + box.width / 2, box.y + box.height - 60];
  await page.mouse.move(...start);
  await page.mouse.down();
  await page.mouse.move(start[0] + 30, start[1], { steps: 3 });
  await page.waitForFunction(([own, x]) => own.getBoundingClientRect().x > x + 15, [await town.elementHandle(), from.x]);
  await page.mouse.up();
  const before = await scale.evaluate(it => it.outerHTML);
  await map.getByRole("button", { name: "Zoom in" }).click();
  await page.waitForFunction(([own, old]) => own.outerHTML !== old, [await scale.elementHandle(), before]);
}

const present = (district, hour) => estimates("present", "--place", district, "--where", `hour=${hour}`, "--where", "day_type=weekday")[0];
const audience = site => estimates("audience", "--site", site)[0];

for (const width of [390, 1280]) {
  const page = await arrive("bea", { viewport: { width, height: 800 } }), isAudited = width === 1280;
  const check = async name => {
    await readsPlainly(page);
    const count = await savesEachTable(page);
    if (isAudited) await audit(page, name);
    return `${count} tables agree with their releases`;
  };

  await step(`${width} px: the first page`, () => check("start"));

  await step(`${width} px: everybody in a place`, async () => {
    await search(page, "Bolton", /^BL1/);
    await answers(page, present("BL1", 18));
    await says(page, "When are they here?", "Where do they live?", "How old are they?", "How long do they stay?", "How often do they come?", "Which websites do they use?", "from month to month");
    await page.getByRole("slider").press("ArrowLeft");
    await page.getByRole("heading", { name: "How many at 17:00?" }).waitFor();
    await answers(page, present("BL1", 17));
    return check("place");
  });

  await step(`${width} px: two places`, async () => {
    await page.getByLabel("Compare with another place").fill("Horwich");
    await press(page, "Compare");
    await answers(page, present("BL1", 17));
    await answers(page, present("BL6", 17), 1);
    return check("two-places");
  });

  await step(`${width} px: a website, and two`, async () => {
    await search(page, "https://www.bbc.co.uk/news", "bbc.co.uk");
    await answers(page, audience("bbc.co.uk"));
    await says(page, "Reach among web users", "Index", "When is it used?", "Where do its users spend time?", "Only bbc.co.uk");
    await check("site");
    await page.getByLabel("Compare with another website").fill("guardian");
    await press(page, "Compare");
    await answers(page, audience("theguardian.com"), 1);
    await says(page, "Only bbc.co.uk and theguardian.com", "Only theguardian.com");
    assert.equal(await page.locator("#site_hours thead .number").count(), 1, "both are of one category");
    return check("two-sites");
  });

  await step(`${width} px: flows`, async () => {
    await press(page, "Flows", "nav");
    await press(page, "Trips between local authorities");
    const pairs = rowsOf(`trips-${month}`).filter(it => it.level === "flow" && Number(it.people_weighted));
    const measure = 2 * pairs.filter(it => Number(it.rows_weighted)).length >= pairs.length ? "trips" : "travellers";
    const flows = estimates(measure, "--by", "origin_lad,destination_lad").filter(flow => flow.labels.origin_lad !== flow.labels.destination_lad);
    await answers(page, flows.reduce((largest, flow) => flow.value > largest.value ? flow : largest));
    const tables = await check("flows");
    await pansAndZooms(page, page.locator("#flows .map"));
    await page.getByLabel("Time").selectOption("16-20");
    await page.locator("#matrix, #top_flows").getByText("16:00–20:00").first().waitFor();
    await savesEachTable(page);
    return tables;
  });

  await step(`${width} px: an area is drawn or uploaded, approved, and found on the map`, async () => {
    const name = `King's Road & ${width}`;
    await press(page, "My area", "nav");
    await drawn(page);
    if (isAudited) {
      const map = page.locator(".map"), box = await map.boundingBox();
      for (const [x, y] of [[0.3, 0.3], [0.62, 0.32], [0.6, 0.62], [0.32, 0.6]]) await map.click({ position: { x: x * box.width, y: y * box.height } });
      await audit(page, "area");
    } else {
      const outline = { type: "Polygon", coordinates: [[[-2.34, 53.57], [-2.26, 53.57], [-2.26, 53.62], [-2.34, 53.62], [-2.34, 53.57]]] };
      await page.getByLabel("Or upload its outline").setInputFiles({ name: "bury.geojson", mimeType: "application/geo+json", buffer: Buffer.from(JSON.stringify(outline)) });
      await page.waitForFunction(() => document.getElementById("shape").value);
    }
    await page.getByLabel("Name of the area").fill(name);
    await press(page, "Show what will be counted");
    await says(page, name, "What will be counted", "What it costs");
    const sectors = await page.locator("#sectors b").innerText();
    if (isAudited) await audit(page, "area-preview");
    await press(page, "Send for approval");
    await says(page, "Waits for approval");
    const olu = await arrive("olu", { viewport: { width, height: 800 } });
    await press(olu, /^Areas that partners drew/);
    await olu.getByLabel("Reason").fill("a town centre");
    await olu.getByLabel("Your password").fill(PASSWORD);
    if (isAudited) await audit(olu, "area-approval");
    await press(olu, "Approve the area");
    await olu.context().close();
    try {
      assert.equal(String(JSON.parse(instance.run(["zones", "list", "--json"])).find(it => it.name === name).sectors.length), sectors);
      await press(page, "Overview", "nav");
      await page.locator(".zone-name", { hasText: name }).waitFor();
      await search(page, "king's road", name);
      await page.locator(".map .zone").waitFor();
      await says(page, "with the next release");
    } finally {
      instance.run(["zones", "remove", name]);
      fs.rmSync(path.join(instance.data, "areas"), { recursive: true });
    }
  });

  await step(`${width} px: a zone with its numbers`, async () => {
    await search(page, "centre", /^centre$/);
    await answers(page, estimates("people", "--place", "centre")[0]);
    return check("zone");
  });
  await page.context().close();
}

const BRIEFS = ["/place?code=BL1", "/place?code=BL1&vs=BL9", "/place?lad=E08000001", "/site?domain=bbc.co.uk", "/flows"];

await step("Each page prints as a brief", async () => {
  const page = await arrive("bea"), sheets = [];
  for (const [at, address] of BRIEFS.entries()) {
    await page.goto(address);
    await drawn(page);
    assert((await download(page, "Brief as PDF")).buffer.includes("%PDF"));
    const pictures = process.env.QUORATE_SCREENSHOTS, file = await page.pdf({ format: "A4", path: pictures && path.join(pictures, `brief-${at}.pdf`) });
    sheets.push(file.toString("latin1").match(/\/Type \/Page\b/g).length);
  }
  assert(sheets.every(it => it <= 5), `${sheets}`);
  return `sheets of A4: ${sheets.join(", ")}`;
});

await step("Without script: every table, a comparison and an area", async () => {
  const page = await arrive("bea", { javaScriptEnabled: false, viewport: { width: 390, height: 800 } });
  for (const address of BRIEFS) {
    await page.goto(address);
    for (const table of await page.locator(".panel table").all()) assert(await table.isVisible(), address);
  }
  await search(page, "BL1", /^BL1/);
  await page.getByLabel("Compare with another place").fill("BL9");
  await press(page, "Compare");
  await answers(page, present("BL9", 18), 1);
  await press(page, "My area", "nav");
  await page.getByLabel("Name of the area").fill("Market");
  await page.getByLabel("Around this postcode or town").fill("BL9 0SW");
  await press(page, "Show what will be counted");
  await says(page, "BL9 0", "The counted area is", "Already published around it", "What it costs");
});

await step("In Spanish, with dark colours", async () => {
  const page = await arrive("bea", { colorScheme: "dark" });
  await press(page, "Español");
  for (const [at, address] of [...BRIEFS, "/area"].entries()) {
    await page.goto(address);
    // Credits and the names of categories are English.
    const text = (await page.locator("main :is(h2, label, thead, dt, summary, .note, .about li)").allInnerTexts()).join("\n");
    assert.doesNotMatch(text, /\b(the|people|with|from|of|days|district)\b/i, address);
    if ([0, 4].includes(at)) await audit(page, `spanish-dark-${at}`);
  }
});

await step("Answers: axe, both widths, no policy violation, no other host", () => assert.deepEqual(faults, []));
await browser.close();
await stop();
