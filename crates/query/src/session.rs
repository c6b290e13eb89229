//! The query session answers decided statements for one partner.
//!
//! 1. It gives a repeated question its earlier figures, and reuses stored answers unchanged.
//! 2. It checks that the remaining cost fits the reserve as a whole; otherwise it charges nothing.
//! 3. It sends each remaining question to the release executor.
//! 4. It hides the parts that would give a small group by subtraction.
//! 5. It computes the free part over the answers.

mod accuracy;
pub(crate) mod answer_text;
mod coarser;
mod counts;
mod estimates;
mod legacy;
mod markings;
pub(crate) mod planner;
mod quote;
mod released_answers;
mod repeats;
mod steps;
mod weighted;
mod worth_paying;

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::Arc;

use arrow::array::RecordBatch;
use arrow::datatypes::{DataType, SchemaRef};
use engine::publish;
use engine::run::{Due, Partner, Run, Use};
use error::Code;
use estimator::Estimator;
use ledger::disk::Machine;
use planning::plan::PrivatePlan;
use planning::policy::questions;
use privacy::{Budget, Rho, Strata};
use publication::scan::Cells;
use publication::{Manifest, Period, Publication};
use vault::Vault;

use self::planner::{Decision, Planner};
pub use self::quote::{Price, Quote, Remaining};
use self::steps::{FirstDues, Measured};
use crate::answer::Rows;
use crate::answer::corrections::Corrections;
use crate::answer::free_part::Work;
use crate::answer::notices::{Caution, Notices, PUBLISHED_ALREADY};
use crate::answer::question_cost::Paid;
use crate::answer::reuse;
use crate::answer::subtraction::{HIDDEN_PARTS, SubtractionGuard};
use crate::answer::suppression_notices::{Beside, beside};
use crate::error::{Error, Result};
use crate::parse::statement::{Parsed, parse};
use crate::plan::catalog::{Database, Free, FreeCatalog};
use crate::plan::functions::{self, BudgetFunctions};
use crate::plan::snapshot_cache::{QueryContext, SnapshotCache};
use crate::price::explain::{self, Menu};
use crate::price::priced_question::Planned;
use crate::price::{Priced, Readings};
use crate::released::{Current, Readable, Slice};
use crate::schema::fixed_table::Fixed;
use crate::schema::table_description::{ESTIMATES, FIGURES};

/// A query session: it decides and answers statements for one partner.
pub struct QuerySession<'run> {
    run: &'run Run<'run>,
    context: Arc<QueryContext>,
    partner: Partner,
    /// Whether questions are measured again even if a stored answer exists.
    pub fresh: bool,
    /// Whether the counts and sums of questions are of the adult population, and not of customers.
    pub weighted: bool,
    /// Whether the bounds of numbers about stays are their ranges, which include the method's error.
    pub ranges: bool,
    /// The planner that decides its statements.
    pub planner: Planner<'run>,
}

/// What a statement would cost now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cost {
    /// What its questions cost each person.
    pub whole: Budget,
    /// The part that is still to be paid: stored answers are free.
    pub due: Budget,
}

/// The answer of a statement.
pub struct Answer {
    /// Its columns.
    pub schema: SchemaRef,
    /// Its rows.
    pub rows: Vec<RecordBatch>,
    /// Its questions, in order; none when it is free.
    pub paid: Vec<Paid>,
}

/// What remains of a statement after its questions are paid for.
pub enum Paying {
    /// Nothing.
    Told(Answer),
    /// The free part, and what was paid.
    Left(Work, Vec<Paid>),
}

impl<'run> QuerySession<'run> {
    /// A session for `partner` over a database, and the month of questions that name no day.
    ///
    /// # Errors
    /// A fault when vault or ledger cannot be read.
    pub fn open(
        run: &'run Run<'run>,
        cache: &SnapshotCache,
        (database, period): (Database, Option<Period>),
        partner: Partner,
    ) -> Result<Self> {
        Self::over(run, (&cache.context(run)?, cache), (database, period), partner)
    }

    /// A session over these months.
    ///
    /// # Errors
    /// A fault when the ledger cannot be read.
    pub fn over(
        run: &'run Run<'run>,
        (context, cache): (&Arc<QueryContext>, &SnapshotCache),
        (database, period): (Database, Option<Period>),
        partner: Partner,
    ) -> Result<Self> {
        let catalog = cache.catalog(run, context, database, &partner)?;
        let context = Arc::clone(&catalog.context);
        let mut planner = Planner::new(run.policy, database, catalog, period)?;
        planner.agreed = partner.months;
        planner.clock = Some((run.clock, &run.instance.config.timezone));
        Ok(Self { run, context, partner, fresh: false, weighted: false, ranges: false, planner })
    }

    /// Decides a statement for the partner: its free part, its questions and their cost. Reads and charges nothing.
    ///
    /// # Errors
    /// `Q…` with the rule, the position and a remedy; `A07` for a question about places outside the partner's
    /// agreement; `A…` as [`Run::allow`].
    pub fn decide(&self, sql: &str) -> Result<Decision> {
        self.decide_parsed(&parse(sql)?)
    }

    /// Decides a statement that is already parsed.
    ///
    /// # Errors
    /// As [`Self::decide`].
    pub fn decide_parsed(&self, parsed: &Parsed) -> Result<Decision> {
        let mut decision = self.planner.decide_parsed(parsed)?;
        if let Some(places) = &self.partner.places {
            decision.check_places(places, &self.context.lists)?;
        }
        let (products, months) = (decision.products(), decision.months());
        let wanted = Use {
            products: &products.iter().map(String::as_str).collect::<Vec<_>>(),
            question: !months.is_empty(),
            periods: &months.iter().map(String::as_str).collect::<Vec<_>>(),
            ..Use::default()
        };
        self.run.allow_plans(&self.partner, &wanted, decision.plans())?;
        let interrupted = wanted.question.then(|| self.run.publish_sealed_result()).flatten();
        for planned in
            decision.questions.iter_mut().filter(|planned| !planned.asked.question.nothing)
        {
            planned.identity = Some(repeats::identity(&planned.priced)?);
        }
        self.choose_accuracy(&mut decision)?;
        for planned in
            decision.questions.iter_mut().filter(|it| !self.fresh && !it.asked.question.nothing)
        {
            if let Some(wider) = self.wider(&planned.priced)? {
                planned.priced = wider;
            }
            self.repeat(planned)?;
        }
        // A new measurement that a full disk interrupted has just been stored, and is not made once more.
        if let Some(id) = interrupted.filter(|_| self.fresh) {
            for planned in decision.paid_questions() {
                let answer = self.run.answered(&planned.priced.plan)?;
                if let Some(answer) = answer.filter(|answer| answer.manifest.id == id) {
                    planned.stands.get_or_init(|| (answer, planned.priced.readings.clone()));
                }
            }
        }
        for planned in &mut decision.questions {
            // What a dry run calls free is free.
            if planned.steps.is_some() && self.due(planned)?.is_none() {
                planned.steps = None;
            }
        }
        decision.paid_questions().try_for_each(|planned| self.check_sites(planned))?;
        Ok(decision)
    }

    /// The question over the wider places of a stored answer that has its count: sums are added to that answer, so that the count
    /// keeps its one value.
    fn wider(&self, priced: &Priced) -> Result<Option<Priced>> {
        let has_amounts = priced.plan.marginals().any(|it| it.1.has_amounts());
        let snapshot = self.context.snapshots.get(&priced.plan.period);
        let Some((place, snapshot)) = priced.place().zip(snapshot).filter(|_| has_amounts) else {
            return Ok(None);
        };
        let is_stored = |it: &Priced| -> Result<bool> {
            Ok(
                !matches!(self.run.due(&it.plan, &snapshot.homes)?, Due::Plan(plan) if plan.extends.is_none()),
            )
        };
        if is_stored(priced)? {
            return Ok(None);
        }
        let mut tried = BTreeSet::new();
        for (manifest, _) in self.run.shared_answers(&priced.plan)?.iter() {
            let is_by_place = manifest.codes_hash.contains_key(place.dimension.name());
            let Some(asked) = manifest.question.as_ref().filter(|_| is_by_place) else { continue };
            let theirs = asked.filters.iter().find(|it| it.dimension == place.dimension);
            if theirs.is_none_or(|it| it.contains(place))
                && tried.insert(theirs.map(|it| it.bins.clone()))
            {
                let wider =
                    priced.over(theirs, &self.context.lists_of(snapshot.period).codes, snapshot);
                if is_stored(&wider)? {
                    return Ok(Some(wider));
                }
            }
        }
        Ok(None)
    }

    /// What the partner may read at no cost, with the rows that the files list, and the releases behind it.
    ///
    /// # Errors
    /// `A…` as [`Run::allow`]; a fault when a release differs from what was published.
    pub fn readable(&self) -> Result<Free> {
        let FreeCatalog { tables, views } = self.free_catalog()?;
        let listed = Slice { cells: Cells::Listed, ..Slice::default() };
        let released =
            tables.into_iter().filter(|table| ![ESTIMATES, FIGURES].contains(&table.about.schema));
        let tables = released.map(|it| {
            let rows = it.batch(&listed, &it.about.columns)?;
            Ok((it.about, Fixed::new(rows)))
        });
        Ok(Free {
            tables: tables.collect::<Result<_>>()?,
            views,
            released: Arc::clone(&self.planner.released),
        })
    }

    /// The same tables and those of estimates, whose rows are read when they are needed.
    ///
    /// # Errors
    /// As [`Self::readable`].
    #[doc(hidden)]
    pub fn free_catalog(&self) -> Result<FreeCatalog> {
        self.run.allow(&self.partner, &Use::default())?;
        self.planner.free()
    }

    /// The current releases of each product that the partner may read; of one product, if `only` names it.
    ///
    /// # Errors
    /// `A…` as [`Run::allow`]; a fault when a release differs from what was published.
    pub fn current(&self, only: Option<&str>) -> Result<Vec<Current>> {
        self.run.allow(&self.partner, &Use { products: only.as_slice(), ..Use::default() })?;
        let products = planning::product::all().map(|it| it.name);
        let wanted = products.filter(|it| only.is_none_or(|only| only == *it));
        wanted.filter_map(|it| self.planner.released.current(it, false).transpose()).collect()
    }

    /// All that the partner may read, its own zones included, for the estimator.
    ///
    /// # Errors
    /// As [`Self::current`].
    #[doc(hidden)]
    pub fn published(&self) -> Result<Readable> {
        self.run.allow(&self.partner, &Use::default())?;
        let products: Vec<&str> = planning::product::all().map(|product| product.name).collect();
        self.planner.released.readable(&products)
    }

    /// The current releases of the partner's own zones, if it has any.
    ///
    /// # Errors
    /// As [`Self::current`].
    pub fn own_zones(&self) -> Result<Option<Current>> {
        self.run.allow(&self.partner, &Use::default())?;
        self.planner.released.current(engine::run::OWN_PRODUCT, true)
    }

    /// The columns of a statement, and the types of its parameters, whose values are not known yet.
    ///
    /// # Errors
    /// As [`Self::decide`]; with parameters, `Q…` for a statement that is refused whatever its values are.
    pub fn columns(&self, parsed: &Parsed) -> Result<(SchemaRef, Vec<Option<DataType>>)> {
        if parsed.sql.contains('$') {
            let outline = self.planner.outline(parsed)?;
            if !outline.1.is_empty() {
                return Ok(outline);
            }
        }
        Ok((self.decide_parsed(parsed)?.columns(), Vec::new()))
    }

    /// What a decided statement costs, and how much of that is still to be paid.
    ///
    /// # Errors
    /// A fault when the ledger cannot be read.
    pub fn cost(&self, decision: &Decision) -> Result<Cost> {
        let mut cost = Cost { whole: Budget::ZERO, due: Budget::ZERO };
        let over = || Error::policy(Code::P04, "the costs of this statement overflow");
        for (planned, due) in self.dues(decision)? {
            cost.whole = cost.whole.checked_add(planned.priced.plan.cost()?).ok_or_else(over)?;
            cost.due = cost.due.checked_add(due).ok_or_else(over)?;
        }
        Ok(cost)
    }

    /// Each distinct question of a statement, and what is still to be paid for it.
    fn dues<'own>(&self, decision: &'own Decision) -> Result<Vec<(&'own Planned, Budget)>> {
        let (mut seen, mut dues) = (BTreeSet::new(), Vec::new());
        for planned in decision.paid_questions() {
            if seen.insert(planned.priced.plan.hash()?) {
                let due = self.due(planned)?.map(|it| it.cost()).transpose()?;
                dues.push((planned, due.unwrap_or_default()));
            }
        }
        Ok(dues)
    }

    /// The most that a statement may cost with its further steps; `None` if it has none.
    ///
    /// # Errors
    /// As [`Self::cost`].
    #[doc(hidden)]
    pub fn due_at_most(&self, decision: &Decision) -> Result<Option<Rho>> {
        let further: u64 =
            decision.paid_questions().map(|planned| self.further_at_most(planned)).sum();
        let first =
            if further > 0 { self.cost(decision)?.due.rho.nano() } else { return Ok(None) };
        Ok(Rho::from_nano(first + further).ok())
    }

    /// The version of the customer records of a month.
    fn records(&self, period: Period) -> &str {
        self.context.snapshots.get(&period).map_or("", |it| &it.homes)
    }

    /// The caller's remaining budget for questions about the same people.
    fn left(&self, Priced { plan, strata, .. }: &Priced) -> Result<Budget> {
        self.run.left((plan.period, strata.as_ref()), &self.partner)
    }

    /// What a decided statement would measure, and how.
    ///
    /// # Errors
    /// `P05` when a table has no mechanism.
    pub fn explain(&self, decision: &Decision) -> Result<String> {
        let mut text = explain::text(&decision.questions, &|it| self.offers(it))?;
        let mut remarks: Vec<String> =
            decision.notes.iter().filter(|it| it.starts_with(PUBLISHED_ALREADY)).cloned().collect();
        for planned in decision.paid_questions() {
            if let Some((stored, readings)) = planned.stands.get()
                && self.may_ask_about(planned.priced.plan.period)
            {
                remarks.extend(
                    beside((&stored.manifest, &stored.sheet), readings, planned.priced.within)
                        .notes,
                );
                remarks.extend(planned.about.iter().cloned());
            }
        }
        if let Some(most) = self.due_at_most(decision)? {
            remarks.push(format!(
                "that is the expected price; it follows the size that the groups prove to have, up to rho {most} in all"
            ));
        }
        match self.check_worth_paying(decision) {
            Err(refusal) => {
                text += &format!(
                    "refused: {}\n  {}\n",
                    refusal.what(),
                    refusal.to_json()["error"]["do"].as_str().unwrap_or_default()
                );
            }
            Ok(()) if decision.paid_questions().any(worth_paying::may_hide_a_gender) => remarks
                .push(format!("{}; {}", worth_paying::HIDES_A_GENDER, worth_paying::GENDER_PLUS)),
            Ok(()) => {}
        }
        for remark in remarks {
            if !text.contains(&remark) {
                text.extend(["note: ", &remark, "\n"]);
            }
        }
        Ok(text)
    }

    /// The free part of a statement, over empty answers, for a dry run before the charge. If it cannot be planned
    /// ([`Work::plan`]), it fails for any answers and must be refused before anybody is charged. `None` if nothing is
    /// due.
    ///
    /// # Errors
    /// A fault when the ledger cannot be read.
    pub fn rehearsal(&self, decision: &Decision) -> Result<Option<Work>> {
        if decision.explain || self.cost(decision)?.due == Budget::ZERO {
            return Ok(None);
        }
        let answers = decision.slots.iter().map(Arc::clone);
        let answers = answers.map(RecordBatch::new_empty).collect();
        self.free(decision, answers).map(Some)
    }

    /// The free part of a statement, over the answers to its questions.
    fn free(&self, decision: &Decision, answers: Vec<RecordBatch>) -> Result<Work> {
        let told = functions::told(decision.free.clone(), self)?;
        let statement = (decision.sql.clone(), decision.tables.clone());
        Ok(self.planner.work(statement, answers, told))
    }

    /// Answers a decided statement: charges what is due, and computes the rest.
    ///
    /// # Errors
    /// `L…` when the reserve is insufficient, and `Q02` when the free part cannot be planned: in both cases nothing is
    /// charged. `Q02` when the free part fails over the answers; a fault.
    pub fn answer(&self, decision: &Decision) -> Result<Answer> {
        self.answer_and_tell(decision, &mut Notices::default())
    }

    /// The same, and collects its notices.
    ///
    /// # Errors
    /// As [`Self::answer`].
    #[doc(hidden)]
    pub fn answer_and_tell(&self, decision: &Decision, notices: &mut Notices) -> Result<Answer> {
        if let Some(work) = self.rehearsal(decision)? {
            work.plan()?;
        }
        match self.pay_and_tell(decision, notices)? {
            Paying::Told(answer) => Ok(answer),
            Paying::Left(work, paid) => {
                let mut rows = Vec::new();
                let schema = work.compute(&mut |_, batch| {
                    rows.push(batch);
                    Ok(())
                });
                let schema = schema.map_err(|it| Paid::told_with(it, &paid))?;
                Ok(Answer { schema, rows, paid })
            }
        }
    }

    /// Refuses decided statements whose questions together cost more than the remaining budget.
    ///
    /// # Errors
    /// `L…` in that case; `Q16` for a default question that is expected to publish nothing; a fault when the ledger cannot be read.
    pub fn affords(&self, decisions: &[Decision]) -> Result<()> {
        self.affords_all(decisions.iter())
    }

    /// The same of decisions that are kept elsewhere.
    ///
    /// # Errors
    /// As [`Self::affords`].
    #[doc(hidden)]
    pub fn affords_all<'own>(&self, decisions: impl Iterator<Item = &'own Decision>) -> Result<()> {
        let mut months = BTreeMap::<Period, Vec<(Budget, Option<&Strata>)>>::new();
        for decision in decisions.filter(|it| !it.explain) {
            self.check_worth_paying(decision)?;
            for (Planned { priced, .. }, due) in
                self.dues(decision)?.into_iter().filter(|it| it.1 != Budget::ZERO)
            {
                months.entry(priced.plan.period).or_default().push((due, priced.strata.as_ref()));
            }
        }
        months.iter().try_for_each(|(period, dues)| self.run.affords(*period, dues, &self.partner))
    }

    /// Charges what is due for a decided statement, and returns the free part for computation.
    ///
    /// # Errors
    /// `L…` when the reserve is insufficient, in which case nothing is charged; a fault.
    pub fn pay(&self, decision: &Decision) -> Result<Paying> {
        self.pay_and_tell(decision, &mut Notices::default())
    }

    /// The same, and collects its notices.
    ///
    /// # Errors
    /// As [`Self::pay`].
    #[doc(hidden)]
    pub fn pay_and_tell(&self, decision: &Decision, notices: &mut Notices) -> Result<Paying> {
        (notices.is_weighted, notices.of_statement) = (self.weighted, decision.notes.clone());
        notices.has_ranges = self.ranges;
        if decision.explain {
            let rows = explain::rows(&self.explain(decision)?)?;
            let schema = rows.schema();
            return Ok(Paying::Told(Answer { schema, rows: vec![rows], paid: Vec::new() }));
        }
        // A damaged release must fail the statement before anything is charged.
        let tables = self.planner.with_rows(&decision.tables)?;
        let mut answers: Vec<Rows> = decision.slots.iter().map(Rows::new).collect();
        for rows in &mut answers {
            (rows.in_ranges, rows.is_weighted) = (self.ranges, self.weighted);
        }
        let (mut paid, mut anew) = (Vec::new(), Anew::new());
        self.affords(std::slice::from_ref(decision))?;
        let dues = self.dues(decision)?.into_iter();
        let first_dues: Vec<_> =
            dues.map(|(it, due)| (it.priced.plan.period, due, it.priced.strata.as_ref())).collect();
        let weighers = self.weighers(decision)?;
        let products =
            if weighers.is_empty() { Vec::new() } else { estimator::questions::products() };
        let readable = self.planner.released.readable(&products)?;
        let estimator = Estimator::new(&readable)?;
        let mut guards: Vec<SubtractionGuard<'_>> =
            answers.iter().map(|_| SubtractionGuard::default()).collect();
        let mut stopped = None;
        for planned in &decision.questions {
            let (published, charged) =
                self.publication(planned, &first_dues, (&mut paid, &mut anew), notices)?;
            if published.as_ref().is_some_and(|it| it.0.manifest.unanswered) {
                // The other questions are still charged, so that no charge reveals whether this one was counted.
                stopped.get_or_insert(charged);
                continue;
            }
            if let Some((publication, readings)) = published {
                let (plan, sheet) = (&planned.priced.plan, &publication.sheet);
                let rows = &mut answers[planned.slot];
                let placements = if let Some(weigher) = weighers.get(&plan.period) {
                    let adults = weigher.weigh(plan, sheet).applied_to(sheet);
                    let corrections = Corrections::of(&publication, &estimator, |labelled| {
                        weigher.weigh(plan, labelled)
                    });
                    rows.add(&planned.asked, &adults, &readings, corrections.as_ref())?
                } else {
                    rows.add(&planned.asked, sheet, &readings, None)?
                };
                guards[planned.slot].add(&planned.asked, &publication, &readings, &placements);
            }
        }
        if let Some(charged) = stopped {
            return Err(unanswered(charged));
        }
        let mut has_hidden = false;
        for (guard, rows) in guards.into_iter().zip(&mut answers) {
            has_hidden |= guard.apply(rows, &self.context, self.run.policy.floor);
        }
        if let Some(last) = paid.last_mut().filter(|_| has_hidden) {
            last.notes.push(HIDDEN_PARTS.to_owned());
            notices.cautions.push((Caution::HiddenParts, HIDDEN_PARTS.to_owned()));
        }
        notices.add_limits_of(&answers);
        let answers = answers
            .into_iter()
            .zip(&decision.facts)
            .map(|(rows, facts)| rows.finish(facts.as_ref()))
            .collect::<Result<_>>()?;
        Ok(Paying::Left(Work { tables, ..self.free(decision, answers)? }, paid))
    }

    /// The stored answer to a question, either its own or that of another question that contains it.
    fn standing<'found>(
        &self,
        planned: &'found Planned,
    ) -> Result<Option<&'found (Publication, Readings)>> {
        if let Some(found) = planned.stands.get() {
            return Ok(Some(found));
        }
        if self.fresh {
            return Ok(None);
        }
        let priced = &planned.priced;
        let found = if let Some(publication) = self.run.answered(&priced.plan)? {
            Some((publication, priced.readings.clone()))
        } else if let Some(found) = self.of_format_3(planned)? {
            Some(found)
        } else {
            let answers = self.run.shared_answers(&priced.plan)?;
            match self.containing(priced, &answers)? {
                Some(found) => Some(found),
                None => self.surer(planned)?,
            }
        };
        Ok(found.map(|it| planned.stands.get_or_init(|| it)))
    }

    /// The first of `answers` that contains a question, among those that may answer a new one.
    fn containing(
        &self,
        priced: &Priced,
        answers: &[(Arc<Manifest>, (PathBuf, String))],
    ) -> Result<Option<(Publication, Readings)>> {
        if answers.is_empty() {
            return Ok(None);
        }
        let vault = Vault::open(self.run.instance)?;
        let current = answers.iter().filter(|(answer, _)| !vault.outdates(answer));
        let current: Vec<_> =
            current.map(|(answer, folder)| (Arc::clone(answer), folder)).collect();
        let found =
            reuse::find(priced, &current, |(path, digest)| publish::read(&Machine, path, digest))?;
        Ok(found
            .filter(|(answer, readings)| !self.shows_withheld_site(&priced.plan, answer, readings)))
    }

    /// The plan that is still to be paid for a question; `None` if it has a stored answer.
    fn due(&self, planned: &Planned) -> Result<Option<PrivatePlan>> {
        let Priced { plan, readings, .. } = &planned.priced;
        if self.standing(planned)?.is_some() {
            return Ok(None);
        }
        if self.fresh {
            return Ok(Some(plan.clone()));
        }
        Ok(match self.run.due(plan, self.records(plan.period))? {
            Due::Plan(plan) => Some(*plan),
            Due::Nothing(answer) => {
                planned.stands.get_or_init(|| (*answer, readings.clone()));
                None
            }
        })
    }

    /// The answer to one question, new or stored, and its charge now; no answer if the question matches nobody.
    fn publication(
        &self,
        planned: &Planned,
        first_dues: &FirstDues<'_>,
        (paid, anew): (&mut Vec<Paid>, &mut Anew),
        notices: &mut Notices,
    ) -> Result<(Option<(Publication, Readings)>, Budget)> {
        if planned.asked.question.nothing {
            return Ok((None, Budget::ZERO));
        }
        let plan = &planned.priced.plan;
        if self.fresh && planned.stands.get().is_none() && !anew.contains_key(&plan.hash()?) {
            self.note_earlier_answer(planned)?;
        }
        let Measured { publication, readings, charged, is_refined } =
            self.measure_in_steps(planned, first_dues, anew)?;
        self.note_source(planned, &publication, &readings)?;
        let manifest = &publication.manifest;
        if !paid.iter().any(|it: &Paid| it.id == manifest.id) {
            let Beside { asked, shown, mut notes, cautions, threshold } =
                beside((manifest, &publication.sheet), &readings, planned.priced.within);
            let days = manifest
                .days()
                .filter(|it| it.loaded < it.of)
                .map(|it| format!(" (days {})", it.which));
            notices.months.insert(manifest.period.clone() + &days.unwrap_or_default());
            notices.threshold = notices.threshold.max(threshold);
            notices.cautions.extend(cautions);
            // An answer by area that contains this one has already reported the place error.
            let untold = planned.about.iter().filter(|it| !notes.contains(it));
            notes.extend(untold.cloned().collect::<Vec<_>>());
            if charged != Budget::ZERO {
                if let Some(days) = self.run.answered_for(plan)?.filter(|_| !self.fresh) {
                    let again = format!(
                        "this question was answered before for {days}; other days are loaded now, so it was measured again and charged"
                    );
                    notices.cautions.push((Caution::ChargedAgain, again.clone()));
                    notes.push(again);
                }
                notes.extend(is_refined.then(|| {
                    "a cheaper measurement came first, and is part of the charge".to_owned()
                }));
                // A topped-up answer cost less than a new question does.
                let price =
                    if manifest.tops_up.is_some() && !is_refined { plan.cost()? } else { charged };
                notes.push(notices.budget.insert(self.further(&planned.priced, price)?).clone());
            }
            let (id, measured_on) = (manifest.id.clone(), manifest.measured_on().to_owned());
            let (listed, published) = (manifest.cells_in_code_list, manifest.cells_released);
            paid.push(Paid { id, measured_on, charged, asked, shown, listed, published, notes });
        }
        Ok((Some((publication, readings)), charged))
    }
}

impl QuerySession<'_> {
    /// The unpaid plan of a question, its prices at other accuracies, and the remaining budget; `None` if it has a
    /// stored answer.
    fn offers(&self, planned: &Planned) -> Result<Option<(PrivatePlan, Menu, Budget)>> {
        let Some(due) = self.due(planned)? else { return Ok(None) };
        let figures = self.figures(planned.priced.plan.period)?;
        Ok(Some((due, self.planner.menu(planned, figures.as_ref()), self.left(&planned.priced)?)))
    }

    /// The stored answer to the same question at a higher accuracy.
    fn surer(&self, planned: &Planned) -> Result<Option<(Publication, Readings)>> {
        for other in self.planner.surer(planned)? {
            if let Some(publication) = self.run.answered(&other.plan)? {
                return Ok(Some((publication, other.readings)));
            }
        }
        Ok(None)
    }

    /// The remaining budget of a month, in questions instead of ρ.
    fn further(&self, priced: &Priced, price: Budget) -> Result<String> {
        let what = match questions(self.left(priced)?, price) {
            0 => "no further question at this price; lower accuracy costs less (quorate.within)"
                .to_owned(),
            1 => "1 more question at this price".to_owned(),
            more => format!("{more} more questions at this price"),
        };
        let period = priced.plan.period;
        Ok(match &priced.strata {
            Some(strata) => format!(
                "only {} were charged; their budget of {period} allows {what}",
                explain::payers(strata)
            ),
            None => format!("the budget of {period} allows {what}"),
        })
    }
}

/// The measurements for one statement, by plan: a question that occurs twice in it is measured once.
type Anew = BTreeMap<[u8; 32], Publication>;

/// The error for a question whose count stopped; it is the same for every cause.
pub(crate) fn unanswered(charged: Budget) -> Error {
    let charged = match charged {
        Budget::ZERO => "nothing was charged",
        _ => "it was charged once and is free from now on",
    };
    Error::fault(Code::F16, "the count did not finish; the operator has been notified").remedy(
        format!(
            "{charged}; it stays unanswered unless a new measurement is requested (`--fresh`), which is charged; ask \
             for fewer columns"
        ),
    )
}

impl BudgetFunctions for QuerySession<'_> {
    fn cost(&self, sql: &str) -> Result<String> {
        let decision = self.decide(sql)?;
        let due = Self::cost(self, &decision)?.due;
        Ok(match due {
            Budget::ZERO => "nothing is charged".to_owned(),
            due => format!("rho {}, delta {}", due.rho, due.delta),
        })
    }

    fn budget(&self) -> Result<String> {
        let period = self.planner.asking("").month()?;
        let policy = self.run.policy;
        let left = self.run.left((period, None), &self.partner)?;
        let all = format!("{period}: {}", policy.questions.affordable(left, policy.reserve));
        let unasked = Strata { homes: self.records(period).to_owned(), codes: BTreeSet::new() };
        let most = self.run.left((period, Some(&unasked)), &self.partner)?;
        if most == left {
            return Ok(all);
        }
        let most = policy.questions.affordable(most, policy.reserve);
        Ok(format!(
            "{all} for questions about everybody; for questions about the residents of an area that nobody has \
             asked about: {most}"
        ))
    }
}
