//! The text that says how a language writes a date with its time.

use super::message::MessageKey;

pub(super) const KEY: &str = MessageKey("date-time").0;
pub(super) const MONTHS_KEY: &str = MessageKey("date-months").0;
pub(super) const INCOMPLETE_ERROR: &str = "a date needs the letters YYYY, MMM, MM or M, DD or D, hh and mm, untranslated and in this case, such as DD.MM.YYYY hh:mm";

pub(super) fn is_complete(form: &str) -> bool {
    ["YYYY", "M", "D", "hh", "mm"].iter().all(|part| form.contains(part))
        && !form.contains("MMMM")
        && !form.contains("DDD")
}

/// The form without its time of day.
pub(super) fn to_day_form(form: &str) -> String {
    let words: Vec<_> = form.split(' ').filter(|word| word.contains(['Y', 'M', 'D'])).collect();
    words.join(" ").trim_end_matches(',').to_owned()
}

/// Writes a time such as `2030-01-31 14:05` in this form. `months` has their twelve names, with spaces between them.
pub(super) fn format(form: &str, months: &str, time: &str) -> String {
    let [year, month, day, hour, minute, ..] = time.split(['-', ' ', ':']).collect::<Vec<_>>()[..] else {
        return time.to_owned();
    };
    let month_name =
        month.parse::<usize>().ok().and_then(|month| months.split(' ').nth(month.checked_sub(1)?));
    let parts = [
        ("YYYY", year),
        ("MM", month),
        ("DD", day),
        ("M", month.trim_start_matches('0')),
        ("D", day.trim_start_matches('0')),
        ("hh", hour),
        ("mm", minute),
    ];
    // The name goes in last, since it may have the letters of other parts.
    let fill =
        |piece: &str| parts.iter().fold(piece.to_owned(), |text, (name, value)| text.replace(name, value));
    form.split("MMM").map(fill).collect::<Vec<_>>().join(month_name.unwrap_or(month))
}
