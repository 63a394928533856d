//! The designer's form for the settings of an activity.

use super::fixtures::{custom_activity, posted};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::qa::{QaPolicy, QuestionKind, SecurityQuestion};
use passquorum_domain::policy::workflow::{
    AcceptAgreement, Activity, AuthenticationMethod, AuthenticationMethods, Captcha, CodeAddress,
    EditProfile, EmailCodeAuthentication, NotificationEvent, PasswordAuthentication, QuestionAuthentication,
    QuestionCategory, QuestionSelection, RegisterPrivateAddress, ResetPassword, SubscribeToNotifications,
    TooFewQuestions,
};
use passquorum_domain::types::ids::QuestionId;
use passquorum_domain::types::time::Span;
use passquorum_sites::admin::designer::activity_inputs::{inputs, read};
use passquorum_sites::admin::form::inputs::FormSection;
use passquorum_sites::admin::form::translations::TranslationLanguages;
use passquorum_sites_engine::activity;
use uuid::Uuid;

fn qa() -> QaPolicy {
    let question = |id| {
        let kind = QuestionKind::Mandatory;
        SecurityQuestion::new(QuestionId(Uuid::from_u128(id)), kind, format!("Question {id}?"))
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
    let asks = |selection, from: &[QuestionCategory], too_few, name_wrong| {
        let from = from.iter().copied().collect();
        QuestionAuthentication { selection, from, too_few, name_wrong }
    };
    let mut activities: Vec<_> = activity::kinds().into();
    activities.extend([
        Activity::AuthenticateWithQuestions(asks(
            QuestionSelection::Random(7),
            &[QuestionCategory::Own],
            TooFewQuestions::Refuse,
            false,
        )),
        Activity::AuthenticateWithQuestions(asks(
            QuestionSelection::These(vec![id(3), id(1)]),
            &[],
            TooFewQuestions::AskAll,
            true,
        )),
        Activity::AuthenticationMethods(AuthenticationMethods {
            offered: vec![
                AuthenticationMethod::Password(PasswordAuthentication {}),
                AuthenticationMethod::MailCode(EmailCodeAuthentication {
                    digits: 9,
                    life: Span::minutes(2),
                    to: CodeAddress::PrivateOrDirectory,
                }),
                AuthenticationMethod::Questions(asks(
                    QuestionSelection::Random(1),
                    &[],
                    TooFewQuestions::AskAll,
                    true,
                )),
            ],
            ..AuthenticationMethods::any_of(Vec::new())
        }),
        Activity::EditProfile(EditProfile { only_when_out_of_date: true, hooks: None }),
        Activity::RegisterPrivateAddress(RegisterPrivateAddress { required: true, hooks: None }),
        Activity::Captcha(Captcha { difficulty: 20, pause: Span(9_000) }),
        Activity::SubscribeToNotifications(SubscribeToNotifications::new([NotificationEvent::Helpdesk])),
        Activity::ResetPassword(ResetPassword {
            unlock: false,
            must_change: true,
            offline: false,
            hooks: None,
        }),
        Activity::AcceptAgreement(AcceptAgreement::new("One.\n\nTwo.")),
        Activity::AcceptAgreement(AcceptAgreement {
            texts: [("de".parse().unwrap(), "Eins.\n\nZwei.")].into(),
            ..AcceptAgreement::new("One.")
        }),
        Activity::Custom(Box::new(custom_activity())),
    ]);
    for activity in activities {
        let sections = [FormSection::new(
            "",
            "",
            inputs("a.0", &activity, &qa(), &RealmConfig::empty(), &TranslationLanguages::default()),
        )];
        let mut fields = posted(&sections);
        let blank = activity::from_key(activity::key(&activity)).unwrap();
        assert_eq!(read(&mut fields, "a.0", blank), activity);
        assert!(fields.take_problems().is_empty());
    }
}
