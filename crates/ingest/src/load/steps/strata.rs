//! Keeps the strata of a month through a new list of customers, so that questions about different areas still share their cost.
//!
//! Say that Leeds was asked about on Monday, and Tuesday's list moves Ann from there to York. If she counted in a question
//! about York, she would pay twice. So she is marked, and left out of the questions that only some areas pay for.
//! A new customer is marked too, since an earlier list may have given their records to somebody in Leeds.
//! Proof: ../../../../privacy/src/strata.md.

use std::collections::BTreeMap;

use arrow::array::UInt32Array;
use error::Result;
use privacy::Strata;
use vault::compact::renamed;
use vault::home_source::HomeSource;
use vault::keys::random_name;
use vault::manifest::Stored;
use vault::table::{self, Table, column};
use vault::{movers, sectors};

use super::Load;
use crate::record::schema::Class;
use crate::sources::discovery::SourceFile;

/// 5 % of a district's people: a few times as many as usually join, or arrive from other areas, in a month.
const MOVERS_PERCENT: u64 = 5;

/// 50 people: fewer make no published group.
const MOVERS_LEAST: u64 = 50;

/// The counted people of a district.
#[derive(Default)]
struct Residents {
    all: u64,
    movers: u64,
}

impl Load<'_> {
    /// Marks the movers if the batch keeps the strata, and else clears the marks. Returns whether it keeps them.
    pub(super) fn carry_strata(&mut self, files: &[SourceFile]) -> Result<bool> {
        if files.iter().all(|file| file.mapping.class != Class::Customers) {
            return Ok(false);
        }
        let keeps_strata = self.accepted.is_none() && self.has_charged_strata();
        let (before, mut districts) = (self.vault.record(self.period).people, BTreeMap::new());
        for (position, stored) in self.record.people.clone().iter().enumerate() {
            let people = self.staged_or_stored(stored)?;
            let changed = if keeps_strata {
                self.movers(&people, before.get(position), &mut districts)?
            } else {
                table::schema(&people)?.column_with_name(movers::COLUMN).map(|_| Vec::new())
            };
            if let Some(marked) = changed {
                let file = renamed(&stored.file, &format!("moved-{}", self.record.batches.len()));
                self.record.people[position] =
                    movers::rewrite(self.batch, &people, &file, &marked)?;
            }
        }
        let lacks_many = |(_, people): &(u16, Residents)| {
            people.movers >= MOVERS_LEAST && 100 * people.movers >= MOVERS_PERCENT * people.all
        };
        if let Some((district, Residents { all, movers })) = districts.into_iter().find(lacks_many)
        {
            let code = &self.geography.districts[usize::from(district)].code;
            self.mass_changes.entry(Class::Customers).or_insert(format!(
                "{movers} of the {all} people of {code} are new, or have come from another area or got a further number, since areas were first asked about"
            ));
        }
        Ok(keeps_strata)
    }

    /// Whether some areas have paid under the present strata, and only for states that this vault has passed through.
    ///
    /// A restored vault has not seen the later ones, and lacks their marks. New strata are always safe, also if the ledger cannot be read.
    fn has_charged_strata(&self) -> bool {
        // Reading a ledger that has not begun would make its key, even in a dry run.
        if !std::fs::read_dir(self.instance.ledger_dir())
            .is_ok_and(|mut files| files.next().is_some())
        {
            return false;
        }
        let Ok(history) = vault::books::read_ledger(self.instance) else { return false };
        let (present, earlier) = (&self.record.homes, &self.lists.history.homes_of_same_strata);
        let charged =
            history.charges().into_iter().filter_map(|entry| Some(entry.charge.strata?.homes));
        let mut charged = charged
            .filter(|homes| Strata::assignment(homes) == Strata::assignment(present))
            .peekable();
        charged.peek().is_some()
            && charged.all(|homes| homes == *present || earlier.contains(&homes))
    }

    /// All movers of a table if it has new ones; adds its people to their `districts`.
    fn movers(
        &self,
        people: &Table,
        before: Option<&Stored>,
        districts: &mut BTreeMap<u16, Residents>,
    ) -> Result<Option<Vec<u32>>> {
        let home = |sector: u32| self.geography.sectors.get(sectors::position(sector));
        let area = |sector: u32| home(sector).map(|home| home.area);
        let mut areas_before = Vec::new();
        if let Some(before) = before {
            let before = self.vault.table(before)?;
            table::read(&before, |rows| {
                areas_before.extend(sectors::read(rows, &before)?.into_iter().map(area));
                Ok(())
            })?;
        }
        let (mut areas_before, mut marked, mut has_new) =
            (areas_before.into_iter(), Vec::new(), false);
        table::read(people, |rows| {
            let (persons, marks) =
                (column::<UInt32Array>(rows, 0, people)?.values(), movers::marks(rows, people)?);
            for (row, (&person, sector)) in
                persons.iter().zip(sectors::read(rows, people)?).enumerate()
            {
                let was_marked = marks.is_some_and(|marks| marks[row] != 0);
                // The home of a child is deleted, so a later list could not be compared with it.
                let is_marked = areas_before.next().is_none_or(|before| before != area(sector))
                    || self.people.moved.new_holders.contains(person)
                    || self.people.excluded.children.contains(person)
                    || was_marked;
                has_new |= is_marked && !was_marked;
                marked.extend(is_marked.then_some(person));
                if let Some(home) = home(sector).filter(|_| !self.people.excluded.contains(person))
                {
                    let residents = districts.entry(home.district).or_default();
                    residents.all += 1;
                    residents.movers += u64::from(is_marked);
                }
            }
            Ok(())
        })?;
        Ok(has_new.then_some(marked))
    }

    /// Begins a version of the homes, whether or not anybody moved, so that no budget reveals anything about a person.
    pub(super) fn rename_homes(&mut self, source: HomeSource, keeps_strata: bool) -> Result<()> {
        let earlier = &mut self.lists.history.homes_of_same_strata;
        if keeps_strata && source == HomeSource::of(&self.vault.record(self.period)) {
            let name = Strata::later_homes(&self.record.homes, &random_name()?);
            earlier.push(std::mem::replace(&mut self.record.homes, name));
        } else {
            earlier.clear();
            self.record.homes = [source.prefix(), &random_name()?].concat();
        }
        Ok(())
    }
}
