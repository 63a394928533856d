//! The form for mailed reports and for the allowance of users.

use crate::admin::context::AdminContext;
use crate::admin::form::described;
use crate::admin::form::edit::{Edit, Editor, Notice};
use crate::admin::form::fields::Fields;
use crate::admin::form::inputs::Section;
use crate::extract::Checked;
use crate::page_error::PageError;
use axum::response::Response;
use passquorum_domain::config::{ConfigChange, GeneralSettings, RealmConfig};
use passquorum_sites_engine::configuration::settings::reports::{ALLOWANCE, MAILED};

pub(in crate::admin) const PATH: &str = "/admin/reports/settings";
const AT: &str = "general.reports";

pub(in crate::admin) fn editor(config: &RealmConfig) -> Editor {
    let reports = &config.general.reports;
    let when =
        "The daily task Reports by email sends them, every day unless you give it other days under General.";
    Editor {
        title: "Reports by email, and user allowance".to_owned(),
        part: super::PART,
        action: PATH.to_owned(),
        sections: vec![
            Section::new("Reports by email", when, described::inputs(AT, MAILED, reports)),
            Section::new("Managed users", "", described::inputs(AT, ALLOWANCE, reports)),
        ],
        related: vec![(
            "/admin/general#f-general-schedules-reports".to_owned(),
            "Choose the days and the time".to_owned(),
        )],
        buttons: Vec::new(),
    }
}

pub(in crate::admin) async fn show(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    editor(&config).show(&context, config.revision, Notice::after(context.saved))
}

pub(in crate::admin) async fn save(
    context: AdminContext,
    Checked(form): Checked,
) -> Result<Response, PageError> {
    let config = context.seen(&form).await?;
    let mut fields = Fields::new(form);
    let reports = described::read(&mut fields, AT, &[MAILED, ALLOWANCE].concat(), &config.general.reports);
    let edit = Edit::new(
        &mut fields,
        ConfigChange::SetGeneral(GeneralSettings { reports, ..config.general.clone() }),
    )?
    .merging();
    editor(&config).save(&context, &fields, edit, |problems| problems).await
}
