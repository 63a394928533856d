//! Tests the cluster through its public interface, with several members in one process over real TLS. They run on tokio's
//! paused clock, so that the host's speed causes no election, unless a test needs real sockets or files.

#[cfg(test)]
mod clocks;
#[cfg(test)]
mod consensus;
#[cfg(test)]
mod distance;
#[cfg(test)]
mod divergence;
#[cfg(test)]
mod elections;
#[cfg(test)]
mod epochs;
#[cfg(test)]
mod failover;
#[cfg(test)]
mod faults;
#[cfg(test)]
mod health;
#[cfg(test)]
mod hostile;
#[cfg(test)]
mod members;
#[cfg(test)]
mod old_disk;
#[cfg(test)]
mod perimeter;
#[cfg(test)]
mod reach;
#[cfg(test)]
mod readiness;
#[cfg(test)]
mod removals;
#[cfg(test)]
mod renewal;
#[cfg(test)]
mod rig;
#[cfg(test)]
mod roles;
#[cfg(test)]
mod standby;
#[cfg(test)]
mod stranger;
mod tie_breaker;
#[cfg(test)]
mod unsynced;
#[cfg(test)]
mod upgrade;
#[cfg(test)]
mod wires;
#[cfg(test)]
mod writable_quorum;
