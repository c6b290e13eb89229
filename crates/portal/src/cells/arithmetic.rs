//! Sums and shares of published cells, with their ranges. They cost nothing: a reader could compute them too.

use publication::{HIDDEN, Ratio};

use super::Cell;

impl Cell {
    /// A computed figure; none is not published.
    pub fn computed(code: &str, figure: Option<Ratio>, decimals: u8) -> Self {
        let Ratio { lo, hi, .. } = figure.unwrap_or(Ratio::exact(0.0));
        let status = if figure.is_some() { "A" } else { HIDDEN }.to_owned();
        Self {
            code: code.to_owned(),
            value: figure.map(|it| it.value),
            lo,
            hi,
            decimals,
            status,
            ..Self::default()
        }
    }

    /// A share from 0 to 1, as a percentage.
    pub fn percentage(code: &str, share: Option<Ratio>) -> Self {
        Self::computed(code, share.map(|it| it.at_most(1.0).times(100.0)), 1)
    }

    /// Its number with the ends of its range; a lower bound ends with its interval.
    pub fn ranged(&self) -> Option<Ratio> {
        let (lo, hi) = self.ends();
        Some(Ratio { value: self.value?, lo, hi: hi.unwrap_or(self.hi) })
    }

    /// The sum of the published cells, which is a lower bound if any is hidden.
    ///
    /// Noise is independent and averages out. The method's error and clipping are alike in all cells, and add up in full.
    pub fn sum<'all>(code: &str, cells: impl IntoIterator<Item = &'all Self>) -> Self {
        let mut sum = Self::computed(code, None, 0);
        let [mut noise, mut clipped, mut below, mut above] = [0.0_f64; 4];
        let (mut is_bounded, mut has_range) = (true, false);
        for cell in cells {
            sum.outage = sum.outage.into_iter().chain(cell.outage).reduce(f64::max);
            let (least, most) = cell.ends();
            is_bounded &= cell.value.and(most).is_some();
            let Some(value) = cell.value else { continue };
            let own_noise = value - cell.lo;
            let beyond_noise = |side: f64| (side.powi(2) - own_noise.powi(2)).max(0.0).sqrt();
            noise = noise.hypot(own_noise);
            clipped += (cell.hi - value - own_noise).max(0.0);
            below += beyond_noise(value - least);
            above += beyond_noise(most.unwrap_or(value) - value);
            has_range |= cell.range.is_some();
            *sum.value.get_or_insert(0.0) += value;
        }
        let Some(value) = sum.value else { return sum };
        let (lo, hi) = (value - noise, value + noise + clipped);
        let range = (
            (value - noise.hypot(below)).max(0.0),
            is_bounded.then(|| hi.max(value + noise.hypot(above))),
        );
        Self {
            lo,
            hi,
            range: (has_range || !is_bounded).then_some(range),
            status: "A".to_owned(),
            ..sum
        }
    }
}

/// The cells that divide some people among them.
pub struct Partition<'cells> {
    cells: &'cells [Cell],
    /// The people of the hidden cells.
    hidden: Ratio,
}

impl<'cells> Partition<'cells> {
    /// `None` if cells are hidden and no total says how many people they hold: shares of the rest would be too high.
    pub fn new(cells: &'cells [Cell], total: Option<&Cell>) -> Option<Self> {
        if cells.iter().all(|it| it.value.is_some()) {
            return Some(Self { cells, hidden: Ratio::exact(0.0) });
        }
        let (published, total) = (Cell::sum("", cells), total?);
        let value = total.value? - published.value?;
        let noise = (total.value? - total.lo).hypot(published.value? - published.lo);
        Some(Self {
            cells,
            hidden: Ratio { value, lo: value - noise, hi: value + noise }.at_least(0.0),
        })
    }

    /// The same where a hidden cell is taken to hold between nobody and as many as the smallest published one.
    /// That suits cells that are weighted otherwise than their total, whose difference from it is no group of people.
    pub fn with_small_hidden_cells(self) -> Self {
        let smallest = self.cells.iter().filter_map(|it| it.value).fold(f64::INFINITY, f64::min);
        let most: f64 = self.cells.iter().filter(|it| it.value.is_none()).map(|_| smallest).sum();
        let hidden = Ratio {
            value: self.hidden.value.min(most / 2.0),
            lo: 0.0,
            hi: self.hidden.hi.min(most),
        };
        Self { hidden, ..self }
    }

    /// The share of the published cells that `is_counted` picks; `None` if there are none.
    pub fn share(&self, is_counted: impl Fn(&Cell) -> bool) -> Option<Ratio> {
        let sum = |wanted| {
            Cell::sum("", self.cells.iter().filter(|it| is_counted(it) == wanted)).ranged()
        };
        let (part, rest) = (sum(true)?, Ratio::sum(sum(false).into_iter().chain([self.hidden])));
        let share = Ratio::share(part, rest)?;
        // The hidden people may be those of the cells that were picked.
        let may_lack = self.cells.iter().any(|it| it.value.is_none() && is_counted(it));
        let lacking = if may_lack { self.hidden.hi / (part.value + rest.value) } else { 0.0 };
        Some(Ratio { hi: share.hi + lacking, ..share }.at_most(1.0))
    }

    /// Each cell as a percentage.
    pub fn percentages(&self) -> Vec<Cell> {
        let percentage = |cell: &Cell| Cell {
            status: cell.status.clone(),
            outage: cell.outage,
            ..Cell::percentage(&cell.code, self.share(|it| it.code == cell.code))
        };
        self.cells.iter().map(percentage).collect()
    }
}

#[cfg(test)]
impl Cell {
    /// A cell with noise of ± 30; 0 stands for a hidden one.
    pub fn example(code: &str, value: f64) -> Self {
        Self::computed(
            code,
            (value > 0.0).then_some(Ratio { value, lo: value - 30.0, hi: value + 30.0 }),
            0,
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn noise_averages_out_and_the_methods_error_does_not() {
        let day = Cell { range: Some((950.0, Some(1_050.0))), ..Cell::example("", 1_000.0) };
        let sum = Cell::sum("", [&day; 4]);
        // Noise of 2 × 30, and an error of 4 × 40.
        assert_eq!(format!("{:.0?}", (sum.lo, sum.ends())), "(3940, (3829, Some(4171)))");
        assert_eq!(Cell::sum("", [&day, &Cell::default()]).ends(), (950.0, None));
    }

    #[test]
    fn hidden_people_stay_in_the_whole_of_a_share() {
        let cells =
            [("a", 600.0), ("b", 200.0), ("c", 0.0)].map(|(code, it)| Cell::example(code, it));
        assert!(Partition::new(&cells, None).is_none());
        let whole = Partition::new(&cells, Some(&Cell::example("", 1_000.0))).unwrap();
        let shares: Vec<_> = whole.percentages().iter().map(|it| it.value).collect();
        assert_eq!(shares, [Some(60.0), Some(20.0), None]);
        assert!(whole.share(|it| it.code != "a").unwrap().hi > 0.4);
    }

    #[test]
    fn one_hidden_length_of_stay_cannot_take_half_of_the_visitors() {
        let cells = [("short", 0.0), ("middle", 200.0), ("long", 700.0)]
            .map(|(code, it)| Cell::example(code, it));
        let whole = Partition::new(&cells, Some(&Cell::example("", 1_800.0)))
            .unwrap()
            .with_small_hidden_cells();
        assert!((whole.share(|it| it.code == "long").unwrap().value - 0.7).abs() < 1e-9);
    }
}
