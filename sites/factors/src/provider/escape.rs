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
    pub(super) fn push_escaped(self, character: char, output: &mut String) {
        match self {
            Self::Url if !character.is_ascii_alphanumeric() && !"-._~".contains(character) => {
                output.extend(character.encode_utf8(&mut [0; 4]).bytes().map(|byte| format!("%{byte:02X}")));
            }
            Self::Json if character.is_control() || "\"\\".contains(character) => {
                output.push_str(&format!("\\u{:04x}", u32::from(character)));
            }
            Self::Xml if "<>&\"'".contains(character) => {
                output.push_str(&format!("&#{};", u32::from(character)))
            }
            Self::Header | Self::Xml | Self::Plain if character.is_control() => output.push(' '),
            _ => output.push(character),
        }
    }
}
