//! Reads secrets from a file, from standard input, or from the terminal without showing them. Secrets are never read
//! from the command line, which other users of the host can see.

use super::{CliError, eprint_line};
use crate::host::secret_file;
use passquorum_text::{TextEncoding, decode, lookalike_forms, read_raw_line};
use rustix::termios::{LocalModes, OptionalActions, Termios, tcgetattr, tcsetattr};
use secrecy::{ExposeSecret as _, SecretString};
use std::io::{IsTerminal as _, Read as _, Stdin};
use std::path::Path;
use zeroize::Zeroizing;

const MAX_LINE_BYTES: u64 = 1 << 20;
const STDIN_NAME: &str = "standard input";

/// Reads one line from standard input. At a terminal, it asks the question first.
pub(super) fn read_line(prompt: &str) -> Result<SecretString, CliError> {
    read_from(Path::new("-"), prompt)
}

/// The same for a secret that the realm may have already. An empty line is none.
pub(super) fn read_optional_line(prompt: &str) -> Result<Option<SecretString>, CliError> {
    let bytes = read_stdin_line(prompt)?;
    let secret = Some(parse_secret(&bytes, STDIN_NAME)?).filter(|secret| !secret.expose_secret().is_empty());
    Ok(secret.inspect(|_| print_warning(&bytes, STDIN_NAME)))
}

/// Reads the first line of a file. `-` is standard input.
pub(super) fn read_from(file: &Path, prompt: &str) -> Result<SecretString, CliError> {
    let (bytes, name) = read_bytes(file, prompt)?;
    parse_secret(&bytes, &name)
}

/// The possible readings of a passphrase. The first one is how it is read today. The others are how earlier releases
/// read it, which kept byte order marks and the line ends of other systems, and those with other outer spaces,
/// characters that look the same, or the code page of cmd.exe.
pub(super) fn read_variants(file: &Path, prompt: &str) -> Result<Vec<SecretString>, CliError> {
    let (bytes, name) = read_bytes(file, prompt)?;
    passphrase_variants(&bytes, &name)
}

/// The input, and its name for messages.
fn read_bytes(file: &Path, prompt: &str) -> Result<(Zeroizing<Vec<u8>>, String), CliError> {
    let (bytes, name) = match file == Path::new("-") {
        true => (read_stdin_line(prompt)?, STDIN_NAME.to_owned()),
        false => (secret_file::read(file)?, file.display().to_string()),
    };
    print_warning(&bytes, &name);
    Ok((bytes, name))
}

fn print_warning(bytes: &[u8], name: &str) {
    if let Some(warning) = find_warning(bytes) {
        eprint_line(&format!("warning: {name}: {warning}"));
    }
}

/// A secret is never shown, so nobody would see these mistakes.
fn find_warning(bytes: &[u8]) -> Option<&'static str> {
    let text = Zeroizing::new(decode(bytes).ok()?);
    match text.lines().next().unwrap_or_default() {
        "" => Some("its first line is empty, and only that line is read"),
        line if line.trim() != line => {
            Some("its first line begins or ends with a space; remove it unless it is part of the secret")
        }
        _ => None,
    }
}

fn passphrase_variants(bytes: &[u8], name: &str) -> Result<Vec<SecretString>, CliError> {
    let legacy = std::str::from_utf8(bytes).ok().map(|text| text.lines().next().unwrap_or_default());
    let legacy = legacy.map(SecretString::from);
    let current = match (secret_file::passphrase(bytes), &legacy) {
        (Err(_), Some(legacy)) => legacy.clone(),
        (current, _) => current.map_err(|error| CliError::usage(format!("{name}: {error}")))?,
    };
    // The passphrase is typed now, but may have come from a file with a byte order mark then.
    let with_bom = SecretString::from(format!("\u{feff}{}", current.expose_secret()));
    let trimmed = SecretString::from(current.expose_secret().trim());
    // `echo words > file` in cmd.exe writes the space too.
    let with_space = SecretString::from(format!("{} ", trimmed.expose_secret()));
    let lookalikes = lookalike_forms(trimmed.expose_secret()).map(SecretString::from);
    let cp850 = secret_file::first_line_as(bytes, TextEncoding::Cp850).ok().filter(|_| legacy.is_none());
    let cp850 = cp850.map(|line| SecretString::from(line.expose_secret().trim()));
    let mut variants = vec![current];
    for other in legacy.into_iter().chain([with_bom, trimmed, with_space]).chain(lookalikes).chain(cp850) {
        if variants.iter().all(|variant| variant.expose_secret() != other.expose_secret()) {
            variants.push(other);
        }
    }
    Ok(variants)
}

/// One line with all its bytes.
fn read_stdin_line(prompt: &str) -> Result<Zeroizing<Vec<u8>>, CliError> {
    let input = std::io::stdin();
    let echo_guard = input.is_terminal().then(|| {
        eprint_line(prompt);
        NoEchoGuard::new(&input)
    });
    let line = Zeroizing::new(read_raw_line(&mut input.lock().take(MAX_LINE_BYTES + 1))?);
    drop(echo_guard);
    if line.len() as u64 > MAX_LINE_BYTES {
        return Err(CliError::usage(
            "standard input: its first line is longer than 1 MiB; check what you pass",
        ));
    }
    Ok(line)
}

fn parse_secret(bytes: &[u8], name: &str) -> Result<SecretString, CliError> {
    secret_file::first_line(bytes).map_err(|error| CliError::usage(format!("{name}: {error}")))
}

/// Reads a new passphrase. At a terminal, the operator types it twice.
pub(super) fn read_new_passphrase(file: &Path) -> Result<SecretString, CliError> {
    let first = read_from(file, "Choose a passphrase, then Enter (it is not shown):")?;
    if file == Path::new("-") && std::io::stdin().is_terminal() {
        let confirmation = read_line("The same passphrase again:")?;
        if first.expose_secret() != confirmation.expose_secret() {
            return Err(CliError::usage("the two passphrases differ"));
        }
    }
    Ok(first)
}

/// Hides what is typed at the terminal until this is dropped.
struct NoEchoGuard<'a> {
    terminal: &'a Stdin,
    original: Option<Termios>,
}

impl<'a> NoEchoGuard<'a> {
    fn new(terminal: &'a Stdin) -> Self {
        let original = tcgetattr(terminal).ok();
        if let Some(original) = &original {
            let mut no_echo = original.clone();
            no_echo.local_modes.remove(LocalModes::ECHO);
            // A terminal that does not support this shows what is typed.
            let _ = tcsetattr(terminal, OptionalActions::Flush, &no_echo);
        }
        Self { terminal, original }
    }
}

impl Drop for NoEchoGuard<'_> {
    fn drop(&mut self) {
        if let Some(original) = &self.original {
            let _ = tcsetattr(self.terminal, OptionalActions::Now, original);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PHRASE: &str = "größe und pferd";

    fn readings(bytes: &[u8]) -> Vec<String> {
        let variants = passphrase_variants(bytes, "f").unwrap();
        variants.iter().map(|one| one.expose_secret().to_owned()).collect()
    }

    #[test]
    fn a_secret_is_the_same_however_its_file_was_saved() {
        let utf16: Vec<u8> =
            format!("\u{feff}{PHRASE}\r\n").encode_utf16().flat_map(u16::to_le_bytes).collect();
        for bytes in [
            PHRASE.as_bytes(),
            format!("\u{feff}{PHRASE}\r\n").as_bytes(),
            format!("{PHRASE}\nof the backup\n").as_bytes(),
            &utf16,
        ] {
            assert_eq!(parse_secret(bytes, "f").unwrap().expose_secret(), PHRASE);
            assert_eq!(readings(bytes)[0], PHRASE);
        }
    }

    #[test]
    fn a_code_page_opens_a_file_but_gives_no_new_secret() {
        let wide = |pair: fn(u16) -> [u8; 2]| PHRASE.encode_utf16().flat_map(pair).collect::<Vec<_>>();
        for bytes in [
            b"gr\xf6\xdfe und pferd\r".to_vec(),
            b"\xef\xbb\xbfgr\xf6\xdfe und pferd".to_vec(),
            b"gr\x94\xe1e und pferd \r\n".to_vec(),
            wide(u16::to_le_bytes),
            wide(u16::to_be_bytes),
        ] {
            assert!(readings(&bytes).contains(&PHRASE.to_owned()), "{bytes:?}");
            let message = parse_secret(&bytes, "f").unwrap_err().message;
            assert!(message.starts_with("f: line 1 ") && message.ends_with("as UTF-8"), "{message}");
        }
    }

    #[test]
    fn a_passphrase_is_tried_with_and_without_a_stray_space() {
        assert!(readings(b"  a b ").contains(&"a b".to_owned()));
        assert!(readings(b"a b").contains(&"a b ".to_owned()));
    }

    #[test]
    fn a_passphrase_is_tried_with_other_encodings_of_its_accents() {
        let decomposed = PHRASE.replace('ö', "o\u{308}");
        assert!(readings(PHRASE.as_bytes()).contains(&decomposed));
        assert!(readings(decomposed.as_bytes()).contains(&PHRASE.to_owned()));
    }

    #[test]
    fn an_unseen_mistake_in_a_secret_gets_a_warning() {
        assert!(find_warning(b"\r\na b").unwrap().contains("empty"));
        assert!(find_warning(b"a b \r\n").unwrap().contains("space"));
        assert_eq!(find_warning(b"a b\r\n\r\n"), None);
    }

    #[test]
    fn legacy_passphrase_decodings_are_still_tried() {
        let with_bom = format!("\u{feff}{PHRASE}");
        assert_eq!(
            readings(PHRASE.as_bytes())[..2],
            [PHRASE, &with_bom],
            "typed now, saved with a byte order mark then"
        );
        assert_eq!(readings(format!("{with_bom}\r\n").as_bytes())[..2], [PHRASE, &with_bom]);
        assert_eq!(readings(b"a b\rc")[..2], ["a b", "a b\rc"]);
        assert_eq!(readings(b"a\0b\0c\0\n\0")[..2], ["abc", "a\0b\0c\0"]);
        assert!(readings(b"an odd one\0\n").contains(&"an odd one\0".to_owned()));
    }
}
