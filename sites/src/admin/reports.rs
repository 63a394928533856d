//! The reports: their list, and each one as a page or a file. Each report that is read leaves an audit record.

mod report_form;
pub(super) mod settings;

use super::context::AdminContext;
use super::form::edit::PageNotice;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use crate::view::{PageLayout, render, render_as};
use askama::Template;
use axum::extract::OriginalUri;
use axum::response::{IntoResponse, Redirect, Response};
use http::{StatusCode, header};
use passquorum_domain::config::{PeriodDirection, RealmConfig, ReportKind};
use passquorum_domain::types::time::Span;
use passquorum_reports::{ActionFilter, ReportCell, ReportData, ReportQuery, RowRange};
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::profiles::census::{self, CensusStatus};
use passquorum_sites_engine::reports::filters::FilterError;
use passquorum_sites_engine::reports::{self, FileFormat};
use passquorum_sites_engine::visitor::FormData;
use report_form::ReportForm;
use std::sync::Arc;

pub(super) const PAGE_PATH: &str = "/admin/reports";
pub(super) const REPORT_PATH: &str = "/admin/reports/show";
/// Rows on a page.
const MAX_ROWS: usize = 200;

#[derive(Template)]
#[template(path = "admin/reports.html")]
struct ReportListPage {
    page: PageLayout,
    part: &'static str,
    groups: Vec<(&'static str, Vec<ReportKind>)>,
}

#[derive(Template)]
#[template(path = "admin/report.html")]
struct ReportPage {
    page: PageLayout,
    part: &'static str,
    notice: PageNotice,
    asked: ReportForm,
    config: Arc<RealmConfig>,
    /// None if the form has a mistake.
    result: Option<(ReportQuery, ReportData)>,
    mistake: Option<FilterError>,
}

impl ReportPage {
    fn has_period(&self) -> bool {
        self.asked.kind.direction().is_some()
    }

    fn is_wrong(&self, field: &str) -> bool {
        self.mistake.as_ref().is_some_and(|mistake| mistake.field == field)
    }

    fn class(cell: &ReportCell) -> &'static str {
        match cell {
            ReportCell::Text(_) => "text",
            ReportCell::Number(_) => "count",
            ReportCell::Time(_) => "when",
        }
    }

    /// The numbers of the first and the last row of this page.
    fn rows(&self, table: &ReportData) -> String {
        let before = self.asked.page * MAX_ROWS;
        format!("Rows {} to {}", before + 1, before + table.rows.len())
    }
}

pub(super) async fn list(context: AdminContext) -> Result<Response, PageError> {
    let group =
        |title, is_in: fn(&ReportKind) -> bool| (title, ReportKind::ALL.into_iter().filter(is_in).collect());
    let groups = vec![
        group("What happened", |kind| kind.direction() == Some(PeriodDirection::Past)),
        group("Users today", |kind| kind.direction() != Some(PeriodDirection::Past)),
    ];
    render(&ReportListPage { page: context.page("Reports")?, part: PAGE_PATH, groups })
}

pub(super) async fn show(
    context: AdminContext,
    OriginalUri(uri): OriginalUri,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let asked = ReportForm::read(&FormData::parse(uri.query().unwrap_or("").as_bytes())?)?;
    let query = match asked.query(&context, &config) {
        Ok(query) => query,
        Err(mistake) => return refuse(&context, config, asked, mistake),
    };
    let notice = match census::soon(&context.app, census::MAX_CENSUS_AGE).await {
        CensusStatus::Fresh => PageNotice::None,
        CensusStatus::InProgress => PageNotice::Success(
            "The directory is being read, so users may be missing. Reload this page in a minute.".to_owned(),
        ),
        CensusStatus::Failed(why) => PageNotice::Error(format!(
            "The directory could not be read, so users may be missing or outdated. {why}"
        )),
    };
    let rows = RowRange { skip: asked.page * MAX_ROWS, most: MAX_ROWS };
    let table = read(&context, &config, &query, rows, "page").await?;
    let page = context.page(query.kind.title())?;
    let asked = asked.showing(&query);
    render(&ReportPage {
        page,
        part: PAGE_PATH,
        notice,
        asked,
        config,
        result: Some((query, table)),
        mistake: None,
    })
}

/// Takes the form of a report. It is a POST, so that no user's name appears in a URL.
pub(super) async fn send(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.config().await?;
    let mut asked = ReportForm::read(&form)?;
    let found = asked.look_up_name(&context, &config).await?.and(asked.look_up_unit(&context, &config).await);
    let query = match found.and_then(|()| asked.query(&context, &config)) {
        Ok(query) => query,
        Err(mistake) => return refuse(&context, config, asked, mistake),
    };
    let form = match form.text("as") {
        Some("csv") => FileFormat::Csv,
        Some("xlsx") => FileFormat::Xlsx,
        button => {
            if button == Some("fresh") {
                census::soon(&context.app, Span(0)).await;
            }
            return Ok(Redirect::to(&asked.address(0)).into_response());
        }
    };
    let unfit = |message: String| FilterError { field: "report", message };
    match census::soon(&context.app, census::MAX_CENSUS_AGE).await {
        CensusStatus::Fresh => {}
        CensusStatus::InProgress => {
            return refuse(
                &context,
                config,
                asked,
                unfit("The directory is being read. Download the file in a minute.".to_owned()),
            );
        }
        // The history is worth most when the directory is down, and the page has said that names may be outdated.
        CensusStatus::Failed(_) => {}
    }
    let table = read(&context, &config, &query, RowRange::FILE, form.extension()).await?;
    if table.has_more {
        return refuse(&context, config, asked, unfit(reports::too_long()));
    }
    let name = format!("attachment; filename=\"{}\"", form.file_name(&query));
    let file = form.write(table).await?;
    Ok(([(header::CONTENT_TYPE, form.media_type()), (header::CONTENT_DISPOSITION, &name)], file)
        .into_response())
}

async fn read(
    context: &AdminContext,
    config: &RealmConfig,
    query: &ReportQuery,
    rows: RowRange,
    form: &str,
) -> Result<ReportData, AppError> {
    let ports = &context.app.ports;
    let table = reports::table(ports, config, query, rows).await?;
    let how = format!("as {form}, by {}", context.staff.display_name);
    reports::record(ports, context.staff.actor(), query, &how).await?;
    Ok(table)
}

fn refuse(
    context: &AdminContext,
    config: Arc<RealmConfig>,
    asked: ReportForm,
    mistake: FilterError,
) -> Result<Response, PageError> {
    let page = context.page(asked.kind.title())?;
    let notice = PageNotice::Error(mistake.message.clone());
    let page =
        ReportPage { page, part: PAGE_PATH, notice, asked, config, result: None, mistake: Some(mistake) };
    render_as(StatusCode::UNPROCESSABLE_ENTITY, &page)
}
