//! A release as anybody can read it: the language of what is published, and the reader of a release folder.
//!
//! [`Publication`] is a folder whose files are what its manifest says: its facts ([`Manifest`]) and its cells
//! ([`Sheet`]), keyed by public code lists ([`dimension`]). The publisher fills these types, and a reader of a release
//! needs nothing else. This crate never contains people's rows, noise or charges.

mod language;

mod records;

mod accuracy;

mod files;

#[doc(hidden)]
pub mod legacy;

#[doc(hidden)]
pub use accuracy::crowd;
#[doc(hidden)]
pub use accuracy::first_days;
pub use accuracy::range::{Allowance, DAYS_TO_FIND_WORKPLACES, RANGE_ENDS, lower_bound_name};
#[doc(hidden)]
pub use accuracy::share_guard;
pub use accuracy::shares::{COLUMNS as SHARE_COLUMNS, Shares};
#[doc(hidden)]
pub use accuracy::uncertainty;
#[doc(hidden)]
pub use facts::{clock_note, locale_entries};
#[doc(hidden)]
pub use files::combined;
pub use files::folder::Publication;
#[doc(hidden)]
pub use files::folder::REPORT_SCRIPT;
#[doc(hidden)]
pub use files::grid;
pub use files::metrics::{Metric, Metrics};
#[doc(hidden)]
pub use files::scan;
pub use files::sheet::{BIAS, PERCENTS, Row, Sheet};
pub use files::weighted::{Weighted, WeightedRow};
#[doc(hidden)]
pub use language::amounts;
#[doc(hidden)]
pub use language::customers;
pub use language::dimension;
pub use language::estimate::{Estimate, Ratio};
pub use language::marker::{ALL, ANY, HIDDEN, OTHER};
pub use language::model;
pub use language::period::Period;
#[doc(hidden)]
pub use language::pools;
#[doc(hidden)]
pub use language::product;
pub use language::selection::{Cohort, JointFilter, Partition, Selection};
pub use language::view::{Filter, Measure, View};
pub use language::word::{Word, Words};
#[doc(hidden)]
pub use records::baselines;
#[doc(hidden)]
pub use records::facts;
pub use records::inference::{Calibration, Density, Inference};
pub use records::manifest::{
    Absent, LeastError, Manifest, MarginalRecord, QuantilesRecord, QuestionRecord, Read,
    SeriesRecord, SumRecord, WeightsRecord,
};
pub use records::method::{COMPARABLE, INFERRED, caveat, omissions};
pub use records::missing::{Days, MISSING, Missing, about, measured};
pub use records::outages::{OUTAGE, Outages};
pub use records::places::{PLACE_ERROR, PlaceErrors};
pub use records::quality::{CellsBin, QualityRecord, RescalingFactor, Share};
#[doc(hidden)]
pub use records::web_method::{LogLack, VisitRule, WebMethod};
