//! The form for RADIUS. It has a section for each server, and an empty one for a further server.

use super::{PART, PartForm, Reading, editor, with_secret};
use crate::admin::form::described;
use crate::admin::form::edit::Editor;
use crate::admin::form::inputs::Section;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::{FactorSettings, Radius, RadiusServer};
use passquorum_domain::types::time::Span;
use passquorum_sites_engine::configuration::service_secrets::pending;
use passquorum_sites_engine::configuration::settings::factors::{RADIUS, SERVER, SHARED_SECRET};
use passquorum_sites_engine::configuration::settings::fields_of;
use serde_json::{Map, Value, json};

const AT: &str = "radius";

pub(super) struct Servers;

fn values(radius: Option<&Radius>) -> Map<String, Value> {
    let usual = json!({
        "label": "Token", "user_attribute": "sAMAccountName", "nas_identifier": "passquorum", "servers": [],
    });
    radius.map_or_else(|| fields_of(&usual), fields_of)
}

/// The prefix of its inputs and the values of each server, and of a new one unless the limit is reached.
fn slots(radius: Option<&Radius>) -> impl Iterator<Item = (String, Map<String, Value>)> {
    let new = json!({ "address": "", "secret": pending(), "timeout": Span::seconds(5) });
    let servers = radius.into_iter().flat_map(|radius| &radius.servers).map(fields_of);
    let slots = servers.chain([fields_of(&new)]).take(FactorSettings::MAX_ENTRIES).enumerate();
    slots.map(|(place, values)| (format!("server.{place}"), values))
}

impl PartForm for Servers {
    fn editor(&self, config: &RealmConfig) -> Editor {
        let radius = config.general.factors.radius.as_ref();
        let note = "Nodes try the servers in this order. Add every voter as a client on each server.";
        let mut sections = vec![Section::new("RADIUS", note, described::inputs(AT, RADIUS, &values(radius)))];
        sections.extend((1..).zip(slots(radius)).map(|(number, (at, values))| {
            let inputs = with_secret(&at, SERVER, &SHARED_SECRET, &values);
            Section::new(format!("Server {number}"), "Leave the address empty for no server.", inputs)
                .only_with(format!("{at}.address"))
        }));
        editor("RADIUS servers", format!("{PART}/radius"), sections)
    }

    fn read(&self, reading: &mut Reading, _: &RealmConfig, next: &mut FactorSettings) {
        let mut servers = Vec::new();
        for (at, mut values) in slots(next.radius.as_ref()) {
            if reading.fields.text(&format!("{at}.address")).is_empty() {
                continue;
            }
            // Each wrong value is found by trying it alone among valid ones.
            values.insert("address".to_owned(), "localhost:1812".into());
            let build = |values| serde_json::from_value::<RadiusServer>(Value::Object(values));
            if let Some(server) = described::read_as(&mut reading.fields, &at, SERVER, values, build) {
                reading.secret(format!("radius.servers[{}]", servers.len()), &at, &SHARED_SECRET);
                servers.push(server);
            }
        }
        let build = |values| serde_json::from_value::<Radius>(Value::Object(values));
        let radius = described::read_as(&mut reading.fields, AT, RADIUS, values(next.radius.as_ref()), build);
        next.radius = radius.filter(|_| !servers.is_empty()).map(|radius| Radius { servers, ..radius });
    }
}
