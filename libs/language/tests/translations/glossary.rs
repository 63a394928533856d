//! Refuses the rivals that a language's glossary lists for its terms. The English glossary explains the notation.

use crate::catalogue::{Catalogue, languages};
use crate::{CATALOGUES, GLOSSARY};

/// The text in lowercase, with `_` for each character between words.
fn normalize(text: &str) -> String {
    let is_separator = |character: char| !character.is_alphanumeric() && !"-\u{2011}".contains(character);
    text.to_lowercase().replace(is_separator, "_")
}

/// Each normalized rival, with the term to use instead.
fn read_rivals(tag: &str) -> Vec<(String, String)> {
    let mut rivals = Vec::new();
    for term in Catalogue::read(GLOSSARY, tag).texts.values() {
        for list in term.comments.iter().filter_map(|line| line.strip_prefix("Not:")) {
            rivals.extend(list.split(',').map(|rival| (normalize(rival.trim()), term.words.clone())));
        }
    }
    rivals
}

fn find_rival<'a>(rivals: &'a [(String, String)], text: &str) -> Option<&'a (String, String)> {
    let text = format!("_{}_", normalize(text));
    rivals.iter().find(|(rival, _)| text.contains(rival.as_str()))
}

#[test]
fn no_text_uses_a_rival_of_a_glossary_term() {
    let mut faults = Vec::new();
    for tag in languages().into_iter().chain(["en".to_owned()]) {
        let rivals = read_rivals(&tag);
        for (_, path) in CATALOGUES {
            let catalogue = Catalogue::read(path, &tag);
            for (key, text) in &catalogue.texts {
                if let Some((rival, term)) = find_rival(&rivals, &text.words) {
                    faults.push(format!("{}: {key} has \"{rival}\"; write \"{term}\"", catalogue.path));
                }
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn a_rival_matches_inside_words_unless_it_marks_a_boundary() {
    let rivals = read_rivals("de");
    for (text, expected) in [
        ("Ihre Startpasswörter", Some("Kennwort")),
        ("Mailadresse", Some("E-Mail")),
        ("Ihr Code (Mail)", Some("E-Mail")),
        ("Ihr Kennwort per E-Mail oder E\u{2011}Mail", None),
    ] {
        assert_eq!(find_rival(&rivals, text).map(|(_, term)| term.as_str()), expected, "{text}");
    }
}
