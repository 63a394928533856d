//! Writes a value so that it stays a value where it stands.

#[derive(Clone, Copy)]
pub(super) enum EscapeContext {
    /// A path, a query or a form.
    Url,
    Header,
    /// Between the quotation marks of a string.
    Json,
    /// Text or an attribute.
    Xml,
    Plain,
}

impl EscapeContext {
    pub(super) fn write(self, letter: char, text: &mut String) {
        match self {
            Self::Url if !letter.is_ascii_alphanumeric() && !"-._~".contains(letter) => {
                text.extend(letter.encode_utf8(&mut [0; 4]).bytes().map(|byte| format!("%{byte:02X}")));
            }
            Self::Json if letter.is_control() || "\"\\".contains(letter) => {
                text.push_str(&format!("\\u{:04x}", u32::from(letter)));
            }
            Self::Xml if "<>&\"'".contains(letter) => text.push_str(&format!("&#{};", u32::from(letter))),
            Self::Header | Self::Xml | Self::Plain if letter.is_control() => text.push(' '),
            _ => text.push(letter),
        }
    }
}
