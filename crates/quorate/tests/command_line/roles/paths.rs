//! Every path into the program, with what it needs. A new route, or a new command that acts for somebody, must be added.

use std::collections::BTreeSet;
use std::fs;

use super::model::Need::{
    self, Briefs, Catalog, Constant, File, Files, Form, Health, Held, Never, Nothing, Office,
    Question, Reader, Table, Twin,
};
use super::scene::Scene;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Path {
    pub route: Route,
    pub need: Need,
    /// Whether it may have nothing to show to somebody who is let in.
    pub may_be_absent: bool,
}

/// In each text, `@0` and `@1` stand for the ids of the releases.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Route {
    /// A request with a session of the portal.
    Page(&'static str),
    /// A request with name and password.
    Http(&'static str),
    /// The same, to the endpoints of the care desk.
    Desk(&'static str),
    Sql(Wire, &'static str),
    /// A command that ends in the option that names the user, or the user's partner.
    Command(&'static str),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Wire {
    Command,
    Postgres,
    Flight,
    Http,
    Console,
}

/// The routes of the portal, each with a request for it; `?` marks one that has nothing to show here.
const PAGES: &[(&str, &str, Need)] = &[
    ("/assets/{name}", "?/assets/absent", Constant),
    ("/register/verify.html", "/register/verify.html", Constant),
    ("/docs", "/docs", Nothing),
    ("/docs/", "/docs/", Nothing),
    ("/sign-in", "/sign-in", Nothing),
    ("/transparency", "/transparency", Nothing),
    ("/register", "/register", Nothing),
    ("/register/{*path}", "/register/checkpoint", Nothing),
    ("/object", "/object", Nothing),
    ("/receipt", "/receipt", Nothing),
    ("/places", "/places?q=HS", Reader),
    ("/place", "/place?code=HS1", Reader),
    ("/site", "/site?domain=bbc.co.uk", Reader),
    ("/audience", "/audience", Reader),
    ("/audience/joint", "/audience/joint", Reader),
    ("/map.pmtiles", "?/map.pmtiles", Catalog),
    ("/locate.json", "/locate.json?q=HS1", Catalog),
    ("/flows", "/flows", Reader),
    ("/explore", "/explore?measure=residents&of=HS1", Reader),
    ("/lists", "/lists", Reader),
    ("/definitions", "/definitions", Reader),
    ("/reports", "/reports", Reader),
    ("/area", "/area", Reader),
    ("/areas", "/areas", Office),
    ("/map.json", "/map.json?lon=-6.4&lat=58.2", Constant),
    ("/products", "/products", Reader),
    ("/catalogue", "/catalogue", Reader),
    ("/console", "/console", Form),
    ("/event", "/event", Question),
    ("/twin", "/twin", Twin),
    ("/twin/sample.csv", "?/twin/sample.csv", Twin),
    ("/products/{product}", "/products/residents", Table),
    ("/products/{product}/rows.csv", "/products/residents/rows.csv?table=area", Table),
    ("/files/{release}", "/files/@0", File(0)),
    ("/files/{release}", "/files/@1", File(1)),
    ("/files/{release}/{file}", "/files/@0/report.html", File(0)),
    ("/files/{release}/{file}", "/files/@1/data.csv", File(1)),
    // No agreement here has the licence that an export needs.
    ("/exports/{release}/{file}", "/exports/@1/data.xlsx", Never),
    ("/files/{release}/{file}", "/files/@0/..%2F..%2Fledger%2Fentries.log", Never),
    ("/inbox/{release}", "/inbox/@1", Held),
    ("/inbox", "/inbox", Office),
    ("/evidence", "?/evidence", Office),
    ("/decide", "/decide?step=policy", Office),
    ("/agreements", "/agreements", Office),
    ("/event-briefs", "/event-briefs", Briefs),
    ("/event-briefs/{id}", "?/event-briefs/absent", Briefs),
    // No partner here adds clients; `portal/resale.rs` has one that does.
    ("/clients", "/clients", Never),
    ("/clients/terms", "/clients/terms", Never),
    ("/clients/use", "/clients/use", Never),
    ("/clients/{client}", "/clients/absent", Never),
    ("/brand", "/brand", Never),
    ("/brand/logo", "/brand/logo", Never),
    ("/budget", "/budget", Office),
    ("/requests", "/requests", Office),
    ("/policy", "/policy", Office),
    ("/freeze", "/freeze", Office),
    ("/counts", "/counts", Health),
    ("/operations", "/operations", Health),
    ("/operations/{load}", "/operations/@load", Health),
    ("/operations/{load}/report", "/operations/@load/report", Health),
];

/// Routes that only lead elsewhere, or begin and end a session. Only a demo has the last two (`portal/demo.rs`).
const TURNS: &[&str] =
    &["/", "/language/{code}", "/sign-in/provider", "/sign-out", "/demo", "/demo/enter"];

/// The same of the HTTP interface, which also has `/v1/query`.
const ENDPOINTS: &[(&str, Route, Need)] = &[
    ("/openapi.json", Route::Http("/openapi.json"), Constant),
    ("/healthz", Route::Http("/healthz"), Nothing),
    ("/readyz", Route::Http("/readyz"), Nothing),
    ("/metrics", Route::Http("/metrics"), Health),
    ("/v1/tables", Route::Http("/v1/tables"), Catalog),
    ("/v1/estimate", Route::Http("/v1/estimate?measure=residents&by=place"), Table),
    ("/v1/places", Route::Http("/v1/places?measure=residents"), Table),
    ("/v1/notices", Route::Http("/v1/notices"), Reader),
    ("/v1/releases", Route::Http("/v1/releases"), Files),
    ("/v1/releases/{id}/{file}", Route::Http("/v1/releases/@0/data.csv"), File(0)),
    ("/v1/releases/{id}/{file}", Route::Http("/v1/releases/@1/data.csv.tlog-proof"), File(1)),
    ("/v1/{*unknown}", Route::Http("/v1/releases/@0/../../../vault/manifest.json"), Never),
    ("/v1/objections", Route::Desk("/v1/objections"), Never),
    ("/v1/objection-codes", Route::Desk("/v1/objection-codes"), Never),
];

const STATEMENTS: &[(&str, Need)] = &[
    ("SELECT max(people) AS n FROM released.residents", Table),
    ("SELECT max(residents) AS n FROM estimates.residents", Table),
    ("SELECT max(residents) AS n FROM figures.residents", Table),
    ("SELECT COUNT(DISTINCT subscriber_id) AS n FROM subscriber", Question),
    ("SELECT subscriber_id FROM subscriber", Never),
    ("SELECT * FROM presence", Never),
];

const COMMANDS: &[(&str, Need)] = &[
    ("release review @1 --by", Held),
    ("release export @0 --to @new --licence L --licence-url https://example.org --for", File(0)),
    ("release export @1 --to @new --licence L --licence-url https://example.org --for", File(1)),
];

/// The other commands that act for somebody: statements and decisions, which the model has, and changes of accounts.
const ELSEWHERE: &[&str] = &[
    "query",
    // It acts as `query` does, and passes the gate of `/v1/estimate`.
    "estimate",
    "token add",
    "agreement approve",
    "policy approve",
    "release approve",
    "release publish",
    "release withdraw",
    // It gives the partner nothing; `place/partners.rs` tests who may read what it makes.
    "release run",
    "thaw",
    "exclusions confirm",
    "exclusions reject",
    "officer approve",
    "officer remove",
    "user",
];

pub fn all() -> Vec<Path> {
    let path = |route, need| Path { route, need, may_be_absent: false };
    let pages = PAGES.iter().map(|&(_, request, need)| Path {
        may_be_absent: request.starts_with('?'),
        ..path(Route::Page(request.trim_start_matches('?')), need)
    });
    let wires = [Wire::Command, Wire::Postgres, Wire::Flight, Wire::Http, Wire::Console];
    // Officers approve here, so the command line asks no questions.
    let need = |wire, need| if (wire, need) == (Wire::Command, Question) { Never } else { need };
    let statements = STATEMENTS
        .iter()
        .flat_map(|it| wires.map(|wire| path(Route::Sql(wire, it.0), need(wire, it.1))));
    let endpoints = ENDPOINTS.iter().map(|it| path(it.1, it.2));
    let commands = COMMANDS.iter().map(|it| path(Route::Command(it.0), it.1));
    pages.chain(endpoints).chain(statements).chain(commands).collect()
}

/// Fails for a route or a command of the program that is not in these tables.
pub fn check_complete(scene: &Scene) {
    let known = PAGES.iter().map(|it| it.0).chain(ENDPOINTS.iter().map(|it| it.0));
    let known: BTreeSet<&str> = known.chain(TURNS.iter().copied()).chain(["/v1/query"]).collect();
    let described: serde_json::Value =
        serde_json::from_str(&scene.send("GET /openapi.json", "", "").text).unwrap();
    let mut routes: Vec<String> = described["paths"].as_object().unwrap().keys().cloned().collect();
    let crates = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let portal = crate::contents(&crates.join("portal/src")).into_iter().map(|it| it.1);
    for source in portal.chain([fs::read(crates.join("server/src/http.rs")).unwrap()]) {
        let source = String::from_utf8(source).unwrap();
        let literals = source
            .split(".route(")
            .skip(1)
            .filter_map(|it| it.split_once(',')?.0.split('"').nth(1));
        routes.extend(literals.map(str::to_owned));
    }
    assert!(routes.len() > 40, "{routes:?}");
    routes.retain(|it| !known.contains(it.as_str()));
    assert!(routes.is_empty(), "add these routes to {}: {routes:?}", file!());

    // A line of this script names a command and one of its options.
    let script = scene.command(&["completion", "fish"], "").text;
    let acting = script
        .lines()
        .filter(|line| ["by", "as", "for"].iter().any(|it| line.contains(&format!("\" -l {it} "))));
    let mut commands: BTreeSet<String> = acting
        .map(|line| {
            let after =
                |mark: &str| line.split_once(mark).and_then(|it| it.1.split([';', '"']).next());
            let words = [after("using_subcommand "), after("; and __fish_seen_subcommand_from ")];
            words.into_iter().flatten().collect::<Vec<_>>().join(" ")
        })
        .collect();
    assert!(commands.contains("release publish"), "{commands:?}");
    commands.retain(|own| {
        !ELSEWHERE.iter().any(|it| own.starts_with(it))
            && !COMMANDS.iter().any(|it| it.0.starts_with(own))
    });
    assert!(commands.is_empty(), "add these commands to {}: {commands:?}", file!());
}
