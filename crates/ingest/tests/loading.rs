//! Loading and the vault, from raw files to a snapshot.

#![expect(clippy::unwrap_used, reason = "a test fails by panicking")]

mod loading {
    mod abroad;
    mod as_published;
    mod at_rest;
    mod bursts;
    mod cases;
    mod census;
    mod contract;
    mod contracts;
    mod coordinates;
    mod crash;
    mod days;
    mod delta;
    mod desk;
    mod documented;
    mod facts;
    mod fixture;
    mod formats;
    mod forms;
    mod fuzz;
    mod growing;
    mod habits;
    mod holders;
    mod identity;
    mod infer;
    mod keys;
    mod lasting_ids;
    mod layouts;
    mod lists;
    mod locality;
    mod mapping;
    mod memory;
    mod objections;
    mod one_phone;
    mod own_zones;
    mod people;
    mod permissions;
    mod places;
    mod plan;
    mod public_data;
    mod quarantine;
    mod reasons;
    mod replaced;
    mod restored;
    mod retention;
    mod rights;
    mod sealing;
    mod shapes;
    mod site_versions;
    mod sites;
    mod spellings;
    mod stays;
    mod sums;
    mod tables;
    mod visits;
    mod written;
}
