//! *Authenticate with a code by email*. On the user's request a code goes to their address in the directory or to their
//! private one. It works once, and only in the run that requested it.
//!
//! Users without such an address and unknown names get the same page, and their code is generated but not sent. The
//! page shows the directory's address masked. It shows a private one only after a proof, since that would reveal who has one.
//! This module sends and checks every emailed code, so the limits per user and per source hold across all purposes and
//! addresses.

mod contact_code;

use super::answer_questions::{audit_rewritten_profile, load_profile};
use super::one_time_code::spend_code;
use super::{ActivityHandler, PreviewContext};
use crate::attempt::limits;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{Message, MessageKey, Texts, text};
use crate::notify;
use crate::profiles::profile_store::StoredProfile;
use crate::run::{ActivityState, RunContext, StepResult, task_changed_error};
use crate::settings::{Setting, SettingInput, SettingOption, option, setting};
use crate::users::decoy;
use crate::users::private_address::find_address;
use crate::visitor::FormData;
use crate::visitor::step_form::{Paragraph, StepButton, StepField, StepForm, TextInputKind};
use passquorum_async_methods::async_methods;
use passquorum_domain::authentication::credential::CredentialUse;
use passquorum_domain::authentication::email_code::{EmailCodeText, NewEmailCode};
use passquorum_domain::authentication::grant::MethodId;
use passquorum_domain::authentication::method_attempt::GuessableMethod;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::email::{EmailAddress, EmailTemplate};
use passquorum_domain::policy::workflow::{CodeAddress, EmailCodeAuthentication};
use passquorum_domain::ports::VaultError;
use passquorum_domain::state::audit::Actor;
use passquorum_domain::state::command::Action;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::{CredentialId, KeyedHash};
use passquorum_domain::types::sealed::KeyPurpose;
use zeroize::Zeroizing;

/// The button that requests a code.
pub(super) const SEND_BUTTON: &str = "send";
const MAYBE_SENT_TO: MessageKey = MessageKey("mail-code-sent-to");

const ADDRESS_OPTIONS: &[SettingOption] = &[
    option("directory", "The address in the directory"),
    option("private", "The private address"),
    option("private-or-directory", "The private address, or the address in the directory if there is none"),
];

#[async_methods]
impl ActivityHandler for EmailCodeAuthentication {
    fn label(&self) -> &'static str {
        "Authenticate with a code by email"
    }

    fn key(&self) -> &'static str {
        "mail-code"
    }

    fn description(&self) -> &'static str {
        "Sends a code to the user's email address and asks for it."
    }

    fn settings(&self) -> &'static [Setting] {
        const {
            &[
                setting("digits", "Code length", "6 to 10.", SettingInput::Number),
                setting(
                    "life",
                    "Code lifetime",
                    "1 to 30 minutes. Email may take a minute or two.",
                    SettingInput::Seconds,
                ),
                setting(
                    "to",
                    "Send the code to",
                    "Users register a private address in a workflow that contains the activity “Register private email address”.",
                    SettingInput::Choice(ADDRESS_OPTIONS),
                ),
            ]
        }
    }

    fn part(&self) -> Option<MessageKey> {
        Some(MessageKey("part-mail-code"))
    }

    fn effect(&self, record: &UserRecord) -> Option<String> {
        let to = match self.to {
            CodeAddress::Directory => record.email.as_ref()?.to_string(),
            CodeAddress::RecordedContact => "the recorded contact".to_owned(),
            CodeAddress::Private => "the private address".to_owned(),
            CodeAddress::PrivateOrDirectory => {
                "the private address, or to the address in the directory if there is none".to_owned()
            }
        };
        Some(format!("Would send a code to {to}."))
    }

    async fn show(
        &self,
        context: &RunContext<'_>,
        _: Option<&FormData>,
        texts: &Texts,
    ) -> Result<StepForm, AppError> {
        if self.to == CodeAddress::RecordedContact {
            return contact_code::show(context, *self, texts).await;
        }
        let to = describe_address(context, self.to).await?;
        let state = &context.progress.activity_state;
        // A second method is offered only to users who have it.
        let sent_to = if state.passed_methods == 0 { MAYBE_SENT_TO } else { MessageKey("private-sent-to") };
        Ok(build_form(&to, state.code_sent.then_some(sent_to), self.digits, lifetime_minutes(*self), texts))
    }

    fn example(&self, context: &PreviewContext<'_>) -> Option<StepForm> {
        let to = private_address_label(self.to).unwrap_or_else(|| "j***@example.com".into());
        Some(build_form(&to, None, self.digits, lifetime_minutes(*self), context.texts))
    }

    async fn submit(&self, context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
        let state = &context.progress.activity_state;
        let is_send = form.text(SEND_BUTTON).is_some();
        if !is_send && !state.code_sent {
            let mut problems = FieldErrors::default();
            problems.add("", text::NO_CODE_SENT);
            return Ok(StepResult::retry(problems));
        }
        if self.to == CodeAddress::RecordedContact {
            return Box::pin(contact_code::submit(context, *self, form)).await;
        }
        let (private, is_rewritten) = find_private_address(context, self.to).await?;
        let purpose = CodePurpose::Identity(self.to, private.as_ref());
        if !is_send {
            let result = verify_code(context, *self, purpose, form).await?;
            if result.is_passed() && private.is_some() {
                record_use(context).await;
            }
            return Ok(result.by_method(address_id(private.as_ref())));
        }
        let recipient = find_recipient(context, self.to, private.clone()).await?;
        let to = recipient.as_ref().map(|(record, address)| (record, address));
        if let Err(problems) = send_code(context, *self, purpose, to).await? {
            return Ok(StepResult::retry(problems));
        }
        if is_rewritten {
            audit_rewritten_profile(context).await;
        }
        Ok(StepResult::stay(ActivityState { code_sent: true, ..state.clone() }))
    }

    fn automatic_form(&self, state: &ActivityState) -> Option<FormData> {
        (self.to == CodeAddress::RecordedContact && !state.code_sent)
            .then(|| FormData::default().with_field(SEND_BUTTON, Some("on".to_owned())))
    }

    async fn obstacle(&self, context: &RunContext<'_>) -> Result<Option<&'static str>, AppError> {
        let obstacle = match self.to {
            CodeAddress::Directory => "The directory has no address for a code.",
            CodeAddress::Private => "The user has no private address for a code.",
            CodeAddress::PrivateOrDirectory => "The user has no address for a code.",
            CodeAddress::RecordedContact => {
                return Ok(context
                    .serving_contact()
                    .await?
                    .is_none()
                    .then_some("No recorded contact serves the user."));
            }
        };
        let (private, _) = find_private_address(context, self.to).await?;
        let has_address = !context.is_suspended(&address_id(private.as_ref()))
            && find_recipient(context, self.to, private).await?.is_some();
        Ok((!has_address).then_some(obstacle))
    }
}

fn address_id(private: Option<&EmailAddress>) -> MethodId {
    if private.is_some() { MethodId::PrivateAddress } else { MethodId::WorkAddress }
}

/// What a code proves. A code is valid only for the purpose for which it was sent, even within one run.
#[derive(Clone, Copy)]
pub(super) enum CodePurpose<'a> {
    /// The user's identity. The code is valid only while this private address, if any, is still theirs.
    Identity(CodeAddress, Option<&'a EmailAddress>),
    /// That this address belongs to the user.
    Address(&'a EmailAddress),
    /// The user's identity, while this is their recorded contact.
    Contact(CredentialId),
}

impl CodePurpose<'_> {
    /// The suffix that binds a code's hash to this proof. It is empty for the directory's address, which was once the
    /// only proof.
    fn hash_suffix(self) -> String {
        let to_text = |private: Option<&EmailAddress>| private.map(ToString::to_string).unwrap_or_default();
        match self {
            Self::Identity(CodeAddress::Directory, _) => String::new(),
            Self::Contact(id) => format!(" contact {id}"),
            Self::Identity(CodeAddress::Private | CodeAddress::RecordedContact, private) => {
                format!(" private {}", to_text(private))
            }
            Self::Identity(CodeAddress::PrivateOrDirectory, private) => {
                format!(" private or directory {}", to_text(private))
            }
            Self::Address(address) => format!(" {address}"),
        }
    }

    fn template(self) -> EmailTemplate {
        match self {
            Self::Identity(..) | Self::Contact(_) => EmailTemplate::OneTimeCode,
            Self::Address(_) => EmailTemplate::AddressCode,
        }
    }
}

/// The masked address, or a description of it.
async fn describe_address(context: &RunContext<'_>, to: CodeAddress) -> Result<Message, AppError> {
    if !context.is_anonymous()
        && context.config().takes_private_address(context.policy()?)
        && let (Some(private), _) = find_private_address(context, to).await?
    {
        return Ok(private.masked().into());
    }
    Ok(match (private_address_label(to), context.language()) {
        (Some(label), Some(language)) => label.localize(&context.app.texts_in(Some(language))),
        (Some(label), None) => label,
        (None, _) => masked_address(context).await?.into(),
    })
}

pub(super) fn lifetime_minutes(settings: EmailCodeAuthentication) -> u64 {
    settings.life.0.div_ceil(60_000)
}

pub(super) fn build_form(
    to: &Message,
    sent_to: Option<MessageKey>,
    digits: u8,
    minutes: u64,
    texts: &Texts,
) -> StepForm {
    const FORM_KIND: &str = "AuthenticateWithMailCode";
    let to = texts.format(to);
    if let Some(sent_to) = sent_to {
        let another = StepButton::new(SEND_BUTTON, texts.text("send-another-code"));
        return build_code_form(FORM_KIND, sent_to, to, digits, minutes, texts, [another]);
    }
    StepForm::new(FORM_KIND, texts.text("mail-code-title"), texts)
        .with_text(Paragraph::with_emphasis(texts.text("mail-code-to"), to))
        .with_text(Paragraph::muted([texts.text("mail-at-hand"), lifetime_text(minutes, texts)]))
        .with_buttons([StepButton::new(SEND_BUTTON, texts.text("send-code"))])
}

/// The form that asks for a sent code, with further buttons.
pub(super) fn build_code_form(
    kind: &str,
    sent_to: MessageKey,
    address: String,
    digits: u8,
    minutes: u64,
    texts: &Texts,
    extra_buttons: impl IntoIterator<Item = StepButton>,
) -> StepForm {
    let length = texts.format(&MessageKey("code-digits").with("count", digits));
    let mut form = StepForm::new(kind, texts.text("mail-code-sent-title"), texts)
        .with_text(Paragraph::with_emphasis(texts.text(sent_to.0), address))
        .with_text(Paragraph::muted([length, lifetime_text(minutes, texts)]))
        .with_fields([
            StepField::text_input("code", texts.text("code"), TextInputKind::Code).with_length(None, 32)
        ]);
    form.buttons.extend(extra_buttons);
    form
}

fn lifetime_text(minutes: u64, texts: &Texts) -> String {
    texts.format(&MessageKey("code-life").with("count", minutes))
}

/// Describes where a code goes, if that may be a private address. Every visitor gets the same text.
fn private_address_label(to: CodeAddress) -> Option<Message> {
    match to {
        CodeAddress::Directory | CodeAddress::RecordedContact => None,
        CodeAddress::Private => Some(MessageKey("code-to-private").into()),
        CodeAddress::PrivateOrDirectory => Some(MessageKey("code-to-private-or-other").into()),
    }
}

/// The user's masked address from the directory, or a decoy.
async fn masked_address(context: &RunContext<'_>) -> Result<String, AppError> {
    let recipient = find_recipient(context, CodeAddress::Directory, None).await?;
    let settings = context.config().general.email.as_ref().ok_or_else(task_changed_error)?;
    if let Some((_, address)) = recipient {
        return Ok(address.masked());
    }
    let login_name = &context.progress.login_name;
    decoy::masked_address(
        &context.app.ports,
        context.config(),
        context.subject(),
        context.user(),
        login_name,
        &settings.sender,
    )
}

/// Sends a code. A code without a recipient is generated and counted like any other. If too many were requested
/// recently, the previous code stays valid and the user stays on its page.
pub(super) async fn send_code(
    context: &RunContext<'_>,
    settings: EmailCodeAuthentication,
    purpose: CodePurpose<'_>,
    to: Option<(&UserRecord, &EmailAddress)>,
) -> Result<Result<EmailCodeText, FieldErrors>, AppError> {
    let ports = &context.app.ports;
    let subject = context.subject();
    limits::count_step(ports, context.origin, context.progress.run).await?;
    let servers = context.config().general.email.as_ref().ok_or_else(task_changed_error);
    let mut random = [0; 16];
    ports.entropy.fill(&mut random);
    let code = EmailCodeText::from_random(random, settings.digits);
    let email = match to {
        Some((record, address)) => {
            let servers = servers?;
            let language = context.progress.language.as_ref();
            let recipient = notify::EmailRecipient {
                record,
                policy: context.progress.policy,
                address: address.clone(),
                language,
            };
            Some(notify::compose_code_email(
                ports,
                servers,
                recipient,
                purpose.template(),
                &context
                    .app
                    .texts_in(language.or(Some(&servers.language)))
                    .translate_default(context.task_name(language)),
                &code,
            )?)
        }
        None if matches!(purpose, CodePurpose::Contact(_)) => None,
        None => servers.map(|_| None)?,
    };
    let secret = hash_code(context, &code, purpose)?;
    let new = Box::new(NewEmailCode { subject, secret, life: settings.life, mail: email });
    let detail = Some(ports.seal_detail(&context.audit_note())?);
    let send = if context.has_private_message_quota() {
        Action::SendMailCodeAfterProof
    } else {
        Action::SendMailCode
    };
    match ports.commit_with_detail(Actor::Anonymous, send(new), detail).await {
        Ok(_) => Ok(Ok(code)),
        Err(error) if error.code == ErrorCode::Locked => {
            let mut problems = FieldErrors::default();
            problems.add("", text::too_many_codes(error.until.map(|until| until.since(ports.now()))));
            Ok(Err(problems))
        }
        Err(error) => Err(error),
    }
}

/// Checks the typed code and spends it.
pub(super) async fn verify_code(
    context: &RunContext<'_>,
    settings: EmailCodeAuthentication,
    purpose: CodePurpose<'_>,
    form: &FormData,
) -> Result<StepResult, AppError> {
    let Some(input) = EmailCodeText::parse(form.text("code").unwrap_or(""), settings.digits) else {
        let mut problems = FieldErrors::default();
        problems.add("code", text::malformed_code(settings.digits));
        return Ok(StepResult::retry(problems));
    };
    let to_action: fn(_, _) -> _ = match context.has_private_message_quota() {
        true => |subject, secret| Action::SpendMailCodeAfterProof { subject, secret },
        false => |subject, secret| Action::SpendMailCode { subject, secret },
    };
    let code = hash_code(context, &input, purpose)?;
    spend_code(context, "code", text::WRONG_CODE, code, Some(GuessableMethod::EmailCode), Some(to_action))
        .await
}

/// The keyed hash under which a code is stored. The same digits give another hash in another run.
fn hash_code(
    context: &RunContext<'_>,
    code: &EmailCodeText,
    purpose: CodePurpose<'_>,
) -> Result<KeyedHash, VaultError> {
    let run = context.progress.run;
    let subject = context.subject();
    let suffix = purpose.hash_suffix();
    let data = [run.as_bytes().as_slice(), &subject.0, code.expose().as_bytes(), suffix.as_bytes()].concat();
    context.app.ports.vault.keyed_hash(KeyPurpose::MailCode, &Zeroizing::new(data))
}

/// The user's private address, if the code may go there, and whether something else has rewritten their profile.
async fn find_private_address(
    context: &RunContext<'_>,
    to: CodeAddress,
) -> Result<(Option<EmailAddress>, bool), AppError> {
    if to == CodeAddress::Directory {
        return Ok((None, false));
    }
    let profile = load_profile(context).await?;
    let private = find_address(&context.app.ports, context.subject(), &profile);
    Ok((private, matches!(profile, StoredProfile::Rewritten(_))))
}

/// Dates the use of an address that is a credential. The code is spent, so a failure must not fail the step.
async fn record_use(context: &RunContext<'_>) {
    let (ports, subject) = (&context.app.ports, context.subject());
    let Some(id) = ports.consensus.local_state().private_address(subject).map(|address| address.id) else {
        return;
    };
    let action = Action::UseCredential { subject, id, used: CredentialUse::Message };
    let detail = ports.seal_detail(&context.audit_note()).ok();
    if let Err(error) = ports.commit_with_detail(Actor::User(subject), action, detail).await {
        tracing::warn!(failure = %error, "could not record the use of a private address");
    }
}

/// The user and the address that get the code. None for an unknown name or a user without such an address.
async fn find_recipient(
    context: &RunContext<'_>,
    to: CodeAddress,
    private: Option<EmailAddress>,
) -> Result<Option<(UserRecord, EmailAddress)>, AppError> {
    let Some(user) = context.user() else { return Ok(None) };
    let record = context.open_directory(user).await?.read_user(user).await?;
    let address = match to {
        CodeAddress::Private | CodeAddress::RecordedContact => private,
        CodeAddress::Directory | CodeAddress::PrivateOrDirectory => {
            private.or_else(|| notify::email_address(&record))
        }
    };
    Ok(address.map(|address| (record, address)))
}
