//! Email settings, looks, webhooks and schedules.

use super::{text, uuid};
use passquorum_domain::config::languages::LanguageSettings;
use passquorum_domain::config::schedule::{Schedule, TaskKind};
use passquorum_domain::config::{AccentColours, Branding, Logo};
use passquorum_domain::email::{
    EmailSettings, EmailTemplate, EmailText, OauthClient, SmtpLogin, SmtpSecurity, SmtpServer,
};
use passquorum_domain::types::blob::Blob;
use passquorum_domain::types::ids::WebhookId;
use passquorum_domain::types::language::Language;
use passquorum_domain::types::sealed::Sealed;
use passquorum_domain::webhook::{EventGroup, ReceiverUrl, RecordDetail, RecordFormat, Webhook};
use proptest::collection::{btree_map, btree_set, vec};
use proptest::prelude::*;
use std::collections::{BTreeMap, BTreeSet};

pub(super) fn email() -> impl Strategy<Value = EmailSettings> {
    let security = prop_oneof![Just(SmtpSecurity::Starttls), Just(SmtpSecurity::Tls)];
    let login = proptest::option::of(("[a-z]{1,8}", any::<[u8; 4]>(), any::<bool>())).prop_map(|login| {
        login.map(|(user, password, is_oauth)| SmtpLogin {
            user,
            password: Sealed(Blob::from(&password[..])),
            oauth: is_oauth.then(|| OauthClient {
                token_url: "https://login.example/token".parse().unwrap(),
                client: "client".to_owned(),
                scope: OauthClient::exchange_online_scope(),
            }),
        })
    });
    let ca_pem = prop_oneof![Just(String::new()), Just("-----BEGIN CERTIFICATE-----\nx\n".to_owned())];
    let server = ("[a-z]{1,8}\\.example", 1_u16..=65535, security, ca_pem, login).prop_map(
        |(host, port, security, ca_pem, login)| SmtpServer {
            host,
            port,
            security,
            authorities: ca_pem,
            login,
        },
    );
    let language = || "[a-z]{2}(-[a-z]{2})?".prop_map(|tag| tag.parse().unwrap());
    let address = || "[a-z]{1,8}@[a-z]{1,8}\\.example".prop_map(|address| address.parse().unwrap());
    let template = (0..EmailTemplate::ALL.len()).prop_map(|index| EmailTemplate::ALL[index]);
    let email_text = (template, language(), text(), "[a-zäöü .\n]{1,40}x")
        .prop_map(|(template, language, subject, body)| EmailText { template, language, subject, body });
    let limits = (proptest::option::of(1..100_u32), proptest::option::of(1..20_000_u32));
    (vec(server, 1..3), address(), text(), vec(address(), 0..3), language(), vec(email_text, 0..3), limits)
        .prop_map(
            |(
                mut servers,
                sender,
                sender_name,
                administrators,
                language,
                texts,
                (max_per_minute, max_per_day),
            )| {
                // One account at one host has one password.
                let mut seen = BTreeSet::new();
                servers.retain(|server| seen.insert(server.host.clone()));
                EmailSettings {
                    servers,
                    sender,
                    sender_name,
                    administrators,
                    language,
                    texts,
                    max_per_minute,
                    max_per_day,
                }
            },
        )
}

pub(super) fn branding() -> impl Strategy<Value = Branding> {
    let line = || prop_oneof![Just(String::new()), text()];
    let accent = (prop::bool::ANY, prop::bool::ANY).prop_map(|(light, dark)| AccentColours {
        light: light.then(|| "#7a1f5c".parse().unwrap()),
        dark: dark.then(|| "#ffb3e0".parse().unwrap()),
    });
    let logo = proptest::option::of(vec(any::<u8>(), 0..99))
        .prop_map(|rest| rest.map(|rest| Logo::from([&b"\xff\xd8\xff"[..], &rest].concat())));
    let help = prop_oneof![Just(String::new()), Just("https://help.corp.example/".to_owned())];
    (line(), logo, accent, help, line(), line()).prop_map(|(product, logo, accent, help, phone, footer)| {
        Branding {
            product,
            dark_logo: logo.clone().filter(|_| phone.is_empty()),
            logo,
            accent,
            help,
            phone,
            footer,
        }
    })
}

pub(super) fn webhooks() -> impl Strategy<Value = Vec<Webhook>> {
    let events = btree_set(prop::sample::select(EventGroup::ALL.to_vec()), 1..4);
    let ca_pem = prop_oneof![Just(String::new()), Just("-----BEGIN CERTIFICATE-----\nx\n".to_owned())];
    let url = "(https://[a-z]{1,8}\\.example|http://127\\.0\\.0\\.1)(:[1-9][0-9]{0,3})?(/[a-z?=&]{0,8})?";
    let flat = prop::sample::select(vec![RecordFormat::Flat, RecordFormat::Ocsf, RecordFormat::Cef]);
    let details = btree_set(prop::sample::select(RecordDetail::ALL.to_vec()), 0..3);
    let any_url = prop_oneof![url, "syslog\\+tls://[a-z]{1,8}\\.example(:[1-9][0-9]{0,3})?"];
    let native = (url, Just(RecordFormat::Native), Just(BTreeSet::<RecordDetail>::new()));
    let receiver = prop_oneof![native, (any_url, flat, details)];
    let webhook = (uuid(), text(), receiver, events, ca_pem, any::<[u8; 4]>()).prop_map(
        |(id, name, (url, format, details), events, ca_pem, secret)| {
            let url: ReceiverUrl = url.parse().unwrap();
            let secret = Sealed(Blob::from(if url.is_syslog() { &secret[..0] } else { &secret[..] }));
            let line_feed = url.is_syslog() && id.as_u128() % 2 == 0;
            let has_token = !url.is_syslog() && id.as_u128() % 2 == 0;
            let credential = has_token.then(|| secret.clone());
            let token_url = has_token.then(|| "https://id.example/token".parse().unwrap());
            let token_client = if has_token { "client".to_owned() } else { String::new() };
            let path = url.clear_path().filter(|_| id.as_u128() % 3 == 0).map(|_| secret.clone());
            let url = if path.is_some() { url.without_path() } else { url };
            let plain = Webhook::new(WebhookId(id), name, url);
            Webhook {
                path,
                secret,
                events,
                authorities: ca_pem,
                format,
                details,
                credential,
                token_url,
                token_client,
                line_feed,
                ..plain
            }
        },
    );
    vec(webhook, 0..3)
}

pub(super) fn schedules() -> impl Strategy<Value = BTreeMap<TaskKind, Schedule>> {
    let schedule = prop::sample::select(vec!["never", "sun", "22:30", "mon wed-fri 07:00+01:00"]);
    let kind = prop::sample::select(TaskKind::ALL.to_vec());
    btree_map(kind, schedule.prop_map(|text| text.parse().unwrap()), 0..4)
}

pub(super) fn languages(choice: u64) -> Box<LanguageSettings> {
    let texts = [("save", "\"Sichern\""), ("rule-min", "{ $count ->\n   *[other] { $count }\n}")];
    let texts = texts.map(|(key, text)| (key.to_owned(), text.to_owned())).into();
    let settings = LanguageSettings {
        offered: [Language::german()].into(),
        texts: [(Language::german(), texts)].into(),
    };
    Box::new(if choice.is_multiple_of(3) { settings } else { Default::default() })
}
