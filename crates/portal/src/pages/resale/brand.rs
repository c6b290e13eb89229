//! The name and logo under which a reseller and its clients see pages and workbooks: `DIR/brands/PARTNER.name` and `.logo`.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use access::Name;
use axum::Extension;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Redirect, Response};
use error::{Result, io_error};
use formats::{Brand, logo_media_type};
use serde_json::json;
use support::replace_file;

use crate::page::{Answer, Page, Refusal};
use crate::page_request::{PageRequest, RequestExtension};
use crate::visible::{is_invisible, visible};

/// 300 kB: every page loads the logo.
const LOGO_BYTES_MAX: usize = 300_000;
const NAME_LETTERS_MAX: usize = 60;

/// The brand of the visitor's partner if that resells, or of its seller if it is a client.
pub fn of(page_request: &PageRequest) -> Option<Brand> {
    let own = page_request.agreement()?;
    let seller = if own.client_title().is_some() { own.chain.first() } else { Some(&own) };
    let seller = &seller.filter(|it| it.adds_clients())?.partner;
    let mut brand = Brand::default();
    brand.name = visible(&fs::read_to_string(path(page_request, seller, "name")).ok()?);
    brand.logo = fs::read(path(page_request, seller, "logo")).ok();
    Some(brand)
}

pub async fn logo(Extension(page_request): RequestExtension) -> Answer<Response> {
    let logo = page_request
        .for_partner(|page_request, _, _| Ok(of(page_request).and_then(|it| it.logo)))
        .await?
        .unwrap_or_default();
    let kind = logo_media_type(&logo).ok_or_else(Refusal::not_found)?;
    Ok(([(header::CONTENT_TYPE, kind)], logo).into_response())
}

pub async fn show(Extension(page_request): RequestExtension) -> Answer {
    form(&page_request).await
}

async fn form(page_request: &Arc<PageRequest>) -> Answer {
    page_request.for_partner(|_, run, caller| run.reseller(caller)).await?;
    Ok(Page::new(
        "brand.html",
        json!({ "typed": page_request.field("name"), "is_saved": page_request.field("saved") == "yes" }),
    ))
}

pub async fn change(Extension(page_request): RequestExtension) -> Answer<Response> {
    if let Some(mistake) = mistake(&page_request) {
        let refusal = Refusal::of(StatusCode::BAD_REQUEST, mistake);
        return Ok(form(&page_request).await?.refusing(refusal)?.into_response());
    }
    let stored = page_request.for_partner(|page_request, run, caller| {
        let seller = run.reseller(caller)?.partner;
        let logo = path(page_request, &seller, "logo");
        if !page_request.upload.is_empty() {
            replace(&logo, &page_request.upload)?;
        } else if !page_request.field("no_logo").is_empty() && logo.exists() {
            fs::remove_file(&logo).map_err(|cause| io_error("remove", &logo, &cause))?;
        }
        replace(&path(page_request, &seller, "name"), page_request.field("name").trim().as_bytes())
    });
    stored.await.map(|()| Redirect::to("/brand?saved=yes").into_response())
}

/// The text that says what is wrong with the form, if anything is.
fn mistake(page_request: &PageRequest) -> Option<&'static str> {
    let (name, logo) = (page_request.field("name").trim(), &page_request.upload);
    if !(1..=NAME_LETTERS_MAX).contains(&name.chars().count()) || name.contains(is_invisible) {
        return Some("brand.wrong_name");
    }
    let is_fit = logo.is_empty() || logo.len() <= LOGO_BYTES_MAX && logo_media_type(logo).is_some();
    (!is_fit).then_some("brand.wrong_logo")
}

fn path(page_request: &PageRequest, seller: &Name, ending: &str) -> PathBuf {
    page_request.portal.service.run().instance.root.join(format!("brands/{seller}.{ending}"))
}

/// A page that is made meanwhile gets the old file or the new one.
fn replace(path: &Path, content: &[u8]) -> Result<()> {
    let written =
        fs::create_dir_all(path.with_file_name("")).and_then(|()| replace_file(path, content));
    written.map_err(|cause| io_error("write", path, &cause))
}
