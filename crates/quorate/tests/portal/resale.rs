//! A reseller's pages: its clients, their use, and workbooks under its brand.

use std::io::Cursor;

use calamine::{Data, Reader, Xlsx};

use crate::served::{Browser, MARKUP, Reply, Served, edit};

const LOGO: &[u8] = include_bytes!("../../src/demo/logo.png");
const SHOP: &str = "/clients/town.shop";

pub fn a_partner_sells_a_part_of_its_agreement_under_its_own_name(served: &Served) {
    let (mut seller, mut officer) = (served.signed_in("tom"), served.signed_in("olu"));
    assert_eq!(seller.get("/clients").status, 403);
    for partner in ["town", "isle"] {
        edit(
            &served.data.join(format!("agreements/{partner}.toml")),
            "share =",
            "adds_clients = true\nshare =",
        );
    }
    let mut rival = served.signed_in("ian");
    assert!(propose(&mut rival, "Shop", "HS1").body.contains("does not lie wholly within"));
    assert!(propose(&mut seller, "Shop", "Atlantis").body.contains("is not one of your places"));
    assert_eq!(propose(&mut seller, "Shop", "hs1").header("location"), SHOP);
    assert_eq!(seller.submit(SHOP, &[("step", "password")]).status, 403, "before the approval");
    let other = propose(&mut seller, &format!("=\"{MARKUP}"), "").header("location").to_owned();

    let inbox = officer.get("/inbox").body;
    assert!(
        inbox.contains("Shop is a business.")
            && inbox.contains("It buys from town")
            && !inbox.contains(MARKUP)
    );
    assert_eq!(seller.decide("agreement", "town.shop").status, 403);
    assert_eq!(officer.decide("agreement", "town.shop").status, 303);
    assert_eq!(officer.decide("decline_client", other.trim_start_matches("/clients/")).status, 303);
    assert!(seller.get(&other).body.contains("<q>as checked</q>"));

    let page = seller.submit(SHOP, &[("step", "password")]).body;
    let password = page.split("id=\"password\">").nth(1).unwrap().split('<').next().unwrap();
    let mut client = served.stranger();
    assert_eq!(
        client.submit("/sign-in", &[("name", "town.shop"), ("password", password)]).status,
        303
    );
    for path in ["/clients", SHOP, &other, "/clients/use", "/brand", "/agreements", "/event-briefs"]
    {
        assert_eq!(client.get(path).status, 403, "{path}");
    }
    for step in ["password", "end"] {
        assert_eq!(rival.submit(SHOP, &[("step", step)]).status, 404);
    }

    assert_eq!(brand(&mut client, LOGO).status, 403);
    for wrong in [b"<svg xmlns='http://www.w3.org/2000/svg'/>", &LOGO[..LOGO.len() - 20]] {
        assert_eq!(brand(&mut seller, wrong).status, 400);
    }
    assert_eq!(brand(&mut seller, LOGO).status, 303);
    assert_eq!(client.get("/brand/logo").bytes, LOGO);
    assert_eq!(rival.get("/brand/logo").status, 404);
    let page = client.get("/place?code=HS1&month=2026-10").body;
    assert!(
        page.contains("Prepared by =Isle &amp; Co") && page.contains("Release presence-2026-10"),
        "{page}"
    );
    let cells = workbook(&client.get("/place?code=HS1&month=2026-10&workbook=yes"));
    assert!(cells.contains(&"HS1".into()) && !cells.contains(&"HS9".into()));
    let chart = client.get("/place?code=HS1&month=2026-10&csv=hours").body;
    let published = chart.lines().skip(1).find(|line| !line.contains(",,,")).unwrap();
    let numbers = published.split(',').filter_map(|it| it.parse().ok()).filter(|it| *it >= 50.0);
    let numbers: Vec<Data> = numbers.map(Data::Float).collect();
    assert!(cells.windows(5).any(|it| it == numbers), "{published}: {cells:?}");
    let reports = client.get("/reports?month=2026-10").body;
    assert!(reports.contains("code=HS1&amp;slides=yes") && !reports.contains("HS9"), "{reports}");
    let deck = slides(&client.get("/place?code=HS1&month=2026-10&slides=yes"));
    assert!(
        deck.contains("Prepared by =Isle &amp; Co")
            && deck.contains("Release presence-2026-10")
            && !deck.contains("HS9")
    );
    assert!(deck.contains(&format!("<c:v>{}.0</c:v>", numbers[0])), "{published}");
    let export = format!("/exports/{}/data.xlsx", crate::release(served, "2026-10"));
    workbook(&seller.get(&export));
    assert_eq!(client.get(&export).status, 403, "it has all places");

    let bill = seller.get("/clients/use").body;
    assert!(bill.ends_with(",town.shop,Shop,1,1,0,1\n"), "{bill}");
    assert_eq!(rival.get("/clients/use").body.lines().count(), 1);
    assert_eq!(seller.submit(SHOP, &[("step", "end")]).status, 303);
    for path in ["/place?code=HS1", "/place?code=HS1&slides=yes", "/reports"] {
        assert_eq!(client.get(path).status, 403, "{path}");
    }
    assert_eq!(seller.get("/clients/use").body, bill, "an ended client is still billed");
}

fn propose(seller: &mut Browser<'_>, title: &str, places: &str) -> Reply {
    let fields = [
        ("title", title),
        ("places", places),
        ("kind", "commercial"),
        ("purpose", "transport"),
        ("contact", "a@example.org"),
        ("identification", "none"),
        ("expires", "2098-01-01"),
        ("product.presence", "on"),
    ];
    seller.submit("/clients/terms", &fields)
}

fn brand(seller: &mut Browser<'_>, logo: &[u8]) -> Reply {
    let part = "--cut\r\nContent-Disposition: form-data; name=";
    let start = format!(
        "{part}\"token\"\r\n\r\n{}\r\n{part}\"name\"\r\n\r\n=Isle & Co\r\n{part}\"logo\"; filename=\"a.png\"\r\n\r\n",
        seller.token()
    );
    let body = [start.as_bytes(), logo, b"\r\n--cut--\r\n"].concat();
    seller.send("POST /brand", "Content-Type: multipart/form-data; boundary=cut\r\n", body)
}

/// All cells of a workbook, which must have the brand as text, its logo and the citation.
fn workbook(reply: &Reply) -> Vec<Data> {
    assert!(reply.body.contains("xl/media/image1.png"), "{}", reply.head);
    let sheets = Xlsx::new(Cursor::new(&reply.bytes)).unwrap().worksheets();
    let cells: Vec<Data> =
        sheets.iter().flat_map(|(_, sheet)| sheet.rows().flatten().cloned()).collect();
    assert!(cells.contains(&"=Isle & Co".into()));
    assert!(cells.iter().any(|it| it.to_string().contains("[data set]. Release presence-2026-10")));
    cells
}

/// The XML of all parts of some slides, which must have the logo.
fn slides(reply: &Reply) -> String {
    let mut archive = zip::ZipArchive::new(Cursor::new(&reply.bytes)).unwrap();
    assert!(archive.by_name("ppt/media/logo.png").is_ok());
    (0..archive.len())
        .filter_map(|part| std::io::read_to_string(archive.by_index(part).unwrap()).ok())
        .collect()
}
