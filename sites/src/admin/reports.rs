//! The reports: their list, and each one as a page or a file. Each report that is read leaves an audit record.

mod report_form;
pub(super) mod settings;

use super::context::AdminContext;
use super::form::edit::PageNotice;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render, render_with_status, see_other};
use askama::Template;
use axum::extract::OriginalUri;
use axum::response::{IntoResponse, Redirect, Response};
use http::{StatusCode, header};
use passquorum_domain::config::{PeriodDirection, RealmConfig, ReportKind};
use passquorum_domain::types::ids::KeyedHash;
use passquorum_reports::{ActionFilter, ReportCell, ReportData, ReportQuery, RowRange};
use passquorum_sites_engine::census::{self, CensusAge, CensusStatus};
use passquorum_sites_engine::daily_tasks;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::reports::filters::FilterError;
use passquorum_sites_engine::reports::{self, FileFormat, display_names};
use passquorum_sites_engine::visitor::FormData;
use report_form::ReportForm;
use std::collections::HashMap;
use std::sync::Arc;

pub(super) const PAGE_PATH: &str = "/admin/reports";
pub(super) const REPORT_PATH: &str = "/admin/reports/show";
pub(super) const REMIND_PATH: &str = "/admin/reports/remind";
/// Rows on a page.
const MAX_ROWS: usize = 200;

#[derive(Template)]
#[template(path = "admin/reports.html")]
struct ReportListPage {
    page: PageLayout,
    menu_path: &'static str,
    groups: Vec<(&'static str, Vec<ReportKind>)>,
}

#[derive(Template)]
#[template(path = "admin/report.html")]
struct ReportPage {
    page: PageLayout,
    menu_path: &'static str,
    notice: PageNotice,
    form: ReportForm,
    config: Arc<RealmConfig>,
    /// None if the form has a mistake.
    result: Option<(ReportQuery, ReportData)>,
    display_names: HashMap<KeyedHash, String>,
    error: Option<FilterError>,
}

impl ReportPage {
    fn can_remind(&self) -> bool {
        daily_tasks::reminder_task(self.form.kind).is_some() && self.page.can_post(REMIND_PATH)
    }

    fn invites(&self) -> bool {
        self.form.kind == ReportKind::MustRegister
    }

    fn has_registration_period(&self) -> bool {
        self.config.policies.iter().any(|policy| policy.safeguards.registration_days.is_some())
    }

    fn has_period(&self) -> bool {
        self.form.kind.direction().is_some()
    }

    fn shows_notes(&self) -> bool {
        reports::filters::shows_notes(self.form.kind, &self.config)
    }

    fn has_error(&self, field: &str) -> bool {
        self.error.as_ref().is_some_and(|error| error.field == field)
    }

    fn display_name(&self, cell: &ReportCell) -> Option<&String> {
        let ReportCell::User { subject, .. } = cell else { return None };
        self.display_names.get(subject)
    }

    fn cell_class(cell: &ReportCell) -> &'static str {
        match cell {
            ReportCell::Text(_) | ReportCell::Labelled { .. } | ReportCell::User { .. } => "text",
            ReportCell::Number(_) => "count",
            ReportCell::Time(_) => "when",
        }
    }

    /// The numbers of the first and the last row of this page.
    fn row_range_label(&self, table: &ReportData) -> String {
        let before = self.form.page * MAX_ROWS;
        format!("Rows {} to {}", before + 1, before + table.rows.len())
    }
}

pub(super) async fn list_reports(context: AdminContext) -> Result<Response, PageError> {
    let group = |title, filter: fn(&ReportKind) -> bool| {
        (title, ReportKind::ALL.into_iter().filter(filter).collect())
    };
    let groups = vec![
        group("What happened", |kind| {
            kind.direction() == Some(PeriodDirection::Past) && *kind != ReportKind::Audit
        }),
        group("Users today", |kind| kind.direction() != Some(PeriodDirection::Past)),
    ];
    render(&ReportListPage { page: context.page_layout("Reports")?, menu_path: PAGE_PATH, groups })
}

pub(super) async fn show_report(
    context: AdminContext,
    OriginalUri(uri): OriginalUri,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let form = ReportForm::parse(&FormData::parse(uri.query().unwrap_or("").as_bytes())?)?;
    if form.kind == ReportKind::Audit {
        let url = format!("{}?{}", super::audit::PAGE_PATH, uri.query().unwrap_or(""));
        return Ok(see_other(&url, None));
    }
    let query = match form.to_query(&context, &config) {
        Ok(query) => query,
        Err(error) => return render_filter_error(&context, config, form, error),
    };
    // Later pages and downloads keep the census of the first page, so that their rows match it.
    let age = if form.page == 0 { CensusAge::AfterChanges } else { CensusAge::Recent };
    let age = age.for_report(&context.app.ports, &config, &query);
    let notice = match census::refresh_with_timeout(&context.app, age).await {
        CensusStatus::Fresh => PageNotice::None,
        CensusStatus::InProgress => PageNotice::Success(census::describe_age(&context.app.ports).await?),
        CensusStatus::Failed(reason) => PageNotice::Error(format!(
            "The directory could not be read, so users may be missing or outdated. {reason}"
        )),
    };
    let rows = RowRange { skip: form.page * MAX_ROWS, limit: MAX_ROWS };
    let table = run_report(&context, &config, &query, rows, "page").await?;
    let page = context.page_layout(query.kind.title())?;
    let form = form.with_period(&query);
    render(&ReportPage {
        page,
        menu_path: PAGE_PATH,
        notice,
        form,
        display_names: display_names::find(&context.app.ports, &config, &table).await,
        config,
        result: Some((query, table)),
        error: None,
    })
}

/// Takes the form of a report. It is a POST, so that no user's name appears in a URL.
pub(super) async fn submit_report(
    context: AdminContext,
    CsrfCheckedForm(form_data): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let mut form = ReportForm::parse(&form_data)?;
    let resolved = form
        .resolve_user(&context, &config)
        .await?
        .and(form.filters.resolve_ou(&context.app.ports, &config).await);
    let query = match resolved.and_then(|()| form.to_query(&context, &config)) {
        Ok(query) => query,
        Err(error) => return render_filter_error(&context, config, form, error),
    };
    let format = match form_data.text("as") {
        Some("csv") => FileFormat::Csv,
        Some("xlsx") => FileFormat::Xlsx,
        button => {
            if button == Some("fresh") {
                let age = CensusAge::Fresh.for_report(&context.app.ports, &config, &query);
                census::refresh_with_timeout(&context.app, age).await;
            }
            return Ok(Redirect::to(&form.page_url(0)).into_response());
        }
    };
    let report_error = |message: String| FilterError { field: "report", message };
    let age = CensusAge::Recent.for_report(&context.app.ports, &config, &query);
    match census::refresh_with_timeout(&context.app, age).await {
        CensusStatus::Fresh => {}
        CensusStatus::InProgress => {
            return render_filter_error(
                &context,
                config,
                form,
                report_error("The directory is being read. Download the file in a minute.".to_owned()),
            );
        }
        // The history is worth most when the directory is down, and the page has said that names may be outdated.
        CensusStatus::Failed(_) => {}
    }
    let table = run_report(&context, &config, &query, RowRange::FILE, format.extension()).await?;
    if table.has_more {
        return render_filter_error(&context, config, form, report_error(reports::too_many_rows_message()));
    }
    // A download shows no page, and a CSV file has no place for a notice.
    let begins = table.history_begins.map(|at| format!("-history-begins-{}.", table.calendar.day(at)));
    let name = format.file_name(&query).replace('.', begins.as_deref().unwrap_or("."));
    let name = format!("attachment; filename=\"{name}\"");
    let file = format.encode(&context.app.ports, &config, table).await?;
    Ok(([(header::CONTENT_TYPE, format.media_type()), (header::CONTENT_DISPOSITION, &name)], file)
        .into_response())
}

/// Takes the URL of the report that was shown, so that filters which were only typed do not count.
pub(super) async fn submit_reminders(
    context: AdminContext,
    CsrfCheckedForm(form_data): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let parameters = form_data.text("url").and_then(|url| url.split_once('?')).map_or("", |(_, rest)| rest);
    let form = ReportForm::parse(&FormData::parse(parameters.as_bytes())?)?;
    let options = daily_tasks::ReminderOptions {
        only_held: form_data.text("only_held").is_some(),
        restart_period: form_data.text("restart_period").is_some(),
    };
    let result = match form.to_query(&context, &config) {
        Ok(query) => daily_tasks::remind_users(&context.app.ports, &context.staff.actor(), &query, options)
            .await?
            .map_err(|refusal| FilterError { field: "report", message: refusal.message.to_owned() }),
        Err(error) => Err(error),
    };
    match result {
        Ok(()) => Ok(Redirect::to("/admin/tasks?asked=reminders").into_response()),
        Err(error) => render_filter_error(&context, config, form, error),
    }
}

async fn run_report(
    context: &AdminContext,
    config: &RealmConfig,
    query: &ReportQuery,
    rows: RowRange,
    format: &str,
) -> Result<ReportData, AppError> {
    let ports = &context.app.ports;
    let table = reports::build_report(ports, config, query, rows).await?;
    let note = format!("as {format}, by {}", context.staff.display_name);
    reports::audit_read(ports, context.staff.actor(), query, &note).await?;
    Ok(table)
}

fn render_filter_error(
    context: &AdminContext,
    config: Arc<RealmConfig>,
    form: ReportForm,
    error: FilterError,
) -> Result<Response, PageError> {
    let page = context.page_layout(form.kind.title())?;
    let notice = PageNotice::Error(error.message.clone());
    let page = ReportPage {
        page,
        menu_path: PAGE_PATH,
        notice,
        form,
        config,
        result: None,
        display_names: HashMap::new(),
        error: Some(error),
    };
    render_with_status(StatusCode::UNPROCESSABLE_ENTITY, &page)
}
