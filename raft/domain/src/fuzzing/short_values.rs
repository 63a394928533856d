//! The fuzz target for short values: codes, addresses, times, colours and templates.

use crate::authentication::email_code::EmailCodeText;
use crate::authentication::passcode::PasscodeText;
use crate::config::daily_time::DailyTime;
use crate::config::factors::{ProviderParameter, TemplateSegment};
use crate::config::log_rule::LogRule;
use crate::config::schedule::Schedule;
use crate::config::{Colour, Logo, masked};
use crate::directory::{ClientController, DistinguishedName, PersonQuery};
use crate::email::{self, EmailAddress, EmailTemplate};
use crate::ports::connection_point::ExistingPoint;
use crate::types::address::{HostPort, IpNetwork, SiteUrl};
use crate::types::ids::RealmId;
use crate::types::language::Language;
use crate::types::utc;
use crate::webhook::{ReceiverUrl, WebhookUrl};
use std::fmt::{Debug, Display};
use std::str::FromStr;

/// Reads a text as each kind of value. A value that was taken must survive writing and reading.
pub fn typed_values(data: &[u8]) {
    let _ = Logo::from(data.to_vec()).kind();
    let Ok(text) = str::from_utf8(data) else { return };
    of_visitors(text);
    of_administrators(text);
    of_the_directory(text);
}

fn read<T: FromStr + Display + PartialEq + Debug>(text: &str) -> Option<T> {
    let value = text.parse::<T>().ok()?;
    assert_eq!(value.to_string().parse().ok().as_ref(), Some(&value));
    Some(value)
}

fn of_visitors(text: &str) {
    for language in Language::accepted(text) {
        assert_eq!(read(language.as_str()), Some(language));
    }
    if let Ok(passcode) = PasscodeText::parse(text) {
        assert!(
            PasscodeText::parse(&passcode.grouped()).is_ok_and(|again| again.expose() == passcode.expose())
        );
    }
    if let Some(code) = EmailCodeText::parse(text, 6) {
        assert!(code.expose().len() == 6 && code.expose().bytes().all(|byte| byte.is_ascii_digit()));
    }
    if let Some(controller) = ClientController::parse(text) {
        assert_eq!(ClientController::parse(controller.as_str()), Some(controller));
    }
    if let Ok(query) = PersonQuery::parse(text) {
        let _ = query.means(text, Some(text));
    }
    drop((read::<EmailAddress>(text).map(|address| address.masked()), masked(text)));
}

fn of_administrators(text: &str) {
    let _ = (read::<Schedule>(text), read::<DailyTime>(text), read::<LogRule>(text), read::<Colour>(text));
    let _ = read::<IpNetwork>(text).map(|network| network.contains([192, 0, 2, 1].into()));
    let _ = read::<HostPort>(text).map(|address| address.ip());
    drop(read::<SiteUrl>(text).map(|url| (url.host(), url.origin())));
    drop(read::<WebhookUrl>(text).map(|url| (url.host().len(), url.port(), url.path())));
    drop(read::<ReceiverUrl>(text));
    let written = |piece| match piece {
        TemplateSegment::Text(text) => text,
        TemplateSegment::Parameter(parameter) => parameter.written(),
    };
    assert_eq!(ProviderParameter::pieces(text).map(written).collect::<String>(), text);
    EmailTemplate::ALL.iter().for_each(|template| drop(email::check(*template, text)));
}

fn of_the_directory(text: &str) {
    if let Some(at) = utc::parse(text) {
        assert_eq!(utc::parse(&utc::format(at)), Some(at));
    }
    let (name, keywords) = text.split_once('\n').unwrap_or((text, ""));
    let Ok(dn) = DistinguishedName::parse(name) else { return };
    let _ = (dn.misspelling(), dn.tidy(), dn.domain_part());
    let keywords = keywords.lines().map(str::to_owned).collect();
    let point =
        ExistingPoint { dn, name: name.to_owned(), keywords, bindings: Vec::new(), token: None, fence: None };
    let _ = (point.owner(RealmId(uuid::Uuid::nil())), point.stamp(), point.urls(), point.version());
}

#[cfg(test)]
mod tests {
    use super::super::replay::replay;
    use super::*;

    #[test]
    fn every_input_of_typed_values_passes() {
        let point = "CN=a\\, b ; DC=x\nCONFIGURATION.SERVER_URLS=https://a/\nCONFIGURATION.TIME_STAMP=2026-11-25T23:00:00Z";
        let seeds = [
            ("languages", "de-AT,en;q=0.8, *;q=0"),
            ("passcode", "3NQK-8NZQ-MG7H"),
            ("mail-code", "123 456"),
            ("controller", "\\\\DC1.corp.example."),
            ("mail", "a.b@corp.example"),
            ("person", "CORP\\alice (a@b)"),
            ("schedule", "mon-fri 07:00"),
            ("daily-time", "03:00+01:00"),
            ("log-rule", "openraft=debug"),
            ("colour", "#aabbcc"),
            ("network", "10.0.0.0/8"),
            ("host", "[::1]:7400"),
            ("url", "https://a.example:8443/b?c"),
            ("syslog", "syslog+tls://a.example:6514"),
            ("provider", "%CODE% for %TO%"),
            ("template", "a {name} {{b}}"),
            ("time", "2026-11-25T23:00:00Z"),
            ("point", point),
            ("logo", "<?xml version=\"1.0\"?><svg a=\"b\"><!-- c --><path d='M0 0'/></svg>"),
        ];
        replay("typed_values", typed_values, seeds.map(|(name, text)| (name, text.into())).into());
    }
}
