// Every table of every product of one month that the program ships, released from a simulated operator and opened in the portal.
//
// Usage: node products.mjs REPOSITORY PROGRAM FOLDER; a folder that exists is reused.

import assert from "node:assert/strict";
import { audit, audited, faults, launch, press, signIn, step, visitor } from "./browser.mjs";
import { Instance, MONTHS, freePort } from "./instance.mjs";

const [, program, folder] = process.argv.slice(2), instance = new Instance(program, folder), month = MONTHS[1];
instance.simulate();

const port = await freePort(), stop = await instance.serve(port), browser = await launch();
const page = await signIn(await visitor(browser, `http://127.0.0.1:${port}`), "bea");

/** The first row's released number, which follows its estimate if it has one, is in the release's own `weighted.csv`, or else `data.csv`, in the row that the page's CSV link names. */
async function isInTheFile(rows, address) {
  const shown = page.locator("#rows tbody tr:has(td.number:not(.soft))").first();
  if (!await shown.count()) return false;
  const numbers = (await shown.locator("td.number").allTextContents()).join(" ").replace(/[,*]/g, "").match(/\d+/g);
  if (await shown.locator("td.number:not(.soft) .hint").count()) numbers.splice(0, numbers.length - 3);
  const { table, measure, by, ...keys } = Object.fromEntries(new URL(await page.locator('a[href*="rows.csv"]').evaluate(it => it.href)).searchParams);
  delete keys.month;
  const own = rows.filter(row => row.level === table && Object.entries(keys).every(([key, code]) => row[key] === code));
  assert(own.some(row => ["", "_lo", "_hi"].every((end, at) => (row[`${measure}_weighted${end}`] ?? row[measure + end]) === numbers[at])), `${address}: ${numbers} by ${by}`);
  return true;
}

for (const product of instance.products()) {
  await step(`\`${product}\``, async () => {
    const rows = instance.rows(`${product}-${month}`), tables = [...new Set(rows.map(it => it.level))];
    await page.goto(`/products/${product}`);
    await audit(page, `product-${product}`);
    let published = 0;
    for (const table of tables) {
      const address = `/products/${product}?table=${table}`;
      assert.equal((await page.goto(address)).status(), 200, address);
      const hasNumber = await isInTheFile(rows, address);
      assert(hasNumber || /hour|day/.test(table) || !rows.some(it => it.level === table && Number(it.people_weighted ?? it.people)), `${address} opens without a number`);
      published += hasNumber;
    }
    const link = page.getByRole("link", { name: "Derived figures" });
    if (!await link.count()) return `${tables.length} tables, ${published} with numbers`;
    await press(page, "Derived figures");
    if (!audited.has("metrics")) await audit(page, "metrics");
    const metrics = await page.locator("#metric option").evaluateAll(all => all.map(it => it.value));
    for (const metric of metrics) assert.equal((await page.goto(`/products/${product}?metric=${metric}`)).status(), 200, metric);
    return `${tables.length} tables, ${published} with numbers; ${metrics.length} derived figures`;
  });
}

await step("A series by day", async () => {
  await page.goto("/products/daily_presence?by=day");
  await page.locator(".chart svg").waitFor();
  await audit(page, "series");
});
await step("All products: axe, both widths, no policy violation", () => assert.deepEqual(faults, []));
await browser.close();
await stop();
