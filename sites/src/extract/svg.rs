//! Rewrites what drawing programs put into an SVG file and the realm's check refuses. The result is still checked.

/// An SVG file in UTF-8 without CDATA sections, processing instructions and a document type. Any other picture stays as it is.
pub fn plain(picture: Vec<u8>) -> Vec<u8> {
    let is_raster = picture.starts_with(b"\x89PNG") || picture.starts_with(b"\xff\xd8\xff");
    let Some(decoded) = passquorum_text::decode(&picture).ok().filter(|_| !is_raster) else { return picture };
    let has_declaration =
        |text: &str| ["<![CDATA[", "<?", "<!DOCTYPE"].iter().any(|start| text.contains(start));
    if std::str::from_utf8(&picture).is_ok_and(|text| !has_declaration(text)) {
        return picture;
    }
    let mut rest = &*decoded.text;
    let mut plain = String::new();
    while let Some((before, tag)) = rest.split_once('<') {
        plain.push_str(before);
        let Some((text, after)) = replaced(tag) else {
            plain.push('<');
            // Nothing later can end what this begins.
            if tag.starts_with('?') || tag.starts_with("![CDATA[") || tag.starts_with("!DOCTYPE") {
                return (plain + tag).into_bytes();
            }
            rest = tag;
            continue;
        };
        plain.push_str(&text);
        rest = after;
    }
    (plain + rest).into_bytes()
}

/// What stands for the markup at the start of `tag`, and the text after it. A document type with declarations of its own stays.
fn replaced(tag: &str) -> Option<(String, &str)> {
    if let Some(section) = tag.strip_prefix("![CDATA[") {
        let (text, after) = section.split_once("]]>")?;
        Some((text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;"), after))
    } else if tag.starts_with('?') {
        Some((String::new(), tag.split_once("?>")?.1))
    } else {
        let (declared, after) = tag.strip_prefix("!DOCTYPE svg")?.split_once('>')?;
        (!declared.contains(['[', '<'])).then(|| (String::new(), after))
    }
}
