//! Converts the fields of an event or a span to attributes within a size limit. A field that is too long is cut.
//! Further fields are counted as dropped, as the protocol demands.

use opentelemetry_proto::tonic::common::v1::any_value::Value;
use opentelemetry_proto::tonic::common::v1::{AnyValue, KeyValue};
use std::fmt::{self, Write as _};
use tracing::field::{Field, Visit};

/// The size limit for all fields of a record, in bytes.
const MAX_RECORD_BYTES: usize = 16 * 1024;
const MAX_FIELDS: usize = 64;
/// The name of the text field of an event in `tracing`.
const MESSAGE_FIELD: &str = "message";

#[derive(Debug)]
pub(super) struct FieldVisitor {
    remaining: usize,
    pub(super) message: Option<String>,
    pub(super) attributes: Vec<KeyValue>,
    pub(super) dropped: u32,
}

impl Default for FieldVisitor {
    fn default() -> Self {
        Self { remaining: MAX_RECORD_BYTES, message: None, attributes: Vec::new(), dropped: 0 }
    }
}

pub(super) fn attribute(key: &str, value: Value) -> KeyValue {
    KeyValue { key: key.to_owned(), value: Some(AnyValue { value: Some(value) }), ..KeyValue::default() }
}

impl FieldVisitor {
    /// Adds a field. If it exists, it gets the new value.
    pub(super) fn insert(&mut self, key: &str, value: Value) {
        let new = attribute(key, value);
        if let Some(old) = self.attributes.iter_mut().find(|old| old.key == key) {
            *old = new;
        } else if self.attributes.len() < MAX_FIELDS && self.remaining > 0 {
            self.remaining = self.remaining.saturating_sub(key.len());
            self.attributes.push(new);
        } else {
            self.dropped += 1;
        }
    }

    /// Removes a text field that describes the span itself and returns it.
    pub(super) fn take_text(&mut self, key: &str) -> Option<String> {
        let index = self.attributes.iter().position(|entry| entry.key == key)?;
        match self.attributes.remove(index).value?.value? {
            Value::StringValue(text) => Some(text),
            _ => None,
        }
    }

    fn insert_text(&mut self, field: &Field, value: fmt::Arguments<'_>) {
        if self.remaining == 0 {
            self.dropped += 1;
            return;
        }
        let mut text = TruncatingWriter { text: String::new(), remaining: self.remaining };
        // Only a full buffer makes this fail, and then the text is cut.
        let _ = text.write_fmt(value);
        if field.name() == MESSAGE_FIELD {
            self.message = Some(text.text);
        } else {
            self.insert(field.name(), Value::StringValue(text.text));
        }
        self.remaining = self.remaining.min(text.remaining);
    }
}

impl Visit for FieldVisitor {
    fn record_i64(&mut self, field: &Field, value: i64) {
        self.insert(field.name(), Value::IntValue(value));
    }

    fn record_u64(&mut self, field: &Field, value: u64) {
        match i64::try_from(value) {
            Ok(value) => self.insert(field.name(), Value::IntValue(value)),
            Err(_) => self.insert_text(field, format_args!("{value}")),
        }
    }

    fn record_f64(&mut self, field: &Field, value: f64) {
        self.insert(field.name(), Value::DoubleValue(value));
    }

    fn record_bool(&mut self, field: &Field, value: bool) {
        self.insert(field.name(), Value::BoolValue(value));
    }

    fn record_str(&mut self, field: &Field, value: &str) {
        self.insert_text(field, format_args!("{value}"));
    }

    fn record_debug(&mut self, field: &Field, value: &dyn fmt::Debug) {
        self.insert_text(field, format_args!("{value:?}"));
    }
}

/// Accepts text until its space is used up, without splitting a character.
struct TruncatingWriter {
    text: String,
    remaining: usize,
}

impl fmt::Write for TruncatingWriter {
    fn write_str(&mut self, input: &str) -> fmt::Result {
        let len = input.floor_char_boundary(self.remaining);
        self.text.push_str(input.get(..len).unwrap_or_default());
        let is_complete = len == input.len();
        self.remaining = if is_complete { self.remaining - len } else { 0 };
        if is_complete { Ok(()) } else { Err(fmt::Error) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use tracing::span::{Attributes, Id, Record};
    use tracing::{Event, Metadata, Subscriber};

    struct Reads(tokio::sync::mpsc::UnboundedSender<FieldVisitor>);

    impl Subscriber for Reads {
        fn enabled(&self, _: &Metadata<'_>) -> bool {
            true
        }
        fn new_span(&self, _: &Attributes<'_>) -> Id {
            Id::from_u64(1)
        }
        fn record(&self, _: &Id, _: &Record<'_>) {}
        fn record_follows_from(&self, _: &Id, _: &Id) {}
        fn event(&self, event: &Event<'_>) {
            let mut fields = FieldVisitor::default();
            event.record(&mut fields);
            let _ = self.0.send(fields);
        }
        fn enter(&self, _: &Id) {}
        fn exit(&self, _: &Id) {}
    }

    fn read(log: impl FnOnce()) -> FieldVisitor {
        let (sender, mut fields) = tokio::sync::mpsc::unbounded_channel();
        tracing::subscriber::with_default(Reads(sender), log);
        fields.try_recv().unwrap()
    }

    fn value<'a>(fields: &'a FieldVisitor, key: &str) -> &'a Value {
        let found = fields.attributes.iter().find(|entry| entry.key == key).unwrap();
        found.value.as_ref().unwrap().value.as_ref().unwrap()
    }

    #[test]
    fn fields_keep_their_types_and_the_message_is_no_field() {
        let fields = read(|| {
            tracing::info!(
                count = 7_u64,
                huge = u64::MAX,
                below = -1_i64,
                yes = true,
                half = 0.5,
                name = "x",
                "said {}",
                1
            );
        });
        assert_eq!(fields.message.as_deref(), Some("said 1"));
        assert_eq!(fields.attributes.len(), 6);
        assert_eq!(value(&fields, "count"), &Value::IntValue(7));
        assert_eq!(value(&fields, "huge"), &Value::StringValue(u64::MAX.to_string()));
        assert_eq!(value(&fields, "below"), &Value::IntValue(-1));
        assert_eq!(value(&fields, "yes"), &Value::BoolValue(true));
        assert_eq!(value(&fields, "half"), &Value::DoubleValue(0.5));
        assert_eq!(value(&fields, "name"), &Value::StringValue("x".to_owned()));
    }

    #[test]
    fn a_record_takes_no_more_than_its_room_and_says_what_it_left_out() {
        let long = "é".repeat(MAX_RECORD_BYTES);
        let fields = read(|| tracing::info!(long, more = 1, "text"));
        let Value::StringValue(kept) = value(&fields, "long") else { panic!("no text") };
        assert!(kept.len() <= MAX_RECORD_BYTES && kept.len() > MAX_RECORD_BYTES - 100, "{}", kept.len());
        assert_eq!((fields.dropped, fields.attributes.len()), (1, 1));
    }
}
