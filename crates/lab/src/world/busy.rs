//! A town whose people are in every product: they commute for two days, call, text and read, spend the second night
//! away, and go abroad on the third day.
//!
//! Each crowd sleeps at its own mast and works at the next. Guests from abroad spend the nights at the first.

use super::planted::{MORNING_MS, PERIOD};
use super::records::{self, AGES, MONTHS, Map, People, SECTORS};

/// The people of each crowd: enough to pass the thresholds of a whole catalogue at the highest cap.
pub(crate) const CROWD: u32 = 1_800;

/// What each crowd visits; the sites are on the lists of the default products.
const SITES: [[&str; 2]; 4] = [
    ["bbc.co.uk", "amazon.co.uk"],
    ["dailymail.co.uk", "ebay.co.uk"],
    ["theguardian.com", "amazon.co.uk"],
    ["thesun.co.uk", "ebay.co.uk"],
];

/// The hours of a working day at which people are seen, each with the kind of event and whether it is at work.
const DAY: [(usize, &str, bool); 8] = [
    (1, "data_start", false),
    (4, "data_start", false),
    (7, "text", false),
    (9, "call", true),
    (12, "data_start", true),
    (16, "data_start", true),
    (19, "data_start", false),
    (23, "data_start", false),
];

/// Zones around the home and the workplace of the first crowd, by name and as `quorate zones add --circle` takes them.
pub(crate) fn circles() -> impl Iterator<Item = (&'static str, String)> {
    let circle = |mast| format!("{},2000", records::degrees(mast));
    ["centre", "works"].into_iter().zip(Map::grid(2).masts.into_iter().map(circle))
}

/// The raw files by name, with `more` further people in the first crowd and as many further guests.
pub(crate) fn files(more: u32) -> Vec<(String, String)> {
    let size = |at: usize| CROWD + if at == 0 { more } else { 0 };
    let crowds: Vec<People> =
        (0..SITES.len()).map(|at| People::at(at * (AGES * SECTORS + 1), size(at))).collect();
    let mut map = Map::grid(SITES.len());
    map.sectors.iter_mut().for_each(|it| it.residents = Some(20_000));
    let mut files = map.files(MONTHS[MONTHS.len() - 1], &crowds);
    for day in 0..3 {
        let mut events = "subscriber_id,event_time,cell_id,mcc,type,bytes\n".to_owned();
        let mut web = "subscriber_id,time,host,duration_s\n".to_owned();
        let time = |hour: usize| MORNING_MS + (24 * day + hour) * 3_600_000;
        for (at, sites) in SITES.iter().enumerate() {
            for id in (0..size(at)).map(|it| records::id(at, it)) {
                for (hour, kind, is_at_work) in DAY {
                    let is_on_holiday = matches!((day, hour), (1, 19..) | (2, ..=4));
                    let mast = (at + if is_on_holiday { 2 } else { usize::from(is_at_work) })
                        % SITES.len();
                    let place = if is_at_work && day == 2 {
                        ",208".to_owned()
                    } else {
                        format!("mast{mast},1")
                    };
                    events += &format!("{id},{},{place},{kind},2000000\n", time(hour));
                }
                for site in sites {
                    web += &format!("{id},{},{site},60\n", time(19));
                }
            }
        }
        for (guest, hour) in (0..size(0)).flat_map(|guest| [0, 6, 22].map(|it| (guest, it))) {
            events += &format!("20801{guest:010},{},mast0,208,data_start,0\n", time(hour));
        }
        files.push((format!("events/{PERIOD}-0{}.csv", day + 1), events));
        files.push((format!("web/{PERIOD}-0{}.csv", day + 1), web));
    }
    files
}
