//! People read dates as their language writes them, and the same on every page and in every email.

#![expect(clippy::unwrap_used, clippy::indexing_slicing, reason = "what a test reads must be there")]

use crate::daily_tasks::leader;
use crate::fakes::World;
use crate::helpdesk::operator;
use crate::notify::{enable_email, letters};
use crate::reports::{busy_day, configure};
use crate::staff::administrator;
use http::StatusCode;
use passquorum_domain::config::{ConfigChange, ReportKind};
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::enforcement::ReminderRule;
use passquorum_domain::types::time::Span;
use passquorum_domain::types::utc::Date;
use std::collections::BTreeSet;

/// Moves the realm to Berlin, ends registration with 30 September in UTC, and emails invitations and reports.
async fn with_deadline(world: World) -> World {
    enable_email(&world, NoticeRecipients { user: true, administrators: true });
    configure(&world, |general| {
        general.daily_tasks = "03:00 Europe/Berlin".parse().unwrap();
        general.reports.recipients = vec!["ciso@corp.example".parse().unwrap()];
        general.reports.mailed = [ReportKind::UserActions, ReportKind::MustRegister].into();
    });
    let mut policy = world.consensus.state().config().unwrap().policies[0].clone();
    policy.enforcement.registration = Some(ReminderRule::for_days([7]));
    policy.safeguards.registration_until = Some(Date::try_from("2026-09-30".to_owned()).unwrap());
    world.consensus.configure(ConfigChange::PutPolicy(Box::new(policy)));
    let (tasks, _leads) = leader(&world, 1);
    for _ in 0..2 {
        tasks.tick().await;
        world.clock.forward(Span::days(1));
    }
    world
}

/// The words of the text between tags that begin with an ISO date.
fn iso_dates(html: &str) -> Vec<&str> {
    let texts = html.split('<').map(|part| part.rsplit('>').next().unwrap());
    let is_date = |word: &&str| word.get(..10).is_some_and(|day| Date::try_from(day.to_owned()).is_ok());
    texts.flat_map(|text| text.split([' ', '\n', '('])).filter(is_date).collect()
}

/// An audit note is shown as it is stored, and a changed setting as it was entered.
fn without_stored_values(html: &str) -> String {
    let html = html.replace("to 2026-09-30.", "");
    let parts = html.split("</summary><span class=\"soft\">").enumerate();
    parts.map(|(index, part)| if index == 0 { part } else { part.split_once("</span>").unwrap().1 }).collect()
}

#[tokio::test]
async fn no_page_or_email_shows_an_iso_date() {
    let world = with_deadline(busy_day().await).await;
    let mut documents: Vec<_> =
        letters(&world).into_iter().map(|email| (email.subject, email.html)).collect();
    let mut hilda = operator(&world).await;
    for name in ["alice", "bob"] {
        documents.push((name.to_owned(), hilda.post("/helpdesk/find", &[("name", name)]).await.html));
    }
    let mut root = administrator(&world).await;
    let mut open = vec!["/admin/".to_owned()];
    let mut seen = BTreeSet::new();
    while let Some(url) = open.pop() {
        let page = root.get(&url).await;
        let links = page.html.split("href=\"").skip(1).filter_map(|rest| rest.split(['"', '#']).next());
        let is_wanted = |link: &&str| {
            link.starts_with("/admin/") && (link.matches('/').count() == 2 || link.contains("?report="))
        };
        let links = links.filter(is_wanted).filter(|link| !link.starts_with("/admin/manual"));
        open.extend(links.map(str::to_owned).filter(|link| seen.insert(link.clone())));
        if page.status == StatusCode::OK {
            documents.push((url, without_stored_values(&page.html)));
        }
    }
    assert!(documents.len() > 40, "{}", documents.len());
    let found = documents.iter().map(|(name, html)| (name, iso_dates(html)));
    let found: Vec<_> = found.filter(|(_, dates)| !dates.is_empty()).collect();
    assert!(found.is_empty(), "{found:?}");
}

#[tokio::test]
async fn user_operator_and_administrator_read_one_deadline() {
    const DEADLINE: &str = "1 Oct 2026, 01:59";
    let world = with_deadline(World::new()).await;
    let invitation = format!("/self-service/start/register\n\nRegister by {DEADLINE} CEST.");
    assert!(letters(&world).iter().any(|email| email.text.contains(&invitation)), "{:?}", letters(&world));
    let mut root = administrator(&world).await;
    for page in [
        operator(&world).await.post("/helpdesk/find", &[("name", "alice")]).await,
        root.get("/admin/reports/show?report=must-register").await,
        root.get("/admin/").await,
    ] {
        assert!(page.html.contains(DEADLINE) && !page.html.contains("CEST"), "{}", page.html);
    }
    let file = root.submit("/admin/reports/show", &[("report", "must-register"), ("as", "csv")]).await;
    assert!(file.html.contains("\"2026-09-30\""), "{}", file.html);
}
