//! Objects of GLib: references, properties and signals.

use std::ffi::{CStr, c_char, c_int, c_uint, c_ulong};
use std::ptr::NonNull;

use super::{Pointer, from_c_string, to_c_string};

/// `GValue`.
#[repr(C)]
#[derive(Default)]
struct GValue {
    kind: usize,
    data: [u64; 2],
}

/// `GError`.
#[repr(C)]
pub(super) struct GError {
    domain: u32,
    code: c_int,
    pub(super) message: *const c_char,
}

/// `GClosure`.
#[repr(C)]
struct GClosure {
    flags: c_uint,
    marshal: Pointer,
    data: Pointer,
    notifiers: Pointer,
}

type GClosureMarshal =
    unsafe extern "C" fn(*mut GClosure, *mut GValue, c_uint, *const GValue, Pointer, Pointer);

// Fundamental types of GLib.
const G_TYPE_BOOLEAN: usize = 5 << 2;
const G_TYPE_ENUM: usize = 12 << 2;
const G_TYPE_STRING: usize = 16 << 2;
const G_TYPE_OBJECT: usize = 20 << 2;

const CONTROL_MASK: c_uint = 1 << 2;

#[link(name = "libgobject-2.0.so.0", modifiers = "+verbatim")]
unsafe extern "C" {
    fn g_object_ref(object: Pointer) -> Pointer;
    fn g_object_unref(object: Pointer);
    fn g_object_set_property(object: Pointer, name: *const c_char, value: *const GValue);
    fn g_value_init(value: *mut GValue, kind: usize) -> *mut GValue;
    fn g_value_unset(value: *mut GValue);
    fn g_value_set_string(value: *mut GValue, text: *const c_char);
    fn g_value_set_boolean(value: *mut GValue, truth: c_int);
    fn g_value_get_enum(value: *const GValue) -> c_int;
    fn g_value_peek_pointer(value: *const GValue) -> Pointer;
    fn g_type_check_value_holds(value: *const GValue, kind: usize) -> c_int;
    fn g_closure_new_simple(size: c_uint, data: Pointer) -> *mut GClosure;
    fn g_closure_set_marshal(closure: *mut GClosure, marshal: GClosureMarshal);
    fn g_signal_connect_closure(
        object: Pointer,
        name: *const c_char,
        closure: *mut GClosure,
        after: c_int,
    ) -> c_ulong;
    safe fn g_error_get_type() -> usize;
}

#[link(name = "libgdk-3.so.0", modifiers = "+verbatim")]
unsafe extern "C" {
    safe fn gdk_event_get_type() -> usize;
    fn gdk_event_get_keyval(event: Pointer, key: *mut c_uint) -> c_int;
    fn gdk_event_get_state(event: Pointer, state: *mut c_uint) -> c_int;
}

/// A counted reference to a `GObject`. GTK and WebKit check the class of the objects that they are given.
pub(crate) struct ObjectRef(NonNull<std::ffi::c_void>);

impl ObjectRef {
    /// # Safety
    /// `pointer` is null or a live `GObject`.
    pub(super) unsafe fn from_borrowed(pointer: Pointer) -> Option<Self> {
        let object = NonNull::new(pointer)?;
        // SAFETY: by the caller's promise.
        unsafe { g_object_ref(pointer) };
        Some(Self(object))
    }

    pub(super) fn pointer(&self) -> Pointer {
        self.0.as_ptr()
    }

    pub(crate) fn set_text(&self, property: &CStr, text: &str) {
        let mut value = GValue::default();
        // SAFETY: the value starts zeroed and copies the text. GLib checks it against the property's type.
        unsafe {
            g_value_set_string(g_value_init(&mut value, G_TYPE_STRING), to_c_string(text).as_ptr());
            g_object_set_property(self.pointer(), property.as_ptr(), &value);
            g_value_unset(&mut value);
        }
    }

    /// Handles a signal until the process ends. Where a signal asks, `true` stops its default handler.
    pub(crate) fn connect<F: Fn(&SignalValues<'_>) -> bool + 'static>(&self, signal: &CStr, handler: F) {
        // SAFETY: the handler is never freed, and `marshal::<F>` reads it with its own type.
        let id = unsafe {
            let closure = g_closure_new_simple(
                size_of::<GClosure>() as c_uint,
                Box::into_raw(Box::new(handler)).cast(),
            );
            g_closure_set_marshal(closure, marshal::<F>);
            g_signal_connect_closure(self.pointer(), signal.as_ptr(), closure, 0)
        };
        if id == 0 {
            // The window must not open with a guard missing.
            crate::log(&format!("this GTK or WebKit lacks the signal {signal:?}; install WebKitGTK 4.1"));
            super::exit();
        }
    }
}

impl Clone for ObjectRef {
    fn clone(&self) -> Self {
        // SAFETY: our reference keeps the object alive.
        unsafe { g_object_ref(self.pointer()) };
        Self(self.0)
    }
}

impl Drop for ObjectRef {
    fn drop(&mut self) {
        // SAFETY: gives up the one reference that this value holds.
        unsafe { g_object_unref(self.pointer()) }
    }
}

unsafe extern "C" fn marshal<F: Fn(&SignalValues<'_>) -> bool>(
    closure: *mut GClosure,
    result: *mut GValue,
    count: c_uint,
    values: *const GValue,
    _hint: Pointer,
    _data: Pointer,
) {
    // SAFETY: GLib passes the closure that `connect` made, at least one value, and null or an initialised result.
    unsafe {
        let handler = &*(*closure).data.cast::<F>();
        let handled = handler(&SignalValues(std::slice::from_raw_parts(values, count as usize)));
        if !result.is_null() && g_type_check_value_holds(result, G_TYPE_BOOLEAN) != 0 {
            g_value_set_boolean(result, handled.into());
        }
    }
}

/// The arguments of a signal, beginning with its sender. One that has another type than asked for is `None`.
pub(crate) struct SignalValues<'a>(&'a [GValue]);

impl SignalValues<'_> {
    fn value(&self, index: usize, kind: usize) -> Option<&GValue> {
        // SAFETY: the values are initialised for as long as the handler runs.
        self.0.get(index).filter(|value| unsafe { g_type_check_value_holds(*value, kind) } != 0)
    }

    fn pointer(&self, index: usize, kind: usize) -> Option<Pointer> {
        // SAFETY: the callers name only types that are held as a pointer.
        Some(unsafe { g_value_peek_pointer(self.value(index, kind)?) }).filter(|pointer| !pointer.is_null())
    }

    pub(crate) fn object(&self, index: usize) -> Option<ObjectRef> {
        // SAFETY: the value holds an object.
        unsafe { ObjectRef::from_borrowed(self.pointer(index, G_TYPE_OBJECT)?) }
    }

    pub(crate) fn enum_value(&self, index: usize) -> Option<c_int> {
        // SAFETY: the value holds an enum.
        Some(unsafe { g_value_get_enum(self.value(index, G_TYPE_ENUM)?) })
    }

    /// The code and the message of an error.
    pub(crate) fn error(&self, index: usize) -> Option<(c_int, String)> {
        let error = self.pointer(index, g_error_get_type())?.cast::<GError>();
        // SAFETY: the value holds an error, whose message is a C string.
        unsafe { Some(((*error).code, from_c_string((*error).message))) }
    }

    /// The key symbol of an event, and whether Control is held.
    pub(crate) fn key(&self, index: usize) -> Option<(u32, bool)> {
        let event = self.pointer(index, gdk_event_get_type())?;
        let mut key = 0;
        let mut state = 0;
        // SAFETY: the value holds an event.
        let is_key = unsafe {
            gdk_event_get_keyval(event, &mut key) != 0 && gdk_event_get_state(event, &mut state) != 0
        };
        is_key.then_some((key, state & CONTROL_MASK != 0))
    }
}
