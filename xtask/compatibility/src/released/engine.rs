//! The released interface of `engine`. Generated; never edit it.

use crate::{any, typed};

use engine::Clock as _;

use engine::Error as _;
const _: () = {
    fn is_same(_: &engine::Error) {
        let _: std::marker::PhantomData<error::Error> = std::marker::PhantomData::<engine::Error>;
    }
};

use engine::Instance as _;
const _: () = {
    fn is_same(_: &engine::Instance) {
        let _: std::marker::PhantomData<vault::instance::Instance> =
            std::marker::PhantomData::<engine::Instance>;
    }
};

use engine::Kind as _;
const _: () = {
    fn is_same(_: &engine::Kind) {
        let _: std::marker::PhantomData<error::Kind> = std::marker::PhantomData::<engine::Kind>;
    }
};

use engine::Released as _;
const _: () = {
    fn is_same(_: &engine::Released) {
        let _: std::marker::PhantomData<measurement::release::Released> =
            std::marker::PhantomData::<engine::Released>;
    }
};

use engine::Result as _;
const _: () = {
    fn is_same<T, E>(_: &engine::Result<T, E>) {
        let _: std::marker::PhantomData<error::Result<T, E>> =
            std::marker::PhantomData::<engine::Result<T, E>>;
    }
};

use engine::Sealed as _;
const _: () = {
    fn is_same(_: &engine::Sealed) {
        let _: std::marker::PhantomData<measurement::count::Sealed> =
            std::marker::PhantomData::<engine::Sealed>;
    }
};

use engine::SystemClock as _;
const _: () = {
    fn is_same(_: &engine::SystemClock) {
        let _: std::marker::PhantomData<vault::clock::SystemClock> =
            std::marker::PhantomData::<engine::SystemClock>;
    }
};

use engine::Today as _;
const _: () = {
    fn is_same(_: &engine::Today) {
        let _: std::marker::PhantomData<vault::keys::Today> =
            std::marker::PhantomData::<engine::Today>;
    }
};

use engine::clock as _;

use engine::clock::Clock as _;

use engine::clock::DayRange as _;
const _: () = {
    fn is_same(_: &engine::clock::DayRange) {
        let _: std::marker::PhantomData<vault::clock::DayRange> =
            std::marker::PhantomData::<engine::clock::DayRange>;
    }
};

use engine::clock::SystemClock as _;
const _: () = {
    fn is_same(_: &engine::clock::SystemClock) {
        let _: std::marker::PhantomData<vault::clock::SystemClock> =
            std::marker::PhantomData::<engine::clock::SystemClock>;
    }
};

use engine::clock::time_zone as _;
const _: () = {
    fn calls(a0: &str) -> Result<jiff::tz::TimeZone, jiff::Error> {
        engine::clock::time_zone(a0)
    }
};

use engine::count as _;

use engine::count::Constants as _;
const _: () = {
    fn is_same(_: &engine::count::Constants) {
        let _: std::marker::PhantomData<measurement::count::Constants> =
            std::marker::PhantomData::<engine::count::Constants>;
    }
};

use engine::count::Counting as _;
const _: () = {
    fn is_same(_: &engine::count::Counting) {
        let _: std::marker::PhantomData<measurement::count::Counting> =
            std::marker::PhantomData::<engine::count::Counting>;
    }
};

use engine::count::Effort as _;
const _: () = {
    fn is_same<'effort>(_: &engine::count::Effort<'effort>) {
        let _: std::marker::PhantomData<measurement::count::Effort<'effort>> =
            std::marker::PhantomData::<engine::count::Effort<'effort>>;
    }
};

use engine::count::STOPPED as _;
const _: () = {
    fn reads() {
        let _: &[error::Code] = typed(&engine::count::STOPPED);
    }
};

use engine::count::Sealed as _;
const _: () = {
    fn is_same(_: &engine::count::Sealed) {
        let _: std::marker::PhantomData<measurement::count::Sealed> =
            std::marker::PhantomData::<engine::count::Sealed>;
    }
};

use engine::count::bound_and_count as _;
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: &vault::Snapshot,
        a2: privacy::BoundingKey,
        a3: (usize, Option<std::time::Duration>),
    ) -> error::Result<measurement::count::Sealed> {
        engine::count::bound_and_count(a0, a1, a2, a3)
    }
};

use engine::count::count_all as _;
const _: () = {
    fn calls(
        a0: &[(&planning::plan::PrivatePlan, measurement::count::Counting, privacy::BoundingKey)],
        a1: &vault::Snapshot,
        a2: &measurement::count::Effort<'_>,
    ) -> error::Result<Vec<measurement::count::Sealed>> {
        engine::count::count_all(a0, a1, a2)
    }
};

use engine::count::count_all_on as _;
const _: () = {
    fn calls(
        a0: &vault::workers::Workers<'_>,
        a1: (&vault::instance::Instance, &vault::Vault, &vault::Snapshot),
        a2: &[(&planning::plan::PrivatePlan, measurement::count::Counting, [u8; 16])],
        a3: &measurement::count::Effort<'_>,
    ) -> error::Result<Vec<measurement::count::Sealed>> {
        engine::count::count_all_on(a0, a1, a2, a3)
    }
};

use engine::count::count_here as _;
const _: () = {
    fn calls(
        a0: (&planning::plan::PrivatePlan, measurement::count::Counting),
        a1: &vault::Snapshot,
        a2: privacy::BoundingKey,
        a3: (usize, Option<std::time::Duration>),
    ) -> error::Result<measurement::count::Sealed> {
        engine::count::count_here(a0, a1, a2, a3)
    }
};

use engine::count::count_on as _;
const _: () = {
    fn calls(
        a0: &vault::workers::Workers<'_>,
        a1: (&vault::instance::Instance, &vault::Vault, &vault::Snapshot),
        a2: (&planning::plan::PrivatePlan, measurement::count::Counting),
        a3: ([u8; 16], Option<std::time::Duration>),
    ) -> error::Result<measurement::count::Sealed> {
        engine::count::count_on(a0, a1, a2, a3)
    }
};

use engine::count::count_range as _;
const _: () = {
    fn calls(a0: &vault::workers::Task<'_>) -> error::Result<Vec<u8>> {
        engine::count::count_range(a0)
    }
};

use engine::count::count_with as _;
const _: () = {
    fn calls(
        a0: &vault::shelf::Shelf,
        a1: (&planning::plan::PrivatePlan, measurement::count::Counting, privacy::BoundingKey),
        a2: (&vault::Snapshot, &measurement::count::Effort<'_>),
        a3: &dyn Fn(&[&std::path::Path]) -> error::Result<()>,
    ) -> error::Result<measurement::count::Sealed> {
        engine::count::count_with(a0, a1, a2, a3)
    }
};

use engine::count::homes_for_next_month as _;
const _: () = {
    fn calls(
        a0: &vault::Snapshot,
        a1: impl FnMut(u32, vault::homes::EarlierHome),
    ) -> error::Result<()> {
        engine::count::homes_for_next_month(a0, a1)
    }
};

use engine::count::tables_of as _;
const _: () = {
    fn calls<'own>(
        a0: &planning::plan::PrivatePlan,
        a1: &'own vault::Snapshot,
    ) -> error::Result<Vec<&'own std::path::Path>> {
        engine::count::tables_of(a0, a1)
    }
};

use engine::evidence as _;

use engine::evidence::Current as _;
const _: () = {
    fn fields(it: &engine::evidence::Current) {
        let _: &[Option<engine::evidence::Found>] = typed(&it.found);
        let _: &[Option<ledger::evidence::Problem>] = typed(&it.problem);
    }
};
const _: () = {
    fn literal() -> engine::evidence::Current {
        engine::evidence::Current { found: any(), problem: any() }
    }
};
const _: () = {
    fn calls(a0: &engine::evidence::Current) -> Vec<(&'static str, Vec<u8>)> {
        <engine::evidence::Current>::files(a0)
    }
};
const _: () = {
    fn calls(
        a0: &engine::evidence::Current,
        a1: &planning::policy::Policy,
        a2: bool,
    ) -> Option<String> {
        <engine::evidence::Current>::unmet(a0, a1, a2)
    }
};
const _: () = {
    fn implements(it: engine::evidence::Current) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use engine::evidence::Found as _;
const _: () = {
    fn fields(it: &engine::evidence::Found) {
        let _: &[std::path::PathBuf] = typed(&it.folder);
        let _: &[ledger::evidence::Evidence] = typed(&it.evidence);
        let _: &[String] = typed(&it.html);
    }
};
const _: () = {
    fn implements(it: engine::evidence::Found) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use engine::evidence::current as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: ledger::evidence::Subject<'_>,
        a2: jiff::Timestamp,
    ) -> error::Result<engine::evidence::Current> {
        engine::evidence::current(a0, a1, a2)
    }
};

use engine::evidence::day as _;
const _: () = {
    fn calls(a0: jiff::Timestamp) -> jiff::civil::Date {
        engine::evidence::day(a0)
    }
};

use engine::evidence::store as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &ledger::evidence::Evidence,
    ) -> error::Result<std::path::PathBuf> {
        engine::evidence::store(a0, a1)
    }
};

use engine::instance as _;

use engine::instance::Cluster as _;
const _: () = {
    fn is_same(_: &engine::instance::Cluster) {
        let _: std::marker::PhantomData<vault::instance::Cluster> =
            std::marker::PhantomData::<engine::instance::Cluster>;
    }
};

use engine::instance::Config as _;
const _: () = {
    fn is_same(_: &engine::instance::Config) {
        let _: std::marker::PhantomData<vault::instance::Config> =
            std::marker::PhantomData::<engine::instance::Config>;
    }
};

use engine::instance::Delivers as _;
const _: () = {
    fn is_same(_: &engine::instance::Delivers) {
        let _: std::marker::PhantomData<vault::instance::Delivers> =
            std::marker::PhantomData::<engine::instance::Delivers>;
    }
};

use engine::instance::FREEZING as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&engine::instance::FREEZING);
    }
};

use engine::instance::HELD as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&engine::instance::HELD);
    }
};

use engine::instance::Instance as _;
const _: () = {
    fn is_same(_: &engine::instance::Instance) {
        let _: std::marker::PhantomData<vault::instance::Instance> =
            std::marker::PhantomData::<engine::instance::Instance>;
    }
};

use engine::instance::Nightly as _;
const _: () = {
    fn is_same(_: &engine::instance::Nightly) {
        let _: std::marker::PhantomData<vault::instance::Nightly> =
            std::marker::PhantomData::<engine::instance::Nightly>;
    }
};

use engine::instance::RELEASES as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&engine::instance::RELEASES);
    }
};

use engine::instance::Retention as _;
const _: () = {
    fn is_same(_: &engine::instance::Retention) {
        let _: std::marker::PhantomData<vault::instance::Retention> =
            std::marker::PhantomData::<engine::instance::Retention>;
    }
};

use engine::instance::format as _;

use engine::instance::format::CURRENT as _;
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&engine::instance::format::CURRENT);
    }
};

use engine::instance::format::UNNUMBERED as _;
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&engine::instance::format::UNNUMBERED);
    }
};

use engine::instance::format::check_known as _;
const _: () = {
    fn calls(a0: u32, a1: &str) -> error::Result<()> {
        engine::instance::format::check_known(a0, a1)
    }
};

use engine::instance::free as _;
const _: () = {
    fn calls(a0: &std::path::Path) -> u64 {
        engine::instance::free(a0)
    }
};

use engine::instance::private_folder as _;
const _: () = {
    fn calls(a0: &std::path::Path) -> error::Result<()> {
        engine::instance::private_folder(a0)
    }
};

use engine::instance::set_keys_dir as _;
const _: () = {
    fn calls(a0: &std::path::Path, a1: &std::path::Path) -> error::Result<()> {
        engine::instance::set_keys_dir(a0, a1)
    }
};

use engine::instance::size as _;
const _: () = {
    fn calls(a0: &std::path::Path) -> u64 {
        engine::instance::size(a0)
    }
};

use engine::keys as _;

use engine::keys::BoundingSecret as _;
const _: () = {
    fn is_same(_: &engine::keys::BoundingSecret) {
        let _: std::marker::PhantomData<vault::keys::BoundingSecret> =
            std::marker::PhantomData::<engine::keys::BoundingSecret>;
    }
};

use engine::keys::Kept as _;
const _: () = {
    fn is_same(_: &engine::keys::Kept) {
        let _: std::marker::PhantomData<vault::keys::Kept> =
            std::marker::PhantomData::<engine::keys::Kept>;
    }
};

use engine::keys::PseudonymKey as _;
const _: () = {
    fn is_same(_: &engine::keys::PseudonymKey) {
        let _: std::marker::PhantomData<vault::keys::PseudonymKey> =
            std::marker::PhantomData::<engine::keys::PseudonymKey>;
    }
};

use engine::keys::StayKey as _;
const _: () = {
    fn is_same(_: &engine::keys::StayKey) {
        let _: std::marker::PhantomData<vault::keys::StayKey> =
            std::marker::PhantomData::<engine::keys::StayKey>;
    }
};

use engine::keys::TableKeys as _;
const _: () = {
    fn is_same(_: &engine::keys::TableKeys) {
        let _: std::marker::PhantomData<vault::keys::TableKeys> =
            std::marker::PhantomData::<engine::keys::TableKeys>;
    }
};

use engine::keys::Today as _;
const _: () = {
    fn is_same(_: &engine::keys::Today) {
        let _: std::marker::PhantomData<vault::keys::Today> =
            std::marker::PhantomData::<engine::keys::Today>;
    }
};

use engine::keys::check as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<()> {
        engine::keys::check(a0)
    }
};

use engine::keys::checkpoint_signer as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<ledger::CheckpointSigner> {
        engine::keys::checkpoint_signer(a0)
    }
};

use engine::keys::cluster_authority as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<[u8; 32]> {
        engine::keys::cluster_authority(a0)
    }
};

use engine::keys::end_cluster_authority as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<()> {
        engine::keys::end_cluster_authority(a0)
    }
};

use engine::keys::give_up_checkpoint as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<()> {
        engine::keys::give_up_checkpoint(a0)
    }
};

use engine::keys::give_up_pseudonyms as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance, a1: publication::Period) -> error::Result<()> {
        engine::keys::give_up_pseudonyms(a0, a1)
    }
};

use engine::keys::life as _;

use engine::keys::life::Early as _;
const _: () = {
    fn is_same(_: &engine::keys::life::Early) {
        let _: std::marker::PhantomData<vault::keys::life::Early> =
            std::marker::PhantomData::<engine::keys::life::Early>;
    }
};

use engine::keys::life::KeyRecord as _;
const _: () = {
    fn is_same(_: &engine::keys::life::KeyRecord) {
        let _: std::marker::PhantomData<vault::keys::life::KeyRecord> =
            std::marker::PhantomData::<engine::keys::life::KeyRecord>;
    }
};

use engine::keys::life::KeyState as _;
const _: () = {
    fn is_same(_: &engine::keys::life::KeyState) {
        let _: std::marker::PhantomData<vault::keys::life::KeyState> =
            std::marker::PhantomData::<engine::keys::life::KeyState>;
    }
};

use engine::keys::life::Rotation as _;
const _: () = {
    fn is_same(_: &engine::keys::life::Rotation) {
        let _: std::marker::PhantomData<vault::keys::life::Rotation> =
            std::marker::PhantomData::<engine::keys::life::Rotation>;
    }
};

use engine::keys::life::backup_key as _;
const _: () = {
    fn calls(a0: &std::path::Path, a1: publication::Period) -> std::path::PathBuf {
        engine::keys::life::backup_key(a0, a1)
    }
};

use engine::keys::life::bury as _;
const _: () = {
    fn calls(
        a0: &std::path::Path,
        a1: publication::Period,
        a2: jiff::civil::Date,
    ) -> error::Result<()> {
        engine::keys::life::bury(a0, a1, a2)
    }
};

use engine::keys::life::destroy as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: publication::Period,
        a2: vault::keys::Today,
        a3: vault::keys::life::Early,
    ) -> error::Result<()> {
        engine::keys::life::destroy(a0, a1, a2, a3)
    }
};

use engine::keys::life::destroyed_on as _;
const _: () = {
    fn calls(a0: &std::path::Path, a1: publication::Period) -> error::Result<Option<String>> {
        engine::keys::life::destroyed_on(a0, a1)
    }
};

use engine::keys::life::end_backups as _;
const _: () = {
    fn calls(a0: &std::path::Path, a1: publication::Period) -> error::Result<()> {
        engine::keys::life::end_backups(a0, a1)
    }
};

use engine::keys::life::forget_bounding as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: impl Fn(publication::Period) -> error::Result<bool>,
    ) -> error::Result<Vec<String>> {
        engine::keys::life::forget_bounding(a0, a1)
    }
};

use engine::keys::life::list as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<Vec<vault::keys::life::KeyRecord>> {
        engine::keys::life::list(a0)
    }
};

use engine::keys::life::rotate as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: vault::keys::Today,
    ) -> error::Result<vault::keys::life::Rotation> {
        engine::keys::life::rotate(a0, a1)
    }
};

use engine::keys::random_name as _;
const _: () = {
    fn calls() -> error::Result<String> {
        engine::keys::random_name()
    }
};

use engine::keys::secret_for as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance, a1: &'static str) -> error::Result<[u8; 32]> {
        engine::keys::secret_for(a0, a1)
    }
};

use engine::keys::sweep as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<()> {
        engine::keys::sweep(a0)
    }
};

use engine::keys::unique_name as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<String> {
        engine::keys::unique_name(a0)
    }
};

use engine::law as _;

use engine::law::Finding as _;
const _: () = {
    fn fields(it: &engine::law::Finding) {
        let _: &[engine::law::Rule] = typed(&it.rule);
        let _: &[Vec<String>] = typed(&it.wrong);
    }
};
const _: () = {
    fn literal() -> engine::law::Finding {
        engine::law::Finding { rule: any(), wrong: any() }
    }
};
const _: () = {
    fn implements(
        it: engine::law::Finding,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use engine::law::RULES as _;
const _: () = {
    fn reads() {
        let _: &[[engine::law::Rule; 16]] = typed(&engine::law::RULES);
    }
};

use engine::law::Rule as _;
const _: () = {
    fn fields(it: &engine::law::Rule) {
        let _: &[&'static str] = typed(&it.code);
        let _: &[&'static str] = typed(&it.title);
        let _: &[&'static str] = typed(&it.source);
    }
};
const _: () = {
    fn literal() -> engine::law::Rule {
        engine::law::Rule { code: any(), title: any(), source: any() }
    }
};
const _: () = {
    fn implements(
        it: engine::law::Rule,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use engine::law::TECHNIQUES as _;
const _: () = {
    fn reads() {
        let _: &[[(&'static str, &'static str); 7]] = typed(&engine::law::TECHNIQUES);
    }
};

use engine::law::check as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &planning::policy::Policy,
        a2: usize,
        a3: Vec<String>,
        a4: &engine::evidence::Current,
        a5: jiff::civil::Date,
    ) -> error::Result<Vec<engine::law::Finding>> {
        engine::law::check(a0, a1, a2, a3, a4, a5)
    }
};

use engine::plan as _;

use engine::plan::BiasAtMost as _;
const _: () = {
    fn is_same(_: &engine::plan::BiasAtMost) {
        let _: std::marker::PhantomData<planning::plan::BiasAtMost> =
            std::marker::PhantomData::<engine::plan::BiasAtMost>;
    }
};

use engine::plan::CoarseTotals as _;
const _: () = {
    fn is_same(_: &engine::plan::CoarseTotals) {
        let _: std::marker::PhantomData<planning::plan::CoarseTotals> =
            std::marker::PhantomData::<engine::plan::CoarseTotals>;
    }
};

use engine::plan::DRAWS as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&engine::plan::DRAWS);
    }
};

use engine::plan::Draws as _;
const _: () = {
    fn is_same(_: &engine::plan::Draws) {
        let _: std::marker::PhantomData<planning::plan::Draws> =
            std::marker::PhantomData::<engine::plan::Draws>;
    }
};

use engine::plan::Family as _;
const _: () = {
    fn is_same(_: &engine::plan::Family) {
        let _: std::marker::PhantomData<planning::plan::Family> =
            std::marker::PhantomData::<engine::plan::Family>;
    }
};

use engine::plan::ListPairs as _;
const _: () = {
    fn is_same(_: &engine::plan::ListPairs) {
        let _: std::marker::PhantomData<planning::plan::ListPairs> =
            std::marker::PhantomData::<engine::plan::ListPairs>;
    }
};

use engine::plan::Marginal as _;
const _: () = {
    fn is_same(_: &engine::plan::Marginal) {
        let _: std::marker::PhantomData<planning::plan::Marginal> =
            std::marker::PhantomData::<engine::plan::Marginal>;
    }
};

use engine::plan::Mechanism as _;
const _: () = {
    fn is_same(_: &engine::plan::Mechanism) {
        let _: std::marker::PhantomData<planning::plan::Mechanism> =
            std::marker::PhantomData::<engine::plan::Mechanism>;
    }
};

use engine::plan::Opened as _;
const _: () = {
    fn is_same(_: &engine::plan::Opened) {
        let _: std::marker::PhantomData<planning::plan::Opened> =
            std::marker::PhantomData::<engine::plan::Opened>;
    }
};

use engine::plan::PrivatePlan as _;
const _: () = {
    fn is_same(_: &engine::plan::PrivatePlan) {
        let _: std::marker::PhantomData<planning::plan::PrivatePlan> =
            std::marker::PhantomData::<engine::plan::PrivatePlan>;
    }
};

use engine::plan::QUESTION_CELLS_MAX as _;
const _: () = {
    fn reads() {
        let _: &[u64] = typed(&engine::plan::QUESTION_CELLS_MAX);
    }
};

use engine::plan::Quality as _;
const _: () = {
    fn is_same(_: &engine::plan::Quality) {
        let _: std::marker::PhantomData<planning::plan::Quality> =
            std::marker::PhantomData::<engine::plan::Quality>;
    }
};

use engine::plan::Quantiles as _;
const _: () = {
    fn is_same(_: &engine::plan::Quantiles) {
        let _: std::marker::PhantomData<planning::plan::Quantiles> =
            std::marker::PhantomData::<engine::plan::Quantiles>;
    }
};

use engine::plan::Refinement as _;
const _: () = {
    fn is_same(_: &engine::plan::Refinement) {
        let _: std::marker::PhantomData<planning::plan::Refinement> =
            std::marker::PhantomData::<engine::plan::Refinement>;
    }
};

use engine::plan::Remainder as _;
const _: () = {
    fn is_same(_: &engine::plan::Remainder) {
        let _: std::marker::PhantomData<planning::plan::Remainder> =
            std::marker::PhantomData::<engine::plan::Remainder>;
    }
};

use engine::plan::Rules as _;
const _: () = {
    fn is_same(_: &engine::plan::Rules) {
        let _: std::marker::PhantomData<planning::plan::Rules> =
            std::marker::PhantomData::<engine::plan::Rules>;
    }
};

use engine::plan::Selected as _;
const _: () = {
    fn is_same(_: &engine::plan::Selected) {
        let _: std::marker::PhantomData<planning::plan::Selected> =
            std::marker::PhantomData::<engine::plan::Selected>;
    }
};

use engine::plan::Subtraction as _;
const _: () = {
    fn is_same(_: &engine::plan::Subtraction) {
        let _: std::marker::PhantomData<planning::plan::Subtraction> =
            std::marker::PhantomData::<engine::plan::Subtraction>;
    }
};

use engine::plan::Sum as _;
const _: () = {
    fn is_same(_: &engine::plan::Sum) {
        let _: std::marker::PhantomData<planning::plan::Sum> =
            std::marker::PhantomData::<engine::plan::Sum>;
    }
};

use engine::plan::TopUp as _;
const _: () = {
    fn is_same(_: &engine::plan::TopUp) {
        let _: std::marker::PhantomData<planning::plan::TopUp> =
            std::marker::PhantomData::<engine::plan::TopUp>;
    }
};

use engine::plan::UNIT as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&engine::plan::UNIT);
    }
};

use engine::plan::Untied as _;
const _: () = {
    fn is_same(_: &engine::plan::Untied) {
        let _: std::marker::PhantomData<planning::plan::Untied> =
            std::marker::PhantomData::<engine::plan::Untied>;
    }
};

use engine::plan::Weights as _;
const _: () = {
    fn is_same(_: &engine::plan::Weights) {
        let _: std::marker::PhantomData<planning::plan::Weights> =
            std::marker::PhantomData::<engine::plan::Weights>;
    }
};

use engine::plan::beside_zone as _;
const _: () = {
    fn calls(
        a0: impl Fn(publication::model::Dimension) -> bool,
    ) -> Option<(publication::model::Dimension, publication::model::Dimension)> {
        engine::plan::beside_zone(a0)
    }
};

use engine::plan::calibration as _;

use engine::plan::calibration::part_of as _;
const _: () = {
    fn calls(a0: privacy::Rho) -> privacy::Rho {
        engine::plan::calibration::part_of(a0)
    }
};

use engine::plan::coarse_totals as _;

use engine::plan::coarse_totals::CoarseTotals as _;
const _: () = {
    fn is_same(_: &engine::plan::coarse_totals::CoarseTotals) {
        let _: std::marker::PhantomData<planning::plan::CoarseTotals> =
            std::marker::PhantomData::<engine::plan::coarse_totals::CoarseTotals>;
    }
};

use engine::plan::coarse_totals::ROWS as _;
const _: () = {
    fn reads() {
        let _: &[[publication::model::Dimension; 3]] = typed(&engine::plan::coarse_totals::ROWS);
    }
};

use engine::plan::snapshot_hours as _;
const _: () = {
    fn calls(a0: &[publication::model::Dimension]) -> Vec<u8> {
        engine::plan::snapshot_hours(a0)
    }
};

use engine::plan::snapshot_hours_in as _;
const _: () = {
    fn calls(
        a0: &[publication::model::Dimension],
        a1: &publication::dimension::dayparts::Dayparts,
    ) -> Vec<u8> {
        engine::plan::snapshot_hours_in(a0, a1)
    }
};

use engine::plan::strata as _;

use engine::plan::strata::NO_HOME as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&engine::plan::strata::NO_HOME);
    }
};

use engine::plan::strata::beside as _;
const _: () = {
    fn calls(
        a0: publication::model::Dimension,
        a1: &std::collections::BTreeSet<String>,
        a2: &publication::dimension::Codes,
        a3: &reference::Geography,
    ) -> std::collections::BTreeSet<String> {
        engine::plan::strata::beside(a0, a1, a2, a3)
    }
};

use engine::plan::untied as _;
const _: () = {
    fn calls(a0: &[planning::plan::Family]) -> Option<planning::plan::Untied> {
        engine::plan::untied(a0)
    }
};

use engine::policy as _;

use engine::policy::Approval as _;
const _: () = {
    fn is_same(_: &engine::policy::Approval) {
        let _: std::marker::PhantomData<planning::policy::Approval> =
            std::marker::PhantomData::<engine::policy::Approval>;
    }
};

use engine::policy::Calendar as _;
const _: () = {
    fn is_same(_: &engine::policy::Calendar) {
        let _: std::marker::PhantomData<planning::policy::Calendar> =
            std::marker::PhantomData::<engine::policy::Calendar>;
    }
};

use engine::policy::ChangedValue as _;
const _: () = {
    fn is_same(_: &engine::policy::ChangedValue) {
        let _: std::marker::PhantomData<planning::policy::ChangedValue> =
            std::marker::PhantomData::<engine::policy::ChangedValue>;
    }
};

use engine::policy::Claim as _;
const _: () = {
    fn is_same(_: &engine::policy::Claim) {
        let _: std::marker::PhantomData<planning::policy::Claim> =
            std::marker::PhantomData::<engine::policy::Claim>;
    }
};

use engine::policy::Draft as _;
const _: () = {
    fn is_same(_: &engine::policy::Draft) {
        let _: std::marker::PhantomData<planning::policy::Draft> =
            std::marker::PhantomData::<engine::policy::Draft>;
    }
};

use engine::policy::Every as _;
const _: () = {
    fn is_same(_: &engine::policy::Every) {
        let _: std::marker::PhantomData<planning::policy::Every> =
            std::marker::PhantomData::<engine::policy::Every>;
    }
};

use engine::policy::EvidenceRule as _;
const _: () = {
    fn is_same(_: &engine::policy::EvidenceRule) {
        let _: std::marker::PhantomData<planning::policy::EvidenceRule> =
            std::marker::PhantomData::<engine::policy::EvidenceRule>;
    }
};

use engine::policy::Expected as _;
const _: () = {
    fn is_same<'land>(_: &engine::policy::Expected<'land>) {
        let _: std::marker::PhantomData<planning::policy::Expected<'land>> =
            std::marker::PhantomData::<engine::policy::Expected<'land>>;
    }
};

use engine::policy::Facts as _;
const _: () = {
    fn is_same(_: &engine::policy::Facts) {
        let _: std::marker::PhantomData<planning::policy::Facts> =
            std::marker::PhantomData::<engine::policy::Facts>;
    }
};

use engine::policy::Fitted as _;
const _: () = {
    fn is_same(_: &engine::policy::Fitted) {
        let _: std::marker::PhantomData<planning::policy::Fitted> =
            std::marker::PhantomData::<engine::policy::Fitted>;
    }
};

use engine::policy::Forecast as _;
const _: () = {
    fn is_same(_: &engine::policy::Forecast) {
        let _: std::marker::PhantomData<planning::policy::Forecast> =
            std::marker::PhantomData::<engine::policy::Forecast>;
    }
};

use engine::policy::ForecastBasis as _;
const _: () = {
    fn is_same(_: &engine::policy::ForecastBasis) {
        let _: std::marker::PhantomData<planning::policy::ForecastBasis> =
            std::marker::PhantomData::<engine::policy::ForecastBasis>;
    }
};

use engine::policy::Importance as _;
const _: () = {
    fn is_same(_: &engine::policy::Importance) {
        let _: std::marker::PhantomData<planning::policy::Importance> =
            std::marker::PhantomData::<engine::policy::Importance>;
    }
};

use engine::policy::Known as _;
const _: () = {
    fn is_same(_: &engine::policy::Known) {
        let _: std::marker::PhantomData<planning::policy::Known> =
            std::marker::PhantomData::<engine::policy::Known>;
    }
};

use engine::policy::Line as _;
const _: () = {
    fn is_same(_: &engine::policy::Line) {
        let _: std::marker::PhantomData<planning::policy::Line> =
            std::marker::PhantomData::<engine::policy::Line>;
    }
};

use engine::policy::MONTHS as _;
const _: () = {
    fn reads() {
        let _: &[[u8; 12]] = typed(&engine::policy::MONTHS);
    }
};

use engine::policy::MarketShares as _;
const _: () = {
    fn is_same(_: &engine::policy::MarketShares) {
        let _: std::marker::PhantomData<planning::policy::MarketShares> =
            std::marker::PhantomData::<engine::policy::MarketShares>;
    }
};

use engine::policy::Policy as _;
const _: () = {
    fn is_same(_: &engine::policy::Policy) {
        let _: std::marker::PhantomData<planning::policy::Policy> =
            std::marker::PhantomData::<engine::policy::Policy>;
    }
};

use engine::policy::PolicyText as _;
const _: () = {
    fn is_same(_: &engine::policy::PolicyText) {
        let _: std::marker::PhantomData<planning::policy::PolicyText> =
            std::marker::PhantomData::<engine::policy::PolicyText>;
    }
};

use engine::policy::ProductPolicy as _;
const _: () = {
    fn is_same(_: &engine::policy::ProductPolicy) {
        let _: std::marker::PhantomData<planning::policy::ProductPolicy> =
            std::marker::PhantomData::<engine::policy::ProductPolicy>;
    }
};

use engine::policy::Purpose as _;
const _: () = {
    fn is_same(_: &engine::policy::Purpose) {
        let _: std::marker::PhantomData<planning::policy::Purpose> =
            std::marker::PhantomData::<engine::policy::Purpose>;
    }
};

use engine::policy::QuestionPolicy as _;
const _: () = {
    fn is_same(_: &engine::policy::QuestionPolicy) {
        let _: std::marker::PhantomData<planning::policy::QuestionPolicy> =
            std::marker::PhantomData::<engine::policy::QuestionPolicy>;
    }
};

use engine::policy::Safeguards as _;
const _: () = {
    fn is_same(_: &engine::policy::Safeguards) {
        let _: std::marker::PhantomData<planning::policy::Safeguards> =
            std::marker::PhantomData::<engine::policy::Safeguards>;
    }
};

use engine::policy::Schedule as _;
const _: () = {
    fn is_same(_: &engine::policy::Schedule) {
        let _: std::marker::PhantomData<planning::policy::Schedule> =
            std::marker::PhantomData::<engine::policy::Schedule>;
    }
};

use engine::policy::Shown as _;
const _: () = {
    fn is_same(_: &engine::policy::Shown) {
        let _: std::marker::PhantomData<planning::policy::Shown> =
            std::marker::PhantomData::<engine::policy::Shown>;
    }
};

use engine::policy::Size as _;
const _: () = {
    fn is_same(_: &engine::policy::Size) {
        let _: std::marker::PhantomData<planning::policy::Size> =
            std::marker::PhantomData::<engine::policy::Size>;
    }
};

use engine::policy::Within as _;
const _: () = {
    fn is_same(_: &engine::policy::Within) {
        let _: std::marker::PhantomData<planning::policy::Within> =
            std::marker::PhantomData::<engine::policy::Within>;
    }
};

use engine::policy::at as _;
const _: () = {
    fn calls(a0: privacy::Budget) -> f64 {
        engine::policy::at(a0)
    }
};

use engine::policy::calendar_of as _;
const _: () = {
    fn calls(a0: &[planning::policy::PolicyText]) -> Option<planning::policy::Calendar> {
        engine::policy::calendar_of(a0)
    }
};

use engine::policy::chance as _;
const _: () = {
    fn calls(a0: &privacy::consistency::Gate, a1: f64) -> f64 {
        engine::policy::chance(a0, a1)
    }
};

use engine::policy::clip as _;

use engine::policy::clip::Weighing as _;
const _: () = {
    fn is_same(_: &engine::policy::clip::Weighing) {
        let _: std::marker::PhantomData<planning::policy::clip::Weighing> =
            std::marker::PhantomData::<engine::policy::clip::Weighing>;
    }
};

use engine::policy::clip::kept as _;
const _: () = {
    fn calls(a0: publication::View, a1: u64) -> (privacy::CellLimit, bool) {
        engine::policy::clip::kept(a0, a1)
    }
};

use engine::policy::differences as _;
const _: () = {
    fn calls(
        a0: &[planning::policy::PolicyText],
        a1: &[planning::policy::PolicyText],
    ) -> Vec<String> {
        engine::policy::differences(a0, a1)
    }
};

use engine::policy::explain as _;
const _: () = {
    fn calls(a0: &planning::policy::Policy, a1: publication::Period) -> error::Result<String> {
        engine::policy::explain(a0, a1)
    }
};

use engine::policy::figures as _;
const _: () = {
    fn calls(a0: &[planning::policy::Line]) -> String {
        engine::policy::figures(a0)
    }
};

use engine::policy::keep as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &str,
        a2: &[planning::policy::PolicyText],
    ) -> error::Result<()> {
        engine::policy::keep(a0, a1, a2)
    }
};

use engine::policy::kept as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &str,
    ) -> Option<Vec<planning::policy::PolicyText>> {
        engine::policy::kept(a0, a1)
    }
};

use engine::policy::lines as _;
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: Option<&publication::Publication>,
        a2: Option<&planning::policy::Expected<'_>>,
    ) -> error::Result<Vec<planning::policy::Line>> {
        engine::policy::lines(a0, a1, a2)
    }
};

use engine::policy::links_months as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<bool> {
        engine::policy::links_months(a0)
    }
};

use engine::policy::month_name as _;
const _: () = {
    fn calls(a0: u8) -> String {
        engine::policy::month_name(a0)
    }
};

use engine::policy::name_levels as _;
const _: () = {
    fn calls(a0: &std::path::Path, a1: &reference::Levels) -> error::Result<()> {
        engine::policy::name_levels(a0, a1)
    }
};

use engine::policy::prior as _;

use engine::policy::prior::ANY_SIZE as _;
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&engine::policy::prior::ANY_SIZE);
    }
};

use engine::policy::prior::NOISE_MOST as _;
const _: () = {
    fn reads() {
        let _: &[u16] = typed(&engine::policy::prior::NOISE_MOST);
    }
};

use engine::policy::prior::table as _;
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
    ) -> Option<(&planning::plan::Family, &planning::plan::Marginal)> {
        engine::policy::prior::table(a0)
    }
};

use engine::policy::prior::weighed as _;
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: &publication::Publication,
        a2: &planning::policy::Expected<'_>,
    ) -> Option<planning::plan::PrivatePlan> {
        engine::policy::prior::weighed(a0, a1, a2)
    }
};

use engine::policy::questions as _;
const _: () = {
    fn calls(a0: privacy::Budget, a1: privacy::Budget) -> u64 {
        engine::policy::questions(a0, a1)
    }
};

use engine::policy::times as _;
const _: () = {
    fn calls(a0: privacy::Budget, a1: u64) -> Option<privacy::Budget> {
        engine::policy::times(a0, a1)
    }
};

use engine::product as _;

use engine::product::ALL as _;
const _: () = {
    fn reads() {
        let _: &[[&'static planning::product::Product; 22]] = typed(&engine::product::ALL);
    }
};

use engine::product::Product as _;
const _: () = {
    fn is_same(_: &engine::product::Product) {
        let _: std::marker::PhantomData<planning::product::Product> =
            std::marker::PhantomData::<engine::product::Product>;
    }
};

use engine::product::WIDE as _;
const _: () = {
    fn reads() {
        let _: &[std::num::NonZeroU64] = typed(&engine::product::WIDE);
    }
};

use engine::product::all as _;
const _: () = {
    fn calls() -> impl Iterator<Item = &'static planning::product::Product> + Clone {
        engine::product::all()
    }
};

use engine::product::edit as _;

use engine::product::edit::Change as _;
const _: () = {
    fn is_same<'change>(_: &engine::product::edit::Change<'change>) {
        let _: std::marker::PhantomData<planning::product::edit::Change<'change>> =
            std::marker::PhantomData::<engine::product::edit::Change<'change>>;
    }
};

use engine::product::edit::Price as _;
const _: () = {
    fn is_same<'text>(_: &engine::product::edit::Price<'text>) {
        let _: std::marker::PhantomData<planning::product::edit::Price<'text>> =
            std::marker::PhantomData::<engine::product::edit::Price<'text>>;
    }
};

use engine::product::edit::repriced as _;
const _: () = {
    fn calls(a0: &str, a1: planning::product::edit::Change<'_>) -> String {
        engine::product::edit::repriced(a0, a1)
    }
};

use engine::product::named as _;
const _: () = {
    fn calls(a0: &str) -> error::Result<&'static planning::product::Product> {
        engine::product::named(a0)
    }
};

use engine::product::write_catalogue as _;
const _: () = {
    fn calls(a0: &std::path::Path, a1: std::num::NonZeroU64) -> error::Result<()> {
        engine::product::write_catalogue(a0, a1)
    }
};

use engine::product::write_preset as _;
const _: () = {
    fn calls(a0: &std::path::Path, a1: std::num::NonZeroU64) -> error::Result<()> {
        engine::product::write_preset(a0, a1)
    }
};

use engine::product::write_templates as _;
const _: () = {
    fn calls(a0: &std::path::Path) -> error::Result<()> {
        engine::product::write_templates(a0)
    }
};

use engine::publish as _;

use engine::publish::Account as _;
const _: () = {
    fn fields<'page>(it: &engine::publish::Account<'page>) {
        let _: &[&'page str] = typed(&it.instance);
        let _: &[&'page str] = typed(&it.program);
        let _: &[&'page planning::policy::Policy] = typed(&it.policy);
        let _: &[&'page ledger::History] = typed(&it.history);
        let _: &[&'page reference::SiteList] = typed(&it.sites);
        let _: &[&'page [vault::names::PlaceName]] = typed(&it.names);
        let _: &[bool] = typed(&it.synthetic);
        let _: &[pages::report::Grounds] = typed(&it.grounds);
        let _: &[Option<Vec<pages::report::TruthRow>>] = typed(&it.truth);
    }
};
const _: () = {
    fn literal<'page>() -> engine::publish::Account<'page> {
        engine::publish::Account {
            instance: any(),
            program: any(),
            policy: any(),
            history: any(),
            sites: any(),
            names: any(),
            synthetic: any(),
            grounds: any(),
            truth: any(),
        }
    }
};
const _: () = {
    fn implements<'page>(it: engine::publish::Account<'page>) -> impl Send + Sync {
        it
    }
};

use engine::publish::Baselines as _;
const _: () = {
    fn fields(it: &engine::publish::Baselines) {
        let _: &[Vec<publication::Publication>] = typed(&it.months);
        let _: &[std::collections::BTreeSet<jiff::civil::Date>] = typed(&it.unusual);
    }
};
const _: () = {
    fn literal() -> engine::publish::Baselines {
        engine::publish::Baselines { months: any(), unusual: any() }
    }
};
const _: () = {
    fn calls(
        a0: &engine::publish::Baselines,
        a1: &publication::Sheet,
        a2: &mut publication::Metrics,
    ) {
        <engine::publish::Baselines>::add(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &engine::publish::Baselines,
        a1: std::num::NonZeroU32,
        a2: &publication::Sheet,
        a3: &mut publication::Metrics,
    ) {
        <engine::publish::Baselines>::add_of_method(a0, a1, a2, a3)
    }
};
const _: () = {
    fn implements(it: engine::publish::Baselines) -> impl Default + Send + Sync {
        it
    }
};

use engine::publish::Draft as _;
const _: () = {
    fn calls<'disk>(
        a0: &'disk dyn ledger::disk::Disk,
        a1: &std::path::Path,
        a2: &str,
        a3: usize,
    ) -> error::Result<engine::publish::Draft<'disk>> {
        <engine::publish::Draft<'disk>>::start(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls<'disk>(
        a0: engine::publish::Draft<'disk>,
        a1: &str,
    ) -> error::Result<engine::publish::Draft<'disk>> {
        <engine::publish::Draft<'disk>>::named(a0, a1)
    }
};
const _: () = {
    fn calls<'disk>(
        a0: &engine::publish::Draft<'disk>,
        a1: &publication::Sheet,
        a2: &publication::dimension::Codes,
        a3: &mut publication::Manifest,
    ) -> error::Result<()> {
        <engine::publish::Draft<'disk>>::write_data(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls<'disk>(
        a0: &engine::publish::Draft<'disk>,
        a1: &publication::Sheet,
        a2: &publication::Weighted,
        a3: &mut publication::Manifest,
    ) -> error::Result<()> {
        <engine::publish::Draft<'disk>>::write_weighted(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls<'disk>(
        a0: &engine::publish::Draft<'disk>,
        a1: &publication::Sheet,
        a2: &mut publication::Manifest,
    ) -> error::Result<()> {
        <engine::publish::Draft<'disk>>::write_answer(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'disk>(
        a0: &engine::publish::Draft<'disk>,
        a1: &str,
        a2: &[u8],
        a3: &mut publication::Manifest,
    ) -> error::Result<()> {
        <engine::publish::Draft<'disk>>::write(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls<'disk>(
        a0: &engine::publish::Draft<'disk>,
        a1: &publication::Manifest,
    ) -> error::Result<String> {
        <engine::publish::Draft<'disk>>::seal(a0, a1)
    }
};
const _: () = {
    fn calls<'disk>(
        a0: engine::publish::Draft<'disk>,
        a1: &str,
    ) -> error::Result<std::path::PathBuf> {
        <engine::publish::Draft<'disk>>::publish(a0, a1)
    }
};
const _: () = {
    fn calls<'disk>(a0: &engine::publish::Draft<'disk>) {
        <engine::publish::Draft<'disk>>::clear(a0)
    }
};
const _: () = {
    fn implements<'disk>(it: engine::publish::Draft<'disk>) -> impl Send + Sync {
        it
    }
};

use engine::publish::Weigher as _;
const _: () = {
    fn calls(
        a0: &publication::dimension::Codes,
        a1: &publication::Sheet,
        a2: &publication::Manifest,
        a3: &vault::population::Census,
    ) -> engine::publish::Weigher {
        <engine::publish::Weigher>::new(a0, a1, a2, a3)
    }
};
const _: () = {
    const fn calls<'this>(
        a0: &'this engine::publish::Weigher,
    ) -> &'this publication::WeightsRecord {
        <engine::publish::Weigher>::record(a0)
    }
};
const _: () = {
    fn calls(
        a0: &engine::publish::Weigher,
        a1: &planning::plan::PrivatePlan,
        a2: &publication::Sheet,
    ) -> publication::Weighted {
        <engine::publish::Weigher>::weigh(a0, a1, a2)
    }
};
const _: () = {
    fn implements(it: engine::publish::Weigher) -> impl Send + Sync {
        it
    }
};

use engine::publish::derived_from as _;
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: &planning::plan::Family,
        a2: &planning::plan::Marginal,
    ) -> Vec<&'static str> {
        engine::publish::derived_from(a0, a1, a2)
    }
};

use engine::publish::manifest as _;
const _: () = {
    fn calls(
        a0: &measurement::release::Released,
        a1: &str,
        a2: &str,
        a3: &str,
    ) -> error::Result<publication::Manifest> {
        engine::publish::manifest(a0, a1, a2, a3)
    }
};

use engine::publish::metrics as _;
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: &publication::Sheet,
        a2: &publication::Manifest,
    ) -> publication::Metrics {
        engine::publish::metrics(a0, a1, a2)
    }
};

use engine::publish::on_all_networks as _;
const _: () = {
    fn calls(
        a0: &planning::policy::MarketShares,
        a1: &publication::Sheet,
        a2: &mut publication::Metrics,
    ) {
        engine::publish::on_all_networks(a0, a1, a2)
    }
};

use engine::publish::overview as _;
const _: () = {
    fn calls(
        a0: &str,
        a1: &[publication::Publication],
        a2: engine::publish::Account<'_>,
    ) -> pages::report::Report {
        engine::publish::overview(a0, a1, a2)
    }
};

use engine::publish::overview_weighted as _;
const _: () = {
    fn calls(
        a0: &str,
        a1: &[publication::Publication],
        a2: &[Option<publication::Weighted>],
        a3: engine::publish::Account<'_>,
    ) -> pages::report::Report {
        engine::publish::overview_weighted(a0, a1, a2, a3)
    }
};

use engine::publish::read as _;
const _: () = {
    fn calls(
        a0: &dyn ledger::disk::Disk,
        a1: &std::path::Path,
        a2: &str,
    ) -> error::Result<publication::Publication> {
        engine::publish::read(a0, a1, a2)
    }
};

use engine::publish::read_manifest as _;
const _: () = {
    fn calls(
        a0: &dyn ledger::disk::Disk,
        a1: &std::path::Path,
        a2: &str,
    ) -> error::Result<publication::Manifest> {
        engine::publish::read_manifest(a0, a1, a2)
    }
};

use engine::publish::recover as _;
const _: () = {
    fn calls(
        a0: &dyn ledger::disk::Disk,
        a1: &std::path::Path,
        a2: &ledger::History,
    ) -> error::Result<()> {
        engine::publish::recover(a0, a1, a2)
    }
};

use engine::publish::sheet as _;
const _: () = {
    fn calls(a0: &measurement::release::Released) -> publication::Sheet {
        engine::publish::sheet(a0)
    }
};

use engine::release as _;

use engine::release::Bounding as _;
const _: () = {
    fn is_same(_: &engine::release::Bounding) {
        let _: std::marker::PhantomData<measurement::release::Bounding> =
            std::marker::PhantomData::<engine::release::Bounding>;
    }
};

use engine::release::Quality as _;
const _: () = {
    fn is_same(_: &engine::release::Quality) {
        let _: std::marker::PhantomData<measurement::release::Quality> =
            std::marker::PhantomData::<engine::release::Quality>;
    }
};

use engine::release::Ranked as _;
const _: () = {
    fn is_same(_: &engine::release::Ranked) {
        let _: std::marker::PhantomData<measurement::release::Ranked> =
            std::marker::PhantomData::<engine::release::Ranked>;
    }
};

use engine::release::Released as _;
const _: () = {
    fn is_same(_: &engine::release::Released) {
        let _: std::marker::PhantomData<measurement::release::Released> =
            std::marker::PhantomData::<engine::release::Released>;
    }
};

use engine::release::Summed as _;
const _: () = {
    fn is_same(_: &engine::release::Summed) {
        let _: std::marker::PhantomData<measurement::release::Summed> =
            std::marker::PhantomData::<engine::release::Summed>;
    }
};

use engine::release::Table as _;
const _: () = {
    fn is_same(_: &engine::release::Table) {
        let _: std::marker::PhantomData<measurement::release::Table> =
            std::marker::PhantomData::<engine::release::Table>;
    }
};

use engine::release::release as _;
const _: () = {
    fn calls(
        a0: planning::plan::PrivatePlan,
        a1: measurement::count::Sealed,
        a2: ledger::Receipt,
        a3: &mut dyn privacy::Entropy,
    ) -> error::Result<measurement::release::Released> {
        engine::release::release(a0, a1, a2, a3)
    }
};

use engine::release::release_after_totals as _;
const _: () = {
    fn calls(
        a0: &planning::plan::PrivatePlan,
        a1: measurement::count::Sealed,
        a2: ledger::Receipt,
        a3: impl FnOnce(&planning::plan::PrivatePlan) -> error::Result<measurement::count::Sealed>,
        a4: &mut dyn privacy::Entropy,
    ) -> error::Result<measurement::release::Released> {
        engine::release::release_after_totals(a0, a1, a2, a3, a4)
    }
};

use engine::release::release_calibrated as _;
const _: () = {
    fn calls(
        a0: planning::plan::PrivatePlan,
        a1: (measurement::count::Sealed, usize),
        a2: ledger::Receipt,
        a3: impl FnOnce(
            measurement::count::Constants,
        ) -> error::Result<Option<measurement::count::Sealed>>,
        a4: &mut dyn privacy::Entropy,
    ) -> error::Result<measurement::release::Released> {
        engine::release::release_calibrated(a0, a1, a2, a3, a4)
    }
};

use engine::release::unanswered as _;
const _: () = {
    fn calls(
        a0: planning::plan::PrivatePlan,
        a1: ledger::Receipt,
    ) -> error::Result<measurement::release::Released> {
        engine::release::unanswered(a0, a1)
    }
};

use engine::report as _;

use engine::report::BudgetUse as _;
const _: () = {
    fn is_same(_: &engine::report::BudgetUse) {
        let _: std::marker::PhantomData<pages::report::BudgetUse> =
            std::marker::PhantomData::<engine::report::BudgetUse>;
    }
};

use engine::report::Curve as _;
const _: () = {
    fn is_same(_: &engine::report::Curve) {
        let _: std::marker::PhantomData<pages::report::Curve> =
            std::marker::PhantomData::<engine::report::Curve>;
    }
};

use engine::report::DistrictPeople as _;
const _: () = {
    fn is_same(_: &engine::report::DistrictPeople) {
        let _: std::marker::PhantomData<pages::report::DistrictPeople> =
            std::marker::PhantomData::<engine::report::DistrictPeople>;
    }
};

use engine::report::Drawing as _;
const _: () = {
    fn is_same(_: &engine::report::Drawing) {
        let _: std::marker::PhantomData<pages::report::Drawing> =
            std::marker::PhantomData::<engine::report::Drawing>;
    }
};

use engine::report::Explorer as _;
const _: () = {
    fn is_same(_: &engine::report::Explorer) {
        let _: std::marker::PhantomData<pages::report::Explorer> =
            std::marker::PhantomData::<engine::report::Explorer>;
    }
};

use engine::report::Figures as _;
const _: () = {
    fn is_same(_: &engine::report::Figures) {
        let _: std::marker::PhantomData<pages::report::Figures> =
            std::marker::PhantomData::<engine::report::Figures>;
    }
};

use engine::report::Grid as _;
const _: () = {
    fn is_same(_: &engine::report::Grid) {
        let _: std::marker::PhantomData<pages::report::Grid> =
            std::marker::PhantomData::<engine::report::Grid>;
    }
};

use engine::report::Grounds as _;
const _: () = {
    fn is_same(_: &engine::report::Grounds) {
        let _: std::marker::PhantomData<pages::report::Grounds> =
            std::marker::PhantomData::<engine::report::Grounds>;
    }
};

use engine::report::GroupIndex as _;
const _: () = {
    fn is_same(_: &engine::report::GroupIndex) {
        let _: std::marker::PhantomData<pages::report::GroupIndex> =
            std::marker::PhantomData::<engine::report::GroupIndex>;
    }
};

use engine::report::Headline as _;
const _: () = {
    fn is_same(_: &engine::report::Headline) {
        let _: std::marker::PhantomData<pages::report::Headline> =
            std::marker::PhantomData::<engine::report::Headline>;
    }
};

use engine::report::Horizon as _;
const _: () = {
    fn is_same(_: &engine::report::Horizon) {
        let _: std::marker::PhantomData<pages::report::Horizon> =
            std::marker::PhantomData::<engine::report::Horizon>;
    }
};

use engine::report::Key as _;
const _: () = {
    fn is_same(_: &engine::report::Key) {
        let _: std::marker::PhantomData<pages::report::Key> =
            std::marker::PhantomData::<engine::report::Key>;
    }
};

use engine::report::MapShapes as _;
const _: () = {
    fn is_same(_: &engine::report::MapShapes) {
        let _: std::marker::PhantomData<pages::report::MapShapes> =
            std::marker::PhantomData::<engine::report::MapShapes>;
    }
};

use engine::report::MarginalCost as _;
const _: () = {
    fn is_same(_: &engine::report::MarginalCost) {
        let _: std::marker::PhantomData<pages::report::MarginalCost> =
            std::marker::PhantomData::<engine::report::MarginalCost>;
    }
};

use engine::report::Movement as _;
const _: () = {
    fn is_same(_: &engine::report::Movement) {
        let _: std::marker::PhantomData<pages::report::Movement> =
            std::marker::PhantomData::<engine::report::Movement>;
    }
};

use engine::report::MovementCell as _;
const _: () = {
    fn is_same(_: &engine::report::MovementCell) {
        let _: std::marker::PhantomData<pages::report::MovementCell> =
            std::marker::PhantomData::<engine::report::MovementCell>;
    }
};

use engine::report::PALETTE as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&engine::report::PALETTE);
    }
};

use engine::report::Picture as _;
const _: () = {
    fn is_same(_: &engine::report::Picture) {
        let _: std::marker::PhantomData<pages::report::Picture> =
            std::marker::PhantomData::<engine::report::Picture>;
    }
};

use engine::report::Presence as _;
const _: () = {
    fn is_same(_: &engine::report::Presence) {
        let _: std::marker::PhantomData<pages::report::Presence> =
            std::marker::PhantomData::<engine::report::Presence>;
    }
};

use engine::report::PresenceDay as _;
const _: () = {
    fn is_same(_: &engine::report::PresenceDay) {
        let _: std::marker::PhantomData<pages::report::PresenceDay> =
            std::marker::PhantomData::<engine::report::PresenceDay>;
    }
};

use engine::report::Provenance as _;
const _: () = {
    fn is_same(_: &engine::report::Provenance) {
        let _: std::marker::PhantomData<pages::report::Provenance> =
            std::marker::PhantomData::<engine::report::Provenance>;
    }
};

use engine::report::PyramidGroup as _;
const _: () = {
    fn is_same(_: &engine::report::PyramidGroup) {
        let _: std::marker::PhantomData<pages::report::PyramidGroup> =
            std::marker::PhantomData::<engine::report::PyramidGroup>;
    }
};

use engine::report::QualityFigures as _;
const _: () = {
    fn is_same(_: &engine::report::QualityFigures) {
        let _: std::marker::PhantomData<pages::report::QualityFigures> =
            std::marker::PhantomData::<engine::report::QualityFigures>;
    }
};

use engine::report::Report as _;
const _: () = {
    fn is_same(_: &engine::report::Report) {
        let _: std::marker::PhantomData<pages::report::Report> =
            std::marker::PhantomData::<engine::report::Report>;
    }
};

use engine::report::Residents as _;
const _: () = {
    fn is_same(_: &engine::report::Residents) {
        let _: std::marker::PhantomData<pages::report::Residents> =
            std::marker::PhantomData::<engine::report::Residents>;
    }
};

use engine::report::Shape as _;
const _: () = {
    fn is_same(_: &engine::report::Shape) {
        let _: std::marker::PhantomData<pages::report::Shape> =
            std::marker::PhantomData::<engine::report::Shape>;
    }
};

use engine::report::Spent as _;
const _: () = {
    fn is_same(_: &engine::report::Spent) {
        let _: std::marker::PhantomData<pages::report::Spent> =
            std::marker::PhantomData::<engine::report::Spent>;
    }
};

use engine::report::Spot as _;
const _: () = {
    fn is_same(_: &engine::report::Spot) {
        let _: std::marker::PhantomData<pages::report::Spot> =
            std::marker::PhantomData::<engine::report::Spot>;
    }
};

use engine::report::TruthRow as _;
const _: () = {
    fn is_same(_: &engine::report::TruthRow) {
        let _: std::marker::PhantomData<pages::report::TruthRow> =
            std::marker::PhantomData::<engine::report::TruthRow>;
    }
};

use engine::report::Web as _;
const _: () = {
    fn is_same(_: &engine::report::Web) {
        let _: std::marker::PhantomData<pages::report::Web> =
            std::marker::PhantomData::<engine::report::Web>;
    }
};

use engine::report::WebKind as _;
const _: () = {
    fn is_same(_: &engine::report::WebKind) {
        let _: std::marker::PhantomData<pages::report::WebKind> =
            std::marker::PhantomData::<engine::report::WebKind>;
    }
};

use engine::report::WebRow as _;
const _: () = {
    fn is_same(_: &engine::report::WebRow) {
        let _: std::marker::PhantomData<pages::report::WebRow> =
            std::marker::PhantomData::<engine::report::WebRow>;
    }
};

use engine::report::bound as _;
const _: () = {
    fn calls(a0: f64) -> String {
        engine::report::bound(a0)
    }
};

use engine::report::html as _;

use engine::report::html::Html as _;
const _: () = {
    fn is_same(_: &engine::report::html::Html) {
        let _: std::marker::PhantomData<pages::report::html::Html> =
            std::marker::PhantomData::<engine::report::html::Html>;
    }
};

use engine::report::render as _;
const _: () = {
    fn calls(a0: &pages::report::Report) -> String {
        engine::report::render(a0)
    }
};

use engine::report::scientific as _;
const _: () = {
    fn calls(a0: f64) -> String {
        engine::report::scientific(a0)
    }
};

use engine::report::thousands as _;
const _: () = {
    fn calls(a0: i64) -> String {
        engine::report::thousands(a0)
    }
};

use engine::requests as _;

use engine::requests::Desk as _;
const _: () = {
    fn is_same(_: &engine::requests::Desk) {
        let _: std::marker::PhantomData<vault::requests::Desk> =
            std::marker::PhantomData::<engine::requests::Desk>;
    }
};

use engine::requests::Found as _;
const _: () = {
    fn is_same(_: &engine::requests::Found) {
        let _: std::marker::PhantomData<vault::requests::Found> =
            std::marker::PhantomData::<engine::requests::Found>;
    }
};

use engine::requests::Logged as _;
const _: () = {
    fn is_same(_: &engine::requests::Logged) {
        let _: std::marker::PhantomData<vault::requests::Logged> =
            std::marker::PhantomData::<engine::requests::Logged>;
    }
};

use engine::requests::Objections as _;

use engine::requests::Proof as _;
const _: () = {
    fn is_same(_: &engine::requests::Proof) {
        let _: std::marker::PhantomData<vault::requests::Proof> =
            std::marker::PhantomData::<engine::requests::Proof>;
    }
};

use engine::requests::Request as _;
const _: () = {
    fn is_same(_: &engine::requests::Request) {
        let _: std::marker::PhantomData<vault::requests::Request> =
            std::marker::PhantomData::<engine::requests::Request>;
    }
};

use engine::requests::SubjectReceipt as _;
const _: () = {
    fn is_same(_: &engine::requests::SubjectReceipt) {
        let _: std::marker::PhantomData<vault::requests::SubjectReceipt> =
            std::marker::PhantomData::<engine::requests::SubjectReceipt>;
    }
};

use engine::requests::close as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance, a1: &str) -> error::Result<Vec<String>> {
        engine::requests::close(a0, a1)
    }
};

use engine::requests::find as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &ledger::History,
        a2: &str,
    ) -> error::Result<vault::requests::Found> {
        engine::requests::find(a0, a1, a2)
    }
};

use engine::requests::list as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<Vec<vault::requests::Logged>> {
        engine::requests::list(a0)
    }
};

use engine::requests::log as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &[vault::requests::SubjectReceipt],
    ) -> error::Result<()> {
        engine::requests::log(a0, a1)
    }
};

use engine::requests::root as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance, a1: &str) -> error::Result<String> {
        engine::requests::root(a0, a1)
    }
};

use engine::run as _;

use engine::run::Acknowledged as _;
const _: () = {
    fn fields(it: &engine::run::Acknowledged) {
        let _: &[String] = typed(&it.product);
        let _: &[String] = typed(&it.period);
        let _: &[Option<ledger::ChargeId>] = typed(&it.charge);
        let _: &[String] = typed(&it.at);
        let _: &[String] = typed(&it.by);
        let _: &[String] = typed(&it.reason);
    }
};
const _: () = {
    fn literal() -> engine::run::Acknowledged {
        engine::run::Acknowledged {
            product: any(),
            period: any(),
            charge: any(),
            at: any(),
            by: any(),
            reason: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: engine::run::Acknowledged,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: engine::run::Acknowledged) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use engine::run::Answers as _;
const _: () = {
    fn implements(it: engine::run::Answers) -> impl Default + Send + Sync + std::fmt::Debug {
        it
    }
};

use engine::run::Approved as _;
const _: () = {
    fn fields(it: &engine::run::Approved) {
        let _: &[ledger::Step] = typed(&it.step);
        let _: &[usize] = typed(&it.approvals);
    }
};
const _: () = {
    fn literal() -> engine::run::Approved {
        engine::run::Approved { step: any(), approvals: any() }
    }
};
const _: () = {
    fn implements(it: engine::run::Approved) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use engine::run::Batch as _;
const _: () = {
    fn calls<'own, 'name>(
        a0: impl IntoIterator<Item = (&'name str, publication::Period)>,
        a1: &'own (dyn Fn(u64, u64) + Sync),
    ) -> engine::run::Batch<'own> {
        <engine::run::Batch<'own>>::of(a0, a1)
    }
};
const _: () = {
    fn calls<'own>(a0: &engine::run::Batch<'own>) -> usize {
        <engine::run::Batch<'own>>::passes(a0)
    }
};
const _: () = {
    fn implements<'own>(it: engine::run::Batch<'own>) -> impl Send {
        it
    }
};
const _: () = {
    fn implements<'any>(it: engine::run::Batch<'any>) -> impl Default {
        it
    }
};

use engine::run::ChangedLimit as _;
const _: () = {
    fn fields(it: &engine::run::ChangedLimit) {
        let _: &[&'static str] = typed(&it.name);
        let _: &[String] = typed(&it.before);
        let _: &[String] = typed(&it.now);
        let _: &[bool] = typed(&it.is_weaker);
    }
};
const _: () = {
    fn implements(
        it: engine::run::ChangedLimit,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use engine::run::Checked as _;
const _: () = {
    fn fields(it: &engine::run::Checked) {
        let _: &[std::path::PathBuf] = typed(&it.file);
        let _: &[error::Result<access::Agreement>] = typed(&it.agreement);
    }
};
const _: () = {
    fn literal() -> engine::run::Checked {
        engine::run::Checked { file: any(), agreement: any() }
    }
};
const _: () = {
    fn calls(a0: &engine::run::Checked, a1: jiff::civil::Date) -> Option<error::Error> {
        <engine::run::Checked>::wrong(a0, a1)
    }
};
const _: () = {
    fn implements(it: engine::run::Checked) -> impl Send + Sync {
        it
    }
};

use engine::run::Compared as _;
const _: () = {
    fn fields(it: &engine::run::Compared) {
        let _: &[String] = typed(&it.level);
        let _: &[Vec<String>] = typed(&it.labels);
        let _: &[i64] = typed(&it.people);
        let _: &[i64] = typed(&it.lo);
        let _: &[i64] = typed(&it.hi);
        let _: &[Option<i64>] = typed(&it.before);
    }
};
const _: () = {
    fn literal() -> engine::run::Compared {
        engine::run::Compared {
            level: any(),
            labels: any(),
            people: any(),
            lo: any(),
            hi: any(),
            before: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: engine::run::Compared,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use engine::run::Comparison as _;
const _: () = {
    fn fields(it: &engine::run::Comparison) {
        let _: &[String] = typed(&it.product);
        let _: &[bool] = typed(&it.equal);
        let _: &[f64] = typed(&it.seconds_here);
        let _: &[f64] = typed(&it.seconds_on_workers);
    }
};
const _: () = {
    fn literal() -> engine::run::Comparison {
        engine::run::Comparison {
            product: any(),
            equal: any(),
            seconds_here: any(),
            seconds_on_workers: any(),
        }
    }
};
const _: () = {
    fn implements(it: engine::run::Comparison) -> impl Send + Sync + serde::Serialize {
        it
    }
};

use engine::run::Cost as _;
const _: () = {
    fn is_same<'own>(_: &engine::run::Cost<'own>) {
        let _: std::marker::PhantomData<(privacy::Budget, Option<&'own privacy::Strata>)> =
            std::marker::PhantomData::<engine::run::Cost<'own>>;
    }
};

use engine::run::Due as _;
const _: () = {
    fn literal() -> engine::run::Due {
        engine::run::Due::Nothing(any())
    }
};
const _: () = {
    fn literal() -> engine::run::Due {
        engine::run::Due::Plan(any())
    }
};
const _: () = {
    fn matches(it: &engine::run::Due) {
        match it {
            engine::run::Due::Nothing { 0: a0, .. } => {
                let _: &[Box<publication::Publication>] = typed(a0);
            }
            engine::run::Due::Plan { 0: a0, .. } => {
                let _: &[Box<planning::plan::PrivatePlan>] = typed(a0);
            }
        }
    }
};
const _: () = {
    fn implements(it: engine::run::Due) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use engine::run::DueProducts as _;
const _: () = {
    fn fields(it: &engine::run::DueProducts) {
        let _: &[Vec<&'static str>] = typed(&it.due);
        let _: &[Vec<String>] = typed(&it.left_out);
    }
};
const _: () = {
    fn literal() -> engine::run::DueProducts {
        engine::run::DueProducts { due: any(), left_out: any() }
    }
};
const _: () = {
    fn implements(it: engine::run::DueProducts) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use engine::run::Earlier as _;
const _: () = {
    fn calls<'run>(
        a0: &'run vault::instance::Instance,
        a1: &ledger::History,
        a2: &str,
    ) -> engine::run::Earlier<'run> {
        <engine::run::Earlier<'run>>::of(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'run>(
        a0: &engine::run::Earlier<'run>,
        a1: publication::Period,
    ) -> error::Result<Option<publication::Publication>> {
        <engine::run::Earlier<'run>>::newest(a0, a1)
    }
};
const _: () = {
    fn calls<'run>(
        a0: &engine::run::Earlier<'run>,
        a1: publication::Period,
        a2: &str,
        a3: planning::policy::Every,
    ) -> error::Result<Option<publication::Publication>> {
        <engine::run::Earlier<'run>>::weighing(a0, a1, a2, a3)
    }
};
const _: () = {
    fn implements<'run>(it: engine::run::Earlier<'run>) -> impl Send + Sync {
        it
    }
};

use engine::run::Frozen as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<engine::run::Frozen> {
        <engine::run::Frozen>::read(a0)
    }
};
const _: () = {
    fn calls(a0: &engine::run::Frozen, a1: &str) -> bool {
        <engine::run::Frozen>::stops(a0, a1)
    }
};
const _: () = {
    fn implements(it: engine::run::Frozen) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use engine::run::Inbox as _;
const _: () = {
    fn fields(it: &engine::run::Inbox) {
        let _: &[Vec<engine::run::Life>] = typed(&it.proposals);
        let _: &[Vec<engine::run::Life>] = typed(&it.outdated);
        let _: &[Vec<engine::run::Life>] = typed(&it.held);
        let _: &[engine::run::PolicyDifference] = typed(&it.policy);
        let _: &[Vec<engine::run::Recipient>] = typed(&it.agreements);
        let _: &[Vec<engine::run::Nominee>] = typed(&it.nominations);
        let _: &[Vec<ledger::Step>] = typed(&it.frozen);
    }
};
const _: () = {
    fn literal() -> engine::run::Inbox {
        engine::run::Inbox {
            proposals: any(),
            outdated: any(),
            held: any(),
            policy: any(),
            agreements: any(),
            nominations: any(),
            frozen: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: engine::run::Inbox,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use engine::run::Life as _;
const _: () = {
    fn fields(it: &engine::run::Life) {
        let _: &[String] = typed(&it.id);
        let _: &[String] = typed(&it.product);
        let _: &[String] = typed(&it.period);
        let _: &[engine::run::Stage] = typed(&it.stage);
        let _: &[String] = typed(&it.plan);
        let _: &[Option<String>] = typed(&it.days);
        let _: &[Option<String>] = typed(&it.rho);
        let _: &[Option<String>] = typed(&it.delta);
        let _: &[usize] = typed(&it.approvals);
        let _: &[usize] = typed(&it.needed);
        let _: &[Option<String>] = typed(&it.superseded_by);
        let _: &[Vec<engine::run::Taken>] = typed(&it.steps);
    }
};
const _: () = {
    fn literal() -> engine::run::Life {
        engine::run::Life {
            id: any(),
            product: any(),
            period: any(),
            stage: any(),
            plan: any(),
            days: any(),
            rho: any(),
            delta: any(),
            approvals: any(),
            needed: any(),
            superseded_by: any(),
            steps: any(),
        }
    }
};
const _: () = {
    const fn calls(a0: &engine::run::Life) -> bool {
        <engine::run::Life>::is_proposal(a0)
    }
};
const _: () = {
    const fn calls(a0: &engine::run::Life) -> bool {
        <engine::run::Life>::is_readable(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this engine::run::Life, a1: &str) -> Option<&'this engine::run::Taken> {
        <engine::run::Life>::step(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: engine::run::Life,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use engine::run::Months as _;

use engine::run::Nominee as _;
const _: () = {
    fn fields(it: &engine::run::Nominee) {
        let _: &[String] = typed(&it.officer);
        let _: &[String] = typed(&it.key);
        let _: &[usize] = typed(&it.missing);
        let _: &[String] = typed(&it.due);
    }
};
const _: () = {
    fn literal() -> engine::run::Nominee {
        engine::run::Nominee { officer: any(), key: any(), missing: any(), due: any() }
    }
};
const _: () = {
    fn calls(a0: &ledger::History) -> Vec<engine::run::Nominee> {
        <engine::run::Nominee>::all(a0)
    }
};
const _: () = {
    fn implements(
        it: engine::run::Nominee,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use engine::run::Notice as _;
const _: () = {
    fn fields(it: &engine::run::Notice) {
        let _: &[u64] = typed(&it.entry);
        let _: &[String] = typed(&it.at);
        let _: &[String] = typed(&it.release);
        let _: &[String] = typed(&it.product);
        let _: &[String] = typed(&it.period);
        let _: &[Option<String>] = typed(&it.superseded_by);
        let _: &[String] = typed(&it.reason);
    }
};
const _: () = {
    fn literal() -> engine::run::Notice {
        engine::run::Notice {
            entry: any(),
            at: any(),
            release: any(),
            product: any(),
            period: any(),
            superseded_by: any(),
            reason: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: engine::run::Notice,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display
    {
        it
    }
};

use engine::run::OWN_PRODUCT as _;

use engine::run::Outcome as _;
const _: () = {
    fn fields(it: &engine::run::Outcome) {
        let _: &[publication::Publication] = typed(&it.publication);
        let _: &[Option<privacy::Budget>] = typed(&it.charged);
        let _: &[Option<String>] = typed(&it.unweighted);
        let _: &[bool] = typed(&it.held);
    }
};
const _: () = {
    fn literal() -> engine::run::Outcome {
        engine::run::Outcome { publication: any(), charged: any(), unweighted: any(), held: any() }
    }
};
const _: () = {
    const fn calls(a0: &engine::run::Outcome) -> bool {
        <engine::run::Outcome>::existed(a0)
    }
};
const _: () = {
    fn implements(it: engine::run::Outcome) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use engine::run::Partner as _;

use engine::run::Party as _;

use engine::run::Places as _;

use engine::run::PolicyDifference as _;
const _: () = {
    fn fields(it: &engine::run::PolicyDifference) {
        let _: &[Option<String>] = typed(&it.before);
        let _: &[String] = typed(&it.now);
        let _: &[Vec<String>] = typed(&it.changes);
        let _: &[usize] = typed(&it.approvals_missing);
    }
};
const _: () = {
    fn literal() -> engine::run::PolicyDifference {
        engine::run::PolicyDifference {
            before: any(),
            now: any(),
            changes: any(),
            approvals_missing: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: engine::run::PolicyDifference,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use engine::run::PolicyEffect as _;
const _: () = {
    fn fields(it: &engine::run::PolicyEffect) {
        let _: &[bool] = typed(&it.is_weaker);
        let _: &[Option<String>] = typed(&it.times);
        let _: &[Vec<engine::run::ChangedLimit>] = typed(&it.limits);
        let _: &[Vec<planning::policy::ChangedValue>] = typed(&it.values);
    }
};
const _: () = {
    fn literal() -> engine::run::PolicyEffect {
        engine::run::PolicyEffect { is_weaker: any(), times: any(), limits: any(), values: any() }
    }
};
const _: () = {
    fn implements(
        it: engine::run::PolicyEffect,
    ) -> impl Clone
    + Default
    + Eq
    + PartialEq
    + Send
    + Sync
    + serde::Serialize
    + std::fmt::Debug
    + std::fmt::Display {
        it
    }
};

use engine::run::Program as _;
const _: () = {
    fn fields<'run>(it: &engine::run::Program<'run>) {
        let _: &[&'run str] = typed(&it.name);
        let _: &[&'run str] = typed(&it.digest);
    }
};
const _: () = {
    fn literal<'run>() -> engine::run::Program<'run> {
        engine::run::Program { name: any(), digest: any() }
    }
};
const _: () = {
    fn implements<'run>(
        it: engine::run::Program<'run>,
    ) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use engine::run::Proposal as _;
const _: () = {
    fn literal<'a>() -> engine::run::Proposal<'a> {
        engine::run::Proposal::Agreement(any())
    }
};
const _: () = {
    fn literal<'a>() -> engine::run::Proposal<'a> {
        engine::run::Proposal::Release(any())
    }
};
const _: () = {
    fn literal<'a>() -> engine::run::Proposal<'a> {
        engine::run::Proposal::Thaw(any())
    }
};
const _: () = {
    fn matches<'a>(it: &engine::run::Proposal<'a>) {
        match it {
            engine::run::Proposal::Policy => {}
            engine::run::Proposal::Agreement { 0: a0, .. } => {
                let _: &[&'a access::Agreement] = typed(a0);
            }
            engine::run::Proposal::Release { 0: a0, .. } => {
                let _: &[&'a str] = typed(a0);
            }
            engine::run::Proposal::Thaw { 0: a0, .. } => {
                let _: &[&'a ledger::Step] = typed(a0);
            }
        }
    }
};
const _: () = {
    fn implements<'a>(
        it: engine::run::Proposal<'a>,
    ) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use engine::run::Recipient as _;
const _: () = {
    fn fields(it: &engine::run::Recipient) {
        let _: &[String] = typed(&it.partner);
        let _: &[&'static str] = typed(&it.class);
        let _: &[Option<String>] = typed(&it.contact);
        let _: &[Option<String>] = typed(&it.identification);
        let _: &[Option<access::Licence>] = typed(&it.licence);
        let _: &[Vec<String>] = typed(&it.chain);
        let _: &[Vec<String>] = typed(&it.resale);
        let _: &[Vec<String>] = typed(&it.products);
        let _: &[Vec<String>] = typed(&it.purposes);
        let _: &[String] = typed(&it.expires);
        let _: &[usize] = typed(&it.missing);
        let _: &[Vec<String>] = typed(&it.changes);
        let _: &[usize] = typed(&it.downloads);
    }
};
const _: () = {
    fn literal() -> engine::run::Recipient {
        engine::run::Recipient {
            partner: any(),
            class: any(),
            contact: any(),
            identification: any(),
            licence: any(),
            chain: any(),
            resale: any(),
            products: any(),
            purposes: any(),
            expires: any(),
            missing: any(),
            changes: any(),
            downloads: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: engine::run::Recipient,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use engine::run::RegisterReader as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<engine::run::RegisterReader> {
        <engine::run::RegisterReader>::new(a0)
    }
};
const _: () = {
    fn calls(a0: &engine::run::RegisterReader) -> error::Result<std::sync::Arc<ledger::Register>> {
        <engine::run::RegisterReader>::read(a0)
    }
};
const _: () = {
    fn implements(it: engine::run::RegisterReader) -> impl Send + Sync {
        it
    }
};

use engine::run::Review as _;
const _: () = {
    fn fields(it: &engine::run::Review) {
        let _: &[engine::run::Life] = typed(&it.life);
        let _: &[publication::Publication] = typed(&it.publication);
        let _: &[Option<publication::Publication>] = typed(&it.previous);
    }
};
const _: () = {
    fn literal() -> engine::run::Review {
        engine::run::Review { life: any(), publication: any(), previous: any() }
    }
};
const _: () = {
    fn calls(a0: &engine::run::Review) -> Vec<engine::run::Compared> {
        <engine::run::Review>::rows(a0)
    }
};
const _: () = {
    fn implements(it: engine::run::Review) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use engine::run::Roster as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &dyn vault::clock::Clock,
        a2: &dyn Fn(),
    ) -> error::Result<engine::run::Roster> {
        <engine::run::Roster>::open(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &mut engine::run::Roster,
        a1: &access::Officer,
        a2: &str,
    ) -> error::Result<engine::run::Seat> {
        <engine::run::Roster>::nominate(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &mut engine::run::Roster,
        a1: (&str, &str),
        a2: (&access::Officer, &str),
    ) -> error::Result<engine::run::Seat> {
        <engine::run::Roster>::approve(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &mut engine::run::Roster,
        a1: &access::Officer,
        a2: &access::Officer,
    ) -> error::Result<Option<engine::run::Seat>> {
        <engine::run::Roster>::renew(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &mut engine::run::Roster, a1: &str, a2: &str) -> error::Result<()> {
        <engine::run::Roster>::reject(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &mut engine::run::Roster,
        a1: &str,
        a2: (&access::Officer, &str),
    ) -> error::Result<()> {
        <engine::run::Roster>::remove(a0, a1, a2)
    }
};
const _: () = {
    fn implements(it: engine::run::Roster) -> impl Send {
        it
    }
};

use engine::run::Run as _;
const _: () = {
    fn fields<'run>(it: &engine::run::Run<'run>) {
        let _: &[&'run vault::instance::Instance] = typed(&it.instance);
        let _: &[&'run planning::policy::Policy] = typed(&it.policy);
        let _: &[&'run str] = typed(&it.code_hash);
        let _: &[&'run str] = typed(&it.program);
        let _: &[&'run dyn vault::clock::Clock] = typed(&it.clock);
        let _: &[&'run (dyn Fn() + Sync)] = typed(&it.waiting);
        let _: &[&'run (dyn Fn(std::time::Instant) + Sync)] = typed(&it.pace);
        let _: &[ledger::Reader] = typed(&it.books);
        let _: &[engine::run::Seen] = typed(&it.seen);
        let _: &[engine::run::Answers] = typed(&it.known);
        let _: &[bool] = typed(&it.partial);
    }
};
const _: () = {
    fn literal<'run>() -> engine::run::Run<'run> {
        engine::run::Run {
            instance: any(),
            policy: any(),
            code_hash: any(),
            program: any(),
            clock: any(),
            waiting: any(),
            pace: any(),
            books: any(),
            seen: any(),
            known: any(),
            partial: any(),
        }
    }
};
const _: () = {
    fn calls<'any>(a0: &engine::run::Run<'any>) -> error::Result<Vec<engine::run::Recipient>> {
        <engine::run::Run<'any>>::recipients(a0)
    }
};
const _: () = {
    fn calls<'any>(a0: &engine::run::Run<'any>, a1: &access::Agreement) -> error::Result<usize> {
        <engine::run::Run<'any>>::approvals_missing(a0, a1)
    }
};
const _: () = {
    fn calls<'any>(a0: &engine::run::Run<'any>, a1: &str) -> error::Result<bool> {
        <engine::run::Run<'any>>::awaits_agreement(a0, a1)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &str,
        a2: publication::Period,
        a3: bool,
    ) -> error::Result<(ledger::Step, planning::plan::PrivatePlan)> {
        <engine::run::Run<'any>>::propose(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: engine::run::Proposal<'_>,
        a2: (&access::Officer, &str),
    ) -> error::Result<engine::run::Approved> {
        <engine::run::Run<'any>>::approve(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &str,
        a2: (&access::Officer, &str),
    ) -> error::Result<Vec<String>> {
        <engine::run::Run<'any>>::withdraw(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
    ) -> error::Result<Option<engine::run::PolicyEffect>> {
        <engine::run::Run<'any>>::policy_effect(a0)
    }
};
const _: () = {
    fn calls<'any>(a0: &engine::run::Run<'any>) -> error::Result<engine::evidence::Current> {
        <engine::run::Run<'any>>::evidence(a0)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: Option<&str>,
        a2: &str,
    ) -> error::Result<ledger::Step> {
        <engine::run::Run<'any>>::freeze(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'any>(a0: &engine::run::Run<'any>, a1: Option<&str>) -> error::Result<ledger::Step> {
        <engine::run::Run<'any>>::freeze_of(a0, a1)
    }
};
const _: () = {
    fn calls<'any>(a0: &engine::run::Run<'any>, a1: &str) -> error::Result<()> {
        <engine::run::Run<'any>>::check_open(a0, a1)
    }
};
const _: () = {
    fn calls<'any>(a0: &engine::run::Run<'any>, a2: &access::Use<'_>) -> error::Result<()> {
        <engine::run::Run<'any>>::allow(a0, any(), a2)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &str,
        a2: &access::Officer,
    ) -> error::Result<engine::run::Review> {
        <engine::run::Run<'any>>::review(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &str,
        a2: (&access::Officer, &str),
    ) -> error::Result<engine::run::Life> {
        <engine::run::Run<'any>>::publish(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'any>(a0: &engine::run::Run<'any>) -> error::Result<engine::run::Inbox> {
        <engine::run::Run<'any>>::inbox(a0)
    }
};
const _: () = {
    fn calls<'any>(a0: &engine::run::Run<'any>, a1: &str) -> error::Result<Option<String>> {
        <engine::run::Run<'any>>::explain_proposal(a0, a1)
    }
};
const _: () = {
    fn calls<'any>(a0: &engine::run::Run<'any>) -> error::Result<Option<ledger::Receipts>> {
        <engine::run::Run<'any>>::seal_receipts(a0)
    }
};
const _: () = {
    fn calls<'any>(a0: &engine::run::Run<'any>) -> error::Result<Vec<engine::run::Life>> {
        <engine::run::Run<'any>>::offered(a0, any())
    }
};
const _: () = {
    fn calls<'any>(a0: &engine::run::Run<'any>) -> error::Result<Vec<engine::run::Notice>> {
        <engine::run::Run<'any>>::notices(a0, any())
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &engine::run::Notice,
    ) -> error::Result<Vec<String>> {
        <engine::run::Run<'any>>::owed(a0, a1)
    }
};
const _: () = {
    fn calls<'any>(a0: &engine::run::Run<'any>) -> error::Result<()> {
        <engine::run::Run<'any>>::allow_files(a0, any())
    }
};
const _: () = {
    fn calls<'any>(a0: &engine::run::Run<'any>, a2: &str, a3: &str) -> error::Result<()> {
        <engine::run::Run<'any>>::download_file(a0, any(), a2, a3)
    }
};
const _: () = {
    fn calls<'any>(a0: &engine::run::Run<'any>, a2: &str) -> error::Result<()> {
        <engine::run::Run<'any>>::download_rows(a0, any(), a2)
    }
};
const _: () = {
    fn calls<'any>(a0: &engine::run::Run<'any>) -> error::Result<engine::run::PolicyDifference> {
        <engine::run::Run<'any>>::policy_difference(a0)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &str,
        a2: publication::Period,
    ) -> error::Result<Option<String>> {
        <engine::run::Run<'any>>::shortfall(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'any>(a0: &engine::run::Run<'any>) -> error::Result<Vec<error::Error>> {
        <engine::run::Run<'any>>::refusals(a0)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &str,
        a2: publication::Period,
    ) -> error::Result<Vec<jiff::civil::Date>> {
        <engine::run::Run<'any>>::left_out(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'any>(a0: &engine::run::Run<'any>) -> error::Result<bool> {
        <engine::run::Run<'any>>::record_calendar(a0)
    }
};
const _: () = {
    fn calls<'any>(a0: &engine::run::Run<'any>, a1: publication::Period) {
        let _: Vec<_> = <engine::run::Run<'any>>::partners_with_zones(a0, a1);
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a2: publication::Period,
        a3: Option<&str>,
    ) -> error::Result<engine::run::Outcome> {
        <engine::run::Run<'any>>::for_partner(a0, any(), a2, a3)
    }
};
const _: () = {
    fn calls<'any>(a0: &engine::run::Run<'any>, a2: publication::Period) -> error::Result<bool> {
        <engine::run::Run<'any>>::has_charged(a0, any(), a2)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &str,
        a2: publication::Period,
    ) -> error::Result<engine::run::Outcome> {
        <engine::run::Run<'any>>::product(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &engine::run::Batch<'_>,
        a2: &str,
        a3: publication::Period,
    ) -> error::Result<engine::run::Outcome> {
        <engine::run::Run<'any>>::product_in(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &str,
        a2: publication::Period,
        a3: &str,
    ) -> error::Result<engine::run::Outcome> {
        <engine::run::Run<'any>>::correct(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &planning::plan::PrivatePlan,
    ) -> error::Result<engine::run::Outcome> {
        <engine::run::Run<'any>>::question(a0, a1, any())
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &planning::plan::PrivatePlan,
    ) -> error::Result<Option<publication::Publication>> {
        <engine::run::Run<'any>>::answered(a0, a1)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &planning::plan::PrivatePlan,
    ) -> error::Result<Option<publication::Days>> {
        <engine::run::Run<'any>>::answered_for(a0, a1)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &planning::plan::PrivatePlan,
    ) -> error::Result<Vec<(std::sync::Arc<publication::Manifest>, (std::path::PathBuf, String))>>
    {
        <engine::run::Run<'any>>::answers(a0, a1)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &planning::plan::PrivatePlan,
        a2: &str,
    ) -> error::Result<engine::run::Due> {
        <engine::run::Run<'any>>::due(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: publication::Period,
        a2: &[engine::run::Cost<'_>],
    ) -> error::Result<()> {
        <engine::run::Run<'any>>::affords(a0, a1, a2, any())
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: (publication::Period, Option<&privacy::Strata>),
    ) -> error::Result<privacy::Budget> {
        <engine::run::Run<'any>>::left(a0, a1, any())
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &planning::plan::PrivatePlan,
    ) -> error::Result<planning::plan::PrivatePlan> {
        <engine::run::Run<'any>>::weighed(a0, a1, any())
    }
};
const _: () = {
    fn calls<'any>(a0: &engine::run::Run<'any>, a1: &str) -> error::Result<()> {
        <engine::run::Run<'any>>::check_published(a0, a1)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &str,
    ) -> error::Result<publication::Publication> {
        <engine::run::Run<'any>>::published(a0, a1)
    }
};
const _: () = {
    fn calls<'any>(a0: &engine::run::Run<'any>, a1: &str) -> std::path::PathBuf {
        <engine::run::Run<'any>>::folder(a0, a1)
    }
};
const _: () = {
    fn calls<'any>(a0: &engine::run::Run<'any>) -> error::Result<()> {
        <engine::run::Run<'any>>::ready(a0)
    }
};
const _: () = {
    fn calls<'any>(a0: &engine::run::Run<'any>) -> error::Result<()> {
        <engine::run::Run<'any>>::recover_unless_busy(a0)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &planning::plan::PrivatePlan,
    ) -> error::Result<Vec<(std::sync::Arc<publication::Manifest>, (std::path::PathBuf, String))>>
    {
        <engine::run::Run<'any>>::answers_of_named_state(a0, a1)
    }
};
const _: () = {
    fn calls<'any>(a0: &engine::run::Run<'any>) -> error::Result<()> {
        <engine::run::Run<'any>>::recover(a0)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &str,
        a2: publication::Period,
    ) -> error::Result<engine::run::Standing> {
        <engine::run::Run<'any>>::standing(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: publication::Period,
        a2: &publication::dimension::Codes,
    ) -> error::Result<engine::publish::Weigher> {
        <engine::run::Run<'any>>::weigher(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'run>(
        a0: &'run vault::instance::Instance,
        a1: &'run planning::policy::Policy,
        a2: engine::run::Program<'run>,
    ) -> error::Result<engine::run::Run<'run>> {
        <engine::run::Run<'run>>::new(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'run>(a0: &engine::run::Run<'run>) -> error::Result<std::sync::Arc<ledger::History>> {
        <engine::run::Run<'run>>::history(a0)
    }
};
const _: () = {
    fn implements<'run>(it: engine::run::Run<'run>) -> impl Send + Sync {
        it
    }
};

use engine::run::Seat as _;
const _: () = {
    fn literal() -> engine::run::Seat {
        engine::run::Seat::Nominated(any())
    }
};
const _: () = {
    fn matches(it: &engine::run::Seat) {
        match it {
            engine::run::Seat::Appointed => {}
            engine::run::Seat::Nominated { 0: a0, .. } => {
                let _: &[engine::run::Nominee] = typed(a0);
            }
        }
    }
};
const _: () = {
    fn implements(
        it: engine::run::Seat,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use engine::run::Seen as _;
const _: () = {
    fn implements(it: engine::run::Seen) -> impl Default + Send + Sync + std::fmt::Debug {
        it
    }
};

use engine::run::Series as _;
const _: () = {
    fn fields(it: &engine::run::Series) {
        let _: &[ledger::Charge] = typed(&it.charge);
        let _: &[Vec<ledger::Charged>] = typed(&it.instalments);
        let _: &[bool] = typed(&it.is_open);
    }
};
const _: () = {
    fn calls(
        a0: &ledger::History,
        a1: &str,
        a2: publication::Period,
    ) -> Option<engine::run::Series> {
        <engine::run::Series>::of(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &engine::run::Series,
        a1: impl Iterator<Item = jiff::civil::Date>,
    ) -> Vec<jiff::civil::Date> {
        <engine::run::Series>::undrawn(a0, a1)
    }
};
const _: () = {
    fn implements(it: engine::run::Series) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use engine::run::Stage as _;
const _: () = {
    fn matches(it: &engine::run::Stage) {
        match it {
            engine::run::Stage::Proposed => {}
            engine::run::Stage::Approved => {}
            engine::run::Stage::Held => {}
            engine::run::Stage::Published => {}
            engine::run::Stage::Superseded => {}
            engine::run::Stage::Withdrawn => {}
            engine::run::Stage::Abandoned => {}
        }
    }
};
const _: () = {
    const fn calls(a0: engine::run::Stage) -> &'static str {
        <engine::run::Stage>::word(a0)
    }
};
const _: () = {
    fn implements(
        it: engine::run::Stage,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use engine::run::Standing as _;
const _: () = {
    fn literal() -> engine::run::Standing {
        engine::run::Standing::Waits { id: any(), missing: any() }
    }
};
const _: () = {
    fn literal() -> engine::run::Standing {
        engine::run::Standing::Blocked { by: any() }
    }
};
const _: () = {
    fn matches(it: &engine::run::Standing) {
        match it {
            engine::run::Standing::Propose => {}
            engine::run::Standing::Waits { id: a0, missing: a1, .. } => {
                let _: &[String] = typed(a0);
                let _: &[usize] = typed(a1);
            }
            engine::run::Standing::Blocked { by: a0, .. } => {
                let _: &[String] = typed(a0);
            }
            engine::run::Standing::Run => {}
        }
    }
};
const _: () = {
    fn implements(
        it: engine::run::Standing,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use engine::run::Taken as _;
const _: () = {
    fn fields(it: &engine::run::Taken) {
        let _: &[u64] = typed(&it.entry);
        let _: &[String] = typed(&it.at);
        let _: &[&'static str] = typed(&it.what);
        let _: &[String] = typed(&it.by);
        let _: &[String] = typed(&it.role);
        let _: &[String] = typed(&it.reason);
        let _: &[String] = typed(&it.hash);
    }
};
const _: () = {
    fn literal() -> engine::run::Taken {
        engine::run::Taken {
            entry: any(),
            at: any(),
            what: any(),
            by: any(),
            role: any(),
            reason: any(),
            hash: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: engine::run::Taken,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use engine::run::Use as _;
const _: () = {
    fn is_same<'a>(_: &engine::run::Use<'a>) {
        let _: std::marker::PhantomData<access::Use<'a>> =
            std::marker::PhantomData::<engine::run::Use<'a>>;
    }
};

use engine::run::Who as _;

use engine::run::absence as _;
const _: () = {
    fn calls(
        a0: (&vault::instance::Instance, &planning::policy::Policy, &ledger::History),
        a1: &str,
        a2: publication::Period,
    ) -> error::Result<Option<String>> {
        engine::run::absence(a0, a1, a2)
    }
};

use engine::run::agreements as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &planning::policy::Policy,
    ) -> error::Result<Vec<engine::run::Checked>> {
        engine::run::agreements(a0, a1)
    }
};

use engine::run::books as _;

use engine::run::check_grounded as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &planning::policy::Policy,
        a2: &planning::plan::PrivatePlan,
        a3: &vault::Snapshot,
        a4: jiff::civil::Date,
    ) -> error::Result<()> {
        engine::run::check_grounded(a0, a1, a2, a3, a4)
    }
};

use engine::run::check_not_behind as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance, a1: &dyn vault::clock::Clock) -> error::Result<()> {
        engine::run::check_not_behind(a0, a1)
    }
};

use engine::run::check_open as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance, a1: &ledger::History, a2: &str) -> error::Result<()> {
        engine::run::check_open(a0, a1, a2)
    }
};

use engine::run::check_series as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &ledger::History,
        a2: &planning::plan::PrivatePlan,
    ) -> error::Result<()> {
        engine::run::check_series(a0, a1, a2)
    }
};

use engine::run::compare as _;
const _: () = {
    fn calls(
        a0: (&vault::instance::Instance, &planning::policy::Policy),
        a1: &vault::workers::Workers<'_>,
        a2: (&str, publication::Period),
    ) -> error::Result<engine::run::Comparison> {
        engine::run::compare(a0, a1, a2)
    }
};

use engine::run::compare_all as _;
const _: () = {
    fn calls(
        a0: (&vault::instance::Instance, &planning::policy::Policy),
        a1: &vault::workers::Workers<'_>,
        a2: (&[&str], publication::Period),
    ) -> error::Result<Vec<engine::run::Comparison>> {
        engine::run::compare_all(a0, a1, a2)
    }
};

use engine::run::due_products as _;
const _: () = {
    fn calls(
        a0: &ledger::History,
        a1: &planning::policy::Policy,
        a2: publication::Period,
    ) -> engine::run::DueProducts {
        engine::run::due_products(a0, a1, a2)
    }
};

use engine::run::freeze as _;
const _: () = {
    fn calls(
        a0: &std::path::Path,
        a1: Option<&str>,
        a2: (Option<&access::Officer>, &str),
    ) -> error::Result<ledger::Step> {
        engine::run::freeze(a0, a1, a2)
    }
};

use engine::run::give_up as _;
const _: () = {
    fn calls(a0: &engine::run::Run<'_>, a1: &str, a2: &str) -> error::Result<()> {
        engine::run::give_up(a0, a1, a2)
    }
};

use engine::run::go_on as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &str,
        a2: bool,
        a3: &dyn vault::clock::Clock,
    ) -> error::Result<ledger::Restoration> {
        engine::run::go_on(a0, a1, a2, a3)
    }
};

use engine::run::hold_ledger as _;

use engine::run::keep_witnessed as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance, a1: &register::Checkpoint) -> error::Result<()> {
        engine::run::keep_witnessed(a0, a1)
    }
};

use engine::run::ledger_error as _;

use engine::run::left_for_products as _;
const _: () = {
    fn calls(
        a0: &ledger::History,
        a1: publication::Period,
        a2: &planning::policy::Policy,
    ) -> privacy::Budget {
        engine::run::left_for_products(a0, a1, a2)
    }
};

use engine::run::lives as _;
const _: () = {
    fn calls(a0: &ledger::History) -> Vec<engine::run::Life> {
        engine::run::lives(a0)
    }
};

use engine::run::lost as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<Vec<error::Error>> {
        engine::run::lost(a0)
    }
};

use engine::run::measurement_of as _;

use engine::run::notices as _;
const _: () = {
    fn calls(a0: &[engine::run::Life]) -> Vec<engine::run::Notice> {
        engine::run::notices(a0)
    }
};

use engine::run::of_access as _;

use engine::run::own_releases as _;
const _: () = {
    fn calls(a0: &ledger::History) -> Vec<(ledger::Charge, ledger::Publication)> {
        engine::run::own_releases(a0, any())
    }
};

use engine::run::priced as _;
const _: () = {
    fn calls<'own>(
        a0: (&vault::instance::Instance, &'own planning::policy::Policy, &ledger::History),
        a1: publication::Period,
        a2: Option<&str>,
    ) -> error::Result<std::borrow::Cow<'own, planning::policy::Policy>> {
        engine::run::priced(a0, a1, a2)
    }
};

use engine::run::read_ledger as _;

use engine::run::record_freezes as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &dyn vault::clock::Clock,
        a2: &dyn Fn(),
    ) -> error::Result<()> {
        engine::run::record_freezes(a0, a1, a2)
    }
};

use engine::run::releases_of_partners as _;
const _: () = {
    fn calls(a0: &ledger::History) -> Vec<(ledger::Charge, ledger::Publication)> {
        engine::run::releases_of_partners(a0)
    }
};

use engine::run::stands as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &ledger::History,
        a2: &planning::plan::PrivatePlan,
    ) -> error::Result<Option<String>> {
        engine::run::stands(a0, a1, a2)
    }
};

use engine::run::upgrade as _;

use engine::run::upgrade::Upgrade as _;
const _: () = {
    fn fields(it: &engine::run::upgrade::Upgrade) {
        let _: &[u32] = typed(&it.from);
        let _: &[u32] = typed(&it.to);
        let _: &[Vec<&'static str>] = typed(&it.steps);
    }
};
const _: () = {
    fn literal() -> engine::run::upgrade::Upgrade {
        engine::run::upgrade::Upgrade { from: any(), to: any(), steps: any() }
    }
};
const _: () = {
    fn implements(
        it: engine::run::upgrade::Upgrade,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use engine::run::upgrade::plan as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<engine::run::upgrade::Upgrade> {
        engine::run::upgrade::plan(a0)
    }
};

use engine::run::upgrade::run as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<engine::run::upgrade::Upgrade> {
        engine::run::upgrade::run(a0)
    }
};

use engine::run::verify_ledger as _;

use engine::run::write_proofs as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<Vec<String>> {
        engine::run::write_proofs(a0)
    }
};

use engine::status as _;

use engine::status::Class as _;
const _: () = {
    fn fields(it: &engine::status::Class) {
        let _: &[&'static str] = typed(&it.class);
        let _: &[Option<jiff::civil::Date>] = typed(&it.newest);
        let _: &[Option<i32>] = typed(&it.lag_days);
        let _: &[Vec<engine::status::Day>] = typed(&it.days);
    }
};
const _: () = {
    fn literal() -> engine::status::Class {
        engine::status::Class { class: any(), newest: any(), lag_days: any(), days: any() }
    }
};
const _: () = {
    fn calls(a0: &engine::status::Class, a1: engine::status::DayState) -> Vec<jiff::civil::Date> {
        <engine::status::Class>::with(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: engine::status::Class,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use engine::status::Day as _;
const _: () = {
    fn fields(it: &engine::status::Day) {
        let _: &[jiff::civil::Date] = typed(&it.day);
        let _: &[engine::status::DayState] = typed(&it.state);
    }
};
const _: () = {
    fn literal() -> engine::status::Day {
        engine::status::Day { day: any(), state: any() }
    }
};
const _: () = {
    fn implements(
        it: engine::status::Day,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use engine::status::DayState as _;
const _: () = {
    fn matches(it: &engine::status::DayState) {
        match it {
            engine::status::DayState::Loaded => {}
            engine::status::DayState::Late => {}
            engine::status::DayState::Partial => {}
            engine::status::DayState::Missing => {}
            engine::status::DayState::Expected => {}
            engine::status::DayState::Skipped => {}
        }
    }
};
const _: () = {
    fn reads() {
        let _: &[[engine::status::DayState; 6]] = typed(&<engine::status::DayState>::ALL);
    }
};
const _: () = {
    const fn calls(a0: engine::status::DayState) -> &'static str {
        <engine::status::DayState>::name(a0)
    }
};
const _: () = {
    fn implements(
        it: engine::status::DayState,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use engine::status::Disk as _;
const _: () = {
    fn fields(it: &engine::status::Disk) {
        let _: &[u64] = typed(&it.free_bytes);
        let _: &[u64] = typed(&it.size_bytes);
        let _: &[u64] = typed(&it.vault_bytes);
    }
};
const _: () = {
    fn literal() -> engine::status::Disk {
        engine::status::Disk { free_bytes: any(), size_bytes: any(), vault_bytes: any() }
    }
};
const _: () = {
    fn implements(
        it: engine::status::Disk,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use engine::status::Journal as _;
const _: () = {
    fn fields(it: &engine::status::Journal) {
        let _: &[Option<engine::status::LastRun>] = typed(&it.last_run);
        let _: &[Option<jiff::Timestamp>] = typed(&it.last_success);
        let _: &[std::collections::BTreeMap<String, engine::status::Loaded>] = typed(&it.loaded);
        let _: &[Option<engine::status::Loaded>] = typed(&it.objections);
        let _: &[Vec<engine::status::Refused>] = typed(&it.refused);
        let _: &[Vec<String>] = typed(&it.incomplete);
        let _: &[std::collections::BTreeMap<
            String,
            std::collections::BTreeSet<jiff::civil::Date>,
        >] = typed(&it.missed);
        let _: &[std::collections::BTreeMap<
            String,
            std::collections::BTreeMap<jiff::civil::Date, String>,
        >] = typed(&it.origins);
        let _: &[std::collections::BTreeMap<jiff::civil::Date, String>] = typed(&it.unmarked);
        let _: &[Vec<String>] = typed(&it.newest_list);
    }
};
const _: () = {
    fn literal() -> engine::status::Journal {
        engine::status::Journal {
            last_run: any(),
            last_success: any(),
            loaded: any(),
            objections: any(),
            refused: any(),
            incomplete: any(),
            missed: any(),
            origins: any(),
            unmarked: any(),
            newest_list: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<engine::status::Journal> {
        <engine::status::Journal>::read(a0)
    }
};
const _: () = {
    fn calls(
        a0: &engine::status::Journal,
        a1: &vault::instance::Instance,
        a2: &engine::status::RunLock,
    ) -> error::Result<()> {
        <engine::status::Journal>::write(a0, a1, a2)
    }
};
const _: () = {
    fn implements(
        it: engine::status::Journal,
    ) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug
    {
        it
    }
};
const _: () = {
    fn implements<'de>(it: engine::status::Journal) -> impl serde::de::Deserialize<'de>
    where
        engine::status::Journal: Default,
    {
        it
    }
};

use engine::status::LastRun as _;
const _: () = {
    fn fields(it: &engine::status::LastRun) {
        let _: &[jiff::Timestamp] = typed(&it.started);
        let _: &[Option<jiff::Timestamp>] = typed(&it.finished);
        let _: &[engine::status::RunState] = typed(&it.state);
    }
};
const _: () = {
    fn literal() -> engine::status::LastRun {
        engine::status::LastRun { started: any(), finished: any(), state: any() }
    }
};
const _: () = {
    fn implements(
        it: engine::status::LastRun,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: engine::status::LastRun) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use engine::status::Loaded as _;
const _: () = {
    fn fields(it: &engine::status::Loaded) {
        let _: &[String] = typed(&it.listing);
        let _: &[std::collections::BTreeMap<String, String>] = typed(&it.batches);
    }
};
const _: () = {
    fn literal() -> engine::status::Loaded {
        engine::status::Loaded { listing: any(), batches: any() }
    }
};
const _: () = {
    fn implements(
        it: engine::status::Loaded,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: engine::status::Loaded) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use engine::status::Loads as _;
const _: () = {
    fn fields(it: &engine::status::Loads) {
        let _: &[std::collections::BTreeMap<
            &'static str,
            std::collections::BTreeSet<jiff::civil::Date>,
        >] = typed(&it.coming);
        let _: &[bool] = typed(&it.is_refused);
        let _: &[std::collections::BTreeSet<jiff::civil::Date>] = typed(&it.unmarked);
    }
};
const _: () = {
    fn literal() -> engine::status::Loads {
        engine::status::Loads { coming: any(), is_refused: any(), unmarked: any() }
    }
};
const _: () = {
    fn implements(
        it: engine::status::Loads,
    ) -> impl Clone + Default + Send + Sync + std::fmt::Debug {
        it
    }
};

use engine::status::Objections as _;
const _: () = {
    fn fields(it: &engine::status::Objections) {
        let _: &[jiff::Timestamp] = typed(&it.as_of);
        let _: &[i64] = typed(&it.lag_seconds);
    }
};
const _: () = {
    fn literal() -> engine::status::Objections {
        engine::status::Objections { as_of: any(), lag_seconds: any() }
    }
};
const _: () = {
    fn implements(
        it: engine::status::Objections,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use engine::status::PeriodBudget as _;
const _: () = {
    fn fields(it: &engine::status::PeriodBudget) {
        let _: &[String] = typed(&it.period);
        let _: &[String] = typed(&it.rho_spent);
        let _: &[String] = typed(&it.rho_cap);
        let _: &[u64] = typed(&it.questions_left);
        let _: &[u32] = typed(&it.within);
    }
};
const _: () = {
    fn literal() -> engine::status::PeriodBudget {
        engine::status::PeriodBudget {
            period: any(),
            rho_spent: any(),
            rho_cap: any(),
            questions_left: any(),
            within: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: engine::status::PeriodBudget,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use engine::status::Refused as _;
const _: () = {
    fn fields(it: &engine::status::Refused) {
        let _: &[String] = typed(&it.folder);
        let _: &[String] = typed(&it.code);
    }
};
const _: () = {
    fn literal() -> engine::status::Refused {
        engine::status::Refused { folder: any(), code: any() }
    }
};
const _: () = {
    fn implements(
        it: engine::status::Refused,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: engine::status::Refused) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use engine::status::Release as _;
const _: () = {
    fn fields(it: &engine::status::Release) {
        let _: &[&'static str] = typed(&it.product);
        let _: &[String] = typed(&it.period);
        let _: &[String] = typed(&it.rho);
        let _: &[Option<jiff::civil::Date>] = typed(&it.deadline);
        let _: &[engine::status::ReleaseState] = typed(&it.state);
    }
};
const _: () = {
    fn literal() -> engine::status::Release {
        engine::status::Release {
            product: any(),
            period: any(),
            rho: any(),
            deadline: any(),
            state: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &engine::status::Release) -> String {
        <engine::status::Release>::standing(a0)
    }
};
const _: () = {
    fn implements(
        it: engine::status::Release,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use engine::status::ReleaseState as _;
const _: () = {
    fn literal() -> engine::status::ReleaseState {
        engine::status::ReleaseState::NotYet { from: any() }
    }
};
const _: () = {
    fn literal() -> engine::status::ReleaseState {
        engine::status::ReleaseState::Incomplete { days: any(), overdue: any() }
    }
};
const _: () = {
    fn literal() -> engine::status::ReleaseState {
        engine::status::ReleaseState::Proposed { id: any(), missing: any() }
    }
};
const _: () = {
    fn literal() -> engine::status::ReleaseState {
        engine::status::ReleaseState::Refused { code: any() }
    }
};
const _: () = {
    fn literal() -> engine::status::ReleaseState {
        engine::status::ReleaseState::Blocked { by: any() }
    }
};
const _: () = {
    fn literal() -> engine::status::ReleaseState {
        engine::status::ReleaseState::Held { id: any() }
    }
};
const _: () = {
    fn literal() -> engine::status::ReleaseState {
        engine::status::ReleaseState::Published { id: any() }
    }
};
const _: () = {
    fn literal() -> engine::status::ReleaseState {
        engine::status::ReleaseState::Abandoned { charge: any() }
    }
};
const _: () = {
    fn literal() -> engine::status::ReleaseState {
        engine::status::ReleaseState::Interrupted { days: any() }
    }
};
const _: () = {
    fn literal() -> engine::status::ReleaseState {
        engine::status::ReleaseState::Undecided { days: any() }
    }
};
const _: () = {
    fn literal() -> engine::status::ReleaseState {
        engine::status::ReleaseState::Expired { kept_until: any() }
    }
};
const _: () = {
    fn literal() -> engine::status::ReleaseState {
        engine::status::ReleaseState::LeftOut { why: any() }
    }
};
const _: () = {
    fn matches(it: &engine::status::ReleaseState) {
        match it {
            engine::status::ReleaseState::NotYet { from: a0, .. } => {
                let _: &[jiff::civil::Date] = typed(a0);
            }
            engine::status::ReleaseState::Incomplete { days: a0, overdue: a1, .. } => {
                let _: &[Vec<String>] = typed(a0);
                let _: &[bool] = typed(a1);
            }
            engine::status::ReleaseState::Postponed => {}
            engine::status::ReleaseState::Frozen => {}
            engine::status::ReleaseState::Policy => {}
            engine::status::ReleaseState::Propose => {}
            engine::status::ReleaseState::Proposed { id: a0, missing: a1, .. } => {
                let _: &[String] = typed(a0);
                let _: &[usize] = typed(a1);
            }
            engine::status::ReleaseState::Due => {}
            engine::status::ReleaseState::Refused { code: a0, .. } => {
                let _: &[error::Error] = typed(a0);
            }
            engine::status::ReleaseState::Blocked { by: a0, .. } => {
                let _: &[String] = typed(a0);
            }
            engine::status::ReleaseState::Held { id: a0, .. } => {
                let _: &[String] = typed(a0);
            }
            engine::status::ReleaseState::Published { id: a0, .. } => {
                let _: &[String] = typed(a0);
            }
            engine::status::ReleaseState::Withdrawn => {}
            engine::status::ReleaseState::Abandoned { charge: a0, .. } => {
                let _: &[String] = typed(a0);
            }
            engine::status::ReleaseState::Interrupted { days: a0, .. } => {
                let _: &[Vec<String>] = typed(a0);
            }
            engine::status::ReleaseState::Restored => {}
            engine::status::ReleaseState::Undecided { days: a0, .. } => {
                let _: &[Vec<String>] = typed(a0);
            }
            engine::status::ReleaseState::Expired { kept_until: a0, .. } => {
                let _: &[jiff::civil::Date] = typed(a0);
            }
            engine::status::ReleaseState::Acknowledged => {}
            engine::status::ReleaseState::Unscheduled => {}
            engine::status::ReleaseState::LeftOut { why: a0, .. } => {
                let _: &[String] = typed(a0);
            }
        }
    }
};
const _: () = {
    const fn calls(a0: &engine::status::ReleaseState) -> bool {
        <engine::status::ReleaseState>::is_settled(a0)
    }
};
const _: () = {
    fn implements(
        it: engine::status::ReleaseState,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display
    {
        it
    }
};

use engine::status::RunLock as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<engine::status::RunLock> {
        <engine::status::RunLock>::take(a0)
    }
};
const _: () = {
    fn implements(it: engine::status::RunLock) -> impl Send + Sync {
        it
    }
};

use engine::status::RunState as _;
const _: () = {
    fn matches(it: &engine::status::RunState) {
        match it {
            engine::status::RunState::Running => {}
            engine::status::RunState::Interrupted => {}
            engine::status::RunState::Done => {}
            engine::status::RunState::Attention => {}
            engine::status::RunState::Failed => {}
        }
    }
};
const _: () = {
    fn reads() {
        let _: &[[engine::status::RunState; 5]] = typed(&<engine::status::RunState>::ALL);
    }
};
const _: () = {
    const fn calls(a0: engine::status::RunState) -> &'static str {
        <engine::status::RunState>::name(a0)
    }
};
const _: () = {
    fn implements(
        it: engine::status::RunState,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: engine::status::RunState) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use engine::status::Status as _;
const _: () = {
    fn fields(it: &engine::status::Status) {
        let _: &[String] = typed(&it.name);
        let _: &[jiff::Timestamp] = typed(&it.at);
        let _: &[Vec<engine::status::Class>] = typed(&it.classes);
        let _: &[Option<engine::status::Objections>] = typed(&it.objections);
        let _: &[Option<engine::status::LastRun>] = typed(&it.last_run);
        let _: &[Option<jiff::Timestamp>] = typed(&it.last_success);
        let _: &[Vec<engine::status::Refused>] = typed(&it.refused);
        let _: &[Vec<String>] = typed(&it.incomplete);
        let _: &[Vec<engine::status::Release>] = typed(&it.releases);
        let _: &[Vec<engine::status::PeriodBudget>] = typed(&it.budgets);
        let _: &[engine::status::Disk] = typed(&it.disk);
        let _: &[Vec<vault::keys::life::KeyRecord>] = typed(&it.keys);
        let _: &[Vec<String>] = typed(&it.frozen);
        let _: &[Vec<engine::status::Waiting>] = typed(&it.waiting);
    }
};
const _: () = {
    fn literal() -> engine::status::Status {
        engine::status::Status {
            name: any(),
            at: any(),
            classes: any(),
            objections: any(),
            last_run: any(),
            last_success: any(),
            refused: any(),
            incomplete: any(),
            releases: any(),
            budgets: any(),
            disk: any(),
            keys: any(),
            frozen: any(),
            waiting: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &engine::run::Run<'_>) -> error::Result<engine::status::Status> {
        <engine::status::Status>::read(a0)
    }
};
const _: () = {
    fn calls(
        a0: &engine::run::Run<'_>,
        a1: &engine::status::Journal,
    ) -> error::Result<engine::status::Status> {
        <engine::status::Status>::with(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: engine::status::Status,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use engine::status::Waiting as _;
const _: () = {
    fn fields(it: &engine::status::Waiting) {
        let _: &[engine::status::Who] = typed(&it.who);
        let _: &[String] = typed(&it.what);
        let _: &[String] = typed(&it.remedy);
    }
};
const _: () = {
    fn literal() -> engine::status::Waiting {
        engine::status::Waiting { who: any(), what: any(), remedy: any() }
    }
};
const _: () = {
    fn implements(
        it: engine::status::Waiting,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use engine::status::Who as _;
const _: () = {
    fn matches(it: &engine::status::Who) {
        match it {
            engine::status::Who::Engineer => {}
            engine::status::Who::Officer => {}
        }
    }
};
const _: () = {
    fn reads() {
        let _: &[[engine::status::Who; 2]] = typed(&<engine::status::Who>::ALL);
    }
};
const _: () = {
    const fn calls(a0: engine::status::Who) -> &'static str {
        <engine::status::Who>::name(a0)
    }
};
const _: () = {
    fn implements(
        it: engine::status::Who,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use engine::status::acknowledge as _;
const _: () = {
    fn calls(
        a0: &engine::run::Run<'_>,
        a1: &str,
        a2: publication::Period,
        a3: &str,
    ) -> error::Result<engine::run::Acknowledged> {
        engine::status::acknowledge(a0, a1, a2, a3)
    }
};

use engine::status::partners_due as _;
const _: () = {
    fn calls(a0: &engine::run::Run<'_>, a1: &engine::status::Loads) {
        let _: error::Result<Vec<(_, publication::Period)>> = engine::status::partners_due(a0, a1);
    }
};

use engine::status::releases as _;
const _: () = {
    fn calls(
        a0: &engine::run::Run<'_>,
        a1: &engine::status::Loads,
    ) -> error::Result<Vec<engine::status::Release>> {
        engine::status::releases(a0, a1)
    }
};

use engine::texts as _;

use engine::texts::Month as _;
const _: () = {
    fn fields(it: &engine::texts::Month) {
        let _: &[String] = typed(&it.period);
        let _: &[String] = typed(&it.rho);
        let _: &[Option<f64>] = typed(&it.epsilon);
        let _: &[f64] = typed(&it.epsilon_delta);
        let _: &[usize] = typed(&it.questions);
    }
};
const _: () = {
    fn literal() -> engine::texts::Month {
        engine::texts::Month {
            period: any(),
            rho: any(),
            epsilon: any(),
            epsilon_delta: any(),
            questions: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: engine::texts::Month,
    ) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use engine::texts::Offer as _;
const _: () = {
    fn fields(it: &engine::texts::Offer) {
        let _: &[&'static str] = typed(&it.name);
        let _: &[&'static str] = typed(&it.summary);
        let _: &[String] = typed(&it.purpose);
    }
};
const _: () = {
    fn literal() -> engine::texts::Offer {
        engine::texts::Offer { name: any(), summary: any(), purpose: any() }
    }
};
const _: () = {
    fn implements(
        it: engine::texts::Offer,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use engine::texts::Project as _;
const _: () = {
    fn fields(it: &engine::texts::Project) {
        let _: &[String] = typed(&it.title);
        let _: &[String] = typed(&it.accreditation);
        let _: &[String] = typed(&it.expires);
    }
};
const _: () = {
    fn literal() -> engine::texts::Project {
        engine::texts::Project { title: any(), accreditation: any(), expires: any() }
    }
};
const _: () = {
    fn implements(
        it: engine::texts::Project,
    ) -> impl Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + serde::Serialize + std::fmt::Debug
    {
        it
    }
};

use engine::texts::Quarter as _;
const _: () = {
    fn implements(
        it: engine::texts::Quarter,
    ) -> impl Clone
    + Copy
    + Eq
    + PartialEq
    + Send
    + Sync
    + std::fmt::Debug
    + std::fmt::Display
    + std::str::FromStr<Err = error::Error> {
        it
    }
};

use engine::texts::Reported as _;
const _: () = {
    fn fields(it: &engine::texts::Reported) {
        let _: &[String] = typed(&it.id);
        let _: &[String] = typed(&it.product);
        let _: &[String] = typed(&it.period);
        let _: &[engine::run::Stage] = typed(&it.stage);
        let _: &[Option<u64>] = typed(&it.cells_published);
        let _: &[Option<u64>] = typed(&it.cells_not_published);
    }
};
const _: () = {
    fn literal() -> engine::texts::Reported {
        engine::texts::Reported {
            id: any(),
            product: any(),
            period: any(),
            stage: any(),
            cells_published: any(),
            cells_not_published: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: engine::texts::Reported,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use engine::texts::Text as _;
const _: () = {
    fn matches(it: &engine::texts::Text) {
        match it {
            engine::texts::Text::Dpia => {}
            engine::texts::Text::Lia => {}
            engine::texts::Text::Record => {}
            engine::texts::Text::Transparency => {}
            engine::texts::Text::Pyramid => {}
            engine::texts::Text::Atrs => {}
        }
    }
};
const _: () = {
    fn reads() {
        let _: &[[(&'static str, engine::texts::Text); 6]] = typed(&<engine::texts::Text>::ALL);
    }
};
const _: () = {
    fn implements(
        it: engine::texts::Text,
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

use engine::texts::Transparency as _;
const _: () = {
    fn fields(it: &engine::texts::Transparency) {
        let _: &[Option<String>] = typed(&it.controller);
        let _: &[Option<String>] = typed(&it.contact);
        let _: &[Option<String>] = typed(&it.objections_url);
        let _: &[Option<String>] = typed(&it.quarter);
        let _: &[u32] = typed(&it.floor);
        let _: &[Vec<engine::texts::Offer>] = typed(&it.products);
        let _: &[Vec<engine::texts::Reported>] = typed(&it.releases);
        let _: &[std::collections::BTreeMap<String, usize>] = typed(&it.recipients);
        let _: &[Vec<engine::texts::Project>] = typed(&it.projects);
        let _: &[Vec<engine::texts::Month>] = typed(&it.months);
        let _: &[usize] = typed(&it.downloads);
        let _: &[usize] = typed(&it.corrections);
        let _: &[usize] = typed(&it.withdrawals);
        let _: &[usize] = typed(&it.rejections);
        let _: &[usize] = typed(&it.freezes);
    }
};
const _: () = {
    fn literal() -> engine::texts::Transparency {
        engine::texts::Transparency {
            controller: any(),
            contact: any(),
            objections_url: any(),
            quarter: any(),
            floor: any(),
            products: any(),
            releases: any(),
            recipients: any(),
            projects: any(),
            months: any(),
            downloads: any(),
            corrections: any(),
            withdrawals: any(),
            rejections: any(),
            freezes: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: engine::texts::Transparency,
    ) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use engine::texts::transparency as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &planning::policy::Policy,
        a2: &ledger::History,
        a3: Option<engine::texts::Quarter>,
    ) -> error::Result<engine::texts::Transparency> {
        engine::texts::transparency(a0, a1, a2, a3)
    }
};

use engine::texts::write as _;
const _: () = {
    fn calls(
        a0: engine::texts::Text,
        a1: &vault::instance::Instance,
        a2: &planning::policy::Policy,
        a3: &ledger::History,
        a4: Option<engine::texts::Quarter>,
    ) -> error::Result<String> {
        engine::texts::write(a0, a1, a2, a3, a4)
    }
};

use engine::vault as _;

use engine::vault::ClassDays as _;
const _: () = {
    fn is_same(_: &engine::vault::ClassDays) {
        let _: std::marker::PhantomData<vault::ClassDays> =
            std::marker::PhantomData::<engine::vault::ClassDays>;
    }
};

use engine::vault::DayHeld as _;
const _: () = {
    fn is_same(_: &engine::vault::DayHeld) {
        let _: std::marker::PhantomData<vault::DayHeld> =
            std::marker::PhantomData::<engine::vault::DayHeld>;
    }
};

use engine::vault::Holding as _;
const _: () = {
    fn is_same(_: &engine::vault::Holding) {
        let _: std::marker::PhantomData<vault::Holding> =
            std::marker::PhantomData::<engine::vault::Holding>;
    }
};

use engine::vault::MINUTES_A_DAY_MAX as _;
const _: () = {
    fn reads() {
        let _: &[u64] = typed(&engine::vault::MINUTES_A_DAY_MAX);
    }
};

use engine::vault::PersonCopy as _;
const _: () = {
    fn is_same(_: &engine::vault::PersonCopy) {
        let _: std::marker::PhantomData<vault::PersonCopy> =
            std::marker::PhantomData::<engine::vault::PersonCopy>;
    }
};

use engine::vault::SERVICES_A_DAY_MAX as _;
const _: () = {
    fn reads() {
        let _: &[[u64; 3]] = typed(&engine::vault::SERVICES_A_DAY_MAX);
    }
};

use engine::vault::Snapshot as _;
const _: () = {
    fn is_same(_: &engine::vault::Snapshot) {
        let _: std::marker::PhantomData<vault::Snapshot> =
            std::marker::PhantomData::<engine::vault::Snapshot>;
    }
};

use engine::vault::VISITS_A_DAY_MAX as _;
const _: () = {
    fn reads() {
        let _: &[u64] = typed(&engine::vault::VISITS_A_DAY_MAX);
    }
};

use engine::vault::Vault as _;
const _: () = {
    fn is_same(_: &engine::vault::Vault) {
        let _: std::marker::PhantomData<vault::Vault> =
            std::marker::PhantomData::<engine::vault::Vault>;
    }
};

use engine::vault::about_days as _;
const _: () = {
    fn calls(a0: publication::View, a1: impl Iterator<Item = jiff::civil::Date>) -> String {
        engine::vault::about_days(a0, a1)
    }
};

use engine::vault::batch as _;

use engine::vault::batch::Batch as _;
const _: () = {
    fn is_same(_: &engine::vault::batch::Batch) {
        let _: std::marker::PhantomData<vault::batch::Batch> =
            std::marker::PhantomData::<engine::vault::batch::Batch>;
    }
};

use engine::vault::batch::sweep as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &vault::manifest::Manifest,
        a2: vault::lock::WhileRead,
    ) -> error::Result<()> {
        engine::vault::batch::sweep(a0, a1, a2)
    }
};

use engine::vault::cipher as _;

use engine::vault::cipher::Plain as _;
const _: () = {
    fn is_same(_: &engine::vault::cipher::Plain) {
        let _: std::marker::PhantomData<vault::cipher::Plain> =
            std::marker::PhantomData::<engine::vault::cipher::Plain>;
    }
};

use engine::vault::cipher::Reader as _;
const _: () = {
    fn is_same(_: &engine::vault::cipher::Reader) {
        let _: std::marker::PhantomData<vault::cipher::Reader> =
            std::marker::PhantomData::<engine::vault::cipher::Reader>;
    }
};

use engine::vault::cipher::SUFFIX as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&engine::vault::cipher::SUFFIX);
    }
};

use engine::vault::cipher::is_encrypted as _;
const _: () = {
    fn calls(a0: &std::path::Path) -> bool {
        engine::vault::cipher::is_encrypted(a0)
    }
};

use engine::vault::clock as _;

use engine::vault::clock::Clock as _;

use engine::vault::clock::DayRange as _;
const _: () = {
    fn is_same(_: &engine::vault::clock::DayRange) {
        let _: std::marker::PhantomData<vault::clock::DayRange> =
            std::marker::PhantomData::<engine::vault::clock::DayRange>;
    }
};

use engine::vault::clock::SystemClock as _;
const _: () = {
    fn is_same(_: &engine::vault::clock::SystemClock) {
        let _: std::marker::PhantomData<vault::clock::SystemClock> =
            std::marker::PhantomData::<engine::vault::clock::SystemClock>;
    }
};

use engine::vault::clock::time_zone as _;
const _: () = {
    fn calls(a0: &str) -> Result<jiff::tz::TimeZone, jiff::Error> {
        engine::vault::clock::time_zone(a0)
    }
};

use engine::vault::compact as _;

use engine::vault::compact::Compaction as _;
const _: () = {
    fn is_same<'vault>(_: &engine::vault::compact::Compaction<'vault>) {
        let _: std::marker::PhantomData<vault::compact::Compaction<'vault>> =
            std::marker::PhantomData::<engine::vault::compact::Compaction<'vault>>;
    }
};

use engine::vault::compact::renamed as _;
const _: () = {
    fn calls(a0: &str, a1: &str) -> String {
        engine::vault::compact::renamed(a0, a1)
    }
};

use engine::vault::compact::rewrite as _;
const _: () = {
    fn calls(
        a0: &vault::batch::Batch,
        a1: &vault::manifest::Stored,
        a2: &std::path::Path,
        a3: &str,
        a4: impl FnMut(&arrow::array::RecordBatch) -> error::Result<Vec<arrow::array::ArrayRef>>,
    ) -> error::Result<vault::manifest::Stored> {
        engine::vault::compact::rewrite(a0, a1, a2, a3, a4)
    }
};

use engine::vault::compact::rewrite_table as _;
const _: () = {
    fn calls(
        a0: &vault::batch::Batch,
        a1: &vault::manifest::Stored,
        a2: &vault::table::Table,
        a3: &str,
        a4: impl FnMut(&arrow::array::RecordBatch) -> error::Result<Vec<arrow::array::ArrayRef>>,
    ) -> error::Result<vault::manifest::Stored> {
        engine::vault::compact::rewrite_table(a0, a1, a2, a3, a4)
    }
};

use engine::vault::facts as _;

use engine::vault::facts::read as _;
const _: () = {
    fn calls<T>(a0: &std::path::Path) -> error::Result<Vec<T>>
    where
        T: serde::de::DeserializeOwned,
    {
        engine::vault::facts::read::<T>(a0)
    }
};

use engine::vault::facts::write as _;
const _: () = {
    fn calls<T>(
        a0: &vault::batch::Batch,
        a1: &str,
        a2: impl Iterator<Item = T>,
    ) -> error::Result<vault::manifest::Stored>
    where
        T: serde::Serialize,
    {
        engine::vault::facts::write::<T>(a0, a1, a2)
    }
};

use engine::vault::facts::write_as as _;
const _: () = {
    fn calls<T>(
        a0: &vault::batch::Batch,
        a1: impl FnOnce(&str) -> String,
        a2: impl Iterator<Item = T>,
    ) -> error::Result<vault::manifest::Stored>
    where
        T: serde::Serialize,
    {
        engine::vault::facts::write_as::<T>(a0, a1, a2)
    }
};

use engine::vault::guests as _;

use engine::vault::guests::of as _;
const _: () = {
    fn calls(a0: &vault::table::Table) -> error::Result<Vec<(u32, u16)>> {
        engine::vault::guests::of(a0)
    }
};

use engine::vault::guests::read as _;
const _: () = {
    fn calls(a0: &std::path::Path) -> error::Result<Vec<(u32, u16)>> {
        engine::vault::guests::read(a0)
    }
};

use engine::vault::guests::stage as _;
const _: () = {
    fn calls(
        a0: &vault::batch::Batch,
        a1: &str,
        a2: &[(u32, u16)],
        a3: &vault::keys::TableKeys,
    ) -> error::Result<vault::manifest::Stored> {
        engine::vault::guests::stage(a0, a1, a2, a3)
    }
};

use engine::vault::guests::write as _;
const _: () = {
    fn calls(
        a0: &vault::batch::Batch,
        a1: &str,
        a2: &[(u32, u16)],
    ) -> error::Result<vault::manifest::Stored> {
        engine::vault::guests::write(a0, a1, a2)
    }
};

use engine::vault::homes as _;

use engine::vault::homes::COLUMNS as _;
const _: () = {
    fn reads() {
        let _: &[[(&'static str, arrow::datatypes::DataType); 3]] =
            typed(&engine::vault::homes::COLUMNS);
    }
};

use engine::vault::homes::EarlierHome as _;
const _: () = {
    fn is_same(_: &engine::vault::homes::EarlierHome) {
        let _: std::marker::PhantomData<vault::homes::EarlierHome> =
            std::marker::PhantomData::<engine::vault::homes::EarlierHome>;
    }
};

use engine::vault::homes::MONTHS as _;
const _: () = {
    fn reads() {
        let _: &[usize] = typed(&engine::vault::homes::MONTHS);
    }
};

use engine::vault::homes::TILE_SECTORS as _;
const _: () = {
    fn reads() {
        let _: &[usize] = typed(&engine::vault::homes::TILE_SECTORS);
    }
};

use engine::vault::instance as _;

use engine::vault::instance::Cluster as _;
const _: () = {
    fn is_same(_: &engine::vault::instance::Cluster) {
        let _: std::marker::PhantomData<vault::instance::Cluster> =
            std::marker::PhantomData::<engine::vault::instance::Cluster>;
    }
};

use engine::vault::instance::Config as _;
const _: () = {
    fn is_same(_: &engine::vault::instance::Config) {
        let _: std::marker::PhantomData<vault::instance::Config> =
            std::marker::PhantomData::<engine::vault::instance::Config>;
    }
};

use engine::vault::instance::Delivers as _;
const _: () = {
    fn is_same(_: &engine::vault::instance::Delivers) {
        let _: std::marker::PhantomData<vault::instance::Delivers> =
            std::marker::PhantomData::<engine::vault::instance::Delivers>;
    }
};

use engine::vault::instance::FREEZING as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&engine::vault::instance::FREEZING);
    }
};

use engine::vault::instance::HELD as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&engine::vault::instance::HELD);
    }
};

use engine::vault::instance::Instance as _;
const _: () = {
    fn is_same(_: &engine::vault::instance::Instance) {
        let _: std::marker::PhantomData<vault::instance::Instance> =
            std::marker::PhantomData::<engine::vault::instance::Instance>;
    }
};

use engine::vault::instance::Nightly as _;
const _: () = {
    fn is_same(_: &engine::vault::instance::Nightly) {
        let _: std::marker::PhantomData<vault::instance::Nightly> =
            std::marker::PhantomData::<engine::vault::instance::Nightly>;
    }
};

use engine::vault::instance::RELEASES as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&engine::vault::instance::RELEASES);
    }
};

use engine::vault::instance::Retention as _;
const _: () = {
    fn is_same(_: &engine::vault::instance::Retention) {
        let _: std::marker::PhantomData<vault::instance::Retention> =
            std::marker::PhantomData::<engine::vault::instance::Retention>;
    }
};

use engine::vault::instance::format as _;

use engine::vault::instance::format::CURRENT as _;
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&engine::vault::instance::format::CURRENT);
    }
};

use engine::vault::instance::format::UNNUMBERED as _;
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&engine::vault::instance::format::UNNUMBERED);
    }
};

use engine::vault::instance::format::check_known as _;
const _: () = {
    fn calls(a0: u32, a1: &str) -> error::Result<()> {
        engine::vault::instance::format::check_known(a0, a1)
    }
};

use engine::vault::instance::free as _;
const _: () = {
    fn calls(a0: &std::path::Path) -> u64 {
        engine::vault::instance::free(a0)
    }
};

use engine::vault::instance::private_folder as _;
const _: () = {
    fn calls(a0: &std::path::Path) -> error::Result<()> {
        engine::vault::instance::private_folder(a0)
    }
};

use engine::vault::instance::set_keys_dir as _;
const _: () = {
    fn calls(a0: &std::path::Path, a1: &std::path::Path) -> error::Result<()> {
        engine::vault::instance::set_keys_dir(a0, a1)
    }
};

use engine::vault::instance::size as _;
const _: () = {
    fn calls(a0: &std::path::Path) -> u64 {
        engine::vault::instance::size(a0)
    }
};

use engine::vault::is_free as _;
const _: () = {
    fn calls(a0: jiff::civil::Date, a1: &std::collections::BTreeSet<String>) -> bool {
        engine::vault::is_free(a0, a1)
    }
};

use engine::vault::is_partial as _;
const _: () = {
    fn calls(
        a0: jiff::civil::Date,
        a1: &std::collections::BTreeMap<jiff::civil::Date, vault::DayHeld>,
        a2: &std::collections::BTreeSet<String>,
    ) -> bool {
        engine::vault::is_partial(a0, a1, a2)
    }
};

use engine::vault::keys as _;

use engine::vault::keys::BoundingSecret as _;
const _: () = {
    fn is_same(_: &engine::vault::keys::BoundingSecret) {
        let _: std::marker::PhantomData<vault::keys::BoundingSecret> =
            std::marker::PhantomData::<engine::vault::keys::BoundingSecret>;
    }
};

use engine::vault::keys::Kept as _;
const _: () = {
    fn is_same(_: &engine::vault::keys::Kept) {
        let _: std::marker::PhantomData<vault::keys::Kept> =
            std::marker::PhantomData::<engine::vault::keys::Kept>;
    }
};

use engine::vault::keys::PseudonymKey as _;
const _: () = {
    fn is_same(_: &engine::vault::keys::PseudonymKey) {
        let _: std::marker::PhantomData<vault::keys::PseudonymKey> =
            std::marker::PhantomData::<engine::vault::keys::PseudonymKey>;
    }
};

use engine::vault::keys::StayKey as _;
const _: () = {
    fn is_same(_: &engine::vault::keys::StayKey) {
        let _: std::marker::PhantomData<vault::keys::StayKey> =
            std::marker::PhantomData::<engine::vault::keys::StayKey>;
    }
};

use engine::vault::keys::TableKeys as _;
const _: () = {
    fn is_same(_: &engine::vault::keys::TableKeys) {
        let _: std::marker::PhantomData<vault::keys::TableKeys> =
            std::marker::PhantomData::<engine::vault::keys::TableKeys>;
    }
};

use engine::vault::keys::Today as _;
const _: () = {
    fn is_same(_: &engine::vault::keys::Today) {
        let _: std::marker::PhantomData<vault::keys::Today> =
            std::marker::PhantomData::<engine::vault::keys::Today>;
    }
};

use engine::vault::keys::check as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<()> {
        engine::vault::keys::check(a0)
    }
};

use engine::vault::keys::checkpoint_signer as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<ledger::CheckpointSigner> {
        engine::vault::keys::checkpoint_signer(a0)
    }
};

use engine::vault::keys::cluster_authority as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<[u8; 32]> {
        engine::vault::keys::cluster_authority(a0)
    }
};

use engine::vault::keys::end_cluster_authority as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<()> {
        engine::vault::keys::end_cluster_authority(a0)
    }
};

use engine::vault::keys::give_up_checkpoint as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<()> {
        engine::vault::keys::give_up_checkpoint(a0)
    }
};

use engine::vault::keys::give_up_pseudonyms as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance, a1: publication::Period) -> error::Result<()> {
        engine::vault::keys::give_up_pseudonyms(a0, a1)
    }
};

use engine::vault::keys::life as _;

use engine::vault::keys::life::Early as _;
const _: () = {
    fn is_same(_: &engine::vault::keys::life::Early) {
        let _: std::marker::PhantomData<vault::keys::life::Early> =
            std::marker::PhantomData::<engine::vault::keys::life::Early>;
    }
};

use engine::vault::keys::life::KeyRecord as _;
const _: () = {
    fn is_same(_: &engine::vault::keys::life::KeyRecord) {
        let _: std::marker::PhantomData<vault::keys::life::KeyRecord> =
            std::marker::PhantomData::<engine::vault::keys::life::KeyRecord>;
    }
};

use engine::vault::keys::life::KeyState as _;
const _: () = {
    fn is_same(_: &engine::vault::keys::life::KeyState) {
        let _: std::marker::PhantomData<vault::keys::life::KeyState> =
            std::marker::PhantomData::<engine::vault::keys::life::KeyState>;
    }
};

use engine::vault::keys::life::Rotation as _;
const _: () = {
    fn is_same(_: &engine::vault::keys::life::Rotation) {
        let _: std::marker::PhantomData<vault::keys::life::Rotation> =
            std::marker::PhantomData::<engine::vault::keys::life::Rotation>;
    }
};

use engine::vault::keys::life::backup_key as _;
const _: () = {
    fn calls(a0: &std::path::Path, a1: publication::Period) -> std::path::PathBuf {
        engine::vault::keys::life::backup_key(a0, a1)
    }
};

use engine::vault::keys::life::bury as _;
const _: () = {
    fn calls(
        a0: &std::path::Path,
        a1: publication::Period,
        a2: jiff::civil::Date,
    ) -> error::Result<()> {
        engine::vault::keys::life::bury(a0, a1, a2)
    }
};

use engine::vault::keys::life::destroy as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: publication::Period,
        a2: vault::keys::Today,
        a3: vault::keys::life::Early,
    ) -> error::Result<()> {
        engine::vault::keys::life::destroy(a0, a1, a2, a3)
    }
};

use engine::vault::keys::life::destroyed_on as _;
const _: () = {
    fn calls(a0: &std::path::Path, a1: publication::Period) -> error::Result<Option<String>> {
        engine::vault::keys::life::destroyed_on(a0, a1)
    }
};

use engine::vault::keys::life::end_backups as _;
const _: () = {
    fn calls(a0: &std::path::Path, a1: publication::Period) -> error::Result<()> {
        engine::vault::keys::life::end_backups(a0, a1)
    }
};

use engine::vault::keys::life::forget_bounding as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: impl Fn(publication::Period) -> error::Result<bool>,
    ) -> error::Result<Vec<String>> {
        engine::vault::keys::life::forget_bounding(a0, a1)
    }
};

use engine::vault::keys::life::list as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<Vec<vault::keys::life::KeyRecord>> {
        engine::vault::keys::life::list(a0)
    }
};

use engine::vault::keys::life::rotate as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: vault::keys::Today,
    ) -> error::Result<vault::keys::life::Rotation> {
        engine::vault::keys::life::rotate(a0, a1)
    }
};

use engine::vault::keys::random_name as _;
const _: () = {
    fn calls() -> error::Result<String> {
        engine::vault::keys::random_name()
    }
};

use engine::vault::keys::secret_for as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance, a1: &'static str) -> error::Result<[u8; 32]> {
        engine::vault::keys::secret_for(a0, a1)
    }
};

use engine::vault::keys::sweep as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<()> {
        engine::vault::keys::sweep(a0)
    }
};

use engine::vault::keys::unique_name as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<String> {
        engine::vault::keys::unique_name(a0)
    }
};

use engine::vault::lock as _;

use engine::vault::lock::Reading as _;
const _: () = {
    fn is_same(_: &engine::vault::lock::Reading) {
        let _: std::marker::PhantomData<vault::lock::Reading> =
            std::marker::PhantomData::<engine::vault::lock::Reading>;
    }
};

use engine::vault::lock::VaultLock as _;
const _: () = {
    fn is_same(_: &engine::vault::lock::VaultLock) {
        let _: std::marker::PhantomData<vault::lock::VaultLock> =
            std::marker::PhantomData::<engine::vault::lock::VaultLock>;
    }
};

use engine::vault::lock::WhileRead as _;
const _: () = {
    fn is_same(_: &engine::vault::lock::WhileRead) {
        let _: std::marker::PhantomData<vault::lock::WhileRead> =
            std::marker::PhantomData::<engine::vault::lock::WhileRead>;
    }
};

use engine::vault::lock::unread as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: vault::lock::WhileRead,
        a2: impl FnOnce() -> error::Result<()>,
    ) -> error::Result<()> {
        engine::vault::lock::unread(a0, a1, a2)
    }
};

use engine::vault::manifest as _;

use engine::vault::manifest::Basis as _;
const _: () = {
    fn is_same(_: &engine::vault::manifest::Basis) {
        let _: std::marker::PhantomData<vault::manifest::Basis> =
            std::marker::PhantomData::<engine::vault::manifest::Basis>;
    }
};

use engine::vault::manifest::Days as _;
const _: () = {
    fn is_same(_: &engine::vault::manifest::Days) {
        let _: std::marker::PhantomData<vault::manifest::Days> =
            std::marker::PhantomData::<engine::vault::manifest::Days>;
    }
};

use engine::vault::manifest::Further as _;
const _: () = {
    fn is_same(_: &engine::vault::manifest::Further) {
        let _: std::marker::PhantomData<vault::manifest::Further> =
            std::marker::PhantomData::<engine::vault::manifest::Further>;
    }
};

use engine::vault::manifest::LateDay as _;
const _: () = {
    fn is_same(_: &engine::vault::manifest::LateDay) {
        let _: std::marker::PhantomData<vault::manifest::LateDay> =
            std::marker::PhantomData::<engine::vault::manifest::LateDay>;
    }
};

use engine::vault::manifest::Loaded as _;
const _: () = {
    fn is_same(_: &engine::vault::manifest::Loaded) {
        let _: std::marker::PhantomData<vault::manifest::Loaded> =
            std::marker::PhantomData::<engine::vault::manifest::Loaded>;
    }
};

use engine::vault::manifest::Manifest as _;
const _: () = {
    fn is_same(_: &engine::vault::manifest::Manifest) {
        let _: std::marker::PhantomData<vault::manifest::Manifest> =
            std::marker::PhantomData::<engine::vault::manifest::Manifest>;
    }
};

use engine::vault::manifest::NamedState as _;
const _: () = {
    fn is_same(_: &engine::vault::manifest::NamedState) {
        let _: std::marker::PhantomData<vault::manifest::NamedState> =
            std::marker::PhantomData::<engine::vault::manifest::NamedState>;
    }
};

use engine::vault::manifest::PeriodRecord as _;
const _: () = {
    fn is_same(_: &engine::vault::manifest::PeriodRecord) {
        let _: std::marker::PhantomData<vault::manifest::PeriodRecord> =
            std::marker::PhantomData::<engine::vault::manifest::PeriodRecord>;
    }
};

use engine::vault::manifest::Reference as _;
const _: () = {
    fn is_same(_: &engine::vault::manifest::Reference) {
        let _: std::marker::PhantomData<vault::manifest::Reference> =
            std::marker::PhantomData::<engine::vault::manifest::Reference>;
    }
};

use engine::vault::manifest::Share as _;
const _: () = {
    fn is_same(_: &engine::vault::manifest::Share) {
        let _: std::marker::PhantomData<vault::manifest::Share> =
            std::marker::PhantomData::<engine::vault::manifest::Share>;
    }
};

use engine::vault::manifest::Stored as _;
const _: () = {
    fn is_same(_: &engine::vault::manifest::Stored) {
        let _: std::marker::PhantomData<vault::manifest::Stored> =
            std::marker::PhantomData::<engine::vault::manifest::Stored>;
    }
};

use engine::vault::manifest::TableRecord as _;
const _: () = {
    fn is_same(_: &engine::vault::manifest::TableRecord) {
        let _: std::marker::PhantomData<vault::manifest::TableRecord> =
            std::marker::PhantomData::<engine::vault::manifest::TableRecord>;
    }
};

use engine::vault::manifest::damaged as _;
const _: () = {
    fn calls(a0: &std::path::Path, a1: &str) -> error::Error {
        engine::vault::manifest::damaged(a0, a1)
    }
};

use engine::vault::masts as _;

use engine::vault::masts::read as _;
const _: () = {
    fn calls(a0: &std::path::Path) -> error::Result<reference::Network> {
        engine::vault::masts::read(a0)
    }
};

use engine::vault::masts::write as _;
const _: () = {
    fn calls(
        a0: &vault::batch::Batch,
        a1: publication::Period,
        a2: &reference::Network,
    ) -> error::Result<vault::manifest::Stored> {
        engine::vault::masts::write(a0, a1, a2)
    }
};

use engine::vault::names as _;

use engine::vault::names::PlaceName as _;
const _: () = {
    fn is_same(_: &engine::vault::names::PlaceName) {
        let _: std::marker::PhantomData<vault::names::PlaceName> =
            std::marker::PhantomData::<engine::vault::names::PlaceName>;
    }
};

use engine::vault::outages as _;

use engine::vault::outages::Outage as _;
const _: () = {
    fn is_same(_: &engine::vault::outages::Outage) {
        let _: std::marker::PhantomData<vault::outages::Outage> =
            std::marker::PhantomData::<engine::vault::outages::Outage>;
    }
};

use engine::vault::own_zones as _;

use engine::vault::own_zones::AddedZone as _;
const _: () = {
    fn is_same(_: &engine::vault::own_zones::AddedZone) {
        let _: std::marker::PhantomData<vault::own_zones::AddedZone> =
            std::marker::PhantomData::<engine::vault::own_zones::AddedZone>;
    }
};

use engine::vault::own_zones::write as _;
const _: () = {
    fn calls(
        a0: &vault::batch::Batch,
        a1: &[vault::own_zones::AddedZone],
    ) -> error::Result<Option<vault::manifest::Stored>> {
        engine::vault::own_zones::write(a0, a1)
    }
};

use engine::vault::own_zones::write_with_venues as _;
const _: () = {
    fn calls(
        a0: &vault::batch::Batch,
        a1: &[vault::own_zones::AddedZone],
        a2: &std::collections::BTreeSet<String>,
    ) -> error::Result<Option<vault::manifest::Stored>> {
        engine::vault::own_zones::write_with_venues(a0, a1, a2)
    }
};

use engine::vault::people as _;

use engine::vault::people::Attributes as _;
const _: () = {
    fn is_same(_: &engine::vault::people::Attributes) {
        let _: std::marker::PhantomData<vault::people::Attributes> =
            std::marker::PhantomData::<engine::vault::people::Attributes>;
    }
};

use engine::vault::people::columns as _;
const _: () = {
    fn calls() -> Vec<(&'static str, arrow::datatypes::DataType)> {
        engine::vault::people::columns()
    }
};

use engine::vault::people::columns_with as _;
const _: () = {
    fn calls(a0: arrow::datatypes::DataType) -> Vec<(&'static str, arrow::datatypes::DataType)> {
        engine::vault::people::columns_with(a0)
    }
};

use engine::vault::places as _;

use engine::vault::places::read as _;
const _: () = {
    fn calls(a0: &std::path::Path) -> error::Result<publication::PlaceErrors> {
        engine::vault::places::read(a0)
    }
};

use engine::vault::places::write as _;
const _: () = {
    fn calls(
        a0: &vault::batch::Batch,
        a1: (publication::Period, &reference::Geography),
        a2: &std::collections::BTreeMap<u16, f64>,
    ) -> error::Result<vault::manifest::Stored> {
        engine::vault::places::write(a0, a1, a2)
    }
};

use engine::vault::population as _;

use engine::vault::population::Census as _;
const _: () = {
    fn is_same(_: &engine::vault::population::Census) {
        let _: std::marker::PhantomData<vault::population::Census> =
            std::marker::PhantomData::<engine::vault::population::Census>;
    }
};

use engine::vault::population::Group as _;
const _: () = {
    fn is_same(_: &engine::vault::population::Group) {
        let _: std::marker::PhantomData<vault::population::Group> =
            std::marker::PhantomData::<engine::vault::population::Group>;
    }
};

use engine::vault::population::Population as _;
const _: () = {
    fn is_same(_: &engine::vault::population::Population) {
        let _: std::marker::PhantomData<vault::population::Population> =
            std::marker::PhantomData::<engine::vault::population::Population>;
    }
};

use engine::vault::population::Zone as _;
const _: () = {
    fn is_same(_: &engine::vault::population::Zone) {
        let _: std::marker::PhantomData<vault::population::Zone> =
            std::marker::PhantomData::<engine::vault::population::Zone>;
    }
};

use engine::vault::ranges as _;

use engine::vault::ranges::JOBS as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&engine::vault::ranges::JOBS);
    }
};

use engine::vault::ranges::Ranges as _;
const _: () = {
    fn is_same<'vault>(_: &engine::vault::ranges::Ranges<'vault>) {
        let _: std::marker::PhantomData<vault::ranges::Ranges<'vault>> =
            std::marker::PhantomData::<engine::vault::ranges::Ranges<'vault>>;
    }
};

use engine::vault::ranges::complete as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &vault::Vault,
        a2: &[publication::Period],
    ) -> error::Result<()> {
        engine::vault::ranges::complete(a0, a1, a2)
    }
};

use engine::vault::ranges::sweep as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: Option<&vault::manifest::Manifest>,
    ) -> error::Result<()> {
        engine::vault::ranges::sweep(a0, a1)
    }
};

use engine::vault::ranges::synchronise as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance, a1: bool) -> error::Result<(usize, u64)> {
        engine::vault::ranges::synchronise(a0, a1)
    }
};

use engine::vault::requests as _;

use engine::vault::requests::Desk as _;
const _: () = {
    fn is_same(_: &engine::vault::requests::Desk) {
        let _: std::marker::PhantomData<vault::requests::Desk> =
            std::marker::PhantomData::<engine::vault::requests::Desk>;
    }
};

use engine::vault::requests::Found as _;
const _: () = {
    fn is_same(_: &engine::vault::requests::Found) {
        let _: std::marker::PhantomData<vault::requests::Found> =
            std::marker::PhantomData::<engine::vault::requests::Found>;
    }
};

use engine::vault::requests::Logged as _;
const _: () = {
    fn is_same(_: &engine::vault::requests::Logged) {
        let _: std::marker::PhantomData<vault::requests::Logged> =
            std::marker::PhantomData::<engine::vault::requests::Logged>;
    }
};

use engine::vault::requests::Objections as _;

use engine::vault::requests::Proof as _;
const _: () = {
    fn is_same(_: &engine::vault::requests::Proof) {
        let _: std::marker::PhantomData<vault::requests::Proof> =
            std::marker::PhantomData::<engine::vault::requests::Proof>;
    }
};

use engine::vault::requests::Request as _;
const _: () = {
    fn is_same(_: &engine::vault::requests::Request) {
        let _: std::marker::PhantomData<vault::requests::Request> =
            std::marker::PhantomData::<engine::vault::requests::Request>;
    }
};

use engine::vault::requests::SubjectReceipt as _;
const _: () = {
    fn is_same(_: &engine::vault::requests::SubjectReceipt) {
        let _: std::marker::PhantomData<vault::requests::SubjectReceipt> =
            std::marker::PhantomData::<engine::vault::requests::SubjectReceipt>;
    }
};

use engine::vault::requests::close as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance, a1: &str) -> error::Result<Vec<String>> {
        engine::vault::requests::close(a0, a1)
    }
};

use engine::vault::requests::find as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &ledger::History,
        a2: &str,
    ) -> error::Result<vault::requests::Found> {
        engine::vault::requests::find(a0, a1, a2)
    }
};

use engine::vault::requests::list as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<Vec<vault::requests::Logged>> {
        engine::vault::requests::list(a0)
    }
};

use engine::vault::requests::log as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &[vault::requests::SubjectReceipt],
    ) -> error::Result<()> {
        engine::vault::requests::log(a0, a1)
    }
};

use engine::vault::requests::root as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance, a1: &str) -> error::Result<String> {
        engine::vault::requests::root(a0, a1)
    }
};

use engine::vault::scratch as _;

use engine::vault::scratch::Scratch as _;
const _: () = {
    fn is_same(_: &engine::vault::scratch::Scratch) {
        let _: std::marker::PhantomData<vault::scratch::Scratch> =
            std::marker::PhantomData::<engine::vault::scratch::Scratch>;
    }
};

use engine::vault::sectors as _;

use engine::vault::sectors::NONE as _;
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&engine::vault::sectors::NONE);
    }
};

use engine::vault::sectors::column as _;
const _: () = {
    fn calls(
        a0: &arrow::datatypes::DataType,
        a1: impl Iterator<Item = u32>,
    ) -> arrow::array::ArrayRef {
        engine::vault::sectors::column(a0, a1)
    }
};

use engine::vault::sectors::data_type as _;
const _: () = {
    fn calls(a0: &reference::Geography) -> arrow::datatypes::DataType {
        engine::vault::sectors::data_type(a0)
    }
};

use engine::vault::sectors::of_column as _;
const _: () = {
    fn calls(a0: &dyn arrow::array::Array) -> Option<Vec<u32>> {
        engine::vault::sectors::of_column(a0)
    }
};

use engine::vault::sectors::position as _;
const _: () = {
    fn calls(a0: u32) -> usize {
        engine::vault::sectors::position(a0)
    }
};

use engine::vault::sectors::read as _;
const _: () = {
    fn calls(a0: &arrow::array::RecordBatch, a1: &std::path::Path) -> error::Result<Vec<u32>> {
        engine::vault::sectors::read(a0, a1)
    }
};

use engine::vault::sectors::type_in as _;
const _: () = {
    fn calls(a0: &arrow::array::RecordBatch) -> arrow::datatypes::DataType {
        engine::vault::sectors::type_in(a0)
    }
};

use engine::vault::shelf as _;

use engine::vault::shelf::Shelf as _;
const _: () = {
    fn is_same(_: &engine::vault::shelf::Shelf) {
        let _: std::marker::PhantomData<vault::shelf::Shelf> =
            std::marker::PhantomData::<engine::vault::shelf::Shelf>;
    }
};

use engine::vault::spans as _;
const _: () = {
    fn calls(a0: impl Iterator<Item = jiff::civil::Date>) -> Vec<String> {
        engine::vault::spans(a0)
    }
};

use engine::vault::stay as _;

use engine::vault::stay::ABROAD as _;
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&engine::vault::stay::ABROAD);
    }
};

use engine::vault::stay::DAYTIME as _;
const _: () = {
    fn reads() {
        let _: &[std::ops::Range<u8>] = typed(&engine::vault::stay::DAYTIME);
    }
};

use engine::vault::stay::GAP_STEPS_MAX as _;
const _: () = {
    fn reads() {
        let _: &[u16] = typed(&engine::vault::stay::GAP_STEPS_MAX);
    }
};

use engine::vault::stay::HOUR_STEPS as _;
const _: () = {
    fn reads() {
        let _: &[u16] = typed(&engine::vault::stay::HOUR_STEPS);
    }
};

use engine::vault::stay::KILOMETRES_A_DAY_MAX as _;
const _: () = {
    fn reads() {
        let _: &[u64] = typed(&engine::vault::stay::KILOMETRES_A_DAY_MAX);
    }
};

use engine::vault::stay::LocalDay as _;
const _: () = {
    fn is_same(_: &engine::vault::stay::LocalDay) {
        let _: std::marker::PhantomData<vault::stay::LocalDay> =
            std::marker::PhantomData::<engine::vault::stay::LocalDay>;
    }
};

use engine::vault::stay::NIGHT_GAP_STEPS_MAX as _;
const _: () = {
    fn reads() {
        let _: &[u16] = typed(&engine::vault::stay::NIGHT_GAP_STEPS_MAX);
    }
};

use engine::vault::stay::SPELLS_MAX as _;
const _: () = {
    fn reads() {
        let _: &[u8] = typed(&engine::vault::stay::SPELLS_MAX);
    }
};

use engine::vault::stay::SPELL_HOURS as _;
const _: () = {
    fn reads() {
        let _: &[std::ops::Range<u8>] = typed(&engine::vault::stay::SPELL_HOURS);
    }
};

use engine::vault::stay::SPELL_SECONDS as _;
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&engine::vault::stay::SPELL_SECONDS);
    }
};

use engine::vault::stay::STAYS_A_DAY_MAX as _;
const _: () = {
    fn reads() {
        let _: &[u64] = typed(&engine::vault::stay::STAYS_A_DAY_MAX);
    }
};

use engine::vault::stay::STAY_STEPS_MIN as _;
const _: () = {
    fn reads() {
        let _: &[u16] = typed(&engine::vault::stay::STAY_STEPS_MIN);
    }
};

use engine::vault::stay::STEP_MINUTES as _;
const _: () = {
    fn reads() {
        let _: &[u16] = typed(&engine::vault::stay::STEP_MINUTES);
    }
};

use engine::vault::stay::Segment as _;
const _: () = {
    fn is_same(_: &engine::vault::stay::Segment) {
        let _: std::marker::PhantomData<vault::stay::Segment> =
            std::marker::PhantomData::<engine::vault::stay::Segment>;
    }
};

use engine::vault::stay::SegmentKind as _;
const _: () = {
    fn is_same(_: &engine::vault::stay::SegmentKind) {
        let _: std::marker::PhantomData<vault::stay::SegmentKind> =
            std::marker::PhantomData::<engine::vault::stay::SegmentKind>;
    }
};

use engine::vault::stay::StayRow as _;
const _: () = {
    fn is_same(_: &engine::vault::stay::StayRow) {
        let _: std::marker::PhantomData<vault::stay::StayRow> =
            std::marker::PhantomData::<engine::vault::stay::StayRow>;
    }
};

use engine::vault::stay::Stays as _;
const _: () = {
    fn is_same(_: &engine::vault::stay::Stays) {
        let _: std::marker::PhantomData<vault::stay::Stays> =
            std::marker::PhantomData::<engine::vault::stay::Stays>;
    }
};

use engine::vault::storage as _;

use engine::vault::storage::Item as _;
const _: () = {
    fn is_same(_: &engine::vault::storage::Item) {
        let _: std::marker::PhantomData<vault::storage::Item> =
            std::marker::PhantomData::<engine::vault::storage::Item>;
    }
};

use engine::vault::storage::Listed as _;
const _: () = {
    fn is_same(_: &engine::vault::storage::Listed) {
        let _: std::marker::PhantomData<vault::storage::Listed> =
            std::marker::PhantomData::<engine::vault::storage::Listed>;
    }
};

use engine::vault::storage::Storage as _;
const _: () = {
    fn is_same(_: &engine::vault::storage::Storage) {
        let _: std::marker::PhantomData<vault::storage::Storage> =
            std::marker::PhantomData::<engine::vault::storage::Storage>;
    }
};

use engine::vault::storage::bucket as _;
const _: () = {
    fn calls(a0: &str) -> object_store::Result<object_store::aws::AmazonS3> {
        engine::vault::storage::bucket(a0)
    }
};

use engine::vault::storage::decode as _;
const _: () = {
    fn calls<T>(a0: &[u8]) -> error::Result<T>
    where
        T: serde::de::DeserializeOwned,
    {
        engine::vault::storage::decode::<T>(a0)
    }
};

use engine::vault::storage::encode as _;
const _: () = {
    fn calls(a0: &impl serde::Serialize) -> error::Result<Vec<u8>> {
        engine::vault::storage::encode(a0)
    }
};

use engine::vault::storage::key_of as _;
const _: () = {
    fn calls(a0: &str) -> object_store::Result<object_store::path::Path> {
        engine::vault::storage::key_of(a0)
    }
};

use engine::vault::table as _;

use engine::vault::table::Source as _;
const _: () = {
    fn is_same<'table>(_: &engine::vault::table::Source<'table>) {
        let _: std::marker::PhantomData<vault::table::Source<'table>> =
            std::marker::PhantomData::<engine::vault::table::Source<'table>>;
    }
};

use engine::vault::table::Table as _;
const _: () = {
    fn is_same(_: &engine::vault::table::Table) {
        let _: std::marker::PhantomData<vault::table::Table> =
            std::marker::PhantomData::<engine::vault::table::Table>;
    }
};

use engine::vault::table::TableWriter as _;
const _: () = {
    fn is_same(_: &engine::vault::table::TableWriter) {
        let _: std::marker::PhantomData<vault::table::TableWriter> =
            std::marker::PhantomData::<engine::vault::table::TableWriter>;
    }
};

use engine::vault::table::batches as _;
const _: () = {
    fn calls(
        a0: vault::table::Source<'_>,
    ) -> error::Result<impl Iterator<Item = error::Result<arrow::array::RecordBatch>> + use<>> {
        engine::vault::table::batches(a0)
    }
};

use engine::vault::table::column as _;
const _: () = {
    fn calls<'batch, T>(
        a0: &'batch arrow::array::RecordBatch,
        a1: usize,
        a2: &std::path::Path,
    ) -> error::Result<&'batch T>
    where
        T: 'static,
    {
        engine::vault::table::column::<T>(a0, a1, a2)
    }
};

use engine::vault::table::read as _;
const _: () = {
    fn calls<'table>(
        a0: impl Into<vault::table::Source<'table>>,
        a1: impl FnMut(&arrow::array::RecordBatch) -> error::Result<()>,
    ) -> error::Result<()> {
        engine::vault::table::read(a0, a1)
    }
};

use engine::vault::table::read_first as _;
const _: () = {
    fn calls(
        a0: &std::path::Path,
        a1: usize,
        a2: impl FnMut(&arrow::array::RecordBatch) -> error::Result<()>,
    ) -> error::Result<()> {
        engine::vault::table::read_first(a0, a1, a2)
    }
};

use engine::vault::table::read_persons as _;
const _: () = {
    fn calls(a0: &std::path::Path) -> error::Result<Vec<u32>> {
        engine::vault::table::read_persons(a0)
    }
};

use engine::vault::table::row_count as _;
const _: () = {
    fn calls<'table>(a0: impl Into<vault::table::Source<'table>>) -> error::Result<u64> {
        engine::vault::table::row_count(a0)
    }
};

use engine::vault::table::schema as _;
const _: () = {
    fn calls<'table>(
        a0: impl Into<vault::table::Source<'table>>,
    ) -> error::Result<arrow::datatypes::SchemaRef> {
        engine::vault::table::schema(a0)
    }
};

use engine::vault::visit as _;

use engine::vault::visit::NO_HOUR as _;
const _: () = {
    fn reads() {
        let _: &[u8] = typed(&engine::vault::visit::NO_HOUR);
    }
};

use engine::vault::visit::OLD_MARK as _;
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&engine::vault::visit::OLD_MARK);
    }
};

use engine::vault::visit::Records as _;
const _: () = {
    fn is_same(_: &engine::vault::visit::Records) {
        let _: std::marker::PhantomData<vault::visit::Records> =
            std::marker::PhantomData::<engine::vault::visit::Records>;
    }
};

use engine::vault::visit::SITES_MAX as _;
const _: () = {
    fn reads() {
        let _: &[usize] = typed(&engine::vault::visit::SITES_MAX);
    }
};

use engine::vault::workers as _;

use engine::vault::workers::Dispatch as _;
const _: () = {
    fn is_same(_: &engine::vault::workers::Dispatch) {
        let _: std::marker::PhantomData<vault::workers::Dispatch> =
            std::marker::PhantomData::<engine::vault::workers::Dispatch>;
    }
};

use engine::vault::workers::Done as _;
const _: () = {
    fn is_same<'done>(_: &engine::vault::workers::Done<'done>) {
        let _: std::marker::PhantomData<vault::workers::Done<'done>> =
            std::marker::PhantomData::<engine::vault::workers::Done<'done>>;
    }
};

use engine::vault::workers::Job as _;
const _: () = {
    fn is_same<'job>(_: &engine::vault::workers::Job<'job>) {
        let _: std::marker::PhantomData<vault::workers::Job<'job>> =
            std::marker::PhantomData::<engine::vault::workers::Job<'job>>;
    }
};

use engine::vault::workers::Shared as _;
const _: () = {
    fn is_same(_: &engine::vault::workers::Shared) {
        let _: std::marker::PhantomData<vault::workers::Shared> =
            std::marker::PhantomData::<engine::vault::workers::Shared>;
    }
};

use engine::vault::workers::Task as _;
const _: () = {
    fn is_same<'task>(_: &engine::vault::workers::Task<'task>) {
        let _: std::marker::PhantomData<vault::workers::Task<'task>> =
            std::marker::PhantomData::<engine::vault::workers::Task<'task>>;
    }
};

use engine::vault::workers::Work as _;
const _: () = {
    fn is_same(_: &engine::vault::workers::Work) {
        let _: std::marker::PhantomData<vault::workers::Work> =
            std::marker::PhantomData::<engine::vault::workers::Work>;
    }
};

use engine::vault::workers::Workers as _;
const _: () = {
    fn is_same<'instance>(_: &engine::vault::workers::Workers<'instance>) {
        let _: std::marker::PhantomData<vault::workers::Workers<'instance>> =
            std::marker::PhantomData::<engine::vault::workers::Workers<'instance>>;
    }
};

use engine::vault::workers::provide as _;
const _: () = {
    fn calls(a0: vault::workers::Dispatch) {
        engine::vault::workers::provide(a0)
    }
};

use engine::vault::zones as _;

use engine::vault::zones::read as _;
const _: () = {
    fn calls(a0: &std::path::Path) -> error::Result<reference::Geography> {
        engine::vault::zones::read(a0)
    }
};

use engine::vault::zones::write as _;
const _: () = {
    fn calls(
        a0: &vault::batch::Batch,
        a1: &[reference::Zone],
    ) -> error::Result<vault::manifest::Stored> {
        engine::vault::zones::write(a0, a1)
    }
};

use engine::vault::zones::write_levels as _;
const _: () = {
    fn calls(
        a0: &vault::batch::Batch,
        a1: &reference::Levels,
    ) -> error::Result<vault::manifest::Stored> {
        engine::vault::zones::write_levels(a0, a1)
    }
};

use engine::workers as _;

use engine::workers::Dispatch as _;
const _: () = {
    fn is_same(_: &engine::workers::Dispatch) {
        let _: std::marker::PhantomData<vault::workers::Dispatch> =
            std::marker::PhantomData::<engine::workers::Dispatch>;
    }
};

use engine::workers::Done as _;
const _: () = {
    fn is_same<'done>(_: &engine::workers::Done<'done>) {
        let _: std::marker::PhantomData<vault::workers::Done<'done>> =
            std::marker::PhantomData::<engine::workers::Done<'done>>;
    }
};

use engine::workers::Job as _;
const _: () = {
    fn is_same<'job>(_: &engine::workers::Job<'job>) {
        let _: std::marker::PhantomData<vault::workers::Job<'job>> =
            std::marker::PhantomData::<engine::workers::Job<'job>>;
    }
};

use engine::workers::Shared as _;
const _: () = {
    fn is_same(_: &engine::workers::Shared) {
        let _: std::marker::PhantomData<vault::workers::Shared> =
            std::marker::PhantomData::<engine::workers::Shared>;
    }
};

use engine::workers::Task as _;
const _: () = {
    fn is_same<'task>(_: &engine::workers::Task<'task>) {
        let _: std::marker::PhantomData<vault::workers::Task<'task>> =
            std::marker::PhantomData::<engine::workers::Task<'task>>;
    }
};

use engine::workers::Work as _;
const _: () = {
    fn is_same(_: &engine::workers::Work) {
        let _: std::marker::PhantomData<vault::workers::Work> =
            std::marker::PhantomData::<engine::workers::Work>;
    }
};

use engine::workers::Workers as _;
const _: () = {
    fn is_same<'instance>(_: &engine::workers::Workers<'instance>) {
        let _: std::marker::PhantomData<vault::workers::Workers<'instance>> =
            std::marker::PhantomData::<engine::workers::Workers<'instance>>;
    }
};

use engine::workers::provide as _;
const _: () = {
    fn calls(a0: vault::workers::Dispatch) {
        engine::workers::provide(a0)
    }
};
const _: () = {
    fn fields(it: &engine::run::Months) {
        let _: &[publication::Period] = typed(&it.from);
        let _: &[Option<publication::Period>] = typed(&it.to);
    }
};
const _: () = {
    fn literal() -> engine::run::Months {
        engine::run::Months { from: any(), to: any() }
    }
};
const _: () = {
    fn calls(a0: engine::run::Months, a1: publication::Period) -> bool {
        <engine::run::Months>::contains(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: engine::run::Months,
    ) -> impl Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&engine::run::OWN_PRODUCT);
    }
};
const _: () = {
    fn fields(it: &engine::run::Partner) {
        let _: &[String] = typed(&it.name);
        let _: &[Option<privacy::Budget>] = typed(&it.allowance);
        let _: &[Option<engine::run::Months>] = typed(&it.months);
        let _: &[Option<engine::run::Places>] = typed(&it.places);
        let _: &[Option<String>] = typed(&it.authority);
        let _: &[engine::run::Who] = typed(&it.who);
    }
};
const _: () = {
    fn literal() -> engine::run::Partner {
        engine::run::Partner {
            name: any(),
            allowance: any(),
            months: any(),
            places: any(),
            authority: any(),
            who: any(),
        }
    }
};
const _: () = {
    fn calls() -> engine::run::Partner {
        <engine::run::Partner>::operator()
    }
};
const _: () = {
    fn calls() -> engine::run::Partner {
        <engine::run::Partner>::nobody()
    }
};
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &planning::policy::Policy,
        a2: engine::run::Party,
    ) -> error::Result<engine::run::Partner> {
        <engine::run::Partner>::of(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &planning::policy::Policy,
        a1: &access::Agreement,
    ) -> error::Result<engine::run::Partner> {
        <engine::run::Partner>::under(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &engine::run::Partner,
        a1: &reference::OwnZone,
        a2: &reference::Geography,
    ) -> bool {
        <engine::run::Partner>::sees(a0, a1, a2)
    }
};
const _: () = {
    fn implements(
        it: engine::run::Partner,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn fields(it: &engine::run::Party) {
        let _: &[access::Role] = typed(&it.role);
        let _: &[Option<access::Name>] = typed(&it.partner);
        let _: &[String] = typed(&it.purpose);
        let _: &[bool] = typed(&it.questions);
    }
};
const _: () = {
    fn literal() -> engine::run::Party {
        engine::run::Party { role: any(), partner: any(), purpose: any(), questions: any() }
    }
};
const _: () = {
    const fn calls(a0: access::Name) -> engine::run::Party {
        <engine::run::Party>::buyer(a0)
    }
};
const _: () = {
    fn implements(
        it: engine::run::Party,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn calls(a0: &reference::Geography, a1: &[String]) -> error::Result<engine::run::Places> {
        <engine::run::Places>::new(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this engine::run::Places) -> &'this [String] {
        <engine::run::Places>::codes(a0)
    }
};
const _: () = {
    fn calls(a0: &engine::run::Places, a1: publication::model::Dimension, a2: &str) -> bool {
        <engine::run::Places>::hold(a0, a1, a2)
    }
};
const _: () = {
    fn implements(
        it: engine::run::Places,
    ) -> impl Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &engine::run::Partner,
        a2: &access::Use<'_>,
    ) -> error::Result<()> {
        <engine::run::Run<'any>>::allow(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &engine::run::Partner,
    ) -> error::Result<Vec<engine::run::Life>> {
        <engine::run::Run<'any>>::offered(a0, a1)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &engine::run::Partner,
    ) -> error::Result<Vec<engine::run::Notice>> {
        <engine::run::Run<'any>>::notices(a0, a1)
    }
};
const _: () = {
    fn calls<'any>(a0: &engine::run::Run<'any>, a1: &engine::run::Partner) -> error::Result<()> {
        <engine::run::Run<'any>>::allow_files(a0, a1)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &engine::run::Partner,
        a2: &str,
        a3: &str,
    ) -> error::Result<()> {
        <engine::run::Run<'any>>::download_file(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &engine::run::Partner,
        a2: &str,
    ) -> error::Result<()> {
        <engine::run::Run<'any>>::download_rows(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: publication::Period,
    ) -> Vec<engine::run::Partner> {
        <engine::run::Run<'any>>::partners_with_zones(a0, a1)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &engine::run::Partner,
        a2: publication::Period,
        a3: Option<&str>,
    ) -> error::Result<engine::run::Outcome> {
        <engine::run::Run<'any>>::for_partner(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &engine::run::Partner,
        a2: publication::Period,
    ) -> error::Result<bool> {
        <engine::run::Run<'any>>::has_charged(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &planning::plan::PrivatePlan,
        a2: (&engine::run::Partner, bool),
    ) -> error::Result<engine::run::Outcome> {
        <engine::run::Run<'any>>::question(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: publication::Period,
        a2: &[engine::run::Cost<'_>],
        a3: &engine::run::Partner,
    ) -> error::Result<()> {
        <engine::run::Run<'any>>::affords(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: (publication::Period, Option<&privacy::Strata>),
        a2: &engine::run::Partner,
    ) -> error::Result<privacy::Budget> {
        <engine::run::Run<'any>>::left(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'any>(
        a0: &engine::run::Run<'any>,
        a1: &planning::plan::PrivatePlan,
        a2: &engine::run::Partner,
    ) -> error::Result<planning::plan::PrivatePlan> {
        <engine::run::Run<'any>>::weighed(a0, a1, a2)
    }
};
const _: () = {
    fn literal() -> engine::run::Who {
        engine::run::Who::Party(any())
    }
};
const _: () = {
    fn matches(it: &engine::run::Who) {
        match it {
            engine::run::Who::Operator => {}
            engine::run::Who::Nobody => {}
            engine::run::Who::Party { 0: a0, .. } => {
                let _: &[engine::run::Party] = typed(a0);
            }
        }
    }
};
const _: () = {
    fn implements(
        it: engine::run::Who,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<ledger::Reader> {
        engine::run::books(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance, a1: &dyn Fn()) -> error::Result<ledger::Ledger> {
        engine::run::hold_ledger(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &ledger::LedgerError) -> error::Error {
        engine::run::ledger_error(a0)
    }
};
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &ledger::History,
        a2: &vault::own_zones::AddedZone,
    ) -> error::Result<Option<String>> {
        engine::run::measurement_of(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: access::AccessError) -> error::Error {
        engine::run::of_access(a0)
    }
};
const _: () = {
    fn calls(
        a0: &ledger::History,
        a1: &engine::run::Partner,
    ) -> Vec<(ledger::Charge, ledger::Publication)> {
        engine::run::own_releases(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<std::sync::Arc<ledger::History>> {
        engine::run::read_ledger(a0)
    }
};
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<ledger::Verified> {
        engine::run::verify_ledger(a0)
    }
};
const _: () = {
    fn calls(
        a0: &engine::run::Run<'_>,
        a1: &engine::status::Loads,
    ) -> error::Result<Vec<(engine::run::Partner, publication::Period)>> {
        engine::status::partners_due(a0, a1)
    }
};
