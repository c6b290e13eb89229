//! The rows of the public lists in the schema `figures`, computed when they are first read.
//!
//! Guarantee: they follow from the geography, the list of sites, the calendar and the zones that the reader may know of.

pub(super) mod places;

use std::sync::Arc;

use arrow::array::{Array, ArrayRef, AsArray};
use arrow::datatypes::{Field, Schema};
use estimator::tidy::Row;
use jiff::ToSpan;
use jiff::civil::Date;
use publication::Period;
use publication::dimension::Dimension;
use reference::{DayKind, Ground};

use self::places::{ListedPlace, PlaceList};

use super::estimates::PublicFacts;

use crate::schema::bins::Lists;
use crate::schema::figure_lists::FigureList;
use crate::schema::table_description::{Described, FIGURES};
use crate::schema::view::Attribute;

/// What one list is made from.
#[derive(Debug)]
pub(super) struct ListRows {
    list: FigureList,
    places: PlaceList,
    /// The domains, and then their attributes.
    sites: [ArrayRef; 4],
    months: Vec<Period>,
    facts: Arc<PublicFacts>,
}

impl Described {
    pub(crate) fn of_list(list: FigureList) -> Self {
        let columns = list.columns();
        let fields = columns.iter().map(|(name, kind, _)| Field::new(*name, kind.clone(), true));
        Self {
            schema: FIGURES,
            name: list.name().to_owned(),
            summary: list.summary().to_owned(),
            columns: Arc::new(Schema::new(fields.collect::<Vec<_>>())),
            comments: columns.iter().map(|(.., summary)| (*summary).to_owned()).collect(),
        }
    }
}

impl ListRows {
    pub fn new(
        list: FigureList,
        lists: &Lists,
        months: Vec<Period>,
        facts: &Arc<PublicFacts>,
    ) -> Self {
        let attributes =
            [None, Some(Attribute::Category), Some(Attribute::IabCode), Some(Attribute::Brands)];
        Self {
            list,
            places: PlaceList::new(&facts.geography, lists),
            sites: attributes.map(|attribute| lists.column(Dimension::Site, attribute)),
            months,
            facts: Arc::clone(facts),
        }
    }

    /// A text that changes whenever the rows do.
    pub fn version(&self) -> String {
        match self.list {
            FigureList::Places | FigureList::Outlines => self.places.version(),
            FigureList::Sites | FigureList::Days => format!("{:?}", self.rows()),
        }
    }

    pub fn expected_rows(&self) -> usize {
        match self.list {
            FigureList::Places | FigureList::Outlines => self.places.count(),
            FigureList::Sites => self.sites[0].len(),
            FigureList::Days => self.days().count(),
        }
    }

    pub fn rows(&self) -> Vec<Row> {
        match self.list {
            FigureList::Places => self.places.all().iter().map(ListedPlace::row).collect(),
            FigureList::Outlines => {
                let ground = Ground::new(&self.facts.geography);
                self.places.all().iter().filter_map(|place| place.outline_row(&ground)).collect()
            }
            FigureList::Sites => (0..self.sites[0].len()).map(|at| self.site_row(at)).collect(),
            FigureList::Days => self.days().map(|day| self.day_row(day)).collect(),
        }
    }

    fn days(&self) -> impl Iterator<Item = Date> {
        self.months.iter().flat_map(|month| month.days())
    }

    fn site_row(&self, position: usize) -> Row {
        let text = |column: &ArrayRef| {
            column.is_valid(position).then(|| column.as_string::<i32>().value(position).to_owned())
        };
        let [site, category, iab_code, brands] = self.sites.each_ref().map(text);
        let name =
            site.as_ref().map(|site| self.facts.site_labels.get(site).unwrap_or(site).clone());
        vec![site, name, category, iab_code, brands]
    }

    fn day_row(&self, day: Date) -> Row {
        let calendar = self.facts.geography.calendar();
        let monday = day.saturating_sub(i64::from(day.weekday().to_monday_zero_offset()).days());
        let texts = [
            day.to_string(),
            monday.to_string(),
            day.strftime("%A").to_string(),
            if calendar.is_free(day) { "weekend" } else { "weekday" }.to_owned(),
            (calendar.kind(day) == DayKind::Holiday).to_string(),
        ];
        texts.map(Some).to_vec()
    }
}
