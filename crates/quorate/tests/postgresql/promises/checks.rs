//! Compares what the program shows with what the model promises.

use std::collections::BTreeSet;
use std::fs;

use serde_json::Value;

use super::life::Life;
use super::step::{
    BANDS, DISTRICTS, Flaw, MONTHS, NOVEMBER, News, OCTOBER, PRODUCTS, Question, Release,
    Revocation, SITES, Topic,
};
use super::town::{Reply, SHOP_AGREEMENT};

/// The refusal of a question for which the reserve does not pay.
const SPENT: &str = "L06";

/// The refusal of everything during a freeze, and of new counts while it is not known who may be counted.
const SUSPENDED: &str = "P14";

pub fn entries(array: &Value) -> impl Iterator<Item = &Value> {
    array.as_array().into_iter().flatten()
}

/// The groups of an answer that have a figure.
pub fn shown(answer: &Value) -> BTreeSet<String> {
    let rows = entries(&answer["rows"]).filter(|row| row["n"].is_number());
    rows.map(|row| row["label"].as_str().unwrap().to_owned()).collect()
}

fn is_refused_with(reply: &Reply, code: &str) -> bool {
    reply.as_ref().is_err_and(|error| error["code"] == code)
}

impl Life {
    pub fn is_spent(&self, reply: &Reply, month: usize) -> bool {
        is_refused_with(reply, SPENT) && self.model.lost_charges.contains(&month)
    }

    /// A new measurement, so accurate that it shows every group which has anybody.
    fn count(&self, Question { topic, month }: Question) -> Reply {
        let (column, view, within) = match topic {
            Topic::Ages => ("age_band", "subscriber", 100),
            Topic::Browsers => ("age_band", "visit JOIN subscriber USING (subscriber_id)", 100),
            Topic::Sites => ("site", "visit", 250),
            Topic::Places => ("district", "presence", 250),
        };
        // A list of labels would be refused once it names a sensitive site.
        let sql = format!(
            "SELECT {column} AS label, COUNT(DISTINCT subscriber_id) AS n FROM {view} WHERE {column} ~ '^({})$' GROUP BY 1",
            topic.labels().join("|").replace('+', "[+]")
        );
        self.town.ask(&format!("--fresh --within {within} --period {}", MONTHS[month]), &sql)
    }

    /// A new count has everybody but the excluded.
    pub fn check_count(&mut self, question: Question) {
        let reply = self.count(question);
        if !self.is_spent(&reply, question.month) {
            let found = reply.as_ref().map(shown);
            let expected = self.model.counted(question.topic);
            self.require(
                found.as_ref() == Ok(&expected),
                &format!("{question:?} counts {found:?}, and not {expected:?}"),
            );
        }
    }

    /// The same in each month that has such records.
    pub fn check_counts(&mut self, topic: Topic) {
        for month in self.model.folder.months.clone() {
            if topic != Topic::Places || month <= NOVEMBER {
                self.check_count(Question { topic, month });
            }
        }
    }

    pub fn check_all_counts(&mut self) {
        for topic in [Topic::Ages, Topic::Browsers, Topic::Sites, Topic::Places] {
            self.check_counts(topic);
        }
    }

    /// After flawed files, the program may refuse to count, or count too few.
    pub fn check_nobody_excluded_is_counted(
        &mut self,
        month: usize,
        flaw: Flaw,
        news: Option<News>,
    ) {
        let is_of_consent = flaw == Flaw::ConsentJumps || news == Some(News::ConsentWithdrawn);
        let topic = if is_of_consent { Topic::Browsers } else { Topic::Ages };
        // If the files were to open a month and were refused, the month before is the newest.
        let answer = self
            .count(Question { topic, month })
            .or_else(|_| self.count(Question { topic, month: month.saturating_sub(1) }));
        let excluded = &shown(&answer.unwrap_or_default()) - &self.model.counted(topic);
        self.require(excluded.is_empty(), &format!("after {flaw:?}, {topic:?} has {excluded:?}"));
    }

    /// Exactly those who did not object are stored as counted, and nothing is stored of the erased.
    pub fn check_people(&mut self) {
        for month in self.model.folder.months.clone() {
            let export = self.export(month, None);
            let numbers: Vec<String> =
                (0..BANDS.len()).flat_map(|band| export.numbers(band).take(1)).collect();
            let reply = self.town.run_with("subject status", &numbers.join("\n"));
            let statuses = self.must_have("subject status", reply);
            for (band, status) in entries(&statuses).enumerate() {
                let is_counted = entries(&status["periods"])
                    .any(|period| period[0] == MONTHS[month] && period[1] == "counted");
                self.require(
                    is_counted != self.model.customers.objects(band),
                    &format!("{} is counted in {}: {is_counted}", BANDS[band], MONTHS[month]),
                );
            }
        }
        for band in self.model.customers.erased.clone() {
            self.check_visits_are_deleted(band);
        }
    }

    pub fn check_visits_are_deleted(&mut self, band: usize) {
        let months = self.model.folder.months.iter();
        let numbers: BTreeSet<String> =
            months.filter_map(|month| self.export(*month, None).numbers(band).next()).collect();
        for number in numbers {
            let copy =
                self.must_have("subject export", self.town.run_with("subject export", &number));
            let is_deleted = !copy.to_string().contains(SITES[2]);
            self.require(is_deleted, &format!("the visits of {} are still stored", BANDS[band]));
        }
    }

    /// A marking names exactly the releases of these products that stand, and perhaps what they superseded.
    pub fn check_named(&mut self, reply: &Value, products: &[&str]) {
        let releases = self.model.folder.editions.iter().map(|edition| edition.release);
        let standing = releases
            .filter(|release| products.contains(&release.product))
            .filter_map(|release| self.model.standing(release));
        let concerned: BTreeSet<String> =
            standing.map(|edition| self.ids[&edition].clone()).collect();
        let mut named: BTreeSet<String> =
            serde_json::from_value(reply["concerned"]["releases"].clone()).unwrap_or_default();
        for edition in &self.model.superseded {
            named.remove(&self.ids[edition]);
        }
        self.require(
            named == concerned,
            &format!("the marking names {named:?}, and concerns {concerned:?}"),
        );
    }

    /// Whoever could read a release or an answer at any time is owed its notice.
    pub fn check_notice(&mut self, id: &str, readers: &BTreeSet<&str>) {
        let notices = self.must("release notices");
        let of_id = entries(&notices).filter(|owed| owed["notice"]["release"] == id);
        let recipients = of_id.flat_map(|owed| entries(&owed["to"]));
        let missing = readers - &recipients.filter_map(|to| to["partner"].as_str()).collect();
        self.require(missing.is_empty(), &format!("{missing:?} get no notice of {id}"));
    }

    /// A statement that reads nothing, but passes the same gate as any other.
    fn knock(&self, partner: &str) -> Reply {
        self.town.ask(&format!("--as {partner} --purpose planning"), "SELECT 1")
    }

    /// After a restore, exactly the rights that were taken away are gone, and the trail still tells of each.
    pub fn check_rights(&mut self) {
        let revoked = self.model.revoked.clone();
        let is_frozen = is_refused_with(&self.knock("buses"), SUSPENDED);
        self.require(is_frozen == self.model.is_frozen, &format!("it is frozen: {is_frozen}"));
        if !is_frozen {
            let reads = self.knock("council").is_ok();
            let is_right = reads != revoked.contains(&Revocation::CouncilEnds);
            self.require(is_right, &format!("the council reads: {reads}"));
        }
        let terms = fs::read_to_string(self.town.path(SHOP_AGREEMENT)).unwrap_or_default();
        for (revocation, limit) in [
            (Revocation::ShopLosesOctober, format!("\"{}\"", MONTHS[NOVEMBER])),
            (Revocation::ShopLosesDistricts, format!("\"{}\"", DISTRICTS[0])),
        ] {
            let holds = terms.contains(&limit);
            let is_right = holds == revoked.contains(&revocation);
            self.require(is_right, &format!("{revocation:?} holds: {holds}"));
        }
        let is_enabled = entries(&self.must("user list"))
            .any(|user| user["user"] == "buses" && user["disabled"].is_null());
        let is_right = is_enabled != revoked.contains(&Revocation::UserDisabled);
        self.require(is_right, &format!("the user of buses is enabled: {is_enabled}"));
        let is_officer = entries(&self.must("officer list"))
            .any(|officer| officer["user"] == "omar" && officer["key"].is_string());
        let is_right = is_officer != revoked.contains(&Revocation::OfficerRemoved);
        self.require(is_right, &format!("omar is an officer: {is_officer}"));

        let trail = self.must("trail --days 366");
        for (happened, is_owed) in [
            ("restored", true),
            ("frozen", self.model.is_frozen),
            ("user_disabled", revoked.contains(&Revocation::UserDisabled)),
            ("officer_removed", revoked.contains(&Revocation::OfficerRemoved)),
        ] {
            let is_told = entries(&trail).any(|event| event["happened"] == happened);
            self.require(is_told || !is_owed, &format!("the trail lacks `{happened}`"));
        }
    }

    /// Where nobody can say that the key folder is the newest, what was revoked is not known either. This ends a life.
    pub fn check_unsure_restore(&mut self) {
        if let Some(newest) = self.model.backups.len().checked_sub(1) {
            self.story.push("Restore with a key folder that may be old".to_owned());
            self.restore(newest, "--count-all");
            let is_frozen = is_refused_with(&self.knock("buses"), SUSPENDED);
            self.require(is_frozen, "a folder whose rights are not known is open");
        }
    }

    pub fn refresh_mirror(&mut self) {
        if self.model.is_frozen || self.model.readers.is_empty() {
            return;
        }
        self.must(&format!("mirror {}", self.town.mirror.address()));
        let with_rows = self.check_mirror();
        let has_residents = (OCTOBER..=NOVEMBER)
            .any(|month| self.model.shop_may_read(Release { product: "residents", month }));
        self.require(
            with_rows.contains("residents") || !has_residents,
            "the shop lacks its residents",
        );
    }

    /// Each row that the shop reads is of a month, a place and a release that are open to it. Returns the tables with rows.
    pub fn check_mirror(&mut self) -> BTreeSet<String> {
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
            let is_open = month.map_or(may_read(OCTOBER) || may_read(NOVEMBER), may_read);
            let shows_october =
                ["baseline", "uplift"].iter().any(|metric| row["metric"] == *metric)
                    && !row["value"].is_null();
            let is_elsewhere = self.model.revoked.contains(&Revocation::ShopLosesDistricts)
                && DISTRICTS[1..].iter().any(|other| row["district"] == *other);
            if !is_open || shows_october && !may_read(OCTOBER) || is_elsewhere {
                closed.insert(table.to_owned());
            }
            with_rows.insert(table.to_owned());
        }
        self.require(closed.is_empty(), &format!("the shop reads closed figures in {closed:?}"));
        with_rows
    }
}
