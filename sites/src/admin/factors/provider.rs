//! The form for one provider of text messages, calls or push notifications.

use super::{PART, PartForm, Reading, editor, put, with_secret, without_secret};
use crate::admin::form::described;
use crate::admin::form::edit::Editor;
use crate::admin::form::inputs::{Control, Section};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::factors::{FactorSettings, Provider, ProviderRequest, ProviderTemplate};
use passquorum_sites_engine::configuration::settings::factors::{
    CODES, COUNTRY_CODE, PASSWORD, PROVIDER, RECIPIENTS, REQUEST,
};

const AT: &str = "provider";

const START: &str = "It sends the message, places the call or pushes the notification. Leave the address empty if users read the code from a token. Requests may also contain %CODE%, %REQUESTID%, and %NUMBER%: two digits that the page shows too.";
const POLL: &str = "It asks whether the user has approved. Leave the address empty if users type a code.";
const CHECK: &str = "It checks a code that the provider generated. Leave the address empty if this service generates the code.";

pub(super) struct ProviderForm {
    provider: Provider,
    /// Its index among the stored providers.
    place: Option<usize>,
}

impl ProviderForm {
    /// The form for a new provider, filled from the template with this key, or else without requests.
    pub(super) fn new(key: Option<&str>) -> Option<Self> {
        let provider = match ProviderTemplate::ALL.into_iter().find(|template| Some(template.key()) == key) {
            Some(template) => template.provider(template.key().parse().ok()?),
            None => Provider {
                start: ProviderRequest::default(),
                basic_authentication: false,
                ..ProviderTemplate::TwilioSms.provider("sms".parse().ok()?)
            },
        };
        Some(Self { provider, place: None })
    }

    pub(super) fn of(settings: &FactorSettings, name: &str) -> Option<Self> {
        let (place, provider) =
            settings.providers.iter().enumerate().find(|(_, one)| one.name.as_str() == name)?;
        Some(Self { provider: provider.clone(), place: Some(place) })
    }
}

impl PartForm for ProviderForm {
    fn editor(&self, _: &RealmConfig) -> Editor {
        let provider = &self.provider;
        let mut account = with_secret(AT, PROVIDER, &PASSWORD, provider);
        account.extend(provider.password.as_ref().map(|_| without_secret(AT)));
        let mut recipients = described::inputs(AT, RECIPIENTS, provider);
        let code = provider.country_code.map(|code| code.to_string()).unwrap_or_default();
        recipients.push(described::own(AT, &COUNTRY_CODE, Control::Number(code)));
        let request = |title: &str, note: &str, field: &str, request: Option<&ProviderRequest>| {
            let inputs = described::inputs(&format!("{AT}.{field}"), REQUEST, &request);
            Section::new(title, note, inputs).only_with(format!("{AT}.{field}.url"))
        };
        let sections = vec![
            Section::new("Provider", "", account),
            Section::new("Recipients", "", recipients),
            Section::new("Codes", "", described::inputs(AT, CODES, provider)),
            request("Request that starts a verification", START, "start", Some(&provider.start)),
            request("Request for the approval", POLL, "poll", provider.poll.as_ref()),
            request("Request that checks a code", CHECK, "check", provider.check.as_ref()),
        ];
        if self.place.is_none() {
            return editor("New provider", format!("{PART}/new-provider"), sections);
        }
        let action = format!("{PART}/provider-{}", provider.name);
        let buttons = vec![(format!("{action}/remove"), "Remove this provider", true)];
        Editor { buttons, ..editor(format!("Provider {}", provider.name), action, sections) }
    }

    fn read(&self, reading: &mut Reading, _: &RealmConfig, next: &mut FactorSettings) {
        let fields = &mut reading.fields;
        let present = &self.provider;
        let mut request = |field: &str, present: Option<&ProviderRequest>| {
            described::read(fields, &format!("{AT}.{field}"), REQUEST, &present.cloned().unwrap_or_default())
        };
        let is_wanted = |request: &ProviderRequest| !request.url.is_empty();
        let provider = Provider {
            start: request("start", Some(&present.start)),
            poll: Some(request("poll", present.poll.as_ref())).filter(is_wanted),
            check: Some(request("check", present.check.as_ref())).filter(is_wanted),
            country_code: fields.optional_number(&format!("{AT}.{}", COUNTRY_CODE.field)),
            ..described::read(fields, AT, &[PROVIDER, RECIPIENTS, CODES].concat(), present)
        };
        if provider.has_too_many_digits() {
            fields.refuse(&format!("{AT}.digits"), "TeleSign takes at most 7 digits for a call");
        }
        let index = put(&mut next.providers, self.place, provider);
        reading.secret(format!("providers[{index}]"), AT, &PASSWORD);
    }
}
