//! Holds a batch whose list changes too much at once, until the operator decides.
//!
//! Only totals decide this, as they decide whether any load is accepted (privacy model §10). An engineer decides on changes
//! of the data. Changes of objections and consent are an officer's to decide (`../permissions.rs`).

use std::collections::BTreeMap;

use error::{Code, Error, Result};
use vault::exclusions::{MASS_PEOPLE, MASS_PERCENT, is_mass};
use vault::list_history::{AcceptedChange, Dating};

use super::Load;
use crate::people::customers::Exclusions;
use crate::places::cells::{CellChanges, MOVED_M};
use crate::readers::tally::Tally;
use crate::record::schema::Class;
use crate::reports::load_report::IngestReport;
use crate::sources::discovery::SourceFile;

/// The name under which a list's share of second and further SIMs is recorded beside its gaps.
const FURTHER_SIMS: &str = "further SIMs";

/// 2 % of the cells: masts are moved one by one.
const CELLS_PERCENT: u64 = 2;

/// 5 cells: more than the three of a usual mast.
const CELLS_LEAST: u64 = 5;

/// Whether so many of a list's cells make a mass change.
pub const fn are_many_cells(cells: u64, listed: u64) -> bool {
    cells >= CELLS_LEAST && 100 * cells >= CELLS_PERCENT * listed
}

impl Load<'_> {
    /// Refuses the batch, unless the operator accepts its changes; a plan reports the refusal.
    pub(super) fn hold(&mut self, change: Error, report: &mut IngestReport) -> Result<()> {
        let Some(reason) = self.accepted else {
            return self.refuse(change, report);
        };
        report.warnings.push(format!("accepted ({reason}): {}", change.what()));
        self.lists
            .history
            .accepted
            .push(AcceptedChange { batch: report.name(), reason: reason.to_owned() });
        self.lists.history.accepted.dedup();
        Ok(())
    }

    /// Whether so many people make a mass change.
    pub(super) fn are_many_people(&self, people: u64) -> bool {
        is_mass(people, self.record.customers().into())
    }

    /// Notes a mass change of the people who were loaded; `contradicted` of them get other attributes.
    pub(super) fn weigh_customers(&mut self, contradicted: u64, report: &mut IngestReport) {
        let left_out = self.people.newly_left_out();
        let reasons = report.sims_excluded.iter().map(|(why, sims)| format!(", {why} {sims}"));
        let leaves_out = format!("are no longer counted{}", reasons.collect::<Vec<_>>().concat());
        let changes = [
            (left_out, leaves_out.as_str()),
            (contradicted, "get another gender, age or home"),
            (self.people.moved.contracts_cut, "lose a number"),
        ];
        if let Some((people, change)) =
            changes.into_iter().find(|(people, _)| self.are_many_people(*people))
        {
            let all = self.record.customers();
            self.mass_changes
                .insert(Class::Customers, format!("{people} of {all} people {change}"));
        } else if left_out > 0 {
            report.warnings.push(format!(
                "customers: this list leaves out {left_out} people who were counted and did not object; if it is wrong, \
                 the right list brings them back"
            ));
        }
    }

    /// Records the gaps of a whole list. A month's first has nobody to be held against, so its gaps are held against
    /// those of the month before.
    pub(super) fn weigh_gaps(
        &mut self,
        rows: &Tally,
        out: &Exclusions,
        further_sims: u64,
    ) -> Result<()> {
        // Objections never wait, and lists differ in how long they keep ended contracts.
        let left_out = out.iter().filter(|(why, _)| !["opt_out", "not_active"].contains(why));
        let mut gaps: BTreeMap<String, u64> =
            left_out.map(|(why, sims)| ((*why).to_owned(), *sims)).collect();
        for column in ["account_id", "gender", "postcode", "opt_out", "consent_vas"] {
            gaps.extend(rows.nulls().get(column).map(|sims| (format!("empty {column}"), *sims)));
        }
        let percent = |sims: u64| 100 * sims / rows.read.max(1);
        let month = self.period.before()?;
        let usual =
            self.vault.manifest().lists.get(&month.to_string()).map(|lists| &lists.gaps_percent);
        let is_first = self.vault.record(self.period).customers() == 0;
        if let Some(usual) = usual.filter(|usual| is_first && !usual.is_empty()) {
            for (gap, &sims) in &gaps {
                let (now, before) = (percent(sims), usual.get(gap).copied().unwrap_or_default());
                if sims >= MASS_PEOPLE && now >= before + MASS_PERCENT {
                    let what = format!(
                        "{gap} applies to {now} % of the SIMs, after {before} % in {month}"
                    );
                    self.mass_changes.insert(Class::Customers, what);
                }
            }
            // However the accounts were lost, each SIM of a person would count as somebody else.
            let (now, before) =
                (percent(further_sims), usual.get(FURTHER_SIMS).copied().unwrap_or_default());
            if 2 * (now + 1) <= before && (before - now) * rows.read >= 100 * MASS_PEOPLE {
                let what = format!(
                    "its accounts join {now} % of the SIMs to another of the same person, after {before} % in {month}"
                );
                self.mass_changes.entry(Class::Customers).or_insert(what);
            }
        }
        gaps.insert(FURTHER_SIMS.to_owned(), further_sims);
        self.lists.history.gaps_percent =
            gaps.into_iter().map(|(gap, sims)| (gap, percent(sims))).collect();
        Ok(())
    }

    /// Notes a mass change of cells, or warns of a smaller one. Who replaces days with a list has decided.
    pub(super) fn weigh_cells(&mut self, changes: &CellChanges) {
        let CellChanges { listed, moved, unexplained, .. } = *changes;
        if are_many_cells(unexplained, listed) && !self.declaration.replaces {
            let what = format!("{unexplained} of {listed} cells end, or move by over {MOVED_M} m");
            self.mass_changes.insert(Class::Cells, what);
        } else if let Some(days) = self.range(changes.days_moved) {
            self.book.note(vec![format!(
                "cells: {moved} of {listed} are over {MOVED_M} m from where an earlier topology has them, within {days}. \
                 Other days keep their own lists; if those were wrong: quorate ingest --days DAYS LIST"
            )]);
        }
    }

    /// Holds the batch for the mass changes that were noted.
    pub(super) fn hold_mass_changes(
        &mut self,
        files: &[SourceFile],
        report: &mut IngestReport,
    ) -> Result<()> {
        let customers =
            files.iter().find(|file| file.is_list() && file.mapping.class == Class::Customers);
        if let Some((refusal, list)) = self.refusal.take().zip(customers) {
            self.refuse(refusal.at(list.path.display()), report)?;
        }
        for (class, what) in std::mem::take(&mut self.mass_changes) {
            let Some(first) = files.iter().find(|file| file.mapping.class == class) else {
                continue;
            };
            let (versions, &mut standing) = self.lists.of_class(class);
            let parts = versions.last().into_iter().flat_map(|version| &version.files);
            let paths: Vec<String> = parts.map(|file| shell_word(&file.path)).collect();
            let accept = |days: &str| {
                format!("`quorate ingest --accept-changes REASON {days} {}`", paths.join(" "))
            };
            let month = accept(&format!("--period {}", self.period));
            let is_dated = standing.dating != Some(Dating::Correction);
            let choices = match self.range(standing.days).filter(|_| is_dated) {
                Some(days) if class == Class::Cells => {
                    format!(
                        "{}; if the earlier list was wrong: {month}",
                        accept(&format!("--days {days}"))
                    )
                }
                Some(days) => accept(&format!("--days {days}")),
                None => month,
            };
            let change = Error::input(Code::I27, format!("the list of {} waits for a decision: {what}", class.name()))
                .at(first.path.display())
                .allowed(format!("changes to under {MASS_PERCENT} % of the people and {CELLS_PERCENT} % of the cells"))
                .remedy(format!(
                    "if the list is wrong, deliver the right one; if it is right: {choices}. Until then only the objections \
                     of this batch are loaded"
                ));
            self.hold(change, report)?;
        }
        Ok(())
    }
}

/// A path as one word of a shell.
fn shell_word(path: &str) -> String {
    let is_plain = path.chars().all(|sign| sign.is_alphanumeric() || "/._-=:".contains(sign));
    if is_plain { path.to_owned() } else { format!("'{}'", path.replace('\'', r"'\''")) }
}
