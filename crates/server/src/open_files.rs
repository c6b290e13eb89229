//! Raises and checks the limit on open files. Each connection needs one, and so does each file that a statement reads.

use error::{Code, Error, Result};
use nix::sys::resource::{RLIM_INFINITY, Resource, getrlimit, setrlimit};

use crate::limits::{STATEMENTS_OF_ONE, places};
use crate::postmasters;

/// The number of protocols that are served.
const WIRES: usize = 3;

/// 400: open files other than connections, such as accounts, the ledger, workers and what 64 statements read.
const BESIDE: usize = 400;

/// The connections to one user's PostgreSQL: from its supervisor process, and from this process to each of its databases.
const OF_POSTGRESQL: usize = 4;

/// A statement of Flight SQL or HTTP that a PostgreSQL answers: two ends of a stream, and one to the database.
const OF_SESSION: usize = 3;

/// The number of open files that the program needs: every connection of every protocol, those that are relayed to a
/// PostgreSQL, and all other files.
pub const NEEDED: usize = WIRES * places::MOST
    + places::PLACES
    + postmasters::ALL * OF_POSTGRESQL
    + postmasters::MOST * STATEMENTS_OF_ONE * OF_SESSION
    + BESIDE;

/// Raises this program's limit on open files to the system's maximum.
///
/// # Errors
/// `F09` when the limit is below `NEEDED`: connections would use up the files that vault and ledger need.
pub fn allow() -> Result<()> {
    // If the limit cannot be read, none is known.
    let Ok((current, most)) = getrlimit(Resource::RLIMIT_NOFILE) else { return Ok(()) };
    // If the system refuses to raise the limit, it stays unchanged.
    let raised = setrlimit(Resource::RLIMIT_NOFILE, most, most);
    let allowed = if raised.is_ok() { most } else { current };
    check(Some(allowed).filter(|it| *it != RLIM_INFINITY))
}

/// Refuses a limit that is too low; `None` means unlimited.
fn check(allowed: Option<u64>) -> Result<()> {
    let needed = u64::try_from(NEEDED).unwrap_or(u64::MAX);
    let Some(allowed) = allowed.filter(|it| *it < needed) else { return Ok(()) };
    let what = format!("this program may open {allowed} files, but needs {needed}");
    Err(Error::fault(Code::F09, what).allowed(format!("{needed} or more")).remedy(format!(
        "raise the hard limit: `LimitNOFILE={needed}` in the service's unit, `--ulimit nofile={needed}` of a container, \
         or `ulimit -Hn {needed}` as root before it starts"
    )))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn too_few_open_files_are_refused_with_what_to_do() {
        check(None).unwrap();
        check(Some(524_288)).unwrap();
        let told = check(Some(1_024)).unwrap_err().to_string();
        assert!(told.contains(&format!("LimitNOFILE={NEEDED}")) && told.contains("1024"), "{told}");
    }
}
