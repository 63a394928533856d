//! Makes a command or a request from a line of the table: whole, without its optional parts, or with one mistake.

use clap::CommandFactory as _;
use passquorum_node::cli::args::Cli;
use serde_json::Value;
use std::collections::BTreeMap;
use std::fmt;
use uuid::Uuid;

const LOOPBACK: &str = "127.0.0.1:";

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Case {
    Fewest,
    Whole,
    /// In the value at this position.
    Mistake(usize),
}

pub(super) struct Call {
    /// A method and a path, or the arguments of a command. The word after `<` is its input.
    pub(super) words: Vec<String>,
    pub(super) body: Option<Value>,
    /// How many of its parts can have a mistake.
    pub(super) values: usize,
}

impl Call {
    pub(super) fn is_request(&self) -> bool {
        self.words[0].starts_with(char::is_uppercase)
    }
}

impl fmt::Display for Call {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.words.join(" "), self.body.as_ref().map(Value::to_string).unwrap_or_default())
    }
}

impl Case {
    pub(super) fn build(self, line: &str, variables: &BTreeMap<String, String>) -> Call {
        let mut builder = Builder { case: self, variables, values: 0 };
        let (head, body) = line.find(" {").map_or((line, ""), |at| line.split_at(at));
        let words = match head.split_once(' ').filter(|_| head.starts_with(char::is_uppercase)) {
            Some((method, path)) => vec![method.to_owned(), builder.path(path)],
            None => builder.arguments(head),
        };
        let body = (!body.is_empty()).then(|| builder.json(serde_json::from_str(body).unwrap()));
        Call { words, body, values: builder.values }
    }
}

struct Builder<'a> {
    case: Case,
    variables: &'a BTreeMap<String, String>,
    values: usize,
}

impl Builder<'_> {
    fn is_next_mistaken(&mut self) -> bool {
        self.values += 1;
        self.case == Case::Mistake(self.values - 1)
    }

    /// In reverse order, a name comes before its prefixes.
    fn expand(&self, text: &str) -> String {
        let variables = self.variables.iter().rev();
        variables.fold(text.to_owned(), |text, (name, value)| text.replace(&format!("${name}"), value))
    }

    fn value(&mut self, written: &str) -> String {
        let (right, wrong) =
            written.split_once('|').map_or((written, None), |(right, wrong)| (right, Some(wrong)));
        match (self.is_next_mistaken(), wrong) {
            (false, _) => self.expand(right),
            (true, Some(wrong)) => self.expand(wrong),
            (true, None) => self.mistype(&self.expand(right)),
        }
    }

    /// A wrong address is always a port that this test has reserved.
    fn mistype(&self, right: &str) -> String {
        if let Some((start, rest)) = right.split_once(LOOPBACK) {
            let end = rest.trim_start_matches(|c: char| c.is_ascii_digit());
            format!("{start}{}{end}", self.variables["closed"])
        } else if let Ok(number) = right.parse::<u64>() {
            (number + 1).to_string()
        } else if let Ok(id) = Uuid::parse_str(right) {
            Uuid::from_u128(id.as_u128() ^ 1).to_string()
        } else {
            // In a DN, the last letter of the first name.
            let end = right.find(',').unwrap_or(right.len());
            format!("{}{}", &right[..end - 1], &right[end..])
        }
    }

    fn path(&mut self, path: &str) -> String {
        let parts = path.split('/').map(|part| {
            let is_value = part.contains(['$', '|']) || part.parse::<u64>().is_ok();
            if is_value { self.value(part) } else { part.to_owned() }
        });
        parts.collect::<Vec<_>>().join("/")
    }

    fn arguments(&mut self, line: &str) -> Vec<String> {
        let grammar = Cli::command();
        let mut command = Some(&grammar);
        let mut is_optional = false;
        let mut words = Vec::new();
        for written in line.split(' ') {
            is_optional |= written.starts_with('[');
            let word = written.trim_matches(['[', ']']);
            command = command.and_then(|parent| parent.find_subcommand(word));
            if !(is_optional && self.case == Case::Fewest) {
                let is_value = command.is_none() && !word.starts_with(['-', '<']);
                words.push(if is_value { self.value(word) } else { word.to_owned() });
            }
            is_optional &= !written.ends_with(']');
        }
        words
    }

    fn json(&mut self, written: Value) -> Value {
        match written {
            Value::Null => Value::Null,
            Value::Bool(right) => (right != self.is_next_mistaken()).into(),
            Value::Number(right) => (right.as_u64().unwrap() + u64::from(self.is_next_mistaken())).into(),
            Value::String(text) => match text.strip_prefix('#') {
                Some(number) => self.value(number).parse().unwrap_or_default(),
                None => self.value(&text).into(),
            },
            Value::Array(items) => items.into_iter().map(|item| self.json(item)).collect(),
            Value::Object(mut fields) => {
                fields.retain(|name, _| !(name.starts_with('?') && self.case == Case::Fewest));
                let field = |(name, value): (String, _)| {
                    (self.expand(name.trim_start_matches('?')), self.json(value))
                };
                fields.into_iter().map(field).collect()
            }
        }
    }
}
