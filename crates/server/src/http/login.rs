//! Authenticates callers by Basic or Bearer credentials, as in the other protocols.

use std::convert::Infallible;

use access::Act;
use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use axum::http::{HeaderMap, header};
use engine::run::of_access;
use query::Database;
use utoipa::Modify;
use utoipa::openapi::OpenApi;
use utoipa::openapi::security::{Http, HttpAuthScheme, SecurityScheme};

use super::answer::Problem;
use crate::catalog::flag;
use crate::limits::places::Visitor;
use crate::service::{Asker, Call, Login, Service, month};

/// The two ways to log in, as they are described.
pub struct Schemes;

impl Modify for Schemes {
    fn modify(&self, description: &mut OpenApi) {
        let components = description.components.get_or_insert_default();
        for (name, scheme) in
            [("password", HttpAuthScheme::Basic), ("token", HttpAuthScheme::Bearer)]
        {
            components.add_security_scheme(name, SecurityScheme::Http(Http::new(scheme)));
        }
    }
}

/// The caller that a request names, and the connection that it came over.
pub struct Caller {
    headers: HeaderMap,
    connection: Option<Visitor>,
}

impl<S: Sync> FromRequestParts<S> for Caller {
    type Rejection = Infallible;

    fn from_request_parts(
        parts: &mut Parts,
        _: &S,
    ) -> impl Future<Output = Result<Self, Infallible>> {
        let connection = parts.extensions.get::<Visitor>().cloned();
        std::future::ready(Ok(Self { headers: parts.headers.clone(), connection }))
    }
}

/// The options of a statement in a request; headers supply those that the request omits.
#[derive(Clone, Copy, Debug, Default)]
pub struct Said<'request> {
    /// `figures`, `quorate` or `protected`.
    pub database: Option<&'request str>,
    /// What the numbers are for.
    pub purpose: Option<&'request str>,
    /// Whether questions are measured again.
    pub fresh: Option<bool>,
    /// Whether intervals are added to numbers without an explicit request; true by default.
    pub intervals: Option<bool>,
    /// Whether bounds are ranges.
    pub ranges: Option<bool>,
    /// Whether numbers are of the population.
    pub weighted: Option<bool>,
    /// The requested accuracy.
    pub within: Option<&'request str>,
}

/// The headers that say how a statement is asked.
const HEADERS: [&str; 8] = [
    "quorate-database",
    "quorate-purpose",
    "quorate-within",
    "quorate-fresh",
    "quorate-intervals",
    "quorate-ranges",
    "quorate-weighted",
    "quorate-period",
];

impl Caller {
    /// The caller with the month that the request or else a header names.
    ///
    /// # Errors
    /// A value that is no month.
    pub(crate) fn call(&self, asker: Asker, period: Option<&str>) -> Result<Call, Problem> {
        let header = self
            .headers
            .get("quorate-period")
            .map(|value| String::from_utf8_lossy(value.as_bytes()));
        Ok(Call { asker, period: month(period.or(header.as_deref()).unwrap_or_default())? })
    }

    /// The caller, database, purpose and options of a request.
    ///
    /// # Errors
    /// An unknown database or header, or an invalid value.
    pub fn asker(
        &self,
        login: Login,
        Said { database, purpose, fresh, intervals, ranges, weighted, within }: Said<'_>,
    ) -> Result<Asker, Problem> {
        // Ignoring a header could change the price.
        let ours = self.headers.iter().filter(|it| it.0.as_str().starts_with("quorate-"));
        for (name, value) in ours {
            if !HEADERS.contains(&name.as_str()) || str::from_utf8(value.as_bytes()).is_err() {
                return Err(Problem::no_header(name.as_str(), &HEADERS));
            }
        }
        let header = |name: &str| str::from_utf8(self.headers.get(name)?.as_bytes()).ok();
        let database =
            Database::named(database.or_else(|| header("quorate-database")).unwrap_or_default());
        let database = database.ok_or_else(|| {
            Problem::not_found(&format!(
                "there is no such database; there are {}",
                Database::names()
            ))
        })?;
        let purpose = purpose.or_else(|| header("quorate-purpose")).unwrap_or_default().to_owned();
        let is_on = |own: Option<bool>, name: &str, first: bool| {
            let said = || header(name).map(|it| flag(it).ok_or_else(Problem::no_flag)).transpose();
            own.map_or_else(said, |it| Ok(Some(it))).map(|it| it.unwrap_or(first))
        };
        let fresh = is_on(fresh, "quorate-fresh", false)?;
        let intervals = is_on(intervals, "quorate-intervals", true)?;
        let ranges = is_on(ranges, "quorate-ranges", false)?;
        let weighted = is_on(weighted, "quorate-weighted", false)?;
        let within = within.or_else(|| header("quorate-within")).filter(|it| !it.is_empty());
        let within = within.map(str::parse).transpose()?;
        Ok(Asker { fresh, intervals, ranges, weighted, within, ..login.asker(database, purpose) })
    }
}

/// Authenticates anybody.
///
/// # Errors
/// No valid login.
pub async fn login(service: &'static Service, caller: &Caller) -> Result<Login, Problem> {
    let header = caller.headers.get(header::AUTHORIZATION).and_then(|it| it.to_str().ok());
    let from = caller.connection.as_ref().ok_or_else(Problem::nobody)?;
    Ok(service.by_header(from, header.unwrap_or_default()).await?)
}

/// Authenticates a user who may run statements.
///
/// # Errors
/// No valid login, or a role that may not read.
pub async fn partner(service: &'static Service, caller: &Caller) -> Result<Login, Problem> {
    let login = login(service, caller).await?;
    login.user.role.check(Act::Released).map_err(of_access)?;
    Ok(login)
}

/// Authenticates a member of the operator's staff.
///
/// # Errors
/// No valid login, or a role that may not monitor the service.
pub async fn operator(service: &'static Service, caller: &Caller) -> Result<(), Problem> {
    let login = login(service, caller).await?;
    Ok(login.user.role.check(Act::Health).map_err(of_access)?)
}
