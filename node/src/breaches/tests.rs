//! Passwords of a list are found, whatever its form, and incomplete files are refused.

use super::build::COMMON_PASSWORDS;
use super::*;
use data_encoding::HEXUPPER;
use md4::Md4;
use passquorum_rules::breaches::{BreachListHeader, HEADER_BYTES, HashAlgorithm};
use passquorum_text::TextEncoding;
use proptest::prelude::*;
use sha1::{Digest as _, Sha1};
use std::assert_matches;
use std::collections::BTreeSet;

fn password(text: &str) -> Password {
    Password::parse(text.to_owned()).unwrap()
}

/// A published list of these passwords.
fn published(passwords: &[String], hash: HashAlgorithm) -> String {
    let lines = passwords.iter().map(|password| {
        let digest = match hash {
            HashAlgorithm::Sha1 => Sha1::digest(password).to_vec(),
            HashAlgorithm::Ntlm => {
                let wide: Vec<u8> = password.encode_utf16().flat_map(u16::to_le_bytes).collect();
                Md4::digest(wide).to_vec()
            }
        };
        let hex = HEXUPPER.encode(&digest);
        format!("{hex}:7\r\n")
    });
    lines.collect::<BTreeSet<_>>().into_iter().collect()
}

/// The file that is built from a list.
fn made(folder: &tempfile::TempDir, list: &str, format: ListFormat) -> Result<BreachFile, BuildError> {
    let from = folder.path().join("list.txt");
    let to = folder.path().join("list");
    std::fs::write(&from, list).unwrap();
    build(&from, TextEncoding::default(), format, &to, &mut |_, _| {}).map(|_| BreachFile(to))
}

#[test]
fn hashes_are_those_that_are_published() {
    // The hashes of "password", as Have I Been Pwned lists them.
    assert_eq!(HashAlgorithm::Sha1.hash_prefix("password"), 0x5BAA_61E4_C9B9_3F3F);
    assert_eq!(HashAlgorithm::Ntlm.hash_prefix("password"), 0x8846_F7EA_EE8F_B117);
}

#[test]
fn a_password_is_found_in_every_form_of_list_and_others_hardly_ever() {
    let folder = tempfile::tempdir().unwrap();
    let known: Vec<String> = (0..20_000).map(|number| format!("Known-{number}-ü")).collect();
    for (list, format) in [
        (published(&known, HashAlgorithm::Sha1), ListFormat::Hashes),
        (published(&known, HashAlgorithm::Ntlm), ListFormat::Hashes),
        (known.join("\n"), ListFormat::Words),
    ] {
        let file = made(&folder, &list, format).unwrap();
        let entries = file.count_entries().unwrap();
        assert!((19_990..=20_000).contains(&entries), "{entries}: hardly two fall together");
        let found = |word: &str| file.contains(&password(word)).unwrap();
        assert!(known.iter().all(|word| found(word)), "{format:?}");
        let false_alarms = (0..20_000).filter(|number| found(&format!("Other-{number}"))).count();
        assert!(false_alarms < 10, "{false_alarms} of 20000");
    }
}

#[test]
fn malformed_list_error_has_line_but_no_content() {
    let folder = tempfile::tempdir().unwrap();
    let list = published(&["one".into(), "two".into(), "three".into()], HashAlgorithm::Sha1);
    let whole = made(&folder, &list, ListFormat::Hashes).unwrap();
    let lines: Vec<&str> = list.lines().collect();
    let turned = format!("{}\n{}\n", lines[1], lines[0]);
    let mixed = format!("{}\n{}", lines[0], published(&["x".into()], HashAlgorithm::Ntlm));
    for (wrong, line) in [(turned, 2), (mixed, 2), (format!("{}\n\nSecret-1\n", lines[0]), 3)] {
        let error = made(&folder, &wrong, ListFormat::Hashes).unwrap_err();
        let message = error.to_string();
        assert_matches!(error, BuildError::Line { line: message, .. } if message == line, "{message}");
        assert!(!message.contains("Secret") && !message.contains(&lines[0][..10]), "{message}");
    }
    assert_matches!(made(&folder, "\n\n", ListFormat::Words), Err(BuildError::Empty(_)));
    assert!(whole.contains(&password("two")).unwrap(), "what was there before stays");
    let left = std::fs::read_dir(folder.path()).unwrap().count();
    assert_eq!(left, 2, "nothing half-made is left");
}

#[test]
fn a_file_that_is_not_whole_says_so_instead_of_no() {
    let folder = tempfile::tempdir().unwrap();
    let file = made(&folder, "one\ntwo\n", ListFormat::Words).unwrap();
    let bytes = std::fs::read(&file.0).unwrap();
    let fails = |bytes: &[u8], why: &str| {
        std::fs::write(&file.0, bytes).unwrap();
        let error = file.contains(&password("Secret-1")).unwrap_err().to_string();
        assert!(error.contains(why) && !error.contains("Secret"), "{error}");
        assert_eq!(file.count_entries().is_err(), why != "damaged");
    };
    for length in 0..bytes.len() {
        fails(
            &bytes[..length],
            if length < HEADER_BYTES as usize { "did not write this file" } else { "missing" },
        );
    }
    fails(b"one\ntwo\nthree\nfour\nfive\nsix\nseven\n", "did not write this file");
    let mut damaged = bytes.clone();
    let end = damaged.len() - 8;
    damaged[end..].fill(0xff);
    fails(&damaged, "damaged");
    std::fs::remove_file(&file.0).unwrap();
    assert!(file.count_entries().is_err() && file.contains(&password("one")).is_err());
}

fn utf16(text: &str) -> Vec<u8> {
    format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect()
}

/// Builds a file from the bytes of a list.
fn made_of(list: &[u8], format: ListFormat) -> Result<(BuildSummary, BreachFile), BuildError> {
    let folder = tempfile::tempdir().unwrap().keep();
    let from = folder.join("list.txt");
    let to = folder.join("list");
    std::fs::write(&from, list).unwrap();
    build(&from, TextEncoding::default(), format, &to, &mut |_, _| {}).map(|built| (built, BreachFile(to)))
}

#[test]
fn passwords_are_found_however_their_list_was_saved() {
    let words = ["Summer2024!", "Müller123", "a:b 7", "x"];
    let lines = |line: fn(&str) -> String| words.map(line).concat();
    let plain = lines(|word| format!("{word}\r\n"));
    for (form, saved) in [
        ("with a byte order mark", format!("\u{feff}{plain}").into_bytes()),
        ("in UTF-16", utf16(&plain)),
        ("with carriage returns", plain.replace("\r\n", "\r").into_bytes()),
        ("joined", format!("a\n\u{feff}{plain}").into_bytes()),
        ("with counts", lines(|word| format!("{word}:17\n")).into_bytes()),
        ("with counts in a table", lines(|word| format!("{word}\t1\n")).into_bytes()),
        ("counted by uniq", lines(|word| format!("     12 {word}\n")).into_bytes()),
        ("with a title", format!("password,count\n{}", lines(|word| format!("{word},17\n"))).into_bytes()),
        ("with a count after a space", lines(|word| format!("{word} 120\n")).into_bytes()),
        ("ranked", format!("rank,password\n{}", lines(|word| format!("1,{word}\n"))).into_bytes()),
        ("with a count before a colon", lines(|word| format!("120:{word}\n")).into_bytes()),
        ("ranked and counted", lines(|word| format!("\"1\",\"{word}\",\"120\"\n")).into_bytes()),
        (
            "exported by PowerShell",
            format!("\"word\",\"count\"\r\n{}", lines(|word| format!("\"{word}\",\"120\"\r\n"))).into_bytes(),
        ),
        ("with odd lines", format!("# a\n# b\n{}Total\n", lines(|word| format!("{word}:17\n"))).into_bytes()),
        ("quoted", format!("#TYPE x\n{}", lines(|word| format!("\"{word}\"\r\n"))).into_bytes()),
    ] {
        let (built, file) = made_of(&saved, ListFormat::Words).unwrap();
        assert!(words.iter().all(|word| file.contains(&password(word)).unwrap()), "{form}");
        assert_eq!(built.skipped_lines, 0, "{form}");
    }
}

#[test]
fn padded_list_entry_matches_with_and_without_whitespace() {
    let folder = tempfile::tempdir().unwrap();
    let file = made(&folder, "letmein  \n\tsummer\n   \nwinter\n", ListFormat::Words).unwrap();
    for known in ["letmein", "letmein  ", "summer", "winter"] {
        assert!(file.contains(&password(known)).unwrap(), "{known:?}");
    }
}

#[test]
fn unusable_list_is_rejected_with_the_line_number() {
    let hashes = published(&["one".into(), "two".into()], HashAlgorithm::Sha1);
    let long = format!("one\n{}\n", "x".repeat(257));
    for (saved, format, why) in [
        (&b"\x1f\x8b\x08\0"[..], ListFormat::Words, "unpack the file"),
        (b"one\ntw\0o", ListFormat::Words, "line 2 contains a NUL byte"),
        (hashes.as_bytes(), ListFormat::Words, "line 1: this is a list of hashes"),
        (format!("hash,count\n{hashes}").as_bytes(), ListFormat::Words, "line 1: this is a list of hashes"),
        (hashes.replace(':', ",").as_bytes(), ListFormat::Words, "line 1: this is a list of hashes"),
        (
            long.as_bytes(),
            ListFormat::Words,
            "line 2: this line, like many others, is longer than any password",
        ),
        (b"<!DOCTYPE html>\n<p>Not found", ListFormat::Words, "line 1: this is a web page"),
        (b"\n\x81\n", ListFormat::Words, "line 2 is not UTF-8"),
        (b"one\ntwo\n", ListFormat::Hashes, "line 1: use HASH or HASH:COUNT"),
    ] {
        let message = made_of(saved, format).unwrap_err().to_string();
        assert!(message.contains(why), "{message}");
    }
    let md5 = COMMON_PASSWORDS
        .map(|(_, md5)| format!("{md5:016x}{:016x}\n", 0))
        .into_iter()
        .collect::<BTreeSet<_>>();
    let md5: String = md5.into_iter().collect();
    let message = made_of(md5.as_bytes(), ListFormat::Hashes).unwrap_err().to_string();
    assert!(message.contains("these are MD5 hashes"), "{message}");
}

#[test]
fn a_list_is_never_replaced_by_the_file_that_is_built_from_it() {
    let folder = tempfile::tempdir().unwrap();
    let list = folder.path().join("list.new");
    std::fs::write(&list, "dragon\n").unwrap();
    for to in ["./list.new", "list"] {
        let built =
            build(&list, TextEncoding::default(), ListFormat::Words, &folder.path().join(to), &mut |_, _| {});
        assert_matches!(built, Err(BuildError::SameFile(_)), "{to}");
    }
    assert_eq!(std::fs::read_to_string(list).unwrap(), "dragon\n");
}

#[test]
fn a_pipe_is_not_replaced_by_the_built_file() {
    let folder = tempfile::tempdir().unwrap();
    let list = folder.path().join("list");
    std::fs::write(&list, "dragon\n").unwrap();
    let pipe = folder.path().join("pipe");
    rustix::fs::mkfifoat(rustix::fs::CWD, &pipe, rustix::fs::Mode::RWXU).unwrap();
    let message = build(&list, TextEncoding::default(), ListFormat::Words, &pipe, &mut |_, _| {})
        .unwrap_err()
        .to_string();
    assert!(message.contains("not a regular file"), "{message}");
    assert!(!pipe.is_file());
}

#[test]
fn a_doubtful_list_gets_a_warning_and_a_line_of_spaces_among_hashes_is_empty() {
    let reading = |list: &str| made_of(list.as_bytes(), ListFormat::Words).unwrap().0.notes.concat();
    assert!(reading("dragon:120\nmonkey:80\nshadow\nmaster\n").starts_with("warning"));
    assert_eq!(
        reading("dragon\nmonkey\nshadow\n"),
        r#"the first passwords were read as ["dragon", "monkey", "shadow"]"#
    );
    for line in ["dragon;;\n", "dragon\t9,120\n", "1. dragon\n", "• dragon\n", "bob:dragon\n"] {
        assert!(reading(&line.repeat(3)).contains("further columns"), "{line}");
    }
    let notes = made_of(b"dragon\n\xef\xe0\xf0\nK\xf6ln\n", ListFormat::Words).unwrap().0.notes.concat();
    assert!(notes.contains("skipped 2 of the lines") && notes.contains("line 2 is not UTF-8"), "{notes}");
    let hashes = published(&["one".into()], HashAlgorithm::Sha1) + "  \n";
    assert_eq!(made_of(hashes.as_bytes(), ListFormat::Hashes).unwrap().0.passwords, 1);
}

#[test]
fn a_row_without_its_count_gets_a_warning() {
    let notes = |list: &str| made_of(list.as_bytes(), ListFormat::Words).unwrap().0.notes.concat();
    assert!(notes("a,3\nb,#N/A\nc,1\n").contains("differ in 1 of the lines"));
    assert!(!notes("password,count\na,3\nc,1\n").contains("differ"));
}

#[test]
fn a_password_from_a_word_processor_is_found_as_it_is_typed() {
    let folder = tempfile::tempdir().unwrap();
    let saved = "it’s\u{a0}Ko\u{308}ln";
    let file = made(&folder, saved, ListFormat::Words).unwrap();
    for text in [saved, "it's Köln"] {
        assert!(file.contains(&password(text)).unwrap(), "{text}");
    }
}

#[test]
fn a_few_lines_that_are_no_passwords_are_counted_and_cost_the_others_nothing() {
    let words: String = (0..2_000).map(|number| format!("word-{number}\n")).collect();
    let list = [words.as_bytes(), b"\x81\n", "x".repeat(300).as_bytes(), b"\nlast"].concat();
    let (built, file) = made_of(&list, ListFormat::Words).unwrap();
    assert_eq!((built.passwords, built.skipped_lines), (2_001, 1));
    assert!(["word-0", "word-1999", "last"].iter().all(|word| file.contains(&password(word)).unwrap()));
}

#[test]
fn the_list_of_the_official_downloader_is_taken_with_a_mark_before_each_range() {
    let known = ["password".to_owned(), "123456".to_owned(), "two".to_owned()];
    for (hash, separator) in
        [(HashAlgorithm::Sha1, ":"), (HashAlgorithm::Ntlm, ":"), (HashAlgorithm::Sha1, ";")]
    {
        let list = published(&known, hash).replace(':', separator);
        let list: String = list.split_inclusive('\n').map(|line| format!("\u{feff}{line}")).collect();
        let (built, file) = made_of(list.as_bytes(), ListFormat::Hashes).unwrap();
        assert_eq!((built.passwords, built.lacks_common_passwords), (3, false));
        assert!(known.iter().all(|word| file.contains(&password(word)).unwrap()));
    }
}

proptest! {
    #[test]
    fn every_word_of_a_list_is_on_it(words in proptest::collection::btree_set("\\PC{1,20}", 1..40)) {
        let folder = tempfile::tempdir().unwrap();
        let words: Vec<String> = words.into_iter().collect();
        let file = made(&folder, &published(&words, HashAlgorithm::Ntlm), ListFormat::Hashes).unwrap();
        for word in &words {
            prop_assert!(file.contains(&password(word)).unwrap(), "{}", word);
        }
    }

    #[test]
    fn no_bytes_make_a_reader_fail_otherwise_than_by_saying_so(bytes in proptest::collection::vec(any::<u8>(), 0..80), bits in 0_u8..4) {
        let folder = tempfile::tempdir().unwrap();
        let file = BreachFile(folder.path().join("list"));
        let entries = bytes.len() as u64 / 3;
        let header = BreachListHeader { hash: HashAlgorithm::Sha1, bucket_bits: bits.into(), entries };
        let mut content = header.to_bytes().to_vec();
        content.extend(bytes);
        content.resize(usize::try_from(header.file_len()).unwrap(), 7);
        std::fs::write(&file.0, content).unwrap();
        let _ = file.contains(&password("x"));
    }
}
