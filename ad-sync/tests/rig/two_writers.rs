//! Tests two controllers that each accept another profile of the same user while they do not replicate.

use crate::domain_controller::{BASE, DomainController};
use crate::ldaps::{SERVICE_PASSWORD, open};
use crate::people::one;
use crate::samba::settings;
use passquorum_domain::policy::profile::{DirectoryProfile, ProfileValue};
use passquorum_domain::ports::Directory;
use passquorum_domain::types::blob::Blob;
use std::net::Ipv4Addr;
use std::sync::Arc;
use std::time::Duration;
use tokio::time::{interval, timeout};

const ADDRESSES: [Ipv4Addr; 2] = [Ipv4Addr::new(127, 0, 0, 98), Ipv4Addr::new(127, 0, 0, 99)];
const LIMIT: Duration = Duration::from_secs(90);

/// Sets the options of each controller's NTDS settings.
async fn set_options(controllers: &[DomainController; 2], options: u32) {
    for (controller, name) in controllers.iter().zip(["DC1", "DC2"]) {
        let settings = format!(
            "CN=NTDS Settings,CN={name},CN=Servers,CN=Default-First-Site-Name,CN=Sites,CN=Configuration,{BASE}"
        );
        controller
            .modify(&format!("dn: {settings}\nchangetype: modify\nreplace: options\noptions: {options}\n"))
            .await;
    }
}

async fn read(directory: &dyn Directory) -> DirectoryProfile {
    directory.read_profile(&one(directory, "alice").await.user).await.unwrap()
}

async fn write(directory: &dyn Directory, value: &ProfileValue) -> DirectoryProfile {
    let held = read(directory).await;
    directory.write_profile(&one(directory, "alice").await.user, &held, Some(value)).await.unwrap();
    held
}

/// Waits until both controllers have the same profile in the same version.
async fn in_step(directories: &[Arc<dyn Directory>; 2]) -> DirectoryProfile {
    let look = async {
        let mut ticks = interval(Duration::from_millis(100));
        loop {
            ticks.tick().await;
            let [one, other] = directories;
            let held = read(one.as_ref()).await;
            if held.value.is_some() && held == read(other.as_ref()).await {
                return held;
            }
        }
    };
    timeout(LIMIT, look).await.unwrap()
}

#[tokio::test]
async fn the_profile_that_wins_fits_its_stamp_and_a_restored_one_does_not() {
    let first = DomainController::start_first(ADDRESSES[0]).await;
    let second = first.join(ADDRESSES[1]).await;
    let directories = [&first, &second].map(|at| open(&settings(&first, &[&at.url()]), SERVICE_PASSWORD));
    let controllers = [first, second];
    let value = |bytes: &[u8]| ProfileValue::from(Blob::from(bytes));
    let earlier = value(b"earlier");
    let before = write(directories[0].as_ref(), &earlier).await;
    in_step(&directories).await;

    // Option 1 keeps the global catalog; 2 turns off inbound replication.
    set_options(&controllers, 3).await;
    let written = [value(b"one"), value(b"other")];
    let mut stamps = Vec::new();
    for (directory, value) in directories.iter().zip(&written) {
        let held = write(directory.as_ref(), value).await;
        assert_eq!(held.value.as_ref(), Some(&earlier), "the controllers do not replicate");
        stamps.push(held.next_stamp());
    }
    set_options(&controllers, 1).await;
    let kept = in_step(&directories).await;
    let stays = written.iter().position(|value| kept.value.as_ref() == Some(value)).unwrap();
    assert!(stamps[stays].matches(&kept.read_from), "{:?}: {:?}", stamps[stays], kept.read_from);

    write(directories[1].as_ref(), &earlier).await;
    let back = in_step(&directories).await;
    assert_eq!((back.value.as_ref(), before.next_stamp().matches(&back.read_from)), (Some(&earlier), false));
    for controller in &controllers {
        controller.stop().await;
    }
}
