//! Decides a statement from its text, the schema and the policy.
//!
//! Takes SQL. Returns the free part and the priced questions, or one refusal. The planner inspects the unoptimised
//! plan; the optimiser runs later and sees slots in place of the questions.

use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock};

use arrow::array::RecordBatch;
use arrow::datatypes::{DataType, SchemaRef};
use datafusion::common::DataFusionError;
use datafusion::common::tree_node::TreeNodeRecursion;
use datafusion::datasource::TableProvider;
use datafusion::datasource::source_as_provider;
use datafusion::logical_expr::LogicalPlan;
use datafusion::sql::parser::Statement;
use engine::run::Places;
use error::{Code, Condition};
use estimator::tidy::TidyTable;
use jiff::tz::TimeZone;
use planning::partner::Months;
use planning::plan::{Family, Marginal, PrivatePlan};
use planning::policy::{Policy, Within};
use publication::dimension::Dimension;
use publication::{Cohort, Period, View};
use vault::clock::Clock;

use crate::analyse::calendar_facts::Facts;
use crate::analyse::canonical::canonical;
use crate::analyse::earlier_sites;
use crate::analyse::expression::Effort;
use crate::analyse::parts::Parts;
use crate::analyse::question::{Asked, Question, check_loaded};
use crate::analyse::statement_inputs::Asking;
use crate::answer::free_part::{Named, Work};
use crate::answer::notices::{CUT_GROUPS, NEWEST_MONTH, PUBLISHED_ALREADY, SPLIT_GROUPS};
use crate::answer::suppression_notices::about;
use crate::error::{Error, Result};
use crate::parse::statement::{Parsed, parse};
use crate::plan::catalog::{self, Database, FreeCatalog};
use crate::plan::functions;
use crate::plan::functions::Values;
use crate::plan::intervals::{NO_INTERVALS, has_intervals, with_intervals};
use crate::plan::logical_plan::{planned, shared_runtime};
use crate::plan::parameters::parameter_types;
use crate::plan::snapshot_cache::{CallerCatalog, QueryContext, SharedState};
use crate::postgres::arithmetic::as_postgresql;
use crate::postgres::column_names::{Names, headed};
use crate::postgres::differing_plans::computes;
use crate::price::explain::{self, Menu, Offer};
use crate::price::priced_question::Planned;
use crate::price::{Priced, price};
use crate::refusal::remedy;
use crate::refusal::rule::{size, unknown};
use crate::refusal::{refuse, uncarry};
use crate::released::{FreeTable, Released, product_of};
use crate::schema::bins::Lists;
use crate::schema::figure_lists::FigureList;
use crate::schema::table_description::{Described, ESTIMATES, FIGURES, RELEASED};
use crate::schema::table_providers::{fixed_rows, public_list};
use crate::split::{slot, split, with_outer_days};
use planning::forecast::PublicFigures;

/// The most questions of a statement, over all its aggregates.
const QUESTIONS_MAX: usize = 100;

/// Decides statements over one database.
pub struct Planner<'run> {
    policy: &'run Policy,
    /// The month for questions that name no day; the newest in the vault when absent.
    #[doc(hidden)]
    pub period: Option<Period>,
    /// The months of the caller's agreement; all when absent.
    pub(crate) agreed: Option<Months>,
    database: Database,
    /// Whether intervals are added to numbers without an explicit request.
    pub intervals: bool,
    /// The requested accuracy; the policy's default when absent.
    pub within: Option<Within>,
    /// What tells the operator's local time, for `current_date`.
    pub(crate) clock: Option<(&'run dyn Clock, &'run TimeZone)>,
    pub(crate) released: Arc<Released>,
    context: Arc<QueryContext>,
    pub(crate) state: Arc<dyn SharedState>,
    runtime: &'static tokio::runtime::Runtime,
}

/// The decision on a statement; nothing has been charged or read yet.
pub struct Decision {
    pub(crate) sql: String,
    pub(crate) free: LogicalPlan,
    names: Names,
    pub(crate) questions: Vec<Planned>,
    /// The columns of the answer to each aggregate.
    pub(crate) slots: Vec<SchemaRef>,
    /// The columns of each aggregate that public lists answer.
    pub(crate) facts: Vec<Option<Facts>>,
    pub(crate) tables: Vec<Named>,
    products: BTreeSet<String>,
    /// Notices about the released tables that it reads, or could read instead.
    pub notes: Vec<String>,
    /// Whether the caller wants the plan and the cost instead of the answer.
    pub explain: bool,
    /// Whether it computes with answers, beyond selecting, sorting and comparing them.
    pub computes: bool,
    /// The months of its questions that have days, and whether one without days has no month from the session.
    months_of_rows: BTreeSet<Period>,
    has_undated_customers: bool,
}

impl<'run> Planner<'run> {
    /// A planner over `database`, as one caller sees it.
    ///
    /// # Errors
    /// A fault when there are no threads to plan with.
    pub(crate) fn new(
        policy: &'run Policy,
        database: Database,
        CallerCatalog { context, released, state }: CallerCatalog,
        period: Option<Period>,
    ) -> Result<Self> {
        let intervals = true;
        Ok(Self {
            policy,
            period,
            database,
            intervals,
            within: None,
            clock: None,
            agreed: None,
            released,
            context,
            state,
            runtime: shared_runtime()?,
        })
    }

    /// Decides a statement: its free part, its questions and their cost. Reads and charges nothing.
    ///
    /// # Errors
    /// `Q…` with the rule, the position and a remedy.
    pub(crate) fn decide_parsed(&self, parsed: &Parsed) -> Result<Decision> {
        // Refusals and headings stay those of the text that the caller wrote.
        let marked = with_outer_days(&parsed.sql).and_then(|sql| parse(&sql).ok());
        let marked = marked.map(|marked| Parsed {
            sql: parsed.sql.clone(),
            names: parsed.names.clone(),
            ..marked
        });
        let parsed = marked.as_ref().unwrap_or(parsed);
        let decision = self.decide_in(parsed, self.period)?;
        match Decision::month_of_customers(std::iter::once(&decision)) {
            Some(month) if decision.plans().any(|plan| plan.period != month) => {
                self.decide_in(parsed, Some(month))
            }
            _ => Ok(decision),
        }
    }

    /// `period` is the month of the questions that name none.
    fn decide_in(&self, parsed: &Parsed, period: Option<Period>) -> Result<Decision> {
        // Only a decision shows which months a statement is about, and so which list of sites its names are from.
        let newest = self.decide_with(parsed, period, &self.context.lists);
        let is_within = |decision: &Decision, lists: &Lists| {
            let mut months = decision.questions.iter().map(|it| it.asked.question.period);
            months.all(|month| std::ptr::eq(self.context.lists_of(month), lists))
        };
        if newest.as_ref().is_ok_and(|decision| is_within(decision, &self.context.lists)) {
            return newest;
        }
        let earlier = self.context.earlier_lists.values().rev().find_map(|lists| {
            self.decide_with(parsed, period, lists)
                .ok()
                .filter(|decision| is_within(decision, lists))
        });
        earlier.map_or(newest, Ok)
    }

    /// Decides a statement whose names are from `lists`; each question is planned with the lists of its own month.
    fn decide_with(
        &self,
        parsed: &Parsed,
        period: Option<Period>,
        lists: &Lists,
    ) -> Result<Decision> {
        let (sql, explain) = (parsed.sql.as_str(), parsed.explain);
        let asking = Asking { lists, period, ..self.asking(sql) };
        let mut changed_lists = None;
        let tables = self.tables_of(&parsed.query)?;
        let names = self.tables();
        let plan = planned(&self.state, parsed.query.clone(), (sql, &names));
        let plan = self.runtime.block_on(plan)?;
        let (mut all, mut slots, mut implied) = (Vec::new(), Vec::new(), None);
        let (mut months_of_rows, mut has_undated_customers) = (BTreeSet::new(), false);
        let (mut facts, mut remarks_on_groups) = (Vec::new(), BTreeSet::new());
        let free = split(plan, sql, &mut |aggregate| {
            let parts = Parts::of(aggregate, &asking)?;
            let slot = slot(aggregate, &parts);
            implied = implied.or(parts.implied);
            for Asked { question, .. } in &parts.questions {
                match parts.implied {
                    Some(_)
                        if matches!(question.view, View::Subscriber | View::Routine)
                            && question.selection.cohorts.is_empty() =>
                    {
                        has_undated_customers = self.period.is_none();
                    }
                    _ => drop(months_of_rows.insert(question.period)),
                }
            }
            all.extend(parts.questions.into_iter().map(|it| (it, slots.len())));
            slots.push(slot.schema());
            facts.push(parts.facts);
            remarks_on_groups.extend(parts.has_split_groups.then_some(SPLIT_GROUPS));
            remarks_on_groups.extend(parts.has_cut_groups.then_some(CUT_GROUPS));
            if all.len() > QUESTIONS_MAX {
                return Err(size::too_much("questions", QUESTIONS_MAX));
            }
            Ok(slot)
        })?;
        let mut questions = Vec::new();
        for (mut asked, slot) in all {
            let snapshot = asking.snapshot(asked.question.period)?;
            check_loaded(&asked.question, snapshot)?;
            let asking =
                Asking { lists: self.context.lists_of(snapshot.period), ..self.asking(sql) };
            if !std::ptr::eq(asking.lists, lists) {
                changed_lists =
                    earlier_sites::fit(&mut asked.question, lists, asking.lists)?.or(changed_lists);
            }
            questions.push(self.planned(asked, slot, &asking)?);
        }
        let lacks_intervals = self.intervals
            && !questions.is_empty()
            && !has_intervals(&free).map_err(|cause| uncarry(&cause))?;
        let free = with_intervals(free, self.intervals).map_err(|cause| uncarry(&cause))?;
        let wrong = |cause: DataFusionError| unknown::not_understood(&cause, sql, &names);
        let computes = computes(&free);
        let free = as_postgresql(free).map_err(wrong)?;
        let mut products = self.products(&free);
        let sql = sql.to_owned();
        let warnings = products.iter().flat_map(|it| self.released.warnings(it, &sql));
        let paid = questions.iter().filter(|it| !it.asked.question.nothing);
        let mut notes: Vec<String> =
            warnings.chain(paid.filter_map(|it| self.for_nothing(&it.priced.plan))).collect();
        let estimates: Vec<_> =
            tables.iter().filter_map(|it| TidyTable::named(&it.schema, &it.name)).collect();
        notes.extend(self.released.notices_of(&estimates, &sql));
        let requests = estimates.iter().map(|table| estimator::Request::new(table.measure));
        let behind = requests.flat_map(|request| self.released.products_behind(&request));
        products.extend(behind.map(str::to_owned));
        // Questions about the same groups have the same notice; show it once.
        notes.dedup();
        let mut all = questions.iter().map(|it| &it.asked.question);
        notes.extend(all.find(|it| it.nothing).map(|it| remedy::nobody(&it.filters)));
        let implied = implied.filter(|_| period.is_none() && asking.lists.held.len() > 1);
        notes.extend(implied.map(|it| format!("{NEWEST_MONTH}, {it}")));
        notes.extend(
            changed_lists.into_iter().chain(remarks_on_groups.into_iter().map(str::to_owned)),
        );
        notes.extend(lacks_intervals.then(|| NO_INTERVALS.to_owned()));
        let names = parsed.names.clone();
        Ok(Decision {
            sql,
            free,
            names,
            questions,
            slots,
            facts,
            tables,
            products,
            notes,
            explain,
            computes,
            months_of_rows,
            has_undated_customers,
        })
    }

    /// A question in its canonical form, at the policy's price.
    fn planned(&self, mut asked: Asked, slot: usize, asking: &Asking<'_>) -> Result<Planned> {
        let snapshot = asking.snapshot(asked.question.period)?;
        let canonical = canonical(&asked.question, &asking.lists.codes);
        asked.question.nothing = canonical.nothing;
        asked.question.constants.clone_from(&canonical.constants);
        let priced = price((&canonical, asked.shares), snapshot, self.policy, asking)?;
        let about = about(&canonical, &snapshot.places(canonical.view)).collect();
        Ok(Planned {
            asked,
            priced,
            slot,
            canonical,
            about,
            is_hopeless: false,
            steps: None,
            identity: None,
            stands: OnceLock::new(),
        })
    }

    /// Parses and decides a statement.
    #[cfg(test)]
    pub(crate) fn decide(&self, sql: &str) -> Result<Decision> {
        self.decide_parsed(&parse(sql)?)
    }

    /// Prices a question at this accuracy, or without one at the policy's price, halved so often.
    pub(crate) fn priced_at(
        &self,
        planned: &Planned,
        within: Option<Within>,
        halvings: u32,
    ) -> Option<Priced> {
        let snapshot = self.context.snapshots.get(&planned.canonical.period)?;
        price(
            (&planned.canonical, planned.asked.shares << halvings),
            snapshot,
            self.policy,
            &Asking { within, lists: self.context.lists_of(snapshot.period), ..self.asking("") },
        )
        .ok()
    }

    /// The cost of a question at higher and lower accuracy, and how much of it would be published.
    pub(crate) fn menu(&self, planned: &Planned, figures: Option<&PublicFigures<'_>>) -> Menu {
        let forecast = figures.map(|figures| planned.forecast(figures));
        let offer =
            |it| Offer::of(it, &self.priced_at(planned, Some(it), 0)?.plan, forecast.as_ref());
        Menu { offers: Within::all().filter_map(offer).collect(), forecast }
    }

    /// The same question at higher accuracies, if it has several grouping sets: an answer to any of these also answers
    /// it.
    ///
    /// # Errors
    /// `P04` for a plan whose cost overflows.
    pub(crate) fn surer<'ask>(
        &'ask self,
        planned: &'ask Planned,
    ) -> Result<impl Iterator<Item = Priced> + 'ask> {
        let own = planned.priced.plan.cost()?.rho;
        let others = std::iter::once(None).chain(Within::all().map(Some));
        let others = others.filter(|_| planned.priced.readings.len() > 1);
        let others = others.filter_map(|it| self.priced_at(planned, it, 0));
        Ok(others.filter(move |it| it.plan.cost().is_ok_and(|it| it.rho > own)))
    }

    /// The columns and parameter types of a statement, for any parameter values; nothing is priced.
    ///
    /// # Errors
    /// `Q…` for a statement that is refused whatever its values are.
    pub(crate) fn outline(&self, parsed: &Parsed) -> Result<(SchemaRef, Vec<Option<DataType>>)> {
        let (sql, explain) = (parsed.sql.as_str(), parsed.explain);
        let asking = Asking { is_open: true, ..self.asking(sql) };
        let names = self.tables();
        let plan =
            self.runtime.block_on(planned(&self.state, parsed.query.clone(), (sql, &names)))?;
        let wrong = |cause: DataFusionError| unknown::not_understood(&cause, sql, &names);
        let parameters = parameter_types(&plan).map_err(wrong)?;
        let free = split(plan, sql, &mut |aggregate| {
            Ok(slot(aggregate, &Parts::of(aggregate, &asking)?))
        })?;
        let free = with_intervals(free, self.intervals).map_err(|cause| uncarry(&cause))?;
        let free = as_postgresql(free).map_err(wrong)?;
        let columns = if explain {
            explain::columns()
        } else {
            headed(free.schema().as_arrow(), &parsed.names)
        };
        Ok((columns, parameters))
    }

    /// The unplanned statement with the tables that it names, followed by the statements whose cost it asks for.
    ///
    /// # Errors
    /// `Q02` for an invalid table name; a fault when a released table cannot be read.
    pub fn drafts(&self, parsed: &Parsed) -> Result<Vec<Work>> {
        let drafts = self.drafts_to_plan(parsed)?.into_iter();
        drafts.map(|it| Ok(Work { tables: self.with_rows(&it.tables)?, ..it })).collect()
    }

    /// The tables of a statement with the rows of the released ones, which the catalog leaves out.
    pub(crate) fn with_rows(&self, tables: &[Named]) -> Result<Vec<Named>> {
        let filled = |it: &Named| {
            let rows = match it.schema.as_str() {
                ESTIMATES | FIGURES => {
                    self.released.estimates(&it.schema, &it.name, &self.context.lists)?
                }
                _ => self.released.table(&it.name)?,
            };
            let rows = rows.unwrap_or_else(|| it.rows.clone());
            Ok(Named { rows, ..it.clone() })
        };
        tables.iter().map(filled).collect()
    }

    /// [`Self::drafts`] for [`Work::plan`] alone: released tables have no rows.
    ///
    /// # Errors
    /// As [`Self::drafts`].
    #[doc(hidden)]
    pub fn drafts_to_plan(&self, parsed: &Parsed) -> Result<Vec<Work>> {
        let draft = |it: &Parsed| {
            let tables = self.tables_of(&it.query)?;
            Ok(self.work((it.sql.clone(), tables), Vec::new(), Values::default()))
        };
        // A statement that does not parse is refused later, when its cost is requested.
        let within = functions::costed(&parsed.query).into_iter();
        let within = within.filter_map(|sql| parse(&sql).ok());
        std::iter::once(draft(parsed)).chain(within.map(|it| draft(&it))).collect()
    }

    /// The free part of a statement, ready to be computed.
    pub(crate) fn work(
        &self,
        (sql, tables): (String, Vec<Named>),
        answers: Vec<RecordBatch>,
        told: Values,
    ) -> Work {
        let (database, intervals, names) = (self.database, self.intervals, self.tables());
        let levels = std::sync::Arc::new(self.context.lists.codes.levels().clone());
        Work { sql, database, intervals, tables, names, answers, told, levels }
    }

    /// The tables that a statement names and that have rows of their own.
    fn tables_of(&self, statement: &Statement) -> Result<Vec<Named>> {
        let wrong = |cause: DataFusionError| uncarry(&cause);
        let mut tables = Vec::new();
        let too_long = |cause: DataFusionError| match uncarry(&cause) {
            own if own.code() != Code::F03 => own,
            _ => refuse(&unknown::RULE, "the name of the table has too many parts")
                .allowed("table, schema.table"),
        };
        for reference in self.state.resolve_table_references(statement).map_err(too_long)? {
            // A missing table is refused during planning.
            let Ok(schema) = self.state.schema_for_ref(reference.clone()) else { continue };
            let found = self.runtime.block_on(schema.table(reference.table())).map_err(wrong)?;
            let schema = reference.schema().unwrap_or(self.database.default_schema()).to_owned();
            let name = reference.table().to_owned();
            if found.is_none()
                && schema == RELEASED
                && let Some(notice) =
                    self.released.gone(|product| product_of(&name) == product).pop()
            {
                return Err(refuse(
                    &unknown::RULE,
                    format!("there is no table `{name}`: {notice}"),
                )
                .with_condition(Condition::UndefinedTable)
                .remedy("wait for its next release"));
            }
            let rows = found.as_ref().and_then(fixed_rows);
            tables.extend(rows.map(|rows| Named { schema, name, rows }));
        }
        Ok(tables)
    }

    /// Where the groups of a question are published already.
    fn for_nothing(&self, plan: &PrivatePlan) -> Option<String> {
        let groups = |(family, table): (&Family, &Marginal)| -> BTreeSet<Dimension> {
            let rows = family.rows.iter().filter(|_| family.is_on_rows(table));
            rows.chain(&table.by).copied().collect()
        };
        // Released tables have counts of people, but not the sums that questions ask for.
        let asked = plan.marginals().next().filter(|it| !it.1.has_amounts()).map(groups)?;
        if !plan.selection().is_empty()
            || !plan
                .filters
                .iter()
                .all(|it| it.dimension.is_home() && asked.contains(&it.dimension))
        {
            return None;
        }
        let of_view = self.policy.products.iter().filter(|it| {
            it.product.view == plan.view && crate::released::counts_its_whole_view(it.product.name)
        });
        let is_open = |name: &str| self.released.is_open(name);
        let published = of_view.filter(|it| {
            is_open(it.product.name) && self.released.has(it.product.name, plan.period)
        });
        published.into_iter().find_map(|it| {
            let tables =
                it.families.iter().flat_map(|of| of.marginals.iter().map(move |it| (of, it)));
            let (_, same) = tables.into_iter().find(|it| groups(*it) == asked)?;
            Some(format!(
                "{PUBLISHED_ALREADY}: SELECT * FROM released.{} WHERE level = '{}' \
                 AND period = '{}'",
                it.product.name, same.name, plan.period
            ))
        })
    }

    /// The context in which a statement is read.
    pub(crate) fn asking<'ask>(&'ask self, sql: &'ask str) -> Asking<'ask> {
        Asking {
            sql,
            lists: &self.context.lists,
            snapshots: &self.context.snapshots,
            state: &self.state,
            effort: Effort::default(),
            is_by_day: false.into(),
            period: self.period,
            agreed: self.agreed,
            now: self.clock.map_or_default(|(clock, zone)| zone.to_datetime(clock.now())),
            zone: self.clock.map(|(_, zone)| zone),
            within: self.within.or(self.policy.questions.within),
            is_open: false,
        }
    }

    /// The products whose released tables a plan reads.
    fn products(&self, free: &LogicalPlan) -> BTreeSet<String> {
        let default = self.database.default_schema();
        let mut products = BTreeSet::new();
        let walked = free.apply_with_subqueries(|plan| {
            if let LogicalPlan::TableScan(scan) = plan
                && ![ESTIMATES, FIGURES].contains(&scan.table_name.schema().unwrap_or(default))
 && public_list(&scan.source).is_none()
                // The search path finds a released table without its schema too.
                && (scan.table_name.schema().unwrap_or(default) == RELEASED
                    || planning::product::named(product_of(scan.table_name.table())).is_ok()
                        && source_as_provider(&scan.source).is_ok_and(|it| fixed_rows(&it).is_some()))
            {
                products.insert(product_of(scan.table_name.table()).to_owned());
            }
            Ok(TreeNodeRecursion::Continue)
        });
        // The visitor never fails.
        drop(walked);
        products
    }

    /// The tables that a statement may name, with their columns: public metadata that needs no question.
    ///
    /// # Errors
    /// A fault when a release differs from what was published.
    pub fn described(&self) -> Result<Vec<Described>> {
        catalog::described(self.database, &self.views(), &self.released)
            .map_err(|cause| uncarry(&cause))
    }

    /// The views and public lists among those tables.
    #[must_use]
    pub fn views(&self) -> Vec<Described> {
        catalog::views(self.database, &self.context.lists)
    }

    /// The part of the database that can be read at no cost.
    ///
    /// # Errors
    /// A fault when a release differs from what was published.
    pub(crate) fn free(&self) -> Result<FreeCatalog> {
        let is_wanted =
            |product: &str| self.database.has_releases() && self.released.is_open(product);
        let (mut tables, mut views) = (self.released.free_tables(is_wanted)?, Vec::new());
        tables.extend(self.estimates_and_lists()?);
        for about in self.views() {
            match catalog::list(&about.name, &self.context.lists)
                .map_err(|cause| uncarry(&cause))?
            {
                Some(rows) => tables.push(FreeTable::of_list(about, rows)),
                None => views.push(about),
            }
        }
        Ok(FreeCatalog { tables, views })
    }

    fn estimates_and_lists(&self) -> Result<Vec<FreeTable>> {
        let mut tables = self.released.estimate_tables()?;
        tables.retain(|table| self.database.schemas().contains(&table.about.schema));
        tables.extend(FigureList::ALL.map(|list| self.released.list(list, &self.context.lists)));
        Ok(tables)
    }

    /// The releases that are visible here.
    #[must_use]
    pub const fn released(&self) -> &Arc<Released> {
        &self.released
    }

    /// The tables of the schema `figures` that the reader may read.
    ///
    /// # Errors
    /// A fault when a release differs from what was published.
    #[doc(hidden)]
    pub fn estimate_tables(&self) -> Result<Vec<Described>> {
        let tables = self.estimates_and_lists()?.into_iter().map(|table| table.about);
        Ok(tables.filter(|table| table.schema == FIGURES).collect())
    }

    /// The tables that a statement may name.
    #[must_use]
    pub fn tables(&self) -> Vec<String> {
        let catalogs = self.state.catalog_list();
        let default = &self.state.config_options().catalog;
        let Some(catalog) = catalogs.catalog(&default.default_catalog) else { return Vec::new() };
        let schemas = catalog.schema_names().into_iter();
        let mut names: Vec<String> = schemas
            .flat_map(|schema| {
                let tables = catalog.schema(&schema).map_or_default(|it| it.table_names());
                let own = schema == default.default_schema;
                tables.into_iter().map(move |it| if own { it } else { format!("{schema}.{it}") })
            })
            .collect();
        names.sort();
        names
    }
}

impl Decision {
    /// The month of `subscriber` and `routine` in the parts of one statement, if all its other questions are of that one month:
    /// October's audience is a share of October's customers.
    #[doc(hidden)]
    pub fn month_of_customers<'part>(
        mut parts: impl Iterator<Item = &'part Self> + Clone,
    ) -> Option<Period> {
        let months: BTreeSet<Period> =
            parts.clone().flat_map(|part| part.months_of_rows.iter().copied()).collect();
        months
            .first()
            .copied()
            .filter(|_| months.len() == 1 && parts.any(|part| part.has_undated_customers))
    }

    /// How many rows of stored answers it holds in memory.
    #[doc(hidden)]
    #[must_use]
    pub fn stored_rows(&self) -> usize {
        self.questions
            .iter()
            .filter_map(|planned| planned.stands.get())
            .map(|(answer, _)| answer.sheet.rows.len())
            .sum()
    }

    /// The plans of its questions, at their full price.
    pub fn plans(&self) -> impl Iterator<Item = &planning::plan::PrivatePlan> {
        self.questions.iter().map(|it| &it.priced.plan)
    }

    /// Whether the statement contains an aggregate over a view of people.
    #[must_use]
    pub const fn asks(&self) -> bool {
        !self.slots.is_empty()
    }

    /// The questions that may have to be paid for.
    pub(crate) fn paid_questions(&self) -> impl Iterator<Item = &Planned> {
        self.questions.iter().filter(|it| !it.asked.question.nothing)
    }

    /// Whether no part of it is ever charged.
    #[must_use]
    pub fn is_free(&self) -> bool {
        self.explain || self.paid_questions().next().is_none()
    }

    /// The products whose released tables or estimates it reads.
    #[must_use]
    pub const fn products(&self) -> &BTreeSet<String> {
        &self.products
    }

    /// Refuses a question about places outside these.
    ///
    /// # Errors
    /// `A07` in that case.
    pub(crate) fn check_places(&self, places: &Places, lists: &Lists) -> Result<()> {
        let present = lists.codes.list(Dimension::PresentIn).labels();
        let is_within = |question: &Question| {
            let mut filters = question.filters.iter();
            // The caller's list has only zones inside its places.
            let confined = filters
                .any(|(of, bins)| of.is_zone() || bins.iter().all(|it| places.hold(*of, it)));
            // If there are no other places, no restriction is needed.
            let are_all = || present.iter().all(|it| places.hold(Dimension::PresentIn, it));
            let is_of_places = matches!(question.view, View::Presence | View::Stay);
            confined || (is_of_places || question.view.is_crossed()) && are_all()
        };
        // A cohort may tell of the same places, and of no others.
        let stays_within = |cohort: &Cohort| {
            let joint = cohort.joint.iter().flat_map(|it| &it.axes);
            let joint = joint.map(|it| (it.dimension, it.groups.concat()));
            let all = cohort.filters.iter().map(|it| (it.dimension, it.bins.clone())).chain(joint);
            let named: Vec<_> = all.filter(|it| it.0.level().is_some()).collect();
            named.is_empty()
                || named.iter().any(|(of, bins)| bins.iter().all(|bin| places.hold(*of, bin)))
        };
        let mut all = self.paid_questions().map(|it| &it.asked.question);
        if all.all(|it| is_within(it) && it.selection.cohorts.iter().all(stays_within)) {
            return Ok(());
        }
        let what = "the agreement is limited to certain places, and the question is not";
        let allowed = format!("the places {}", places.codes().join(", "));
        Err(Error::policy(Code::A07, what).allowed(allowed).remedy(
            "confine a place of the view, or the home in subscriber, to codes that all lie inside these places",
        ))
    }

    /// The months of its questions that may be charged.
    #[must_use]
    pub fn months(&self) -> BTreeSet<String> {
        let questions = if self.explain { &[][..] } else { &self.questions[..] };
        questions.iter().map(|it| it.priced.plan.period.to_string()).collect()
    }

    /// The columns of its answer.
    #[must_use]
    pub fn columns(&self) -> SchemaRef {
        if self.explain {
            explain::columns()
        } else {
            headed(self.free.schema().as_arrow(), &self.names)
        }
    }
}
