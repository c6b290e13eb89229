//! No code tests a product's name to decide what to do; it reads `crates/publication/src/language/product.rs`.
//!
//! Asking for a product by its name, as in `policy.product("trips")`, is no such test.

use std::fs;
use std::path::{Path, PathBuf};

/// Tests, and what plays a user or judges the program from outside. They choose products as an operator does.
const EXEMPT: [&str; 10] = [
    "accuracy",
    "tests",
    "tests.rs",
    "examples",
    "examples.rs",
    "demo",
    "demo.rs",
    "lab",
    "rehearsal",
    "simulator",
];

/// What stands before a name that is compared, in Rust or in a template.
const BEFORE: [&str; 6] = ["== ", "!= ", "== *", "| ", "\"eq\", ", "contains_key("];
/// What stands after one.
const AFTER: [&str; 5] = [" ==", " !=", " |", " in ", "].contains("];
/// Expressions that hold the name of a product.
const HOLDERS: [&str; 3] = ["product", "product.name", "subject.name()"];
/// Tests of a part of a name.
const OF_A_PART: [&str; 3] = [".contains(\"", ".starts_with(\"", ".ends_with(\""];
/// The constants that hold a product's name.
const CONSTANTS: [&str; 3] = ["RESIDENTS", "ZONE_VISITORS", "OWN_PRODUCT"];

/// Each product's name as a literal, and the constants.
fn names() -> Vec<String> {
    let templates =
        fs::read_dir(crate::root().join("crates/planning/templates/catalogue")).unwrap();
    let with_prices = fs::read_dir(crate::root().join("crates/planning/templates/policy")).unwrap();
    let files = templates.chain(with_prices).map(|entry| entry.unwrap().path());
    let literals = files.map(|file| format!("\"{}\"", file.file_stem().unwrap().display()));
    literals.filter(|name| name != "\"policy\"").chain(CONSTANTS.map(str::to_owned)).collect()
}

fn tests_a_name(line: &str, names: &[String]) -> bool {
    let has = |start: &str, end: &str| line.contains(&format!("{start}{end}"));
    // Tables and measures share some names with products, so a comparison counts only where the line is about a product.
    let is_about_product = line.contains("product") || line.contains("subject");
    let is_compared = |name: &String| {
        BEFORE.iter().any(|before| has(before, name)) || AFTER.iter().any(|after| has(name, after))
    };
    let unindented = line.trim_start();
    let begins_an_arm = |name: &String| {
        let rest = unindented.strip_prefix(name.as_str());
        rest.is_some_and(|rest| rest.starts_with(" =>") || rest.starts_with(" |"))
    };
    let is_part_tested = |holder: &&str| OF_A_PART.iter().any(|test| has(holder, test));
    names.iter().any(begins_an_arm)
        || is_about_product && (names.iter().any(is_compared) || HOLDERS.iter().any(is_part_tested))
}

/// The product's own sources below a folder.
pub(crate) fn sources(folder: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for path in fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
        if EXEMPT.iter().any(|name| path.ends_with(name)) {
            continue;
        }
        if path.is_dir() {
            found.extend(sources(&path));
        } else if path.extension().is_some_and(|ending| ending == "rs" || ending == "html") {
            found.push(path);
        }
    }
    found
}

#[test]
fn no_source_tests_the_name_of_a_product() {
    let (names, mut found) = (names(), Vec::new());
    for path in sources(&crate::root().join("crates")) {
        let text = fs::read_to_string(&path).unwrap();
        let code = text.split("#[cfg(test)]\nmod tests {").next().unwrap();
        let tests = (1..).zip(code.lines()).filter(|(_, line)| tests_a_name(line, &names));
        found.extend(tests.map(|(number, _)| format!("{}:{number}", path.display())));
    }
    assert!(
        found.is_empty(),
        "declare a property in crates/publication/src/language/product.rs for {found:#?}"
    );
}

#[test]
fn a_test_of_a_name_is_told_from_a_request_for_a_product() {
    let names = names();
    for line in [
        r#"if plan.subject == "residents" {"#,
        "filter(|_| plan.subject != RESIDENTS)",
        r#"_ if product.contains("web") => "visits","#,
        r#"matches!(plan.subject.name(), "catchment" | "visitors")"#,
        r#"["footfall", "zone_footfall"].contains(&product)"#,
        r#"    "commuting" => "commuters","#,
        r#"{% if "inbound" in products %}"#,
    ] {
        assert!(tests_a_name(line, &names), "{line}");
    }
    for line in [r#"policy.product("trips")"#, "it.product == product", r#"view == "visitors""#] {
        assert!(!tests_a_name(line, &names), "{line}");
    }
}
