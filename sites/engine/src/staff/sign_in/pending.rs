//! A sign-in that waits for a factor: the second one, or a passkey alone. The browser carries it, sealed.
//!
//! Invariants: it gives one session at most, and a repeated request gets that same session; account and role are checked again at its end;
//! until a passkey has signed, pages and answers are the same for every name.

mod enrolment;

pub use enrolment::seal_first_admin_cookie;

use super::{
    SignInDecision, SignInRefusal, build_session, lockout_policy, record_refusal, record_sign_in,
    session_check, sign_in_claimant,
};
use crate::app::App;
use crate::attempt::limits;
use crate::audit::note::AuditNote;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts};
use crate::methods::{DialogueState, IdentityClaim, MethodOutcome, method_for, openid};
use crate::ports::Ports;
use crate::users::UserMatch;
use crate::visitor::session::{
    BrowserId, OperatorSession, SealedCookie, SignInMethod, SignInProof, StaffSession,
};
use crate::visitor::step_form::{StepButton, StepForm};
use crate::visitor::{FormData, Visitor};
use crate::{methods, users};
use enrolment::EnrolmentStep;
use passquorum_domain::authentication::exchange::ExchangeKind;
use passquorum_domain::authentication::grant::{Basis, GrantKind, Party};
use passquorum_domain::authentication::revocation::{PasswordDate, RevocationMark};
use passquorum_domain::authentication::session::SessionId;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::directory::{LoginName, UserRef};
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::ports::random_uuid;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{CredentialId, ExchangeId, KeyedHash, PolicyId};
use passquorum_domain::types::language::Language;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

/// How long the user has for the factor.
const PENDING_TTL: Span = Span::minutes(10);
/// How long a request waits for the node that finishes the sign-in.
const SIGN_IN_TIMEOUT: Span = Span::seconds(10);
/// The most characters of a name that the cookie keeps.
const MAX_NAME_LEN: usize = 100;
/// The field with which the user chooses another factor.
pub const OTHER_FACTOR_FIELD: &str = "other-factor";
/// The button with which a user who has lost their factors begins to register one.
const ENROL_BUTTON: &str = "enrol";

#[derive(Serialize, Deserialize)]
pub struct PendingSignIn {
    id: Uuid,
    expires: Timestamp,
    site: Site,
    name: String,
    /// None for an unknown name.
    user: Option<UserRef>,
    subject: KeyedHash,
    password_set: Option<Timestamp>,
    /// The user's last revocation when the sign-in began.
    #[serde(default)]
    revocation: RevocationMark,
    /// The policy whose lockout applies.
    policy: Option<PolicyId>,
    /// None if the visitor has only typed a name.
    first: Option<SignInProof>,
    /// None until [`SignInContext::begin`] has chosen one.
    factor: Option<Factor>,
    position: DialogueState,
    /// Set while the user registers `factor`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    enrolment: Option<EnrolmentStep>,
    /// Whether this sign-in has used an administrator's passcode up. It then rests on that, and must not ask for it again.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(super) has_used_passcode: bool,
    /// Whether the first proof may have been a replaced password.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(super) is_password_doubted: bool,
    /// The language that a program has asked for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) language: Option<Language>,
}

impl PendingSignIn {
    /// The sign-in that becomes this session after a second factor.
    pub(super) fn after_first_proof(
        ports: &Ports,
        name: &str,
        staff: StaffSession,
        first: SignInProof,
        policy: Option<PolicyId>,
    ) -> Self {
        let StaffSession { site, user, subject, password_set, .. } = staff;
        Self {
            user: Some(user),
            password_set,
            first: Some(first),
            ..Self::new(ports, site, name, subject, policy)
        }
    }

    fn new(ports: &Ports, site: Site, name: &str, subject: KeyedHash, policy: Option<PolicyId>) -> Self {
        Self {
            id: random_uuid(&*ports.entropy),
            expires: ports.now().plus(PENDING_TTL),
            site,
            name: name.chars().take(MAX_NAME_LEN).collect(),
            user: None,
            subject,
            password_set: None,
            revocation: ports.consensus.local_state().revocation(subject).mark,
            policy,
            first: None,
            factor: None,
            position: DialogueState::default(),
            enrolment: None,
            has_used_passcode: false,
            is_password_doubted: false,
            language: None,
        }
    }

    pub fn site(&self) -> Site {
        self.site
    }

    pub fn seal(&self, ports: &Ports, browser: BrowserId) -> Result<String, AppError> {
        SealedCookie::SignIn.seal_hiding_length(
            ports,
            browser,
            self.expires,
            self,
            &(&self.user, self.policy, self.revocation),
        )
    }

    pub fn open(ports: &Ports, browser: BrowserId, cookie: &str, site: Site) -> Result<Self, AppError> {
        let pending: Option<Self> = SealedCookie::SignIn.open(ports, browser, cookie);
        pending.filter(|pending| pending.site == site).ok_or_else(expired_error)
    }

    fn run_id(&self, ports: &Ports) -> Result<SessionId, AppError> {
        let data = [b"passquorum sign-in: ".as_slice(), self.id.as_bytes()].concat();
        Ok(SessionId(ports.vault.keyed_hash(KeyPurpose::Session, &data)?))
    }

    fn basis(&self, ports: &Ports, state: &RealmState) -> Result<Basis, AppError> {
        let password = self.password_set.map(|at| PasswordDate { set: Some(at) });
        let user = Party { mark: self.revocation, password, ..state.party(self.subject) };
        let spent = state.spent_basis(self.subject).filter(|_| self.has_used_passcode);
        Ok(Basis::of_run(user, self.run_id(ports)?, spent))
    }

    /// Records in the audit that the user cannot give a second factor, and returns the failure to show.
    async fn refuse(&self, ports: &Ports, visitor: &Visitor, error: AppError) -> AppError {
        let proof_note = self.first.as_ref().map(|first| format!(", {first}")).unwrap_or_default();
        let visitor = AuditNote::sign_in(&self.name, visitor.origin());
        let note = format!("{visitor}{proof_note}: {}", SignInRefusal::NoSecondFactor.as_str());
        record_refusal(ports, self.site, &note, error).await
    }

    /// The factors that the present settings accept for this sign-in.
    fn accepted_factors(&self, config: &RealmConfig) -> Vec<Factor> {
        let settings = &config.general.factors.staff;
        let Some(first) = &self.first else {
            return settings.passkeys.then_some(Factor::Passkey).into_iter().collect();
        };
        let repeats_first_proof = |factor: &Factor| matches!((factor, &first.method), (Factor::Identity(one), SignInMethod::Issuer(other)) if one == other);
        settings.second_factors.iter().filter(|factor| !repeats_first_proof(factor)).cloned().collect()
    }

    fn factor(&self, config: &RealmConfig) -> Result<Factor, AppError> {
        self.factor
            .clone()
            .filter(|factor| self.accepted_factors(config).contains(factor))
            .ok_or_else(expired_error)
    }
}

/// The page of a pending sign-in.
pub struct FactorPage {
    pub name: String,
    /// Whether the user has passed a first proof.
    pub is_second_factor: bool,
    pub form: StepForm,
    /// The user's other factors, with their labels.
    pub other_factors: Vec<(Factor, String)>,
}

/// The result of that page's form.
pub enum FactorOutcome {
    /// The value of the session cookie, or the session of a program.
    Session(String),
    /// The same after an enrolment that has created recovery codes, which the browser has yet to show.
    SessionWithCodes(String),
    Next(Box<PendingSignIn>),
    Rejected(Box<PendingSignIn>, FieldErrors),
}

/// One request of a visitor who is signing in.
pub struct SignInContext<'a> {
    pub app: &'a App,
    pub visitor: Visitor,
    pub texts: Texts,
}

impl SignInContext<'_> {
    /// Begins a sign-in with a passkey alone, for any name.
    pub async fn begin_with_passkey(&self, site: Site, name: &LoginName) -> Result<SignInDecision, AppError> {
        let ports = &self.app.ports;
        let id = random_uuid(&*ports.entropy);
        limits::count_step(ports, self.visitor.origin(), id).await?;
        let config = ports.current_config().await?;
        if !config.general.factors.staff.passkeys {
            return Err(expired_error());
        }
        let matches = match users::find_staff(ports, &config, name).await? {
            UserMatch::One(matches) if !matches.is_access_account(&config) => Some(matches),
            UserMatch::One(_) | UserMatch::NotFound | UserMatch::Ambiguous => None,
        };
        let subject = match &matches {
            Some(matches) => users::subject(ports, matches.user())?,
            None => users::decoy_subject(ports, &config, name)?,
        };
        let policy = match &matches {
            Some(matches) => lockout_policy(&config, matches).await?,
            None => users::DecoyUser::new(ports, &config, name)?.sign_in_policy(),
        };
        let user = matches.map(|matches| matches.first.record.user.clone());
        let pending =
            PendingSignIn { id, user, ..PendingSignIn::new(ports, site, &name.to_string(), subject, policy) };
        Ok(SignInDecision::Pending(Box::new(pending)))
    }

    /// Chooses the first factor that the user has, or lets them register one. Fails with [`ErrorCode::Forbidden`] if they can do
    /// neither. `setup_cookie` is the browser's cookie of the set-up.
    pub async fn begin(
        &self,
        mut pending: PendingSignIn,
        setup_cookie: Option<&str>,
    ) -> Result<PendingSignIn, AppError> {
        let ports = &self.app.ports;
        let config = ports.current_config().await?;
        let Some((factor, _)) = self.available_factors(&config, &pending).await?.into_iter().next() else {
            if self.begin_enrolment(&config, &mut pending, setup_cookie) {
                if pending.enrolment == Some(EnrolmentStep::Passcode)
                    && self.has_allowance(&config, &pending).await?
                {
                    pending.enrolment = Some(EnrolmentStep::ByAllowance);
                }
                return Ok(pending);
            }
            let error = AppError::new(ErrorCode::Forbidden).with_message(MessageKey("sign-in-no-factor"));
            return Err(pending.refuse(ports, &self.visitor, error).await);
        };
        Ok(PendingSignIn { factor: Some(factor), ..pending })
    }

    pub async fn build_page(&self, pending: &PendingSignIn) -> Result<FactorPage, AppError> {
        let config = self.app.ports.current_config().await?;
        if pending.enrolment.is_some() {
            return self.enrolment_page(&config, pending).await;
        }
        let factor = pending.factor(&config)?;
        let claim = self.identity_claim(&config, pending, &factor)?;
        let mut form = method_for(&factor, &config.general.factors)?.build_form(&claim).await?;
        if !self.registrable_factors(&config, pending).is_empty() && !form.buttons.is_empty() {
            form.buttons.push(StepButton::new(ENROL_BUTTON, self.texts.text("sign-in-enrol")));
        }
        let mut other_factors = self.available_factors(&config, pending).await?;
        other_factors.retain(|(other, _)| *other != factor);
        Ok(FactorPage {
            name: pending.name.clone(),
            is_second_factor: pending.first.is_some(),
            form,
            other_factors,
        })
    }

    pub async fn submit(
        &self,
        mut pending: PendingSignIn,
        form: &FormData,
    ) -> Result<FactorOutcome, AppError> {
        let config = self.app.ports.current_config().await?;
        if let Some(other) = form.text(OTHER_FACTOR_FIELD) {
            pending.factor = other.parse().ok();
            pending.factor(&config)?;
            pending.position = pending.position.advance(&MethodOutcome::Next(None));
            return Ok(FactorOutcome::Next(Box::new(pending)));
        }
        if form.text(ENROL_BUTTON).is_some() && self.begin_enrolment(&config, &mut pending, None) {
            return Ok(FactorOutcome::Next(Box::new(pending)));
        }
        let factor = pending.factor(&config)?;
        // Another site can make a browser send a return, which must not start or spend another factor.
        if form.text(openid::RETURN_URL_FIELD).is_some() && !matches!(factor, Factor::Identity(_)) {
            return Ok(FactorOutcome::Next(Box::new(pending)));
        }
        if pending.enrolment.is_some() {
            return self.submit_enrolment(&config, pending, form).await;
        }
        let claim = self.identity_claim(&config, &pending, &factor)?;
        let outcome = methods::prove(&factor, &claim, form).await?;
        let position = pending.position.advance(&outcome);
        Ok(match outcome {
            MethodOutcome::Done(credential) => {
                FactorOutcome::Session(self.finish(&pending, &claim, factor, credential).await?)
            }
            MethodOutcome::Rejected(errors) => {
                FactorOutcome::Rejected(Box::new(PendingSignIn { position, ..pending }), errors)
            }
            MethodOutcome::Next(_) => FactorOutcome::Next(Box::new(PendingSignIn { position, ..pending })),
        })
    }

    /// The accepted factors that the user has, with their labels. A stranger does not learn what the user has.
    async fn available_factors(
        &self,
        config: &RealmConfig,
        pending: &PendingSignIn,
    ) -> Result<Vec<(Factor, String)>, AppError> {
        let mut factors = Vec::new();
        for factor in pending.accepted_factors(config) {
            let method = method_for(&factor, &config.general.factors)?;
            let claim = self.identity_claim(config, pending, &factor)?;
            if claim.is_unverified
                || methods::is_available(&factor, &config.general.factors, claim.owner()).await?
            {
                factors.push((factor, method.label(&self.texts)));
            }
        }
        Ok(factors)
    }

    /// Creates the session once. The exchange keeps its sealed value, so a repetition cannot get round a sign-out.
    async fn finish(
        &self,
        pending: &PendingSignIn,
        claim: &IdentityClaim<'_>,
        factor: Factor,
        credential: Option<CredentialId>,
    ) -> Result<String, AppError> {
        let ports = self.app.ports.clone();
        let at = self.app.ports.now();
        let passed = Some(methods::method_id::for_factor(&factor, credential, &claim.config.general.factors));
        let proof = match pending.first.clone() {
            Some(first) => SignInProof { at, second_factor: Some(factor), passed, ..first },
            None => SignInProof {
                at,
                method: SignInMethod::Passkey,
                second_factor: None,
                passed,
                claimed: None,
                is_excused: false,
            },
        };
        let note = format!("{}, {proof}", AuditNote::sign_in(&pending.name, self.visitor.origin()));
        let state = ports.current_state().await?;
        let basis = pending.basis(&ports, &state)?;
        if !state.basis_holds(GrantKind::Session, &basis) {
            return Err(expired_error());
        }
        let user = pending.user.as_ref().ok_or_else(expired_error)?;
        let Some(member) =
            session_check::find_member(&ports, claim.config, user, &basis, Some(&proof)).await?
        else {
            let error = AppError::new(ErrorCode::Forbidden).with_message(MessageKey("sign-in-no-role"));
            return Err(record_refusal(
                &ports,
                pending.site,
                &format!("{note}: {}", SignInRefusal::NotUsable.as_str()),
                error,
            )
            .await);
        };
        let (staff, _) = build_session(&ports, claim.config, pending.site, &member, proof, &note).await?;
        let session = if self.visitor.is_program() {
            OperatorSession { staff: staff.clone(), language: pending.language.clone() }
                .seal(&ports, self.visitor.browser())?
        } else {
            staff.seal(&ports, self.visitor.browser())?
        };
        let work = async move {
            record_sign_in(&ports, &staff, &note).await.map_err(|error| error.to_string())?;
            Ok(session)
        };
        let exchanges = claim.exchanges();
        let id = ExchangeId(pending.id);
        exchanges.start(id, ExchangeKind::SignIn, work).await?;
        exchanges.wait_for_result(id, SIGN_IN_TIMEOUT).await.map_err(|error| match error.code {
            ErrorCode::ServiceFailed => AppError { cause: error.cause, ..expired_error() },
            _ => error,
        })
    }

    fn identity_claim<'c>(
        &'c self,
        config: &'c RealmConfig,
        pending: &'c PendingSignIn,
        factor: &Factor,
    ) -> Result<IdentityClaim<'c>, AppError> {
        let origin = self.visitor.origin();
        Ok(IdentityClaim {
            app: self.app,
            config,
            user: pending.user.as_ref(),
            subject: pending.subject,
            is_unverified: pending.first.is_none(),
            session: format!("sign-in {} with {factor}", pending.id),
            expires: pending.expires,
            position: pending.position,
            claimant: sign_in_claimant(
                &self.app.ports,
                config,
                &self.visitor,
                pending.site,
                pending.id,
                pending.subject,
                pending.policy,
            )?,
            operator: None,
            origin,
            request: self.visitor.request_id(),
            note: format!("{}: {factor}", AuditNote::sign_in(&pending.name, origin)),
            texts: self.texts.clone(),
        })
    }
}

fn expired_error() -> AppError {
    AppError::new(ErrorCode::SessionExpired).with_message(MessageKey("sign-in-expired"))
}
