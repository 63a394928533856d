//! Checks the settings for mail.

use super::{ConfigValidator, LimitUnit, ValidationError};
use crate::email::{EmailSettings, EmailText, SmtpSecurity, SmtpServer, check};
use std::collections::BTreeSet;

/// The most characters of a mail's own text.
const MAX_BODY_LEN: usize = 4_000;

impl ConfigValidator {
    pub(super) fn mail(&mut self, at: &str, mail: &EmailSettings) {
        if mail.servers.is_empty() || mail.servers.len() > 10 {
            self.add(format!("{at}.servers"), ValidationError::MailServers);
        }
        for (index, server) in mail.servers.iter().enumerate() {
            self.mail_server(&format!("{at}.servers[{index}]"), server);
        }
        self.text(&format!("{at}.sender_name"), &mail.sender_name, 1..=100);
        self.at_most_100(&format!("{at}.administrators"), mail.administrators.len());
        if mail.texts.len() > 500 {
            self.add(format!("{at}.texts"), ValidationError::OverLimit { most: 500, of: LimitUnit::Texts });
        }
        let mut seen = BTreeSet::new();
        for (index, text) in mail.texts.iter().enumerate() {
            let at = format!("{at}.texts[{index}]");
            self.mail_text(&at, text);
            if !seen.insert((text.template, &text.language)) {
                self.add(format!("{at}.language"), ValidationError::RepeatedText);
            }
        }
    }

    fn mail_server(&mut self, at: &str, server: &SmtpServer) {
        let is_name = server.host.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '.' | '-'));
        let is_host = is_name || server.host.parse::<std::net::Ipv6Addr>().is_ok();
        if !(1..=253).contains(&server.host.len()) || !is_host {
            self.add(format!("{at}.host"), ValidationError::HostName);
        }
        if server.port == 0 {
            self.add(format!("{at}.port"), ValidationError::Port);
        }
        if !server.authorities.trim().is_empty()
            && !server.authorities.contains("-----BEGIN CERTIFICATE-----")
        {
            self.add(format!("{at}.authorities"), ValidationError::NotAnAuthority);
        }
        if let Some(login) = &server.login {
            self.text(&format!("{at}.login.user"), &login.user, 1..=255);
            if let Some(oauth) = &login.oauth {
                self.text(&format!("{at}.login.oauth.client"), &oauth.client, 1..=255);
                self.text(&format!("{at}.login.oauth.scope"), &oauth.scope, 1..=500);
            }
            if server.security == SmtpSecurity::None {
                self.add(format!("{at}.login"), ValidationError::PasswordInClear);
            }
        }
    }

    fn mail_text(&mut self, at: &str, text: &EmailText) {
        self.text(&format!("{at}.subject"), &text.subject, 1..=200);
        let breaks = |c: char| c.is_control() && !matches!(c, '\n' | '\r');
        if text.body.trim().is_empty()
            || text.body.chars().count() > MAX_BODY_LEN
            || text.body.chars().any(breaks)
        {
            self.add(format!("{at}.body"), ValidationError::Line { least: 1, most: 4000 });
        }
        for (field, written) in [("subject", &text.subject), ("body", &text.body)] {
            if let Err(problem) = check(text.template, written) {
                self.add(format!("{at}.{field}"), ValidationError::Template(problem));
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
        }
    }

    fn fields(settings: EmailSettings) -> Vec<String> {
        let mut config = RealmConfig::empty();
        config.general.mail = Some(Box::new(settings));
        config.problems().into_iter().map(|problem| problem.field).collect()
    }

    #[test]
    fn each_thing_that_is_wrong_is_named_by_its_place() {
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
        ];
        assert_eq!(fields(wrong), expected.map(|field| format!("general.mail.{field}")));
        assert_eq!(fields(EmailSettings { servers: Vec::new(), ..settings() }), ["general.mail.servers"]);
    }

    #[test]
    fn mail_and_notices_have_no_place_in_the_compact_form() {
        let plain = RealmConfig::empty();
        let mut general = plain.general.clone();
        general.mail = Some(Box::new(settings()));
        let all = RealmConfig { general, ..plain.clone() };
        let compact = |config: &RealmConfig| {
            bincode::serde::encode_to_vec(config, bincode::config::standard()).unwrap()
        };
        assert_eq!(compact(&all), compact(&plain));
        assert!(!NoticeRecipients { user: false, administrators: false }.is_usual());
    }
}
