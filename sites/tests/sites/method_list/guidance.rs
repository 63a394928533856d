//! Registration leads a user on until they can reset everywhere, and asks before it destroys a credential.

use super::*;

const INSIDE_ONLY: &str = "Your methods are enough only on";

fn with_two_methods_outside() -> World {
    let world = world(PolicyPreset::Standard);
    let mut general = config(&world).general;
    general.inside_networks = vec!["10.0.0.0/8".parse().unwrap()];
    world.consensus.configure(ConfigChange::SetGeneral(general));
    edit_policy(&world, |policy| policy.safeguards.outside_methods = Some(2));
    world
}

/// The names of the buttons that follow each occurrence of a marker.
fn buttons_after<'p>(page: &'p Page, marker: &str) -> Vec<&'p str> {
    page.html
        .split(marker)
        .skip(1)
        .filter_map(|rest| rest.split_once(" name=\"")?.1.split('"').next())
        .collect()
}

#[tokio::test]
async fn the_page_recommends_methods_until_a_reset_works_outside() {
    let world = with_two_methods_outside();
    let mut browser = alice(&world).await;
    let page = browser.get(STEP).await;
    assert!(page.html.contains("You cannot reset your password yet"), "{}", page.html);
    assert_eq!(buttons_after(&page, "data-recommended"), ["add-passkey"]);
    let at_logon = browser.get(&STEP.replace("self-service", "logon")).await;
    assert_eq!(buttons_after(&at_logon, "data-recommended"), ["add-app"]);
    add_app(&world, &mut browser, 0).await;
    let page = browser.get(STEP).await;
    assert!(page.html.contains(INSIDE_ONLY), "{}", page.html);
    assert_eq!(buttons_after(&page, "data-recommended"), ["add-recovery-codes"]);
    assert_eq!(buttons_after(&page, "Choose another method"), ["add-passkey"]);
    add_codes(&mut browser).await;
    let page = browser.get(STEP).await.html;
    assert!(page.contains("You have enough methods") && !page.contains("data-recommended"), "{page}");
    assert!(browser.post(STEP, &[]).await.html.contains("You can use them"));
}

#[tokio::test]
async fn a_user_who_stops_early_reads_what_will_not_work() {
    let world = with_two_methods_outside();
    let mut browser = alice(&world).await;
    add_app(&world, &mut browser, 0).await;
    let page = browser.post(STEP, &[]).await;
    assert_eq!(page.heading(), "Your methods have been saved");
    assert!(page.html.contains(INSIDE_ONLY) && !page.html.contains("You can use them"), "{}", page.html);
}

#[tokio::test]
async fn removing_or_replacing_codes_asks_first() {
    let world = world(PolicyPreset::Standard);
    let mut browser = alice(&world).await;
    let first = browser.get(STEP).await.html;
    assert!(!first.contains("ask-first") && first.contains("Create codes"), "{first}");
    add_codes(&mut browser).await;
    let page = browser.get(STEP).await;
    assert!(page.html.contains("especially from home"), "{}", page.html);
    let remove = format!("remove-{}", between(&page, "name=\"remove-", "\""));
    assert_eq!(buttons_after(&page, "ask-first"), [remove.as_str(), "add-recovery-codes"]);
}

#[tokio::test]
async fn the_name_page_links_to_a_task_until_it_is_finished() {
    let world = world(PolicyPreset::Standard);
    let mut browser = alice(&world).await;
    add_app(&world, &mut browser, 0).await;
    let (path, link) = ("/self-service/start/register", "Continue the open task");
    assert!(browser.clone().get(path).await.html.contains(link));
    browser.post(STEP, &[]).await;
    assert!(!browser.get(path).await.html.contains(link));
}
