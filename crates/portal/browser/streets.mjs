// Street maps from PMTiles files, each under a geography of hexagons around its middle.
//
// Usage: node streets.mjs REPOSITORY PROGRAM FOLDER [FILE...]. Without files, it makes a vector and a raster one. PORT fixes the port.

import assert from "node:assert/strict";
import fs from "node:fs";
import path from "node:path";
import Pbf from "pbf";
import { audit, drawn, faults, launch, press, says, signIn, step, visitor } from "./browser.mjs";
import { Instance, PASSWORD, freePort } from "./instance.mjs";

const [, program, folder, ...given] = process.argv.slice(2), browser = await launch();
const HEADER = 127, BOUNDS = 102, DEEPEST = 14;

function encoded(write) {
  const out = new Pbf();
  write(out);
  return Buffer.from(out.finish());
}

/** A vector tile with ten named roads from west to east (Mapbox Vector Tile 2.1). */
const roads = encoded(tile => tile.writeMessage(3, (_, layer) => {
  layer.writeVarintField(15, 2);
  layer.writeStringField(1, "roads");
  for (let y = 200; y < 4096; y += 400) {
    layer.writeMessage(2, (_, feature) => {
      feature.writePackedVarint(2, [0, 0]);
      feature.writeVarintField(3, 2);
      feature.writePackedVarint(4, [9, 0, 2 * y, 10, 2 * 4096, 0]);
    });
  }
  layer.writeStringField(3, "name");
  layer.writeMessage(4, (_, value) => value.writeStringField(1, "High Street"));
}));

/** An archive of Leeds that has the same tile everywhere (PMTiles 3). */
function archive(name, type, tile) {
  const directory = encoded(out => [1, 0, (4 ** (DEEPEST + 1) - 1) / 3, tile.length, 1].forEach(it => out.writeVarint(it)));
  const metadata = Buffer.from(JSON.stringify({ attribution: '<img src="/credit"><b>Map &amp; Makers</b>' }));
  const header = Buffer.alloc(HEADER), sections = [directory, metadata, Buffer.alloc(0), tile];
  header.write("PMTiles\x03");
  sections.reduce((offset, { length }, at) => {
    header.writeBigUInt64LE(BigInt(offset), 8 + 16 * at);
    header.writeBigUInt64LE(BigInt(length), 16 + 16 * at);
    return offset + length;
  }, HEADER);
  header.set([1, 1, 1, type, 0, DEEPEST], 96);
  [-1.75, 53.5, -1.25, 54].forEach((degrees, at) => header.writeInt32LE(degrees * 1e7, BOUNDS + 4 * at));
  fs.writeFileSync(path.join(folder, name), Buffer.concat([header, ...sections]));
  return path.join(folder, name);
}

function instanceAround(name, lat, lon) {
  const instance = new Instance(program, path.join(folder, name));
  fs.mkdirSync(instance.data, { recursive: true });
  instance.run(["init", ".", "--geography", "h3", `--bounds=${[lat - 0.05, lon - 0.07, lat + 0.05, lon + 0.07]}`, "--country", "Somewhere", "--timezone", "UTC"]);
  instance.run(["user", "add", "bea", "--role", "buyer", "--partner", "shop", "--password-stdin"], PASSWORD);
  fs.mkdirSync(path.join(instance.data, "agreements"), { recursive: true });
  const terms = 'purposes = ["retail"]\nproducts = ["residents"]\nquestions = true\nareas = []\nshare = "1"\nexpires = 2099-12-31\n[periods]\nfrom = "2026-01"\n';
  fs.writeFileSync(path.join(instance.data, "agreements/shop.toml"), terms);
  return instance;
}

/** Notes every name that is written on a canvas. */
function watchNames() {
  const { fillText } = CanvasRenderingContext2D.prototype;
  window.names = new Set();
  CanvasRenderingContext2D.prototype.fillText = function (text, ...rest) {
    window.names.add(text);
    fillText.call(this, text, ...rest);
  };
}

async function showsStreets(page, name, point) {
  await page.addInitScript(watchNames);
  await press(page, "My area", "nav");
  await drawn(page);
  await page.getByLabel("Around this postcode or town").fill(point.join(", "));
  await page.locator(".corner").waitFor();
  await page.waitForFunction(() => !document.querySelector(".leaflet-tile:not(.leaflet-tile-loaded)")
    && [...document.querySelectorAll(".leaflet-tile")].some(it => it.getContext("2d").getImageData(0, 0, it.width, it.height).data.some(Boolean)));
  const names = await page.evaluate(() => [...window.names]);
  assert.equal(names.length > 0, await page.locator(".map.vector").isVisible());
  if (!given.length) await says(page, "Map & Makers");
  assert.equal(await page.locator(".credit :is(a, b, img)").count(), 0);
  await audit(page, `streets-${name}`);
  // A click passes through the streets.
  await page.locator(".map").click({ position: { x: 200, y: 150 } });
  assert.notEqual(await page.locator("#near").inputValue(), point.join(", "));
  for (const it of ["pmtiles", "protomaps-leaflet"]) {
    assert((await (await page.request.get(`/assets/${it}.js`)).body()).equals(fs.readFileSync(`node_modules/${it}/dist/${it}.js`)), it);
  }
  return names.length ? `names: ${names.length}, such as ${names.at(-1)}` : "pictures";
}

fs.rmSync(folder, { recursive: true, force: true });
fs.mkdirSync(folder, { recursive: true });
process.env.XDG_STATE_HOME = path.resolve(folder, "state");
const picture = await (await browser.newPage({ viewport: { width: 256, height: 256 } })).screenshot();
for (const file of given.length ? given : [archive("vector.pmtiles", 1, roads), archive("raster.pmtiles", 2, picture)]) {
  await step(`Streets from ${path.basename(file)}`, async () => {
    const header = Buffer.from(await (await fs.openAsBlob(file)).slice(0, HEADER).arrayBuffer()), { name } = path.parse(file);
    const middle = [4, 0].map(at => (header.readInt32LE(BOUNDS + at) + header.readInt32LE(BOUNDS + 8 + at)) / 2e7);
    const port = process.env.PORT ?? await freePort(), stop = await instanceAround(name, ...middle).serve(port, ["--map", path.resolve(file)]);
    const page = await signIn(await visitor(browser, `http://127.0.0.1:${port}`), "bea");
    return showsStreets(page, name, middle).finally(() => page.context().close().then(stop));
  });
}
await step("Streets: axe, no policy violation, no other host", () => assert.deepEqual(faults, []));
await browser.close();
