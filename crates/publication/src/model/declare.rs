//! The macro that turns a table of the model into a type.

/// Makes an enum from lines `Variant = number, "name", facts;`.
///
/// The order of the lines is that of `ALL`. The numbers give the order of `Ord`, and both are part of the hashes of plans.
macro_rules! declare {
    ($(#[$about:meta])* $kind:ident: $type:ty { $($(#[$doc:meta])* $variant:ident = $number:literal, $name:literal, $facts:expr;)* }) => {
        $(#[$about])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize, serde::Deserialize)]
        pub enum $kind {
            $($(#[$doc])* #[serde(rename = $name)] $variant = $number,)*
        }

        impl $kind {
            /// All, in the order in which hashes, files and catalogs name them.
            pub const ALL: [Self; [$($name),*].len()] = [$(Self::$variant),*];

            /// The name in files, plans and SQL.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self { $(Self::$variant => $name,)* }
            }

            /// The one of that name.
            #[must_use]
            pub fn named(name: &str) -> Option<Self> {
                Self::ALL.into_iter().find(|it| it.name() == name)
            }

            /// Its number, below the length of [`Self::ALL`].
            #[inline]
            #[must_use]
            pub const fn number(self) -> usize {
                match self { $(Self::$variant => $number,)* }
            }

            /// What is declared of it.
            #[inline]
            #[must_use]
            pub const fn facts(self) -> &'static $type {
                match self { $(Self::$variant => &const { $facts },)* }
            }
        }

        const _: () = assert!($($number < $kind::ALL.len())&&*, "take the next free number");
    };
}

pub(super) use declare;
