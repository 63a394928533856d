//! The built-in list of common passwords.

use passquorum_sites_engine::passwords::common_passwords::is_listed;

#[test]
fn an_entry_is_found_with_digits_and_symbols_appended_and_nowhere_else() {
    for text in ["password", "password123!", "trustno1 2026€", "1234567890!!", "qwertyuiop#1"] {
        assert!(is_listed(text, &[]), "{text}");
    }
    for text in ["", "correct horse battery staple", "password of mine", "1234-9071-5528-3306", "größe 12"]
    {
        assert!(!is_listed(text, &[]), "{text}");
    }
}
