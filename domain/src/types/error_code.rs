//! Stable codes for everything that can go wrong, each with its meaning and what to do about it.

use serde::{Deserialize, Serialize};
use std::fmt;

macro_rules! codes {
    ($($name:ident = $code:literal, $meaning:literal, $remedy:literal;)*) => {
        /// A stable error code, as shown on pages, in the API and by `passquorum doctor --explain`.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        pub enum ErrorCode {
            $(#[doc = $meaning] $name,)*
        }

        impl ErrorCode {
            /// Every code.
            pub const ALL: &'static [Self] = &[$(Self::$name),*];

            /// The code as text.
            #[must_use]
            pub fn as_str(self) -> &'static str {
                match self { $(Self::$name => $code),* }
            }

            /// What happened.
            #[must_use]
            pub fn meaning(self) -> &'static str {
                match self { $(Self::$name => $meaning),* }
            }

            /// What to do.
            #[must_use]
            pub fn remedy(self) -> &'static str {
                match self { $(Self::$name => $remedy),* }
            }
        }
    };
}

codes! {
    NoQuorum = "PQ-NO-QUORUM", "A majority of the realm's nodes cannot be reached, so nothing was changed.",
        "Try again in a moment. If the problem persists, start the stopped nodes or repair the network between them. If the disks of a majority are lost for good, run passquorum realm recover on a node that is left, as ops/runbooks/lose-quorum.md describes. If their data centre is down for longer than you can wait, follow ops/runbooks/lose-site.md. Another part of the realm may still run: first run passquorum status on every other voter that you can reach, and do not recover if one has a quorum.";
    Busy = "PQ-BUSY", "The node is overloaded or has just started, so nothing was done.",
        "Try again in a moment. If the problem persists, look at pq_refused_total in the node's metrics.";
    UnknownOutcome = "PQ-UNKNOWN-OUTCOME", "The request was sent, but its result is not confirmed: it may or may not have taken effect.",
        "Check the current state before you try again.";
    ClockSkew = "PQ-CLOCK-SKEW", "The clock of this node is more than a minute off the leader's, or too far off the other nodes' clocks to lead; nothing was changed.",
        "Correct the clocks of the nodes, for example with NTP, then try again.";
    StaleRevision = "PQ-STALE-REVISION", "Another administrator changed the configuration after you had read it.",
        "Read the current configuration, compare it with yours, and make your change again.";
    InvalidConfig = "PQ-INVALID-CONFIG", "The configuration would not be valid; nothing was changed.",
        "Correct each field that is named and send the configuration again.";
    Locked = "PQ-LOCKED", "Too many wrong attempts: self-service is locked for this user for a while.",
        "Wait until the lock ends, or ask the helpdesk.";
    TicketUsed = "PQ-TICKET-USED", "This step was already done, or its time has run out.",
        "Start again from the first page.";
    TokenInvalid = "PQ-TOKEN-INVALID", "The token is unknown, expired or already used.",
        "Ask for a new token.";
    ConditionFailed = "PQ-CONDITION-FAILED", "The label does not match the condition in the request.",
        "Read the label, then decide whether to send the request again.";
    NotFound = "PQ-NOT-FOUND", "There is nothing with this name.",
        "Check the name. What you look for may have been removed.";
    BadInput = "PQ-BAD-INPUT", "The request cannot be understood.",
        "Correct the field that is named.";
    TooLarge = "PQ-TOO-LARGE", "The request is larger than allowed.",
        "Send a smaller request.";
    Unauthenticated = "PQ-UNAUTHENTICATED", "You are not signed in, or the token is not valid.",
        "Sign in, or send a valid bearer token.";
    Forbidden = "PQ-FORBIDDEN", "The signed-in user or the token is not allowed to do this.",
        "Do what the message says. If it names no cause, ask an administrator for the right role or scope.";
    Csrf = "PQ-CSRF", "The form does not carry the token of this browser's session; nothing was done.",
        "Load the page again and repeat the step.";
    SessionExpired = "PQ-SESSION-EXPIRED", "The session has expired or is not valid.",
        "Start again from the first page.";
    TooManyRequests = "PQ-TOO-MANY-REQUESTS", "Too many attempts came from this network address.",
        "Wait a few minutes.";
    LastVoter = "PQ-QUORUM-AT-RISK", "This would leave the realm without a working majority; nothing was changed.",
        "If all voters answer, let another voter join first. Otherwise start those that are down, or remove those that are lost for good. If a majority is lost for good, you cannot remove a voter.";
    Membership = "PQ-MEMBERSHIP", "The membership of the realm cannot be changed in this way now.",
        "The message gives the reason. passquorum status shows the role and state of each node.";
    DirectoryUnreachable = "PQ-DIRECTORY-UNREACHABLE", "No domain controller could be reached, or none accepts changes.",
        "Check the servers of the domain connection, the network and the certificates. If the service account is not accepted, enter its password again: passquorum directory set-account.";
    DirectoryRefused = "PQ-DIRECTORY-REFUSED", "The domain controller refused the request.",
        "Check the service account's rights with passquorum directory check.";
    ForeignValue = "PQ-FOREIGN-VALUE", "The profile attribute of this user contains data of another program, so it was not changed.",
        "Move or delete that data, or choose another profile attribute for the domain connection.";
    PasswordPolicy = "PQ-PASSWORD-POLICY", "The domain refuses this password: it breaks a rule on length, content, age or reuse.",
        "Choose another password.";
    WrongCredentials = "PQ-WRONG-CREDENTIALS", "The user name, password or answers are incorrect.",
        "Check them and try again.";
    NoProfile = "PQ-NO-PROFILE", "No security questions are registered.",
        "Register security questions first, or ask the helpdesk.";
    Corrupt = "PQ-CORRUPT", "Stored data is damaged.",
        "Run passquorum node replace on a voter, then passquorum node rejoin with its token on this host.";
    Diverged = "PQ-DIVERGED", "This node applied the same log as the majority of nodes, but its state is different; it has left the realm for good and kept the evidence.",
        "Save its data directory with the folder evidence for inspection. Then run passquorum node replace on a voter, and passquorum node rejoin with its token on this host. Report the problem: it should never happen.";
    OldDisk = "PQ-OLD-DISK", "The data directory of this node is an old copy, such as a reverted VM snapshot: it lacks entries that the node had confirmed to others, so the node cannot be a member of the cluster.",
        "Run passquorum node replace on a voter, then passquorum node rejoin with its token on this host.";
    DiskFailed = "PQ-DISK-FAILED", "A write to the disk failed, so the node has stopped; nothing that it confirmed is lost.",
        "Free some space or repair the disk, then start the node again.";
    KeysChanged = "PQ-KEYS-CHANGED", "The realm's keys, or the nodes that have them, changed in the meantime, so nothing was done.",
        "Look at passquorum key status: it shows what is in progress, and any step that you must take before you try again.";
    KeyInUse = "PQ-KEY-IN-USE", "The key cannot be retired yet: it still encrypts data of the realm, or was in use within the last day.",
        "Look at passquorum key status. The realm encrypts the configuration with the new key by itself. An audit record needs its key until 10,000 newer records exist, however old it is.";
    KeyExposed = "PQ-KEY-EXPOSED", "Other users can read a file with a secret, or the file belongs to another user, so the node does not start.",
        "Make the user that runs the node the owner of the file, and remove all other rights: chmod 600. If another user may have read the secret, run passquorum node replace on a voter and passquorum node rejoin --force on this host.";
    Internal = "PQ-INTERNAL", "An unexpected error occurred.",
        "Look for the request id in the node's log, and report the error.";
    FileDamaged = "PQ-FILE-DAMAGED", "The encrypted file is incomplete or was changed, so nothing in it was used.",
        "Use another copy of the file. Check each new backup with passquorum backup verify.";
    FileKey = "PQ-FILE-KEY", "The passphrase or key does not open this file.",
        "Enter the passphrase that was shown when the file was created, or use the key file of its recipient.";
    FileVersion = "PQ-FILE-VERSION", "The file was written by another release, or is not a file of this kind.",
        "Read it with the release that wrote it, or with a newer one.";
    NoVoter = "PQ-NO-VOTER", "This DMZ node has no connection from a voter that can serve, so nothing was done.",
        "Try again in a moment. If the problem persists, start the voters, or open the firewall for their connections to this node's cluster address.";
    NotThisNode = "PQ-NOT-THIS-NODE", "A node with this role may not do this; nothing was changed.",
        "Use a voter instead. passquorum status shows which nodes vote.";
    UpgradeNotReady = "PQ-UPGRADE-NOT-READY", "Not every node supports the realm's next feature level, so the upgrade is not finished; nothing was changed.",
        "Upgrade and start each node that the message names, or remove it. Then run passquorum upgrade finalise again.";
    UpgradeUnfinished = "PQ-UPGRADE-UNFINISHED", "This needs a higher feature level than the realm runs at, so nothing was done.",
        "Upgrade every node, and run passquorum status on a voter: it says what the realm waits for.";
    ProgramTooOld = "PQ-PROGRAM-TOO-OLD", "The realm, or the data, is at a feature level that this program does not support; nothing was changed.",
        "Use the release that wrote it, or a newer one. After an upgrade is finished, you can go back only with a backup from before the upgrade.";
    NoNode = "PQ-NO-NODE", "The load balancer reached no node, so nothing was done.",
        "Start the nodes behind the load balancer, or repair the network to them. The load balancer's log says why it does not use a node.";
    OutboxFull = "PQ-OUTBOX-FULL", "The email queue is full, so this email was not accepted.",
        "Look at passquorum mail queue and send a test with passquorum mail test. Emails are sent once a mail server can be reached.";
    ProfileRewritten = "PQ-PROFILE-REWRITTEN", "This user's security questions were not accepted, because their attribute was changed outside passquorum, for example by a restore of the directory.",
        "Let the user register again. After a restore of the directory, passquorum user migrate-profiles --accept-rewritten accepts such profiles.";
    NoBreachList = "PQ-NO-BREACH-LIST", "The policy refuses passwords that are known from breaches, but this node has no usable list of them, so it accepts no new password; nothing was changed.",
        "Build a list with passquorum password breach build. Enter its path as site.breached_passwords in the node.toml of each node, and restart the nodes. passquorum status says what is wrong with a list. Or turn the rule off.";
    ScriptFailed = "PQ-SCRIPT-FAILED", "The script of a workflow failed or reached its limits, so the step was not done.",
        "Look for the request under Scripts on the Admin site, or try the workflow for a test user in the designer. Both show where the script fails.";
    CommandNotAllowed = "PQ-COMMAND-NOT-ALLOWED", "A workflow names a command that this node does not allow, so the step was not done.",
        "Add it under [commands] in the node.toml of every node that is not in the DMZ and restart these nodes, or choose another command.";
    CommandFailed = "PQ-COMMAND-FAILED", "The command of a workflow could not be started, failed or was stopped, so the step was not done.",
        "Run it by hand as the node's user, with JSON on its standard input, and look at its output.";
    TooManyKeys = "PQ-TOO-MANY-KEYS", "The realm cannot store any more old data keys, so no new key was created.",
        "Encrypt the profiles with the current key: passquorum user migrate-profiles. Then retire old keys with passquorum key retire N.";
    ServiceFailed = "PQ-SERVICE-FAILED", "A RADIUS server, message provider or identity provider returned an invalid response, so the user was not verified. Or a connected system did not take a new password.",
        "Test the service on the Strong methods page of the Admin site, or the system on the page Connected systems. The node's log has the cause under the request id.";
    OfflineKeys = "PQ-OFFLINE-KEYS", "The realm's keys for offline reset cannot be changed in this way now; nothing was changed.",
        "Look at passquorum key offline status. The newest key stays, and a realm keeps at most eight.";
    HistoryUnavailable = "PQ-HISTORY-UNAVAILABLE", "The history store cannot be used now. Resets still work, and the latest records are on the Audit page.",
        "Look at passquorum history status on this node, or try another node.";
    RealmFull = "PQ-REALM-FULL", "The state of the realm has reached 8 GiB, so it accepts no new methods and no new labels. Everything else still works.",
        "Remove the methods of users who have left with passquorum user unregister, keep fewer earlier passwords, or serve some domains from a second realm.";
    Superseded = "PQ-SUPERSEDED", "The realm was recovered or restored without this node: it found a newer epoch at another node or in the directory. So this node has stopped, and its data is kept.",
        "Run passquorum node rejoin on this host, with a token of the recovered realm. Only if the recovery was a mistake, stop the recovered nodes and run passquorum node resume on this host.";
    RolledBack = "PQ-ROLLED-BACK", "The voters were rolled back to old copies of their disks. They have lost all later changes, such as which codes were used and which tokens were revoked.",
        "Run passquorum status on a voter, and follow its advice: it says whether a site learner has a newer copy that you can keep. If not, run passquorum realm accept-rollback on a voter, and repeat the changes that were lost, above all removals of methods and roles.";
    TestCopy = "PQ-TEST-COPY", "This node is a test copy of a realm: it sends nothing and writes to no directory, so nothing was done.",
        "Use the production realm. To replace a lost realm, restore the backup into an empty folder without --test.";
}

impl fmt::Display for ErrorCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn codes_are_unique_and_explained() {
        let codes: BTreeSet<_> = ErrorCode::ALL.iter().map(|code| code.as_str()).collect();
        assert_eq!(codes.len(), ErrorCode::ALL.len());
        assert!(
            ErrorCode::ALL.iter().all(|code| code.as_str().starts_with("PQ-") && !code.remedy().is_empty())
        );
    }
}
