//! The released interface of `validation`. Generated; never edit it.

use crate::{any, typed};

use validation::Bar as _;
const _: () = {
    fn fields(it: &validation::Bar) {
        let _: &[String] = typed(&it.label);
        let _: &[Vec<Option<f64>>] = typed(&it.shares);
    }
};
const _: () = {
    fn literal() -> validation::Bar {
        validation::Bar { label: any(), shares: any() }
    }
};
const _: () = {
    fn implements(
        it: validation::Bar,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use validation::Bars as _;
const _: () = {
    fn fields(it: &validation::Bars) {
        let _: &[&'static str] = typed(&it.name);
        let _: &[&'static str] = typed(&it.title);
        let _: &[Vec<String>] = typed(&it.series);
        let _: &[Vec<validation::Bar>] = typed(&it.bands);
    }
};
const _: () = {
    fn literal() -> validation::Bars {
        validation::Bars { name: any(), title: any(), series: any(), bands: any() }
    }
};
const _: () = {
    fn implements(
        it: validation::Bars,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use validation::CensusFile as _;
const _: () = {
    fn fields<'own>(it: &validation::CensusFile<'own>) {
        let _: &[&'own std::path::Path] = typed(&it.path);
        let _: &[Option<&'own [String; 3]>] = typed(&it.columns);
        let _: &[Option<&'own std::path::Path>] = typed(&it.lookup);
    }
};
const _: () = {
    fn literal<'own>() -> validation::CensusFile<'own> {
        validation::CensusFile { path: any(), columns: any(), lookup: any() }
    }
};
const _: () = {
    fn implements<'own>(
        it: validation::CensusFile<'own>,
    ) -> impl Clone + Copy + Send + Sync + std::fmt::Debug {
        it
    }
};

use validation::Check as _;
const _: () = {
    fn fields(it: &validation::Check) {
        let _: &[&'static str] = typed(&it.name);
        let _: &[&'static str] = typed(&it.title);
        let _: &[&'static str] = typed(&it.expectation);
        let _: &[Option<String>] = typed(&it.not_made);
        let _: &[Vec<validation::Figure>] = typed(&it.figures);
        let _: &[Vec<validation::Bars>] = typed(&it.distributions);
        let _: &[Vec<validation::Comparison>] = typed(&it.comparisons);
        let _: &[Vec<String>] = typed(&it.notes);
    }
};
const _: () = {
    fn literal() -> validation::Check {
        validation::Check {
            name: any(),
            title: any(),
            expectation: any(),
            not_made: any(),
            figures: any(),
            distributions: any(),
            comparisons: any(),
            notes: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: validation::Check,
    ) -> impl Clone + Default + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use validation::Comparison as _;
const _: () = {
    fn fields(it: &validation::Comparison) {
        let _: &[&'static str] = typed(&it.name);
        let _: &[&'static str] = typed(&it.title);
        let _: &[&'static str] = typed(&it.x);
        let _: &[&'static str] = typed(&it.y);
        let _: &[bool] = typed(&it.are_alike);
        let _: &[Option<validation::Fit>] = typed(&it.fit);
        let _: &[Vec<validation::Point>] = typed(&it.points);
    }
};
const _: () = {
    fn literal() -> validation::Comparison {
        validation::Comparison {
            name: any(),
            title: any(),
            x: any(),
            y: any(),
            are_alike: any(),
            fit: any(),
            points: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: validation::Comparison,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use validation::Figure as _;
const _: () = {
    fn fields(it: &validation::Figure) {
        let _: &[String] = typed(&it.name);
        let _: &[String] = typed(&it.label);
        let _: &[validation::Unit] = typed(&it.unit);
        let _: &[f64] = typed(&it.value);
        let _: &[Option<[f64; 2]>] = typed(&it.limits);
    }
};
const _: () = {
    fn literal() -> validation::Figure {
        validation::Figure { name: any(), label: any(), unit: any(), value: any(), limits: any() }
    }
};
const _: () = {
    fn implements(
        it: validation::Figure,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use validation::Fit as _;
const _: () = {
    fn fields(it: &validation::Fit) {
        let _: &[f64] = typed(&it.slope);
        let _: &[f64] = typed(&it.intercept);
        let _: &[f64] = typed(&it.r_squared);
        let _: &[f64] = typed(&it.ratio);
        let _: &[f64] = typed(&it.common_part);
    }
};
const _: () = {
    fn literal() -> validation::Fit {
        validation::Fit {
            slope: any(),
            intercept: any(),
            r_squared: any(),
            ratio: any(),
            common_part: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: validation::Fit,
    ) -> impl Clone + Copy + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use validation::Inputs as _;
const _: () = {
    fn fields<'own>(it: &validation::Inputs<'own>) {
        let _: &[publication::Period] = typed(&it.period);
        let _: &[Option<&'own publication::Publication>] = typed(&it.trips);
        let _: &[Option<&'own publication::Publication>] = typed(&it.commuting);
        let _: &[Option<&'own publication::Publication>] = typed(&it.residents);
        let _: &[Option<&'own [f64]>] = typed(&it.adults);
        let _: &[Option<validation::CensusFile<'own>>] = typed(&it.census);
        let _: &[&'own reference::Geography] = typed(&it.geography);
    }
};
const _: () = {
    fn literal<'own>() -> validation::Inputs<'own> {
        validation::Inputs {
            period: any(),
            trips: any(),
            commuting: any(),
            residents: any(),
            adults: any(),
            census: any(),
            geography: any(),
        }
    }
};
const _: () = {
    fn implements<'own>(it: validation::Inputs<'own>) -> impl Clone + Copy + Send + Sync {
        it
    }
};

use validation::Point as _;
const _: () = {
    fn fields(it: &validation::Point) {
        let _: &[Vec<String>] = typed(&it.codes);
        let _: &[String] = typed(&it.label);
        let _: &[f64] = typed(&it.x);
        let _: &[f64] = typed(&it.y);
    }
};
const _: () = {
    fn literal() -> validation::Point {
        validation::Point { codes: any(), label: any(), x: any(), y: any() }
    }
};
const _: () = {
    fn implements(
        it: validation::Point,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use validation::Report as _;
const _: () = {
    fn fields(it: &validation::Report) {
        let _: &[String] = typed(&it.period);
        let _: &[bool] = typed(&it.synthetic);
        let _: &[Vec<validation::Source>] = typed(&it.sources);
        let _: &[Vec<validation::Check>] = typed(&it.checks);
    }
};
const _: () = {
    fn literal() -> validation::Report {
        validation::Report { period: any(), synthetic: any(), sources: any(), checks: any() }
    }
};
const _: () = {
    fn calls(a0: &validation::Report, a1: &str) -> error::Result<String> {
        <validation::Report>::page(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: validation::Report,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug + std::fmt::Display {
        it
    }
};

use validation::Source as _;
const _: () = {
    fn fields(it: &validation::Source) {
        let _: &[String] = typed(&it.product);
        let _: &[String] = typed(&it.id);
        let _: &[String] = typed(&it.period);
        let _: &[Option<String>] = typed(&it.days);
        let _: &[Option<String>] = typed(&it.covers);
        let _: &[u32] = typed(&it.method);
        let _: &[Option<String>] = typed(&it.quality);
    }
};
const _: () = {
    fn literal() -> validation::Source {
        validation::Source {
            product: any(),
            id: any(),
            period: any(),
            days: any(),
            covers: any(),
            method: any(),
            quality: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: validation::Source,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use validation::Unit as _;
const _: () = {
    fn matches(it: &validation::Unit) {
        match it {
            validation::Unit::Count => {}
            validation::Unit::Ratio => {}
            validation::Unit::Share => {}
            validation::Unit::Kilometres => {}
        }
    }
};
const _: () = {
    fn implements(
        it: validation::Unit,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use validation::validate as _;
const _: () = {
    fn calls(a0: validation::Inputs<'_>) -> error::Result<validation::Report> {
        validation::validate(a0)
    }
};
