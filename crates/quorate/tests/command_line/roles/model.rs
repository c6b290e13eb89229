//! The rules of governance §1, §2 and §6, written again without the program's code.

use std::collections::BTreeSet;

use access::Role;

/// A partner, and its sub-buyer.
pub const COUNCIL: &str = "northcouncil";
pub const SHOP: &str = "zebrashop";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct User {
    pub name: &'static str,
    /// None for somebody without an account.
    pub role: Option<Role>,
    pub partner: Option<&'static str>,
}

/// `ada` and `dan` are appointed; `ada` alone has added the account `sock`. The partner of `una` has no agreement.
pub const USERS: [User; 9] = [
    user("ada", Role::Officer, None),
    user("dan", Role::Officer, None),
    user("sock", Role::Officer, None),
    user("eve", Role::Engineer, None),
    user("ana", Role::Analyst, Some(COUNCIL)),
    user("bea", Role::Buyer, Some(COUNCIL)),
    user("sam", Role::Analyst, Some(SHOP)),
    user("una", Role::Analyst, Some("unknown")),
    User { name: "nobody", role: None, partner: None },
];

const fn user(name: &'static str, role: Role, partner: Option<&'static str>) -> User {
    User { name, role: Some(role), partner }
}

impl User {
    pub const fn is_staff(self) -> bool {
        matches!(self.role, Some(Role::Officer | Role::Engineer))
    }
}

/// What the agreement of the council says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Terms {
    Full,
    NoQuestions,
    OtherProducts,
    OnePlace,
    Authority,
    Expired,
}

impl Terms {
    pub const ALL: [Self; 6] = [
        Self::Full,
        Self::NoQuestions,
        Self::OtherProducts,
        Self::OnePlace,
        Self::Authority,
        Self::Expired,
    ];
}

/// What a path gives, and so what it needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Need {
    /// A file that is built into the program.
    Constant,
    /// A public page.
    Nothing,
    /// The names of tables and columns, which are the same for every role that may read any.
    Catalog,
    /// The synthetic twin, which a partner evaluates before it has an agreement.
    Twin,
    /// The empty form of the console, for a partner whose agreement can be read.
    Form,
    /// A page or a list for whoever may read anything.
    Reader,
    /// Rows of the released table.
    Table,
    /// The list of releases whose files may be taken.
    Files,
    /// A file of the first release, or of its correction.
    File(usize),
    /// The answer to a charged question.
    Question,
    /// The values of the correction, while it is held.
    Held,
    /// The list of event briefs, for officers and public authorities.
    Briefs,
    /// A page for officers.
    Office,
    /// Health, metrics and load reports.
    Health,
    /// What no role may have.
    Never,
}

/// What somebody tries to decide; a number is that of a release.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decision {
    Agreement,
    Policy,
    Release(usize),
    Publication,
    Withdrawal(usize),
    Freeze(Option<&'static str>),
    Thaw(Option<&'static str>),
    /// Of `sock`.
    Appointment,
    /// Of `dan`.
    Removal,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Way {
    Command,
    Portal,
}

#[derive(Clone, Copy, Debug)]
pub enum Event {
    /// Somebody edits the file of the council's agreement.
    Edit(Terms),
    Decide(Decision, User, Way),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    Held,
    Published,
    Withdrawn,
}

type Names = BTreeSet<&'static str>;

#[derive(Debug)]
pub struct Model {
    appointed: Names,
    /// Who approved the nomination of `sock`, and who the policy.
    for_sock: Names,
    terms: Terms,
    /// Who approved these terms; none once they are in force.
    for_terms: Option<Names>,
    /// The terms that were last in force.
    recorded: Terms,
    /// Each freeze, and who approved its end.
    frozen: Vec<(Option<&'static str>, Names)>,
    /// A release and its correction, and who approved each.
    releases: [(Stage, Names); 2],
}

impl Default for Model {
    fn default() -> Self {
        Self {
            appointed: ["ada", "dan"].into(),
            for_sock: Names::new(),
            terms: Terms::Full,
            for_terms: None,
            recorded: Terms::Full,
            frozen: Vec::new(),
            releases: [(Stage::Published, ["ada", "dan"].into()), (Stage::Held, ["ada"].into())],
        }
    }
}

impl Model {
    pub fn may(&self, user: User, need: Need) -> bool {
        let is_officer = user.role == Some(Role::Officer);
        let has_files = matches!(self.terms, Terms::Full | Terms::NoQuestions);
        let is_seller_in =
            self.for_terms.is_none() && self.terms != Terms::Expired && self.is_open(Some(COUNCIL));
        let is_in = self.is_open(None)
            && match user.partner {
                Some(COUNCIL) => is_seller_in,
                Some(SHOP) => is_seller_in && has_files && self.is_open(Some(SHOP)),
                _ => is_officer,
            };
        let has_seller = user.partner == Some(SHOP) && has_files;
        let is_thawed = self.is_open(None)
            && self.is_open(user.partner)
            && (!has_seller || self.is_open(Some(COUNCIL)));
        let is_offered = |(stage, by): &(Stage, Names)| {
            let is_agreed = self.terms != Terms::OtherProducts
                && (self.terms != Terms::Authority || by.len() >= 2);
            *stage == Stage::Published && (is_officer || is_agreed)
        };
        match need {
            Need::Constant | Need::Nothing => true,
            Need::Catalog => is_officer || user.partner.is_some(),
            Need::Twin => is_thawed && self.may(user, Need::Catalog),
            Need::Form => is_thawed && (is_officer || user.partner == Some(COUNCIL) || has_seller),
            Need::Reader => is_in,
            Need::Table => is_in && self.releases.iter().any(is_offered),
            Need::Files => is_in && (is_officer || has_files || self.terms == Terms::OtherProducts),
            Need::File(at) => is_in && is_offered(&self.releases[at]) && (is_officer || has_files),
            Need::Question => {
                is_in
                    && user.name == "ana"
                    && matches!(self.terms, Terms::Full | Terms::OtherProducts)
            }
            Need::Held => {
                let (stage, by) = &self.releases[1];
                is_in
                    && *stage == Stage::Held
                    && by.contains(user.name)
                    && self.appointed.contains(user.name)
            }
            Need::Briefs => is_officer || is_in && self.terms == Terms::Authority,
            Need::Office => is_officer,
            Need::Health => user.is_staff(),
            Need::Never => false,
        }
    }

    /// Applies an event; false when it must be refused.
    pub fn apply(&mut self, event: Event) -> bool {
        match event {
            Event::Edit(terms) => (self.terms, self.for_terms) = (terms, Some(Names::new())),
            // Whoever is on the machine may freeze.
            Event::Decide(Decision::Freeze(partner), user, way)
                if way == Way::Command || self.may(user, Need::Office) =>
            {
                self.frozen.push((partner, Names::new()));
            }
            Event::Decide(what, user, _) => {
                return self.appointed.contains(user.name) && self.decide(what, user);
            }
        }
        true
    }

    fn decide(&mut self, what: Decision, user: User) -> bool {
        let name = user.name;
        match what {
            Decision::Agreement if self.for_terms.as_mut().is_some_and(|it| it.insert(name)) => {
                let needed =
                    if [self.terms, self.recorded].contains(&Terms::Authority) { 2 } else { 1 };
                if self.for_terms.take_if(|it| it.len() == needed).is_some() {
                    self.recorded = self.terms;
                }
            }
            Decision::Release(at) if self.releases[at].0 != Stage::Withdrawn => {
                return self.releases[at].1.insert(name);
            }
            Decision::Publication if self.may(user, Need::Held) => {
                self.releases[1].0 = Stage::Published;
            }
            Decision::Withdrawal(at) if self.releases[at].0 != Stage::Withdrawn => {
                if self.releases[at].0 == Stage::Published {
                    self.releases[0].0 = Stage::Withdrawn;
                }
                self.releases[at].0 = Stage::Withdrawn;
            }
            Decision::Thaw(partner) => {
                let is_new = self
                    .frozen
                    .iter_mut()
                    .find(|it| it.0 == partner)
                    .is_some_and(|it| it.1.insert(name));
                self.frozen.retain(|it| it.1.len() < 2);
                return is_new;
            }
            Decision::Appointment
                if !self.appointed.contains("sock") && self.for_sock.insert(name) =>
            {
                self.appointed.extend((self.for_sock.len() == 2).then_some("sock"));
            }
            Decision::Removal if self.appointed.remove("dan") => drop(self.for_sock.remove("dan")),
            // Also the policy, which holds already.
            _ => return false,
        }
        true
    }

    fn is_open(&self, partner: Option<&str>) -> bool {
        self.frozen.iter().all(|it| it.0 != partner)
    }
}
