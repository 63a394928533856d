//! The tour's mail server. It accepts every email and keeps the latest ones in memory.

use crate::host::env::SystemClock;
use mailparse::{MailHeaderMap as _, parse_mail};
use passquorum_containment::contain;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::types::time::Timestamp;
use std::collections::VecDeque;
use std::io;
use std::sync::{Arc, Mutex, PoisonError};
use tokio::io::{
    AsyncBufReadExt as _, AsyncRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _, BufReader,
};

const MAX_EMAILS: usize = 20;
/// The most bytes of one connection. An email with the largest logo fits.
const MAX_BYTES: u64 = 1024 * 1024;

#[derive(Clone)]
pub(super) struct ReceivedEmail {
    pub(super) at: Timestamp,
    pub(super) to: String,
    pub(super) subject: String,
    pub(super) text: String,
}

/// Clones share the emails.
#[derive(Clone, Default)]
pub(crate) struct Mailbox(Arc<Mutex<VecDeque<ReceivedEmail>>>);

impl Mailbox {
    /// The latest first.
    pub(super) fn emails(&self) -> Vec<ReceivedEmail> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).iter().cloned().collect()
    }

    /// Serves one SMTP connection.
    pub(crate) async fn serve_connection(self, stream: impl AsyncRead + AsyncWrite) {
        // A node notices a broken connection itself, and sends the email again.
        let _ = self.run_session(stream).await;
    }

    async fn run_session(&self, stream: impl AsyncRead + AsyncWrite) -> io::Result<()> {
        let (reader, mut writer) = tokio::io::split(stream);
        let mut lines = BufReader::new(reader.take(MAX_BYTES)).lines();
        writer.write_all(b"220 localhost\r\n").await?;
        while let Some(command) = lines.next_line().await? {
            if command.eq_ignore_ascii_case("QUIT") {
                return writer.write_all(b"221 Bye\r\n").await;
            }
            if command.eq_ignore_ascii_case("DATA") {
                writer.write_all(b"354 Go ahead\r\n").await?;
                let mut message = String::new();
                while let Some(line) = Some(lines.next_line().await?.ok_or(io::ErrorKind::UnexpectedEof)?)
                    .filter(|line| line != ".")
                {
                    message.extend([line.strip_prefix('.').unwrap_or(&line), "\r\n"]);
                }
                self.store(&message);
            }
            writer.write_all(b"250 OK\r\n").await?;
        }
        Ok(())
    }

    fn store(&self, message: &str) {
        let parsed = contain(|| {
            let email = parse_mail(message.as_bytes()).ok()?;
            let text = email.parts().find(|part| part.ctype.mimetype == "text/plain")?.get_body().ok()?;
            let header = |name| email.headers.get_first_value(name).unwrap_or_default();
            let to = header("To").trim_matches(['<', '>']).to_owned();
            Some(ReceivedEmail { at: SystemClock.now(), to, subject: header("Subject"), text })
        });
        if let Ok(Some(email)) = parsed {
            let mut emails = self.0.lock().unwrap_or_else(PoisonError::into_inner);
            emails.push_front(email);
            emails.truncate(MAX_EMAILS);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_whole_email_is_kept_and_one_that_is_cut_off_is_not() {
        let input = "EHLO n\r\nDATA\r\nTo: <a@b.example>\r\nSubject: =?utf-8?Q?Gr=C3=BC=C3=9Fe?=\r\n\r\n..dot\r\n.\r\nDATA\r\nSubject: cut\r\n\r\ntext\r\n";
        let mailbox = Mailbox::default();
        mailbox.clone().serve_connection(tokio::io::join(input.as_bytes(), tokio::io::sink())).await;
        let kept: Vec<_> =
            mailbox.emails().into_iter().map(|email| [email.to, email.subject, email.text]).collect();
        assert_eq!(kept, [["a@b.example", "Grüße", ".dot\r\n"]]);
    }
}
