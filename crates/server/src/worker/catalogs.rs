//! The catalogs of a worker, one for each database, which client programs browse.

use std::collections::BTreeMap;

use arrow::datatypes::{DataType, SchemaRef};
use error::{Code, Error, Result};
use query::{Database, Fixed, Taking};

use super::message::{OfCatalog, unknown_table};
use crate::catalog::Catalog;

/// A catalog, and digests of what it shows.
struct Showing {
    catalog: Catalog,
    shown: [String; 2],
}

/// The catalogs that were asked for.
pub struct Catalogs {
    runtime: tokio::runtime::Runtime,
    all: Vec<(Database, Showing)>,
}

impl Catalogs {
    /// Empty catalogs.
    ///
    /// # Errors
    /// A fault when they cannot be set up.
    pub fn new() -> Result<Self> {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_time().build();
        let runtime = runtime.map_err(|cause| Error::fault_from(Code::F06, cause))?;
        Ok(Self { runtime, all: Vec::new() })
    }

    /// The columns and the types of parameters of a statement.
    ///
    /// # Errors
    /// `Q…` for what is not understood.
    pub fn describe(
        &mut self,
        asked: &OfCatalog,
        tables: &BTreeMap<String, Fixed>,
    ) -> Result<(SchemaRef, Vec<Option<DataType>>)> {
        let (runtime, catalog) = self.showing(asked, tables)?;
        runtime.block_on(catalog.describe(&asked.sql, &asked.around))
    }

    /// The rows of a statement as they are produced; returns their schema at the end.
    ///
    /// # Errors
    /// `Q…` for what is not understood, `F15` for exceeding a limit.
    pub fn read(
        &mut self,
        asked: &OfCatalog,
        tables: &BTreeMap<String, Fixed>,
        take: &mut Taking<'_>,
    ) -> Result<SchemaRef> {
        let (runtime, catalog) = self.showing(asked, tables)?;
        runtime.block_on(catalog.read(&asked.sql, &asked.around, take))
    }

    /// The requested catalog, updated to the requested contents.
    fn showing(
        &mut self,
        asked: &OfCatalog,
        tables: &BTreeMap<String, Fixed>,
    ) -> Result<(&tokio::runtime::Runtime, &Catalog)> {
        if self.all.iter().all(|(database, _)| *database != asked.database) {
            let catalog = self.runtime.block_on(Catalog::new(asked.database))?;
            self.all.push((asked.database, Showing { catalog, shown: Default::default() }));
        }
        let found = self.all.iter_mut().find(|it| it.0 == asked.database);
        let (_, own) = found.ok_or_else(unknown_table)?;
        if own.shown != asked.shown {
            let [relations, columns] = asked.shown.each_ref().map(|it| tables.get(it));
            let (relations, columns) = relations.zip(columns).ok_or_else(unknown_table)?;
            self.runtime.block_on(own.catalog.show(relations.rows(), columns.rows()));
            own.shown.clone_from(&asked.shown);
        }
        Ok((&self.runtime, &own.catalog))
    }
}
