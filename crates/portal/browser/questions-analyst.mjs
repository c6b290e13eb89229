// What an analyst asks: a feed (S3), a new cut (S4), and the crowd of the match (E). questions.mjs runs it.

import assert from "node:assert/strict";
import { download, press, rowsOf, says } from "./browser.mjs";
import { cell, sum } from "./questions-places.mjs";

/** The postcode sector of the stadium, and the districts within 2 km of it. */
const VENUE = "LU3 2", AROUND = ["LU3", "LU4"];

async function runStatement({ page, enter }, sql, { countsCustomers = false } = {}) {
  await enter("Enter as analyst");
  if (countsCustomers) await page.getByLabel("Questions estimate all adults").uncheck();
  await page.getByLabel("Statement").fill(sql);
  await press(page, "Run or show prices");
}

const answerOf = async page => rowsOf((await download(page, "Download the answer")).buffer);

async function countCrowd({ page, enter, check }) {
  if (await page.locator("#report").count()) return;
  await enter("Enter as analyst");
  await press(page, "Events", "nav");
  await page.getByLabel("Venue").fill("Atlantis");
  await page.getByLabel("Day of the event").selectOption({ label: "Wednesday 7 October 2026" });
  await press(page, "Show the price");
  await says(page, "covers no such place");
  await page.getByLabel("Venue").fill(VENUE.toLowerCase());
  await press(page, "Show the price");
  await says(page, "beyond those of Wednesday 30 September 2026", ...AROUND);
  await check("event-price");
  await press(page, "Count the crowd");
}

/** Holds a figure of the brief against the spectators who live outside the venue's own district. */
async function ofCrowd(demo, locator, isCounted = () => true) {
  await countCrowd(demo);
  return demo.holds(await demo.figure(locator), sum(demo.truthFile("crowd.csv").filter(it => !VENUE.startsWith(it.district) && isCounted(it))));
}

export const questions = {
  // Can I feed my own dashboard through an API or bulk files?
  async S3(demo) {
    await runStatement(demo, `SELECT average_day_weighted AS value, average_day_weighted_range_lo AS lo, average_day_weighted_range_hi AS hi
      FROM released.footfall WHERE period = '2026-10' AND level = 'district' AND present_in = 'LU1'`);
    const { page } = demo, [value, lo, hi] = Object.values((await answerOf(page))[0]).map(Number);
    await press(page, "API for programs");
    await says(page, "/v1/query");
    await press(page, "Releases", "nav");
    await press(page, /^Footfall$/);
    const bulk = rowsOf((await download(page, /^Counts weighted to the population/)).buffer);
    assert.equal(Number(bulk.find(it => it.level === "district" && it.present_in === "LU1").average_day_weighted), value);
    return `SQL and the file agree on ${demo.holds({ value, lo, hi }, sum(demo.truth("footfall", "district", "average_day", { present_in: "LU1" })))}`;
  },

  // Can I order a new cut, and learn beforehand whether it will be usable?
  async S4(demo) {
    await runStatement(demo, "SELECT district, COUNT(DISTINCT subscriber_id) AS people FROM subscriber\nWHERE gender = 'F' AND age_band IN ('18-24', '25-34') GROUP BY district", { countsCustomers: true });
    const { page } = demo, offer = page.locator("form tr", { hasText: "± 200 people" });
    const expected = (await demo.figure(offer.locator("td").last())).value;
    await demo.check("prices");
    await demo.picture("prices", page.locator(".aside"));
    await offer.getByRole("radio").check();
    await press(page, "Ask at this price");
    // Prepaid customers have a row without a district.
    const rows = (await answerOf(page)).filter(it => it.district && Number(it.people)), addresses = demo.truthFile("addresses.csv");
    assert(Math.abs(100 * rows.length / 7 - expected) <= 20, `${rows.length} of 7 districts, but ${expected} % were expected`);
    for (const { district, people, people_lo, people_hi } of rows) {
      const women = addresses.filter(it => it.district === district && it.gender === "F" && ["18-24", "25-34"].includes(it.age_band));
      assert(people_hi - people <= 205, `${district}: ${people} up to ${people_hi}`);
      demo.holds({ value: Number(people), lo: Number(people_lo), hi: Number(people_hi) }, sum(women, "customers"));
    }
    return `${expected} % of groups expected, and ${rows.length} of 7 published at the promised accuracy`;
  },

  // How large was the crowd, against a normal day?
  async E1(demo) {
    const found = await ofCrowd(demo, demo.page.locator("#event-attendance"));
    await demo.check("event");
    await demo.picture("event", demo.page.locator(".heading"), demo.page.locator("#report .panels"));
    return `analyst: ${found}`;
  },

  // How fast did it build and disperse?
  async E2(demo) {
    const found = await ofCrowd(demo, cell(demo.page, "event-hours", "20:00"));
    await says(demo.page, "Most had come in the hour from 17:00", "Most had left in the hour from 23:00");
    return `analyst: from 17:00 to 23:00, as it was; at 20:00 ${found}`;
  },

  // Where did it come from?
  E3: async demo => `analyst: Luton ${await ofCrowd(demo, cell(demo.page, "event-origins", "Luton"), it => it.lad === "E06000032")}`,

  // Who was in it: age, gender, visitors from abroad?
  async E4(demo) {
    const women = await ofCrowd(demo, cell(demo.page, "event-genders", "Women"), it => it.gender === "F");
    const youngest = cell(demo.page, "event-ages", "18-34");
    if (!await youngest.count()) return { found: `women ${women}`, lacks: "those aged 18-34, and visitors from abroad" };
    const young = await ofCrowd(demo, youngest, it => ["18-24", "25-34"].includes(it.age_band));
    return { found: `aged 18-34 ${young}; women ${women}`, lacks: "visitors from abroad" };
  },
};
