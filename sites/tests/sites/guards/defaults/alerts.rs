//! Who is warned and alerted in a realm that has named nobody.

use super::{call, config, json_of};
use crate::fakes::{self, World};
use crate::notify::letters;
use passquorum_domain::config::RealmConfig;
use passquorum_domain::policy::preset::PolicyPreset;
use serde_json::{Value, json};

async fn patch(world: &World, patch: Value) -> Value {
    json_of(&call(world, "PATCH", "config", patch).await)["warnings"].take()
}

#[tokio::test]
async fn the_first_mail_server_and_passkeys_warn_of_nothing_and_alerts_reach_the_administrators_own_mailboxes()
 {
    let mut initial = RealmConfig::with_safe_defaults(&fakes::config());
    PolicyPreset::Standard.set_up(&mut initial.policies[0], false);
    let world = World::with(initial);
    for name in ["root", "hilda"] {
        world.directory.edit(name, |user| user.record.email = Some(format!("{name}@corp.example")));
    }
    let servers = json!({ "-": { "host": "mail.example", "port": 25 } });
    let mail = json!({ "servers": servers, "sender": "realm@corp.example", "sender_name": "Realm" });
    let staff = json!({ "second_factors": ["passkey", "app", "recovery-code"] });
    let factors = json!({ "sites": ["https://pw.corp.example"], "staff": staff });
    let warnings = patch(&world, json!({ "general": { "mail": mail, "factors": factors } })).await;
    assert!(warnings.as_array().is_none_or(Vec::is_empty) && letters(&world).is_empty(), "{warnings}");

    patch(&world, json!({ "general": { "factors": { "staff": { "max_token_days": "off" } } } })).await;
    assert_eq!(config(&world).general.factors.staff.max_token_days, None);
    let recipients: Vec<_> = letters(&world).iter().map(|email| email.to.to_string()).collect();
    assert_eq!(recipients, ["root@corp.example"]);

    let accept =
        |factors: &[&str]| json!({ "general": { "factors": { "staff": { "second_factors": factors } } } });
    patch(&world, accept(&["passkey"])).await;
    let warnings = patch(&world, accept(&["passkey", "app"])).await;
    assert!(warnings.to_string().contains("can sign in with less"), "{warnings}");
}
