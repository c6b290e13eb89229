//! `quorate check law`: an instance meets all sixteen rules, and one mistake breaks exactly its own.
//!
//! The program itself refuses what would break G1, G2, G10, G13 and G14; `engine::law` tests these on made-up inputs.

use std::fs;

use engine::law::RULES;
use serde_json::json;

use super::World;
use super::officers::found;

const MANUAL: &str = include_str!("../../../../docs/law.md");
const POLICY: &str = "data/policy/policy.toml";
const AGREEMENT: &str = "data/agreements/uni.toml";

/// The codes of the rules that are not met.
fn broken(world: &World) -> String {
    let reply = world.run(&["--config", "data/quorate.toml", "check", "law"]);
    let said = String::from_utf8(reply.stderr).unwrap();
    let broken = said
        .lines()
        .filter(|it| it.contains("NOT MET"))
        .filter_map(|it| it.split_whitespace().next());
    let broken = broken.collect::<Vec<_>>().join(" ");
    assert_eq!(reply.status.code(), Some(if broken.is_empty() { 0 } else { 5 }), "{said}");
    broken
}

#[test]
fn each_mistake_breaks_its_own_rule() {
    let world = World::new();
    let size = ["--subscribers", "1000", "--days", "1", "--seed", "7", "--format", "csv"];
    world.json(&[&["simulate", "--dir", "operator"][..], &size].concat());
    world.json(&["init", "data"]);
    world.keep_everything();
    world.data(&["ingest", "operator/raw"]);
    world.edit(POLICY, "coverage = []", "coverage = [\"BL\"]");
    world.data(&["release", "run", "residents", "--period", "2026-10"]);
    assert_eq!(broken(&world), "G4 G5 G6 G8 G9 G15 G16");

    // What the manual shows is enough; simulated people need neither an assessment nor evidence.
    let mut shown = MANUAL.split("```toml\n").skip(1).map(|it| it.split_once("```").unwrap().0);
    world.edit(POLICY, "[caps]", &format!("{}[caps]", shown.next().unwrap()));
    world.agree("uni", &format!("questions = false\n{}", shown.next().unwrap()));
    world.edit(POLICY, "approval = \"none\"", "approval = \"officers\"");
    world.edit("data/quorate.toml", "# memory =", "synthetic = true\n# memory =");
    found(&world);
    assert_eq!(broken(&world), "");
    let findings = world.data(&["check", "law"]);
    assert!(["code", "title", "source", "wrong"].iter().all(|it| findings[0].get(it).is_some()));
    for (file, from, to, expected) in [
        ("data/quorate.toml", "synthetic = true", "synthetic = false", "G4 G5"),
        (POLICY, "evidence = \"optional\"", "evidence = \"required\"", "G5"),
        (POLICY, "approval = \"officers\"", "approval = \"none\"", "G6"),
        (POLICY, "no_substantial_distress", "# no_substantial_distress", "G8"),
        (POLICY, "safe_people", "# safe_people", "G9"),
        (AGREEMENT, "identification", "# identification", "G9"),
        (AGREEMENT, "2099-06-30", "2020-06-30", "G11"),
        (AGREEMENT, "project = \"Bus use in northern towns\",", "", "G11"),
        (AGREEMENT, "kind = \"research\"", "authority = true", "G12"),
        (POLICY, "responsible =", "# responsible =", "G15"),
        (POLICY, "objections_url = \"https", "objections_url = \"http", "G16"),
    ] {
        let whole = fs::read(world.path(file)).unwrap();
        world.edit(file, from, to);
        assert_eq!(broken(&world), expected, "{to}");
        fs::write(world.path(file), whole).unwrap();
    }
    for name in ["ada", "dan"] {
        world.decide(
            &["agreement", "approve", "uni", "--by", name, "--reason", "fine"],
            &format!("password of {name}"),
        );
    }
    let page = world.data(&["text", "transparency"]);
    let text = page["text"].as_str().unwrap();
    assert!(
        !text.contains("[to complete")
            && text.contains("| Bus use in northern towns | 2026/0412 |"),
        "{text}"
    );
    assert_eq!(
        page["report"]["months"][0]["rho"],
        world.data(&["ledger", "budget"])[0]["spent"]["rho"]
    );
    assert_eq!(world.data(&["text", "atrs"])["tier_1"]["contact_email"], "dpo@example.org");

    let customers = fs::read_to_string(world.path("operator/raw/customers.csv")).unwrap();
    let ids: Vec<&str> =
        customers.lines().skip(1).take(9).filter_map(|it| it.split(',').next()).collect();
    world.decide(&["subject", "object"], &ids.join("\n"));
    assert_eq!(broken(&world), "G3");
    world.data(&["purge", "--clock-is-right"]);
    world.data(&["keys", "destroy", "2026-10", "--yes", "--early", "--clock-is-right"]);
    assert_eq!(broken(&world), "G7");
    // The register tells the public of the destroyed key, once.
    world.data(&["subject", "seal"]);
    world.data(&["subject", "seal"]);
    let entries = world.data(&["register", "list"])["entries"].as_array().unwrap().clone();
    let destroyed: Vec<_> =
        entries.iter().filter(|it| it["kind"] == "key_destroyed").map(|it| &it["of"]).collect();
    assert_eq!(destroyed, [&json!("2026-10")]);
}

#[test]
fn each_rule_has_its_section_in_the_manual_with_a_source_and_a_test() {
    for rule in RULES {
        let section = MANUAL.split("\n## ").find(|it| it.starts_with(&format!("{} ", rule.code)));
        assert!(
            section.is_some_and(|it| it.contains("Source: ") && it.contains("\nTest")),
            "{}",
            rule.code
        );
    }
}
