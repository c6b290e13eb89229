//! The released interface of `access`. Generated; never edit it.

use crate::{any, typed};

use access::AccessError as _;
const _: () = {
    fn fields(it: &access::AccessError) {
        let _: &[error::Code] = typed(&it.code);
        let _: &[String] = typed(&it.what);
        let _: &[Option<String>] = typed(&it.at);
        let _: &[Option<String>] = typed(&it.allowed);
        let _: &[Option<String>] = typed(&it.remedy);
    }
};
const _: () = {
    const fn calls(a0: &access::AccessError) -> access::Kind {
        <access::AccessError>::kind(a0)
    }
};
const _: () = {
    fn implements(
        it: access::AccessError,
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

use access::Accounts as _;
const _: () = {
    fn calls(a0: &access::Accounts, a1: &str) -> access::Result<access::Scram> {
        <access::Accounts>::scram(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &access::Accounts, a1: &str, a2: &str) -> access::Result<Option<access::User>> {
        <access::Accounts>::check_password(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &access::Accounts, a1: &str, a2: &str) -> access::Result<Option<access::User>> {
        <access::Accounts>::check_again(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &access::Accounts, a1: &str, a2: &str) -> access::Result<access::Officer> {
        <access::Accounts>::officer(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &access::Accounts, a1: &str, a2: &str) -> access::Result<access::Officer> {
        <access::Accounts>::confirmed(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &access::Accounts, a1: &str) -> String {
        <access::Accounts>::officer_id(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &access::Accounts, a1: &access::User) -> access::Result<access::Officer> {
        <access::Accounts>::signed_in(a0, a1)
    }
};
const _: () = {
    fn calls(a0: access::Accounts, a1: access::Officer) -> access::Accounts {
        <access::Accounts>::with_consent(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &std::path::Path, a1: &std::path::Path) -> access::Result<access::Accounts> {
        <access::Accounts>::open(a0, a1)
    }
};
const _: () = {
    const fn calls<'this>(a0: &'this access::Accounts) -> &'this access::Trail {
        <access::Accounts>::trail(a0)
    }
};
const _: () = {
    fn calls(
        a0: &access::Accounts,
        a1: &access::NewToken<'_>,
        a2: jiff::Timestamp,
    ) -> access::Result<access::IssuedToken> {
        <access::Accounts>::issue(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &access::Accounts) -> access::Result<Vec<access::Token>> {
        <access::Accounts>::tokens(a0)
    }
};
const _: () = {
    fn calls(a0: &access::Accounts, a1: &str, a2: jiff::Timestamp) -> access::Result<()> {
        <access::Accounts>::revoke(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &access::Accounts,
        a1: &str,
        a2: jiff::Timestamp,
    ) -> access::Result<Option<access::Bearer>> {
        <access::Accounts>::check_token(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &access::Accounts,
        a1: &str,
        a2: jiff::Timestamp,
    ) -> access::Result<Option<access::Bearer>> {
        <access::Accounts>::check_token_again(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &access::Accounts,
        a1: &access::NewUser<'_>,
        a2: &str,
        a3: jiff::Timestamp,
    ) -> access::Result<access::User> {
        <access::Accounts>::add(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(a0: &access::Accounts, a1: &str, a2: &str) -> access::Result<()> {
        <access::Accounts>::set_password(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &access::Accounts, a1: &str, a2: jiff::Timestamp) -> access::Result<()> {
        <access::Accounts>::disable(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &access::Accounts, a1: &str) -> access::Result<()> {
        <access::Accounts>::enable(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &access::Accounts, a1: &str) -> access::Result<access::User> {
        <access::Accounts>::user(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &access::Accounts) -> access::Result<Vec<access::User>> {
        <access::Accounts>::users(a0)
    }
};
const _: () = {
    fn implements(it: access::Accounts) -> impl Send + Sync {
        it
    }
};

use access::Accreditation as _;
const _: () = {
    fn fields(it: &access::Accreditation) {
        let _: &[String] = typed(&it.id);
        let _: &[Option<String>] = typed(&it.project);
        let _: &[jiff::civil::Date] = typed(&it.expires);
    }
};
const _: () = {
    fn literal() -> access::Accreditation {
        access::Accreditation { id: any(), project: any(), expires: any() }
    }
};
const _: () = {
    fn implements(
        it: access::Accreditation,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: access::Accreditation) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use access::Act as _;
const _: () = {
    fn matches(it: &access::Act) {
        match it {
            access::Act::Health => {}
            access::Act::Released => {}
            access::Act::Questions => {}
            access::Act::Approve => {}
            access::Act::Objections => {}
        }
    }
};
const _: () = {
    fn implements(
        it: access::Act,
    ) -> impl Clone
    + Copy
    + Eq
    + Ord
    + PartialEq
    + PartialOrd
    + Send
    + Sync
    + std::fmt::Debug
    + std::fmt::Display
    + std::hash::Hash {
        it
    }
};

use access::Agreement as _;
const _: () = {
    fn fields(it: &access::Agreement) {
        let _: &[access::Name] = typed(&it.partner);
        let _: &[Vec<String>] = typed(&it.purposes);
        let _: &[Vec<String>] = typed(&it.products);
        let _: &[bool] = typed(&it.questions);
        let _: &[Vec<String>] = typed(&it.areas);
        let _: &[access::Periods] = typed(&it.periods);
        let _: &[access::Share] = typed(&it.share);
        let _: &[jiff::civil::Date] = typed(&it.expires);
        let _: &[bool] = typed(&it.authority);
        let _: &[access::Terms] = typed(&it.terms);
        let _: &[Vec<access::Agreement>] = typed(&it.chain);
        let _: &[String] = typed(&it.text);
    }
};
const _: () = {
    fn literal() -> access::Agreement {
        access::Agreement {
            partner: any(),
            purposes: any(),
            products: any(),
            questions: any(),
            areas: any(),
            periods: any(),
            share: any(),
            expires: any(),
            authority: any(),
            terms: any(),
            chain: any(),
            text: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &access::Agreement) -> bool {
        <access::Agreement>::adds_clients(a0)
    }
};
const _: () = {
    fn calls(a0: &access::Agreement) -> Option<String> {
        <access::Agreement>::client_title(a0)
    }
};
const _: () = {
    fn calls(a0: &std::path::Path, a1: &str) -> access::Result<access::Agreement> {
        <access::Agreement>::read(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: &access::Agreement) -> &'static str {
        <access::Agreement>::class(a0)
    }
};
const _: () = {
    fn calls(a0: &access::Agreement) -> String {
        <access::Agreement>::digest(a0)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this access::Agreement,
    ) -> impl std::iter::DoubleEndedIterator<Item = &'this access::Agreement> {
        <access::Agreement>::with_chain(a0)
    }
};
const _: () = {
    fn calls(
        a0: &access::Agreement,
        a1: &access::Use<'_>,
        a2: jiff::civil::Date,
    ) -> access::Result<()> {
        <access::Agreement>::check(a0, a1, a2)
    }
};
const _: () = {
    fn implements(
        it: access::Agreement,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use access::Agreements as _;
const _: () = {
    fn calls(a0: &std::path::Path) -> access::Agreements {
        <access::Agreements>::of(a0)
    }
};
const _: () = {
    fn calls(
        a0: &access::Agreements,
    ) -> access::Result<Vec<(std::path::PathBuf, access::Result<access::Agreement>)>> {
        <access::Agreements>::all(a0)
    }
};
const _: () = {
    fn calls(a0: &access::Agreements, a1: &str) -> access::Result<access::Agreement> {
        <access::Agreements>::get(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &access::Agreements,
        a1: &access::Agreement,
    ) -> access::Result<std::path::PathBuf> {
        <access::Agreements>::add(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &access::Agreements,
        a1: (access::Role, Option<&access::Name>),
        a2: &access::Use<'_>,
        a3: jiff::civil::Date,
    ) -> access::Result<Option<access::Agreement>> {
        <access::Agreements>::check(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(a0: &access::Agreements, a1: &access::Name) -> access::Result<()> {
        <access::Agreements>::check_there(a0, a1)
    }
};
const _: () = {
    fn implements(it: access::Agreements) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use access::Bearer as _;
const _: () = {
    fn fields(it: &access::Bearer) {
        let _: &[String] = typed(&it.id);
        let _: &[access::User] = typed(&it.user);
        let _: &[access::Scopes] = typed(&it.scopes);
    }
};
const _: () = {
    fn literal() -> access::Bearer {
        access::Bearer { id: any(), user: any(), scopes: any() }
    }
};
const _: () = {
    fn implements(
        it: access::Bearer,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use access::Draft as _;
const _: () = {
    fn fields(it: &access::Draft) {
        let _: &[Vec<String>] = typed(&it.purposes);
        let _: &[Vec<String>] = typed(&it.products);
        let _: &[Vec<String>] = typed(&it.areas);
        let _: &[String] = typed(&it.from);
        let _: &[Option<String>] = typed(&it.to);
        let _: &[Option<String>] = typed(&it.share);
        let _: &[jiff::civil::Date] = typed(&it.expires);
        let _: &[bool] = typed(&it.authority);
        let _: &[Option<access::Organisation>] = typed(&it.kind);
        let _: &[Option<String>] = typed(&it.contact);
        let _: &[Option<String>] = typed(&it.identification);
        let _: &[Option<access::Licence>] = typed(&it.licence);
        let _: &[Option<jiff::civil::Date>] = typed(&it.twin_evaluated);
    }
};
const _: () = {
    fn literal() -> access::Draft {
        access::Draft {
            purposes: any(),
            products: any(),
            areas: any(),
            from: any(),
            to: any(),
            share: any(),
            expires: any(),
            authority: any(),
            kind: any(),
            contact: any(),
            identification: any(),
            licence: any(),
            twin_evaluated: any(),
        }
    }
};
const _: () = {
    const fn calls(a0: Vec<String>, a1: String, a2: jiff::civil::Date) -> access::Draft {
        <access::Draft>::new(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &access::Draft, a1: &str) -> access::Result<access::Agreement> {
        <access::Draft>::agreement(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &access::Draft, a1: &str) -> access::Result<access::Agreement> {
        <access::Draft>::agreement_of_reseller(a0, a1)
    }
};
const _: () = {
    fn implements(it: access::Draft) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use access::Event as _;
const _: () = {
    fn fields(it: &access::Event) {
        let _: &[jiff::Timestamp] = typed(&it.at);
        let _: &[access::Happened] = typed(&it.happened);
        let _: &[Option<String>] = typed(&it.user);
        let _: &[Option<std::net::IpAddr>] = typed(&it.from);
        let _: &[Option<String>] = typed(&it.what);
        let _: &[u32] = typed(&it.by);
        let _: &[Option<u64>] = typed(&it.more);
    }
};
const _: () = {
    fn literal() -> access::Event {
        access::Event {
            at: any(),
            happened: any(),
            user: any(),
            from: any(),
            what: any(),
            by: any(),
            more: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: access::Event,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: access::Event) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use access::Happened as _;
const _: () = {
    fn matches(it: &access::Happened) {
        match it {
            access::Happened::LoginAccepted => {}
            access::Happened::LoginRefused => {}
            access::Happened::Charged => {}
            access::Happened::QuestionFailed => {}
            access::Happened::UserAdded => {}
            access::Happened::PasswordChanged => {}
            access::Happened::UserDisabled => {}
            access::Happened::UserEnabled => {}
            access::Happened::TokenIssued => {}
            access::Happened::TokenRevoked => {}
            access::Happened::Approved => {}
            access::Happened::Withdrawn => {}
            access::Happened::Published => {}
            access::Happened::Downloaded => {}
            access::Happened::DeskAsked => {}
            access::Happened::RuleAdded => {}
            access::Happened::RuleChanged => {}
            access::Happened::RuleRemoved => {}
        }
    }
};
const _: () = {
    fn implements(
        it: access::Happened,
    ) -> impl Clone
    + Copy
    + Eq
    + Ord
    + PartialEq
    + PartialOrd
    + Send
    + Sync
    + serde::Serialize
    + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: access::Happened) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use access::ITERATIONS as _;
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&access::ITERATIONS);
    }
};

use access::IssuedToken as _;
const _: () = {
    fn fields(it: &access::IssuedToken) {
        let _: &[zeroize::Zeroizing<String>] = typed(&it.text);
        let _: &[access::Token] = typed(&it.token);
    }
};
const _: () = {
    fn literal() -> access::IssuedToken {
        access::IssuedToken { text: any(), token: any() }
    }
};
const _: () = {
    fn implements(it: access::IssuedToken) -> impl Send + Sync {
        it
    }
};

use access::Kind as _;
const _: () = {
    fn matches(it: &access::Kind) {
        match it {
            access::Kind::Input => {}
            access::Kind::Policy => {}
            access::Kind::Fault => {}
        }
    }
};
const _: () = {
    fn implements(
        it: access::Kind,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use access::Licence as _;
const _: () = {
    fn fields(it: &access::Licence) {
        let _: &[String] = typed(&it.name);
        let _: &[String] = typed(&it.url);
    }
};
const _: () = {
    fn literal() -> access::Licence {
        access::Licence { name: any(), url: any() }
    }
};
const _: () = {
    fn implements(
        it: access::Licence,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: access::Licence) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use access::Name as _;
const _: () = {
    fn calls(a0: &str) -> access::Result<access::Name> {
        <access::Name>::new(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this access::Name) -> &'this str {
        <access::Name>::as_str(a0)
    }
};
const _: () = {
    fn implements(
        it: access::Name,
    ) -> impl Clone
    + Eq
    + Ord
    + PartialEq
    + PartialOrd
    + Send
    + Sync
    + std::fmt::Debug
    + std::fmt::Display
    + std::hash::Hash {
        it
    }
};

use access::NewToken as _;
const _: () = {
    fn fields<'a>(it: &access::NewToken<'a>) {
        let _: &[&'a str] = typed(&it.user);
        let _: &[&'a str] = typed(&it.label);
        let _: &[&'a [access::Scope]] = typed(&it.scopes);
        let _: &[jiff::Timestamp] = typed(&it.expires);
    }
};
const _: () = {
    fn literal<'a>() -> access::NewToken<'a> {
        access::NewToken { user: any(), label: any(), scopes: any(), expires: any() }
    }
};
const _: () = {
    fn implements<'a>(
        it: access::NewToken<'a>,
    ) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use access::NewUser as _;
const _: () = {
    fn fields<'a>(it: &access::NewUser<'a>) {
        let _: &[&'a str] = typed(&it.name);
        let _: &[access::Role] = typed(&it.role);
        let _: &[Option<&'a str>] = typed(&it.partner);
    }
};
const _: () = {
    fn literal<'a>() -> access::NewUser<'a> {
        access::NewUser { name: any(), role: any(), partner: any() }
    }
};
const _: () = {
    fn implements<'a>(
        it: access::NewUser<'a>,
    ) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use access::Officer as _;
const _: () = {
    const fn calls<'this>(a0: &'this access::Officer) -> &'this access::Name {
        <access::Officer>::name(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this access::Officer) -> &'this str {
        <access::Officer>::id(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this access::Officer) -> access::Result<&'this access::OfficerKey> {
        <access::Officer>::key(a0)
    }
};
const _: () = {
    fn implements(
        it: access::Officer,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use access::OfficerKey as _;
const _: () = {
    fn calls(a0: &access::OfficerKey) -> [u8; 32] {
        <access::OfficerKey>::public(a0)
    }
};
const _: () = {
    fn calls(a0: &access::OfficerKey, a1: &[u8]) -> [u8; 64] {
        <access::OfficerKey>::sign(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: access::OfficerKey,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use access::Organisation as _;
const _: () = {
    fn matches(it: &access::Organisation) {
        match it {
            access::Organisation::Research => {}
            access::Organisation::Commercial => {}
            access::Organisation::NonProfit => {}
            access::Organisation::Government => {}
        }
    }
};
const _: () = {
    fn implements(
        it: access::Organisation,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: access::Organisation) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use access::Periods as _;
const _: () = {
    fn calls<'this>(a0: &'this access::Periods) -> &'this str {
        <access::Periods>::from(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this access::Periods) -> Option<&'this str> {
        <access::Periods>::to(a0)
    }
};
const _: () = {
    fn calls(a0: &access::Periods, a1: &str) -> bool {
        <access::Periods>::contains(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: access::Periods,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display {
        it
    }
};

use access::Result as _;
const _: () = {
    fn is_same<T, E>(_: &access::Result<T, E>) {
        let _: std::marker::PhantomData<Result<T, E>> =
            std::marker::PhantomData::<access::Result<T, E>>;
    }
};
const _: () = {
    fn defaults<T>(it: access::Result<T>) -> access::Result<T, access::AccessError> {
        it
    }
};

use access::Role as _;
const _: () = {
    fn matches(it: &access::Role) {
        match it {
            access::Role::Engineer => {}
            access::Role::Officer => {}
            access::Role::Analyst => {}
            access::Role::Buyer => {}
        }
    }
};
const _: () = {
    fn reads() {
        let _: &[[access::Role; 4]] = typed(&<access::Role>::ALL);
    }
};
const _: () = {
    const fn calls(a0: access::Role, a1: access::Act) -> bool {
        <access::Role>::may(a0, a1)
    }
};
const _: () = {
    fn calls(a0: access::Role, a1: access::Act) -> access::Result<()> {
        <access::Role>::check(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: access::Role) -> bool {
        <access::Role>::has_partner(a0)
    }
};
const _: () = {
    const fn calls(a0: access::Role) -> &'static str {
        <access::Role>::word(a0)
    }
};
const _: () = {
    fn implements(
        it: access::Role,
    ) -> impl Clone
    + Copy
    + Eq
    + Ord
    + PartialEq
    + PartialOrd
    + Send
    + Sync
    + std::fmt::Debug
    + std::fmt::Display
    + std::hash::Hash
    + std::str::FromStr<Err = access::AccessError> {
        it
    }
};

use access::Scope as _;
const _: () = {
    fn matches(it: &access::Scope) {
        match it {
            access::Scope::Released => {}
            access::Scope::Questions => {}
            access::Scope::Objections => {}
        }
    }
};
const _: () = {
    const fn calls(a0: access::Scope) -> access::Act {
        <access::Scope>::act(a0)
    }
};
const _: () = {
    const fn calls(a0: access::Scope) -> &'static str {
        <access::Scope>::word(a0)
    }
};
const _: () = {
    fn implements(
        it: access::Scope,
    ) -> impl Clone
    + Copy
    + Eq
    + Ord
    + PartialEq
    + PartialOrd
    + Send
    + Sync
    + std::fmt::Debug
    + std::fmt::Display
    + std::hash::Hash
    + std::str::FromStr<Err = access::AccessError> {
        it
    }
};

use access::Scopes as _;
const _: () = {
    fn is_same(_: &access::Scopes) {
        let _: std::marker::PhantomData<std::collections::BTreeSet<access::Scope>> =
            std::marker::PhantomData::<access::Scopes>;
    }
};

use access::Scram as _;
const _: () = {
    fn fields(it: &access::Scram) {
        let _: &[Vec<u8>] = typed(&it.salt);
        let _: &[u32] = typed(&it.iterations);
        let _: &[zeroize::Zeroizing<[u8; 32]>] = typed(&it.salted_password);
    }
};
const _: () = {
    fn literal() -> access::Scram {
        access::Scram { salt: any(), iterations: any(), salted_password: any() }
    }
};
const _: () = {
    fn implements(it: access::Scram) -> impl Send + Sync {
        it
    }
};

use access::Share as _;
const _: () = {
    fn reads() {
        let _: &[u64] = typed(&<access::Share>::WHOLE);
    }
};
const _: () = {
    const fn calls(a0: access::Share) -> u64 {
        <access::Share>::billionths(a0)
    }
};
const _: () = {
    fn calls(a0: access::Share, a1: u64) -> u64 {
        <access::Share>::of(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &str) -> access::Result<access::Share> {
        <access::Share>::parse(a0)
    }
};
const _: () = {
    fn implements(
        it: access::Share,
    ) -> impl Clone
    + Copy
    + Default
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
const _: () = {
    fn implements<'de>(it: access::Share) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use access::Terms as _;
const _: () = {
    fn fields(it: &access::Terms) {
        let _: &[Option<access::Organisation>] = typed(&it.kind);
        let _: &[Option<String>] = typed(&it.contact);
        let _: &[Option<String>] = typed(&it.identification);
        let _: &[Option<access::Licence>] = typed(&it.licence);
        let _: &[Vec<access::Name>] = typed(&it.resale);
        let _: &[Option<access::Name>] = typed(&it.under);
        let _: &[Option<access::Accreditation>] = typed(&it.accreditation);
        let _: &[Option<jiff::civil::Date>] = typed(&it.twin_evaluated);
    }
};
const _: () = {
    fn literal() -> access::Terms {
        access::Terms {
            kind: any(),
            contact: any(),
            identification: any(),
            licence: any(),
            resale: any(),
            under: any(),
            accreditation: any(),
            twin_evaluated: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: access::Terms,
    ) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use access::Token as _;
const _: () = {
    fn fields(it: &access::Token) {
        let _: &[String] = typed(&it.id);
        let _: &[access::Name] = typed(&it.user);
        let _: &[String] = typed(&it.label);
        let _: &[access::Scopes] = typed(&it.scopes);
        let _: &[jiff::Timestamp] = typed(&it.created);
        let _: &[jiff::Timestamp] = typed(&it.expires);
        let _: &[Option<jiff::Timestamp>] = typed(&it.revoked);
    }
};
const _: () = {
    fn literal() -> access::Token {
        access::Token {
            id: any(),
            user: any(),
            label: any(),
            scopes: any(),
            created: any(),
            expires: any(),
            revoked: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: access::Token,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use access::Trail as _;
const _: () = {
    fn calls(
        a0: &access::Trail,
        a1: bool,
        a2: Option<&str>,
        a3: Option<std::net::IpAddr>,
    ) -> access::Result<()> {
        <access::Trail>::login(a0, a1, a2, a3)
    }
};
const _: () = {
    fn calls(a0: &access::Trail, a1: &str, a2: String) -> access::Result<()> {
        <access::Trail>::download(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &access::Trail) -> access::Result<()> {
        <access::Trail>::flush(a0)
    }
};
const _: () = {
    fn calls(a0: &access::Trail) -> access::Result<()> {
        <access::Trail>::look(a0)
    }
};
const _: () = {
    fn calls(a0: &access::Trail) -> access::Result<()> {
        <access::Trail>::look_again(a0)
    }
};
const _: () = {
    fn calls(a0: &std::path::Path) -> access::Trail {
        <access::Trail>::of(a0)
    }
};
const _: () = {
    fn calls(
        a0: &access::Trail,
        a1: access::Happened,
        a2: Option<&str>,
        a3: Option<std::net::IpAddr>,
        a4: Option<&str>,
    ) -> access::Result<()> {
        <access::Trail>::note(a0, a1, a2, a3, a4)
    }
};
const _: () = {
    fn calls(a0: &access::Trail, a1: jiff::Timestamp) -> access::Result<Vec<access::Event>> {
        <access::Trail>::read(a0, a1)
    }
};
const _: () = {
    fn implements(it: access::Trail) -> impl Send + Sync + std::fmt::Debug {
        it
    }
};

use access::Use as _;
const _: () = {
    fn fields<'a>(it: &access::Use<'a>) {
        let _: &[&'a str] = typed(&it.purpose);
        let _: &[&'a [&'a str]] = typed(&it.products);
        let _: &[bool] = typed(&it.question);
        let _: &[&'a [&'a str]] = typed(&it.periods);
    }
};
const _: () = {
    fn literal<'a>() -> access::Use<'a> {
        access::Use { purpose: any(), products: any(), question: any(), periods: any() }
    }
};
const _: () = {
    fn implements<'a>(
        it: access::Use<'a>,
    ) -> impl Clone + Copy + Default + Send + Sync + std::fmt::Debug {
        it
    }
};

use access::User as _;
const _: () = {
    fn fields(it: &access::User) {
        let _: &[access::Name] = typed(&it.name);
        let _: &[access::Role] = typed(&it.role);
        let _: &[Option<access::Name>] = typed(&it.partner);
        let _: &[jiff::Timestamp] = typed(&it.created);
        let _: &[Option<jiff::Timestamp>] = typed(&it.disabled);
        let _: &[Vec<u8>] = typed(&it.salt);
    }
};
const _: () = {
    fn literal() -> access::User {
        access::User {
            name: any(),
            role: any(),
            partner: any(),
            created: any(),
            disabled: any(),
            salt: any(),
        }
    }
};
const _: () = {
    fn implements(it: access::User) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use access::generate_password as _;
const _: () = {
    fn calls() -> access::Result<zeroize::Zeroizing<String>> {
        access::generate_password()
    }
};

use access::system_user as _;
const _: () = {
    fn calls() -> u32 {
        access::system_user()
    }
};
