//! The released interface of `ingest`. Generated; never edit it.

use crate::{any, typed};

use ingest::Contents as _;
const _: () = {
    fn fields(it: &ingest::Contents) {
        let _: &[usize] = typed(&it.files);
        let _: &[std::collections::BTreeMap<
            &'static str,
            std::collections::BTreeSet<jiff::civil::Date>,
        >] = typed(&it.days);
        let _: &[Vec<(jiff::Timestamp, std::path::PathBuf)>] = typed(&it.objections);
    }
};
const _: () = {
    fn literal() -> ingest::Contents {
        ingest::Contents { files: any(), days: any(), objections: any() }
    }
};
const _: () = {
    fn implements(
        it: ingest::Contents,
    ) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use ingest::Day as _;
const _: () = {
    fn fields(it: &ingest::Day) {
        let _: &[String] = typed(&it.day);
        let _: &[u64] = typed(&it.rows);
        let _: &[Option<f64>] = typed(&it.mean_before);
        let _: &[Option<f64>] = typed(&it.change);
    }
};
const _: () = {
    fn literal() -> ingest::Day {
        ingest::Day { day: any(), rows: any(), mean_before: any(), change: any() }
    }
};
const _: () = {
    fn implements(
        it: ingest::Day,
    ) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use ingest::DayRange as _;
const _: () = {
    fn is_same(_: &ingest::DayRange) {
        let _: std::marker::PhantomData<vault::clock::DayRange> =
            std::marker::PhantomData::<ingest::DayRange>;
    }
};

use ingest::Delivery as _;
const _: () = {
    fn fields(it: &ingest::Delivery) {
        let _: &[std::path::PathBuf] = typed(&it.folder);
        let _: &[jiff::Timestamp] = typed(&it.marked);
        let _: &[bool] = typed(&it.has_newer_files);
        let _: &[String] = typed(&it.listing);
    }
};
const _: () = {
    fn literal() -> ingest::Delivery {
        ingest::Delivery { folder: any(), marked: any(), has_newer_files: any(), listing: any() }
    }
};
const _: () = {
    fn calls(
        a0: &ingest::Delivery,
        a1: &vault::instance::Instance,
    ) -> error::Result<ingest::Contents> {
        <ingest::Delivery>::contents(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: ingest::Delivery,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use ingest::Examples as _;
const _: () = {
    fn fields(it: &ingest::Examples) {
        let _: &[&'static str] = typed(&it.column);
        let _: &[Vec<u64>] = typed(&it.rows);
    }
};
const _: () = {
    fn literal() -> ingest::Examples {
        ingest::Examples { column: any(), rows: any() }
    }
};
const _: () = {
    fn implements(
        it: ingest::Examples,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use ingest::FileReport as _;
const _: () = {
    fn fields(it: &ingest::FileReport) {
        let _: &[String] = typed(&it.file);
        let _: &[String] = typed(&it.mapping);
        let _: &[&'static str] = typed(&it.class);
        let _: &[vault::manifest::Basis] = typed(&it.basis);
        let _: &[std::collections::BTreeMap<String, String>] = typed(&it.columns);
        let _: &[ingest::RowCount] = typed(&it.rows);
        let _: &[std::collections::BTreeMap<&'static str, ingest::Examples>] = typed(&it.examples);
        let _: &[std::collections::BTreeMap<&'static str, ingest::UnreadableValues>] =
            typed(&it.unreadable);
    }
};
const _: () = {
    fn literal() -> ingest::FileReport {
        ingest::FileReport {
            file: any(),
            mapping: any(),
            class: any(),
            basis: any(),
            columns: any(),
            rows: any(),
            examples: any(),
            unreadable: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: ingest::FileReport,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use ingest::Found as _;
const _: () = {
    fn fields(it: &ingest::Found) {
        let _: &[Vec<ingest::Delivery>] = typed(&it.deliveries);
        let _: &[Vec<std::path::PathBuf>] = typed(&it.incomplete);
    }
};
const _: () = {
    fn literal() -> ingest::Found {
        ingest::Found { deliveries: any(), incomplete: any() }
    }
};
const _: () = {
    fn implements(it: ingest::Found) -> impl Clone + Default + Send + Sync + std::fmt::Debug {
        it
    }
};

use ingest::IngestOptions as _;
const _: () = {
    fn fields(it: &ingest::IngestOptions) {
        let _: &[Option<publication::Period>] = typed(&it.period);
        let _: &[Option<vault::clock::DayRange>] = typed(&it.days);
        let _: &[Option<vault::clock::DayRange>] = typed(&it.replace);
        let _: &[ingest::Purpose] = typed(&it.purpose);
    }
};
const _: () = {
    fn literal() -> ingest::IngestOptions {
        ingest::IngestOptions { period: any(), days: any(), replace: any(), purpose: any() }
    }
};
const _: () = {
    fn implements(
        it: ingest::IngestOptions,
    ) -> impl Clone + Copy + Default + Send + Sync + std::fmt::Debug {
        it
    }
};

use ingest::IngestReport as _;
const _: () = {
    fn fields(it: &ingest::IngestReport) {
        let _: &[String] = typed(&it.batch);
        let _: &[usize] = typed(&it.replay);
        let _: &[String] = typed(&it.period);
        let _: &[Vec<String>] = typed(&it.warnings);
        let _: &[Vec<String>] = typed(&it.files_loaded);
        let _: &[Vec<String>] = typed(&it.files_empty);
        let _: &[Vec<String>] = typed(&it.files_of_other_months);
        let _: &[Vec<String>] = typed(&it.files_already_loaded);
        let _: &[ingest::PeopleCount] = typed(&it.people);
        let _: &[std::collections::BTreeMap<&'static str, ingest::RowCount>] = typed(&it.rows);
        let _: &[Option<vault::manifest::Share>] = typed(&it.objections_known);
        let _: &[bool] = typed(&it.older_record);
        let _: &[std::collections::BTreeMap<&'static str, u64>] = typed(&it.sims_excluded);
        let _: &[std::collections::BTreeMap<&'static str, Vec<String>>] = typed(&it.days_sealed);
        let _: &[std::collections::BTreeMap<&'static str, Vec<String>>] =
            typed(&it.days_sealed_anew);
        let _: &[std::collections::BTreeMap<&'static str, Vec<ingest::ReplacedDay>>] =
            typed(&it.days_replaced);
        let _: &[std::collections::BTreeMap<&'static str, u64>] = typed(&it.rows_held);
        let _: &[Vec<String>] = typed(&it.areas_left_out);
        let _: &[ingest::MissedCells] = typed(&it.cells_missed);
        let _: &[Vec<ingest::FileReport>] = typed(&it.files);
        let _: &[ingest::Quality] = typed(&it.quality);
        let _: &[Option<String>] = typed(&it.refused);
        let _: &[f64] = typed(&it.seconds);
    }
};
const _: () = {
    fn literal() -> ingest::IngestReport {
        ingest::IngestReport {
            batch: any(),
            replay: any(),
            period: any(),
            warnings: any(),
            files_loaded: any(),
            files_empty: any(),
            files_of_other_months: any(),
            files_already_loaded: any(),
            people: any(),
            rows: any(),
            objections_known: any(),
            older_record: any(),
            sims_excluded: any(),
            days_sealed: any(),
            days_sealed_anew: any(),
            days_replaced: any(),
            rows_held: any(),
            areas_left_out: any(),
            cells_missed: any(),
            files: any(),
            quality: any(),
            refused: any(),
            seconds: any(),
        }
    }
};
const _: () = {
    const fn calls(a0: &ingest::IngestReport) -> bool {
        <ingest::IngestReport>::nothing_changed(a0)
    }
};
const _: () = {
    fn calls(a0: &ingest::IngestReport) -> String {
        <ingest::IngestReport>::name(a0)
    }
};
const _: () = {
    fn implements(
        it: ingest::IngestReport,
    ) -> impl Clone + Default + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use ingest::MissedCell as _;
const _: () = {
    fn fields(it: &ingest::MissedCell) {
        let _: &[Option<String>] = typed(&it.cell);
        let _: &[&'static str] = typed(&it.reason);
        let _: &[u64] = typed(&it.events);
        let _: &[String] = typed(&it.first_day);
        let _: &[String] = typed(&it.last_day);
        let _: &[String] = typed(&it.first_row);
    }
};
const _: () = {
    fn literal() -> ingest::MissedCell {
        ingest::MissedCell {
            cell: any(),
            reason: any(),
            events: any(),
            first_day: any(),
            last_day: any(),
            first_row: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: ingest::MissedCell,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use ingest::MissedCells as _;
const _: () = {
    fn fields(it: &ingest::MissedCells) {
        let _: &[Vec<ingest::MissedCell>] = typed(&it.cells);
        let _: &[u64] = typed(&it.others);
    }
};
const _: () = {
    fn literal() -> ingest::MissedCells {
        ingest::MissedCells { cells: any(), others: any() }
    }
};
const _: () = {
    fn implements(
        it: ingest::MissedCells,
    ) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug
    {
        it
    }
};

use ingest::PeopleCount as _;
const _: () = {
    fn fields(it: &ingest::PeopleCount) {
        let _: &[u32] = typed(&it.new);
        let _: &[u32] = typed(&it.total);
        let _: &[u32] = typed(&it.excluded);
        let _: &[u32] = typed(&it.corrected);
    }
};
const _: () = {
    fn literal() -> ingest::PeopleCount {
        ingest::PeopleCount { new: any(), total: any(), excluded: any(), corrected: any() }
    }
};
const _: () = {
    const fn calls(a0: &ingest::PeopleCount) -> u32 {
        <ingest::PeopleCount>::counted(a0)
    }
};
const _: () = {
    fn implements(
        it: ingest::PeopleCount,
    ) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug
    {
        it
    }
};

use ingest::Progress as _;
const _: () = {
    fn fields<'stage>(it: &ingest::Progress<'stage>) {
        let _: &[&'stage str] = typed(&it.stage);
        let _: &[u64] = typed(&it.rows);
        let _: &[u64] = typed(&it.bytes_done);
        let _: &[u64] = typed(&it.bytes_total);
    }
};
const _: () = {
    fn literal<'stage>() -> ingest::Progress<'stage> {
        ingest::Progress { stage: any(), rows: any(), bytes_done: any(), bytes_total: any() }
    }
};
const _: () = {
    fn implements<'stage>(
        it: ingest::Progress<'stage>,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use ingest::Proposal as _;
const _: () = {
    fn fields(it: &ingest::Proposal) {
        let _: &[Vec<String>] = typed(&it.files);
        let _: &[Option<&'static str>] = typed(&it.class);
        let _: &[String] = typed(&it.text);
        let _: &[Vec<String>] = typed(&it.open);
    }
};
const _: () = {
    fn literal() -> ingest::Proposal {
        ingest::Proposal { files: any(), class: any(), text: any(), open: any() }
    }
};
const _: () = {
    fn implements(
        it: ingest::Proposal,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use ingest::Purpose as _;
const _: () = {
    fn matches(it: &ingest::Purpose) {
        match it {
            ingest::Purpose::Load => {}
            ingest::Purpose::Plan => {}
        }
    }
};
const _: () = {
    fn implements(
        it: ingest::Purpose,
    ) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use ingest::Quality as _;
const _: () = {
    fn fields(it: &ingest::Quality) {
        let _: &[std::collections::BTreeMap<
            &'static str,
            std::collections::BTreeMap<&'static str, f64>,
        >] = typed(&it.nulls);
        let _: &[Option<f64>] = typed(&it.placed);
        let _: &[Option<f64>] = typed(&it.visible);
        let _: &[Option<f64>] = typed(&it.listed);
        let _: &[std::collections::BTreeMap<String, u64>] = typed(&it.visitors);
        let _: &[Vec<_>] = typed(&it.coverage);
        let _: &[std::collections::BTreeMap<&'static str, Vec<ingest::Day>>] = typed(&it.days);
    }
};
const _: () = {
    fn literal() -> ingest::Quality {
        ingest::Quality {
            nulls: any(),
            placed: any(),
            visible: any(),
            listed: any(),
            visitors: any(),
            coverage: any(),
            days: any(),
        }
    }
};
const _: () = {
    fn calls() -> ingest::Quality {
        <ingest::Quality>::of(any(), any())
    }
};
const _: () = {
    fn calls(a0: &mut ingest::Quality, a1: &'static str, a2: &[(String, u64)], a3: &[String]) {
        <ingest::Quality>::compare(a0, a1, a2, a3)
    }
};
const _: () = {
    fn implements(
        it: ingest::Quality,
    ) -> impl Clone + Default + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use ingest::Quarantine as _;
const _: () = {
    fn fields(it: &ingest::Quarantine) {
        let _: &[String] = typed(&it.batch);
        let _: &[String] = typed(&it.period);
        let _: &[Vec<ingest::WaitingFile>] = typed(&it.files);
    }
};
const _: () = {
    fn literal() -> ingest::Quarantine {
        ingest::Quarantine { batch: any(), period: any(), files: any() }
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<Vec<ingest::Quarantine>> {
        <ingest::Quarantine>::list(a0)
    }
};
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &str,
    ) -> error::Result<Option<ingest::Quarantine>> {
        <ingest::Quarantine>::read(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &ingest::Quarantine, a1: &vault::instance::Instance) {
        let _: error::Result<Vec<_>> = <ingest::Quarantine>::choose(a0, a1, any());
    }
};
const _: () = {
    fn calls(a0: &std::path::Path, a1: &str, a2: &str) -> error::Result<()> {
        <ingest::Quarantine>::write(a0, a1, a2, any())
    }
};
const _: () = {
    fn implements(
        it: ingest::Quarantine,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ingest::Quarantine) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ingest::ReplacedDay as _;
const _: () = {
    fn fields(it: &ingest::ReplacedDay) {
        let _: &[String] = typed(&it.day);
        let _: &[u64] = typed(&it.rows_before);
        let _: &[u64] = typed(&it.rows);
    }
};
const _: () = {
    fn literal() -> ingest::ReplacedDay {
        ingest::ReplacedDay { day: any(), rows_before: any(), rows: any() }
    }
};
const _: () = {
    fn implements(
        it: ingest::ReplacedDay,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use ingest::RowCount as _;
const _: () = {
    fn fields(it: &ingest::RowCount) {
        let _: &[u64] = typed(&it.read);
        let _: &[u64] = typed(&it.waited);
        let _: &[u64] = typed(&it.kept);
        let _: &[std::collections::BTreeMap<&'static str, u64>] = typed(&it.sorted_out);
        let _: &[std::collections::BTreeMap<&'static str, u64>] = typed(&it.dropped);
        let _: &[std::collections::BTreeMap<&'static str, u64>] = typed(&it.quarantined);
    }
};
const _: () = {
    fn literal() -> ingest::RowCount {
        ingest::RowCount {
            read: any(),
            waited: any(),
            kept: any(),
            sorted_out: any(),
            dropped: any(),
            quarantined: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &ingest::RowCount) -> String {
        <ingest::RowCount>::sum(a0)
    }
};
const _: () = {
    fn implements(
        it: ingest::RowCount,
    ) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug
    {
        it
    }
};

use ingest::SITES_MAX as _;
const _: () = {
    fn reads() {
        let _: &[usize] = typed(&ingest::SITES_MAX);
    }
};

use ingest::Share as _;
const _: () = {
    fn is_same(_: &ingest::Share) {
        let _: std::marker::PhantomData<vault::manifest::Share> =
            std::marker::PhantomData::<ingest::Share>;
    }
};

use ingest::UnreadableValues as _;
const _: () = {
    fn fields(it: &ingest::UnreadableValues) {
        let _: &[u64] = typed(&it.count);
        let _: &[Vec<u64>] = typed(&it.rows);
        let _: &[Vec<String>] = typed(&it.looks_like);
    }
};
const _: () = {
    fn literal() -> ingest::UnreadableValues {
        ingest::UnreadableValues { count: any(), rows: any(), looks_like: any() }
    }
};
const _: () = {
    fn implements(
        it: ingest::UnreadableValues,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use ingest::WaitingFile as _;
const _: () = {
    fn fields(it: &ingest::WaitingFile) {
        let _: &[String] = typed(&it.file);
        let _: &[String] = typed(&it.mapping);
        let _: &[String] = typed(&it.hash);
        let _: &[std::collections::BTreeMap<String, u64>] = typed(&it.rows);
        let _: &[u64] = typed(&it.read);
    }
};
const _: () = {
    fn implements(
        it: ingest::WaitingFile,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ingest::WaitingFile) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ingest::accepted_values as _;
const _: () = {
    fn calls() -> String {
        ingest::accepted_values()
    }
};

use ingest::check_mappings as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<Vec<String>> {
        ingest::check_mappings(a0)
    }
};

use ingest::correct as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: (&std::path::Path, &[std::path::PathBuf]),
        a2: (&str, jiff::civil::Date),
        a3: &dyn vault::clock::Clock,
    ) -> error::Result<Option<ingest::IngestReport>> {
        ingest::correct(a0, a1, a2, a3)
    }
};

use ingest::deliveries as _;
const _: () = {
    fn calls(a0: &std::path::Path) -> error::Result<ingest::Found> {
        ingest::deliveries(a0)
    }
};

use ingest::geography as _;

use ingest::geography::Chosen as _;
const _: () = {
    fn fields(it: &ingest::geography::Chosen) {
        let _: &[reference::Geography] = typed(&it.geography);
    }
};
const _: () = {
    fn calls(
        a0: &reference::Shape,
        a1: &[u8],
        a2: &str,
    ) -> error::Result<ingest::geography::Chosen> {
        <ingest::geography::Chosen>::hexagons(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &[std::path::PathBuf]) -> error::Result<ingest::geography::Chosen> {
        <ingest::geography::Chosen>::census(a0)
    }
};
const _: () = {
    fn calls(
        a0: &[std::path::PathBuf],
        a1: &[ingest::geography::NamedLevel],
        a2: &str,
    ) -> error::Result<ingest::geography::Chosen> {
        <ingest::geography::Chosen>::hierarchy(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &ingest::geography::Chosen, a1: &vault::instance::Instance) -> error::Result<()> {
        <ingest::geography::Chosen>::store(a0, a1)
    }
};
const _: () = {
    fn implements(it: ingest::geography::Chosen) -> impl Send + Sync {
        it
    }
};

use ingest::geography::NamedLevel as _;
const _: () = {
    fn implements(
        it: ingest::geography::NamedLevel,
    ) -> impl Clone + Send + Sync + std::fmt::Debug + std::str::FromStr<Err = String> {
        it
    }
};

use ingest::geography::list as _;
const _: () = {
    fn calls(a0: &reference::Geography) -> error::Result<String> {
        ingest::geography::list(a0)
    }
};

use ingest::infer as _;
const _: () = {
    fn calls(
        a0: &[std::path::PathBuf],
        a1: &jiff::tz::TimeZone,
    ) -> error::Result<Vec<ingest::Proposal>> {
        ingest::infer(a0, a1)
    }
};

use ingest::ingest as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &[std::path::PathBuf],
        a2: &ingest::IngestOptions,
        a3: &dyn vault::clock::Clock,
        a4: &mut dyn FnMut(ingest::Progress<'_>),
    ) -> error::Result<ingest::IngestReport> {
        ingest::ingest(a0, a1, a2, a3, a4)
    }
};

use ingest::ingest_months as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &[std::path::PathBuf],
        a2: &ingest::IngestOptions,
        a3: &dyn vault::clock::Clock,
        a4: &mut dyn FnMut(ingest::Progress<'_>),
        a5: &mut dyn FnMut(ingest::IngestReport) -> error::Result<()>,
    ) -> error::Result<()> {
        ingest::ingest_months(a0, a1, a2, a3, a4, a5)
    }
};

use ingest::own_zones as _;

use ingest::own_zones::Adding as _;
const _: () = {
    fn fields<'own>(it: &ingest::own_zones::Adding<'own>) {
        let _: &[Option<&'own _>] = typed(&it.partner);
        let _: &[bool] = typed(&it.snaps);
        let _: &[bool] = typed(&it.is_dry_run);
    }
};
const _: () = {
    fn literal<'own>() -> ingest::own_zones::Adding<'own> {
        ingest::own_zones::Adding { partner: any(), snaps: any(), is_dry_run: any() }
    }
};
const _: () = {
    fn implements<'own>(
        it: ingest::own_zones::Adding<'own>,
    ) -> impl Clone + Copy + Default + Send + Sync + std::fmt::Debug {
        it
    }
};

use ingest::own_zones::Described as _;
const _: () = {
    fn fields(it: &ingest::own_zones::Described) {
        let _: &[String] = typed(&it.name);
        let _: &[Option<String>] = typed(&it.partner);
        let _: &[Vec<String>] = typed(&it.sectors);
        let _: &[f64] = typed(&it.residents);
        let _: &[Option<f64>] = typed(&it.covered);
        let _: &[bool] = typed(&it.is_venue);
        let _: &[Option<ingest::own_zones::Resolved>] = typed(&it.resolved);
        let _: &[Vec<String>] = typed(&it.notes);
    }
};
const _: () = {
    fn literal() -> ingest::own_zones::Described {
        ingest::own_zones::Described {
            name: any(),
            partner: any(),
            sectors: any(),
            residents: any(),
            covered: any(),
            is_venue: any(),
            resolved: any(),
            notes: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: ingest::own_zones::Described,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use ingest::own_zones::Field as _;
const _: () = {
    fn implements(
        it: ingest::own_zones::Field,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::str::FromStr<Err = String>
    {
        it
    }
};

use ingest::own_zones::Levels as _;
const _: () = {
    fn fields(it: &ingest::own_zones::Levels) {
        let _: &[String] = typed(&it.sector);
        let _: &[Option<String>] = typed(&it.name);
        let _: &[[Option<ingest::own_zones::Field>; 4]] = typed(&it.above);
        let _: &[Option<ingest::own_zones::Field>] = typed(&it.lad);
    }
};
const _: () = {
    fn literal() -> ingest::own_zones::Levels {
        ingest::own_zones::Levels { sector: any(), name: any(), above: any(), lad: any() }
    }
};
const _: () = {
    fn implements(it: ingest::own_zones::Levels) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use ingest::own_zones::Resolved as _;
const _: () = {
    fn fields(it: &ingest::own_zones::Resolved) {
        let _: &[usize] = typed(&it.masts);
        let _: &[f64] = typed(&it.of_crowd);
        let _: &[f64] = typed(&it.of_even);
    }
};
const _: () = {
    fn literal() -> ingest::own_zones::Resolved {
        ingest::own_zones::Resolved { masts: any(), of_crowd: any(), of_even: any() }
    }
};
const _: () = {
    fn implements(
        it: ingest::own_zones::Resolved,
    ) -> impl Clone + Copy + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use ingest::own_zones::add as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &[(String, reference::Shape)],
        a2: ingest::own_zones::Adding<'_>,
    ) -> error::Result<Vec<ingest::own_zones::Described>> {
        ingest::own_zones::add(a0, a1, a2)
    }
};

use ingest::own_zones::add_venues as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &[(String, reference::Shape)],
        a2: ingest::own_zones::Adding<'_>,
    ) -> error::Result<Vec<ingest::own_zones::Described>> {
        ingest::own_zones::add_venues(a0, a1, a2)
    }
};

use ingest::own_zones::list as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<Vec<ingest::own_zones::Described>> {
        ingest::own_zones::list(a0)
    }
};

use ingest::own_zones::remove as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &str,
        a2: &dyn Fn(),
    ) -> error::Result<ingest::own_zones::Described> {
        ingest::own_zones::remove(a0, a1, a2)
    }
};

use ingest::own_zones::set_geography as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: (&std::path::Path, &ingest::shapes::Features),
        a2: &ingest::own_zones::Levels,
    ) -> error::Result<std::sync::Arc<reference::Geography>> {
        ingest::own_zones::set_geography(a0, a1, a2)
    }
};

use ingest::read_part as _;
const _: () = {
    fn calls(a0: &vault::workers::Task<'_>) -> error::Result<Vec<u8>> {
        ingest::read_part(a0)
    }
};

use ingest::replay as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &str,
        a2: &[std::path::PathBuf],
        a3: &ingest::IngestOptions,
        a4: &dyn vault::clock::Clock,
        a5: &mut dyn FnMut(ingest::Progress<'_>),
    ) -> error::Result<ingest::IngestReport> {
        ingest::replay(a0, a1, a2, a3, a4, a5)
    }
};

use ingest::retention as _;

use ingest::retention::Mode as _;
const _: () = {
    fn matches(it: &ingest::retention::Mode) {
        match it {
            ingest::retention::Mode::Remove => {}
            ingest::retention::Mode::DryRun => {}
        }
    }
};
const _: () = {
    fn implements(
        it: ingest::retention::Mode,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use ingest::retention::Purged as _;
const _: () = {
    fn fields(it: &ingest::retention::Purged) {
        let _: &[std::collections::BTreeMap<String, Vec<&'static str>>] = typed(&it.tables);
        let _: &[Vec<String>] = typed(&it.periods);
        let _: &[std::collections::BTreeMap<String, u64>] = typed(&it.rows);
        let _: &[Vec<String>] = typed(&it.files);
        let _: &[Vec<String>] = typed(&it.secrets);
    }
};
const _: () = {
    fn literal() -> ingest::retention::Purged {
        ingest::retention::Purged {
            tables: any(),
            periods: any(),
            rows: any(),
            files: any(),
            secrets: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &ingest::retention::Purged) -> Vec<String> {
        <ingest::retention::Purged>::lines(a0)
    }
};
const _: () = {
    fn implements(
        it: ingest::retention::Purged,
    ) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug
    {
        it
    }
};

use ingest::retention::purge as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: vault::keys::Today,
        a2: ingest::retention::Mode,
    ) -> error::Result<ingest::retention::Purged> {
        ingest::retention::purge(a0, a1, a2)
    }
};

use ingest::rewritten_days as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &ingest::Delivery,
    ) -> error::Result<std::collections::BTreeSet<jiff::civil::Date>> {
        ingest::rewritten_days(a0, a1)
    }
};

use ingest::rights as _;

use ingest::rights::Door as _;
const _: () = {
    fn fields(it: &ingest::rights::Door) {
        let _: &[vault::instance::Instance] = typed(&it.0);
    }
};
const _: () = {
    fn literal() -> ingest::rights::Door {
        ingest::rights::Door(any())
    }
};
const _: () = {
    fn implements(it: ingest::rights::Door) -> impl Send + Sync + vault::requests::Objections {
        it
    }
};

use ingest::rights::Request as _;
const _: () = {
    fn is_same(_: &ingest::rights::Request) {
        let _: std::marker::PhantomData<vault::requests::Request> =
            std::marker::PhantomData::<ingest::rights::Request>;
    }
};

use ingest::rights::StoredCopy as _;
const _: () = {
    fn fields(it: &ingest::rights::StoredCopy) {
        let _: &[vault::PersonCopy] = typed(&it.sealed);
        let _: &[Vec<_>] = typed(&it.waiting);
    }
};
const _: () = {
    fn literal() -> ingest::rights::StoredCopy {
        ingest::rights::StoredCopy { sealed: any(), waiting: any() }
    }
};
const _: () = {
    fn implements(
        it: ingest::rights::StoredCopy,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use ingest::rights::SubjectCopy as _;
const _: () = {
    fn fields(it: &ingest::rights::SubjectCopy) {
        let _: &[bool] = typed(&it.held);
        let _: &[bool] = typed(&it.objected);
        let _: &[Vec<(String, ingest::rights::StoredCopy)>] = typed(&it.periods);
        let _: &[Option<&'static str>] = typed(&it.note);
    }
};
const _: () = {
    fn literal() -> ingest::rights::SubjectCopy {
        ingest::rights::SubjectCopy { held: any(), objected: any(), periods: any(), note: any() }
    }
};
const _: () = {
    fn implements(
        it: ingest::rights::SubjectCopy,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use ingest::rights::SubjectReceipt as _;
const _: () = {
    fn is_same(_: &ingest::rights::SubjectReceipt) {
        let _: std::marker::PhantomData<vault::requests::SubjectReceipt> =
            std::marker::PhantomData::<ingest::rights::SubjectReceipt>;
    }
};

use ingest::rights::SubjectState as _;
const _: () = {
    fn matches(it: &ingest::rights::SubjectState) {
        match it {
            ingest::rights::SubjectState::Unknown => {}
            ingest::rights::SubjectState::Counted => {}
            ingest::rights::SubjectState::Excluded => {}
            ingest::rights::SubjectState::LeftOut => {}
            ingest::rights::SubjectState::Unlinkable => {}
        }
    }
};
const _: () = {
    fn implements(
        it: ingest::rights::SubjectState,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use ingest::rights::SubjectStatus as _;
const _: () = {
    fn fields(it: &ingest::rights::SubjectStatus) {
        let _: &[bool] = typed(&it.held);
        let _: &[bool] = typed(&it.objected);
        let _: &[Vec<(String, ingest::rights::SubjectState)>] = typed(&it.periods);
    }
};
const _: () = {
    fn literal() -> ingest::rights::SubjectStatus {
        ingest::rights::SubjectStatus { held: any(), objected: any(), periods: any() }
    }
};
const _: () = {
    fn implements(
        it: ingest::rights::SubjectStatus,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use ingest::rights::export as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &str,
    ) -> error::Result<Vec<ingest::rights::SubjectCopy>> {
        ingest::rights::export(a0, a1)
    }
};

use ingest::rights::export_on as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &str,
        a2: Option<jiff::civil::Date>,
    ) -> error::Result<Vec<ingest::rights::SubjectCopy>> {
        ingest::rights::export_on(a0, a1, a2)
    }
};

use ingest::rights::export_since as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &str,
        a2: Option<jiff::civil::Date>,
        a3: Option<jiff::civil::Date>,
    ) -> error::Result<Vec<ingest::rights::SubjectCopy>> {
        ingest::rights::export_since(a0, a1, a2, a3)
    }
};

use ingest::rights::leave_out as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &str,
        a2: vault::requests::Request,
        a3: &dyn vault::clock::Clock,
    ) -> error::Result<Vec<vault::requests::SubjectReceipt>> {
        ingest::rights::leave_out(a0, a1, a2, a3)
    }
};

use ingest::rights::status as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &str,
    ) -> error::Result<Vec<ingest::rights::SubjectStatus>> {
        ingest::rights::status(a0, a1)
    }
};

use ingest::seal_range as _;
const _: () = {
    fn calls(a0: &vault::workers::Task<'_>) -> error::Result<Vec<u8>> {
        ingest::seal_range(a0)
    }
};

use ingest::shapes as _;

use ingest::shapes::Crs as _;
const _: () = {
    fn calls(a0: u32) -> error::Result<ingest::shapes::Crs> {
        <ingest::shapes::Crs>::of_code(a0)
    }
};
const _: () = {
    const fn calls(a0: &ingest::shapes::Crs) -> bool {
        <ingest::shapes::Crs>::is_degrees(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this ingest::shapes::Crs) -> &'this str {
        <ingest::shapes::Crs>::name(a0)
    }
};
const _: () = {
    fn calls(a0: &ingest::shapes::Crs, a1: (f64, f64)) -> Option<(f64, f64)> {
        <ingest::shapes::Crs>::degrees(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: ingest::shapes::Crs,
    ) -> impl Clone + Default + Send + Sync + std::fmt::Debug + std::str::FromStr<Err = error::Error>
    {
        it
    }
};

use ingest::shapes::Feature as _;
const _: () = {
    fn fields(it: &ingest::shapes::Feature) {
        let _: &[std::collections::BTreeMap<String, String>] = typed(&it.fields);
    }
};
const _: () = {
    fn calls<'this>(a0: &'this ingest::shapes::Feature, a1: &str) -> Option<&'this str> {
        <ingest::shapes::Feature>::field(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: ingest::shapes::Feature,
    ) -> impl Clone + Default + Send + Sync + std::fmt::Debug {
        it
    }
};

use ingest::shapes::Features as _;
const _: () = {
    fn fields(it: &ingest::shapes::Features) {
        let _: &[Vec<ingest::shapes::Feature>] = typed(&it.all);
        let _: &[usize] = typed(&it.others);
    }
};
const _: () = {
    fn literal() -> ingest::shapes::Features {
        ingest::shapes::Features { all: any(), others: any() }
    }
};
const _: () = {
    fn calls(a0: &std::path::Path, a1: Option<&str>) -> error::Result<ingest::shapes::Features> {
        <ingest::shapes::Features>::read(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &std::path::Path,
        a1: Option<&str>,
        a2: Option<&ingest::shapes::Crs>,
    ) -> error::Result<ingest::shapes::Features> {
        <ingest::shapes::Features>::read_in(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &str) -> error::Result<ingest::shapes::Features> {
        <ingest::shapes::Features>::of_text(a0)
    }
};
const _: () = {
    fn calls(a0: &mut ingest::shapes::Features, a1: &str, a2: &str) -> error::Result<()> {
        <ingest::shapes::Features>::keep(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this ingest::shapes::Features,
        a1: &str,
    ) -> error::Result<std::collections::BTreeMap<&'this str, Vec<&'this ingest::shapes::Feature>>>
    {
        <ingest::shapes::Features>::by(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: ingest::shapes::Features,
    ) -> impl Clone
    + Default
    + Send
    + Sync
    + geozero::FeatureProcessor
    + geozero::GeomProcessor
    + geozero::PropertyProcessor
    + std::fmt::Debug {
        it
    }
};

use ingest::shapes::invalid as _;
const _: () = {
    fn calls(a0: &str, a1: reference::ShapeError) -> error::Error {
        ingest::shapes::invalid(a0, a1)
    }
};

use ingest::shapes::shape as _;
const _: () = {
    fn calls<'all>(
        a0: &str,
        a1: impl IntoIterator<Item = &'all ingest::shapes::Feature>,
    ) -> error::Result<reference::Shape> {
        ingest::shapes::shape(a0, a1)
    }
};
const _: () = {
    fn fields<'own>(it: &ingest::own_zones::Adding<'own>) {
        let _: &[Option<&'own engine::run::Partner>] = typed(&it.partner);
        let _: &[bool] = typed(&it.snaps);
        let _: &[bool] = typed(&it.is_dry_run);
    }
};
const _: () = {
    fn implements(
        it: ingest::shapes::Features,
    ) -> impl Clone + Default + Send + Sync + std::fmt::Debug {
        it
    }
};
