//! Those who stay overnight in a place or come for the day, from within the country and from abroad.

use error::Result;
use estimator::measure::{
    DAY_VISITORS, FOREIGN_NIGHTS, FOREIGN_VISITORS, NIGHTS, OVERNIGHT_VISITORS,
};
use publication::dimension::Dimension;

use crate::brief::{Form, Panel, Question, Shelf, Subject};

/// The default tables are by local authority, so a district shows those of its authority, and says so.
const TOTAL: Question<'_> = Question { may_widen: true, ..Question::PEOPLE };
const OF_GUESTS: Question<'_> = Question { measures: &[&OVERNIGHT_VISITORS], ..TOTAL };

const QUESTIONS: [Question<'_>; 8] = [
    Question { id: "overnight_visitors", ..OF_GUESTS },
    Question { id: "foreign_visitors", measures: &[&FOREIGN_VISITORS], ..TOTAL },
    Question { id: "nights", measures: &[&NIGHTS], ..TOTAL },
    Question { id: "foreign_nights", measures: &[&FOREIGN_NIGHTS], ..TOTAL },
    Question { id: "day_visitors", measures: &[&DAY_VISITORS], ..TOTAL },
    Question {
        id: "nights_by_day",
        form: Form::Columns,
        measures: &[&NIGHTS],
        by: &[Dimension::Day],
        ..TOTAL
    },
    Question { id: "guest_homes", form: Form::Ranked, by: &[Dimension::Region], ..OF_GUESTS },
    Question {
        id: "guest_lengths",
        form: Form::Bars,
        by: Dimension::LENGTH_OF_STAY.as_slice(),
        ..OF_GUESTS
    },
];

/// Those that have a published figure: most places have few tourists.
pub fn panels(shelf: &Shelf<'_>, subjects: &[Subject]) -> Result<Vec<Panel>> {
    let mut panels = Vec::new();
    for question in &QUESTIONS {
        panels.extend(shelf.ask(question, subjects)?.filter(has_figure));
    }
    Ok(panels)
}

fn has_figure(panel: &Panel) -> bool {
    panel.series.iter().flat_map(|series| &series.cells).any(|cell| cell.value.is_some())
}
