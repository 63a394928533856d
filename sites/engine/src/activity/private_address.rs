//! *Register private email address*: an address that reaches users who have forgotten the password of their mailbox at
//! work.
//!
//! Invariants: an address is stored only after the user has entered the code that was sent to it; a code confirms no
//! other address. The code is spent before a command around the activity runs, so a user whom the command refuses needs
//! a new code.

mod store;

use super::email_code::{self, CodePurpose};
use super::{ActivityHandler, PreviewContext, confirm, hooks};
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{MessageKey, Texts, text};
use crate::methods::guard::{ChangePermit, GuardDecision};
use crate::profiles::profile_store;
use crate::run::{ActivityState, RunContext, StepResult};
use crate::settings::{Setting, SettingInput, setting};
use crate::users::own_domains::OwnDomains;
use crate::users::private_address::{PrivateAddress, is_work_address};
use crate::visitor::FormData;
use crate::visitor::step_form::{Paragraph, StepButton, StepField, StepForm, TextInputKind};
use passquorum_async_methods::async_methods;
use passquorum_domain::directory::UserRecord;
use passquorum_domain::email::{EmailAddress, ParseEmailAddressError};
use passquorum_domain::policy::workflow::{EmailCodeAuthentication, RegisterPrivateAddress};

use passquorum_domain::types::error_code::ErrorCode;
use store::{AddressStore, is_guarded, remove_credential};

pub(super) const ADDRESS_FIELD: &str = "address";
/// The button that continues without a change.
const KEEP_BUTTON: &str = "keep";
/// The button that removes the address.
const REMOVE_BUTTON: &str = "remove";
/// The button that leads back to the address.
const OTHER_ADDRESS_BUTTON: &str = "other";

#[async_methods]
impl ActivityHandler for RegisterPrivateAddress {
    fn label(&self) -> &'static str {
        "Register private email address"
    }

    fn key(&self) -> &'static str {
        "private-address"
    }

    fn description(&self) -> &'static str {
        "Lets the user register a private email address for codes."
    }

    fn settings(&self) -> &'static [Setting] {
        const {
            &[setting(
                "required",
                "Every user must have a private address",
                "Otherwise users can continue without one, and remove theirs.",
                SettingInput::Checkbox,
            )]
        }
    }

    fn part(&self) -> Option<MessageKey> {
        Some(MessageKey("part-private-address"))
    }

    fn effect(&self, _: &UserRecord) -> Option<String> {
        Some("Would send a code to the address that the user enters, and then store the address.".to_owned())
    }

    async fn show(
        &self,
        context: &RunContext<'_>,
        input: Option<&FormData>,
        texts: &Texts,
    ) -> Result<StepForm, AppError> {
        if let Some(page) = confirmation_page(context, self).await? {
            return Ok(page);
        }
        if let Some(address) = &context.progress.activity_state.address {
            let code = EmailCodeAuthentication::default();
            return Ok(build_code_form(
                address.as_str().to_owned(),
                code.digits,
                email_code::lifetime_minutes(code),
                texts,
            ));
        }
        Ok(build_form(masked_address(context).await?, input_address(input), !self.required, texts))
    }

    fn example(&self, context: &PreviewContext<'_>) -> Option<StepForm> {
        Some(build_form(None, String::new(), !self.required, context.texts))
    }

    async fn submit(&self, context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
        // A user whom the script refused the page can still send its form. Check that now, since a code is emailed
        // before the script's other phases and the command run.
        hooks::pre_load(context, self.hooks.as_deref()).await?;
        if form.text(KEEP_BUTTON).is_some() && may_keep(context, self).await? {
            return finish_unchanged(context).await;
        }
        let permit = match confirm::obtain_permit(context, form).await? {
            Ok(permit) => permit,
            Err(result) => return Ok(result),
        };
        match &context.progress.activity_state.address {
            None => submit_address(context, self, permit, form).await,
            Some(_) if form.text(OTHER_ADDRESS_BUTTON).is_some() => {
                Ok(StepResult::stay(ActivityState::default()))
            }
            Some(address) => submit_code(context, permit, address, form).await,
        }
    }

    fn retains_input(&self, field: &str) -> bool {
        field == ADDRESS_FIELD
    }
}

/// The page on which the user shows a factor first, if they must.
async fn confirmation_page(
    context: &RunContext<'_>,
    settings: &RegisterPrivateAddress,
) -> Result<Option<StepForm>, AppError> {
    let Some(mut page) = confirm::show_if_needed(context).await? else { return Ok(None) };
    if may_keep(context, settings).await? {
        let label = match current_address(context).await? {
            Some(_) => context.texts().text("private-keep"),
            None => context.texts().text("private-without"),
        };
        page.buttons.push(StepButton::new(KEEP_BUTTON, label));
    }
    Ok(Some(page))
}

async fn masked_address(context: &RunContext<'_>) -> Result<Option<String>, AppError> {
    Ok(current_address(context).await?.map(|private| private.address.masked()))
}

fn input_address(input: Option<&FormData>) -> String {
    input.and_then(|form| form.text(ADDRESS_FIELD)).unwrap_or("").to_owned()
}

const FORM_KIND: &str = "RegisterPrivateAddress";

pub(super) fn address_field(texts: &Texts) -> StepField {
    StepField::text_input(ADDRESS_FIELD, texts.text("private-address"), TextInputKind::MailAddress)
        .with_length(None, 254)
}

/// The form that asks for the address.
fn build_form(current: Option<String>, input: String, optional: bool, texts: &Texts) -> StepForm {
    let mut form = StepForm::new(FORM_KIND, texts.text("private-title"), texts)
        .with_text(Paragraph::muted([texts.text("private-lead")]))
        .with_fields([StepField { value: input, ..address_field(texts) }])
        .with_buttons([StepButton::new("", texts.text("send-code"))]);
    let mut add_button =
        |name, MessageKey(label)| form.buttons.push(StepButton::new(name, texts.text(label)));
    match current {
        Some(current) => {
            add_button(KEEP_BUTTON, MessageKey("private-keep"));
            if optional {
                add_button(REMOVE_BUTTON, MessageKey("private-remove"));
            }
            form.text.push(Paragraph::with_emphasis(texts.text("private-present"), current));
        }
        None if optional => add_button(KEEP_BUTTON, MessageKey("private-without")),
        None => {}
    }
    form
}

/// The form that asks for the code that was sent to the address.
fn build_code_form(to: String, digits: u8, minutes: u64, texts: &Texts) -> StepForm {
    let another = StepButton::new(email_code::SEND_BUTTON, texts.text("send-another-code"));
    let other = StepButton::new(OTHER_ADDRESS_BUTTON, texts.text("private-other"));
    email_code::build_code_form(
        FORM_KIND,
        MessageKey("private-sent-to"),
        to,
        digits,
        minutes,
        texts,
        [another, other],
    )
}

/// Handles the first page: the user types an address or removes the present one.
async fn submit_address(
    context: &RunContext<'_>,
    settings: &RegisterPrivateAddress,
    permit: ChangePermit,
    form: &FormData,
) -> Result<StepResult, AppError> {
    let store = AddressStore::read(context).await?;
    if form.text(REMOVE_BUTTON).is_some() && !settings.required && current_address(context).await?.is_some() {
        return store.save(context, permit, None).await;
    }
    let record = context.read_account().await?;
    let mut problems = FieldErrors::default();
    let input = form.text(ADDRESS_FIELD).unwrap_or("");
    let Some(address) = problems.check(ADDRESS_FIELD, parse_address(input)) else {
        return Ok(StepResult::retry(problems));
    };
    // A user who has forgotten their password probably cannot read email in the organisation's own domains.
    if is_work_address(&*context.open_directory(&record.user).await?, &record, &address).await?
        || OwnDomains::read(&context.app.ports, context.config()).await.contains(&address)
    {
        problems.add(ADDRESS_FIELD, text::NOT_A_PRIVATE_ADDRESS);
        return Ok(StepResult::retry(problems));
    }
    send_code(context, &record, address).await
}

async fn current_address(context: &RunContext<'_>) -> Result<Option<PrivateAddress>, AppError> {
    let (ports, user) = (&context.app.ports, context.require_user()?);
    let stored = profile_store::read(ports, &*context.open_directory(user).await?, user).await?;
    Ok(PrivateAddress::find(ports, context.subject(), &stored))
}

/// Whether a code to the user's private address can be their additional method outside.
pub(super) async fn is_second_method(context: &RunContext<'_>) -> Result<bool, AppError> {
    let Some(private) = current_address(context).await? else { return Ok(false) };
    let record = context.read_account().await?;
    private.is_second_method(&*context.open_directory(&record.user).await?, &record).await
}

/// Whether the user may continue without a change.
async fn may_keep(context: &RunContext<'_>, settings: &RegisterPrivateAddress) -> Result<bool, AppError> {
    Ok(!settings.required || current_address(context).await?.is_some())
}

/// Removes the address of a user who has just used a passcode: an attacker who had taken the account over may have registered it.
pub(super) async fn drop_after_passcode(context: &RunContext<'_>) -> Result<(), AppError> {
    if current_address(context).await?.is_none() {
        return Ok(());
    }
    let GuardDecision::Granted(permit) = context.authorize_by_passcode().await? else {
        return Err(AppError::new(ErrorCode::Forbidden));
    };
    match AddressStore::read(context).await? {
        AddressStore::Credential => remove_credential(context, &permit).await,
        AddressStore::Profile(profile) => profile.remove_address(context, permit).await,
    }
}

/// Work that changes nothing. The script or command around the activity may still refuse the user.
async fn finish_unchanged(context: &RunContext<'_>) -> Result<StepResult, AppError> {
    hooks::execute(context, Box::pin(async { Ok(StepResult::changed()) })).await
}

fn parse_address(input: &str) -> Result<EmailAddress, MessageKey> {
    if input.trim().is_empty() {
        return Err(text::FIELD_EMPTY);
    }
    match input.parse::<EmailAddress>() {
        Ok(address) if address.has_full_domain() => Ok(address),
        Ok(_) | Err(ParseEmailAddressError::Malformed) => Err(text::NOT_AN_ADDRESS),
        Err(ParseEmailAddressError::InternationalDomain) => Err(text::INTERNATIONAL_DOMAIN),
    }
}

async fn send_code(
    context: &RunContext<'_>,
    record: &UserRecord,
    address: EmailAddress,
) -> Result<StepResult, AppError> {
    let code = EmailCodeAuthentication::default();
    let purpose = CodePurpose::Address(&address);
    let sent = email_code::send_code(context, code, purpose, Some((record, &address))).await?;
    Ok(match sent {
        Ok(_) => {
            let state = ActivityState { code_sent: true, address: Some(address), ..ActivityState::default() };
            StepResult::stay(state)
        }
        Err(problems) => StepResult::retry(problems),
    })
}

/// Takes the code that went to the address, or sends another one there.
async fn submit_code(
    context: &RunContext<'_>,
    permit: ChangePermit,
    address: &EmailAddress,
    form: &FormData,
) -> Result<StepResult, AppError> {
    // Read the profile first, so that a failure does not cost the user a code.
    let (store, current) = (AddressStore::read(context).await?, current_address(context).await?);
    if form.text(email_code::SEND_BUTTON).is_some() {
        return send_code(context, &context.read_account().await?, address.clone()).await;
    }
    let code = EmailCodeAuthentication::default();
    let result = email_code::verify_code(context, code, CodePurpose::Address(address), form).await?;
    if !result.is_passed() {
        return Ok(result);
    }
    // A repeated form: the address is stored already.
    if current
        .is_some_and(|current| current.address == *address && (current.is_guarded || !is_guarded(context)))
    {
        return finish_unchanged(context).await;
    }
    store.save(context, permit, Some(address.clone())).await
}
