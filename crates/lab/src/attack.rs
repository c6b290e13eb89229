//! The list of attacks: each has one file, and one line here.

mod across_products;
mod alike;
mod averaging;
mod canaries;
mod definition;
mod differences_of_places;
mod differencing;
mod estimates;
mod events;
mod every_product;
mod everybody_else;
mod floating_point;
mod footprint;
mod headcounts;
mod hidden_cells;
mod learned_values;
mod membership_of_places;
mod membership_of_sites;
mod objection;
mod one_run;
mod over_months;
mod own_areas;
mod padded_pools;
mod pooled;
mod query_search;
mod reconstruction;
mod refuges;
mod releases_over_time;
mod rounds_of_zones;
mod sticky_noise;
mod stopwatch;
mod trajectories;
mod trips;
mod two_worlds;

pub use definition::Attack;

/// The attacks that state their own prices: on the kernel's noise, and on the program if there is one.
pub const OF_NOISE: &[Attack] = &[
    differencing::ATTACK,
    averaging::ATTACK,
    sticky_noise::ATTACK,
    query_search::ATTACK,
    releases_over_time::ATTACK,
    reconstruction::ATTACK,
    hidden_cells::ATTACK,
    alike::ATTACK,
    membership_of_places::ATTACK,
    membership_of_sites::ATTACK,
    trajectories::ATTACK,
    everybody_else::ATTACK,
    trips::ATTACK,
    learned_values::ATTACK,
    across_products::ATTACK,
    own_areas::ATTACK,
    footprint::ATTACK,
    over_months::ATTACK,
    floating_point::ATTACK,
    one_run::ATTACK,
];

/// The attacks on the program under the operator's policy, which need an [`Engine`](crate::Engine).
pub const OF_ENGINE: &[Attack] = &[
    canaries::ATTACK,
    two_worlds::ATTACK,
    every_product::ATTACK,
    differences_of_places::ATTACK,
    padded_pools::ATTACK,
    headcounts::ATTACK,
    refuges::ATTACK,
    events::ATTACK,
    rounds_of_zones::ATTACK,
    estimates::ATTACK,
    pooled::ATTACK,
    stopwatch::ATTACK,
    objection::ATTACK,
];
