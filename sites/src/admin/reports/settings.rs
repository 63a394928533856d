//! The form for emailed reports and for the allowance of users.

use crate::admin::context::AdminContext;
use crate::admin::form::edit::{EditForm, PageNotice, SubmittedEdit};
use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::FormSection;
use crate::admin::form::setting_inputs;
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use axum::response::Response;
use passquorum_domain::config::{ConfigChange, GeneralSettings, RealmConfig};
use passquorum_sites_engine::settings::reports::{ALLOWANCE_SETTINGS, EMAILED_REPORTS};

pub(in crate::admin) const PAGE_PATH: &str = "/admin/reports/settings";
const FIELD_PREFIX: &str = "general.reports";

pub(in crate::admin) fn edit_form(config: &RealmConfig) -> EditForm {
    let reports = &config.general.reports;
    let note = "The daily task Scheduled reports emails the selected reports, every day unless you give it other days under General.";
    EditForm {
        title: "Scheduled reports and user limit".to_owned(),
        menu_path: super::PAGE_PATH,
        action: PAGE_PATH.to_owned(),
        sections: vec![
            FormSection::new(
                "Scheduled reports",
                note,
                setting_inputs::inputs(FIELD_PREFIX, EMAILED_REPORTS, reports),
            ),
            FormSection::new(
                "Managed users",
                "",
                setting_inputs::inputs(FIELD_PREFIX, ALLOWANCE_SETTINGS, reports),
            ),
        ],
        related_links: vec![(
            "/admin/general#f-general-schedules-reports".to_owned(),
            "Choose the days and the time".to_owned(),
        )],
        buttons: Vec::new(),
    }
}

pub(in crate::admin) async fn show_form(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    edit_form(&config).show(&context, config.revision, PageNotice::after_save(context.saved_revision))
}

pub(in crate::admin) async fn submit_form(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.base_config(&form).await?;
    let mut fields = FormReader::new(form);
    let reports = setting_inputs::read(
        &mut fields,
        FIELD_PREFIX,
        &[EMAILED_REPORTS, ALLOWANCE_SETTINGS].concat(),
        &config.general.reports,
    );
    let edit = SubmittedEdit::new(
        &mut fields,
        ConfigChange::SetGeneral(GeneralSettings { reports, ..config.general.clone() }),
    )?
    .allow_merge();
    edit_form(&config).save(&context, &fields, edit, |problems| problems).await
}
