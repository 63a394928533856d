//! Lengths of time as administrators read and type them: `15 min`, `90 days`.

use passquorum_domain::types::time::Span;

/// The seconds of each unit, and its names for one and for several.
const TIME_UNITS: [(u64, &str, &str); 4] =
    [(86_400, "day", "days"), (3600, "hour", "hours"), (60, "min", "min"), (1, "s", "s")];

/// Writes seconds in the largest unit that divides them evenly.
pub(crate) fn format_seconds(seconds: u64) -> String {
    let in_unit = |(unit, singular, plural): (u64, &str, &str)| {
        let count = Some(seconds / unit).filter(|count| *count > 0 && seconds.is_multiple_of(unit))?;
        Some(format!("{count} {}", if count == 1 { singular } else { plural }))
    };
    TIME_UNITS.into_iter().find_map(in_unit).unwrap_or_else(|| "0 s".to_owned())
}

/// Reads a whole number and a unit. A number alone means seconds.
pub(crate) fn parse_seconds(input: &str) -> Option<u64> {
    let Span(milliseconds) = input.parse().or_else(|_| format!("{input}s").parse()).ok()?;
    milliseconds.is_multiple_of(1000).then_some(milliseconds / 1000)
}
