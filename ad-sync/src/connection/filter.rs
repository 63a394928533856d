//! Builds search filters (RFC 4515). No other module does, so that nothing a user types is ever read as filter syntax.

use super::schema::LdapSchema;
use passquorum_domain::directory::{ComputerName, DistinguishedName, LoginName, ObjectGuid, PersonQuery};
use passquorum_domain::ports::{ObjectKind, ObjectQuery};

pub(crate) const USER: &str = LdapSchema::ACTIVE_DIRECTORY.users;

pub(crate) const ANY_OBJECT: &str = "(objectClass=*)";
pub(crate) const COMPUTER: &str = "(objectCategory=computer)";
/// The *NTDS Settings* of a read-only controller.
pub(crate) const READ_ONLY_CONTROLLER: &str = "(objectClass=nTDSDSARO)";
/// The computer account of a writable domain controller.
pub(crate) const WRITABLE_CONTROLLER: &str =
    "(&(objectCategory=computer)(userAccountControl:1.2.840.113556.1.4.803:=8192))";

/// The users whom a login name may mean. In the domain with this DNS name, every account is also known as
/// `account@domain`.
pub(crate) fn user_named(schema: &LdapSchema, name: &LoginName, domain: Option<&str>) -> String {
    let own = schema.name("sAMAccountName");
    match name {
        LoginName::Account { account, .. } => users_among(schema, &[format!("({own}={})", value(account))]),
        LoginName::Address(address) => {
            let in_domain = address
                .rsplit_once('@')
                .filter(|(_, suffix)| domain.is_some_and(|domain| suffix.to_lowercase() == domain))
                .map(|(account, _)| format!("({own}={})", value(account)));
            let address = value(address);
            let implicit = in_domain.unwrap_or_default();
            users_among(schema, &[format!("(|(userPrincipalName={address})(mail={address}){implicit})")])
        }
        // The attribute's name comes from the configuration, which accepts only valid names.
        LoginName::Value { attribute, value: wanted, .. } => {
            users_among(schema, &[format!("({}={})", schema.name(attribute), value(wanted))])
        }
    }
}

/// The users who match a search. For a telephone number it matches more: those who have its digits in this order, with
/// anything between them.
pub(crate) fn users_like(schema: &LdapSchema, query: &PersonQuery) -> String {
    let each = |words: &[String], attributes: &[&str], before: &str| -> Vec<String> {
        let has = |word: &String| {
            any_of(
                attributes
                    .iter()
                    .map(|attribute| format!("({}={before}{}*)", schema.name(attribute), value(word))),
            )
        };
        words.iter().map(has).collect()
    };
    match query {
        PersonQuery::Email(address) => users_among(schema, &[format!("(mail={})", value(address))]),
        PersonQuery::Names(words) => {
            users_among(schema, &each(words, &["givenName", "sn", "displayName"], ""))
        }
        PersonQuery::Prefixes(words) => {
            let aliases = each(words, &[PersonQuery::ALIAS_ATTRIBUTE], "smtp:");
            let both = each(words, &PersonQuery::INDEXED_ATTRIBUTES, "").into_iter().zip(aliases);
            users_among(
                schema,
                &both.map(|(name, alias)| any_of([name, alias].into_iter())).collect::<Vec<_>>(),
            )
        }
        PersonQuery::Substrings { words, digits } => {
            let named = format!("(&{})", each(words, &PersonQuery::SCANNED_ATTRIBUTES, "*").concat());
            let called = digits.iter().flat_map(|digits| {
                let spaced: String = digits.bytes().map(|digit| value([digit]) + "*").collect();
                PersonQuery::PHONE_ATTRIBUTES.map(|attribute| format!("({attribute}=*{spaced})"))
            });
            users_among(schema, &[any_of(std::iter::once(named).chain(called))])
        }
    }
}

/// Members of the group, directly or through other groups (LDAP_MATCHING_RULE_IN_CHAIN, MS-ADTS 3.1.1.3.4.4.3).
pub(crate) fn member_in_chain(group: &DistinguishedName) -> String {
    format!("(memberOf:1.2.840.113556.1.4.1941:={})", value(group.as_str()))
}

pub(crate) fn with_sid(sid: &[u8]) -> String {
    format!("(objectSid={})", value(sid))
}

/// The users and groups with this description whose names begin with this text.
pub(crate) fn described_as(schema: &LdapSchema, description: &str, name: &str) -> String {
    format!(
        "(&(description={})(cn={}*)(|{}{}))",
        value(description),
        value(name),
        schema.users,
        schema.groups.0
    )
}

pub(crate) fn users_that(schema: &LdapSchema, conditions: &[String]) -> String {
    format!("(&{}{})", schema.users, conditions.concat())
}

/// The same for conditions that few objects meet. They come first: Samba works from left to right, and would else begin with all users.
fn users_among(schema: &LdapSchema, conditions: &[String]) -> String {
    format!("(&{}{})", conditions.concat(), schema.users)
}

pub(crate) fn groups_that(condition: &str) -> String {
    format!("(&(objectCategory=group){condition})")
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
pub(crate) fn begins_with(attribute: &str, texts: &[&str]) -> String {
    any_of(texts.iter().map(|text| format!("({attribute}={}*)", value(text))))
}

/// Objects whose value of the attribute begins with none of these texts.
pub(crate) fn begins_otherwise(attribute: &str, texts: &[&str]) -> String {
    format!("({attribute}=*)(!{})", begins_with(attribute, texts))
}

/// Objects whose value begins with `text`, but not with `longer`.
pub(crate) fn begins_with_but(attribute: &str, text: &str, longer: &str) -> String {
    let begins = |text: &str| format!("({attribute}={}*)", value(text));
    format!("(&{}(!{}))", begins(text), begins(longer))
}

/// The schema's object for the attribute with this name.
pub(crate) fn attribute_named(name: &str) -> String {
    format!("(lDAPDisplayName={})", value(name))
}

/// An assertion value. Every byte that is not a letter, a digit or known to be harmless is written as `\xx`.
fn value(bytes: impl AsRef<[u8]>) -> String {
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
pub(crate) fn objects_like(schema: &LdapSchema, query: &ObjectQuery) -> String {
    let any = if query.is_whole { "" } else { "*" };
    let (class, name) = match query.kind {
        ObjectKind::Group => schema.groups,
        ObjectKind::Ou => schema.containers,
    };
    format!("(&{class}({name}={any}{}{any}))", value(&query.name))
}

pub(crate) fn point_named(name: &str) -> String {
    format!("(&(objectClass=serviceConnectionPoint)(cn={}))", value(name))
}

pub(crate) fn computer_named(name: &ComputerName) -> String {
    computers_that(&format!("(sAMAccountName={})", value(format!("{name}$"))))
}

pub(crate) fn computers_that(condition: &str) -> String {
    format!("(&{COMPUTER}{condition})")
}

/// The user with this identity.
pub(crate) fn user_with(schema: &LdapSchema, guid: ObjectGuid) -> String {
    users_among(schema, &[equal(schema.name("objectGUID"), schema.identity.written(guid))])
}

pub(crate) fn equal(attribute: &str, wanted: impl AsRef<[u8]>) -> String {
    format!("({attribute}={})", value(wanted))
}

/// True if the bound account may search by the attribute, and undefined otherwise (RFC 4511, 4.5.1.7).
pub(crate) fn is_visible(attribute: &str) -> String {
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
        let filter = user_named(&LdapSchema::ACTIVE_DIRECTORY, &account("*)(uid=*".to_owned()), None);
        assert!(filter.contains("(sAMAccountName=\\2a\\29\\28uid\\3d\\2a)(&"), "{filter}");
        let typed = LoginName::Address("a*)(mail=*@B".to_owned());
        let filter = user_named(&LdapSchema::ACTIVE_DIRECTORY, &typed, Some("b"));
        assert_eq!(filter.matches('*').count(), 0, "{filter}");
        assert!(filter.contains("(sAMAccountName=a\\2a\\29\\28mail\\3d\\2a))(&"), "{filter}");
        assert!(
            !user_named(&LdapSchema::ACTIVE_DIRECTORY, &typed, Some("c")).contains("sAMAccountName="),
            "of another domain"
        );
        let filter = user_named(&LdapSchema::ACTIVE_DIRECTORY, &employee("1*)(cn=*".to_owned()), None);
        assert!(filter.contains("(employeeID=1\\2a\\29\\28cn\\3d\\2a)(&"), "{filter}");
    }

    proptest! {
        #[test]
        fn any_text_survives_as_itself_and_adds_no_syntax(text in any::<String>()) {
            let escaped = value(&text);
            prop_assert!(!escaped.contains(['*', '(', ')', '\0', '=']));
            prop_assert_eq!(unescape(&escaped), text.as_bytes());
        }

        #[test]
        fn the_structure_of_a_filter_does_not_depend_on_what_was_typed(text in "\\PC{1,40}|[*()\\\\=&|!]{1,20}") {
            let shape = |filter: &str| filter.matches(['(', ')', '&', '|', '!']).collect::<String>();
            for name in [account, LoginName::Address, employee] {
                let (name, plain) = (name(text.clone()), name("x".to_owned()));
                let filter = user_named(&LdapSchema::ACTIVE_DIRECTORY, &name, None);
                prop_assert_eq!(shape(&filter), shape(&user_named(&LdapSchema::ACTIVE_DIRECTORY, &plain, None)));
                prop_assert!(ldap3::parse_filter(&filter).is_ok(), "{}", filter);
            }
            let queries: [fn(String) -> PersonQuery; 4] = [
                PersonQuery::Email,
                |word| PersonQuery::Names(vec![word]),
                |word| PersonQuery::Prefixes(vec![word]),
                |word| PersonQuery::Substrings { words: vec![word], digits: Some("123".to_owned()) },
            ];
            for query in queries {
                let (filter, plain) = (users_like(&LdapSchema::ACTIVE_DIRECTORY, &query(text.clone())), users_like(&LdapSchema::ACTIVE_DIRECTORY, &query("x".to_owned())));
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
