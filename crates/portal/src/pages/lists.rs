//! My lists: a partner's users save places or sites, to be shown side by side or added up.

use std::sync::PoisonError;

use axum::Extension;
use axum::http::{Method, StatusCode};
use axum::response::{IntoResponse, Redirect, Response};
use serde_json::{Value, json};

use crate::brief::{PageContext, Subject};
use crate::lists::SavedList;
use crate::page::{Answer, Page, Refusal};
use crate::page_request::{PageRequest, RequestExtension};
use crate::source;
use crate::subjects::{Kind, Names};
use crate::visible::is_invisible;

const LISTS_MAX: usize = 100;
const NAME_MAX: usize = 64;
const MEMBERS_SHOWN: usize = 12;

pub async fn show(Extension(page_request): RequestExtension, method: Method) -> Answer<Response> {
    source::reading(&page_request, move |page_request, source| {
        let _alone = page_request.portal.saving.lock().unwrap_or_else(PoisonError::into_inner);
        let context = PageContext::new(page_request, source)?;
        let names = Names::new(&context)?;
        let edited = names.lists.iter().find(|list| list.is_called(page_request.field("edit")));
        let texts = |list: &SavedList| -> Vec<String> { list.members.iter().map(|member| names.text_for(member)).collect() };
        let typed: Value = match edited.filter(|_| method != Method::POST) {
            Some(list) => json!({ "name": list.name, "members": texts(list).join("\n"), "kind": if list.is_territory { "territory" } else { "" } }),
            None => ["name", "members", "kind"].map(|name| (name, page_request.field(name))).into_iter().collect(),
        };
        let listed = |list: &SavedList| {
            let first: Vec<String> = list.members.iter().take(MEMBERS_SHOWN).map(|member| names.text_for(member)).collect();
            json!({ "name": list.name, "is_territory": list.is_territory, "first": first, "count": list.members.len() })
        };
        let listed: Vec<Value> = names.lists.iter().map(listed).collect();
        let mut page = Page::new("lists.html", json!({ "lists": listed, "typed": typed, "edit": edited.map(|list| &list.name) }));
        if method != Method::POST {
            return Ok(page.into_response());
        }
        let mut lists = names.lists.clone();
        lists.retain(|list| !list.is_called(page_request.field("edit")));
        if page_request.field("step") != "delete" {
            match list_of_form(page_request, &names, &lists, &mut page.values["unknown"]) {
                Ok(list) => lists.insert(0, list),
                Err(text) => return Ok(page.refusing(Refusal::of(StatusCode::BAD_REQUEST, text)).into_response()),
            }
        }
        SavedList::store(page_request, &lists)?;
        Ok(Redirect::to("/lists").into_response())
    })
    .await
}

/// The list, or the text that says what is wrong with it. The members that name nothing are put into `unknown`.
fn list_of_form(
    page_request: &PageRequest,
    names: &Names<'_, '_>,
    others: &[SavedList],
    unknown: &mut Value,
) -> Result<SavedList, &'static str> {
    let name = page_request.field("name").trim();
    let is_plain = name.starts_with(char::is_alphanumeric)
        && !name.contains(|letter: char| is_invisible(letter) || ";+\"".contains(letter));
    if !is_plain || name.chars().count() > NAME_MAX {
        return Err("lists.bad_name");
    }
    if others.iter().any(|list| list.is_called(name)) || names.exactly(name).is_some() {
        return Err("lists.taken");
    }
    let found = names.read(page_request.field("members"));
    *unknown = json!(found.unknown);
    // A saved territory is kept as its members, so that no list depends on another.
    let member = |subject: &Subject| {
        let is_saved =
            |list: &&SavedList| Kind::List.reference(&list.name) == subject.label.token();
        let saved = names.lists.iter().find(is_saved);
        saved.map_or_else(|| subject.label.token().to_owned(), |list| list.members.join("+"))
    };
    let members: Vec<String> = found.subjects.iter().map(member).collect();
    let is_territory = page_request.field("kind") == "territory";
    let faults = [
        (others.len() >= LISTS_MAX, "lists.too_many"),
        (found.is_too_long, "lists.too_long"),
        (!found.unknown.is_empty(), "lists.unknown"),
        (members.is_empty(), "lists.empty"),
        (is_territory && names.territory(None, &members).is_none(), "lists.mixed"),
    ];
    match faults.into_iter().find(|(holds, _)| *holds) {
        Some((_, text)) => Err(text),
        None => Ok(SavedList { name: name.to_owned(), members, is_territory }),
    }
}
