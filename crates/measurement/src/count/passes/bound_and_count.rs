//! The pass that bounds and counts a range of people for any number of plans.
//!
//! For each block of people: (1) read their rows, (2) infer each person's month once, and derive the rows of every view
//! from it, (3) let each plan's tally take its own. Memory: the counters and one block, whatever the number of rows.
//! Guarantee: a plan's counters are the same whichever plans are counted beside it. Proof: ../bounding/tally.md.

use std::ops::Range;
use std::sync::Arc;
use std::time::{Duration, Instant};

use error::Result;
use privacy::BoundingKey;
use publication::View;
use publication::dimension::Dimension;
use serde::{Deserialize, Serialize};
use stays::learning::Round;

use super::placements::Placements;
use super::recall::Recall;
use super::settings::{Count, Feed, Settings};
use super::time_limit::TimeLimit;
use crate::count::bounding::counters::Counters;
use crate::count::bounding::tally::Tally;
use crate::count::deriving::crossing::Crossing;
use crate::count::deriving::crowd_cells::CrowdCells;
use crate::count::deriving::list_cells::ListCells;
use crate::count::deriving::month::{Deriver, ModelNumber, Month};
use crate::count::deriving::site_uses::{SiteUses, site_numbers};
use crate::count::learning;
use crate::count::reading::blocks::{Block, Files, Rows};
use crate::count::rows::derived_row::DerivedRow;
use crate::count::rows::person::Person;
use vault::Snapshot;

/// The ordinal of a visitor from abroad, and the code of their country.
type Guest = (u32, u16);

/// Whom a pass counts.
#[derive(Serialize, Deserialize)]
pub struct Whom {
    /// People who objected or were erased, and visitors, ascending: never counted as customers.
    excluded: Vec<u32>,
    /// The visitors from abroad with their countries, ascending, if a plan counts them.
    guests: Vec<Guest>,
    /// People who have withdrawn their consent, ascending: their stored visits are not read.
    without_visits: Vec<u32>,
}

/// What a person is counted as.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    Customer,
    Guest(u16),
    Nobody,
}

impl Role {
    fn is_in(self, view: View) -> bool {
        self != Self::Nobody && (self == Self::Customer) != (view == View::Inbound)
    }
}

impl Whom {
    /// The people of one range, without a word of anybody else.
    #[must_use]
    pub fn of(settings: &Settings, snapshot: &Snapshot, range: &Range<u32>) -> Self {
        let has_guests = settings.counts.iter().any(|it| it.own.view == View::Inbound);
        let guests = if has_guests { &snapshot.stays.guests[..] } else { &[] };
        Self {
            excluded: within(&snapshot.excluded, range, |it| *it).to_vec(),
            guests: within(guests, range, |it| it.0).to_vec(),
            without_visits: within(snapshot.without_visits(), range, |person| *person).to_vec(),
        }
    }

    /// Replaces `roles` by those of the people of a block.
    fn roles(&self, block: &Block, roles: &mut Vec<Role>) {
        roles.clear();
        roles.resize(block.people.len(), Role::Customer);
        let later = block.first..u32::MAX;
        let excluded =
            within(&self.excluded, &later, |it| *it).iter().map(|it| (*it, Role::Nobody));
        let guests = within(&self.guests, &later, |it| it.0).iter();
        let mut mark = |(ordinal, role): (u32, Role)| {
            roles.get_mut(usize::try_from(ordinal - block.first).ok()?).map(|it| *it = role)
        };
        excluded.map_while(&mut mark).for_each(drop);
        guests.map(|it| (it.0, Role::Guest(it.1))).map_while(mark).for_each(drop);
    }
}

/// The part of an ascending list that is about the people of a range.
fn within<'all, T>(all: &'all [T], range: &Range<u32>, ordinal: fn(&T) -> u32) -> &'all [T] {
    let [from, to] =
        [range.start, range.end].map(|edge| all.partition_point(|it| ordinal(it) < edge));
    &all[from..to]
}

/// What is known of the people of a block beside their stored rows.
#[derive(Default)]
struct Derived {
    roles: Vec<Role>,
    /// One for each derived list of the settings.
    lists: Vec<Rows>,
    /// One for each list of visits that the settings add up by site.
    by_site: Vec<SiteUses>,
}

impl Derived {
    /// The person at a position in a block, with the home that a feed reads.
    #[inline]
    fn person(&self, block: &Block, at: usize, feed: &Feed) -> Person {
        feed.housed(block.people[at], &self.lists, at)
    }
}

/// A feed with room for the rows of one person.
struct Tap<'feed> {
    feed: &'feed Feed,
    lists: Option<ListCells>,
    crossing: Option<Crossing>,
    crowd: Option<CrowdCells>,
    /// One row for each site.
    sites: Vec<u64>,
    passed: Vec<u64>,
}

impl<'feed> Tap<'feed> {
    fn new(feed: &'feed Feed) -> Self {
        Self {
            feed,
            lists: feed.lists.clone(),
            crossing: feed.crossing.clone(),
            crowd: feed.crowd.clone(),
            sites: Vec::new(),
            passed: Vec::new(),
        }
    }

    /// The rows of the person at a position in a block that pass the joint filter.
    #[inline]
    fn rows<'own>(&'own mut self, block: &'own Block, of: &'own Derived, at: usize) -> &'own [u64] {
        let (feed, person) = (self.feed, of.person(block, at, self.feed));
        let stored = block.lists[feed.stored].of(at);
        if let Some(crowd) = &mut self.crowd {
            return crowd.rows(person, stored);
        }
        let derived = feed.derived.map(|list| of.lists[list].of(at));
        let uses = feed.by_site.map(|list| of.by_site[list].of(at));
        let rows = match (derived, uses, &mut self.crossing, &mut self.lists) {
            (Some(stays), Some(uses), Some(crossing), _) => {
                self.sites.clear();
                self.sites.extend(uses.iter().map(|used| used.visit()));
                crossing.rows(person, stays, &self.sites)
            }
            (Some(stays), None, Some(crossing), _) => crossing.rows(person, stays, stored),
            (Some(rows), ..) => rows,
            _ if feed.view == View::Subscriber => &[0],
            (_, Some(uses), _, Some(lists)) => lists.rows(uses),
            (_, Some(uses), _, None) => {
                site_numbers(uses, feed.spec.sites(), &mut self.sites);
                &self.sites
            }
            _ => stored,
        };
        let Some(joint) = &feed.joint else { return rows };
        self.passed.clear();
        self.passed.extend(rows.iter().filter(|it| joint.holds(person, **it, **it)));
        &self.passed
    }
}

/// One count under way.
enum Counter<'count> {
    /// The cohorts and whether each is negated, the plan's own rows, and their tally.
    Cells(Vec<(Tap<'count>, bool)>, Box<(Tap<'count>, Tally)>),
    /// The people who take part, the round with its model, and its sums. It gets its people while their months are read.
    Learning(&'count Feed, (Round, ModelNumber), Counters),
}

impl<'count> Counter<'count> {
    fn new(
        count: &'count Count,
        key: BoundingKey,
        month: Option<&mut Month>,
        masts: usize,
    ) -> Result<Self> {
        if let Some(round) = count.stage.round {
            let month =
                month.ok_or_else(|| crate::count::stopped(&"only a plan of stays can learn"))?;
            let model = month.model_with(&count.stage.learned);
            return Ok(Self::Learning(
                &count.own,
                (round, model),
                learning::counters(round, masts),
            ));
        }
        let cohorts = count.cohorts.iter().map(|it| (Tap::new(&it.0), it.1)).collect();
        let tally = Tally::new(count.own.spec.clone(), key)?;
        Ok(Self::Cells(cohorts, Box::new((Tap::new(&count.own), tally))))
    }

    /// Counts the cells of those people of a block who are in every cohort, and returns how long that took.
    fn add(&mut self, block: &Block, derived: &Derived) -> Duration {
        let Self::Cells(cohorts, own) = self else { return Duration::ZERO };
        let begun = Instant::now();
        let (own, tally) = &mut **own;
        for (at, role) in derived.roles.iter().enumerate() {
            if !role.is_in(own.feed.view) || !own.feed.is_paid_by(block.people[at]) {
                continue;
            }
            // Nothing is skipped for somebody outside a cohort, so that its size shows little in the time.
            let mut is_outside = false;
            for (tap, negated) in &mut *cohorts {
                let (feed, rows) = (tap.feed, tap.rows(block, derived, at));
                let person = derived.person(block, at, feed);
                let has_total = feed
                    .total
                    .as_ref()
                    .is_none_or(|(total, allowed)| allowed.contains(feed.spec.total(*total, rows)));
                let is_member = has_total && feed.spec.has_cell(person, rows.iter().copied());
                is_outside |= is_member == *negated;
            }
            let person = derived.person(block, at, own.feed);
            let rows = own.rows(block, derived, at);
            if !is_outside {
                tally.add(person, &rows.iter().copied());
            }
        }
        begun.elapsed()
    }

    fn bytes(&self) -> usize {
        if let Self::Cells(_, own) = self { own.1.bytes() } else { 0 }
    }

    fn into_counters(self) -> Counters {
        match self {
            Self::Cells(_, own) => own.1.into_counters(),
            Self::Learning(.., counters) => counters,
        }
    }
}

/// How many of the first counts, of these sizes, fit into `memory`; the first always does.
pub fn fitting(sizes: impl Iterator<Item = usize>, memory: usize) -> usize {
    let held = sizes.scan(0_usize, |all, own| {
        *all = all.saturating_add(own);
        Some(*all)
    });
    held.take_while(|it| *it <= memory).count().max(1)
}

/// Counts the people of a range, each plan with its key, and returns the counters of the first plans that fit into `memory`.
///
/// `go_on` hears of each block how many people it had, and how many plans are left; it says how many are still wanted.
///
/// # Errors
/// `F04` when a table cannot be read, or the time limit is passed.
pub fn count(
    (settings, keys): (&Settings, &[BoundingKey]),
    (files, range, whom): (&Files, &Range<u32>, &Whom),
    (memory, mut recall, mut placements): (usize, Option<Recall<'_>>, Placements<'_>),
    (limit, go_on): (&TimeLimit, impl Fn(usize, usize) -> usize),
) -> Result<Vec<Counters>> {
    let mut month = settings.ground.as_ref().map(|ground| Month::new(Arc::clone(ground)));
    let mut counters = Vec::new();
    for (count, key) in settings.counts.iter().zip(keys) {
        counters.push(Counter::new(count, *key, month.as_mut(), settings.masts())?);
    }
    let mut stays = month.map(|mut month| {
        let derivers: Vec<_> =
            settings.derived.iter().map(|it| (it.0.on(&mut month), it.1)).collect();
        (month, derivers)
    });
    let mut derived = Derived::default();
    derived.lists.resize(settings.derived.len(), Rows::default());
    derived.by_site.resize_with(settings.by_site.len(), SiteUses::new);
    let mut tallied = Duration::ZERO;
    let with_sightings = !placements.are_known() || settings.needs_sightings();
    settings.sources.read((files, with_sightings), range, &whom.without_visits, |block| {
        whom.roles(block, &mut derived.roles);
        for (uses, list) in derived.by_site.iter_mut().zip(&settings.by_site) {
            uses.add_up((0..block.people.len()).map(|at| block.lists[*list].of(at)));
        }
        if let Some(Recall::Reading(readers)) = &mut recall {
            for (reader, list) in readers.iter_mut().zip(&mut derived.lists) {
                reader.read(block, list)?;
            }
        } else if let Some((month, derivers)) = &mut stays {
            placements.read(block)?;
            derive((block, month), derivers, &mut derived, &mut counters, &mut placements)?;
            placements.write(block);
        }
        if let Some(Recall::Writing(writers)) = &mut recall {
            for (writer, list) in writers.iter_mut().zip(&derived.lists) {
                writer.write(block, list);
            }
        }
        for counter in &mut counters {
            tallied += counter.add(block, &derived);
        }
        limit.record(tallied);
        let fit = fitting(counters.iter().map(Counter::bytes), memory);
        counters.truncate(go_on(block.people.len(), fit));
        limit.check()
    })?;
    if let Some(Recall::Writing(writers)) = recall {
        writers.into_iter().for_each(super::recall::Writer::finish);
    }
    placements.finish();
    Ok(counters.into_iter().map(Counter::into_counters).collect())
}

/// Replaces the derived rows by those of a block, and adds its people to the sums of learning.
fn derive(
    (block, month): (&Block, &mut Month),
    derivers: &[(Deriver, Option<usize>)],
    Derived { roles, lists, .. }: &mut Derived,
    counters: &mut [Counter<'_>],
    Placements { known, drawn, learned, .. }: &mut Placements<'_>,
) -> Result<()> {
    lists.iter_mut().for_each(Rows::clear);
    let mut drawn = drawn.as_mut().map(|records| (records, month.model_with(learned)));
    block.each_month(|(at, _), person, days| {
        let (role, mut lived) = (roles[at], month.of(person, days));
        if let Some(records) = known.as_ref().filter(|_| role == Role::Customer) {
            // Without the sightings, whoever lacks a record would count as never seen.
            lived = lived
                .with_record(records.of(at))
                .ok_or_else(|| crate::count::stopped(&"a kept placement is missing"))?;
        }
        for ((deriver, homes), list) in derivers.iter().zip(&mut *lists) {
            list.push(|rows| {
                let (first, earlier) = (rows.len(), homes.map(|it| block.lists[it].of(at)));
                if role.is_in(deriver.view) {
                    lived.append(deriver, earlier.unwrap_or_default(), rows);
                }
                if let Role::Guest(country) = role {
                    let country = DerivedRow::default().with(Dimension::Mcc, country);
                    rows[first..].iter_mut().for_each(|it| *it |= country.pack());
                }
            });
        }
        // Several products may each begin a calibration, to which the person adds the same vectors.
        let mut last = None;
        for counter in counters.iter_mut().filter(|_| role == Role::Customer) {
            if let Counter::Learning(feed, stage, sums) = counter
                && feed.is_paid_by(person)
                && feed.spec.admits(feed.housed(person, lists, at))
            {
                last.take_if(|(of_stage, _)| of_stage != stage);
                let (_, vectors) =
                    last.get_or_insert_with(|| (*stage, lived.vectors(stage.0, stage.1)));
                learning::add(vectors.clone(), sums);
            }
        }
        if let Some((records, model)) = &mut drawn {
            records.push(|words| {
                if role == Role::Customer {
                    lived.append_record(*model, words);
                }
            });
        }
        Ok(())
    })
}
