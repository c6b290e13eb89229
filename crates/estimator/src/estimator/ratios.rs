//! Quotients of two measures, shares of a whole, and indexes.

use std::collections::HashMap;

use error::Result;
use publication::dimension::Dimension;
use support::float;

use super::{Estimator, Layout};
use crate::estimate::{Answer, Estimate, State, Support, bound_small_parts};
use crate::measure::{Quotient, Unit};
use crate::model::is_site;
use crate::quantity::{Quantity, Source};
use crate::request::{Request, When, are_alike};

impl<'published> Estimator<'published> {
    /// Whether a table has what a request divides by; true of a measure that is no quotient.
    ///
    /// # Errors
    /// A fault when a release cannot be read.
    pub fn has_divisors(&self, request: &Request) -> Result<bool> {
        let crate::measure::Formula::Quotient(quotient) = &request.measure.formula else {
            return Ok(true);
        };
        let of_divisors =
            request.without(|key| quotient.over_all_sites && is_site(key)).of(quotient.over);
        Ok(of_divisors.check().is_ok() && !self.choose(&of_divisors, None)?.is_empty())
    }

    pub(super) fn quotients(
        &self,
        request: &Request,
        quotient: &Quotient,
    ) -> Result<Option<Answer<'published>>> {
        let Some(mut answer) = self.count(&request.without(|_| false).of(quotient.of), None)?
        else {
            return Ok(None);
        };
        let of_divisors =
            request.without(|key| quotient.over_all_sites && is_site(key)).of(quotient.over);
        let Some(divisors) = self.beside(&mut answer, of_divisors, None)? else { return Ok(None) };
        let days = answer.releases[0]
            .days()
            .filter(|_| quotient.is_daily)
            .map_or(1.0, |days| float(days.loaded));
        let unit = request.measure.unit;
        answer.estimates = divisors.apply(&answer, unit, |dividend, divisor| match unit {
            Unit::Percent => dividend.percent_of(divisor),
            _ if !have_same_cells(dividend, divisor) => {
                Estimate::absent(dividend.labels.clone(), State::Withheld, unit)
            }
            _ => dividend.over(divisor, unit).times(1.0 / days),
        });
        Ok(Some(answer))
    }

    /// The index of a group is its share of the subject over its share of everybody. That equals the subject's reach in
    /// the group over its reach among everybody.
    pub(super) fn indexes(&self, request: &Request) -> Result<Option<Answer<'published>>> {
        let Some(mut answer) = self.count(&request.without(|_| false), None)? else {
            return Ok(None);
        };
        let Some(subjects) = self.all_groups_together(&mut answer, request)? else {
            return Ok(None);
        };
        for base in request.measure.counted().index_bases {
            let of_groups = request.without(|key| !key.partitions_people()).of(base);
            let groups = self.beside(&mut answer, of_groups.clone(), None)?;
            let everybody = self.all_groups_together(&mut answer, &of_groups)?;
            let Some((groups, everybody)) = groups.zip(everybody) else { continue };
            let Some(everybody) = everybody.estimates.values().next() else { continue };
            let reach = groups.apply(&answer, Unit::Percent, Estimate::percent_of);
            answer.estimates = subjects.apply(&answer, Unit::Percent, Estimate::percent_of);
            answer.estimates = groups.apply(&answer, Unit::Index, |share, group| {
                share.over(&group.percent_of(everybody), Unit::Index)
            });
            // An index would tell a reach that is withheld.
            for (index, reach) in answer
                .estimates
                .iter_mut()
                .zip(reach)
                .filter(|(_, reach)| reach.state == State::Withheld)
            {
                *index = Estimate { unit: Unit::Index, ..reach };
            }
            return Ok(Some(answer));
        }
        Ok(None)
    }

    /// The wholes of a request's groups. Each is the sum of the groups in their own table, so that their shares add up
    /// and their indexes average 100. Where that sum lacks parts, it is the published total.
    fn all_groups_together(
        &self,
        answer: &mut Answer<'published>,
        of_groups: &Request,
    ) -> Result<Option<Divisors>> {
        let mut of_groups = of_groups.without(|_| false);
        if !matches!(of_groups.when, When::Days(_)) {
            of_groups.when = When::Month(answer.releases[0].period.parse()?);
        }
        of_groups.basis = answer.basis;
        let of_wholes = of_groups.without(Dimension::partitions_people);
        let Some(mut wholes) = self.beside(answer, of_wholes.clone(), None)? else {
            return Ok(None);
        };
        let mut layouts = self.layouts_beside(answer, &of_groups)?;
        layouts.retain(|layout| self.keys_added_for(&of_wholes, layout).is_some());
        let sums = self.count_in(&of_wholes, &layouts)?.into_iter().flat_map(|sums| sums.estimates);
        let sums = sums.filter(|sum| sum.state == State::Published && !sum.lacks_parts);
        wholes.estimates.extend(sums.map(|sum| (sum.labels.clone(), sum)));
        Ok(Some(wholes))
    }

    /// The tables of a request that stands beside an answer. Those of the answer's own release have the same people and
    /// bounds, and are the same for every reader of that release.
    fn layouts_beside(
        &self,
        answer: &Answer<'_>,
        request: &Request,
    ) -> Result<Vec<Layout<'published>>> {
        let of_release = self.choose(request, Some(&answer.releases[0].product))?;
        if of_release.first().is_some_and(|layout| layout.keys_to_add(request).is_empty()) {
            return Ok(of_release);
        }
        self.choose(request, None)
    }

    pub(super) fn shares(&self, request: &Request) -> Result<Option<Answer<'published>>> {
        let Some(divided) = request.by.last().copied() else { return Ok(None) };
        let of_parts = request.without(|key| key == divided).by(divided);
        let Some(mut answer) = self.count(&of_parts, None)? else { return Ok(None) };
        let layouts = self.choose(&of_parts, None)?;
        let lists_hidden = layouts.iter().all(|layout| !layout.is_of_pairs())
            && (divided.level().is_none() || self.published.sees_all_places());
        let product = answer.releases[0].product.as_str();
        // Only the total of the same release was guarded against a subtraction of these parts.
        let totals =
            self.beside(&mut answer, request.without(|key| key == divided), Some(product))?;
        let (mut wholes, mut positions) = (Vec::<Vec<Estimate>>::new(), HashMap::new());
        for part in std::mem::take(&mut answer.estimates) {
            let position = *positions
                .entry(part.labels[..part.labels.len() - 1].to_vec())
                .or_insert_with(|| {
                    wholes.push(Vec::new());
                    wholes.len() - 1
                });
            wholes[position].push(part);
        }
        for mut parts in wholes {
            let total = totals.as_ref().and_then(|totals| totals.of(&answer.by, &parts[0]));
            // A total that is itself the sum of the published parts says nothing of the others.
            let total = total.filter(|total| !total.lacks_parts);
            let rest = Rest::of(&mut parts, lists_hidden, total.map(|total| &total.support));
            answer.estimates.extend(percentages(parts, rest.as_ref()));
        }
        if let [layout] = &layouts[..] {
            self.take_shares_of_catchments(&of_parts, layout, &mut answer.estimates)?;
        }
        if let Some(wanted) = request.labels_of(divided) {
            let is_wanted = |label: &String| {
                wanted
                    .iter()
                    .any(|other| other.trim_end_matches('+') == label.trim_end_matches('+'))
            };
            answer.estimates.retain(|share| share.labels.last().is_some_and(is_wanted));
        }
        Ok(Some(answer))
    }

    /// The counts of another request for the same days and people as an answer, to whose releases it adds its own.
    pub(super) fn beside(
        &self,
        answer: &mut Answer<'published>,
        mut request: Request,
        product: Option<&str>,
    ) -> Result<Option<Divisors>> {
        let release = answer.releases[0];
        if !matches!(request.when, When::Days(_)) {
            request.when = When::Month(release.period.parse()?);
        }
        request.basis = answer.basis;
        let layouts = match product {
            Some(_) => self.choose(&request, product)?,
            None => self.layouts_beside(answer, &request)?,
        };
        let Some(mut other) = self.count_in(&request, &layouts)? else { return Ok(None) };
        // A total that lacks parts is taken from the dividend's own table instead.
        if other.table != answer.table
            && other.estimates.iter().any(|sum| sum.lacks_parts)
            && request.filters.is_empty()
            && request.by.is_empty()
        {
            let mut layouts = self.layouts(request.measure, &request.when, request.basis)?;
            layouts.retain(|layout| {
                layout.release.id == release.id
                    && layout.table.name() == answer.table
                    && self.keys_added_for(&request, layout).is_some()
            });
            other = self.count_in(&request, &layouts[..layouts.len().min(1)])?.unwrap_or(other);
        }
        let has_same_days =
            other.releases[0].days().is_none_or(|days| Some(days) == release.days());
        if other.basis != answer.basis
            || !has_same_days
            || other.releases[0].coverage != release.coverage
        {
            return Ok(None);
        }
        for release in other.releases {
            answer.releases.extend(
                answer.releases.iter().all(|known| known.id != release.id).then_some(release),
            );
        }
        // Only two sums of one table can lack the same parts.
        let is_usable = |divisor: &Estimate| !divisor.lacks_parts || other.table == answer.table;
        let estimates = other
            .estimates
            .into_iter()
            .filter(is_usable)
            .map(|estimate| (estimate.labels.clone(), estimate));
        Ok(Some(Divisors { by: other.by, estimates: estimates.collect() }))
    }
}

/// Estimates with some of the keys of another answer.
pub(super) struct Divisors {
    by: Vec<Dimension>,
    estimates: HashMap<Vec<String>, Estimate>,
}

impl Divisors {
    /// The one that belongs to an estimate whose labels have the keys `by`.
    pub fn of(&self, by: &[Dimension], estimate: &Estimate) -> Option<&Estimate> {
        let label = |key: &Dimension| {
            Some(estimate.labels[by.iter().position(|other| are_alike(*other, *key))?].clone())
        };
        self.estimates.get(&self.by.iter().map(label).collect::<Option<Vec<_>>>()?)
    }

    fn apply(
        &self,
        answer: &Answer<'_>,
        unit: Unit,
        divide: impl Fn(&Estimate, &Estimate) -> Estimate,
    ) -> Vec<Estimate> {
        let absent = Estimate::absent(Vec::new(), State::Withheld, unit);
        let divide = |dividend| divide(dividend, self.of(&answer.by, dividend).unwrap_or(&absent));
        answer.estimates.iter().map(divide).collect()
    }
}

/// Whether a mean of two sums is one. The nights of six destinations over the trips of one of them are no length of stay.
fn have_same_cells(dividend: &Estimate, divisor: &Estimate) -> bool {
    let [above, below] = [dividend.support, divisor.support];
    let lack_the_same = (above.customers - below.customers).abs()
        <= above.customers_noise.hypot(below.customers_noise);
    dividend.state != State::Published
        || dividend.is_lower_bound == divisor.is_lower_bound
            && (!divisor.lacks_parts || lack_the_same)
        || dividend.is_lower_bound && !divisor.is_lower_bound && !divisor.lacks_parts
}

/// The part of a whole that is not published. It belongs to the divisor of shares, and is never shown.
pub(super) struct Rest {
    pub quantity: Quantity,
    /// The customers that it surely has.
    pub customers: f64,
}

impl Rest {
    pub const NOBODY: Self = Self { quantity: Quantity::exact(0.0), customers: 0.0 };

    /// None if its size is unknown, so that shares of the published parts would be too high.
    ///
    /// With `lists_hidden`, `parts` has a row for each hidden cell. Those that are too small get their stand-ins.
    pub fn of(parts: &mut [Estimate], lists_hidden: bool, total: Option<&Support>) -> Option<Self> {
        let is_bounded = |part: &Estimate| part.state != State::Withheld && !part.lacks_parts;
        if lists_hidden && parts.iter().all(is_bounded) {
            bound_small_parts(parts);
            let small = parts.iter().filter(|part| part.state == State::TooSmall);
            return Some(Self {
                quantity: Quantity::sum(small.filter_map(|part| part.quantity.as_ref())),
                ..Self::NOBODY
            });
        }
        let total = total.filter(|total| total.number > 0.0)?;
        let published: Vec<&Estimate> =
            parts.iter().filter(|part| part.state == State::Published).collect();
        let measured = Support::sum(published.iter().map(|part| &part.support));
        // The hidden people were missed as the published ones were, so they get their correction and their errors.
        let published_number = measured.number.max(1.0);
        let noise = total.number_noise / published_number;
        let times_published = Quantity::exact((total.number / published_number).max(1.0))
            .with_error(Source::noise().of("rest"), noise, noise);
        let estimated = Quantity::sum(published.iter().filter_map(|part| part.published()));
        // The whole has the noise of the total alone: what noise adds to a part, it takes from the rest.
        let whole = estimated
            .clone()
            .with_noise_times(0.0)
            .combine(&times_published, |published, times| published * times);
        Some(Self {
            quantity: whole.combine(&estimated, |whole, published| whole - published),
            customers: measured.rest_of(total).max(0.0),
        })
    }
}

/// Each part as a percentage of the published parts and the rest; none is published if the rest is unknown.
pub(super) fn percentages(parts: Vec<Estimate>, rest: Option<&Rest>) -> Vec<Estimate> {
    let Some(rest) = rest else {
        let absent = |part: Estimate| {
            let state = if part.state == State::Published { State::Withheld } else { part.state };
            Estimate::absent(part.labels, state, Unit::Percent)
        };
        return parts.into_iter().map(absent).collect();
    };
    unguarded_percentages(parts, rest).into_iter().map(Estimate::guarded).collect()
}

/// The same before the floor is applied to what each leaves.
pub(super) fn unguarded_percentages(mut parts: Vec<Estimate>, rest: &Rest) -> Vec<Estimate> {
    let published = || parts.iter().filter(|part| part.state == State::Published);
    let whole = Quantity::sum(published().filter_map(Estimate::published).chain([&rest.quantity]));
    // A published cell has the floor's people whatever its noise is.
    let customers =
        published().map(|part| part.support.customers.max(part.support.floor)).sum::<f64>()
            + rest.customers;
    for part in &mut parts {
        part.quantity = part.quantity.as_ref().map(|quantity| quantity.over(&whole).times(100.0));
        part.support.customers = part.support.customers.max(part.support.floor);
        (part.unit, part.support.whole) = (Unit::Percent, customers);
    }
    parts
}
