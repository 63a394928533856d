//! What COM calls to get our objects.

use crate::{filter, ids, provider};
use passquorum_win32::com::{
    CLASS_E_CLASSNOTAVAILABLE, CLASS_E_NOAGGREGATION, E_POINTER, Guid, HRESULT, Interface, Object, Raw,
    S_FALSE, S_OK, answers, guarded, put_interface,
};
use passquorum_win32::method;

type Create = fn() -> Result<Interface, HRESULT>;

fn factory(class: Guid) -> Result<Interface, HRESULT> {
    let create: Create = match class {
        ids::WRAPPER => provider::wrapper,
        ids::SEPARATE_TILE => provider::separate_tile,
        ids::FILTER => || Ok(filter::create()),
        _ => return Err(CLASS_E_CLASSNOTAVAILABLE),
    };
    let create_instance = method!(Create, |create, outer: Raw, id: *const Guid, result: *mut Raw| {
        let object = if outer.is_null() { create() } else { Err(CLASS_E_NOAGGREGATION) };
        put_interface(result, object.and_then(|object| object.query(*id.as_ref().ok_or(E_POINTER)?)))
    });
    let lock_server = answers::<_, S_OK>();
    Ok(Object::create(create, (vec![ids::I_CLASS_FACTORY], vec![create_instance, lock_server]), Vec::new()))
}

/// # Safety
/// Each pointer is null or valid.
#[unsafe(no_mangle)]
unsafe extern "system" fn DllGetClassObject(
    class: *const Guid,
    id: *const Guid,
    result: *mut Raw,
) -> HRESULT {
    // SAFETY: as the caller promises.
    guarded(|| unsafe {
        let ids = class.as_ref().zip(id.as_ref()).ok_or(E_POINTER);
        put_interface(result, ids.and_then(|(class, id)| factory(*class)?.query(*id)))
    })
}

/// The library stays until the logon screen ends: it holds the job of the open window.
#[unsafe(no_mangle)]
extern "system" fn DllCanUnloadNow() -> HRESULT {
    S_FALSE
}
