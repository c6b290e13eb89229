//! No mix of a release's figures tells a hidden group better than the floor allows.

use std::sync::Arc;

use planning::plan::{PrivatePlan, Subtraction, Sum};
use privacy::{AmountClass, CellLimit, Rho, SeededEntropy};
use publication::Measure;
use publication::dimension::Dimension::{self, Area, Day, DayType, Daypart, Hour};
use publication::pools::{Pools, ReleasePools};
use tempfile::TempDir;

use crate::count::{Counts, Sealed};
use crate::release::suppression::suppress::tests::products::plans;
use crate::release::tests::receipt;
use crate::release::{Released, release};

/// The price of a count with this noise.
fn price(sigma: u64) -> Rho {
    Rho::from_nano(500_000_000 / sigma.pow(2)).unwrap()
}

/// A product in which nobody is clipped, and whose people and sums all have the price of this noise.
fn product(name: &str, coverage: &[&str], sigma: u64, days: [u32; 2]) -> PrivatePlan {
    let mut plan = plans(coverage).into_iter().find(|plan| plan.subject.name() == name).unwrap();
    plan.rules.subtraction = Subtraction::RangeOrNoise;
    for family in &mut plan.families {
        (family.limit, family.quality) = (CellLimit::ONE, None);
        let days = if family.rows.contains(&DayType) { days } else { [days.iter().sum(), 0] };
        for table in &mut family.marginals {
            (table.rho, table.weights) = (price(sigma), None);
            for sum in &mut table.sums {
                (sum.rho, sum.days) = (price(sigma), sum.days.and(Some(days)));
                sum.cap = sum.cap.and(Some(days[0].into()));
                sum.most = Some(1);
            }
        }
    }
    plan
}

/// Releases so many people by table and cell; each has one unit of a clipped sum, and all days of a capped one.
fn released(plan: &PrivatePlan, people_in: impl Fn(usize, u64) -> u32) -> Released {
    let tables = plan.marginals().enumerate().map(|(at, (family, table))| {
        let people: Vec<u32> =
            (0..plan.cells(family, table)).map(|cell| people_in(at, cell)).collect();
        let sums = table.sums.iter().map(|sum| {
            let each = sum.cap.unwrap_or(1);
            let mut amounts: Vec<u64> =
                people.iter().map(|count| each * u64::from(*count)).collect();
            if sum.cap.is_none() {
                amounts.push(amounts.iter().sum());
                amounts.resize(amounts.len() * AmountClass::COUNT, 0);
            }
            amounts
        });
        Counts::with_sums(people.clone(), sums.collect())
    });
    let (root, sealed) = (TempDir::new().unwrap(), Sealed::of_tables(tables.collect()));
    let receipt = receipt(&root, plan, plan.hash().unwrap());
    release(plan.clone(), sealed, receipt, &mut SeededEntropy::new(3)).unwrap()
}

#[test]
fn people_and_headcounts_beside_pools_have_the_noise_of_the_floor_together() {
    const PEOPLE: u32 = 9_000;
    const DAYS: u32 = 4;
    let mut plan = product("commuting", &["B", "CV", "DY", "WS", "WV"], 50, [DAYS, 0]);
    let (mut pooled, mut pools) = (plan.families[0].clone(), ReleasePools::default());
    pooled.rows = vec![Dimension::NightHome, Dimension::Workplace];
    pooled.marginals[0].name = "pooled".to_owned();
    let without_places = Pools::new(pooled.rows[0], pooled.rows[1], false, Vec::new());
    pools.tables.insert("pooled".to_owned(), Arc::new(without_places));
    plan.families.push(pooled);
    plan.codes = plan.codes.with_pools(pools);

    // With a cap, commuters are drawn for each cell. Without one they are derived from its people.
    let rows =
        Sum { measure: Measure::Rows, cap: Some(1), most: Some(1), rho: price(5), days: None };
    let (cap, days) = (Some(DAYS.into()), Some([DAYS, 0]));
    let average = Sum { measure: Measure::AverageDay, cap, days, ..rows };
    let both = [rows, average];
    for (sigma, sums) in [(50, &both[..1]), (100, &both[..1]), (60, &both[1..]), (400, &both[..])] {
        let table = &mut plan.families[0].marginals[0];
        (table.rho, table.sums) = (price(sigma), sums.to_vec());
        let table = &released(&plan, |_, _| PEOPLE).tables[0];
        assert!(table.cells.len() >= 300, "{}", table.cells.len());
        // From what was drawn, and not from what the release states.
        let precision = |values: &[u64], head: u32| {
            let error = |value: &u64| {
                f64::from(u32::try_from(*value).unwrap()) / f64::from(head) - f64::from(PEOPLE)
            };
            values.iter().map(|_| 1.0).sum::<f64>()
                / values.iter().map(|value| error(value).powi(2)).sum::<f64>()
        };
        let people: Vec<u64> = table.cells.iter().map(|(_, people)| *people).collect();
        let of_sums = table
            .sums
            .iter()
            .map(|sum| precision(&sum.values, if sum.measure == Measure::Rows { 1 } else { DAYS }));
        let together = (precision(&people, 1) + of_sums.sum::<f64>()).powf(-0.5);
        assert!((46.0..54.0).contains(&together), "people with a noise of {sigma}: {together}");
    }
}

#[test]
fn the_audit_adds_what_headcounts_tell_to_what_people_do() {
    let mut plan = product("footfall_profiles", &["HX"], 20, [1, 0]);
    plan.families.truncate(1);
    plan.families[0].marginals.truncate(3);
    // A district of 12,020 by gender, and by age with 20 people in the last band.
    let cells: [&[u32]; 3] =
        [&[12_020], &[6_010; 2], &[2_000, 2_000, 2_000, 2_000, 2_000, 2_000, 20]];
    let people_in = |table: usize, cell: u64| {
        cells[table].get(usize::try_from(cell).unwrap()).copied().unwrap_or(0)
    };
    let mut outcomes = Vec::new();
    for (of_people, of_rows) in
        [(20, 5), (20, 20), (20, 500), (25, 18), (30, 30), (90, 10), (90, 20)]
    {
        for table in &mut plan.families[0].marginals {
            table.rho = price(of_people);
            table.sums.iter_mut().for_each(|sum| sum.rho = price(of_rows));
        }
        let made = released(&plan, people_in);
        let [total, gender, age] = [0, 1, 2].map(|at| {
            let table = &made.tables[at];
            let of_sums: f64 = table.sums.iter().map(|sum| sum.sigma.powi(-2)).sum();
            (table.mechanism.ordinary().variance.to_f64().recip() + of_sums).recip()
        });
        let error = ((total.recip() + (2.0 * gender).recip()).recip() + 6.0 * age).sqrt();
        let is_left_alone = made.tables[2].cells.len() == 6;
        assert_eq!(is_left_alone, error > 50.0, "{of_people} and {of_rows}: {error}");
        assert!(!is_left_alone || made.left_alone.unwrap() <= error);
        outcomes.push(is_left_alone);
    }
    assert!(outcomes.contains(&true) && outcomes.contains(&false));
}

#[test]
fn an_average_day_gives_no_hidden_date_away() {
    let shown = |sigma, dates: &[u32], different: u32| {
        let plan = product("footfall", &["HX"], sigma, [dates.len().try_into().unwrap(), 0]);
        assert!(plan.families[1].rows.ends_with(&[Day]));
        let people_in = |table, cell: u64| match table {
            0 if cell == 0 => different,
            1 => dates.get(usize::try_from(cell).unwrap()).copied().unwrap_or(0),
            _ => 0,
        };
        released(&plan, people_in).tables[1].cells.len()
    };
    assert_eq!(shown(10, &[900, 800, 700], 900), 3);
    assert_eq!(shown(10, &[900, 800, 20], 900), 1);
    assert_eq!(shown(32, &[900, 800, 20], 900), 1, "people alone would have enough noise");
    assert_eq!(shown(45, &[900, 800, 20], 900), 2, "noise protects it");
    assert_eq!(shown(5, &[200, 45, 45, 45, 45, 45], 425), 1, "the hidden dates hold a quorum");
}

#[test]
fn an_average_free_day_gives_no_date_away_in_any_calendar() {
    use jiff::civil::Date;
    use reference::{Calendar, Country, Geography, Locale, SiteList};

    let mut plan = product("footfall", &["HX"], 10, [0, 3]);
    plan.families[0].rows.push(DayType);
    for sum in &mut plan.families[0].marginals[0].sums {
        sum.days = sum.days.and(Some([0, 3]));
    }
    let dates: Vec<Date> = plan.period.days().collect();
    let tuesdays =
        dates.iter().copied().filter(|day| day.weekday() == jiff::civil::Weekday::Tuesday);
    for calendar in
        [Country::named("BD").unwrap().calendar(), Calendar::default().with_holidays(tuesdays)]
    {
        let is_free_only_here =
            |day: Date| calendar.is_free(day) && !Calendar::default().is_free(day);
        let loaded: Vec<u64> = (0..)
            .zip(&dates)
            .filter(|(_, day)| is_free_only_here(**day))
            .map(|(cell, _)| cell)
            .collect();
        let mut locale = Locale::default();
        locale.calendar = calendar;
        let land = Geography::clone(Geography::built_in()).with_locale(locale);
        plan.codes =
            publication::dimension::Codes::new(&land, SiteList::built_in(), &["HX".to_owned()])
                .with_days(plan.period);
        let shown = |of_dates: [u32; 3]| {
            let people_in = |table, cell: u64| match table {
                0 if cell == 1 => 900,
                1 => loaded
                    .iter()
                    .zip(of_dates)
                    .find(|(date, _)| **date == cell)
                    .map_or(0, |(_, people)| people),
                _ => 0,
            };
            released(&plan, people_in).tables[1].cells.len()
        };
        assert_eq!([shown([900, 800, 700]), shown([900, 800, 20])], [3, 1]);
    }
}

#[test]
fn the_people_of_an_hour_give_no_hidden_home_area_away() {
    let shown = |sigma, hour: u64| {
        let plan = product("present_population", &["HX", "BL"], sigma, [5, 2]);
        let dimensions: Vec<_> = plan
            .marginals()
            .map(|(family, table)| PrivatePlan::dimensions(family, table))
            .collect();
        let people_in = |table: usize, cell| {
            let value = |of| plan.position(&dimensions[table], of, cell);
            match [Dimension::PresentIn, Hour, Daypart, Area].map(value) {
                [Some(0), Some(at), None, None] if at == hour => 2_020,
                [Some(0), None, Some(2), Some(0)] => 2_000,
                [Some(0), None, Some(2), Some(1)] => 20,
                _ => 0,
            }
        };
        released(&plan, people_in).tables[1].cells.len()
    };
    // The third part of the day is counted at 13:00.
    assert_eq!([shown(20, 13), shown(20, 12), shown(70, 13)], [0, 1, 1]);
}
