// The questions of a reseller (S) and of the police (E), and the paths of an officer and a customer. questions.mjs runs them.

import assert from "node:assert/strict";
import path from "node:path";
import { inflateRawSync } from "node:zlib";
import { download, press, rowsOf, says, visitor } from "./browser.mjs";

const SECOND_OFFICER = "The inbox of the second officer";

/** The files of a ZIP archive, by its central directory. */
function unzipped(zip) {
  const files = {};
  for (let at = zip.readUInt32LE(zip.length - 6); zip.readUInt32LE(at) === 0x02014b50;) {
    const [name, extra, comment] = [28, 30, 32].map(it => zip.readUInt16LE(at + it)), head = zip.readUInt32LE(at + 42);
    const start = head + 30 + zip.readUInt16LE(head + 26) + zip.readUInt16LE(head + 28);
    const packed = zip.subarray(start, start + zip.readUInt32LE(at + 20));
    files[zip.toString("utf8", at + 46, at + 46 + name)] = zip.readUInt16LE(at + 10) ? inflateRawSync(packed) : packed;
    at += 46 + name + extra + comment;
  }
  return files;
}

async function confirm(page, button) {
  await page.getByLabel("Reason").fill("checked");
  await press(page, button, "main");
  assert.equal(await page.getByRole("alert").count(), 0, await page.locator("main").innerText());
}

async function openBrief(demo) {
  await demo.enter("Enter as police");
  await press(demo.page, "Cup match", "main");
}

/** The adults whom the match brought into the stadium's district, from one authority or from all. */
function trueCrowd(demo, lad) {
  const come = demo.truthFile("crowd.csv").filter(it => it.district !== "LU3" && (!lad || it.lad === lad));
  return come.reduce((sum, it) => sum + Number(it.adults), 0);
}

export const questions = {
  async S1(demo) {
    const { page } = demo, title = demo.width > 400 ? "Dunstable Books" : "Dunstable Cycles";
    const lastDay = `${new Date().getFullYear() + 1}-06-30`;
    await demo.enter("Enter as reseller");
    await press(page, "Add a client");
    const typed = { "Name of the organisation": title, "Address for notices": "shop@example.org", "Its own data": "loyalty cards", Places: "LU5, LU6", "Last day": lastDay };
    for (const [label, text] of Object.entries(typed)) await page.locator("main").getByRole("textbox", { name: new RegExp(`^${label}`) }).fill(text);
    for (const product of ["footfall", "catchment"]) await page.locator(`[name="product.${product}"]`).check();
    await demo.check("client-form");
    await demo.picture("reseller-form", page.locator("main form"));
    await press(page, "Send to the officers");
    await says(page, "Waits for an officer", "LU5", "30 June");
    await demo.check("client-waiting");

    await demo.enter("Enter as officer");
    await demo.check("inbox-client");
    await press(page, `Approve ${title}`);
    await says(page, `${title} is a business.`, "It may not ask its own questions.");
    await demo.check("client-decision");
    await demo.picture("officer-agreement", page.locator("h1"), page.locator("main details"));
    await confirm(page, "Approve the agreement");

    await demo.enter("Enter as reseller");
    await press(page, title, "main");
    await press(page, /Create its login|Make a new password/);
    await demo.check("client-login");
    const client = await visitor(demo.browser, demo.origin);
    await press(client, "Sign in", "header");
    await client.getByLabel("User name").fill(await page.locator("#login").innerText());
    await client.getByLabel("Password").fill(await page.locator("#password").innerText());
    await press(client, /^Sign in$/, "main");
    const rows = () => client.request.get("/products/footfall/rows.csv?table=district");
    assert.deepEqual(rowsOf(await (await rows()).body()).map(it => it.present_in), ["LU5", "LU6"]);
    assert.equal((await client.request.get("/products/residents/rows.csv?table=district")).status(), 403);
    await page.getByText("End its access").click();
    await press(page, "End it now");
    assert.equal((await rows()).status(), 403);
    await client.context().close();
    return "the approved client read its two districts and no other product, until it was ended";
  },

  async S2(demo) {
    const { page } = demo;
    await demo.enter("Enter as reseller");
    await press(page, "Your name and logo");
    await page.getByLabel("Name", { exact: true }).fill("Town Insight & Co");
    await page.getByLabel("Logo").setInputFiles(path.join(demo.repository, "crates/quorate/src/demo/logo.png"));
    await press(page, /^Save$/);
    await demo.check("brand");
    await demo.search("LU1", /LU1/);
    await demo.check("branded-brief");
    await demo.picture("reseller-brief");
    const files = unzipped((await download(page, /as an Excel workbook/)).buffer), texts = files["xl/sharedStrings.xml"].toString();
    assert(files["xl/media/image1.png"] && texts.includes("Town Insight &amp; Co") && /demo-mobile \(\d+\).*Release footfall-2026-10/.test(texts));
    assert(!texts.includes(">Rows<"));
    await page.emulateMedia({ media: "print" });
    assert(await page.locator("header img").evaluate(it => it.naturalWidth > 0 && it.checkVisibility()));
    await says(page, "Prepared by Town Insight & Co", "Release footfall-2026-10");
    await page.emulateMedia({ media: null });
    await demo.enter("Enter as bakery");
    await press(page, "Monthly reports", "nav");
    await demo.check("reports");
    for (const month of ["2026-09", "2026-10"]) {
      await page.getByLabel("Month", { exact: true }).selectOption(month);
      await press(page, "Show", "main");
      const slides = unzipped((await download(page, /^PowerPoint.*LU3/)).buffer), cover = slides["ppt/slides/slide1.xml"].toString();
      assert(slides["ppt/media/logo.png"] && cover.includes("Town Insight &amp; Co") && cover.includes(`Release footfall-${month}`));
      const [value, lo, hi] = slides["ppt/slides/slide2.xml"].toString().replaceAll(",", "").match(/average day: (\d+)\S* \((\d+) to (\d+)\)/).slice(1).map(Number);
      const [real] = demo.truth("footfall", "district", "average_day", { present_in: "LU3" }, month === "2026-09" ? "operator-september" : "operator");
      demo.holds({ value, lo, hi }, real.adults);
    }
    return "a printed brief, a workbook and slides with name, logo and citation; the client finds those of each month in its portal";
  },

  async S5(demo) {
    const { page } = demo;
    const pagesRead = async () => {
      await demo.enter("Enter as reseller");
      const lines = rowsOf((await download(page, "Save the use as CSV")).buffer).filter(it => it.title === "Corner Bakery");
      assert(lines.some(it => Number(it.downloads) > 0));
      return lines.reduce((sum, it) => sum + Number(it.pages), 0);
    };
    const read = async reloads => {
      await demo.enter("Enter as bakery");
      await demo.search("Luton", /LU\d/);
      for (let count = 0; count < reloads; count++) await page.reload();
      await download(page, /as an Excel workbook/);
      return pagesRead();
    };
    const [first, second, third] = [await read(0), await read(0), await read(2)];
    assert.equal(third - second, second - first + 2);
    await says(page, "Coverage:", "Weights:", "Error:");
    await demo.check("clients");
    await demo.picture("reseller-clients", page.locator("h1"), page.locator("#use"));
    return "two more pages of a client were two more on its bill; coverage, weights and error are explained";
  },

  async E1(demo) {
    await openBrief(demo);
    await says(demo.page, "from 19:00 to 22:00 than on an ordinary day, Wednesday 30 September 2026");
    await demo.check("police-brief");
    await demo.picture("authority-brief", demo.page.locator(".heading"), demo.page.locator(".panels"));
    return `police: ${demo.holds(await demo.figure(demo.page.locator("#event-attendance")), trueCrowd(demo))}`;
  },

  async E2(demo) {
    await openBrief(demo);
    // The simulated crowd is at the stadium from 17:00 to 23:00, and then goes home.
    await says(demo.page, "Most had come in the hour from 17:00", "Most had left in the hour from 23:00", "Where does the crowd live?");
    const at = hour => demo.figure(demo.page.locator("#event-hours tr", { hasText: hour }).locator(".number"));
    return `police: came at 17:00 and left at 23:00, as it did; at 18:00 ${demo.holds(await at("18:00"), trueCrowd(demo))}`;
  },

  async E3(demo) {
    await openBrief(demo);
    assert.equal(await demo.page.locator("#event-ages, #event-genders").count(), 0);
    const found = [];
    for (const [name, lad] of [["Luton", "E06000032"], ["Central Bedfordshire", "E06000056"]]) {
      const shown = await demo.figure(demo.page.locator("#event-origins tr", { hasText: name }).locator(".number"));
      found.push(`${name} ${demo.holds(shown, trueCrowd(demo, lad))}`);
    }
    return `police: ${found.join("; ")}`;
  },

  async officer(demo) {
    const { page } = demo;
    await demo.enter("Enter as officer");
    await press(page, "Agreements", "nav");
    await page.getByText("town-insight: a research body").click();
    await says(page, "It may add clients");
    await demo.check("agreements");
    await press(page, "Event briefs", "nav");
    await press(page, "Cup match", "main");
    await press(page, "Decline or withdraw the brief");
    await confirm(page, "Decline or withdraw the brief");

    await demo.enter("Enter as police");
    await page.getByLabel("What took place").fill("Cup match");
    await page.getByLabel("Day of the event").selectOption("2026-10-07");
    await demo.check("police-request");
    await press(page, "Send to the officers");
    await demo.check("police-waiting");
    for (const officer of ["Enter as officer", SECOND_OFFICER]) {
      await openBrief(demo);
      await says(page, "Waits for two officers");
      await demo.enter(officer);
      await press(page, "Approve the brief");
      await demo.check("brief-decision");
      await demo.picture("officer-brief", page.locator("h1"), page.locator("main form"));
      await confirm(page, "Approve the brief");
    }
    await openBrief(demo);
    await says(page, "Attendance");
    return "a brief was withdrawn, asked for again, and released by the second approval";
  },

  async customer(demo) {
    const { page } = demo;
    await demo.enter("Enter as customer");
    await says(page, "What is shared:", "Town Stadium on 7 October 2026");
    // A browser's own bars leave 664 of the 844 pixels of a phone that is 390 wide.
    const { y, height } = await page.locator("#summary").boundingBox();
    assert(y + height <= 664, `the summary ends at ${y + height} px`);
    await demo.check("customer");
    await press(page, "Town Stadium on", "main");
    await says(page, "the release to a public authority of the event brief of 2026-10-07 at Town Stadium");
    await demo.check("register-briefs");
    await page.goBack();
    await press(page, "Opt out", "#summary");
    await demo.check("opt-out");
    await press(page, "Opt out now");
    await press(page, "Check a receipt", "main");
    await says(page, "This receipt is genuine");
    return `what is shared and the button end at ${Math.round(y + height)} px; two clicks opt out`;
  },
};
