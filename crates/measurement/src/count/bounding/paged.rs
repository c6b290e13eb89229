//! A long list of counters that takes memory and time only where it is not zero.
//!
//! Tables have millions of possible cells, and most have nobody. Proof: tally.md.

use serde::{Deserialize, Serialize};

/// 16 counters: a page is one or two lines of the cache, and a full list takes a sixteenth more than a plain one.
const PAGE: usize = 16;

/// A list of at most this size, which a cache holds, gets all its pages once a quarter of them is made.
const DENSE_BYTES_MAX: usize = 1 << 20;

/// What is counted in.
pub trait Counter: Copy + Default + PartialEq {
    /// The sum, or the greatest number if there is none.
    fn plus(self, other: Self) -> Self;
}

impl Counter for u32 {
    fn plus(self, other: Self) -> Self {
        self.saturating_add(other)
    }
}

impl Counter for u64 {
    fn plus(self, other: Self) -> Self {
        self.saturating_add(other)
    }
}

/// Counters in pages, each of which is made when it is first added to.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(into = "Sent<T>", from = "Sent<T>")]
#[serde(bound(
    serialize = "T: Counter + Serialize",
    deserialize = "T: Counter + Deserialize<'de>"
))]
pub struct Paged<T> {
    len: usize,
    /// For each page, one more than its position among those that were made; or zero.
    places: Vec<u32>,
    pages: Vec<[T; PAGE]>,
    /// Whether all pages are made, and lie in their own order. A position is then the index of its counter.
    is_dense: bool,
}

/// A list between machines: its length, and the counters that are not zero.
type Sent<T> = (usize, Vec<(usize, T)>);

impl<T: Counter> Paged<T> {
    /// So many counters at zero.
    pub fn zero(len: usize) -> Self {
        Self { len, places: vec![0; len.div_ceil(PAGE)], pages: Vec::new(), is_dense: false }
    }

    /// So many counters, with each amount added at its position.
    pub fn of(len: usize, amounts: impl IntoIterator<Item = (usize, T)>) -> Self {
        let mut all = Self::zero(len);
        amounts.into_iter().for_each(|it| all.add(it.0, it.1));
        all
    }

    pub const fn len(&self) -> usize {
        self.len
    }

    /// The memory that it holds, at most.
    pub fn bytes(&self) -> usize {
        size_of_val(&self.places[..]) + size_of_val(&self.pages[..])
    }

    /// The counter at a position; zero beyond the end.
    #[inline]
    pub fn get(&self, at: usize) -> T {
        let page = self.places.get(at / PAGE).and_then(|it| self.page(*it));
        page.map_or_else(T::default, |it| it[at % PAGE])
    }

    /// Adds to the counter at a position; nothing beyond the end.
    #[inline]
    pub fn add(&mut self, at: usize, amount: T) {
        let Some(place) = self.places.get_mut(at / PAGE).filter(|_| at < self.len) else { return };
        if *place == 0 {
            self.pages.push([T::default(); PAGE]);
            *place = u32::try_from(self.pages.len()).unwrap_or(u32::MAX);
        }
        if let Some(page) = usize::try_from(*place - 1).ok().and_then(|it| self.pages.get_mut(it)) {
            page[at % PAGE] = page[at % PAGE].plus(amount);
        }
    }

    /// Adds each amount at its position, as [`Self::add`] does; `room` is for the positions.
    #[inline]
    pub fn add_all(
        &mut self,
        positions: impl Iterator<Item = usize>,
        amounts: impl Iterator<Item = T>,
        room: &mut Vec<usize>,
    ) {
        if self.is_dense {
            return add_each(&mut self.pages.as_flattened_mut()[..self.len], positions, amounts);
        }
        // Pages and counters are seldom in a cache. In two short loops, the processor waits for many of them at once.
        room.clear();
        room.extend(positions);
        self.find_counters(room);
        add_each(self.pages.as_flattened_mut(), room.iter().copied(), amounts);
        if self.len * size_of::<T>() <= DENSE_BYTES_MAX && 4 * self.pages.len() >= self.places.len()
        {
            self.make_dense();
        }
    }

    /// Replaces each position by the index of its counter, and makes the pages that are missing.
    fn find_counters(&mut self, positions: &mut [usize]) {
        let (len, places) = (self.len, &mut self.places[..]);
        let mut made = u32::try_from(self.pages.len()).unwrap_or(u32::MAX);
        let index = |page: u32| usize::try_from(page).unwrap_or_default();
        for at in positions {
            let place = places.get_mut(*at / PAGE).filter(|_| *at < len);
            *at = place.map_or(usize::MAX, |place| {
                if *place == 0 {
                    made = made.saturating_add(1);
                    *place = made;
                }
                index(*place - 1) * PAGE + *at % PAGE
            });
        }
        self.pages.resize(index(made), [T::default(); PAGE]);
    }

    fn make_dense(&mut self) {
        let page = |place: &u32| self.page(*place).copied().unwrap_or([T::default(); PAGE]);
        self.pages = self.places.iter().map(page).collect();
        self.places.iter_mut().zip(1..).for_each(|(place, number)| *place = number);
        self.is_dense = true;
    }

    /// The counters that are not zero, with their positions, ascending.
    pub fn some(&self) -> impl Iterator<Item = (usize, T)> + '_ {
        let pages = self.places.iter().enumerate().filter_map(|it| Some((it.0, self.page(*it.1)?)));
        let all = pages.flat_map(|(at, page)| (at * PAGE..).zip(page.iter().copied()));
        all.filter(|it| it.1 != T::default())
    }

    /// Adds the counters of another list; `None` if that has another length.
    pub fn merge(&mut self, other: &Self) -> Option<()> {
        (self.len == other.len).then(|| other.some().for_each(|it| self.add(it.0, it.1)))
    }

    #[inline]
    fn page(&self, place: u32) -> Option<&[T; PAGE]> {
        self.pages.get(usize::try_from(place.checked_sub(1)?).ok()?)
    }
}

/// Adds each amount to the counter with its index; nothing beyond the end.
#[inline]
fn add_each<T: Counter>(
    counters: &mut [T],
    indices: impl Iterator<Item = usize>,
    amounts: impl Iterator<Item = T>,
) {
    for (at, amount) in indices.zip(amounts) {
        if let Some(counter) = counters.get_mut(at) {
            *counter = counter.plus(amount);
        }
    }
}

impl<T: Counter> PartialEq for Paged<T> {
    fn eq(&self, other: &Self) -> bool {
        self.len == other.len && self.some().eq(other.some())
    }
}

impl<T: Counter> From<Vec<T>> for Paged<T> {
    fn from(all: Vec<T>) -> Self {
        Self::of(all.len(), all.into_iter().enumerate())
    }
}

impl<T: Counter> From<Sent<T>> for Paged<T> {
    fn from((len, some): Sent<T>) -> Self {
        Self::of(len, some)
    }
}

impl<T: Counter> From<Paged<T>> for Sent<T> {
    fn from(all: Paged<T>) -> Self {
        (all.len, all.some().collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_holds_what_a_plain_list_does_in_the_memory_of_its_counters() {
        let (mut rng, len) = (fastrand::Rng::with_seed(1), 1_000_003);
        let (mut plain, mut halves) = (vec![0_u64; len], [Paged::zero(len), Paged::zero(len)]);
        for at in (0..500).map(|_| rng.usize(..len)).chain([0, 0, len - 1, len, len + 99]) {
            plain.get_mut(at).into_iter().for_each(|it| *it += 3);
            halves[at % 3 % 2].add(at, 1);
            halves[at % 2].add_all([at, at].into_iter(), std::iter::repeat(1), &mut Vec::new());
        }
        let [mut all, other] = halves;
        all.merge(&Sent::from(other).into()).unwrap();
        assert!((0..len + 20).all(|it| all.get(it) == plain.get(it).copied().unwrap_or(0)));
        assert!(all.bytes() < 8 * len / 20, "{}", all.bytes());
        assert!(all.some().eq(plain.into_iter().enumerate().filter(|it| it.1 > 0)));
        assert!(all.merge(&Paged::zero(len + 1)).is_none());
    }

    #[test]
    fn a_small_list_keeps_its_counts_when_it_becomes_dense() {
        let (mut rng, len) = (fastrand::Rng::with_seed(2), 1_003);
        let (mut plain, mut paged) = (vec![0_u32; len], Paged::zero(len));
        for round in 0..200 {
            // Some positions lie beyond the end, within the last page too.
            let positions = [rng.usize(..len + 40), rng.usize(..len), len];
            for at in positions {
                plain.get_mut(at).into_iter().for_each(|it| *it += 3);
                paged.add(at, 1);
            }
            paged.add_all(positions.into_iter(), std::iter::repeat(2), &mut Vec::new());
            assert!(paged.some().eq(plain.iter().copied().enumerate().filter(|it| it.1 > 0)));
            assert!(round > 0 || !paged.is_dense);
        }
        assert!(paged.is_dense);
    }
}
