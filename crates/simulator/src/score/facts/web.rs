//! The sites that people really looked at; what their phones fetched unasked is no visit. Source: products §12.

use reference::{Site, SiteList};

use super::Scene;
use crate::diary::{Diary, SiteVisit};
use crate::score::tally::{Counter, Fact};

/// The label of everybody who used any listed site, or stayed in any place.
const ANY: &str = "any";

/// About 120 sites have this weight or more.
const PAIRED_WEIGHT_MIN: f64 = 5.0;

/// The labels of `visits_at_least`, each with its number.
const LEAST_VISITS: [(&str, usize); 4] = [("2", 2), ("3", 3), ("5", 5), ("10", 10)];

pub(super) fn audiences(_: &Scene, diary: &Diary, table: &mut Counter) {
    for site in sites(diary) {
        let list = SiteList::built_in();
        let number = list.index_of(&site.domain).unwrap_or_default();
        let [brand, owner] =
            [list.brand_of(number), list.owner_of(number)].map(Option::unwrap_or_default);
        table.add_person(&[
            ("site", &site.domain),
            ("category", &site.category),
            ("brand", brand),
            ("owner", owner),
        ]);
    }
}

/// Only the largest sites are paired, so the others need no truth.
pub(super) fn pairs(_: &Scene, diary: &Diary, table: &mut Counter) {
    let large: Vec<&Site> = sites(diary).filter(|site| site.weight >= PAIRED_WEIGHT_MIN).collect();
    for first in &large {
        for second in &large {
            table.add_person(&[("site", &first.domain), ("also_site", &second.domain)]);
        }
    }
}

pub(super) fn visits(_: &Scene, diary: &Diary, table: &mut Counter) {
    for visit in &diary.site_visits {
        let site = site_of(visit);
        add(visit, &[("site", &site.domain), ("category", &site.category)], table);
    }
}

pub(super) fn reach_of_lists(scene: &Scene, diary: &Diary, table: &mut Counter) {
    for list in scene.lists {
        let is_listed =
            |visit: &&SiteVisit| list.members.iter().any(|member| is_in(site_of(visit), member));
        reach(
            scene,
            &list.name,
            &diary.site_visits.iter().filter(is_listed).collect::<Vec<_>>(),
            table,
        );
    }
    reach(scene, ANY, &diary.site_visits.iter().collect::<Vec<_>>(), table);
}

fn reach(scene: &Scene, list: &str, visits: &[&SiteVisit], table: &mut Counter) {
    if table.has("visits_at_least") {
        for (label, _) in LEAST_VISITS.iter().filter(|(_, least)| visits.len() >= *least) {
            table.add_person(&[("list", list), ("visits_at_least", label)]);
        }
        return;
    }
    for visit in visits {
        add(visit, &[("list", list), ("span", "day")], table);
    }
    if let Some(first_day) =
        visits.iter().map(|visit| visit.day).min().filter(|_| table.has("span"))
    {
        let labels = &[("list", list), ("span", "month to date")];
        for day in first_day..scene.town.world.days {
            table.add(&Fact { day: Some(day), labels, ..Fact::default() });
        }
    }
}

pub(super) fn combinations(scene: &Scene, diary: &Diary, table: &mut Counter) {
    for list in scene.lists {
        let members = list.members.iter().map(String::as_str);
        let used: Vec<&str> =
            members.filter(|member| sites(diary).any(|site| is_in(site, member))).collect();
        if !used.is_empty() {
            table.add_person(&[("combination", &format!("{}: {}", list.name, used.join(" + ")))]);
        }
    }
    if !diary.site_visits.is_empty() {
        table.add_person(&[("combination", ANY)]);
    }
}

pub(super) fn places_by_sites(scene: &Scene, diary: &Diary, table: &mut Counter) {
    if diary.stays.is_empty() || diary.site_visits.is_empty() {
        return;
    }
    let places = scene.places_of(diary).into_iter().map(|zones| [&*zones.district, &*zones.lad]);
    for [district, lad] in places.chain([[ANY; 2]]) {
        let used = sites(diary).map(|site| [&*site.domain, &*site.category]);
        for [site, category] in used.chain([[ANY; 2]]) {
            table.add_person(&[
                ("present_in", district),
                ("present_lad", lad),
                ("site", site),
                ("category", category),
            ]);
        }
    }
}

fn add(visit: &SiteVisit, labels: &[(&'static str, &str)], table: &mut Counter) {
    let minutes = f64::from(visit.seconds_used) / 60.0;
    let sums = &[("rows", 1.0), ("minutes", minutes)];
    table.add(&Fact { day: Some(visit.day), hour: Some(visit.hour), labels, sums });
}

/// The different sites of a person.
fn sites(diary: &Diary) -> impl Iterator<Item = &'static Site> {
    diary.site_visits.chunk_by(|one, next| one.site == next.site).map(|visits| site_of(&visits[0]))
}

fn site_of(visit: &SiteVisit) -> &'static Site {
    &SiteList::built_in().sites[usize::from(visit.site)]
}

/// Whether a member of a list is this site, or its category.
fn is_in(site: &Site, member: &str) -> bool {
    site.domain == member || site.category == member
}
