//! All that a partner can read. Tables come from the catalogs and pages from their links, so new ones are found too.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::io::{Cursor, Read, Write};
use std::net::TcpStream;

use super::town::Town;
use crate::{PASSWORD, Serving};

/// The contents, by table or address.
pub type Seen = BTreeMap<String, String>;

/// These are the same for everybody, or change the session.
const PUBLIC: [&str; 8] = [
    "/assets",
    "/docs",
    "/language",
    "/object",
    "/receipt",
    "/register",
    "/sign-",
    "/transparency",
];

const SCHEMAS: [&str; 2] = ["released", "estimates"];

/// What precedes the token of a form, which is new on every page.
const TOKEN: &str = "name=\"token\" value=\"";

/// The rows of all tables of a schema as lines of JSON; a table without rows is left out.
pub fn tables(schema: &str, ask: impl Fn(&str) -> String) -> Seen {
    let select = ask(&format!(
        "SELECT string_agg(format('SELECT %L, jsonb_strip_nulls(to_jsonb(t))::text FROM {schema}.%1$I t', table_name), ' UNION ALL ') \
         FROM information_schema.tables WHERE table_schema = '{schema}'"
    ));
    let mut seen = Seen::new();
    if select.is_empty() {
        return seen;
    }
    let rows = ask(&format!("{select} ORDER BY 1, 2"));
    assert!(!rows.contains("ERROR"), "{rows}");
    for (table, row) in rows.lines().filter_map(|line| line.split_once('|')) {
        seen.entry(format!("{schema}.{table}")).or_default().extend([row, "\n"]);
    }
    seen
}

pub fn mirrored(town: &Town, partner: &str) -> Seen {
    let schemas = SCHEMAS.map(|schema| format!("{schema}_{partner}"));
    schemas.iter().flat_map(|schema| tables(schema, |sql| town.mirror.ask(sql))).collect()
}

/// A partner's user, signed in to the portal.
pub struct Visitor<'server> {
    serving: &'server Serving,
    pub name: &'static str,
    cookie: String,
}

impl<'server> Visitor<'server> {
    pub fn sign_in(serving: &'server Serving, name: &'static str) -> Self {
        serving.until_ready(name);
        let mut visitor = Self { serving, name, cookie: String::new() };
        let page = visitor.get("/sign-in");
        let token = between(&page, TOKEN, '"').next().unwrap();
        let fields = [("name", name), ("password", PASSWORD), ("token", token)];
        let form = form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).finish();
        assert!(visitor.send("POST /sign-in", &form).starts_with("303"));
        visitor
    }

    /// The status, and then the body.
    pub fn get(&mut self, path: &str) -> String {
        self.send(&format!("GET {path}"), "")
    }

    fn send(&mut self, request: &str, body: &str) -> String {
        let (host, cookie, length) = (&self.serving.http, &self.cookie, body.len());
        let (mut socket, mut reply) = (TcpStream::connect(host).unwrap(), Vec::new());
        let request = format!(
            "{request} HTTP/1.0\r\nHost: {host}\r\nCookie: {cookie}\r\nContent-Length: {length}\r\n\r\n{body}"
        );
        socket.write_all(request.as_bytes()).unwrap();
        socket.read_to_end(&mut reply).unwrap();
        let end = reply.windows(4).position(|bytes| bytes == b"\r\n\r\n").unwrap();
        let (head, body) = (str::from_utf8(&reply[..end]).unwrap(), text_of(&reply[end + 4..]));
        if let Some(cookie) =
            between(head, "set-cookie: ", ';').find(|cookie| cookie.contains("session="))
        {
            cookie.clone_into(&mut self.cookie);
        }
        format!("{} {body}", &head[9..12])
    }

    pub fn everything(&mut self, town: &Town) -> Seen {
        let mut seen = mirrored(town, self.name);
        for schema in SCHEMAS {
            seen.extend(tables(schema, |sql| self.serving.ask(self.name, sql)));
        }
        let mut waiting: VecDeque<String> =
            ["/products", "/flows", "/place?code=LU1", "/place?code=LU3", "/place?code=LU7"]
                .map(str::to_owned)
                .into();
        // A form chooses the month of a product's page.
        let products = self.get("/products");
        waiting.extend(
            between(&products, "href=\"/products/", '"')
                .map(|product| format!("/products/{product}?month=2026-11")),
        );
        let mut kinds = BTreeSet::new();
        while let Some(path) = waiting.pop_front() {
            let page = self.get(&path);
            assert!(!page.starts_with('5'), "{path}: {page}");
            for link in between(&page, "href=\"", '"') {
                let link = link.replace("&amp;", "&").replace("&#x2f;", "/");
                let link = link.split('#').next().unwrap();
                if link.starts_with('/')
                    && !PUBLIC.iter().any(|public| link.starts_with(public))
                    && kinds.insert(kind_of(link))
                {
                    waiting.push_back(link.to_owned());
                }
            }
            let tokens = between(&page, TOKEN, '"');
            seen.insert(path, tokens.fold(page.clone(), |page, token| page.replace(token, "")));
        }
        seen
    }
}

/// Of an archive or a workbook, each file with its name and checksum, apart from the one with the time of the download.
fn text_of(body: &[u8]) -> String {
    let Ok(mut archive) = zip::ZipArchive::new(Cursor::new(body)) else {
        return String::from_utf8_lossy(body).into_owned();
    };
    let files = (0..archive.len()).map(|number| {
        let file = archive.by_index(number).unwrap();
        format!("{} {}\n", file.name().unwrap(), file.crc32())
    });
    files.filter(|line| !line.starts_with("docProps/core.xml")).collect()
}

/// An address without the fields that only choose a place or a time; one of each kind is followed.
fn kind_of(link: &str) -> String {
    let is_kind = |part: &&str| {
        ["/", "table=", "metric=", "csv=", "workbook=", "slides="]
            .iter()
            .any(|start| part.starts_with(start))
    };
    link.split(['?', '&']).filter(is_kind).collect()
}

fn between<'text>(
    text: &'text str,
    start: &'text str,
    end: char,
) -> impl Iterator<Item = &'text str> {
    text.split(start).skip(1).filter_map(move |rest| rest.split(end).next())
}
