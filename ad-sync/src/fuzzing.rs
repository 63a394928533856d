//! The fuzz target for what domain controllers send over LDAP. Built for tests and under `cfg(fuzzing)` only; it takes
//! any bytes, and a finding is a panic. The library is contained as in the node, but a fuzzer still sees its panics.

#![expect(clippy::expect_used, reason = "a finding is a panic")]

use crate::connection::bind_answer::BindAnswer;
use crate::connection::fuzzing::scripted_connection;
use crate::connection::{LdapConnection, ber};
use crate::error::{self, LdapRequestError};
use crate::kinds::active_directory::security::{self, CONTROL_ACCESS, SecurityDescriptor};
use crate::users::dialect::{LdapDialect, ResponseOrigin};
use crate::users::profile::{self, ProfileAttributes};
use crate::users::{find, time};
use crate::{container, kinds};
use passquorum_domain::authentication::secret::Password;
use passquorum_domain::directory::{DirectoryKind, DistinguishedName, LoginName, ObjectGuid, SearchFilter};
use passquorum_domain::ports::ResetOptions;
use passquorum_domain::types::ids::{ConnectionId, RealmId};
use std::collections::BTreeSet;
use std::sync::LazyLock;
use tokio::runtime::{self, Runtime};
use uuid::Uuid;

const DOMAIN_DN: &str = "DC=corp,DC=example";
const USER_GUID: ObjectGuid = ObjectGuid([1; 16]);
const ORIGIN: ResponseOrigin<'static> = ResponseOrigin { connection: ConnectionId(Uuid::nil()), dc: "dc1" };

static RUNTIME: LazyLock<Runtime> = LazyLock::new(|| {
    let built = runtime::Builder::new_current_thread().enable_all().build();
    built.expect("a runtime begins")
});

/// The first byte chooses a task and a kind of server, and a controller answers its requests with the rest. The rest is also read as the
/// value of each attribute that has a form of its own.
pub fn ldap_answers(data: &[u8]) {
    let Some((task, responses)) = data.split_first() else { return };
    if let Err(LdapRequestError::Refused(result)) = run_with_responses(*task, responses) {
        drop((
            error::from_ldap_result("dc1", "any", &result),
            BindAnswer::parse(&result).to_error("dc1", "bind"),
            BindAnswer::parse(&result).to_password_check(),
        ));
    }
    security::with_first_entry(responses, &[0; 8]);
    if let Some(descriptor) = SecurityDescriptor::parse(responses) {
        let everyone = BTreeSet::from([vec![1, 1, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0]]);
        descriptor.check_access(&everyone, CONTROL_ACCESS, &[Uuid::nil()]);
    }
    if let Ok(value) = profile::decode(responses) {
        assert_eq!(profile::decode(&profile::encode(&value)), Ok(value));
    }
    let realm = RealmId(Uuid::nil());
    if let Ok(fence) = container::decode_fence(realm, responses) {
        assert_eq!(
            container::decode_fence(realm, container::encode_fence(realm, fence).as_bytes()),
            Ok(fence)
        );
    }
    str::from_utf8(responses).ok().and_then(time::parse_generalized);
    ber::is_start_tls_success(responses);
    ber::parse_policy_error(responses);
    kinds::active_directory::foreign_members::parse_sid(&String::from_utf8_lossy(responses));
    if let Ok(filter) = String::from_utf8_lossy(responses).parse::<SearchFilter>() {
        assert!(ldap3::parse_filter(filter.as_str()).is_ok());
    }
}

fn run_with_responses(task: u8, responses: &[u8]) -> Result<(), LdapRequestError> {
    let dialect =
        kinds::dialect_for(DirectoryKind::ALL.get(usize::from(task / 64)).copied().unwrap_or_default());
    RUNTIME.block_on(async {
        let connection = scripted_connection(DOMAIN_DN, dialect.schema(), responses.to_vec())
            .await
            .expect("local sockets connect");
        run_task(dialect, task, &connection).await
    })
}

async fn run_task(
    dialect: &dyn LdapDialect,
    task: u8,
    connection: &LdapConnection,
) -> Result<(), LdapRequestError> {
    let dn = |first: &str| DistinguishedName::parse(&format!("{first},{DOMAIN_DN}")).expect("it is a name");
    match task % 7 {
        0 => {
            let name = LoginName::parse("alice@corp.example").expect("it is a name");
            find::find_user(dialect, connection, ORIGIN, &dn("OU=Staff"), &name).await.map(drop)
        }
        1 => {
            let user = find::read_user(dialect, connection, ORIGIN, USER_GUID).await?;
            dialect.read_memberships(connection, &user, &[dn("CN=Served")], &[dn("OU=Staff")]).await.map(drop)
        }
        2 => dialect.password_rules(connection, USER_GUID).await.map(drop),
        3 => dialect.password_ages(connection, USER_GUID).await.map(drop),
        4 => profile::read(connection, USER_GUID, &ProfileAttributes::new("comment", None)).await.map(drop),
        5 => connection.search_all(DOMAIN_DN, "(objectClass=*)", &["cn"]).await.map(drop),
        _ => {
            let new = Password::parse("Any-Passw0rd".to_owned()).expect("it is a password");
            dialect
                .reset_password(
                    connection,
                    USER_GUID,
                    &new,
                    ResetOptions { unlock: true, must_change: false },
                )
                .await
        }
    }
}

#[cfg(test)]
#[path = "../../tests/fuzz/replay.rs"]
mod replay;

#[cfg(test)]
mod tests {
    use super::replay::replay;
    use super::*;

    type Attributes<'a> = &'a [(&'a str, &'a [u8])];

    fn element(tag: u8, parts: &[&[u8]]) -> Vec<u8> {
        let content = parts.concat();
        let length = u16::try_from(content.len()).unwrap().to_be_bytes();
        let head =
            if content.len() < 0x80 { vec![tag, length[1]] } else { vec![tag, 0x82, length[0], length[1]] };
        [head, content].concat()
    }

    fn text(bytes: &[u8]) -> Vec<u8> {
        element(4, &[bytes])
    }

    fn result(id: u8, (operation, code): (u8, u8), diagnostic: &str, controls: &[u8]) -> Vec<u8> {
        let result = element(operation, &[&[10, 1, code], &text(b""), &text(diagnostic.as_bytes())]);
        element(0x30, &[&[2, 1, id], &result, controls])
    }

    fn entry(id: u8, attributes: Attributes<'_>) -> Vec<u8> {
        let attribute = |(name, value): &(&str, &[u8])| {
            element(0x30, &[&text(name.as_bytes()), &element(0x31, &[&text(value)])])
        };
        let attributes: Vec<u8> = attributes.iter().flat_map(attribute).collect();
        let dn = text(format!("CN=Alice,OU=Staff,{DOMAIN_DN}").as_bytes());
        element(0x30, &[&[2, 1, id], &element(0x64, &[&dn, &element(0x30, &[&attributes])])])
    }

    /// One entry for each search.
    fn found(entries: &[Attributes<'_>]) -> Vec<u8> {
        let search =
            |(id, attributes): (u8, &Attributes<'_>)| [entry(id, attributes), result(id, (0x65, 0), "", &[])];
        (1..).zip(entries).flat_map(search).flatten().collect()
    }

    fn page(id: u8, cookie: &[u8]) -> Vec<u8> {
        let control_value = text(&element(0x30, &[&[2, 1, 0], &text(cookie)]));
        let controls = element(0xa0, &[&element(0x30, &[&text(b"1.2.840.113556.1.4.319"), &control_value])]);
        [entry(id, &[("cn", b"Alice")]), result(id, (0x65, 0), "", &controls)].concat()
    }

    /// The answers of a controller to each task, in the order of the tasks.
    fn dialogues() -> [(&'static str, Vec<u8>); 7] {
        let user: Attributes<'_> = &[
            ("objectGUID", &[0xfe; 16]),
            ("sAMAccountName", b"alice"),
            ("userAccountControl", b"512"),
            ("accountExpires", b"133536836960000000"),
            ("pwdLastSet", b"133536836960000000"),
        ];
        let clock: Attributes<'_> = &[("currentTime", b"20260102030405.0Z")];
        let sid = [1, 2, 0, 0, 0, 0, 0, 5, 0xfe, 0, 0, 0, 0x51, 4, 0, 0];
        let member: Attributes<'_> = &[("objectSid", &sid), ("primaryGroupID", b"513")];
        let with_pso: Attributes<'_> = &[("msDS-ResultantPSO", b"CN=Strict,DC=corp"), ("pwdLastSet", b"1")];
        let pso: Attributes<'_> = &[
            ("msDS-MinimumPasswordLength", b"12"),
            ("msDS-PasswordComplexityEnabled", b"TRUE"),
            ("msDS-PasswordHistoryLength", b"24"),
        ];
        let min_age: Attributes<'_> = &[("msDS-MinimumPasswordAge", b"-864000000000")];
        let max_age: Attributes<'_> = &[("msDS-MaximumPasswordAge", b"-36288000000000")];
        let stamps = [&[1, 0, 0, 0, 0, 0, 0, 0, 1][..], &[0; 7], &[156, 0, 9, 0, 3], &[0; 43]].concat();
        let profile: [Attributes<'_>; 3] = [
            &[("schemaNamingContext", b"CN=Schema")],
            &[("attributeID", b"1.2.840.113556.1.4.156")],
            &[("comment", b"pq1:AQID"), ("replPropertyMetaData", &stamps)],
        ];
        [
            ("find", found(&[user, clock])),
            ("belonging", found(&[user, clock, member, member, member, member, member])),
            ("rules", found(&[with_pso, pso])),
            ("ages", found(&[with_pso, min_age, max_age])),
            ("profile", found(&profile)),
            ("pages", [page(1, b"more"), page(2, b"")].concat()),
            ("reset", [found(&[with_pso, min_age, clock]), result(4, (0x67, 0), "", &[])].concat()),
        ]
    }

    #[test]
    fn each_task_reaches_the_end_of_its_dialogue() {
        for (task, (name, responses)) in (0..).zip(dialogues()) {
            assert!(run_with_responses(task, &responses).is_ok(), "{name}");
            assert!(
                run_with_responses(task, &responses[..responses.len() - 1]).is_err(),
                "{name} without its last byte"
            );
        }
    }

    #[test]
    fn every_input_of_ldap_answers_passes() {
        let refusal = result(1, (0x65, 49), "80090308: LdapErr: DSID-0C09044E, data 52e, v4563", &[]);
        let ace =
            [&[5, 0, 40, 0, 0, 1, 0, 0, 1, 0, 0, 0][..], &[0; 16], &[1, 1, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0]];
        let descriptor =
            [&[1, 0, 4, 0x80][..], &[0; 12], &[20, 0, 0, 0, 4, 0, 48, 0, 1, 0, 0, 0], &ace.concat()];
        let values = [
            ("refusal", refusal),
            ("descriptor", descriptor.concat()),
            ("sealed-profile", b"pq1:AQID".to_vec()),
            ("fence", format!("pq1 {} 3.141", Uuid::nil()).into_bytes()),
            ("time", b"20260102030405.0Z".to_vec()),
        ];
        let inputs = dialogues().into_iter().chain(values);
        let mut seeds: Vec<_> =
            (0..).zip(inputs).map(|(task, (name, bytes))| (name, [vec![task], bytes].concat())).collect();
        // The first bytes choose the task `find` on the other kinds of server.
        let user: Attributes<'_> = &[
            ("entryUUID", b"5f1c2a9e-0000-1000-8000-000000000001"),
            ("nsUniqueId", b"5f1c2a9e-00001000-80000000-00000001"),
            ("objectGUID", &[0xfe; 16]),
            ("uid", b"alice"),
            ("cn", b"alice"),
            ("pwdAccountLockedTime", b"20260102030405Z"),
            ("passwordRetryCount", b"5"),
            ("accountUnlockTime", b"20260102030405Z"),
        ];
        for (name, task) in [("find-openldap", 70), ("find-389", 133), ("find-ad-lds", 196)] {
            seeds.push((name, [vec![task], found(&[user; 4])].concat()));
        }
        replay("ldap_answers", ldap_answers, seeds);
    }
}
