//! The filters of a report as a reader types them, and the query that they mean.

use crate::error::AppError;
use crate::ports::Ports;
use crate::users::{self, UserMatch};
use passquorum_domain::config::{RealmConfig, ReportKind};
use passquorum_domain::directory::{DistinguishedName, LoginName};
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;
use passquorum_reports::{ActionFilter, Calendar, Day, ReportQuery};
use std::fmt::Display;

/// The length of a period that the reader leaves open.
const DEFAULT_PERIOD_DAYS: u16 = 30;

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
    pub unit: String,
    pub action: String,
}

pub struct FilterError {
    pub field: &'static str,
    pub message: String,
}

impl FilterError {
    pub fn new(field: &'static str, label: &str, why: impl Display) -> Self {
        Self { field, message: format!("{label}: {why}.") }
    }
}

impl ReportFilters {
    pub fn query(
        &self,
        kind: ReportKind,
        config: &RealmConfig,
        now: Timestamp,
    ) -> Result<ReportQuery, FilterError> {
        let day = |field, label, text: &str| {
            given(text).map(str::parse::<Day>).transpose().map_err(|why| FilterError::new(field, label, why))
        };
        let first = day("from", "From", &self.from)?;
        let last = day("to", "To", &self.to)?;
        let today = Calendar::of(config).day(now);
        let mut query = ReportQuery::around(kind, today, DEFAULT_PERIOD_DAYS);
        let usual = query.period;
        let length = i64::from(DEFAULT_PERIOD_DAYS) - 1;
        // A date that is given alone moves the other end, unless the report begins today and can go on doing so.
        let moved = last.filter(|last| usual.first < today || *last < today).map(|last| last.plus(-length));
        query.period.first = first.or(moved.filter(|first| *first < usual.first)).unwrap_or(usual.first);
        let moved = first.filter(|first| *first > usual.last).map(|first| first.plus(length));
        query.period.last = last.or(moved).unwrap_or(usual.last);
        if query.period.last < query.period.first {
            let message = "The period ends before it begins. Change one of its dates.".to_owned();
            return Err(FilterError { field: "to", message });
        }
        if given(&self.action).is_some() && !kind.has_actions() {
            return Err(FilterError::new("action", "Action", "this report has no filter by action"));
        }
        let unit = given(&self.unit).map(DistinguishedName::parse).transpose();
        let policies = config.policies.iter().map(|one| (one.name.as_str(), one.id.to_string(), one.id));
        let domains = config.user_connections().map(|one| (one.alias.as_str(), one.id.to_string(), one.id));
        let actions = ActionFilter::ALL.into_iter().map(|one| (one.name, one.label.to_owned(), one));
        Ok(ReportQuery {
            policy: chosen(&self.policy, policies)
                .map_err(|why| FilterError::new("policy", "Policy", why))?,
            connection: chosen(&self.domain, domains)
                .map_err(|why| FilterError::new("domain", "Domain", why))?,
            action: chosen(&self.action, actions).map_err(|why| FilterError::new("action", "Action", why))?,
            unit: unit.map_err(|why| FilterError::new("unit", "OU", why))?,
            ..query
        })
    }
}

fn given(text: &str) -> Option<&str> {
    Some(text.trim()).filter(|text| !text.is_empty())
}

/// The option that a text names by its name or its other spelling.
pub fn chosen<'a, T: Copy>(
    text: &str,
    options: impl Iterator<Item = (&'a str, String, T)>,
) -> Result<Option<T>, String> {
    let Some(text) = given(text) else { return Ok(None) };
    let options: Vec<_> = options.collect();
    let spellings: Vec<_> =
        options.iter().flat_map(|(name, other, option)| [(*name, *option), (other, *option)]).collect();
    let names = || options.iter().map(|(name, ..)| *name).collect::<Vec<_>>().join(", ");
    let found = passquorum_text::named(&spellings, |(spelling, _)| spelling, text);
    found.map(|(_, option)| Some(*option)).ok_or_else(|| format!("use one of {}", names()))
}

/// The user with this name. The census still knows users who have left.
pub async fn user_named(
    ports: &Ports,
    config: &RealmConfig,
    typed: &str,
) -> Result<Result<KeyedHash, FilterError>, AppError> {
    let found = match LoginName::parse(typed) {
        Ok(name) => users::find(ports, config, &name).await?,
        Err(_) => UserMatch::NotFound,
    };
    let subjects = match found {
        UserMatch::One(matches) => vec![users::subject(ports, matches.user())?],
        UserMatch::Ambiguous => Vec::new(),
        UserMatch::NotFound => {
            let is_meant = |name: &str| passquorum_text::same(name, typed);
            let users = ports.history.users().await?.into_iter();
            let named = users
                .filter(|user| is_meant(&user.name) || user.name.rsplit('\\').next().is_some_and(is_meant));
            named.map(|user| user.subject).collect()
        }
    };
    Ok(match subjects.as_slice() {
        [subject] => Ok(*subject),
        _ => Err(FilterError {
            field: "name",
            message: "No user has this name, or several have it. Enter the logon name as DOMAIN\\name, or the email address.".to_owned(),
        }),
    })
}
