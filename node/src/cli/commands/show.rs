//! `show`: finds one object by its name or id, and prints an entry of one of the API's lists.

use super::table::format_table;
use super::{CliError, data_dir, escape_controls, print_line};
use crate::cli::args::ObjectArgs;
use crate::cli::client::LocalClient;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::utc;
use serde_json::Value;

/// An id counts before a name, since names can repeat. `command` lists the items.
pub(super) fn find_one<'a, T>(
    items: &'a [T],
    id_and_name: impl Fn(&T) -> [String; 2],
    input: &str,
    command: &str,
) -> Result<&'a T, CliError> {
    let mut matches = Vec::new();
    let mut ids = Vec::new();
    for item in items {
        let [id, name] = id_and_name(item);
        if !id.is_empty() && id.eq_ignore_ascii_case(input) {
            return Ok(item);
        }
        if !name.is_empty() && passquorum_text::eq_folded(&name, input) {
            matches.push(item);
            ids.push(id);
        }
    }
    let problem = match matches.as_slice() {
        [item] => return Ok(*item),
        [] => format!("not found; see the names with: passquorum {command}"),
        _ => format!("several have this name; use one of these ids: {}", ids.join(", ")),
    };
    Err(CliError::usage(escape_controls(&format!("{input}: {problem}"))))
}

/// Finds the value of an option, and lists the names if there is no such item. `command` adds one.
pub(super) fn find_for_option<'a, T>(
    items: &'a [T],
    id_and_name: impl Fn(&T) -> [String; 2],
    input: &str,
    option: &str,
    command: &str,
) -> Result<&'a T, CliError> {
    let spellings: Vec<_> =
        items.iter().flat_map(|item| id_and_name(item).map(|text| (text, item))).collect();
    let found = passquorum_text::find_by_name(&spellings, |(text, _)| text, input);
    found.map(|(_, item)| *item).ok_or_else(|| {
        let names: Vec<_> = items.iter().map(id_and_name).map(|[_, name]| name).collect();
        let remedy = if names.is_empty() {
            format!("the realm has none yet; add one with passquorum {command}")
        } else {
            format!("there are: {}", names.join(", "))
        };
        CliError::usage(escape_controls(&format!("{option} {input}: not found; {remedy}")))
    })
}

/// Shows one entry of the lists with these names in the API.
pub(super) async fn run(args: &ObjectArgs, command: &str, lists: &[&str]) -> Result<(), CliError> {
    let client = LocalClient::new(data_dir(&args.output.local.dir)?);
    let mut entries: Vec<Value> = Vec::new();
    for list in lists {
        let response: Value = client.get(&format!("/api/v1/{list}")).await?;
        // A list is the whole response, or its field of the same name.
        entries.extend(response.get(*list).unwrap_or(&response).as_array().into_iter().flatten().cloned());
    }
    let id_and_name = |entry: &Value| {
        let id = entry.get("id").or_else(|| entry.get("guid"));
        [id, entry.get("name")].map(|value| value.map(format_value).unwrap_or_default())
    };
    let entry = find_one(&entries, id_and_name, &args.name, &format!("{command} list"))?;
    print_line(&if args.output.json { entry.to_string() } else { format_entry(entry) })
}

fn format_entry(entry: &Value) -> String {
    let fields = entry.as_object().into_iter().flatten().filter(|(_, value)| !value.is_null());
    let rows = fields.map(|(key, value)| {
        let is_time = key.ends_with("_at") || matches!(key.as_str(), "leaving_since" | "seen" | "key_made");
        let time = value.as_u64().filter(|_| is_time).map(Timestamp);
        [key.replace('_', " "), escape_controls(&time.map_or_else(|| format_value(value), utc::format))]
    });
    format_table(&rows.collect::<Vec<_>>())
}

fn format_value(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Array(items) => items.iter().map(format_value).collect::<Vec<_>>().join(", "),
        other => other.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn a_repeated_name_needs_an_id() {
        let items = [["1", "2"], ["2", "ci"], ["3", "CI"], ["4", "Backup"]];
        let find = |input: &str| {
            let found = find_one(&items, |item| item.map(str::to_owned), input, "token list");
            found.map(|[id, _]| *id).map_err(|error| error.message)
        };
        assert_eq!(find("2"), Ok("2"));
        assert_eq!(find("backup"), Ok("4"));
        assert!(find("ci").unwrap_err().ends_with("ids: 2, 3"));
        assert!(find("other").unwrap_err().ends_with("passquorum token list"));
    }

    #[test]
    fn an_entry_has_readable_times_and_no_control_characters() {
        let entry = json!({ "id": 7, "made_at": 1000, "name": "a\nb", "used_by": null });
        assert_eq!(format_entry(&entry), "id       7\nmade at  1970-01-01T00:00:01Z\nname     a\\nb");
    }
}
