//! Open Matrix 0.2: HDF5 with chunked matrices in `/data`, and the zones in `/lookup`.

use hdf5_pure::{AttrValue, DeflateLevel, FileBuilder};

use super::{Flows, Matrix};
use crate::error::{Result, Wrong};
use crate::file::{File, Kind};
use crate::tables::Facts;

/// 1,000 million values of a table, which take about a minute.
pub(super) const CELLS_MOST: usize = 1_000_000_000;

/// 32 million values a file, or one matrix if it has more: the library holds a file's values in memory.
const FILE_CELLS: usize = 32_000_000;

/// `flows/<table>.omx`, and where its matrices are too large for one file, `flows/<table>-2.omx` and so on.
pub(super) fn files(
    flows: &Flows,
    matrices: &[Matrix],
    facts: &Facts,
    notes: &[String],
) -> Result<Vec<File>> {
    let parts = matrices.chunks((FILE_CELLS / flows.zones.len().pow(2)).max(1));
    let file = |(own, number): (&[Matrix], usize)| {
        let part = if number == 1 { String::new() } else { format!("-{number}") };
        let path = format!("flows/{}{part}.omx", flows.name);
        let bytes = bytes(flows, own, facts, notes).map_err(|it| Wrong::writing(&path)(&it))?;
        Ok(File::new(path, Kind::Omx, bytes))
    };
    parts.zip(1..).map(file).collect()
}

fn bytes(
    flows: &Flows,
    matrices: &[Matrix],
    facts: &Facts,
    notes: &[String],
) -> std::result::Result<Vec<u8>, Box<dyn std::error::Error>> {
    let (zones, mut file) = (flows.zones.len(), FileBuilder::new());
    let side = u64::try_from(zones)?;
    file.set_attr("OMX_VERSION", AttrValue::AsciiString("0.2".to_owned()));
    file.set_attr("SHAPE", AttrValue::I32Array(vec![i32::try_from(zones)?; 2]));
    file.set_attr("release", AttrValue::String(facts.id.clone()));
    file.set_attr("notes", AttrValue::String(notes.join("\n").chars().take(10_000).collect()));
    let mut data = file.create_group("data");
    for matrix in matrices {
        let mut values = vec![f64::NAN; zones * zones];
        for ([row, column], value) in &matrix.values {
            #[expect(
                clippy::as_conversions,
                clippy::cast_precision_loss,
                reason = "far below 2^53"
            )]
            let value = *value as f64;
            values[row * zones + column] = value;
        }
        let own =
            data.create_dataset(&matrix.name).with_f64_data(&values).with_shape(&[side, side]);
        // Whole rows, which is how models read them.
        own.with_chunks(&[(65_536 / side).clamp(1, side), side]).with_deflate(DeflateLevel::One);
        own.set_attr("NA", AttrValue::F64(f64::NAN))
            .set_attr("title", AttrValue::String(matrix.title.clone()));
    }
    file.add_group(data.finish());
    let mut lookup = file.create_group("lookup");
    lookup
        .create_dataset("zone")
        .with_i32_data(&flows.zones.iter().map(|it| it.number).collect::<Vec<_>>());
    lookup
        .create_dataset("zone_code")
        .with_strings(&flows.zones.iter().map(|it| &*it.code).collect::<Vec<_>>())?;
    lookup
        .create_dataset("zone_name")
        .with_strings(&flows.zones.iter().map(|it| &*it.name).collect::<Vec<_>>())?;
    file.add_group(lookup.finish());
    Ok(file.finish()?)
}
