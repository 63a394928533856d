//! Checks enforcement rules.

use super::{ConfigValidator, ValidationError};
use crate::policy::enforcement::{EnforcementRules, ReminderRule};

impl ConfigValidator {
    pub(super) fn check_enforcement(&mut self, path: &str, rules: &EnforcementRules) {
        if let Some(rule) = &rules.registration {
            self.check_reminders(&format!("{path}.registration"), rule);
        }
        if let Some(rule) = &rules.password_expiry {
            let path = format!("{path}.password_expiry");
            self.check_reminders(&path, rule);
            if rule.days.is_empty() {
                self.add_error(format!("{path}.days"), ValidationError::NoDay);
            }
        }
    }

    fn check_reminders(&mut self, path: &str, rule: &ReminderRule) {
        let max_count = ReminderRule::MAX_REMINDERS;
        let max_days = ReminderRule::MAX_DAYS;
        if rule.days.len() > max_count || rule.days.iter().any(|days| !(1..=max_days).contains(days)) {
            self.add_error(format!("{path}.days"), ValidationError::Days { max: max_count, max_days });
        }
        self.check_list_len(&format!("{path}.except"), rule.except.len());
        for (index, group) in rule.except.iter().enumerate() {
            self.check_connection_id(format!("{path}.except[{index}].connection"), group.connection);
            self.check_dn_quotes(
                &format!("{path}.except[{index}].group"),
                std::slice::from_ref(&group.group),
            );
        }
    }
}
