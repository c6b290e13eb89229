//! What each client of a reseller used in each month: pages and statements as the server counts them, downloads from the ledger.

use std::collections::{BTreeMap, BTreeSet};

use access::{Agreement, ClientFiles, ClientUse, Clients, Name, UseKind};
use axum::Extension;
use axum::response::Response;
use engine::run::{Run, of_access};
use error::{Code, Error, Result};
use jiff::Timestamp;
use jiff::civil::Date;
use ledger::Record;
use publication::Period;
use serde::Serialize;

use crate::page::{Answer, CSV, attachment};
use crate::page_request::RequestExtension;

const COLUMNS: [&str; 7] =
    ["month", "client", "title", "active_days", "pages", "statements", "downloads"];

/// One line of a bill; its fields are the [`COLUMNS`].
#[derive(Serialize)]
pub struct MonthlyUse {
    month: String,
    client: String,
    title: String,
    active_days: usize,
    pages: u64,
    statements: u64,
    downloads: u64,
}

/// The months in which these clients used anything, the newest first.
pub fn by_month(run: &Run<'_>, clients: &BTreeMap<Name, ClientFiles>) -> Result<Vec<MonthlyUse>> {
    let (history, zone, mut all) = (run.history()?, run.instance.zone(), Vec::new());
    for (name, files) in clients {
        let counts = ClientUse::of(&run.instance.root, name).days().map_err(of_access)?;
        let downloads = history.entries().iter().filter(
            |entry| matches!(&entry.record, Record::Download(it) if it.partner == name.as_str()),
        );
        let downloads: Vec<Date> = downloads
            .filter_map(|it| Some(zone.to_datetime(it.at.parse::<Timestamp>().ok()?).date()))
            .collect();
        let days: BTreeSet<Date> =
            counts.iter().map(|it| it.day).chain(downloads.iter().copied()).collect();
        for month in days.iter().map(|it| Period::of(*it)).collect::<BTreeSet<_>>() {
            let is_in = |day: &Date| Period::of(*day) == month;
            let times = |kind| {
                counts
                    .iter()
                    .filter(|it| it.kind == kind && is_in(&it.day))
                    .map(|it| it.times)
                    .sum()
            };
            all.push(MonthlyUse {
                month: month.to_string(),
                client: name.to_string(),
                title: files.newest().and_then(Agreement::client_title).unwrap_or_default(),
                active_days: days.iter().filter(|it| is_in(it)).count(),
                pages: times(UseKind::Page),
                statements: times(UseKind::Statement),
                downloads: downloads.iter().map(|it| u64::from(is_in(it))).sum(),
            });
        }
    }
    all.sort_by(|one, other| other.month.cmp(&one.month));
    Ok(all)
}

pub async fn file(Extension(page_request): RequestExtension) -> Answer<Response> {
    let file = page_request.for_partner(|_, run, caller| {
        let clients = Clients::of(&run.instance.root)
            .of_seller(&run.reseller(caller)?.partner)
            .map_err(of_access)?;
        csv(by_month(run, &clients)?).map_err(|cause| Error::fault_from(Code::F20, cause))
    });
    Ok(attachment("use-by-client.csv", CSV, file.await?))
}

fn csv(lines: Vec<MonthlyUse>) -> csv::Result<Vec<u8>> {
    let mut writer = csv::WriterBuilder::new().has_headers(false).from_writer(Vec::new());
    writer.write_record(COLUMNS)?;
    for line in lines {
        writer.serialize(MonthlyUse {
            title: reference::for_sheet(&line.title).into_owned(),
            ..line
        })?;
    }
    Ok(writer.into_inner().map_err(csv::IntoInnerError::into_error)?)
}
