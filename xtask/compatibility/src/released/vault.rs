//! The released interface of `vault`. Generated; never edit it.

use crate::{any, typed};

use vault::ClassDays as _;
const _: () = {
    fn fields(it: &vault::ClassDays) {
        let _: &[&'static str] = typed(&it.class);
        let _: &[usize] = typed(&it.days_in_period);
        let _: &[Vec<vault::DayHeld>] = typed(&it.days);
        let _: &[Vec<String>] = typed(&it.missing);
        let _: &[Option<u64>] = typed(&it.waiting);
    }
};
const _: () = {
    fn literal() -> vault::ClassDays {
        vault::ClassDays {
            class: any(),
            days_in_period: any(),
            days: any(),
            missing: any(),
            waiting: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: vault::ClassDays,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use vault::DayHeld as _;
const _: () = {
    fn fields(it: &vault::DayHeld) {
        let _: &[String] = typed(&it.day);
        let _: &[Option<u64>] = typed(&it.rows);
        let _: &[Option<u8>] = typed(&it.first_hour);
        let _: &[Option<u8>] = typed(&it.last_hour);
    }
};
const _: () = {
    fn literal() -> vault::DayHeld {
        vault::DayHeld { day: any(), rows: any(), first_hour: any(), last_hour: any() }
    }
};
const _: () = {
    fn implements(
        it: vault::DayHeld,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use vault::Holding as _;
const _: () = {
    fn fields(it: &vault::Holding) {
        let _: &[String] = typed(&it.period);
        let _: &[Option<u64>] = typed(&it.people);
        let _: &[std::collections::BTreeMap<String, usize>] = typed(&it.files);
        let _: &[Vec<vault::ClassDays>] = typed(&it.classes);
        let _: &[Vec<String>] = typed(&it.without_stays);
    }
};
const _: () = {
    fn literal() -> vault::Holding {
        vault::Holding {
            period: any(),
            people: any(),
            files: any(),
            classes: any(),
            without_stays: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: vault::Holding,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use vault::MINUTES_A_DAY_MAX as _;
const _: () = {
    fn reads() {
        let _: &[u64] = typed(&vault::MINUTES_A_DAY_MAX);
    }
};

use vault::PersonCopy as _;
const _: () = {
    fn fields(it: &vault::PersonCopy) {
        let _: &[Option<u16>] = typed(&it.visitor_from);
        let _: &[Vec<_>] = typed(&it.people);
        let _: &[Vec<_>] = typed(&it.presence);
        let _: &[Vec<_>] = typed(&it.visit);
        let _: &[std::collections::BTreeMap<String, vault::visit::Records>] =
            typed(&it.other_web_records);
        let _: &[Vec<_>] = typed(&it.stay);
        let _: &[std::collections::BTreeMap<u8, Vec<String>>] = typed(&it.earlier_homes);
    }
};
const _: () = {
    fn literal() -> vault::PersonCopy {
        vault::PersonCopy {
            visitor_from: any(),
            people: any(),
            presence: any(),
            visit: any(),
            other_web_records: any(),
            stay: any(),
            earlier_homes: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &mut vault::PersonCopy, a1: impl Fn(&str) -> bool) -> bool {
        <vault::PersonCopy>::retain_days(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::PersonCopy, a1: &vault::PersonCopy, a2: bool) -> bool {
        <vault::PersonCopy>::may_become(a0, a1, a2)
    }
};
const _: () = {
    fn implements(
        it: vault::PersonCopy,
    ) -> impl Clone + Default + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use vault::SERVICES_A_DAY_MAX as _;
const _: () = {
    fn reads() {
        let _: &[[u64; 3]] = typed(&vault::SERVICES_A_DAY_MAX);
    }
};

use vault::Snapshot as _;
const _: () = {
    fn fields(it: &vault::Snapshot) {
        let _: &[String] = typed(&it.id);
        let _: &[String] = typed(&it.homes);
        let _: &[publication::Period] = typed(&it.period);
        let _: &[Vec<std::path::PathBuf>] = typed(&it.people);
        let _: &[Vec<(jiff::civil::Date, std::path::PathBuf)>] = typed(&it.visit);
        let _: &[Vec<(jiff::civil::Date, std::path::PathBuf)>] = typed(&it.presence);
        let _: &[std::collections::BTreeSet<jiff::civil::Date>] = typed(&it.activity);
        let _: &[vault::stay::Stays] = typed(&it.stays);
        let _: &[Vec<u32>] = typed(&it.excluded);
        let _: &[u32] = typed(&it.persons);
        let _: &[reference::SiteList] = typed(&it.sites);
        let _: &[std::sync::Arc<reference::Geography>] = typed(&it.geography);
        let _: &[Vec<reference::OwnZone>] = typed(&it.zones);
        let _: &[std::collections::BTreeSet<jiff::civil::Date>] = typed(&it.holidays);
        let _: &[publication::PlaceErrors] = typed(&it.places);
    }
};
const _: () = {
    fn literal() -> vault::Snapshot {
        vault::Snapshot {
            id: any(),
            homes: any(),
            period: any(),
            people: any(),
            visit: any(),
            presence: any(),
            activity: any(),
            stays: any(),
            excluded: any(),
            persons: any(),
            sites: any(),
            geography: any(),
            zones: any(),
            holidays: any(),
            places: any(),
        }
    }
};
const _: () = {
    const fn calls<'table>(
        a0: &'table vault::Snapshot,
        a1: &'table std::path::Path,
    ) -> vault::table::Source<'table> {
        <vault::Snapshot>::table(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &vault::Snapshot,
        a1: publication::View,
    ) -> std::collections::BTreeSet<jiff::civil::Date> {
        <vault::Snapshot>::days(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &vault::Snapshot,
        a1: publication::View,
        a2: Option<&std::collections::BTreeSet<String>>,
    ) -> String {
        <vault::Snapshot>::about(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &vault::Snapshot, a1: publication::View) -> [u32; 2] {
        <vault::Snapshot>::days_of_each_kind(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::Snapshot, a1: publication::View) -> publication::Missing {
        <vault::Snapshot>::missing(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::Snapshot, a1: publication::View) -> Option<&'static str> {
        <vault::Snapshot>::without_stays(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::Snapshot, a1: publication::View) -> publication::PlaceErrors {
        <vault::Snapshot>::places(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::Snapshot, a1: jiff::civil::Date) -> bool {
        <vault::Snapshot>::is_free(a0, a1)
    }
};
const _: () = {
    fn implements(it: vault::Snapshot) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use vault::VISITS_A_DAY_MAX as _;
const _: () = {
    fn reads() {
        let _: &[u64] = typed(&vault::VISITS_A_DAY_MAX);
    }
};

use vault::Vault as _;
const _: () = {
    fn calls(
        a0: &vault::Vault,
        a1: publication::Period,
        a2: &[u32],
    ) -> error::Result<vault::PersonCopy> {
        <vault::Vault>::copy_of(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this vault::Vault,
    ) -> impl Iterator<Item = (&'static str, &'this vault::manifest::Further)> {
        <vault::Vault>::further(a0)
    }
};
const _: () = {
    fn calls(
        a0: &vault::Vault,
        a1: &vault::manifest::Stored,
    ) -> error::Result<vault::table::Table> {
        <vault::Vault>::table(a0, a1)
    }
};
const _: () = {
    fn calls<'all>(
        a0: &vault::Vault,
        a1: impl IntoIterator<Item = &'all vault::manifest::Stored>,
    ) -> error::Result<Vec<vault::table::Table>> {
        <vault::Vault>::tables(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &vault::Vault,
        a1: publication::Period,
        a2: &[vault::keys::Kept],
    ) -> error::Result<vault::keys::TableKeys> {
        <vault::Vault>::keys(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &vault::Vault,
        a1: &vault::instance::Instance,
        a2: publication::Period,
        a3: &[vault::keys::Kept],
    ) -> error::Result<vault::keys::TableKeys> {
        <vault::Vault>::keys_to_write(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(
        a0: &vault::Vault,
        a1: publication::Period,
        a2: &[vault::keys::Kept],
    ) -> error::Result<vault::keys::TableKeys> {
        <vault::Vault>::keys_to_try(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &vault::Vault,
        a1: publication::Period,
    ) -> error::Result<Option<vault::keys::TableKeys>> {
        <vault::Vault>::stay_key(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::Vault) -> error::Result<Vec<vault::Holding>> {
        <vault::Vault>::holdings(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::Vault) -> error::Result<Vec<vault::names::PlaceName>> {
        <vault::Vault>::names(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::Vault) -> error::Result<Vec<vault::outages::Outage>> {
        <vault::Vault>::outages(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::Vault) -> error::Result<std::collections::BTreeSet<String>> {
        <vault::Vault>::venues(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::Vault) -> error::Result<Vec<vault::own_zones::AddedZone>> {
        <vault::Vault>::own_zones(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::Vault) -> error::Result<reference::SiteList> {
        <vault::Vault>::sites(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::Vault) -> error::Result<reference::Levels> {
        <vault::Vault>::levels(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::Vault) -> error::Result<std::sync::Arc<reference::Geography>> {
        <vault::Vault>::geography(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<vault::Vault> {
        <vault::Vault>::open(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::Vault) -> error::Result<Vec<publication::Period>> {
        <vault::Vault>::periods(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::Vault, a1: publication::Period) -> error::Result<vault::Snapshot> {
        <vault::Vault>::snapshot(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::Vault) -> f64 {
        <vault::Vault>::objections_known(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::Vault, a1: publication::Period) -> pages::report::Grounds {
        <vault::Vault>::grounds(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &vault::Vault,
        a1: publication::Period,
    ) -> Option<std::collections::BTreeSet<String>> {
        <vault::Vault>::attributes(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::Vault) -> error::Result<Option<vault::population::Population>> {
        <vault::Vault>::population(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::Vault, a1: publication::Period) -> vault::manifest::PeriodRecord {
        <vault::Vault>::record(a0, a1)
    }
};
const _: () = {
    const fn calls<'this>(a0: &'this vault::Vault) -> &'this vault::manifest::Manifest {
        <vault::Vault>::manifest(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::Vault, a1: &vault::manifest::Stored) -> error::Result<std::path::PathBuf> {
        <vault::Vault>::present(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::Vault, a1: &vault::manifest::Stored) -> error::Result<std::path::PathBuf> {
        <vault::Vault>::whole(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::Vault) -> error::Result<()> {
        <vault::Vault>::check(a0)
    }
};
const _: () = {
    fn calls(
        a0: &vault::Vault,
        a1: publication::Period,
        a2: &[&std::path::Path],
    ) -> error::Result<()> {
        <vault::Vault>::check_whole(a0, a1, a2)
    }
};
const _: () = {
    fn implements(it: vault::Vault) -> impl Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use vault::about_days as _;
const _: () = {
    fn calls(a0: publication::View, a1: impl Iterator<Item = jiff::civil::Date>) -> String {
        vault::about_days(a0, a1)
    }
};

use vault::batch as _;

use vault::batch::Batch as _;
const _: () = {
    fn calls(a0: &std::path::Path, a1: &str) -> error::Result<vault::batch::Batch> {
        <vault::batch::Batch>::begin(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::batch::Batch) -> std::path::PathBuf {
        <vault::batch::Batch>::spill_dir(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::batch::Batch, a1: &str) -> error::Result<std::path::PathBuf> {
        <vault::batch::Batch>::path(a0, a1)
    }
};
const _: () = {
    fn calls(a0: vault::batch::Batch, a1: &vault::manifest::Manifest) -> error::Result<()> {
        <vault::batch::Batch>::commit(a0, a1)
    }
};
const _: () = {
    fn implements(it: vault::batch::Batch) -> impl Send + Sync {
        it
    }
};

use vault::batch::sweep as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &vault::manifest::Manifest,
        a2: vault::lock::WhileRead,
    ) -> error::Result<()> {
        vault::batch::sweep(a0, a1, a2)
    }
};

use vault::cipher as _;

use vault::cipher::Plain as _;
const _: () = {
    fn calls(
        a0: &std::path::Path,
        a1: Option<&vault::keys::TableKeys>,
    ) -> std::io::Result<vault::cipher::Plain> {
        <vault::cipher::Plain>::open(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::cipher::Plain) -> std::io::Result<()> {
        <vault::cipher::Plain>::check(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::cipher::Plain, a1: usize, a2: usize) -> std::io::Result<bytes::Bytes> {
        <vault::cipher::Plain>::range(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &vault::cipher::Plain, a1: usize) -> vault::cipher::Reader {
        <vault::cipher::Plain>::reader(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: vault::cipher::Plain,
    ) -> impl Clone
    + Send
    + Sync
    + parquet::file::reader::ChunkReader<T = vault::cipher::Reader>
    + parquet::file::reader::Length
    + std::fmt::Debug {
        it
    }
};

use vault::cipher::Reader as _;
const _: () = {
    fn implements(it: vault::cipher::Reader) -> impl Send + Sync + std::io::Read {
        it
    }
};

use vault::cipher::SUFFIX as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&vault::cipher::SUFFIX);
    }
};

use vault::cipher::is_encrypted as _;
const _: () = {
    fn calls(a0: &std::path::Path) -> bool {
        vault::cipher::is_encrypted(a0)
    }
};

use vault::clock as _;

use vault::clock::Clock as _;
const _: () = {
    fn calls<This>(a0: &This) -> jiff::Timestamp
    where
        This: vault::clock::Clock,
    {
        <This as vault::clock::Clock>::now(a0)
    }
};
const _: () = {
    fn is_object(_: &dyn vault::clock::Clock) {}
};
const _: () = {
    fn implements(it: vault::clock::SystemClock) -> impl vault::clock::Clock {
        it
    }
};
const _: () = {
    struct Outside<T>(T);
    impl<This> vault::clock::Clock for Outside<This>
    where
        This: vault::clock::Clock,
        Self: Sync,
    {
        fn now(self: &Self) -> jiff::Timestamp {
            any()
        }
    }
};

use vault::clock::DayRange as _;
const _: () = {
    fn fields(it: &vault::clock::DayRange) {
        let _: &[jiff::civil::Date] = typed(&it.first);
        let _: &[jiff::civil::Date] = typed(&it.last);
    }
};
const _: () = {
    fn literal() -> vault::clock::DayRange {
        vault::clock::DayRange { first: any(), last: any() }
    }
};
const _: () = {
    fn calls(a0: vault::clock::DayRange, a1: jiff::civil::Date) -> bool {
        <vault::clock::DayRange>::contains(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: vault::clock::DayRange,
    ) -> impl Clone
    + Copy
    + Eq
    + PartialEq
    + Send
    + Sync
    + std::fmt::Debug
    + std::str::FromStr<Err = error::Error> {
        it
    }
};

use vault::clock::SystemClock as _;
const _: () = {
    fn literal() -> vault::clock::SystemClock {
        vault::clock::SystemClock
    }
};
const _: () = {
    fn implements(
        it: vault::clock::SystemClock,
    ) -> impl Clone + Copy + Send + Sync + std::fmt::Debug + vault::clock::Clock {
        it
    }
};

use vault::clock::time_zone as _;
const _: () = {
    fn calls(a0: &str) -> Result<jiff::tz::TimeZone, jiff::Error> {
        vault::clock::time_zone(a0)
    }
};

use vault::compact as _;

use vault::compact::Compaction as _;
const _: () = {
    fn fields<'vault>(it: &vault::compact::Compaction<'vault>) {
        let _: &[u64] = typed(&it.rows);
    }
};
const _: () = {
    const fn calls<'vault>(
        a0: &'vault vault::Vault,
        a1: &'vault vault::batch::Batch,
        a2: Vec<u32>,
        a3: String,
        a4: Option<vault::keys::TableKeys>,
    ) -> vault::compact::Compaction<'vault> {
        <vault::compact::Compaction<'vault>>::new(a0, a1, a2, a3, a4)
    }
};
const _: () = {
    fn calls<'vault>(
        a0: &mut vault::compact::Compaction<'vault>,
        a1: &mut vault::manifest::PeriodRecord,
        a2: fn(u64) -> u32,
    ) -> error::Result<()> {
        <vault::compact::Compaction<'vault>>::run(a0, a1, a2)
    }
};
const _: () = {
    fn implements<'vault>(it: vault::compact::Compaction<'vault>) -> impl Send + Sync {
        it
    }
};

use vault::compact::renamed as _;
const _: () = {
    fn calls(a0: &str, a1: &str) -> String {
        vault::compact::renamed(a0, a1)
    }
};

use vault::compact::rewrite as _;
const _: () = {
    fn calls(
        a0: &vault::batch::Batch,
        a1: &vault::manifest::Stored,
        a2: &std::path::Path,
        a3: &str,
        a4: impl FnMut(&arrow::array::RecordBatch) -> error::Result<Vec<arrow::array::ArrayRef>>,
    ) -> error::Result<vault::manifest::Stored> {
        vault::compact::rewrite(a0, a1, a2, a3, a4)
    }
};

use vault::compact::rewrite_table as _;
const _: () = {
    fn calls(
        a0: &vault::batch::Batch,
        a1: &vault::manifest::Stored,
        a2: &vault::table::Table,
        a3: &str,
        a4: impl FnMut(&arrow::array::RecordBatch) -> error::Result<Vec<arrow::array::ArrayRef>>,
    ) -> error::Result<vault::manifest::Stored> {
        vault::compact::rewrite_table(a0, a1, a2, a3, a4)
    }
};

use vault::facts as _;

use vault::facts::read as _;
const _: () = {
    fn calls<T>(a0: &std::path::Path) -> error::Result<Vec<T>>
    where
        T: serde::de::DeserializeOwned,
    {
        vault::facts::read::<T>(a0)
    }
};

use vault::facts::write as _;
const _: () = {
    fn calls<T>(
        a0: &vault::batch::Batch,
        a1: &str,
        a2: impl Iterator<Item = T>,
    ) -> error::Result<vault::manifest::Stored>
    where
        T: serde::Serialize,
    {
        vault::facts::write::<T>(a0, a1, a2)
    }
};

use vault::facts::write_as as _;
const _: () = {
    fn calls<T>(
        a0: &vault::batch::Batch,
        a1: impl FnOnce(&str) -> String,
        a2: impl Iterator<Item = T>,
    ) -> error::Result<vault::manifest::Stored>
    where
        T: serde::Serialize,
    {
        vault::facts::write_as::<T>(a0, a1, a2)
    }
};

use vault::guests as _;

use vault::guests::of as _;
const _: () = {
    fn calls(a0: &vault::table::Table) -> error::Result<Vec<(u32, u16)>> {
        vault::guests::of(a0)
    }
};

use vault::guests::read as _;
const _: () = {
    fn calls(a0: &std::path::Path) -> error::Result<Vec<(u32, u16)>> {
        vault::guests::read(a0)
    }
};

use vault::guests::stage as _;
const _: () = {
    fn calls(
        a0: &vault::batch::Batch,
        a1: &str,
        a2: &[(u32, u16)],
        a3: &vault::keys::TableKeys,
    ) -> error::Result<vault::manifest::Stored> {
        vault::guests::stage(a0, a1, a2, a3)
    }
};

use vault::guests::write as _;
const _: () = {
    fn calls(
        a0: &vault::batch::Batch,
        a1: &str,
        a2: &[(u32, u16)],
    ) -> error::Result<vault::manifest::Stored> {
        vault::guests::write(a0, a1, a2)
    }
};

use vault::homes as _;

use vault::homes::COLUMNS as _;
const _: () = {
    fn reads() {
        let _: &[[(&'static str, arrow::datatypes::DataType); 3]] = typed(&vault::homes::COLUMNS);
    }
};

use vault::homes::EarlierHome as _;
const _: () = {
    fn fields(it: &vault::homes::EarlierHome) {
        let _: &[u8] = typed(&it.months_ago);
        let _: &[u8] = typed(&it.rank);
        let _: &[u16] = typed(&it.sector);
    }
};
const _: () = {
    fn literal() -> vault::homes::EarlierHome {
        vault::homes::EarlierHome { months_ago: any(), rank: any(), sector: any() }
    }
};
const _: () = {
    const fn calls(a0: u16, a1: u8) -> vault::homes::EarlierHome {
        <vault::homes::EarlierHome>::of(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: vault::homes::EarlierHome) -> u8 {
        <vault::homes::EarlierHome>::slot(a0)
    }
};
const _: () = {
    fn calls(a0: vault::homes::EarlierHome) -> u64 {
        <vault::homes::EarlierHome>::pack(a0)
    }
};
const _: () = {
    const fn calls(a0: u64) -> vault::homes::EarlierHome {
        <vault::homes::EarlierHome>::unpack(a0)
    }
};
const _: () = {
    fn implements(
        it: vault::homes::EarlierHome,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use vault::homes::MONTHS as _;
const _: () = {
    fn reads() {
        let _: &[usize] = typed(&vault::homes::MONTHS);
    }
};

use vault::homes::TILE_SECTORS as _;
const _: () = {
    fn reads() {
        let _: &[usize] = typed(&vault::homes::TILE_SECTORS);
    }
};

use vault::instance as _;

use vault::instance::Cluster as _;
const _: () = {
    fn fields(it: &vault::instance::Cluster) {
        let _: &[String] = typed(&it.scheduler);
        let _: &[String] = typed(&it.storage);
        let _: &[u32] = typed(&it.range);
        let _: &[bool] = typed(&it.loads);
        let _: &[std::time::Duration] = typed(&it.patience);
    }
};
const _: () = {
    fn literal() -> vault::instance::Cluster {
        vault::instance::Cluster {
            scheduler: any(),
            storage: any(),
            range: any(),
            loads: any(),
            patience: any(),
        }
    }
};
const _: () = {
    fn implements(it: vault::instance::Cluster) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use vault::instance::Config as _;
const _: () = {
    fn fields(it: &vault::instance::Config) {
        let _: &[u32] = typed(&it.format);
        let _: &[String] = typed(&it.name);
        let _: &[jiff::tz::TimeZone] = typed(&it.timezone);
        let _: &[std::path::PathBuf] = typed(&it.keys_dir);
        let _: &[u64] = typed(&it.memory);
        let _: &[usize] = typed(&it.threads);
        let _: &[u16] = typed(&it.late_days);
        let _: &[Option<reference::Numbering>] = typed(&it.numbering);
        let _: &[f64] = typed(&it.unknown_objections_max);
        let _: &[f64] = typed(&it.objections_kept_min);
        let _: &[Vec<String>] = typed(&it.send_code);
        let _: &[u32] = typed(&it.codes_per_address);
        let _: &[Vec<std::net::IpAddr>] = typed(&it.proxies);
        let _: &[bool] = typed(&it.synthetic);
        let _: &[vault::instance::Retention] = typed(&it.retention);
        let _: &[vault::instance::Nightly] = typed(&it.run);
        let _: &[Option<vault::instance::Cluster>] = typed(&it.cluster);
    }
};
const _: () = {
    fn literal() -> vault::instance::Config {
        vault::instance::Config {
            format: any(),
            name: any(),
            timezone: any(),
            keys_dir: any(),
            memory: any(),
            threads: any(),
            late_days: any(),
            numbering: any(),
            unknown_objections_max: any(),
            objections_kept_min: any(),
            send_code: any(),
            codes_per_address: any(),
            proxies: any(),
            synthetic: any(),
            retention: any(),
            run: any(),
            cluster: any(),
        }
    }
};
const _: () = {
    fn calls() -> error::Result<serde_json::value::Value> {
        <vault::instance::Config>::schema()
    }
};
const _: () = {
    fn calls(a0: &str) -> error::Result<u64> {
        <vault::instance::Config>::memory(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Config, a1: u64) -> error::Result<()> {
        <vault::instance::Config>::check_memory(a0, a1)
    }
};
const _: () = {
    fn implements(it: vault::instance::Config) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use vault::instance::Delivers as _;
const _: () = {
    fn matches(it: &vault::instance::Delivers) {
        match it {
            vault::instance::Delivers::Weekdays => {}
            vault::instance::Delivers::Daily => {}
        }
    }
};
const _: () = {
    fn implements(
        it: vault::instance::Delivers,
    ) -> impl Clone
    + Copy
    + Eq
    + PartialEq
    + Send
    + Sync
    + serde::Serialize
    + std::fmt::Debug
    + utoipa::ToSchema {
        it
    }
};
const _: () = {
    fn implements<'de>(it: vault::instance::Delivers) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use vault::instance::FREEZING as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&vault::instance::FREEZING);
    }
};

use vault::instance::HELD as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&vault::instance::HELD);
    }
};

use vault::instance::Instance as _;
const _: () = {
    fn fields(it: &vault::instance::Instance) {
        let _: &[std::path::PathBuf] = typed(&it.root);
        let _: &[vault::instance::Config] = typed(&it.config);
    }
};
const _: () = {
    fn literal() -> vault::instance::Instance {
        vault::instance::Instance { root: any(), config: any() }
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<Vec<std::path::PathBuf>> {
        <vault::instance::Instance>::open_to_others(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<Vec<std::path::PathBuf>> {
        <vault::instance::Instance>::close_to_others(a0)
    }
};
const _: () = {
    fn calls(a0: &std::path::Path) -> error::Result<vault::instance::Instance> {
        <vault::instance::Instance>::init(a0)
    }
};
const _: () = {
    fn calls(
        a0: &std::path::Path,
        a1: Option<&std::path::Path>,
    ) -> error::Result<vault::instance::Instance> {
        <vault::instance::Instance>::init_with_keys(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &std::path::Path) -> error::Result<vault::instance::Instance> {
        <vault::instance::Instance>::open(a0)
    }
};
const _: () = {
    fn calls(a0: &std::path::Path) -> error::Result<vault::instance::Instance> {
        <vault::instance::Instance>::open_older(a0)
    }
};
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &str,
        a2: &str,
    ) -> error::Result<std::path::PathBuf> {
        <vault::instance::Instance>::put_mapping(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> jiff::tz::TimeZone {
        <vault::instance::Instance>::zone(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> std::path::PathBuf {
        <vault::instance::Instance>::vault_dir(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> std::path::PathBuf {
        <vault::instance::Instance>::ledger_dir(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> std::path::PathBuf {
        <vault::instance::Instance>::releases_dir(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> std::path::PathBuf {
        <vault::instance::Instance>::held_dir(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> std::path::PathBuf {
        <vault::instance::Instance>::answers_dir(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance, a1: &ledger::Subject) -> std::path::PathBuf {
        <vault::instance::Instance>::published_dir(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> std::path::PathBuf {
        <vault::instance::Instance>::reports_dir(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> std::path::PathBuf {
        <vault::instance::Instance>::evidence_dir(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> std::path::PathBuf {
        <vault::instance::Instance>::quarantine_dir(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> std::path::PathBuf {
        <vault::instance::Instance>::policy_dir(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> std::path::PathBuf {
        <vault::instance::Instance>::mapping_dir(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> std::path::PathBuf {
        <vault::instance::Instance>::key_marks_dir(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<std::path::PathBuf> {
        <vault::instance::Instance>::keys_dir(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<std::path::PathBuf> {
        <vault::instance::Instance>::anchor_path(a0)
    }
};
const _: () = {
    fn implements(it: vault::instance::Instance) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use vault::instance::Nightly as _;
const _: () = {
    fn fields(it: &vault::instance::Nightly) {
        let _: &[Vec<std::path::PathBuf>] = typed(&it.sources);
        let _: &[Option<publication::Period>] = typed(&it.release_from);
        let _: &[u16] = typed(&it.release_after_days);
        let _: &[Vec<vault::clock::DayRange>] = typed(&it.skip_days);
        let _: &[Vec<vault::clock::DayRange>] = typed(&it.accept_days);
        let _: &[u16] = typed(&it.delivery_days);
        let _: &[vault::instance::Delivers] = typed(&it.delivers);
        let _: &[Option<String>] = typed(&it.mirror);
    }
};
const _: () = {
    fn literal() -> vault::instance::Nightly {
        vault::instance::Nightly {
            sources: any(),
            release_from: any(),
            release_after_days: any(),
            skip_days: any(),
            accept_days: any(),
            delivery_days: any(),
            delivers: any(),
            mirror: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Nightly, a1: jiff::civil::Date) -> bool {
        <vault::instance::Nightly>::skips(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Nightly, a1: jiff::civil::Date) -> bool {
        <vault::instance::Nightly>::accepts(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Nightly, a1: publication::Period) -> bool {
        <vault::instance::Nightly>::releases(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &vault::instance::Nightly,
        a1: publication::Period,
    ) -> error::Result<jiff::civil::Date> {
        <vault::instance::Nightly>::release_day(a0, a1)
    }
};
const _: () = {
    fn implements(it: vault::instance::Nightly) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use vault::instance::RELEASES as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&vault::instance::RELEASES);
    }
};

use vault::instance::Retention as _;
const _: () = {
    fn fields(it: &vault::instance::Retention) {
        let _: &[u16] = typed(&it.rows);
        let _: &[u16] = typed(&it.stays);
        let _: &[u16] = typed(&it.people);
        let _: &[u16] = typed(&it.reports);
    }
};
const _: () = {
    fn literal() -> vault::instance::Retention {
        vault::instance::Retention { rows: any(), stays: any(), people: any(), reports: any() }
    }
};
const _: () = {
    fn implements(
        it: vault::instance::Retention,
    ) -> impl Clone + Copy + Default + Send + Sync + std::fmt::Debug + utoipa::ToSchema {
        it
    }
};
const _: () = {
    fn implements<'de>(it: vault::instance::Retention) -> impl serde::de::Deserialize<'de>
    where
        vault::instance::Retention: Default,
    {
        it
    }
};

use vault::instance::format as _;

use vault::instance::format::CURRENT as _;
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&vault::instance::format::CURRENT);
    }
};

use vault::instance::format::UNNUMBERED as _;
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&vault::instance::format::UNNUMBERED);
    }
};

use vault::instance::format::check_known as _;
const _: () = {
    fn calls(a0: u32, a1: &str) -> error::Result<()> {
        vault::instance::format::check_known(a0, a1)
    }
};

use vault::instance::free as _;
const _: () = {
    fn calls(a0: &std::path::Path) -> u64 {
        vault::instance::free(a0)
    }
};

use vault::instance::private_folder as _;
const _: () = {
    fn calls(a0: &std::path::Path) -> error::Result<()> {
        vault::instance::private_folder(a0)
    }
};

use vault::instance::set_keys_dir as _;
const _: () = {
    fn calls(a0: &std::path::Path, a1: &std::path::Path) -> error::Result<()> {
        vault::instance::set_keys_dir(a0, a1)
    }
};

use vault::instance::size as _;
const _: () = {
    fn calls(a0: &std::path::Path) -> u64 {
        vault::instance::size(a0)
    }
};

use vault::is_free as _;
const _: () = {
    fn calls(a0: jiff::civil::Date, a1: &std::collections::BTreeSet<String>) -> bool {
        vault::is_free(a0, a1)
    }
};

use vault::is_partial as _;
const _: () = {
    fn calls(
        a0: jiff::civil::Date,
        a1: &std::collections::BTreeMap<jiff::civil::Date, vault::DayHeld>,
        a2: &std::collections::BTreeSet<String>,
    ) -> bool {
        vault::is_partial(a0, a1, a2)
    }
};

use vault::keys as _;

use vault::keys::BoundingSecret as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: publication::Period,
    ) -> error::Result<vault::keys::BoundingSecret> {
        <vault::keys::BoundingSecret>::of(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::keys::BoundingSecret, a1: &[u8; 32]) -> [u8; 16] {
        <vault::keys::BoundingSecret>::for_plan(a0, a1)
    }
};
const _: () = {
    fn implements(it: vault::keys::BoundingSecret) -> impl Send + Sync {
        it
    }
};

use vault::keys::Kept as _;
const _: () = {
    fn matches(it: &vault::keys::Kept) {
        match it {
            vault::keys::Kept::People => {}
            vault::keys::Kept::Rows => {}
            vault::keys::Kept::Stays => {}
        }
    }
};
const _: () = {
    fn reads() {
        let _: &[[vault::keys::Kept; 3]] = typed(&<vault::keys::Kept>::ALL);
    }
};
const _: () = {
    fn calls(a0: &std::path::Path) -> vault::keys::Kept {
        <vault::keys::Kept>::of(a0)
    }
};
const _: () = {
    fn calls(
        a0: vault::keys::Kept,
        a1: &std::path::Path,
        a2: publication::Period,
    ) -> error::Result<()> {
        <vault::keys::Kept>::destroy(a0, a1, a2)
    }
};
const _: () = {
    fn implements(
        it: vault::keys::Kept,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use vault::keys::PseudonymKey as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: publication::Period,
    ) -> error::Result<vault::keys::PseudonymKey> {
        <vault::keys::PseudonymKey>::of(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: publication::Period,
    ) -> error::Result<vault::keys::PseudonymKey> {
        <vault::keys::PseudonymKey>::or_passing(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<vault::keys::PseudonymKey> {
        <vault::keys::PseudonymKey>::of_objectors(a0)
    }
};
const _: () = {
    const fn calls<'this>(a0: &'this vault::keys::PseudonymKey) -> &'this [u8; 32] {
        <vault::keys::PseudonymKey>::bytes(a0)
    }
};
const _: () = {
    fn implements(it: vault::keys::PseudonymKey) -> impl Send + Sync {
        it
    }
};

use vault::keys::StayKey as _;
const _: () = {
    fn is_same(_: &vault::keys::StayKey) {
        let _: std::marker::PhantomData<vault::keys::TableKeys> =
            std::marker::PhantomData::<vault::keys::StayKey>;
    }
};

use vault::keys::TableKeys as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: publication::Period,
    ) -> error::Result<vault::keys::TableKeys> {
        <vault::keys::TableKeys>::of(a0, a1)
    }
};
const _: () = {
    fn calls() -> error::Result<vault::keys::TableKeys> {
        <vault::keys::TableKeys>::passing()
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<vault::keys::TableKeys> {
        <vault::keys::TableKeys>::of_objectors(a0)
    }
};
const _: () = {
    fn calls(a0: &std::path::Path, a1: publication::Period) -> error::Result<()> {
        <vault::keys::TableKeys>::destroy(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: vault::keys::TableKeys,
    ) -> impl Clone + Default + Send + Sync + std::fmt::Debug {
        it
    }
};

use vault::keys::Today as _;
const _: () = {
    const fn calls(a0: jiff::civil::Date) -> vault::keys::Today {
        <vault::keys::Today>::said(a0)
    }
};
const _: () = {
    const fn calls(a0: vault::keys::Today) -> jiff::civil::Date {
        <vault::keys::Today>::day(a0)
    }
};
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &dyn vault::clock::Clock,
    ) -> error::Result<vault::keys::Today> {
        <vault::keys::Today>::of(a0, a1)
    }
};
const _: () = {
    fn calls(a0: error::Error) -> error::Error {
        <vault::keys::Today>::for_unattended(a0)
    }
};
const _: () = {
    fn implements(
        it: vault::keys::Today,
    ) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {
        it
    }
};

use vault::keys::check as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<()> {
        vault::keys::check(a0)
    }
};

use vault::keys::checkpoint_signer as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<ledger::CheckpointSigner> {
        vault::keys::checkpoint_signer(a0)
    }
};

use vault::keys::cluster_authority as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<[u8; 32]> {
        vault::keys::cluster_authority(a0)
    }
};

use vault::keys::end_cluster_authority as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<()> {
        vault::keys::end_cluster_authority(a0)
    }
};

use vault::keys::give_up_checkpoint as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<()> {
        vault::keys::give_up_checkpoint(a0)
    }
};

use vault::keys::give_up_pseudonyms as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance, a1: publication::Period) -> error::Result<()> {
        vault::keys::give_up_pseudonyms(a0, a1)
    }
};

use vault::keys::life as _;

use vault::keys::life::Early as _;
const _: () = {
    fn matches(it: &vault::keys::life::Early) {
        match it {
            vault::keys::life::Early::Allowed => {}
            vault::keys::life::Early::Refused => {}
        }
    }
};
const _: () = {
    fn implements(
        it: vault::keys::life::Early,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use vault::keys::life::KeyRecord as _;
const _: () = {
    fn fields(it: &vault::keys::life::KeyRecord) {
        let _: &[String] = typed(&it.period);
        let _: &[vault::keys::life::KeyState] = typed(&it.state);
        let _: &[String] = typed(&it.open_until);
        let _: &[String] = typed(&it.kept_until);
        let _: &[Option<String>] = typed(&it.destroyed_on);
    }
};
const _: () = {
    fn literal() -> vault::keys::life::KeyRecord {
        vault::keys::life::KeyRecord {
            period: any(),
            state: any(),
            open_until: any(),
            kept_until: any(),
            destroyed_on: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: vault::keys::life::KeyRecord,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use vault::keys::life::KeyState as _;
const _: () = {
    fn matches(it: &vault::keys::life::KeyState) {
        match it {
            vault::keys::life::KeyState::Live => {}
            vault::keys::life::KeyState::Destroyed => {}
        }
    }
};
const _: () = {
    fn implements(
        it: vault::keys::life::KeyState,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use vault::keys::life::Rotation as _;
const _: () = {
    fn fields(it: &vault::keys::life::Rotation) {
        let _: &[Option<String>] = typed(&it.made);
        let _: &[Vec<String>] = typed(&it.destroyed);
    }
};
const _: () = {
    fn literal() -> vault::keys::life::Rotation {
        vault::keys::life::Rotation { made: any(), destroyed: any() }
    }
};
const _: () = {
    fn implements(
        it: vault::keys::life::Rotation,
    ) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug
    {
        it
    }
};

use vault::keys::life::backup_key as _;
const _: () = {
    fn calls(a0: &std::path::Path, a1: publication::Period) -> std::path::PathBuf {
        vault::keys::life::backup_key(a0, a1)
    }
};

use vault::keys::life::bury as _;
const _: () = {
    fn calls(
        a0: &std::path::Path,
        a1: publication::Period,
        a2: jiff::civil::Date,
    ) -> error::Result<()> {
        vault::keys::life::bury(a0, a1, a2)
    }
};

use vault::keys::life::destroy as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: publication::Period,
        a2: vault::keys::Today,
        a3: vault::keys::life::Early,
    ) -> error::Result<()> {
        vault::keys::life::destroy(a0, a1, a2, a3)
    }
};

use vault::keys::life::destroyed_on as _;
const _: () = {
    fn calls(a0: &std::path::Path, a1: publication::Period) -> error::Result<Option<String>> {
        vault::keys::life::destroyed_on(a0, a1)
    }
};

use vault::keys::life::end_backups as _;
const _: () = {
    fn calls(a0: &std::path::Path, a1: publication::Period) -> error::Result<()> {
        vault::keys::life::end_backups(a0, a1)
    }
};

use vault::keys::life::forget_bounding as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: impl Fn(publication::Period) -> error::Result<bool>,
    ) -> error::Result<Vec<String>> {
        vault::keys::life::forget_bounding(a0, a1)
    }
};

use vault::keys::life::list as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<Vec<vault::keys::life::KeyRecord>> {
        vault::keys::life::list(a0)
    }
};

use vault::keys::life::rotate as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: vault::keys::Today,
    ) -> error::Result<vault::keys::life::Rotation> {
        vault::keys::life::rotate(a0, a1)
    }
};

use vault::keys::random_name as _;
const _: () = {
    fn calls() -> error::Result<String> {
        vault::keys::random_name()
    }
};

use vault::keys::secret_for as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance, a1: &'static str) -> error::Result<[u8; 32]> {
        vault::keys::secret_for(a0, a1)
    }
};

use vault::keys::sweep as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<()> {
        vault::keys::sweep(a0)
    }
};

use vault::keys::unique_name as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<String> {
        vault::keys::unique_name(a0)
    }
};

use vault::lock as _;

use vault::lock::Reading as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<vault::lock::Reading> {
        <vault::lock::Reading>::begin(a0)
    }
};
const _: () = {
    fn implements(it: vault::lock::Reading) -> impl Send + Sync {
        it
    }
};

use vault::lock::VaultLock as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<vault::lock::VaultLock> {
        <vault::lock::VaultLock>::take(a0)
    }
};
const _: () = {
    fn implements(it: vault::lock::VaultLock) -> impl Send + Sync {
        it
    }
};

use vault::lock::WhileRead as _;
const _: () = {
    fn matches(it: &vault::lock::WhileRead) {
        match it {
            vault::lock::WhileRead::Wait => {}
            vault::lock::WhileRead::Leave => {}
        }
    }
};
const _: () = {
    fn implements(
        it: vault::lock::WhileRead,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use vault::lock::unread as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: vault::lock::WhileRead,
        a2: impl FnOnce() -> error::Result<()>,
    ) -> error::Result<()> {
        vault::lock::unread(a0, a1, a2)
    }
};

use vault::manifest as _;

use vault::manifest::Basis as _;
const _: () = {
    fn fields(it: &vault::manifest::Basis) {
        let _: &[String] = typed(&it.lawful);
        let _: &[String] = typed(&it.document);
        let _: &[Option<String>] = typed(&it.notice);
    }
};
const _: () = {
    fn literal() -> vault::manifest::Basis {
        vault::manifest::Basis { lawful: any(), document: any(), notice: any() }
    }
};
const _: () = {
    fn calls(a0: &vault::manifest::Basis) -> bool {
        <vault::manifest::Basis>::is_consent(a0)
    }
};
const _: () = {
    fn implements(
        it: vault::manifest::Basis,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: vault::manifest::Basis) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use vault::manifest::Days as _;
const _: () = {
    fn is_same(_: &vault::manifest::Days) {
        let _: std::marker::PhantomData<
            std::collections::BTreeMap<String, vault::manifest::Stored>,
        > = std::marker::PhantomData::<vault::manifest::Days>;
    }
};

use vault::manifest::Further as _;
const _: () = {
    fn fields(it: &vault::manifest::Further) {
        let _: &[jiff::civil::Date] = typed(&it.day);
        let _: &[String] = typed(&it.batch);
        let _: &[String] = typed(&it.source);
        let _: &[String] = typed(&it.hash);
    }
};
const _: () = {
    fn literal() -> vault::manifest::Further {
        vault::manifest::Further { day: any(), batch: any(), source: any(), hash: any() }
    }
};
const _: () = {
    fn implements(
        it: vault::manifest::Further,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: vault::manifest::Further) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use vault::manifest::LateDay as _;
const _: () = {
    fn fields(it: &vault::manifest::LateDay) {
        let _: &[String] = typed(&it.day);
        let _: &[vault::manifest::Stored] = typed(&it.table);
    }
};
const _: () = {
    fn literal() -> vault::manifest::LateDay {
        vault::manifest::LateDay { day: any(), table: any() }
    }
};
const _: () = {
    fn implements(
        it: vault::manifest::LateDay,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: vault::manifest::LateDay) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use vault::manifest::Loaded as _;
const _: () = {
    fn fields(it: &vault::manifest::Loaded) {
        let _: &[String] = typed(&it.mapping);
        let _: &[String] = typed(&it.hash);
        let _: &[String] = typed(&it.file);
        let _: &[Option<std::collections::BTreeSet<String>>] = typed(&it.attributes);
        let _: &[Option<u64>] = typed(&it.rows);
        let _: &[vault::manifest::Basis] = typed(&it.basis);
    }
};
const _: () = {
    fn literal() -> vault::manifest::Loaded {
        vault::manifest::Loaded {
            mapping: any(),
            hash: any(),
            file: any(),
            attributes: any(),
            rows: any(),
            basis: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: vault::manifest::Loaded,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: vault::manifest::Loaded) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use vault::manifest::Manifest as _;
const _: () = {
    fn fields(it: &vault::manifest::Manifest) {
        let _: &[Option<String>] = typed(&it.geography);
        let _: &[Option<vault::manifest::Stored>] = typed(&it.sites);
        let _: &[Option<String>] = typed(&it.numbering);
        let _: &[std::collections::BTreeMap<String, std::collections::BTreeSet<String>>] =
            typed(&it.contracts);
        let _: &[Option<vault::manifest::Stored>] = typed(&it.objectors);
        let _: &[vault::manifest::Reference] = typed(&it.reference);
        let _: &[std::collections::BTreeMap<String, vault::manifest::PeriodRecord>] =
            typed(&it.periods);
    }
};
const _: () = {
    fn calls(a0: &std::path::Path) -> error::Result<vault::manifest::Manifest> {
        <vault::manifest::Manifest>::read(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::manifest::Manifest, a1: &std::path::Path) -> error::Result<()> {
        <vault::manifest::Manifest>::replace(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this vault::manifest::Manifest) -> impl Iterator<Item = &'this str> {
        <vault::manifest::Manifest>::files(a0)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this vault::manifest::Manifest,
    ) -> impl Iterator<Item = &'this vault::manifest::Stored> {
        <vault::manifest::Manifest>::stored(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::manifest::Manifest, a1: &str) -> error::Result<()> {
        <vault::manifest::Manifest>::check_geography(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: vault::manifest::Manifest,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: vault::manifest::Manifest) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use vault::manifest::NamedState as _;
const _: () = {
    fn fields(it: &vault::manifest::NamedState) {
        let _: &[String] = typed(&it.name);
    }
};
const _: () = {
    fn calls(a0: &vault::manifest::NamedState, a1: publication::View) -> String {
        <vault::manifest::NamedState>::about(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: vault::manifest::NamedState,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: vault::manifest::NamedState) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use vault::manifest::PeriodRecord as _;
const _: () = {
    fn fields(it: &vault::manifest::PeriodRecord) {
        let _: &[String] = typed(&it.snapshot);
        let _: &[String] = typed(&it.homes);
        let _: &[Option<vault::manifest::NamedState>] = typed(&it.named_state);
        let _: &[u32] = typed(&it.persons);
        let _: &[Vec<vault::manifest::Stored>] = typed(&it.people);
        let _: &[Vec<vault::manifest::Stored>] = typed(&it.guests);
        let _: &[bool] = typed(&it.keeps_visitors);
        let _: &[u32] = typed(&it.guest_count);
        let _: &[Vec<vault::manifest::Stored>] = typed(&it.pseudonyms);
        let _: &[Vec<vault::manifest::Stored>] = typed(&it.holders);
        let _: &[Option<vault::manifest::Stored>] = typed(&it.excluded);
        let _: &[Option<vault::manifest::Stored>] = typed(&it.compacted);
        let _: &[Option<jiff::Timestamp>] = typed(&it.objections_as_of);
        let _: &[Option<jiff::Timestamp>] = typed(&it.customers_as_of);
        let _: &[Option<vault::manifest::Share>] = typed(&it.objections_known);
        let _: &[u64] = typed(&it.objected);
        let _: &[u64] = typed(&it.lists);
        let _: &[Vec<vault::manifest::Stored>] = typed(&it.cells);
        let _: &[Option<vault::manifest::Stored>] = typed(&it.places);
        let _: &[Vec<vault::manifest::Stored>] = typed(&it.sensitive);
        let _: &[std::collections::BTreeSet<String>] = typed(&it.holidays);
        let _: &[vault::manifest::TableRecord] = typed(&it.visit);
        let _: &[vault::manifest::TableRecord] = typed(&it.presence);
        let _: &[vault::manifest::TableRecord] = typed(&it.stay);
        let _: &[std::collections::BTreeSet<String>] = typed(&it.activity);
        let _: &[vault::manifest::TableRecord] = typed(&it.earlier_homes);
        let _: &[Option<u8>] = typed(&it.months_linked);
        let _: &[Option<vault::manifest::Stored>] = typed(&it.masts);
        let _: &[Vec<vault::manifest::Loaded>] = typed(&it.loaded);
        let _: &[Vec<String>] = typed(&it.batches);
    }
};
const _: () = {
    fn literal() -> vault::manifest::PeriodRecord {
        vault::manifest::PeriodRecord {
            snapshot: any(),
            homes: any(),
            named_state: any(),
            persons: any(),
            people: any(),
            guests: any(),
            keeps_visitors: any(),
            guest_count: any(),
            pseudonyms: any(),
            holders: any(),
            excluded: any(),
            compacted: any(),
            objections_as_of: any(),
            customers_as_of: any(),
            objections_known: any(),
            objected: any(),
            lists: any(),
            cells: any(),
            places: any(),
            sensitive: any(),
            holidays: any(),
            visit: any(),
            presence: any(),
            stay: any(),
            activity: any(),
            earlier_homes: any(),
            months_linked: any(),
            masts: any(),
            loaded: any(),
            batches: any(),
        }
    }
};
const _: () = {
    const fn calls<'this>(
        a0: &'this vault::manifest::PeriodRecord,
    ) -> [&'this vault::manifest::TableRecord; 4] {
        <vault::manifest::PeriodRecord>::tables(a0)
    }
};
const _: () = {
    const fn calls(a0: &vault::manifest::PeriodRecord) -> u32 {
        <vault::manifest::PeriodRecord>::customers(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::manifest::PeriodRecord, a1: &str) -> bool {
        <vault::manifest::PeriodRecord>::has_day(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::manifest::PeriodRecord, a1: &str, a2: &str) -> bool {
        <vault::manifest::PeriodRecord>::came_before(a0, a1, a2)
    }
};
const _: () = {
    fn implements(
        it: vault::manifest::PeriodRecord,
    ) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug
    {
        it
    }
};
const _: () = {
    fn implements<'de>(it: vault::manifest::PeriodRecord) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use vault::manifest::Reference as _;
const _: () = {
    fn fields(it: &vault::manifest::Reference) {
        let _: &[Option<vault::manifest::Stored>] = typed(&it.zones);
        let _: &[Option<vault::manifest::Stored>] = typed(&it.levels);
        let _: &[Option<vault::manifest::Stored>] = typed(&it.own_zones);
        let _: &[Option<vault::manifest::Stored>] = typed(&it.postcodes);
        let _: &[Option<vault::manifest::Stored>] = typed(&it.countries);
        let _: &[Option<vault::manifest::Stored>] = typed(&it.population);
        let _: &[Option<vault::manifest::Stored>] = typed(&it.names);
        let _: &[Option<vault::manifest::Stored>] = typed(&it.outages);
        let _: &[Option<vault::manifest::Stored>] = typed(&it.coverage);
        let _: &[std::collections::BTreeSet<String>] = typed(&it.holidays);
    }
};
const _: () = {
    fn literal() -> vault::manifest::Reference {
        vault::manifest::Reference {
            zones: any(),
            levels: any(),
            own_zones: any(),
            postcodes: any(),
            countries: any(),
            population: any(),
            names: any(),
            outages: any(),
            coverage: any(),
            holidays: any(),
        }
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this vault::manifest::Reference,
    ) -> impl Iterator<Item = &'this vault::manifest::Stored> {
        <vault::manifest::Reference>::files(a0)
    }
};
const _: () = {
    fn implements(
        it: vault::manifest::Reference,
    ) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug
    {
        it
    }
};
const _: () = {
    fn implements<'de>(it: vault::manifest::Reference) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use vault::manifest::Share as _;
const _: () = {
    fn fields(it: &vault::manifest::Share) {
        let _: &[u64] = typed(&it.part);
        let _: &[u64] = typed(&it.of);
    }
};
const _: () = {
    fn literal() -> vault::manifest::Share {
        vault::manifest::Share { part: any(), of: any() }
    }
};
const _: () = {
    fn calls(a0: vault::manifest::Share) -> f64 {
        <vault::manifest::Share>::ratio(a0)
    }
};
const _: () = {
    fn implements(
        it: vault::manifest::Share,
    ) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug
    {
        it
    }
};
const _: () = {
    fn implements<'de>(it: vault::manifest::Share) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use vault::manifest::Stored as _;
const _: () = {
    fn fields(it: &vault::manifest::Stored) {
        let _: &[String] = typed(&it.file);
        let _: &[String] = typed(&it.hash);
    }
};
const _: () = {
    fn literal() -> vault::manifest::Stored {
        vault::manifest::Stored { file: any(), hash: any() }
    }
};
const _: () = {
    fn implements(
        it: vault::manifest::Stored,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: vault::manifest::Stored) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use vault::manifest::TableRecord as _;
const _: () = {
    fn fields(it: &vault::manifest::TableRecord) {
        let _: &[vault::manifest::Days] = typed(&it.days);
        let _: &[Vec<vault::manifest::LateDay>] = typed(&it.late);
        let _: &[Option<vault::manifest::Stored>] = typed(&it.held);
        let _: &[std::collections::BTreeMap<String, String>] = typed(&it.replaced);
        let _: &[Vec<vault::manifest::Further>] = typed(&it.further);
    }
};
const _: () = {
    fn literal() -> vault::manifest::TableRecord {
        vault::manifest::TableRecord {
            days: any(),
            late: any(),
            held: any(),
            replaced: any(),
            further: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &vault::manifest::TableRecord) -> bool {
        <vault::manifest::TableRecord>::is_empty(a0)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this vault::manifest::TableRecord,
    ) -> impl Iterator<Item = &'this vault::manifest::Stored> {
        <vault::manifest::TableRecord>::files(a0)
    }
};
const _: () = {
    fn implements(
        it: vault::manifest::TableRecord,
    ) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug
    {
        it
    }
};
const _: () = {
    fn implements<'de>(it: vault::manifest::TableRecord) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use vault::manifest::damaged as _;
const _: () = {
    fn calls(a0: &std::path::Path, a1: &str) -> error::Error {
        vault::manifest::damaged(a0, a1)
    }
};

use vault::masts as _;

use vault::masts::read as _;
const _: () = {
    fn calls(a0: &std::path::Path) -> error::Result<reference::Network> {
        vault::masts::read(a0)
    }
};

use vault::masts::write as _;
const _: () = {
    fn calls(
        a0: &vault::batch::Batch,
        a1: publication::Period,
        a2: &reference::Network,
    ) -> error::Result<vault::manifest::Stored> {
        vault::masts::write(a0, a1, a2)
    }
};

use vault::names as _;

use vault::names::PlaceName as _;
const _: () = {
    fn fields(it: &vault::names::PlaceName) {
        let _: &[String] = typed(&it.name);
        let _: &[u16] = typed(&it.district);
    }
};
const _: () = {
    fn literal() -> vault::names::PlaceName {
        vault::names::PlaceName { name: any(), district: any() }
    }
};
const _: () = {
    fn implements(
        it: vault::names::PlaceName,
    ) -> impl Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug
    {
        it
    }
};
const _: () = {
    fn implements<'de>(it: vault::names::PlaceName) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use vault::outages as _;

use vault::outages::Outage as _;
const _: () = {
    fn fields(it: &vault::outages::Outage) {
        let _: &[String] = typed(&it.cell);
        let _: &[i64] = typed(&it.start);
        let _: &[Option<i64>] = typed(&it.end);
        let _: &[f64] = typed(&it.latitude);
        let _: &[f64] = typed(&it.longitude);
        let _: &[u32] = typed(&it.cells);
    }
};
const _: () = {
    fn literal() -> vault::outages::Outage {
        vault::outages::Outage {
            cell: any(),
            start: any(),
            end: any(),
            latitude: any(),
            longitude: any(),
            cells: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: vault::outages::Outage,
    ) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: vault::outages::Outage) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use vault::own_zones as _;

use vault::own_zones::AddedZone as _;
const _: () = {
    fn fields(it: &vault::own_zones::AddedZone) {
        let _: &[reference::OwnZone] = typed(&it.zone);
        let _: &[usize] = typed(&it.charges_before);
    }
};
const _: () = {
    fn literal() -> vault::own_zones::AddedZone {
        vault::own_zones::AddedZone { zone: any(), charges_before: any() }
    }
};
const _: () = {
    fn implements(
        it: vault::own_zones::AddedZone,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use vault::own_zones::write as _;
const _: () = {
    fn calls(
        a0: &vault::batch::Batch,
        a1: &[vault::own_zones::AddedZone],
    ) -> error::Result<Option<vault::manifest::Stored>> {
        vault::own_zones::write(a0, a1)
    }
};

use vault::own_zones::write_with_venues as _;
const _: () = {
    fn calls(
        a0: &vault::batch::Batch,
        a1: &[vault::own_zones::AddedZone],
        a2: &std::collections::BTreeSet<String>,
    ) -> error::Result<Option<vault::manifest::Stored>> {
        vault::own_zones::write_with_venues(a0, a1, a2)
    }
};

use vault::people as _;

use vault::people::Attributes as _;
const _: () = {
    fn fields(it: &vault::people::Attributes) {
        let _: &[[u8; 2]] = typed(&it.bins);
        let _: &[u32] = typed(&it.sector);
    }
};
const _: () = {
    fn literal() -> vault::people::Attributes {
        vault::people::Attributes { bins: any(), sector: any() }
    }
};
const _: () = {
    fn reads() {
        let _: &[vault::people::Attributes] = typed(&<vault::people::Attributes>::UNKNOWN);
    }
};
const _: () = {
    const fn calls(a0: vault::people::Attributes, a1: publication::model::Dimension) -> u8 {
        <vault::people::Attributes>::get(a0, a1)
    }
};
const _: () = {
    const fn calls(
        a0: vault::people::Attributes,
        a1: publication::model::Dimension,
        a2: u8,
    ) -> vault::people::Attributes {
        <vault::people::Attributes>::with(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &arrow::array::RecordBatch,
        a1: &std::path::Path,
    ) -> error::Result<Vec<vault::people::Attributes>> {
        <vault::people::Attributes>::of(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &[vault::people::Attributes],
        a1: &arrow::datatypes::DataType,
    ) -> Vec<arrow::array::ArrayRef> {
        <vault::people::Attributes>::arrays(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: vault::people::Attributes,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use vault::people::columns as _;
const _: () = {
    fn calls() -> Vec<(&'static str, arrow::datatypes::DataType)> {
        vault::people::columns()
    }
};

use vault::people::columns_with as _;
const _: () = {
    fn calls(a0: arrow::datatypes::DataType) -> Vec<(&'static str, arrow::datatypes::DataType)> {
        vault::people::columns_with(a0)
    }
};

use vault::places as _;

use vault::places::read as _;
const _: () = {
    fn calls(a0: &std::path::Path) -> error::Result<publication::PlaceErrors> {
        vault::places::read(a0)
    }
};

use vault::places::write as _;
const _: () = {
    fn calls(
        a0: &vault::batch::Batch,
        a1: (publication::Period, &reference::Geography),
        a2: &std::collections::BTreeMap<u16, f64>,
    ) -> error::Result<vault::manifest::Stored> {
        vault::places::write(a0, a1, a2)
    }
};

use vault::population as _;

use vault::population::Census as _;
const _: () = {
    fn fields(it: &vault::population::Census) {
        let _: &[String] = typed(&it.hash);
        let _: &[Vec<vault::population::Zone>] = typed(&it.zones);
    }
};
const _: () = {
    fn literal() -> vault::population::Census {
        vault::population::Census { hash: any(), zones: any() }
    }
};
const _: () = {
    fn implements(
        it: vault::population::Census,
    ) -> impl Clone + Default + Send + Sync + std::fmt::Debug {
        it
    }
};

use vault::population::Group as _;
const _: () = {
    fn is_same(_: &vault::population::Group) {
        let _: std::marker::PhantomData<(
            String,
            Option<reference::Gender>,
            Option<reference::AgeBand>,
        )> = std::marker::PhantomData::<vault::population::Group>;
    }
};

use vault::population::Population as _;
const _: () = {
    fn fields(it: &vault::population::Population) {
        let _: &[Option<reference::Level>] = typed(&it.level);
        let _: &[std::collections::BTreeMap<vault::population::Group, u64>] = typed(&it.groups);
    }
};
const _: () = {
    fn calls(a0: &std::path::Path, a1: &str) -> error::Result<vault::population::Population> {
        <vault::population::Population>::read(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &vault::population::Population,
        a1: &reference::Geography,
    ) -> vault::population::Census {
        <vault::population::Population>::census(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::population::Population, a1: &reference::Geography) -> Vec<f64> {
        <vault::population::Population>::by_sector(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &vault::population::Population,
    ) -> std::collections::BTreeMap<(reference::Gender, reference::AgeBand), f64> {
        <vault::population::Population>::shares(a0)
    }
};
const _: () = {
    fn calls(
        a0: &vault::population::Population,
        a1: &reference::Geography,
    ) -> std::collections::BTreeMap<u16, u64> {
        <vault::population::Population>::by_region(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &vault::population::Population,
        a1: &vault::batch::Batch,
    ) -> error::Result<vault::manifest::Stored> {
        <vault::population::Population>::seal(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: vault::population::Population,
    ) -> impl Clone + Default + Send + Sync + std::fmt::Debug {
        it
    }
};

use vault::population::Zone as _;
const _: () = {
    fn fields(it: &vault::population::Zone) {
        let _: &[Vec<(u16, f64)>] = typed(&it.sectors);
        let _: &[Vec<(Option<reference::Gender>, Option<reference::AgeBand>, f64)>] =
            typed(&it.groups);
    }
};
const _: () = {
    fn literal() -> vault::population::Zone {
        vault::population::Zone { sectors: any(), groups: any() }
    }
};
const _: () = {
    fn calls(a0: &vault::population::Zone) -> impl Iterator<Item = (usize, f64)> {
        <vault::population::Zone>::members(a0)
    }
};
const _: () = {
    fn implements(it: vault::population::Zone) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use vault::ranges as _;

use vault::ranges::JOBS as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&vault::ranges::JOBS);
    }
};

use vault::ranges::Ranges as _;
const _: () = {
    fn calls<'vault>(
        a0: &vault::instance::Instance,
        a1: (&'vault vault::Vault, &'vault vault::storage::Storage),
        a2: publication::Period,
    ) -> error::Result<vault::ranges::Ranges<'vault>> {
        <vault::ranges::Ranges<'vault>>::of(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'vault>(
        a0: &vault::ranges::Ranges<'vault>,
    ) -> impl Iterator<Item = std::ops::Range<u32>> + use<> {
        <vault::ranges::Ranges<'vault>>::all(a0)
    }
};
const _: () = {
    fn calls<'vault>(
        a0: &vault::ranges::Ranges<'vault>,
    ) -> error::Result<Vec<vault::storage::Item>> {
        <vault::ranges::Ranges<'vault>>::of_people(a0)
    }
};
const _: () = {
    fn calls<'vault>(
        a0: &vault::ranges::Ranges<'vault>,
        a1: &std::path::Path,
    ) -> error::Result<Vec<vault::storage::Item>> {
        <vault::ranges::Ranges<'vault>>::of_table(a0, a1)
    }
};
const _: () = {
    fn calls<'vault>(a0: &vault::ranges::Ranges<'vault>, a1: usize) -> error::Result<()> {
        <vault::ranges::Ranges<'vault>>::complete(a0, a1)
    }
};
const _: () = {
    fn implements<'vault>(it: vault::ranges::Ranges<'vault>) -> impl Send + Sync {
        it
    }
};

use vault::ranges::complete as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &vault::Vault,
        a2: &[publication::Period],
    ) -> error::Result<()> {
        vault::ranges::complete(a0, a1, a2)
    }
};

use vault::ranges::sweep as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: Option<&vault::manifest::Manifest>,
    ) -> error::Result<()> {
        vault::ranges::sweep(a0, a1)
    }
};

use vault::ranges::synchronise as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance, a1: bool) -> error::Result<(usize, u64)> {
        vault::ranges::synchronise(a0, a1)
    }
};

use vault::requests as _;

use vault::requests::Desk as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &'static dyn vault::clock::Clock,
        a2: Box<dyn vault::requests::Objections>,
    ) -> vault::requests::Desk {
        <vault::requests::Desk>::new(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &vault::requests::Desk) -> bool {
        <vault::requests::Desk>::can_send(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::requests::Desk, a1: &str) -> error::Result<String> {
        <vault::requests::Desk>::code(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::requests::Desk, a1: std::net::IpAddr, a2: &[&str]) -> std::net::IpAddr {
        <vault::requests::Desk>::client(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &vault::requests::Desk, a1: &str, a2: std::net::IpAddr) -> error::Result<()> {
        <vault::requests::Desk>::send_code(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &vault::requests::Desk,
        a1: &str,
        a2: &str,
    ) -> error::Result<vault::requests::SubjectReceipt> {
        <vault::requests::Desk>::object_with_code(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &vault::requests::Desk,
        a1: &str,
    ) -> error::Result<vault::requests::SubjectReceipt> {
        <vault::requests::Desk>::object(a0, a1)
    }
};
const _: () = {
    fn implements(it: vault::requests::Desk) -> impl Send + Sync {
        it
    }
};

use vault::requests::Found as _;
const _: () = {
    fn fields(it: &vault::requests::Found) {
        let _: &[String] = typed(&it.receipt);
        let _: &[vault::requests::Request] = typed(&it.request);
        let _: &[String] = typed(&it.at);
        let _: &[Option<vault::requests::Proof>] = typed(&it.proof);
    }
};
const _: () = {
    fn literal() -> vault::requests::Found {
        vault::requests::Found { receipt: any(), request: any(), at: any(), proof: any() }
    }
};
const _: () = {
    fn implements(
        it: vault::requests::Found,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use vault::requests::Logged as _;
const _: () = {
    fn fields(it: &vault::requests::Logged) {
        let _: &[String] = typed(&it.receipt);
        let _: &[vault::requests::Request] = typed(&it.request);
        let _: &[String] = typed(&it.at);
        let _: &[Option<String>] = typed(&it.day);
    }
};
const _: () = {
    fn literal() -> vault::requests::Logged {
        vault::requests::Logged { receipt: any(), request: any(), at: any(), day: any() }
    }
};
const _: () = {
    fn implements(
        it: vault::requests::Logged,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: vault::requests::Logged) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use vault::requests::Objections as _;
const _: () = {
    fn calls<This>(a0: &This, a1: &str) -> error::Result<String>
    where
        This: vault::requests::Objections,
    {
        <This as vault::requests::Objections>::normalise(a0, a1)
    }
};
const _: () = {
    fn calls<This>(a0: &This, a1: &str) -> error::Result<bool>
    where
        This: vault::requests::Objections,
    {
        <This as vault::requests::Objections>::is_reachable(a0, a1)
    }
};
const _: () = {
    fn calls<This>(
        a0: &This,
        a1: &str,
        a2: &dyn vault::clock::Clock,
    ) -> error::Result<vault::requests::SubjectReceipt>
    where
        This: vault::requests::Objections,
    {
        <This as vault::requests::Objections>::object(a0, a1, a2)
    }
};
const _: () = {
    fn is_object(_: &dyn vault::requests::Objections) {}
};
const _: () = {
    struct Outside<T>(T);
    impl<This> vault::requests::Objections for Outside<This>
    where
        This: vault::requests::Objections,
        Self: Send,
        Self: Sync,
    {
        fn normalise(self: &Self, number: &str) -> error::Result<String> {
            any()
        }
        fn is_reachable(self: &Self, number: &str) -> error::Result<bool> {
            any()
        }
        fn object(
            self: &Self,
            number: &str,
            clock: &dyn vault::clock::Clock,
        ) -> error::Result<vault::requests::SubjectReceipt> {
            any()
        }
    }
};

use vault::requests::Proof as _;
const _: () = {
    fn fields(it: &vault::requests::Proof) {
        let _: &[String] = typed(&it.day);
        let _: &[u64] = typed(&it.entry);
        let _: &[String] = typed(&it.root);
        let _: &[String] = typed(&it.leaf);
        let _: &[u64] = typed(&it.index);
        let _: &[u64] = typed(&it.size);
        let _: &[Vec<String>] = typed(&it.path);
    }
};
const _: () = {
    fn literal() -> vault::requests::Proof {
        vault::requests::Proof {
            day: any(),
            entry: any(),
            root: any(),
            leaf: any(),
            index: any(),
            size: any(),
            path: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: vault::requests::Proof,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use vault::requests::Request as _;
const _: () = {
    fn matches(it: &vault::requests::Request) {
        match it {
            vault::requests::Request::Object => {}
            vault::requests::Request::Erase => {}
        }
    }
};
const _: () = {
    const fn calls(a0: vault::requests::Request) -> &'static str {
        <vault::requests::Request>::word(a0)
    }
};
const _: () = {
    fn implements(
        it: vault::requests::Request,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: vault::requests::Request) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use vault::requests::SubjectReceipt as _;
const _: () = {
    fn fields(it: &vault::requests::SubjectReceipt) {
        let _: &[bool] = typed(&it.held);
        let _: &[Option<String>] = typed(&it.receipt);
        let _: &[vault::requests::Request] = typed(&it.request);
        let _: &[String] = typed(&it.at);
        let _: &[Vec<String>] = typed(&it.periods);
        let _: &[Vec<String>] = typed(&it.unlinkable);
        let _: &[String] = typed(&it.remaining);
        let _: &[Vec<String>] = typed(&it.effect);
    }
};
const _: () = {
    fn literal() -> vault::requests::SubjectReceipt {
        vault::requests::SubjectReceipt {
            held: any(),
            receipt: any(),
            request: any(),
            at: any(),
            periods: any(),
            unlinkable: any(),
            remaining: any(),
            effect: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: vault::requests::SubjectReceipt,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use vault::requests::close as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance, a1: &str) -> error::Result<Vec<String>> {
        vault::requests::close(a0, a1)
    }
};

use vault::requests::find as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &ledger::History,
        a2: &str,
    ) -> error::Result<vault::requests::Found> {
        vault::requests::find(a0, a1, a2)
    }
};

use vault::requests::list as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<Vec<vault::requests::Logged>> {
        vault::requests::list(a0)
    }
};

use vault::requests::log as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &[vault::requests::SubjectReceipt],
    ) -> error::Result<()> {
        vault::requests::log(a0, a1)
    }
};

use vault::requests::root as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance, a1: &str) -> error::Result<String> {
        vault::requests::root(a0, a1)
    }
};

use vault::scratch as _;

use vault::scratch::Scratch as _;
const _: () = {
    fn calls(a0: &std::path::Path) -> std::io::Result<vault::scratch::Scratch> {
        <vault::scratch::Scratch>::new(a0)
    }
};
const _: () = {
    fn calls(a0: &mut vault::scratch::Scratch, a1: &[u8]) -> std::io::Result<vault::cipher::Plain> {
        <vault::scratch::Scratch>::append(a0, a1)
    }
};
const _: () = {
    fn implements(it: vault::scratch::Scratch) -> impl Send + Sync {
        it
    }
};

use vault::sectors as _;

use vault::sectors::NONE as _;
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&vault::sectors::NONE);
    }
};

use vault::sectors::column as _;
const _: () = {
    fn calls(
        a0: &arrow::datatypes::DataType,
        a1: impl Iterator<Item = u32>,
    ) -> arrow::array::ArrayRef {
        vault::sectors::column(a0, a1)
    }
};

use vault::sectors::data_type as _;
const _: () = {
    fn calls(a0: &reference::Geography) -> arrow::datatypes::DataType {
        vault::sectors::data_type(a0)
    }
};

use vault::sectors::of_column as _;
const _: () = {
    fn calls(a0: &dyn arrow::array::Array) -> Option<Vec<u32>> {
        vault::sectors::of_column(a0)
    }
};

use vault::sectors::position as _;
const _: () = {
    fn calls(a0: u32) -> usize {
        vault::sectors::position(a0)
    }
};

use vault::sectors::read as _;
const _: () = {
    fn calls(a0: &arrow::array::RecordBatch, a1: &std::path::Path) -> error::Result<Vec<u32>> {
        vault::sectors::read(a0, a1)
    }
};

use vault::sectors::type_in as _;
const _: () = {
    fn calls(a0: &arrow::array::RecordBatch) -> arrow::datatypes::DataType {
        vault::sectors::type_in(a0)
    }
};

use vault::shelf as _;

use vault::shelf::Shelf as _;
const _: () = {
    fn calls(
        a0: &vault::Vault,
        a1: publication::Period,
        a2: &str,
    ) -> error::Result<Option<vault::shelf::Shelf>> {
        <vault::shelf::Shelf>::of(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &vault::shelf::Shelf,
        a1: &impl serde::Serialize,
    ) -> error::Result<vault::table::Table> {
        <vault::shelf::Shelf>::table(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::shelf::Shelf, a1: u64) -> error::Result<bool> {
        <vault::shelf::Shelf>::make_room(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &vault::shelf::Shelf,
        a1: &vault::table::Table,
        a2: &[(&str, arrow::datatypes::DataType)],
    ) -> error::Result<vault::table::TableWriter> {
        <vault::shelf::Shelf>::write(a0, a1, a2)
    }
};
const _: () = {
    fn implements(it: vault::shelf::Shelf) -> impl Send + Sync {
        it
    }
};

use vault::spans as _;
const _: () = {
    fn calls(a0: impl Iterator<Item = jiff::civil::Date>) -> Vec<String> {
        vault::spans(a0)
    }
};

use vault::stay as _;

use vault::stay::ABROAD as _;
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&vault::stay::ABROAD);
    }
};

use vault::stay::DAYTIME as _;
const _: () = {
    fn reads() {
        let _: &[std::ops::Range<u8>] = typed(&vault::stay::DAYTIME);
    }
};

use vault::stay::GAP_STEPS_MAX as _;
const _: () = {
    fn reads() {
        let _: &[u16] = typed(&vault::stay::GAP_STEPS_MAX);
    }
};

use vault::stay::HOUR_STEPS as _;
const _: () = {
    fn reads() {
        let _: &[u16] = typed(&vault::stay::HOUR_STEPS);
    }
};

use vault::stay::KILOMETRES_A_DAY_MAX as _;
const _: () = {
    fn reads() {
        let _: &[u64] = typed(&vault::stay::KILOMETRES_A_DAY_MAX);
    }
};

use vault::stay::LocalDay as _;
const _: () = {
    fn calls(
        a0: jiff::civil::Date,
        a1: &jiff::tz::TimeZone,
    ) -> error::Result<vault::stay::LocalDay> {
        <vault::stay::LocalDay>::new(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: &vault::stay::LocalDay) -> u16 {
        <vault::stay::LocalDay>::steps(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::stay::LocalDay, a1: u16) -> u8 {
        <vault::stay::LocalDay>::hour(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::stay::LocalDay, a1: std::ops::Range<u8>) -> std::ops::Range<u16> {
        <vault::stay::LocalDay>::span(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::stay::LocalDay, a1: std::ops::Range<u16>, a2: std::ops::Range<u8>) -> u16 {
        <vault::stay::LocalDay>::within(a0, a1, a2)
    }
};
const _: () = {
    fn implements(
        it: vault::stay::LocalDay,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: vault::stay::LocalDay) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use vault::stay::NIGHT_GAP_STEPS_MAX as _;
const _: () = {
    fn reads() {
        let _: &[u16] = typed(&vault::stay::NIGHT_GAP_STEPS_MAX);
    }
};

use vault::stay::SPELLS_MAX as _;
const _: () = {
    fn reads() {
        let _: &[u8] = typed(&vault::stay::SPELLS_MAX);
    }
};

use vault::stay::SPELL_HOURS as _;
const _: () = {
    fn reads() {
        let _: &[std::ops::Range<u8>] = typed(&vault::stay::SPELL_HOURS);
    }
};

use vault::stay::SPELL_SECONDS as _;
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&vault::stay::SPELL_SECONDS);
    }
};

use vault::stay::STAYS_A_DAY_MAX as _;
const _: () = {
    fn reads() {
        let _: &[u64] = typed(&vault::stay::STAYS_A_DAY_MAX);
    }
};

use vault::stay::STAY_STEPS_MIN as _;
const _: () = {
    fn reads() {
        let _: &[u16] = typed(&vault::stay::STAY_STEPS_MIN);
    }
};

use vault::stay::STEP_MINUTES as _;
const _: () = {
    fn reads() {
        let _: &[u16] = typed(&vault::stay::STEP_MINUTES);
    }
};

use vault::stay::Segment as _;
const _: () = {
    fn fields(it: &vault::stay::Segment) {
        let _: &[u32] = typed(&it.person);
        let _: &[u16] = typed(&it.start);
        let _: &[u16] = typed(&it.steps);
        let _: &[u32] = typed(&it.mast);
        let _: &[vault::stay::SegmentKind] = typed(&it.kind);
    }
};
const _: () = {
    fn literal() -> vault::stay::Segment {
        vault::stay::Segment { person: any(), start: any(), steps: any(), mast: any(), kind: any() }
    }
};
const _: () = {
    const fn calls(a0: &vault::stay::Segment) -> u16 {
        <vault::stay::Segment>::end(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::stay::Segment) -> Option<u16> {
        <vault::stay::Segment>::country(a0)
    }
};
const _: () = {
    fn calls<'batch>(
        a0: &'batch arrow::array::RecordBatch,
        a1: std::ops::Range<usize>,
        a2: &std::path::Path,
    ) -> error::Result<impl Iterator<Item = vault::stay::Segment> + use<'batch>> {
        <vault::stay::Segment>::rows(a0, a1, a2)
    }
};
const _: () = {
    fn implements(
        it: vault::stay::Segment,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: vault::stay::Segment) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use vault::stay::SegmentKind as _;
const _: () = {
    fn matches(it: &vault::stay::SegmentKind) {
        match it {
            vault::stay::SegmentKind::Stay => {}
            vault::stay::SegmentKind::Move => {}
            vault::stay::SegmentKind::Undetermined => {}
            vault::stay::SegmentKind::Abroad => {}
        }
    }
};
const _: () = {
    const fn calls(a0: vault::stay::SegmentKind) -> u8 {
        <vault::stay::SegmentKind>::code(a0)
    }
};
const _: () = {
    fn implements(
        it: vault::stay::SegmentKind,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: vault::stay::SegmentKind) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use vault::stay::StayRow as _;
const _: () = {
    fn fields(it: &vault::stay::StayRow) {
        let _: &[vault::stay::Segment] = typed(&it.segment);
        let _: &[bool] = typed(&it.is_thinned);
        let _: &[Option<u8>] = typed(&it.spells);
    }
};
const _: () = {
    fn literal() -> vault::stay::StayRow {
        vault::stay::StayRow { segment: any(), is_thinned: any(), spells: any() }
    }
};
const _: () = {
    fn calls(a0: &vault::stay::StayRow) -> u8 {
        <vault::stay::StayRow>::code(a0)
    }
};
const _: () = {
    fn calls<'batch>(
        a0: &'batch arrow::array::RecordBatch,
        a1: std::ops::Range<usize>,
        a2: &std::path::Path,
    ) -> error::Result<impl Iterator<Item = vault::stay::StayRow> + use<'batch>> {
        <vault::stay::StayRow>::rows(a0, a1, a2)
    }
};
const _: () = {
    fn implements(
        it: vault::stay::StayRow,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: vault::stay::StayRow) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use vault::stay::Stays as _;
const _: () = {
    fn fields(it: &vault::stay::Stays) {
        let _: &[Vec<(jiff::civil::Date, std::path::PathBuf)>] = typed(&it.days);
        let _: &[Vec<std::path::PathBuf>] = typed(&it.earlier_homes);
        let _: &[Option<u8>] = typed(&it.months_linked);
        let _: &[Option<std::path::PathBuf>] = typed(&it.masts);
        let _: &[jiff::tz::TimeZone] = typed(&it.zone);
        let _: &[Vec<(u32, u16)>] = typed(&it.guests);
        let _: &[Option<vault::keys::StayKey>] = typed(&it.key);
    }
};
const _: () = {
    fn literal() -> vault::stay::Stays {
        vault::stay::Stays {
            days: any(),
            earlier_homes: any(),
            months_linked: any(),
            masts: any(),
            zone: any(),
            guests: any(),
            key: any(),
        }
    }
};
const _: () = {
    const fn calls<'day>(
        a0: &'day vault::stay::Stays,
        a1: &'day std::path::Path,
    ) -> vault::table::Source<'day> {
        <vault::stay::Stays>::table(a0, a1)
    }
};
const _: () = {
    fn implements(it: vault::stay::Stays) -> impl Clone + Default + Send + Sync + std::fmt::Debug {
        it
    }
};

use vault::storage as _;

use vault::storage::Item as _;
const _: () = {
    fn calls(a0: &str) -> error::Result<vault::storage::Item> {
        <vault::storage::Item>::new_in(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this vault::storage::Item) -> &'this str {
        <vault::storage::Item>::name(a0)
    }
};
const _: () = {
    fn implements(it: vault::storage::Item) -> impl Clone + Send + Sync + serde::Serialize {
        it
    }
};
const _: () = {
    fn implements<'de>(it: vault::storage::Item) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use vault::storage::Listed as _;
const _: () = {
    fn fields(it: &vault::storage::Listed) {
        let _: &[String] = typed(&it.name);
        let _: &[u64] = typed(&it.bytes);
    }
};
const _: () = {
    fn literal() -> vault::storage::Listed {
        vault::storage::Listed { name: any(), bytes: any() }
    }
};
const _: () = {
    fn implements(it: vault::storage::Listed) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use vault::storage::Storage as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<Option<vault::storage::Storage>> {
        <vault::storage::Storage>::of(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<Option<vault::storage::Storage>> {
        <vault::storage::Storage>::prepared(a0)
    }
};
const _: () = {
    fn calls(a0: &str) -> error::Result<vault::storage::Storage> {
        <vault::storage::Storage>::open(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this vault::storage::Storage) -> &'this str {
        <vault::storage::Storage>::address(a0)
    }
};
const _: () = {
    fn calls(
        a0: &vault::storage::Storage,
        a1: &vault::storage::Item,
        a2: &[u8],
    ) -> error::Result<()> {
        <vault::storage::Storage>::put(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &vault::storage::Storage,
        a1: &[vault::storage::Item],
    ) -> error::Result<Vec<vault::cipher::Plain>> {
        <vault::storage::Storage>::get_all(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::storage::Storage, a1: &vault::storage::Item) -> error::Result<bool> {
        <vault::storage::Storage>::has(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &vault::storage::Storage,
        a1: &vault::storage::Item,
    ) -> error::Result<bytes::Bytes> {
        <vault::storage::Storage>::get(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &vault::storage::Storage,
        a1: &vault::storage::Item,
        a2: &impl serde::Serialize,
    ) -> error::Result<()> {
        <vault::storage::Storage>::send(a0, a1, a2)
    }
};
const _: () = {
    fn calls<T>(a0: &vault::storage::Storage, a1: &vault::storage::Item) -> error::Result<T>
    where
        T: serde::de::DeserializeOwned,
    {
        <vault::storage::Storage>::receive::<T>(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::storage::Storage, a1: &str) -> error::Result<Vec<vault::storage::Listed>> {
        <vault::storage::Storage>::list(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::storage::Storage, a1: &[vault::storage::Listed]) -> error::Result<()> {
        <vault::storage::Storage>::remove(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &vault::storage::Storage,
        a1: &vault::storage::Item,
        a2: &dyn std::fmt::Display,
    ) -> error::Error {
        <vault::storage::Storage>::damaged(a0, a1, a2)
    }
};
const _: () = {
    fn implements(it: vault::storage::Storage) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use vault::storage::bucket as _;
const _: () = {
    fn calls(a0: &str) -> object_store::Result<object_store::aws::AmazonS3> {
        vault::storage::bucket(a0)
    }
};

use vault::storage::decode as _;
const _: () = {
    fn calls<T>(a0: &[u8]) -> error::Result<T>
    where
        T: serde::de::DeserializeOwned,
    {
        vault::storage::decode::<T>(a0)
    }
};

use vault::storage::encode as _;
const _: () = {
    fn calls(a0: &impl serde::Serialize) -> error::Result<Vec<u8>> {
        vault::storage::encode(a0)
    }
};

use vault::storage::key_of as _;
const _: () = {
    fn calls(a0: &str) -> object_store::Result<object_store::path::Path> {
        vault::storage::key_of(a0)
    }
};

use vault::table as _;

use vault::table::Source as _;
const _: () = {
    fn fields<'table>(it: &vault::table::Source<'table>) {
        let _: &[&'table std::path::Path] = typed(&it.path);
        let _: &[Option<&'table vault::keys::TableKeys>] = typed(&it.key);
    }
};
const _: () = {
    fn literal<'table>() -> vault::table::Source<'table> {
        vault::table::Source { path: any(), key: any() }
    }
};
const _: () = {
    fn calls<'any>(a0: vault::table::Source<'any>) -> error::Result<vault::cipher::Plain> {
        <vault::table::Source<'any>>::open(a0)
    }
};
const _: () = {
    fn implements<'table>(
        it: vault::table::Source<'table>,
    ) -> impl Clone + Copy + From<&'table vault::table::Table> + Send + Sync + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'table, P>(it: vault::table::Source<'table>) -> impl From<&'table P>
    where
        P: std::convert::AsRef<std::path::Path>,
        P: ?Sized,
    {
        it
    }
};

use vault::table::Table as _;
const _: () = {
    const fn calls(a0: std::path::PathBuf, a1: vault::keys::TableKeys) -> vault::table::Table {
        <vault::table::Table>::new(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::table::Table) -> error::Result<Vec<u32>> {
        <vault::table::Table>::persons(a0)
    }
};
const _: () = {
    fn implements(
        it: vault::table::Table,
    ) -> impl Clone + Send + Sync + std::fmt::Debug + std::ops::Deref<Target = std::path::Path>
    {
        it
    }
};
const _: () = {
    fn implements<'table>(
        it: vault::table::Source<'table>,
    ) -> impl From<&'table vault::table::Table> {
        it
    }
};

use vault::table::TableWriter as _;
const _: () = {
    fn calls(
        a0: &vault::batch::Batch,
        a1: &str,
        a2: &[(&str, arrow::datatypes::DataType)],
        a3: &vault::keys::TableKeys,
    ) -> error::Result<vault::table::TableWriter> {
        <vault::table::TableWriter>::stage(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(
        a0: &str,
        a1: std::path::PathBuf,
        a2: &[(&str, arrow::datatypes::DataType)],
    ) -> error::Result<vault::table::TableWriter> {
        <vault::table::TableWriter>::create(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &str,
        a1: std::path::PathBuf,
        a2: &[(&str, arrow::datatypes::DataType)],
        a3: Option<&vault::keys::TableKeys>,
    ) -> error::Result<vault::table::TableWriter> {
        <vault::table::TableWriter>::with_key(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(
        a0: &mut vault::table::TableWriter,
        a1: Vec<std::sync::Arc<dyn arrow::array::Array>>,
    ) -> error::Result<()> {
        <vault::table::TableWriter>::write(a0, a1)
    }
};
const _: () = {
    fn calls(a0: vault::table::TableWriter) -> error::Result<vault::manifest::Stored> {
        <vault::table::TableWriter>::finish(a0)
    }
};
const _: () = {
    fn implements(it: vault::table::TableWriter) -> impl Send {
        it
    }
};

use vault::table::batches as _;
const _: () = {
    fn calls(
        a0: vault::table::Source<'_>,
    ) -> error::Result<impl Iterator<Item = error::Result<arrow::array::RecordBatch>> + use<>> {
        vault::table::batches(a0)
    }
};

use vault::table::column as _;
const _: () = {
    fn calls<'batch, T>(
        a0: &'batch arrow::array::RecordBatch,
        a1: usize,
        a2: &std::path::Path,
    ) -> error::Result<&'batch T>
    where
        T: 'static,
    {
        vault::table::column::<T>(a0, a1, a2)
    }
};

use vault::table::read as _;
const _: () = {
    fn calls<'table>(
        a0: impl Into<vault::table::Source<'table>>,
        a1: impl FnMut(&arrow::array::RecordBatch) -> error::Result<()>,
    ) -> error::Result<()> {
        vault::table::read(a0, a1)
    }
};

use vault::table::read_first as _;
const _: () = {
    fn calls(
        a0: &std::path::Path,
        a1: usize,
        a2: impl FnMut(&arrow::array::RecordBatch) -> error::Result<()>,
    ) -> error::Result<()> {
        vault::table::read_first(a0, a1, a2)
    }
};

use vault::table::read_persons as _;
const _: () = {
    fn calls(a0: &std::path::Path) -> error::Result<Vec<u32>> {
        vault::table::read_persons(a0)
    }
};

use vault::table::row_count as _;
const _: () = {
    fn calls<'table>(a0: impl Into<vault::table::Source<'table>>) -> error::Result<u64> {
        vault::table::row_count(a0)
    }
};

use vault::table::schema as _;
const _: () = {
    fn calls<'table>(
        a0: impl Into<vault::table::Source<'table>>,
    ) -> error::Result<arrow::datatypes::SchemaRef> {
        vault::table::schema(a0)
    }
};

use vault::visit as _;

use vault::visit::NO_HOUR as _;
const _: () = {
    fn reads() {
        let _: &[u8] = typed(&vault::visit::NO_HOUR);
    }
};

use vault::visit::OLD_MARK as _;
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&vault::visit::OLD_MARK);
    }
};

use vault::visit::Records as _;
const _: () = {
    fn fields(it: &vault::visit::Records) {
        let _: &[u64] = typed(&it.readable);
        let _: &[u64] = typed(&it.unreadable);
    }
};
const _: () = {
    fn literal() -> vault::visit::Records {
        vault::visit::Records { readable: any(), unreadable: any() }
    }
};
const _: () = {
    const fn calls(a0: bool) -> u32 {
        <vault::visit::Records>::number_of_one(a0)
    }
};
const _: () = {
    fn calls(a0: u32, a1: usize) -> Option<vault::visit::Records> {
        <vault::visit::Records>::of_row(a0, a1)
    }
};
const _: () = {
    fn calls(a0: impl Iterator<Item = u32>, a1: usize) -> vault::visit::Records {
        <vault::visit::Records>::of_rows(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: vault::visit::Records, a1: vault::visit::Records) -> vault::visit::Records {
        <vault::visit::Records>::and(a0, a1)
    }
};
const _: () = {
    fn calls(a0: vault::visit::Records) -> impl Iterator<Item = u32> {
        <vault::visit::Records>::numbers(a0)
    }
};
const _: () = {
    fn implements(
        it: vault::visit::Records,
    ) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug
    {
        it
    }
};

use vault::visit::SITES_MAX as _;
const _: () = {
    fn reads() {
        let _: &[usize] = typed(&vault::visit::SITES_MAX);
    }
};

use vault::workers as _;

use vault::workers::Dispatch as _;
const _: () = {
    fn is_same(_: &vault::workers::Dispatch) {
        let _: std::marker::PhantomData<
            fn(&vault::workers::Job<'_>, &mut vault::workers::Done<'_>) -> error::Result<()>,
        > = std::marker::PhantomData::<vault::workers::Dispatch>;
    }
};

use vault::workers::Done as _;
const _: () = {
    fn is_same<'done>(_: &vault::workers::Done<'done>) {
        let _: std::marker::PhantomData<dyn FnMut(usize, &[u8]) -> error::Result<()> + 'done> =
            std::marker::PhantomData::<vault::workers::Done<'done>>;
    }
};

use vault::workers::Job as _;
const _: () = {
    fn fields<'job>(it: &vault::workers::Job<'job>) {
        let _: &[&'job vault::instance::Instance] = typed(&it.instance);
        let _: &[&'job vault::instance::Cluster] = typed(&it.cluster);
        let _: &[&'job vault::storage::Storage] = typed(&it.storage);
        let _: &[&'job str] = typed(&it.folder);
        let _: &[vault::workers::Work] = typed(&it.work);
        let _: &[vault::storage::Item] = typed(&it.common);
        let _: &[Vec<Vec<u8>>] = typed(&it.tasks);
    }
};
const _: () = {
    fn literal<'job>() -> vault::workers::Job<'job> {
        vault::workers::Job {
            instance: any(),
            cluster: any(),
            storage: any(),
            folder: any(),
            work: any(),
            common: any(),
            tasks: any(),
        }
    }
};
const _: () = {
    fn implements<'job>(it: vault::workers::Job<'job>) -> impl Send + Sync {
        it
    }
};

use vault::workers::Shared as _;
const _: () = {
    fn calls(a0: &vault::workers::Shared) {
        <vault::workers::Shared>::forget(a0)
    }
};
const _: () = {
    fn implements(it: vault::workers::Shared) -> impl Default + Send + Sync {
        it
    }
};

use vault::workers::Task as _;
const _: () = {
    fn fields<'task>(it: &vault::workers::Task<'task>) {
        let _: &[&'task vault::storage::Storage] = typed(&it.storage);
        let _: &[&'task str] = typed(&it.folder);
        let _: &[&'task vault::storage::Item] = typed(&it.common);
        let _: &[&'task vault::workers::Shared] = typed(&it.shared);
        let _: &[&'task [u8]] = typed(&it.own);
        let _: &[u64] = typed(&it.memory);
        let _: &[&'task std::path::Path] = typed(&it.spill);
    }
};
const _: () = {
    fn literal<'task>() -> vault::workers::Task<'task> {
        vault::workers::Task {
            storage: any(),
            folder: any(),
            common: any(),
            shared: any(),
            own: any(),
            memory: any(),
            spill: any(),
        }
    }
};
const _: () = {
    fn calls<'any, C, T, R>(
        a0: &vault::workers::Task<'any>,
        a1: impl FnOnce(&C, T) -> error::Result<R>,
    ) -> error::Result<Vec<u8>>
    where
        C: serde::de::DeserializeOwned + Send + Sync + 'static,
        T: serde::de::DeserializeOwned,
        R: serde::Serialize,
    {
        <vault::workers::Task<'any>>::run::<C, T, R>(a0, a1)
    }
};
const _: () = {
    fn implements<'task>(it: vault::workers::Task<'task>) -> impl Send + Sync {
        it
    }
};

use vault::workers::Work as _;
const _: () = {
    fn matches(it: &vault::workers::Work) {
        match it {
            vault::workers::Work::Count => {}
            vault::workers::Work::Read => {}
            vault::workers::Work::Seal => {}
            vault::workers::Work::Check => {}
        }
    }
};
const _: () = {
    fn implements(
        it: vault::workers::Work,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: vault::workers::Work) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use vault::workers::Workers as _;
const _: () = {
    fn fields<'instance>(it: &vault::workers::Workers<'instance>) {
        let _: &[&'instance vault::instance::Cluster] = typed(&it.cluster);
        let _: &[vault::storage::Storage] = typed(&it.storage);
        let _: &[String] = typed(&it.folder);
    }
};
const _: () = {
    fn calls<'instance>(
        a0: &'instance vault::instance::Instance,
    ) -> error::Result<Option<vault::workers::Workers<'instance>>> {
        <vault::workers::Workers<'instance>>::of(a0)
    }
};
const _: () = {
    fn calls<'instance, T, R>(
        a0: &vault::workers::Workers<'instance>,
        a1: vault::workers::Work,
        a2: &impl serde::Serialize,
        a3: &[T],
        a4: impl FnMut(R) -> error::Result<()>,
    ) -> error::Result<()>
    where
        T: serde::Serialize,
        R: serde::de::DeserializeOwned,
    {
        <vault::workers::Workers<'instance>>::run::<T, R>(a0, a1, a2, a3, a4)
    }
};
const _: () = {
    fn implements<'instance>(it: vault::workers::Workers<'instance>) -> impl Send + Sync {
        it
    }
};

use vault::workers::provide as _;
const _: () = {
    fn calls(a0: vault::workers::Dispatch) {
        vault::workers::provide(a0)
    }
};

use vault::zones as _;

use vault::zones::read as _;
const _: () = {
    fn calls(a0: &std::path::Path) -> error::Result<reference::Geography> {
        vault::zones::read(a0)
    }
};

use vault::zones::write as _;
const _: () = {
    fn calls(
        a0: &vault::batch::Batch,
        a1: &[reference::Zone],
    ) -> error::Result<vault::manifest::Stored> {
        vault::zones::write(a0, a1)
    }
};

use vault::zones::write_levels as _;
const _: () = {
    fn calls(
        a0: &vault::batch::Batch,
        a1: &reference::Levels,
    ) -> error::Result<vault::manifest::Stored> {
        vault::zones::write_levels(a0, a1)
    }
};
