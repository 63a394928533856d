//! Users and operators read the same password rules, with the directory's history and minimum age where these apply.

use super::*;
use passquorum_domain::policy::workflow::Activity;
use passquorum_domain::ports::Clock as _;
use passquorum_sites_engine::locale::{MessageKey, text};

fn list_items(html: &str) -> Vec<String> {
    let items = html.split("<li").skip(1).filter(|item| !item.starts_with(" data-same"));
    items.map(|item| item.split_once("</li>").unwrap().0.rsplit_once('>').unwrap().1.to_owned()).collect()
}

fn users_rules(page: &Page) -> Vec<String> {
    list_items(between(page, "class=\"rules\"", "</ul>"))
}

fn has_history_and_age(rules: &[String]) -> [bool; 2] {
    let history = MessageKey("rule-history").with("count", 24_u32);
    let age = MessageKey("rule-interval").with("span", text::describe_span(Span::days(1)));
    [history, age].map(|rule| rules.contains(&Texts::english().format(&rule)))
}

fn with_minimum_age() -> World {
    let world = world(PolicyPreset::Standard);
    *world.directory.minimum_age.lock().unwrap() = Some(Span::days(1));
    world
}

#[tokio::test]
async fn the_operator_reads_the_list_that_the_user_gets_at_a_change() {
    let world = with_minimum_age();
    let mut browser = Browser::new(world.node("n1"));
    start(&mut browser, "change-password", "alice").await;
    let rules = users_rules(&browser.post(STEP, &[("password", "Alice-0ld-Secret")]).await);
    assert_eq!(has_history_and_age(&rules), [true, true], "{rules:?}");
    let page = find(&mut hilda(&world).await, "alice").await;
    assert_eq!(list_items(between(&page, "id=\"password-rules\"", "</ul>")), rules);
}

#[tokio::test]
async fn a_reset_lists_the_history_unless_the_password_is_young_or_the_new_one_temporary() {
    for (age, is_temporary, has_history) in
        [(Span::days(2), false, true), (Span::hours(1), false, false), (Span::days(2), true, false)]
    {
        let world = with_minimum_age();
        world.directory.edit("alice", |user| user.record.password_set = Some(world.clock.now().minus(age)));
        edit_policy(&world, |policy| {
            for activity in policy.workflows.iter_mut().flat_map(|workflow| &mut workflow.activities) {
                if let Activity::ResetPassword(reset) = activity {
                    reset.must_change = is_temporary;
                }
            }
        });
        let key = add_app(&world, &mut alice(&world).await, 0).await;
        let page = by(&mut forgot(&world, "alice").await.0, APP, &[("code", &code(&world, &key, 1))]).await;
        assert_eq!(has_history_and_age(&users_rules(&page)), [has_history, false], "{age} {is_temporary}");
    }
}
