//! Who objects must have been asked today: the age of what says so.
//!
//! Every file of class `opt_out`, and every customer record, says who objects as of when it was
//! written. Rows of people are taken only while the newest is 24 hours old or younger. Rows whose ids
//! have no customer record (public data) are not of customers and need none.
//! Source: inputs §4; PECR regulation 14(4).

use error::Code;
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp};

use crate::name_dates::dates;
use crate::schema::Class;
use crate::source::SourceFile;
use error::{Error, Result};

/// How old the newest word about objections may be.
const AGE_MAX: SignedDuration = SignedDuration::from_hours(24);

/// When the newest source among `files` that says who objects was written, or `before` if later.
#[must_use]
pub fn as_of(files: &[SourceFile], before: Option<Timestamp>) -> Option<Timestamp> {
    // A value that all rows have was not asked of anybody.
    let says = |it: &&SourceFile| match it.mapping.class {
        Class::OptOut => true,
        Class::Customers => it.mapping.columns.contains_key("opt_out"),
        _ => false,
    };
    files.iter().filter(says).map(|it| it.modified).chain(before).max()
}

/// Lists of objections that were written in the last 24 hours, and whose names say an older day: a copy is as new as its making.
pub fn named_of_old(files: &[SourceFile], now: Timestamp) -> impl Iterator<Item = String> + '_ {
    let lists = files.iter().filter(|it| it.mapping.class == Class::OptOut);
    lists.filter_map(move |file| {
        let named = dates(&file.label).into_iter().max()?;
        let ended = TimeZone::UTC.to_ambiguous_timestamp(named.tomorrow().ok()?.into()).compatible().ok()?;
        let is_new = now.duration_since(file.modified) <= AGE_MAX;
        let days = now.duration_since(ended).as_hours() / 24;
        (is_new && days > 1).then(|| {
            format!(
                "{}: its name has the date {named}, {days} days ago, although it was written today; if the list is \
                 that old, people who objected since then are counted",
                file.label
            )
        })
    })
}

/// Lets `new` files in only while the word about objections is fresh.
///
/// # Errors
/// `I51` when there is none, or it is more than 24 hours old.
pub fn check_fresh(new: &[SourceFile], as_of: Option<Timestamp>, now: Timestamp) -> Result<()> {
    let of_customers =
        |it: &&SourceFile| it.mapping.class.is_of_days() && !it.mapping.people_from_rows;
    let Some(first) = new.iter().find(of_customers) else { return Ok(()) };
    let what = match as_of {
        None => "there is no list of objections".to_owned(),
        Some(then) if now.duration_since(then) > AGE_MAX => {
            let hours = now.duration_since(then).as_hours();
            format!("the newest list of objections is {hours} hours old")
        }
        Some(_) => return Ok(()),
    };
    Err(Error::input(Code::I51, what)
        .at(first.path.display())
        .allowed("a file of class \"opt_out\" or a customer record, written in the last 24 hours")
        .remedy("deliver today's list of objections with this batch, even if it is empty"))
}
