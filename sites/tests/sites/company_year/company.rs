//! The company's realm and directory, and what its administrator and its helpdesk do.

use super::employee::Employee;
use super::mail_server::{self, MailServer};
use crate::browser::{Browser, Page};
use crate::daily_tasks::leader;
use crate::factors::between;
use crate::fakes::{self, World};
use crate::helpdesk_tasks::{act, find, named};
use crate::method_list::contacts;
use crate::notify::enable_email;
use crate::services;
use crate::setup::{admitted, fill};
use crate::sign_in::second_factor::group;
use crate::staff::sign_in;
use axum::{Extension, Router};
use passquorum_domain::config::{ConfigChange, RealmConfig};
use passquorum_domain::directory::{DistinguishedName, ObjectGuid};
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::ManagementPolicy;
use passquorum_domain::policy::enforcement::ReminderRule;
use passquorum_domain::policy::methods::ListedMethod;
use passquorum_domain::policy::safeguards::Location;
use passquorum_domain::policy::workflow::{Factor, ProofRequirement};
use passquorum_domain::ports::{Clock as _, Leadership};
use passquorum_domain::projections::points::desired_points;
use passquorum_domain::types::ids::{PolicyId, WorkflowId};
use passquorum_domain::types::time::{Span, Timestamp};
use passquorum_sites::{DailyTasks, PeerAddress};
use passquorum_sites_engine::configuration::setup::SETUP_PATH;
use passquorum_sites_engine::configuration::tracking;
use std::collections::BTreeMap;
use tokio::sync::watch;
use uuid::Uuid;

const STAFF: &str = "CN=Staff,DC=example,DC=com";
const FINANCE: &str = "CN=Finance,DC=example,DC=com";
const TOKEN_HOLDERS: &str = "CN=Token Holders,DC=example,DC=com";
const DEPUTIES: &str = "CN=Deputies,DC=example,DC=com";
pub(super) const CONTACT_DOMAIN: &str = "contact.example";
const OFFICE: [u8; 4] = [10, 1, 2, 3];
const HOME: [u8; 4] = [203, 0, 113, 9];
const MAX_TASK_STEPS: usize = 100;

pub(super) struct Company {
    pub(super) world: World,
    pub(super) mail: MailServer,
    pub(super) offers_email_codes: bool,
    /// The path that clients open.
    pub(super) published_path: String,
    first_day: Timestamp,
    office: Router,
    home: Router,
    tasks: DailyTasks,
    _leadership: watch::Sender<Leadership>,
    staff_group: String,
    finance_group: String,
    /// The directory's name for each employee, by number.
    accounts: BTreeMap<usize, String>,
}

fn dn(text: &str) -> DistinguishedName {
    DistinguishedName::parse(text).unwrap()
}

pub(super) fn strip_tags(html: &str) -> String {
    let texts = html.split('<').map(|part| part.split_once('>').map_or(part, |(_, text)| text));
    texts.flat_map(str::split_whitespace).collect::<Vec<_>>().join(" ")
}

/// The status and the text of a page, without its header and footer.
pub(super) fn page_text(page: &Page) -> String {
    let main = page.html.split_once("<main").map_or(page.html.as_str(), |(_, rest)| rest);
    format!("[{}] {}", page.status, strip_tags(main.split("</main>").next().unwrap()))
}

pub(super) fn configure(world: &World, change: impl FnOnce(&mut RealmConfig)) {
    let mut config = RealmConfig::clone(world.consensus.state().config().unwrap());
    change(&mut config);
    world.consensus.configure(ConfigChange::Replace(Box::new(config)));
}

fn copy_policy(original: &ManagementPolicy, name: &str, group: &str) -> ManagementPolicy {
    let mut policy = ManagementPolicy { id: PolicyId(Uuid::new_v4()), name: name.into(), ..original.clone() };
    policy.scope[0].allowed_groups = vec![dn(group)];
    policy.workflows.iter_mut().for_each(|workflow| workflow.id = WorkflowId(Uuid::new_v4()));
    policy
}

/// Accepts the set-up's defaults, and adds networks, a helpdesk, a mail server and invitations.
async fn set_up_realm() -> World {
    let world = World::with(RealmConfig { connections: fakes::config().connections, ..RealmConfig::empty() });
    let (mut browser, _) = admitted(&world).await;
    let page = browser.get(SETUP_PATH).await;
    fill(&mut browser, &page, &[("groups", STAFF)]).await;
    let page = browser.get("/admin/setup?step=Administrators").await;
    let page =
        fill(&mut browser, &page, &[("administrators", "CN=PQ Admins,DC=example,DC=com"), ("you", "root")])
            .await;
    assert!(!world.consensus.state().config().unwrap().administrators.is_empty(), "{}", page_text(&page));
    enable_email(&world, NoticeRecipients { user: true, administrators: false });
    configure(&world, |config| {
        config.helpdesk = fakes::config().helpdesk;
        // The second factor of staff changes nothing for employees.
        config.general.factors.staff = Default::default();
        config.general.inside_networks = vec!["10.0.0.0/8".parse().unwrap()];
        config.policies[0].enforcement.registration = Some(ReminderRule::for_days([7, 21]));
        let email = config.general.email.as_mut().unwrap();
        email.max_per_minute = Some(mail_server::MAX_PER_MINUTE);
        email.max_per_day = Some(mail_server::MAX_PER_DAY);
    });
    world
}

impl Company {
    /// All accounts are older than the realm. A wave adds them to a policy's group.
    pub(super) async fn set_up(employees: &[Employee]) -> Self {
        let world = set_up_realm().await;
        // A group exists only while it has a member.
        world.directory.edit("bob", |user| user.groups = vec![dn(FINANCE)]);
        let url: http::Uri = desired_points(&world.consensus.state())[0].url.parse().unwrap();
        let [office, home] =
            [OFFICE, HOME].map(|address| world.node("n1").layer(Extension(PeerAddress(address.into()))));
        let (tasks, leadership) = leader(&world, 1);
        let mut company = Self {
            first_day: world.clock.now(),
            world,
            mail: MailServer::default(),
            offers_email_codes: false,
            published_path: url.path().to_owned(),
            office,
            home,
            tasks,
            _leadership: leadership,
            staff_group: STAFF.to_owned(),
            finance_group: FINANCE.to_owned(),
            accounts: BTreeMap::new(),
        };
        for employee in employees {
            company.create_account(employee, company.first_day.minus(Span::days(400)));
        }
        company
    }

    pub(super) fn browser(&self, location: Location) -> Browser {
        Browser::new(if location == Location::Inside { self.office.clone() } else { self.home.clone() })
    }

    /// Moves the clock to the day, and does the leader's work.
    pub(super) async fn start_day(&self, day: u64) {
        let world = &self.world;
        world.clock.forward(self.first_day.plus(Span::hours(24 * day)).since(world.clock.now()));
        tracking::refresh(&world.ports()).await;
        let due_tasks = || world.consensus.state().due_tasks(world.clock.now());
        let mut steps = 0;
        while !due_tasks().is_empty() {
            assert!(steps < MAX_TASK_STEPS, "day {day}: these tasks do not end: {:?}", due_tasks());
            self.tasks.tick().await;
            steps += 1;
        }
    }

    pub(super) fn create_account(&mut self, employee: &Employee, created: Timestamp) {
        let mut user = self.world.directory.user("olga");
        user.record.user.guid = ObjectGuid((1_000 + employee.number as u128).to_be_bytes());
        user.record.account.clone_from(&employee.account);
        user.password.clone_from(&employee.password);
        user.created = Some(created);
        self.world.directory.add(user);
        self.update_account(employee);
    }

    pub(super) fn update_account(&mut self, employee: &Employee) {
        let name = &employee.account;
        let former_name = self.accounts.insert(employee.number, name.clone());
        let group = dn(if employee.is_in_finance { &self.finance_group } else { &self.staff_group });
        self.world.directory.edit(former_name.as_ref().unwrap_or(name), |user| {
            user.record.account.clone_from(name);
            user.record.display_name.clone_from(name);
            user.record.dn = dn(&format!("CN={name},OU=Users,DC=example,DC=com"));
            user.record.upn = Some(format!("{name}@example.com"));
            user.record.email = employee.has_mailbox.then(|| format!("{name}@corp.example"));
            let groups = [
                Some(group),
                employee.has_token.then(|| dn(TOKEN_HOLDERS)),
                employee.is_deputy.then(|| dn(DEPUTIES)),
            ];
            user.groups = groups.into_iter().flatten().filter(|_| employee.has_joined).collect();
        });
        let manager = employee
            .manager
            .map(|number| ((name.clone(), "manager".to_owned()), Employee::new(number).account));
        self.world.directory.details.lock().unwrap().extend(manager);
    }

    pub(super) fn rename_groups(&mut self) {
        for group in [&mut self.staff_group, &mut self.finance_group] {
            let renamed = group.replacen("CN=", "CN=All ", 1);
            self.world.directory.rename(group, &renamed);
            *group = renamed;
        }
    }

    pub(super) fn set_disabled(&self, employee: &Employee, is_disabled: bool) {
        self.world.directory.edit(&employee.account, |user| user.record.status.disabled = is_disabled);
    }

    /// Adds the policy that the rollout guide advises for existing MFA. The policies serve only the employees.
    pub(super) fn follow_rollout_guide(&self, has_tokens: bool) {
        let world = &self.world;
        for account in ["alice", "root"] {
            world.directory.edit(account, |user| user.groups.retain(|group| *group != dn(STAFF)));
        }
        world.directory.edit("bob", |user| {
            user.groups = [STAFF, TOKEN_HOLDERS, DEPUTIES].map(dn).into();
            user.record.status.disabled = true;
        });
        if has_tokens {
            services::play(world);
            configure(world, |config| {
                let mut holders = copy_policy(&config.policies[0], "Token holders", TOKEN_HOLDERS);
                holders.methods.as_mut().unwrap().offered.push(ListedMethod::Factor(Factor::Radius));
                config.policies.insert(0, holders);
            });
        }
    }

    pub(super) fn allow_vouching(&self) {
        configure(&self.world, |config| {
            for policy in &mut config.policies {
                policy.safeguards.vouching = true;
                policy.safeguards.deputies = vec![group("Deputies")];
            }
        });
    }

    pub(super) async fn import_contacts(&mut self, employees: &[&Employee]) {
        let rows: Vec<_> = employees
            .iter()
            .map(|employee| (employee.account.clone(), format!("{}@{CONTACT_DOMAIN}", employee.id())))
            .collect();
        assert_eq!(contacts::import(&self.world, &rows).await.changes.len(), rows.len());
        while self.world.consensus.state().unnotified_contacts().next().is_some() {
            self.tasks.tick().await;
            self.mail.send_all(&self.world);
        }
    }

    pub(super) fn wait_for_passcode(&self) {
        let delay = self.world.consensus.state().config().unwrap().policies[0].safeguards.passcode_delay;
        self.world.clock.forward(delay.unwrap_or(Span(0)));
    }

    /// Its users need a passkey or two methods in the office too.
    pub(super) fn add_finance_policy(&self) {
        configure(&self.world, |config| {
            let mut policy = copy_policy(&config.policies[0], "Finance", &self.finance_group);
            policy.methods.as_mut().unwrap().needs = ProofRequirement::PASSKEY_OR_TWO;
            config.policies.push(policy);
        });
    }

    /// Only in the finance policy.
    pub(super) fn offer_email_codes(&mut self) {
        configure(&self.world, |config| {
            config.policies[1].methods.as_mut().unwrap().offered.push(ListedMethod::EmailCode)
        });
        self.offers_email_codes = true;
    }

    pub(super) async fn signed_in(&self, site: &str, account: &str) -> Browser {
        let mut browser = self.browser(Location::Inside);
        let page = sign_in(&mut browser, site, account, &self.world.directory.user(account).password).await;
        assert!(page.status.is_redirection(), "{account} cannot sign in: {}", page_text(&page));
        browser
    }

    pub(super) async fn confirm_leavers(&self) {
        let mut browser = self.signed_in("admin", "root").await;
        let id = browser.get("/admin/tasks").await.hidden("list").unwrap();
        let page = browser.submit("/admin/tasks/leavers", &[("list", id.as_str())]).await;
        assert!(page.status.is_redirection(), "{}", page_text(&page));
    }

    pub(super) async fn must_register_rows(&self) -> Vec<String> {
        let page =
            self.signed_in("admin", "root").await.get("/admin/reports/show?report=must-register").await;
        assert!(page.status.is_success(), "{}", page_text(&page));
        page.html
            .split("<tr>")
            .filter_map(|rest| rest.split_once("</tr>"))
            .map(|(row, _)| strip_tags(row))
            .collect()
    }

    /// An operator vouches for the caller, and the administrator approves. An error is the text of the pages that stopped them.
    pub(super) async fn assign_passcode(&self, account: &str) -> Result<String, String> {
        let form = |page: &Page| named(&self.world, account, &page.hidden("once").unwrap_or_default());
        // The caller waits in line, so the verification of an earlier call has ended.
        self.world.clock.forward(Span::minutes(16));
        let mut operator = self.signed_in("helpdesk", "hilda").await;
        operator.get("/helpdesk/").await;
        let page = find(&mut operator, account).await;
        let request = [("reason", "Showed a badge in a video call"), ("task-AssignPasscode", "on")];
        let requested = act(&mut operator, "/helpdesk/verify", &form(&page), &request).await;
        let mut approver = self.signed_in("admin", "root").await;
        let approvals = approver.get("/admin/approvals").await;
        let id = approvals
            .hidden("id")
            .ok_or_else(|| format!("{} > {}", page_text(&requested), page_text(&approvals)))?;
        let decided =
            approver.submit("/admin/approvals", &[("id", id.as_str()), ("decision", "approve")]).await;
        let page = find(&mut operator, account).await;
        let page =
            act(&mut operator, "/helpdesk/passcode", &form(&page), &[("length", "10"), ("hours", "1")]).await;
        if !page.html.contains("class=\"passcode\">") {
            return Err(format!("{} > {}", page_text(&decided), page_text(&page)));
        }
        self.wait_for_passcode();
        Ok(between(&page, "class=\"passcode\">", "<").to_owned())
    }
}
