//! A record in the Common Event Format, version 0.

use super::{PRODUCT_NAME, PRODUCT_VERSION, SiemRecord};

/// The most characters of the header's name.
const MAX_NAME_LEN: usize = 512;

/// One line, of at most [`super::MAX_RECORD_BYTES`] bytes.
pub fn format_line(record: &SiemRecord) -> String {
    record.format_bounded(format_record)
}

fn format_record(record: &SiemRecord) -> String {
    let time = record.time.0.to_string();
    let seq = record.seq.to_string();
    let node = record.node.map(|node| node.to_string());
    let standard = [
        ("rt", Some(time.as_str())),
        ("externalId", Some(seq.as_str())),
        ("outcome", Some(record.outcome.name())),
        ("suid", record.actor_id.as_deref()),
        ("suser", record.operator.as_deref()),
        ("duid", record.user_id()),
        ("duser", record.person.as_deref()),
    ];
    let custom = [
        ("cn1", "node", node.as_deref()),
        ("cs1", "actor", Some(record.actor.into())),
        ("cs2", "note", record.note.as_deref()),
        ("cs3", "truncated", record.truncated.then_some("true")),
        ("cs4", "previous", record.previous.as_deref()),
        ("cs5", "hash", record.hash.as_deref()),
    ];
    let standard =
        standard.into_iter().filter_map(|(key, text)| Some(format!("{key}={}", escape_value(text?))));
    let custom = custom
        .into_iter()
        .filter_map(|(key, label, text)| Some(format!("{key}Label={label} {key}={}", escape_value(text?))));
    let extension = standard.chain(custom).collect::<Vec<_>>().join(" ");
    let severity = if record.is_warning() { 5 } else { 1 };
    let event = record.event.as_str();
    let name = escape_header(&record.text);
    format!("CEF:0|{PRODUCT_NAME}|{PRODUCT_NAME}|{PRODUCT_VERSION}|{event}|{name}|{severity}|{extension}")
}

/// A header has no escape for a line break.
fn escape_header(text: &str) -> String {
    let plain: String = text.chars().take(MAX_NAME_LEN).map(to_printable).collect();
    plain.replace('\\', "\\\\").replace('|', "\\|")
}

fn escape_value(text: &str) -> String {
    let escaped = text.replace('\\', "\\\\").replace('=', "\\=").replace('\n', "\\n").replace('\r', "\\r");
    escaped.chars().map(to_printable).collect()
}

/// Some readers end a line at other characters than a line feed.
fn to_printable(character: char) -> char {
    if character.is_control() || matches!(character, '\u{2028}' | '\u{2029}') { ' ' } else { character }
}
