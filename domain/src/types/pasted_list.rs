//! Reads a list whose entries may each hold several pasted values. A valid entry stays as it is, so stored lists do not change.

use super::document;
use serde::de::Error as _;
use serde::{Deserialize, Deserializer};
use std::fmt::Display;
use std::str::FromStr;

struct PastedEntry<T>(Vec<T>);

impl<'de, T: FromStr<Err: Display>> Deserialize<'de> for PastedEntry<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        let error = match text.parse::<T>() {
            Ok(value) => return Ok(Self(vec![value])),
            Err(error) => error,
        };
        let values: Option<Vec<T>> =
            passquorum_text::split_pasted_list(&text).iter().map(|part| part.parse::<T>().ok()).collect();
        values.filter(|values| !values.is_empty()).map(Self).ok_or_else(|| D::Error::custom(error))
    }
}

/// For `deserialize_with`.
///
/// # Errors
/// An entry is empty or has an invalid value.
pub fn deserialize<'de, D: Deserializer<'de>, T: FromStr<Err: Display>>(
    deserializer: D,
) -> Result<Vec<T>, D::Error> {
    Vec::<PastedEntry<T>>::deserialize(deserializer).map(flatten)
}

/// The same for a field that only documents have.
pub(crate) fn deserialize_in_document<'de, D: Deserializer<'de>, T: FromStr<Err: Display>>(
    deserializer: D,
) -> Result<Vec<T>, D::Error> {
    document::only::deserialize(deserializer).map(flatten::<T>)
}

fn flatten<T>(entries: Vec<PastedEntry<T>>) -> Vec<T> {
    entries.into_iter().flat_map(|entry| entry.0).collect()
}
