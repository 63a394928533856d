//! The permissions of combined roles.

use super::fixtures::group;
use passquorum_domain::config::admin_role::AdminRole;
use passquorum_domain::types::ids::PolicyId;
use passquorum_sites_engine::staff::permission::{AdminRights, Permission};
use uuid::Uuid;

#[test]
fn several_roles_permit_what_any_of_them_does_and_no_more() {
    let own = PolicyId(Uuid::from_u128(1));
    let other = PolicyId(Uuid::from_u128(2));
    let roles = [AdminRole::Auditor, AdminRole::PolicyAdministrator([own].into())];
    let rights = AdminRights::from_groups(&roles.map(|role| group("Staff", role)));
    assert!(rights.allows(Permission::ViewAudit, None));
    assert!(rights.allows(Permission::EditPolicy, Some(own)));
    assert!(!rights.allows(Permission::EditPolicy, Some(other)));
    assert!(!rights.allows(Permission::EditPolicy, None), "an address that names no policy is nobody's");
    assert!(!rights.allows(Permission::ViewSettings, None) && !rights.is_full());
    assert_eq!(rights.role_names().as_deref(), Some("auditor, policy administrator"));
    assert!(AdminRights::default().is_empty() && !AdminRights::default().allows(Permission::Enter, None));
    assert_eq!(AdminRights::full().role_names(), None);
}
