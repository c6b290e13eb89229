//! Whole numbers as floating-point numbers and as text.

/// A primitive whole number.
pub trait Integer: Copy + ToString {
    /// The nearest floating-point number.
    fn to_float(self) -> f64;
}

macro_rules! integers {
    ($($integer:ty),*) => {$(
        impl Integer for $integer {
            #[inline]
            #[expect(clippy::as_conversions, clippy::cast_precision_loss, reason = "it rounds to the nearest")]
            fn to_float(self) -> f64 {
                self as f64
            }
        }
    )*};
}

integers!(i64, i128, u64, u128, usize);

macro_rules! exact_integers {
    ($($integer:ty),*) => {$(
        impl Integer for $integer {
            #[inline]
            fn to_float(self) -> f64 {
                self.into()
            }
        }
    )*};
}

exact_integers!(u8, u16, u32, i32);

/// A whole number for arithmetic. It is exact up to 2⁵³, and rounded to the nearest above.
#[inline]
pub fn float(number: impl Integer) -> f64 {
    number.to_float()
}

/// `-12345` as `−12,345`.
pub fn thousands(number: impl Integer) -> String {
    let plain = number.to_string();
    let digits = plain.trim_start_matches('-');
    let mut text = String::from(if plain.starts_with('-') { "−" } else { "" });
    for (position, digit) in digits.chars().enumerate() {
        if position > 0 && (digits.len() - position).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_beyond_32_bits_keeps_its_value() {
        assert_eq!(float(5_000_000_000_u64).to_string(), "5000000000");
        assert_eq!(float(-5_000_000_000_i64).to_string(), "-5000000000");
    }

    #[test]
    fn digits_are_grouped_from_the_right() {
        let texts = [0_i64, 999, 1_000, -123_456, 1_234_567].map(thousands);
        assert_eq!(texts, ["0", "999", "1,000", "−123,456", "1,234,567"]);
    }
}
