//! Draws a text as a QR code, for an SVG picture inside the page.

use qrcodegen::{QrCode, QrCodeEcc};

/// The white margin that readers need, in modules.
const QUIET_ZONE: i32 = 4;

pub(crate) struct QrImage {
    /// Its width and height, in modules.
    pub(crate) size: i32,
    /// The outline of the dark modules.
    pub(crate) path: String,
}

impl QrImage {
    /// None if the text is too long for any QR code.
    pub(crate) fn encode(text: &str) -> Option<Self> {
        let code = QrCode::encode_text(text, QrCodeEcc::Medium).ok()?;
        let modules = (0..code.size()).flat_map(|y| (0..code.size()).map(move |x| (x, y)));
        let dark = modules.filter(|(x, y)| code.get_module(*x, *y));
        let path = dark.map(|(x, y)| format!("M{} {}h1v1h-1z", x + QUIET_ZONE, y + QUIET_ZONE)).collect();
        Some(Self { size: code.size() + 2 * QUIET_ZONE, path })
    }
}
