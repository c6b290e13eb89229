//! A page in words, for its workbook, its slides and its PDF, which therefore say the same.
//!
//! `document.html` words it with the page's own macros, and writes each text after a mark such as `<?finding?>`.
//! Templates escape `<`, so no name of a place or a brand can forge a mark.

use error::Result;
use serde::Serialize;
use serde_json::{Value, json};
use unicode_normalization::char::is_combining_mark;

use super::panel::{Form, Panel};
use crate::cells::Cell;
use crate::map::drawing::{Drawing, HIDDEN};
use crate::page_request::PageRequest;
use crate::pages::resale::brand;
use crate::visible::visible;

/// The most bytes of a file's name before its ending.
const NAME_MAX: usize = 90;

#[derive(Default, Serialize)]
pub struct Document {
    pub title: String,
    /// The period, whom the figures count, and the days that were measured.
    pub basis: Vec<String>,
    /// The key figures, their changes, and what stands out.
    pub findings: Vec<String>,
    /// One for each panel of the page, in their order.
    pub sections: Vec<Section>,
    pub notes: Vec<String>,
    /// The heading and the text of each paragraph of the method annex.
    pub annex: Vec<[String; 2]>,
    pub citations: Vec<String>,
}

#[derive(Default, Serialize)]
pub struct Section {
    pub title: String,
    pub finding: String,
    /// What its numbers are of.
    pub scope: String,
    /// That of the rows, and one for each series.
    pub heads: Vec<String>,
    /// None for a key figure, and for a panel without any number.
    pub rows: Vec<Row>,
    pub citations: Vec<String>,
    pub is_of_time: bool,
    pub map: Option<Drawing>,
    /// The text of each class of the map, and then that of hidden figures if it has any.
    pub legend: Vec<String>,
    /// What the map needs to say besides, with the source of its outlines.
    pub credit: String,
}

#[derive(Default, Serialize)]
pub struct Row {
    pub name: String,
    /// Its short name, under a chart.
    pub tick: String,
    /// For each series, the number with its range and its change.
    pub texts: Vec<String>,
    pub cells: Vec<Cell>,
}

impl Document {
    /// Of a page with these values, whose figures and panels are `panels`.
    pub fn of(page_request: &PageRequest, page: &Value, panels: &[&Panel]) -> Result<Self> {
        let run = page_request.portal.service.run();
        let frame = json!({
            "operator": run.instance.config.name, "floor": run.policy.floor.people(), "brand": brand::of(page_request).map(|brand| brand.name),
        });
        let (text, mut document) =
            (page_request.language.render("document.html", &frame, page)?, Self::default());
        for (mark, text) in text.split("<?").filter_map(|part| part.split_once("?>")) {
            document.add(mark, unescaped(text));
        }
        for (section, panel) in document.sections.iter_mut().zip(panels) {
            section.is_of_time = matches!(panel.form, Form::Lines | Form::Columns)
                || panel.form == Form::Matrix && panel.level.is_null();
            section.map = panel
                .shown_map
                .as_ref()
                .and_then(|map| map.drawing(&page_request.portal.gazetteer));
            for (position, row) in section.rows.iter_mut().enumerate() {
                row.cells =
                    panel.series.iter().map(|series| series.cells[position].clone()).collect();
            }
        }
        Ok(document)
    }

    fn add(&mut self, mark: &str, text: String) -> Option<()> {
        let sentence = Some(text.clone()).filter(|text| !text.is_empty());
        match mark {
            "title" => self.title = text,
            "basis" => self.basis.extend(sentence),
            "finding" => self.findings.extend(sentence),
            "note" => self.notes.extend(sentence),
            "citation" => self.citations.extend(sentence),
            "method" => self.annex.push([text, String::new()]),
            "paragraph" => self.annex.last_mut()?[1] = text,
            "class" => self.sections.last_mut()?.legend.push(text),
            "credit" => self.sections.last_mut()?.credit = text,
            "section" => self.sections.push(Section { title: text, ..Section::default() }),
            "said" => self.sections.last_mut()?.finding = text,
            "scope" => self.sections.last_mut()?.scope = text,
            "cited" => self.sections.last_mut()?.citations.push(text),
            "head" => self.sections.last_mut()?.heads.push(text),
            "row" => self.sections.last_mut()?.rows.push(Row { name: text, ..Row::default() }),
            "tick" => self.sections.last_mut()?.rows.last_mut()?.tick = text,
            _ => self.sections.last_mut()?.rows.last_mut()?.texts.push(text),
        }
        Some(())
    }

    /// Its title and period, such as `LU1-Luton-Visits-by-day-2026-10.xlsx`.
    pub fn file_name(&self, period: &str, ending: &str) -> String {
        let title = reference::without_accents(&self.title);
        let is_of_word = |letter: char| letter.is_alphanumeric() || is_combining_mark(letter);
        let words: Vec<&str> =
            title.split(|letter| !is_of_word(letter)).filter(|word| !word.is_empty()).collect();
        let name = words.join("-");
        let name = &name[..name.floor_char_boundary(NAME_MAX)];
        format!("{}.{ending}", format!("{name}-{}", period.replace("..", "-to-")).trim_matches('-'))
    }
}

impl Section {
    /// Whether it has anything to show.
    pub const fn has_content(&self) -> bool {
        !self.rows.is_empty() || self.map.is_some()
    }

    /// An axis that holds every number with its range.
    pub fn scale(&self) -> Scale {
        let cells = self.rows.iter().flat_map(|row| &row.cells);
        let tops = cells.filter_map(|cell| cell.value.map(|value| cell.ends().1.unwrap_or(value)));
        Scale::up_to(tops.fold(0.0, f64::max))
    }

    /// Each text of the map's legend with its colour.
    pub fn coloured_legend(&self) -> Vec<(&'static str, &str)> {
        let colours = self.map.iter().flat_map(|map| &map.classes).copied().chain([HIDDEN]);
        colours.zip(self.legend.iter().map(String::as_str)).collect()
    }
}

/// An axis from zero, in equal and round steps.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct Scale {
    pub step: f64,
    pub end: f64,
}

impl Scale {
    /// With three to five steps of 1, 2 or 5 times a power of ten: up to 4,300 they are 1,000, and end at 5,000.
    fn up_to(largest: f64) -> Self {
        let least_step = largest.max(0.05) / 5.0;
        let power = 10_f64.powf(least_step.log10().floor());
        let steps = [1.0, 2.0, 5.0].map(|factor| factor * power);
        let step = steps.into_iter().find(|step| *step >= least_step).unwrap_or(10.0 * power);
        Self { step, end: step * (largest / step).ceil().max(1.0) }
    }

    pub fn ticks(self) -> impl Iterator<Item = f64> {
        let multiples = (0..=5).map(move |steps| f64::from(steps) * self.step);
        multiples.filter(move |tick| *tick < self.end + self.step / 2.0)
    }

    pub fn decimals(self) -> usize {
        [1.0, 0.1].into_iter().filter(|unit| self.step < 0.99 * unit).count()
    }
}

/// Plain text on one line, without the characters that XML and PDF cannot write.
fn unescaped(text: &str) -> String {
    let text = visible(&text.split_ascii_whitespace().collect::<Vec<_>>().join(" "));
    let entities = [
        ("&lt;", "<"),
        ("&gt;", ">"),
        ("&quot;", "\""),
        ("&#x27;", "'"),
        ("&#39;", "'"),
        ("&#x2f;", "/"),
        ("&amp;", "&"),
    ];
    entities.into_iter().fold(text, |text, (entity, letter)| text.replace(entity, letter))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_axis_has_round_steps_and_holds_its_largest_number() {
        let ticks = |largest| Scale::up_to(largest).ticks().collect::<Vec<_>>();
        assert_eq!(ticks(4_300.0), [0.0, 1_000.0, 2_000.0, 3_000.0, 4_000.0, 5_000.0]);
        assert_eq!(ticks(51.0), [0.0, 20.0, 40.0, 60.0]);
        assert_eq!(ticks(1.4), [0.0, 0.5, 1.0, 1.5]);
    }

    #[test]
    fn a_file_keeps_the_name_of_its_place_in_any_script() {
        let named = |title: &str| {
            Document { title: title.to_owned(), ..Document::default() }.file_name("2026-10", "pdf")
        };
        assert_eq!(named("Málaga: Visits"), "Malaga-Visits-2026-10.pdf");
        assert_eq!(named("চট্টগ্রাম / 東京"), "চট্টগ্রাম-東京-2026-10.pdf");
    }
}
