//! A series on the same disk: one charge, no day drawn twice or before its entry is safe, and no figure that changes.

use std::collections::BTreeSet;

use jiff::civil::Date;
use publication::View;
use publication::dimension::Dimension;

use super::*;
use crate::publish;
use crate::run::instalments::{Next, next};
use crate::run::published::PublishedIndex;
use measurement::count::Sealed;
use planning::plan::PrivatePlan;

/// One district by day.
fn series(codes: &Codes) -> PrivatePlan {
    let mut own = plan("daily_presence", codes);
    own.view = View::Present;
    own.codes =
        own.codes.with_days(own.period).confined(Dimension::PresentIn, &["ZE1".to_owned()].into());
    let family = &mut own.families[0];
    family.rows = vec![Dimension::PresentIn, Dimension::Day];
    family.limit = family.cells_of_series(own.period).unwrap();
    family.marginals.truncate(1);
    family.marginals[0].rows = true;
    own
}

/// The days that were drawn, with whether their entry would have survived a loss of power then.
type Drawn = Vec<(BTreeSet<u8>, bool)>;

/// Notes the days of a night when the first of their noise is drawn.
struct Noted<'own> {
    disk: &'own SimulatedDisk,
    days: Option<BTreeSet<u8>>,
    drawn: &'own mut Drawn,
    source: SeededEntropy,
}

impl Entropy for Noted<'_> {
    fn next_u64(&mut self) -> Result<u64, EntropyFailed> {
        if let Some(days) = self.days.take() {
            let surviving = self.disk.surviving(&entries()).unwrap_or_default();
            let named = format!("\"days\":{}", serde_json::to_string(&days).unwrap());
            self.drawn.push((days, String::from_utf8_lossy(&surviving).contains(&named)));
        }
        self.source.next_u64()
    }
}

/// One night on which these days are sealed; `None` if it did not end with a release.
fn night(
    world: &World<'_>,
    plan: &PrivatePlan,
    sealed: &[i8],
    drawn: &mut Drawn,
) -> Option<Publication> {
    let ledger = world.open_to_release().ok()?;
    let sealed: Vec<Date> = sealed.iter().map(|it| Date::new(2026, 10, *it).unwrap()).collect();
    let index = PublishedIndex {
        disk: &world.disk,
        releases: Path::new(FOLDERS[0]),
        history: ledger.history(),
    };
    let growth = match next(&index, (plan, false), &sealed).ok()? {
        Next::Grow(growth) => growth,
        Next::Stands(publication) => return Some(*publication),
    };
    let source = SeededEntropy::new(u64::try_from(drawn.len()).unwrap());
    let mut entropy = Noted { disk: &world.disk, days: Some(growth.days.clone()), drawn, source };
    // Every day has people, so that a draw of another day would be published.
    let count = |_: &PrivatePlan, _| Ok(Some(Sealed::of(vec![vec![9_000; 31]])));
    let mut executor = world.executor(ledger, FOLDERS[0], &mut entropy);
    executor
        .release_days((plan.clone(), Some(&growth)), request(plan), count, None)
        .ok()
        .map(|it| it.publication)
}

/// The published people of each day.
fn figures(release: &Publication) -> BTreeMap<u8, i64> {
    (1..).zip(&release.sheet.rows).filter_map(|(day, row)| Some((day, row.people?.value))).collect()
}

#[test]
fn a_series_grows_under_one_charge_and_takes_a_late_day() {
    let codes = codes();
    let (world, plan, mut drawn) = (World::new(1, &codes), series(&codes), Drawn::new());
    let nights = [&[1][..], &[1, 3], &[1, 3], &[1, 2, 3]];
    let [first, second, again, late] =
        nights.map(|it| night(&world, &plan, it, &mut drawn).unwrap());
    assert_eq!((&second.manifest, drawn.len()), (&again.manifest, 3));
    let statuses: Vec<&str> =
        second.sheet.rows[..4].iter().map(|it| second.sheet.status(it)).collect();
    assert_eq!(statuses, ["A", "[x]", "A", "[x]"]);
    let facts = |it: &Publication| {
        (it.manifest.snapshot.clone(), it.manifest.rho.clone(), it.manifest.cells_missing)
    };
    assert_eq!(facts(&first), ("stays 1".to_owned(), "0.005".to_owned(), 30));
    assert_eq!(facts(&late), ("stays 1-3".to_owned(), "0".to_owned(), 28));
    assert_eq!((late.manifest.cost()[0], late.manifest.cells_released), ("0.005", 3));
    // σ² = 31 / (2 · 0.005).
    assert!((late.manifest.marginals[0].sigma - 55.678).abs() < 0.001);
}

#[test]
fn a_series_on_a_disk_that_fills_at_any_step_loses_no_day() {
    let codes = codes();
    let (plan, calm) = (series(&codes), World::new(0, &codes));
    night(&calm, &plan, &[1], &mut Drawn::new()).unwrap();
    for step in 0..calm.disk.steps() {
        let (world, mut drawn) = (World::new(0, &codes), Drawn::new());
        world.disk.restart(Some(full_from(step)));
        night(&world, &plan, &[1], &mut drawn);
        world.disk.restart(None);
        let last = night(&world, &plan, &[1, 2], &mut drawn).unwrap();
        assert_eq!(figures(&last).into_keys().collect::<Vec<_>>(), [1, 2], "step {step}");
        assert_eq!(world.open().unwrap().history().spent(PERIOD), plan.cost().unwrap());
    }
}

#[test]
fn a_crash_at_any_step_of_two_nights_draws_no_day_twice() {
    let codes = codes();
    let plan = series(&codes);
    let live = |world: &World<'_>, drawn: &mut Drawn| {
        drop(night(world, &plan, &[1], drawn).and_then(|_| night(world, &plan, &[1, 2], drawn)));
    };
    let calm = World::new(0, &codes);
    live(&calm, &mut Drawn::new());
    let mut losses = BTreeSet::new();
    for (step, fault) in (0..calm.disk.steps()).flat_map(|step| FAULTS.map(|fault| (step, fault))) {
        for power in [Power::Stays, Power::Lost] {
            let at = format!("killed at step {step}, {fault:?}, {power:?}");
            let (world, mut drawn) =
                (World::new(u64::try_from(step).unwrap(), &codes), Drawn::new());
            world.disk.restart(Some(Trouble::Killed(step, fault)));
            live(&world, &mut drawn);
            world.disk.end(power);
            world.disk.restart(None);
            let last = night(&world, &plan, &[1, 2, 3], &mut drawn).expect(&at);
            let days: Vec<u8> = drawn.iter().flat_map(|it| it.0.iter().copied()).collect();
            assert!(
                days.is_sorted_by(|one, other| one < other) && drawn.iter().all(|it| it.1),
                "{at}: {drawn:?}"
            );
            let ledger = world.open().unwrap();
            assert_eq!(ledger.history().spent(PERIOD), plan.cost().unwrap(), "{at}");
            let (shown, lost) = (figures(&last), last.manifest.series.unwrap().lost);
            assert!(
                (1..=31).all(|it| shown.contains_key(&it) == (it <= 3 && !lost.contains(&it))),
                "{at}"
            );
            for charged in ledger.history().charges() {
                let State::Published(it) = charged.state else { continue };
                let earlier = publish::read(
                    &world.disk,
                    &Path::new(FOLDERS[0]).join(it.release),
                    &it.manifest_hash,
                );
                assert!(
                    figures(&earlier.unwrap()).iter().all(|it| shown.get(it.0) == Some(it.1)),
                    "{at}"
                );
            }
            losses.insert(lost);
        }
    }
    assert_eq!(losses, [vec![], vec![1], vec![2]].into());
}
