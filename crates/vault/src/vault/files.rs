//! How the vault's files are written, encrypted, listed and verified.

pub mod batch;
pub mod cipher;
pub(super) mod encrypted;
pub mod lock;
pub mod manifest;
pub mod ranges;
pub mod scratch;
pub mod shelf;
pub mod storage;
pub mod table;
pub(super) mod whole;
