//! An upgraded realm learns the ids of its groups and OUs by itself.

use super::Site;
use crate::LIMIT;
use passquorum_tests::rig::ldap::{self, LdapServer};
use passquorum_tests::wait;

fn ou() -> String {
    format!("ou=Kiosks,{}", ldap::BASE)
}

async fn create_ou(server: &LdapServer) {
    let ldif = format!("dn: {}\nchangetype: add\nobjectClass: organizationalUnit\nou: Kiosks\n", ou());
    server.modify(&ldif).await.unwrap();
}

pub(super) async fn name_an_ou(site: &Site, server: &LdapServer) {
    create_ou(server).await;
    let ou = ou();
    let add = ["policy", "add", "--name", "Kiosks", "--alias", "LDAP", "--ou", &ou, "--preset", "standard"];
    site.run_cli(&site.old, 1, &add).await.unwrap();
}

/// A replacement can be adopted only once the realm knows the id of an earlier OU.
pub(super) async fn check_adoption(site: &Site, server: &LdapServer) {
    let ou = ou();
    wait::until("a replaced OU is adopted", LIMIT, || async {
        server.modify(&format!("dn: {ou}\nchangetype: delete\n")).await.unwrap();
        create_ou(server).await;
        site.run_cli(&site.new, 1, &["directory", "adopt", "--alias", "LDAP", &ou]).await.ok()
    })
    .await
    .unwrap();
}
