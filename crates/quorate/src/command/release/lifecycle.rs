//! `quorate release inbox | show | review | notices`: what waits for officers, and what has become of releases.

use std::fmt::Write;

use clap::Args;
use engine::run::{Addressee, Compared, Inbox, Life, Stage, all_lives, read_ledger};
use error::{Code, Error, Result};
use planning::policy::Policy;
use publication::ALL;
use serde_json::json;
use support::thousands;
use vault::instance::Instance;

use crate::command::decide::with_run;
use crate::command::user::{accounts, officer, waits};
use crate::output::Output;

/// 20 cells: the largest changes fit on a screen, and `--json` has all.
const SHOWN: usize = 20;

/// A held release, and who looks at it.
#[derive(Args)]
pub struct Review {
    /// Its id, as `quorate release inbox` shows it.
    id: String,
    /// An officer who approved it; the password is prompted for, or read from the first line of standard input.
    #[arg(long, value_name = "NAME")]
    by: String,
}

impl Review {
    pub fn run(self, instance: &Instance, policy: &Policy, output: &Output) -> Result<()> {
        let officer = officer(&accounts(instance)?, &self.by)?;
        let review = with_run(instance, policy, |run| run.review(&self.id, &officer))?;
        let (mut rows, own) = (review.rows(), &review.publication);
        let refusal =
            with_run(instance, policy, |run| Ok(run.check_not_outdated(&own.manifest).err()))?;
        let next = match &refusal {
            Some(refusal) => refusal.to_string(),
            None => {
                format!("next: quorate release publish {} --by {} --reason TEXT", self.id, self.by)
            }
        };
        let previous = review.previous.as_ref().map(|it| it.manifest.id.as_str());
        let methods =
            review.previous.as_ref().and_then(|it| own.manifest.method_change(&it.manifest));
        if let Some([before, now]) = methods {
            Output::note(&format!(
                "the method of estimation changed from version {before} to {now}; a difference may come from that alone"
            ));
        }
        let keys: Vec<&str> = own.sheet.keys.iter().map(|it| it.name()).collect();
        let value = json!({ "manifest": own.manifest, "previous": previous, "method_change": methods, "keys": keys, "cells": rows, "refusal": refusal.as_ref().map(error::Error::what) });
        rows.sort_by_key(|it| {
            std::cmp::Reverse((it.before.map(|before| it.people.abs_diff(before)), it.people))
        });
        output.result(&value, || {
            let which = previous.map_or_else(
                || "the largest".to_owned(),
                |it| format!("the largest changes since {it}"),
            );
            let cells: String = rows.iter().take(SHOWN).map(cell).collect();
            format!(
                "{}\n{} of {} cells would be published; {which}:\n{cells}page: {}\n{next}",
                headline(&review.life),
                thousands(own.manifest.cells_released),
                thousands(own.manifest.cells_measured()),
                own.path.join("report.html").display(),
            )
        })
    }
}

fn cell(of: &Compared) -> String {
    let labels: Vec<&str> = of.labels.iter().map(String::as_str).filter(|it| *it != ALL).collect();
    let before = of.before.map_or_default(|it| format!(", was {}", thousands(it)));
    let [people, lo, hi] = [of.people, of.lo, of.hi].map(thousands);
    format!("  {:<24} {:<28} {people:>10} ({lo} to {hi}){before}\n", of.level, labels.join(", "))
}

fn headline(of: &Life) -> String {
    let days = of.days.as_ref().map_or_default(|it| format!(", {it}"));
    let cost = of.rho.as_ref().map_or_default(|it| format!(", rho {it}"));
    format!("{}: {}{days}{cost}", of.id, of.stage.word())
}

/// Shows what waits.
pub fn inbox(instance: &Instance, policy: &Policy, output: &Output) -> Result<()> {
    let inbox = with_run(instance, policy, |run| run.inbox())?;
    output.result(&inbox, || {
        let Inbox { proposals, outdated, held, policy, agreements, nominations, frozen } = &inbox;
        let proposals = proposals.iter().map(|it| match it.stage {
            Stage::Approved => format!("{}; `quorate release run` may run it", headline(it)),
            _ => format!(
                "{}; {} of {} officers have approved it",
                headline(it),
                it.approvals,
                it.needed
            ),
        });
        let held = held
            .iter()
            .map(|it| format!("{}; `quorate release review` shows its values", headline(it)));
        let missing = Some(policy.approvals_missing).filter(|it| *it > 0);
        let lines: Vec<String> = (frozen
            .iter()
            .map(|it| format!("{}: frozen ({})", it.of, it.reason)))
        .chain(missing.map(|it| format!("policy: changed; approvals missing: {it}")))
        .chain(
            agreements
                .iter()
                .map(|it| format!("agreement {}: approvals missing: {}", it.partner, it.missing)),
        )
        .chain(nominations.iter().map(|it| format!("{}: {}", it.officer, waits(it))))
        .chain(proposals)
        .chain(outdated.iter().map(|it| {
            format!("{}: its plan has changed since it was approved; propose it again", it.id)
        }))
        .chain(held)
        .collect();
        if lines.is_empty() { "nothing waits".to_owned() } else { lines.join("\n") }
    })
}

/// Shows the steps of a release.
pub fn show(instance: &Instance, id: &str, output: &Output) -> Result<()> {
    let life = all_lives(&*read_ledger(instance)?).into_iter().find(|it| it.id == id).ok_or_else(
        || {
            Error::input(Code::I64, format!("there is no proposal or release `{id}`"))
                .remedy("`quorate release inbox` and `quorate ledger list` show them")
        },
    )?;
    output.result(&life, || {
        let mut text = headline(&life) + "\n";
        for it in &life.steps {
            let (hash, by) = (
                it.hash.get(..8).unwrap_or_default(),
                if it.by.is_empty() { &it.role } else { &it.by },
            );
            let line = format!(
                "  entry {:<5} {}  {:<10} {hash}  {by}  {}",
                it.entry, it.at, it.what, it.reason
            );
            let _ = writeln!(text, "{}", line.trim_end());
        }
        text
    })
}

/// Lists the notices, each with the recipients who are owed it.
pub fn list_notices(instance: &Instance, policy: &Policy, output: &Output) -> Result<()> {
    let (value, text) = with_run(instance, policy, |run| {
        let (mut value, mut text) = (Vec::new(), String::new());
        for notice in run.notices_for_operator()? {
            let _ = writeln!(text, "{notice}");
            let to = run.addressees(&notice)?;
            for Addressee { partner, contact, .. } in &to {
                let contact = contact.as_deref().unwrap_or("no contact is recorded");
                let _ = writeln!(text, "  to {partner} ({contact})");
            }
            value.push(json!({ "notice": notice, "to": to }));
        }
        Ok((value, text))
    })?;
    output.result(&value, || {
        if text.is_empty() { "no release was superseded or withdrawn".to_owned() } else { text }
    })
}
