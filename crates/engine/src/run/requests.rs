//! What callers ask for: a product, a question, a partner's own release or a round.

pub(super) mod foreseen;
pub(super) mod own_release;
pub(super) mod product;
pub(super) mod question;
pub(super) mod release;
pub(super) mod round;
pub(super) mod standing;
