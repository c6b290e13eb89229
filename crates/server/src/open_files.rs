//! Raises and checks the limit on open files. Each connection needs one, and so does each file that a statement reads.

use engine::{Error, Result};
use error::Code;
use nix::sys::resource::{RLIM_INFINITY, Resource, getrlimit, setrlimit};

use crate::limits::{STATEMENTS_OF_ONE, places};
use crate::postmasters;

/// Wires that are answered.
const WIRES: usize = 3;

/// 400: what is open beside connections, as accounts, the ledger, workers and what 64 statements read.
const BESIDE: usize = 400;

/// What one user's PostgreSQL is spoken to over: by the process that keeps it, and by this one in each of its databases.
const OF_POSTGRESQL: usize = 4;

/// A statement of Flight SQL or HTTP that a PostgreSQL answers: two ends of a stream, and one to the database.
const OF_SESSION: usize = 3;

/// Open files that the program must be allowed: every connection of every wire, those that are passed on to a PostgreSQL, and
/// what is open beside them.
pub const NEEDED: usize = WIRES * places::MOST
    + places::PLACES
    + postmasters::ALL * OF_POSTGRESQL
    + postmasters::MOST * STATEMENTS_OF_ONE * OF_SESSION
    + BESIDE;

/// Allows this program as many open files as the system lets it have.
///
/// # Errors
/// `F09` when they are fewer than [`NEEDED`]: connections would take those of vault and ledger.
pub fn allow() -> Result<()> {
    // What cannot be asked for is no limit that is known.
    let Ok((current, most)) = getrlimit(Resource::RLIMIT_NOFILE) else { return Ok(()) };
    // Where the system does not let it be raised it stays what it was.
    let raised = setrlimit(Resource::RLIMIT_NOFILE, most, most);
    let allowed = if raised.is_ok() { most } else { current };
    check(Some(allowed).filter(|it| *it != RLIM_INFINITY))
}

/// Refuses a limit that is too low; none is no limit.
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
