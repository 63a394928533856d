//! A text for a visitor before its language is chosen: a key of the catalogues with its parameters.

use super::Texts;
use passquorum_domain::types::time::Timestamp;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::borrow::Cow;
use std::fmt;

/// The key of a text, which is the same in every catalogue.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct MessageKey(pub &'static str);

/// A text for a visitor. It is sent to other nodes as plain words, which nodes of every release can read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Message(pub(super) MessageBody);

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum MessageBody {
    /// Plain words, already in their language.
    Literal(Cow<'static, str>),
    Time(Timestamp),
    /// A text of the catalogues.
    Keyed(MessageKey, Vec<(&'static str, MessageArg)>),
}

/// A parameter of a text.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum MessageArg {
    Number(u64),
    Text(String),
    Message(Message),
}

impl MessageKey {
    /// Sets a parameter.
    pub fn with(self, name: &'static str, value: impl Into<MessageArg>) -> Message {
        Message::from(self).with(name, value)
    }
}

impl Message {
    /// Sets one more parameter.
    pub fn with(mut self, name: &'static str, value: impl Into<MessageArg>) -> Self {
        if let MessageBody::Keyed(_, values) = &mut self.0 {
            values.push((name, value.into()));
        }
        self
    }

    /// Translates the message into plain words.
    pub fn localize(&self, texts: &Texts) -> Self {
        texts.format(self).into()
    }
}

/// In English.
impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Texts::english().format(self).fmt(f)
    }
}

impl Serialize for Message {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Message {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        String::deserialize(deserializer).map(Self::from)
    }
}

impl From<MessageKey> for Message {
    fn from(key: MessageKey) -> Self {
        Self(MessageBody::Keyed(key, Vec::new()))
    }
}

impl From<&'static str> for Message {
    fn from(text: &'static str) -> Self {
        Self(MessageBody::Literal(Cow::Borrowed(text)))
    }
}

impl From<String> for Message {
    fn from(text: String) -> Self {
        Self(MessageBody::Literal(Cow::Owned(text)))
    }
}

impl From<Timestamp> for Message {
    fn from(at: Timestamp) -> Self {
        Self(MessageBody::Time(at))
    }
}

impl From<Timestamp> for MessageArg {
    fn from(at: Timestamp) -> Self {
        Self::Message(at.into())
    }
}

macro_rules! numbers {
    ($($number:ty),*) => {
        $(impl From<$number> for MessageArg {
            fn from(number: $number) -> Self {
                Self::Number(u64::try_from(number).unwrap_or(u64::MAX))
            }
        }

        /// Templates pass their values by reference.
        impl From<&$number> for MessageArg {
            fn from(number: &$number) -> Self {
                Self::from(*number)
            }
        })*
    };
}

numbers!(u8, u32, u64, usize);

impl From<&String> for MessageArg {
    fn from(text: &String) -> Self {
        Self::Text(text.clone())
    }
}

impl From<String> for MessageArg {
    fn from(text: String) -> Self {
        Self::Text(text)
    }
}

impl From<&Message> for MessageArg {
    fn from(message: &Message) -> Self {
        Self::Message(message.clone())
    }
}

impl From<Message> for MessageArg {
    fn from(message: Message) -> Self {
        Self::Message(message)
    }
}
