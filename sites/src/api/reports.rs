//! `/api/v1/reports`: the reports of the Admin site, as JSON or as files. Filters are in the body, so that no name gets into logs of URLs.

use super::auth::ApiCaller;
use super::problem::ApiError;
use super::request::RawBody;
use super::types::{ListedReport, ReportResponse, ReportsResponse};
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use http::{HeaderName, HeaderValue, StatusCode, header};
use passquorum_domain::config::{RealmConfig, ReportKind};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::utc;
use passquorum_reports::{ActionFilter, ReportCell, ReportData, ReportQuery, RowRange};
use passquorum_sites_engine::app::App;
use passquorum_sites_engine::census::{self, CensusAge, CensusStatus};
use passquorum_sites_engine::daily_tasks;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::ports::Ports;
use passquorum_sites_engine::reports::filters::{self, FilterError, ReportFilters};
use passquorum_sites_engine::reports::{self, FileFormat};
use serde::Deserialize;
use serde_json::Value;

/// A file has no place for a warning.
const NAMES_OUTDATED_HEADER: HeaderName = HeaderName::from_static("passquorum-names-outdated");
const HISTORY_BEGINS_HEADER: HeaderName = HeaderName::from_static("passquorum-history-begins");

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
    #[serde(default)]
    fresh: bool,
    #[serde(default)]
    only_held: bool,
    #[serde(default)]
    restart_period: bool,
}

impl ReportRequest {
    async fn to_query(&self, ports: &Ports, config: &RealmConfig) -> Result<ReportQuery, ApiError> {
        if self.report.direction().is_none() && (self.from.is_some() || self.to.is_some()) {
            return Err(ApiError::bad_input("from", "this report shows the present and has no period"));
        }
        let mut filters = ReportFilters {
            from: self.from.clone().unwrap_or_default(),
            to: self.to.clone().unwrap_or_default(),
            policy: self.policy.clone().unwrap_or_default(),
            domain: self.domain.clone().unwrap_or_default(),
            ou: self.unit.clone().unwrap_or_default(),
            action: self.action.clone().unwrap_or_default(),
            words: self.words.clone().unwrap_or_default(),
        };
        filters.resolve_ou(ports, config).await.map_err(bad_filter)?;
        filters.to_query(self.report, config, ports.now()).map_err(bad_filter)
    }

    async fn find_person(&self, ports: &Ports, config: &RealmConfig) -> Result<Option<KeyedHash>, ApiError> {
        let Some(name) = &self.name else { return Ok(None) };
        filters::find_report_user(ports, config, self.report, name.trim())
            .await?
            .map(Some)
            .map_err(bad_filter)
    }
}

fn bad_filter(error: FilterError) -> ApiError {
    ApiError::bad_input(error.field, error.message)
}

pub(super) async fn list_reports() -> Json<ReportsResponse> {
    let reports = ReportKind::ALL.map(|kind| ListedReport {
        name: kind,
        title: kind.title().to_owned(),
        about: kind.description().to_owned(),
        has_period: kind.direction().is_some(),
        has_actions: kind.has_actions(),
    });
    let actions = ActionFilter::ALL.map(|action| action.name.to_owned());
    Json(ReportsResponse { reports: reports.into(), actions: actions.into() })
}

pub(super) async fn run_report(
    Extension(app): Extension<App>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<Response, ApiError> {
    let request: ReportRequest = body.json()?;
    if request.only_held || request.restart_period {
        let field = if request.only_held { "only_held" } else { "restart_period" };
        return Err(ApiError::bad_input(field, "this belongs to /api/v1/reports/remind; leave it out"));
    }
    let file = request.file;
    let ports = &app.ports;
    let config = ports.current_config().await?;
    let mut query = request.to_query(ports, &config).await?;
    let age = if request.fresh { CensusAge::Fresh } else { CensusAge::AfterChanges };
    let age = age.for_report(ports, &config, &query);
    let census_warning = match census::refresh_with_timeout(&app, age).await {
        CensusStatus::InProgress if census::is_recent(ports).await? => {
            Some(census::describe_age(ports).await?)
        }
        CensusStatus::Fresh => None,
        CensusStatus::InProgress => {
            return Err(ApiError::new(ErrorCode::Busy, "the directory is being read; try again in a minute"));
        }
        CensusStatus::Failed(reason) => {
            Some(format!("The directory could not be read, so users may be missing or outdated. {reason}"))
        }
    };
    query.person = request.find_person(ports, &config).await?;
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
            tokio::task::spawn_blocking(move || Json(to_response(&query, &table, &warnings)).into_response());
        return Ok(json.await.map_err(AppError::internal)?);
    };
    let name = format!("attachment; filename=\"{}\"", file.file_name(&query));
    let headers = [(header::CONTENT_TYPE, file.media_type()), (header::CONTENT_DISPOSITION, &name)];
    let outdated =
        (!warnings.is_empty()).then_some([(NAMES_OUTDATED_HEADER, HeaderValue::from_static("yes"))]);
    let begins = table.history_begins.map(|at| [(HISTORY_BEGINS_HEADER, utc::format(at))]);
    Ok((headers, outdated, begins, file.encode(ports, &config, table).await?).into_response())
}

pub(super) async fn remind_users(
    Extension(app): Extension<App>,
    Extension(caller): Extension<ApiCaller>,
    body: RawBody,
) -> Result<StatusCode, ApiError> {
    let request: ReportRequest = body.json()?;
    if request.file.is_some() {
        return Err(ApiError::bad_input(
            "file",
            "this operation sends emails and returns no file; leave it out",
        ));
    }
    let ports = &app.ports;
    let config = ports.current_config().await?;
    let mut query = request.to_query(ports, &config).await?;
    query.person = request.find_person(ports, &config).await?;
    let options =
        daily_tasks::ReminderOptions { only_held: request.only_held, restart_period: request.restart_period };
    daily_tasks::remind_users(ports, &caller.actor, &query, options)
        .await?
        .map_err(|refusal| ApiError::new(refusal.code, refusal.message))?;
    Ok(StatusCode::ACCEPTED)
}

fn to_response(query: &ReportQuery, table: &ReportData, warnings: &[String]) -> ReportResponse {
    let cell = |cell: &ReportCell| match cell {
        ReportCell::Number(number) => Value::from(*number),
        _ => table.format_cell(cell).into(),
    };
    ReportResponse {
        report: query.kind,
        title: query.to_string(),
        columns: table.columns.clone(),
        rows: table.rows.iter().map(|row| row.iter().map(cell).collect()).collect(),
        warnings: warnings.iter().cloned().chain(table.history_notice()).collect(),
        listed_at: table.census_times.iter().map(|(_, at)| *at).min(),
    }
}
