//! Near duplicates: groups of sites, and authorities, that consist almost entirely of one part. None of their cells is published.
//!
//! Suppression treats each family separately. If a site is nearly its whole category or brand, a brand nearly its
//! whole category, or a district nearly its authority, the two count the same people, and each would reveal the other's
//! suppressed cells.
//! Proof: ../../release.md.

use std::collections::BTreeSet;

use privacy::residual::CellId;
use publication::dimension::Dimension::{self, Brand, Category, PresentIn, PresentLad, Site};
use publication::dimension::NOWHERE;

use super::guard::{Drawn, Guard};
use planning::plan::PrivatePlan;

pub(in crate::release) struct NearDuplicates<'all>(pub(in crate::release) &'all Drawn<'all>);

impl Guard for NearDuplicates<'_> {
    /// The shown cells of such brands, owners, categories and authorities, in every table that has them.
    fn at_once(&self) -> Vec<CellId> {
        let levels = [(Site, Brand), (Site, Category), (Brand, Category), (PresentIn, PresentLad)];
        let of_owners = Dimension::OWNER
            .into_iter()
            .flat_map(|owner| [(Site, owner), (Brand, owner), (owner, Category)]);
        let cells = levels
            .into_iter()
            .chain(of_owners)
            .flat_map(|it| self.of_level(it).unwrap_or_default());
        cells.filter(|it| !self.0.judge.is_noisy([*it], [])).collect()
    }
}

/// A table whose first rows are the values of one dimension.
struct ByValue {
    at: usize,
    /// The cells of one value.
    groups: u64,
    /// Whether the last of these has all people of the value.
    has_totals: bool,
}

impl NearDuplicates<'_> {
    fn tables(&self, rows: Dimension) -> Vec<ByValue> {
        let plan = self.0.index.plan;
        let tables = plan.marginals().enumerate().filter_map(|(at, (family, it))| {
            let (first, others) = family.rows.split_first()?;
            let ends_with_any = others.iter().all(|it| plan.codes.any(*it).is_some());
            (*first == rows && family.is_on_rows(it)).then(|| ByValue {
                at,
                groups: (plan.cells_of(others) * plan.cells_of(&it.by)).max(1),
                has_totals: ends_with_any && it.by.is_empty(),
            })
        });
        tables.collect()
    }

    /// The value of each shown cell of some tables, and the cell.
    fn cells(&self, tables: &[ByValue]) -> Vec<(u64, CellId)> {
        let shown = tables.iter().flat_map(|it| self.0.shown(it.at).map(|id| (it.groups, id)));
        shown.map(|(groups, id)| (self.0.index.place(id).1 / groups, id)).collect()
    }

    fn of_level(&self, (part, whole): (Dimension, Dimension)) -> Option<Vec<CellId>> {
        let (drawn, [parts, wholes]) = (self.0, [part, whole].map(|it| self.tables(it)));
        let [of_parts, of_wholes] = [&parts, &wholes].map(|it| it.iter().find(|it| it.has_totals));
        let (of_parts, of_wholes) = (of_parts?, of_wholes?);
        let total =
            |of: &ByValue, at: u32| drawn.index.cell(of.at, (u64::from(at) + 1) * of.groups - 1);
        // Two families clip the same people differently: a quarter more does not distinguish them.
        let exceeds = |one, other| drawn.exceeds(one, other, |it| it.div_ceil(4));
        let shown: BTreeSet<u64> = self.cells(&parts).into_iter().map(|it| it.0).collect();
        // A brand can reach beyond a category, and a district beyond an authority.
        let doubled = overlaps(drawn.index.plan, part, whole).into_iter().filter(|it| {
            let (part, whole) = (total(of_parts, it.0), total(of_wholes, it.1));
            shown.contains(&it.0.into()) && !exceeds(whole, part) && !exceeds(part, whole)
        });
        let doubled: BTreeSet<u64> = doubled.map(|it| it.1.into()).collect();
        Some(
            self.cells(&wholes)
                .into_iter()
                .filter(|it| doubled.contains(&it.0))
                .map(|it| it.1)
                .collect(),
        )
    }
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
    use crate::release::Table;
    use crate::release::structure::cell_index::CellIndex;
    use planning::plan::{Family, Marginal, Mechanism};

    fn cells(index: &CellIndex<'_>, shown: &[Table]) -> Vec<CellId> {
        NearDuplicates(&Drawn::new(index, shown, None)).at_once()
    }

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
        let table = |cells: &[(u64, u64)]| Table::drawn(mechanism.clone(), cells.to_vec());
        let cell_index = CellIndex::new(&plan);
        let expected: Vec<CellId> = expected.iter().map(|it| cell_index.cell(it.0, it.1)).collect();
        assert_eq!(cells(&cell_index, &shown.map(table)), expected);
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
                cells(&cell_index, &shown.map(|it| Table::drawn(mechanism.clone(), it)))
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
