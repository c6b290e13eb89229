//! The demo: a simulated operator from raw files to the portal, on an empty machine.
//!
//! The operator's files and the truth are in `operator`, apart from the data folder that reads them. Every step that is
//! done already is skipped when the demo runs again.

mod distance;
mod findings;
mod folder;
mod guests;
mod operator;
mod police;
mod provenance;
mod resale;
mod summary;

use std::fs;
use std::path::PathBuf;
use std::time::Instant;

use engine::publish::{Account, overview_weighted};
use engine::run::read_ledger;
use error::{Code, Error, Kind, Result, io_error};
use ingest::IngestOptions;
use ingest::own_zones::{self, Adding};
use pages::report;
use planning::policy::Policy;
use publication::dimension::Dimension;
use publication::{Publication, Weighted};
use reference::{Geography, Point, Sector, Shape};
use simulator::score::ProductScore;
use vault::Vault;
use vault::instance::Instance;

use crate::command::ingest::ingest;
use crate::command::plan::on_calendar;
use crate::command::serve::Serve;
use crate::command::{PROGRAM, release};
use crate::output::Output;
pub use folder::Settings;
use operator::Month;
use summary::Summary;

/// The name of the zone that the demo draws.
const ZONE: &str = "Stadium quarter";

/// The metres around the stadium that make a few sectors: in a town, or else in the country.
const ZONE_RADII_M: [f64; 2] = [1_500.0, 4_000.0];

/// What the demo ends with.
pub struct Shown {
    pub summary: Summary,
    /// The page that compares releases with the truth.
    pub page: PathBuf,
    dir: PathBuf,
    instance: Instance,
    /// The months before October.
    earlier: Vec<Month>,
    october: Month,
    /// The releases of October.
    publications: Vec<Publication>,
}

/// Does what is not done yet and writes the page.
pub fn prepare(demo: &Settings) -> Result<Shown> {
    let started = Instant::now();
    let size = folder::claim(demo)?;
    let earlier = (size.months > 1).then(|| Month::september(demo, size)).transpose()?;
    let (mut earlier, october) =
        (earlier.into_iter().collect::<Vec<_>>(), Month::october(demo, size)?);
    let instance = folder::data(demo, &october.simulated.areas)?;
    police::complete_policy(&instance, october.stadium()?)?;
    for month in &earlier {
        let (_, mut publications) = publish(&instance, month)?;
        // October's first week begins in September, so the truth of these days is kept too.
        publications.retain(|it| it.manifest.product == "footfall");
        if !publications.is_empty() {
            distance::scores(&instance, month, &publications)?;
        }
    }
    let (loaded, publications) = publish(&instance, &october)?;
    let policy = Policy::read(&instance)?;
    let has_match_week = size.market == folder::Market::Luton && size.months > 1 && size.days >= 11;
    let last_year = has_match_week.then(|| Month::last_year(demo, size)).transpose()?;
    if let Some(week) = &last_year {
        publish_footfall(&instance, &policy, week)?;
    }
    let scores = distance::scores(&instance, &october, &publications)?;
    let [stadium_district, _] = october.stadium_places()?;
    let summary = Summary::new(&summary::Parts {
        world: &october.world,
        months: earlier.iter().chain([&october]).map(|it| it.period().to_string()).collect(),
        simulated: &october.simulated,
        loaded: &loaded,
        publications: &publications,
        scores: &scores,
        policy: &policy,
        spent: read_ledger(&instance)?.spent(&october.period().to_string()),
        findings: findings::of(&publications, &stadium_district)?,
        seconds: started.elapsed().as_secs(),
    });
    let page = write_page(&instance, &policy, &publications, &scores, &summary)?;
    earlier.extend(last_year);
    Ok(Shown { summary, page, dir: demo.dir.clone(), instance, earlier, october, publications })
}

/// Loads a month and releases what `release run --all` would; returns the report of the load, and the releases.
fn publish(instance: &Instance, month: &Month) -> Result<(serde_json::Value, Vec<Publication>)> {
    let (loaded, period) = (load(instance, month)?, month.period());
    let history = read_ledger(instance)?;
    if history.charges().is_empty() && own_zones::list(instance)?.is_empty() {
        draw_zone(instance, month.stadium()?)?;
        crate::command::zones::centres::Centres::LARGEST.propose(instance)?;
    }
    let policy = Policy::read(instance)?;
    let products = on_calendar(&history, &policy, period);
    Output::note(&format!("{period}: releasing {} products", products.len()));
    let outcomes = release::run(instance, &policy, &products, (period, release::How::QUIETLY))?;
    Ok((loaded, outcomes.into_iter().map(|it| it.publication).collect()))
}

/// Releases only the footfall of a month, with the residents that weight it, and keeps its truth.
fn publish_footfall(instance: &Instance, policy: &Policy, month: &Month) -> Result<()> {
    load(instance, month)?;
    let mut products = on_calendar(&*read_ledger(instance)?, policy, month.period());
    products.retain(|it| ["residents", "footfall", "zone_footfall"].contains(it));
    let outcomes =
        release::run(instance, policy, &products, (month.period(), release::How::QUIETLY))?;
    let footfall: Vec<_> = outcomes
        .into_iter()
        .map(|it| it.publication)
        .filter(|it| it.manifest.product == "footfall")
        .collect();
    distance::scores(instance, month, &footfall).map(drop)
}

/// Loads a month once, and keeps the report of that load.
fn load(instance: &Instance, month: &Month) -> Result<serde_json::Value> {
    let path = instance.reports_dir().join(month.report);
    if let Ok(Ok(first)) = fs::read(&path).map(|bytes| serde_json::from_slice(&bytes)) {
        return Ok(first);
    }
    provenance::check(&month.raw(), &month.digests(instance)?)?;
    Output::note(&format!("{}: loading the raw files", month.period()));
    let options = IngestOptions { period: Some(month.period()), ..IngestOptions::default() };
    let report = serde_json::to_value(ingest(instance, &[month.raw()], options)?);
    let report = report.map_err(|cause| Error::fault_from(Code::F20, cause))?;
    fs::write(&path, report.to_string()).map_err(|cause| io_error("write", &path, &cause))?;
    Ok(report)
}

/// Adds a circle around the stadium as a zone. The guard may refuse it for a very small operator, which then has none.
fn draw_zone(instance: &Instance, stadium: &Sector) -> Result<()> {
    let [town, country] = ZONE_RADII_M;
    let middle = Point::new(stadium.lat, stadium.lon);
    let is_near = |it: &&Sector| Point::new(it.lat, it.lon).distance_m(middle) <= town;
    let is_in_town = Geography::built_in().sectors.iter().filter(is_near).count() > 2;
    let circle = Shape::circle((stadium.lat, stadium.lon), if is_in_town { town } else { country });
    let circle = circle.map_err(|cause| ingest::shapes::invalid(ZONE, cause))?;
    let how = Adding { snaps: true, ..Adding::default() };
    match own_zones::add(instance, &[(ZONE.to_owned(), circle)], how) {
        Err(cause) if cause.kind() == Kind::Fault => return Err(cause),
        Err(cause) => Output::note(&format!("no zone was drawn: {}", cause.what())),
        Ok(_) => {}
    }
    Ok(())
}

/// Writes the page of three releases, with the scores and the cost of all.
fn write_page(
    instance: &Instance,
    policy: &Policy,
    publications: &[Publication],
    scores: &[ProductScore],
    summary: &Summary,
) -> Result<PathBuf> {
    let shown = publications.iter().filter(|it| distance::is_shown(&it.manifest.product));
    let publications: Vec<Publication> = shown.cloned().collect();
    let history = read_ledger(instance)?;
    let sites = reference::SiteList::built_in();
    let account = Account {
        instance: &instance.config.name,
        program: PROGRAM,
        policy,
        history: &history,
        sites,
        names: &[],
        synthetic: true,
        grounds: publications
            .first()
            .map(|it| Ok::<_, Error>(Vault::open(instance)?.grounds(it.manifest.period.parse()?)))
            .transpose()?
            .unwrap_or_default(),
        truth: Some(distance::of_shown_tables(scores)),
    };
    let page = instance.reports_dir().join("demo.html");
    let read = |it: &Publication| Weighted::read(&|it| fs::read(it), &it.path, &it.manifest);
    let weighted = publications.iter().map(read).collect::<Result<Vec<_>>>()?;
    let mut overview =
        overview_weighted("What the network may say", &publications, &weighted, account);
    summary.state_cost_in(&mut overview.headline);
    let html = report::render_with_scores(&overview, &serde_json::json!(scores));
    fs::write(&page, html).map_err(|cause| io_error("write", &page, &cause))?;
    Ok(page)
}

/// Serves the portal with its door, and SQL, on loopback until the user stops it.
pub fn serve(shown: Shown, port: u16, output: &Output) -> Result<()> {
    let Shown { page, dir, instance, earlier, october, publications, .. } = shown;
    let files = earlier.iter().chain([&october]).map(|it| it.digests(&instance));
    let simulated = portal::Simulated::new(files.collect::<Result<Vec<_>>>()?.concat());
    // No account with a printed password is made for other data.
    simulated.check(&instance)?;
    let twin = guests::twin(&dir, &publications)?;
    let [district, lad] = october.stadium_places()?;
    // The budget of a small operator buys daily figures for local authorities only.
    let daily = publications.iter().find(|it| it.manifest.product == "daily_presence");
    let is_by_district = daily.is_some_and(|it| it.sheet.keys.contains(&Dimension::PresentIn));
    let crowd = if is_by_district {
        format!("present_in={district}")
    } else {
        format!("present_lad={lad}")
    };
    let password = guests::invite(&instance, &publications)?;
    guests::invite_approved(&instance, &password, &district, october.match_day())?;
    let demo = portal::Demo {
        simulated,
        password,
        psql: None,
        page,
        stadium: district,
        match_day: october.match_day().filter(|_| daily.is_some()).map(|day| (day, crowd)),
        zone: own_zones::list(&instance)?.into_iter().map(|it| it.name).find(|it| it == ZONE),
    };
    Serve::of_demo(demo, port, twin).run(&instance.root, output)
}
