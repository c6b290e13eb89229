//! How `Dimension`, `Measure`, `View` and `Level` grow, although programs may match them exhaustively.
//!
//! A new variant stands under `#[cfg(feature = "additions")]`. A program that does not ask for this feature has the enums
//! as they were released; one that does has them `non_exhaustive`, with all variants. No library asks for it.
//!
//! Open successors of the enums would not do: 50 released types hold one of them in a public field or variant, and each
//! would need a successor too, as would the 500 functions and constants that name these.
//!
//! Other crates use the macros below in place of features of their own, which could disagree with this one.

/// Keeps its statements or items only in a build with additions. Code that names an added variant stands in it.
#[cfg(feature = "additions")]
#[doc(hidden)]
#[macro_export]
macro_rules! with_additions {
    ($($code:tt)*) => { $($code)* };
}

/// Keeps its statements or items only in a build with additions. Code that names an added variant stands in it.
#[cfg(not(feature = "additions"))]
#[doc(hidden)]
#[macro_export]
macro_rules! with_additions {
    ($($code:tt)*) => {};
}

/// Keeps its statements or items only in a build with the released enums.
#[cfg(feature = "additions")]
#[doc(hidden)]
#[macro_export]
macro_rules! without_additions {
    ($($code:tt)*) => {};
}

/// Keeps its statements or items only in a build with the released enums.
#[cfg(not(feature = "additions"))]
#[doc(hidden)]
#[macro_export]
macro_rules! without_additions {
    ($($code:tt)*) => { $($code)* };
}

#[doc(hidden)]
impl crate::model::Dimension {
    /// The dimension of owners, if this build has it.
    pub const OWNER: Option<Self> =
        cfg_select! { feature = "additions" => Some(Self::Owner), _ => None };

    /// The same for the second site of a pair.
    pub const ALSO_SITE: Option<Self> =
        cfg_select! { feature = "additions" => Some(Self::AlsoSite), _ => None };

    /// The same for the nights of a journey.
    pub const LENGTH_OF_STAY: Option<Self> =
        cfg_select! { feature = "additions" => Some(Self::LengthOfStay), _ => None };

    /// The same for the day of the week.
    pub const DAY_OF_WEEK: Option<Self> =
        cfg_select! { feature = "additions" => Some(Self::DayOfWeek), _ => None };

    /// Whether it is the day of the week.
    #[must_use]
    pub const fn is_day_of_week(self) -> bool {
        cfg_select! { feature = "additions" => matches!(self, Self::DayOfWeek), _ => false }
    }

    /// Whatever has an audience: a site, or a group of them.
    pub const AUDIENCES: &[Self] = &[
        Self::Site,
        Self::Category,
        Self::Brand,
        #[cfg(feature = "additions")]
        Self::Owner,
        Self::List,
    ];
}

#[doc(hidden)]
impl crate::model::View {
    /// Whether it is the view `journey`, which has the journeys within the country too.
    #[must_use]
    pub const fn has_domestic_journeys(self) -> bool {
        cfg_select! { feature = "additions" => matches!(self, Self::Journey), _ => false }
    }

    /// Whether it is the view `night_away`.
    #[must_use]
    pub const fn is_of_nights_away(self) -> bool {
        cfg_select! { feature = "additions" => matches!(self, Self::NightAway), _ => false }
    }
}
