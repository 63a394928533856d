//! Branding: it is set on the Admin site, appears on every page, and is served so that no script in a logo runs.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

use crate::browser::{Browser, Page, encode};
use crate::fakes::World;
use crate::perimeter::Wire;
use crate::staff::{administrator, fields_of, location, look, send, set, upload};
use http::{StatusCode, header};
use passquorum_domain::config::{Branding, ConfigChange, GeneralSettings, Logo};

const SVG: &str = "<svg xmlns=\"http://www.w3.org/2000/svg\"><path d=\"M0 0h9v9z\"/></svg>";
const PATH: &str = "/admin/looks";

fn present(world: &World) -> Branding {
    world.consensus.state().config().unwrap().general.branding.clone()
}

/// Sends the form with a file as the logo.
async fn choose(browser: &mut Browser, fields: &[(String, String)], (name, content): (&str, &[u8])) -> Page {
    upload(browser, PATH, fields, ("general.looks.logo", name, content)).await
}

/// Submits a confirmation page.
async fn confirm(browser: &mut Browser, page: &Page) -> Page {
    let mut fields = fields_of(page);
    set(&mut fields, "stage", "confirmed");
    let fields: Vec<_> = fields.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
    browser.submit(PATH, &fields).await
}

#[tokio::test]
async fn a_logo_is_chosen_looked_at_saved_and_taken_away_again() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let page = browser.get(PATH).await;
    assert!(page.html.contains("enctype=\"multipart/form-data\""), "{}", page.html);
    let fields = fields_of(&page);
    let shown = choose(&mut browser, &fields, ("logo.svg", SVG.as_bytes())).await;
    assert!(shown.html.contains("Emails do not show an SVG logo"), "{}", shown.html);
    let hash = Logo::from(SVG.as_bytes().to_vec()).hash().to_owned();
    let size = format!("a picture of {} bytes ({:.8})", SVG.len(), hash);
    assert!(shown.html.contains(&size), "{}", shown.html);
    assert_eq!(present(&world), Branding::default(), "it is looked at first");
    assert_eq!(location(&confirm(&mut browser, &shown).await), "/admin/looks?saved=1");

    let page = browser.get(PATH).await;
    let address = format!("/static/logo/{hash}");
    assert!(page.html.contains(&format!("<img src=\"{address}\" alt=\"\" class=\"own\"")), "{}", page.html);
    let picture = look(&mut browser, &address).await;
    assert_eq!(picture.html, SVG);
    let header = |name: &str| picture.headers[name].to_str().unwrap();
    assert_eq!(header("content-type"), "image/svg+xml");
    assert_eq!(header("content-security-policy"), "default-src 'none'; style-src 'unsafe-inline'; sandbox");
    assert!(header("cache-control").ends_with("immutable") && header("x-content-type-options") == "nosniff");

    // If no file is chosen, the present logo stays.
    let page = choose(&mut browser, &fields_of(&page), ("", b"")).await;
    assert!(page.html.contains("Nothing would change"), "{}", page.html);
    let mut fields = fields_of(&browser.get(PATH).await);
    set(&mut fields, "general.looks.logo.remove", "on");
    send(&mut browser, PATH, &fields).await;
    assert_eq!(present(&world).logo, None);
    assert_eq!(look(&mut browser, &address).await.status, StatusCode::NOT_FOUND);
}

#[tokio::test]
async fn illegible_or_executable_branding_is_rejected() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let mut fields = fields_of(&browser.get(PATH).await);
    set(&mut fields, "general.looks.accent.light", "#ffdd00");
    set(&mut fields, "general.looks.accent.dark", "blue");
    set(&mut fields, "general.looks.help", "javascript:alert(1)");
    set(&mut fields, "general.looks.footer", "Call 1234");
    let page = choose(&mut browser, &fields, ("logo.png", b"<svg onload='x'/>")).await;
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY);
    for expected in [
        "#ffdd00 has a contrast of 1.18 to 1 with the background #e6f4ea, and text needs 4.5 to 1",
        "On dark pages: write a colour as # and six digits",
        "this SVG picture has `onload` in it",
        "Help URL: use an address",
        "value=\"Call 1234\"",
    ] {
        assert!(page.html.contains(expected), "{expected}: {}", page.html);
    }
    let fields = fields_of(&browser.get(PATH).await);
    let page = choose(&mut browser, &fields, ("huge.png", &vec![0; 1_100_000])).await;
    assert_eq!(page.status, StatusCode::PAYLOAD_TOO_LARGE);
    assert!(page.html.contains("A logo may have at most 200 KiB"), "{}", page.html);
    assert_eq!(present(&world), Branding::default());
}

#[tokio::test]
async fn no_file_is_taken_without_the_token_of_its_browser() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let fields = fields_of(&browser.get(PATH).await);
    browser.csrf = "forged".to_owned();
    let page = choose(&mut browser, &fields, ("logo.svg", SVG.as_bytes())).await;
    assert_eq!(page.status, StatusCode::FORBIDDEN);
}

#[tokio::test]
async fn every_page_of_every_node_wears_them() {
    let world = World::new();
    let branding = Branding {
        product: "Key <Desk>".into(),
        logo: Some(Logo::from(SVG.as_bytes().to_vec())),
        dark_logo: None,
        accent: serde_json::from_str("{\"light\": \"#7a1f5c\"}").unwrap(),
        help: "https://help.corp.example/?a=1&b=2".into(),
        phone: "+49 30 1234".into(),
        footer: "Mind the gap".into(),
    };
    let general = world.consensus.state().config().unwrap().general.clone();
    world.consensus.configure(ConfigChange::SetGeneral(GeneralSettings { branding, ..general }));
    for node in [world.node("n1"), world.dmz_router(Wire::to(&world))] {
        let mut browser = Browser::new(node);
        let page = browser.get("/self-service/").await;
        for worn in [
            "<link rel=\"stylesheet\" href=\"/static/colours/7a1f5c-\">",
            "<span>Key &#60;Desk&#62;</span>",
            "<a href=\"https://help.corp.example/?a=1&#38;b=2\">Help</a>",
            "<span>Helpdesk: ",
            "+49 30 1234",
            "Mind the gap</p>",
            "class=\"own\"",
        ] {
            assert!(page.html.contains(worn), "{worn}: {}", page.html);
        }
        let sheet = look(&mut browser, "/static/colours/7a1f5c-").await;
        assert!(sheet.html.contains("--brand: #7a1f5c;"), "{}", sheet.html);
        assert_eq!(sheet.headers["content-type"], "text/css; charset=utf-8");
        let hostile = format!("/static/colours/{}-", encode("7a1f5c;}body{"));
        assert_eq!(look(&mut browser, &hostile).await.status, StatusCode::NOT_FOUND);
        // A request for another logo's hash gets the present logo, which must not be cached.
        let other = look(&mut browser, "/static/logo/0123").await;
        assert_eq!(
            (other.html.as_str(), &other.headers["cache-control"]),
            (SVG, &"no-store".parse().unwrap())
        );
        let small = browser.get("/logon/").await;
        assert!(
            !small.html.contains("https://help") && small.html.contains("Mind the gap"),
            "{}",
            small.html
        );
    }
}

#[tokio::test]
async fn large_logos_are_previewed_before_they_are_saved_and_dark_pages_get_their_own() {
    let photo =
        |shade: u8| [b"\xff\xd8\xff".as_slice(), &vec![shade; Logo::MAX_BYTES - 5], b"\xff\xd9"].concat();
    let world = World::new();
    let mut browser = administrator(&world).await;

    for (key, shade) in [("logo", 1), ("dark_logo", 2)] {
        let fields = fields_of(&browser.get(PATH).await);
        let name = format!("general.looks.{key}");
        let review = upload(&mut browser, PATH, &fields, (&name, "logo.jpg", &photo(shade))).await;
        assert_eq!(review.html.matches("src=\"data:image/jpeg;base64,").count(), 2);
        assert!(
            review.headers[header::CONTENT_SECURITY_POLICY]
                .to_str()
                .unwrap()
                .contains("img-src 'self' data:")
        );
        let mut carried = fields_of(&review);
        set(&mut carried, "stage", "confirmed");
        send(&mut browser, PATH, &carried).await;
    }
    let home = browser.get("/self-service/").await;
    let dark = format!("/static/logo/{}", Logo::from(photo(2)).hash());
    assert!(
        home.html.contains(&format!("(prefers-color-scheme: dark)\" srcset=\"{dark}\"")),
        "{}",
        home.html
    );
    assert!(!home.headers[header::CONTENT_SECURITY_POLICY].to_str().unwrap().contains("data:"));
    assert_eq!(present(&world).logo, Some(Logo::from(photo(1))));
}
