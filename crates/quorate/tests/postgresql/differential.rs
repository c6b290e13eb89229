//! Both databases of `quorate serve` compared with a PostgreSQL of the test that holds the same released rows: each
//! statement gives the same column names, types, rows and SQLSTATE, to the last digit. Only `double precision` may
//! differ from the 14th digit on: PostgreSQL adds rows in the order of its plan, which depends on its statistics.

use futures::TryStreamExt;
use tokio_postgres::{Client, Config, Error, NoTls, SimpleQueryMessage};

use super::{
    PASSWORD, Postgres, Serving, Statements, add_user, cases, logs, many, operator, quorate,
};

/// What a statement returns, with the SQLSTATE in the place of an error.
#[derive(Debug, PartialEq, Eq)]
struct Outcome {
    /// Names and types, by the extended protocol.
    columns: Result<Vec<(String, String)>, String>,
    /// By the simple protocol.
    rows: Result<Vec<Row>, String>,
}

type Row = Vec<Option<String>>;

impl Outcome {
    /// Whether two outcomes differ at most in the last digits of values of `double precision`.
    fn is_nearly(&self, other: &Self) -> bool {
        let (Ok(columns), Ok(own), Ok(others)) = (&self.columns, &self.rows, &other.rows) else {
            return false;
        };
        let number = |it: &Option<String>| it.as_ref()?.parse::<f64>().ok();
        let is_near = |(at, (own, other)): (usize, (&Option<String>, &Option<String>))| {
            let both = number(own).zip(number(other));
            let both = both.filter(|_| columns.get(at).is_some_and(|it| it.1 == "float8"));
            own == other || both.is_some_and(|it| (it.0 - it.1).abs() < 1e-13 * it.0.abs())
        };
        self.columns == other.columns
            && own.len() == others.len()
            && own.iter().zip(others).all(|it| it.0.iter().zip(it.1).enumerate().all(is_near))
    }
}

/// Rows that depend on the clock, the login or the object ids of an installation are not compared; their columns and errors are.
const OF_THE_INSTALLATION: [&str; 7] =
    ["now()", "current_", "session_user", "pg_catalog", " pg_", "information_schema", "show "];

async fn rows(client: &Client, sql: &str) -> Result<Vec<Row>, Error> {
    if sql.starts_with("COPY") {
        return client
            .copy_out(sql)
            .await?
            .map_ok(|it| vec![Some(format!("{it:?}"))])
            .try_collect()
            .await;
    }
    let row = |it: SimpleQueryMessage| match it {
        SimpleQueryMessage::Row(it) => {
            Some((0..it.len()).map(|at| it.get(at).map(str::to_owned)).collect())
        }
        _ => None,
    };
    Ok(client.simple_query(sql).await?.into_iter().filter_map(row).collect())
}

async fn outcome(client: &Client, sql: &str) -> Outcome {
    let state =
        |it: Error| it.code().ok_or_else(|| format!("{sql}: {it}")).unwrap().code().to_owned();
    // A text of several statements cannot be prepared, and would end its transaction.
    let first = if sql.trim().trim_end_matches(';').contains(';') { "" } else { sql };
    let columns = client.prepare(first).await.map(|it| {
        it.columns().iter().map(|it| (it.name().to_owned(), it.type_().to_string())).collect()
    });
    let lower = sql.to_lowercase().replace("pg_typeof", "");
    let is_compared = !OF_THE_INSTALLATION.iter().any(|it| lower.contains(it));
    let mut rows = rows(client, sql).await.map(|it| if is_compared { it } else { Vec::new() });
    if let (Ok(rows), false) = (&mut rows, lower.contains("order by")) {
        rows.sort();
    }
    Outcome { columns: columns.map_err(state), rows: rows.map_err(state) }
}

pub async fn connect(config: &Config) -> Client {
    let (client, connection) = config.connect(NoTls).await.unwrap();
    tokio::spawn(connection);
    client
}

/// What the comparison found.
#[derive(Default)]
struct Tally {
    statements: usize,
    errors: usize,
    /// Those that differ in the last digits of `double precision` alone.
    rounded: usize,
    differences: Vec<String>,
}

impl Tally {
    /// Sends statements to both servers, in one session each.
    async fn compare(&mut self, (theirs, ours): (&Config, &Config), statements: &[String]) {
        let (theirs, ours) = (connect(theirs).await, connect(ours).await);
        for sql in statements {
            let (theirs, ours) = futures::join!(outcome(&theirs, sql), outcome(&ours, sql));
            self.statements += 1;
            self.errors += usize::from(theirs.rows.is_err());
            if theirs != ours && theirs.is_nearly(&ours) {
                self.rounded += 1;
            } else if theirs != ours {
                let [theirs, ours] = [theirs, ours].map(|it| format!("{it:?}"));
                self.differences
                    .push(format!("{sql}\nPostgreSQL: {theirs:.400}\nhere: {ours:.400}"));
            }
        }
    }
}

/// The sessions of client programs, about a released table, and the statements that once had other answers.
fn recorded() -> Vec<Vec<String>> {
    let ours = |it: &String| {
        let it = it.replace("footfall", "residents").replace("area_code", "district");
        it.replace("'public'", "'released'").replace("\"public\"", "released")
    };
    let mut cases = cases(&["beside-postgresql.sql", "beside-postgresql-2.sql", "pg2.sql"]);
    // No other PostgreSQL has a view of people.
    cases.retain(|it| !it.contains("FROM visit"));
    logs::all().iter().map(|it| it.1.iter().map(ours).collect()).chain([cases]).collect()
}

#[test]
#[expect(clippy::print_stdout, reason = "a long run is reported")]
fn every_statement_has_the_answer_of_a_real_postgresql() {
    let Some(database) = Postgres::start() else { return };
    let operator = operator();
    let data = operator.path().join("demo/data");
    assert!(quorate(&data, &["mirror", &database.address()]).status.success());
    add_user(&data, "olga", &["officer"]);
    let serving = Serving::start(&data, database.programs.clone(), true);
    serving.until_ready("olga");
    let mut theirs: Config = database.address().parse().unwrap();
    theirs.options("-c search_path=released");
    let ours = ["quorate", "protected"].map(|name| {
        let mut config = Config::new();
        config.host("127.0.0.1").port(serving.port.parse().unwrap());
        config.dbname(name).user("olga").password(PASSWORD);
        config
    });
    let mut made = Statements(fastrand::Rng::with_seed(24));
    let fixed = [made.each(), made.refused(), Statements::once_different().collect()].concat();
    let generated: Vec<String> = (0..many()).map(|_| made.next()).collect();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    runtime.block_on(async {
        let mut tally = Tally::default();
        let recorded = recorded();
        for (turn, (ours, half)) in ours.iter().zip(generated.chunks(many().div_ceil(2))).enumerate() {
            // Both databases read released tables alike, so in the sample they take the sessions in turns.
            let sessions = recorded.iter().map(Vec::as_slice).chain([&fixed[..]]);
            let sessions = sessions.skip(testkit::cases(turn, 0)).step_by(testkit::cases(2, 1));
            for session in sessions.chain([half]) {
                tally.compare((&theirs, ours), session).await;
            }
        }
        let Tally { statements, errors, rounded, differences } = tally;
        println!("{statements} statements, {errors} of them errors in PostgreSQL: {} differ", differences.len());
        println!("{rounded} more differ from the 14th digit of a double precision on");
        assert!(differences.is_empty(), "{:.9000}", differences.join("\n\n"));
        // The control: another number and another type are found.
        database.ask("UPDATE released.residents SET people = people + 1; ALTER TABLE released.residents ALTER people_lo TYPE int");
        let changed = ["people", "people_lo"].map(|it| format!("SELECT max({it}) FROM residents"));
        let mut control = Tally::default();
        control.compare((&theirs, &ours[0]), &changed).await;
        assert_eq!(control.differences.len(), 2);
    });
}
