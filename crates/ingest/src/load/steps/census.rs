//! Takes a census, and holds it against the customers who live in its zones.

use std::collections::BTreeMap;
use std::sync::Arc;

use error::{Code, Error, Result};
use vault::population::Population;
use vault::{sectors, table};

use super::Load;
use crate::places::census::{Census, MappedCount};
use crate::readers::by_header::is_by_header;
use crate::record::schema::Class;
use crate::reports::quality::Coverage;
use crate::sources::discovery::SourceFile;

/// 100 customers are enough to judge a census by.
const CUSTOMERS_LEAST: u64 = 100;

impl Load<'_> {
    /// Stores the newest census; returns the people of the period beside its adults, region by region.
    pub(super) fn population(&mut self, files: &[&SourceFile]) -> Result<Vec<Coverage>> {
        // Rows that come back from quarantine belong to the census that is there.
        let is_new = files.first().is_some_and(|it| it.only.is_none());
        let mut population =
            if is_new { None } else { self.vault.population()? }.unwrap_or_default();
        let labels = files.iter().map(|it| it.label.as_str()).collect::<Vec<_>>().join(", ");
        if !files.is_empty() {
            self.read_census(files, &labels, &mut population)?;
        }
        if population.groups.is_empty() {
            return Ok(Vec::new());
        }
        let customers = self.customers_by_sector()?;
        self.hold_against(&population, &customers, is_new).map_err(|it| it.at(labels))?;
        if is_new && self.vault.manifest().reference.population.is_none() && self.has_releases() {
            self.book.note(vec![
                "the census gives population figures only to releases that are made from now on: those that are \
                 already published never change"
                    .to_owned(),
            ]);
        }
        let mut people = BTreeMap::<u16, u64>::new();
        for (sector, own) in self.geography.sectors.iter().zip(customers) {
            *people.entry(sector.region).or_default() += own;
        }
        let regions =
            population.by_region(&self.geography).into_iter().filter_map(|(region, residents)| {
                let place = self.geography.regions.get(usize::from(region))?;
                Some(Coverage::new(place.code.clone(), *people.get(&region)?, residents))
            });
        Ok(regions.collect())
    }

    fn has_releases(&self) -> bool {
        std::fs::read_dir(self.instance.releases_dir())
            .is_ok_and(|entries| entries.flatten().any(|entry| entry.path().is_dir()))
    }

    fn read_census(
        &mut self,
        files: &[&SourceFile],
        labels: &str,
        population: &mut Population,
    ) -> Result<()> {
        let geography = Arc::clone(&self.geography);
        let (mut census, mut tallies) = (Census::new(&geography), Vec::new());
        for file in files {
            census.file = tallies.len();
            tallies.push(if is_by_header(file)? {
                census.take_by_header(file, &geography)?
            } else {
                let count = MappedCount::of(file)?;
                self.read(Class::Population.name(), file, |_, chunk, tally| {
                    census.take(chunk, count, &geography, tally)
                })?
            });
        }
        let notes = census.settle(
            population,
            (&geography, self.period.first_day().year()),
            &*self.instance.country_settings()?,
            &mut tallies,
        );
        self.book.note(notes.map_err(|it| it.at(labels))?);
        files.iter().zip(tallies).for_each(|(file, tally)| self.book.add(file, tally));
        self.manifest.reference.population = Some(population.seal(self.batch)?);
        Ok(())
    }

    /// Refuses a new census with under half as many adults as there are customers, and warns of lesser doubts.
    fn hold_against(
        &mut self,
        population: &Population,
        customers: &[u64],
        is_new: bool,
    ) -> Result<()> {
        let zones = population.census(&self.geography).zones;
        let within: u64 =
            zones.iter().flat_map(|it| it.members().map(|(sector, _)| customers[sector])).sum();
        let (all, adults) =
            (customers.iter().sum::<u64>(), population.groups.values().sum::<u64>());
        if within >= CUSTOMERS_LEAST && within > adults {
            let what = format!(
                "the census has {adults} adults where {within} customers live: it may count thousands or percentages"
            );
            if is_new && within > 2 * adults {
                return Err(Error::input(Code::I33, what).allowed("numbers of people").remedy(
                    "add `(thousands)` or `%` to the names of such columns; nothing of this batch was loaded",
                ));
            }
            self.book.note(vec![what]);
        }
        let outside = all.saturating_sub(within);
        if is_new && outside >= CUSTOMERS_LEAST && 50 * outside > all {
            self.book.note(vec![format!("{outside} of {all} customers live in zones that the census lacks, and these get no population figures")]);
        }
        Ok(())
    }

    fn customers_by_sector(&self) -> Result<Vec<u64>> {
        let mut customers = vec![0; self.geography.sectors.len()];
        for stored in &self.record.people {
            let path = self.staged_or_stored(stored)?;
            table::read(&path, |batch| {
                for sector in sectors::read(batch, &path)? {
                    if let Some(own) = customers.get_mut(sectors::position(sector)) {
                        *own += 1;
                    }
                }
                Ok(())
            })?;
        }
        Ok(customers)
    }
}
