//! Asks the guard what the user of a run may change, and removes their credentials.

use super::RunContext;
use crate::error::AppError;
use crate::methods::credential_emails::CredentialOwner;
use crate::methods::credentials::CredentialSummary;
use crate::methods::factor_status::FactorStatus;
use crate::methods::guard::{self, ChangePermit, GuardDecision, RunProofs};
use crate::methods::{IdentityClaim, credential_changes};
use passquorum_domain::policy::workflow::{Activity, Factor};
use passquorum_domain::state::RealmState;

impl RunContext<'_> {
    pub(crate) async fn factor_status(&self, state: &RealmState) -> Result<FactorStatus, AppError> {
        let owner = self.identity_claim(&"").owner();
        FactorStatus::read(owner, state, &self.config().general.factors, self.policy()?, &[]).await
    }

    /// Whether the user may change their methods now, or what they have to show first.
    pub(crate) async fn authorize_method_change(&self) -> Result<GuardDecision, AppError> {
        self.check_guard(self.has_passcode(), true).await
    }

    /// The factors of which the user has to show one before they change their password here. It takes what a change of methods takes,
    /// except that the password alone is never enough.
    pub(crate) async fn factors_for_change(&self) -> Result<Option<Vec<Factor>>, AppError> {
        if !self.policy()?.safeguards.change_needs_method(self.location) {
            return Ok(None);
        }
        Ok(match self.check_guard(self.has_passcode(), false).await? {
            GuardDecision::Granted(_) => None,
            GuardDecision::NeedsConfirmation(factors) => Some(factors),
        })
    }

    /// The same for the step that has just accepted a passcode.
    pub(crate) async fn authorize_by_passcode(&self) -> Result<GuardDecision, AppError> {
        self.check_guard(matches!(self.activity(), Some(Activity::AuthenticateWithPasscode(_))), false).await
    }

    async fn check_guard(
        &self,
        has_passcode: bool,
        accepts_password: bool,
    ) -> Result<GuardDecision, AppError> {
        let run = self.progress.session_id(&self.app.ports)?;
        let strength = self.progress.strength();
        let claim =
            IdentityClaim { is_unverified: self.is_anonymous() && !has_passcode, ..self.identity_claim(&"") };
        guard::check(
            &claim,
            self.policy()?,
            self.standing().await?,
            RunProofs {
                run,
                strength,
                methods: self.methods(),
                has_registered: self.progress.has_registered,
                has_passcode,
                may_register_first: accepts_password && self.may_register_first()?,
                has_password_inside: accepts_password && self.has_password_inside(),
            },
        )
        .await
    }

    pub(crate) async fn remove_credential(
        &self,
        permit: &ChangePermit,
        credential: &CredentialSummary,
    ) -> Result<(), AppError> {
        let (policy, language) = (self.policy().ok(), self.progress.language.as_ref());
        let owner = CredentialOwner { user: self.require_user()?, subject: self.subject(), policy, language };
        credential_changes::remove_and_notify(&self.app.ports, permit, &owner, credential, &self.audit_note())
            .await
            .map(drop)
    }
}
