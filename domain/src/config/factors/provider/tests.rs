//! Tests of the checks of a provider.

use super::*;
use crate::config::factors::FactorConfigError;
use crate::config::{ConfigValidator, ValidationError};
use proptest::prelude::*;

/// The faults of a template with an account, after a change. No test here seals a password.
fn faults(
    template: ProviderTemplate,
    change: impl FnOnce(&mut MessageProvider),
) -> Vec<(String, ProviderConfigError)> {
    let blank = template.to_provider(template.key().parse().unwrap());
    let mut provider = MessageProvider { user: "account".into(), sender_id: "Example".into(), ..blank };
    change(&mut provider);
    let mut validator = ConfigValidator {
        rules: crate::config::ValidationRules::Current,
        connections: [].into(),
        sends_email: false,
        factors: Box::default(),
        problems: Vec::new(),
    };
    validator.check_provider("", &provider);
    let found = validator.problems.into_iter().map(|problem| match problem.error {
        ValidationError::Factor(FactorConfigError::Provider(fault)) => (problem.field, fault),
        other => panic!("{}: {other}", problem.field),
    });
    let (password, others): (Vec<_>, Vec<_>) = found.partition(|(field, _)| field == ".password");
    assert_eq!(password.len(), 1);
    others
}

#[test]
fn every_template_lacks_only_its_account() {
    for template in ProviderTemplate::ALL {
        assert_eq!(faults(template, |_| {}), [], "{template:?}");
    }
}

#[test]
fn no_value_can_choose_the_server_and_nothing_leaves_the_host_in_clear() {
    let with = |url: &str| faults(ProviderTemplate::TwilioSms, |one| one.start.url = url.into());
    for url in
        ["https://%ACCOUNT%.example.test/", "https://example.test%TO%", "http://example.test/", "%TO%", ""]
    {
        assert_eq!(with(url), [(".start.url".to_owned(), ProviderConfigError::Url)], "{url}");
    }
    assert_eq!(with("http://127.0.0.1:8088/%USER%?to=%TO%&mark=%EF%BB%BF"), []);
}

#[test]
fn settings_under_which_a_wrong_user_or_no_user_would_pass_are_refused() {
    use ProviderConfigError::*;
    use ProviderTemplate::{StarlingCode, StarlingPush, TwilioSms};
    type Change = fn(&mut MessageProvider);
    let cases: [(ProviderTemplate, Change, &str, ProviderConfigError); 13] = [
        (TwilioSms, |one| one.message = "Hello".into(), ".message", Lacks(ProviderParameter::Code)),
        (
            TwilioSms,
            |one| one.message = "%CODE% %PASS%".into(),
            ".message",
            Misplaced(ProviderParameter::Pass),
        ),
        (TwilioSms, |one| one.start.body.push_str("&a=%PHONE%"), ".start.body", UnknownParameter),
        (TwilioSms, |one| one.start.body.push_str("&a=%to%"), ".start.body", UnknownParameter),
        (TwilioSms, |one| one.start.headers.push("Host: other".into()), ".start.headers", Header),
        (TwilioSms, |one| one.start.statuses = vec!["200".into(), "302".into()], ".start.statuses", Status),
        (TwilioSms, |one| one.start.accepted = "(".into(), ".start.accepted", Pattern),
        (TwilioSms, |one| one.allowed_prefixes.push("49".into()), ".allowed_prefixes", Prefix),
        (StarlingPush, |one| one.poll.as_mut().unwrap().accepted.clear(), ".poll.accepted", NoVerdict),
        (
            StarlingPush,
            |one| one.poll.as_mut().unwrap().accepted = "ok|".into(),
            ".poll.accepted",
            MatchesNothing,
        ),
        (
            StarlingPush,
            |one| one.poll.as_mut().unwrap().url = "https://a.test/%ACCOUNT%".into(),
            ".poll.url",
            NoRequest,
        ),
        (
            StarlingPush,
            |one| one.start.reference.clear(),
            ".poll.url",
            Misplaced(ProviderParameter::Reference),
        ),
        (StarlingCode, |one| one.check.as_mut().unwrap().statuses.clear(), ".check.accepted", NoVerdict),
    ];
    for (template, change, field, fault) in cases {
        assert_eq!(faults(template, change), [(field.to_owned(), fault)]);
    }
}

proptest! {
    #[test]
    fn the_pieces_of_any_template_make_it_up_again(template in "(%|%TO%|%CODE%|TO|%20|\\PC){0,30}") {
        let written = ProviderParameter::split_template(&template).map(|segment| match segment {
            TemplateSegment::Text(text) => text,
            TemplateSegment::Parameter(parameter) => parameter.as_str(),
        });
        prop_assert_eq!(written.collect::<String>(), template.as_str());
    }
}
