
const element = (id) => document.getElementById(id);

const NO_PROOF = "Choose the ZIP file of the whole release, or a file together with its proof. Excel, GeoPackage and SDMX files are made on request, and have no proof.";
const NO_REGISTER = "This does not show whether the release was withdrawn or corrected later. Look it up in the operator’s register.";

/** What the reader chose last, as lists of [path, File]. */
const chosen = { release: [], register: [] };

/** The number of the newest check; the result of an older one is dropped. */
let newest = 0;

/** Reads the chosen files, unpacks a single zip file, and removes the folders that all paths begin with. */
async function contents(files) {
  const read = async ([path, file]) => [path, new Uint8Array(await file.arrayBuffer())];
  let all = await Promise.all(files.map(read));
  if (all.length === 1 && /\.zip$/i.test(all[0][0])) all = await unzip(all[0][1]);
  // Either of two such files could end up on the disk, and only one would be checked.
  const paths = new Set(all.map(([path]) => path.toLowerCase()));
  if (paths.size < all.length || [...paths].some((path) => /(^|\/)\.{0,2}\/|\\/.test(path))) {
    throw new Error("two files have the same name, or a name leads out of its folder");
  }
  for (;;) {
    const top = all[0]?.[0].match(/^[^/]+\//)?.[0];
    if (!top || !all.every(([path]) => path.startsWith(top))) return all;
    all = all.map(([path, bytes]) => [path.slice(top.length), bytes]);
  }
}

/** The files below something that was dropped, as [path, File]. */
async function walk(entry) {
  if (entry.isFile) return [[entry.fullPath.slice(1), await new Promise((done, fail) => entry.file(done, fail))]];
  const [reader, files] = [entry.createReader(), []];
  for (;;) {
    const batch = await new Promise((done, fail) => reader.readEntries(done, fail));
    if (batch.length === 0) return files;
    for (const inner of batch) files.push(...(await walk(inner)));
  }
}

function show(state, summary, { checks = [], uncovered = [], advice = "" } = {}) {
  const make = (tag, text, className = "") => Object.assign(document.createElement(tag), { textContent: text, className });
  const row = ({ name, outcome, detail }) => {
    const line = make("tr", "");
    line.append(Object.assign(make("th", name), { scope: "row" }), make("td", outcome, outcome), make("td", detail));
    return line;
  };
  Object.assign(element("summary"), { textContent: summary, className: state });
  element("advice").textContent = advice;
  element("checks").replaceChildren(...checks.map(row));
  element("table").hidden = checks.length === 0;
  element("others").replaceChildren(...uncovered.map((path) => make("li", path)));
  element("uncovered").hidden = uncovered.length === 0;
}

async function verify() {
  const own = ++newest;
  const [key, witnesses] = [element("key").value, element("witnesses").value];
  if (chosen.release.length === 0) return show("", "Choose a release to check.");
  if (key.trim() === "") return show("", "Enter the key of the register.");
  show("", "Checking…");
  try {
    const wasm = Uint8Array.from(atob(element("module").textContent), (letter) => letter.charCodeAt(0));
    const [release, register] = await Promise.all([chosen.release, chosen.register].map(contents));
    const report = await checkRelease(wasm, { key, witnesses, release, register });
    const state = !report.holds ? "failed" : report.standing === "superseded" ? "superseded" : "passed";
    const hasProof = release.some(([path]) => path.endsWith(".tlog-proof"));
    const advice = !hasProof ? NO_PROOF : report.holds && report.standing === "unknown" ? NO_REGISTER : "";
    if (own === newest) show(state, report.summary, { ...report, advice });
  } catch (cause) {
    const what = cause instanceof WebAssembly.RuntimeError ? "the files are too large; use quorate-verify" : cause.message;
    if (own === newest) show("failed", `Nothing was checked: ${what}.`);
  }
}

for (const [id, what] of [["folder", "release"], ["files", "release"], ["register", "register"]]) {
  element(id).addEventListener("change", ({ target }) => {
    chosen[what] = [...target.files].map((file) => [file.webkitRelativePath || file.name, file]);
    if (what === "release") element(id === "folder" ? "files" : "folder").value = "";
    verify();
  });
}
for (const id of ["key", "witnesses"]) element(id).addEventListener("input", verify);
document.addEventListener("dragover", (event) => event.preventDefault());
document.addEventListener("drop", async (event) => {
  const items = [...event.dataTransfer.items].filter((item) => item.kind === "file");
  if (items.length === 0) return;
  event.preventDefault();
  element("folder").value = element("files").value = "";
  try {
    // Chromium reads no entries for a page that was opened from a disk, but it does read dropped files.
    const read = (item, entry, file = item.getAsFile()) => (entry?.isDirectory ? walk(entry) : [[file.name, file]]);
    chosen.release = (await Promise.all(items.map((item) => read(item, item.webkitGetAsEntry())))).flat();
    verify();
  } catch {
    [chosen.release, newest] = [[], newest + 1];
    show("failed", "Nothing was checked: the browser cannot read a dropped folder here; choose it with the button.");
  }
});
verify();
