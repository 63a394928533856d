//! The realm of a scenario: two directories, the outside services, and what its two users have registered.

use super::configuration::{self, ADMINISTRATORS, POLICY_OPERATORS, build_registration};
use super::scenario::{
    CredentialHistory, Person, ProofPlan, RegistrationPlan, Scenario, Tactic, VictimStanding,
};
use crate::browser::{Browser, Page, STEP, register};
use crate::factors::{add_app, add_codes, add_passkey, between, overview, press};
use crate::fakes::{FakeUser, SECOND, World};
use crate::guards::set_steps;
use crate::identity::{configure, connect};
use crate::method_list::from_home::store_private_address;
use crate::notify::enable_email;
use crate::openid::issuer;
use crate::services::{play, played};
use crate::sign_in::second_factor::group;
use passquorum_async_methods::async_methods;
use passquorum_domain::directory::{DistinguishedName, LoginName, ObjectGuid};
use passquorum_domain::email::NoticeRecipients;
use passquorum_domain::policy::workflow::{RegistrableMethod, WorkflowKind};
use passquorum_domain::ports::{
    Clock as _, DatagramSocket, ExternalServices, HttpRequest, HttpResponse, ServiceError,
};
use passquorum_domain::state::audit::Site;
use passquorum_domain::types::address::HostPort;
use passquorum_domain::types::ids::CredentialId;
use passquorum_domain::types::time::Span;
use passquorum_factors::passkey::SoftwareAuthenticator;
use passquorum_factors::totp;
use passquorum_sites_engine::staff::sign_in::{IdentifiedUser, authorize};
use passquorum_sites_engine::users::{self, DirectoryMatches, UserMatch};
use passquorum_sites_engine::visitor::session::SignInMethod;
use std::cell::Cell;
use std::net::IpAddr;
use std::sync::Arc;

/// The victim's account name, and their name at every outside service.
pub(super) const VICTIM: &str = "alice";
pub(super) const PRIVATE_ADDRESS: &str = "ann@home.example";
const MANAGER: &str = "bob";

pub(super) fn phone_number(person: Person) -> &'static str {
    match person {
        Person::Victim => "+491713920012",
        Person::Neighbour => "+491713920013",
        Person::Manager => "+491713920014",
    }
}

#[derive(Default)]
pub(super) struct CredentialSecrets {
    pub(super) app: Option<totp::TotpKey>,
    pub(super) codes: Vec<String>,
    pub(super) passkey: Option<SoftwareAuthenticator>,
}

pub(super) struct OutsideServices {
    pub(super) issuer: Arc<issuer::Played>,
    pub(super) providers: Arc<played::Played>,
}

#[async_methods]
impl ExternalServices for OutsideServices {
    async fn send_http(&self, request: HttpRequest) -> Result<HttpResponse, ServiceError> {
        if request.url.as_str().starts_with(issuer::URL) {
            self.issuer.send_http(request).await
        } else {
            self.providers.send_http(request).await
        }
    }

    async fn connect_udp(&self, server: &HostPort) -> Result<Box<dyn DatagramSocket>, ServiceError> {
        self.providers.connect_udp(server).await
    }
}

pub(super) struct Testbed {
    pub(super) world: World,
    pub(super) services: Arc<OutsideServices>,
    pub(super) voucher_secrets: Cell<Option<CredentialSecrets>>,
    neighbour: &'static str,
}

impl Testbed {
    /// Also returns the credentials of the person whose assets the attacker has.
    pub(super) async fn build(scenario: &Scenario) -> (Self, CredentialSecrets) {
        let world = World::new();
        enable_email(&world, NoticeRecipients::default());
        connect(&world, SECOND, "OTHER", "DC=other");
        let services = add_services(&world);
        let testbed = Self {
            world,
            services,
            voucher_secrets: Cell::default(),
            neighbour: if scenario.has_equal_names { VICTIM } else { "dora" },
        };
        testbed.fill_directories(scenario);
        let secrets = testbed.register_users(scenario).await;
        let world = &testbed.world;
        configure(world, |config| configuration::apply(scenario, config, world.clock.now()));
        if scenario.credentials == CredentialHistory::Registered {
            testbed.add_private_address().await;
        }
        testbed.promote_victim(scenario.standing).await;
        world.clock.forward(Span::hours(1));
        (testbed, secrets)
    }

    pub(super) fn login_name(&self, person: Person) -> String {
        match person {
            Person::Victim => format!("EXAMPLE\\{VICTIM}"),
            Person::Manager => format!("EXAMPLE\\{MANAGER}"),
            Person::Neighbour => format!("OTHER\\{}", self.neighbour),
        }
    }

    pub(super) fn user(&self, person: Person) -> FakeUser {
        match person {
            Person::Victim => self.world.directory.user(VICTIM),
            Person::Manager => self.world.directory.user(MANAGER),
            Person::Neighbour => self.world.second.user(self.neighbour),
        }
    }

    pub(super) async fn find(&self, person: Person) -> DirectoryMatches {
        let ports = self.world.ports();
        let name = LoginName::parse(&self.login_name(person)).unwrap();
        let found = users::find(&ports, &ports.local_config().unwrap(), &name).await.unwrap();
        let UserMatch::One(matches) = found else { unreachable!("{name} is not one user") };
        matches
    }

    pub(super) fn credential_ids(&self, person: Person) -> Vec<CredentialId> {
        let subject = users::subject(&self.world.ports(), &self.user(person).record.user).unwrap();
        self.world.consensus.state().credentials(subject).map(|credential| credential.id).collect()
    }

    /// Registers a number from the overview of methods.
    pub(super) async fn add_phone(&self, browser: &mut Browser, number: &str) -> Option<Page> {
        press(browser, "add-phone").await;
        browser.post(STEP, &[("number", number)]).await;
        let code = self.services.providers.take_code(&[number]).await?;
        Some(browser.post(STEP, &[("code", &code)]).await)
    }

    fn fill_directories(&self, scenario: &Scenario) {
        let mut neighbour = FakeUser { password: "Another-0ld-Secret".into(), ..self.user(Person::Victim) };
        let record = &mut neighbour.record;
        record.user.connection = SECOND;
        if !scenario.has_equal_ids {
            record.user.guid = ObjectGuid([40; 16]);
        }
        record.account = self.neighbour.into();
        record.upn = None;
        record.email = Some("neighbour@other.example".into());
        record.dn = DistinguishedName::parse("CN=Neighbour,DC=other").unwrap();
        self.world.second.add(neighbour);

        let directory = &self.world.directory;
        directory.edit("hilda", |user| user.groups.push(group(POLICY_OPERATORS).group));
        directory.details.lock().unwrap().insert((VICTIM.into(), "manager".into()), MANAGER.into());
        if scenario.has_attributes {
            directory.edit(VICTIM, |user| user.employee = Some(VICTIM.into()));
            for (attribute, value) in [("employeeID", VICTIM), ("mobile", phone_number(Person::Victim))] {
                directory.details.lock().unwrap().insert((VICTIM.into(), attribute.into()), value.into());
            }
        }
    }

    async fn register_users(&self, scenario: &Scenario) -> CredentialSecrets {
        let node = self.world.node("n1");
        let neighbour = (scenario.owner == Person::Neighbour).then_some(Person::Neighbour);
        let voucher = scenario.tactics.contains(&Tactic::Voucher).then_some(Person::Manager);
        for person in std::iter::once(Person::Victim).chain(neighbour).chain(voucher) {
            register(&node, &self.login_name(person), &self.user(person).password).await;
        }
        let offered = vec![
            RegistrableMethod::Passkey,
            RegistrableMethod::App,
            RegistrableMethod::Phone,
            RegistrableMethod::RecoveryCodes,
        ];
        let plan = RegistrationPlan { proof: ProofPlan::Single("password"), offered };
        set_steps(&self.world, WorkflowKind::Register, build_registration(&plan));
        if let Some(person) = voucher {
            self.voucher_secrets.set(Some(self.add_credentials(person, scenario).await));
        }
        let of_victim = match scenario.credentials {
            CredentialHistory::NeverHad => CredentialSecrets::default(),
            CredentialHistory::Registered => self.add_credentials(Person::Victim, scenario).await,
            CredentialHistory::Removed => self.add_and_remove_app().await,
        };
        match neighbour {
            Some(person) => self.add_credentials(person, scenario).await,
            None => of_victim,
        }
    }

    async fn open_overview(&self, person: Person) -> Browser {
        overview(&self.world, &self.login_name(person), &self.user(person).password).await.0
    }

    async fn add_credentials(&self, person: Person, scenario: &Scenario) -> CredentialSecrets {
        let mut browser = self.open_overview(person).await;
        // A registered number would take the place of the directory's.
        if !scenario.tactics.contains(&Tactic::TextMessages) {
            self.add_phone(&mut browser, phone_number(person)).await.unwrap();
        }
        CredentialSecrets {
            app: Some(add_app(&self.world, &mut browser, 0).await),
            codes: add_codes(&mut browser).await,
            passkey: Some(add_passkey(&mut browser, 1 + person as u8).await),
        }
    }

    /// Only where the victim's policy takes it as the second method outside.
    async fn add_private_address(&self) {
        let ports = self.world.ports();
        let config = ports.local_config().unwrap();
        let victim = self.find(Person::Victim).await;
        let policy = users::find_serving_policy(&config, &victim).await.unwrap();
        if policy.is_some_and(|(policy, _)| config.takes_private_address(policy)) {
            store_private_address(&self.world, VICTIM, PRIVATE_ADDRESS).await;
        }
    }

    async fn add_and_remove_app(&self) -> CredentialSecrets {
        let mut browser = self.open_overview(Person::Victim).await;
        let app = Some(add_app(&self.world, &mut browser, 0).await);
        let page = browser.get(STEP).await;
        press(&mut browser, &format!("remove-{}", between(&page, "name=\"remove-", "\""))).await;
        assert!(self.credential_ids(Person::Victim).is_empty());
        CredentialSecrets { app, ..CredentialSecrets::default() }
    }

    async fn promote_victim(&self, standing: VictimStanding) {
        let directory = &self.world.directory;
        let join = |name: &str| directory.edit(VICTIM, |user| user.groups.push(group(name).group));
        match standing {
            VictimStanding::Ordinary => {}
            VictimStanding::Administrator => join(ADMINISTRATORS),
            VictimStanding::RealmOperator => join("PQ Helpdesk"),
            VictimStanding::PolicyOperator => join(POLICY_OPERATORS),
            VictimStanding::Protected => directory.edit(VICTIM, |user| user.is_protected = true),
            VictimStanding::ClaimedAdministrator => {
                let identified = IdentifiedUser {
                    name: VICTIM.into(),
                    matches: self.find(Person::Victim).await,
                    method: SignInMethod::Issuer("corp".parse().unwrap()),
                    claimed_groups: Some(vec![group(ADMINISTRATORS)]),
                };
                let ports = self.world.ports();
                let config = ports.local_config().unwrap();
                let origin = IpAddr::from([192, 0, 2, 9]).into();
                assert!(authorize(&ports, &config, Site::Admin, identified, origin).await.is_ok());
            }
        }
    }
}

/// Each outside factor reads an attribute that a user may lack. RADIUS and providers have their method's name as their label.
fn add_services(world: &World) -> Arc<OutsideServices> {
    let services =
        Arc::new(OutsideServices { issuer: issuer::Played::serving(world), providers: play(world) });
    services.providers.approve_all();
    *world.services.0.lock().unwrap() = Some(services.clone());
    issuer::configure(world, |factors| {
        // Passkeys need all sites in one domain.
        factors.sites.truncate(1);
        let radius = factors.radius.as_mut().unwrap();
        radius.label = "radius".into();
        radius.user_attribute = "employeeID".parse().unwrap();
        for provider in &mut factors.providers {
            provider.label = format!("provider:{}", provider.name);
            provider.user_attribute = "employeeID".parse().unwrap();
            provider.phone_attributes = vec!["mobile".parse().unwrap()];
        }
        let issuer = &mut factors.issuers[0];
        issuer.claim = "sub".into();
        issuer.attribute = "employeeID".into();
        issuer.independent = true;
    });
    services
}
