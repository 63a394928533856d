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
    let rights = AdminRights::of(&roles.map(|role| group("Staff", role)));
    assert!(rights.permit(Permission::ViewAudit, None));
    assert!(rights.permit(Permission::EditPolicy, Some(own)));
    assert!(!rights.permit(Permission::EditPolicy, Some(other)));
    assert!(!rights.permit(Permission::EditPolicy, None), "an address that names no policy is nobody's");
    assert!(!rights.permit(Permission::ViewSettings, None) && !rights.are_full());
    assert_eq!(rights.told().as_deref(), Some("auditor, policy administrator"));
    assert!(AdminRights::default().is_none() && !AdminRights::default().permit(Permission::Enter, None));
    assert_eq!(AdminRights::full().told(), None);
}
