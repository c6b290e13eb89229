//! The engineer, who does nothing unasked. Each edit and each command is an intervention on the scoreboard.

use std::fs;

use jiff::civil::Date;
use toml_edit::{Array, DocumentMut, Value};

use crate::Result;
use crate::feed::INBOX;
use crate::program::{CONFIG, DATA, Program};
use crate::scoreboard::{Intervention, Scoreboard};
use crate::script::{FIRST_DAY, period_due, period_of};
use crate::status::{Matter, SERIES};

pub(crate) struct Engineer<'life> {
    pub program: &'life Program,
    pub board: &'life mut Scoreboard,
    pub today: Date,
}

impl Engineer<'_> {
    /// Says where deliveries arrive and from when budget may be spent, as docs/nightly.md asks.
    pub fn set_up_nightly_run(&mut self) -> Result<()> {
        let sources = Array::from_iter([format!("../{INBOX}")]);
        let settings = [("sources", sources.into()), ("release_from", period_of(FIRST_DAY).into())];
        self.edit("no command sets up the nightly run", &settings)
    }

    /// Says in the mappings that files are named in UTC, as `mapping infer` would. It is no intervention: no night has run yet.
    pub fn declare_names_in_utc(&self) -> Result<()> {
        for class in ["events", "web"] {
            let path = self.program.dir.join(DATA).join(format!("mapping/{class}.toml"));
            fs::write(&path, format!("cut = \"UTC\"\n{}", fs::read_to_string(&path)?))?;
        }
        Ok(())
    }

    /// Gives up the days before the operator began, if the program waits for them; returns whether it did.
    pub fn skip_days_before_start(&mut self, waiting: &[Matter]) -> Result<bool> {
        let first = FIRST_DAY.first_of_month().to_string();
        let asks =
            |matter: &&Matter| matter.what.contains(&first) && matter.remedy.contains("skip_days");
        let Some(matter) = waiting.iter().find(asks) else { return Ok(false) };
        let days = Array::from_iter([format!(
            "{first}..{}",
            self.board.settings.first_day().yesterday()?
        )]);
        self.edit(&matter.what, &[("skip_days", days.into())])?;
        Ok(true)
    }

    /// Types the commands that a remedy offers, in their order, until one succeeds.
    pub fn follow(&mut self, matter: &Matter) -> Result<()> {
        let offered = matter.remedy.split('`').filter_map(|part| part.strip_prefix("quorate "));
        // `quorate run` is offered to learn more, and settles nothing. Each day of the rehearsal comes in the end.
        for words in offered.filter(|words| {
            !words.starts_with("run")
                && !words.starts_with("days skip")
                && !words.contains("SOURCE")
        }) {
            if self.is_premature(words) {
                break;
            }
            let finished = self.program.attempt(&words.replace("TEXT", "rehearsal"))?;
            self.note(&matter.what, format!("quorate {words}"));
            if self.board.record("intervention", &finished) {
                break;
            }
        }
        Ok(())
    }

    /// Whether a command decides on a monthly product before it is due, and so would publish a part of the month.
    fn is_premature(&self, words: &str) -> bool {
        let period = words.split(' ').skip_while(|word| *word != "--period").nth(1);
        !words.contains(SERIES) && period.is_some_and(|period| *period > *period_due(self.today))
    }

    /// Sets keys under `[run]`.
    fn edit(&mut self, cause: &str, settings: &[(&str, Value)]) -> Result<()> {
        let path = self.program.dir.join(CONFIG);
        let mut config: DocumentMut = fs::read_to_string(&path)?.parse()?;
        for (key, value) in settings {
            config.entry("run").or_insert_with(toml_edit::table)[key] =
                toml_edit::value(value.clone());
        }
        fs::write(path, config.to_string())?;
        let keys: Vec<&str> = settings.iter().map(|(key, _)| *key).collect();
        self.note(cause, format!("edit quorate.toml: {}", keys.join(", ")));
        Ok(())
    }

    fn note(&mut self, cause: &str, action: String) {
        self.board.interventions.push(Intervention {
            day: self.today,
            cause: cause.to_owned(),
            action,
        });
    }
}
