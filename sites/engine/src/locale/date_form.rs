//! The text that says how a language writes a date with its time.

use super::message::MessageKey;

pub(super) const KEY: &str = MessageKey("date-time").0;
pub(super) const INCOMPLETE_ERROR: &str = "a date needs the letters YYYY, MM or M, DD or D, hh and mm, untranslated and in this case, such as DD.MM.YYYY hh:mm";

pub(super) fn is_complete(form: &str) -> bool {
    ["YYYY", "M", "D", "hh", "mm"].iter().all(|part| form.contains(part))
        && !form.contains("MMM")
        && !form.contains("DDD")
}

/// Writes a time such as `2030-01-31 14:05` in this form.
pub(super) fn format(form: &str, time: &str) -> String {
    let [year, month, day, hour, minute, ..] = time.split(['-', ' ', ':']).collect::<Vec<_>>()[..] else {
        return time.to_owned();
    };
    let parts = [
        ("YYYY", year),
        ("MM", month),
        ("DD", day),
        ("M", month.trim_start_matches('0')),
        ("D", day.trim_start_matches('0')),
        ("hh", hour),
        ("mm", minute),
    ];
    parts.iter().fold(form.to_owned(), |text, (name, value)| text.replace(name, value))
}
