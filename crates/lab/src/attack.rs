//! The list of attacks: each has one file, and one line here.

mod alike;
mod averaging;
mod definition;
mod differencing;
mod everybody_else;
mod floating_point;
mod hidden_cells;
mod membership_of_places;
mod membership_of_sites;
mod one_run;
mod query_search;
mod reconstruction;
mod releases_over_time;
mod sticky_noise;
mod trajectories;
mod trips;

pub use definition::Attack;

/// All attacks, in the order in which they are played.
pub const ALL: &[Attack] = &[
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
    floating_point::ATTACK,
    one_run::ATTACK,
];
