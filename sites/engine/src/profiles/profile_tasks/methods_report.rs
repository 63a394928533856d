//! The reports of users who lack a method. Each lists the users once, and changes nothing.

use super::{
    CONCURRENT_USERS, LISTENER_TIMEOUT, ProfileOutcome, ProfileTaskError, UserProblem, batches, logon_name,
    to_user_failure,
};
use crate::error::AppError;
use crate::methods::FactorOwner;
use crate::methods::factor_status::FactorStatus;
use crate::ports::Ports;
use crate::profiles::{profile_store, user_methods};
use crate::users;
use futures::{StreamExt as _, stream};
use passquorum_domain::authentication::credential::Credential;
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::directory::{ListedUser, UserId, UserRef};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::ports::{ProfileFilter, UserFilter};
use serde::{Deserialize, Serialize};
use std::collections::HashSet;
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

    async fn send(&mut self) -> Result<(), ProfileTaskError> {
        let MethodsReportProgress { seen, found, failed, .. } = self.progress;
        let progress = std::mem::replace(
            &mut self.progress,
            MethodsReportProgress { seen, found, failed, ..MethodsReportProgress::default() },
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
    for connection in config.user_connections() {
        let result = match kind {
            MethodsReportKind::QuestionsOnly => {
                find_questions_only(ports, config, connection, &mut report).await
            }
            MethodsReportKind::NoRecoveryCodes => {
                find_without_codes(ports, config, connection, &mut report).await
            }
        };
        match result {
            Err(ProfileTaskError::Failed(error)) => report.add_problem(to_problem(&connection.alias, &error)),
            other => other?,
        }
    }
    report.progress.done = true;
    report.send().await
}

async fn find_without_codes(
    ports: &Ports,
    config: &RealmConfig,
    connection: &DomainConnection,
    report: &mut MethodsReport<'_>,
) -> Result<(), ProfileTaskError> {
    let state = ports.current_state().await?;
    let directory = ports.directories.open(connection.id).await?;
    let directory = &*directory;
    let mut pages = directory.list_users(&UserFilter::default()).await?;
    while let Some(page) = pages.next_page().await? {
        for batch in batches(page) {
            let mut candidates = Vec::new();
            for listed in batch {
                if report.seen_users.insert(config.user_id(&listed.user)) {
                    report.progress.seen += 1;
                    // Only an empty set of recovery codes is unusable.
                    if !state.credentials(users::subject(ports, &listed.user)?).all(Credential::is_usable) {
                        candidates.push(listed);
                    }
                }
            }
            let read = |listed: ListedUser| async move { (directory.read_user(&listed.user).await, listed) };
            let mut records = stream::iter(candidates).map(read).buffered(CONCURRENT_USERS);
            while let Some((record, listed)) = records.next().await {
                let user = logon_name(connection, &listed.account);
                let email = match record {
                    Ok(record) => record.email,
                    Err(error) => {
                        if let ProfileOutcome::Failed(problem) = to_user_failure(&user, error)? {
                            report.add_problem(problem);
                        }
                        None
                    }
                };
                let subject = users::subject(ports, &listed.user)?;
                let other_methods = Some(user_methods::has_usable_credential(&state, subject));
                report.progress.found += 1;
                report.progress.users.push(ReportedUser {
                    user,
                    dn: listed.dn.to_string(),
                    email,
                    other_methods,
                });
            }
            report.send().await?;
        }
    }
    Ok(())
}

async fn find_questions_only(
    ports: &Ports,
    config: &RealmConfig,
    connection: &DomainConnection,
    report: &mut MethodsReport<'_>,
) -> Result<(), ProfileTaskError> {
    let state = ports.current_state().await?;
    let directory = ports.directories.open(connection.id).await?;
    let directory = &*directory;
    let mut pages = directory
        .list_users(&UserFilter { profile: ProfileFilter::InEitherAttribute, ..UserFilter::default() })
        .await?;
    while let Some(page) = pages.next_page().await? {
        for batch in batches(page) {
            let mut candidates = Vec::new();
            for listed in batch {
                if report.seen_users.insert(config.user_id(&listed.user)) {
                    report.progress.seen += 1;
                    if !user_methods::has_usable_credential(&state, users::subject(ports, &listed.user)?) {
                        candidates.push(listed);
                    }
                }
            }
            let read = |listed: ListedUser| async move {
                let has_factor = has_external_factor(ports, config, &listed.user).await;
                (directory.read_profile(&listed.user).await, has_factor, listed)
            };
            let mut profiles = stream::iter(candidates).map(read).buffered(CONCURRENT_USERS);
            while let Some((stored, has_factor, listed)) = profiles.next().await {
                let user = logon_name(connection, &listed.account);
                match stored.map(|stored| profile_store::open(ports, &listed.user, &stored).into_profile()) {
                    Ok(Some(profile)) if !profile.entries.is_empty() && profile.private_address.is_none() => {
                        match has_factor {
                            Ok(true) => {}
                            Ok(false) => {
                                report.progress.found += 1;
                                report.progress.users.push(ReportedUser {
                                    user,
                                    dn: listed.dn.to_string(),
                                    email: None,
                                    other_methods: None,
                                });
                            }
                            Err(error) => report.add_problem(to_problem(&user, &error)),
                        }
                    }
                    Ok(_) => {}
                    Err(error) => {
                        if let ProfileOutcome::Failed(problem) = to_user_failure(&user, error)? {
                            report.add_problem(problem);
                        }
                    }
                }
            }
            report.send().await?;
        }
    }
    Ok(())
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
