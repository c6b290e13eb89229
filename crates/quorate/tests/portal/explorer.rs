//! The explorer and saved lists, on a town whose true visitors are known: 1,200 a day from 5 October, and 900 before.

use std::collections::BTreeMap;
use std::io::{Cursor, Read, read_to_string};

use calamine::{DataType, Reader, Xlsx};
use zip::ZipArchive;

use crate::served::{Browser, MARKUP, Served};

type Row = BTreeMap<String, String>;

fn rows(browser: &mut Browser<'_>, query: &str) -> Vec<Row> {
    let file = browser.get(&format!("/explore?{query}&csv=view"));
    assert_eq!(file.status, 200, "{query}");
    csv::Reader::from_reader(&file.bytes[..]).into_deserialize().map(Result::unwrap).collect()
}

fn holds(row: &Row, name: &str, truth: f64) -> bool {
    let [low, high] =
        ["low", "high"].map(|end| row[&format!("{name}_{end}")].parse::<f64>().unwrap());
    (low..=high).contains(&truth)
}

pub fn views_hold_the_truth_and_stay_within_an_agreement(served: &Served) {
    let mut buyer = served.signed_in("all-buyer");
    let days =
        rows(&mut buyer, "measure=daily_visitors&of=HS1&by=weekday&period=2026-W41&against=before");
    assert_eq!(days.len(), 7);
    assert!(
        days.iter().all(|day| holds(day, "range", 1_200.0) && holds(day, "change", 33.3)),
        "{days:?}"
    );
    let level = buyer.get("/explore?measure=visits&of=HS1&by=day&period=2026-W41").body;
    assert!(
        level.contains("data-chart") && !level.contains("class=\"said\""),
        "seven like days are no finding"
    );
    two_groups_differ_as_the_truth_does(&mut buyer);
    let typed_first =
        buyer.get("/explore?measure=visits&by=present_in&of_all=yes&of=HS1%2BHS2").body;
    assert!(buyer.get("/explore").body.contains("name=\"of_all\""));
    assert!(
        !typed_first.contains("value=\"present_in\" selected")
            && !typed_first.contains("other choices")
    );
    assert_eq!(rows(&mut buyer, "measure=visits&of=HS1%2BHS2%3BHS3%2BHS4&by=present_in").len(), 4);
    let weeks = rows(&mut buyer, "measure=visits&of=HS1&by=week&order=smallest");
    assert_eq!(
        weeks.iter().map(|week| &week["week"]).collect::<Vec<_>>(),
        ["2025-10-06", "2026-09-28", "2026-10-05"]
    );
    assert!(
        weeks.iter().zip([600.0, 900.0, 1_200.0]).all(|(week, a_day)| holds(
            week,
            "range",
            7.0 * a_day
        )),
        "{weeks:?}"
    );

    // No table has hours, which the page says, and an agreement for HS9 gives nothing of HS1 in any sum.
    assert!(
        buyer.get("/explore?measure=visits&of=HS1&by=hour").body.contains("other choices: Hour")
    );
    for subjects in ["HS1", "HS1%2BHS9", "Stornoway", "S12000013", ""] {
        let page = served
            .signed_in("isle-buyer")
            .get(&format!("/explore?measure=visits&by=day&of={subjects}"));
        assert!(page.status == 200 && !page.body.contains("data-value"), "{subjects}");
    }
    // Nor does HS9 stand in for a town or an authority beyond that agreement.
    for name in ["Stornoway", "Na+h-Eileanan+Siar"] {
        let page = served.signed_in("isle-buyer").get(&format!("/explore?of={name}")).body;
        assert!(
            page.contains("Nothing that you may see matches") && !page.contains("id=\"view\""),
            "{name}"
        );
    }
    assert_eq!(rows(&mut served.signed_in("late-buyer"), "measure=visits&of=HS1&by=week").len(), 1);
    crate::links::the_explorer_answers_what_it_offers(&mut buyer, "HS1", 40);
}

/// The ends of the range of each difference that a page prints, in per cent.
fn differences(browser: &mut Browser<'_>, query: &str) -> Vec<[f64; 2]> {
    let page = browser.get(&format!("/explore?of=HS1&{query}")).body;
    let table =
        page.split_once("class=\"differences\"").unwrap().1.split_once("</table>").unwrap().0;
    let ends = |result: &str| {
        let range = result.rsplit(['(', ';']).next().unwrap().replace('−', "-");
        let (low, high) = range.trim().split_once(" to ").unwrap();
        [low, high].map(|end| end.parse().unwrap())
    };
    table.rsplit(" %)").skip(1).map(ends).collect()
}

fn two_groups_differ_as_the_truth_does(browser: &mut Browser<'_>) {
    let by_day = "measure=visits&by=day&period=2026-10";
    let ticks = |side: &str, days: &[u8]| -> String {
        days.iter()
            .map(|day| format!("&{side}.row.2026-10-{day:02}=yes"))
            .collect::<Vec<_>>()
            .concat()
    };
    for (first, second, truth) in
        [(&[9][..], &[1, 2, 3][..], 33.3), (&[9], &[6, 7, 8], 0.0), (&[1], &[8], -25.0)]
    {
        let query = format!("{by_day}{}{}", ticks("first", first), ticks("second", second));
        let [[low, high]]: [_; 1] = differences(browser, &query).try_into().unwrap();
        assert!(
            (low..=high).contains(&truth) && (truth == 0.0 || low * high > 0.0),
            "{query}: {low} to {high}"
        );
    }
    // Two cells give what "Compare with" gives.
    let compared = &rows(browser, "measure=visits&of=HS1&period=2026-10-01&against=2026-10-08")[0];
    let ticked =
        differences(browser, &format!("{by_day}{}{}", ticks("first", &[1]), ticks("second", &[8])));
    assert_eq!(
        ticked,
        [["change_low", "change_high"].map(|end| compared[end].parse::<f64>().unwrap())]
    );
}

pub fn a_list_is_its_partners_own_and_becomes_files(served: &Served) {
    let mut buyer = served.signed_in("all-buyer");
    let name = format!("North {MARKUP}");
    let mut save = |name: &str, members: &str, kind| {
        buyer.submit("/lists", &[("name", name), ("members", members), ("kind", kind)])
    };
    assert_eq!(save(&name, "\u{feff}hs1\r\n\r\n\"HS2\"\r\n", "list").status, 303);
    assert_eq!(save("Lewis patch", "HS1, HS2", "territory").status, 303);
    for (name, members, said) in [
        ("HS1", "HS2", "has this name"),
        ("Far", "HS1\nAtlantis9", "Atlantis9"),
        ("Back\u{202e}wards", "HS1", "Give a name"),
        ("Long", &"HS1\n".repeat(201), "more than 200"),
    ] {
        let refused = save(name, members, "list");
        assert!(refused.status == 400 && refused.body.contains(said), "{said}");
    }
    let listed = buyer.get("/lists").body;
    assert!(listed.contains("HS1, HS2") && !listed.contains(MARKUP));
    assert!(!served.signed_in("late-buyer").get("/lists").body.contains("Lewis patch"));

    let [territory]: [Row; 1] =
        rows(&mut buyer, "measure=visits&of=lewis+patch&period=2026-W41").try_into().unwrap();
    assert!(
        territory["territory"] == "HS1+HS2" && holds(&territory, "range", 7.0 * 1_200.0),
        "{territory:?}"
    );
    assert_eq!(
        rows(&mut buyer, &format!("measure=visits&of={}", crate::served::encoded(&name))).len(),
        2
    );
    for (field, ending, start) in
        [("workbook", "xlsx", "PK"), ("slides", "pptx", "PK"), ("pdf", "pdf", "%PDF")]
    {
        let file = buyer.get(&format!("/explore?measure=visits&of=Lewis+patch&by=day&{field}=yes"));
        let saved_as =
            format!("attachment; filename=\"Lewis-patch-Visits-by-date-2026-10.{ending}\"");
        assert!(
            file.header("content-disposition") == saved_as && file.body.starts_with(start),
            "{}",
            file.head
        );
    }
}

pub fn slides_have_their_map_their_data_and_their_method(served: &Served) {
    let mut buyer = served.signed_in("all-buyer");
    let mut deck = |query: &str| {
        let file = buyer.get(&format!("/explore?measure=visits&{query}&slides=yes"));
        ZipArchive::new(Cursor::new(file.bytes)).unwrap()
    };
    let mut by_day = deck("of=HS1&by=day&period=2026-W41");
    let mut data = Vec::new();
    by_day.by_name("ppt/embeddings/data0.xlsx").unwrap().read_to_end(&mut data).unwrap();
    let sheet = Xlsx::new(Cursor::new(data)).unwrap().worksheet_range("Sheet1").unwrap();
    assert_eq!(sheet.height(), 1 + 7);
    for row in sheet.rows().skip(1) {
        let [value, plus, minus] = [1, 2, 3].map(|column| row[column].as_f64().unwrap());
        assert!((value - minus..=value + plus).contains(&1_200.0), "{row:?}");
    }
    let text = |archive: &mut ZipArchive<Cursor<Vec<u8>>>| -> String {
        let parts = 0..archive.len();
        parts.filter_map(|part| read_to_string(archive.by_index(part).unwrap()).ok()).collect()
    };
    let slides = text(&mut by_day);
    assert!(slides.contains("Sheet1!$B$2:$B$8") && slides.contains("They are no random sample"));
    assert!(text(&mut deck("by=present_in&show=map")).contains("<a:custGeom>"));
    let annex = buyer.get("/place?code=HS1&annex=yes").body;
    for heading in
        ["Sample", "Weights", "Definitions", "Checks against independent counts", "Revisions"]
    {
        assert!(annex.contains(&format!("<h2>{heading}</h2>")), "{heading}");
    }
}

pub fn a_name_keeps_its_place_when_another_is_given_it(served: &Served) {
    let mut buyer = served.signed_in("all-buyer");
    let saved = [("name", "Towns"), ("members", "Stornoway"), ("kind", "list")];
    assert_eq!(buyer.submit("/lists", &saved).status, 303);
    let before = rows(&mut buyer, "measure=visits&of=Towns");
    assert!(before[0]["territory"].contains("HS1"), "{before:?}");
    served.run("zones add Stornoway --circle 58.3300,-6.3300,100", "");
    assert_eq!(rows(&mut buyer, "measure=visits&of=Towns"), before);
    assert!(buyer.get("/lists").body.contains("town:Stornoway"));
    let too_long = buyer.get("/explore?of=HS1&period=2025-01-01..2026-10-09").body;
    assert!(too_long.contains("up to 366 days") && !too_long.contains("Try a postcode"));
}
