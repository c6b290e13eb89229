//! The place of work or study: where a person spends three hours on two working days of five, and comes from home.
//!
//! Somebody is seen at an office on 3 of 10 working days, and each of these stays weighs 2. That makes 6 days, so it is
//! their workplace. Such a person is seen there on fewer than two days with the chance 7/64, and is then missed. So each
//! one who is found stands for 64/57.

use crate::model::{Context, Month};
use crate::numbers::float;
use crate::parameters::{
    COMMUTE_MIN_M, STEP_MINUTES, WEIGHT_MAX, WORK_DAYS_SHARE_MIN, WORK_MINUTES_MIN,
};

/// Where a person works or studies.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Workplace {
    /// Its position among the month's places.
    pub place: usize,
    /// Whether it is 1 km or more from the home.
    pub is_commute: bool,
    /// How many like workers were missed, before [`crate::UnseenScale`] is applied.
    pub unseen: f32,
}

/// The working days on which a person had a long stay at one place.
#[derive(Clone, Copy, Default)]
struct Attendance {
    /// A bit for each day on which a stay there may have been long.
    days: u64,
    /// The expected number of long ones among them, and the same with those that silences hid.
    long_days: f32,
    weighted_days: f32,
}

impl Workplace {
    pub(crate) fn of(month: &Month, context: &Context) -> Option<Self> {
        let working_days = context.calendar.working_days();
        let attendances = attendances(month, context).into_iter().enumerate();
        let (place, attendance) = attendances
            .max_by(|one, other| one.1.weighted_days.total_cmp(&other.1.weighted_days))?;
        let seen = float(crate::numbers::index(attendance.days.count_ones()));
        // One long stay is an outing, unless only one working day is loaded.
        let needed = float(working_days.clamp(1, 2));
        if seen < needed || attendance.weighted_days < WORK_DAYS_SHARE_MIN * float(working_days) {
            return None;
        }
        let days = attendance.weighted_days.min(float(working_days));
        let chance = attendance.long_days / attendance.weighted_days;
        let never = (1.0 - chance).powf(days);
        let once = (needed - 1.0) * days * chance * (1.0 - chance).powf(days - 1.0);
        let metres = month.places[Month::HOME].distance_m(&month.places[place], &context.network);
        Some(Self {
            place,
            is_commute: metres >= COMMUTE_MIN_M,
            unseen: (1.0 / (1.0 - never - once)).clamp(1.0, WEIGHT_MAX) - 1.0,
        })
    }
}

/// The attendance at each place.
fn attendances(month: &Month, context: &Context) -> Vec<Attendance> {
    let calendar = &context.calendar;
    // A guest at a hotel has long stays there too, but does not come from home on those days.
    let mut days_at_home = 0_u64;
    for stay in month.stays.iter().filter(|stay| stay.place == Month::HOME) {
        days_at_home |= (2 << calendar.day(stay.end - 1)) - (1 << calendar.day(stay.start));
    }
    let mut attendances = vec![Attendance::default(); month.places.len()];
    for stay in &month.stays {
        let (day, attendance) = (calendar.day(stay.start), &mut attendances[stay.place]);
        let is_away = stay.place != Month::HOME;
        let is_in_country = month.places[stay.place].antenna != context.network.abroad();
        let is_long = float(stay.end - stay.start) * f32::from(STEP_MINUTES) >= WORK_MINUTES_MIN;
        // A drawn length would make a workplace a matter of luck where few days are loaded.
        let [chance, weighted] = match stay.drawn {
            Some(_) => stay.as_work,
            None if is_long => [1.0, 1.0 + stay.unseen],
            None => [0.0; 2],
        };
        let is_new_day = (days_at_home & !attendance.days) >> day & 1 == 1;
        if is_away && is_in_country && chance > 0.0 && is_new_day && !calendar.is_free(day) {
            attendance.days |= 1 << day;
            attendance.long_days += chance;
            attendance.weighted_days += weighted;
        }
    }
    attendances
}
