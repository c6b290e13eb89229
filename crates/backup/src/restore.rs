//! Makes a data folder from a backup, and never returns budget that was spent or access that was revoked after it.
//!
//! (1) Refuse what the index, the keys, the anchor or the clock rule out. (2) Unpack into a hidden folder. (3) Destroy
//! again the keys that the backup knows as destroyed, and check every file of the vault. (4) Let the ledger count what was
//! charged since (`ledger/src/restore.rs`), and repeat what was revoked (`engine/src/governance/rights.rs`).
//! (5) Move everything into place, `quorate.toml` last.
//! A killed restore leaves no data folder, and the next one starts again.

use std::fs;
use std::path::{Path, PathBuf};

use engine::run::{go_on, lost, restore_rights};
use error::{Code, Error, Result};
use jiff::Timestamp;
use ledger::Restoration;
use publication::Period;
use serde::{Deserialize, Serialize};
use vault::Vault;
use vault::clock::Clock;
use vault::exclusions::{KeyFolder, note_restore};
use vault::instance::format::CURRENT;
use vault::instance::{Instance, private_folder, set_keys_dir};
use vault::keys::{self, RetentionClass, life};

use crate::age::Secret;
use crate::archive::Reader;
use crate::index::{self, INDEX, Index};
use crate::{key, place};

/// The hidden folder; it also marks its parent as the remains of a restore.
const STAGING: &str = ".restoring";
const CONFIG: &str = "quorate.toml";

/// What the operator knows about the charges after the backup. No file can prove that it is the newest of its kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Spent {
    /// The anchor in the key folder is the last that the instance wrote, so it holds them.
    ByAnchor,
    /// Nothing: the whole budget of every month up to now counts as spent.
    All,
}

/// What to restore.
#[derive(Clone, Copy, Debug)]
pub struct Request<'request> {
    /// The backup's folder.
    pub backup: &'request Path,
    /// The key folder.
    pub keys: &'request Path,
    /// The months to leave out.
    pub without: &'request [Period],
}

/// A backup that can be read to its end.
#[derive(Clone, Debug, Serialize)]
pub struct Checked {
    /// The moment that it shows.
    pub made: Timestamp,
    /// The entries of its ledger.
    pub entries: u64,
    /// The months that were read.
    pub months: Vec<String>,
    /// The months that were left out.
    pub without: Vec<String>,
    /// Whether its format is older than this program's.
    pub needs_upgrade: bool,
}

/// A data folder that was restored.
#[derive(Clone, Debug, Serialize)]
pub struct Restored {
    /// Where it is.
    pub folder: PathBuf,
    /// What it was made from.
    #[serde(flatten)]
    pub backup: Checked,
    /// The new entry of the ledger; none if the ledger had not grown since the backup.
    pub restoration: Option<Restoration>,
    /// Releases and answers that were already missing when the backup was made.
    pub missing: Vec<String>,
}

/// A backup whose archives are open.
struct Opened {
    index: Index,
    archives: Vec<Reader>,
    summary: Checked,
}

/// Decrypts and authenticates every byte of a backup, and writes nothing.
///
/// # Errors
/// `B02` when it is damaged; `B03` when a key is missing; `U02` when a newer program made it.
pub fn check(request: Request<'_>) -> Result<Checked> {
    let Opened { archives, summary, .. } = open(request)?;
    archives.into_iter().try_for_each(|it| it.each(|_| Ok(())))?;
    Ok(summary)
}

/// Makes the data folder `into` from a backup; `reason` goes into the ledger.
///
/// Guarantee: with [`Spent::ByAnchor`], no month has more budget left than when the anchor was written; with
/// [`Spent::All`], no month up to the present has any. Nobody is counted until the exclusions since the backup hold,
/// which the next load or `quorate exclusions apply` sees to. Access is no wider than the key folder last knew it, or else frozen.
///
/// # Errors
/// As [`check`]; `B01` when `into` is not empty; `B04` when the anchor or the clock is older than the backup; `B07` when
/// the original folder still uses the keys; the errors of [`go_on`]. `into` holds no data then.
pub fn restore(
    request: Request<'_>,
    into: &Path,
    (spent, reason): (Spent, &str),
    clock: &dyn Clock,
) -> Result<Restored> {
    let opened = open(request)?;
    let (keys, into) = (place::resolved(request.keys)?, place::resolved(into)?);
    check_abandoned(&opened.index, &keys)?;
    match spent {
        Spent::ByAnchor => check_anchor(&opened.index, &keys)?,
        Spent::All => check_clock(&opened.index, clock.now())?,
    }
    let _claim = prepare(&into, &keys)?;
    let staging = into.join(STAGING);
    let backup = opened.summary.clone();
    let filled = fill(opened, &staging, &keys).and_then(|instance| {
        // People may have objected since the backup even if nothing was charged.
        note_restore(
            &instance,
            if spent == Spent::All { KeyFolder::Doubtful } else { KeyFolder::Newest },
        )?;
        let restoration = match go_on(&instance, reason, spent == Spent::All, clock) {
            Err(cause) if cause.code() == Code::L18 => {
                restore_rights(&instance, reason, clock).map(|()| None)?
            }
            Err(cause) if cause.code() == Code::L19 => {
                return Err(unknown_charges("the anchor is not newer than the backup", &keys));
            }
            resumed => Some(resumed?),
        };
        Ok((restoration, lost(&instance)?))
    });
    let (restoration, missing) = filled.inspect_err(|_| drop(place::remove(&staging)))?;
    let mut parts = place::list(&staging)?;
    parts.sort_by_key(|it| it.ends_with(CONFIG));
    for part in &parts {
        place::rename(part, &into.join(part.strip_prefix(&staging).unwrap_or(part)))?;
    }
    place::remove(&staging)?;
    let missing = missing.iter().map(ToString::to_string).collect();
    Ok(Restored { folder: into, backup, restoration, missing })
}

fn open(request: Request<'_>) -> Result<Opened> {
    let Request { backup, keys, without } = request;
    let archive = |name: &str, key: &Path| match key::read(key)? {
        Some(identity) => Reader::open(&backup.join(name), Secret::Identity(&identity)),
        None => Ok(None),
    };
    let main = || {
        archive(index::MAIN, &key::main(keys))?.ok_or_else(|| {
            Error::input(Code::B03, "the key folder has no key that opens this backup")
                .at(key::main(keys).display())
                .remedy("name the instance's key folder, or make it with `quorate keys restore`")
        })
    };
    let index = Index::read(main()?, backup)?;
    let (mut archives, mut months, mut left_out) = (vec![main()?], Vec::new(), Vec::new());
    for name in &index.months {
        let month = name.parse()?;
        if without.contains(&month) {
            left_out.push(name.clone());
            continue;
        }
        let Some(archive) = archive(&index::archive_of(month), &life::backup_key(keys, month))?
        else {
            return Err(closed(keys, month, life::destroyed_on(keys, month)?));
        };
        archives.push(archive);
        months.push(name.clone());
    }
    if let Some(unknown) = without.iter().find(|it| !left_out.contains(&it.to_string())) {
        return Err(Error::input(Code::I01, format!("the backup has no month {unknown}"))
            .allowed(index.months.join(", ")));
    }
    let (made, entries, needs_upgrade) = (index.made, index.entries, index.format < CURRENT);
    let summary = Checked { made, entries, months, without: left_out, needs_upgrade };
    Ok(Opened { index, archives, summary })
}

/// A month that no key opens.
fn closed(keys: &Path, month: Period, destroyed_on: Option<String>) -> Error {
    let why = destroyed_on.map(|day| format!("; the month's keys were destroyed on {day}"));
    let what = format!("no key opens {month} in this backup{}", why.unwrap_or_default());
    Error::input(Code::B03, what).at(life::backup_key(keys, month).display()).remedy(format!(
        "use the newest backup and the newest backup of the keys, or leave the month's rows out with --without \
         {month}; its releases, answers and charges stay"
    ))
}

/// A restore moves the anchor, which would stop the original folder if that still works with these keys.
fn check_abandoned(index: &Index, keys: &Path) -> Result<()> {
    let original = Instance::open_older(Path::new(&index.folder)).ok();
    if original.is_none_or(|it| it.config.keys_dir.canonicalize().ok().as_deref() != Some(keys)) {
        return Ok(());
    }
    Err(Error::input(Code::B07, "the original data folder still uses these keys")
        .at(&index.folder)
        .remedy("stop its services and move it away; to test a backup, use --check"))
}

/// Refuses an anchor that is provably not the newest, before anything is unpacked. The ledger has the exact rule.
fn check_anchor(index: &Index, keys: &Path) -> Result<()> {
    #[derive(Deserialize)]
    struct Anchor {
        size: u64,
        sums: Option<Sums>,
    }
    #[derive(Deserialize)]
    struct Sums {
        /// Unlike the size, it also counts the entries that an earlier restore gave up.
        next: u64,
    }
    let entries = index.entries;
    let what = match serde_json::from_slice(&fs::read(keys.join("anchor")).unwrap_or_default()) {
        Ok(Anchor { size, sums }) => {
            if sums.map_or(size, |sums| sums.next) >= entries {
                return Ok(());
            }
            format!("the anchor has seen {size} entries, and the backup has {entries}")
        }
        Err(_) => "the key folder has no anchor that can be read".to_owned(),
    };
    Err(unknown_charges(&what, keys))
}

fn unknown_charges(cause: &str, keys: &Path) -> Error {
    Error::check(Code::B04, format!("{cause}: the charges after the backup are unknown"))
        .at(keys.join("anchor").display())
        .remedy(
            "copy `anchor`, `exclusions` and `rights.json` from the key folder of the stopped instance; if the anchor is lost, use --count-all, and \
             the budget of every month up to now counts as spent",
        )
}

/// The clock decides which months count as spent, and that of a new machine may not be set yet.
fn check_clock(index: &Index, now: Timestamp) -> Result<()> {
    if now >= index.made {
        return Ok(());
    }
    let what = format!("the clock ({now:.0}) is earlier than the backup ({})", index.made);
    Err(Error::check(Code::B04, what).remedy("correct the clock"))
}

/// Claims an empty `into` with the hidden folder in it; removes the remains of a killed restore.
fn prepare(into: &Path, keys: &Path) -> Result<fs::File> {
    let refused = |what| Error::input(Code::B01, what).at(into.display());
    if keys.starts_with(into) || into.starts_with(keys) {
        return Err(refused("the data folder and the key folder must be apart"));
    }
    private_folder(into)?;
    let claim = place::claim(into)?;
    let staging = into.join(STAGING);
    let mut found = place::list(into)?;
    // An empty file system has this folder.
    found.retain(|it| !it.ends_with("lost+found"));
    if !found.is_empty() && (!staging.exists() || into.join(CONFIG).exists()) {
        return Err(refused("the destination is not empty").allowed("a new or empty folder"));
    }
    found.sort_by_key(|it| *it == staging);
    found.iter().try_for_each(|it| place::remove(it))?;
    private_folder(&staging)?;
    place::sync(into)?;
    into.parent().map_or(Ok(()), place::sync)?;
    Ok(claim)
}

/// Unpacks a backup, and checks it against its manifest and the keys.
fn fill(opened: Opened, root: &Path, keys: &Path) -> Result<Instance> {
    let Opened { index, archives, summary } = opened;
    archives.into_iter().try_for_each(|it| it.unpack(root))?;
    place::remove(&root.join(INDEX))?;
    set_keys_dir(root, keys)?;
    let instance = Instance::open_older(root)?;
    for (month, day) in &index.destroyed {
        // An older backup of the keys has brought the key back.
        if life::destroyed_on(keys, month.parse()?)?.is_none() {
            life::bury(keys, month.parse()?, *day)?;
        }
    }
    leave_out(&instance, &summary.without)?;
    let vault = Vault::open(&instance)?;
    vault.manifest().stored().try_for_each(|it| vault.whole(it).map(drop))?;
    keys::check(&instance)?;
    for month in vault.periods()? {
        // Without its stays a month can still be used.
        vault.keys(month, &[RetentionClass::People, RetentionClass::Rows])?;
    }
    Ok(instance)
}

/// Takes months out of the manifest. One whose pseudonym key is lost may be loaded again under a new key, because none
/// of its people are left to be counted twice.
fn leave_out(instance: &Instance, months: &[String]) -> Result<()> {
    if months.is_empty() {
        return Ok(());
    }
    let mut manifest = Vault::open(instance)?.manifest().clone();
    for month in months {
        manifest.periods.remove(month);
        keys::give_up_pseudonyms(instance, month.parse()?)?;
    }
    manifest.replace(&instance.vault_dir())
}
