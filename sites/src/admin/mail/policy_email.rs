//! The sender and the logo of one policy's emails.

use super::PAGE_PATH;
use crate::admin::context::AdminContext;
use crate::admin::form::edit::{EditForm, PageNotice, SubmittedEdit};
use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::{EditInput, FormSection, InputControl};
use crate::admin::form::setting_inputs;
use crate::admin::form::upload::MultipartForm;
use crate::admin::general::branding::read_logo;
use crate::admin::policy::find_policy;
use crate::page_error::PageError;
use crate::view::branding::LogoPreview;
use axum::extract::Path;
use axum::response::Response;
use passquorum_domain::config::{Branding, ConfigChange, ConfigProblem, Logo};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_sites_engine::settings::email::{POLICY_EMAIL, POLICY_LOGO};

const FIELD_PREFIX: &str = "mail";

pub(super) fn page_path(policy: &ManagementPolicy) -> String {
    format!("{PAGE_PATH}/policies/{}", policy.id)
}

pub(crate) fn edit_form(policy: &ManagementPolicy) -> EditForm {
    let mut inputs = setting_inputs::inputs(FIELD_PREFIX, POLICY_EMAIL, &policy.email);
    let file = InputControl::File { value: String::new(), accept: "image/png,image/jpeg" };
    inputs.push(setting_inputs::custom_input(FIELD_PREFIX, &POLICY_LOGO, file));
    let logo = policy.email.logo.clone().map(Logo::from);
    if logo.is_some() {
        inputs.push(EditInput::checkbox("mail.logo.remove", "Remove the logo", "", false));
    }
    let mut section = FormSection::new("Sender and logo", "For emails to the users of this policy.", inputs);
    section.logos = LogoPreview::for_branding(&Branding { logo, ..Branding::default() });
    let action = page_path(policy);
    EditForm {
        title: format!("Emails of policy {}", policy.name),
        menu_path: PAGE_PATH,
        sections: vec![section],
        related_links: vec![(format!("{action}/texts"), "Edit the email texts of this policy".to_owned())],
        buttons: Vec::new(),
        action,
    }
}

pub(crate) async fn show_form(context: AdminContext, Path(id): Path<String>) -> Result<Response, PageError> {
    let config = context.config().await?;
    let notice = PageNotice::after_save(context.saved_revision);
    edit_form(find_policy(&config, &id)?).show(&context, config.revision, notice)
}

pub(crate) async fn submit_form(
    context: AdminContext,
    Path(id): Path<String>,
    MultipartForm(form): MultipartForm,
) -> Result<Response, PageError> {
    let config = context.base_config(&form).await?;
    let current = find_policy(&config, &id)?;
    let mut fields = FormReader::new(form);
    let mut email = setting_inputs::read(&mut fields, FIELD_PREFIX, POLICY_EMAIL, &current.email);
    let logo = current.email.logo.clone().map(Logo::from);
    email.logo = read_logo(&mut fields, FIELD_PREFIX, POLICY_LOGO.field, logo.as_ref()).map(Into::into);
    let change = ConfigChange::PutPolicy(Box::new(ManagementPolicy { email, ..current.clone() }));
    let edit = SubmittedEdit::new(&mut fields, change)?.allow_merge();
    edit_form(current).save(&context, &fields, edit, locate_problems).await
}

fn locate_problems(mut problems: Vec<ConfigProblem>) -> Vec<ConfigProblem> {
    for problem in &mut problems {
        if let Some((_, name)) = problem.field.split_once("].mail.") {
            problem.field = format!("{FIELD_PREFIX}.{name}");
        }
    }
    problems
}
