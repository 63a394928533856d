//! Which account a name means, and which accounts' passwords are tried or set.

use super::*;
use crate::fakes::{CONNECTION, config};
use passquorum_sites_engine::configuration::save_warnings;

#[tokio::test]
async fn turning_kerberos_on_warns_of_offline_guesses() {
    let ports = World::new().ports();
    let mut next = config();
    let domain = serde_json::json!({ "connection": CONNECTION });
    next.general.factors.staff.kerberos.push(serde_json::from_value(domain).unwrap());
    for (current, is_expected) in [(&config(), true), (&next, false)] {
        let warnings = save_warnings::warnings(&ports, current, &next).await;
        assert_eq!(warnings.concat().contains("32 random characters"), is_expected);
    }
}
