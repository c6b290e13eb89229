//! Applies the corrections that leave no doubt: new versions of a day's files, in the folder that sealed the day.
//!
//! Other further files stay in the vault's manifest, where they hold their month back until the operator decides.

use std::collections::BTreeSet;
use std::path::PathBuf;

use engine::run::{Run, Series, priced};
use engine::status::{Release, ReleaseState};
use error::Result;
use ingest::{Delivery, IngestReport};
use jiff::civil::Date;
use publication::Period;
use vault::Vault;

use super::load::name;
use super::{Night, Step};

/// The days of a month that a run has changed after they were sealed.
#[derive(Default)]
pub(super) struct Changed {
    events: BTreeSet<Date>,
    web: BTreeSet<Date>,
}

impl Night<'_> {
    pub(super) fn note_change(&mut self, class: &str, day: Date) {
        let changed = self.changed.entry(Period::of(day)).or_default();
        if class == "web" { &mut changed.web } else { &mut changed.events }.insert(day);
    }

    /// Says what it would cost to correct the releases that were made before their days changed. It corrects none.
    pub(super) fn price_corrections(&mut self, run: &Run<'_>, releases: &[Release]) {
        for (month, changed) in std::mem::take(&mut self.changed) {
            self.step("correction", |night| {
                let mut notes = Vec::new();
                for release in releases.iter().filter(|release| release.period == month.to_string())
                {
                    notes.extend(correction_of(run, release, month, &changed)?);
                }
                let what = format!("{month} was released before its days changed");
                Ok((!notes.is_empty()).then(|| Step { notes, ..night.did(what) }))
            });
        }
    }

    /// Remembers which days a folder has sealed.
    pub(super) fn note_origins(&mut self, folder: &str, reports: &[IngestReport]) {
        for (class, table) in [("events", "presence"), ("web", "visit")] {
            let days = reports.iter().filter_map(|it| it.days_sealed.get(table)).flatten();
            let days = days.filter_map(|it| Some((it.parse().ok()?, folder.to_owned())));
            self.journal.origins.entry(class.to_owned()).or_default().extend(days);
        }
    }

    /// Replaces each day whose folder has new versions of its files; `lists` are the files of the newest opt-out list.
    pub(super) fn correct(&mut self, deliveries: &[Delivery], lists: &[PathBuf]) {
        // The other steps report a vault that cannot be read.
        let Ok(vault) = Vault::open(self.instance) else { return };
        for days in self.journal.origins.values_mut() {
            days.retain(|day, _| {
                vault.manifest().periods.contains_key(&Period::of(*day).to_string())
            });
        }
        let days: BTreeSet<(&str, Date)> = vault.further().map(|it| (it.0, it.1.day)).collect();
        for (class, day) in days {
            let origin = self.journal.origins.get(class).and_then(|it| it.get(&day));
            let Some(delivery) = deliveries.iter().find(|it| Some(&name(&it.folder)) == origin)
            else {
                continue;
            };
            // An accepted day is read again only when its folder changes.
            let is_changed =
                self.steps.iter().any(|it| it.what.starts_with(&name(&delivery.folder)));
            if vault.accepts(class, day) && !is_changed {
                continue;
            }
            self.step("correction", |night| {
                let sources = (delivery.folder.as_path(), lists);
                let Some(report) =
                    ingest::correct(night.instance, sources, (class, day), night.clock)?
                else {
                    return Ok(None);
                };
                // The load's advice on the late rows is out of date.
                let own = vault.further().filter(|it| (it.0, it.1.day) == (class, day));
                let advice = own.map(|it| format!("replay {}", it.1.batch));
                for advice in advice.chain([format!("--replace {day}")]) {
                    let notes = night.steps.iter_mut().map(|it| &mut it.notes);
                    notes.for_each(|all| all.retain(|it| !it.contains(&advice)));
                }
                night.note_change(class, day);
                let mut notes: Vec<String> =
                    report.warnings.iter().map(|it| format!("warning: {it}")).collect();
                notes.push("figures that are already published stay as they are".to_owned());
                notes.push(format!("quality report: reports/ingest-{}.html", report.name()));
                let what = format!(
                    "{class}: replaced {day} by the new files of {}",
                    name(&delivery.folder)
                );
                Ok(Some(Step { notes, ..night.did(what) }))
            });
        }
    }
}

/// The command that corrects a product, with its price; none if it has published nothing of a changed day.
fn correction_of(
    run: &Run<'_>,
    release: &Release,
    month: Period,
    changed: &Changed,
) -> Result<Option<String>> {
    let name = release.product;
    let Ok(listed) = run.policy.product(name) else { return Ok(None) };
    let view = listed.product.view;
    let reads_events = view.is_of_stays() || view.is_of_presence();
    let events = changed.events.iter().filter(|_| reads_events);
    let days: BTreeSet<Date> =
        events.chain(changed.web.iter().filter(|_| view.is_of_web())).copied().collect();
    let is_outdated = match Series::of(&*run.history()?, name, month) {
        Some(series) if listed.product.is_series() => {
            series.undrawn(days.iter().copied()).len() < days.len()
        }
        _ => !days.is_empty() && matches!(release.state, ReleaseState::Published { .. }),
    };
    if !is_outdated {
        return Ok(None);
    }
    let policy = priced((run.instance, run.policy, &*run.history()?), month, Some(name))?;
    let rho = policy.product(name)?.cost().unwrap_or_default().rho;
    Ok(Some(format!(
        "`quorate release run {name} --period {month} --correct --reason TEXT` pays up to rho {rho}"
    )))
}
