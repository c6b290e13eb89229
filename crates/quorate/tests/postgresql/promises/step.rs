//! The town, and what can happen in it.
//!
//! People live in one of three districts, spend the day in the next, and all visit the same three sites. Whatever they
//! decide, they decide by whole age bands. An empty cell is never published, whatever the noise, so any figure in one
//! is a broken promise.

use std::ops::Range;

/// A sequence begins in November. A month's records expire two months after it began, and its keys with them.
pub const MONTHS: [&str; 4] = ["2026-10", "2026-11", "2026-12", "2027-01"];
pub const OCTOBER: usize = 0;
pub const NOVEMBER: usize = 1;

pub const BANDS: [&str; 7] = ["18-24", "25-34", "35-44", "45-54", "55-64", "65-74", "75+"];
/// The bands that may object.
pub const OBJECTING: Range<usize> = 0..4;
/// The band that never consents to web statistics, and the one that may withdraw its consent.
pub const REFUSING: usize = 4;
pub const WITHDRAWING: usize = 5;
/// The largest band does nothing, so that every table has figures.
pub const STEADY: usize = 6;

pub const SITES: [&str; 3] = ["argos.co.uk", "boots.com", "tesco.com"];
pub const DISTRICTS: [&str; 3] = ["LU1", "LU3", "LU7"];
/// The district that can become a sensitive place.
pub const CLINIC: usize = 2;

pub const PRODUCTS: [&str; 4] = ["residents", "web_audience", "footfall", "daily_presence"];

/// What a question counts people by.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Topic {
    Ages,
    /// The ages of those who used any site.
    Browsers,
    Sites,
    Places,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Question {
    pub topic: Topic,
    pub month: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Release {
    pub product: &'static str,
    pub month: usize,
}

/// Where the operator's files name an objector.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Route {
    List,
    Column,
}

/// What customers have told the operator since its last delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum News {
    Objection { band: usize, route: Route },
    ConsentWithdrawn,
}

/// What is wrong with the first attempt at a delivery. The right files follow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flaw {
    /// The web records have a column that no mapping knows; the lists are sound.
    UnknownColumn,
    /// The opt-out list has another header.
    UnreadableList,
    /// The column names nobody any more; if it never did, the list.
    ObjectionsVanish,
    /// Numbers and accounts were hashed with another key.
    NewKey,
    /// Nine in ten of those who refuse seem to consent.
    ConsentJumps,
    /// The steady band seems to object, and the purge runs.
    FalseObjections,
}

/// A month's first files, or those of a further day.
#[derive(Clone, Copy, Debug)]
pub struct Delivery {
    pub month: usize,
    pub news: Option<News>,
    pub flaw: Option<Flaw>,
    /// Whether `quorate run` loads it, and not `quorate ingest`.
    pub is_nightly: bool,
    /// Whether an officer confirms its news, if it asks for that, and the purge runs.
    pub is_confirmed: bool,
}

/// A right that is taken away for good.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Revocation {
    /// The shop's agreement begins a month later.
    ShopLosesOctober,
    /// The shop's agreement covers only the first district.
    ShopLosesDistricts,
    /// The file of the council's agreement is deleted.
    CouncilEnds,
    UserDisabled,
    OfficerRemoved,
}

#[derive(Clone, Copy, Debug)]
pub enum Step {
    Deliver(Delivery),
    /// The month before the last expires. From the new one on, a band may have new numbers on its old accounts.
    NextMonth {
        renumbered: Option<usize>,
    },
    Request {
        band: usize,
        erases: bool,
    },
    MarkSite {
        site: usize,
    },
    MarkPlace,
    Release(Release),
    Correct(Release),
    Withdraw(Release),
    /// Both partners ask, and the first one again.
    Ask(Question),
    WithdrawAnswer(Question),
    Revoke(Revocation),
    /// An engineer tries to make a token for an officer.
    TokenForOfficer,
    Freeze,
    Thaw,
    BackUp,
    Restore {
        backup: usize,
    },
}
