//! The folder `DIR/agreements`: finds and reads the agreement of a partner.

use std::collections::BTreeMap;
use std::fs;
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

use error::Code;
use jiff::civil::Date;

use super::{Agreement, Use, file};
use crate::error::{AccessError, Result};
use crate::name::Name;
use crate::role::{Act, Role};

/// 4 sellers above a sub-buyer; a longer chain is probably a circle.
const CHAIN_MOST: usize = 4;

/// The agreements of an instance.
#[derive(Clone, Debug)]
pub struct Agreements {
    pub(super) folder: PathBuf,
}

impl Agreements {
    /// The agreements of the instance at `dir`.
    #[must_use]
    pub fn of(dir: &Path) -> Self {
        Self { folder: dir.join("agreements") }
    }

    /// All files of agreements, by name, each with what it says or what is wrong with it.
    ///
    /// # Errors
    /// `F01` when the folder cannot be read.
    pub fn all(&self) -> Result<Vec<(PathBuf, Result<Agreement>)>> {
        let read = |path: PathBuf| {
            let stem = path.file_stem().and_then(|it| it.to_str()).unwrap_or_default();
            let partner = Name::new(stem).map_err(|cause| {
                let error = AccessError::input(
                    Code::A06,
                    "the name of an agreement file is not a partner name",
                );
                let allowed = cause.allowed.unwrap_or_default();
                error.at(path.display()).allowed(allowed).remedy("name it <partner>.toml")
            });
            let agreement = partner.and_then(|it| self.read(&it));
            (path, agreement)
        };
        Ok(files(&self.folder)?.into_iter().map(read).collect())
    }

    /// The agreement of `partner`.
    ///
    /// # Errors
    /// `A02` when the name is invalid; `A07` when the partner has no agreement; `A06` when its file is wrong; `F01`
    /// when it cannot be read.
    pub fn get(&self, partner: &str) -> Result<Agreement> {
        self.read(&Name::new(partner)?)
    }

    /// Writes the agreement of a new partner; returns its file.
    ///
    /// # Errors
    /// `A06` when the partner has one already; `F01` when it cannot be written.
    pub fn add(&self, new: &Agreement) -> Result<PathBuf> {
        let path = self.folder.join(format!("{}.toml", new.partner));
        let file = fs::create_dir_all(&self.folder).and_then(|()| fs::File::create_new(&path));
        match file.and_then(|mut it| it.write_all(new.text.as_bytes()).and_then(|()| it.sync_all()))
        {
            Ok(()) => Ok(path),
            Err(cause) if cause.kind() == io::ErrorKind::AlreadyExists => Err(AccessError::input(
                Code::A06,
                format!("{} has an agreement already", new.partner),
            )
            .at(path.display())
            .remedy("edit that file; `quorate user add` gives the partner a further user")),
            Err(cause) => Err(AccessError::disk("write an agreement", &path, &cause)),
        }
    }

    /// Refuses what somebody may not do: by the role, and for whoever belongs to a partner by its agreement, which
    /// it returns.
    ///
    /// # Errors
    /// `A08` by role, `A07` by agreement; `A06` when the agreement's file is wrong; `F01` when it
    /// cannot be read.
    pub fn check(
        &self,
        (role, partner): (Role, Option<&Name>),
        wanted: &Use<'_>,
        today: Date,
    ) -> Result<Option<Agreement>> {
        role.check(if wanted.question { Act::Questions } else { Act::Released })?;
        match partner {
            Some(partner) => {
                let agreement = self.read(partner)?;
                agreement.check(wanted, today).map(|()| Some(agreement))
            }
            None if role.has_partner() => {
                let what = format!("this {role} has no partner, and therefore no agreement");
                Err(AccessError::policy(Code::A07, what).remedy("ask the operator for a new login"))
            }
            None => Ok(None),
        }
    }

    /// Refuses a partner without a file, whatever the file says.
    ///
    /// # Errors
    /// `A07` in that case; `F01` when it cannot be read.
    pub fn check_there(&self, partner: &Name) -> Result<()> {
        self.text(partner).map(drop)
    }

    /// The agreement of `partner` with those of its sellers.
    fn read(&self, partner: &Name) -> Result<Agreement> {
        self.with_sellers(self.read_alone(partner)?)
    }

    /// An agreement with those of its sellers as they are now, if each is within the next.
    pub(super) fn with_sellers(&self, own: Agreement) -> Result<Agreement> {
        let mut chain: Vec<Agreement> = Vec::new();
        loop {
            let buyer = chain.last().unwrap_or(&own);
            let Some(seller) = &buyer.terms.under else { return Ok(Agreement { chain, ..own }) };
            let path = self.folder.join(format!("{}.toml", buyer.partner));
            if chain.len() == CHAIN_MOST {
                return Err(AccessError::input(Code::A06, "the chain of sellers is too long")
                    .at(path.display())
                    .allowed(format!("up to {CHAIN_MOST} sellers, the last one without `under`")));
            }
            let seller = self.read_alone(seller)?;
            buyer.check_within(&seller).map_err(|cause| cause.at(path.display()))?;
            chain.push(seller);
        }
    }

    fn read_alone(&self, partner: &Name) -> Result<Agreement> {
        /// The last text of each partner, and what it says. The file is read each time, so a change holds at once.
        static PARSED: Mutex<BTreeMap<Name, (String, Agreement)>> = Mutex::new(BTreeMap::new());
        let (path, text) = self.text(partner)?;
        let mut parsed = PARSED.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, agreement)) = parsed.get(partner).filter(|(known, _)| *known == text) {
            return Ok(agreement.clone());
        }
        let agreement = file::parse(partner, &text).map_err(|cause| cause.at(path.display()))?;
        parsed.insert(partner.clone(), (text, agreement.clone()));
        Ok(agreement)
    }

    fn text(&self, partner: &Name) -> Result<(PathBuf, String)> {
        let path = self.folder.join(format!("{partner}.toml"));
        let text = match fs::read_to_string(&path) {
            Err(cause) if cause.kind() == io::ErrorKind::NotFound => {
                return Err(AccessError::policy(Code::A07, format!("{partner} has no agreement"))
                    .allowed("what an agreement permits")
                    .remedy(format!("ask the operator for one: agreements/{partner}.toml")));
            }
            Err(cause) if cause.kind() == io::ErrorKind::InvalidData => {
                let refusal =
                    AccessError::input(Code::I10, "the file is not in UTF-8, as TOML must be");
                return Err(refusal
                    .at(path.display())
                    .remedy("save it again with the encoding UTF-8"));
            }
            text => text.map_err(|cause| AccessError::disk("read an agreement", &path, &cause))?,
        };
        Ok((path, text))
    }
}

/// The files of agreements in a folder, by name.
pub(super) fn files(folder: &Path) -> Result<Vec<PathBuf>> {
    let failed = |cause: io::Error| AccessError::disk("read agreements", folder, &cause);
    let entries = match fs::read_dir(folder) {
        Err(cause) if cause.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        entries => entries.map_err(failed)?,
    };
    let paths = entries.map(|it| Ok(it.map_err(failed)?.path()));
    let mut paths: Vec<PathBuf> = paths.collect::<Result<_>>()?;
    paths.retain(|it| it.extension().is_some_and(|it| it == "toml"));
    paths.sort();
    Ok(paths)
}

impl Agreement {
    /// Reads and checks the agreement of `partner` in the instance at `dir`.
    ///
    /// # Errors
    /// As [`Agreements::get`].
    pub fn read(dir: &Path, partner: &str) -> Result<Self> {
        Agreements::of(dir).get(partner)
    }
}
