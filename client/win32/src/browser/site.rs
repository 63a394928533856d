//! What the web browser control asks of its window. Here each wish for a menu, dialog or other site is refused.

use crate::com::{
    E_FAIL, E_NOTIMPL, E_POINTER, Guid, HRESULT, Interface, Method, Object, Raw, S_FALSE, S_OK, Table,
    answers, put, put_interface,
};
use crate::window::{self, End};
use crate::{method, text};
use std::cell::Cell;
use std::ptr::{self, null_mut};
use windows_sys::Win32::Foundation::{DISP_E_MEMBERNOTFOUND, HWND, RECT};

pub(super) const EVENTS: Guid = Guid::of(0x34a715a0_6587_11d0_924a_0020afc7ac4d);
const UI_HANDLER: Guid = Guid::of(0xbd3f23c0_d43e_11cf_893b_00aa00bdce1a);
const SHOW_UI: Guid = Guid::of(0xc4d244b0_d43e_11cf_893b_00aa00bdce1a);
const DISPATCH: Guid = Guid::ole(0x20400);
const OLE_WINDOW: Guid = Guid::ole(0x114);
const IN_PLACE_WINDOW: Guid = Guid::ole(0x115);
const IN_PLACE_FRAME: Guid = Guid::ole(0x116);
const CLIENT_SITE: Guid = Guid::ole(0x118);
const IN_PLACE_SITE: Guid = Guid::ole(0x119);

/// Members of `IDispatch` (exdispid.h, mshtmdid.h).
const BEFORE_NAVIGATE: i32 = 250;
const NEW_WINDOW_2: i32 = 251;
const NAVIGATE_COMPLETE: i32 = 252;
const FILE_DOWNLOAD: i32 = 270;
const NAVIGATE_ERROR: i32 = 271;
const NEW_WINDOW_3: i32 = 273;
const DOWNLOAD_CONTROL: i32 = -5512;

/// `DLCTL_*`: pictures; no scripts, Java, ActiveX to run or to fetch, frames or behaviours; no dialogs.
const DOWNLOADS: u32 = 0x10 | 0x80 | 0x100 | 0x200 | 0x400 | 0x1000 | 0x8000 | 0x4000_0000;
/// `DOCHOSTUIFLAG_*`: no help, no border, themed controls, no untrusted protocols, and an event before each redirect.
const APPEARANCE: u32 = 0x2 | 0x4 | 0x4_0000 | 0x100_0000 | 0x400_0000;

pub(super) const TRUE: i16 = -1;

/// `VARIANT`. The default is empty.
#[repr(C)]
#[derive(Default)]
pub(super) struct Variant {
    kind: u16,
    reserved: [u16; 3],
    value: [usize; 2],
}

impl Variant {
    const NUMBER: u16 = 3;
    const TEXT: u16 = 8;
    const TO_FLAG: u16 = 0x4000 | 11;
    const TO_VARIANT: u16 = 0x4000 | 12;

    fn pointer<T>(&self) -> *mut T {
        ptr::with_exposed_provenance_mut(self.value[0])
    }

    /// # Safety
    /// The variant holds what its kind says.
    unsafe fn direct(&self) -> &Self {
        // SAFETY: as the caller promises.
        if self.kind == Self::TO_VARIANT {
            unsafe { self.pointer::<Self>().as_ref() }.unwrap_or(self)
        } else {
            self
        }
    }
}

/// `DISPPARAMS`. The last argument comes first.
#[repr(C)]
struct Arguments {
    values: *const Variant,
    names: *const i32,
    count: u32,
    named: u32,
}

/// `OLEINPLACEFRAMEINFO`.
#[repr(C)]
struct FrameInfo(u32, i32, HWND, Raw, u32);

/// The start of `DOCHOSTUIINFO`: its size, and flags.
#[repr(C)]
struct HostInfo(u32, u32);

struct Site {
    window: HWND,
    area: RECT,
    allows: Box<dyn Fn(&str) -> bool>,
    has_loaded: Cell<bool>,
}

impl Site {
    /// # Safety
    /// The arguments are those of the event.
    unsafe fn on(&self, event: i32, arguments: &[Variant]) -> HRESULT {
        // SAFETY: as the caller promises. Each kind is checked before its value is used.
        unsafe {
            let cancel = match (event, arguments) {
                (BEFORE_NAVIGATE, [cancel, .., url, _]) => {
                    let url = url.direct();
                    if url.kind == Variant::TEXT && (self.allows)(&text(url.pointer())) {
                        return S_OK;
                    }
                    self.fail_unless_loaded();
                    cancel
                }
                (NAVIGATE_ERROR, [cancel, status, ..]) => {
                    // The site explains its own errors. The control's page for a failed connection has links.
                    if self.has_loaded.get() && (400..600).contains(&(status.direct().value[0] as i32)) {
                        return S_OK;
                    }
                    self.fail_unless_loaded();
                    cancel
                }
                (NAVIGATE_COMPLETE, _) => {
                    self.has_loaded.set(true);
                    return S_OK;
                }
                // The control also announces a page as a download, as an active document.
                (FILE_DOWNLOAD, [_, is_page]) if is_page.value[0] as i16 != 0 => return S_OK,
                (NEW_WINDOW_2 | FILE_DOWNLOAD, [cancel, ..]) | (NEW_WINDOW_3, [.., cancel, _]) => cancel,
                _ => return DISP_E_MEMBERNOTFOUND,
            };
            if cancel.kind == Variant::TO_FLAG { put(cancel.pointer(), TRUE) } else { E_FAIL }
        }
    }

    fn fail_unless_loaded(&self) {
        if !self.has_loaded.get() {
            window::end(End::Failed);
        }
    }
}

/// Returns the `IOleClientSite`.
pub(super) fn create(window: HWND, area: RECT, allows: Box<dyn Fn(&str) -> bool>) -> Interface {
    let client_site = vec![
        no(),                                                                             // SaveObject
        no(),                                                                             // GetMoniker
        method!(Site, |_, container: *mut Raw| put_interface(container, Err(E_NOTIMPL))), // GetContainer
        yes(),                                                                            // ShowObject
        yes(),                                                                            // OnShowWindow
        no(), // RequestNewObjectLayout
    ];
    // S_OK says that the window has shown the message or the help itself.
    let show_ui = (vec![SHOW_UI], vec![yes(), yes()]);
    let site = Site { window, area, allows, has_loaded: Cell::new(false) };
    let others = vec![in_place_site(), frame(), ui_handler(), show_ui, dispatch()];
    Object::create(site, (vec![CLIENT_SITE], client_site), others)
}

fn yes() -> Method<Site> {
    answers::<_, S_OK>()
}

fn no() -> Method<Site> {
    answers::<_, E_NOTIMPL>()
}

fn get_window() -> Method<Site> {
    method!(Site, |site, window: *mut HWND| put(window, site.window))
}

fn in_place_site() -> Table<Site> {
    let context = method!(Site, |site,
                                 frame: *mut Raw,
                                 document: *mut Raw,
                                 place: *mut RECT,
                                 clip: *mut RECT,
                                 info: *mut FrameInfo| {
        put(document, null_mut());
        put(place, site.area);
        put(clip, site.area);
        put(info, FrameInfo(size_of::<FrameInfo>() as u32, 0, site.window, null_mut(), 0));
        put_interface(frame, site.interface().query(IN_PLACE_FRAME))
    });
    let methods = vec![
        get_window(),
        no(),    // ContextSensitiveHelp
        yes(),   // CanInPlaceActivate
        yes(),   // OnInPlaceActivate
        yes(),   // OnUIActivate
        context, // GetWindowContext
        no(),    // Scroll
        yes(),   // OnUIDeactivate
        yes(),   // OnInPlaceDeactivate
        no(),    // DiscardUndoState
        no(),    // DeactivateAndUndo
        yes(),   // OnPosRectChange
    ];
    (vec![OLE_WINDOW, IN_PLACE_SITE], methods)
}

fn frame() -> Table<Site> {
    let methods = vec![
        get_window(),
        no(),                    // ContextSensitiveHelp
        no(),                    // GetBorder
        no(),                    // RequestBorderSpace
        no(),                    // SetBorderSpace
        yes(),                   // SetActiveObject
        no(),                    // InsertMenus
        yes(),                   // SetMenu
        no(),                    // RemoveMenus
        yes(),                   // SetStatusText
        yes(),                   // EnableModeless
        answers::<_, S_FALSE>(), // TranslateAccelerator
    ];
    (vec![IN_PLACE_WINDOW, IN_PLACE_FRAME], methods)
}

fn ui_handler() -> Table<Site> {
    let host_info = method!(Site, |_, info: *mut HostInfo| info.as_mut().map_or(E_POINTER, |info| {
        info.1 = APPEARANCE;
        S_OK
    }));
    let nothing = || method!(Site, |_, result: *mut Raw| put(result, null_mut()) | S_FALSE);
    let methods = vec![
        yes(),                   // ShowContextMenu: the window has shown its own, which is none
        host_info,               // GetHostInfo
        yes(),                   // ShowUI
        yes(),                   // HideUI
        yes(),                   // UpdateUI
        yes(),                   // EnableModeless
        yes(),                   // OnDocWindowActivate
        yes(),                   // OnFrameWindowActivate
        yes(),                   // ResizeBorder
        answers::<_, S_FALSE>(), // TranslateAccelerator: the loop of messages has dropped the shortcuts
        nothing(),               // GetOptionKeyPath
        no(),                    // GetDropTarget
        nothing(),               // GetExternal
        method!(Site, |_, _flags: u32, _url: Raw, result: *mut Raw| put(result, null_mut()) | S_FALSE), // TranslateUrl
        method!(Site, |_, _data: Raw, result: *mut Raw| put(result, null_mut()) | S_FALSE), // FilterDataObject
    ];
    (vec![UI_HANDLER], methods)
}

/// It answers for the window's properties, and receives the control's events.
fn dispatch() -> Table<Site> {
    let invoke = method!(Site, |site,
                                member: i32,
                                _id: Raw,
                                _locale: u32,
                                _flags: u16,
                                arguments: *const Arguments,
                                result: *mut Variant| {
        if member == DOWNLOAD_CONTROL {
            return put(
                result,
                Variant { kind: Variant::NUMBER, reserved: [0; 3], value: [DOWNLOADS as usize, 0] },
            );
        }
        let arguments = arguments.as_ref().filter(|all| !all.values.is_null());
        site.on(
            member,
            arguments.map_or(&[], |all| std::slice::from_raw_parts(all.values, all.count as usize)),
        )
    });
    (vec![DISPATCH, EVENTS], vec![no(), no(), no(), invoke])
}
