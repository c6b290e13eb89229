//! `quorate serve`, its users, and what it takes of the machine.

use std::io::{BufRead, BufReader};
use std::net::SocketAddr;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::Mutex;

use access::{Accounts, NewUser, Role};
use tokio::runtime::{Builder, Runtime};
use vault::instance::Instance;

use super::raw::{PASSWORD, answer_of};

/// Who attacks, and is let in; the first does most of it.
pub const USERS: [&str; 5] = ["mallory", "mallet", "malik", "malou", "malte"];

/// Honest users of one partner.
const OF_PARTNER: usize = 30;

const AGREEMENT: &str = r#"
purposes = ["transport"]
products = ["residents", "presence", "web_audience"]
questions = QUESTIONS
areas = []
share = "SHARE"
expires = 2099-12-31
[periods]
from = "2020-01"
"#;

/// The honest users, of some partners, and those who are not; each partner with an agreement.
pub fn people(instance: &Instance, honest: usize) {
    let accounts = Accounts::open(&instance.root, &instance.config.keys_dir).unwrap();
    let folder = instance.root.join("agreements");
    std::fs::create_dir_all(&folder).unwrap();
    let add = |name: &str, partner: &str, questions: &str| {
        let new = NewUser { name, role: Role::Analyst, partner: Some(partner) };
        accounts.add(&new, PASSWORD, jiff::Timestamp::now()).unwrap();
        let agreement = AGREEMENT.replace("QUESTIONS", questions).replace("SHARE", "1");
        std::fs::write(folder.join(format!("{partner}.toml")), agreement).unwrap();
    };
    for at in 0..honest {
        add(&user(at), &format!("honest{}", at / OF_PARTNER), "true");
    }
    for name in USERS {
        add(name, "mallory", "false");
    }
}

/// An honest user.
pub fn user(at: usize) -> String {
    format!("honest{at}")
}

/// Has a thread get the time of the processor that nobody else wants.
///
/// Whoever attacks has a machine for it; on this one he takes what the server and honest clients leave, so that what is measured
/// is what he does to the server.
pub fn comes_last() {
    rustix::process::nice(19).unwrap();
    let own = std::fs::read_link("/proc/thread-self").unwrap();
    // Of util-linux; without it the thread is as far behind as a process can be.
    drop(
        Command::new("chrt").args(["--idle", "--pid", "0"]).arg(own.file_name().unwrap()).status(),
    );
}

/// A server that runs.
pub struct Served {
    child: Mutex<Child>,
    pub postgres: SocketAddr,
    pub flight: SocketAddr,
    pub http: SocketAddr,
    pub runtime: Runtime,
    /// That of clients that mean no good.
    pub hostile: Runtime,
}

impl Served {
    /// Starts it on free ports.
    pub fn new(program: &Path, folder: &Path) -> Self {
        let any = "127.0.0.1:0";
        let mut child = Command::new(program)
            .args(["serve", "--postgres", any, "--flight", any, "--http", any])
            .current_dir(folder)
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        let mut said = BufReader::new(child.stderr.take().unwrap()).lines();
        let mut ports = Vec::new();
        for line in said.by_ref().map(Result::unwrap).take_while(|it| !it.starts_with("answering"))
        {
            let port =
                line.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse::<u16>().ok());
            ports.extend(port.filter(|it| *it > 1_024).take(1));
        }
        // The portal is announced with the port of HTTP.
        ports.dedup();
        // Whatever it says from now on is read, so that it never waits for us.
        std::thread::spawn(move || said.for_each(drop));
        let [postgres, flight, http] =
            ports.iter().map(|it| SocketAddr::from(([127, 0, 0, 1], *it))).collect::<Vec<_>>()[..]
        else {
            panic!("it does not serve: {ports:?}");
        };
        let child = Mutex::new(child);
        let hostile = Builder::new_multi_thread().enable_all().on_thread_start(comes_last).build();
        let (runtime, hostile) = (Runtime::new().unwrap(), hostile.unwrap());
        Self { child, postgres, flight, http, runtime, hostile }
    }

    /// The memory of the program and of all that it started, in bytes; what several share counts once.
    pub fn memory(&self) -> u64 {
        let told = Command::new("ps").args(["-e", "-o", "pid=,ppid="]).output().unwrap().stdout;
        let told = String::from_utf8(told).unwrap();
        let processes: Vec<(u32, u32)> = told
            .lines()
            .filter_map(|it| {
                let mut numbers = it.split_whitespace().filter_map(|it| it.parse().ok());
                Some((numbers.next()?, numbers.next()?))
            })
            .collect();
        let mut own = vec![self.child.lock().unwrap().id()];
        let mut at = 0;
        while let Some(parent) = own.get(at).copied() {
            own.extend(processes.iter().filter(|it| it.1 == parent).map(|it| it.0));
            at += 1;
        }
        let shared = |it: u32| {
            let told = std::fs::read_to_string(format!("/proc/{it}/smaps_rollup")).ok()?;
            let line = told.lines().find_map(|it| it.strip_prefix("Pss:"))?;
            line.trim().strip_suffix(" kB")?.trim().parse::<u64>().ok()
        };
        // One that has ended meanwhile holds nothing.
        own.into_iter().filter_map(shared).sum::<u64>() * 1_024
    }

    /// Whether it still answers.
    pub fn lives(&self) -> bool {
        self.child.lock().unwrap().try_wait().unwrap().is_none()
            && answer_of(self.http, "GET /readyz HTTP/1.1\r\n", b"")
                .is_ok_and(|it| it.status == 200)
    }

    /// Ends it.
    pub fn end(&self) {
        let mut child = self.child.lock().unwrap();
        child.kill().unwrap();
        child.wait().unwrap();
    }
}
