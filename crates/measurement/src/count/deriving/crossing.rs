//! Place by web: pairs one person's stays with the same person's visits, before anything is bounded.
//!
//! A cell is a cell of stays times a cell of sites. Where a code list ends with `any`, the person is also in the
//! cells of any place and of any site, so that totals share the bound of their parts.
//! Guarantee: the cells depend on this person's rows, the public lists and the loaded days, and on nothing else.
//! Proof: ../bounding/tally.md. Source: products §13.

use std::collections::BTreeSet;

use error::Code;
use jiff::civil::Date;
use publication::dimension::{Dimension, NOWHERE};
use publication::{Filter, View};
use serde::{Deserialize, Serialize};

use crate::count::rows::derived_row::{DerivedLookups, time};
use crate::count::rows::joint::Joint;
use crate::count::rows::person::Person;
use crate::count::rows::row_map::{numbered, part};
use crate::count::rows::terms::Term;
use error::{Error, Result};
use planning::plan::PrivatePlan;

/// Pairs the rows of one person after another; its lists are only room, and are emptied for each.
#[derive(Clone, Serialize, Deserialize)]
pub struct Crossing {
    view: View,
    families: Vec<Sides>,
    joint: Option<Joint>,
    /// A bit for each day that has both stays and visits.
    days: u32,
    places: Vec<u64>,
    sites: Vec<u64>,
    rows: Vec<u64>,
}

/// How the two halves of a family's cells are found.
#[derive(Clone, Serialize, Deserialize)]
struct Sides {
    stay: DerivedLookups,
    /// The cell of each site number among the sites, or [`NOWHERE`].
    web: Vec<u32>,
    /// How many cells the sites have.
    width: u64,
    /// The cells of any place and of any site, if the lists have them.
    any: [Option<u64>; 2],
}

impl Crossing {
    /// Ready for a plan of a crossed view, and the days that have both stays and visits.
    ///
    /// # Errors
    /// [`Error`] `P03` for rows or filters that neither stays nor sites have.
    pub fn of(plan: &PrivatePlan, loaded: &BTreeSet<Date>) -> Result<Self> {
        let families = plan.families.iter().map(|it| Sides::of(plan, &it.rows));
        let days = plan.period.days().enumerate().filter(|it| loaded.contains(&it.1));
        Ok(Self {
            view: plan.view,
            families: families.collect::<Result<_>>()?,
            joint: Joint::of(plan),
            days: days.fold(0, |all, it| all | 1 << it.0),
            places: Vec::new(),
            sites: Vec::new(),
            rows: Vec::new(),
        })
    }

    /// The numbered rows of a person with these packed stays, and one visit to each of their sites; or with hours of stays in order of
    /// time, and all visits in detail.
    pub fn rows(&mut self, person: Person, stays: &[u64], visits: &[u64]) -> &[u64] {
        let passes = |stay: u64, visit: u64| {
            self.joint.as_ref().is_none_or(|it| it.holds(person, stay, visit))
        };
        self.rows.clear();
        for (family, sides) in (0..).zip(&self.families) {
            let row = |place: u64, site: u64, visit: u64| {
                numbered(family, place * sides.width + site, visit)
            };
            if self.view == View::LocatedVisit {
                for (visit, site) in visits.iter().filter_map(|it| Some((*it, sides.site(*it)?))) {
                    let begun = (part(visit, Dimension::Day), part(visit, Dimension::Hour));
                    let later = &stays[stays.partition_point(|it| time(*it) < begun)..];
                    // Own zones may overlap, so an hour can have several rows.
                    let own = later.iter().take_while(|it| time(**it) == begun);
                    let places =
                        own.filter(|it| passes(**it, visit)).filter_map(|it| sides.stay.cell(*it));
                    self.rows.extend(places.map(|place| row(place, site, visit)));
                }
                continue;
            }
            let stays = stays.iter().filter(|it| self.days >> time(**it).0 & 1 == 1);
            if self.joint.is_some() {
                for (stay, place) in stays.filter_map(|it| Some((*it, sides.stay.cell(*it)?))) {
                    let own = visits.iter().filter(|it| passes(stay, **it));
                    self.rows.extend(own.filter_map(|it| Some(row(place, sides.site(*it)?, 0))));
                }
                continue;
            }
            distinct(&mut self.places, stays.filter_map(|it| sides.stay.cell(*it)), sides.any[0]);
            distinct(&mut self.sites, visits.iter().filter_map(|it| sides.site(*it)), sides.any[1]);
            for &place in &self.places {
                self.rows.extend(self.sites.iter().map(|&site| row(place, site, 0)));
            }
        }
        &self.rows
    }
}

/// Replaces `all` by each of `cells` once, and by `any` too if there is a cell.
fn distinct(all: &mut Vec<u64>, cells: impl Iterator<Item = u64>, any: Option<u64>) {
    all.clear();
    // Most cells repeat a recent one, and need not be sorted.
    let (mut recent, mut new) = ([u64::MAX; 256], 0);
    all.extend(cells);
    for at in 0..all.len() {
        let cell = all[at];
        all[new] = cell;
        new += usize::from(
            std::mem::replace(&mut recent[usize::from(cell.to_le_bytes()[0])], cell) != cell,
        );
    }
    all.truncate(new);
    all.sort_unstable();
    all.dedup();
    let any = any.filter(|_| !all.is_empty());
    all.extend(any);
}

impl Sides {
    fn of(plan: &PrivatePlan, rows: &[Dimension]) -> Result<Self> {
        let (of_stay, of_web) =
            rows.split_at(rows.iter().take_while(|it| !it.is_of_sites()).count());
        if of_web.len() > 1 {
            let what = format!("rows of view {:?} cannot be grouped by {rows:?}", plan.view);
            return Err(Error::policy(Code::P03, what)
                .allowed("columns of stay, then at most one of site, brand and category"));
        }
        let (on_web, filters): (Vec<Filter>, _) =
            plan.filters.iter().cloned().partition(|it| it.dimension.is_of_sites());
        let (mut web, width) = Term::by(plan, of_web)?;
        web.push(Term::listed(plan, Dimension::Site));
        for filter in &on_web {
            web.push(Term::confined(plan, filter)?);
        }
        let cell = |site| Term::cell(&web, |_| site).and_then(|it| it.try_into().ok());
        let sites = 0..plan.codes.list(Dimension::Site).positions().len();
        let web = sites.map(|it| cell(it).unwrap_or(NOWHERE)).collect();
        let stays = PrivatePlan { filters, ..plan.clone() };
        let any = [of_stay, of_web].map(|own| match own {
            [only] => u64::try_from(plan.codes.any(*only)?).ok(),
            _ => None,
        });
        Ok(Self { stay: DerivedLookups::of(&stays, of_stay)?, web, width, any })
    }

    /// The cell of a visit among the sites.
    fn site(&self, visit: u64) -> Option<u64> {
        let cell = self.web.get(part(visit, Dimension::Site)).filter(|it| **it != NOWHERE);
        cell.map(|it| u64::from(*it))
    }
}
