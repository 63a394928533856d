//! Rewrites what drawing programs put into an SVG file and the realm's check refuses. The result is still checked.

use passquorum_text::{DecodeTextError, decode};

/// An SVG file in UTF-8 without CDATA sections, processing instructions and a document type. Any other picture stays as it is.
pub fn normalize(image: Vec<u8>) -> Result<Vec<u8>, DecodeTextError> {
    let decoded = match decode(&image) {
        Ok(text) => text,
        Err(error) if image.trim_ascii_start().starts_with(b"<") => return Err(error),
        Err(_) => return Ok(image),
    };
    let has_declaration =
        |text: &str| ["<![CDATA[", "<?", "<!DOCTYPE"].iter().any(|start| text.contains(start));
    if std::str::from_utf8(&image).is_ok_and(|text| !has_declaration(text)) {
        return Ok(image);
    }
    let mut rest = decoded.as_str();
    let mut output = String::new();
    while let Some((before, tag)) = rest.split_once('<') {
        output.push_str(before);
        let Some((text, after)) = replace_markup(tag) else {
            output.push('<');
            // Nothing later can end what this begins.
            if tag.starts_with('?') || tag.starts_with("![CDATA[") || tag.starts_with("!DOCTYPE") {
                return Ok((output + tag).into_bytes());
            }
            rest = tag;
            continue;
        };
        output.push_str(&text);
        rest = after;
    }
    Ok((output + rest).into_bytes())
}

/// Whether it has the parts for editing in Illustrator, which the realm's check refuses.
pub fn has_illustrator_data(image: &[u8]) -> bool {
    str::from_utf8(image).is_ok_and(|text| {
        text.contains("ns.adobe.com") && (text.contains("<!ENTITY") || text.contains("<foreignObject"))
    })
}

/// What stands for the markup at the start of `tag`, and the text after it. A document type with declarations of its own stays.
fn replace_markup(tag: &str) -> Option<(String, &str)> {
    if let Some(section) = tag.strip_prefix("![CDATA[") {
        let (text, after) = section.split_once("]]>")?;
        Some((text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;"), after))
    } else if tag.starts_with('?') {
        Some((String::new(), tag.split_once("?>")?.1))
    } else {
        let (declaration, after) = tag.strip_prefix("!DOCTYPE svg")?.split_once('>')?;
        (!declaration.contains(['[', '<'])).then(|| (String::new(), after))
    }
}
