//! A page's charts as PowerPoint slides (ECMA-376), under the reader's brand if it has one.
//!
//! `slides.html` words them with the page's own macros. It writes all parts of the file in a row, each after a mark with its
//! name. Templates escape `<`, so no name of a place or a brand can forge a mark.
//! Guarantee: slides have numbers of the page and no others, and each names its releases.

use error::{Code, Error, Result};
use formats::logo_media_type;
use serde_json::{Value, json};

use crate::archive::zipped;
use crate::pages::resale::brand;
use crate::visit::Visit;

pub const MEDIA_TYPE: &str =
    "application/vnd.openxmlformats-officedocument.presentationml.presentation";

const DECLARATION: &str = r#"<?xml version="1.0" encoding="UTF-8" standalone="yes"?>"#;

/// The slides of a page with these values, about these places or sites.
///
/// # Errors
/// A fault when they cannot be written.
pub fn write(visit: &Visit, subjects: Option<&str>, page: &Value) -> Result<Vec<u8>> {
    let (run, brand) = (visit.portal.service.run(), brand::of(visit).unwrap_or_default());
    let ending =
        brand.logo.as_deref().and_then(logo_media_type).and_then(|it| it.strip_prefix("image/"));
    let frame = json!({
        "deck_title": subjects, "operator": run.instance.config.name, "floor": run.policy.floor.people(), "brand": brand.name,
        "licence": visit.agreement().and_then(|it| it.terms.licence).map(|it| format!("{} ({})", it.name, it.url)),
        "logo": ending.map(|ending| json!({ "ending": ending, "aspect_ratio": brand.logo_aspect_ratio() })),
    });
    let mut text = visit.language.render("slides.html", &frame, page)?;
    // XML has no way to write these.
    text.retain(|it| {
        it.is_ascii_whitespace() && it != '\x0C'
            || !it.is_control() && !['\u{FFFE}', '\u{FFFF}'].contains(&it)
    });
    let parts = text.split("<?part ").filter_map(|part| part.split_once("?>"));
    let parts =
        parts.map(|(name, xml)| (name.to_owned(), format!("{DECLARATION}{xml}").into_bytes()));
    let logo = ending.map(|ending| format!("ppt/media/logo.{ending}")).zip(brand.logo);
    zipped(parts.chain(logo).map(Ok)).map_err(|cause| Error::fault_from(Code::F13, cause))
}
