//! A manager or deputy who has passed their own methods names a user, and gets a passcode to hand over.
//!
//! Invariants: only the voucher starts this; a deputy sees no list; the passcode derives from the run, so no cookie carries it.

use crate::audit::note::AuditNote;
use crate::error::AppError;
use crate::error::field_errors::FieldErrors;
use crate::locale::{Message, MessageKey, Texts};
use crate::methods::grants;
use crate::methods::passcodes::{self, PasscodeSource};
use crate::methods::vouchers::Voucher;
use crate::notify::{self, promise};
use crate::run::{ActivityState, RunContext, StepResult};
use crate::users::{self, UserMatch};
use crate::visitor::FormData;
use crate::visitor::step_form::{
    InputKind, Paragraph, StepButton, StepChoice, StepField, StepForm, TextInputKind,
};
use futures::{StreamExt as _, TryStreamExt as _, stream};
use passquorum_domain::authentication::grant::{Basis, SponsorRole};
use passquorum_domain::authentication::passcode::{HelpdeskPasscode, PasscodeText};
use passquorum_domain::authentication::revocation::PasswordDate;
use passquorum_domain::directory::{PersonQuery, UserRecord, UserRef};
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::audit::{Actor, AuditEvent, Site};
use passquorum_domain::state::command::GrantStep;
use passquorum_domain::state::vouching::VoucherBar;
use passquorum_domain::types::error_code::ErrorCode;
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Span;
use passquorum_text::{eq_folded, fold_accents};
use zeroize::Zeroizing;

const FORM_KIND: &str = "Vouch";
const REPORT_FIELD: &str = "report";
const NAME_FIELD: &str = "colleague";
const CONFIRM_FIELD: &str = "confirmed";
const MAX_REPORTS: u32 = 200;
const MAX_NAMESAKES: u32 = 50;
const CONCURRENT_LOOKUPS: usize = 8;

pub(super) async fn show(context: &RunContext<'_>, input: Option<&FormData>) -> Result<StepForm, AppError> {
    let state = context.app.ports.request_state().await?;
    if let Some(user) = &context.progress.activity_state.vouched {
        return show_code(context, &state, user).await;
    }
    let voucher = find_voucher(context, &state).await?;
    check_not_barred(context, &state)?;
    let (reports, is_deputy) = (list_reports(context, &voucher).await?, is_deputy(context, &voucher).await?);
    if reports.is_empty() && !is_deputy {
        return Err(refusal(MessageKey("vouch-nobody")));
    }
    let texts = context.texts();
    let options: Vec<_> = reports
        .iter()
        .map(|record| StepChoice { value: record.user.guid.to_string(), label: full_name(record) })
        .collect();
    let list = (!options.is_empty()).then(|| {
        StepField::new(
            REPORT_FIELD,
            texts.text("vouch-report"),
            InputKind::Choice { options, is_open: !is_deputy },
        )
    });
    let name = is_deputy.then(|| {
        StepField::text_input(NAME_FIELD, texts.text("vouch-name"), TextInputKind::Words)
            .with_length(None, 100)
    });
    let is_required = list.is_some() != name.is_some();
    let who = list.into_iter().chain(name).map(|field| StepField { is_required, ..field });
    Ok(StepForm::new(FORM_KIND, texts.text("vouch-title"), &texts)
        .with_text(Paragraph::muted([texts.text("vouch-lead")]))
        .with_fields(who.chain([StepField::new(
            CONFIRM_FIELD,
            texts.text("vouch-confirm"),
            InputKind::Checkbox,
        )]))
        .with_buttons([StepButton::new("", texts.text("vouch-get"))])
        .prefill(input))
}

async fn show_code(
    context: &RunContext<'_>,
    state: &RealmState,
    user: &UserRef,
) -> Result<StepForm, AppError> {
    let (ports, texts) = (&context.app.ports, context.texts());
    let subject = users::subject(ports, user)?;
    let (code, secret) = derive_code(context, subject)?;
    let page = StepForm::new(FORM_KIND, texts.text("vouch-title"), &texts);
    let Some(stored) = state.passcode(subject, ports.now()).filter(|stored| stored.secret == secret) else {
        return Ok(page.with_text(texts.text("vouch-code-ended").into()));
    };
    let record = context.open_directory(user).await?.read_user(user).await?;
    let from = stored.valid_from.map_or_else(|| ports.now(), passcodes::round_up_start);
    let lead = MessageKey("vouch-code-for")
        .with("user", full_name(&record))
        .with("from", from)
        .with("until", stored.until);
    let shown = StepField::displayed_secret(
        "passcode",
        texts.text("passcode"),
        InputKind::Shown,
        &code.format_grouped(),
    );
    Ok(page.with_text(texts.format(&lead).into()).with_fields([shown]).with_buttons([]))
}

pub(super) async fn submit(context: &RunContext<'_>, form: &FormData) -> Result<StepResult, AppError> {
    if context.progress.activity_state.vouched.is_some() {
        return Ok(StepResult::passed());
    }
    let state = context.app.ports.request_state().await?;
    let voucher = find_voucher(context, &state).await?;
    let entered = |field| form.text(field).map(str::trim).filter(|text| !text.is_empty());
    let (field, user) = match (entered(REPORT_FIELD), entered(NAME_FIELD)) {
        _ if form.text(CONFIRM_FIELD) != Some("on") => {
            return Ok(retry(CONFIRM_FIELD, MessageKey("vouch-unconfirmed")));
        }
        (Some(id), None) => {
            let reports = search_reports(context, &voucher).await?;
            (REPORT_FIELD, reports.into_iter().find(|user| user.guid.to_string() == id))
        }
        (None, Some(name)) if is_deputy(context, &voucher).await? => {
            (NAME_FIELD, find_by_name(context, name).await?)
        }
        _ => return Ok(retry("", MessageKey("vouch-choose"))),
    };
    let admitted = match user {
        Some(user) => voucher.admit(&context.app.ports, context.config(), &user).await?,
        None => None,
    };
    let Some((policy, record)) = admitted else {
        let (subject, note) = (context.subject(), format!("{}: vouching refused", context.audit_note()));
        let event = AuditEvent::AccessRefused(Site::SelfService);
        context.app.ports.record_audit(Actor::User(subject), event, Some(subject), &note).await?;
        return Ok(retry(field, MessageKey("vouch-not-found")));
    };
    if !issue_code(context, &state, &voucher, policy, &record).await? {
        return Ok(retry(field, MessageKey("vouch-user-waits")));
    }
    Ok(StepResult::stay(ActivityState {
        vouched: Some(record.user),
        ..context.progress.activity_state.restarted()
    }))
}

/// Returns false if the user cannot get one now.
async fn issue_code(
    context: &RunContext<'_>,
    state: &RealmState,
    voucher: &Voucher,
    policy: &ManagementPolicy,
    record: &UserRecord,
) -> Result<bool, AppError> {
    let ports = &context.app.ports;
    let subject = users::subject(ports, &record.user)?;
    let (_, secret) = derive_code(context, subject)?;
    let request = context.progress.spend_request_id(ports, secret)?;
    if matches!(state.stored_outcome(request), Some(Ok(_))) {
        return Ok(true);
    }
    check_not_barred(context, state)?;
    let password = PasswordDate { set: record.password_set };
    if !state.may_be_vouched_for(subject, password, ports.now()) {
        return Ok(false);
    }
    let (person, own) = (context.subject(), voucher.record());
    let role = SponsorRole::Voucher(grants::mask_account(ports, person, &own.user)?, policy.id);
    let sponsors = vec![grants::new_sponsor(state, person, context.methods(), own.password_set, role)];
    let code = HelpdeskPasscode {
        subject,
        secret,
        delay: passcodes::delay(ports, policy),
        lifetime: Span::hours(passcodes::default_hours(policy)),
        password,
        is_approved: false,
        email: None,
    };
    let action = GrantStep::Passcode(Box::new(code)).into_action(Basis {
        sponsors,
        was_enabled: true,
        ..state.new_basis(subject)
    });
    let emails = notify::compose_vouching_emails(ports, policy, record, full_name(own)).await;
    let logon_name = context.config().logon_name(record.user.connection, &record.account);
    let detail = Some(ports.seal_detail(&AuditNote::task(&logon_name, &context.audit_note(), None))?);
    match promise::commit_once(ports, request, &Actor::User(person), action, detail, emails).await {
        // Another code or an objection came first.
        Err(error) if error.code == ErrorCode::Forbidden => Ok(false),
        result => result.map(|()| true),
    }
}

fn derive_code(context: &RunContext<'_>, user: KeyedHash) -> Result<(PasscodeText, KeyedHash), AppError> {
    let ports = &context.app.ports;
    let random = Zeroizing::new(context.progress.derive_bytes(ports, &format!("passcode for {user}"), 0)?);
    let code = PasscodeText::from_random(&random, PasscodeText::DEFAULT_LENGTH);
    let secret = passcodes::hash_passcode(ports, PasscodeSource::Voucher, user, &code)?;
    Ok((code, secret))
}

async fn find_voucher(context: &RunContext<'_>, state: &RealmState) -> Result<Voucher, AppError> {
    let nobody = || refusal(MessageKey("vouch-nobody"));
    let matches = users::find_by_ref(&context.app.ports, context.config(), context.require_user()?).await?;
    let voucher = Voucher::new(context.config(), matches.ok_or_else(nobody)?).await?.ok_or_else(nobody)?;
    if context.has_established_methods(state).await? {
        Ok(voucher)
    } else {
        Err(refusal(MessageKey("vouch-weak-method")))
    }
}

fn check_not_barred(context: &RunContext<'_>, state: &RealmState) -> Result<(), AppError> {
    match state.voucher_bar(context.subject(), context.app.ports.now()) {
        None => Ok(()),
        Some(VoucherBar::Disputed) => Err(refusal(MessageKey("vouch-disputed"))),
        Some(VoucherBar::Helped) => Err(refusal(MessageKey("vouch-helped"))),
        Some(VoucherBar::Limit(end)) => {
            Err(refusal(MessageKey("vouch-limit").with("at", passcodes::round_up_start(end))))
        }
    }
}

async fn is_deputy(context: &RunContext<'_>, voucher: &Voucher) -> Result<bool, AppError> {
    for policy in &context.config().policies {
        if voucher.is_deputy_in(policy).await? {
            return Ok(true);
        }
    }
    Ok(false)
}

async fn search_reports(context: &RunContext<'_>, voucher: &Voucher) -> Result<Vec<UserRef>, AppError> {
    let UserRecord { user, dn, .. } = voucher.record();
    let found = context
        .open_directory(user)
        .await?
        .search_users(&PersonQuery::Reports(dn.clone()), &[], MAX_REPORTS)
        .await?;
    Ok(found.into_iter().map(|candidate| candidate.record.user).collect())
}

async fn list_reports(context: &RunContext<'_>, voucher: &Voucher) -> Result<Vec<UserRecord>, AppError> {
    let admit = |user: UserRef| async move {
        voucher
            .admit(&context.app.ports, context.config(), &user)
            .await
            .map(|found| found.map(|(_, record)| record))
    };
    let lookups =
        stream::iter(search_reports(context, voucher).await?).map(admit).buffered(CONCURRENT_LOOKUPS);
    let admitted: Vec<Option<UserRecord>> = lookups.try_collect().await?;
    let mut reports = Vec::from_iter(admitted.into_iter().flatten());
    reports.sort_by_cached_key(|record| fold_accents(&record.display_name));
    Ok(reports)
}

/// The user with this logon name, or else the only one with this display name.
async fn find_by_name(context: &RunContext<'_>, name: &str) -> Result<Option<UserRef>, AppError> {
    let (ports, config) = (&context.app.ports, context.config());
    if let Ok(name) = config.general.logon.parse_login_name(name, None)
        && let UserMatch::One(matches) = users::find(ports, config, &name).await?
    {
        return Ok(Some(matches.user().clone()));
    }
    if PersonQuery::parse(name).is_err() {
        return Ok(None);
    }
    let name = name.split_whitespace().collect::<Vec<_>>().join(" ");
    let query = PersonQuery::Prefixes(vec![name.clone()]);
    let mut users: Vec<UserRef> = Vec::new();
    for connection in config.user_connections() {
        let found =
            ports.directories.open(connection.id).await?.search_users(&query, &[], MAX_NAMESAKES).await?;
        // A list that was cut off may lack a namesake.
        if found.len() >= MAX_NAMESAKES as usize {
            return Ok(None);
        }
        users.extend(
            found
                .into_iter()
                .filter(|user| eq_folded(&user.record.display_name, &name))
                .map(|user| user.record.user),
        );
    }
    users.dedup_by_key(|user| config.user_id(user));
    Ok(users.pop().filter(|_| users.is_empty()))
}

/// Names the voucher on the last page of a run that began with their passcode.
pub(super) async fn describe_voucher(context: &RunContext<'_>, texts: &Texts) -> Option<String> {
    let (person, account) = context.voucher()?;
    let user = grants::unmask_account(&context.app.ports, person, account).ok()?;
    let record = context.open_directory(&user).await.ok()?.read_user(&user).await.ok()?;
    Some(texts.format(&MessageKey("done-vouched").with("voucher", full_name(&record))))
}

fn full_name(record: &UserRecord) -> String {
    format!("{} ({})", record.display_name, record.account)
}

fn retry(field: &str, message: MessageKey) -> StepResult {
    let mut problems = FieldErrors::default();
    problems.add(field, message);
    StepResult::retry(problems)
}

fn refusal(message: impl Into<Message>) -> AppError {
    AppError::new(ErrorCode::Forbidden).with_message(message.into())
}
