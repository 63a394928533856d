//! Builds and reads the inputs of *Authentication methods* and of *Authenticate with a factor*.

use super::question_settings::{question_inputs, read_questions};
use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::EditInput;
use crate::admin::form::requirement::{privileged_inputs, read_privileged, read_requirement};
use crate::admin::form::{checkboxes, setting_inputs};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::qa::QaPolicy;
use passquorum_domain::policy::workflow::{
    Activity, AuthenticationMethod, AuthenticationMethods, EmailCodeAuthentication, Factor,
    PasswordAuthentication, QuestionAuthentication, QuestionSelection,
};
use passquorum_sites_engine::activity;
use passquorum_sites_engine::configuration::settings::Setting;
use passquorum_sites_engine::configuration::settings::factors::{QUESTIONS_FADE, REQUIREMENT_SETTINGS};

const QUESTIONS_OPTION: &str = "questions";
const PASSWORD_OPTION: &str = "password";
const EMAIL_CODE_OPTION: &str = "mail-code";

pub(super) fn factor_input(at: &str, factor: &Factor, config: &RealmConfig) -> EditInput {
    let options = checkboxes::factors(&config.general.factors, [factor]);
    let hint = "You can set up more on the Factors page.";
    EditInput::choice(format!("{at}.factor"), "Factor", hint, &factor.to_string(), &options)
}

fn mail_code_settings() -> &'static [Setting] {
    activity::settings(&Activity::AuthenticateWithMailCode(EmailCodeAuthentication::default()))
}

/// The end of the name of the input with a method's place.
fn key(method: &AuthenticationMethod) -> String {
    match method {
        AuthenticationMethod::Questions(_) => QUESTIONS_OPTION.to_owned(),
        AuthenticationMethod::Password(_) => PASSWORD_OPTION.to_owned(),
        AuthenticationMethod::MailCode(_) => EMAIL_CODE_OPTION.to_owned(),
        AuthenticationMethod::Factor(factor) => factor.to_string(),
    }
}

/// For each possible method a choice of its place.
fn order_inputs(at: &str, offered: &[AuthenticationMethod], config: &RealmConfig) -> Vec<EditInput> {
    let basic = [
        (QUESTIONS_OPTION, "Security questions"),
        (PASSWORD_OPTION, "The domain password"),
        (EMAIL_CODE_OPTION, "A code by email"),
    ];
    let mut methods = basic.map(|(key, label)| (key.to_owned(), label.to_owned())).to_vec();
    let factors =
        checkboxes::factors(&config.general.factors, offered.iter().filter_map(AuthenticationMethod::factor));
    methods.extend(factors.into_iter().map(|(factor, label)| (factor.to_string(), label)));
    let numbers = (1..=methods.len().min(AuthenticationMethods::MAX_METHODS))
        .map(|n| (n.to_string(), format!("Place {n}")));
    let places: Vec<_> = std::iter::once((String::new(), "Not offered".to_owned())).chain(numbers).collect();
    let input = |(name, label): &(String, String)| {
        let place = (1_usize..).zip(offered).find(|(_, method)| key(method) == *name);
        let place = place.map(|(number, _)| number.to_string()).unwrap_or_default();
        let hint = if name == QUESTIONS_OPTION {
            "Offer at least two. The first is selected when the page opens."
        } else {
            ""
        };
        EditInput::choice(format!("{at}.place.{name}"), label, hint, &place, &places)
    };
    methods.iter().map(input).collect()
}

pub(super) fn inputs(
    at: &str,
    settings: &AuthenticationMethods,
    qa: &QaPolicy,
    config: &RealmConfig,
) -> Vec<EditInput> {
    let mut inputs = order_inputs(at, &settings.offered, config);
    inputs.extend(setting_inputs::inputs(&format!("{at}.needs"), REQUIREMENT_SETTINGS, &settings.needs));
    inputs.extend(privileged_inputs(at, settings.privileged.as_ref(), config));
    inputs.extend(setting_inputs::inputs(at, &[QUESTIONS_FADE], settings));
    let usual = QuestionAuthentication::asking(QuestionSelection::All);
    inputs.extend(question_inputs(at, settings.asked_questions().unwrap_or(&usual), qa));
    let code = settings.offered.iter().find_map(|method| match method {
        AuthenticationMethod::MailCode(code) => Some(*code),
        _ => None,
    });
    inputs.extend(setting_inputs::inputs(at, mail_code_settings(), &code.unwrap_or_default()));
    inputs
}

fn read_method(fields: &mut FormReader, at: &str, key: &str) -> Option<AuthenticationMethod> {
    Some(match key {
        QUESTIONS_OPTION => AuthenticationMethod::Questions(read_questions(fields, at)),
        PASSWORD_OPTION => AuthenticationMethod::Password(PasswordAuthentication {}),
        EMAIL_CODE_OPTION => {
            let usual = EmailCodeAuthentication::default();
            AuthenticationMethod::MailCode(setting_inputs::read(fields, at, mail_code_settings(), &usual))
        }
        factor => AuthenticationMethod::Factor(factor.parse().ok()?),
    })
}

pub(super) fn read(fields: &mut FormReader, at: &str) -> AuthenticationMethods {
    let places = fields.beginning(&format!("{at}.place.")).into_iter();
    let mut places: Vec<(usize, String)> =
        places.filter_map(|(key, place)| Some((place.trim().parse().ok()?, key))).collect();
    places.sort_by_key(|(place, _)| *place);
    AuthenticationMethods {
        offered: places.iter().filter_map(|(_, key)| read_method(fields, at, key)).collect(),
        needs: read_requirement(fields, &format!("{at}.needs")),
        privileged: read_privileged(fields, at),
        questions_fade: fields.is_checked(&format!("{at}.{}", QUESTIONS_FADE.field)),
        questions_suffice: false,
    }
}
