//! The parts of the day, which the operator may set. A label says its own hours: `07-10` is from 07:00 until 10:00.

use serde::Deserialize;

use super::bands::DAYPARTS;
use super::{CodeList, Codes, Dimension};

/// Parts that together have each local hour once, by their first hour.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(try_from = "Vec<String>")]
pub struct Dayparts(Vec<String>);

impl Default for Dayparts {
    fn default() -> Self {
        Self(DAYPARTS.edges().iter().map(|it| it.0.to_owned()).collect())
    }
}

impl TryFrom<Vec<String>> for Dayparts {
    type Error = String;

    /// Each gap between the given parts becomes one too, so that the parts add up to the day.
    fn try_from(given: Vec<String>) -> Result<Self, String> {
        let (mut taken, mut parts) = ([false; 24], Vec::new());
        for text in &given {
            let (first, length) = span(text).ok_or_else(|| {
                format!("the daypart {text:?} is not two different whole hours, such as \"07-10\" or \"22-06\"")
            })?;
            for hour in (first..first + length).map(|it| it % 24) {
                if std::mem::replace(&mut taken[usize::from(hour)], true) {
                    return Err(format!(
                        "the daypart {text:?} overlaps another at {hour:02}:00; an hour is in one part"
                    ));
                }
            }
            parts.push((first, length));
        }
        let mut hour = 0;
        for run in taken.chunk_by(|one, other| one == other) {
            let length = u8::try_from(run.len()).unwrap_or_default();
            parts.extend((!run[0]).then_some((hour, length)));
            hour += length;
        }
        if parts.len() < 2 {
            return Err("dayparts must divide the day, as in [\"07-10\", \"16-19\"]".to_owned());
        }
        parts.sort_unstable();
        Ok(Self(
            parts
                .iter()
                .map(|(first, length)| format!("{first:02}-{:02}", (first + length - 1) % 24 + 1))
                .collect(),
        ))
    }
}

impl Dayparts {
    /// The label of each part.
    #[must_use]
    pub fn labels(&self) -> &[String] {
        &self.0
    }

    /// Whether each part is one of the default ones.
    #[must_use]
    pub fn are_usual(&self) -> bool {
        self.0.iter().all(|own| DAYPARTS.edges().iter().any(|it| it.0 == own))
    }

    /// The position of the part that has an hour.
    #[must_use]
    pub fn position(&self, hour: u8) -> Option<usize> {
        self.0.iter().position(|it| holds(it, hour))
    }

    /// The hours at which the present population of the parts is counted.
    #[must_use]
    pub fn middles(&self) -> Vec<u8> {
        self.0.iter().filter_map(|it| middle(it)).collect()
    }
}

impl Codes {
    /// The same lists with these parts of the day.
    #[must_use]
    pub fn with_dayparts(mut self, parts: &Dayparts) -> Self {
        let positions = (0..24).map(|hour| parts.position(hour));
        *self.list_mut(Dimension::Daypart) = CodeList::grouped(positions, parts.labels());
        self
    }

    /// The parts of the day on its list.
    #[must_use]
    pub fn dayparts(&self) -> Dayparts {
        let labels = self.list(Dimension::Daypart).labels().iter();
        Dayparts(labels.filter(|it| span(it).is_some()).cloned().collect())
    }
}

/// The first hour of a label, and how many hours it has.
fn span(label: &str) -> Option<(u8, u8)> {
    let hour =
        |it: &str| it.trim().trim_end_matches(":00").parse::<u8>().ok().filter(|it| *it <= 24);
    let (from, to) = label.split_once('-').and_then(|it| hour(it.0).zip(hour(it.1)))?;
    Some((from % 24, (to + 24 - from) % 24)).filter(|it| it.1 > 0)
}

/// Whether the part with this label has an hour.
#[must_use]
pub fn holds(label: &str, hour: u8) -> bool {
    hour < 24 && span(label).is_some_and(|(first, length)| (hour + 24 - first) % 24 < length)
}

/// The full hour in the middle of the part with this label, or before it.
#[must_use]
pub fn middle(label: &str) -> Option<u8> {
    span(label).map(|(first, length)| (first + length / 2) % 24)
}

#[cfg(test)]
mod tests {
    use super::super::bands::DAYPART_HOURS;
    use super::*;

    fn of(given: &str) -> Result<Dayparts, String> {
        given.split_whitespace().map(str::to_owned).collect::<Vec<_>>().try_into()
    }

    #[test]
    fn the_gaps_between_dayparts_become_parts_and_overlaps_are_refused() {
        assert_eq!(
            of("16-19 7-10").unwrap().labels(),
            ["00-07", "07-10", "10-16", "16-19", "19-24"]
        );
        let night = of("22:00-06:00").unwrap();
        assert_eq!(
            (night.labels().join(" "), night.middles()),
            ("06-22 22-06".to_owned(), vec![14, 2])
        );
        assert_eq!([5, 6, 21, 22].map(|it| night.position(it)), [1, 0, 0, 1].map(Some));
        assert_eq!(of("06-10 10-16 16-20 20-00"), Ok(Dayparts::default()));
        assert_eq!(Dayparts::default().middles(), DAYPART_HOURS);
        for wrong in ["", "00-24", "07-07", "07-25", "07:30-10", "am", "07-10 09-12", "22-08 07-10"]
        {
            assert!(of(wrong).is_err(), "{wrong}");
        }
    }
}
