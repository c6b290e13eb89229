//! Figures without the digits that their range does not support: 33,182 (28,738 to 37,625) is 33,000 (28,000 to 38,000).

/// The last digit that is worth printing.
#[derive(Clone, Copy)]
pub struct Precision {
    step: f64,
}

impl Precision {
    /// The largest power of ten that fits four times into the nearer side of a range, and no finer than `decimals`.
    /// Rounding then moves a figure by an eighth of that side at most, and widens its range little.
    #[must_use]
    pub fn of(value: f64, (lo, hi): (f64, Option<f64>), decimals: u8) -> Self {
        // A side of no width was cut off, at the floor or at 100 %, and says nothing about the error.
        let sides = [Some(value - lo), hi.map(|hi| hi - value)];
        let side = sides.into_iter().flatten().filter(|side| *side > 0.0).reduce(f64::min);
        // A figure always keeps its first digit.
        let widest = (side.unwrap_or_default() / 4.0).min(value.abs());
        Self { step: 10_f64.powf(widest.log10().floor().max(-f64::from(decimals))) }
    }

    /// The digits after the point.
    #[must_use]
    pub fn decimals(self) -> usize {
        [0.5, 0.05, 0.005].into_iter().filter(|limit| self.step < *limit).count()
    }

    /// The nearest number without finer digits.
    #[must_use]
    pub fn nearest(self, value: f64) -> f64 {
        (value / self.step).round() * self.step
    }

    /// A range is rounded outwards, so that it never becomes too narrow.
    #[must_use]
    pub fn outwards(self, (lo, hi): (f64, Option<f64>)) -> (f64, Option<f64>) {
        // Tenths are not exact in binary.
        const SLACK: f64 = 1e-9;
        (
            (lo / self.step + SLACK).floor() * self.step,
            hi.map(|hi| (hi / self.step - SLACK).ceil() * self.step),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_figure_keeps_the_digits_that_its_range_supports() {
        for (value, ends, decimals, printed) in [
            (33_182.0, (28_738.0, Some(37_625.0)), 0, "33000 28000 38000"),
            (33_182.0, (33_120.0, Some(70_001.0)), 0, "33180 33120 70010"),
            (50.0, (50.0, Some(400.0)), 0, "50 50 400"),
            (1_234.0, (1_234.0, Some(1_234.0)), 0, "1234 1234 1234"),
            (1_234.0, (800.0, None), 0, "1200 800 inf"),
            (116_912.0, (89_880.0, Some(152_174.0)), 0, "117000 89000 153000"),
            (12.34, (12.1, Some(12.6)), 1, "12.3 12.1 12.6"),
            (12.34, (7.9, Some(17.1)), 1, "12 7 18"),
        ] {
            let precision = Precision::of(value, ends, decimals);
            let (lo, hi) = precision.outwards(ends);
            let all = [precision.nearest(value), lo, hi.unwrap_or(f64::INFINITY)];
            assert_eq!(all.map(|it| format!("{it:.*}", precision.decimals())).join(" "), printed);
        }
    }
}
