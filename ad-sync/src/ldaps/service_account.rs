//! The service account's own entry, which holds the epoch marks.
//!
//! In Active Directory they are values of `url`, which the default security descriptor lets every user write on their own
//! account (the property set Web-Information). So they need no delegation and no setting.

use super::LdapsDirectory;
use crate::connection::{AttributeChange, LdapConnection, LdapEntry, filter};
use crate::error::LdapRequestError;
use crate::pool::{ControllerPreference, LdapPool};
use ldap3::Scope;
use passquorum_async_methods::async_methods;
use passquorum_domain::directory::{DistinguishedName, LoginName};
use passquorum_domain::ports::epoch_marks::EpochMarkStore;
use passquorum_domain::ports::{DirectoryError, DirectoryErrorKind};

const WRITABLE_ATTR: &str = "allowedAttributesEffective";

pub(crate) async fn read_service_account(
    pool: &LdapPool,
    connection: &LdapConnection,
    attributes: &[&str],
) -> Result<Option<LdapEntry>, LdapRequestError> {
    let name = pool.account_name();
    if name.contains('=') {
        return connection.read(name, filter::ANY_OBJECT, attributes).await;
    }
    // The account usually lies outside the search base.
    let (Ok(domain), Ok(name)) = (DistinguishedName::parse(connection.domain()), LoginName::parse(name))
    else {
        return Ok(None);
    };
    let filter = filter::user_by_name(connection.schema(), &name, domain.dns_domain().as_deref());
    let mut found = connection.search(domain.as_str(), Scope::Subtree, &filter, attributes, 2).await?;
    Ok(found.pop().filter(|_| found.is_empty()))
}

impl LdapsDirectory {
    fn mark_attribute(&self) -> &'static str {
        if self.dialect.schema().is_microsoft() { "url" } else { "description" }
    }

    async fn read_own_values(&self, attribute: &'static str) -> Result<Vec<String>, DirectoryError> {
        self.pool
            .run("read epoch marks", ControllerPreference::First, |lease| async move {
                let account = read_service_account(&self.pool, &lease.connection, &[attribute]).await?;
                Ok(account.map(|account| account.texts(attribute).to_vec()).unwrap_or_default())
            })
            .await
    }

    async fn write_mark(&self, mark: &str, is_added: bool) -> Result<(), DirectoryError> {
        self.pool
            .run("write epoch mark", ControllerPreference::First, |lease| async move {
                let attribute = self.mark_attribute();
                let account = read_service_account(&self.pool, &lease.connection, &[attribute]).await?;
                let account = account.ok_or(LdapRequestError::Reason(DirectoryErrorKind::NotFound))?;
                let value = mark.as_bytes().to_vec();
                let change = if is_added {
                    AttributeChange::Add(attribute, value)
                } else {
                    AttributeChange::Delete(attribute, value)
                };
                lease.connection.modify(account.dn(), vec![change], Vec::new()).await
            })
            .await
    }
}

#[async_methods]
impl EpochMarkStore for LdapsDirectory {
    async fn read_marks(&self) -> Result<Vec<String>, DirectoryError> {
        self.read_own_values(self.mark_attribute()).await
    }

    async fn may_write_marks(&self) -> Result<bool, DirectoryError> {
        if self.dialect.schema().is_microsoft() {
            let writable = self.read_own_values(WRITABLE_ATTR).await?;
            return Ok(writable.iter().any(|name| name.eq_ignore_ascii_case(self.mark_attribute())));
        }
        // Other servers list no rights, but check them before they look for the value to delete.
        let Err(error) = self.remove_mark("passquorum-probe").await else { return Ok(true) };
        match error.reason {
            DirectoryErrorKind::Changed => Ok(true),
            DirectoryErrorKind::Unreachable | DirectoryErrorKind::NoResponse => Err(error),
            _ => Ok(false),
        }
    }

    async fn add_mark(&self, mark: &str) -> Result<(), DirectoryError> {
        self.write_mark(mark, true).await
    }

    async fn remove_mark(&self, mark: &str) -> Result<(), DirectoryError> {
        self.write_mark(mark, false).await
    }
}
