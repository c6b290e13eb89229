//! Evidence as one page, for a reader who is not a statistician. It loads nothing and has no script.

use ledger::evidence::{
    Coverage, Evidence, Outcome, PrivacyLoss, ProductLoss, Section, Topic, Wanted,
};

use super::board;
use pages::report::html::Html;

const HEAD: &str = "<!doctype html><html lang=en><meta charset=utf-8>\
    <meta name=viewport content=\"width=device-width,initial-scale=1\"><title>Evidence of attacks</title><style>\
    body{font:1rem/1.5 system-ui,sans-serif;color:#1b1b1b;background:#fff;max-width:62rem;margin:2rem auto;padding:0 1rem}\
    h2{margin-top:2.5rem;border-bottom:1px solid #bbb}h3,h4{margin-bottom:.2rem}p,li{max-width:48rem}\
    table{border-collapse:collapse;width:100%;margin:.5rem 0 1rem}caption{text-align:left}\
    th,td{text-align:left;vertical-align:top;padding:.25rem .75rem .25rem 0;border-bottom:1px solid #ddd}\
    tbody th{font-weight:400;width:32%}td{overflow-wrap:anywhere}.n{text-align:right;font-variant-numeric:tabular-nums}\
    .verdict{padding:.75rem 1rem;border-left:.4rem solid #00703c;background:#f3f2f1;max-width:none}\
    .verdict.failed{border-color:#b10e1e}tr.failed,b.failed{color:#b10e1e;font-weight:700}small{color:#505a5f}\
    .board{break-after:page}\
    </style><main><h1>Evidence of attacks</h1>";

const READING: &str = "<h2>All results</h2><p><b>Told apart</b> is how often an attacker who sees a release with a person \
    and one without says which is which. <b>Guessed right</b> is how often a yes or no about one release is correct. For \
    both, 0.5 is guessing and 1 is certainty. A <b>share</b> runs from 0 to 1. <b>ε</b> is the smallest privacy loss that \
    explains what was seen. Each limit is wrong once in 1,000 times. <b>At 1 %</b> is the share of people whom the \
    attacker finds if it may be wrong about 1 % of those who are not there; guessing finds 0.010. <b>At 0.1 %</b> is the \
    same for a more careful attacker. <b>Worst</b> is “told apart” for the person who is easiest to find. A dash means too \
    few rounds, or another kind of game.<p>Without protection an attack must reach <b>at \
    least</b> the stated value, or it is too weak to count. With protection it may reach <b>at most</b> the bound. The \
    limits decide, because a measured value can pass its bound by chance.";

/// The page.
pub(super) fn of(evidence: &Evidence) -> String {
    let facts = [
        ("Instance", evidence.instance.clone()),
        (
            "Valid",
            format!(
                "{} to {}, for this policy and this program",
                evidence.issued, evidence.expires
            ),
        ),
        ("Policy", evidence.policy_hash.clone()),
        ("Program", format!("{}, {}", evidence.program, evidence.code_hash)),
        (
            "Run",
            format!("{}, seed {}", if evidence.quick { "quick" } else { "full" }, evidence.seed),
        ),
    ];
    let attacks: Vec<&[Outcome]> =
        evidence.results.chunk_by(|one, other| one.attack == other.attack).collect();
    let page = board::page(Html::of(HEAD), evidence)
        .raw("<h2>The run</h2><p>")
        .text(&evidence.summary)
        .raw("<table>")
        .each(&facts, |page, (name, value)| page.raw("<tr>").head(name).cell(value))
        .raw("</table><h2>What this does not show</h2><ul>")
        .each(&evidence.not_shown, |page, it| page.raw("<li>").text(it))
        .raw("</ul>");
    let page = losses(page, &evidence.losses).each(evidence.products.as_slice(), products);
    coverage(page, &evidence.coverage)
        .each(&evidence.sections, |page, it| section(page, it, &evidence.results))
        .raw(READING)
        .each(&attacks, |page, it| attack(page, it))
        .raw("</main></html>\n")
        .as_str()
        .to_owned()
}

fn losses(page: Html, losses: &[PrivacyLoss]) -> Html {
    page.raw(
        "<h2>What theory allows</h2><p>These bounds hold for every attack, known or not, if the whole budget is spent. A \
         household is protected less than one person. A household that is missing from the table has no guarantee in terms \
         of ε over that time.<table><thead><tr><th>Who<th class=n>Months<th class=n>ε<th class=n>δ\
         <th class=n>Told apart at most<tbody>",
    )
    .each(losses, |page, it| {
        page.raw("<tr>")
            .head(&board::who(it.people))
            .figure(&it.months.to_string())
            .figure(&format!("{:.2}", it.epsilon))
            .figure(&format!("{:.2e}", it.delta))
            .figure(&format!("{:.1} %", 100.0 * it.told_apart))
    })
    .raw("</table>")
}

fn products(page: Html, loss: &ProductLoss) -> Html {
    let tighter = loss.epsilon_by_distribution.map_or_else(String::new, |it| {
        format!(" The privacy-loss distribution of their noise gives a second upper bound: ε {it:.2} at the same δ.")
    });
    page.raw("<p>").text(&format!(
        "Without questions, the products of the most expensive month cost one person ρ {}. By the ledger's conversion \
         that is ε {:.2} at δ {:.2e}.{tighter}",
        loss.rho, loss.epsilon, loss.delta
    ))
}

fn coverage(page: Html, coverage: &[Coverage]) -> Html {
    let row = |page: Html, it: &Coverage| {
        page.raw("<tr>")
            .head(&it.release)
            .figure(&format!("{} of {}", it.contained, it.intervals))
            .figure(&format!("{:.1} % to {:.1} %", 100.0 * it.low, 100.0 * it.high))
            .cell(if it.high < 0.95 { "fewer than stated" } else { "no sign of too few" })
    };
    page.raw(
        "<h2>How often the intervals were right</h2><p>Each published count has an interval that should contain the true \
         count 95 times in 100. Every person of the simulated town is in one cell of a table, so this tests the noise and \
         the threshold. It does not test what is lost of people who are in many cells, or errors of location.\
         <table><thead><tr><th>release<th class=n>contained the true count<th class=n>99.9 % limits<th>verdict<tbody>",
    )
    .each(coverage, row)
    .raw("</table>")
}

fn section(page: Html, section: &Section, results: &[Outcome]) -> Html {
    let topic = |page: Html, topic: &Topic| {
        let page = page.raw("<h3>").text(&topic.question).raw("</h3><p>").text(&topic.answer);
        let link = |page: Html, name: &String| {
            let mut own = results.iter().filter(|it| it.attack == *name).peekable();
            if own.peek().is_none() {
                return page.raw(" ").text(name).raw(" (not played)");
            }
            let state =
                if own.all(|it| it.passed) { " (passed)" } else { " <b class=failed>(FAILED)</b>" };
            page.raw(" <a href=\"#").text(name).raw("\">").text(name).raw("</a>").raw(state)
        };
        match &topic.attacks[..] {
            [] => page,
            attacks => page.raw("<br><small>Attacks:").each(attacks, link).raw("</small>"),
        }
    };
    let page = page.raw("<h2>").text(&section.title).raw("</h2><p><small>").text(&section.source);
    page.raw("</small>").each(&section.topics, topic)
}

/// The results of one attack.
fn attack(page: Html, results: &[Outcome]) -> Html {
    let Some(first) = results.first() else { return page };
    let about = format!("After {}; {:.1} seconds.", first.source, first.seconds);
    let games: Vec<&[Outcome]> = results
        .chunk_by(|one, other| (&one.question, &one.world) == (&other.question, &other.world))
        .collect();
    let page = page.raw("<h3 id=\"").text(&first.attack).raw("\">").text(&first.attack);
    page.raw("</h3><p><small>").text(&about).raw("</small>").each(&games, |page, it| game(page, it))
}

fn game(page: Html, results: &[Outcome]) -> Html {
    let Some(first) = results.first() else { return page };
    let against = match (first.under_policy, first.against_program) {
        (true, _) => "the program, under your policy",
        (false, true) => "the program, at the laboratory's prices",
        (false, false) => "the noise alone",
    };
    let row = |page: Html, it: &Outcome| {
        let limits = it.high.map_or_else(
            || format!("{:.3} or more", it.low),
            |high| format!("{:.3} to {high:.3}", it.low),
        );
        let wanted = match it.wanted {
            Wanted::AtLeast(least) => format!("at least {least:.3}"),
            Wanted::AtMost(most) => format!("at most {most:.3}"),
            Wanted::Chance(chance) => format!("about {chance:.3}"),
        };
        let page = page.raw(if it.passed { "<tr>" } else { "<tr class=failed>" }).head(&it.release);
        let more = [it.true_alarms_at_1_percent, it.true_alarms_at_01_percent, it.worst_target];
        page.figure(&format!("{:.3}", it.value))
            .figure(&limits)
            .figure(&wanted)
            .each(&more, |page, it| {
                page.figure(&it.map_or("–".to_owned(), |it| format!("{it:.3}")))
            })
            .cell(&it.verdict)
    };
    page.raw("<table><caption><b>")
        .text(&first.question)
        .raw("</b><br><small>")
        .text(&format!("Against {against}: {}. Queries: {}; published numbers: {}.", first.world, first.queries, first.answers))
        .raw("</small></caption><thead><tr><th>release<th class=n>")
        .text(&first.measure)
        .raw("<th class=n>99.9 % limits<th class=n>must be<th class=n>at 1 %<th class=n>at 0.1 %<th class=n>worst<th>verdict<tbody>")
        .each(results, row)
        .raw("</table>")
}
