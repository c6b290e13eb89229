//! Fills a simulated data folder with months of national size, for `bench/year.py`.
//!
//! `year DATA MONTH...` takes the first release of each product as a pattern, and publishes its tables for each month
//! with made-up figures; the daily series gets a release for each day. Nobody is counted, so it takes minutes, not days.

use std::collections::BTreeMap;
use std::error::Error;

use engine::publish::{self, Draft};
use jiff::civil::Date;
use ledger::disk::Machine;
use ledger::{ChargeRequest, Ledger, PlanHash, State};
use planning::policy::Policy;
use privacy::Budget;
use publication::dimension::{Codes, Dimension};
use publication::grid::Grid;
use publication::{
    ALL, Estimate, Metrics, Missing, Outages, Period, Publication, Row, Shares, Sheet, Weighted,
    WeightedRow,
};
use vault::clock::{Clock, SystemClock};
use vault::instance::Instance;

type Result<T> = std::result::Result<T, Box<dyn Error>>;

/// The most figures of a monthly table, and of one day of the series: together about 370,000 a month.
const OF_TABLE: usize = 4_000;
const OF_DAY: usize = 5_000;

fn main() -> Result<()> {
    let mut arguments = std::env::args().skip(1);
    let instance = Instance::open(arguments.next().ok_or("usage: year DATA MONTH...")?.as_ref())?;
    if !instance.config.synthetic {
        return Err("made-up figures go only into a folder with `synthetic = true`".into());
    }
    let (policy, mut ledger) =
        (Policy::read(&instance)?, engine::run::hold_ledger(&instance, &|| ())?);
    let mut patterns = BTreeMap::new();
    for charged in ledger.history().charges() {
        if let State::Published(release) = charged.state
            && !charged.charge.subject.is_question()
        {
            patterns.entry(charged.charge.subject.to_string()).or_insert(release.release);
        }
    }
    for month in arguments {
        let month: Period = month.parse()?;
        for (product, id) in &patterns {
            let (pattern, plan) = (
                Publication::read(&instance.releases_dir().join(id))?,
                policy.outline(product, month, None)?,
            );
            let days: Vec<Date> = month.days().collect();
            for days in days.chunks(if plan.is_series() { 1 } else { days.len() }) {
                release(&instance, &mut ledger, &plan, pattern.clone(), days)?;
            }
        }
    }
    Ok(())
}

fn release(
    instance: &Instance,
    ledger: &mut Ledger,
    plan: &planning::plan::PrivatePlan,
    pattern: Publication,
    days: &[Date],
) -> Result<()> {
    let Publication { mut manifest, mut sheet, .. } = pattern;
    let now = SystemClock.now().strftime("%Y-%m-%dT%H:%M:00Z").to_string();
    let hash = PlanHash(plan.hash()?);
    manifest.period = plan.period.to_string();
    manifest.snapshot = vault::about_days(plan.view, days.iter().copied());
    manifest.days_loaded = manifest.days().map(|it| it.loaded);
    let request = ChargeRequest {
        plan: hash,
        subject: plan.subject.clone(),
        period: manifest.period.clone(),
        snapshot: manifest.snapshot.clone(),
        partner: "public".to_owned(),
        cost: Budget { rho: "0.000001".parse()?, ..Budget::ZERO },
        caps: Budget { rho: "0.05".parse()?, delta: "1e-10".parse()? },
        strata: None,
    };
    let day = days.first().filter(|_| plan.is_series());
    let charge = match day {
        Some(day) => {
            ledger
                .charge_days(request, [day.day().unsigned_abs()].into(), &now)?
                .open_days(&hash)?
                .0
        }
        None => ledger.charge(request, &now)?.open(&hash)?,
    };
    manifest.id = format!("{}-{}-{charge}", plan.subject, plan.period);
    manifest.files.clear();
    manifest.marginals.retain(|it| it.cells_in_code_list > 0 && !it.name.contains("_other_in_"));

    let other_days = plan.period.days().filter(|it| !days.contains(it)).map(|it| it.to_string());
    sheet.missing = Missing([(Dimension::Day, other_days.collect())].into());
    (sheet.rows, sheet.outages) = (Vec::new(), Outages::default());
    let mut grid = Grid::default();
    for table in &mut manifest.marginals {
        let by =
            table.absent.as_ref().ok_or("the policy must list only published cells")?.by.clone();
        let rows = made_up(&sheet, &table.name, &by, &plan.codes, day);
        table.cells_released = rows.len().try_into()?;
        sheet.rows.extend(rows);
        if by.iter().filter(|it| it.level().is_some()).count() < 2 {
            grid.add(&table.name, by, Vec::new(), &plan.codes);
        }
    }
    grid.describe(&sheet.missing, &mut manifest);
    manifest.note_missing(&sheet);
    manifest.cells_released = sheet.rows.len().try_into()?;

    let adults = sheet
        .rows
        .iter()
        .map(|row| WeightedRow::of((&sheet, row), [2.1, 0.01, 0.02], ALL.into(), 50));
    let weighted =
        Weighted { measures: sheet.measures.clone(), rows: adults.enumerate().collect() };
    let draft = Draft::start(&Machine, &instance.releases_dir(), &manifest.id, 0)?;
    draft.write_data(&sheet, &plan.codes, &mut manifest)?;
    draft.write(Grid::FILE, &grid.to_json()?, &mut manifest)?;
    draft.write_weighted(&sheet, &weighted, &mut manifest)?;
    let metrics = publish::metrics(plan, &sheet, &manifest);
    if !metrics.rows.is_empty() {
        draft.write(Metrics::FILE, &metrics.to_csv()?, &mut manifest)?;
    }
    ledger.publish(&charge, &manifest.id, &draft.seal(&manifest)?, &now)?;
    draft.publish(&manifest.id)?;
    Ok(())
}

/// Evenly spaced cells of a table, each with a figure.
fn made_up(
    sheet: &Sheet,
    table: &str,
    by: &[Dimension],
    codes: &Codes,
    day: Option<&Date>,
) -> Vec<Row> {
    let day = day.map(ToString::to_string);
    let list = |key: &Dimension| {
        if *key == Dimension::Day && day.is_some() {
            day.as_slice()
        } else {
            codes.list(*key).labels()
        }
    };
    let cells_of = |keys: &[Dimension]| keys.iter().map(|it| list(it).len()).product::<usize>();
    let cells = cells_of(by);
    let figures = cells.min(if day.is_some() { OF_DAY } else { OF_TABLE });
    let row = |(number, people): (usize, i64)| {
        let cell = number * cells / figures;
        let label = |key: &Dimension| match by.iter().position(|it| it == key) {
            Some(at) => list(key)[cell / cells_of(&by[at + 1..]) % list(key).len()].as_str().into(),
            None => ALL.into(),
        };
        let figure = |value: i64| {
            Some(Estimate { value, lo: value - 90, hi: value + 90, near_threshold: false })
        };
        Row {
            level: table.into(),
            labels: sheet.keys.iter().map(label).collect(),
            people: figure(people),
            sums: sheet.measures.iter().map(|_| figure(3 * people)).collect(),
            quantiles: Box::default(),
            shares: Shares::default(),
            bias: 0,
        }
    };
    (0..figures).zip((0..).map(|it: i64| 900 + it * 7_919 % 20_000)).map(row).collect()
}
