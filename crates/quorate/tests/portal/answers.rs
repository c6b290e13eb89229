//! The pages that answer a buyer's questions, and the way of a drawn area.

use std::collections::BTreeMap;

use crate::served::{Browser, PASSWORD, Served};

type Row = BTreeMap<String, String>;

fn rows(text: &str) -> Vec<Row> {
    csv::Reader::from_reader(text.as_bytes()).into_deserialize().map(Result::unwrap).collect()
}

pub fn a_chart_downloads_its_numbers_and_two_places_share_it(served: &Served) {
    let mut bea = served.signed_in("bea");
    let released = |row: &Row| {
        let file = served.data.join("releases").join(&row["release"]).join("data.csv");
        let all = rows(&std::fs::read_to_string(file).unwrap());
        let is_same =
            |it: &Row| ["present_in", "hour", "day_type"].iter().all(|key| it[*key] == row[*key]);
        all.into_iter().find(is_same).unwrap()
    };
    for (chart, lines, published) in [("hours", 48, 1), ("trend", 4, 2)] {
        let saved = rows(&bea.get(&format!("/place?code=HS1&vs=hs9+5aa&csv={chart}")).body);
        let numbers: Vec<&Row> = saved.iter().filter(|it| !it["average_day"].is_empty()).collect();
        // HS9 has too few people to be published every time.
        let of_first = numbers.iter().filter(|it| it["present_in"] == "HS1").count();
        assert_eq!((saved.len(), of_first), (lines, published), "{chart}");
        for row in numbers {
            let own = released(row);
            let number = |row: &Row, column: &str| row[column].parse::<f64>().unwrap();
            let [value, low, high] =
                ["average_day", "interval_low", "interval_high"].map(|column| number(row, column));
            let [measured, measured_low, measured_high] =
                ["", "_lo", "_hi"].map(|end| number(&own, &format!("average_day{end}")));
            // One day was loaded, so noise may put its average above the people of any day, to whom it is then held.
            let held = measured.min(number(&own, "people")) / measured;
            let is_near = |shown: f64, right: f64| (shown - held * right).abs() <= 1.0;
            assert!(is_near(value, measured) && is_near(low, measured_low), "{row:?} {own:?}");
            // A release's upper end also allows for clipping, which an estimate has in its range.
            assert!(value < high && high <= measured_high + 1.0, "{row:?}");
        }
    }
    assert_eq!(bea.get("/place?code=HS1&csv=nothing").status, 404);
    assert_eq!(bea.get("/site?domain=unlisted.example").status, 404);

    // An agreement for HS9 gives nothing of HS1, not beside it and not on its map.
    let mut ian = served.signed_in("ian");
    for chart in ["hours", "nearby", "trend"] {
        let saved = rows(&ian.get(&format!("/place?code=HS9&vs=HS1&csv={chart}")).body);
        assert!(!saved.is_empty() && saved.iter().all(|it| it["present_in"] == "HS9"), "{chart}");
    }
}

pub fn an_area_becomes_a_zone_only_when_an_officer_approves(served: &Served) {
    let [mut bea, mut ian, mut olu] = ["bea", "ian", "olu"].map(|it| served.signed_in(it));
    let square = "POLYGON((-6.45 58.18, -6.30 58.18, -6.30 58.25, -6.45 58.25, -6.45 58.18))";
    let send = |browser: &mut Browser<'_>, name, shape, step| {
        browser.submit("/area", &[("name", name), ("shape", shape), ("step", step)])
    };
    let crossed = "POLYGON((-6.45 58.18, -6.30 58.25, -6.30 58.18, -6.45 58.25, -6.45 58.18))";
    for (reply, said) in [
        (send(&mut bea, "Harbour", "", "send"), "There is no area yet"),
        (send(&mut bea, "Harbour", crossed, "send"), "must not cross itself"),
        (send(&mut bea, "Harbour", "{}", "send"), "The outline cannot be used"),
        (send(&mut bea, "../up", square, "send"), "This name is taken or not allowed"),
        (send(&mut ian, "Harbour", square, "send"), "beyond the places of your agreement"),
        (
            bea.submit("/area", &[("name", "Harbour"), ("shape", square), ("use", "shared")]),
            "Choose who",
        ),
    ] {
        assert!(reply.status == 400 && reply.body.contains(said), "{said}");
    }
    // 8.8 km by 7.8 km, with the published figure of its district.
    let preview = send(&mut bea, "Harbour", square, "").body;
    for said in
        ["HS1 2", "<b>68 km²", "The counted area is", "It is private", "Your area lies here"]
    {
        assert!(preview.contains(said), "{said}");
    }
    assert!(olu.get("/areas").body.contains("No area waits"));

    let decide = |olu: &mut Browser<'_>, page: &str, step, password| {
        let id = page.split("name=\"id\" value=\"").nth(1).unwrap().split('"').next().unwrap();
        olu.submit(
            "/areas",
            &[("id", id), ("step", step), ("reason", "too wide"), ("password", password)],
        )
        .status
    };
    assert_eq!(send(&mut bea, "Harbour", square, "send").status, 303);
    assert!(bea.get("/area?request=Harbour").body.contains("HS1 2"));
    assert!(!ian.get("/area?request=Harbour").body.contains("HS1 2"));
    let first = olu.get("/areas").body;
    assert_eq!(decide(&mut olu, &first, "decline", PASSWORD), 303);
    assert!(bea.get("/area").body.contains("<q>too wide</q>"));
    assert_eq!(send(&mut bea, "Harbour", square, "send").status, 303);
    assert!(olu.get("/inbox").body.contains("wait for you: 1"));
    let second = olu.get("/areas").body;
    assert_eq!(
        decide(&mut olu, &first, "approve", PASSWORD),
        409,
        "not the request that was shown"
    );
    assert_eq!(decide(&mut bea, &second, "approve", PASSWORD), 403);
    assert_eq!(decide(&mut olu, &second, "approve", "a wrong password"), 403);
    assert_eq!(bea.get("/place?zone=Harbour").status, 404);

    assert_eq!(decide(&mut olu, &second, "approve", PASSWORD), 303);
    assert!(served.run("zones list", "").contains("Harbour, for council"));
    assert!(bea.get("/places?q=harb").body.contains("zone=Harbour"));
    assert_eq!(bea.get("/place?zone=Harbour").status, 200);
    let waiting = bea.get("/explore?of=Harbour").body;
    for said in ["has no figures yet. The next figures, for", "It would cost about"] {
        assert!(waiting.contains(said), "{said}: {waiting}");
    }
    let mut tom = served.signed_in("tom");
    assert_eq!(tom.get("/place?zone=Harbour").status, 404);
    assert!(
        ["/area", "/places", "/places?q=harb"]
            .iter()
            .all(|it| !tom.get(it).body.contains("Harbour"))
    );
}
