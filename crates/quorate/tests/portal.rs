//! The portal of the program itself, over HTTP: roles, agreements, sessions, forged forms, escaping, freezes.
//!
//! `cargo xtask browser` tests the same pages in Chromium.

#![expect(clippy::unwrap_used, reason = "a test may fail and say why")]

#[path = "portal/answers.rs"]
mod answers;
#[path = "portal/audience.rs"]
mod audience;
#[path = "portal/demo.rs"]
mod demo;
#[path = "portal/event_briefs.rs"]
mod event_briefs;
#[path = "portal/explorer.rs"]
mod explorer;
#[path = "portal/links.rs"]
mod links;
#[path = "portal/one_number.rs"]
mod one_number;
#[path = "portal/resale.rs"]
mod resale;
#[path = "portal/served.rs"]
mod served;
#[path = "portal/visitors.rs"]
mod visitors;

use std::collections::BTreeMap;

use served::{MARKUP, PASSWORD, Served, encoded};

const QUESTION: &str = "SELECT COUNT(DISTINCT subscriber_id) AS people FROM subscriber";

/// The parts share one server, because it takes seconds to make.
#[test]
fn the_portal_gives_each_visitor_what_the_engine_allows_and_no_more() {
    let served = &Served::new();
    each_role_reaches_its_own_pages(served);
    a_page_shows_the_numbers_of_the_release_file(served);
    answers::a_chart_downloads_its_numbers_and_two_places_share_it(served);
    answers::an_area_becomes_a_zone_only_when_an_officer_approves(served);
    an_agreement_limits_pages_and_downloads(served);
    a_question_is_charged_only_by_the_button_under_its_prices(served);
    a_form_from_elsewhere_changes_nothing(served);
    what_visitors_write_is_never_markup(served);
    resale::a_partner_sells_a_part_of_its_agreement_under_its_own_name(served);
    for user in ["ian", "wes", "eve"] {
        links::every_link_leads_somewhere(
            &mut served.signed_in(user),
            &mut std::collections::BTreeSet::new(),
        );
    }
    a_session_ends_with_its_account(served);
    a_decision_needs_the_password_and_a_freeze_stops_every_page(served);
}

#[test]
fn pages_show_the_population_where_a_release_has_it_and_never_against_customers() {
    let served = &Served::with_census();
    let (mut bea, mut ian) = (served.signed_in("bea"), served.signed_in("ian"));
    let row = |text: &str| {
        let mut rows = csv::Reader::from_reader(text.as_bytes()).into_deserialize();
        let is_wanted = |it: &BTreeMap<String, String>| {
            [&it["present_in"], &it["hour"], &it["day_type"]] == ["HS1", "18", "weekday"]
        };
        rows.by_ref().map(Result::unwrap).find(is_wanted).unwrap()
    };
    let folder = served.data.join("releases").join(named(served, "present_population-2026-11"));
    let [customers, adults] = ["data.csv", "weighted.csv"]
        .map(|it| row(&std::fs::read_to_string(folder.join(it)).unwrap()));
    let [value, lo, hi] = ["", "_lo", "_hi"].map(|end| {
        pages::report::thousands(adults[&format!("average_day_weighted{end}")].parse().unwrap())
    });
    let (of_adults, of_customers) =
        ("estimate the whole adult population", "count adult customers");
    let [place, product] = [
        "/place?code=HS1&view=everybody",
        "/products/present_population?table=district_hour_day_type",
    ];
    for path in [place, product] {
        let page = bea.get(path).body;
        let measured = format!("soft\">{value} <span class=\"hint\">{lo} to {hi}<");
        let has_both = page.contains(&measured) && page.contains("Estimate and likely range");
        assert!(path == place || has_both, "{page}");
        assert_eq!([of_adults, of_customers].map(|it| page.matches(it).count()), [1, 0], "{path}");
        let before = bea.get(&format!("{path}&month=2026-10")).body;
        assert_eq!(
            [of_adults, of_customers].map(|it| before.matches(it).count()),
            [0, 1],
            "{path}"
        );
        let spanish = bea.send(&format!("GET {path}"), "Accept-Language: es\r\n", "").body;
        assert!(spanish.contains("toda la población adulta"), "{path}");
    }
    let page = bea.get(place).body;
    let [shown, low, high] = headline(&page);
    assert!(4 * (shown - value.replace(',', "").parse::<i64>().unwrap()).abs() <= high - low);
    assert!(one_number::every_table_has_the_numbers_of_the_route(served, "bea", place) >= 4);
    assert!(page.contains("Only one of the two months") && !page.contains("id=\"trend\""));

    let rows = "/products/present_population/rows.csv?table=district_hour_day_type";
    let saved = row(&bea.get(rows).body);
    for (column, field) in customers.iter().chain(&adults).filter(|it| it.0 != "weighted_by") {
        let numbers = [saved[column].as_str(), field.as_str()].map(|it| it.parse::<f64>().ok());
        assert_eq!(numbers[0], numbers[1], "{column}");
    }
    let own = ian.get(rows).body;
    assert!(own.contains("people_weighted") && own.lines().count() == 49 && !own.contains("HS1"));
    assert!(!ian.get(product).body.contains("HS1,") && !ian.get(place).body.contains(&value));

    // A headcount stands beside the estimate, under a name that stays text.
    let counts =
        format!("name,what,place,period,count,hour\n{MARKUP},present,HS1,2026-11-02,98765,18\n");
    std::fs::write(served.data.join("counts.csv"), counts).unwrap();
    served.run("counts load counts.csv", "");
    let page = served.signed_in("eve").get("/counts").body;
    assert!(
        page.contains("98,765") && page.contains("tag warm") && !page.contains(MARKUP),
        "{page}"
    );
}

/// The rounded figure that a brief leads with, and the ends of its range.
fn headline(page: &str) -> [i64; 3] {
    let after = |start: &str| page.split_once(start).unwrap().1.split('<').next().unwrap();
    let (low, high) = after("Likely range: <strong>").split_once(" to ").unwrap();
    [after("\"big\">"), low, high].map(|it| it.replace([',', '*'], "").parse().unwrap())
}

fn release(served: &Served, month: &str) -> String {
    named(served, &format!("presence-{month}"))
}

fn named(served: &Served, start: &str) -> String {
    let names = std::fs::read_dir(served.data.join("releases")).unwrap();
    names
        .map(|it| it.unwrap().file_name().into_string().unwrap())
        .find(|it| it.starts_with(start))
        .unwrap()
}

fn questions(served: &Served) -> usize {
    std::fs::read_dir(served.data.join("answers")).map_or(0, Iterator::count)
}

fn each_role_reaches_its_own_pages(served: &Served) {
    let [zip, file] =
        ["", "/data.csv"].map(|it| format!("/files/{}{it}", release(served, "2026-11")));
    let rows = "/products/presence/rows.csv?table=district_hour_day_type";
    let read = [
        "/places",
        "/place?code=HS1",
        "/site?domain=bbc.co.uk",
        "/flows",
        "/products",
        "/products/presence",
        rows,
        &zip,
        &file,
        "/twin",
        "/console",
        "/catalogue",
    ];
    let officer = ["/inbox", "/budget", "/requests", "/policy", "/freeze", "/decide?step=policy"];
    let public =
        ["/sign-in", "/transparency", "/register", "/register/checkpoint", "/object", "/receipt"];
    for (name, statuses) in [
        ("", [200, 303, 303, 303]),
        ("bea", [200, 200, 403, 403]),
        ("ada", [200, 200, 403, 403]),
        ("eve", [200, 403, 403, 200]),
        ("olu", [200, 200, 200, 200]),
    ] {
        let mut browser = if name.is_empty() { served.stranger() } else { served.signed_in(name) };
        for (paths, status) in
            [&public[..], &read, &officer, &["/operations", "/counts"]].into_iter().zip(statuses)
        {
            for path in paths {
                let reply = browser.get(path);
                assert_eq!(reply.status, status, "{name} {path}");
                let policy = reply.header("content-security-policy");
                assert!(
                    policy.starts_with("default-src 'none'") && !policy.contains("unsafe"),
                    "{path}: {policy}"
                );
            }
        }
        if !name.is_empty() {
            let page = browser.get("/docs").body.replace("&#x2f;", "/");
            let menu =
                page.split("<nav class=\"menu\"").nth(1).unwrap().split("</nav>").next().unwrap();
            let entries: Vec<&str> =
                menu.split("href=\"").skip(1).map(|link| link.split('"').next().unwrap()).collect();
            assert!(
                entries.iter().all(|path| browser.get(path).status == 200),
                "{name}: {entries:?}"
            );
            assert_eq!(entries.contains(&"/products"), ["ada", "olu"].contains(&name), "{name}");
        }
        if name != "olu" {
            let frozen = browser.submit("/decide", &[("step", "freeze"), ("reason", "none")]);
            assert_eq!(frozen.status, statuses[2], "{name}");
        }
    }
    assert!(served.stranger().get("/v1/nothing").body.contains("/docs lists the endpoints"));
}

fn a_page_shows_the_numbers_of_the_release_file(served: &Served) {
    let average = |month: &str| -> i64 {
        let file = served.data.join("releases").join(release(served, month)).join("data.csv");
        let text = std::fs::read_to_string(file).unwrap();
        let row = text.lines().find(|it| it.contains(",HS1,18,weekday,")).unwrap();
        let number = |name: &str| -> i64 {
            let column = text.lines().next().unwrap().split(',').position(|key| key == name);
            row.split(',').nth(column.unwrap()).unwrap().parse().unwrap()
        };
        // An average day is held within the people of any day.
        number("average_day").min(number("people"))
    };
    let (now, before, mut bea) = (average("2026-11"), average("2026-10"), served.signed_in("bea"));
    let page = bea.get("/place?code=HS1").body;
    let [shown, low, high] = headline(&page);
    assert!(4 * (shown - now).abs() <= high - low, "{shown} for {now}");
    let rise = 100 * (now - before) / before;
    assert!((rise..=rise + 1).any(|it| page.contains(&format!("<b>{it} % more<"))), "{page}");
    let details = bea.get("/place?code=HS1&view=everybody").body;
    assert!(details.contains("Your releases do not answer: Where do they live?"));
    assert!(page.contains("active phones on an average weekday") && !page.contains("People on an"));
    let mut tom = served.signed_in("tom");
    // The present population hides all its cells, and gives way to the figure that exists.
    let page = tom.get("/place?code=HS1&month=2026-10").body;
    assert!(page.contains(" Active phones (October 2026)") && page.contains("Likely range"));
    for (query, said) in [
        ("hour=3", "Not published"),
        ("day_type=weekend", "Not measured"),
        ("month=2026-12", "This page shows November 2026"),
    ] {
        let page = bea.get(&format!("/place?code=HS1&{query}")).body;
        assert!(page.split("data-live").next().unwrap().contains(said), "{query}");
    }
    assert!(
        bea.send("GET /place?code=HS1", "Accept-Language: es-MX,en\r\n", "")
            .body
            .contains("¿Cuántas a las 18:00?")
    );
}

fn an_agreement_limits_pages_and_downloads(served: &Served) {
    let files = format!("/files/{}", release(served, "2026-11"));
    let (mut ian, mut wes) = (served.signed_in("ian"), served.signed_in("wes"));
    let rows = ian.get("/products/presence/rows.csv?table=district_hour_day_type").body;
    assert!(rows.lines().count() == 49 && rows.lines().skip(1).all(|it| it.contains(",HS9,")));
    for path in ["/place?code=HS9", "/products/presence"] {
        let page = ian.get(path).body;
        assert!(
            page.contains("HS9") && !page.contains("HS1,") && !page.contains("possible numbers"),
            "{path}"
        );
    }
    for browser in [&mut ian, &mut wes] {
        assert!(
            browser
                .get("/place?code=HS1")
                .body
                .contains("No release that you may see has a figure of its people")
        );
        for path in [&files, &format!("{files}/data.csv")] {
            assert!([403, 404].contains(&browser.get(path).status), "{path}");
        }
    }
    let export = |name| format!("{}/{name}", files.replace("/files/", "/exports/"));
    let mut bea = served.signed_in("bea");
    for (name, start) in [("data.xlsx", "PK"), ("data.gpkg", "SQLite format 3"), ("sdmx.zip", "PK")]
    {
        assert!(served.signed_in("ada").get("/place?code=HS1").body.contains(name), "{name}");
        assert!(!bea.get("/place?code=HS1").body.contains(name), "a buyer is shown estimates only");
        assert!(bea.get(&export(name)).body.contains(start), "{name}");
        assert!([&mut ian, &mut wes].iter_mut().all(|it| it.get(&export(name)).status > 400));
    }
    assert_eq!(wes.get("/products/presence").status, 403);
    assert_eq!(wes.get("/products/presence/rows.csv?table=district_hour_day_type").status, 403);
    assert_eq!(served.signed_in("bea").get(&format!("{files}/..%2F..%2Fquorate.toml")).status, 404);
}

fn a_question_is_charged_only_by_the_button_under_its_prices(served: &Served) {
    let (mut ada, mut bea) = (served.signed_in("ada"), served.signed_in("bea"));
    let form = |step| [("sql", QUESTION), ("within", "50"), ("step", step)];
    assert_eq!(ada.get(&format!("/console?step=ask&sql={}", encoded(QUESTION))).status, 200);
    for step in ["", "download"] {
        assert!(ada.submit("/console", &form(step)).body.contains("0.00076832"), "{step}");
    }
    assert_eq!(bea.submit("/console", &form("ask")).status, 403);
    assert_eq!(
        ada.submit("/console", &[&form("ask")[..], &[("purpose", "marketing")]].concat()).status,
        403
    );
    assert_eq!(questions(served), 0);
    assert!(ada.submit("/console", &form("ask")).body.contains("charged rho 0.00076832"));
    assert!(ada.submit("/console", &form("")).body.contains("Free: answered before"));
    assert!(
        ada.submit("/console", &form("download")).body.starts_with("people,people_lo,people_hi\n")
    );
    assert_eq!(questions(served), 1);
}

fn a_form_from_elsewhere_changes_nothing(served: &Served) {
    let mut olu = served.signed_in("olu");
    let (own, other) = (olu.token(), served.signed_in("olu").token());
    for (headers, token) in [
        ("", ""),
        ("", other.as_str()),
        ("Origin: https://example.org\r\n", &own),
        ("Origin: null\r\n", &own),
        ("Sec-Fetch-Site: same-site\r\n", &own),
    ] {
        let reply = olu.post(
            "/decide",
            headers,
            &[("step", "freeze"), ("reason", "forged"), ("token", token)],
        );
        assert_eq!(reply.status, 403, "{headers}");
    }
    assert_eq!(olu.get("/decide?step=freeze&reason=forged").status, 200);
    assert!(!olu.get("/freeze").body.contains("forged"));
    let login = [("name", "bea"), ("password", PASSWORD), ("token", &other)];
    assert_eq!(served.stranger().post("/sign-in", "", &login).status, 403);
    let elsewhere =
        served.stranger().submit("/sign-in", &[login[0], login[1], ("next", "//example.org")]);
    assert_eq!(elsewhere.header("location"), "/");
}

fn what_visitors_write_is_never_markup(served: &Served) {
    let (mut ada, hostile) = (served.signed_in("ada"), format!("\"'></textarea>{MARKUP}"));
    let query = encoded(&hostile);
    for reply in [
        ada.get(&format!("/places?q={query}")),
        ada.get(&format!("/place?code=HS1&vs={query}")),
        ada.get(&format!("/site?domain=bbc.co.uk&vs={query}")),
        ada.submit("/area", &[("name", &hostile), ("shape", &hostile), ("use", "private")]),
        ada.get(&format!("/console?sql={query}")),
        ada.get(&format!("/register?release={query}")),
        ada.get(&format!("/sign-in?name={query}")),
        ada.get(&format!("/products/{query}")),
        ada.submit("/console", &[("sql", &format!("SELECT '{MARKUP}' AS \"{MARKUP}\""))]),
        ada.submit("/console", &[("sql", &format!("SELECT \"{MARKUP}\" FROM subscriber"))]),
        ada.submit("/receipt", &[("receipt", &hostile)]),
    ] {
        assert!(reply.body.contains("&lt;img") && !reply.body.contains("<img"), "{}", reply.body);
    }
}

fn a_session_ends_with_its_account(served: &Served) {
    let mut bea = served.stranger();
    assert_eq!(
        bea.submit("/sign-in", &[("name", "bea"), ("password", "a wrong password")]).status,
        403
    );
    let mut planted = bea.clone();
    let reply = bea.submit("/sign-in", &[("name", "bea"), ("password", PASSWORD)]);
    assert!(reply.header("set-cookie").ends_with("; HttpOnly; SameSite=Lax"));
    assert_eq!((planted.get("/places").status, bea.get("/places").status), (303, 200));
    let mut copied = bea.clone();
    bea.submit("/sign-out", &[]);
    assert_eq!(copied.get("/places").status, 303);
    let (mut wes, mut eve) = (served.signed_in("wes"), served.signed_in("eve"));
    served.run("user disable wes", "");
    served.run("user password eve --password-stdin", "another long password");
    assert_eq!((wes.get("/places").status, eve.get("/operations").status), (303, 303));
    let behind_tls = served.stranger().send("GET /sign-in", "X-Forwarded-Proto: https\r\n", "");
    let cookie = behind_tls.header("set-cookie");
    assert!(cookie.starts_with("__Host-") && cookie.ends_with("; Secure"));
}

fn a_decision_needs_the_password_and_a_freeze_stops_every_page(served: &Served) {
    let (mut olu, mut bea, id) =
        (served.signed_in("olu"), served.signed_in("bea"), release(served, "2026-10"));
    let form =
        |password| [("step", "withdraw"), ("id", &id), ("reason", MARKUP), ("password", password)];
    assert_eq!(olu.submit("/decide", &form("a wrong password")).status, 403);
    assert_eq!(bea.get("/products/presence?month=2026-10").status, 200);
    assert_eq!(olu.submit("/decide", &form(PASSWORD)).status, 303);
    assert_eq!(bea.get("/products/presence?month=2026-10").status, 404);
    for path in ["/places", "/place?code=HS1&month=2026-10"] {
        assert!(bea.get(path).body.contains("<q>&lt;img"), "{path}");
    }
    let unseen = [
        ("step", "agreement"),
        ("id", "council"),
        ("seen", "another file"),
        ("reason", "fine"),
        ("password", PASSWORD),
    ];
    assert_eq!(olu.submit("/decide", &unseen).status, 409);
    assert_eq!(
        olu.submit("/decide", &[("step", "freeze"), ("id", "council"), ("reason", "a drill")])
            .status,
        303
    );
    let files = format!("/files/{}", release(served, "2026-11"));
    for path in ["/places", "/place?code=HS1", "/products/presence", "/twin", "/console", &files] {
        let reply = bea.get(path);
        assert!(reply.status == 403 && reply.body.contains("P14"), "{path}");
    }
    assert_eq!(served.signed_in("ian").get("/place?code=HS9").status, 200);
}
