//! The reports: their list, and each one as a page or a file. Each report that is read leaves an audit record.

mod asked;
pub(super) mod settings;

use super::edit::{Desk, Notice};
use crate::extract::Checked;
use crate::page_error::PageError;
use crate::view::{Page, render, render_as};
use askama::Template;
use asked::{Asked, Mistake};
use axum::extract::OriginalUri;
use axum::response::{IntoResponse, Redirect, Response};
use http::{StatusCode, header};
use passquorum_domain::config::{RealmConfig, ReportKind};
use passquorum_domain::state::audit::AuditEvent;
use passquorum_domain::types::time::Span;
use passquorum_reports::{Cell, Query, Rows, Table, direction};
use passquorum_sites_engine::failure::Failure;
use passquorum_sites_engine::people::sign_in;
use passquorum_sites_engine::profiles::census::{self, Census};
use passquorum_sites_engine::visitor::Form;
use std::sync::Arc;

pub(super) const PART: &str = "/admin/reports";
pub(super) const SHOW: &str = "/admin/reports/show";
/// Rows on a page.
const MOST: usize = 200;

#[derive(Template)]
#[template(path = "admin/reports.html")]
struct ListPage {
    page: Page,
    part: &'static str,
    /// Each report with what it answers.
    reports: [(ReportKind, &'static str); ReportKind::ALL.len()],
}

#[derive(Template)]
#[template(path = "admin/report.html")]
struct ReportPage {
    page: Page,
    part: &'static str,
    notice: Notice,
    asked: Asked,
    config: Arc<RealmConfig>,
    /// None if the form has a mistake.
    result: Option<(Query, Table)>,
    mistake: Option<Mistake>,
}

impl ReportPage {
    fn has_period(&self) -> bool {
        direction(self.asked.kind).is_some()
    }

    fn is_wrong(&self, field: &str) -> bool {
        self.mistake.as_ref().is_some_and(|mistake| mistake.field == field)
    }

    fn class(cell: &Cell) -> &'static str {
        match cell {
            Cell::Text(_) => "text",
            Cell::Number(_) => "count",
            Cell::Time(_) => "when",
        }
    }

    /// The numbers of the first and the last row of this page.
    fn rows(&self, table: &Table) -> String {
        let before = self.asked.page * MOST;
        format!("Rows {} to {}", before + 1, before + table.rows.len())
    }
}

fn about(kind: ReportKind) -> &'static str {
    match kind {
        ReportKind::Policies => "How many users each policy serves, and how many of them have registered.",
        ReportKind::ServedUsers => "Each user by name, with the policy that serves them.",
        ReportKind::MustRegister => {
            "The users who cannot reset their own password yet, or must choose new questions."
        }
        ReportKind::Registrations => "Who saved security questions, and who added or removed a method.",
        ReportKind::UserActions => {
            "Everything that happened to users or to one user: attempts, resets, mails, help."
        }
        ReportKind::HelpdeskActions => "What operators did, and for whom.",
        ReportKind::Operators => "How many resets, unlocks and passcodes each operator made.",
        ReportKind::MostLocked => {
            "The users with the most locks and wrong attempts. Many can mean an attack."
        }
        ReportKind::MostHelped => "The users who needed the helpdesk most.",
        ReportKind::ExpiringPasswords => "Whose password the domain will soon refuse, earliest first.",
    }
}

pub(super) async fn list(desk: Desk) -> Result<Response, PageError> {
    let reports = ReportKind::ALL.map(|kind| (kind, about(kind)));
    render(&ListPage { page: desk.page("Reports")?, part: PART, reports })
}

pub(super) async fn show(desk: Desk, OriginalUri(uri): OriginalUri) -> Result<Response, PageError> {
    let config = desk.config().await?;
    let asked = Asked::read(&Form::parse(uri.query().unwrap_or("").as_bytes())?)?;
    let query = match asked.query(&desk, &config) {
        Ok(query) => query,
        Err(mistake) => return refuse(&desk, config, asked, mistake),
    };
    let notice = match census::soon(&desk.app, census::FRESH).await {
        Census::Fresh => Notice::None,
        Census::UnderWay => Notice::Good(
            "The directory is being read, so users may be missing. Reload this page in a minute.".to_owned(),
        ),
        Census::Failed(why) => Notice::Bad(format!(
            "The directory could not be read, so users may be missing or outdated. {why}"
        )),
    };
    let rows = Rows { skip: asked.page * MOST, most: MOST };
    let table = read(&desk, &config, &query, rows, "page").await?;
    let (page, asked) = (desk.page(query.kind.title())?, asked.showing(&query));
    render(&ReportPage {
        page,
        part: PART,
        notice,
        asked,
        config,
        result: Some((query, table)),
        mistake: None,
    })
}

/// Takes the form of a report. It is a POST, so that no user's name appears in a URL.
pub(super) async fn send(desk: Desk, Checked(form): Checked) -> Result<Response, PageError> {
    let config = desk.config().await?;
    let mut asked = Asked::read(&form)?;
    let found = asked.look_up_name(&desk, &config).await?.and(asked.look_up_unit(&desk, &config).await);
    let query = match found.and_then(|()| asked.query(&desk, &config)) {
        Ok(query) => query,
        Err(mistake) => return refuse(&desk, config, asked, mistake),
    };
    let form = match form.text("as") {
        Some("csv") => FileForm::Csv,
        Some("xlsx") => FileForm::Xlsx,
        button => {
            if button == Some("fresh") {
                census::soon(&desk.app, Span(0)).await;
            }
            return Ok(Redirect::to(&asked.address(0)).into_response());
        }
    };
    let unfit = |message: String| Mistake { field: "report", message };
    match census::soon(&desk.app, census::FRESH).await {
        Census::Fresh => {}
        Census::UnderWay => {
            return refuse(
                &desk,
                config,
                asked,
                unfit("The directory is being read. Download the file in a minute.".to_owned()),
            );
        }
        // The history is worth most when the directory is down, and the page has said that names may be outdated.
        Census::Failed(_) => {}
    }
    let table = read(&desk, &config, &query, Rows::FILE, form.extension()).await?;
    if table.has_more {
        let message = format!(
            "A file may have {} rows, and this report has more. Choose a shorter period, a policy or an OU.",
            Rows::FILE.most
        );
        return refuse(&desk, config, asked, unfit(message));
    }
    let name =
        format!("attachment; filename=\"{}-{}.{}\"", query.kind.name(), query.period.last, form.extension());
    let file = tokio::task::spawn_blocking(move || form.write(&table)).await.map_err(Failure::internal)??;
    Ok(([(header::CONTENT_TYPE, form.media_type()), (header::CONTENT_DISPOSITION, &name)], file)
        .into_response())
}

async fn read(
    desk: &Desk,
    config: &RealmConfig,
    query: &Query,
    rows: Rows,
    form: &str,
) -> Result<Table, Failure> {
    let ports = &desk.app.ports;
    let keys = |user| sign_in::counters(ports, user);
    let table = passquorum_reports::report((&*ports.history, &keys), config, query, rows).await?;
    let of = query.person.map(|person| format!(" of user {person}")).unwrap_or_default();
    let note = format!("{query}{of}, as {form}, by {}", desk.staff.display_name);
    ports.record(desk.staff.actor(), AuditEvent::ReportRead, None, &note).await?;
    Ok(table)
}

fn refuse(
    desk: &Desk,
    config: Arc<RealmConfig>,
    asked: Asked,
    mistake: Mistake,
) -> Result<Response, PageError> {
    let (page, notice) = (desk.page(asked.kind.title())?, Notice::Bad(mistake.message.clone()));
    let page = ReportPage { page, part: PART, notice, asked, config, result: None, mistake: Some(mistake) };
    render_as(StatusCode::UNPROCESSABLE_ENTITY, &page)
}

#[derive(Clone, Copy)]
enum FileForm {
    Csv,
    Xlsx,
}

impl FileForm {
    fn extension(self) -> &'static str {
        match self {
            Self::Csv => "csv",
            Self::Xlsx => "xlsx",
        }
    }

    fn media_type(self) -> &'static str {
        match self {
            Self::Csv => "text/csv; charset=utf-8",
            Self::Xlsx => "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
        }
    }

    fn write(self, table: &Table) -> Result<Vec<u8>, Failure> {
        match self {
            Self::Csv => Ok(table.to_csv()),
            Self::Xlsx => table.to_xlsx().map_err(Failure::internal),
        }
    }
}
