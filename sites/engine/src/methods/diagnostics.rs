//! An administrator's test of a RADIUS server or a provider: the dialogue of a real user, with the exact cause of each failure.
//!
//! Invariants: a test proves nothing and cannot lock the user; the audit has each request under the administrator's name.

use super::{DialogueState, IdentityClaim, MethodOutcome, method_for};
use crate::app::App;
use crate::attempt::Claimant;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::Texts;
use crate::users;
use crate::users::UserMatch;
use crate::visitor::session::StaffSession;
use crate::visitor::step_form::StepForm;
use crate::visitor::{FormData, Visitor};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::directory::{LoginName, UserRef};
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::ports::random_uuid;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

const TEST_TTL: Span = Span::minutes(30);

/// The administrator's form carries it, sealed.
#[derive(Serialize, Deserialize)]
pub struct FactorTest {
    id: Uuid,
    pub factor: Factor,
    pub account: String,
    user: UserRef,
    subject: KeyedHash,
    pub expires: Timestamp,
    position: DialogueState,
}

/// The administrator and their request.
pub struct FactorTester<'a> {
    pub app: &'a App,
    pub config: &'a RealmConfig,
    pub staff: &'a StaffSession,
    pub visitor: Visitor,
}

pub enum FactorTestOutcome {
    Passed,
    /// The test goes on, and the next page shows these problems.
    Pending(FieldErrors),
}

impl FactorTest {
    /// The factors that can be tested, with their labels.
    pub fn testable_factors(settings: &FactorSettings) -> Vec<(Factor, &str)> {
        let radius = settings.radius.iter().map(|radius| (Factor::Radius, radius.label.as_str()));
        let providers = settings
            .providers
            .iter()
            .map(|provider| (Factor::Provider(provider.name.clone()), provider.label.as_str()));
        radius.chain(providers).collect()
    }

    /// None unless exactly one user has this name.
    pub async fn begin(
        tester: &FactorTester<'_>,
        factor: Factor,
        name: &LoginName,
    ) -> Result<Option<Self>, AppError> {
        let ports = &tester.app.ports;
        let UserMatch::One(matches) = users::find(ports, tester.config, name).await? else { return Ok(None) };
        Ok(Some(Self {
            id: random_uuid(&*ports.entropy),
            factor,
            subject: users::subject(ports, matches.user())?,
            account: matches.first.record.account.clone(),
            user: matches.first.record.user.clone(),
            expires: ports.now().plus(TEST_TTL),
            position: DialogueState::default(),
        }))
    }

    pub async fn build_form(&self, tester: &FactorTester<'_>) -> Result<StepForm, AppError> {
        method_for(&self.factor, &tester.config.general.factors)?.build_form(&self.claim(tester)?).await
    }

    pub async fn handle_form(
        &mut self,
        tester: &FactorTester<'_>,
        form: &FormData,
    ) -> Result<FactorTestOutcome, AppError> {
        let method = method_for(&self.factor, &tester.config.general.factors)?;
        let outcome = match method.handle_form(&self.claim(tester)?, form).await {
            Err(error) if error.code == ErrorCode::ServiceFailed => MethodOutcome::rejected(
                "",
                error
                    .cause
                    .as_ref()
                    .map_or_else(|| error.user_message(), |cause| format!("Failed: {cause}.").into()),
            ),
            other => other?,
        };
        self.position = self.position.advance(&outcome);
        Ok(match outcome {
            MethodOutcome::Done(_) => FactorTestOutcome::Passed,
            MethodOutcome::Rejected(problems) => FactorTestOutcome::Pending(problems),
            MethodOutcome::Next(_) => FactorTestOutcome::Pending(FieldErrors::default()),
        })
    }

    fn claim<'a>(&'a self, tester: &FactorTester<'a>) -> Result<IdentityClaim<'a>, AppError> {
        let session = format!("test of a factor {}", self.id);
        let counter = tester.app.ports.vault.keyed_hash(KeyPurpose::Session, session.as_bytes())?;
        Ok(IdentityClaim {
            app: tester.app,
            config: tester.config,
            user: Some(&self.user),
            subject: self.subject,
            is_unverified: false,
            session,
            expires: self.expires,
            position: self.position,
            claimant: Claimant::for_caller(&tester.app.ports, counter, None),
            operator: Some(tester.staff.actor()),
            origin: tester.visitor.origin(),
            request: tester.visitor.request_id(),
            note: format!("test of {} for {}, by {}", self.factor, self.account, tester.staff.display_name),
            texts: Texts::english(),
        })
    }
}
