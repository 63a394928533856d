//! Finalises an upgrade: shows what the raise to the next feature level changes, has it made, and records whom it must not stop.

mod backups;
mod kept_users;
mod outside;

use super::safeguards::{Safeguard, protections};
use super::webhook_paths;
use crate::error::AppError;
use crate::notify::{alerts, promise};
use crate::ports::Ports;
use backups::BackupUpgrade;
use kept_users::KeptUsers;
use passquorum_domain::config::{ObjectDifference, RealmConfig, diff_configs};
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::ports::MembershipError;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::allowance::RealmAllowance;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::Revision;
use passquorum_domain::types::utc;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

const ALWAYS_NOTE: &str = "Without a list of company networks, only private addresses are inside. A replaced password is refused, and a new phone number that its user can write in the directory is no proof.";
const WEBHOOK_NOTE: &str = "Turns on: encryption of path and query in the addresses of webhooks. Older log files and snapshots still have them in clear, so replace a token that they hold.";

#[derive(Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct FinaliseRequest {
    pub dry_run: bool,
    /// Go on although recent visitors become outside.
    pub accept_outside: bool,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub struct FinaliseResponse {
    /// The realm's level now.
    pub level: FeatureLevel,
    /// The revision in force now.
    pub revision: Revision,
    pub differences: Vec<ObjectDifference>,
    /// What the realm keeps allowing, and what stays off.
    pub notes: Vec<String>,
    /// The protected accounts that keep self-service.
    pub protected_accounts: BTreeSet<String>,
    /// The recent visitors who become outside.
    pub outside: Vec<String>,
}

pub enum FinaliseError {
    Raise(MembershipError),
    Failed(AppError),
}

impl From<AppError> for FinaliseError {
    fn from(error: AppError) -> Self {
        Self::Failed(error)
    }
}

/// After a failure, a second call does what is left.
pub async fn finalise(
    ports: &Ports,
    actor: &Actor,
    request: &FinaliseRequest,
) -> Result<FinaliseResponse, FinaliseError> {
    let refuse = |reasons: String| FinaliseError::Raise(MembershipError::NotReady(reasons));
    let blockers = ports.upgrades.upgrade_status().await.map_err(FinaliseError::Raise)?.blockers();
    if !blockers.is_empty() && !request.dry_run {
        return Err(refuse(blockers.join("; ")));
    }
    let state = ports.current_state().await?;
    let config = state.config().ok_or(AppError::from(Rejection::NoRealm))?;
    let mut response =
        FinaliseResponse { level: state.level(), revision: config.revision, ..FinaliseResponse::default() };
    let is_raised = state.level().has_safe_defaults();
    response.notes.extend(BackupUpgrade::plan(&state).map(|upgrade| upgrade.describe(ports)));
    response.notes.extend((!webhook_paths::find_clear(&state).is_empty()).then(|| WEBHOOK_NOTE.to_owned()));
    if is_raised && !state.awaits_allowances() {
        if !request.dry_run {
            protect_data(ports, actor, &state, &state).await?;
        }
        return Ok(response);
    }
    if !is_raised {
        response.outside = outside::describe(ports, &state, config).await;
    }
    if !(response.outside.is_empty() || request.accept_outside || request.dry_run) {
        return Err(refuse(format!(
            "nothing was changed, because some visitors would count as outside the company network. {} To go on anyway, add --accept-outside",
            response.outside.join(" ")
        )));
    }

    let allowance = if is_raised { state.allowance().cloned() } else { state.plan_allowance(ports.now()) };
    let users = match allowance.as_ref().filter(|allowance| allowance.awaits_users) {
        Some(allowance) => Box::pin(KeptUsers::find(ports, config, allowance)).await?,
        None => KeptUsers::default(),
    };
    let mut next = if is_raised { RealmConfig::clone(config) } else { config.with_safe_defaults() };
    if !request.dry_run {
        response.level =
            ports.upgrades.finalise_upgrade(actor.clone()).await.map_err(FinaliseError::Raise)?;
        let raised = ports.current_state().await?;
        protect_data(ports, actor, &state, &raised).await?;
        if raised.awaits_allowances() {
            users.commit(ports, actor).await?;
        }
        next = raised.config().map_or(next, |config| RealmConfig::clone(config));
        response.revision = next.revision;
    }
    response.differences = diff_configs(config, &next);
    // What needs an action comes first: an alert may be shortened.
    let kept = allowance.iter().flat_map(|allowance| describe_allowance(allowance, &next, &users));
    response.notes.splice(..0, kept.chain(describe_choices(&next)));
    response.notes.extend(describe_gains(config, &next));
    response.protected_accounts = users.protected_names;
    if request.dry_run {
        response.notes.extend(blockers);
    } else {
        let text = format!("The upgrade is finalised.\n\n{}", response.notes.join("\n\n"));
        // The raise is a command of the previous level, which carries no email.
        let emails = alerts::prepare(
            ports,
            alerts::Author::Other(actor),
            &text,
            &format!("revision {}", response.revision),
        )
        .await;
        promise::queue(ports, actor, emails).await;
    }
    Ok(response)
}

/// The raise cannot do this, because it needs keys. The paths come first, so that no new backup has them in clear.
async fn protect_data(
    ports: &Ports,
    actor: &Actor,
    before: &RealmState,
    raised: &RealmState,
) -> Result<(), AppError> {
    webhook_paths::seal_stored(ports, actor, raised).await?;
    // An operator may have changed the schedule while the directory was read.
    let is_unchanged = before.backup_status().round == raised.backup_status().round;
    match BackupUpgrade::plan(before).filter(|_| is_unchanged) {
        Some(upgrade) => upgrade.commit(ports, actor).await,
        None => Ok(()),
    }
}

fn describe_gains(before: &RealmConfig, after: &RealmConfig) -> impl Iterator<Item = String> {
    let gained =
        Safeguard::ALL.into_iter().filter(|safeguard| !safeguard.is_on(before) && safeguard.is_on(after));
    // The allowance says how staff get their second factor.
    let gained = gained.filter(|safeguard| safeguard.name != "staff-second-factor");
    let protections = protections::list(before).into_iter().filter(|status| !status.on);
    let removers = |config: &RealmConfig| {
        config
            .policies
            .iter()
            .filter(|policy| policy.helpdesk.tasks.contains(&HelpdeskTask::RemoveMethod))
            .count()
    };
    gained
        .map(|safeguard| safeguard.title.to_owned())
        .chain(protections.map(|status| status.title))
        .chain((removers(before) < removers(after)).then(|| "Operators may remove a method".to_owned()))
        .map(|title| format!("Turns on: {title}."))
        .chain([ALWAYS_NOTE.to_owned()])
}

fn describe_choices(config: &RealmConfig) -> Option<String> {
    let off =
        Safeguard::ALL.into_iter().filter(|safeguard| safeguard.is_default() && !safeguard.is_on(config));
    let names: Vec<_> = off.map(|safeguard| format!("{} ({})", safeguard.title, safeguard.name)).collect();
    (!names.is_empty() && !config.policies.is_empty()).then(|| {
        format!(
            "These safeguards stay off as this realm's choice, because they would stop some users: {}. To review them, run passquorum config safeguards --apply.",
            names.join("; ")
        )
    })
}

fn describe_allowance(allowance: &RealmAllowance, config: &RealmConfig, users: &KeptUsers) -> Vec<String> {
    let until = utc::format(allowance.until);
    let mut notes = Vec::new();
    if !allowance.roles.is_disjoint(&config.general.factors.staff.second_factor_roles) {
        notes.push(format!(
            "Administrators and operators need a second factor, and their sessions without one end. Until {until}, those who never had a strong method register one at their sign-in, with their password, on the company network. Others need passquorum user passcode USER."
        ));
    }
    let counts = [
        (
            allowance.tokens.len(),
            format!("API tokens through which operators sign in without a second factor until {until}"),
        ),
        (
            users.protected_names.len(),
            "Protected accounts that keep self-service, because they have registered".to_owned(),
        ),
        (
            users.count_with_number(),
            "Users whose phone number in the directory goes on counting while it stays the same".to_owned(),
        ),
    ];
    notes.extend(
        counts.into_iter().filter(|(count, _)| *count > 0).map(|(count, what)| format!("{what}: {count}.")),
    );
    notes
}
