//! The formats of records for other systems: their fields, their escaping and their size.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "what a test reads must be there")]

use passquorum_domain::state::audit::EventOutcome;
use passquorum_domain::types::ids::NodeId;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites_engine::audit::siem::{ActorKind, MAX_RECORD_BYTES, SiemRecord, cef, ocsf, syslog};
use proptest::prelude::*;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

fn reset() -> SiemRecord {
    SiemRecord {
        seq: 7,
        time: Timestamp(1_798_064_498_020),
        event: "password.reset".to_owned(),
        outcome: EventOutcome::Success,
        text: "Password reset: Done".to_owned(),
        node: Some(NodeId(2)),
        actor: ActorKind::Helpdesk,
        actor_id: Some("0b".to_owned()),
        subject: Some("0a".to_owned()),
        person: Some(r"CORP\alice".to_owned()),
        operator: Some(r"CORP\hugo".to_owned()),
        note: None,
        truncated: false,
        previous: Some("01".to_owned()),
        hash: Some("02".to_owned()),
    }
}

fn parsed(line: &str) -> Value {
    serde_json::from_str(line).unwrap()
}

/// Splits a text at each separator without a backslash before it, and removes the escapes.
fn split(text: &str, separator: char, max_fields: usize) -> (Vec<String>, &str) {
    let mut parts = Vec::new();
    let mut part = String::new();
    let mut letters = text.chars();
    while parts.len() < max_fields {
        match letters.next() {
            Some('\\') => part.push(match letters.next().unwrap() {
                'n' => '\n',
                'r' => '\r',
                other => other,
            }),
            Some(letter) if letter != separator => part.push(letter),
            Some(_) => parts.push(std::mem::take(&mut part)),
            None => {
                parts.push(part);
                break;
            }
        }
    }
    (parts, letters.as_str())
}

/// Reads a line as a receiver does: the header's fields, and the extension's values by key.
fn read_cef(line: &str) -> (Vec<String>, BTreeMap<String, String>) {
    let (header, extension) = split(line, '|', 7);
    let (parts, _) = split(extension, '=', usize::MAX);
    let mut key = parts[0].clone();
    let mut values = BTreeMap::new();
    for part in &parts[1..parts.len() - 1] {
        let (value, next) = part.rsplit_once(' ').unwrap();
        values.insert(std::mem::replace(&mut key, next.to_owned()), value.to_owned());
    }
    values.insert(key, parts.last().unwrap().clone());
    (header, values)
}

#[test]
fn a_reset_by_the_helpdesk_reads_like_this_in_each_format() {
    let record = reset();
    let flat = json!({
        "seq": 7, "time": "2026-12-23T22:21:38.020Z", "event": "password.reset", "outcome": "success",
        "text": "Password reset: Done", "node": 2, "actor": "helpdesk", "actor_id": "0b", "subject": "0a",
        "person": r"CORP\alice", "operator": r"CORP\hugo", "previous": "01", "hash": "02",
    });
    assert_eq!(parsed(&record.to_json_line()), flat);
    let line = concat!(
        "CEF:0|passquorum|passquorum|",
        env!("CARGO_PKG_VERSION"),
        r"|password.reset|Password reset: Done|1|rt=1798064498020 externalId=7 outcome=success suid=0b suser=CORP\\hugo ",
        r"duid=0a duser=CORP\\alice cn1Label=node cn1=2 cs1Label=actor cs1=helpdesk cs4Label=previous cs4=01 ",
        "cs5Label=hash cs5=02"
    );
    assert_eq!(cef::format_line(&record), line);
    let event = parsed(&ocsf::format_line(&record));
    assert_eq!((&event["type_uid"], &event["status_id"]), (&json!(300_104), &json!(1)));
    assert_eq!(event["user"], json!({ "uid": "0a", "name": r"CORP\alice" }));
    assert_eq!(event["actor"], json!({ "user": { "uid": "0b", "name": r"CORP\hugo" } }));
    let frame = "70 <110>1 2026-12-23T22:21:38.020Z node1 passquorum - password.reset - ä";
    assert_eq!(syslog::format_frame(&record, "node 1\n", "ä", false), frame);
    assert_eq!(syslog::format_frame(&record, "node 1\n", "ä", true), format!("{}\n", &frame[3..]));
}

/// The names in the source of the flat form, and the one that only other systems get.
fn events() -> BTreeSet<&'static str> {
    let source = include_str!("../../../../domain/src/state/audit/flat.rs");
    source.split('"').skip(1).step_by(2).filter(|text| text.contains('.')).chain(["audit.gap"]).collect()
}

#[test]
fn the_manual_lists_every_event_and_no_other() {
    let (_, table) = include_str!("../../../../docs/siem.md").split_once("\n## Events\n").unwrap();
    let cells = table.lines().filter_map(|line| line.strip_prefix("| ")?.split('|').next());
    let listed: BTreeSet<_> = cells.flat_map(|cell| cell.split('`').skip(1).step_by(2)).collect();
    assert_eq!(listed, events());
}

#[test]
fn every_event_has_what_its_class_requires_and_fits_a_syslog_id() {
    for name in events() {
        let event = parsed(&ocsf::format_line(&SiemRecord {
            event: name.to_owned(),
            ..SiemRecord::gap(1, 1, Timestamp(0))
        }));
        let required = match event["class_uid"].as_u64().unwrap() {
            3001 => vec!["/user/uid"],
            3002 => vec!["/user/uid", "/service/name"],
            _ => vec!["/entity/name"],
        };
        assert!(name.len() <= 32 && required.iter().all(|path| event.pointer(path).is_some()), "{event}");
    }
}

const HOSTILE: &str = r#"([\\|="\] \n\rnä]|cs5=|\x00|\x1b|\x{85}|\x{2028}|.){0,40}"#;

proptest! {
    #[test]
    fn any_text_stays_in_its_field(text in HOSTILE, person in HOSTILE, note in HOSTILE) {
        let record = SiemRecord { text: text.clone(), person: Some(person.clone()), note: Some(note.clone()), ..reset() };
        let lines = [record.to_json_line(), ocsf::format_line(&record), cef::format_line(&record)];
        prop_assert!(lines.iter().all(|line| !line.contains(['\n', '\r', '\0'])));
        let (flat, event) = (parsed(&lines[0]), parsed(&lines[1]));
        let wanted = json!([text, person, note]);
        prop_assert_eq!(&json!([flat["text"], flat["person"], flat["note"]]), &wanted);
        prop_assert_eq!(&json!([event["message"], event["user"]["name"], event["unmapped"]["note"]]), &wanted);

        let shown = |text: &str, kept: &str| {
            text.replace(|c: char| (c.is_control() || "\u{2028}\u{2029}".contains(c)) && !kept.contains(c), " ")
        };
        let (mut header, mut values) = read_cef(&cef::format_line(&SiemRecord { note: Some("-".to_owned()), ..reset() }));
        header[5] = shown(&text, "");
        values.extend([("duser".to_owned(), shown(&person, "\n\r")), ("cs2".to_owned(), shown(&note, "\n\r"))]);
        prop_assert_eq!(read_cef(&lines[2]), (header, values));
    }
}

#[test]
fn long_texts_are_cut_and_the_record_says_so() {
    for filler in ["\u{1}", "\\", "€", "="] {
        let long = || filler.repeat(20_000);
        let record = SiemRecord { text: long(), person: Some(long()), note: Some(long()), ..reset() };
        let lines = [record.to_json_line(), ocsf::format_line(&record), cef::format_line(&record)];
        assert!(lines.iter().all(|line| line.len() <= MAX_RECORD_BYTES), "{filler}");
        assert_eq!(parsed(&lines[0])["truncated"], true);
        assert_eq!(parsed(&lines[1])["metadata"]["is_truncated"], true);
        let (_, values) = read_cef(&lines[2]);
        assert_eq!((values["cs3"].as_str(), values["cs5"].as_str()), ("true", "02"));
    }
}
