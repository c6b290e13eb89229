//! The released interface of `pages`. Generated; never edit it.

use crate::{any, typed};

use pages::assets as _;

use pages::assets::CHARTS as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&pages::assets::CHARTS);
    }
};

use pages::assets::D3 as _;
const _: () = {
    fn reads() {
        let _: &[&'static [u8]] = typed(&pages::assets::D3);
    }
};

use pages::assets::PLOT as _;
const _: () = {
    fn reads() {
        let _: &[&'static [u8]] = typed(&pages::assets::PLOT);
    }
};

use pages::assets::STYLE as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&pages::assets::STYLE);
    }
};

use pages::renderer as _;
const _: () = {
    fn calls(
        a0: &[(&'static str, &'static str)],
    ) -> Result<minijinja::Environment<'static>, minijinja::Error> {
        pages::renderer(a0)
    }
};

use pages::report as _;

use pages::report::BudgetUse as _;
const _: () = {
    fn fields(it: &pages::report::BudgetUse) {
        let _: &[f64] = typed(&it.cap_rho);
        let _: &[f64] = typed(&it.cap_delta);
        let _: &[Vec<pages::report::Spent>] = typed(&it.spent);
        let _: &[f64] = typed(&it.left_rho);
        let _: &[f64] = typed(&it.reserve_rho);
        let _: &[Vec<pages::report::Horizon>] = typed(&it.epsilon_by_horizon);
    }
};
const _: () = {
    fn literal() -> pages::report::BudgetUse {
        pages::report::BudgetUse {
            cap_rho: any(),
            cap_delta: any(),
            spent: any(),
            left_rho: any(),
            reserve_rho: any(),
            epsilon_by_horizon: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: pages::report::BudgetUse,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::Curve as _;
const _: () = {
    fn fields(it: &pages::report::Curve) {
        let _: &[String] = typed(&it.name);
        let _: &[Vec<(String, [Option<publication::Estimate>; 2])>] = typed(&it.days);
    }
};
const _: () = {
    fn literal() -> pages::report::Curve {
        pages::report::Curve { name: any(), days: any() }
    }
};
const _: () = {
    fn implements(
        it: pages::report::Curve,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::DistrictPeople as _;
const _: () = {
    fn fields(it: &pages::report::DistrictPeople) {
        let _: &[String] = typed(&it.code);
        let _: &[Option<publication::Estimate>] = typed(&it.people);
    }
};
const _: () = {
    fn literal() -> pages::report::DistrictPeople {
        pages::report::DistrictPeople { code: any(), people: any() }
    }
};
const _: () = {
    fn implements(
        it: pages::report::DistrictPeople,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::Drawing as _;
const _: () = {
    fn literal() -> pages::report::Drawing {
        pages::report::Drawing::Bars(any())
    }
};
const _: () = {
    fn literal() -> pages::report::Drawing {
        pages::report::Drawing::Overlap(any(), any())
    }
};
const _: () = {
    fn literal() -> pages::report::Drawing {
        pages::report::Drawing::Table(any())
    }
};
const _: () = {
    fn literal() -> pages::report::Drawing {
        pages::report::Drawing::Heat(any())
    }
};
const _: () = {
    fn literal() -> pages::report::Drawing {
        pages::report::Drawing::Clocks(any())
    }
};
const _: () = {
    fn literal() -> pages::report::Drawing {
        pages::report::Drawing::Curves(any())
    }
};
const _: () = {
    fn literal() -> pages::report::Drawing {
        pages::report::Drawing::Maps(any(), any())
    }
};
const _: () = {
    fn matches(it: &pages::report::Drawing) {
        match it {
            pages::report::Drawing::Bars { 0: a0, .. } => {
                let _: &[Vec<(String, publication::Estimate)>] = typed(a0);
            }
            pages::report::Drawing::Overlap { 0: a0, 1: a1, .. } => {
                let _: &[Vec<String>] = typed(a0);
                let _: &[Vec<Option<publication::Estimate>>] = typed(a1);
            }
            pages::report::Drawing::Table { 0: a0, .. } => {
                let _: &[pages::report::Grid] = typed(a0);
            }
            pages::report::Drawing::Heat { 0: a0, .. } => {
                let _: &[pages::report::Grid] = typed(a0);
            }
            pages::report::Drawing::Clocks { 0: a0, .. } => {
                let _: &[pages::report::Grid] = typed(a0);
            }
            pages::report::Drawing::Curves { 0: a0, .. } => {
                let _: &[Vec<pages::report::Curve>] = typed(a0);
            }
            pages::report::Drawing::Maps { 0: a0, 1: a1, .. } => {
                let _: &[pages::report::Grid] = typed(a0);
                let _: &[pages::report::MapShapes] = typed(a1);
            }
        }
    }
};
const _: () = {
    fn implements(
        it: pages::report::Drawing,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::Explorer as _;
const _: () = {
    fn fields(it: &pages::report::Explorer) {
        let _: &[Vec<pages::report::Spot>] = typed(&it.spots);
        let _: &[Vec<(&'static str, String)>] = typed(&it.towns);
        let _: &[std::collections::BTreeMap<String, Vec<String>>] = typed(&it.roads);
        let _: &[usize] = typed(&it.roads_left_out);
        let _: &[Vec<pages::report::Figures>] = typed(&it.figures);
        let _: &[Vec<String>] = typed(&it.missing);
        let _: &[usize] = typed(&it.left_out);
    }
};
const _: () = {
    fn literal() -> pages::report::Explorer {
        pages::report::Explorer {
            spots: any(),
            towns: any(),
            roads: any(),
            roads_left_out: any(),
            figures: any(),
            missing: any(),
            left_out: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: pages::report::Explorer,
    ) -> impl Clone + Default + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::Figures as _;
const _: () = {
    fn fields(it: &pages::report::Figures) {
        let _: &[String] = typed(&it.table);
        let _: &[String] = typed(&it.measure);
        let _: &[bool] = typed(&it.is_derived);
        let _: &[Vec<pages::report::Key>] = typed(&it.keys);
        let _: &[Vec<(Vec<usize>, publication::Ratio)>] = typed(&it.cells);
    }
};
const _: () = {
    fn literal() -> pages::report::Figures {
        pages::report::Figures {
            table: any(),
            measure: any(),
            is_derived: any(),
            keys: any(),
            cells: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: pages::report::Figures,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::Grid as _;
const _: () = {
    fn fields(it: &pages::report::Grid) {
        let _: &[&'static str] = typed(&it.corner);
        let _: &[Vec<String>] = typed(&it.columns);
        let _: &[Vec<(String, Vec<Option<publication::Ratio>>)>] = typed(&it.rows);
    }
};
const _: () = {
    fn literal() -> pages::report::Grid {
        pages::report::Grid { corner: any(), columns: any(), rows: any() }
    }
};
const _: () = {
    fn implements(
        it: pages::report::Grid,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::Grounds as _;
const _: () = {
    fn fields(it: &pages::report::Grounds) {
        let _: &[bool] = typed(&it.by_consent);
        let _: &[bool] = typed(&it.keeps_out);
    }
};
const _: () = {
    fn literal() -> pages::report::Grounds {
        pages::report::Grounds { by_consent: any(), keeps_out: any() }
    }
};
const _: () = {
    fn implements(
        it: pages::report::Grounds,
    ) -> impl Clone + Copy + Default + Send + Sync + std::fmt::Debug {
        it
    }
};

use pages::report::GroupIndex as _;
const _: () = {
    fn fields(it: &pages::report::GroupIndex) {
        let _: &[String] = typed(&it.dimension);
        let _: &[String] = typed(&it.value);
        let _: &[Option<publication::Ratio>] = typed(&it.composition);
        let _: &[Option<publication::Ratio>] = typed(&it.index);
    }
};
const _: () = {
    fn literal() -> pages::report::GroupIndex {
        pages::report::GroupIndex {
            dimension: any(),
            value: any(),
            composition: any(),
            index: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: pages::report::GroupIndex,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::Headline as _;
const _: () = {
    fn fields(it: &pages::report::Headline) {
        let _: &[i64] = typed(&it.floor);
        let _: &[i64] = typed(&it.cells_released);
        let _: &[i64] = typed(&it.cells_in_code_list);
        let _: &[i64] = typed(&it.cells_withdrawn);
        let _: &[String] = typed(&it.rho);
        let _: &[String] = typed(&it.delta);
        let _: &[f64] = typed(&it.epsilon);
        let _: &[f64] = typed(&it.epsilon_delta);
    }
};
const _: () = {
    fn literal() -> pages::report::Headline {
        pages::report::Headline {
            floor: any(),
            cells_released: any(),
            cells_in_code_list: any(),
            cells_withdrawn: any(),
            rho: any(),
            delta: any(),
            epsilon: any(),
            epsilon_delta: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: pages::report::Headline,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::Horizon as _;
const _: () = {
    fn fields(it: &pages::report::Horizon) {
        let _: &[i64] = typed(&it.months);
        let _: &[f64] = typed(&it.rho);
        let _: &[f64] = typed(&it.epsilon);
        let _: &[f64] = typed(&it.delta);
    }
};
const _: () = {
    fn literal() -> pages::report::Horizon {
        pages::report::Horizon { months: any(), rho: any(), epsilon: any(), delta: any() }
    }
};
const _: () = {
    fn implements(
        it: pages::report::Horizon,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::Key as _;
const _: () = {
    fn fields(it: &pages::report::Key) {
        let _: &[&'static str] = typed(&it.name);
        let _: &[Option<&'static str>] = typed(&it.level);
        let _: &[Vec<String>] = typed(&it.labels);
    }
};
const _: () = {
    fn literal() -> pages::report::Key {
        pages::report::Key { name: any(), level: any(), labels: any() }
    }
};
const _: () = {
    fn implements(
        it: pages::report::Key,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::MapShapes as _;
const _: () = {
    fn fields(it: &pages::report::MapShapes) {
        let _: &[String] = typed(&it.attribution);
        let _: &[&'static str] = typed(&it.word);
        let _: &[Vec<pages::report::Shape>] = typed(&it.districts);
    }
};
const _: () = {
    fn literal() -> pages::report::MapShapes {
        pages::report::MapShapes { attribution: any(), word: any(), districts: any() }
    }
};
const _: () = {
    fn implements(
        it: pages::report::MapShapes,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::MarginalCost as _;
const _: () = {
    fn fields(it: &pages::report::MarginalCost) {
        let _: &[String] = typed(&it.product);
        let _: &[String] = typed(&it.marginal);
        let _: &[i64] = typed(&it.l0);
        let _: &[f64] = typed(&it.rho);
        let _: &[f64] = typed(&it.delta);
        let _: &[f64] = typed(&it.sigma);
        let _: &[i64] = typed(&it.threshold);
        let _: &[i64] = typed(&it.cells_released);
        let _: &[i64] = typed(&it.cells_in_code_list);
        let _: &[bool] = typed(&it.left_out);
    }
};
const _: () = {
    fn literal() -> pages::report::MarginalCost {
        pages::report::MarginalCost {
            product: any(),
            marginal: any(),
            l0: any(),
            rho: any(),
            delta: any(),
            sigma: any(),
            threshold: any(),
            cells_released: any(),
            cells_in_code_list: any(),
            left_out: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: pages::report::MarginalCost,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::Movement as _;
const _: () = {
    fn fields(it: &pages::report::Movement) {
        let _: &[String] = typed(&it.title);
        let _: &[Vec<String>] = typed(&it.keys);
        let _: &[Option<&'static str>] = typed(&it.counted);
        let _: &[Vec<pages::report::MovementCell>] = typed(&it.cells);
        let _: &[usize] = typed(&it.measured);
        let _: &[Option<String>] = typed(&it.quality);
    }
};
const _: () = {
    fn literal() -> pages::report::Movement {
        pages::report::Movement {
            title: any(),
            keys: any(),
            counted: any(),
            cells: any(),
            measured: any(),
            quality: any(),
        }
    }
};
const _: () = {
    fn implements(it: pages::report::Movement) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use pages::report::MovementCell as _;
const _: () = {
    fn fields(it: &pages::report::MovementCell) {
        let _: &[Vec<String>] = typed(&it.labels);
        let _: &[publication::Estimate] = typed(&it.people);
        let _: &[Option<publication::Estimate>] = typed(&it.count);
        let _: &[[Option<i64>; 2]] = typed(&it.range);
    }
};
const _: () = {
    fn literal() -> pages::report::MovementCell {
        pages::report::MovementCell { labels: any(), people: any(), count: any(), range: any() }
    }
};
const _: () = {
    fn implements(
        it: pages::report::MovementCell,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::PALETTE as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&pages::report::PALETTE);
    }
};

use pages::report::Picture as _;
const _: () = {
    fn fields(it: &pages::report::Picture) {
        let _: &[String] = typed(&it.title);
        let _: &[String] = typed(&it.note);
        let _: &[pages::report::Drawing] = typed(&it.drawing);
    }
};
const _: () = {
    fn literal() -> pages::report::Picture {
        pages::report::Picture { title: any(), note: any(), drawing: any() }
    }
};
const _: () = {
    fn implements(it: pages::report::Picture) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use pages::report::Presence as _;
const _: () = {
    fn fields(it: &pages::report::Presence) {
        let _: &[bool] = typed(&it.is_of_phones);
        let _: &[bool] = typed(&it.is_average);
        let _: &[Vec<String>] = typed(&it.day_types);
        let _: &[Vec<pages::report::PresenceDay>] = typed(&it.cells);
    }
};
const _: () = {
    fn literal() -> pages::report::Presence {
        pages::report::Presence {
            is_of_phones: any(),
            is_average: any(),
            day_types: any(),
            cells: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: pages::report::Presence,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::PresenceDay as _;
const _: () = {
    fn fields(it: &pages::report::PresenceDay) {
        let _: &[String] = typed(&it.district);
        let _: &[String] = typed(&it.day_type);
        let _: &[[Option<publication::Estimate>; 24]] = typed(&it.hours);
        let _: &[Option<u32>] = typed(&it.place_error);
    }
};
const _: () = {
    fn literal() -> pages::report::PresenceDay {
        pages::report::PresenceDay {
            district: any(),
            day_type: any(),
            hours: any(),
            place_error: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: pages::report::PresenceDay,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::Provenance as _;
const _: () = {
    fn fields(it: &pages::report::Provenance) {
        let _: &[String] = typed(&it.name);
        let _: &[String] = typed(&it.value);
    }
};
const _: () = {
    fn literal() -> pages::report::Provenance {
        pages::report::Provenance { name: any(), value: any() }
    }
};
const _: () = {
    fn implements(
        it: pages::report::Provenance,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::PyramidGroup as _;
const _: () = {
    fn fields(it: &pages::report::PyramidGroup) {
        let _: &[String] = typed(&it.area);
        let _: &[String] = typed(&it.area_name);
        let _: &[String] = typed(&it.gender);
        let _: &[String] = typed(&it.age_band);
        let _: &[Option<publication::Estimate>] = typed(&it.people);
    }
};
const _: () = {
    fn literal() -> pages::report::PyramidGroup {
        pages::report::PyramidGroup {
            area: any(),
            area_name: any(),
            gender: any(),
            age_band: any(),
            people: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: pages::report::PyramidGroup,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::QualityFigures as _;
const _: () = {
    fn fields(it: &pages::report::QualityFigures) {
        let _: &[String] = typed(&it.product);
        let _: &[String] = typed(&it.rows);
        let _: &[i64] = typed(&it.kept);
        let _: &[Option<i64>] = typed(&it.limit);
        let _: &[Vec<(String, publication::Ratio)>] = typed(&it.cells_per_person);
        let _: &[Option<publication::Ratio>] = typed(&it.bounding_loss);
        let _: &[Option<publication::Ratio>] = typed(&it.coverage);
        let _: &[Option<publication::Ratio>] = typed(&it.outside);
        let _: &[Option<publication::Ratio>] = typed(&it.visible);
        let _: &[Vec<(String, publication::Ratio)>] = typed(&it.visible_by_region);
    }
};
const _: () = {
    fn literal() -> pages::report::QualityFigures {
        pages::report::QualityFigures {
            product: any(),
            rows: any(),
            kept: any(),
            limit: any(),
            cells_per_person: any(),
            bounding_loss: any(),
            coverage: any(),
            outside: any(),
            visible: any(),
            visible_by_region: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: pages::report::QualityFigures,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::Report as _;
const _: () = {
    fn fields(it: &pages::report::Report) {
        let _: &[String] = typed(&it.title);
        let _: &[String] = typed(&it.period);
        let _: &[String] = typed(&it.about);
        let _: &[pages::report::Grounds] = typed(&it.grounds);
        let _: &[bool] = typed(&it.weighted);
        let _: &[Option<String>] = typed(&it.covers);
        let _: &[Vec<String>] = typed(&it.omissions);
        let _: &[Option<(String, Vec<&'static str>)>] = typed(&it.source);
        let _: &[bool] = typed(&it.synthetic);
        let _: &[String] = typed(&it.generated_by);
        let _: &[String] = typed(&it.instance);
        let _: &[pages::report::Headline] = typed(&it.headline);
        let _: &[Option<pages::report::MapShapes>] = typed(&it.geography);
        let _: &[Option<pages::report::Residents>] = typed(&it.residents);
        let _: &[Vec<pages::report::Presence>] = typed(&it.presence);
        let _: &[Option<pages::report::Web>] = typed(&it.web);
        let _: &[Vec<pages::report::Picture>] = typed(&it.audience);
        let _: &[Vec<pages::report::Movement>] = typed(&it.movement);
        let _: &[pages::report::Explorer] = typed(&it.explorer);
        let _: &[Vec<pages::report::MarginalCost>] = typed(&it.costs);
        let _: &[Vec<pages::report::QualityFigures>] = typed(&it.quality);
        let _: &[pages::report::BudgetUse] = typed(&it.budget);
        let _: &[Option<Vec<pages::report::TruthRow>>] = typed(&it.truth);
        let _: &[Vec<pages::report::Provenance>] = typed(&it.provenance);
    }
};
const _: () = {
    fn literal() -> pages::report::Report {
        pages::report::Report {
            title: any(),
            period: any(),
            about: any(),
            grounds: any(),
            weighted: any(),
            covers: any(),
            omissions: any(),
            source: any(),
            synthetic: any(),
            generated_by: any(),
            instance: any(),
            headline: any(),
            geography: any(),
            residents: any(),
            presence: any(),
            web: any(),
            audience: any(),
            movement: any(),
            explorer: any(),
            costs: any(),
            quality: any(),
            budget: any(),
            truth: any(),
            provenance: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: pages::report::Report,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::Residents as _;
const _: () = {
    fn fields(it: &pages::report::Residents) {
        let _: &[Vec<pages::report::DistrictPeople>] = typed(&it.districts);
        let _: &[Vec<pages::report::PyramidGroup>] = typed(&it.pyramid);
    }
};
const _: () = {
    fn literal() -> pages::report::Residents {
        pages::report::Residents { districts: any(), pyramid: any() }
    }
};
const _: () = {
    fn implements(
        it: pages::report::Residents,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::Shape as _;
const _: () = {
    fn fields(it: &pages::report::Shape) {
        let _: &[String] = typed(&it.code);
        let _: &[Option<String>] = typed(&it.name);
        let _: &[String] = typed(&it.region);
        let _: &[Vec<Vec<(f64, f64)>>] = typed(&it.rings);
    }
};
const _: () = {
    fn literal() -> pages::report::Shape {
        pages::report::Shape { code: any(), name: any(), region: any(), rings: any() }
    }
};
const _: () = {
    fn implements(
        it: pages::report::Shape,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::Spent as _;
const _: () = {
    fn fields(it: &pages::report::Spent) {
        let _: &[String] = typed(&it.product);
        let _: &[f64] = typed(&it.rho);
    }
};
const _: () = {
    fn literal() -> pages::report::Spent {
        pages::report::Spent { product: any(), rho: any() }
    }
};
const _: () = {
    fn implements(
        it: pages::report::Spent,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::Spot as _;
const _: () = {
    fn fields(it: &pages::report::Spot) {
        let _: &[&'static str] = typed(&it.level);
        let _: &[String] = typed(&it.code);
        let _: &[String] = typed(&it.name);
        let _: &[Option<(f64, f64)>] = typed(&it.at);
        let _: &[Option<String>] = typed(&it.lad);
    }
};
const _: () = {
    fn literal() -> pages::report::Spot {
        pages::report::Spot { level: any(), code: any(), name: any(), at: any(), lad: any() }
    }
};
const _: () = {
    fn implements(
        it: pages::report::Spot,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::TruthRow as _;
const _: () = {
    fn fields(it: &pages::report::TruthRow) {
        let _: &[String] = typed(&it.marginal);
        let _: &[i64] = typed(&it.cells);
        let _: &[f64] = typed(&it.median_relative_error);
        let _: &[i64] = typed(&it.covered);
        let _: &[i64] = typed(&it.smallest_published_truth);
    }
};
const _: () = {
    fn literal() -> pages::report::TruthRow {
        pages::report::TruthRow {
            marginal: any(),
            cells: any(),
            median_relative_error: any(),
            covered: any(),
            smallest_published_truth: any(),
        }
    }
};
const _: () = {
    fn calls(a0: &[pages::report::TruthRow]) -> [i64; 2] {
        <pages::report::TruthRow>::intervals(a0)
    }
};
const _: () = {
    fn implements(
        it: pages::report::TruthRow,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::Web as _;
const _: () = {
    fn fields(it: &pages::report::Web) {
        let _: &[Option<publication::Estimate>] = typed(&it.base);
        let _: &[Option<publication::Estimate>] = typed(&it.category_base);
        let _: &[usize] = typed(&it.left_out);
        let _: &[Vec<pages::report::WebRow>] = typed(&it.rows);
    }
};
const _: () = {
    fn literal() -> pages::report::Web {
        pages::report::Web { base: any(), category_base: any(), left_out: any(), rows: any() }
    }
};
const _: () = {
    fn implements(
        it: pages::report::Web,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::WebKind as _;
const _: () = {
    fn matches(it: &pages::report::WebKind) {
        match it {
            pages::report::WebKind::Site => {}
            pages::report::WebKind::Brand => {}
            pages::report::WebKind::Category => {}
        }
    }
};
const _: () = {
    fn implements(
        it: pages::report::WebKind,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::WebRow as _;
const _: () = {
    fn fields(it: &pages::report::WebRow) {
        let _: &[String] = typed(&it.name);
        let _: &[Option<String>] = typed(&it.label);
        let _: &[pages::report::WebKind] = typed(&it.kind);
        let _: &[String] = typed(&it.category);
        let _: &[Option<publication::Estimate>] = typed(&it.people);
        let _: &[Option<publication::Ratio>] = typed(&it.reach);
        let _: &[Vec<pages::report::GroupIndex>] = typed(&it.groups);
    }
};
const _: () = {
    fn literal() -> pages::report::WebRow {
        pages::report::WebRow {
            name: any(),
            label: any(),
            kind: any(),
            category: any(),
            people: any(),
            reach: any(),
            groups: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: pages::report::WebRow,
    ) -> impl Clone + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};

use pages::report::bound as _;
const _: () = {
    fn calls(a0: f64) -> String {
        pages::report::bound(a0)
    }
};

use pages::report::html as _;

use pages::report::html::Html as _;
const _: () = {
    fn calls(a0: &'static str) -> pages::report::html::Html {
        <pages::report::html::Html>::of(a0)
    }
};
const _: () = {
    fn calls(a0: pages::report::html::Html, a1: &'static str) -> pages::report::html::Html {
        <pages::report::html::Html>::raw(a0, a1)
    }
};
const _: () = {
    fn calls(a0: pages::report::html::Html, a1: &str) -> pages::report::html::Html {
        <pages::report::html::Html>::text(a0, a1)
    }
};
const _: () = {
    fn calls<T>(
        a0: pages::report::html::Html,
        a1: &[T],
        a2: impl Fn(pages::report::html::Html, &T) -> pages::report::html::Html,
    ) -> pages::report::html::Html {
        <pages::report::html::Html>::each::<T>(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: pages::report::html::Html, a1: &str) -> pages::report::html::Html {
        <pages::report::html::Html>::cell(a0, a1)
    }
};
const _: () = {
    fn calls(a0: pages::report::html::Html, a1: &str) -> pages::report::html::Html {
        <pages::report::html::Html>::head(a0, a1)
    }
};
const _: () = {
    fn calls(a0: pages::report::html::Html, a1: &str) -> pages::report::html::Html {
        <pages::report::html::Html>::figure(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this pages::report::html::Html) -> &'this str {
        <pages::report::html::Html>::as_str(a0)
    }
};
const _: () = {
    fn implements(
        it: pages::report::html::Html,
    ) -> impl Clone + Default + Send + Sync + std::convert::AsRef<str> + std::fmt::Debug {
        it
    }
};

use pages::report::render as _;
const _: () = {
    fn calls(a0: &pages::report::Report) -> String {
        pages::report::render(a0)
    }
};

use pages::report::scientific as _;
const _: () = {
    fn calls(a0: f64) -> String {
        pages::report::scientific(a0)
    }
};

use pages::report::thousands as _;
const _: () = {
    fn calls(a0: i64) -> String {
        pages::report::thousands(a0)
    }
};
