//! A code to the recorded contact, by email or as a text message. A run offers it only after a proof.

use super::{CodePurpose, SEND_BUTTON, build_form, lifetime_minutes, send_code, verify_code};
use crate::contacts::Contact;
use crate::contacts::messages::ContactSender;
use crate::error::AppError;
use crate::locale::{MessageKey, Texts};
use crate::run::{ActivityState, RunContext, StepResult, task_changed_error};
use crate::visitor::FormData;
use crate::visitor::step_form::StepForm;
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::policy::workflow::EmailCodeAuthentication;
use passquorum_domain::ports::random_uuid;
use passquorum_domain::types::ids::ExchangeId;

pub(super) async fn show(
    context: &RunContext<'_>,
    settings: EmailCodeAuthentication,
    texts: &Texts,
) -> Result<StepForm, AppError> {
    let (_, contact) = context.serving_contact().await?.ok_or_else(task_changed_error)?;
    let is_sent = context.progress.activity_state.code_sent;
    let (lead, minutes) = (MessageKey("contact-sent-to"), lifetime_minutes(settings));
    let mut form =
        build_form(&contact.masked().into(), is_sent.then_some(lead), settings.digits, minutes, texts);
    form.title = texts.text("contact-code-title");
    Ok(form)
}

pub(super) async fn submit(
    context: &RunContext<'_>,
    settings: EmailCodeAuthentication,
    form: &FormData,
) -> Result<StepResult, AppError> {
    let (id, contact) = context.serving_contact().await?.ok_or_else(task_changed_error)?;
    let purpose = CodePurpose::Contact(id);
    if form.text(SEND_BUTTON).is_none() {
        return Ok(verify_code(context, settings, purpose, form).await?.by_method(MethodId::RecordedContact));
    }
    let record = context.read_account().await?;
    let to = if let Contact::Address(address) = &contact { Some((&record, address)) } else { None };
    let code = match send_code(context, settings, purpose, to).await? {
        Ok(code) => code,
        Err(problems) => return Ok(StepResult::retry(problems)),
    };
    if let Contact::Number { canonical, .. } = &contact {
        let ports = &context.app.ports;
        let sender = ContactSender {
            ports,
            tokens: &context.app.provider_tokens,
            config: context.config(),
            policy: context.policy()?,
            subject: context.subject(),
            language: context.language(),
        };
        let (id, message) =
            (ExchangeId(random_uuid(&*ports.entropy)), (MessageKey("provider-message-code"), "code"));
        sender.text(id, canonical, message, code.expose(), context.audit_note()).await?;
    }
    Ok(StepResult::stay(ActivityState { code_sent: true, ..context.progress.activity_state.clone() }))
}
