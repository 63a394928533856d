//! The method and the cause of a failure. They are sealed beside its audit note, and no visitor sees them.

use crate::audit::note::seal_with_facts;
use crate::locale::{Message, MessageKey};
use crate::ports::Ports;
use passquorum_domain::ports::VaultError;
use passquorum_domain::ports::history::HistoryEntry;
use passquorum_domain::types::sealed::Sealed;

/// Its words in a record, which are stored and must not change, and its text on a page.
#[derive(Clone, Copy)]
pub(crate) struct FailureTerm(pub(crate) &'static str, MessageKey);

pub(crate) const PASSWORD: FailureTerm = FailureTerm("password", MessageKey("label-password"));
pub(crate) const QUESTIONS: FailureTerm = FailureTerm("security questions", MessageKey("methods-questions"));
pub(crate) const EMAIL_CODE: FailureTerm = FailureTerm("emailed code", MessageKey("off-email-code"));
pub(crate) const PASSCODE: FailureTerm = FailureTerm("passcode", MessageKey("passcode"));
pub(crate) const APP: FailureTerm = FailureTerm("app", MessageKey("credential-app"));
pub(crate) const PASSKEY: FailureTerm = FailureTerm("passkey", MessageKey("credential-passkey"));
pub(crate) const RECOVERY_CODE: FailureTerm = FailureTerm("recovery code", MessageKey("recovery-code"));
pub(crate) const RADIUS: FailureTerm = FailureTerm("RADIUS", MessageKey("off-radius"));
pub(crate) const PROVIDER: FailureTerm = FailureTerm("provider", MessageKey("off-provider"));
pub(crate) const IDENTITY: FailureTerm = FailureTerm("identity provider", MessageKey("identity-provider"));

pub(crate) const WRONG: FailureTerm = FailureTerm("incorrect", MessageKey("cause-wrong"));
pub(crate) const INVALID: FailureTerm = FailureTerm("invalid code", MessageKey("cause-invalid"));
pub(crate) const REFUSED: FailureTerm = FailureTerm("not accepted", MessageKey("cause-refused"));
pub(crate) const UNREGISTERED: FailureTerm = FailureTerm("not registered", MessageKey("cause-unregistered"));
pub(crate) const SUSPENDED: FailureTerm = FailureTerm("suspended", MessageKey("cause-suspended"));
pub(crate) const LOCKED: FailureTerm = FailureTerm("locked by the domain", MessageKey("account-locked"));
pub(crate) const DIRECTORY: FailureTerm = FailureTerm("directory fault", MessageKey("cause-directory"));
pub(crate) const TOO_FEW: FailureTerm = FailureTerm("too few methods", MessageKey("cause-too-few"));
pub(crate) const OUTSIDE: FailureTerm = FailureTerm("step refused outside", MessageKey("cause-outside"));
pub(crate) const REGISTRATION: FailureTerm =
    FailureTerm("first registration by password refused", MessageKey("cause-registration"));

pub(crate) const MANAGED: FailureTerm =
    FailureTerm("user cannot change password", MessageKey("cause-managed"));

const TERMS: [FailureTerm; 21] = [
    PASSWORD,
    QUESTIONS,
    EMAIL_CODE,
    PASSCODE,
    APP,
    PASSKEY,
    RECOVERY_CODE,
    RADIUS,
    PROVIDER,
    IDENTITY,
    WRONG,
    INVALID,
    REFUSED,
    UNREGISTERED,
    SUSPENDED,
    LOCKED,
    DIRECTORY,
    TOO_FEW,
    OUTSIDE,
    REGISTRATION,
    MANAGED,
];

pub(crate) struct FailureDetail {
    note: String,
    facts: String,
}

impl FailureDetail {
    pub(crate) fn seal(&self, ports: &Ports) -> Result<Sealed, VaultError> {
        seal_with_facts(ports, &self.note, Some(&self.facts))
    }
}

/// For an attempt, `note` must be the one with which it was counted: SIEM rules match it.
pub(crate) fn detail(note: &str, terms: &[FailureTerm]) -> FailureDetail {
    let words: Vec<_> = terms.iter().map(|term| term.0).collect();
    FailureDetail { note: note.to_owned(), facts: words.join(", ") }
}

/// The texts of the terms that end a record's text, or the note of a refusal by location.
pub(crate) fn describe(entry: &HistoryEntry) -> Option<Vec<Message>> {
    let refusal = entry.note.as_deref().filter(|_| entry.event == "session.not-served");
    let (_, ending) = entry.text.split_once("; ").or_else(|| refusal?.rsplit_once(": "))?;
    ending
        .split(", ")
        .map(|words| TERMS.into_iter().find(|term| term.0 == words).map(|term| Message::from(term.1)))
        .collect()
}
