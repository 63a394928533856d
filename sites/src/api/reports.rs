//! `/api/v1/reports`: the reports of the Admin site, as JSON or as files. Filters are in the body, so that no name gets into logs of URLs.

use super::auth::ApiCaller;
use super::problem::ApiError;
use super::request::RawBody;
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use http::{HeaderName, HeaderValue, header};
use passquorum_domain::config::ReportKind;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_reports::{ActionFilter, ReportCell, ReportData, ReportQuery, RowRange};
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::profiles::census::{self, CensusStatus};
use passquorum_sites_engine::reports::filters::{self, FilterError, ReportFilters};
use passquorum_sites_engine::reports::{self, FileFormat};
use serde::Deserialize;
use serde_json::{Value, json};

/// A file has no place for a warning.
const NAMES_OUTDATED_HEADER: HeaderName = HeaderName::from_static("passquorum-names-outdated");

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ReportRequest {
    report: ReportKind,
    from: Option<String>,
    to: Option<String>,
    policy: Option<String>,
    domain: Option<String>,
    unit: Option<String>,
    action: Option<String>,
    words: Option<String>,
    name: Option<String>,
    file: Option<FileFormat>,
}

pub(super) async fn list_reports() -> Json<Value> {
    let report = |kind: ReportKind| {
        let has_period = kind.direction().is_some();
        let has_actions = kind.has_actions();
        json!({ "name": kind, "title": kind.title(), "about": kind.description(), "has_period": has_period, "has_actions": has_actions })
    };
    Json(
        json!({ "reports": ReportKind::ALL.map(report), "actions": ActionFilter::ALL.map(|action| action.name) }),
    )
}

pub(super) async fn run_report(
    Extension(app): Extension<App>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<Response, ApiError> {
    let ReportRequest { report, from, to, policy, domain, unit, action, words, name, file } = body.json()?;
    let ports = &app.ports;
    let config = app.ports.current_config().await?;
    let bad_filter = |error: FilterError| ApiError::bad_input(error.field, error.message);
    if report.direction().is_none() && from.as_ref().or(to.as_ref()).is_some() {
        return Err(ApiError::bad_input("from", "this report shows the present and has no period"));
    }
    let [from, to, policy, domain, ou, action] =
        [from, to, policy, domain, unit, action].map(Option::unwrap_or_default);
    let filters = ReportFilters { from, to, policy, domain, ou, action, words: words.unwrap_or_default() };
    let mut query = filters.to_query(report, &config, ports.now()).map_err(bad_filter)?;
    let census_warning = match census::refresh_with_timeout(&app, census::MAX_CENSUS_AGE).await {
        CensusStatus::Fresh => None,
        CensusStatus::InProgress => {
            return Err(ApiError::new(ErrorCode::Busy, "the directory is being read; try again in a minute"));
        }
        CensusStatus::Failed(reason) => {
            Some(format!("The directory could not be read, so users may be missing or outdated. {reason}"))
        }
    };
    if let Some(name) = name {
        query.person = Some(filters::find_user(ports, &config, name.trim()).await?.map_err(bad_filter)?);
    }
    let table = reports::build_report(ports, &config, &query, RowRange::FILE).await?;
    if table.has_more {
        return Err(ApiError::bad_input("report", reports::too_many_rows_message()));
    }
    reports::audit_read(
        ports,
        caller.actor,
        &query,
        &format!("as {}", file.map_or("json", FileFormat::extension)),
    )
    .await?;
    let warnings: Vec<_> = census_warning.into_iter().chain(table.warning()).collect();
    let Some(file) = file else {
        let json =
            tokio::task::spawn_blocking(move || Json(to_json(&query, &table, &warnings)).into_response());
        return Ok(json.await.map_err(AppError::internal)?);
    };
    let name = format!("attachment; filename=\"{}\"", file.file_name(&query));
    let headers = [(header::CONTENT_TYPE, file.media_type()), (header::CONTENT_DISPOSITION, &name)];
    let outdated =
        (!warnings.is_empty()).then_some([(NAMES_OUTDATED_HEADER, HeaderValue::from_static("yes"))]);
    Ok((headers, outdated, file.encode(table).await?).into_response())
}

fn to_json(query: &ReportQuery, table: &ReportData, warnings: &[String]) -> Value {
    let cell = |cell: &ReportCell| match cell {
        ReportCell::Number(number) => Value::from(*number),
        ReportCell::Text(_) | ReportCell::Time(_) => table.format_cell(cell).into(),
    };
    let rows: Value = table.rows.iter().map(|row| row.iter().map(cell).collect::<Value>()).collect();
    json!({ "report": query.kind, "title": query.to_string(), "columns": table.columns, "rows": rows, "warnings": warnings })
}
