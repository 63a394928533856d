//! The markers over LDAPS: objects beside the service connection points, each readable only for some users who must register.
//!
//! A marker's attributes never change. Its members are in its access list, which inherits nothing and which they cannot read.
//! Markers have no fence: a former leader's late write costs a wrong reminder until the next comparison.
//!
//! Rights of the access account: those for the points. The account that creates an object may set its access list.
//!
//! Clients do not ask a node instead, since that would either reveal who is registered or need Kerberos.

use crate::connection::dns::DnsResolver;
use crate::connection::{AttributeChange, LdapConnection, LdapEntry, filter};
use crate::connection_points::{KEYWORDS_ATTR, container_dn};
use crate::container::{ENTRY_ALREADY_EXISTS, OBJECT_CLASS, ignore_not_found, open_pinned_pool};
use crate::error::LdapRequestError;
use crate::kinds::active_directory::security::{
    self, DELETE, DELETE_TREE, DESCRIPTOR_ATTR, READ_CONTROL, READ_PROPERTY, SecurityDescriptor, Sid,
    WRITE_DAC,
};
use crate::ldaps::service_account::read_service_account;
use crate::pool::{BindPassword, ControllerPreference, LdapPool};
use crate::users::time;
use ldap3::Scope;
use passquorum_client::connection_point::MARKER_KEYWORD;
use passquorum_domain::config::LdapsSettings;
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind};
use passquorum_domain::types::ids::{ConnectionId, RealmId};
use passquorum_domain::types::time::Span;
use std::collections::BTreeSet;
use std::sync::Arc;

/// Each write sends the whole access list to every controller.
const MIN_WRITE_INTERVAL: Span = Span::minutes(5);
const CHANGED_ATTR: &str = "whenChanged";
/// Without the right to read, or every administrator would be reminded.
const MANAGE: u32 = DELETE | DELETE_TREE | READ_CONTROL | WRITE_DAC;
/// S-1-5-32-544.
const ADMINISTRATORS: &[u8] = &[1, 2, 0, 0, 0, 0, 0, 5, 32, 0, 0, 0, 32, 2, 0, 0];
/// S-1-3-0, which the controller replaces by the object's owner.
const CREATOR_OWNER: &[u8] = &[1, 1, 0, 0, 0, 0, 0, 3, 0, 0, 0, 0];

pub struct LdapsMarkers {
    realm: RealmId,
    pool: Arc<LdapPool>,
}

/// What a controller shows before any marker is written.
struct MarkerContext {
    /// A user's SID without the relative id.
    sid_prefix: Vec<u8>,
    access_account: Sid,
    existing: Vec<LdapEntry>,
}

impl LdapsMarkers {
    /// Opens the markers of one domain connection. Sends nothing yet.
    ///
    /// # Errors
    /// As [`crate::ldaps::open`].
    pub fn open(
        realm: RealmId,
        connection: ConnectionId,
        settings: &LdapsSettings,
        resolver: Arc<DnsResolver>,
        bind_password: BindPassword,
    ) -> Result<Self, DirectoryError> {
        Ok(Self { realm, pool: open_pinned_pool(connection, settings, resolver, bind_password)? })
    }

    /// As `DirectoryProvider::publish_markers`.
    ///
    /// # Errors
    /// When the controller does not answer or refuses.
    pub async fn publish(&self, markers: &[BTreeSet<u32>]) -> Result<bool, DirectoryError> {
        let read = self.pool.run("list markers", ControllerPreference::First, |lease| async move {
            self.read_context(&lease.connection).await
        });
        let context = &read.await?;
        let names = Vec::from_iter((0..markers.len()).map(|index| format!("{}{index}", self.name_prefix())));
        let mut is_current = true;
        for (name, members) in names.iter().zip(markers) {
            let write = self.pool.run("write marker", ControllerPreference::First, |lease| async move {
                self.update(&lease.connection, context, name, members).await
            });
            is_current &= write.await?;
        }
        for entry in &context.existing {
            if names.iter().all(|name| entry.text("cn") != Some(name)) {
                let remove =
                    self.pool.run("remove marker", ControllerPreference::First, |lease| async move {
                        ignore_not_found(lease.connection.delete(entry.dn()).await)
                    });
                remove.await?;
            }
        }
        Ok(is_current)
    }

    fn name_prefix(&self) -> String {
        format!("passquorum-reminder-{}-", self.realm)
    }

    async fn read_context(&self, connection: &LdapConnection) -> Result<MarkerContext, LdapRequestError> {
        let sid = |entry: Option<LdapEntry>| entry?.values("objectSid").pop().map(<[u8]>::to_vec);
        let domain = connection.read(connection.domain(), filter::ANY_OBJECT, &["objectSid"]).await?;
        let mut sid_prefix = sid(domain).unwrap_or_default();
        // The second byte counts the parts.
        let parts =
            sid_prefix.get_mut(1).ok_or(LdapRequestError::Reason(DirectoryErrorKind::AccessDenied))?;
        *parts = parts.saturating_add(1);
        // An account of another domain is not found here.
        let account = read_service_account(&self.pool, connection, &["objectSid"]).await?;
        let own = format!("(cn={}*)", self.name_prefix());
        Ok(MarkerContext {
            sid_prefix,
            access_account: sid(account).unwrap_or_else(|| CREATOR_OWNER.to_vec()),
            existing: connection.search_all(&container_dn(connection), &own, &["cn"]).await?,
        })
    }

    /// Returns whether the marker now has these members.
    async fn update(
        &self,
        connection: &LdapConnection,
        context: &MarkerContext,
        name: &str,
        members: &BTreeSet<u32>,
    ) -> Result<bool, LdapRequestError> {
        let dn = format!("CN={name},{}", container_dn(connection));
        let members: BTreeSet<Sid> =
            members.iter().map(|id| [&context.sid_prefix[..], &id.to_le_bytes()].concat()).collect();
        let managers = [(MANAGE | READ_PROPERTY, &context.access_account[..]), (MANAGE, ADMINISTRATORS)];
        let grants = managers.into_iter().chain(members.iter().map(|sid| (READ_PROPERTY, &sid[..])));
        let descriptor = security::build_protected(grants)
            .ok_or(LdapRequestError::Reason(DirectoryErrorKind::TooLarge))?;
        if context.existing.iter().all(|entry| entry.text("cn") != Some(name)) {
            return self.create(connection, &dn, descriptor).await.map(|()| true);
        }
        let (attributes, controls) = ([DESCRIPTOR_ATTR, CHANGED_ATTR], || vec![security::dacl_control()]);
        let found = connection
            .search_with_controls(&dn, Scope::Base, filter::ANY_OBJECT, &attributes, 1, controls())
            .await?;
        let stored =
            found.first().and_then(|entry| SecurityDescriptor::parse(entry.values(DESCRIPTOR_ATTR).pop()?));
        if stored.and_then(SecurityDescriptor::ordinary_grantees).as_ref() == Some(&members) {
            return Ok(true);
        }
        // Both times are the controller's, so the interval also holds for a new leader.
        let changed = found.first().and_then(|entry| time::parse_generalized(entry.text(CHANGED_ATTR)?));
        let now = time::read_server_time(connection).await?.and_then(time::from_file_time);
        if now.zip(changed).is_some_and(|(now, changed)| now.since(changed) <= MIN_WRITE_INTERVAL) {
            return Ok(false);
        }
        let change = AttributeChange::Set(DESCRIPTOR_ATTR, descriptor);
        connection.modify(&dn, vec![change], controls()).await.map(|()| true)
    }

    async fn create(
        &self,
        connection: &LdapConnection,
        dn: &str,
        descriptor: Vec<u8>,
    ) -> Result<(), LdapRequestError> {
        let keywords = vec![MARKER_KEYWORD.into(), format!("passquorum.realm={}", self.realm).into()];
        let attributes = vec![
            ("objectClass", vec![OBJECT_CLASS.into()]),
            (KEYWORDS_ATTR, keywords),
            (DESCRIPTOR_ATTR, vec![descriptor]),
        ];
        match connection.add(dn, attributes.clone()).await {
            // A former access account has created it, so this one cannot read it.
            Err(LdapRequestError::Refused(result)) if result.rc == ENTRY_ALREADY_EXISTS => {
                connection.delete(dn).await?;
                connection.add(dn, attributes).await
            }
            outcome => outcome,
        }
    }
}
