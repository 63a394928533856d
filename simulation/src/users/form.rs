//! Parses a page as a browser without JavaScript sees it: its heading, its forms and their fields.

use passquorum_offline::code::ResponseCode;
use std::collections::BTreeMap;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ParsedPage {
    pub status: u16,
    pub html: String,
}

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ParsedForm {
    /// The URL to which it is sent.
    pub action: String,
    pub fields: Vec<ParsedField>,
}

#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ParsedField {
    pub name: String,
    /// The visible label. Empty for a hidden field.
    pub label: String,
    pub value: String,
    /// The options of a choice: the value and the visible text.
    pub options: Vec<(String, String)>,
}

impl ParsedPage {
    #[must_use]
    pub fn heading(&self) -> &str {
        between(&self.html, "<h1>", "</h1>").unwrap_or("")
    }

    /// The error code on the page, without `PQ-`.
    #[must_use]
    pub(super) fn code(&self) -> Option<&str> {
        between(&self.html, "<code>PQ-", "</code>")
    }

    /// The passcode that the operator reads out.
    #[must_use]
    pub(super) fn passcode(&self) -> Option<&str> {
        between(&self.html, "<code class=\"passcode\">", "</code>")
    }

    /// The response for a computer.
    #[must_use]
    pub(super) fn response(&self) -> Option<ResponseCode> {
        attribute(&self.html, "data-code")?.parse().ok()
    }

    /// The key or the codes that the page shows.
    #[must_use]
    pub(super) fn shown(&self) -> Option<&str> {
        Some(between(&self.html, "<pre class=\"shown\"", "</pre>")?.split_once('>')?.1)
    }

    #[must_use]
    pub(super) fn passkey_options(&self) -> Option<String> {
        attribute(&self.html, "data-passkey")
    }

    #[must_use]
    pub fn form(&self) -> Option<ParsedForm> {
        self.form_to("")
    }

    /// The first form whose URL starts with `address`.
    #[must_use]
    pub fn form_to(&self, address: &str) -> Option<ParsedForm> {
        let (_, rest) = self.html.split_once(&format!("<form method=\"post\" action=\"{address}"))?;
        let (action, rest) = rest.split_once('"')?;
        let (body, _) = rest.split_once("</form>")?;
        let mut form = ParsedForm { action: format!("{address}{action}"), fields: Vec::new() };
        let mut labels = BTreeMap::new();
        let mut rest = body;
        while let Some((_, after)) = rest.split_once('<') {
            let Some((tag, behind)) = after.split_once('>') else { break };
            rest = behind;
            let text = || unescape(behind.split_once('<').map_or("", |(text, _)| text));
            match tag.split_whitespace().next() {
                Some("label") => drop(labels.insert(attribute(tag, "for").unwrap_or_default(), text())),
                Some("input" | "select") => form.fields.push(ParsedField {
                    name: attribute(tag, "name").unwrap_or_default(),
                    value: attribute(tag, "value").unwrap_or_default(),
                    ..ParsedField::default()
                }),
                Some("option") => {
                    let value = attribute(tag, "value").unwrap_or_default();
                    if let Some(field) = form.fields.last_mut().filter(|_| !value.is_empty()) {
                        if tag.ends_with(" selected") {
                            field.value.clone_from(&value);
                        }
                        field.options.push((value, text()));
                    }
                }
                _ => {}
            }
        }
        for field in &mut form.fields {
            field.label = labels.remove(&field.name).unwrap_or_default();
        }
        Some(form)
    }
}

impl ParsedForm {
    pub fn fill(&mut self, name: &str, value: &str) {
        for field in self.fields.iter_mut().filter(|field| field.name == name) {
            value.clone_into(&mut field.value);
        }
    }

    #[must_use]
    pub fn value(&self, name: &str) -> Option<&str> {
        self.fields.iter().find(|field| field.name == name).map(|field| field.value.as_str())
    }

    /// Presses a named button.
    pub fn press(&mut self, button: &str) {
        self.fields.push(ParsedField {
            name: button.to_owned(),
            value: "on".to_owned(),
            ..ParsedField::default()
        });
    }

    #[must_use]
    pub(super) fn has(&self, name: &str) -> bool {
        self.fields.iter().any(|field| field.name == name)
    }

    /// The body of the request.
    #[must_use]
    pub fn encoded(&self) -> String {
        let pair = |field: &ParsedField| format!("{}={}", encode(&field.name), encode(&field.value));
        self.fields.iter().map(pair).collect::<Vec<_>>().join("&")
    }
}

fn encode(text: &str) -> String {
    text.bytes().map(|byte| format!("%{byte:02X}")).collect()
}

fn between<'t>(text: &'t str, start: &str, end: &str) -> Option<&'t str> {
    text.split_once(start)?.1.split_once(end).map(|(found, _)| found)
}

fn attribute(tag: &str, name: &str) -> Option<String> {
    between(tag, &format!(" {name}=\""), "\"").map(unescape)
}

fn unescape(text: &str) -> String {
    let entities = [("&#60;", "<"), ("&#62;", ">"), ("&#34;", "\""), ("&#39;", "'"), ("&#38;", "&")];
    entities.iter().fold(text.to_owned(), |text, (entity, plain)| text.replace(entity, plain))
}
