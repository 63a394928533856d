//! The credential providers that the registry lists: ours, and Windows' own for passwords.

use passquorum_client::settings::ClientSettings;
use std::path::PathBuf;
use windows_core::GUID;
use windows_registry::LOCAL_MACHINE;

/// Shows the tiles of another provider, with our links.
pub const WRAPPER_CLSID: GUID = GUID::from_u128(0x7b0f6c52_3d1e_4a8b_9c47_51e2a6d0f301);
/// Shows a tile of its own.
pub const SEPARATE_TILE_CLSID: GUID = GUID::from_u128(0x7b0f6c52_3d1e_4a8b_9c47_51e2a6d0f302);
/// Hides the provider that is wrapped.
pub const FILTER_CLSID: GUID = GUID::from_u128(0x7b0f6c52_3d1e_4a8b_9c47_51e2a6d0f303);
const PASSWORD_PROVIDER_CLSID: GUID = GUID::from_u128(0x60b78e88_ead8_445c_9cfd_0b87f74ea6cd);

const CURRENT_VERSION_KEY: &str = r"SOFTWARE\Microsoft\Windows\CurrentVersion";

/// The provider whose tiles get our links, unless the separate tile stands alone.
#[must_use]
pub fn class_to_wrap(settings: &ClientSettings) -> Option<GUID> {
    let class =
        settings.credential_provider.map_or(PASSWORD_PROVIDER_CLSID, |id| GUID::from_u128(id.as_u128()));
    (!settings.separate_tile_only).then_some(class)
}

/// Whether the logon screen loads a provider or filter: it is listed, and neither group policy nor an administrator has turned it off.
#[must_use]
pub fn is_in_use(class: GUID) -> bool {
    let policy = LOCAL_MACHINE.open(format!(r"{CURRENT_VERSION_KEY}\Policies\System"));
    let excluded = policy.and_then(|key| key.get_string("ExcludedCredentialProviders")).unwrap_or_default();
    let list = if class == FILTER_CLSID { "Credential Provider Filters" } else { "Credential Providers" };
    let listed = LOCAL_MACHINE.open(format!(r"{CURRENT_VERSION_KEY}\Authentication\{list}\{{{class:?}}}"));
    !excluded.to_ascii_uppercase().contains(&format!("{class:?}"))
        && listed.is_ok_and(|key| key.get_value("Disabled").is_err() || key.get_u32("Disabled") == Ok(0))
}

/// The library of a class, if it is registered with its whole path.
#[must_use]
pub fn library_path(class: GUID) -> Option<PathBuf> {
    let server = LOCAL_MACHINE.open(format!(r"SOFTWARE\Classes\CLSID\{{{class:?}}}\InprocServer32")).ok()?;
    Some(PathBuf::from(server.get_string("").ok()?)).filter(|path| path.is_absolute())
}
