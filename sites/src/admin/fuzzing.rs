//! The part of the fuzz targets that needs this module's own forms.

use super::form::duration;
use super::form::fields::FormReader;
use super::form::translations::TranslationLanguages;
use super::manual::markdown;
use super::policy::methods_form::MethodsContext;
use super::policy::policy_form;
use passquorum_domain::config::{ConfigChange, DirectoryEndpoint, DomainConnection, RealmConfig};
use passquorum_domain::types::ids::{ConnectionId, PolicyId};
use passquorum_sites_engine::configuration::delegation::AccountName;
use passquorum_sites_engine::visitor::FormData;
use uuid::Uuid;

/// Parses a text as the name of an access account, as a length of time, and as a page of the manual.
pub(crate) fn text(text: &str) {
    drop(text.parse::<AccountName>());
    if let Some(seconds) = duration::parse_seconds(text) {
        assert_eq!(duration::parse_seconds(&duration::format_seconds(seconds)), Some(seconds));
    }
    markdown::to_html(text, &|target| Some(target.to_owned()));
}

/// Parses a form as a policy, and builds the form's sections again from the result.
pub(crate) fn fields(form: FormData) {
    let mut config = RealmConfig::empty();
    config.connections.push(DomainConnection {
        id: ConnectionId(Uuid::from_u128(1)),
        alias: "EXAMPLE".into(),
        endpoint: DirectoryEndpoint::Embedded,
        profile_attribute: "comment".into(),
        former_profile_attribute: None,
    });
    let current = policy_form::new_policy(PolicyId(Uuid::from_u128(2)), || Uuid::from_u128(3));
    let mut fields = FormReader::new(form);
    let policy = policy_form::read_policy(&mut fields, &current, &config, || Uuid::from_u128(4));
    fields.take_problems();
    policy_form::sections(&policy, &config, &TranslationLanguages::default(), &MethodsContext::default());
    if let Err(problems) = config.with_change(ConfigChange::PutPolicy(Box::new(policy.clone()))) {
        policy_form::locate_problems(problems, &policy);
    }
}
