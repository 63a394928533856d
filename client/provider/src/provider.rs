//! `ICredentialProvider`: another provider's fields and tiles with ours behind them, or ours alone.

use crate::links::{self, Field, Kind};
use crate::{filter, ids, tile};
use passquorum_win32::com::{
    self, E_INVALIDARG, E_NOTIMPL, E_OUTOFMEMORY, E_POINTER, Guid, HRESULT, Interface, Object, Raw, S_OK, ok,
    put, put_interface,
};
use passquorum_win32::{call, method, policy};
use std::cell::RefCell;
use std::ptr::null_mut;

/// Types of fields.
const LARGE_TEXT: i32 = 1;
const COMMAND_LINK: i32 = 3;
const NO_DEFAULT: u32 = u32::MAX;

/// `CREDENTIAL_PROVIDER_FIELD_DESCRIPTOR`.
#[repr(C)]
#[derive(Clone, Copy)]
struct Descriptor {
    id: u32,
    kind: i32,
    label: *mut u16,
    purpose: Guid,
}

struct Provider {
    inner: Option<Interface>,
    fields: Vec<Field>,
    /// Each of the other provider's tiles with ours for it, so that a tile stays the same object.
    tiles: RefCell<Vec<(Option<Raw>, Interface)>>,
}

pub(crate) fn wrapper() -> Result<Interface, HRESULT> {
    let settings = policy::read().0;
    Ok(create(Some(filter::wrapped(&settings)?), links::fields(&settings, false)))
}

/// It also stands in where no provider can be wrapped.
pub(crate) fn separate_tile() -> Result<Interface, HRESULT> {
    let settings = policy::read().0;
    if !settings.separate_tile && filter::wrapped(&settings).is_ok() {
        return Err(E_NOTIMPL);
    }
    Ok(create(None, links::fields(&settings, true)))
}

impl Provider {
    /// How many fields the other provider has, and the first id that is behind all of theirs.
    fn inner_fields(&self) -> Result<(u32, u32), HRESULT> {
        let Some(inner) = &self.inner else { return Ok((0, 0)) };
        let mut count = 0_u32;
        // SAFETY: these are `GetFieldDescriptorCount` and `GetFieldDescriptorAt`, whose results are ours to free.
        unsafe {
            ok(call!(inner, 7, &raw mut count))?;
            let mut free = count;
            for index in 0..count {
                let mut descriptor: *mut Descriptor = null_mut();
                ok(call!(inner, 8, index, &raw mut descriptor))?;
                let descriptor = com::take(descriptor).ok_or(E_POINTER)?;
                com::take_text(descriptor.label);
                free = free.max(descriptor.id.saturating_add(1));
            }
            Ok((count, free))
        }
    }

    fn descriptor(&self, index: u32) -> Result<*mut Descriptor, HRESULT> {
        let (count, first) = self.inner_fields()?;
        if let Some(inner) = self.inner.as_ref().filter(|_| index < count) {
            let mut descriptor: *mut Descriptor = null_mut();
            // SAFETY: this is `GetFieldDescriptorAt`.
            return ok(unsafe { call!(inner, 8, index, &raw mut descriptor) }).map(|()| descriptor);
        }
        let field = self.fields.get((index - count) as usize).ok_or(E_INVALIDARG)?;
        let kind = if field.kind == Kind::Title { LARGE_TEXT } else { COMMAND_LINK };
        let (id, label) = (first.saturating_add(index - count), com::allocated_text(&field.text));
        let descriptor = com::allocated(&[Descriptor { id, kind, label, purpose: Guid::default() }]);
        if descriptor.is_null() { Err(E_OUTOFMEMORY) } else { Ok(descriptor) }
    }

    fn tile(&self, index: u32) -> Result<Interface, HRESULT> {
        let mut raw: Raw = null_mut();
        let inner = match &self.inner {
            // SAFETY: this is `GetCredentialAt`, which returns a reference.
            Some(inner) => unsafe {
                ok(call!(inner, 10, index, &raw mut raw))?;
                Some(Interface::adopt(raw).ok_or(E_POINTER)?)
            },
            None if index == 0 => None,
            None => return Err(E_INVALIDARG),
        };
        let key = inner.as_ref().map(Interface::raw);
        if let Some((_, tile)) = self.tiles.borrow().iter().find(|(known, _)| *known == key) {
            return Ok(tile.clone());
        }
        let tile = tile::create(inner, self.inner_fields()?.1, self.fields.clone());
        self.tiles.borrow_mut().push((key, tile.clone()));
        Ok(tile)
    }
}

/// A method that goes to the other provider, and else returns a constant.
macro_rules! passed_on {
    ($slot:literal, $alone:expr $(, $argument:ident: $type:ty)*) => {
        method!(Provider, |provider $(, $argument: $type)*| {
            provider.inner.as_ref().map_or($alone, |inner| call!(inner, $slot $(, $argument)*))
        })
    };
}

fn create(inner: Option<Interface>, fields: Vec<Field>) -> Interface {
    let set_usage_scenario = method!(Provider, |provider, scenario: i32, flags: u32| match &provider.inner {
        _ if !ids::is_logon(scenario) => E_NOTIMPL,
        Some(inner) => call!(inner, 3, scenario, flags),
        None => S_OK,
    });
    let field_count = method!(Provider, |provider, result: *mut u32| match provider.inner_fields() {
        Ok((count, _)) => put(result, count + provider.fields.len() as u32),
        Err(error) => error,
    });
    let field_at = method!(Provider, |provider, index: u32, result: *mut *mut Descriptor| {
        match ok(put(result, null_mut())).and_then(|()| provider.descriptor(index)) {
            Ok(descriptor) => put(result, descriptor),
            Err(error) => error,
        }
    });
    let tile_count = method!(Provider, |provider, count: *mut u32, default: *mut u32, logs_on: *mut i32| {
        let Some(inner) = &provider.inner else {
            return put(count, 1) | put(default, NO_DEFAULT) | put(logs_on, 0);
        };
        let result = call!(inner, 9, count, default, logs_on);
        if result == S_OK && count.as_ref() == Some(&0) {
            filter::note_success();
        }
        result
    });
    let methods = vec![
        set_usage_scenario,
        passed_on!(4, E_NOTIMPL, serialization: Raw), // SetSerialization
        passed_on!(5, E_NOTIMPL, events: Raw, context: usize), // Advise
        passed_on!(6, E_NOTIMPL),                     // UnAdvise
        field_count,
        field_at,
        tile_count,
        method!(Provider, |provider, index: u32, result: *mut Raw| put_interface(
            result,
            provider.tile(index)
        )),
    ];
    let set_user_array = method!(Provider, |provider, users: Raw| {
        let inner = provider.inner.as_ref().and_then(|inner| inner.query(ids::I_SET_USER_ARRAY).ok());
        inner.map_or(E_NOTIMPL, |inner| call!(inner, 3, users))
    });
    // Windows tells the two generations of providers apart by this interface.
    let takes_users = inner.as_ref().is_some_and(|inner| inner.query(ids::I_SET_USER_ARRAY).is_ok());
    let others = takes_users.then(|| (vec![ids::I_SET_USER_ARRAY], vec![set_user_array]));
    let provider = Provider { inner, fields, tiles: RefCell::default() };
    Object::create(provider, (vec![ids::I_PROVIDER], methods), others.into_iter().collect())
}
