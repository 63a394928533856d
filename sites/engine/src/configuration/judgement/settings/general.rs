//! The harmful changes of the general settings.

use super::Comparison;
use super::LOSES_PROTECTION;
use super::rules::*;
use passquorum_domain::config::attempts::AttemptSettings;
use passquorum_domain::config::languages::LanguageSettings;
use passquorum_domain::config::schedule::{Schedule, TaskKind};
use passquorum_domain::config::{
    AccentColours, Branding, GeneralSettings, HistoryDatabase, HistorySettings, LogonIdentifier,
    LogonSettings, OfflineSettings, PersonSearch, ReportSettings,
};
use passquorum_domain::email::EmailTemplate;
use passquorum_domain::email::{
    EmailAddress, EmailSettings, EmailText, OauthClient, SmtpLogin, SmtpSecurity, SmtpServer,
};
use passquorum_domain::types::address::IpNetwork;
use passquorum_domain::types::address::SiteUrl;
use passquorum_domain::webhook::{EventGroup, Webhook};
use std::collections::{BTreeMap, BTreeSet};

const MORE_SHOWN: &str = "Visitors can see more about users";
const OTHER_LOGON_NAME: &str = "Users must enter another name";
const OTHER_RECEIVER: &str = "Audit records go to another receiver";
const FEWER_RECORDS: &str = "A receiver gets fewer audit records";
const OTHER_DATABASE: &str = "The history moves to another database";
const OTHER_HELP: &str = "Users who need help are sent to a new address or number";
const SLOW_EMAIL: &str = "So few emails are sent that codes and notifications may come too late";
pub(super) const OTHER_SENDER: &str = "Emails come from another address";
const MIN_USUAL_EMAILS_PER_MINUTE: u32 = 10;
const MIN_USUAL_EMAILS_PER_DAY: u32 = 100;

items! {
    EmailAddress: |address| address, address;
    SmtpServer: |server| (&server.host, server.port), format!("mail server {}", server.host);

    Webhook: |webhook| webhook.id, format!("webhook {}", webhook.name);
}

declare! {
    GeneralSettings {
        organisation: harmless;
        source_limit: parts_of("limit per IP address");
        session: warn(higher, "An unfinished task stays open for longer");
        mirror: warn(|before: &Option<_>, _| before.is_some(), "Logon-screen clients no longer find current settings");
        monitors: warn(covers_more, "More hosts can read status and metrics without a token");
        logging: harmless;
        certificate_life: warn(higher, "The certificates of nodes are valid for longer");
        email:
            counted_if(unset),
            warn(unset, "This removes every mail server, so the realm sends no more email"),
            parts;
        daily_tasks: harmless;
        personal_data: warn(|before, after| (*after as u8) < (*before as u8), MORE_SHOWN);
        logon: parts;
        branding: parts;
        webhooks: warn_of_added(OTHER_RECEIVER), warn_of_removed(FEWER_RECORDS), parts;
        leavers: warn(gains, "Other users count as leavers, and lose their methods for good");
        leaver_days: sooner_removal;
        schedules: stopped_tasks;
        factors: parts;
        passwords: parts;
        offline: parts;
        reports: parts;
        history: parts;
        attempts: parts;
        languages: parts;
        inside_networks: counted, other_networks;
    }
    EmailSettings {
        servers: warn_of_added("Codes and links go through another mail server"), parts;
        sender: warn(changed, OTHER_SENDER);
        sender_name: harmless;
        administrators: warn_of_removed("An address no longer gets the emails for administrators"),
            warn_of_further("Another address gets the emails for administrators, which name users");
        language: harmless;
        texts: other_texts;
        max_per_minute: warn(falls_below(MIN_USUAL_EMAILS_PER_MINUTE), SLOW_EMAIL);
        max_per_day: warn(falls_below(MIN_USUAL_EMAILS_PER_DAY), SLOW_EMAIL);
    }
    SmtpServer {
        host: harmless;
        port: harmless;
        security: warn(|_, after| *after == SmtpSecurity::None, "Codes and links are sent without encryption");
        authorities: warn(trusts_more, OTHER_CAS);
        login: parts;
    }
    SmtpLogin {
        user: harmless;
        password: harmless;
        oauth: parts;
    }
    OauthClient {
        token_url: warn(changed, "The mail server's secret goes to another URL");
        client: harmless;
        scope: harmless;
    }
    LogonSettings {
        list_domains: harmless;
        identifier: warn(newly_set, OTHER_LOGON_NAME), warn(unset, OTHER_LOGON_NAME), parts;
        search: warn(newly_set, MORE_SHOWN), parts;
    }
    LogonIdentifier {
        attribute: warn(changed, OTHER_LOGON_NAME);
        label: harmless;
    }
    PersonSearch {
        max_results: warn(higher, MORE_SHOWN);
        attributes: warn(gains, MORE_SHOWN);
    }
    Branding {
        product: harmless;
        logo: harmless;
        dark_logo: harmless;
        accent: parts;
        help: warn(is_filled, OTHER_HELP);
        phone: warn(is_filled, OTHER_HELP);
        footer: harmless;
    }
    AccentColours {
        light: harmless;
        dark: harmless;
    }
    Webhook {
        id: harmless;
        name: harmless;
        url: warn(changed, OTHER_RECEIVER);
        path: warn(changed, OTHER_RECEIVER);
        secret: harmless;
        events: warn(
            |before, after: &BTreeSet<_>| !after.contains(&EventGroup::Everything) && loses(before, after),
            FEWER_RECORDS,
        );
        authorities: warn(trusts_more, OTHER_CAS);
        format: harmless;
        details: warn(gains, "A receiver gets more personal data");
        credential: harmless;
        token_url: warn(is_set, OTHER_RECEIVER);
        token_client: harmless;
        token_scope: harmless;
        line_feed: harmless;
    }
    OfflineSettings {
        computers: warn_of_added("More computers accept an offline reset");
        address: other_url;
    }
    ReportSettings {
        mailed: warn(gains, "More reports with users' names are emailed");
        recipients: warn_of_added("Reports with users' names go to another address");
        days: harmless;
        allowance: harmless;
    }
    HistorySettings {
        retention_days: shorter_history;
        database: warn(newly_set, OTHER_DATABASE), warn(unset, OTHER_DATABASE), parts_of("history database");
    }
    HistoryDatabase {
        address: warn(changed, OTHER_DATABASE);
        name: warn(changed, OTHER_DATABASE);
        user: harmless;
        password: harmless;
        authorities: warn(trusts_more, OTHER_CAS);
        clear_text: warn(turned_on, "The history is sent without encryption");
    }
    AttemptSettings {
        source_counts_only_failures: warn(turned_off, LOSES_PROTECTION);
        one_password_counter: warn(turned_off, LOSES_PROTECTION);
        staff_separate_counters: warn(turned_off, LOSES_PROTECTION);
        staff_max_failures: warn(limit_raised, "The sign-in of administrators and operators allows more guesses");
    }
    LanguageSettings {
        offered: harmless;
        texts: harmless;
    }
}

pub(super) fn other_url(before: &Option<SiteUrl>, after: &Option<SiteUrl>, comparison: &mut Comparison<'_>) {
    let [before, after] = [before, after].map(|url| url.as_ref().map_or("the node's own", SiteUrl::as_str));
    comparison.warn_at(format!("{after} instead of {before}"), OTHER_URL);
}

fn is_filled<T: AsRef<str>>(_: &T, after: &T) -> bool {
    !after.as_ref().is_empty()
}

fn falls_below(limit: u32) -> impl Fn(&Option<u32>, &Option<u32>) -> bool {
    move |before, after| limit_raised(after, before) && *after < Some(limit)
}

/// Every email but those of a campaign may be what tells of a takeover.
pub(super) fn other_texts<L: AsRef<[EmailText]>>(before: &L, after: &L, comparison: &mut Comparison<'_>) {
    use EmailTemplate::{
        PasswordExpiry, RegistrationInvitation, RegistrationReminder, Test, UpdateInvitation, UpdateReminder,
    };
    for EmailText { template, .. } in after.as_ref().iter().filter(|text| !before.as_ref().contains(text)) {
        if ![
            RegistrationInvitation,
            RegistrationReminder,
            UpdateInvitation,
            UpdateReminder,
            PasswordExpiry,
            Test,
        ]
        .contains(template)
        {
            comparison
                .warn_at(template.name(), "A notification has other words, which the realm cannot judge");
        }
    }
}

fn covers_more<L: AsRef<[IpNetwork]>>(before: &L, after: &L) -> bool {
    after.as_ref().iter().any(|network| {
        let (first, last) = network.range();
        !before.as_ref().iter().any(|old| old.contains(first) && old.contains(last))
    })
}

/// Without any network, every visitor of a node outside the DMZ is internal.
fn other_networks<L: AsRef<[IpNetwork]>>(before: &L, after: &L, comparison: &mut Comparison<'_>) {
    if before.as_ref().is_empty() {
        return;
    }
    if after.as_ref().is_empty() || covers_more(before, after) {
        comparison.warn("The company networks grow, so more visitors count as internal");
    }
    if !after.as_ref().is_empty() && covers_more(after, before) {
        comparison.warn("The company networks shrink, so the rules for outside apply to more visitors");
    }
}

fn sooner_removal(before: &Option<u16>, after: &Option<u16>, comparison: &mut Comparison<'_>) {
    if let Some(days) = after.filter(|_| limit_raised(after, before)) {
        let unit = if days == 1 { "day" } else { "days" };
        comparison.warn(&format!(
            "Accounts that stay disabled for {days} {unit} will lose their methods for good, also those of people on leave"
        ));
    } else {
        comparison.warn("Leavers keep their methods for longer");
    }
}

fn stopped_tasks(
    before: &BTreeMap<TaskKind, Schedule>,
    after: &BTreeMap<TaskKind, Schedule>,
    comparison: &mut Comparison<'_>,
) {
    for (kind, schedule) in after {
        if schedule.is_never() && !before.get(kind).is_some_and(|old| old.is_never()) {
            comparison.warn_at(kind.name(), "A daily task no longer runs");
        }
    }
}

fn shorter_history(before: &u16, after: &u16, comparison: &mut Comparison<'_>) {
    if after < before {
        comparison.warn(&format!(
            "This shortens the history from {before} to {after} days, so older records will be deleted for good"
        ));
    }
}
