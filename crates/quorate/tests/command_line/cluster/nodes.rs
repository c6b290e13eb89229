//! A cluster of real processes on loopback, with a relay before its storage that records and fails.

use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::process::{Child, Command, Output, Stdio};
use std::sync::mpsc::{Receiver, Sender, channel};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;
use serde_json::Value;

use crate::{World, object_store};

/// What has passed the relay, and whether anything may.
#[derive(Default)]
pub struct Traffic {
    pub sent: Vec<u8>,
    pub received: Vec<u8>,
    /// So many more reads from a node break its connection.
    pub breaks: u32,
}

fn relay(target: SocketAddr, traffic: Arc<Mutex<Traffic>>) -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap();
    let pass =
        |mut from: TcpStream, mut to: TcpStream, is_sent: bool, traffic: Arc<Mutex<Traffic>>| {
            to.set_nodelay(true).unwrap();
            let mut buffer = vec![0; 1 << 16];
            while let Ok(length @ 1..) = from.read(&mut buffer) {
                let mut traffic = traffic.lock().unwrap();
                if is_sent && traffic.breaks > 0 {
                    traffic.breaks -= 1;
                    break;
                }
                if is_sent { &mut traffic.sent } else { &mut traffic.received }
                    .extend(&buffer[..length]);
                drop(traffic);
                if to.write_all(&buffer[..length]).is_err() {
                    break;
                }
            }
            let _ = (from.shutdown(Shutdown::Both), to.shutdown(Shutdown::Both));
        };
    std::thread::spawn(move || {
        for node in listener.incoming().flatten() {
            let Ok(store) = TcpStream::connect(target) else { return };
            for (from, to, is_sent) in [(&node, &store, true), (&store, &node, false)] {
                let (from, to, traffic) =
                    (from.try_clone().unwrap(), to.try_clone().unwrap(), traffic.clone());
                std::thread::spawn(move || pass(from, to, is_sent, traffic));
            }
        }
    });
    address
}

/// A process that ends with the test.
pub struct Node(pub Child);

impl Node {
    pub fn signal(&self, signal: Signal) {
        kill(Pid::from_raw(self.0.id().try_into().unwrap()), signal).unwrap();
    }
}

impl Drop for Node {
    fn drop(&mut self) {
        let _ = (self.0.kill(), self.0.wait());
    }
}

enum Event {
    /// A line of the log of the worker at a position.
    Logged(usize, Value),
    Ended(Output),
}

pub struct Cluster {
    pub world: World,
    pub address: String,
    pub scheduler: Option<Node>,
    pub workers: Vec<Node>,
    pub traffic: Arc<Mutex<Traffic>>,
    store: (tokio::runtime::Runtime, SocketAddr),
    events: (Sender<Event>, Receiver<Event>),
}

impl Cluster {
    /// A scheduler and workers of one core for the data folder of a world, whose settings do not name them yet.
    pub fn start(world: World, workers: usize) -> Self {
        fs::create_dir_all(world.path("buckets/shared")).unwrap();
        let ((server, store), traffic) =
            (object_store::serve(&world.path("buckets")), Arc::default());
        let store = (server, relay(store, Arc::clone(&traffic)));
        for role in ["scheduler", "worker"] {
            world.data(&["cluster", "certificate", role, &format!("{role}.pem")]);
        }
        let address = "127.0.0.1:0".to_owned();
        let mut cluster = Self {
            world,
            address,
            scheduler: None,
            workers: Vec::new(),
            traffic,
            store,
            events: channel(),
        };
        cluster.restart_scheduler();
        cluster.workers = (0..workers).map(|it| cluster.worker(it)).collect();
        let mut connected = 0;
        while connected < workers {
            connected += usize::from(
                matches!(cluster.next(), Event::Logged(_, it) if it["message"] == "connected"),
            );
        }
        cluster
    }

    /// Adds `[cluster]` to the settings, with six ranges for 3,000 people.
    pub fn join(&self) {
        let path = self.world.path("data/quorate.toml");
        let table = format!(
            "[cluster]\nscheduler = \"{}\"\nstorage = \"s3://shared/quorate\"\nrange = 500\npatience_seconds = 2\n",
            self.address
        );
        fs::write(&path, fs::read_to_string(&path).unwrap() + "\n" + &table).unwrap();
    }

    pub fn restart_scheduler(&mut self) {
        self.scheduler = None;
        let arguments = ["scheduler", "--certificate", "scheduler.pem", "--listen", &self.address];
        let mut command = self.world.command(&arguments);
        let mut node = Node(command.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap());
        let said = BufReader::new(node.0.stdout.take().unwrap()).lines().next().unwrap().unwrap();
        said.rsplit(' ').next().unwrap().clone_into(&mut self.address);
        self.scheduler = Some(node);
    }

    /// A worker with neither data folder nor keys within its reach.
    pub fn worker(&self, at: usize) -> Node {
        let (name, spill) = (format!("w{at}"), self.world.path("spill"));
        fs::create_dir_all(&spill).unwrap();
        let mut command =
            self.command(&["worker", "--threads", "1", "--name", &name, "--spill", "."]);
        command.args(["--scheduler", &self.address, "--certificate", "../worker.pem"]);
        command.current_dir(spill).env("XDG_STATE_HOME", "/nowhere");
        let mut node = Node(command.stderr(Stdio::piped()).spawn().unwrap());
        let (log, events) = (BufReader::new(node.0.stderr.take().unwrap()), self.events.0.clone());
        std::thread::spawn(move || {
            let is_usual = |it: &str| it.contains("\"INFO\"");
            let lines = log
                .lines()
                .map_while(Result::ok)
                .inspect(|it| {
                    if !is_usual(it) {
                        eprintln!("{name}: {it}");
                    }
                })
                .filter_map(|it| serde_json::from_str(&it).ok());
            lines.map(|it| Event::Logged(at, it)).all(|it| events.send(it).is_ok())
        });
        node
    }

    pub fn command(&self, arguments: &[&str]) -> Command {
        let mut command = self.world.command(arguments);
        command.envs(object_store::access(self.store.1, "secret"));
        command
    }

    /// Runs a command on the data folder, and calls `logged` with each line that a worker logs meanwhile.
    pub fn watch(
        &mut self,
        arguments: &[&str],
        mut logged: impl FnMut(&mut Self, usize, &Value),
    ) -> Output {
        self.events.1.try_iter().for_each(drop);
        let mut command =
            self.command(&[&["--config", "data/quorate.toml", "--json"], arguments].concat());
        let events = self.events.0.clone();
        std::thread::spawn(move || events.send(Event::Ended(command.output().unwrap())).is_ok());
        loop {
            match self.next() {
                Event::Logged(worker, line) => logged(self, worker, &line),
                Event::Ended(output) => return output,
            }
        }
    }

    /// Runs a command that must end well; returns its JSON, and the lines of the tasks that were finished for it.
    pub fn run(&mut self, arguments: &[&str]) -> (Value, Vec<Value>) {
        let mut tasks = Vec::new();
        let output =
            self.watch(arguments, |_, _, it| tasks.extend(it.get("bytes").map(|_| it.clone())));
        assert!(
            output.status.success(),
            "{arguments:?}: {}",
            String::from_utf8_lossy(&output.stderr)
        );
        (serde_json::from_slice(&output.stdout).unwrap(), tasks)
    }

    /// Runs a command that must fail with this code; returns its error.
    pub fn refused(&mut self, arguments: &[&str], code: &str) -> String {
        let error = String::from_utf8(self.watch(arguments, |_, _, _| ()).stderr).unwrap();
        assert_eq!(error.matches(&format!("[{code}]")).count(), 1, "{arguments:?}: {error}");
        error
    }

    /// The traffic since the last call.
    pub fn traffic(&self) -> Traffic {
        std::mem::take(&mut self.traffic.lock().unwrap())
    }

    fn next(&self) -> Event {
        self.events.1.recv_timeout(Duration::from_mins(5)).unwrap()
    }
}
