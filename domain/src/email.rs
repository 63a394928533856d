//! Email that the realm sends: its settings, the outbox in the log, and the texts.
//!
//! Invariants: the log has the recipient and the text of an email only sealed. An email is closed once, and the state
//! has dropped its text by then. No name or text that is put into an email can add a header line. Nothing here sends.

mod address;
mod outbox;
mod policy_email;
mod reply;
mod settings;
mod template;
mod texts;

pub use address::{EmailAddress, ParseEmailAddressError};
pub use outbox::{
    DeliveryAttempts, EmailClaim, EmailDeliveryError, EmailMessage, EmailResult, EmailState, OutboxCount,
    QueuedEmail,
};
pub use policy_email::PolicyEmail;
pub use reply::{SmtpRefusal, SmtpStage};
pub use settings::{
    EmailSettings, EmailText, NoticeRecipients, OauthClient, SmtpLogin, SmtpSecurity, SmtpServer,
};
pub use template::{
    DEFAULT_BUTTON_COLOUR, EmailParameter, EmailParameters, EmailTemplate, EmailTemplateError,
    check_template, escape_html,
};
pub use texts::RenderedEmail;
