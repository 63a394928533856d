//! The form for one identity provider, which the realm reaches by OpenID Connect.

use super::{
    FactorFormReader, FactorSettingsForm, PAGE_PATH, edit_form, inputs_with_secret, remove_secret_checkbox,
    replace_or_push,
};
use crate::admin::form::edit::EditForm;
use crate::admin::form::inputs::{EditInput, FormSection};
use crate::admin::form::setting_inputs;
use passquorum_domain::config::factors::{ClaimedGroup, FactorSettings, OidcIssuer};
use passquorum_domain::config::{DomainConnection, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::types::ids::ConnectionId;
use passquorum_sites_engine::settings::factors::{
    ASSURANCE_SETTINGS, CLAIMED_GROUPS, CLIENT_SECRET, GROUPS_CLAIM, ISSUER_SETTINGS,
};
use passquorum_sites_engine::settings::to_json_fields;
use serde_json::json;

const FIELD_PREFIX: &str = "issuer";
const REDIRECT_URI_HINT: &str =
    "At the provider, add each site URL followed by /openid/return as a redirect URI.";
const STRENGTH_HINT: &str = "If the domain password alone signs a user in at the provider, anyone who steals that password also passes this method. \
    Require a strong sign-in, or state why none is needed.";
const NO_ASSURANCE_MESSAGE: &str =
    "enter the values that show a strong sign-in, or select one of the two checkboxes below";
/// Stands between a value of the claim and its group. Both may contain `=`.
const MAPPING_SEPARATOR: &str = "->";

pub(super) struct IssuerForm {
    issuer: OidcIssuer,
    /// Its index among the stored issuers.
    index: Option<usize>,
}

impl IssuerForm {
    pub(super) fn new() -> Option<Self> {
        let defaults = json!({
            "name": "company", "label": "", "url": "https://localhost", "client": "", "scopes": ["profile"],
            "claim": "", "attribute": "userPrincipalName",
        });
        Some(Self { issuer: serde_json::from_value(defaults).ok()?, index: None })
    }

    pub(super) fn find(settings: &FactorSettings, name: &str) -> Option<Self> {
        let (index, issuer) =
            settings.issuers.iter().enumerate().find(|(_, issuer)| issuer.name.as_str() == name)?;
        Some(Self { issuer: issuer.clone(), index: Some(index) })
    }

    fn groups_input(&self, connection: &DomainConnection) -> EditInput {
        let groups = self.issuer.groups.iter().filter(|group| group.connection == connection.id);
        let lines = groups.map(|group| format!("{} {MAPPING_SEPARATOR} {}", group.value, group.group));
        let label = format!("{}, in {}", CLAIMED_GROUPS.label, connection.alias);
        EditInput::lines(groups_input_name(connection.id), &label, CLAIMED_GROUPS.hint, lines)
            .append_hint("One per line, such as admins -> CN=Admins,DC=corp,DC=example.")
    }
}

fn groups_input_name(connection: ConnectionId) -> String {
    format!("{FIELD_PREFIX}.{}.{connection}", CLAIMED_GROUPS.field)
}

fn parse_claimed_group(line: &str, connection: ConnectionId) -> Result<ClaimedGroup, String> {
    let (value, group) = line
        .split_once(MAPPING_SEPARATOR)
        .ok_or_else(|| format!("lacks {MAPPING_SEPARATOR} between value and group"))?;
    let group = DistinguishedName::parse(group.trim()).map_err(|error| format!("names no group: {error}"))?;
    Ok(ClaimedGroup { value: value.trim().to_owned(), connection, group })
}

impl FactorSettingsForm for IssuerForm {
    fn editor(&self, config: &RealmConfig) -> EditForm {
        let issuer = &self.issuer;
        let mut values = to_json_fields(issuer);
        if self.index.is_none() {
            values.remove("url");
        }
        let mut client = inputs_with_secret(FIELD_PREFIX, ISSUER_SETTINGS, &CLIENT_SECRET, &values);
        client.extend(issuer.secret.as_ref().map(|_| remove_secret_checkbox(FIELD_PREFIX)));
        let mut groups = setting_inputs::inputs(FIELD_PREFIX, &[GROUPS_CLAIM], issuer);
        groups.extend(config.user_connections().map(|connection| self.groups_input(connection)));
        let sections = vec![
            FormSection::new("OpenID Connect", REDIRECT_URI_HINT, client),
            FormSection::new(
                "Sign-in strength",
                STRENGTH_HINT,
                setting_inputs::inputs(FIELD_PREFIX, ASSURANCE_SETTINGS, issuer),
            ),
            FormSection::new(
                "Roles from the provider",
                "This applies only if administrators or operators sign in at this provider.",
                groups,
            ),
        ];
        if self.index.is_none() {
            return edit_form("New identity provider", format!("{PAGE_PATH}/new-issuer"), sections);
        }
        let action = format!("{PAGE_PATH}/issuer-{}", issuer.name);
        let buttons = vec![(format!("{action}/remove"), "Remove this identity provider", true)];
        EditForm { buttons, ..edit_form(format!("Identity provider {}", issuer.name), action, sections) }
    }

    fn read(&self, reader: &mut FactorFormReader, config: &RealmConfig, next: &mut FactorSettings) {
        let fields = &mut reader.fields;
        let issuer = setting_inputs::read(
            fields,
            FIELD_PREFIX,
            &[ISSUER_SETTINGS, ASSURANCE_SETTINGS, &[GROUPS_CLAIM]].concat(),
            &self.issuer,
        );
        if self.index.is_none() && issuer.lacks_assurance() {
            fields.add_problem(&format!("{FIELD_PREFIX}.assurance_values"), NO_ASSURANCE_MESSAGE);
        }
        let groups = config.user_connections().flat_map(|connection| {
            fields.parse_lines_with(&groups_input_name(connection.id), |line| {
                parse_claimed_group(line, connection.id)
            })
        });
        let index =
            replace_or_push(&mut next.issuers, self.index, OidcIssuer { groups: groups.collect(), ..issuer });
        reader.read_secret(format!("issuers[{index}]"), FIELD_PREFIX, &CLIENT_SECRET);
    }
}
