//! The normalization of uploaded SVG files.

use passquorum_sites::extract::svg::normalize;

#[test]
fn editor_markup_is_normalised_without_creating_elements() {
    let saved = b"<?xml encoding='iso-8859-1'?><svg><?xpacket a?><style><![CDATA[a>b{}<script>]]></style>M\xfcller</svg>";
    let plain = String::from_utf8(normalize(saved.to_vec())).unwrap();
    assert_eq!(plain, "<svg><style>a&gt;b{}&lt;script&gt;</style>Müller</svg>");
}

#[test]
fn the_document_type_of_a_drawing_program_goes_and_one_with_entities_stays() {
    let taken = |text: &str| String::from_utf8(normalize(text.into())).unwrap();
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
