//! Audit records in words, for administrators and operators.

use super::note::split_detail;
use passquorum_domain::email::EmailResult;
use passquorum_domain::ports::Vault;
use passquorum_domain::ports::history::HistoryEntry;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent, FlatRecord, ProfileTask, Site};
use passquorum_domain::state::contact::ContactEvent;
use passquorum_domain::state::daily_task::DailyTask;
use passquorum_domain::state::ticket::{TicketKind, TicketResult};
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::utc;

/// A record as the history and other systems get it. A detail that does not open is left out.
pub fn history_entry(vault: &dyn Vault, flat: &FlatRecord<'_>) -> HistoryEntry {
    let FlatRecord { record, detail, event, outcome, .. } = *flat;
    let plaintext = detail.and_then(|sealed| vault.open(KeyPurpose::AuditDetail, &[], sealed).ok());
    let (note, facts) = plaintext.map(|plaintext| split_detail(&plaintext)).unzip();
    let facts = facts.flatten().map(|facts| format!("; {facts}")).unwrap_or_default();
    HistoryEntry {
        seq: record.seq,
        at: record.at,
        event: event.to_owned(),
        outcome,
        actor: record.actor.clone(),
        subject: record.subject,
        text: format!("{}{facts}", describe_record(flat)),
        note,
        previous: record.previous,
        hash: record.hash,
    }
}

/// The words for a record that say, without the record before it, what it ended.
fn describe_record(flat: &FlatRecord<'_>) -> String {
    let text = describe_event(&flat.record.event);
    match flat.opening.map(|opening| &opening.event) {
        Some(AuditEvent::TicketOpened(_, kind)) => format!("{}: {text}", ticket_name(*kind)),
        Some(AuditEvent::AttemptCounted { remaining }) if flat.record.event == AuditEvent::AttemptFailed => {
            format!("{text}, {remaining} left")
        }
        _ => text,
    }
}

/// An actor on a page, in the words of the reports. A token has its name while it exists.
pub fn actor_name(state: &RealmState, actor: &Actor) -> String {
    match actor {
        Actor::Realm => "The service".to_owned(),
        Actor::Anonymous => "A visitor".to_owned(),
        Actor::LocalOperator(node) => format!("Command line on node {node}"),
        Actor::ApiToken(id) => state
            .api_token(*id)
            .map_or_else(|| describe_actor(actor), |token| format!("API token {}", token.name)),
        Actor::JoinToken(id) => format!("Join token {id}"),
        Actor::User(_) | Actor::Helpdesk(_) | Actor::Administrator(_) => describe_actor(actor),
    }
}

/// An actor as the API names it.
pub fn describe_actor(actor: &Actor) -> String {
    match actor {
        Actor::Realm => "the realm".to_owned(),
        Actor::LocalOperator(node) => format!("operator on node {node}"),
        Actor::ApiToken(id) => format!("API token {id}"),
        Actor::JoinToken(id) => format!("join token {id}"),
        Actor::Anonymous => "not signed in".to_owned(),
        Actor::User(subject) => format!("user {subject}"),
        Actor::Helpdesk(subject) => format!("helpdesk {subject}"),
        Actor::Administrator(subject) => format!("administrator {subject}"),
    }
}

pub fn describe_event(event: &AuditEvent) -> String {
    match event {
        AuditEvent::RealmCreated => "Realm created".to_owned(),
        AuditEvent::JoinTokenCreated(_, role) => format!("Join token created for a {role}"),
        AuditEvent::NodeAdmitted(node, role) => format!("Node {node} admitted as {role}"),
        AuditEvent::NodePlaced(node, change) => format!("Node {node} {change}"),
        AuditEvent::NodeMoved(node) => format!("Cluster address of node {node} changed"),
        AuditEvent::NodeRoleChanged(node, role) => format!("Node {node} became {role}"),
        AuditEvent::ReplacementTokenCreated(_, node) => {
            format!("Join token created to replace node {node}")
        }
        AuditEvent::SiteUrlChanged(node) => format!("Site URL of node {node} changed"),
        AuditEvent::NodeLeaving(node) => format!("Removal of node {node} started"),
        AuditEvent::NodeRemoved(node) => format!("Node {node} removed"),
        AuditEvent::ApiTokenCreated(id) => format!("API token {id} created"),
        AuditEvent::ApiTokenRevoked(id) => format!("API token {id} revoked"),
        AuditEvent::ConfigChanged(revision) => format!("Configuration changed to revision {revision}"),
        AuditEvent::LabelWritten(key, revision) => format!("Label {key} written, revision {revision}"),
        AuditEvent::LabelRemoved(key) => format!("Label {key} removed"),
        AuditEvent::AttemptCounted { remaining } => format!("Attempt counted, {remaining} left"),
        AuditEvent::AttemptSucceeded => "Attempt succeeded".to_owned(),
        AuditEvent::AttemptFailed => "Attempt failed".to_owned(),
        AuditEvent::LockLifted => "Self-service unlocked".to_owned(),
        AuditEvent::TicketOpened(_, kind) => format!("{} started", ticket_name(*kind)),
        AuditEvent::TicketClosed(_, result) => describe_result(result),
        AuditEvent::RetentionHoldEnded => "Shorter retention applied at once".to_owned(),
        AuditEvent::UserRenamed => "Logon name changed".to_owned(),
        AuditEvent::SignedIn(site) => format!("Signed in to {}", site_name(*site)),
        AuditEvent::SignInRefused(site) => format!("Sign-in to {} refused", site_name(*site)),
        AuditEvent::NotServed(site) => format!("Not served on {}", site_name(*site)),
        AuditEvent::ConfigRefused(..) => "Configuration change refused".to_owned(),
        AuditEvent::AccessRefused(site) => format!("Refused on {}: no role allows it", site_name(*site)),
        AuditEvent::WorkflowRehearsed(_) => "Dry run of a workflow".to_owned(),
        AuditEvent::Refused(rejection) => format!("Refused: {rejection}"),
        AuditEvent::LeadershipTransferred(node) => format!("Leadership moved to node {node}"),
        AuditEvent::Backup(event) => event.describe(),
        AuditEvent::BackupBegun => "Backup started".to_owned(),
        AuditEvent::ConfigExported => "Configuration exported with encrypted passwords".to_owned(),
        AuditEvent::RealmRestored { epoch, index } => {
            format!("Realm restored from a backup at log index {index}; epoch {epoch} begins")
        }
        AuditEvent::RealmRecovered { epoch, index } => {
            format!("Realm recovered from one node at log index {index}; epoch {epoch} begins")
        }
        AuditEvent::NodeCertified(node, _) => format!("Node {node} got a new certificate"),
        AuditEvent::KeyRotationBegun(generation) => {
            format!("Data key {generation} created and sent to the nodes")
        }
        AuditEvent::KeyInUse(generation) => format!("Data key {generation} in use"),
        AuditEvent::LevelRaised(level) => format!("The realm runs at feature level {level}"),
        AuditEvent::DrillBegun { drill } => format!("Drill {drill} started"),
        AuditEvent::DrillEnded { drill, ok: true } => format!("Drill {drill} succeeded"),
        AuditEvent::DrillEnded { drill, ok: false } => format!("Drill {drill} failed"),
        AuditEvent::ProfilesBegun(task) => format!("Profile task started: {}", task_name(*task)),
        AuditEvent::ProfilesEnded { task, changed, failed } => {
            format!("Profile task ended: {}, {changed} changed, {failed} failed", task_name(*task))
        }
        AuditEvent::ProfileTaken(task) => format!("Profile selected for a task: {}", task_name(*task)),
        AuditEvent::ProfileRewritten => {
            "Security questions refused: they were replaced outside this service".to_owned()
        }
        AuditEvent::ProfilesTaken { task, people } => {
            format!("Profiles of {} users selected for a task: {}", people.len(), task_name(*task))
        }
        AuditEvent::PointRemoved => "Service connection point removed".to_owned(),
        AuditEvent::SelfTestBegun => "Self-test of the directory started".to_owned(),
        AuditEvent::SelfTestEnded { ok: true } => "Self-test of the directory passed".to_owned(),
        AuditEvent::SelfTestEnded { ok: false } => {
            "Self-test of the directory failed or was interrupted".to_owned()
        }
        AuditEvent::ObjectAdopted => "Another group or OU adopted under a configured name".to_owned(),
        AuditEvent::MirrorRebuilt => "Storage container removed, to be rebuilt".to_owned(),
        AuditEvent::OutsideChangeRepaired => "Outside change in the directory repaired".to_owned(),
        AuditEvent::RollbackVoided => "Rollback accepted, unused codes voided".to_owned(),
        AuditEvent::PasscodeAssigned { until } => {
            format!("Passcode assigned, valid until {}", crate::locale::text::format_utc(*until))
        }
        AuditEvent::FirstPasswordLinkSent { from, until } => {
            let [from, until] = [*from, *until].map(crate::locale::text::format_utc);
            format!("Link for a first password sent, valid from {from} until {until}")
        }
        AuditEvent::FirstPasswordLinkUsed => "Link for a first password used".to_owned(),
        AuditEvent::PasscodeSpent => "Passcode used".to_owned(),
        AuditEvent::PasscodeWithdrawn => "Passcode withdrawn".to_owned(),
        AuditEvent::IdOwnersRecorded => "Recorded which directory owns each id".to_owned(),
        AuditEvent::ClaimedStaffForgotten => "No longer counted as staff by an issuer's claim".to_owned(),
        AuditEvent::EarlierPasswordTyped => {
            "Operator typed a present or earlier password of the user".to_owned()
        }
        AuditEvent::RadiusServerChanged { address, fails_open: true } => {
            format!("RADIUS server {address} accepted a user who does not exist")
        }
        AuditEvent::RadiusServerChanged { address, fails_open: false } => {
            format!("RADIUS server {address} rejects unknown users again")
        }
        AuditEvent::MailQueued(_) => "Mail queued".to_owned(),
        AuditEvent::MailClosed(_, EmailResult::Sent) => "Mail sent".to_owned(),
        AuditEvent::MailClosed(_, EmailResult::Refused { code }) => {
            format!("Mail refused by the mail server with {code}")
        }
        AuditEvent::MailClosed(_, EmailResult::Expired) => "Mail not sent in time".to_owned(),
        AuditEvent::CallerVerified { until } => {
            format!("Caller verified, until {}", crate::locale::text::format_utc(*until))
        }
        AuditEvent::AnswersShown { answers } => format!("{answers} answers shown to the operator"),
        AuditEvent::MailCodeSent { until } => {
            format!("Code sent by mail, valid until {}", crate::locale::text::format_utc(*until))
        }
        AuditEvent::MailCodeSpent => "Mail code used".to_owned(),
        AuditEvent::NotificationsChosen => "Notifications chosen".to_owned(),
        AuditEvent::UnlockRefused => "Unlock refused".to_owned(),
        AuditEvent::LossesAccepted => "Accepted that some users can no longer reset".to_owned(),
        AuditEvent::DailyTaskAsked(task) => format!("Daily task requested: {}", daily_task_name(*task)),
        AuditEvent::PeopleReminded { task, people } => {
            format!("Mails for {} users: {}", people.len(), daily_task_name(*task))
        }
        AuditEvent::DailyTaskEnded { task, people } => {
            format!("Daily task ended: {}, {people} users", daily_task_name(*task))
        }
        AuditEvent::PeopleSearched => "User search by name".to_owned(),
        AuditEvent::WorkflowsExported(_) => "Workflows exported".to_owned(),
        AuditEvent::SessionEnded(Site::SelfService) => "Left a task before its end".to_owned(),
        AuditEvent::SessionEnded(site) => format!("Signed out of {}", site_name(*site)),
        AuditEvent::JoinTokenRevoked(id) => format!("Join token {id} revoked"),
        AuditEvent::MailReleased(_) => "Mail released for another attempt".to_owned(),
        AuditEvent::CredentialAdded(kind) => format!("{kind} registered"),
        AuditEvent::CredentialRemoved(kind) => format!("{kind} removed"),
        AuditEvent::CredentialUsed(kind) => format!("{kind} used"),
        AuditEvent::ExchangeBegun(kind) => kind.to_string(),
        AuditEvent::ExchangeFailed(kind) => format!("{kind}: no usable answer"),
        AuditEvent::CallerVerifiedAnotherWay { until } => {
            format!("Caller verified in another way, until {}", crate::locale::text::format_utc(*until))
        }
        AuditEvent::PasswordWouldBeRefused(_) => {
            "A password policy in shadow mode would have refused the new password".to_owned()
        }
        AuditEvent::ControllerChanged { controller, enforcement } => {
            format!("Domain controller {controller} {enforcement}")
        }
        AuditEvent::KeyRetired(generation) => format!("Data key {generation} retired"),
        AuditEvent::Call(event) => event.description().to_owned(),
        AuditEvent::Approval(event) => event.description(),
        AuditEvent::CaRotation(event) => event.description(),
        AuditEvent::OfflineKeyMade(key) => format!("Key {key} for offline reset created"),
        AuditEvent::OfflineKeyRetired(key) => format!("Key {key} for offline reset retired"),
        AuditEvent::ComputerRevoked => "Computer revoked from offline reset".to_owned(),
        AuditEvent::ComputerReinstated => "Computer reinstated for offline reset".to_owned(),
        AuditEvent::ChallengeAnswered => "Response for an offline reset given".to_owned(),
        AuditEvent::ChallengeRefused => "Response for an offline reset refused".to_owned(),
        AuditEvent::SetupLinkMade => "Link to the set-up created".to_owned(),
        AuditEvent::ReportRead => "Report read".to_owned(),
        AuditEvent::PersonErased => "Personal data erased from the history".to_owned(),
        AuditEvent::NotesErased(notes) => notes.to_string(),
        AuditEvent::HistoryMoved => "History copied to another database".to_owned(),
        AuditEvent::WebhookTested(_) => "Webhook tested".to_owned(),
        AuditEvent::BulkTaskRequested { task, users } => {
            format!("Bulk task {task} requested for {users} users")
        }
        AuditEvent::BulkTaskApproved(task) => format!("Bulk task {task} approved"),
        AuditEvent::BulkTaskStopped(task) => format!("Bulk task {task} stopped"),
        AuditEvent::BulkTaskEnded { task, failed } => {
            format!("Bulk task {task} ended, {failed} users with a problem")
        }
        AuditEvent::Contact(ContactEvent::Recorded(people)) => {
            format!("Recorded contacts changed: {}", people.len())
        }
        AuditEvent::Contact(ContactEvent::Notified(people)) => {
            format!("Recorded contacts whose waiting time has begun: {}", people.len())
        }
        AuditEvent::Contact(ContactEvent::Suspended) => {
            "Objected to the recorded contact, which is suspended".to_owned()
        }
        AuditEvent::ResetElsewhere { at } => {
            format!("Password reset in the directory at {}, not through passquorum", utc::format(*at))
        }
        AuditEvent::ObjectionCleared => "Objection cleared: no method is suspended any more".to_owned(),
        AuditEvent::Objected { until: Timestamp(0) } => {
            "\"This was not me\" during a recovery: administrators alerted".to_owned()
        }
        AuditEvent::Objected { until } => {
            let until = crate::locale::text::format_utc(*until);
            format!("Reported \"This was not me\"; self-service locked until {until}")
        }
        AuditEvent::SelfServiceLocked { until } => {
            format!("Self-service locked until {}", crate::locale::text::format_utc(*until))
        }
        AuditEvent::PasswordChangeForced(result) => {
            format!("{}: {}", ticket_name(TicketKind::MustChange), describe_result(result))
        }
        AuditEvent::Unregistered(result) => {
            format!("Removal of the security questions: {}", describe_result(result))
        }
    }
}

fn describe_result(result: &TicketResult) -> String {
    match result {
        TicketResult::Done => "Done".to_owned(),
        TicketResult::Failed { code } => format!("Failed ({code})"),
        TicketResult::Unknown => "No answer: outcome unknown".to_owned(),
    }
}

fn task_name(task: ProfileTask) -> &'static str {
    match task {
        ProfileTask::Migrate => "migrate",
        ProfileTask::Unregister => "remove",
        ProfileTask::Import => "import",
        ProfileTask::AcceptRewritten => "migrate, including profiles replaced outside this service",
    }
}

fn daily_task_name(task: DailyTask) -> &'static str {
    match task {
        DailyTask::Registration(_) => "invitations and reminders to register",
        DailyTask::PasswordExpiry(_) => "reminders to change the password",
        DailyTask::Statistics => "count of users",
        DailyTask::Leavers(_) => "profiles of users who have left",
        DailyTask::AbsentAccounts => "accounts of users who have left",
        DailyTask::PasswordAge(_) => "passwords that are too old",
        DailyTask::Reports => "reports by mail",
    }
}

fn ticket_name(kind: TicketKind) -> &'static str {
    match kind {
        TicketKind::Reset => "Password reset",
        TicketKind::Change => "Password change",
        TicketKind::Unlock => "Account unlock",
        TicketKind::WriteProfile => "Profile write",
        TicketKind::Enable => "Account enable",
        TicketKind::MustChange => "Forced password change",
        TicketKind::EnforceUpdate => "Required new security questions",
        TicketKind::RunCommand => "Command of a workflow",
        TicketKind::HelpdeskWorkflow => "Helpdesk workflow",
        TicketKind::WritePrivateAddress => "Change of the private mail address",
        TicketKind::ConnectedPassword => "New password in a connected system",
    }
}

fn site_name(site: Site) -> &'static str {
    match site {
        Site::SelfService => "Self-Service",
        Site::Helpdesk => "Helpdesk",
        Site::Admin => "Administration",
    }
}
