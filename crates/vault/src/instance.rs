//! One instance: a folder with its configuration, vault, ledger, releases and reports.
//!
//! Secret keys live outside the folder, so that a copy of the folder alone links nobody
//! (interfaces §1).

use std::fs::{self, OpenOptions};
use std::io::Write;
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use error::Code;
use jiff::tz::TimeZone;
use ledger::Subject;

use error::{Error, Result, io_error};

mod beside_anchor;
mod config;
mod disk;
mod edit;
pub mod format;
mod rights;

pub use config::{Cluster, Config, Delivers, Nightly, Retention};
#[doc(hidden)]
pub use config::{CountrySettings, country_named};
pub use disk::{free, size};
pub(crate) use edit::add_skip_days;
pub use edit::set_keys_dir;
#[doc(hidden)]
pub use edit::{set_country, set_locale};
pub use rights::private_folder;

/// The folder of releases that wait for an officer, next to that of the published ones.
pub const HELD: &str = "held";

/// Begins the name of a publication's folder until the ledger has recorded it.
#[doc(hidden)]
pub const DRAFT: &str = ".draft-";

/// The folder in which a paid result is kept until its own folder is written.
#[doc(hidden)]
pub const SEALED: &str = "sealed";

/// The folder of published products.
pub const RELEASES: &str = "releases";

/// The folder of freezes that the ledger does not have yet. It exists from the start, because a full disk takes no new folder.
pub const FREEZING: &str = "freezing";

const TEMPLATE: &str = include_str!("../templates/quorate.toml");
const MAPPINGS: [(&str, &str); 15] = [
    ("opt_out.toml", include_str!("../templates/mapping/opt_out.toml")),
    ("customers.toml", include_str!("../templates/mapping/customers.toml")),
    ("cells.toml", include_str!("../templates/mapping/cells.toml")),
    ("coverage.toml", include_str!("../templates/mapping/coverage.toml")),
    ("coverage_polygons.toml", include_str!("../templates/mapping/coverage_polygons.toml")),
    ("outages.toml", include_str!("../templates/mapping/outages.toml")),
    ("sensitive_places.toml", include_str!("../templates/mapping/sensitive_places.toml")),
    ("events.toml", include_str!("../templates/mapping/events.toml")),
    ("web.toml", include_str!("../templates/mapping/web.toml")),
    ("zones.toml", include_str!("../templates/mapping/zones.toml")),
    ("postcodes.toml", include_str!("../templates/mapping/postcodes.toml")),
    ("holidays.toml", include_str!("../templates/mapping/holidays.toml")),
    ("countries.toml", include_str!("../templates/mapping/countries.toml")),
    ("population.toml", include_str!("../templates/mapping/population.toml")),
    ("names.toml", include_str!("../templates/mapping/names.toml")),
];

/// An opened instance.
#[derive(Clone, Debug)]
pub struct Instance {
    /// The folder, absolute.
    pub root: PathBuf,
    /// What `quorate.toml` says.
    pub config: Config,
}

impl Instance {
    /// Makes a new instance in `root`: folders, `quorate.toml` and mappings that fit the layout of
    /// the simulated operator. Policy files are left to the caller.
    ///
    /// # Errors
    /// `I11` when the folder is an instance already; a fault when it cannot be written.
    pub fn init(root: &Path) -> Result<Self> {
        Self::init_with_keys(root, None)
    }

    /// The same, with the keys in `keys` instead of their default folder.
    ///
    /// # Errors
    /// As [`Self::init`]; `I10` when `keys` is inside `root`.
    pub fn init_with_keys(root: &Path, keys: Option<&Path>) -> Result<Self> {
        let config = root.join("quorate.toml");
        if config.exists() {
            return Err(Error::input(Code::I11, "the folder is already a Quorate instance")
                .at(root.display())
                .remedy("choose another folder, or use the existing instance"));
        }
        let mut text = TEMPLATE.replace("{name}", &name(root));
        if let Some(keys) = keys {
            text = edit::with_keys_dir(&text, keys)?;
        }
        check_no_keys_left(root, &text)?;
        for part in
            ["mapping", "policy", "vault", "ledger", "releases", "reports", "quarantine", FREEZING]
        {
            private_folder(&root.join(part))?;
        }
        for (name, text) in MAPPINGS {
            write_new(&root.join("mapping").join(name), text)?;
        }
        write_new(&config, &text)?;
        Self::open(root)
    }

    /// Opens the instance in `root`.
    ///
    /// # Errors
    /// `I11` when there is none; `I10` when `quorate.toml` is wrong; `U01` or `U02` when the folder has an older or a
    /// newer format.
    pub fn open(root: &Path) -> Result<Self> {
        let instance = Self::open_older(root)?;
        format::check_current(&instance)?;
        Ok(instance)
    }

    /// Opens the instance in `root` even if it has an older format, to back it up or to upgrade it.
    ///
    /// # Errors
    /// As [`Self::open`], without `U01`.
    pub fn open_older(root: &Path) -> Result<Self> {
        let path = root.join("quorate.toml");
        if !path.is_file() {
            return Err(Error::input(Code::I11, "the folder is not a Quorate instance")
                .at(root.display())
                .allowed("a folder with a file quorate.toml")
                .remedy("create one with `quorate init DIR`"));
        }
        let root = root.canonicalize().map_err(|cause| io_error("resolve", root, &cause))?;
        let text = fs::read_to_string(&path).map_err(|cause| io_error("read", &path, &cause))?;
        format::check_stated(&text).map_err(|error| error.at(root.display()))?;
        let config = Config::parse(&text, &root).map_err(|error| error.at(path.display()))?;
        Ok(Self { root, config })
    }

    /// Puts a mapping of `class` among the others: in place of the one that [`Self::init`] wrote, if nobody has changed
    /// it, otherwise in a new file with an unused name.
    ///
    /// # Errors
    /// A fault when it cannot be written.
    pub fn put_mapping(&self, class: &str, text: &str) -> Result<PathBuf> {
        if !self.has_room_for_mapping(class)? {
            return self.add_mapping(class, text);
        }
        let path = self.mapping_dir().join(format!("{class}.toml"));
        fs::write(&path, text).map_err(|cause| io_error("write", &path, &cause))?;
        Ok(path)
    }

    /// Whether the mapping with the name of `class` is absent, or still as [`Self::init`] wrote it.
    #[doc(hidden)]
    pub fn has_room_for_mapping(&self, class: &str) -> Result<bool> {
        let name = format!("{class}.toml");
        let path = self.mapping_dir().join(&name);
        // A file that cannot be read, such as one in another encoding, is somebody's work too.
        let Ok(text) = fs::read_to_string(&path) else { return Ok(!path.exists()) };
        let country = self.country_settings()?.country;
        let mut templates = MAPPINGS.iter().filter(|(file, _)| *file == name);
        Ok(templates.any(|(_, template)| {
            text == *template || text == edit::with_home_mcc(template, country)
        }))
    }

    /// Writes a further mapping of `class` under an unused name.
    #[doc(hidden)]
    pub fn add_mapping(&self, class: &str, text: &str) -> Result<PathBuf> {
        let numbered = |number: u32| self.mapping_dir().join(format!("{class}-{number}.toml"));
        let mut number = 2;
        while numbered(number).exists() {
            number += 1;
        }
        let path = numbered(number);
        fs::write(&path, text).map_err(|cause| io_error("write", &path, &cause))?;
        Ok(path)
    }

    /// What its country decides, as the settings were when the folder was last opened.
    #[doc(hidden)]
    pub fn country_settings(&self) -> Result<Arc<CountrySettings>> {
        let mut kept = CountrySettings::kept_for(&self.root);
        if kept.is_none() && self.root.join("quorate.toml").is_file() {
            kept = CountrySettings::kept_for(&Self::open_older(&self.root)?.root);
        }
        kept.map_or_else(|| CountrySettings::unstated().map(Arc::new), Ok)
    }

    /// The code of the country from which sites are judged to show ethnic origin: one abroad that the settings name, else
    /// that of the phone numbers, else that of the time zone, else `GB`.
    #[doc(hidden)]
    pub fn country_of_customers(&self) -> Result<String> {
        let of_numbers = self.config.numbering.as_ref().map(reference::Numbering::country);
        let named = self.country_settings()?.abroad().or(of_numbers).map(str::to_owned);
        Ok(named
            .or_else(|| crate::clock::country_of(&self.config.timezone))
            .unwrap_or_else(|| "GB".to_owned()))
    }

    /// The operator's time zone.
    #[must_use]
    pub fn zone(&self) -> TimeZone {
        self.config.timezone.clone()
    }

    /// The sealed data of people.
    #[must_use]
    pub fn vault_dir(&self) -> PathBuf {
        self.root.join("vault")
    }

    /// The record of charges and releases.
    #[must_use]
    pub fn ledger_dir(&self) -> PathBuf {
        self.root.join("ledger")
    }

    /// What has been published.
    #[must_use]
    pub fn releases_dir(&self) -> PathBuf {
        self.root.join(RELEASES)
    }

    /// The releases that wait for an officer.
    #[must_use]
    pub fn held_dir(&self) -> PathBuf {
        self.root.join(HELD)
    }

    /// The stored answers to questions.
    #[must_use]
    pub fn answers_dir(&self) -> PathBuf {
        self.root.join("answers")
    }

    /// Where each question about a month got its figures, so that a repeat gets the same.
    #[doc(hidden)]
    #[must_use]
    pub fn repeats_dir(&self, month: &str) -> PathBuf {
        self.root.join("repeats").join(month)
    }

    /// The directory that holds the published folders of a product, or of questions.
    #[must_use]
    pub fn published_dir(&self, subject: &Subject) -> PathBuf {
        if subject.is_question() { self.answers_dir() } else { self.releases_dir() }
    }

    /// Quality reports, for the operator alone.
    #[must_use]
    pub fn reports_dir(&self) -> PathBuf {
        self.root.join("reports")
    }

    /// The signed results of the laboratory.
    #[must_use]
    pub fn evidence_dir(&self) -> PathBuf {
        self.root.join("evidence")
    }

    /// Locations of rejected rows.
    #[must_use]
    pub fn quarantine_dir(&self) -> PathBuf {
        self.root.join("quarantine")
    }

    /// Policy files.
    #[must_use]
    pub fn policy_dir(&self) -> PathBuf {
        self.root.join("policy")
    }

    /// Mapping files, one per source.
    #[must_use]
    pub fn mapping_dir(&self) -> PathBuf {
        self.root.join("mapping")
    }

    /// Digests of the keys that people are stored under: a moved data folder accepts only its own keys.
    #[must_use]
    pub fn key_marks_dir(&self) -> PathBuf {
        self.root.join("key-marks")
    }

    /// The folder of secret keys, made with mode 0700 when it is not there.
    ///
    /// # Errors
    /// A fault when it cannot be made.
    pub fn keys_dir(&self) -> Result<PathBuf> {
        let folder = self.config.keys_dir.clone();
        private_folder(&folder)?;
        Ok(folder)
    }

    /// The ledger's head as last published, stored with the keys.
    ///
    /// # Errors
    /// A fault when the folder of keys cannot be made.
    pub fn anchor_path(&self) -> Result<PathBuf> {
        Ok(self.keys_dir()?.join("anchor"))
    }
}

/// A ledger that starts again while the anchor of an older one exists would look rolled back for ever.
fn check_no_keys_left(root: &Path, config: &str) -> Result<()> {
    let absolute = std::path::absolute(root).map_err(|cause| io_error("resolve", root, &cause))?;
    let keys = Config::parse(config, &absolute)?.keys_dir;
    if !keys.join("anchor").exists() {
        return Ok(());
    }
    Err(Error::input(Code::I11, "the keys of an earlier instance at this path still exist")
        .at(keys.display())
        .remedy("move that folder away if its data no longer exist, or choose another folder"))
}

/// What an instance in `root` is called until somebody names it.
fn name(root: &Path) -> String {
    let name = root.file_name().and_then(|it| it.to_str()).filter(|it| config::is_name(it));
    name.unwrap_or("quorate").to_owned()
}

/// The entries of a folder, sorted; none when it does not exist.
#[doc(hidden)]
pub fn listed(folder: &Path) -> Result<Vec<PathBuf>> {
    let found = match fs::read_dir(folder) {
        Err(cause) if cause.kind() == std::io::ErrorKind::NotFound => return Ok(Vec::new()),
        found => found.and_then(|it| it.map(|it| Ok(it?.path())).collect()),
    };
    let mut paths: Vec<PathBuf> = found.map_err(|cause| io_error("list", folder, &cause))?;
    paths.sort();
    Ok(paths)
}

/// Writes a file that only its owner can read.
#[doc(hidden)]
pub fn write_new(path: &Path, text: &str) -> Result<()> {
    let file = OpenOptions::new().create(true).write(true).truncate(true).mode(0o600).open(path);
    let written = file.and_then(|mut it| it.write_all(text.as_bytes()));
    written.map_err(|cause| io_error("write", path, &cause))
}
