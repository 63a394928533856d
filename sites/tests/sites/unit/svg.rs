//! The normalization of uploaded SVG files.

use passquorum_sites::extract::svg::{has_illustrator_data, normalize};
use passquorum_sites_engine::configuration::logo_warnings::svg_warning;

#[test]
fn a_logo_that_shows_nothing_gets_a_warning() {
    for svg in ["<svg><g></svg>", "<svg><g/>", "<svg><image href='logo.png'/></svg>"] {
        assert!(svg_warning(svg).is_some(), "{svg}");
    }
    assert_eq!(svg_warning("<svg><image href='data:image/png;base64,AA'/></svg>"), None);
}

#[test]
fn only_the_editing_data_of_illustrator_is_recognised() {
    assert!(has_illustrator_data(b"<!DOCTYPE svg [<!ENTITY ns_ai 'http://ns.adobe.com/'>]><svg/>"));
    assert!(!has_illustrator_data(b"<svg xmlns:x='http://ns.adobe.com/'/>"));
}

#[test]
fn editor_markup_is_normalised_without_creating_elements() {
    let saved =
        "<?xml encoding='utf-8'?><svg><?xpacket a?><style><![CDATA[a>b{}<script>]]></style>Müller</svg>";
    let plain = String::from_utf8(normalize(saved.into()).unwrap()).unwrap();
    assert_eq!(plain, "<svg><style>a&gt;b{}&lt;script&gt;</style>Müller</svg>");
    let error = normalize(b"<svg>\nM\xfcller</svg>".to_vec()).unwrap_err().to_string();
    assert!(error.starts_with("line 2 is not UTF-8"), "{error}");
}

#[test]
fn the_document_type_of_a_drawing_program_goes_and_one_with_entities_stays() {
    let taken = |text: &str| String::from_utf8(normalize(text.into()).unwrap()).unwrap();
    let drawn = "<?xml version=\"1.0\"?>\n<!DOCTYPE svg PUBLIC \"-//W3C//DTD SVG 1.1//EN\" \"http://www.w3.org/svg11.dtd\">\n<svg/>";
    assert_eq!(taken(drawn), "\n\n<svg/>");
    for kept in [
        "<!DOCTYPE svg [<!ENTITY a \"b\">]><svg>&a;</svg>",
        "<!DOCTYPE html><svg/>",
        "<!DOCTYPE svg <script>",
        "\u{0}<svg/>",
    ] {
        assert_eq!(taken(kept), kept);
    }
}
