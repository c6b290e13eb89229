//! Evaluation twin: synthetic people and tables from released numbers only.
//!
//! In go published release folders of one month, as anybody can read them; out comes a folder of
//! people who do not exist, for those who evaluate before they buy. No vault, ledger, key or network is
//! in reach of this crate, and no number but printed ones: two releases that print the same give the
//! same twin. The model and its limits: docs/twin.md.

mod chance;
mod doing;
mod error;
mod family;
mod fidelity;
mod fit;
mod folder;
mod make;
mod manifest;
mod mark;
mod microdata;
mod model;
mod number;
mod page;
mod people;
mod places;
mod recount;
mod release;
mod rows;
mod space;
mod table;

pub use error::{Error, Result};
pub use fidelity::{Agreement, Cell, Class, Fidelity, TableAgreement};
pub use make::{PEOPLE_MAX, Request, make};
pub use manifest::Twin;
pub use mark::{MARK, NOTICE};
