//! The state of the instance as gauges, made anew for each scrape from [`Status`], which counts neither people nor rows.
//!
//! Labels are classes, states, roles and months; never a partner, a user or a folder.

use engine::status::{DayState, Ending, PeriodBudget, RunState, Status, Who};
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::registry::Registry;
use vault::keys::life::KeyState;

use super::Ratio;

const DAY_SECONDS: i64 = 86_400;

type Labels = Vec<(&'static str, String)>;

/// The gauges of a status; without one, only the gauge that says so.
pub fn gauges(status: Option<&Status>, endings: &[Ending]) -> Registry {
    let mut all = Gauges(Registry::with_prefix("quorate"));
    all.one("status_readable", "1 if the state of the instance could be read", status.is_some());
    if let Some(status) = status {
        all.data(status);
        all.runs(status);
        all.resources(status);
        let by_kind = Ending::KINDS.map(|kind| {
            (vec![label("kind", kind)], endings.iter().filter(|ending| ending.kind == kind).count())
        });
        all.each("endings", "What must be renewed within a month, by kind", by_kind);
    }
    all.0
}

struct Gauges(Registry);

impl Gauges {
    fn data(&mut self, status: &Status) {
        let days = status.classes.iter().flat_map(|class| {
            DayState::ALL.map(|it| {
                (vec![label("class", class.class), label("state", it.name())], class.with(it).len())
            })
        });
        self.each("day_states", "Days of data by class and state", days);
        let lags = status.classes.iter().filter_map(|it| {
            Some((vec![label("class", it.class)], i64::from(it.lag_days?) * DAY_SECONDS))
        });
        self.each("data_lag_seconds", "Whole days from the newest loaded day to today", lags);
        if let Some(it) = status.objections {
            self.one("optout_lag_seconds", "Age of the newest loaded opt-out list", it.lag_seconds);
        }
        let about = "Deliveries that the last run could not load";
        self.one("deliveries_refused", about, status.refused.len());
        let about = "Folders that the last run found without a completeness marker";
        self.one("deliveries_incomplete", about, status.incomplete.len());
    }

    fn runs(&mut self, status: &Status) {
        let state = status.last_run.map(|it| it.state);
        let states = RunState::ALL.map(|it| (vec![label("state", it.name())], state == Some(it)));
        self.each("run_state", "1 for the state of the last run", states);
        if let Some(it) = status.last_run {
            let about = "When the last run began";
            self.one("run_start_timestamp_seconds", about, it.started.as_second());
        }
        if let Some(it) = status.last_success {
            let about = "When the last run without a failed step ended";
            self.one("run_success_timestamp_seconds", about, it.as_second());
        }
        let waiting = Who::ALL.map(|who| {
            (
                vec![label("role", who.name())],
                status.waiting.iter().filter(|it| it.who == who).count(),
            )
        });
        self.each("waiting", "Open matters, by the role that can settle them", waiting);
        self.one("freezes", "Freezes in force", status.frozen.len());
    }

    fn resources(&mut self, status: &Status) {
        let month = |it: &PeriodBudget| vec![label("period", &it.period)];
        let left = status.budgets.iter().map(|it| (month(it), it.questions_left));
        self.each(
            "budget_questions_left",
            "Counts at the default accuracy that the reserve pays for",
            left,
        );
        let spent = Family::<Labels, Ratio>::default();
        for it in &status.budgets {
            let [part, cap] = [&it.rho_spent, &it.rho_cap].map(|it| it.parse().unwrap_or(f64::NAN));
            spent.get_or_create(&month(it)).set(part / cap);
        }
        self.0.register(
            "budget_spent_ratio",
            "Share of the month's cap on rho that is spent",
            spent,
        );
        self.one("disk_free_bytes", "Free space on the vault's disk", status.disk.free_bytes);
        self.one("disk_size_bytes", "Size of the vault's disk", status.disk.size_bytes);
        self.one("vault_bytes", "Size of the vault, in whole megabytes", status.disk.vault_bytes);
        let live = status.keys.iter().filter(|it| it.state == KeyState::Live).count();
        self.one("keys_live", "Months whose pseudonym key exists", live);
    }

    fn one(&mut self, name: &str, about: &str, value: impl TryInto<i64>) {
        let gauge: Gauge = Gauge::default();
        gauge.set(value.try_into().unwrap_or(i64::MAX));
        self.0.register(name, about, gauge);
    }

    fn each<T: TryInto<i64>>(
        &mut self,
        name: &str,
        about: &str,
        values: impl IntoIterator<Item = (Labels, T)>,
    ) {
        let family = Family::<Labels, Gauge>::default();
        for (labels, value) in values {
            family.get_or_create(&labels).set(value.try_into().unwrap_or(i64::MAX));
        }
        self.0.register(name, about, family);
    }
}

fn label(name: &'static str, value: &str) -> (&'static str, String) {
    (name, value.to_owned())
}
