//! Concurrency limiter that shares permits fairly among client networks.

use std::collections::HashMap;
use std::collections::hash_map::Entry;
use std::net::IpAddr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use crate::rate_limit::network_of;

/// A fixed number of permits, shared among client networks. A network gets another permit only while it holds fewer
/// than are free. So no network can take them all, and the last ones go to the networks that hold the fewest. While
/// fewer than half are taken there is no limit per network, because one address may be an office or a mobile carrier.
#[derive(Clone, Debug)]
pub struct ConcurrencyLimiter(Arc<Mutex<Taken>>);

#[derive(Debug)]
struct Taken {
    free: usize,
    by: HashMap<Option<IpAddr>, usize>,
}

/// A permit, released on drop.
#[derive(Debug)]
pub struct Permit {
    limiter: ConcurrencyLimiter,
    network: Option<IpAddr>,
}

impl Permit {
    /// The client network that holds this permit.
    pub fn network(&self) -> Option<IpAddr> {
        self.network
    }
}

impl ConcurrencyLimiter {
    /// Creates a limiter with `count` permits.
    pub fn new(count: usize) -> ConcurrencyLimiter {
        ConcurrencyLimiter(Arc::new(Mutex::new(Taken { free: count, by: HashMap::new() })))
    }

    /// Acquires a permit for this address's network, or returns `None` if the network has reached its share.
    pub fn take(&self, address: Option<IpAddr>) -> Option<Permit> {
        let network = address.map(network_of);
        let mut taken = self.taken();
        let held = taken.by.get(&network).copied().unwrap_or(0);
        if held >= taken.free {
            return None;
        }
        taken.free -= 1;
        taken.by.insert(network, held + 1);
        Some(Permit { limiter: self.clone(), network })
    }

    fn taken(&self) -> MutexGuard<'_, Taken> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for Permit {
    fn drop(&mut self) {
        let mut taken = self.limiter.taken();
        taken.free += 1;
        if let Entry::Occupied(mut held) = taken.by.entry(self.network) {
            *held.get_mut() -= 1;
            if *held.get() == 0 {
                held.remove();
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::net::Ipv4Addr;

    use super::*;

    fn network(n: u8) -> Option<IpAddr> {
        Some(Ipv4Addr::new(203, 0, 113, n).into())
    }

    #[test]
    fn no_network_takes_more_than_half_of_the_available_permits() {
        let limiter = ConcurrencyLimiter::new(100);
        let mut greedy: Vec<Permit> = std::iter::from_fn(|| limiter.take(network(0))).collect();
        assert_eq!(greedy.len(), 50);
        let mut office: Vec<Permit> = std::iter::from_fn(|| limiter.take(network(1))).collect();
        assert_eq!(office.len(), 25, "half of what was left");
        let others: Vec<Permit> = (2..100).filter_map(|n| limiter.take(network(n))).collect();
        assert_eq!(others.len(), 25, "whoever has none gets one, to the last place");

        greedy.clear();
        assert!(limiter.take(network(0)).is_some() && limiter.take(network(1)).is_some());
        office.clear();
        drop(others);
        let taken = limiter.taken();
        assert!(taken.free == 100 && taken.by.is_empty(), "{} free, {:?}", taken.free, taken.by);
    }
}
