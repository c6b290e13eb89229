//! How much of the disk is left.

use std::path::Path;

/// The bytes that are free for this program on the disk of `folder`; the maximum if unknown.
#[must_use]
pub fn free(folder: &Path) -> u64 {
    rustix::fs::statvfs(folder).map_or(u64::MAX, |it| it.f_bavail.saturating_mul(it.f_frsize))
}

/// The bytes that the disk of `folder` holds in all; the maximum if unknown.
#[must_use]
pub fn size(folder: &Path) -> u64 {
    rustix::fs::statvfs(folder).map_or(u64::MAX, |it| it.f_blocks.saturating_mul(it.f_frsize))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn this_machine_tells_how_much_is_free() {
        let free = free(&std::env::temp_dir());
        assert!(free > 0 && free < u64::MAX);
    }
}
