//! The page for webhooks: which URLs receive audit records, and whether delivery succeeds.
//!
//! The inputs of a webhook are named by its id, never by its index. So typed values stay with their webhook if another
//! administrator changes the list meanwhile.

mod test_delivery;

use super::context::AdminContext;
use super::form::edit::{EditForm, PageNotice, SubmittedEdit};
use super::form::fields::FormReader;
use super::form::inputs::{EditInput, FormSection, InputControl};
use super::form::{confirm, setting_inputs};
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use axum::extract::Query;
use axum::extract::rejection::QueryRejection;
use axum::response::Response;
use passquorum_domain::authentication::secret::SecretError;
use passquorum_domain::config::clock_zone::ClockZone;
use passquorum_domain::config::{ConfigChange, ConfigProblem, GeneralSettings, RealmConfig};
use passquorum_domain::ports::random_uuid;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::webhook::WebhookStatus;
use passquorum_domain::types::ids::WebhookId;
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use passquorum_domain::webhook::{ParseReceiverUrlError, ReceiverUrl, RecordFormat, SigningKey, Webhook};
use passquorum_sites_engine::configuration::service_secrets::{PlaintextSecret, SecretEdit, fill_credential};
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::Texts;
use passquorum_sites_engine::settings::email as settings;
use passquorum_sites_engine::visitor::FormData;
use serde::Deserialize;
use std::collections::BTreeMap;

pub(super) const PAGE_PATH: &str = "/admin/webhooks";

/// The prefix of every webhook's path, in the configuration and in the form.
const FIELD_PREFIX: &str = "general.webhooks[";

const NEW_WEBHOOK_NOTE: &str = "The realm sends each audit record of the selected event types to this address, such as that of a SIEM. Records from before you add the webhook are not sent. If you need a signing secret, press Generate a secret before you fill in the form.";
const REMOVE_CREDENTIAL_FIELD: &str = "without_credential";
const LEAVE_EMPTY_NOTE: &str = "Leave name and address empty for no webhook.";

/// The name prefix of a webhook's inputs. `None` stands for a new webhook.
fn field_prefix(webhook: Option<&Webhook>) -> String {
    let id = webhook.map_or_else(|| "new".to_owned(), |webhook| webhook.id.to_string());
    format!("{FIELD_PREFIX}{id}]")
}

fn field_name(webhook: Option<&Webhook>, name: &str) -> String {
    format!("{}.{name}", field_prefix(webhook))
}

/// The slots of the form: one for each webhook, and an empty one unless the limit is reached.
fn slots(webhooks: &[Webhook]) -> impl Iterator<Item = Option<&Webhook>> {
    let empty_slot = (webhooks.len() < Webhook::MAX_PER_REALM).then_some(None);
    webhooks.iter().map(Some).chain(empty_slot)
}

fn inputs(webhook: Option<&Webhook>) -> Vec<EditInput> {
    let prefix = field_prefix(webhook);
    let url = webhook.map_or("", |webhook| webhook.url.as_str()).to_owned();
    let mut inputs = setting_inputs::inputs(&prefix, settings::WEBHOOK_SETTINGS, &webhook);
    let url_and_secret = [
        setting_inputs::custom_input(&prefix, &settings::WEBHOOK_URL, InputControl::Line(url))
            .append_hint(LEAVE_EMPTY_NOTE),
        setting_inputs::custom_input(&prefix, &settings::SIGNING_SECRET, InputControl::Secret(None)),
    ];
    // The URL and the secret follow the name.
    inputs.splice(1..1, url_and_secret);
    inputs.push(setting_inputs::custom_input(
        &prefix,
        &settings::WEBHOOK_CREDENTIAL,
        InputControl::Secret(None),
    ));
    if webhook.is_some_and(|webhook| webhook.credential.is_some()) {
        inputs.push(EditInput::checkbox(
            field_name(webhook, REMOVE_CREDENTIAL_FIELD),
            "Remove the stored header or client secret",
            "",
            false,
        ));
    }
    inputs
}

pub(super) fn edit_form(config: &RealmConfig) -> EditForm {
    let sections = slots(&config.general.webhooks).map(|webhook| {
        let title = webhook.map_or("New webhook", |webhook| &webhook.name);
        FormSection::new(title, NEW_WEBHOOK_NOTE, inputs(webhook)).with_key_input(field_name(webhook, "url"))
    });
    EditForm {
        title: "Webhooks".to_owned(),
        menu_path: PAGE_PATH,
        action: PAGE_PATH.to_owned(),
        sections: sections.collect(),
        related_links: Vec::new(),
        buttons: Vec::new(),
    }
}

/// The form, with the state of each webhook and the buttons.
fn edit_form_with_status(state: &RealmState, config: &RealmConfig) -> EditForm {
    let mut notes: BTreeMap<_, _> = state
        .webhooks()
        .map(|status| (status.webhook.id, describe_status(&status, config.general.daily_tasks.zone())))
        .collect();
    let mut editor = edit_form(config);
    let webhooks = (1..).zip(&config.general.webhooks).zip(test_delivery::BUTTON_LABELS);
    for (section, ((number, webhook), label)) in editor.sections.iter_mut().zip(webhooks) {
        if let Some(note) = notes.remove(&webhook.id) {
            section.note = format!("Webhook {number}. {note}");
        }
        editor.buttons.push((format!("{PAGE_PATH}?test={}", webhook.id), label, false));
    }
    editor.buttons.push((format!("{PAGE_PATH}?secret=true"), "Generate a secret", false));
    editor
}

fn describe_status(WebhookStatus { progress, waiting, .. }: &WebhookStatus<'_>, zone: ClockZone) -> String {
    let texts = Texts::english().with_zone(zone).for_staff();
    let delivered = match progress.delivered_at {
        Some(prefix) => format!("The receiver last accepted a record on {}.", texts.format_time(prefix)),
        None => "The receiver has not accepted a record yet.".to_owned(),
    };
    let failed = progress.failure.as_ref().map(|failure| {
        let since = texts.format_time(failure.since);
        match failure.over_at {
            None => format!(" It has accepted no record since {since}: {}.", failure.error),
            Some(ended_at) => {
                format!(
                    " It accepted no record from {since} to {}: {}.",
                    texts.format_time(ended_at),
                    failure.error
                )
            }
        }
    });
    format!("{delivered}{} Waiting records: {waiting}.", failed.unwrap_or_default())
}

fn read_secret(
    context: &AdminContext,
    fields: &mut FormReader,
    name: &str,
    stored: &[Webhook],
    id: WebhookId,
    url: &ReceiverUrl,
) -> Result<Option<Sealed>, AppError> {
    let input = fields.raw(name);
    if input.is_empty() || url.is_syslog() {
        let stored = Webhook::stored_secret(stored, id, url).cloned();
        if stored.is_none() {
            fields.add_problem(name, "no secret is stored for this webhook at this host; enter it");
        }
        return Ok(stored);
    }
    match SigningKey::parse(input) {
        Ok(key) => {
            let seal_context = Webhook::context(id, url);
            Ok(Some(context.app.ports.vault.seal(KeyPurpose::Webhook, &seal_context, key.as_bytes())?))
        }
        Err(error) => {
            fields.add_problem(name, &error.to_string());
            Ok(None)
        }
    }
}

/// Reads one slot of the form. Returns `None` if it is empty or invalid.
fn read_webhook(
    context: &AdminContext,
    fields: &mut FormReader,
    current: Option<&Webhook>,
    stored: &[Webhook],
) -> Result<Option<Webhook>, AppError> {
    let address = passquorum_text::read_pasted_link(fields.raw(&field_name(current, "url")));
    if address.is_empty() && fields.text(&field_name(current, "name")).is_empty() {
        return Ok(None);
    }
    let id = current
        .map_or_else(|| WebhookId(random_uuid(context.app.ports.entropy.as_ref())), |webhook| webhook.id);
    let url = address.parse().map_err(|error: ParseReceiverUrlError| error.to_string());
    let url = url.and_then(|url| {
        Webhook::resolve_redacted_url(stored, id, &url)
            .ok_or_else(|| Webhook::NO_STORED_URL_MESSAGE.to_owned())
    });
    let url = match url {
        Ok(url) => url,
        Err(message) => {
            fields.add_problem(&field_name(current, "url"), &message);
            return Ok(current.cloned());
        }
    };
    let Some(secret) = read_secret(context, fields, &field_name(current, "secret"), stored, id, &url)? else {
        return Ok(current.cloned());
    };
    let before = current.cloned().unwrap_or_else(|| Webhook::new(id, String::new(), url.clone()));
    let mut webhook = Webhook {
        url,
        secret,
        ..setting_inputs::read(fields, &field_prefix(current), settings::WEBHOOK_SETTINGS, &before)
    };
    // Syslog cannot carry the format that the empty form has selected.
    if current.is_none() && webhook.url.is_syslog() && webhook.format.is_native() {
        webhook.format = RecordFormat::Cef;
    }
    let input = field_name(current, settings::WEBHOOK_CREDENTIAL.field);
    let credential_edit = match PlaintextSecret::parse(fields.raw(&input).to_owned()) {
        Ok(plaintext) => Some(SecretEdit::Set(plaintext)),
        Err(SecretError::Empty) => {
            fields.is_checked(&field_name(current, REMOVE_CREDENTIAL_FIELD)).then_some(SecretEdit::Remove)
        }
        Err(error) => {
            fields.add_problem(&input, &error.to_string());
            return Ok(current.cloned());
        }
    };
    if let Some(message) = fill_credential(&context.app.ports, &mut webhook, stored, credential_edit)? {
        fields.add_problem(&input, message);
    }
    Ok(Some(webhook))
}

/// Maps a problem of the configuration to its input. A problem with the selected events goes to their last checkbox.
fn locate_problem(problem: ConfigProblem, webhooks: &[Webhook], stored: &[Webhook]) -> ConfigProblem {
    let path = problem.field.strip_prefix(FIELD_PREFIX).and_then(|rest| rest.split_once("]."));
    let found = path.and_then(|(index, name)| Some((webhooks.get(index.parse::<usize>().ok()?)?, name)));
    let Some((webhook, name)) = found else { return problem };
    let current = stored.iter().find(|stored| stored.id == webhook.id);
    let name = if name == "events" { "events.everything" } else { name };
    let field = field_name(current, name);
    ConfigProblem { field, ..problem }
}

pub(super) async fn show_form(context: AdminContext) -> Result<Response, PageError> {
    let state = context.app.ports.current_state().await?;
    let config = context.config().await?;
    edit_form_with_status(&state, &config).show(
        &context,
        config.revision,
        PageNotice::after_save(context.saved_revision),
    )
}

/// The button beside the form that was pressed, if any.
#[derive(Deserialize)]
pub(super) struct WebhookActionQuery {
    test: Option<WebhookId>,
    #[serde(default)]
    secret: bool,
}

/// Shows a new secret once, and carries it sealed in the form of a new webhook. Nothing is saved yet.
async fn generate_secret(context: &AdminContext) -> Result<Response, PageError> {
    let state = context.app.ports.current_state().await?;
    let config = context.config().await?;
    let mut random = [0; 32];
    context.app.ports.entropy.fill(&mut random);
    let secret = SigningKey::encode(&random);
    let mut editor = edit_form_with_status(&state, &config);
    let fields =
        FormReader::new(FormData::from(vec![(field_name(None, "secret"), secret.as_str().to_owned())]));
    confirm::seal_secrets(&context.app.ports, context.request.browser, &mut editor.sections, &fields)?;
    let notice = format!(
        "Copy this secret to the receiver now; no page shows it again: {} A new webhook below uses it. For an existing \
         webhook, paste it into its field and save.",
        secret.as_str()
    );
    editor.show(context, config.revision, PageNotice::Success(notice))
}

pub(super) async fn submit_form(
    context: AdminContext,
    action: Result<Query<WebhookActionQuery>, QueryRejection>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let Query(action) =
        action.map_err(|_| AppError::bad_input("The URL does not refer to a button on this page."))?;
    if let Some(id) = action.test {
        let notice = test_delivery::send_and_wait(&context, id).await?;
        let state = context.app.ports.current_state().await?;
        let config = context.config().await?;
        return edit_form_with_status(&state, &config).show(&context, config.revision, notice);
    }
    if action.secret {
        return generate_secret(&context).await;
    }
    let state = context.app.ports.current_state().await?;
    let config = context.config().await?;
    let mut fields = confirm::restore_secrets(&context.app.ports, context.request.browser, form);
    fields.add_missing_sections(&edit_form(&config).sections);
    let stored = &config.general.webhooks;
    let mut webhooks = Vec::new();
    for current in slots(stored) {
        webhooks.extend(read_webhook(&context, &mut fields, current, stored)?);
    }
    let general = GeneralSettings { webhooks: webhooks.clone(), ..config.general.clone() };
    let edit = SubmittedEdit::new(&mut fields, ConfigChange::SetGeneral(general))?;
    let locate = |problem| locate_problem(problem, &webhooks, stored);
    edit_form_with_status(&state, &config)
        .save(&context, &fields, edit, |problems| problems.into_iter().map(locate).collect())
        .await
}
