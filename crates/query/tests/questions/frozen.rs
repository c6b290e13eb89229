//! What a stored folder asks and gets never changes: a changed hash would charge a stored question again.
//!
//! `frozen.tar.gz` is a folder of 4,000 simulated SIMs with its keys, and a policy that prices every product.
//! `frozen.txt` has a line for each plan: its hash, and a digest of the table that seeded noise gives.

use std::path::Path;
use std::process::Command;

use engine::Instance;
use engine::plan::PrivatePlan;
use engine::policy::Policy;
use engine::run::{Partner, Program, Run};
use engine::vault::Vault;
use publication::Publication;
use query::view::{self, Meaning};
use query::{Database, QuerySession, SnapshotCache};
use tempfile::TempDir;

pub const PRODUCTS: &str = "residents presence web_audience web_usage web_reach web_overlap place_web profiles \
    visitors catchment trips commuting mobility cross_visit present_population daily_presence inbound outbound \
    home_agreement activity zone_visitors";

fn short(bytes: &[u8]) -> String {
    blake3::hash(bytes).to_hex()[..16].to_owned()
}

fn lines(folder: &Path, known: &str) -> Vec<String> {
    let instance = Instance::open(&folder.join("data")).unwrap();
    let snapshot = Vault::open(&instance).unwrap().snapshot("2026-10".parse().unwrap()).unwrap();
    let policy = Policy::read(&instance).unwrap();
    let hash = |plan: &PrivatePlan| short(&plan.hash().unwrap());
    let release = |name: &str, plan: &PrivatePlan| -> (String, Publication) {
        let made = super::replay::run(plan, &snapshot, &|_| None).0;
        let (cells, table) = (made.manifest.cells_released, short(&made.sheet.to_csv().unwrap()));
        (format!("{} {table} {cells}\t{name}", hash(plan)), made)
    };
    let mut lines = Vec::new();
    for name in PRODUCTS.split_whitespace() {
        let (line, first) = release(name, &policy.plan(name, &snapshot, None).unwrap());
        let next = policy.plan(name, &snapshot, Some(&first)).unwrap();
        lines.extend([line, format!("{}\t{name} after its first release", hash(&next))]);
    }
    let run = Run::new(&instance, &policy, Program { name: "test", digest: "test" }).unwrap();
    let (cache, database) = (SnapshotCache::default(), (Database::Protected, None));
    let session = QuerySession::open(&run, &cache, database, Partner::operator()).unwrap();
    let recorded = known.lines().filter_map(|it| Some(it.split_once('\t')?.1.to_owned()));
    let mut statements: Vec<String> = recorded.filter(|it| it.contains("SELECT")).collect();
    statements.dedup();
    if statements.is_empty() {
        let truth = include_str!("truth.sql").lines().filter(|it| it.contains("SELECT"));
        statements = truth.map(|it| it.replace("2026-11-0", "2026-10-0")).collect();
        for view in view::ALL {
            let by = view.columns.iter().filter_map(|it| match it.meaning {
                Meaning::Bin(_) => Some(format!(" FROM {} GROUP BY {}", view.name, it.name)),
                Meaning::Amount(_) => Some(format!(", SUM({}) FROM {}", it.name, view.name)),
                _ => None,
            });
            statements.extend(by.map(|it| format!("SELECT COUNT(DISTINCT subscriber_id){it}")));
        }
    }
    for sql in statements {
        let Ok(decision) = session.decide(&sql) else { continue };
        lines.extend(decision.plans().map(|it| release(&sql, it).0));
    }
    lines
}

/// The stored folder and its keys.
pub fn unpacked() -> TempDir {
    let here = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/questions");
    let folder = TempDir::new().unwrap();
    let mut tar = Command::new("tar");
    tar.arg("-xzf").arg(here.join("frozen.tar.gz")).arg("-C").arg(folder.path());
    assert!(tar.status().unwrap().success());
    folder
}

#[test]
fn plans_and_seeded_releases_of_a_stored_folder_are_frozen() {
    let here = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/questions");
    let folder = unpacked();
    let known = std::fs::read_to_string(here.join("frozen.txt")).unwrap();
    let now = lines(folder.path(), &known);
    if known.is_empty() {
        std::fs::write(here.join("frozen.txt"), now.join("\n") + "\n").unwrap();
    }
    let changed: Vec<_> = known.lines().filter(|it| !now.iter().any(|own| own == it)).collect();
    let new: Vec<_> = now.iter().filter(|it| !known.contains(*it)).collect();
    assert!(changed.is_empty() && now.len() > 100, "was {changed:#?}, and is {new:#?}");
}
