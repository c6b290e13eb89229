//! What was played, as text for people; the same serialises for machines.

use std::time::Instant;

use pages::terminal::Table;
use serde::Serialize;

use crate::attack::Attack;
use crate::game::{Game, Layer, Row, Verdict, Wanted};
use crate::noise::{Lab, LabError};

/// One attack with what it came to.
#[derive(Clone, Debug, Serialize)]
pub struct Played {
    /// Its name.
    pub attack: &'static str,
    /// What it is after.
    pub about: &'static str,
    /// Who published it.
    pub source: &'static str,
    /// How long it took.
    pub seconds: f64,
    /// Its games.
    pub games: Vec<Game>,
}

/// All that was played.
#[derive(Clone, Debug, Serialize)]
pub struct Report {
    /// From which the people follow.
    pub seed: u64,
    /// Whether fewer rounds were played.
    pub quick: bool,
    /// The attacks.
    pub attacks: Vec<Played>,
    /// What the attacks could not cover, a sentence each.
    pub left_out: Vec<String>,
}

impl Attack {
    /// Plays all its games.
    ///
    /// # Errors
    /// [`LabError`] where the laboratory itself fails; an attack that is too weak is a verdict.
    pub fn run(&self, lab: &mut Lab<'_>) -> Result<Played, LabError> {
        self.timed(|| (self.play)(lab))
    }

    /// Plays these games in its name.
    pub(crate) fn timed(
        &self,
        play: impl FnOnce() -> Result<Vec<Game>, LabError>,
    ) -> Result<Played, LabError> {
        let begun = Instant::now();
        let games = play()?;
        let seconds = begun.elapsed().as_secs_f64();
        let Self { name, about, source, .. } = *self;
        Ok(Played { attack: name, about, source, seconds, games })
    }
}

impl Report {
    /// All rows that show this.
    pub fn rows(&self, verdict: Verdict) -> impl Iterator<Item = &Row> {
        let games = self.attacks.iter().flat_map(|it| &it.games);
        games.flat_map(|it| &it.rows).filter(move |it| it.verdict == verdict)
    }

    /// The report as text.
    #[must_use]
    pub fn text(&self) -> String {
        let mut text = String::new();
        for played in &self.attacks {
            text += &format!("{}: {}\n", played.attack, played.about);
            text += &format!("  after {}; {:.1} s\n", played.source, played.seconds);
            played.games.iter().for_each(|game| text += &describe(game));
            if played.games.is_empty() {
                text += "  not played; the end of this report says why\n";
            }
            text.push('\n');
        }
        self.left_out.iter().for_each(|it| text += &format!("{it}\n"));
        text + &self.conclusion()
    }

    fn conclusion(&self) -> String {
        let count = |verdict| self.rows(verdict).count();
        let mut text = match count(Verdict::BoundPassed) {
            0 => format!(
                "Releases tested against a bound: {}. No bound was exceeded.\n",
                count(Verdict::Holds)
            ),
            passed => format!(
                "BOUNDS EXCEEDED: {passed}. A protection is broken, or this is a 1 in 1,000 chance result: run again with \
                 another seed.\n"
            ),
        };
        if count(Verdict::TooWeak) > 0 {
            text += "An attack is too weak without protection: its result does not count.\n";
        }
        if count(Verdict::FalseFinding) > 0 {
            text += "An attack found something that is not there: the attack itself is wrong.\n";
        }
        text
    }
}

/// A game as a table.
fn describe(game: &Game) -> String {
    let layer = match game.layer {
        Layer::Mechanism => "mechanism game",
        Layer::Engine => "engine game",
        Layer::Policy => "engine game, under the policy",
    };
    let mut text = format!(
        "\n  {} ({layer})\n  {}\n  cost: queries {}, published numbers {}, seconds {:.1}\n",
        game.question, game.world, game.queries, game.answers, game.seconds
    );
    let is_coin = game.rows.iter().any(|it| it.curve.is_some());
    let cells = |release: &str, bounds: [&str; 3], figures: [String; 5], verdict: &str| {
        let figures = figures.iter().map(String::as_str).filter(|_| is_coin);
        let all = [release].into_iter().chain(bounds).chain(figures).chain([verdict]);
        all.map(str::to_owned).collect::<Vec<_>>()
    };
    let figures = ["advantage", "AUC", "at 1 %", "at 0.1 %", "worst"].map(str::to_owned);
    let headings =
        cells("release", [game.measure.name(), "99.9 % limits", "bound"], figures, "verdict");
    let mut table = Table::new(&headings, 1..headings.len() - 1).indented();
    let shown = |it: Option<f64>| it.map_or_else(|| "–".to_owned(), |it| format!("{it:.3}"));
    for row in &game.rows {
        let wanted = match row.wanted {
            Wanted::AtLeast(least) => format!("≥ {least:.3}"),
            Wanted::AtMost(most) => format!("≤ {most:.3}"),
            Wanted::Chance(chance) => format!("= {chance:.3}"),
        };
        let limits = match row.reached.high {
            f64::INFINITY => format!("{:.3} or more", row.reached.low),
            high => format!("{:.3} to {high:.3}", row.reached.low),
        };
        let figures = row.curve.map_or([None; 5], |it| {
            let (few, fewer) = (it.true_alarms_at_1_percent, it.true_alarms_at_01_percent);
            [Some(it.advantage), Some(it.auc), few, fewer, it.worst_target]
        });
        let figures = figures.map(|it| shown(it.map(|it| it.value)));
        let value = shown(Some(row.reached.value));
        table.row(cells(&row.release, [&value, &limits, &wanted], figures, row.verdict.told()));
        if let Some(it) = row.bounds {
            let (few, fewer) = (it.true_alarms_at_1_percent, it.true_alarms_at_01_percent);
            let figures = [it.advantage, it.auc, few, fewer, it.auc].map(|it| shown(Some(it)));
            table.row(cells("  any attack, at most", [""; 3], figures, ""));
        }
    }
    text += &table.to_string();
    text
}

impl Verdict {
    /// The verdict in words.
    #[must_use]
    pub const fn told(self) -> &'static str {
        match self {
            Self::Breaks => "broken, as it must be",
            Self::TooWeak => "TOO WEAK TO COUNT",
            Self::Holds => "holds",
            Self::BoundPassed => "BOUND EXCEEDED",
            Self::NothingFound => "nothing found",
            Self::FalseFinding => "FINDS WHAT IS NOT THERE",
        }
    }
}
