//! The kinds of email, the parameters of each, and how a text with parameters becomes an email.
//!
//! Invariants: a value is inserted once and literally, so one that looks like a parameter is not expanded. No value
//! has a line break. In HTML everything that is not our own markup is escaped.

use crate::types::error_code::ErrorCode;
use crate::types::time::Timestamp;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

macro_rules! named {
    ($(#[$doc:meta])* $name:ident { $($(#[$of:meta])* $variant:ident = $text:literal,)* }) => {
        $(#[$doc])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
        pub enum $name {
            $($(#[$of])* #[serde(rename = $text)] $variant,)*
        }

        impl $name {
            /// All of them.
            pub const ALL: &'static [Self] = &[$(Self::$variant),*];

            /// The name in configurations and texts.
            #[must_use]
            pub fn name(self) -> &'static str {
                match self { $(Self::$variant => $text),* }
            }
        }
    };
}

named! {
    /// One of the emails that the realm sends.
    EmailTemplate {
        /// To a user whose password was reset.
        PasswordReset = "password-reset",
        /// Password changed (to the user).
        PasswordChanged = "password-changed",
        /// Account unlocked (to the user).
        AccountUnlocked = "account-unlocked",
        /// Registration completed (to the user).
        Registered = "registered",
        /// Security questions changed (to the user).
        ProfileChanged = "profile-changed",
        /// To a user for whom a custom task was completed.
        TaskDone = "task-done",
        /// Task failed (to the user).
        TaskFailed = "task-failed",
        /// To a user whose lock the helpdesk removed.
        LockLifted = "lock-lifted",
        /// Password reset by the helpdesk (to the user).
        HelpdeskReset = "helpdesk-reset",
        /// Account unlocked by the helpdesk (to the user).
        HelpdeskUnlocked = "helpdesk-unlocked",
        /// Account enabled by the helpdesk (to the user).
        HelpdeskEnabled = "helpdesk-enabled",
        /// To a user whom the helpdesk requires to change the password.
        MustChangePassword = "must-change-password",
        /// To a user whom the helpdesk requires to choose new security questions.
        MustUpdateProfile = "must-update-profile",
        /// To a user whom the helpdesk gave a passcode.
        PasscodeAssigned = "passcode-assigned",
        /// Verification code (to the user).
        OneTimeCode = "one-time-code",
        /// To administrators: a user's task was done.
        AdministratorDone = "administrator-done",
        /// Task failed (to administrators).
        AdministratorFailed = "administrator-failed",
        /// To the administrator who tests the mail servers.
        Test = "test",
        /// To a user who is invited to register.
        RegistrationInvitation = "registration-invitation",
        /// Reminder to register (to the user).
        RegistrationReminder = "registration-reminder",
        /// To a user whose security questions no longer satisfy the policy.
        UpdateInvitation = "update-invitation",
        /// To a user who has still not changed them.
        UpdateReminder = "update-reminder",
        /// Password expires soon (to the user).
        PasswordExpiry = "password-expiry",
        /// To an address that a user wants to register.
        AddressCode = "address-code",
        /// To a user whose private email address was registered, changed or removed.
        PrivateAddressChanged = "private-address-changed",
        /// To a user for whom a credential was registered.
        MethodAdded = "method-added",
        /// To a user one of whose credentials was removed.
        MethodRemoved = "method-removed",
        /// First password link (to a new employee).
        FirstPassword = "first-password",
        /// To a user whose passcode is not shown to the operator.
        PasscodeDelivery = "passcode-delivery",
        /// To administrators: a user has reported "This was not me".
        AdministratorObjection = "administrator-objection",
        /// To the manager of the user whom it names.
        ApprovalRequest = "approval-request",
    }
}

named! {
    /// What is put into a text.
    EmailParameter {
        /// The user's display name.
        UserName = "user_name",
        /// The user's account.
        Account = "account",
        /// The name of the task.
        Task = "task",
        /// When it was, on the realm's clock.
        Time = "time",
        /// The organisation.
        Organisation = "organisation",
        /// The address of the site.
        Site = "site",
        /// Why it failed.
        Reason = "reason",
        /// The code.
        Code = "code",
        /// When the password or the link expires, on the realm's clock.
        Expires = "expires",
        /// The kind of a credential.
        Method = "method",
        /// The link for a first password.
        Link = "link",
        /// When the link begins to work, on the realm's clock.
        ValidFrom = "valid_from",
        /// The link "This was not me". No text that administrators edit may have it.
        ObjectionLink = "objection_link",
        /// Present if an objection only alerts. It selects another text.
        OnlyAlerted = "only_alerted",
        /// Present if an unlock clears an objection. It selects another text.
        ObjectionCleared = "objection_cleared",
        /// Present if an unlock has found no lock. It selects another text.
        NotLocked = "not_locked",
        /// Present if an invited user can register only with a passcode. It selects another text.
        NeedsPasscode = "needs_passcode",
        /// Present if an invited user has a method already. It selects another text.
        HasMethod = "has_method",
        /// Present if an invited user's password registers only inside. It adds a paragraph.
        InsideOnly = "inside_only",
        /// Until when an invited user's password registers. It adds a paragraph.
        Deadline = "deadline",
        /// Present if the realm has voided an invited user's recovery codes. It selects another text.
        CodesVoided = "codes_voided",
        /// The name of the manager or deputy who got a passcode for the user. It selects another text.
        Voucher = "voucher",
        /// The contact that personnel has recorded; nothing after its removal, and for the former one. It selects another text.
        Contact = "contact",
    }
}

impl EmailTemplate {
    /// The parameters that its text may have.
    #[must_use]
    pub fn parameters(self) -> &'static [EmailParameter] {
        use EmailParameter::{
            Account, Code, Expires, Method, Organisation, Reason, Site, Task, Time, UserName,
        };
        match self {
            Self::PasswordReset
            | Self::PasswordChanged
            | Self::AccountUnlocked
            | Self::Registered
            | Self::ProfileChanged
            | Self::TaskDone
            | Self::LockLifted
            | Self::HelpdeskReset
            | Self::HelpdeskUnlocked
            | Self::HelpdeskEnabled
            | Self::MustChangePassword
            | Self::MustUpdateProfile
            | Self::PasscodeAssigned
            | Self::PrivateAddressChanged
            | Self::AdministratorDone => &[UserName, Account, Task, Time, Organisation, Site],
            Self::TaskFailed | Self::AdministratorFailed => {
                &[UserName, Account, Task, Time, Organisation, Site, Reason]
            }
            Self::PasscodeDelivery => {
                &[UserName, Account, Time, Organisation, Site, Code, EmailParameter::ValidFrom, Expires]
            }
            Self::OneTimeCode => &[UserName, Account, Task, Time, Organisation, Site, Code],
            // The address may belong to anybody by mistake, so this email names no user.
            Self::AddressCode => &[Task, Time, Organisation, Site, Code],
            Self::AdministratorObjection => &[Account, UserName, Time, Organisation, Site],
            Self::Test => &[Time, Organisation, Site],
            Self::RegistrationInvitation
            | Self::RegistrationReminder
            | Self::UpdateInvitation
            | Self::UpdateReminder => &[UserName, Account, Organisation, Site],
            Self::ApprovalRequest => &[UserName, Account, Organisation, EmailParameter::Link, Expires],
            Self::PasswordExpiry => &[UserName, Account, Organisation, Site, Expires],
            Self::MethodAdded | Self::MethodRemoved => &[UserName, Account, Time, Organisation, Site, Method],
            Self::FirstPassword => {
                &[UserName, Account, Organisation, EmailParameter::Link, EmailParameter::ValidFrom, Expires]
            }
        }
    }

    /// Whether it reports a new password, an unlock, a passcode or a changed method to the user.
    #[must_use]
    pub fn allows_objection(self) -> bool {
        matches!(
            self,
            Self::PasswordReset
                | Self::PasswordChanged
                | Self::AccountUnlocked
                | Self::HelpdeskReset
                | Self::PasscodeAssigned
                | Self::PasscodeDelivery
                | Self::Registered
                | Self::ProfileChanged
                | Self::PrivateAddressChanged
                | Self::MethodAdded
                | Self::MethodRemoved
                | Self::TaskDone
        )
    }
}

/// The values for a text. A missing one is empty.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct EmailParameters(BTreeMap<EmailParameter, String>, Vec<(EmailParameter, Timestamp)>);

/// The most characters of a value.
const MAX_VALUE_LEN: usize = 200;

impl EmailParameters {
    /// Adds a value. It becomes one line without control characters, and is cut if it is very long.
    #[must_use]
    pub fn with(mut self, parameter: EmailParameter, value: &str) -> Self {
        let is_link = matches!(parameter, EmailParameter::Link | EmailParameter::ObjectionLink);
        let max = if is_link { usize::MAX } else { MAX_VALUE_LEN };
        let plain = value.chars().take(max).map(|c| if is_control_or_break(c) { ' ' } else { c });
        self.0.insert(parameter, plain.collect());
        self
    }

    /// Adds an instant. It has no value before [`Self::with_formatted_times`], since it is written in the language of the email.
    #[must_use]
    pub fn with_time(mut self, parameter: EmailParameter, at: Timestamp) -> Self {
        self.1.push((parameter, at));
        self
    }

    #[must_use]
    pub fn with_formatted_times(&self, format_time: impl Fn(Timestamp) -> String) -> Self {
        self.1.iter().fold(self.clone(), |values, (parameter, at)| values.with(*parameter, &format_time(*at)))
    }

    #[must_use]
    pub fn get(&self, parameter: EmailParameter) -> Option<&str> {
        self.0.get(&parameter).map(String::as_str)
    }

    #[must_use]
    pub fn contains(&self, parameter: EmailParameter) -> bool {
        self.0.contains_key(&parameter) || self.1.iter().any(|(other, _)| *other == parameter)
    }

    /// Whether the reason is that the task may or may not have taken effect.
    #[must_use]
    pub fn is_outcome_unknown(&self) -> bool {
        self.get(EmailParameter::Reason) == Some(ErrorCode::UnknownOutcome.as_str())
    }

    /// An example value for each parameter, for previews.
    #[must_use]
    pub fn examples(organisation: &str, site: &str) -> Self {
        Self::default()
            .with(EmailParameter::UserName, "Alice Example")
            .with(EmailParameter::Account, "alice")
            .with(EmailParameter::Task, "Forgot my password")
            .with_time(EmailParameter::Time, Timestamp(1_795_647_600_000))
            .with(EmailParameter::Organisation, organisation)
            .with(EmailParameter::Site, site)
            .with(EmailParameter::Reason, "PQ-DIRECTORY-REFUSED")
            .with(EmailParameter::Code, "123456")
            .with_time(EmailParameter::Expires, Timestamp(1_796_202_000_000))
            .with(EmailParameter::Method, "Authenticator app")
            .with(EmailParameter::Link, &format!("{site}/self-service/first-password?code=example"))
            .with_time(EmailParameter::ValidFrom, Timestamp(1_795_996_800_000))
    }
}

fn is_control_or_break(c: char) -> bool {
    c.is_control() || matches!(c, '\u{2028}' | '\u{2029}')
}

/// What is wrong with a text.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum EmailTemplateError {
    /// A parameter that is unknown, or not available in this email.
    #[error("there is no {{{found}}} in this email; it has {known}")]
    Unknown {
        /// The parameter in the text.
        found: String,
        /// The parameters that this email allows.
        known: String,
    },
    /// An unmatched brace.
    #[error("a brace has no other half; parameters stand in braces, such as {{time}}")]
    LoneBrace,
}

/// Checks that a text has only parameters that its email knows.
///
/// # Errors
/// The first thing that is wrong.
pub fn check_template(template: EmailTemplate, text: &str) -> Result<(), EmailTemplateError> {
    for_each_part(text, |part| match part {
        TemplatePart::Parameter(name) if !template.parameters().iter().any(|known| known.name() == name) => {
            let known: Vec<_> =
                template.parameters().iter().map(|known| format!("{{{}}}", known.name())).collect();
            Err(EmailTemplateError::Unknown {
                found: name.chars().take(40).collect(),
                known: known.join(", "),
            })
        }
        TemplatePart::Text(text) if text.contains(['{', '}']) => Err(EmailTemplateError::LoneBrace),
        TemplatePart::Parameter(_) | TemplatePart::Text(_) => Ok(()),
    })
}

enum TemplatePart<'a> {
    Text(&'a str),
    Parameter(&'a str),
}

fn for_each_part<'a, E>(
    text: &'a str,
    mut visit: impl FnMut(TemplatePart<'a>) -> Result<(), E>,
) -> Result<(), E> {
    let mut rest = text;
    while let Some((before, inner)) = rest.split_once('{') {
        let Some((name, after)) = inner.split_once('}') else { break };
        visit(TemplatePart::Text(before))?;
        visit(TemplatePart::Parameter(name))?;
        rest = after;
    }
    visit(TemplatePart::Text(rest))
}

/// Replaces the parameters in a text with their values.
pub(super) fn fill_template(text: &str, values: &EmailParameters) -> String {
    let mut out = String::with_capacity(text.len());
    let result = for_each_part::<std::convert::Infallible>(text, |part| {
        match part {
            TemplatePart::Text(text) => out.push_str(text),
            TemplatePart::Parameter(name) => {
                let value = values.0.iter().find(|(parameter, _)| parameter.name() == name);
                out.push_str(value.map_or("", |(_, value)| value));
            }
        }
        Ok(())
    });
    match result {
        Ok(()) => out,
    }
}

/// A text as one line.
pub(super) fn to_single_line(text: &str) -> String {
    text.chars().map(|c| if is_control_or_break(c) { ' ' } else { c }).collect()
}

/// The colour of the button, unless the branding has its own.
pub const DEFAULT_BUTTON_COLOUR: &str = "#0f5c63";

/// The URL of the button: "This was not me", or else the first of the realm's URLs that is a paragraph of its own.
fn button_url<'a>(text: &'a str, values: &EmailParameters) -> Option<&'a str> {
    let is_value = |line: &str, parameter: EmailParameter| {
        line.starts_with("https://") && values.get(parameter) == Some(line)
    };
    // Beside a passcode, a button that cancels it would mislead.
    if values.0.get(&EmailParameter::Code).is_some_and(|code| text.contains(code.as_str())) {
        return None;
    }
    text.lines().find(|line| is_value(line, EmailParameter::ObjectionLink)).or_else(|| {
        text.split("\n\n")
            .map(str::trim)
            .find(|line| is_value(line, EmailParameter::Link) || is_value(line, EmailParameter::Site))
    })
}

/// Outlook ignores the padding of a link, so the button is a table cell.
fn button_html(url: &str, label: &str) -> String {
    format!(
        "<table role=\"presentation\"><tr><td bgcolor=\"{DEFAULT_BUTTON_COLOUR}\" \
         style=\"border-radius:6px;mso-padding-alt:12px 24px\"><a href=\"{}\" \
         style=\"display:block;padding:12px 24px;color:#ffffff;font-weight:bold;text-decoration:none\">{}</a></td></tr></table>\n",
        escape_html(url),
        escape_html(label)
    )
}

/// A text as HTML: a heading, its paragraphs and lines, and at most one button; everything else escaped. A line becomes a link only if
/// it is one of the realm's own URLs, so that a user's name cannot add one.
pub(super) fn to_html(
    language: &str,
    heading: &str,
    text: &str,
    button_label: &str,
    values: &EmailParameters,
) -> String {
    let urls = [EmailParameter::Site, EmailParameter::Link, EmailParameter::ObjectionLink]
        .map(|parameter| values.get(parameter));
    let line_to_html = |line: &str| {
        let escaped = escape_html(line);
        if line.starts_with("https://") && urls.contains(&Some(line)) {
            format!("<a href=\"{escaped}\">{escaped}</a>")
        } else {
            escaped
        }
    };
    // With `dir="auto"`, each paragraph takes its direction from its own text.
    let mut html = format!(
        "<!DOCTYPE html>\n<html lang=\"{}\"><body>\n\
         <div dir=\"auto\" style=\"max-width:600px;font:16px/1.5 Arial,sans-serif;overflow-wrap:anywhere\">\n\
         <h1 style=\"font-size:22px\">{}</h1>\n",
        escape_html(language),
        escape_html(heading)
    );
    let mut button = button_url(text, values);
    for paragraph in text.split("\n\n").map(str::trim).filter(|paragraph| !paragraph.is_empty()) {
        let lines: Vec<_> = paragraph.lines().map(line_to_html).collect();
        let paragraph_html = format!("<p dir=\"auto\">{}</p>\n", lines.join("<br>\n"));
        // The URL stays visible, so that readers can check where the button leads.
        match button.take_if(|url| paragraph.lines().any(|line| line == *url)) {
            Some(url) if url == paragraph => html.extend([button_html(url, button_label), paragraph_html]),
            Some(url) => html.extend([paragraph_html, button_html(url, button_label)]),
            None => html.push_str(&paragraph_html),
        }
    }
    html.push_str("</div>\n</body></html>\n");
    html
}

/// A text that is safe in HTML, also in an attribute.
#[must_use]
pub fn escape_html(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            '\'' => out.push_str("&#39;"),
            c => out.push(c),
        }
    }
    out
}
