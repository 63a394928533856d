//! The ids of our classes, which the install script registers, and those of credentialprovider.h.

use passquorum_win32::com::Guid;

/// Shows the tiles of another provider, with our links.
pub(crate) const WRAPPER: Guid = Guid::of(0x7b0f6c52_3d1e_4a8b_9c47_51e2a6d0f301);
/// Shows a tile of its own.
pub(crate) const SEPARATE_TILE: Guid = Guid::of(0x7b0f6c52_3d1e_4a8b_9c47_51e2a6d0f302);
/// Hides the provider that is wrapped.
pub(crate) const FILTER: Guid = Guid::of(0x7b0f6c52_3d1e_4a8b_9c47_51e2a6d0f303);
/// Windows' provider for passwords.
pub(crate) const PASSWORDS: Guid = Guid::of(0x60b78e88_ead8_445c_9cfd_0b87f74ea6cd);

pub(crate) const I_CLASS_FACTORY: Guid = Guid::ole(1);
pub(crate) const I_PROVIDER: Guid = Guid::of(0xd27c3481_5a1c_45b2_8aaa_c20ebbe8229e);
pub(crate) const I_SET_USER_ARRAY: Guid = Guid::of(0x095c1484_1c0c_4388_9c6d_500e61bf84bd);
pub(crate) const I_FILTER: Guid = Guid::of(0xa5da53f9_d475_4080_a120_910c4a739880);
pub(crate) const I_CREDENTIAL: Guid = Guid::of(0x63913a93_40c1_481a_818d_4072ff8c70cc);
pub(crate) const I_CREDENTIAL_2: Guid = Guid::of(0xfd672c54_40ea_4d6e_9b49_cfb1a7507bd7);
pub(crate) const I_CONNECTABLE: Guid = Guid::of(0x9387928b_ac75_4bf9_8ab2_2b93c4a55290);
pub(crate) const I_FIELD_OPTIONS: Guid = Guid::of(0xdbc6fb30_c843_49e3_a645_573e6f39446a);
pub(crate) const I_EVENTS: Guid = Guid::of(0xfa6fa76b_66b7_4b11_95f1_86171118e816);
pub(crate) const I_EVENTS_2: Guid = Guid::of(0xb53c00b6_9922_4b78_b1f4_ddfe774dc39b);

/// Whether a usage scenario is logon or unlock. The others are changing a password, prompts in a session, and VPNs.
pub(crate) fn is_logon(scenario: i32) -> bool {
    matches!(scenario, 1 | 2)
}
