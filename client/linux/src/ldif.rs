//! LDIF (RFC 2849), as the tools of OpenLDAP and ldb read and print it.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use passquorum_client::directory::ClientEntry;
use std::collections::BTreeMap;
use zeroize::Zeroizing;

/// A line with any value, which therefore cannot begin another line.
pub(crate) fn encode_line(name: &str, value: impl AsRef<[u8]>) -> String {
    format!("{name}:: {}\n", STANDARD.encode(value))
}

pub(crate) fn parse_entries(text: &str) -> Vec<ClientEntry> {
    Zeroizing::new(text.replace("\n ", "")).split("\n\n").filter_map(parse_entry).collect()
}

fn parse_entry(text: &str) -> Option<ClientEntry> {
    let mut attributes = BTreeMap::<_, Vec<_>>::new();
    for (name, value) in text.lines().filter(|line| !line.starts_with('#')).filter_map(parse_attribute) {
        attributes.entry(name.to_owned()).or_default().push(value);
    }
    Some(ClientEntry::new(String::from_utf8(attributes.remove("dn")?.pop()?).ok()?, attributes))
}

fn parse_attribute(line: &str) -> Option<(&str, Vec<u8>)> {
    let (name, value) = line.split_once(':')?;
    match value.strip_prefix(':') {
        Some(encoded) => Some((name, STANDARD.decode(encoded.trim()).ok()?)),
        None => Some((name, value.trim_start().into())),
    }
}

/// A part of a fuzz target: reads the bytes as LDIF, and as a value that must survive writing and reading.
#[cfg(any(test, fuzzing))]
pub(crate) fn fuzz(data: &[u8]) {
    parse_entries(&String::from_utf8_lossy(data));
    let read = parse_entries(&format!("dn: CN=a\n{}", encode_line("k", data)));
    assert!(read.iter().flat_map(|entry| entry.values("k")).eq([data]));
}

#[cfg(test)]
#[path = "../../../tests/fuzz/replay.rs"]
mod replay;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_input_of_client_settings_passes() {
        replay::replay(
            "client_settings",
            fuzz,
            vec![("ldif", b"# a\ndn: CN=a,\n DC=b\ncn:: YQ==\n\ndn:\n".into())],
        );
    }

    #[test]
    fn folded_and_encoded_values_are_read_and_comments_and_referrals_are_not() {
        let value = "two\ndn: CN=other";
        let text = format!(
            "# record\n 1\ndn: CN=a,\n DC=b\nk: one: 1\n{}\nref: ldap://x\n\ndn:\n",
            encode_line("k", value)
        );
        let read = parse_entries(&text);
        assert_eq!(read.iter().map(|entry| entry.dn.as_str()).collect::<Vec<_>>(), ["CN=a,DC=b", ""]);
        assert_eq!(read[0].texts("k").collect::<Vec<_>>(), ["one: 1", value]);
    }
}
