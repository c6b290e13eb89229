//! Conversions between counts and floating-point numbers, and a person's repeatable random numbers.

#![expect(
    clippy::as_conversions,
    clippy::cast_possible_truncation,
    clippy::cast_precision_loss,
    clippy::cast_sign_loss,
    reason = "counts are small, and a cast of a float saturates"
)]

/// Multiples of this spread evenly from 0 to 1, whatever their number.
pub const GOLDEN_RATIO: f32 = 0.618_034;

/// A count below 2³² as a float. Processors convert 32 bits in one instruction, and 64 unsigned ones in ten.
#[inline]
pub fn float(count: usize) -> f32 {
    count as u32 as f32
}

/// The whole part of a number below 2³²; zero for a negative one.
#[inline]
pub fn floor(value: f32) -> usize {
    value as u32 as usize
}

/// A number as a position in a list.
#[inline]
pub fn index(number: u32) -> usize {
    number as usize
}

/// A position in a list as a number.
#[inline]
pub fn number(index: usize) -> u32 {
    index as u32
}

/// The nearest float of single precision.
#[inline]
pub fn single(value: f64) -> f32 {
    value as f32
}

/// What a random number decides. Each has its own numbers, so that no two decisions are linked.
#[derive(Clone, Copy)]
pub enum Decision {
    Place = 1,
    Scatter,
    Length,
    Start,
    Departure,
    Thinning,
    JourneyTimes,
    JourneyNights,
}

/// The random numbers of one person. They follow from the person's secret token, so every count draws the same stays.
#[derive(Clone, Copy)]
pub struct Dice {
    pub token: u32,
}

impl Dice {
    /// Three independent numbers from 0 to 1 for one decision about something, such as a time or an antenna.
    #[inline]
    pub fn uniforms(self, decision: Decision, about: usize) -> [f32; 3] {
        const BITS: u32 = 21;
        // The highest bit keeps these apart from the coins that the count draws for the same token.
        let key = 1 << 31 | (decision as u32) << 27 | number(about) & ((1 << 27) - 1);
        let bits = reference::coin(self.token, key);
        [0, 1, 2]
            .map(|part| ((bits >> (part * BITS) & ((1 << BITS) - 1)) as f32 + 0.5) / 2_097_152.)
    }
}

/// The position that a `uniform` number draws from a list of weights.
#[inline]
pub fn draw(weights: &[f32], uniform: f32) -> usize {
    let (mut left, mut passed) = (uniform * weights.iter().sum::<f32>(), 0);
    // Leaving the loop at the drawn position would be a branch that no processor predicts.
    for weight in weights {
        left -= weight;
        passed += usize::from(left >= 0.0);
    }
    if left < 0.0 { passed } else { greatest(weights) }
}

/// The position of the first greatest weight.
#[inline]
pub fn greatest(weights: &[f32]) -> usize {
    (1..weights.len()).fold(0, |best, next| if weights[next] > weights[best] { next } else { best })
}

/// The position among the classes, with its fraction, below which a share of a histogram lies.
pub fn quantile(shares: &[f32], share: f32) -> f32 {
    let mut left = share;
    for (class, &of_class) in shares.iter().enumerate() {
        if left < of_class {
            return float(class) + left / of_class;
        }
        left -= of_class;
    }
    float(shares.len())
}
