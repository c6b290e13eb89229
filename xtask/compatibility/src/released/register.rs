//! The released interface of `register`. Generated; never edit it.

use crate::{any, typed};

use register::CHECKPOINT as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&register::CHECKPOINT);
    }
};

use register::Check as _;
const _: () = {
    fn fields(it: &register::Check) {
        let _: &[&'static str] = typed(&it.name);
        let _: &[register::Outcome] = typed(&it.outcome);
        let _: &[String] = typed(&it.detail);
    }
};
const _: () = {
    fn literal() -> register::Check {
        register::Check { name: any(), outcome: any(), detail: any() }
    }
};
const _: () = {
    fn implements(
        it: register::Check,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use register::Checkpoint as _;
const _: () = {
    fn calls(a0: &[u8], a1: &register::Key) -> Result<register::Checkpoint, register::Invalid> {
        <register::Checkpoint>::open(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &[u8]) -> Option<String> {
        <register::Checkpoint>::claimed_origin(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this register::Checkpoint) -> &'this str {
        <register::Checkpoint>::origin(a0)
    }
};
const _: () = {
    const fn calls(a0: &register::Checkpoint) -> u64 {
        <register::Checkpoint>::size(a0)
    }
};
const _: () = {
    fn calls(a0: &register::Checkpoint) -> String {
        <register::Checkpoint>::root(a0)
    }
};
const _: () = {
    fn calls(a0: &register::Checkpoint) -> String {
        <register::Checkpoint>::note(a0)
    }
};
const _: () = {
    fn calls(a0: &register::Checkpoint, a1: &register::Key) -> Option<u64> {
        <register::Checkpoint>::cosigned_at(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this register::Checkpoint) -> Vec<&'this str> {
        <register::Checkpoint>::cosigners(a0)
    }
};
const _: () = {
    fn calls(
        a0: &mut register::Checkpoint,
        a1: &str,
        a2: &register::Key,
    ) -> Result<(), register::Invalid> {
        <register::Checkpoint>::add_cosignature(a0, a1, a2)
    }
};
const _: () = {
    fn implements(
        it: register::Checkpoint,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use register::Cosigner as _;
const _: () = {
    fn calls(a0: &str, a1: &[u8; 32]) -> Result<register::Cosigner, register::Invalid> {
        <register::Cosigner>::new(a0, a1)
    }
};
const _: () = {
    const fn calls<'this>(a0: &'this register::Cosigner) -> &'this register::Key {
        <register::Cosigner>::key(a0)
    }
};
const _: () = {
    fn calls(a0: &register::Cosigner, a1: &register::Checkpoint, a2: u64) -> String {
        <register::Cosigner>::cosign(a0, a1, a2)
    }
};
const _: () = {
    fn implements(it: register::Cosigner) -> impl Send + Sync {
        it
    }
};

use register::Cost as _;
const _: () = {
    fn fields(it: &register::Cost) {
        let _: &[String] = typed(&it.charge);
        let _: &[String] = typed(&it.product);
        let _: &[String] = typed(&it.period);
        let _: &[Option<String>] = typed(&it.plan);
        let _: &[String] = typed(&it.rho);
        let _: &[String] = typed(&it.delta);
        let _: &[String] = typed(&it.cap_rho);
        let _: &[String] = typed(&it.cap_delta);
        let _: &[bool] = typed(&it.everybody);
    }
};
const _: () = {
    fn literal() -> register::Cost {
        register::Cost {
            charge: any(),
            product: any(),
            period: any(),
            plan: any(),
            rho: any(),
            delta: any(),
            cap_rho: any(),
            cap_delta: any(),
            everybody: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: register::Cost,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use register::Fact as _;
const _: () = {
    fn literal() -> register::Fact {
        register::Fact::Policy { hash: any(), floor: any(), cap_rho: any(), cap_delta: any() }
    }
};
const _: () = {
    fn literal() -> register::Fact {
        register::Fact::Approval { of: any() }
    }
};
const _: () = {
    fn literal() -> register::Fact {
        register::Fact::Agreement { class: any() }
    }
};
const _: () = {
    fn literal() -> register::Fact {
        register::Fact::Charge(any())
    }
};
const _: () = {
    fn literal() -> register::Fact {
        register::Fact::Release { release: any(), manifest: any(), supersedes: any(), cost: any() }
    }
};
const _: () = {
    fn literal() -> register::Fact {
        register::Fact::Withdrawal { release: any() }
    }
};
const _: () = {
    fn literal() -> register::Fact {
        register::Fact::Loss { release: any() }
    }
};
const _: () = {
    fn literal() -> register::Fact {
        register::Fact::Receipts { root: any() }
    }
};
const _: () = {
    fn literal() -> register::Fact {
        register::Fact::KeyDestroyed { of: any() }
    }
};
const _: () = {
    fn matches(it: &register::Fact) {
        match it {
            register::Fact::Private => {}
            register::Fact::Policy { hash: a0, floor: a1, cap_rho: a2, cap_delta: a3, .. } => {
                let _: &[String] = typed(a0);
                let _: &[u64] = typed(a1);
                let _: &[String] = typed(a2);
                let _: &[String] = typed(a3);
            }
            register::Fact::Approval { of: a0, .. } => {
                let _: &[String] = typed(a0);
            }
            register::Fact::Agreement { class: a0, .. } => {
                let _: &[String] = typed(a0);
            }
            register::Fact::Charge { 0: a0, .. } => {
                let _: &[register::Cost] = typed(a0);
            }
            register::Fact::Release {
                release: a0, manifest: a1, supersedes: a2, cost: a3, ..
            } => {
                let _: &[String] = typed(a0);
                let _: &[String] = typed(a1);
                let _: &[Option<String>] = typed(a2);
                let _: &[register::Cost] = typed(a3);
            }
            register::Fact::Withdrawal { release: a0, .. } => {
                let _: &[String] = typed(a0);
            }
            register::Fact::Loss { release: a0, .. } => {
                let _: &[String] = typed(a0);
            }
            register::Fact::Restoration => {}
            register::Fact::Receipts { root: a0, .. } => {
                let _: &[String] = typed(a0);
            }
            register::Fact::Nomination => {}
            register::Fact::Rejection => {}
            register::Fact::Appointment => {}
            register::Fact::Removal => {}
            register::Fact::KeyDestroyed { of: a0, .. } => {
                let _: &[String] = typed(a0);
            }
            register::Fact::Unknown => {}
        }
    }
};
const _: () = {
    const fn calls(a0: &register::Fact) -> &'static str {
        <register::Fact>::kind(a0)
    }
};
const _: () = {
    fn implements(
        it: register::Fact,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display {
        it
    }
};

use register::Files as _;
const _: () = {
    fn calls(a0: &mut register::Files, a1: impl Into<String>, a2: impl Into<Vec<u8>>) {
        <register::Files>::insert(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this register::Files, a1: &str) -> Option<&'this [u8]> {
        <register::Files>::get(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this register::Files) -> impl Iterator<Item = (&'this str, &'this [u8])> {
        <register::Files>::iter(a0)
    }
};
const _: () = {
    fn calls(
        a0: &std::path::Path,
    ) -> Result<register::Files, (std::path::PathBuf, std::io::Error)> {
        <register::Files>::read(a0)
    }
};
const _: () = {
    fn calls(
        a0: &register::Files,
        a1: &std::path::Path,
    ) -> Result<usize, (std::path::PathBuf, std::io::Error)> {
        <register::Files>::write(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &std::path::Path, a1: &[u8]) -> std::io::Result<()> {
        <register::Files>::replace(a0, a1)
    }
};
const _: () = {
    fn implements(it: register::Files) -> impl Clone + Default + Send + Sync + std::fmt::Debug {
        it
    }
};

use register::Growth as _;
const _: () = {
    fn fields<'text>(it: &register::Growth<'text>) {
        let _: &[u64] = typed(&it.old);
        let _: &[&'text [u8]] = typed(&it.note);
    }
};
const _: () = {
    fn calls<'text>(a0: &'text [u8]) -> Option<register::Growth<'text>> {
        <register::Growth<'text>>::parse(a0)
    }
};
const _: () = {
    fn calls<'text>(
        a0: &register::Growth<'text>,
        a1: Option<&register::Checkpoint>,
        a2: &register::Checkpoint,
    ) -> bool {
        <register::Growth<'text>>::connects(a0, a1, a2)
    }
};
const _: () = {
    fn implements<'text>(
        it: register::Growth<'text>,
    ) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use register::Inclusion as _;
const _: () = {
    fn fields(it: &register::Inclusion) {
        let _: &[register::Leaf] = typed(&it.leaf);
        let _: &[register::Checkpoint] = typed(&it.checkpoint);
        let _: &[Option<Vec<u8>>] = typed(&it.manifest);
    }
};
const _: () = {
    fn literal() -> register::Inclusion {
        register::Inclusion { leaf: any(), checkpoint: any(), manifest: any() }
    }
};
const _: () = {
    fn calls(a0: &[u8], a1: &register::Key) -> Result<register::Inclusion, register::Invalid> {
        <register::Inclusion>::open(a0, a1)
    }
};
const _: () = {
    fn implements(it: register::Inclusion) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use register::Invalid as _;
const _: () = {
    fn implements(
        it: register::Invalid,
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

use register::Key as _;
const _: () = {
    fn calls(a0: &str, a1: register::Role) -> Result<register::Key, register::Invalid> {
        <register::Key>::parse(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this register::Key) -> &'this str {
        <register::Key>::name(a0)
    }
};
const _: () = {
    fn implements(
        it: register::Key,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display {
        it
    }
};

use register::Leaf as _;
const _: () = {
    fn fields(it: &register::Leaf) {
        let _: &[u64] = typed(&it.index);
        let _: &[Option<String>] = typed(&it.day);
        let _: &[String] = typed(&it.commitment);
        let _: &[register::Fact] = typed(&it.fact);
    }
};
const _: () = {
    fn literal() -> register::Leaf {
        register::Leaf { index: any(), day: any(), commitment: any(), fact: any() }
    }
};
const _: () = {
    fn calls(a0: &register::Leaf) -> String {
        <register::Leaf>::to_json(a0)
    }
};
const _: () = {
    fn implements(
        it: register::Leaf,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display {
        it
    }
};

use register::Log as _;
const _: () = {
    fn fields(it: &register::Log) {
        let _: &[register::Checkpoint] = typed(&it.checkpoint);
        let _: &[Option<register::Checkpoint>] = typed(&it.witnessed);
        let _: &[Vec<register::Leaf>] = typed(&it.leaves);
    }
};
const _: () = {
    fn calls(a0: &register::Files, a1: &register::Key) -> Result<register::Log, register::Invalid> {
        <register::Log>::read(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &register::Log, a1: &register::Checkpoint) -> bool {
        <register::Log>::extends(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &register::Log,
    ) -> Result<std::collections::BTreeMap<String, register::Spent>, register::Invalid> {
        <register::Log>::spending(a0)
    }
};
const _: () = {
    fn implements(it: register::Log) -> impl Send + Sync + std::fmt::Debug {
        it
    }
};

use register::MANIFEST as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&register::MANIFEST);
    }
};

use register::Outcome as _;
const _: () = {
    fn matches(it: &register::Outcome) {
        match it {
            register::Outcome::Passed => {}
            register::Outcome::Failed => {}
            register::Outcome::Skipped => {}
        }
    }
};
const _: () = {
    fn implements(
        it: register::Outcome,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use register::PROOF as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&register::PROOF);
    }
};

use register::Page as _;
const _: () = {
    fn fields(it: &register::Page) {
        let _: &[String] = typed(&it.html);
        let _: &[String] = typed(&it.policy);
    }
};
const _: () = {
    fn literal() -> register::Page {
        register::Page { html: any(), policy: any() }
    }
};
const _: () = {
    fn implements(it: register::Page) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use register::Report as _;
const _: () = {
    fn fields(it: &register::Report) {
        let _: &[Option<String>] = typed(&it.release);
        let _: &[Vec<String>] = typed(&it.only);
        let _: &[bool] = typed(&it.synthetic);
        let _: &[register::Standing] = typed(&it.standing);
        let _: &[Vec<register::Check>] = typed(&it.checks);
        let _: &[Vec<String>] = typed(&it.uncovered);
    }
};
const _: () = {
    fn literal() -> register::Report {
        register::Report {
            release: any(),
            only: any(),
            synthetic: any(),
            standing: any(),
            checks: any(),
            uncovered: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &register::Report) -> bool {
        <register::Report>::holds(a0)
    }
};
const _: () = {
    fn calls(a0: &register::Report) -> String {
        <register::Report>::to_json(a0)
    }
};
const _: () = {
    fn implements(
        it: register::Report,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display {
        it
    }
};

use register::Role as _;
const _: () = {
    fn matches(it: &register::Role) {
        match it {
            register::Role::Log => {}
            register::Role::Witness => {}
        }
    }
};
const _: () = {
    fn implements(
        it: register::Role,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use register::Spent as _;
const _: () = {
    fn fields(it: &register::Spent) {
        let _: &[f64] = typed(&it.rho);
        let _: &[f64] = typed(&it.delta);
    }
};
const _: () = {
    fn literal() -> register::Spent {
        register::Spent { rho: any(), delta: any() }
    }
};
const _: () = {
    fn implements(
        it: register::Spent,
    ) -> impl Clone + Copy + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use register::Standing as _;
const _: () = {
    fn literal() -> register::Standing {
        register::Standing::Superseded(any())
    }
};
const _: () = {
    fn matches(it: &register::Standing) {
        match it {
            register::Standing::Unknown => {}
            register::Standing::Current => {}
            register::Standing::Superseded { 0: a0, .. } => {
                let _: &[String] = typed(a0);
            }
            register::Standing::Withdrawn => {}
        }
    }
};
const _: () = {
    fn implements(
        it: register::Standing,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use register::Tile as _;
const _: () = {
    fn calls(a0: u64) -> impl Iterator<Item = register::Tile> {
        <register::Tile>::all(a0)
    }
};
const _: () = {
    fn calls(a0: &str) -> Option<register::Tile> {
        <register::Tile>::parse(a0)
    }
};
const _: () = {
    fn calls(a0: register::Tile) -> Option<u8> {
        <register::Tile>::height(a0)
    }
};
const _: () = {
    const fn calls(a0: register::Tile) -> bool {
        <register::Tile>::is_partial(a0)
    }
};
const _: () = {
    const fn calls(a0: register::Tile) -> std::ops::Range<u64> {
        <register::Tile>::range(a0)
    }
};
const _: () = {
    fn calls<T>(a0: register::Tile, a1: &[T]) -> Option<&[T]> {
        <register::Tile>::of::<T>(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: register::Tile,
    ) -> impl Clone
    + Copy
    + Eq
    + Ord
    + PartialEq
    + PartialOrd
    + Send
    + Sync
    + std::fmt::Debug
    + std::fmt::Display {
        it
    }
};

use register::Trust as _;
const _: () = {
    fn fields<'own>(it: &register::Trust<'own>) {
        let _: &[&'own register::Key] = typed(&it.key);
        let _: &[&'own [register::Key]] = typed(&it.witnesses);
        let _: &[Option<&'own register::Files>] = typed(&it.register);
    }
};
const _: () = {
    fn literal<'own>() -> register::Trust<'own> {
        register::Trust { key: any(), witnesses: any(), register: any() }
    }
};
const _: () = {
    fn implements<'own>(
        it: register::Trust<'own>,
    ) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use register::WITNESSED as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&register::WITNESSED);
    }
};

use register::bundle as _;
const _: () = {
    fn calls(a0: &[String]) -> Option<Vec<u8>> {
        register::bundle(a0)
    }
};

use register::check_release as _;
const _: () = {
    fn calls(a0: &register::Files, a1: register::Trust<'_>) -> register::Report {
        register::check_release(a0, a1)
    }
};

use register::is_proof as _;
const _: () = {
    fn calls(a0: &str) -> bool {
        register::is_proof(a0)
    }
};

use register::page as _;
const _: () = {
    fn calls(a0: Option<&register::Key>) -> register::Page {
        register::page(a0)
    }
};

use register::proof_of as _;
const _: () = {
    fn calls(a0: &str) -> String {
        register::proof_of(a0)
    }
};
