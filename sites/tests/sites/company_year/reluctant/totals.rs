//! Compares the totals of the dashboard and the reports with what the employees really did.

use super::super::company::{Company, page_text};
use super::super::employee::Employee;
use crate::reports::rows;
use passquorum_domain::ports::Clock as _;
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_domain::types::utc::Date;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum NewPassword {
    ResetAlone,
    AfterCall,
    Vouched,
    Changed,
}

/// The differences, for the dashboard's 30 days. `served` are the employees who have joined and not left.
pub(super) async fn compare(
    company: &Company,
    served: &[&Employee],
    passwords: &[(Timestamp, NewPassword)],
) -> Vec<String> {
    let now = company.world.clock.now();
    let (first_day, today) = (Date::from_timestamp(now.minus(Span::days(29))), Date::from_timestamp(now));
    let [alone, calls, vouched, changes] =
        [NewPassword::ResetAlone, NewPassword::AfterCall, NewPassword::Vouched, NewPassword::Changed].map(
            |kind| passwords.iter().filter(|(at, was)| *at >= first_day.start() && *was == kind).count(),
        );
    let count = |has: fn(&Employee) -> bool| served.iter().filter(|employee| has(employee)).count();
    let users = served.len();
    let registered = count(|employee| employee.has_registered() || employee.has_token);
    let passkeys = count(|employee| employee.passkey.is_some());
    let apps = count(|employee| employee.app_key.is_some());
    let codes = count(|employee| !employee.recovery_codes.is_empty());
    let inside_only = count(|employee| {
        let methods = [
            employee.app_key.is_some(),
            !employee.recovery_codes.is_empty(),
            employee.has_token,
            employee.has_private_address
                || (employee.has_contact && (employee.has_registered() || employee.has_token)),
        ];
        employee.passkey.is_none() && methods.into_iter().filter(|has| *has).count() == 1
    });
    let resets = alone + vouched + calls;

    let mut differences = Vec::new();
    let mut root = company.signed_in("admin", "root").await;
    let dashboard = page_text(&root.get("/admin/").await);
    let mut expected = vec![
        format!(" {registered} of {users} users have registered"),
        format!("Managed users {users} "),
        format!("New passwords {} in", resets + changes),
    ];
    if let Some(percent) = (100 * alone).checked_div(resets) {
        expected.push(format!(" {percent}% {alone} of {resets} resets"));
        expected.push(format!("Resets and changes {} ", resets + changes));
        expected.extend(["Unlocks 0 ", "Failed emails 0 "].map(str::to_owned));
    }
    expected.extend((inside_only > 0).then(|| format!("to reset from home: {inside_only}.")));
    for (method, holders) in [("Passkey", passkeys), ("Authenticator app", apps), ("Recovery codes", codes)] {
        expected.extend((holders > 0).then(|| format!("{method} {holders} ")));
    }
    expected.extend((calls > 0).then(|| "Largest cause of calls".to_owned()));
    expected.retain(|text| !dashboard.contains(text));
    if !expected.is_empty() {
        differences.push(format!("the dashboard lacks {expected:?}: {dashboard}"));
    }

    let url = |report: &str| format!("/admin/reports/show?report={report}&from={first_day}&to={today}");
    let vouched = if vouched > 0 { format!(" {vouched} with a voucher,") } else { String::new() };
    let summary = format!(" {alone} by users alone,{vouched} {calls} with the helpdesk");
    let page = page_text(&root.get(&url("resets")).await);
    if resets > 0 && !page.contains(&summary) {
        differences.push(format!("the report of resets lacks{summary}"));
    }
    for (report, column, truth) in [
        ("policies", 1, users),
        ("policies", 2, registered),
        ("policies", 4, users - registered),
        ("operators", 4, calls),
        ("most-helped", 4, calls),
    ] {
        let table = rows(&root.get(&url(report)).await);
        let total: usize = table.iter().map(|row| row[column].parse::<usize>().unwrap()).sum();
        if total != truth {
            differences.push(format!("column {column} of {report} adds up to {total}, not to {truth}"));
        }
    }
    differences
}
