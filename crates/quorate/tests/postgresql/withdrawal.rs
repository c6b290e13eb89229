//! A withdrawn release is in no table of the mirror or of a user's own PostgreSQL.

use std::io::Write;
use std::path::Path;
use std::process::{Command, Stdio};

use tokio::runtime::Runtime;

use super::mirror::{owned, succeeds};
use super::{PASSWORD, Postgres, Serving, add_user, operator, program};

pub fn withdraw(data: &Path, release: &str) {
    let mut command = Command::new(program());
    command.args(["release", "withdraw", release, "--by", "olga", "--reason", "wrong homes"]);
    let mut running =
        command.current_dir(data).stdin(Stdio::piped()).stdout(Stdio::null()).spawn().unwrap();
    running.stdin.take().unwrap().write_all(PASSWORD.as_bytes()).unwrap();
    assert!(running.wait().unwrap().success());
}

/// The tables of the mirror that have rows, whatever their kind.
fn filled(database: &Postgres) -> Vec<String> {
    let each = "SELECT string_agg(format('(SELECT %L FROM %1$s LIMIT 1)', schemaname || '.' || tablename), ' UNION ') \
                FROM pg_tables WHERE schemaname LIKE 'released%'";
    database.ask(&format!("{} ORDER BY 1", database.ask(each))).lines().map(str::to_owned).collect()
}

#[test]
fn a_withdrawal_empties_every_table_of_its_release_and_no_other() {
    let Some(database) = Postgres::start() else { return };
    let (operator, runtime) = (operator(), Runtime::new().unwrap());
    let data = operator.path().join("demo/data");
    add_user(&data, "olga", &["officer"]);
    succeeds(&data, &["mirror", &owned(&database, &data)]);
    let mut expected = filled(&database);
    assert!(expected.iter().any(|it| it.starts_with("released_uni_leeds.residents__")));

    let serving = Serving::start(&data, database.programs.clone(), true);
    serving.until_ready("olga");
    let address = format!(
        "host=127.0.0.1 port={} dbname=quorate user=olga password='{PASSWORD}'",
        serving.port
    );
    let session = runtime.block_on(server::mirror::connect(&address)).unwrap();
    let reads = |sql| runtime.block_on(session.batch_execute(sql)).is_ok();
    assert!(reads("BEGIN; DECLARE early CURSOR FOR TABLE residents; FETCH early"));

    for product in ["residents", "web_audience"] {
        withdraw(
            &data,
            &database.ask(&format!("SELECT DISTINCT release FROM released.{product}_all")),
        );
        assert!(!reads("FETCH early"));
        let told = serving.ask("olga", &format!("TABLE {product}"));
        assert!(told.contains("42P01") && told.contains("wrong homes"), "{told}");
        expected.retain(|table| !table.contains(&format!(".{product}")));
        assert_eq!(filled(&database), expected);
    }
    assert!(!expected.is_empty());
}
