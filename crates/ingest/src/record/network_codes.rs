//! Codes of mobile networks (ITU-T E.212).

/// The country of a code, even if it is followed by a network code or the rest of an IMSI: 26001 is in 260.
#[must_use]
pub const fn country_of(code: i64) -> i64 {
    match code {
        10_000..=99_999 => code / 100,
        100_000..=999_999 => code / 1_000,
        // 15 digits, possibly with leading zeros.
        1_000_000_000_000.. => code / 1_000_000_000_000,
        code => code,
    }
}

#[cfg(test)]
mod tests {
    use super::country_of;

    #[test]
    fn a_country_is_found_in_front_of_its_networks_and_sims() {
        let codes = [260, 26001, 310_410, 260_011_234_567_890, 1, 1_010_000_000_001];
        assert_eq!(codes.map(country_of), [260, 260, 310, 260, 1, 1]);
    }
}
