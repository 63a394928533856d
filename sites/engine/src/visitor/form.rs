//! A submitted form.

use crate::error::AppError;
use crate::locale::MessageKey;
use crate::locale::text;
use passquorum_domain::authentication::secret::{Password, SecretError, SecurityAnswer};
use serde::{Deserialize, Serialize, Serializer};
use zeroize::Zeroizing;

/// The values are wiped from memory when the form is dropped.
#[derive(Default, Deserialize)]
#[serde(from = "Vec<(String, String)>")]
pub struct FormData(Vec<(String, Zeroizing<String>)>);

impl Serialize for FormData {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.0.iter().map(|(name, value)| (name, value.as_str())))
    }
}

impl From<Vec<(String, String)>> for FormData {
    fn from(fields: Vec<(String, String)>) -> Self {
        Self(fields.into_iter().map(|(name, value)| (name, Zeroizing::new(value))).collect())
    }
}

impl FormData {
    /// Decodes `application/x-www-form-urlencoded` (WHATWG URL, 5.1). It refuses invalid UTF-8 and broken escapes, which the standard
    /// would replace.
    pub fn parse(bytes: &[u8]) -> Result<Self, AppError> {
        let mut fields = Vec::new();
        for pair in bytes.split(|byte| *byte == b'&').filter(|pair| !pair.is_empty()) {
            let split = pair.iter().position(|byte| *byte == b'=').unwrap_or(pair.len());
            let (name, value) = pair.split_at(split);
            let value = value.strip_prefix(b"=").unwrap_or(value);
            fields.push((percent_decode(name)?.to_string(), percent_decode(value)?));
        }
        Ok(Self(fields))
    }

    /// Sets a field, or removes it if the value is none.
    pub fn with_field(mut self, name: &str, value: Option<String>) -> Self {
        self.0.retain(|(key, _)| key != name);
        self.0.extend(value.map(|value| (name.to_owned(), Zeroizing::new(value))));
        self
    }

    /// All fields in the order of the form.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.iter().map(|(name, value)| (name.as_str(), value.as_str()))
    }

    /// The first value of a field.
    pub fn text(&self, name: &str) -> Option<&str> {
        self.0.iter().find(|(key, _)| key == name).map(|(_, value)| value.as_str())
    }

    /// A password, or the message about the field.
    pub fn password(&self, name: &str) -> Result<Password, MessageKey> {
        Password::parse(self.text(name).unwrap_or("").to_owned()).map_err(field_message)
    }

    /// An answer, or the message about the field.
    pub fn answer(&self, name: &str) -> Result<SecurityAnswer, MessageKey> {
        SecurityAnswer::parse(self.text(name).unwrap_or("").to_owned()).map_err(field_message)
    }
}

fn field_message(error: SecretError) -> MessageKey {
    match error {
        SecretError::Empty => text::FIELD_EMPTY,
        SecretError::TooLong { .. } => text::FIELD_TOO_LONG,
        SecretError::ControlCharacter => text::FIELD_CONTROL,
    }
}

fn percent_decode(encoded: &[u8]) -> Result<Zeroizing<String>, AppError> {
    let mut out = Zeroizing::new(Vec::with_capacity(encoded.len()));
    let mut rest = encoded.iter();
    while let Some(byte) = rest.next() {
        out.push(match byte {
            b'+' => b' ',
            b'%' => {
                let mut digit = || rest.next().and_then(|byte| char::from(*byte).to_digit(16));
                digit()
                    .zip(digit())
                    .and_then(|(high, low)| u8::try_from(high * 16 + low).ok())
                    .ok_or_else(|| AppError::bad_input(MessageKey("bad-escape")))?
            }
            plain => *plain,
        });
    }
    std::str::from_utf8(&out)
        .map(|text| Zeroizing::new(text.to_owned()))
        .map_err(|_| AppError::bad_input(MessageKey("bad-utf8")))
}
