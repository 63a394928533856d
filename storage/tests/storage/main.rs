//! Tests the guarantees of the storage, with the engine on disk and the one in memory.

#[cfg(test)]
mod bootstrap;
#[cfg(test)]
mod crash;
#[cfg(test)]
mod faults;
#[cfg(test)]
mod golden;
#[cfg(test)]
mod journal;
#[cfg(test)]
mod leader;
#[cfg(test)]
mod lingering;
#[cfg(test)]
mod member;
#[cfg(test)]
mod records;
#[cfg(test)]
mod reopen;
#[cfg(test)]
mod snapshots;
#[cfg(test)]
mod state_machine;
#[cfg(test)]
mod suite;
#[cfg(test)]
mod torn;
