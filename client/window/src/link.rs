//! The link on the login screen. It never takes the keyboard, and returns it to the greeter after the window.

use std::cell::RefCell;
use std::os::unix::process::CommandExt;
use std::process::{Child, Command, Stdio};
use std::rc::Rc;
use std::time::{Duration, Instant};

use crate::site::LinkedSite;
use crate::toolkit::{self, KeyboardFocus, ObjectRef, ScreenArea, UiLayout};

/// A greeter has no window manager, so the link has to keep its own place when the screen changes.
const TICK_INTERVAL: Duration = Duration::from_millis(250);

/// A new computer learns its site some time after the login screen appears.
const REFRESH_INTERVAL: Duration = Duration::from_secs(30);

/// A greeter may never take the keyboard. This outlasts one that hangs for the 25 s of a D-Bus call.
const GREETER_TIMEOUT: Duration = Duration::from_secs(30);

struct GreeterLink {
    frame: ObjectRef,
    button: ObjectRef,
    label: ObjectRef,
    idle_timeout: Duration,
    state: GreeterLinkState,
}

enum GreeterLinkState {
    /// A greeter raises itself as it takes the keyboard. It would cover an earlier link, and a window opened from that.
    WaitingForGreeter {
        deadline: Instant,
        is_logged: bool,
    },
    /// The client names no site yet.
    Hidden {
        problem: String,
        retry_at: Instant,
    },
    Visible,
    Open {
        window: Child,
        focus: KeyboardFocus,
    },
}

pub(crate) fn show(idle_timeout: Duration) -> Result<(), String> {
    toolkit::init(include_str!("style.css"))?;
    let layout = UiLayout::build(include_str!("link.ui"), &[])?;
    let frame = layout.get("frame")?;
    let button = layout.get("button")?;
    let label = layout.get("label")?;
    let state =
        GreeterLinkState::WaitingForGreeter { deadline: Instant::now() + GREETER_TIMEOUT, is_logged: false };
    let link =
        Rc::new(RefCell::new(GreeterLink { frame, button: button.clone(), label, idle_timeout, state }));
    let clicked = Rc::clone(&link);
    button.connect(c"clicked", move |_| {
        clicked.borrow_mut().open_window();
        false
    });
    toolkit::set_interval(TICK_INTERVAL, move || link.borrow_mut().tick());
    toolkit::run();
    Ok(())
}

impl GreeterLink {
    fn tick(&mut self) {
        match &mut self.state {
            GreeterLinkState::WaitingForGreeter { deadline, is_logged } => {
                let is_ready = KeyboardFocus::current().is_on_window();
                if is_ready || Instant::now() > *deadline {
                    if !is_ready {
                        crate::log("the greeter has not taken the keyboard; the link waits no longer");
                    }
                    self.state =
                        GreeterLinkState::Hidden { problem: String::new(), retry_at: Instant::now() };
                } else if !*is_logged {
                    crate::log("the link waits for the greeter to take the keyboard");
                    *is_logged = true;
                }
            }
            GreeterLinkState::Hidden { retry_at, .. } if Instant::now() < *retry_at => {}
            GreeterLinkState::Hidden { problem: previous, retry_at } => match LinkedSite::query_client() {
                Ok(site) => {
                    self.label.set_text(c"label", &site.text);
                    self.state = GreeterLinkState::Visible;
                }
                Err(problem) => {
                    if problem != *previous {
                        crate::log(&format!("the link is hidden: {problem}"));
                    }
                    (*previous, *retry_at) = (problem, Instant::now() + REFRESH_INTERVAL);
                }
            },
            GreeterLinkState::Visible => {
                self.frame.move_to(ScreenArea::Bottom);
                self.frame.set_visible(true);
                self.frame.raise();
            }
            GreeterLinkState::Open { window, focus } => {
                if !matches!(window.try_wait(), Ok(None)) {
                    focus.restore();
                    self.button.set_enabled(true);
                    self.state = GreeterLinkState::Visible;
                } else if KeyboardFocus::current() != *focus {
                    // The window is up. Until then the dimmed link shows that the click was taken.
                    self.frame.set_visible(false);
                }
            }
        }
    }

    fn open_window(&mut self) {
        let focus = KeyboardFocus::current();
        // This path still works after an upgrade has replaced the file.
        let window = Command::new("/proc/self/exe")
            .arg0("passquorum-window")
            .args(["open", &std::process::id().to_string(), &self.idle_timeout.as_secs().to_string()])
            .stdin(Stdio::null())
            .spawn();
        match window {
            Ok(window) => {
                self.button.set_enabled(false);
                self.state = GreeterLinkState::Open { window, focus };
            }
            Err(error) => crate::log(&format!("cannot start the window: {error}")),
        }
    }
}
