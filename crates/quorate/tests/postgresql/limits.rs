//! A session in one's own PostgreSQL has the limits of any other, and ends with what it was begun by.

use std::fs;
use std::path::Path;
use std::time::{Duration, Instant};

use tokio::runtime::Runtime;
use tokio_postgres::{Client, Config, Error, NoTls, SimpleQueryMessage};

use super::{PASSWORD, Serving, add_user, computes, operator, programs, quorate, set_password};

/// What a session ends with, what takes it away, and what gives it back.
type Way = (&'static str, fn(&Path), fn(&Path));

async fn session(serving: &Serving) -> Client {
    let mut config = Config::new();
    config.host("127.0.0.1").port(serving.port.parse().unwrap()).user("ada").password(PASSWORD);
    config.dbname("protected").options("-c quorate.purpose=transport");
    let (client, connection) = config.connect(NoTls).await.unwrap();
    tokio::spawn(connection);
    client
}

/// The state and the words of an error, and whether the session ends with it.
fn said(reply: Result<Vec<SimpleQueryMessage>, Error>) -> (String, String, String) {
    let reply = reply.unwrap_err();
    let reply = reply.as_db_error().unwrap();
    let words = format!("{} {}", reply.message(), reply.detail().unwrap_or_default());
    (reply.severity().to_owned(), reply.code().code().to_owned(), words)
}

fn agree(data: &Path, from: &str, to: &str) {
    let agreement = data.join("agreements/uni-leeds.toml");
    let text = fs::read_to_string(&agreement).unwrap();
    assert!(text.contains(from), "{text}");
    fs::write(&agreement, text.replace(from, to)).unwrap();
}

#[test]
fn a_session_in_ones_own_postgresql_has_the_limits_of_any() {
    let Some(programs) = programs() else { return };
    let operator = operator();
    let data = operator.path().join("demo/data");
    agree(&data, "questions = false", "questions = true");
    agree(&data, "share = \"0\"", "share = \"1\"");
    agree(&data, "\"SG\"", "");
    add_user(&data, "ada", &["analyst", "--partner", "uni-leeds"]);
    let serving = Serving::start(&data, programs, true);
    serving.until_ready("ada");
    let runtime = Runtime::new().unwrap();
    for (sql, state) in [
        (format!("SELECT length('{}')", "x".repeat(1_000_000)), "54000"),
        (format!("SELECT {} 1", "/**/".repeat(1_001)), "54001"),
    ] {
        let reply = runtime.block_on(async { session(&serving).await.simple_query(&sql).await });
        let (severity, code, words) = said(reply);
        assert_eq!((severity.as_str(), code.as_str()), ("FATAL", state), "{words}");
    }
    // Whoever cancels hears it, and asks on in the same session.
    let open = runtime.block_on(session(&serving));
    let cancel = open.cancel_token();
    let cancels = std::thread::spawn(move || {
        let begun = Instant::now();
        while !computes("postgres: ada protected") {
            assert!(begun.elapsed() < Duration::from_mins(1));
            std::thread::yield_now();
        }
        Runtime::new().unwrap().block_on(cancel.cancel_query(NoTls)).unwrap();
    });
    let reply = said(runtime.block_on(open.simple_query("SELECT pg_sleep(1000)")));
    assert_eq!((reply.0.as_str(), reply.1.as_str()), ("ERROR", "57014"), "{reply:?}");
    cancels.join().unwrap();
    runtime.block_on(open.simple_query("SELECT 1")).unwrap();
    // What is taken away is away with the next statement, a question about people or any other.
    let ways: [Way; 3] = [
        (
            "A08",
            |data| set_password(data, "ada", "another horse battery"),
            |data| set_password(data, "ada", PASSWORD),
        ),
        (
            "A07",
            |data| agree(data, "questions = true", "questions = false"),
            |data| agree(data, "questions = false", "questions = true"),
        ),
        (
            "A07",
            |data| agree(data, "expires = 2999", "expires = 2020"),
            |data| agree(data, "expires = 2020", "expires = 2999"),
        ),
    ];
    for (at, (code, take, give)) in ways.into_iter().enumerate() {
        for sql in ["SELECT 'still in'", "SELECT COUNT(DISTINCT subscriber_id) FROM visit"] {
            let open = runtime.block_on(session(&serving));
            runtime.block_on(open.simple_query("SELECT 'in'")).unwrap();
            take(&data);
            let reply = said(runtime.block_on(open.simple_query(sql)));
            assert!(reply.1 == "42501" && reply.2.contains(code), "{at}, {sql}: {reply:?}");
            give(&data);
        }
    }
    // Who came is noted as on every wire, and nothing that was typed; nobody was charged.
    let reply = quorate(&data, &["trail", "--json"]);
    let reply = String::from_utf8(reply.stdout).unwrap();
    assert!(reply.contains("login_accepted") && !reply.contains("still in"), "{reply}");
    assert!(!reply.contains("question-"), "{reply}");
}
