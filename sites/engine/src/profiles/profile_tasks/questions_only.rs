//! The report of users who have security questions and nothing else: no factor and no private email address. They lose
//! self-service when a policy stops accepting questions.
//!
//! It lists the users with a profile once, and reads the profile of each one who has no credential. It changes nothing.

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
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::directory::{ListedUser, UserId, UserRef};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::ports::{ProfileFilter, UserFilter};
use serde::Serialize;
use std::collections::HashSet;
use tokio::sync::mpsc;
use tokio::time::timeout;

/// One line of the report.
#[derive(Debug, Default, Serialize)]
pub struct QuestionsOnlyProgress {
    /// Users with a profile that were checked.
    seen: u64,
    /// Those of them who have only questions.
    found: u64,
    /// Users and domains that could not be read.
    failed: u64,
    /// The users who were found since the last line.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    users: Vec<QuestionsOnlyUser>,
    /// The problems since the last line.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    problems: Vec<UserProblem>,
    done: bool,
}

#[derive(Debug, Serialize)]
struct QuestionsOnlyUser {
    /// The logon name, with the alias of the connection.
    user: String,
    dn: String,
}

struct QuestionsOnlyReport<'a> {
    progress: QuestionsOnlyProgress,
    sender: &'a mpsc::Sender<QuestionsOnlyProgress>,
    /// Several connections may show the same user.
    seen_users: HashSet<UserId>,
}

impl QuestionsOnlyReport<'_> {
    fn add_problem(&mut self, problem: UserProblem) {
        self.progress.failed += 1;
        self.progress.problems.push(problem);
    }

    async fn send(&mut self) -> Result<(), ProfileTaskError> {
        let QuestionsOnlyProgress { seen, found, failed, .. } = self.progress;
        let progress = std::mem::replace(
            &mut self.progress,
            QuestionsOnlyProgress { seen, found, failed, ..QuestionsOnlyProgress::default() },
        );
        match timeout(LISTENER_TIMEOUT, self.sender.send(progress)).await {
            Ok(Ok(())) => Ok(()),
            _ => Err(ProfileTaskError::Disconnected),
        }
    }
}

/// Reports on all domains. One that does not answer is named as a problem, and the others still appear.
pub async fn report_questions_only(
    ports: &Ports,
    config: &RealmConfig,
    sender: &mpsc::Sender<QuestionsOnlyProgress>,
) -> Result<(), ProfileTaskError> {
    let mut report = QuestionsOnlyReport {
        progress: QuestionsOnlyProgress::default(),
        sender,
        seen_users: HashSet::new(),
    };
    for connection in config.user_connections() {
        match report_domain(ports, config, connection, &mut report).await {
            Err(ProfileTaskError::Failed(error)) => report.add_problem(to_problem(&connection.alias, &error)),
            other => other?,
        }
    }
    report.progress.done = true;
    report.send().await
}

async fn report_domain(
    ports: &Ports,
    config: &RealmConfig,
    connection: &DomainConnection,
    report: &mut QuestionsOnlyReport<'_>,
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
                                report
                                    .progress
                                    .users
                                    .push(QuestionsOnlyUser { user, dn: listed.dn.to_string() });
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
