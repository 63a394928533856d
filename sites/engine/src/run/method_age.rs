//! Whether the methods that a manager or deputy has passed are old enough that a thief of their password has not just set them up.

use super::RunContext;
use crate::error::AppError;
use crate::methods::method_id;
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::approval::Approval;
use passquorum_domain::types::time::{Span, Timestamp};

impl RunContext<'_> {
    /// Whether one of them is strong, and none is new.
    pub(crate) async fn has_established_methods(&self, state: &RealmState) -> Result<bool, AppError> {
        for method in &self.progress.methods {
            if !self.is_established(state, method).await? {
                return Ok(false);
            }
        }
        Ok(self.progress.methods.iter().any(MethodId::is_factor))
    }

    async fn is_established(&self, state: &RealmState, method: &MethodId) -> Result<bool, AppError> {
        let (subject, added_by) = (self.subject(), self.app.ports.now().minus(Approval::MIN_METHOD_AGE));
        if let Some(credential) =
            state.credentials(subject).find(|credential| MethodId::from(*credential) == *method)
        {
            return Ok(credential.added <= added_by);
        }
        Ok(match method {
            MethodId::Credential(..) => false,
            MethodId::DirectoryNumber => {
                !method_id::may_write_number(self.identity_claim(&"").owner(), self.config()).await?
            }
            // The realm cannot know its age, and gives out none.
            MethodId::External(factor) => match factor.parse() {
                Ok(Factor::Identity(name)) => self
                    .config()
                    .general
                    .factors
                    .issuer(&name)
                    .is_some_and(|issuer| !issuer.lacks_assurance()),
                _ => true,
            },
            MethodId::Answers | MethodId::PrivateAddress => {
                let since = added_by.plus(Span(1))..=Timestamp(u64::MAX);
                state.profile_written_in(subject, &since).all(|written| written != *method)
            }
            MethodId::WorkAddress | MethodId::RecordedContact => true,
        })
    }
}
