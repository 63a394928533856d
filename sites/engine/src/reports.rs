//! Makes reports for the Admin site, the API and emails, and writes them as files.

pub mod display_names;
pub mod filters;
pub(crate) mod name_holders;
mod role_holders;

use crate::census;
use crate::error::AppError;
use crate::locale::Texts;
use crate::ports::Ports;
use crate::staff::sign_in;
use crate::survey::{SurveyedUser, UserSurvey};
use crate::users::listing;
use passquorum_domain::config::{RealmConfig, ReportKind};
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::state::audit::{Actor, AuditEvent};

use passquorum_domain::types::ids::KeyedHash;
use passquorum_reports::{ListedMethods, ReportCell, ReportData, ReportQuery, ReportSources, RowRange};
use serde::Deserialize;
use std::collections::HashMap;
use std::time::Duration;

/// How long a report waits for a first listing.
const LIST_TIMEOUT: Duration = Duration::from_secs(30);

/// Makes some rows of a report. The caller records who gets them.
pub async fn build_report(
    ports: &Ports,
    config: &RealmConfig,
    query: &ReportQuery,
    rows: RowRange,
) -> Result<ReportData, AppError> {
    let mut listed = None;
    let mut role_holders = Vec::new();
    match query.kind {
        ReportKind::UserMethods => {
            listed = listing::within(LIST_TIMEOUT, Box::pin(list_methods(ports, config)))
                .await
                .and_then(Result::ok)
        }
        ReportKind::Staff => role_holders = Box::pin(role_holders::list(ports, config)).await?,
        _ => {}
    }
    let state = ports.consensus.local_state();
    let keys = |user| sign_in::counter_keys(ports, user);
    let sources = ReportSources {
        history: &*ports.history,
        census_times: &ports.listings.census_times,
        sign_in_keys: &keys,
        state: &state,
        listed,
        role_holders,
    };
    Ok(passquorum_reports::build_report(sources, config, query, rows).await?)
}

/// Records in the audit that a report was read. `detail` is its form and its reader, such as `as csv, by NAME`.
pub async fn audit_read(
    ports: &Ports,
    actor: Actor,
    query: &ReportQuery,
    detail: &str,
) -> Result<(), AppError> {
    let user_note = query.person.map(|person| format!(" of user {person}")).unwrap_or_default();
    ports
        .record_audit(actor, AuditEvent::ReportRead, None, &format!("{query}{user_note}, {detail}"))
        .await
        .map(drop)
}

/// A cell as a page or an email shows it.
pub fn display_cell(cell: &ReportCell, texts: &Texts) -> String {
    match cell {
        ReportCell::Text(text) => text.clone(),
        ReportCell::Number(number) => number.to_string(),
        ReportCell::Time(at) => texts.format_time_without_zone(*at),
        ReportCell::Labelled { label, .. } | ReportCell::User { name: label, .. } => {
            texts.convert_times(label)
        }
    }
}

/// The text for a report that does not fit into a file.
pub fn too_many_rows_message() -> String {
    format!(
        "A file may have {} rows, and this report has more. Choose a shorter period, a policy or an OU.",
        RowRange::FILE.limit
    )
}

async fn list_methods(
    ports: &Ports,
    config: &RealmConfig,
) -> Result<HashMap<KeyedHash, ListedMethods>, AppError> {
    let mut listed = HashMap::new();
    let on_user = |user: SurveyedUser<'_>| {
        let [inside, outside] = [Location::Inside, Location::Outside].map(|location| {
            user.reset.as_ref().is_some_and(|reset| {
                reset.ability.obstacle.is_none() && reset.rules.access(location, &reset.facts).is_ready()
            })
        });
        listed.insert(
            user.subject,
            ListedMethods { has_answers: user.account.answers.is_some(), inside, outside },
        );
    };
    UserSurvey::read(ports, config, |_| true, census::freshness(ports).await)
        .await
        .require_all()?
        .for_each(ports, on_user)
        .await?;
    Ok(listed)
}

#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum FileFormat {
    Csv,
    Xlsx,
}

impl FileFormat {
    pub fn extension(self) -> &'static str {
        match self {
            Self::Csv => "csv",
            Self::Xlsx => "xlsx",
        }
    }

    pub fn media_type(self) -> &'static str {
        match self {
            Self::Csv => "text/csv; charset=utf-8",
            Self::Xlsx => "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
        }
    }

    pub fn file_name(self, query: &ReportQuery) -> String {
        format!("{}-{}.{}", query.kind.name(), query.period.last, self.extension())
    }

    pub async fn encode(
        self,
        ports: &Ports,
        config: &RealmConfig,
        mut table: ReportData,
    ) -> Result<Vec<u8>, AppError> {
        display_names::add_columns(ports, config, &mut table).await;
        let write = move || match self {
            Self::Csv => Ok(table.to_csv()),
            Self::Xlsx => table.to_xlsx().map_err(AppError::internal),
        };
        tokio::task::spawn_blocking(write).await.map_err(AppError::internal)?
    }
}
