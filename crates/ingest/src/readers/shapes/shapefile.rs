//! The polygons and points of a Shapefile, by the ESRI Shapefile Technical Description (1998).
//!
//! The index says where each shape lies, since editors leave gaps and append changed shapes. The n-th shape belongs to
//! the n-th record of the table, deleted records included.

use std::cell::OnceCell;

use geo::indexed::IntervalTreeMultiPolygon;
use geo::{Area, BoundingRect, Contains, Coord, LineString, MultiPolygon, Polygon, Rect};

use super::dbase;
use super::record::{Feature, Parsed, Ring, check_count};

/// The bytes of the header of the main file and of the index.
const HEADER: usize = 100;

/// 50,000 rings in one shape: each hole is compared with each outer ring.
const RINGS_MOST: usize = 50_000;

/// Polygon, PolygonZ and PolygonM; all begin with the same plane coordinates.
const POLYGONS: [usize; 3] = [5, 15, 25];

/// Point, PointZ and PointM, likewise.
const POINTS: [usize; 3] = [1, 11, 21];

/// No shape, points, lines and patches.
const OTHERS: [usize; 11] = [0, 1, 3, 8, 11, 13, 18, 21, 23, 28, 31];

const CUT: &str = "it is cut off or damaged";

/// The files of a Shapefile.
#[derive(Clone, Copy)]
pub struct Files<'bytes> {
    /// The shapes.
    pub shp: &'bytes [u8],
    /// Their index.
    pub shx: Option<&'bytes [u8]>,
    /// Their attributes.
    pub dbf: Option<&'bytes [u8]>,
    /// The name of the attributes' code page.
    pub cpg: Option<&'bytes [u8]>,
}

/// The features that are not deleted.
pub fn read(Files { shp, shx, dbf, cpg }: Files<'_>) -> Parsed<Vec<Feature>> {
    stated_length(shp).ok_or("the .shp does not begin as a Shapefile")?;
    let shapes = shx.map_or_else(|| in_order(shp), |it| indexed(shp, it))?;
    let records = match dbf {
        Some(dbf) => dbase::read(dbf, cpg)?,
        None => vec![Some(dbase::Fields::new()); shapes.len()],
    };
    if records.len() != shapes.len() {
        let (shapes, records) = (shapes.len(), records.len());
        let what = format!("the .shp has {shapes} shapes and the .dbf {records} records");
        return Err(format!("{what}; copy all files of one export").into());
    }
    let mut all = Vec::new();
    for ((number, shape), fields) in (1..).zip(shapes).zip(records) {
        let Some(fields) = fields else { continue };
        let rings = rings(shape).map_err(|it| format!("shape {number}: {it}"))?;
        all.push(Feature {
            fields,
            polygons: polygons(rings),
            point: point(shape),
            ..Feature::default()
        });
    }
    Ok(all)
}

fn bytes_at<const N: usize>(bytes: &[u8], at: usize) -> Option<[u8; N]> {
    bytes.get(at..)?.first_chunk().copied()
}

fn big(bytes: &[u8], at: usize) -> Option<usize> {
    usize::try_from(u32::from_be_bytes(bytes_at(bytes, at)?)).ok()
}

fn little(bytes: &[u8], at: usize) -> Option<usize> {
    usize::try_from(u32::from_le_bytes(bytes_at(bytes, at)?)).ok()
}

/// An offset or a length in bytes; the format counts 16-bit words.
fn words(bytes: &[u8], at: usize) -> Option<usize> {
    big(bytes, at)?.checked_mul(2)
}

/// The length that the header of a main file or an index states.
fn stated_length(file: &[u8]) -> Option<usize> {
    words(file, 24).filter(|_| file.len() >= HEADER && big(file, 0) == Some(9994))
}

/// The `length` bytes after the header of the record at `offset`.
fn content(shp: &[u8], offset: usize, length: usize) -> Option<&[u8]> {
    shp.get(offset..)?.get(8..)?.get(..length)
}

/// The shapes where the index has them.
fn indexed<'shp>(shp: &'shp [u8], shx: &[u8]) -> Parsed<Vec<&'shp [u8]>> {
    let entries = stated_length(shx).and_then(|it| shx.get(HEADER..it));
    let entries = entries.ok_or("the .shx is cut off or damaged")?.as_chunks::<8>().0.iter();
    check_count(entries.len())?;
    let shape = |entry: &[u8; 8]| match (words(entry, 0)?, words(entry, 4)?) {
        (0, 0) => Some(&shp[..0]),
        (offset, length) => content(shp, offset, length).filter(|_| offset >= HEADER),
    };
    let shapes: Option<Vec<&[u8]>> = entries.map(shape).collect();
    // Shapes do not overlap, so a small file cannot fill the memory.
    let fit = |all: &Vec<&[u8]>| all.iter().map(|it| it.len()).sum::<usize>() <= shp.len();
    Ok(shapes.filter(fit).ok_or("the .shp is cut off, or the .shx belongs to another file")?)
}

/// The shapes of a file without an index, which must follow each other by number.
fn in_order(shp: &[u8]) -> Parsed<Vec<&[u8]>> {
    let shp = stated_length(shp).and_then(|it| shp.get(..it)).ok_or("the .shp is cut off")?;
    let (mut shapes, mut offset) = (Vec::new(), HEADER);
    // Some programs count from 0.
    let first = big(shp, HEADER).unwrap_or(1).min(1);
    while offset < shp.len() {
        let shape = words(shp, offset + 4).and_then(|it| content(shp, offset, it));
        let shape = shape.filter(|_| big(shp, offset) == Some(first + shapes.len()));
        let shape = shape.ok_or("the .shp has gaps or changed shapes; put its .shx next to it")?;
        offset += 8 + shape.len();
        shapes.push(shape);
        check_count(shapes.len())?;
    }
    Ok(shapes)
}

/// The point that a shape is.
fn point(shape: &[u8]) -> Option<Coord> {
    let number = |at| bytes_at(shape, at).map(f64::from_le_bytes);
    let own = Coord { x: number(4)?, y: number(12)? };
    POINTS.contains(&little(shape, 0)?).then_some(own)
}

/// The rings of a shape; none if it is no polygon.
fn rings(shape: &[u8]) -> Parsed<Vec<Ring>> {
    let kind = if shape.is_empty() { 0 } else { little(shape, 0).ok_or(CUT)? };
    if OTHERS.contains(&kind) {
        return Ok(Vec::new());
    }
    let counts = little(shape, 36).zip(little(shape, 40)).filter(|_| POLYGONS.contains(&kind));
    let (parts, points) = counts.ok_or(CUT)?;
    if parts > RINGS_MOST {
        return Err(format!("it has more than {RINGS_MOST} rings; simplify it").into());
    }
    let corners = shape.get(44 + 4 * parts..).and_then(|it| it.get(..points.checked_mul(16)?));
    let corners = corners.ok_or(CUT)?;
    let start =
        |part: usize| if part < parts { little(shape, 44 + 4 * part) } else { Some(points) };
    let corner = |bytes: &[u8; 16]| {
        // Areas and distances of larger numbers overflow.
        let number =
            |at| Some(f64::from_le_bytes(bytes_at(bytes, at)?)).filter(|it| it.abs() < 1e12);
        Some(Coord { x: number(0)?, y: number(8)? })
    };
    let ring = |part: usize| -> Option<Ring> {
        let own = corners.get(start(part)?.checked_mul(16)?..start(part + 1)?.checked_mul(16)?)?;
        own.as_chunks().0.iter().map(corner).collect()
    };
    let rings: Option<Vec<Ring>> = (0..parts).map(ring).collect();
    Ok(rings.filter(|_| start(0) == Some(0)).ok_or(CUT)?)
}

/// A ring with what tells whether it lies in another.
struct Loop {
    alone: Polygon,
    frame: Rect,
    /// Negative if it runs clockwise.
    area: f64,
    index: OnceCell<IntervalTreeMultiPolygon<f64>>,
}

impl Loop {
    fn new(ring: Ring) -> Option<Self> {
        let alone = Polygon::new(LineString(ring), Vec::new());
        let (frame, area) = (alone.bounding_rect()?, alone.signed_area());
        Some(Self { alone, frame, area, index: OnceCell::new() })
    }

    /// Whether `hole` lies in it; the two may touch.
    fn holds(&self, hole: &Self) -> bool {
        let index = || IntervalTreeMultiPolygon::new(&MultiPolygon(vec![self.alone.clone()]));
        let edges = hole.alone.exterior().lines();
        let mut points = edges.flat_map(|it| [it.start, (it.start + it.end) / 2.0]);
        self.area.abs() > hole.area.abs()
            && self.frame.contains(&hole.frame)
            && points.any(|it| self.index.get_or_init(index).contains(&it))
    }
}

/// Polygons of rings in any order.
///
/// A ring is a hole of the smallest outer ring around it that runs the other way; if there is none, it is an outer ring.
/// Those should run clockwise, but some writers turn them.
fn polygons(rings: Vec<Ring>) -> Vec<Vec<Ring>> {
    let rings: Vec<Loop> = rings.into_iter().filter_map(Loop::new).collect();
    let mut by_size: Vec<usize> = (0..rings.len()).collect();
    by_size.sort_by(|one, other| rings[*other].area.abs().total_cmp(&rings[*one].area.abs()));
    let (mut outers, mut around) = ([Vec::<usize>::new(), Vec::new()], vec![None; rings.len()]);
    for at in by_size {
        let way = usize::from(rings[at].area < 0.0);
        around[at] = outers[1 - way].iter().copied().rfind(|it| rings[*it].holds(&rings[at]));
        outers[way].extend(around[at].is_none().then_some(at));
    }
    let mut all = vec![Vec::new(); rings.len()];
    for (at, (ring, around)) in rings.into_iter().zip(around).enumerate() {
        let ring = ring.alone.into_inner().0.0;
        match around {
            Some(outer) => all[outer].push(ring),
            None => all[at].insert(0, ring),
        }
    }
    all.retain(|it| !it.is_empty());
    all
}
