//! What is known about a request before a page sees it: its fields, its language and who is signed in.
//!
//! Guarantee: a request other than GET or HEAD reaches a page only if it comes from a page of this server, and carries
//! a token that was issued for its cookie. Tokens differ on every page, so compression reveals nothing about them.
//! Source: OWASP CSRF Prevention Cheat Sheet (signed double-submit cookie, Fetch Metadata); RFC 6265bis.

mod multipart;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use access::Act;
use axum::Extension;
use axum::body::Body;
use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderValue, Method, StatusCode, header};
use axum::response::Response;
use engine::run::{Partner, Party, Run};
use jiff::Timestamp;
use query::Database;
use server::{Asker, Held, Login, Refused, Visitor};

use crate::page::Refusal;
use crate::texts::Language;
use crate::{Portal, secret};

/// The cookie that identifies a browser, and its session after a sign-in.
pub const SESSION: &str = "quorate-session";

/// The cookie with the language that was chosen.
pub const LANGUAGE: &str = "quorate-language";

/// 8 kB: the largest form of somebody who is not signed in.
const FORM_MOST: usize = 8_000;

/// 10 s: the time in which that form must arrive.
const FORM_TIME: Duration = Duration::from_secs(10);

/// The request, as pages take it from the router.
pub type RequestExtension = Extension<Arc<PageRequest>>;

/// One request of a browser.
pub struct PageRequest {
    pub portal: &'static Portal,
    /// Its connection.
    pub from: Visitor,
    pub headers: HeaderMap,
    /// Its path and query.
    pub address: String,
    pub language: &'static Language,
    /// The value of its session cookie, or a new one.
    pub browser: String,
    /// Who is signed in.
    pub login: Option<Login>,
    /// Its query, or its form.
    fields: BTreeMap<String, String>,
    /// The file that came with its form; empty if there is none.
    pub upload: Vec<u8>,
    /// What its answer takes until it is written.
    memory: Mutex<Vec<Held>>,
}

impl PageRequest {
    /// What the head of a request says; nobody is signed in until it is admitted.
    pub fn new(portal: &'static Portal, parts: &Parts, from: Visitor, browser: String) -> Self {
        let address = parts.uri.path_and_query();
        let mut page_request = Self {
            portal,
            from,
            headers: parts.headers.clone(),
            address: address.map_or("/", |it| it.as_str()).to_owned(),
            language: portal.languages.first(),
            browser,
            login: None,
            upload: Vec::new(),
            memory: Mutex::default(),
            fields: fields(parts.uri.query().unwrap_or_default().as_bytes()),
        };
        let accepted = page_request.header(header::ACCEPT_LANGUAGE.as_str()).split(',');
        let wanted = page_request.cookie(LANGUAGE).into_iter().chain(accepted);
        page_request.language = portal.languages.choose(wanted);
        if let Some(known) = page_request.cookie(SESSION) {
            page_request.browser = known.to_owned();
        }
        page_request
    }

    /// Finds the session, and reads and checks the form.
    ///
    /// # Errors
    /// A refusal of the login, or of a forged form.
    pub async fn admit(&mut self, parts: &Parts, body: Body) -> Result<(), Refusal> {
        let Portal { service, sessions, key, .. } = self.portal;
        if let Some(login) = sessions.login(&self.browser, self.now()) {
            match service.resume(&self.from, &login) {
                Ok(login) => self.login = Some(login),
                Err(Refused::Wrong) => sessions.end(&self.browser),
                Err(cause) => return Err(cause.into()),
            }
        }
        if [Method::GET, Method::HEAD].contains(&parts.method) {
            return Ok(());
        }
        let forged = || Refusal::of(StatusCode::FORBIDDEN, "refusal.form");
        if !server::http::is_own(&parts.headers, &parts.uri) {
            return Err(forged());
        }
        self.fields = if let Some(login) = &self.login {
            let (body, _memory) = service.body(login, body).await?;
            match multipart::boundary(self.header(header::CONTENT_TYPE.as_str())) {
                Some(boundary) => {
                    let form = multipart::read(body, &boundary).await.ok_or_else(forged)?;
                    self.upload = form.file;
                    form.fields
                }
                None => fields(&body),
            }
        } else {
            let read = tokio::time::timeout(FORM_TIME, axum::body::to_bytes(body, FORM_MOST));
            fields(&read.await.ok().and_then(Result::ok).ok_or_else(forged)?)
        };
        let (salt, code) = self.field("token").split_once('.').ok_or_else(forged)?;
        if key.verify(&["form", &self.browser, salt], code) { Ok(()) } else { Err(forged()) }
    }

    /// Some of the user's memory, until the result is dropped.
    ///
    /// # Errors
    /// `F15` if it is more than the user has left.
    pub fn reserve(&self, bytes: usize) -> error::Result<Option<Held>> {
        self.login.as_ref().map(|login| self.portal.service.reserve(login, bytes)).transpose()
    }

    /// The same until the request is answered.
    ///
    /// # Errors
    /// As [`Self::reserve`].
    pub fn reserve_for_answer(&self, bytes: usize) -> error::Result<()> {
        let held = self.reserve(bytes)?;
        self.memory.lock().unwrap_or_else(PoisonError::into_inner).extend(held);
        Ok(())
    }

    /// A new token for the forms of a page.
    ///
    /// # Errors
    /// A fault when there are no random bytes.
    pub fn token(&self) -> error::Result<String> {
        let salt = secret::random()?;
        Ok(format!("{salt}.{}", self.portal.key.derive(&["form", &self.browser, &salt])))
    }

    pub fn now(&self) -> Timestamp {
        self.portal.service.run().clock.now()
    }

    /// The operator's local day.
    pub fn today(&self) -> jiff::civil::Date {
        self.portal.service.run().instance.zone().to_datetime(self.now()).date()
    }

    /// The agreement of the user's partner as it is written, whether or not it holds.
    pub fn agreement(&self) -> Option<access::Agreement> {
        self.portal.service.agreement(&self.login.as_ref()?.user)
    }

    /// The value of a field; empty if there is none.
    pub fn field(&self, name: &str) -> &str {
        self.fields.get(name).map_or("", String::as_str)
    }

    /// The name and the value of each field.
    pub fn fields(&self) -> impl Iterator<Item = (&str, &str)> {
        self.fields.iter().map(|(name, value)| (name.as_str(), value.as_str()))
    }

    /// The value of a header; empty if there is none.
    pub fn header(&self, name: &str) -> &str {
        self.headers.get(name).and_then(|it| it.to_str().ok()).unwrap_or_default()
    }

    /// Who is signed in.
    ///
    /// # Errors
    /// A refusal that leads to the sign-in page.
    pub fn login(&self) -> Result<&Login, Refusal> {
        self.login.as_ref().ok_or(Refusal::SignIn)
    }

    /// The user as a reader of released tables.
    ///
    /// # Errors
    /// As [`Self::login`].
    pub fn reader(&self) -> Result<Asker, Refusal> {
        Ok(self.login()?.clone().asker(Database::Released, String::new()))
    }

    /// Does the work of the operator's staff, if the service finds that the user's role may `act`.
    ///
    /// # Errors
    /// The refusal of the service, or any error of `work`.
    pub async fn acting<T: Send + 'static>(
        self: &Arc<Self>,
        act: Act,
        work: impl FnOnce(&Self, &Run<'_>) -> error::Result<T> + Send + 'static,
    ) -> Result<T, Refusal> {
        let page_request = Arc::clone(self);
        let done =
            self.portal.service.acting((self.login()?, act), move |run| work(&page_request, run));
        done.await.map_err(Refusal::for_staff)
    }

    /// Does work that reads no table for the user's partner. The user is told what is wrong with a form, and never which of
    /// the operator's files is.
    ///
    /// # Errors
    /// The refusal of the service, or any error of `work`.
    pub async fn for_partner<T: Send + 'static>(
        self: &Arc<Self>,
        work: impl FnOnce(&Self, &Run<'_>, &Partner) -> error::Result<T> + Send + 'static,
    ) -> Result<T, Refusal> {
        let (page_request, login) = (Arc::clone(self), self.login()?);
        let user = login.user.clone();
        let party = Party {
            role: user.role,
            partner: user.partner,
            purpose: String::new(),
            questions: false,
        };
        let done = self.portal.service.acting((login, Act::Released), move |run| {
            Ok(work(&page_request, run, &Partner::of(run.instance, run.policy, party)?))
        });
        done.await?.map_err(Refusal::for_staff)
    }

    /// Does work that needs no login, within the limits that all such work shares.
    ///
    /// # Errors
    /// Any error of `work`.
    pub async fn publicly<T: Send + 'static>(
        self: &Arc<Self>,
        work: impl FnOnce(&Self, &Run<'_>) -> error::Result<T> + Send + 'static,
    ) -> Result<T, Refusal> {
        let page_request = Arc::clone(self);
        Ok(self.portal.service.publicly(move |run| work(&page_request, run)).await?)
    }

    /// The value of one of our cookies.
    pub fn cookie(&self, name: &str) -> Option<&str> {
        let wanted = format!("{}{name}=", self.cookie_prefix());
        let lines = self.headers.get_all(header::COOKIE).iter().filter_map(|it| it.to_str().ok());
        let mut all = lines.flat_map(|it| it.split(';'));
        all.find_map(|it| it.trim().strip_prefix(&wanted)).filter(|it| !it.is_empty())
    }

    /// Sets one of our cookies until the browser is closed; an empty value removes it.
    pub fn set_cookie(&self, response: &mut Response, name: &str, value: &str) {
        let prefix = self.cookie_prefix();
        let secure = if prefix.is_empty() { "" } else { "; Secure" };
        let removed = if value.is_empty() { "; Max-Age=0" } else { "" };
        let line =
            format!("{prefix}{name}={value}; Path=/; HttpOnly; SameSite=Lax{secure}{removed}");
        if let Ok(line) = HeaderValue::try_from(line) {
            response.headers_mut().append(header::SET_COOKIE, line);
        }
    }

    /// Under TLS, ours or a proxy's, the prefix keeps other hosts of the domain from setting our cookies.
    fn cookie_prefix(&self) -> &'static str {
        let is_encrypted =
            self.portal.options.is_encrypted || self.header("x-forwarded-proto") == "https";
        if is_encrypted { "__Host-" } else { "" }
    }
}

fn fields(text: &[u8]) -> BTreeMap<String, String> {
    form_urlencoded::parse(text).into_owned().collect()
}

/// A path with a query.
pub fn address<'pair>(
    path: &str,
    query: impl IntoIterator<Item = (&'pair str, &'pair str)>,
) -> String {
    let query = form_urlencoded::Serializer::new(String::new()).extend_pairs(query).finish();
    if query.is_empty() { path.to_owned() } else { format!("{path}?{query}") }
}

/// `address` if it is a path on this server, and otherwise the start page.
pub fn local(address: &str) -> &str {
    let is_plain = address.bytes().all(|it| it.is_ascii_graphic() && it != b'\\');
    if is_plain && address.starts_with('/') && !address.starts_with("//") { address } else { "/" }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nobody_is_sent_to_another_host() {
        assert_eq!(local("/place?code=M1&hour=18"), "/place?code=M1&hour=18");
        for other in
            ["", "https://example.org", "//example.org", "/\\example.org", "/\t/example.org"]
        {
            assert_eq!(local(other), "/", "{other}");
        }
    }
}
