// The demo's door and the pages behind it, with real clicks, in both languages.
//
// Usage: node demo.mjs REPOSITORY PROGRAM FOLDER

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import fs from "node:fs";
import path from "node:path";
import { audit, audited, download, faults, launch, press, says, startDemo, step, visitor } from "./browser.mjs";

const [, program, folder] = process.argv.slice(2), data = path.join(folder, "data");
const run = (...args) => execFileSync(program, args, { cwd: data, encoding: "utf8", stdio: "pipe" });

if (!process.env.QUORATE_KEEP_DEMO) fs.rmSync(folder, { recursive: true, force: true });
const { origin, stop } = await startDemo(program, ["--dir", folder, "--subscribers", "40000"]), browser = await launch();
const policy = path.join(data, "policy/policy.toml"), usual = fs.readFileSync(policy, "utf8");
if (!fs.existsSync(path.join(data, "agreements/far-away.toml"))) {
  run("partner", "add", "far-away", "--kind", "authority", "--purpose", "planning", "--products", "residents,presence", "--areas", "AB");
}

const WORDS = {
  en: { door: "Choose a role", enter: ["buyer", "analyst", "officer", "authority", "customer"].map(it => `Enter as ${it}`), match: "The crowd of the match", zone: "A drawn zone", twin: "Synthetic twin", sample: "Sample data", nothing: "would show nothing", approve: "Approve far-away", waits: "The policy has changed", weaker: "protected less", policy: "Approve the policy" },
  es: { door: "Elegir un papel", enter: ["comprador", "analista", "delegado", "autoridad", "cliente"].map(it => `Entrar como ${it}`), match: "El público del partido", zone: "Una zona dibujada", twin: "Gemelo sintético", sample: "Datos de muestra", nothing: "no mostraría nada", approve: /far-away/, waits: /La política/, weaker: "menos protegidas", policy: "Aprobar la política" },
};

for (const [language, width] of [["en", 1280], ["es", 390]]) {
  const words = WORDS[language], [buyer, analyst, officer, authority, customer] = words.enter;
  const page = await visitor(browser, origin, { locale: language, viewport: { width, height: 800 } });
  const check = async name => {
    await audit(page, `demo-${name}-${language}`);
    await page.setViewportSize({ width, height: 800 });
  };
  const enter = async name => {
    await press(page, words.door, "header");
    await press(page, name, "main");
  };

  await step(`Demo, ${language} at ${width}: each role, the match and the zone`, async () => {
    await check("door");
    for (const [name, end] of [[buyer, "/places"], [analyst, "/console"], [customer, "/transparency"]]) {
      await enter(name);
      assert.equal(new URL(page.url()).pathname, end);
    }
    for (const sight of ["match", "zone"]) {
      await enter(words[sight]);
      assert(await page.locator("main :is(td, form.card)").count() > 0 && await page.locator("[role=alert]").count() === 0, sight);
      await check(sight);
    }
  });

  await step(`Demo, ${language} at ${width}: an authority judges the twin`, async () => {
    await enter(authority);
    await page.locator("header").getByText(words.twin).waitFor();
    await check("trial");
    await Promise.all([page.waitForEvent("load"), page.locator('main table a[href*="lad="]:visible').first().click()]);
    assert.match(await page.locator(".big").first().innerText(), /\d/);
    await check("trial-place");
    await press(page, words.sample, "nav");
    assert.equal((await download(page, /people.csv/)).buffer.toString().trim().split("\n").length, 1 + 500);
    await check("sample");
  });

  await step(`Demo, ${language} at ${width}: an officer sees an empty agreement and a higher cap`, async () => {
    fs.writeFileSync(policy, usual.replace('rho = "0.05"', 'rho = "0.2"'));
    await enter(officer);
    await says(page, words.weaker, words.nothing);
    await check("inbox");
    await press(page, words.approve, "main");
    await says(page, words.nothing);
    await check("agreement");
    await page.goBack();
    await press(page, words.waits, "main");
    await check("policy");
    await press(page, words.policy, "main");
    assert((await page.getByText(words.weaker).boundingBox()).y < 800, "the effect is on the first screen");
    await check("decision");
  });
  fs.writeFileSync(policy, usual);
}

await step("Demo: axe, policy violations and outside requests", () => {
  assert.deepEqual(faults, []);
  return `${audited.size} pages`;
});
await browser.close();
stop();
