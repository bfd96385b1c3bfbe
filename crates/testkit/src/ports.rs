//! Loopback ports for the processes that a test starts.
//!
//! A port found by binding port 0 can be lost before the child process binds it, or while that process restarts: to
//! another test, or to any outgoing connection.

use std::net::{Ipv4Addr, TcpListener};
use std::ops::Range;

/// Below the ports of private servers (from 20,000) and those of outgoing connections (from 32,768).
const RANGE: Range<u16> = 10_000..20_000;
/// Ports in a block, including the first, which is its lock.
const BLOCK: u16 = 10;

/// Nine consecutive free ports that no other test gets until this process exits.
///
/// The lock is a listener on the port before them, so it works across processes and checkouts.
pub fn reserve_ports() -> Range<u16> {
    let bind = |port| TcpListener::bind((Ipv4Addr::LOCALHOST, port));
    for first in RANGE.step_by(BLOCK.into()) {
        let Ok(lock) = bind(first) else { continue };
        let ports = first + 1..first + BLOCK;
        if ports.clone().all(|port| bind(port).is_ok()) {
            std::mem::forget(lock);
            return ports;
        }
    }
    panic!("no block of {BLOCK} free ports in {RANGE:?}");
}

#[cfg(test)]
mod tests {
    use super::reserve_ports;

    #[test]
    fn unused_reserved_ports_are_not_handed_out_again() {
        let (first, second) = (reserve_ports(), reserve_ports());
        assert!(first.end <= second.start || second.end <= first.start, "{first:?} and {second:?}");
    }
}
