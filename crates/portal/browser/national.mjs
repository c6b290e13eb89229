// The weight and speed of pages over releases with every district of Great Britain, as those of 27 million people have.
//
// A page depends on the number of published cells, not on the people behind them. So 190 people a district and a
// large budget stand in for them. Usage: node national.mjs REPOSITORY PROGRAM FOLDER; a folder that exists is reused.

import assert from "node:assert/strict";
import fs from "node:fs";
import path from "node:path";
import { faults, launch, measure, signIn, step, visitor } from "./browser.mjs";
import { Instance, MONTHS, PASSWORD, districts, freePort } from "./instance.mjs";

const [root, program, folder] = process.argv.slice(2);
const instance = new Instance(program, folder);
// These have the longest code lists. Nobody moves here, so most of their cells are hidden.
const others = ["residents", "present_population", "daily_presence", "catchment", "trips"];
instance.once("policy", () => {
  instance.create([]);
  instance.unlist("web_audience");
  instance.list(["presence"], 0.4);
  instance.list(others, 0.08);
  instance.approve();
});
for (const month of MONTHS) {
  instance.once(month, () => instance.load(month, districts(root), 190, (at, hour) => 160 + (at + hour) % 30));
  for (const product of month === MONTHS[1] ? others : ["presence"]) {
    instance.once(`${product}-${month}`, () => instance.run(["release", "run", product, "--period", month, "--partial"]));
  }
}

// The second month of `presence` is held for an officer.
const decided = ["--by", "olu", "--reason", "a test"], json = args => JSON.parse(instance.run([...args, "--json"]));
instance.once("held", () => {
  const month = ["presence", "--period", MONTHS[1], "--partial"];
  instance.edit("policy/policy.toml", [/^approval = "none"/m, 'approval = "officers"']);
  instance.run(["release", "approve", json(["release", "propose", ...month]).id, ...decided], PASSWORD);
  instance.run(["release", "run", ...month]);
});

const port = await freePort(), origin = `http://127.0.0.1:${port}`, browser = await launch();
const told = it => `${it.seconds.toFixed(2)} s; ${Math.round(it.sent / 1000)} kB sent, ${Math.round(it.unpacked / 1000)} kB unpacked`;

for (const { id } of json(["release", "inbox"]).held) {
  await step("Great Britain, first page after a start: an officer's review of `presence`", () => first("olu", `/inbox/${id}`));
  instance.run(["release", "publish", id, ...decided], PASSWORD);
  instance.edit("policy/policy.toml", [/^approval = "officers"/m, 'approval = "none"']);
  instance.approve();
}

await step("Great Britain: the releases", () => {
  const read = release => JSON.parse(fs.readFileSync(path.join(instance.data, "releases", release, "manifest.json")));
  const all = fs.readdirSync(path.join(instance.data, "releases")).map(read), sum = key => all.reduce((total, it) => total + it[key], 0);
  assert(all.filter(it => it.product === "presence").every(it => it.cells_released > 0.95 * it.cells_in_code_list));
  return `${all.length} releases with ${sum("cells_in_code_list").toLocaleString("en")} cells, ${sum("cells_released").toLocaleString("en")} of them published`;
});

/** Starts a server, and measures the first page that it makes from the releases. */
async function first(user, address, options) {
  const stop = await instance.serve(port), page = await visitor(browser, origin);
  try {
    const taken = await measure(await signIn(page, user), address, options);
    if (process.env.QUORATE_SCREENSHOTS) await page.screenshot({ path: path.join(process.env.QUORATE_SCREENSHOTS, `national-${user}${address.replace(/\W+/g, "-")}.png`), fullPage: true });
    assert(options || taken.sent < 600_000, told(taken));
    return told(taken);
  } finally {
    await page.context().close();
    await stop();
  }
}

const products = ["presence", "residents", "present_population", "present_population?table=district_daypart_home_area", "daily_presence", "catchment", "catchment?metric=catchment_share", "trips"];
for (const address of ["/places", "/places?q=Leeds", "/place?code=LS1", "/place?code=LS1&vs=M1", "/explore?show=map&by=present_in", "/explore?of=Leeds&by=hour", "/flows", "/area", "/catalogue", ...products.map(it => `/products/${it}`)]) {
  await step(`Great Britain, first page after a start: \`${address}\``, () => first("bea", address));
}
await step("Great Britain: the explorer's table turns into a chart, whose scripts come only then", async () => {
  const stop = await instance.serve(port), page = await signIn(await visitor(browser, origin), "bea");
  try {
    await page.goto("/explore?of=LS1&measure=active_phones&by=hour&show=table");
    assert.equal(await page.evaluate(() => typeof Plot), "undefined");
    await page.getByText("Filter, sort, or show as a map").click();
    await page.locator("#x-show").selectOption("");
    await page.locator(".chart svg").first().waitFor();
  } finally {
    await page.context().close();
    await stop();
  }
});
await step("Great Britain: the whole map at 400 kbit/s", () => first("bea", "/products/presence", { slow: true }));
instance.edit("agreements/council.toml", ["areas = []", 'areas = ["LS"]']);
for (const address of ["/place?code=LS1", "/products/present_population"]) {
  await step(`Great Britain, under an agreement for one area: \`${address}\``, () => first("bea", address));
}
instance.edit("agreements/council.toml", ['areas = ["LS"]', "areas = []"]);
await step("Great Britain: no policy violation and no other host", () => assert.deepEqual(faults, []));
await browser.close();
