//! Freshness of objections: their source must be at most a day old.
//!
//! Every file of class `opt_out`, and every customer record, says who objects as of when it was written. Rows of people
//! are loaded only while the newest is 24 hours old or younger. Rows whose ids have no customer record (public data) do
//! not belong to customers and need none. Source: inputs §4; PECR regulation 14(4).

use error::Code;
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp};

use crate::record::schema::Class;
use crate::sources::discovery::SourceFile;
use crate::store::name_dates::dates;
use error::{Error, Result};

/// The maximum age of the newest source of objections.
const AGE_MAX: SignedDuration = SignedDuration::from_hours(24);

/// When the newest source among `files` that says who objects was written, or `before` if later.
#[must_use]
pub fn as_of(files: &[SourceFile], before: Option<Timestamp>) -> Option<Timestamp> {
    // A constant for all rows is not anybody's answer.
    let says = |it: &&SourceFile| match it.mapping.class {
        Class::OptOut => true,
        Class::Customers => it.mapping.columns.contains_key("opt_out"),
        _ => false,
    };
    files.iter().filter(says).map(|it| it.modified).chain(before).max()
}

/// Lists of objections that were written in the last 24 hours, and whose names have an older date: copying a file
/// renews its time.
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

/// Accepts `new` files only while the source of objections is fresh.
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
