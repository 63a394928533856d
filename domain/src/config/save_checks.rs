//! Checks that apply only when an administrator saves: values that can never work. Values that are in force already
//! pass, since a realm that was configured before these checks must stay editable.

use super::{ConfigChange, ConfigProblem, DirectoryEndpoint, ImageFormat, Logo, NamedObject, RealmConfig};
use crate::directory::ServerEntry;
use crate::policy::scope::UserScope;
use crate::types::ids::ConnectionId;

/// A value that can never work.
#[derive(Debug, Clone, PartialEq, Eq)]
struct UnusableValue {
    value: String,
    problem: ConfigProblem,
}

impl NamedObject<'_> {
    fn name_error(&self) -> Option<String> {
        let is_ou = || self.name.as_str().trim_start().to_lowercase().starts_with("ou=");
        match self.name.syntax_error() {
            Some(reason) => Some(reason.to_string()),
            None if self.is_group && is_ou() => Some(
                "this is an OU, not a group: enter it under OUs, or enter a group such as CN=Staff,..."
                    .to_owned(),
            ),
            None => None,
        }
    }
}

impl RealmConfig {
    /// Values that a change would add and that can never work. An invalid change has none: its other problems
    /// come first.
    #[must_use]
    pub fn new_unusable_problems(&self, change: &ConfigChange) -> Vec<ConfigProblem> {
        let Ok(next) = self.with_change(change.clone()) else { return Vec::new() };
        let current = self.unusable_values();
        let is_existing =
            |unusable: &UnusableValue| current.iter().any(|existing| existing.value == unusable.value);
        next.unusable_values()
            .into_iter()
            .filter(|unusable| !is_existing(unusable))
            .map(|unusable| unusable.problem)
            .collect()
    }

    /// Values that can never work and are tolerated, since they were there before these checks.
    #[must_use]
    pub fn unusable_problems(&self) -> Vec<ConfigProblem> {
        self.unusable_values().into_iter().map(|unusable| unusable.problem).collect()
    }

    fn unusable_values(&self) -> Vec<UnusableValue> {
        let mut values = Vec::new();
        let mut add = |field: String, value: &str, message: String| {
            values.push(UnusableValue { value: value.to_owned(), problem: ConfigProblem { field, message } });
        };
        for (index, connection) in self.connections.iter().enumerate() {
            let path = format!("connections[{index}]");
            let earlier = self.connections.iter().take(index);
            for other in earlier.filter(|other| passquorum_text::eq_folded(&other.alias, &connection.alias)) {
                let pair = format!("{} {}", other.id.min(connection.id), other.id.max(connection.id));
                let message =
                    format!("users cannot tell this alias from {:?}; choose another one", other.alias);
                add(format!("{path}.alias"), &pair, message);
            }
            let DirectoryEndpoint::Ldaps(ldaps) = &connection.endpoint else { continue };
            if ldaps.base.syntax_error().is_some() {
                add(format!("{path}.base"), ldaps.base.as_str(), INVALID_BASE_MESSAGE.to_owned());
            }
            for (index, server) in ldaps.servers.iter().enumerate() {
                if let Err(reason) = ServerEntry::parse_strict(server, &ldaps.base) {
                    add(format!("{path}.servers[{index}]"), server, reason.to_string());
                }
            }
        }
        for (field, time) in self.general.daily_times().filter(|(_, time)| !time.zone().is_known()) {
            let zone = time.zone().to_string();
            add(
                format!("general.{field}"),
                &zone,
                format!("{zone} is not a time zone; use one such as Europe/Berlin"),
            );
        }
        let factors = &self.general.factors;
        let branding = &self.general.branding;
        if let Some(domain) = factors.shared_passkey_domain().filter(|domain| !domain.contains('.')) {
            let reason = format!(
                "browsers refuse {domain} as a passkey domain; put the sites into one domain, such as corp.{domain}"
            );
            add("general.factors.passkey_domain".to_owned(), &domain, reason);
        }
        for (field, logo) in [("logo", &branding.logo), ("dark_logo", &branding.dark_logo)] {
            if let Some((logo, reason)) = logo.as_ref().and_then(|logo| Some((logo, logo.find_defect()?))) {
                add(format!("general.looks.{field}"), logo.hash(), reason.to_owned());
            }
        }
        for (index, policy) in self.policies.iter().enumerate() {
            let Some(logo) = policy.email.logo.clone().map(Logo::from) else { continue };
            let defect = match logo.detect_format() {
                Ok(ImageFormat::Svg) => Some("emails cannot show an SVG logo; use a PNG or a JPEG"),
                _ => logo.find_defect(),
            };
            if let Some(reason) = defect {
                add(format!("policies[{index}].mail.logo"), logo.hash(), reason.to_owned());
            }
        }
        for object in self.named_objects() {
            if let Some(reason) = object.name_error() {
                add(object.field, object.name.as_str(), format!("{}: {reason}", object.name));
            }
        }
        values
    }

    /// About how many characters a profile takes in the directory, for users of a connection.
    #[must_use]
    pub fn profile_size(&self, connection: ConnectionId) -> u32 {
        let serves = |scope: &UserScope| scope.connection == connection;
        let policies = self.policies.iter().filter(|policy| policy.scope.iter().any(serves));
        let answers =
            policies.map(|policy| policy.qa.answers_to_register()).max().unwrap_or(DEFAULT_ANSWER_COUNT);
        u32::try_from(answers)
            .unwrap_or(u32::MAX)
            .saturating_mul(CHARS_PER_ANSWER)
            .saturating_add(PROFILE_OVERHEAD_CHARS)
    }

    /// Returns a warning for each profile attribute that is new in `next` and known to be too small.
    #[must_use]
    pub fn attribute_size_warnings(&self, next: &Self) -> Vec<String> {
        let changed = next.windows_domains().filter(|after| {
            let before = self.connection(after.id);
            before.is_none_or(|before| before.profile_attribute != after.profile_attribute)
        });
        let too_small = changed.filter_map(|connection| {
            let attribute = &connection.profile_attribute;
            let capacity = attribute_capacity(attribute)?;
            let needed = next.profile_size(connection.id);
            (capacity < needed).then(|| {
                format!(
                    "{attribute} takes {capacity} characters in Active Directory, and a profile of {} needs about {needed}: nobody could \
                     register. Choose another attribute, such as comment.",
                    connection.alias
                )
            })
        });
        too_small.collect()
    }
}

/// The message for an invalid search base.
pub const INVALID_BASE_MESSAGE: &str = "use a distinguished name such as DC=corp,DC=example";

/// The approximate characters per answer in a stored profile: salt, hash and question as JSON, sealed, in base64.
const CHARS_PER_ANSWER: u32 = 480;
const PROFILE_OVERHEAD_CHARS: u32 = 180;
/// How many answers a new policy requires.
const DEFAULT_ANSWER_COUNT: usize = 3;

/// The sizes of attributes that administrators like to use for profiles (Active Directory's own schema and
/// that of Exchange).
fn attribute_capacity(attribute: &str) -> Option<u32> {
    let attribute = attribute.to_lowercase();
    if let Some(number) = attribute.strip_prefix("extensionattribute") {
        return match number.parse() {
            Ok(1_u8..=10) => Some(1024),
            Ok(11..=15) => Some(2048),
            _ => None,
        };
    }
    match attribute.as_str() {
        "info" | "description" | "admindescription" | "streetaddress" | "street" => Some(1024),
        "displayname" | "employeetype" | "division" => Some(256),
        "title" | "physicaldeliveryofficename" => Some(128),
        "department" | "company" | "pager" | "ipphone" | "homephone" | "telephonenumber" => Some(64),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::{DomainConnection, GeneralSettings, LdapsSettings};
    use crate::directory::DistinguishedName;
    use crate::policy::scope::RoleScope;
    use crate::types::blob::Blob;
    use crate::types::sealed::Sealed;
    use uuid::Uuid;

    const ID: ConnectionId = ConnectionId(Uuid::from_u128(1));

    fn dn(text: &str) -> DistinguishedName {
        DistinguishedName::parse(text).unwrap()
    }

    fn connection(server: &str, base: &str, attribute: &str) -> ConfigChange {
        ConfigChange::PutConnection(Box::new(DomainConnection {
            id: ID,
            alias: "CORP".to_owned(),
            endpoint: DirectoryEndpoint::Ldaps(LdapsSettings {
                servers: vec![server.to_owned()],
                base: dn(base),
                authorities: "-----BEGIN CERTIFICATE-----".to_owned(),
                bind_name: "svc".to_owned(),
                bind_password: Sealed(Blob::from(Vec::new())),
                push_sites: Vec::new(),
                kind: Default::default(),
                passwords_only: false,
                user_filter: None,
                disabled_filter: None,
                client_certificate: None,
                protected_groups: Vec::new(),
            }),
            profile_attribute: attribute.to_owned(),
            former_profile_attribute: None,
        }))
    }

    fn fields(problems: &[ConfigProblem]) -> Vec<&str> {
        problems.iter().map(|problem| problem.field.as_str()).collect()
    }

    #[test]
    fn a_zone_a_passkey_domain_and_a_logo_that_cannot_work_are_refused() {
        let refused = |edit: &dyn Fn(&mut GeneralSettings)| {
            let mut general = RealmConfig::empty().general;
            edit(&mut general);
            fields(&RealmConfig::empty().new_unusable_problems(&ConfigChange::SetGeneral(general))).concat()
        };
        let zone = |time: &str| refused(&|general| general.daily_tasks = time.parse().unwrap());
        assert_eq!([zone("07:00 europe/berlin"), zone("07:00 Europe/Berln")], ["", "general.daily_tasks"]);
        let domain = |name: &str| {
            let factors = serde_json::json!({ "sites": ["https://pw.corp.example"], "passkey_domain": name });
            refused(&|general| general.factors = serde_json::from_value(factors.clone()).unwrap())
        };
        assert_eq!([domain("corp.example"), domain("example")], ["", "general.factors.passkey_domain"]);
        let logo = |bytes: &[u8]| refused(&|general| general.branding.logo = Some(bytes.to_vec().into()));
        assert_eq!(logo(b"<!-- <a> --><svg xmlns='http://www.w3.org/2000/svg'/>"), "");
        for broken in
            [b"<svg></svg>".as_slice(), b"<svg xmlns='http://www.w3.org/2000/svg'><g>", b"\xff\xd8\xff\x00"]
        {
            assert_eq!(logo(broken), "general.looks.logo");
        }
    }

    #[test]
    fn unusable_settings_are_rejected_only_when_new() {
        let empty = RealmConfig::empty();
        let good = connection("ldaps://dc1", "DC=corp,DC=example", "comment");
        assert_eq!(empty.new_unusable_problems(&good), Vec::new());
        let port = connection("ldaps://dc1:3269", "DC=corp,DC=example", "comment");
        assert_eq!(fields(&empty.new_unusable_problems(&port)), ["connections[0].servers[0]"]);
        let base = connection("ldaps://dc1", "LDAP://DC=corp", "comment");
        let problems = empty.new_unusable_problems(&base);
        assert_eq!(fields(&problems), ["connections[0].base"]);
        assert_eq!(problems[0].message, "use a distinguished name such as DC=corp,DC=example");

        let stored = empty.with_change(port).unwrap();
        let other_attribute = connection("ldaps://dc1:3269", "DC=corp,DC=example", "info");
        assert_eq!(stored.new_unusable_problems(&other_attribute), Vec::new());
        assert_eq!(fields(&stored.unusable_problems()), ["connections[0].servers[0]"]);
    }

    #[test]
    fn every_group_and_ou_reference_is_validated() {
        let mut config = RealmConfig::empty();
        let role = |group: &str| RoleScope { connection: ID, group: dn(group) };
        config.administrators = vec![role("LDAP://CN=Admins,DC=x").into()];
        config.helpdesk = vec![role("CN=Desk,DC=x"), role("CN=Desk,DC=x CN=Other,DC=x")];
        config.general.leavers = vec![UserScope {
            allowed_groups: vec![dn("OU=Left,DC=x")],
            allowed_ous: vec![dn("OU=Left,DC=x")],
            denied_ous: vec![dn("OU=A,DC=x;OU=B,DC=x")],
            ..UserScope::empty(ID)
        }];
        let expected = [
            "administrators[0].group",
            "helpdesk[1].group",
            "general.leavers[0].allowed_groups[0]",
            "general.leavers[0].denied_ous[0]",
        ];
        assert_eq!(fields(&config.unusable_problems()), expected);
    }

    #[test]
    fn an_attribute_that_no_profile_fits_into_is_named_when_it_is_chosen() {
        let empty = RealmConfig::empty();
        let with = |attribute| empty.with_change(connection("ldaps://dc1", "DC=corp", attribute)).unwrap();
        for attribute in ["info", "extensionAttribute1", "Description", "department"] {
            let next = with(attribute);
            assert!(empty.attribute_size_warnings(&next)[0].contains(attribute), "{attribute}");
            assert_eq!(next.attribute_size_warnings(&next), Vec::<String>::new(), "it is stored already");
        }
        for attribute in ["comment", "extensionAttribute15", "carLicense", "myOwn"] {
            assert_eq!(empty.attribute_size_warnings(&with(attribute)), Vec::<String>::new(), "{attribute}");
        }
    }
}
