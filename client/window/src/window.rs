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

    fn report(&self, [heading, advice]: [&str; 2]) {
        self.heading.set_text(c"label", heading);
        self.advice.set_text(c"label", advice);
        self.show("trouble");
        self.retry.focus();
    }
}

pub(crate) fn show(idle: Duration) -> Result<(), String> {
    let site = LinkedSite::ask()?;
    let tag = locale::language();
    let language = UserLanguage::of(&tag);
    let tunnel =
        tunnel::start(site.clone()).map_err(|error| format!("cannot listen on loopback: {error}"))?;

    toolkit::start(include_str!("style.css"))?;
    toolkit::set_right_to_left(language.is_right_to_left());
    let context = webkit::context(tunnel, &tag, can_sandbox()).ok_or("WebKit did not start")?;
    let layout = UiLayout::build(include_str!("window.ui"), &[(c"context", &context)])?;
    for (name, text) in [
        ("title", site.text.as_str()),
        ("host", site.host()),
        ("close", Text::Close.of(&language)),
        ("retry", Text::Retry.of(&language)),
        ("connecting", Text::Connecting.of(&language)),
        ("offline", Text::OfflineHint.of(&language)),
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

    layout.get("close")?.on(c"clicked", |_| toolkit::exit());
    watch_input(&frame, &view, idle);
    guards::lock(&frame, &view, &context, site.clone());
    follow_loading(&view, &pages, &language);
    let retry = pages.retry.clone();
    let load = move || {
        pages.show("connecting");
        webkit::load(&view, &site.url);
    };
    load();
    retry.on(c"clicked", move |_| {
        load();
        false
    });

    hold_keyboard(&frame);
    frame.place(ScreenArea::Centre);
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
fn hold_keyboard(frame: &ObjectRef) {
    frame.on(c"map-event", |event| {
        event.object(0).inspect(ObjectRef::take_keyboard);
        let own = KeyboardFocus::current();
        toolkit::every(Duration::from_millis(25), move || own.restore());
        false
    });
}

/// Closes the window after `idle` without input, so that the next person does not find a task half done.
fn watch_input(frame: &ObjectRef, view: &ObjectRef, idle: Duration) {
    let last = Rc::new(Cell::new(Instant::now()));
    for (widget, signal) in
        [(frame, c"key-press-event"), (view, c"button-press-event"), (view, c"scroll-event")]
    {
        let last = Rc::clone(&last);
        widget.on(signal, move |_| {
            last.set(Instant::now());
            false
        });
    }
    toolkit::every(Duration::from_secs(1), move || {
        if last.get().elapsed() > idle {
            log(&format!("the window closes after {} s without input", idle.as_secs()));
            toolkit::exit();
        }
    });
}

fn follow_loading(view: &ObjectRef, pages: &PageStack, language: &UserLanguage) {
    let unreachable = [Text::Unreachable, Text::UnreachableAdvice].map(|text| text.of(language));
    let untrusted = [Text::Untrusted, Text::UntrustedAdvice].map(|text| text.of(language));
    let shown = pages.clone();
    let page = view.clone();
    view.on(c"load-changed", move |event| {
        match event.choice(1) {
            Some(webkit::LOAD_COMMITTED) => {
                shown.show("site");
                page.focus();
            }
            Some(webkit::LOAD_FINISHED) if shown.is_connecting.get() => {
                log("the site's URL leads to another origin or to no page; correct it in the settings");
                shown.report(unreachable);
            }
            _ => {}
        }
        false
    });
    let shown = pages.clone();
    view.on(c"load-failed", move |event| {
        // A load that a guard or the next click has stopped leaves the page as it is.
        if let Some((_, message)) =
            event.error(3).filter(|(code, _)| !webkit::LOAD_ABORTED_CODES.contains(code))
        {
            log(&format!("cannot load the site: {message}"));
            shown.report(unreachable);
        }
        true
    });
    let shown = pages.clone();
    view.on(c"load-failed-with-tls-errors", move |_| {
        log("the site's certificate is not trusted; check its name and dates, and this system's trusted CAs");
        shown.report(untrusted);
        true
    });
    let shown = pages.clone();
    view.on(c"web-process-terminated", move |_| {
        log("WebKit's web process ended unexpectedly");
        shown.report(unreachable);
        false
    });
}
