//! The macro that turns a table of the model into a type.

/// Makes an enum from lines `Variant = number, "name", facts;`.
///
/// The order of the lines is that of `ALL`. The numbers give the order of `Ord`, and both are part of the hashes of plans.
/// A `#[cfg(…)]` below the comment of a line applies to all that is made from it.
macro_rules! declare {
    ($(#[$about:meta])* $kind:ident: $type:ty { $($(#[doc = $doc:literal])* $(#[cfg($gate:meta)])? $variant:ident = $number:literal, $name:literal, $facts:expr;)* }) => {
        $(#[$about])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize, serde::Deserialize)]
        #[cfg_attr(feature = "additions", non_exhaustive)]
        pub enum $kind {
            $($(#[doc = $doc])* $(#[cfg($gate)])? #[serde(rename = $name)] $variant = $number,)*
        }

        impl $kind {
            /// All, in the order in which hashes, files and catalogs name them.
            pub const ALL: [Self; [$($(#[cfg($gate)])? $name),*].len()] = [$($(#[cfg($gate)])? Self::$variant),*];

            /// The name in files, plans and SQL.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self { $($(#[cfg($gate)])? Self::$variant => $name,)* }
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
                match self { $($(#[cfg($gate)])? Self::$variant => $number,)* }
            }

            /// What is declared of it.
            #[inline]
            #[must_use]
            pub const fn facts(self) -> &'static $type {
                match self { $($(#[cfg($gate)])? Self::$variant => &const { $facts },)* }
            }
        }

        $($(#[cfg($gate)])? const _: () = assert!($number < $kind::ALL.len(), "take the next free number");)*
    };
}

pub(super) use declare;

#[cfg(test)]
mod tests {
    declare! {
        /// A table with a line that this build has, and one that it lacks.
        Colour: char {
            /// Released.
            Red = 0, "red", 'r';
            /// Added, and off.
            #[cfg(not(test))]
            Green = 2, "green", 'g';
            /// Added, and on.
            #[cfg(test)]
            Blue = 1, "blue", 'b';
        }
    }

    #[test]
    fn a_line_under_a_condition_is_declared_whole_or_not_at_all() {
        // This match is exhaustive without the line that is off.
        let number = |colour| match colour {
            Colour::Red => 0,
            Colour::Blue => 1,
        };
        assert_eq!(Colour::ALL.map(Colour::number), Colour::ALL.map(number));
        assert_eq!(Colour::named("blue").map(Colour::facts), Some(&'b'));
        assert_eq!(Colour::named("green"), None);
        assert!(serde_json::from_str::<Colour>("\"green\"").is_err());
    }
}
