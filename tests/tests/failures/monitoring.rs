//! Dates that the realm watches.

use crate::harness::{Rig, Row, World};
use serde_json::Value;

const TOKEN_NAME: &str = "short-lived";

pub(crate) const ROWS: &[Row] = &[Row {
    name: "an API token expires soon",
    rig: Rig::Demo,
    quick: true,
    code: "expiring",
    remedy: "passquorum token revoke",
    ask: &[2, 4],
    resets_work: true,
    cause: |world| Box::pin(create_token(world)),
    fix: |world| Box::pin(revoke_token(world)),
}];

async fn create_token(world: &World) {
    world
        .run(1, &["token", "create", "--api", "--name", TOKEN_NAME, "--scope", "read", "--life", "2d"], "")
        .await;
}

async fn revoke_token(world: &World) {
    let list: Value = serde_json::from_str(&world.run(1, &["token", "list", "--json"], "").await).unwrap();
    let token =
        list["api_tokens"].as_array().unwrap().iter().find(|token| token["name"] == TOKEN_NAME).unwrap();
    world.run(1, &["token", "revoke", token["id"].as_str().unwrap()], "").await;
}
