//! A new agreement from its terms, as the text that an officer would write.

use jiff::civil::Date;
use toml::Value;

use super::{Agreement, Licence, Organisation, file};
use crate::error::Result;
use crate::name::Name;

/// What every agreement gives beyond its places, months and products, because its figures cannot be made without it.
#[doc(hidden)]
pub const DISCLOSURE: &str = "\
A population weight is the census's adults for each customer where a row's people live. So weights and population
figures tell how many customers live there, also in other places and months than those of this agreement.
A row about two places, such as a trip, is shown if either is agreed. The accuracy of a table, and which pairs
of places it lists, follow from earlier releases.";

/// The terms of a new agreement; [`Agreement`] and [`super::Terms`] say what each means.
#[derive(Clone, Debug)]
pub struct Draft {
    /// What for.
    pub purposes: Vec<String>,
    /// Of which products.
    pub products: Vec<String>,
    /// Of which places; all when empty.
    pub areas: Vec<String>,
    /// The first month.
    pub from: String,
    /// The last month.
    pub to: Option<String>,
    /// Its share of the reserve; without one it asks no questions.
    pub share: Option<String>,
    /// Its last day.
    pub expires: Date,
    /// Whether the partner is a public authority.
    pub authority: bool,
    /// The kind of organisation.
    pub kind: Option<Organisation>,
    /// Where notices go.
    pub contact: Option<String>,
    /// Its means of identifying people.
    pub identification: Option<String>,
    /// The licence of the numbers.
    pub licence: Option<Licence>,
    /// When it finished trying the twin.
    pub twin_evaluated: Option<Date>,
}

impl Draft {
    /// Terms that name no product and allow no question.
    #[must_use]
    pub const fn new(purposes: Vec<String>, from: String, expires: Date) -> Self {
        Self {
            purposes,
            products: Vec::new(),
            areas: Vec::new(),
            from,
            to: None,
            share: None,
            expires,
            authority: false,
            kind: None,
            contact: None,
            identification: None,
            licence: None,
            twin_evaluated: None,
        }
    }

    /// The agreement, read from its text like any other.
    ///
    /// # Errors
    /// `A02` for an invalid name; `A06` for terms that no agreement may have.
    pub fn agreement(&self, partner: &str) -> Result<Agreement> {
        file::parse(&Name::new(partner)?, &self.text())
    }

    /// The same for a partner that may add clients.
    ///
    /// # Errors
    /// As [`Self::agreement`].
    pub fn agreement_of_reseller(&self, partner: &str) -> Result<Agreement> {
        file::parse(&Name::new(partner)?, &format!("{}adds_clients = true\n", self.text()))
    }

    pub(super) fn text(&self) -> String {
        let quoted = |it: &String| Value::from(it.as_str()).to_string();
        let list = |it: &Vec<String>| Some(Value::from(it.clone()).to_string());
        let kind = self.kind.map(|it| match it {
            Organisation::Research => "\"research\"",
            Organisation::Commercial => "\"commercial\"",
            Organisation::NonProfit => "\"non_profit\"",
            Organisation::Government => "\"government\"",
        });
        let keys = [
            ("purposes", list(&self.purposes)),
            ("products", list(&self.products)),
            ("areas", list(&self.areas)),
            ("periods.from", Some(quoted(&self.from))),
            ("periods.to", self.to.as_ref().map(quoted)),
            ("questions", Some(self.share.is_some().to_string())),
            ("share", self.share.as_ref().map(quoted)),
            ("expires", Some(self.expires.to_string())),
            ("kind", kind.map(str::to_owned)),
            ("authority", Some(self.authority.to_string())),
            ("contact", self.contact.as_ref().map(quoted)),
            ("identification", self.identification.as_ref().map(quoted)),
            ("licence.name", self.licence.as_ref().map(|it| quoted(&it.name))),
            ("licence.url", self.licence.as_ref().map(|it| quoted(&it.url))),
            ("twin_evaluated", self.twin_evaluated.map(|it| it.to_string())),
        ];
        let keys =
            keys.into_iter().filter_map(|(key, value)| Some(format!("{key} = {}\n", value?)));
        DISCLOSURE.lines().map(|line| format!("# {line}\n")).chain(keys).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_of_a_draft_stays_one_value() {
        let draft = |purpose: &str| {
            Draft::new(vec![purpose.to_owned()], "2026-10".to_owned(), Date::constant(2027, 1, 1))
        };
        let odd = "a\"] # 'b' \\ questions = true";
        let read = draft(odd).agreement("shop").unwrap();
        assert_eq!((read.purposes, read.questions), (vec![odd.to_owned()], false));
        assert_eq!(draft("a\"]\nquestions = true").agreement("shop").unwrap_err().code, "A06");
    }
}
