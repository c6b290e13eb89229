//! The kinds of runs, each of which has its own distribution of lengths.

/// What the person's other runs say about the place of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum History {
    /// No other run shows a stay there.
    None,
    ShortStays,
    /// Another run there is as long as a day at work.
    LongStays,
    Home,
}

/// Whether the place of a run lies on a way of the person's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Way {
    None,
    /// It lies between the home and a certain stay of any day.
    Usual,
    /// It lies between the certain stays before and after the run.
    Current,
}

impl Way {
    pub const COUNT: usize = 3;
}

/// The kind of a run. Each has its own distribution of lengths, so it must not depend on the run's own length.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Kind {
    pub history: History,
    pub way: Way,
}

impl Kind {
    pub const COUNT: usize = 4 * Way::COUNT;

    /// The kind that is nearly always a pass.
    pub const PASSING: Self = Self { history: History::None, way: Way::Current };

    #[expect(clippy::as_conversions, reason = "the positions of variants")]
    pub const fn position(self) -> usize {
        self.history as usize * Way::COUNT + self.way as usize
    }

    /// Whether the person's own long stays say more about the place than other people's do.
    pub const fn is_familiar(self) -> bool {
        matches!(self.history, History::Home | History::LongStays)
    }
}
