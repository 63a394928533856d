//! A QR code, as a matrix and as text.

use qrcodegen::{QrCode, QrCodeEcc};

/// The light modules around the code.
const QUIET_ZONE_MODULES: i32 = 2;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct QrMatrix(Vec<Vec<bool>>);

impl QrMatrix {
    /// `None` if the text is too long.
    #[must_use]
    pub fn encode(text: &str) -> Option<Self> {
        let code = QrCode::encode_text(text, QrCodeEcc::Low).ok()?;
        let side = || -QUIET_ZONE_MODULES..code.size() + QUIET_ZONE_MODULES;
        Some(Self(side().map(|y| side().map(|x| code.get_module(x, y)).collect()).collect()))
    }

    /// The square with its border, row by row. `true` is dark.
    #[must_use]
    pub fn rows(&self) -> &[Vec<bool>] {
        &self.0
    }

    /// Lines of block characters, each for two rows. Blocks are the light modules, as a console writes light on dark.
    #[must_use]
    pub fn to_block_lines(&self) -> Vec<String> {
        let line = |pair: &[Vec<bool>]| {
            let is_light = |row: usize, x: usize| pair.get(row).and_then(|row| row.get(x)) == Some(&false);
            let block = |x| match (is_light(0, x), is_light(1, x)) {
                (true, true) => '█',
                (true, false) => '▀',
                (false, true) => '▄',
                (false, false) => ' ',
            };
            (0..self.0.len()).map(block).collect()
        };
        self.0.chunks(2).map(line).collect()
    }
}
