//! What the window refuses to a page and to the person in front of it. `window.ui` turns off the rest.

use std::ffi::CStr;

use crate::site::LinkedSite;
use crate::toolkit::{self, ObjectRef, webkit};

/// WebKit opens a dialog or a menu for these unless a handler claims them. A request that is dropped counts as denied.
const DIALOG_SIGNALS: [&CStr; 8] = [
    c"authenticate",
    c"context-menu",
    c"permission-request",
    c"print",
    c"run-color-chooser",
    c"run-file-chooser",
    c"script-dialog",
    c"show-notification",
];

/// WebKit has no setting against dragging.
const DISABLE_DRAG_SCRIPT: &CStr = c"addEventListener('dragstart', event => event.preventDefault(), true)";

const KEY_ESCAPE: u32 = 0xff1b;

pub(super) fn install(frame: &ObjectRef, view: &ObjectRef, context: &ObjectRef, site: LinkedSite) {
    for signal in DIALOG_SIGNALS {
        view.connect(signal, |_| true);
    }
    view.connect(c"decide-policy", move |event| {
        let Some(decision) = event.object(1) else { return false };
        let is_allowed = match event.enum_value(2) {
            Some(webkit::DECISION_NAVIGATION) => site.contains(&webkit::navigation_url(&decision)),
            // The viewer of PDF files has buttons to open, save and print.
            Some(webkit::DECISION_RESPONSE) => webkit::media_type(&decision) == "text/html",
            _ => false,
        };
        if !is_allowed {
            webkit::ignore_decision(&decision);
        }
        !is_allowed
    });
    context.connect(c"download-started", |event| {
        event.object(1).inspect(webkit::cancel_download);
        false
    });
    webkit::add_script(view, DISABLE_DRAG_SCRIPT);
    view.refuse_drops();
    frame.connect(c"key-press-event", |event| match event.key(1) {
        Some((KEY_ESCAPE, _)) => toolkit::exit(),
        Some((key, has_control)) => has_control && !is_editing_key(key),
        None => false,
    });
}

/// Whether Control with this key edits text. Other shortcuts open things, such as GTK's inspector or its emoji chooser.
fn is_editing_key(key: u32) -> bool {
    const KEY_BACKSPACE: u32 = 0xff08;
    const KEY_DELETE: u32 = 0xffff;
    const NAVIGATION_KEYS: std::ops::RangeInclusive<u32> = 0xff50..=0xff57;
    char::from_u32(key).is_some_and(|character| "acvxzACVXZ".contains(character))
        || [KEY_BACKSPACE, KEY_DELETE].contains(&key)
        || NAVIGATION_KEYS.contains(&key)
}
