//! The released interface of `error`. Generated; never edit it.

use crate::{any, typed};

use error::Code as _;
const _: () = {
    fn matches(it: &error::Code) {
        match it {
            error::Code::A01 => {}
            error::Code::A02 => {}
            error::Code::A03 => {}
            error::Code::A04 => {}
            error::Code::A05 => {}
            error::Code::A06 => {}
            error::Code::A07 => {}
            error::Code::A08 => {}
            error::Code::A09 => {}
            error::Code::B01 => {}
            error::Code::B02 => {}
            error::Code::B03 => {}
            error::Code::B04 => {}
            error::Code::B05 => {}
            error::Code::B06 => {}
            error::Code::B07 => {}
            error::Code::C01 => {}
            error::Code::C02 => {}
            error::Code::C03 => {}
            error::Code::C04 => {}
            error::Code::F01 => {}
            error::Code::F02 => {}
            error::Code::F03 => {}
            error::Code::F04 => {}
            error::Code::F05 => {}
            error::Code::F06 => {}
            error::Code::F07 => {}
            error::Code::F08 => {}
            error::Code::F09 => {}
            error::Code::F10 => {}
            error::Code::F11 => {}
            error::Code::F12 => {}
            error::Code::F13 => {}
            error::Code::F14 => {}
            error::Code::F15 => {}
            error::Code::F16 => {}
            error::Code::F17 => {}
            error::Code::F18 => {}
            error::Code::F19 => {}
            error::Code::F20 => {}
            error::Code::F21 => {}
            error::Code::F22 => {}
            error::Code::F23 => {}
            error::Code::F24 => {}
            error::Code::F25 => {}
            error::Code::F28 => {}
            error::Code::G00 => {}
            error::Code::I01 => {}
            error::Code::I10 => {}
            error::Code::I11 => {}
            error::Code::I20 => {}
            error::Code::I21 => {}
            error::Code::I22 => {}
            error::Code::I23 => {}
            error::Code::I24 => {}
            error::Code::I25 => {}
            error::Code::I26 => {}
            error::Code::I27 => {}
            error::Code::I30 => {}
            error::Code::I31 => {}
            error::Code::I32 => {}
            error::Code::I33 => {}
            error::Code::I34 => {}
            error::Code::I35 => {}
            error::Code::I36 => {}
            error::Code::I40 => {}
            error::Code::I41 => {}
            error::Code::I42 => {}
            error::Code::I43 => {}
            error::Code::I44 => {}
            error::Code::I45 => {}
            error::Code::I46 => {}
            error::Code::I47 => {}
            error::Code::I48 => {}
            error::Code::I49 => {}
            error::Code::I50 => {}
            error::Code::I51 => {}
            error::Code::I52 => {}
            error::Code::I53 => {}
            error::Code::I54 => {}
            error::Code::I55 => {}
            error::Code::I57 => {}
            error::Code::I58 => {}
            error::Code::I59 => {}
            error::Code::I60 => {}
            error::Code::I61 => {}
            error::Code::I62 => {}
            error::Code::I63 => {}
            error::Code::I64 => {}
            error::Code::I65 => {}
            error::Code::I67 => {}
            error::Code::I68 => {}
            error::Code::I69 => {}
            error::Code::I70 => {}
            error::Code::I80 => {}
            error::Code::I81 => {}
            error::Code::I82 => {}
            error::Code::I83 => {}
            error::Code::I84 => {}
            error::Code::I85 => {}
            error::Code::I86 => {}
            error::Code::I87 => {}
            error::Code::I88 => {}
            error::Code::I90 => {}
            error::Code::I91 => {}
            error::Code::I95 => {}
            error::Code::I96 => {}
            error::Code::L01 => {}
            error::Code::L05 => {}
            error::Code::L06 => {}
            error::Code::L07 => {}
            error::Code::L10 => {}
            error::Code::L11 => {}
            error::Code::L12 => {}
            error::Code::L13 => {}
            error::Code::L14 => {}
            error::Code::L15 => {}
            error::Code::L16 => {}
            error::Code::L17 => {}
            error::Code::L18 => {}
            error::Code::L19 => {}
            error::Code::L20 => {}
            error::Code::M01 => {}
            error::Code::M02 => {}
            error::Code::P01 => {}
            error::Code::P02 => {}
            error::Code::P03 => {}
            error::Code::P04 => {}
            error::Code::P05 => {}
            error::Code::P06 => {}
            error::Code::P07 => {}
            error::Code::P08 => {}
            error::Code::P09 => {}
            error::Code::P10 => {}
            error::Code::P11 => {}
            error::Code::P12 => {}
            error::Code::P13 => {}
            error::Code::P14 => {}
            error::Code::P15 => {}
            error::Code::P16 => {}
            error::Code::P17 => {}
            error::Code::P30 => {}
            error::Code::P40 => {}
            error::Code::P41 => {}
            error::Code::Q01 => {}
            error::Code::Q02 => {}
            error::Code::Q03 => {}
            error::Code::Q04 => {}
            error::Code::Q05 => {}
            error::Code::Q06 => {}
            error::Code::Q07 => {}
            error::Code::Q08 => {}
            error::Code::Q09 => {}
            error::Code::Q10 => {}
            error::Code::Q11 => {}
            error::Code::Q12 => {}
            error::Code::Q13 => {}
            error::Code::Q14 => {}
            error::Code::Q15 => {}
            error::Code::Q16 => {}
            error::Code::T01 => {}
            error::Code::T02 => {}
            error::Code::T03 => {}
            error::Code::T04 => {}
            error::Code::T05 => {}
            error::Code::T06 => {}
            error::Code::T07 => {}
            error::Code::T08 => {}
            error::Code::T09 => {}
            error::Code::T10 => {}
            error::Code::T11 => {}
            error::Code::U01 => {}
            error::Code::U02 => {}
            error::Code::U03 => {}
            error::Code::W01 => {}
            error::Code::W02 => {}
            error::Code::W03 => {}
            error::Code::W04 => {}
            error::Code::W05 => {}
        }
    }
};
const _: () = {
    fn reads() {
        let _: &[&'static [error::Code]] = typed(&<error::Code>::ALL);
    }
};
const _: () = {
    const fn calls(a0: error::Code) -> &'static str {
        <error::Code>::as_str(a0)
    }
};
const _: () = {
    fn implements(
        it: error::Code,
    ) -> impl Clone
    + Copy
    + Eq
    + Ord
    + PartialEq
    + PartialEq<&'static str>
    + PartialOrd
    + Send
    + Sync
    + std::fmt::Debug
    + std::fmt::Display
    + std::hash::Hash {
        it
    }
};

use error::Condition as _;
const _: () = {
    fn matches(it: &error::Condition) {
        match it {
            error::Condition::UndefinedTable => {}
            error::Condition::UndefinedColumn => {}
            error::Condition::AmbiguousColumn => {}
            error::Condition::UndefinedFunction => {}
            error::Condition::DatatypeMismatch => {}
            error::Condition::GroupingError => {}
            error::Condition::InvalidColumnReference => {}
            error::Condition::DivisionByZero => {}
            error::Condition::NumericValueOutOfRange => {}
            error::Condition::InvalidArgumentForLog => {}
            error::Condition::InvalidArgumentForPower => {}
            error::Condition::InvalidTextRepresentation => {}
            error::Condition::InvalidParameterValue => {}
        }
    }
};
const _: () = {
    fn implements(
        it: error::Condition,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: error::Condition) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use error::Error as _;
const _: () = {
    fn calls(a0: error::Code, a1: impl Into<String>) -> error::Error {
        <error::Error>::input(a0, a1)
    }
};
const _: () = {
    fn calls(a0: error::Code, a1: impl Into<String>) -> error::Error {
        <error::Error>::policy(a0, a1)
    }
};
const _: () = {
    fn calls(a0: error::Code, a1: impl Into<String>) -> error::Error {
        <error::Error>::budget(a0, a1)
    }
};
const _: () = {
    fn calls(a0: error::Code, a1: impl Into<String>) -> error::Error {
        <error::Error>::check(a0, a1)
    }
};
const _: () = {
    fn calls(a0: error::Code, a1: impl Into<String>) -> error::Error {
        <error::Error>::fault(a0, a1)
    }
};
const _: () = {
    fn calls(a0: error::Code, a1: impl std::error::Error + Send + Sync + 'static) -> error::Error {
        <error::Error>::fault_from(a0, a1)
    }
};
const _: () = {
    fn calls(a0: error::Error, a1: impl Into<String>) -> error::Error {
        <error::Error>::excerpt(a0, a1)
    }
};
const _: () = {
    fn calls(a0: error::Error, a1: impl std::fmt::Display) -> error::Error {
        <error::Error>::at(a0, a1)
    }
};
const _: () = {
    fn calls(a0: error::Error, a1: impl Into<String>) -> error::Error {
        <error::Error>::allowed(a0, a1)
    }
};
const _: () = {
    fn calls(a0: error::Error, a1: impl Into<String>) -> error::Error {
        <error::Error>::remedy(a0, a1)
    }
};
const _: () = {
    fn calls(a0: error::Error, a1: impl std::error::Error + Send + Sync + 'static) -> error::Error {
        <error::Error>::caused_by(a0, a1)
    }
};
const _: () = {
    fn calls(a0: error::Error, a1: impl Into<Option<error::Condition>>) -> error::Error {
        <error::Error>::with_condition(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: &error::Error) -> Option<error::Condition> {
        <error::Error>::condition(a0)
    }
};
const _: () = {
    const fn calls(a0: &error::Error) -> error::Code {
        <error::Error>::code(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this error::Error) -> &'this str {
        <error::Error>::what(a0)
    }
};
const _: () = {
    const fn calls(a0: &error::Error) -> error::Kind {
        <error::Error>::kind(a0)
    }
};
const _: () = {
    const fn calls(a0: &error::Error) -> u8 {
        <error::Error>::exit_code(a0)
    }
};
const _: () = {
    fn calls(a0: &error::Error) -> bool {
        <error::Error>::is_for_clients(a0)
    }
};
const _: () = {
    fn calls(a0: error::Error, a1: impl std::fmt::Display) -> error::Error {
        <error::Error>::within(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &error::Error) -> serde_json::value::Value {
        <error::Error>::to_json(a0)
    }
};
const _: () = {
    fn calls(a0: &str) -> Option<error::Error> {
        <error::Error>::from_json(a0)
    }
};
const _: () = {
    fn implements(
        it: error::Error,
    ) -> impl Clone
    + Eq
    + PartialEq
    + Send
    + Sync
    + std::error::Error
    + std::fmt::Debug
    + std::fmt::Display {
        it
    }
};

use error::Kind as _;
const _: () = {
    fn matches(it: &error::Kind) {
        match it {
            error::Kind::Input => {}
            error::Kind::Policy => {}
            error::Kind::Budget => {}
            error::Kind::Fault => {}
            error::Kind::Check => {}
        }
    }
};
const _: () = {
    fn implements(
        it: error::Kind,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use error::Result as _;
const _: () = {
    fn is_same<T, E>(_: &error::Result<T, E>) {
        let _: std::marker::PhantomData<Result<T, E>> =
            std::marker::PhantomData::<error::Result<T, E>>;
    }
};
const _: () = {
    fn defaults<T>(it: error::Result<T>) -> error::Result<T, error::Error> {
        it
    }
};

use error::choices as _;
const _: () = {
    fn calls<'name>(a0: &str, a1: impl IntoIterator<Item = &'name str>) -> String {
        error::choices(a0, a1)
    }
};

use error::io_error as _;
const _: () = {
    fn calls(a0: &str, a1: &std::path::Path, a2: &std::io::Error) -> error::Error {
        error::io_error(a0, a1, a2)
    }
};

use error::nearest as _;
const _: () = {
    fn calls<'name>(a0: &str, a1: &[&'name str]) -> Option<&'name str> {
        error::nearest(a0, a1)
    }
};

use error::nearest_first as _;
const _: () = {
    fn calls<'name>(a0: &str, a1: &[&'name str]) -> Vec<&'name str> {
        error::nearest_first(a0, a1)
    }
};
