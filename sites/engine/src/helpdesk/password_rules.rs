//! The rules for a password that a caller chooses, for the operator to read out.

use super::operator::OperatorContext;
use super::person_status::PersonStatus;
use crate::connected_systems;
use crate::locale::{MessageKey, text};
use std::time::Duration;

/// A connected system that is down must not hold up the user's page.
const SYSTEMS_TIMEOUT: Duration = Duration::from_secs(1);

/// Returns none if the operator may not set a password. It never fails, because the page may also show a task's result.
pub async fn describe(context: &OperatorContext, user: &PersonStatus) -> Option<Vec<String>> {
    let ports = &context.app.ports;
    let texts = &context.texts;
    let account = &user.record.user;
    let rules = user.rules.as_ref()?;
    let mut domain = rules.domain_rules()?.clone();
    // The rules for a temporary password leave out the connected systems.
    if user.system_accounts.is_empty() {
        let lookup = Box::pin(connected_systems::find_accounts(ports, &user.config, &user.policy, account));
        let accounts = tokio::time::timeout(SYSTEMS_TIMEOUT, lookup).await.unwrap_or_default();
        domain = connected_systems::merge_rules(domain, &accounts);
    }
    let mut lines = rules.change_texts(&domain, texts);
    if domain.history > 0 {
        let rule = MessageKey("rule-history").with("count", domain.history);
        lines.push(texts.format(&MessageKey("rule-on-change").with("rule", rule)));
    }
    if let Ok(directory) = ports.directories.open(account.connection).await
        && let Ok(ages) = directory.password_ages(account).await
        && let Some(min_age) = ages.min_age
    {
        lines.push(texts.format(&MessageKey("rule-interval").with("span", text::describe_span(min_age))));
    }
    Some(lines)
}
