//! Near duplicates: groups of sites, and authorities, that consist almost entirely of one part. None of their cells is published.
//!
//! Suppression treats each family separately. If a site is nearly its whole category or brand, a brand nearly its
//! whole category, or a district nearly its authority, the two count the same people, and each would reveal the other's
//! suppressed cells. The decision uses only numbers that passed their gates.
//! Proof: ../release.md.

use std::collections::BTreeSet;

use privacy::derived;
use privacy::residual::CellId;
use publication::dimension::{Dimension, NOWHERE};

use super::Table;
use super::cell_index::CellIndex;
use planning::plan::{Family, Marginal, PrivatePlan};

/// The shown cells of such brands, categories and authorities, in every table that has them.
pub(super) fn cells(
    plan: &PrivatePlan,
    cell_index: &CellIndex<'_>,
    shown: &[Table],
) -> Vec<CellId> {
    use Dimension::{Brand, Category, PresentIn, PresentLad, Site};
    let levels = [(Site, Brand), (Site, Category), (Brand, Category), (PresentIn, PresentLad)];
    let mut cells: Vec<CellId> =
        levels.into_iter().flat_map(|it| of_level(plan, cell_index, shown, it)).collect();
    cells.sort_unstable();
    cells.dedup();
    cells
}

/// A table whose first rows are the values of one dimension.
struct ByValue<'all> {
    at: usize,
    shown: &'all Table,
    /// The cells of one value.
    groups: u64,
    /// Whether the last of these has all people of the value.
    has_totals: bool,
}

impl<'all> ByValue<'all> {
    fn all(plan: &PrivatePlan, shown: &'all [Table], rows: Dimension) -> Vec<Self> {
        let of = |(at, ((family, it), shown)): (usize, ((&Family, &Marginal), &'all Table))| {
            let (first, others) = family.rows.split_first()?;
            let ends_with_any = others.iter().all(|it| plan.codes.any(*it).is_some());
            (*first == rows && family.is_on_rows(it)).then(|| Self {
                at,
                shown,
                groups: (plan.cells_of(others) * plan.cells_of(&it.by)).max(1),
                has_totals: ends_with_any && it.by.is_empty(),
            })
        };
        plan.marginals().zip(shown).enumerate().filter_map(of).collect()
    }

    /// The last cell of a value.
    fn total(&self, value: u32) -> u64 {
        (u64::from(value) + 1) * self.groups - 1
    }

    /// Whether the total of a value passes the guard beside that of another table; one that failed its gate counts as its threshold.
    fn exceeds(&self, value: u32, other: &Self, theirs: u32) -> bool {
        let (own, theirs) = (self.total(value), other.total(theirs));
        let gates = [self.shown.mechanism.gate(own), other.shown.mechanism.gate(theirs)];
        let margin = derived::margin(gates[0].variance, gates[1].variance);
        let less = other.shown.people(theirs).unwrap_or(gates[1].threshold);
        // Two families clip the same people differently: a quarter more does not distinguish them.
        let less = less + other.shown.mechanism.cut() * less.div_ceil(4);
        self.shown
            .people(own)
            .is_some_and(|it| derived::share_allowed(it, less, gates[0].floor, margin))
    }

    /// The value of each shown cell, and the cell.
    fn cells(&self) -> impl Iterator<Item = (u64, u64)> {
        self.shown.cells.iter().map(|it| (it.0 / self.groups, it.0))
    }
}

/// The same for one pair of dimensions.
fn of_level(
    plan: &PrivatePlan,
    cell_index: &CellIndex<'_>,
    shown: &[Table],
    (part, whole): (Dimension, Dimension),
) -> Vec<CellId> {
    let [parts, wholes] = [part, whole].map(|it| ByValue::all(plan, shown, it));
    let [Some(of_parts), Some(of_wholes)] =
        [&parts, &wholes].map(|tables| tables.iter().find(|it| it.has_totals))
    else {
        return Vec::new();
    };
    let shown_parts: BTreeSet<u64> = parts.iter().flat_map(ByValue::cells).map(|it| it.0).collect();
    // A brand can reach beyond a category, and a district beyond an authority.
    let are_apart = |part: u32, whole: u32| {
        of_wholes.exceeds(whole, of_parts, part) || of_parts.exceeds(part, of_wholes, whole)
    };
    let doubled: BTreeSet<u64> = overlaps(plan, part, whole)
        .into_iter()
        .filter(|&(part, whole)| shown_parts.contains(&part.into()) && !are_apart(part, whole))
        .map(|it| it.1.into())
        .collect();
    let cells = wholes.iter().flat_map(|table| {
        let own = table.cells().filter(|it| doubled.contains(&it.0));
        own.map(|it| cell_index.cell(table.at, it.1))
    });
    cells.collect()
}

/// The pairs of values that have a site or a sector in common.
fn overlaps(plan: &PrivatePlan, part: Dimension, whole: Dimension) -> BTreeSet<(u32, u32)> {
    let [parts, wholes] = [part, whole].map(|it| plan.codes.list(it).positions());
    let pairs = wholes.iter().enumerate().filter_map(|(at, whole)| {
        let at = if part.is_of_sites() { at } else { plan.codes.district_of(at)?.into() };
        Some((*parts.get(at)?, *whole))
    });
    pairs.filter(|it| it.0 != NOWHERE && it.1 != NOWHERE).collect()
}

#[cfg(test)]
mod tests {
    use privacy::{Budget, CellLimit, Floor};
    use publication::View;
    use publication::dimension::Codes;
    use reference::{Geography, Site, SiteList};

    use super::*;
    use planning::plan::Mechanism;

    fn plan() -> PrivatePlan {
        let table = |name: &str, by: &[Dimension]| Marginal {
            name: name.to_owned(),
            rows: true,
            by: by.to_vec(),
            rho: "0.005".parse().unwrap(),
            delta: "1e-12".parse().unwrap(),
            weights: None,
            sums: Vec::new(),
            quantiles: None,
        };
        let family = |rows: Dimension, name: &str| Family {
            rows: vec![rows],
            limit: CellLimit::ONE,
            quality: None,
            marginals: vec![
                table(name, &[]),
                table(&format!("{name}_gender_plus"), &[Dimension::GenderPlus]),
            ],
            remainders: Vec::new(),
        };
        let site = |domain: &str, category: &str| Site {
            domain: domain.to_owned(),
            category: category.to_owned(),
            sensitive: false,
            weight: 1.0,
            label: domain.to_owned(),
        };
        let sites = vec![site("a", "News"), site("b", "News"), site("c", "Law")];
        PrivatePlan {
            subject: "web_audience".into(),
            edition: std::num::NonZeroU32::MIN,
            period: "2026-10".parse().unwrap(),
            snapshot: "test".to_owned(),
            floor: Floor::QUORUM,
            view: View::Visit,
            filters: Vec::new(),
            families: vec![
                family(Dimension::Site, "site"),
                family(Dimension::Category, "category"),
            ],
            policy_hash: String::new(),
            rules: planning::plan::Rules::default(),
            extends: None,
            tops_up: None,
            selected: None,
            codes: Codes::new(Geography::built_in(), &SiteList::of(sites), &[]),
        }
    }

    /// The tables of sites, of sites by gender, of categories, of categories by gender.
    fn check(shown: [&[(u64, u64)]; 4], expected: &[(usize, u64)]) {
        let plan = plan();
        let cost = Budget { rho: "0.005".parse().unwrap(), delta: "1e-12".parse().unwrap() };
        let mechanism = Mechanism::new(Floor::QUORUM, CellLimit::ONE, cost, None).unwrap();
        let table = |cells: &[(u64, u64)]| Table {
            factors: Vec::new(),
            mechanism: mechanism.clone(),
            cells: cells.to_vec(),
            figures: Vec::new(),
            sums: Vec::new(),
            quantiles: None,
            is_left_out: false,
        };
        let cell_index = CellIndex::new(&plan);
        let expected: Vec<CellId> = expected.iter().map(|it| cell_index.cell(it.0, it.1)).collect();
        assert_eq!(cells(&plan, &cell_index, &shown.map(table)), expected);
    }

    #[test]
    fn a_category_that_is_nearly_one_site_goes_with_all_its_groups() {
        let labels = plan().codes;
        assert_eq!(labels.list(Dimension::Category).labels(), ["Law", "News"]);
        let sites: [(u64, u64); 3] = [(0, 4_000), (1, 5_000), (2, 10_000)];
        let by_gender: [(u64, u64); 4] = [(0, 5_000), (1, 5_010), (2, 4_000), (3, 5_000)];
        let law: [(u64, u64); 2] = [(0, 10_010), (1, 9_000)];
        check([&sites, &[], &law, &by_gender], &[(2, 0), (3, 0), (3, 1)]);
        // Ten thousand more people distinguish the two.
        check([&sites, &[], &[(0, 20_000), (1, 9_000)], &by_gender], &[]);
        // A total that failed its gate is at most its threshold; a hidden site reveals nothing.
        check([&sites[..2], &[(4, 130)], &law, &by_gender], &[]);
        check([&sites[..2], &[(4, 130)], &[(0, 200), (1, 9_000)], &[(0, 130)]], &[(2, 0), (3, 0)]);
        check([&sites[..2], &[], &law, &by_gender], &[]);
    }

    #[test]
    fn an_authority_that_is_nearly_one_district_goes_with_all_its_groups() {
        use Dimension::{Category, PresentIn, PresentLad};
        let mut plan = plan();
        let sites = SiteList::built_in();
        plan.codes = Codes::new(Geography::built_in(), sites, &["ZE".to_owned()]).and_any(Category);
        assert_eq!(plan.cells_of(&[PresentLad]), 1);
        let cost = Budget { rho: "0.005".parse().unwrap(), delta: "1e-12".parse().unwrap() };
        let mechanism = Mechanism::new(Floor::QUORUM, CellLimit::ONE, cost, None).unwrap();
        // As in catchment, and as in place by web, where the last category is `any`.
        for others in [&[][..], &[Category]] {
            for (family, place) in plan.families.iter_mut().zip([PresentIn, PresentLad]) {
                family.rows = [&[place], others].concat();
            }
            let (cell_index, groups) = (CellIndex::new(&plan), plan.cells_of(others));
            let hidden = |district: u64, authority: u64| {
                let shown = [
                    vec![(2 * groups - 1, district)],
                    vec![],
                    vec![(groups - 1, authority)],
                    vec![(0, 900)],
                ];
                cells(&plan, &cell_index, &shown.map(|it| Table::drawn(mechanism.clone(), it)))
            };
            assert_eq!(
                hidden(4_507, 4_516),
                [cell_index.cell(2, groups - 1), cell_index.cell(3, 0)]
            );
            assert_eq!(hidden(4_507, 4_700), []);
            assert_eq!(hidden(4_507, 4_300), []);
        }
    }
}
