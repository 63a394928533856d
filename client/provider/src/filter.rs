//! Hides the provider that we wrap, so that users do not see its tiles twice. In any doubt it stays.

use crate::com::{catch_panic, is_logon};
use crate::links::log_error;
use passquorum_client::settings::ClientSettings;
use passquorum_win32::providers::{self, FILTER_CLSID, SEPARATE_TILE_CLSID, WRAPPER_CLSID};
use passquorum_win32::{computer, policy};
use std::slice;
use windows::Win32::Foundation::E_NOTIMPL;
use windows::Win32::System::Com::{CLSCTX_INPROC_SERVER, CoCreateInstance};
use windows::Win32::UI::Shell::{
    CREDENTIAL_PROVIDER_CREDENTIAL_SERIALIZATION as Serialization, CREDENTIAL_PROVIDER_USAGE_SCENARIO,
    ICredentialProvider, ICredentialProviderFilter, ICredentialProviderFilter_Impl,
};
use windows_core::{BOOL, GUID, Result, implement};

/// Counts the logon screens that hid the other provider and then did not get to our link, as after a crash.
const UNFINISHED_STARTS_VALUE: &str = "UnfinishedStarts";
/// After so many the client leaves the other provider alone until Windows restarts.
const MAX_UNFINISHED_STARTS: u32 = 3;

fn unfinished_starts() -> Option<u32> {
    let count = computer::open_volatile_key().ok()?.get_string(UNFINISHED_STARTS_VALUE);
    Some(count.ok().and_then(|count| count.parse().ok()).unwrap_or(0))
}

fn set_unfinished_starts(count: u32) -> bool {
    computer::open_volatile_key()
        .is_ok_and(|key| key.set_string(UNFINISHED_STARTS_VALUE, count.to_string()).is_ok())
}

/// The logon screen has read our link from a wrapped tile, or the other provider has no tile.
pub(crate) fn record_success() {
    set_unfinished_starts(0);
}

fn create_provider(class: GUID) -> Result<ICredentialProvider> {
    // SAFETY: the logon screen has started COM on this thread.
    unsafe { CoCreateInstance(&class, None, CLSCTX_INPROC_SERVER) }
}

/// The provider to wrap. None in a remote session, whose credentials Windows hands to that provider by its id.
pub(crate) fn create_wrapped(settings: &ClientSettings) -> Result<ICredentialProvider> {
    let class = providers::class_to_wrap(settings).ok_or(E_NOTIMPL)?;
    // Windows may turn a provider off only after our filter.
    if [WRAPPER_CLSID, SEPARATE_TILE_CLSID, FILTER_CLSID].contains(&class)
        || !providers::is_in_use(class)
        || !providers::is_in_use(WRAPPER_CLSID)
        || computer::is_remote_session()
        || unfinished_starts().is_none_or(|count| count > MAX_UNFINISHED_STARTS)
    {
        return Err(E_NOTIMPL.into());
    }
    create_provider(class)
}

/// Which of the providers to hide.
fn provider_to_hide(classes: &[GUID], allowed: &[BOOL]) -> Option<GUID> {
    let class = providers::class_to_wrap(&policy::read().0)?;
    let is_allowed =
        |target| classes.iter().zip(allowed).any(|(class, flag)| *class == target && flag.as_bool());
    let count = unfinished_starts().filter(|count| *count <= MAX_UNFINISHED_STARTS)?;
    if !is_allowed(WRAPPER_CLSID) || computer::is_remote_session() {
        return None;
    }
    // A provider that another filter has hidden must not come back through us.
    Some(if classes.contains(&class) && !is_allowed(class) {
        WRAPPER_CLSID
    } else if let Err(error) = create_provider(WRAPPER_CLSID) {
        log_error(format_args!(
            "cannot wrap the provider {{{class:?}}}: {}; check CredentialProviderGuid",
            error.code()
        ));
        WRAPPER_CLSID
    } else if !set_unfinished_starts(count + 1) || count == MAX_UNFINISHED_STARTS {
        log_error("the logon screen did not show the link; it has a tile of its own until Windows restarts");
        WRAPPER_CLSID
    } else {
        class
    })
}

#[implement(ICredentialProviderFilter)]
pub(crate) struct ProviderFilter;

impl ICredentialProviderFilter_Impl for ProviderFilter_Impl {
    fn Filter(
        &self,
        scenario: CREDENTIAL_PROVIDER_USAGE_SCENARIO,
        _: u32,
        classes: *const GUID,
        allowed: *mut BOOL,
        count: u32,
    ) -> Result<()> {
        if !is_logon(scenario) || classes.is_null() || allowed.is_null() {
            return Ok(());
        }
        let count = count as usize;
        // SAFETY: both arrays have that many items.
        let (classes, allowed) =
            unsafe { (slice::from_raw_parts(classes, count), slice::from_raw_parts_mut(allowed, count)) };
        let hidden = catch_panic(|| Ok(provider_to_hide(classes, allowed)))?;
        for (_, is_allowed) in classes.iter().zip(allowed).filter(|(class, _)| Some(**class) == hidden) {
            *is_allowed = false.into();
        }
        Ok(())
    }

    fn UpdateRemoteCredential(&self, _: *const Serialization, _: *mut Serialization) -> Result<()> {
        Err(E_NOTIMPL.into())
    }
}
