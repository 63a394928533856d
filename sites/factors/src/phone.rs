//! Telephone numbers as people and directories write them.

mod numbering_plan;

use passquorum_domain::config::factors::{MessageProvider, NumberFormat, ProviderParameter};

const MAX_INPUT_LEN: usize = 64;
/// Words that address books put beside a number.
const NUMBER_LABELS: [&str; 11] =
    ["tel", "phone", "mobile", "mobil", "cell", "handy", "work", "office", "home", "private", "privat"];

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PhoneNumber {
    /// With the country code.
    digits: String,
    extension: String,
    raw: String,
}

/// Why a provider cannot contact a number. It does not contain the number.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum PhoneNumberError {
    #[error("it is not a single phone number")]
    Malformed,
    #[error("its country has no number of this length that begins with these digits")]
    InvalidLength,
    #[error("it could be a national or an international number; write it with + and the country code")]
    Ambiguous,
    #[error("it has no country code, and the provider has no country_code")]
    NoCountry,
    #[error("it begins with none of the provider's allowed_prefixes")]
    NotAllowed,
    #[error("it has an extension, and the provider's requests have no %EXTENSION%")]
    Extension,
}

impl PhoneNumber {
    /// Reads a number that this provider may contact.
    pub fn for_provider(text: &str, provider: &MessageProvider) -> Result<Self, PhoneNumberError> {
        Self::parse(text, provider.country_code)?.check_allowed(provider)
    }

    /// The first usable number in sorted order, since servers return values in any order. Otherwise the error of the first text.
    #[must_use]
    pub fn first_usable(
        texts: &[String],
        provider: &MessageProvider,
    ) -> Option<Result<Self, PhoneNumberError>> {
        let mut sorted = Vec::from_iter(texts);
        sorted.sort();
        sorted.into_iter().map(|text| Self::for_provider(text, provider)).min_by_key(Result::is_err)
    }

    /// Reads [`Self::canonical`] back. A code has reached a registered number, so no numbering plan overrules it.
    pub fn from_canonical(canonical: &str, provider: &MessageProvider) -> Result<Self, PhoneNumberError> {
        let number = canonical.strip_prefix('+').ok_or(PhoneNumberError::Malformed)?;
        let (digits, extension) = number.split_once('x').unwrap_or((number, ""));
        Self { digits: digits.to_owned(), extension: extension.to_owned(), raw: canonical.to_owned() }
            .check_allowed(provider)
    }

    fn check_allowed(self, provider: &MessageProvider) -> Result<Self, PhoneNumberError> {
        let prefixes = &provider.allowed_prefixes;
        let full = self.format(NumberFormat::Plus);
        if !prefixes.is_empty() && !prefixes.iter().any(|prefix| full.starts_with(prefix)) {
            return Err(PhoneNumberError::NotAllowed);
        }
        // Without its extension the code would go to a switchboard.
        let dials_extension =
            provider.number_format == NumberFormat::Raw || provider.uses(ProviderParameter::Extension);
        if self.extension.is_empty() || dials_extension { Ok(self) } else { Err(PhoneNumberError::Extension) }
    }

    pub(crate) fn parse(text: &str, country: Option<u16>) -> Result<Self, PhoneNumberError> {
        let folded = passquorum_text::fold_case(text);
        let lower = strip_labels(&folded);
        let extension_split =
            [";ext=", "ext.", "ext", "x", "#"].into_iter().find_map(|mark| lower.split_once(mark));
        let (main, extension) = extension_split.map_or((lower, ""), |(main, after)| (main, after.trim()));
        let is_extension =
            (1..=8).contains(&extension.len()) && extension.bytes().all(|byte| byte.is_ascii_digit());
        let brackets: String = main.matches(['(', ')']).collect();
        let strip_separators = |text: &str| text.replace([' ', '-', '.', '/', '(', ')'], "");
        // A slash follows an area code, or else it separates two numbers.
        let is_list = main.split_once('/').is_some_and(|(first, _)| strip_separators(first).len() > 9);
        // A column of floating-point numbers adds these zeros.
        let is_float = matches!(main.split_once('.'), Some((_, "0" | "00")));
        let dialled = strip_separators(main);
        let digits = dialled.strip_prefix('+').unwrap_or(&dialled);
        if lower.len() > MAX_INPUT_LEN
            || is_list
            || is_float
            || (extension_split.is_some() && !is_extension)
            || !["", "()"].contains(&brackets.as_str())
            || digits.is_empty()
            || !digits.bytes().all(|byte| byte.is_ascii_digit())
        {
            return Err(PhoneNumberError::Malformed);
        }
        let read = |dialled: &str| match dialled.strip_prefix('+') {
            Some(digits) => {
                numbering_plan::parse_international(digits).ok_or(PhoneNumberError::InvalidLength)
            }
            None => numbering_plan::parse_dialled(dialled, country),
        };
        // People write `+34 (0)` out of habit, although Spain has no trunk prefix.
        let digits = read(&dialled).or_else(|_| read(&strip_separators(&main.replacen("(0)", "", 1))))?;
        if !(7..=15).contains(&digits.len()) || numbering_plan::repeats_country_code(&digits) {
            return Err(PhoneNumberError::InvalidLength);
        }
        let raw = if text.trim().eq_ignore_ascii_case(lower) { text.trim() } else { lower };
        Ok(Self { digits, extension: extension.to_owned(), raw: raw.to_owned() })
    }

    #[must_use]
    pub fn format(&self, format: NumberFormat) -> String {
        match format {
            NumberFormat::Plus => format!("+{}", self.digits),
            NumberFormat::Plain => self.digits.clone(),
            NumberFormat::Zeros => format!("00{}", self.digits),
            NumberFormat::Raw => self.raw.clone(),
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

fn strip_labels(text: &str) -> &str {
    let before = NUMBER_LABELS.iter().find_map(|label| text.strip_prefix(label));
    let text = before.map_or(text, |rest| rest.trim_start_matches([':', '.', ' ']));
    let after = NUMBER_LABELS.iter().find_map(|label| text.trim_end_matches(')').strip_suffix(label));
    after.map_or(text, |rest| rest.trim_end_matches(['(', ' ']))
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
            ("+49 (0171) 5550108", Some(49), "+491715550108"),
            ("0049 0171 5550108", None, "+491715550108"),
            ("171 5550108", Some(49), "+491715550108"),
            ("447700900123", Some(44), "+447700900123"),
            ("011 44 7700 900123", Some(1), "+447700900123"),
            ("0011 44 7700 900123", Some(61), "+447700900123"),
            ("0049 171 5550108", Some(61), "+491715550108"),
            ("8 (912) 555-01-23", Some(7), "+79125550123"),
            ("+7 812 555-01-23", Some(7), "+78125550123"),
            ("06 30 555 0123", Some(36), "+36305550123"),
            ("07 55 55 01 23", Some(225), "+2250755550123"),
            ("011 15-2345-6789", Some(54), "+5491123456789"),
            ("+39 (0)35 1234567", Some(49), "+390351234567"),
            ("+34 (0)612 345 678", Some(49), "+34612345678"),
            ("+52 1 222 123 4567", None, "+522221234567"),
            ("+39 393 1234567", None, "+393931234567"),
            ("+49 4921 123456", None, "+494921123456"),
            ("656 234 5678", Some(1), "+16562345678"),
            ("\u{202a}+49\u{202f}171\u{2011}5550108\u{202c}", None, "+491715550108"),
            ("+٤٩١٧١٥٥٥٠١٩٩", None, "+491715550199"),
            ("tel:+49-171-5550108", None, "+491715550108"),
            ("Mobile: 0171 5550108 (private)", Some(49), "+491715550108"),
        ] {
            assert_eq!(PhoneNumber::parse(text, country).unwrap().canonical(), expected);
        }
        assert_eq!(PhoneNumber::parse("030 123456", None), Err(PhoneNumberError::NoCountry));
    }

    #[test]
    fn ambiguous_or_invalid_phone_numbers_are_rejected() {
        use PhoneNumberError::{Ambiguous, InvalidLength, Malformed};
        for (text, country, cause) in [
            ("", 49, Malformed),
            ("+49 (30) (1)23456", 49, Malformed),
            ("+49 30+123456", 49, Malformed),
            ("+4930123456x", 49, Malformed),
            ("+4930123456&to=1", 49, Malformed),
            ("030 1234567 / 1234568", 49, Malformed),
            ("0171 5550108, 0172 5550109", 49, Malformed),
            ("0800 1234 TAXI", 49, Malformed),
            ("1715550199.0", 49, Malformed),
            ("+49 49 171 5550199", 49, InvalidLength),
            ("+49", 49, InvalidLength),
            ("+049301234", 49, InvalidLength),
            ("555-0143", 1, InvalidLength),
            ("491715550110", 44, InvalidLength),
            ("491715550110", 49, Ambiguous),
            ("447700900123", 49, Ambiguous),
        ] {
            assert_eq!(PhoneNumber::parse(text, Some(country)), Err(cause), "{text}");
        }
    }

    #[test]
    fn the_first_usable_number_in_sorted_order_is_chosen() {
        let mut provider = ProviderTemplate::TwilioSms.to_provider("sms".parse().unwrap());
        provider.allowed_prefixes = vec!["+49".into()];
        let mut texts = ["+491715550199", "+49", "+12025550143", "+491715550108"].map(str::to_owned);
        for _ in 0..texts.len() {
            texts.rotate_left(1);
            let number = PhoneNumber::first_usable(&texts, &provider).unwrap().unwrap();
            assert_eq!(number.canonical(), "+491715550108");
        }
        let unusable = PhoneNumber::first_usable(&["+49".to_owned()], &provider);
        assert_eq!(unusable, Some(Err(PhoneNumberError::InvalidLength)));
    }

    #[test]
    fn a_registered_number_stays_as_it_was_confirmed() {
        let provider = ProviderTemplate::TwilioSms.to_provider("sms".parse().unwrap());
        for stored in ["+5215512345678", "+4901715550108"] {
            assert_eq!(PhoneNumber::from_canonical(stored, &provider).unwrap().canonical(), stored);
        }
    }

    #[test]
    fn a_provider_contacts_only_its_countries_and_no_switchboard() {
        let mut provider = ProviderTemplate::TwilioCall.to_provider("call".parse().unwrap());
        provider.allowed_prefixes = vec!["+49".into()];
        assert_eq!(PhoneNumber::for_provider("004930123456", &provider).unwrap().masked(), "•••456");
        assert_eq!(PhoneNumber::for_provider("+447700900123", &provider), Err(PhoneNumberError::NotAllowed));
        assert_eq!(PhoneNumber::for_provider("+4930123456 x7", &provider), Err(PhoneNumberError::Extension));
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
