//! The released interface of `twin`. Generated; never edit it.

use crate::{any, typed};

use twin::Agreement as _;
const _: () = {
    fn fields(it: &twin::Agreement) {
        let _: &[u64] = typed(&it.cells);
        let _: &[u64] = typed(&it.inside);
        let _: &[Option<f64>] = typed(&it.inside_share);
        let _: &[Option<f64>] = typed(&it.mean_relative_error);
    }
};
const _: () = {
    fn implements(
        it: twin::Agreement,
    ) -> impl Clone + Copy + Default + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug
    {
        it
    }
};

use twin::Cell as _;
const _: () = {
    fn fields(it: &twin::Cell) {
        let _: &[String] = typed(&it.release);
        let _: &[String] = typed(&it.table);
        let _: &[Vec<String>] = typed(&it.labels);
        let _: &[u64] = typed(&it.released);
        let _: &[[u64; 2]] = typed(&it.interval);
        let _: &[f64] = typed(&it.twin);
    }
};
const _: () = {
    fn literal() -> twin::Cell {
        twin::Cell {
            release: any(),
            table: any(),
            labels: any(),
            released: any(),
            interval: any(),
            twin: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: twin::Cell,
    ) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use twin::Class as _;
const _: () = {
    fn fields(it: &twin::Class) {
        let _: &[u64] = typed(&it.from);
        let _: &[Option<u64>] = typed(&it.below);
        let _: &[twin::Agreement] = typed(&it.agreement);
    }
};
const _: () = {
    fn literal() -> twin::Class {
        twin::Class { from: any(), below: any(), agreement: any() }
    }
};
const _: () = {
    fn implements(
        it: twin::Class,
    ) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use twin::Error as _;
const _: () = {
    const fn calls(a0: &twin::Error) -> error::Code {
        <twin::Error>::code(a0)
    }
};
const _: () = {
    fn implements(
        it: twin::Error,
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

use twin::Fidelity as _;
const _: () = {
    fn fields(it: &twin::Fidelity) {
        let _: &[twin::Agreement] = typed(&it.all);
        let _: &[Vec<twin::Class>] = typed(&it.classes);
        let _: &[Vec<twin::TableAgreement>] = typed(&it.tables);
        let _: &[Vec<twin::Cell>] = typed(&it.worst);
        let _: &[Vec<String>] = typed(&it.not_modelled);
        let _: &[Vec<(f64, f64)>] = typed(&it.points);
    }
};
const _: () = {
    fn literal() -> twin::Fidelity {
        twin::Fidelity {
            all: any(),
            classes: any(),
            tables: any(),
            worst: any(),
            not_modelled: any(),
            points: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: twin::Fidelity,
    ) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use twin::MARK as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&twin::MARK);
    }
};

use twin::NOTICE as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&twin::NOTICE);
    }
};

use twin::PEOPLE_MAX as _;
const _: () = {
    fn reads() {
        let _: &[u64] = typed(&twin::PEOPLE_MAX);
    }
};

use twin::Request as _;
const _: () = {
    fn fields<'request>(it: &twin::Request<'request>) {
        let _: &[&'request [std::path::PathBuf]] = typed(&it.releases);
        let _: &[&'request std::path::Path] = typed(&it.to);
        let _: &[Option<u64>] = typed(&it.people);
        let _: &[u64] = typed(&it.seed);
        let _: &[Option<&'request std::path::Path>] = typed(&it.zones);
    }
};
const _: () = {
    fn literal<'request>() -> twin::Request<'request> {
        twin::Request { releases: any(), to: any(), people: any(), seed: any(), zones: any() }
    }
};
const _: () = {
    fn implements<'request>(
        it: twin::Request<'request>,
    ) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use twin::Result as _;
const _: () = {
    fn is_same<T>(_: &twin::Result<T>) {
        let _: std::marker::PhantomData<Result<T, twin::Error>> =
            std::marker::PhantomData::<twin::Result<T>>;
    }
};

use twin::TableAgreement as _;
const _: () = {
    fn fields(it: &twin::TableAgreement) {
        let _: &[String] = typed(&it.release);
        let _: &[String] = typed(&it.table);
        let _: &[u64] = typed(&it.hidden);
        let _: &[twin::Agreement] = typed(&it.agreement);
    }
};
const _: () = {
    fn literal() -> twin::TableAgreement {
        twin::TableAgreement { release: any(), table: any(), hidden: any(), agreement: any() }
    }
};
const _: () = {
    fn implements(
        it: twin::TableAgreement,
    ) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use twin::Twin as _;
const _: () = {
    fn fields(it: &twin::Twin) {
        let _: &[&'static str] = typed(&it.program);
        let _: &[String] = typed(&it.period);
        let _: &[u64] = typed(&it.seed);
        let _: &[Option<String>] = typed(&it.zones);
        let _: &[u64] = typed(&it.people);
        let _: &[f64] = typed(&it.stands_for);
        let _: &[std::collections::BTreeMap<String, u64>] = typed(&it.rows);
        let _: &[Vec<_>] = typed(&it.made_from);
        let _: &[std::collections::BTreeMap<String, String>] = typed(&it.files);
        let _: &[Option<twin::Fidelity>] = typed(&it.fidelity);
    }
};
const _: () = {
    fn implements(it: twin::Twin) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use twin::make as _;
const _: () = {
    fn calls(a0: &twin::Request<'_>) -> twin::Result<twin::Twin> {
        twin::make(a0)
    }
};
