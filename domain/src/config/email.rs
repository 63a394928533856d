//! Checks the settings for email.

use super::{ConfigValidator, LimitUnit, Logo, ValidationError};
use crate::email::{EmailSettings, EmailText, PolicyEmail, SmtpSecurity, SmtpServer, check_template};
use std::collections::BTreeSet;

/// The most characters of an email's own text.
const MAX_BODY_LEN: usize = 4_000;
const MAX_SENDING_LIMIT: u32 = 10_000_000;

impl ConfigValidator {
    pub(super) fn check_email(&mut self, path: &str, settings: &EmailSettings) {
        if settings.servers.is_empty() || settings.servers.len() > 10 {
            self.add_error(format!("{path}.servers"), ValidationError::MailServers);
        }
        for (index, server) in settings.servers.iter().enumerate() {
            self.check_smtp_server(&format!("{path}.servers[{index}]"), server);
        }
        self.check_text(&format!("{path}.sender_name"), &settings.sender_name, 1..=100);
        self.check_list_len(&format!("{path}.administrators"), settings.administrators.len());
        self.check_email_texts(path, &settings.texts);
        self.check_number(path, "max_per_minute", settings.max_per_minute, 1..=MAX_SENDING_LIMIT);
        self.check_number(path, "max_per_day", settings.max_per_day, 1..=MAX_SENDING_LIMIT);
    }

    pub(super) fn check_policy_email(&mut self, path: &str, email: &PolicyEmail) {
        if let Some(name) = &email.sender_name {
            self.check_text(&format!("{path}.sender_name"), name, 1..=100);
        }
        if let Some(error) = email.logo.clone().and_then(|image| Logo::from(image).detect_format().err()) {
            self.add_error(format!("{path}.logo"), ValidationError::Logo(error));
        }
        self.check_email_texts(path, &email.texts);
    }

    fn check_email_texts(&mut self, path: &str, texts: &[EmailText]) {
        if texts.len() > 500 {
            self.add_error(
                format!("{path}.texts"),
                ValidationError::OverLimit { max: 500, unit: LimitUnit::Texts },
            );
        }
        let mut seen = BTreeSet::new();
        for (index, text) in texts.iter().enumerate() {
            let path = format!("{path}.texts[{index}]");
            self.check_email_text(&path, text);
            if !seen.insert((text.template, &text.language)) {
                self.add_error(format!("{path}.language"), ValidationError::RepeatedText);
            }
        }
    }

    fn check_smtp_server(&mut self, path: &str, server: &SmtpServer) {
        let is_name = server.host.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '.' | '-'));
        let is_host = is_name || server.host.parse::<std::net::Ipv6Addr>().is_ok();
        if !(1..=253).contains(&server.host.len()) || !is_host {
            self.add_error(format!("{path}.host"), ValidationError::HostName);
        }
        if server.port == 0 {
            self.add_error(format!("{path}.port"), ValidationError::Port);
        }
        if !server.authorities.trim().is_empty()
            && !server.authorities.contains("-----BEGIN CERTIFICATE-----")
        {
            self.add_error(format!("{path}.authorities"), ValidationError::NotAnAuthority);
        }
        if let Some(login) = &server.login {
            self.check_text(&format!("{path}.login.user"), &login.user, 1..=255);
            if let Some(oauth) = &login.oauth {
                self.check_text(&format!("{path}.login.oauth.client"), &oauth.client, 1..=255);
                self.check_text(&format!("{path}.login.oauth.scope"), &oauth.scope, 1..=500);
            }
            if server.security == SmtpSecurity::None {
                self.add_error(format!("{path}.login"), ValidationError::PasswordInClear);
            }
        }
    }

    fn check_email_text(&mut self, path: &str, text: &EmailText) {
        self.check_text(&format!("{path}.subject"), &text.subject, 1..=200);
        let is_forbidden = |c: char| c.is_control() && !matches!(c, '\n' | '\r');
        if text.body.trim().is_empty()
            || text.body.chars().count() > MAX_BODY_LEN
            || text.body.chars().any(is_forbidden)
        {
            self.add_error(format!("{path}.body"), ValidationError::Line { min: 1, max: 4000 });
        }
        for (field, content) in [("subject", &text.subject), ("body", &text.body)] {
            if let Err(problem) = check_template(text.template, content) {
                self.add_error(format!("{path}.{field}"), ValidationError::Template(problem));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::config::RealmConfig;
    use crate::email::{
        EmailSettings, EmailTemplate, EmailText, NoticeRecipients, SmtpLogin, SmtpSecurity, SmtpServer,
    };
    use crate::types::blob::Blob;
    use crate::types::language::Language;
    use crate::types::sealed::Sealed;

    fn settings() -> EmailSettings {
        EmailSettings {
            servers: vec![SmtpServer {
                host: "mail.corp.example".to_owned(),
                port: 25,
                security: SmtpSecurity::Starttls,
                authorities: String::new(),
                login: None,
            }],
            sender: "realm@corp.example".parse().unwrap(),
            sender_name: "Realm".to_owned(),
            administrators: Vec::new(),
            language: Language::english(),
            texts: Vec::new(),
            max_per_minute: None,
            max_per_day: None,
        }
    }

    fn fields(settings: EmailSettings) -> Vec<String> {
        let mut config = RealmConfig::empty();
        config.general.email = Some(Box::new(settings));
        config.problems().into_iter().map(|problem| problem.field).collect()
    }

    #[test]
    fn each_invalid_setting_is_reported_by_field() {
        assert_eq!(fields(settings()), Vec::<String>::new());
        let mut wrong = settings();
        wrong.servers[0] = SmtpServer {
            host: "mail host".to_owned(),
            port: 0,
            security: SmtpSecurity::None,
            authorities: "none".to_owned(),
            login: Some(SmtpLogin {
                user: "u".to_owned(),
                password: Sealed(Blob::from(Vec::new())),
                oauth: None,
            }),
        };
        wrong.max_per_day = Some(0);
        wrong.sender_name = "a\nb".to_owned();
        let text = EmailText {
            template: EmailTemplate::Test,
            language: Language::english(),
            subject: "{code}".to_owned(),
            body: "{".to_owned(),
        };
        wrong.texts = vec![text.clone(), EmailText { subject: "x".into(), body: "x".into(), ..text }];
        let expected = [
            "servers[0].host",
            "servers[0].port",
            "servers[0].authorities",
            "servers[0].login",
            "sender_name",
            "texts[0].subject",
            "texts[0].body",
            "texts[1].language",
            "max_per_day",
        ];
        assert_eq!(fields(wrong), expected.map(|field| format!("general.mail.{field}")));
        assert_eq!(fields(EmailSettings { servers: Vec::new(), ..settings() }), ["general.mail.servers"]);
    }

    #[test]
    fn compact_encoding_omits_email_and_notices() {
        let plain = RealmConfig::empty();
        let mut general = plain.general.clone();
        general.email = Some(Box::new(settings()));
        let all = RealmConfig { general, ..plain.clone() };
        let compact = |config: &RealmConfig| {
            bincode::serde::encode_to_vec(config, bincode::config::standard()).unwrap()
        };
        assert_eq!(compact(&all), compact(&plain));
        assert!(!NoticeRecipients { user: false, administrators: false }.is_default());
    }
}
