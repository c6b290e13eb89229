//! A served data folder with a published release and its held correction, and clients for every path.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::process::{Child, Command, Stdio};

use access::Role;
use arrow_flight::sql::client::FlightSqlServiceClient;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use futures::TryStreamExt;
use ledger::Record;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::{Value, json};
use tokio::runtime::Runtime;

use super::World;
use super::model::{COUNCIL, Decision, Event, SHOP, Terms, USERS, User, Way};
use super::paths::{Route, Wire};

/// How many people there are; no page has another reason to show a number near it.
pub const PEOPLE: usize = 3_300;

/// The reason of every freeze.
pub const REASON: &str = "a private incident";

const PASSWORD: &str = "correct horse battery";
const PURPOSE: &str = "transport";
const AGREED: &str = "purposes = [\"transport\"]\nproducts = [\"residents\"]\nareas = []\nexpires = 2099-12-31\n\
                      periods.from = \"2026-10\"\n";

/// What somebody gets.
pub struct Reply {
    pub is_given: bool,
    /// Whether it is "not found".
    pub is_absent: bool,
    pub text: String,
    head: String,
}

impl Reply {
    fn new(is_given: bool, text: String) -> Self {
        Self { is_given, is_absent: false, text, head: String::new() }
    }
}

/// The explanation of the policy before anybody is loaded.
pub fn policy_without_people() -> String {
    let reply = command(&unloaded(), &["policy", "explain"], "");
    assert!(reply.is_given, "{}", reply.text);
    reply.text
}

fn unloaded() -> World {
    let world = World::new();
    world.json(&["init", "data", "--fixed-prices"]);
    world.edit("data/quorate.toml", "numbers = { country = \"GB\" }", "keys_dir = \"../keys\"");
    world.edit("data/policy/policy.toml", "coverage = []", "coverage = [\"HS\"]");
    world.edit("data/policy/policy.toml", "approval = \"none\"", "approval = \"officers\"");
    world
}

/// The data folder with which every case starts, as [`super::model::Model::default`] describes it.
pub fn first() -> World {
    let world = unloaded();
    let mut customers = "subscriber_id,account_id,gender,birth_year,postcode,start_date,end_date,user_is_holder,opt_out,\
                         consent_vas,sim_role\n"
        .to_owned();
    for who in 0..PEOPLE {
        writeln!(customers, "sim-{who:05},a{who},F,1980,HS1 2AA,2020-01-01,,true,false,true,phone")
            .unwrap();
    }
    fs::write(world.path("customers.csv"), customers).unwrap();
    let run = |words: &str| {
        let reply = command(
            &world,
            &words.split(' ').collect::<Vec<_>>(),
            &format!("{PASSWORD}\n{PASSWORD}"),
        );
        assert!(reply.is_given, "{words}: {}", reply.text);
        serde_json::Deserializer::from_str(&reply.text)
            .into_iter::<Value>()
            .next()
            .unwrap()
            .unwrap()
    };
    run("ingest customers.csv --period 2026-10");
    let accounts = access::Accounts::open(&world.path("data"), &world.path("keys")).unwrap();
    for User { name, role, partner } in USERS {
        let Some(role) = role else { continue };
        if role == Role::Officer && name != "ada" {
            run(&format!("user add {name} --role officer --password-stdin --by ada"));
        } else {
            accounts
                .add(
                    &access::NewUser { name, role, partner },
                    PASSWORD,
                    jiff::Timestamp::UNIX_EPOCH,
                )
                .unwrap();
        }
        if name == "ada" {
            run("officer nominate ada --reason first");
        }
    }
    fs::create_dir_all(world.path("data/agreements")).unwrap();
    agree(&world, Terms::Full, 0);
    let own = format!("{AGREED}questions = false\nunder = \"{COUNCIL}\"");
    fs::write(world.path(&format!("data/agreements/{SHOP}.toml")), own).unwrap();
    for (partner, officer) in [(COUNCIL, "ada"), (COUNCIL, "dan"), (SHOP, "ada")] {
        run(&format!("agreement approve {partner} --by {officer} --reason agreed"));
    }
    let hold = |officers: &[&str], (proposed, ran): (&str, &str)| {
        let proposal = run(&format!("release propose residents --period 2026-10{proposed}"));
        for officer in officers {
            run(&format!(
                "release approve {} --by {officer} --reason agreed",
                proposal["id"].as_str().unwrap()
            ));
        }
        run(&format!("release run residents --period 2026-10{ran}"))[0]["id"]
            .as_str()
            .unwrap()
            .to_owned()
    };
    run(&format!(
        "release publish {} --by ada --reason plausible",
        hold(&["ada", "dan"], ("", ""))
    ));
    hold(&["ada"], (" --correct", " --correct --reason late"));
    world
}

/// Writes a version of the council's agreement, and returns its digest.
fn agree(world: &World, terms: Terms, version: usize) -> String {
    let (from, to) = match terms {
        Terms::Full => ("", ""),
        Terms::NoQuestions => ("questions = true", "questions = false"),
        Terms::OtherProducts => ("residents", "presence"),
        Terms::OnePlace => ("areas = []", "areas = [\"HS\"]"),
        Terms::Authority => {
            ("questions = true", "questions = false\nauthority = true\ntwin_evaluated = 2020-01-01")
        }
        Terms::Expired => ("2099", "2020"),
    };
    let text =
        format!("{AGREED}questions = true\nshare = \"1\"\nresale = [\"{SHOP}\"] # {version}")
            .replace(from, to);
    fs::write(world.path(&format!("data/agreements/{COUNCIL}.toml")), &text).unwrap();
    blake3::hash(text.as_bytes()).to_string()
}

fn command(world: &World, arguments: &[&str], input: &str) -> Reply {
    let mut command =
        world.command(&[&["--config", "data/quorate.toml", "--json"], arguments].concat());
    let mut child = command
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    // A command that asks for no password may have ended.
    drop(child.stdin.take().unwrap().write_all(input.as_bytes()));
    let output = child.wait_with_output().unwrap();
    assert!(matches!(output.status.code(), Some(0 | 1 | 3)), "{arguments:?}: {output:?}");
    Reply::new(
        output.status.success(),
        String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into(),
    )
}

pub struct Scene {
    world: World,
    server: Child,
    /// The ports of PostgreSQL's protocol, Flight SQL and HTTP.
    ports: [u16; 3],
    runtime: Runtime,
    books: ledger::Reader,
    /// The release and its correction.
    pub releases: Vec<String>,
    /// The cookie of each user; a session lasts through the whole case.
    cookies: BTreeMap<&'static str, String>,
    /// Counts versions of the agreement, and exports.
    serial: usize,
}

impl Drop for Scene {
    fn drop(&mut self) {
        self.server.kill().and_then(|()| self.server.wait()).unwrap();
    }
}

impl Scene {
    pub fn copy_of(first: &World) -> Self {
        let world = World::new();
        assert!(
            Command::new("cp")
                .arg("-a")
                .args([first.path("."), world.path(".")])
                .status()
                .unwrap()
                .success()
        );
        let serve = "--config data/quorate.toml serve --postgres-programs off --postgres 127.0.0.1:0 --flight 127.0.0.1:0 \
                     --http 127.0.0.1:0";
        let mut server = world
            .command(&serve.split(' ').collect::<Vec<_>>())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        let mut said = BufReader::new(server.stderr.take().unwrap()).lines().map_while(Result::ok);
        let ports = [("PostgreSQL ", "port="), ("Flight SQL ", ".1:"), ("Portal ", ".1:")].map(
            |(start, mark)| {
                let line = said.find(|it| it.starts_with(start)).unwrap();
                line.split(mark).nth(1).unwrap().split([' ', '/']).next().unwrap().parse().unwrap()
            },
        );
        std::thread::spawn(move || said.count());
        let books =
            engine::run::books(&vault::instance::Instance::open(&world.path("data")).unwrap())
                .unwrap();
        let releases =
            engine::run::lives(&books.read().unwrap()).into_iter().map(|it| it.id).collect();
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
        Self { world, server, ports, runtime, books, releases, cookies: BTreeMap::new(), serial: 0 }
    }

    pub fn records(&self) -> Vec<Record> {
        self.books.read().unwrap().entries().iter().map(|it| it.record.clone()).collect()
    }

    pub fn cause(&mut self, event: Event) -> Reply {
        let (what, user, way) = match event {
            Event::Decide(what, user, way) => (what, user, way),
            Event::Edit(terms) => {
                self.serial += 1;
                return Reply::new(true, agree(&self.world, terms, self.serial));
            }
        };
        let releases = self.releases.clone();
        let (words, step, id) = match what {
            Decision::Agreement => ("agreement approve", "agreement", Some(COUNCIL)),
            Decision::Policy => ("policy approve", "policy", None),
            Decision::Release(at) => ("release approve", "approve", Some(&*releases[at])),
            Decision::Publication => ("release publish", "publish", Some(&*releases[1])),
            Decision::Withdrawal(at) => ("release withdraw", "withdraw", Some(&*releases[at])),
            Decision::Freeze(partner) => ("freeze", "freeze", partner),
            Decision::Thaw(partner) => ("thaw", "thaw", partner),
            Decision::Appointment => ("officer approve", "", Some("sock")),
            Decision::Removal => ("officer remove", "", Some("dan")),
        };
        let reason = if step == "freeze" { REASON } else { "as agreed" };
        if way == Way::Portal && !step.is_empty() {
            // Whoever may not see the form still knows what an officer would send.
            let id = id.unwrap_or_default();
            let form = self.page(USERS[0], &format!("/decide?step={step}&id={id}")).text;
            let fields = [
                ("step", step),
                ("id", id),
                ("seen", field(&form, "seen")),
                ("reason", reason),
                ("password", PASSWORD),
            ];
            let reply = self.submit(user, "/decide", &fields);
            return Reply { is_given: reply.head.contains("location: /inbox"), ..reply };
        }
        let mut arguments: Vec<&str> = words.split(' ').collect();
        arguments
            .extend((words == step && id.is_some()).then_some("--partner").into_iter().chain(id));
        arguments.extend(["--reason", reason]);
        if step != "freeze" {
            arguments.extend(["--by", user.name]);
        }
        self.command(&arguments, PASSWORD)
    }

    /// What a user gets on a route; `None` where the route cannot name this user.
    pub fn take(&mut self, user: User, route: Route) -> Option<Reply> {
        let login = BASE64_STANDARD.encode(format!("{}:{PASSWORD}", user.name));
        let login = user.role.map_or_default(|_| format!("Authorization: Basic {login}\r\n"));
        let post = |scene: &Self, path: &str, body: Value| {
            scene.send(
                &format!("POST {path}"),
                &format!("{login}Content-Type: application/json\r\n"),
                &body.to_string(),
            )
        };
        Some(match route {
            Route::Page(path) => {
                let path = self.filled(path);
                self.page(user, &path)
            }
            Route::Http(path) => {
                let line = format!("GET {}", self.filled(path));
                self.send(&line, &login, "")
            }
            Route::Desk(path) => post(self, path, json!({ "number": "sim-00001" })),
            Route::Command(words) => {
                let name = if words.ends_with("--by") { user.name } else { user.partner? };
                let words = self.filled(words);
                self.command(&words.split(' ').chain([name]).collect::<Vec<_>>(), PASSWORD)
            }
            Route::Sql(Wire::Command, sql) => {
                let partner = user.partner.filter(|_| user.role == Some(Role::Analyst))?;
                self.command(&["query", sql, "--as", partner, "--purpose", PURPOSE], "")
            }
            Route::Sql(Wire::Http, sql) => post(
                self,
                "/v1/query",
                json!({ "sql": sql, "database": "protected", "purpose": PURPOSE }),
            ),
            Route::Sql(Wire::Console, sql) => self.submit(
                user,
                "/console",
                &[("sql", sql), ("step", "ask"), ("purpose", PURPOSE)],
            ),
            // These protocols have no request without a login, and failed logins are slowed down.
            Route::Sql(wire, sql) => {
                user.role?;
                let answer = match wire {
                    Wire::Postgres => self.runtime.block_on(self.postgres(user, sql)),
                    _ => self.runtime.block_on(self.flight(user, sql)),
                };
                Reply::new(answer.is_ok(), answer.unwrap_or_else(|it| format!("{it:?}")))
            }
        })
    }

    pub fn command(&self, arguments: &[&str], input: &str) -> Reply {
        command(&self.world, arguments, input)
    }

    fn filled(&mut self, text: &str) -> String {
        self.serial += 1;
        let reports =
            fs::read_dir(self.world.path("data/reports")).unwrap().map(|it| it.unwrap().path());
        let mut loads = reports
            .filter_map(|it| Some(it.file_stem()?.to_str()?.strip_prefix("ingest-")?.to_owned()));
        let load = loads.next().unwrap();
        let text = text.replace("@0", &self.releases[0]).replace("@1", &self.releases[1]);
        text.replace("@new", &format!("export-{}", self.serial)).replace("@load", &load)
    }

    async fn postgres(&self, user: User, sql: &str) -> Result<String, Box<dyn std::error::Error>> {
        let mut config = tokio_postgres::Config::new();
        config
            .host("127.0.0.1")
            .port(self.ports[0])
            .user(user.name)
            .password(PASSWORD)
            .dbname("protected");
        config.options(format!("-c quorate.purpose={PURPOSE}"));
        let (client, connection) = config.connect(tokio_postgres::NoTls).await?;
        tokio::spawn(connection);
        Ok(format!("{:?}", client.simple_query(sql).await?))
    }

    async fn flight(&self, user: User, sql: &str) -> Result<String, Box<dyn std::error::Error>> {
        let channel =
            tonic::transport::Endpoint::new(format!("http://127.0.0.1:{}", self.ports[1]))?;
        let mut client = FlightSqlServiceClient::new(channel.connect().await?);
        client.set_header("database", "protected");
        client.set_header("purpose", PURPOSE);
        let token = client.handshake(user.name, PASSWORD).await?;
        client.set_token(String::from_utf8(token.to_vec())?);
        let ticket = client.execute(sql.to_owned(), None).await?.endpoint.remove(0).ticket.unwrap();
        Ok(format!("{:?}", client.do_get(ticket).await?.try_collect::<Vec<_>>().await?))
    }

    fn page(&mut self, user: User, path: &str) -> Reply {
        self.browse(user, &format!("GET {path}"), "")
    }

    /// Sends a form as a page of the portal does.
    fn submit(&mut self, user: User, path: &str, fields: &[(&str, &str)]) -> Reply {
        let form = self.page(user, "/sign-in").text;
        let fields = fields.iter().copied().chain([("token", field(&form, "token"))]);
        let pairs: Vec<String> = fields
            .map(|(name, value)| format!("{name}={}", utf8_percent_encode(value, NON_ALPHANUMERIC)))
            .collect();
        self.browse(user, &format!("POST {path}"), &pairs.join("&"))
    }

    fn browse(&mut self, user: User, line: &str, body: &str) -> Reply {
        if !self.cookies.contains_key(user.name) {
            self.cookies.insert(user.name, String::new());
            if user.role.is_some() {
                let reply =
                    self.submit(user, "/sign-in", &[("name", user.name), ("password", PASSWORD)]);
                assert!(reply.head.contains(" 303 "), "{}", reply.text);
            }
        }
        let reply = self.send(line, &format!("Cookie: {}\r\n", self.cookies[user.name]), body);
        if let Some(cookie) =
            reply.head.lines().find_map(|it| it.strip_prefix("set-cookie: quorate-session="))
        {
            self.cookies.insert(
                user.name,
                format!("quorate-session={}", cookie.split(';').next().unwrap()),
            );
        }
        reply
    }

    /// HTTP/1.0, so that no body comes in chunks.
    pub fn send(&self, line: &str, headers: &str, body: &str) -> Reply {
        let (address, length) = (format!("127.0.0.1:{}", self.ports[2]), body.len());
        let (mut socket, mut all) = (TcpStream::connect(&address).unwrap(), Vec::new());
        let request = format!(
            "{line} HTTP/1.0\r\nHost: {address}\r\nContent-Length: {length}\r\n{headers}\r\n{body}"
        );
        socket.write_all(request.as_bytes()).and_then(|()| socket.read_to_end(&mut all)).unwrap();
        let all = String::from_utf8_lossy(&all);
        let (head, text) = all.split_once("\r\n\r\n").unwrap();
        let status = &head[9..12];
        assert!(!status.starts_with('5'), "{line}: {all}");
        Reply {
            is_given: status == "200",
            is_absent: status == "404",
            text: text.to_owned(),
            head: head.to_owned(),
        }
    }
}

/// The value of a hidden field of a page; empty if it has none.
fn field<'page>(page: &'page str, name: &str) -> &'page str {
    let rest = page.split(&format!("name=\"{name}\" value=\"")).nth(1).unwrap_or_default();
    rest.split('"').next().unwrap_or_default()
}
