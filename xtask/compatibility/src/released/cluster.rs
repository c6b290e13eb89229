//! The released interface of `cluster`. Generated; never edit it.

use crate::{any, typed};

use cluster::Checked as _;
const _: () = {
    fn fields(it: &cluster::Checked) {
        let _: &[Vec<String>] = typed(&it.workers);
        let _: &[std::collections::BTreeSet<String>] = typed(&it.answered);
    }
};
const _: () = {
    fn literal() -> cluster::Checked {
        cluster::Checked { workers: any(), answered: any() }
    }
};
const _: () = {
    fn implements(it: cluster::Checked) -> impl Send + Sync + serde::Serialize {
        it
    }
};

use cluster::Identity as _;
const _: () = {
    fn calls(a0: &std::path::Path, a1: cluster::Role) -> error::Result<cluster::Identity> {
        <cluster::Identity>::read(a0, a1)
    }
};
const _: () = {
    fn implements(it: cluster::Identity) -> impl Send + Sync {
        it
    }
};

use cluster::Role as _;
const _: () = {
    fn matches(it: &cluster::Role) {
        match it {
            cluster::Role::Coordinator => {}
            cluster::Role::Scheduler => {}
            cluster::Role::Worker => {}
        }
    }
};
const _: () = {
    fn implements(
        it: cluster::Role,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display
    {
        it
    }
};

use cluster::Scheduler as _;
const _: () = {
    fn fields(it: &cluster::Scheduler) {
        let _: &[std::net::SocketAddr] = typed(&it.listen);
        let _: &[cluster::Identity] = typed(&it.identity);
        let _: &[String] = typed(&it.program);
    }
};
const _: () = {
    fn literal() -> cluster::Scheduler {
        cluster::Scheduler { listen: any(), identity: any(), program: any() }
    }
};
const _: () = {
    fn calls(
        a0: cluster::Scheduler,
        a1: impl FnOnce(std::net::SocketAddr) -> error::Result<()>,
    ) -> error::Result<std::convert::Infallible> {
        <cluster::Scheduler>::run(a0, a1)
    }
};
const _: () = {
    fn implements(it: cluster::Scheduler) -> impl Send + Sync {
        it
    }
};

use cluster::Worker as _;
const _: () = {
    fn fields(it: &cluster::Worker) {
        let _: &[String] = typed(&it.scheduler);
        let _: &[cluster::Identity] = typed(&it.identity);
        let _: &[String] = typed(&it.program);
        let _: &[String] = typed(&it.name);
        let _: &[u16] = typed(&it.threads);
        let _: &[u64] = typed(&it.memory);
        let _: &[std::path::PathBuf] = typed(&it.spill);
    }
};
const _: () = {
    fn literal() -> cluster::Worker {
        cluster::Worker {
            scheduler: any(),
            identity: any(),
            program: any(),
            name: any(),
            threads: any(),
            memory: any(),
            spill: any(),
        }
    }
};
const _: () = {
    fn calls(a0: cluster::Worker) -> error::Result<()> {
        <cluster::Worker>::run(a0)
    }
};
const _: () = {
    fn implements(it: cluster::Worker) -> impl Send + Sync {
        it
    }
};

use cluster::check as _;
const _: () = {
    fn calls(
        a0: &str,
        a1: &vault::instance::Instance,
        a2: &vault::workers::Workers<'_>,
    ) -> error::Result<cluster::Checked> {
        cluster::check(a0, a1, a2)
    }
};

use cluster::dispatch as _;
const _: () = {
    fn calls(
        a0: &str,
        a1: &vault::workers::Job<'_>,
        a2: &mut vault::workers::Done<'_>,
    ) -> error::Result<()> {
        cluster::dispatch(a0, a1, a2)
    }
};

use cluster::issue as _;
const _: () = {
    fn calls(
        a0: &vault::instance::Instance,
        a1: cluster::Role,
        a2: jiff::civil::Date,
    ) -> error::Result<String> {
        cluster::issue(a0, a1, a2)
    }
};
