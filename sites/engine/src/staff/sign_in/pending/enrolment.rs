//! A member of staff registers a factor during their sign-in. It then counts as their second factor.
//!
//! Invariant: registration follows a first proof, and an administrator's passcode, the set-up in the same browser or the upgrade's
//! allowance. A sign-in registers one factor, and recovery codes for a user who has no usable ones.

use super::{FactorOutcome, FactorPage, PendingSignIn, SignInContext, expired_error};
use crate::audit::note::AuditNote;
use crate::error::AppError;
use crate::methods::guard::ChangePermit;
use crate::methods::staff_passcode::StaffPasscode;
use crate::methods::{self, MethodDialogue, MethodOutcome, credential_kind, credentials};
use crate::notify::alerts;
use crate::ports::Ports;
use crate::staff::sign_in::session_check::find_member;
use crate::users;
use crate::visitor::FormData;
use crate::visitor::session::{BrowserId, SealedCookie, StaffSession};
use crate::visitor::step_form::StepForm;
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::authentication::email_code::SealedEmail;
use passquorum_domain::authentication::grant::{GrantKind, Party};
use passquorum_domain::authentication::revocation::RevocationMark;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::types::ids::{ExchangeId, KeyedHash};
use passquorum_domain::types::time::Span;
use serde::{Deserialize, Serialize};

/// Long enough to install an app.
const SETUP_ENROLMENT_TTL: Span = Span::hours(1);
const REGISTRABLE_FACTORS: [Factor; 2] = [Factor::App, Factor::Passkey];

#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum EnrolmentStep {
    Passcode,
    Registration,
    /// A registration that the upgrade's allowance permits. Each request checks that again.
    ByAllowance,
}

impl PendingSignIn {
    fn is_registering(&self) -> bool {
        matches!(self.enrolment, Some(EnrolmentStep::Registration | EnrolmentStep::ByAllowance))
    }
}

#[derive(Serialize, Deserialize)]
struct FirstAdministrator {
    subject: KeyedHash,
    #[serde(default)]
    mark: RevocationMark,
}

/// The value of the set-up's cookie once it has ended. With it this user registers their first factor without a passcode.
/// It ends like a session.
pub fn seal_first_admin_cookie(
    ports: &Ports,
    browser: BrowserId,
    subject: KeyedHash,
) -> Result<String, AppError> {
    SealedCookie::Setup.seal(
        ports,
        browser,
        ports.now().plus(SETUP_ENROLMENT_TTL),
        &FirstAdministrator { subject, mark: ports.consensus.local_state().party(subject).mark },
    )
}

impl SignInContext<'_> {
    /// The accepted factors that the user could register here. An app comes first, since it works at any address of the site.
    pub(super) fn registrable_factors(&self, config: &RealmConfig, pending: &PendingSignIn) -> Vec<Factor> {
        let accepted = pending.accepted_factors(config);
        let may_enrol = pending.first.is_some();
        REGISTRABLE_FACTORS.into_iter().filter(|factor| may_enrol && accepted.contains(factor)).collect()
    }

    /// Begins the enrolment, if there is anything to register. `setup_cookie` is the browser's cookie of the set-up.
    pub(super) fn begin_enrolment(
        &self,
        config: &RealmConfig,
        pending: &mut PendingSignIn,
        setup_cookie: Option<&str>,
    ) -> bool {
        let Some(factor) = self.registrable_factors(config, pending).into_iter().next() else { return false };
        let first: Option<FirstAdministrator> = setup_cookie
            .and_then(|cookie| SealedCookie::Setup.open(&self.app.ports, self.visitor.browser(), cookie));
        let state = self.app.ports.consensus.local_state();
        let is_first = first.is_some_and(|FirstAdministrator { subject, mark }| {
            subject == pending.subject
                && state.basis_holds(GrantKind::Session, &Party { mark, ..state.party(subject) }.into())
        });
        let may_register = is_first || pending.has_used_passcode;
        pending.enrolment =
            Some(if may_register { EnrolmentStep::Registration } else { EnrolmentStep::Passcode });
        (pending.factor, pending.position) =
            (Some(factor), pending.position.advance(&MethodOutcome::Next(None)));
        true
    }

    /// Whether the user may register without a passcode, since none of their roles needed a second factor before the upgrade.
    pub(super) async fn has_allowance(
        &self,
        config: &RealmConfig,
        pending: &PendingSignIn,
    ) -> Result<bool, AppError> {
        let ports = &self.app.ports;
        let state = ports.current_state().await?;
        let (Some(allowance), Some(user)) = (state.staff_allowance(ports.now()), &pending.user) else {
            return Ok(false);
        };
        if pending.is_password_doubted
            || state.ever_had_factor(pending.subject)
            || state.has_open_objection(pending.subject, ports.now())
            || self.visitor.location(ports, config) == Location::Outside
        {
            return Ok(false);
        }
        let mut earlier = config.clone();
        earlier.general.factors.staff.second_factor_roles.retain(|role| !allowance.roles.contains(role));
        let Some(matches) = users::find_by_ref(ports, config, user).await? else { return Ok(false) };
        Ok(users::standing::assess(&earlier, &matches).await?.standing.second_factors(&earlier).is_empty())
    }

    async fn compose_allowance_alerts(&self, pending: &PendingSignIn) -> Vec<SealedEmail> {
        let note = AuditNote::sign_in(&pending.name, self.visitor.origin());
        let text = format!(
            "{} has registered a first second factor with the password alone, as the upgrade allows for 30 days. If it was not them, remove the method and replace the password.",
            pending.name
        );
        alerts::prepare(&self.app.ports, alerts::Author::Named(&note), &text, "").await.emails
    }

    fn enrolment_dialogue<'c>(
        &self,
        config: &'c RealmConfig,
        pending: &PendingSignIn,
        alerts: Vec<SealedEmail>,
    ) -> Result<Box<dyn MethodDialogue + 'c>, AppError> {
        let factor = pending.factor(config)?;
        let settings = &config.general.factors;
        if !pending.is_registering() {
            return Ok(Box::new(StaffPasscode));
        }
        let kind = credential_kind(&factor, settings)
            .filter(|_| self.registrable_factors(config, pending).contains(&factor));
        self.registration_dialogue(config, pending, kind.ok_or_else(expired_error)?, alerts)
    }

    fn registration_dialogue<'c>(
        &self,
        config: &'c RealmConfig,
        pending: &PendingSignIn,
        kind: CredentialKind,
        alerts: Vec<SealedEmail>,
    ) -> Result<Box<dyn MethodDialogue + 'c>, AppError> {
        let permit = ChangePermit::for_enrolment(pending.subject, pending.run_id(&self.app.ports)?, alerts);
        methods::registration_dialogue(kind, &config.general.factors, permit)
    }

    /// Returns whether there are new codes to show. A program has no step that would show them, so it gets none.
    async fn add_recovery_codes(
        &self,
        config: &RealmConfig,
        pending: &PendingSignIn,
    ) -> Result<bool, AppError> {
        let kind = CredentialKind::RecoveryCodes;
        let state = self.app.ports.current_state().await?;
        if !self.visitor.is_program() && !credentials::has_usable(&state, pending.subject, kind) {
            let claim = self.identity_claim(config, pending, &Factor::RecoveryCode)?;
            let dialogue = self.registration_dialogue(config, pending, kind, Vec::new())?;
            methods::submit(&*dialogue, &claim, &FormData::default()).await?;
        }
        self.has_new_codes(config, pending).await
    }

    async fn has_new_codes(&self, config: &RealmConfig, pending: &PendingSignIn) -> Result<bool, AppError> {
        let id = self.identity_claim(config, pending, &Factor::RecoveryCode)?.new_credential_id()?;
        let state = self.app.ports.current_state().await?;
        Ok(state.usable_credentials(pending.subject).any(|credential| credential.id == id))
    }

    /// The recovery codes that this sign-in has created for the signed-in user, if any.
    pub async fn build_codes_form(
        &self,
        pending: &PendingSignIn,
        staff: &StaffSession,
    ) -> Result<Option<StepForm>, AppError> {
        let config = self.app.ports.current_config().await?;
        if staff.subject != pending.subject || !self.has_new_codes(&config, pending).await? {
            return Ok(None);
        }
        let claim = self.identity_claim(&config, pending, &Factor::RecoveryCode)?;
        let dialogue =
            self.registration_dialogue(&config, pending, CredentialKind::RecoveryCodes, Vec::new())?;
        dialogue.build_form(&claim).await.map(Some)
    }

    /// The factor that this sign-in has registered. Fails if the sign-in no longer holds, or has finished without one.
    async fn enrolled_factor(
        &self,
        config: &RealmConfig,
        pending: &PendingSignIn,
    ) -> Result<Option<Factor>, AppError> {
        let ports = &self.app.ports;
        let state = ports.current_state().await?;
        let (user, basis) = (pending.user.as_ref().ok_or_else(expired_error)?, pending.basis(ports, &state)?);
        let member = find_member(ports, config, user, &basis, pending.first.as_ref()).await?;
        member
            .ok_or_else(expired_error)?
            .find_role_match(config, pending.site)
            .await?
            .ok_or_else(expired_error)?;
        for factor in REGISTRABLE_FACTORS {
            let id = self.identity_claim(config, pending, &factor)?.new_credential_id()?;
            if state.credentials(pending.subject).any(|credential| credential.id == id) {
                return Ok(Some(factor));
            }
        }
        if state.exchange(pending.subject, ExchangeId(pending.id)).is_some() {
            return Err(expired_error());
        }
        Ok(None)
    }

    pub(super) async fn enrolment_page(
        &self,
        config: &RealmConfig,
        pending: &PendingSignIn,
    ) -> Result<FactorPage, AppError> {
        // The page would show the key of the registered app to a copy of the cookie.
        if self.enrolled_factor(config, pending).await?.is_some() {
            return Err(expired_error());
        }
        let factor = pending.factor(config)?;
        let form = self
            .enrolment_dialogue(config, pending, Vec::new())?
            .build_form(&self.identity_claim(config, pending, &factor)?)
            .await?;
        let mut others = self.registrable_factors(config, pending);
        others.retain(|other| *other != factor && pending.is_registering());
        let with_label = |other: Factor| {
            let label = if other == Factor::App {
                self.texts.text("add-app")
            } else {
                self.texts.text("add-passkey")
            };
            (other, label)
        };
        Ok(FactorPage {
            name: pending.name.clone(),
            is_second_factor: true,
            form,
            other_factors: others.into_iter().map(with_label).collect(),
        })
    }

    pub(super) async fn submit_enrolment(
        &self,
        config: &RealmConfig,
        pending: PendingSignIn,
        form: &FormData,
    ) -> Result<FactorOutcome, AppError> {
        let factor = pending.factor(config)?;
        // The same form may come again if its response was lost. It adds nothing.
        let enrolled = self.enrolled_factor(config, &pending).await?;
        let uses_allowance = enrolled.is_none() && pending.enrolment == Some(EnrolmentStep::ByAllowance);
        if enrolled.is_some_and(|enrolled| enrolled != factor)
            || (uses_allowance && !Box::pin(self.has_allowance(config, &pending)).await?)
        {
            return Err(expired_error());
        }
        let claim = self.identity_claim(config, &pending, &factor)?;
        let alerts = if uses_allowance { self.compose_allowance_alerts(&pending).await } else { Vec::new() };
        let outcome =
            methods::submit(&*self.enrolment_dialogue(config, &pending, alerts)?, &claim, form).await?;
        let position = pending.position.advance(&outcome);
        Ok(match outcome {
            MethodOutcome::Done(credential) if pending.is_registering() => {
                let has_codes = Box::pin(self.add_recovery_codes(config, &pending)).await?;
                let session = self.finish(&pending, &claim, factor, credential).await?;
                if has_codes {
                    FactorOutcome::SessionWithCodes(session)
                } else {
                    FactorOutcome::Session(session)
                }
            }
            MethodOutcome::Done(_) => FactorOutcome::Next(Box::new(PendingSignIn {
                position,
                enrolment: Some(EnrolmentStep::Registration),
                has_used_passcode: true,
                ..pending
            })),
            MethodOutcome::Rejected(errors) => {
                FactorOutcome::Rejected(Box::new(PendingSignIn { position, ..pending }), errors)
            }
            MethodOutcome::Next(_) => FactorOutcome::Next(Box::new(PendingSignIn { position, ..pending })),
        })
    }
}
