//! The search for settings on the Admin site.

use crate::fakes::{CONNECTION, POLICY, World};
use crate::staff::administrator;

#[tokio::test]
async fn setting_is_found_by_name_or_description() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let policy = format!("/admin/policies/{POLICY}");
    for (query, link) in [
        ("certificate", "/admin/general#f-general-certificate-life".to_owned()),
        ("LOCKOUT+duration", format!("{policy}#f-lockout-duration")),
        ("totp", format!("{policy}#f-methods-offered-app")),
        ("vpn", "/admin/general#f-general-inside-networks".to_owned()),
        ("retries", format!("{policy}#f-lockout-threshold")),
        ("second+person", format!("/admin/safeguards/{POLICY}#f-safeguards-approvers-staff")),
        ("from+home", format!("/admin/safeguards/{POLICY}#f-safeguards-outside-methods")),
        ("alias", format!("/admin/connections/{CONNECTION}#f-alias")),
        ("sender", "/admin/mail#f-general-mail-sender".to_owned()),
        ("must_change", format!("{policy}#f-helpdesk-must-change")),
        ("another+change", format!("{policy}/workflows/{}#f-a-1-must-change", uuid::Uuid::from_u128(101))),
    ] {
        let page = browser.get(&format!("/admin/search?q={query}")).await;
        assert!(page.html.contains(&format!("href=\"{link}\"")), "{query}: {link} in {}", page.html);
        let (path, field) = link.split_once('#').unwrap();
        let target = browser.get(path).await;
        assert!(target.html.contains(&format!(" id=\"{field}\"")), "{link} leads nowhere");
    }
    assert!(browser.get("/admin/search?q=exclude+group").await.html.contains(">Denied groups</a>"));
    let named = browser.get("/admin/search?q=certificate").await;
    let position = |text: &str| named.html.find(text).unwrap();
    assert!(
        position("certificate-life") < named.html.find("authorities").unwrap_or(usize::MAX),
        "names first"
    );
}

#[tokio::test]
async fn a_setting_of_every_workflow_is_one_result() {
    let world = World::new();
    let html = administrator(&world).await.get("/admin/search?q=description+workflow").await.html;
    assert_eq!(html.matches("#f-description\">Description</a>").count(), 1, "{html}");
    assert!(html.contains("#f-description\">Workflow Unlock my account of"), "{html}");
}

#[tokio::test]
async fn search_ignores_values_and_escapes_the_query() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let page = browser.get("/admin/search?q=Example+Works").await;
    assert!(page.html.contains("No setting contains “Example Works”."), "{}", page.html);
    assert!(page.html.contains("value=\"Example Works\">Find a user"));
    assert!(page.html.contains("id=\"find\" name=\"q\" value=\"Example Works\""));
    let page = browser.get("/admin/search?q=%3Cscript%3E").await;
    assert!(page.html.contains("&#60;script&#62;") && !page.html.contains("<script>"));
    assert!(browser.get("/admin/search").await.html.contains("Type a word"));
}

#[tokio::test]
async fn the_words_that_people_use_find_the_right_setting_first() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    let policy = format!("/admin/policies/{POLICY}");
    for (query, link) in [
        ("service+account", format!("/admin/connections/{CONNECTION}#f-bind-password")),
        ("ban+a+word", format!("{policy}#f-dictionary-words")),
        ("weakest", format!("{policy}#f-methods-offered-app")),
        ("office+network", "/admin/general#f-general-inside-networks".to_owned()),
        ("tries", format!("{policy}#f-lockout-threshold")),
        ("left+the+company", "/admin/users".to_owned()),
        ("erase+a+leaver", "/admin/personal-data".to_owned()),
        ("which+people+are+administrators", "/admin/administrators".to_owned()),
        ("deadline", "/admin/safeguards#registration-deadline".to_owned()),
        ("patching", "/admin/nodes#patching".to_owned()),
        ("certificate+expiry", "/admin/nodes#expiry".to_owned()),
        ("backup", "/admin/#backups".to_owned()),
        ("who+changed+settings", "/admin/history".to_owned()),
        ("undo", "/admin/history".to_owned()),
        ("add+node", "/admin/nodes#add-node".to_owned()),
        ("unregistered", "/admin/reports/show?report=must-register".to_owned()),
        ("who+reset", "/admin/reports/show?report=resets".to_owned()),
        ("extend+deadline", "/admin/reports/show?report=must-register".to_owned()),
        ("who+cannot+reset+from+home", "/admin/reports/show?report=must-register".to_owned()),
        ("SIEM", "/admin/webhooks".to_owned()),
        ("SMS", "/admin/factors".to_owned()),
        ("MFA", format!("{policy}#f-methods-offered-app")),
        ("TOTP", format!("{policy}#f-methods-offered-app")),
        ("SSO", "/admin/factors/staff".to_owned()),
        ("smtp", "/admin/mail#f-general-mail-servers-0--host".to_owned()),
        ("email+sender", "/admin/mail#f-general-mail-sender".to_owned()),
        ("captcha", format!("{policy}/workflows")),
        ("session+timeout", "/admin/general#f-general-session".to_owned()),
        ("minimum+length", format!("{policy}#f-length-min")),
        ("branding", "/admin/looks#f-general-looks-logo".to_owned()),
        ("logo", "/admin/looks#f-general-looks-logo".to_owned()),
    ] {
        let page = browser.get(&format!("/admin/search?q={query}")).await;
        let (_, found) = page.html.split_once("<ul class=\"found\">").unwrap();
        let first = found.split("<li><a href=\"").nth(1).and_then(|rest| rest.split('"').next());
        assert_eq!(first, Some(link.as_str()), "{query}");
    }
}

#[tokio::test]
async fn the_menu_leads_to_the_people_who_are_administrators() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    assert!(browser.get("/admin/tokens").await.html.contains("href=\"/admin/administrators\""));
    let html = browser.get("/admin/administrators").await.html;
    let (administrators, operators) = html.split_once("<h2>Helpdesk operators").unwrap();
    assert!(administrators.contains("\\root</bdi>") && !administrators.contains("hilda"), "{html}");
    assert!(operators.contains("\\hilda</bdi>") && !html.contains("alice"), "{html}");
}
