//! Links with which new employees choose their first password: which accounts may get one, and its use. [`sending`] sends it.
//!
//! Invariants: the account is checked when a link is sent, when it is opened and before each try of a password; only the new password uses
//! the link up; no one but the recipient sees it, and the log has only its keyed hash and the sealed email.

pub mod sending;

use crate::attempt::limits;
use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::methods::grants;
use crate::ports::Ports;
use crate::profiles::profile_store::{self, StoredProfile};
use crate::users::{self, standing};
use crate::visitor::origin::VisitorOrigin;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use passquorum_domain::authentication::grant::GrantKind;
use passquorum_domain::authentication::passcode::Passcode;
use passquorum_domain::authentication::revocation::PasswordDate;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{ObjectGuid, UserRecord, UserRef};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::ports::VaultError;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent, Site};
use passquorum_domain::state::command::Action;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{KeyedHash, RequestId};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::{Span, Timestamp};
use zeroize::Zeroizing;

/// Where a link leads.
pub const LINK_PATH: &str = "/self-service/first-password";
/// The parameter of the link, and the field of the form that begins the run.
pub const CODE_FIELD: &str = "code";

/// The code in a link: the account, and 128 bits that nobody can guess.
struct LinkCode(ObjectGuid, Zeroizing<[u8; 16]>);

impl LinkCode {
    fn parse(text: &str) -> Option<Self> {
        let bytes = Zeroizing::new(URL_SAFE_NO_PAD.decode(text.trim()).ok()?);
        let (guid, secret) = bytes.split_first_chunk()?;
        Some(Self(ObjectGuid(*guid), Zeroizing::new(secret.try_into().ok()?)))
    }

    fn encode(&self) -> Zeroizing<String> {
        Zeroizing::new(URL_SAFE_NO_PAD.encode(Zeroizing::new([self.0.0, *self.1].concat())))
    }

    fn hash(&self, ports: &Ports) -> Result<KeyedHash, VaultError> {
        let data = Zeroizing::new([b"link for a first password ", self.encode().as_bytes()].concat());
        ports.vault.keyed_hash(KeyPurpose::Passcode, &data)
    }
}

/// An account that may get or use a link.
pub struct NewAccount<'s> {
    pub(crate) policy: &'s ManagementPolicy,
    pub(crate) record: UserRecord,
    pub(crate) subject: KeyedHash,
    /// When it is no longer new.
    pub(crate) new_until: Timestamp,
}

impl<'s> NewAccount<'s> {
    /// The account, or why it may not.
    pub async fn check(
        ports: &Ports,
        state: &'s RealmState,
        user: &UserRef,
    ) -> Result<Result<Self, MessageKey>, AppError> {
        let config: &RealmConfig = state.config().ok_or(Rejection::NoRealm)?;
        let Some(matches) = users::find_by_ref(ports, config, user).await? else {
            return Ok(Err(MessageKey("not-there")));
        };
        let assessment = standing::assess(config, &matches).await?;
        if assessment.standing.is_unknown() {
            return Ok(Err(MessageKey("standing-unknown")));
        }
        if assessment.standing.is_privileged() {
            return Ok(Err(MessageKey("link-not-for-privileged")));
        }
        let serving = assessment.serving_policy()?.map(|serving| (serving.policy, serving.matched));
        let Some((policy, matched)) = serving.filter(|(policy, _)| policy.first_password.enabled) else {
            return Ok(Err(MessageKey("link-not-in-policy")));
        };
        users::closed_account::check_readable(ports, &matched.record)?;
        let directory = &matched.directory;
        let user = &matched.record.user;
        if config.connection(user.connection).is_some_and(|connection| !connection.kind().is_windows_domain())
        {
            return Ok(Err(MessageKey("link-needs-active-directory")));
        }
        if !policy.safeguards.allows_password(matched.record.status) {
            return Ok(Err(MessageKey("smart-card-only")));
        }
        let usage = directory.account_use(user).await?;
        if usage.has_logged_on {
            return Ok(Err(MessageKey("link-has-logged-on")));
        }
        let age = Span::days(policy.first_password.max_account_days.into());
        let Some(new_until) =
            usage.created.map(|created| created.plus(age)).filter(|until| ports.now() < *until)
        else {
            return Ok(Err(MessageKey("link-account-too-old")));
        };
        let subject = users::subject(ports, user)?;
        let stored = profile_store::read(ports, &**directory, user).await?;
        if state.credentials(subject).next().is_some()
            || matches!(stored, StoredProfile::Profile(_) | StoredProfile::Rewritten(_))
        {
            return Ok(Err(MessageKey("link-has-methods")));
        }
        if state.ever_had_factor(subject) {
            return Ok(Err(MessageKey("link-had-methods")));
        }
        Ok(Ok(Self { policy, record: (*matched.record).clone(), subject, new_until }))
    }

    fn password_date(&self) -> PasswordDate {
        PasswordDate { set: self.record.password_set }
    }
}

/// Checks the code of a link, and returns its account and its hash. This does not use it up.
pub(crate) async fn verify_link<'s>(
    ports: &Ports,
    state: &'s RealmState,
    origin: VisitorOrigin,
    code: &str,
) -> Result<(NewAccount<'s>, KeyedHash), AppError> {
    let source = limits::count_source(ports, origin).await?;
    let note = format!("link for a first password from {origin}");
    let now = ports.now();
    let Some(code) = LinkCode::parse(code) else {
        return Err(AppError::bad_input(MessageKey("link-not-whole")));
    };
    let secret = code.hash(ports)?;
    // The code does not name the directory.
    let mut found = None;
    for connection in state.config().ok_or(Rejection::NoRealm)?.user_connections() {
        let user = UserRef { connection: connection.id, guid: code.0, dc: String::new() };
        let subject = users::subject(ports, &user)?;
        if let Some(passcode) = state.passcode(subject, now)
            && let Some(terms) = passcode.link
            && passcode.matches(&secret, now.max(terms.from))
        {
            found = Some((subject, passcode, terms));
        }
    }
    let Some((subject, passcode, terms)) = found else {
        return Err(record_refusal(ports, None, &format!("{note}: unknown, used or expired")).await);
    };
    source.refund(ports).await;
    if now < terms.from {
        let message = MessageKey("link-not-yet").with("from", terms.from);
        return Err(AppError::new(ErrorCode::Forbidden).with_message(message));
    }
    let user = UserRef { connection: terms.connection, guid: code.0, dc: String::new() };
    Ok((recheck_account(ports, state, &user, subject, passcode, &note).await?, secret))
}

/// Uses a link up, right before its password is set. `request` is the same throughout a run, so the user can try another password.
pub(crate) async fn consume_link(
    ports: &Ports,
    user: &UserRef,
    subject: KeyedHash,
    secret: KeyedHash,
    request: RequestId,
    note: &str,
) -> Result<(), AppError> {
    let state = ports.current_state().await?;
    if matches!(state.stored_outcome(request), Some(Ok(_))) {
        // The link is used up, so the run's basis watches the password.
        return match NewAccount::check(ports, &state, user).await? {
            Ok(_) => Ok(()),
            Err(reason) => Err(record_refusal(
                ports,
                Some(subject),
                &format!("{note}: {}", Texts::english().text(reason.0)),
            )
            .await),
        };
    }
    let passcode =
        state.passcode(subject, ports.now()).filter(|passcode| passcode.matches(&secret, ports.now()));
    recheck_account(ports, &state, user, subject, passcode.ok_or_else(invalid_link_error)?, note).await?;
    let action = Action::SpendPasscode { subject, secret };
    let detail = Some(ports.seal_detail(note)?);
    match ports.commit_with_id(request, Actor::User(subject), action, detail).await {
        Err(error) if error.code == ErrorCode::TokenInvalid => Err(invalid_link_error()),
        other => other.map(drop),
    }
}

async fn recheck_account<'s>(
    ports: &Ports,
    state: &'s RealmState,
    user: &UserRef,
    subject: KeyedHash,
    link: &Passcode,
    note: &str,
) -> Result<NewAccount<'s>, AppError> {
    let reason = match NewAccount::check(ports, state, user).await? {
        Ok(account) if account.subject != subject => "The link is for another directory.".to_owned(),
        Ok(account) if link.is_valid_for(account.password_date()) => {
            if grants::stored_grant_holds(ports, state, GrantKind::Link, &account.record).await? {
                return Ok(account);
            }
            "The account, or somebody who vouched for the link, is no longer trusted.".to_owned()
        }
        Ok(_) => "The password was set after the link was sent.".to_owned(),
        // The link works again once the group is back, so its holder must not read that it is void.
        Err(reason @ MessageKey("standing-unknown")) => {
            let note = format!("{note}: {}", Texts::english().text(reason.0));
            return Err(record_refusal(ports, Some(subject), &note).await.with_message(reason));
        }
        Err(reason) => Texts::english().text(reason.0),
    };
    Err(record_refusal(ports, Some(subject), &format!("{note}: {reason}")).await)
}

/// Only the audit has the reason.
async fn record_refusal(ports: &Ports, subject: Option<KeyedHash>, note: &str) -> AppError {
    let recorded =
        ports.record_audit(Actor::Anonymous, AuditEvent::NotServed(Site::SelfService), subject, note).await;
    recorded.err().unwrap_or_else(invalid_link_error)
}

fn invalid_link_error() -> AppError {
    AppError::new(ErrorCode::Forbidden).with_message(MessageKey("link-void"))
}
