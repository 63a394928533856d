//! A user's credentials beside their profile: how administrators list and remove them, or assign a passcode.
//!
//! Administrators reach every user of a connection here, also staff, for whom the helpdesk does nothing.

pub mod objectors;
pub(crate) mod removal;

use crate::audit::note::with_ticket;
use crate::contacts::ContactStatus;
use crate::error::AppError;
use crate::methods::credential_emails::CredentialOwner;
use crate::methods::credentials::CredentialSummary;
use crate::methods::grants;
use crate::methods::guard::ChangePermit;
use crate::methods::passcodes::{NewPasscode, PasscodeSource};
use crate::methods::{credential_changes, credentials, passcodes, suspension};
use crate::ports::Ports;
use crate::profiles::disputed_profile::DisputedProfile;
use crate::users::{DirectoryMatches, UserMatch, standing};
use crate::visitor::session::StaffSession;
use crate::{notify, users};
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::authentication::grant::{Basis, MethodId, Sponsor};
use passquorum_domain::authentication::passcode::{HelpdeskPasscode, Passcode, PasscodeText};
use passquorum_domain::authentication::revocation::PasswordDate;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::StaffSignIn;
use passquorum_domain::directory::LoginName;
use passquorum_domain::email::{EmailParameter, EmailTemplate};
use passquorum_domain::policy::scope::ScopeDecision;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent, ProfileTask};
use passquorum_domain::state::command::{Action, GrantStep, PromisedEmails};
use passquorum_domain::state::personal_data::{PersonRemoval, Removal};
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{CredentialId, KeyedHash};
use passquorum_domain::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};

/// Whether a user has a credential that can still prove who they are.
pub fn has_usable_credential(state: &RealmState, subject: KeyedHash) -> bool {
    state.usable_credentials(subject).next().is_some()
}

/// A credential as programs see it, without its secret.
#[derive(Serialize, Deserialize)]
pub struct CredentialJson {
    pub id: CredentialId,
    pub kind: CredentialKind,
    pub name: String,
    pub added: Timestamp,
    pub last_used: Option<Timestamp>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub codes_left: Option<usize>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_suspended: bool,
}

impl From<&CredentialSummary> for CredentialJson {
    fn from(
        &CredentialSummary { id, kind, ref name, added, last_used, codes, is_suspended, .. }: &CredentialSummary,
    ) -> Self {
        let codes_left = (kind == CredentialKind::RecoveryCodes).then_some(codes);
        Self { id, kind, name: name.clone(), added, last_used, codes_left, is_suspended }
    }
}

/// The credentials that a user has, or that were just removed.
#[derive(Serialize, Deserialize)]
pub struct UserMethods {
    /// The logon name, with the alias of the connection.
    pub user: String,
    pub credentials: Vec<CredentialJson>,
    /// The suspended methods that are not credentials, or those that were just removed or cleared.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub disputed_methods: Vec<String>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_open_objection: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recorded_contact: Option<ContactStatus>,
}

impl UserMethods {
    fn new(
        user: String,
        credentials: &[CredentialSummary],
        disputed: impl IntoIterator<Item = MethodId>,
    ) -> Self {
        Self {
            user,
            credentials: credentials.iter().map(CredentialJson::from).collect(),
            disputed_methods: disputed.into_iter().filter_map(method_name).collect(),
            has_open_objection: false,
            recorded_contact: None,
        }
    }
}

fn method_name(method: MethodId) -> Option<String> {
    Some(match method {
        MethodId::Credential(..) => return None,
        MethodId::Answers => "questions".into(),
        MethodId::PrivateAddress => "private-address".into(),
        MethodId::WorkAddress => "work-address".into(),
        MethodId::RecordedContact => "recorded-contact".into(),
        MethodId::DirectoryNumber => "directory-number".into(),
        MethodId::External(factor) => factor,
    })
}

/// The credentials to remove.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum CredentialSelection {
    One(CredentialId),
    /// This one, if an objection has suspended it.
    Suspended(CredentialId),
    /// No credential, but suspended answers and a suspended private address.
    SuspendedProfile,
    /// All credentials, and those parts of the profile.
    All,
}

struct UserCredentials {
    matches: DirectoryMatches,
    name: String,
    subject: KeyedHash,
    credentials: Vec<CredentialSummary>,
}

async fn find_user(
    ports: &Ports,
    config: &RealmConfig,
    name: &LoginName,
) -> Result<UserCredentials, AppError> {
    let missing = |reason: &'static str| Err(AppError::new(ErrorCode::NotFound).with_message(reason));
    let matches = match users::find(ports, config, name).await? {
        UserMatch::One(matches) => matches,
        UserMatch::NotFound if config.connections.is_empty() => {
            return missing("No domain is connected yet. Connect one on the Admin site.");
        }
        UserMatch::NotFound => {
            return missing(
                "No user has this name. Use the logon name, not the display name. For a deleted account, use passquorum user erase.",
            );
        }
        UserMatch::Ambiguous => {
            return missing("Several users have this name. Use DOMAIN\\name or the user principal name.");
        }
    };
    let record = &matches.first.record;
    let alias = config.connection(record.user.connection).map_or("", |connection| connection.alias.as_str());
    let name = format!("{alias}\\{}", record.account);
    let subject = users::subject(ports, matches.user())?;
    let credentials = credentials::list(ports, &*ports.current_state().await?, subject);
    Ok(UserCredentials { matches, name, subject, credentials })
}

pub async fn list(ports: &Ports, name: &LoginName) -> Result<UserMethods, AppError> {
    let UserCredentials { name, subject, credentials, .. } =
        find_user(ports, &*ports.current_config().await?, name).await?;
    let state = ports.consensus.local_state();
    Ok(UserMethods {
        has_open_objection: state.has_open_objection(subject, ports.now()),
        recorded_contact: ContactStatus::read(ports, &state, subject),
        ..UserMethods::new(name, &credentials, state.suspended_methods(subject))
    })
}

/// Removes credentials and returns them. Fails if the user does not have the one that is named.
pub async fn remove(
    ports: &Ports,
    actor: &Actor,
    name: &LoginName,
    selection: CredentialSelection,
) -> Result<UserMethods, AppError> {
    let config = ports.current_config().await?;
    let UserCredentials { matches, name, subject, mut credentials } = find_user(ports, &config, name).await?;
    credentials.retain(|credential| match selection {
        CredentialSelection::One(id) => credential.id == id,
        CredentialSelection::Suspended(id) => credential.id == id && credential.is_suspended,
        CredentialSelection::SuspendedProfile => false,
        CredentialSelection::All => true,
    });
    let includes_profile =
        matches!(selection, CredentialSelection::SuspendedProfile | CredentialSelection::All);
    if credentials.is_empty() && !includes_profile {
        let reason = "This user has no method with this id. List their methods again.";
        return Err(AppError::new(ErrorCode::NotFound).with_message(reason));
    }
    let policy = users::find_likely_policy(&config, &matches).await?;
    let owner = CredentialOwner { user: &matches.first.record.user, subject, policy, language: None };
    for credential in &credentials {
        credential_changes::remove_and_notify(
            ports,
            &ChangePermit::for_staff(actor)?,
            &owner,
            credential,
            &name,
        )
        .await?;
    }
    // Each credential has had its own email. This takes the rest.
    if selection == CredentialSelection::All {
        removal::remove_stored(ports, actor, PersonRemoval::new(subject, Removal::Methods), &name).await?;
    }
    let disputed = DisputedProfile::from_state(&ports.consensus.local_state(), subject);
    if includes_profile
        && !disputed.is_empty()
        && let Some(removal) =
            disputed.prepare_removal(ports, ChangePermit::for_staff(actor)?, owner.user.clone()).await?
    {
        let emails = disputed.compose_removal(ports, owner.user, subject).await;
        removal.await?;
        let note = format!("{name}: suspended methods removed");
        let event = AuditEvent::ProfileTaken(ProfileTask::Unregister);
        let record = Action::Record { event, subject: Some(subject) };
        notify::promise::commit(ports, actor, record, Some(ports.seal_detail(&note)?), emails).await?;
        disputed.end_suspension(ports, actor, subject).await;
        return Ok(UserMethods::new(name, &credentials, disputed.methods()));
    }
    Ok(UserMethods::new(name, &credentials, []))
}

/// Clears an objection, and returns the credentials that the user has. Fails if none is open.
pub async fn clear_objection(
    ports: &Ports,
    actor: &Actor,
    name: &LoginName,
) -> Result<UserMethods, AppError> {
    let config = ports.current_config().await?;
    let UserCredentials { matches, name, subject, .. } = find_user(ports, &config, name).await?;
    if *actor == Actor::Administrator(subject) {
        return Err(AppError::bad_input(
            "This is your own account. Ask another administrator, or use passquorum user clear-objection.",
        ));
    }
    let state = ports.consensus.local_state();
    let cleared = state.suspended_methods(subject);
    let mut emails = PromisedEmails::default();
    let policy = users::find_likely_policy(&config, &matches).await.ok().flatten();
    // An objection to a contact has locked nothing.
    if let Some(policy) =
        policy.or(config.policies.first()).filter(|_| state.has_open_objection(subject, ports.now()))
    {
        let (task, template) = ("Administrator: clear objection", EmailTemplate::LockLifted);
        let (record, user) = (&matches.first.record, state.party(subject));
        let variant = Some(EmailParameter::ObjectionCleared);
        emails = notify::compose_helpdesk_emails(ports, policy, record, &user, task, template, variant).await;
    }
    suspension::clear_objection(ports, actor, subject, &name, emails).await?;
    let credentials = credentials::list(ports, &*ports.current_state().await?, subject);
    Ok(UserMethods::new(name, &credentials, cleared))
}

/// A passcode that was just assigned.
#[derive(Serialize, Deserialize)]
pub struct UserPasscode {
    pub user: String,
    pub passcode: String,
    pub until: Timestamp,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_account_disabled: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub works_at_sign_in: bool,
    /// Whether it works only at the staff sign-in, after the password.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub needs_password: bool,
}

/// The lifetime of an administrator's passcode, or what is wrong with the hours.
pub fn passcode_lifetime(hours: Option<u64>) -> Result<Span, &'static str> {
    let lifetime = Span::hours(hours.unwrap_or(1));
    if (Span::hours(1)..=Passcode::MAX_LIFETIME).contains(&lifetime) {
        Ok(lifetime)
    } else {
        Err("give 1 to 168 hours")
    }
}

/// Assigns a passcode that works for staff too. Fails if the user could use it neither in a workflow nor at their sign-in.
pub async fn assign_passcode(
    ports: &Ports,
    actor: &Actor,
    name: &LoginName,
    lifetime: Span,
    ticket: Option<&str>,
) -> Result<UserPasscode, AppError> {
    issue_passcode(ports, actor, None, name, lifetime, ticket).await
}

/// The same on the Admin site. This passcode rests on its administrator.
pub async fn assign_passcode_as(
    ports: &Ports,
    staff: &StaffSession,
    name: &LoginName,
    lifetime: Span,
    ticket: Option<&str>,
) -> Result<UserPasscode, AppError> {
    let sponsor = grants::staff_sponsor(ports, &ports.consensus.local_state(), staff, None)?;
    issue_passcode(ports, &staff.actor(), Some(sponsor), name, lifetime, ticket).await
}

async fn issue_passcode(
    ports: &Ports,
    actor: &Actor,
    sponsor: Option<Sponsor>,
    name: &LoginName,
    lifetime: Span,
    ticket: Option<&str>,
) -> Result<UserPasscode, AppError> {
    let config = ports.current_config().await?;
    let UserCredentials { matches, name, subject, .. } = find_user(ports, &config, name).await?;
    if *actor == Actor::Administrator(subject) {
        return Err(AppError::bad_input(
            "This is your own account. Ask another administrator, or use passquorum user passcode.",
        ));
    }
    let assessment = standing::assess(&config, &matches).await?;
    let serving = assessment.serving_policy()?.map(|serving| (serving.policy, serving.matched));
    let record = &serving.map_or(&matches.first, |(_, matched)| matched).record;
    let can_enrol = !assessment.standing.second_factors(&config).is_empty();
    let is_excluded =
        assessment.decisions.iter().any(|decision| matches!(decision.scope, ScopeDecision::Protected(_)));
    let refusal = match serving {
        _ if assessment.standing.is_access_account() => {
            Some("This is a connection's service account, which no policy serves.")
        }
        _ if can_enrol => None,
        None if is_excluded => Some(
            "This is a protected account, and self-service excludes those. Set its password in the directory, or add one of its groups to that policy's exceptions (protected_groups).",
        ),
        None if assessment.standing.is_unknown() && assessment.skip_reason().is_some() => Some(
            "This user's policy is delegated to policy administrators, and cannot serve them while a group of administrators is missing. Run passquorum status to see which.",
        ),
        None if assessment.skip_reason().is_some() => Some(
            "Administrators, operators and protected accounts cannot register in a policy that is delegated to policy administrators. Let a policy that requires a strong method serve this user.",
        ),
        None => Some(
            "No policy serves this user. Add them to one that has the workflow I have a temporary access code.",
        ),
        Some((policy, _)) if !policy.accepts_passcodes() => Some(
            "No workflow of this user's policy accepts a temporary access code. Turn on I have a temporary access code there.",
        ),
        Some(_) => None,
    };
    if let Some(reason) = refusal {
        return Err(AppError::bad_input(reason));
    }
    let passcode =
        NewPasscode::generate(ports, PasscodeSource::Administrator, subject, PasscodeText::DEFAULT_LENGTH)?;
    let is_limited = assessment.standing.passcode_needs_password(&config);
    let lifetime = if is_limited { lifetime.min(StaffSignIn::PASSCODE_LIFETIME) } else { lifetime };
    let until = ports.now().plus(lifetime);
    let state = ports.consensus.local_state();

    let basis = Basis {
        sponsors: sponsor.into_iter().collect(),
        was_enabled: !record.status.is_closed(),
        ..state.new_basis(subject)
    };
    let grant = HelpdeskPasscode {
        subject,
        secret: passcode.secret,
        delay: None,
        lifetime,
        password: PasswordDate { set: record.password_set },
        is_approved: state.objection(subject, ports.now()).is_some(),
        email: None,
    };
    let action = GrantStep::Passcode(Box::new(grant)).into_action(basis);
    let needs_password = is_limited || serving.is_none_or(|(policy, _)| !policy.accepts_passcodes());
    let mut emails = PromisedEmails::default();
    if let Some(policy) = serving.map(|(policy, _)| policy).or(config.policies.first()) {
        let (task, template) = ("Administrator: assign passcode", EmailTemplate::PasscodeAssigned);
        let (user, variant) = (state.party(subject), needs_password.then_some(EmailParameter::NeedsPasscode));
        emails = notify::compose_helpdesk_emails(ports, policy, record, &user, task, template, variant).await;
    }
    let detail = Some(ports.seal_detail(&with_ticket(&name, ticket))?);
    notify::promise::commit(ports, actor, action, detail, emails).await?;
    Ok(UserPasscode {
        user: name,
        passcode: passcode.text.format_grouped().to_string(),
        until,
        is_account_disabled: record.status.disabled,
        works_at_sign_in: can_enrol,
        needs_password,
    })
}

/// Withdraws a passcode, and returns the credentials that the user has. Fails if they have no passcode.
pub async fn withdraw_passcode(
    ports: &Ports,
    actor: &Actor,
    name: &LoginName,
    ticket: Option<&str>,
) -> Result<UserMethods, AppError> {
    let UserCredentials { name, subject, credentials, .. } =
        find_user(ports, &*ports.current_config().await?, name).await?;
    if !passcodes::withdraw(ports, actor, subject, &with_ticket(&name, ticket)).await? {
        return Err(
            AppError::new(ErrorCode::NotFound).with_message("This user has no temporary access code.")
        );
    }
    Ok(UserMethods::new(name, &credentials, []))
}
