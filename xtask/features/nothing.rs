//! Cargo wants a target in every package. This one is there only for its dependencies.
