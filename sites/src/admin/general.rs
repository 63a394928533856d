//! The general settings.

pub mod leavers_form;
pub(super) mod looks;
pub(super) mod persons;

use super::context::AdminContext;
use super::form::edit::{Edit, Editor, Notice};
use super::form::fields::Fields;
use super::form::inputs::{Control, Input, Lookup, Section};
use super::form::{described, lookup};
use super::tasks;
use crate::extract::Checked;
use crate::page_error::PageError;
use axum::response::Response;
use passquorum_domain::config::daily_time::{DailyTime, NotADailyTime};
use passquorum_domain::config::schedule::{Schedule, TaskKind};
use passquorum_domain::config::{ConfigChange, GeneralSettings, MirrorSettings, Problem, RealmConfig};
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::ObjectKind;
use passquorum_sites_engine::configuration::settings::general as settings;
use std::collections::BTreeMap;

pub(super) const PART: &str = "/admin/general";

const AT: &str = "general";
const SOURCE_LIMIT: &str = "general.source_limit";
const ATTEMPTS: &str = "general.attempts";
const MIRROR: &str = "general.mirror";
const OFFLINE: &str = "general.offline";
const HISTORY: &str = "general.history";

fn sections(config: &RealmConfig) -> Vec<Section> {
    let general = &config.general;
    let section = |title: &str, note: &str, settings| {
        Section::new(title, note, described::inputs(AT, settings, general))
    };
    let mut sections = vec![section("Organisation", "", settings::ORGANISATION).in_tab("Organisation")];
    let [names, identity, search] = persons::sections(general);
    sections.extend([
        names.in_tab("Organisation"),
        Section::new("History", "", described::inputs(HISTORY, settings::HISTORY, &general.history))
            .in_tab("Organisation"),
        identity.in_tab("Identification"),
        search.folded().in_tab("Identification"),
    ]);
    let groups = Lookup::Objects(ObjectKind::Group, general.mirror.as_ref().map(|mirror| mirror.connection));
    let offline = described::inputs(OFFLINE, settings::OFFLINE, &general.offline).into_iter();
    let offline =
        offline.map(|input| if input.name.ends_with("computers") { input.looking_up(groups) } else { input });
    sections.extend([
        Section::new(
            "Limit for each network address",
            "Behind a proxy or NAT, many users share one address.",
            described::inputs(SOURCE_LIMIT, settings::LOCKOUT, &general.source_limit),
        ).in_tab("Limits"),
        Section::new("Attempt counting", "", described::inputs(ATTEMPTS, settings::ATTEMPTS, &general.attempts)).in_tab("Limits"),
        daily_tasks(general).in_tab("Daily tasks"),
        section("Nodes", "", settings::NODES).in_tab("Nodes and logs"),
        section("Monitoring and logs", "Changes apply to every node at once.", settings::MONITORING).in_tab("Nodes and logs"),
        mirror(config).in_tab("Computers"),
        Section::new(
            "Offline reset",
            "A computer of an Active Directory domain that is away from the network accepts a new password through a challenge and response. Also allow it in the Reset password activity, or for the helpdesk of a policy.",
            offline.collect(),
        ).in_tab("Computers"),
    ]);
    sections.extend(leavers_form::sections(config).map(|section| section.in_tab("Users who have left")));
    sections
}

fn mirror(config: &RealmConfig) -> Section {
    let mirror = config.general.mirror.as_ref();
    let container = mirror.map_or("", |mirror| mirror.container.as_str()).to_owned();
    let connection = mirror.and_then(|mirror| config.connection(mirror.connection));
    let alias = connection.map_or("", |connection| connection.alias.as_str()).to_owned();
    Section::new(
        "Legacy clients",
        "Legacy clients find the nodes through objects in Active Directory: a storage container and a service connection point for each node. The leader maintains these objects. Everyone in the domain can read them. Leave the container empty to publish nothing.",
        vec![
            described::own(MIRROR, &settings::MIRROR_CONTAINER, Control::Line(container)),
            described::own(MIRROR, &settings::MIRROR_CONNECTION, Control::Line(alias))
                .saying("Its alias. Leave empty for the first Active Directory domain."),
        ],
    )
}

fn schedule_field(kind: TaskKind) -> String {
    format!("general.schedules.{}", kind.name())
}

fn daily_tasks(general: &GeneralSettings) -> Section {
    let time = Control::Line(general.daily_tasks.to_string());
    let mut inputs = vec![described::own(AT, &settings::DAILY_TASKS, time)];
    inputs.extend(TaskKind::ALL.map(|kind| {
        let hint = match kind {
            TaskKind::Registration => {
                "Such as mon-fri 07:00. Emails that are due on another day go out on the next of these days."
            }
            TaskKind::PasswordExpiry => {
                "Such as mon-fri 07:00. Reminders that are due on another day go out on the last of these days before it. If you choose fewer days than before, also press Run now under Tasks, so that users who are due before the next run get their reminder."
            }
            TaskKind::Statistics => "Such as 22:30.",
            TaskKind::Leavers => "Such as sun 04:00.",
            TaskKind::PasswordAge => "Such as mon-thu 05:00, so that no password expires just before a weekend.",
            TaskKind::Reports => "Such as mon 06:00. Choose the reports under Reports.",
        };
        let schedule = general.schedules.get(&kind).map(ToString::to_string).unwrap_or_default();
        Input::line(schedule_field(kind), tasks::called(kind), hint, &schedule)
    }));
    let note = "Each task starts every day at the default start time. You can give a task its own days (mon wed-fri), its own time, or both. A task that misses its time starts later that day, or in the night after an evening time. Otherwise it waits for its next day. A task that has started runs until it is done. Enter never to run a task only when an administrator presses Run now under Tasks.";
    Section::new("Daily tasks", note, inputs)
}

fn read_schedules(fields: &mut Fields) -> BTreeMap<TaskKind, Schedule> {
    let mut schedules = BTreeMap::new();
    for kind in TaskKind::ALL {
        let field = schedule_field(kind);
        let typed = fields.text(&field);
        match typed.parse::<Schedule>() {
            _ if typed.is_empty() => {}
            Ok(schedule) => {
                schedules.insert(kind, schedule);
            }
            Err(error) => fields.refuse(&field, &error.to_string()),
        }
    }
    schedules
}

fn read_mirror(fields: &mut Fields, present: &RealmConfig) -> Option<MirrorSettings> {
    const CONTAINER: &str = "general.mirror.container";
    const CONNECTION: &str = "general.mirror.connection";
    let typed = fields.text(CONTAINER);
    if typed.is_empty() {
        return None;
    }
    let alias = fields.text(CONNECTION);
    let mut domains = present.windows_domains();
    let connection = if alias.is_empty() {
        domains.next()
    } else {
        passquorum_text::named(domains, |connection| &connection.alias, &alias)
    };
    let connection = connection.map(|connection| connection.id);
    if connection.is_none() {
        fields.refuse(CONNECTION, "no Active Directory domain has this alias, and legacy clients need one");
    }
    let container = DistinguishedName::parse(&typed);
    if let Err(error) = &container {
        fields.refuse(CONTAINER, &format!("is not a distinguished name: {error}"));
    }
    Some(MirrorSettings { connection: connection?, container: container.ok()? })
}

fn read_time(fields: &mut Fields, present: DailyTime) -> DailyTime {
    const FIELD: &str = "general.daily_tasks";
    fields.text(FIELD).parse().unwrap_or_else(|error: NotADailyTime| {
        fields.refuse(FIELD, &error.to_string());
        present
    })
}

fn read(fields: &mut Fields, present: &RealmConfig) -> GeneralSettings {
    let general = &present.general;
    let plain =
        [settings::ORGANISATION, settings::PERSONAL_DATA, settings::NODES, settings::MONITORING].concat();
    GeneralSettings {
        source_limit: described::read(fields, SOURCE_LIMIT, settings::LOCKOUT, &general.source_limit),
        attempts: described::read(fields, ATTEMPTS, settings::ATTEMPTS, &general.attempts),
        mirror: read_mirror(fields, present),
        offline: described::read(fields, OFFLINE, settings::OFFLINE, &general.offline),
        history: described::read(fields, HISTORY, settings::HISTORY, &general.history),
        daily_tasks: read_time(fields, general.daily_tasks),
        logon: persons::read_logon(fields, &general.logon),
        leavers: leavers_form::read(fields, present),
        schedules: read_schedules(fields),
        ..described::read(fields, AT, &plain, general)
    }
}

pub(super) fn editor(config: &RealmConfig) -> Editor {
    Editor {
        title: "General settings".to_owned(),
        part: PART,
        action: PART.to_owned(),
        sections: sections(config),
        related: vec![(super::LOOKS.to_owned(), "Appearance: logo, colours, help link and names".to_owned())],
        buttons: Vec::new(),
    }
}

pub(super) async fn show(context: AdminContext) -> Result<Response, PageError> {
    let config = context.config().await?;
    editor(&config).show(&context, config.revision, Notice::after(context.saved))
}

pub(super) async fn save(context: AdminContext, Checked(form): Checked) -> Result<Response, PageError> {
    let config = context.seen(&form).await?;
    let mut fields = Fields::new(form);
    lookup::resolve(&context.app.ports, &config, &sections(&config), &mut fields).await;
    let general = read(&mut fields, &config);
    let leavers = general.leavers.clone();
    let edit = Edit::new(&mut fields, ConfigChange::SetGeneral(general))?.merging();
    let located = |problems: Vec<Problem>| {
        problems.into_iter().map(|problem| leavers_form::located(problem, &leavers)).collect()
    };
    editor(&config).save(&context, &fields, edit, located).await
}
