//! Emails the chosen reports. An email has the first rows of its report, and a link to the rest.

use crate::census;
use crate::error::AppError;
use crate::locale::Texts;
use crate::ports::Ports;
use crate::reports;
use passquorum_domain::config::{PeriodDirection, RealmConfig};
use passquorum_domain::email::{EmailAddress, EmailMessage, EmailSettings, escape_html};
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::daily_task::{DailyTask, TaskCount, TaskRun};
use passquorum_domain::types::ids::EmailId;
use passquorum_domain::types::language::Language;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;
use passquorum_reports::{Calendar, ReportData, ReportQuery, RowRange};
use zeroize::Zeroizing;

const EMAIL_ROWS: RowRange = RowRange { skip: 0, limit: 50 };
/// The most bytes of rows in an email, as text and as HTML. JSON can double them, and the outbox takes 32 KiB.
const MAX_TABLE_BYTES: usize = 14_000;
const EMAIL_TTL: Span = Span::days(1);

/// Queues each report for each recipient. The ids of the emails follow from the run, so a new leader queues only those that are missing.
pub(super) async fn queue_emails(ports: &Ports, run: &TaskRun) -> Result<TaskCount, AppError> {
    let config = ports.current_config().await?;
    let (report_settings, Some(settings)) = (&config.general.reports, &config.general.email) else {
        return Ok(TaskCount::default());
    };
    census::refresh(ports, census::CensusAge::Recent).await?;
    let today = Calendar::from_config(&config).day(run.started_at);
    for kind in &report_settings.mailed {
        let day = if kind.direction() == Some(PeriodDirection::Past) { today.plus(-1) } else { today };
        let query = ReportQuery::for_days(*kind, day, report_settings.days);
        let table = reports::build_report(ports, &config, &query, EMAIL_ROWS).await?;
        for to in &report_settings.recipients {
            let email_key = ports
                .vault
                .keyed_hash(KeyPurpose::History, format!("mail {} {to}", kind.name()).as_bytes())?;
            let id = DailyTask::Reports.email_id(run.plan.number, email_key);
            if ports.current_state().await?.email(id).is_some() {
                continue;
            }
            let email = render_email(ports, &config, settings, id, to, &query, &table);
            let plaintext = Zeroizing::new(serde_json::to_vec(&email).map_err(AppError::internal)?);
            let content = ports.vault.seal(KeyPurpose::Mail, id.0.as_bytes(), &plaintext)?;
            ports
                .record_audit(
                    Actor::Realm,
                    AuditEvent::ReportRead,
                    None,
                    &format!("{}: {query}, mailed to {to}", config.general.organisation),
                )
                .await?;
            let not_after = ports.now().plus(EMAIL_TTL);
            ports.commit(Actor::Realm, Action::QueueMail { id, subject: None, content, not_after }).await?;
        }
    }
    Ok(TaskCount { people: report_settings.recipients.len() as u64, ..TaskCount::default() })
}

fn render_email(
    ports: &Ports,
    config: &RealmConfig,
    settings: &EmailSettings,
    id: EmailId,
    to: &EmailAddress,
    query: &ReportQuery,
    table: &ReportData,
) -> EmailMessage {
    let state = ports.consensus.local_state();
    let site =
        state.instance(ports.consensus.node_id()).map_or("", |node| node.site_url.trim_end_matches('/'));
    let link = format!(
        "{site}/admin/reports/show?report={}&from={}&to={}",
        query.kind.name(),
        query.period.first,
        query.period.last
    );
    let texts = Texts::english().with_zone(ports.zone()).for_staff();
    let subject = format!("{}: {}", config.general.organisation, texts.convert_times(&query.to_string()));
    let (mut text, mut html) = render_row("th", &table.columns);
    let mut row_count = 0;
    for cells in &table.rows {
        let (line, markup) = render_row(
            "td",
            &cells.iter().map(|cell| reports::display_cell(cell, &texts)).collect::<Vec<_>>(),
        );
        if text.len() + html.len() + line.len() + markup.len() > MAX_TABLE_BYTES {
            break;
        }
        text.push_str(&line);
        html.push_str(&markup);
        row_count += 1;
    }
    let footer = match row_count {
        _ if table.rows.is_empty() => "The report has no rows. It is on the Admin site:".to_owned(),
        row_count if table.has_more || row_count < table.rows.len() => {
            format!(
                "These are the first {row_count} rows. The whole report is on the Admin site, also as CSV and XLSX:"
            )
        }
        _ => "The report is on the Admin site too, also as CSV and XLSX:".to_owned(),
    };
    let footer = table
        .history_notice()
        .into_iter()
        .chain(table.warning())
        .chain([footer])
        .collect::<Vec<_>>()
        .join(" ");
    let footer = texts.convert_times(&footer);
    EmailMessage {
        policy: None,
        to: to.clone(),
        message_id: format!("{}@{}", id.0.simple(), settings.sender.domain()),
        written_at: ports.now(),
        language: Language::english(),
        text: format!("{subject}\n\n{text}\n{footer}\n{link}\n"),
        html: format!(
            "<!DOCTYPE html>\n<html lang=\"en\"><body>\n<p>{}</p>\n<table cellpadding=\"4\">\n{html}</table>\n<p>{end} <a href=\"{link}\">{link}</a></p>\n</body></html>\n",
            escape_html(&subject),
            end = escape_html(&footer),
            link = escape_html(&link),
        ),
        subject,
    }
}

/// A row as a line of text and as HTML.
fn render_row(tag: &str, cells: &[impl AsRef<str>]) -> (String, String) {
    let cells: Vec<_> = cells.iter().map(|cell| cell.as_ref().replace(char::is_control, " ")).collect();
    let markup: Vec<_> = cells.iter().map(|cell| format!("<{tag}>{}</{tag}>", escape_html(cell))).collect();
    (cells.join(" | ") + "\n", format!("<tr align=\"left\">{}</tr>\n", markup.concat()))
}
