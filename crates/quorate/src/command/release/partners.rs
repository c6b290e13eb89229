//! `quorate release run zone_visitors --for PARTNER`, and the partners of `--all`.

use access::{Happened, Name, Trail};
use engine::run::{OWN_PRODUCT, Outcome, Partner, Party, Program, Run, of_access};
use error::{Code, Error, Kind, Result};
use planning::policy::Policy;
use publication::Period;
use publication::product::Properties;
use vault::instance::Instance;

use super::How;
use crate::command::decide::owed;
use crate::command::{PROGRAM, code_hash, waiting};
use crate::output::Output;

/// Releases the zones of the partner that is `named` with a product, or else of all who are owed that.
pub(super) fn run(
    instance: &Instance,
    policy: &Policy,
    named: Option<(&str, &str)>,
    (period, how): (Period, How<'_>),
) -> Result<Vec<Outcome>> {
    if let Some((_, product)) =
        named.filter(|(_, product)| !Properties::of(product).has_own_releases)
    {
        return Err(Error::policy(
            Code::P03,
            format!("{product} is released for everybody, not for one partner"),
        )
        .allowed(format!("--for with {OWN_PRODUCT}")));
    }
    if named.is_none() && policy.zones.iter().all(|it| it.partner.is_none()) {
        return Ok(Vec::new());
    }
    let digest = code_hash()?;
    let run = Run::new(instance, policy, Program { name: PROGRAM, digest: &digest })?;
    let run = Run { waiting: &waiting, pace: &server::pace, partial: how.partial, ..run };
    let partners = match named {
        Some((name, _)) => {
            vec![Partner::of(instance, policy, Party::buyer(Name::new(name).map_err(of_access)?))?]
        }
        None => run.partners_with_zones(period),
    };
    let is_round = named.is_none() && how.correction.is_none();
    let mut of_round =
        match if is_round { run.round(&partners, period) } else { run.finish_rounds() } {
            // Too little is loaded, so nothing was charged. Each partner's own release says so below.
            Err(cause) if cause.code() == Code::I53 => Vec::new(),
            released => released?,
        };
    let mut outcomes = Vec::new();
    for partner in partners {
        let position = of_round.iter().position(|release| {
            release.partner == partner.name
                && release.outcome.publication.manifest.period == period.to_string()
                && how.correction.is_none()
        });
        let outcome = match position {
            Some(position) => Ok(of_round.swap_remove(position).outcome),
            None => run.for_partner(&partner, period, how.correction),
        };
        match outcome {
            // One partner's spent share holds up no other.
            Err(cause) if named.is_none() && cause.kind() != Kind::Fault => {
                Output::note(&format!("the zones of {} were not released: {cause}", partner.name));
            }
            outcome => {
                let outcome = outcome?;
                let id = &outcome.publication.manifest.id;
                if !outcome.existed() {
                    Trail::of(&instance.root)
                        .note(Happened::Charged, None, None, Some(id))
                        .map_err(of_access)?;
                    owed(instance, policy, id)?;
                }
                Output::note(&format!(
                    "{id} has the zones of {}, who alone can read it",
                    partner.name
                ));
                outcomes.push(outcome);
            }
        }
    }
    Ok(outcomes)
}
