//! The resource usage of a process, where the system reports it. Source: proc(5).

use std::fs;
use std::io;
use std::time::Duration;

use nix::unistd::{SysconfVar, sysconf};
use rustix::process::{Pid, Signal, kill_process, setpriority_process};

/// Niceness 5 of 19: a process gets a third of the processor time of a normal one; at 15 it gets a tenth of that.
const BEHIND: i32 = 5;
const LAST: i32 = 15;

/// 150 ms: the delay before retrying a call for which the system was busy, and the maximum number of retries.
const AGAIN: Duration = Duration::from_millis(150);
const SAID_AGAIN: usize = 20;

/// A second: for a process to end by itself.
const PATIENCE: Duration = Duration::from_secs(1);

/// The bytes of memory that a process holds and shares with no other.
pub fn held(process: u32) -> Option<u64> {
    let [_, resident, shared, ..] = pages(process)?;
    resident.saturating_sub(shared).checked_mul(page())
}

/// The bytes that a process has allocated for data and stack.
pub fn asked_for(process: u32) -> Option<u64> {
    pages(process)?[5].checked_mul(page())
}

/// The pages of a process's memory: all, resident, shared, text, none, data. Many processes are polled often, and this
/// is the cheapest figure for the system to report.
fn pages(process: u32) -> Option<[u64; 6]> {
    let told = fs::read_to_string(format!("/proc/{process}/statm")).ok()?;
    let pages: Vec<u64> = told.split_whitespace().take(6).flat_map(str::parse).collect();
    pages.try_into().ok()
}

fn page() -> u64 {
    let told = sysconf(SysconfVar::PAGE_SIZE).ok().flatten();
    told.and_then(|it| it.try_into().ok()).unwrap_or(4_096)
}

/// The processor time that a process has taken.
pub fn computed(process: u32) -> Option<Duration> {
    let stat = fs::read_to_string(format!("/proc/{process}/stat")).ok()?;
    // After the name, which may contain anything: the state, ten numbers, then user and system time in hundredths of a
    // second.
    let mut numbers = stat.rsplit(')').next()?.split_whitespace().skip(11);
    let mut next = || numbers.next()?.parse::<u64>().ok();
    Some(Duration::from_millis(next()?.checked_add(next()?)?.checked_mul(10)?))
}

/// The start time of a process: with its id, this identifies it uniquely.
fn begun(process: u32) -> Option<u64> {
    let stat = fs::read_to_string(format!("/proc/{process}/stat")).ok()?;
    stat.rsplit(')').next()?.split_whitespace().nth(19)?.parse().ok()
}

/// Asks a process to end, and kills it if it is still running a second later: some computations ignore the request.
pub fn end(process: u32) {
    let Some(own) = i32::try_from(process).ok().and_then(Pid::from_raw) else { return };
    let since = begun(process);
    // A process that has ended needs no signal.
    kill_process(own, Signal::TERM).unwrap_or_default();
    if let Ok(runtime) = tokio::runtime::Handle::try_current() {
        runtime.spawn(async move {
            tokio::time::sleep(PATIENCE).await;
            if since.is_some() && begun(process) == since {
                kill_process(own, Signal::KILL).unwrap_or_default();
            }
        });
    }
}

/// Lowers the priority of all threads of a process; this cannot be undone.
pub fn yields(process: u32) {
    stands(process, BEHIND);
}

/// Lowers the priority of all threads of a process further, below that of the other lowered processes.
pub fn comes_last(process: u32) {
    stands(process, LAST);
}

fn stands(process: u32, place: i32) {
    let threads = fs::read_dir(format!("/proc/{process}/task")).into_iter().flatten().flatten();
    let threads = threads.filter_map(|it| it.file_name().to_str()?.parse().ok());
    for thread in threads.filter_map(Pid::from_raw) {
        // A process that has ended needs no priority.
        setpriority_process(Some(thread), place).unwrap_or_default();
    }
    if leads_session(process) {
        group_stands(process, place);
    }
}

/// Whether a process is a session leader, as every PostgreSQL process is.
fn leads_session(process: u32) -> bool {
    let stat = fs::read_to_string(format!("/proc/{process}/stat")).unwrap_or_default();
    let session = stat.rsplit(')').next().and_then(|it| it.split_whitespace().nth(3)?.parse().ok());
    session == Some(process)
}

/// Sets the priority of a session: where the system shares the processor between sessions, a process's priority counts
/// only within its own session. Source: sched(7), "The autogroup feature".
fn group_stands(process: u32, place: i32) {
    let say = move || fs::write(format!("/proc/{process}/autogroup"), place.to_string());
    let is_busy =
        |told: io::Result<()>| told.is_err_and(|it| it.kind() == io::ErrorKind::WouldBlock);
    // Unprivileged users may set it ten times a second.
    if is_busy(say())
        && let Ok(runtime) = tokio::runtime::Handle::try_current()
    {
        runtime.spawn(async move {
            for _ in 0..SAID_AGAIN {
                tokio::time::sleep(AGAIN).await;
                if !is_busy(say()) {
                    return;
                }
            }
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_process_takes_something() {
        let own = std::process::id();
        let more = vec![1_u8; 50_000_000];
        assert!(held(own).is_some_and(|it| it > 50_000_000));
        assert!(asked_for(own) > held(own), "{}", more.len());
        assert_eq!(held(u32::MAX), None);
        let before = computed(own).unwrap();
        while computed(own).unwrap() == before {}
    }
}
