//! The proofs that a run gains outside the company network: a code to the recorded contact before a first registration, and a second
//! proof before a voucher's passcode is spent.

use super::{AddedProof, RunContext, RunProgress};
use crate::contacts::{self, Contact};
use crate::error::AppError;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::{
    Activity, AuthenticationMethod, AuthenticationMethods, CodeAddress, EmailCodeAuthentication,
    PasswordAuthentication,
};
use passquorum_domain::types::ids::{CredentialId, KeyedHash};
use passquorum_domain::types::time::Timestamp;

fn code_to(to: CodeAddress) -> EmailCodeAuthentication {
    EmailCodeAuthentication { to, ..EmailCodeAuthentication::default() }
}

/// Any one of these completes a voucher's passcode outside.
pub(crate) fn vouched_code_proofs(
    config: &RealmConfig,
    policy: &ManagementPolicy,
    now: Timestamp,
) -> AuthenticationMethods {
    let mut choice =
        config.any_one_method(policy, now).unwrap_or_else(|| AuthenticationMethods::any_of(Vec::new()));
    // A run that outlasts the last day of questions keeps the places of these.
    let addresses = [
        config.reaches_contacts(policy).then_some(CodeAddress::RecordedContact),
        config.takes_private_address(policy).then_some(CodeAddress::Private),
    ];
    let codes = addresses.into_iter().flatten().map(|to| AuthenticationMethod::MailCode(code_to(to)));
    choice.offered.splice(..0, codes.chain([AuthenticationMethod::Password(PasswordAuthentication {})]));
    choice.offered.truncate(AuthenticationMethods::MAX_METHODS);
    choice
}

impl AddedProof {
    pub(super) fn to_activity(
        self,
        config: &RealmConfig,
        policy: &ManagementPolicy,
        now: Timestamp,
    ) -> Activity {
        match self {
            Self::Contact => Activity::AuthenticateWithMailCode(code_to(CodeAddress::RecordedContact)),
            Self::BeforeCode(_) | Self::BeforeSpentCode => {
                Activity::AuthenticationMethods(vouched_code_proofs(config, policy, now))
            }
        }
    }
}

impl RunProgress {
    pub(crate) fn held_code(&self) -> Option<KeyedHash> {
        if let Some((_, AddedProof::BeforeCode(secret))) = self.added_proof { Some(secret) } else { None }
    }
}

impl RunContext<'_> {
    /// A visitor without a proof learns nothing of it.
    pub(crate) async fn serving_contact(&self) -> Result<Option<(CredentialId, Contact)>, AppError> {
        let Some(user) = self.user().filter(|_| !self.is_anonymous() || self.is_choosing_methods()) else {
            return Ok(None);
        };
        Box::pin(contacts::find_serving(&self.app.ports, self.config(), self.policy()?, user)).await
    }

    /// The first method of a choice asks what remains before the run records it.
    fn is_choosing_methods(&self) -> bool {
        let Some(Activity::AuthenticationMethods(choice)) = self.activity() else { return false };
        let selected =
            self.progress.activity_state.method.and_then(|index| choice.offered.get(usize::from(index)));
        !selected.is_some_and(crate::methods::choice::is_contact)
    }

    /// Whether the run has passed its code to the contact, and that still serves.
    pub(super) fn has_passed_contact(&self) -> bool {
        let ports = &self.app.ports;
        matches!(self.progress.added_proof, Some((index, AddedProof::Contact)) if index < self.progress.position)
            && ports.consensus.local_state().serving_contact(self.subject(), ports.now()).is_some()
    }
}
