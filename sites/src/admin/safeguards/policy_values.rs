//! The dates, limits and exceptions of the safeguards in one policy.

use super::PAGE_PATH;
use crate::admin::context::AdminContext;
use crate::admin::form::edit::{EditForm, PageNotice, SubmittedEdit};
use crate::admin::form::fields::FormReader;
use crate::admin::form::groups::{group_inputs, read_groups};
use crate::admin::form::inputs::FormSection;
use crate::admin::form::{lookup, setting_inputs};
use crate::admin::policy::find_policy;
use crate::admin::policy::policy_form::locate_problems;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use axum::extract::Path;
use axum::response::Response;
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_sites_engine::settings::Setting;
use passquorum_sites_engine::settings::policy::{
    DEPUTIES, GUESS_LIMIT_SETTINGS, IMPOSTOR_SETTINGS, LOCATION_SETTINGS, PROTECTED_GROUPS,
    SAFEGUARD_SETTINGS, VOUCHING,
};

const FIELD_PREFIX: &str = "safeguards";
const PROTECTED_GROUPS_FIELD: &str = "safeguards.protected_groups";
const DEPUTIES_FIELD: &str = "safeguards.deputies";
const SECTIONS: [(&str, &[Setting]); 5] = [
    ("Registration and the company network", LOCATION_SETTINGS),
    ("Helpdesk and notifications", IMPOSTOR_SETTINGS),
    ("Guessing", GUESS_LIMIT_SETTINGS),
    ("Accounts", SAFEGUARD_SETTINGS),
    ("Vouching", &[VOUCHING]),
];

pub(crate) fn edit_form(policy: &ManagementPolicy, config: &RealmConfig) -> EditForm {
    let mut sections = Vec::from(SECTIONS.map(|(title, settings)| {
        FormSection::new(title, "", setting_inputs::inputs(FIELD_PREFIX, settings, &policy.safeguards))
    }));
    let deputies = group_inputs(DEPUTIES_FIELD, config, &policy.safeguards.deputies);
    sections.push(FormSection::new(DEPUTIES.label, DEPUTIES.hint, deputies));
    let groups = group_inputs(PROTECTED_GROUPS_FIELD, config, &policy.safeguards.protected_groups);
    sections.push(FormSection::new(PROTECTED_GROUPS.label, PROTECTED_GROUPS.hint, groups));
    EditForm {
        title: format!("Safeguards of the policy {}", policy.name),
        menu_path: PAGE_PATH,
        action: format!("{PAGE_PATH}/{}", policy.id),
        sections,
        related_links: vec![(PAGE_PATH.to_owned(), "Switches for all policies".to_owned())],
        buttons: Vec::new(),
    }
}

pub(crate) async fn show_form(context: AdminContext, Path(id): Path<String>) -> Result<Response, PageError> {
    let config = context.config().await?;
    let notice = PageNotice::after_save(context.saved_revision);
    edit_form(find_policy(&config, &id)?, &config).show(&context, config.revision, notice)
}

pub(crate) async fn submit_form(
    context: AdminContext,
    Path(id): Path<String>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.base_config(&form).await?;
    let mut policy = find_policy(&config, &id)?.clone();
    let editor = edit_form(&policy, &config);
    let mut fields = FormReader::new(form);
    lookup::resolve_short_names(&context.app.ports, &config, &editor.sections, &mut fields).await;
    for (_, settings) in SECTIONS {
        policy.safeguards = setting_inputs::read(&mut fields, FIELD_PREFIX, settings, &policy.safeguards);
    }
    policy.safeguards.protected_groups = read_groups(&mut fields, PROTECTED_GROUPS_FIELD, &config);
    policy.safeguards.deputies = read_groups(&mut fields, DEPUTIES_FIELD, &config);
    let change = ConfigChange::PutPolicy(Box::new(policy.clone()));
    let edit = SubmittedEdit::new(&mut fields, change)?.allow_merge();
    editor.save(&context, &fields, edit, |problems| locate_problems(problems, &policy)).await
}
