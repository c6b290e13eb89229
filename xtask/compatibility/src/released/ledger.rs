//! The released interface of `ledger`. Generated; never edit it.

use crate::{any, typed};

use ledger::Agreed as _;
const _: () = {
    fn fields(it: &ledger::Agreed) {
        let _: &[String] = typed(&it.partner);
        let _: &[String] = typed(&it.hash);
        let _: &[String] = typed(&it.class);
        let _: &[bool] = typed(&it.authority);
        let _: &[Vec<String>] = typed(&it.changes);
        let _: &[String] = typed(&it.by);
    }
};
const _: () = {
    fn literal() -> ledger::Agreed {
        ledger::Agreed {
            partner: any(),
            hash: any(),
            class: any(),
            authority: any(),
            changes: any(),
            by: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: ledger::Agreed,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::Agreed) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::Appointment as _;
const _: () = {
    fn fields(it: &ledger::Appointment) {
        let _: &[ledger::Change] = typed(&it.change);
        let _: &[String] = typed(&it.officer);
        let _: &[String] = typed(&it.key);
        let _: &[String] = typed(&it.by);
        let _: &[String] = typed(&it.reason);
    }
};
const _: () = {
    fn literal() -> ledger::Appointment {
        ledger::Appointment { change: any(), officer: any(), key: any(), by: any(), reason: any() }
    }
};
const _: () = {
    fn calls(a0: &[u8; 32]) -> String {
        <ledger::Appointment>::spelt(a0)
    }
};
const _: () = {
    fn implements(
        it: ledger::Appointment,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::Appointment) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::BOTH as _;
const _: () = {
    fn reads() {
        let _: &[usize] = typed(&ledger::BOTH);
    }
};

use ledger::Change as _;
const _: () = {
    fn matches(it: &ledger::Change) {
        match it {
            ledger::Change::Nominated => {}
            ledger::Change::Rejected => {}
            ledger::Change::Appointed => {}
            ledger::Change::Removed => {}
        }
    }
};
const _: () = {
    fn implements(
        it: ledger::Change,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::Change) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::Charge as _;
const _: () = {
    fn fields(it: &ledger::Charge) {
        let _: &[ledger::ChargeId] = typed(&it.id);
        let _: &[String] = typed(&it.plan_hash);
        let _: &[ledger::Subject] = typed(&it.subject);
        let _: &[String] = typed(&it.period);
        let _: &[String] = typed(&it.snapshot);
        let _: &[String] = typed(&it.partner);
        let _: &[String] = typed(&it.rho);
        let _: &[String] = typed(&it.delta);
        let _: &[String] = typed(&it.cap_rho);
        let _: &[String] = typed(&it.cap_delta);
        let _: &[Option<ledger::Confined>] = typed(&it.strata);
        let _: &[Option<ledger::Instalment>] = typed(&it.instalment);
    }
};
const _: () = {
    fn literal() -> ledger::Charge {
        ledger::Charge {
            id: any(),
            plan_hash: any(),
            subject: any(),
            period: any(),
            snapshot: any(),
            partner: any(),
            rho: any(),
            delta: any(),
            cap_rho: any(),
            cap_delta: any(),
            strata: any(),
            instalment: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &ledger::Charge) -> Option<privacy::Strata> {
        <ledger::Charge>::payers(a0)
    }
};
const _: () = {
    fn calls(a0: &ledger::Charge) -> String {
        <ledger::Charge>::paid_by(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this ledger::Charge) -> Option<&'this ledger::ChargeId> {
        <ledger::Charge>::paid_under(a0)
    }
};
const _: () = {
    fn calls(a0: &ledger::Charge) -> Option<privacy::Budget> {
        <ledger::Charge>::cost(a0)
    }
};
const _: () = {
    fn calls(a0: &ledger::Charge) -> Option<privacy::Budget> {
        <ledger::Charge>::caps(a0)
    }
};
const _: () = {
    fn implements(
        it: ledger::Charge,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::Charge) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::ChargeError as _;
const _: () = {
    fn literal() -> ledger::ChargeError {
        ledger::ChargeError::Overspent(any())
    }
};
const _: () = {
    fn literal() -> ledger::ChargeError {
        ledger::ChargeError::Ledger(any())
    }
};
const _: () = {
    fn matches(it: &ledger::ChargeError) {
        match it {
            ledger::ChargeError::Overspent { 0: a0, .. } => {
                let _: &[privacy::Overspent] = typed(a0);
            }
            ledger::ChargeError::Ledger { 0: a0, .. } => {
                let _: &[ledger::LedgerError] = typed(a0);
            }
        }
    }
};
const _: () = {
    fn implements(
        it: ledger::ChargeError,
    ) -> impl From<ledger::LedgerError>
    + From<privacy::Overspent>
    + Send
    + Sync
    + std::error::Error
    + std::fmt::Debug
    + std::fmt::Display {
        it
    }
};

use ledger::ChargeId as _;
const _: () = {
    fn calls<'this>(a0: &'this ledger::ChargeId) -> &'this str {
        <ledger::ChargeId>::as_str(a0)
    }
};
const _: () = {
    fn implements(
        it: ledger::ChargeId,
    ) -> impl Clone
    + Eq
    + Ord
    + PartialEq
    + PartialOrd
    + Send
    + Sync
    + serde::Serialize
    + std::fmt::Debug
    + std::fmt::Display
    + std::hash::Hash {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::ChargeId) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::ChargeRequest as _;
const _: () = {
    fn fields(it: &ledger::ChargeRequest) {
        let _: &[ledger::PlanHash] = typed(&it.plan);
        let _: &[ledger::Subject] = typed(&it.subject);
        let _: &[String] = typed(&it.period);
        let _: &[String] = typed(&it.snapshot);
        let _: &[String] = typed(&it.partner);
        let _: &[privacy::Budget] = typed(&it.cost);
        let _: &[privacy::Budget] = typed(&it.caps);
        let _: &[Option<privacy::Strata>] = typed(&it.strata);
    }
};
const _: () = {
    fn literal() -> ledger::ChargeRequest {
        ledger::ChargeRequest {
            plan: any(),
            subject: any(),
            period: any(),
            snapshot: any(),
            partner: any(),
            cost: any(),
            caps: any(),
            strata: any(),
        }
    }
};
const _: () = {
    fn implements(it: ledger::ChargeRequest) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use ledger::Charged as _;
const _: () = {
    fn fields(it: &ledger::Charged) {
        let _: &[String] = typed(&it.at);
        let _: &[ledger::Charge] = typed(&it.charge);
        let _: &[ledger::State] = typed(&it.state);
    }
};
const _: () = {
    fn literal() -> ledger::Charged {
        ledger::Charged { at: any(), charge: any(), state: any() }
    }
};
const _: () = {
    fn implements(
        it: ledger::Charged,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use ledger::Checkpoint as _;
const _: () = {
    fn calls(
        a0: &std::path::Path,
        a1: &ledger::CheckpointVerifier,
    ) -> Result<ledger::Checkpoint, ledger::LedgerError> {
        <ledger::Checkpoint>::read(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: &ledger::Checkpoint) -> u64 {
        <ledger::Checkpoint>::size(a0)
    }
};
const _: () = {
    fn calls(a0: &ledger::Checkpoint) -> String {
        <ledger::Checkpoint>::root(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this ledger::Checkpoint) -> &'this [u8] {
        <ledger::Checkpoint>::note(a0)
    }
};
const _: () = {
    fn implements(
        it: ledger::Checkpoint,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use ledger::CheckpointError as _;
const _: () = {
    fn literal() -> ledger::CheckpointError {
        ledger::CheckpointError::Origin(any())
    }
};
const _: () = {
    fn literal() -> ledger::CheckpointError {
        ledger::CheckpointError::Key(any())
    }
};
const _: () = {
    fn literal() -> ledger::CheckpointError {
        ledger::CheckpointError::OtherLog { found: any(), expected: any() }
    }
};
const _: () = {
    fn literal() -> ledger::CheckpointError {
        ledger::CheckpointError::Unsigned(any())
    }
};
const _: () = {
    fn matches(it: &ledger::CheckpointError) {
        match it {
            ledger::CheckpointError::Origin { 0: a0, .. } => {
                let _: &[String] = typed(a0);
            }
            ledger::CheckpointError::Key { 0: a0, .. } => {
                let _: &[String] = typed(a0);
            }
            ledger::CheckpointError::Malformed => {}
            ledger::CheckpointError::OtherLog { found: a0, expected: a1, .. } => {
                let _: &[String] = typed(a0);
                let _: &[String] = typed(a1);
            }
            ledger::CheckpointError::Unsigned { 0: a0, .. } => {
                let _: &[String] = typed(a0);
            }
        }
    }
};
const _: () = {
    fn implements(
        it: ledger::CheckpointError,
    ) -> impl Clone
    + Eq
    + PartialEq
    + Send
    + Sync
    + std::error::Error
    + std::fmt::Debug
    + std::fmt::Display {
        it
    }
};
const _: () = {
    fn implements(it: ledger::ProofError) -> impl From<ledger::CheckpointError> {
        it
    }
};

use ledger::CheckpointSigner as _;
const _: () = {
    fn calls(a0: &str, a1: &[u8; 32]) -> Result<ledger::CheckpointSigner, ledger::CheckpointError> {
        <ledger::CheckpointSigner>::new(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &ledger::CheckpointSigner) -> ledger::CheckpointVerifier {
        <ledger::CheckpointSigner>::verifier(a0)
    }
};
const _: () = {
    fn implements(it: ledger::CheckpointSigner) -> impl Clone + Send + Sync + signed_note::Signer {
        it
    }
};

use ledger::CheckpointVerifier as _;
const _: () = {
    fn calls(a0: &str) -> Result<ledger::CheckpointVerifier, ledger::CheckpointError> {
        <ledger::CheckpointVerifier>::parse(a0)
    }
};
const _: () = {
    fn calls(
        a0: &ledger::CheckpointVerifier,
        a1: &[u8],
    ) -> Result<ledger::Checkpoint, ledger::CheckpointError> {
        <ledger::CheckpointVerifier>::open(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: ledger::CheckpointVerifier,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display {
        it
    }
};

use ledger::Confined as _;
const _: () = {
    fn fields(it: &ledger::Confined) {
        let _: &[String] = typed(&it.homes);
        let _: &[std::collections::BTreeSet<String>] = typed(&it.codes);
    }
};
const _: () = {
    fn literal() -> ledger::Confined {
        ledger::Confined { homes: any(), codes: any() }
    }
};
const _: () = {
    fn implements(
        it: ledger::Confined,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::Confined) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::ConsistencyProof as _;
const _: () = {
    fn calls<'this>(a0: &'this ledger::ConsistencyProof) -> &'this str {
        <ledger::ConsistencyProof>::text(a0)
    }
};
const _: () = {
    fn calls(
        a0: &str,
        a1: &ledger::Checkpoint,
        a2: &ledger::CheckpointVerifier,
    ) -> Result<ledger::Checkpoint, ledger::ProofError> {
        <ledger::ConsistencyProof>::check(a0, a1, a2)
    }
};
const _: () = {
    fn implements(
        it: ledger::ConsistencyProof,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use ledger::Correction as _;
const _: () = {
    fn fields(it: &ledger::Correction) {
        let _: &[String] = typed(&it.release);
        let _: &[String] = typed(&it.reason);
    }
};
const _: () = {
    fn literal() -> ledger::Correction {
        ledger::Correction { release: any(), reason: any() }
    }
};
const _: () = {
    fn implements(
        it: ledger::Correction,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::Correction) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::Decisions as _;
const _: () = {
    fn fields(it: &ledger::Decisions) {
        let _: &[ledger::Officers] = typed(&it.officers);
    }
};
const _: () = {
    fn calls<'this>(a0: &'this ledger::Decisions) -> Option<&'this str> {
        <ledger::Decisions>::policy(a0)
    }
};
const _: () = {
    fn calls(a0: &ledger::Decisions) -> Option<privacy::Budget> {
        <ledger::Decisions>::caps_of_year(a0)
    }
};
const _: () = {
    fn calls(a0: &ledger::Decisions, a1: &str) -> usize {
        <ledger::Decisions>::approvals(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &ledger::Decisions, a1: &str) -> usize {
        <ledger::Decisions>::approvals_of_policy(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &ledger::Decisions, a1: &str, a2: &str) -> bool {
        <ledger::Decisions>::is_approved_by(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &ledger::Decisions, a1: &ledger::Step) -> bool {
        <ledger::Decisions>::repeats(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &ledger::Decisions, a1: &ledger::Step) -> usize {
        <ledger::Decisions>::approvals_of(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &ledger::Decisions) -> bool {
        <ledger::Decisions>::needs_officers(a0)
    }
};
const _: () = {
    fn calls(a0: &ledger::Decisions) -> bool {
        <ledger::Decisions>::allows_linking(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this ledger::Decisions, a1: &str) -> Option<&'this str> {
        <ledger::Decisions>::agreement(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &ledger::Decisions, a1: &ledger::Agreed, a2: bool) -> usize {
        <ledger::Decisions>::missing_for(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &ledger::Decisions, a1: &str, a2: &ledger::Limits) -> usize {
        <ledger::Decisions>::missing(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this ledger::Decisions) -> impl Iterator<Item = &'this ledger::Step> {
        <ledger::Decisions>::frozen(a0)
    }
};
const _: () = {
    fn implements(it: ledger::Decisions) -> impl Default + Send + Sync + std::fmt::Debug {
        it
    }
};

use ledger::Done as _;
const _: () = {
    fn matches(it: &ledger::Done) {
        match it {
            ledger::Done::Proposed => {}
            ledger::Done::Approved => {}
            ledger::Done::Frozen => {}
        }
    }
};
const _: () = {
    fn implements(
        it: ledger::Done,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::Done) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::Download as _;
const _: () = {
    fn fields(it: &ledger::Download) {
        let _: &[String] = typed(&it.partner);
        let _: &[String] = typed(&it.release);
        let _: &[String] = typed(&it.file);
    }
};
const _: () = {
    fn literal() -> ledger::Download {
        ledger::Download { partner: any(), release: any(), file: any() }
    }
};
const _: () = {
    fn implements(
        it: ledger::Download,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::Download) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::Entry as _;
const _: () = {
    fn fields(it: &ledger::Entry) {
        let _: &[Option<u32>] = typed(&it.schema);
        let _: &[u64] = typed(&it.place);
        let _: &[String] = typed(&it.at);
        let _: &[ledger::Record] = typed(&it.record);
    }
};
const _: () = {
    fn literal() -> ledger::Entry {
        ledger::Entry { schema: any(), place: any(), at: any(), record: any() }
    }
};
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&<ledger::Entry>::SCHEMA);
    }
};
const _: () = {
    fn implements(
        it: ledger::Entry,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::Entry) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::History as _;
const _: () = {
    fn calls(
        a0: &std::path::Path,
        a1: &std::path::Path,
        a2: &ledger::CheckpointVerifier,
    ) -> Result<ledger::History, ledger::LedgerError> {
        <ledger::History>::read(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this ledger::History) -> &'this [ledger::Entry] {
        <ledger::History>::entries(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this ledger::History) -> &'this str {
        <ledger::History>::head(a0)
    }
};
const _: () = {
    fn calls(a0: &ledger::History) -> Vec<ledger::Charged> {
        <ledger::History>::charges(a0)
    }
};
const _: () = {
    const fn calls<'this>(a0: &'this ledger::History) -> &'this ledger::Decisions {
        <ledger::History>::decisions(a0)
    }
};
const _: () = {
    fn calls(a0: &ledger::History, a1: &ledger::ChargeId) -> bool {
        <ledger::History>::is_open(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this ledger::History, a1: &str) -> Option<&'this ledger::ChargeId> {
        <ledger::History>::open_series(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &ledger::History, a1: &ledger::ChargeId) -> bool {
        <ledger::History>::is_held(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &ledger::History, a1: &ledger::ChargeId) -> bool {
        <ledger::History>::is_published(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &ledger::History, a1: &str) -> privacy::Budget {
        <ledger::History>::spent(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &ledger::History, a1: &str) -> privacy::Budget {
        <ledger::History>::spent_on_questions(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &ledger::History,
        a1: &str,
        a2: impl Fn(&ledger::Charge) -> bool,
    ) -> privacy::Spending {
        <ledger::History>::spending(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &ledger::History, a1: &str) -> bool {
        <ledger::History>::has_strata(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &ledger::History,
        a1: &str,
        a2: privacy::Budget,
        a3: Option<&privacy::Strata>,
    ) -> privacy::Accountant {
        <ledger::History>::accountant(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(
        a0: &ledger::History,
        a1: &str,
        a2: [privacy::Budget; 2],
        a3: Option<&privacy::Strata>,
    ) -> privacy::Accountant {
        <ledger::History>::year(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(a0: &ledger::History) -> Vec<String> {
        <ledger::History>::periods(a0)
    }
};
const _: () = {
    fn calls(
        a0: &ledger::History,
        a1: u64,
        a2: &ledger::Checkpoint,
    ) -> Option<ledger::InclusionProof> {
        <ledger::History>::inclusion(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &ledger::History,
        a1: u64,
        a2: &ledger::Checkpoint,
    ) -> Option<ledger::ConsistencyProof> {
        <ledger::History>::consistency(a0, a1, a2)
    }
};
const _: () = {
    fn implements(it: ledger::History) -> impl Send + Sync + std::fmt::Debug {
        it
    }
};

use ledger::InclusionProof as _;
const _: () = {
    fn calls<'this>(a0: &'this ledger::InclusionProof) -> &'this str {
        <ledger::InclusionProof>::text(a0)
    }
};
const _: () = {
    fn calls(
        a0: &str,
        a1: &ledger::CheckpointVerifier,
    ) -> Result<(ledger::Entry, ledger::Checkpoint), ledger::ProofError> {
        <ledger::InclusionProof>::check(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: ledger::InclusionProof,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use ledger::Instalment as _;
const _: () = {
    fn fields(it: &ledger::Instalment) {
        let _: &[ledger::ChargeId] = typed(&it.of);
        let _: &[std::collections::BTreeSet<u8>] = typed(&it.days);
    }
};
const _: () = {
    fn literal() -> ledger::Instalment {
        ledger::Instalment { of: any(), days: any() }
    }
};
const _: () = {
    fn implements(
        it: ledger::Instalment,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::Instalment) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::Ledger as _;
const _: () = {
    fn calls(
        a0: &std::path::Path,
        a1: &std::path::Path,
        a2: ledger::CheckpointSigner,
    ) -> Result<ledger::Ledger, ledger::LedgerError> {
        <ledger::Ledger>::open(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: std::sync::Arc<dyn ledger::disk::Disk>,
        a1: &std::path::Path,
        a2: &std::path::Path,
        a3: ledger::CheckpointSigner,
        a4: ledger::disk::Patience,
    ) -> Result<ledger::Ledger, ledger::LedgerError> {
        <ledger::Ledger>::open_on(a0, a1, a2, a3, a4)
    }
};
const _: () = {
    const fn calls<'this>(a0: &'this ledger::Ledger) -> &'this ledger::History {
        <ledger::Ledger>::history(a0)
    }
};
const _: () = {
    fn calls(
        a0: &mut ledger::Ledger,
        a1: ledger::ChargeRequest,
        a2: &str,
    ) -> Result<ledger::Receipt, ledger::ChargeError> {
        <ledger::Ledger>::charge(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &mut ledger::Ledger,
        a1: ledger::ChargeRequest,
        a2: std::collections::BTreeSet<u8>,
        a3: &str,
    ) -> Result<ledger::Receipt, ledger::ChargeError> {
        <ledger::Ledger>::charge_days(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(
        a0: &mut ledger::Ledger,
        a1: &ledger::ChargeId,
        a2: &str,
        a3: &str,
        a4: &str,
    ) -> Result<(), ledger::LedgerError> {
        <ledger::Ledger>::publish(a0, a1, a2, a3, a4)
    }
};
const _: () = {
    fn calls(
        a0: &mut ledger::Ledger,
        a1: ledger::Publication,
        a2: &str,
    ) -> Result<(), ledger::LedgerError> {
        <ledger::Ledger>::announce(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &mut ledger::Ledger,
        a1: ledger::Publication,
        a2: &str,
    ) -> Result<(), ledger::LedgerError> {
        <ledger::Ledger>::hold(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &mut ledger::Ledger,
        a1: &ledger::ChargeId,
        a2: &str,
        a3: &str,
    ) -> Result<(), ledger::LedgerError> {
        <ledger::Ledger>::lose(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(
        a0: &mut ledger::Ledger,
        a1: ledger::Rules,
        a2: &str,
    ) -> Result<(), ledger::LedgerError> {
        <ledger::Ledger>::adopt(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &mut ledger::Ledger,
        a1: ledger::Step,
        a2: &str,
    ) -> Result<(), ledger::LedgerError> {
        <ledger::Ledger>::note(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &mut ledger::Ledger,
        a1: ledger::Agreed,
        a2: &str,
    ) -> Result<(), ledger::LedgerError> {
        <ledger::Ledger>::agree(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &mut ledger::Ledger,
        a1: ledger::Download,
        a2: &str,
    ) -> Result<(), ledger::LedgerError> {
        <ledger::Ledger>::hand_over(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &mut ledger::Ledger,
        a1: ledger::Receipts,
        a2: &str,
    ) -> Result<(), ledger::LedgerError> {
        <ledger::Ledger>::seal(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &mut ledger::Ledger, a1: String, a2: &str) -> Result<(), ledger::LedgerError> {
        <ledger::Ledger>::note_destroyed_key(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &mut ledger::Ledger,
        a1: ledger::Withdrawal,
        a2: &str,
    ) -> Result<(), ledger::LedgerError> {
        <ledger::Ledger>::withdraw(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &ledger::Ledger) -> u64 {
        <ledger::Ledger>::next_place(a0)
    }
};
const _: () = {
    fn calls(
        a0: &mut ledger::Ledger,
        a1: ledger::Appointment,
        a2: &str,
    ) -> Result<(), ledger::LedgerError> {
        <ledger::Ledger>::appoint(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: std::sync::Arc<dyn ledger::disk::Disk>,
        a1: (&std::path::Path, &std::path::Path),
        a2: ledger::CheckpointSigner,
        a3: ledger::Restored<'_>,
        a4: &str,
    ) -> Result<ledger::Ledger, ledger::LedgerError> {
        <ledger::Ledger>::restore_on(a0, a1, a2, a3, a4)
    }
};
const _: () = {
    fn implements(it: ledger::Ledger) -> impl Send {
        it
    }
};

use ledger::LedgerError as _;
const _: () = {
    fn literal() -> ledger::LedgerError {
        ledger::LedgerError::Disk { act: any(), path: any(), cause: any() }
    }
};
const _: () = {
    fn literal() -> ledger::LedgerError {
        ledger::LedgerError::Busy(any())
    }
};
const _: () = {
    fn literal() -> ledger::LedgerError {
        ledger::LedgerError::Lie { path: any(), line: any(), byte: any(), what: any() }
    }
};
const _: () = {
    fn literal() -> ledger::LedgerError {
        ledger::LedgerError::RolledBack {
            path: any(),
            anchor: any(),
            found: any(),
            expected: any(),
            byte: any(),
        }
    }
};
const _: () = {
    fn literal() -> ledger::LedgerError {
        ledger::LedgerError::AnchorMissing(any())
    }
};
const _: () = {
    fn literal() -> ledger::LedgerError {
        ledger::LedgerError::Stopped(any())
    }
};
const _: () = {
    fn literal() -> ledger::LedgerError {
        ledger::LedgerError::Unbounded(any())
    }
};
const _: () = {
    fn literal() -> ledger::LedgerError {
        ledger::LedgerError::NotPublished(any())
    }
};
const _: () = {
    fn literal() -> ledger::LedgerError {
        ledger::LedgerError::Newest(any())
    }
};
const _: () = {
    fn literal() -> ledger::LedgerError {
        ledger::LedgerError::NotOpen(any())
    }
};
const _: () = {
    fn literal() -> ledger::LedgerError {
        ledger::LedgerError::Instalment(any())
    }
};
const _: () = {
    fn matches(it: &ledger::LedgerError) {
        match it {
            ledger::LedgerError::Disk { act: a0, path: a1, cause: a2, .. } => {
                let _: &[&'static str] = typed(a0);
                let _: &[std::path::PathBuf] = typed(a1);
                let _: &[std::io::Error] = typed(a2);
            }
            ledger::LedgerError::Busy { 0: a0, .. } => {
                let _: &[std::path::PathBuf] = typed(a0);
            }
            ledger::LedgerError::Lie { path: a0, line: a1, byte: a2, what: a3, .. } => {
                let _: &[std::path::PathBuf] = typed(a0);
                let _: &[u64] = typed(a1);
                let _: &[u64] = typed(a2);
                let _: &[String] = typed(a3);
            }
            ledger::LedgerError::RolledBack {
                path: a0,
                anchor: a1,
                found: a2,
                expected: a3,
                byte: a4,
                ..
            } => {
                let _: &[std::path::PathBuf] = typed(a0);
                let _: &[std::path::PathBuf] = typed(a1);
                let _: &[u64] = typed(a2);
                let _: &[u64] = typed(a3);
                let _: &[u64] = typed(a4);
            }
            ledger::LedgerError::AnchorMissing { 0: a0, .. } => {
                let _: &[std::path::PathBuf] = typed(a0);
            }
            ledger::LedgerError::Stopped { 0: a0, .. } => {
                let _: &[std::path::PathBuf] = typed(a0);
            }
            ledger::LedgerError::Unbounded { 0: a0, .. } => {
                let _: &[std::path::PathBuf] = typed(a0);
            }
            ledger::LedgerError::NotPublished { 0: a0, .. } => {
                let _: &[String] = typed(a0);
            }
            ledger::LedgerError::Newest { 0: a0, .. } => {
                let _: &[std::path::PathBuf] = typed(a0);
            }
            ledger::LedgerError::NotOpen { 0: a0, .. } => {
                let _: &[String] = typed(a0);
            }
            ledger::LedgerError::Instalment { 0: a0, .. } => {
                let _: &[String] = typed(a0);
            }
        }
    }
};
const _: () = {
    const fn calls(a0: &ledger::LedgerError) -> error::Code {
        <ledger::LedgerError>::code(a0)
    }
};
const _: () = {
    fn implements(
        it: ledger::LedgerError,
    ) -> impl Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display {
        it
    }
};
const _: () = {
    fn implements(it: ledger::ChargeError) -> impl From<ledger::LedgerError> {
        it
    }
};

use ledger::Limits as _;
const _: () = {
    fn fields(it: &ledger::Limits) {
        let _: &[u32] = typed(&it.floor);
        let _: &[String] = typed(&it.cap_rho);
        let _: &[String] = typed(&it.cap_delta);
        let _: &[String] = typed(&it.reserve_rho);
        let _: &[String] = typed(&it.reserve_delta);
        let _: &[bool] = typed(&it.approved);
        let _: &[Option<[String; 2]>] = typed(&it.caps_year);
        let _: &[bool] = typed(&it.evidence);
        let _: &[bool] = typed(&it.links_months);
    }
};
const _: () = {
    fn literal() -> ledger::Limits {
        ledger::Limits {
            floor: any(),
            cap_rho: any(),
            cap_delta: any(),
            reserve_rho: any(),
            reserve_delta: any(),
            approved: any(),
            caps_year: any(),
            evidence: any(),
            links_months: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &ledger::Limits) -> Option<privacy::Budget> {
        <ledger::Limits>::caps_of_year(a0)
    }
};
const _: () = {
    fn calls(a0: &ledger::Limits, a1: &ledger::Limits) -> usize {
        <ledger::Limits>::approvals_needed(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: ledger::Limits,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::Limits) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::Loss as _;
const _: () = {
    fn fields(it: &ledger::Loss) {
        let _: &[ledger::ChargeId] = typed(&it.charge);
        let _: &[String] = typed(&it.reason);
    }
};
const _: () = {
    fn literal() -> ledger::Loss {
        ledger::Loss { charge: any(), reason: any() }
    }
};
const _: () = {
    fn implements(
        it: ledger::Loss,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::Loss) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::Nomination as _;
const _: () = {
    fn fields(it: &ledger::Nomination) {
        let _: &[String] = typed(&it.officer);
        let _: &[String] = typed(&it.key);
        let _: &[String] = typed(&it.hash);
        let _: &[String] = typed(&it.due);
        let _: &[std::collections::BTreeSet<String>] = typed(&it.approved_by);
    }
};
const _: () = {
    fn literal() -> ledger::Nomination {
        ledger::Nomination {
            officer: any(),
            key: any(),
            hash: any(),
            due: any(),
            approved_by: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: ledger::Nomination,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use ledger::Officers as _;
const _: () = {
    fn calls(a0: &ledger::Officers) -> bool {
        <ledger::Officers>::is_founding(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this ledger::Officers, a1: &str) -> Option<&'this str> {
        <ledger::Officers>::key(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this ledger::Officers) -> impl Iterator<Item = &'this str> {
        <ledger::Officers>::appointed(a0)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this ledger::Officers,
    ) -> impl Iterator<Item = &'this ledger::Nomination> {
        <ledger::Officers>::nominations(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this ledger::Officers, a1: &str) -> Option<&'this ledger::Nomination> {
        <ledger::Officers>::nomination(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &ledger::Officers, a1: (&str, &str), a2: &str) -> bool {
        <ledger::Officers>::may_appoint(a0, a1, a2)
    }
};
const _: () = {
    fn implements(it: ledger::Officers) -> impl Default + Send + Sync + std::fmt::Debug {
        it
    }
};

use ledger::Paid as _;
const _: () = {
    fn fields(it: &ledger::Paid) {
        let _: &[String] = typed(&it.rho);
        let _: &[String] = typed(&it.delta);
        let _: &[String] = typed(&it.cap_rho);
        let _: &[String] = typed(&it.cap_delta);
        let _: &[Option<ledger::ChargeId>] = typed(&it.confined);
    }
};
const _: () = {
    fn literal() -> ledger::Paid {
        ledger::Paid { rho: any(), delta: any(), cap_rho: any(), cap_delta: any(), confined: any() }
    }
};
const _: () = {
    fn calls(a0: &ledger::Paid) -> Option<privacy::Budget> {
        <ledger::Paid>::cost(a0)
    }
};
const _: () = {
    fn calls(a0: &ledger::Paid) -> Option<privacy::Budget> {
        <ledger::Paid>::caps(a0)
    }
};
const _: () = {
    fn implements(
        it: ledger::Paid,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::Paid) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::PlanHash as _;
const _: () = {
    fn fields(it: &ledger::PlanHash) {
        let _: &[[u8; 32]] = typed(&it.0);
    }
};
const _: () = {
    fn literal() -> ledger::PlanHash {
        ledger::PlanHash(any())
    }
};
const _: () = {
    fn implements(
        it: ledger::PlanHash,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display
    {
        it
    }
};

use ledger::ProofError as _;
const _: () = {
    fn literal() -> ledger::ProofError {
        ledger::ProofError::Malformed { line: any(), allowed: any() }
    }
};
const _: () = {
    fn literal() -> ledger::ProofError {
        ledger::ProofError::Checkpoint(any())
    }
};
const _: () = {
    fn literal() -> ledger::ProofError {
        ledger::ProofError::OtherSize { kept: any(), before: any() }
    }
};
const _: () = {
    fn matches(it: &ledger::ProofError) {
        match it {
            ledger::ProofError::Malformed { line: a0, allowed: a1, .. } => {
                let _: &[usize] = typed(a0);
                let _: &[&'static str] = typed(a1);
            }
            ledger::ProofError::Checkpoint { 0: a0, .. } => {
                let _: &[ledger::CheckpointError] = typed(a0);
            }
            ledger::ProofError::Hashes => {}
            ledger::ProofError::OtherSize { kept: a0, before: a1, .. } => {
                let _: &[u64] = typed(a0);
                let _: &[u64] = typed(a1);
            }
        }
    }
};
const _: () = {
    fn implements(
        it: ledger::ProofError,
    ) -> impl Clone
    + Eq
    + From<ledger::CheckpointError>
    + PartialEq
    + Send
    + Sync
    + std::error::Error
    + std::fmt::Debug
    + std::fmt::Display {
        it
    }
};

use ledger::Publication as _;
const _: () = {
    fn fields(it: &ledger::Publication) {
        let _: &[ledger::ChargeId] = typed(&it.charge);
        let _: &[String] = typed(&it.release);
        let _: &[String] = typed(&it.manifest_hash);
        let _: &[Option<ledger::Correction>] = typed(&it.supersedes);
    }
};
const _: () = {
    fn literal() -> ledger::Publication {
        ledger::Publication {
            charge: any(),
            release: any(),
            manifest_hash: any(),
            supersedes: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: ledger::Publication,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::Publication) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::Reader as _;
const _: () = {
    fn calls(
        a0: &std::path::Path,
        a1: &std::path::Path,
        a2: ledger::CheckpointVerifier,
    ) -> ledger::Reader {
        <ledger::Reader>::new(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &ledger::Reader) -> Result<std::sync::Arc<ledger::History>, ledger::LedgerError> {
        <ledger::Reader>::read(a0)
    }
};
const _: () = {
    fn implements(it: ledger::Reader) -> impl Send + Sync + std::fmt::Debug {
        it
    }
};

use ledger::Receipt as _;
const _: () = {
    fn calls(
        a0: ledger::Receipt,
        a1: &ledger::PlanHash,
    ) -> Result<ledger::ChargeId, ledger::WrongPlan> {
        <ledger::Receipt>::open(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: ledger::Receipt,
        a1: &ledger::PlanHash,
    ) -> Result<(ledger::ChargeId, Option<std::collections::BTreeSet<u8>>), ledger::WrongPlan> {
        <ledger::Receipt>::open_days(a0, a1)
    }
};
const _: () = {
    fn implements(it: ledger::Receipt) -> impl Send + Sync + std::fmt::Debug {
        it
    }
};

use ledger::ReceiptBatch as _;
const _: () = {
    fn calls(a0: Vec<String>, a1: &[u8; 32]) -> ledger::ReceiptBatch {
        <ledger::ReceiptBatch>::new(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &ledger::ReceiptBatch) -> String {
        <ledger::ReceiptBatch>::root(a0)
    }
};
const _: () = {
    fn calls(a0: &ledger::ReceiptBatch, a1: &str) -> Option<ledger::ReceiptPath> {
        <ledger::ReceiptBatch>::path(a0, a1)
    }
};
const _: () = {
    fn implements(it: ledger::ReceiptBatch) -> impl Send + Sync + std::fmt::Debug {
        it
    }
};

use ledger::ReceiptPath as _;
const _: () = {
    fn fields(it: &ledger::ReceiptPath) {
        let _: &[u64] = typed(&it.index);
        let _: &[u64] = typed(&it.size);
        let _: &[Vec<String>] = typed(&it.path);
    }
};
const _: () = {
    fn literal() -> ledger::ReceiptPath {
        ledger::ReceiptPath { index: any(), size: any(), path: any() }
    }
};
const _: () = {
    fn implements(
        it: ledger::ReceiptPath,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use ledger::Receipts as _;
const _: () = {
    fn fields(it: &ledger::Receipts) {
        let _: &[String] = typed(&it.day);
        let _: &[String] = typed(&it.root);
    }
};
const _: () = {
    fn literal() -> ledger::Receipts {
        ledger::Receipts { day: any(), root: any() }
    }
};
const _: () = {
    fn implements(
        it: ledger::Receipts,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::Receipts) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::Record as _;
const _: () = {
    fn literal() -> ledger::Record {
        ledger::Record::Charge(any())
    }
};
const _: () = {
    fn literal() -> ledger::Record {
        ledger::Record::Publication(any())
    }
};
const _: () = {
    fn literal() -> ledger::Record {
        ledger::Record::Loss(any())
    }
};
const _: () = {
    fn literal() -> ledger::Record {
        ledger::Record::Restoration(any())
    }
};
const _: () = {
    fn literal() -> ledger::Record {
        ledger::Record::Rules(any())
    }
};
const _: () = {
    fn literal() -> ledger::Record {
        ledger::Record::Step(any())
    }
};
const _: () = {
    fn literal() -> ledger::Record {
        ledger::Record::Withdrawal(any())
    }
};
const _: () = {
    fn literal() -> ledger::Record {
        ledger::Record::Hold(any())
    }
};
const _: () = {
    fn literal() -> ledger::Record {
        ledger::Record::Agreement(any())
    }
};
const _: () = {
    fn literal() -> ledger::Record {
        ledger::Record::Download(any())
    }
};
const _: () = {
    fn literal() -> ledger::Record {
        ledger::Record::Receipts(any())
    }
};
const _: () = {
    fn literal() -> ledger::Record {
        ledger::Record::Officer(any())
    }
};
const _: () = {
    fn literal() -> ledger::Record {
        ledger::Record::KeyDestroyed(any())
    }
};
const _: () = {
    fn matches(it: &ledger::Record) {
        match it {
            ledger::Record::Charge { 0: a0, .. } => {
                let _: &[ledger::Charge] = typed(a0);
            }
            ledger::Record::Publication { 0: a0, .. } => {
                let _: &[ledger::Publication] = typed(a0);
            }
            ledger::Record::Loss { 0: a0, .. } => {
                let _: &[ledger::Loss] = typed(a0);
            }
            ledger::Record::Restoration { 0: a0, .. } => {
                let _: &[ledger::Restoration] = typed(a0);
            }
            ledger::Record::Rules { 0: a0, .. } => {
                let _: &[ledger::Rules] = typed(a0);
            }
            ledger::Record::Step { 0: a0, .. } => {
                let _: &[ledger::Step] = typed(a0);
            }
            ledger::Record::Withdrawal { 0: a0, .. } => {
                let _: &[ledger::Withdrawal] = typed(a0);
            }
            ledger::Record::Hold { 0: a0, .. } => {
                let _: &[ledger::Publication] = typed(a0);
            }
            ledger::Record::Agreement { 0: a0, .. } => {
                let _: &[ledger::Agreed] = typed(a0);
            }
            ledger::Record::Download { 0: a0, .. } => {
                let _: &[ledger::Download] = typed(a0);
            }
            ledger::Record::Receipts { 0: a0, .. } => {
                let _: &[ledger::Receipts] = typed(a0);
            }
            ledger::Record::Officer { 0: a0, .. } => {
                let _: &[ledger::Appointment] = typed(a0);
            }
            ledger::Record::KeyDestroyed { 0: a0, .. } => {
                let _: &[String] = typed(a0);
            }
        }
    }
};
const _: () = {
    fn implements(
        it: ledger::Record,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::Record) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::Register as _;
const _: () = {
    fn calls(
        a0: &[ledger::Entry],
        a1: &ledger::CheckpointSigner,
    ) -> Result<ledger::Register, ledger::CheckpointError> {
        <ledger::Register>::new(a0, a1)
    }
};
const _: () = {
    fn calls(a0: ledger::Register, a1: &[u8]) -> ledger::Register {
        <ledger::Register>::with_witnessed(a0, a1)
    }
};
const _: () = {
    const fn calls<'this>(a0: &'this ledger::Register) -> &'this register::Key {
        <ledger::Register>::key(a0)
    }
};
const _: () = {
    const fn calls<'this>(a0: &'this ledger::Register) -> &'this register::Checkpoint {
        <ledger::Register>::checkpoint(a0)
    }
};
const _: () = {
    const fn calls<'this>(a0: &'this ledger::Register) -> Option<&'this register::Checkpoint> {
        <ledger::Register>::witnessed(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this ledger::Register) -> &'this [register::Leaf] {
        <ledger::Register>::leaves(a0)
    }
};
const _: () = {
    fn calls(a0: &ledger::Register, a1: &str) -> Option<String> {
        <ledger::Register>::proof(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &ledger::Register, a1: &str, a2: &[u8]) -> Option<String> {
        <ledger::Register>::proof_of_files(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &ledger::Register, a1: u64) -> Option<String> {
        <ledger::Register>::growth(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &ledger::Register, a1: &str) -> Option<ledger::Resource> {
        <ledger::Register>::resource(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &ledger::Register) -> register::Files {
        <ledger::Register>::files(a0)
    }
};
const _: () = {
    fn calls(a0: &[ledger::Entry], a1: &ledger::CheckpointSigner) -> String {
        <ledger::Register>::disclosure(a0, a1)
    }
};
const _: () = {
    fn implements(it: ledger::Register) -> impl Send + Sync {
        it
    }
};

use ledger::Resource as _;
const _: () = {
    fn fields(it: &ledger::Resource) {
        let _: &[Vec<u8>] = typed(&it.bytes);
        let _: &[&'static str] = typed(&it.content_type);
        let _: &[&'static str] = typed(&it.cache_control);
    }
};
const _: () = {
    fn literal() -> ledger::Resource {
        ledger::Resource { bytes: any(), content_type: any(), cache_control: any() }
    }
};
const _: () = {
    fn implements(
        it: ledger::Resource,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use ledger::Restoration as _;
const _: () = {
    fn fields(it: &ledger::Restoration) {
        let _: &[String] = typed(&it.reason);
        let _: &[Option<u64>] = typed(&it.seen);
        let _: &[Option<String>] = typed(&it.root);
        let _: &[u64] = typed(&it.next);
        let _: &[std::collections::BTreeMap<String, ledger::Paid>] = typed(&it.lost);
        let _: &[Option<String>] = typed(&it.closed);
    }
};
const _: () = {
    fn literal() -> ledger::Restoration {
        ledger::Restoration {
            reason: any(),
            seen: any(),
            root: any(),
            next: any(),
            lost: any(),
            closed: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: ledger::Restoration,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::Restoration) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::Restored as _;
const _: () = {
    fn fields<'a>(it: &ledger::Restored<'a>) {
        let _: &[&'a str] = typed(&it.reason);
        let _: &[&'a str] = typed(&it.month);
        let _: &[bool] = typed(&it.count_all);
    }
};
const _: () = {
    fn literal<'a>() -> ledger::Restored<'a> {
        ledger::Restored { reason: any(), month: any(), count_all: any() }
    }
};
const _: () = {
    fn implements<'a>(
        it: ledger::Restored<'a>,
    ) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use ledger::Rules as _;
const _: () = {
    fn fields(it: &ledger::Rules) {
        let _: &[String] = typed(&it.hash);
        let _: &[ledger::Limits] = typed(&it.limits);
        let _: &[Vec<String>] = typed(&it.changes);
        let _: &[String] = typed(&it.by);
    }
};
const _: () = {
    fn literal() -> ledger::Rules {
        ledger::Rules { hash: any(), limits: any(), changes: any(), by: any() }
    }
};
const _: () = {
    fn implements(
        it: ledger::Rules,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::Rules) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::State as _;
const _: () = {
    fn literal() -> ledger::State {
        ledger::State::Published(any())
    }
};
const _: () = {
    fn literal() -> ledger::State {
        ledger::State::Held(any())
    }
};
const _: () = {
    fn matches(it: &ledger::State) {
        match it {
            ledger::State::Published { 0: a0, .. } => {
                let _: &[ledger::Publication] = typed(a0);
            }
            ledger::State::Held { 0: a0, .. } => {
                let _: &[ledger::Publication] = typed(a0);
            }
            ledger::State::Abandoned => {}
        }
    }
};
const _: () = {
    fn implements(
        it: ledger::State,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use ledger::Step as _;
const _: () = {
    fn fields(it: &ledger::Step) {
        let _: &[ledger::Done] = typed(&it.done);
        let _: &[String] = typed(&it.of);
        let _: &[String] = typed(&it.hash);
        let _: &[String] = typed(&it.by);
        let _: &[String] = typed(&it.role);
        let _: &[String] = typed(&it.reason);
        let _: &[Option<String>] = typed(&it.signature);
    }
};
const _: () = {
    fn literal() -> ledger::Step {
        ledger::Step {
            done: any(),
            of: any(),
            hash: any(),
            by: any(),
            role: any(),
            reason: any(),
            signature: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &str) -> String {
        <ledger::Step>::of_agreement(a0)
    }
};
const _: () = {
    fn calls() -> String {
        <ledger::Step>::of_policy()
    }
};
const _: () = {
    fn calls(a0: Option<&str>) -> String {
        <ledger::Step>::of_freeze(a0)
    }
};
const _: () = {
    fn calls(a0: &str) -> String {
        <ledger::Step>::of_nomination(a0)
    }
};
const _: () = {
    fn calls(a0: ledger::Step, a1: u64, a2: impl FnOnce(&[u8]) -> [u8; 64]) -> ledger::Step {
        <ledger::Step>::signed(a0, a1, a2)
    }
};
const _: () = {
    fn implements(
        it: ledger::Step,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::Step) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::Subject as _;
const _: () = {
    fn literal() -> ledger::Subject {
        ledger::Subject::Product(any())
    }
};
const _: () = {
    fn matches(it: &ledger::Subject) {
        match it {
            ledger::Subject::Product { 0: a0, .. } => {
                let _: &[String] = typed(a0);
            }
            ledger::Subject::Question => {}
            ledger::Subject::LookBack => {}
        }
    }
};
const _: () = {
    fn calls<'this>(a0: &'this ledger::Subject) -> &'this str {
        <ledger::Subject>::name(a0)
    }
};
const _: () = {
    const fn calls(a0: &ledger::Subject) -> bool {
        <ledger::Subject>::is_question(a0)
    }
};
const _: () = {
    fn implements(
        it: ledger::Subject,
    ) -> impl Clone
    + Eq
    + From<&'static str>
    + From<String>
    + Ord
    + PartialEq
    + PartialEq<&'static str>
    + PartialOrd
    + Send
    + Sync
    + serde::Serialize
    + std::fmt::Debug
    + std::fmt::Display {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::Subject) -> impl serde::de::Deserialize<'de> {
        it
    }
};
const _: () = {
    fn implements(it: String) -> impl From<ledger::Subject> {
        it
    }
};

use ledger::Verified as _;
const _: () = {
    fn fields(it: &ledger::Verified) {
        let _: &[Vec<ledger::Entry>] = typed(&it.entries);
        let _: &[String] = typed(&it.head);
        let _: &[u64] = typed(&it.length);
        let _: &[u64] = typed(&it.torn);
        let _: &[Vec<u64>] = typed(&it.backdated);
    }
};
const _: () = {
    fn calls(a0: ledger::Verified) -> ledger::History {
        <ledger::Verified>::into_history(a0)
    }
};
const _: () = {
    fn calls(a0: &ledger::Verified) -> String {
        <ledger::Verified>::root(a0)
    }
};
const _: () = {
    fn implements(it: ledger::Verified) -> impl Send + Sync + std::fmt::Debug {
        it
    }
};

use ledger::WAIT_DAYS as _;
const _: () = {
    fn reads() {
        let _: &[i64] = typed(&ledger::WAIT_DAYS);
    }
};

use ledger::Withdrawal as _;
const _: () = {
    fn fields(it: &ledger::Withdrawal) {
        let _: &[ledger::ChargeId] = typed(&it.charge);
        let _: &[String] = typed(&it.release);
        let _: &[String] = typed(&it.by);
        let _: &[String] = typed(&it.reason);
    }
};
const _: () = {
    fn literal() -> ledger::Withdrawal {
        ledger::Withdrawal { charge: any(), release: any(), by: any(), reason: any() }
    }
};
const _: () = {
    fn implements(
        it: ledger::Withdrawal,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::Withdrawal) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::WrongPlan as _;
const _: () = {
    fn implements(
        it: ledger::WrongPlan,
    ) -> impl Clone
    + Eq
    + PartialEq
    + Send
    + Sync
    + std::error::Error
    + std::fmt::Debug
    + std::fmt::Display {
        it
    }
};

use ledger::audit as _;
const _: () = {
    fn calls(
        a0: &std::path::Path,
        a1: &ledger::CheckpointVerifier,
        a2: Option<&ledger::Checkpoint>,
    ) -> Result<(ledger::Verified, ledger::Checkpoint), ledger::LedgerError> {
        ledger::audit(a0, a1, a2)
    }
};

use ledger::check_disclosure as _;
const _: () = {
    fn calls(a0: &str, a1: &[register::Leaf]) -> Result<(), String> {
        ledger::check_disclosure(a0, a1)
    }
};

use ledger::disk as _;

use ledger::disk::Disk as _;
const _: () = {
    fn calls<This>(a0: &This, a1: &std::path::Path) -> std::io::Result<Vec<u8>>
    where
        This: ledger::disk::Disk,
    {
        <This as ledger::disk::Disk>::read(a0, a1)
    }
};
const _: () = {
    fn calls<This>(a0: &This, a1: &std::path::Path) -> std::io::Result<Vec<std::path::PathBuf>>
    where
        This: ledger::disk::Disk,
    {
        <This as ledger::disk::Disk>::list(a0, a1)
    }
};
const _: () = {
    fn calls<This>(a0: &This, a1: &std::path::Path) -> std::io::Result<()>
    where
        This: ledger::disk::Disk,
    {
        <This as ledger::disk::Disk>::create_folder(a0, a1)
    }
};
const _: () = {
    fn calls<This>(a0: &This, a1: &std::path::Path, a2: &[u8]) -> std::io::Result<()>
    where
        This: ledger::disk::Disk,
    {
        <This as ledger::disk::Disk>::write(a0, a1, a2)
    }
};
const _: () = {
    fn calls<This>(a0: &This, a1: &std::path::Path, a2: &[u8]) -> std::io::Result<()>
    where
        This: ledger::disk::Disk,
    {
        <This as ledger::disk::Disk>::append(a0, a1, a2)
    }
};
const _: () = {
    fn calls<This>(a0: &This, a1: &std::path::Path) -> std::io::Result<()>
    where
        This: ledger::disk::Disk,
    {
        <This as ledger::disk::Disk>::sync(a0, a1)
    }
};
const _: () = {
    fn calls<This>(a0: &This, a1: &std::path::Path, a2: &std::path::Path) -> std::io::Result<()>
    where
        This: ledger::disk::Disk,
    {
        <This as ledger::disk::Disk>::rename(a0, a1, a2)
    }
};
const _: () = {
    fn calls<This>(
        a0: &This,
        a1: &std::path::Path,
        a2: std::time::SystemTime,
    ) -> std::io::Result<()>
    where
        This: ledger::disk::Disk,
    {
        <This as ledger::disk::Disk>::set_modified(a0, a1, a2)
    }
};
const _: () = {
    fn calls<This>(a0: &This, a1: &std::path::Path) -> std::io::Result<()>
    where
        This: ledger::disk::Disk,
    {
        <This as ledger::disk::Disk>::remove_folder(a0, a1)
    }
};
const _: () = {
    fn calls<This>(
        a0: &This,
        a1: &std::path::Path,
        a2: ledger::disk::Patience,
    ) -> std::io::Result<Option<ledger::disk::Lock>>
    where
        This: ledger::disk::Disk,
    {
        <This as ledger::disk::Disk>::lock(a0, a1, a2)
    }
};
const _: () = {
    fn is_object(_: &dyn ledger::disk::Disk) {}
};
const _: () = {
    fn implements(it: ledger::disk::Machine) -> impl ledger::disk::Disk {
        it
    }
};
const _: () = {
    struct Outside<T>(T);
    impl<This> ledger::disk::Disk for Outside<This>
    where
        This: ledger::disk::Disk,
        Self: Send,
        Self: Sync,
    {
        fn read(self: &Self, path: &std::path::Path) -> std::io::Result<Vec<u8>> {
            any()
        }
        fn list(self: &Self, folder: &std::path::Path) -> std::io::Result<Vec<std::path::PathBuf>> {
            any()
        }
        fn create_folder(self: &Self, folder: &std::path::Path) -> std::io::Result<()> {
            any()
        }
        fn write(self: &Self, path: &std::path::Path, bytes: &[u8]) -> std::io::Result<()> {
            any()
        }
        fn append(self: &Self, path: &std::path::Path, bytes: &[u8]) -> std::io::Result<()> {
            any()
        }
        fn sync(self: &Self, path: &std::path::Path) -> std::io::Result<()> {
            any()
        }
        fn rename(
            self: &Self,
            from: &std::path::Path,
            to: &std::path::Path,
        ) -> std::io::Result<()> {
            any()
        }
        fn remove_folder(self: &Self, folder: &std::path::Path) -> std::io::Result<()> {
            any()
        }
        fn lock(
            self: &Self,
            path: &std::path::Path,
            patience: ledger::disk::Patience,
        ) -> std::io::Result<Option<ledger::disk::Lock>> {
            any()
        }
    }
};

use ledger::disk::Lock as _;
const _: () = {
    fn is_same(_: &ledger::disk::Lock) {
        let _: std::marker::PhantomData<Box<dyn Send>> =
            std::marker::PhantomData::<ledger::disk::Lock>;
    }
};

use ledger::disk::Machine as _;
const _: () = {
    fn literal() -> ledger::disk::Machine {
        ledger::disk::Machine
    }
};
const _: () = {
    fn implements(
        it: ledger::disk::Machine,
    ) -> impl Clone + Copy + Default + Send + Sync + ledger::disk::Disk + std::fmt::Debug {
        it
    }
};

use ledger::disk::Patience as _;
const _: () = {
    fn matches(it: &ledger::disk::Patience) {
        match it {
            ledger::disk::Patience::None => {}
            ledger::disk::Patience::Endless => {}
        }
    }
};
const _: () = {
    fn implements(
        it: ledger::disk::Patience,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use ledger::disk::durable_folder as _;
const _: () = {
    fn calls(a0: &dyn ledger::disk::Disk, a1: &std::path::Path) -> std::io::Result<()> {
        ledger::disk::durable_folder(a0, a1)
    }
};

use ledger::evidence as _;

use ledger::evidence::Coverage as _;
const _: () = {
    fn fields(it: &ledger::evidence::Coverage) {
        let _: &[String] = typed(&it.release);
        let _: &[usize] = typed(&it.intervals);
        let _: &[usize] = typed(&it.contained);
        let _: &[f64] = typed(&it.low);
        let _: &[f64] = typed(&it.high);
    }
};
const _: () = {
    fn literal() -> ledger::evidence::Coverage {
        ledger::evidence::Coverage {
            release: any(),
            intervals: any(),
            contained: any(),
            low: any(),
            high: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: ledger::evidence::Coverage,
    ) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::evidence::Coverage) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::evidence::Evidence as _;
const _: () = {
    fn fields(it: &ledger::evidence::Evidence) {
        let _: &[u32] = typed(&it.schema);
        let _: &[String] = typed(&it.instance);
        let _: &[String] = typed(&it.issued);
        let _: &[String] = typed(&it.expires);
        let _: &[String] = typed(&it.policy_hash);
        let _: &[String] = typed(&it.code_hash);
        let _: &[String] = typed(&it.program);
        let _: &[u64] = typed(&it.seed);
        let _: &[bool] = typed(&it.quick);
        let _: &[String] = typed(&it.summary);
        let _: &[Vec<ledger::evidence::PrivacyLoss>] = typed(&it.losses);
        let _: &[Option<ledger::evidence::ProductLoss>] = typed(&it.products);
        let _: &[Vec<ledger::evidence::Coverage>] = typed(&it.coverage);
        let _: &[Vec<ledger::evidence::Outcome>] = typed(&it.results);
        let _: &[Vec<ledger::evidence::Section>] = typed(&it.sections);
        let _: &[Vec<String>] = typed(&it.not_shown);
    }
};
const _: () = {
    fn literal() -> ledger::evidence::Evidence {
        ledger::evidence::Evidence {
            schema: any(),
            instance: any(),
            issued: any(),
            expires: any(),
            policy_hash: any(),
            code_hash: any(),
            program: any(),
            seed: any(),
            quick: any(),
            summary: any(),
            losses: any(),
            products: any(),
            coverage: any(),
            results: any(),
            sections: any(),
            not_shown: any(),
        }
    }
};
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&<ledger::evidence::Evidence>::SCHEMA);
    }
};
const _: () = {
    fn calls(a0: &ledger::evidence::Evidence) -> bool {
        <ledger::evidence::Evidence>::passed(a0)
    }
};
const _: () = {
    fn calls(a0: &ledger::evidence::Evidence, a1: ledger::evidence::Subject<'_>) -> bool {
        <ledger::evidence::Evidence>::is_about(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &ledger::evidence::Evidence,
        a1: ledger::evidence::Subject<'_>,
        a2: &str,
    ) -> Result<(), ledger::evidence::Problem> {
        <ledger::evidence::Evidence>::check(a0, a1, a2)
    }
};
const _: () = {
    fn implements(
        it: ledger::evidence::Evidence,
    ) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::evidence::Evidence) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::evidence::Files as _;
const _: () = {
    fn fields(it: &ledger::evidence::Files) {
        let _: &[String] = typed(&it.json);
        let _: &[String] = typed(&it.html);
        let _: &[Vec<u8>] = typed(&it.note);
    }
};
const _: () = {
    fn literal() -> ledger::evidence::Files {
        ledger::evidence::Files { json: any(), html: any(), note: any() }
    }
};
const _: () = {
    fn calls(
        a0: &ledger::evidence::Evidence,
        a1: String,
        a2: &ledger::CheckpointSigner,
    ) -> Result<ledger::evidence::Files, ledger::evidence::Problem> {
        <ledger::evidence::Files>::sign(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &ledger::evidence::Files,
        a1: &ledger::CheckpointVerifier,
    ) -> Result<ledger::evidence::Evidence, ledger::evidence::Problem> {
        <ledger::evidence::Files>::open(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: ledger::evidence::Files,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use ledger::evidence::HTML as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&ledger::evidence::HTML);
    }
};

use ledger::evidence::JSON as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&ledger::evidence::JSON);
    }
};

use ledger::evidence::NOTE as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&ledger::evidence::NOTE);
    }
};

use ledger::evidence::Outcome as _;
const _: () = {
    fn fields(it: &ledger::evidence::Outcome) {
        let _: &[String] = typed(&it.attack);
        let _: &[bool] = typed(&it.against_program);
        let _: &[bool] = typed(&it.under_policy);
        let _: &[String] = typed(&it.source);
        let _: &[String] = typed(&it.question);
        let _: &[String] = typed(&it.world);
        let _: &[String] = typed(&it.release);
        let _: &[String] = typed(&it.measure);
        let _: &[f64] = typed(&it.value);
        let _: &[f64] = typed(&it.low);
        let _: &[Option<f64>] = typed(&it.high);
        let _: &[ledger::evidence::Wanted] = typed(&it.wanted);
        let _: &[bool] = typed(&it.passed);
        let _: &[String] = typed(&it.verdict);
        let _: &[Option<f64>] = typed(&it.true_alarms_at_1_percent);
        let _: &[Option<f64>] = typed(&it.true_alarms_at_01_percent);
        let _: &[Option<f64>] = typed(&it.bound_at_1_percent);
        let _: &[Option<f64>] = typed(&it.worst_target);
        let _: &[usize] = typed(&it.queries);
        let _: &[usize] = typed(&it.answers);
        let _: &[f64] = typed(&it.seconds);
    }
};
const _: () = {
    fn literal() -> ledger::evidence::Outcome {
        ledger::evidence::Outcome {
            attack: any(),
            against_program: any(),
            under_policy: any(),
            source: any(),
            question: any(),
            world: any(),
            release: any(),
            measure: any(),
            value: any(),
            low: any(),
            high: any(),
            wanted: any(),
            passed: any(),
            verdict: any(),
            true_alarms_at_1_percent: any(),
            true_alarms_at_01_percent: any(),
            bound_at_1_percent: any(),
            worst_target: any(),
            queries: any(),
            answers: any(),
            seconds: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: ledger::evidence::Outcome,
    ) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::evidence::Outcome) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::evidence::PrivacyLoss as _;
const _: () = {
    fn fields(it: &ledger::evidence::PrivacyLoss) {
        let _: &[u32] = typed(&it.people);
        let _: &[u32] = typed(&it.months);
        let _: &[f64] = typed(&it.epsilon);
        let _: &[f64] = typed(&it.delta);
        let _: &[f64] = typed(&it.told_apart);
    }
};
const _: () = {
    fn literal() -> ledger::evidence::PrivacyLoss {
        ledger::evidence::PrivacyLoss {
            people: any(),
            months: any(),
            epsilon: any(),
            delta: any(),
            told_apart: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: ledger::evidence::PrivacyLoss,
    ) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::evidence::PrivacyLoss) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::evidence::Problem as _;
const _: () = {
    fn literal() -> ledger::evidence::Problem {
        ledger::evidence::Problem::Damaged(any())
    }
};
const _: () = {
    fn literal() -> ledger::evidence::Problem {
        ledger::evidence::Problem::Expired(any())
    }
};
const _: () = {
    fn literal() -> ledger::evidence::Problem {
        ledger::evidence::Problem::NotYetIssued(any())
    }
};
const _: () = {
    fn matches(it: &ledger::evidence::Problem) {
        match it {
            ledger::evidence::Problem::Missing => {}
            ledger::evidence::Problem::Damaged { 0: a0, .. } => {
                let _: &[String] = typed(a0);
            }
            ledger::evidence::Problem::OtherPolicy => {}
            ledger::evidence::Problem::OtherProgram => {}
            ledger::evidence::Problem::Failed => {}
            ledger::evidence::Problem::Expired { 0: a0, .. } => {
                let _: &[String] = typed(a0);
            }
            ledger::evidence::Problem::NotYetIssued { 0: a0, .. } => {
                let _: &[String] = typed(a0);
            }
        }
    }
};
const _: () = {
    fn implements(
        it: ledger::evidence::Problem,
    ) -> impl Clone
    + Eq
    + PartialEq
    + Send
    + Sync
    + serde::Serialize
    + std::error::Error
    + std::fmt::Debug
    + std::fmt::Display {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::evidence::Problem) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::evidence::ProductLoss as _;
const _: () = {
    fn fields(it: &ledger::evidence::ProductLoss) {
        let _: &[String] = typed(&it.rho);
        let _: &[f64] = typed(&it.delta);
        let _: &[f64] = typed(&it.epsilon);
        let _: &[Option<f64>] = typed(&it.epsilon_by_distribution);
    }
};
const _: () = {
    fn literal() -> ledger::evidence::ProductLoss {
        ledger::evidence::ProductLoss {
            rho: any(),
            delta: any(),
            epsilon: any(),
            epsilon_by_distribution: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: ledger::evidence::ProductLoss,
    ) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::evidence::ProductLoss) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::evidence::Section as _;
const _: () = {
    fn fields(it: &ledger::evidence::Section) {
        let _: &[String] = typed(&it.title);
        let _: &[String] = typed(&it.source);
        let _: &[Vec<ledger::evidence::Topic>] = typed(&it.topics);
    }
};
const _: () = {
    fn literal() -> ledger::evidence::Section {
        ledger::evidence::Section { title: any(), source: any(), topics: any() }
    }
};
const _: () = {
    fn implements(
        it: ledger::evidence::Section,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::evidence::Section) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::evidence::Subject as _;
const _: () = {
    fn fields<'own>(it: &ledger::evidence::Subject<'own>) {
        let _: &[&'own str] = typed(&it.policy_hash);
        let _: &[&'own str] = typed(&it.code_hash);
    }
};
const _: () = {
    fn literal<'own>() -> ledger::evidence::Subject<'own> {
        ledger::evidence::Subject { policy_hash: any(), code_hash: any() }
    }
};
const _: () = {
    fn implements<'own>(
        it: ledger::evidence::Subject<'own>,
    ) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use ledger::evidence::Topic as _;
const _: () = {
    fn fields(it: &ledger::evidence::Topic) {
        let _: &[String] = typed(&it.question);
        let _: &[String] = typed(&it.answer);
        let _: &[Vec<String>] = typed(&it.attacks);
    }
};
const _: () = {
    fn literal() -> ledger::evidence::Topic {
        ledger::evidence::Topic { question: any(), answer: any(), attacks: any() }
    }
};
const _: () = {
    fn implements(
        it: ledger::evidence::Topic,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::evidence::Topic) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::evidence::Wanted as _;
const _: () = {
    fn literal() -> ledger::evidence::Wanted {
        ledger::evidence::Wanted::AtLeast(any())
    }
};
const _: () = {
    fn literal() -> ledger::evidence::Wanted {
        ledger::evidence::Wanted::AtMost(any())
    }
};
const _: () = {
    fn literal() -> ledger::evidence::Wanted {
        ledger::evidence::Wanted::Chance(any())
    }
};
const _: () = {
    fn matches(it: &ledger::evidence::Wanted) {
        match it {
            ledger::evidence::Wanted::AtLeast { 0: a0, .. } => {
                let _: &[f64] = typed(a0);
            }
            ledger::evidence::Wanted::AtMost { 0: a0, .. } => {
                let _: &[f64] = typed(a0);
            }
            ledger::evidence::Wanted::Chance { 0: a0, .. } => {
                let _: &[f64] = typed(a0);
            }
        }
    }
};
const _: () = {
    fn implements(
        it: ledger::evidence::Wanted,
    ) -> impl Clone + Copy + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: ledger::evidence::Wanted) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use ledger::verify as _;
const _: () = {
    fn calls(
        a0: &std::path::Path,
        a1: &std::path::Path,
        a2: &ledger::CheckpointVerifier,
    ) -> Result<ledger::Verified, ledger::LedgerError> {
        ledger::verify(a0, a1, a2)
    }
};
