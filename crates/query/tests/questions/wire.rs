//! The driver that runs a file of statements in process. The files are independent of all drivers.
//!
//! A refusal is the whole text of its error; NULL is `NULL`, an integer has no decimal point, and a real number has
//! three decimals.

use std::sync::mpsc::{Sender, channel};

use arrow::array::{Array, RecordBatch};
use arrow::datatypes::DataType;
use arrow::util::display::{ArrayFormatter, FormatOptions};
use query::QuerySession;
use sqllogictest::{DB, DBOutput, DefaultColumnType};

/// The response to a statement.
type Said = error::Result<DBOutput<DefaultColumnType>>;

/// A connection: statements go to a session that answers one after the other.
#[derive(Clone)]
pub struct Wire {
    statements: Sender<(String, Sender<Said>)>,
}

impl Wire {
    /// Serves `client` from a query session until it is done.
    pub fn to(session: &QuerySession<'_>, client: impl FnOnce(Self) + Send) {
        let (statements, asked) = channel();
        std::thread::scope(|scope| {
            scope.spawn(move || client(Self { statements }));
            for (sql, reply) in asked {
                drop(Sender::<Said>::send(&reply, said(session, &sql)));
            }
        });
    }
}

impl DB for Wire {
    type Error = error::Error;
    type ColumnType = DefaultColumnType;

    fn run(&mut self, sql: &str) -> Said {
        let (reply, said) = channel();
        self.statements.send((sql.to_owned(), reply)).unwrap();
        said.recv().unwrap()
    }

    fn engine_name(&self) -> &'static str {
        "quorate"
    }
}

fn said(session: &QuerySession<'_>, sql: &str) -> Said {
    let answer = session.answer(&session.decide(sql)?)?;
    let types = answer.schema.fields().iter().map(|it| kind(it.data_type())).collect();
    Ok(DBOutput::Rows { types, rows: answer.rows.iter().flat_map(rows).collect() })
}

fn kind(of: &DataType) -> DefaultColumnType {
    match of {
        DataType::Float64 => DefaultColumnType::FloatingPoint,
        it if it.is_integer() => DefaultColumnType::Integer,
        _ => DefaultColumnType::Text,
    }
}

/// The rows of a batch, as text.
pub fn rows(batch: &RecordBatch) -> Vec<Vec<String>> {
    let options = FormatOptions::default().with_null("NULL");
    let columns = batch.columns();
    let columns = columns.iter().map(|it| (it, ArrayFormatter::try_new(it, &options).unwrap()));
    let columns: Vec<_> = columns.collect();
    let value = |row: usize, (array, text): &(&arrow::array::ArrayRef, ArrayFormatter<'_>)| {
        let text = text.value(row).to_string();
        match array.data_type() {
            DataType::Float64 if array.is_valid(row) => {
                format!("{:.3}", text.parse::<f64>().unwrap())
            }
            _ if text.is_empty() => "(empty)".to_owned(),
            _ => text,
        }
    };
    (0..batch.num_rows()).map(|row| columns.iter().map(|it| value(row, it)).collect()).collect()
}
