//! What a stored folder asks and gets never changes: a changed hash would charge a stored question again.
//!
//! `frozen.tar.gz` is a folder of 4,000 simulated SIMs with its keys, and a policy that prices every product.
//! `frozen.txt` has a line for each plan: its hash, and a digest of the table that seeded noise gives, with its cells.
//! The second line of a product has the hash of its plan after that release.

use std::path::Path;
use std::process::Command;

use engine::run::{Partner, Program, Run};
use planning::plan::PrivatePlan;
use planning::policy::Policy;
use publication::Publication;
use query::{Database, QuerySession, SnapshotCache};
use tempfile::TempDir;
use vault::Vault;
use vault::instance::Instance;

fn short(bytes: &[u8]) -> String {
    blake3::hash(bytes).to_hex()[..16].to_owned()
}

pub const PRODUCTS: &str = "residents presence web_audience web_usage web_reach web_overlap place_web profiles \
    visitors catchment trips commuting mobility cross_visit present_population daily_presence inbound outbound \
    home_agreement activity zone_visitors";

/// The stored folder and its keys.
pub fn unpacked() -> TempDir {
    let archive = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/questions/frozen.tar.gz");
    let (folder, mut tar) = (TempDir::new().unwrap(), Command::new("tar"));
    assert!(tar.arg("-xzf").arg(archive).current_dir(&folder).status().unwrap().success());
    // Frozen figures need frozen masts, and the upgrade to format 7 would shut further ones.
    let instance = Instance::open_older(&folder.path().join("data")).unwrap();
    vault::instance::format::state_current(&instance).unwrap();
    folder
}

#[test]
fn plans_and_seeded_releases_of_a_stored_folder_are_frozen() {
    let folder = unpacked();
    let instance = Instance::open(&folder.path().join("data")).unwrap();
    let (vault, month) = (Vault::open(&instance).unwrap(), "2026-10".parse().unwrap());
    // Frozen figures need frozen sites too, and some of the folder's have become sensitive.
    let sites = vault.sites_of(month).unwrap();
    let snapshot = vault::Snapshot { sites, ..vault.snapshot(month).unwrap() };
    let policy = Policy::read(&instance).unwrap();
    let run = Run::new(&instance, &policy, Program { name: "test", digest: "test" }).unwrap();
    let (cache, database) = (SnapshotCache::default(), (Database::Protected, None));
    let session = QuerySession::open(&run, &cache, database, Partner::operator()).unwrap();
    let hash = |plan: &PrivatePlan| short(&plan.hash().unwrap());
    let release = |plan: &PrivatePlan| -> (String, Publication) {
        let made = super::replay::run(plan, &snapshot, &|_| None).published;
        let (cells, table) = (made.manifest.cells_released, short(&made.sheet.to_csv().unwrap()));
        (format!("{} {table} {cells}", hash(plan)), made)
    };
    let lines: Vec<_> =
        include_str!("frozen.txt").lines().map(|it| it.split_once('\t').unwrap()).collect();
    let (products, questions) = lines.split_at(2 * PRODUCTS.split_whitespace().count());
    let mut changed = Vec::new();
    for both in products.chunks(2) {
        let name = both[0].1;
        let (line, first) = release(&policy.plan(name, &snapshot, None).unwrap());
        let next = hash(&policy.plan(name, &snapshot, Some(&first)).unwrap());
        if [&line, &next] != [both[0].0, both[1].0] {
            changed.push(format!("{name}: {line}, and next {next}"));
        }
    }
    // Every question keeps its plans; a sample of them is also drawn.
    let drawn_every = testkit::cases(8, 1);
    for (at, known) in questions.chunk_by(|one, other| one.1 == other.1).enumerate() {
        let decision = session.decide(known[0].1).unwrap();
        let line = |it| if at % drawn_every == 0 { release(it).0 } else { hash(it) };
        let now: Vec<String> = decision.plans().map(line).collect();
        if now.len() != known.len() || known.iter().zip(&now).any(|it| !it.0.0.starts_with(it.1)) {
            changed.push(format!("{}: {now:?}", known[0].1));
        }
    }
    assert!(changed.is_empty() && questions.len() > 100, "{changed:#?}");
}
