//! `quorate estimate`: one measure from the published figures, with its range.

use std::path::Path;

use clap::Args;
use engine::run::{Program, Run};
use error::Result;
use planning::policy::Policy;
use query::{Answer, Database, Estimated, QuerySession, SnapshotCache};
use serde_json::{Value, json};
use vault::instance::Instance;

use crate::command::query::acting_for;
use crate::command::{PROGRAM, code_hash, waiting};
use crate::output::Output;

/// Estimate a measure from the published figures, with its range; nothing is charged.
#[derive(Args)]
pub struct Estimate {
    /// What to estimate, e.g. visits; without any argument, the measures are listed.
    measure: Option<String>,
    /// The codes of places of one level, or own zones, separated by commas.
    #[arg(long, value_name = "PLACES", requires = "measure")]
    place: Vec<String>,
    /// The places in which trips end, or commuters work.
    #[arg(long, value_name = "PLACES", requires = "measure")]
    to: Vec<String>,
    /// The domains of listed sites.
    #[arg(long, value_name = "SITES", requires = "measure")]
    site: Vec<String>,
    /// A month, a week, a date or a span: 2026-10, 2026-W41, 2026-10-07 or 2026-10-05..2026-10-11. By default, the newest month.
    #[arg(long, value_name = "PERIOD", requires = "measure")]
    period: Option<String>,
    /// Breakdowns: place, to, or keys such as day and hour.
    #[arg(long, value_name = "KEYS", requires = "measure")]
    by: Vec<String>,
    /// count, which is the default; share, of the last breakdown; per_resident, for each 100; or index, where 100 is as among everybody.
    #[arg(long, value_name = "FORM", requires = "measure")]
    form: Option<String>,
    /// What to compare with: `before`, `year_before`, a period, or another place or site.
    #[arg(long, value_name = "OTHER", requires = "measure")]
    against: Option<String>,
    /// Whom to count: adults, which is the default wherever a release has weights, or customers.
    #[arg(long, value_name = "BASIS", requires = "measure")]
    basis: Option<String>,
    /// Confine it to labels of any other key, e.g. hour=13; may be repeated.
    #[arg(long = "where", value_name = "KEY=LABEL", value_parser = condition, requires = "measure")]
    conditions: Vec<Condition>,
    /// Read as an analyst of this partner, so that its agreement applies. By default, the operator reads for itself.
    #[arg(long = "as", value_name = "PARTNER", requires = "measure")]
    partner: Option<String>,
    /// The purpose: one of those in the partner's agreement.
    #[arg(long, value_name = "PURPOSE", default_value = "", requires = "partner")]
    purpose: String,
    /// Print the estimates as CSV.
    #[arg(long, requires = "measure")]
    csv: bool,
}

#[derive(Clone)]
struct Condition {
    key: String,
    labels: String,
}

fn condition(text: &str) -> std::result::Result<Condition, &'static str> {
    let (key, labels) = text
        .split_once('=')
        .filter(|(key, labels)| !key.is_empty() && !labels.is_empty())
        .ok_or("write a key and its label, as in hour=13")?;
    Ok(Condition { key: key.to_owned(), labels: labels.to_owned() })
}

impl Estimate {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        if self.measure.is_none() {
            return list_measures(output);
        }
        let instance = Instance::open(folder)?;
        let (policy, code_hash) = (Policy::read(&instance)?, code_hash()?);
        let run = Run {
            waiting: &waiting,
            ..Run::new(&instance, &policy, Program { name: PROGRAM, digest: &code_hash })?
        };
        let partner = acting_for(&run, self.partner.as_deref(), &self.purpose)?;
        let cache = SnapshotCache::default();
        let session = QuerySession::open(&run, &cache, (Database::Released, None), partner)?;
        let Estimated { mut json, rows, notices, .. } = session.estimate(&self.fields())?;
        for notice in &notices {
            Output::note(notice);
        }
        let table_of = |batches| Answer { schema: rows.schema(), rows: batches, paid: Vec::new() };
        if self.csv {
            return Output::raw(&table_of(vec![rows.clone()]).to_csv()?);
        }
        json["notices"] = notices.into();
        let shown = rows_to_show(&json);
        let table = table_of(shown.iter().map(|row| rows.slice(*row, 1)).collect()).to_table()?;
        let left_out = match rows.num_rows() - shown.len() {
            0 => String::new(),
            count => format!("\n{count} rows have no figure; --csv and --json list them"),
        };
        output.result(&json, || {
            format!("{}\n{table}{left_out}{}", heading(&json), corrections(&json))
        })
    }

    /// The request as the HTTP route takes it.
    fn fields(&self) -> Vec<(String, String)> {
        let named = [
            ("measure", self.measure.as_slice()),
            ("place", self.place.as_slice()),
            ("to", self.to.as_slice()),
            ("site", self.site.as_slice()),
            ("period", self.period.as_slice()),
            ("by", self.by.as_slice()),
            ("form", self.form.as_slice()),
            ("against", self.against.as_slice()),
            ("basis", self.basis.as_slice()),
        ];
        let named = named.into_iter().flat_map(|(name, values)| {
            values.iter().map(move |value| (name.to_owned(), value.clone()))
        });
        let conditions = self.conditions.iter().cloned();
        named.chain(conditions.map(|Condition { key, labels }| (key, labels))).collect()
    }
}

fn text<'json>(json: &'json Value, key: &str) -> &'json str {
    json[key].as_str().unwrap_or_default()
}

/// The positions of the estimates for the screen. A regional operator's few figures would be lost among the
/// country's empty places, so rows without a figure are left out where they are more than a day's hours.
fn rows_to_show(answer: &Value) -> Vec<usize> {
    const EMPTY_ROWS_MAX: usize = 24;
    let estimates = answer["estimates"].as_array().map_or(&[][..], Vec::as_slice);
    let is_empty = |row: &usize| estimates[*row]["value"].is_null();
    let shows_empty = (0..estimates.len()).filter(is_empty).count() <= EMPTY_ROWS_MAX;
    (0..estimates.len()).filter(|row| shows_empty || !is_empty(row)).collect()
}

/// What the numbers of an answer are.
fn heading(answer: &Value) -> String {
    let [measure, definition, counts, period] =
        ["measure", "definition", "counts", "period"].map(|key| text(answer, key));
    let against = answer["against"].as_str().map(|other| format!("; change in % against {other}"));
    let covered = answer["covers_of_one_person"].as_u64();
    let covered = covered.map(|most| format!("; one person counts with {most} at most"));
    format!(
        "{measure}: {definition}\n{period}, {counts}, with 95 % ranges{}{}",
        against.unwrap_or_default(),
        covered.unwrap_or_default()
    )
}

/// A line for each correction that any figure got.
fn corrections(answer: &Value) -> String {
    let lines = answer["corrections"].as_array().into_iter().flatten();
    lines.map(|correction| ["\ncorrected: ", text(correction, "reason")].concat()).collect()
}

fn list_measures(output: &Output) -> Result<()> {
    let measures = query::measures();
    output.result(&json!({ "measures": measures }), || {
        let lengths = measures.iter().map(|measure| text(measure, "name").len());
        let width = lengths.max().unwrap_or_default();
        let line = |measure: &Value| {
            format!("{:width$}  {}", text(measure, "name"), text(measure, "definition"))
        };
        measures.iter().map(line).collect::<Vec<_>>().join("\n")
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::rows_to_show;

    #[test]
    fn many_rows_without_a_figure_are_left_off_the_screen_and_a_few_are_shown() {
        let shown = |empty_rows: usize| {
            let mut estimates = vec![json!({ "value": null }); empty_rows];
            estimates.push(json!({ "value": 500 }));
            rows_to_show(&json!({ "estimates": estimates }))
        };
        assert_eq!(shown(2), [0, 1, 2]);
        assert_eq!(shown(25), [25]);
    }
}
