//! What a partner agreed to with the operator: `DIR/agreements/<partner>.toml`, written by the data
//! protection officer.
//!
//! An agreement is read again at each use, so that a change applies from the next statement on. What it does not name
//! is refused. A refusal is decided from the words of the request, the agreement and the date, and names the rule that
//! refused; it never depends on data.

mod clients;
mod comparison;
mod data_kind;
mod draft;
mod file;
mod folder;
mod periods;
mod share;
mod terms;

use error::Code;
use jiff::civil::Date;

use crate::error::{AccessError, Result};
use crate::name::{Name, excerpt};

pub use clients::{ClientFiles, Clients};
pub use data_kind::DataKind;
pub use draft::{DISCLOSURE, Draft};
pub use folder::Agreements;
pub use periods::Periods;
pub use share::Share;
pub use terms::{Accreditation, Licence, Organisation, Terms};

/// What a partner's users may do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Agreement {
    /// Whose it is: the name of its file.
    pub partner: Name,
    /// What the partner may use numbers for, one word or phrase each.
    pub purposes: Vec<String>,
    /// Of which products it may read released tables.
    pub products: Vec<String>,
    /// Whether its analysts may ask charged questions.
    pub questions: bool,
    /// Codes of the places that it may see; all places when there is none.
    pub areas: Vec<String>,
    /// Of which months.
    pub periods: Periods,
    /// How much of a month's reserve its questions may spend.
    pub share: Share,
    /// The last day on which it holds.
    pub expires: Date,
    /// Whether the partner is a public authority or a law-enforcement body; such a partner never asks
    /// charged questions.
    pub authority: bool,
    /// What is recorded about the partner.
    pub terms: Terms,
    /// The agreements of those who pass numbers on to it, its own seller first.
    pub chain: Vec<Self>,
    /// Its file, as it was read.
    pub text: String,
}

/// What somebody is about to do.
#[derive(Clone, Copy, Debug, Default)]
pub struct Use<'a> {
    /// What for, as declared.
    pub purpose: &'a str,
    /// The products whose released tables are read.
    pub products: &'a [&'a str],
    /// Whether a charged question is asked.
    pub question: bool,
    /// The months that are read, e.g. `2026-10`.
    pub periods: &'a [&'a str],
}

impl Agreement {
    /// The digest of its file, in hexadecimal.
    #[must_use]
    pub fn digest(&self) -> String {
        blake3::hash(self.text.as_bytes()).to_hex().to_string()
    }

    /// This agreement, and then those of its sellers.
    pub fn with_chain(&self) -> impl DoubleEndedIterator<Item = &Self> {
        std::iter::once(self).chain(&self.chain)
    }

    /// Refuses what this agreement does not name.
    ///
    /// # Errors
    /// `A07`: what was asked, what is agreed, what to do.
    pub fn check(&self, wanted: &Use<'_>, today: Date) -> Result<()> {
        self.with_chain().try_for_each(|it| it.check_expiry(today))?;
        // What was published is read for whatever the agreement is for; a question is for something.
        if wanted.question || !wanted.purpose.is_empty() {
            self.check_purpose(wanted.purpose)?;
        }
        wanted.products.iter().try_for_each(|it| self.check_product(it))?;
        if wanted.question {
            self.check_question()?;
        }
        wanted.periods.iter().try_for_each(|it| self.check_period(it))
    }

    /// Refuses a question that reads a kind of data which this agreement does not name.
    ///
    /// # Errors
    /// `A07` in that case.
    pub fn check_data(&self, read: &[DataKind]) -> Result<()> {
        let agreed = self.data_kinds();
        let Some(kind) = read.iter().find(|kind| !agreed.contains(*kind)) else { return Ok(()) };
        Err(self
            .refusal(&format!("does not include questions about {kind}"))
            .allowed(format!("questions about {}", DataKind::listed(&agreed)))
            .remedy(format!("use other views, or ask the operator to add {kind} to `ask_about`")))
    }

    fn check_expiry(&self, today: Date) -> Result<()> {
        if let Some(it) = self.terms.accreditation.as_ref().filter(|it| it.expires < today) {
            return Err(self
                .refusal(&format!("rests on an accreditation that has expired: today is {today}"))
                .allowed(format!("use until {}", it.expires))
                .remedy("renew the accreditation, and tell the operator"));
        }
        if today <= self.expires {
            return Ok(());
        }
        Err(self
            .refusal(&format!("has expired: today is {today}"))
            .allowed(format!("use until {}", self.expires))
            .remedy("ask the operator to renew it"))
    }

    fn check_purpose(&self, purpose: &str) -> Result<()> {
        if self.purposes.iter().any(|it| it == purpose) {
            return Ok(());
        }
        let what = match purpose {
            "" => "requires a purpose, and none was declared".to_owned(),
            _ => format!("does not include the purpose {}", excerpt(purpose)),
        };
        Err(self
            .refusal(&what)
            .allowed(format!("the purposes {}", list(&self.purposes)))
            .remedy("declare one of these"))
    }

    fn check_product(&self, product: &str) -> Result<()> {
        if self.products.iter().any(|it| it == product) {
            return Ok(());
        }
        let allowed = match self.products.as_slice() {
            [] => "no released tables".to_owned(),
            products => format!("released tables of {}", list(products)),
        };
        Err(self
            .refusal(&format!("does not include the product {}", excerpt(product)))
            .allowed(allowed)
            .remedy("use other tables, or ask the operator to add the product"))
    }

    fn check_question(&self) -> Result<()> {
        if self.questions && !self.authority {
            return Ok(());
        }
        let remedy = if self.authority {
            "use released tables; public authorities cannot ask charged questions"
        } else {
            "use released tables, or ask the operator to add questions"
        };
        Err(self
            .refusal("does not include charged questions")
            .allowed("reading released tables")
            .remedy(remedy))
    }

    fn check_period(&self, period: &str) -> Result<()> {
        if self.periods.contains(period) {
            return Ok(());
        }
        Err(self
            .refusal(&format!("does not cover the month {}", excerpt(period)))
            .allowed(self.periods.to_string())
            .remedy("use other months, or ask the operator to extend it"))
    }

    fn refusal(&self, what: &str) -> AccessError {
        AccessError::policy(Code::A07, format!("the agreement of {} {what}", self.partner))
    }
}

fn list(words: &[String]) -> String {
    words.join(", ")
}

#[cfg(test)]
mod tests;
