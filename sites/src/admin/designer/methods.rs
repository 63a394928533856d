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
use passquorum_sites_engine::settings::Setting;
use passquorum_sites_engine::settings::factors::{QUESTIONS_FADE, REQUIREMENT_SETTINGS};

const QUESTIONS_OPTION: &str = "questions";
const PASSWORD_OPTION: &str = "password";
const EMAIL_CODE_OPTION: &str = "mail-code";

pub(super) fn factor_input(prefix: &str, factor: &Factor, config: &RealmConfig) -> EditInput {
    let options = checkboxes::factor_options(&config.general.factors, [factor]);
    let hint = "You can set up more on the Strong methods page.";
    EditInput::choice(format!("{prefix}.factor"), "Strong method", hint, &factor.to_string(), &options)
}

fn email_code_settings() -> &'static [Setting] {
    activity::settings(&Activity::AuthenticateWithMailCode(EmailCodeAuthentication::default()))
}

/// The end of the name of the input with a method's place.
fn method_key(method: &AuthenticationMethod) -> String {
    match method {
        AuthenticationMethod::Questions(_) => QUESTIONS_OPTION.to_owned(),
        AuthenticationMethod::Password(_) => PASSWORD_OPTION.to_owned(),
        AuthenticationMethod::MailCode(_) => EMAIL_CODE_OPTION.to_owned(),
        AuthenticationMethod::Factor(factor) => factor.to_string(),
    }
}

/// For each possible method a choice of its place.
fn order_inputs(prefix: &str, offered: &[AuthenticationMethod], config: &RealmConfig) -> Vec<EditInput> {
    let basic = [
        (QUESTIONS_OPTION, "Security questions"),
        (PASSWORD_OPTION, "The domain password"),
        (EMAIL_CODE_OPTION, "A code by email"),
    ];
    let mut methods = basic.map(|(key, label)| (key.to_owned(), label.to_owned())).to_vec();
    let factors = checkboxes::factor_options(
        &config.general.factors,
        offered.iter().filter_map(AuthenticationMethod::factor),
    );
    methods.extend(factors.into_iter().map(|(factor, label)| (factor.to_string(), label)));
    let numbers = (1..=methods.len().min(AuthenticationMethods::MAX_METHODS))
        .map(|n| (n.to_string(), format!("Method {n}")));
    let positions: Vec<_> =
        std::iter::once((String::new(), "Not offered".to_owned())).chain(numbers).collect();
    let input = |(name, label): &(String, String)| {
        let position = (1_usize..).zip(offered).find(|(_, method)| method_key(method) == *name);
        let position = position.map(|(number, _)| number.to_string()).unwrap_or_default();
        let hint = if name == QUESTIONS_OPTION {
            "Offer at least two. The first is selected when the page opens."
        } else {
            ""
        };
        EditInput::choice(format!("{prefix}.place.{name}"), label, hint, &position, &positions)
    };
    methods.iter().map(input).collect()
}

pub(super) fn inputs(
    prefix: &str,
    settings: &AuthenticationMethods,
    qa: &QaPolicy,
    config: &RealmConfig,
) -> Vec<EditInput> {
    let mut inputs = order_inputs(prefix, &settings.offered, config);
    inputs.extend(setting_inputs::inputs(&format!("{prefix}.needs"), REQUIREMENT_SETTINGS, &settings.needs));
    inputs.extend(privileged_inputs(prefix, settings.privileged.as_ref(), config));
    inputs.extend(setting_inputs::inputs(prefix, &[QUESTIONS_FADE], settings));
    let default = QuestionAuthentication::with_selection(QuestionSelection::All);
    inputs.extend(question_inputs(prefix, settings.question_settings().unwrap_or(&default), qa));
    let code = settings.offered.iter().find_map(|method| match method {
        AuthenticationMethod::MailCode(code) => Some(*code),
        _ => None,
    });
    inputs.extend(setting_inputs::inputs(prefix, email_code_settings(), &code.unwrap_or_default()));
    inputs
}

fn read_method(fields: &mut FormReader, prefix: &str, key: &str) -> Option<AuthenticationMethod> {
    Some(match key {
        QUESTIONS_OPTION => AuthenticationMethod::Questions(read_questions(fields, prefix)),
        PASSWORD_OPTION => AuthenticationMethod::Password(PasswordAuthentication {}),
        EMAIL_CODE_OPTION => {
            let default = EmailCodeAuthentication::default();
            AuthenticationMethod::MailCode(setting_inputs::read(
                fields,
                prefix,
                email_code_settings(),
                &default,
            ))
        }
        factor => AuthenticationMethod::Factor(factor.parse().ok()?),
    })
}

pub(super) fn read(fields: &mut FormReader, prefix: &str) -> AuthenticationMethods {
    let positions = fields.fields_with_prefix(&format!("{prefix}.place.")).into_iter();
    let mut positions: Vec<(usize, String)> =
        positions.filter_map(|(key, position)| Some((position.trim().parse().ok()?, key))).collect();
    positions.sort_by_key(|(position, _)| *position);
    AuthenticationMethods {
        offered: positions.iter().filter_map(|(_, key)| read_method(fields, prefix, key)).collect(),
        needs: read_requirement(fields, &format!("{prefix}.needs")),
        privileged: read_privileged(fields, prefix),
        questions_fade: fields.is_checked(&format!("{prefix}.{}", QUESTIONS_FADE.field)),
        questions_suffice: false,
        before_private_address: None,
    }
}
