//! The logo: a small picture without active content. Its format is detected from its bytes, and its hash is its name.

use crate::config::ValidationRules;
use crate::types::blob::Blob;
use data_encoding::HEXLOWER;
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

/// The picture at the head of each page.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "Blob", into = "Blob")]
pub struct Logo {
    #[serde(rename = "picture")]
    image: Blob,
    hash: String,
}

/// The supported image formats.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ImageFormat {
    Png,
    Jpeg,
    Svg,
}

/// Why a picture is not accepted.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize, thiserror::Error)]
pub enum LogoError {
    /// It is too large for the original rules, whose refusals old logs hold.
    #[error("use a picture of at most {max} bytes; this one has {0}", max = Logo::ORIGINAL_MAX_BYTES)]
    TooLarge(usize),
    /// It is of no known kind.
    #[error("use a PNG, a JPEG or an SVG picture; this is none, whatever its name says")]
    Unknown,
    /// An SVG with active content, such as a script.
    #[error("this SVG picture has `{0}` in it; save it without scripts, foreign parts and a document type")]
    Active(String),
    /// It is larger than [`Logo::MAX_BYTES`].
    #[error("use an image of at most {} KiB; this one has {} KiB", Logo::MAX_BYTES / 1024, .0.div_ceil(1024))]
    OverMaximum(usize),
}

/// Elements of SVG that do more than draw.
const ACTIVE_SVG_ELEMENTS: [&str; 7] =
    ["script", "foreignobject", "iframe", "embed", "object", "handler", "listener"];

impl Logo {
    /// Each stored revision of the configuration includes the logos, and the revisions share 8 MiB.
    pub const MAX_BYTES: usize = 200 * 1024;
    const ORIGINAL_MAX_BYTES: usize = 24 * 1024;

    /// Why these rules refuse it.
    pub(super) fn validation_error(&self, rules: ValidationRules) -> Option<LogoError> {
        if rules == ValidationRules::Original && self.as_bytes().len() > Self::ORIGINAL_MAX_BYTES {
            Some(LogoError::TooLarge(self.as_bytes().len()))
        } else {
            self.detect_format().err()
        }
    }

    #[must_use]
    pub fn as_bytes(&self) -> &[u8] {
        self.image.as_bytes()
    }

    /// The first 16 bytes of the picture's SHA-256, in hex.
    #[must_use]
    pub fn hash(&self) -> &str {
        &self.hash
    }

    /// Why no browser would show a picture of a known kind, or why it is more than a picture.
    pub(in crate::config) fn find_defect(&self) -> Option<&'static str> {
        let has = |part: &[u8]| self.as_bytes().windows(part.len()).any(|window| window == part);
        let is_complete = match self.detect_format().ok()? {
            ImageFormat::Png => has(b"IEND"),
            ImageFormat::Jpeg => has(b"\xff\xd9"),
            ImageFormat::Svg => {
                let text = std::str::from_utf8(self.as_bytes()).ok()?;
                if has_foreign_content(text) {
                    return Some(
                        "this SVG has HTML, or a link that is no web address; remove that, or use a PNG",
                    );
                }
                let text: String = text
                    .split("<!--")
                    .map(|part| part.split_once("-->").map_or(part, |(_, rest)| rest))
                    .collect();
                let root = text.split('<').skip(1).find(|tag| !tag.starts_with('?')).unwrap_or_default();
                let name = root.split([' ', '\t', '\r', '\n', '>', '/']).next().unwrap_or_default();
                if name.rsplit(':').next() != Some("svg") {
                    return Some("this is a page with a picture in it; save the picture alone as SVG");
                }
                if !root.contains("http://www.w3.org/2000/svg") {
                    return Some(
                        "browsers do not show this SVG; add xmlns=\"http://www.w3.org/2000/svg\" to its first tag",
                    );
                }
                text.contains(&format!("</{name}")) || root.trim_end().ends_with("/>")
            }
        };
        (!is_complete).then_some("this picture is cut off; save it again")
    }

    /// Detects the format from the content.
    ///
    /// # Errors
    /// The picture is too large, has an unknown format, or has active content.
    pub fn detect_format(&self) -> Result<ImageFormat, LogoError> {
        let bytes = self.as_bytes();
        if bytes.len() > Self::MAX_BYTES {
            Err(LogoError::OverMaximum(bytes.len()))
        } else if bytes.starts_with(b"\x89PNG\r\n\x1a\n") {
            Ok(ImageFormat::Png)
        } else if bytes.starts_with(b"\xff\xd8\xff") {
            Ok(ImageFormat::Jpeg)
        } else {
            let text = std::str::from_utf8(bytes).map_err(|_| LogoError::Unknown)?;
            check_passive_svg(text).map(|()| ImageFormat::Svg)
        }
    }
}

/// Checks that a text is an SVG without active content. Every `<` counts as a tag, even in a comment, so no XML parser
/// can find an element that this check missed.
fn check_passive_svg(text: &str) -> Result<(), LogoError> {
    let is_end = |c: char| c.is_whitespace() || matches!(c, '>' | '/' | '<');
    let mut is_svg = false;
    for tag in text.split('<').skip(1) {
        let name = tag.split(is_end).next().unwrap_or_default();
        let lower = name.to_lowercase();
        let local = lower.rsplit(':').next().unwrap_or_default();
        let is_declaration = name == "?xml" || name.starts_with("!--");
        if ACTIVE_SVG_ELEMENTS.contains(&local) || (name.starts_with(['!', '?']) && !is_declaration) {
            return Err(LogoError::Active(name.chars().take(40).collect()));
        }
        if let Some(event) = attribute_names(tag).find(|name| is_event_handler(name)) {
            return Err(LogoError::Active(event.chars().take(40).collect()));
        }
        is_svg |= local == "svg";
    }
    let starts_with_tag = text.trim_start_matches('\u{feff}').trim_start().starts_with('<');
    if is_svg && starts_with_tag { Ok(()) } else { Err(LogoError::Unknown) }
}

/// Whether an SVG declares XHTML or has a link that could run. [`check_passive_svg`] cannot check this, since `apply` must accept what it once did.
fn has_foreign_content(text: &str) -> bool {
    const SAFE_LINKS: [&str; 5] = ["#", "data:image/", "data:img/", "http://", "https://"];
    attribute_names(text).zip(text.split('=').skip(1)).any(|(name, rest)| {
        let value = rest.split(['"', '\'']).nth(1).unwrap_or_default().trim();
        // A character reference can spell anything.
        let may_contain = |word: &str| value.contains(word) || value.contains('&');
        match name.rsplit(':').next() {
            _ if name.starts_with("xmlns") => may_contain("/1999/xhtml"),
            Some("href") => !value.is_empty() && !SAFE_LINKS.iter().any(|start| value.starts_with(start)),
            Some("attributeName") => may_contain("href"),
            _ => false,
        }
    })
}

/// The names before the equals signs.
fn attribute_names(tag: &str) -> impl Iterator<Item = &str> {
    let (named, _) = tag.rsplit_once('=').unwrap_or_default();
    let is_end = |c: char| c.is_whitespace() || matches!(c, '"' | '\'');
    named.split('=').filter_map(move |before| before.trim_end().rsplit(is_end).next())
}

/// Whether an attribute is an event handler, such as `onload`.
fn is_event_handler(name: &str) -> bool {
    let on = name.get(..2).is_some_and(|on| on.eq_ignore_ascii_case("on"));
    on && name.len() > 2 && name.bytes().all(|byte| byte.is_ascii_alphabetic())
}

impl ImageFormat {
    #[must_use]
    pub fn media_type(self) -> &'static str {
        match self {
            Self::Png => "image/png",
            Self::Jpeg => "image/jpeg",
            Self::Svg => "image/svg+xml",
        }
    }
}

impl From<Blob> for Logo {
    fn from(image: Blob) -> Self {
        let digest: [u8; 32] = Sha256::digest(image.as_bytes()).into();
        Self { image, hash: HEXLOWER.encode(&digest[..16]) }
    }
}

impl From<Vec<u8>> for Logo {
    fn from(image: Vec<u8>) -> Self {
        Blob::from(image).into()
    }
}

impl From<Logo> for Blob {
    fn from(logo: Logo) -> Self {
        logo.image
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn detect_format(content: impl Into<Vec<u8>>) -> Result<ImageFormat, LogoError> {
        Logo::from(content.into()).detect_format()
    }

    #[test]
    fn image_format_is_detected_from_content() {
        assert_eq!(detect_format(b"\x89PNG\r\n\x1a\n...".to_vec()), Ok(ImageFormat::Png));
        assert_eq!(detect_format(b"\xff\xd8\xff\xe0...".to_vec()), Ok(ImageFormat::Jpeg));
        let drawn = "<!-- Made with a pen --><svg xmlns=\"http://www.w3.org/2000/svg\"><desc>On a script</desc>\
                     <path d=\"M0 0\" font-family=\"one\"/></svg>";
        for head in ["", "\u{feff}", "<?xml version=\"1.0\"?>\n"] {
            assert_eq!(detect_format(format!("{head}{drawn}")), Ok(ImageFormat::Svg), "{head}");
        }
        for other in
            [&b"GIF89a"[..], b"", b"svg", b"<html><body></body></html>", b"\xff\xfe<\0s\0v\0g\0", b"x<svg/>"]
        {
            assert_eq!(detect_format(other), Err(LogoError::Unknown), "{other:?}");
        }
    }

    #[test]
    fn an_svg_that_does_more_than_draw_is_refused() {
        for (active, named) in [
            ("<script>alert(1)</script>", "script"),
            ("<s:SCRIPT xmlns:s=\"x\"/>", "s:SCRIPT"),
            ("<!-- --><script/>", "script"),
            ("<!--<script>-->", "script"),
            ("<foreignObject/>", "foreignObject"),
            ("<path d=\"\" onload=\"alert(1)\"/>", "onload"),
            ("<path d=''\nonClick = 'x'/>", "onClick"),
            ("<!DOCTYPE svg [<!ENTITY a \"b\">]>", "!DOCTYPE"),
            ("<?xml-stylesheet href=\"x\"?>", "?xml-stylesheet"),
            ("<![CDATA[<]]>", "![CDATA["),
        ] {
            let fault = detect_format(format!("<svg>{active}</svg>"));
            assert_eq!(fault, Err(LogoError::Active(named.to_owned())), "{active}");
        }
    }

    #[test]
    fn script_links_and_xhtml_are_refused_only_when_entered() {
        for (content, is_refused) in [
            ("<a href='javascript:alert(1)'/>", true),
            ("<a x:href = \"&#106;avascript:a=1\"/>", true),
            ("<a href='\"javascript:1'/><a href=' javascript:1'/>", true),
            ("<a><set attributeName='href' to='javascript:1'/></a>", true),
            ("<h:form xmlns:h='http://www.w3.org/1999/xhtml'/>", true),
            ("<img xmlns='http://www.w3.org/1999/&#120;html'/>", true),
            ("<image href='data:image/png;base64,AA=='/><use xlink:href='#a'/>", false),
        ] {
            let logo =
                Logo::from(format!("<svg xmlns='http://www.w3.org/2000/svg'>{content}</svg>").into_bytes());
            assert_eq!(logo.find_defect().is_some(), is_refused, "{content}");
            assert_eq!(logo.validation_error(ValidationRules::Current), None, "{content}");
        }
    }

    #[test]
    fn a_large_one_is_refused_and_the_hash_names_the_content() {
        let large = vec![0; Logo::MAX_BYTES + 1];
        assert_eq!(detect_format(large.clone()), Err(LogoError::OverMaximum(large.len())));
        let photo = Logo::from([b"\xff\xd8\xff".as_slice(), &[0; 30_000]].concat());
        assert_eq!(photo.validation_error(ValidationRules::Current), None);
        let as_released = "use a picture of at most 24576 bytes; this one has 30003";
        assert_eq!(photo.validation_error(ValidationRules::Original).unwrap().to_string(), as_released);
        let logo = Logo::from(b"abc".to_vec());
        assert_eq!(logo.hash(), "ba7816bf8f01cfea414140de5dae2223");
        let json = serde_json::to_string(&logo).unwrap();
        assert_eq!(json, "\"YWJj\"");
        assert_eq!(serde_json::from_str::<Logo>(&json).unwrap(), logo);
    }
}
