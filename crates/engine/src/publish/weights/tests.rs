//! Weighted totals of small releases of one postcode area.

mod sums;

use privacy::{CellLimit, Floor};
use publication::dimension::Dimension;
use publication::{ALL, Estimate, Filter, Missing, Row, Shares, View};
use reference::{AgeBand, Gender, Geography, Level, Site, SiteList};

use super::*;
use planning::plan::Family;
use vault::population::Zone;

const RESIDENT_KEYS: [Dimension; 4] =
    [Dimension::District, Dimension::Area, Dimension::GenderPlus, Dimension::AgeBand];
const KEYS: [Dimension; 3] = [Dimension::Site, Dimension::GenderPlus, Dimension::AgeBand];
const BANDS: [&str; 7] = ["18-24", "25-34", "35-44", "45-54", "55-64", "65-74", "75+"];

fn codes() -> Codes {
    let site = |domain: &str| Site {
        domain: domain.to_owned(),
        category: "News".to_owned(),
        sensitive: false,
        weight: 1.0,
        label: String::new(),
    };
    let sites = SiteList::of(["a.example", "b.example"].map(site).to_vec());
    Codes::new(Geography::built_in(), &sites, &["SG".to_owned()])
}

fn plan() -> PrivatePlan {
    let marginals = Vec::new();
    let rows = vec![Dimension::Site];
    PrivatePlan {
        subject: "web_audience".into(),
        edition: std::num::NonZeroU32::MIN,
        period: "2026-10".parse().unwrap(),
        snapshot: "test".to_owned(),
        floor: Floor::QUORUM,
        view: View::Visit,
        filters: Vec::new(),
        families: vec![Family {
            rows,
            limit: CellLimit::ONE,
            quality: None,
            marginals,
            remainders: Vec::new(),
        }],
        policy_hash: String::new(),
        rules: planning::plan::Rules::default(),
        extends: None,
        tops_up: None,
        selected: None,
        codes: codes(),
    }
}

/// A row whose interval is nine people to each side.
fn row(level: &str, labels: &[&str], people: Option<i64>) -> Row {
    let estimate = |value| Estimate { value, lo: value - 9, hi: value + 9, near_threshold: false };
    Row {
        level: level.into(),
        labels: labels.iter().map(|&it| it.into()).collect(),
        people: people.map(estimate),
        sums: Box::default(),
        quantiles: Box::default(),
        shares: Shares::default(),
        bias: 0,
    }
}

fn sheet(keys: &[Dimension], rows: Vec<Row>) -> Sheet {
    Sheet {
        keys: keys.to_vec(),
        measures: Vec::new(),
        quantiles: None,
        shares: false,
        bias: false,
        rows,
        missing: Missing::default(),
        places: publication::PlaceErrors::default(),
        outages: publication::Outages::default(),
        allowance: None,
    }
}

/// 500 residents of the area in each band.
fn by_age() -> Vec<Row> {
    BANDS.iter().map(|it| row("area_age", &[ALL, "SG", ALL, it], Some(500))).collect()
}

/// 400 residents in each district, of which some are hidden.
fn by_district(hidden: &[&str]) -> Vec<Row> {
    let codes = codes();
    let people = |code: &str| (!hidden.contains(&code)).then_some(400);
    let all = codes.list(Dimension::District).labels().iter();
    all.map(|it| row("district", &[it, ALL, ALL, ALL], people(it))).collect()
}

fn zone((level, code): (Level, &str), groups: Vec<(Option<Gender>, Option<AgeBand>, f64)>) -> Zone {
    let land = Geography::built_in();
    let sectors: Vec<u16> =
        land.sectors_of(level, land.zone_in(level, code).unwrap()).map(|it| it.0).collect();
    let share = 1.0 / f64::from(u16::try_from(sectors.len()).unwrap());
    Zone { sectors: sectors.into_iter().map(|it| (it, share)).collect(), groups }
}

/// The area as one zone, with ten adults for each of 500 residents of a band, but of one band so many.
fn tenfold(other: AgeBand, people: f64) -> Vec<Zone> {
    let groups =
        AgeBand::ALL.map(|it| (None, Some(it), if it == other { people } else { 5_000.0 }));
    vec![zone((Level::Area, "SG"), groups.to_vec())]
}

/// Two adults for each of 400 residents of a district, but six in SG1.
fn uneven() -> Vec<Zone> {
    let codes = codes();
    let people = |code: &str| if code == "SG1" { 2_400.0 } else { 800.0 };
    let all = codes.list(Dimension::District).labels().iter();
    all.map(|it| zone((Level::District, it), vec![(None, None, people(it))])).collect()
}

/// Of residents of whom a share has no home.
fn manifest(outside: f64) -> Manifest {
    let manifest = serde_json::json!({
        "id": "residents-1", "product": "residents", "period": "2026-10", "snapshot": "", "unit": "",
        "floor": 50, "rho": "", "delta": "", "epsilon": 0.0, "epsilon_delta": 0.0, "marginals": [],
        "cells_released": 0, "cells_in_code_list": 0, "plan_hash": "", "policy_hash": "",
        "code_hash": "", "ledger_entry": "", "created": "", "files": {},
        "quality": [{
            "rows": "", "kept": 1,
            "outside": { "value": outside, "lo": outside, "hi": outside },
        }],
    });
    serde_json::from_value(manifest).unwrap()
}

fn weigher(codes: &Codes, residents: Vec<Row>, zones: Vec<Zone>, outside: f64) -> Weigher {
    let census = Census { hash: "census".to_owned(), zones };
    Weigher::new(codes, &sheet(&RESIDENT_KEYS, residents), &manifest(outside), &census)
}

/// The first row of `weighted.csv` for rows of sites, from its people to its status.
fn first(rows: Vec<Row>, residents: Vec<Row>, zones: Vec<Zone>) -> String {
    let sheet = sheet(&KEYS, rows);
    let bytes =
        weigher(&codes(), residents, zones, 0.0).weigh(&plan(), &sheet).to_csv(&sheet).unwrap();
    let text = String::from_utf8(bytes).unwrap();
    text.lines().nth(1).unwrap().split(',').collect::<Vec<_>>()[4..9].join(",")
}

/// That of 100 young visitors of a site, where the census has so many young people.
fn young(people: f64) -> String {
    let rows = vec![row("site_age", &["a.example", ALL, "18-24"], Some(100))];
    first(rows, by_age(), tenfold(AgeBand::A18To24, people))
}

#[test]
fn a_cell_counts_the_census_over_the_residents_of_its_class() {
    // 10 × 100 people; half of the interval is √((10 × 9)² + (1000 × 9 / 500)²).
    assert_eq!(young(5_000.0), "1000,908,1092,age_band,A");
}

#[test]
fn a_factor_lies_between_one_over_w_and_w() {
    assert_eq!(young(1e6), "10000,9082,10918,age_band,A");
    // Totals under the floor are hidden, and the lower end never is under it.
    assert_eq!([young(1.0), young(247.0)], ["[c],[c],[c],[c],[c]"; 2]);
    assert_eq!(young(250.0), "50,50,55,age_band,A");
    // The limit holds for each class of a mix: (6 × 10 + 100) / 7.
    let all = vec![row("site", &["a.example", ALL, ALL], Some(700))];
    let found = first(all, by_age(), tenfold(AgeBand::A18To24, 1e6));
    assert!(found.starts_with("16000,"), "{found}");
}

#[test]
fn hidden_stays_hidden_and_what_has_no_factor_is_missing() {
    let site = |people| vec![row("site", &["a.example", ALL, ALL], people)];
    let census = || tenfold(AgeBand::A18To24, 5_000.0);
    assert_eq!(first(site(None), by_age(), census()), "[c],[c],[c],[c],[c]");
    assert_eq!(first(site(Some(900)), Vec::new(), census()), "[x],[x],[x],[x],[x]");
    let elsewhere = vec![zone((Level::Area, "AL"), vec![(None, None, 9_000.0)])];
    assert_eq!(first(site(Some(900)), by_age(), elsewhere), "[x],[x],[x],[x],[x]");
}

#[test]
fn a_cell_takes_the_mix_of_its_published_parts() {
    let site = |old: i64, others: Option<i64>| {
        let people = |band: &str| if band == "75+" { Some(old) } else { others };
        let parts = BANDS.iter().map(|it| row("site_age", &["a.example", ALL, it], people(it)));
        let rows = [row("site", &["a.example", ALL, ALL], Some(700))].into_iter().chain(parts);
        first(rows.collect(), by_age(), tenfold(AgeBand::A75Plus, 40_000.0))
    };
    // 400 × 80 + 300 × 10.
    let whole = site(400, Some(50));
    assert!(whole.starts_with("35000,") && whole.ends_with(",age_band,A"), "{whole}");
    // People of hidden parts have the weight of everybody, which is 20.
    assert!(site(400, None).starts_with("38000,"), "{}", site(400, None));
}

#[test]
fn the_women_and_men_of_a_site_add_up_to_it_whatever_its_ages_are() {
    let mut weigher = weigher(&codes(), by_age(), tenfold(AgeBand::A75Plus, 20_000.0), 0.0);
    weigher.inherits_mixes = true;
    let mut random = fastrand::Rng::with_seed(1);
    for _ in 0..10 {
        let ages = BANDS.map(|_| random.i64(50..2_000));
        let all: i64 = ages.iter().sum();
        let mut rows = vec![row("site", &["a.example", ALL, ALL], Some(all))];
        rows.extend(
            [("F+", all / 3), ("M+", all - all / 3)].map(|(gender, people)| {
                row("site_gender", &["a.example", gender, ALL], Some(people))
            }),
        );
        rows.extend(
            BANDS
                .iter()
                .zip(ages)
                .map(|(band, people)| row("site_age", &["a.example", ALL, band], Some(people))),
        );
        let weighted = weigher.weigh(&plan(), &sheet(&KEYS, rows));
        let [site, genders, ages] = [0..1, 1..3, 3..10]
            .map(|rows| rows.map(|row| weighted.rows[&row].people.unwrap().value).sum::<i64>());
        assert!(
            (genders - site).abs().max((ages - site).abs()) < site / 500,
            "{site} {genders} {ages}"
        );
    }
}

#[test]
fn people_of_another_gender_are_among_the_women_and_the_men_of_the_census() {
    let residents =
        ["F+", "M+"].map(|it| row("area_gender_plus", &[ALL, "SG", it, ALL], Some(500)));
    let groups =
        Gender::ALL.into_iter().zip([3_000.0, 1_000.0, 2_000.0]).map(|it| (Some(it.0), None, it.1));
    let rows = vec![row("site_gender_plus", &["a.example", "F+", ALL], Some(100))];
    let found = first(rows, residents.to_vec(), vec![zone((Level::Area, "SG"), groups.collect())]);
    assert_eq!(found, "800,727,873,gender_plus,A");
}

/// The weight of one cell of 300 people.
fn weight(weigher: &Weigher, plan: &PrivatePlan, cell: &[(Dimension, &str)]) -> f64 {
    let (keys, labels): (Vec<Dimension>, Vec<&str>) = cell.iter().copied().unzip();
    weigher.weigh(plan, &sheet(&keys, vec![row("own", &labels, Some(300))])).weight(0).unwrap()[0]
}

fn is_near(found: f64, expected: f64) -> bool {
    (found - expected).abs() < 0.01
}

#[test]
fn a_hidden_district_has_what_its_area_leaves_over() {
    let mut residents = by_district(&["SG1"]);
    let people = 400 * i64::try_from(residents.len()).unwrap() + 200;
    residents.push(row("area", &[ALL, "SG", ALL, ALL], Some(people)));
    let found = weight(
        &weigher(&codes(), residents, uneven(), 0.0),
        &plan(),
        &[(Dimension::District, "SG1")],
    );
    assert!(is_near(found, 2_400.0 / 600.0), "{found}");
}

#[test]
fn a_place_has_the_weight_of_its_residents_by_night_and_more_that_of_its_neighbours_by_day() {
    use Dimension::{Destination, Hour, Origin, OriginActivity, PresentIn, Segment};
    let (weigher, mut plan) = (weigher(&codes(), by_district(&[]), uneven(), 0.0), plan());
    let of = |cell: &[(Dimension, &str)]| weight(&weigher, &plan, cell);
    let [night, noon] = ["3", "12"].map(|it| of(&[(PresentIn, "SG1"), (Hour, it)]));
    let [residents, workers] =
        ["resident", "worker"].map(|it| of(&[(PresentIn, "SG1"), (Segment, it)]));
    assert!(is_near(residents, 6.0) && is_near(workers, 2.0), "{residents} {workers}");
    assert!(night > 5.5 && (3.0..5.0).contains(&noon), "{night} {noon}");
    let trip = |from| of(&[(Origin, "SG1"), (Destination, "SG2"), (OriginActivity, from)]);
    assert!(is_near(trip("home"), 6.0) && (2.5..5.5).contains(&trip("work")), "{}", trip("work"));
    // A condition of a question counts as a label does.
    plan.filters = vec![Filter { dimension: Dimension::District, bins: vec!["SG1".to_owned()] }];
    assert!(is_near(weight(&weigher, &plan, &[(PresentIn, "SG2")]), 6.0));
}

#[test]
fn a_flow_has_the_weight_of_the_end_that_more_people_leave_in_the_morning() {
    let plan = PrivatePlan { view: View::Trip, ..plan() };
    let keys = [Dimension::Origin, Dimension::Destination, Dimension::Daypart];
    let rows = vec![
        row("flow", &["SG1", "SG2", ALL], Some(1_000)),
        row("flow_daypart", &["SG1", "SG2", "06-10"], Some(900)),
        row("flow_daypart", &["SG2", "SG1", "06-10"], Some(100)),
    ];
    let weighted =
        weigher(&codes(), by_district(&[]), uneven(), 0.0).weigh(&plan, &sheet(&keys, rows));
    // Nine tenths have the weight 6, and the others 2; by the whole day's share of trips from home, a little fewer.
    assert!((5.4..5.7).contains(&weighted.weight(0).unwrap()[0]), "{weighted:?}");
}

#[test]
fn customers_without_a_home_lower_the_weight_of_tables_that_count_them() {
    let all = Codes::new(Geography::built_in(), SiteList::built_in(), &[]);
    let weigher = weigher(&all, by_age(), tenfold(AgeBand::A18To24, 5_000.0), 0.2);
    let of = |cell| weight(&weigher, &plan(), &[cell]);
    let found = [of((Dimension::PresentIn, "SG1")), of((Dimension::Area, "SG"))];
    assert!(is_near(found[0], 8.0) && is_near(found[1], 10.0), "{found:?}");
}
