//! Calls objects of COM, and makes our own. A method is known by its slot: its place in the interface's table, where
//! the three of `IUnknown` come first.

use crate::{text, wide};
use std::ffi::c_void;
use std::ops::Deref;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::ptr::{self, NonNull, null_mut};
use std::sync::Arc;
pub use windows_sys::Win32::Foundation::{
    CLASS_E_CLASSNOTAVAILABLE, CLASS_E_NOAGGREGATION, E_FAIL, E_INVALIDARG, E_NOINTERFACE, E_NOTIMPL,
    E_OUTOFMEMORY, E_POINTER, E_UNEXPECTED, S_FALSE, S_OK,
};
use windows_sys::Win32::System::Com::{
    CLSCTX_INPROC_SERVER, CoCreateInstance, CoTaskMemAlloc, CoTaskMemFree,
};
use windows_sys::core::GUID;
pub use windows_sys::core::HRESULT;

// `answers` ignores its arguments, which is sound only where the caller removes them from the stack.
const _: () = assert!(cfg!(target_pointer_width = "64"));

/// A pointer to an interface.
pub type Raw = *mut c_void;

/// The id of an interface or a class.
#[repr(C)]
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Guid(u32, u16, u16, [u8; 8]);

impl Guid {
    #[must_use]
    pub const fn of(id: u128) -> Self {
        let GUID { data1, data2, data3, data4 } = GUID::from_u128(id);
        Self(data1, data2, data3, data4)
    }

    /// One of the numbered interfaces of OLE.
    #[must_use]
    pub const fn ole(number: u32) -> Self {
        Self(number, 0, 0, [0xc0, 0, 0, 0, 0, 0, 0, 0x46])
    }
}

/// As the registry writes it.
impl std::fmt::Display for Guid {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        uuid::Uuid::from_fields(self.0, self.1, self.2, &self.3).braced().fmt(f)
    }
}

const UNKNOWN: Guid = Guid::ole(0);

/// Calls the method in a slot. The caller promises that the arguments have exactly the method's types.
#[macro_export]
macro_rules! call {
    ($object:expr, $slot:expr $(, $argument:expr)*) => {{
        let object: &$crate::com::Interface = &$object;
        let method: unsafe extern "system" fn($crate::com::Raw $(, $crate::call!(@type $argument))*) -> $crate::com::HRESULT =
            object.slot($slot);
        method(object.raw() $(, $argument)*)
    }};
    (@type $argument:expr) => { _ };
}

/// A method of our object with a value of type `$class`, written as a closure. Its body is unsafe code that may rely on
/// the interface's contract. A panic in it becomes an error.
#[macro_export]
macro_rules! method {
    ($class:ty, |$object:pat_param $(, $argument:ident: $type:ty)*| $body:expr) => {{
        unsafe extern "system" fn method(this: $crate::com::Raw $(, $argument: $type)*) -> $crate::com::HRESULT {
            let body = |$object: &$crate::com::Object<$class>| {
                #[allow(unused_unsafe, reason = "some bodies are safe")]
                unsafe { $body }
            };
            // SAFETY: the type of `Method` ties this function to objects of its class.
            unsafe { $crate::com::enter(this, body) }
        }
        $crate::com::Method::<$class>(method as *const (), std::marker::PhantomData)
    }};
}

/// One counted reference to an interface.
pub struct Interface(NonNull<c_void>);

impl Interface {
    /// Takes over a reference.
    ///
    /// # Safety
    /// `raw` is null or an interface.
    pub unsafe fn adopt(raw: Raw) -> Option<Self> {
        NonNull::new(raw).map(Self)
    }

    /// Adds a reference.
    ///
    /// # Safety
    /// `raw` is null or an interface.
    pub unsafe fn share(raw: Raw) -> Option<Self> {
        NonNull::new(raw).map(|raw| Self::clone(&std::mem::ManuallyDrop::new(Self(raw))))
    }

    pub fn create(class: Guid, interface: Guid) -> Result<Self, HRESULT> {
        let (class, interface, mut raw) = (ptr::from_ref(&class), ptr::from_ref(&interface), null_mut());
        // SAFETY: `Guid` has the layout of `GUID`. A success returns a reference.
        unsafe {
            ok(CoCreateInstance(class.cast(), null_mut(), CLSCTX_INPROC_SERVER, interface.cast(), &mut raw))?;
            Self::adopt(raw).ok_or(E_POINTER)
        }
    }

    pub fn query(&self, interface: Guid) -> Result<Self, HRESULT> {
        let mut raw: Raw = null_mut();
        // SAFETY: this is `QueryInterface`. A success returns a reference.
        unsafe {
            ok(call!(self, 0, &raw const interface, &raw mut raw))?;
            Self::adopt(raw).ok_or(E_POINTER)
        }
    }

    #[must_use]
    pub fn raw(&self) -> Raw {
        self.0.as_ptr()
    }

    /// Hands the reference to the caller.
    #[must_use]
    pub fn into_raw(self) -> Raw {
        std::mem::ManuallyDrop::new(self).raw()
    }

    /// # Safety
    /// The interface has this slot, and `F` is the type of its function.
    #[must_use]
    pub unsafe fn slot<F: Copy>(&self, slot: usize) -> F {
        // SAFETY: an interface begins with a pointer to its table.
        unsafe { *(*self.raw().cast::<*const F>()).add(slot) }
    }
}

impl Clone for Interface {
    fn clone(&self) -> Self {
        // SAFETY: this is `AddRef`.
        unsafe { call!(self, 1) };
        Self(self.0)
    }
}

impl Drop for Interface {
    fn drop(&mut self) {
        // SAFETY: this is `Release`, for the one reference that we hold.
        unsafe { call!(self, 2) };
    }
}

pub fn ok(result: HRESULT) -> Result<(), HRESULT> {
    if result < 0 { Err(result) } else { Ok(()) }
}

/// Writes a result.
///
/// # Safety
/// `place` is null or writable.
pub unsafe fn put<T>(place: *mut T, value: T) -> HRESULT {
    if place.is_null() {
        return E_POINTER;
    }
    // SAFETY: as the caller promises.
    unsafe { place.write(value) };
    S_OK
}

/// Writes an interface as a result.
///
/// # Safety
/// `place` is null or writable.
pub unsafe fn put_interface(place: *mut Raw, interface: Result<Interface, HRESULT>) -> HRESULT {
    // SAFETY: as the caller promises.
    unsafe {
        match ok(put(place, null_mut())).and(interface) {
            Ok(interface) => put(place, interface.into_raw()),
            Err(error) => error,
        }
    }
}

/// A copy that the receiver frees. Null if memory is short.
pub fn allocated<T: Copy>(items: &[T]) -> *mut T {
    // SAFETY: the memory has the size of the items, and is aligned for any type.
    unsafe {
        let copy = CoTaskMemAlloc(size_of_val(items)).cast::<T>();
        if !copy.is_null() {
            copy.copy_from_nonoverlapping(items.as_ptr(), items.len());
        }
        copy
    }
}

#[must_use]
pub fn allocated_text(text: &str) -> *mut u16 {
    allocated(&wide(text))
}

/// Reads and frees what a method has allocated.
///
/// # Safety
/// `start` is null, or was allocated by COM and is not used again.
pub unsafe fn take<T: Copy>(start: *mut T) -> Option<T> {
    // SAFETY: as the caller promises.
    unsafe {
        let value = start.as_ref().copied();
        CoTaskMemFree(start.cast());
        value
    }
}

/// # Safety
/// As [`take`], and the text ends with a zero.
pub unsafe fn take_text(start: *mut u16) -> String {
    // SAFETY: as the caller promises.
    unsafe {
        let copy = text(start);
        take(start);
        copy
    }
}

/// A function in the table of an object with a value of type `T`. Made by [`method!`] or [`answers`].
#[repr(transparent)]
pub struct Method<T>(pub *const (), pub std::marker::PhantomData<T>);

/// A method that does nothing but return this.
#[must_use]
pub fn answers<T, const RESULT: HRESULT>() -> Method<T> {
    extern "system" fn method<const RESULT: HRESULT>() -> HRESULT {
        RESULT
    }
    Method(method::<RESULT> as *const (), std::marker::PhantomData)
}

/// The ids to which an interface answers, and its methods from slot 3 on.
pub type Table<T> = (Vec<Guid>, Vec<Method<T>>);

/// What the pointer to one of our interfaces points to.
#[repr(C)]
struct Head<T> {
    table: *const *const (),
    object: *const Object<T>,
    ids: Vec<Guid>,
    methods: Vec<*const ()>,
}

/// An object of ours. Its count of references is that of its `Arc`.
pub struct Object<T> {
    heads: Vec<Head<T>>,
    value: T,
}

impl<T: 'static> Object<T> {
    /// Returns the first interface, which is also the object's `IUnknown`.
    pub fn create(value: T, first: Table<T>, others: Vec<Table<T>>) -> Interface {
        let unknown = [query::<T> as *const (), add_ref::<T> as *const (), release::<T> as *const ()];
        let object = Arc::new_cyclic(|object| {
            let head = |(ids, methods): Table<T>| {
                let methods: Vec<_> = unknown.into_iter().chain(methods.iter().map(|one| one.0)).collect();
                Head { table: methods.as_ptr(), object: object.as_ptr(), ids, methods }
            };
            Self { heads: [first].into_iter().chain(others).map(head).collect(), value }
        });
        object.interface()
    }

    /// A new reference to the first interface.
    pub fn interface(&self) -> Interface {
        let first = NonNull::from(self.heads.as_slice()).cast();
        Interface::clone(&std::mem::ManuallyDrop::new(Interface(first)))
    }
}

impl<T> Deref for Object<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.value
    }
}

/// No panic leaves this function.
pub fn guarded(work: impl FnOnce() -> HRESULT) -> HRESULT {
    catch_unwind(AssertUnwindSafe(work)).unwrap_or(E_UNEXPECTED)
}

/// # Safety
/// `this` is an interface of a living `Object<T>`.
pub unsafe fn enter<T>(this: Raw, method: impl FnOnce(&Object<T>) -> HRESULT) -> HRESULT {
    // SAFETY: as the caller promises. The method may cause the caller's reference to be released, so we hold our own.
    guarded(|| unsafe {
        let _alive = Interface::share(this);
        method(&*(*this.cast::<Head<T>>()).object)
    })
}

unsafe extern "system" fn query<T>(this: Raw, id: *const Guid, result: *mut Raw) -> HRESULT {
    // SAFETY: the arguments are those of `QueryInterface`, and each head is an interface.
    unsafe {
        enter::<T>(this, |object| {
            let fits =
                |head: &&Head<T>| id.as_ref().is_some_and(|id| *id == UNKNOWN || head.ids.contains(id));
            let head = object.heads.iter().find(fits).map_or(ptr::null(), ptr::from_ref);
            put_interface(result, Interface::share(head.cast_mut().cast()).ok_or(E_NOINTERFACE))
        })
    }
}

/// COM uses the number that this and `release` return for debugging only.
unsafe extern "system" fn add_ref<T>(this: *const Head<T>) -> u32 {
    // SAFETY: the caller holds a reference, and the pointer is that of the `Arc`.
    unsafe { Arc::increment_strong_count((*this).object) };
    2
}

unsafe extern "system" fn release<T>(this: *const Head<T>) -> u32 {
    // SAFETY: the caller gives up its reference.
    let object = unsafe { Arc::from_raw((*this).object) };
    let left = Arc::strong_count(&object) - 1;
    let _ = catch_unwind(AssertUnwindSafe(|| drop(object)));
    left as u32
}
