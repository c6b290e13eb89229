// Draws the picture of docs/tutorial.md: node tutorial-map.mjs DATA, with the data folder that the tutorial makes.

import path from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { launch } from "./browser.mjs";

const report = path.resolve(process.argv[2], "releases/residents-2026-10-c000001/report.html");
const picture = fileURLToPath(new URL("../../../docs/pictures/tutorial-map.png", import.meta.url));
const browser = await launch();
const page = await browser.newPage({ viewport: { width: 1100, height: 900 } });
await page.goto(pathToFileURL(report).href);
await page.locator("section:has(#map)").screenshot({ path: picture });
await browser.close();
