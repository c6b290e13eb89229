//! Adds, lists and removes own zones: shapes that become sets of sectors.
//!
//! (1) A shape gets its sectors. (2) The guard refuses it, or moves its border, if it would set few residents apart
//! from a district, an authority or an earlier zone; a small place may be a venue instead. (3) It is refused if
//! sensitive places make up too much of it.
//! Every decision reads public figures and the operator's lists, never people's rows. Manual: docs/zones.md.

mod geography;
mod residents;
mod sensitive;

use std::collections::BTreeSet;
use std::sync::Arc;

use error::{Code, Error, Result};
use planning::measured_zones::measurement_of;
use planning::partner::Partner;
use planning::policy::Policy;
use reference::{Atlas, Atoms, Geography, Level, OwnZone, Resolution, Shape, Sliver, System};
use serde::Serialize;
use unicode_normalization::UnicodeNormalization;
use vault::Vault;
use vault::batch::{Batch, sweep};
use vault::books::{hold_ledger, read_ledger};
use vault::closures::MonthMasts;
use vault::instance::Instance;
use vault::keys::random_name;
use vault::lock::{VaultLock, WhileRead};
use vault::own_zones::{AddedZone, write_with_venues};

use crate::record::characters::{in_plain_letters, plain};
pub use geography::{Field, Levels, set_geography};

/// 10 times the smallest group: an operator is supposed to serve at least one resident in ten.
const RESIDENTS_PER_CUSTOMER: u32 = 10;

/// 10,000: the most own zones of an instance.
const ZONES_MAX: usize = 10_000;

/// How zones are added.
#[derive(Clone, Copy, Debug, Default)]
pub struct Adding<'own> {
    /// The only partner who may ask about them; without one, they are for everybody.
    pub partner: Option<&'own Partner>,
    /// Whether a border that the guard refuses is moved.
    pub snaps: bool,
    /// Whether nothing is stored.
    pub is_dry_run: bool,
}

/// A zone as the operator is shown it.
#[derive(Clone, Debug, Serialize)]
pub struct Described {
    /// Its name.
    pub name: String,
    /// Its partner; none if it is for everybody.
    pub partner: Option<String>,
    /// The codes of its sectors.
    pub sectors: Vec<String>,
    /// Its residents by public figures; 0 if there are none.
    pub residents: f64,
    /// The share of the shape's area that lies in these sectors; known only when it is added.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub covered: Option<f64>,
    /// Whether it is a venue, which is never counted together with another zone.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_venue: bool,
    /// How well the masts of the newest month resolve the shape; known only when it is added.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub resolved: Option<Resolved>,
    /// How it differs from what was drawn.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub notes: Vec<String>,
}

/// A [`Resolution`] as the operator is shown it.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Resolved {
    /// How many masts serve the shape.
    pub masts: usize,
    /// The share that is counted of a crowd that fills the shape, with nobody around it.
    pub of_crowd: f64,
    /// The count over the people in the shape, where people are spread evenly in and around it.
    pub of_even: f64,
}

/// The zones of an instance, and what a new one is checked against.
struct Known {
    geography: Arc<Geography>,
    zones: Vec<AddedZone>,
    /// The names of those that are venues.
    venues: BTreeSet<String>,
    atoms: Atoms<usize>,
    /// The fewest residents that a zone may set apart.
    least: u32,
}

/// Adds a zone for each named shape, all of them or none.
///
/// Guarantee: that of [`Atoms`], with ten times the policy's floor as the fewest residents.
///
/// # Errors
/// `I90` for a shape without a sector; `I91` for a name that is invalid or taken; `P40` from the guard; `P41` for
/// sensitive places; `A07` outside the partner's places; `I43` while a load runs.
pub fn add(
    instance: &Instance,
    shapes: &[(String, Shape)],
    how: Adding<'_>,
) -> Result<Vec<Described>> {
    add_all(instance, shapes, how, false)
}

/// The same, but a place with too few residents becomes a venue where the guard allows one.
///
/// # Errors
/// As [`add`].
pub fn add_venues(
    instance: &Instance,
    shapes: &[(String, Shape)],
    how: Adding<'_>,
) -> Result<Vec<Described>> {
    add_all(instance, shapes, how, true)
}

fn add_all(
    instance: &Instance,
    shapes: &[(String, Shape)],
    how: Adding<'_>,
    wants_venues: bool,
) -> Result<Vec<Described>> {
    // A partner's trial must not keep a load from starting.
    let _lock = (!how.is_dry_run).then(|| VaultLock::take(instance)).transpose()?;
    let (vault, policy) = (Vault::open(instance)?, Policy::read(instance)?);
    let (mut known, places) = (Known::of(&vault, &policy)?, vault.sensitive_places()?);
    let geography = Arc::clone(&known.geography);
    let (atlas, charges_before) = (Atlas::new(&geography), read_ledger(instance)?.charges().len());
    let newest = vault.manifest().periods.values().rev().find_map(|it| it.masts.as_ref());
    let masts = MonthMasts::read(newest.map(|it| vault.whole(it)).transpose()?.as_deref())?;
    let mut added = Vec::new();
    for (name, shape) in shapes {
        let name = &as_written(name);
        known.check_name(name)?;
        let (fit, mut notes) = (shape.fit_as::<usize>(&geography, &atlas), Vec::new());
        if fit.is_smaller {
            let sector = known.codes(&fit.sectors).concat();
            notes.push(format!(
                "the shape holds the centre of no {}, so its figures are those of all of {sector}",
                geography.levels().label(Level::Sector)
            ));
        }
        let drawn = known.in_coverage(name, &fit.sectors, &policy.coverage, &mut notes)?;
        let is_venue = known.is_venue(&drawn, wants_venues, how.snaps);
        let sectors =
            if is_venue { drawn } else { known.guarded(name, drawn, how.snaps, &mut notes)? };
        let zone = OwnZone::of(
            name.clone(),
            how.partner.map(|it| it.name.clone()),
            sectors.iter().copied(),
        );
        known.check_use(&zone, how.partner)?;
        sensitive::check(&zone, (shape, &fit), (&geography, &known.atoms), &places)?;
        let resolution = Resolution::of(&fit, &sectors, &masts.counted);
        if is_venue || geography.levels().system() != System::Postcodes {
            sensitive::check_small(
                &zone,
                (shape, &fit),
                (&geography, Resolution::of(&fit, &sectors, &masts.open).as_ref()),
                &places,
            )?;
        }
        let rounded = |share: f64| (100.0 * share).round() / 100.0;
        let resolved = resolution.map(|it| Resolved {
            masts: it.masts,
            of_crowd: rounded(it.of_crowd),
            of_even: rounded(it.of_even),
        });
        known.venues.extend(is_venue.then(|| name.clone()));
        let covered = Some(rounded(fit.covered_by(&sectors)));
        added.push(Described { covered, resolved, notes, ..known.describe(&zone) });
        if is_venue {
            known.atoms.add_venue(&sectors);
        } else {
            known.atoms.add(&sectors);
        }
        known.zones.push(AddedZone { zone, charges_before });
    }
    if let Some(last) = added.last_mut().filter(|_| places.is_empty()) {
        last.notes.push("no list of sensitive places is loaded, so none was looked for".to_owned());
    }
    if !how.is_dry_run {
        known.store(instance, &vault)?;
    }
    Ok(added)
}

/// All own zones, the oldest first.
///
/// # Errors
/// A fault when the vault cannot be read; `P…` for an invalid policy.
pub fn list(instance: &Instance) -> Result<Vec<Described>> {
    let known = Known::of(&Vault::open(instance)?, &Policy::read(instance)?)?;
    Ok(known.zones.iter().map(|it| known.describe(&it.zone)).collect())
}

/// Removes a zone that was never measured; calls `waiting` before it waits for the ledger.
///
/// # Errors
/// `I91` when there is none of that name; `P40` when it was measured; `I43` while a load runs.
pub fn remove(instance: &Instance, name: &str, waiting: &dyn Fn()) -> Result<Described> {
    let ledger = hold_ledger(instance, waiting)?;
    let _lock = VaultLock::take(instance)?;
    let vault = Vault::open(instance)?;
    let mut known = Known::of(&vault, &Policy::read(instance)?)?;
    let at = known
        .zones
        .iter()
        .position(|it| it.zone.name == name || it.zone.name == as_written(name))
        .ok_or_else(|| {
            Error::input(Code::I91, format!("there is no zone `{name}`"))
                .remedy("see `quorate zones list`")
        })?;
    let added = known.zones.remove(at);
    if let Some(id) = measurement_of(instance, ledger.history(), &added)? {
        return Err(Error::policy(Code::P40, format!("the zone `{name}` was measured, in {id}"))
            .allowed("removing a zone before its first figure")
            .remedy("keep it: later zones must be guarded against its figures"));
    }
    known.store(instance, &vault)?;
    Ok(known.describe(&added.zone))
}

/// A name as a keyboard writes it: with composed accents and plain blanks.
fn as_written(name: &str) -> String {
    name.nfc().map(|it| if it.is_whitespace() && !it.is_control() { ' ' } else { it }).collect()
}

/// Whether a character may be part of a name. Of the invisible ones only joiners may, which Persian and Sinhala need.
fn is_of_name(letter: char) -> bool {
    match letter {
        '\u{200c}' | '\u{200d}' => true,
        '\u{61c}' | '\u{e000}'..='\u{f8ff}' | '\u{fff0}'..='\u{ffff}' | '\u{e0000}'.. => false,
        it if it.is_ascii() => it.is_alphanumeric() || " _-.,'&()/".contains(it),
        it => plain(it).is_some_and(|it| it != ' '),
    }
}

impl Known {
    fn of(vault: &Vault, policy: &Policy) -> Result<Self> {
        let (geography, zones) = (vault.geography()?, vault.own_zones()?);
        let (residents, venues) = (residents::of(vault, &geography)?, vault.venues()?);
        let least = policy.floor.people().saturating_mul(RESIDENTS_PER_CUSTOMER);
        let mut atoms = Atoms::of(&geography, residents, least.into());
        for AddedZone { zone, .. } in &zones {
            let sectors: Vec<usize> = zone.members().collect();
            if venues.contains(&zone.name) {
                atoms.add_venue(&sectors);
            } else {
                atoms.add(&sectors);
            }
        }
        Ok(Self { geography, zones, venues, atoms, least })
    }

    /// Whether sectors that may not be a zone become a venue. Unasked, they do where a fine geography gives them
    /// enough residents in all, as it does a town centre on the border of two districts.
    fn is_venue(&self, drawn: &[usize], is_wanted: bool, snaps: bool) -> bool {
        let is_fine = self.geography.levels().system() != System::Postcodes;
        (is_wanted || !snaps && is_fine && self.atoms.residents(drawn) >= self.least.into())
            && !self.atoms.slivers(drawn).is_empty()
            && self.atoms.allows_venue(drawn)
    }

    /// Stores the zones; their numbers of sectors freeze the geography.
    fn store(&self, instance: &Instance, vault: &Vault) -> Result<()> {
        let batch = Batch::begin(&instance.vault_dir(), &random_name()?)?;
        let mut manifest = vault.manifest().clone();
        manifest.check_geography(self.geography.hash())?;
        manifest.geography = Some(self.geography.hash().to_owned());
        manifest.reference.own_zones = write_with_venues(&batch, &self.zones, &self.venues)?;
        batch.commit(&manifest)?;
        sweep(instance, &manifest, WhileRead::Leave)
    }

    fn codes(&self, sectors: &[usize]) -> Vec<String> {
        let sectors = sectors.iter().filter_map(|it| self.geography.sectors.get(*it));
        sectors.map(|it| it.code.clone()).collect()
    }

    fn describe(&self, zone: &OwnZone) -> Described {
        let sectors: Vec<usize> = zone.members().collect();
        Described {
            name: zone.name.clone(),
            partner: zone.partner.clone(),
            sectors: self.codes(&sectors),
            residents: self.atoms.residents(&sectors).round(),
            covered: None,
            is_venue: self.venues.contains(&zone.name),
            resolved: None,
            notes: Vec::new(),
        }
    }

    fn check_name(&self, name: &str) -> Result<()> {
        let is_plain = name.chars().all(is_of_name)
            && name.starts_with(char::is_alphanumeric)
            && !name.ends_with(' ')
            && name.chars().count() <= 64;
        let folded = |it: &str| in_plain_letters(&as_written(it)).to_lowercase();
        let own = folded(name);
        let is = |other: &str| folded(other) == own;
        let what = if !is_plain || [publication::ALL, publication::OTHER].into_iter().any(is) {
            format!("{name:?} is not a valid name of a zone")
        } else if self.zones.iter().any(|it| is(&it.zone.name)) {
            format!("there is a zone `{name}` already, and a zone never changes")
        } else if self.zones.len() >= ZONES_MAX {
            format!("`{name}` would be zone number {}, and the limit is {ZONES_MAX}", ZONES_MAX + 1)
        } else {
            return Ok(());
        };
        Err(Error::input(Code::I91, what).allowed(
            "a new name of up to 64 visible characters in any script, with no signs of ASCII but _-.,'&()/, that \
             begins with a letter or a digit, except `all` and `other`",
        ))
    }

    /// Those of a shape's sectors that the policy covers.
    fn in_coverage(
        &self,
        name: &str,
        sectors: &[usize],
        coverage: &[String],
        notes: &mut Vec<String>,
    ) -> Result<Vec<usize>> {
        let land = &self.geography;
        let (own, others): (Vec<usize>, Vec<usize>) = sectors.iter().partition(|it| {
            let area = &land.areas[usize::from(land.sectors[**it].area)];
            coverage.is_empty() || coverage.contains(&area.code)
        });
        if own.is_empty() {
            let place =
                if others.is_empty() { land.name() } else { "the policy's coverage".to_owned() };
            return Err(Error::input(Code::I90, format!("the shape of `{name}` lies outside {place}"))
                .remedy("check the order: a file has the longitude first, and --circle has the latitude first"));
        }
        if !others.is_empty() {
            notes.push(format!(
                "left out, as the policy does not cover them: {}",
                self.some(&others)
            ));
        }
        Ok(own)
    }

    /// The sectors that the guard allows for a shape with the `drawn` ones.
    fn guarded(
        &self,
        name: &str,
        drawn: Vec<usize>,
        snaps: bool,
        notes: &mut Vec<String>,
    ) -> Result<Vec<usize>> {
        let slivers = self.atoms.slivers(&drawn);
        let Some(first) = slivers.first() else { return Ok(drawn) };
        let snapped = self.atoms.snapped(&drawn);
        let moved = [("adds", &snapped, &drawn), ("leaves out", &drawn, &snapped)].map(
            |(verb, own, other)| {
                let only: Vec<usize> =
                    own.iter().copied().filter(|it| other.binary_search(it).is_err()).collect();
                (!only.is_empty()).then(|| format!("{verb} {}", self.some(&only)))
            },
        );
        let moved = moved.into_iter().flatten().collect::<Vec<_>>().join(", and ");
        if snaps {
            notes.push(format!("the guard {moved}"));
            return Ok(snapped);
        }
        let Sliver { sectors, residents, others, .. } = first;
        let more = match slivers.len() - 1 {
            0 => String::new(),
            more => format!(" (and {more} more such parts)"),
        };
        let what = format!(
            "the border of `{name}` separates {} from {}, so a difference of published figures could describe an area \
             with {residents:.0} known residents{more}",
            self.some(sectors),
            self.some(others)
        );
        let is_known = self.geography.is_built_in() || self.atoms.residents(others) > 0.0;
        let census = if is_known {
            String::new()
        } else {
            let label = self.geography.levels().label(Level::Sector);
            format!("; only a census by {label} (docs/population.md) says where people live")
        };
        let venue = if self.atoms.allows_venue(&drawn) {
            "repeat with --venue if it is a place that people visit, "
        } else {
            ""
        };
        Err(Error::policy(Code::P40, what)
            .allowed(format!(
                "{} residents or more on each side, wherever it divides what published places and earlier zones keep together",
                self.least
            ))
            .remedy(format!("{venue}draw it differently, or repeat with --snap, which {moved}{census}")))
    }

    /// Refuses a zone that its users have already, or that its partner could not ask about.
    fn check_use(&self, zone: &OwnZone, partner: Option<&Partner>) -> Result<()> {
        let name = &zone.name;
        if partner.is_some_and(|it| !it.sees(zone, &self.geography)) {
            return Err(Error::policy(
                Code::A07,
                format!("`{name}` reaches beyond the places of the partner's agreement"),
            )
            .remedy("draw it smaller, or extend `areas` in the agreement"));
        }
        let mut known = self.zones.iter().map(|it| &it.zone);
        let is_seen = |it: &OwnZone| it.partner.is_none() || it.partner == zone.partner;
        known.find(|it| it.sectors == zone.sectors && is_seen(it)).map_or(Ok(()), |same| {
            Err(Error::policy(
                Code::P40,
                format!("`{name}` would have the same parts as `{}`", same.name),
            )
            .remedy(format!(
                "ask about `{}`: zones consist of whole {}",
                same.name,
                self.geography.levels().plural(Level::Sector)
            )))
        })
    }

    /// The codes of some sectors, for a sentence.
    fn some(&self, sectors: &[usize]) -> String {
        let (first, more) = sectors.split_at(sectors.len().min(8));
        let first = self.codes(first).join(", ");
        if more.is_empty() { first } else { format!("{first} and {} more", more.len()) }
    }
}
