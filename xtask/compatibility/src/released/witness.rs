//! The released interface of `witness`. Generated; never edit it.

use crate::{any, typed};

use witness::Address as _;
const _: () = {
    fn calls(a0: &str) -> error::Result<witness::Address> {
        <witness::Address>::parse(a0)
    }
};
const _: () = {
    fn implements(it: witness::Address) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use witness::Command as _;
const _: () = {
    fn literal() -> witness::Command {
        witness::Command::Key { folder: any(), name: any() }
    }
};
const _: () = {
    fn literal() -> witness::Command {
        witness::Command::Serve(any())
    }
};
const _: () = {
    fn literal() -> witness::Command {
        witness::Command::Monitor(any())
    }
};
const _: () = {
    fn matches(it: &witness::Command) {
        match it {
            witness::Command::Key { folder: a0, name: a1, .. } => {
                let _: &[std::path::PathBuf] = typed(a0);
                let _: &[Option<String>] = typed(a1);
            }
            witness::Command::Serve { 0: a0, .. } => {
                let _: &[witness::Serve] = typed(a0);
            }
            witness::Command::Monitor { 0: a0, .. } => {
                let _: &[witness::Monitor] = typed(a0);
            }
        }
    }
};
const _: () = {
    fn calls(a0: witness::Command, a1: witness::Print<'_>) -> error::Result<()> {
        <witness::Command>::run(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: witness::Command,
    ) -> impl Send + Sync + clap::FromArgMatches + clap::Subcommand {
        it
    }
};

use witness::Monitor as _;
const _: () = {
    fn implements(it: witness::Monitor) -> impl Send + Sync + clap::Args + clap::FromArgMatches {
        it
    }
};

use witness::Print as _;
const _: () = {
    fn is_same<'own>(_: &witness::Print<'own>) {
        let _: std::marker::PhantomData<
            &'own dyn Fn(&serde_json::value::Value, String) -> error::Result<()>,
        > = std::marker::PhantomData::<witness::Print<'own>>;
    }
};

use witness::Serve as _;
const _: () = {
    fn implements(it: witness::Serve) -> impl Send + Sync + clap::Args + clap::FromArgMatches {
        it
    }
};

use witness::collect as _;
const _: () = {
    fn calls(
        a0: &mut register::Checkpoint,
        a1: (&register::Key, &witness::Address),
        a2: &dyn Fn(u64) -> Option<String>,
    ) -> error::Result<()> {
        witness::collect(a0, a1, a2)
    }
};

use witness::key as _;
const _: () = {
    fn calls(a0: &str, a1: register::Role) -> error::Result<register::Key> {
        witness::key(a0, a1)
    }
};
