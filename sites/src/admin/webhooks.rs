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
use passquorum_domain::config::{ConfigChange, ConfigProblem, GeneralSettings, RealmConfig};
use passquorum_domain::ports::fresh_uuid;
use passquorum_domain::state::RealmState;
use passquorum_domain::state::webhook::WebhookStatus;
use passquorum_domain::types::feature_level::FeatureLevel;
use passquorum_domain::types::ids::WebhookId;
use passquorum_domain::types::sealed::{KeyPurpose, Sealed};
use passquorum_domain::webhook::{ParseReceiverUrlError, ReceiverUrl, SigningKey, Webhook};
use passquorum_sites_engine::configuration::service_secrets::{PlaintextSecret, SecretEdit, fill_credential};
use passquorum_sites_engine::configuration::settings::email as settings;
use passquorum_sites_engine::error::AppError;
use passquorum_sites_engine::locale::text;
use passquorum_sites_engine::visitor::FormData;
use serde::Deserialize;
use std::collections::BTreeMap;

pub(super) const PAGE_PATH: &str = "/admin/webhooks";

/// The prefix of every webhook's path, in the configuration and in the form.
const FIELD_PREFIX: &str = "general.webhooks[";

const NEW_WEBHOOK_NOTE: &str = "The service sends each audit record of the selected groups to this address. It starts with the record of this change. For a secret, press Generate a secret before you fill in the form.";
const REMOVE_CREDENTIAL_FIELD: &str = "without_credential";
const LEAVE_EMPTY_NOTE: &str = "Leave name and address empty for no webhook.";

/// The name prefix of a webhook's inputs. `None` stands for a new webhook.
fn place(webhook: Option<&Webhook>) -> String {
    let place = webhook.map_or_else(|| "new".to_owned(), |webhook| webhook.id.to_string());
    format!("{FIELD_PREFIX}{place}]")
}

fn field(webhook: Option<&Webhook>, name: &str) -> String {
    format!("{}.{name}", place(webhook))
}

/// The slots of the form: one for each webhook, and an empty one unless the limit is reached.
fn places(webhooks: &[Webhook]) -> impl Iterator<Item = Option<&Webhook>> {
    let free = (webhooks.len() < Webhook::MAX_PER_REALM).then_some(None);
    webhooks.iter().map(Some).chain(free)
}

fn inputs(webhook: Option<&Webhook>) -> Vec<EditInput> {
    let at = place(webhook);
    let url = webhook.map_or("", |webhook| webhook.url.as_str()).to_owned();
    let mut inputs = setting_inputs::inputs(&at, settings::WEBHOOK_SETTINGS, &webhook);
    let own = [
        setting_inputs::own(&at, &settings::WEBHOOK_URL, InputControl::Line(url)).saying(LEAVE_EMPTY_NOTE),
        setting_inputs::own(&at, &settings::SIGNING_SECRET, InputControl::Secret(None)),
    ];
    // The URL and the secret follow the name.
    inputs.splice(1..1, own);
    inputs.push(setting_inputs::own(&at, &settings::WEBHOOK_CREDENTIAL, InputControl::Secret(None)));
    if webhook.is_some_and(|webhook| webhook.credential.is_some()) {
        inputs.push(EditInput::check(
            field(webhook, REMOVE_CREDENTIAL_FIELD),
            "Remove the stored header or client secret",
            "",
            false,
        ));
    }
    inputs
}

pub(super) fn editor(config: &RealmConfig) -> EditForm {
    let sections = places(&config.general.webhooks).map(|webhook| {
        let title = webhook.map_or("New webhook", |webhook| &webhook.name);
        FormSection::new(title, NEW_WEBHOOK_NOTE, inputs(webhook)).only_with(field(webhook, "url"))
    });
    EditForm {
        title: "Webhooks".to_owned(),
        part: PAGE_PATH,
        action: PAGE_PATH.to_owned(),
        sections: sections.collect(),
        related: Vec::new(),
        buttons: Vec::new(),
    }
}

/// The form, with the state of each webhook and the buttons.
fn telling(state: &RealmState, config: &RealmConfig) -> EditForm {
    let mut notes: BTreeMap<_, _> =
        state.webhooks().map(|standing| (standing.webhook.id, told(&standing))).collect();
    let mut editor = editor(config);
    let webhooks = (1..).zip(&config.general.webhooks).zip(test_delivery::BUTTON_LABELS);
    for (section, ((number, webhook), label)) in editor.sections.iter_mut().zip(webhooks) {
        if let Some(note) = notes.remove(&webhook.id) {
            section.note = format!("Webhook {number}. {note}");
        }
        if state.level() >= FeatureLevel::SEVENTH {
            editor.buttons.push((format!("{PAGE_PATH}?test={}", webhook.id), label, false));
        }
    }
    editor.buttons.push((format!("{PAGE_PATH}?secret=true"), "Generate a secret", false));
    editor
}

fn told(WebhookStatus { progress, waiting, .. }: &WebhookStatus<'_>) -> String {
    let delivered = match progress.delivered_at {
        Some(at) => format!("The receiver last accepted a record on {}.", text::utc(at)),
        None => "The receiver has not accepted a record yet.".to_owned(),
    };
    let failed = progress.failure.as_ref().map(|failure| {
        let since = text::utc(failure.since);
        match failure.over_at {
            None => format!(" It has accepted no record since {since}: {}.", failure.fault),
            Some(over) => {
                format!(" It accepted no record from {since} to {}: {}.", text::utc(over), failure.fault)
            }
        }
    });
    format!("{delivered}{} Waiting records: {waiting}.", failed.unwrap_or_default())
}

fn read_secret(
    context: &AdminContext,
    fields: &mut FormReader,
    name: &str,
    kept: &[Webhook],
    id: WebhookId,
    url: &ReceiverUrl,
) -> Result<Option<Sealed>, AppError> {
    let typed = fields.raw(name);
    if typed.is_empty() || url.is_syslog() {
        let kept = Webhook::kept_secret(kept, id, url).cloned();
        if kept.is_none() {
            fields.refuse(name, "no secret is stored for this webhook at this host; enter it");
        }
        return Ok(kept);
    }
    match SigningKey::parse(typed) {
        Ok(key) => {
            let bound_to = Webhook::context(id, url);
            Ok(Some(context.app.ports.vault.seal(KeyPurpose::Webhook, &bound_to, key.as_bytes())?))
        }
        Err(error) => {
            fields.refuse(name, &error.to_string());
            Ok(None)
        }
    }
}

/// Reads one slot of the form. Returns `None` if it is empty or invalid.
fn read(
    context: &AdminContext,
    fields: &mut FormReader,
    present: Option<&Webhook>,
    kept: &[Webhook],
) -> Result<Option<Webhook>, AppError> {
    let address = fields.text(&field(present, "url"));
    if address.is_empty() && fields.text(&field(present, "name")).is_empty() {
        return Ok(None);
    }
    let id = present
        .map_or_else(|| WebhookId(fresh_uuid(context.app.ports.entropy.as_ref())), |webhook| webhook.id);
    let url = address.parse().map_err(|error: ParseReceiverUrlError| error.to_string());
    let url = url.and_then(|url| {
        Webhook::meant_url(kept, id, &url).ok_or_else(|| Webhook::NO_STORED_URL_MESSAGE.to_owned())
    });
    let url = match url {
        Ok(url) => url,
        Err(why) => {
            fields.refuse(&field(present, "url"), &why);
            return Ok(present.cloned());
        }
    };
    let Some(secret) = read_secret(context, fields, &field(present, "secret"), kept, id, &url)? else {
        return Ok(present.cloned());
    };
    let before = present.cloned().unwrap_or_else(|| Webhook::new(id, String::new(), url.clone()));
    let mut webhook = Webhook {
        url,
        secret,
        ..setting_inputs::read(fields, &place(present), settings::WEBHOOK_SETTINGS, &before)
    };
    let input = field(present, settings::WEBHOOK_CREDENTIAL.field);
    let entered = match PlaintextSecret::parse(fields.raw(&input).to_owned()) {
        Ok(clear) => Some(SecretEdit::Set(clear)),
        Err(SecretError::Empty) => {
            fields.is_checked(&field(present, REMOVE_CREDENTIAL_FIELD)).then_some(SecretEdit::Remove)
        }
        Err(error) => {
            fields.refuse(&input, &error.to_string());
            return Ok(present.cloned());
        }
    };
    if let Some(why) = fill_credential(&context.app.ports, &mut webhook, kept, entered)? {
        fields.refuse(&input, why);
    }
    Ok(Some(webhook))
}

/// Maps a problem of the configuration to its input. A problem with the selected events goes to their last checkbox.
fn located(problem: ConfigProblem, webhooks: &[Webhook], kept: &[Webhook]) -> ConfigProblem {
    let path = problem.field.strip_prefix(FIELD_PREFIX).and_then(|rest| rest.split_once("]."));
    let found = path.and_then(|(index, name)| Some((webhooks.get(index.parse::<usize>().ok()?)?, name)));
    let Some((webhook, name)) = found else { return problem };
    let present = kept.iter().find(|kept| kept.id == webhook.id);
    let name = if name == "events" { "events.everything" } else { name };
    let field = field(present, name);
    ConfigProblem { field, ..problem }
}

pub(super) async fn show(context: AdminContext) -> Result<Response, PageError> {
    let state = context.app.ports.current().await?;
    let config = context.config().await?;
    telling(&state, &config).show(&context, config.revision, PageNotice::after(context.saved))
}

/// The button beside the form that was pressed, if any.
#[derive(Deserialize)]
pub(super) struct WebhookActionQuery {
    test: Option<WebhookId>,
    #[serde(default)]
    secret: bool,
}

/// Shows a new secret once, and carries it sealed in the form of a new webhook. Nothing is saved yet.
async fn make_secret(context: &AdminContext) -> Result<Response, PageError> {
    let state = context.app.ports.current().await?;
    let config = context.config().await?;
    let mut random = [0; 32];
    context.app.ports.entropy.fill(&mut random);
    let secret = SigningKey::text_of(&random);
    let mut editor = telling(&state, &config);
    let typed = FormReader::new(FormData::from(vec![(field(None, "secret"), secret.as_str().to_owned())]));
    confirm::seal(&context.app.ports, context.visit.browser, &mut editor.sections, &typed)?;
    let notice = format!(
        "Copy this secret to the receiver now; no page shows it again: {} A new webhook below uses it. For an existing \
         webhook, paste it into its field and save.",
        secret.as_str()
    );
    editor.show(context, config.revision, PageNotice::Success(notice))
}

pub(super) async fn save(
    context: AdminContext,
    pressed: Result<Query<WebhookActionQuery>, QueryRejection>,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let Query(pressed) =
        pressed.map_err(|_| AppError::bad_input("The URL does not refer to a button on this page."))?;
    if let Some(id) = pressed.test {
        let notice = test_delivery::run(&context, id).await?;
        let state = context.app.ports.current().await?;
        let config = context.config().await?;
        return telling(&state, &config).show(&context, config.revision, notice);
    }
    if pressed.secret {
        return make_secret(&context).await;
    }
    let state = context.app.ports.current().await?;
    let config = context.config().await?;
    let mut fields = confirm::opened(&context.app.ports, context.visit.browser, form);
    fields.add_unseen(&editor(&config).sections);
    let kept = &config.general.webhooks;
    let mut webhooks = Vec::new();
    for present in places(kept) {
        webhooks.extend(read(&context, &mut fields, present, kept)?);
    }
    let general = GeneralSettings { webhooks: webhooks.clone(), ..config.general.clone() };
    let edit = SubmittedEdit::new(&mut fields, ConfigChange::SetGeneral(general))?;
    let locate = |problem| located(problem, &webhooks, kept);
    telling(&state, &config)
        .save(&context, &fields, edit, |problems| problems.into_iter().map(locate).collect())
        .await
}
