//! Factors as methods: each is offered, asked for, counted and registered in the same way, wherever a user has to prove
//! who they are. That is a step of a run, a call to the helpdesk, or the sign-in of a member of staff.
//!
//! A [`IdentityClaim`] says who is to be proved. A [`FactorMethod`] is a short dialogue about it. A new factor is a variant of
//! [`Factor`], a file here and a line in [`method_for`].
//!
//! Invariants: an attempt is counted before anything is checked; what proves a claim is bound to its session, or used up
//! by a replicated command; a repeated request gets the same answer at any node; until the first proof, pages and
//! answers are the same for every name.

mod app;
pub mod calls;
pub(crate) mod choice;
mod claim;
pub mod credential_changes;
pub mod credential_emails;
pub mod credentials;
pub mod diagnostics;
pub mod exchanges;
pub(crate) mod factor_status;
pub(crate) mod grants;
pub mod guard;
mod identity;
pub(crate) mod method_id;
pub mod openid;
pub mod passcodes;
pub(crate) mod passkey;
mod phone;
mod provider;
mod radius;
pub mod recovered_codes;
mod recovery_codes;
pub(crate) mod revocation;
pub(crate) mod staff_passcode;
pub(crate) mod suspension;
pub(crate) mod vouchers;

pub use claim::{DialogueState, FactorOwner, IdentityClaim};
pub(crate) use provider::{TextMessage, send_text};

use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{Message, MessageKey, Texts};
use crate::visitor::FormData;
use crate::visitor::step_form::StepForm;
use guard::ChangePermit;
use openid::RealmIssuer;
use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::credential::CredentialKind;
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::state::RealmState;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{CredentialId, ExchangeId, KeyedHash};

/// The `kind` of the forms of all methods.
pub(crate) const AUTH_FORM_KIND: &str = "AuthenticateWithFactor";
/// The `kind` of the forms that register a credential.
pub(crate) const REGISTRATION_FORM_KIND: &str = "RegisterMethods";

/// One or more pages that prove a claim or register a credential.
#[async_methods]
pub trait MethodDialogue: Send + Sync {
    /// The page at the claim's position. This counts, sends and changes nothing.
    async fn build_form(&self, claim: &IdentityClaim<'_>) -> Result<StepForm, AppError>;

    /// Handles the form. Callers use [`submit`].
    async fn handle_form(
        &self,
        claim: &IdentityClaim<'_>,
        form: &FormData,
    ) -> Result<MethodOutcome, AppError>;

    /// Whether it can prove a user who has no credential in the realm.
    fn is_external_factor(&self) -> bool {
        false
    }
}

#[async_methods]
pub trait FactorMethod: MethodDialogue {
    /// Its entry in a choice of methods.
    fn label(&self, texts: &Texts) -> String;

    /// Its first page, for no particular user.
    fn preview(&self, texts: &Texts) -> StepForm;

    /// Whether the user has what it needs. Callers use [`is_available`].
    async fn is_registered(&self, owner: FactorOwner<'_>) -> Result<bool, AppError>;
}

/// The result of a form. After any result but `Done` the caller moves the claim on with [`DialogueState::advance`].
pub enum MethodOutcome {
    /// The claim is proved with this credential, if any, or this credential is registered.
    Done(Option<CredentialId>),
    /// The same page is shown again.
    Rejected(FieldErrors),
    /// Another page follows, about this exchange. `None` leads back to the first page.
    Next(Option<ExchangeId>),
}

impl MethodOutcome {
    pub(crate) fn rejected(field: &str, message: impl Into<Message>) -> Self {
        let mut problems = FieldErrors::default();
        problems.add(field, message);
        Self::Rejected(problems)
    }
}

/// The one place that names every factor. Fails if its settings were removed since the user began.
pub fn method_for<'s>(
    factor: &Factor,
    settings: &'s FactorSettings,
) -> Result<Box<dyn FactorMethod + 's>, AppError> {
    let method: Option<Box<dyn FactorMethod>> = match factor {
        Factor::App => Some(Box::new(app::AppMethod)),
        Factor::Passkey => {
            passkey::PasskeyMethod::from_settings(settings).map(|passkeys| Box::new(passkeys) as _)
        }
        Factor::RecoveryCode => Some(Box::new(recovery_codes::RecoveryCodeMethod)),
        Factor::Radius => settings.radius.as_ref().map(|config| Box::new(radius::RadiusMethod(config)) as _),

        Factor::Provider(name) => {
            settings.provider(name).map(|config| Box::new(provider::ProviderMethod(config)) as _)
        }

        Factor::Identity(name) => {
            RealmIssuer::by_name(name, settings).map(|issuer| Box::new(identity::OpenIdMethod(issuer)) as _)
        }
    };
    method.ok_or_else(method_removed_error)
}

/// The dialogue in which a user registers a credential of this kind.
pub(crate) fn registration_dialogue(
    kind: CredentialKind,
    settings: &FactorSettings,
    permit: ChangePermit,
) -> Result<Box<dyn MethodDialogue + '_>, AppError> {
    let dialogue: Option<Box<dyn MethodDialogue>> = match kind {
        CredentialKind::App => Some(Box::new(app::AppRegistration(permit))),
        CredentialKind::Passkey => passkey::PasskeyMethod::from_settings(settings)
            .map(|passkeys| Box::new(passkey::PasskeyRegistration(passkeys, permit)) as _),
        CredentialKind::RecoveryCodes => Some(Box::new(recovery_codes::RecoveryCodeRegistration(permit))),
        CredentialKind::Phone => {
            phone::PhoneRegistration::from_settings(settings, permit).map(|phone| Box::new(phone) as _)
        }
        CredentialKind::PrivateAddress => None,
    };
    dialogue.ok_or_else(method_removed_error)
}

/// The kind of credential that a factor uses, if users register one for it.
pub fn credential_kind(factor: &Factor, settings: &FactorSettings) -> Option<CredentialKind> {
    match factor {
        Factor::App => Some(CredentialKind::App),
        Factor::Passkey => Some(CredentialKind::Passkey),
        Factor::RecoveryCode => Some(CredentialKind::RecoveryCodes),
        Factor::Provider(name) => settings
            .provider(name)
            .filter(|config| config.uses_registered_numbers())
            .map(|_| CredentialKind::Phone),
        Factor::Radius | Factor::Identity(_) => None,
    }
}

/// Whether the user has a method for this factor that is not suspended. Only a visitor who has passed a proof may learn this.
pub(crate) async fn is_available(
    factor: &Factor,
    settings: &FactorSettings,
    owner: FactorOwner<'_>,
) -> Result<bool, AppError> {
    Ok(method_for(factor, settings)?.is_registered(owner).await?
        && !is_suspended(&owner.ports.consensus.local_state(), owner.subject, factor, settings))
}

fn is_suspended(state: &RealmState, subject: KeyedHash, factor: &Factor, settings: &FactorSettings) -> bool {
    let suspended = state.suspended_methods(subject);
    !suspended.is_empty()
        && method_id::candidates(state, subject, factor, settings)
            .iter()
            .all(|method| suspended.contains(method))
}

/// Hands a form to a factor's method. Every entrance proves a claim through this, so a suspended method works at none.
pub(crate) async fn prove(
    factor: &Factor,
    claim: &IdentityClaim<'_>,
    form: &FormData,
) -> Result<MethodOutcome, AppError> {
    let settings = &claim.config.general.factors;
    Ok(match submit(&*method_for(factor, settings)?, claim, form).await? {
        MethodOutcome::Done(credential)
            if claim.is_suspended(&method_id::for_factor(factor, credential, settings)) =>
        {
            MethodOutcome::rejected("", suspension::METHOD_SUSPENDED)
        }
        other => other,
    })
}

/// Hands a form to a dialogue. If an outside service fails, the user reads that on the same page, and can try again or
/// choose another method.
pub async fn submit(
    dialogue: &dyn MethodDialogue,
    claim: &IdentityClaim<'_>,
    form: &FormData,
) -> Result<MethodOutcome, AppError> {
    match dialogue.handle_form(claim, form).await {
        Err(error) if error.code == ErrorCode::ServiceFailed => {
            if error.cause.is_some() {
                error.log(claim.request);
            }
            Ok(MethodOutcome::rejected("", error.user_message()))
        }
        Ok(done @ MethodOutcome::Done(_)) if dialogue.is_external_factor() => {
            claim.mark_had_factor().await;
            Ok(done)
        }
        other => other,
    }
}

fn method_removed_error() -> AppError {
    AppError::new(ErrorCode::SessionExpired).with_message(MessageKey("method-gone"))
}
