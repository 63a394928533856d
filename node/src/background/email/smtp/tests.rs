//! Tests of the dialogue with a mail server.

use super::*;
use crate::http::client::tests::{acceptor, server_of};
use passquorum_domain::email::EmailMessage;
use passquorum_domain::ports::ExternalServices as _;
use passquorum_domain::types::language::Language;
use passquorum_domain::types::time::Timestamp;
use passquorum_domain::types::tls_failure::TlsFailure;
use proptest::prelude::*;
use std::assert_matches;
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinHandle;

fn smtp() -> SmtpTransport {
    SmtpTransport::new("node".to_owned(), NetworkServices::default())
}

fn settings(sender_name: &str) -> EmailSettings {
    EmailSettings {
        servers: Vec::new(),
        sender: "realm@corp.example".parse().unwrap(),
        sender_name: sender_name.to_owned(),
        administrators: Vec::new(),
        language: Language::english(),
        texts: Vec::new(),
        max_per_minute: None,
        max_per_day: None,
    }
}

fn test_email(subject: &str) -> EmailMessage {
    EmailMessage {
        policy: None,
        to: "alice@corp.example".parse().unwrap(),
        message_id: "1@corp.example".to_owned(),
        written_at: Timestamp(1_800_000_000_000),
        language: Language::english(),
        subject: subject.to_owned(),
        text: "text".to_owned(),
        html: "<p>text</p>".to_owned(),
    }
}

fn head(subject: &str, sender_name: &str) -> Vec<String> {
    let message = encode_email(&settings(sender_name), &Branding::default(), &test_email(subject)).unwrap();
    let whole = String::from_utf8(message.content).unwrap();
    let (head, _) = whole.split_once("\r\n\r\n").unwrap();
    let is_name = |line: &&str| !line.starts_with([' ', '\t']);
    head.split("\r\n").filter(is_name).map(|line| line.split(':').next().unwrap().to_owned()).collect()
}

#[test]
fn the_head_says_who_what_and_that_no_person_wrote_it() {
    let expected = [
        "Message-ID",
        "Date",
        "From",
        "To",
        "Subject",
        "Auto-Submitted",
        "Content-Language",
        "MIME-Version",
        "Content-Type",
    ];
    assert_eq!(head("Ihr Kennwort wurde zurückgesetzt", "Realm"), expected);
}

/// A server on this host that serves its one connection in this way.
async fn serving<F: Future<Output = ()> + Send + 'static>(
    security: SmtpSecurity,
    authorities: String,
    serve: impl FnOnce(TcpStream) -> F + Send + 'static,
) -> (SmtpServer, JoinHandle<()>) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let port = listener.local_addr().unwrap().port();
    let served = tokio::spawn(async move { serve(listener.accept().await.unwrap().0).await });
    (SmtpServer { host: "127.0.0.1".to_owned(), port, security, authorities, login: None }, served)
}

#[tokio::test]
async fn a_server_that_never_ends_a_line_is_left_after_a_while() {
    let endless =
        |mut stream: TcpStream| async move { while stream.write_all(&[b'2'; 4096]).await.is_ok() {} };
    let (server, served) = serving(SmtpSecurity::None, String::new(), endless).await;
    let refused = smtp().connect(&server, None).await;
    assert!(refused.is_err_and(|transient| transient.reason.contains("more than a mail session needs")));
    served.await.unwrap();
}

#[tokio::test]
async fn a_server_with_tls_from_the_first_byte_is_spoken_to_if_its_certificate_is_right() {
    for (name, is_right) in [("127.0.0.1", true), ("mail.example", false)] {
        let (tls, certificate) = server_of(name);
        let greet = move |stream: TcpStream| async move {
            let Ok(stream) = tls.accept(stream).await else { return };
            let mut stream = BufReader::new(stream);
            stream.write_all(b"220 mail.example\r\n").await.unwrap();
            let mut line = String::new();
            stream.read_line(&mut line).await.unwrap();
            assert_eq!(line, "EHLO node\r\n");
            stream.write_all(b"250 mail.example\r\n").await.unwrap();
        };
        let (server, served) = serving(SmtpSecurity::Tls, certificate, greet).await;
        let connected = smtp().connect(&server, None).await;
        assert_eq!(connected.is_ok(), is_right, "{name}");
        served.await.unwrap();
    }
}

/// The email library once crashed the node at the second of these answers, and the next leader sent the same email
/// again.
#[tokio::test]
async fn no_answer_of_a_server_ends_the_node() {
    let odd: [&[u8]; 5] = [
        b"250-mock\r\n250-  \r\n250 8BITMIME\r\n",
        b"250-\r\n250 \r\n",
        b"250-mock\r\n250-\xff\xfe\r\n250 SIZE\r\n",
        b"250 mock\r\n250 AUTH\r\n999 \r\n",
        b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n",
    ];
    for answer in odd {
        let greet = move |stream: TcpStream| async move {
            let mut stream = BufReader::new(stream);
            stream.write_all(b"220 mail.example\r\n").await.unwrap();
            stream.read_line(&mut String::new()).await.unwrap();
            stream.write_all(answer).await.unwrap();
        };
        let (server, served) = serving(SmtpSecurity::None, String::new(), greet).await;
        let smtp = smtp();
        let result = smtp
            .send(
                &server,
                None,
                &settings("Realm"),
                &Branding::default(),
                &test_email("x"),
                &DataSentFlag::default(),
            )
            .await;
        assert_matches!(result, SendOutcome::Deferred(_), "{result:?} to {}", answer.escape_ascii());
        served.await.unwrap();
    }
}

/// A relay on this host that accepts an email, except that it gives this answer to one command.
async fn refusing(command: &'static str, answer: &'static str) -> SendOutcome {
    let serve = move |stream: TcpStream| async move {
        let mut stream = BufReader::new(stream);
        stream.write_all(b"220 relay\r\n").await.unwrap();
        let mut line = String::new();
        let mut is_mail = false;
        while stream.read_line(&mut line).await.is_ok_and(|read| read > 0) {
            let smtp_line = match line.trim_end() {
                "." if is_mail => "250 taken",
                _ if is_mail => "",
                smtp_line if smtp_line.starts_with(command) => answer,
                "DATA" => "354 go on",
                _ => "250 relay",
            };
            is_mail = if is_mail { smtp_line.is_empty() } else { smtp_line == "354 go on" };
            if !smtp_line.is_empty() {
                stream.write_all(format!("{smtp_line}\r\n").as_bytes()).await.unwrap();
            }
            line.clear();
        }
    };
    let (server, served) = serving(SmtpSecurity::None, String::new(), serve).await;
    let smtp = smtp();
    let data_sent = DataSentFlag::default();
    let result = smtp
        .send(&server, None, &settings("Realm"), &Branding::default(), &test_email("x"), &data_sent)
        .await;
    served.abort();
    result
}

#[tokio::test]
async fn relay_refusing_the_node_does_not_fail_the_email() {
    for answer in ["550 5.7.1 Unable to relay", "554 5.7.1 <alice@corp.example>: Relay access denied"] {
        let result = refusing("RCPT", answer).await;
        assert_matches!(
            &result,
            SendOutcome::Deferred(TransientError { kind: EmailDeliveryError::Relay(_), .. })
        );
    }
    assert_eq!(refusing("RCPT", "550 5.4.1 Recipient address rejected").await, SendOutcome::Refused(550));
    assert_eq!(refusing("RCPT", "550 No such user").await, SendOutcome::Refused(550));
    assert_eq!(refusing("nothing", "").await, SendOutcome::Accepted);
}

#[tokio::test]
async fn a_refusal_has_the_servers_words_without_the_recipient() {
    for (command, answer, diagnostic) in [
        ("MAIL", "553 5.7.1 <realm@corp.example>: rejected", "5.7.1 <realm@corp.example>: rejected"),
        (
            "RCPT",
            "554 5.7.1 <a.b@corp.example>: denied for Alice",
            "5.7.1 [recipient] denied for [recipient]",
        ),
    ] {
        let result = refusing(command, answer).await;
        assert_matches!(&result, SendOutcome::Deferred(error) if error.diagnostic == diagnostic);
    }
}

/// Greets, and gives one answer to each line.
async fn answer_with(stream: TcpStream, answers: &[&str]) -> TcpStream {
    let mut stream = BufReader::new(stream);
    stream.write_all(b"220 mail.example\r\n").await.unwrap();
    for answer in answers {
        stream.read_line(&mut String::new()).await.unwrap();
        stream.write_all(format!("{answer}\r\n").as_bytes()).await.unwrap();
    }
    stream.into_inner()
}

/// A server whose handshake fails in this way.
async fn failing_tls(security: SmtpSecurity, failure: TlsFailure) -> SmtpServer {
    let key = rcgen::KeyPair::generate().unwrap();
    let name = if failure == TlsFailure::NameMismatch { "mail.example" } else { "127.0.0.1" };
    let mut parameters = rcgen::CertificateParams::new(vec![name.to_owned()]).unwrap();
    parameters.distinguished_name.push(rcgen::DnType::CommonName, "mail");
    match failure {
        TlsFailure::Expired => parameters.not_after = rcgen::date_time_ymd(2001, 1, 1),
        TlsFailure::NotYetValid => parameters.not_before = rcgen::date_time_ymd(3001, 1, 1),
        TlsFailure::CaCertificate => {
            parameters.is_ca = rcgen::IsCa::Ca(rcgen::BasicConstraints::Unconstrained)
        }
        TlsFailure::WrongPurpose => {
            parameters.extended_key_usages = vec![rcgen::ExtendedKeyUsagePurpose::ClientAuth]
        }
        _ => {}
    }
    let certificate = parameters.self_signed(&key).unwrap();
    let tls = acceptor(&certificate, &key);
    let trusted = if failure == TlsFailure::UnknownCa { server_of(name).1 } else { certificate.pem() };
    let is_starttls = matches!(security, SmtpSecurity::Starttls);
    let serve = move |mut stream: TcpStream| async move {
        if is_starttls {
            stream = answer_with(stream, &["250-mail\r\n250 STARTTLS", "220 go on"]).await;
        }
        stream.peek(&mut [0]).await.unwrap();
        match failure {
            TlsFailure::Reset => {}
            TlsFailure::NotTls => {
                stream.write_all(b"500 unknown command\r\n").await.unwrap();
                let _ = tokio::io::copy(&mut stream, &mut tokio::io::sink()).await;
            }
            _ => drop(tls.accept(stream).await),
        }
    };
    serving(security, trusted, serve).await.0
}

#[tokio::test]
async fn mail_and_https_name_the_kind_of_a_tls_failure() {
    use TlsFailure::{
        CaCertificate, Expired, NameMismatch, NotTls, NotYetValid, Reset, UnknownCa, WrongPurpose,
    };
    for failure in [UnknownCa, CaCertificate, NameMismatch, Expired, NotYetValid, WrongPurpose, Reset, NotTls]
    {
        for security in [SmtpSecurity::Starttls, SmtpSecurity::Tls] {
            let error = smtp().test_connection(&failing_tls(security, failure).await).await.unwrap_err();
            assert_eq!(error.kind, EmailDeliveryError::Untrusted, "{error:?}");
            assert!(error.reason.contains(&failure.to_string()), "{failure:?}: {error:?}");
        }
        let server = failing_tls(SmtpSecurity::Tls, failure).await;
        let url = format!("https://{}", server.address()).parse().unwrap();
        let error =
            NetworkServices::default().check_http_server(&url, &server.authorities).await.unwrap_err();
        assert!(error.to_string().contains(&failure.to_string()), "{failure:?}: {error}");
    }
}

#[tokio::test]
async fn a_refused_sign_in_has_the_servers_words_unless_they_quote_the_password() {
    for (answer, diagnostic) in [
        ("535 5.7.8 Account locked", "5.7.8 Account locked"),
        ("535 wrong: secret", ""),
        ("535 wrong: 'AGl0AHNlY3JldA=='", ""),
    ] {
        let serve = move |stream: TcpStream| async move {
            drop(answer_with(stream, &["250-mail\r\n250 AUTH PLAIN", answer]).await)
        };
        let (server, _) = serving(SmtpSecurity::None, String::new(), serve).await;
        let account = SmtpAccount { user: "it", password: "secret".into(), oauth: None };
        let error = smtp().test_account(&server, Some(account)).await.unwrap_err();
        assert_eq!((error.kind, error.diagnostic.as_str()), (EmailDeliveryError::Account, diagnostic));
    }
}

#[tokio::test]
async fn a_server_that_offers_only_ntlm_is_reported_as_such() {
    let serve = |stream: TcpStream| async move {
        drop(answer_with(stream, &["250-mail\r\n250 AUTH NTLM GSSAPI"]).await)
    };
    let (server, _) = serving(SmtpSecurity::None, String::new(), serve).await;
    let account = SmtpAccount { user: "it", password: "secret".into(), oauth: None };
    let error = smtp().test_account(&server, Some(account)).await.unwrap_err();
    assert_eq!(error, TransientError::new(EmailDeliveryError::Account, NO_AUTH_MECHANISM));
}

proptest! {
    #[test]
    fn nothing_in_a_name_or_a_subject_adds_to_the_head(text in any::<String>()) {
        let planted = format!("{text}\r\nBcc: x@y.z\r\n\r\nbody");
        let plain = head("Subject", "Name");
        prop_assert_eq!(&head(&planted, "Name"), &plain);
        prop_assert_eq!(&head("Subject", &planted), &plain);
    }
}
