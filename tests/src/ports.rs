//! Free ports on loopback, in blocks, so that clusters can run side by side.
//!
//! The port range is divided into slots. A process reserves a slot for its lifetime by listening on the slot's first
//! port. So two processes never get the same block, whenever they start.

use std::net::{Ipv4Addr, TcpListener};
use std::ops::Range;
use std::sync::{Mutex, PoisonError};

/// Below the range from which the kernel takes the ports of outgoing connections.
const PORTS: Range<u16> = 20_000..32_000;
/// Ports of a slot, its first one included. A block lies in one slot.
const SLOT: u16 = 120;

static OWN: Mutex<Slots> = Mutex::new(Slots::new());

/// The first of `count` consecutive free ports on 127.0.0.1, or `None` if there are none. Each block is returned only
/// once, and no other process gets it while this one runs.
pub fn block(count: u16) -> Option<u16> {
    OWN.lock().unwrap_or_else(PoisonError::into_inner).block(count)
}

/// The slots that this process has reserved.
struct Slots {
    held: Vec<TcpListener>,
    /// The unused ports of the newest slot.
    left: Range<u16>,
}

impl Slots {
    const fn new() -> Self {
        Self { held: Vec::new(), left: 0..0 }
    }

    fn block(&mut self, count: u16) -> Option<u16> {
        if count >= SLOT {
            return None;
        }
        loop {
            while self.left.len() >= usize::from(count) {
                let first = self.left.start;
                self.left.start += count;
                if (first..self.left.start).all(|port| listen(port).is_some()) {
                    return Some(first);
                }
            }
            self.take_one()?;
        }
    }

    /// Reserves a free slot. Each process starts its search elsewhere, so that it rarely gets a slot that another has
    /// just released.
    fn take_one(&mut self) -> Option<()> {
        let all = PORTS.step_by(usize::from(SLOT));
        let own = std::process::id() as usize % all.len();
        let mut others = all.clone().cycle().skip(own).take(all.len());
        let (first, held) = others.find_map(|first| Some((first, listen(first)?)))?;
        self.held.push(held);
        self.left = first + 1..first + SLOT;
        Some(())
    }
}

fn listen(port: u16) -> Option<TcpListener> {
    TcpListener::bind((Ipv4Addr::LOCALHOST, port)).ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn processes_with_the_same_offset_share_no_port() {
        let mut one = Slots::new();
        let mut other = Slots::new();
        let mut given = BTreeSet::new();
        for count in [103, 8, 2, SLOT - 1, 1] {
            for process in [&mut one, &mut other] {
                let first = process.block(count).unwrap();
                let is_new = (first..first + count).all(|port| given.insert(port));
                assert!(is_new, "{count} ports from {first} on");
            }
        }
        assert_eq!(one.block(SLOT), None, "no slot has so many");
    }

    #[test]
    fn a_used_port_is_in_no_block() {
        let mut slots = Slots::new();
        let used = slots.block(1).unwrap() + 1;
        let _held = listen(used).unwrap();
        let next = slots.block(2).unwrap();
        assert!(!(next..next + 2).contains(&used), "{used} is used");
    }
}
