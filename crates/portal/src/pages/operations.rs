//! The engineer's pages: the state of the instance, its days, loads and quarantine, and the quality of each load.
//!
//! Reports of loads have exact counts of rows; only the operator's own staff see them. Source: interfaces §6.

use std::cmp::Reverse;
use std::fs;
use std::path::PathBuf;

use access::Act;
use axum::Extension;
use axum::extract::Path;
use axum::response::Response;
use engine::status::Status;
use error::{Result, io_error};
use jiff::Timestamp;
use serde_json::{Value, json};
use vault::instance::Instance;

use super::shown::paged;
use crate::page::{Answer, HTML, Page, Refusal, attachment};
use crate::page_request::RequestExtension;

/// The report of a load.
struct Report {
    name: String,
    written: Timestamp,
    path: PathBuf,
}

impl Report {
    /// All reports, the newest first.
    fn all(instance: &Instance) -> Result<Vec<Self>> {
        let folder = instance.reports_dir();
        let listed = match fs::read_dir(&folder) {
            Err(cause) if cause.kind() == std::io::ErrorKind::NotFound => return Ok(Vec::new()),
            listed => listed.map_err(|cause| io_error("list", &folder, &cause))?,
        };
        let report = |entry: fs::DirEntry| {
            let name = entry
                .file_name()
                .to_str()?
                .strip_prefix("ingest-")?
                .strip_suffix(".json")?
                .to_owned();
            let written = entry.metadata().ok()?.modified().ok()?.try_into().ok()?;
            Some(Self { name, written, path: entry.path() })
        };
        let mut all: Vec<Self> = listed.flatten().filter_map(report).collect();
        all.sort_by_key(|it| Reverse(it.written));
        Ok(all)
    }

    fn named(instance: &Instance, name: &str) -> Result<Option<Self>> {
        Ok(Self::all(instance)?.into_iter().find(|it| it.name == name))
    }

    /// Its name and time, and its content if that can be read.
    fn shown(&self) -> Value {
        let content =
            fs::read(&self.path).ok().and_then(|it| serde_json::from_slice::<Value>(&it).ok());
        json!({ "name": self.name, "at": self.written, "report": content })
    }
}

pub async fn show(Extension(page_request): RequestExtension) -> Answer {
    let values = page_request.acting(Act::Health, |page_request, run| {
        let (status, reports) = (Status::read(run)?, Report::all(run.instance)?);
        let due = status.releases.iter().map(|it| (it.product, &it.period, it.standing()));
        let loads = paged(page_request, &reports);
        Ok(json!({
            "due": due.collect::<Vec<_>>(), "status": status,
            "loads": loads.rows.iter().map(Report::shown).collect::<Vec<_>>(), "page": loads.page, "pages": loads.pages,
            "quarantine": (page_request.portal.options.quarantine)(run.instance)?,
        }))
    });
    Ok(Page::new("operations.html", values.await?))
}

pub async fn load(Extension(page_request): RequestExtension, Path(name): Path<String>) -> Answer {
    let report = page_request.acting(Act::Health, move |_, run| {
        Ok(Report::named(run.instance, &name)?.map(|it| it.shown()))
    });
    Ok(Page::new("load.html", report.await?.ok_or_else(Refusal::not_found)?))
}

pub async fn report(
    Extension(page_request): RequestExtension,
    Path(name): Path<String>,
) -> Answer<Response> {
    let file = page_request.acting(Act::Health, move |_, run| {
        let page = Report::named(run.instance, &name)?
            .and_then(|it| fs::read(it.path.with_extension("html")).ok());
        Ok(page.map(|it| attachment(&format!("ingest-{name}.html"), HTML, it)))
    });
    file.await?.ok_or_else(Refusal::not_found)
}
