//! `quorate scheduler`: Ballista's scheduler behind TLS, with each role held to its own requests.
//!
//! It keeps nothing on disk, and needs no access to the storage. After a restart, coordinators submit their tasks again.

use std::collections::BTreeMap;
use std::convert::Infallible;
use std::net::{IpAddr, SocketAddr};
use std::sync::{Arc, Mutex, PoisonError, Weak};
use std::time::{Duration, Instant};

use ballista_core::config::TaskSchedulingPolicy;
use ballista_core::serde::protobuf::scheduler_grpc_server::SchedulerGrpcServer;
use ballista_core::utils::{default_config_producer, default_session_builder};
use ballista_scheduler::cluster::BallistaCluster;
use ballista_scheduler::config::SchedulerConfig;
use ballista_scheduler::metrics::NoopMetricsCollector;
use ballista_scheduler::scheduler_server::SchedulerServer;
use datafusion_proto::protobuf::{LogicalPlanNode, PhysicalPlanNode};
use error::{Code, Error, Result};
use http::{HeaderMap, HeaderValue, Request, Response};
use hyper_util::rt::{TokioExecutor, TokioIo, TokioTimer};
use hyper_util::server::conn::auto::Builder;
use hyper_util::service::TowerToHyperService;
use tokio::net::{TcpListener, TcpStream};
use tokio_rustls::TlsAcceptor;
use tonic::Status;
use tonic::body::Body;
use tower::ServiceExt;

use crate::certificate::{Identity, Role};
use crate::coordinator::WINDOW;
use crate::link::{AGAIN, PROGRAM, SILENCE, WORKER, WORKERS};
use crate::operator;

/// 15 s: a busy worker reports every 5 s, so it has missed three.
const LOST: Duration = Duration::from_secs(15);

/// How many connections may be in their handshake, so that strangers cannot use up the descriptors.
const HANDSHAKES: usize = 256;

/// How many of them may come from one address, so that one stranger cannot keep the nodes out.
const HANDSHAKES_OF_ADDRESS: usize = 32;

const SERVICE: &str = "/ballista.protobuf.SchedulerGrpc/";

type Ballista = SchedulerGrpcServer<SchedulerServer<LogicalPlanNode, PhysicalPlanNode>>;

/// A scheduler that is not started yet.
pub struct Scheduler {
    /// Where it listens.
    pub listen: SocketAddr,
    /// A scheduler's certificate.
    pub identity: Identity,
    /// The digest of this program.
    pub program: String,
}

impl Scheduler {
    /// Serves until the process ends; `listening` gets the address first.
    ///
    /// # Errors
    /// `C01` when the address is taken or the certificate is unusable; the error of `listening`.
    pub fn run(self, listening: impl FnOnce(SocketAddr) -> Result<()>) -> Result<Infallible> {
        let Self { listen, identity, program } = self;
        let acceptor = identity.acceptor()?;
        let taken = |cause| {
            Error::input(Code::C01, format!("cannot listen on {listen}: {cause}"))
                .remedy("give --listen a free port, on an address of this machine")
        };
        crate::runtime()?.block_on(async {
            let door = Arc::new(Door { ballista: ballista().await?, program, workers: Mutex::default() });
            let listener = TcpListener::bind(listen).await.map_err(taken)?;
            listening(listener.local_addr().map_err(taken)?)?;
            let mut handshakes = Handshakes::default();
            let mut second = tokio::time::interval(Duration::from_secs(1));
            loop {
                tokio::select! {
                    _ = second.tick() => door.expire(),
                    accepted = listener.accept() => match accepted.map(|it| (handshakes.turn(it.1.ip()), it)) {
                        Ok((Some(turn), peer)) => drop(tokio::spawn(serve(Arc::clone(&door), acceptor.clone(), peer, turn))),
                        Ok((None, _)) => {}
                        Err(_) => tokio::time::sleep(AGAIN).await,
                    },
                }
            }
        })
    }
}

/// The addresses of the connections that are in their handshake.
#[derive(Default)]
struct Handshakes(Vec<Weak<IpAddr>>);

impl Handshakes {
    /// A place for one more, which lasts until it is dropped.
    fn turn(&mut self, from: IpAddr) -> Option<Arc<IpAddr>> {
        self.0.retain(|it| it.strong_count() > 0);
        let own = self.0.iter().filter_map(Weak::upgrade).filter(|it| **it == from).count();
        let turn =
            (self.0.len() < HANDSHAKES && own < HANDSHAKES_OF_ADDRESS).then(|| Arc::new(from));
        turn.inspect(|it| self.0.push(Arc::downgrade(it)))
    }
}

async fn ballista() -> Result<Ballista> {
    let config = SchedulerConfig {
        scheduling_policy: TaskSchedulingPolicy::PullStaged,
        executor_timeout_seconds: LOST.as_secs(),
        expire_dead_executor_interval_seconds: 1,
        no_executors_grace_period_seconds: LOST.as_secs(),
        // A finished task is forgotten at once, with its keys.
        finished_job_data_clean_up_interval_seconds: 1,
        finished_job_state_clean_up_interval_seconds: 2,
        ..SchedulerConfig::default()
    };
    let name = config.scheduler_endpoint();
    let (sessions, settings) =
        (Arc::new(default_session_builder), Arc::new(default_config_producer));
    let cluster = BallistaCluster::new_memory(name.clone(), sessions, settings);
    let metrics = Arc::new(NoopMetricsCollector::default());
    let mut server =
        SchedulerServer::new(name, cluster, operator::codec(None), Arc::new(config), metrics);
    server.init().await.map_err(|cause| Error::fault(Code::F03, cause.to_string()))?;
    Ok(SchedulerGrpcServer::new(server).max_decoding_message_size(1 << 28))
}

/// Answers the requests of one connection.
async fn serve(
    door: Arc<Door>,
    acceptor: TlsAcceptor,
    (socket, from): (TcpStream, SocketAddr),
    turn: Arc<IpAddr>,
) {
    let _ = socket.set_nodelay(true);
    let shaken = tokio::time::timeout(SILENCE, acceptor.accept(socket))
        .await
        .unwrap_or_else(|it| Err(it.into()));
    drop(turn);
    let stream = match shaken {
        Ok(stream) => stream,
        Err(cause) => return tracing::warn!(%from, %cause, "refused a connection"),
    };
    let role = stream.get_ref().1.peer_certificates().and_then(<[_]>::first).and_then(Role::of);
    let answer = tower::service_fn(move |request: Request<_>| {
        Arc::clone(&door).answer(role, request.map(Body::new))
    });
    let mut server = Builder::new(TokioExecutor::new()).http2_only();
    let streams = u32::try_from(2 * WINDOW).ok();
    server
        .http2()
        .max_concurrent_streams(streams)
        .timer(TokioTimer::new())
        .keep_alive_interval(LOST);
    // A node that goes away has nobody to tell.
    let _ = server.serve_connection(TokioIo::new(stream), TowerToHyperService::new(answer)).await;
}

/// Decides which requests reach Ballista.
struct Door {
    ballista: Ballista,
    program: String,
    /// When each worker last reported.
    workers: Mutex<BTreeMap<String, Instant>>,
}

impl Door {
    async fn answer(
        self: Arc<Self>,
        role: Option<Role>,
        request: Request<Body>,
    ) -> Result<Response<Body>, Infallible> {
        match self.own_answer(role, request.uri().path(), request.headers()) {
            Some(answer) => Ok(answer),
            None => self.ballista.clone().oneshot(request).await,
        }
    }

    /// The answer to a request that does not reach Ballista.
    fn own_answer(
        &self,
        role: Option<Role>,
        path: &str,
        headers: &HeaderMap,
    ) -> Option<Response<Body>> {
        let text = |name| headers.get(name).and_then(|it| it.to_str().ok()).unwrap_or_default();
        let refuse = |status: Status| {
            tracing::warn!(worker = text(WORKER), cause = status.message(), "refused a request");
            Some(status.into_http())
        };
        let call = path.strip_prefix(SERVICE).unwrap_or(path);
        if !is_allowed(role, call) {
            return refuse(Status::permission_denied(
                "this node's certificate does not allow the request",
            ));
        }
        if text(PROGRAM) != self.program {
            let [own, other] =
                [&self.program[..], text(PROGRAM)].map(|it| it.get(..12).unwrap_or(it));
            return refuse(Status::failed_precondition(format!(
                "the scheduler runs another program ({own}) than this node ({other})"
            )));
        }
        let (mut workers, worker) =
            (self.workers.lock().unwrap_or_else(PoisonError::into_inner), text(WORKER));
        match call {
            "PollWork" if workers.insert(worker.to_owned(), Instant::now()).is_none() => {
                tracing::info!(worker, workers = workers.len(), "a worker joined");
            }
            "ExecutorStopped" if workers.remove(worker).is_some() => {
                tracing::info!(worker, workers = workers.len(), "a worker left");
            }
            "ExecuteQueryPush" | WORKERS if workers.is_empty() => {
                return Some(Status::unavailable("the scheduler has no worker").into_http());
            }
            WORKERS => {
                let mut answer: Response<Body> = Status::ok("").into_http();
                for name in workers.keys().filter_map(|it| HeaderValue::from_str(it).ok()) {
                    answer.headers_mut().append(WORKER, name);
                }
                return Some(answer);
            }
            _ => {}
        }
        None
    }

    fn expire(&self) {
        let mut workers = self.workers.lock().unwrap_or_else(PoisonError::into_inner);
        let lost: Vec<_> = workers.extract_if(.., |_, seen| seen.elapsed() > LOST).collect();
        for (worker, _) in lost {
            tracing::warn!(worker, workers = workers.len(), "a worker was lost");
        }
    }
}

/// Workers only fetch tasks, and coordinators only submit them. Ballista's other requests would show the plans of others.
fn is_allowed(role: Option<Role>, call: &str) -> bool {
    matches!(
        (role, call),
        (Some(Role::Worker), "PollWork" | "ExecutorStopped")
            | (Some(Role::Coordinator), "ExecuteQueryPush" | WORKERS)
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stranger_who_holds_handshakes_keeps_nobody_else_out() {
        let (mut handshakes, from) = (Handshakes::default(), |it: u8| IpAddr::from([10, 0, 0, it]));
        let held: Vec<_> = (0..1_000).filter_map(|_| handshakes.turn(from(0))).collect();
        assert!(held.len() == HANDSHAKES_OF_ADDRESS && handshakes.turn(from(1)).is_some());
        let others: Vec<_> = (1..=255).filter_map(|it| handshakes.turn(from(it))).collect();
        assert_eq!(held.len() + others.len(), HANDSHAKES);
        drop(held);
        assert!(handshakes.turn(from(0)).is_some());
    }

    #[test]
    fn each_role_has_only_its_own_requests() {
        let calls = [
            "PollWork",
            "ExecutorStopped",
            "ExecuteQueryPush",
            WORKERS,
            "ExecuteQuery",
            "GetJobStatus",
            "CancelJob",
            "RegisterExecutor",
            "UpdateTaskStatus",
            "CleanJobData",
            "GetJobMetrics",
            "",
        ];
        let of = |role| calls.into_iter().filter(|it| is_allowed(role, it)).collect::<Vec<_>>();
        assert_eq!(of(Some(Role::Worker)), calls[..2]);
        assert_eq!(of(Some(Role::Coordinator)), calls[2..4]);
        assert!(of(Some(Role::Scheduler)).is_empty() && of(None).is_empty());
    }
}
