//! A page as a PDF on A4: its findings, a chart or a map and a table for each panel, and its method.

mod file;
mod logo;

use error::Result;
use support::float;

pub use self::file::Font;
use self::file::{Colour, HEIGHT, Paper, Style, WIDTH, colour};
use super::document::{Document, Row, Section};
use crate::map::drawing::{Drawing, FRAME};
use crate::page_request::PageRequest;
use crate::pages::resale::brand;
use crate::texts::Language;

pub const MEDIA_TYPE: &str = "application/pdf";

/// Lengths are in points, from the top left corner.
const MARGIN: f64 = 46.0;
const COLUMN: f64 = WIDTH - 2.0 * MARGIN;
const CHART_HEIGHT: f64 = 130.0;
/// The room for the numbers of an axis.
const AXIS_WIDTH: f64 = 44.0;
/// A table with more series is continued below itself.
const SERIES_MAX: usize = 5;

const INK: Colour = [0.11, 0.14, 0.19];
const SOFT: Colour = [0.31, 0.35, 0.40];
const RULE: Colour = [0.85, 0.87, 0.89];
const SERIES: [Colour; 5] = [
    [0.23, 0.51, 0.72],
    [0.90, 0.62, 0.0],
    [0.0, 0.62, 0.45],
    [0.80, 0.47, 0.65],
    [0.54, 0.58, 0.62],
];
const TITLE: Style = Style { size: 19.0, is_bold: true, colour: INK };
const HEADING: Style = Style { size: 12.5, ..TITLE };
const BODY: Style = Style { size: 9.5, is_bold: false, colour: INK };
const NOTE: Style = Style { size: 8.0, colour: SOFT, ..BODY };
const CELL: Style = Style { size: 8.0, ..BODY };

/// The pages so far, and how far down the last one is filled.
struct Report {
    paper: Paper,
    top: f64,
}

pub fn write(page_request: &PageRequest, document: &Document) -> Result<Vec<u8>> {
    let (brand, word) =
        (brand::of(page_request), |section, code| page_request.language.word(section, code));
    let mut report = Report { paper: Paper::new()?, top: MARGIN };
    if let Some(logo) = brand.and_then(|brand| brand.logo).as_deref().and_then(logo::decoded) {
        let height = (160.0 * float(logo.height) / float(logo.width)).min(34.0);
        let width = height * float(logo.width) / float(logo.height);
        report.paper.picture(logo, [MARGIN, MARGIN, width, height]);
        report.top += height + 12.0;
    }
    report.paragraph(&document.title, TITLE);
    if !Font::new()?.prints(&serde_json::json!(document).to_string()) {
        report.paragraph(&word("annex", "unprintable"), Style { is_bold: true, ..BODY });
    }
    document.basis.iter().for_each(|line| report.paragraph(line, NOTE));
    if !document.findings.is_empty() {
        report.heading(&word("visitors", "findings"), 30.0);
        document.findings.iter().for_each(|finding| report.paragraph(finding, BODY));
    }
    for section in document.sections.iter().filter(|section| section.has_content()) {
        let chart = if section.is_of_time { CHART_HEIGHT + 40.0 } else { 0.0 };
        let chart = section.map.as_ref().map_or(chart, |_| FRAME[1]);
        report.heading(&section.title, 60.0 + chart + 16.0 * float(section.rows.len().clamp(6, 8)));
        report.paragraph(&section.finding, BODY);
        report.paragraph(&section.scope, NOTE);
        if section.is_of_time {
            report.chart(section, page_request.language);
        }
        if let Some(map) = &section.map {
            report.map(section, map);
        }
        let series: Vec<usize> = (0..section.heads.len().saturating_sub(1)).collect();
        series.chunks(SERIES_MAX).for_each(|series| report.table(section, series));
    }
    report.make_room(HEIGHT);
    report.paragraph(&word("annex", "title"), TITLE);
    for [heading, text] in &document.annex {
        report.heading(heading, 50.0);
        report.paragraph(text, BODY);
    }
    report.heading(&word("brief", "about"), 120.0);
    document.notes.iter().chain(&document.citations).for_each(|note| report.paragraph(note, NOTE));
    report.footer();
    report.paper.finish(&document.title, page_request.language.code)
}

impl Report {
    /// Begins a page unless so much is left of this one, and says whether it did.
    fn make_room(&mut self, height: f64) -> bool {
        let is_full = self.top + height > HEIGHT - MARGIN && self.top > MARGIN;
        if is_full {
            self.footer();
            self.paper.turn();
            self.top = MARGIN;
        }
        is_full
    }

    fn footer(&mut self) {
        let number = self.paper.number().to_string();
        self.paper.text(&number, [WIDTH / 2.0, HEIGHT - 32.0], NOTE);
    }

    /// A heading stays with what follows, which is so high.
    fn heading(&mut self, text: &str, following: f64) {
        self.top += 14.0;
        self.make_room(following);
        self.paragraph(text, HEADING);
    }

    fn paragraph(&mut self, text: &str, style: Style) {
        for line in self.paper.wrapped(text, COLUMN, style) {
            self.make_room(style.leading());
            self.paper.text(&line, [MARGIN, self.top], style);
            self.top += style.leading();
        }
        self.top += if text.is_empty() { 0.0 } else { 3.0 };
    }

    /// Columns with their ranges. The table below has their numbers, under heads in the same colours.
    fn chart(&mut self, section: &Section, language: &Language) {
        self.make_room(CHART_HEIGHT + 32.0);
        let (start, length, axis) = (MARGIN + AXIS_WIDTH, COLUMN - AXIS_WIDTH, section.scale());
        let (bottom, slot) = (self.top + 6.0 + CHART_HEIGHT, length / float(section.rows.len()));
        let (scale, mut free_from) = (CHART_HEIGHT / axis.end, 0.0);
        let is_percent = section.rows.iter().flat_map(|row| &row.cells).any(|cell| cell.is_percent);
        for tick in axis.ticks() {
            let text = language.number(tick, axis.decimals()) + if is_percent { " %" } else { "" };
            let (left, top) = (start - 4.0 - self.paper.width(&text, NOTE), bottom - tick * scale);
            self.paper.fill([start, top, length, 0.4], RULE);
            self.paper.text(&text, [left, top - 5.0], NOTE);
        }
        for (position, row) in section.rows.iter().enumerate() {
            let (middle, width) = (
                start + slot * (float(position) + 0.5),
                (0.8 * slot / float(row.cells.len())).min(40.0),
            );
            for (series, cell) in row.cells.iter().enumerate() {
                let (Some(value), (low, high)) = (cell.value, cell.ends()) else { continue };
                let (left, high) = (
                    middle + width * (float(series) - float(row.cells.len()) / 2.0),
                    high.unwrap_or(value),
                );
                self.paper.fill(
                    [left, bottom - value * scale, 0.94 * width, value * scale],
                    SERIES[series % SERIES.len()],
                );
                self.paper.fill(
                    [left + 0.47 * width - 0.3, bottom - high * scale, 0.6, (high - low) * scale],
                    INK,
                );
            }
            let half = self.paper.width(&row.tick, NOTE) / 2.0;
            if middle - half >= free_from {
                self.paper.text(&row.tick, [middle - half, bottom + 3.0], NOTE);
                free_from = middle + half + 8.0;
            }
        }
        self.paper.fill([start, bottom, length, 0.6], SOFT);
        self.top = bottom + 22.0;
    }

    fn map(&mut self, section: &Section, map: &Drawing) {
        self.make_room(FRAME[1] + 50.0);
        let origin = [MARGIN, self.top];
        map.shapes.iter().for_each(|shape| self.paper.shape(shape, origin));
        for town in &map.towns {
            let width = self.paper.width(town.name, CELL);
            let (left, top) =
                (MARGIN + town.position[0] - width / 2.0, self.top + town.position[1] - 5.0);
            self.paper.fill([left - 1.5, top, width + 3.0, 10.5], [1.0; 3]);
            self.paper.text(town.name, [left, top], CELL);
        }
        self.top += FRAME[1] + 6.0;
        let mut left = MARGIN;
        for (fill, text) in section.coloured_legend() {
            self.paper.fill([left, self.top + 1.0, 12.0, 8.0], colour(fill));
            self.paper.text(text, [left + 15.0, self.top], CELL);
            left += 25.0 + self.paper.width(text, CELL);
        }
        self.top += 14.0;
        self.paragraph(&section.credit, NOTE);
    }

    /// Some series of a section. One or two get a bar in each row, unless a chart has shown them.
    fn table(&mut self, section: &Section, series: &[usize]) {
        let has_bars = !section.is_of_time && section.heads.len() <= 3;
        let (name, bars) = (
            if series.len() > 3 { 105.0 } else { 140.0 },
            if has_bars { 190.0 / float(series.len()) } else { 0.0 },
        );
        let width = (COLUMN - name - bars) / float(series.len());
        let columns: Vec<[f64; 2]> = [[MARGIN, name]]
            .into_iter()
            .chain(
                (0..series.len())
                    .map(|column| [MARGIN + name + bars + width * float(column), width]),
            )
            .collect();
        let heads: Vec<&String> = [0]
            .into_iter()
            .chain(series.iter().map(|series| series + 1))
            .map(|head| &section.heads[head])
            .collect();
        let scale = (bars - 10.0) / section.scale().end;
        for (position, Row { name: label, texts, cells, .. }) in section.rows.iter().enumerate() {
            if self.make_room(if position == 0 { 80.0 } else { 48.0 }) || position == 0 {
                self.row(&heads, &columns, Style { is_bold: true, ..CELL });
                for (series, [left, _]) in
                    series.iter().zip(&columns[1..]).filter(|_| has_bars || section.is_of_time)
                {
                    self.paper
                        .fill([*left, self.top - 2.0, 24.0, 2.0], SERIES[series % SERIES.len()]);
                }
            }
            for (series, cell) in cells.iter().enumerate().filter(|_| has_bars) {
                let height = 9.0 / float(cells.len());
                let bar = [
                    MARGIN + name,
                    self.top + 3.0 + height * float(series),
                    cell.value.unwrap_or_default() * scale,
                    height,
                ];
                if cell.value.is_some() {
                    self.paper.fill(bar, SERIES[series]);
                }
            }
            let texts: Vec<&String> =
                [label].into_iter().chain(series.iter().map(|series| &texts[*series])).collect();
            self.row(&texts, &columns, CELL);
        }
        self.top += 8.0;
    }

    /// Each text in its column, which is a left edge and a width.
    fn row(&mut self, texts: &[&String], columns: &[[f64; 2]], style: Style) {
        let mut most = 1;
        for (text, [left, width]) in texts.iter().zip(columns) {
            let lines = self.paper.wrapped(text, width - 6.0, style);
            for (number, line) in lines.iter().enumerate() {
                self.paper.text(
                    line,
                    [*left, self.top + 2.0 + style.leading() * float(number)],
                    style,
                );
            }
            most = most.max(lines.len());
        }
        self.top += style.leading() * float(most) + 4.0;
        self.paper.fill([MARGIN, self.top, COLUMN, 0.4], RULE);
    }
}
