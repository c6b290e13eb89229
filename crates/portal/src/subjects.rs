//! What a typed text stands for: a place, a town, a territory of several, a site, or a list that the reader saved.
//!
//! `LU1 + LU2; Dunstable` are two subjects. The first is a territory, whose figures are added up.

mod reference;

use std::collections::BTreeSet;

use ::reference::{Level, OwnZone, Site};
use error::Result;
use publication::dimension::Dimension;

pub use self::reference::Kind;
use crate::brief::{Anchor, Label, PageContext, Subject};
use crate::find::{self, is_agreed};
use crate::gazetteer::{plain, words};
use crate::lists::SavedList;

/// The most subjects of a view or a list.
pub const SUBJECTS_MAX: usize = 200;

/// The names that one reader can use.
pub struct Names<'context, 'page> {
    context: &'context PageContext<'page>,
    pub zones: Vec<OwnZone>,
    pub lists: Vec<SavedList>,
}

/// What a text names.
#[derive(Default)]
pub struct Named {
    pub subjects: Vec<Subject>,
    /// Its parts that name nothing which the reader may see.
    pub unknown: Vec<String>,
    /// The texts that were given for a period, and are none.
    pub wrong_periods: Vec<String>,
    /// Whether it has more than [`SUBJECTS_MAX`] parts, so that none was looked up.
    pub is_too_long: bool,
}

impl<'context, 'page> Names<'context, 'page> {
    pub fn new(context: &'context PageContext<'page>) -> Result<Self> {
        let (page_request, partner) = (context.page_request, &context.source.partner);
        let lists = SavedList::all(page_request)?;
        Ok(Self { context, zones: find::zones(page_request, partner)?, lists })
    }

    pub fn read(&self, text: &str) -> Named {
        let too_long = || Named { is_too_long: true, ..Named::default() };
        let lines = text.split([';', '\n', '\r', '\t']).map(|line| {
            line.trim_matches(|letter: char| {
                letter.is_whitespace() || "\u{feff}\"".contains(letter)
            })
        });
        let lines: Vec<&str> = lines.filter(|line| !line.is_empty()).collect();
        if lines.len() > SUBJECTS_MAX || text.matches([',', '+']).count() > 2 * SUBJECTS_MAX {
            return too_long();
        }
        let mut named = Named::default();
        for line in lines {
            // A name may have a comma, and pages call a district "LU1, Luton".
            let is_one =
                !line.contains(',') || self.list(line).is_some() || self.exactly(line).is_some();
            let parts: Vec<&str> =
                if is_one { vec![line] } else { line.split(',').map(str::trim).collect() };
            for part in parts.into_iter().filter(|part| !part.is_empty()) {
                match self.list(part) {
                    Some(list) if list.is_territory => {
                        named.add(part, self.saved_territory(list));
                    }
                    Some(list) => {
                        list.members.iter().for_each(|member| named.add(member, self.one(member)));
                    }
                    None => named.add(part, self.one(part)),
                }
                if named.subjects.len() > SUBJECTS_MAX {
                    return too_long();
                }
            }
        }
        named
    }

    fn list(&self, name: &str) -> Option<&SavedList> {
        self.lists.iter().find(|list| list.is_called(name))
    }

    fn saved_territory(&self, list: &SavedList) -> Option<Subject> {
        self.territory(Some((Kind::List, &list.name)), &list.members)
    }

    /// The shortest text that names a subject today, for a form: its code, its name, or else its reference.
    pub fn text_for(&self, reference: &str) -> String {
        let codes = reference.split('+').map(|part| reference::parse(part).map(|(_, code)| code));
        let plain = codes.collect::<Option<Vec<_>>>().map(|codes| codes.join(" + "));
        let is_same = |text: &String| matches!(&self.read(text).subjects[..], [only] if only.label.token() == reference);
        plain.filter(is_same).unwrap_or_else(|| reference.to_owned())
    }

    /// What a reference names, if the reader may see it.
    pub fn referenced(&self, text: &str) -> Option<Subject> {
        let (kind, code) = reference::parse(text)?;
        let (gazetteer, partner) =
            (&self.context.page_request.portal.gazetteer, &self.context.source.partner);
        let agreed = |key| is_agreed(partner, key, &code).then(|| self.place(key, &code));
        match kind {
            Kind::District => gazetteer
                .district(&code)
                .filter(|it| it.is_covered)
                .and_then(|_| agreed(Dimension::PresentIn)),
            Kind::Authority => gazetteer
                .geography
                .position(Level::Lad, &code)
                .and_then(|_| agreed(Dimension::PresentLad)),
            Kind::Zone => self
                .zones
                .iter()
                .any(|zone| zone.name == code)
                .then(|| self.place(Dimension::Zone, &code)),
            Kind::Town => self.town(&code),
            Kind::Site => self.site(self.sites().find(|site| site.domain == code)?),
            Kind::Category => self.category(&code),
            Kind::List => self.saved_territory(self.list(&code).filter(|list| list.is_territory)?),
        }
    }

    fn one(&self, text: &str) -> Option<Subject> {
        if reference::parse(text).is_some() {
            return self.referenced(text);
        }
        if let Some(subject) = self.exactly(text) {
            return Some(subject);
        }
        if text.contains('+') {
            return self.territory(
                None,
                &text.split('+').map(|part| part.trim().to_owned()).collect::<Vec<_>>(),
            );
        }
        // A place that the reader may not see is no search for another one near it, or with a like name.
        let gazetteer = &self.context.page_request.portal.gazetteer;
        if gazetteer.district(&text.to_uppercase()).is_some()
            || gazetteer.town(text).is_some()
            || self.authority_called(text).is_some()
        {
            return None;
        }
        let place = find::places(self.context, &self.zones, text).into_iter().next();
        place
            .map(|(key, code)| self.place(key, &code))
            .or_else(|| self.site(find::sites(self.context, text).first()?))
    }

    /// What a typed place or website stands for among the labels of a key.
    pub fn codes_of(&self, key: Dimension, text: &str) -> Option<Vec<String>> {
        let subject = self.read(text).subjects.into_iter().next()?;
        let is_of_key = |anchor: &Anchor| {
            !anchor.is_wider
                && (anchor.key.stored() == key.stored()
                    || key.level().is_some() && anchor.key.level() == key.level())
        };
        subject.anchors.into_iter().find(is_of_key).map(|anchor| anchor.codes)
    }

    /// What has this code or this whole name.
    pub fn exactly(&self, text: &str) -> Option<Subject> {
        let (gazetteer, partner) =
            (&self.context.page_request.portal.gazetteer, &self.context.source.partner);
        let wanted = Some(plain(text)).filter(|wanted| !wanted.is_empty())?;
        let seen = |key, code: &str| is_agreed(partner, key, code).then(|| self.place(key, code));
        let district = || {
            let (code, name) = text.split_once(',').unwrap_or((text, ""));
            let entry =
                gazetteer.district(code).or_else(|| gazetteer.district(&code.to_uppercase()))?;
            (entry.is_covered && (name.is_empty() || plain(name) == plain(&entry.called)))
                .then_some(())?;
            seen(Dimension::PresentIn, &entry.code)
        };
        let zone = || {
            let name = closest(text, self.zones.iter().map(|zone| zone.name.as_str()))?;
            Some(self.place(Dimension::Zone, name))
        };
        let authority = || seen(Dimension::PresentLad, self.authority_called(text)?);
        let site = || {
            let by_domain = self.sites().find(|site| site.domain.eq_ignore_ascii_case(text));
            self.site(by_domain.or_else(|| {
                find::sites(self.context, text)
                    .into_iter()
                    .find(|site| plain(&site.label) == wanted)
            })?)
        };
        let category =
            || self.category(closest(text, self.sites().map(|site| site.category.as_str()))?);
        let place = district().or_else(zone).or_else(authority).or_else(|| self.town(text));
        place.or_else(site).or_else(category)
    }

    /// The code of the local authority with this code or whole name.
    fn authority_called(&self, text: &str) -> Option<&'page str> {
        let gazetteer = &self.context.page_request.portal.gazetteer;
        let is_meant = |code: &&str| {
            *code == text
                || gazetteer
                    .name(Dimension::Lad, code)
                    .is_some_and(|name| plain(name) == plain(text))
        };
        gazetteer.authorities(text).into_iter().find(is_meant)
    }

    fn town(&self, text: &str) -> Option<Subject> {
        let (name, mut districts) = self.context.page_request.portal.gazetteer.town(text)?;
        districts
            .retain(|code| is_agreed(&self.context.source.partner, Dimension::PresentIn, code));
        let members: Vec<String> =
            districts.iter().map(|code| Kind::District.reference(code)).collect();
        self.territory(Some((Kind::Town, name)), &members)
    }

    fn sites(&self) -> impl Iterator<Item = &'page Site> + use<'page> {
        let listed = &self.context.page_request.portal.service.run().policy.sites.sites;
        listed.iter().filter(|site| !site.sensitive)
    }

    fn category(&self, category: &str) -> Option<Subject> {
        let members = self.sites().filter(|site| site.category == category);
        let codes: Vec<String> = members.map(|site| site.domain.clone()).collect();
        let whole = Anchor::new(self.context, Dimension::Category, category);
        (!codes.is_empty()).then(|| Subject {
            label: whole.label.clone(),
            anchors: vec![whole.clone(), Anchor { key: Dimension::Site, codes, ..whole }],
        })
    }

    /// What some subjects lie in, such as the district of a town centre.
    pub fn larger(&self, subjects: &[Subject]) -> Vec<Subject> {
        let anchors = subjects.iter().filter_map(Subject::wider);
        let tokens: Vec<_> = anchors.map(|anchor| anchor.label.token()).collect();
        self.read(&tokens.join(";")).subjects
    }

    /// A district, a local authority or an own zone, by the key of its people.
    pub fn place(&self, key: Dimension, code: &str) -> Subject {
        let (context, gazetteer) = (self.context, &self.context.page_request.portal.gazetteer);
        let mut anchors = vec![Anchor::new(context, key, code)];
        let label = anchors[0].label.clone();
        if key == Dimension::PresentIn {
            let authority = gazetteer.district(code).and_then(|entry| entry.within(Level::Lad));
            anchors.push(Anchor::new(context, Dimension::District, code));
            anchors.extend(authority.map(|code| Anchor {
                is_wider: true,
                ..Anchor::new(context, Dimension::PresentLad, code)
            }));
        } else if key == Dimension::Zone {
            let sectors =
                self.zones.iter().filter(|zone| zone.name == code).flat_map(OwnZone::members);
            let districts: BTreeSet<u16> =
                sectors.map(|sector| gazetteer.geography.sectors[sector].district).collect();
            // Only a district that holds the whole zone stands in for it.
            let around = districts
                .first()
                .filter(|_| districts.len() == 1)
                .and_then(|district| gazetteer.geography.code(Level::District, (*district).into()));
            anchors.extend(around.map(|code| Anchor {
                is_wider: true,
                ..Anchor::new(context, Dimension::PresentIn, code)
            }));
        } else if key == Dimension::PresentLad {
            anchors.push(Anchor::new(context, Dimension::Lad, code));
            // Without a table of its own, it is the territory of the districts that lie mostly in it.
            let inside = gazetteer.districts().map(|(_, entry)| entry).filter(|entry| {
                entry.is_covered
                    && entry.within(Level::Lad) == Some(code)
                    && is_agreed(&context.source.partner, Dimension::PresentIn, &entry.code)
            });
            let codes: Vec<String> = inside.map(|entry| entry.code.clone()).collect();
            let label = Label { key: Label::TERRITORY, code: codes.join("+"), ..label.clone() };
            anchors.extend((!codes.is_empty()).then_some(Anchor {
                key: Dimension::PresentIn,
                codes,
                label,
                is_wider: false,
            }));
        }
        Subject { label, anchors }
    }

    /// None for a public authority, which sees no single site.
    pub fn site(&self, site: &Site) -> Option<Subject> {
        let anchor = Anchor::new(self.context, Dimension::Site, &site.domain);
        let category = Anchor {
            is_wider: true,
            ..Anchor::new(self.context, Dimension::Category, &site.category)
        };
        let subject = Subject { label: anchor.label.clone(), anchors: vec![anchor, category] };
        self.context.source.partner.authority.is_none().then_some(subject)
    }

    /// Several subjects as one, by each key that names them all. None if one is unknown, since the sum would lack it.
    pub fn territory(&self, name: Option<(Kind, &str)>, members: &[String]) -> Option<Subject> {
        let members: Vec<Subject> =
            members.iter().map(|member| self.one(member)).collect::<Option<_>>()?;
        let joined = |first: &Anchor| {
            let mut codes = BTreeSet::new();
            for member in &members {
                codes.extend(
                    member
                        .anchors
                        .iter()
                        .find(|anchor| anchor.key == first.key && !anchor.is_wider)?
                        .codes
                        .clone(),
                );
            }
            let codes: Vec<String> = codes.into_iter().collect();
            let of_members = || {
                let references: BTreeSet<&str> =
                    members.iter().flat_map(|member| member.label.token().split('+')).collect();
                Vec::from_iter(references).join("+")
            };
            let mut label = Label {
                name: name.map(|(_, name)| name.to_owned()),
                typed: Some(name.map_or_else(of_members, |(kind, name)| kind.reference(name))),
                ..Label::plain(Label::TERRITORY, &codes.join("+"))
            };
            label.link =
                first.key.level().map(|_| self.context.link("/place", ("of", label.token())));
            Some(Anchor { key: first.key, codes, label, is_wider: false })
        };
        let mut anchors: Vec<Anchor> = members.first()?.anchors.iter().filter_map(joined).collect();
        let holds_all = |wider: &&Anchor| {
            wider.is_wider
                && members
                    .iter()
                    .all(|member| member.anchors.iter().any(|anchor| anchor.codes == wider.codes))
        };
        let label = anchors.first()?.label.clone();
        anchors.extend(members[0].anchors.iter().find(holds_all).cloned());
        Some(Subject { label, anchors })
    }
}

/// Of the names with the letters and digits of a text, the one that is written most like it: `Unit 12` is not `Unit 1-2`.
fn closest<'name>(text: &str, names: impl Iterator<Item = &'name str>) -> Option<&'name str> {
    let (letters, typed_words) = (plain(text), words(text));
    let alike = names.filter(|name| plain(name) == letters);
    alike.min_by_key(|name| (*name != text, words(name) != typed_words))
}

impl Named {
    fn add(&mut self, text: &str, subject: Option<Subject>) {
        match subject {
            Some(subject)
                if self
                    .subjects
                    .iter()
                    .any(|known| known.label.token() == subject.label.token()) => {}
            Some(subject) => self.subjects.push(subject),
            None => self.unknown.push(text.to_owned()),
        }
    }
}
