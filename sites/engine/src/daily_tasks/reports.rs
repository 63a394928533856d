//! Mails the chosen reports. A mail has the first rows of its report, and a link to the rest.

use crate::error::AppError;
use crate::ports::Ports;
use crate::profiles::census;
use crate::reports;
use passquorum_domain::config::{PeriodDirection, RealmConfig};
use passquorum_domain::email::{EmailAddress, EmailMessage, EmailSettings, escaped};
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::daily_task::{DailyTask, TaskCount, TaskRun};
use passquorum_domain::types::ids::EmailId;
use passquorum_domain::types::language::Language;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Span;
use passquorum_reports::{Calendar, ReportData, ReportQuery, RowRange};
use zeroize::Zeroizing;

const EMAIL_ROWS: RowRange = RowRange { skip: 0, most: 50 };
/// The most bytes of rows in a mail, as text and as HTML. JSON can double them, and the outbox takes 32 KiB.
const MAX_TABLE_BYTES: usize = 14_000;
const EMAIL_TTL: Span = Span::days(1);

/// Queues each report for each recipient. The ids of the mails follow from the run, so a new leader queues only those that are missing.
pub(super) async fn mail(ports: &Ports, run: &TaskRun) -> Result<TaskCount, AppError> {
    let config = ports.current_config().await?;
    let (wanted, Some(settings)) = (&config.general.reports, &config.general.mail) else {
        return Ok(TaskCount::default());
    };
    census::refresh(ports, census::MAX_CENSUS_AGE).await?;
    let today = Calendar::of(&config).day(run.begun_at);
    for kind in &wanted.mailed {
        let day = if kind.direction() == Some(PeriodDirection::Past) { today.plus(-1) } else { today };
        let query = ReportQuery::around(*kind, day, wanted.days);
        let table = reports::table(ports, &config, &query, EMAIL_ROWS).await?;
        for to in &wanted.recipients {
            let of = ports
                .vault
                .keyed_hash(KeyPurpose::History, format!("mail {} {to}", kind.name()).as_bytes())?;
            let id = DailyTask::Reports.mail(run.plan.number, of);
            if ports.current().await?.mail(id).is_some() {
                continue;
            }
            let mail = written(ports, &config, settings, id, to, &query, &table);
            let clear = Zeroizing::new(serde_json::to_vec(&mail).map_err(AppError::internal)?);
            let content = ports.vault.seal(KeyPurpose::Mail, id.0.as_bytes(), &clear)?;
            ports
                .record(
                    Actor::Realm,
                    AuditEvent::ReportRead,
                    None,
                    &format!("{}, mailed to {to}", mail.subject),
                )
                .await?;
            let not_after = ports.now().plus(EMAIL_TTL);
            ports.commit(Actor::Realm, Action::QueueMail { id, subject: None, content, not_after }).await?;
        }
    }
    Ok(TaskCount { people: wanted.recipients.len() as u64, ..TaskCount::default() })
}

fn written(
    ports: &Ports,
    config: &RealmConfig,
    settings: &EmailSettings,
    id: EmailId,
    to: &EmailAddress,
    query: &ReportQuery,
    table: &ReportData,
) -> EmailMessage {
    let state = ports.consensus.local();
    let site = state.instance(ports.consensus.node()).map_or("", |node| node.site_url.trim_end_matches('/'));
    let link = format!(
        "{site}/admin/reports/show?report={}&from={}&to={}",
        query.kind.name(),
        query.period.first,
        query.period.last
    );
    let subject = format!("{}: {query}", config.general.organisation);
    let (mut text, mut html) = row("th", &table.columns);
    let mut shown = 0;
    for cells in &table.rows {
        let (line, markup) = row("td", &cells.iter().map(|cell| table.shown(cell)).collect::<Vec<_>>());
        if text.len() + html.len() + line.len() + markup.len() > MAX_TABLE_BYTES {
            break;
        }
        text.push_str(&line);
        html.push_str(&markup);
        shown += 1;
    }
    let end = match shown {
        _ if table.rows.is_empty() => "The report has no rows. It is on the Admin site:".to_owned(),
        shown if table.has_more || shown < table.rows.len() => {
            format!(
                "These are the first {shown} rows. The whole report is on the Admin site, also as CSV and XLSX:"
            )
        }
        _ => "The report is on the Admin site too, also as CSV and XLSX:".to_owned(),
    };
    let end = table.warning().map_or_else(|| end.clone(), |warning| format!("{warning} {end}"));
    EmailMessage {
        to: to.clone(),
        message_id: format!("{}@{}", id.0.simple(), settings.sender.domain()),
        written_at: ports.now(),
        language: Language::english(),
        text: format!("{subject}\n\n{text}\n{end}\n{link}\n"),
        html: format!(
            "<!DOCTYPE html>\n<html lang=\"en\"><body>\n<p>{}</p>\n<table cellpadding=\"4\">\n{html}</table>\n<p>{end} <a href=\"{link}\">{link}</a></p>\n</body></html>\n",
            escaped(&subject),
            end = escaped(&end),
            link = escaped(&link),
        ),
        subject,
    }
}

/// A row as a line of text and as HTML.
fn row(tag: &str, cells: &[impl AsRef<str>]) -> (String, String) {
    let cells: Vec<_> = cells.iter().map(|cell| cell.as_ref().replace(char::is_control, " ")).collect();
    let markup: Vec<_> = cells.iter().map(|cell| format!("<{tag}>{}</{tag}>", escaped(cell))).collect();
    (cells.join(" | ") + "\n", format!("<tr align=\"left\">{}</tr>\n", markup.concat()))
}
