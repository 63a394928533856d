//! The HTML attributes that control how a browser treats the input in a field.

use passquorum_sites_engine::visitor::step_form::TextInputKind;

/// The attributes of an input.
pub(crate) struct InputAttributes {
    pub(crate) kind: &'static str,
    pub(crate) direction: &'static str,
    /// What a password manager may fill in.
    pub(crate) complete: &'static str,
    /// The on-screen keyboard of a phone, if it is not the default.
    pub(crate) keys: Option<&'static str>,
    pub(crate) capitals: &'static str,
    pub(crate) is_checked: bool,
    /// Whether the page offers to hide what is typed.
    pub(crate) is_masked: bool,
}

impl InputAttributes {
    pub(crate) fn of(typing: &TextInputKind) -> Self {
        let secret = Self {
            kind: "password",
            direction: "auto",
            complete: "off",
            keys: None,
            capitals: "none",
            is_checked: false,
            is_masked: false,
        };
        let password = Self { direction: "ltr", ..secret };
        let text = Self { kind: "text", ..secret };
        let digits = Self { direction: "ltr", keys: Some("numeric"), ..text };
        match typing {
            TextInputKind::Words => Self { capitals: "sentences", is_checked: true, ..text },
            TextInputKind::Secret => secret,
            TextInputKind::Answer => Self { is_masked: true, ..text },
            TextInputKind::Password => Self { complete: "current-password", ..password },
            TextInputKind::NewPassword => Self { complete: "new-password", ..password },
            TextInputKind::MailAddress => Self { kind: "email", complete: "email", direction: "ltr", ..text },
            TextInputKind::Code => Self { complete: "one-time-code", ..digits },
            TextInputKind::Passcode => {
                Self { complete: "one-time-code", capitals: "characters", direction: "ltr", ..text }
            }
            TextInputKind::Number => digits,
        }
    }
}
