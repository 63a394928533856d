//! Writes instants and days on the realm's clock, as the reader's language does.

use super::{Texts, date_form, text};
use passquorum_domain::config::clock_zone::ClockZone;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::utc::{self, Date};

const ISO_DAY_LEN: usize = "2030-01-31".len();

#[derive(Clone, Copy)]
pub(super) enum TimeReader {
    /// May be in any time zone, so each time names its own.
    User,
    /// Works by the realm's clock. Only UTC is named, which a realm has until somebody sets its zone.
    Staff,
    /// Gets the released form, `2030-01-31 14:05 Europe/Berlin`.
    Program,
}

impl Texts {
    #[must_use]
    pub fn for_staff(self) -> Self {
        Self { reader: TimeReader::Staff, ..self }
    }

    /// Such as `31 Jan 2030, 14:05 CET`.
    pub fn format_time(&self, at: Timestamp) -> String {
        match self.reader {
            TimeReader::Program => self.zone.format(at),
            TimeReader::Staff if self.zone != ClockZone::UTC => self.format_time_without_zone(at),
            TimeReader::Staff | TimeReader::User => {
                format!("{} {}", self.format_time_without_zone(at), self.zone.abbreviation(at))
            }
        }
    }

    /// For a column whose heading names the zone.
    pub fn format_time_without_zone(&self, at: Timestamp) -> String {
        self.fill_date_form(&self.date_form(), self.zone.to_local(at))
    }

    /// Rewrites the ISO instants and days in a text that programs get too, such as a finding or an audit text.
    pub fn convert_times(&self, text: &str) -> String {
        let text = self.zone.convert_times(text);
        let mut rest = text.as_str();
        let mut converted = String::new();
        while let Some(word) = rest.split_inclusive(' ').next() {
            match self.convert_leading_time(rest) {
                Some((time, after)) => {
                    converted.push_str(&time);
                    rest = after;
                }
                None => {
                    converted.push_str(word);
                    rest = rest.strip_prefix(word).unwrap_or_default();
                }
            }
        }
        converted
    }

    /// Also returns what follows the time.
    fn convert_leading_time<'t>(&self, text: &'t str) -> Option<(String, &'t str)> {
        let (day, rest) = text.split_at_checked(ISO_DAY_LEN)?;
        let start = Date::try_from(day.to_owned()).ok()?.start();
        let instant = rest.split_once(&format!(" {}", self.zone)).and_then(|(clock, after)| {
            let parse = |seconds| utc::parse(&format!("{day}T{}{seconds}Z", clock.trim_start()));
            Some((self.format_time(self.zone.to_utc(parse(":00").or_else(|| parse(""))?)), after))
        });
        let is_whole_word = !rest.starts_with(|next: char| next.is_alphanumeric() || "-_/".contains(next));
        instant.or_else(|| {
            is_whole_word
                .then(|| (self.fill_date_form(&date_form::to_day_form(&self.date_form()), start), rest))
        })
    }

    fn date_form(&self) -> String {
        self.layers.iter().find_map(|layer| layer.catalogue().date_form()).unwrap_or_default()
    }

    fn fill_date_form(&self, form: &str, local: Timestamp) -> String {
        date_form::format(form, &self.text(date_form::MONTHS_KEY), &text::format_utc(local))
    }
}
