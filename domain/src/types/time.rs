//! Instants and spans as plain numbers. There is no `now` here: each command brings its time.

use serde::{Deserialize, Deserializer, Serialize, de};
use std::fmt;
use std::str::FromStr;

/// Milliseconds since the Unix epoch, UTC.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, Default)]
#[serde(transparent)]
pub struct Timestamp(pub u64);

impl Timestamp {
    /// This instant plus a span, saturating.
    #[must_use]
    pub fn plus(self, span: Span) -> Self {
        Self(self.0.saturating_add(span.0))
    }

    /// This instant minus a span, saturating at the epoch.
    #[must_use]
    pub fn minus(self, span: Span) -> Self {
        Self(self.0.saturating_sub(span.0))
    }

    /// How long this instant is after `earlier`; zero if it is not.
    #[must_use]
    pub fn since(self, earlier: Self) -> Span {
        Span(self.0.saturating_sub(earlier.0))
    }
}

/// A length of time in milliseconds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Default)]
#[serde(transparent)]
pub struct Span(pub u64);

/// A document may also give a unit, as in `"15m"`. A span is always written as a number, which every release reads.
impl<'de> Deserialize<'de> for Span {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        if deserializer.is_human_readable() {
            deserializer.deserialize_any(SpanVisitor)
        } else {
            u64::deserialize(deserializer).map(Self)
        }
    }
}

struct SpanVisitor;

impl de::Visitor<'_> for SpanVisitor {
    type Value = Span;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("milliseconds, or a time with its unit such as \"15m\"")
    }

    fn visit_u64<E: de::Error>(self, length: u64) -> Result<Span, E> {
        Ok(Span(length))
    }

    fn visit_i64<E: de::Error>(self, length: i64) -> Result<Span, E> {
        u64::try_from(length).map(Span).map_err(|_| E::custom(ParseSpanError))
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<Span, E> {
        text.parse::<Span>().map_err(E::custom)
    }
}

impl Span {
    /// A span of whole seconds.
    #[must_use]
    pub const fn seconds(seconds: u64) -> Self {
        Self(seconds.saturating_mul(1000))
    }

    /// A span of whole minutes.
    #[must_use]
    pub const fn minutes(minutes: u64) -> Self {
        Self::seconds(minutes.saturating_mul(60))
    }

    /// A span of whole days.
    #[must_use]
    pub const fn days(days: u32) -> Self {
        Self::hours(24 * days as u64)
    }

    /// A span of whole hours.
    #[must_use]
    pub const fn hours(hours: u64) -> Self {
        Self::minutes(hours.saturating_mul(60))
    }
}

/// The units of written spans.
const SPAN_UNITS: [(&str, u64); 5] =
    [("d", 86_400_000), ("h", 3_600_000), ("m", 60_000), ("s", 1000), ("ms", 1)];
/// Other spellings of the units. Each may end with an s.
const UNIT_ALIASES: [(&str, &str); 7] =
    [("day", "d"), ("hour", "h"), ("hr", "h"), ("minute", "m"), ("min", "m"), ("second", "s"), ("sec", "s")];

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("this is not a length of time; use a number with its unit: 90s, 15m, 24h or 30d")]
pub struct ParseSpanError;

impl fmt::Display for Span {
    /// In the largest unit that needs no fraction: `15m`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (name, unit) = SPAN_UNITS
            .iter()
            .find(|(_, unit)| self.0 > 0 && self.0.is_multiple_of(*unit))
            .unwrap_or(&("s", 1000));
        write!(f, "{}{name}", self.0 / unit)
    }
}

impl FromStr for Span {
    type Err = ParseSpanError;
    fn from_str(text: &str) -> Result<Self, ParseSpanError> {
        let text = text.trim();
        let end = text.find(|c: char| !c.is_ascii_digit()).unwrap_or(text.len());
        let (number, name) = text.split_at(end);
        let name = name.trim_start().to_lowercase();
        let alias = UNIT_ALIASES.iter().find(|(long, _)| *long == name.strip_suffix('s').unwrap_or(&name));
        let name = alias.map_or(name.as_str(), |(_, short)| short);
        let unit = SPAN_UNITS.iter().find(|(unit, _)| *unit == name).map(|(_, unit)| *unit);
        let length = unit.zip(number.parse::<u64>().ok()).and_then(|(unit, number)| number.checked_mul(unit));
        length.map(Self).ok_or(ParseSpanError)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn json_takes_milliseconds_or_a_unit() {
        let spans: Vec<Span> = serde_json::from_str(r#"[1800, "30m"]"#).unwrap();
        assert_eq!(serde_json::to_string(&spans).unwrap(), "[1800,1800000]");
        for bad in ["-1", "1.5", "\"1800\""] {
            assert!(serde_json::from_str::<Span>(bad).is_err(), "{bad}");
        }
    }

    #[test]
    fn a_span_is_written_in_its_largest_unit_and_reads_back() {
        for (length, text) in
            [(0, "0s"), (1500, "1500ms"), (90_000, "90s"), (900_000, "15m"), (86_400_000, "1d")]
        {
            assert_eq!(Span(length).to_string(), text);
            assert_eq!(text.parse(), Ok(Span(length)));
        }
        for (typed, text) in [
            ("15 min", "15m"),
            (" 1\u{a0}Hour ", "1h"),
            ("90 days", "90d"),
            ("2 secs", "2s"),
            ("5 MS", "5ms"),
        ] {
            assert_eq!(typed.parse::<Span>().unwrap().to_string(), text);
        }
        for bad in ["", "15", "m", "1.5h", "-1s", "99999999999999999999s", "9999999999999999999d", "1w", "1é"]
        {
            assert_eq!(bad.parse::<Span>(), Err(ParseSpanError), "{bad}");
        }
    }
}
