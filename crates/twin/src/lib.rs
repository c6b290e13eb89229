//! Evaluation twin: synthetic people and tables from released numbers only.
//!
//! The input is published release folders of one month, as anybody can read them. The output is a folder of people who
//! do not exist, for evaluation before a purchase. This crate has no access to a vault, ledger, key or network, and
//! reads only printed numbers: two releases that print the same give the same twin. The model and its limits:
//! docs/twin.md.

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
