//! How to ask for an object's security descriptor.

use ldap3::controls::RawControl;

pub(crate) const DESCRIPTOR_ATTR: &str = "nTSecurityDescriptor";

/// Requests only the discretionary list of a descriptor (`SEQUENCE { INTEGER 4 }`, MS-ADTS 3.1.1.3.4.1.11): the rest
/// needs more rights.
pub(crate) fn dacl_control() -> RawControl {
    let value = vec![0x30, 0x03, 0x02, 0x01, 0x04];
    RawControl { ctype: "1.2.840.113556.1.4.801".to_owned(), crit: true, val: Some(value) }
}

/// Requests the owner too, which takes the same right.
pub(crate) fn dacl_and_owner_control() -> RawControl {
    RawControl { val: Some(vec![0x30, 0x03, 0x02, 0x01, 0x05]), ..dacl_control() }
}
