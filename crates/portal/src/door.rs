//! The demo's door: a first page that lets anybody in in each of the roles.
//!
//! Guarantee: it opens only (1) in a portal that was started with a [`Demo`], which no setting or flag of `serve` gives;
//! (2) while the data folder is marked as simulated, and holds no file but those of the simulation; (3) for a browser on
//! this machine that calls the server by a loopback name, so that neither a proxy nor a rebound name reaches it.

use std::collections::BTreeSet;
use std::net::IpAddr;
use std::path::PathBuf;
use std::sync::Arc;

use axum::extract::Request;
use axum::http::uri::Authority;
use axum::middleware::{Next, from_fn};
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::{get, post};
use axum::{Extension, Router};
use engine::run::read_ledger;
use error::{Code, Error, Result};
use jiff::civil::Date;
use serde_json::json;
use vault::Vault;
use vault::instance::Instance;

use crate::page::{Answer, Page, Refusal};
use crate::page_request::{PageRequest, RequestExtension};
use crate::sign_in;

/// The first SIM of every simulation. It is of the test network 001-01, and so nobody's.
const FIRST_SIM: &str = "001010000000000";

/// What the demo's first page shows, and what opens its door.
#[derive(Clone)]
pub struct Demo {
    /// The files that the data folder may hold.
    pub simulated: Simulated,
    /// The password of [`Self::USERS`].
    pub password: String,
    /// A command that reads a released table.
    pub psql: Option<String>,
    /// The page that compares releases with the truth.
    pub page: PathBuf,
    /// The code of the stadium's district.
    pub stadium: String,
    /// The day of the match, and the field that chooses its place in `daily_presence`, such as `present_in=SG5`.
    pub match_day: Option<(Date, String)>,
    /// The zone that was drawn.
    pub zone: Option<String>,
}

impl Demo {
    /// A reseller, its client, and an authority with an event brief: the door lets these in too, and nobody else.
    #[doc(hidden)]
    pub const FURTHER_USERS: [&str; 3] = ["reseller", "town-insight.corner-bakery", "police"];

    /// The accounts that the door lets in.
    pub const USERS: [&str; 5] = ["buyer", "analyst", "authority", "officer", "second-officer"];
}

/// The digests of a simulation's raw files.
#[derive(Clone)]
pub struct Simulated(BTreeSet<String>);

impl Simulated {
    /// From BLAKE3 digests in hexadecimal.
    pub fn new(digests: impl IntoIterator<Item = String>) -> Self {
        Self(digests.into_iter().collect())
    }

    /// Refuses a data folder that may hold anything else.
    ///
    /// # Errors
    /// `I62` in that case; a fault when the vault cannot be read.
    pub fn check(&self, instance: &Instance) -> Result<()> {
        let vault = Vault::open(instance)?;
        let months = &vault.manifest().periods;
        let mut loaded = months.values().flat_map(|it| &it.loaded);
        // Releases and answers outlive a purged month, of whose files no record is left.
        let history = read_ledger(instance)?;
        let is_on_record =
            history.charged().iter().all(|it| months.contains_key(&it.charge.period));
        if instance.config.synthetic && is_on_record && loaded.all(|it| self.0.contains(&it.hash)) {
            return Ok(());
        }
        Err(Error::input(
            Code::I62,
            "the data folder holds files or figures that this demo did not simulate",
        )
        .at(instance.root.display())
        .remedy("use `quorate serve`, which asks for passwords, or choose another --dir"))
    }
}

/// The routes of a portal with a demo.
pub fn routes(demo: &Demo, instance: &Instance) -> Router {
    server::Pages::files(("/demo/truth", &demo.page), &instance.releases_dir())
        .route(
            "/demo",
            get(|Extension(page_request): RequestExtension| async move { page(&page_request) }),
        )
        .route("/demo/enter", post(enter))
        .route_layer(from_fn(
            |Extension(page_request): RequestExtension, request: Request, next: Next| async move {
                if is_open(&page_request).await {
                    next.run(request).await
                } else {
                    Refusal::not_found().into_response()
                }
            },
        ))
}

/// The demo, if there is one and the visitor is on this machine.
pub fn near(page_request: &PageRequest) -> Option<&'static Demo> {
    let is_forwarded = ["forwarded", "x-forwarded-for", "x-forwarded-host", "x-real-ip", "via"]
        .iter()
        .any(|it| page_request.headers.contains_key(*it));
    let is_near =
        is_loopback(page_request.from.address(), page_request.header("host")) && !is_forwarded;
    page_request.portal.demo.as_ref().filter(|_| is_near)
}

fn is_loopback(from: IpAddr, host: &str) -> bool {
    let is_own = |host: Authority| {
        let name = host.host().trim_matches(['[', ']']);
        name == "localhost" || name.parse::<IpAddr>().is_ok_and(|it| it.is_loopback())
    };
    from.is_loopback() && host.parse().is_ok_and(is_own)
}

/// Whether the door opens for a request; files may be loaded while the demo is served.
pub async fn is_open(page_request: &Arc<PageRequest>) -> bool {
    let Some(demo) = near(page_request) else { return false };
    page_request.publicly(|_, run| demo.simulated.check(run.instance)).await.is_ok()
}

/// The number of a simulated customer, and the code that customer care would give for it; none unless the door opens.
pub async fn customer(page_request: &Arc<PageRequest>) -> Option<serde_json::Value> {
    if !is_open(page_request).await {
        return None;
    }
    let code = page_request.portal.service.desk().ok()?.code(FIRST_SIM).ok()?;
    Some(json!({ "number": FIRST_SIM, "code": code }))
}

/// The first page.
pub fn page(page_request: &PageRequest) -> Answer {
    let Demo { psql, stadium, match_day, zone, .. } =
        near(page_request).ok_or_else(Refusal::not_found)?;
    let day = match_day.as_ref().map(|(day, place)| [day.to_string(), place.clone()]);
    // The stadium's masts stand in several districts, so a crowd is counted around its position.
    let venues = page_request.portal.service.run().policy.event_venues();
    let venue = venues
        .first()
        .map_or_else(|| stadium.clone(), |it| format!("{},{}", it.latitude, it.longitude));
    Ok(Page::new(
        "demo.html",
        json!({ "psql": psql, "stadium": stadium, "venue": venue, "day": day, "zone": zone }),
    ))
}

/// Signs in as one of the demo's users; a customer has no account, and is signed out.
async fn enter(Extension(page_request): RequestExtension) -> Answer<Response> {
    if page_request.field("as") == "customer" {
        page_request.portal.sessions.end(&page_request.browser);
        return Ok(Redirect::to("/transparency").into_response());
    }
    let name = Demo::USERS
        .into_iter()
        .chain(Demo::FURTHER_USERS)
        .find(|it| *it == page_request.field("as"));
    let login = page_request
        .portal
        .service
        .by_provider(&page_request.from, name.ok_or_else(Refusal::not_found)?)?;
    sign_in::begin(&page_request, login, page_request.field("next"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_door_is_for_this_machine_under_its_own_name() {
        let (own, other) = (IpAddr::from([127, 0, 0, 1]), IpAddr::from([192, 0, 2, 1]));
        for host in ["127.0.0.1:8080", "localhost:1", "[::1]:80", "localhost"] {
            assert!(is_loopback(own, host) && !is_loopback(other, host), "{host}");
        }
        for host in
            ["", "example.org", "localhost.example.org", "127.0.0.1.example.org:80", "192.0.2.1"]
        {
            assert!(!is_loopback(own, host), "{host}");
        }
    }
}
