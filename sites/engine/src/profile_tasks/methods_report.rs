//! The reports of users who lack a method. They change nothing.

use super::{BATCH_SIZE, LISTENER_TIMEOUT, ProfileTaskError, REPORT_INTERVAL, UserProblem, logon_name};
use crate::error::AppError;
use crate::methods::FactorOwner;
use crate::methods::factor_status::FactorStatus;
use crate::ports::Ports;
use crate::user_methods;
use crate::users;
use crate::users::listing::{self, Freshness};
use passquorum_domain::authentication::credential::Credential;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::directory::{UserId, UserRef};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::HashSet;
use std::pin::pin;
use tokio::sync::mpsc;
use tokio::time::timeout;

/// Whom a report names.
#[derive(Debug, Clone, Copy)]
pub enum MethodsReportKind {
    /// Users with security questions, no factor and no private email address. They lose self-service when a policy stops
    /// accepting questions.
    QuestionsOnly,
    /// Users whose recovery codes were voided or are used up.
    NoRecoveryCodes,
}

/// One line of the report.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct MethodsReportProgress {
    /// Users that were checked.
    pub seen: u64,
    /// Those of them whom the report names.
    pub found: u64,
    /// Users and domains that could not be read.
    pub failed: u64,
    /// The users who were found since the last line.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub users: Vec<ReportedUser>,
    /// The problems since the last line.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub problems: Vec<UserProblem>,
    /// When the users were read from the directories.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub listed_at: Option<Timestamp>,
    pub done: bool,
}

#[derive(Debug, Serialize, Deserialize)]
pub struct ReportedUser {
    /// The logon name, with the alias of the connection.
    pub user: String,
    pub dn: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// Whether they have an app, a passkey or a phone number.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub other_methods: Option<bool>,
}

struct MethodsReport<'a> {
    progress: MethodsReportProgress,
    sender: &'a mpsc::Sender<MethodsReportProgress>,
    /// Several connections may show the same user.
    seen_users: HashSet<UserId>,
}

impl MethodsReport<'_> {
    fn add_problem(&mut self, problem: UserProblem) {
        self.progress.failed += 1;
        self.progress.problems.push(problem);
    }

    async fn add_connection(
        &mut self,
        ports: &Ports,
        config: &RealmConfig,
        connection: &DomainConnection,
        kind: MethodsReportKind,
    ) -> Result<(), ProfileTaskError> {
        let mut reading = pin!(listing::get_configured(ports, config, connection.id, Freshness::RECENT));
        let listing = loop {
            match timeout(REPORT_INTERVAL, &mut reading).await {
                Ok(listing) => break listing?,
                Err(_) => self.send().await?,
            }
        };
        let oldest = self.progress.listed_at.get_or_insert(listing.listed_at);
        *oldest = listing.listed_at.min(*oldest);
        let subjects = users::Subjects::new(ports, connection.id);
        let state = ports.current_state().await?;
        let is_about_codes = matches!(kind, MethodsReportKind::NoRecoveryCodes);
        for batch in listing.accounts.chunks(BATCH_SIZE) {
            for account in batch {
                let user = listing.user(account);
                if !(is_about_codes || account.has_profile) || !self.seen_users.insert(config.user_id(&user))
                {
                    continue;
                }
                self.progress.seen += 1;
                let (subject, name) = (subjects.of(user.guid)?, logon_name(connection, account.name()));
                let has_credential = user_methods::has_usable_credential(&state, subject);
                let is_reported = if is_about_codes {
                    // Only an empty set of recovery codes is unusable.
                    Ok(!state.credentials(subject).all(Credential::is_usable))
                } else if account.answers.is_some() && !account.has_private_address && !has_credential {
                    has_external_factor(ports, config, &user).await.map(|has_factor| !has_factor)
                } else {
                    Ok(false)
                };
                match is_reported {
                    Ok(false) => {}
                    Ok(true) => {
                        self.progress.found += 1;
                        self.progress.users.push(ReportedUser {
                            user: name,
                            dn: account.dn.to_string(),
                            email: account.values.get("mail").filter(|_| is_about_codes).map(str::to_owned),
                            other_methods: is_about_codes.then_some(has_credential),
                        });
                    }
                    Err(error) => self.add_problem(to_problem(&name, &error)),
                }
            }
            self.send().await?;
        }
        Ok(())
    }

    async fn send(&mut self) -> Result<(), ProfileTaskError> {
        let MethodsReportProgress { seen, found, failed, listed_at, .. } = self.progress;
        let progress = std::mem::replace(
            &mut self.progress,
            MethodsReportProgress { seen, found, failed, listed_at, ..MethodsReportProgress::default() },
        );
        match timeout(LISTENER_TIMEOUT, self.sender.send(progress)).await {
            Ok(Ok(())) => Ok(()),
            _ => Err(ProfileTaskError::Disconnected),
        }
    }
}

/// Reports on all domains. One that does not answer is named as a problem, and the others still appear.
pub async fn report_methods(
    ports: &Ports,
    config: &RealmConfig,
    kind: MethodsReportKind,
    sender: &mpsc::Sender<MethodsReportProgress>,
) -> Result<(), ProfileTaskError> {
    let mut report =
        MethodsReport { progress: MethodsReportProgress::default(), sender, seen_users: HashSet::new() };
    // A caller sees the progress of listings only before the first line.
    let listings = config
        .user_connections()
        .map(|connection| listing::get_configured(ports, config, connection.id, Freshness::RECENT));
    listing::within(REPORT_INTERVAL, futures::future::join_all(listings)).await;
    for connection in config.user_connections() {
        match report.add_connection(ports, config, connection, kind).await {
            Err(ProfileTaskError::Failed(error)) => report.add_problem(to_problem(&connection.alias, &error)),
            other => other?,
        }
    }
    report.progress.done = true;
    report.send().await
}

/// Unlike a count, the report presumes nothing: that would hide the users without a number, whom it is meant to find.
async fn has_external_factor(ports: &Ports, config: &RealmConfig, user: &UserRef) -> Result<bool, AppError> {
    if !accepts_external_factor(config) {
        return Ok(false);
    }
    let Some(matches) = users::find_by_ref(ports, config, user).await? else { return Ok(false) };
    let Some(policy) = users::find_likely_policy(config, &matches).await? else { return Ok(false) };
    let owner = FactorOwner { ports, user: Some(user), subject: users::subject(ports, user)? };
    let state = ports.consensus.local_state();
    let status = FactorStatus::read(owner, &state, &config.general.factors, policy, &[]).await?;
    Ok(!status.factors().is_empty())
}

fn accepts_external_factor(config: &RealmConfig) -> bool {
    let mut factors = config.policies.iter().flat_map(ManagementPolicy::factors);
    factors.any(|factor| !matches!(factor, Factor::App | Factor::Passkey | Factor::RecoveryCode))
}

fn to_problem(name: &str, error: &AppError) -> UserProblem {
    let cause = error.cause.clone().unwrap_or_else(|| error.user_message().to_string());
    UserProblem::new(name, error.code, cause)
}
