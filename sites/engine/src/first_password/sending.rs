//! Sends a link for a first password, by email or as a text message.

use super::{CODE, LinkCode, NewAccount, PATH};
use crate::app::App;
use crate::failure::Failure;
use crate::failure::problems::Problems;
use crate::locale::Key;
use crate::methods::exchanges::Exchanges;
use crate::methods::{TextMessage, passcodes, send_text};
use crate::notify::{self, EmailDraft};
use crate::ports::Ports;
use crate::users::{self, UserMatch};
use passquorum_domain::authentication::mail_code::SealedMail;
use passquorum_domain::authentication::passcode::{LinkTerms, NewLink};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::{self, Provider};
use passquorum_domain::directory::{LoginName, UserRef};
use passquorum_domain::mail::{MailAddress, MailTemplate, Parameter};
use passquorum_domain::policy::first_password::FirstPasswordSettings;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::state::outcome::Rejection;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{ExchangeId, KeyedHash, MailId, RequestId};
use passquorum_domain::types::language::Language;
use passquorum_domain::types::sealed::Purpose;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_domain::types::utc::Date;
use passquorum_factors::phone::PhoneNumber;
use serde::Serialize;
use zeroize::Zeroizing;

/// The fields with the address and the first day.
pub const TO: &str = "to";
pub const VALID_FROM: &str = "valid_from";

enum Destination {
    Email(MailAddress),
    Phone(Box<Provider>, PhoneNumber),
}

/// Where a link goes, and from when it works.
pub struct LinkOrder {
    to: Destination,
    /// None for at once.
    day: Option<Date>,
    language: Option<Language>,
}

impl LinkOrder {
    /// Reads what the sender has typed. Returns none if that has problems.
    pub fn read(
        config: &RealmConfig,
        settings: &FirstPasswordSettings,
        to: &str,
        day: Option<&str>,
        language: Option<Language>,
        problems: &mut Problems,
    ) -> Option<Self> {
        let provider = settings.provider.as_ref().and_then(|name| config.general.factors.provider(name));
        let to = match (to.trim(), provider) {
            (to, _) if to.contains('@') && config.general.mail.is_none() => Err(Key("link-no-mail-server")),
            (to, _) if to.contains('@') => {
                to.parse().map(Destination::Email).map_err(|_| Key("link-not-an-email"))
            }
            (_, None) => Err(Key("link-not-an-email")),
            (to, Some(provider)) => PhoneNumber::for_provider(to, provider)
                .map(|number| Destination::Phone(Box::new(provider.clone()), number))
                .map_err(|_| Key("link-not-a-number")),
        };
        let day = day.filter(|day| !day.trim().is_empty()).map(|day| Date::try_from(day.to_owned()));
        let to = problems.take(TO, to);
        let day = problems.take(VALID_FROM, day.transpose().map_err(|_| Key("link-not-a-date")));
        Some(Self { to: to?, day: day?, language })
    }

    fn address(&self) -> String {
        match &self.to {
            Destination::Email(address) => address.to_string(),
            Destination::Phone(_, number) => number.canonical(),
        }
    }
}

/// Who sends a link. A repeated `request` sends no second one.
pub struct LinkSender {
    pub actor: Actor,
    pub request: RequestId,
    /// The note for the audit, which gets the address too.
    pub note: String,
}

#[derive(Serialize)]
pub struct SentLink {
    pub account: String,
    pub to: String,
    pub valid_from: Timestamp,
    pub valid_until: Timestamp,
}

/// The user with this name, and the settings of their policy. For programs, which have seen no page of the user.
pub async fn find(ports: &Ports, name: &LoginName) -> Result<(UserRef, FirstPasswordSettings), Failure> {
    let state = ports.current().await?;
    let UserMatch::One(matches) = users::find(ports, state.config().ok_or(Rejection::NoRealm)?, name).await?
    else {
        return Err(Failure::new(ErrorCode::NotFound)
            .saying("No single user has this name. Use DOMAIN\\name or the user principal name."));
    };
    let account = NewAccount::of(ports, &state, &matches.first.record.user).await?.map_err(forbidden)?;
    Ok((account.record.user, account.policy.first_password.clone()))
}

pub async fn send(
    app: &App,
    sender: LinkSender,
    user: &UserRef,
    order: LinkOrder,
) -> Result<SentLink, Failure> {
    let ports = &app.ports;
    let state = app.ports.current().await?;
    let config = state.config().ok_or(Rejection::NoRealm)?;
    let account = NewAccount::of(ports, &state, user).await?.map_err(forbidden)?;
    let NewAccount { policy, ref record, subject, .. } = account;
    notify::required(config, policy, policy.notices, record)?;
    let (from, until) = validity(config, &account, order.day, ports.now())?;

    // A repeated request gets the same link, and the same ids for its mail or message.
    let named = ("passquorum link", sender.request, subject, order.address(), order.day);
    let named = serde_json::to_vec(&named).map_err(Failure::internal)?;
    let drawn = Zeroizing::new(ports.vault.keyed_hash(Purpose::Passcode, &named)?.0);
    let code = LinkCode(user.guid, Zeroizing::new(drawn.first_chunk().copied().unwrap_or_default()));
    let id = uuid::Builder::from_random_bytes(drawn.last_chunk().copied().unwrap_or_default()).into_uuid();
    let node = state.instance(ports.consensus.node()).map(|node| node.site_url.clone());
    let site = policy.first_password.address.as_ref().map(ToString::to_string).or(node).unwrap_or_default();
    let link = Zeroizing::new(format!("{}{PATH}?{CODE}={}", site.trim_end_matches('/'), *code.text()));

    let mail = match (&order.to, &config.general.mail) {
        (Destination::Email(to), Some(settings)) => {
            let values = notify::about(ports, record, "")
                .with(Parameter::Link, &link)
                .with_time(Parameter::ValidFrom, from)
                .with_time(Parameter::Expires, until);
            let draft = EmailDraft {
                template: MailTemplate::FirstPassword,
                language: order.language.as_ref(),
                values: &values,
            };
            Some(SealedMail {
                id: MailId(id),
                content: notify::written_as(MailId(id), ports, settings, to.clone(), draft)?,
            })
        }
        (Destination::Email(_), None) => return Err(Failure::bad_input(Key("link-no-mail-server"))),
        (Destination::Phone(..), _) => None,
    };
    let secret = code.hash(ports)?;
    let terms = LinkTerms { connection: record.user.connection, from };
    let new = NewLink { subject, secret, terms, until, password: account.password(), mail };
    let note = format!("to {} for {}", order.address(), sender.note);
    let (valid_from, valid_until) = store(ports, &sender, new, &note).await?;

    if let Destination::Phone(provider, number) = &order.to {
        let message = Key("link-message")
            .with("organisation", config.general.organisation.clone())
            .with("from", from)
            .with("link", factors::Parameter::Code.written().to_owned());
        let message = TextMessage { secret: link, message, texts: app.texts_in(order.language.as_ref()) };
        let exchanges = Exchanges { ports, subject, actor: sender.actor.clone(), note, until };
        let sent = send_text(app, &exchanges, ExchangeId(id), provider, number, message).await;
        withdraw_unsent(ports, &sender, subject, sent).await?;
    }
    Ok(SentLink { account: record.account.clone(), to: order.address(), valid_from, valid_until })
}

fn validity(
    config: &RealmConfig,
    account: &NewAccount<'_>,
    day: Option<Date>,
    now: Timestamp,
) -> Result<(Timestamp, Timestamp), Failure> {
    let from = day.map_or(now, |day| config.general.daily_tasks.start_of(day).max(now));
    if from >= account.new_until {
        return Err(Failure::bad_input(Key("link-too-late").with("until", account.new_until)));
    }
    Ok((from, from.plus(Span::days(account.policy.first_password.valid_days.into())).min(account.new_until)))
}

/// Returns the validity that the realm holds, which is that of the first try if this is a repetition.
async fn store(
    ports: &Ports,
    sender: &LinkSender,
    new: NewLink,
    note: &str,
) -> Result<(Timestamp, Timestamp), Failure> {
    let subject = new.subject;
    let secret = new.secret;
    let issue = Action::IssueFirstPasswordLink(Box::new(new));
    ports.commit_as(sender.request, sender.actor.clone(), issue, Some(ports.seal_detail(note)?)).await?;
    let state =
        ports.current().await.map_err(|failure| Failure::new(ErrorCode::UnknownOutcome).because(failure))?;
    let held = state.passcode(subject, ports.now()).filter(|held| held.secret == secret);
    held.and_then(|held| Some((held.link?.from, held.until)))
        .ok_or_else(|| Failure::new(ErrorCode::TicketUsed))
}

/// The sender reads that the message failed, so a message that arrives all the same must not work.
async fn withdraw_unsent(
    ports: &Ports,
    sender: &LinkSender,
    subject: KeyedHash,
    sent: Result<(), Failure>,
) -> Result<(), Failure> {
    if sent.as_ref().is_err_and(|failure| failure.code == ErrorCode::ServiceFailed) {
        passcodes::withdraw(ports, &sender.actor, subject, &sender.note).await?;
    }
    sent
}

fn forbidden(why: Key) -> Failure {
    Failure::new(ErrorCode::Forbidden).saying(why)
}
