// A data folder for the browser tests, made and served by the program itself from generated raw files.

import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import { createServer } from "node:net";
import path from "node:path";
import { gunzipSync } from "node:zlib";

export const PASSWORD = "correct horse battery";

/** The two months before this one, as `2026-10`. */
export const MONTHS = [2, 1].map(back => {
  const now = new Date();
  return new Date(Date.UTC(now.getUTCFullYear(), now.getUTCMonth() - back)).toISOString().slice(0, 7);
});

export class Instance {
  constructor(program, folder) {
    Object.assign(this, { program, folder, data: path.join(folder, "data") });
  }

  run(args, input = "") {
    return execFileSync(this.program, args, { cwd: this.data, input, encoding: "utf8", stdio: "pipe" });
  }

  edit(file, ...changes) {
    const place = path.join(this.data, file);
    fs.writeFileSync(place, changes.reduce((text, [old, now]) => text.replace(old, now), fs.readFileSync(place, "utf8")));
  }

  /** An empty data folder with users. Its budget is nearly the largest that a policy may have, so that 150 people fill a cell. */
  create(coverage) {
    fs.rmSync(this.folder, { recursive: true, force: true });
    fs.mkdirSync(this.folder, { recursive: true });
    execFileSync(this.program, ["init", this.data, "--fixed-prices"], { stdio: "pipe" });
    const keys = JSON.stringify(path.join(this.folder, "keys"));
    this.edit("quorate.toml", [/^name = .*/m, 'name = "north-mobile"'], ["Europe/London", "UTC"], [/^numbers = .*/m, `synthetic = true\nkeys_dir = ${keys}`]);
    this.edit("policy/policy.toml", ["coverage = []", `coverage = ${JSON.stringify(coverage)}`], ['rho = "0.05"', 'rho = "0.49"']);
    for (const user of ["bea buyer council", "ada analyst council", "eve engineer", "olu officer"]) {
      const [name, role, partner] = user.split(" ");
      this.run(["user", "add", name, "--role", role, "--password-stdin", ...partner ? ["--partner", partner] : []], PASSWORD);
    }
    this.run(["user", "add", "dan", "--role", "officer", "--password-stdin", "--by", "olu"], `${PASSWORD}\n${PASSWORD}\n`);
    fs.mkdirSync(path.join(this.data, "agreements"), { recursive: true });
    this.agreement = `purposes = ["high streets"]\nproducts = ${JSON.stringify(this.products())}\nquestions = true\nareas = []\nshare = "1"\nexpires = 2099-12-31\n`;
    fs.writeFileSync(path.join(this.data, "agreements/council.toml"), `${this.agreement}[periods]\nfrom = "${MONTHS[0]}"\n`);
  }

  /** Two months of a simulated operator in Bolton, with every product; a folder that has them is reused. */
  simulate() {
    this.once("all", () => {
      this.create(["BL"]);
      this.edit("mapping/events.toml", [/^home_mcc = /m, "keep_visitors = true\n$&"], [/^# (?=(type|bytes) = )/gm, ""]);
      for (const month of MONTHS) {
        const world = path.join(this.folder, month);
        this.run(["simulate", "--dir", world, "--subscribers", "20000", "--days", "4", "--varied", "--rate", "visitor=5", "--first-day", `${month}-01`]);
        this.run(["ingest", path.join(world, "raw")]);
      }
      this.run(["zones", "add", "centre", "--circle", "53.578,-2.429,2500", "--snap"]);
      this.edit("policy/displacement.toml", [/^places = \[\]/m, 'places = ["BL1"]']);
      const products = this.list(this.products(), 0.48);
      this.approve();
      for (const month of MONTHS) {
        const due = month === MONTHS[1] ? products : ["residents", "present_population", "web_audience"];
        for (const product of due) this.run(["release", "run", product, "--period", month, "--partial"]);
      }
    });
  }

  /** Both officers approve the policy, since its caps are above every preset. */
  approve() {
    for (const name of ["olu", "dan"]) this.run(["policy", "approve", "--by", name, "--reason", "a test"], PASSWORD);
  }

  /** Does a piece of work unless the folder has its result for these months. */
  once(name, work) {
    const done = path.join(this.folder, `done-${MONTHS[1]}-${name}`);
    if (fs.existsSync(done)) return;
    work();
    fs.writeFileSync(done, "");
  }

  /** Every product that the program has a file for; `residents` comes first, because others are weighted by it. */
  products() {
    const files = fs.readdirSync(path.join(this.data, "policy")).filter(it => it.endsWith(".toml")).map(it => it.slice(0, -5));
    // `migration` needs twelve loaded months.
    return [...new Set(["residents", ...files.filter(it => it !== "policy" && it !== "migration")])];
  }

  /** Lists products for every month, and scales all their prices so that they add up to `rho`. */
  list(products, rho) {
    const price = /(?<=rho = ")[\d.]+/g, file = it => `policy/${it}.toml`;
    const prices = products.flatMap(it => fs.readFileSync(path.join(this.data, file(it)), "utf8").match(price));
    const factor = rho / prices.reduce((sum, it) => sum + Number(it), 0);
    for (const product of products) {
      // The policy limits the price of each table of `displacement`.
      const scale = product === "displacement" ? Math.min(factor, 1) : factor;
      this.edit(file(product), [price, it => (it * scale).toFixed(6)], [/^(every|starts) = .*\n/gm, ""], [/(?<=delta = ")[\de.-]+/g, "1e-13"]);
      this.edit("policy/policy.toml", [new RegExp(`^${product} = .*\n`, "m"), ""], ["\n[products]\n", `$&${product} = "${product}.toml"\n`]);
    }
    return products;
  }

  /** Removes products from the policy. */
  unlist(...products) {
    this.edit("policy/policy.toml", [new RegExp(`^(${products.join("|")}) = .*\n`, "gm"), ""]);
  }

  /** Loads a Friday and a Saturday: `present(district, hour)` of the `people` of each district are seen at its mast.
   * Masts in the `idle` sectors see nobody; they make the tiles of the others small. */
  load(month, districts, people, present, idle = []) {
    const raw = path.join(this.folder, "raw");
    fs.mkdirSync(path.join(raw, "events"), { recursive: true });
    const write = (name, head, lines) => {
      const file = fs.openSync(path.join(raw, name), "w");
      fs.writeSync(file, `${head}\n`);
      districts.forEach((it, at) => fs.writeSync(file, lines(it, at)));
      fs.closeSync(file);
    };
    const each = (count, line) => Array.from({ length: count }, (_, at) => line(at)).join("");
    write("cells.csv", "cell_id,latitude,longitude,valid_date_start,valid_date_end", (it, at) => `c${at},${it.lat},${it.lon},2020-01-01,\n`);
    fs.appendFileSync(path.join(raw, "cells.csv"), idle.map((it, at) => `idle${at},${it.lat},${it.lon},2020-01-01,\n`).join(""));
    write("customers.csv", "subscriber_id,account_id,gender,birth_year,postcode,start_date,end_date,user_is_holder,opt_out,consent_vas,sim_role", (it, at) =>
      each(people, who => `sim-${at}-${who},a${at}-${who},${"FM"[who % 2]},${1950 + who % 50},${it.sector}AA,2020-01-01,,true,false,true,phone\n`));
    const first = Date.parse(`${month}-01`), friday = (12 - new Date(first).getUTCDay()) % 7;
    for (const start of [friday, friday + 1].map(day => first + day * 86_400_000)) {
      // The last line of each district names a mast that does not exist, for the quarantine.
      write(`events/${new Date(start).toISOString().slice(0, 10)}.csv`, "subscriber_id,event_time,cell_id,mcc", (_, at) =>
        each(24, hour => each(present(at, hour), who => `sim-${at}-${who},${start + hour * 3_600_000 + 600_000},c${at},1\n`)) + `sim-${at}-0,${start},nowhere,1\n`);
    }
    fs.writeFileSync(path.join(raw, "_SUCCESS"), "");
    this.run(["ingest", raw]);
    fs.rmSync(raw, { recursive: true });
  }

  /** The published row of a district at an hour of a weekday. */
  published(month, district, hour) {
    return this.rows(`presence-${month}`).find(it => it.present_in === district && it.hour === String(hour) && it.day_type === "weekday");
  }

  /** The rows of a release, read from its own `data.csv`, with the columns of `weighted.csv` if it has one. */
  rows(release) {
    const folder = fs.readdirSync(path.join(this.data, "releases")).find(it => it.startsWith(release));
    const [customers, adults] = ["data.csv", "weighted.csv"].map(name => {
      const file = path.join(this.data, "releases", folder, name);
      const lines = fs.existsSync(file) ? fs.readFileSync(file, "utf8").trim().split("\n") : [];
      const [head, ...rows] = lines.map(line => [...`${line},`.matchAll(/(?:"([^"]*)"|([^,]*)),/g)].map(it => it[1] ?? it[2]));
      return rows.map(row => Object.fromEntries(head.map((column, at) => [column, row[at]])));
    });
    return customers.map((row, at) => ({ ...adults[at], ...row }));
  }

  /** Serves the folder; returns the function that stops the server. */
  async serve(port, more = []) {
    const args = ["serve", "--postgres", "off", "--flight", "off", "--http", `127.0.0.1:${port}`, "--log", ...more];
    const server = spawn(this.program, args, { cwd: this.data, stdio: ["ignore", "ignore", "pipe"] });
    const end = () => server.kill();
    process.on("exit", end);
    this.log = "";
    await new Promise((done, fail) => {
      server.stderr.on("data", text => (this.log += text).includes("answering") && done());
      server.on("exit", () => fail(new Error(this.log)));
    });
    return async () => { process.off("exit", end); end(); await once(server, "exit"); };
  }
}

/** Each sector of Great Britain with the code of its district, from the reference pack. */
export function sectors(root) {
  const lines = gunzipSync(fs.readFileSync(path.join(root, "crates/reference/pack/sectors.csv.gz"))).toString().trim().split("\n").slice(1);
  return lines.map(it => it.split(",")).map(([sector, lat, lon, size]) => ({ code: sector.split(" ")[0], sector, lat, lon, size: Number(size) }));
}

/** Each district with its largest sector. */
export function districts(root) {
  return [...new Map(sectors(root).sort((one, other) => one.size - other.size).map(it => [it.code, it])).values()];
}

export async function freePort() {
  const socket = createServer().listen(0, "127.0.0.1");
  await once(socket, "listening");
  const { port } = socket.address();
  await once(socket.close(), "close");
  return port;
}
