//! The file format of an agreement. Unknown keys are refused, and a key is required if its absence would give a partner
//! more than was meant.
//!
//! ```toml
//! purposes = ["retail planning"]
//! products = ["residents", "web_audience"]
//! questions = true
//! ask_about = ["location"]   # all kinds of data when it is left out
//! areas = []                 # all
//! periods = { from = "2026-10", to = "2027-09" }
//! share = "0.25"             # of each month's reserve; none when it is left out
//! expires = 2027-12-31
//! authority = false          # when it is left out; `kind = "government"` must state it
//! ```
//!
//! The keys of [`Terms`] are optional, and so are `adds_clients` and `client`.

use std::collections::BTreeSet;

use error::Code;
use jiff::civil::Date;
use serde::{Deserialize, Deserializer};

use super::terms::date;
use super::{Accreditation, Agreement, DataKind, Licence, Organisation, Periods, Share, Terms};
use crate::error::{AccessError, Result};
use crate::name::{Name, excerpt};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    purposes: Vec<String>,
    products: Vec<String>,
    questions: bool,
    ask_about: Option<Vec<DataKind>>,
    areas: Vec<String>,
    periods: Months,
    #[serde(default)]
    share: Share,
    #[serde(deserialize_with = "date")]
    expires: Date,
    authority: Option<bool>,
    kind: Option<Organisation>,
    contact: Option<String>,
    identification: Option<String>,
    licence: Option<Licence>,
    #[serde(default)]
    resale: Vec<String>,
    under: Option<String>,
    #[serde(default)]
    adds_clients: bool,
    client: Option<String>,
    accreditation: Option<Accreditation>,
    #[serde(default, deserialize_with = "date_if_any")]
    twin_evaluated: Option<Date>,
}

impl File {
    fn terms(&self) -> Result<Terms> {
        let licence = self.licence.iter().flat_map(|it| [it.name.clone(), it.url.clone()]);
        check_list("licence", &licence.collect::<Vec<_>>())?;
        check_list("client", self.client.as_slice())?;
        if self.client.is_some() && self.under.is_none() {
            return Err(AccessError::input(Code::A06, "a `client` has no seller")
                .remedy("name the seller in `under`, or remove `client`"));
        }
        if self.adds_clients && (self.authority == Some(true) || self.client.is_some()) {
            return Err(AccessError::input(
                Code::A06,
                "`adds_clients` is true for a public authority or a client",
            )
            .remedy("remove it; they pass nothing on"));
        }
        check_list("contact", self.contact.as_slice())?;
        check_list("identification", self.identification.as_slice())?;
        let accredited =
            self.accreditation.iter().flat_map(|it| [Some(it.id.clone()), it.project.clone()]);
        check_list("accreditation", &accredited.flatten().collect::<Vec<_>>())?;
        let name = |it: &String| {
            Name::new(it).map_err(|cause| {
                AccessError::input(Code::A06, cause.what).allowed("the name of an agreement")
            })
        };
        Ok(Terms {
            kind: self.kind,
            contact: self.contact.clone(),
            identification: self.identification.clone(),
            licence: self.licence.clone(),
            resale: self.resale.iter().map(name).collect::<Result<_>>()?,
            under: self.under.as_ref().map(name).transpose()?,
            accreditation: self.accreditation.clone(),
            twin_evaluated: self.twin_evaluated,
        })
    }
}

impl Agreement {
    /// Another version of it, without its sellers'; `None` if that text is invalid.
    #[doc(hidden)]
    #[must_use]
    pub fn with_text(&self, text: &str) -> Option<Self> {
        parse(&self.partner, text).ok()
    }

    /// Whether its partner may propose clients to the officers.
    #[must_use]
    pub fn adds_clients(&self) -> bool {
        toml::from_str::<File>(&self.text).is_ok_and(|file| file.adds_clients)
    }

    /// The kinds of data that its partner may ask about; none if it has no questions.
    #[must_use]
    pub fn asks_about(&self) -> BTreeSet<DataKind> {
        if self.questions { self.data_kinds() } else { BTreeSet::new() }
    }

    /// The kinds that `ask_about` names, or all without that key.
    pub(super) fn data_kinds(&self) -> BTreeSet<DataKind> {
        let named = toml::from_str::<File>(&self.text).ok().and_then(|file| file.ask_about);
        let named = named.unwrap_or_else(|| DataKind::ALL.into());
        named.into_iter().chain([DataKind::Customers]).collect()
    }

    /// The same agreement with its questions limited to some kinds of data. It must come from a [`super::Draft`], whose
    /// text has no tables.
    ///
    /// # Errors
    /// `A06` when it has such a limit already.
    #[doc(hidden)]
    pub fn asking_about(&self, kinds: &[DataKind]) -> Result<Self> {
        let words: Vec<&str> = kinds.iter().map(|kind| kind.word()).collect();
        parse(&self.partner, &format!("{}ask_about = {}\n", self.text, toml::Value::from(words)))
    }

    /// What its seller calls it, if it is a client that the seller added.
    #[must_use]
    pub fn client_title(&self) -> Option<String> {
        self.terms.under.as_ref()?;
        toml::from_str::<File>(&self.text).ok()?.client
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Months {
    from: String,
    to: Option<String>,
}

/// Reads and checks the agreement of `partner`.
///
/// # Errors
/// `A06` when the text is not a valid agreement, with the line number if it is known.
pub(super) fn parse(partner: &Name, text: &str) -> Result<Agreement> {
    let file: File = toml::from_str(text).map_err(|cause| {
        // A key that the whole file lacks has no line.
        if cause.message().starts_with("missing field") && cause.span().is_none_or(|it| it.start == 0)
        {
            let what = format!("the agreement cannot be read: {}", cause.message());
            return AccessError::input(Code::A06, what)
                .allowed("purposes, products, questions, areas, periods = { from = \"2026-10\" } and expires, all of them")
                .remedy("add that key, above the first [table]");
        }
        let what = format!("the agreement cannot be read: {}", cause.to_string().trim_end());
        AccessError::input(Code::A06, what).remedy("correct the line")
    })?;
    let terms = file.terms()?;
    let File { purposes, products, questions, areas, periods, share, expires, authority, .. } =
        file;
    check_list("purposes", &purposes)?;
    check_list("products", &products)?;
    check_list("areas", &areas)?;
    if purposes.is_empty() {
        return Err(AccessError::input(Code::A06, "`purposes` is empty")
            .allowed("one purpose or more, each a word or phrase")
            .remedy("state what the partner may use the numbers for"));
    }
    if authority.is_none() && terms.kind == Some(Organisation::Government) {
        return Err(AccessError::input(Code::A06, "`authority` is missing for a government body")
            .allowed("true for the police and others who investigate or decide about individuals; else false")
            .remedy("state it; a public authority reads coarse, approved tables only"));
    }
    let authority = authority.unwrap_or_default();
    if authority && questions {
        return Err(AccessError::input(Code::A06, "`questions` is true for an authority")
            .allowed("`questions = false` where `authority = true`")
            .remedy("remove the questions; a public authority reads released tables only"));
    }
    let (partner, periods) = (partner.clone(), Periods::new(periods.from, periods.to)?);
    Ok(Agreement {
        partner,
        purposes,
        products,
        questions,
        areas,
        periods,
        share,
        expires,
        authority,
        terms,
        chain: Vec::new(),
        text: text.to_owned(),
    })
}

fn check_list(key: &str, texts: &[String]) -> Result<()> {
    let plain = |it: &str| !it.is_empty() && it.trim() == it && !it.contains(char::is_control);
    match texts.iter().find(|it| !plain(it)) {
        None => Ok(()),
        Some(text) => {
            Err(AccessError::input(Code::A06, format!("`{key}` holds {}", excerpt(text)))
                .allowed("text on one line, without leading or trailing spaces"))
        }
    }
}

fn date_if_any<'de, D: Deserializer<'de>>(from: D) -> Result<Option<Date>, D::Error> {
    date(from).map(Some)
}
