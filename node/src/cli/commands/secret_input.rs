//! Reads secrets from a file, from standard input, or from the terminal without showing them. Secrets are never read
//! from the command line, which other users of the host can see.

use super::{CliError, log};
use crate::host::secret_file;
use passquorum_text::raw_line;
use rustix::termios::{LocalModes, OptionalActions, Termios, tcgetattr, tcsetattr};
use secrecy::{ExposeSecret as _, SecretString};
use std::io::{IsTerminal as _, Read as _, Stdin};
use std::path::Path;
use zeroize::Zeroizing;

const MAX_LINE_BYTES: u64 = 1 << 20;

/// Reads one line from standard input. At a terminal, it asks the question first.
pub(super) fn line(question: &str) -> Result<SecretString, CliError> {
    clean(&typed(question)?, "standard input")
}

/// Reads the first line of a file. `-` is standard input.
pub(super) fn from(file: &Path, question: &str) -> Result<SecretString, CliError> {
    if file == Path::new("-") {
        return line(question);
    }
    clean(&secret_file::read(file)?, &file.display().to_string())
}

/// The possible readings of a passphrase. The first one is how it is read today. The others are how earlier releases
/// read it, which kept byte order marks and the line ends of other systems.
pub(super) fn readings(file: &Path, question: &str) -> Result<Vec<SecretString>, CliError> {
    let (saved, name) = match file == Path::new("-") {
        true => (typed(question)?, "standard input".to_owned()),
        false => (secret_file::read(file)?, file.display().to_string()),
    };
    readings_of(&saved, &name)
}

fn readings_of(saved: &[u8], name: &str) -> Result<Vec<SecretString>, CliError> {
    let before = std::str::from_utf8(saved).ok().map(|text| text.lines().next().unwrap_or_default());
    let before = before.map(SecretString::from);
    let clean = match (clean(saved, name), &before) {
        (Err(_), Some(before)) => before.clone(),
        (clean, _) => clean?,
    };
    // The passphrase is typed now, but may have come from a file with a byte order mark then.
    let marked = SecretString::from(format!("\u{feff}{}", clean.expose_secret()));
    let mut readings = vec![clean];
    for other in before.into_iter().chain([marked]) {
        if readings.iter().all(|known| known.expose_secret() != other.expose_secret()) {
            readings.push(other);
        }
    }
    Ok(readings)
}

/// One line with all its bytes.
fn typed(question: &str) -> Result<Zeroizing<Vec<u8>>, CliError> {
    let input = std::io::stdin();
    let hidden = input.is_terminal().then(|| {
        log(question);
        NoEchoGuard::begin(&input)
    });
    let line = Zeroizing::new(raw_line(&mut input.lock().take(MAX_LINE_BYTES + 1))?);
    drop(hidden);
    if line.len() as u64 > MAX_LINE_BYTES {
        return Err(CliError::usage(
            "standard input: its first line is longer than 1 MiB; check what you pass",
        ));
    }
    Ok(line)
}

fn clean(saved: &[u8], name: &str) -> Result<SecretString, CliError> {
    secret_file::first_line(saved).map_err(|why| CliError::usage(format!("{name}: {why}")))
}

/// Reads a new passphrase. At a terminal, the operator types it twice.
pub(super) fn choose(file: &Path) -> Result<SecretString, CliError> {
    let first = from(file, "Choose a passphrase, then Enter (it is not shown):")?;
    if file == Path::new("-") && std::io::stdin().is_terminal() {
        let again = line("The same passphrase again:")?;
        if first.expose_secret() != again.expose_secret() {
            return Err(CliError::usage("the two passphrases differ"));
        }
    }
    Ok(first)
}

/// Hides what is typed at the terminal until this is dropped.
struct NoEchoGuard<'a> {
    terminal: &'a Stdin,
    before: Option<Termios>,
}

impl<'a> NoEchoGuard<'a> {
    fn begin(terminal: &'a Stdin) -> Self {
        let before = tcgetattr(terminal).ok();
        if let Some(before) = &before {
            let mut quiet = before.clone();
            quiet.local_modes.remove(LocalModes::ECHO);
            // A terminal that does not support this shows what is typed.
            let _ = tcsetattr(terminal, OptionalActions::Flush, &quiet);
        }
        Self { terminal, before }
    }
}

impl Drop for NoEchoGuard<'_> {
    fn drop(&mut self) {
        if let Some(before) = &self.before {
            let _ = tcsetattr(self.terminal, OptionalActions::Now, before);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PHRASE: &str = "größe und pferd";

    fn readings(saved: &[u8]) -> Vec<String> {
        let readings = readings_of(saved, "f").unwrap();
        readings.iter().map(|one| one.expose_secret().to_owned()).collect()
    }

    #[test]
    fn a_secret_is_the_same_however_its_file_was_saved() {
        let utf16: Vec<u8> =
            format!("\u{feff}{PHRASE}\r\n").encode_utf16().flat_map(u16::to_le_bytes).collect();
        for saved in [
            PHRASE.as_bytes(),
            format!("\u{feff}{PHRASE}\r\n").as_bytes(),
            format!("{PHRASE}\nof the backup\n").as_bytes(),
            b"gr\xf6\xdfe und pferd\r",
            &utf16,
        ] {
            assert_eq!(clean(saved, "f").unwrap().expose_secret(), PHRASE);
            assert_eq!(readings(saved)[0], PHRASE);
        }
        assert!(clean(b"\x1f\x8b", "f").unwrap_err().message.starts_with("f: this is a gzip file"));
    }

    #[test]
    fn what_was_sealed_with_another_reading_is_still_opened() {
        let marked = format!("\u{feff}{PHRASE}");
        assert_eq!(
            readings(PHRASE.as_bytes()),
            [PHRASE, &marked],
            "typed now, saved with a byte order mark then"
        );
        assert_eq!(readings(format!("{marked}\r\n").as_bytes()), [PHRASE, &marked]);
        assert_eq!(readings(b"a b\rc")[..2], ["a b", "a b\rc"]);
        assert_eq!(readings(b"a\0b\0c\0\n\0")[..2], ["abc", "a\0b\0c\0"]);
        assert_eq!(readings(b"an odd one\0\n")[0], "an odd one\0", "no text is read like this today");
    }
}
