//! The fuzz target for short values: codes, addresses, times, colours and templates.

use crate::authentication::email_code::EmailCodeText;
use crate::authentication::passcode::PasscodeText;
use crate::config::clock_zone::ClockZone;
use crate::config::daily_time::DailyTime;
use crate::config::factors::{ProviderParameter, TemplateSegment};
use crate::config::log_rule::LogRule;
use crate::config::schedule::Schedule;
use crate::config::{Colour, Logo, mask_name};
use crate::directory::{ClientController, DistinguishedName, PersonQuery};
use crate::email::{self, EmailAddress, EmailTemplate};
use crate::ports::connection_point::ExistingPoint;
use crate::state::placement::Zone;
use crate::types::address::{HostPort, IpNetwork, SiteUrl};
use crate::types::ids::RealmId;
use crate::types::language::Language;
use crate::types::utc;
use crate::webhook::{ReceiverUrl, WebhookUrl};
use std::fmt::{Debug, Display};
use std::str::FromStr;

/// Reads a text as each kind of value. A value that was taken must survive writing and reading.
pub fn typed_values(data: &[u8]) {
    let _ = Logo::from(data.to_vec()).detect_format();
    let Ok(text) = str::from_utf8(data) else { return };
    fuzz_visitor_input(text);
    fuzz_admin_input(text);
    fuzz_directory_values(text);
}

fn parse_roundtrip<T: FromStr + Display + PartialEq + Debug>(text: &str) -> Option<T> {
    let value = text.parse::<T>().ok()?;
    assert_eq!(value.to_string().parse().ok().as_ref(), Some(&value));
    Some(value)
}

fn fuzz_visitor_input(text: &str) {
    for language in Language::parse_accept_language(text) {
        assert_eq!(parse_roundtrip(language.as_str()), Some(language));
    }
    if let Ok(passcode) = PasscodeText::parse(text) {
        assert!(
            PasscodeText::parse(&passcode.format_grouped())
                .is_ok_and(|reparsed| reparsed.expose() == passcode.expose())
        );
    }
    if let Some(code) = EmailCodeText::parse(text, 6) {
        assert!(code.expose().len() == 6 && code.expose().bytes().all(|byte| byte.is_ascii_digit()));
    }
    if let Some(controller) = ClientController::parse(text) {
        assert_eq!(ClientController::parse(controller.as_str()), Some(controller));
    }
    if let Ok(query) = PersonQuery::parse(text) {
        let _ = query.matches(|_| Some(text));
    }
    drop((parse_roundtrip::<EmailAddress>(text).map(|address| address.masked()), mask_name(text)));
}

fn fuzz_admin_input(text: &str) {
    let _ = (
        parse_roundtrip::<Schedule>(text),
        parse_roundtrip::<DailyTime>(text),
        parse_roundtrip::<LogRule>(text),
        parse_roundtrip::<Colour>(text),
    );
    let _ = parse_roundtrip::<IpNetwork>(text).map(|network| network.contains([192, 0, 2, 1].into()));
    let _ = parse_roundtrip::<HostPort>(text).map(|address| address.ip());
    drop(parse_roundtrip::<SiteUrl>(text).map(|url| (url.host(), url.origin())));
    drop(parse_roundtrip::<WebhookUrl>(text).map(|url| (url.host().len(), url.port(), url.path())));
    drop(parse_roundtrip::<ReceiverUrl>(text));
    drop(parse_roundtrip::<Zone>(text));
    let to_text = |segment| match segment {
        TemplateSegment::Text(text) => text,
        TemplateSegment::Parameter(parameter) => parameter.as_str(),
    };
    assert_eq!(ProviderParameter::split_template(text).map(to_text).collect::<String>(), text);
    EmailTemplate::ALL.iter().for_each(|template| drop(email::check_template(*template, text)));
}

fn fuzz_directory_values(text: &str) {
    drop(ClockZone::UTC.convert_times(text));
    if let Some(at) = utc::parse(text) {
        assert_eq!(utc::parse(&utc::format(at)), Some(at));
    }
    let (name, keywords) = text.split_once('\n').unwrap_or((text, ""));
    let Ok(dn) = DistinguishedName::parse(name) else { return };
    let _ = (dn.syntax_error(), dn.to_windows_format(), dn.domain_part());
    let keywords = keywords.lines().map(str::to_owned).collect();
    let point =
        ExistingPoint { dn, name: name.to_owned(), keywords, bindings: Vec::new(), token: None, fence: None };
    let _ = (point.owner(RealmId(uuid::Uuid::nil())), point.timestamp(), point.urls(), point.version());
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
