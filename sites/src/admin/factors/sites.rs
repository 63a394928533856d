//! The form for the addresses of the sites and the domain of passkeys.

use super::{PART, PartForm, Reading, editor};
use crate::admin::form::described;
use crate::admin::form::edit::Editor;
use crate::admin::form::inputs::Section;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::FactorSettings;
use passquorum_sites_engine::configuration::settings::factors::SITES;

pub(super) struct SitesForm;

impl PartForm for SitesForm {
    fn editor(&self, config: &RealmConfig) -> Editor {
        let note = "Enter the load balancer's URL, not those of individual nodes.";
        let section = Section::new("Addresses", note, described::inputs("", SITES, &config.general.factors));
        editor("Sites and passkeys", format!("{PART}/sites"), vec![section])
    }

    fn read(&self, reading: &mut Reading, _: &RealmConfig, next: &mut FactorSettings) {
        *next = described::read(&mut reading.fields, "", SITES, &*next);
    }
}
