//! Loads, releases and questions on a cluster: the same results as on one machine, what travels, who is let in, and faults.

#![expect(
    clippy::print_stdout,
    clippy::print_stderr,
    reason = "measured bytes, schedules and warnings are printed"
)]

#[path = "cluster/nodes.rs"]
mod nodes;

use std::collections::BTreeMap;
use std::fs;
use std::io::{Read, Write};
use std::os::unix::fs::{DirBuilderExt, OpenOptionsExt};
use std::path::PathBuf;

use nix::sys::signal::Signal;
use serde_json::Value;
use vault::keys::unique_name;
use vault::ranges::Ranges;
use vault::storage::Storage;

use crate::{World, contents};
use nodes::Cluster;

const LOAD: [&str; 2] = ["ingest", "operator/raw"];
const PERIOD: [&str; 2] = ["--period", "2026-10"];
const QUESTION: &str = "SELECT gender, count(*) FROM subscriber GROUP BY gender";

/// An operator whose keys are made, so that every load from here on has the same pseudonyms.
fn prepared() -> World {
    let world = World::operator();
    world.keep_everything();
    world.edit("data/policy/policy.toml", "coverage = []", "coverage = [\"BL\"]");
    world.edit("data/mapping/events.toml", "# type = ", "type = ");
    world.edit("data/mapping/events.toml", "# bytes = ", "bytes = ");
    world.data(&["ingest", "--period", "2026-10", "operator/raw/customers.parquet"]);
    world
}

/// The data folder and its keys.
struct Saved(Vec<(PathBuf, Vec<u8>)>);

impl Saved {
    fn of(world: &World) -> Self {
        Self(["data", "state"].into_iter().flat_map(|it| contents(&world.path(it))).collect())
    }

    /// Puts both back, and empties the storage.
    fn restore(&self, world: &World) {
        let all = ["data", "state", "buckets/shared"]
            .into_iter()
            .flat_map(|it| contents(&world.path(it)));
        let is_kept = |path: &PathBuf| self.0.iter().any(|it| it.0 == *path);
        all.filter(|it| !is_kept(&it.0)).for_each(|it| drop(fs::remove_file(it.0)));
        for release in ["data/releases", "data/answers"]
            .into_iter()
            .filter_map(|it| fs::read_dir(world.path(it)).ok())
            .flatten()
        {
            let _ = fs::remove_dir_all(release.unwrap().path());
        }
        for (path, bytes) in &self.0 {
            fs::DirBuilder::new()
                .recursive(true)
                .mode(0o700)
                .create(path.parent().unwrap())
                .unwrap();
            let file =
                fs::File::options().write(true).create(true).truncate(true).mode(0o600).open(path);
            file.unwrap().write_all(bytes).unwrap();
        }
    }
}

fn instance(world: &World) -> vault::instance::Instance {
    let mut instance = vault::instance::Instance::open(&world.path("data")).unwrap();
    instance.config.keys_dir =
        fs::read_dir(world.path("state/quorate")).unwrap().next().unwrap().unwrap().path();
    instance
}

/// The tables of the vault's months, each as the digest of its decrypted bytes.
fn tables(world: &World) -> BTreeMap<String, String> {
    let vault = vault::Vault::open(&instance(world)).unwrap();
    let all = vault
        .manifest()
        .stored()
        .filter(|it| it.file.contains(".parquet") && it.file.contains('/'));
    all.map(|stored| {
        let table = vault.table(stored).unwrap();
        let plain = vault::table::Source::from(&table).open().unwrap();
        let digest = blake3::Hasher::new().update_reader(plain.reader(0)).unwrap().finalize();
        (stored.file.clone(), digest.to_string())
    })
    .collect()
}

fn charges(cluster: &mut Cluster) -> Vec<String> {
    let all = cluster.run(&["ledger", "list"]).0;
    all.as_array().unwrap().iter().map(|it| it["state"].as_str().unwrap().to_owned()).collect()
}

fn has(bytes: &[u8], part: &[u8]) -> bool {
    bytes.windows(part.len()).any(|it| it == part)
}

#[test]
fn a_cluster_loads_and_counts_what_one_machine_does_and_only_cells_come_back() {
    let mut cluster = Cluster::start(prepared(), 2);
    let saved = Saved::of(&cluster.world);
    let alone = (cluster.world.data(&LOAD), tables(&cluster.world));
    saved.restore(&cluster.world);
    cluster.join();
    assert_eq!(cluster.run(&["cluster", "check"]).0["answered"].as_array().unwrap().len(), 2);

    cluster.traffic();
    let (report, tasks) = cluster.run(&LOAD);
    assert_eq!((&report["rows"], &tables(&cluster.world)), (&alone.0["rows"], &alone.1));
    assert!(["read", "seal"].iter().all(|work| tasks.iter().any(|it| it["work"] == *work)));
    let shuffle = cluster.traffic();
    let rows: u64 =
        report["rows"].as_object().unwrap().values().filter_map(|it| it["read"].as_u64()).sum();
    println!(
        "load of {rows} rows: {} bytes to the storage, {} from it",
        shuffle.sent.len(),
        shuffle.received.len()
    );
    // Nothing passes in the clear: neither a table, nor a host, nor eight equal bytes as every packed row has them.
    for bytes in [&shuffle.sent, &shuffle.received] {
        assert!(
            bytes.len() > 100_000
                && !has(bytes, b"PAR1\x15")
                && !has(bytes, b".co.uk")
                && !has(bytes, &[0; 12])
        );
    }

    let policy = cluster.world.path("data/policy");
    let all = ["residents", "presence", "web_audience"];
    let more = [
        "present_population",
        "visitors",
        "trips",
        "commuting",
        "inbound",
        "activity",
        "home_agreement",
        "web_usage",
    ];
    let saved = fs::read_to_string(policy.join("policy.toml")).unwrap();
    let products = [&all[..], &more].concat();
    let (head, tail) = saved.split_once("[products]\n").unwrap();
    let head = head.replace("rho = \"0.05\"", "rho = \"0.2\"").replace("1e-10", "1e-9");
    let lines: Vec<String> = products.iter().map(|it| format!("{it} = \"{it}.toml\"\n")).collect();
    let (lines, rest) = (lines.concat(), tail.find("\n[").map_or("", |at| &tail[at..]));
    fs::write(policy.join("policy.toml"), format!("{head}[products]\n{lines}{rest}")).unwrap();
    let (compared, tasks) =
        cluster.run(&[&["cluster", "compare"][..], &products, &PERIOD].concat());
    for (at, product) in products.iter().enumerate() {
        let (own, first) = (&compared[at], &compared[0]);
        assert!(own["product"] == *product && own["equal"] == true, "{product}");
        assert!(own["seconds_on_workers"] == first["seconds_on_workers"] && !tasks.is_empty());
    }
    fs::write(policy.join("policy.toml"), saved).unwrap();

    // A question about two cells: a range goes to one worker, and a few bytes come back.
    cluster.traffic();
    let sql = "SELECT gender, count(DISTINCT subscriber_id) FROM presence JOIN subscriber USING (subscriber_id) GROUP BY gender";
    let (_, tasks) = cluster.run(&["query", sql]);
    let (traffic, cells) =
        (cluster.traffic(), tasks.iter().map(|it| it["bytes"].as_u64().unwrap()).max().unwrap());
    println!(
        "question: {} tasks of at most {cells} bytes; {} bytes to the storage, {} from it",
        tasks.len(),
        traffic.sent.len(),
        traffic.received.len()
    );
    assert!(cells < 200, "{cells}");

    cluster.run(&[&["release", "run", "--all"][..], &PERIOD].concat());
    assert_eq!(charges(&mut cluster), ["published"; 4]);
    let left = contents(&cluster.world.path("buckets/shared"));
    assert!(left.iter().all(|it| it.0.to_str().unwrap().contains("/vault/2026-10/")));

    check_keys_of_ranges(&cluster.world);

    // A changed object is the storage's fault, costs nothing, and is mended as the error says.
    for (path, mut bytes) in left {
        *bytes.last_mut().unwrap() ^= 1;
        fs::write(path, bytes).unwrap();
    }
    assert!(cluster.refused(&["query", QUESTION], "C03").contains("cluster sync --all"));
    assert_eq!(charges(&mut cluster).len(), 4);
    cluster.run(&["cluster", "sync", "--all"]);
    cluster.run(&["query", QUESTION]);
    check_cohort(&mut cluster);
}

/// Workers read the tables of a cohort too: everybody who was seen is in that of the people who were seen.
fn check_cohort(cluster: &mut Cluster) {
    let shown = ["", "NOT"].map(|not| {
        let sql = format!(
            "SELECT hour < 24, COUNT(DISTINCT subscriber_id) FROM stay \
             WHERE subscriber_id {not} IN (SELECT subscriber_id FROM presence) GROUP BY 1"
        );
        let (answer, tasks) = cluster.run(&["query", &sql]);
        assert!(!tasks.is_empty());
        answer["rows"].as_array().unwrap().len()
    });
    assert_eq!(shown, [1, 0]);
}

#[test]
fn the_storage_is_swept_of_what_a_killed_command_left_and_of_nothing_else() {
    let world = prepared();
    let (before, settings) = (tables(&world), world.path("data/quorate.toml"));
    // The folder that holds the data folder, whose name the instance has.
    let cluster = "[cluster]\nscheduler = \"127.0.0.1:1\"\nstorage = \"..\"\n";
    fs::write(&settings, fs::read_to_string(&settings).unwrap() + cluster).unwrap();
    world.data(&["cluster", "sync"]);
    let all = fs::read_dir(world.path("")).unwrap().map(|it| it.unwrap());
    let mut own = all.filter(|it| it.file_name().to_str().unwrap().starts_with("data-"));
    let left = own.next().unwrap().path().join("jobs/killed");
    fs::create_dir_all(&left).unwrap();
    fs::write(left.join("rows"), "rows").unwrap();
    world.data(&["cluster", "sync"]);
    assert!(!left.join("rows").exists() && !before.is_empty() && tables(&world) == before);
}

/// The key that a task gets for its range opens no other.
fn check_keys_of_ranges(world: &World) {
    let instance = instance(world);
    let folder = world.path("buckets/shared/quorate").join(unique_name(&instance).unwrap());
    let storage = Storage::open(folder.to_str().unwrap()).unwrap();
    let vault = vault::Vault::open(&instance).unwrap();
    let ranges = Ranges::of(&instance, (&vault, &storage), PERIOD[1].parse().unwrap()).unwrap();
    let items: Vec<Value> =
        ranges.of_people().unwrap().iter().map(|it| serde_json::to_value(it).unwrap()).collect();
    assert!(items.len() > 4);
    for (own, other) in items.iter().flat_map(|own| items.iter().map(move |other| (own, other))) {
        let item = serde_json::json!({ "name": other["name"], "key": own["key"] });
        assert_eq!(storage.get(&serde_json::from_value(item).unwrap()).is_ok(), own == other);
    }
}

#[test]
fn nobody_gets_in_without_a_certificate_of_the_instance() {
    let world = World::new();
    world.json(&["init", "data", "--fixed-prices"]);
    world.json(&["init", "other", "--fixed-prices"]);
    let mut cluster = Cluster::start(world, 1);
    assert!(cluster.refused(&["cluster", "check"], "C01").contains("has no [cluster]"));
    cluster.join();
    let mut plain = std::net::TcpStream::connect(&cluster.address).unwrap();
    plain.write_all(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n").unwrap();
    let mut answer = Vec::new();
    let _ = plain.read_to_end(&mut answer);
    assert!(answer.len() <= 7, "at most an alert of TLS: {answer:?}");

    let world = &cluster.world;
    world.json(&[
        "--config",
        "other/quorate.toml",
        "cluster",
        "certificate",
        "worker",
        "foreign.pem",
    ]);
    // A stranger's key and certificate, with our authority: the stranger trusts the scheduler, but not the reverse.
    let [foreign, own] =
        ["foreign.pem", "worker.pem"].map(|it| fs::read_to_string(world.path(it)).unwrap());
    let last = |it: &str| it.rfind("-----BEGIN").unwrap();
    fs::copy(world.path("foreign.pem"), world.path("mixed.pem")).unwrap();
    fs::write(world.path("mixed.pem"), [&foreign[..last(&foreign)], &own[last(&own)..]].concat())
        .unwrap();
    fs::write(world.path("open.pem"), &own).unwrap();
    fs::set_permissions(
        world.path("open.pem"),
        std::os::unix::fs::PermissionsExt::from_mode(0o644),
    )
    .unwrap();
    for (file, part) in [
        ("foreign.pem", "of another authority"),
        ("mixed.pem", "does not accept this node's certificate"),
        ("scheduler.pem", "it is a scheduler's, not a worker's"),
        ("open.pem", "every user of this machine can read"),
        ("absent.pem", "No such file"),
    ] {
        let error = world.refused(
            &["worker", "--scheduler", &cluster.address, "--certificate", file],
            1,
            "C01",
        );
        assert!(error.contains(part), "{file}: {error}");
    }
    world.refused(&["scheduler", "--certificate", "worker.pem"], 1, "C01");
    world.refused(
        &["scheduler", "--certificate", "scheduler.pem", "--listen", &cluster.address],
        1,
        "C01",
    );

    // A worker that is asked to stop says so, and is missed at once.
    cluster.workers[0].signal(Signal::SIGTERM);
    assert!(cluster.workers[0].0.wait().unwrap().success());
    assert!(cluster.refused(&["cluster", "check"], "C02").contains("has no worker"));
    cluster.run(&["cluster", "revoke", "--yes"]);
    assert!(cluster.refused(&["cluster", "check"], "C01").contains("of another authority"));
    cluster.scheduler = None;
    assert!(cluster.refused(&["cluster", "check"], "C02").contains("does not answer"));
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Fault {
    /// A worker is killed, and a new one starts.
    Killed,
    /// A worker stands still until the command has ended, and then goes on with its task.
    Lost,
    /// A worker stands still until its task was begun elsewhere, so that it runs twice at once.
    Doubled,
    /// The storage breaks a few connections.
    StorageStutters,
    /// The storage breaks all until the command has ended.
    StorageFails,
    SchedulerRestarts,
}

const FAULTS: [Fault; 6] = [
    Fault::Killed,
    Fault::Lost,
    Fault::Doubled,
    Fault::StorageStutters,
    Fault::StorageFails,
    Fault::SchedulerRestarts,
];

/// Runs a command with a fault when the n-th task of some work begins; returns its JSON, or the code of its one error.
fn disturbed(
    cluster: &mut Cluster,
    arguments: &[&str],
    (fault, work, nth): (Fault, &str, usize),
) -> Result<Value, String> {
    let (mut begun, mut stopped, mut quiet_since) = (0, None, std::time::Instant::now());
    let output = cluster.watch(arguments, |cluster, worker, line| {
        let is_again =
            std::mem::replace(&mut quiet_since, std::time::Instant::now()).elapsed().as_secs() >= 1;
        if let Some(at) = stopped.take_if(|_| fault == Fault::Doubled && is_again) {
            let node: &nodes::Node = &cluster.workers[at];
            node.signal(Signal::SIGCONT);
        }
        if line["message"] != "began a task" || line["work"] != work {
            return;
        }
        begun += 1;
        match fault {
            _ if begun != nth => {}
            Fault::Killed => {
                cluster.workers[worker].signal(Signal::SIGKILL);
                cluster.workers[worker] = cluster.worker(worker);
            }
            Fault::Lost | Fault::Doubled => {
                cluster.workers[*stopped.insert(worker)].signal(Signal::SIGSTOP);
            }
            Fault::StorageStutters => cluster.traffic.lock().unwrap().breaks = 3,
            Fault::StorageFails => cluster.traffic.lock().unwrap().breaks = u32::MAX,
            Fault::SchedulerRestarts => cluster.restart_scheduler(),
        }
    });
    stopped.inspect(|it| cluster.workers[*it].signal(Signal::SIGCONT));
    cluster.traffic();
    let error = String::from_utf8(output.stderr).unwrap();
    assert!(begun >= nth, "{arguments:?} had {begun} tasks of {work}: {error}");
    if output.status.success() {
        return Ok(serde_json::from_slice(&output.stdout).unwrap());
    }
    // Only a storage that stays away, or a scheduler that takes longer than the patience to return, may fail a command.
    let codes: &[&str] = match fault {
        Fault::StorageFails => &["C03", "C04"],
        Fault::SchedulerRestarts => &["C02"],
        _ => &[],
    };
    let code = codes.iter().find(|it| error.contains(&format!("error[{it}]")));
    assert!(
        code.is_some() && error.matches("error[").count() == 1,
        "{arguments:?}, {fault:?}: {error}"
    );
    Err((*code.unwrap()).to_owned())
}

const STAGES: [&str; 5] = ["read", "seal", "count", "release", "question"];

/// Each seed has one fault at one stage; thirty seeds in a row have every pair.
fn schedules(seeds: impl Iterator<Item = usize>) {
    let mut cluster = Cluster::start(prepared(), 2);
    let unjoined = Saved::of(&cluster.world);
    cluster.world.data(&LOAD);
    cluster.join();
    let (expected, loaded) = (tables(&cluster.world), Saved::of(&cluster.world));
    unjoined.restore(&cluster.world);
    cluster.join();
    let saved = Saved::of(&cluster.world);
    let compare = [&["cluster", "compare", "presence"][..], &PERIOD].concat();
    let release = [&["release", "run", "presence"][..], &PERIOD].concat();
    let mut outcomes = BTreeMap::<(Fault, String), u32>::new();
    for seed in seeds {
        let (fault, stage) = (FAULTS[seed % 6], STAGES[seed % 5]);
        let nth = fastrand::Rng::with_seed(seed.try_into().unwrap())
            .usize(1..=if stage == "read" { 2 } else { 5 });
        let (arguments, work): (&[&str], _) = match stage {
            "read" | "seal" => (&LOAD, stage),
            "count" => (&compare, stage),
            "release" => (&release, "count"),
            _ => (&["query", QUESTION], "count"),
        };
        if work == "count" { &loaded } else { &saved }.restore(&cluster.world);
        let first = disturbed(&mut cluster, arguments, (fault, work, nth));
        let said = format!("seed {seed}: {fault:?} at task {nth} of {stage}");
        assert!(first.is_ok() || charges(&mut cluster).is_empty(), "{said}");
        let outcome = first
            .as_ref()
            .map_or_else(|it| format!("{it}, no charge, then the same"), |_| "the same".to_owned());
        let result = first.unwrap_or_else(|_| cluster.run(arguments).0);
        match stage {
            "read" | "seal" => assert_eq!(tables(&cluster.world), expected, "{said}"),
            "count" => assert_eq!(result[0]["equal"], true, "{said}"),
            _ => assert_eq!(charges(&mut cluster), ["published"], "{said}"),
        }
        *outcomes.entry((fault, outcome)).or_default() += 1;
    }
    for ((fault, outcome), times) in outcomes {
        println!("{times:>3} times {fault:?}: {outcome}");
    }
}

#[test]
fn each_fault_leaves_the_same_result_and_one_charge() {
    schedules([0, 1, 2, 3, 4, 17].into_iter());
}

#[test]
#[ignore = "takes twenty minutes; the slow step `cluster` runs it"]
fn a_hundred_schedules_of_faults() {
    schedules(0..100);
}
