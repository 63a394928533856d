//! The report of users who have security questions and nothing else: no factor and no private mail address. They lose
//! self-service when a policy stops accepting questions.
//!
//! It lists the users with a profile once, and reads the profile of each one who has no credential. It changes nothing.

use super::{
    CONCURRENT_USERS, LISTENER_TIMEOUT, ProfileOutcome, ProfileTaskError, UserProblem, about, name_of, steps,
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
    line: QuestionsOnlyProgress,
    lines: &'a mpsc::Sender<QuestionsOnlyProgress>,
    /// Several connections may show the same user.
    known: HashSet<UserId>,
}

impl QuestionsOnlyReport<'_> {
    fn fail(&mut self, problem: UserProblem) {
        self.line.failed += 1;
        self.line.problems.push(problem);
    }

    async fn send(&mut self) -> Result<(), ProfileTaskError> {
        let QuestionsOnlyProgress { seen, found, failed, .. } = self.line;
        let line = std::mem::replace(
            &mut self.line,
            QuestionsOnlyProgress { seen, found, failed, ..QuestionsOnlyProgress::default() },
        );
        match timeout(LISTENER_TIMEOUT, self.lines.send(line)).await {
            Ok(Ok(())) => Ok(()),
            _ => Err(ProfileTaskError::Disconnected),
        }
    }
}

/// Reports on all domains. One that does not answer is named as a problem, and the others still appear.
pub async fn questions_only(
    ports: &Ports,
    config: &RealmConfig,
    lines: &mpsc::Sender<QuestionsOnlyProgress>,
) -> Result<(), ProfileTaskError> {
    let mut report =
        QuestionsOnlyReport { line: QuestionsOnlyProgress::default(), lines, known: HashSet::new() };
    for connection in config.user_connections() {
        match of_domain(ports, config, connection, &mut report).await {
            Err(ProfileTaskError::Failed(failure)) => report.fail(to_problem(&connection.alias, &failure)),
            other => other?,
        }
    }
    report.line.done = true;
    report.send().await
}

async fn of_domain(
    ports: &Ports,
    config: &RealmConfig,
    connection: &DomainConnection,
    report: &mut QuestionsOnlyReport<'_>,
) -> Result<(), ProfileTaskError> {
    let state = ports.current().await?;
    let directory = ports.directories.open(connection.id).await?;
    let directory = &*directory;
    let mut pages = directory
        .list(&UserFilter { profile: ProfileFilter::InEitherAttribute, ..UserFilter::default() })
        .await?;
    while let Some(page) = pages.next().await? {
        for people in steps(page) {
            let mut unsure = Vec::new();
            for listed in people {
                if report.known.insert(config.user_id(&listed.user)) {
                    report.line.seen += 1;
                    if !user_methods::has_any(&state, users::subject(ports, &listed.user)?) {
                        unsure.push(listed);
                    }
                }
            }
            let read = |listed: ListedUser| async move {
                let has_factor = has_outside_factor(ports, config, &listed.user).await;
                (directory.read_profile(&listed.user).await, has_factor, listed)
            };
            let mut profiles = stream::iter(unsure).map(read).buffered(CONCURRENT_USERS);
            while let Some((held, has_factor, listed)) = profiles.next().await {
                let user = name_of(connection, &listed.account);
                match held.map(|held| profile_store::open(ports, &listed.user, &held).profile()) {
                    Ok(Some(profile)) if !profile.entries.is_empty() && profile.private_address.is_none() => {
                        match has_factor {
                            Ok(true) => {}
                            Ok(false) => {
                                report.line.found += 1;
                                report.line.users.push(QuestionsOnlyUser { user, dn: listed.dn.to_string() });
                            }
                            Err(failure) => report.fail(to_problem(&user, &failure)),
                        }
                    }
                    Ok(_) => {}
                    Err(error) => {
                        if let ProfileOutcome::Failed(problem) = about(&user, error)? {
                            report.fail(problem);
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
async fn has_outside_factor(ports: &Ports, config: &RealmConfig, user: &UserRef) -> Result<bool, AppError> {
    if !accepts_outside_factor(config) {
        return Ok(false);
    }
    let Some(matches) = users::matches_of(ports, config, user).await? else { return Ok(false) };
    let Some(policy) = users::likely(config, &matches).await? else { return Ok(false) };
    let owner = FactorOwner { ports, user: Some(user), subject: users::subject(ports, user)? };
    let state = ports.consensus.local();
    let status = FactorStatus::read(owner, &state, &config.general.factors, policy, &[]).await?;
    Ok(!status.held().is_empty())
}

fn accepts_outside_factor(config: &RealmConfig) -> bool {
    let mut factors = config.policies.iter().flat_map(ManagementPolicy::factors);
    factors.any(|factor| !matches!(factor, Factor::App | Factor::Passkey | Factor::RecoveryCode))
}

fn to_problem(name: &str, failure: &AppError) -> UserProblem {
    let cause = failure.cause.clone().unwrap_or_else(|| failure.what().to_string());
    UserProblem::new(name, failure.code, cause)
}
