//! Email texts on the Admin site: viewing, previewing with example values, replacing the built-in text, and restoring
//! it.

#![expect(clippy::unwrap_used, reason = "what a test reads must be there")]

use crate::browser::{Browser, Page, register};
use crate::fakes::{POLICY, World};
use crate::notify::{enable_email, letters};
use crate::staff::{administrator, fields_of, location, save, send, set, upload};
use http::StatusCode;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::email::{EmailParameter, EmailParameters, EmailTemplate, EmailText, NoticeRecipients};
use passquorum_domain::policy::workflow::WorkflowKind;
use passquorum_sites_engine::locale::email::add_task_link;
use passquorum_sites_engine::self_service::tasks::RequestedTask;

const LIST: &str = "/admin/mail/texts";

fn texts(world: &World) -> Vec<EmailText> {
    world.consensus.state().config().unwrap().general.email.as_ref().unwrap().texts.clone()
}

async fn typed(browser: &mut Browser, path: &str, subject: &str, body: &str, press: &str) -> Page {
    let mut fields = fields_of(&browser.get(path).await);
    for (name, value) in [("subject", subject), ("body", body), ("do", press)] {
        set(&mut fields, name, value);
    }
    send(browser, path, &fields).await
}

#[tokio::test]
async fn a_text_is_tried_saved_and_taken_away_again() {
    let world = World::new();
    enable_email(&world, NoticeRecipients { user: true, administrators: false });
    let mut browser = administrator(&world).await;
    let list = browser.get(LIST).await;
    assert!(list.html.contains(&format!("{LIST}/password-reset/de")), "{}", list.html);
    assert!(list.html.contains(">Deutsch</a>"), "{}", list.html);
    assert!(!list.html.contains("password-reset/fr") && !list.html.contains(">own<"));
    assert!(browser.get(&format!("{LIST}?language=fr")).await.html.contains("password-reset/fr"));

    let path = format!("{LIST}/password-reset/fr");
    let body = "Bonjour {user_name} <b>,\r\n\r\nle mot de passe.";
    let page = typed(&mut browser, &path, "Changé : {account}", body, "preview").await;
    assert_eq!(page.status, StatusCode::OK);
    assert!(page.html.contains("Changé : alice</strong>"), "{}", page.html);
    assert!(page.html.contains("Bonjour Alice Example &#60;b&#62;,\n\nle mot de passe."), "{}", page.html);
    assert!(page.html.contains("/fr\">Password reset by the helpdesk"), "{}", page.html);
    assert_eq!(texts(&world), Vec::new(), "a preview keeps nothing");

    let page = typed(&mut browser, &path, "Changé : {account}", "{code}", "save").await;
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY);
    assert!(page.html.contains("there is no {code} in this email"), "{}", page.html);

    let page = typed(&mut browser, &path, "Changé : {account}", body, "save").await;
    assert!(location(&page).starts_with(&path), "{}", page.html);
    let [text] = texts(&world).try_into().unwrap();
    assert_eq!((text.language.as_str(), text.subject.as_str()), ("fr", "Changé : {account}"));
    assert!(browser.get(LIST).await.html.contains(">own<"));

    let revision = browser.get(&path).await.hidden("revision").unwrap();
    let removed = save(&mut browser, &format!("{path}/remove"), &[("revision", &revision)]).await;
    assert_eq!(removed.status, StatusCode::SEE_OTHER, "{}", removed.html);
    assert_eq!(texts(&world), Vec::new());
}

#[tokio::test]
async fn a_policys_text_replaces_the_realms_for_its_users() {
    let world = World::new();
    enable_email(&world, NoticeRecipients { user: true, administrators: true });
    let mut browser = administrator(&world).await;
    typed(&mut browser, &format!("{LIST}/registered/en"), "From the group", "Hello", "save").await;
    let list = format!("/admin/mail/policies/{POLICY}/texts");
    let path = format!("{list}/registered/en");
    assert!(browser.get(&list).await.html.contains(&path));
    assert!(browser.get(&path).await.html.contains("From the group"));
    typed(&mut browser, &path, "From the branch", "Hello", "save").await;
    let page = typed(&mut browser, &format!("{list}/one-time-code/en"), "Code", "None", "save").await;
    assert!(page.html.contains("must contain {code}"), "{}", page.html);

    register(&world.node("n1"), "alice", "Alice-0ld-Secret").await;
    let emails = letters(&world);
    let sent_to = |address: &str| emails.iter().find(|email| email.to.as_str() == address).unwrap();
    assert_eq!(sent_to("alice@corp.example").subject, "From the branch");
    assert_eq!(sent_to("alice@corp.example").policy, Some(POLICY));
    assert_eq!(sent_to("admin@corp.example").policy, None);

    let revision = browser.get(&path).await.hidden("revision").unwrap();
    save(&mut browser, &format!("{path}/remove"), &[("revision", &revision)]).await;
    assert!(browser.get(&path).await.html.contains("From the group"));
    assert_eq!(browser.get(&format!("{list}/test/en")).await.status, StatusCode::NOT_FOUND);
}

#[tokio::test]
async fn a_policys_sender_and_logo_need_the_full_role() {
    let world = World::new();
    enable_email(&world, NoticeRecipients::default());
    let mut browser = administrator(&world).await;
    let before = RealmConfig::clone(world.consensus.state().config().unwrap());
    let path = format!("/admin/mail/policies/{POLICY}");
    let mut fields = fields_of(&browser.get(&path).await);
    let svg = b"<svg xmlns=\"http://www.w3.org/2000/svg\"/>".as_slice();
    let page = upload(&mut browser, &path, &fields, ("mail.logo", "logo.svg", svg)).await;
    assert!(page.html.contains("Logo in emails: emails cannot show an SVG"), "{}", page.html);
    set(&mut fields, "mail.sender", "it@branch.example");
    set(&mut fields, "mail.logo", "/9j/2Q==");
    send(&mut browser, &path, &fields).await;

    let after = RealmConfig::clone(world.consensus.state().config().unwrap());
    let email = &after.policy(POLICY).unwrap().email;
    assert_eq!(email.sender.as_ref().unwrap().as_str(), "it@branch.example");
    assert_eq!(email.logo.as_ref().unwrap().as_bytes(), b"\xff\xd8\xff\xd9");
    assert!(!before.forbidden_changes(&[POLICY].into(), &after).is_empty());
}

#[tokio::test]
async fn editing_templates_requires_an_email_server() {
    let world = World::new();
    let mut browser = administrator(&world).await;
    assert!(browser.get(LIST).await.html.contains("No email is sent"));
    assert_eq!(browser.get(&format!("{LIST}/test/en")).await.status, StatusCode::NOT_FOUND);
}

#[tokio::test]
async fn the_button_of_each_reminder_opens_a_task_that_the_policy_offers() {
    use EmailTemplate::{PasswordExpiry, RegistrationInvitation, RegistrationReminder, UpdateInvitation};
    let world = crate::method_list::with_defaults();
    let mut policy = world.consensus.state().config().unwrap().policies[0].clone();
    let link = |template, variant, policy: &_| {
        let values = EmailParameters::default().with(EmailParameter::Site, "/").with(variant, "");
        add_task_link(values, template, Some(policy)).get(EmailParameter::Link).unwrap().to_owned()
    };
    for (template, variant, kind) in [
        (RegistrationInvitation, EmailParameter::InsideOnly, WorkflowKind::Register),
        (RegistrationReminder, EmailParameter::NeedsPasscode, WorkflowKind::UsePasscode),
        (UpdateInvitation, EmailParameter::Account, WorkflowKind::ManageProfile),
        (PasswordExpiry, EmailParameter::Account, WorkflowKind::ManagePasswords),
    ] {
        let url = link(template, variant, &policy);
        assert_eq!(
            url.rsplit('/').next().and_then(RequestedTask::from_slug),
            Some(RequestedTask::Kind(kind))
        );
        assert_eq!(Browser::new(world.node("n1")).get(&url).await.status, StatusCode::OK);
    }
    policy.workflows.retain(|workflow| workflow.kind != WorkflowKind::ManagePasswords);
    assert_eq!(link(PasswordExpiry, EmailParameter::Account, &policy), "/");
}
