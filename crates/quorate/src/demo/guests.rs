//! Whom the demo's door lets in: a shop's buyer and analyst, two officers, an authority that is still trying the twin,
//! a reseller with its client, and the police.

use std::fs;
use std::path::{Path, PathBuf};

use access::{Accounts, Agreements, Draft, NewUser, Organisation, Role, generate_password};
use engine::run::{Proposal, Run, of_access};
use error::{Code, Result, io_error};
use jiff::civil::Date;
use planning::policy::Policy;
use publication::Publication;
use vault::clock::{Clock, SystemClock};
use vault::instance::Instance;

use super::{police, resale};
use crate::command::decide::with_run;
use crate::command::local_day;
use crate::command::user::accounts;
use crate::output::Output;

const SHOP: &str = "high-street-shops";
const AUTHORITY: &str = "county-police";

/// The products of the twin, which officers have also approved for authorities.
const OF_AUTHORITY: [&str; 2] = ["residents", "web_audience"];

/// 20,000 people: enough for coarse tables, and made in seconds.
const TWIN_PEOPLE: u64 = 20_000;

/// Makes the agreements and accounts that are missing; returns the password that they share.
pub fn invite(instance: &Instance, publications: &[Publication]) -> Result<String> {
    let (accounts, policy) = (accounts(instance)?, Policy::read(instance)?);
    let password = password(instance)?;
    let agreements = Agreements::of(&instance.root);
    for (partner, draft) in drafts(&policy, local_day(instance)) {
        if agreements.get(partner).is_err_and(|it| it.code == Code::A07) {
            agreements.add(&draft.agreement(partner).map_err(of_access)?).map_err(of_access)?;
        }
    }
    let [buyer, analyst, authority, first, second] = portal::Demo::USERS;
    let add = |accounts: &Accounts, name, role, partner| {
        if accounts.user(name).is_ok() {
            return Ok(());
        }
        let added = accounts.add(&NewUser { name, role, partner }, &password, SystemClock.now());
        added.map(drop).map_err(of_access)
    };
    add(&accounts, buyer, Role::Buyer, Some(SHOP))?;
    add(&accounts, analyst, Role::Analyst, Some(SHOP))?;
    add(&accounts, authority, Role::Buyer, Some(AUTHORITY))?;
    if accounts.user(second).is_ok() {
        return Ok(password);
    }
    add(&accounts, first, Role::Officer, None)?;
    let first = accounts.confirmed(first, &password).map_err(of_access)?;
    let accounts = accounts.with_consent(first.clone());
    add(&accounts, second, Role::Officer, None)?;
    let officers = [first, accounts.confirmed(second, &password).map_err(of_access)?];
    with_run(instance, &policy, |run: Run<'_>| {
        for release in of_authority(publications) {
            for officer in &officers {
                let reason = "its coarse tables may go to public authorities";
                run.approve(Proposal::Release(&release.manifest.id), (officer, reason))?;
            }
        }
        Ok(())
    })?;
    Ok(password)
}

/// Adds, once, those for whom the officers have approved something: a reseller's client in `district`, and the police.
pub fn invite_approved(
    instance: &Instance,
    password: &str,
    district: &str,
    match_day: Option<Date>,
) -> Result<()> {
    let accounts = accounts(instance)?;
    let ([.., first, second], [.., last_guest]) =
        (portal::Demo::USERS, portal::Demo::FURTHER_USERS);
    if accounts.user(last_guest).is_ok() {
        return Ok(());
    }
    let officer = |name| accounts.confirmed(name, password).map_err(of_access);
    let (officers, policy) = ([officer(first)?, officer(second)?], Policy::read(instance)?);
    let [(_, shop), (_, authority)] = drafts(&policy, local_day(instance));
    with_run(instance, &policy, |run| {
        // A freeze in the folder of an earlier demo must not keep its officers from ending it.
        if run.check_open("").is_err() {
            return Ok(());
        }
        resale::invite(&run, &accounts, password, &officers[0], &shop, district)?;
        police::invite(&run, &accounts, password, &officers, &authority, match_day)
    })
}

/// The password stays with the keys, because an officer's appointment rests on it.
fn password(instance: &Instance) -> Result<String> {
    let path = instance.config.keys_dir.with_file_name("password");
    if let Some(kept) = fs::read_to_string(&path).ok().filter(|it| !it.is_empty()) {
        return Ok(kept);
    }
    let new = generate_password().map_err(of_access)?.to_string();
    fs::write(&path, &new).map_err(|cause| io_error("write", &path, &cause))?;
    Ok(new)
}

fn drafts(policy: &Policy, today: Date) -> [(&'static str, Draft); 2] {
    let products = policy.products.iter().map(|it| it.product.name.to_owned()).collect();
    let draft = |purpose: &str| {
        Draft::new(vec![purpose.to_owned()], "2026-09".to_owned(), Date::constant(2099, 12, 31))
    };
    let shop = Draft {
        from: "2025-10".to_owned(),
        products,
        contact: Some("data@example.org".to_owned()),
        identification: Some("loyalty cards and surveys".to_owned()),
        share: Some("1".to_owned()),
        kind: Some(Organisation::Commercial),
        licence: Some(access::Licence {
            name: "CC0 1.0".to_owned(),
            url: "https://creativecommons.org/publicdomain/zero/1.0/".to_owned(),
        }),
        ..draft("retail planning")
    };
    let authority = Draft {
        products: OF_AUTHORITY.map(str::to_owned).to_vec(),
        kind: Some(Organisation::Government),
        authority: true,
        contact: Some("planning@example.org".to_owned()),
        identification: Some("cameras, and legal powers to obtain records".to_owned()),
        twin_evaluated: Some(today),
        ..draft("planning of services")
    };
    [(SHOP, shop), (AUTHORITY, authority)]
}

fn of_authority(all: &[Publication]) -> impl Iterator<Item = &Publication> {
    all.iter().filter(|it| OF_AUTHORITY.contains(&it.manifest.product.as_str()))
}

/// Makes the twin once; an operator too small for one has none.
pub fn twin(dir: &Path, publications: &[Publication]) -> Result<Option<PathBuf>> {
    let to = dir.join("twin");
    if to.exists() {
        return Ok(Some(to));
    }
    let releases: Vec<PathBuf> = of_authority(publications).map(|it| it.path.clone()).collect();
    let people = Some(TWIN_PEOPLE);
    match twin::make(&twin::Request { releases: &releases, to: &to, people, seed: 1, zones: None })
    {
        Ok(_) => Ok(Some(to)),
        Err(cause) if cause.code() == Code::T05 => {
            Output::note("no twin was made: too few residents are published");
            Ok(None)
        }
        Err(cause) => Err(error::Error::fault_from(cause.code(), cause)),
    }
}
