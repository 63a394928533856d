//! Hides the provider that we wrap, so that users do not see its tiles twice. In any doubt it stays.

use crate::ids;
use crate::links::log_error;
use passquorum_client::settings::Settings;
use passquorum_win32::com::{E_NOTIMPL, Guid, HRESULT, Interface, Object, S_OK, answers};
use passquorum_win32::registry::{Key, Value};
use passquorum_win32::{computer, method, policy};

const WINDOWS: &str = r"SOFTWARE\Microsoft\Windows\CurrentVersion";
/// Counts the logon screens that hid the other provider and then did not get to our link, as after a crash.
const UNFINISHED: &str = "UnfinishedStarts";
/// After so many the client leaves the other provider alone until Windows restarts.
const MOST_UNFINISHED: u32 = 3;

fn unfinished() -> Option<u32> {
    Some(computer::until_restart().ok()?.text(UNFINISHED).and_then(|count| count.parse().ok()).unwrap_or(0))
}

fn set_unfinished(count: u32) -> bool {
    computer::until_restart().and_then(|key| key.set_text(UNFINISHED, &count.to_string())).is_ok()
}

/// The logon screen has read our link from a wrapped tile, or the other provider has no tile.
pub(crate) fn note_success() {
    set_unfinished(0);
}

fn wrapped_class(settings: &Settings) -> Guid {
    settings.credential_provider.map_or(ids::PASSWORDS, |id| Guid::of(id.as_u128()))
}

/// Whether group policy or an administrator has turned a provider off. Windows may apply that after our filter.
fn is_turned_off(class: Guid) -> bool {
    let policy = Key::open(&format!(r"{WINDOWS}\Policies\System"));
    let excluded = policy.and_then(|key| key.text("ExcludedCredentialProviders")).unwrap_or_default();
    let is_disabled =
        |(name, value): (String, Value)| name.eq_ignore_ascii_case("Disabled") && value != Value::Number(0);
    excluded.to_ascii_lowercase().contains(&class.to_string())
        || Key::open(&format!(r"{WINDOWS}\Authentication\Credential Providers\{class}"))
            .is_none_or(|key| key.values().into_iter().any(is_disabled))
}

/// The provider to wrap. None in a remote session, whose credentials Windows hands to that provider by its id.
pub(crate) fn wrapped(settings: &Settings) -> Result<Interface, HRESULT> {
    let class = wrapped_class(settings);
    let is_ours = [ids::WRAPPER, ids::SEPARATE_TILE, ids::FILTER].contains(&class);
    if is_ours
        || is_turned_off(class)
        || is_turned_off(ids::WRAPPER)
        || computer::is_remote_session()
        || unfinished().is_none_or(|count| count > MOST_UNFINISHED)
    {
        return Err(E_NOTIMPL);
    }
    Interface::create(class, ids::I_PROVIDER)
}

fn filter(classes: &[Guid], allowed: &mut [i32]) {
    let settings = policy::read().0;
    let class = wrapped_class(&settings);
    let is_allowed = |wanted| classes.iter().zip(&*allowed).any(|(class, is)| *class == wanted && *is != 0);
    let Some(count) = unfinished().filter(|count| *count <= MOST_UNFINISHED) else { return };
    if !is_allowed(ids::WRAPPER) || computer::is_remote_session() {
        return;
    }
    // A provider that another filter has hidden must not come back through us.
    let hidden = if classes.contains(&class) && !is_allowed(class) {
        ids::WRAPPER
    } else if let Err(error) = Interface::create(ids::WRAPPER, ids::I_PROVIDER) {
        log_error(format_args!("cannot wrap the provider {class}: {error:#x}; check CredentialProviderGuid"));
        ids::WRAPPER
    } else if !set_unfinished(count + 1) || count == MOST_UNFINISHED {
        log_error("the logon screen did not show the link; it has a tile of its own until Windows restarts");
        ids::WRAPPER
    } else {
        class
    };
    classes
        .iter()
        .zip(allowed)
        .filter(|(class, _)| **class == hidden)
        .for_each(|(_, is_allowed)| *is_allowed = 0);
}

pub(crate) fn create() -> Interface {
    let filter =
        method!((), |_, scenario: i32, _flags: u32, classes: *const Guid, allowed: *mut i32, count: u32| {
            if ids::is_logon(scenario) && !classes.is_null() && !allowed.is_null() {
                let count = count as usize;
                filter(
                    std::slice::from_raw_parts(classes, count),
                    std::slice::from_raw_parts_mut(allowed, count),
                );
            }
            S_OK
        });
    let update_remote_credential = answers::<_, E_NOTIMPL>();
    Object::create((), (vec![ids::I_FILTER], vec![filter, update_remote_credential]), Vec::new())
}
