//! The released interface of `reference`. Generated; never edit it.

use crate::{any, typed};

use reference::ATTRIBUTION as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&reference::ATTRIBUTION);
    }
};

use reference::AgeBand as _;
const _: () = {
    fn matches(it: &reference::AgeBand) {
        match it {
            reference::AgeBand::A18To24 => {}
            reference::AgeBand::A25To34 => {}
            reference::AgeBand::A35To44 => {}
            reference::AgeBand::A45To54 => {}
            reference::AgeBand::A55To64 => {}
            reference::AgeBand::A65To74 => {}
            reference::AgeBand::A75Plus => {}
        }
    }
};
const _: () = {
    fn reads() {
        let _: &[[reference::AgeBand; 7]] = typed(&<reference::AgeBand>::ALL);
    }
};
const _: () = {
    const fn calls(a0: u32) -> Option<reference::AgeBand> {
        <reference::AgeBand>::from_age(a0)
    }
};
const _: () = {
    const fn calls(a0: u32, a1: u32) -> Option<reference::AgeBand> {
        <reference::AgeBand>::from_birth_year(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: reference::AgeBand) -> u8 {
        <reference::AgeBand>::index(a0)
    }
};
const _: () = {
    fn calls(a0: u8) -> Option<reference::AgeBand> {
        <reference::AgeBand>::from_index(a0)
    }
};
const _: () = {
    fn calls(a0: &str) -> Option<reference::AgeBand> {
        <reference::AgeBand>::parse(a0)
    }
};
const _: () = {
    const fn calls(a0: reference::AgeBand) -> &'static str {
        <reference::AgeBand>::label(a0)
    }
};
const _: () = {
    fn implements(
        it: reference::AgeBand,
    ) -> impl Clone
    + Copy
    + Eq
    + Ord
    + PartialEq
    + PartialOrd
    + Send
    + Sync
    + std::fmt::Debug
    + std::hash::Hash {
        it
    }
};

use reference::Atlas as _;
const _: () = {
    fn calls(a0: &reference::Geography) -> reference::Atlas {
        <reference::Atlas>::new(a0)
    }
};
const _: () = {
    fn calls(a0: &reference::Atlas, a1: f64, a2: f64) -> Option<u16> {
        <reference::Atlas>::sector(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &reference::Atlas, a1: f64, a2: f64) -> Option<usize> {
        <reference::Atlas>::position(a0, a1, a2)
    }
};
const _: () = {
    fn implements(it: reference::Atlas) -> impl Default + Send + Sync {
        it
    }
};

use reference::Atoms as _;
const _: () = {
    fn calls(a0: &reference::Geography, a1: Vec<f64>, a2: f64) -> reference::Atoms {
        <reference::Atoms>::new(a0, a1, a2)
    }
};
const _: () = {
    fn calls<N>(a0: &reference::Geography, a1: Vec<f64>, a2: f64) -> reference::Atoms<N>
    where
        N: Copy,
        N: Ord,
        N: Into<usize>,
        N: std::convert::TryFrom<usize>,
    {
        <reference::Atoms<N>>::of(a0, a1, a2)
    }
};
const _: () = {
    fn calls<N>(a0: &reference::Atoms<N>, a1: &[N]) -> f64
    where
        N: Copy,
        N: Ord,
        N: Into<usize>,
        N: std::convert::TryFrom<usize>,
    {
        <reference::Atoms<N>>::residents(a0, a1)
    }
};
const _: () = {
    fn calls<N>(a0: &reference::Atoms<N>, a1: &[N]) -> bool
    where
        N: Copy,
        N: Ord,
        N: Into<usize>,
        N: std::convert::TryFrom<usize>,
    {
        <reference::Atoms<N>>::allows_venue(a0, a1)
    }
};
const _: () = {
    fn calls<N>(a0: &mut reference::Atoms<N>, a1: &[N])
    where
        N: Copy,
        N: Ord,
        N: Into<usize>,
        N: std::convert::TryFrom<usize>,
    {
        <reference::Atoms<N>>::add_venue(a0, a1)
    }
};
const _: () = {
    fn calls<N>(a0: &reference::Atoms<N>, a1: &[N]) -> Vec<reference::Sliver<N>>
    where
        N: Copy,
        N: Ord,
        N: Into<usize>,
        N: std::convert::TryFrom<usize>,
    {
        <reference::Atoms<N>>::slivers(a0, a1)
    }
};
const _: () = {
    fn calls<N>(a0: &reference::Atoms<N>, a1: &[N]) -> Vec<N>
    where
        N: Copy,
        N: Ord,
        N: Into<usize>,
        N: std::convert::TryFrom<usize>,
    {
        <reference::Atoms<N>>::snapped(a0, a1)
    }
};
const _: () = {
    fn calls<N>(a0: &mut reference::Atoms<N>, a1: &[N])
    where
        N: Copy,
        N: Ord,
        N: Into<usize>,
        N: std::convert::TryFrom<usize>,
    {
        <reference::Atoms<N>>::add(a0, a1)
    }
};
const _: () = {
    fn implements<N>(it: reference::Atoms<N>) -> impl Send
    where
        N: Send,
    {
        it
    }
};
const _: () = {
    fn implements<N>(it: reference::Atoms<N>) -> impl Sync
    where
        N: Sync,
    {
        it
    }
};
const _: () = {
    fn implements<N>(it: reference::Atoms<N>) -> impl Clone
    where
        N: Clone,
    {
        it
    }
};
const _: () = {
    fn implements<N>(it: reference::Atoms<N>) -> impl std::fmt::Debug
    where
        N: std::fmt::Debug,
    {
        it
    }
};
const _: () = {
    fn defaults(it: reference::Atoms) -> reference::Atoms<u16> {
        it
    }
};

use reference::BrandChange as _;
const _: () = {
    fn fields(it: &reference::BrandChange) {
        let _: &[String] = typed(&it.from);
        let _: &[u32] = typed(&it.site);
        let _: &[String] = typed(&it.brand);
    }
};
const _: () = {
    fn literal() -> reference::BrandChange {
        reference::BrandChange { from: any(), site: any(), brand: any() }
    }
};
const _: () = {
    fn implements(
        it: reference::BrandChange,
    ) -> impl Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {
        it
    }
};

use reference::Category as _;
const _: () = {
    fn fields(it: &reference::Category) {
        let _: &[String] = typed(&it.name);
        let _: &[Option<String>] = typed(&it.parent);
        let _: &[Option<String>] = typed(&it.iab_code);
    }
};
const _: () = {
    fn literal() -> reference::Category {
        reference::Category { name: any(), parent: any(), iab_code: any() }
    }
};
const _: () = {
    fn implements(
        it: reference::Category,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use reference::District as _;
const _: () = {
    fn fields(it: &reference::District) {
        let _: &[String] = typed(&it.code);
        let _: &[String] = typed(&it.name);
        let _: &[u16] = typed(&it.area);
        let _: &[u16] = typed(&it.region);
        let _: &[u16] = typed(&it.country);
        let _: &[f64] = typed(&it.lat);
        let _: &[f64] = typed(&it.lon);
        let _: &[u32] = typed(&it.postcodes);
        let _: &[Vec<reference::Ring>] = typed(&it.outline);
    }
};
const _: () = {
    fn literal() -> reference::District {
        reference::District {
            code: any(),
            name: any(),
            area: any(),
            region: any(),
            country: any(),
            lat: any(),
            lon: any(),
            postcodes: any(),
            outline: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: reference::District,
    ) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: reference::District) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use reference::DrawnPlace as _;
const _: () = {
    fn fields(it: &reference::DrawnPlace) {
        let _: &[String] = typed(&it.code);
        let _: &[String] = typed(&it.name);
        let _: &[Vec<u8>] = typed(&it.wkb);
    }
};
const _: () = {
    fn literal() -> reference::DrawnPlace {
        reference::DrawnPlace { code: any(), name: any(), wkb: any() }
    }
};
const _: () = {
    fn implements(
        it: reference::DrawnPlace,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use reference::Fit as _;
const _: () = {
    fn fields<N>(it: &reference::Fit<N>) {
        let _: &[Vec<N>] = typed(&it.sectors);
        let _: &[bool] = typed(&it.is_smaller);
        let _: &[Vec<reference::Sample<N>>] = typed(&it.samples);
    }
};
const _: () = {
    fn literal<N>() -> reference::Fit<N> {
        reference::Fit { sectors: any(), is_smaller: any(), samples: any() }
    }
};
const _: () = {
    fn calls<N>(a0: &reference::Fit<N>) -> std::collections::BTreeMap<N, f64>
    where
        N: Copy,
        N: Ord,
    {
        <reference::Fit<N>>::areas(a0)
    }
};
const _: () = {
    fn calls<N>(a0: &reference::Fit<N>, a1: &[N]) -> f64
    where
        N: Copy,
        N: Ord,
    {
        <reference::Fit<N>>::covered_by(a0, a1)
    }
};
const _: () = {
    fn implements<N>(it: reference::Fit<N>) -> impl Send
    where
        N: Send,
    {
        it
    }
};
const _: () = {
    fn implements<N>(it: reference::Fit<N>) -> impl Sync
    where
        N: Sync,
    {
        it
    }
};
const _: () = {
    fn implements<N>(it: reference::Fit<N>) -> impl Clone
    where
        N: Clone,
    {
        it
    }
};
const _: () = {
    fn implements<N>(it: reference::Fit<N>) -> impl std::fmt::Debug
    where
        N: std::fmt::Debug,
    {
        it
    }
};
const _: () = {
    fn implements<N>(it: reference::Fit<N>) -> impl Default
    where
        N: Default,
    {
        it
    }
};
const _: () = {
    fn implements<N>(it: reference::Fit<N>) -> impl PartialEq
    where
        N: PartialEq,
    {
        it
    }
};
const _: () = {
    fn defaults(it: reference::Fit) -> reference::Fit<u16> {
        it
    }
};

use reference::Footprint as _;
const _: () = {
    fn is_same(_: &reference::Footprint) {
        let _: std::marker::PhantomData<std::collections::BTreeMap<usize, f64>> =
            std::marker::PhantomData::<reference::Footprint>;
    }
};

use reference::Footprints as _;
const _: () = {
    fn calls<'land>(a0: &'land reference::Geography) -> reference::Footprints<'land> {
        <reference::Footprints<'land>>::new(a0)
    }
};
const _: () = {
    fn calls<'land>(
        a0: &mut reference::Footprints<'land>,
        a1: &str,
    ) -> Option<reference::Footprint> {
        <reference::Footprints<'land>>::of_zone(a0, a1)
    }
};
const _: () = {
    fn calls<'land>(a0: &mut reference::Footprints<'land>, a1: (f64, f64)) -> reference::Footprint {
        <reference::Footprints<'land>>::of_point(a0, a1)
    }
};
const _: () = {
    fn calls<'land>(
        a0: &mut reference::Footprints<'land>,
        a1: &[geo::Polygon],
    ) -> reference::Footprint {
        <reference::Footprints<'land>>::of_polygons(a0, a1)
    }
};
const _: () = {
    fn implements<'land>(it: reference::Footprints<'land>) -> impl Send + Sync {
        it
    }
};

use reference::Gender as _;
const _: () = {
    fn matches(it: &reference::Gender) {
        match it {
            reference::Gender::F => {}
            reference::Gender::M => {}
            reference::Gender::X => {}
        }
    }
};
const _: () = {
    fn reads() {
        let _: &[[reference::Gender; 3]] = typed(&<reference::Gender>::ALL);
    }
};
const _: () = {
    const fn calls(a0: reference::Gender) -> u8 {
        <reference::Gender>::index(a0)
    }
};
const _: () = {
    fn calls(a0: u8) -> Option<reference::Gender> {
        <reference::Gender>::from_index(a0)
    }
};
const _: () = {
    const fn calls(a0: reference::Gender) -> &'static str {
        <reference::Gender>::code(a0)
    }
};
const _: () = {
    fn calls(a0: &str) -> Option<reference::Gender> {
        <reference::Gender>::parse(a0)
    }
};
const _: () = {
    fn implements(
        it: reference::Gender,
    ) -> impl Clone
    + Copy
    + Eq
    + Ord
    + PartialEq
    + PartialOrd
    + Send
    + Sync
    + std::fmt::Debug
    + std::hash::Hash {
        it
    }
};

use reference::Geography as _;
const _: () = {
    fn fields(it: &reference::Geography) {
        let _: &[Vec<reference::Sector>] = typed(&it.sectors);
        let _: &[Vec<reference::District>] = typed(&it.districts);
        let _: &[Vec<reference::Place>] = typed(&it.areas);
        let _: &[Vec<reference::Place>] = typed(&it.regions);
        let _: &[Vec<reference::Place>] = typed(&it.countries);
        let _: &[Vec<reference::Place>] = typed(&it.lads);
    }
};
const _: () = {
    const fn calls<'this>(a0: &'this reference::Geography) -> &'this reference::Levels {
        <reference::Geography>::levels(a0)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this reference::Geography,
        a1: reference::Level,
    ) -> &'this [reference::Place] {
        <reference::Geography>::places(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &reference::Geography, a1: reference::Level) -> usize {
        <reference::Geography>::count(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this reference::Geography,
        a1: reference::Level,
    ) -> impl Iterator<Item = &'this str> {
        <reference::Geography>::codes(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this reference::Geography,
        a1: reference::Level,
        a2: usize,
    ) -> Option<&'this str> {
        <reference::Geography>::code(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &reference::Geography, a1: reference::Level, a2: &str) -> Option<usize> {
        <reference::Geography>::position(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &reference::Geography, a1: usize, a2: reference::Level) -> Option<usize> {
        <reference::Geography>::number(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &reference::Geography, a1: reference::Level) -> Vec<Vec<usize>> {
        <reference::Geography>::members(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this reference::Geography,
        a1: reference::Level,
        a2: usize,
    ) -> std::borrow::Cow<'this, [reference::Ring]> {
        <reference::Geography>::outline(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &reference::Geography) -> bool {
        <reference::Geography>::is_wide(a0)
    }
};
const _: () = {
    fn calls(a0: &reference::Geography, a1: usize) -> Option<u16> {
        <reference::Geography>::short(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &reference::Geography) -> reference::Level {
        <reference::Geography>::short_level(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this reference::Geography, a1: u16) -> Option<&'this reference::Sector> {
        <reference::Geography>::of_short(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &reference::Geography, a1: &str) -> Option<(reference::Level, usize)> {
        <reference::Geography>::find(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this reference::Geography,
        a1: reference::Level,
        a2: usize,
    ) -> impl Iterator<Item = (usize, &'this reference::Sector)> {
        <reference::Geography>::within(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &reference::Geography, a1: &str) -> Option<u16> {
        <reference::Geography>::sector_index(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &reference::Geography, a1: &str) -> Option<(reference::Level, u16)> {
        <reference::Geography>::zone(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &reference::Geography, a1: reference::Level, a2: &str) -> Option<u16> {
        <reference::Geography>::zone_in(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this reference::Geography,
        a1: reference::Level,
        a2: u16,
    ) -> impl Iterator<Item = (u16, &'this reference::Sector)> {
        <reference::Geography>::sectors_of(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &reference::Geography, a1: &str) -> Option<u16> {
        <reference::Geography>::sector_of_postcode(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &reference::Geography, a1: &str) -> Option<usize> {
        <reference::Geography>::position_of_postcode(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this reference::Geography,
        a1: reference::Level,
        a2: &str,
    ) -> Option<&'this str> {
        <reference::Geography>::name_of(a0, a1, a2)
    }
};
const _: () = {
    const fn calls(a0: &reference::Geography) -> &'static str {
        <reference::Geography>::attribution(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this reference::Geography) -> &'this str {
        <reference::Geography>::hash(a0)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this reference::Geography,
        a1: reference::Level,
        a2: &str,
    ) -> Option<&'this str> {
        <reference::Geography>::label_of(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &reference::Geography) -> Vec<Option<usize>> {
        <reference::Geography>::around_postcodes(a0)
    }
};
const _: () = {
    fn calls(a0: &reference::Geography) -> Vec<reference::Town> {
        <reference::Geography>::towns(a0)
    }
};
const _: () = {
    fn calls(a0: &[reference::Zone]) -> Result<reference::Geography, reference::GeographyError> {
        <reference::Geography>::of_zones(a0)
    }
};
const _: () = {
    fn calls(
        a0: reference::Levels,
        a1: &[reference::Zone],
    ) -> Result<reference::Geography, reference::GeographyError> {
        <reference::Geography>::of_system(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: reference::Levels,
        a1: &[reference::Zone],
    ) -> Result<reference::Geography, reference::GeographyError> {
        <reference::Geography>::of_checked(a0, a1)
    }
};
const _: () = {
    fn calls() -> &'static std::sync::Arc<reference::Geography> {
        <reference::Geography>::built_in()
    }
};
const _: () = {
    fn calls(a0: &reference::Geography) -> bool {
        <reference::Geography>::is_built_in(a0)
    }
};
const _: () = {
    fn calls(a0: &reference::Geography) -> String {
        <reference::Geography>::name(a0)
    }
};
const _: () = {
    fn calls(a0: &reference::Geography, a1: reference::Level) -> &'static str {
        <reference::Geography>::word(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: reference::Geography,
    ) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: reference::Geography) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use reference::GeographyError as _;
const _: () = {
    fn literal() -> reference::GeographyError {
        reference::GeographyError::Empty(any())
    }
};
const _: () = {
    fn literal() -> reference::GeographyError {
        reference::GeographyError::Twice { level: any(), id: any() }
    }
};
const _: () = {
    fn literal() -> reference::GeographyError {
        reference::GeographyError::NoParent { level: any(), id: any(), parent: any() }
    }
};
const _: () = {
    fn literal() -> reference::GeographyError {
        reference::GeographyError::NoPlace(any())
    }
};
const _: () = {
    fn literal() -> reference::GeographyError {
        reference::GeographyError::Childless { level: any(), id: any() }
    }
};
const _: () = {
    fn literal() -> reference::GeographyError {
        reference::GeographyError::Overlap { level: any(), one: any(), other: any() }
    }
};
const _: () = {
    fn literal() -> reference::GeographyError {
        reference::GeographyError::TooMany { level: any(), count: any() }
    }
};
const _: () = {
    fn matches(it: &reference::GeographyError) {
        match it {
            reference::GeographyError::Empty { 0: a0, .. } => {
                let _: &[reference::Level] = typed(a0);
            }
            reference::GeographyError::Twice { level: a0, id: a1, .. } => {
                let _: &[reference::Level] = typed(a0);
                let _: &[String] = typed(a1);
            }
            reference::GeographyError::NoParent { level: a0, id: a1, parent: a2, .. } => {
                let _: &[reference::Level] = typed(a0);
                let _: &[String] = typed(a1);
                let _: &[reference::Level] = typed(a2);
            }
            reference::GeographyError::NoPlace { 0: a0, .. } => {
                let _: &[String] = typed(a0);
            }
            reference::GeographyError::Childless { level: a0, id: a1, .. } => {
                let _: &[reference::Level] = typed(a0);
                let _: &[String] = typed(a1);
            }
            reference::GeographyError::Overlap { level: a0, one: a1, other: a2, .. } => {
                let _: &[reference::Level] = typed(a0);
                let _: &[String] = typed(a1);
                let _: &[String] = typed(a2);
            }
            reference::GeographyError::TooMany { level: a0, count: a1, .. } => {
                let _: &[reference::Level] = typed(a0);
                let _: &[usize] = typed(a1);
            }
        }
    }
};
const _: () = {
    fn implements(
        it: reference::GeographyError,
    ) -> impl Clone
    + Eq
    + PartialEq
    + Send
    + Sync
    + std::error::Error
    + std::fmt::Debug
    + std::fmt::Display {
        it
    }
};

use reference::HexagonError as _;
const _: () = {
    fn literal() -> reference::HexagonError {
        reference::HexagonError::TooMany { resolution: any(), most: any() }
    }
};
const _: () = {
    fn matches(it: &reference::HexagonError) {
        match it {
            reference::HexagonError::Resolutions => {}
            reference::HexagonError::TooMany { resolution: a0, most: a1, .. } => {
                let _: &[u8] = typed(a0);
                let _: &[usize] = typed(a1);
            }
            reference::HexagonError::Antimeridian => {}
        }
    }
};
const _: () = {
    fn implements(
        it: reference::HexagonError,
    ) -> impl Clone
    + Eq
    + PartialEq
    + Send
    + Sync
    + std::error::Error
    + std::fmt::Debug
    + std::fmt::Display {
        it
    }
};

use reference::Hexagons as _;
const _: () = {
    fn calls(
        a0: reference::Hexagons,
        a1: &reference::Shape,
        a2: &str,
    ) -> Result<Vec<reference::Zone>, reference::HexagonError> {
        <reference::Hexagons>::cover(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &[u8]) -> Result<reference::Hexagons, reference::HexagonError> {
        <reference::Hexagons>::new(a0)
    }
};
const _: () = {
    fn calls(a0: reference::Hexagons) -> reference::Levels {
        <reference::Hexagons>::levels(a0)
    }
};
const _: () = {
    fn implements(
        it: reference::Hexagons,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use reference::HostKind as _;
const _: () = {
    fn literal<'site>() -> reference::HostKind<'site> {
        reference::HostKind::Site(any())
    }
};
const _: () = {
    fn matches<'site>(it: &reference::HostKind<'site>) {
        match it {
            reference::HostKind::ThirdParty => {}
            reference::HostKind::Background => {}
            reference::HostKind::Encrypted => {}
            reference::HostKind::Site { 0: a0, .. } => {
                let _: &[&'site str] = typed(a0);
            }
        }
    }
};
const _: () = {
    fn implements<'site>(
        it: reference::HostKind<'site>,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use reference::Level as _;
publication::without_additions! { const _: () = { fn matches(it: &reference::Level) { match it { reference::Level::Sector => {} reference::Level::District => {} reference::Level::Area => {} reference::Level::Region => {} reference::Level::Country => {} reference::Level::Lad => {} } } }; }
publication::without_additions! { const _: () = { fn reads() { let _: &[[reference::Level; 6]] = typed(&<reference::Level>::ALL); } }; }
const _: () = {
    const fn calls(a0: reference::Level) -> &'static str {
        <reference::Level>::name(a0)
    }
};
const _: () = {
    const fn calls(a0: reference::Level) -> &'static [reference::Level] {
        <reference::Level>::parents(a0)
    }
};
const _: () = {
    const fn calls(a0: reference::Level) -> Option<reference::Level> {
        <reference::Level>::parent(a0)
    }
};
const _: () = {
    const fn calls(a0: reference::Level, a1: reference::Level) -> bool {
        <reference::Level>::is_within(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: reference::Level,
    ) -> impl Clone
    + Copy
    + Eq
    + Ord
    + PartialEq
    + PartialOrd
    + Send
    + Sync
    + std::fmt::Debug
    + std::fmt::Display
    + std::str::FromStr<Err = ()> {
        it
    }
};

use reference::LevelName as _;
const _: () = {
    fn fields(it: &reference::LevelName) {
        let _: &[String] = typed(&it.name);
        let _: &[String] = typed(&it.label);
        let _: &[String] = typed(&it.plural);
    }
};
const _: () = {
    fn literal() -> reference::LevelName {
        reference::LevelName { name: any(), label: any(), plural: any() }
    }
};
const _: () = {
    fn calls(a0: [&str; 3]) -> reference::LevelName {
        <reference::LevelName>::new(a0)
    }
};
const _: () = {
    fn implements(
        it: reference::LevelName,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: reference::LevelName) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use reference::Levels as _;
const _: () = {
    fn calls(
        a0: reference::System,
        a1: impl IntoIterator<Item = (reference::Level, reference::LevelName)>,
    ) -> reference::Levels {
        <reference::Levels>::new(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: &reference::Levels) -> reference::System {
        <reference::Levels>::system(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this reference::Levels, a1: reference::Level) -> &'this str {
        <reference::Levels>::name(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this reference::Levels, a1: reference::Level) -> &'this str {
        <reference::Levels>::label(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this reference::Levels, a1: reference::Level) -> &'this str {
        <reference::Levels>::plural(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &reference::Levels, a1: &str) -> Option<reference::Level> {
        <reference::Levels>::level(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(
        a0: &'this reference::Levels,
    ) -> impl Iterator<Item = (reference::Level, &'this str)> {
        <reference::Levels>::renamed(a0)
    }
};
const _: () = {
    fn calls(a0: &reference::Levels) -> std::collections::BTreeMap<String, String> {
        <reference::Levels>::by_role(a0)
    }
};
const _: () = {
    fn calls(a0: &std::collections::BTreeMap<String, String>) -> reference::Levels {
        <reference::Levels>::of_roles(a0)
    }
};
const _: () = {
    fn calls<'text>(a0: &reference::Levels, a1: &'text str) -> std::borrow::Cow<'text, str> {
        <reference::Levels>::own(a0, a1)
    }
};
const _: () = {
    fn calls<'text>(a0: &reference::Levels, a1: &'text str) -> std::borrow::Cow<'text, str> {
        <reference::Levels>::plain(a0, a1)
    }
};
const _: () = {
    fn calls<'file>(a0: &reference::Levels, a1: &'file [u8]) -> std::borrow::Cow<'file, [u8]> {
        <reference::Levels>::own_header(a0, a1)
    }
};
const _: () = {
    fn calls<'file>(a0: &reference::Levels, a1: &'file [u8]) -> std::borrow::Cow<'file, [u8]> {
        <reference::Levels>::plain_header(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: reference::Levels,
    ) -> impl Clone + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug
    {
        it
    }
};
const _: () = {
    fn implements<'de>(it: reference::Levels) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use reference::MAST_M as _;
const _: () = {
    fn reads() {
        let _: &[f64] = typed(&reference::MAST_M);
    }
};

use reference::Mast as _;
const _: () = {
    fn fields(it: &reference::Mast) {
        let _: &[f64] = typed(&it.lat);
        let _: &[f64] = typed(&it.lon);
        let _: &[Vec<u32>] = typed(&it.near);
        let _: &[Vec<reference::SectorShare>] = typed(&it.shares);
    }
};
const _: () = {
    fn literal() -> reference::Mast {
        reference::Mast { lat: any(), lon: any(), near: any(), shares: any() }
    }
};
const _: () = {
    fn calls(a0: &reference::Mast) -> impl Iterator<Item = (usize, u16)> {
        <reference::Mast>::sectors(a0)
    }
};
const _: () = {
    fn implements(
        it: reference::Mast,
    ) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: reference::Mast) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use reference::MastSites as _;
const _: () = {
    fn calls(a0: &mut reference::MastSites, a1: f64, a2: f64) -> u32 {
        <reference::MastSites>::add(a0, a1, a2)
    }
};
const _: () = {
    fn calls(
        a0: &reference::MastSites,
        a1: &reference::Geography,
        a2: &reference::Atlas,
    ) -> reference::Network {
        <reference::MastSites>::network(a0, a1, a2)
    }
};
const _: () = {
    fn implements(it: reference::MastSites) -> impl Default + Send + Sync {
        it
    }
};

use reference::MobileNumber as _;
const _: () = {
    fn fields<'digits>(it: &reference::MobileNumber<'digits>) {
        let _: &[&'digits str] = typed(&it.code);
        let _: &[&'digits str] = typed(&it.rest);
    }
};
const _: () = {
    fn literal<'digits>() -> reference::MobileNumber<'digits> {
        reference::MobileNumber { code: any(), rest: any() }
    }
};
const _: () = {
    fn implements<'digits>(
        it: reference::MobileNumber<'digits>,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use reference::Network as _;
const _: () = {
    fn calls<'maps>(
        a0: &reference::Network,
        a1: impl Fn(u32) -> Vec<Option<&'maps reference::Footprint>>,
    ) -> reference::Network {
        <reference::Network>::mapped(a0, a1)
    }
};
const _: () = {
    fn calls(a0: Vec<reference::Mast>) -> reference::Network {
        <reference::Network>::new(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this reference::Network) -> &'this [reference::Mast] {
        <reference::Network>::masts(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this reference::Network, a1: u32) -> Option<&'this reference::Mast> {
        <reference::Network>::mast(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &reference::Network, a1: u32) -> Option<reference::Point> {
        <reference::Network>::point(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &reference::Network, a1: u32, a2: u32) -> bool {
        <reference::Network>::are_near(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &reference::Network, a1: u32, a2: u32) -> f64 {
        <reference::Network>::distance_m(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &reference::Network, a1: u32, a2: u32) -> Option<u16> {
        <reference::Network>::sector(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &reference::Network, a1: u32, a2: u32) -> Option<usize> {
        <reference::Network>::position(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: reference::Network, a1: impl Fn(usize, u16) -> bool) -> reference::Network {
        <reference::Network>::without(a0, a1)
    }
};
const _: () = {
    fn calls(a0: reference::Network, a1: impl Fn(usize, usize) -> bool) -> reference::Network {
        <reference::Network>::without_positions(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: reference::Network,
    ) -> impl Clone + Default + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: reference::Network) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use reference::Numbering as _;
const _: () = {
    fn calls(a0: &str) -> Option<reference::Numbering> {
        <reference::Numbering>::of(a0)
    }
};
const _: () = {
    fn calls(a0: &str) -> Option<reference::Numbering> {
        <reference::Numbering>::parse(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this reference::Numbering) -> &'this str {
        <reference::Numbering>::row(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this reference::Numbering) -> &'this str {
        <reference::Numbering>::country(a0)
    }
};
const _: () = {
    fn calls<'digits>(
        a0: &'digits reference::Numbering,
        a1: &'digits str,
    ) -> Option<reference::MobileNumber<'digits>> {
        <reference::Numbering>::mobile(a0, a1)
    }
};
const _: () = {
    fn calls<'digits>(
        a0: &'digits reference::Numbering,
        a1: &'digits str,
    ) -> Option<reference::MobileNumber<'digits>> {
        <reference::Numbering>::mobile_from_abroad(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &reference::Numbering, a1: &str) -> bool {
        <reference::Numbering>::is_former(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &reference::Numbering, a1: &str) -> bool {
        <reference::Numbering>::is_misspelt(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &reference::Numbering, a1: &str) -> bool {
        <reference::Numbering>::has_slipped(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &reference::Numbering, a1: &str) -> bool {
        <reference::Numbering>::is_landline(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &reference::Numbering, a1: &str) -> bool {
        <reference::Numbering>::is_of_abroad(a0, a1)
    }
};
const _: () = {
    fn implements(
        it: reference::Numbering,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use reference::OwnZone as _;
const _: () = {
    fn fields(it: &reference::OwnZone) {
        let _: &[String] = typed(&it.name);
        let _: &[Option<String>] = typed(&it.partner);
        let _: &[Vec<u16>] = typed(&it.sectors);
    }
};
const _: () = {
    fn literal() -> reference::OwnZone {
        reference::OwnZone { name: any(), partner: any(), sectors: any() }
    }
};
const _: () = {
    fn calls(
        a0: String,
        a1: Option<String>,
        a2: impl IntoIterator<Item = usize>,
    ) -> reference::OwnZone {
        <reference::OwnZone>::of(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &reference::OwnZone) -> impl Iterator<Item = usize> {
        <reference::OwnZone>::members(a0)
    }
};
const _: () = {
    fn implements(
        it: reference::OwnZone,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use reference::Place as _;
const _: () = {
    fn fields(it: &reference::Place) {
        let _: &[String] = typed(&it.code);
        let _: &[String] = typed(&it.name);
    }
};
const _: () = {
    fn literal() -> reference::Place {
        reference::Place { code: any(), name: any() }
    }
};
const _: () = {
    fn implements(
        it: reference::Place,
    ) -> impl Clone + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: reference::Place) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use reference::Point as _;
const _: () = {
    fn calls(a0: f64, a1: f64) -> reference::Point {
        <reference::Point>::new(a0, a1)
    }
};
const _: () = {
    fn calls(a0: reference::Point) -> [f64; 3] {
        <reference::Point>::metres(a0)
    }
};
const _: () = {
    fn calls(a0: reference::Point, a1: reference::Point) -> f64 {
        <reference::Point>::distance_m(a0, a1)
    }
};
const _: () = {
    fn calls(a0: reference::Point, a1: reference::Point, a2: f64) -> Option<f64> {
        <reference::Point>::distance_over(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: reference::Point, a1: reference::Point, a2: f64) -> bool {
        <reference::Point>::is_within(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: impl Iterator<Item = (reference::Point, f64)>) -> f64 {
        <reference::Point>::gyration_m(a0)
    }
};
const _: () = {
    fn implements(
        it: reference::Point,
    ) -> impl Clone + Copy + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: reference::Point) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use reference::Pyramid as _;
const _: () = {
    fn calls() -> &'static reference::Pyramid {
        <reference::Pyramid>::built_in()
    }
};
const _: () = {
    fn calls(a0: &reference::Pyramid, a1: reference::Gender, a2: &str) -> u64 {
        <reference::Pyramid>::people(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &reference::Pyramid) -> u64 {
        <reference::Pyramid>::total(a0)
    }
};
const _: () = {
    fn calls(a0: &reference::Pyramid, a1: reference::Gender, a2: reference::AgeBand) -> f64 {
        <reference::Pyramid>::adult_share(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &reference::Pyramid) -> f64 {
        <reference::Pyramid>::under_18_share(a0)
    }
};
const _: () = {
    fn implements(it: reference::Pyramid) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use reference::Resolution as _;
const _: () = {
    fn fields(it: &reference::Resolution) {
        let _: &[usize] = typed(&it.masts);
        let _: &[f64] = typed(&it.of_crowd);
        let _: &[f64] = typed(&it.of_even);
    }
};
const _: () = {
    fn calls(
        a0: &reference::Fit<usize>,
        a1: &[usize],
        a2: &reference::Network,
    ) -> Option<reference::Resolution> {
        <reference::Resolution>::of(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &reference::Resolution, a1: impl IntoIterator<Item = reference::Point>) -> f64 {
        <reference::Resolution>::share_from(a0, a1)
    }
};
const _: () = {
    fn implements(it: reference::Resolution) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use reference::Ring as _;
const _: () = {
    fn is_same(_: &reference::Ring) {
        let _: std::marker::PhantomData<Vec<(f64, f64)>> =
            std::marker::PhantomData::<reference::Ring>;
    }
};

use reference::SECTORS_MAX as _;
const _: () = {
    fn reads() {
        let _: &[usize] = typed(&reference::SECTORS_MAX);
    }
};

use reference::Sample as _;
const _: () = {
    fn fields<N>(it: &reference::Sample<N>) {
        let _: &[reference::Point] = typed(&it.point);
        let _: &[Option<N>] = typed(&it.sector);
        let _: &[f64] = typed(&it.area);
    }
};
const _: () = {
    fn literal<N>() -> reference::Sample<N> {
        reference::Sample { point: any(), sector: any(), area: any() }
    }
};
const _: () = {
    fn implements<N>(it: reference::Sample<N>) -> impl Send
    where
        N: Send,
    {
        it
    }
};
const _: () = {
    fn implements<N>(it: reference::Sample<N>) -> impl Sync
    where
        N: Sync,
    {
        it
    }
};
const _: () = {
    fn implements<N>(it: reference::Sample<N>) -> impl Clone
    where
        N: Clone,
    {
        it
    }
};
const _: () = {
    fn implements<N>(it: reference::Sample<N>) -> impl Copy
    where
        N: Copy,
    {
        it
    }
};
const _: () = {
    fn implements<N>(it: reference::Sample<N>) -> impl std::fmt::Debug
    where
        N: std::fmt::Debug,
    {
        it
    }
};
const _: () = {
    fn implements<N>(it: reference::Sample<N>) -> impl PartialEq
    where
        N: PartialEq,
    {
        it
    }
};
const _: () = {
    fn defaults(it: reference::Sample) -> reference::Sample<u16> {
        it
    }
};

use reference::Sector as _;
const _: () = {
    fn fields(it: &reference::Sector) {
        let _: &[String] = typed(&it.code);
        let _: &[u16] = typed(&it.district);
        let _: &[u16] = typed(&it.area);
        let _: &[u16] = typed(&it.region);
        let _: &[u16] = typed(&it.country);
        let _: &[u16] = typed(&it.lad);
        let _: &[f64] = typed(&it.lat);
        let _: &[f64] = typed(&it.lon);
        let _: &[u32] = typed(&it.postcodes);
    }
};
const _: () = {
    fn literal() -> reference::Sector {
        reference::Sector {
            code: any(),
            district: any(),
            area: any(),
            region: any(),
            country: any(),
            lad: any(),
            lat: any(),
            lon: any(),
            postcodes: any(),
        }
    }
};
const _: () = {
    fn implements(
        it: reference::Sector,
    ) -> impl Clone + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: reference::Sector) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use reference::SectorShare as _;
const _: () = {
    fn fields(it: &reference::SectorShare) {
        let _: &[u16] = typed(&it.sector);
        let _: &[u16] = typed(&it.weight);
    }
};
const _: () = {
    fn literal() -> reference::SectorShare {
        reference::SectorShare { sector: any(), weight: any() }
    }
};
const _: () = {
    fn calls(a0: impl IntoIterator<Item = (usize, u16)>) -> Vec<reference::SectorShare> {
        <reference::SectorShare>::list(a0)
    }
};
const _: () = {
    fn implements(
        it: reference::SectorShare,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug {
        it
    }
};
const _: () = {
    fn implements<'de>(it: reference::SectorShare) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use reference::Shape as _;
const _: () = {
    fn calls(a0: (f64, f64), a1: f64) -> Result<reference::Shape, reference::ShapeError> {
        <reference::Shape>::circle(a0, a1)
    }
};
const _: () = {
    fn calls(a0: (f64, f64), a1: (f64, f64)) -> Result<reference::Shape, reference::ShapeError> {
        <reference::Shape>::rectangle(a0, a1)
    }
};
const _: () = {
    fn calls(a0: Vec<geo::Polygon>) -> Result<reference::Shape, reference::ShapeError> {
        <reference::Shape>::new(a0)
    }
};
const _: () = {
    fn calls(a0: &reference::Shape) -> Vec<reference::Ring> {
        <reference::Shape>::outline(a0)
    }
};
const _: () = {
    fn calls(a0: &reference::Shape) -> Option<(f64, f64)> {
        <reference::Shape>::middle(a0)
    }
};
const _: () = {
    fn calls(a0: &reference::Shape, a1: (f64, f64)) -> bool {
        <reference::Shape>::holds(a0, a1)
    }
};
const _: () = {
    fn calls(
        a0: &reference::Shape,
        a1: &reference::Geography,
        a2: &reference::Atlas,
    ) -> reference::Fit {
        <reference::Shape>::fit(a0, a1, a2)
    }
};
const _: () = {
    fn calls<N>(
        a0: &reference::Shape,
        a1: &reference::Geography,
        a2: &reference::Atlas,
    ) -> reference::Fit<N>
    where
        N: Copy,
        N: Default,
        N: Ord,
        N: std::convert::TryFrom<usize>,
    {
        <reference::Shape>::fit_as::<N>(a0, a1, a2)
    }
};
const _: () = {
    fn implements(it: reference::Shape) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};

use reference::ShapeError as _;
const _: () = {
    fn literal() -> reference::ShapeError {
        reference::ShapeError::NotDegrees(any(), any())
    }
};
const _: () = {
    fn literal() -> reference::ShapeError {
        reference::ShapeError::Crossing(any(), any())
    }
};
const _: () = {
    fn literal() -> reference::ShapeError {
        reference::ShapeError::Radius(any())
    }
};
const _: () = {
    fn matches(it: &reference::ShapeError) {
        match it {
            reference::ShapeError::Empty => {}
            reference::ShapeError::NotDegrees { 0: a0, 1: a1, .. } => {
                let _: &[f64] = typed(a0);
                let _: &[f64] = typed(a1);
            }
            reference::ShapeError::Antimeridian => {}
            reference::ShapeError::Crossing { 0: a0, 1: a1, .. } => {
                let _: &[f64] = typed(a0);
                let _: &[f64] = typed(a1);
            }
            reference::ShapeError::Radius { 0: a0, .. } => {
                let _: &[f64] = typed(a0);
            }
        }
    }
};
const _: () = {
    fn implements(
        it: reference::ShapeError,
    ) -> impl Clone
    + Copy
    + PartialEq
    + Send
    + Sync
    + std::error::Error
    + std::fmt::Debug
    + std::fmt::Display {
        it
    }
};

use reference::Site as _;
const _: () = {
    fn fields(it: &reference::Site) {
        let _: &[String] = typed(&it.domain);
        let _: &[String] = typed(&it.category);
        let _: &[bool] = typed(&it.sensitive);
        let _: &[f64] = typed(&it.weight);
        let _: &[String] = typed(&it.label);
    }
};
const _: () = {
    fn literal() -> reference::Site {
        reference::Site {
            domain: any(),
            category: any(),
            sensitive: any(),
            weight: any(),
            label: any(),
        }
    }
};
const _: () = {
    fn implements(it: reference::Site) -> impl Clone + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use reference::SiteList as _;
const _: () = {
    fn fields(it: &reference::SiteList) {
        let _: &[Vec<reference::Site>] = typed(&it.sites);
        let _: &[Vec<String>] = typed(&it.categories);
    }
};
const _: () = {
    fn calls() -> &'static reference::SiteList {
        <reference::SiteList>::built_in()
    }
};
const _: () = {
    fn calls(a0: Vec<reference::Site>) -> reference::SiteList {
        <reference::SiteList>::of(a0)
    }
};
const _: () = {
    fn calls(a0: &mut reference::SiteList, a1: u32, a2: String) {
        <reference::SiteList>::set_brand(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &mut reference::SiteList, a1: reference::BrandChange) {
        <reference::SiteList>::add_change(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &mut reference::SiteList, a1: String, a2: String) {
        <reference::SiteList>::set_iab_code(a0, a1, a2)
    }
};
const _: () = {
    fn calls(a0: &reference::SiteList) -> reference::SiteList {
        <reference::SiteList>::without_changes(a0)
    }
};
const _: () = {
    fn calls(a0: &str) -> Result<reference::SiteList, reference::SiteListError> {
        <reference::SiteList>::from_csv(a0)
    }
};
const _: () = {
    fn calls(a0: &reference::SiteList) -> String {
        <reference::SiteList>::to_csv(a0)
    }
};
const _: () = {
    fn calls(a0: &reference::SiteList, a1: &str) -> Option<u32> {
        <reference::SiteList>::index_of(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &reference::SiteList, a1: &str) -> Option<u32> {
        <reference::SiteList>::site_of(a0, a1)
    }
};
const _: () = {
    const fn calls(a0: &reference::SiteList) -> usize {
        <reference::SiteList>::number_count(a0)
    }
};
const _: () = {
    fn calls(a0: &reference::SiteList) -> impl Iterator<Item = u32> {
        <reference::SiteList>::positions(a0)
    }
};
const _: () = {
    fn calls(a0: &reference::SiteList, a1: u32, a2: &str) -> u32 {
        <reference::SiteList>::number_on(a0, a1, a2)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this reference::SiteList, a1: u32) -> Option<&'this reference::Site> {
        <reference::SiteList>::site(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this reference::SiteList, a1: u32) -> Option<&'this str> {
        <reference::SiteList>::brand_of(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &reference::SiteList, a1: u32) -> String {
        <reference::SiteList>::brand_history(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &reference::SiteList) -> bool {
        <reference::SiteList>::has_brands(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this reference::SiteList) -> &'this [reference::BrandChange] {
        <reference::SiteList>::changes(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this reference::SiteList, a1: &str) -> Option<&'this str> {
        <reference::SiteList>::iab_code(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &reference::SiteList, a1: u32) -> u16 {
        <reference::SiteList>::category_index(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &reference::SiteList) -> String {
        <reference::SiteList>::hash(a0)
    }
};
const _: () = {
    fn implements(
        it: reference::SiteList,
    ) -> impl Clone + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use reference::SiteListError as _;
const _: () = {
    fn fields(it: &reference::SiteListError) {
        let _: &[usize] = typed(&it.line);
        let _: &[String] = typed(&it.what);
        let _: &[&'static str] = typed(&it.allowed);
    }
};
const _: () = {
    fn literal() -> reference::SiteListError {
        reference::SiteListError { line: any(), what: any(), allowed: any() }
    }
};
const _: () = {
    fn implements(
        it: reference::SiteListError,
    ) -> impl Clone
    + Eq
    + PartialEq
    + Send
    + Sync
    + std::error::Error
    + std::fmt::Debug
    + std::fmt::Display {
        it
    }
};

use reference::Sliver as _;
const _: () = {
    fn fields<N>(it: &reference::Sliver<N>) {
        let _: &[Vec<N>] = typed(&it.sectors);
        let _: &[f64] = typed(&it.residents);
        let _: &[bool] = typed(&it.is_inside);
        let _: &[Vec<N>] = typed(&it.others);
    }
};
const _: () = {
    fn literal<N>() -> reference::Sliver<N> {
        reference::Sliver { sectors: any(), residents: any(), is_inside: any(), others: any() }
    }
};
const _: () = {
    fn implements<N>(it: reference::Sliver<N>) -> impl Send
    where
        N: Send,
    {
        it
    }
};
const _: () = {
    fn implements<N>(it: reference::Sliver<N>) -> impl Sync
    where
        N: Sync,
    {
        it
    }
};
const _: () = {
    fn implements<N>(it: reference::Sliver<N>) -> impl Clone
    where
        N: Clone,
    {
        it
    }
};
const _: () = {
    fn implements<N>(it: reference::Sliver<N>) -> impl std::fmt::Debug
    where
        N: std::fmt::Debug,
    {
        it
    }
};
const _: () = {
    fn implements<N>(it: reference::Sliver<N>) -> impl PartialEq
    where
        N: PartialEq,
    {
        it
    }
};
const _: () = {
    fn defaults(it: reference::Sliver) -> reference::Sliver<u16> {
        it
    }
};

use reference::System as _;
const _: () = {
    fn matches(it: &reference::System) {
        match it {
            reference::System::Postcodes => {}
            reference::System::Census => {}
            reference::System::Hierarchy => {}
            reference::System::H3 => {}
        }
    }
};
const _: () = {
    fn implements(
        it: reference::System,
    ) -> impl Clone + Copy + Default + Eq + PartialEq + Send + Sync + serde::Serialize + std::fmt::Debug
    {
        it
    }
};
const _: () = {
    fn implements<'de>(it: reference::System) -> impl serde::de::Deserialize<'de> {
        it
    }
};

use reference::TOWNS_ATTRIBUTION as _;
const _: () = {
    fn reads() {
        let _: &[&'static str] = typed(&reference::TOWNS_ATTRIBUTION);
    }
};

use reference::Taxonomy as _;
const _: () = {
    fn calls() -> &'static reference::Taxonomy {
        <reference::Taxonomy>::iab()
    }
};
const _: () = {
    fn calls(
        a0: std::collections::BTreeMap<String, reference::Category>,
    ) -> Result<reference::Taxonomy, reference::TaxonomyError> {
        <reference::Taxonomy>::new(a0)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this reference::Taxonomy, a1: &str) -> Vec<&'this reference::Category> {
        <reference::Taxonomy>::path(a0, a1)
    }
};
const _: () = {
    fn calls<'this>(a0: &'this reference::Taxonomy, a1: &str) -> Option<&'this str> {
        <reference::Taxonomy>::key_of(a0, a1)
    }
};
const _: () = {
    fn calls(a0: &reference::Taxonomy, a1: &str) -> bool {
        <reference::Taxonomy>::is_sensitive(a0, a1)
    }
};
const _: () = {
    fn implements(it: reference::Taxonomy) -> impl Clone + Default + Send + Sync + std::fmt::Debug {
        it
    }
};

use reference::TaxonomyError as _;
const _: () = {
    fn literal() -> reference::TaxonomyError {
        reference::TaxonomyError::Cycle(any())
    }
};
const _: () = {
    fn literal() -> reference::TaxonomyError {
        reference::TaxonomyError::NoParent { category: any(), parent: any() }
    }
};
const _: () = {
    fn matches(it: &reference::TaxonomyError) {
        match it {
            reference::TaxonomyError::Cycle { 0: a0, .. } => {
                let _: &[Vec<String>] = typed(a0);
            }
            reference::TaxonomyError::NoParent { category: a0, parent: a1, .. } => {
                let _: &[String] = typed(a0);
                let _: &[String] = typed(a1);
            }
        }
    }
};
const _: () = {
    fn implements(
        it: reference::TaxonomyError,
    ) -> impl Clone
    + Eq
    + PartialEq
    + Send
    + Sync
    + std::error::Error
    + std::fmt::Debug
    + std::fmt::Display {
        it
    }
};

use reference::Town as _;
const _: () = {
    fn fields(it: &reference::Town) {
        let _: &[&'static str] = typed(&it.name);
        let _: &[u16] = typed(&it.sector);
    }
};
const _: () = {
    fn literal() -> reference::Town {
        reference::Town { name: any(), sector: any() }
    }
};
const _: () = {
    fn calls(a0: &[Option<usize>]) -> Vec<(&'static str, usize)> {
        <reference::Town>::all_in(a0)
    }
};
const _: () = {
    fn implements(
        it: reference::Town,
    ) -> impl Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use reference::VISIT_GAP_SECONDS as _;
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&reference::VISIT_GAP_SECONDS);
    }
};

use reference::VISIT_TAIL_SECONDS as _;
const _: () = {
    fn reads() {
        let _: &[u32] = typed(&reference::VISIT_TAIL_SECONDS);
    }
};

use reference::Zone as _;
const _: () = {
    fn fields(it: &reference::Zone) {
        let _: &[String] = typed(&it.id);
        let _: &[String] = typed(&it.name);
        let _: &[reference::Level] = typed(&it.level);
        let _: &[Option<String>] = typed(&it.parent);
        let _: &[Option<String>] = typed(&it.lad);
        let _: &[Option<(f64, f64)>] = typed(&it.point);
        let _: &[Vec<reference::Ring>] = typed(&it.outline);
    }
};
const _: () = {
    fn literal() -> reference::Zone {
        reference::Zone {
            id: any(),
            name: any(),
            level: any(),
            parent: any(),
            lad: any(),
            point: any(),
            outline: any(),
        }
    }
};
const _: () = {
    const fn calls(a0: reference::Level, a1: String) -> reference::Zone {
        <reference::Zone>::new(a0, a1)
    }
};
const _: () = {
    fn implements(it: reference::Zone) -> impl Clone + PartialEq + Send + Sync + std::fmt::Debug {
        it
    }
};

use reference::coin as _;
const _: () = {
    fn calls(a0: u32, a1: u32) -> u64 {
        reference::coin(a0, a1)
    }
};

use reference::domains_of as _;
const _: () = {
    fn calls(a0: &str) -> impl Iterator<Item = &str> {
        reference::domains_of(a0)
    }
};

use reference::for_sheet as _;
const _: () = {
    fn calls(a0: &str) -> std::borrow::Cow<'_, str> {
        reference::for_sheet(a0)
    }
};

use reference::from_sheet as _;
const _: () = {
    fn calls(a0: &str) -> &str {
        reference::from_sheet(a0)
    }
};

use reference::known_hosts as _;
const _: () = {
    fn calls() -> impl Iterator<Item = (&'static str, reference::HostKind<'static>)> {
        reference::known_hosts()
    }
};

use reference::paged as _;

use reference::paged::read as _;
const _: () = {
    fn calls<T>(a0: impl IntoIterator<Item = (u16, T)>) -> impl Iterator<Item = (usize, T)> {
        reference::paged::read::<T>(a0)
    }
};

use reference::paged::write as _;
const _: () = {
    fn calls<T>(a0: impl IntoIterator<Item = (usize, T)>) -> Vec<(u16, T)>
    where
        T: Default,
    {
        reference::paged::write::<T>(a0)
    }
};

use reference::place_errors as _;
const _: () = {
    fn calls(
        a0: &reference::Geography,
        a1: &reference::Atlas,
        a2: impl IntoIterator<Item = (f64, f64, u16)>,
    ) -> std::collections::BTreeMap<u16, f64> {
        reference::place_errors(a0, a1, a2)
    }
};

use reference::ring as _;
const _: () = {
    fn calls(a0: reference::Ring, a1: bool) -> Option<reference::Ring> {
        reference::ring(a0, a1)
    }
};
const _: () = {
    fn implements(it: reference::SiteList) -> impl Clone + Send + Sync + std::fmt::Debug {
        it
    }
};
