//! Calls: opened by an operator, and confirmed once by the run that entered the number.

use super::ApplyContext;
use crate::authentication::call::{Call, CallEvent, CallGrant, CallRequest, CallStep};
use crate::authentication::grant::GrantKind;
use crate::authentication::session::SessionId;
use crate::policy::helpdesk::CallerVerification;
use crate::state::audit::{Actor, AuditEvent};
use crate::state::outcome::{CommandEffect, CommandOutcome, Rejection};
use crate::state::{CellKey, RealmState};
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::KeyedHash;
use crate::types::sealed::Sealed;
use crate::types::time::Timestamp;
use subtle::ConstantTimeEq as _;

impl RealmState {
    /// A user's call, unless it has expired or the user has left its run.
    #[must_use]
    pub fn call(&self, subject: KeyedHash, at: Timestamp) -> Option<&Call> {
        let call = self.calls.get(&subject)?;
        (at < call.until && call.run.is_none_or(|run| !self.is_session_ended(run))).then_some(call)
    }

    pub(super) fn ended_calls(&self, at: Timestamp) -> impl Iterator<Item = CellKey> {
        self.calls.keys().copied().filter(move |subject| self.call(*subject, at).is_none()).map(CellKey::Call)
    }
}

impl ApplyContext<'_> {
    pub(super) fn apply_call_step(&mut self, subject: KeyedHash, step: CallStep) -> CommandOutcome {
        match step {
            CallStep::Open(request) => self.open_call(subject, *request)?,
            CallStep::Enter { secret, run } => self.enter_number(subject, secret, run),
            CallStep::Confirm { run, valid_for } => {
                let call = self.call_of_run(subject, run)?;
                if !call.is_confirmed {
                    let until = self.at.plus(valid_for.min(CallerVerification::MAX_VALIDITY));
                    self.state.edit().calls().insert(subject, Call { is_confirmed: true, until, ..call });
                    self.audit(AuditEvent::CallerVerified { until }, Some(subject));
                }
            }
            CallStep::Decline { run } => {
                self.call_of_run(subject, run)?;
                self.state.edit().calls().remove(&subject);
                self.audit(AuditEvent::Call(CallEvent::Declined), Some(subject));
            }
            CallStep::Grant { run, grant } => self.grant_to_caller(subject, run, grant)?,
        }
        Ok(CommandEffect::Done)
    }

    fn open_call(&mut self, subject: KeyedHash, request: CallRequest) -> Result<(), Rejection> {
        check_size(&request.terms)?;
        if self.state.calls.len() >= Call::MAX_COUNT {
            return Err(Rejection::TooLarge);
        }
        let until = self.at.plus(Call::NUMBER_LIFETIME);
        self.state.edit().calls().insert(
            subject,
            Call { request, wrong_guesses: 0, run: None, is_confirmed: false, until, grant: None },
        );
        self.begin_grant(GrantKind::Call, subject);
        self.audit(AuditEvent::Call(CallEvent::Opened), Some(subject));
        Ok(())
    }

    fn enter_number(&mut self, subject: KeyedHash, secret: KeyedHash, run: SessionId) {
        let Some(call) = self.state.call(subject, self.at).filter(|call| !call.is_confirmed).cloned() else {
            return;
        };
        if bool::from(call.request.secret.0.ct_eq(&secret.0)) {
            self.state.edit().calls().insert(subject, Call { run: Some(run), ..call });
            self.audit(AuditEvent::Call(CallEvent::NumberAccepted), Some(subject));
            return;
        }
        let wrong_guesses = call.wrong_guesses.saturating_add(1);
        if wrong_guesses < Call::MAX_WRONG_GUESSES {
            self.state.edit().calls().insert(subject, Call { wrong_guesses, ..call });
        } else {
            self.state.edit().calls().remove(&subject);
        }
        self.audit(AuditEvent::Call(CallEvent::NumberRefused), Some(subject));
    }

    fn grant_to_caller(
        &mut self,
        subject: KeyedHash,
        run: SessionId,
        grant: CallGrant,
    ) -> Result<(), Rejection> {
        let call = self.call_of_run(subject, run)?;
        if !call.is_confirmed || self.actor != Actor::Helpdesk(call.request.operator) {
            return Err(Rejection::TokenInvalid);
        }
        let event = match &grant {
            CallGrant::Password => CallEvent::PasswordAllowed,
            CallGrant::Passcode(sealed) => {
                check_size(sealed)?;
                CallEvent::PasscodeShown
            }
        };
        self.state.edit().calls().insert(subject, Call { grant: Some(grant), ..call });
        self.audit(AuditEvent::Call(event), Some(subject));
        Ok(())
    }

    /// Updates a call whose own operator or run has caused a revocation. Below feature level 10 any other revocation ends it.
    pub(super) fn revoke_call(&mut self, subject: KeyedHash, run: Option<SessionId>) {
        let Some(call) = self.state.call(subject, self.at).cloned() else { return };
        if run.is_some() && run == call.run {
            self.state.edit().calls().insert(subject, Call { run: None, grant: None, ..call });
        } else if call.is_confirmed && self.actor == Actor::Helpdesk(call.request.operator) {
            // The revocation withdraws a passcode.
            let grant = call.grant.filter(|grant| *grant == CallGrant::Password);
            self.state.edit().calls().insert(subject, Call { grant, ..call });
        } else if self.state.level < FeatureLevel::TENTH {
            self.state.edit().calls().remove(&subject);
        }
    }

    fn call_of_run(&self, subject: KeyedHash, run: SessionId) -> Result<Call, Rejection> {
        self.state
            .call(subject, self.at)
            .filter(|call| call.run == Some(run) && !self.state.has_lost_basis(GrantKind::Call, subject))
            .cloned()
            .ok_or(Rejection::TokenInvalid)
    }
}

fn check_size(sealed: &Sealed) -> Result<(), Rejection> {
    if sealed.0.as_bytes().len() > Call::MAX_SEALED_BYTES { Err(Rejection::TooLarge) } else { Ok(()) }
}
