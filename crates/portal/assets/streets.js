// Draws the operator's PMTiles file over a map's shades: `pmtiles` reads it, and `protomaps-leaflet` paints vector tiles.
// Land is left unpainted, so that the shades stay those of the legend. Names use the reader's own fonts.

/* global L, pmtiles, protomapsL */

/** What the schemas Protomaps, OpenMapTiles, Shortbread and OS Open Zoomstack call their layers. */
const LAYERS = {
  water: ["water", "water_polygons", "ocean", "sea", "surfacewater"],
  buildings: ["buildings", "building"],
  roads: ["roads", "transportation", "streets", "transit", "rail"],
  roadNames: ["roads", "transportation_name", "street_labels"],
  placeNames: ["places", "place", "place_labels", "names"],
};
const MAIN_ROAD = /^(highway|major_road|motorway|trunk|primary|secondary|[ab] road)$/i;
const NO_STREET = /path|foot|cycle|steps|track|service|rail|tram|transit|ferry|other/i;

const libraries = new Map();
let archive;

function load(name) {
  const src = `/assets/${name}.js${new URL(import.meta.url).search}`;
  if (!libraries.has(name)) libraries.set(name, new Promise((onload, onerror) => document.head.append(Object.assign(document.createElement("script"), { src, onload, onerror }))));
  return libraries.get(name);
}

function vectorLayer(header, box) {
  const { GeomType, PolygonSymbolizer, LineSymbolizer, LineLabelSymbolizer, CenteredTextSymbolizer } = protomapsL;
  const [ink, paper] = ["--ink", "--surface"].map(it => getComputedStyle(box).getPropertyValue(it));
  const kind = ({ props }) => props.kind ?? props["pmap:kind"] ?? props.class ?? props.type ?? "";
  const rules = (layers, shape, { wanted = () => true, ...rule }) => layers.map(dataLayer => ({ dataLayer, filter: (_, it) => it.geomType === shape && wanted(kind(it)), ...rule }));
  const roads = (minzoom, width, wanted) => rules(LAYERS.roads, GeomType.Line, {
    minzoom, wanted, symbolizer: new LineSymbolizer({ color: "#7d868e", opacity: 0.6, width: zoom => Math.max(0.6, width * 1.45 ** (zoom - 14)) }),
  });
  const letters = { fill: ink, stroke: paper, width: 2.5 };
  return protomapsL.leafletLayer({
    url: archive,
    maxDataZoom: header.maxZoom,
    paintRules: [
      ...rules(LAYERS.water, GeomType.Polygon, { symbolizer: new PolygonSymbolizer({ fill: "#8fb4cc", opacity: 0.7 }) }),
      ...rules(LAYERS.buildings, GeomType.Polygon, { minzoom: 15, symbolizer: new PolygonSymbolizer({ fill: ink, opacity: 0.1 }) }),
      ...roads(15, 0.4, it => NO_STREET.test(it)),
      ...roads(12, 1, it => !NO_STREET.test(it) && !MAIN_ROAD.test(it)),
      ...roads(7, 2.4, it => MAIN_ROAD.test(it)),
    ],
    labelRules: [
      ...rules(LAYERS.placeNames, GeomType.Point, { minzoom: 13, symbolizer: new CenteredTextSymbolizer({ font: "600 12px sans-serif", ...letters }) }),
      ...rules(LAYERS.roadNames, GeomType.Line, { minzoom: 14, symbolizer: new LineLabelSymbolizer({ font: "11px sans-serif", ...letters }) }),
    ],
  });
}

/** The library's own layer needs `blob:` images, which the pages' policy forbids; a canvas needs none. */
function rasterLayer(header) {
  async function paint(canvas, { z, x, y }) {
    const tile = await archive.getZxy(z, x, y);
    if (!tile) return;
    const picture = await createImageBitmap(new Blob([tile.data]));
    Object.assign(canvas, { width: picture.width, height: picture.height }).getContext("2d").drawImage(picture, 0, 0);
  }
  const Pictures = L.GridLayer.extend({
    createTile(position, done) {
      const canvas = document.createElement("canvas");
      paint(canvas, position).then(() => done(null, canvas), done);
      return canvas;
    },
  });
  // Pictures that are enlarged more than 16 times show only blots.
  return new Pictures({ minZoom: header.minZoom, maxNativeZoom: header.maxZoom, maxZoom: header.maxZoom + 4 });
}

export async function addStreets(map, box) {
  await load("pmtiles");
  archive ??= new pmtiles.PMTiles(box.dataset.streets);
  const [header, { attribution }] = await Promise.all([archive.getHeader(), archive.getMetadata().catch(() => ({}))]);
  const isVector = header.tileType === pmtiles.TileType.Mvt;
  if (isVector) await load("protomaps-leaflet");
  if (!box.isConnected) return;
  box.classList.add(isVector ? "vector" : "raster");
  (isVector ? vectorLayer(header, box) : rasterLayer(header)).addTo(map);
  // The file's credit may be markup, of which only the words are shown.
  const credit = new DOMParser().parseFromString(attribution ?? "", "text/html").body.textContent, line = box.parentElement.querySelector(".credit [lang]");
  if (!line.textContent.includes(credit)) line.prepend(`${credit}. `);
}
