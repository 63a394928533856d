//! *Display user agreement*: a text that the user must accept to continue. Until they have proved who they are, the
//! text varies only by the typed name, so it does not reveal whether the user exists.

use super::{ActivityHandler, PreviewContext};
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts, text};
use crate::run::{RunContext, StepResult};
use crate::visitor::FormData;
use crate::visitor::step_form::{InputKind, Paragraph, StepField, StepForm};
use passquorum_async_methods::async_methods;
use passquorum_domain::policy::workflow::{AcceptAgreement, AgreementParameter};

#[async_methods]
impl ActivityHandler for AcceptAgreement {
    fn label(&self) -> &'static str {
        "Display user agreement"
    }

    fn key(&self) -> &'static str {
        "agreement"
    }

    fn description(&self) -> &'static str {
        "Shows a text that the user must accept."
    }

    fn part(&self) -> Option<MessageKey> {
        Some(MessageKey("part-agreement"))
    }

    async fn show(
        &self,
        context: &RunContext<'_>,
        _: Option<&FormData>,
        texts: &Texts,
    ) -> Result<StepForm, AppError> {
        Ok(build_form(split_paragraphs(&render_text(context, self).await?), texts))
    }

    fn example(&self, context: &PreviewContext<'_>) -> Option<StepForm> {
        let text = self.render(context.language, |parameter| match parameter {
            AgreementParameter::AccountName => "jdoe".to_owned(),
            AgreementParameter::DisplayName => "Jane Doe".to_owned(),
            AgreementParameter::WorkflowName => context.workflow.to_owned(),
            AgreementParameter::OrganisationName => context.organisation.to_owned(),
        });
        Some(build_form(split_paragraphs(&text), context.texts))
    }

    async fn submit(&self, _: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
        if form.text("accept").is_some() {
            return Ok(StepResult::passed());
        }
        let mut problems = FieldErrors::default();
        problems.add("accept", text::ACCEPT_FIRST);
        Ok(StepResult::retry(problems))
    }
}

fn split_paragraphs(text: &str) -> Vec<String> {
    let text = text.replace("\r\n", "\n");
    let paragraphs = text.split("\n\n").map(str::trim).filter(|paragraph| !paragraph.is_empty());
    paragraphs.map(str::to_owned).collect()
}

fn build_form(paragraphs: Vec<String>, texts: &Texts) -> StepForm {
    let accept = StepField::new("accept", texts.text("accept"), InputKind::Checkbox);
    let form = StepForm::new("AcceptAgreement", texts.text("agreement-title"), texts).with_fields([accept]);
    StepForm { text: paragraphs.into_iter().map(Paragraph::from).collect(), ..form }
}

async fn render_text(context: &RunContext<'_>, settings: &AcceptAgreement) -> Result<String, AppError> {
    let record = match context.user().filter(|_| context.is_authenticated()) {
        Some(user) => Some(context.open_directory(user).await?.read_user(user).await?),
        None => None,
    };
    let login_name = &context.progress.login_name;
    let masking = context.config().general.personal_data;
    Ok(settings.render(context.language(), |parameter| match (parameter, &record) {
        (AgreementParameter::AccountName, Some(record)) => masking.account_name(&record.account).into_owned(),
        (AgreementParameter::DisplayName, Some(record)) => {
            masking.display_name(&record.display_name).into_owned()
        }
        (AgreementParameter::AccountName | AgreementParameter::DisplayName, None) => {
            masking.account_name(login_name).into_owned()
        }
        (AgreementParameter::WorkflowName, _) => context.task_name(context.language()).to_owned(),
        (AgreementParameter::OrganisationName, _) => context.config().general.organisation.clone(),
    }))
}
