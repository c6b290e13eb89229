//! Lists of customers and cells that are wrong, late, or in deliveries of their own.

use super::*;

const NO_DAY_IS_MISSED: &str = "skip_days = [\"2026-10-01..2026-12-31\"]";

impl Site {
    fn rewrites(&self, on: &str, file: &str, from: &str, to: &str) {
        let path = self.0.join("incoming").join(on).join(file);
        fs::write(&path, fs::read_to_string(&path).unwrap().replace(from, to)).unwrap();
        site::touch(&path, at(on).0);
    }

    fn removes(&self, on: &str, files: &[&str]) {
        for file in files {
            fs::remove_file(self.0.join("incoming").join(on).join(file)).unwrap();
        }
    }

    fn october(&self) -> vault::Snapshot {
        Vault::open(&self.instance()).unwrap().snapshot("2026-10".parse().unwrap()).unwrap()
    }
}

#[test]
fn a_mass_change_holds_its_delivery_but_not_its_objections_until_the_right_list_comes() {
    let (_root, site) = new(NO_DAY_IS_MISSED);
    site.arrives("10-30", &["10-29"], 0);
    site.arrives("10-31", &["10-30"], 2);
    site.rewrites("10-31", "customers.csv", ",1980,", ",,");
    let report = site.check(Mode::Act, "10-31", 1, &["load done", "load failed", "purge done"]);
    assert!(format!("{:?}", report.steps).contains("--accept-changes REASON --days 2026-10-30 "));
    let held = site.october();
    assert_eq!((held.excluded.len(), held.presence.len()), (2, 1));
    site.night("10-31", 1, &["load failed"]);
    assert_eq!(site.october().id, held.id);
    site.arrives("11-01", &[], 2);
    site.night("11-01", 0, &["load done", "load done"]);
    assert_eq!(site.rows("2026-10-30".parse().unwrap()), 118);
}

#[test]
fn the_first_list_of_a_month_is_held_against_the_month_before() {
    let (_root, site) = new(NO_DAY_IS_MISSED);
    site.arrives("11-01", &["10-31"], 0);
    site.arrives("11-02", &["11-01"], 0);
    site.rewrites("11-02", "customers.csv", ",F,", ",,");
    assert_eq!(site.night("11-02", 1, &["load done", "load failed"]).refused[0].code, "I27");
}

#[test]
fn lists_of_their_own_serve_the_month_before_whichever_delivery_is_first() {
    for events in ["10-31", "11-02"] {
        let (_root, site) = new(NO_DAY_IS_MISSED);
        site.arrives("11-01", &[], 0);
        site.arrives(events, &["10-30"], 0);
        site.removes(events, &["customers.csv", "cells.csv"]);
        site.night("11-02", 0, &["load done", "load done"]);
        assert_eq!(site.rows("2026-10-30".parse().unwrap()), 120);
    }
}

#[test]
fn an_old_delivery_takes_the_objections_of_the_newest_customer_file() {
    let (_root, site) = new(NO_DAY_IS_MISSED);
    for (on, day) in [("10-31", "10-30"), ("11-03", "11-02")] {
        site.arrives(on, &[day], 0);
        site.removes(on, &["opt_out.csv"]);
    }
    let row = "A7,F,1980,BL0 0ZF,2018-03-01,,true,";
    site.rewrites("11-03", "customers.csv", &format!("{row}false"), &format!("{row}true"));
    site.night("11-03", 0, &["load done", "load done"]);
    assert_eq!(site.rows("2026-10-30".parse().unwrap()), 119);
}

#[test]
fn a_release_waits_for_a_day_that_a_corrected_list_cannot_reach() {
    let (root, site) = new(&format!("release_from = \"2026-10\"\n{NO_DAY_IS_MISSED}"));
    site.arrives("11-01", &["10-31"], 0);
    site.rewrites("11-01", "cells.csv", "53.66", "53.56");
    site.night("11-01", 0, &["load done"]);
    let [delivered, archive] = ["incoming/11-01", "archive"].map(|name| root.path().join(name));
    fs::rename(&delivered, &archive).unwrap();
    site.arrives("11-04", &[], 0);
    let status = site.night("11-04", 5, &["load done", "correction waiting", "release waiting"]);
    assert!(status.waiting[0].what.contains("2026-10-31 must be read again"));
    fs::rename(archive, delivered).unwrap();
    site.night("11-05", 0, &["correction done", "release done"]);
}

/// Delivers a day on which all customers have these flags for objection, consent and role.
fn sends_flags(site: &Site, on: &str, day: &str, flags: &str) {
    site.arrives(on, &[day], 0);
    site.rewrites(on, "customers.csv", "false,true,phone", flags);
}

#[test]
fn a_column_of_consents_that_was_reset_waits_until_the_right_one_comes() {
    for next_day in ["10-30", "11-01"] {
        let (_root, site) = new(NO_DAY_IS_MISSED);
        sends_flags(&site, "10-30", "10-29", "false,false,phone");
        site.night("10-30", 0, &["load done"]);
        sends_flags(&site, "11-02", next_day, "false,true,phone");
        let status = run(&site.instance(), &at("11-02"), Mode::Act).unwrap().status.unwrap();
        assert_eq!(status.refused[0].code, "I27", "{next_day}");
        assert!(status.waiting.iter().any(|matter| matter.who == Who::Officer), "{status:?}");
        sends_flags(&site, "11-02", next_day, "false,false,phone");
        assert!(site.night("11-02", 0, &["load done"]).waiting.is_empty());
        assert_eq!(site.rows(format!("2026-{next_day}").parse().unwrap()), 120);
    }
}

#[test]
fn a_column_of_objections_that_was_reset_deletes_nobody_and_costs_no_budget() {
    let (_root, site) = new(&format!("release_from = \"2026-10\"\n{NO_DAY_IS_MISSED}"));
    site.arrives("11-01", &["10-31"], 0);
    site.night("11-01", 0, &["load done"]);
    site.arrives("11-04", &[], 0);
    site.rewrites("11-04", "customers.csv", "false,true,phone", "true,true,phone");
    let report = run(&site.instance(), &at("11-04"), Mode::Act).unwrap();
    assert!(format!("{:?}", report.steps).contains("120 of 120 people newly object"), "{report:?}");
    let stored = site.rows("2026-10-31".parse().unwrap());
    assert_eq!((site.october().excluded.len(), stored, site.charges()), (120, 120, 0));
    let warns_of_deadline = |on: &str| {
        let status = run(&site.instance(), &at(on), Mode::Act).unwrap().status.unwrap();
        status
            .waiting
            .iter()
            .any(|matter| matter.who == Who::Engineer && matter.what.contains("is 2026-12-04"))
    };
    assert_eq!(["11-27", "11-28"].map(warns_of_deadline), [false, true]);
}

#[test]
fn nobody_is_counted_after_a_list_has_come_under_an_unknown_name() {
    let (root, site) = new(NO_DAY_IS_MISSED);
    site.arrives("10-30", &["10-29"], 0);
    site.arrives("10-31", &["10-30"], 3);
    let [list, renamed] =
        ["opt_out.csv", "dnc.csv"].map(|name| root.path().join("incoming/10-31").join(name));
    let counts_after_a_night = || {
        run(&site.instance(), &at("10-31"), Mode::Act).unwrap();
        Vault::open(&site.instance()).unwrap().check_exclusions().is_ok()
    };
    fs::rename(&list, &renamed).unwrap();
    assert!(!counts_after_a_night());
    fs::rename(renamed, list).unwrap();
    assert!(counts_after_a_night());
}

#[test]
fn objections_hold_from_a_delivery_that_is_refused_by_its_names_or_never_completed() {
    for (added, removed) in [("unknown.csv", "cells.csv"), (".unfinished", "_SUCCESS")] {
        let (root, site) = new(NO_DAY_IS_MISSED);
        site.arrives("10-30", &["10-29"], 0);
        site.night("10-30", 0, &["load done"]);
        site.arrives("10-31", &["10-30"], 3);
        site.removes("10-31", &[removed]);
        fs::write(root.path().join("incoming/10-31").join(added), "a\n1\n").unwrap();
        run(&site.instance(), &at("11-01"), Mode::Act).unwrap();
        assert_eq!(
            (site.october().excluded.len(), site.october().presence.len()),
            (3, 1),
            "{added}"
        );
    }
}
