//! What one geography calls its levels, and the names of columns that follow from that.

use std::borrow::Cow;
use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::level::Level;

/// The kind of a geography.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum System {
    /// Great Britain's postcodes, or a list of zones whose levels have no names of their own.
    #[default]
    Postcodes,
    /// Great Britain's census areas, which have about equally many residents.
    Census,
    /// Another statistical hierarchy.
    Hierarchy,
    /// The hexagons of H3.
    H3,
}

/// The names of one level.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LevelName {
    /// In SQL, files and policies: `lsoa`.
    pub name: String,
    /// What people call one of its zones: `LSOA`.
    pub label: String,
    /// And several: `LSOAs`.
    pub plural: String,
}

impl LevelName {
    /// From its name, label and plural.
    #[must_use]
    pub fn new([name, label, plural]: [&str; 3]) -> Self {
        Self { name: name.to_owned(), label: label.to_owned(), plural: plural.to_owned() }
    }
}

/// The names of all levels in one geography.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Levels {
    system: System,
    /// In the order of [`Level::ALL`].
    names: [LevelName; Level::ALL.len()],
}

impl Default for Levels {
    fn default() -> Self {
        Self::new(System::Postcodes, [])
    }
}

impl Levels {
    /// The levels of a system; one that is not among `own` keeps the names of its role.
    #[must_use]
    pub fn new(system: System, own: impl IntoIterator<Item = (Level, LevelName)>) -> Self {
        let mut names =
            Level::ALL.map(|it| LevelName::new([it.name(), it.words()[0], it.words()[1]]));
        for (level, name) in own {
            names[level.position()] = name;
        }
        Self { system, names }
    }

    /// The kind of geography.
    #[must_use]
    pub const fn system(&self) -> System {
        self.system
    }

    /// The name of a level in SQL, files and policies.
    #[must_use]
    pub fn name(&self, level: Level) -> &str {
        &self.names[level.position()].name
    }

    /// What people call a zone of a level.
    #[must_use]
    pub fn label(&self, level: Level) -> &str {
        &self.names[level.position()].label
    }

    /// What they call several.
    #[must_use]
    pub fn plural(&self, level: Level) -> &str {
        &self.names[level.position()].plural
    }

    /// The level with this name, or with this role.
    #[must_use]
    pub fn level(&self, name: &str) -> Option<Level> {
        self.plain(name).parse().ok()
    }

    /// The levels whose names are not those of their roles, each with its name.
    pub fn renamed(&self) -> impl Iterator<Item = (Level, &str)> {
        Level::ALL.into_iter().map(|it| (it, self.name(it))).filter(|it| it.0.name() != it.1)
    }

    /// The same by the names of the roles, as a release's manifest has them.
    #[must_use]
    pub fn by_role(&self) -> BTreeMap<String, String> {
        self.renamed().map(|(role, name)| (role.name().to_owned(), name.to_owned())).collect()
    }

    /// Levels with the names of [`Self::by_role`], which are their labels too.
    #[must_use]
    pub fn of_roles(names: &BTreeMap<String, String>) -> Self {
        let own = names.iter().filter_map(|(role, name)| {
            Some((role.parse().ok()?, LevelName::new([name.as_str(); 3])))
        });
        Self::new(if names.is_empty() { System::Postcodes } else { System::Hierarchy }, own)
    }

    /// A name with the geography's word in place of a role: `from_msoa` for `from_district`.
    #[must_use]
    pub fn own<'text>(&self, name: &'text str) -> Cow<'text, str> {
        let mut all = self.renamed();
        all.find_map(|(role, own)| replaced(name, role.name(), own)).map_or(name.into(), Cow::Owned)
    }

    /// The inverse of [`Self::own`]; a name with a role stays as it is.
    #[must_use]
    pub fn plain<'text>(&self, name: &'text str) -> Cow<'text, str> {
        // One level's name may be a part of another's: `block` and `block_group`.
        let all = self.renamed().filter_map(|it| Some((it.1, replaced(name, it.1, it.0.name())?)));
        all.max_by_key(|it| it.0.len()).map_or(name.into(), |it| Cow::Owned(it.1))
    }
}

impl Levels {
    /// A CSV file whose header has roles, with the geography's own names there.
    #[must_use]
    pub fn own_header<'file>(&self, csv: &'file [u8]) -> Cow<'file, [u8]> {
        self.with_header(csv, Self::own)
    }

    /// The inverse of [`Self::own_header`].
    #[must_use]
    pub fn plain_header<'file>(&self, csv: &'file [u8]) -> Cow<'file, [u8]> {
        self.with_header(csv, Self::plain)
    }

    fn with_header<'file>(
        &self,
        csv: &'file [u8],
        rename: for<'text> fn(&Self, &'text str) -> Cow<'text, str>,
    ) -> Cow<'file, [u8]> {
        if self.renamed().next().is_none() {
            return csv.into();
        }
        let (header, rows) =
            csv.split_at(csv.iter().take_while(|it| !b"\r\n".contains(it)).count());
        let header = String::from_utf8_lossy(header);
        let names: Vec<_> = header.split(',').map(|it| rename(self, it)).collect();
        [names.join(",").as_bytes(), rows].concat().into()
    }
}

/// A name with `new` in place of `old`, if that stands between its underscores or ends.
fn replaced(name: &str, old: &str, new: &str) -> Option<String> {
    name.match_indices(old).find_map(|(at, _)| {
        let (before, after) = (name.get(..at)?, name.get(at + old.len()..)?);
        let is_word = (before.is_empty() || before.ends_with('_'))
            && (after.is_empty() || after.starts_with('_'));
        is_word.then(|| [before, new, after].concat())
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn whole_words_are_renamed_and_come_back() {
        let own =
            [(Level::Sector, "block"), (Level::District, "block_group"), (Level::Lad, "h3_1")];
        let levels =
            Levels::new(System::Hierarchy, own.map(|it| (it.0, LevelName::new([it.1; 3]))));
        for (plain, own) in [
            ("sector", "block"),
            ("from_district", "from_block_group"),
            ("origin_lad_name", "origin_h3_1_name"),
            ("ladder", "ladder"),
            ("h3_10", "h3_10"),
            ("area", "area"),
        ] {
            assert_eq!((&*levels.own(plain), &*levels.plain(own)), (own, plain));
        }
        let found = ["block_group", "district", "tract"].map(|it| levels.level(it));
        assert_eq!(found, [Some(Level::District), Some(Level::District), None]);
    }
}
