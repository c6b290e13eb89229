//! What one officer with a shell can and cannot do, and the emergency stop on a damaged instance.

use std::fs;

use serde_json::Value;

use super::World;

/// Runs a command with these lines as its input; returns its exit code and what it printed.
fn typed(world: &World, words: &str, lines: &str) -> (Option<i32>, String) {
    world.decide(&words.split(' ').collect::<Vec<_>>(), lines)
}

/// A data folder whose officers `ada` and `dan` have the passwords "password of NAME".
fn founded() -> World {
    let world = World::new();
    world.json(&["init", "data", "--fixed-prices"]);
    found(&world);
    world
}

pub fn found(world: &World) {
    let add = |words, lines| assert_eq!(typed(world, words, lines).0, Some(0));
    add("user add ada --role officer --password-stdin", "password of ada");
    add(
        "user add dan --role officer --password-stdin --by ada",
        "password of ada\npassword of dan",
    );
}

#[test]
fn one_officer_with_a_shell_gets_no_second_approval() {
    let world = founded();
    let check = |words: &str, lines: &str, code: i32, says: &str| {
        let (found, said) = typed(&world, words, lines);
        assert!(found == Some(code) && said.contains(says), "{words}: {said}");
    };
    let thaw = |name: &str| format!("thaw --by {name} --reason over");
    world.data(&["freeze", "--reason", "an incident"]);
    check(&thaw("ada"), "password of ada", 0, "\"approvals\": 1");

    // Neither a further account nor a reset of the other's password signs.
    check(
        "user add sock --role officer --password-stdin --by ada",
        "password of ada\npassword of sock",
        0,
        "",
    );
    check("officer approve sock --by ada --reason new", "password of ada", 0, "\"missing\": 1");
    check("officer approve sock --by sock --reason new", "password of sock", 3, "is not appointed");
    check(&thaw("sock"), "password of sock", 3, "is not appointed");
    check(
        "user password dan --password-stdin --by ada",
        "password of ada\nknown to ada only",
        0,
        "",
    );
    check(&thaw("dan"), "known to ada only", 3, "was appointed with another password");
    check("officer nominate dan --reason lost", "known to ada only", 0, "nominated");
    check("officer approve dan --by dan --reason lost", "known to ada only", 3, "another password");
    assert_eq!(world.data(&["release", "inbox"])["nominations"].as_array().unwrap().len(), 2);
    assert!(world.data(&["status"])["waiting"].to_string().contains("is nominated"));
    world.data(&["officer", "reject", "dan", "--reason", "it was not dan"]);

    // An officer changes their own password alone, and two appoint a third.
    check("user password dan --password-stdin --by ada", "password of ada\npassword of dan", 0, "");
    check(
        "user password dan --password-stdin --by dan",
        "password of dan\na newer password",
        0,
        "",
    );
    check("officer approve sock --by dan --reason new", "a newer password", 0, "appointed");
    check(&thaw("sock"), "password of sock", 0, "\"approvals\": 2");

    // New accounts under new keys start no new founding.
    fs::remove_file(world.path("data/accounts.sqlite")).unwrap();
    let mut keys = super::contents(&world.path("state")).into_iter().map(|it| it.0);
    fs::remove_file(keys.find(|it| it.ends_with("accounts.key")).unwrap()).unwrap();
    found(&world);
    check("policy approve --by ada --reason new", "password of ada", 3, "is not appointed");
    let listed = world.data(&["officer", "list"]);
    assert_eq!(listed.as_array().unwrap().iter().filter(|it| it["user"].is_null()).count(), 3);
    assert!(world.data(&["register", "list"]).to_string().contains("\"rejection\""));
}

#[test]
fn a_freeze_holds_whatever_else_is_broken() {
    let world = founded();
    let frozen = || world.data(&["release", "inbox"])["frozen"].as_array().unwrap().len();
    let broken = [("policy/policy.toml", 0), ("quorate.toml", 5), ("ledger/entries.log", 5)];
    for (before, (file, code)) in broken.into_iter().enumerate() {
        let path = world.path("data").join(file);
        let whole = fs::read(&path).unwrap();
        fs::write(&path, "broken\n").unwrap();
        let (found, said) = typed(&world, "freeze --reason incident", "");
        let said: Value = serde_json::from_str(&said).unwrap();
        assert!(found == Some(code) && said["recorded"] == (code == 0), "{file}: {said}");
        fs::write(&path, whole).unwrap();
        assert_eq!(frozen(), before + 1, "{file}");
    }
    // What a full disk leaves, or `touch`.
    fs::write(world.path("data/freezing/now.json"), "").unwrap();
    for left in (0..4).rev() {
        world.refused(&["query", "SELECT 1"], 3, "P14");
        for name in ["ada", "dan"] {
            let thawed = typed(
                &world,
                &format!("thaw --by {name} --reason over"),
                &format!("password of {name}"),
            );
            assert_eq!(thawed.0, Some(0));
        }
        assert_eq!(frozen(), left);
    }
}
