//! Follows what ends access without a command of ours: an agreement that is edited, deleted or expires, and a freeze by hand.

use std::fs::{File, TryLockError};
use std::time::Duration;

use access::{Agreement, Agreements, Use};
use engine::run::Run;

use super::recall::{lock_file, take_out_of};

/// How often the rules are read. A change counts when it is seen twice, since an editor may save a file in steps.
const LOOK: Duration = Duration::from_millis(500);

/// The wait after a failure.
const RETRY: Duration = Duration::from_secs(30);

/// What decides who may read the copy.
#[derive(Clone, PartialEq)]
struct Rules {
    /// Those that hold today, and are not frozen.
    agreements: Vec<Agreement>,
    is_frozen: bool,
    withdrawals: usize,
}

impl Rules {
    fn read(run: &Run<'_>) -> Option<Self> {
        let today = run.instance.zone().to_datetime(run.clock.now()).date();
        let holds = |agreement: &Agreement| {
            agreement.check(&Use::default(), today).is_ok()
                && run.check_open(agreement.partner.as_str()).is_ok()
        };
        let files = Agreements::of(&run.instance.root).all().ok()?.into_iter();
        Some(Self {
            agreements: files.filter_map(|(_, agreement)| agreement.ok()).filter(holds).collect(),
            is_frozen: run.check_open("operator").is_err(),
            withdrawals: run.history().ok()?.withdrawals(),
        })
    }
}

/// Recalls rows from the copy that `[run] mirror` names, at the start and whenever the rules change, while the program runs.
pub(crate) fn watch(run: &'static Run<'static>) {
    let Some(address) = &run.instance.config.run.mirror else { return };
    std::thread::spawn(move || {
        let (mut seen, mut applied) = (None, None);
        loop {
            std::thread::sleep(LOOK);
            let before = std::mem::replace(&mut seen, Rules::read(run));
            if seen.is_none() || seen != before || seen == applied {
                continue;
            }
            let lock = lock_file(run.instance);
            if matches!(lock.as_ref().map(File::try_lock), Some(Err(TryLockError::WouldBlock))) {
                continue;
            }
            let recalled = take_out_of(run.instance, address);
            drop(lock);
            match recalled {
                Ok(_) => applied = before,
                Err(cause) => {
                    tracing::error!(code = cause.code().as_str(), what = %cause, "mirror");
                    std::thread::sleep(RETRY);
                }
            }
        }
    });
}
