//! Windows, layouts and timers of GTK, and the keyboard focus of X.

use std::ffi::{CStr, c_char, c_int, c_uint, c_ulong};
use std::ptr::{null, null_mut};
use std::time::Duration;

use super::object::{GError, ObjectRef};
use super::{Pointer, from_c_string, to_c_string};

const APPLICATION_PRIORITY: c_uint = 600;
const REVERT_TO_PARENT: c_int = 2;
const NO_FOCUS: c_ulong = 0;
const POINTER_ROOT: c_ulong = 1;

#[link(name = "libgtk-3.so.0", modifiers = "+verbatim")]
unsafe extern "C" {
    fn gtk_init_check(count: Pointer, arguments: Pointer) -> c_int;
    safe fn gtk_main();
    safe fn gtk_widget_set_default_direction(direction: c_int);
    safe fn gtk_css_provider_new() -> Pointer;
    fn gtk_css_provider_load_from_data(
        provider: Pointer,
        css: *const c_char,
        length: isize,
        error: Pointer,
    ) -> c_int;
    fn gtk_style_context_add_provider_for_screen(screen: Pointer, provider: Pointer, priority: c_uint);
    safe fn gtk_builder_new() -> Pointer;
    fn gtk_builder_expose_object(builder: Pointer, name: *const c_char, object: Pointer);
    fn gtk_builder_add_from_string(
        builder: Pointer,
        xml: *const c_char,
        length: isize,
        error: *mut *mut GError,
    ) -> c_uint;
    fn gtk_builder_get_object(builder: Pointer, name: *const c_char) -> Pointer;
    fn gtk_widget_set_visible(widget: Pointer, visible: c_int);
    fn gtk_widget_set_sensitive(widget: Pointer, sensitive: c_int);
    fn gtk_widget_grab_focus(widget: Pointer);
    fn gtk_widget_get_window(widget: Pointer) -> Pointer;
    fn gtk_widget_get_preferred_size(widget: Pointer, minimum: *mut [c_int; 2], natural: *mut [c_int; 2]);
    fn gtk_window_move(window: Pointer, x: c_int, y: c_int);
    fn gtk_drag_dest_unset(widget: Pointer);
}

#[link(name = "libgdk-3.so.0", modifiers = "+verbatim")]
unsafe extern "C" {
    fn gdk_set_allowed_backends(names: *const c_char);
    safe fn gdk_screen_get_default() -> Pointer;
    fn gdk_screen_get_primary_monitor(screen: Pointer) -> c_int;
    fn gdk_screen_get_monitor_geometry(screen: Pointer, monitor: c_int, area: *mut [c_int; 4]);
    fn gdk_window_raise(window: Pointer);
    fn gdk_window_focus(window: Pointer, time: u32);
    safe fn gdk_x11_get_default_xdisplay() -> Pointer;
    safe fn gdk_error_trap_push();
    safe fn gdk_error_trap_pop() -> c_int;
}

#[link(name = "libglib-2.0.so.0", modifiers = "+verbatim")]
unsafe extern "C" {
    fn g_set_prgname(name: *const c_char);
    fn g_timeout_add(
        milliseconds: c_uint,
        call: unsafe extern "C" fn(Pointer) -> c_int,
        data: Pointer,
    ) -> c_uint;
}

#[link(name = "libX11.so.6", modifiers = "+verbatim")]
unsafe extern "C" {
    fn XGetInputFocus(display: Pointer, window: *mut c_ulong, revert: *mut c_int) -> c_int;
    fn XSetInputFocus(display: Pointer, window: c_ulong, revert: c_int, time: c_ulong) -> c_int;
}

/// Connects to the X display. Call it before anything else of the toolkit.
pub(crate) fn init(css: &str) -> Result<(), String> {
    // SAFETY: the strings are C strings, null stands for no arguments and no error, and the provider is never freed.
    unsafe {
        g_set_prgname(c"passquorum-window".as_ptr());
        gdk_set_allowed_backends(c"x11".as_ptr());
        if gtk_init_check(null_mut(), null_mut()) == 0 {
            return Err("cannot open the X display; check DISPLAY and XAUTHORITY".to_owned());
        }
        let style = gtk_css_provider_new();
        gtk_css_provider_load_from_data(style, to_c_string(css).as_ptr(), -1, null_mut());
        gtk_style_context_add_provider_for_screen(gdk_screen_get_default(), style, APPLICATION_PRIORITY);
    }
    Ok(())
}

pub(crate) fn run() {
    gtk_main();
}

pub(crate) fn set_right_to_left(is_right_to_left: bool) {
    gtk_widget_set_default_direction(if is_right_to_left { 2 } else { 1 });
}

pub(crate) fn set_interval<F: Fn() + 'static>(period: Duration, callback: F) {
    unsafe extern "C" fn call<F: Fn()>(callback: Pointer) -> c_int {
        // SAFETY: this is the pointer that `set_interval` made from an `F`.
        unsafe { (*callback.cast::<F>())() };
        1
    }
    let milliseconds = period.as_millis().try_into().unwrap_or(c_uint::MAX);
    // SAFETY: the closure is never freed.
    unsafe { g_timeout_add(milliseconds, call::<F>, Box::into_raw(Box::new(callback)).cast()) };
}

/// The objects of a `.ui` file. They live until the process ends.
pub(crate) struct UiLayout(Pointer);

impl UiLayout {
    /// The file can name the objects in `objects`.
    pub(crate) fn build(xml: &str, objects: &[(&CStr, &ObjectRef)]) -> Result<Self, String> {
        let builder = gtk_builder_new();
        let mut error = null_mut();
        // SAFETY: the builder and the objects are alive, and the strings are C strings.
        unsafe {
            for (name, object) in objects {
                gtk_builder_expose_object(builder, name.as_ptr(), object.pointer());
            }
            if gtk_builder_add_from_string(builder, to_c_string(xml).as_ptr(), -1, &mut error) == 0 {
                let reason = from_c_string(error.as_ref().map_or(null(), |error| error.message));
                return Err(format!("cannot build the window: {reason}; install WebKitGTK 2.38 or later"));
            }
        }
        Ok(Self(builder))
    }

    pub(crate) fn get(&self, name: &str) -> Result<ObjectRef, String> {
        // SAFETY: the builder is never freed, and returns null or an object.
        let object =
            unsafe { ObjectRef::from_borrowed(gtk_builder_get_object(self.0, to_c_string(name).as_ptr())) };
        object.ok_or_else(|| format!("the layout has no {name}"))
    }
}

/// A place on the primary monitor.
pub(crate) enum ScreenArea {
    Centre,
    Bottom,
}

impl ObjectRef {
    pub(crate) fn set_visible(&self, is_visible: bool) {
        // SAFETY: the object is alive.
        unsafe { gtk_widget_set_visible(self.pointer(), is_visible.into()) }
    }

    pub(crate) fn set_enabled(&self, is_enabled: bool) {
        // SAFETY: the object is alive.
        unsafe { gtk_widget_set_sensitive(self.pointer(), is_enabled.into()) }
    }

    /// Makes this the widget of its window that gets the keys.
    pub(crate) fn focus(&self) {
        // SAFETY: the object is alive.
        unsafe { gtk_widget_grab_focus(self.pointer()) }
    }

    pub(crate) fn refuse_drops(&self) {
        // SAFETY: the object is alive.
        unsafe { gtk_drag_dest_unset(self.pointer()) }
    }

    pub(crate) fn move_to(&self, area: ScreenArea) {
        let screen = gdk_screen_get_default();
        let mut monitor = [0; 4];
        let mut size = [0; 2];
        // SAFETY: the arrays have the layout of `GdkRectangle` and `GtkRequisition`.
        unsafe {
            gdk_screen_get_monitor_geometry(screen, gdk_screen_get_primary_monitor(screen), &mut monitor);
            gtk_widget_get_preferred_size(self.pointer(), null_mut(), &mut size);
        }
        let [left, top, width, height] = monitor;
        let [window_width, window_height] = size;
        let offset_y = match area {
            ScreenArea::Centre => (height - window_height) / 2,
            ScreenArea::Bottom => height - window_height - height / 10,
        };
        // SAFETY: the object is alive.
        unsafe { gtk_window_move(self.pointer(), left + (width - window_width) / 2, top + offset_y.max(0)) }
    }

    fn surface(&self) -> Option<Self> {
        // SAFETY: the object is alive, and GTK returns null or an object.
        unsafe { Self::from_borrowed(gtk_widget_get_window(self.pointer())) }
    }

    pub(crate) fn raise(&self) {
        // SAFETY: the surface is alive.
        self.surface().inspect(|surface| unsafe { gdk_window_raise(surface.pointer()) });
    }

    pub(crate) fn grab_keyboard(&self) {
        // SAFETY: the surface is alive.
        self.surface().inspect(|surface| unsafe { gdk_window_focus(surface.pointer(), 0) });
    }
}

/// The X window that has the keyboard.
#[derive(PartialEq)]
pub(crate) struct KeyboardFocus(c_ulong);

impl KeyboardFocus {
    pub(crate) fn current() -> Self {
        let mut window = 0;
        let mut revert = 0;
        // SAFETY: `init` has opened the display.
        unsafe { XGetInputFocus(gdk_x11_get_default_xdisplay(), &mut window, &mut revert) };
        Self(window)
    }

    pub(crate) fn is_on_window(&self) -> bool {
        !matches!(self.0, NO_FOCUS | POINTER_ROOT)
    }

    pub(crate) fn restore(&self) {
        // The window may be gone, and an X error outside a trap would end the process.
        gdk_error_trap_push();
        // SAFETY: `init` has opened the display.
        unsafe { XSetInputFocus(gdk_x11_get_default_xdisplay(), self.0, REVERT_TO_PARENT, 0) };
        gdk_error_trap_pop();
    }
}
