//! What `quorate release run` prints at its end: a paragraph for one release, a table for several.

use engine::run::Outcome;
use pages::report::bound;
use pages::terminal::Table;
use privacy::Budget;
use publication::Manifest;
use support::thousands;

/// The result for people. Of a held release it has nothing that was measured.
pub(super) fn of(outcomes: &[Outcome]) -> String {
    match outcomes {
        [one] => describe(one),
        several => table(several),
    }
}

fn table(outcomes: &[Outcome]) -> String {
    let mut text = String::new();
    if outcomes.iter().any(|it| !it.held) {
        text += "Each release's folder has report.html, with its figures and cautions; `quorate release list` shows where.\n";
    }
    if outcomes.iter().any(|it| it.held) {
        text += "For a held release: quorate release review RELEASE --by OFFICER\n";
    }
    text.push('\n');
    let mut table = Table::new(["release", "state", "cells shown", "rho charged"], [2]);
    let mut total = Budget::ZERO;
    for outcome in outcomes {
        let manifest = &outcome.publication.manifest;
        let (state, cells) = match (outcome.held, outcome.existed()) {
            (true, _) => ("held", String::new()),
            (false, true) => ("already published", thousands(manifest.cells_released)),
            (false, false) => ("published", thousands(manifest.cells_released)),
        };
        let charged = outcome.charged.unwrap_or(Budget::ZERO);
        total = total.saturating_add(charged);
        table.row([&manifest.id, state, &cells, &charged.rho.to_string()]);
    }
    table.row(["total", "", "", &total.rho.to_string()]);
    text + &table.to_string()
}

/// The tables that are withheld because too few of their groups had enough people.
pub(super) fn sparse_tables(manifest: &Manifest) -> Vec<&str> {
    let tables = manifest.marginals.iter().filter(|it| it.left_out && it.cells_in_code_list > 0);
    tables.map(|it| it.name.as_str()).collect()
}

fn describe(outcome: &Outcome) -> String {
    let manifest = &outcome.publication.manifest;
    if outcome.held {
        let (id, paid) = (
            &manifest.id,
            if outcome.existed() { "nothing more was charged" } else { "it was charged" },
        );
        return format!(
            "{id}: held for an officer; {paid}\n  next: quorate release review {id} --by OFFICER\n"
        );
    }
    let state = if outcome.existed() {
        &format!(
            "already published for the same days, on {}; nothing was charged (--correct --reason TEXT measures again)",
            manifest.measured_on()
        )
    } else {
        "published"
    };
    let left_out = sparse_tables(manifest);
    let left_out = match left_out[..] {
        [] => String::new(),
        _ => format!(
            "  not published as a whole: {}, because too few of their groups had enough people; without them \
             in the policy the others would have less noise\n",
            left_out.join(", ")
        ),
    };
    let once = if manifest.series.is_some() { ", once for all days of the month" } else { "" };
    format!(
        "{}: {state}\n  {} of {} cells, with {} people or more in each; {} suppressed to protect others\n{left_out}  \
         cost rho {}, delta {} (epsilon {} at delta {:.1e}){once}\n  {}\n",
        manifest.id,
        thousands(manifest.cells_released),
        thousands(manifest.cells_measured()),
        manifest.floor,
        thousands(manifest.cells_withdrawn),
        manifest.cost()[0],
        manifest.cost()[1],
        bound(manifest.epsilon),
        manifest.epsilon_delta,
        outcome.publication.path.join("report.html").display()
    )
}
