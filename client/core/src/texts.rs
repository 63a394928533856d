//! The client's own texts, from the catalogues in `locales`. Other languages get English.

use crate::language::UserLanguage;
use passquorum_language::{PlainCatalogues, catalogues};
use std::fmt::Display;

static CATALOGUES: PlainCatalogues = PlainCatalogues::new(catalogues!("locales/", ".ftl"));

macro_rules! texts {
    ($($name:ident: $key:literal,)*) => {
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub enum Text {
            $($name,)*
        }

        impl Text {
            #[cfg(test)]
            pub(crate) const ALL: &[Self] = &[$(Self::$name),*];

            fn key(self) -> &'static str {
                match self { $(Self::$name => $key,)* }
            }
        }
    };
}

impl Text {
    #[must_use]
    pub fn localize(self, language: &UserLanguage) -> &'static str {
        let mut nearest = language.fallback_tags().into_iter().chain(["en"]);
        nearest.find_map(|tag| CATALOGUES.text(tag, self.key())).unwrap_or_default()
    }

    /// The text with a value for its placeholder.
    pub fn localize_with(self, language: &UserLanguage, value: impl Display) -> String {
        // Without these marks, right-to-left text swaps the groups of a code that begins with digits.
        let mark = if language.is_right_to_left() { "\u{200E}" } else { "" };
        let text = self.localize(language);
        let parts = text.split_once('{').zip(text.split_once('}'));
        parts.map_or_else(
            || text.to_owned(),
            |((before, _), (_, after))| format!("{before}{mark}{value}{mark}{after}"),
        )
    }
}

texts! {
    Link: "link",
    OfflineReset: "offline-reset",
    Shortcut: "shortcut",
    NoSite: "no-site",
    MustRegister: "must-register",
    OpenSite: "open-site",
    Later: "later",
    Continue: "continue",
    Cancel: "cancel",
    AskUser: "ask-user",
    AskResponse: "ask-response",
    AskPassword: "ask-password",
    Scan: "scan",
    Done: "done",
    Open: "open",
    OpenUnknown: "open-unknown",
    Computer: "computer",
    Challenge: "challenge",
    MinutesLeft: "minutes-left",
    TurnedOff: "turned-off",
    NotEnrolled: "not-enrolled",
    NeverLoggedOn: "never-logged-on",
    NotCached: "not-cached",
    UnknownAddress: "unknown-address",
    Paused: "paused",
    WrongLength: "wrong-length",
    Mistyped: "mistyped",
    ChallengeTyped: "challenge-typed",
    NoPassword: "no-password",
    NotReplaced: "not-replaced",
    Broken: "broken",
    Foreign: "foreign",
    OtherPassword: "other-password",
    Used: "used",
    Expired: "expired",
    Restarted: "restarted",
    ClockSetBack: "clock-set-back",
    EndedByTries: "ended-by-tries",
    NewKey: "new-key",
    TryResponse: "try-response",
    TryPassword: "try-password",
    BeginAgain: "begin-again",
    NoTriesLeft: "no-tries-left",
    Close: "close",
    Retry: "retry",
    Connecting: "connecting",
    Unreachable: "unreachable",
    UnreachableAdvice: "unreachable-advice",
    Untrusted: "untrusted",
    UntrustedAdvice: "untrusted-advice",
    OfflineHint: "offline-hint",
    NeedsSssd: "needs-sssd",
    InOneField: "in-one-field",
    NotOpened: "not-opened",
}
