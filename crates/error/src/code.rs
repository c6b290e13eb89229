//! Every code that an error can have. docs/errors.md explains each, and a test checks that it does.
//!
//! The list is released, so it gains none: errors grow by their reasons (`reason.rs`).

use std::fmt;

macro_rules! codes {
    ($($code:ident)*) => {
        /// The stable name of an error's cause: a letter for the family, and two digits.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Code {
            $(#[doc = concat!("`", stringify!($code), "` in docs/errors.md.")] $code,)*
        }

        impl Code {
            /// All codes, in ascending order.
            pub const ALL: &[Self] = &[$(Self::$code),*];

            /// The code as it is printed, e.g. `I03`.
            #[must_use]
            pub const fn as_str(self) -> &'static str {
                match self {
                    $(Self::$code => stringify!($code),)*
                }
            }
        }
    };
}

codes! {
    A01 A02 A03 A04 A05 A06 A07 A08 A09
    B01 B02 B03 B04 B05 B06 B07
    C01 C02 C03 C04
    F01 F02 F03 F04 F05 F06 F07 F08 F09 F10 F11 F12 F13 F14 F15 F16 F17 F18 F19 F20
    F21 F22 F23 F24 F25 F28
    G00
    I01 I10 I11 I20 I21 I22 I23 I24 I25 I26 I27 I30 I31 I32 I33 I34 I35 I36 I40 I41
    I42 I43 I44 I45 I46 I47 I48 I49 I50 I51 I52 I53 I54 I55 I57 I58 I59 I60 I61 I62
    I63 I64 I65 I67 I68 I69 I70 I80 I81 I82 I83 I84 I85 I86 I87 I88
    I90 I91 I95 I96
    L01 L05 L06 L07 L10 L11 L12 L13 L14 L15 L16 L17 L18 L19 L20
    M01 M02
    P01 P02 P03 P04 P05 P06 P07 P08 P09 P10 P11 P12 P13 P14 P15 P16 P17 P30
    P40 P41
    Q01 Q02 Q03 Q04 Q05 Q06 Q07 Q08 Q09 Q10 Q11 Q12 Q13 Q14 Q15 Q16
    T01 T02 T03 T04 T05 T06 T07 T08 T09 T10 T11
    U01 U02 U03
    W01 W02 W03 W04 W05
}

impl fmt::Display for Code {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.pad(self.as_str())
    }
}

impl PartialEq<&str> for Code {
    fn eq(&self, printed: &&str) -> bool {
        self.as_str() == *printed
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_manual_explains_every_code() {
        let rows =
            include_str!("../../../docs/errors.md").lines().filter_map(|it| it.split('|').nth(1));
        let ranges: Vec<(&str, &str)> = rows
            .flat_map(|it| it.split(',').map(str::trim))
            .map(|it| it.split_once(" to ").unwrap_or((it, it)))
            .collect();
        for code in Code::ALL.iter().map(|it| it.as_str()) {
            assert!(ranges.iter().any(|it| (it.0..=it.1).contains(&code)), "{code}");
        }
    }
}
