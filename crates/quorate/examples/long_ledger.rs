//! Lengthens the ledger of a benchmark's data folder with copies of its newest answer: `long_ledger FOLDER ENTRIES`.
//!
//! Asking thousands of questions would take an hour. For simulated data only; `bench/statements.py` runs it.

use std::error::Error;
use std::fs;

use ledger::{ChargeRequest, PlanHash, State};
use privacy::{Budget, Rho};
use vault::instance::Instance;

fn main() -> Result<(), Box<dyn Error>> {
    let [_, folder, entries] = &std::env::args().collect::<Vec<_>>()[..] else {
        return Err("usage: long_ledger FOLDER ENTRIES".into());
    };
    let instance = Instance::open(folder.as_ref())?;
    let mut ledger = vault::books::hold_ledger(&instance, &|| ())?;
    let newest = ledger.history().charges().pop().ok_or("nothing was asked")?;
    let State::Published(answer) = newest.state else { return Err("it has no answer".into()) };
    while ledger.history().entries().len() < entries.parse()? {
        let name = format!("copy-{}", ledger.next_place());
        let plan = PlanHash(blake3::hash(name.as_bytes()).into());
        let request = ChargeRequest {
            plan,
            subject: newest.charge.subject.clone(),
            period: newest.charge.period.clone(),
            snapshot: newest.charge.snapshot.clone(),
            partner: newest.charge.partner.clone(),
            cost: Budget { rho: Rho::from_nano(1)?, ..Budget::ZERO },
            caps: Budget::MAX,
            strata: None,
        };
        let charge = ledger.charge(request, &newest.at)?.open(&plan)?;
        let copy = instance.answers_dir().join(&name);
        fs::create_dir(&copy)?;
        for file in fs::read_dir(instance.answers_dir().join(&answer.release))? {
            let file = file?;
            fs::hard_link(file.path(), copy.join(file.file_name()))?;
        }
        ledger.publish(&charge, &name, &answer.manifest_hash, &newest.at)?;
    }
    Ok(())
}
