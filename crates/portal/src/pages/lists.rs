//! My lists: a partner's users save places or sites, to be shown side by side or added up.

use std::sync::PoisonError;

use axum::Extension;
use axum::http::{Method, StatusCode};
use axum::response::{IntoResponse, Redirect, Response};
use serde_json::{Value, json};

use crate::brief::{Shelf, Subject};
use crate::lists::SavedList;
use crate::page::{Answer, Page, Refusal};
use crate::source;
use crate::subjects::{Kind, Names};
use crate::visible::is_invisible;
use crate::visit::{Visit, Visiting};

const LISTS_MAX: usize = 100;
const NAME_MAX: usize = 64;
const MEMBERS_SHOWN: usize = 12;

pub async fn show(Extension(visit): Visiting, method: Method) -> Answer<Response> {
    source::reading(&visit, move |visit, source| {
        let _alone = visit.portal.saving.lock().unwrap_or_else(PoisonError::into_inner);
        let shelf = Shelf::new(visit, source)?;
        let names = Names::new(&shelf)?;
        let edited = names.lists.iter().find(|list| list.is_called(visit.field("edit")));
        let texts = |list: &SavedList| -> Vec<String> { list.members.iter().map(|member| names.text_for(member)).collect() };
        let typed: Value = match edited.filter(|_| method != Method::POST) {
            Some(list) => json!({ "name": list.name, "members": texts(list).join("\n"), "kind": if list.is_territory { "territory" } else { "" } }),
            None => ["name", "members", "kind"].map(|name| (name, visit.field(name))).into_iter().collect(),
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
        lists.retain(|list| !list.is_called(visit.field("edit")));
        if visit.field("step") != "delete" {
            match list_of_form(visit, &names, &lists, &mut page.values["unknown"]) {
                Ok(list) => lists.insert(0, list),
                Err(text) => return Ok(page.refusing(Refusal::of(StatusCode::BAD_REQUEST, text)).into_response()),
            }
        }
        SavedList::store(visit, &lists)?;
        Ok(Redirect::to("/lists").into_response())
    })
    .await
}

/// The list, or the text that says what is wrong with it. The members that name nothing are put into `unknown`.
fn list_of_form(
    visit: &Visit,
    names: &Names<'_, '_>,
    others: &[SavedList],
    unknown: &mut Value,
) -> Result<SavedList, &'static str> {
    let name = visit.field("name").trim();
    let is_plain = name.starts_with(char::is_alphanumeric)
        && !name.contains(|letter: char| is_invisible(letter) || ";+\"".contains(letter));
    if !is_plain || name.chars().count() > NAME_MAX {
        return Err("lists.bad_name");
    }
    if others.iter().any(|list| list.is_called(name)) || names.exactly(name).is_some() {
        return Err("lists.taken");
    }
    let found = names.read(visit.field("members"));
    *unknown = json!(found.unknown);
    // A saved territory is kept as its members, so that no list depends on another.
    let member = |subject: &Subject| {
        let is_saved =
            |list: &&SavedList| Kind::List.reference(&list.name) == subject.label.token();
        let saved = names.lists.iter().find(is_saved);
        saved.map_or_else(|| subject.label.token().to_owned(), |list| list.members.join("+"))
    };
    let members: Vec<String> = found.subjects.iter().map(member).collect();
    let is_territory = visit.field("kind") == "territory";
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
