//! The files of a release folder, made in memory. Each one that is added has its digest noted in the manifest.

use std::collections::BTreeMap;
use std::io;
use std::path::Path;

use error::{Code, Error, Result};
use publication::dimension::Codes;
use publication::grid::Grid;
use publication::pools::ReleasePools;
use publication::{Manifest, Sheet, Weighted};

use super::{csvw, finest, parquet};

/// The bytes of each file, by its name. The manifest is not among them.
#[derive(Default)]
pub(crate) struct Files(pub BTreeMap<String, Vec<u8>>);

impl Files {
    /// Adds one file.
    pub fn add(&mut self, name: &str, bytes: &[u8], manifest: &mut Manifest) {
        let is_table = Path::new(name).extension().is_some_and(|it| it == "csv");
        let bytes = if is_table { manifest.level_names().own_header(bytes) } else { bytes.into() };
        manifest.files.insert(name.to_owned(), blake3::hash(&bytes).to_hex().to_string());
        self.0.insert(name.to_owned(), bytes.into_owned());
    }

    /// Gives a file as its folder will, for whatever is made from it before that is written.
    pub fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        let name = path.file_name().and_then(|name| name.to_str());
        name.and_then(|name| self.0.get(name).cloned())
            .ok_or_else(|| io::ErrorKind::NotFound.into())
    }

    /// Adds the data files of a product; a sheet that lacks its hidden cells comes with their `grid`.
    pub fn add_cells(
        &mut self,
        sheet: &Sheet,
        grid: Option<&Grid>,
        codes: &Codes,
        manifest: &mut Manifest,
    ) -> Result<()> {
        manifest.levels = codes.levels().by_role();
        let metadata = serde_json::to_vec_pretty(&csvw::metadata(sheet, manifest))
            .map_err(|cause| Error::fault_from(Code::F20, cause))?;
        // In parallel: with a long code list each takes seconds.
        let (table, columns) = std::thread::scope(|scope| {
            let columns = scope.spawn(|| parquet::bytes(sheet, codes.levels()));
            (sheet.to_csv(), columns.join())
        });
        let stopped = |_| Error::fault(Code::F20, "data.parquet: its writer stopped");
        self.add("data.csv", &table?, manifest);
        self.add("data.csv-metadata.json", &metadata, manifest);
        self.add("data.parquet", &columns.map_err(stopped)??, manifest);
        if !codes.pools().tables.is_empty() {
            self.add(ReleasePools::FILE, &codes.pools().to_json()?, manifest);
        }
        let finest = match grid {
            Some(grid) => {
                self.add(Grid::FILE, &grid.to_json()?, manifest);
                finest::of_published(codes, sheet, grid)?
            }
            None => finest::csv(codes, sheet)?,
        };
        if let Some(bytes) = finest {
            self.add("finest.csv", &bytes, manifest);
        }
        Ok(())
    }

    /// Adds the files of the population.
    pub fn add_weighted(
        &mut self,
        sheet: &Sheet,
        weighted: &Weighted,
        manifest: &mut Manifest,
    ) -> Result<()> {
        self.add(Weighted::FILE, &weighted.to_csv(sheet)?, manifest);
        let columns = parquet::of_population(sheet, weighted, &manifest.level_names())?;
        self.add(Weighted::PARQUET, &columns, manifest);
        Ok(())
    }

    /// Adds the one data file of an answer, and the `grid` of a sheet that lacks its hidden cells.
    pub fn add_answer(
        &mut self,
        sheet: &Sheet,
        grid: Option<&Grid>,
        manifest: &mut Manifest,
    ) -> Result<()> {
        self.add("data.csv", &sheet.to_csv()?, manifest);
        if let Some(grid) = grid {
            self.add(Grid::FILE, &grid.to_json()?, manifest);
        }
        Ok(())
    }
}
