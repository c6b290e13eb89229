//! The released interface of `backup`. Generated; never edit it.

use crate::{any, typed};

use backup::Checked as _;
const _: () = {
    fn fields(it: &backup::Checked) {
        let _: &[jiff::Timestamp] = typed(&it.made);
        let _: &[u64] = typed(&it.entries);
        let _: &[Vec<String>] = typed(&it.months);
        let _: &[Vec<String>] = typed(&it.without);
        let _: &[bool] = typed(&it.needs_upgrade);
    }
};
const _: () = {
    fn literal() -> backup::Checked {
        backup::Checked {
            made: any(),
            entries: any(),
            months: any(),
            without: any(),
            needs_upgrade: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: backup::Checked,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use backup::Made as _;
const _: () = {
    fn fields(it: &backup::Made) {
        let _: &[std::path::PathBuf] = typed(&it.folder);
        let _: &[jiff::Timestamp] = typed(&it.made);
        let _: &[u64] = typed(&it.entries);
        let _: &[Vec<String>] = typed(&it.months);
        let _: &[Vec<String>] = typed(&it.parts);
        let _: &[u64] = typed(&it.bytes);
    }
};
const _: () = {
    fn literal() -> backup::Made {
        backup::Made {
            folder: any(),
            made: any(),
            entries: any(),
            months: any(),
            parts: any(),
            bytes: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: backup::Made,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use backup::Request as _;
const _: () = {
    fn fields<'request>(it: &backup::Request<'request>) {
        let _: &[&'request std::path::Path] = typed(&it.backup);
        let _: &[&'request std::path::Path] = typed(&it.keys);
        let _: &[&'request [publication::Period]] = typed(&it.without);
    }
};
const _: () = {
    fn literal<'request>() -> backup::Request<'request> {
        backup::Request { backup: any(), keys: any(), without: any() }
    }
};
const _: () = {
    fn implements<'request>(
        it: backup::Request<'request>,
    ) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use backup::Restored as _;
const _: () = {
    fn fields(it: &backup::Restored) {
        let _: &[std::path::PathBuf] = typed(&it.folder);
        let _: &[backup::Checked] = typed(&it.backup);
        let _: &[Option<ledger::Restoration>] = typed(&it.restoration);
        let _: &[Vec<String>] = typed(&it.missing);
    }
};
const _: () = {
    fn literal() -> backup::Restored {
        backup::Restored { folder: any(), backup: any(), restoration: any(), missing: any() }
    }
};
const _: () = {
    fn implements(
        it: backup::Restored,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use backup::Spent as _;
const _: () = {
    fn matches(it: &backup::Spent) {
        match it {
            backup::Spent::ByAnchor => {}
            backup::Spent::All => {}
        }
    }
};
const _: () = {
    fn implements(
        it: backup::Spent,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use backup::check as _;
const _: () = {
    fn calls(a0: backup::Request<'_>) -> error::Result<backup::Checked> {
        backup::check(a0)
    }
};

use backup::custody as _;

use backup::custody::Custody as _;
const _: () = {
    fn fields(it: &backup::custody::Custody) {
        let _: &[Option<String>] = typed(&it.file);
        let _: &[Vec<String>] = typed(&it.unsaved);
        let _: &[Vec<String>] = typed(&it.outlived);
    }
};
const _: () = {
    fn literal() -> backup::custody::Custody {
        backup::custody::Custody { file: any(), unsaved: any(), outlived: any() }
    }
};
const _: () = {
    fn implements(
        it: backup::custody::Custody,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use backup::custody::load as _;
const _: () = {
    fn calls(a0: &std::path::Path, a1: &std::path::Path, a2: &str) -> error::Result<Vec<String>> {
        backup::custody::load(a0, a1, a2)
    }
};

use backup::custody::of as _;
const _: () = {
    fn calls(a0: &vault::instance::Instance) -> error::Result<backup::custody::Custody> {
        backup::custody::of(a0)
    }
};

use backup::custody::save as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &std::path::Path,
        a2: &str,
        a3: &dyn vault::clock::Clock,
    ) -> error::Result<Vec<String>> {
        backup::custody::save(a0, a1, a2, a3)
    }
};

use backup::make as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: &std::path::Path,
        a2: &dyn vault::clock::Clock,
        a3: &dyn Fn(),
    ) -> error::Result<backup::Made> {
        backup::make(a0, a1, a2, a3)
    }
};

use backup::restore as _;
const _: () = {
    fn calls(
        a0: backup::Request<'_>,
        a1: &std::path::Path,
        a2: (backup::Spent, &str),
        a3: &dyn vault::clock::Clock,
    ) -> error::Result<backup::Restored> {
        backup::restore(a0, a1, a2, a3)
    }
};
