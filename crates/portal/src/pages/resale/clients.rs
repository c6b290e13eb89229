//! A reseller's clients: where each stands, its login, and the end of its access.
//!
//! Guarantee: a client is only ever looked up among those of the caller, so another seller's is not found.

use std::sync::Arc;

use access::{
    Accounts, Agreement, ClientFiles, Clients, Name, NewUser, Role, Use, generate_password,
};
use axum::Extension;
use axum::extract::Path;
use axum::response::{IntoResponse, Redirect, Response};
use engine::run::{Partner, Party, Run, of_access};
use error::{Code, Error, Result};
use serde_json::{Value, json};

use super::usage;
use crate::page::{Answer, Page, Refusal};
use crate::page_request::{PageRequest, RequestExtension};
use crate::pages::terms;

/// The caller's client of this name.
pub fn find(run: &Run<'_>, caller: &Partner, name: &str) -> Result<Option<(Name, ClientFiles)>> {
    let all = Clients::of(&run.instance.root)
        .of_seller(&run.reseller(caller)?.partner)
        .map_err(of_access)?;
    Ok(all.into_iter().find(|(own, _)| own.as_str() == name))
}

pub async fn list(Extension(page_request): RequestExtension) -> Answer {
    let values = page_request.for_partner(|page_request, run, caller| {
        let own = run.reseller(caller)?;
        let all = Clients::of(&run.instance.root).of_seller(&own.partner).map_err(of_access)?;
        let clients: Vec<Value> =
            all.iter().map(|(name, files)| summary(page_request, run, name, files)).collect();
        Ok(json!({
            "clients": clients, "uses": usage::by_month(run, &all)?, "own": terms::of(run, &own),
            "coverage": run.policy.coverage,
        }))
    });
    Ok(Page::new("clients.html", values.await?))
}

pub async fn show(Extension(page_request): RequestExtension, Path(name): Path<String>) -> Answer {
    page(&page_request, name).await
}

async fn page(page_request: &Arc<PageRequest>, name: String) -> Answer {
    let values = page_request.for_partner(move |page_request, run, caller| {
        let Some((name, files)) = find(run, caller, &name)? else { return Ok(None) };
        let told = |it: &Agreement| terms::of(run, it);
        // The seller's own agreement may have narrowed since the proposal.
        let valid = Clients::of(&run.instance.root).to_approve(name.as_str()).ok().filter(|_| files.proposed.is_some());
        Ok(Some(json!({
            "client": summary(page_request, run, &name, &files), "reason": files.reason(),
            "current": files.current.as_ref().map(told), "proposed": files.proposed.as_ref().map(told),
            "outlook": valid.map(|it| query::outlook(run, &it)).transpose()?,
            "has_login": page_request.portal.service.accounts().user(name.as_str()).is_ok(),
            "uses": usage::by_month(run, &[(name, files)].into())?,
        })))
    });
    Ok(Page::new("client.html", values.await?.ok_or_else(Refusal::not_found)?))
}

/// Makes a password, takes a proposal back, or ends the client's access.
pub async fn change(
    Extension(page_request): RequestExtension,
    Path(name): Path<String>,
) -> Answer<Response> {
    let mut page = page(&page_request, name.clone()).await?;
    let changed = page_request.for_partner(move |page_request, run, caller| {
        let Some((name, _)) = find(run, caller, &name)? else { return Ok(None) };
        let clients = Clients::of(&run.instance.root);
        match page_request.field("step") {
            "password" => {
                return new_password(run, page_request.portal.service.accounts(), &name).map(Some);
            }
            "take_back" => clients.take_back(&name).map_err(of_access)?,
            "end" => {
                clients.end(&name).map_err(of_access)?;
                // The operator's database is not the seller's business, and the server tries again.
                if let Err(cause) = server::mirror::recall(run.instance) {
                    tracing::error!(code = cause.code().as_str(), what = %cause, "mirror");
                }
            }
            _ => {}
        }
        Ok(None)
    });
    Ok(match changed.await {
        Ok(None) => Redirect::to("/clients").into_response(),
        Ok(Some(password)) => {
            (page.values["password"], page.values["has_login"]) = (password.into(), true.into());
            page.into_response()
        }
        Err(refusal) => page.refusing(refusal)?.into_response(),
    })
}

/// Gives a client that has access a buyer of its own name, or that buyer a new password.
fn new_password(run: &Run<'_>, accounts: &Accounts, client: &Name) -> Result<String> {
    if !has_access(run, client) {
        return Err(Error::policy(Code::A07, "this client has no access")
            .remedy("wait until an officer has approved its terms"));
    }
    let (name, password) = (client.as_str(), generate_password().map_err(of_access)?);
    // If the name is somebody else's, adding it fails, and that account stays as it is.
    if accounts.user(name).is_ok_and(|it| it.partner.as_ref() == Some(client)) {
        accounts.set_password(name, &password).map_err(of_access)?;
    } else {
        let buyer = NewUser { name, role: Role::Buyer, partner: Some(name) };
        accounts
            .add(&buyer, &password, run.clock.now())
            .map_err(|cause| of_access(cause).remedy("ask the operator for a login"))?;
    }
    Ok(password.to_string())
}

/// What the gate says to the client now.
fn has_access(run: &Run<'_>, client: &Name) -> bool {
    let partner = Partner::of(run.instance, run.policy, Party::buyer(client.clone()));
    partner.and_then(|it| run.allow(&it, &Use::default())).is_ok()
}

fn summary(page_request: &PageRequest, run: &Run<'_>, name: &Name, files: &ClientFiles) -> Value {
    let state = match &files.current {
        Some(terms) if terms.expires < page_request.today() => "expired",
        Some(_) if has_access(run, name) => "active",
        Some(_) => "stopped",
        None if files.proposed.is_some() => "waiting",
        None if files.declined.is_some() => "declined",
        None => "ended",
    };
    json!({
        "name": name.as_str(), "title": files.newest().and_then(Agreement::client_title), "state": state,
        "expires": files.current.as_ref().or(files.proposed.as_ref()).map(|it| it.expires),
        "has_change": files.current.is_some() && files.proposed.is_some(),
    })
}
