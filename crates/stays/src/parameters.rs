//! Every number of the model that is not measured on the network, each with its unit and its reason.
//!
//! Times are in minutes and distances in metres. A *spacing* is the mean distance from an antenna to the three nearest
//! other masts. A *band* is three hours of one date, and counts once however many sightings it has.

use crate::unseen_scale::UnseenScale;

// Definitions. They are those of docs/definitions.md.

/// The finest time that is stored.
pub const STEP_MINUTES: u16 = 5;
/// The shortest stay.
pub const STAY_MINUTES_MIN: f32 = 15.0;
/// The shortest trip.
pub const TRIP_MIN_M: f32 = 500.0;
/// The shortest commute.
pub const COMMUTE_MIN_M: f32 = 1_000.0;
/// The shortest stay that counts as a day at work: a morning's shift or lessons. Most other outings are shorter.
pub const WORK_MINUTES_MIN: f32 = 180.0;
/// The least share of working days at a workplace: two days a week.
pub const WORK_DAYS_SHARE_MIN: f32 = 0.4;

// Where antennas and places lie.

/// Spacings from its mast to the middle of a directional antenna's area, which reaches about two thirds of the way to the next mast.
pub const ANTENNA_OFFSET: f32 = 0.4;
/// Degrees of the usual antenna's share of its mast: masts have three.
pub const USUAL_SECTOR_DEGREES: f32 = 120.0;
/// Spacings that a micro, pico or femto cell reaches.
pub const SMALL_CELL_REACH: f32 = 0.3;
/// The standard deviation of a place around the middle of its antenna, over the root of the antenna's area.
pub const PLACE_SCATTER: f32 = 0.25;
/// Masts that stand closer are one site, and a mast that is farther away says nothing more about an antenna's reach.
pub const SPACING_RANGE_M: [f32; 2] = [100.0, 5_000.0];
/// Where masts are few, such as at the edge of a town, an antenna ranks no higher than if so many others stood in each
/// squared spacing of its distance. An even network has about 3.6.
pub const RANKS_BY_AREA: f32 = 2.0;
/// No antenna serves a resting phone from farther away.
pub const NEIGHBOUR_MAX_M: f32 = 15_000.0;
/// The way to a place outside the geography, whose position is not stored: a usual commute.
pub const OUTSIDE_M: f32 = 15_000.0;
/// The way to another country: too far to go home for the night.
pub const ABROAD_M: f32 = 300_000.0;

// The usual home.

/// What a band by day says about the home, beside one from 21:00 to 06:00.
pub const HOME_BY_DAY: f32 = 0.05;
/// How much more a band counts near the address, so that three weeks away do not move the home.
pub const HOME_AT_ADDRESS: f32 = 10.0;
/// The night bands that the antenna nearest to the address starts with. They outweigh two bands by day nearby, or one
/// night elsewhere.
pub const HOME_PRIOR_BANDS: f32 = 0.15;
/// The share of bands from 21:00 to 06:00 among those in which a phone is seen at its home, and at a place that it only visits.
pub const NIGHT_SHARE_AT_HOME: f32 = 0.3;
/// See [`NIGHT_SHARE_AT_HOME`].
pub const NIGHT_SHARE_ON_VISITS: f32 = 0.03;
/// The prior odds that somebody's home is within the network that is loaded.
pub const HOME_IN_SIGHT_ODDS: f32 = 20.0;
/// Whoever is seen on no greater share of days, and never near their address, is on a visit.
pub const VISITOR_DAYS_SHARE_MAX: f32 = 0.2;
/// The nights that make a home certain enough to tell a move, if they are half of all that are loaded.
pub const FIRM_HOME_NIGHTS: u32 = 10;

// Places.

/// The sightings that the network's usual overlap counts as, beside a place's own: each room has its favourite antennas.
pub const OVERLAP_PRIOR_SIGHTINGS: f32 = 3.0;
/// A sighting that lasts counts as one more event for each so many minutes. It has one in every ten at least, but closer
/// ones say less.
pub const REPEAT_MINUTES: f32 = 20.0;
/// The share of a place's sightings that always follow the usual overlap, so that a rare antenna stays possible.
pub const STRAY_SHARE: f32 = 0.02;
/// The bands that new places count as, beside those at known places.
pub const NOVELTY_BANDS: f32 = 5.0;
/// The bands that the prior occupancy counts as, beside the person's own.
pub const HABIT_BANDS: f32 = 2.0;
/// The least occupancy of a place, as a share of the time in which its leading antenna is seen at that hour. Without it, an
/// office that is taken for the home on its first day would stay so, since each day is drawn like the others.
pub const OCCUPANCY_BY_ANTENNA: f32 = 0.3;
/// The prior share of time away from home from 06:00 to 24:00, and from 00:00 to 06:00.
pub const AWAY_BY_DAY: f32 = 0.35;
/// See [`AWAY_BY_DAY`].
pub const AWAY_BY_NIGHT: f32 = 0.03;
/// The prior length of a run at a place other than the home, and at the home.
pub const USUAL_RUN_MINUTES: f32 = 40.0;
/// See [`USUAL_RUN_MINUTES`].
pub const USUAL_HOME_MINUTES: f32 = 720.0;
/// The antennas' worth of area over which a step to a new place spreads, near the last one.
pub const NEW_PLACE_SPREAD: f32 = 25.0;
/// Metres a minute of the fastest ordinary travel, 90 km/h.
pub const SPEED_MAX: f32 = 1_500.0;
/// Few of a day's trips are longer, so a silent night far from home is spent where the person is.
pub const LONG_TRIP_M: f32 = 50_000.0;
/// The passes over a month. The second sees the habits of all days, and further ones move no total by over 3 %.
pub const SWEEPS: u32 = 2;

// Lengths of stays.

/// The edges of the classes of length, which grow by about a half each from the shortest stay on.
pub const LENGTH_EDGES: [f32; 15] =
    [0., 2., 4., 8., 15., 21., 30., 48., 75., 120., 200., 360., 480., 600., 1_500.];
/// The least minutes of travel for a kilometre, as a share of the slowness: the usual pace of a trip of 36 km.
pub const LEAST_TRAVEL: f32 = 1.0 / 6.0;
/// A place is on the way if it lengthens the way by no greater share.
pub const DETOUR: f32 = 0.15;
/// A run over 03:00 is a night's stay if the silences around it leave so much room.
pub const NIGHT_ROOM_MINUTES: f32 = 60.0;
/// A shorter absence from a place does not end the stay. Longer runs tell how long people stop, rather than whether they do.
pub const STOP_MINUTES: f32 = 30.0;

// Stopping and passing.

/// The minutes that a run must last to be no pass: those of a walk across an urban antenna's area.
pub const BRIEF_RUN_MINUTES: f32 = 10.0;
/// The weight of a brief run beside a lasting one. Lasting ones are rarer, so they get more of a person's norm.
pub const BRIEF_RUN_WEIGHT: f32 = 0.3;
/// The share of a person's squared norm that measures districts; the rest measures masts, which few operators can.
pub const DISTRICTS_SHARE_OF_NORM: f32 = 0.6;
/// The standard deviations of noise that a mast's runs need for a level of its own. Lasting runs are about a fifth of them,
/// and are then known to a third.
pub const MAST_LEVEL_SIGMAS: f32 = 15.0;
/// How far a place's lasting runs lie from those of its level, as a share, because its stays have other lengths than usual.
pub const WITHIN_LEVEL: f32 = 0.3;

// Journeys. The first four define the usual environment and a same-day visit (Regulation (EU) 692/2011, Article 2).

/// All that lies so near to the home, or to a place of routine, is usual. The regulation leaves the distance open.
pub const VICINITY_M: f32 = 20_000.0;
/// The visits a week that make a place one of routine: weekly ones, of which one in four may be left out.
pub const ROUTINE_VISITS_A_WEEK: f32 = 0.75;
/// A place in the country with more nights in one month is a second home, or the address is out of date.
pub const HOLIDAY_NIGHTS_MAX: usize = 21;
/// The shortest journey, and the least time at the destination of a same-day visit.
pub const JOURNEY_MINUTES_MIN: f32 = 180.0;
/// Somebody who is seen so near to 04:00 spends the night there.
pub const NIGHT_REACH_MINUTES: f32 = 120.0;
/// Three days: the longest silence within a journey. Roaming is dear, and a phone abroad changes between networks.
pub const JOURNEY_SILENCE_MINUTES_MAX: f32 = 4_320.0;
/// A phone that is used in so many half-hours a day is not silent for a night and so many minutes from 06:00 to 22:00,
/// unless it is out of the network's sight.
pub const BUSY_HALF_HOURS: usize = 12;
/// See [`BUSY_HALF_HOURS`].
pub const BUSY_SILENCE_MINUTES_MAX: f32 = 300.0;

// The unseen.

/// The most stays that one stay stands for. It bounds what one person adds to a figure.
pub const WEIGHT_MAX: f32 = 20.0;
/// The most stays between the two ends of a trip whose absence is allowed for.
pub const STOPS_BETWEEN_MAX: usize = 2;
/// The least pace of the clock of activity, as a share of its busiest hour.
pub const PACE_MIN: f32 = 0.02;
/// The share of phones, the busiest, that are thinned to test the weights.
pub const THINNED_SHARE: f32 = 0.25;
/// The greatest share of its half-hours that a thinned phone keeps.
pub const THINNED_KEEPS_MAX: f32 = 0.5;

// Priors of what is measured. They hold for small operators and first days.

/// The chance that a resting phone uses its commonest antenna; the others share the rest by their squared rank.
pub const PRIOR_SAME_ANTENNA: f32 = 0.7;
/// The chance that a resting phone keeps its antenna for no other reason than inertia, after up to 30, 90 and more minutes.
pub const PRIOR_INERTIA: [f32; 3] = [0.3, 0.1, 0.0];
/// Minutes of a trip over the root of its kilometres: 15 minutes for 4 km, and half an hour for 16 km.
pub const PRIOR_SLOWNESS: f32 = 7.5;
/// The pace of outings in each hour: few by night, rising from 06:00 and falling from 19:00. Phones are
/// used as its root, since they are used at home too.
pub const PRIOR_PACE: [f32; 24] = [
    0.1, 0.05, 0.02, 0.02, 0.02, 0.1, 0.3, 0.6, 1., 1., 1., 1., 1., 1., 1., 1., 1., 1., 1., 0.8,
    0.6, 0.4, 0.3, 0.2,
];
/// The mean half-hours a day in which a phone is used.
pub const PRIOR_HALF_HOURS: f32 = 8.0;
/// The standard deviation of the logarithm of a length, and of the use of a phone.
pub const PRIOR_LENGTH_SPREAD: f32 = 0.9;
/// The median minutes of a stay at a place with no other stay, with a short one, with a long one, and at the home.
pub const PRIOR_STAY_MINUTES: [f32; 4] = [60.0, 100.0, 360.0, 100.0];
/// The passes for each stay at such places: a trip crosses several places, but seldom one of its maker's own.
pub const PRIOR_PASSES: [f32; 4] = [1.0, 0.2, 0.1, 0.2];
/// How many times as many they are off the person's ways, on one of their usual ways, and on the way of that day.
pub const PRIOR_PASSES_BY_WAY: [f32; 3] = [0.7, 3.0, 15.0];
/// The share of what the weights add that is right. Some stays that are drawn were passes, and these already make up for
/// part of the unseen ones. They are brief and mostly at new places, so they add little to hours and most to visitors.
pub const PRIOR_UNSEEN_SCALE: UnseenScale =
    UnseenScale { visits: 0.7, hours: 1.0, visitors: 0.6, trips: 0.75, commuters: 1.0 };
/// By which share of themselves these differ between networks: all together, and each beside that.
pub const PRIOR_UNSEEN_SCALE_SPREAD: [f32; 2] = [0.15, 0.12];
/// The standard deviations of noise that a prior counts as in a histogram.
pub const PRIOR_SIGMAS: f32 = 4.0;
/// How differently two neighbouring classes of a histogram deviate from its prior, as the mean logarithm of a factor.
pub const PRIOR_LEVEL_STEP: f32 = 0.5;
