//! Every kind of activity, with the lenient settings that it has when an administrator adds it to a workflow.

use passquorum_domain::policy::workflow::{
    AcceptAgreement, Activity, AuthenticationMethod, AuthenticationMethods, Captcha, ChangePassword,
    EditProfile, EmailCodeAuthentication, EnableAccount, Factor, FactorAuthentication,
    PasscodeAuthentication, PasswordAuthentication, PolicyMethodsAuthentication, QuestionAuthentication,
    QuestionSelection, RegisterMethods, RegisterPolicyMethods, RegisterPrivateAddress, ResetPassword,
    RestartOnError, SubscribeToNotifications, UnlockAccount,
};

/// In the order in which the designer lists them.
pub fn kinds() -> [Activity; 20] {
    let all_questions = || QuestionAuthentication::with_selection(QuestionSelection::All);
    [
        Activity::AuthenticateWithPolicyMethods(PolicyMethodsAuthentication {}),
        Activity::AuthenticateWithQuestions(all_questions()),
        Activity::AuthenticateWithPassword(PasswordAuthentication {}),
        Activity::AuthenticateWithMailCode(EmailCodeAuthentication::default()),
        Activity::AuthenticateWithFactor(FactorAuthentication { factor: Factor::App }),
        Activity::AuthenticationMethods(AuthenticationMethods::any_of(vec![
            AuthenticationMethod::Questions(all_questions()),
            AuthenticationMethod::MailCode(EmailCodeAuthentication::default()),
        ])),
        Activity::AuthenticateWithPasscode(PasscodeAuthentication {}),
        Activity::ResetPassword(ResetPassword {
            unlock: true,
            must_change: false,
            offline: false,
            hooks: None,
        }),
        Activity::ChangePassword(ChangePassword::default()),
        Activity::UnlockAccount(UnlockAccount::default()),
        Activity::EnableAccount(EnableAccount::default()),
        Activity::RegisterPolicyMethods(RegisterPolicyMethods {}),
        Activity::RegisterMethods(RegisterMethods::with_defaults()),
        Activity::EditProfile(EditProfile::default()),
        Activity::RegisterPrivateAddress(RegisterPrivateAddress::default()),
        Activity::SubscribeToNotifications(SubscribeToNotifications::with_defaults()),
        Activity::Captcha(Captcha::default()),
        Activity::AcceptAgreement(AcceptAgreement::new(String::new())),
        Activity::RestartOnError(RestartOnError {}),
        Activity::Custom(Box::default()),
    ]
}

/// A new activity of the kind that has this key in the designer's forms.
pub fn from_key(key: &str) -> Option<Activity> {
    kinds().into_iter().find(|activity| super::key(activity) == key)
}
