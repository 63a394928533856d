//! The parser of word lists.

use passquorum_sites::admin::form::word_list::parse_words;

#[test]
fn words_in_one_line_are_several_and_a_stored_one_stays_whole() {
    assert_eq!(parse_words("• winter\n2.\tsummer\n1. fc", ["1. fc"]), ["winter", "summer", "1. fc"]);
    let typed = "winter, \"summer\";\u{200b}Mu\u{308}nchen\r\na, b c\r\n ,";
    assert_eq!(parse_words(typed, []), ["winter", "summer", "München", "a", "b c"]);
    assert_eq!(parse_words(typed, ["a, b c"]), ["winter", "summer", "München", "a, b c"]);
}
