//! Reads the cells of a request from its tables, estimates each, and adds up those that the request does not tell apart.

use std::collections::{BTreeSet, HashMap};

use error::Result;
use publication::dimension::{Dimension, dayparts};
use publication::legacy::is_legacy;
use publication::{ANY, Manifest};
use support::float;

use super::all_partners::AllPartners;
use super::visitors::{Division, keep_segments_of_measure};
use super::{Estimator, Layout};
use crate::calendar::measured_days;
use crate::estimate::{Answer, Estimate, State, Support};
use crate::measure::{OverDays, Unit, VISITORS};
use crate::model::{Origin, is_place};
use crate::published::{Basis, Cell, hides_only_small_cells};
use crate::request::{Filter, Request, When, are_alike};
use crate::unserved::UnservedPlaces;

impl<'published> Estimator<'published> {
    /// The counts of a request; with `product`, from that one alone.
    pub(crate) fn count(
        &self,
        request: &Request,
        product: Option<&str>,
    ) -> Result<Option<Answer<'published>>> {
        self.count_in(request, &self.choose(request, product)?)
    }

    pub(super) fn count_in(
        &self,
        request: &Request,
        layouts: &[Layout<'published>],
    ) -> Result<Option<Answer<'published>>> {
        let Some(newest) = layouts.first() else { return Ok(None) };
        let mut answer = Answer {
            by: request.by.iter().map(|key| key_in(newest, *key)).collect(),
            estimates: Vec::new(),
            releases: layouts.iter().map(|layout| layout.release).collect(),
            table: newest.table.name().to_owned(),
            column: newest.reading.column,
            basis: newest.basis,
            against: None,
            covers_of_one_person: newest.record().and_then(|record| {
                let sum =
                    record.sums.iter().find(|sum| sum.measure.name() == newest.reading.column)?;
                sum.clipped_at.or(sum.cap)
            }),
        };
        let (mut groups, mut positions) =
            (Vec::<(Vec<String>, Vec<Estimate>)>::new(), HashMap::new());
        let is_summed = is_summed(request, newest);
        let mut found: BTreeSet<(Dimension, String)> = BTreeSet::new();
        // Adults and customers are never added together.
        for layout in layouts.iter().rev().filter(|layout| layout.basis == newest.basis) {
            let position_of =
                |key: Dimension| layout.keys().iter().position(|other| are_alike(*other, key));
            let by: Vec<usize> = request.by.iter().filter_map(|key| position_of(*key)).collect();
            for mut cell in self.estimated_cells(request, layout, &mut answer.releases)? {
                let labels: Vec<String> =
                    by.iter().map(|position| cell.labels[*position].clone()).collect();
                if !is_summed {
                    cell.labels = labels;
                    answer.estimates.push(cell);
                    continue;
                }
                found.extend(layout.keys().iter().copied().zip(cell.labels.iter().cloned()));
                let position = *positions.entry(labels).or_insert_with_key(|labels| {
                    groups.push((labels.clone(), Vec::new()));
                    groups.len() - 1
                });
                groups[position].1.push(cell);
            }
        }
        let is_of_pairs = is_summed && newest.is_of_pairs();
        let partners = if is_of_pairs { AllPartners::of(self, request, newest)? } else { None };
        let are_whole = partners.map_or_default(|partners| {
            partners.are_whole(groups.iter().map(|(_, parts)| &parts[..]))
        });
        let lies_in_pools = is_of_pairs && self.lies_partly_in_pools(request, newest)?;
        // An authority's visitors include those of its people who visit another of its districts. A table by home
        // authority cannot tell them from those who stayed at home.
        let lacks_own_people = *request.measure == VISITORS
            && !is_legacy(newest.release)
            && newest.keys_to_add(request).contains(&Dimension::Lad);
        let parts_of_sum = if is_of_pairs { self.parts_of_sum(request, newest)? } else { None };
        for (position, (labels, parts)) in groups.into_iter().enumerate() {
            let has_every_partner = are_whole.get(position) == Some(&true);
            let has_all_pairs =
                has_every_partner || hides_nothing(newest) || parts_of_sum == Some(parts.len());
            let mut sum = add_up(request, newest, &found, has_all_pairs, labels, parts);
            sum.lacks_parts |= lies_in_pools && !has_every_partner || lacks_own_people;
            answer.estimates.push(sum);
        }
        Ok(Some(answer))
    }

    /// How many cells a whole sum from a table of pairs has; none if that is not known. Hidden cells have no row, and a
    /// reader of few places may see no row of a label, so the labels are not taken from the rows alone.
    fn parts_of_sum(&self, request: &Request, layout: &Layout<'_>) -> Result<Option<usize>> {
        let mut parts =
            summed_filters(request, layout).iter().map(|filter| filter.labels.len()).product();
        for key in layout.keys_to_add(request) {
            if is_place(key) {
                return Ok(None);
            }
            let shown = layout.labels(key)?;
            let is_shown = |hour: u8| shown.iter().any(|part| dayparts::holds(part, hour));
            parts *= match key {
                Dimension::Daypart if !(0..24).all(is_shown) => return Ok(None),
                Dimension::DayType => {
                    let calendar = self.published.calendar();
                    let days = measured_days(layout.release).into_iter();
                    days.map(|day| calendar.is_free(day)).collect::<BTreeSet<_>>().len()
                }
                _ => key.words().len().max(shown.len()),
            };
        }
        Ok(Some(parts))
    }

    /// Whether a request adds up all pairs with a far end, which some near ends may have only within a pool.
    fn lies_partly_in_pools(&self, request: &Request, layout: &Layout<'_>) -> Result<bool> {
        let added = layout.keys_to_add(request);
        if !added.iter().copied().any(is_place) {
            return Ok(false);
        }
        let pools = self.published.pools(layout.release)?.tables.remove(layout.table.name());
        Ok(pools.is_some_and(|pools| {
            !added.contains(&pools.far)
                && pools.places().iter().any(|place| !place.pools.is_empty())
        }))
    }

    /// The cells of one table that a request selects, each with all its labels.
    fn estimated_cells(
        &self,
        request: &Request,
        layout: &Layout<'published>,
        releases: &mut Vec<&'published Manifest>,
    ) -> Result<Vec<Estimate>> {
        let filters = filters_in(request, layout);
        let Some(division) = Division::of(request, layout) else {
            let mut cells = self.read(layout, &filters, request.measure.unit)?;
            keep_segments_of_measure(request, layout, &mut cells);
            self.bound_hidden_sums(layout, &filters, request.measure.unit, &mut cells)?;
            releases.extend(self.add_silent_crowds(request, layout, &mut cells)?);
            self.add_residents_without_age(layout, &mut cells);
            releases.extend(self.scale_to_segments(request, layout, &mut cells)?);
            return Ok(cells);
        };
        // The parts of a place's visitors depend on each other, so all are read.
        let of_places: Vec<Filter> =
            filters.iter().filter(|filter| filter.key != division.key).cloned().collect();
        let mut cells = self.read(layout, &of_places, request.measure.unit)?;
        releases.extend(self.scale_to_visitors(request, layout, division, &mut cells)?);
        if let Some(wanted) = filters.iter().find(|filter| filter.key == division.key) {
            cells.retain(|cell| wanted.labels.contains(&cell.labels[division.key_position]));
        }
        Ok(cells)
    }

    /// Gives a sum that is not published the people of its cell, as a lower bound: 2,000 tourists made 2,000 trips at least.
    fn bound_hidden_sums(
        &self,
        layout: &Layout<'_>,
        filters: &[Filter],
        unit: Unit,
        sums: &mut [Estimate],
    ) -> Result<()> {
        if !layout.reading.is_at_least_people {
            return Ok(());
        }
        let mut of_people = layout.clone();
        of_people.reading.column = "people";
        let has_sums = layout.reading.column != of_people.reading.column;
        for (sum, people) in sums.iter_mut().zip(self.read(&of_people, filters, unit)?) {
            let is_known = has_sums && sum.state == State::Published;
            if !is_known && people.state == State::Published && people.labels == sum.labels {
                *sum = Estimate { is_lower_bound: true, ..people };
            }
        }
        Ok(())
    }

    /// The estimate of each selected cell of a table.
    pub(crate) fn read(
        &self,
        layout: &Layout<'_>,
        filters: &[Filter],
        unit: Unit,
    ) -> Result<Vec<Estimate>> {
        let labels: Vec<Vec<&str>> = filters
            .iter()
            .map(|filter| filter.labels.iter().map(String::as_str).collect())
            .collect();
        let selection: Vec<_> =
            filters.iter().zip(&labels).map(|(filter, labels)| (filter.key, &labels[..])).collect();
        let compared_with = self.compared_with.get();
        let is_weighed_otherwise = layout.release.properties().rows_are_people()
            && layout.reading.column == "rows"
            && compared_with.is_some_and(|basis| !basis.weighs_headcounts_alike);
        let column = if is_weighed_otherwise { "people" } else { layout.reading.column };
        let mut cells = layout.table.cells(column, &selection)?;
        // `any` is the whole of which the other rows are parts.
        cells.retain(|cell| cell.labels.iter().all(|label| label != ANY));
        if compared_with.is_some() {
            self.separate_noise_of_weights(layout, &selection, &mut cells)?;
        }
        let mut origin = Origin::new(layout.release, layout.table.name(), layout.keys(), column);
        origin.compared_with = compared_with.map(|basis| basis.density);
        origin.calibration = self.published.calibration();
        origin.slice = layout.reading.slice;
        crate::legacy::daytime::note_gains(&origin, &*layout.table, &mut cells)?;
        let days = layout
            .release
            .days()
            .filter(|_| layout.reading.times_days)
            .map(|days| float(days.loaded));
        let small_at_most = small_at_most(layout);
        let unserved = (layout.basis == Basis::Adults)
            .then(|| UnservedPlaces::of(layout.release, layout.keys(), self.published.geography()))
            .flatten();
        let estimate = |cell: Cell| {
            let is_unserved = |places: &UnservedPlaces<'_>| places.has(layout.keys(), &cell.labels);
            let small_at_most =
                small_at_most.filter(|_| !unserved.as_ref().is_some_and(is_unserved));
            let estimate = self.estimate_of(&origin, cell, unit, small_at_most);
            if let Some(days) = days { estimate.times(days) } else { estimate }
        };
        let mut estimates: Vec<Estimate> = cells.into_iter().map(estimate).collect();
        self.take_out_crowds_next_door(layout, column, &mut estimates)?;
        Ok(estimates)
    }

    /// `small_at_most` is the most customers that a hidden cell has, if that is known.
    pub(crate) fn estimate_of(
        &self,
        origin: &Origin<'_>,
        cell: Cell,
        unit: Unit,
        small_at_most: Option<f64>,
    ) -> Estimate {
        let quantity = self.model.estimate(origin, &cell);
        let weight = cell.weight.unwrap_or(1.0);
        let floor = f64::from(origin.release.floor);
        let mut support = Support { floor, ..Support::default() };
        if let Some(people) = cell.people {
            let table = origin.release.marginals.iter().find(|table| table.name == origin.table);
            let sigma = table.map_or(0.0, |table| table.sigma);
            support = Support::of_customers(people.times(weight.recip()), sigma, floor);
            // Weights are published to a thousandth, both for a part and for its whole.
            support.shortfall += cell.weight.map_or(0.0, |_| 0.001 / weight * support.customers);
        }
        if let Some(measured) = cell.measured {
            (support.number, support.number_noise) =
                (measured.interval.value, measured.interval.value - measured.interval.lo);
        }
        let state = match (&quantity, cell.people, small_at_most) {
            (Some(_), ..) => State::Published,
            _ if cell.is_missing => State::NotMeasured,
            (None, None, Some(most)) => {
                support.customers = most / 2.0;
                State::TooSmall
            }
            // Its people are published, so the sum is under its own threshold.
            (None, Some(_), Some(_)) => State::TooSmall,
            (None, _, None) => State::Withheld,
        };
        Estimate {
            quantity,
            support,
            is_lower_bound: cell.measured.is_some_and(|measured| measured.range_high.is_none()),
            is_near_threshold: cell.is_near_threshold && state == State::Published,
            outage: cell.outage,
            place_error: cell.place_error,
            ..Estimate::absent(cell.labels, state, unit)
        }
    }
}

/// The most customers that a hidden cell of a table has, if all its hidden cells are known to be small.
fn small_at_most(layout: &Layout<'_>) -> Option<f64> {
    let record = layout.record().filter(|record| !record.left_out)?;
    hides_only_small_cells(layout.release).then(|| record.hidden_at_most())
}

/// The key that a table has for one of a request.
fn key_in(layout: &Layout<'_>, key: Dimension) -> Dimension {
    layout.keys().iter().copied().find(|other| are_alike(*other, key)).unwrap_or(key)
}

/// The filters and days of a request, as a table has their keys and labels. The most selective comes first.
fn filters_in(request: &Request, layout: &Layout<'_>) -> Vec<Filter> {
    let translate = |filter: &Filter| {
        let key = key_in(layout, filter.key);
        let label = |label: &String| match key {
            Dimension::GenderPlus => format!("{}+", label.trim_end_matches('+')),
            Dimension::Gender => label.trim_end_matches('+').to_owned(),
            _ => label.clone(),
        };
        Filter::new(key, filter.labels.iter().map(label))
    };
    let mut filters: Vec<Filter> = request.filters.iter().map(translate).collect();
    filters.sort_by_key(|filter| !is_place(filter.key));
    if let When::Days(days) = &request.when
        && layout.keys().contains(&Dimension::Day)
    {
        filters.push(Filter::new(Dimension::Day, days.iter().map(ToString::to_string)));
    }
    filters
}

/// The filters whose labels are added up.
fn summed_filters(request: &Request, layout: &Layout<'_>) -> Vec<Filter> {
    let mut filters = filters_in(request, layout);
    filters.retain(|filter| {
        filter.labels.len() > 1 && request.by.iter().all(|key| !are_alike(*key, filter.key))
    });
    filters
}

fn is_summed(request: &Request, layout: &Layout<'_>) -> bool {
    let is_one_day = matches!(&request.when, When::Days(days) if days.len() == 1);
    let adds = |key: &Dimension| *key != Dimension::Day || !is_one_day;
    layout.keys_to_add(request).iter().any(adds) || !summed_filters(request, layout).is_empty()
}

/// One estimate from its parts. `found` has every label that any cell of the request had.
fn add_up(
    request: &Request,
    layout: &Layout<'_>,
    found: &BTreeSet<(Dimension, String)>,
    has_all_pairs: bool,
    labels: Vec<String>,
    mut parts: Vec<Estimate>,
) -> Estimate {
    let (over_days, added, summed) = (
        request.measure.counted().over_days,
        layout.keys_to_add(request),
        summed_filters(request, layout),
    );
    // A month is its measured days, and so is a mean. Only a sum of named days lacks the others.
    let lacks_other_days = over_days == OverDays::Sum && matches!(request.when, When::Days(_));
    let is_by_day = added.iter().any(|key| [Dimension::Day, Dimension::DayType].contains(key));
    if is_by_day && !lacks_other_days && parts.iter().any(|part| part.state != State::NotMeasured) {
        parts.retain(|part| part.state != State::NotMeasured);
    }
    let is_needed = |filter: &&Filter| filter.key != Dimension::Day || lacks_other_days;
    let is_absent = |filter: &Filter| {
        filter.labels.iter().any(|label| !found.contains(&(filter.key, label.clone())))
    };
    let lacks_label = summed.iter().filter(is_needed).any(is_absent);
    let mut lacks_pairs = layout.is_of_pairs() && !has_all_pairs;
    if lacks_pairs && let Some(hidden) = hidden_pairs(request, layout, parts.len()) {
        parts.extend(hidden);
        lacks_pairs = false;
    }
    let is_mean = over_days == OverDays::Mean && added.contains(&Dimension::Day);
    let days: BTreeSet<&String> = layout
        .keys()
        .iter()
        .position(|key| *key == Dimension::Day)
        .into_iter()
        .flat_map(|day| parts.iter().filter_map(move |part| part.labels.get(day)))
        .collect();
    let parts_a_day = float(parts.len()) / float(days.len().max(1));
    let mut sum = if is_mean {
        Estimate::mean(labels, parts).times(parts_a_day)
    } else {
        Estimate::sum(labels, parts)
    };
    sum.lacks_parts |= lacks_label || lacks_pairs;
    sum
}

/// The hidden cells of a table of pairs, for the sum of the whole table. They have no rows, but the release counts them.
///
/// None if they outnumber the `published` ones, which leaves a sum without an upper end in any case.
fn hidden_pairs(request: &Request, layout: &Layout<'_>, published: usize) -> Option<Vec<Estimate>> {
    let (record, most_customers) = (layout.record()?, small_at_most(layout)?);
    if layout.basis == Basis::Adults && layout.release.facts().unserved_districts().is_some() {
        return None;
    }
    let hidden =
        record.cells_in_code_list.saturating_sub(record.cells_released + record.cells_missing);
    let hidden = usize::try_from(hidden).ok()?;
    let is_whole_table =
        request.keys().next().is_none() && usize::try_from(record.cells_released) == Ok(published);
    let mut small = Estimate::absent(Vec::new(), State::TooSmall, request.measure.unit);
    small.support.customers = most_customers / 2.0;
    (is_whole_table && hidden <= published).then(|| vec![small; hidden])
}

fn hides_nothing(layout: &Layout<'_>) -> bool {
    layout.record().is_some_and(|record| {
        record.cells_released + record.cells_missing >= record.cells_in_code_list
    })
}
