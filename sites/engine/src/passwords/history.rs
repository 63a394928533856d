//! What follows once the directory has taken a new password: the realm remembers it, and records what a policy in shadow
//! mode would have said. A failure here is logged, since the password is set all the same.

use super::UserRules;
use crate::app::App;
use crate::error::AppError;
use crate::locale::Message;
use crate::ports::Ports;
use crate::users;
use passquorum_domain::authentication::password_record::{LongPassword, stretched};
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
    newest: Vec<KeyedHash>,
    keep: u32,
    /// The greatest length of a rule on age that the password reaches.
    reached: Option<u32>,
    /// The policy in shadow mode that would refuse it, with the note for the audit.
    shadow: Option<(PolicyId, String)>,
    /// The refusal by the rule on history.
    pub(super) reuse: Option<Message>,
}

impl AcceptedPassword {
    pub(super) async fn of(
        app: &App,
        rules: &UserRules,
        record: Option<&UserRecord>,
        new: &Password,
        present: Option<&Password>,
    ) -> Result<Self, AppError> {
        let Some(record) = record else { return Ok(Self::default()) };
        let subject = users::subject(&app.ports, &record.user)?;
        let keep = rules.policies().map(PasswordPolicy::remembered).max().unwrap_or_default();
        let mut newest = Vec::new();
        for password in std::iter::once(new).chain(present).filter(|_| keep > 0) {
            let password = password.clone();
            let slow = app.hasher.run(move || stretched(&password, subject)).await?;
            let slow = slow.ok_or_else(|| AppError::internal("a password could not be hashed (Argon2id)"))?;
            newest.push(app.ports.vault.keyed_hash(KeyPurpose::EarlierPassword, &*slow)?);
        }
        let lengths = rules.policies().filter_map(PasswordPolicy::age).flat_map(|age| &age.by_length);
        let reached = lengths
            .map(|step| step.length)
            .filter(|length| *length as usize <= new.expose().chars().count())
            .max();
        Ok(Self { user: Some((record.user.clone(), subject)), newest, keep, reached, ..Self::default() })
    }

    /// How many passwords ago the user had the new one.
    pub(super) async fn used_before(&self, ports: &Ports) -> Result<Option<u32>, AppError> {
        let Some(((_, subject), new)) = self.user.as_ref().zip(self.newest.first()) else { return Ok(None) };
        Ok(ports.current().await?.password_record(*subject).and_then(|record| record.used_before(*new)))
    }

    pub(super) fn would_break(&mut self, policy: &PasswordPolicy, rules: &[&str]) {
        self.shadow =
            (!rules.is_empty()).then(|| (policy.id, format!("{}: {}", policy.name, rules.join(", "))));
    }

    /// Why [`Self::set_by`] will refuse the password. Show it only after that.
    pub fn reuse(&self) -> Option<Message> {
        self.reuse.clone()
    }

    /// Awaits the call that sets the password, and takes note of it if the directory has taken it.
    ///
    /// The rule on history applies here, under the ticket, as the domain's own does. Any earlier, a form that is refused for another
    /// reason would test guesses at the user's password.
    pub async fn set_by(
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
        if let Err(failure) = self.commit(ports, directory).await {
            tracing::warn!(%failure, "a password was set, but its password policy could not take note of it");
        }
        Ok(())
    }

    async fn commit(self, ports: &Ports, directory: &dyn Directory) -> Result<(), AppError> {
        let Self { user: Some((user, subject)), newest, keep, reached, shadow, .. } = self else {
            return Ok(());
        };
        if keep > 0 || reached.is_some() {
            let set = match reached {
                Some(_) => directory.read(&user).await.ok().and_then(|record| record.password_set),
                None => None,
            };
            let long = set.zip(reached).map(|(set, at_least)| LongPassword { set, at_least });
            ports.commit(Actor::Realm, Action::RememberPasswords { subject, newest, keep, long }).await?;
        }
        if let Some((policy, note)) = shadow {
            ports
                .record(Actor::Realm, AuditEvent::PasswordWouldBeRefused(policy), Some(subject), &note)
                .await?;
        }
        Ok(())
    }
}
