//! Checks enforcement rules.

use super::{ConfigValidator, ValidationError};
use crate::policy::enforcement::{EnforcementRules, ReminderRule};

impl ConfigValidator {
    pub(super) fn enforcement(&mut self, at: &str, rules: &EnforcementRules) {
        if let Some(rule) = &rules.registration {
            self.reminders(&format!("{at}.registration"), rule);
        }
        if let Some(rule) = &rules.password_expiry {
            let at = format!("{at}.password_expiry");
            self.reminders(&at, rule);
            if rule.days.is_empty() {
                self.add(format!("{at}.days"), ValidationError::NoDay);
            }
        }
    }

    fn reminders(&mut self, at: &str, rule: &ReminderRule) {
        let most = ReminderRule::MAX_REMINDERS;
        let longest = ReminderRule::MAX_DAYS;
        if rule.days.len() > most || rule.days.iter().any(|days| !(1..=longest).contains(days)) {
            self.add(format!("{at}.days"), ValidationError::Days { most, longest });
        }
        self.at_most_100(&format!("{at}.except"), rule.except.len());
        for (index, group) in rule.except.iter().enumerate() {
            self.connection_id(format!("{at}.except[{index}].connection"), group.connection);
            self.names(&format!("{at}.except[{index}].group"), std::slice::from_ref(&group.group));
        }
    }
}
