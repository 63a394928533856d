//! An administrator's test of a RADIUS server or a provider: the dialogue of a real user, with the exact cause of each failure.
//!
//! Invariants: a test proves nothing and cannot lock the user; the audit has each request under the administrator's name.

use super::{Claim, MethodOutcome, Position, method};
use crate::app::App;
use crate::attempt::Claimant;
use crate::failure::Failure;
use crate::failure::problems::Problems;
use crate::locale::Texts;
use crate::users;
use crate::users::UserMatch;
use crate::visitor::session::Staff;
use crate::visitor::step_form::StepForm;
use crate::visitor::{Form, Visitor};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::FactorSettings;
use passquorum_domain::directory::{LoginName, UserRef};
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::ports::fresh_uuid;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::sealed::Purpose;
use passquorum_domain::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

const LIFE: Span = Span::minutes(30);

/// The administrator's form carries it, sealed.
#[derive(Serialize, Deserialize)]
pub struct FactorTest {
    id: Uuid,
    pub factor: Factor,
    pub account: String,
    user: UserRef,
    subject: KeyedHash,
    pub expires: Timestamp,
    position: Position,
}

/// The administrator and their request.
pub struct Tester<'a> {
    pub app: &'a App,
    pub config: &'a RealmConfig,
    pub staff: &'a Staff,
    pub visitor: Visitor,
}

pub enum Tested {
    Passed,
    /// The test goes on, and the next page shows these problems.
    Open(Problems),
}

impl FactorTest {
    /// The factors that can be tested, with their labels.
    pub fn offered(settings: &FactorSettings) -> Vec<(Factor, &str)> {
        let radius = settings.radius.iter().map(|radius| (Factor::Radius, radius.label.as_str()));
        let providers =
            settings.providers.iter().map(|one| (Factor::Provider(one.name.clone()), one.label.as_str()));
        radius.chain(providers).collect()
    }

    /// None unless exactly one user has this name.
    pub async fn begin(
        tester: &Tester<'_>,
        factor: Factor,
        name: &LoginName,
    ) -> Result<Option<Self>, Failure> {
        let ports = &tester.app.ports;
        let UserMatch::One(matches) = users::find(ports, tester.config, name).await? else { return Ok(None) };
        Ok(Some(Self {
            id: fresh_uuid(&*ports.entropy),
            factor,
            subject: users::subject(ports, matches.user())?,
            account: matches.first.record.account.clone(),
            user: matches.first.record.user.clone(),
            expires: ports.now().plus(LIFE),
            position: Position::default(),
        }))
    }

    pub async fn form(&self, tester: &Tester<'_>) -> Result<StepForm, Failure> {
        method(&self.factor, &tester.config.general.factors)?.form(&self.claim(tester)?).await
    }

    pub async fn take(&mut self, tester: &Tester<'_>, form: &Form) -> Result<Tested, Failure> {
        let method = method(&self.factor, &tester.config.general.factors)?;
        let turn = match method.take(&self.claim(tester)?, form).await {
            Err(failure) if failure.code == ErrorCode::ServiceFailed => MethodOutcome::wrong(
                "",
                failure
                    .cause
                    .as_ref()
                    .map_or_else(|| failure.what(), |cause| format!("Failed: {cause}.").into()),
            ),
            other => other?,
        };
        self.position = self.position.after(&turn);
        Ok(match turn {
            MethodOutcome::Done => Tested::Passed,
            MethodOutcome::Wrong(problems) => Tested::Open(problems),
            MethodOutcome::Next(_) => Tested::Open(Problems::default()),
        })
    }

    fn claim<'a>(&'a self, tester: &Tester<'a>) -> Result<Claim<'a>, Failure> {
        let session = format!("test of a factor {}", self.id);
        let counter = tester.app.ports.vault.keyed_hash(Purpose::Session, session.as_bytes())?;
        Ok(Claim {
            app: tester.app,
            config: tester.config,
            user: Some(&self.user),
            subject: self.subject,
            is_stranger: false,
            session,
            expires: self.expires,
            position: self.position,
            claimant: Claimant::caller(&tester.app.ports, counter, None),
            operator: Some(tester.staff.actor()),
            origin: tester.visitor.origin(),
            request: tester.visitor.request(),
            note: format!("test of {} for {}, by {}", self.factor, self.account, tester.staff.display_name),
            texts: Texts::english(),
        })
    }
}
