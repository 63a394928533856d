//! Words in notes, and the names of people, in the audit and in reports.

use crate::reports::{busy_day, configure};
use crate::staff::{administrator, location};
use http::StatusCode;
use passquorum_domain::config::PersonalData;

const REPORT_PATH: &str = "/admin/reports/show";

#[tokio::test]
async fn audit_and_reports_find_notes_with_all_the_words() {
    let world = busy_day().await;
    let mut browser = administrator(&world).await;
    for url in
        ["/admin/audit?", "/admin/reports/show?report=audit&", "/admin/reports/show?report=user-actions&"]
    {
        for (words, is_found) in
            [("HILDA+bob", true), ("%22hilda%22+%E2%80%8B%EF%BC%A2ob", true), ("hilda+INC-4711", false)]
        {
            let page = browser.get(&format!("{url}words={words}")).await;
            assert_eq!(page.status, StatusCode::OK, "{url}");
            assert_eq!(page.html.contains("bob, by Hilda Help"), is_found, "{url}{words}");
            assert!(!page.html.contains("alice"), "{url}{words}");
        }
    }
    let sent = browser.submit(REPORT_PATH, &[("report", "resets"), ("words", "INC&1")]).await;
    assert!(location(&sent).contains("words=INC%261"));
}

#[tokio::test]
async fn reports_refuse_words_where_they_show_no_notes() {
    let world = busy_day().await;
    let mut browser = administrator(&world).await;
    let page = browser.get(&format!("{REPORT_PATH}?report=policies&words=bob")).await;
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY);
    configure(&world, |general| general.personal_data = PersonalData::Hidden);
    let page = browser.get(&format!("{REPORT_PATH}?report=user-actions&words=bob")).await;
    assert_eq!(page.status, StatusCode::UNPROCESSABLE_ENTITY);
}

#[tokio::test]
async fn the_audit_names_an_operator_as_reports_do() {
    let world = busy_day().await;
    let mut browser = administrator(&world).await;
    for url in ["/admin/reports/show?report=helpdesk-actions", "/admin/audit", "/admin/audit?group=sign-ins"]
    {
        let html = browser.get(url).await.html.replace("<bdi class=\"person\">Hilda Help</bdi> ", "");
        assert!(html.contains(">EXAMPLE\\hilda<") && !html.contains(">Hilda Help"), "{url}: {html}");
    }
}

#[tokio::test]
async fn a_reset_names_its_workflow_and_methods() {
    let world = busy_day().await;
    let page = administrator(&world).await.get(&format!("{REPORT_PATH}?report=resets")).await;
    assert!(page.html.contains(" in Forgot my password<"), "{}", page.html);
    let audit = administrator(&world).await.get("/admin/audit?action=reset").await;
    for html in [&page.html, &audit.html] {
        assert!(html.contains("; verified by security questions<"), "{html}");
    }
}
