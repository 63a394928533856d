//! The SQL for the users in PostgreSQL.

use super::entries::{LOCK_SQL, PostgresResult, SqlParams, column, to_system_time, to_unix_millis};
use super::session::PostgresError;
use crate::row::{replace_nul, to_millis, to_u64};
use passquorum_domain::config::PersonalData;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::history::{CensusRegistration, CensusUser};
use passquorum_domain::types::ids::KeyedHash;
use passquorum_domain::types::time::Timestamp;
use std::time::SystemTime;
use tokio_postgres::Client;

const REGISTRATION_STATES: [CensusRegistration; 9] = [
    CensusRegistration::Missing,
    CensusRegistration::Outdated,
    CensusRegistration::Current,
    CensusRegistration::Disabled,
    CensusRegistration::InsideOnly,
    CensusRegistration::SmartCard,
    CensusRegistration::NoNotification,
    CensusRegistration::WorkMailbox,
    CensusRegistration::NoSuitableMethod,
];

fn registration_name(registration: CensusRegistration) -> &'static str {
    match registration {
        CensusRegistration::Missing => "missing",
        CensusRegistration::Outdated => "outdated",
        CensusRegistration::Current => "current",
        CensusRegistration::Disabled => "disabled",
        CensusRegistration::InsideOnly => "inside-only",
        CensusRegistration::SmartCard => "smart-card",
        CensusRegistration::NoNotification => "no-notification",
        CensusRegistration::WorkMailbox => "work-mailbox",
        CensusRegistration::NoSuitableMethod => "no-suitable-method",
    }
}

fn to_timestamp(time: SystemTime) -> Timestamp {
    Timestamp(to_u64(to_unix_millis(time)))
}

pub(super) async fn upsert(
    client: &Client,
    users: &[CensusUser],
    personal_data: PersonalData,
) -> PostgresResult<()> {
    let insert = "INSERT INTO passquorum_users AS kept
        SELECT DISTINCT ON (subject) subject, connection::uuid, name, unit, policy::uuid, registration, expires, seen
        FROM unnest($1::text[], $2::text[], $3::text[], $4::text[], $5::text[], $6::text[], $7::timestamptz[],
            $8::timestamptz[]) AS counted (subject, connection, name, unit, policy, registration, expires, seen)
        WHERE NOT EXISTS (SELECT 1 FROM passquorum_entries AS entry
            WHERE entry.event = 'history.erase' AND entry.subject = counted.subject AND entry.time >= counted.seen)
        ON CONFLICT (subject) DO UPDATE SET connection = excluded.connection, name = excluded.name, unit = excluded.unit,
            policy = excluded.policy, registration = excluded.registration,
            password_expires = excluded.password_expires, seen = excluded.seen
        WHERE kept.seen <= excluded.seen";
    let values: SqlParams<'_> = &[
        &column(users, |user| user.subject.to_hex()),
        &column(users, |user| user.connection.to_string()),
        &column(users, |user| replace_nul(&personal_data.account_name(&user.name))),
        &column(users, |user| user.unit.as_ref().map(|unit| replace_nul(unit.as_str()))),
        &column(users, |user| user.policy.map(|policy| policy.to_string())),
        &column(users, |user| registration_name(user.registration)),
        &column(users, |user| user.password_expires.map(|at| to_system_time(to_millis(at)))),
        &column(users, |user| to_system_time(to_millis(user.seen))),
    ];
    client.batch_execute(LOCK_SQL).await?;
    client.execute(insert, values).await?;
    Ok(())
}

pub(super) async fn select(
    client: &Client,
    clauses: &str,
    values: SqlParams<'_>,
) -> PostgresResult<Vec<CensusUser>> {
    let query = format!(
        "SELECT subject, connection::text, name, unit, policy::text, registration, password_expires, seen
         FROM passquorum_users {clauses}"
    );
    client.query(&query, values).await?.iter().map(decode_user).collect()
}

fn decode_user(row: &tokio_postgres::Row) -> PostgresResult<CensusUser> {
    let tampered_error = || {
        PostgresError(
            "a row of passquorum_users was changed; delete it, and the next census adds it".to_owned(),
        )
    };
    let registration: &str = row.try_get(5)?;
    Ok(CensusUser {
        subject: KeyedHash::from_hex(row.try_get(0)?).ok_or_else(tampered_error)?,
        connection: row.try_get::<_, &str>(1)?.parse().map_err(|_| tampered_error())?,
        name: row.try_get(2)?,
        unit: row.try_get::<_, Option<&str>>(3)?.and_then(|unit| DistinguishedName::parse(unit).ok()),
        policy: row.try_get::<_, Option<&str>>(4)?.and_then(|policy| policy.parse().ok()),
        registration: REGISTRATION_STATES
            .into_iter()
            .find(|candidate| registration_name(*candidate) == registration)
            .ok_or_else(tampered_error)?,
        password_expires: row.try_get::<_, Option<SystemTime>>(6)?.map(to_timestamp),
        seen: to_timestamp(row.try_get(7)?),
    })
}

pub(super) async fn last_census_at(client: &Client) -> PostgresResult<Option<Timestamp>> {
    let row = client.query_one("SELECT max(seen) FROM passquorum_users", &[]).await?;
    Ok(row.try_get::<_, Option<SystemTime>>(0)?.map(to_timestamp))
}
