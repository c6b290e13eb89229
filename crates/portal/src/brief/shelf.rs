//! Finds the table that answers a question by its keys, so that a page works with whichever tables a policy has.

use std::cell::RefCell;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use error::Result;
use publication::dimension::{Dimension, dayparts};

use publication::{ANY, MISSING, Manifest, OTHER, Period};
use query::{Current, Table};
use reference::Level;

use super::panel::{Form, Label, Origin, Panel, Series};
use crate::cells::{self, Cell, PoolMembers, wanted};
use crate::pages::shown;
use crate::source::Source;
use crate::time::Time;
use crate::visit::{Visit, address};

/// What a page asks about each of its subjects.
#[derive(Clone, Copy)]
pub struct Question<'list> {
    pub id: &'static str,
    pub form: Form,
    /// Where to look. The newest month wins, and in it the first of them.
    pub products: &'list [&'static str],
    /// The keys of which any gives its rows, the best first; none for a single number.
    pub by: &'list [Dimension],
    /// The first that the table publishes is shown.
    pub measures: &'list [&'static str],
    /// A key that the table must have.
    pub needs: Option<Dimension>,
    /// Keys that it may have, and that take their values from the request.
    pub at: &'list [Dimension],
    /// The key whose values get a series each, on a page with one subject.
    pub split: Option<Dimension>,
    /// Whether the numbers of something larger may stand in.
    pub may_widen: bool,
}

impl Question<'_> {
    /// A single number of people; other questions differ from it.
    pub const PEOPLE: Self = Self {
        id: "",
        form: Form::Figure,
        products: &[],
        by: &[],
        measures: &["people"],
        needs: None,
        at: &[],
        split: None,
        may_widen: false,
    };
}

/// What a page is about.
pub struct Subject {
    pub label: Label,
    /// How tables may name it, and then what it lies in; none for everybody.
    pub anchors: Vec<Anchor>,
}

impl Subject {
    pub fn everybody() -> Self {
        Self { label: Label::default(), anchors: Vec::new() }
    }
}

/// A value of a key that stands for a subject.
pub struct Anchor {
    pub key: Dimension,
    pub code: String,
    pub is_wider: bool,
}

/// The cells of a table that answer a question about one subject.
#[derive(Clone)]
pub struct Cut<'page> {
    pub release: &'page Manifest,
    pub table: Table,
    pub by: Option<Dimension>,
    pub measure: &'static str,
    pub anchor: Option<&'page Anchor>,
    /// The values of the keys besides the anchor and `by`.
    pub at: Vec<(Dimension, String)>,
    pub cells: Vec<Cell>,
}

/// The tables of a source for one request; each release is opened once.
pub struct Shelf<'page> {
    pub visit: &'page Visit,
    pub source: &'page Source,
    /// The month that the request names.
    pub month: Option<String>,
    pub time: Time,
    opened: RefCell<BTreeMap<String, Vec<Table>>>,
}

impl Cut<'_> {
    /// Its values of the keys besides the anchor and `by`.
    pub fn fixed(&self) -> Vec<(Dimension, &str)> {
        self.at.iter().map(|it| (it.0, it.1.as_str())).collect()
    }

    /// The same cells of another table with these keys.
    pub fn read(&self, table: &Table) -> Result<Vec<Cell>> {
        let anchor = self.anchor.map(|it| (it.key, it.code.as_str()));
        let fixed: Vec<_> = anchor.into_iter().chain(self.fixed()).collect();
        cells::cut(table, (self.by, self.measure), &wanted(&fixed))
    }
}

impl<'page> Shelf<'page> {
    pub fn new(visit: &'page Visit, source: &'page Source) -> Self {
        let month = visit.field("month").parse::<Period>().ok().map(|it| it.to_string());
        Self { visit, source, month, time: Time::of(visit), opened: RefCell::default() }
    }

    /// The newest releases of a product up to the month of the request.
    pub fn newest(&self, product: &str) -> Vec<&'page Manifest> {
        let own = self.source.products.iter().filter(|it| it.product == product);
        let is_due = |it: &&Manifest| self.month.as_ref().is_none_or(|own| it.period <= *own);
        own.filter_map(|it| it.manifests.iter().rfind(is_due)).collect()
    }

    /// A release and those before it, the newest first.
    pub fn history(&self, release: &Manifest) -> Vec<&'page Manifest> {
        let all = self.holder(release).into_iter().flat_map(|it| &it.manifests);
        all.rev().filter(|it| it.period <= release.period).collect()
    }

    fn holder(&self, release: &Manifest) -> Option<&'page Current> {
        let is_it = |it: &Manifest| it.id == release.id && it.product == release.product;
        self.source.products.iter().find(|it| it.manifests.iter().any(is_it))
    }

    /// The tables of a release, without those of remainders.
    pub fn tables(&self, release: &Manifest) -> Result<Vec<Table>> {
        if let Some(tables) = self.opened.borrow().get(&release.id) {
            return Ok(tables.clone());
        }
        let product = self.holder(release);
        let mut tables = product.map_or(Ok(Vec::new()), |it| shown::tables(it, release))?;
        tables.retain(|it| !shown::is_remainder(it));
        self.opened.borrow_mut().insert(release.id.clone(), tables.clone());
        Ok(tables)
    }

    /// The pools of a place in the table of a cut; none if it has none.
    pub fn pools(&self, cut: &Cut<'_>, place: &str) -> Result<PoolMembers> {
        let all = self
            .holder(cut.release)
            .map(|it| it.pools(&cut.release.period))
            .transpose()?
            .unwrap_or_default();
        let members = all
            .tables
            .get(&cut.table.name)
            .and_then(|pools| Some(pools.members(*pools.positions().get(place)?)));
        let owned = members
            .into_iter()
            .flatten()
            .map(|(pool, codes)| (pool, codes.into_iter().map(str::to_owned).collect()));
        Ok(owned.collect())
    }

    /// Whether the table of a cut counts both directions of a pair together.
    pub fn is_two_way(&self, cut: &Cut<'_>) -> Result<bool> {
        let all = self.holder(cut.release).map(|it| it.pools(&cut.release.period)).transpose()?;
        Ok(all.is_some_and(|all| all.tables.get(&cut.table.name).is_some_and(|it| it.both_ways)))
    }

    /// The best cells about a subject: of its first anchor and key with a published number, or else the first with any row.
    pub fn cut<'own>(
        &'own self,
        question: &Question<'_>,
        subject: &'own Subject,
    ) -> Result<Option<Cut<'own>>> {
        let own = subject.anchors.iter().filter(|it| question.may_widen || !it.is_wider);
        let anchors = own.map(Some).chain(subject.anchors.is_empty().then_some(None));
        let keys = question.by.iter().copied().map(Some);
        let keys = keys.chain(question.by.is_empty().then_some(None));
        let mut hidden = None;
        for (anchor, by) in anchors.flat_map(|anchor| keys.clone().map(move |by| (anchor, by))) {
            match self.first(question, anchor, by)? {
                Some(cut) if cut.cells.iter().any(|it| it.value.is_some()) => return Ok(Some(cut)),
                cut => hidden = hidden.or(cut),
            }
        }
        Ok(hidden)
    }

    /// The cells of the first table with these keys that has any row about the anchor.
    fn first<'own>(
        &'own self,
        question: &Question<'_>,
        anchor: Option<&'own Anchor>,
        by: Option<Dimension>,
    ) -> Result<Option<Cut<'own>>> {
        let own: Vec<Dimension> = anchor.map(|it| it.key).into_iter().chain(by).collect();
        if matches!(own[..], [one, other] if one == other) {
            return Ok(None);
        }
        let newest = question.products.iter().flat_map(|it| self.newest(it));
        let mut releases: Vec<&Manifest> = newest.collect();
        releases.sort_by_key(|it| Reverse(&it.period));
        for release in releases {
            for table in self.tables(release)? {
                let others = || table.keys.iter().filter(|it| !own.contains(it));
                if !own.iter().chain(&question.needs).all(|it| table.keys.contains(it))
                    || !others().all(|it| question.at.contains(it))
                {
                    continue;
                }
                let Some(measure) = measure(&table, question.measures)? else { continue };
                let at = others()
                    .map(|it| Ok((*it, self.value(&table, *it)?)))
                    .collect::<Result<_>>()?;
                let mut cut = Cut { release, table, by, measure, anchor, at, cells: Vec::new() };
                cut.cells = cut.read(&cut.table)?;
                if !cut.cells.is_empty() {
                    return Ok(Some(cut));
                }
            }
        }
        Ok(None)
    }

    /// The value of a key that is not a question's own: the time of the request, or else the visitors.
    fn value(&self, table: &Table, key: Dimension) -> Result<String> {
        let parts = if key == Dimension::Daypart { table.values(key)? } else { Vec::new() };
        Ok(self.time.value(key, &parts).unwrap_or_else(|| "visitor".to_owned()))
    }

    /// The cuts of those subjects that have one, each with its position. All have the same key and measure.
    pub fn cuts<'own>(
        &'own self,
        question: &Question<'_>,
        subjects: &'own [Subject],
    ) -> Result<Vec<(usize, Cut<'own>)>> {
        let mut cuts: Vec<(usize, Cut<'_>)> = Vec::new();
        for (at, subject) in subjects.iter().enumerate() {
            let cut = if let Some((_, first)) = cuts.first() {
                let alike =
                    Question { by: first.by.as_slice(), measures: &[first.measure], ..*question };
                let words = |it: &Cut<'_>| shown::words(&it.release.product);
                self.cut(&alike, subject)?.filter(|it| words(it) == words(first))
            } else {
                self.cut(question, subject)?
            };
            cuts.extend(cut.map(|it| (at, it)));
        }
        Ok(cuts)
    }

    /// The answer to a question; `None` if no table that the reader may see has it.
    pub fn ask(&self, question: &Question<'_>, subjects: &[Subject]) -> Result<Option<Panel>> {
        let cuts = self.cuts(question, subjects)?;
        let Some((_, first)) = cuts.first() else { return Ok(None) };
        let mut panel = self.panel((question.id, question.form), first);
        let split =
            question.split.filter(|it| subjects.len() == 1 && first.table.keys.contains(it));
        if let Some(key) = split {
            for code in first.table.values(key)? {
                let mut part = first.clone();
                part.at.retain(|it| it.0 != key);
                let series = self.series(0, &part);
                part.at.push((key, code.clone()));
                let (cells, part) = (part.read(&part.table)?, Some(self.label(key, &code)));
                if cells.iter().any(|it| it.status != MISSING) {
                    self.add(&mut panel, first.by, Series { part, cells, ..series });
                }
            }
        } else {
            // Two subjects may lie in the same larger one.
            let same = |it: &Cut<'_>| it.anchor.filter(|it| it.is_wider).map(|it| it.code.clone());
            let mut wider = BTreeSet::new();
            for (subject, cut) in
                cuts.iter().filter(|(_, cut)| same(cut).is_none_or(|code| wider.insert(code)))
            {
                self.add(&mut panel, cut.by, self.series(*subject, cut));
            }
        }
        if question.form != Form::Figure {
            panel.retain(|it| it.status != MISSING && it.code != ANY);
        }
        if question.form == Form::Ranked {
            panel.retain(|it| it.value.is_some() && it.code != OTHER);
        }
        if matches!(question.form, Form::Ranked | Form::Map) {
            panel.rank();
        }
        Ok(Some(panel))
    }

    /// An empty panel for cuts like this one.
    pub fn panel(&self, (id, form): (&'static str, Form), cut: &Cut<'_>) -> Panel {
        let level = cut.by.and_then(Dimension::level);
        Panel {
            id,
            form,
            by: cut.by.map_or("", Dimension::name),
            level: level.map(|it| self.visit.portal.gazetteer.level(it)).into(),
            measure: cut.measure,
            words: shown::words(&cut.release.product),
            ..Panel::default()
        }
    }

    pub fn add(&self, panel: &mut Panel, by: Option<Dimension>, series: Series) {
        let plain = |code: &str| Label { code: code.to_owned(), ..Label::default() };
        panel.add(series, |code| by.map_or_else(|| plain(code), |by| self.label(by, code)));
    }

    pub fn series(&self, subject: usize, cut: &Cut<'_>) -> Series {
        // The present population of a part of the day is that of the hour in its middle.
        let told = |(key, code): (Dimension, &str)| {
            let middle = dayparts::middle(code).filter(|_| key == Dimension::Daypart);
            match middle.filter(|_| shown::is_instant(&cut.release.product)) {
                Some(hour) => self.label(Dimension::Hour, &hour.to_string()),
                None => self.label(key, code),
            }
        };
        let mut at: Vec<Label> = cut.fixed().into_iter().map(told).collect();
        let is_timed = |key: &Dimension| [Dimension::Hour, Dimension::Daypart].contains(key);
        if shown::is_instant(&cut.release.product) && !cut.table.keys.iter().any(is_timed) {
            // And that of a whole day is counted at 13:00.
            at.push(self.label(Dimension::Hour, "13"));
        }
        Series {
            subject,
            about: cut.anchor.map(|it| self.label(it.key, &it.code)),
            is_wider: cut.anchor.is_some_and(|it| it.is_wider),
            part: None,
            at,
            origins: vec![origin(cut.release, cut.measure)],
            cells: cut.cells.clone(),
        }
    }

    /// A value with its name, and the address of its page if it has one.
    pub fn label(&self, key: Dimension, code: &str) -> Label {
        let name = self.visit.portal.gazetteer.name(key, code).map(str::to_owned);
        let page = match (key, key.level()) {
            (Dimension::Site, _) => Some(("/site", "domain")),
            (Dimension::Zone, _) => Some(("/place", "zone")),
            (_, Some(Level::District)) if name.is_some() => Some(("/place", "code")),
            (_, Some(Level::Lad)) if name.is_some() => Some(("/place", "lad")),
            _ => None,
        };
        let link = page.map(|(path, field)| self.link(path, (field, code)));
        Label { key: key.name(), code: code.to_owned(), name, link, to: None }
    }

    /// The address of another page at the time of this one.
    pub fn link(&self, path: &str, own: (&str, &str)) -> String {
        let kept = ["month", "day_type", "hour"].map(|it| (it, self.visit.field(it)));
        address(path, kept.into_iter().filter(|it| !it.1.is_empty()).chain([own]))
    }
}

pub fn origin(release: &Manifest, measure: &str) -> Origin {
    let Manifest { id, product, period, .. } = release;
    let whom = shown::whom(release, measure);
    Origin { id: id.clone(), product: product.clone(), month: period.clone(), whom }
}

/// The first of some measures that a table publishes; every table has people.
fn measure(table: &Table, measures: &[&'static str]) -> Result<Option<&'static str>> {
    for &it in measures {
        if it == "people" || table.has(it)? {
            return Ok(Some(it));
        }
    }
    Ok(None)
}
