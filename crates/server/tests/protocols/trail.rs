//! The audit log records who logged in and from where, but nothing that anybody typed.

use access::{Event, Happened, Trail};
use serde_json::json;

use super::raw::{basic, request};
use super::serving::{PURPOSE, Serving};
use super::world::Operator;

const ASKED: &str = "SELECT count(DISTINCT subscriber_id) AS n FROM subscriber WHERE gender = 'F'";

fn events(serving: &Serving, happened: Happened) -> Vec<Event> {
    let trail = Trail::of(&serving.operator.instance.root);
    let mut events = trail.read(jiff::Timestamp::MIN).unwrap();
    events.retain(|it| it.happened == happened);
    events
}

#[test]
fn logins_are_noted_on_every_wire_with_their_address_and_charges_with_their_user() {
    let serving = Serving::new();
    serving.block_on(serving.analyst().simple_query(ASKED)).unwrap();
    let mut wrong = serving.config("analyst", "quorate");
    wrong.password("not the password");
    serving.client(&wrong).err().unwrap();
    // A password where the name should be, as it happens.
    serving.client(&serving.config("hunter2-my-secret", "quorate")).err().unwrap();
    for user in ["buyer", "07700900123"] {
        let head = format!("POST /v1/query HTTP/1.1\r\n{}", basic(user));
        request(serving.http, &head, json!({ "sql": "SELECT 1" }).to_string().as_bytes());
    }
    let users = |happened| -> Vec<Option<String>> {
        let events = events(&serving, happened);
        assert!(events.iter().all(|it| it.from.is_some_and(|it| it.is_loopback())), "{events:?}");
        events.into_iter().map(|it| it.user).collect()
    };
    let name = |it: &str| Some(it.to_owned());
    assert_eq!(users(Happened::LoginAccepted), [name("analyst"), name("buyer")]);
    // Two unknown names within a minute give one line, with a count.
    assert_eq!(users(Happened::LoginRefused), [name("analyst"), None]);
    let charged = events(&serving, Happened::Charged);
    assert_eq!(charged.len(), 1);
    assert_eq!(charged[0].user, name("analyst"));
    assert!(charged[0].what.as_ref().unwrap().starts_with("question-2026-10-c"), "{charged:?}");
    let folder = serving.operator.instance.root.join("trail");
    for entry in std::fs::read_dir(folder).unwrap() {
        let text = std::fs::read_to_string(entry.unwrap().path()).unwrap();
        for typed in ["hunter2", "07700900123", "gender", "horse"] {
            assert!(!text.contains(typed), "{text}");
        }
    }
}

#[test]
fn a_service_is_ready_only_while_everything_opens_that_answers_are_made_from() {
    // A successful check is cached for two seconds, so each check uses a new server.
    let parts =
        [("mapping", 200), ("vault/2026-10", 500), ("ledger", 500), ("ledger/checkpoint", 500)];
    for (part, status) in parts {
        let serving = Serving::new();
        serving.block_on(serving.analyst().simple_query(ASKED)).unwrap();
        let root = &serving.operator.instance.root;
        std::fs::rename(root.join(part), root.join("away")).unwrap();
        assert_eq!(request(serving.http, "GET /readyz HTTP/1.1\r\n", b"").status, status, "{part}");
    }
}

#[test]
fn a_service_is_not_ready_once_an_answer_is_another_than_was_published() {
    let serving = Serving::new();
    serving.block_on(serving.analyst().simple_query(ASKED)).unwrap();
    let answers = std::fs::read_dir(serving.operator.instance.answers_dir()).unwrap();
    let folder = answers.map(|it| it.unwrap().path()).next().unwrap();
    let ready = || serving.operator.run().ready().map_err(|cause| cause.code().as_str());
    let run = serving.operator.run();
    let again = || run.ready().map_err(|cause| cause.code().as_str());
    assert_eq!((ready(), again()), (Ok(()), Ok(())));
    let data = folder.join("data.csv");
    let mut bytes = std::fs::read(&data).unwrap();
    *bytes.last_mut().unwrap() ^= 1;
    std::fs::write(&data, bytes).unwrap();
    assert_eq!((ready(), again()), (Err("F08"), Err("F08")));
}

#[test]
fn an_agreement_that_held_for_a_moment_stands_in_the_trail() {
    let serving = Serving::new();
    // A session of a private PostgreSQL ends with its agreement.
    let reads = || drop(serving.block_on(serving.analyst().simple_query("SELECT 1")).unwrap());
    reads();
    let path = serving.operator.instance.root.join("agreements/partner-1.toml");
    let text = std::fs::read_to_string(&path).unwrap();
    let changed = || events(&serving, Happened::RuleChanged).len();
    let before = changed();
    for text in [text.replace("[\"transport\"]", "[\"transport\", \"health\"]"), text] {
        std::fs::write(&path, text).unwrap();
        reads();
    }
    assert_eq!(changed(), before + 2);
}

#[test]
fn a_file_of_a_release_is_sent_as_it_was_published_or_not_at_all() {
    let operator = Operator::fresh().with_products();
    let released = operator.run().product("residents", "2026-10".parse().unwrap()).unwrap();
    let folder = released.publication.path;
    let serving = Serving::of(operator, None);
    let status = |file: &str| {
        let id = folder.file_name().unwrap().to_str().unwrap();
        let login = basic("analyst");
        let head = format!(
            "GET /v1/releases/{id}/{file} HTTP/1.1\r\n{login}Quorate-Purpose: {PURPOSE}\r\n"
        );
        request(serving.http, &head, b"").status
    };
    std::fs::write(folder.join("extra.txt"), "").unwrap();
    assert_eq!([status("data.csv"), status("extra.txt")], [200, 404]);
    let data = folder.join("data.csv");
    let text = std::fs::read_to_string(&data).unwrap();
    std::fs::write(&data, text.replacen(',', ";", 1)).unwrap();
    assert_eq!([status("data.csv"), status("report.html")], [500, 500]);
}

#[test]
fn no_text_of_a_csv_answer_is_a_formula_and_numbers_stay_numbers() {
    let serving = Serving::new();
    let sql = "SELECT '=HYPERLINK(1)' AS a, '@x' AS b, 'LS1' AS c, -5 AS d, '-5' AS e";
    let head = format!("POST /v1/query HTTP/1.1\r\n{}Accept: text/csv\r\n", basic("analyst"));
    let came = request(serving.http, &head, json!({ "sql": sql }).to_string().as_bytes());
    assert_eq!(String::from_utf8(came.body).unwrap(), "a,b,c,d,e\n'=HYPERLINK(1),'@x,LS1,-5,-5\n");
}
