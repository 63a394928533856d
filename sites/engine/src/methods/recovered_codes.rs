//! Judges the users whose recovery codes a recovery or restore has kept, and tells those who have lost their only method.
//!
//! The leader judges everybody at once, since a later password would hide the date that counts. A user whose code comes first is
//! judged then.

use crate::error::AppError;
use crate::notify::{self, EmailRecipient, ReminderText};
use crate::ports::Ports;
use crate::users::listing::{self, Freshness};
use crate::users::standing::{self, UserAssessment};
use crate::users::{self, DirectoryMatches};
use passquorum_domain::authentication::email_code::SealedEmail;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::UserRef;
use passquorum_domain::email::{EmailParameter, EmailTemplate};
use passquorum_domain::ports::{DirectoryError, RetrySafety, random_uuid};
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::recovered_codes::{CodeReview, CodeStatus};
use passquorum_domain::types::ids::{ConnectionId, EmailId, KeyedHash};
use passquorum_domain::types::time::Timestamp;
use std::collections::BTreeSet;
use std::time::Duration;
use tokio::time::{Instant, sleep};

/// With the largest emails, a command stays below a megabyte.
const USERS_PER_COMMAND: usize = 20;
const CHECK_INTERVAL: Duration = Duration::from_secs(2);
/// The pause after a round doubles between these two, until a round gets further.
const MIN_REST: Duration = Duration::from_secs(10);
const MAX_REST: Duration = Duration::from_secs(3600);

/// Runs until it is dropped. Only the leader works.
pub async fn keep_reviewing(ports: Ports) {
    let (mut rest, mut next_round, mut left) = (MIN_REST, Instant::now(), 0);
    loop {
        sleep(CHECK_INTERVAL).await;
        let status = ports.consensus.status();
        let count_pending = || ports.consensus.local_state().pending_code_reviews().count();
        let pending = if status.leader == Some(status.node) { count_pending() } else { 0 };
        if pending == 0 || (pending <= left && Instant::now() < next_round) {
            left = left.min(pending);
            continue;
        }
        if let Err(error) = review_all(&ports).await {
            tracing::warn!(failure = %error, "could not judge all recovery codes; trying again later");
        }
        left = count_pending();
        rest = if left < pending { MIN_REST } else { rest.saturating_mul(2).min(MAX_REST) };
        next_round = Instant::now() + rest;
    }
}

/// One round over the users of each directory. Users whom none lists stay as they are.
pub async fn review_all(ports: &Ports) -> Result<(), AppError> {
    let config = ports.current_config().await?;
    let mut result = Ok(());
    for connection in config.user_connections() {
        result = result.and(review_connection(ports, &config, connection.id).await);
    }
    result
}

async fn review_connection(ports: &Ports, config: &RealmConfig, id: ConnectionId) -> Result<(), AppError> {
    let listing = listing::get_configured(ports, config, id, Freshness::Fresh).await?;
    let pending: BTreeSet<_> = ports.consensus.local_state().pending_code_reviews().collect();
    let mut found = Vec::new();
    for account in &listing.accounts {
        let user = listing.user(account);
        let subject = users::subject(ports, &user)?;
        found.extend(pending.contains(&subject).then_some((subject, user)));
    }
    // A judgement may leave a user to be notified.
    for batch in found.chunks(USERS_PER_COMMAND).chain(found.chunks(USERS_PER_COMMAND)) {
        let mut reviews = Vec::new();
        for (subject, user) in batch {
            reviews.extend(review(ports, config, user, *subject).await?.map(|review| (*subject, review)));
        }
        commit(ports, reviews).await?;
    }
    Ok(())
}

/// Judges a user who has typed one of their codes, unless that was done.
pub(super) async fn judge(
    ports: &Ports,
    config: &RealmConfig,
    user: &UserRef,
    subject: KeyedHash,
) -> Result<(), AppError> {
    if !matches!(ports.consensus.local_state().code_status(subject), Some(CodeStatus::Unjudged(_))) {
        return Ok(());
    }
    let review = review(ports, config, user, subject).await?;
    commit(ports, review.map(|review| (subject, review)).into_iter().collect()).await
}

async fn commit(ports: &Ports, reviews: Vec<(KeyedHash, CodeReview)>) -> Result<(), AppError> {
    if reviews.is_empty() {
        return Ok(());
    }
    let detail = ports.seal_detail("after a recovery, restore or rollback")?;
    ports.commit_with_detail(Actor::Realm, Action::ReviewRecoveryCodes(reviews), Some(detail)).await.map(drop)
}

/// None if there is nothing to decide, or if that has to wait.
async fn review(
    ports: &Ports,
    config: &RealmConfig,
    user: &UserRef,
    subject: KeyedHash,
) -> Result<Option<CodeReview>, AppError> {
    let state = ports.consensus.local_state();
    let Some(status) = state.code_status(subject).filter(|status| status.is_pending()) else {
        return Ok(None);
    };
    let Some(Some(matches)) = unless_lasting(users::find_by_ref(ports, config, user).await)? else {
        return Ok(None);
    };
    let Some(assessment) = unless_lasting(standing::assess(config, &matches).await)? else { return Ok(None) };
    let standing = assessment.standing;
    Ok(match status {
        // Without the group of administrators, every user would count as staff.
        _ if standing.is_unknown() => None,
        CodeStatus::Unjudged(lost) => {
            let is_void = standing.is_staff() || lost.may_contain(matches.first.record.password_set);
            Some(if is_void { CodeReview::Void } else { CodeReview::Keep })
        }
        CodeStatus::Voided { .. } if standing.is_privileged() => Some(CodeReview::EndRegistration),
        CodeStatus::Voided { .. } => match state.reopened_registration_end(subject, ports.now()) {
            Some(until) if state.has_room_for_task_emails(USERS_PER_COMMAND) => {
                Some(CodeReview::Notify(compose_notice(ports, config, &matches, &assessment, until).await?))
            }
            _ => None,
        },
    })
}

/// One account that cannot be read must not hold up all later users.
fn unless_lasting<T>(result: Result<T, DirectoryError>) -> Result<Option<T>, DirectoryError> {
    match result {
        Err(error) if error.retry == RetrySafety::Pointless => Ok(None),
        other => other.map(Some),
    }
}

async fn compose_notice(
    ports: &Ports,
    config: &RealmConfig,
    matches: &DirectoryMatches,
    assessment: &UserAssessment<'_, '_>,
    until: Timestamp,
) -> Result<Option<SealedEmail>, AppError> {
    let record = &matches.first.record;
    let address = notify::notice_addresses(ports, record, None).pop();
    let serving = unless_lasting(assessment.serving_policy())?.flatten();
    let (Some(settings), Some(address), Some(serving)) = (&config.general.email, address, serving) else {
        return Ok(None);
    };
    let language = notify::preferred_language(ports, &matches.first, Some(serving.policy)).await?;
    let recipient =
        EmailRecipient { record, policy: serving.policy.id, address, language: language.as_ref() };
    let text = ReminderText {
        template: EmailTemplate::RegistrationInvitation,
        expires: Some(until),
        variant: Some(EmailParameter::CodesVoided),
    };
    let id = EmailId::for_task(random_uuid(&*ports.entropy).into_bytes());
    Ok(Some(SealedEmail {
        id,
        content: notify::compose_reminder(ports, settings, recipient, id, text, None)?,
    }))
}
