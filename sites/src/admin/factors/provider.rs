//! The form for one provider of text messages, calls or push notifications.

use super::{
    FactorFormReader, FactorSettingsForm, PAGE_PATH, edit_form, inputs_with_secret, remove_secret_checkbox,
    replace_or_push,
};
use crate::admin::form::edit::EditForm;
use crate::admin::form::inputs::{FormSection, InputControl};
use crate::admin::form::setting_inputs;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::{
    FactorSettings, MessageProvider, ProviderRequest, ProviderTemplate,
};
use passquorum_sites_engine::settings::factors::{
    CODE_SETTINGS, COUNTRY_CODE, PROVIDER_PASSWORD, PROVIDER_SETTINGS, RECIPIENT_SETTINGS, REQUEST_SETTINGS,
};

const FIELD_PREFIX: &str = "provider";

const START_HINT: &str = "This request sends the message, places the call or pushes the notification. Leave the address empty if users read the code from a token. Requests may also contain %CODE%, %REQUESTID%, and %NUMBER%: two digits that the page shows too.";
const POLL_HINT: &str = "This request asks the provider whether the user has approved. Leave the address empty if users type a code.";
const CHECK_HINT: &str = "This request checks a code that the provider generated. Leave the address empty if this realm generates the code.";

pub(super) struct ProviderForm {
    provider: MessageProvider,
    /// Its index among the stored providers.
    index: Option<usize>,
}

impl ProviderForm {
    /// The form for a new provider, filled from the template with this key, or else without requests.
    pub(super) fn new(key: Option<&str>) -> Option<Self> {
        let provider = match ProviderTemplate::ALL.into_iter().find(|template| Some(template.key()) == key) {
            Some(template) => template.to_provider(template.key().parse().ok()?),
            None => MessageProvider {
                start: ProviderRequest::default(),
                basic_authentication: false,
                ..ProviderTemplate::TwilioSms.to_provider("sms".parse().ok()?)
            },
        };
        Some(Self { provider, index: None })
    }

    pub(super) fn find(settings: &FactorSettings, name: &str) -> Option<Self> {
        let (index, provider) =
            settings.providers.iter().enumerate().find(|(_, provider)| provider.name.as_str() == name)?;
        Some(Self { provider: provider.clone(), index: Some(index) })
    }
}

impl FactorSettingsForm for ProviderForm {
    fn editor(&self, _: &RealmConfig) -> EditForm {
        let provider = &self.provider;
        let mut account = inputs_with_secret(FIELD_PREFIX, PROVIDER_SETTINGS, &PROVIDER_PASSWORD, provider);
        account.extend(provider.password.as_ref().map(|_| remove_secret_checkbox(FIELD_PREFIX)));
        let mut recipients = setting_inputs::inputs(FIELD_PREFIX, RECIPIENT_SETTINGS, provider);
        let code = provider.country_code.map(|code| code.to_string()).unwrap_or_default();
        recipients.push(setting_inputs::custom_input(
            FIELD_PREFIX,
            &COUNTRY_CODE,
            InputControl::Number(code),
        ));
        let request = |title: &str, note: &str, field: &str, request: Option<&ProviderRequest>| {
            let inputs =
                setting_inputs::inputs(&format!("{FIELD_PREFIX}.{field}"), REQUEST_SETTINGS, &request);
            FormSection::new(title, note, inputs).with_key_input(format!("{FIELD_PREFIX}.{field}.url"))
        };
        let sections = vec![
            FormSection::new("Provider", "", account),
            FormSection::new("Recipients", "", recipients),
            FormSection::new("Codes", "", setting_inputs::inputs(FIELD_PREFIX, CODE_SETTINGS, provider)),
            request("Request that starts a verification", START_HINT, "start", Some(&provider.start)),
            request("Request for the approval", POLL_HINT, "poll", provider.poll.as_ref()),
            request("Request that checks a code", CHECK_HINT, "check", provider.check.as_ref()),
        ];
        if self.index.is_none() {
            return edit_form("New provider", format!("{PAGE_PATH}/new-provider"), sections);
        }
        let action = format!("{PAGE_PATH}/provider-{}", provider.name);
        let buttons = vec![(format!("{action}/remove"), "Remove this provider", true)];
        EditForm { buttons, ..edit_form(format!("Provider {}", provider.name), action, sections) }
    }

    fn read(&self, reader: &mut FactorFormReader, _: &RealmConfig, next: &mut FactorSettings) {
        let fields = &mut reader.fields;
        let current = &self.provider;
        let mut request = |field: &str, current: Option<&ProviderRequest>| {
            setting_inputs::read(
                fields,
                &format!("{FIELD_PREFIX}.{field}"),
                REQUEST_SETTINGS,
                &current.cloned().unwrap_or_default(),
            )
        };
        let has_url = |request: &ProviderRequest| !request.url.is_empty();
        let provider = MessageProvider {
            start: request("start", Some(&current.start)),
            poll: Some(request("poll", current.poll.as_ref())).filter(has_url),
            check: Some(request("check", current.check.as_ref())).filter(has_url),
            country_code: fields.optional_number(&format!("{FIELD_PREFIX}.{}", COUNTRY_CODE.field)),
            ..setting_inputs::read(
                fields,
                FIELD_PREFIX,
                &[PROVIDER_SETTINGS, RECIPIENT_SETTINGS, CODE_SETTINGS].concat(),
                current,
            )
        };
        if provider.has_too_many_digits() {
            fields
                .add_problem(&format!("{FIELD_PREFIX}.digits"), "TeleSign takes at most 7 digits for a call");
        }
        let index = replace_or_push(&mut next.providers, self.index, provider);
        reader.read_secret(format!("providers[{index}]"), FIELD_PREFIX, &PROVIDER_PASSWORD);
    }
}
