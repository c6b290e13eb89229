//! The checks of the public: a release folder on the command line and in a browser, and the register by other programs.

#![expect(clippy::unwrap_used, reason = "a test fails by panicking")]

mod register {
    mod browser;
    mod cases;
    mod copies;
    mod operator;
}
