//! Ambiguous columns: if several could match, the operator is asked, since a wrong guess would merge or miss people.

use std::collections::BTreeSet;

use super::recognition::in_part;
use super::{Draft, Lines};
use crate::readers::infer::profile::Profile;
use crate::readers::infer::words::{self, plain};
use crate::record::schema::{Class, Column, Kind};

/// Words in flag names that do not invert the meaning.
const SAY_NOTHING: [&str; 18] = [
    "analytics",
    "insights",
    "statistics",
    "cd",
    "flag",
    "ind",
    "indicator",
    "yn",
    "is",
    "has",
    "status",
    "customer",
    "client",
    "user",
    "subscriber",
    "sub",
    "cust",
    "value",
];

/// What a mapping says for a flag with the opposite meaning.
fn inverted(column: &Column, found: &Profile) -> String {
    let words = found.words();
    let word = |at: usize| words.get(at).map_or("…", |it| it.0);
    format!(
        "values = {{ {} = {{ true = [{:?}], false = [{:?}] }} }}",
        column.name,
        word(0),
        word(1)
    )
}

/// Lets all files of people name them by the same column, where they have one in common: SIMs or phone numbers.
pub fn agree_on_ids(drafts: &mut [Draft]) {
    let names = |it: &Draft| -> BTreeSet<String> {
        it.id_columns().iter().map(|column| plain(&column.name)).collect()
    };
    let is_of_sim = |name: &String| is_name_of_sim(name);
    let people = [Class::Customers, Class::OptOut, Class::Events, Class::Web].map(Some);
    let people = drafts.iter().filter(|it| people.contains(&it.class));
    let all: Vec<BTreeSet<String>> = people.map(names).filter(|it| !it.is_empty()).collect();
    let mut common = all.iter().cloned().reduce(|all, own| &all & &own).unwrap_or_default();
    // Each file may have a phone number, or each the number of a SIM, under names of their own.
    for of_sims in [false, true] {
        let is_wanted = |name: &&String| is_of_sim(name) == of_sims;
        if common.is_empty() && all.iter().all(|names| names.iter().any(|name| is_wanted(&name))) {
            common = all.iter().flatten().filter(is_wanted).cloned().collect();
        }
    }
    for draft in drafts {
        draft.common_ids.clone_from(&common);
    }
}

/// What to ask about a column that is not read, where it may change who is counted, or when.
pub fn unread_doubt(class: Class, column: &Profile) -> Option<String> {
    let name = &column.name;
    let is_half_day = |it: &str| ["am", "pm"].contains(&plain(it).as_str());
    let is_numbered = name.ends_with(|it: char| it.is_ascii_digit());
    match class {
        Class::Events | Class::Web if column.all(is_half_day) => Some(format!(
            "whether {name} contains AM or PM: if so, add it to the columns of `time`, and use %I with %p"
        )),
        Class::OptOut if is_numbered && words::is_of_network(name) && column.has_ids() => {
            Some(format!(
                "whether {name} has further numbers of people who object: if so, deliver each on a line of its own"
            ))
        }
        _ => None,
    }
}

fn is_name_of_sim(name: &str) -> bool {
    name.contains("imsi") || name.ends_with("supi")
}

/// Whether a column has exactly this name.
fn is_same(own: &str, name: &str) -> bool {
    own == name
}

impl Draft {
    /// The column of subscribers that all files have.
    pub(super) fn common_id(&self) -> Option<&Profile> {
        self.id_columns().into_iter().find(|it| self.common_ids.contains(&plain(&it.name)))
    }

    /// The columns whose names are those of subscribers, and any with a SIM's number, such as `served_imsi`.
    fn id_columns(&self) -> Vec<&Profile> {
        let mut columns = self.named("subscriber_id", Profile::has_ids, is_same);
        let of_sims = self.columns.iter().filter(|column| {
            is_name_of_sim(&plain(&column.name))
                && column.has_ids()
                && !self.is_of_other_party(column)
        });
        columns.extend(of_sims);
        columns
    }

    /// Among the columns named like accounts, the one that joins the most SIMs: a customer has several contracts.
    pub(super) fn coarsest_account(&self, column: &Column) -> Option<&Profile> {
        let exact = self.named(column.name, Profile::has_ids, is_same);
        let in_part = self.named(column.name, |it| Self::fits(column, it), in_part(column.name));
        exact.into_iter().chain(in_part).min_by_key(|it| it.different())
    }

    /// Asks which of several columns a canonical one is; whether that had to be asked.
    pub(super) fn doubt(&self, column: &Column, lines: &mut Lines) -> bool {
        let Some(found) = self.find(column).filter(|it| !lines.used.contains(&it.name)) else {
            return false;
        };
        let rivals = self.rivals(column, found);
        let rivals = rivals.into_iter().filter(|it| !lines.used.contains(&it.name));
        let names: Vec<&str> = rivals.map(|it| it.name.as_str()).collect();
        let own = &found.name;
        let question = match column.name {
            "subscriber_id" if self.has_received(found) => format!(
                "whose number {own} is in rows of incoming calls, where the network served the other party: map a \
                 column that has the served number in each row, or deliver only outgoing calls"
            ),
            "consent_vas" if names.is_empty() && !self.is_exact(column, found) => format!(
                "whether {own} is true for people who consent to this particular use, or for those who do not; if \
                 it means the opposite, set: {}",
                inverted(column, found)
            ),
            // `no_objection`, `not_holder`: one extra word may invert the meaning.
            _ if column.kind == Kind::Flag
                && names.is_empty()
                && !self.is_plainly(column, found) =>
            {
                format!(
                    "whether {own} is true for a person who {}; if it means the opposite, set: {}",
                    if column.name == "opt_out" {
                        "objects to this use"
                    } else {
                        "holds the contract and also uses the SIM"
                    },
                    inverted(column, found)
                )
            }
            _ if names.is_empty() => return false,
            "subscriber_id" => format!(
                "whether {own} or {} is the number that the rows belong to",
                names.join(" or ")
            ),
            "account_id" => {
                format!("whether {own} or {} links the SIMs of one customer", names.join(" or "))
            }
            "time" => format!("whether {own} or {} is the time of the rows", names.join(" or ")),
            name => format!("whether {own} or {} is {name}", names.join(" or ")),
        };
        lines.columns.push(format!("# {} = {own:?}   # {question}", column.name));
        lines.open.push(question);
        lines.used.insert(own.clone());
        true
    }

    /// Whether a column has this name, apart from neutral words.
    fn is_plainly(&self, column: &Column, found: &Profile) -> bool {
        let words = found.name.split(|it: char| !it.is_alphanumeric()).map(plain);
        let own: String = words.filter(|it| !SAY_NOTHING.contains(&it.as_str())).collect();
        self.is_exact(column, found)
            || own == plain(column.name)
            || words::names(column.name).any(|it| it == own)
    }

    fn is_exact(&self, column: &Column, found: &Profile) -> bool {
        let exact = self.named(column.name, |it| Self::fits(column, it), is_same);
        exact.iter().any(|it| it.name == found.name)
    }

    /// Whether `found` holds the caller in rows of received calls: the file has the other party's number and a column
    /// for the direction.
    fn has_received(&self, found: &Profile) -> bool {
        let says = |it: &Profile| it.words().iter().any(|it| words::is_received(it.0));
        let others = || self.columns.iter().filter(|it| self.is_of_other_party(it));
        // `msisdn` is the caller too, if the file also has `msisdn_destino`.
        let is_served =
            words::is_of_network(&found.name) && !others().any(|it| words::is_of_network(&it.name));
        !is_served
            && self.class == Some(Class::Events)
            && others().next().is_some()
            && self.columns.iter().any(says)
    }

    /// The other columns that match a canonical column as well as the one that was found.
    fn rivals(&self, column: &Column, found: &Profile) -> Vec<&Profile> {
        let is_exact = self.is_exact(column, found);
        let in_part = || self.named(column.name, |it| Self::fits(column, it), in_part(column.name));
        let of_network = words::is_of_network(&found.name);
        let others: Vec<&Profile> = match column.name {
            // On a list, `msisdn_2` may be a second number of the person who objects.
            "subscriber_id" if of_network && is_exact => {
                let is_second = |it: &&Profile| plain(&it.name).starts_with(&plain(&found.name));
                let on_list = self.columns.iter().filter(|_| self.class == Some(Class::OptOut));
                on_list.filter(is_second).collect()
            }
            "opt_out" if is_exact => {
                let objects =
                    |it: &&Profile| words::says_objection(&it.name) && it.words().len() <= 2;
                self.columns
                    .iter()
                    .filter(|it| !it.words().is_empty() && it.dates().is_none())
                    .filter(objects)
                    .collect()
            }
            "subscriber_id" => in_part()
                .into_iter()
                .filter(|it| words::is_of_network(&it.name) == of_network)
                .collect(),
            "account_id" if is_exact => {
                let as_many = |it: &&Profile| it.different() == found.different();
                // The number of a person joins contracts: as one of few that repeat where accounts do not.
                let joins = |it: &&Profile| {
                    self.may_be_account(it)
                        && it.different() < found.different()
                        && 2 * it.different() > found.different()
                };
                let named = in_part().into_iter().filter(as_many);
                named.chain(self.columns.iter().filter(joins)).collect()
            }
            "account_id" => self.columns.iter().filter(|it| self.may_be_account(it)).collect(),
            _ if column.kind == Kind::Time && !words::is_of_start(&found.name) => {
                let is_start =
                    |it: &&Profile| words::is_of_start(&it.name) && it.instants().is_some();
                self.columns.iter().filter(is_start).collect()
            }
            "consent_vas" => in_part(),
            _ if is_exact => Vec::new(),
            _ => {
                let distance = words::distance(&found.name);
                in_part().into_iter().filter(|it| words::distance(&it.name) == distance).collect()
            }
        };
        others.into_iter().filter(|it| it.name != found.name).collect()
    }

    /// Whether a column holds ids that its name does not identify as something else.
    fn may_be_account(&self, column: &Profile) -> bool {
        let is_other = |of: &str| self.called(of, |it| it.name == column.name).is_some();
        !column.values.is_empty()
            && column.has_ids()
            && !is_other("subscriber_id")
            && !is_other("postcode")
            && !is_other("birth_year")
    }
}
