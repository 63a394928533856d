//! Sorts the refusals of SMTP servers by whom they concern.

use ReplyScope::{Account, Recipient, RecipientOrSender, Sender, Server};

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

/// Whom a refusal concerns. Only one that concerns the recipient ends an email.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReplyScope {
    /// This recipient, or this one email.
    Recipient,
    /// The recipient if other emails pass, and else the sender.
    RecipientOrSender,
    /// The sender's address or mailbox, or the sending node.
    Sender,
    /// The sender's sign-in.
    Account,
    /// The server, for now.
    Server,
}

impl ReplyScope {
    /// `text` follows the code, and may begin with an enhanced status (RFC 3463).
    #[must_use]
    pub fn of(stage: SmtpStage, code: u16, text: &str) -> Self {
        let text = text.to_ascii_lowercase();
        let status: Vec<&str> = text.split_whitespace().next().unwrap_or_default().split('.').collect();
        match (stage, code, status.as_slice()) {
            (_, ..500, _) => Server,
            (_, 530 | 534 | 535 | 538, _) => Account,
            (SmtpStage::Sender, ..) => Sender,
            // Postfix delays this answer until it knows the recipient.
            _ if text.contains("sender address rejected") => Sender,
            // A bad or blocked sender, and the sending limits of Exchange Online and Gmail.
            (_, _, ["5", "1", "7" | "8" | "90"] | ["5", "4", "5"]) => Sender,
            (_, _, ["5", "2", "251" | "252" | "253" | "254" | "255"]) => Sender,
            // Exchange: no such mailbox, and an address outside the accepted domains.
            (SmtpStage::Recipient, _, ["5", "4", "1"]) if text.contains("recipient address rejected") => {
                Recipient
            }
            (SmtpStage::Recipient, _, ["5", "7", "54"]) => Recipient,
            (SmtpStage::Recipient, _, ["5", "7", _] | ["5", "4", "1"]) => RecipientOrSender,
            (SmtpStage::Recipient, ..) => Recipient,
            // The address, the encoding or the size.
            (SmtpStage::Content, _, ["5", "1" | "6", _] | ["5", "2", "3"] | ["5", "3", "4"]) => Recipient,
            (SmtpStage::Content, ..) if text.contains("invalidrecipients") => Recipient,
            // Exchange Online stores each email in the sender's mailbox, and reports that one's quotas and rights here.
            (SmtpStage::Content, _, ["5", "2" | "7", _]) => Sender,
            (SmtpStage::Content, ..) => RecipientOrSender,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn refusals_are_sorted_by_whom_they_concern() {
        for (stage, code, text, expected) in [
            (SmtpStage::Sender, 550, "not allowed", Sender),
            (SmtpStage::Sender, 530, "5.7.57 Client not authenticated", Account),
            (SmtpStage::Recipient, 550, "", Recipient),
            (SmtpStage::Recipient, 550, "5.4.1 Recipient address rejected: Access denied", Recipient),
            (SmtpStage::Recipient, 550, "5.7.54 SMTP; Unable to relay recipient", Recipient),
            (SmtpStage::Recipient, 552, "5.2.2 mailbox full", Recipient),
            (SmtpStage::Recipient, 554, "5.7.1 Relay access denied", RecipientOrSender),
            (SmtpStage::Recipient, 553, "5.7.1 <a@b.example>: Sender address rejected", Sender),
            (SmtpStage::Content, 554, "5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceeded", Sender),
            (SmtpStage::Content, 554, "5.2.2 mailbox full", Sender),
            (SmtpStage::Content, 550, "5.1.8 Access denied, bad outbound sender", Sender),
            (SmtpStage::Content, 552, "5.3.4 too large", Recipient),
            (SmtpStage::Content, 432, "4.3.2 Concurrent connections limit exceeded", Server),
        ] {
            assert_eq!(ReplyScope::of(stage, code, text), expected, "{code} {text}");
        }
    }
}
