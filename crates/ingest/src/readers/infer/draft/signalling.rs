//! Events that come alone: with the position of their mast instead of a list of cells, and without a customer record.

use super::{Common, DECIMAL_COMMA, Draft, Lines, quoted};
use crate::readers::infer::profile::Profile;
use crate::readers::infer::words::{self, plain};
use crate::record::coordinate_pair;
use crate::record::schema::Class;

/// What the name of a coordinate may say beside it, if it is a mast's: `CELLLAT`, `lon_bts`.
const OF_MASTS: [&str; 11] = [
    "cell",
    "tower",
    "mast",
    "site",
    "bts",
    "bs",
    "base",
    "station",
    "basestation",
    "antenna",
    "enb",
];

impl Draft {
    /// The columns of latitude and longitude: a mast's rather than the phone's own. A pair's column is both.
    pub(super) fn position(&self) -> Option<[&Profile; 2]> {
        let named = |kind: &str| {
            let column = Class::Cells.column(kind)?;
            let is_of_mast = |it: &&Profile| {
                let own = plain(&it.name);
                let mut rests = words::names(kind)
                    .filter_map(|name| own.strip_suffix(name).or(own.strip_prefix(name)));
                rests.any(|rest| OF_MASTS.contains(&rest)) && Self::fits(column, it)
            };
            self.columns
                .iter()
                .find(is_of_mast)
                .or_else(|| self.find(column))
                .filter(|it| !it.values.is_empty())
        };
        named("latitude")
            .zip(named("longitude"))
            .map(Into::into)
            .or_else(|| self.unnamed_position())
            .or_else(|| {
                self.columns.iter().find(|it| it.all(|it| degrees(it).is_some())).map(|it| [it; 2])
            })
    }

    /// The only two columns of fine decimals in a file without names; one beyond 90 is the longitude.
    fn unnamed_position(&self) -> Option<[&Profile; 2]> {
        let is_degrees = |it: &&Profile| {
            let is_fine = |value: &String| {
                value.split_once('.').is_some_and(|(_, fraction)| fraction.len() > 3)
            };
            it.decimal().is_some()
                && it.numbers().all(|it| it.abs() <= 180.0)
                && it.values.iter().any(is_fine)
        };
        let found: Vec<&Profile> =
            self.columns.iter().filter(|_| !self.written.has_names).filter(is_degrees).collect();
        let [first, second] = found[..] else { return None };
        Some(if is_longitude(first) { [second, first] } else { [first, second] })
    }

    /// Whether rows with a position and a time are events: a list of cells names no people, and has each cell about once.
    pub(super) fn is_signalling(&self) -> bool {
        let find = |name| Class::Events.column(name).and_then(|it| self.find(it));
        let cell = self.cell_parts().pop().map(|(_, column)| column).or(find("cell_id"));
        let has_people = self
            .named_person()
            .or(find("subscriber_id").filter(|_| !self.written.has_names))
            .is_some();
        let is_of_customers = ["postcode", "birth_year"]
            .iter()
            .filter_map(|it| Class::Customers.column(it))
            .any(|it| self.find(it).is_some());
        self.position().is_some()
            && (find("time").is_some() || self.two_part_time().is_some())
            && (has_people || cell.is_none())
            && !is_of_customers
    }

    /// Proposes the position, unless a list has the cells of these events; returns whether it did.
    pub(super) fn propose_position(&self, common: &Common, lines: &mut Lines) -> bool {
        let Some([lat, lon]) = self.position().filter(|_| !common.classes.contains(&Class::Cells))
        else {
            return false;
        };
        for (name, column) in [("latitude", lat), ("longitude", lon)] {
            lines.columns.push(format!(
                "{name} = {}   # of the mast, in place of a list of cells",
                quoted(&column.name)
            ));
            lines.used.insert(column.name.clone());
        }
        if lat.decimal() == Some(',') {
            lines.key_once(DECIMAL_COMMA);
        }
        if lat.name == lon.name {
            propose_order(lat, lines);
        } else if !self.written.has_names && !is_longitude(lon) {
            lines.open.push(format!(
                "whether column {} is the latitude and {} the longitude, or the reverse",
                lat.name, lon.name
            ));
        }
        let placeless = lat.rows - lat.values.len();
        if 40 * placeless > lat.rows {
            let hundredths = (200 * placeless).div_ceil(lat.rows).min(99);
            lines.keys.push(format!(
                "max_bad_share = 0.{hundredths:02}   # {placeless} of {} rows have no position",
                lat.rows
            ));
        }
        if !common.classes.contains(&Class::Customers) {
            lines.open.push("who attests that all rows are of adults, unless a customer record is loaded: complete the line `people`".to_owned());
        }
        true
    }
}

fn is_longitude(column: &Profile) -> bool {
    column.numbers().any(|it| it.abs() > 90.0)
}

/// The numbers of a pair of coordinates.
fn degrees(text: &str) -> Option<[f64; 2]> {
    let number = |part: &str| part.parse::<f64>().ok().filter(|it| it.abs() <= 180.0);
    let [first, second] = coordinate_pair::split(text, '.').filter(|_| text.contains('.'))?;
    Some([number(first)?, number(second)?])
}

/// Takes the order of a pair from its values or its name, and asks if neither tells.
fn propose_order(column: &Profile, lines: &mut Lines) {
    let is_beyond_pole = |at: usize| {
        column.values.iter().filter_map(|it| degrees(it)).any(|pair| pair[at].abs() > 90.0)
    };
    let is_well_known_text = column.all(|it| it.starts_with(['P', 'p']));
    let name = plain(&column.name);
    let named = name.find("lat").zip(name.find("lon").or(name.find("lng")));
    let is_latitude_first = if is_beyond_pole(0) || is_well_known_text {
        Some(false)
    } else if is_beyond_pole(1) {
        Some(true)
    } else {
        named.map(|(latitude, longitude)| latitude < longitude)
    };
    let key = match is_latitude_first {
        Some(true) => "pair = \"lat_lon\"   # both coordinates are in one column",
        Some(false) => "pair = \"lon_lat\"   # both coordinates are in one column",
        None => {
            lines.open.push(format!(
                "whether {} begins with the latitude: complete the line `pair`",
                column.name
            ));
            "# pair = \"lat_lon\"   # or \"lon_lat\""
        }
    };
    lines.key_once(key);
}
