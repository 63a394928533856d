//! Valid workflows and their activities.

use super::{text, translations, uuid};
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::workflow::*;
use passquorum_domain::types::ids::{QuestionId, WorkflowId};
use passquorum_domain::types::language::Language;
use passquorum_domain::types::time::Span;
use passquorum_domain::types::translations::Translations;
use proptest::collection::{btree_set, vec};
use proptest::prelude::*;
use std::collections::BTreeSet;

pub(super) fn workflow() -> impl Strategy<Value = Workflow> {
    let selection = prop_oneof![
        Just(QuestionSelection::All),
        (1_u32..9).prop_map(QuestionSelection::Random),
        vec(uuid().prop_map(QuestionId), 1..4).prop_map(QuestionSelection::These),
    ];
    let category = prop::sample::select(vec![
        QuestionCategory::Mandatory,
        QuestionCategory::Optional,
        QuestionCategory::Own,
    ]);
    let too_few = prop_oneof![Just(TooFewQuestions::AskAll), Just(TooFewQuestions::Refuse)];
    let questions = (selection, btree_set(category, 0..3), too_few, any::<bool>()).prop_map(
        |(selection, from, too_few, name_wrong)| QuestionAuthentication {
            selection,
            from,
            too_few,
            name_wrong,
        },
    );
    let reset = (any::<bool>(), any::<bool>()).prop_map(|(unlock, must_change)| {
        Activity::ResetPassword(ResetPassword { unlock, must_change, offline: false, hooks: None })
    });
    let action = prop_oneof![
        reset,
        any::<bool>().prop_map(|only_when_out_of_date| {
            Activity::EditProfile(EditProfile { only_when_out_of_date, hooks: None })
        }),
        Just(Activity::SubscribeToNotifications(SubscribeToNotifications::with_defaults())),
        Just(Activity::ChangePassword(ChangePassword::default())),
        Just(Activity::UnlockAccount(UnlockAccount::default())),
        Just(Activity::EnableAccount(EnableAccount::default())),
    ];
    // While a code goes by email the realm needs a server for that, which this one may not have.
    let to = [CodeAddress::Directory, CodeAddress::Private, CodeAddress::PrivateOrDirectory];
    let to = prop::sample::select(to.to_vec());
    let email_code = (6_u8..=10, 1_u64..=30, to).prop_map(|(digits, minutes, to)| {
        AuthenticationMethod::MailCode(EmailCodeAuthentication { digits, life: Span::minutes(minutes), to })
    });
    let address = any::<bool>().prop_map(|required| {
        Activity::RegisterPrivateAddress(RegisterPrivateAddress { required, hooks: None })
    });
    let captcha = (8_u8..=22, 0_u64..=60_000)
        .prop_map(|(difficulty, pause)| Activity::Captcha(Captcha { difficulty, pause: Span(pause) }));
    let flags = (any::<bool>(), any::<bool>(), any::<Option<(bool, bool)>>());
    let agreement = (text(), translations()).prop_map(|(text, texts)| AcceptAgreement { text, texts });
    let labels = (text(), translations(), "\\PC{0,30}", translations());
    let action = (action, proptest::option::of(activity_hooks())).prop_map(|(mut action, hooks)| {
        *action.hooks_mut().unwrap() = hooks.map(Box::new);
        action
    });
    (uuid(), labels, flags, questions, agreement, action, (email_code, address, captcha, custom_activity()))
        .prop_map(
            |(
                id,
                (name, names, description, descriptions),
                (enabled, hidden, notices),
                questions,
                agreement,
                action,
                (email_code, address, captcha, activity),
            )| Workflow {
                id: WorkflowId(id),
                kind: WorkflowKind::Custom,
                name,
                names,
                description,
                descriptions,
                enabled,
                hidden,
                notices: notices.map(|(user, administrators)| NoticeRecipients { user, administrators }),
                activities: [
                    captcha,
                    Activity::AuthenticationMethods(AuthenticationMethods::any_of(
                        std::iter::once(AuthenticationMethod::Questions(questions.clone()))
                            .chain([AuthenticationMethod::Password(PasswordAuthentication {})])
                            .chain((!enabled).then_some(email_code))
                            .collect(),
                    )),
                    Activity::AuthenticateWithPassword(PasswordAuthentication {}),
                    Activity::AcceptAgreement(agreement),
                    Activity::AuthenticateWithPasscode(PasscodeAuthentication {}),
                    Activity::AuthenticateWithQuestions(questions),
                    Activity::RestartOnError(RestartOnError {}),
                    Activity::Custom(Box::new(activity)),
                    action,
                ]
                .into_iter()
                .chain((!enabled).then_some(address))
                .collect(),
            },
        )
}

fn attribute_set() -> impl Strategy<Value = BTreeSet<UserAttribute>> {
    let names = btree_set(prop::sample::select(UserAttribute::LDAP_NAMES.to_vec()), 0..4);
    names.prop_map(|names| names.into_iter().map(|name| name.parse().unwrap()).collect())
}

fn activity_hooks() -> impl Strategy<Value = ActivityHooks> {
    (attribute_set(), any::<bool>()).prop_map(|(reads, has_command)| ActivityHooks {
        script: "fn post_load(run) {\n    refuse('No');\n}\n".to_owned(),
        reads,
        command: has_command.then(|| "ask".parse().unwrap()),
    })
}

pub(super) fn custom_activity() -> impl Strategy<Value = CustomActivity> {
    let bounds = (1_u16..=9, 9_u16..=256).prop_map(|(min, max)| TextBounds { min_len: min, max_len: max });
    let kind = prop_oneof![
        Just(ControlKind::Label),
        Just(ControlKind::Checkbox),
        bounds.clone().prop_map(ControlKind::Text),
        bounds.prop_map(ControlKind::Secret),
        Just(ControlKind::Choice(vec!["One".into(), "[Two]".into()])),
    ];
    let script =
        prop_oneof![Just(String::new()), Just("fn post_load(run) {\n    refuse('No');\n}\n".to_owned())];
    let controls = vec((text(), translations(), any::<bool>(), kind, any::<bool>()), 0..4);
    ((text(), translations()), (text(), translations()), controls, attribute_set(), script).prop_map(
        |((name, names), (instruction, instructions), controls, reads, script)| {
            let control = |(number, (label, labels, required, kind, in_german))| {
                let german_options =
                    Translations([(Language::german(), vec!["Eins".into(), "[Zwei]".into()])].into());
                let options = if in_german && matches!(kind, ControlKind::Choice(_)) {
                    german_options
                } else {
                    Translations::default()
                };
                let id = format!("field_{number}").parse().unwrap();
                FormControl { id, label, labels, required, kind, options }
            };
            CustomActivity {
                name,
                names,
                instruction,
                instructions,
                controls: (0..).zip(controls).map(control).collect(),
                reads,
                script,
                command: Some("run".parse().unwrap()),
            }
        },
    )
}
