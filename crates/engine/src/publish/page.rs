//! Fills the report page from published folders, the policy and the ledger: nothing else.

use std::collections::{BTreeMap, BTreeSet};

use ledger::{History, State};
use privacy::{Budget, conversion};
use publication::dimension::{DAY_TYPES, Dimension};
use publication::product::{People, Properties, RESIDENTS};
use publication::{Manifest, MarginalRecord, Publication, Row, Share};
use publication::{Measure, Ratio, Weighted};
use reference::{Geography, Level, SiteList};

use pages::report::{
    BudgetUse, DistrictPeople, Figures, Grounds, GroupIndex, Headline, Horizon, MarginalCost,
    Presence, PresenceDay, Provenance, PyramidGroup, QualityFigures, Report, Residents, Spent,
    TruthRow, Web, WebKind, WebRow,
};
use planning::policy::{self, Policy};

use super::page_estimates::PageEstimates;
use super::tables::{Tables, shapes};

/// What a page shows in addition to the releases themselves.
pub struct Account<'page> {
    /// What the operator is called.
    pub instance: &'page str,
    /// Program and version.
    pub program: &'page str,
    /// What was allowed.
    pub policy: &'page Policy,
    /// What was charged.
    pub history: &'page History,
    /// The sites' labels.
    pub sites: &'page SiteList,
    /// The names of roads and places.
    pub names: &'page [vault::names::PlaceName],
    /// Whether the people were simulated.
    pub synthetic: bool,
    /// Who and what was left out of it.
    pub grounds: Grounds,
    /// Error against the ground truth, which only a simulation knows.
    pub truth: Option<Vec<TruthRow>>,
}

/// The page of one release or of several of one period.
#[must_use]
pub fn overview(title: &str, publications: &[Publication], account: Account<'_>) -> Report {
    page_of(&|file| std::fs::read(file), title, publications, &[], account)
}

/// As [`overview`], of the adult population if each release has its weighted figures beside it; else of customers.
#[must_use]
pub fn overview_weighted(
    title: &str,
    releases: &[Publication],
    weighted: &[Option<Weighted>],
    account: Account<'_>,
) -> Report {
    page_of(
        &|file| std::fs::read(file),
        title,
        releases,
        &weighted.iter().flatten().collect::<Vec<_>>(),
        account,
    )
}

/// The same with the adults of each release, or of none; `read` gives their files.
pub(crate) fn page_of(
    read: publication::Read<'_>,
    title: &str,
    publications: &[Publication],
    weighted: &[&Weighted],
    account: Account<'_>,
) -> Report {
    let is_weighted = weighted.len() == publications.len();
    let estimated = PageEstimates::of(
        read,
        publications,
        if is_weighted { weighted } else { &[] },
        account.policy,
    );
    // A release that was paid for is published even if its page has no figures.
    let failure = estimated
        .as_ref()
        .err()
        .map(|cause| format!("This page lacks its figures: {}.", cause.what()));
    let PageEstimates { releases, all_residents } = estimated.unwrap_or_default();
    let tables = |product: &str| {
        let restated =
            releases.iter().find(|restated| restated.release.manifest.product == product)?;
        Some(Tables {
            sheet: &restated.release.sheet,
            families: &account.policy.product(product).ok()?.families,
        })
    };
    let manifests: Vec<&Manifest> = publications.iter().map(|it| &it.manifest).collect();
    let geography = &*account.policy.geography;
    let residents = tables(RESIDENTS).map(|tables| residents(tables, all_residents, geography));
    let hourly = ["present_population", "presence"].into_iter().filter_map(|name| {
        Some(presence(tables(name)?, Properties::of(name).people == People::ActivePhones))
    });
    let presence: Vec<Presence> = hourly.flatten().filter(|it| !it.cells.is_empty()).collect();
    let explorer = super::explorer::explorer(&releases, geography, account.names);
    // Outlines lie under flows and rings.
    let is_mapped = |it: &Figures| {
        it.keys.get(1).is_some_and(|it| it.level.is_some() || it.name == "home_distance")
    };
    let is_mapped = explorer.figures.iter().any(is_mapped);
    let under = explorer.spots.iter().filter(|it| is_mapped && it.level == Level::District.name());
    let shown: BTreeSet<&str> = residents
        .iter()
        .flat_map(|it| it.districts.iter().map(|it| it.code.as_str()))
        .chain(presence.iter().flat_map(|it| it.cells.iter().map(|it| it.district.as_str())))
        .chain(under.map(|it| it.code.as_str()))
        .collect();
    let shapes = (!shown.is_empty()).then(|| shapes(geography, &shown));
    let outages = publications.iter().any(|it| it.sheet.has_outages()).then(|| {
        "Masts were out of service, or are shut near sensitive places. The charts of a place mark the figures that this touches with †, and data.csv has \
         the share of time that was lost in the column outage."
            .to_owned()
    });
    let period = manifests.first().map_or_else(String::new, |it| it.period.clone());
    Report {
        title: title.to_owned(),
        about: about(&manifests),
        grounds: account.grounds,
        weighted: is_weighted,
        covers: manifests.iter().find_map(|it| it.covers_in(|code| named(geography, code))),
        omissions: manifests
            .iter()
            .flat_map(|it| publication::omissions(it))
            .chain(manifests.iter().find_map(|it| Some(publication::WebMethod::of(it)?.quality())))
            .chain(
                manifests
                    .iter()
                    .find_map(|manifest| manifest.facts().clock_to_name())
                    .map(publication::clock_note),
            )
            .chain(outages)
            .chain(failure)
            .collect(),
        source: source(title, publications, account.instance, is_weighted),
        synthetic: account.synthetic,
        generated_by: account.program.to_owned(),
        instance: account.instance.to_owned(),
        headline: headline(&manifests, account.policy),
        geography: shapes,
        residents,
        presence,
        web: tables("web_audience").map(|it| web(it, account.sites, geography)),
        movement: releases.iter().flat_map(|it| super::movement::tables(it, geography)).collect(),
        audience: releases
            .iter()
            .filter_map(|restated| Some((tables(&restated.release.manifest.product)?, restated)))
            .flat_map(|(tables, restated)| super::audience::pictures(tables, restated, geography))
            .collect(),
        explorer,
        costs: manifests.iter().flat_map(|it| costs(it)).collect(),
        quality: manifests.iter().flat_map(|it| quality(it, geography)).collect(),
        budget: budget(&period, &manifests, account.policy, account.history),
        truth: account.truth,
        provenance: provenance(&manifests),
        period,
    }
}

/// The citation of a single release, and its files of figures.
fn source(
    title: &str,
    publications: &[Publication],
    by: &str,
    is_weighted: bool,
) -> Option<(String, Vec<&'static str>)> {
    let [Publication { manifest, metrics, .. }] = publications else { return None };
    let year = manifest.created.get(..4).unwrap_or_default();
    let citation = format!("{by} ({year}). {title} [data set]. Release {}.", manifest.id);
    let files = is_weighted
        .then_some(Weighted::FILE)
        .into_iter()
        .chain(["data.csv"])
        .chain((!metrics.rows.is_empty()).then_some("metrics.csv"));
    Some((citation, files.collect()))
}

/// A place as people call it, with its code where that says something.
fn named(geography: &Geography, code: &str) -> String {
    match geography.find(code).and_then(|it| geography.label_of(it.0, code)) {
        Some(name) if code.len() <= 4 => format!("{name} ({code})"),
        Some(name) => name.to_owned(),
        None => code.to_owned(),
    }
}

/// What was measured, and on which days of the month; releases with the same subject are listed once.
fn about(manifests: &[&Manifest]) -> String {
    let mut all: Vec<String> = manifests
        .iter()
        .map(|it| {
            let what = it.snapshot.split([' ', ',']).next().unwrap_or_default();
            let what =
                if it.properties().people == People::ActivePhones { "active phones" } else { what };
            it.days().map_or_else(|| what.to_owned(), |days| format!("{what}, {days}"))
        })
        .collect();
    all.dedup();
    all.join("; ")
}

fn number(count: u64) -> i64 {
    i64::try_from(count).unwrap_or(i64::MAX)
}

fn decimal(text: &str) -> f64 {
    text.parse().unwrap_or(f64::NAN)
}

fn headline(manifests: &[&Manifest], policy: &Policy) -> Headline {
    let cost = manifests
        .iter()
        .map(|it| it.cost())
        .filter_map(|[rho, delta]| {
            Some(Budget { rho: rho.parse().ok()?, delta: delta.parse().ok()? })
        })
        .try_fold(Budget::ZERO, Budget::checked_add)
        .unwrap_or_default();
    let epsilon_delta = policy::at(cost);
    Headline {
        floor: i64::from(policy.floor.people()),
        cells_released: number(manifests.iter().map(|it| it.cells_released).sum()),
        cells_in_code_list: number(manifests.iter().map(|it| it.cells_measured()).sum()),
        cells_withdrawn: number(manifests.iter().map(|it| it.cells_withdrawn).sum()),
        rho: cost.rho.to_string(),
        delta: cost.delta.to_string(),
        epsilon: conversion::epsilon(cost, epsilon_delta).unwrap_or(f64::INFINITY),
        epsilon_delta,
    }
}

/// The name of a region or area by its code.
fn place_name(geography: &Geography, code: &str) -> String {
    let place = geography.regions.iter().chain(&geography.areas).find(|it| it.code == code);
    place.map_or_else(|| code.to_owned(), |it| it.name.clone())
}

fn residents(
    tables: Tables<'_>,
    of_all_areas: Vec<PyramidGroup>,
    geography: &Geography,
) -> Residents {
    let pyramid = [Dimension::Area, Dimension::GenderPlus, Dimension::AgeBand];
    let mut residents = Residents {
        districts: tables
            .by(&[Dimension::District])
            .map(|(keys, row)| DistrictPeople { code: keys[0].to_owned(), people: row.people })
            .collect(),
        pyramid: tables
            .by(&pyramid)
            .map(|(keys, row)| PyramidGroup {
                area: keys[0].to_owned(),
                area_name: place_name(geography, keys[0]),
                gender: keys[1].to_owned(),
                age_band: keys[2].to_owned(),
                people: row.people,
            })
            .collect(),
    };
    if residents.pyramid.iter().any(|group| group.area != residents.pyramid[0].area) {
        residents.pyramid.extend(of_all_areas);
    }
    residents
}

/// Who was there on an average day, if that was measured, and who was seen at least once.
fn presence(tables: Tables<'_>, is_of_phones: bool) -> Vec<Presence> {
    let average = tables.sheet.measures.iter().position(|it| *it == Measure::AverageDay);
    average
        .map(Some)
        .into_iter()
        .chain([None])
        .map(|it| present(tables, it, is_of_phones))
        .collect()
}

/// The sum at the position `average` of each cell, or else its people.
fn present(tables: Tables<'_>, average: Option<usize>, is_of_phones: bool) -> Presence {
    let sheet = tables.sheet;
    let keys = [Dimension::PresentIn, Dimension::DayType, Dimension::Hour];
    let mut days = BTreeMap::<(&str, &str), [Option<publication::Estimate>; 24]>::new();
    let loaded = tables.by(&keys).filter(|it| !sheet.is_missing(it.1));
    for (keys, row) in loaded {
        let hour = keys[2].parse::<usize>().unwrap_or(usize::MAX);
        if let Some(cell) = days.entry((keys[0], keys[1])).or_default().get_mut(hour) {
            *cell = match average {
                Some(at) => row.sums.get(at).copied().flatten(),
                None => row.people,
            };
        }
    }
    Presence {
        is_of_phones,
        is_average: average.is_some(),
        day_types: DAY_TYPES
            .into_iter()
            .filter(|it| days.keys().any(|of| of.1 == *it))
            .map(str::to_owned)
            .collect(),
        cells: days
            .into_iter()
            .map(|((district, day_type), hours)| PresenceDay {
                district: district.to_owned(),
                day_type: day_type.to_owned(),
                hours,
                place_error: sheet.places.0.get(district).copied(),
            })
            .collect(),
    }
}

/// The groups by which the page splits an audience.
const GROUPS: [Dimension; 3] = [Dimension::GenderPlus, Dimension::AgeBand, Dimension::Region];

/// 1,000: beyond so many sites, brands and categories, the page leaves out those of which nothing is published.
const WEB_ROWS_MAX: usize = 1_000;

fn web(tables: Tables<'_>, sites: &SiteList, geography: &Geography) -> Web {
    let all = |rows| tables.of_rows(rows).by(&[]).find_map(|(_, row)| row.people);
    let base = all(Dimension::Site).or_else(|| all(Dimension::Category));
    let kinds = [
        (WebKind::Site, Dimension::Site),
        (WebKind::Brand, Dimension::Brand),
        (WebKind::Category, Dimension::Category),
    ];
    let rows =
        kinds.into_iter().flat_map(|(kind, by)| web_rows(tables, kind, by, (sites, geography)));
    let mut rows: Vec<WebRow> = rows.collect();
    let listed = rows.len();
    if listed > WEB_ROWS_MAX {
        rows.retain(|it| {
            it.people.is_some() || it.groups.iter().any(|it| it.composition.is_some())
        });
    }
    // The estimator takes every reach as a share of the same people.
    let category_base =
        base.filter(|_| rows.iter().any(|row| matches!(row.kind, WebKind::Category)));
    Web { base, category_base, left_out: listed - rows.len(), rows }
}

fn web_rows(
    tables: Tables<'_>,
    kind: WebKind,
    dimension: Dimension,
    (sites, geography): (&SiteList, &Geography),
) -> Vec<WebRow> {
    let mut groups = BTreeMap::<&str, Vec<GroupIndex>>::new();
    for by in GROUPS {
        for (keys, row) in tables.by(&[dimension, by]) {
            groups.entry(keys[0]).or_default().push(GroupIndex {
                dimension: by.name().to_owned(),
                value: if by == Dimension::Region {
                    place_name(geography, keys[1])
                } else {
                    keys[1].to_owned()
                },
                composition: row.shares.composition.map(|it| it.1),
                index: row.shares.index,
            });
        }
    }
    let row = |(keys, row): (Vec<&str>, &Row)| {
        let site =
            sites.index_of(keys[0]).and_then(|it| sites.sites.get(usize::try_from(it).ok()?));
        let site = site.filter(|_| kind == WebKind::Site);
        WebRow {
            name: keys[0].to_owned(),
            label: site.filter(|it| it.label != it.domain).map(|it| it.label.clone()),
            kind,
            category: site.map_or_else(|| keys[0].to_owned(), |it| it.category.clone()),
            people: row.people,
            reach: row.shares.reach.map(|it| it.1),
            groups: groups.remove(keys[0]).unwrap_or_default(),
        }
    };
    tables.by(&[dimension]).map(row).collect()
}

fn costs(manifest: &Manifest) -> Vec<MarginalCost> {
    let cost = |it: &MarginalRecord| MarginalCost {
        product: manifest.product.clone(),
        marginal: it.name.clone(),
        l0: i64::from(it.l0),
        rho: decimal(&it.rho),
        delta: decimal(&it.delta),
        sigma: it.sigma,
        threshold: number(it.threshold),
        cells_released: number(it.cells_released),
        cells_in_code_list: number(it.cells_in_code_list.saturating_sub(it.cells_missing)),
        left_out: it.left_out,
    };
    manifest.marginals.iter().map(cost).collect()
}

/// The quality figures of each family of a release.
fn quality(manifest: &Manifest, geography: &Geography) -> impl Iterator<Item = QualityFigures> {
    let ratio = |it: Option<Share>| it.map(|Share { value, lo, hi }| Ratio { value, lo, hi });
    let consent = publication::QualityRecord::rows_of_consent(None);
    let families = manifest.quality.iter().filter(move |it| {
        !it.rows.starts_with(&consent) && !it.rows.starts_with(publication::customers::PREFIX)
    });
    families.map(move |it| QualityFigures {
        product: manifest.product.clone(),
        rows: it.rows.clone(),
        kept: it.kept.into(),
        limit: it.limit.map(i64::from),
        cells_per_person: it
            .histogram()
            .filter_map(|it| Some((it.0, ratio(Some(it.1))?)))
            .collect(),
        bounding_loss: ratio(it.bounding_loss),
        coverage: ratio(it.coverage),
        outside: ratio(it.outside),
        visible: ratio(it.visible),
        visible_by_region: it
            .visible_by_region
            .iter()
            .filter_map(|(code, share)| Some((named(geography, code), ratio(Some(*share))?)))
            .collect(),
    })
}

/// What the period has paid; the releases of this page count as published, since the page is written
/// before the ledger says so.
fn budget(period: &str, manifests: &[&Manifest], policy: &Policy, history: &History) -> BudgetUse {
    let mut spent: Vec<Spent> = Vec::new();
    let products = history.charges_where(|charged| {
        charged.charge.period == period && !charged.charge.subject.is_question()
    });
    for charged in products.into_iter().filter(|charged| charged.charge.paid_under().is_none()) {
        let own = manifests.iter().any(|it| it.ledger_entry == charged.charge.id.as_str());
        let product = match charged.state {
            State::Published(_) | State::Held(_) => charged.charge.subject.into(),
            State::Abandoned if charged.charge.subject == ledger::Subject::LookBack => {
                "later releases of migration".to_owned()
            }
            State::Abandoned if own => charged.charge.subject.into(),
            State::Abandoned => format!("{} (abandoned)", charged.charge.subject),
        };
        let rho = decimal(&charged.charge.rho);
        match spent.iter_mut().find(|it| it.product == product) {
            Some(own) => own.rho += rho,
            None => spent.push(Spent { product, rho }),
        }
    }
    // Questions about different areas do not add up.
    let asked = history.spending(period, |it| it.subject.is_question()).most(None).rho;
    if history
        .charged()
        .iter()
        .any(|it| it.charge.period == period && it.charge.subject.is_question())
    {
        spent.push(Spent {
            product: ledger::Subject::Question.into(),
            rho: decimal(&asked.min(policy.caps.rho).to_string()),
        });
    }
    let all = history.spent(period);
    let left = policy.caps.rho.checked_sub(all.rho).unwrap_or_default();
    let free = left.checked_sub(policy.reserve.rho).unwrap_or_default();
    let reserve = left.checked_sub(free).unwrap_or_default();
    let horizon = |months: u64| {
        let budget = policy::times(policy.caps, months)?;
        let delta = policy::at(budget);
        let epsilon = conversion::epsilon(budget, delta).ok()?;
        Some(Horizon {
            months: number(months),
            rho: decimal(&budget.rho.to_string()),
            epsilon,
            delta,
        })
    };
    BudgetUse {
        cap_rho: decimal(&policy.caps.rho.to_string()),
        cap_delta: decimal(&policy.caps.delta.to_string()),
        spent,
        left_rho: decimal(&free.to_string()),
        reserve_rho: decimal(&reserve.to_string()),
        epsilon_by_horizon: [1, 12, 24].into_iter().filter_map(horizon).collect(),
    }
}

fn provenance(manifests: &[&Manifest]) -> Vec<Provenance> {
    let fact =
        |name: &str, value: &str| Provenance { name: name.to_owned(), value: value.to_owned() };
    let mut facts = Vec::new();
    for manifest in manifests {
        facts.push(fact(&format!("Release of {}", manifest.product), &manifest.id));
        facts.push(fact("Ledger entry", &manifest.ledger_entry));
        facts.push(fact("Plan", &manifest.plan_hash));
    }
    if let Some(any) = manifests.first() {
        facts.push(fact("Policy", &any.policy_hash));
        facts.push(fact("Program", &any.code_hash));
    }
    facts.push(fact("verify", "quorate ledger verify"));
    facts
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_average_day_is_not_everybody_who_was_there_on_any() {
        let folder = tempfile::TempDir::new().unwrap();
        planning::product::write_templates(folder.path()).unwrap();
        let policy = Policy::read_folder(folder.path(), Geography::built_in()).unwrap();
        let mut families = policy.product("presence").unwrap().families.clone();
        families[0].marginals[0].name = "renamed".to_owned();
        let shown = |data: &str| {
            let sheet = &publication::Sheet::from_csv(data.as_bytes()).unwrap();
            let presence = presence(Tables { sheet, families: &families }, true);
            let at_eight = |it: &Presence| it.cells[0].hours[8].map(|it| (it.value, it.lo, it.hi));
            presence.iter().map(|it| (it.is_average, at_eight(it))).collect::<Vec<_>>()
        };
        let with = "level,present_in,hour,day_type,people,people_lo,people_hi,average_day,average_day_lo,\
                    average_day_hi,status\nrenamed,SG1,8,weekday,2309,2162,2456,1053,910,1197,A\n";
        let once = (false, Some((2_309, 2_162, 2_456)));
        assert_eq!(shown(with), [(true, Some((1_053, 910, 1_197))), once]);
        let without = "level,present_in,hour,day_type,people,people_lo,people_hi,status\n\
                       renamed,SG1,8,weekday,2309,2162,2456,A\n";
        assert_eq!(shown(without), [once]);
    }
}
