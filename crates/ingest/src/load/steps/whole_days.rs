//! Has the days of a batch held against usual ones; `checks/usual_days.rs` has the rules.

use std::collections::{BTreeMap, BTreeSet};

use arrow::array::{RecordBatch, UInt8Array, UInt16Array, UInt32Array};
use error::Result;
use jiff::civil::Date;
use publication::Period;
use reference::{Atlas, Geography, Level};
use roaring::RoaringBitmap;
use vault::day_checks::{Basis, DayCheck, Decision, Delivery, Doubt};
use vault::manifest::{PeriodRecord, Stored};
use vault::outages::Outage;
use vault::people::Attributes;
use vault::table::{self, Table, column};
use vault::visit::NO_HOUR;

use vault::uncounted::ByConsent;

use super::Load;
use crate::checks::day_windows::Clocks;
use crate::checks::usual_days::{Feed, Judge, Seen};
use crate::checks::usual_parts::Parts;
use crate::people::roster::Excluded;
use crate::record::calendar::Calendar;
use crate::record::schema::Class;
use crate::reports::load_report::IngestReport;
use crate::seal::intake::Intake;
use crate::sources::discovery::SourceFile;

/// The first million people of a month stand for all: ordinals have nothing to do with who people are.
const SAMPLE: u32 = 1 << 20;

/// What the days of one month are read with.
struct Month {
    days: BTreeMap<Date, Table>,
    excluded: RoaringBitmap,
    /// The people of the sample who are counted.
    counted: f64,
    /// For web records, the home district of each person.
    homes: Vec<Option<u16>>,
    /// For web records, the sites that have become sensitive. Later days lack their visits, which is no fault of the feed.
    withheld_sites: RoaringBitmap,
}

/// The sealed days of the loaded month and of the one before.
struct SealedFeed<'load> {
    class: Class,
    period: Period,
    months: BTreeMap<Period, Month>,
    calendar: &'load Calendar,
    geography: &'load Geography,
    /// The listed outages of the month, by district.
    outages: BTreeMap<u16, Vec<Outage>>,
    with_shut_masts: BTreeSet<u16>,
    /// By local day.
    parts: Parts,
    clocks: Clocks,
}

impl Load<'_> {
    /// Judges the days that the batch has sealed, and those of its month on which it may shed new light.
    pub(super) fn judge_days(
        &mut self,
        files: &[SourceFile],
        intake: &Intake,
        report: &mut IngestReport,
    ) -> Result<()> {
        for class in [Class::Events, Class::Web] {
            if files
                .iter()
                .any(|file| [class, Class::Outages, Class::Holidays].contains(&file.mapping.class))
            {
                self.judge_class(class, intake, report)?;
            }
        }
        Ok(())
    }

    fn judge_class(
        &mut self,
        class: Class,
        intake: &Intake,
        report: &mut IngestReport,
    ) -> Result<()> {
        let (name, before) = (class.name(), self.vault.record(self.period));
        let feed = self.feed(class, intake)?;
        let mut stored = self.lists.history.of_class(name).checks.clone();
        let of_month_before = self
            .manifest
            .lists
            .get(&self.period.before()?.to_string())
            .map(|lists| &lists.of_class(name).checks);
        let known = feed.months.values().flat_map(|month| month.days.keys()).map(|day| {
            let mut check: DayCheck =
                stored.get(day).or_else(|| of_month_before?.get(day)).cloned().unwrap_or_default();
            check.decision = check.decision.or(self
                .instance
                .config
                .run
                .accepts(*day)
                .then_some(Decision::Accept));
            (*day, check)
        });
        let calendar = self.vault.calendar_under(&self.manifest);
        let mut judge = Judge::new(&feed, &calendar, known.collect());
        for &day in feed.months[&self.period].days.keys() {
            let [table_before, table] = [&before, &self.record]
                .map(|record| record.days_of_class(name).get(&day.to_string()));
            let Some(check) = stored.get_mut(&day) else { continue };
            let is_open = check.decision.is_none()
                && (check.doubt.is_some() || check.basis == Basis::Provisional);
            if table == table_before && !is_open {
                continue;
            }
            judge.judge(day)?;
            let DayCheck { doubt, basis, .. } = judge.days[&day].clone();
            if doubt.is_none() && check.doubt.is_some() {
                check.decision = None;
            }
            // One late delivery is a mishap, unless this day is cut short too; two are how the feed comes.
            let late_before = judge
                .days
                .range(..day)
                .rev()
                .take_while(|(_, check)| check.delivery == Delivery::CompletedLate);
            let [lacks_parts, lacked_parts] =
                [&doubt, &check.doubt].map(|doubt| matches!(doubt, Some(Doubt::AbsentParts(_))));
            if lacks_parts
                || table_before.is_none() && late_before.count() + usize::from(doubt.is_some()) >= 2
            {
                check.delivery = Delivery::Arriving;
            } else if lacked_parts {
                check.delivery = Delivery::InTime;
            }
            if let Some(doubt) = doubt.as_ref().filter(|_| lacks_parts && !lacked_parts) {
                report.warnings.push(doubt.warning(name, day, Delivery::Arriving));
            }
            let waits = judge.days[&day].decision.is_none() && check.delivery == Delivery::InTime;
            if let Some(doubt) =
                doubt.as_ref().filter(|_| waits && (check.doubt.is_none() || table != table_before))
            {
                report.warnings.push(doubt.warning(name, day, Delivery::InTime));
            }
            (check.doubt, check.basis) = (doubt, basis);
        }
        self.lists.history.of_class_mut(name).checks = stored;
        Ok(())
    }

    /// The persons whose rows of a class say nothing of whether a day is whole: those who are not counted, or who have
    /// withdrawn the consent that these rows need.
    fn unseen(&self, class: Class, excluded: &Excluded) -> RoaringBitmap {
        let mut persons = excluded.all();
        let by_consent = ByConsent::of(&self.record, Some(&self.lists.history));
        if if class == Class::Web { by_consent.web } else { by_consent.events } {
            persons.extend(excluded.withdrawals.keys());
        }
        persons
    }

    fn feed(&self, class: Class, intake: &Intake) -> Result<SealedFeed<'_>> {
        let mut months = BTreeMap::from([(
            self.period,
            self.month(
                class,
                self.period,
                &self.record,
                self.unseen(class, &self.people.excluded),
                &|stored| self.staged_or_stored(stored),
            )?,
        )]);
        let before = self.period.before()?;
        let record = self.vault.record(before);
        // The keys of the month before may be gone, and a fault of that month holds up no load of this one.
        let read_before = || {
            let unseen = self.unseen(class, &Excluded::read(self.vault, &record)?);
            self.month(class, before, &record, unseen, &|stored| self.vault.table(stored))
        };
        months.extend(read_before().ok().map(|month| (before, month)));
        let (mappings, home) =
            (crate::mapping::folder::mappings(self.instance)?, self.instance.zone());
        let cut = mappings
            .iter()
            .filter(|mapping| mapping.class == class)
            .find_map(|mapping| mapping.cut.clone());
        let clocks = Clocks { of_names: cut.unwrap_or_else(|| home.clone()), home };
        Ok(SealedFeed {
            class,
            period: self.period,
            months,
            calendar: &self.calendar,
            geography: &self.geography,
            outages: self.outages_by_district()?,
            with_shut_masts: much_shut_districts(intake),
            parts: self.parts(class)?.by_local_day(&clocks),
            clocks,
        })
    }

    fn month(
        &self,
        class: Class,
        period: Period,
        record: &PeriodRecord,
        excluded: RoaringBitmap,
        open: &dyn Fn(&Stored) -> Result<Table>,
    ) -> Result<Month> {
        let (mut days, mut homes) = (BTreeMap::new(), Vec::new());
        for (day, stored) in record.days_of_class(class.name()) {
            days.extend(day.parse::<Date>().ok().zip(Some(open(stored)?)));
        }
        for stored in record.people.iter().filter(|_| class == Class::Web && !days.is_empty()) {
            let table = open(stored)?;
            read_sample(&table, |batch, persons| {
                for (person, attributes) in persons.iter().zip(Attributes::of(batch, &table)?) {
                    homes.resize(index(*person), None);
                    homes.push(
                        self.geography
                            .sectors
                            .get(index(attributes.sector))
                            .map(|sector| sector.district),
                    );
                }
                Ok(())
            })?;
        }
        let mut withheld_sites = RoaringBitmap::new();
        if class == Class::Web {
            let sites = self.vault.with_markings(period, self.vault.sites_of(period)?);
            withheld_sites.extend(sites.withheld_numbers());
        }
        let left_out = u32::try_from(excluded.range_cardinality(..SAMPLE)).unwrap_or_default();
        Ok(Month {
            days,
            excluded,
            counted: record.customers().min(SAMPLE).saturating_sub(left_out).max(1).into(),
            homes,
            withheld_sites,
        })
    }

    fn outages_by_district(&self) -> Result<BTreeMap<u16, Vec<Outage>>> {
        let mut by_district = BTreeMap::<u16, Vec<Outage>>::new();
        let Some(stored) = &self.manifest.reference.outages else { return Ok(by_district) };
        let staged = self.batch.path(&stored.file)?;
        let outages: Vec<Outage> =
            if staged.is_file() { vault::facts::read(&staged)? } else { self.vault.outages()? };
        let atlas = Atlas::new(&self.geography);
        for outage in outages {
            if let Some(sector) = atlas.position(outage.latitude, outage.longitude) {
                by_district
                    .entry(self.geography.sectors[sector].district)
                    .or_default()
                    .push(outage);
            }
        }
        Ok(by_district)
    }
}

/// The districts in which sensitive places shut a fifth of the cells, which may have been open on earlier days.
fn much_shut_districts(intake: &Intake) -> BTreeSet<u16> {
    let mut balance = BTreeMap::<u16, i32>::new();
    for (deployment, is_shut) in intake.cells.deployments().iter().zip(&intake.shut) {
        *balance.entry(deployment.district).or_default() += if *is_shut { 4 } else { -1 };
    }
    balance.into_iter().filter(|(_, balance)| *balance >= 0).map(|(district, _)| district).collect()
}

fn index(number: u32) -> usize {
    usize::try_from(number).unwrap_or(usize::MAX)
}

/// Gives each batch of a table with the persons of its rows, as far as they are in the sample.
fn read_sample(
    table: &Table,
    mut each: impl FnMut(&RecordBatch, &[u32]) -> Result<()>,
) -> Result<()> {
    for batch in table::batches(table.into())? {
        let batch = batch?;
        let persons = column::<UInt32Array>(&batch, 0, table)?.values();
        let sampled = &persons[..persons.partition_point(|person| *person < SAMPLE)];
        each(&batch, sampled)?;
        if sampled.len() < persons.len() {
            break;
        }
    }
    Ok(())
}

impl Feed for SealedFeed<'_> {
    fn read(&self, day: Date, each: &mut dyn FnMut(Seen)) -> Result<()> {
        let month = &self.months[&Period::of(day)];
        let table = &month.days[&day];
        read_sample(table, |batch, persons| {
            let hours: &UInt8Array = column(batch, 2, table)?;
            let districts = (self.class == Class::Events)
                .then(|| column::<UInt16Array>(batch, 1, table))
                .transpose()?;
            let sites = (!month.withheld_sites.is_empty())
                .then(|| column::<UInt32Array>(batch, 1, table))
                .transpose()?;
            for (row, (&person, &hour)) in persons.iter().zip(hours.values()).enumerate() {
                let is_withheld =
                    sites.is_some_and(|sites| month.withheld_sites.contains(sites.value(row)));
                if hour != NO_HOUR && !is_withheld && !month.excluded.contains(person) {
                    let district = districts
                        .map(|districts| districts.value(row))
                        .or_else(|| *month.homes.get(index(person))?);
                    each(Seen { person, district, hour });
                }
            }
            Ok(())
        })
    }

    /// More customers on a list need not be more in use, so an earlier month is only scaled down.
    fn scale(&self, day: Date) -> f64 {
        (self.months[&self.period].counted / self.months[&Period::of(day)].counted).min(1.0)
    }

    fn hours(&self, day: Date) -> u32 {
        let Some(number) = self.calendar.number(day) else { return 0 };
        (0..self.calendar.seconds(number))
            .step_by(1_800)
            .fold(0, |hours, second| hours | 1 << self.calendar.hour(number, second))
    }

    fn explains_silence(&self, day: Date, district: u16) -> bool {
        let Some((start, end)) =
            self.calendar.number(day).map(|number| self.calendar.bounds_ms(number))
        else {
            return false;
        };
        let mut outages = self.outages.get(&district).into_iter().flatten();
        self.with_shut_masts.contains(&district)
            || outages
                .any(|outage| outage.start < end && outage.end.is_none_or(|until| until > start))
    }

    fn absent_parts(&self, day: Date, latest: &[Date], of_its_kind: &[Date]) -> Option<Doubt> {
        self.parts.absent(day, latest, of_its_kind, &self.clocks)
    }

    fn code_of(&self, district: u16) -> String {
        self.geography.code(Level::District, district.into()).unwrap_or_default().to_owned()
    }
}
