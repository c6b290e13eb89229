//! Tests how statements are decided: refused by a rule, free, or a question.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Arc;

use planning::policy::Policy;
use planning::product;
use publication::Period;
use reference::{Geography, SiteList};
use tempfile::TempDir;
use vault::Snapshot;
use vault::stay::Stays;

use super::released::Released;
use crate::plan::catalog::Database;
use crate::plan::snapshot_cache::QueryContext;
use crate::session::planner::Planner;

mod answered;
mod cube;
mod fuzz;
mod quantiles;

/// The default policy.
fn policy() -> Policy {
    let folder = TempDir::new().unwrap();
    product::write_templates(folder.path()).unwrap();
    Policy::read_folder(folder.path(), Geography::built_in()).unwrap()
}

/// A planner of an operator who holds these months.
fn planner<'run>(policy: &'run Policy, months: &[&str]) -> Planner<'run> {
    let held: Vec<Period> = months.iter().map(|it| it.parse().unwrap()).collect();
    let context = Arc::new(QueryContext::of(policy, held.into_iter().map(snapshot).collect()));
    let released = Arc::new(Released::none());
    let catalog =
        crate::plan::snapshot_cache::CallerCatalog::new(Database::Protected, context, released)
            .unwrap();
    Planner::new(policy, Database::Protected, catalog, None).unwrap()
}

/// A month without anybody.
fn snapshot(period: Period) -> Snapshot {
    Snapshot {
        homes: "first".to_owned(),
        id: "snapshot".to_owned(),
        period,
        people: Vec::new(),
        visit: period.days().map(|it| (it, PathBuf::new())).collect(),
        presence: period.days().map(|it| (it, PathBuf::new())).collect(),
        activity: BTreeSet::new(),
        stays: Stays {
            days: period.days().map(|it| (it, PathBuf::new())).collect(),
            ..Stays::default()
        },
        excluded: Vec::new(),
        persons: 0,
        sites: SiteList::built_in().clone(),
        geography: Arc::clone(Geography::built_in()),
        zones: Vec::new(),
        holidays: BTreeSet::new(),
        places: publication::PlaceErrors::default(),
    }
}
