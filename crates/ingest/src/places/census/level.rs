//! Finds the level of a census's zones, and the rows that are of other levels.

use std::collections::{BTreeMap, BTreeSet};

use error::{Code, Error, Result, choices};
use reference::{Geography, Level};

use super::ages::TOTALS;
use super::words::{has_any, words};
use crate::places::zone_codes::ZoneCodes;
use crate::record::rejection::Reason;

/// Authorities of the built-in geography, each with the codes that its area had before April 2023, or has since 2025.
const SUCCESSORS: [(&str, &str); 6] = [
    ("E06000063", "E07000026 E07000028 E07000029"),
    ("E06000064", "E07000027 E07000030 E07000031"),
    ("E06000065", "E07000163 E07000164 E07000165 E07000166 E07000167 E07000168 E07000169"),
    ("E06000066", "E07000187 E07000188 E07000189 E07000246"),
    ("E08000016", "E08000038"),
    ("E08000019", "E08000039"),
];

/// The authority of the geography that has the area of one that it lacks.
pub(super) fn successor(code: &str, land: &Geography) -> Option<&'static str> {
    let new = SUCCESSORS.iter().find(|it| it.1.split(' ').any(|old| old == code))?.0;
    land.position(Level::Lad, new).filter(|_| land.find(code).is_none()).map(|_| new)
}

/// The level with a name.
pub fn level_named(name: &str, land: &Geography) -> Result<Level> {
    land.levels().level(&name.trim().to_lowercase()).ok_or_else(|| {
        Error::input(Code::I33, "the level of the zones is not known")
            .allowed(choices(name, Level::ALL.map(|it| land.levels().name(it))))
    })
}

/// The codes whose rows are left out, each with the reason.
type LeftOut<'code> = BTreeMap<&'code str, Reason>;

/// The stated level, or else the one that has most of the codes; and the codes that are not of it.
///
/// # Errors
/// `I33` when another level has nine tenths as many of them, and means other places by them.
pub(super) fn of<'code>(
    codes: &BTreeSet<&'code str>,
    stated: Option<Level>,
    land: &Geography,
    forms: &ZoneCodes,
) -> Result<(Option<Level>, LeftOut<'code>)> {
    let members: BTreeMap<Level, _> =
        Level::ALL.into_iter().map(|it| (it, land.members(it))).collect();
    let sectors = |level: Level, code: &str| {
        land.position(level, code).map_or(&[][..], |it| &members[&level][it])
    };
    let known =
        |level: Level| codes.iter().copied().filter(move |it| land.position(level, it).is_some());
    let most = Level::ALL.into_iter().rev().max_by_key(|it| known(*it).count());
    let Some(level) = stated.or(most.filter(|it| known(*it).next().is_some())) else {
        return Ok((None, codes.iter().map(|it| (*it, Reason::UnknownZone)).collect()));
    };
    for other in Level::ALL.into_iter().filter(|it| stated.is_none() && *it != level) {
        let shared: Vec<&str> =
            known(other).filter(|it| land.position(level, it).is_some()).collect();
        let is_near = 10 * shared.len() >= 9 * known(level).count();
        if let Some(code) =
            shared.iter().find(|it| is_near && sectors(level, it) != sectors(other, it))
        {
            let (one, other) = (level.name(), other.name());
            let what = format!(
                "the codes of the census fit two levels: {code} is the code of one {one} and of another {other}"
            );
            return Err(Error::input(Code::I33, what).remedy(format!(
                "add level = \"{one}\" or level = \"{other}\" under [constants] of its mapping; nothing of this batch \
                 was loaded"
            )));
        }
    }
    let others: Vec<&str> =
        codes.iter().copied().filter(|it| land.position(level, it).is_none()).collect();
    let taken = known(level).filter(|_| !others.is_empty()).flat_map(|it| sectors(level, it));
    let taken: BTreeSet<usize> = taken.copied().collect();
    let kinds: BTreeSet<&str> = land.lads.iter().filter_map(|it| kind_of(&it.code)).collect();
    // A census that has the geography's zones may have the rest of the country too. If it lacks many, its codes are of
    // another year.
    let tenths =
        if land.is_built_in() { 0 } else { 10 * known(level).count() / land.count(level).max(1) };
    let is_elsewhere = |code: &str| {
        land.find(code).is_none() && (tenths >= 9 || tenths >= 5 && forms.resembles(code))
    };
    let reason = |code: &str| {
        let is_total = match land.find(code) {
            Some((level, _)) => sectors(level, code).iter().any(|it| taken.contains(it)),
            None if code.is_empty() || names_total(code) => true,
            // Counties and nations stand among the authorities of a table of the ONS.
            None => {
                level == Level::Lad
                    && kind_of(code).is_some_and(|it| !kinds.is_empty() && !kinds.contains(it))
            }
        };
        if is_total {
            Reason::Duplicate
        } else if is_elsewhere(code) {
            Reason::Elsewhere
        } else {
            Reason::UnknownZone
        }
    };
    Ok((Some(level), others.into_iter().map(|it| (it, reason(it))).collect()))
}

/// The kind of area of a code of the UK's Government Statistical Service: `E08` of `E08000003`.
pub fn kind_of(code: &str) -> Option<&str> {
    let [letter, digits @ ..] = code.as_bytes() else { return None };
    let is_one =
        letter.is_ascii_uppercase() && digits.len() == 8 && digits.iter().all(u8::is_ascii_digit);
    code.get(..3).filter(|_| is_one)
}

/// Whether a row is called a total, in place of a zone.
pub(super) fn names_total(code: &str) -> bool {
    has_any(&words(code), &TOTALS)
}
