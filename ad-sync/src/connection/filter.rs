//! Builds search filters (RFC 4515). No other module does, so that nothing a user types is ever read as filter syntax.

use super::schema::LdapSchema;
use passquorum_domain::directory::{ComputerName, DistinguishedName, LoginName, ObjectGuid, PersonQuery};
use passquorum_domain::ports::{ObjectKind, ObjectQuery};

pub(crate) const USER: &str = super::schema::WINDOWS_USERS;

pub(crate) const ANY_OBJECT: &str = "(objectClass=*)";
pub(crate) const COMPUTER: &str = "(objectCategory=computer)";
/// A domain-local or universal group. A global one has members of its own domain only.
pub(crate) const NON_GLOBAL_GROUP: &str = "(&(objectCategory=group)(!(groupType:1.2.840.113556.1.4.803:=2)))";
/// The *NTDS Settings* of a read-only controller.
pub(crate) const READ_ONLY_CONTROLLER: &str = "(objectClass=nTDSDSARO)";
/// The computer account of a writable domain controller.
pub(crate) const WRITABLE_CONTROLLER: &str =
    "(&(objectCategory=computer)(userAccountControl:1.2.840.113556.1.4.803:=8192))";

/// The users whom a login name may mean. In the domain with this DNS name, every account is also known as
/// `account@domain`.
pub(crate) fn user_by_name(schema: &LdapSchema, name: &LoginName, domain: Option<&str>) -> String {
    name_filter(schema, name, domain, false)
}

/// The same with email aliases. Only a Windows domain has an index of them.
pub(crate) fn user_by_name_or_alias(schema: &LdapSchema, name: &LoginName, domain: Option<&str>) -> String {
    name_filter(schema, name, domain, schema.kind.is_windows_domain())
}

fn name_filter(schema: &LdapSchema, name: &LoginName, domain: Option<&str>, with_aliases: bool) -> String {
    let account_attribute = schema.attribute_name("sAMAccountName");
    match name {
        LoginName::Account { account, .. } => {
            users_where_selective(schema, &[format!("({account_attribute}={})", escape(account))])
        }
        LoginName::Address(address) => {
            let in_domain = address
                .rsplit_once('@')
                .filter(|(_, suffix)| domain.is_some_and(|domain| suffix.to_lowercase() == domain))
                .map(|(account, _)| format!("({account_attribute}={})", escape(account)));
            let address = escape(address);
            let whole =
                (!schema.kind.is_windows_domain()).then(|| format!("({account_attribute}={address})"));
            let alias = with_aliases.then(|| format!("({}=smtp:{address})", PersonQuery::ALIAS_ATTRIBUTE));
            let accounts: String = in_domain.into_iter().chain(whole).chain(alias).collect();
            users_where_selective(
                schema,
                &[format!("(|(userPrincipalName={address})(mail={address}){accounts})")],
            )
        }
        // The attribute's name comes from the configuration, which accepts only valid names.
        LoginName::Value { attribute, value, .. } => users_where_selective(
            schema,
            &[format!("({}={})", schema.attribute_name(attribute), escape(value))],
        ),
    }
}

/// The users who match a search. For a telephone number it matches more: those who have its digits in this order, with
/// anything between them.
pub(crate) fn user_search(schema: &LdapSchema, query: &PersonQuery) -> String {
    let word_filters = |words: &[String], attributes: &[&str], prefix: &str| -> Vec<String> {
        let word_filter =
            |word: &String| {
                any_of(attributes.iter().map(|attribute| {
                    format!("({}={prefix}{}*)", schema.attribute_name(attribute), escape(word))
                }))
            };
        words.iter().map(word_filter).collect()
    };
    match query {
        PersonQuery::Email(address) => {
            users_where_selective(schema, &[format!("(mail={})", escape(address))])
        }
        PersonQuery::Reports(manager) => users_where_selective(schema, &[equal("manager", manager.as_str())]),
        PersonQuery::Names(words) => {
            users_where_selective(schema, &word_filters(words, &["givenName", "sn", "displayName"], ""))
        }
        PersonQuery::Prefixes(words) => {
            let aliases = word_filters(words, &[PersonQuery::ALIAS_ATTRIBUTE], "smtp:");
            let both = word_filters(words, &PersonQuery::INDEXED_ATTRIBUTES, "").into_iter().zip(aliases);
            users_where_selective(
                schema,
                &both.map(|(name, alias)| any_of([name, alias].into_iter())).collect::<Vec<_>>(),
            )
        }
        PersonQuery::Substrings { words, digits } => {
            let by_name =
                format!("(&{})", word_filters(words, &PersonQuery::SCANNED_ATTRIBUTES, "*").concat());
            let by_phone = digits.iter().flat_map(|digits| {
                let spaced: String = digits.bytes().map(|digit| escape([digit]) + "*").collect();
                PersonQuery::PHONE_ATTRIBUTES.map(|attribute| format!("({attribute}=*{spaced})"))
            });
            users_where_selective(schema, &[any_of(std::iter::once(by_name).chain(by_phone))])
        }
    }
}

/// Members of the group, directly or through other groups (LDAP_MATCHING_RULE_IN_CHAIN, MS-ADTS 3.1.1.3.4.4.3).
pub(crate) fn member_in_chain(group: &DistinguishedName) -> String {
    format!("(memberOf:1.2.840.113556.1.4.1941:={})", escape(group.as_str()))
}

pub(crate) fn with_sid(sid: &[u8]) -> String {
    format!("(objectSid={})", escape(sid))
}

/// The users and groups with this description whose names begin with this text.
pub(crate) fn with_description(schema: &LdapSchema, description: &str, name: &str) -> String {
    format!(
        "(&(description={})(cn={}*)(|{}{}))",
        escape(description),
        escape(name),
        schema.user_filter,
        schema.groups.0
    )
}

pub(crate) fn users_where(schema: &LdapSchema, conditions: &[String]) -> String {
    format!("(&{}{})", schema.users(), conditions.concat())
}

/// The same for conditions that few objects meet. They come first: Samba works from left to right, and would else begin with all users.
fn users_where_selective(schema: &LdapSchema, conditions: &[String]) -> String {
    format!("(&{}{})", conditions.concat(), schema.users())
}

/// The users with this `uid`, including those whom the connection's own filter leaves out.
pub(crate) fn uid_holders(schema: &LdapSchema, uid: &str) -> String {
    format!("(&{}(|{}{}))", equal("uid", uid), schema.user_filter, schema.users())
}

/// Those of these objects that meet the condition.
pub(crate) fn among(schema: &LdapSchema, guids: impl Iterator<Item = ObjectGuid>, condition: &str) -> String {
    let term = |guid| equal(schema.attribute_name("objectGUID"), schema.guid_format.encode(guid));
    format!("(&{}{condition})", any_of(guids.map(term)))
}

pub(crate) fn groups_where(condition: &str) -> String {
    format!("(&(objectCategory=group){condition})")
}

pub(crate) fn non_global_groups_where(condition: &str) -> String {
    format!("(&{condition}{NON_GLOBAL_GROUP})")
}

pub(crate) fn any_of(conditions: impl Iterator<Item = String>) -> String {
    format!("(|{})", conditions.collect::<String>())
}

/// Users whose primary group has this relative id.
pub(crate) fn primary_group(rid: u32) -> String {
    format!("(primaryGroupID={rid})")
}

/// Objects whose value of the attribute begins with one of these texts. The attribute's name comes from the
/// configuration, which accepts only valid names.
pub(crate) fn with_prefix(attribute: &str, texts: &[&str]) -> String {
    any_of(texts.iter().map(|text| format!("({attribute}={}*)", escape(text))))
}

/// Objects whose value of the attribute begins with none of these texts.
pub(crate) fn without_prefix(attribute: &str, texts: &[&str]) -> String {
    format!("({attribute}=*)(!{})", with_prefix(attribute, texts))
}

/// The schema's object for the attribute with this name.
pub(crate) fn attribute_by_name(name: &str) -> String {
    format!("(lDAPDisplayName={})", escape(name))
}

/// An assertion value. Every byte that is not a letter, a digit or known to be harmless is written as `\xx`.
fn escape(bytes: impl AsRef<[u8]>) -> String {
    let bytes = bytes.as_ref();
    let mut out = String::with_capacity(bytes.len());
    for &byte in bytes {
        if byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_' | b'.' | b'@') {
            out.push(char::from(byte));
        } else {
            out.push_str(&format!("\\{byte:02x}"));
        }
    }
    out
}

/// The groups, or the OUs and containers, with this name or with this part of a name.
pub(crate) fn object_search(schema: &LdapSchema, query: &ObjectQuery) -> String {
    let wildcard = if query.is_exact { "" } else { "*" };
    let (class, name) = match query.kind {
        ObjectKind::Group => schema.groups,
        ObjectKind::Ou => schema.containers,
    };
    let term = |attribute: &str| format!("({attribute}={wildcard}{}{wildcard})", escape(&query.name));
    if query.kind == ObjectKind::Group && schema.is_microsoft() {
        // Windows shows a group by its logon name, which may differ.
        return format!("(&{class}{})", any_of([name, "sAMAccountName"].into_iter().map(term)));
    }
    format!("(&{class}{})", term(name))
}

pub(crate) fn point_by_name(name: &str) -> String {
    format!("(&(objectClass=serviceConnectionPoint)(cn={}))", escape(name))
}

pub(crate) fn computer_by_name(name: &ComputerName) -> String {
    computers_where(&format!("(sAMAccountName={})", escape(format!("{name}$"))))
}

pub(crate) fn computers_where(condition: &str) -> String {
    format!("(&{COMPUTER}{condition})")
}

/// The user with this identity.
pub(crate) fn user_by_guid(schema: &LdapSchema, guid: ObjectGuid) -> String {
    users_where_selective(
        schema,
        &[equal(schema.attribute_name("objectGUID"), schema.guid_format.encode(guid))],
    )
}

/// The groups and containers with these DNs that meet the condition. OpenLDAP has no index of DNs, so there it matches their namesakes too.
pub(crate) fn objects_by_name(schema: &LdapSchema, names: &[DistinguishedName], condition: &str) -> String {
    if schema.is_microsoft() {
        return format!(
            "(&{}{condition})",
            any_of(names.iter().map(|name| equal("distinguishedName", name.as_str())))
        );
    }
    let named = |(class, attribute): (&str, &str)| {
        let values = names.iter().filter_map(DistinguishedName::first_value);
        format!("(&{class}{})", any_of(values.map(|value| equal(attribute, value))))
    };
    format!("(&(|{}{}){condition})", named(schema.groups), named(schema.containers))
}

pub(crate) fn objects_by_guid(schema: &LdapSchema, ids: &[ObjectGuid]) -> String {
    any_of(ids.iter().map(|id| equal(schema.attribute_name("objectGUID"), schema.guid_format.encode(*id))))
}

pub(crate) fn equal(attribute: &str, value: impl AsRef<[u8]>) -> String {
    format!("({attribute}={})", escape(value))
}

/// True if the bound account may search by the attribute, and undefined otherwise (RFC 4511, 4.5.1.7).
pub(crate) fn visibility_probe(attribute: &str) -> String {
    format!("(|({attribute}=*)(!({attribute}=*)))")
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn unescape(value: &str) -> Vec<u8> {
        let mut bytes = value.bytes();
        let mut out = Vec::new();
        while let Some(byte) = bytes.next() {
            if byte == b'\\' {
                let digits = [bytes.next().unwrap(), bytes.next().unwrap()];
                out.push(u8::from_str_radix(std::str::from_utf8(&digits).unwrap(), 16).unwrap());
            } else {
                out.push(byte);
            }
        }
        out
    }

    fn account(account: String) -> LoginName {
        LoginName::Account { domain: None, account }
    }

    fn employee(value: String) -> LoginName {
        LoginName::Value { domain: None, attribute: "employeeID".to_owned(), value }
    }

    #[test]
    fn filter_syntax_in_a_name_is_only_text() {
        let filter = user_by_name(&LdapSchema::ACTIVE_DIRECTORY, &account("*)(uid=*".to_owned()), None);
        assert!(filter.contains("(sAMAccountName=\\2a\\29\\28uid\\3d\\2a)(&"), "{filter}");
        let typed = LoginName::Address("a*)(mail=*@B".to_owned());
        let filter = user_by_name_or_alias(&LdapSchema::ACTIVE_DIRECTORY, &typed, None);
        assert!(filter.contains(&format!("(proxyAddresses=smtp:{})", escape("a*)(mail=*@B"))), "{filter}");
        let filter = user_by_name(&LdapSchema::ACTIVE_DIRECTORY, &typed, Some("b"));
        assert_eq!(filter.matches('*').count(), 0, "{filter}");
        assert!(filter.contains("(sAMAccountName=a\\2a\\29\\28mail\\3d\\2a))(&"), "{filter}");
        assert!(
            !user_by_name(&LdapSchema::ACTIVE_DIRECTORY, &typed, Some("c")).contains("sAMAccountName="),
            "of another domain"
        );
        let filter = user_by_name(&LdapSchema::ACTIVE_DIRECTORY, &employee("1*)(cn=*".to_owned()), None);
        assert!(filter.contains("(employeeID=1\\2a\\29\\28cn\\3d\\2a)(&"), "{filter}");
    }

    proptest! {
        #[test]
        fn any_text_survives_as_itself_and_adds_no_syntax(text in any::<String>()) {
            let escaped = escape(&text);
            prop_assert!(!escaped.contains(['*', '(', ')', '\0', '=']));
            prop_assert_eq!(unescape(&escaped), text.as_bytes());
        }

        #[test]
        fn the_structure_of_a_filter_does_not_depend_on_what_was_typed(text in "\\PC{1,40}|[*()\\\\=&|!]{1,20}") {
            let shape = |filter: &str| filter.matches(['(', ')', '&', '|', '!']).collect::<String>();
            for name in [account, LoginName::Address, employee] {
                let (name, plain) = (name(text.clone()), name("x".to_owned()));
                let filter = user_by_name(&LdapSchema::ACTIVE_DIRECTORY, &name, None);
                prop_assert_eq!(shape(&filter), shape(&user_by_name(&LdapSchema::ACTIVE_DIRECTORY, &plain, None)));
                prop_assert!(ldap3::parse_filter(&filter).is_ok(), "{}", filter);
            }
            let queries: [fn(String) -> PersonQuery; 4] = [
                PersonQuery::Email,
                |word| PersonQuery::Names(vec![word]),
                |word| PersonQuery::Prefixes(vec![word]),
                |word| PersonQuery::Substrings { words: vec![word], digits: Some("123".to_owned()) },
            ];
            for query in queries {
                let (filter, plain) = (user_search(&LdapSchema::ACTIVE_DIRECTORY, &query(text.clone())), user_search(&LdapSchema::ACTIVE_DIRECTORY, &query("x".to_owned())));
                prop_assert_eq!(shape(&filter), shape(&plain));
                prop_assert_eq!(filter.matches('*').count(), plain.matches('*').count());
                prop_assert!(ldap3::parse_filter(&filter).is_ok(), "{}", filter);
            }
            let group = DistinguishedName::parse(&format!("CN={text},DC=x"));
            if let Ok(group) = group {
                prop_assert!(ldap3::parse_filter(member_in_chain(&group)).is_ok());
                let holding = any_of([with_sid(text.as_bytes()), equal("member", group.as_str())].into_iter());
                prop_assert!(ldap3::parse_filter(&holding).is_ok(), "{}", holding);
            }
        }
    }
}
