//! The rules in the trail: files of policy, agreements and configuration are edited, so a change is noted when it is seen.
//!
//! The rules are checked before every event is noted, so that the rules in force precede the event in the trail.

use std::collections::BTreeMap;
use std::fs;
use std::io;
use std::path::Path;

use error::Code;
use jiff::Timestamp;
use support::replace_file;

use super::{Event, Happened, Trail, lock};
use crate::error::{AccessError, Result};

/// 2 s: so old may be what was last seen of the rules.
const AGE: i64 = 2;

/// Files by path, with a digest of their text.
type Digests = BTreeMap<String, String>;

/// What was seen of the rules, and when.
#[derive(Debug, Default)]
pub(super) struct Rules {
    looked: Option<Timestamp>,
}

impl Trail {
    /// Notes what changed in the rules since they were last looked at, by whichever process.
    ///
    /// # Errors
    /// A fault when a file cannot be read, or the trail cannot be written.
    pub fn look(&self) -> Result<()> {
        let now = (self.now)().as_second();
        let is_fresh = |it: Timestamp| (0..AGE).contains(&(now - it.as_second()));
        if lock(&self.rules).looked.is_some_and(is_fresh) { Ok(()) } else { self.look_again() }
    }

    /// The same, however short ago that was: for whoever has seen a rule that is new.
    ///
    /// # Errors
    /// As [`Self::look`].
    pub fn look_again(&self) -> Result<()> {
        let mut rules = lock(&self.rules);
        let now = (self.now)();
        let noted = self.folder.join("rules.json");
        let wrong = |act: &str, cause: &io::Error| AccessError::disk(act, &noted, cause);
        let before: Digests = match fs::read(&noted) {
            Err(cause) if cause.kind() == io::ErrorKind::NotFound => Digests::new(),
            read => {
                let bytes = read.map_err(|cause| wrong("read the trail", &cause))?;
                // What cannot be read is as good as nothing: every rule is noted anew.
                serde_json::from_slice(&bytes).unwrap_or_default()
            }
        };
        let found = self.digests()?;
        if found != before {
            self.write(&self.changes(&before, &found))?;
            let text = serde_json::to_vec_pretty(&found)
                .map_err(|it| AccessError::fault(Code::F20, it.to_string()))?;
            replace_file(&noted, text).map_err(|cause| wrong("write the trail", &cause))?;
        }
        rules.looked = Some(now);
        Ok(())
    }

    fn changes(&self, before: &Digests, found: &Digests) -> Vec<Event> {
        let event = |happened, what| self.event(happened, None, None, Some(what));
        let there = found.iter().filter_map(|(file, now)| match before.get(file) {
            None => Some(event(Happened::RuleAdded, format!("{file} {now}"))),
            Some(then) if then != now => {
                Some(event(Happened::RuleChanged, format!("{file} {then} to {now}")))
            }
            Some(_) => None,
        });
        let gone = before.iter().filter(|it| !found.contains_key(it.0));
        let gone = gone.map(|(file, then)| event(Happened::RuleRemoved, format!("{file} {then}")));
        there.chain(gone).collect()
    }

    fn digests(&self) -> Result<Digests> {
        let mut found = Digests::new();
        let mut read = |path: &Path| match fs::read(path) {
            Err(cause) if cause.kind() == io::ErrorKind::NotFound => Ok(()),
            Err(cause) => Err(AccessError::disk("read", path, &cause)),
            Ok(bytes) => {
                let name = path.strip_prefix(&self.dir).unwrap_or(path).to_string_lossy();
                let digest = blake3::hash(&bytes).to_hex();
                found.insert(name.into_owned(), digest.chars().take(16).collect());
                Ok(())
            }
        };
        read(&self.dir.join("quorate.toml"))?;
        for folder in ["policy", "agreements"].map(|it| self.dir.join(it)) {
            let listed = match fs::read_dir(&folder) {
                Err(cause) if cause.kind() == io::ErrorKind::NotFound => continue,
                listed => listed.and_then(Iterator::collect::<io::Result<Vec<_>>>),
            };
            let listed = listed.map_err(|cause| AccessError::disk("list", &folder, &cause))?;
            let paths = listed.into_iter().map(|it| it.path());
            paths
                .filter(|it| it.extension().is_some_and(|it| it == "toml"))
                .try_for_each(|it| read(&it))?;
        }
        Ok(found)
    }
}
