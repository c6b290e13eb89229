//! No interface lets a role do what its row forbids: not the command line, PostgreSQL's protocol, Flight SQL or HTTP.
//!
//! The rows repeat those of governance §1; agreements change between statements, and answers stay stored.

use access::{Name, Role};
use engine::run::{Partner, Party};
use query::{Database, QuerySession, SnapshotCache};
use serde_json::json;

use super::serving::{PURPOSE, Serving, has_postgresql};
use super::world::Operator;
use super::{flight, http};

const READING: &str = "SELECT COUNT(*) AS n FROM released.residents";
const ASKING: &str =
    "SELECT gender, COUNT(DISTINCT subscriber_id) AS n FROM subscriber GROUP BY gender";

/// A change to the agreement, and whether its partner may still read and ask.
const AGREEMENTS: [(&str, &str, bool, bool); 8] = [
    ("", "", true, true),
    ("questions = true", "questions = false", true, false),
    ("products = [\"residents\", ", "products = [", false, true),
    ("from = \"2026-01\"", "from = \"2026-11\"", false, false),
    ("purposes = [\"transport\"]", "purposes = [\"advertising\"]", false, false),
    ("expires = 2099-12-31", "expires = 2020-12-31", false, false),
    ("share = \"1\"", "share = \"0\"", true, true),
    // A public authority, before two officers approved its agreement.
    ("questions = true", "questions = false\nauthority = true", false, false),
];

const USERS: [(&str, Role, Option<&str>); 5] = [
    ("analyst", Role::Analyst, Some("partner-1")),
    ("buyer", Role::Buyer, Some("partner-1")),
    ("stranger", Role::Analyst, Some("partner-2")),
    ("engineer", Role::Engineer, None),
    ("officer", Role::Officer, None),
];

#[test]
fn no_way_leads_a_role_to_what_its_row_forbids() {
    let serving = Serving::of(Operator::fresh().with_products(), None);
    let (operator, run) = (&serving.operator, serving.operator.run());
    run.product("residents", "2026-10".parse().unwrap()).unwrap();
    let connect = || USERS.map(|it| serving.client(&serving.config(it.0, "protected")).ok());
    let mut clients = connect();
    for (from, to, reads, asks) in AGREEMENTS {
        serving.agree(from, to);
        // A session of a private PostgreSQL ends with its agreement.
        if has_postgresql() {
            clients = connect();
        }
        for ((user, role, partner), client) in USERS.iter().zip(&clients) {
            let may = |sql: &str| match *user {
                "analyst" if sql == ASKING => asks,
                "analyst" | "buyer" => reads && sql == READING,
                "officer" => sql == READING,
                _ => false,
            };
            let by_command = |sql: &str| {
                let partner = partner.map(|it| Name::new(it).unwrap());
                let party =
                    Party { role: *role, partner, purpose: PURPOSE.to_owned(), questions: true };
                let partner = Partner::of(&operator.instance, &operator.policy, party)?;
                let session = QuerySession::open(
                    &run,
                    &SnapshotCache::default(),
                    (Database::Protected, None),
                    partner,
                )?;
                session.answer(&session.decide(sql)?)
            };
            let by_postgresql = |sql: &str| {
                client.as_ref().is_some_and(|it| serving.block_on(it.simple_query(sql)).is_ok())
            };
            let by_http = |sql: &str| {
                let asked = json!({ "sql": sql, "database": "protected", "purpose": PURPOSE });
                http::query(&serving, user, "*/*", &asked).status == 200
            };
            for sql in [READING, ASKING] {
                let answered = [
                    by_command(sql).is_ok(),
                    by_postgresql(sql),
                    by_http(sql),
                    flight::answers(&serving, user, sql),
                ];
                assert_eq!(answered, [may(sql); 4], "{user}: {sql} under `{to}`");
            }
        }
    }
    // A frozen partner gets no answers, not even in open sessions.
    serving.agree("", "");
    let clients = connect();
    let read = clients[0].as_ref().unwrap().simple_query(READING);
    serving.block_on(read).unwrap();
    run.freeze(Some("partner-1"), "an incident").unwrap();
    let asked = json!({ "sql": READING, "database": "quorate", "purpose": PURPOSE });
    for (user, client, answered) in [
        ("analyst", &clients[0], false),
        ("buyer", &clients[1], false),
        ("officer", &clients[4], true),
    ] {
        let read = client.as_ref().unwrap().simple_query(READING);
        assert_eq!(serving.block_on(read).is_ok(), answered, "{user}");
        assert_eq!(http::query(&serving, user, "*/*", &asked).status == 200, answered, "{user}");
        assert_eq!(flight::answers(&serving, user, READING), answered, "{user}");
    }
    let charges = engine::run::read_ledger(&operator.instance).unwrap().charges();
    let of: Vec<&str> = charges.iter().map(|it| it.charge.partner.as_str()).collect();
    assert_eq!(of, ["public", "partner-1"], "whoever was refused was charged nothing");
}
