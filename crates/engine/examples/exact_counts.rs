//! Prints the exact figures behind a month's releases of simulated people, for `bench/catalogue.py`.
//!
//! Usage: `exact_counts DIR PERIOD [PRODUCT...]`. Nobody is clipped, nothing is hidden, and nothing is charged. The shipped program cannot do this.

use std::error::Error;
use std::io::{BufWriter, Write, stdout};
use std::path::Path;

use engine::run::{Earlier, priced, read_ledger};
use measurement::count::{Constants, Counting, count_here};
use planning::plan::PrivatePlan;
use planning::policy::Policy;
use privacy::BoundingKey;
use vault::Vault;
use vault::instance::Instance;

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [folder, period, wanted @ ..] = &arguments[..] else {
        return Err("usage: exact_counts DIR PERIOD [PRODUCT...]".into());
    };
    let (instance, period) = (Instance::open(Path::new(folder))?, period.parse()?);
    if !instance.config.synthetic {
        return Err("the folder is not marked as synthetic".into());
    }
    let (policy, history) = (Policy::read(&instance)?, read_ledger(&instance)?);
    let policy = priced((&instance, &policy, &history), period, None)?;
    let (snapshot, mut out) = (Vault::open(&instance)?.snapshot(period)?, BufWriter::new(stdout()));
    let names = policy.products.iter().map(|it| it.product.name);
    for name in names.filter(|name| wanted.is_empty() || wanted.iter().any(|it| it == name)) {
        let Some(release) = Earlier::of(&instance, &history, name).newest(period)? else {
            continue;
        };
        let calibration =
            release.manifest.inference.as_ref().and_then(|it| it.calibration.as_ref());
        let counting = Counting::Cells(calibration.map_or(Constants::PRIOR, Constants::of));
        let mut plan = policy.plan(name, &snapshot, None)?;
        for family in &mut plan.families {
            *family = family
                .only(&family.marginals.iter().map(|it| !family.is_twin(it)).collect::<Vec<_>>());
            family.marginals.iter_mut().for_each(|it| it.weights = None);
        }
        let key = BoundingKey::from_bytes([0; 16]);
        let sealed =
            count_here((&plan, counting), &snapshot, key, (instance.config.threads, None))?;
        for ((family, table), cells) in plan.marginals().zip(sealed.exact(&plan)) {
            let dimensions = PrivatePlan::dimensions(family, table);
            let keys = dimensions.iter().map(|it| it.name()).collect::<Vec<_>>().join("|");
            for (cell, people, sums) in cells {
                let head = format!(
                    "{name}\t{}\t{keys}\t{}",
                    table.name,
                    plan.labels(&dimensions, cell).join("|")
                );
                writeln!(out, "{head}\tpeople\t{people}\t1")?;
                for (sum, amount) in table.sums.iter().zip(sums) {
                    let days =
                        sum.days.map_or(1, |_| sum.cap_on(plan.kind_of_day(family, table, cell)));
                    writeln!(out, "{head}\t{}\t{amount}\t{days}", sum.measure.name())?;
                }
            }
        }
    }
    Ok(out.flush()?)
}
