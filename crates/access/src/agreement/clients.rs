//! The agreements that a partner proposes for its clients.
//!
//! A client is a sub-buyer named `SELLER.CLIENT`. Its terms wait in `agreements/proposed/`, where they give nothing and
//! leave its present terms in force. Approved terms move up into `agreements/`; others go to `declined/` or `ended/`.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

use error::Code;
use jiff::Timestamp;
use support::replace_file;
use toml::Value;

use super::{Agreement, Agreements, Draft, file};
use crate::error::{AccessError, Result};
use crate::name::Name;

const CURRENT: &str = "";
const PROPOSED: &str = "proposed";
const DECLINED: &str = "declined";
const ENDED: &str = "ended";

/// The last line of a declined proposal begins so, and ends with the officer's reason.
const REASON: &str = "\n# Declined: ";

/// 20 proposals of one seller may wait, so that it cannot fill the officers' inbox.
const WAITING_MAX: usize = 20;

/// 54: with `released_` before it, a name is still that of a schema in the mirror.
const NAME_LETTERS_MAX: usize = 54;

/// The clients of all sellers of an instance.
#[derive(Clone, Debug)]
pub struct Clients(Agreements);

/// What is on file about one client; none of it has been compared with its seller's agreement.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct ClientFiles {
    /// Its present terms.
    pub current: Option<Agreement>,
    /// Terms that wait for officers.
    pub proposed: Option<Agreement>,
    /// The last proposal, if an officer declined it.
    pub declined: Option<Agreement>,
    /// The terms that its seller ended.
    pub ended: Option<Agreement>,
}

impl ClientFiles {
    /// Why the last proposal was declined.
    #[must_use]
    pub fn reason(&self) -> Option<&str> {
        self.declined.as_ref()?.text.rsplit_once(REASON).map(|(_, reason)| reason)
    }

    /// The terms that its seller wrote last.
    #[must_use]
    pub fn newest(&self) -> Option<&Agreement> {
        [&self.proposed, &self.declined, &self.current, &self.ended].into_iter().flatten().next()
    }
}

impl Clients {
    /// Those of the instance at `dir`.
    #[must_use]
    pub fn of(dir: &Path) -> Self {
        Self(Agreements::of(dir))
    }

    /// The clients of one seller, by name.
    ///
    /// # Errors
    /// `F01` when a folder cannot be read.
    pub fn of_seller(&self, seller: &Name) -> Result<BTreeMap<Name, ClientFiles>> {
        let mut all = BTreeMap::<Name, ClientFiles>::new();
        for stage in [CURRENT, PROPOSED, DECLINED, ENDED] {
            for own in self.all_in(stage)? {
                if own.terms.under.as_ref() != Some(seller) {
                    continue;
                }
                let files = all.entry(own.partner.clone()).or_default();
                match stage {
                    CURRENT => files.current = Some(own),
                    PROPOSED => files.proposed = Some(own),
                    DECLINED => files.declined = Some(own),
                    _ => files.ended = Some(own),
                }
            }
        }
        Ok(all)
    }

    /// The proposals that are still within their sellers' agreements.
    ///
    /// # Errors
    /// `F01` when their folder cannot be read.
    pub fn proposals(&self) -> Result<Vec<Agreement>> {
        Ok(self
            .all_in(PROPOSED)?
            .into_iter()
            .filter_map(|it| self.0.with_sellers(it).ok())
            .collect())
    }

    /// What an officer approves under a partner's name: the proposal if one waits, and else its agreement.
    ///
    /// # Errors
    /// As [`Agreements::get`].
    pub fn to_approve(&self, partner: &str) -> Result<Agreement> {
        match self.read(PROPOSED, &Name::new(partner)?) {
            Some(proposal) => self.0.with_sellers(proposal),
            None => self.0.get(partner),
        }
    }

    /// A name that no agreement has or had: "Corner Bakery" of `acme` is `acme.corner-bakery`.
    ///
    /// # Errors
    /// `A02` when the seller's name leaves no room; `F01` when a folder cannot be read.
    pub fn new_name(&self, seller: &Name, title: &str) -> Result<Name> {
        let plain = title.to_lowercase().replace(|it: char| !it.is_ascii() || it == '\'', "");
        let words = plain.split(|it: char| !it.is_ascii_alphanumeric()).filter(|it| !it.is_empty());
        let mut short = words.collect::<Vec<_>>().join("-");
        short.truncate(NAME_LETTERS_MAX.saturating_sub(format!("{seller}.-999").len()));
        let short = if short.is_empty() { "client" } else { short.trim_end_matches('-') };
        // The mirror writes all punctuation alike.
        let spelt = |name: &str| name.replace(['.', '-'], "_");
        let mut taken = Vec::new();
        for stage in [CURRENT, PROPOSED, DECLINED, ENDED] {
            taken.extend(self.names_in(stage)?.iter().map(|it| spelt(it.as_str())));
        }
        let (mut name, mut number) = (format!("{seller}.{short}"), 1);
        while taken.contains(&spelt(&name)) {
            number += 1;
            name = format!("{seller}.{short}-{number}");
        }
        Name::new(&name)
    }

    /// The terms of a client as an agreement under its seller's. The time makes it differ from all that were approved before.
    ///
    /// # Errors
    /// `A06` for terms that are invalid, or give more than the seller has.
    pub fn agreement(
        &self,
        seller: &Name,
        client: &Name,
        title: &str,
        terms: &Draft,
        now: Timestamp,
    ) -> Result<Agreement> {
        let text = format!(
            "# Proposed by {seller} at {now}.\nclient = {}\nunder = \"{seller}\"\n{}",
            Value::from(title),
            terms.text()
        );
        // The seller is not told where the operator keeps its files.
        self.0.with_sellers(file::parse(client, &text)?).map_err(|mut cause| {
            cause.at = None;
            cause
        })
    }

    /// Hands such an agreement to the officers, in the place of the client's earlier proposal.
    ///
    /// # Errors
    /// `A07` when too many wait; `F01` when it cannot be written.
    pub fn propose(&self, proposal: &Agreement) -> Result<()> {
        let _alone = self.lock()?;
        let is_other = |it: &&Agreement| {
            it.terms.under == proposal.terms.under && it.partner != proposal.partner
        };
        if self.all_in(PROPOSED)?.iter().filter(is_other).count() >= WAITING_MAX {
            return Err(AccessError::policy(
                Code::A07,
                format!("{WAITING_MAX} of your clients wait for the officers"),
            )
            .remedy("wait for their decisions, or take a proposal back"));
        }
        self.write(PROPOSED, &proposal.partner, &proposal.text)?;
        self.remove(DECLINED, &proposal.partner)
    }

    /// Makes an approved proposal the client's agreement, unless its seller has changed it or taken it back meanwhile.
    /// Returns whether the client's agreement now has this text.
    ///
    /// # Errors
    /// `F01` when it cannot be written.
    pub fn adopt(&self, approved: &Agreement) -> Result<bool> {
        let _alone = self.lock()?;
        if self.has(PROPOSED, approved) {
            self.write(CURRENT, &approved.partner, &approved.text)?;
            self.remove(PROPOSED, &approved.partner)?;
        }
        Ok(self.has(CURRENT, approved))
    }

    /// Declines a proposal for a reason, which its seller reads.
    ///
    /// # Errors
    /// `I86` when it does not wait; `F01` when it cannot be written.
    pub fn decline(&self, proposal: &Agreement, reason: &str) -> Result<()> {
        let _alone = self.lock()?;
        if !self.has(PROPOSED, proposal) {
            return Err(AccessError::input(Code::I86, "no such proposal of a client waits")
                .remedy("a freeze stops a client whose agreement holds"));
        }
        let text = format!("{}{REASON}{}", proposal.text, reason.replace(char::is_control, " "));
        self.write(DECLINED, &proposal.partner, &text)?;
        self.remove(PROPOSED, &proposal.partner)
    }

    /// Forgets a client's waiting or declined proposal.
    ///
    /// # Errors
    /// `F01` when it cannot be removed.
    pub fn take_back(&self, client: &Name) -> Result<()> {
        let _alone = self.lock()?;
        [PROPOSED, DECLINED].into_iter().try_for_each(|stage| self.remove(stage, client))
    }

    /// Leaves a client without an agreement. That gives nobody anything, so it needs no officer.
    ///
    /// # Errors
    /// `F01` when its file cannot be moved.
    pub fn end(&self, client: &Name) -> Result<()> {
        self.take_back(client)?;
        let _alone = self.lock()?;
        let Some(current) = self.read(CURRENT, client) else { return Ok(()) };
        self.write(ENDED, client, &current.text)?;
        self.remove(CURRENT, client)
    }

    /// Keeps other threads and programs from changing clients until it is dropped.
    fn lock(&self) -> Result<File> {
        let locked = File::open(&self.0.folder).and_then(|it| it.lock().map(|()| it));
        locked.map_err(|cause| AccessError::disk("lock the agreements", &self.0.folder, &cause))
    }

    fn path(&self, stage: &str, client: &Name) -> PathBuf {
        self.0.folder.join(stage).join(format!("{client}.toml"))
    }

    fn has(&self, stage: &str, own: &Agreement) -> bool {
        self.read(stage, &own.partner).is_some_and(|it| it.text == own.text)
    }

    fn read(&self, stage: &str, client: &Name) -> Option<Agreement> {
        let text = fs::read_to_string(self.path(stage, client)).ok()?;
        file::parse(client, &text).ok().filter(|it| it.client_title().is_some())
    }

    fn all_in(&self, stage: &str) -> Result<Vec<Agreement>> {
        Ok(self.names_in(stage)?.iter().filter_map(|it| self.read(stage, it)).collect())
    }

    fn names_in(&self, stage: &str) -> Result<Vec<Name>> {
        let files = super::folder::files(&self.0.folder.join(stage))?;
        Ok(files.iter().filter_map(|it| Name::new(it.file_stem()?.to_str()?).ok()).collect())
    }

    /// A reader finds the old text or the new one, never a part.
    fn write(&self, stage: &str, client: &Name, text: &str) -> Result<()> {
        let path = self.path(stage, client);
        let written =
            fs::create_dir_all(self.0.folder.join(stage)).and_then(|()| replace_file(&path, text));
        written.map_err(|cause| AccessError::disk("write an agreement", &path, &cause))
    }

    fn remove(&self, stage: &str, client: &Name) -> Result<()> {
        let path = self.path(stage, client);
        match fs::remove_file(&path)
            .and_then(|()| File::open(self.0.folder.join(stage))?.sync_all())
        {
            Err(cause) if cause.kind() != io::ErrorKind::NotFound => {
                Err(AccessError::disk("remove an agreement", &path, &cause))
            }
            _ => Ok(()),
        }
    }
}
