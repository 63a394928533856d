//! The parser of submitted forms.

use passquorum_domain::types::error_code::ErrorCode;
use passquorum_sites_engine::visitor::FormData;
use proptest::prelude::*;

#[test]
fn fields_are_decoded_and_found_by_name() {
    let form = FormData::parse("a=1+2%2B&b=%C3%A9&a=x&flag&=&c==".as_bytes()).unwrap();
    assert_eq!(form.text("a"), Some("1 2+"), "the first of two");
    assert_eq!(form.text("b"), Some("é"));
    assert_eq!(form.text("flag"), Some(""));
    assert_eq!(form.text("c"), Some("="));
    assert_eq!(form.text("none"), None);
}

#[test]
fn bad_utf8_and_broken_escapes_are_refused() {
    for bad in [&b"a=%ff"[..], b"a=\xff", b"%c3=1", b"a=%", b"a=%4", b"a=%zz"] {
        assert_eq!(FormData::parse(bad).err().map(|error| error.code), Some(ErrorCode::BadInput));
    }
}

proptest! {
    #[test]
    fn any_bytes_are_parsed_or_refused(bytes in prop::collection::vec(any::<u8>(), 0..200)) {
        let _ = FormData::parse(&bytes);
    }

    #[test]
    fn what_was_encoded_comes_back(text in "\\PC{0,40}") {
        let encoded: String = text.bytes().map(|byte| format!("%{byte:02X}")).collect();
        let form = FormData::parse(format!("k={encoded}").as_bytes()).unwrap();
        prop_assert_eq!(form.text("k"), Some(text.as_str()));
    }
}
