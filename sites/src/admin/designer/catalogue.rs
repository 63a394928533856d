//! Builds and reads the inputs of an activity's settings. Most come from the settings' descriptions. The others need
//! the policy's questions, the realm's factors or the available languages.

use super::{methods, settings};
use crate::admin::form::fields::Fields;
use crate::admin::form::inputs::Input;
use crate::admin::form::translations::Languages;
use crate::admin::form::{custom, described, translations};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::qa::QaPolicy;
use passquorum_domain::policy::workflow::{AcceptAgreement, Activity};
use passquorum_sites_engine::activity;
use serde_json::{Map, Value};

/// The name and the fields of an activity, as the configuration writes them.
fn written(activity: &Activity) -> (String, Map<String, Value>) {
    let Ok(Value::Object(document)) = serde_json::to_value(activity) else { return Default::default() };
    match document.into_iter().next() {
        Some((name, Value::Object(fields))) => (name, fields),
        _ => Default::default(),
    }
}

/// An activity's own settings as inputs whose names begin with `at`.
pub(super) fn inputs(
    at: &str,
    activity: &Activity,
    qa: &QaPolicy,
    config: &RealmConfig,
    languages: &Languages,
) -> Vec<Input> {
    match activity {
        Activity::AuthenticateWithQuestions(questions) => settings::question_inputs(at, questions, qa),
        Activity::AuthenticationMethods(settings) => methods::inputs(at, settings, qa, config),
        Activity::AuthenticateWithFactor(settings) => {
            vec![methods::factor_input(at, &settings.factor, config)]
        }
        Activity::Custom(activity) => custom::inputs(at, activity, languages),
        Activity::AcceptAgreement(agreement) => {
            const HINT: &str = "At most 20000 characters. An empty line starts a new paragraph. The service fills in #USER_ACCOUNT_NAME#, #USER_DISPLAY_NAME#, #WORKFLOW_NAME# and #ORGANISATION_NAME#.";
            let label = "Text to accept";
            let mut inputs = vec![Input::text(format!("{at}.text"), label, HINT, &agreement.text)];
            inputs.extend(languages.paragraphs(&format!("{at}.texts"), label, &agreement.texts));
            inputs
        }
        plain => described::inputs(at, activity::settings(plain), &written(plain).1),
    }
}

/// Reads [`inputs`] back into an activity of this kind.
pub(super) fn read(fields: &mut Fields, at: &str, blank: Activity) -> Activity {
    match blank {
        Activity::AuthenticateWithQuestions(_) => {
            Activity::AuthenticateWithQuestions(settings::read_questions(fields, at))
        }
        Activity::AuthenticationMethods(_) => Activity::AuthenticationMethods(methods::read(fields, at)),
        Activity::Custom(_) => Activity::Custom(Box::new(custom::read(fields, at))),
        Activity::AcceptAgreement(_) => Activity::AcceptAgreement(AcceptAgreement {
            text: fields.text(&format!("{at}.text")).replace("\r\n", "\n"),
            texts: translations::read(fields, &format!("{at}.texts")),
        }),
        plain => {
            let (name, values) = written(&plain);
            let build = |values| {
                serde_json::from_value(Value::Object(
                    [(name.clone(), Value::Object(values))].into_iter().collect(),
                ))
            };
            described::read_as(fields, at, activity::settings(&plain), values, build).unwrap_or(plain)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::admin::form::fields::posted;
    use crate::admin::form::inputs::Section;
    use passquorum_domain::policy::qa::{Question, QuestionKind};
    use passquorum_domain::policy::workflow::{
        AskedQuestions, AuthenticationMethod, AuthenticationMethods, Captcha, CodeAddress, EditProfile,
        MailCodeAuthentication, NotificationEvent, PasswordAuthentication, QuestionAuthentication,
        QuestionSort, RegisterPrivateAddress, ResetPassword, SubscribeToNotifications, TooFew,
    };
    use passquorum_domain::types::ids::QuestionId;
    use passquorum_domain::types::time::Span;
    use uuid::Uuid;

    fn qa() -> QaPolicy {
        let question = |id| {
            let kind = QuestionKind::Mandatory;
            Question::new(QuestionId(Uuid::from_u128(id)), kind, format!("Question {id}?"))
        };
        QaPolicy {
            questions: vec![question(1), question(2), question(3)],
            optional_to_register: 0,
            user_defined_to_register: 0,
            min_question_length: 1,
            min_answer_length: 1,
            reject_same_answer: false,
            reject_answer_in_question: false,
            keep_mandatory_answers: false,
        }
    }

    #[test]
    fn settings_that_are_sent_back_untouched_are_the_same() {
        let id = |id| QuestionId(Uuid::from_u128(id));
        let asks = |ask, from: &[QuestionSort], too_few, name_wrong| {
            let from = from.iter().copied().collect();
            QuestionAuthentication { ask, from, too_few, name_wrong }
        };
        let mut activities: Vec<_> = activity::kinds().into();
        activities.extend([
            Activity::AuthenticateWithQuestions(asks(
                AskedQuestions::Random(7),
                &[QuestionSort::Own],
                TooFew::Refuse,
                false,
            )),
            Activity::AuthenticateWithQuestions(asks(
                AskedQuestions::These(vec![id(3), id(1)]),
                &[],
                TooFew::AskAll,
                true,
            )),
            Activity::AuthenticationMethods(AuthenticationMethods {
                offered: vec![
                    AuthenticationMethod::Password(PasswordAuthentication {}),
                    AuthenticationMethod::MailCode(MailCodeAuthentication {
                        digits: 9,
                        life: Span::minutes(2),
                        to: CodeAddress::PrivateOrDirectory,
                    }),
                    AuthenticationMethod::Questions(asks(
                        AskedQuestions::Random(1),
                        &[],
                        TooFew::AskAll,
                        true,
                    )),
                ],
                ..AuthenticationMethods::any_of(Vec::new())
            }),
            Activity::EditProfile(EditProfile { only_when_out_of_date: true, around: None }),
            Activity::RegisterPrivateAddress(RegisterPrivateAddress { required: true, around: None }),
            Activity::Captcha(Captcha { difficulty: 20, pause: Span(9_000) }),
            Activity::SubscribeToNotifications(SubscribeToNotifications::of([NotificationEvent::Helpdesk])),
            Activity::ResetPassword(ResetPassword {
                unlock: false,
                must_change: true,
                offline: false,
                around: None,
            }),
            Activity::AcceptAgreement(AcceptAgreement::new("One.\n\nTwo.")),
            Activity::AcceptAgreement(AcceptAgreement {
                texts: [("de".parse().unwrap(), "Eins.\n\nZwei.")].into(),
                ..AcceptAgreement::new("One.")
            }),
            Activity::Custom(Box::new(custom::tests::full())),
        ]);
        for activity in activities {
            let sections = [Section::new(
                "",
                "",
                inputs("a.0", &activity, &qa(), &RealmConfig::empty(), &Languages::default()),
            )];
            let mut fields = posted(&sections);
            let blank = activity::blank(activity::key(&activity)).unwrap();
            assert_eq!(read(&mut fields, "a.0", blank), activity);
            assert!(fields.take_problems().is_empty());
        }
    }
}
