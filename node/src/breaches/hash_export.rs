//! Checks the passwords that users have today against a list, by the NT hashes that an administrator has exported from a
//! domain controller. An NT hash is as good as its password, so no message quotes a line, and nothing is kept.

use super::BreachFile;
use passquorum_domain::ports::BreachListError;
use passquorum_rules::breaches::HashAlgorithm;
use passquorum_text::{DecodeTextError, LineError, LineReader, TextEncoding};
use std::io::{self, BufRead};

#[derive(Debug, Default, PartialEq, Eq, serde::Serialize)]
pub struct BreachFindings {
    /// How many users have a hash.
    pub checked: u64,
    /// The accounts whose password is on the list.
    pub breached: Vec<String>,
}

#[derive(Debug, thiserror::Error)]
pub enum ExportError {
    #[error(transparent)]
    List(#[from] BreachListError),
    #[error(
        "the list has SHA-1 hashes, and a domain stores NT hashes; build a list from the NTLM edition for this"
    )]
    NotNtlm,
    #[error("the export cannot be read: {0}")]
    Io(io::Error),
    #[error("{}", .0.for_command())]
    NotText(DecodeTextError),
    #[error("line {0} of the export has neither the form NAME:NTHASH nor NAME:ID:LMHASH:NTHASH")]
    Line(usize),
    #[error("the export has no user with a password hash; check that the command that wrote it succeeded")]
    Empty,
}

/// Reads the output of `pdbedit -Lw`, or that of DSInternals in the view `HashcatNT` or `PWDump`.
pub fn check_export(
    file: &BreachFile,
    export: impl BufRead,
    encoding: TextEncoding,
) -> Result<BreachFindings, ExportError> {
    let mut list = file.open().map_err(|error| file.error_with_path(&error))?;
    if list.header().hash != HashAlgorithm::Ntlm {
        return Err(ExportError::NotNtlm);
    }
    let mut lines = LineReader::new(export, encoding).map_err(ExportError::Io)?;
    let mut findings = BreachFindings::default();
    loop {
        let line_number = lines.line_number() + 1;
        let line = lines.next_line().map_err(|error| match error {
            LineError::Io(error) => ExportError::Io(error),
            LineError::NotText(error) => ExportError::NotText(error),
        })?;
        let Some(line) = line else {
            return if findings.checked > 0 { Ok(findings) } else { Err(ExportError::Empty) };
        };
        let text = line.text().map_err(ExportError::NotText)?;
        if text.trim().is_empty() {
            continue;
        }
        let (account, key) = parse_line(&text).ok_or(ExportError::Line(line_number))?;
        // Computers have random passwords, of which one in 65,000 would be found by mistake.
        let Some(key) = key.filter(|_| !account.ends_with('$') && !is_history_entry(account)) else {
            continue;
        };
        findings.checked += 1;
        if list.contains_prefix(key).map_err(|error| file.error_with_path(&error))? {
            findings.breached.push(account.to_owned());
        }
    }
}

/// Some exports list earlier passwords as `alice_history0`.
fn is_history_entry(account: &str) -> bool {
    account.rsplit_once("_history").is_some_and(|(_, number)| number.parse::<u16>().is_ok())
}

/// The account on a line, and the first eight bytes of its hash if it has a password.
pub(super) fn parse_line(line: &str) -> Option<(&str, Option<u64>)> {
    let (account, hash) = match line.trim().split(':').collect::<Vec<_>>().as_slice() {
        [account, hash] | [account, _, _, hash, ..] => (*account, *hash),
        _ => return None,
    };
    if hash.is_empty() || ["NO PASSWORD", "NO NT-HASH", "XXXX"].iter().any(|marker| hash.starts_with(marker))
    {
        return Some((account, None));
    }
    let is_hash = hash.len() == 32 && hash.bytes().all(|byte| byte.is_ascii_hexdigit());
    Some((account, Some(u64::from_str_radix(hash.get(..16).filter(|_| is_hash)?, 16).ok()?)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::breaches::{ListFormat, build};
    use proptest::prelude::*;
    use std::assert_matches;

    /// The NT hash of `password`.
    const KNOWN: &str = "8846F7EAEE8FB117AD06BDD830B7586C";

    fn checked(list: &str, export: &[u8]) -> Result<BreachFindings, ExportError> {
        let folder = tempfile::tempdir().unwrap();
        let published = folder.path().join("published");
        let file = BreachFile(folder.path().join("list"));
        std::fs::write(&published, list).unwrap();
        build(&published, TextEncoding::default(), ListFormat::Hashes, &file.0, &mut |_, _| {}).unwrap();
        check_export(&file, export, TextEncoding::default())
    }

    #[test]
    fn each_form_of_export_names_the_users_whose_password_is_on_the_list() {
        let other = "0123456789abcdef0123456789abcdef";
        let lm = "X".repeat(32);
        let export = format!(
            "ann:{}\r\nbob:1104:{lm}:{KNOWN}:[U          ]:LCT-6763F0A1:\r\n\r\ncy:{other}\r\nPC1$:{KNOWN}\r\nGuest:501:{lm}:{lm}:[DU]:\r\nkiosk:502:NO LM-HASH***:NO NT-HASH***:::\r\ncy_history0:{KNOWN}",
            KNOWN.to_lowercase()
        );
        let as_powershell_saves: Vec<u8> =
            "\u{feff}".encode_utf16().chain(export.encode_utf16()).flat_map(u16::to_le_bytes).collect();
        for saved in [export.as_bytes(), &as_powershell_saves] {
            assert_eq!(
                checked(KNOWN, saved).unwrap(),
                BreachFindings { checked: 3, breached: vec!["ann".into(), "bob".into()] }
            );
        }
    }

    #[test]
    fn a_wrong_line_is_named_but_not_quoted_and_a_list_of_other_hashes_is_refused() {
        let wrong = checked(KNOWN, format!("ann:{KNOWN}\nbob:{KNOWN}0").as_bytes()).unwrap_err().to_string();
        assert!(wrong.starts_with("line 2 ") && !wrong.contains("8846"), "{wrong}");
        assert_matches!(checked(&format!("{KNOWN}00000000"), b""), Err(ExportError::NotNtlm));
    }

    #[test]
    fn an_export_without_a_hash_is_no_clean_result() {
        for export in ["", "\n", "Guest:\n"] {
            assert_matches!(checked(KNOWN, export.as_bytes()), Err(ExportError::Empty), "{export:?}");
        }
    }

    proptest! {
        #[test]
        fn any_line_is_read_without_a_panic(line in "[:aF0é$ ]{0,40}|a:\\PC{32}") {
            let _ = parse_line(&line);
        }
    }
}
