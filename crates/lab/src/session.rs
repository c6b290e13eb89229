//! Plays a choice of attacks, several at a time: an engine game mostly waits for the program.

use std::path::Path;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread::{self, ScopedJoinHandle};

use privacy::SystemEntropy;

use crate::attack::{Attack, OF_ENGINE, OF_NOISE};
use crate::engine::{Engine, PolicyFiles};
use crate::noise::{Lab, LabError};
use crate::report::{Played, Report};

/// How many attacks of one list are played at a time.
const AT_A_TIME: usize = 3;

/// The attack that measures time. Unless the run is quick, nothing else is played meanwhile.
const ALONE: &str = "stopwatch";

/// One run of the laboratory.
#[derive(Clone, Copy)]
pub struct Session<'own> {
    /// The same seed gives the same people; noise comes from the operating system.
    pub seed: u64,
    /// Whether fewer rounds are played.
    pub quick: bool,
    /// The program that plays the engine games; without one, only mechanism games are played.
    pub program: Option<&'own Path>,
    /// The operator's policy; without one, the program's default.
    pub policy: Option<&'own PolicyFiles>,
    /// Is told when an attack begins.
    pub begins: &'own (dyn Fn(&Attack) + Sync),
}

impl Session<'_> {
    /// Plays the attacks that are asked for; also returns the town that was released under the policy, if any needed it.
    ///
    /// # Errors
    /// [`LabError`] where the laboratory itself fails; an attack that fails is a verdict.
    pub fn play(
        self,
        is_asked: impl Fn(&Attack) -> bool,
    ) -> Result<(Report, Option<Engine>), LabError> {
        let asked = |all: &'static [Attack]| all.iter().filter(|it| is_asked(it));
        let stated: Vec<&Attack> = asked(OF_NOISE).collect();
        let (alone, under_policy): (Vec<&Attack>, Vec<&Attack>) = asked(OF_ENGINE)
            .filter(|_| self.program.is_some())
            .partition(|it| it.name == ALONE && !self.quick);
        let program = self.program.filter(|_| !alone.is_empty() || !under_policy.is_empty());
        let (engine, parts) = thread::scope(|scope| {
            let stated = scope.spawn(|| self.together(&stated, None));
            let prepare = |it| Engine::prepare(it, self.policy, self.seed, self.quick);
            let engine = program.map(prepare).transpose()?;
            let under_policy = self.together(&under_policy, engine.as_ref())?;
            Ok::<_, LabError>((engine, [under_policy, joined(stated)?]))
        })?;
        let (mut attacks, mut left_out) = self.together(&alone, engine.as_ref())?;
        for (played, unplayed) in parts {
            attacks.extend(played);
            left_out.extend(unplayed);
        }
        let listed = || OF_NOISE.iter().chain(OF_ENGINE);
        attacks.sort_by_key(|played| listed().position(|it| it.name == played.attack));
        left_out.extend(engine.iter().flat_map(Engine::left_out).cloned());
        left_out.sort();
        Ok((Report { seed: self.seed, quick: self.quick, attacks, left_out }, engine))
    }

    /// What the attacks came to, and the games that they left out.
    fn together(
        self,
        attacks: &[&Attack],
        engine: Option<&Engine>,
    ) -> Result<(Vec<Played>, Vec<String>), LabError> {
        let next = AtomicUsize::new(0);
        let work = || {
            let (mut entropy, mut played) = (SystemEntropy::new()?, Vec::new());
            let mut lab = Lab::new(self.seed, self.quick, &mut entropy).with_engine(engine);
            lab.program = self.program;
            while let Some(attack) = attacks.get(next.fetch_add(1, Ordering::Relaxed)) {
                (self.begins)(attack);
                let stop = |_: &LabError| next.store(attacks.len(), Ordering::Relaxed);
                played.push(attack.run(&mut lab).inspect_err(stop)?);
            }
            Ok::<_, LabError>((played, lab.left_out))
        };
        thread::scope(|scope| {
            let workers = [(); AT_A_TIME].map(|()| scope.spawn(work));
            let played = workers.into_iter().map(joined).collect::<Result<Vec<_>, _>>()?;
            let (played, left_out): (Vec<_>, Vec<_>) = played.into_iter().unzip();
            Ok((played.concat(), left_out.concat()))
        })
    }
}

fn joined<T>(worker: ScopedJoinHandle<'_, T>) -> T {
    worker.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
}
