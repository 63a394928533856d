//! The content of a step's page, and the possible results of submitting it.

use super::progress::Ending;
use super::{Values, Within};
use crate::failure::Failure;
use crate::failure::problems::Problems;
use crate::locale::Message;
use crate::visitor::step_form::StepForm;
use passquorum_domain::policy::password_rules::PasswordRule;
use passquorum_domain::policy::qa::Question;
use passquorum_domain::policy::workflow::{AuthenticationMethod, FormControl, NotificationEvent, Strength};
use serde::{Deserialize, Serialize};

/// The content of a step's page, as the activities create it. Nodes of the previous release draw their pages from it, so its
/// serialized form must not change. From feature level 7 on, other nodes get the page as a [`StepForm`].
#[derive(Debug, Serialize, Deserialize)]
pub enum StepView {
    /// Answers to these questions.
    Questions { texts: Vec<String> },
    /// The current password.
    Password,
    /// Security questions to register.
    Profile {
        slots: Vec<ProfileSlot>,
        /// The minimum length of an answer.
        min_answer: u32,
        /// The minimum length of a question that the user writes.
        min_question: u32,
    },
    /// A new password.
    NewPassword {
        /// Whether the page also asks for the current password.
        ask_current: bool,
        rules: Vec<PasswordRule>,
        /// Names that it must not contain, if the page may show them.
        names: Vec<String>,
    },
    /// A confirmation to unlock the account.
    Unlock,
    /// A confirmation to enable the account.
    Enable,
    /// A passcode of the helpdesk.
    Passcode,
    /// A text to accept.
    Agreement { paragraphs: Vec<String> },
    /// A computation for the browser, or a sum for the visitor.
    Captcha {
        /// The input of the computation.
        challenge: String,
        /// The number of leading zero bits that the result must have.
        bits: u8,
        /// The two numbers to add.
        terms: (u8, u8),
        /// The minimum time for an answer, in seconds.
        pause: u32,
    },
    /// A choice of methods to prove who the user is.
    Methods {
        /// The methods in order. The first is preselected.
        offered: Vec<AuthenticationMethod>,
    },
    /// The page of the chosen method. The user may choose another one.
    Chosen(Box<Self>),
    /// A code that is sent by mail.
    MailCode {
        /// The masked address, or a description of it.
        to: Message,
        /// Whether the code was sent.
        sent: bool,
        /// The number of digits.
        digits: u8,
        /// How long it is valid, in minutes.
        minutes: u64,
    },
    /// The user's choice of mail notifications.
    Notifications {
        /// The kinds that the user may turn off, and whether each is on.
        offered: Vec<(NotificationEvent, bool)>,
        /// The kinds that every user gets.
        always: Vec<NotificationEvent>,
    },
    /// A form that an administrator defined.
    Custom {
        title: String,
        /// The administrator's instructions and the texts of the script.
        paragraphs: Vec<String>,
        fields: Vec<CustomField>,
    },
    /// The texts of a script around an activity, and the page of the activity.
    Said(Vec<String>, Box<Self>),
    /// The labels of an administrator's form in the page's language, one list of options for each field, and the form itself. A list
    /// is empty if the labels equal the submitted values.
    Called(Vec<Vec<String>>, Box<Self>),
    /// A private mail address, and then the code that was sent to it.
    PrivateAddress {
        /// The present address, masked.
        present: Option<String>,
        /// The typed address.
        typed: String,
        /// Whether a code was sent to the typed address.
        sent: bool,
        /// Whether the user may have none.
        optional: bool,
        /// The number of digits of a code.
        digits: u8,
        /// How long a code is valid, in minutes.
        minutes: u64,
    },
    /// A page that is in words already. Known from feature level 7 on.
    Drawn(StepForm),
}

#[derive(Debug, Serialize, Deserialize)]
pub struct CustomField {
    /// The name under which the form sends it.
    pub name: String,
    pub control: FormControl,
    /// The value that the user entered before.
    pub entered: String,
}

/// One question and answer of the registration form.
#[derive(Debug, Serialize, Deserialize)]
pub struct ProfileSlot {
    pub kind: SlotKind,
    /// The question that the user chose or wrote before: an id or a text.
    pub chosen: String,
    /// Whether the helpdesk may see the answer.
    #[serde(default)]
    pub is_kept: bool,
}

/// Where a slot's question comes from.
#[derive(Debug, Serialize, Deserialize)]
pub enum SlotKind {
    /// The policy prescribes it.
    Mandatory(Question),
    /// The user chooses one of these.
    Optional(Vec<Question>),
    /// The user writes it.
    Own,
}

/// The result of submitting a step.
pub struct StepResult {
    pub next: Next,
    /// Whether the run's ticket may have been used, so that the run needs a new one.
    pub ticket_used: bool,
    /// The strength of the method that the user has shown in this step.
    pub strength: Strength,
}

/// Where a run goes after a step.
pub enum Next {
    /// To the next activity.
    Advance(StepCompletion),
    /// To another page of the same activity.
    Stay(Within),
    /// To the same page, with the errors in the input.
    Retry(Problems),
    /// To an error page.
    Fail(Failure),
    /// To its last page, early.
    End(Ending),
}

/// How an activity was completed.
pub enum StepCompletion {
    /// The user has proved who they are, or agreed.
    Passed,
    Changed,
    /// There was nothing to change.
    Unchanged,
    /// A script or command let the user continue. The run stores these values from now on.
    Scripted(Values),
}

impl StepResult {
    fn new(next: Next) -> Self {
        Self { next, ticket_used: false, strength: Strength::Basic }
    }

    pub fn passed() -> Self {
        Self::new(Next::Advance(StepCompletion::Passed))
    }

    pub fn stay(state: Within) -> Self {
        Self::new(Next::Stay(state))
    }

    pub fn retry(problems: Problems) -> Self {
        Self::new(Next::Retry(problems))
    }

    /// Ends the run, because the change may or may not have been made.
    pub fn unknown() -> Self {
        Self::new(Next::End(Ending::Unknown))
    }

    /// The result of a step that may have used the run's ticket.
    pub fn after_ticket(next: Next) -> Self {
        Self { ticket_used: true, ..Self::new(next) }
    }

    pub fn changed() -> Self {
        Self::after_ticket(Next::Advance(StepCompletion::Changed))
    }

    pub fn scripted(values: Values) -> Self {
        Self::after_ticket(Next::Advance(StepCompletion::Scripted(values)))
    }

    pub fn failed(failure: Failure) -> Self {
        Self::after_ticket(Next::Fail(failure))
    }

    pub fn is_passed(&self) -> bool {
        matches!(self.next, Next::Advance(StepCompletion::Passed))
    }
}
