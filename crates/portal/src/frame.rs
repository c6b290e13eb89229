//! What happens around every page: the request is prepared before it, and its answer is rendered in the frame after it.

use std::sync::Arc;

use access::{Act, Agreement, UseKind};
use axum::body::Body;
use axum::extract::{Request, State};
use axum::http::{HeaderValue, StatusCode, header};
use axum::middleware::Next;
use axum::response::{IntoResponse, Redirect, Response};
use serde_json::{Value, json};

use crate::page::{HTML, Page, Refusal, compressed};
use crate::page_request::{PageRequest, SESSION, address};
use crate::pages::resale::brand;
use crate::{Portal, assets, door, secret, twin};

/// Prepares the request, lets the page answer, and renders the answer.
pub async fn around(
    State(portal): State<&'static Portal>,
    request: Request,
    next: Next,
) -> Response {
    let (mut parts, body) = request.into_parts();
    let (Some(from), Ok(browser)) = (parts.extensions.get().cloned(), secret::random()) else {
        return StatusCode::INTERNAL_SERVER_ERROR.into_response();
    };
    let mut page_request = PageRequest::new(portal, &parts, from, browser);
    let admitted = page_request.admit(&parts, body).await;
    let page_request = Arc::new(page_request);
    let response = match admitted {
        Ok(()) => {
            parts.extensions.insert(Arc::clone(&page_request));
            next.run(Request::from_parts(parts, Body::empty())).await
        }
        Err(refusal) => refusal.into_response(),
    };
    rendered(page_request, response).await
}

/// Turns a page or a refusal into HTML in the visitor's language; any other response stays as it is.
async fn rendered(page_request: Arc<PageRequest>, mut response: Response) -> Response {
    if response.extensions().get::<Refusal>().is_some() {
        return Redirect::to(&address("/sign-in", [("next", page_request.address.as_str())]))
            .into_response();
    }
    let Some(page) = response.extensions_mut().remove::<Page>() else { return response };
    let done = tokio::task::spawn_blocking(move || render(&page_request, &page, response));
    match done.await {
        Ok(Ok(response)) => return response,
        Ok(Err(cause)) => tracing::error!(code = cause.code().as_str(), what = %cause, "portal"),
        Err(_) => tracing::error!(code = "F03", "portal"),
    }
    (StatusCode::INTERNAL_SERVER_ERROR, "The page cannot be shown.\n").into_response()
}

fn render(
    page_request: &PageRequest,
    page: &Page,
    mut response: Response,
) -> error::Result<Response> {
    let token = page_request.token()?;
    let html =
        page_request.language.render(page.template, &frame(page_request, &token), &page.values)?;
    // A page with figures names their release.
    let has_figures =
        page.values["page"]["release"].is_object() || page.values["release"].is_object();
    if let Some(login) = page_request.login.as_ref().filter(|_| has_figures) {
        page_request.portal.service.count_use(&login.user, UseKind::Page);
    }
    // A reader of public pages gets no cookie; a form needs one.
    if page_request.cookie(SESSION).is_none() && html.contains(&token) {
        page_request.set_cookie(&mut response, SESSION, &page_request.browser);
    }
    response.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static(HTML));
    Ok(compressed(
        page_request.header(header::ACCEPT_ENCODING.as_str()),
        response,
        html.into_bytes(),
    ))
}

/// The values that the frame of every page shows. The menu hides what the service would refuse.
fn frame(page_request: &PageRequest, token: &str) -> Value {
    let (run, demo) = (page_request.portal.service.run(), door::near(page_request));
    let (config, waits) = (&run.instance.config, twin::is_waiting(page_request, run));
    let agreement = page_request.agreement().filter(|_| !waits);
    let user = page_request.login.as_ref().map(|it| {
        let may = |act| it.user.role.may(act);
        json!({
            "name": it.user.name.as_str(), "role": it.user.role.word(),
            "partner": it.user.partner.as_ref().map(access::Name::as_str),
            "reads": may(Act::Released), "asks": may(Act::Questions) && !waits,
            "waits": waits, "tries": waits && twin::is_offered(page_request, run),
            "resells": agreement.as_ref().is_some_and(Agreement::adds_clients),
            "client": agreement.as_ref().and_then(Agreement::client_title),
            "is_authority": agreement.as_ref().is_some_and(|it| it.authority),
            "audits": may(Act::Questions) || may(Act::Approve),
            "approves": may(Act::Approve), "operates": may(Act::Health),
        })
    });
    json!({
        "operator": config.name, "synthetic": config.synthetic, "user": user, "token": token,
        "is_demo": demo.is_some(), "time_zone": page_request.portal.gazetteer.clock,
        "brand": brand::of(page_request).map(|it| json!({ "name": it.name, "has_logo": it.logo.is_some() })),
        "here": page_request.address, "languages": page_request.portal.languages.names(), "assets": assets::version(),
        "counts_web": run.policy.products.iter().any(|it| it.product.view.is_of_web()),
        "floor": page_request.portal.service.run().policy.floor.people(),
    })
}
