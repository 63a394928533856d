//! The filters of a report as a reader types them, and the query that they mean.

use super::name_holders;
use crate::error::AppError;
use crate::ports::Ports;
use crate::users::{self, UserMatch, short_names};
use passquorum_domain::config::{PeriodDirection, PersonalData, RealmConfig, ReportKind};
use passquorum_domain::directory::{DistinguishedName, LoginName};
use passquorum_domain::ports::ObjectKind;
use passquorum_domain::types::ids::{ConnectionId, KeyedHash};
use passquorum_domain::types::time::Timestamp;
use passquorum_reports::{ActionFilter, Calendar, Day, NoteFilter, ReportQuery};
use std::fmt::Display;

/// The length of a period that the reader leaves open.
const DEFAULT_PERIOD_DAYS: u16 = 30;
const UNKNOWN_NAME: &str = "No user has this name, or several have it. Enter the logon name as DOMAIN\\name, or all 64 digits of the subject, which end the link to the user on the page Audit. An email address may not find a deleted account.";
const SEVERAL_HOLDERS: &str = "Several people have had this name. Enter one of these subjects instead: ";

/// An empty text is no filter.
#[derive(Default)]
pub struct ReportFilters {
    pub from: String,
    pub to: String,
    /// The name or the id of a policy.
    pub policy: String,
    /// The alias or the id of a domain connection.
    pub domain: String,
    /// The distinguished name of an OU.
    pub ou: String,
    pub action: String,
    /// Words that a note must contain.
    pub words: String,
}

pub struct FilterError {
    pub field: &'static str,
    pub message: String,
}

impl FilterError {
    pub fn new(field: &'static str, label: &str, reason: impl Display) -> Self {
        Self { field, message: format!("{label}: {reason}.") }
    }
}

impl ReportFilters {
    /// Replaces the short name of an OU with its distinguished name.
    pub async fn resolve_ou(&mut self, ports: &Ports, config: &RealmConfig) -> Result<(), FilterError> {
        let Some(name) = non_empty(&self.ou).filter(|name| !name.contains('=')) else { return Ok(()) };
        let connection = self.find_connection(config)?;
        let found = short_names::find_unique(ports, config, connection, ObjectKind::Ou, name).await;
        self.ou = found.map_err(|reason| FilterError::new("unit", "OU", reason))?.to_string();
        Ok(())
    }

    fn find_connection(&self, config: &RealmConfig) -> Result<Option<ConnectionId>, FilterError> {
        let domains =
            config.user_connections().map(|item| (item.alias.as_str(), item.id.to_string(), item.id));
        find_option(&self.domain, domains).map_err(|reason| FilterError::new("domain", "Domain", reason))
    }

    pub fn to_query(
        &self,
        kind: ReportKind,
        config: &RealmConfig,
        now: Timestamp,
    ) -> Result<ReportQuery, FilterError> {
        let day = |field, label, text: &str| {
            non_empty(text)
                .map(str::parse::<Day>)
                .transpose()
                .map_err(|reason| FilterError::new(field, label, reason))
        };
        let first = day("from", "From", &self.from)?;
        let last = day("to", "To", &self.to)?;
        let today = Calendar::from_config(config).day(now);
        let mut query = ReportQuery::for_days(kind, today, DEFAULT_PERIOD_DAYS);
        let default = query.period;
        let length = i64::from(DEFAULT_PERIOD_DAYS) - 1;
        // A date that is given alone moves the other end, unless the report begins today and can go on doing so.
        let shifted =
            last.filter(|last| default.first < today || *last < today).map(|last| last.plus(-length));
        query.period.first =
            first.or(shifted.filter(|first| *first < default.first)).unwrap_or(default.first);
        let shifted = first.filter(|first| *first > default.last).map(|first| first.plus(length));
        query.period.last = last.or(shifted).unwrap_or(default.last);
        if query.period.last < query.period.first {
            let message = "The period ends before it begins. Change one of its dates.".to_owned();
            return Err(FilterError { field: "to", message });
        }
        if non_empty(&self.action).is_some() && !kind.has_actions() {
            return Err(FilterError::new("action", "Action", "this report has no filter by action"));
        }
        let words = NoteFilter::new(&self.words);
        if !words.is_empty() && !shows_notes(kind, config) {
            let reason = "this report shows no details; choose a report of actions, and let Personal data under General show names";
            return Err(FilterError::new("words", "Words", reason));
        }
        let ou = non_empty(&self.ou).map(DistinguishedName::parse).transpose();
        let policies = config.policies.iter().map(|item| (item.name.as_str(), item.id.to_string(), item.id));
        let actions = ActionFilter::ALL.into_iter().map(|item| (item.name, item.label.to_owned(), item));
        Ok(ReportQuery {
            policy: find_option(&self.policy, policies)
                .map_err(|reason| FilterError::new("policy", "Policy", reason))?,
            connection: self.find_connection(config)?,
            action: find_option(&self.action, actions)
                .map_err(|reason| FilterError::new("action", "Action", reason))?,
            ou: ou.map_err(|reason| FilterError::new("unit", "OU", reason))?,
            words,
            ..query
        })
    }
}

/// Only notes that the reader sees may be searched: a match would reveal a masked name.
#[must_use]
pub fn shows_notes(kind: ReportKind, config: &RealmConfig) -> bool {
    (kind.has_actions() || matches!(kind, ReportKind::Resets | ReportKind::Registrations))
        && config.general.personal_data == PersonalData::Shown
}

fn non_empty(text: &str) -> Option<&str> {
    Some(text.trim()).filter(|text| !text.is_empty())
}

/// The option that a text names by its name or its other spelling.
pub fn find_option<'a, T: Copy>(
    text: &str,
    options: impl Iterator<Item = (&'a str, String, T)>,
) -> Result<Option<T>, String> {
    let Some(text) = non_empty(text) else { return Ok(None) };
    let options: Vec<_> = options.collect();
    let spellings: Vec<_> =
        options.iter().flat_map(|(name, other, option)| [(*name, *option), (other, *option)]).collect();
    let names = || options.iter().map(|(name, ..)| *name).collect::<Vec<_>>().join(", ");
    let found = passquorum_text::find_by_name(&spellings, |(spelling, _)| spelling, text);
    found.map(|(_, option)| Some(*option)).ok_or_else(|| format!("use one of {}", names()))
}

async fn find_in_directory(ports: &Ports, config: &RealmConfig, input: &str) -> Result<UserMatch, AppError> {
    let Ok(name) = LoginName::parse(input) else { return Ok(UserMatch::NotFound) };
    let found = users::find(ports, config, &name).await?;
    Ok(found)
}

/// Whoever has this name now. It needs no history.
pub async fn find_current_holder(
    ports: &Ports,
    config: &RealmConfig,
    input: &str,
) -> Result<Option<KeyedHash>, AppError> {
    let UserMatch::One(matches) = find_in_directory(ports, config, input).await? else { return Ok(None) };
    Ok(Some(users::subject(ports, matches.user())?))
}

/// The user whom a report's filter names. In a report of the present, a name means whoever has it now.
pub async fn find_report_user(
    ports: &Ports,
    config: &RealmConfig,
    kind: ReportKind,
    input: &str,
) -> Result<Result<KeyedHash, FilterError>, AppError> {
    if kind.direction() != Some(PeriodDirection::Past)
        && let Some(subject) = find_current_holder(ports, config, input).await?
    {
        return Ok(Ok(subject));
    }
    find_user(ports, config, input).await
}

/// The only person who has had this name, or the one with this subject. The refusal of a reused name lists its holders.
pub async fn find_user(
    ports: &Ports,
    config: &RealmConfig,
    input: &str,
) -> Result<Result<KeyedHash, FilterError>, AppError> {
    if let Some(subject) = KeyedHash::from_hex(input) {
        return Ok(Ok(subject));
    }
    let found = find_in_directory(ports, config, input).await?;
    let mut names = vec![input.to_owned()];
    let mut current = None;
    if let UserMatch::One(matches) = &found {
        // An email address or a principal name is usually passed on with the logon name.
        let domain = config.connection(matches.user().connection);
        names.extend(domain.map(|domain| format!("{}\\{}", domain.alias, matches.first.record.account)));
        names.extend(matches.first.record.upn.iter().chain(&matches.first.record.email).cloned());
        current = Some(users::subject(ports, matches.user())?);
    }
    let mut holders = name_holders::find(ports, config, &names).await?;
    holders.extend(current);
    let message = match (holders.first().copied(), holders.len()) {
        (Some(subject), 1) if !matches!(found, UserMatch::Ambiguous) => return Ok(Ok(subject)),
        (_, 0 | 1) => UNKNOWN_NAME.to_owned(),
        _ => {
            let calendar = Calendar::from_config(config);
            let mut people = Vec::new();
            for subject in holders {
                people
                    .push(name_holders::describe(ports, calendar, subject, current == Some(subject)).await?);
            }
            format!("{SEVERAL_HOLDERS}{}.", people.join("; "))
        }
    };
    Ok(Err(FilterError { field: "name", message }))
}

/// The subject and description of each person whom a refusal of [`find_user`] lists.
#[must_use]
pub fn listed_holders(refusal: &str) -> Vec<(&str, &str)> {
    let list = refusal.strip_prefix(SEVERAL_HOLDERS).and_then(|list| list.strip_suffix(")."));
    list.unwrap_or("").split("); ").filter_map(|holder| holder.split_once(" (")).collect()
}
