//! The language of the login screen.

/// The login screen's language as a tag such as `de-AT`. The locale need not be installed.
pub(crate) fn language() -> String {
    let mut locales =
        ["LC_ALL", "LC_MESSAGES", "LANG"].into_iter().filter_map(|name| std::env::var(name).ok());
    locale_to_tag(&locales.find(|locale| !locale.is_empty()).unwrap_or_default())
}

fn locale_to_tag(locale: &str) -> String {
    match locale.split(['.', '@']).next() {
        None | Some("" | "C" | "POSIX") => "en".to_owned(),
        Some(name) => name.replace('_', "-"),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_locale_becomes_a_language_tag() {
        assert_eq!(["de_AT.UTF-8@euro", "C.UTF-8", ""].map(super::locale_to_tag), ["de-AT", "en", "en"]);
    }
}
