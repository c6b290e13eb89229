//! Answers a request: `lookup` picks the tables, `count` reads and adds their cells, `wholes` holds parts within wholes, `ratios` divides, and `compare`
//! sets them against another period or place.

mod all_partners;
mod catchment;
mod compare;
mod count;
mod crowds_next_door;
mod lookup;
mod neighbours;
mod other_tables;
mod rates;
mod ratios;
mod resolution;
mod shared_audiences;
mod silent_crowds;
mod slice;
mod unanswered;
mod visitors;
mod wholes;
mod without_age;

use std::cell::{Cell, OnceCell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use error::Result;

pub use self::catchment::{Catchment, PoolMembers};
use self::compare::CommonBasis;
use self::crowds_next_door::Turnouts;
pub use self::lookup::Layout;
use self::neighbours::DistrictMap;
pub use self::resolution::UnresolvedPlace;
use crate::estimate::Answer;
use crate::measure::Formula;
use crate::model::Model;
use crate::published::{Basis, Published, Table};
use crate::request::{Form, Request};

type Tables = Vec<Rc<dyn Table>>;

/// The estimator over what one reader may see. It opens each release once, so keep it for a page or a statement.
pub struct Estimator<'published> {
    /// What it reads.
    pub published: &'published dyn Published,
    /// Its constants.
    pub model: &'published Model,
    /// By the id of the release.
    opened: RefCell<BTreeMap<(String, Basis), Tables>>,
    /// Whether a column has any number, by release, table, column and slice.
    columns: RefCell<BTreeMap<[String; 4], bool>>,
    /// By the id of the release, and by column.
    turnouts: RefCell<BTreeMap<(String, &'static str), Turnouts>>,
    district_map: OnceCell<DistrictMap>,
    /// While releases are compared, the one basis on which all their cells are read.
    compared_with: Cell<Option<CommonBasis>>,
}

impl<'published> Estimator<'published> {
    /// With the built-in constants.
    ///
    /// # Errors
    /// As [`Model::built_in`].
    pub fn new(published: &'published dyn Published) -> Result<Self> {
        Ok(Self {
            published,
            model: Model::built_in()?,
            opened: RefCell::default(),
            columns: RefCell::default(),
            turnouts: RefCell::default(),
            district_map: OnceCell::new(),
            compared_with: Cell::default(),
        })
    }

    /// The estimates of a request; none if no table that the reader may see can give them.
    ///
    /// # Errors
    /// `I52` for a request that is wrong whatever is published; a fault when a release cannot be read.
    pub fn estimate(&self, request: &Request) -> Result<Option<Answer<'published>>> {
        request.check()?;
        let Some(mut answer) = self.levels(request)? else { return Ok(None) };
        if let Some(against) = &request.against {
            self.compare(request, against, &mut answer)?;
        }
        Ok(Some(answer))
    }

    /// The same for somebody who needs to be told what is published instead.
    ///
    /// # Errors
    /// As [`Self::estimate`]; `I52` too if no table can give them.
    pub fn answer(&self, request: &Request) -> Result<Answer<'published>> {
        if let Some(answer) = self.estimate(request)? {
            return Ok(answer);
        }
        Err(self.why_unanswered(request)?)
    }

    fn district_map(&self) -> &DistrictMap {
        self.district_map.get_or_init(|| DistrictMap::of(self.published.geography()))
    }

    /// The estimates without their comparison.
    pub(crate) fn levels(&self, request: &Request) -> Result<Option<Answer<'published>>> {
        match (&request.measure.formula, request.form) {
            (Formula::Quotient(quotient), _) => self.quotients(request, quotient),
            _ if request.by.iter().any(|key| key.is_second_site()) => {
                self.shared_audiences(request)
            }
            (Formula::Counted(_), Form::Count) => self.consistent_count(request),
            (Formula::Counted(_), Form::Share) => self.shares(request),
            (Formula::Counted(_), Form::Index) => self.indexes(request),
            (Formula::Counted(_), Form::PerResident) => self.rates(request),
        }
    }
}
