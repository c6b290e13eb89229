// The walks of docs/portal.md with real clicks: from an officer's approval to a buyer's verified download.
//
// Usage: node walks.mjs REPOSITORY PROGRAM TWIN_PROGRAM FOLDER

import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import path from "node:path";
import Provider from "oidc-provider";
import { audit, audited, download, faults, isRounded, launch, measure, press, says, signIn, step, visitor } from "./browser.mjs";
import { Instance, MONTHS, PASSWORD, districts, freePort, sectors } from "./instance.mjs";

const [root, program, twinProgram, folder] = process.argv.slice(2);
const [before, month] = MONTHS, instance = new Instance(program, folder), inFolder = name => path.join(folder, name);
const [port, providerPort] = [await freePort(), await freePort()];
const [origin, issuer] = [`http://127.0.0.1:${port}`, `http://localhost:${providerPort}`];

// The first month is published. The second waits for officers, and is a fifth busier.
const leeds = districts(root).filter(it => /^LS\d$/.test(it.code));
const idle = sectors(root).filter(it => /^LS\d/.test(it.code) && leeds.every(own => own.sector !== it.sector));
const busy = most => (at, hour) => Math.round(most * (0.15 + 0.85 * Math.sin(Math.PI * hour / 26) ** 2) * (1 - at / 20));
instance.create(["LS"]);
instance.unlist("web_audience");
instance.list(["presence"], 0.33);
// Nobody moves here, so a person has five cells of the table by home; the hourly table is left to `presence`.
instance.edit("policy/present_population.toml", [/\[\[family\]\][^]*?(?=\[\[family\]\])/, ""], [/contribution_bound = \d+/, "contribution_bound = 5"]);
instance.list(["present_population"], 0.12);
instance.approve();
instance.load(before, leeds, 480, busy(400), idle);
for (const product of ["residents", "presence"]) instance.run(["release", "run", product, "--period", before]);
const releases = fs.readdirSync(path.join(instance.data, "releases")).map(it => path.join(instance.data, "releases", it));
execFileSync(twinProgram, [...releases, "--to", inFolder("twin"), "--people", "300"]);
instance.load(month, leeds, 480, busy(480), idle);
instance.run(["release", "run", "present_population", "--period", month, "--partial"]);
instance.edit("policy/policy.toml", [/^approval = "none"/m, 'approval = "officers"']);
instance.edit("agreements/council.toml", ["[periods]", 'licence = { name = "Open Government Licence", url = "https://example.org/licence" }\n[periods]']);
instance.edit("quorate.toml", [/^synthetic = true/m, `$&\nobjections = { send_code = ["tee", ${JSON.stringify(inFolder("message"))}] }`]);
instance.run(["release", "propose", "presence", "--period", month, "--partial"]);

const client = { client_id: "portal", client_secret: "a secret: with signs", redirect_uris: [`${origin}/sign-in/callback`] };
const provider = new Provider(issuer, { clients: [client], pkce: { required: () => true } }).listen(providerPort, "localhost");
await once(provider, "listening");
fs.writeFileSync(inFolder("secret"), client.client_secret);
fs.writeFileSync(inFolder("oidc.toml"), `name = "Council ID"\nissuer = "${issuer}"\nportal = "${origin}"\nclient_id = "portal"\nclient_secret_file = "secret"\n[accounts]\nperson-7 = "bea"\n`);

const stop = await instance.serve(port, ["--oidc", inFolder("oidc.toml"), "--twin", inFolder("twin")]);
const browser = await launch(), arrive = options => visitor(browser, origin, options);
const [olu, dan, bea] = [await signIn(await arrive(), "olu"), await signIn(await arrive(), "dan"), await signIn(await arrive(), "bea")];
let zip, receipt;

async function decide(officer, link, button, reason) {
  await press(officer, link, "main");
  await officer.getByLabel("Reason").fill(reason);
  await officer.getByLabel("Your password").fill(PASSWORD);
  if (!audited.has("decision")) await audit(officer, "decision");
  await press(officer, button, "main");
  await says(officer, "Recorded in the ledger");
}

await step("Officer: approves the agreement and the plan, reviews the held values, publishes", async () => {
  await audit(olu, "inbox");
  for (const officer of [olu, dan]) {
    await press(officer, "Inbox", "nav");
    for (const [link, button] of [[/^Approve council/, "Approve the agreement"], [/^Approve presence/, "Approve the plan"]]) {
      if (await officer.getByRole("link", { name: link }).count()) await decide(officer, link, button, "as assessed");
    }
  }
  instance.run(["release", "run", "presence", "--period", month, "--partial"]);
  assert.equal((await bea.goto(`/products/presence?month=${month}`)).status(), 404, "a held release is not shown");
  await press(olu, "Inbox", "nav");
  await press(olu, /^Review the values/);
  await says(olu, "Changes are against presence-", "Smallest number", "Evidence from attacks");
  await audit(olu, "review");
  await decide(olu, "Publish", "Publish", "the values are plausible");
});

// An estimate of an average day never exceeds the people of all days, whose noise is independent.
const average = row => Math.min(row.average_day, row.people);
const showsAverage = async (locator, row) => isRounded(await locator.first().innerText(), average(row), row.average_day_lo, row.average_day_hi);

await step("Buyer: how many at 18:00, against last month, from where, in two clicks", async () => {
  await bea.goto("/");
  await bea.getByLabel("Place, area or website").fill("Leeds");
  await press(bea, "Search");
  await audit(bea, "places");
  await press(bea, /Leeds/, "main .results");
  await audit(bea, "overview");
  await press(bea, "Everybody here");
  const [now, then] = [month, before].map(it => instance.published(it, "LS1", 18));
  await says(bea, "LS1, Leeds", "Likely range", "Where do they live?", "Open Government Licence");
  await showsAverage(bea.locator(".big"), now);
  const [least, most] = (await bea.locator(".tile dd").first().innerText()).replaceAll("−", "-").match(/(\S+) to (\S+)/).slice(1).map(Number);
  const change = 100 * (average(now) / average(then) - 1);
  assert(least <= change && change <= most, `${change} % is not from ${least} to ${most}`);
  const [, low, high] = (await bea.locator("#homes tbody tr", { hasText: "LS, Leeds" }).locator(".number").first().innerText()).match(/\d+/g).map(Number);
  assert(low <= 480 && 480 <= high, `the 480 residents are not from ${low} to ${high}`);
  await audit(bea, "place");
});

await step("Buyer: slider, map and table", async () => {
  await bea.getByRole("slider").press("ArrowLeft");
  await bea.getByRole("heading", { name: "How many at 17:00?" }).waitFor();
  await showsAverage(bea.locator(".big"), instance.published(month, "LS1", 17));
  await Promise.all([bea.waitForEvent("load"), bea.locator("#hours .chart a rect").nth(17).click()]);
  assert.equal((await download(bea, /Download the table.*When are they here/)).buffer.toString().trim().split("\n").length, 1 + 48);
  await Promise.all([bea.waitForEvent("load"), bea.locator('.map [data-code="LS2"]').click()]);
  await says(bea, "LS2, Leeds", "How many at 17:00?");
});

await step("Analyst: a release's files, its tables and the twin's sample", async () => {
  const analyst = await signIn(await arrive(), "ada");
  await analyst.goto("/place?code=LS1&view=everybody");
  await analyst.getByText("Whole files, citation and licence").click();
  zip = await download(analyst, "The whole release");
  const own = fs.readFileSync(path.join(instance.data, "releases", zip.name.replace(".zip", ""), "data.csv"));
  assert((await download(analyst, "All tables (CSV)")).buffer.equals(own));
  await press(analyst, "Releases", "nav");
  await audit(analyst, "products");
  await press(analyst, "Active phones", "main");
  await audit(analyst, "product");
  await press(analyst, "Sample data", "nav");
  await audit(analyst, "twin");
  assert.match((await download(analyst, /rows of people.csv/)).buffer.toString(), /^synthetic,/);
});

await step("Buyer: with the keyboard alone", async () => {
  const page = await arrive();
  const reach = async selector => {
    for (let turn = 0; turn < 80; turn++) {
      await page.keyboard.press("Tab");
      const outline = await page.evaluate(it => document.activeElement.matches(it) && getComputedStyle(document.activeElement).outlineStyle, selector);
      if (outline) return assert.equal(outline, "solid", `the focus on ${selector} is visible`);
    }
    assert.fail(`Tab never reaches ${selector}`);
  };
  const enter = () => Promise.all([page.waitForEvent("load"), page.keyboard.press("Enter")]);
  await reach('a[href^="/sign-in"]'); await enter();
  await reach("#name"); await page.keyboard.type("bea");
  await reach("#password"); await page.keyboard.type(PASSWORD); await enter();
  await reach("main #q"); await page.keyboard.type("ls1 4ap"); await enter();
  await reach(".results a"); await enter();
  await reach('a[href*="view=everybody"]'); await enter();
  await reach("#hour"); await page.keyboard.press("ArrowRight");
  await page.getByRole("heading", { name: "How many at 19:00?" }).waitFor();
  await reach("#hours summary"); await page.keyboard.press("Enter");
  await says(page, "23:00");
});

await step("Buyer: without script, at 390 pixels", async () => {
  const page = await signIn(await arrive({ javaScriptEnabled: false, viewport: { width: 390, height: 800 } }), "bea");
  await page.getByLabel("Place, area or website").fill("Leeds");
  await press(page, "Search");
  await press(page, /Leeds/, "main .results");
  await press(page, "Everybody here");
  await page.getByRole("slider").press("ArrowLeft");
  await press(page, "Update");
  await says(page, "How many at 17:00?");
  await showsAverage(page.locator("#hours .chosen .number"), instance.published(month, "LS1", 17));
});

await step("Buyer: a place at 400 kbit/s with 400 ms of latency", async () => {
  const { painted, seconds, sent } = await measure(await signIn(await arrive(), "bea"), "/place?code=LS1", { slow: true });
  assert(painted < 5, `${painted} s`);
  return `numbers after ${painted.toFixed(1)} s, the charts after ${seconds.toFixed(1)} s; ${Math.round(sent / 1000)} kB`;
});

await step("Buyer: in Spanish, with dark colours", async () => {
  const page = await signIn(await arrive({ colorScheme: "dark" }), "bea");
  await page.goto("/place?code=LS1");
  await press(page, "Español");
  await says(page, "¿Cuántas a las 18:00?");
  await audit(page, "place-spanish-dark");
});

await step("OpenID Connect: a listed person gets in, another does not, a code works once", async () => {
  const attempt = async person => {
    const page = await arrive();
    await page.goto("/place?code=LS1");
    if (!audited.has("sign-in")) await audit(page, "sign-in");
    await press(page, "Sign in with Council ID");
    await page.locator("[name=login]").fill(person);
    await page.locator("[name=password]").fill("any");
    await press(page, "Sign-in");
    const [callback] = await Promise.all([page.waitForRequest(/sign-in\/callback/), press(page, "Continue")]);
    return [page, callback.url()];
  };
  const [known, callback] = await attempt("person-7");
  await says(known, "LS1, Leeds");
  await press(known, "Sign out");
  assert.equal((await known.goto(callback)).status(), 403);
  await says((await attempt("person-8"))[0], "you have no account here");
});

await step("Analyst: catalogue, prices before the charge, answer, what is left", async () => {
  const ada = await signIn(await arrive(), "ada"), left = () => ada.locator(".card .note").first().innerText();
  await press(ada, "Catalogue");
  await audit(ada, "catalogue");
  await press(ada, "Try released.presence in");
  await press(ada, "Run or show prices");
  await says(ada, "Answer (rows: 20)");
  const whole = await left();
  await ada.getByLabel("Statement").fill("SELECT gender, COUNT(DISTINCT subscriber_id) AS people FROM subscriber GROUP BY gender");
  await press(ada, "Run or show prices");
  assert.equal(await left(), whole, "prices cost nothing");
  await ada.getByLabel("± 100 people").check();
  await audit(ada, "prices");
  await press(ada, "Ask at this price");
  await says(ada, "Answer (rows: 2)", "charged rho 0.00019208");
  await audit(ada, "answer");
  assert.match(await left(), /0\.00430792 of 0\.0045/);
  assert.match((await download(ada, "Download the answer")).buffer.toString(), /^gender,people,people_lo,people_hi\n/);
  await ada.getByLabel("Statement").fill("SELECT * FROM presence");
  await press(ada, "Run or show prices");
  await says(ada, "There is a problem", "Q03", "0.00430792");
  await audit(ada, "refused-statement");
  await press(ada, "API for programs");
  await says(ada, "POST /v1/query", "GET /v1/releases/{id}/{file}");
  await audit(ada, "api");
});

await step("Engineer: days, loads, quarantine, quality; no numbers of releases", async () => {
  const eve = await signIn(await arrive(), "eve");
  await eve.getByText(/^Batch .* \(rows: 18\)/).first().click();
  await says(eve, "Network events", "unknown cell 9");
  await audit(eve, "operations");
  await press(eve, /^[0-9a-f]{16}$/, "main");
  await says(eve, "Events placed on the map");
  await audit(eve, "load");
  assert.equal((await eve.goto("/place?code=LS1")).status(), 403);
  await audit(eve, "refusal");
});

await step("Public: transparency page, register, and the verifier on the buyer's download", async () => {
  const page = await arrive();
  await audit(page, "door");
  await press(page, "How your data is used", "nav");
  await audit(page, "transparency");
  await press(page, "Public register", "nav");
  await says(page, zip.name.replace(".zip", ""));
  await audit(page, "register");
  assert.deepEqual(await page.context().cookies(), [], "reading public pages sets no cookie");
  await press(page, "Check a download", "main");
  await page.locator("#files").setInputFiles({ ...zip, mimeType: "application/zip" });
  await page.locator("#summary.passed").waitFor();
  await audit(page, "verifier");
});

await step("Public: an objection with a code, and its receipt", async () => {
  const page = await arrive();
  await press(page, "Opt out", "nav");
  await audit(page, "objection");
  await page.getByLabel("Your mobile number").fill("sim-0-7");
  await press(page, "Send me a code");
  await page.getByLabel("Code").fill("wrong");
  await press(page, "Opt out now");
  await says(page, "I87");
  await page.getByLabel("Code").fill(fs.readFileSync(inFolder("message"), "utf8").split("\n")[1]);
  await press(page, "Opt out now");
  receipt = await page.locator("#receipt").innerText();
  await audit(page, "opted-out");
  instance.run(["subject", "seal"]);
  await press(page, "Check a receipt", "main");
  await says(page, "This receipt is genuine", "of the public register");
  await audit(page, "receipt");
});

await step("Officer: evidence from attacks in the inbox", async () => {
  await press(olu, "Inbox", "nav");
  await says(olu, "No valid evidence");
  // Attacks meet real noise and may fail by chance; the inbox must show what the signed file says either way.
  const { status } = spawnSync(program, ["lab", "evidence", "--quick"], { cwd: instance.data });
  const file = name => fs.readFileSync(path.join(instance.data, "evidence", fs.readdirSync(path.join(instance.data, "evidence"))[0], name));
  await olu.reload();
  await says(olu, JSON.parse(file("evidence.json")).summary, status === 0 ? "Valid until" : "No valid evidence");
  await audit(olu, "inbox-evidence");
  assert((await download(olu, "Download the evidence report")).buffer.equals(file("evidence.html")));
  return status === 0 ? "passed, with valid evidence" : "passed, with evidence that failed";
});

await step("Officer: budget, requests, policy difference, freeze and thaw, withdrawal", async () => {
  await press(olu, "Budget", "nav");
  await says(olu, "council", "0.00019208");
  await audit(olu, "budget");
  await press(olu, "Requests", "nav");
  await says(olu, receipt);
  await audit(olu, "requests");
  instance.edit("policy/policy.toml", ['rho = "0.49"', 'rho = "0.5"']);
  await press(olu, "Policy", "nav");
  await says(olu, "0.49", "Approvals missing");
  await audit(olu, "policy");
  await decide(olu, "Approve the policy", "Approve the policy", "a further product");
  await press(olu, "Freeze", "nav");
  await olu.getByLabel("Reason").fill("a drill");
  await press(olu, "Freeze now");
  assert.equal((await bea.goto("/place?code=LS1")).status(), 403);
  for (const officer of [olu, dan]) {
    await press(officer, "Freeze", "nav");
    if (officer === olu) await audit(olu, "freeze");
    await decide(officer, "Approve the end of the freeze", "Approve the end of the freeze", "the drill is over");
  }
  await decide(dan, new RegExp(`^Withdraw presence-${month}`), "Withdraw", "a mast was misplaced");
  await bea.goto("/");
  await says(bea, "was withdrawn", "a mast was misplaced");
});

await step("The libraries are the published ones; only the verifier's policy has an exception, which it needs", async () => {
  const page = await arrive();
  for (const [name, file] of [["d3", "d3/dist/d3.min.js"], ["plot", "@observablehq/plot/dist/plot.umd.min.js"], ["leaflet", "leaflet/dist/leaflet.js"], ["leaflet", "leaflet/dist/leaflet.css"]]) {
    assert((await (await page.request.get(`/assets/${name}${path.extname(file)}`)).body()).equals(fs.readFileSync(`node_modules/${file}`)), name);
  }
  const exceptions = async path => (await page.request.get(path)).headers()["content-security-policy"].match(/[\w-]*unsafe[\w-]*/g);
  for (const path of ["/", "/docs", "/openapi.json", "/v1/tables"]) assert.equal(await exceptions(path), null, path);
  assert.deepEqual(await exceptions("/register/verify.html"), ["wasm-unsafe-eval"]);
  const bare = await browser.newPage();
  await bare.goto(origin);
  // The smallest module, under the policy of all other pages.
  assert.match(await bare.evaluate(() => WebAssembly.compile(Uint8Array.of(0, 97, 115, 109, 1, 0, 0, 0)).then(() => "", String)), /CompileError/);
});

await step("Every page: axe, both widths, no policy violation, no other host, no error in the log", () => {
  assert.deepEqual([...faults, ...instance.log.split("\n").filter(it => it.includes('"ERROR"'))], []);
  return `${audited.size} pages`;
});
await browser.close();
provider.close();
await stop();
