//! The locked window: a title bar, and below it the site or a page that says why the site is missing.

mod guards;

use std::cell::Cell;
use std::process::{Command, Stdio};
use std::rc::Rc;
use std::time::{Duration, Instant};

use crate::locale;
use crate::site::LinkedSite;
use crate::toolkit::{self, KeyboardFocus, ObjectRef, ScreenArea, UiLayout, webkit};
use crate::{log, tunnel};
use passquorum_client::language::UserLanguage;
use passquorum_client::texts::Text;

/// What is below the title bar.
#[derive(Clone)]
struct PageStack {
    stack: ObjectRef,
    heading: ObjectRef,
    advice: ObjectRef,
    retry: ObjectRef,
    is_connecting: Rc<Cell<bool>>,
}

impl PageStack {
    fn show(&self, name: &str) {
        self.is_connecting.set(name == "connecting");
        self.stack.set_text(c"visible-child-name", name);
    }

    fn show_error(&self, [heading, advice]: [&str; 2]) {
        self.heading.set_text(c"label", heading);
        self.advice.set_text(c"label", advice);
        self.show("trouble");
        self.retry.focus();
    }
}

pub(crate) fn show(idle_timeout: Duration) -> Result<(), String> {
    let site = LinkedSite::query_client()?;
    let tag = locale::language();
    let language = UserLanguage::from_locale(&tag);
    let tunnel =
        tunnel::start(site.clone()).map_err(|error| format!("cannot listen on loopback: {error}"))?;

    toolkit::init(include_str!("style.css"))?;
    toolkit::set_right_to_left(language.is_right_to_left());
    let context = webkit::create_context(tunnel, &tag, can_sandbox()).ok_or("WebKit did not start")?;
    let layout = UiLayout::build(include_str!("window.ui"), &[(c"context", &context)])?;
    for (name, text) in [
        ("title", site.text.as_str()),
        ("host", site.host()),
        ("close", Text::Close.localize(&language)),
        ("retry", Text::Retry.localize(&language)),
        ("connecting", Text::Connecting.localize(&language)),
        ("offline", Text::OfflineHint.localize(&language)),
    ] {
        layout.get(name)?.set_text(c"label", text);
    }
    let frame = layout.get("frame")?;
    let view = layout.get("view")?;
    let pages = PageStack {
        stack: layout.get("pages")?,
        heading: layout.get("heading")?,
        advice: layout.get("advice")?,
        retry: layout.get("retry")?,
        is_connecting: Rc::default(),
    };

    layout.get("close")?.connect(c"clicked", |_| toolkit::exit());
    exit_when_idle(&frame, &view, idle_timeout);
    guards::install(&frame, &view, &context, site.clone());
    handle_load_events(&view, &pages, &language);
    let retry = pages.retry.clone();
    let load = move || {
        pages.show("connecting");
        webkit::load_url(&view, &site.url);
    };
    load();
    retry.connect(c"clicked", move |_| {
        load();
        false
    });

    keep_keyboard_focus(&frame);
    frame.move_to(ScreenArea::Centre);
    frame.set_visible(true);
    toolkit::run();
    Ok(())
}

/// WebKit aborts if it is told to use its sandbox where the system forbids user namespaces.
fn can_sandbox() -> bool {
    let trial = Command::new("bwrap")
        .args(["--unshare-all", "--ro-bind", "/", "/", "--proc", "/proc", "--dev", "/dev", "true"])
        .stderr(Stdio::null())
        .status();
    let works = trial.is_ok_and(|status| status.success());
    if !works {
        log("WebKit runs without its sandbox: install bubblewrap and allow user namespaces");
    }
    works
}

/// Takes the keyboard and keeps it. A greeter takes it back when a list closes, and the next password would go there.
fn keep_keyboard_focus(frame: &ObjectRef) {
    frame.connect(c"map-event", |event| {
        event.object(0).inspect(ObjectRef::grab_keyboard);
        let focus = KeyboardFocus::current();
        toolkit::set_interval(Duration::from_millis(25), move || focus.restore());
        false
    });
}

/// Closes the window after `idle_timeout` without input, so that the next person does not find a task half done.
fn exit_when_idle(frame: &ObjectRef, view: &ObjectRef, idle_timeout: Duration) {
    let last_input = Rc::new(Cell::new(Instant::now()));
    for (widget, signal) in
        [(frame, c"key-press-event"), (view, c"button-press-event"), (view, c"scroll-event")]
    {
        let last_input = Rc::clone(&last_input);
        widget.connect(signal, move |_| {
            last_input.set(Instant::now());
            false
        });
    }
    toolkit::set_interval(Duration::from_secs(1), move || {
        if last_input.get().elapsed() > idle_timeout {
            log(&format!("the window closes after {} s without input", idle_timeout.as_secs()));
            toolkit::exit();
        }
    });
}

fn handle_load_events(view: &ObjectRef, pages: &PageStack, language: &UserLanguage) {
    let unreachable = [Text::Unreachable, Text::UnreachableAdvice].map(|text| text.localize(language));
    let untrusted = [Text::Untrusted, Text::UntrustedAdvice].map(|text| text.localize(language));
    let stack = pages.clone();
    let page = view.clone();
    view.connect(c"load-changed", move |event| {
        match event.enum_value(1) {
            Some(webkit::LOAD_COMMITTED) => {
                stack.show("site");
                page.focus();
            }
            Some(webkit::LOAD_FINISHED) if stack.is_connecting.get() => {
                log("the site's URL leads to another origin or to no page; correct it in the settings");
                stack.show_error(unreachable);
            }
            _ => {}
        }
        false
    });
    let stack = pages.clone();
    view.connect(c"load-failed", move |event| {
        // A load that a guard or the next click has stopped leaves the page as it is.
        if let Some((_, message)) =
            event.error(3).filter(|(code, _)| !webkit::LOAD_ABORTED_CODES.contains(code))
        {
            log(&format!("cannot load the site: {message}"));
            stack.show_error(unreachable);
        }
        true
    });
    let stack = pages.clone();
    view.connect(c"load-failed-with-tls-errors", move |_| {
        log("the site's certificate is not trusted; check its name and dates, and this system's trusted CAs");
        stack.show_error(untrusted);
        true
    });
    let stack = pages.clone();
    view.connect(c"web-process-terminated", move |_| {
        log("WebKit's web process ended unexpectedly");
        stack.show_error(unreachable);
        false
    });
}
