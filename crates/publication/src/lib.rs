//! A release as anybody can read it: the language of what is published, and the reader of a release folder.
//!
//! [`Publication`] is a folder whose files are what its manifest says: its facts ([`Manifest`]) and its cells
//! ([`Sheet`]), keyed by public code lists ([`dimension`]). The publisher fills these types, and a reader of a release
//! needs nothing else. This crate never contains people's rows, noise or charges.

mod additions;
#[doc(hidden)]
pub mod amounts;
#[doc(hidden)]
pub mod baselines;
#[doc(hidden)]
pub mod combined;
#[doc(hidden)]
pub mod crowd;
#[doc(hidden)]
pub mod customers;
pub mod dimension;
mod estimate;
#[doc(hidden)]
pub mod facts;
#[doc(hidden)]
pub mod first_days;
mod folder;
#[doc(hidden)]
pub mod grid;
mod inference;
#[doc(hidden)]
pub mod legacy;
mod manifest;
mod marker;
mod method;
mod metrics;
mod missing;
pub mod model;
mod outages;
mod period;
mod places;
#[doc(hidden)]
pub mod pools;
#[doc(hidden)]
pub mod product;
mod quality;
mod range;
#[doc(hidden)]
pub mod scan;
mod selection;
#[doc(hidden)]
pub mod share_guard;
mod shares;
mod sheet;
#[doc(hidden)]
pub mod uncertainty;
mod view;
mod web_method;
mod weighted;
mod word;

pub use estimate::{Estimate, Ratio};
#[doc(hidden)]
pub use facts::{clock_note, locale_entries};
pub use folder::Publication;
#[doc(hidden)]
pub use folder::REPORT_SCRIPT;
pub use inference::{Calibration, Density, Inference};
pub use manifest::{
    Absent, LeastError, Manifest, MarginalRecord, QuantilesRecord, QuestionRecord, Read,
    SeriesRecord, SumRecord, WeightsRecord,
};
pub use marker::{ALL, ANY, HIDDEN, OTHER};
pub use method::{COMPARABLE, INFERRED, caveat, omissions};
pub use metrics::{Metric, Metrics};
pub use missing::{Days, MISSING, Missing, about, measured};
pub use outages::{OUTAGE, Outages};
pub use period::Period;
pub use places::{PLACE_ERROR, PlaceErrors};
pub use quality::{CellsBin, QualityRecord, RescalingFactor, Share};
pub use range::{Allowance, DAYS_TO_FIND_WORKPLACES, RANGE_ENDS, lower_bound_name};
pub use selection::{Cohort, JointFilter, Partition, Selection};
pub use shares::{COLUMNS as SHARE_COLUMNS, Shares};
pub use sheet::{BIAS, PERCENTS, Row, Sheet};
pub use view::{Filter, Measure, View};
#[doc(hidden)]
pub use web_method::{LogLack, VisitRule, WebMethod};
pub use weighted::{Weighted, WeightedRow};
pub use word::{Word, Words};
