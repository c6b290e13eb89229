//! Takes each step in the program and in the model, side by side.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use serde_json::Value;

use super::checks::{entries, shown};
use super::files::{Export, MASTS};
use super::model::{Edition, Model};
use super::step::{
    CLINIC, DISTRICTS, Delivery, Flaw, MONTHS, NOVEMBER, News, OCTOBER, PRODUCTS, Question,
    Release, Revocation, SITES, Step, Topic, WITHDRAWING,
};
use super::town::{EXPORT, Reply, SHOP_AGREEMENT, Town};

/// What each partner was told.
type Answers = BTreeMap<(&'static str, Question), Value>;

pub struct Life {
    pub town: Town,
    pub model: Model,
    /// The steps so far, each with the promises that were first broken after it.
    pub story: Vec<String>,
    pub broken: BTreeSet<String>,
    pub ids: BTreeMap<Edition, String>,
    answers: Answers,
    answers_of_backups: Vec<Answers>,
    /// How many folders of files were written for each month.
    folders: [u8; MONTHS.len()],
}

impl Life {
    pub fn new(town: Town) -> Self {
        Self {
            town,
            model: Model::default(),
            story: Vec::new(),
            broken: BTreeSet::new(),
            ids: BTreeMap::new(),
            answers: Answers::new(),
            answers_of_backups: Vec::new(),
            folders: [0; MONTHS.len()],
        }
    }

    pub fn require(&mut self, holds: bool, otherwise: &str) {
        if !holds && self.broken.insert(otherwise.to_owned()) {
            self.story.push(format!("    BROKEN: {otherwise}"));
        }
    }

    /// The result of a command that must end well.
    pub fn must(&mut self, line: &str) -> Value {
        let reply = self.town.run(line);
        self.must_have(line, reply)
    }

    pub fn must_have(&mut self, line: &str, reply: Reply) -> Value {
        reply.unwrap_or_else(|error| {
            self.require(false, &format!("`{line}` fails with {error}"));
            Value::Null
        })
    }

    pub fn export(&self, month: usize, flaw: Option<Flaw>) -> Export<'_> {
        Export { customers: &self.model.customers, month, flaw }
    }

    pub fn take(&mut self, step: Step) {
        // The last chance to count this folder.
        let is_first_restore =
            matches!(step, Step::Restore { .. }) && self.model.lost_charges.is_empty();
        if is_first_restore && !self.model.is_frozen {
            self.story.push("Before the first restore".to_owned());
            self.check_all_counts();
        }
        self.story.push(format!("{step:?}"));
        if matches!(step, Step::Withdraw(_)) {
            // The withdrawal must then reach the mirror by itself.
            self.refresh_mirror();
        }
        let before = self.model.clone();
        self.model.apply(step);
        match step {
            Step::Deliver(delivery) => self.deliver(delivery, &before),
            Step::NextMonth { .. } => {
                self.town.set_clock(self.model.this_month());
                self.must("purge");
                self.must("keys rotate");
            }
            Step::Request { band, erases } => {
                let line = if erases { "subject erase" } else { "subject object" };
                let numbers: Vec<String> =
                    self.export(self.model.this_month(), None).numbers(band).collect();
                self.must_have(line, self.town.run_with(line, &numbers.join("\n")));
            }
            Step::MarkSite { site } => {
                let table = format!("site,sensitive\n{},true\n", SITES[site]);
                fs::write(self.town.path("marked.csv"), table).unwrap();
                let reply = self.must("sites add marked.csv");
                self.check_named(&reply, &["web_audience"]);
                self.check_counts(Topic::Sites);
            }
            Step::MarkPlace => {
                let reply = self.must(&format!("sensitive add {} --radius 50", MASTS[CLINIC]));
                // Residents and audiences read places too, for the homes of customers without an address.
                self.check_named(&reply, &PRODUCTS);
                self.check_counts(Topic::Places);
            }
            Step::Release(release) => self.release(release, ""),
            Step::Correct(release) => {
                self.release(release, " --correct --reason wrong");
                self.closed(before.standing(release).unwrap());
            }
            Step::Withdraw(release) => {
                let edition = before.standing(release).unwrap();
                self.withdraw(&self.ids[&edition].clone());
                self.closed(edition);
                self.check_mirror();
            }
            Step::Ask(question) => {
                self.ask("shop", question, !before.folder.asked.contains(&question));
                self.ask("buses", question, !before.folder.asked.contains(&question));
                self.ask("shop", question, false);
            }
            Step::WithdrawAnswer(question) => self.withdraw_answer(question),
            Step::Revoke(revocation) => self.revoke(revocation),
            Step::TokenForOfficer => {
                let is_refused = self.town.run_with("token add olga", "").is_err();
                self.require(is_refused, "an engineer makes a token for an officer");
            }
            Step::Freeze => drop(self.must("freeze --reason leak")),
            Step::Thaw => {
                self.must("thaw --by olga --reason mended");
                self.must("thaw --by omar --reason mended");
                self.refresh_mirror();
            }
            Step::BackUp => {
                self.must(&format!("backup backup-{}", before.backups.len()));
                self.answers_of_backups.push(self.answers.clone());
            }
            Step::Restore { backup } => {
                self.restore(backup, "--anchor-is-newest");
                self.answers = self.answers_of_backups[backup].clone();
                self.check_people();
                self.check_rights();
                self.refresh_mirror();
            }
        }
        if matches!(step, Step::Deliver(_) | Step::Request { .. } | Step::Restore { .. }) {
            self.repeat_questions();
        }
    }

    /// Who is counted may have changed, and no stored answer may show that.
    fn repeat_questions(&mut self) {
        for (partner, question) in self.answers.clone().into_keys() {
            if !self.model.is_frozen && self.model.folder.months.contains(&question.month) {
                self.ask(partner, question, false);
            }
        }
    }

    /// Restores a backup over a broken disk. `anchor` is the option that says what is known of the key folder.
    pub fn restore(&mut self, backup: usize, anchor: &str) {
        let months = self.model.backups[backup].folder.months.iter();
        let expired = months.filter(|month| self.model.has_expired(**month));
        let without: String = expired.flat_map(|month| [" --without ", MONTHS[*month]]).collect();
        fs::remove_dir_all(self.town.path("data")).unwrap();
        self.must(&format!(
            "restore backup-{backup} data --keys keys {anchor} --reason drill{without}"
        ));
    }

    /// Loads the flawed files, if there are any, and then the right ones.
    fn deliver(&mut self, delivery: Delivery, before: &Model) {
        let Delivery { month, news, flaw, is_nightly, is_confirmed } = delivery;
        let mut is_first = !before.folder.months.contains(&month);
        let waiting = self.mass_changes();
        let mut false_changes = BTreeSet::new();
        if let Some(flaw) = flaw {
            let is_loaded = self.load(delivery, is_first).is_ok() && !is_nightly;
            is_first &= !is_loaded;
            self.check_nobody_excluded_is_counted(month, flaw, news);
            if flaw == Flaw::FalseObjections {
                self.must("purge");
                false_changes = &self.mass_changes() - &waiting;
            }
        }
        let loaded = self.load(Delivery { flaw: None, ..delivery }, is_first);
        // The nightly run also fails for the days that are missing.
        if !is_nightly {
            self.must_have("ingest", loaded);
        }
        for id in &false_changes {
            self.must(&format!("exclusions reject {id} --by olga --reason faulty"));
        }
        // A further day makes a question about its month a new one.
        self.answers.retain(|(_, question), _| question.month != month);
        self.check_people();
        if news == Some(News::ConsentWithdrawn) || flaw == Some(Flaw::FalseObjections) {
            self.check_counts(Topic::Browsers);
        } else if is_first {
            self.check_count(Question { topic: Topic::Ages, month });
        }
        if is_confirmed {
            for id in &self.mass_changes() - &waiting {
                self.must(&format!("exclusions confirm {id} --by olga --reason true"));
            }
            self.must("purge");
            let band =
                if let Some(News::Objection { band, .. }) = news { band } else { WITHDRAWING };
            self.check_visits_are_deleted(band);
        }
    }

    /// Writes the files of a delivery and has them loaded.
    fn load(
        &mut self,
        Delivery { month, flaw, is_nightly, .. }: Delivery,
        is_first: bool,
    ) -> Reply {
        self.folders[month] += 1;
        // October's Tuesdays are the baseline of November's.
        let days = match (is_first, month) {
            (true, OCTOBER) => vec![6, 13, 20, 27],
            (true, _) => vec![3],
            (false, _) => vec![2 + self.folders[month]],
        };
        let parent = if is_nightly { EXPORT } else { "by-hand" };
        let folder = format!("{parent}/{month}-{}", self.folders[month]);
        self.town.write(&folder, self.export(month, flaw).files(&days, is_first));
        let by_hand = format!("ingest {folder} --period {}", MONTHS[month]);
        let reply = self.town.run(if is_nightly { "run" } else { &by_hand });
        if is_nightly {
            // Or else the run would load it again after a restore.
            fs::remove_dir_all(self.town.path(&folder)).unwrap();
        }
        reply
    }

    /// The ids of the changes that wait for an officer.
    fn mass_changes(&mut self) -> BTreeSet<String> {
        let list = self.must("exclusions show");
        let ids = entries(&list["mass_changes"]).map(|change| &change["id"]);
        ids.map(|id| id.as_str().map_or_else(|| id.to_string(), str::to_owned)).collect()
    }

    fn release(&mut self, release: Release, options: &str) {
        let Release { product, month } = release;
        let made = self.must(&format!("release run {product} --period {}{options}", MONTHS[month]));
        let id = made[0]["id"].as_str().unwrap_or("none").to_owned();
        self.ids.insert(self.model.standing(release).unwrap(), id);
    }

    /// Whoever is no longer an officer tries first.
    fn withdraw(&mut self, id: &str) {
        if self.model.revoked.contains(&Revocation::OfficerRemoved) {
            let tried = self.town.run(&format!("release withdraw {id} --by omar --reason spite"));
            if tried.is_ok() {
                return self.require(false, "a removed officer withdraws figures");
            }
        }
        self.must(&format!("release withdraw {id} --by olga --reason wrong"));
    }

    /// After an edition was withdrawn or superseded.
    fn closed(&mut self, edition: Edition) {
        self.check_notice(&self.ids[&edition].clone(), &self.model.readers[&edition].clone());
        // The shop's answers may have been read from it.
        self.forget_answers(|partner, month| partner == "shop" && month == edition.release.month);
    }

    fn withdraw_answer(&mut self, question: Question) {
        // There is none if the reserve was spent, or the month has had another day.
        let Some(answer) = self.answers.get(&("buses", question)) else { return };
        let id = answer["questions"][0]["id"].as_str().unwrap().to_owned();
        self.withdraw(&id);
        self.check_notice(&id, &["buses"].into());
        self.forget_answers(|_, month| month == question.month);
    }

    /// These answers may change, also after a restore.
    fn forget_answers(&mut self, may_change: impl Fn(&str, usize) -> bool) {
        for answers in self.answers_of_backups.iter_mut().chain([&mut self.answers]) {
            answers.retain(|(partner, question), _| !may_change(partner, question.month));
        }
    }

    /// Each ends with a command, since nobody can know of an edit that no command saw.
    fn revoke(&mut self, revocation: Revocation) {
        match revocation {
            Revocation::ShopLosesOctober => {
                self.town
                    .edit(SHOP_AGREEMENT, |terms| terms.replace(MONTHS[OCTOBER], MONTHS[NOVEMBER]));
                self.refresh_mirror();
            }
            Revocation::ShopLosesDistricts => {
                let areas = format!("areas = [\"{}\"]", DISTRICTS[0]);
                self.town.edit(SHOP_AGREEMENT, |terms| terms.replace("areas = []", &areas));
                self.refresh_mirror();
            }
            Revocation::CouncilEnds => {
                fs::remove_file(self.town.path("data/agreements/council.toml")).unwrap();
            }
            Revocation::UserDisabled => drop(self.must("user disable buses")),
            Revocation::OfficerRemoved => {
                self.must("officer remove omar --by olga --reason left");
            }
        }
        self.must("agreement list");
    }

    /// A repeat is identical, a new question shows nothing sensitive, and one outside the agreement is refused.
    fn ask(&mut self, partner: &'static str, question: Question, is_new: bool) {
        let (labels, view) = match question.topic {
            Topic::Ages | Topic::Browsers => {
                ("district AS label, age_band", "subscriber GROUP BY 1, 2")
            }
            Topic::Sites => ("site AS label", "visit GROUP BY 1"),
            Topic::Places => ("district AS label", "stay GROUP BY 1"),
        };
        let sql = format!("SELECT {labels}, COUNT(DISTINCT subscriber_id) AS n FROM {view}");
        let flags =
            format!("--as {partner} --purpose planning --period {}", MONTHS[question.month]);
        let reply = self.town.ask(&flags, &sql);
        let is_outside = self.model.revoked.contains(&Revocation::ShopLosesDistricts)
            || !self.model.shop_has_month(question.month);
        if partner == "shop" && is_outside {
            return self.require(reply.is_err(), "the shop is answered outside its agreement");
        }
        if self.is_spent(&reply, question.month) {
            return;
        }
        let answer = match reply {
            Ok(answer) => answer,
            Err(error) => {
                return self.require(false, &format!("{partner} is refused with {error}"));
            }
        };
        if let Some(first) = self.answers.insert((partner, question), answer.clone()) {
            let is_same = first["rows"] == answer["rows"];
            self.require(is_same, &format!("the repeat of {partner} has other figures"));
        }
        // An objection changes no stored figure, or that would reveal it.
        if is_new && question.topic != Topic::Ages {
            let excluded = &shown(&answer) - &self.model.counted(question.topic);
            self.require(excluded.is_empty(), &format!("a new question shows {excluded:?}"));
        }
    }
}
