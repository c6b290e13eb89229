//! Runs the target that `QUORATE_FUZZ` names under libFuzzer, in the new folder `QUORATE_FUZZ_FOLDER`.

#![no_main]
#![expect(clippy::expect_used, clippy::print_stderr, reason = "a fuzzer fails by panicking")]

use std::cell::LazyCell;
use std::env;
use std::path::PathBuf;

use quorate_fuzzer::Target;

#[path = "../../../fuzz/src/shared/panics.rs"]
mod panics;

thread_local! {
    static TARGET: LazyCell<Target> = LazyCell::new(|| {
        let name = env::var("QUORATE_FUZZ").expect("the name of a target");
        let folder = PathBuf::from(env::var_os("QUORATE_FUZZ_FOLDER").expect("a folder"));
        Target::set_up(&name, &folder).expect("a target that is ready")
    });
}

// The seeds are written before libFuzzer looks for them. A load catches the panics of some libraries.
libfuzzer_sys::fuzz_target!(
    init: {
        TARGET.with(|target| target.write_seeds().expect("the seeds"));
        panics::allow_catching();
    },
    |input: &[u8]| {
        panics::report_uncaught(|| TARGET.with(|target| target.read(input)).expect("no finding"));
    }
);
