//! Numbers as people read them.

/// `12345` as `12,345`.
#[must_use]
pub fn thousands(value: i64) -> String {
    support::thousands(value)
}

/// A number with as many digits as suit the value `of`, to which it belongs.
pub(super) fn short(number: f64, of: f64) -> String {
    match of {
        ..1.0 => format!("{number:.2}"),
        ..50.0 => format!("{number:.1}"),
        _ => format!("{number:.0}").parse().map_or_else(|_| "–".to_owned(), thousands),
    }
}

/// A share of 0 to 1 as a percentage, two decimals under one per cent.
pub(super) fn percent(share: f64) -> String {
    let percent = 100.0 * share;
    match percent {
        it if !it.is_finite() => "–".to_owned(),
        it if it.abs() < 1.0 => format!("{it:.2}%"),
        it => format!("{it:.1}%"),
    }
}

/// `part` of `whole` in per cent, for widths and words; rounded down, so hidden is never "none".
pub(super) fn percent_of(part: i64, whole: i64) -> String {
    let permille = part.saturating_mul(1000).checked_div(whole).unwrap_or(0);
    format!("{}.{}", permille / 10, (permille % 10).abs())
}

/// Up to nine decimals, the grain of ρ, without trailing zeros.
pub(super) fn decimal(value: f64) -> String {
    let text = format!("{value:.9}");
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// Two decimals, rounded up: a bound is never printed smaller than it is.
#[must_use]
pub fn bound(value: f64) -> String {
    format!("{:.2}", (value * 100.0 - 1e-9).ceil() / 100.0)
}

/// Powers of ten for the very small, three digits, rounded up: `1.1 × 10⁻⁹`.
#[must_use]
pub fn scientific(value: f64) -> String {
    if !value.is_normal() || value.abs() >= 0.001 {
        return decimal(value);
    }
    let nearest = format!("{value:.2e}");
    let (digits, _) = nearest.split_once('e').unwrap_or((&nearest, ""));
    let too_small = nearest.parse().is_ok_and(|it: f64| it < value * (1.0 - 1e-12));
    let half = if too_small { 0.004_99 / digits.parse().unwrap_or(1.0) } else { 0.0 };
    let text = format!("{:.2e}", value * (1.0 + half));
    let (digits, power) = text.split_once('e').unwrap_or((&text, "0"));
    let digits = digits.trim_end_matches('0').trim_end_matches('.');
    let raised: String = power.chars().map(superscript).collect();
    if digits == "1" { format!("10{raised}") } else { format!("{digits} × 10{raised}") }
}

fn superscript(letter: char) -> char {
    match letter {
        '-' => '⁻',
        '0' => '⁰',
        '1' => '¹',
        '2' => '²',
        '3' => '³',
        '4' => '⁴',
        '5' => '⁵',
        '6' => '⁶',
        '7' => '⁷',
        '8' => '⁸',
        '9' => '⁹',
        other => other,
    }
}
