//! The minimum Rust version: a check proves it only if it runs with exactly that compiler.

use std::path::Path;

use super::Skip;
use crate::bench::said;
use crate::cargo::plain;

/// `rust-version` of the workspace. Cargo itself refuses an older compiler.
const MINIMUM: &str = env!("CARGO_PKG_RUST_VERSION");

/// Returns the reason why this check does not prove the minimum version, if there is one.
pub(super) fn check(root: &Path) -> Result<Option<Skip>, Box<dyn std::error::Error>> {
    let compiler = said(plain("rustc").arg("--version").current_dir(root).output()?)?;
    Ok((!is_version(&compiler, MINIMUM)).then(|| Skip {
        need: "minimum-rust".into(),
        what: format!(
            "the minimum Rust version {MINIMUM}: this check ran with {}; run `cargo +{MINIMUM} xtask check`",
            compiler.trim()
        )
    }))
}

/// Whether the output of `rustc --version` names a stable release of `version`.
fn is_version(compiler: &str, version: &str) -> bool {
    let found = compiler.split_whitespace().nth(1).unwrap_or_default();
    !found.contains('-') && format!("{found}.").starts_with(&format!("{version}."))
}

#[cfg(test)]
mod tests {
    use super::is_version;

    #[test]
    fn only_the_minimum_version_proves_itself() {
        assert!(is_version("rustc 1.95.0 (59807616e 2026-04-14)", "1.95"));
        assert!(is_version("rustc 1.95.1", "1.95.1"));
        assert!(!is_version("rustc 1.96.0", "1.95"));
        assert!(!is_version("rustc 1.95.0", "1.9"));
        assert!(!is_version("rustc 1.95.0-nightly", "1.95"));
    }
}
