//! What a change of the sensitive places or sites, a *marking*, means for stored rows and for earlier figures.
//!
//! Markings are numbered, and each release and answer records how many there were when it was counted. One that is older
//! than a marking stays as it was published, but answers no new question. A marking of places concerns only the
//! releases that cover one of its areas: a clinic in Aberdeen changes nothing in Luton. Proof: exclusions.md.

use std::collections::BTreeSet;

use error::Result;
use ledger::State;
use publication::dimension::Dimension;
use publication::{Period, Row, Sheet, View};
use reference::{Atlas, Geography, SensitivePlace, SiteList, domains_of, revealing_sites};
use serde::Serialize;

use super::closures::MonthMasts;
use crate::books::read_ledger;
use crate::instance::Instance;
use crate::vault::batch::Batch;
use crate::vault::home_source::HomeSource;
use crate::vault::manifest::{AreaMarkings, Manifest};
use crate::vault::{Vault, facts};

/// A sentence names up to so many releases.
const NAMED_MAX: usize = 40;

impl Vault {
    /// Gives the next number to the changes of sensitive places and sites between this vault and the manifest of a batch.
    pub(crate) fn number_markings(&self, batch: &Batch, after: &mut Manifest) -> Result<()> {
        // Nothing was counted before the first load.
        if self.manifest.periods.is_empty() {
            return Ok(());
        }
        let next = self.manifest.exclusions.markings() + 1;
        if after.exclusions.sites != self.manifest.exclusions.sites {
            after.exclusions.sites_marked = next;
        }
        let of_masts = self.districts_of_changed_masts(batch, after)?;
        let places = self.changed_places(batch, after)?;
        if of_masts.is_empty() && places.is_empty() {
            return Ok(());
        }
        let geography = self.geography()?;
        let (atlas, marked) = (Atlas::new(&geography), &mut after.exclusions.areas_marked);
        for area in of_masts.into_iter().filter_map(|district| area_of(&geography, district)) {
            marked.insert(area, AreaMarkings { of_masts: next, any: next });
        }
        for place in places {
            let sector = atlas.position(place.latitude, place.longitude);
            let sector = sector.and_then(|sector| geography.sectors.get(sector));
            if let Some(area) = sector.and_then(|sector| area_of(&geography, sector.district)) {
                marked.entry(area).or_default().any = next;
            }
        }
        Ok(())
    }

    /// The places that a batch lists or removes.
    fn changed_places(&self, batch: &Batch, after: &Manifest) -> Result<Vec<SensitivePlace>> {
        if after.sensitive == self.manifest.sensitive {
            return Ok(Vec::new());
        }
        let before = self.sensitive_places()?;
        let now: Vec<SensitivePlace> = match &after.sensitive {
            Some(stored) => facts::read(&self.staged(batch, stored)?)?,
            None => Vec::new(),
        };
        let is_changed = |place: &&SensitivePlace| before.contains(place) != now.contains(place);
        Ok(before.iter().chain(&now).filter(is_changed).copied().collect())
    }

    /// The districts that are served by a mast which a batch shuts or opens, by a new place or by new cells or maps.
    fn districts_of_changed_masts(&self, batch: &Batch, after: &Manifest) -> Result<BTreeSet<u16>> {
        let mut districts = BTreeSet::new();
        if after.sensitive.is_none() && self.manifest.sensitive.is_none() {
            return Ok(districts);
        }
        for (month, record) in &self.manifest.periods {
            let masts = after.periods.get(month).and_then(|record| record.masts.as_ref());
            let Some(masts) = masts.filter(|masts| record.masts.as_ref() != Some(*masts)) else {
                continue;
            };
            let before = self.month_masts(month.parse()?)?;
            let now = MonthMasts::read(Some(&self.staged(batch, masts)?))?;
            for (mast, closure) in before.closures.iter().chain(&now.closures) {
                // A new mast has no stored row, so no count had its people.
                let Some(open) = before.open.mast(*mast) else { continue };
                if before.is_shut(*mast) != now.is_shut(*mast) {
                    let geography = self.geography()?;
                    let served =
                        open.sectors().filter_map(|(sector, _)| geography.sectors.get(sector));
                    districts.extend(served.map(|sector| sector.district));
                    districts.extend(&closure.districts);
                }
            }
        }
        Ok(districts)
    }

    /// The number of the last marking of places that can change the figures of a release.
    fn last_marking_of_places(&self, counted: &publication::Manifest) -> u32 {
        let applied = &self.manifest.exclusions;
        // Once the masts of a month are purged, nobody knows whether a place would have shut one.
        let month = self.manifest.periods.get(&counted.period);
        let has_masts = month.is_some_and(|month| month.masts.is_some());
        let covered = applied
            .areas_marked
            .iter()
            .filter(|(area, _)| counted.coverage.is_empty() || counted.coverage.contains(area));
        let numbers = covered.map(|(_, last)| if has_masts { last.of_masts } else { last.any });
        numbers.fold(applied.places_marked, u32::max)
    }

    /// Tells whether a domain is sensitive by this program's own rule, in the operator's country.
    fn built_in_rule(&self) -> impl Fn(&str) -> bool {
        let (packed, revealing) =
            (SiteList::as_packed(), revealing_sites(&self.country).collect::<BTreeSet<_>>());
        move |domain| {
            let site = packed.site_of(domain).and_then(|position| packed.site(position));
            site.is_some_and(|site| site.sensitive || revealing.contains(site.domain.as_str()))
        }
    }

    /// The domains that are sensitive on a list, and not by that rule.
    #[doc(hidden)]
    #[must_use]
    pub fn marked_on(&self, list: &SiteList) -> BTreeSet<String> {
        let is_built_in_sensitive = self.built_in_rule();
        let marked =
            list.sites.iter().filter(|site| site.sensitive && !is_built_in_sensitive(&site.domain));
        marked.map(|site| site.domain.clone()).collect()
    }

    /// A month's list, with the sites withheld that have become sensitive since it was frozen.
    #[doc(hidden)]
    #[must_use]
    pub fn with_markings(&self, period: Period, list: SiteList) -> SiteList {
        let applied = &self.manifest.exclusions;
        let is_built_in_sensitive = self.built_in_rule();
        let with_gaps = applied.sites_with_gaps.get(&period.to_string());
        let is_withheld = |domain: &str| {
            // A listed parent is a site of its own; one that the month does not list stands for all below it.
            let covers = |name: &str| name == domain || list.index_of(name).is_none();
            domains_of(domain).any(|name| applied.sites.contains(name) && covers(name))
                || with_gaps.is_some_and(|sites| sites.contains(domain))
                || is_built_in_sensitive(domain)
        };
        let withheld =
            list.sites.iter().filter(|site| !site.sensitive && is_withheld(&site.domain));
        let withheld = withheld.map(|site| site.domain.clone()).collect();
        list.withholding(withheld)
    }

    /// Whether a release or an answer was counted before a marking that can change its figures.
    #[doc(hidden)]
    #[must_use]
    pub fn outdates(&self, counted: &publication::Manifest) -> bool {
        self.outdates_since(counted, 0)
    }

    /// The same, of the markings after the first `known` ones.
    fn outdates_since(&self, counted: &publication::Manifest, known: u32) -> bool {
        let (applied, known) = (&self.manifest.exclusions, known.max(counted.facts().markings()));
        if known >= applied.markings() {
            return false;
        }
        let (mut reads_events, mut reads_web) =
            match publication::about(&counted.snapshot).split(' ').next() {
                Some("people") => (false, false),
                Some("web") => (false, true),
                Some("presence" | "activity" | "stays") => (true, false),
                _ => (true, true),
            };
        for cohort in counted.question.iter().flat_map(|asked| &asked.selection.cohorts) {
            reads_events |= !matches!(cohort.view, View::Subscriber | View::Visit);
            reads_web |= cohort.view.is_of_web();
        }
        let month = self.manifest.periods.get(&counted.period);
        reads_events |= month.is_some_and(|month| HomeSource::of(month).is_of_nights());
        reads_events |= counted.facts().days_of_night_homes().is_some();
        reads_events && self.last_marking_of_places(counted) > known
            || reads_web && applied.sites_marked > known
    }
}

/// The code of the area of a district.
fn area_of(geography: &Geography, district: u16) -> Option<String> {
    let area = geography.districts.get(usize::from(district))?.area;
    Some(geography.areas.get(usize::from(area))?.code.clone())
}

/// Whether any of these rows has a figure under the name of a withheld site, its brand or its owner.
///
/// A newer program's own rule is no marking, since that would end the free reuse of all earlier web figures.
pub fn names_withheld_site<'sheet>(
    sites: &SiteList,
    sheet: &Sheet,
    rows: impl IntoIterator<Item = &'sheet Row>,
) -> bool {
    let names = |key: &Dimension| -> BTreeSet<&str> {
        sites.withheld_numbers().filter_map(|number| key.name_of_site(sites, number)).collect()
    };
    let withheld: Vec<_> = sheet.keys.iter().map(names).collect();
    let mut published = rows.into_iter().filter(|row| row.people.is_some());
    published.any(|row| {
        withheld.iter().zip(&row.labels).any(|(names, label)| names.contains(label.as_str()))
    })
}

/// What was counted before a marking that can change its figures, and is not withdrawn.
#[derive(Debug, Default, Serialize)]
#[non_exhaustive]
pub struct Concerned {
    /// The ids of releases, published or held.
    pub releases: Vec<String>,
    /// The ids of stored answers.
    pub answers: Vec<String>,
}

impl Concerned {
    /// What the markings after the first `known` ones concern.
    ///
    /// # Errors
    /// A fault when the vault or the ledger cannot be read.
    pub fn since(instance: &Instance, known: u32) -> Result<Self> {
        let (vault, mut concerned) = (Vault::open(instance)?, Self::default());
        if vault.manifest.exclusions.markings() <= known {
            return Ok(concerned);
        }
        for charged in read_ledger(instance)?.charged() {
            let (folder, entry) = match &charged.state {
                State::Published(entry) => (instance.published_dir(&charged.charge.subject), entry),
                State::Held(entry) => (instance.held_dir(), entry),
                State::Abandoned => continue,
            };
            let id = &entry.release;
            let manifest =
                publication::Manifest::read(&|path| std::fs::read(path), &folder.join(id), None);
            // Recipients may have a copy of one that cannot be read here.
            if manifest.ok().is_none_or(|manifest| vault.outdates_since(&manifest, known)) {
                let is_answer = id.starts_with(ledger::Subject::Question.name());
                if is_answer { &mut concerned.answers } else { &mut concerned.releases }
                    .push(id.clone());
            }
        }
        Ok(concerned)
    }

    /// What the operator is told; nothing if none is concerned.
    #[must_use]
    pub fn notice(&self) -> Option<String> {
        let newest_first = self.releases.iter().rev().chain(self.answers.iter().rev());
        let mut named: Vec<String> = newest_first.take(NAMED_MAX).cloned().collect();
        let more = self.releases.len() + self.answers.len() - named.len();
        named.extend(
            (more > 0).then(|| format!("and {more} more (`quorate exclusions show --json`)")),
        );
        (!named.is_empty()).then(|| {
            format!(
                "these were counted before the sensitive places or sites changed, and answer no new question: {}. \
                 Partners can read them until an officer runs `quorate release withdraw ID`",
                named.join(", ")
            )
        })
    }
}

/// From format 7, which did not record when a place or site became sensitive: where stored rows may be at one, all
/// earlier figures count as older than that. The caller holds the vault's lock.
///
/// # Errors
/// A fault when the vault cannot be read or written.
pub fn number_earlier_markings(instance: &Instance) -> Result<()> {
    let vault = Vault::open(instance)?;
    let mut manifest = vault.manifest.clone();
    let applied = &mut manifest.exclusions;
    applied.sites = vault.marked_on(&vault.site_list(vault.list_versions().last())?);
    for period in vault.periods()? {
        let (masts, sites) = (vault.month_masts(period)?, vault.sites_of(period)?.sites);
        let mut days =
            vault.record(period).presence.days.into_keys().filter_map(|day| day.parse().ok());
        if days.any(|day| !masts.withheld_districts(day).is_empty()) {
            applied.places_marked = 1;
        }
        if sites.iter().any(|site| !site.sensitive && applied.sites.contains(&site.domain)) {
            applied.sites_marked = 1;
        }
    }
    if manifest == vault.manifest { Ok(()) } else { manifest.replace(&vault.folder) }
}
