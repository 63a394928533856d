//! The rules by location, as they apply to the present request. A run is in a cookie, so each step may come from elsewhere.

use super::AddedProof;
use super::RunContext;
use crate::attempt::failure;
use crate::error::AppError;
use crate::locale::MessageKey;
use crate::methods::factor_status::FactorStatus;
use crate::visitor::step_form::StepForm;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::{Activity, WorkflowKind};
use passquorum_domain::state::audit::{Actor, AuditEvent, Site};
use passquorum_domain::state::command::Action;
use passquorum_domain::types::time::Timestamp;

impl RunContext<'_> {
    /// Why the run cannot continue at this location. It depends on the run's policy, which unknown names have too.
    pub(crate) fn location_refusal(&self) -> Result<Option<MessageKey>, AppError> {
        let progress = self.progress;
        // New employees open their link at home.
        if self.location == Location::Inside || progress.link.is_some() {
            return Ok(None);
        }
        let policy = self.policy()?;
        let id = progress.plan.map(|plan| plan.workflow);
        let workflow = policy.workflows.iter().find(|workflow| Some(workflow.id) == id);
        if !policy.safeguards.allows_task(progress.kind, self.location)
            || workflow.is_some_and(|workflow| !policy.is_open(workflow, self.location))
        {
            return Ok(Some(MessageKey("task-inside-only")));
        }
        let asks_too_little = policy.requires_more(self.location)
            && !progress.has_outside_rules
            && self.run_config.activities().iter().any(Activity::proves_without_password);
        let has_code_alone = self.voucher().is_some()
            && !matches!(progress.added_proof, Some((_, AddedProof::BeforeSpentCode)));
        Ok((asks_too_little || has_code_alone).then_some(MessageKey("task-moved-outside")))
    }

    fn allows_first_registration(&self, location: Location) -> Result<bool, AppError> {
        let ports = &self.app.ports;
        let state = ports.consensus.local_state();
        Ok(state.allows_first_registration(&self.policy()?.safeguards, self.subject(), location, ports.now()))
    }

    pub(crate) fn follows_method_list(&self) -> bool {
        let previous =
            self.progress.position.checked_sub(1).filter(|index| !self.progress.skipped.contains(index));
        matches!(
            previous.and_then(|index| self.run_config.activities().get(index)),
            Some(Activity::RegisterMethods(_))
        )
    }

    pub(crate) fn can_start_registration(&self) -> bool {
        self.policy().is_ok_and(|policy| {
            policy
                .workflow(WorkflowKind::Register)
                .is_some_and(|workflow| policy.is_open(workflow, self.location))
        })
    }

    /// Whether the user has registered nothing, and could do so here with their password.
    pub(crate) async fn should_register(&self) -> Result<bool, AppError> {
        Ok(self.can_start_registration()
            && !self.app.ports.consensus.local_state().ever_had_factor(self.subject())
            && self.allows_first_registration(self.location)?
            && self
                .reset_ability()
                .await
                .is_some_and(|ability| !ability.is_registered && ability.lasting_obstacle().is_none()))
    }

    pub(super) fn may_register_first(&self) -> Result<bool, AppError> {
        let location = if self.has_passed_contact() { Location::Inside } else { self.location };
        // Also after the doubt has ended: the run has not shown the password again.
        Ok((self.allows_first_registration(location)? && self.progress.password_doubted_until.is_none())
            || self.run_config.has_completed(self.progress, Activity::resists_stolen_password))
    }

    pub(super) fn has_password_inside(&self) -> bool {
        self.location == Location::Inside && self.has_current_password()
    }

    fn has_current_password(&self) -> bool {
        let is_password = |activity: &Activity| matches!(activity, Activity::AuthenticateWithPassword(_));
        self.progress.password_doubted_until.is_none()
            && self.run_config.has_completed(self.progress, is_password)
    }

    /// Whether only the location refuses the user's first registration, and they have a recorded contact.
    pub(crate) async fn may_register_by_contact(&self) -> Result<bool, AppError> {
        Ok(self.allows_first_registration(Location::Inside)?
            && self.is_first_registration_refused().await?
            && self.serving_contact().await?.is_some())
    }

    pub(crate) async fn is_first_registration_refused(&self) -> Result<bool, AppError> {
        if self.is_anonymous() || self.has_passcode() || self.may_register_first()? {
            return Ok(false);
        }
        let state = self.app.ports.request_state().await?;
        Ok(self.factor_status(&state).await? == FactorStatus::NeverHad)
    }

    async fn waiting_contact_start(&self) -> Result<Option<Timestamp>, AppError> {
        let (state, subject) = (self.app.ports.consensus.local_state(), self.subject());
        let start = state
            .contact(subject)
            .and_then(|contact| contact.serves_from)
            .filter(|from| *from > self.app.ports.now() && !state.is_contact_suspended(subject));
        Ok(if start.is_some() && !self.standing().await?.is_privileged() { start } else { None })
    }

    /// Tells a user whose password is not enough to register why that is so.
    pub(crate) async fn explain_refused_registration(
        &self,
        mut page: StepForm,
    ) -> Result<StepForm, AppError> {
        let ports = &self.app.ports;
        // Only a passcode helps then, which the page says already.
        let is_disputed = ports.consensus.local_state().has_open_objection(self.subject(), ports.now());
        if !is_disputed && self.is_first_registration_refused().await? {
            let doubted_until = self.progress.password_doubted_until;
            let (reason, advice) = if let Some(until) = doubted_until
                && self.allows_first_registration(self.location)?
            {
                let advice = MessageKey("registration-try-later").with("at", until);
                (self.texts().text("registration-password-new"), self.texts().format(&advice))
            } else if self.allows_first_registration(Location::Inside)? {
                match self.waiting_contact_start().await? {
                    Some(at) => [MessageKey("contact-serves-later"), MessageKey("registration-try-later")]
                        .map(|key| self.texts().format(&key.with("at", at)))
                        .into(),
                    None => (
                        self.texts().text("registration-inside-only"),
                        self.texts().text("registration-try-inside"),
                    ),
                }
            } else {
                (self.texts().text("registration-ended"), self.texts().text("registration-ask-passcode"))
            };
            page.title = reason;
            page.text.clear();
            for group in &mut page.groups {
                if let Some(note) =
                    group.fields.iter_mut().find(|field| field.name == StepForm::NEEDS_PASSCODE)
                {
                    note.label.clone_from(&advice);
                    group.legend = None;
                }
            }
        }
        Ok(page)
    }

    /// The proof that the run needs before the registration which it has reached. If none helps, it records the refusal, since the
    /// password may be stolen.
    pub(crate) async fn prepare_registration(&self) -> Result<Option<AddedProof>, AppError> {
        let registers = matches!(
            self.activity(),
            Some(
                Activity::RegisterMethods(_) | Activity::EditProfile(_) | Activity::RegisterPrivateAddress(_)
            )
        );
        if !registers || !self.is_first_registration_refused().await? {
            return Ok(None);
        }
        if self.has_current_password()
            && self.progress.added_proof.is_none()
            && self.may_register_by_contact().await?
        {
            return Ok(Some(AddedProof::Contact));
        }
        self.audit_location_refusal(failure::REGISTRATION).await.map(|()| None)
    }

    pub(crate) async fn audit_refusal(&self, causes: &[failure::FailureTerm]) -> Result<(), AppError> {
        let ports = &self.app.ports;
        let detail = failure::detail(&self.audit_note(), causes).seal(ports)?;
        let event = AuditEvent::NotServed(Site::SelfService);
        let action = Action::Record { event, subject: Some(self.subject()) };
        // A reload adds no second record.
        let request = self.progress.spend_request_id(ports, self.subject())?;
        ports.commit_with_id(request, Actor::Anonymous, action, Some(detail)).await.map(drop)
    }

    pub(crate) async fn audit_location_refusal(&self, reason: failure::FailureTerm) -> Result<(), AppError> {
        let note = format!("{}: {}", self.audit_note(), reason.0);
        let event = AuditEvent::NotServed(Site::SelfService);
        self.app.ports.record_audit(Actor::Anonymous, event, Some(self.subject()), &note).await
    }
}
