//! Caches what statements are planned against.
//!
//! The cache keeps the query context (sealed months and their public lists) until the state of the vault changes.
//! It keeps released tables by their digests in the ledger, and verifies each table once, when it reads it.

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::ops::Deref;
use std::sync::{Arc, Mutex, PoisonError};

use datafusion::execution::SessionState;
use engine::run::{Partner, Run};
use planning::policy::Policy;
use publication::Period;
use vault::{Snapshot, Vault};

use super::catalog::{Database, catalog};
use crate::error::Result;
use crate::plan::logical_plan::session_state;
use crate::refusal::uncarry;
use crate::released::{PublicFacts, Released, StoredCounts, Tables};
use crate::schema::bins::Lists;

/// The snapshots and released tables that earlier statements have read.
#[derive(Debug, Default)]
pub struct SnapshotCache {
    /// The last state of the vault, and what it holds.
    context: Mutex<Option<(Vault, Arc<QueryContext>)>>,
    pub(crate) tables: Arc<Tables>,
    /// What the last callers saw, the newest last.
    catalogs: Mutex<Vec<(Viewpoint, CallerCatalog)>>,
}

/// So many callers keep their catalogs.
const CATALOGS_MAX: usize = 64;

/// All that decides which tables and names a caller sees.
#[derive(Debug)]
struct Viewpoint {
    context: Arc<QueryContext>,
    ledger_head: String,
    calibration: estimator::counts::Calibration,
    database: Database,
    partner: Partner,
    readable_products: Vec<&'static str>,
}

/// The tables and names that one caller sees.
#[derive(Clone, Debug)]
pub(crate) struct CallerCatalog {
    pub context: Arc<QueryContext>,
    pub released: Arc<Released>,
    pub state: Arc<dyn SharedState>,
}

/// Hides DataFusion's types. The compiler would walk all of them for each future that holds a cache, which takes minutes.
pub(crate) trait SharedState: Deref<Target = SessionState> + Debug + Send + Sync {}

impl SharedState for Box<SessionState> {}

impl CallerCatalog {
    /// # Errors
    /// A fault when the tables cannot be registered.
    pub fn new(
        database: Database,
        context: Arc<QueryContext>,
        released: Arc<Released>,
    ) -> Result<Self> {
        let state = catalog(database, &context.lists, &released)
            .and_then(|tables| session_state(database, tables));
        Ok(Self {
            context,
            released,
            state: Arc::new(Box::new(state.map_err(|cause| uncarry(&cause))?)),
        })
    }
}

/// The sealed months, and the public lists that go with them.
#[derive(Debug)]
pub struct QueryContext {
    pub(crate) snapshots: Arc<BTreeMap<Period, Snapshot>>,
    /// Those of the newest month.
    pub(crate) lists: Lists,
    /// Those with earlier lists of sites, by the last month of each.
    pub(crate) earlier_lists: BTreeMap<Period, Lists>,
    facts: Arc<PublicFacts>,
}

impl QueryContext {
    /// The context for these months, which are distinct.
    #[must_use]
    pub fn of(policy: &Policy, snapshots: Vec<Snapshot>) -> Self {
        let snapshots: BTreeMap<Period, Snapshot> =
            snapshots.into_iter().map(|it| (it.period, it)).collect();
        let held = snapshots.keys().copied().collect();
        let mut lists = match snapshots.values().next_back() {
            Some(it) => Lists::new(&it.geography, &it.sites, &policy.coverage, held),
            None => Lists::new(&policy.geography, &policy.sites, &policy.coverage, held),
        };
        lists.codes = lists.codes.with_dayparts(&policy.dayparts);
        let months = snapshots.values().zip(snapshots.values().skip(1));
        let last_months = months.filter(|(month, next)| !month.sites.is_same_as(&next.sites));
        let earlier_lists = last_months.map(|(month, _)| {
            let mut own =
                Lists::new(&month.geography, &month.sites, &policy.coverage, lists.held.clone());
            own.codes = own.codes.with_dayparts(&policy.dayparts);
            (month.period, own)
        });
        let earlier_lists = earlier_lists.collect();
        let geography =
            snapshots.values().next_back().map_or(&policy.geography, |month| &month.geography);
        let facts = Arc::new(PublicFacts::new(policy, Arc::clone(geography)));
        Self { snapshots: snapshots.into(), lists, earlier_lists, facts }
    }

    /// The lists that a month's rows and plans point into.
    pub(crate) fn lists_of(&self, month: Period) -> &Lists {
        self.earlier_lists.range(month..).next().map_or(&self.lists, |(_, lists)| lists)
    }

    /// The context with the own zones that a partner may know of.
    pub(crate) fn seen_by(self: &Arc<Self>, partner: &Partner) -> Arc<Self> {
        let newest = self.snapshots.values().next_back().into_iter();
        let zones =
            newest.flat_map(|of| of.zones.iter().filter(|it| partner.sees(it, &of.geography)));
        let zones: Vec<_> = zones.collect();
        if zones.is_empty() {
            return Arc::clone(self);
        }
        let (mut lists, mut earlier_lists) = (self.lists.clone(), self.earlier_lists.clone());
        for own in earlier_lists.values_mut().chain([&mut lists]) {
            own.codes = own.codes.clone().with_zones(zones.clone());
        }
        let (snapshots, facts) = (Arc::clone(&self.snapshots), Arc::clone(&self.facts));
        Arc::new(Self { snapshots, lists, earlier_lists, facts })
    }
}

impl SnapshotCache {
    /// The catalog of a caller as agreement and ledger are now; it is made again only if they or the vault have changed.
    pub(crate) fn catalog(
        &self,
        run: &Run<'_>,
        context: &Arc<QueryContext>,
        database: Database,
        partner: &Partner,
    ) -> Result<CallerCatalog> {
        let readable_products = run.readable_products(partner);
        let history = run.history()?;
        let calibration = StoredCounts::of(run.instance).calibration()?;
        let mut known = self.catalogs.lock().unwrap_or_else(PoisonError::into_inner);
        known.retain(|(seen, _)| {
            Arc::ptr_eq(&seen.context, context)
                && seen.ledger_head == history.head()
                && seen.calibration == calibration
        });
        let is_own = |seen: &Viewpoint| {
            seen.database == database
                && seen.partner == *partner
                && seen.readable_products == readable_products
        };
        if let Some((_, catalog)) = known.iter().find(|(seen, _)| is_own(seen)) {
            return Ok(catalog.clone());
        }
        let shared = (&self.tables, &context.lists.places);
        let facts = Arc::new(context.facts.with_calibration(calibration));
        let released = Released::of(run, &history, partner, shared, &facts);
        let released = released.closed_to(|product| readable_products.contains(&product));
        let catalog = CallerCatalog::new(database, context.seen_by(partner), Arc::new(released))?;
        if known.len() == CATALOGS_MAX {
            known.remove(0);
        }
        let viewpoint = Viewpoint {
            context: Arc::clone(context),
            ledger_head: history.head().to_owned(),
            calibration,
            database,
            partner: partner.clone(),
            readable_products,
        };
        known.push((viewpoint, catalog.clone()));
        Ok(catalog)
    }

    /// What the vault holds now.
    ///
    /// # Errors
    /// A fault when the vault cannot be read.
    #[doc(hidden)]
    pub fn context(&self, run: &Run<'_>) -> Result<Arc<QueryContext>> {
        let vault = Vault::open(run.instance)?;
        let mut kept = self.context.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((state, context)) = kept.as_ref()
            && *state == vault
        {
            return Ok(Arc::clone(context));
        }
        let months = vault.periods()?.into_iter().map(|it| vault.snapshot(it));
        let context = Arc::new(QueryContext::of(run.policy, months.collect::<Result<_>>()?));
        *kept = Some((vault, Arc::clone(&context)));
        Ok(context)
    }
}
