//! Tests the weights on the operator's own phones, and scales them.
//!
//! The busiest phones are thinned by half-hours until they look like the others. Their true figures stay the same, so
//! their estimates should too. If thinning loses 100 seen visits and the weights add 140 more than before, only 100/140 of
//! what the weights add is counted.

use super::histogram;
use super::radio::{HALF_HOUR_STEPS, half_hours_a_day};
use super::{NoisySum, Vector};
use crate::calendar::Calendar;
use crate::learned::{Learned, half_hours_at};
use crate::model::places::Place;
use crate::model::{Model, Month, Phone, Sighting};
use crate::numbers::{Decision, Dice, float, quantile};
use crate::parameters::{PRIOR_UNSEEN_SCALE_SPREAD, THINNED_KEEPS_MAX, THINNED_SHARE};

/// Visits, their hours, different visitors, trips and commuters.
const MEASURES: usize = 5;

/// For each measure, the seen rows that thinning loses and the unseen ones that it adds.
pub const COORDINATES: usize = 2 * MEASURES;

/// The standard deviation of what chance alone makes a person lose, over the root of what the weights add.
const SCATTER: f32 = 0.5;

/// No scale is greater.
const SCALE_MAX: f32 = 2.0;

/// One person's rows of a measure.
#[derive(Clone, Copy, Default)]
struct Total {
    seen: f32,
    unseen: f32,
}

impl Total {
    fn add(&mut self, unseen: f32) {
        self.seen += 1.0;
        self.unseen += unseen;
    }
}

pub fn vector(
    model: &mut Model,
    phone: Phone<'_>,
    district_of: &dyn Fn(&Place) -> Option<u16>,
) -> Vector {
    let (calendar, phone_use) = (model.context.calendar.clone(), model.context.learned.phone_use);
    let half_hours_of = |share: f32| half_hours_at(quantile(&phone_use, share));
    let half_hours = half_hours_a_day(phone.sightings, &calendar);
    if half_hours < half_hours_of(1.0 - THINNED_SHARE) {
        return Vector::new();
    }
    let dice = Dice { token: phone.token };
    let [like_phone, ..] = dice.uniforms(Decision::Thinning, usize::MAX);
    let kept_share = (half_hours_of(like_phone) / half_hours).min(THINNED_KEEPS_MAX);
    let sightings = thinned(phone.sightings, kept_share, dice);

    let whole = totals(model.infer(phone), &calendar, district_of);
    let thin = totals(
        model.infer(Phone { sightings: &sightings, placement: &[], ..phone }),
        &calendar,
        district_of,
    );
    // The units leave nearly every vector within its norm. Clipping would take most from those whose weights add most by
    // chance, and so raise the scales. Different districts grow about with the root of the days.
    let days = float(calendar.days());
    let units = [4.0 * days, 8.0 * days, 10.0 * days.sqrt(), 10.0 * days, 4.0];
    let mut vector = Vector::new();
    for (measure, ((whole, thin), unit)) in whole.iter().zip(thin).zip(units).enumerate() {
        vector.push((2 * measure, (whole.seen - thin.seen) / unit));
        vector.push((2 * measure + 1, (thin.unseen - whole.unseen) / unit));
    }
    vector
}

/// The sightings within the half-hours that are drawn to be kept.
fn thinned(sightings: &[Sighting], kept_share: f32, dice: Dice) -> Vec<Sighting> {
    let mut kept: Vec<Sighting> = Vec::new();
    for whole in sightings {
        for half_hour in whole.first / HALF_HOUR_STEPS..=whole.last / HALF_HOUR_STEPS {
            if dice.uniforms(Decision::Thinning, half_hour)[0] >= kept_share {
                continue;
            }
            let start = half_hour * HALF_HOUR_STEPS;
            let (first, last) =
                (whole.first.max(start), whole.last.min(start + HALF_HOUR_STEPS - 1));
            match kept.last_mut() {
                Some(before) if before.antenna == whole.antenna && before.last + 1 == first => {
                    before.last = last;
                }
                _ => kept.push(Sighting { first, last, antenna: whole.antenna }),
            }
        }
    }
    kept
}

/// A person's rows of each measure, by the rules that the count follows: a day weighs as its best seen stay, and a
/// visitor who was seen on several days weighs one.
fn totals(
    month: &Month,
    calendar: &Calendar,
    district_of: &dyn Fn(&Place) -> Option<u16>,
) -> [Total; MEASURES] {
    let [mut visits, mut hours, mut visitors, mut trips, mut commuters] =
        [Total::default(); MEASURES];
    let districts: Vec<Option<u16>> = month.places.iter().map(district_of).collect();
    let mut days: Vec<(u16, usize, f32)> = Vec::new();
    for stay in month.stays.iter().filter(|stay| stay.place != Month::HOME) {
        if let Some(district) = districts[stay.place] {
            let length = float(stay.end - stay.start) / float(2 * HALF_HOUR_STEPS);
            hours =
                Total { seen: hours.seen + length, unseen: hours.unseen + length * stay.unseen };
            let dates = calendar.day(stay.start)..=calendar.day(stay.end - 1);
            days.extend(dates.map(|day| (district, day, stay.unseen)));
        }
    }
    days.sort_unstable_by(|one, other| {
        (one.0, one.1).cmp(&(other.0, other.1)).then(one.2.total_cmp(&other.2))
    });
    days.dedup_by_key(|(district, day, _)| (*district, *day));
    for district in days.chunk_by(|one, next| one.0 == next.0) {
        for (.., unseen) in district {
            visits.add(*unseen);
        }
        visitors.add(if let [(.., unseen)] = district { *unseen } else { 0.0 });
    }
    month.trips.iter().for_each(|trip| trips.add(trip.unseen));
    if let Some(workplace) = month.workplace.filter(|workplace| workplace.is_commute) {
        commuters.add(workplace.unseen);
    }
    [visits, hours, visitors, trips, commuters]
}

/// Moves the scales from their priors as far as the measurement outweighs these: first all together, and then each alone.
pub fn learn(learned: &mut Learned, sum: &NoisySum) {
    let scale = &mut learned.unseen_scale;
    let scales = [
        &mut scale.visits,
        &mut scale.hours,
        &mut scale.visitors,
        &mut scale.trips,
        &mut scale.commuters,
    ];
    // For each measure: what the prior scale fails to put back, what it puts back, and the variance of the first.
    let errors: [[f32; 3]; MEASURES] = std::array::from_fn(|measure| {
        let (lost, added) = (sum.values[2 * measure], sum.values[2 * measure + 1]);
        let scale = *scales[measure];
        let variance =
            (1.0 + scale.powi(2)) * sum.sigma.powi(2) + SCATTER.powi(2) * (1.0 + added.abs());
        // A sum that may be noise alone says nothing.
        [lost - scale * added, scale * histogram::denoised(added, sum.sigma), variance]
    });
    let [spread_together, spread_alone] = PRIOR_UNSEEN_SCALE_SPREAD;
    let (mut evidence, mut precision) = (0.0, spread_together.powi(-2));
    for [error, put_back, variance] in errors {
        let variance = variance + (spread_alone * put_back).powi(2);
        evidence += put_back * error / variance;
        precision += put_back.powi(2) / variance;
    }
    let together = evidence / precision;
    for (scale, [error, put_back, variance]) in scales.into_iter().zip(errors) {
        let alone = put_back * (error - together * put_back)
            / (put_back.powi(2) + variance / spread_alone.powi(2));
        *scale = (*scale * (1.0 + together + alone)).clamp(0.0, SCALE_MAX);
    }
}
