//! The stored values behind the labels of public lists, so that conditions on a district and on an area can be compared.
//! Proof: ../../analyse/parts.md.

use std::collections::BTreeMap;
use std::rc::Rc;

use publication::amounts::{LENGTH, LENGTH_MAX, Ranges};
use publication::dimension::{self, Codes, Dimension, Field, UNKNOWN};
use roaring::{MultiOps, RoaringBitmap};

use super::formula::{Formula, Variable};

/// The lists of one month, each read when it is first needed.
pub struct StoredValues {
    codes: Codes,
    of_labels: BTreeMap<Dimension, BTreeMap<String, RoaringBitmap>>,
    of_lists: BTreeMap<Dimension, RoaringBitmap>,
}

/// The first dimension that groups the same values: the sector for every level of the home, the site for a category.
pub fn base(dimension: Dimension) -> Dimension {
    let is_shared = matches!(dimension.field(), Field::Place(_) | Field::Site | Field::Hour);
    let is_alike = |it: &Dimension| {
        is_shared && it.field() == dimension.field() && it.is_zone() == dimension.is_zone()
    };
    dimension::ALL.into_iter().find(is_alike).unwrap_or(dimension)
}

impl StoredValues {
    pub const fn new(codes: Codes) -> Self {
        Self { codes, of_labels: BTreeMap::new(), of_lists: BTreeMap::new() }
    }

    /// That the bin of a dimension has one of these labels.
    pub fn test<'all>(
        &mut self,
        dimension: Dimension,
        labels: impl IntoIterator<Item = &'all String>,
    ) -> Rc<Formula> {
        Formula::among(
            Variable::Stored(base(dimension)),
            self.of(dimension, labels),
            &self.all(dimension),
        )
    }

    /// The values that have one of these labels.
    pub fn of<'all>(
        &mut self,
        dimension: Dimension,
        labels: impl IntoIterator<Item = &'all String>,
    ) -> RoaringBitmap {
        if dimension == LENGTH {
            return amounts(&Ranges::read(labels), LENGTH_MAX);
        }
        let known =
            self.of_labels.entry(dimension).or_insert_with(|| by_label(&self.codes, dimension));
        labels.into_iter().filter_map(|label| known.get(label)).union()
    }

    /// The values that a person or a row can have.
    pub fn all(&mut self, dimension: Dimension) -> RoaringBitmap {
        let read = || {
            if dimension == LENGTH {
                return (1..=LENGTH_MAX).collect();
            }
            let mut all = by_label(&self.codes, base(dimension)).into_values().union();
            // A row may lie in no zone.
            all.extend(dimension.is_zone().then_some(u32::MAX));
            all
        };
        self.of_lists.entry(dimension).or_insert_with(read).clone()
    }
}

/// The amounts in some ranges, up to the last that is told apart.
pub fn amounts(ranges: &Ranges, most: u32) -> RoaringBitmap {
    ranges.runs().flat_map(|(first, last)| first..=last.min(most)).collect()
}

/// The values of each label. Those of places are sectors, followed by one value for an unknown place.
fn by_label(codes: &Codes, dimension: Dimension) -> BTreeMap<String, RoaringBitmap> {
    let list = codes.list(dimension);
    let bin = |stored: usize| usize::try_from(*list.positions().get(stored)?).ok();
    let bins: Vec<Option<usize>> = if dimension.level().is_some() {
        let stored = (0..usize::MAX).map_while(|sector| {
            let district = codes.district_of(sector)?;
            Some(if dimension.is_by_district() { district.into() } else { sector })
        });
        stored.map(bin).chain([list.labels().iter().position(|it| it == UNKNOWN)]).collect()
    } else {
        (0..list.positions().len()).map(bin).collect()
    };
    let mut values = vec![RoaringBitmap::new(); list.labels().len()];
    for (value, bin) in (0..).zip(bins) {
        if let Some(own) = bin.and_then(|it| values.get_mut(it)) {
            own.insert(value);
        }
    }
    list.labels().iter().cloned().zip(values).collect()
}
