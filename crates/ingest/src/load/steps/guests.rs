//! Visitors from abroad, where a mapping keeps them: people of their own, of whom only stays and a country are stored.
//!
//! Guarantee: whether a SIM becomes a guest, and of which country, follows from its own rows and from its objections.

use std::collections::BTreeMap;

use super::Load;
use super::imsi_spellings::{OtherSpelling, PrefixedIds};
use crate::people::roster::{Changes, Target};
use crate::places::cells::Cells;
use crate::places::countries::Countries;
use crate::readers::rows::{Chunk, text_of, value_of, without_nought};
use crate::record::calendar::ALWAYS;
use crate::record::fields::events;
use crate::record::network_codes::country_of;
use crate::record::subscriber_id::SubscriberId;
use crate::sources::discovery::SourceFile;
use error::Result;
use vault::guests;
use vault::people::Attributes;

impl Load<'_> {
    /// Gives an ordinal to every unknown foreign SIM that was seen in one of `cells`; such files are read twice.
    pub(super) fn guests<'file>(
        &mut self,
        files: impl Iterator<Item = &'file SourceFile>,
        cells: &Cells,
        countries: &Countries,
    ) -> Result<()> {
        // A visitor cannot have consented.
        let keeps = |it: &&SourceFile| it.mapping.keeps_visitors && !it.mapping.basis.is_consent();
        let (keeps_stays, mut found) = (self.keeps_stays(), BTreeMap::<u128, u16>::new());
        let mut prefixed = PrefixedIds::default();
        for file in files.filter(keeps).filter(|_| keeps_stays) {
            self.record.keeps_visitors = true;
            let is_foreign = |it: &i64| countries.has(*it) && !file.mapping.home_mcc.contains(it);
            self.read("visitors", file, |load, chunk, _| {
                for (row, _) in chunk.numbered() {
                    let country = value_of(chunk.integer(events::MCC), row).map(country_of);
                    let country = country.filter(is_foreign).and_then(|it| u16::try_from(it).ok());
                    let Some(country) = country else { continue };
                    let Some((id, name)) = load.unknown_sim(chunk, row, cells) else { continue };
                    if load.other_spelling(&id, file, &mut prefixed)? != OtherSpelling::Unknown {
                        continue;
                    }
                    found.entry(name).and_modify(|it| *it = country.min(*it)).or_insert(country);
                }
                Ok(())
            })?;
        }
        prefixed.check(found.keys().copied())?;
        if found.is_empty() {
            return Ok(());
        }
        let target = |(position, name): (usize, &u128)| {
            (*name, ALWAYS, Target::Fresh { position, consent: false })
        };
        let changes = Changes {
            targets: found.keys().enumerate().map(target).collect(),
            fresh: found.keys().map(|it| (*it, Attributes::UNKNOWN)).collect(),
            ..Changes::default()
        };
        // Ordinals ascend with pseudonyms, as `found` does.
        let first = self.record.persons;
        self.people.apply(changes, &mut self.record)?;
        let all: Vec<(u32, u16)> = (first..).zip(found.into_values()).collect();
        let stem = format!("{}/guests-{first}", self.period);
        self.record.guests.push(guests::stage(self.batch, &stem, &all, &self.keys)?);
        self.record.guest_count += self.record.persons - first;
        Ok(())
    }

    /// The id and the pseudonym of a row of the period in one of `cells`, unless it is known or objected.
    fn unknown_sim<'rows>(
        &self,
        chunk: &'rows Chunk,
        row: usize,
        cells: &Cells,
    ) -> Option<(SubscriberId<'rows>, u128)> {
        let day = self.calendar.locate(value_of(chunk.integer(events::TIME), row)?)?.day;
        cells.deployment(without_nought(text_of(chunk.text(events::CELL_ID), row)?), day).ok()?;
        let id = self.ids.read(text_of(chunk.text(events::SUBSCRIBER_ID), row)).ok()?;
        let name = self.pseudonymiser.subscriber(&id);
        (self.people.register.find(name).is_empty() && !self.permissions.objects(&id))
            .then_some((id, name))
    }

    /// The ordinals of all guests of the period.
    pub(super) fn guest_ordinals(&self) -> Result<roaring::RoaringBitmap> {
        let tables = self.record.guests.iter().map(|it| guests::of(&self.staged_or_stored(it)?));
        Ok(tables.collect::<Result<Vec<_>>>()?.into_iter().flatten().map(|it| it.0).collect())
    }
}
