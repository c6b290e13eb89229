//! Compares ids and names of cells, of which every row has two. A call of `memcmp` takes longer than the comparison.

use smallvec::SmallVec;

/// Whether two texts are equal. Those of 8 to 16 bytes are covered by their first eight and their last eight.
#[inline]
pub fn is_same(one: &[u8], other: &[u8]) -> bool {
    if (8..=16).contains(&one.len()) {
        one.len() == other.len()
            && one.first_chunk::<8>() == other.first_chunk()
            && one.last_chunk::<8>() == other.last_chunk()
    } else {
        one == other
    }
}

/// Looks a text up in a map in this way.
#[derive(Hash)]
pub struct ShortKey<'text>(pub &'text [u8]);

impl hashbrown::Equivalent<SmallVec<u8, 24>> for ShortKey<'_> {
    #[inline]
    fn equivalent(&self, key: &SmallVec<u8, 24>) -> bool {
        is_same(self.0, key)
    }
}

#[cfg(test)]
mod tests {
    use super::is_same;

    #[test]
    fn every_byte_and_the_length_count() {
        for length in 0..20 {
            let text = vec![b'7'; length];
            assert!((0..20).all(|other| is_same(&text, &vec![b'7'; other]) == (other == length)));
            for position in 0..length {
                let mut changed = text.clone();
                changed[position] = b'8';
                assert!(!is_same(&text, &changed), "{position} of {length}");
            }
        }
    }
}
