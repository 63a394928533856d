//! Notifies users and administrators by email: writes the emails, seals them and puts them into the realm's outbox.
//!
//! Invariants: an email is only about a user who proved who they are, their namesake, or one whom the helpdesk or a daily task selected,
//! so that neither an email nor the time to queue it reveals who has an account; a task never fails because an email could not be written.

pub mod alerts;
mod language;
pub mod objection_link;
mod owner;
pub mod promise;
mod task;

pub use language::preferred_language;
pub(crate) use owner::{AccountOwner, has_suspended_address, notice_addresses};
pub use task::{NotifiedTask, PreparedNotification, TaskNotification, ensure_notifiable};
pub(crate) use task::{compose_helpdesk_emails, compose_vouching_emails};

use crate::error::AppError;
use crate::locale::email::{add_task_link, render_email};
use crate::ports::Ports;
use passquorum_domain::authentication::email_code::{EmailCodeText, SealedEmail};
use passquorum_domain::directory::UserRecord;
use passquorum_domain::email::{
    EmailAddress, EmailMessage, EmailParameter, EmailParameters, EmailSettings, EmailTemplate, RenderedEmail,
};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::workflow::NotificationEvent;
use passquorum_domain::ports::random_uuid;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::ids::{EmailId, KeyedHash, PolicyId};
use passquorum_domain::types::language::Language;
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use passquorum_domain::types::time::{Span, Timestamp};
use std::collections::BTreeSet;
use std::time::Duration;
use zeroize::Zeroizing;

/// After this time a test email is no longer sent.
const TEST_EMAIL_TTL: Span = Span::hours(1);
/// How long a user's task waits for the directory to return their email address.
const LOOKUP_TIMEOUT: Duration = Duration::from_secs(3);

/// Whether a user gets this kind of notification: they have not turned it off, or cannot.
fn is_subscribed(
    ports: &Ports,
    subject: KeyedHash,
    event: NotificationEvent,
    optional: &BTreeSet<NotificationEvent>,
) -> bool {
    !optional.contains(&event)
        || !ports.consensus.local_state().disabled_notifications(subject).contains(&event)
}

/// Whether a user gets invitations and reminders.
pub fn receives_reminders(ports: &Ports, policy: &ManagementPolicy, subject: KeyedHash) -> bool {
    is_subscribed(ports, subject, NotificationEvent::Reminders, &policy.optional_notifications())
}

pub struct EmailRecipient<'a> {
    pub record: &'a UserRecord,
    pub policy: PolicyId,
    pub address: EmailAddress,
    pub language: Option<&'a Language>,
}

/// What an invitation or reminder says.
#[derive(Clone, Copy)]
pub struct ReminderText {
    pub template: EmailTemplate,
    /// When the password expires, or the registration period ends.
    pub expires: Option<Timestamp>,
    /// The parameter that adapts the text to this user.
    pub variant: Option<EmailParameter>,
}

/// Writes and seals an invitation or reminder with this id. `site` replaces the node's URL.
pub fn compose_reminder(
    ports: &Ports,
    settings: &EmailSettings,
    recipient: EmailRecipient<'_>,
    id: EmailId,
    ReminderText { template, expires, variant }: ReminderText,
    site: Option<&str>,
) -> Result<Sealed, AppError> {
    let EmailRecipient { record, policy, address, language } = recipient;
    let time = if template == EmailTemplate::PasswordExpiry {
        EmailParameter::Expires
    } else {
        EmailParameter::Deadline
    };
    let values =
        expires.into_iter().fold(user_parameters(ports, record, ""), |values, at| values.with_time(time, at));
    let values = variant.into_iter().fold(values, |values, variant| values.with(variant, ""));
    let values = site.into_iter().fold(values, |values, site| values.with(EmailParameter::Site, site));
    let config = ports.local_config().ok_or(Rejection::NoRealm)?;
    let values = add_task_link(values, template, config.policy(policy));
    let draft = EmailDraft { template, policy: Some(policy), language, values: &values };
    seal_email_with_id(id, ports, settings, address, draft)
}

/// Writes the email that brings a user's code to an address.
pub fn compose_code_email(
    ports: &Ports,
    settings: &EmailSettings,
    recipient: EmailRecipient<'_>,
    template: EmailTemplate,
    task: &str,
    code: &EmailCodeText,
) -> Result<SealedEmail, AppError> {
    let EmailRecipient { record, policy, address, language } = recipient;
    let values = user_parameters(ports, record, task).with(EmailParameter::Code, code.expose());
    let draft = EmailDraft { template, policy: Some(policy), language, values: &values };
    let (id, content) = seal_email(ports, settings, address, draft)?;
    Ok(SealedEmail { id, content })
}

/// Writes an email that tests the mail servers.
pub fn compose_test_email(
    ports: &Ports,
    settings: &EmailSettings,
    to: EmailAddress,
) -> Result<(EmailId, Action), AppError> {
    let values = common_parameters(ports);
    let draft = EmailDraft { template: EmailTemplate::Test, policy: None, language: None, values: &values };
    let (id, content) = seal_email(ports, settings, to, draft)?;
    Ok((id, Action::QueueMail { id, subject: None, content, not_after: ports.now().plus(TEST_EMAIL_TTL) }))
}

/// The email address of a user, if the directory has a valid one.
pub fn email_address(record: &UserRecord) -> Option<EmailAddress> {
    let email = record.email.as_deref()?;
    let address = passquorum_text::strip_invisible(email).trim().parse().ok();
    if address.is_none() {
        tracing::warn!(user = %record.user.guid, "the mail attribute of a user holds no valid mail address");
    }
    address
}

/// The URL of a page, for a link that a user may open from home.
pub(crate) fn link_url(ports: &Ports, policy: &ManagementPolicy, path: &str) -> String {
    let state = ports.consensus.local_state();
    let node = state.instance(ports.consensus.node_id()).map(|node| node.site_url.clone());
    let site = policy.first_password.address.as_ref().map(ToString::to_string).or(node).unwrap_or_default();
    format!("{}{path}", site.trim_end_matches('/'))
}

pub(crate) fn common_parameters(ports: &Ports) -> EmailParameters {
    let state = ports.consensus.local_state();
    let site = state.instance(ports.consensus.node_id()).map_or("", |node| node.site_url.as_str());
    EmailParameters::default()
        .with_time(EmailParameter::Time, ports.now())
        .with(EmailParameter::Organisation, &ports.organisation())
        .with(EmailParameter::Site, site)
}

pub(crate) fn user_parameters(ports: &Ports, record: &UserRecord, task: &str) -> EmailParameters {
    common_parameters(ports)
        .with(EmailParameter::UserName, &record.display_name)
        .with(EmailParameter::Account, &record.account)
        .with(EmailParameter::Task, task)
}

/// An email before its template is filled in.
#[derive(Clone, Copy)]
pub(crate) struct EmailDraft<'a> {
    pub(crate) template: EmailTemplate,
    /// The policy whose texts, sender and logo it gets.
    pub(crate) policy: Option<PolicyId>,
    pub(crate) language: Option<&'a Language>,
    pub(crate) values: &'a EmailParameters,
}

fn seal_or_log(ports: &Ports, seal: impl FnOnce(EmailId) -> Result<Sealed, AppError>) -> Option<SealedEmail> {
    let id = EmailId(random_uuid(&*ports.entropy));
    let content =
        seal(id).inspect_err(|error| tracing::warn!(failure = %error, "a mail could not be written"));
    Some(SealedEmail { id, content: content.ok()? })
}

fn seal_email(
    ports: &Ports,
    settings: &EmailSettings,
    to: EmailAddress,
    draft: EmailDraft<'_>,
) -> Result<(EmailId, Sealed), AppError> {
    let id = EmailId(random_uuid(&*ports.entropy));
    Ok((id, seal_email_with_id(id, ports, settings, to, draft)?))
}

pub(crate) fn seal_email_with_id(
    id: EmailId,
    ports: &Ports,
    settings: &EmailSettings,
    to: EmailAddress,
    draft: EmailDraft<'_>,
) -> Result<Sealed, AppError> {
    seal_translated(id, ports, settings, to, draft, draft.language)
}

/// `second_language` adds a translation, if it gives another text. None is the realm's language.
fn seal_translated(
    id: EmailId,
    ports: &Ports,
    settings: &EmailSettings,
    to: EmailAddress,
    draft: EmailDraft<'_>,
    second_language: Option<&Language>,
) -> Result<Sealed, AppError> {
    let config = ports.local_config().ok_or(Rejection::NoRealm)?;
    let policy = draft.policy.and_then(|id| config.policy(id)).filter(|policy| !policy.email.is_default());
    let merged = policy.map(|policy| policy.email.merge_with(settings));
    let settings = merged.as_ref().unwrap_or(settings);
    let render = |language| render_email(&config.general, settings, draft.template, language, draft.values);
    let mut rendered = render(draft.language);
    if second_language != draft.language {
        rendered = rendered.with_translation(&render(second_language), draft.values);
    }
    seal_rendered(id, ports, settings, to, rendered, policy.map(|policy| policy.id))
}

pub(crate) fn seal_rendered(
    id: EmailId,
    ports: &Ports,
    settings: &EmailSettings,
    to: EmailAddress,
    rendered: RenderedEmail,
    policy: Option<PolicyId>,
) -> Result<Sealed, AppError> {
    let email = EmailMessage {
        to,
        message_id: format!("{}@{}", id.0.simple(), settings.sender.domain()),
        written_at: ports.now(),
        language: rendered.language,
        subject: rendered.subject,
        text: rendered.text,
        html: rendered.html,
        policy,
    };
    let plaintext = Zeroizing::new(serde_json::to_vec(&email).map_err(AppError::internal)?);
    Ok(ports.vault.seal(KeyPurpose::Mail, id.0.as_bytes(), &plaintext)?)
}
