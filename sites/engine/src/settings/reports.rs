//! The settings of reports.

use super::{Setting, SettingInput, SettingOption, option, setting};
use passquorum_domain::config::ReportKind;

const REPORT_OPTIONS: [SettingOption; ReportKind::ALL.len()] = {
    let mut all = [option("", ""); ReportKind::ALL.len()];
    let mut kinds = ReportKind::ALL.as_slice();
    let mut rest = all.as_mut_slice();
    while let ([kind, more_kinds @ ..], [entry, more @ ..]) = (kinds, rest) {
        *entry = option(kind.name(), kind.title());
        (kinds, rest) = (more_kinds, more);
    }
    all
};

pub const EMAILED_REPORTS: &[Setting] = &[
    setting(
        "mailed",
        "Reports to email",
        "An email has the first 50 rows of its report at most, and a link to the rest.",
        SettingInput::MultiChoice(&REPORT_OPTIONS),
    ),
    setting(
        "recipients",
        "Recipients of reports",
        "At most 10 email addresses. Recipients see user names without signing in.",
        SettingInput::Lines,
    ),
    setting(
        "days",
        "Report period, in days",
        "Counted back from the day of the email, or forward for expiring passwords.",
        SettingInput::Number,
    ),
];

pub const ALLOWANCE_SETTINGS: &[Setting] = &[setting(
    "allowance",
    "User limit",
    "The number of users that your licence or budget covers. If there are more users, administrators see a warning after each sign-in. Nothing is blocked.",
    SettingInput::OptionalNumber,
)];
