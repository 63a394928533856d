//! The settings of a realm with factors: the services, a task to register, and a task for each factor.

use crate::keys::SimulatedKeys;
use crate::users::{realm, services};
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::workflow::{
    Activity, EnableAccount, Factor, FactorAuthentication, PasswordAuthentication, RegisterMethods,
    RegistrableMethod, WorkflowKind,
};
use passquorum_domain::types::ids::WorkflowId;
use serde_json::json;
use uuid::Uuid;

pub(super) const SITE_URL: &str = "https://pw.sim.example";
pub(super) const REGISTER_WORKFLOW: WorkflowId = WorkflowId(Uuid::from_u128(0xfac0));

/// The tasks that ask for one factor each.
pub(super) fn tasks() -> Vec<(WorkflowId, Factor)> {
    let factors = ["app", "recovery-code", "passkey", "radius", "provider:push"].map(str::parse);
    (0xfac1..).map(|id| WorkflowId(Uuid::from_u128(id))).zip(factors.into_iter().flatten()).collect()
}

pub(in crate::users) fn add_to(config: &mut RealmConfig, keys: &SimulatedKeys) -> Option<()> {
    let unbound = keys.seal_secret(b"", services::RADIUS_SECRET).ok()?;
    let server = json!({ "address": "radius.sim.example:1812", "secret": unbound, "timeout": 2000, "accept_unsigned": true });
    let start = json!({ "url": "https://push.sim.example/", "body": "%ACCOUNT% %CODE% %REQUESTID%", "encoding": "plain" });
    let settings = json!({
        "sites": [SITE_URL],
        "radius": { "label": "Token", "user_attribute": "mail", "nas_identifier": "sim", "servers": [server] },
        "providers": [{
            "name": "push", "label": "Push", "channel": "push", "user_attribute": "mail",
            "timeout": 2000, "digits": realm::CODE_DIGITS, "life": 600_000, "start": start,
        }],
    });
    config.general.factors = serde_json::from_value(settings).ok()?;
    for server in &mut config.general.factors.radius.as_mut()?.servers {
        server.secret = keys.seal_secret(&server.context(), services::RADIUS_SECRET).ok()?;
    }
    let workflows = &mut config.policies.iter_mut().find(|policy| policy.id == realm::POLICY_ID)?.workflows;
    let offered =
        [RegistrableMethod::App, RegistrableMethod::RecoveryCodes, RegistrableMethod::Passkey].into();
    let register = vec![
        Activity::AuthenticateWithPassword(PasswordAuthentication {}),
        Activity::RegisterMethods(RegisterMethods {
            offered,
            min_count: 0,
            ..RegisterMethods::with_defaults()
        }),
    ];
    workflows.push(realm::task(REGISTER_WORKFLOW, WorkflowKind::Custom, "Register methods", register));
    for (id, factor) in tasks() {
        let name = factor.to_string();
        let proof = Activity::AuthenticateWithFactor(FactorAuthentication { factor });
        let activities = vec![proof, Activity::EnableAccount(EnableAccount::default())];
        workflows.push(realm::task(id, WorkflowKind::Custom, &name, activities));
    }
    Some(())
}
