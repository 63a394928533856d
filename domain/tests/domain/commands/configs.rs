//! Draws changes of the configuration: of those settings that `apply` reads.

use super::draw::{Draw, one_of};
use passquorum_domain::config::{ConfigChange, GeneralSettings, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::policy::scope::RoleScope;
use passquorum_domain::types::ids::{ConnectionId, PolicyId};
use serde_json::json;
use std::sync::LazyLock;
use uuid::Uuid;

pub(super) const RADIUS_SERVER: &str = "radius.example:1812";

/// Has two directories, and all that some command needs to be accepted.
pub(super) static FULL_CONFIG: LazyLock<RealmConfig> = LazyLock::new(|| {
    let [one, two] = [1, 2].map(Uuid::from_u128);
    let mut config = json!(RealmConfig::empty());
    config["connections"] = json!([
        { "id": one, "alias": "ONE", "endpoint": "Embedded", "profile_attribute": "comment" },
        { "id": two, "alias": "TWO", "profile_attribute": "carLicense", "endpoint": { "Ldaps": {
            "kind": "openldap",
            "servers": ["ldaps://ldap.example"],
            "base": "DC=example",
            "authorities": "-----BEGIN CERTIFICATE-----",
            "bind_name": "CN=service,DC=example",
            "bind_password": "AAE=",
        }}},
    ]);
    config["policies"] = json!([{
        "id": one,
        "name": "Everyone",
        "scope": [],
        "qa": {
            "questions": [{ "id": one, "kind": "mandatory", "text": "A question?" }],
            "optional_to_register": 0,
            "user_defined_to_register": 0,
            "min_question_length": 10,
            "min_answer_length": 3,
            "reject_same_answer": true,
            "reject_answer_in_question": true,
        },
        "lockout": { "threshold": 3, "duration": "15m", "reset_after": "15m" },
        "password_rules": [],
        "workflows": [],
        "helpdesk": { "another_way": true, "verification": { "questions": 1, "valid_for": "15m" } },
        "safeguards": { "approvers": ["staff", "manager"], "separate_counters": true, "max_failures": 100 },
    }]);
    let general = &mut config["general"];
    general["attempts"] = json!({ "staff_max_failures": 100 });
    general["webhooks"] = json!([{
        "id": one, "name": "SIEM", "url": "https://siem.example", "secret": "AAE=", "events": ["everything"],
    }]);
    general["factors"] = json!({
        "passkey_domain": "one.example",
        "staff": { "bulk_approval": true },
        "radius": {
            "label": "Token",
            "user_attribute": "sAMAccountName",
            "nas_identifier": "realm",
            "servers": [{ "address": RADIUS_SERVER, "secret": "AAE=", "timeout": "5s" }],
        },
    });
    serde_json::from_value(config).unwrap()
});

impl Draw<'_> {
    pub(super) fn connection(&self) -> ConnectionId {
        ConnectionId(Uuid::from_u128(self.pick(&[1, 2])))
    }

    pub(super) fn group(&self) -> DistinguishedName {
        DistinguishedName::parse(&format!("CN={},DC=example", self.number())).unwrap()
    }

    pub(super) fn role_scope(&self) -> RoleScope {
        RoleScope { connection: ConnectionId(Uuid::from_u128(1)), group: self.group() }
    }

    pub(super) fn config_change(&self) -> ConfigChange {
        one_of!(self, ConfigChange:
            2 * SetGeneral(self.general_settings()),
            PutConnection(Box::new(self.pick(&FULL_CONFIG.connections))),
            4 * RemoveConnection(ConnectionId(Uuid::from_u128(2))),
            PutPolicy(Box::new(self.pick(&FULL_CONFIG.policies))),
            RemovePolicy(self.id(PolicyId)),
            SetAdministrators(vec![self.role_scope().into()]),
            SetHelpdesk(vec![self.role_scope()]),
            Replace(Box::new(RealmConfig { general: self.general_settings(), ..FULL_CONFIG.clone() })),
        )
    }

    fn general_settings(&self) -> GeneralSettings {
        let mut general = FULL_CONFIG.general.clone();
        general.webhooks.retain(|_| self.flag());
        general.factors.passkey_domain = self.maybe("two.example".into());
        general.factors.staff.bulk_approval = self.flag();
        general.history.retention_days = self.pick(&[40, 400]);
        general
    }
}
