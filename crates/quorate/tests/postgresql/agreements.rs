//! A partner reads nothing outside its agreement, and nothing after its access has ended.

#[path = "agreements/estimates.rs"]
mod estimates;
#[path = "agreements/seen.rs"]
mod seen;
#[path = "agreements/town.rs"]
mod town;

use std::collections::BTreeSet;
use std::fs;
use std::time::{Duration, Instant};

use serde_json::Value;
use tokio::runtime::Runtime;
use tokio_postgres::Client;

use self::seen::{Seen, Visitor, mirrored, tables};
use self::town::{CROWD, PRODUCTS, Town};
use super::hidden_cells::{edit, run};
use super::{PASSWORD, Serving, quorate};

fn assert_same(before: &Seen, after: &Seen, context: &str) {
    assert_eq!(before.keys().collect::<Vec<_>>(), after.keys().collect::<Vec<_>>(), "{context}");
    for (name, contents) in before {
        let difference = || contents.lines().zip(after[name].lines()).find(|(old, new)| old != new);
        assert!(*contents == after[name], "{context}: {name}: {:?}", difference());
    }
}

/// The counts in some tables that only LU7 or a total can have.
fn crowds<'rows>(tables: impl Iterator<Item = &'rows String>) -> BTreeSet<u64> {
    let rows = tables
        .flat_map(|table| table.lines())
        .map(|row| serde_json::from_str::<Value>(row).unwrap());
    let counts = |row: Value| {
        let derived = if row["metric"] == "baseline" {
            "value"
        } else if row["measure"] == "people" {
            "mean"
        } else {
            "people"
        };
        [derived, "people_weighted", "reach_of", "composition_of"]
            .map(|column| row[column].as_u64())
    };
    rows.flat_map(counts).flatten().filter(|people| *people >= CROWD.into()).collect()
}

/// Months and products outside are measured again and withdrawn. A release cannot change in one place alone, so the
/// figures of other places are recognised by their size; `visibility/tests.rs` of the engine changes them.
#[test]
fn nothing_outside_an_agreement_shows_in_a_table_page_download_or_the_mirror() {
    for seed in 0..testkit::cases(1, 6) {
        let Some(town) = Town::new() else { return };
        let mut random = fastrand::Rng::with_seed(seed);
        let barred_product =
            ["residents", "catchment", "footfall"][usize::try_from(seed % 3).unwrap()];
        let products: Vec<&str> =
            PRODUCTS.into_iter().filter(|name| *name != barred_product).collect();
        let terms = format!("--products {}", products.join(","));
        town.add_partner("chain", &terms);
        town.add_partner(
            "shop",
            &format!("{terms} --areas {}", random.choice(["LU1", "LU3", "LU1,LU3"]).unwrap()),
        );
        town.update_mirror();
        let serving = Serving::start(&town.data, town.mirror.programs.clone(), true);
        let mut visitors = ["chain", "shop"].map(|name| Visitor::sign_in(&serving, name));
        let before = visitors.each_mut().map(|visitor| visitor.everything(&town));
        shows_what_is_agreed_and_no_other_place(&town, &before);
        files_with_barred_baselines_are_withheld(&town, &mut visitors[0]);

        let mut outside =
            [("daily_presence", "2026-10"), ("footfall", "2026-10"), (barred_product, "2026-11")];
        random.shuffle(&mut outside);
        run(
            &town.data,
            &format!("release run {barred_product} --period 2026-11 --correct --reason late"),
        );
        for (product, month) in outside {
            town.withdraw(product, month);
        }
        let recalled = visitors.each_ref().map(|visitor| mirrored(&town, visitor.name));
        town.update_mirror();
        for ((visitor, before), recalled) in visitors.iter_mut().zip(&before).zip(&recalled) {
            let context = format!("seed {seed}, {}", visitor.name);
            assert_same(before, &visitor.everything(&town), &context);
            assert_same(recalled, &mirrored(&town, visitor.name), &context);
        }
    }
}

fn shows_what_is_agreed_and_no_other_place(town: &Town, [chain, shop]: &[Seen; 2]) {
    let all = tables("released", |sql| town.mirror.ask(sql));
    let baseline_days = |table: &String| {
        ["2026-11-24", "2026-12-01"]
            .map(|day| table.lines().any(|row| row.contains(day) && row.contains("baseline")))
    };
    assert_eq!(baseline_days(&all["released.daily_presence_metrics"]), [true, true]);
    for seen in [chain, shop] {
        assert_eq!(baseline_days(&seen["released.daily_presence_metrics"]), [false, true]);
        for kind in ["rows.csv", "metric=", "csv=", "workbook="] {
            assert!(
                seen.iter().any(|(path, page)| path.contains(kind) && page.starts_with("200")),
                "{kind}"
            );
        }
    }
    // Every column and metric is declared: a partner of all places has the operator's newest rows.
    for (name, rows) in &all {
        let Some(agreed) = chain.get(&name.replace("released.", "released_chain.")) else {
            continue;
        };
        let month = if rows.contains("2026-12") { "2026-12" } else { "2026-11" };
        let is_newest = |row: &&str| row.contains(&format!("\"period\": \"{month}\""));
        assert!(rows.lines().filter(is_newest).eq(agreed.lines().filter(is_newest)), "{name}");
    }
    let shop_tables =
        shop.iter().filter(|(name, _)| name.starts_with("released")).map(|(_, rows)| rows);
    assert_eq!(crowds(shop_tables), BTreeSet::new());
    // Round numbers are also on the axes of charts.
    let barred = crowds(all.values()).into_iter().filter(|people| people % 100 != 0);
    let barred: Vec<String> =
        barred.map(|people| format!(">{},{:03}<", people / 1_000, people % 1_000)).collect();
    let has_barred =
        |seen: &Seen| seen.values().any(|page| barred.iter().any(|figure| page.contains(figure)));
    assert!(has_barred(chain) && !has_barred(shop));
    assert!(
        fs::read_to_string(town.data.join("agreements/shop.toml"))
            .unwrap()
            .contains("also in other places")
    );
}

fn files_with_barred_baselines_are_withheld(town: &Town, chain: &mut Visitor<'_>) {
    for (month, is_whole) in [("2026-11", false), ("2026-12", true)] {
        let id = town.release("daily_presence", month);
        run(
            &town.data,
            &format!(
                "release export {id} --to ../{month} --for chain --licence Open --licence-url https://example.org"
            ),
        );
        let archive = chain.get(&format!("/files/{id}"));
        for (file, is_given) in
            [("data.csv", true), ("metrics.csv", is_whole), ("report.html", is_whole)]
        {
            let is_served = chain.get(&format!("/files/{id}/{file}")).starts_with("200");
            let is_exported = town.data.join(format!("../{month}/{file}")).exists();
            assert_eq!(
                [is_served, archive.contains(file), is_exported],
                [is_given; 3],
                "{id}/{file}"
            );
        }
    }
}

/// A session whose cursor has outlived its transaction.
struct HeldCursor<'runtime> {
    runtime: &'runtime Runtime,
    session: Client,
}

impl<'runtime> HeldCursor<'runtime> {
    fn open(runtime: &'runtime Runtime, address: &str, schema: &str) -> Self {
        let cursor =
            Self { runtime, session: runtime.block_on(server::mirror::connect(address)).unwrap() };
        assert!(cursor.runs(&format!(
            "DECLARE held CURSOR WITH HOLD FOR SELECT * FROM {schema}.daily_presence"
        )));
        assert!(cursor.fetches());
        cursor
    }

    fn in_mirror(runtime: &'runtime Runtime, town: &Town, partner: &str) -> Self {
        town.mirror.ask(&format!("CREATE ROLE {partner} LOGIN IN ROLE quorate_{partner}"));
        let address = town.mirror.address().replace("//quorate@", &format!("//{partner}@"));
        Self::open(runtime, &address, &format!("released_{partner}"))
    }

    fn served(runtime: &'runtime Runtime, serving: &Serving, user: &str) -> Self {
        let address = format!(
            "host=127.0.0.1 port={} dbname=quorate user={user} password='{PASSWORD}'",
            serving.port
        );
        Self::open(runtime, &address, "released")
    }

    fn runs(&self, sql: &str) -> bool {
        self.runtime.block_on(self.session.batch_execute(sql)).is_ok()
    }

    fn fetches(&self) -> bool {
        self.runs("FETCH 1 FROM held")
    }
}

#[test]
fn a_withdrawal_takes_what_was_computed_from_it_and_closes_held_cursors() {
    let Some(town) = Town::new() else { return };
    town.add_partner("shop", "--products daily_presence,footfall");
    town.mirror.ask("GRANT pg_signal_backend TO owner");
    town.update_mirror();
    let runtime = Runtime::new().unwrap();
    let [private, built_in] =
        [true, false].map(|with| Serving::start(&town.data, town.mirror.programs.clone(), with));
    private.until_ready("shop");
    let [served, failed, of_engine] = [&private, &private, &built_in]
        .map(|serving| HeldCursor::served(&runtime, serving, "shop"));
    let in_mirror = HeldCursor::in_mirror(&runtime, &town, "shop");
    town.withdraw("catchment", "2026-11");
    assert_eq!([&served, &of_engine, &in_mirror].map(HeldCursor::fetches), [true; 3]);

    assert!(!failed.runs("BEGIN; SELECT 1 / 0"));
    town.withdraw("daily_presence", "2026-11");
    assert_eq!([&served, &of_engine, &in_mirror].map(HeldCursor::fetches), [false; 3]);
    assert!(served.runs("SELECT 1") && !failed.runs("ROLLBACK; FETCH 1 FROM held"));
    assert_eq!(
        private
            .ask(
                "shop",
                "SELECT count(*) FROM daily_presence_metrics WHERE metric IN ('baseline', 'uplift')"
            )
            .lines()
            .next(),
        Some("0")
    );

    town.withdraw("footfall", "2026-11");
    let schemas =
        || ["released", "released_shop"].map(|schema| tables(schema, |sql| town.mirror.ask(sql)));
    let recalled = schemas();
    assert!(recalled[1]["released_shop.footfall_combined"].contains("2026-W49"));
    town.update_mirror();
    for (recalled, fresh) in recalled.iter().zip(&schemas()) {
        for (name, rows) in recalled {
            let right: BTreeSet<&str> =
                fresh.get(name).into_iter().flat_map(|rows| rows.lines()).collect();
            assert_eq!(rows.lines().find(|row| !right.contains(row)), None, "{name}");
        }
    }
}

#[test]
fn every_end_of_access_closes_the_mirror_and_held_cursors() {
    /// Partners, each named after an edit of its agreement.
    const EDITS: [(&str, &str, &str); 5] = [
        ("widened", "\"LU1\", \"LU3\"", "\"LU\""),
        ("expired", "2999", "2020"),
        ("fewer_places", "\"LU1\", ", ""),
        ("fewer_months", "2026-11", "2026-12"),
        ("other_product", "daily_presence", "residents"),
    ];
    let Some(town) = Town::new() else { return };
    let partners =
        [&EDITS.map(|(name, ..)| name)[..], &["deleted", "frozen", "disabled", "stuck"]].concat();
    for partner in &partners {
        town.add_partner(partner, "--products daily_presence --areas LU1,LU3");
    }
    town.update_mirror();
    let runtime = Runtime::new().unwrap();
    let mut cursors: Vec<_> =
        partners.iter().map(|name| HeldCursor::in_mirror(&runtime, &town, name)).collect();
    let file = |partner: &str| town.data.join(format!("agreements/{partner}.toml"));

    let stuck = cursors.pop().unwrap();
    let unable = quorate(&town.data, &["freeze", "--partner", "stuck", "--reason", "drill"]);
    assert!(
        !unable.status.success()
            && String::from_utf8_lossy(&unable.stderr).contains("GRANT pg_signal_backend")
    );
    assert!(!stuck.runs("TABLE released_stuck.daily_presence"));
    town.mirror.ask("GRANT pg_signal_backend TO owner");

    let serving = Serving::start(&town.data, town.mirror.programs.clone(), false);
    let served: Vec<_> = partners[1..cursors.len()]
        .iter()
        .map(|name| HeldCursor::served(&runtime, &serving, name))
        .collect();
    for command in ["user disable disabled", "freeze --partner frozen --reason drill"] {
        run(&town.data, command);
        assert!(!cursors.pop().unwrap().fetches(), "{command}");
    }
    assert_eq!(
        town.mirror.ask("SELECT has_schema_privilege('disabled', 'released_disabled', 'USAGE')"),
        "f"
    );

    // No command follows these: the server notices them.
    let widened = mirrored(&town, "widened");
    for (partner, old, new) in EDITS {
        edit(&file(partner), old, new);
    }
    fs::remove_file(file("deleted")).unwrap();
    assert!(!served.iter().any(HeldCursor::fetches));
    let edited = Instant::now();
    for (partner, cursor) in partners.iter().zip(&cursors).skip(1) {
        while cursor.fetches() {
            assert!(edited.elapsed() < Duration::from_mins(1), "{partner}");
        }
        let is_list = |name: &str| {
            [".dim_area", ".dim_site", ".places", ".outlines", ".sites", ".days"]
                .iter()
                .any(|list| name.ends_with(list))
        };
        let tables = mirrored(&town, partner).into_iter();
        let left: String =
            tables.filter(|(name, _)| !is_list(name)).map(|(_, rows)| rows).collect();
        assert_eq!(left.is_empty(), *partner != "fewer_months", "{partner}");
        assert!(!left.contains("2026-11") && !left.contains("baseline"), "{partner}");
    }
    assert!(cursors[0].fetches());
    assert_same(&widened, &mirrored(&town, "widened"), "widened");
}
