//! The released interface of `simulator`. Generated; never edit it.

use crate::{any, typed};

use simulator::Format as _;
const _: () = {
    fn matches(it: &simulator::Format) {
        match it {
            simulator::Format::Parquet => {}
            simulator::Format::Csv => {}
        }
    }
};
const _: () = {
    fn implements(
        it: simulator::Format,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use simulator::Progress as _;
const _: () = {
    fn fields(it: &simulator::Progress) {
        let _: &[u64] = typed(&it.done);
        let _: &[u64] = typed(&it.total);
    }
};
const _: () = {
    fn literal() -> simulator::Progress {
        simulator::Progress { done: any(), total: any() }
    }
};
const _: () = {
    fn implements(it: simulator::Progress) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use simulator::RATES as _;
const _: () = {
    fn reads() {
        let _: &[&'static [simulator::Rate]] = typed(&simulator::RATES);
    }
};

use simulator::Rate as _;
const _: () = {
    fn fields(it: &simulator::Rate) {
        let _: &[&'static str] = typed(&it.name);
        let _: &[&'static str] = typed(&it.meaning);
        let _: &[f64] = typed(&it.default);
    }
};
const _: () = {
    fn literal() -> simulator::Rate {
        simulator::Rate { name: any(), meaning: any(), default: any() }
    }
};
const _: () = {
    fn implements(it: simulator::Rate) -> impl Send + Sync {
        it
    }
};

use simulator::Rates as _;
const _: () = {
    fn fields(it: &simulator::Rates) {
        let _: &[f64] = typed(&it.machine);
        let _: &[f64] = typed(&it.business);
        let _: &[f64] = typed(&it.tablet);
        let _: &[f64] = typed(&it.relative);
        let _: &[f64] = typed(&it.recycled);
        let _: &[f64] = typed(&it.ended);
        let _: &[f64] = typed(&it.unknown_age);
        let _: &[f64] = typed(&it.opt_out);
        let _: &[f64] = typed(&it.opt_out_feed);
        let _: &[f64] = typed(&it.no_consent);
        let _: &[f64] = typed(&it.home_worker);
        let _: &[f64] = typed(&it.night_shift);
        let _: &[f64] = typed(&it.stadium);
        let _: &[f64] = typed(&it.cup_match);
        let _: &[f64] = typed(&it.shopping);
        let _: &[f64] = typed(&it.visitor);
        let _: &[f64] = typed(&it.third_party);
        let _: &[f64] = typed(&it.hidden_host);
        let _: &[f64] = typed(&it.unlisted_site);
        let _: &[f64] = typed(&it.sensitive_place);
        let _: &[f64] = typed(&it.null_id);
        let _: &[f64] = typed(&it.unknown_subscriber);
        let _: &[f64] = typed(&it.unknown_cell);
        let _: &[f64] = typed(&it.cell_not_valid);
        let _: &[f64] = typed(&it.bad_time);
        let _: &[f64] = typed(&it.duplicate);
        let _: &[f64] = typed(&it.host_with_path);
        let _: &[f64] = typed(&it.bad_host);
        let _: &[f64] = typed(&it.suspicious_jump);
        let _: &[f64] = typed(&it.same_time_elsewhere);
        let _: &[f64] = typed(&it.late_row);
    }
};
const _: () = {
    fn literal() -> simulator::Rates {
        simulator::Rates {
            machine: any(),
            business: any(),
            tablet: any(),
            relative: any(),
            recycled: any(),
            ended: any(),
            unknown_age: any(),
            opt_out: any(),
            opt_out_feed: any(),
            no_consent: any(),
            home_worker: any(),
            night_shift: any(),
            stadium: any(),
            cup_match: any(),
            shopping: any(),
            visitor: any(),
            third_party: any(),
            hidden_host: any(),
            unlisted_site: any(),
            sensitive_place: any(),
            null_id: any(),
            unknown_subscriber: any(),
            unknown_cell: any(),
            cell_not_valid: any(),
            bad_time: any(),
            duplicate: any(),
            host_with_path: any(),
            bad_host: any(),
            suspicious_jump: any(),
            same_time_elsewhere: any(),
            late_row: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &mut simulator::Rates, a1: &str, a2: f64) -> Result<(), simulator::SimulateError> {
        <simulator::Rates>::scale(a0, a1, a2)
    }
};
const _: () = {
    fn implements(
        it: simulator::Rates,
    ) -> impl Clone + Default + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use simulator::SimulateError as _;
const _: () = {
    fn literal() -> simulator::SimulateError {
        simulator::SimulateError::TooMany { asked: any(), most: any() }
    }
};
const _: () = {
    fn literal() -> simulator::SimulateError {
        simulator::SimulateError::TooFew(any())
    }
};
const _: () = {
    fn literal() -> simulator::SimulateError {
        simulator::SimulateError::WrongDays(any())
    }
};
const _: () = {
    fn literal() -> simulator::SimulateError {
        simulator::SimulateError::UnknownArea { asked: any(), known: any() }
    }
};
const _: () = {
    fn literal() -> simulator::SimulateError {
        simulator::SimulateError::UnknownRate { asked: any() }
    }
};
const _: () = {
    fn literal() -> simulator::SimulateError {
        simulator::SimulateError::NotEmpty(any())
    }
};
const _: () = {
    fn literal() -> simulator::SimulateError {
        simulator::SimulateError::Calendar(any())
    }
};
const _: () = {
    fn literal() -> simulator::SimulateError {
        simulator::SimulateError::Write { path: any(), cause: any() }
    }
};
const _: () = {
    fn matches(it: &simulator::SimulateError) {
        match it {
            simulator::SimulateError::TooMany { asked: a0, most: a1, .. } => {
                let _: &[u32] = typed(a0);
                let _: &[u32] = typed(a1);
            }
            simulator::SimulateError::TooFew { 0: a0, .. } => {
                let _: &[u32] = typed(a0);
            }
            simulator::SimulateError::WrongDays { 0: a0, .. } => {
                let _: &[u16] = typed(a0);
            }
            simulator::SimulateError::UnknownArea { asked: a0, known: a1, .. } => {
                let _: &[String] = typed(a0);
                let _: &[String] = typed(a1);
            }
            simulator::SimulateError::UnknownRate { asked: a0, .. } => {
                let _: &[String] = typed(a0);
            }
            simulator::SimulateError::NotEmpty { 0: a0, .. } => {
                let _: &[std::path::PathBuf] = typed(a0);
            }
            simulator::SimulateError::Calendar { 0: a0, .. } => {
                let _: &[String] = typed(a0);
            }
            simulator::SimulateError::Write { path: a0, cause: a1, .. } => {
                let _: &[std::path::PathBuf] = typed(a0);
                let _: &[String] = typed(a1);
            }
        }
    }
};
const _: () = {
    fn implements(
        it: simulator::SimulateError,
    ) -> impl Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display {
        it
    }
};

use simulator::Spread as _;
const _: () = {
    fn matches(it: &simulator::Spread) {
        match it {
            simulator::Spread::Outwards => {}
            simulator::Spread::GreatBritain => {}
        }
    }
};
const _: () = {
    fn implements(
        it: simulator::Spread,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use simulator::Summary as _;
const _: () = {
    fn fields(it: &simulator::Summary) {
        let _: &[u64] = typed(&it.customers);
        let _: &[u64] = typed(&it.people);
        let _: &[u64] = typed(&it.events);
        let _: &[u64] = typed(&it.web_records);
        let _: &[Vec<String>] = typed(&it.areas);
        let _: &[std::collections::BTreeMap<String, u64>] = typed(&it.planted);
    }
};
const _: () = {
    fn literal() -> simulator::Summary {
        simulator::Summary {
            customers: any(),
            people: any(),
            events: any(),
            web_records: any(),
            areas: any(),
            planted: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: simulator::Summary,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: simulator::Summary) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use simulator::Truth as _;
const _: () = {
    fn fields(it: &simulator::Truth) {
        let _: &[simulator::truth::Counts] = typed(&it.residents);
        let _: &[simulator::truth::Counts] = typed(&it.presence);
        let _: &[simulator::truth::Counts] = typed(&it.web);
    }
};
const _: () = {
    fn literal() -> simulator::Truth {
        simulator::Truth { residents: any(), presence: any(), web: any() }
    }
};
const _: () = {
    fn calls(a0: &std::path::Path) -> Result<simulator::Truth, simulator::SimulateError> {
        <simulator::Truth>::read(a0)
    }
};
const _: () = {
    fn implements(it: simulator::Truth) -> impl Clone + Default + Send + Sync + std::fmt::Debug {
        it
    }
};

use simulator::World as _;
const _: () = {
    fn fields(it: &simulator::World) {
        let _: &[u32] = typed(&it.subscribers);
        let _: &[u16] = typed(&it.days);
        let _: &[jiff::civil::Date] = typed(&it.first_day);
        let _: &[u64] = typed(&it.seed);
        let _: &[simulator::Format] = typed(&it.format);
        let _: &[String] = typed(&it.origin);
        let _: &[simulator::Spread] = typed(&it.spread);
        let _: &[f64] = typed(&it.events_per_day);
        let _: &[f64] = typed(&it.web_per_day);
        let _: &[f64] = typed(&it.idle_per_day);
        let _: &[bool] = typed(&it.is_varied);
        let _: &[simulator::Rates] = typed(&it.rates);
    }
};
const _: () = {
    fn literal() -> simulator::World {
        simulator::World {
            subscribers: any(),
            days: any(),
            first_day: any(),
            seed: any(),
            format: any(),
            origin: any(),
            spread: any(),
            events_per_day: any(),
            web_per_day: any(),
            idle_per_day: any(),
            is_varied: any(),
            rates: any(),
        }
    }
};
const _: () = {
    fn implements(it: simulator::World) -> impl Clone + Default + Send + Sync + std::fmt::Debug {
        it
    }
};

use simulator::simulate as _;
const _: () = {
    fn calls(
        a0: &simulator::World,
        a1: &std::path::Path,
        a2: &(dyn Fn(simulator::Progress) + Sync),
    ) -> Result<simulator::Summary, simulator::SimulateError> {
        simulator::simulate(a0, a1, a2)
    }
};

use simulator::stadium as _;
const _: () = {
    fn calls(
        a0: &simulator::World,
    ) -> Result<&'static reference::Sector, simulator::SimulateError> {
        simulator::stadium(a0)
    }
};

use simulator::truth as _;

use simulator::truth::Counts as _;
const _: () = {
    fn is_same(_: &simulator::truth::Counts) {
        let _: std::marker::PhantomData<std::collections::BTreeMap<Vec<String>, u64>> =
            std::marker::PhantomData::<simulator::truth::Counts>;
    }
};

use simulator::truth::Truth as _;
const _: () = {
    fn is_same(_: &simulator::truth::Truth) {
        let _: std::marker::PhantomData<simulator::Truth> =
            std::marker::PhantomData::<simulator::truth::Truth>;
    }
};
