//! Each task, staff page and report has a budget, which the suite `e2e` checks on Samba.

use crate::roles::{address, realm, signed_in};
use crate::staff::look;
use http::Method;
use passquorum_domain::config::ReportKind;
use passquorum_sites::{RouteAccess, admin, helpdesk};
use passquorum_sites_engine::self_service::tasks::TASK_SLUGS;
use passquorum_sites_engine::user_count::take_census;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

const BUDGETS: &str = include_str!("../../../tests/tests/e2e/budgets.txt");

/// The part before the job.
fn budget_of(job: &str) -> Option<&'static str> {
    let mut lines = BUDGETS.lines().filter_map(|line| line.split_once(" | "));
    Some(lines.find(|(_, named)| format!("{named} ").starts_with(&format!("{job} ")))?.0)
}

fn report_pages() -> impl Iterator<Item = String> {
    ReportKind::ALL.into_iter().map(|kind| format!("/admin/reports/show?report={}", kind.name()))
}

#[test]
fn each_task_staff_page_and_report_has_a_budget() {
    let routes = admin::ROUTES.iter().filter(|route| route.method == Method::GET).chain(helpdesk::ROUTES);
    let mut jobs: Vec<_> = routes.map(|route| format!("{} {}", route.method, route.path)).collect();
    jobs.extend(TASK_SLUGS.map(|(_, task)| format!("task {task}")));
    jobs.extend(report_pages().map(|page| format!("GET {page}")));
    jobs.retain(|job| budget_of(job).is_none());
    assert!(jobs.is_empty(), "add to budgets.txt:\n{}", jobs.join("\n"));
}

#[tokio::test]
async fn with_a_recent_listing_no_page_lists_the_domain_unless_its_budget_says_so() {
    let world = realm();
    let (ports, mut browser) = (world.ports(), signed_in(&world, "root").await);
    let lists = Arc::new(AtomicUsize::new(0));
    let counter = Arc::clone(&lists);
    world.directory.set_relay(move |operation| {
        counter.fetch_add(usize::from(operation == "list users"), Ordering::SeqCst);
        None
    });
    take_census(&ports, &ports.local_config().unwrap()).await.unwrap();
    let routes = admin::ROUTES
        .iter()
        .filter(|route| route.method == Method::GET && route.access != RouteAccess::Public);
    let mut faults = Vec::new();
    for page in routes.map(|route| route.path.to_owned()).chain(report_pages()) {
        let before = lists.load(Ordering::SeqCst);
        look(&mut browser, &address(&page)).await;
        let may_list = budget_of(&format!("GET {page}")).is_some_and(|budget| budget.contains("lists"));
        faults.extend((lists.load(Ordering::SeqCst) > before && !may_list).then_some(page));
    }
    assert!(lists.load(Ordering::SeqCst) > 0 && faults.is_empty(), "{faults:#?}");
}
