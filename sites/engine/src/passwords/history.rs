//! What follows once the directory has taken a new password: the realm remembers it, and records what a policy in shadow
//! mode would have said. A failure here is logged, since the password is set all the same.
//!
//! The hash parameters are fixed: a new password is hashed once and compared with all earlier ones, so a change would lose every history.

use super::UserRules;
use crate::app::App;
use crate::error::AppError;
use crate::locale::Message;
use crate::ports::Ports;
use crate::users;
use passquorum_domain::authentication::password_record::{LongPassword, stretch_password};
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::{UserRecord, UserRef};
use passquorum_domain::policy::password_policy::PasswordPolicy;
use passquorum_domain::ports::{Directory, DirectoryError, DirectoryErrorKind, RetrySafety};
use passquorum_domain::state::audit::{Actor, AuditEvent};
use passquorum_domain::state::command::Action;
use passquorum_domain::types::ids::{KeyedHash, PolicyId};
use passquorum_domain::types::sealed::KeyPurpose;

/// A password that meets the rules, except perhaps the one on history. It holds no password.
#[derive(Default)]
pub struct AcceptedPassword {
    user: Option<(UserRef, KeyedHash)>,
    /// The keyed hashes of the new password and the present one, if a rule needs them.
    recent_hashes: Vec<KeyedHash>,
    history_len: u32,
    /// The greatest length of a rule on age that the password reaches.
    length_tier: Option<u32>,
    /// The policy in shadow mode that would refuse it, with the note for the audit.
    shadow: Option<(PolicyId, String)>,
    /// The refusal by the rule on history.
    pub(super) reuse: Option<Message>,
}

impl AcceptedPassword {
    pub(super) async fn new(
        app: &App,
        rules: &UserRules,
        record: Option<&UserRecord>,
        new_password: &Password,
        current_password: Option<&Password>,
    ) -> Result<Self, AppError> {
        let Some(record) = record else { return Ok(Self::default()) };
        let subject = users::subject(&app.ports, &record.user)?;
        let history_len = rules.history_len();
        let mut recent_hashes = Vec::new();
        for password in std::iter::once(new_password).chain(current_password).filter(|_| history_len > 0) {
            let password = password.clone();
            let slow_hash = app.hasher.run(move || stretch_password(&password, subject)).await?;
            let slow_hash =
                slow_hash.ok_or_else(|| AppError::internal("a password could not be hashed (Argon2id)"))?;
            recent_hashes.push(app.ports.vault.keyed_hash(KeyPurpose::EarlierPassword, &*slow_hash)?);
        }
        let lengths = rules.policies().filter_map(PasswordPolicy::age_rule).flat_map(|age| &age.by_length);
        let length_tier = lengths
            .map(|step| step.length)
            .filter(|length| *length as usize <= new_password.expose().chars().count())
            .max();
        Ok(Self {
            user: Some((record.user.clone(), subject)),
            recent_hashes,
            history_len,
            length_tier,
            ..Self::default()
        })
    }

    /// How many passwords ago the user had the new one.
    pub(super) async fn history_position(&self, ports: &Ports) -> Result<Option<u32>, AppError> {
        let Some(((_, subject), new_hash)) = self.user.as_ref().zip(self.recent_hashes.first()) else {
            return Ok(None);
        };
        Ok(ports
            .confirmed_state()
            .await?
            .password_record(*subject)
            .and_then(|record| record.history_position(*new_hash)))
    }

    pub(super) fn note_shadow_violations(&mut self, policy: &PasswordPolicy, rules: &[&str]) {
        self.shadow =
            (!rules.is_empty()).then(|| (policy.id, format!("{}: {}", policy.name, rules.join(", "))));
    }

    /// Why [`Self::set_with`] will refuse the password. Show it only after that.
    pub fn reuse_refusal(&self) -> Option<Message> {
        self.reuse.clone()
    }

    /// Awaits the call that sets the password, and takes note of it if the directory has taken it.
    ///
    /// The rule on history applies here, under the ticket, as the domain's own does. Any earlier, a form that is refused for another
    /// reason would test guesses at the user's password.
    pub async fn set_with(
        self,
        call: impl Future<Output = Result<(), DirectoryError>>,
        ports: &Ports,
        directory: &dyn Directory,
    ) -> Result<(), DirectoryError> {
        if self.reuse.is_some() {
            let dc = self.user.map(|(user, _)| user.dc).unwrap_or_default();
            let reason = DirectoryErrorKind::PasswordPolicy;
            let retry = RetrySafety::Pointless;
            return Err(DirectoryError {
                dc,
                operation: "check password history",
                reason,
                ad_code: None,
                retry,
            });
        }
        call.await?;
        if let Err(error) = self.commit(ports, directory).await {
            tracing::warn!(failure = %error, "a password was set, but its password policy could not take note of it");
        }
        Ok(())
    }

    async fn commit(self, ports: &Ports, directory: &dyn Directory) -> Result<(), AppError> {
        let Self { user: Some((user, subject)), recent_hashes, history_len, length_tier, shadow, .. } = self
        else {
            return Ok(());
        };
        if history_len > 0 || length_tier.is_some() {
            let set = match length_tier {
                Some(_) => directory.read_user(&user).await.ok().and_then(|record| record.password_set),
                None => None,
            };
            let long = set.zip(length_tier).map(|(set, at_least)| LongPassword { set, at_least });
            let remember =
                Action::RememberPasswords { subject, newest: recent_hashes, keep: history_len, long };
            ports.defer(ports.step(Actor::Realm, remember)).await?;
        }
        if let Some((policy, note)) = shadow {
            ports
                .record_audit(Actor::Realm, AuditEvent::PasswordWouldBeRefused(policy), Some(subject), &note)
                .await?;
        }
        Ok(())
    }
}
