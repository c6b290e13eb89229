//! Releases of earlier periods, as the ledger has them: what a plan may know beforehand.

use std::collections::BTreeMap;

use ledger::disk::Machine;
use ledger::{Charge, History, State};
use publication::{Manifest, Period, Publication};

use crate::publish::{self, month};
use error::Result;
use planning::policy::Every;
use vault::instance::Instance;

/// The releases of one product, the first charge first.
pub struct Earlier<'run> {
    instance: &'run Instance,
    releases: Vec<(Charge, Period, ledger::Publication)>,
}

impl<'run> Earlier<'run> {
    /// What the ledger has published of `product`.
    #[must_use]
    pub fn of(instance: &'run Instance, history: &History, product: &str) -> Self {
        let own = history.charges_where(|charged| charged.charge.subject == product).into_iter();
        let published = own.filter_map(|it| match it.state {
            State::Published(published) => {
                let period = it.charge.period.parse().ok()?;
                Some((it.charge, period, published))
            }
            State::Held(_) | State::Abandoned => None,
        });
        Self { instance, releases: published.collect() }
    }

    /// The newest release of a period up to `period`.
    ///
    /// # Errors
    /// A fault when its folder differs from what was published.
    pub fn newest(&self, period: Period) -> Result<Option<Publication>> {
        self.up_to(period).map(|it| self.read(it)).transpose()
    }

    /// The same release as the ledger has it.
    pub(crate) fn up_to(&self, period: Period) -> Option<&ledger::Publication> {
        self.releases.iter().filter(|it| it.1 <= period).max_by_key(|it| it.1).map(|it| &it.2)
    }

    /// The newest release of each period up to `until`.
    pub(crate) fn by_month(&self, until: Period) -> BTreeMap<Period, &ledger::Publication> {
        let all = self.releases.iter().map(|(_, period, release)| (*period, release));
        all.filter(|(period, _)| *period <= until).collect()
    }

    /// The release whose numbers weight the cells of a snapshot of `period`; without one, people are not clipped.
    ///
    /// (1) The release that weighted a release of the same snapshot, so that asking again is the same question. (2) The
    /// one that weighted the first clipped release since the last renewal, if it is of an earlier period: weights stay
    /// the same until the next renewal (privacy model §14). (3) The last period before that renewal, otherwise the
    /// first since then; the first of several releases of one period.
    ///
    /// # Errors
    /// As [`Self::newest`].
    pub fn weighing(
        &self,
        period: Period,
        snapshot: &str,
        every: Every,
    ) -> Result<Option<Publication>> {
        let same = self.releases.iter().find(|it| it.1 == period && it.0.snapshot == snapshot);
        if let Some(same) = same {
            return match self.weighed_by(&same.2)? {
                Some(id) => self.named(&id),
                None => Ok(None),
            };
        }
        let (own, past): (Vec<_>, Vec<_>) =
            self.releases.iter().partition(|it| every.joins(it.1, period));
        for it in &own {
            let Some(id) = self.weighed_by(&it.2)? else { continue };
            let weighing = self.releases.iter().find(|it| it.2.release == id);
            return match weighing.filter(|it| it.1 < period) {
                Some(weighing) => self.read(&weighing.2).map(Some),
                None => Ok(None),
            };
        }
        // The first charge of equal periods.
        let last = past.iter().filter(|it| it.1 < period).rev().max_by_key(|it| it.1);
        let first = own.iter().filter(|it| it.1 < period).min_by_key(|it| it.1);
        last.or(first).map(|it| self.read(&it.2)).transpose()
    }

    fn named(&self, id: &str) -> Result<Option<Publication>> {
        // A release that was withdrawn or lost weights nothing any more.
        let named = self.releases.iter().find(|it| it.2.release == id);
        named.map(|it| self.read(&it.2)).transpose()
    }

    /// The id of the release that weighted the cells of a release.
    fn weighed_by(&self, published: &ledger::Publication) -> Result<Option<String>> {
        let path = self.instance.releases_dir().join(&published.release);
        let manifest = publish::read_manifest(&Machine, &path, &published.manifest_hash)?;
        Ok(manifest.quality.into_iter().find_map(|it| it.weighed_by))
    }

    /// A release, after those of earlier days that it adds to.
    pub(crate) fn parts(&self, newest: &ledger::Publication) -> Vec<&ledger::Publication> {
        let Some(end) = self.releases.iter().position(|it| it.2.release == newest.release) else {
            return Vec::new();
        };
        let (_, month, _) = self.releases[end];
        let of_month: Vec<_> =
            self.releases[..=end].iter().filter(|(_, period, _)| *period == month).collect();
        month::standing_parts(&of_month, |(charge, ..)| charge)
            .iter()
            .map(|(.., release)| release)
            .collect()
    }

    /// The facts of a release together with the earlier days that it adds to.
    pub(crate) fn manifest(&self, newest: &ledger::Publication) -> Result<Manifest> {
        let read = |it: &ledger::Publication| {
            publish::read_manifest(
                &Machine,
                &self.instance.releases_dir().join(&it.release),
                &it.manifest_hash,
            )
        };
        let parts = self.parts(newest).into_iter().map(read).collect::<Result<Vec<_>>>()?;
        month::joined_manifest(&parts.iter().collect::<Vec<_>>()).map_or_else(|| read(newest), Ok)
    }

    /// The same with their cells.
    pub(crate) fn read(&self, newest: &ledger::Publication) -> Result<Publication> {
        let releases = self.instance.releases_dir();
        let alone =
            || publish::read(&Machine, &releases.join(&newest.release), &newest.manifest_hash);
        month::read_month(&Machine, &releases, self.parts(newest))?.map_or_else(alone, Ok)
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use ledger::{ChargeRequest, Ledger, PlanHash};
    use privacy::Budget;
    use tempfile::TempDir;

    use super::*;

    /// An instance with releases of sites: period, snapshot and what weighed it.
    fn published(releases: &[(&str, &str, Option<usize>)]) -> (TempDir, Instance, Ledger) {
        let root = TempDir::new().unwrap();
        let instance = Instance::init(&root.path().join("data")).unwrap();
        let (dir, anchor) = (root.path().join("ledger"), root.path().join("anchor"));
        let signer = ledger::CheckpointSigner::new("test", &[1; 32]).unwrap();
        let mut ledger = Ledger::open(&dir, &anchor, signer).unwrap();
        let mut names: Vec<String> = Vec::new();
        for (at, (period, snapshot, weighed_by)) in (0_u8..).zip(releases) {
            let caps = Budget { rho: "1".parse().unwrap(), delta: "1e-6".parse().unwrap() };
            let request = ChargeRequest {
                strata: None,
                plan: PlanHash([at; 32]),
                subject: "web_audience".into(),
                period: (*period).to_owned(),
                snapshot: (*snapshot).to_owned(),
                partner: "public".to_owned(),
                cost: Budget { rho: "0.001".parse().unwrap(), ..Budget::ZERO },
                caps,
            };
            let receipt = ledger.charge(request, "now").unwrap();
            let id = receipt.open(&PlanHash([at; 32])).unwrap();
            let name = format!("web_audience-{period}-{id}");
            let folder = instance.releases_dir().join(&name);
            fs::create_dir_all(&folder).unwrap();
            let data = "level,people,people_lo,people_hi,status\n";
            fs::write(folder.join("data.csv"), data).unwrap();
            let weighed_by = weighed_by.map(|it| names[it].clone());
            let manifest = serde_json::json!({
                "id": name, "product": "web_audience", "period": period, "snapshot": snapshot,
                "unit": "", "floor": 50, "rho": "", "delta": "", "epsilon": 0.0, "epsilon_delta": 0.0,
                "marginals": [], "cells_released": 0, "cells_in_code_list": 0, "plan_hash": "",
                "policy_hash": "", "code_hash": "", "ledger_entry": "", "created": "",
                "quality": [{ "rows": "site", "kept": 128, "weighed_by": weighed_by }],
                "files": { "data.csv": blake3::hash(data.as_bytes()).to_hex().to_string() },
            });
            let bytes = serde_json::to_vec(&manifest).unwrap();
            fs::write(folder.join("manifest.json"), &bytes).unwrap();
            let digest = blake3::hash(&bytes).to_hex().to_string();
            ledger.publish(&id, &name, &digest, "now").unwrap();
            names.push(name);
        }
        (root, instance, ledger)
    }

    /// Which of the releases weighs a snapshot.
    fn check(
        releases: &[(&str, &str, Option<usize>)],
        (period, snapshot): (&str, &str),
        expected: Option<usize>,
    ) {
        check_every(Every::Year, releases, (period, snapshot), expected);
    }

    fn check_every(
        every: Every,
        releases: &[(&str, &str, Option<usize>)],
        (period, snapshot): (&str, &str),
        expected: Option<usize>,
    ) {
        let (_root, instance, ledger) = published(releases);
        let history = ledger.history();
        let earlier = Earlier::of(&instance, history, "web_audience");
        let found = earlier.weighing(period.parse().unwrap(), snapshot, every).unwrap();
        let found = found.map(|it| it.manifest.id);
        let ids: Vec<String> = history
            .charges()
            .into_iter()
            .map(|it| format!("web_audience-{}-{}", it.charge.period, it.charge.id))
            .collect();
        assert_eq!(found, expected.map(|it| ids[it].clone()), "{releases:?} {period} {snapshot}");
    }

    #[test]
    fn the_last_of_the_year_before_weighs_else_the_first_of_this_one() {
        check(&[], ("2026-10", "a"), None);
        check(&[("2026-10", "a", None)], ("2026-11", "b"), Some(0));
        check(&[("2026-10", "a", None), ("2026-12", "b", Some(0))], ("2027-01", "c"), Some(1));
        check(&[("2026-10", "a", None)], ("2026-09", "b"), None);
    }

    #[test]
    fn asking_again_is_the_same_question_whatever_was_released_since() {
        // An earlier month that came late.
        let late = [("2026-11", "b", None), ("2026-10", "a", None)];
        check(&late, ("2026-11", "b"), None);
        check(&late, ("2026-12", "c"), Some(1));
        // A second snapshot of the month that weighs the year.
        let twice = [
            ("2026-12", "a", None),
            ("2027-01", "b", Some(0)),
            ("2026-12", "a2", None),
            ("2027-02", "c", Some(0)),
        ];
        check(&twice, ("2027-01", "b"), Some(0));
        check(&twice, ("2027-03", "d"), Some(0));
        check(&twice[..3], ("2027-02", "c"), Some(0));
    }

    #[test]
    fn weights_are_renewed_each_quarter_unless_the_policy_says_otherwise() {
        let months = [("2027-01", "a", None), ("2027-02", "b", Some(0)), ("2027-03", "c", Some(0))];
        check_every(Every::Quarter, &months[..2], ("2027-03", "c"), Some(0));
        check_every(Every::Quarter, &months, ("2027-04", "d"), Some(2));
        check_every(Every::Month, &months[..2], ("2027-03", "c"), Some(1));
    }

    #[test]
    fn weights_stay_the_same_for_a_year() {
        let year = [("2027-02", "b", None), ("2027-03", "c", Some(0)), ("2027-01", "a", None)];
        check(&year, ("2027-04", "d"), Some(0));
        // A release of a later month does not weight an earlier one.
        check(&year[..2], ("2027-01", "a"), None);
    }
}
