//! Caps hold for each stratum and for any twelve months.

use ledger::{ChargeRequest, Ledger, Limits, Rules};
use privacy::Budget;

use super::fixture::{AT, budget, place, request, within};

fn pays(ledger: &mut Ledger, request: ChargeRequest) -> bool {
    ledger.charge(request, AT).is_ok()
}

#[test]
fn a_stratum_spends_its_own_caps_and_leaves_those_of_others() {
    let place = place();
    let mut ledger = place.open();
    assert!(pays(&mut ledger, request(0, budget("0.02", "0"))));
    assert!(pays(&mut ledger, within(("one", &["LS"]), "0.03")));
    assert!(!pays(&mut ledger, within(("one", &["LS", "M"]), "0.000000001")));
    assert!(!pays(&mut ledger, request(0, budget("0.000000001", "0"))));
    assert!(!pays(&mut ledger, within(("one", &[]), "0.000000001")), "no stratum means everybody");
    // Whoever lived in Leeds may live in Manchester by the next customer record.
    assert!(!pays(&mut ledger, within(("two", &["M"]), "0.000000001")));
    assert!(pays(&mut ledger, within(("one", &["M", "OL"]), "0.03")));
    drop(ledger);
    let history = place.history();
    assert_eq!(history.spent("2026-10"), budget("0.05", "0"));
    let untouched = within(("one", &["AB"]), "0").strata;
    assert_eq!(
        history.accountant("2026-10", Budget::MAX, untouched.as_ref()).spent(),
        budget("0.02", "0")
    );
    let payers: Vec<String> = history.charges().iter().map(|it| it.charge.paid_by()).collect();
    assert_eq!(payers, ["everybody", "residents of LS", "residents of M, OL"]);
}

fn policy(hash: &str, year: Option<&str>) -> Rules {
    let (rho, delta) = ("0.05".to_owned(), "1e-10".to_owned());
    let limits = Limits {
        floor: 50,
        cap_rho: rho.clone(),
        cap_delta: delta.clone(),
        reserve_rho: rho,
        reserve_delta: delta,
        approved: false,
        caps_year: year.map(|it| [it.to_owned(), "1e-9".to_owned()]),
        evidence: false,
        links_months: false,
    };
    Rules { hash: hash.to_owned(), limits, changes: Vec::new(), by: "test".to_owned() }
}

#[test]
fn no_twelve_months_pass_the_yearly_caps_in_whatever_order_they_are_charged() {
    let place = place();
    let mut ledger = place.open();
    ledger.adopt(policy("a", Some("0.1")), AT).unwrap();
    let mut charge = |period: &str, rho: &str| {
        pays(
            &mut ledger,
            ChargeRequest { period: period.to_owned(), ..request(0, budget(rho, "0")) },
        )
    };
    assert!(charge("2026-10", "0.05") && charge("2027-03", "0.05"));
    for (period, is_free) in [
        ("2026-04", false),
        ("2026-12", false),
        ("2027-09", false),
        ("2026-03", true),
        ("2027-10", true),
    ] {
        assert_eq!(charge(period, "0.01"), is_free, "{period}");
    }
    let missing = |year| ledger.history().decisions().missing("b", &policy("b", year).limits);
    assert_eq!([None, Some("0.2"), Some("0.09")].map(missing), [1, 1, 0]);
}
