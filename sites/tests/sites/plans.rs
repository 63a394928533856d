//! The plan of a change, as every interface shows it.

use passquorum_domain::config::RealmConfig;
use passquorum_sites_engine::configuration::plan::ChangePlan;
use passquorum_sites_engine::ports::Ports;

pub(crate) async fn plan(ports: &Ports, current: &RealmConfig, next: &RealmConfig) -> ChangePlan {
    Box::pin(ChangePlan::between(ports, current, next, |_, _| String::new())).await
}

pub(crate) async fn warnings(ports: &Ports, current: &RealmConfig, next: &RealmConfig) -> Vec<String> {
    plan(ports, current, next).await.warnings
}
