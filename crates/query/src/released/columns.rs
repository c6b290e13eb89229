//! The columns of released tables, from the headers of their files alone.

use std::collections::BTreeSet;
use std::sync::Arc;

use arrow::datatypes::{DataType, Field, Schema, SchemaRef};
use publication::dimension::{self, Dimension};
use publication::scan::HIDDEN_AT_MOST;
use publication::{BIAS, Measure, OUTAGE, PLACE_ERROR, RANGE_ENDS, SHARE_COLUMNS, Weighted};
use reference::Levels;

use super::part::Part;

/// What follows a key in the name of the column with the names of its places.
pub(super) const NAME_SUFFIX: &str = "_name";

/// The keys and the figures that any of some releases has.
pub(super) struct Columns {
    pub keys: Vec<Dimension>,
    figures: Vec<Field>,
    levels: Levels,
}

impl Columns {
    pub fn of(parts: &[Part]) -> Self {
        // The releases of a product have few different headers.
        let mut headers: Vec<_> = parts.iter().map(|it| it.files.headers()).collect();
        headers.dedup();
        let names: BTreeSet<&str> =
            headers.into_iter().flatten().flatten().map(String::as_str).collect();
        let measures = || std::iter::once("people").chain(Measure::ALL.map(Measure::name));
        let whole = |name: &str, end: &str| field(format!("{name}{end}"), DataType::Int64);
        // The denominators of shares count people.
        let share = |name: &str| {
            field(name, if name.ends_with("_of") { DataType::Int64 } else { DataType::Float64 })
        };
        let mut figures: Vec<Field> = measures()
            .flat_map(|name| ["", "_lo", "_hi"].map(|end| whole(name, end)))
            .chain(SHARE_COLUMNS.into_iter().chain([BIAS, PLACE_ERROR, OUTAGE]).map(share))
            .chain([text("status")])
            .chain(measures().flat_map(|name| RANGE_ENDS.map(|end| whole(name, end))))
            .filter(|it| names.contains(it.name().as_str()))
            .collect();
        let weighted: BTreeSet<&str> = names
            .iter()
            .filter_map(|it| Weighted::counted_in(it))
            .map(|(measure, _)| measure)
            .collect();
        if !weighted.is_empty() {
            let sums: Vec<Measure> =
                Measure::ALL.into_iter().filter(|it| weighted.contains(it.name())).collect();
            figures.extend(of_population(&sums));
        }
        let keys = dimension::ALL.into_iter().filter(|it| names.contains(it.name())).collect();
        Self { keys, figures, levels: level_names(parts) }
    }

    /// Those of `released.<product>`, or of `released.<product>_all`.
    pub fn of_product(&self, names_releases: bool) -> SchemaRef {
        let mut fields = vec![text("period")];
        if names_releases {
            fields.extend([text("release"), field("superseded", DataType::Boolean)]);
        }
        fields.push(text("level"));
        fields.extend(self.keys.iter().map(|it| self.key(*it)));
        fields.extend_from_slice(&self.figures);
        fields.push(field(HIDDEN_AT_MOST, DataType::Int64));
        Arc::new(Schema::new(fields))
    }

    pub fn undated_keys(&self) -> Vec<Dimension> {
        self.keys.iter().copied().filter(|key| *key != Dimension::Day).collect()
    }

    /// Those of `released.<product>_combined`.
    pub fn of_combined(&self) -> SchemaRef {
        let mut fields = vec![text("period"), text("level")];
        fields.extend(self.undated_keys().into_iter().map(|key| self.key(key)));
        fields.push(text("measure"));
        fields.extend(
            ["mean", "mean_lo", "mean_hi", "parts", "hidden_parts"]
                .map(|name| field(name, DataType::Int64)),
        );
        Arc::new(Schema::new(fields))
    }

    /// Those of the table of one level: only the keys that it is by, and the names of places.
    pub fn of_level(&self, by: &[Dimension]) -> SchemaRef {
        let mut fields = vec![text("period")];
        for key in by {
            let own = self.key(*key);
            let name = key.level().map(|_| text(format!("{}{NAME_SUFFIX}", own.name())));
            fields.extend([own].into_iter().chain(name));
        }
        fields.extend_from_slice(&self.figures);
        Arc::new(Schema::new(fields))
    }

    fn key(&self, key: Dimension) -> Field {
        field(
            self.levels.own(key.name()),
            if key == Dimension::Hour { DataType::Int64 } else { DataType::Utf8 },
        )
    }
}

/// The columns of `released.<product>_metrics`.
pub(super) fn of_metrics(parts: &[Part]) -> SchemaRef {
    let (levels, mut seen) = (level_names(parts), BTreeSet::new());
    let keys = parts
        .iter()
        .filter_map(|it| it.files.metric_keys())
        .flatten()
        .filter(|it| seen.insert(*it));
    let fields = ["period", "metric", "level"]
        .map(text)
        .into_iter()
        .chain(keys.map(|it| text(levels.own(it))))
        .chain(["value", "value_lo", "value_hi"].map(|it| field(it, DataType::Float64)))
        .chain(["status", "base"].map(text));
    Arc::new(Schema::new(fields.collect::<Vec<_>>()))
}

/// The columns of `weighted.csv`, for people and these measures.
pub(super) fn of_population(measures: &[Measure]) -> impl Iterator<Item = Field> {
    let whole = Weighted::columns(measures).map(|it| field(it, DataType::Int64));
    whole.chain(Weighted::WEIGHT.map(|it| field(it, DataType::Float64)))
}

/// What the newest release calls the levels of places.
pub(super) fn level_names(parts: &[Part]) -> Levels {
    parts.last().map_or_default(|it| it.files.manifest.level_names())
}

fn text(name: impl Into<String>) -> Field {
    field(name, DataType::Utf8)
}

fn field(name: impl Into<String>, kind: DataType) -> Field {
    Field::new(name, kind, true)
}

/// What a column of a released table holds.
pub(super) fn summary(column: &str) -> &'static str {
    if let Some(measure) = Measure::named(column) {
        return measure.facts().summary;
    }
    match column {
        "period" => "calendar month, e.g. 2026-10",
        HIDDEN_AT_MOST => {
            "the most people of a cell that is hidden for its size; 0 where published. Its SUM is what SUM(people) may lack"
        }
        "measure" => "the column that is combined, e.g. people or rows_weighted",
        "mean" => {
            "over the months of a quarter or year, or the days of a week; times parts, their sum"
        }
        "parts" => "the months or days that are combined",
        "hidden_parts" => {
            "those in which the figure is hidden: the mean assumes them, and its interval allows for nobody"
        }
        "release" => "id of the release",
        "superseded" => "whether a later release of the month replaced it",
        "level" => "the table of the release that the row belongs to",
        "people" => {
            "distinct customers who were seen, with noise, 50 or more; NULL where not published"
        }
        "metric" => "what the value is, e.g. net_reach",
        "value" => {
            "computed from published cells; shares are 0 to 1; NULL where a cell that it needs is hidden"
        }
        "base" => "the denominator or unit of the value",
        "bias" => {
            "the part of people_lo to people_hi, 0 to 1, that is not due to noise but allows for people in many cells"
        }
        "outage" => {
            "the share of radio cells' hours that outages or sensitive places took at this place and time, 0 to 1"
        }
        "place_error" => {
            "how far the count may differ from the number of people who were there, as a share: phones are counted \
             at the location of their mast"
        }
        "status" => {
            "A, near_threshold, bounded (bias above 0.5), partial (a metric with hidden parts), [c] where hidden, or [x] where nothing was loaded"
        }
        "weight" => "adults of the population for each customer of the row",
        "weight_error" => {
            "how far the weight may be off, as a share, because the homes of the row's people are assumed"
        }
        _ if column.ends_with("_weighted") => {
            "the same measure of the adult population, by the census"
        }
        _ if column.ends_with("_name") => "name of the place, or its code if it has none",
        _ if column.ends_with(RANGE_ENDS[0]) => {
            "lower end of the range that includes the method's error"
        }
        _ if column.ends_with(RANGE_ENDS[1]) => {
            "upper end of that range; NULL where the figure is a lower bound"
        }
        _ if column.ends_with("_lo") => "lower end of the 95% interval",
        _ if column.ends_with("_hi") => "upper end of the 95% interval",
        "reach_of" | "composition_of" => "the number of people on which the share is based",
        "reach" => "share of the group's people with any listed site, or with any stay",
        "composition" => "the group's share of the people of the site, category or place",
        "index" => "100 times composition, divided by the group's share of the base",
        "hour" => "local hour, 0 to 23; NULL if the table is not by hour",
        _ => "value of the public list; `all` if the table is not split by this column",
    }
}
