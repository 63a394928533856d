//! The parts of audit notes: the names in them, what staff type, such as a reason or a ticket number, and the facts that are sealed
//! beside them.

mod names;

pub use names::AuditNote;

use crate::ports::Ports;
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::ports::VaultError;
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

pub const MAX_TICKET_LEN: usize = 64;
/// UTF-8 never has this byte, so no note can imitate facts.
const FACTS_SEPARATOR: u8 = 0xff;

/// The number of a ticket in a service desk, or what is wrong with it. An empty text is no number.
pub fn parse_ticket(input: Option<&str>) -> Result<Option<String>, String> {
    match parse_line(input.unwrap_or(""), 0..=MAX_TICKET_LEN) {
        Some(number) => Ok((!number.is_empty()).then_some(number)),
        None => Err(format!("use at most {MAX_TICKET_LEN} characters")),
    }
}

pub fn with_ticket(note: &str, ticket: Option<&str>) -> String {
    ticket.map_or_else(|| note.to_owned(), |number| format!("{note}: ticket {number}"))
}

/// Seals a note with facts for the record's text, which names no user. They stay out of the note because SIEM rules match it.
pub(crate) fn seal_with_facts(ports: &Ports, note: &str, facts: Option<&str>) -> Result<Sealed, VaultError> {
    let mut plaintext = note.as_bytes().to_vec();
    if let Some(facts) = facts {
        plaintext.push(FACTS_SEPARATOR);
        plaintext.extend_from_slice(facts.as_bytes());
    }
    ports.vault.seal(KeyPurpose::AuditDetail, &[], &plaintext)
}

/// The note and the facts of a decrypted detail.
#[must_use]
pub fn split_detail(plaintext: &[u8]) -> (String, Option<String>) {
    let mut parts = plaintext
        .splitn(2, |byte| *byte == FACTS_SEPARATOR)
        .map(|part| String::from_utf8_lossy(part).into_owned());
    (parts.next().unwrap_or_default(), parts.next())
}

/// How the user was verified. `other` is a proof that is no registered method.
pub(crate) fn describe_methods(methods: &BTreeSet<MethodId>, other: Option<&str>) -> Option<String> {
    let names = methods.iter().map(|method| match method {
        MethodId::Credential(kind, _) => kind.to_string().to_lowercase(),
        MethodId::External(name) => name.clone(),
        MethodId::DirectoryNumber => "telephone number in the directory".to_owned(),
        MethodId::Answers => "security questions".to_owned(),
        MethodId::PrivateAddress => "private email".to_owned(),
        MethodId::WorkAddress => "work email".to_owned(),
        MethodId::RecordedContact => "recorded contact".to_owned(),
    });
    let names: Vec<_> = names.chain(other.map(str::to_owned)).collect();
    (!names.is_empty()).then(|| format!("verified by {}", names.join(" and ")))
}

/// The text on one line, if its length is within the bounds. Characters that show nothing do not count towards the minimum.
pub fn parse_line(input: &str, bounds: RangeInclusive<usize>) -> Option<String> {
    let text = passquorum_text::strip_invisible(input);
    let words = text.split(|character: char| character.is_whitespace() || character.is_control());
    let line = words.filter(|word| !word.chars().all(is_blank)).collect::<Vec<_>>().join(" ");
    let visible = line.chars().filter(|character| !is_blank(*character)).count();
    (bounds.contains(&visible) && bounds.contains(&line.chars().count())).then_some(line)
}

/// Joiners, fillers, selectors and tags. They stay within words, since some scripts need them.
fn is_blank(character: char) -> bool {
    matches!(
        u32::from(character),
        0x34f | 0x115f..=0x1160 | 0x17b4..=0x17b5 | 0x180b..=0x180f | 0x200c..=0x200d | 0x2061..=0x206f | 0x2800 | 0x3164
            | 0xfe00..=0xfe0f | 0xffa0 | 0xfff0..=0xfffb | 0x1bca0..=0x1bca3 | 0x1d173..=0x1d17a | 0xe0000..=0xe0fff
    )
}
