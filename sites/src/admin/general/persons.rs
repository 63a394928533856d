//! Builds and reads the general settings for personal data, for how users identify themselves, and for their search.

use crate::admin::form::described;
use crate::admin::form::fields::Fields;
use crate::admin::form::inputs::{Control, Section};
use passquorum_domain::config::{GeneralSettings, LogonIdentifier, LogonSettings, PersonSearch};
use passquorum_sites_engine::configuration::settings::general as settings;
use std::collections::BTreeSet;

const LOGON: &str = "general.logon";
const IDENTIFIER: &str = "general.logon.identifier";
const SEARCH: &str = "general.logon.search";
/// The form's defaults.
static USUAL_SEARCH: PersonSearch = PersonSearch { most: 5, shown: BTreeSet::new() };

/// The sections with the realm's values.
pub(crate) fn sections(general: &GeneralSettings) -> [Section; 3] {
    let logon = &general.logon;
    let identifier = logon.identifier.clone().unwrap_or_else(no_identifier);
    let mut identity = described::inputs(IDENTIFIER, settings::IDENTIFIER, &identifier);
    identity.extend(described::inputs(LOGON, settings::LOGON, logon));
    let mut search = vec![described::own(LOGON, &settings::SEARCH, Control::Check(logon.search.is_some()))];
    let searched = logon.search.as_ref().unwrap_or(&USUAL_SEARCH);
    search.extend(described::inputs(SEARCH, settings::PERSON_SEARCH, searched));
    [
        Section::new(
            "Personal data",
            "Operators always see the name of the user that they help. The audit always records names.",
            described::inputs("general", settings::PERSONAL_DATA, general),
        ),
        Section::new(
            "How users identify themselves",
            "These settings are for the Self-Service site. Operators and administrators sign in with their logon names.",
            identity,
        ),
        Section::new("Search without signing in", "Off by default.", search),
    ]
}

/// The empty identifier, which means that users enter their logon name.
fn no_identifier() -> LogonIdentifier {
    LogonIdentifier { attribute: String::new(), label: String::new() }
}

/// Reads how users identify themselves.
pub(crate) fn read_logon(fields: &mut Fields, present: &LogonSettings) -> LogonSettings {
    let identifier = described::read(fields, IDENTIFIER, settings::IDENTIFIER, &no_identifier());
    let search = described::read(fields, SEARCH, settings::PERSON_SEARCH, &USUAL_SEARCH);
    LogonSettings {
        identifier: (identifier != no_identifier()).then_some(identifier),
        search: fields.is_checked(SEARCH).then_some(search),
        ..described::read(fields, LOGON, settings::LOGON, present)
    }
}
