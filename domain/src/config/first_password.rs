//! Checks the settings of links for a first password.

use super::factors::{FactorSettings, MessageChannel, MessageProvider, ProviderParameter};
use super::validation_error::{LimitUnit, range_error};
use super::{ConfigValidator, ValidationError};
use crate::policy::first_password::FirstPasswordSettings;

impl ConfigValidator {
    pub(super) fn check_first_password(
        &mut self,
        path: &str,
        settings: &FirstPasswordSettings,
        factors: &FactorSettings,
    ) {
        let spans = [
            ("max_account_days", settings.max_account_days, FirstPasswordSettings::MAX_ACCOUNT_DAYS),
            ("valid_days", settings.valid_days, FirstPasswordSettings::MAX_VALID_DAYS),
        ];
        for (field, days, max) in spans {
            if !(1..=max).contains(&days) {
                self.add_error(format!("{path}.{field}"), range_error(1, max.into(), LimitUnit::Days));
            }
        }
        let sends_any_text = |provider: &MessageProvider| {
            provider.channel == MessageChannel::Sms
                && provider.uses_realm_code()
                && [ProviderParameter::To, ProviderParameter::Message]
                    .into_iter()
                    .all(|parameter| provider.uses(parameter))
        };
        if settings.provider.as_ref().is_some_and(|name| !factors.provider(name).is_some_and(sends_any_text))
        {
            self.add_error(format!("{path}.provider"), ValidationError::NoTextProvider);
        }
    }
}
