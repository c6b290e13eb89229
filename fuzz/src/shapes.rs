//! Shapefiles and KML. The files of a Shapefile follow each other, with `|next|` between them.

#![no_main]

use libfuzzer_sys::fuzz_target;

#[path = "../../crates/ingest/src/readers/shapes/dbase.rs"]
mod dbase;
#[path = "../../crates/ingest/src/readers/shapes/kml.rs"]
mod kml;
#[path = "../../crates/ingest/src/readers/shapes/record.rs"]
mod record;
#[path = "../../crates/ingest/src/readers/shapes/shapefile.rs"]
mod shapefile;

const NEXT: &[u8] = b"|next|";

fuzz_target!(|data: &[u8]| {
    drop(kml::read(data));
    let mut start = 0;
    let mut files = memchr::memmem::find_iter(data, NEXT).chain([data.len()]).map(|end| {
        let own = &data[start..end];
        start = end + NEXT.len();
        own
    });
    let shp = files.next().unwrap_or_default();
    let (dbf, shx, cpg) = (files.next(), files.next(), files.next());
    drop(shapefile::read(shapefile::Files { shp, shx, dbf, cpg }));
});
