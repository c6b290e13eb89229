//! The lists of sites and of hosts, from the project's own entries and three packages; `web.py` has the steps.

use std::path::Path;
use std::process::Command;

use super::Failure;

/// Writes the pack's `sites.csv` and `roles.csv`.
pub(super) fn write(root: &Path, pack: &Path) -> Result<(), Failure> {
    let (own, downloads) = (root.join("xtask/src/refdata"), tempfile::tempdir()?);
    let first_hosts = root.join("crates/reference/pack/hosts.csv");
    let mut python = Command::new("python3");
    python.arg(own.join("web.py")).args([&own, &first_hosts, downloads.path(), pack]);
    if python.status()?.success() {
        return Ok(());
    }
    Err("the lists of sites and hosts were not derived; this needs npm and pip".into())
}
