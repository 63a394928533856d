//! Two replicating controllers of the seeded domain (`ops/rig/samba-pair.sh`).

use std::net::Ipv4Addr;
use std::path::Path;
use std::time::Duration;

use tokio::net::TcpStream;

use super::RigError;
use super::samba::{Options, Samba};
use super::script::Script;
use crate::wait::until;

/// DNS, Kerberos, the endpoint mapper and kpasswd. They may start later than LDAPS.
const PORTS: [u16; 4] = [53, 88, 135, 464];
const START: Duration = Duration::from_secs(60);

/// Starts `dc1` and `dc2` in folders of these names below `dir`, and waits until both answer. Each is a name server
/// that knows both. The first call on a machine with these addresses also joins them, which takes half a minute.
///
/// # Errors
/// [`RigError::Failed`] with the script's output: not root, a package missing, an address taken.
pub async fn start_two(
    dir: &Path,
    [first, second]: [Ipv4Addr; 2],
    [first_options, second_options]: [Options; 2],
) -> Result<[Samba; 2], RigError> {
    let addresses = vec![("RIG_FIRST_DC_IP", first.to_string()), ("RIG_SECOND_DC_IP", second.to_string())];
    Script::new("samba-pair.sh", dir, addresses).run("restore").await?;
    let stopped = |name: &str, address, mut options: Options| {
        options.settings.insert(0, "server services = -kcc -dnsupdate".to_owned());
        let environment = vec![("RIG_DC_NAME", name.to_owned()), ("RIG_FIRST_DC_IP", first.to_string())];
        Samba::stopped(&dir.join(name), address, &options, environment)
    };
    let first = stopped("dc1", first, first_options);
    let second = stopped("dc2", second, second_options);
    // Both starts run to their end, so that a controller is never dropped while it is still starting.
    let started = tokio::join!(start(&first), start(&second));
    started.0.and(started.1).map(|()| [first, second])
}

async fn start(controller: &Samba) -> Result<(), RigError> {
    controller.resume().await?;
    for port in PORTS {
        let connect = || async { TcpStream::connect((controller.address(), port)).await.ok() };
        until(&format!("{controller:?} listens at port {port}"), START, connect).await?;
    }
    Ok(())
}
