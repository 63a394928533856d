//! Recognises the texts and controls of a page by the catalogue, so that a new wording breaks no test.

use crate::browser::Page;
use passquorum_sites_engine::locale::Texts;

/// An English text without parameters, as a page has it.
pub(crate) fn message(key: &str) -> String {
    let text = Texts::english().text(key);
    assert_ne!(text, key, "there is no such text");
    text.replace('\'', "&#39;").replace('"', "&#34;")
}

impl Page {
    pub(crate) fn has_message(&self, key: &str) -> bool {
        self.html.contains(&message(key))
    }

    #[track_caller]
    pub(crate) fn assert_message(&self, key: &str) {
        assert!(self.has_message(key), "{key} is not in {}", self.html);
    }

    /// Whether the page has a field that proves the user by `app`, `recovery-code` or `passkey`.
    pub(crate) fn takes(&self, method: &str) -> bool {
        let has_label = |key| self.html.contains(&format!("<label for=\"code\">{}<", message(key)));
        match method {
            "passkey" => self.html.contains(" data-passkey=") && !self.html.contains(" data-creates"),
            "app" => {
                has_label("app-or-recovery-code")
                    || (has_label("app-code") && !self.html.contains("id=\"key\""))
            }
            "recovery-code" => has_label("app-or-recovery-code") || has_label("recovery-code"),
            _ => false,
        }
    }
}
