//! What three nodes ask of a Samba domain with 20,000 users, ten policies and 22 groups. It asserts the numbers of requests and
//! entries, and prints times beside those of `ldapsearch`.

mod markers;
mod rights;

use crate::World;
use crate::directory_rights::RESET_RIGHT;
use crate::journey::ANSWERS;
use crate::visitor::Visitor;
use passquorum_tests::rig::ldap_meter::LdapMeter;
use passquorum_tests::rig::samba::{BASE, DOMAIN, SERVICE_ACCOUNT, SERVICE_PASSWORD, seeded_password};
use passquorum_tests::wait;
use serde_json::{Value, json};
use std::fmt::Write as _;
use std::time::{Duration, Instant};

const ALIAS: &str = "CORP";
const USERS: usize = 20_000;
/// A listing's users and groups, and the work in the background meanwhile.
const ENTRIES_PER_LISTING: usize = USERS + 1_500;
const MAX_RESET_REQUESTS: usize = 25;
const LIMIT: Duration = Duration::from_secs(300);
const IDLE_TIME: Duration = Duration::from_secs(60);

fn group(name: &str) -> String {
    format!("CN={name},OU=Svc,{BASE}")
}

/// `Allow0` has alice, bob and, through `Nested`, 6,000 users.
fn groups_ldif() -> String {
    let crowd = |numbers: std::ops::Range<usize>| {
        Vec::from_iter(numbers.map(|n| format!("CN=crowd{n},OU=Crowd,{BASE}")))
    };
    let person = |name: &str| format!("CN={name},OU=People,{BASE}");
    let mut groups = vec![
        ("Nested".to_owned(), crowd(1..6_001)),
        ("Alices".to_owned(), vec![person("alice")]),
        ("Allow0".to_owned(), vec![group("Nested"), person("alice"), person("bob")]),
    ];
    groups.extend((1..10).map(|n| (format!("Allow{n}"), crowd(6_000 + 100 * n..6_100 + 100 * n))));
    groups.extend((0..10).map(|n| (format!("Deny{n}"), crowd(8_000 + n..8_001 + n))));
    let mut ldif = String::new();
    for (name, members) in groups {
        writeln!(ldif, "dn: {}\nchangetype: add\nobjectClass: group\nsAMAccountName: {name}", group(&name))
            .unwrap();
        members.iter().for_each(|member| writeln!(ldif, "member: {member}").unwrap());
        ldif.push('\n');
    }
    ldif
}

/// Copies of the last policy. Alice's comes last.
fn set_policies(config: &mut Value, count: usize) {
    let model = config["policies"].as_array().unwrap().last().unwrap().clone();
    let policies = (0..count).rev().map(|n| {
        let mut policy = model.clone();
        if n > 0 {
            (policy["id"], policy["name"]) = (json!(uuid::Uuid::new_v4()), json!(format!("Unit {n}")));
            for workflow in policy["workflows"].as_array_mut().unwrap() {
                workflow["id"] = json!(uuid::Uuid::new_v4());
            }
        }
        let scope = &mut policy["scope"][0];
        scope["allowed_ous"] = json!([]);
        scope["allowed_groups"] = json!([group(&format!("Allow{n}"))]);
        scope["denied_groups"] = json!([group(&format!("Deny{n}"))]);
        policy
    });
    config["policies"] = policies.collect();
}

struct Company {
    world: World,
    meter: LdapMeter,
}

impl Company {
    async fn run(&self, node: u64, arguments: &[&str]) -> String {
        self.world.realm.passquorum_within(LIMIT, node, arguments).await.unwrap()
    }

    /// A report that waits for the first census asks its caller to try again.
    async fn report(&self, node: u64, name: &str) -> String {
        let show = || async {
            match self.world.realm.passquorum_within(LIMIT, node, &["report", "show", name]).await {
                Err(error) if error.to_string().contains("PQ-BUSY") => None,
                shown => Some(shown.unwrap()),
            }
        };
        wait::until("the report is ready", LIMIT, show).await.unwrap()
    }

    /// Returns the LDAP requests during each step of the reset.
    async fn reset(&self, name: &str) -> Vec<usize> {
        let (base, mut visitor) = (self.world.base(1), Visitor::new());
        let password = format!("Tide lamp {}", uuid::Uuid::new_v4());
        let mut readings = vec![self.meter.read()[0]];
        visitor.identify(&base, "forgot-password", name).await;
        readings.push(self.meter.read()[0]);
        assert!(visitor.answer(&base, ANSWERS).await.is_success(), "{}", visitor.page());
        readings.push(self.meter.read()[0]);
        visitor.step(&base, &[("new", &password), ("confirm", &password)]).await;
        readings.push(self.meter.read()[0]);
        assert!(self.world.domain.bind_works(name, &password).await.unwrap());
        readings.windows(2).map(|pair| pair[1] - pair[0]).collect()
    }

    /// The least of several tries for each step, which leaves out the work in the background.
    async fn count_reset_requests(&self, name: &str) -> usize {
        let mut least = self.reset(name).await;
        for _ in 0..14 {
            least =
                least.into_iter().zip(self.reset(name).await).map(|(least, next)| least.min(next)).collect();
        }
        eprintln!("requests in the steps of a reset: {least:?}");
        least.into_iter().sum()
    }

    async fn wait_for_quiet(&self) {
        let is_quiet = || async {
            let before = self.world.domain.processor_time();
            wait::last(Duration::from_secs(2)).await;
            (self.world.domain.processor_time() < before + Duration::from_millis(400)).then_some(())
        };
        wait::until("the controller is quiet", LIMIT, is_quiet).await.unwrap();
    }

    /// Prints what a job costs, and checks that it takes at most this many listings.
    async fn measure<T>(&self, name: &str, listings: usize, job: impl Future<Output = T>) -> T {
        self.wait_for_quiet().await;
        let (started_at, processor, before) =
            (Instant::now(), self.world.domain.processor_time(), self.meter.read());
        let result = job.await;
        let [requests, entries] = [0, 1].map(|index| self.meter.read()[index] - before[index]);
        let processor = self.world.domain.processor_time().saturating_sub(processor);
        eprintln!(
            "{name}: {:.1?}, Samba's processor time {processor:.1?}, {requests} requests, {entries} entries",
            started_at.elapsed()
        );
        assert!(entries <= listings * ENTRIES_PER_LISTING + 500, "{name}: {entries} entries");
        result
    }

    /// Prints how long the first verdict takes after a start of all nodes, and a missing right after it was taken away.
    async fn time_verdicts(&mut self) {
        let cluster = &mut self.world.realm.cluster;
        for node in 1..=3 {
            cluster.kill9(node).await.unwrap();
        }
        for node in 1..=3 {
            cluster.launch(node).unwrap();
        }
        self.await_verdict("after a start", "Users can reset").await;
        let denial = format!("({};AU)", RESET_RIGHT.replacen("OA", "OD", 1));
        self.world.domain.add_access_entry(&format!("OU=People,{BASE}"), &denial).await.unwrap();
        self.await_verdict("without a right", "may not reset passwords of users in OU=People").await;
    }

    async fn await_verdict(&self, name: &str, words: &str) {
        let started_at = Instant::now();
        let shows = || async {
            wait::last(Duration::from_secs(1)).await;
            let status = self.world.realm.passquorum_within(LIMIT, 1, &["status"]).await.ok()?;
            status.lines().take(2).any(|line| line.contains(words)).then_some(())
        };
        wait::until(words, LIMIT * 2, shows).await.unwrap();
        eprintln!("the verdict {name}: {:.0?}", started_at.elapsed());
    }

    async fn run_tasks(&self, node: u64, tasks: &[&str]) {
        for task in tasks {
            self.run(node, &["realm", "task", "run", task]).await;
        }
        let are_done = || async {
            let shown: Value =
                serde_json::from_str(&self.run(node, &["realm", "task", "show", "--json"]).await).unwrap();
            let mut chosen = shown["tasks"]
                .as_array()
                .unwrap()
                .iter()
                .filter(|task| tasks.iter().any(|name| task["task"] == *name));
            chosen.all(|task| task["asked"] != true && !task["run"]["ended_at"].is_null()).then_some(())
        };
        wait::until("the tasks end", LIMIT, are_done).await.unwrap();
    }

    /// The warnings and notes. A dry run with differences never ends with 0.
    async fn plan(&self, edit: impl FnOnce(&mut Value)) -> String {
        let file = self.world.dir.path().join("plan.json");
        let path = file.display().to_string();
        self.run(2, &["config", "export", &path]).await;
        let mut config: Value = serde_json::from_slice(&std::fs::read(&file).unwrap()).unwrap();
        edit(&mut config);
        std::fs::write(&file, config.to_string()).unwrap();
        let arguments = ["config", "import", &path, "--dry-run", "--fail-on-warning"];
        self.world.realm.passquorum_within(LIMIT, 2, &arguments).await.unwrap_err().to_string()
    }
}

/// Connects the realm to the whole domain, through the meter.
async fn connect(world: World) -> Company {
    let meter = LdapMeter::start(&world.domain).await.unwrap();
    let (authority, account) =
        (world.domain.ca_file().display().to_string(), format!("{SERVICE_ACCOUNT}@{DOMAIN}"));
    let connection = [
        "connection",
        "set",
        "--domain",
        ALIAS,
        "--server",
        &meter.url,
        "--base",
        BASE,
        "--authorities",
        &authority,
        "--account",
        &account,
    ];
    world.realm.passquorum_with_input(1, &connection, SERVICE_PASSWORD).await.unwrap();
    Company { world, meter }
}

async fn set_up() -> Company {
    let world = World::start_with_own_domain().await;
    world.domain.crowd(USERS).await.unwrap();
    world.domain.modify(&groups_ldif()).await.unwrap();
    let company = connect(world).await;
    // A plan waits for the first listing, and `reconfigure` has a deadline for small domains.
    company.run(1, &["policy", "users"]).await;
    company.world.reconfigure(1, |config| set_policies(config, 1)).await;
    company
}

#[tokio::test]
async fn no_job_costs_more_than_in_a_small_domain() {
    let small = crate::budgets::measure(200).await.to_budgets();
    let [large, small] = [crate::budgets::measure(USERS).await.costs, small].map(|mut costs| {
        costs.retain(|(job, _)| !crate::budgets::is_listing(job));
        costs
    });
    crate::budgets::assert_within(&large, &small);
}

#[tokio::test]
async fn no_job_costs_more_than_two_listings() {
    let mut company = set_up().await;
    for name in ["alice", "bob"] {
        Visitor::new().register(&company.world.base(1), name, &seeded_password(name), ANSWERS).await;
    }
    company.wait_for_quiet().await;
    let with_one = company.count_reset_requests("alice").await;
    company.world.reconfigure(1, |config| set_policies(config, 10)).await;
    company.wait_for_quiet().await;
    let with_ten = company.count_reset_requests("alice").await;

    let search = async {
        let output = tokio::process::Command::new("ldapsearch")
            .args([
                "-x",
                "-H",
                &company.meter.url,
                "-D",
                &format!("{SERVICE_ACCOUNT}@{DOMAIN}"),
                "-w",
                SERVICE_PASSWORD,
                "-b",
                BASE,
            ])
            .args([
                "-E",
                "pr=1000/noprompt",
                "(&(objectCategory=person)(objectClass=user))",
                "sAMAccountName",
                "memberOf",
            ])
            .env("LDAPTLS_CACERT", company.world.domain.ca_file())
            .output()
            .await;
        assert!(output.unwrap().status.success());
    };
    // A node may take its first listing for rehearsals during any job, so each has room for one more.
    company.measure("ldapsearch", 2, search).await;
    let count = company.measure("policy users", 2, company.run(2, &["policy", "users", "--json"])).await;
    let count: Value = serde_json::from_str(&count).unwrap();
    assert_eq!([&count["policies"][9]["users"], &count["policies"][9]["can_reset"]], [6_002, 2], "{count}");
    let deny = |config: &mut Value| {
        config["policies"][9]["scope"][0]["denied_groups"]
            .as_array_mut()
            .unwrap()
            .push(json!(group("Alices")));
    };
    // No policy serves the one member of this group. The plan must list the draft of the connection to see that.
    let protect = |config: &mut Value| {
        let mut connections = config["connections"].as_array_mut().unwrap().iter_mut();
        let ldaps =
            &mut connections.find(|connection| connection["alias"] == ALIAS).unwrap()["endpoint"]["Ldaps"];
        ldaps["protected_groups"] = json!([group("Deny0")]);
    };
    let denial = company.measure("a plan", 2, company.plan(deny)).await;
    let both = |config: &mut Value| {
        deny(config);
        protect(config);
    };
    let with_draft = company.measure("a plan with a changed connection", 3, company.plan(both)).await;
    for plan in [denial, with_draft] {
        assert!(
            plan.contains("1 fewer user can reset") && plan.contains("alice") && !plan.contains("unknown"),
            "{plan}"
        );
    }
    let harmless = company.plan(protect).await;
    assert!(!harmless.contains("warning:") && harmless.contains("note:"), "{harmless}");
    let staff = company.measure("the staff report", 2, company.report(2, "staff")).await;
    assert!(staff.contains("hugo"), "{staff}");
    let leader = company.world.leader(1).await;
    company.measure("statistics", 3, company.run_tasks(leader, &["statistics"])).await;

    let together = async {
        let resets = async {
            for _ in 0..9 {
                company.reset("bob").await;
            }
        };
        let report = company.report(leader, "user-methods");
        tokio::join!(
            resets,
            report,
            company.run(leader, &["policy", "users"]),
            company.run_tasks(leader, &["statistics"])
        )
    };
    company.measure("nine resets beside a report, a count and statistics", 4, together).await;
    company.measure("three idle nodes", 1, wait::last(IDLE_TIME)).await;
    company.time_verdicts().await;
    assert!(
        with_one <= MAX_RESET_REQUESTS && with_ten == with_one,
        "a reset takes {with_one} and {with_ten} requests"
    );
    company.world.stop().await;
}
