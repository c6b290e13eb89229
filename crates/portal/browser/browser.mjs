// Chromium, people who use it, and what is checked on every page that they reach.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import fs from "node:fs";
import path from "node:path";
import axe from "axe-core";
import { chromium } from "playwright-core";
import { PASSWORD } from "./instance.mjs";

const RULES = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"];

/** What was wrong on any page: policy violations, requests to other hosts, script errors, findings of axe. */
export const faults = [];
export const audited = new Set();

export function launch() {
  const names = ["chromium", "chromium-browser", "google-chrome"];
  const found = process.env.PATH.split(path.delimiter).flatMap(folder => names.map(it => path.join(folder, it))).find(fs.existsSync);
  assert(found, "Chromium is not on PATH");
  return chromium.launch({ executablePath: found, args: ["--disable-gpu", "--disable-quic"] });
}

/** Runs the demo until its portal answers. */
export async function startDemo(program, args) {
  const server = spawn(program, ["demo", ...args], { stdio: ["ignore", "ignore", "pipe"] }), stop = () => server.kill();
  process.on("exit", stop);
  let said = "";
  await new Promise((done, fail) => {
    server.stderr.on("data", text => (said += text).includes("answering") && done());
    server.on("exit", () => fail(new Error(said)));
  });
  return { origin: said.match(/http:\/\/127[\d.:]+/)[0], stop };
}

/** The rows of a CSV file, by the names of its columns. */
export function rowsOf(file) {
  const [head, ...lines] = String(file).trim().split(/\r?\n/).map(line => [...`${line},`.matchAll(/(?:"([^"]*)"|([^,]*)),/g)].map(it => it[1] ?? it[2]));
  return lines.map(it => Object.fromEntries(head.map((name, at) => [name, it[at]])));
}

/** A browser of its own at the portal's door. */
export async function visitor(browser, origin, options = {}) {
  const context = await browser.newContext({ baseURL: origin, viewport: { width: 1280, height: 800 }, locale: "en-GB", ...options });
  context.setDefaultTimeout(30_000);
  const page = await context.newPage();
  const isOurs = () => page.url().startsWith(origin);
  page.on("pageerror", it => faults.push(`${page.url()}: ${it}`));
  page.on("console", it => isOurs() && it.text().includes("Content Security Policy") && faults.push(`${page.url()}: ${it.text()}`));
  page.on("request", it => isOurs() && !it.isNavigationRequest() && !it.url().startsWith(origin) && faults.push(`${page.url()} loads ${it.url()}`));
  await context.route(url => !["127.0.0.1", "localhost"].includes(url.hostname), it => it.abort());
  await page.goto("/");
  return page;
}

/** Clicks a link or a button by its name, and waits for the page that follows. */
export async function press(page, name, within = "body") {
  const own = page.locator(within);
  const target = own.getByRole("button", { name }).or(own.getByRole("link", { name })).first();
  await Promise.all([page.waitForEvent("load"), target.click()]);
}

export async function signIn(page, name) {
  await press(page, "Sign in", "header");
  await page.getByLabel("User name").fill(name);
  await page.getByLabel("Password").fill(PASSWORD);
  await press(page, /^Sign in$/, "main");
  return page;
}

export async function download(page, name) {
  const target = page.getByRole("link", { name }).or(page.getByRole("button", { name })).first();
  const [file] = await Promise.all([page.waitForEvent("download"), target.click()]);
  return { name: file.suggestedFilename(), buffer: fs.readFileSync(await file.path()) };
}

export async function says(page, ...texts) {
  const shown = await page.locator("main").innerText();
  for (const text of texts) assert(shown.includes(text), `${page.url()} lacks "${text}":\n${shown.slice(0, 600)}`);
}

/** The first number of a text is a figure, rounded no further than its range allows. */
export function isRounded(text, value, lo, hi) {
  const shown = Number(text.replaceAll(",", "").match(/[\d.]+/)[0]);
  assert(Math.abs(shown - value) <= (hi - lo) / 4 + 0.051, `${text} for ${value} (${lo} to ${hi})`);
}

/** Waits until every map is drawn, and every chart at its present width. */
export async function drawn(page) {
  await page.waitForFunction(() => !document.querySelector("[data-map]:not([data-ready])")
    && [...document.querySelectorAll(".chart")].every(it => Number(it.firstChild?.getAttribute("width")) === it.clientWidth));
}

/** Checks a page with axe at 390 and 1,280 pixels; QUORATE_SCREENSHOTS names a folder for pictures of both. */
export async function audit(page, name, widths = [390, 1280]) {
  await drawn(page);
  await page.evaluate(axe.source);
  const before = page.viewportSize();
  for (const width of widths) {
    await page.setViewportSize({ width, height: 800 });
    await drawn(page);
    const { violations } = await page.evaluate(runOnly => window.axe.run({ runOnly, resultTypes: ["violations"] }), RULES);
    faults.push(...violations.map(it => `${name} at ${width}: ${it.id}: ${it.nodes[0].html.slice(0, 160)}`));
    if (await page.evaluate(() => document.documentElement.scrollWidth) > width) faults.push(`${name} is wider than ${width} pixels`);
    const folder = process.env.QUORATE_SCREENSHOTS;
    if (folder) await page.screenshot({ path: path.join(folder, `${name}-${width}.png`), fullPage: true });
  }
  await page.setViewportSize(before);
  audited.add(name);
}

/** Opens an address with an empty cache; returns the seconds until it shows text and until its maps and charts are drawn, and the bytes sent and unpacked. */
export async function measure(page, address, { slow = false } = {}) {
  const tools = await page.context().newCDPSession(page);
  await tools.send("Network.enable");
  await tools.send("Network.clearBrowserCache");
  // 400 kbit/s with a round trip of 400 ms.
  const line = slow ? { latency: 400, downloadThroughput: 50_000, uploadThroughput: 50_000 } : { latency: 0, downloadThroughput: -1, uploadThroughput: -1 };
  await tools.send("Network.emulateNetworkConditions", { offline: false, ...line });
  assert.equal((await page.goto(address, { timeout: 120_000 })).status(), 200, address);
  await drawn(page);
  const taken = await page.evaluate(() => {
    const [own] = performance.getEntriesByType("navigation"), all = [own, ...performance.getEntriesByType("resource")];
    const sum = key => all.reduce((total, it) => total + it[key], 0);
    const painted = performance.getEntriesByName("first-contentful-paint")[0]?.startTime ?? own.loadEventStart;
    return { painted: painted / 1000, seconds: performance.now() / 1000, sent: sum("transferSize"), unpacked: sum("decodedBodySize") };
  });
  await tools.detach();
  return taken;
}

/** Runs a step and prints its row; a failure does not stop the later steps. */
export async function step(name, work) {
  try {
    console.log(`| ${name} | ${await work() ?? "passed"} |`);
  } catch (cause) {
    console.error(name, cause.stderr ?? cause);
    console.log(`| ${name} | FAILED |`);
    process.exitCode = 1;
  }
}
