//! The general settings.

pub(super) mod branding;
pub mod leavers_form;
pub(super) mod user_settings;

use super::context::AdminContext;
use super::form::edit::{EditForm, PageNotice, SubmittedEdit};
use super::form::fields::FormReader;
use super::form::inputs::{EditInput, FormSection, InputControl, LookupKind};
use super::form::{lookup, setting_inputs};
use super::tasks;
use super::time_zone::{ZONE_LABEL, ZONE_SEPARATORS, time_of_day};
use crate::extract::CsrfCheckedForm;
use crate::page_error::PageError;
use axum::response::Response;
use passquorum_domain::config::clock_zone::ClockZone;
use passquorum_domain::config::daily_time::DailyTime;
use passquorum_domain::config::schedule::{Schedule, TaskKind};
use passquorum_domain::config::{ConfigChange, ConfigProblem, GeneralSettings, MirrorSettings, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::ObjectKind;
use passquorum_sites_engine::settings::general as settings;
use std::collections::BTreeMap;

pub(super) const PAGE_PATH: &str = "/admin/general";

const FIELD_PREFIX: &str = "general";
const SOURCE_LIMIT_PREFIX: &str = "general.source_limit";
const ATTEMPTS_PREFIX: &str = "general.attempts";
const MIRROR_PREFIX: &str = "general.mirror";
const OFFLINE_PREFIX: &str = "general.offline";
const HISTORY_PREFIX: &str = "general.history";
const DAILY_TASKS_FIELD: &str = "general.daily_tasks";
const ZONE_FIELD: &str = "general.time_zone";

pub(super) const UNKNOWN_ZONE: &str = "enter a time zone such as Europe/Berlin, UTC or UTC+01:00";

fn sections(config: &RealmConfig) -> Vec<FormSection> {
    let general = &config.general;
    let section = |title: &str, note: &str, settings| {
        FormSection::new(title, note, setting_inputs::inputs(FIELD_PREFIX, settings, general))
    };
    let mut organisation = section("Organisation", "", settings::ORGANISATION_SETTINGS);
    organisation.inputs.push(zone_input(ZONE_FIELD, general));
    let mut sections = vec![organisation.in_tab("Organisation")];
    let [names, identity, search] = user_settings::sections(general);
    sections.extend([
        names.in_tab("Organisation"),
        FormSection::new(
            "History",
            "",
            setting_inputs::inputs(HISTORY_PREFIX, settings::HISTORY_SETTINGS, &general.history),
        )
        .in_tab("Organisation"),
        identity.in_tab("Identification"),
        search.collapsible().in_tab("Identification"),
    ]);
    let groups =
        LookupKind::Objects(ObjectKind::Group, general.mirror.as_ref().map(|mirror| mirror.connection));
    let offline =
        setting_inputs::inputs(OFFLINE_PREFIX, settings::OFFLINE_SETTINGS, &general.offline).into_iter();
    let offline = offline
        .map(|input| if input.name.ends_with("computers") { input.with_lookup(groups) } else { input });
    sections.extend([
        FormSection::new(
            "Limit per IP address",
            "Behind a proxy or NAT, many users share one address.",
            setting_inputs::inputs(SOURCE_LIMIT_PREFIX, settings::LOCKOUT_SETTINGS, &general.source_limit),
        ).in_tab("Limits"),
        FormSection::new("Guessing at the sign-in", "", setting_inputs::inputs(ATTEMPTS_PREFIX, settings::ATTEMPT_SETTINGS, &general.attempts)).in_tab("Limits"),
        section("Company network", "The Safeguards page limits what users can do outside the company network.", settings::NETWORK_SETTINGS).in_tab("Limits"),
        daily_tasks_section(general).in_tab("Daily tasks"),
        section("Nodes", "", settings::NODE_SETTINGS).in_tab("Nodes and logs"),
        section("Monitoring and logs", "Changes apply to every node at once.", settings::MONITORING_SETTINGS).in_tab("Nodes and logs"),
        mirror_section(config).in_tab("Computers"),
        FormSection::new(
            "Offline reset",
            "A domain-joined computer that cannot reach a domain controller accepts a new password through a challenge and response. Also allow it in the Reset password activity, or for the helpdesk of a policy.",
            offline.collect(),
        ).in_tab("Computers"),
    ]);
    sections.push(
        section("Disabled and deleted accounts", "", settings::LEAVER_SETTINGS).in_tab("Users who have left"),
    );
    sections.extend(leavers_form::sections(config).map(|section| section.in_tab("Users who have left")));
    sections
}

pub(super) fn zone_input(field: &str, general: &GeneralSettings) -> EditInput {
    let hint = "Such as Europe/Berlin. Pages, reports and emails show times in it.";
    EditInput::line(field, ZONE_LABEL, hint, &general.daily_tasks.zone().to_string())
}

fn mirror_section(config: &RealmConfig) -> FormSection {
    let mirror = config.general.mirror.as_ref();
    let container = mirror.map_or("", |mirror| mirror.container.as_str()).to_owned();
    let connection = mirror.and_then(|mirror| config.connection(mirror.connection));
    let alias = connection.map_or("", |connection| connection.alias.as_str()).to_owned();
    FormSection::new(
        "Clients",
        "Clients on users' computers, also those of One Identity Password Manager, find the nodes through objects in Active Directory: a storage container and a service connection point for each node. The leader maintains these objects. Everyone in the domain can read them. Leave the container empty to publish nothing.",
        vec![
            setting_inputs::custom_input(
                MIRROR_PREFIX,
                &settings::MIRROR_CONTAINER,
                InputControl::Line(container),
            ),
            setting_inputs::custom_input(
                MIRROR_PREFIX,
                &settings::MIRROR_CONNECTION,
                InputControl::Line(alias),
            )
            .append_hint("Enter the domain's alias. Leave empty for the first Active Directory domain."),
        ],
    )
}

fn schedule_field(kind: TaskKind) -> String {
    format!("general.schedules.{}", kind.name())
}

fn daily_tasks_section(general: &GeneralSettings) -> FormSection {
    let time = time_of_day(general.daily_tasks);
    let time_hint = "Such as 03:00, in the time zone that is set under Organisation.";
    let mut inputs = vec![EditInput::line(DAILY_TASKS_FIELD, settings::DAILY_TASKS.label, time_hint, &time)];
    inputs.extend(TaskKind::ALL.map(|kind| {
        let hint = match kind {
            TaskKind::Registration => {
                "Such as mon-fri 07:00. An email that is due on another day goes out later: in this example, Saturday's on Monday."
            }
            TaskKind::PasswordExpiry => {
                "Such as mon-fri 07:00. A reminder that is due on another day goes out earlier: in this example, Saturday's on Friday. If you choose fewer days than before, also press Run now under Daily tasks, so that users who are due before the next run get their reminder."
            }
            TaskKind::Statistics => "Such as 22:30.",
            TaskKind::Leavers => "Such as sun 04:00.",
            TaskKind::PasswordAge => "Such as mon-thu 05:00, so that no password expires just before a weekend.",
            TaskKind::Reports => "Such as mon 06:00. Choose the reports under Reports.",
        };
        let schedule = general.schedules.get(&kind).map(|schedule| schedule.to_explicit()).unwrap_or_default();
        EditInput::line(schedule_field(kind), tasks::task_label(kind), hint, &schedule)
    }));
    let note = "Each task starts every day at the default start time. You can give a task its own days (mon wed-fri), its own time, or both. A time without a zone is saved in the zone that is set under Organisation. A task that misses its time starts later that day, or after midnight if it is less than six hours late. Otherwise it waits for its next day. A task that has started runs until it is done. Enter “never” to run a task only when an administrator presses Run now under Daily tasks.";
    FormSection::new("Daily tasks", note, inputs)
}

fn read_schedules(fields: &mut FormReader, zone: ClockZone) -> BTreeMap<TaskKind, Schedule> {
    let mut schedules = BTreeMap::new();
    for kind in TaskKind::ALL {
        let field = schedule_field(kind);
        let input = fields.text(&field);
        match Schedule::parse_typed(&input, zone) {
            _ if input.is_empty() => {}
            Ok(schedule) => {
                schedules.insert(kind, schedule);
            }
            Err(error) => fields.add_problem(&field, &error.to_string()),
        }
    }
    schedules
}

fn read_mirror(fields: &mut FormReader, current: &RealmConfig) -> Option<MirrorSettings> {
    const CONTAINER_FIELD: &str = "general.mirror.container";
    const CONNECTION_FIELD: &str = "general.mirror.connection";
    let input = fields.text(CONTAINER_FIELD);
    if input.is_empty() {
        return None;
    }
    let alias = fields.text(CONNECTION_FIELD);
    let mut domains = current.windows_domains();
    let connection = if alias.is_empty() {
        domains.next()
    } else {
        passquorum_text::find_by_name(domains, |connection| &connection.alias, &alias)
    };
    let connection = connection.map(|connection| connection.id);
    if connection.is_none() {
        fields
            .add_problem(CONNECTION_FIELD, "no Active Directory domain has this alias, and clients need one");
    }
    let container = DistinguishedName::parse(&input);
    if let Err(error) = &container {
        fields.add_problem(CONTAINER_FIELD, &format!("is not a distinguished name: {error}"));
    }
    Some(MirrorSettings { connection: connection?, container: container.ok()? })
}

fn read_daily_time(fields: &mut FormReader, current: DailyTime) -> DailyTime {
    let mut time = fields.text(DAILY_TASKS_FIELD);
    let zone = fields.text(ZONE_FIELD);
    if !time.contains(ZONE_SEPARATORS) && !zone.is_empty() {
        // A newer node may have stored a zone that this one does not know.
        if zone != current.zone().to_string() && current.in_zone(&zone).is_none() {
            fields.add_problem(ZONE_FIELD, UNKNOWN_ZONE);
            return current;
        }
        time = format!("{time} {zone}");
    }
    // Pages write an offset as UTC+01:00.
    let time = time.replace(" UTC+", "+").replace(" UTC-", "-");
    time.parse().unwrap_or_else(|_| {
        fields.add_problem(DAILY_TASKS_FIELD, "this is not a time of day; use one such as 03:00");
        current
    })
}

fn read_settings(fields: &mut FormReader, current: &RealmConfig) -> GeneralSettings {
    let general = &current.general;
    let simple_settings = [
        settings::ORGANISATION_SETTINGS,
        settings::PERSONAL_DATA,
        settings::NODE_SETTINGS,
        settings::NETWORK_SETTINGS,
        settings::MONITORING_SETTINGS,
        settings::LEAVER_SETTINGS,
    ]
    .concat();
    let daily_tasks = read_daily_time(fields, general.daily_tasks);
    GeneralSettings {
        source_limit: setting_inputs::read(
            fields,
            SOURCE_LIMIT_PREFIX,
            settings::LOCKOUT_SETTINGS,
            &general.source_limit,
        ),
        attempts: setting_inputs::read(
            fields,
            ATTEMPTS_PREFIX,
            settings::ATTEMPT_SETTINGS,
            &general.attempts,
        ),
        mirror: read_mirror(fields, current),
        offline: setting_inputs::read(fields, OFFLINE_PREFIX, settings::OFFLINE_SETTINGS, &general.offline),
        history: setting_inputs::read(fields, HISTORY_PREFIX, settings::HISTORY_SETTINGS, &general.history),
        daily_tasks,
        logon: user_settings::read_logon(fields, &general.logon),
        leavers: leavers_form::read_scopes(fields, current),
        schedules: read_schedules(fields, daily_tasks.zone()),
        ..setting_inputs::read(fields, FIELD_PREFIX, &simple_settings, general)
    }
}

pub(super) fn edit_form(config: &RealmConfig) -> EditForm {
    EditForm {
        title: "General settings".to_owned(),
        menu_path: PAGE_PATH,
        action: PAGE_PATH.to_owned(),
        sections: sections(config),
        related_links: vec![(
            super::BRANDING_PATH.to_owned(),
            "Appearance: logo, colours, help link and names".to_owned(),
        )],
        buttons: Vec::new(),
    }
}

pub(super) async fn show_form(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    edit_form(&config).show(&context, config.revision, PageNotice::after_save(context.saved_revision))
}

pub(super) async fn submit_form(
    context: AdminContext,
    CsrfCheckedForm(form): CsrfCheckedForm,
) -> Result<Response, PageError> {
    let config = context.base_config(&form).await?;
    let mut fields = FormReader::new(form);
    lookup::resolve_short_names(&context.app.ports, &config, &sections(&config), &mut fields).await;
    let general = read_settings(&mut fields, &config);
    let leavers = general.leavers.clone();
    let edit = SubmittedEdit::new(&mut fields, ConfigChange::SetGeneral(general))?.allow_merge();
    let locate_problems = |problems: Vec<ConfigProblem>| {
        problems.into_iter().map(|problem| leavers_form::locate_problem(problem, &leavers)).collect()
    };
    edit_form(&config).save(&context, &fields, edit, locate_problems).await
}
