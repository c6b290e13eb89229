//! A served data folder with two small releases, and a browser that speaks HTTP by hand.

use std::fmt::Write as _;
use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use tempfile::TempDir;

pub const PASSWORD: &str = "correct horse battery";

/// A text that would be markup if a page did not escape it.
pub const MARKUP: &str = "<img src=x onerror=alert(1)>";

/// The two districts where people are, each with a postcode and the position of its mast.
const PLACES: [(&str, &str); 2] = [("HS1 2AA", "58.2120,-6.3830"), ("HS9 5AA", "56.9700,-7.4700")];

pub const SERVE: &str = "serve --postgres off --flight off --http 127.0.0.1:0";

const CENSUS: &str = "zone,people\nHS1,3000\nHS9,1500\n";

pub struct Served {
    _folder: TempDir,
    pub data: PathBuf,
    server: Child,
    pub address: String,
    /// What it printed while it started.
    pub said: String,
}

impl Served {
    /// `bea` and `ada` are of `council`; `ian`'s agreement is limited to HS9, and `wes` may read residents only.
    /// `tom` may read present people too, who are released for October.
    pub fn new() -> Self {
        Self::of(false)
    }

    /// The same users with present people in the place of presence; November is weighted to a census.
    pub fn with_census() -> Self {
        Self::of(true)
    }

    fn of(has_census: bool) -> Self {
        let folder = TempDir::new().unwrap();
        let data = folder.path().join("data");
        run(folder.path(), "init data --fixed-prices", "");
        let keys = format!("keys_dir = \"{}\"", folder.path().join("keys").display());
        edit(&data.join("quorate.toml"), "numbers = { country = \"GB\" }", &keys);
        // A budget so large that 200 people are always published.
        edit(&data.join("policy/policy.toml"), "rho = \"0.05\"", "rho = \"0.5\"");
        edit(&data.join("policy/policy.toml"), "coverage = []", "coverage = [\"HS\"]");
        let (product, prices) = if has_census {
            ("present_population", [("0.0025", "0.1"), ("0.003", "0.1")])
        } else {
            ("presence", [("0.0053", "0.23"), ("0.0057", "0.17")])
        };
        for (old, new) in prices {
            let file = data.join(format!("policy/{product}.toml"));
            edit(&file, &format!("\"{old}\""), &format!("\"{new}\""));
        }
        edit(&data.join("policy/policy.toml"), "web_audience", "present_population");
        // 18:10 local time on a Monday of each month.
        for (day, instant, people) in
            [("2026-10-05", 1_791_220_200_000, 200), ("2026-11-02", 1_793_643_000_000, 300)]
        {
            write_raw(&folder.path().join(day), (day, instant), people);
            let is_weighted = has_census && day == "2026-11-02";
            if is_weighted {
                fs::write(folder.path().join(day).join("population.csv"), CENSUS).unwrap();
            }
            run(&data, &format!("ingest ../{day}"), "");
            for own in is_weighted.then_some("residents").into_iter().chain([product]) {
                run(&data, &format!("release run {own} --period {}", &day[..7]), "");
            }
        }
        if !has_census {
            run(&data, "release run present_population --period 2026-10", "");
        }
        fs::create_dir_all(data.join("agreements")).unwrap();
        for (partner, product, areas) in [
            ("council", product, ""),
            ("isle", product, "\"HS9\""),
            ("homes", "residents", ""),
            ("town", "presence\", \"present_population", ""),
        ] {
            let text = format!(
                "licence = {{ name = \"Open\", url = \"https://example.org\" }}\n\
                 purposes = [\"transport\"]\nproducts = [\"{product}\"]\nquestions = true\nareas = [{areas}]\n\
                 share = \"1\"\nexpires = 2099-12-31\n[periods]\nfrom = \"2026-10\"\n"
            );
            fs::write(data.join(format!("agreements/{partner}.toml")), text).unwrap();
        }
        for user in [
            "bea --role buyer --partner council",
            "ada --role analyst --partner council",
            "ian --role buyer --partner isle",
            "wes --role buyer --partner homes",
            "tom --role buyer --partner town",
            "eve --role engineer",
            "olu --role officer",
        ] {
            run(&data, &format!("user add {user} --password-stdin"), PASSWORD);
        }
        Self::serving(folder, data, SERVE)
    }

    /// Runs a command that serves, in the data folder's parent if it is the demo.
    pub fn serving(folder: TempDir, data: PathBuf, command: &str) -> Self {
        let (server, address, said) =
            start(if command.starts_with("demo") { folder.path() } else { &data }, command);
        Self { _folder: folder, data, server, address, said }
    }

    pub fn run(&self, arguments: &str, input: &str) -> String {
        run(&self.data, arguments, input)
    }

    pub const fn stranger(&self) -> Browser<'_> {
        Browser { served: self, cookie: String::new() }
    }

    pub fn signed_in(&self, name: &str) -> Browser<'_> {
        let mut browser = self.stranger();
        assert_eq!(
            browser.submit("/sign-in", &[("name", name), ("password", PASSWORD)]).status,
            303
        );
        browser
    }
}

impl Drop for Served {
    fn drop(&mut self) {
        self.server.kill().and_then(|()| self.server.wait()).unwrap();
    }
}

/// The server, its address, and what it printed before that.
fn start(folder: &Path, command: &str) -> (Child, String, String) {
    let mut server = program(folder, command).stdout(Stdio::null()).spawn().unwrap();
    let mut lines = BufReader::new(server.stderr.take().unwrap()).lines().map_while(Result::ok);
    let mut said = String::new();
    let line = lines
        .by_ref()
        .inspect(|it| writeln!(said, "{it}").unwrap())
        .find(|it| it.starts_with("Portal"));
    assert!(line.is_some(), "{said}");
    std::thread::spawn(move || lines.count());
    (server, line.unwrap().split('/').nth(2).unwrap().to_owned(), said)
}

fn write_raw(folder: &Path, (day, instant): (&str, u64), present: usize) {
    let mut customers =
        "subscriber_id,account_id,gender,birth_year,postcode,start_date,end_date,user_is_holder,\
                         opt_out,consent_vas,sim_role\n"
            .to_owned();
    let mut cells = "cell_id,latitude,longitude,valid_date_start,valid_date_end\n".to_owned();
    let mut events = "subscriber_id,event_time,cell_id,mcc\n".to_owned();
    for (at, (postcode, position)) in PLACES.iter().enumerate() {
        writeln!(cells, "c{at},{position},2020-01-01,").unwrap();
        for who in 0..300 {
            writeln!(
                customers,
                "sim-{at}-{who},a{at}-{who},F,1980,{postcode},2020-01-01,,true,false,true,phone"
            )
            .unwrap();
        }
        for who in 0..present / (at + 1) {
            writeln!(events, "sim-{at}-{who},{instant},c{at},1").unwrap();
        }
    }
    fs::create_dir_all(folder.join("events")).unwrap();
    let events = (&*format!("events/{day}.csv"), events);
    for (name, text) in
        [("customers.csv", customers), ("cells.csv", cells), events, ("_SUCCESS", String::new())]
    {
        fs::write(folder.join(name), text).unwrap();
    }
}

pub fn edit(file: &Path, old: &str, new: &str) {
    let text = fs::read_to_string(file).unwrap();
    assert!(text.contains(old), "{old}");
    fs::write(file, text.replace(old, new)).unwrap();
}

pub fn program(folder: &Path, arguments: &str) -> Command {
    let mut program = Command::new(env!("CARGO_BIN_EXE_quorate"));
    program
        .current_dir(folder)
        .args(arguments.split(' '))
        .env("XDG_STATE_HOME", folder.join("state"));
    program.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    program
}

pub fn run(folder: &Path, arguments: &str, input: &str) -> String {
    let mut child = program(folder, arguments).spawn().unwrap();
    child.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
    let output = child.wait_with_output().unwrap();
    assert!(output.status.success(), "{arguments}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

/// A browser that keeps its session cookie.
#[derive(Clone)]
pub struct Browser<'served> {
    served: &'served Served,
    pub cookie: String,
}

pub struct Reply {
    pub status: u16,
    pub head: String,
    pub body: String,
    pub bytes: Vec<u8>,
}

impl Reply {
    pub fn header(&self, name: &str) -> &str {
        let found = self.head.lines().filter_map(|it| it.split_once(": ")).find(|it| it.0 == name);
        found.map_or("", |it| it.1)
    }
}

impl Browser<'_> {
    pub fn get(&mut self, path: &str) -> Reply {
        self.send(&format!("GET {path}"), "", "")
    }

    /// The token of a page's forms.
    pub fn token(&mut self) -> String {
        let page = self.get("/sign-in").body;
        page.split("name=\"token\" value=\"").nth(1).unwrap().split('"').next().unwrap().to_owned()
    }

    /// Sends a form as a page of the portal does.
    pub fn submit(&mut self, path: &str, fields: &[(&str, &str)]) -> Reply {
        let token = self.token();
        self.post(path, "", &[fields, &[("token", &token)]].concat())
    }

    /// Takes an officer's decision about what its page shows now.
    pub fn decide(&mut self, step: &str, id: &str) -> Reply {
        let page = self.get(&format!("/decide?step={step}&id={id}")).body;
        let seen = page
            .split("name=\"seen\" value=\"")
            .nth(1)
            .and_then(|it| it.split('"').next())
            .unwrap_or_default();
        self.submit(
            "/decide",
            &[
                ("step", step),
                ("id", id),
                ("seen", seen),
                ("reason", "as checked"),
                ("password", PASSWORD),
            ],
        )
    }

    pub fn post(&mut self, path: &str, headers: &str, fields: &[(&str, &str)]) -> Reply {
        let pairs: Vec<String> =
            fields.iter().map(|(name, value)| format!("{name}={}", encoded(value))).collect();
        self.send(&format!("POST {path}"), headers, pairs.join("&"))
    }

    /// HTTP/1.0, so that no body comes in chunks.
    pub fn send(&mut self, line: &str, headers: &str, body: impl AsRef<[u8]>) -> Reply {
        let body = body.as_ref();
        let (address, cookie, length) = (&self.served.address, &self.cookie, body.len());
        let mut socket = TcpStream::connect(address).unwrap();
        let request = format!(
            "{line} HTTP/1.0\r\nHost: {address}\r\nCookie: {cookie}\r\nContent-Length: {length}\r\n{headers}\r\n"
        );
        socket.write_all(&[request.as_bytes(), body].concat()).unwrap();
        let mut all = Vec::new();
        socket.read_to_end(&mut all).unwrap();
        let text = String::from_utf8_lossy(&all);
        let (head, body) = text.split_once("\r\n\r\n").unwrap();
        let reply = Reply {
            status: head[9..12].parse().unwrap(),
            head: head.to_owned(),
            body: body.to_owned(),
            bytes: all[head.len() + 4..].to_vec(),
        };
        if let Some(cookie) =
            reply.header("set-cookie").split(';').next().filter(|it| it.contains("session="))
        {
            cookie.clone_into(&mut self.cookie);
        }
        reply
    }
}

pub fn encoded(text: &str) -> String {
    text.bytes().fold(String::new(), |all, it| all + &format!("%{it:02X}"))
}
