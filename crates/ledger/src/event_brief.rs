//! How officers' approvals name the brief of an event. The name is public, and never says which authority reads the brief.

use std::fmt;

/// What an officer approves about a brief.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum BriefAct {
    /// That the event is measured; the digest is the request's.
    Request,
    /// That the authority reads it; the digest is of the request and the figures.
    Release,
    /// That it reads it no more; the digest is the release's.
    Withdrawal,
}

impl BriefAct {
    const fn words(self) -> &'static str {
        match self {
            Self::Request => "a public authority's request for the event brief of ",
            Self::Release => "the release to a public authority of the event brief of ",
            Self::Withdrawal => "the withdrawal of the event brief of ",
        }
    }

    /// The name of this approval for the event of a day at a venue.
    #[must_use]
    pub fn name(self, day: impl fmt::Display, venue: &str) -> String {
        format!("{}{day} at {venue}", self.words())
    }
}

/// The parts of such a name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct BriefName<'text> {
    /// What was approved.
    pub act: BriefAct,
    /// The day of the event.
    pub day: &'text str,
    /// The venue, as the policy lists it.
    pub venue: &'text str,
}

impl<'text> BriefName<'text> {
    /// Reads what [`BriefAct::name`] wrote; `None` for the name of any other approval.
    #[must_use]
    pub fn parse(name: &'text str) -> Option<Self> {
        [BriefAct::Request, BriefAct::Release, BriefAct::Withdrawal].into_iter().find_map(|act| {
            let (day, venue) = name.strip_prefix(act.words())?.split_once(" at ")?;
            Some(Self { act, day, venue })
        })
    }
}
