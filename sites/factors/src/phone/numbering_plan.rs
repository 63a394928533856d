//! Finds the one international number that dialled digits mean, by the numbering plans of libphonenumber.
//!
//! Only the data of the crate `phonenumber` is used. Its parser removes the home country's trunk prefix from foreign numbers too, and
//! guesses where digits have two meanings.

use super::PhoneNumberError;
use phonenumber::metadata::{DATABASE, Descriptor, Metadata};
use regex_lite::Regex;

const NORTH_AMERICA: u16 = 1;
const MEXICO: u16 = 52;

/// The plans of all regions that share a country code.
struct NumberingPlan {
    code: u16,
    main: &'static Metadata,
    regions: Vec<&'static Metadata>,
}

/// The digits after a plus sign, without a trunk prefix that was left in.
pub(super) fn parse_international(digits: &str) -> Option<String> {
    let (plan, rest) = split_country_code(digits)?;
    // Address books still have the 1 that Mexico's mobile numbers once needed.
    let rest = rest.strip_prefix('1').filter(|_| plan.code == MEXICO).unwrap_or(rest);
    let national = if plan.allows(rest) { rest.to_owned() } else { plan.strip_trunk_prefix(rest)? };
    Some(format!("{}{national}", plan.code))
}

fn split_country_code(digits: &str) -> Option<(NumberingPlan, &str)> {
    (1..=3).find_map(|length| {
        let (code, rest) = digits.split_at_checked(length).filter(|(code, _)| !code.starts_with('0'))?;
        Some((NumberingPlan::for_country(code.parse().ok()?)?, rest))
    })
}

/// Whether this is a mobile number with its country code twice. Where lengths vary, the plan allows such digits.
pub(super) fn repeats_country_code(digits: &str) -> bool {
    let Some((plan, rest)) = split_country_code(digits) else { return false };
    let is_mobile = |national: &str| plan.matches_kind(national, |region| region.descriptors().mobile());
    rest.strip_prefix(&plan.code.to_string()).is_some_and(is_mobile) && !is_mobile(rest)
}

/// The number that these digits reach from a country.
pub(super) fn parse_dialled(digits: &str, country: Option<u16>) -> Result<String, PhoneNumberError> {
    let home = country.and_then(NumberingPlan::for_country);
    let abroad = [home.as_ref().and_then(|home| home.strip_exit_code(digits)), digits.strip_prefix("00")];
    match abroad.map(|rest| rest.and_then(parse_international)) {
        [Some(one), Some(other)] if one != other => return Err(PhoneNumberError::Ambiguous),
        [Some(number), _] | [_, Some(number)] => return Ok(number),
        [None, None] if digits.starts_with("00") => return Err(PhoneNumberError::InvalidLength),
        [None, None] => {}
    }
    let Some(home) = home else {
        let american =
            parse_international(digits).filter(|number| number.starts_with(&NORTH_AMERICA.to_string()));
        return american.ok_or(PhoneNumberError::NoCountry);
    };
    let with_country_code = |national: &str| format!("{}{national}", home.code);
    if let Some(national) = home.strip_trunk_prefix(digits) {
        return Ok(with_country_code(&national));
    }
    // A spreadsheet drops a leading plus sign as well as a leading zero.
    match (home.allows(digits), parse_international(digits)) {
        (true, Some(_)) if !home.matches_kind(digits, |region| region.descriptors().mobile()) => {
            Err(PhoneNumberError::Ambiguous)
        }
        (true, _) => Ok(with_country_code(digits)),
        (false, Some(number)) if number.starts_with(&home.code.to_string()) => Ok(number),
        (false, _) => Err(PhoneNumberError::InvalidLength),
    }
}

impl NumberingPlan {
    fn for_country(code: u16) -> Option<Self> {
        let regions = DATABASE.by_code(&code)?;
        let main = *regions.iter().find(|region| region.is_main_country_for_code()).or(regions.first())?;
        Some(Self { code, main, regions })
    }

    /// Only length and first digits count, so that numbers of a newly opened range work.
    fn allows(&self, national: &str) -> bool {
        self.matches_kind(national, |region| Some(region.descriptors().general()))
    }

    fn matches_kind(&self, national: &str, kind: fn(&Metadata) -> Option<&Descriptor>) -> bool {
        let patterns = self.regions.iter().filter_map(|region| kind(region));
        patterns
            .filter_map(|kind| anchored_regex(kind.national_number().as_str(), "$"))
            .any(|pattern| pattern.is_match(national))
    }

    fn strip_exit_code<'d>(&self, digits: &'d str) -> Option<&'d str> {
        digits.get(anchored_regex(self.main.international_prefix()?.as_str(), "")?.find(digits)?.end()..)
    }

    fn strip_trunk_prefix(&self, digits: &str) -> Option<String> {
        let plain = self.main.national_prefix().and_then(|prefix| digits.strip_prefix(prefix));
        let candidates = [self.strip_carrier_prefix(digits), plain.map(str::to_owned)];
        candidates.into_iter().flatten().find(|national| self.allows(national))
    }

    fn strip_carrier_prefix(&self, digits: &str) -> Option<String> {
        let prefix = anchored_regex(self.main.national_prefix_for_parsing()?.as_str(), "")?;
        let found = prefix.captures(digits)?;
        // Some prefixes stand for other digits, as Argentina's 15 does for 9.
        let rule =
            self.main.national_prefix_transform_rule().filter(|_| found.get(found.len() - 1).is_some());
        Some(prefix.replace(digits, rule.unwrap_or_default()).into_owned())
    }
}

fn anchored_regex(pattern: &str, end: &str) -> Option<Regex> {
    let pattern: String = pattern.split_whitespace().collect();
    Regex::new(&format!("^(?:{pattern}){end}")).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_example_of_a_mobile_number_of_every_region_is_read_in_each_form() {
        let examples =
            DATABASE.iter().filter_map(|region| Some((region, region.descriptors().mobile()?.example()?)));
        let mut count = 0;
        for (region, national) in examples {
            let code = region.country_code();
            let trunk = region.national_prefix().unwrap_or_default();
            let pattern = format!("{code}{national}");
            assert_eq!(parse_international(&pattern).as_ref(), Some(&pattern), "{}", region.id());
            assert_eq!(
                parse_dialled(&format!("00{pattern}"), Some(49)).as_ref(),
                Ok(&pattern),
                "{}",
                region.id()
            );
            assert_eq!(
                parse_dialled(&format!("{trunk}{national}"), Some(code)).as_ref(),
                Ok(&pattern),
                "{}",
                region.id()
            );
            for digits in [national, &pattern] {
                let read = parse_dialled(digits, Some(code));
                assert!(
                    read.as_ref().is_ok_and(|read| *read == pattern) || read.is_err(),
                    "{digits}: {read:?}"
                );
            }
            count += 1;
        }
        assert!(count > 200, "{count}");
    }
}
