//! Sends a link for a first password, by email or as a text message.

use super::{CODE_FIELD, LINK_PATH, LinkCode, NewAccount};
use crate::app::App;
use crate::error::field_errors::FieldErrors;
use crate::error::{AppError, ConflictKind};
use crate::locale::{Message, MessageKey};
use crate::methods::exchanges::ExchangeRunner;
use crate::methods::{TextMessage, passcodes, send_text};
use crate::notify::{self, EmailDraft, promise};
use crate::ports::Ports;
use crate::users::{self, UserMatch};
use passquorum_domain::authentication::email_code::SealedEmail;
use passquorum_domain::authentication::grant::Basis;
use passquorum_domain::authentication::passcode::{LinkTerms, NewLink};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::{self, MessageProvider};
use passquorum_domain::directory::{LoginName, UserRef};
use passquorum_domain::email::{EmailAddress, EmailParameter, EmailTemplate};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::first_password::FirstPasswordSettings;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::{GrantStep, PromisedEmails};
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{EmailId, ExchangeId, KeyedHash, RequestId};
use passquorum_domain::types::language::Language;
use passquorum_domain::types::sealed::KeyPurpose;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_domain::types::utc::Date;
use passquorum_factors::phone::PhoneNumber;
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

/// The fields with the address and the first day.
pub const RECIPIENT_FIELD: &str = "to";
pub const VALID_FROM_FIELD: &str = "valid_from";

enum LinkDestination {
    Email(EmailAddress),
    Phone(Box<MessageProvider>, PhoneNumber),
}

/// Where a link goes, and from when it works.
pub struct LinkOptions {
    destination: LinkDestination,
    /// None for at once.
    pub(crate) first_day: Option<Date>,
    language: Option<Language>,
}

impl LinkOptions {
    /// Reads what the sender has typed. Returns none if that has problems.
    pub fn parse(
        config: &RealmConfig,
        settings: &FirstPasswordSettings,
        to: &str,
        day: Option<&str>,
        language: Option<Language>,
        problems: &mut FieldErrors,
    ) -> Option<Self> {
        let provider = settings.provider.as_ref().and_then(|name| config.general.factors.provider(name));
        let to = match (to.trim(), provider) {
            (to, _) if to.contains('@') && config.general.email.is_none() => {
                Err(MessageKey("link-no-mail-server"))
            }
            (to, _) if to.contains('@') => passquorum_text::read_pasted_name(to)
                .parse()
                .ok()
                .filter(EmailAddress::has_full_domain)
                .map(LinkDestination::Email)
                .ok_or(MessageKey("link-not-an-email")),
            (_, None) => Err(MessageKey("link-not-an-email")),
            (to, Some(provider)) => PhoneNumber::for_provider(to, provider)
                .map(|number| LinkDestination::Phone(Box::new(provider.clone()), number))
                .map_err(|_| MessageKey("link-not-a-number")),
        };
        let day = day.filter(|day| !day.trim().is_empty()).map(|day| Date::try_from(day.to_owned()));
        let to = problems.check(RECIPIENT_FIELD, to);
        let day =
            problems.check(VALID_FROM_FIELD, day.transpose().map_err(|_| MessageKey("link-not-a-date")));
        Some(Self { destination: to?, first_day: day?, language })
    }

    /// When the link begins to work. Fails if the account is no longer new by then.
    pub(crate) fn start(
        &self,
        config: &RealmConfig,
        new_until: Timestamp,
        now: Timestamp,
    ) -> Result<Timestamp, Message> {
        let from = self.first_day.map_or(now, |day| config.general.daily_tasks.start_of_day(day).max(now));
        if from < new_until { Ok(from) } else { Err(MessageKey("link-too-late").with("until", new_until)) }
    }

    pub(crate) fn address(&self) -> String {
        match &self.destination {
            LinkDestination::Email(address) => address.to_string(),
            LinkDestination::Phone(_, number) => number.canonical(),
        }
    }
}

/// Who sends a link. A repeated `request` sends no second one.
pub struct LinkSender {
    pub actor: Actor,
    pub request: RequestId,
    /// The note for the audit, which gets the address too.
    pub note: String,
    /// None for a program, whose links rest on the root of its token.
    pub basis: Option<Basis>,
}

#[derive(Serialize, Deserialize)]
pub struct SentLink {
    pub account: String,
    pub to: String,
    pub valid_from: Timestamp,
    pub valid_until: Timestamp,
}

/// The user with this name, and the settings of their policy. For programs, which have seen no page of the user.
pub async fn find_user(
    ports: &Ports,
    name: &LoginName,
) -> Result<(UserRef, FirstPasswordSettings), AppError> {
    let state = ports.current_state().await?;
    let UserMatch::One(matches) = users::find(ports, state.config().ok_or(Rejection::NoRealm)?, name).await?
    else {
        return Err(AppError::new(ErrorCode::NotFound)
            .with_message("No single user has this name. Use DOMAIN\\name or the user principal name."));
    };
    let account = NewAccount::check(ports, &state, &matches.first.record.user).await?.map_err(forbidden)?;
    Ok((account.record.user, account.policy.first_password.clone()))
}

pub async fn send_link(
    app: &App,
    sender: LinkSender,
    user: &UserRef,
    options: LinkOptions,
) -> Result<SentLink, AppError> {
    let ports = &app.ports;
    let state = app.ports.current_state().await?;
    let config = state.config().ok_or(Rejection::NoRealm)?;
    let account = NewAccount::check(ports, &state, user).await?.map_err(forbidden)?;
    let NewAccount { policy, ref record, subject, .. } = account;
    ensure_notifiable(ports, config, &account)?;
    let from = options.start(config, account.new_until, ports.now()).map_err(AppError::bad_input)?;
    let until = from.plus(Span::days(policy.first_password.valid_days.into())).min(account.new_until);
    // A repeated request gets the same link, and the same ids for its email or message.
    let hash_input = ("passquorum link", sender.request, subject, options.address(), options.first_day);
    let hash_input = serde_json::to_vec(&hash_input).map_err(AppError::internal)?;
    let derived = Zeroizing::new(ports.vault.keyed_hash(KeyPurpose::Passcode, &hash_input)?.0);
    let code = LinkCode(user.guid, Zeroizing::new(derived.first_chunk().copied().unwrap_or_default()));
    let id = uuid::Builder::from_random_bytes(derived.last_chunk().copied().unwrap_or_default()).into_uuid();
    let url = notify::link_url(ports, policy, LINK_PATH);
    let link = Zeroizing::new(format!("{url}?{CODE_FIELD}={}", *code.encode()));

    let email = match (&options.destination, &config.general.email) {
        (LinkDestination::Email(to), Some(settings)) => {
            let values = notify::user_parameters(ports, record, "")
                .with(EmailParameter::Link, &link)
                .with_time(EmailParameter::ValidFrom, from)
                .with_time(EmailParameter::Expires, until);
            let draft = EmailDraft {
                template: EmailTemplate::FirstPassword,
                policy: Some(policy.id),
                language: options.language.as_ref(),
                values: &values,
            };
            Some(SealedEmail {
                id: EmailId(id),
                content: notify::seal_email_with_id(EmailId(id), ports, settings, to.clone(), draft)?,
            })
        }
        (LinkDestination::Email(_), None) => {
            return Err(AppError::bad_input(MessageKey("link-no-mail-server")));
        }
        (LinkDestination::Phone(..), _) => None,
    };
    let secret = code.hash(ports)?;
    let terms = LinkTerms { connection: record.user.connection, from };
    let new_link = NewLink { subject, secret, terms, until, password: account.password_date(), mail: email };
    let note = format!("to {} for {}", options.address(), sender.note);
    let basis = sender
        .basis
        .clone()
        .unwrap_or_else(|| Basis { was_enabled: !record.status.is_closed(), ..state.new_basis(subject) });
    let notices = compose_notices(app, &account).await;
    let (valid_from, valid_until) =
        store_link(ports, &sender, policy, new_link, basis, &note, notices).await?;

    if let LinkDestination::Phone(provider, number) = &options.destination {
        let message = MessageKey("link-message")
            .with("organisation", config.general.organisation.clone())
            .with("from", from)
            .with("link", factors::ProviderParameter::Code.as_str().to_owned());
        let message = TextMessage { secret: link, message, texts: app.texts_in(options.language.as_ref()) };
        let exchanges = ExchangeRunner { ports, subject, actor: sender.actor.clone(), note, until };
        let send_result =
            send_text(&app.provider_tokens, &exchanges, ExchangeId(id), provider, number, message).await;
        withdraw_if_unsent(ports, &sender, subject, send_result).await?;
    }
    Ok(SentLink { account: record.account.clone(), to: options.address(), valid_from, valid_until })
}

/// Tells the account's own mailbox, since the link goes to an address that the sender chose.
async fn compose_notices(app: &App, account: &NewAccount<'_>) -> PromisedEmails {
    let NewAccount { policy, record, subject, .. } = account;
    if !policy.safeguards.limits_links() {
        return PromisedEmails::default();
    }
    let task = app.texts_in(None).text(MessageKey("link-notice-task").0);
    let user = app.ports.consensus.local_state().party(*subject);
    notify::compose_helpdesk_emails(&app.ports, policy, record, &user, &task, EmailTemplate::TaskDone, None)
        .await
}

fn ensure_notifiable(ports: &Ports, config: &RealmConfig, account: &NewAccount<'_>) -> Result<(), AppError> {
    let has_address = !notify::notice_addresses(ports, &account.record, None).is_empty();
    notify::ensure_notifiable(config, account.policy, account.policy.notices, has_address)
}

/// Why a new account gets no link now, whatever the address.
pub(crate) fn find_refusal(
    ports: &Ports,
    state: &RealmState,
    config: &RealmConfig,
    account: &NewAccount<'_>,
) -> Option<AppError> {
    let limit_end = state
        .link_limit_end(account.subject, ports.now())
        .filter(|_| account.policy.safeguards.limits_links());
    ensure_notifiable(ports, config, account).err().or(limit_end.map(too_many_error))
}

fn too_many_error(until: Timestamp) -> AppError {
    AppError::new(ErrorCode::Forbidden).with_message(MessageKey("link-too-many").with("until", until))
}

/// Returns the validity that the realm holds, which is that of the first try if this is a repetition.
async fn store_link(
    ports: &Ports,
    sender: &LinkSender,
    policy: &ManagementPolicy,
    new_link: NewLink,
    basis: Basis,
    note: &str,
    notices: PromisedEmails,
) -> Result<(Timestamp, Timestamp), AppError> {
    let subject = new_link.subject;
    let secret = new_link.secret;
    let action = GrantStep::Link { link: Box::new(new_link), is_limited: policy.safeguards.limits_links() }
        .into_action(basis);
    promise::commit_once(
        ports,
        sender.request,
        &sender.actor,
        action,
        Some(ports.seal_detail(note)?),
        notices,
    )
    .await
    .map_err(|error| match (error.code, error.until) {
        (ErrorCode::Locked, Some(until)) => too_many_error(until),
        _ => error,
    })?;
    let state = ports
        .current_state()
        .await
        .map_err(|error| AppError::new(ErrorCode::UnknownOutcome).with_cause(error))?;
    let passcode = state.passcode(subject, ports.now()).filter(|passcode| passcode.secret == secret);
    passcode.and_then(|passcode| Some((passcode.link?.from, passcode.until))).ok_or_else(|| AppError {
        conflict: Some(ConflictKind::KeyUsed),
        ..AppError::new(ErrorCode::TicketUsed)
    })
}

/// The sender reads that the message failed, so a message that arrives all the same must not work.
async fn withdraw_if_unsent(
    ports: &Ports,
    sender: &LinkSender,
    subject: KeyedHash,
    send_result: Result<(), AppError>,
) -> Result<(), AppError> {
    if send_result.as_ref().is_err_and(|error| error.code == ErrorCode::ServiceFailed) {
        passcodes::withdraw(ports, &sender.actor, subject, &sender.note).await?;
    }
    send_result
}

fn forbidden(reason: MessageKey) -> AppError {
    AppError::new(ErrorCode::Forbidden).with_message(reason)
}
