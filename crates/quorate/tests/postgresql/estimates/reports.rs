//! The report page of each release, which knows no other product, has the numbers that a reader of all products gets.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use serde_json::Value;

use super::{Fields, JSON, SAMPLE, get, json_of, text};
use crate::Serving;

/// Figures of one measure, as a page has them for its charts.
struct Shown {
    measure: String,
    cells: Vec<(Fields, Value)>,
    /// What the page's numbers are multiplied by, to give the route's.
    scale: f64,
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

fn shown_on(page: &Value) -> Vec<Shown> {
    let field = |name: &str, label: &Value| (name.to_owned(), text(label));
    let shown = |measure: &str, scale, cells| Shown { measure: measure.to_owned(), cells, scale };
    let sites =
        || items(&page["web"]["rows"]).map(|row| (field(&text(&row["kind"]), &row["name"]), row));
    let of_sites = |key: &str| sites().map(|(site, row)| (vec![site], row[key].clone())).collect();
    let indexes = sites().flat_map(|(site, row)| {
        let ages = items(&row["groups"]).filter(|group| group[0] == "age_band");
        ages.map(move |age| {
            (
                vec![site.clone(), field("age_band", &age[1]), field("form", &"index".into())],
                age[3].clone(),
            )
        })
    });
    let districts = items(&page["residents"]["districts"])
        .map(|row| (vec![field("district", &row["code"])], row["people"].clone()));
    let mut all = vec![
        shown("residents", 1.0, districts.collect()),
        shown("audience", 1.0, of_sites("people")),
        shown("reach", 100.0, of_sites("reach")),
        shown("audience", 1.0, indexes.collect()),
    ];
    let listed = || items(&page["explorer"]["figures"]);
    for (figures, meaning) in
        listed().zip(listed().skip(1)).filter(|(figures, _)| figures["is_derived"] == false)
    {
        let (column, meaning) = (text(&figures["measure"]), text(&meaning["measure"]));
        assert!(column == "people" || publication::Measure::named(&column).is_some(), "{column}");
        let cell = |cell: &Value| {
            let label = |(key, position): (&Value, &Value)| {
                let name = text(&key["name"]);
                field(
                    if name == "day" { "period" } else { &name },
                    &key["labels"][usize::try_from(position.as_u64().unwrap()).unwrap()],
                )
            };
            (items(&figures["keys"]).zip(items(&cell[0])).map(label).collect(), cell[1].clone())
        };
        all.push(shown(
            meaning.strip_prefix(&format!("{column} means ")).unwrap(),
            1.0,
            items(&figures["cells"]).map(cell).collect(),
        ));
    }
    all
}

/// Whether a page's figure is the estimate, with its range, less a share of at most 2 %: as far as noise parts two wholes.
fn is_scaled_down(figure: &Value, estimate: &Value) -> bool {
    let share = |end: usize, key: &str| Some(figure[end].as_f64()? / estimate[key].as_f64()?);
    let shares = share(0, "value").zip(share(2, "high"));
    shares.is_some_and(|(value, high)| (0.98..1.0).contains(&value) && (value - high).abs() < 1e-4)
}

/// Asks over HTTP for some figures of each table of each page; returns the measures that were compared.
pub fn have_the_numbers_of_the_route(data: &Path, serving: &Serving) -> BTreeSet<String> {
    let (mut random, mut compared) = (fastrand::Rng::with_seed(3), BTreeSet::new());
    let measures = json_of(data, &["estimate"]);
    for folder in fs::read_dir(data.join("releases")).unwrap().map(|entry| entry.unwrap().path()) {
        let html = fs::read_to_string(folder.join("report.html")).unwrap();
        let figures =
            html.split_once(r#"id="data">"#).unwrap().1.split_once("</script>").unwrap().0;
        let page: Value = serde_json::from_str(figures).unwrap();
        for Shown { measure, mut cells, scale } in shown_on(&page) {
            let is_measure = items(&measures["measures"]).any(|known| known["name"] == measure);
            cells.retain(|(_, figure)| is_measure && !figure.is_null());
            for (fields, figure) in random.choose_multiple(cells, SAMPLE) {
                let mut query = form_urlencoded::Serializer::new(format!("measure={measure}"));
                if fields.iter().all(|(name, _)| name != "period") {
                    query.append_pair("period", &text(&page["period"]));
                }
                let query = query.extend_pairs(fields).finish();
                let answer = get(serving, "olga", &query, JSON).json();
                // A page of the daily series cannot know the footfall that gives a crowd its size.
                let is_footfall = |release: &Value| text(release).starts_with("footfall-");
                // Nor can any page be held within a whole that another product has.
                let is_held = items(&answer["corrections"])
                    .any(|step| step["name"] == "part_and_whole")
                    && items(&answer["releases"]).count() > 1;
                if is_held || measure == "present" && items(&answer["releases"]).any(is_footfall) {
                    let (on_page, sized) = (figure[1].as_f64(), &answer["estimates"][0]);
                    let end = |number: Option<f64>| number.unwrap_or(f64::INFINITY);
                    assert!(
                        scale * end(on_page) <= end(sized["high"].as_f64()),
                        "{figure} and {answer}"
                    );
                    assert!(
                        end(sized["low"].as_f64()) <= scale * end(figure[2].as_f64()),
                        "{figure} and {answer}"
                    );
                    continue;
                }
                // A page is held within its own release's whole, also where a reader has a larger one from another product.
                let whole = format!("measure={measure}&period={}", text(&page["period"]));
                if is_scaled_down(&figure, &answer["estimates"][0])
                    && get(serving, "olga", &whole, JSON).json()["releases"] != answer["releases"]
                {
                    continue;
                }
                for (end, key) in ["value", "low", "high"].into_iter().enumerate() {
                    let digits = |number: f64| format!("{number:.2}");
                    assert_eq!(
                        figure[end]
                            .as_f64()
                            .filter(|number| *number < 1e18)
                            .map(|number| digits(scale * number)),
                        answer["estimates"][0][key].as_f64().map(digits),
                        "{} has {figure}, and {query} gives {answer}",
                        folder.display()
                    );
                }
                compared.insert(measure.clone());
            }
        }
    }
    compared
}
