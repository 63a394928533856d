//! An operator clears an objection through the API.

use super::*;
use crate::api::objections::{is_open, object};
use crate::helpdesk_tasks::by_method::{add_app, take_methods};

#[tokio::test]
async fn an_unlock_ends_suspensions_only_on_request() {
    for clears in [false, true] {
        let world = World::new();
        configure(&world, all());
        take_methods(&world, 1);
        add_app(&world, "alice").await;
        object(&world, "alice").await;
        let helpdesk = HelpdeskClient::of(world).await;
        let task = json!({ "task": "unlock-profile", "fields": { "clear_objection": clears } });
        helpdesk.about("alice", "task", &Uuid::from_u128(1).to_string(), task).await.turn();
        assert_eq!(is_open(helpdesk.world(), "alice"), !clears);
    }
}
