//! Accent colours: checks their contrast with the page backgrounds (WCAG 2.2, 1.4.3) and derives matching shades.
//!
//! `apply` uses this check, so every machine must compute the same bits. The code therefore only adds, multiplies and
//! divides, for which IEEE 754 defines the rounding. It avoids `powf`, whose result varies by platform.

use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

/// The minimum contrast ratio between text and its background.
const MIN_CONTRAST: f64 = 4.5;

/// A colour, as `#0f5c63`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Colour([u8; 3]);

#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("write a colour as # and six digits, such as #0f5c63")]
pub struct ParseColourError;

/// A colour has too little contrast with a background.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[error(
    "{colour} has a contrast of {ratio} to 1 with the background {ground}, and text needs {needed} to 1; take a {way} one",
    needed = MIN_CONTRAST, way = if *.too_light { "darker" } else { "lighter" }
)]
pub struct LowContrastError {
    colour: Colour,
    ground: Colour,
    ratio: String,
    too_light: bool,
}

/// The colour of links, buttons and marks.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AccentColours {
    /// On light pages.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub light: Option<Colour>,
    /// On dark pages.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub dark: Option<Colour>,
}

/// The browser's colour scheme.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ColourScheme {
    /// Dark on light.
    Light,
    /// Light on dark.
    Dark,
}

impl AccentColours {
    #[must_use]
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }

    /// The configured colours, each with its mode.
    pub fn colours(&self) -> impl Iterator<Item = (ColourScheme, Colour)> + use<> {
        [(ColourScheme::Light, self.light), (ColourScheme::Dark, self.dark)]
            .into_iter()
            .filter_map(|(scheme, colour)| Some((scheme, colour?)))
    }
}

impl ColourScheme {
    /// The name in CSS.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Light => "light",
            Self::Dark => "dark",
        }
    }

    /// The backgrounds of text in the style sheet: the page, a card, and notices of success and of warning.
    #[must_use]
    pub fn backgrounds(self) -> [Colour; 4] {
        match self {
            Self::Light => [0xf3_f5f6, 0xff_ffff, 0xe6_f4ea, 0xfd_f3df],
            Self::Dark => [0x11_181c, 0x1a_2329, 0x14_3023, 0x37_2a12],
        }
        .map(Colour::from_rgb)
    }

    /// The style sheet's colours for normal and muted text.
    #[must_use]
    pub fn text_colours(self) -> [Colour; 2] {
        match self {
            Self::Light => [0x17_232a, 0x4c_5b64],
            Self::Dark => [0xe8_eef1, 0xa9_b8c0],
        }
        .map(Colour::from_rgb)
    }

    /// The text colour of a button in the accent colour.
    #[must_use]
    pub fn button_text_colour(self) -> Colour {
        let [page, card, ..] = self.backgrounds();
        match self {
            Self::Light => card,
            Self::Dark => page,
        }
    }

    /// The hover colour: the accent, shifted towards the text colour.
    #[must_use]
    pub fn hover_colour(self, accent: Colour) -> Colour {
        let [text, _] = self.text_colours();
        accent.mix(text, 4)
    }

    /// The card background, tinted with the accent.
    #[must_use]
    pub fn tint(self, accent: Colour) -> Colour {
        let [_, card, ..] = self.backgrounds();
        card.mix(accent, 10)
    }

    /// Checks that the accent is legible on every background.
    pub(super) fn check_contrast(self, accent: Colour) -> Result<(), LowContrastError> {
        let backgrounds = self.backgrounds().into_iter().chain([self.tint(accent)]);
        let ratios = backgrounds.map(|background| (accent.contrast(background), background));
        let worst = ratios.min_by(|(one, _), (other, _)| one.total_cmp(other));
        match worst {
            Some((ratio, background)) if ratio < MIN_CONTRAST => Err(LowContrastError {
                colour: accent,
                ground: background,
                // Round down, so that a failing ratio never looks sufficient.
                ratio: format!("{:.2}", (ratio * 100.0).floor() / 100.0),
                too_light: self == Self::Light,
            }),
            _ => Ok(()),
        }
    }
}

impl Colour {
    const fn from_rgb(rgb: u32) -> Self {
        let [_, red, green, blue] = rgb.to_be_bytes();
        Self([red, green, blue])
    }

    /// Mixes in `1 / parts` of another colour.
    fn mix(self, other: Self, parts: u16) -> Self {
        let Self([red, green, blue]) = self;
        let Self([other_red, other_green, other_blue]) = other;
        let mix = |one: u8, other: u8| {
            let sum = u16::from(one) * (parts - 1) + u16::from(other);
            u8::try_from(sum / parts).unwrap_or(u8::MAX)
        };
        Self([mix(red, other_red), mix(green, other_green), mix(blue, other_blue)])
    }

    /// The relative luminance of WCAG 2.2.
    fn luminance(self) -> f64 {
        let [red, green, blue] = self.0.map(srgb_to_linear);
        0.2126 * red + 0.7152 * green + 0.0722 * blue
    }

    /// The contrast ratio of WCAG 2.2: 1 to 21.
    #[must_use]
    pub fn contrast(self, other: Self) -> f64 {
        let one = self.luminance();
        let other = other.luminance();
        (one.max(other) + 0.05) / (one.min(other) + 0.05)
    }
}

/// Converts an sRGB channel to linear light.
fn srgb_to_linear(channel: u8) -> f64 {
    let value = f64::from(channel) / 255.0;
    if value <= 0.04045 {
        return value / 12.92;
    }
    // To the power of 2.4, by Newton's method for the fifth root.
    let base = (value + 0.055) / 1.055;
    let square = base * base;
    let root = (0..20).fold(1.0, |root: f64, _| {
        let fourth = root * root * root * root;
        (4.0 * root + square / fourth) / 5.0
    });
    square * root
}

impl fmt::Display for Colour {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self([red, green, blue]) = self;
        write!(f, "#{red:02x}{green:02x}{blue:02x}")
    }
}

impl FromStr for Colour {
    type Err = ParseColourError;
    fn from_str(text: &str) -> Result<Self, ParseColourError> {
        let digits = text.strip_prefix('#').filter(|digits| digits.len() == 6);
        let digits = digits.filter(|digits| digits.bytes().all(|digit| digit.is_ascii_hexdigit()));
        digits
            .and_then(|digits| u32::from_str_radix(digits, 16).ok())
            .map(Self::from_rgb)
            .ok_or(ParseColourError)
    }
}

impl TryFrom<String> for Colour {
    type Error = ParseColourError;
    fn try_from(text: String) -> Result<Self, ParseColourError> {
        text.parse()
    }
}

impl From<Colour> for String {
    fn from(colour: Colour) -> Self {
        colour.to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn colour(text: &str) -> Colour {
        text.parse().unwrap()
    }

    #[test]
    fn ratios_are_those_of_the_standard() {
        assert_eq!(colour("#000000").contrast(colour("#ffffff")).to_string(), "21");
        let ratio = |one, other| format!("{:.2}", colour(one).contrast(colour(other)));
        assert_eq!(ratio("#767676", "#ffffff"), "4.54");
        assert_eq!(ratio("#ffffff", "#0000ff"), "8.59");
        assert_eq!(ratio("#ff0000", "#ffffff"), "4.00");
        for channel in 0..=u8::MAX {
            let value = f64::from(channel) / 255.0;
            let exact = if value <= 0.04045 { value / 12.92 } else { ((value + 0.055) / 1.055).powf(2.4) };
            assert!((srgb_to_linear(channel) - exact).abs() < 1e-14, "{channel}");
        }
    }

    #[test]
    fn low_contrast_error_shows_both_ratios() {
        let error_text =
            |scheme: ColourScheme, text| scheme.check_contrast(colour(text)).unwrap_err().to_string();
        let expected = "#ffdd00 has a contrast of 1.18 to 1 with the background #e6f4ea, and text needs 4.5 to 1; take a darker one";
        assert_eq!(error_text(ColourScheme::Light, "#ffdd00"), expected);
        assert!(error_text(ColourScheme::Dark, "#0f5c63").ends_with("take a lighter one"));
        assert!(
            ColourScheme::Light.check_contrast(colour("#0f5c63")).is_ok()
                && ColourScheme::Dark.check_contrast(colour("#7fd6ca")).is_ok()
        );
    }

    #[test]
    fn a_colour_is_written_in_one_way() {
        assert_eq!(colour("#0F5c63").to_string(), "#0f5c63");
        for bad in ["", "0f5c63", "#0f5c6", "#0f5c633", "#+f5c63", "red", "#\u{e9}5c6"] {
            assert_eq!(bad.parse::<Colour>(), Err(ParseColourError), "{bad}");
        }
    }

    proptest! {
        #[test]
        fn what_comes_from_a_colour_that_is_taken_can_be_read_too(rgb in 0_u32..0x100_0000) {
            let accent = Colour::from_rgb(rgb);
            for scheme in [ColourScheme::Light, ColourScheme::Dark].into_iter().filter(|scheme| scheme.check_contrast(accent).is_ok()) {
                let (strong, tint, on_accent) = (scheme.hover_colour(accent), scheme.tint(accent), scheme.button_text_colour());
                let [text, soft] = scheme.text_colours();
                let mut pairs = vec![(on_accent, accent), (on_accent, strong), (strong, tint), (text, tint), (soft, tint)];
                pairs.extend(scheme.backgrounds().map(|background| (strong, background)));
                for (ink, background) in pairs {
                    prop_assert!(ink.contrast(background) >= MIN_CONTRAST, "{accent} {scheme:?}: {ink} on {background}");
                }
            }
        }
    }
}
