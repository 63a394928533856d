//! Makes the schemas of the API's document from the types and from `schemas.yaml`, which explains the notes.

use super::shapes::{Field, Shape, Sources};
use serde::Deserialize;
use serde_json::{Map, Value, json};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

const PREFIX: &str = "#/components/schemas/";
/// Marks a place that needs a note.
const UNKNOWN: &str = "x-unknown";

#[derive(Default, Deserialize)]
#[serde(default)]
struct Note {
    rust: Option<String>,
    variants: Vec<String>,
    split: bool,
    names_only: bool,
    hidden: bool,
    optional: Option<bool>,
    nullable: Option<bool>,
    #[serde(flatten)]
    keywords: Map<String, Value>,
}

/// Who sends the values of a schema.
#[derive(Clone, Copy, Default)]
struct Usage {
    in_request: bool,
    in_answer: bool,
}

struct Generator {
    /// By the place that they are about, such as `Member.zone`.
    notes: BTreeMap<String, Note>,
    unused_notes: RefCell<BTreeSet<String>>,
    /// The names of the schemas, each with its types.
    named: Vec<(String, Vec<Shape>)>,
    no_note: Note,
}

/// The schemas in the order of their notes. The rest of the document tells which are in requests, and which in answers.
pub(super) fn generate(sources: &Sources, notes: &str, document: &Value) -> Vec<(String, Value)> {
    let generator = Generator::new(sources, notes);
    let make_all = |usage: &dyn Fn(&str) -> Usage| -> Vec<_> {
        let named = generator.named.iter();
        named.map(|(name, shapes)| (name.clone(), generator.component(name, shapes, usage(name)))).collect()
    };
    // What a schema refers to does not depend on its usage.
    let drafts = Map::from_iter(make_all(&|_| Usage { in_request: true, in_answer: false }));
    let (mut requests, mut answers) = (BTreeSet::new(), BTreeSet::new());
    for item in document["paths"].as_object().unwrap().values() {
        for operation in item.as_object().unwrap().values() {
            reach(&operation["requestBody"], &drafts, &mut requests);
            reach(&operation["responses"], &drafts, &mut answers);
        }
    }
    reach(&document["components"]["responses"], &drafts, &mut answers);
    reach(&document["webhooks"], &drafts, &mut answers);
    let schemas =
        make_all(&|name| Usage { in_request: requests.contains(name), in_answer: answers.contains(name) });

    let unused = generator.unused_notes.take();
    assert!(unused.is_empty(), "schemas.yaml has notes on fields that the types lack: {unused:?}");
    let unknown: Vec<_> = schemas.iter().flat_map(|(_, schema)| find_texts(schema, UNKNOWN)).collect();
    assert!(unknown.is_empty(), "say in schemas.yaml what these look like in JSON: {unknown:#?}");
    schemas
}

/// The texts under a key, at any depth.
fn find_texts<'v>(part: &'v Value, key: &str) -> Vec<&'v str> {
    let inner =
        part.as_array().into_iter().flatten().chain(part.as_object().into_iter().flat_map(Map::values));
    inner.flat_map(|inner| find_texts(inner, key)).chain(part[key].as_str()).collect()
}

/// Collects the names of the schemas that a part refers to, also through others.
fn reach(part: &Value, schemas: &Map<String, Value>, names: &mut BTreeSet<String>) {
    for name in find_texts(part, "$ref").into_iter().filter_map(|target| target.strip_prefix(PREFIX)) {
        if names.insert(name.to_owned()) {
            reach(schemas.get(name).unwrap_or_else(|| panic!("add {name} to schemas.yaml")), schemas, names);
        }
    }
}

impl Generator {
    fn new(sources: &Sources, notes: &str) -> Self {
        // Unlike a map of the standard library, a `Mapping` keeps the order and refuses a repeated key.
        let notes: yaml_serde::Mapping = yaml_serde::from_str(notes).unwrap();
        let notes: Vec<(String, Note)> = notes
            .into_iter()
            .map(|(place, note)| (place.as_str().unwrap().to_owned(), yaml_serde::from_value(note).unwrap()))
            .collect();
        let named = notes.iter().filter(|(place, _)| !place.contains('.')).map(|(name, note)| {
            let types = note.rust.iter().flat_map(|types| types.split('|'));
            (name.clone(), types.map(|written| sources.shape(written)).collect())
        });
        Self {
            named: named.collect(),
            unused_notes: RefCell::new(notes.iter().map(|(place, _)| place.clone()).collect()),
            notes: notes.into_iter().collect(),
            no_note: Note::default(),
        }
    }

    fn note(&self, place: &str) -> &Note {
        self.unused_notes.borrow_mut().remove(place);
        self.notes.get(place).unwrap_or(&self.no_note)
    }

    fn name_of(&self, shape: &Shape) -> Option<&str> {
        let names = self.named.iter().filter(|(_, shapes)| shapes.contains(shape));
        names.map(|(name, _)| name.as_str()).find(|name| self.note(name).variants.is_empty())
    }

    fn component(&self, name: &str, shapes: &[Shape], usage: Usage) -> Value {
        let unnamed =
            shapes.iter().map(|shape| if let Shape::Named(_, inner) = shape { inner } else { shape });
        let schema = match unnamed.collect::<Vec<_>>().as_slice() {
            [one] => self.structure(one, name, usage),
            all => self.choice(all, name, usage),
        };
        with_keywords(schema, &self.note(name).keywords)
    }

    fn schema(&self, shape: &Shape, place: &str, usage: Usage) -> Value {
        match self.name_of(shape) {
            Some(name) => json!({ "$ref": format!("{PREFIX}{name}") }),
            None => self.structure(shape, place, usage),
        }
    }

    fn structure(&self, shape: &Shape, place: &str, usage: Usage) -> Value {
        let inner = |shape| self.schema(shape, place, usage);
        match shape {
            Shape::Scalar(name) => json!({ "type": name }),
            // The limits of a request are a promise, so only notes set them.
            Shape::Unsigned if usage.in_request => json!({ "type": "integer" }),
            Shape::Unsigned => json!({ "type": "integer", "minimum": 0 }),
            Shape::Optional(value) => or_null(inner(value)),
            Shape::List(item) => json!({ "type": "array", "items": inner(item) }),
            Shape::Map(value) => json!({ "type": "object", "additionalProperties": inner(value) }),
            Shape::Named(_, shape) => inner(shape),
            Shape::Unknown(what) => json!({ UNKNOWN: format!("{place}: {what}") }),
            Shape::Word(_) | Shape::Variant(..) | Shape::Object(_) | Shape::Choice(_) => {
                self.choice(&[shape], place, usage)
            }
        }
    }

    /// Joins the words into one list, and the objects into one object, so that a client can read those of a later release.
    fn choice(&self, shapes: &[&Shape], place: &str, usage: Usage) -> Value {
        let note = self.note(place);
        let (mut words, mut variants, mut objects, mut all) = (vec![], vec![], vec![], vec![]);
        let mut pending: Vec<_> = shapes.iter().copied().rev().collect();
        while let Some(shape) = pending.pop() {
            // Two variants may be written alike.
            pending.retain(|other| *other != shape);
            match shape {
                Shape::Choice(inner) => pending.extend(inner.iter().rev()),
                Shape::Word(word) => words.push(word),
                Shape::Variant(..) => variants.extend(shape.objects()),
                Shape::Object(fields) => objects.push(fields.clone()),
                _ => all.push(self.schema(shape, place, usage)),
            }
        }
        if !words.is_empty() {
            let key = if usage.in_answer { "x-extensible-enum" } else { "enum" };
            all.push(json!({ "type": "string", key: words }));
        }
        if note.names_only {
            let names: Vec<_> = variants.iter().flatten().map(|field| &field.name).collect();
            let names = json!({ "type": "string", "x-extensible-enum": names });
            all.push(
                json!({ "type": "object", "minProperties": 1, "maxProperties": 1, "propertyNames": names }),
            );
        } else if note.split || variants.len() < 2 {
            all.extend(variants.chunks(1).map(|variant| self.object(variant, place, usage, false)));
        } else {
            let one_field = json!({ "minProperties": 1, "maxProperties": 1 });
            all.push(with_keywords(
                self.object(&variants, place, usage, false),
                one_field.as_object().unwrap(),
            ));
        }
        if !note.variants.is_empty() {
            let is_chosen =
                |field: &Field| matches!(&field.shape, Shape::Word(tag) if note.variants.contains(tag));
            objects.retain(|fields| fields.iter().any(is_chosen));
        }
        let is_closed = note.split || !note.variants.is_empty();
        let groups = objects.chunk_by(|left, right| !note.split || (left.len(), right.len()) == (1, 1));
        all.extend(groups.map(|group| self.object(group, place, usage, is_closed)));
        <[_; 1]>::try_from(all).map_or_else(|all| json!({ "oneOf": all }), |[one]| one)
    }

    /// One object with the fields of all. If it `is_closed`, clients tell it from others by its tag.
    fn object(&self, objects: &[Vec<Field>], place: &str, usage: Usage, is_closed: bool) -> Value {
        let mut by_name: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for field in objects.iter().flatten() {
            by_name.entry(&field.name).or_default().push(field);
        }
        let (mut properties, mut required) = (Map::new(), Vec::new());
        for (name, fields) in by_name {
            let place = format!("{place}.{name}");
            let note = self.note(&place);
            if note.hidden {
                continue;
            }
            let mut shapes = Vec::new();
            let mut is_optional = fields.len() < objects.len();
            for field in fields {
                is_optional |= field.has_default || field.is_skipped;
                let mut shape = &field.shape;
                if let Shape::Optional(value) = shape {
                    is_optional |= usage.in_request;
                    if !note.nullable.unwrap_or(usage.in_request || !field.is_skipped) {
                        shape = value;
                    }
                }
                shapes.push(shape);
            }
            let is_closed_tag = is_closed && matches!(shapes.first(), Some(Shape::Word(_)));
            let schema = self.choice(&shapes, &place, if is_closed_tag { Usage::default() } else { usage });
            properties.insert(name.clone(), with_keywords(schema, &note.keywords));
            required.extend((!note.optional.unwrap_or(is_optional)).then_some(name));
        }
        let mut schema = json!({
            "type": "object", "additionalProperties": false, "required": required, "properties": properties,
        });
        schema.as_object_mut().unwrap().retain(|_, value| *value != json!([]) && *value != json!({}));
        schema
    }
}

fn or_null(mut schema: Value) -> Value {
    if schema["type"].is_null() || schema["properties"].is_object() {
        let others = schema["oneOf"].as_array().cloned().unwrap_or_else(|| vec![schema]);
        return json!({ "oneOf": ([vec![json!({ "type": "null" })], others].concat()) });
    }
    schema["type"] = json!([schema["type"], "null"]);
    for key in ["enum", "x-extensible-enum"] {
        if let Some(Value::Array(values)) = schema.get_mut(key) {
            values.push(Value::Null);
        }
    }
    schema
}

/// Adds keywords to a schema, or replaces it if they are a schema themselves. Null removes a keyword.
fn with_keywords(schema: Value, keywords: &Map<String, Value>) -> Value {
    let is_whole = ["$ref", "type", "oneOf", "anyOf", "allOf"].iter().any(|key| keywords.contains_key(*key));
    let mut schema = schema.as_object().filter(|_| !is_whole).cloned().unwrap_or_default();
    for (key, value) in keywords {
        match (schema.remove(key), value) {
            (Some(_), Value::Null) => None,
            (None, Value::Null) => panic!("put the text before `{key}` into quotes: a comma ends it"),
            (Some(inner), Value::Object(keywords)) => {
                schema.insert(key.clone(), with_keywords(inner, keywords))
            }
            _ => schema.insert(key.clone(), value.clone()),
        };
    }
    schema.into()
}
