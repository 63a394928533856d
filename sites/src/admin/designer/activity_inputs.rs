//! Builds and reads the inputs of an activity's settings. Most come from the settings' descriptions. The others need
//! the policy's questions, the realm's factors or the available languages.

use super::{methods, question_settings};
use crate::admin::form::fields::FormReader;
use crate::admin::form::inputs::EditInput;
use crate::admin::form::translations::TranslationLanguages;
use crate::admin::form::{custom_activity, setting_inputs, translations};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::qa::QaPolicy;
use passquorum_domain::policy::workflow::{AcceptAgreement, Activity};
use passquorum_sites_engine::activity;
use serde_json::{Map, Value};

/// The name and the fields of an activity, as the configuration writes them.
fn to_json_fields(activity: &Activity) -> (String, Map<String, Value>) {
    let Ok(Value::Object(document)) = serde_json::to_value(activity) else { return Default::default() };
    match document.into_iter().next() {
        Some((name, Value::Object(fields))) => (name, fields),
        _ => Default::default(),
    }
}

/// An activity's own settings as inputs whose names begin with `prefix`.
pub fn inputs(
    prefix: &str,
    activity: &Activity,
    qa: &QaPolicy,
    config: &RealmConfig,
    languages: &TranslationLanguages,
) -> Vec<EditInput> {
    match activity {
        Activity::AuthenticateWithQuestions(questions) => {
            question_settings::question_inputs(prefix, questions, qa)
        }
        Activity::AuthenticationMethods(settings) => methods::inputs(prefix, settings, qa, config),
        Activity::AuthenticateWithFactor(settings) => {
            vec![methods::factor_input(prefix, &settings.factor, config)]
        }
        Activity::Custom(activity) => custom_activity::inputs(prefix, activity, languages),
        Activity::AcceptAgreement(agreement) => {
            const TEXT_HINT: &str = "At most 20000 characters. An empty line starts a new paragraph. The realm fills in #USER_ACCOUNT_NAME#, #USER_DISPLAY_NAME#, #WORKFLOW_NAME# and #ORGANISATION_NAME#.";
            let label = "Text to accept";
            let mut inputs =
                vec![EditInput::text(format!("{prefix}.text"), label, TEXT_HINT, &agreement.text)];
            inputs.extend(languages.text_inputs(&format!("{prefix}.texts"), label, &agreement.texts));
            inputs
        }
        plain => setting_inputs::inputs(prefix, activity::settings(plain), &to_json_fields(plain).1),
    }
}

/// Reads [`inputs`] back into an activity of this kind.
pub fn read(fields: &mut FormReader, prefix: &str, blank: Activity) -> Activity {
    match blank {
        Activity::AuthenticateWithQuestions(_) => {
            Activity::AuthenticateWithQuestions(question_settings::read_questions(fields, prefix))
        }
        Activity::AuthenticationMethods(_) => Activity::AuthenticationMethods(methods::read(fields, prefix)),
        Activity::Custom(_) => Activity::Custom(Box::new(custom_activity::read(fields, prefix))),
        Activity::AcceptAgreement(_) => Activity::AcceptAgreement(AcceptAgreement {
            text: fields.text(&format!("{prefix}.text")).replace("\r\n", "\n"),
            texts: translations::read(fields, &format!("{prefix}.texts")),
        }),
        plain => {
            let (name, values) = to_json_fields(&plain);
            let build = |values| {
                serde_json::from_value(Value::Object(
                    [(name.clone(), Value::Object(values))].into_iter().collect(),
                ))
            };
            setting_inputs::read_with(fields, prefix, activity::settings(&plain), values, build)
                .unwrap_or(plain)
        }
    }
}
