//! The operator's street map: one PMTiles archive, of which browsers read byte ranges.
//!
//! The server reads only the header, so that a file which no browser could draw is refused at the start.
//! Source: PMTiles version 3 specification, "Header".

use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use axum::Extension;
use axum::extract::Request;
use axum::http::{HeaderValue, header};
use axum::response::{IntoResponse, Response};
use error::{Code, Error, Result};
use reference::{Geography, Sector};
use tower_http::services::ServeFile;

use crate::page::{Answer, Refusal};
use crate::page_request::RequestExtension;

const HEADER_BYTES: usize = 127;

// Where the header has its fields.
const SECTIONS: std::ops::Range<usize> = 8..72;
const COMPRESSIONS: std::ops::Range<usize> = 97..99;
const TILE_TYPE: usize = 99;
const BOUNDS: usize = 102;

/// The highest code of a compression that browsers unpack.
const GZIP: u8 = 2;

/// Mapbox vector tiles, PNG, JPEG, WebP and AVIF.
const DRAWN_TYPES: std::ops::RangeInclusive<u8> = 1..=5;

/// An archive that has passed the checks.
pub struct BaseMap {
    path: PathBuf,
}

impl BaseMap {
    /// # Errors
    /// `I10` unless the file is a whole archive that browsers can draw, of some part of the geography.
    pub fn open(path: &Path, geography: &Geography) -> Result<Self> {
        let read = || -> io::Result<(Vec<u8>, u64)> {
            let (file, mut start) = (File::open(path)?, Vec::new());
            let length = file.metadata()?.len();
            file.take(1_024).read_to_end(&mut start)?;
            Ok((start, length))
        };
        read()
            .map_err(|cause| {
                refused(&format!("cannot be read: {cause}"), "correct the path after --map")
            })
            .and_then(|(start, length)| check(&start, length, geography))
            .map_err(|cause| cause.at(path.display()))?;
        Ok(Self { path: path.to_owned() })
    }
}

fn refused(fault: &str, remedy: &str) -> Error {
    Error::input(Code::I10, format!("the map {fault}")).remedy(format!("{remedy} (docs/maps.md)"))
}

fn check(start: &[u8], file_bytes: u64, geography: &Geography) -> Result<()> {
    let Some(header) =
        start.first_chunk::<HEADER_BYTES>().filter(|it| it.starts_with(b"PMTiles\x03"))
    else {
        return Err(refused(
            "is no PMTiles archive of version 3",
            "give such a file; `pmtiles convert` makes one from MBTiles",
        ));
    };
    let numbers: Vec<u64> =
        header[SECTIONS].as_chunks().0.iter().copied().map(u64::from_le_bytes).collect();
    let ends = numbers.as_chunks().0.iter().map(|[offset, length]| offset.saturating_add(*length));
    if let Some(end) = ends.max().filter(|end| *end > file_bytes) {
        return Err(refused(
            &format!("ends after {file_bytes} of its {end} bytes"),
            "copy or download it again",
        ));
    }
    if header[COMPRESSIONS].iter().any(|it| *it > GZIP) {
        return Err(refused("is compressed with Brotli or Zstandard", "make it again with gzip"));
    }
    if !DRAWN_TYPES.contains(&header[TILE_TYPE]) {
        return Err(refused(
            "has tiles of a type that cannot be drawn",
            "use MVT, PNG, JPEG, WebP or AVIF tiles",
        ));
    }
    let (corners, _) = header[BOUNDS..].as_chunks();
    let [west, south, east, north] =
        std::array::from_fn(|at| f64::from(i32::from_le_bytes(corners[at])) / 1e7);
    let is_on_map =
        |it: &Sector| (west..=east).contains(&it.lon) && (south..=north).contains(&it.lat);
    if !geography.sectors.iter().any(is_on_map) {
        return Err(refused(
            &format!(
                "has longitudes {west:.2} to {east:.2} and latitudes {south:.2} to {north:.2}, where this folder has no place"
            ),
            "cut it again, with the bounds in the order west, south, east, north",
        ));
    }
    Ok(())
}

/// A part of the archive. It needs a reader's login, since the operator's licence may not cover the public.
pub async fn part(Extension(page_request): RequestExtension, request: Request) -> Answer<Response> {
    page_request.login()?.user.role.check(access::Act::Released).map_err(engine::run::of_access)?;
    let map = page_request.portal.gazetteer.base_map.as_ref().ok_or_else(Refusal::not_found)?;
    let serve = async |head| {
        let served = ServeFile::new(&map.path)
            .try_call(Request::from_parts(head, axum::body::Body::empty()))
            .await;
        served
            .map(IntoResponse::into_response)
            .map_err(|cause| error::io_error("read", &map.path, &cause))
    };
    let (mut head, _) = request.into_parts();
    let mut response = serve(head.clone()).await?;
    // Whoever holds a part of another file needs the whole new one (RFC 9110, 13.1.5).
    let is_current = |known| {
        [header::ETAG, header::LAST_MODIFIED]
            .iter()
            .any(|name| response.headers().get(name) == Some(known))
    };
    if !head.headers.get(header::IF_RANGE).is_none_or(is_current) {
        head.headers.remove(header::RANGE);
        response = serve(head).await?;
    }
    // Browsers keep the parts and check their tag, so the operator may replace the file at any time.
    response
        .headers_mut()
        .insert(header::CACHE_CONTROL, HeaderValue::from_static("private, no-cache"));
    Ok(response)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The header of 1,000 bytes of vector tiles of London.
    fn london() -> Vec<u8> {
        let mut header = b"PMTiles\x03".to_vec();
        header.extend(
            [127_u64, 73, 200, 100, 300, 0, 300, 700, 1, 1, 1]
                .into_iter()
                .flat_map(u64::to_le_bytes),
        );
        header.extend([1, 2, 2, 1, 0, 14]);
        header.extend(
            [-5_000_000, 513_000_000, 3_000_000, 517_000_000]
                .into_iter()
                .flat_map(i32::to_le_bytes),
        );
        header.resize(HEADER_BYTES, 0);
        header
    }

    #[test]
    fn a_file_that_no_browser_could_draw_is_refused_with_its_fault() {
        let land = Geography::built_in();
        check(&london(), 1_000, land).unwrap();
        assert!(check(&london()[..100], 100, land).is_err());
        for (at, byte, fault) in [
            (0, b'S', "no PMTiles"),
            (7, 4, "version 3"),
            (64, 189, "1000 of its 1001 bytes"),
            (97, 4, "Zstandard"),
            (98, 3, "Brotli"),
            (99, 6, "cannot be drawn"),
            (117, 0, "has no place"),
        ] {
            let mut header = london();
            header[at] = byte;
            let said = check(&header, 1_000, land).unwrap_err().to_string();
            assert!(said.contains(fault), "{said}");
        }
    }
}
