//! The physical operator that bounds and counts people in one pass over rows sorted by person.
//!
//! Inputs, for each pass: people and any number of row tables (one a day), all sorted by person and cut into the same
//! ranges. Output: one batch per partition, the non-zero `(marginal, part, cell, people, units)`: part 0 is the people
//! of a cell, each other part is a sum of theirs in `units`, or how many of them are in a bin; the families' quality
//! figures follow the marginals: people, and the parts of each pair of sums. Memory: the counters and one chunk of
//! people, whatever the number of rows. An input that is not sorted is a fault, never a wrong count.

use std::fmt;
use std::ops::Range;
use std::sync::Arc;

use datafusion::arrow::array::{RecordBatch, UInt32Array, UInt64Array};
use datafusion::arrow::datatypes::{DataType, Field, Schema, SchemaRef};
use datafusion::common::tree_node::TreeNodeRecursion;
use datafusion::common::{DataFusionError, Result};
use datafusion::execution::{SendableRecordBatchStream, TaskContext};
use datafusion::physical_expr::{EquivalenceProperties, PhysicalExpr};
use datafusion::physical_plan::execution_plan::{
    Boundedness, ChildrenPropertiesMode, EmissionType, ReplaceChildrenOptions,
};
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use datafusion::physical_plan::{
    DisplayAs, DisplayFormatType, ExecutionPlan, Partitioning, PlanProperties,
};
use publication::View;
use serde::{Deserialize, Serialize};

use super::counters::Counters;
use super::derived_row::DerivedRow;
use super::month::Month;
use super::person::Person;
use super::row_map::ROW_BITS;
use super::settings::{Counting, Pass, Settings};
use super::sieve::{Outside, Purpose, Sieve};
use super::sorted_rows::{Block, PeopleCursor, RowCursor};
use super::tally::Tally;
use super::{thinning, weighting};
use planning::plan::PrivatePlan;
use privacy::BoundingKey;
use vault::Snapshot;
use vault::stay::StayRow;

/// Counts distinct people in bounded cells; see the head of this file.
pub struct BoundAndCountExec {
    /// For each pass: people, and then the tables of rows.
    inputs: Vec<Arc<dyn ExecutionPlan>>,
    settings: Settings,
    /// The people of each partition.
    ranges: Vec<Range<u32>>,
    whom: Whom,
    /// The key of the ranks by which cells are kept.
    key: BoundingKey,
    properties: Arc<PlanProperties>,
}

/// The ordinal of a visitor from abroad, and the code of their country.
type Guest = (u32, u16);

/// Whom the operator counts.
#[derive(Clone, Serialize, Deserialize)]
pub struct Whom {
    /// People who objected or were erased, ascending: never counted.
    excluded: Arc<[u32]>,
    /// The visitors from abroad with their countries, ascending, if they are counted instead of customers.
    guests: Option<Arc<[Guest]>>,
}

impl Whom {
    /// The people of a plan.
    #[must_use]
    pub fn of(plan: &PrivatePlan, snapshot: &Snapshot) -> Self {
        let guests = (plan.view == View::Inbound).then(|| snapshot.stays.guests.as_slice().into());
        Self { excluded: snapshot.excluded.as_slice().into(), guests }
    }

    /// The same of one range, without a word of anybody else.
    #[must_use]
    pub fn within(&self, range: &Range<u32>) -> Self {
        fn part<T: Copy>(all: &[T], range: &Range<u32>, ordinal: fn(&T) -> u32) -> Arc<[T]> {
            let [from, to] =
                [range.start, range.end].map(|edge| all.partition_point(|it| ordinal(it) < edge));
            all[from..to].into()
        }
        let guests = self.guests.as_ref().map(|it| part(it, range, |it| it.0));
        Self { excluded: part(&self.excluded, range, |it| *it), guests }
    }
}

impl BoundAndCountExec {
    /// Wires the operator to its inputs.
    #[must_use]
    pub fn new(
        inputs: Vec<Arc<dyn ExecutionPlan>>,
        settings: Settings,
        (ranges, whom): (Vec<Range<u32>>, Whom),
        key: BoundingKey,
    ) -> Self {
        let properties = Arc::new(PlanProperties::new(
            EquivalenceProperties::new(schema()),
            Partitioning::UnknownPartitioning(ranges.len()),
            EmissionType::Final,
            Boundedness::Bounded,
        ));
        Self { inputs, settings, ranges, whom, key, properties }
    }
}

fn schema() -> SchemaRef {
    Arc::new(Schema::new(vec![
        Field::new("marginal", DataType::UInt32, false),
        Field::new("part", DataType::UInt32, false),
        Field::new("cell", DataType::UInt64, false),
        Field::new("people", DataType::UInt32, false),
        Field::new("units", DataType::UInt64, false),
    ]))
}

/// The people and the tables of rows of one pass.
type Cursors = (PeopleCursor, Vec<RowCursor>);

/// Reads one partition to its end, once for each pass, and returns its counters.
async fn count(
    (of_cohorts, cursors): (Vec<Cursors>, Cursors),
    range: Range<u32>,
    (settings, whom, key): (Settings, Whom, BoundingKey),
) -> Result<RecordBatch> {
    let (own, mut outside) = (&settings.own, Outside::nobody(&range));
    if let (Counting::Thinning, Some(ground)) = (settings.counting, &own.ground) {
        let (mut month, mut counters) =
            (Month::new(Arc::clone(ground), own.view), thinning::counters());
        each_person(cursors, &range, |ordinal, person, days, _| {
            if whom.excluded.binary_search(&ordinal).is_err() && own.spec.admits(person) {
                thinning::add(&mut month, person, days.iter().map(|it| it.0), &mut counters);
            }
        })
        .await?;
        return batch(&counters);
    }
    for ((pass, negated), cursors) in settings.cohorts.iter().zip(of_cohorts) {
        let purpose = Purpose::Cohort { spec: &pass.spec, negated: *negated };
        let sieve = Sieve::new(purpose, pass.joint.as_ref(), &mut outside);
        read(cursors, &range, (pass, &whom), sieve).await?;
    }
    let mut tally = Tally::new(own.spec.clone(), key)
        .map_err(|cause| DataFusionError::External(Box::new(cause)))?;
    let sieve = Sieve::new(Purpose::Count(&mut tally), own.joint.as_ref(), &mut outside);
    read(cursors, &range, (own, &whom), sieve).await?;
    batch(&tally.into_counters())
}

/// Gives the rows of each person of a range to `sieve`.
async fn read(
    (mut people, mut rows): Cursors,
    range: &Range<u32>,
    (pass, whom): (&Pass, &Whom),
    mut sieve: Sieve<'_>,
) -> Result<()> {
    if let Some(ground) = &pass.ground {
        let mut month = Month::new(Arc::clone(ground), pass.view).in_kilometres(pass.in_kilometres);
        let mut crossing = pass.crossing.clone();
        return each_person((people, rows), range, |ordinal, person, days, beside| {
            let days = days.iter().map(|it| it.0);
            if let Some(guests) = &whom.guests {
                let Ok(at) = guests.binary_search_by_key(&ordinal, |it| it.0) else { return };
                let country =
                    DerivedRow { sectors: [0, guests[at].1], ..DerivedRow::default() }.pack();
                sieve.add(
                    (ordinal, person),
                    &month.rows(person, days).0.iter().map(|it| it | country),
                );
            } else if whom.excluded.binary_search(&ordinal).is_err() {
                let (own, unseen) = match (&mut crossing, pass.view) {
                    (Some(crossing), _) => {
                        (crossing.rows(person, month.rows(person, days).0, beside), 0)
                    }
                    (None, View::Migration) => (month.migration(person, days, beside), 0),
                    (None, _) => {
                        let (own, seen) = month.rows(person, days);
                        (own, weighting::unseen(seen.spells))
                    }
                };
                sieve.add((ordinal, Person { unseen, ..person }), &own.iter().copied());
            }
        })
        .await;
    }
    let (mut lists, mut chunk) = (pass.lists.clone(), Vec::new());
    while let Some(block) = people.next_block(range).await? {
        take_rows(&mut rows, &block, &mut chunk).await?;
        let mut rest = &chunk[..];
        for (offset, &person) in (0_u32..).zip(block.people()) {
            let (ordinal, own) = (block.start() + offset, rows_of(offset, &mut rest));
            if whom.excluded.binary_search(&ordinal).is_ok() {
                continue;
            }
            if pass.view == View::Subscriber {
                sieve.add((ordinal, person), &std::iter::once(0));
            } else if let Some(lists) = &mut lists {
                sieve.add((ordinal, person), &lists.rows(own).iter().copied());
            } else {
                sieve.add((ordinal, person), &own.iter().copied().map(cell_of));
            }
        }
    }
    Ok(())
}

/// Replaces `chunk` by the rows that the people of a block have in all `tables`, sorted by person.
async fn take_rows(tables: &mut [RowCursor], block: &Block, chunk: &mut Vec<u64>) -> Result<()> {
    chunk.clear();
    for cursor in &mut *tables {
        cursor.take_until(block.end(), block.start(), chunk).await?;
    }
    if tables.len() > 1 {
        chunk.sort_unstable();
    }
    Ok(())
}

/// Takes the rows of the person at `offset` in a block from the front of `rest`.
fn rows_of<'chunk>(offset: u32, rest: &mut &'chunk [u64]) -> &'chunk [u64] {
    // A run is short: walking it is faster than a binary search of the block.
    let ends = rest.iter().take_while(|&&row| row >> ROW_BITS <= u64::from(offset)).count();
    let (own, others) = rest.split_at(ends);
    *rest = others;
    own
}

/// The segments that a person has on a day, and those of the people who follow.
type Day<'block> = (&'block [StayRow], &'block [StayRow]);

/// Calls `each` for every person of a range, with the person's segments of each day and rows of the other tables.
pub(super) async fn each_person(
    (mut people, tables): (PeopleCursor, Vec<RowCursor>),
    range: &Range<u32>,
    mut each: impl FnMut(u32, Person, &[Day<'_>], &[u64]),
) -> Result<()> {
    let (mut days, mut others): (Vec<_>, Vec<_>) =
        tables.into_iter().partition(RowCursor::is_of_stays);
    let mut beside = Vec::new();
    let mut chunks: Vec<Vec<StayRow>> = vec![Vec::new(); days.len()];
    while let Some(block) = people.next_block(range).await? {
        take_rows(&mut others, &block, &mut beside).await?;
        let mut later = &beside[..];
        for (cursor, chunk) in days.iter_mut().zip(&mut chunks) {
            chunk.clear();
            cursor.take_segments(block.start()..block.end(), chunk).await?;
        }
        let mut parts: Vec<Day<'_>> = chunks.iter().map(|it| it.split_at(0)).collect();
        for (ordinal, &person) in (block.start()..).zip(block.people()) {
            for part in &mut parts {
                *part = part
                    .1
                    .split_at(part.1.iter().take_while(|it| it.segment.person == ordinal).count());
            }
            each(ordinal, person, &parts, rows_of(ordinal - block.start(), &mut later));
        }
    }
    Ok(())
}

/// The row cell in the lower bits of a packed row.
const fn cell_of(row: u64) -> u64 {
    row & ((1 << ROW_BITS) - 1)
}

/// The position of a quality figure's people: after the parts of its sums, and before the people of each class.
pub(super) const QUALITY_PEOPLE: u64 = 6;

/// The part of a quality figure that has the two sums of each region.
pub(super) const OF_REGIONS: u32 = 1;

/// One row of a batch.
#[derive(Serialize, Deserialize)]
pub(super) struct Row {
    pub table: u32,
    pub part: u32,
    pub cell: u64,
    pub people: u32,
    pub units: u64,
}

fn batch(counters: &Counters) -> Result<RecordBatch> {
    let cells = (0_u32..).zip(&counters.tables).flat_map(|(table, counts)| {
        let people =
            counts.some().map(move |(cell, people)| Row { table, part: 0, cell, people, units: 0 });
        let amounts = counts.some_amounts().map(move |(which, cell, units)| Row {
            table,
            part: which + 1,
            cell,
            people: 0,
            units,
        });
        people.chain(amounts)
    });
    let behind = u32::try_from(counters.tables.len()).unwrap_or(u32::MAX);
    let quality = (behind..).zip(&counters.quality).flat_map(|(table, it)| {
        let sums = it.clone().pairs().map(|it| it.parts());
        let parts = (0_u64..).zip(sums.into_iter().flatten());
        let row = move |cell, people, units| Row { table, part: 0, cell, people, units };
        let classes = (QUALITY_PEOPLE + 1..).zip(&it.classes);
        let classes = classes.map(move |(at, people)| row(at, *people, 0));
        let everybody = std::iter::once(row(QUALITY_PEOPLE, it.people, 0)).chain(classes);
        let regions = (0_u64..).zip(it.visibility_by_region.iter().flat_map(|it| it.parts()));
        let regions = regions.map(move |(at, units)| Row { part: OF_REGIONS, ..row(at, 0, units) });
        everybody.chain(parts.map(move |(part, units)| row(part, 0, units))).chain(regions)
    });
    let rows: Vec<Row> = cells.chain(quality).collect();
    Ok(RecordBatch::try_new(
        schema(),
        vec![
            Arc::new(UInt32Array::from_iter_values(rows.iter().map(|it| it.table))),
            Arc::new(UInt32Array::from_iter_values(rows.iter().map(|it| it.part))),
            Arc::new(UInt64Array::from_iter_values(rows.iter().map(|it| it.cell))),
            Arc::new(UInt32Array::from_iter_values(rows.iter().map(|it| it.people))),
            Arc::new(UInt64Array::from_iter_values(rows.iter().map(|it| it.units))),
        ],
    )?)
}

impl ExecutionPlan for BoundAndCountExec {
    fn name(&self) -> &'static str {
        "BoundAndCountExec"
    }

    fn properties(&self) -> &Arc<PlanProperties> {
        &self.properties
    }

    fn children(&self) -> Vec<&Arc<dyn ExecutionPlan>> {
        self.inputs.iter().collect()
    }

    fn apply_expressions(
        &self,
        _visit: &mut dyn FnMut(&Arc<dyn PhysicalExpr>) -> Result<TreeNodeRecursion>,
    ) -> Result<TreeNodeRecursion> {
        Ok(TreeNodeRecursion::Continue)
    }

    fn replace_children(
        self: Arc<Self>,
        children: Vec<Arc<dyn ExecutionPlan>>,
        _options: ReplaceChildrenOptions,
    ) -> Result<Arc<dyn ExecutionPlan>> {
        let people = (self.ranges.clone(), self.whom.clone());
        Ok(Arc::new(Self::new(children, self.settings.clone(), people, self.key)))
    }

    fn with_new_children(
        self: Arc<Self>,
        children: Vec<Arc<dyn ExecutionPlan>>,
    ) -> Result<Arc<dyn ExecutionPlan>> {
        let recompute = ReplaceChildrenOptions::new(ChildrenPropertiesMode::Recompute);
        self.replace_children(children, recompute)
    }

    fn execute(
        &self,
        partition: usize,
        context: Arc<TaskContext>,
    ) -> Result<SendableRecordBatchStream> {
        let missing = || DataFusionError::Internal(format!("there is no partition {partition}"));
        let range = self.ranges.get(partition).cloned().ok_or_else(missing)?;
        let mut streams = self.inputs.iter().map(|it| it.execute(partition, Arc::clone(&context)));
        let mut cursors = |pass: &Pass| -> Result<Cursors> {
            let mut next = || streams.next().ok_or_else(missing)?;
            let people = PeopleCursor::new(next()?);
            let rows = pass.kinds.iter().map(|kind| Ok(RowCursor::new(next()?, *kind)));
            Ok((people, rows.collect::<Result<_>>()?))
        };
        let of_cohorts = self.settings.cohorts.iter().map(|it| cursors(&it.0));
        let cursors = (of_cohorts.collect::<Result<_>>()?, cursors(&self.settings.own)?);
        let counting = count(cursors, range, (self.settings.clone(), self.whom.clone(), self.key));
        let stream = futures::stream::once(counting);
        Ok(Box::pin(RecordBatchStreamAdapter::new(schema(), stream)))
    }
}

impl DisplayAs for BoundAndCountExec {
    fn fmt_as(&self, _kind: DisplayFormatType, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            out,
            "BoundAndCountExec: marginals={}, tables={}",
            self.settings.own.spec.marginals(),
            self.settings.own.kinds.len()
        )
    }
}

impl fmt::Debug for BoundAndCountExec {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("BoundAndCountExec")
    }
}
