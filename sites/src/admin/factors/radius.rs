//! The form for RADIUS. It has a section for each server, and an empty one for a further server.

use super::{FactorFormReader, FactorSettingsForm, PAGE_PATH, edit_form, inputs_with_secret};
use crate::admin::form::edit::EditForm;
use crate::admin::form::inputs::FormSection;
use crate::admin::form::setting_inputs;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::{FactorSettings, RadiusServer, RadiusSettings};
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::configuration::service_secrets::placeholder;
use passquorum_sites_engine::settings::factors::{RADIUS_SERVER_SETTINGS, RADIUS_SETTINGS, SHARED_SECRET};
use passquorum_sites_engine::settings::to_json_fields;
use serde_json::{Map, Value, json};

const FIELD_PREFIX: &str = "radius";

pub(super) struct RadiusForm;

fn values_or_defaults(radius: Option<&RadiusSettings>) -> Map<String, Value> {
    let defaults = json!({
        "label": "Token", "user_attribute": "sAMAccountName", "nas_identifier": "passquorum", "servers": [],
    });
    radius.map_or_else(|| to_json_fields(&defaults), to_json_fields)
}

/// The prefix of its inputs and the values of each server, and of a new one unless the limit is reached.
fn server_slots(radius: Option<&RadiusSettings>) -> impl Iterator<Item = (String, Map<String, Value>)> {
    let new = json!({ "address": "", "secret": placeholder(), "timeout": Span::seconds(5) });
    let servers = radius.into_iter().flat_map(|radius| &radius.servers).map(to_json_fields);
    let slots = servers.chain([to_json_fields(&new)]).take(FactorSettings::MAX_ENTRIES).enumerate();
    slots.map(|(index, values)| (format!("server.{index}"), values))
}

impl FactorSettingsForm for RadiusForm {
    fn editor(&self, config: &RealmConfig) -> EditForm {
        let radius = config.general.factors.radius.as_ref();
        let note =
            "Nodes try the servers in this order. Add every voter node as a RADIUS client on each server.";
        let mut sections = vec![FormSection::new(
            "RADIUS",
            note,
            setting_inputs::inputs(FIELD_PREFIX, RADIUS_SETTINGS, &values_or_defaults(radius)),
        )];
        sections.extend((1..).zip(server_slots(radius)).map(|(number, (prefix, values))| {
            let inputs = inputs_with_secret(&prefix, RADIUS_SERVER_SETTINGS, &SHARED_SECRET, &values);
            FormSection::new(format!("Server {number}"), "Leave the address empty for no server.", inputs)
                .with_key_input(format!("{prefix}.address"))
        }));
        edit_form("RADIUS servers", format!("{PAGE_PATH}/radius"), sections)
    }

    fn read(&self, reader: &mut FactorFormReader, _: &RealmConfig, next: &mut FactorSettings) {
        let mut servers = Vec::new();
        for (prefix, mut values) in server_slots(next.radius.as_ref()) {
            if reader.fields.text(&format!("{prefix}.address")).is_empty() {
                continue;
            }
            // Each wrong value is found by trying it alone among valid ones.
            values.insert("address".to_owned(), "localhost:1812".into());
            let build = |values| serde_json::from_value::<RadiusServer>(Value::Object(values));
            if let Some(server) =
                setting_inputs::read_with(&mut reader.fields, &prefix, RADIUS_SERVER_SETTINGS, values, build)
            {
                reader.read_secret(format!("radius.servers[{}]", servers.len()), &prefix, &SHARED_SECRET);
                servers.push(server);
            }
        }
        let build = |values| serde_json::from_value::<RadiusSettings>(Value::Object(values));
        let radius = setting_inputs::read_with(
            &mut reader.fields,
            FIELD_PREFIX,
            RADIUS_SETTINGS,
            values_or_defaults(next.radius.as_ref()),
            build,
        );
        next.radius =
            radius.filter(|_| !servers.is_empty()).map(|radius| RadiusSettings { servers, ..radius });
    }
}
