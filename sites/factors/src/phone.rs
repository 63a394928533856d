//! Telephone numbers as people and directories write them.

use passquorum_domain::config::factors::{NumberFormat, Parameter, Provider};

const LONGEST_TEXT: usize = 64;
/// Italian numbers keep their leading zero after the country code.
const ITALY: u16 = 39;
const NORTH_AMERICA: u16 = 1;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PhoneNumber {
    /// With the country code.
    digits: String,
    extension: String,
    written: String,
}

/// Why a provider cannot contact a number. It does not contain the number.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum BadNumber {
    #[error("it is not a telephone number of 7 to 15 digits")]
    Malformed,
    #[error("it has no country code, and the provider has no country_code")]
    NoCountry,
    #[error("it begins with none of the provider's allowed_prefixes")]
    NotAllowed,
    #[error("it has an extension, and the provider's requests have no %EXTENSION%")]
    Extension,
}

impl PhoneNumber {
    /// Reads a number that this provider may contact.
    pub fn for_provider(text: &str, provider: &Provider) -> Result<Self, BadNumber> {
        let number = Self::parse(text, provider.country_code)?;
        let (prefixes, full) = (&provider.allowed_prefixes, number.formatted(NumberFormat::Plus));
        if !prefixes.is_empty() && !prefixes.iter().any(|prefix| full.starts_with(prefix)) {
            return Err(BadNumber::NotAllowed);
        }
        // Without its extension the code would go to a switchboard.
        let dials = provider.number_format == NumberFormat::Raw || provider.uses(Parameter::Extension);
        if number.extension.is_empty() || dials { Ok(number) } else { Err(BadNumber::Extension) }
    }

    pub(crate) fn parse(text: &str, country: Option<u16>) -> Result<Self, BadNumber> {
        let written = text.trim();
        let lower = written.to_ascii_lowercase();
        let marked = [";ext=", "ext.", "ext", "x", "#"].into_iter().find_map(|mark| lower.split_once(mark));
        let (main, extension) = marked.map_or((lower.as_str(), ""), |(main, after)| (main, after.trim()));
        let is_extension =
            (1..=8).contains(&extension.len()) && extension.bytes().all(|byte| byte.is_ascii_digit());
        let brackets: String = main.matches(['(', ')']).collect();
        let bare: String = main.chars().filter(|letter| !" \u{a0}-./()".contains(*letter)).collect();
        let (has_plus, bare) = bare.strip_prefix('+').map_or((false, bare.as_str()), |rest| (true, rest));
        if written.len() > LONGEST_TEXT
            || (marked.is_some() && !is_extension)
            || !["", "()"].contains(&brackets.as_str())
            || !bare.bytes().all(|byte| byte.is_ascii_digit())
        {
            return Err(BadNumber::Malformed);
        }
        let digits = if has_plus || bare.starts_with("00") {
            // The zero in `+49 (0)30` is dialled only within the country.
            let digits: String =
                main.replacen("(0)", "", 1).matches(|one: char| one.is_ascii_digit()).collect();
            digits.strip_prefix("00").filter(|_| !has_plus).unwrap_or(&digits).to_owned()
        } else {
            with_country(bare, country)?
        };
        if !(7..=15).contains(&digits.len()) || digits.starts_with('0') {
            return Err(BadNumber::Malformed);
        }
        Ok(Self { digits, extension: extension.to_owned(), written: written.to_owned() })
    }

    #[must_use]
    pub fn formatted(&self, format: NumberFormat) -> String {
        match format {
            NumberFormat::Plus => format!("+{}", self.digits),
            NumberFormat::Plain => self.digits.clone(),
            NumberFormat::Zeros => format!("00{}", self.digits),
            NumberFormat::Raw => self.written.clone(),
        }
    }

    #[must_use]
    pub fn extension(&self) -> &str {
        &self.extension
    }

    /// The form to store: it means the same number under any `country_code`.
    #[must_use]
    pub fn canonical(&self) -> String {
        let mark = if self.extension.is_empty() { "" } else { "x" };
        format!("+{}{mark}{}", self.digits, self.extension)
    }

    /// Enough for its owner to recognise it.
    #[must_use]
    pub fn masked(&self) -> String {
        format!("•••{}", self.digits.get(self.digits.len().saturating_sub(3)..).unwrap_or(""))
    }
}

fn with_country(national: &str, country: Option<u16>) -> Result<String, BadNumber> {
    match country {
        None | Some(NORTH_AMERICA) if national.len() == 11 && national.starts_with('1') => {
            Ok(national.to_owned())
        }
        None => Err(BadNumber::NoCountry),
        Some(ITALY) => Ok(format!("{ITALY}{national}")),
        Some(code) => Ok(format!("{code}{}", national.strip_prefix('0').unwrap_or(national))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use passquorum_domain::config::factors::ProviderTemplate;
    use proptest::prelude::*;

    #[test]
    fn numbers_are_read_as_people_write_them() {
        for (text, country, expected) in [
            ("+49 (0)30 123-456", None, "+4930123456"),
            ("0049 30/123456", Some(44), "+4930123456"),
            ("(030) 123456", Some(49), "+4930123456"),
            ("06 6982 1234", Some(39), "+390669821234"),
            ("1 (202) 555-0143", None, "+12025550143"),
            ("202.555.0143 Ext. 12", Some(1), "+12025550143x12"),
            ("138 0013 8000", Some(86), "+8613800138000"),
        ] {
            assert_eq!(PhoneNumber::parse(text, country).unwrap().canonical(), expected);
        }
        assert_eq!(PhoneNumber::parse("030 123456", None), Err(BadNumber::NoCountry));
        for text in [
            "",
            "+49",
            "+049301234",
            "+49 (30) (1)23456",
            "+49 30+123456",
            "+4930123456x",
            "+4930123456&to=1",
        ] {
            assert_eq!(PhoneNumber::parse(text, Some(49)), Err(BadNumber::Malformed), "{text}");
        }
    }

    #[test]
    fn a_provider_contacts_only_its_countries_and_no_switchboard() {
        let mut provider = ProviderTemplate::TwilioCall.provider("call".parse().unwrap());
        provider.allowed_prefixes = vec!["+49".into()];
        assert_eq!(PhoneNumber::for_provider("004930123456", &provider).unwrap().masked(), "•••456");
        assert_eq!(PhoneNumber::for_provider("+447700900123", &provider), Err(BadNumber::NotAllowed));
        assert_eq!(PhoneNumber::for_provider("+4930123456 x7", &provider), Err(BadNumber::Extension));
        provider.start.body.push_str("&SendDigits=%EXTENSION%");
        assert_eq!(PhoneNumber::for_provider("+4930123456 x7", &provider).unwrap().extension(), "7");
    }

    proptest! {
        #[test]
        fn whatever_is_read_as_a_number_reads_back_the_same_anywhere(
            text in "\\+?[0-9 ()x-]{0,20}|\\PC{0,30}",
            country in prop::option::of(1..999_u16),
        ) {
            if let Ok(number) = PhoneNumber::parse(&text, country) {
                prop_assert_eq!(PhoneNumber::parse(&number.canonical(), Some(7)).unwrap().canonical(), number.canonical());
            }
        }
    }
}
