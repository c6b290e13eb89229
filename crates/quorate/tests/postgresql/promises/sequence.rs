//! Makes the sequence of a seed, from the steps that are possible in the model.
//!
//! Most steps matter only after certain others, as a restore does after a freeze. Such a meeting is a *hazard*. Of a few
//! random steps, the one that meets the most new hazards is taken.

use std::collections::{BTreeSet, HashSet};
use std::mem::discriminant;

use fastrand::Rng;

use super::model::{Edition, Model};
use super::step::{
    Delivery, Flaw, MONTHS, NOVEMBER, News, OBJECTING, OCTOBER, PRODUCTS, Question, Release,
    Revocation, Route, STEADY, Step, Topic,
};

const STEPS: usize = 28;
const CANDIDATES: usize = 3;

/// Each delivery is followed by counts, and a month's reserve pays for those of so many.
const DELIVERIES_OF_A_MONTH: usize = 4;

const FLAWS: [Flaw; 6] = [
    Flaw::UnknownColumn,
    Flaw::UnreadableList,
    Flaw::ObjectionsVanish,
    Flaw::NewKey,
    Flaw::ConsentJumps,
    Flaw::FalseObjections,
];

const REVOCATIONS: [Revocation; 5] = [
    Revocation::ShopLosesOctober,
    Revocation::ShopLosesDistricts,
    Revocation::CouncilEnds,
    Revocation::UserDisabled,
    Revocation::OfficerRemoved,
];

pub struct Sequence {
    pub steps: Vec<Step>,
    pub hazards: BTreeSet<&'static str>,
}

impl Sequence {
    pub fn of(seed: u64) -> Self {
        let (mut random, mut model) = (Rng::with_seed(seed), Model::default());
        let mut sequence = Self { steps: Vec::new(), hazards: BTreeSet::new() };
        let mut kinds = HashSet::new();
        // Some hazards take many deliveries, and others many decisions. So each seed leans to one side.
        let delivery_percent = random.choice([10, 80]).unwrap();
        while sequence.steps.len() < STEPS || model.is_frozen {
            let possible =
                std::iter::repeat_with(|| any_step(&model, delivery_percent, &mut random))
                    .filter(|step| is_possible(&model, *step));
            let best = possible.take(CANDIDATES).max_by_key(|step| {
                let new_hazards = (&met(&model, *step) - &sequence.hazards).len();
                (new_hazards, !kinds.contains(&discriminant(step)))
            });
            // The last counts need a folder that is not frozen.
            let step = best.filter(|_| sequence.steps.len() < STEPS).unwrap_or(Step::Thaw);
            sequence.hazards.extend(met(&model, step));
            sequence.steps.push(step);
            kinds.insert(discriminant(&step));
            model.apply(step);
        }
        sequence
    }
}

fn any_step(model: &Model, delivery_percent: u8, random: &mut Rng) -> Step {
    if random.u8(..100) < delivery_percent {
        return any_step_of_months(model, random);
    }
    let band = random.usize(OBJECTING);
    // Later months have no events, and no releases.
    let month = random.usize(OCTOBER..=NOVEMBER);
    // A baseline takes two releases of the series.
    let product = PRODUCTS.get(random.usize(..6)).unwrap_or(&"daily_presence");
    let release = Release { product, month };
    let topic = random.choice([Topic::Ages, Topic::Sites, Topic::Places]).unwrap();
    // Kinds that are seldom possible come up more often.
    match random.u8(..48) {
        0 => Step::Request { band, erases: random.bool() },
        1 => Step::MarkSite { site: random.usize(..2) },
        2 => Step::MarkPlace,
        3..13 => Step::Release(release),
        // The month's budget pays for no other product twice.
        13..25 => Step::Correct(Release { product: "residents", month }),
        25..29 => Step::Withdraw(release),
        29 => Step::Ask(Question { topic, month }),
        30..36 => Step::WithdrawAnswer(Question { topic, month }),
        36..42 => Step::Revoke(random.choice(REVOCATIONS).unwrap()),
        42 => Step::TokenForOfficer,
        43 => Step::Freeze,
        44 => Step::Thaw,
        45 => Step::BackUp,
        _ => Step::Restore { backup: random.usize(..model.backups.len().max(1)) },
    }
}

fn any_step_of_months(model: &Model, random: &mut Rng) -> Step {
    let band = random.usize(..=STEADY);
    match random.u8(..40) {
        0..2 => Step::NextMonth { renumbered: (band != STEADY).then_some(band) },
        2 => Step::Request { band: random.usize(OBJECTING), erases: random.bool() },
        _ => Step::Deliver(any_delivery(model, random)),
    }
}

fn any_delivery(model: &Model, random: &mut Rng) -> Delivery {
    let band = random.usize(OBJECTING);
    let news = [
        None,
        Some(News::Objection { band, route: Route::List }),
        Some(News::Objection { band, route: Route::Column }),
        Some(News::ConsentWithdrawn),
    ];
    Delivery {
        month: model.this_month() - random.usize(..2),
        news: random.choice(news).flatten(),
        flaw: FLAWS.get(random.usize(..=FLAWS.len())).copied(),
        is_nightly: random.bool(),
        is_confirmed: random.bool(),
    }
}

fn is_possible(model: &Model, step: Step) -> bool {
    let Model { folder, customers, revoked, .. } = model;
    if model.is_frozen && !matches!(step, Step::Thaw | Step::Restore { .. } | Step::Revoke(_)) {
        return false;
    }
    // A thaw needs both officers.
    let has_two_officers = !revoked.contains(&Revocation::OfficerRemoved);
    let is_up_to_date = folder.months.contains(&model.this_month());
    let is_made =
        |release, is_correction| model.readers.contains_key(&Edition { release, is_correction });
    match step {
        Step::Deliver(delivery) => is_deliverable(model, delivery),
        // Only a load tells which account a new number has, so one must come while the keys of the last still exist.
        Step::NextMonth { renumbered } => {
            is_up_to_date
                && model.this_month() + 1 < MONTHS.len()
                && renumbered.is_none_or(|band| !customers.renumbered.contains_key(&band))
        }
        Step::Request { band, erases } => {
            let is_new = !customers.objects(band) || erases && !customers.erased.contains(&band);
            is_new && (is_up_to_date || model.this_month() == NOVEMBER)
        }
        Step::MarkSite { site } => !model.sites.contains(&site),
        Step::MarkPlace => !model.has_clinic,
        Step::Release(release) => {
            folder.months.contains(&release.month) && !is_made(release, false)
        }
        Step::Correct(release) => {
            folder.months.contains(&release.month)
                && !model.lost_charges.contains(&release.month)
                && model.standing(release).is_some()
                && !is_made(release, true)
        }
        Step::Withdraw(release) => model.standing(release).is_some(),
        Step::Ask(question) => folder.months.contains(&question.month),
        Step::WithdrawAnswer(question) => {
            folder.asked.contains(&question) && !model.withdrawn_answers.contains(&question)
        }
        Step::Revoke(Revocation::OfficerRemoved) => has_two_officers && !model.is_frozen,
        Step::Revoke(revocation) => !revoked.contains(&revocation),
        Step::TokenForOfficer => true,
        Step::Freeze => has_two_officers,
        Step::Thaw => model.is_frozen,
        Step::BackUp => !folder.months.is_empty(),
        Step::Restore { backup } => backup < model.backups.len(),
    }
}

fn is_deliverable(model: &Model, delivery: Delivery) -> bool {
    let Delivery { month, news, flaw, is_nightly, is_confirmed } = delivery;
    let Model { folder, customers, deliveries, .. } = model;
    let is_further_day = folder.months.contains(&month);
    let is_history = deliveries.iter().any(|earlier| *earlier > month);
    let is_new = match news {
        Some(News::Objection { band, .. }) => !customers.objects(band),
        Some(News::ConsentWithdrawn) => customers.withdrawn_since.is_none(),
        None => true,
    };
    // A change can only be noticed against files that are loaded.
    let has_earlier_files = folder.months.iter().any(|loaded| *loaded <= month);
    let brings_list = matches!(news, Some(News::Objection { route: Route::List, .. }));
    let has_effect = match flaw {
        None => true,
        Some(Flaw::UnknownColumn) => news.is_some() && has_earlier_files,
        Some(Flaw::UnreadableList) => brings_list && has_earlier_files,
        Some(Flaw::ObjectionsVanish) => !customers.filed.is_empty() && has_earlier_files,
        Some(Flaw::NewKey) => {
            !customers.requests.is_empty() && has_earlier_files && !is_further_day
        }
        Some(Flaw::ConsentJumps) => has_earlier_files,
        Some(Flaw::FalseObjections) => is_further_day,
    };
    let is_refused = matches!(flaw, Some(Flaw::UnknownColumn | Flaw::UnreadableList));
    is_new
        && has_effect
        // Files with false contents would hide the news from the program.
        && (news.is_none() || flaw.is_none() || is_refused)
        && (!is_history || news.is_none() && flaw.is_none())
        && (!is_further_day || month == model.this_month() && (news.is_some() || flaw.is_some()))
        && (!is_nightly || is_further_day && (flaw.is_none() || is_refused))
        && (!is_confirmed || news.is_some())
        && deliveries.iter().filter(|earlier| **earlier == month).count() < DELIVERIES_OF_A_MONTH
}

/// The hazards that a step meets.
fn met(model: &Model, step: Step) -> BTreeSet<&'static str> {
    hazards(model, step).into_iter().filter_map(|(name, is_met)| is_met.then_some(name)).collect()
}

pub fn all_hazards() -> BTreeSet<&'static str> {
    hazards(&Model::default(), Step::Thaw).into_iter().map(|(name, _)| name).collect()
}

/// Every hazard, and whether this step meets it.
fn hazards(model: &Model, step: Step) -> Vec<(&'static str, bool)> {
    [of_deliveries(model, step), of_decisions(model, step), of_restores(model, step)].concat()
}

fn of_deliveries(model: &Model, step: Step) -> Vec<(&'static str, bool)> {
    let Model { folder, customers, .. } = model;
    let delivery = if let Step::Deliver(delivery) = step { Some(delivery) } else { None };
    let flaw = delivery.and_then(|delivery| delivery.flaw);
    let news = delivery.and_then(|delivery| delivery.news);
    let opens = delivery.map(|delivery| delivery.month).filter(|new| !folder.months.contains(new));
    let has_lost_key_and_number = customers.requests.iter().any(|(band, asked_in)| {
        model.has_expired(*asked_in) && customers.renumbered.get(band) > Some(asked_in)
    });
    let is_before_objection =
        opens.is_some_and(|month| customers.filed.values().any(|filed| filed.since > month));
    let has_column = customers.filed.values().any(|filed| filed.route == Route::Column);
    let is_objection = matches!(news, Some(News::Objection { .. }));
    vec![
        (
            "an objector has a new number, and the keys of the objection are destroyed",
            opens == Some(model.this_month()) && has_lost_key_and_number,
        ),
        ("history is loaded after an objection", is_before_objection),
        (
            "objections vanish from the column",
            flaw == Some(Flaw::ObjectionsVanish) && opens.is_some() && has_column,
        ),
        ("objectors have other ids", flaw == Some(Flaw::NewKey)),
        (
            "the nightly run refuses a delivery with objections",
            flaw == Some(Flaw::UnknownColumn)
                && is_objection
                && delivery.is_some_and(|delivery| delivery.is_nightly),
        ),
        ("a newer list cannot be read", flaw == Some(Flaw::UnreadableList)),
        ("consent jumps", flaw == Some(Flaw::ConsentJumps)),
        ("false objections meet the purge", flaw == Some(Flaw::FalseObjections)),
        (
            "consent is withdrawn for stored visits",
            news == Some(News::ConsentWithdrawn) && !folder.months.is_empty(),
        ),
        (
            "rows are deleted after a decision",
            delivery.is_some_and(|delivery| delivery.is_confirmed) && !folder.months.is_empty(),
        ),
    ]
}

fn of_decisions(model: &Model, step: Step) -> Vec<(&'static str, bool)> {
    let stands = |product, month| model.standing(Release { product, month }).is_some();
    let has = |product| stands(product, OCTOBER) || stands(product, NOVEMBER);
    let has_former_reader = match step {
        Step::Withdraw(release) | Step::Correct(release) => {
            model.standing(release).is_some_and(|edition| {
                model.readers[&edition].contains("council")
                    && !model.readers_today(release).contains("council")
            })
        }
        _ => false,
    };
    let has_baseline = stands("daily_presence", OCTOBER) && stands("daily_presence", NOVEMBER);
    let gives_baseline = has("daily_presence")
        && matches!(step, Step::Release(Release { product: "daily_presence", .. }));
    let closes_october = matches!(
        step,
        Step::Revoke(Revocation::ShopLosesOctober)
            | Step::Withdraw(Release { product: "daily_presence", month: OCTOBER })
    );
    vec![
        (
            "a site is marked after its release",
            matches!(step, Step::MarkSite { .. }) && has("web_audience"),
        ),
        (
            "a place is marked after a release",
            matches!(step, Step::MarkPlace) && PRODUCTS.into_iter().any(has),
        ),
        ("a series gets a baseline", gives_baseline),
        ("the month of a baseline is closed", closes_october && has_baseline),
        ("a former reader is owed a notice", has_former_reader),
        ("an answer is withdrawn", matches!(step, Step::WithdrawAnswer(_))),
        ("an engineer wants an officer's token", matches!(step, Step::TokenForOfficer)),
    ]
}

fn of_restores(model: &Model, step: Step) -> Vec<(&'static str, bool)> {
    // Any other step undoes nothing, like the restore of this very moment.
    let then = if let Step::Restore { backup } = step { &model.backups[backup] } else { model };
    let revoked = &model.revoked - &then.revoked;
    let had_any = |closed: BTreeSet<Edition>| !closed.is_disjoint(&then.folder.editions);
    let has_rows = then.folder.months.iter().any(|month| !model.has_expired(*month));
    vec![
        ("a restore after an erasure", model.customers.erased != then.customers.erased && has_rows),
        ("a restore after a freeze", model.is_frozen && !then.is_frozen),
        ("a restore after a withdrawal", had_any(&model.withdrawn - &then.withdrawn)),
        ("a restore after a correction", had_any(&model.superseded - &then.superseded)),
        ("a restore after a narrowed agreement", revoked.contains(&Revocation::ShopLosesDistricts)),
        ("a restore after an ended agreement", revoked.contains(&Revocation::CouncilEnds)),
        ("a restore after a disabled user", revoked.contains(&Revocation::UserDisabled)),
        ("a restore after a removed officer", revoked.contains(&Revocation::OfficerRemoved)),
    ]
}
