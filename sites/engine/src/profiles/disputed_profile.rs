//! The answers and private address that an objection has suspended, and their removal.

use super::profile_store::{self, StoredProfile};
use super::stored_answers;
use crate::error::AppError;
use crate::locale::MessageKey;
use crate::methods::guard::ChangePermit;
use crate::methods::{credential_emails, suspension};
use crate::ports::Ports;
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::directory::UserRef;
use passquorum_domain::policy::profile::RequirementsDigest;
use passquorum_domain::policy::qa::QaProfile;
use passquorum_domain::ports::DirectoryError;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::PromisedEmails;
use passquorum_domain::types::ids::KeyedHash;

#[derive(Clone, Copy, Default)]
pub struct DisputedProfile {
    pub has_answers: bool,
    pub has_address: bool,
}

impl DisputedProfile {
    pub(crate) fn from_state(state: &RealmState, subject: KeyedHash) -> Self {
        Self {
            has_answers: state.is_suspended(subject, &MethodId::Answers),
            has_address: state.is_suspended(subject, &MethodId::PrivateAddress)
                && state.private_address(subject).is_none(),
        }
    }

    #[must_use]
    pub fn is_empty(self) -> bool {
        !self.has_answers && !self.has_address
    }

    pub(crate) fn methods(self) -> impl Iterator<Item = MethodId> {
        self.has_answers
            .then_some(MethodId::Answers)
            .into_iter()
            .chain(self.has_address.then_some(MethodId::PrivateAddress))
    }

    /// The write that removes these parts, not started yet. None if the user has no readable profile.
    pub(crate) async fn prepare_removal(
        self,
        ports: &Ports,
        permit: ChangePermit,
        user: UserRef,
    ) -> Result<Option<impl Future<Output = Result<(), DirectoryError>> + use<>>, AppError> {
        let directory = ports.directories.open(user.connection).await?;
        let stored = directory.read_profile(&user).await?;
        let StoredProfile::Profile(mut registered) = profile_store::open(ports, &user, &stored) else {
            return Ok(None);
        };
        if self.has_answers {
            registered.profile.entries.clear();
            registered.requirements = RequirementsDigest::NONE;
        }
        if self.has_address {
            registered.profile.private_address = None;
            registered.profile.is_address_guarded = false;
        }
        registered.profile = stored_answers::reseal(&*ports.vault, user.guid, registered.profile)?;
        let next = if registered.profile == QaProfile::default() {
            None
        } else {
            Some(profile_store::seal_for(ports, &user, registered, &stored)?)
        };
        Ok(Some(
            async move { profile_store::write(&permit, &*directory, &user, &stored, next.as_ref()).await },
        ))
    }

    /// The emails that say that an administrator has removed these parts. Errors are only logged.
    pub(crate) async fn compose_removal(
        self,
        ports: &Ports,
        user: &UserRef,
        subject: KeyedHash,
    ) -> PromisedEmails {
        let mut emails = Vec::new();
        for (is_removed, method) in [
            (self.has_answers, MessageKey("methods-questions")),
            (self.has_address, MessageKey("private-address")),
        ] {
            if is_removed {
                match credential_emails::compose_removed(ports, user, method, ports.now()).await {
                    Ok(email) => emails.extend(email),
                    Err(error) => {
                        tracing::warn!(failure = %error, "cannot email a user about a removed method")
                    }
                }
            }
        }
        PromisedEmails { subject: Some(subject), emails }
    }

    /// Follows the removal.
    pub(crate) async fn end_suspension(self, ports: &Ports, actor: &Actor, subject: KeyedHash) {
        for method in self.methods() {
            suspension::release(ports, actor, subject, method).await;
        }
    }
}
