//! Verifies a caller by a factor. The operator goes through the method's own pages and types what the caller says, or waits while the
//! caller approves.
//!
//! Invariants: only methods that the policy names and the user has registered are offered; attempts count on the user's counter; the
//! position in the dialogue is sealed, is valid for one operator, one user and one browser or program, and expires.

use super::caller::{Pair, Way};
use super::desk::{Desk, Outcome, Said};
use super::person_status::PersonStatus;
use super::verify::{nothing_to_verify, pair, verified};
use crate::failure::Failure;
use crate::failure::problems::Problems;
use crate::locale::Key;
use crate::people::methods::{self, Claim, Position, Turn};
use crate::visitor::Form;
use crate::visitor::session::SealedCookie;
use crate::visitor::step_form::StepForm;
use passquorum_domain::policy::workflow::Factor;
use passquorum_domain::ports::fresh_uuid;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::time::{Span, Timestamp};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

/// The field that chooses a method.
pub(super) const METHOD: &str = "method";
/// The field that carries the sealed dialogue.
pub(super) const RUN: &str = "run";
/// How long operator and caller may take.
const ASKING: Span = Span::minutes(10);

/// A method that can verify this caller.
#[derive(Clone, Serialize)]
pub struct Offered {
    pub method: Factor,
    pub label: String,
}

/// The page of a method that the operator fills in next.
pub struct Asking {
    pub form: StepForm,
    /// The sealed dialogue, which the form sends back.
    pub run: String,
}

#[derive(Serialize, Deserialize)]
struct CallerRun {
    pair: Pair,
    factor: Factor,
    id: Uuid,
    expires: Timestamp,
    position: Position,
}

impl CallerRun {
    fn new(desk: &Desk, user: &PersonStatus, factor: &Factor) -> Self {
        let ports = &desk.app.ports;
        let (id, expires) = (fresh_uuid(&*ports.entropy), ports.now().plus(ASKING));
        Self { pair: pair(desk, user), factor: factor.clone(), id, expires, position: Position::default() }
    }

    fn claim<'a>(&self, desk: &'a Desk, user: &'a PersonStatus) -> Claim<'a> {
        Claim {
            app: &desk.app,
            config: &user.config,
            user: Some(&user.record.user),
            subject: user.subject,
            is_stranger: false,
            session: format!("caller {} {}", self.id, self.factor),
            expires: self.expires,
            position: self.position,
            counter: (user.subject, Some(user.policy.id)),
            operator: Some(desk.staff.actor()),
            origin: desk.visitor.origin(),
            request: desk.visitor.request(),
            note: format!("{}: {}", desk.note(user), self.factor),
            texts: desk.texts.clone(),
        }
    }

    async fn page(&self, desk: &Desk, user: &PersonStatus) -> Result<Asking, Failure> {
        let method = methods::method(&self.factor, &user.config.general.factors)?;
        let form = method.form(&self.claim(desk, user)).await?;
        let run = SealedCookie::Asking.seal(&desk.app.ports, desk.visitor.browser(), self.expires, self)?;
        Ok(Asking { form, run })
    }
}

/// The methods that can verify the caller now, in the policy's order.
pub(super) async fn offered(desk: &Desk, user: &PersonStatus) -> Result<Vec<Offered>, Failure> {
    let mut offered = Vec::new();
    if user.caller.may_be_helped() || user.locked.is_some() {
        return Ok(offered);
    }
    for factor in &user.policy.helpdesk.caller_factors {
        let method = methods::method(factor, &user.config.general.factors)?;
        if method.is_registered(&CallerRun::new(desk, user, factor).claim(desk, user)).await? {
            offered.push(Offered { method: factor.clone(), label: method.label(&desk.texts) });
        }
    }
    Ok(offered)
}

/// Shows the first page of a method. This counts and sends nothing.
pub(super) async fn begin(desk: &Desk, user: PersonStatus, chosen: &str) -> Outcome {
    not_locked(&user)?;
    let chosen =
        chosen.parse().ok().filter(|factor| user.caller_methods.iter().any(|one| one.method == *factor));
    let factor: Factor = chosen.ok_or_else(|| Failure::bad_input(Key("caller-method-not-offered")))?;
    let asking = CallerRun::new(desk, &user, &factor).page(desk, &user).await?;
    Ok((user, Said { asking: Some(asking), ..Said::default() }))
}

/// Hands a form to the method. It does not ask again whether the user has the method: a repeated form may have used up its last code.
pub(super) async fn step(desk: &Desk, form: &Form, user: PersonStatus, sealed: &str) -> Outcome {
    let held: Option<CallerRun> = SealedCookie::Asking.open(&desk.app.ports, desk.visitor.browser(), sealed);
    let dialogue = held.filter(|held| held.pair == pair(desk, &user)).ok_or_else(nothing_to_verify)?;
    let (factor, helpdesk) = (dialogue.factor.clone(), &user.policy.helpdesk);
    if helpdesk.verification.is_none() || !helpdesk.caller_factors.contains(&factor) {
        return Err(Failure::bad_input(Key("caller-method-not-offered")));
    }
    not_locked(&user)?;
    let turn = {
        let method = methods::method(&factor, &user.config.general.factors)?;
        methods::submit(&*method, &dialogue.claim(desk, &user), form).await?
    };
    let next = CallerRun { position: dialogue.position.after(&turn), ..dialogue };
    let problems = match turn {
        Turn::Done => {
            let how = factor.to_string();
            return verified(desk, form, user, Way::Method(factor), Some(&how)).await;
        }
        Turn::Wrong(problems) => problems,
        Turn::Next(_) => Problems::default(),
    };
    let code = (!problems.is_empty()).then_some(ErrorCode::WrongCredentials);
    let asking = Some(next.page(desk, &user).await?);
    Ok((user, Said { asking, problems, code, ..Said::default() }))
}

/// A locked user gets no message either.
fn not_locked(user: &PersonStatus) -> Result<(), Failure> {
    user.locked.as_ref().map_or(Ok(()), |(_, until)| Err(Rejection::Locked { until: *until }.into()))
}
