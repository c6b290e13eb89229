//! All that may move an estimate away from its published figure, in the order in which it is applied.
//!
//! None has a fitted constant: each follows from what the release measured, from other published figures, or from a
//! bound. An estimate names those that it got, and a sum or a quotient those of its parts.

use serde::Serialize;

/// One reason why an estimate differs from the published figure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Correction {
    /// See `legacy`.
    EarlierMethod,
    /// See `publication::uncertainty`.
    UnseenPeople,
    /// See `publication::first_days`.
    FirstDays,
    /// See `unknown_age`.
    UnknownAge,
    /// See `estimator::crowds_next_door`.
    CrowdNextDoor,
    /// See `estimator::silent_crowds`.
    SilentCrowd,
    /// See `estimator::visitors`.
    ShareOfFootfall,
    /// See [`crate::Estimate::sum`].
    SmallParts,
    /// See `estimator::wholes`.
    PartAndWhole,
}

impl Correction {
    /// In their order.
    pub const ALL: [Self; 9] = [
        Self::EarlierMethod,
        Self::UnseenPeople,
        Self::FirstDays,
        Self::UnknownAge,
        Self::CrowdNextDoor,
        Self::SilentCrowd,
        Self::ShareOfFootfall,
        Self::SmallParts,
        Self::PartAndWhole,
    ];

    /// What it does, for a reader of an answer.
    #[must_use]
    pub const fn reason(self) -> &'static str {
        match self {
            Self::EarlierMethod => {
                "the release is of an earlier method, and keeps its fitted corrections"
            }
            Self::UnseenPeople => {
                "people whom no event shows are added, by the measured share of unseen trips"
            }
            Self::FirstDays => {
                "phones that had made no event yet in the month's first days are added"
            }
            Self::UnknownAge => "customers of unknown age, whom the tables leave out, are added",
            Self::CrowdNextDoor => {
                "a crowd next door, which the place's masts served too, is taken out"
            }
            Self::SilentCrowd => "the part of a crowd whose phones were silent is added",
            Self::ShareOfFootfall => {
                "people who were seen are scaled to the visitors of the place's footfall"
            }
            Self::SmallParts => "parts that are too small to publish are imputed",
            Self::PartAndWhole => {
                "a part exceeded its whole, so the less certain of the two is moved to the other"
            }
        }
    }
}

/// A set of corrections.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Corrections([bool; Correction::ALL.len()]);

impl Corrections {
    pub const NONE: Self = Self([false; Correction::ALL.len()]);

    pub fn of(correction: Correction) -> Self {
        Self(Correction::ALL.map(|other| other == correction))
    }

    pub fn union(self, other: Self) -> Self {
        Self(std::array::from_fn(|position| self.0[position] || other.0[position]))
    }

    pub fn list(self) -> Vec<Correction> {
        let members = Correction::ALL.into_iter().zip(self.0);
        members.filter_map(|(correction, is_member)| is_member.then_some(correction)).collect()
    }
}
