//! What holds without any setting, and what an upgraded realm keeps.

mod alerts;
mod locations;
mod locks;
mod new_passwords;
mod upgrade;
mod written;

use crate::browser::{Browser, Page};
use crate::fakes::World;
use axum::Router;
use axum::body::Body;
use http::Request;
use passquorum_domain::config::RealmConfig;
use passquorum_sites::LocalOperator;
use serde_json::Value;

pub(super) fn config(world: &World) -> RealmConfig {
    RealmConfig::clone(world.consensus.state().config().unwrap())
}

/// A request of the operator on the node's host.
pub(super) async fn call(world: &World, method: &str, path: &str, body: Value) -> Page {
    call_at(world.sites("n1", 512).api_router(), world, method, path, body).await
}

async fn call_at(api: Router, world: &World, method: &str, path: &str, body: Value) -> Page {
    let request = Request::builder().method(method).uri(format!("/api/v1/{path}")).extension(LocalOperator);
    let request = request.header("if-match", format!("\"{}\"", config(world).revision));
    Browser::new(api).send(request.body(Body::from(body.to_string())).unwrap()).await
}

#[track_caller]
fn json_of(page: &Page) -> Value {
    assert_eq!(page.status, 200, "{}", page.html);
    serde_json::from_str(&page.html).unwrap()
}
