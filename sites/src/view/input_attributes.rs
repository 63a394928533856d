//! The HTML attributes that control how a browser treats the input in a field.

use passquorum_sites_engine::visitor::step_form::TextInputKind;

/// The attributes of an input.
pub(crate) struct InputAttributes {
    pub(crate) input_type: &'static str,
    pub(crate) direction: &'static str,
    /// What a password manager may fill in.
    pub(crate) autocomplete: &'static str,
    /// The on-screen keyboard of a phone, if it is not the default.
    pub(crate) input_mode: Option<&'static str>,
    pub(crate) autocapitalize: &'static str,
    pub(crate) spellcheck: bool,
    /// Whether the page offers to hide what is typed.
    pub(crate) is_masked: bool,
}

impl InputAttributes {
    pub(crate) fn for_kind(kind: &TextInputKind) -> Self {
        let secret = Self {
            input_type: "password",
            direction: "auto",
            autocomplete: "off",
            input_mode: None,
            autocapitalize: "none",
            spellcheck: false,
            is_masked: false,
        };
        let password = Self { direction: "ltr", ..secret };
        let text = Self { input_type: "text", ..secret };
        let digits = Self { direction: "ltr", input_mode: Some("numeric"), ..text };
        match kind {
            TextInputKind::Words => Self { autocapitalize: "sentences", spellcheck: true, ..text },
            TextInputKind::Secret => secret,
            TextInputKind::Answer => Self { is_masked: true, ..text },
            TextInputKind::Password => Self { autocomplete: "current-password", ..password },
            TextInputKind::NewPassword => Self { autocomplete: "new-password", ..password },
            TextInputKind::MailAddress => {
                Self { input_type: "email", autocomplete: "email", direction: "ltr", ..text }
            }
            TextInputKind::Code => Self { autocomplete: "one-time-code", ..digits },
            TextInputKind::Passcode => {
                Self { autocomplete: "one-time-code", autocapitalize: "characters", direction: "ltr", ..text }
            }
            TextInputKind::Number => digits,
        }
    }
}
