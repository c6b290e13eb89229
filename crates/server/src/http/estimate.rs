//! `GET /v1/estimate` and `GET /v1/places`: the estimates of one measure, as rows or on a map.

use axum::extract::{Query, State};
use axum::http::{HeaderMap, header};
use axum::response::IntoResponse;
use bytes::Bytes;
use error::{Code, Error};

use super::answer::{self, Problem};
use super::login::{self, Caller, Said};
use super::written::Format;
use super::{Answer, Served};

/// Estimates of one measure from the published figures, each with its 95 % range; nothing is charged.
///
/// Lists are separated by commas. Any key of a release, such as `age_band`, may be a further parameter that confines the
/// request. With `Accept`, the estimates also come as rows of CSV, Arrow or Parquet.
#[utoipa::path(
    get,
    path = "/v1/estimate",
    params(
        ("measure" = String, Query, description = "Such as `residents`, `visits` or `audience`; the error without one lists them"),
        ("place" = Option<String>, Query, description = "Codes of places of one level, or own zones"),
        ("to" = Option<String>, Query, description = "Where trips end, or commuters work"),
        ("site" = Option<String>, Query, description = "Domains of listed sites"),
        ("period" = Option<String>, Query, description = "`2026-10`, `2026-W41`, `2026-10-07` or `2026-10-05..2026-10-11`; the newest month by default"),
        ("by" = Option<String>, Query, description = "Breakdowns: `place`, `to`, or keys such as `day`, `hour` and `age_band`"),
        ("form" = Option<String>, Query, description = "`count`, `share`, `per_resident` or `index`"),
        ("against" = Option<String>, Query, description = "`before`, `year_before`, a period, or another place or site"),
        ("basis" = Option<String>, Query, description = "`adults` or `customers`"),
    ),
    responses(
        (status = 200, description = "`estimates`: each with `labels`, `names`, `state`, `value`, `low`, `high` and `comparison`", content(
            (Object = "application/json"),
            (String = "text/csv"),
            (Vec<u8> = "application/vnd.apache.arrow.stream"),
            (Vec<u8> = "application/vnd.apache.parquet"),
        )),
        (status = 400, description = "The request is wrong, or no published table answers it", body = answer::Failure),
        (status = 401, description = "Not logged in", body = answer::Failure),
        (status = 403, description = "Refused by a role or an agreement", body = answer::Failure),
    )
)]
pub async fn estimate(
    State(service): Served,
    caller: Caller,
    headers: HeaderMap,
    Query(fields): Query<Vec<(String, String)>>,
) -> Answer {
    let format = Format::of(&headers)?;
    let asker = caller.asker(login::partner(service, &caller).await?, Said::default())?;
    if !matches!(format, Format::Json) {
        let rows = service.estimate_rows(&asker, fields).await.map_err(problem)?;
        return answer::response(rows, format);
    }
    let text = service.estimate_json(&asker, fields).await.map_err(problem)?;
    Ok(([(header::CONTENT_TYPE, "application/json")], Bytes::from_owner(text)).into_response())
}

/// The places of one kind as GeoJSON, with the estimates of a measure if one is named; nothing is charged.
#[utoipa::path(
    get,
    path = "/v1/places",
    params(
        ("kind" = Option<String>, Query, description = "A level such as `lad`, or `zone`; districts by default"),
        ("measure" = Option<String>, Query, description = "Such as `residents` or `visits`; the columns of its table become properties"),
        ("month" = Option<String>, Query, description = "Such as `2026-10`; the newest by default"),
    ),
    responses(
        (status = 200, description = "A FeatureCollection in WGS 84", body = Object, content_type = "application/geo+json"),
        (status = 400, description = "The request is wrong, or the month is not published", body = answer::Failure),
        (status = 401, description = "Not logged in", body = answer::Failure),
        (status = 403, description = "Refused by a role or an agreement", body = answer::Failure),
    )
)]
pub async fn places(
    State(service): Served,
    caller: Caller,
    Query(fields): Query<Vec<(String, String)>>,
) -> Answer {
    let asker = caller.asker(login::partner(service, &caller).await?, Said::default())?;
    let text = service.map(&asker, fields).await.map_err(problem)?;
    Ok(([(header::CONTENT_TYPE, "application/geo+json")], Bytes::from_owner(text)).into_response())
}

/// Elsewhere `I52` may name the operator's files, and so is not for clients. Here it is about the client's own request.
fn problem(cause: Error) -> Problem {
    if cause.code() == Code::I52 { Problem::wrong_request(&cause) } else { cause.into() }
}
