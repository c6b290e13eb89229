//! Clips people instead of cutting off their cells, and leaves it to a measurement how much.
//!
//! (1) Where rows have few cells, everybody is counted in all of them. (2) Else nearly all cells of a person are kept,
//! and L follows from how many cells people have (`release/quality.rs`); what the policy supposes is for forecasts. (3) Where
//! one table is on rows, a cell that many people had in an earlier release bears more noise, and so takes less of each
//! person's norm. A first release can measure coarse totals instead (`plan/coarse_totals.rs`). Several tables
//! share what is left of a person, and weights that suit one cost the others more. (4) Tables of people without rows are drawn once whole, for print, and once clipped, for shares: half of their cost each.
//! A function of the policy, of released numbers and public lists. Source: privacy model §2 (soft bounding), §14.

use std::collections::BTreeMap;

use privacy::{Budget, CellLimit, Delta, RelativeWeight, Rho};
use publication::{Publication, View};

use super::claim::Claim;
use super::margins::Margins;
use super::relative;
use crate::plan::{Family, Marginal, PrivatePlan, Quality, Weights};

/// 32: a person may be in every cell of rows that have no more, so that nobody is clipped (privacy model §2).
pub(super) const WHOLE: u64 = 32;

/// K: who has more cells than these loses some.
const KEPT: u32 = 1_024;

/// Coarse totals take one part in ten of a table's ρ and δ.
const COARSE_PARTS: u64 = 10;

/// How the cells of a family are weighed.
#[derive(Clone, Copy, Debug)]
pub struct Weighing {
    /// The L that forecasts assume once an earlier release weighs the cells.
    pub limit: CellLimit,
    /// Whether coarse totals weigh them where no earlier release does.
    pub coarse_totals: bool,
}

/// How many cells of a view's rows that have `cells` in all are kept of a person, and whether that may clip anybody.
///
/// Places by sites multiply, so those views keep as many as the kernel allows.
#[must_use]
pub fn kept(view: View, cells: u64) -> (CellLimit, bool) {
    let most = if view.is_crossed() { CellLimit::MAX.cells() } else { KEPT };
    let most = u32::try_from(cells.max(1)).unwrap_or(u32::MAX).min(most);
    (CellLimit::new(most).unwrap_or(CellLimit::ONE), cells > WHOLE)
}

/// The families of `plan`, clipped at the assumed L, with the weights that `earlier` gives.
pub(super) fn clipped(
    plan: &PrivatePlan,
    (claim, weighings): (Option<&Claim>, &[Option<Weighing>]),
    earlier: Option<&Publication>,
) -> Vec<Family> {
    let families = plan.families.iter().zip(weighings);
    families
        .map(|(family, weighing)| family_of(plan, family, (claim, *weighing), earlier))
        .collect()
}

/// The last release weighs the cells of every allocated family that can have weights.
pub(super) fn weighing(family: &Family) -> Option<Weighing> {
    family.quality.as_ref().map(|_| Weighing { limit: family.limit, coarse_totals: false })
}

/// Whether a table can have weights: people may be clipped in it, and it shares them with no other.
pub(super) fn can_weigh(family: &Family, table: &Marginal) -> bool {
    let on_rows = family.marginals.iter().filter(|it| family.is_on_rows(it)).count();
    family.quality.is_some() && family.is_on_rows(table) && on_rows == 1
}

fn family_of(
    plan: &PrivatePlan,
    family: &Family,
    (claim, weighing): (Option<&Claim>, Option<Weighing>),
    earlier: Option<&Publication>,
) -> Family {
    if let Some(limit) = super::lists::limit(plan, family) {
        let quality = family.quality.clone().map(|it| Quality { cells_rho: None, ..it });
        return Family { limit, quality, ..family.clone() };
    }
    let (Some(quality), false) = (&family.quality, family.rows.is_empty()) else {
        return family.clone();
    };
    let has_one_row = family.rows.iter().any(|it| it.is_of_routine());
    let (kept, may_clip) =
        kept(plan.view, if has_one_row { 1 } else { plan.cells_of(&family.rows) });
    if !may_clip {
        let quality = Quality { cells_rho: None, ..quality.clone() };
        return Family { limit: kept, quality: Some(quality), ..family.clone() };
    }
    let on_rows = family.marginals.iter().filter(|it| family.is_on_rows(it)).count();
    let weighing = weighing.filter(|it| on_rows == 1 && (earlier.is_some() || it.coarse_totals));
    let earlier = weighing.and(earlier);
    // With the weights of a release, the same cells take less of a person's norm; coarse totals often leave L as it is.
    let supposed = earlier.and(weighing).map_or(family.limit, |it| it.limit);
    let (mut marginals, mut bases) = (Vec::with_capacity(family.marginals.len()), Vec::new());
    for marginal in &family.marginals {
        if family.is_on_rows(marginal) && weighing.is_some() && earlier.is_none() {
            marginals.push(after_coarse_totals(marginal, supposed));
        } else if family.is_on_rows(marginal) {
            let expected = claim.and_then(|it| it.expected_limit(&marginal.name));
            let supposed = expected.unwrap_or(supposed).min(if claim.is_some() {
                kept
            } else {
                CellLimit::MAX
            });
            let cells = earlier.map(|it| match claim {
                Some(_) => relative::weights(plan, (family, marginal), supposed, it),
                None => weights(plan, family, marginal, it),
            });
            let cells = cells.unwrap_or_default();
            let noise_at_least = claim.and_then(|it| it.limits.get(&marginal.name)?.noise_at_least);
            let weights =
                Weights { cells: cells.into(), noise_at_least, ..Weights::full(supposed) };
            marginals.push(Marginal { weights: Some(weights), ..marginal.clone() });
        } else {
            let (whole, clipped) = twice(marginal);
            marginals.push(whole);
            bases.push(clipped);
        }
    }
    marginals.append(&mut bases);
    let weighed_by = earlier.map(|it| it.manifest.id.clone());
    let quality = Some(Quality { weighed_by, ..quality.clone() });
    Family { limit: kept, quality, marginals, ..family.clone() }
}

/// A table whose people and sums give a tenth of their price to the coarse totals that weigh it.
fn after_coarse_totals(marginal: &Marginal, limit: CellLimit) -> Marginal {
    let (mut table, mut nano) = (marginal.clone(), 0);
    for rho in std::iter::once(&mut table.rho).chain(table.sums.iter_mut().map(|it| &mut it.rho)) {
        let part = rho.nano() / COARSE_PARTS;
        *rho = Rho::from_nano(rho.nano() - part).unwrap_or_default();
        nano += part;
    }
    let atto = table.delta.atto() / COARSE_PARTS;
    table.delta = Delta::from_atto(table.delta.atto() - atto).unwrap_or_default();
    let cost = Budget {
        rho: Rho::from_nano(nano).unwrap_or_default(),
        delta: Delta::from_atto(atto).unwrap_or_default(),
    };
    Marginal {
        weights: Some(Weights { coarse_totals: Some(cost), ..Weights::full(limit) }),
        ..table
    }
}

/// A table of people whole, and clipped by a full weight.
fn twice(marginal: &Marginal) -> (Marginal, Marginal) {
    let (rho, delta) = (marginal.rho.nano(), marginal.delta.atto());
    let part = |rho: u64, delta: u64| Marginal {
        rho: Rho::from_nano(rho).unwrap_or_default(),
        delta: Delta::from_atto(delta).unwrap_or_default(),
        ..marginal.clone()
    };
    let clipped = Marginal {
        name: format!("{}_clipped", marginal.name),
        weights: Some(Weights::full(CellLimit::ONE)),
        sums: Vec::new(),
        ..part(rho / 2, delta / 2)
    };
    (part(rho - rho / 2, delta - delta / 2), clipped)
}

/// The weight of each cell, by the people whom the same cell had in `earlier`; those of a hidden one are estimated.
fn weights(
    plan: &PrivatePlan,
    family: &Family,
    marginal: &Marginal,
    earlier: &Publication,
) -> Vec<RelativeWeight> {
    let dimensions = PrivatePlan::dimensions(family, marginal);
    let rows = earlier.sheet.level(&marginal.name, &dimensions);
    let known: BTreeMap<Vec<&str>, u32> = rows
        .filter_map(|(labels, row)| Some((labels, u32::try_from(row.people?.value).ok()?)))
        .collect();
    let (margins, mut by_people) = (Margins::of(&known), BTreeMap::new());
    let weight = |cell: u64| {
        let labels = plan.labels(&dimensions, cell);
        let people = known.get(&labels).copied().unwrap_or_else(|| margins.people(&labels));
        *by_people.entry(people).or_insert_with(|| Weights::of_people(people.into()))
    };
    (0..plan.cells(family, marginal)).map(weight).collect()
}

#[cfg(test)]
mod tests {
    use std::path::PathBuf;

    use publication::dimension::Dimension;
    use publication::{Estimate, Row, Shares, Sheet};
    use reference::Geography;

    use super::*;
    use crate::plan::{CoarseTotals, untied};
    use crate::policy::Policy;
    use crate::product;

    /// The default policy.
    fn policy() -> Policy {
        let folder = tempfile::TempDir::new().unwrap();
        product::write_templates(folder.path()).unwrap();
        Policy::read_folder(folder.path(), Geography::built_in()).unwrap()
    }

    /// A release of presence: so many people in the first cells, nobody in the others.
    fn presence(plan: &PrivatePlan, people: &[i64]) -> Publication {
        let (family, marginal) = plan.marginals().next().unwrap();
        let dimensions = PrivatePlan::dimensions(family, marginal);
        let estimate = |value: i64| Estimate { value, lo: value, hi: value, near_threshold: false };
        let row = |(cell, people): (u64, &i64)| Row {
            level: marginal.name.as_str().into(),
            labels: plan.labels(&dimensions, cell).into_iter().map(Into::into).collect(),
            people: Some(estimate(*people)),
            sums: Box::default(),
            quantiles: Box::default(),
            shares: Shares::default(),
            bias: 0,
        };
        let rows = (0..).zip(people).map(row).collect();
        let keys = dimensions.clone();
        let missing = publication::Missing::default();
        let sheet = Sheet {
            keys,
            measures: Vec::new(),
            quantiles: None,
            shares: false,
            bias: false,
            rows,
            missing,
            places: publication::PlaceErrors::default(),
            outages: publication::Outages::default(),
            allowance: None,
        };
        let manifest = serde_json::json!({
            "id": "presence-2026-09-1", "product": "presence", "period": "2026-09",
            "snapshot": "", "unit": "", "floor": 50, "rho": "", "delta": "", "epsilon": 0.0,
            "epsilon_delta": 0.0, "marginals": [], "cells_released": 0, "cells_in_code_list": 0,
            "plan_hash": "", "policy_hash": "", "code_hash": "", "ledger_entry": "", "created": "",
            "files": {},
        });
        let manifest = serde_json::from_value(manifest).unwrap();
        Publication {
            path: PathBuf::new(),
            manifest,
            sheet,
            metrics: publication::Metrics::default(),
        }
    }

    fn plans() -> (PrivatePlan, PrivatePlan) {
        let (policy, period) = (policy(), "2026-10".parse().unwrap());
        let first = policy.outline("presence", period, None).unwrap();
        let earlier = presence(&first, &[40_000, 1_000, 150]);
        let second = policy.outline("presence", period, Some(&earlier)).unwrap();
        (first, second)
    }

    #[test]
    fn large_cells_weigh_less_and_small_ones_are_ordinary() {
        let (first, second) = plans();
        let of = |plan: &PrivatePlan| plan.marginals().next().unwrap().1.weights.clone().unwrap();
        let alphas: Vec<u16> = of(&second).cells.iter().map(|it| it.alpha()).collect();
        let full = RelativeWeight::FULL.alpha();
        assert!(alphas[0] < alphas[1] && alphas[1] < full, "{:?}", &alphas[..3]);
        assert!(alphas[2..].iter().all(|it| *it == full));
        assert!(of(&first).cells.is_empty() && first.families[0].limit.cells() == KEPT);
        let weighed_by = second.families[0].quality.as_ref().unwrap().weighed_by.as_deref();
        assert_eq!(weighed_by, Some("presence-2026-09-1"));
    }

    #[test]
    fn coarse_totals_take_a_tenth_of_a_first_release_and_of_no_later_one() {
        let (plain, second) = plans();
        let mut policy = policy();
        let presence = policy.products.iter_mut().find(|it| it.product.name == "presence").unwrap();
        presence.weighings.iter_mut().flatten().for_each(|it| it.coarse_totals = true);
        let first = policy.outline("presence", plain.period, None).unwrap();
        first.check().unwrap();
        assert_eq!(first.cost().unwrap(), plain.cost().unwrap());
        assert_ne!(first.hash().unwrap(), plain.hash().unwrap());
        let paid = first.families[0].coarse_totals().unwrap();
        assert_eq!(paid.rho.to_string(), "0.0011");
        assert_eq!(first.coarse_totals().unwrap().cost().unwrap(), paid);
        let weighed = first.weighed_by(&CoarseTotals { places: vec![9_000], times: vec![9_000] });
        assert_eq!(weighed.hash().unwrap(), first.hash().unwrap());

        let earlier = self::presence(&plain, &[40_000, 1_000, 150]);
        let later = policy.outline("presence", plain.period, Some(&earlier)).unwrap();
        assert_eq!(later.hash().unwrap(), second.hash().unwrap());
    }

    #[test]
    fn hidden_cells_are_weighed_by_the_margins_of_published_ones() {
        let (first, _) = plans();
        // Weekday and weekend of the first hour, and the weekday of the second: its weekend had about 500 people.
        let earlier = presence(&first, &[40_000, 10_000, 2_000]);
        let second = policy().outline("presence", first.period, Some(&earlier)).unwrap();
        let weights = second.marginals().next().unwrap().1.weights.clone().unwrap();
        let [found, expected] = [weights.relative(3), Weights::of_people(500)];
        assert!(found.alpha().abs_diff(expected.alpha()) < 20, "{found:?} {expected:?}");
    }

    #[test]
    fn tables_that_share_a_person_weigh_all_cells_alike() {
        let (policy, period) = (policy(), "2026-10".parse().unwrap());
        let (first, _) = plans();
        let earlier = presence(&first, &[40_000]);
        let plan = policy.outline("web_audience", period, Some(&earlier)).unwrap();
        let [sites, categories] = &plan.families[..] else { unreachable!() };
        let clipped = |it: &&Marginal| it.weights.as_ref().is_some_and(|it| it.cells.is_empty());
        assert_eq!(sites.marginals.iter().filter(clipped).count(), 8, "four by site, four twins");
        assert_eq!(sites.quality.as_ref().unwrap().weighed_by, None);
        // Nobody has more categories than there are.
        assert!(categories.marginals.iter().all(|it| it.weights.is_none()));
        assert_eq!(kept(View::Visit, 24), (CellLimit::new(24).unwrap(), false));
        assert_eq!(kept(View::Visit, 1 << 40), (CellLimit::new(KEPT).unwrap(), true));
        assert_eq!(kept(View::StaySite, 1 << 40), (CellLimit::MAX, true));
    }

    #[test]
    fn a_clipped_plan_costs_what_the_policy_says_and_is_another_plan() {
        let (first, second) = plans();
        assert_eq!(first.cost().unwrap(), second.cost().unwrap());
        assert_ne!(first.hash().unwrap(), second.hash().unwrap());
        assert!(untied(&second.families).is_none());
        let text = second.canonical().unwrap();
        assert!(text.len() < 8_000 && text.contains("digest"), "{text}");
    }

    #[test]
    fn what_is_told_of_a_family_costs_what_the_policy_says_and_visibility_where_rows_are_by_site() {
        let policy = policy();
        let families = policy.products.iter().flat_map(|it| &it.families);
        let told: Vec<_> =
            families.filter_map(|it| Some((&it.rows, it.quality.as_ref()?))).collect();
        assert!(told.len() > 3);
        for (rows, quality) in told {
            let is_web = rows == &[Dimension::Site];
            assert_eq!(quality.visibility_rho.is_some(), is_web, "{rows:?}");
            let nano: Vec<u64> =
                quality.cells_rho.into_iter().chain(quality.shares()).map(Rho::nano).collect();
            let whole = quality.cost().unwrap().rho.nano();
            assert_eq!(quality.gate_rho.nano() + nano.iter().sum::<u64>(), whole, "{rows:?}");
            if is_web {
                assert_eq!((whole, &nano[..]), (800_000, &[480_000, 80_000, 80_000, 80_000][..]));
            }
        }
    }
}
