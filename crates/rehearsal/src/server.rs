//! `quorate serve` on free ports of the loopback address, until it is dropped.

use std::io::{BufRead, BufReader};
use std::process::{Child, Stdio};
use std::time::Instant;

use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;

use crate::meter::Timing;
use crate::program::Program;
use crate::scoreboard::Scoreboard;
use crate::{Result, clock, meter};

pub(crate) struct Server {
    child: Child,
    pub postgres_port: u16,
    pub portal_port: u16,
}

impl Server {
    /// Returns once it says that it answers.
    pub fn start(program: &Program, board: &mut Scoreboard) -> Result<Self> {
        let started = Instant::now();
        let mut command =
            program.command("serve --postgres 127.0.0.1:0 --flight 127.0.0.1:0 --http 127.0.0.1:0");
        program.clock.follow(&mut command);
        let child =
            command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::piped()).spawn()?;
        let mut server = Self { child, postgres_port: 0, portal_port: 0 };
        let stderr = server.child.stderr.take().ok_or("the server has no output")?;
        let mut lines = BufReader::new(stderr).lines().map_while(std::io::Result::ok);
        let said: Vec<String> =
            lines.by_ref().take_while(|line| !line.starts_with("answering")).collect();
        // A full pipe would stop the server.
        std::thread::spawn(move || lines.count());
        let port_after = |prefix: &str| {
            let rest = said.iter().find_map(|line| line.split(prefix).nth(1));
            let port = rest.and_then(|rest| rest.split([' ', '/']).next()?.parse().ok());
            port.ok_or_else(|| format!("the server did not start: {}", said.join("\n")))
        };
        server.postgres_port = port_after("port=")?;
        server.portal_port = port_after("http://127.0.0.1:")?;
        board.time("server: start", Timing::waited(started.elapsed().as_secs_f64()));
        Ok(server)
    }

    pub fn note_memory(&self, board: &mut Scoreboard) {
        let pid = self.child.id();
        board.size("memory: server, at its peak", meter::peak_mb(pid).unwrap_or(0));
        board.size("memory: server and its processes, after a visit", meter::family_mb(pid));
    }
}

impl Drop for Server {
    /// SIGTERM lets it stop its PostgreSQL instances.
    fn drop(&mut self) {
        if kill(Pid::from_raw(self.child.id().cast_signed()), Signal::SIGTERM).is_ok() {
            drop(self.child.wait());
        }
        clock::clean_up_after(self.child.id());
    }
}
