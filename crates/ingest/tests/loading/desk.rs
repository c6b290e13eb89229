//! An objection over the network: a stranger learns and changes nothing, and the holder of a number gets a receipt that
//! the ledger covers.

use std::fs;
use std::net::IpAddr;
use std::sync::atomic::{AtomicI64, Ordering};

use engine::run::{Program, Run, read_ledger};
use ingest::rights::Door;
use jiff::{SignedDuration, Timestamp};
use planning::policy::Policy;
use vault::clock::Clock;
use vault::lock::VaultLock;
use vault::requests::{self, Desk};

use super::fixture::{CUSTOMERS, World, adult};

const CUSTOMER: &str = "07700 900001";
const OTHER: &str = "07700 900009";

/// A clock that a test moves by days.
#[derive(Default)]
struct Days(AtomicI64);

impl Clock for Days {
    fn now(&self) -> Timestamp {
        let first: Timestamp = "2026-11-02T12:00:00Z".parse().unwrap();
        first + SignedDuration::from_hours(24 * self.0.load(Ordering::Relaxed))
    }
}

impl Days {
    fn pass(&self) {
        self.0.fetch_add(1, Ordering::Relaxed);
    }
}

/// An operator with one customer, whose messages go to the file `sent`.
fn desk() -> (World, Desk, &'static Days) {
    let mut world = World::with_one_of_each();
    world.write("customers.csv", CUSTOMERS, &[adult("447700900001")]);
    world.ingest().unwrap();
    let sent = world.raw.join("sent").display().to_string();
    world.instance.config.send_code =
        ["sh", "-c", "cat >> \"$0\"", &sent].map(str::to_owned).to_vec();
    world.instance.config.proxies = vec![address("10.0.0.1"), address("10.0.0.2")];
    let days: &Days = Box::leak(Box::default());
    let desk = Desk::new(&world.instance, days, Box::new(Door(world.instance.clone())));
    (world, desk, days)
}

fn address(text: &str) -> IpAddr {
    text.parse().unwrap()
}

#[test]
fn a_stranger_cannot_tell_a_customer_from_anybody_else_and_changes_nothing() {
    let (world, desk, _) = desk();
    let before = world.vault_files();
    let own = desk.code("07700 900005").unwrap();
    let tried = |number: &str| {
        let sent = [(); 4]
            .map(|()| desk.send_code(number, address("192.0.2.1")).map_err(|it| it.to_string()));
        (
            sent,
            ["", "00000-00000", &own]
                .map(|it| desk.object_with_code(number, it).unwrap_err().to_string()),
        )
    };
    let (sent, refused) = tried(CUSTOMER);
    assert!(sent[2].is_ok() && sent[3].as_ref().unwrap_err().contains("[A09]"));
    assert!(refused.iter().all(|it| it.contains("[I87]")));
    assert_eq!(tried(OTHER), (sent, refused));
    assert_eq!(world.vault_files(), before);
    assert!(requests::list(&world.instance).unwrap().is_empty());
    let others = ["+34 600 000 001", "0034600000001", "88213000000", "447700900001x", "$(reboot)"];
    for number in ["", "07700 900001\n07700 900002"].into_iter().chain(others) {
        assert_eq!(desk.send_code(number, address("192.0.2.1")).unwrap_err().code(), "I54");
    }
    let from_one_network = (10..40)
        .map(|it| desk.send_code(&format!("07700 9000{it}"), address(&format!("2001:db8::{it}"))));
    assert_eq!(from_one_network.flatten().count(), 20);
}

#[test]
fn only_the_operators_own_proxies_say_who_asks() {
    let (_world, desk, _) = desk();
    let check = |peer: &str, forwarded: &[&str], expected: &str| {
        assert_eq!(desk.client(address(peer), forwarded), address(expected), "{forwarded:?}");
    };
    check("192.0.2.1", &["192.0.2.9"], "192.0.2.1");
    check("10.0.0.1", &["192.0.2.9, 192.0.2.1"], "192.0.2.1");
    check("::ffff:10.0.0.1", &["192.0.2.9", "[2001:db8::1]:443, 10.0.0.2"], "2001:db8::1");
    check("10.0.0.1", &["192.0.2.9, unknown"], "10.0.0.1");
    check("10.0.0.1", &[], "10.0.0.1");
    let behind_one_proxy = (10..40).map(|it| {
        let client = desk.client(address("10.0.0.1"), &[&format!("192.0.2.{it}")]);
        desk.send_code(&format!("07700 9000{it}"), client)
    });
    assert_eq!(behind_one_proxy.flatten().count(), 30);
}

#[test]
fn the_holder_of_a_number_objects_with_the_code_that_was_sent_to_it() {
    let (world, desk, days) = desk();
    desk.send_code(CUSTOMER, address("192.0.2.1")).unwrap();
    let sent = fs::read_to_string(world.raw.join("sent")).unwrap();
    let (number, code) = sent.split_once('\n').unwrap();
    assert_eq!(number, "447700900001");
    let loading = VaultLock::take(&world.instance).unwrap();
    assert_eq!(desk.object_with_code(CUSTOMER, code).unwrap_err().code(), "P17");
    drop(loading);
    days.pass();
    let object = || desk.object_with_code("+44 7700 900001", &code.to_lowercase());
    let done = object().unwrap();
    assert!(done.receipt.is_some() && done.effect.concat().contains("cannot be taken back"));
    assert_eq!(world.snapshot().excluded.len(), 1);
    assert_eq!(
        [(); 3].map(|()| object().err().map(|it| it.code().as_str())),
        [None, None, Some("A09")]
    );
    days.pass();
    assert_eq!(object().unwrap_err().code(), "I87");
    let unknown = desk.object_with_code(OTHER, &desk.code(OTHER).unwrap()).unwrap();
    assert_eq!(
        (unknown.receipt, unknown.effect[0].as_str()),
        (None, "We hold nothing of this number.")
    );
}

#[test]
fn the_ledger_has_one_root_a_day_whether_or_not_anybody_objected() {
    let (world, desk, days) = desk();
    let instance = &world.instance;
    planning::product::write_templates(&instance.policy_dir()).unwrap();
    let policy = Policy::read(instance).unwrap();
    let run = Run::new(instance, &policy, Program { name: "test", digest: "test" }).unwrap();
    let run = Run { clock: days, ..run };
    let find = |receipt: &str| requests::find(instance, &read_ledger(instance).unwrap(), receipt);
    run.seal_receipts().unwrap().unwrap();
    let receipt = desk.object(CUSTOMER).unwrap().receipt.unwrap();
    assert_eq!(run.seal_receipts().unwrap(), None, "an objection brings no entry forward");
    assert_eq!(find(&receipt).unwrap().proof, None);
    days.pass();
    let sealed = run.seal_receipts().unwrap().unwrap();
    let proof = find(&receipt.to_uppercase()).unwrap().proof.unwrap();
    assert_eq!((proof.entry, proof.root, proof.path.len()), (1, sealed.root, 12));
    let entries = fs::read_to_string(instance.ledger_dir().join("entries.log")).unwrap();
    let lengths: Vec<usize> = entries.lines().map(str::len).collect();
    assert_eq!(lengths, [lengths[0]; 2]);
    assert_eq!(find(&"0".repeat(32)).unwrap_err().code(), "I88");
    let batch = instance.root.join("requests/2026-11-03.jsonl");
    fs::write(&batch, fs::read_to_string(&batch).unwrap().replace("object", "erase")).unwrap();
    assert_eq!(find(&receipt).unwrap_err().code(), "F08");
    let late = engine::law::check(
        instance,
        &policy,
        2,
        Vec::new(),
        &run.evidence().unwrap(),
        "2026-11-03".parse().unwrap(),
    )
    .unwrap();
    assert_eq!(late.iter().find(|it| it.rule.code == "G7").unwrap().wrong.len(), 1);
}
