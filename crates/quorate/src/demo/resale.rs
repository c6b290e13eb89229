//! The demo's reseller, with its name, its logo and one approved client.

use std::fs;

use access::{Accounts, Agreements, Draft, NewUser, Officer, Organisation, Role};
use engine::run::{Partner, Proposal, Run, of_access};
use error::{Result, io_error};

const RESELLER: &str = "town-insight";

/// Gives a research partner the `usual` terms, and its client the products about visitors in one district.
pub fn invite(
    run: &Run<'_>,
    accounts: &Accounts,
    password: &str,
    officer: &Officer,
    usual: &Draft,
    district: &str,
) -> Result<()> {
    let (agreements, [user, ..]) =
        (Agreements::of(&run.instance.root), portal::Demo::FURTHER_USERS);
    if accounts.user(user).is_ok() {
        return Ok(());
    }
    let terms = Draft { share: None, ..usual.clone() };
    let own = Draft { kind: Some(Organisation::Research), ..terms.clone() };
    let own = own.agreement_of_reseller(RESELLER).map_err(of_access)?;
    if agreements.get(RESELLER).is_err() {
        agreements.add(&own).map_err(of_access)?;
    }
    let folder = run.instance.root.join("brands");
    let write = |ending: &str, content: &[u8]| {
        fs::write(folder.join(format!("{RESELLER}.{ending}")), content)
    };
    fs::create_dir_all(&folder)
        .and_then(|()| write("name", b"Town Insight"))
        .and_then(|()| write("logo", include_bytes!("logo.png")))
        .map_err(|cause| io_error("write", &folder, &cause))?;

    let mut sold = Draft {
        areas: vec![district.to_owned()],
        identification: Some("none".to_owned()),
        ..terms
    };
    sold.products.retain(|it| {
        ["residents", "presence", "footfall", "footfall_profiles", "footfall_week", "catchment"]
            .contains(&it.as_str())
    });
    let client = run.propose_client(&Partner::under(run.policy, &own)?, "Corner Bakery", &sold)?;
    run.approve(Proposal::Agreement(&client), (officer, "a shop, within its seller's terms"))?;
    let name = client.partner.as_str();
    for (name, partner) in [(name, name), (user, RESELLER)] {
        if accounts.user(name).is_err() {
            let buyer = NewUser { name, role: Role::Buyer, partner: Some(partner) };
            accounts.add(&buyer, password, run.clock.now()).map_err(of_access)?;
        }
    }
    Ok(())
}
