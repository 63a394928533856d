//! Runs the conformance rules for renamed, moved and deleted objects on real servers.

use passquorum_ad_sync::conformance;
use passquorum_ad_sync::memory::DirectoryEvent;
use passquorum_domain::directory::DistinguishedName;
use passquorum_domain::ports::Directory;

/// `modify` applies LDIF as an administrator.
pub(crate) async fn objects_keep_their_ids(
    directory: &dyn Directory,
    group_class: &str,
    modify: impl AsyncFn(String),
) {
    let apply = async |event: DirectoryEvent| modify(to_ldif(&event, group_class)).await;
    conformance::events::verify(directory, "alice", apply).await.unwrap();
}

fn to_ldif(event: &DirectoryEvent, group_class: &str) -> String {
    match event {
        DirectoryEvent::CreateOu(dn) => add(dn, "organizationalUnit"),
        DirectoryEvent::CreateGroup { dn, members } => {
            members.iter().fold(add(dn, group_class), |ldif, member| format!("{ldif}member: {member}\n"))
        }
        DirectoryEvent::Rename { from, to } => {
            let (rdn, parent) = to.as_str().split_once(',').unwrap();
            format!("dn: {from}\nchangetype: modrdn\nnewrdn: {rdn}\ndeleteoldrdn: 1\nnewsuperior: {parent}\n")
        }
        DirectoryEvent::Delete(dn) => format!("dn: {dn}\nchangetype: delete\n"),
    }
}

fn add(dn: &DistinguishedName, class: &str) -> String {
    let (rdn, _) = dn.as_str().split_once(',').unwrap();
    format!("dn: {dn}\nchangetype: add\nobjectClass: {class}\n{}\n", rdn.replace('=', ": "))
}
