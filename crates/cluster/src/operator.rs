//! A task as an operator of DataFusion, and the codec by which Ballista carries it.

use std::fmt;
use std::sync::Arc;

use ballista_core::serde::{
    BallistaCodec, BallistaLogicalExtensionCodec, BallistaPhysicalExtensionCodec,
};
use datafusion::arrow::array::RecordBatch;
use datafusion::arrow::datatypes::Schema;
use datafusion::common::tree_node::TreeNodeRecursion;
use datafusion::error::{DataFusionError, Result};
use datafusion::execution::{SendableRecordBatchStream, TaskContext};
use datafusion::physical_expr::{EquivalenceProperties, PhysicalExpr};
use datafusion::physical_plan::execution_plan::{Boundedness, EmissionType};
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use datafusion::physical_plan::{
    DisplayAs, DisplayFormatType, ExecutionPlan, Partitioning, PlanProperties,
};
use datafusion_proto::physical_plan::{
    AsExecutionPlan, PhysicalExtensionCodec, PhysicalProtoConverterExtension,
};
use datafusion_proto::protobuf::PhysicalPlanNode;
use futures::TryStreamExt;
use prost::Message;
use serde::{Deserialize, Serialize};
use tokio::task::JoinHandle;
use vault::storage::{Item, decode, encode};
use vault::workers::Work;

/// What tells our operator from Ballista's own; no protocol buffer begins with a zero.
const MAGIC: &[u8] = b"\0quorate";

/// The marks around our own words in the text of a failed job.
pub const QUOTES: [char; 2] = ['«', '»'];

/// Everything that the scheduler and a worker learn of a task.
#[derive(Clone, Serialize, Deserialize)]
pub struct Order {
    pub work: Work,
    /// The address of the storage.
    pub storage: String,
    /// Where the task writes.
    pub folder: String,
    /// What the tasks of the job share; the job is over when it is gone.
    pub common: Item,
    pub own: Vec<u8>,
    /// Where the [`Outcome`] goes.
    pub result: Item,
}

/// The encoded result of a task, or its error as JSON.
pub type Outcome = std::result::Result<Vec<u8>, String>;

/// Starts a task, which stores its outcome; the error says why that could not be stored.
pub type Run = Arc<dyn Fn(Arc<Order>) -> JoinHandle<std::result::Result<(), String>> + Send + Sync>;

/// The physical plan of a task, as the scheduler takes it.
pub fn plan(order: Order) -> Result<Vec<u8>> {
    let node = Arc::new(TaskExec::new(order, None));
    Ok(PhysicalPlanNode::try_from_physical_plan(node, &Codec::new(None))?.encode_to_vec())
}

/// The codec of a scheduler, or of a worker that can `run` what it decodes.
pub fn codec(run: Option<Run>) -> BallistaCodec {
    BallistaCodec::new(
        Arc::new(BallistaLogicalExtensionCodec::default()),
        Arc::new(Codec::new(run)),
    )
}

/// A leaf with one partition and no rows: Ballista would write rows to the worker's disk in the clear.
struct TaskExec {
    order: Arc<Order>,
    run: Option<Run>,
    properties: Arc<PlanProperties>,
}

impl TaskExec {
    fn new(order: Order, run: Option<Run>) -> Self {
        let properties = PlanProperties::new(
            EquivalenceProperties::new(Arc::new(Schema::empty())),
            Partitioning::UnknownPartitioning(1),
            EmissionType::Final,
            Boundedness::Bounded,
        );
        Self { order: Arc::new(order), run, properties: Arc::new(properties) }
    }
}

impl fmt::Debug for TaskExec {
    /// Without the keys.
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "TaskExec: {:?}", self.order.work)
    }
}

impl DisplayAs for TaskExec {
    fn fmt_as(&self, _: DisplayFormatType, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self, out)
    }
}

impl ExecutionPlan for TaskExec {
    fn name(&self) -> &'static str {
        "TaskExec"
    }

    fn properties(&self) -> &Arc<PlanProperties> {
        &self.properties
    }

    fn children(&self) -> Vec<&Arc<dyn ExecutionPlan>> {
        Vec::new()
    }

    fn apply_expressions(
        &self,
        _: &mut dyn FnMut(&Arc<dyn PhysicalExpr>) -> Result<TreeNodeRecursion>,
    ) -> Result<TreeNodeRecursion> {
        Ok(TreeNodeRecursion::Continue)
    }

    fn with_new_children(
        self: Arc<Self>,
        _: Vec<Arc<dyn ExecutionPlan>>,
    ) -> Result<Arc<dyn ExecutionPlan>> {
        Ok(self)
    }

    fn execute(&self, _: usize, _: Arc<TaskContext>) -> Result<SendableRecordBatchStream> {
        let failed =
            |what: &str| DataFusionError::Execution(format!("{}{what}{}", QUOTES[0], QUOTES[1]));
        let (order, run) =
            (Arc::clone(&self.order), self.run.clone().ok_or_else(|| failed("this is no worker"))?);
        let none = futures::stream::once(async move {
            run(order)
                .await
                .map_err(|_| failed("the task panicked"))?
                .map_err(|what| failed(&what))?;
            Result::<_>::Ok(futures::stream::empty::<Result<RecordBatch>>())
        });
        Ok(Box::pin(RecordBatchStreamAdapter::new(self.schema(), none.try_flatten())))
    }
}

struct Codec {
    run: Option<Run>,
    ballista: BallistaPhysicalExtensionCodec,
}

impl Codec {
    fn new(run: Option<Run>) -> Self {
        Self { run, ballista: BallistaPhysicalExtensionCodec::default() }
    }
}

impl fmt::Debug for Codec {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("Codec")
    }
}

impl PhysicalExtensionCodec for Codec {
    fn try_decode(
        &self,
        bytes: &[u8],
        inputs: &[Arc<dyn ExecutionPlan>],
        context: &TaskContext,
        converter: &dyn PhysicalProtoConverterExtension,
    ) -> Result<Arc<dyn ExecutionPlan>> {
        let Some(own) = bytes.strip_prefix(MAGIC) else {
            return self.ballista.try_decode(bytes, inputs, context, converter);
        };
        let order = decode(own).map_err(|it| DataFusionError::External(it.into()))?;
        Ok(Arc::new(TaskExec::new(order, self.run.clone())))
    }

    fn try_encode(
        &self,
        node: Arc<dyn ExecutionPlan>,
        bytes: &mut Vec<u8>,
        converter: &dyn PhysicalProtoConverterExtension,
    ) -> Result<()> {
        let Some(own) = node.downcast_ref::<TaskExec>() else {
            return self.ballista.try_encode(node, bytes, converter);
        };
        bytes.extend(MAGIC);
        bytes.extend(encode(&*own.order).map_err(|it| DataFusionError::External(it.into()))?);
        Ok(())
    }
}
