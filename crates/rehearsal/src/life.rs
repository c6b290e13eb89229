//! An operator's life, from `quorate init` to the scores of its second month.

use std::fs;
use std::path::Path;

use jiff::civil::Date;
use serde::Deserialize;
use simulator::World;
use simulator::score::{Choices, Town, score_and_keep_truth};

use crate::Result;
use crate::engineer::Engineer;
use crate::feed::{Feed, INBOX};
use crate::geography::{Geography, Map};
use crate::meter::disk_mb;
use crate::partner::{LICENCE, Partner, Visit};
use crate::program::{DATA, Program};
use crate::scoreboard::Scoreboard;
use crate::script::{
    FIRST_DAY, KILLED_NIGHT, LOSS_NIGHT, RELEASE_NIGHTS, Settings, period_due, period_of,
};
use crate::server::Server;
use crate::status::{OwnZone, Plan, RunReport, SERIES, Status};

/// The radius of the operator's own zone, around the stadium.
const ZONE_RADIUS_M: u32 = 4_000;

/// The product that is exported: the one with the finest zones.
const EXPORTED: &str = "residents";

/// Takes `program` through one life in the new folder `dir`, and tells `progress` of each night.
///
/// # Errors
/// When a needed program is missing, or a command fails without which an operator could not go on.
pub fn rehearse(
    program: &Path,
    geography: Geography,
    settings: &Settings,
    dir: &Path,
    progress: &dyn Fn(&str),
) -> Result<Scoreboard> {
    let board = Scoreboard::new(program.display().to_string(), geography, settings.clone());
    let program = Program::new(program, dir)?;
    let worlds = settings.worlds();
    let map = geography.map(&Town::new(&worlds[0])?, dir)?;
    let mut feed = Feed::new(dir, settings)?;
    progress("simulating");
    for world in &worlds {
        feed.simulate(settings.market(), world)?;
        if geography != Geography::Postcodes {
            feed.add_lookups(world, &map.zoning)?;
        }
    }

    let mut life = Life { program, map, board, today: settings.first_day() };
    let keys = life.init()?;
    let partner = Partner::add(&life.program)?;
    let mut server = Server::start(&life.program, &mut life.board)?;
    for night in settings.nights() {
        progress(&format!("the night of {night}"));
        feed.deliver(night, settings.nights().any(|next| next.yesterday().ok() == Some(night)))?;
        life.night(night)?;
        if night == settings.first_night() {
            life.add_zone(&worlds[0])?;
        }
        if RELEASE_NIGHTS.contains(&night) {
            life.serve_new_month(&partner, &server)?;
        }
        if night == LOSS_NIGHT {
            life.step("backup", "backup backup")?;
            life.visit(&partner, &server).ask_question()?;
            server.note_memory(&mut life.board);
            drop(server);
            life.restore(&keys)?;
            server = Server::start(&life.program, &mut life.board)?;
        }
    }
    drop(server);
    progress("exporting and scoring");
    life.finish(&worlds)
}

struct Life {
    program: Program,
    map: Map,
    board: Scoreboard,
    today: Date,
}

impl Life {
    /// Makes the data folder; returns the folder of its keys, relative to the rehearsal's.
    fn init(&mut self) -> Result<String> {
        #[derive(Deserialize)]
        struct Made {
            keys: std::path::PathBuf,
        }
        self.program.clock.set(self.today)?;
        let mut init = format!("init {DATA} {}", self.map.init_flags);
        if self.board.settings.abroad {
            init += " --country Bangladesh";
        }
        // An older program, which is rehearsed for comparison, lacks these flags.
        let has_flags = self.program.attempt("init --help")?.stdout.contains("--release-from");
        if has_flags {
            init += &format!(" --source {INBOX} --release-from {}", period_of(FIRST_DAY));
        }
        let made: Made = self.program.json(&init)?;
        if !has_flags {
            self.engineer().set_up_nightly_run()?;
        }
        if !self.board.settings.whole_days {
            self.engineer().declare_names_in_utc()?;
        }
        Ok(made.keys.strip_prefix(&self.program.dir)?.display().to_string())
    }

    /// The run of a night, and what the engineer does about it in the morning.
    fn night(&mut self, night: Date) -> Result<()> {
        self.today = night;
        self.program.clock.set(night)?;
        if RELEASE_NIGHTS.contains(&night) {
            self.note_plan()?;
        }
        if night == KILLED_NIGHT {
            self.program.kill_during_run()?;
        }
        let mut status = self.nightly_run()?;
        if self.engineer().skip_days_before_start(&status.waiting)? {
            status = self.nightly_run()?;
        }
        status.waiting.iter().try_for_each(|matter| self.engineer().follow(matter))
    }

    fn nightly_run(&mut self) -> Result<Status> {
        let releases = self.program.dir.join(DATA).join("releases");
        let before_mb = disk_mb(&releases);
        // Its exit code says no more than its report.
        let finished = self.program.attempt("--json run")?;
        let RunReport { steps, status, .. } =
            serde_json::from_str(&finished.stdout).map_err(|cause| {
                format!(
                    "the run of {} gave no status ({cause}): {}",
                    self.today,
                    finished.complaint()
                )
            })?;
        let kind = if steps.iter().any(|step| step.name == "resume") {
            "run: after a kill"
        } else if RELEASE_NIGHTS.contains(&self.today) {
            "run: a month is due"
        } else {
            let added_mb = disk_mb(&releases).saturating_sub(before_mb);
            self.board.size("disk: releases of an ordinary night", added_mb);
            "run: an ordinary night"
        };
        self.board.time(kind, finished.timing);
        for step in steps {
            let failure =
                step.error.map(|error| format!("run of {}: {}: {error}", self.today, step.what));
            self.board.failures.extend(failure);
        }
        for matter in &status.waiting {
            self.board.alerts.entry(self.today).or_default().push(matter.what.clone());
        }
        Ok(status)
    }

    fn note_plan(&mut self) -> Result<()> {
        let period = period_due(self.today);
        let finished = self.program.attempt(&format!("--json release plan --period {period}"))?;
        if self.board.record("release plan", &finished) {
            let plan: Plan = serde_json::from_str(&finished.stdout)?;
            let mut rho: f64 = plan.cost.rho.parse()?;
            for planned in &plan.products {
                if planned.product == SERIES && planned.published.is_none() {
                    rho -= planned.cost.rho.parse::<f64>()?;
                }
            }
            self.board.month(&period).rho_planned = Some(rho);
        }
        Ok(())
    }

    fn add_zone(&mut self, world: &World) -> Result<()> {
        let stadium = simulator::stadium(world)?;
        let circle = format!("{},{},{ZONE_RADIUS_M}", stadium.lat, stadium.lon);
        self.step("zones add", &format!("zones add stadium --circle {circle} --snap"))
    }

    fn serve_new_month(&mut self, partner: &Partner, server: &Server) -> Result<()> {
        let (period, place) = (period_due(self.today), self.map.example.clone());
        let mut visit = self.visit(partner, server);
        let residents = visit.read_with_psql(&period)?;
        visit.browse(&place)?;
        self.board.month(&period).residents_in_sql = residents;
        server.note_memory(&mut self.board);
        Ok(())
    }

    /// The disk of the data is lost, and that of the keys is not.
    fn restore(&mut self, keys: &str) -> Result<()> {
        fs::remove_dir_all(self.program.dir.join(DATA))?;
        let words =
            format!("restore backup {DATA} --keys {keys} --anchor-is-newest --reason rehearsal");
        self.board.time("restore", self.program.run(&words)?.timing);
        Ok(())
    }

    fn finish(mut self, worlds: &[World]) -> Result<Scoreboard> {
        let status: Status = serde_json::from_str(&self.program.attempt("--json status")?.stdout)?;
        let exported = status
            .releases
            .iter()
            .rev()
            .filter(|release| release.product == EXPORTED)
            .find_map(|release| release.published_id());
        if let Some(id) = exported {
            self.step("export", &format!("release export {id} --to export {LICENCE}"))?;
        }
        let verified = self.program.attempt("ledger verify")?;
        self.board.ledger_verifies = self.board.record("ledger verify", &verified);
        for folder in [DATA, "data/releases", "data/vault", "backup", "export"] {
            self.board.size(&format!("disk: {folder}"), disk_mb(&self.program.dir.join(folder)));
        }
        for world in worlds {
            self.score_month(world, &status)?;
        }
        self.board.unsettled = status.waiting.into_iter().map(|matter| matter.what).collect();
        Ok(self.board)
    }

    fn score_month(&mut self, world: &World, status: &Status) -> Result<()> {
        let (period, data) = (period_of(world.first_day), self.program.dir.join(DATA));
        let days = self.releases_of_series(&period)?;
        let town = Town::in_market(self.board.settings.market(), world)?;
        let month = self.board.month(&period);
        month.days = world.days;
        if let Some(budget) = status.budgets.iter().find(|budget| budget.period == period) {
            (month.rho_spent, month.rho_cap) = (budget.rho_spent.parse()?, budget.rho_cap.parse()?);
        }
        let mut folders = Vec::new();
        for release in status.releases.iter().filter(|release| release.period == period) {
            let is_monthly = release.product != SERIES;
            if let Some(id) = release.published_id() {
                let ids = if is_monthly { vec![id.to_owned()] } else { days.clone() };
                folders.extend(ids.iter().map(|id| data.join("releases").join(id)));
                month.rho_charged += if is_monthly { release.rho.parse()? } else { 0.0 };
            } else if !is_monthly || period <= period_due(self.today) {
                let why = release.why.as_ref().unwrap_or(&release.state);
                month.unpublished.insert(release.product.clone(), why.clone());
            }
        }
        let own_zones: Vec<OwnZone> = self.program.json("zones list")?;
        let choices = Choices {
            zoning: &self.map.zoning,
            own_zones: &own_zones.into_iter().map(|zone| (zone.name, zone.sectors)).collect(),
            policy_dir: &data.join("policy"),
        };
        let truth = data.with_file_name(format!("truth-{period}"));
        std::fs::create_dir_all(&truth)?;
        month.products = score_and_keep_truth(&town, &choices, &folders, &truth)?;
        let known = accuracy::World::of(period.clone(), &folders, &truth.join("cells.csv"))?;
        month.ranges = accuracy::score::by_product(&known)?;
        Ok(())
    }

    /// The releases that together hold the days of a month.
    fn releases_of_series(&self, period: &str) -> Result<Vec<String>> {
        #[derive(Deserialize)]
        struct Product {
            published: Vec<String>,
        }
        #[derive(Deserialize)]
        struct Release {
            stage: String,
        }
        let products: Vec<Product> = self.program.json("release list")?;
        let mut standing = Vec::new();
        for id in products.into_iter().flat_map(|it| it.published) {
            if id.starts_with(&format!("{SERIES}-{period}"))
                && self.program.json::<Release>(&format!("release show {id}"))?.stage == "published"
            {
                standing.push(id);
            }
        }
        Ok(standing)
    }

    /// A command of the script whose failure the operator would live with.
    fn step(&mut self, name: &str, words: &str) -> Result<()> {
        self.board.record(name, &self.program.attempt(words)?);
        Ok(())
    }

    const fn engineer(&mut self) -> Engineer<'_> {
        Engineer { program: &self.program, board: &mut self.board, today: self.today }
    }

    fn visit<'life>(
        &'life mut self,
        partner: &'life Partner,
        server: &'life Server,
    ) -> Visit<'life> {
        Visit { partner, server, dir: &self.program.dir, board: &mut self.board }
    }
}
