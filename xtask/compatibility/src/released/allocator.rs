//! The released interface of `allocator`. Generated; never edit it.

use crate::{any, typed};
