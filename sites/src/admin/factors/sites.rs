//! The form for the addresses of the sites and the domain of passkeys.

use super::{FactorFormReader, FactorSettingsForm, PAGE_PATH, edit_form};
use crate::admin::form::edit::EditForm;
use crate::admin::form::inputs::FormSection;
use crate::admin::form::setting_inputs;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::FactorSettings;
use passquorum_sites_engine::settings::factors::SITE_SETTINGS;

pub(super) struct SitesForm;

impl FactorSettingsForm for SitesForm {
    fn editor(&self, config: &RealmConfig) -> EditForm {
        let note = "Enter the load balancer's URL, not those of individual nodes.";
        let section = FormSection::new(
            "Addresses",
            note,
            setting_inputs::inputs("", SITE_SETTINGS, &config.general.factors),
        );
        edit_form("Sites and passkeys", format!("{PAGE_PATH}/sites"), vec![section])
    }

    fn read(&self, reader: &mut FactorFormReader, _: &RealmConfig, next: &mut FactorSettings) {
        *next = setting_inputs::read(&mut reader.fields, "", SITE_SETTINGS, &*next);
    }
}
