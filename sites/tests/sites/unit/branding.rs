//! The colours of the style sheets.

use passquorum_domain::config::{AccentColours, ColourScheme};
use passquorum_sites::view::branding::{render_stylesheet, stylesheet_url};

#[test]
fn the_style_sheet_has_the_grounds_that_colours_are_held_against() {
    let style = include_str!("../../../static/passquorum.css");
    let (light, dark) = style.split_once("prefers-color-scheme: dark").unwrap();
    for (mode, part) in [(ColourScheme::Light, light), (ColourScheme::Dark, dark)] {
        let grounds = ["ground", "card", "good-tint", "warn-tint"].into_iter().zip(mode.backgrounds());
        for (token, colour) in grounds.chain(["text", "soft"].into_iter().zip(mode.text_colours())) {
            assert!(part.contains(&format!("--{token}: {colour};")), "{mode:?} {token} {colour}");
        }
    }
}

#[test]
fn style_sheets_take_every_colour_from_the_tokens() {
    let (_, shared) = include_str!("../../../static/passquorum.css").split_once("*::before").unwrap();
    let others = [
        include_str!("../../../static/admin.css"),
        include_str!("../../../static/helpdesk.css"),
        include_str!("../../../static/reports.css"),
    ];
    for line in [shared].iter().chain(&others).flat_map(|sheet| sheet.lines()) {
        assert!(!line.contains("rgb(") && !line.contains(": #") && !line.contains("solid #"), "{line}");
    }
}

#[test]
fn a_colour_counts_in_its_own_mode_only() {
    let accent = AccentColours { light: Some("#7a1f5c".parse().unwrap()), dark: None };
    assert_eq!(stylesheet_url(accent).as_deref(), Some("/static/colours/7a1f5c-"));
    let sheet = render_stylesheet(accent);
    assert!(sheet.starts_with("@media (prefers-color-scheme: light) { :root { --brand: #7a1f5c;"), "{sheet}");
    assert_eq!(sheet.lines().count(), 1);
    assert_eq!(stylesheet_url(AccentColours::default()), None);
}
