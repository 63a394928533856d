//! Turns state and audit records into lines that are equal for two runs of the same job.

use serde_json::Value;
use std::time::UNIX_EPOCH;
use uuid::Uuid;

/// Fields that count the runs, name the actor, or are encrypted with a random nonce. Only their presence is compared.
const VARYING_FIELDS: [&str; 8] = [
    "/revision",
    "/ConfigChanged",
    "state/events",
    "/last_used_at",
    "/made_by",
    "/secret",
    "/token",
    "webhooks/0/path",
];

/// A larger number is a time, in milliseconds since 1970.
const MIN_TIMESTAMP: i64 = 1_000_000_000_000;
const HOUR_MILLIS: i64 = 3_600_000;

/// One line for each value. Random ids are masked, and times are rounded to hours from now.
pub(super) fn from_json(path: &str, value: &Value) -> Vec<String> {
    if VARYING_FIELDS.iter().any(|&field| path.ends_with(field)) {
        return vec![path.to_owned()];
    }
    if let Some(time) = value.as_i64().filter(|number| *number > MIN_TIMESTAMP) {
        let now = i64::try_from(UNIX_EPOCH.elapsed().unwrap().as_millis()).unwrap();
        return vec![format!("{path} = in {} h", (time - now + HOUR_MILLIS / 2).div_euclid(HOUR_MILLIS))];
    }
    match value {
        Value::Object(fields) if !fields.is_empty() => {
            fields.iter().flat_map(|(name, field)| from_json(&format!("{path}/{name}"), field)).collect()
        }
        Value::Array(items) if !items.is_empty() => items
            .iter()
            .enumerate()
            .flat_map(|(index, item)| from_json(&format!("{path}/{index}"), item))
            .collect(),
        Value::String(text) if Uuid::parse_str(text).is_ok() => vec![format!("{path} = an id")],
        _ => vec![format!("{path} = {value}")],
    }
}

/// One line for each record, with its event and user. Notes are left out, because tokens cannot read them.
pub(super) fn from_audit(response: &Value) -> Vec<String> {
    let records = response["records"].as_array().unwrap().iter().filter(|record| !is_background(record));
    records
        .map(|record| {
            format!("audit {} of {}", from_json("", &record["event"]).join(", "), record["subject"])
        })
        .collect()
}

/// Whether the realm wrote a record in its own time, perhaps for an earlier run.
fn is_background(record: &Value) -> bool {
    let event = &record["event"];
    (record["actor"] == "Realm" && record["subject"].is_null())
        || event.get("MailClosed").is_some()
        || event["Backup"].is_object()
}
