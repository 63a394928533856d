//! *Authenticate with a code by mail*. On the user's request a code goes to their address in the directory or to their
//! private one. It works once, and only in the run that requested it.
//!
//! Users without such an address and unknown names get the same page, and their code is generated but not sent. The
//! page shows the directory's address masked. It shows nothing of a private one, since that would reveal who has one.
//! This module sends and checks every mailed code, so the limits per user and per source hold across all purposes and
//! addresses.

use super::answer_questions::{stored, tell_rewritten};
use super::spend::spend;
use super::{ActivityHandler, Sample};
use crate::attempt::limits;
use crate::configuration::settings::{Entry, Named, Setting, named, setting};
use crate::failure::Failure;
use crate::failure::problems::Problems;
use crate::locale::{Key, Message, Texts, text};
use crate::notify;
use crate::profiles::profile_store::Stored;
use crate::run::{Context, StepResult, Within, task_changed};
use crate::users::decoy;
use crate::visitor::Form;
use crate::visitor::step_form::{Button, Field, Paragraph, StepForm, Typing};
use async_trait::async_trait;
use passquorum_domain::authentication::mail_code::{MailCodeText, NewMailCode};
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::mail::{MailAddress, MailTemplate};
use passquorum_domain::policy::workflow::{CodeAddress, MailCodeAuthentication};
use passquorum_domain::ports::VaultError;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::sealed::Purpose;
use zeroize::Zeroizing;

/// The button that requests a code.
pub(super) const SEND: &str = "send";

const ADDRESSES: &[Named] = &[
    named("directory", "The address in the directory"),
    named("private", "The private address"),
    named("private-or-directory", "The private address, or the address in the directory if there is none"),
];

#[async_trait]
impl ActivityHandler for MailCodeAuthentication {
    fn label(&self) -> &'static str {
        "Authenticate with a code by email"
    }

    fn key(&self) -> &'static str {
        "mail-code"
    }

    fn about(&self) -> &'static str {
        "Sends a code to the user's email address and asks for it."
    }

    fn settings(&self) -> &'static [Setting] {
        const {
            &[
                setting("digits", "Code length", "6 to 10.", Entry::Number),
                setting(
                    "life",
                    "A code is valid for",
                    "1 to 30 minutes. Email may take a minute or two.",
                    Entry::Seconds,
                ),
                setting(
                    "to",
                    "Send the code to",
                    "Users register a private address in a workflow that contains the activity for it.",
                    Entry::Choice(ADDRESSES),
                ),
            ]
        }
    }

    fn part(&self) -> Option<Key> {
        Some(Key("part-mail-code"))
    }

    fn effect(&self, record: &UserRecord) -> Option<String> {
        let to = match self.to {
            CodeAddress::Directory => record.mail.as_ref()?.to_string(),
            CodeAddress::Private => "the private address".to_owned(),
            CodeAddress::PrivateOrDirectory => {
                "the private address, or to the address in the directory if there is none".to_owned()
            }
        };
        Some(format!("Would send a code to {to}."))
    }

    async fn show(
        &self,
        context: &Context<'_>,
        _: Option<&Form>,
        texts: &Texts,
    ) -> Result<StepForm, Failure> {
        let to = describe_address(context, self.to).await?;
        Ok(form(&to, context.progress.within.code_sent, self.digits, life_minutes(*self), texts))
    }

    fn example(&self, sample: &Sample<'_>) -> Option<StepForm> {
        let to = in_words(self.to).unwrap_or_else(|| "j***@example.com".into());
        Some(form(&to, false, self.digits, life_minutes(*self), sample.texts))
    }

    async fn submit(&self, context: &Context<'_>, form: &Form) -> Result<StepResult, Failure> {
        let within = &context.progress.within;
        let sends = form.text(SEND).is_some();
        if !sends && !within.code_sent {
            let mut problems = Problems::default();
            problems.add("", text::NO_CODE_SENT);
            return Ok(StepResult::retry(problems));
        }
        let held = held(context, self.to).await?;
        let is_rewritten = matches!(held, Stored::Rewritten(_));
        let private = held.private_address();
        let proof = Proof::Person(self.to, private.as_ref());
        if !sends {
            return take(context, *self, proof, form).await;
        }
        let recipient = recipient(context, self.to, private.clone()).await?;
        let to = recipient.as_ref().map(|(record, address)| (record, address));
        if let Err(problems) = send(context, *self, proof, to).await? {
            return Ok(StepResult::retry(problems));
        }
        if is_rewritten {
            tell_rewritten(context).await;
        }
        Ok(StepResult::stay(Within { code_sent: true, ..within.clone() }))
    }

    async fn obstacle(&self, context: &Context<'_>) -> Result<Option<&'static str>, Failure> {
        let private = held(context, self.to).await?.private_address();
        let is_reached = recipient(context, self.to, private).await?.is_some();
        Ok((!is_reached).then_some(match self.to {
            CodeAddress::Directory => "The directory has no address for a code.",
            CodeAddress::Private => "The user has no private address for a code.",
            CodeAddress::PrivateOrDirectory => "The user has no address for a code.",
        }))
    }
}

/// What a code proves. A code is valid only for the purpose for which it was sent, even within one run.
#[derive(Clone, Copy)]
pub(super) enum Proof<'a> {
    /// The user's identity. The code is valid only while this private address, if any, is still theirs.
    Person(CodeAddress, Option<&'a MailAddress>),
    /// That this address belongs to the user.
    Address(&'a MailAddress),
}

impl Proof<'_> {
    /// The suffix that binds a code's hash to this proof. It is empty for the directory's address, which was once the
    /// only proof.
    fn mark(self) -> String {
        let of = |private: Option<&MailAddress>| private.map(ToString::to_string).unwrap_or_default();
        match self {
            Self::Person(CodeAddress::Directory, _) => String::new(),
            Self::Person(CodeAddress::Private, private) => format!(" private {}", of(private)),
            Self::Person(CodeAddress::PrivateOrDirectory, private) => {
                format!(" private or directory {}", of(private))
            }
            Self::Address(address) => format!(" {address}"),
        }
    }

    fn template(self) -> MailTemplate {
        match self {
            Self::Person(..) => MailTemplate::OneTimeCode,
            Self::Address(_) => MailTemplate::AddressCode,
        }
    }
}

/// The masked address, or a description of it.
pub(super) async fn describe_address(context: &Context<'_>, to: CodeAddress) -> Result<Message, Failure> {
    Ok(match (in_words(to), context.language()) {
        (Some(words), Some(language)) => words.said_in(&context.app.texts_in(Some(language))),
        (Some(words), None) => words,
        (None, _) => masked(context).await?.into(),
    })
}

pub(super) fn life_minutes(settings: MailCodeAuthentication) -> u64 {
    settings.life.0.div_ceil(60_000)
}

pub(super) fn form(to: &Message, sent: bool, digits: u8, minutes: u64, texts: &Texts) -> StepForm {
    const KIND: &str = "AuthenticateWithMailCode";
    let to = texts.say(to);
    if sent {
        let another = Button::new(SEND, texts.text("send-another-code"));
        return with_code(KIND, Key("mail-code-sent-to"), to, digits, minutes, texts, [another]);
    }
    StepForm::new(KIND, texts.text("mail-code-title"), texts)
        .saying(Paragraph::about(texts.text("mail-code-to"), to))
        .saying(Paragraph::soft([texts.text("mail-at-hand"), life(minutes, texts)]))
        .ending_with([Button::new(SEND, texts.text("send-code"))])
}

/// The form that asks for a sent code, with further buttons.
pub(super) fn with_code(
    kind: &str,
    sent_to: Key,
    address: String,
    digits: u8,
    minutes: u64,
    texts: &Texts,
    further: impl IntoIterator<Item = Button>,
) -> StepForm {
    let length = texts.say(&Key("code-digits").with("count", digits));
    let mut form = StepForm::new(kind, texts.text("mail-code-sent-title"), texts)
        .saying(Paragraph::about(texts.text(sent_to.0), address))
        .saying(Paragraph::soft([length, life(minutes, texts)]))
        .asking([Field::typed("code", texts.text("code"), Typing::Code).long(None, 32)]);
    form.buttons.extend(further);
    form
}

fn life(minutes: u64, texts: &Texts) -> String {
    texts.say(&Key("code-life").with("count", minutes))
}

/// Describes where a code goes, if that may be a private address. Every visitor gets the same text.
fn in_words(to: CodeAddress) -> Option<Message> {
    match to {
        CodeAddress::Directory => None,
        CodeAddress::Private => Some(Key("code-to-private").into()),
        CodeAddress::PrivateOrDirectory => Some(Key("code-to-private-or-other").into()),
    }
}

/// The user's masked address from the directory, or a decoy.
async fn masked(context: &Context<'_>) -> Result<String, Failure> {
    let recipient = recipient(context, CodeAddress::Directory, None).await?;
    let mail = context.config().general.mail.as_ref().ok_or_else(task_changed)?;
    if let Some((_, address)) = recipient {
        return Ok(address.masked());
    }
    let typed = &context.progress.typed;
    decoy::masked_address(
        &context.app.ports,
        context.config(),
        context.subject(),
        context.user(),
        typed,
        &mail.sender,
    )
}

/// Sends a code. A code without a recipient is generated and counted like any other. If too many were requested
/// recently, the previous code stays valid and the user stays on its page.
pub(super) async fn send(
    context: &Context<'_>,
    settings: MailCodeAuthentication,
    proof: Proof<'_>,
    to: Option<(&UserRecord, &MailAddress)>,
) -> Result<Result<(), Problems>, Failure> {
    let ports = &context.app.ports;
    let subject = context.subject();
    limits::count_step(ports, context.origin, context.progress.run).await?;
    let servers = context.config().general.mail.as_ref().ok_or_else(task_changed)?;
    let mut random = [0; 16];
    ports.entropy.fill(&mut random);
    let code = MailCodeText::made_of(random, settings.digits);
    let mail = match to {
        Some((record, address)) => {
            let language = context.progress.language.as_ref();
            let recipient = notify::EmailRecipient { record, address: address.clone(), language };
            Some(notify::code(
                ports,
                servers,
                recipient,
                proof.template(),
                context.task_name(language),
                &code,
            )?)
        }
        None => None,
    };
    let secret = secret(context, &code, proof)?;
    let new = Box::new(NewMailCode { subject, secret, life: settings.life, mail });
    let detail = Some(ports.seal_detail(&context.note())?);
    let send = if context.has_own_messages() { Action::SendMailCodeAfterProof } else { Action::SendMailCode };
    match ports.commit_with(Actor::Anonymous, send(new), detail).await {
        Ok(_) => Ok(Ok(())),
        Err(failure) if failure.code == ErrorCode::Locked => {
            let mut problems = Problems::default();
            problems.add("", text::too_many_codes(failure.until.map(|until| until.since(ports.now()))));
            Ok(Err(problems))
        }
        Err(failure) => Err(failure),
    }
}

/// Checks the typed code and spends it.
pub(super) async fn take(
    context: &Context<'_>,
    settings: MailCodeAuthentication,
    proof: Proof<'_>,
    form: &Form,
) -> Result<StepResult, Failure> {
    let Some(typed) = MailCodeText::parse(form.text("code").unwrap_or(""), settings.digits) else {
        let mut problems = Problems::default();
        problems.add("code", text::not_a_code(settings.digits));
        return Ok(StepResult::retry(problems));
    };
    let by = match context.has_own_messages() {
        true => |subject, secret| Action::SpendMailCodeAfterProof { subject, secret },
        false => |subject, secret| Action::SpendMailCode { subject, secret },
    };
    let code = secret(context, &typed, proof)?;
    spend(context, "code", text::WRONG_CODE, code, Some(GuessableMethod::EmailCode), by).await
}

/// The keyed hash under which a code is stored. The same digits give another hash in another run.
fn secret(context: &Context<'_>, code: &MailCodeText, proof: Proof<'_>) -> Result<KeyedHash, VaultError> {
    let run = context.progress.run;
    let subject = context.subject();
    let mark = proof.mark();
    let data = [run.as_bytes().as_slice(), &subject.0, code.expose().as_bytes(), mark.as_bytes()].concat();
    context.app.ports.vault.keyed_hash(Purpose::MailCode, &Zeroizing::new(data))
}

/// Reads the user's profile, if the code may go to their private address.
async fn held(context: &Context<'_>, to: CodeAddress) -> Result<Stored, Failure> {
    match to {
        CodeAddress::Directory => Ok(Stored::Nothing),
        CodeAddress::Private | CodeAddress::PrivateOrDirectory => stored(context).await,
    }
}

/// The user and the address that get the code. None for an unknown name or a user without such an address.
async fn recipient(
    context: &Context<'_>,
    to: CodeAddress,
    private: Option<MailAddress>,
) -> Result<Option<(UserRecord, MailAddress)>, Failure> {
    let Some(user) = context.user() else { return Ok(None) };
    let record = context.directory(user).await?.read(user).await?;
    let address = match to {
        CodeAddress::Private => private,
        CodeAddress::Directory | CodeAddress::PrivateOrDirectory => {
            private.or_else(|| notify::address(&record))
        }
    };
    Ok(address.map(|address| (record, address)))
}
