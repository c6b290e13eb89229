//! The registered products: what each may group people by, and its default share of a month.
//!
//! A product is one file, one line in [`all`], and one of properties in `publication`. What is measured, and at what
//! cost, is set in the operator's `policy/<product>.toml`, which a protection officer reads and edits.

mod audience;
pub mod edit;
mod footfall;
mod place;
mod presence;
mod residents;
mod tourism;
mod web_audience;
mod zone_visitors;

use std::fs;
use std::num::NonZeroU64;
use std::path::Path;

use error::Code;
use privacy::Rho;
use publication::View;
use publication::dimension::Dimension;
use publication::product::{DECLARED, Properties};

use edit::repriced;
use error::{Error, Result, io_error};

/// What the code knows of a product.
#[derive(Debug)]
pub struct Product {
    /// Its name in commands, files and SQL.
    pub name: &'static str,
    /// One sentence for lists.
    pub summary: &'static str,
    /// The view that it reads.
    pub view: View,
    /// The row groupings that its view can be bounded over.
    pub rows: &'static [&'static [Dimension]],
    /// Its default specification in a policy with fixed prices.
    pub template: &'static str,
    /// Its default specification in a new folder's `policy/`, where the program allocates the budget.
    pub catalogue: &'static str,
}

impl Product {
    /// What it declares to the code that treats products differently.
    #[doc(hidden)]
    #[must_use]
    pub fn properties(&self) -> Properties {
        Properties::of(self.name)
    }

    /// Whether it is a dated series, which is charged once a month and grows as days are loaded.
    #[must_use]
    pub fn is_series(&self) -> bool {
        self.view.is_of_instants() && self.rows.iter().all(|it| it.contains(&Dimension::Day))
    }

    /// Whether a new policy lists it, and gives it a share of the budget. The others have fixed prices, and need a decision
    /// of the operator: a link between months, or a list of places.
    #[must_use]
    pub const fn is_default(&self) -> bool {
        self.view.earlier_months() == 0 && !self.view.is_of_nights_away()
    }

    /// The bands of districts that `by` may name in its tables.
    #[must_use]
    pub fn bands(&self) -> Vec<Dimension> {
        let band = |rows: &&[Dimension]| match **rows {
            [Dimension::PresentIn, band] if band.divides_districts() => Some(band),
            _ => None,
        };
        self.rows.iter().filter_map(band).collect()
    }

    /// Whether its tables may sum the visits, minutes and days of sites.
    #[must_use]
    pub fn sums_visits(&self) -> bool {
        self.properties().sums_visits
    }
}

/// All products, in the order in which `release run --all` takes them.
///
/// Footfall leads those of stays. It pays for the most precise calibration, which then serves them all.
pub fn all() -> impl Iterator<Item = &'static Product> + Clone {
    let has_no_stays = |product: &&Product| !product.view.is_of_stays();
    let before = ALL.into_iter().take_while(has_no_stays);
    let after = ALL.into_iter().skip_while(has_no_stays);
    let with_footfall = before.chain([&footfall::FOOTFALL]).chain(after);
    with_footfall
        .chain([&footfall::FOOTFALL_PROFILES, &footfall::ZONE_FOOTFALL])
        .chain(audience::ADDED)
        .chain(tourism::ADDED)
        .chain(footfall::ADDED)
}

/// Whether a product has dimensions that this build lacks. Its line in a policy is then passed over.
pub(crate) fn needs_additions(name: &str) -> bool {
    DECLARED.iter().any(|(declared, _)| *declared == name)
        && all().all(|product| product.name != name)
}

/// [`all`] products but those of footfall. Its length is part of the released interface, so it gains none.
pub const ALL: [&Product; 22] = [
    &residents::RESIDENTS,
    &presence::PRESENCE,
    &web_audience::WEB_AUDIENCE,
    &place::VISITORS,
    &place::CATCHMENT,
    &place::TRIPS,
    &place::COMMUTING,
    &place::MOBILITY,
    &place::CROSS_VISIT,
    &place::PRESENT_POPULATION,
    &place::DAILY_PRESENCE,
    &place::INBOUND,
    &place::OUTBOUND,
    &place::HOME_AGREEMENT,
    &place::MIGRATION,
    &place::ACTIVITY,
    &zone_visitors::ZONE_VISITORS,
    &audience::WEB_USAGE,
    &audience::WEB_REACH,
    &audience::WEB_OVERLAP,
    &audience::PLACE_WEB,
    &audience::PROFILES,
];

/// The product of that name.
///
/// # Errors
/// [`Error`] `P03` naming the products that there are.
pub fn named(name: &str) -> Result<&'static Product> {
    all().find(|it| it.name == name).ok_or_else(|| {
        let names: Vec<&str> = all().map(|it| it.name).collect();
        Error::policy(Code::P03, format!("there is no product `{name}`"))
            .allowed(names.join(", "))
            .remedy("see `quorate release list`")
    })
}

/// Writes a policy with fixed prices into `folder`: it lists three products, and has the files of all.
///
/// # Errors
/// A fault when a file cannot be written.
pub fn write_templates(folder: &Path) -> Result<()> {
    write_preset(folder, NonZeroU64::MIN)
}

/// 4: the ρ of the widest preset, as a multiple of the default.
pub const WIDE: NonZeroU64 = NonZeroU64::MIN.saturating_add(3);

/// The same with `times` the ρ of the caps, the reserve and every table; a question keeps its price.
///
/// # Errors
/// A fault when a file cannot be written.
pub fn write_preset(folder: &Path, times: NonZeroU64) -> Result<()> {
    write(folder, include_str!("../templates/policy/policy.toml"), |it| it.template, times)
}

/// The `policy.toml` of a new folder, up to its list of products.
pub(crate) const CATALOGUE_POLICY: &str = include_str!("../templates/catalogue/policy.toml");

/// Writes the policy of a new folder, with `times` the default caps: it lists every
/// [default](Product::is_default) product, and none of them has prices.
///
/// # Errors
/// A fault when a file cannot be written.
pub fn write_catalogue(folder: &Path, times: NonZeroU64) -> Result<()> {
    let mut main = CATALOGUE_POLICY.to_owned();
    for Product { name, .. } in all().filter(|product| product.is_default()) {
        main += &format!("{name} = \"{name}.toml\"\n");
    }
    write(folder, &main, |it| it.catalogue, times)
}

fn write(
    folder: &Path,
    main: &str,
    of: fn(&Product) -> &'static str,
    times: NonZeroU64,
) -> Result<()> {
    // Nights away must keep a noise of 50, so more budget is of no use to them.
    let products = all().map(|it| (it.name, of(it), !it.view.is_of_nights_away()));
    for (name, text, is_scaled) in products.chain([("policy", main, true)]) {
        let path = folder.join(format!("{name}.toml"));
        let text = repriced(text, &|it| {
            let rho = Rho::from_nano(it.rho.nano().saturating_mul(times.get())).ok();
            rho.filter(|rho| is_scaled && it.section != "questions" && *rho != it.rho)
        });
        fs::write(&path, text).map_err(|cause| io_error("write", &path, &cause))?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use publication::product::{People, Rows};

    use super::*;

    #[test]
    fn every_product_declares_its_properties_once_and_they_fit_its_view() {
        for product in all() {
            let Product { name, view, .. } = *product;
            let lines = DECLARED.iter().filter(|(declared, _)| *declared == name);
            assert_eq!(
                lines.count(),
                1,
                "declare {name} in crates/publication/src/language/product.rs"
            );
            let Properties { people, rows, sums_services, .. } = product.properties();
            assert_eq!(rows == Rows::Visits, view.is_of_web(), "{name}");
            assert_eq!(rows == Rows::Trips, view == View::Trip, "{name}");
            assert_eq!(rows == Rows::Journeys, view.is_of_journeys(), "{name}");
            assert_eq!(people == People::ActivePhones, view == View::Presence, "{name}");
            assert_eq!(people == People::SimsFromAbroad, view == View::Inbound, "{name}");
            assert_eq!(sums_services, view == View::Activity, "{name}");
        }
    }
}
