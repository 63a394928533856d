//! The pages of a reset and of the helpdesk on a small phone, in languages with long words and other scripts.

use crate::demo::put;
use crate::journey::{save_screenshot, screenshots};
use crate::turn::Turn;
use passquorum_tests::ports;
use passquorum_tests::rig::browser::{Browser, Scripts, Viewport};
use passquorum_tests::rig::cluster::Cluster;
use serde_json::json;

const ALL: &str = "ar cs da de en es fr it ja ko nl pl pt-br pt-pt ru sv zh-cn zh-tw";

/// Waits for the page that has this element, and checks that nothing is wider than the screen.
async fn fits(browser: &Browser, element: &str, name: &str) {
    let find = format!("return !!document.querySelector('{element}')");
    let is_there = || async { (browser.execute(&find).await.ok()? == true).then_some(()) };
    passquorum_tests::wait::until(name, std::time::Duration::from_secs(20), is_there).await.unwrap();
    save_screenshot(browser, &format!("90-{name}")).await;
    assert_eq!(browser.execute("return document.documentElement.scrollWidth").await.unwrap(), 320, "{name}");
}

/// Fills the form's visible fields in their order, and sends it.
async fn send(browser: &Browser, values: &[&str]) {
    let script = format!(
        "const fields = [...document.querySelectorAll('main input:is([type=text], [type=password], [type=search]):not([hidden], [readonly])')];
         {}.forEach((value, place) => {{ fields[place].value = value; }}); fields[0].form.submit();",
        json!(values)
    );
    browser.execute(&script).await.unwrap();
}

#[tokio::test]
async fn no_page_overflows_at_320_pixels_in_german_russian_japanese_or_arabic() {
    let _turn = Turn::take().await;
    let dir = tempfile::Builder::new().prefix("passquorum-languages-").tempdir().unwrap();
    let cluster = Cluster::demo(dir.path(), ports::block(103).unwrap()).await.unwrap();
    put(&cluster, "config", |config| {
        config["general"]["languages"] = json!({ "offered": ALL.split(' ').collect::<Vec<_>>() })
    })
    .await;
    let site = &cluster.node(1).unwrap().health;
    let browser = Browser::start(&screenshots(), Viewport::SmallPhone, Scripts::Allowed).await.unwrap();
    browser.open(&format!("{site}/helpdesk/sign-in")).await.unwrap();
    send(&browser, &["hugo", "Velvet-Anchor-6"]).await;
    browser.wait_for_text("Hugo Hill").await.unwrap();

    for tag in ["de", "ru", "ja", "ar"] {
        let page = async |element, name| {
            fits(&browser, &format!("html[lang={tag}] {element}"), &format!("{tag}-{name}")).await
        };
        browser.open(&format!("{site}/self-service/")).await.unwrap();
        browser.click(".language-list summary").await.unwrap();
        browser.click(&format!(".languages [lang={tag}]")).await.unwrap();
        page("h1", "home").await;
        browser.click(".language-list summary").await.unwrap();
        page(".language-list[open]", "languages").await;
        browser.open(&format!("{site}/self-service/start/forgot-password")).await.unwrap();
        page("[name=name]", "name").await;
        send(&browser, &["alice"]).await;
        page("[name=answer-0]", "questions").await;
        send(&browser, &["Northside Primary", "Lakeford", "Biscuit the cat"]).await;
        page("[name=confirm]", "password").await;
        send(&browser, &["short", "short"]).await;
        page("[aria-invalid]", "refused").await;
        send(&browser, &[format!("Quiet-Lantern-Meadow-7{tag}").as_str(); 2]).await;
        page("main:not(:has([name=confirm]))", "done").await;
        browser.open(&format!("{site}/self-service/nothing")).await.unwrap();
        page("h1", "error").await;
        browser.open(&format!("{site}/helpdesk/")).await.unwrap();
        page("[name=name]", "find").await;
        send(&browser, &["alice"]).await;
        page("dl", "user").await;
    }
    browser.stop().await.unwrap();
    cluster.stop().await.unwrap();
}
