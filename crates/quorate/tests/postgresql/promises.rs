//! The promises hold where features meet: seeded sequences of an operator's steps, against a small model.
//!
//! `QUORATE_SEED` chooses another sequence, and `QUORATE_PROGRAM` another program. A sequence goes on after a broken
//! promise, and reports them all.

#[path = "promises/model.rs"]
mod model;
#[path = "promises/town.rs"]
mod town;

use std::collections::BTreeSet;
use std::fs;

use serde_json::Value;

use super::Postgres;
use model::{CLINIC, Model, PRODUCTS, Question, Release, Step, Topic};
use town::{DISTRICTS, MASTS, MONTHS, SITES, Town, ids_of};

/// The refusal of a question for which the reserve does not pay.
const SPENT: &str = "L06";

const STEPS: usize = 20;

/// A seed whose sequence has each kind of step where it matters, as a restore after an erasure.
const SAMPLE: u64 = 315_814;

#[test]
fn no_sequence_of_steps_counts_the_excluded_changes_a_repeat_or_shows_what_is_closed() {
    let seeds = match std::env::var("QUORATE_SEED") {
        Ok(seed) => vec![seed.parse().unwrap()],
        Err(_) => testkit::cases(vec![SAMPLE], (0..30).collect()),
    };
    for seed in seeds {
        let Some(mirror) = Postgres::start() else { return };
        let mut life = Life {
            town: Town::new(mirror),
            model: Model::default(),
            story: Vec::new(),
            is_broken: false,
        };
        let mut random = fastrand::Rng::with_seed(seed);
        for _ in 0..STEPS {
            let step = life.model.next(&mut random);
            // The last chance to count this folder.
            if matches!(step, Step::Restore { .. }) && life.model.lost_charges.is_empty() {
                life.check_counts();
            }
            life.take(step);
        }
        life.check_counts();
        life.check_people();
        life.refresh_mirror();
        assert!(!life.is_broken, "QUORATE_SEED={seed}\n{}", life.story.join("\n"));
    }
}

/// The program and the model, side by side.
struct Life {
    town: Town,
    model: Model,
    /// The steps so far, each with the promises that were broken after it.
    story: Vec<String>,
    is_broken: bool,
}

impl Life {
    fn require(&mut self, holds: bool, otherwise: &str) {
        self.is_broken |= !holds;
        self.story.extend((!holds).then(|| format!("    BROKEN: {otherwise}")));
    }

    fn take(&mut self, step: Step) {
        self.story.push(format!("{step:?}"));
        let Self { town, model, .. } = self;
        match step {
            Step::Load { month } => {
                town.load(month);
                model.folder.months.insert(month);
            }
            Step::Object { band } | Step::Erase { band } => {
                let erases = matches!(step, Step::Erase { .. });
                town.run_with(
                    if erases { "subject erase" } else { "subject object" },
                    &ids_of(band),
                );
                model.erased.extend(erases.then_some(band));
                for bands in &mut model.objected {
                    bands.insert(band);
                }
            }
            Step::OptOut { band, month } => {
                town.write("opt_out.csv", "subscriber_id", ids_of(band).lines().map(str::to_owned));
                town.run(&format!("ingest opt_out.csv --period {}", MONTHS[month]));
                for bands in &mut model.objected[..=month] {
                    bands.insert(band);
                }
            }
            Step::MarkSite { site } => {
                town.write("marked.csv", "site,sensitive", [format!("{},true", SITES[site])]);
                let reply = town.run("sites add marked.csv");
                if model.sites.insert(site) {
                    self.check_named(&reply, &["web_audience"]);
                }
            }
            Step::MarkPlace => {
                model.has_clinic = true;
                let reply = town.run(&format!("sensitive add {} --radius 50", MASTS[CLINIC]));
                // Residents and audiences read places too, for the homes of customers without an address.
                self.check_named(&reply, &PRODUCTS);
            }
            Step::Release(release) => {
                let made = town.run(&format!(
                    "release run {} --period {}",
                    release.product, MONTHS[release.month]
                ));
                model.folder.releases.insert(release, made[0]["id"].as_str().unwrap().to_owned());
                model.ever_released.insert(release);
            }
            Step::Ask(question) => {
                for partner in ["shop", "buses", "shop"] {
                    self.ask(partner, question);
                }
            }
            Step::Withdraw(release) => self.withdraw(release),
            Step::NarrowToNovember => {
                town.edit("data/agreements/shop.toml", |terms| terms.replace(MONTHS[0], MONTHS[1]));
                model.folder.first_month = 1;
                self.refresh_mirror();
            }
            Step::NarrowToOneDistrict => {
                let areas = format!("areas = [\"{}\"]", DISTRICTS[0]);
                town.edit("data/agreements/shop.toml", |terms| terms.replace("areas = []", &areas));
                model.folder.has_one_district = true;
                self.refresh_mirror();
            }
            Step::BackUp => {
                town.run(&format!("backup backup-{}", model.backups.len()));
                model.backups.push(model.folder.clone());
            }
            Step::Restore { backup } => {
                fs::remove_dir_all(town.path("data")).unwrap();
                town.run(&format!(
                    "restore backup-{backup} data --keys keys --anchor-is-newest --reason drill"
                ));
                model.lost_charges.extend(&model.folder.months);
                model.folder = model.backups[backup].clone();
                self.check_people();
            }
        }
    }

    /// A withdrawal reaches the mirror by itself.
    fn withdraw(&mut self, release: Release) {
        self.refresh_mirror();
        let id = self.model.folder.releases[&release].clone();
        self.town.run(&format!("release withdraw {id} --by olga --reason wrong"));
        self.model.withdrawn.insert(id);
        // The shop's answers may have been read from it.
        for folder in self.model.backups.iter_mut().chain([&mut self.model.folder]) {
            folder.answers.retain(|(partner, question), _| {
                *partner != "shop" || question.month != release.month
            });
        }
        self.check_mirror();
    }

    /// A marking names exactly the releases of these products that stand.
    fn check_named(&mut self, reply: &Value, products: &[&str]) {
        let all = self.model.folder.releases.iter();
        let concerned = all.filter(|(release, _)| {
            products.contains(&release.product) && self.model.stands(**release)
        });
        let concerned: BTreeSet<String> = concerned.map(|(_, id)| id.clone()).collect();
        let named: BTreeSet<String> =
            serde_json::from_value(reply["concerned"]["releases"].clone()).unwrap_or_default();
        self.require(
            named == concerned,
            &format!("the marking names {named:?}, and concerns {concerned:?}"),
        );
    }

    /// A repeat is identical, a new question shows nothing sensitive, and one outside the agreement is refused.
    fn ask(&mut self, partner: &'static str, question: Question) {
        let sql = match question.topic {
            Topic::Ages => {
                "SELECT district AS label, age_band, COUNT(*) AS n FROM subscriber GROUP BY 1, 2"
            }
            Topic::Sites => {
                "SELECT site AS label, COUNT(DISTINCT subscriber_id) AS n FROM visit GROUP BY 1"
            }
            Topic::Places => {
                "SELECT district AS label, COUNT(DISTINCT subscriber_id) AS n FROM stay GROUP BY 1"
            }
        };
        let flags =
            format!("--as {partner} --purpose planning --period {}", MONTHS[question.month]);
        let (reply, folder) = (self.town.ask(&flags, sql), &mut self.model.folder);
        if partner == "shop" && (folder.has_one_district || question.month < folder.first_month) {
            return self.require(reply.is_err(), "the shop is answered outside its agreement");
        }
        let rows = match reply {
            Ok(rows) => rows,
            Err(code) if code == SPENT && self.model.lost_charges.contains(&question.month) => {
                return;
            }
            Err(code) => return self.require(false, &format!("{partner} is refused with {code}")),
        };
        let is_new = folder.asked.insert(question);
        if let Some(first) = folder.answers.insert((partner, question), rows.clone()) {
            self.require(first == rows, &format!("the repeat of {partner} has other figures"));
        }
        // An objection changes no stored figure, or that would reveal it.
        if is_new && question.topic != Topic::Ages {
            let excluded = &shown(&rows) - &self.model.counted(question);
            self.require(excluded.is_empty(), &format!("a new question shows {excluded:?}"));
        }
    }

    /// New counts have everybody but the excluded.
    fn check_counts(&mut self) {
        let months = self.model.folder.months.clone().into_iter();
        for question in months.flat_map(|month| Topic::ALL.map(|topic| Question { topic, month })) {
            let (column, view, labels) = match question.topic {
                Topic::Ages => ("age_band", "subscriber", &town::BANDS[..]),
                Topic::Sites => ("site", "visit", &SITES[..]),
                Topic::Places => ("district", "presence", &DISTRICTS[..]),
            };
            let sql = format!(
                "SELECT {column} AS label, COUNT(DISTINCT subscriber_id) AS n FROM {view} WHERE {column} ~ '^({})$' GROUP BY 1",
                labels.join("|")
            );
            let flags = format!("--fresh --within 250 --period {}", MONTHS[question.month]);
            let found = self.town.ask(&flags, &sql).map(|rows| shown(&rows));
            if found == Err(SPENT.to_owned()) && self.model.lost_charges.contains(&question.month) {
                continue;
            }
            let expected = self.model.counted(question);
            self.require(
                found.as_ref() == Ok(&expected),
                &format!("{question:?} counts {found:?}, and not {expected:?}"),
            );
        }
    }

    /// Exactly those who did not object are stored as counted, and nothing is stored of the erased.
    fn check_people(&mut self) {
        let statuses = self.town.run_with("subject status", "s0\ns1\ns2\n");
        for (band, month) in (0..3).flat_map(|band| [(band, 0), (band, 1)]) {
            let is_counted = statuses[band]["periods"][month][1] == "counted";
            let expected = self.model.folder.months.contains(&month)
                && !self.model.objected[month].contains(&band);
            self.require(
                is_counted == expected,
                &format!("band {band} is counted in {}: {is_counted}", MONTHS[month]),
            );
        }
        for band in self.model.erased.clone() {
            let copy = self.town.run_with("subject export", &format!("s{band}\n")).to_string();
            self.require(!copy.contains(SITES[2]), "the visits of an erased person are stored");
        }
    }

    fn refresh_mirror(&mut self) {
        self.town.run(&format!("mirror {}", self.town.mirror.address()));
        let with_rows = self.check_mirror();
        let has_residents =
            (0..2).any(|month| self.model.shop_may_read(Release { product: "residents", month }));
        self.require(
            with_rows.contains("residents") == has_residents,
            "the shop lacks its residents",
        );
    }

    /// Each row that the shop reads is of a month, a place and a release that are open to it. Returns the tables with rows.
    fn check_mirror(&mut self) -> BTreeSet<String> {
        let mirror = &self.town.mirror;
        let tables = mirror.ask(
            "SELECT table_name FROM information_schema.tables WHERE table_schema = 'released_shop'",
        );
        let product_of =
            |table: &str| PRODUCTS.into_iter().find(|product| table.starts_with(product));
        let reads = tables.lines().filter(|table| product_of(table).is_some()).map(|table| {
            format!("SET ROLE quorate_shop; SELECT to_jsonb(t) || '{{\"from\": \"{table}\"}}' FROM released_shop.{table} t")
        });
        let (mut with_rows, mut closed) = (BTreeSet::new(), BTreeSet::new());
        for line in mirror.ask(&reads.collect::<Vec<_>>().join(";")).lines() {
            let row: Value = serde_json::from_str(line).unwrap();
            let table = row["from"].as_str().unwrap();
            let may_read = |month| {
                self.model.shop_may_read(Release { product: product_of(table).unwrap(), month })
            };
            // A week, a quarter or a year is made from any of the months.
            let month = MONTHS.iter().position(|month| row["period"] == *month);
            let is_open = month.map_or(may_read(0) || may_read(1), may_read);
            let shows_october =
                ["baseline", "uplift"].iter().any(|metric| row["metric"] == *metric)
                    && !row["value"].is_null();
            let is_elsewhere = self.model.folder.has_one_district
                && DISTRICTS[1..].iter().any(|other| row["district"] == *other);
            if !is_open || shows_october && !may_read(0) || is_elsewhere {
                closed.insert(table.to_owned());
            }
            with_rows.insert(table.to_owned());
        }
        self.require(closed.is_empty(), &format!("the shop reads closed figures in {closed:?}"));
        with_rows
    }
}

/// The groups of an answer that have a figure.
fn shown(rows: &[Value]) -> BTreeSet<String> {
    rows.iter()
        .filter(|row| row["n"].is_number())
        .map(|row| row["label"].as_str().unwrap().to_owned())
        .collect()
}
