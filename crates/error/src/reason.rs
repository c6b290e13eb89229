//! The cases of a code that a program may want to treat differently. docs/errors.md explains each, and a test checks that it does.
//!
//! The list of codes is released, and so cannot grow. A new kind of error takes the nearest code, and a line here.

use std::fmt;

macro_rules! reasons {
    ($($(#[$doc:meta])* $reason:ident = $name:literal;)*) => {
        /// Why an error occurred, where its code has several causes.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        #[non_exhaustive]
        pub enum Reason {
            $($(#[$doc])* $reason,)*
        }

        impl Reason {
            const ALL: &[Self] = &[$(Self::$reason),*];

            /// Its stable name in JSON and on the wires, e.g. `not_loaded`.
            #[must_use]
            pub const fn as_str(self) -> &'static str {
                match self {
                    $(Self::$reason => $name,)*
                }
            }
        }
    };
}

reasons! {
    /// `P14`: a held release was counted before the sensitive places or sites changed.
    CountedBeforeMarking = "counted_before_marking";
    /// `Q16`: none of the question's days is loaded. It may be answered after the next load.
    NotLoaded = "not_loaded";
    /// `Q16`: days were loaded, or a zone was removed, while the question waited. It can be asked again at once.
    ChangedWhileWaiting = "changed_while_waiting";
    /// `Q16`: a month has another list of sites than the question needs.
    OtherListOfSites = "other_list_of_sites";
    /// `Q16`: no group is expected to be large enough to be published.
    GroupsTooSmall = "groups_too_small";
}

impl Reason {
    /// The one of that name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|reason| reason.as_str() == name)
    }
}

impl fmt::Display for Reason {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.pad(self.as_str())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_reason_has_a_name_of_its_own_that_the_manual_explains() {
        let manual = include_str!("../../../docs/errors.md");
        for reason in Reason::ALL {
            assert_eq!(Reason::named(reason.as_str()), Some(*reason));
            assert!(manual.contains(&format!("| `{reason}` |")), "{reason}");
        }
    }
}
