//! Reads XML into elements within limits: [`MAX_FILE_BYTES`], [`MAX_NODES`], [`MAX_DEPTH`]. Document types are refused, so
//! a file can neither define entities nor fetch anything.

use passquorum_text::{DecodeTextError, TextEncoding, decode_as};
use roxmltree::{Document, Node, ParsingOptions};
use std::collections::BTreeMap;

/// The largest file.
pub(crate) const MAX_FILE_BYTES: usize = 64 << 20;
/// The most elements and texts in a file.
const MAX_NODES: u32 = 200_000;
/// The most `<` and `=` in a file. The parser reserves memory for each of them before it counts elements.
const MAX_MARKS: usize = 1_000_000;
/// The deepest nesting of elements.
const MAX_DEPTH: usize = 32;
/// Longer names are cut, which also limits the length of a path.
const MAX_NAME_LEN: usize = 40;

/// Why a file cannot be read.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum XmlReadError {
    #[error("it is larger than {} MiB; check that it is the right file", MAX_FILE_BYTES >> 20)]
    TooLarge,
    #[error(
        "{0}. It may also be encrypted. An export is encrypted with the password that was shown with it, \
         and files of versions from 5.10 on with the service account; neither form is documented, so they cannot be opened \
         here. Write down what the old Admin site shows and enter it with `passquorum connection set` and \
         `passquorum policy add`"
    )]
    NotText(DecodeTextError),
    #[error("{}", .0.for_command())]
    Encoding(DecodeTextError),
    #[error("it has more than {MAX_MARKS} tags and attributes; check that it is the right file")]
    TooManyMarks,
    /// It is text, but not XML.
    #[error("it is not valid XML: {0}. Name the file Local.storage or Shared.storage of the old server")]
    NotXml(String),
    #[error("its elements are nested more than {MAX_DEPTH} deep, so it is not a configuration")]
    TooDeep,
}

/// An element with its value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct XmlElement {
    pub(super) path: String,
    /// The index of its parent element.
    pub(super) parent: Option<usize>,
    /// Its `name` attribute, or its tag.
    pub(super) name: String,
    /// Its `value` attribute, or its text.
    pub(super) value: Option<String>,
    /// Whether it only contains other elements.
    pub(super) is_container: bool,
}

pub(super) fn parse_elements(bytes: &[u8], encoding: TextEncoding) -> Result<Vec<XmlElement>, XmlReadError> {
    if bytes.len() > MAX_FILE_BYTES {
        return Err(XmlReadError::TooLarge);
    }
    let text = decode_as(bytes, encoding).map_err(|error| match error {
        DecodeTextError::Nul { .. } => XmlReadError::NotText(error),
        DecodeTextError::Invalid { .. } | DecodeTextError::IsUtf8(_) => XmlReadError::Encoding(error),
    })?;
    if text.matches(['<', '=']).count() > MAX_MARKS {
        return Err(XmlReadError::TooManyMarks);
    }
    let options = ParsingOptions { allow_dtd: false, nodes_limit: MAX_NODES, ..ParsingOptions::default() };
    let document = Document::parse_with_options(&text, options)
        .map_err(|error| XmlReadError::NotXml(error.to_string().escape_debug().to_string()))?;
    let mut elements = Vec::new();
    // One entry for each open element: the node, its index in `elements`, and a count of its children by tag.
    let mut open: Vec<(Node<'_, '_>, usize, BTreeMap<&str, usize>)> = Vec::new();
    for node in document.descendants().filter(Node::is_element) {
        while open.last().is_some_and(|(ancestor, ..)| node.parent() != Some(*ancestor)) {
            open.pop();
        }
        if open.len() >= MAX_DEPTH {
            return Err(XmlReadError::TooDeep);
        }
        let parent = open.last().map(|(_, number, _)| *number);
        let tag = truncate_name(node.tag_name().name());
        let count = open.last_mut().map_or(1, |(.., counts)| {
            let count = counts.entry(tag).or_default();
            *count += 1;
            *count
        });
        let ancestor =
            parent.and_then(|parent| elements.get(parent)).map_or("", |ancestor: &XmlElement| &ancestor.path);
        let number = if count == 1 { String::new() } else { format!("[{count}]") };
        let path = format!("{ancestor}/{tag}{number}");
        open.push((node, elements.len(), BTreeMap::new()));
        elements.push(convert_element(node, path, parent));
    }
    Ok(elements)
}

fn truncate_name(name: &str) -> &str {
    name.char_indices().nth(MAX_NAME_LEN).and_then(|(end, _)| name.get(..end)).unwrap_or(name)
}

fn convert_element(node: Node<'_, '_>, path: String, parent: Option<usize>) -> XmlElement {
    let name = truncate_name(node.attribute("name").unwrap_or(node.tag_name().name())).to_owned();
    let text: String = node.children().filter(Node::is_text).filter_map(|text| text.text()).collect();
    let text = Some(text.trim().to_owned()).filter(|text| !text.is_empty());
    let has_children = node.children().any(|child| child.is_element());
    let is_container = has_children && text.is_none() && node.attributes().len() == 0;
    XmlElement {
        path,
        parent,
        name,
        value: node.attribute("value").map(str::to_owned).or(text),
        is_container,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn truncated_tags_keep_distinct_paths() {
        let tag = "x".repeat(MAX_NAME_LEN);
        let elements =
            parse_elements(format!("<list><{tag}a/><{tag}b/></list>").as_bytes(), TextEncoding::default())
                .unwrap();
        assert_eq!(elements[1].path, format!("/list/{tag}"));
        assert_eq!(elements[2].path, format!("/list/{tag}[2]"));
    }
}
