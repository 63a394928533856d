//! The places that hold data about a person, and which removal reaches which. `cells` finds those in the state.

mod cells;

use crate::authentication::email_code::SealedEmail;
use crate::directory::ObjectGuid;
use crate::types::feature_level::FeatureLevel;
use crate::types::ids::{ConnectionId, KeyedHash};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// Each removal reaches all that the one before it does.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Removal {
    Methods,
    Registration,
    Leaver,
    Erasure,
}

#[derive(Clone, Copy)]
enum Reach {
    /// This removal and the wider ones.
    From(Removal),
    /// The place protects an account, so it stays while that exists.
    OnceDeleted,
    Never,
}

macro_rules! places {
    ($($place:ident: $reach:expr, $description:literal, $retention:literal;)*) => {
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
        #[serde(rename_all = "kebab-case")]
        pub enum Place {
            $($place,)*
        }

        impl Place {
            /// In the order of their removal.
            pub const ALL: &[Self] = &[$(Self::$place,)*];

            fn reach(self) -> Reach {
                match self {
                    $(Self::$place => $reach,)*
                }
            }

            #[must_use]
            pub fn description(self) -> &'static str {
                match self {
                    $(Self::$place => $description,)*
                }
            }

            /// How long the data is kept if nobody removes it.
            #[must_use]
            pub fn retention(self) -> &'static str {
                match self {
                    $(Self::$place => $retention,)*
                }
            }
        }
    };
}

// The removal of the last method leaves a mark, so `Protection` comes after `Methods`.
places! {
    Methods: Reach::From(Removal::Methods),
        "Apps, passkeys, phone numbers, recovery codes and private email address", "until they are removed";
    Codes: Reach::From(Removal::Methods),
        "Passcode, link for a first password and emailed codes", "until they expire";
    Browsers: Reach::From(Removal::Methods),
        "Known browsers", "400 days";
    Profile: Reach::From(Removal::Registration),
        "Security questions and a private email address from before 0.6.0, in the directory", "until they are removed";
    PasswordHashes: Reach::From(Removal::Leaver),
        "Hashes of earlier passwords", "until newer passwords replace them";
    Notifications: Reach::From(Removal::Leaver),
        "Choice of notifications", "until it is removed";
    Contact: Reach::From(Removal::Leaver), "Recorded contact", "until an import removes it";
    Invitation: Reach::OnceDeleted,
        "Invitation and registration period", "while the account exists; erase again after its deletion";
    Absence: Reach::From(Removal::Erasure),
        "Since when the account is disabled or missing", "until it is cleared or returns";
    Emails: Reach::From(Removal::Erasure),
        "Emails about the person in the outbox", "up to 8 days";
    Requests: Reach::From(Removal::Erasure),
        "Calls and requests for approval, as user, operator or manager", "until they expire";
    StaffNotes: Reach::From(Removal::Erasure),
        "Name and comments on revisions and bulk tasks", "as long as the revision or task";
    History: Reach::From(Removal::Erasure),
        "Name in the history, and notes of records by or about the person", "for the history's retention period";
    Mentions: Reach::From(Removal::Erasure),
        "Notes of other records that name the person", "for the history's retention period";
    Protection: Reach::OnceDeleted,
        "Lockouts, objections, vouching, roles from an identity provider, and the record of having had a strong method",
        "while the account exists; erase again after its deletion";
    Memberships: Reach::OnceDeleted,
        "The account's id among the last known members of groups",
        "while the account is a member; erase again after its deletion";
    Sessions: Reach::Never,
        "Records of recent tasks and ended sessions", "about a day";
    Pseudonyms: Reach::Never,
        "The subject, without the name, in audit records, revisions, tokens and the list of each domain's accounts",
        "as long as each of these";
    AuditWindow: Reach::Never,
        "Encrypted details in recent audit records and the nodes' replication log, shown nowhere after an erasure",
        "until 10,000 newer records exist and the log is truncated";
    OtherPeople: Reach::Never,
        "Name or id in other people's emails, passcodes and requests, in bulk tasks, and in groups of other domains",
        "until these expire, or the group is read again";
    FreeText: Reach::Never,
        "Free text, such as a reason on another user's record, a search by display name, a setting or a label",
        "for the history's retention period, or until you change it";
    Directory: Reach::Never,
        "The account in the directory or its recycle bin; while it exists, its name is read again daily",
        "until the directory drops it";
    Backups: Reach::Never,
        "Earlier backups, and deleted data still in PostgreSQL's files and transaction log",
        "until you delete them; erase again after a restore";
    Exports: Reach::Never,
        "What the SIEM, webhooks, logs, mailboxes and saved reports have received",
        "as long as those systems keep it";
}

/// A removal of one person's data from the state.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PersonRemoval {
    pub subject: KeyedHash,
    pub removal: Removal,
    /// Whether the account no longer exists.
    pub is_deleted: bool,
    /// The keys of the person's counters at the staff sign-in.
    pub sign_in_keys: Vec<KeyedHash>,
    /// The person's id among the members of groups. Only a key holder can match an id with a subject.
    pub member_ids: BTreeSet<(ConnectionId, ObjectGuid)>,
    /// Tells the user about the removal.
    pub emails: Vec<SealedEmail>,
}

impl PersonRemoval {
    #[must_use]
    pub fn new(subject: KeyedHash, removal: Removal) -> Self {
        Self {
            subject,
            removal,
            is_deleted: false,
            sign_in_keys: Vec::new(),
            member_ids: BTreeSet::new(),
            emails: Vec::new(),
        }
    }

    #[must_use]
    pub fn reaches(&self, place: Place) -> bool {
        match place.reach() {
            Reach::From(narrowest) => self.removal >= narrowest,
            Reach::OnceDeleted => self.is_deleted,
            Reach::Never => false,
        }
    }

    /// The places that a log entry of this feature level empties.
    pub(super) fn places(&self, level: FeatureLevel) -> impl Iterator<Item = Place> {
        Place::ALL.iter().copied().filter(move |place| match place {
            Place::Invitation if level < FeatureLevel::ELEVENTH => self.removal >= Removal::Leaver,
            _ => self.reaches(*place),
        })
    }
}
