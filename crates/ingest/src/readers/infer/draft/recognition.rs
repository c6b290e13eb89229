//! Recognises the class of a file and its canonical columns, by their names and by their values.

use super::Draft;
use crate::readers::infer::headings::is_of_one_person;
use crate::readers::infer::profile::Profile;
use crate::readers::infer::words::{self, CELL_PARTS, plain};
use crate::record::schema::{ANTENNA_COLUMNS, Class, Column, Kind};

impl Draft {
    /// The column that fits and has a name of this kind, in any language: an exact match, or else a partial one.
    pub(super) fn called(&self, of: &str, fits: impl Fn(&Profile) -> bool) -> Option<&Profile> {
        let exact = self.named(of, &fits, |own, name| own == name);
        // `hucre_no` is the number of a cell.
        let is_numbered = |own: &str, name: &str| {
            of == "cell_id"
                && own
                    .strip_prefix(name)
                    .is_some_and(|it| ["id", "no", "nr", "num", "code"].contains(&it))
        };
        let others = [self.named(of, &fits, in_part(of)), self.named(of, &fits, is_numbered)];
        exact.into_iter().chain(others.concat()).next()
    }

    /// The columns that fit and whose names are names of a kind, the likeliest first.
    pub(super) fn named(
        &self,
        of: &str,
        fits: impl Fn(&Profile) -> bool,
        is: impl Fn(&str, &str) -> bool,
    ) -> Vec<&Profile> {
        let (mut all, own) = (Vec::<&Profile>::new(), plain(of));
        let mut names = vec![own.as_str()];
        self.languages.iter().flat_map(|it| it.names(of)).for_each(|it| names.push(it));
        for name in names {
            let is_new = |it: &&Profile| {
                (is(&plain(&it.name), name)
                    || is(&words::words_of(&it.name).collect::<String>(), name))
                    && (it.values.is_empty() || fits(it))
                    && (of != "subscriber_id" || !self.is_of_other_party(it))
                    && (of != "end_date" || !words::is_of_commitment(&it.name))
                    && !all.iter().any(|known| known.name == it.name)
            };
            let mut own: Vec<&Profile> = self.columns.iter().filter(is_new).collect();
            own.sort_by_key(|it| words::distance(&it.name));
            all.extend(own);
        }
        all
    }

    /// Whether a column holds the called party: `callee`, or `numero_b` together with `numero_a`.
    pub(super) fn is_of_other_party(&self, column: &Profile) -> bool {
        if words::OTHER_PARTY.iter().any(|it| plain(&column.name).contains(it)) {
            return true;
        }
        let words = |name: &str| -> Vec<String> {
            name.split(|it: char| !it.is_alphanumeric()).map(str::to_lowercase).collect()
        };
        let own = words(&column.name);
        let caller: Vec<String> =
            own.iter().map(|it| if it == "b" { "a".to_owned() } else { it.clone() }).collect();
        own != caller && self.columns.iter().any(|it| words(&it.name) == caller)
    }

    /// The column of the file that a canonical one seems to be.
    pub(super) fn find(&self, column: &Column) -> Option<&Profile> {
        let fits = |it: &Profile| Self::fits(column, it);
        let called = match column.name {
            "subscriber_id" => self.common_id(),
            "account_id" => self.coarsest_account(column),
            _ => None,
        };
        let called = called.or_else(|| self.called(column.name, fits));
        if called.is_some() {
            return called;
        }
        if column.kind == Kind::Time
            && let Some(found) = self.called("date", |it| it.instants().is_some())
        {
            return Some(found);
        }
        // Public samples number their people from 1.
        if column.name == "subscriber_id"
            && self.class == Some(Class::Events)
            && let Some(found) = self.named_person()
        {
            return Some(found);
        }
        // Without a known name, only one column may have such values.
        let mut own = self.columns.iter().filter(|it| match column.name {
            "subscriber_id" => {
                (it.all(is_subscriber) || !self.written.has_names && it.all(is_lettered_number))
                    && !self.is_of_other_party(it)
                    && !self.is_named_for_rows(it)
            }
            // Phone numbers can look like seconds since 1970.
            "time" => {
                it.instants().is_some()
                    && !words::names("subscriber_id").any(|name| name == plain(&it.name))
            }
            "host" => has_hosts(it),
            // Their values are telling enough for one word of the name, as in `LAT_WGS84`.
            "latitude" | "longitude" | "birth_year" => {
                let is_name = |word: String| words::names(column.name).any(|name| name == word);
                !it.values.is_empty() && words::words_of(&it.name).any(is_name) && fits(it)
            }
            "sim_role" => it
                .words()
                .iter()
                .any(|(word, _)| words::names("m2m").any(|name| name == plain(word))),
            _ => false,
        });
        own.next().filter(|_| own.next().is_none())
    }

    /// The first column whose whole name stands for a person.
    pub(super) fn named_person(&self) -> Option<&Profile> {
        let has_digits = |it: &Profile| it.all(|it| it.contains(|it: char| it.is_ascii_digit()));
        self.columns
            .iter()
            .find(|it| is_of_one_person(&it.name) && has_digits(it) && !self.is_of_other_party(it))
    }

    pub(super) fn fits(column: &Column, it: &Profile) -> bool {
        match column.kind {
            Kind::Time => it.instants().is_some(),
            Kind::Day => it.dates().is_some() || it.instants().is_some(),
            Kind::BirthYear => {
                it.dates().is_some() || it.all(|it| it.len() == 4 && it.parse::<u16>().is_ok())
            }
            Kind::Real if ANTENNA_COLUMNS.contains(&column.name) => {
                it.decimal().is_some()
                    && it.numbers().all(|degrees| (0.0..=360.0).contains(&degrees))
                    && !plain(&it.name).contains("vertical")
            }
            // Many lists have the technology under this name.
            Kind::Code(sizes) if column.name == "cell_type" => it.all(|value| {
                let mut words = sizes.iter().flat_map(|size| size.words.iter().chain([&size.name]));
                words.any(|word| word.eq_ignore_ascii_case(value))
            }),
            Kind::Real => {
                let most = if column.name == "latitude" { 90.0 } else { 180.0 };
                it.decimal().is_some() && it.numbers().all(|it| it.abs() <= most)
            }
            Kind::Flag => (1..=4).contains(&it.words().len()),
            Kind::Code(_) => !it.words().is_empty(),
            Kind::Text if column.name == "host" => has_hosts(it),
            // Numbers of cells are shorter.
            Kind::Text if column.name == "subscriber_id" => {
                it.all(|it| it.chars().filter(|it| it.is_alphanumeric()).count() >= 7)
            }
            // Kinds of contract come again and again; a file of firms alone has its accounts by name.
            Kind::Text if column.name == "account_id" => {
                it.has_ids() && 4 * it.different() >= it.values.len()
            }
            _ => true,
        }
    }

    /// The columns of date and time of day, where an instant has two, and the pattern of both.
    pub(super) fn two_part_time(&self) -> Option<(&Profile, &Profile, String)> {
        let only = |is: &dyn Fn(&Profile) -> bool| {
            let mut all = self.columns.iter().filter(|it| is(it));
            all.next().filter(|_| all.next().is_none())
        };
        let is_date = |it: &Profile| it.dates().is_some();
        let date = self.called("date", is_date).or_else(|| only(&is_date))?;
        let is_hour = |it: &Profile| it.name != date.name && it.hours().is_some();
        let hour = self.called("hour", is_hour).filter(|it| is_hour(it));
        let hour = hour.or_else(|| self.called("time", is_hour).filter(|it| is_hour(it)));
        // Under another name, only a column right after the date is taken: small numbers can all be read as times.
        let next = self.columns.iter().skip_while(|it| it.name != date.name).nth(1);
        let hour = hour.or(next.filter(|it| {
            is_hour(it) && it.values.iter().any(|it| it.len() == 6 || it.contains(':'))
        }))?;
        let pattern = format!("{} {}", date.dates()?.0, hour.hours()?);
        Some((date, hour, pattern))
    }

    /// The columns of the parts of a cell's id, the coarsest first; none when one column has all of it.
    pub(super) fn cell_parts(&self) -> Vec<(usize, &Profile)> {
        let part = |(at, names): (usize, &&[&str])| {
            let found = self.columns.iter().find(|it| names.contains(&plain(&it.name).as_str()));
            found.map(|it| (at, it))
        };
        let mut parts: Vec<_> = CELL_PARTS.iter().enumerate().filter_map(part).collect();
        // A number of 16 bits that comes with a location area is reused in the next one, whatever it is called.
        if parts.last().is_some_and(|it| it.0 == 3 && it.1.all(|it| it.parse::<u32>().is_ok())) {
            let is_short = |it: &Profile| it.all(|it| it.parse::<u16>().is_ok());
            parts.extend(self.called("cell_id", is_short).map(|it| (4, it)));
        }
        let has = |at: usize| parts.iter().any(|it| it.0 == at);
        if has(3) && has(4) { parts } else { Vec::new() }
    }

    /// Whether its cells have their area and their number in one column: `16789-67567924`.
    pub(super) fn has_joined_cells(&self) -> bool {
        let is_joined = |id: &str| {
            id.split_once('-').is_some_and(|(area, cell)| is_number(area) && is_number(cell))
        };
        self.called("cell_id", |it| it.all(is_joined)).is_some_and(|it| it.all(is_joined))
    }

    /// The columns of a cell's area and of its number.
    pub(super) fn area_and_cell(&self) -> Option<Vec<&Profile>> {
        let part = |at: usize| {
            self.columns.iter().find(|it| CELL_PARTS[at].contains(&plain(&it.name).as_str()))
        };
        let cell = part(4).or_else(|| self.called("cell_id", |_| true));
        Some(vec![part(3)?, cell.filter(|_| !self.has_joined_cells())?])
    }

    pub(super) fn classify(&self) -> Option<Class> {
        let has =
            |class: Class, name: &str| class.column(name).is_some_and(|it| self.find(it).is_some());
        // An empty column is found by its name alone, and layouts of events have optional ones for a position.
        let is_filled = |name: &str| {
            let found = Class::Cells.column(name).and_then(|column| self.find(column));
            found.is_some_and(|column| !column.values.is_empty())
        };
        let is_placed = is_filled("latitude") && is_filled("longitude");
        let has_cell = has(Class::Cells, "cell_id") || !self.cell_parts().is_empty();
        let has_id = has(Class::OptOut, "subscriber_id");
        let has_time = has(Class::Events, "time") || self.two_part_time().is_some();
        let of_people = [
            "birth_year",
            "gender",
            "account_id",
            "postcode",
            "start_date",
            "sim_role",
            "user_is_holder",
        ];
        let of_people = of_people.iter().filter(|it| has(Class::Customers, it)).count();
        if let Some(class) = self.documented() {
            Some(class)
        } else if self.is_signalling() {
            Some(Class::Events)
        } else if is_placed && has_cell {
            Some(Class::Cells)
        } else if is_placed && has(Class::Customers, "postcode") {
            Some(Class::Zones)
        } else if (has_id || self.written.is_log) && has_time && has(Class::Web, "host") {
            Some(Class::Web)
        } else if (has_id || self.named_person().is_some()) && has_time && has_cell {
            Some(Class::Events)
        } else if has_id && of_people >= 2 {
            Some(Class::Customers)
        } else if has_id && self.columns.len() <= 3 {
            Some(Class::OptOut)
        } else if has_cell && !has_id && !has_time {
            // Its places are written in a way that is asked for.
            Some(Class::Cells)
        } else {
            self.classify_by_values()
        }
    }

    /// What files in other languages seem to be: what is not found by name is asked for.
    fn classify_by_values(&self) -> Option<Class> {
        let any = |is: &dyn Fn(&Profile) -> bool| self.columns.iter().any(is);
        if !any(&|it| it.all(is_subscriber)) {
            return None;
        }
        let is_birth =
            |it: &Profile| it.dates().is_some() && it.values.iter().any(|it| it.contains("19"));
        if any(&|it| it.instants().is_some()) || self.two_part_time().is_some() {
            Some(if any(&|it| has_hosts(it)) { Class::Web } else { Class::Events })
        } else if any(&is_birth) {
            Some(Class::Customers)
        } else {
            None
        }
    }
}

/// Whether a column's own name contains a name of this kind; short names would match too many others.
pub(super) fn in_part(of: &str) -> impl Fn(&str, &str) -> bool {
    let least = if of == "subscriber_id" { 5 } else { 6 };
    move |own, name| own.contains(name) && name.chars().count() >= least
}

/// Whether a value may be the id of a subscriber: a number of some length, a hash or a UUID.
fn is_subscriber(value: &str) -> bool {
    let digits = value.trim_start_matches('+');
    let is_number =
        (9..=15).contains(&digits.len()) && digits.bytes().all(|it| it.is_ascii_digit());
    let is_uuid = value.split('-').map(str::len).eq([8, 4, 4, 4, 12]);
    is_number || is_uuid || (value.len() >= 16 && value.bytes().all(|it| it.is_ascii_hexdigit()))
}

fn is_number(value: &str) -> bool {
    value.parse::<u64>().is_ok()
}

/// Whether a value is a pseudonym such as `A59432230`.
fn is_lettered_number(value: &str) -> bool {
    let digits = value.trim_start_matches(|it: char| it.is_ascii_alphabetic());
    (8..value.len()).contains(&digits.len()) && digits.bytes().all(|it| it.is_ascii_digit())
}

/// Whether a column may be of hosts. A probe writes a placeholder or an address where it reads no name.
fn has_hosts(column: &Profile) -> bool {
    let names = column.values.iter().filter(|value| is_host(value)).count();
    // A time such as `2026-10-02T08:34:18.250Z` has a dot and letters too.
    2 * names > column.values.len()
        && column.all(|value| !value.contains(' '))
        && column.instants().is_none()
}

/// Whether a value may be the name of a host.
fn is_host(value: &str) -> bool {
    value.contains('.') && value.chars().any(char::is_alphabetic) && !value.contains(' ')
}
