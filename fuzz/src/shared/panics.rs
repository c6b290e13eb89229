//! For readers that catch the panics of a library: only a panic that escapes them is a finding, and only it is printed.

use std::cell::RefCell;
use std::panic::{self, AssertUnwindSafe};

thread_local! {
    static LAST_MESSAGE: RefCell<String> = const { RefCell::new(String::new()) };
}

/// Replaces the fuzzer's hook, which would end the run at a panic that is about to be caught.
pub fn allow_catching() {
    panic::set_hook(Box::new(|panic| LAST_MESSAGE.set(panic.to_string())));
}

/// Runs a reader, and ends the run with the message of a panic that escapes it.
pub fn report_uncaught(read: impl FnOnce()) {
    if panic::catch_unwind(AssertUnwindSafe(read)).is_err() {
        eprintln!("{}", LAST_MESSAGE.take());
        std::process::abort();
    }
}
