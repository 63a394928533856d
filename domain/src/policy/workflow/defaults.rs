//! The built-in workflows.

use super::*;

/// Built-in texts as stored and as shown. The stored ones must not change: programs read them, and a tree names files after them.
const WORDINGS: [(&str, &str); 11] = [
    ("Forgot My Password", "Forgot my password"),
    ("Unlock My Account", "Unlock my account"),
    ("Manage My Passwords", "Change my password"),
    ("Register", "Set up password recovery"),
    ("Manage My Profile", "Manage my profile"),
    ("I Have a Passcode", "I have a temporary access code"),
    ("I have a passcode", "I have a temporary access code"),
    (
        "Use the passcode that the helpdesk gave you, and choose new security questions.",
        "Use the temporary access code that the helpdesk gave you, and choose new security questions.",
    ),
    (
        "Use the passcode that the helpdesk gave you to get back into your account.",
        "Use the temporary access code that the helpdesk gave you to get back into your account.",
    ),
    ("My Notifications", "My notifications"),
    ("Choose what you are told of by mail.", "Choose your email notifications."),
];

impl Workflow {
    /// The current wording of a built-in name or description. Any other text stays as it is.
    pub fn current_wording(text: &str) -> &str {
        WORDINGS.iter().find(|(stored, _)| *stored == text).map_or(text, |&(_, shown)| shown)
    }

    /// The name in headings and lists of the Admin site.
    pub fn display_name(&self) -> &str {
        if self.kind == WorkflowKind::Custom { &self.name } else { Self::current_wording(&self.name) }
    }

    /// The default workflows, with ids from `new_id`.
    pub fn defaults(mut new_id: impl FnMut() -> WorkflowId) -> Vec<Self> {
        let password = || Activity::AuthenticateWithPassword(PasswordAuthentication {});
        let questions = || {
            Activity::AuthenticateWithQuestions(QuestionAuthentication::with_selection(
                QuestionSelection::All,
            ))
        };
        let edit = || Activity::EditProfile(EditProfile::default());
        let mut workflow = |kind, name: &str, description: &str, activities| Self {
            id: new_id(),
            kind,
            name: name.to_owned(),
            names: Translations::default(),
            description: description.to_owned(),
            descriptions: Translations::default(),
            enabled: kind != WorkflowKind::Notifications,
            hidden: false,
            notices: None,
            activities,
        };
        vec![
            workflow(
                WorkflowKind::ForgotPassword,
                "Forgot My Password",
                "Answer your security questions and choose a new password.",
                vec![
                    questions(),
                    Activity::ResetPassword(ResetPassword {
                        unlock: true,
                        must_change: false,
                        offline: false,
                        hooks: None,
                    }),
                ],
            ),
            workflow(
                WorkflowKind::UnlockAccount,
                "Unlock My Account",
                "Answer your security questions and unlock your account. Your password stays.",
                vec![questions(), Activity::UnlockAccount(UnlockAccount::default())],
            ),
            workflow(
                WorkflowKind::ManagePasswords,
                "Manage My Passwords",
                "Change a password that you still know.",
                vec![password(), Activity::ChangePassword(ChangePassword::default())],
            ),
            workflow(
                WorkflowKind::Register,
                "Register",
                "Choose security questions, so that you can help yourself later.",
                vec![password(), edit()],
            ),
            workflow(
                WorkflowKind::ManageProfile,
                "Manage My Profile",
                "Change your security questions and answers.",
                vec![password(), edit()],
            ),
            workflow(
                WorkflowKind::UsePasscode,
                "I Have a Passcode",
                "Use the passcode that the helpdesk gave you, and choose new security questions.",
                vec![Activity::AuthenticateWithPasscode(PasscodeAuthentication {}), edit()],
            ),
            workflow(
                WorkflowKind::Notifications,
                "My Notifications",
                "Choose what you are told of by mail.",
                vec![
                    password(),
                    Activity::SubscribeToNotifications(SubscribeToNotifications::with_defaults()),
                ],
            ),
        ]
    }

    /// Replaces a built-in description that names security questions. An administrator's own stays.
    pub(crate) fn use_neutral_description(&mut self) {
        let neutral = match self.kind {
            WorkflowKind::ForgotPassword => "Verify your identity and choose a new password.",
            WorkflowKind::UnlockAccount => {
                "Verify your identity and unlock your account. Your password won't change."
            }
            WorkflowKind::Register => {
                "Set up how you verify your identity, so that you can help yourself later."
            }
            WorkflowKind::ManageProfile => "Change how you verify your identity.",
            WorkflowKind::UsePasscode => {
                "Use the passcode that the helpdesk gave you to get back into your account."
            }
            WorkflowKind::ManagePasswords | WorkflowKind::Custom | WorkflowKind::Notifications => return,
        };
        if Self::defaults(|| self.id).iter().any(|built_in| built_in.description == self.description) {
            neutral.clone_into(&mut self.description);
        }
    }
}
