//! The page's section about itself: cost, hidden cells, accuracy, provenance.

use publication::Ratio;

use super::figures::{BudgetUse, MarginalCost, Provenance, QualityFigures, Report, TruthRow};
use super::html::Html;
use super::number;

/// What each marginal cost.
pub(super) fn costs(costs: &[MarginalCost]) -> Html {
    Html::of(
        "<table class=costs><caption>What each table cost, and what it published</caption><thead><tr><th scope=col>Table\
         <th scope=col>Product<th scope=col class=n><abbr title=\"cells one person may be in\">L\
         </abbr><th scope=col class=n>ρ<th scope=col class=n>δ\
         <th scope=col class=n><abbr title=\"standard deviation of the noise, people\">σ</abbr>\
         <th scope=col class=n><abbr title=\"threshold: a noisy count below it is not published\">T</abbr>\
         <th scope=col class=n>Published<th scope=col class=n>In code list<tbody>",
    )
    .each(costs, |table, it| {
        table
            .raw("<tr>")
            .head(&it.marginal)
            .cell(&it.product)
            .figure(&number::thousands(it.l0))
            .figure(&number::decimal(it.rho))
            .figure(&number::scientific(it.delta))
            .figure(&format!("{:.1}", it.sigma))
            .figure(&number::thousands(it.threshold))
            .figure(&number::thousands(it.cells_released))
            .figure(&number::thousands(it.cells_in_code_list))
    })
    .raw("</table>")
}

/// The quality figures of the tables.
pub(super) fn quality(figures: &[QualityFigures]) -> Html {
    let share = |it: Option<Ratio>| match it {
        None => "[c]".to_owned(),
        Some(it) => {
            let percent = |share: f64| format!("{:.2}", 100.0 * share);
            format!("{}% ({} to {})", percent(it.value), percent(it.lo), percent(it.hi))
        }
    };
    let covered = Html::of(
        "<table><caption>Whom the tables cover, and what contribution bounding removes, with 95% intervals</caption>\
         <thead><tr><th scope=col>Product<th scope=col>Rows by\
         <th scope=col class=n><abbr title=\"cells of one person that count\">Kept</abbr>\
         <th scope=col class=n><abbr title=\"measured: a person who is in more cells counts less in each\">Clipped at</abbr>\
         <th scope=col class=n>Cells lost to bounding<th scope=col class=n>Customers with any cell\
         <th scope=col class=n>Customers in no table\
         <th scope=col class=n>Web records with a readable host<tbody>",
    )
    .each(figures, |table, it| {
        table
            .raw("<tr>")
            .head(&it.product)
            .cell(&it.rows)
            .figure(&number::thousands(it.kept))
            .figure(&it.limit.map_or_else(|| "–".to_owned(), number::thousands))
            .figure(&share(it.bounding_loss))
            .figure(&share(it.coverage))
            .figure(&share(it.outside))
            .figure(&if it.rows == "site" { share(it.visible) } else { "–".to_owned() })
    })
    .raw("</table>");
    let measured: Vec<_> = figures.iter().filter(|it| !it.cells_per_person.is_empty()).collect();
    let by_region: Vec<_> = figures.iter().filter(|it| !it.visible_by_region.is_empty()).collect();
    let covered = covered.each(&by_region, |page, it| {
        page.raw("<details><summary>Readable hosts by region in ")
            .text(&it.product)
            .raw("</summary><table><caption>Web records with a readable host, with 95% intervals; regions with few ")
            .raw("records on either side are left out</caption>")
            .raw("<thead><tr><th scope=col>Home region<th scope=col class=n>Share of records<tbody>")
            .each(&it.visible_by_region, |table, (region, visible)| {
                table.raw("<tr>").head(region).figure(&share(Some(*visible)))
            })
            .raw("</table></details>")
    });
    covered.each(&measured, |page, it| {
        page.raw("<details><summary>Cells per person in ")
            .text(&it.product)
            .raw("</summary><table><caption>How many cells people are in, with 95% intervals</caption>")
            .raw("<thead><tr><th scope=col>Cells<th scope=col class=n>Share of people<tbody>")
            .each(&it.cells_per_person, |table, (cells, people)| {
                table.raw("<tr>").head(cells).figure(&share(Some(*people)))
            })
            .raw("</table></details>")
    })
}

/// The budget as one bar with its legend.
pub(super) fn budget(budget: &BudgetUse) -> Option<Html> {
    if budget.cap_rho.is_nan() || budget.cap_rho <= 0.0 {
        return None;
    }
    let mut parts: Vec<(&'static str, &str, f64)> = ["k0", "k1", "k2", "k3"]
        .into_iter()
        .cycle()
        .zip(&budget.spent)
        .map(|(class, it)| (class, it.product.as_str(), it.rho))
        .collect();
    parts.push(("reserve", "reserve for new questions", budget.reserve_rho));
    parts.push(("left", "left", budget.left_rho));
    parts.retain(|&(.., rho)| rho > 0.0);
    let bar =
        Html::of("<div class=budget aria-hidden=true>").each(&parts, |bar, (class, _, rho)| {
            bar.raw("<span class=")
                .raw(class)
                .raw(" style=\"flex-grow:")
                .text(&format!("{:.4}", rho / budget.cap_rho))
                .raw("\"></span>")
        });
    let legend = bar.raw("</div><ul class=keys>").each(&parts, |list, (class, name, rho)| {
        list.raw("<li><i class=")
            .raw(class)
            .raw("></i>")
            .text(name)
            .raw(" <b>ρ ")
            .text(&number::decimal(*rho))
            .raw("</b> ")
            .text(&number::percent(rho / budget.cap_rho))
    });
    Some(legend.raw("</ul>"))
}

/// What the caps mean over months.
pub(super) fn horizons(budget: &BudgetUse) -> Option<Html> {
    if budget.epsilon_by_horizon.is_empty() {
        return None;
    }
    let caption = Html::of(
        "<table><caption>The bound for one person over time, if every month is spent to its cap\
         </caption><thead><tr><th scope=col>Consecutive months<th scope=col class=n>ρ\
         <th scope=col class=n>ε<th scope=col class=n>at δ<tbody>",
    );
    let rows = caption.each(&budget.epsilon_by_horizon, |table, it| {
        table
            .raw("<tr>")
            .head(&it.months.to_string())
            .figure(&number::decimal(it.rho))
            .figure(&number::bound(it.epsilon))
            .figure(&number::scientific(it.delta))
    });
    Some(rows.raw("</table>"))
}

/// Why a table that was paid for shows nothing.
const LEFT_OUT: &str = ": fewer than half of its groups had enough people, and the others could have been worked out from other \
                        tables. Removing this table from the policy leaves more budget for the others";

/// Share of each code list that is published, as bars.
pub(super) fn hidden(costs: &[MarginalCost]) -> Html {
    // A table that appears in no file hides nothing.
    let lists: Vec<&MarginalCost> = costs.iter().filter(|it| it.cells_in_code_list > 0).collect();
    Html::of("<ul class=shares>")
        .each(&lists, |list, it| {
            let share = number::percent_of(it.cells_released, it.cells_in_code_list);
            let without = it.cells_in_code_list.saturating_sub(it.cells_released);
            list.raw("<li><span class=name>")
                .text(&it.marginal)
                .raw("</span><span class=share style=\"--w:")
                .text(&share)
                .raw("%\"></span><span class=count><b>")
                .text(&share)
                .raw("%</b> published, ")
                .text(&number::thousands(without))
                .raw(" of ")
                .text(&number::thousands(it.cells_in_code_list))
                .raw(" hidden")
                .raw(if it.left_out { LEFT_OUT } else { "" })
                .raw("</span>")
        })
        .raw("</ul>")
}

/// Error against the ground truth, per table and overall: with few intervals, one miss more or less is chance.
pub(super) fn truth(rows: &[TruthRow]) -> Html {
    let [cells, covered] = TruthRow::intervals(rows);
    Html::of(
        "<table><caption>Published figures compared with the simulated truth</caption><thead><tr>\
         <th scope=col>Table<th scope=col class=n>Cells compared\
         <th scope=col class=n>Median relative error\
         <th scope=col class=n>95% intervals that contain the true value\
         <th scope=col class=n>Fewest true people in a published cell<tbody>",
    )
    .each(rows, |table, it| {
        let row = table.raw("<tr>").head(&it.marginal).figure(&number::thousands(it.cells));
        if it.cells == 0 {
            return row.figure("–").figure("–").figure("–");
        }
        row.figure(&number::percent(it.median_relative_error))
            .figure(&number::thousands(it.covered))
            .figure(&number::thousands(it.smallest_published_truth))
    })
    .raw("<tr>")
    .head("All tables")
    .figure(&number::thousands(cells))
    .figure("–")
    .figure(&format!("{}, {}%", number::thousands(covered), number::percent_of(covered, cells)))
    .figure(&number::thousands(
        rows.iter().map(|it| it.smallest_published_truth).min().unwrap_or(0),
    ))
    .raw("</table>")
}

/// Versions, ids and hashes.
pub(super) fn provenance(report: &Report) -> Html {
    Html::of("<dl class=provenance>")
        .each(&report.provenance, |list, Provenance { name, value }| {
            let class = if name == "verify" { "<div class=command>" } else { "<div>" };
            list.raw(class)
                .raw("<dt>")
                .text(name)
                .raw("<dd><code>")
                .text(value)
                .raw("</code></div>")
        })
        .raw("</dl>")
}
