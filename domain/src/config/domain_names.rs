//! Resolves a typed domain name to connections, and recognises a connection's access account.

use super::{DirectoryEndpoint, DomainConnection, LdapsSettings, RealmConfig};
use crate::directory::{DistinguishedName, LoginName, UserRecord, implicit_upn};
use crate::types::ids::ConnectionId;

impl RealmConfig {
    /// Resolves the domain in `DOMAIN\name`. Tries the alias, then the DNS name, then the first label of the DNS name,
    /// which is a domain's default NetBIOS name. Among aliases that count as equal the exact one wins, and each connection's id works too.
    #[must_use]
    pub fn resolve_domain(&self, domain: &str) -> Vec<&DomainConnection> {
        let domain = domain.to_lowercase();
        let select = |predicate: &dyn Fn(&DomainConnection) -> bool| {
            self.user_connections().filter(|connection| predicate(connection)).collect::<Vec<_>>()
        };
        let exact = select(&|connection| {
            connection.alias.to_lowercase() == domain || connection.id.to_string() == domain
        });
        if !exact.is_empty() {
            return exact;
        }
        let by_alias = select(&|connection| passquorum_text::eq_folded(&connection.alias, &domain));
        if !by_alias.is_empty() {
            return by_alias;
        }
        let by_dns = select(&|connection| connection.dns_domain().is_some_and(|name| name == domain));
        if !by_dns.is_empty() {
            return by_dns;
        }
        select(&|connection| {
            connection.dns_domain().is_some_and(|name| name.split('.').next() == Some(domain.as_str()))
        })
    }

    /// `ALIAS\account`. It has the connection's id instead if a typed name cannot tell the alias from another one.
    #[must_use]
    pub fn logon_name(&self, connection: ConnectionId, account: &str) -> String {
        let alias = self.connection(connection).map_or("", |connection| connection.alias.as_str());
        let found = self.resolve_domain(passquorum_text::strip_invisible(alias).trim_start());
        if found.iter().all(|found| found.id == connection) {
            format!("{alias}\\{account}")
        } else {
            format!("{connection}\\{account}")
        }
    }

    /// Whether a policy names this connection, or another one that may show the same users.
    #[must_use]
    pub fn may_serve_users_of(&self, connection: &DomainConnection) -> bool {
        let scopes = self.policies.iter().flat_map(|policy| &policy.scope);
        let mut in_scope = scopes.filter_map(|scope| self.connection(scope.connection));
        in_scope.any(|in_scope| in_scope.id == connection.id || in_scope.may_share_users(connection))
    }

    /// Whether one logon name can belong to two accounts.
    #[must_use]
    pub fn has_several_domains(&self) -> bool {
        let next = self.user_connections().skip(1);
        self.user_connections().zip(next).any(|(one, other)| !self.is_same_domain(one.id, other.id))
    }

    /// Whether two connections lead to the same domain.
    #[must_use]
    pub fn is_same_domain(&self, one: ConnectionId, other: ConnectionId) -> bool {
        let domain = |id| self.connection(id).and_then(|one| Some((one.kind(), one.dns_domain()?)));
        one == other || domain(one).is_some_and(|name| Some(name) == domain(other))
    }
}

impl DomainConnection {
    #[must_use]
    pub fn dns_domain(&self) -> Option<String> {
        match &self.endpoint {
            DirectoryEndpoint::Ldaps(ldaps) => ldaps.base.dns_domain(),
            DirectoryEndpoint::Embedded => None,
        }
    }

    /// Whether the user is this connection's access account, in whatever notation that is configured.
    #[must_use]
    pub fn is_access_account(&self, user: &UserRecord) -> bool {
        match &self.endpoint {
            DirectoryEndpoint::Ldaps(ldaps) => ldaps.is_access_account(user),
            DirectoryEndpoint::Embedded => false,
        }
    }
}

impl LdapsSettings {
    fn is_access_account(&self, user: &UserRecord) -> bool {
        let same = |one: &str, other: &str| one.to_lowercase() == other.to_lowercase();
        if DistinguishedName::parse(&self.bind_name).is_ok_and(|name| name.is_same(&user.dn)) {
            return true;
        }
        match LoginName::parse(&self.bind_name) {
            Ok(LoginName::Address(address)) => {
                let implicit = implicit_upn(&user.account, &user.dn);
                [user.upn.as_deref(), implicit.as_deref()]
                    .into_iter()
                    .flatten()
                    .any(|name| same(name, &address))
            }
            Ok(LoginName::Account { account, .. }) => {
                same(&account, &user.account) && self.base.dns_domain() == user.dn.dns_domain()
            }
            Ok(LoginName::Value { .. }) | Err(_) => false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::directory::{AccountStatus, ObjectGuid, UserRef};
    use crate::types::blob::Blob;
    use crate::types::sealed::Sealed;
    use uuid::Uuid;

    fn connection(alias: &str, base: &str, bind_name: &str) -> DomainConnection {
        DomainConnection {
            id: ConnectionId(Uuid::nil()),
            alias: alias.to_owned(),
            endpoint: DirectoryEndpoint::Ldaps(LdapsSettings {
                servers: Vec::new(),
                base: DistinguishedName::parse(base).unwrap(),
                authorities: String::new(),
                bind_name: bind_name.to_owned(),
                bind_password: Sealed(Blob::from(Vec::new())),
                push_sites: Vec::new(),
                kind: Default::default(),
                passwords_only: false,
                user_filter: None,
                disabled_filter: None,
                client_certificate: None,
                protected_groups: Vec::new(),
            }),
            profile_attribute: "comment".to_owned(),
            former_profile_attribute: None,
        }
    }

    #[test]
    fn a_domain_is_meant_by_its_alias_its_dns_name_or_its_short_name() {
        let mut config = RealmConfig::empty();
        config.connections = vec![
            connection("Berlin", "OU=People,DC=corp,DC=example", "svc"),
            connection("corp.test", "DC=other,DC=example", "svc"),
            connection("Bonn", "DC=Corp,DC=test", "svc"),
        ];
        let called = |name: &str| {
            config.resolve_domain(name).into_iter().map(|one| one.alias.as_str()).collect::<Vec<_>>()
        };
        assert_eq!(called("BERLIN"), ["Berlin"]);
        assert_eq!(called("Corp.Example"), ["Berlin"]);
        assert_eq!(called("CORP"), ["Berlin", "Bonn"]);
        assert_eq!(called("corp.test"), ["corp.test"], "an alias goes before a domain's own name");
        assert_eq!(called("example"), Vec::<&str>::new());
    }

    #[test]
    fn the_access_account_is_known_in_every_form_that_a_bind_takes() {
        let user = UserRecord {
            user: UserRef {
                connection: ConnectionId(Uuid::nil()),
                guid: ObjectGuid([1; 16]),
                dc: String::new(),
            },
            dn: DistinguishedName::parse("CN=Svc Sspr,OU=Svc,DC=corp,DC=example").unwrap(),
            account: "svc-sspr".to_owned(),
            upn: Some("sspr@mail.example".to_owned()),
            display_name: "svc-sspr".to_owned(),
            email: None,
            status: AccountStatus::default(),
            password_set: None,
        };
        let is_it =
            |bind_name: &str| connection("A", "DC=corp,DC=example", bind_name).is_access_account(&user);
        for name in [
            "cn=svc sspr, ou=svc, dc=corp, dc=example",
            "SSPR@mail.example",
            "Svc-Sspr@corp.example",
            "CORP\\svc-sspr",
            "corp.example\\SVC-SSPR",
            "svc-sspr",
        ] {
            assert!(is_it(name), "{name}");
        }
        for name in ["svc", "svc-sspr@mail.example", "CN=svc-sspr,DC=corp,DC=example", "CORP\\sspr", ""] {
            assert!(!is_it(name), "{name}");
        }
        assert!(
            !connection("B", "DC=other,DC=example", "svc-sspr").is_access_account(&user),
            "another domain's"
        );
    }
}
