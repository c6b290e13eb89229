//! `quorate partner add`: a partner's agreement, its first user, and how that user connects.

use std::path::Path;

use access::{
    Agreements, DataKind, Draft, Licence, NewUser, Organisation, Role, Share, generate_password,
};
use clap::{Args, Subcommand, ValueEnum};
use engine::run::{Life, Places, lives, of_access, read_ledger};
use error::{Code, Error, Result};
use jiff::ToSpan;
use jiff::civil::Date;
use planning::policy::Policy;
use serde::Serialize;
use serde_json::json;
use vault::clock::{Clock, SystemClock};
use vault::instance::Instance;

use crate::command::decide::with_run;
use crate::command::user::accounts;
use crate::command::{current_period, local_day};
use crate::output::Output;

/// What to do with partners.
#[derive(Subcommand)]
pub enum Partner {
    /// Write the agreement, add the first user, and print what the partner will see and how it connects.
    Add(Add),
}

/// A partner to set up.
#[derive(Args)]
pub struct Add {
    /// The partner's name, e.g. uni-leeds.
    name: String,
    /// What it may use the numbers for; may be repeated.
    #[arg(long, required = true, value_name = "TEXT")]
    purpose: Vec<String>,
    /// The products that it may read, or `all` for those of the policy.
    #[arg(long, required = true, value_delimiter = ',', value_name = "NAMES")]
    products: Vec<String>,
    /// The kind of organisation.
    #[arg(long, value_enum)]
    kind: Kind,
    /// Codes of the places that it may see; by default, all.
    #[arg(long, value_delimiter = ',', value_name = "CODES")]
    areas: Vec<String>,
    /// The first month; by default, the newest that is published, or else this one.
    #[arg(long, value_name = "PERIOD")]
    from: Option<String>,
    /// The last month; by default, there is none.
    #[arg(long, value_name = "PERIOD")]
    to: Option<String>,
    /// The last day of the agreement; by default, a year from today.
    #[arg(long, value_name = "DATE")]
    expires: Option<Date>,
    /// Allow charged questions with this share of each month's reserve, e.g. 0.25; the first user is then an analyst.
    #[arg(long, value_name = "SHARE")]
    questions: Option<String>,
    /// Limit its questions to these kinds of data: customers, location, browsing; by default, all.
    #[arg(long, value_delimiter = ',', value_name = "KINDS", requires = "questions")]
    ask_about: Vec<String>,
    /// Let it add clients in the portal, within its own agreement; an officer approves each.
    #[arg(long)]
    adds_clients: bool,
    /// The name of the first user; by default, that of the partner.
    #[arg(long, value_name = "NAME")]
    user: Option<String>,
    /// The address to which notices go.
    #[arg(long, value_name = "TEXT")]
    contact: Option<String>,
    /// The means of identifying people that it reasonably has.
    #[arg(long, value_name = "TEXT")]
    identification: Option<String>,
    /// The licence under which it receives numbers; exports need one.
    #[arg(long, value_name = "NAME", requires = "licence_url")]
    licence: Option<String>,
    /// Where the licence can be read.
    #[arg(long, value_name = "URL", requires = "licence")]
    licence_url: Option<String>,
    /// The name under which partners reach `quorate serve`.
    #[arg(long, default_value = "127.0.0.1", value_parser = host)]
    host: String,
    /// Its ports for the portal, PostgreSQL and Flight SQL.
    #[arg(long, default_value = "8080,5432,50051", value_name = "PORTS", value_parser = ports)]
    ports: [u16; 3],
    /// Show the agreement and what it would show, without writing anything.
    #[arg(long)]
    dry_run: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Kind {
    /// A university or research institute.
    Research,
    /// A business.
    Commercial,
    /// A charity or another body that makes no profit.
    NonProfit,
    /// A public body that plans services.
    Government,
    /// The police, or another body that investigates or decides about individuals.
    Authority,
}

/// Where a user connects.
#[derive(Serialize)]
struct Connections {
    portal: String,
    psql: String,
    flight: String,
}

impl Partner {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let Self::Add(add) = self;
        add.run(&Instance::open(folder)?, output)
    }
}

impl Add {
    fn run(self, instance: &Instance, output: &Output) -> Result<()> {
        let policy = Policy::read(instance)?;
        let written =
            if self.adds_clients { Draft::agreement_of_reseller } else { Draft::agreement };
        let mut agreement =
            written(&self.draft(instance, &policy)?, &self.name).map_err(of_access)?;
        if !self.ask_about.is_empty() {
            let kinds = self.ask_about.iter().map(|word| word.parse().map_err(of_access));
            let kinds: Vec<DataKind> = kinds.collect::<Result<_>>()?;
            agreement = agreement.asking_about(&kinds).map_err(of_access)?;
        }
        let (outlook, missing) = with_run(instance, &policy, |run| {
            Ok((query::outlook(&run, &agreement)?, run.approvals_missing(&agreement)?))
        })?;
        let user = self.user.as_deref().unwrap_or(&self.name);
        let role = if agreement.questions { Role::Analyst } else { Role::Buyer };
        let password =
            (!self.dry_run).then(|| write(instance, &agreement, (user, role))).transpose()?;
        let connections = self.connections(user);
        let value = json!({
            "partner": self.name, "agreement": agreement.text, "outlook": outlook, "approvals_missing": missing,
            "user": user, "role": role.word(), "password": password, "connections": connections,
        });
        output.result(&value, || {
            let (name, Connections { portal, psql, flight }) = (&self.name, &connections);
            let terms = format!("agreements/{name}.toml\n{}\n{outlook}\n", agreement.text);
            let Some(password) = &password else {
                return format!("{terms}\ndry run: nothing was written");
            };
            let twin = "next: let it try the twin (`quorate serve --twin`), then add `twin_evaluated = DAY` to the agreement\n";
            let approve = format!(
                "next: quorate agreement approve {name} --by OFFICER --reason TEXT   (approvals missing: {missing})"
            );
            format!(
                "{terms}\nuser        {user} ({role})\npassword    {password}   (shown only once)\nportal      {portal}\n\
                 PostgreSQL  {psql}   (estimates; questions are asked in the database protected)\nFlight SQL  {flight}\n\n{}{}",
                if agreement.authority { twin } else { "" },
                if missing > 0 { &approve } else { "the agreement needs no approval, and holds now" }
            )
        })
    }

    fn draft(&self, instance: &Instance, policy: &Policy) -> Result<Draft> {
        let published = lives(&*read_ledger(instance)?).into_iter().filter(Life::is_readable);
        let from = self.from.clone().or_else(|| published.map(|it| it.period).max());
        let from = from.unwrap_or_else(|| current_period(instance).to_string());
        let expires = self.expires.unwrap_or_else(|| local_day(instance).saturating_add(1.year()));
        let products = if self.products == ["all"] {
            policy.products.iter().map(|it| it.product.name.to_owned()).collect()
        } else {
            self.products.clone()
        };
        self.questions.as_deref().map(Share::parse).transpose().map_err(of_access)?;
        Places::new(&policy.geography, &self.areas).map_err(|it| it.remedy("correct --areas"))?;
        let licence = self.licence.clone().zip(self.licence_url.clone());
        Ok(Draft {
            products,
            areas: self.areas.clone(),
            to: self.to.clone(),
            share: self.questions.clone(),
            authority: self.kind == Kind::Authority,
            kind: Some(match self.kind {
                Kind::Research => Organisation::Research,
                Kind::Commercial => Organisation::Commercial,
                Kind::NonProfit => Organisation::NonProfit,
                Kind::Government | Kind::Authority => Organisation::Government,
            }),
            contact: self.contact.clone(),
            identification: self.identification.clone(),
            licence: licence.map(|(name, url)| Licence { name, url }),
            ..Draft::new(self.purpose.clone(), from, expires)
        })
    }

    /// The server speaks TLS everywhere but on loopback.
    fn connections(&self, user: &str) -> Connections {
        let (host, [http, postgres, flight]) = (&self.host, self.ports);
        let is_local = host == "localhost"
            || host.parse::<std::net::IpAddr>().is_ok_and(|it| it.is_loopback());
        let (web, grpc, tls) = if is_local {
            ("http", "grpc", "")
        } else {
            ("https", "grpc+tls", " sslmode=verify-full")
        };
        let within = if host.contains(':') { format!("[{host}]") } else { host.clone() };
        Connections {
            portal: format!("{web}://{within}:{http}/"),
            psql: format!("psql \"host={host} port={postgres} dbname=figures user={user}{tls}\""),
            flight: format!("{grpc}://{within}:{flight}"),
        }
    }
}

/// Writes the agreement and adds the user, both or neither; returns the password.
fn write(
    instance: &Instance,
    agreement: &access::Agreement,
    (name, role): (&str, Role),
) -> Result<String> {
    let (accounts, password) = (accounts(instance)?, generate_password().map_err(of_access)?);
    let partner = agreement.partner.as_str();
    let users = accounts.users().map_err(of_access)?;
    let agreements = Agreements::of(&instance.root);
    // The users of a former partner of this name would get the new agreement.
    let heirs = users.iter().filter(|user| {
        user.partner.as_ref() == Some(&agreement.partner) && user.disabled.is_none()
    });
    let heirs: Vec<&str> = heirs.map(|user| user.name.as_str()).collect();
    if !heirs.is_empty() && agreements.check_there(&agreement.partner).is_err() {
        Output::note(&format!(
            "the agreement also applies to {}, of the former partner {partner}; `quorate user disable NAME` ends a login",
            heirs.join(", ")
        ));
    }
    let file = agreements.add(agreement).map_err(of_access)?;
    let new = NewUser { name, role, partner: Some(partner) };
    if let Err(cause) = accounts.add(&new, &password, SystemClock.now()) {
        std::fs::remove_file(&file).map_err(|it| error::io_error("remove", &file, &it))?;
        let cause: Error = of_access(cause);
        return Err(match cause.code() {
            Code::A01 | Code::A02 => {
                cause.remedy("name another user with --user; nothing was written")
            }
            _ => cause,
        });
    }
    Ok(password.to_string())
}

fn host(text: &str) -> std::result::Result<String, &'static str> {
    let is_name = |it: char| it.is_ascii_alphanumeric() || ".-".contains(it);
    let is_host =
        text.parse::<std::net::IpAddr>().is_ok() || !text.is_empty() && text.chars().all(is_name);
    is_host.then(|| text.to_owned()).ok_or("write a name or an address, without a port")
}

fn ports(text: &str) -> std::result::Result<[u16; 3], &'static str> {
    let numbers: Option<Vec<u16>> = text.split(',').map(|it| it.trim().parse().ok()).collect();
    numbers.and_then(|it| it.try_into().ok()).ok_or("write three ports: portal,postgres,flight")
}
