//! Sorts the refusals of SMTP servers by what follows for the email.

/// What a server has refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SmtpStage {
    /// `MAIL FROM`, or anything before it.
    Sender,
    /// `RCPT TO`.
    Recipient,
    /// `DATA`, or the email itself.
    Content,
}

/// Only a missing mailbox ends an email. After any other refusal it waits, since an administrator may repair the cause.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SmtpRefusal {
    NoSuchMailbox,
    /// Of the sender's sign-in.
    Account,
    Temporary,
    /// Of the sender, the node, the recipient or the content. The outcomes of other emails show which.
    Other,
}

/// For servers that send no enhanced status. Exchange Online sends the last one after the content.
const NO_SUCH_MAILBOX_TEXTS: [&str; 5] =
    ["no such user", "no such mailbox", "user unknown", "unknown user", "invalidrecipients"];

impl SmtpRefusal {
    /// `text` follows the code, and may begin with an enhanced status (RFC 3463).
    #[must_use]
    pub fn of(stage: SmtpStage, code: u16, text: &str) -> Self {
        let text = text.to_ascii_lowercase();
        let lacks_mailbox = match text.split_whitespace().next().unwrap_or_default() {
            "5.1.1" | "5.1.2" | "5.1.3" | "5.1.6" | "5.1.10" => true,
            "5.4.1" => text.contains("recipient address rejected"),
            _ => NO_SUCH_MAILBOX_TEXTS.iter().any(|words| text.contains(words)),
        };
        // Postfix and Exim delay their refusal of the sender until they know the recipient.
        let is_about_sender = stage == SmtpStage::Sender
            || ["sender address rejected", "sender verify failed"].iter().any(|words| text.contains(words));
        match code {
            ..500 => Self::Temporary,
            530 | 534 | 535 | 538 => Self::Account,
            _ if lacks_mailbox && !is_about_sender => Self::NoSuchMailbox,
            _ => Self::Other,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use SmtpStage::{Content, Recipient, Sender};

    #[test]
    fn only_a_missing_mailbox_ends_an_email() {
        let mut ending = Vec::new();
        for stage in [Sender, Recipient, Content] {
            for code in 400..600 {
                assert_ne!(SmtpRefusal::of(stage, code, ""), SmtpRefusal::NoSuchMailbox);
            }
            for (subject, detail) in (0..8).flat_map(|subject| (0..=255).map(move |detail| (subject, detail)))
            {
                let status = format!("5.{subject}.{detail}");
                assert_eq!(SmtpRefusal::of(stage, 450, &status), SmtpRefusal::Temporary);
                if SmtpRefusal::of(stage, 550, &status) == SmtpRefusal::NoSuchMailbox {
                    ending.push((stage, status));
                }
            }
        }
        let missing = |stage| [1, 2, 3, 6, 10].map(|detail| (stage, format!("5.1.{detail}")));
        assert_eq!(ending, [missing(Recipient), missing(Content)].concat());
    }

    #[test]
    fn the_words_of_known_servers_are_understood() {
        for (stage, code, text, expected) in [
            (Sender, 530, "5.7.57 Client not authenticated", SmtpRefusal::Account),
            (Sender, 550, "No such user", SmtpRefusal::Other),
            (Recipient, 550, "No such user here", SmtpRefusal::NoSuchMailbox),
            (Recipient, 550, "5.4.1 Recipient address rejected: Access denied", SmtpRefusal::NoSuchMailbox),
            (
                Recipient,
                550,
                "5.1.0 <a@b.example>: Sender address rejected: User unknown",
                SmtpRefusal::Other,
            ),
            (Recipient, 550, "5.7.54 SMTP; Unable to relay recipient", SmtpRefusal::Other),
            (
                Recipient,
                550,
                "Verification failed for <a@b.example> Unknown user Sender verify failed",
                SmtpRefusal::Other,
            ),
            (Recipient, 550, "relay not permitted", SmtpRefusal::Other),
            (
                Content,
                554,
                "5.2.0 STOREDRV.Submission.Exception:InvalidRecipientsException",
                SmtpRefusal::NoSuchMailbox,
            ),
            (Content, 554, "5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceeded", SmtpRefusal::Other),
        ] {
            assert_eq!(SmtpRefusal::of(stage, code, text), expected, "{code} {text}");
        }
    }
}
