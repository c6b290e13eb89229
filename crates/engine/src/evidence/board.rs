//! The first page of evidence: what a board needs in order to decide, without a formula.

use ledger::evidence::Evidence;

use pages::report::html::Html;

/// Adds the verdict, the risk of a month beside that of a year, and what may not be concluded.
pub(super) fn page(page: Html, evidence: &Evidence) -> Html {
    let attacks = evidence.results.chunk_by(|one, other| one.attack == other.attack);
    let failed = attacks.clone().filter(|it| it.iter().any(|it| !it.passed)).count();
    let all = attacks.count();
    let (verdict, found) = if evidence.passed() {
        (
            "<p class=verdict><b>Passed.</b> ",
            format!(
                "None of {all} published attacks learned more about a person than the theory allows."
            ),
        )
    } else {
        (
            "<p class=\"verdict failed\"><b>Failed: this evidence permits no release.</b> ",
            format!("{failed} of {all} published attacks did not end as they must."),
        )
    };
    let mut sizes: Vec<u32> = evidence.losses.iter().map(|it| it.people).collect();
    sizes.sort_unstable();
    sizes.dedup();
    let row = |page: Html, people: &u32| {
        let told = |months| {
            let own = evidence.losses.iter().find(|it| (it.people, it.months) == (*people, months));
            own.map_or("no guarantee".to_owned(), |it| format!("{:.1} %", 100.0 * it.told_apart))
        };
        page.raw("<tr>").head(&who(*people)).figure(&told(1)).figure(&told(12))
    };
    page.raw("<section class=board><h2>For the board</h2>")
        .raw(verdict)
        .text(&found)
        .raw("<p>")
        .text(&format!(
            "The attacks ran against this program and the policy of {}, on a simulated town{}. The result holds until {}, \
             unless the policy or the program changes.",
            evidence.instance,
            if evidence.quick { ", in a quick run" } else { "" },
            evidence.expires
        ))
        .raw(
            "<h3>The risk that remains</h3><p>Suppose that an attacker knows everything about everybody else, and sees \
             two sets of releases: one with somebody's records, and one without. This is how often any attacker can say \
             which is which, if the whole budget is spent. A coin is right 50 % of the time; exact counts allow 100 %.\
             <table><thead><tr><th>Whose records<th class=n>One month<th class=n>Twelve months<tbody>",
        )
        .each(&sizes, row)
        .raw(
            "</table><h3>What to keep in mind</h3><ul><li>The risk grows with every month of releases. Lower caps in the \
             policy slow that growth, and make the numbers less accurate.<li>Facts about groups are published on purpose, \
             and may also be true of a member.<li>The attacks test what is released. They do not test who can reach the \
             operator's own records.<li>This is evidence for a decision. It does not certify that the law is met.</ul></section>",
        )
}

/// A person or a household, in words.
pub(super) fn who(people: u32) -> String {
    match people {
        1 => "one person".to_owned(),
        people => format!("a household of {people}"),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn the_year_stands_beside_the_month_before_any_detail() {
        let loss = |people: u32, months: u32, told: f64| json!({ "people": people, "months": months, "epsilon": 1.0, "delta": 1e-9, "told_apart": told });
        let evidence: Evidence = serde_json::from_value(json!({
            "schema": Evidence::SCHEMA, "instance": "<b>", "issued": "2026-10-01", "expires": "2027-10-01",
            "policy_hash": "", "code_hash": "", "program": "", "seed": 1, "quick": true, "summary": "", "sections": [],
            "not_shown": [], "products": null, "coverage": [], "results": [],
            "losses": [loss(1, 1, 0.588), loss(4, 1, 0.814), loss(1, 12, 0.781)],
        }))
        .unwrap();
        let whole = crate::evidence::page::of(&evidence);
        let first = whole.split_once("<h2>The run").unwrap().0;
        let texts = first.split('<').filter_map(|it| Some(it.split_once('>')?.1));
        let texts = texts.filter(|it| !it.is_empty()).collect::<Vec<_>>().join("|");
        let table =
            "One month|Twelve months|one person|58.8 %|78.1 %|a household of 4|81.4 %|no guarantee";
        assert!(texts.contains(table) && texts.contains("policy of &lt;b"), "{texts}");
    }
}
