//! Runs one SQL statement and formats its answer, for `quorate query` and its prompt.

use access::{Happened, Trail};
use engine::run::of_access;
use error::Result;
use privacy::Budget;
use query::{Answer, Notices, Paid, QuerySession};
use serde_json::{Value, json};
use support::thousands;

/// What one statement came to, for people or for machines.
pub struct Reply {
    /// The data.
    pub text: String,
    /// The same for machines.
    pub value: Value,
    /// What was charged and what is hidden, to be shown with the data.
    pub notes: Vec<String>,
}

/// Asks one statement; what is charged for it is noted.
pub fn ask(session: &QuerySession<'_>, trail: &Trail, sql: &str, csv: bool) -> Result<Reply> {
    let decision = session.decide(sql)?;
    let mut notices = Notices::default();
    let answer = session.answer_and_tell(&decision, &mut notices)?;
    note_charges(&answer, trail)?;
    let text = match (csv, decision.explain) {
        (true, _) => answer.to_csv()?,
        (false, true) => answer.lines(),
        (false, false) => format!("{}\n({})", answer.to_table()?, rows(&answer)),
    };
    let questions: Vec<Value> = answer.paid.iter().map(paid).collect();
    let value = json!({
        "columns": answer.schema.fields().iter().map(|it| it.name()).collect::<Vec<_>>(),
        "rows": answer.to_json()?,
        "questions": questions,
    });
    Ok(Reply { text, value, notes: notices.lines(&answer.paid, cost_and_groups) })
}

/// Notes in the trail what was charged for an answer.
fn note_charges(answer: &Answer, trail: &Trail) -> Result<()> {
    for it in answer.paid.iter().filter(|it| it.charged != Budget::ZERO) {
        trail.note(Happened::Charged, None, None, Some(&it.id)).map_err(of_access)?;
    }
    Ok(())
}

/// Says what a statement would cost.
pub fn dry_run(session: &QuerySession<'_>, sql: &str) -> Result<Reply> {
    let decision = session.decide(sql)?;
    let explained = session.explain(&decision)?;
    let cost = session.cost(&decision)?;
    let refusal = session.affords(std::slice::from_ref(&decision)).err();
    let value = json!({
        "plan": explained,
        "refused": refusal.as_ref().map(|refusal| refusal.code().as_str()),
        "rho": cost.whole.rho.to_string(),
        "delta": cost.whole.delta.to_string(),
        "rho_due": cost.due.rho.to_string(),
        "delta_due": cost.due.delta.to_string(),
    "rho_due_at_most": session.due_at_most(&decision)?.unwrap_or(cost.due.rho).to_string(),
    });
    let due = if decision.is_free() {
        "nothing is charged".to_owned()
    } else if let Some(refusal) = refusal {
        format!(
            "it would be refused ({}), and cost nothing: {}",
            refusal.code().as_str(),
            refusal.what()
        )
    } else if cost.due == Budget::ZERO {
        "asked before: nothing would be charged".to_owned()
    } else {
        format!("rho {} and delta {} would be charged", cost.due.rho, cost.due.delta)
    };
    Ok(Reply { text: format!("{explained}{due}"), value, notes: decision.notes.clone() })
}

fn cost_and_groups(it: &Paid) -> String {
    let known = if it.is_of_release() { "released" } else { "asked before" };
    let charged = if it.charged == Budget::ZERO {
        format!("{known}, nothing was charged (measured on {})", it.measured_on)
    } else {
        format!("rho {} and delta {} were charged", it.charged.rho, it.charged.delta)
    };
    let [shown, asked] = [it.shown, it.asked].map(thousands);
    format!("{}: {charged}; {shown} of {asked} groups are published", it.id)
}

fn paid(it: &Paid) -> Value {
    json!({
        "id": it.id,
        "measured_on": it.measured_on,
        "rho": it.charged.rho.to_string(),
        "delta": it.charged.delta.to_string(),
        "groups_published": it.shown,
        "groups_asked": it.asked,
        "cells_released": it.published,
        "cells_in_code_list": it.listed,
        "notes": it.notes,
    })
}

fn rows(answer: &Answer) -> String {
    let is_hidden = !answer.paid.is_empty() && answer.paid.iter().all(|it| it.shown == 0);
    match answer.len() {
        0 if is_hidden => "no rows: none of the groups is published".to_owned(),
        0 => "no rows".to_owned(),
        1 => "1 row".to_owned(),
        more => format!("{} rows", thousands(u64::try_from(more).unwrap_or(u64::MAX))),
    }
}
