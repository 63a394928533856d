//! The actions that a reader can select in a report.

use passquorum_domain::ports::history::HistoryEntry;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ActionFilter {
    /// Its name in URLs, the API and the command line.
    pub name: &'static str,
    pub label: &'static str,
    pub events: &'static [&'static str],
}

impl ActionFilter {
    pub(crate) const RESET: Self = Self {
        name: "reset",
        label: "Password resets",
        events: &["password.reset", HistoryEntry::RESET_ELSEWHERE],
    };
    pub(crate) const REGISTRATION: Self = Self {
        name: "registration",
        label: "Registrations",
        events: &["profile.write", "profile.address", "profile.remove", "method.add", "method.remove"],
    };

    pub const ALL: [Self; 12] = [
        Self::RESET,
        Self { name: "change", label: "Password changes", events: &["password.change"] },
        Self { name: "connected", label: "Passwords in connected systems", events: &["password.connected"] },
        Self { name: "unlock", label: "Unlocks", events: &["account.unlock", "attempt.unlock"] },
        Self {
            name: "attempt",
            label: "Attempts and lockouts",
            events: &["attempt.check", "attempt.last", "attempt.locked", "attempt.lock", "user.object"],
        },
        Self::REGISTRATION,
        Self {
            name: "passcode",
            label: "Passcodes",
            events: &["passcode.assign", "passcode.use", "passcode.withdraw"],
        },
        Self {
            name: "verification",
            label: "Caller verifications",
            events: &[
                "caller.verify",
                "caller.vouch",
                "caller.number",
                "caller.enter",
                "caller.decline",
                "caller.grant",
                "caller.request",
                "caller.approve",
                "caller.deny",
                "caller.withdraw",
                "caller.use-approval",
                "caller.restore-approval",
            ],
        },
        Self {
            name: "objection",
            label: "Objections and declined calls",
            events: &["user.object", "contact.object", "caller.decline"],
        },
        Self { name: "sign-in", label: "Sign-ins", events: &["session.sign-in", "session.end"] },
        Self { name: "email", label: "Emails", events: &["mail.send", "mail-code.send"] },
        Self { name: "configuration", label: "Configuration changes", events: &["config.change"] },
    ];
}
