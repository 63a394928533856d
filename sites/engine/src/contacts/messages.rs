//! What the realm sends about recorded contacts, and to them: notices of changes, invitations and text messages.

use super::{Contact, ContactContent, PendingNotice};
use crate::error::AppError;
use crate::locale::{Locales, Message, MessageKey};
use crate::methods::exchanges::ExchangeRunner;
use crate::methods::{TextMessage, send_text};
use crate::notify::{self, EmailDraft, EmailRecipient, ReminderText, objection_link};
use crate::ports::Ports;
use futures::future::try_join_all;
use passquorum_domain::authentication::email_code::SealedEmail;
use passquorum_domain::authentication::exchange::Exchange;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::ProviderParameter;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::email::{EmailParameter, EmailTemplate, QueuedEmail};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::ports::random_uuid;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::contact::{ContactChange, ContactNotice};
use passquorum_domain::state::daily_task::TaskAdvance;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{CredentialId, EmailId, ExchangeId, KeyedHash};
use passquorum_domain::types::language::Language;
use passquorum_factors::oauth::AccessTokenCache;
use passquorum_factors::phone::PhoneNumber;
use zeroize::Zeroizing;

/// The room in the outbox that notices leave for other tasks, since those of a first import can take hours.
const OUTBOX_ROOM: usize = 4 * TaskAdvance::MAX_EMAILS;

/// Sends messages for one user.
pub(crate) struct ContactSender<'a> {
    pub(crate) ports: &'a Ports,
    pub(crate) tokens: &'a AccessTokenCache,
    pub(crate) config: &'a RealmConfig,
    pub(crate) policy: &'a ManagementPolicy,
    pub(crate) subject: KeyedHash,
    pub(crate) language: Option<&'a Language>,
}

impl ContactSender<'_> {
    /// Sends a text message at most once under this id. `secret` takes the place of its variable `slot`.
    pub(crate) async fn text(
        &self,
        id: ExchangeId,
        number: &str,
        (key, slot): (MessageKey, &'static str),
        secret: &str,
        note: String,
    ) -> Result<(), AppError> {
        let Self { ports, tokens, config, policy, subject, language } = *self;
        let unreachable =
            || AppError::new(ErrorCode::ServiceFailed).with_message(MessageKey("provider-unreachable"));
        let provider = config.text_provider(policy).ok_or_else(unreachable)?;
        let number = PhoneNumber::from_canonical(number, provider)
            .map_err(|error| unreachable().with_cause(error.to_string()))?;
        let message: Message = key
            .with("organisation", config.general.organisation.clone())
            .with(slot, ProviderParameter::Code.as_str().to_owned());
        let languages =
            language.into_iter().chain(config.general.email.as_ref().map(|email| &email.language));
        let texts = Locales::built_in().for_realm(&config.general).first_available(languages);
        let until = ports.now().plus(Exchange::MAX_LIFETIME);
        let exchanges = ExchangeRunner { ports, subject, actor: Actor::Realm, note, until };
        let text = TextMessage { secret: Zeroizing::new(secret.to_owned()), message, texts };
        send_text(tokens, &exchanges, id, provider, &number, text).await
    }

    /// Sends an invitation or reminder to the contact, once for `task_email`. A failed text message is only audited.
    pub(crate) async fn invite(
        &self,
        contact: &Contact,
        record: &UserRecord,
        text: ReminderText,
        task_email: EmailId,
    ) -> Result<(), AppError> {
        let Self { ports, config, policy, subject, language, .. } = *self;
        // It is no task's id, so its refusal does not make the user unreachable.
        let id = uuid::Builder::from_random_bytes(task_email.0.into_bytes()).into_uuid();
        let site = notify::link_url(ports, policy, "");
        match (contact, &config.general.email) {
            (Contact::Address(address), Some(settings))
                if ports.consensus.local_state().email(EmailId(id)).is_none() =>
            {
                let (id, address) = (EmailId(id), address.clone());
                let recipient = EmailRecipient { record, policy: policy.id, address, language };
                let content = notify::compose_reminder(ports, settings, recipient, id, text, Some(&site))?;
                let not_after = ports.now().plus(QueuedEmail::MAX_LIFETIME);
                ports
                    .commit(
                        Actor::Realm,
                        Action::QueueMail { id, subject: Some(subject), content, not_after },
                    )
                    .await
                    .map(drop)
            }
            (Contact::Address(_), _) => Ok(()),
            (Contact::Number { canonical, .. }, _) => {
                let (message, link) =
                    ((MessageKey("contact-message-invitation"), "link"), format!("{site}/self-service/"));
                ignore_provider_failure(
                    self.text(ExchangeId(id), canonical, message, &link, record.account.clone()).await,
                )
            }
        }
    }
}

fn ignore_provider_failure(result: Result<(), AppError>) -> Result<(), AppError> {
    result.or_else(|error| if error.code == ErrorCode::ServiceFailed { Ok(()) } else { Err(error) })
}

/// Tells the next users of the change of their contacts, and returns whether more may follow at once.
pub(crate) async fn send_notices(ports: &Ports, tokens: &AccessTokenCache) -> Result<bool, AppError> {
    let state = ports.consensus.local_state();
    let open = |(subject, stored)| Some((subject, stored, ContactContent::open(ports, subject, stored)?));
    let due: Vec<_> = state.unnotified_contacts().filter_map(open).take(TaskAdvance::MAX_EMAILS).collect();
    let Some(&(first, ..)) = due.first().filter(|_| state.has_room_for_task_emails(OUTBOX_ROOM)) else {
        return Ok(false);
    };
    let config = state.config().ok_or(Rejection::NoRealm)?;
    let notices = due
        .into_iter()
        .map(|(subject, stored, content)| prepare_notice(ports, tokens, config, subject, stored.id, content));
    ports.commit(Actor::Realm, Action::Contact(ContactChange::Notify(try_join_all(notices).await?))).await?;
    Ok(ports.current_state().await?.contact(first).is_none_or(|stored| stored.serves_from.is_some()))
}

/// Writes the emails, and sends the text message to a former number.
async fn prepare_notice(
    ports: &Ports,
    tokens: &AccessTokenCache,
    config: &RealmConfig,
    subject: KeyedHash,
    id: CredentialId,
    mut content: ContactContent,
) -> Result<ContactNotice, AppError> {
    let mut emails = Vec::new();
    if let Some(PendingNotice { user, policy, account, display_name, work_address, language, former }) =
        content.notice.take()
    {
        let (policy, language) = (policy.and_then(|id| config.policy(id)), language.as_ref());
        let link = objection_link::for_contact(ports, policy, &user);
        let link = link.as_ref().map_or("", |link| link.as_str());
        // The user reads the new contact whole, since a mask would also fit a thief's. The former one only learns that it ends.
        let new = content.contact.as_ref().map(Contact::key).unwrap_or_default();
        let mut addresses = Vec::from_iter(work_address.map(|address| (address, new.as_str())));
        match (former, policy) {
            (Some(Contact::Address(address)), _) => addresses.push((address, "")),
            (Some(Contact::Number { canonical, .. }), Some(policy)) => {
                let sender = ContactSender { ports, tokens, config, policy, subject, language };
                let message = (MessageKey("contact-message-changed"), "link");
                ignore_provider_failure(
                    sender.text(ExchangeId(id.0), &canonical, message, link, account.clone()).await,
                )?;
            }
            _ => {}
        }
        let policy = policy.map(|policy| policy.id);
        if let Some(settings) = &config.general.email {
            for (to, contact) in addresses {
                let values = notify::common_parameters(ports)
                    .with(EmailParameter::UserName, &display_name)
                    .with(EmailParameter::Account, &account)
                    .with(EmailParameter::Contact, contact)
                    .with(EmailParameter::ObjectionLink, link);
                let draft = EmailDraft {
                    template: EmailTemplate::PrivateAddressChanged,
                    policy,
                    language,
                    values: &values,
                };
                let id = EmailId::for_task(random_uuid(&*ports.entropy).into_bytes());
                emails.push(SealedEmail {
                    id,
                    content: notify::seal_email_with_id(id, ports, settings, to, draft)?,
                });
            }
        }
    }
    Ok(ContactNotice { subject, id, content: content.seal(ports, subject, id)?, emails })
}
