//! A reseller's client on every protocol: it reads its own part of what its seller reads, and only while the seller does.

use std::fs;

use access::{Agreements, ClientUse, Clients, Draft, NewUser, Role};
use engine::run::{Partner, Proposal};
use jiff::civil::date;
use serde_json::json;
use tokio_postgres::SimpleQueryMessage;

use super::raw::PASSWORD;
use super::serving::{PURPOSE, Serving, either};
use super::world::Operator;
use super::{flight, http};

const SELLS: &str = "areas = [\"AB\"]\nadds_clients = true";
const DISTRICTS: &str =
    "SELECT DISTINCT district FROM released.residents WHERE level = 'district' ORDER BY 1";

/// Changes of the seller's agreement that leave it less than its client has.
const LOSSES: [(&str, &str); 7] = [
    ("[periods]", "accreditation = { id = \"A\", expires = 2020-01-01 }\n[periods]"),
    ("[\"AB\"]", "[\"AB11\"]"),
    ("\"residents\", ", ""),
    ("2026-01", "2026-11"),
    ("2099-12-31", "2020-12-31"),
    ("adds_clients = true", ""),
    ("purposes", "broken"),
];

fn terms(place: &str) -> Draft {
    let usual = Draft::new(vec![PURPOSE.to_owned()], "2026-01".to_owned(), date(2098, 1, 1));
    Draft { products: vec!["residents".to_owned()], areas: vec![place.to_owned()], ..usual }
}

/// Whether the shop reads after a change: in a session that was open before it, over HTTP, and over Flight SQL.
fn reads_after(serving: &Serving, change: impl FnOnce()) -> [bool; 3] {
    let open = serving.client(&serving.config("shop", "quorate")).ok();
    let ask =
        || open.as_ref().is_some_and(|it| serving.block_on(it.simple_query(DISTRICTS)).is_ok());
    ask();
    change();
    let by_http = http::query(serving, "shop", "*/*", &json!({ "sql": DISTRICTS })).status == 200;
    [ask(), by_http, flight::answers(serving, "shop", DISTRICTS)]
}

#[test]
fn a_client_reads_no_more_than_its_seller_and_no_longer() {
    let serving = Serving::of(Operator::fresh().with_products(), None);
    let (run, root, accounts) =
        (serving.operator.run(), &serving.operator.instance.root, serving.accounts());
    run.product("residents", "2026-10".parse().unwrap()).unwrap();
    let seller =
        Partner::under(run.policy, &Agreements::of(root).get("partner-1").unwrap()).unwrap();
    let propose = |terms: &Draft| run.propose_client(&seller, "Shop", terms);
    assert_eq!(propose(&terms("AB10")).unwrap_err().code(), "A07", "it may not add clients yet");
    serving.agree("areas = []", SELLS);
    for more in [
        terms("M1"),
        terms("S92000003"),
        Draft { areas: Vec::new(), ..terms("") },
        Draft { products: vec!["trips".to_owned()], ..terms("AB10") },
        Draft { share: Some("0.1".to_owned()), ..terms("AB10") },
        Draft { expires: date(2100, 1, 1), ..terms("AB10") },
    ] {
        assert!(propose(&more).is_err(), "{more:?}");
    }

    let proposal = propose(&terms("AB10")).unwrap();
    let user = NewUser { name: "shop", role: Role::Buyer, partner: Some("partner-1.shop") };
    accounts.add(&user, PASSWORD, jiff::Timestamp::UNIX_EPOCH).unwrap();
    // This policy asks for no approvals, and even the file in its place gives nothing.
    let place = || fs::write(root.join("agreements/partner-1.shop.toml"), &proposal.text).unwrap();
    assert_eq!(reads_after(&serving, place), [false; 3]);
    let officer = accounts.officer("officer", PASSWORD).unwrap();
    run.approve(Proposal::Agreement(&proposal), (&officer, "a shop")).unwrap();
    assert_eq!(reads_after(&serving, || ()), [true; 3]);
    let counted = ClientUse::of(root, &proposal.partner).days().unwrap();
    assert_eq!(counted.iter().map(|it| it.times).sum::<u64>(), 4);

    // Wider terms that wait change nothing.
    propose(&terms("AB")).unwrap();
    let session = serving.client(&serving.config("shop", "quorate")).unwrap();
    let rows = serving.block_on(session.simple_query(DISTRICTS)).unwrap();
    let districts = rows
        .iter()
        .filter_map(|it| if let SimpleQueryMessage::Row(row) = it { row.get(0) } else { None });
    assert_eq!(districts.collect::<Vec<_>>(), ["AB10"]);

    let file = root.join("agreements/partner-1.toml");
    let whole = fs::read_to_string(&file).unwrap();
    // A private PostgreSQL is set up again after each change, which takes a second.
    for (part, less) in LOSSES.into_iter().take(either(LOSSES.len(), 2)) {
        let narrow = || fs::write(&file, whole.replace(part, less)).unwrap();
        assert_eq!(reads_after(&serving, narrow), [false; 3], "{part}");
        fs::write(&file, &whole).unwrap();
    }
    assert_eq!(
        reads_after(&serving, || Clients::of(root).end(&proposal.partner).unwrap()),
        [false; 3]
    );
    run.approve(Proposal::Agreement(&propose(&terms("AB10")).unwrap()), (&officer, "again"))
        .unwrap();
    assert_eq!(reads_after(&serving, || ()), [true; 3]);
    assert_eq!(
        reads_after(&serving, || drop(run.freeze(Some("partner-1"), "an incident").unwrap())),
        [false; 3]
    );
}
