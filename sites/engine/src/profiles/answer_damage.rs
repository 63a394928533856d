//! Finds answers that were damaged before their import. Once they are hashed, nobody can see that.

use passquorum_table::workbook::FORMULA_ERROR;
use passquorum_text::{fold_case, is_misread_utf8};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// Compared with their case, because Nan and Null are names.
const NO_VALUE_WORDS: [&str; 20] = [
    "NULL",
    "null",
    "(null)",
    "(NULL)",
    "<null>",
    "[NULL]",
    "\\N",
    "nan",
    "NaN",
    "NaT",
    "inf",
    "<NA>",
    "N/A",
    "n/a",
    "None",
    "undefined",
    "#Error",
    "#Deleted",
    "(blank)",
    "[object Object]",
];
const SHORTENED_ANSWER_ERROR: &str = "the spreadsheet saved this answer in a shortened form; widen its column or format it as text, and save again";

const TYPE_NAME_PREFIXES: [&str; 2] = ["System.", "Microsoft.ActiveDirectory."];
const MIN_SHARED_PLACES: usize = 5;
/// An answer is reported if one in this many users has it.
const USERS_PER_SHARED_PLACE: usize = 20;
const MAX_REPORTED_ANSWERS: usize = 5;

/// Why a question and its answer must not be imported.
pub fn find_damage(question: &str, answer: &str) -> Option<&'static str> {
    if is_error_value(question) || is_error_value(answer) {
        Some(FORMULA_ERROR)
    } else if is_shortened(answer) {
        Some(SHORTENED_ANSWER_ERROR)
    } else if has_lost_letters(question) || has_lost_letters(answer) {
        Some(
            "letters were replaced by ? or other characters; export the file from its source again, as UTF-8",
        )
    } else if NO_VALUE_WORDS.contains(&answer)
        || TYPE_NAME_PREFIXES.iter().any(|prefix| answer.starts_with(prefix))
    {
        Some("the answer is a program's word for a missing value; correct or delete the line")
    } else if is_mask(answer) {
        Some("the answer is a mask, such as ******** or -----; export the real answer, or delete the line")
    } else if has_export_marks(answer) {
        Some("the answer has marks of the export, such as =\"…\", &amp; or a leading apostrophe; remove them")
    } else {
        None
    }
}

/// Whether a spreadsheet has saved the displayed text of a cell instead of its contents: `1,23457E+11`, or `####` in
/// a narrow column.
fn is_shortened(answer: &str) -> bool {
    let is_number = |text: &str| {
        !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit() || matches!(byte, b'.' | b','))
    };
    let is_scientific =
        answer.split_once("E+").is_some_and(|(number, power)| is_number(number) && is_number(power));
    is_scientific || (answer.len() > 1 && answer.bytes().all(|byte| byte == b'#'))
}

/// Whether a text is what a failed formula leaves, in any language of Excel or LibreOffice: `#N/A`, `#BEZUG!`, `Err:502`.
pub fn is_error_value(text: &str) -> bool {
    let is_excel_error = text.strip_prefix('#').is_some_and(|name| {
        let is_uppercase = name.chars().any(char::is_alphabetic) && !name.chars().any(char::is_lowercase);
        is_uppercase
            && (name.ends_with(['!', '?'])
                || name.contains('/')
                || ["NV", "YOK", "HIÁNYZIK", "NENÍ_K_DISPOZICI", "NEDOSTUPNÝ"].contains(&name))
    });
    is_excel_error || text.strip_prefix("Err:").is_some_and(|code| code.parse::<u16>().is_ok())
}

fn has_lost_letters(text: &str) -> bool {
    let is_before_letter = text.split('?').skip(1).any(|rest| rest.starts_with(char::is_alphabetic));
    let is_whole_word = text.split_whitespace().any(|word| word.starts_with("??"));
    text == "?" || is_before_letter || is_whole_word || text.contains('\u{fffd}') || is_misread_utf8(text)
}

fn is_mask(answer: &str) -> bool {
    let is_filler = |c: char| c.is_ascii_punctuation() || " xX•●·–—…＊█■".contains(c);
    !answer.trim().is_empty() && !answer.eq_ignore_ascii_case("x") && answer.chars().all(is_filler)
}

fn has_export_marks(answer: &str) -> bool {
    let is_quoted_number = answer.strip_prefix('\'').is_some_and(|rest| rest.parse::<i64>().is_ok());
    let mut entities = answer.split('&').skip(1).filter_map(|rest| rest.split_once(';'));
    let has_entity = entities.any(|(name, _)| {
        name.len() > 1 && name.bytes().all(|byte| byte == b'#' || byte.is_ascii_alphanumeric())
    });
    answer.starts_with("=\"") || is_quoted_number || has_entity
}

/// Whether a spreadsheet may have formatted a whole number: `1987.0` or `19,870`.
fn is_formatted_number(answer: &str) -> bool {
    let groups: Vec<_> = answer.split(['.', ',', ' ', '\'', '’', '\u{a0}', '\u{202f}']).collect();
    groups.iter().all(|group| group.parse::<u64>().is_ok())
        && match groups.as_slice() {
            [] | [_] => false,
            [.., "0" | "00"] => true,
            [first, rest @ ..] => first.len() <= 3 && rest.iter().all(|group| group.len() == 3),
        }
}

/// Collects the signs of damage that do not prove it.
#[derive(Default)]
pub struct AnswerStatistics {
    /// The first place of each answer, and how many it has.
    places_by_answer: BTreeMap<String, (String, usize)>,
    warnings: Vec<String>,
}

impl AnswerStatistics {
    pub fn add(&mut self, place: String, answer: &str) {
        if answer.contains('?') {
            self.warnings.push(format!(
                "{place}: the answer has a question mark; check that it does not stand for a lost letter"
            ));
        } else if is_formatted_number(answer) {
            self.warnings.push(format!(
                "{place}: the answer is a number with separators or decimals, which the user must type too; remove them if the export added them"
            ));
        }
        let (_, count) = self.places_by_answer.entry(fold_case(answer)).or_insert((place, 0));
        *count += 1;
    }

    /// The warnings name places, never answers. `unit` is the plural for such places.
    pub fn into_warnings(self, user_count: usize, unit: &str) -> Vec<String> {
        let min_places = MIN_SHARED_PLACES.max(user_count / USERS_PER_SHARED_PLACE);
        let mut shared: Vec<_> =
            self.places_by_answer.into_values().filter(|(_, count)| *count >= min_places).collect();
        shared.sort_by_key(|(_, count)| Reverse(*count));
        let shared = shared.iter().take(MAX_REPORTED_ANSWERS).map(|(first, count)| {
            format!(
                "{count} {unit} have the answer of {first}, so it is easy to guess; if it stands for a missing value, delete them"
            )
        });
        shared.chain(self.warnings).collect()
    }
}
