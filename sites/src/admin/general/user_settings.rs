//! Builds and reads the general settings for personal data, for how users identify themselves, and for their search.

use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::{FormSection, InputControl};
use crate::admin::form::setting_inputs;
use passquorum_domain::config::{GeneralSettings, LogonIdentifier, LogonSettings, PersonSearch};
use passquorum_sites_engine::settings::general as settings;
use std::collections::BTreeSet;

const LOGON_PREFIX: &str = "general.logon";
const IDENTIFIER_PREFIX: &str = "general.logon.identifier";
const SEARCH_PREFIX: &str = "general.logon.search";
/// The form's defaults.
static DEFAULT_SEARCH: PersonSearch = PersonSearch { max_results: 5, attributes: BTreeSet::new() };

/// The sections with the realm's values.
pub(crate) fn sections(general: &GeneralSettings) -> [FormSection; 3] {
    let logon = &general.logon;
    let identifier = logon.identifier.clone().unwrap_or_else(empty_identifier);
    let mut identity = setting_inputs::inputs(IDENTIFIER_PREFIX, settings::IDENTIFIER_SETTINGS, &identifier);
    identity.extend(setting_inputs::inputs(LOGON_PREFIX, settings::LOGON_SETTINGS, logon));
    let mut search = vec![setting_inputs::custom_input(
        LOGON_PREFIX,
        &settings::SEARCH_ENABLED,
        InputControl::Checkbox(logon.search.is_some()),
    )];
    let search_settings = logon.search.as_ref().unwrap_or(&DEFAULT_SEARCH);
    search.extend(setting_inputs::inputs(SEARCH_PREFIX, settings::PERSON_SEARCH, search_settings));
    [
        FormSection::new(
            "Personal data",
            "Operators always see the name of the user that they help. The audit log always records names.",
            setting_inputs::inputs("general", settings::PERSONAL_DATA, general),
        ),
        FormSection::new(
            "How users identify themselves",
            "These settings are for the Self-Service site. Operators and administrators sign in with their logon names.",
            identity,
        ),
        FormSection::new("Search without signing in", "Off by default.", search),
    ]
}

/// The empty identifier, which means that users enter their logon name.
fn empty_identifier() -> LogonIdentifier {
    LogonIdentifier { attribute: String::new(), label: String::new() }
}

/// Reads how users identify themselves.
pub(crate) fn read_logon(fields: &mut FormReader, current: &LogonSettings) -> LogonSettings {
    let identifier =
        setting_inputs::read(fields, IDENTIFIER_PREFIX, settings::IDENTIFIER_SETTINGS, &empty_identifier());
    let search = setting_inputs::read(fields, SEARCH_PREFIX, settings::PERSON_SEARCH, &DEFAULT_SEARCH);
    LogonSettings {
        identifier: (identifier != empty_identifier()).then_some(identifier),
        search: fields.is_checked(SEARCH_PREFIX).then_some(search),
        ..setting_inputs::read(fields, LOGON_PREFIX, settings::LOGON_SETTINGS, current)
    }
}
