//! Products of audiences beyond `web_audience`: use, reach over time, overlap, place by web, and profiles of places.
//!
//! Source: products §12, §13.

use publication::View;
use publication::dimension::Dimension::{
    Brand, Category, Combination, Day, Daypart, List, PresentIn, PresentLad, Site, Span,
    VisitsAtLeast,
};

use super::Product;

/// Visits, minutes and the average day of every site and category.
pub const WEB_USAGE: Product = Product {
    name: "web_usage",
    summary: "visits, minutes and the average daily audience of sites and categories, with share of time and dayparts",
    view: View::Visit,
    rows: &[
        &[Site],
        &[Brand],
        &[Category],
        &[Site, Daypart],
        &[Brand, Daypart],
        &[Category, Daypart],
    ],
    template: include_str!("../../templates/policy/web_usage.toml"),
    catalogue: include_str!("../../templates/catalogue/web_usage.toml"),
};

/// The audiences of named lists by day, month to date and number of visits.
pub const WEB_REACH: Product = Product {
    name: "web_reach",
    summary: "daily, cumulative and k+ reach of named lists of sites, with frequency, GRP and profile",
    view: View::Visit,
    rows: &[&[List], &[List, VisitsAtLeast], &[List, Span, Day]],
    template: include_str!("../../templates/policy/web_reach.toml"),
    catalogue: include_str!("../../templates/catalogue/web_reach.toml"),
};

/// People by the members of a named list that they visited.
pub const WEB_OVERLAP: Product = Product {
    name: "web_overlap",
    summary: "duplication, cross-visiting, and net, exclusive and incremental reach of named lists of sites",
    view: View::Visit,
    rows: &[&[Combination]],
    template: include_str!("../../templates/policy/web_overlap.toml"),
    catalogue: include_str!("../../templates/catalogue/web_overlap.toml"),
};

/// People by a place of their stays and a site of their visits.
pub const PLACE_WEB: Product = Product {
    name: "place_web",
    summary: "the sites and categories of the people who stayed in a place, and the places of a site's people",
    view: View::StaySite,
    rows: &[
        &[PresentIn, Category],
        &[PresentIn, Site],
        &[PresentIn, Brand],
        &[PresentLad, Brand],
        &[PresentLad, Category],
        &[PresentLad, Site],
    ],
    template: include_str!("../../templates/policy/place_web.toml"),
    catalogue: include_str!("../../templates/catalogue/place_web.toml"),
};

/// People who stayed in a place, by who they are, beside everybody with a stay.
pub const PROFILES: Product = Product {
    name: "profiles",
    summary: "composition and index of the people who stayed in a place, by gender, age and home area",
    view: View::Stay,
    rows: &[&[PresentIn], &[PresentLad]],
    template: include_str!("../../templates/policy/profiles.toml"),
    catalogue: include_str!("../../templates/catalogue/profiles.toml"),
};

publication::without_additions! {
    /// The products with added dimensions.
    pub const ADDED: &[Product] = &[];
}

publication::with_additions! {
    use publication::dimension::Dimension::{AlsoSite, Owner};

    /// The products with added dimensions. They stand apart, so that a program without these can read all others.
    pub const ADDED: &[Product] = &[
        Product {
            name: "web_profiles",
            summary: "the audiences of brands and owners, and those of sites by the area of people's homes",
            view: View::Visit,
            rows: &[&[Site], &[Brand], &[Owner], &[Category]],
            template: include_str!("../../templates/policy/web_profiles.toml"),
            catalogue: include_str!("../../templates/catalogue/web_profiles.toml"),
        },
        Product {
            name: "web_cross_visit",
            summary: "people who used both of two sites, for each pair of the 50 largest",
            view: View::Visit,
            rows: &[&[Site, AlsoSite]],
            template: include_str!("../../templates/policy/web_cross_visit.toml"),
            catalogue: include_str!("../../templates/catalogue/web_cross_visit.toml"),
        },
    ];
}
