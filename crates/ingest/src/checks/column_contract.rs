//! Schema contracts: the first files of a mapping fix the columns that its later files may have.
//!
//! A new column may be a new kind of personal data, so by default it stops the batch (`freeze`). A mapping may instead
//! accept the column from now on (`evolve`), drop the rows that have a value in it (`discard_row`), or ignore it
//! (`discard_value`). A load never reads a column that the mapping does not name. Source: inputs §3.

use std::collections::{BTreeMap, BTreeSet};

use crate::mapping::ContractMode;
use crate::readers::rows::{column_name, column_names, raw_column_names};
use crate::record::characters::as_heading;
use crate::record::schema::{ANTENNA_COLUMNS, Class};
use crate::sources::discovery::SourceFile;
use crate::sources::side_files::SideFiles;
use error::Code;
use error::{Error, Result};

/// The columns that each mapping's files came with, by mapping.
pub type Contracts = BTreeMap<String, BTreeSet<String>>;

/// Checks `files` against the contracts, and records new ones. A file that has optional columns gets a mapping that reads them.
///
/// # Errors
/// `I36` when a file has a new column that its mapping does not let pass; `I24` when it is damaged.
pub fn hold(
    files: &mut Vec<SourceFile>,
    contracts: &mut Contracts,
    side_files: &mut SideFiles,
) -> Result<()> {
    let known = contracts.clone();
    let mut set_aside = Vec::new();
    for file in &mut *files {
        // They hold nobody's data, and offices rename their columns each year.
        if [Class::Population, Class::Postcodes].contains(&file.mapping.class) {
            continue;
        }
        let names = column_names(file)?;
        if [Class::Web, Class::Cells].contains(&file.mapping.class)
            && let Some(wider) = file.mapping.with_present_columns(&raw_column_names(file)?)
        {
            file.mapping = wider;
        }
        let mapping = &file.mapping;
        let Some(contract) = known.get(&mapping.name) else {
            // The older files of a table may lack columns that it has by now.
            let of_table = mapping.origin.columns.iter().map(|it| column_name(it));
            contracts
                .entry(mapping.name.clone())
                .or_default()
                .extend(names.into_iter().chain(of_table));
            continue;
        };
        // A known column may be spelt otherwise, unless the file has both spellings.
        let mut respelt: BTreeSet<String> =
            contract.iter().filter(|it| !names.contains(it)).map(|it| as_heading(it)).collect();
        // The mapping itself says what these contain.
        respelt.extend(mapping.columns_if_present.iter().map(|name| as_heading(name)));
        let is_new = |it: &String| !contract.contains(it) && !respelt.contains(&as_heading(it));
        let new: Vec<String> = names.into_iter().filter(is_new).collect();
        match mapping.contract {
            _ if new.is_empty() => {}
            ContractMode::Freeze => {
                side_files.set_aside(mapping.class, &file.label, refused(file, contract, &new))?;
                set_aside.push(file.path.clone());
            }
            ContractMode::Evolve => {
                contracts.entry(mapping.name.clone()).or_default().extend(new);
            }
            ContractMode::DiscardRow => file.off_contract = new,
            ContractMode::DiscardValue => {}
        }
    }
    files.retain(|it| !set_aside.contains(&it.path));
    Ok(())
}

fn refused(file: &SourceFile, contract: &BTreeSet<String>, new: &[String]) -> Error {
    // Files of a table may call a column `col-` and a UUID.
    let [_, names] = &file.mapping.origin.beside;
    let shown = |own: &String| {
        names.iter().find(|it| column_name(it.1) == *own).map_or(own, |it| it.0).clone()
    };
    let (known, new): (Vec<_>, Vec<_>) =
        (contract.iter().map(shown).collect(), new.iter().map(shown).collect());
    let is_of_antennas = |name: &String| ANTENNA_COLUMNS.contains(&name.as_str());
    let remedy = if file.mapping.class == Class::Cells && new.iter().all(is_of_antennas) {
        format!(
            "to tell the antennas of a mast apart, add columns_if_present = {ANTENNA_COLUMNS:?} above [columns] in the mapping"
        )
    } else {
        "find out what they contain; then set contract = \"evolve\", \"discard_row\" or \"discard_value\" in the \
         mapping"
            .to_owned()
    };
    Error::input(Code::I36, format!("the file has new columns: {}", new.join(", ")))
        .at(format!("{}, {}", file.mapping.path.display(), file.path.display()))
        .allowed(format!("the known columns: {}", known.join(", ")))
        .remedy(remedy)
}
