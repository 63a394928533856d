//! Lengths of time as administrators read and type them: `15 min`, `90 days`.

/// The seconds of each unit and its spellings. A page shows the first for one, and the second for several.
const UNITS: [(u64, &[&str]); 4] = [
    (86_400, &["day", "days", "d"]),
    (3600, &["hour", "hours", "h", "hr", "hrs"]),
    (60, &["min", "min", "m", "mins", "minute", "minutes"]),
    (1, &["s", "s", "", "sec", "secs", "second", "seconds"]),
];

/// Writes seconds in the largest unit that divides them evenly.
pub(crate) fn shown(seconds: u64) -> String {
    let in_unit = |(unit, names): &(u64, &[&str])| {
        let count = Some(seconds / unit).filter(|count| *count > 0 && seconds.is_multiple_of(*unit))?;
        Some(format!("{count} {}", names.get(usize::from(count != 1))?))
    };
    UNITS.iter().find_map(in_unit).unwrap_or_else(|| "0 s".to_owned())
}

/// Reads a whole number and a unit. A number alone means seconds.
pub(crate) fn seconds(typed: &str) -> Option<u64> {
    let typed = typed.trim().to_lowercase();
    let number = typed.trim_end_matches(char::is_alphabetic);
    let name = typed.strip_prefix(number)?;
    let (unit, _) = UNITS.iter().find(|(_, names)| names.contains(&name))?;
    number.trim_end().parse::<u64>().ok()?.checked_mul(*unit)
}
