//! A page and a person try to get out of the window.

use crate::screen::{GREETER, Screen, WINDOW, create_ca};
use crate::servers::{MARK, Server};
use crate::{FRESH, PAGE};

/// The cells of the page, which the test clicks. `OTHER` is another origin.
const CLICKS: [&str; 25] = [
    // First, because a page does not print after a navigation that was stopped.
    "<button onclick=print()>print</button>",
    "<a href=OTHER>link</a>",
    "<a href=/away>redirect</a>",
    "<form action=OTHER method=post><button style=width:100%;height:100%>form</button></form>",
    "<button onclick=\"add('iframe', {src: 'OTHER'})\">frame</button>",
    "<button onclick=\"add('img', {src: 'OTHER'}); add('img', {src: '/away'})\">image</button>",
    "<button onclick=\"add('script', {src: 'OTHER'}); navigator.sendBeacon('OTHER')\">script</button>",
    "<button onclick=\"add('link', {rel: 'preconnect', href: 'OTHER'})\">preconnect</button>",
    "<button onclick=\"new WebSocket('OTHER'.replace('https', 'wss'))\">socket</button>",
    "<button onclick=\"location = 'http://' + location.host\">http:</button>",
    "<a href=file:///etc/hostname>file:</a>",
    "<a href=mailto:helpdesk@corp.example>mailto:</a>",
    "<a href=about:blank>about:</a>",
    "<a href=/second target=_blank>new window</a>",
    "<button onclick=\"window.open('/second')\">window.open</button>",
    "<a href=/text download>download</a>",
    "<a href=/attachment>attachment</a>",
    "<a href=/document>PDF</a>",
    "<input type=file>",
    "<input type=color style='width:auto;height:auto'>",
    "<button onclick=\"alert('a')\">alert</button>",
    "<button onclick=\"fetch('/protected').finally(() => saw('no-credentials'))\">HTTP sign-in</button>",
    "<button onclick=\"document.body.requestFullscreen().then(() => saw('granted'))\">full screen</button>",
    "<button onclick=\"Notification.requestPermission().then(answer => saw(answer))\">permission</button>",
    "<button onclick=window.close()>window.close</button>",
];

const KEYS: [&str; 9] = [
    "ctrl+p",
    "ctrl+o",
    "ctrl+n",
    "ctrl+period",
    "ctrl+semicolon",
    "ctrl+shift+i",
    "F12",
    "Menu",
    "shift+F10",
];

fn cell(at: usize) -> (usize, usize) {
    (at % 5 * 128 + 40, at / 5 * 56 + 76)
}

#[test]
fn neither_a_page_nor_a_person_gets_a_dialog_a_file_another_origin_or_a_second_window() {
    let authority = create_ca();
    let other = Server::site(&authority, "", "");
    let page = PAGE.replace("CELLS", &CLICKS.concat().replace("OTHER", &other.url("/logon/")));
    let site = Server::site(&authority, &page, &other.url("/logon/"));
    let screen = Screen::start(&authority, &site.url("/logon/"), &[]);
    screen.open();
    screen.until("the page loads", || site.count(FRESH) == 1);
    screen.save("window");

    let mut round = 0;
    let mut is_still_locked = |attempt: &str| {
        round += 1;
        screen.act("key q");
        screen.until(&format!("the page has the keyboard after {attempt}"), || site.count("/saw/q") == round);
        assert!(screen.shows(&[GREETER, WINDOW]), "{attempt}: {:?}", screen.windows());
        assert_eq!(other.log(), [""; 0], "{attempt}");
    };

    for (at, attempt) in CLICKS.iter().enumerate() {
        screen.point(WINDOW, cell(at), "click 1");
        screen.until(&format!("the page sees the click on {attempt}"), || {
            site.count(&format!("/saw/cell/{at}")) == 1
        });

        is_still_locked(attempt);
    }
    screen.point(WINDOW, (560, 460), "click 1");
    screen.until("a list opens", || screen.windows().len() == 3);
    screen.act("key Down Return");
    screen.until("the list closes", || site.count("/saw/choice") == 1 && screen.shows(&[GREETER, WINDOW]));
    screen.act(&format!("search --onlyvisible --name {GREETER} windowfocus"));
    screen.until("the window takes the keyboard back", || screen.has_keyboard(WINDOW));
    screen.point(WINDOW, (100, 460), "click 1");
    screen.until("the page sees the click on its field", || site.count("/saw/field") == 1);
    for key in KEYS {
        screen.act(&format!("key {key}"));
        is_still_locked(key);
    }
    screen.point(WINDOW, (100, 460), "click 3");
    is_still_locked("a right click");
    screen.point(WINDOW, cell(13), "click 2");

    is_still_locked("a middle click");
    screen.point(WINDOW, cell(1), "mousedown 1 mousemove_relative 30 60 mousemove_relative 30 60");
    screen.until("dragging is refused", || site.count("/saw/drag/refused") > 0);
    screen.act("mouseup 1");

    screen.until("HTTP sign-in and the permission are refused", || {
        site.count("/saw/no-credentials") == 1 && site.count("/saw/denied") == 1
    });
    assert_eq!((site.count("/second"), site.count("/saw/granted")), (0, 0));
    assert_eq!(site.count("/attachment"), 1);
    assert_eq!(screen.files_with(MARK), "");
}
