//! The tour's realm: the demo's accounts and a few hundred sample users, under the preset `standard` with a full helpdesk.

use super::super::realm;
use super::sample_history::{SAMPLE_USER_PREFIX, SampleClock, SampleHistory};
use super::wiki::SampleWiki;
use crate::cli::commands::fleet::NodeFleet;
use crate::cli::commands::{CliError, init};
use crate::host::env::{NodeEnv, SystemEntropy};
use crate::keys::keyring::Keyring;
use passquorum_ad_sync::demo::{self, DemoDirectory, DemoSeed, SeedUser};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::config::connected_systems::ConnectedSystem;
use passquorum_domain::email::{EmailSettings, SmtpSecurity, SmtpServer};
use passquorum_domain::policy::helpdesk::HelpdeskTask;
use passquorum_domain::policy::preset::PolicyPreset;
use passquorum_domain::ports::{Clock as _, Directory as _, UserFilter, random_uuid};
use passquorum_domain::types::language::Language;
use passquorum_domain::types::time::Timestamp;
use passquorum_sites::Locales;
use std::sync::Arc;

const SAMPLE_USERS: usize = 300;
const DEPARTMENTS: [&str; 5] = ["Sales", "Finance", "Warehouse", "Engineering", "Support"];

pub(super) async fn create(
    fleet: &NodeFleet,
    port: u16,
    smtp_port: u16,
    wiki_port: u16,
) -> Result<(), CliError> {
    let clock = Arc::new(SampleClock::a_month_ago());
    demo::seed(&fleet.directory, &build_seed(clock.now()))?;
    let config = build_config(port, smtp_port)?;
    let mut users = Vec::new();
    for connection in &config.connections {
        let mut pages =
            DemoDirectory::open(&fleet.directory, connection.id).list_users(&UserFilter::default()).await?;
        while let Some(page) = pages.next_page().await? {
            users.extend(page);
        }
    }
    let env = NodeEnv { clock: Arc::<SampleClock>::clone(&clock), ..NodeEnv::system()? };
    let initial_config = config.clone();
    let fill = async |cluster: &_, keyring: &Keyring| {
        let history = SampleHistory::new(cluster, keyring, &clock);
        // Only the new realm has a key for the wiki's token.
        history.configure(with_system(config, SampleWiki::connected_system(wiki_port, keyring)?)).await?;
        history.generate(&users).await
    };
    init::create_realm_with(&env, &fleet.first().config, initial_config, None, fill).await.map(drop)
}

fn with_system(mut config: RealmConfig, system: ConnectedSystem) -> RealmConfig {
    for policy in &mut config.policies {
        policy.connected_systems.push(system.name.clone());
    }
    config.general.passwords.connected_systems.push(system);
    config
}

fn build_seed(passwords_set: Timestamp) -> DemoSeed {
    let mut seed = DemoSeed::demo();
    for (number, department) in (1..=SAMPLE_USERS).zip(DEPARTMENTS.iter().cycle()) {
        let account = format!("{SAMPLE_USER_PREFIX}{number:03}");
        let name = format!("Sample User {number:03}");
        let user = SeedUser::new(&account, &name, &random_uuid(&SystemEntropy).to_string(), &["SSPR-Users"]);
        seed.users.push(user.with_contact_details(department, &format!("+44 20 7946 0{}", 500 + number)));
    }
    for person in &mut seed.users {
        person.password_set = Some(passwords_set);
    }
    seed
}

fn build_config(port: u16, smtp_port: u16) -> Result<RealmConfig, CliError> {
    let (mut config, _) = realm::build_config()?;
    for policy in &mut config.policies {
        PolicyPreset::Standard.set_up(policy, true);
        policy.helpdesk.tasks.extend([HelpdeskTask::ForceChange, HelpdeskTask::EnableAccount]);
    }
    config.general.factors.sites = vec![format!("https://localhost:{port}").parse()?];
    config.general.factors.require_second_factor();
    let server = |host: &str| SmtpServer {
        host: host.to_owned(),
        port: smtp_port,
        security: SmtpSecurity::None,
        authorities: String::new(),
        login: None,
    };
    config.general.email = Some(Box::new(EmailSettings {
        servers: vec![server("127.0.0.1"), server("localhost")],
        sender: "passwords@demo.example".parse()?,
        sender_name: config.general.organisation.clone(),
        administrators: vec!["ada@demo.example".parse()?],
        language: Language::english(),
        texts: Vec::new(),
        max_per_minute: None,
        max_per_day: None,
    }));
    config.general.languages.offered = Locales::built_in().known_languages();
    Ok(config)
}
