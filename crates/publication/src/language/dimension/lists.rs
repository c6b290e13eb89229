//! Named lists of sites, which a product's policy fixes, and the code lists that follow from them. Source: products §12.

use std::ops::Range;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::code_list::{CodeList, NOWHERE};
use crate::language::marker::ANY;
use crate::model::Dimension;

/// 6 members have 63 combinations.
pub const COMBINED_MAX: usize = 6;

/// 64: each member is one bit.
pub const MEMBERS_MAX: usize = 64;

/// The values of [`Dimension::Span`], in code-list order.
pub const SPANS: [&str; 2] = ["day", "month to date"];

/// The values of [`Dimension::VisitsAtLeast`], in code-list order; one visit or more is the audience itself.
pub const VISITS_AT_LEAST: [usize; 4] = [2, 3, 5, 10];

/// The dimensions whose labels can be members; a name is looked for in this order, and then among owners.
pub const MEMBERS_OF: [Dimension; 3] = [Dimension::Site, Dimension::Category, Dimension::Brand];

/// A list as a policy states it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NamedList {
    /// Its name.
    pub name: String,
    /// Sites, categories or brands, in the order in which their reach is stacked.
    pub members: Vec<String>,
}

/// The named lists of a plan.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Lists {
    named: Arc<[NamedList]>,
    /// For each list and each site number of the vault, a bit for each member that contains the site.
    bits: Arc<[Vec<u64>]>,
}

impl Lists {
    /// Looks the members up in `codes`; an unknown one contains no site.
    pub(super) fn of<'codes>(
        named: &[NamedList],
        codes: impl Fn(Dimension) -> &'codes CodeList,
    ) -> Self {
        let bits = |list: &NamedList| {
            let mut bits = vec![0; codes(Dimension::Site).positions.len()];
            for (bit, member) in list.members.iter().take(MEMBERS_MAX).enumerate() {
                let Some((of, at)) = find(Dimension::of_sites().map(&codes), member) else {
                    continue;
                };
                let sites = bits.iter_mut().zip(of.positions());
                sites.filter(|it| *it.1 == at).for_each(|it| *it.0 |= 1_u64 << bit);
            }
            bits
        };
        Self { bits: named.iter().map(bits).collect(), named: named.into() }
    }

    /// The code lists that follow from them.
    pub(super) fn code_lists(&self) -> [(Dimension, CodeList); 4] {
        let (named, any) = (|| self.named.iter(), || [ANY.to_owned()]);
        [
            (Dimension::List, CodeList::whole(named().map(|it| it.name.clone()).chain(any()))),
            (Dimension::Combination, CodeList::whole(named().flat_map(combinations).chain(any()))),
            (Dimension::Span, CodeList::whole(SPANS.map(str::to_owned))),
            (Dimension::VisitsAtLeast, CodeList::whole(VISITS_AT_LEAST.map(|it| it.to_string()))),
        ]
    }

    /// The lists, in code-list order.
    #[must_use]
    pub fn all(&self) -> &[NamedList] {
        &self.named
    }

    /// For each list, and in it for each site number of the vault: a bit for each member that contains the site.
    #[must_use]
    pub fn bits(&self) -> &[Vec<u64>] {
        &self.bits
    }

    /// The positions of each list's combinations: that of the members with the bits b is the bth, from 1.
    pub fn combinations(&self) -> impl Iterator<Item = Range<usize>> {
        self.named.iter().scan(0, |first, list| {
            let own = *first..*first + sets(list).len();
            *first = own.end;
            Some(own)
        })
    }

    /// The first member that contains no listed site, with its list.
    #[must_use]
    pub fn unknown(&self) -> Option<(&NamedList, &str)> {
        self.named.iter().zip(self.bits.iter()).find_map(|(list, bits)| {
            let known = bits.iter().fold(0, |all, it| all | it);
            let first = usize::try_from(known.trailing_ones()).ok()?;
            Some((list, list.members.get(first)?.as_str()))
        })
    }

    /// Adds the names and members to a digest; nothing if there is no list.
    pub(super) fn hash(&self, hasher: &mut blake3::Hasher) {
        for list in self.named.iter() {
            for text in std::iter::once(&list.name).chain(&list.members) {
                hasher.update(text.as_bytes());
                hasher.update(b"\0");
            }
            hasher.update(b"\n");
        }
    }
}

/// The code list that has a member, and its position there.
fn find<'codes>(
    mut lists: impl Iterator<Item = &'codes CodeList>,
    member: &str,
) -> Option<(&'codes CodeList, u32)> {
    lists.find_map(|list| {
        let at = list.labels.iter().position(|it| it == member)?;
        Some((list, u32::try_from(at).ok().filter(|it| *it != NOWHERE)?))
    })
}

/// The sets of a list's members, as bits; none if it is too long.
const fn sets(list: &NamedList) -> Range<usize> {
    if list.members.len() <= COMBINED_MAX { 1..1 << list.members.len() } else { 0..0 }
}

/// The labels of these sets, e.g. `news: bbc.co.uk + sky.com`.
fn combinations(list: &NamedList) -> impl Iterator<Item = String> {
    sets(list).map(|set| {
        let own = list.members.iter().enumerate().filter(|it| set >> it.0 & 1 == 1);
        let own: Vec<&str> = own.map(|it| it.1.as_str()).collect();
        format!("{}: {}", list.name, own.join(" + "))
    })
}
