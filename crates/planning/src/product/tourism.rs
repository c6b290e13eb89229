//! Nights away from home and days out. Source: products §11.

use super::Product;

publication::without_additions! {
    /// The products with added views.
    pub const ADDED: &[Product] = &[];
}

publication::with_additions! {
    use publication::View;
    use publication::dimension::Dimension::{Day, Journey, LengthOfStay, PresentIn, PresentLad};

    /// The products with added views. They stand apart, so that a program without these can read all others.
    pub const ADDED: &[Product] = &[
        Product {
            name: "tourism",
            summary: "overnight visitors, nights and day visitors from within the country, by destination, home region, length of stay and date",
            view: View::Journey,
            rows: &[
                &[PresentLad, Journey],
                &[PresentLad, LengthOfStay],
                &[PresentLad, Day],
                &[PresentIn, Journey],
                &[PresentIn, LengthOfStay],
                &[PresentIn, Day],
            ],
            template: include_str!("../../templates/policy/tourism.toml"),
            catalogue: include_str!("../../templates/catalogue/tourism.toml"),
        },
        Product {
            name: "displacement",
            summary: "residents of listed districts who sleep elsewhere on each date, and where; it grows day by day",
            view: View::NightAway,
            rows: &[&[Day], &[PresentLad, Day], &[PresentIn, Day]],
            template: include_str!("../../templates/policy/displacement.toml"),
            catalogue: include_str!("../../templates/policy/displacement.toml"),
        },
    ];
}
