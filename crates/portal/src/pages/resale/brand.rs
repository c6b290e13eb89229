//! The name and logo under which a reseller and its clients see pages and workbooks: `DIR/brands/PARTNER.name` and `.logo`.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::{fs, io};

use access::Name;
use axum::Extension;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Redirect, Response};
use error::{Result, io_error};
use formats::{Brand, logo_media_type};
use serde_json::json;

use crate::page::{Answer, Page, Refusal};
use crate::secret;
use crate::visible::{is_invisible, visible};
use crate::visit::{Visit, Visiting};

/// 300 kB: every page loads the logo.
const LOGO_BYTES_MAX: usize = 300_000;
const NAME_LETTERS_MAX: usize = 60;

/// The brand of the visitor's partner if that resells, or of its seller if it is a client.
pub fn of(visit: &Visit) -> Option<Brand> {
    let own = visit.agreement()?;
    let seller = if own.client_title().is_some() { own.chain.first() } else { Some(&own) };
    let seller = &seller.filter(|it| it.adds_clients())?.partner;
    let mut brand = Brand::default();
    brand.name = visible(&fs::read_to_string(path(visit, seller, "name")).ok()?);
    brand.logo = fs::read(path(visit, seller, "logo")).ok();
    Some(brand)
}

pub async fn logo(Extension(visit): Visiting) -> Answer<Response> {
    let logo = visit
        .for_partner(|visit, _, _| Ok(of(visit).and_then(|it| it.logo)))
        .await?
        .unwrap_or_default();
    let kind = logo_media_type(&logo).ok_or_else(Refusal::not_found)?;
    Ok(([(header::CONTENT_TYPE, kind)], logo).into_response())
}

pub async fn show(Extension(visit): Visiting) -> Answer {
    form(&visit).await
}

async fn form(visit: &Arc<Visit>) -> Answer {
    visit.for_partner(|_, run, caller| run.reseller(caller)).await?;
    Ok(Page::new(
        "brand.html",
        json!({ "typed": visit.field("name"), "is_saved": visit.field("saved") == "yes" }),
    ))
}

pub async fn change(Extension(visit): Visiting) -> Answer<Response> {
    if let Some(mistake) = mistake(&visit) {
        let refusal = Refusal::of(StatusCode::BAD_REQUEST, mistake);
        return Ok(form(&visit).await?.refusing(refusal)?.into_response());
    }
    let stored = visit.for_partner(|visit, run, caller| {
        let seller = run.reseller(caller)?.partner;
        let logo = path(visit, &seller, "logo");
        if !visit.upload.is_empty() {
            replace(&logo, &visit.upload)?;
        } else if !visit.field("no_logo").is_empty() && logo.exists() {
            fs::remove_file(&logo).map_err(|cause| io_error("remove", &logo, &cause))?;
        }
        replace(&path(visit, &seller, "name"), visit.field("name").trim().as_bytes())
    });
    stored.await.map(|()| Redirect::to("/brand?saved=yes").into_response())
}

/// The text that says what is wrong with the form, if anything is.
fn mistake(visit: &Visit) -> Option<&'static str> {
    let (name, logo) = (visit.field("name").trim(), &visit.upload);
    if !(1..=NAME_LETTERS_MAX).contains(&name.chars().count()) || name.contains(is_invisible) {
        return Some("brand.wrong_name");
    }
    let is_fit = logo.is_empty() || logo.len() <= LOGO_BYTES_MAX && logo_media_type(logo).is_some();
    (!is_fit).then_some("brand.wrong_logo")
}

fn path(visit: &Visit, seller: &Name, ending: &str) -> PathBuf {
    visit.portal.service.run().instance.root.join(format!("brands/{seller}.{ending}"))
}

/// A page that is made meanwhile gets the old file or the new one.
fn replace(path: &Path, content: &[u8]) -> Result<()> {
    let draft = path.with_extension(secret::random()?);
    let write = || -> io::Result<()> {
        fs::create_dir_all(path.with_file_name(""))?;
        fs::write(&draft, content)?;
        fs::rename(&draft, path)
    };
    write().map_err(|cause| io_error("write", path, &cause))
}
