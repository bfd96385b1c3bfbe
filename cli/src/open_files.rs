//! How many files a process may have open at a time; each connection is one.
//!
//! Many systems begin with a soft limit of 1024, which a process may raise by itself, up to the hard one.

use nix::sys::resource::{Resource, getrlimit, setrlimit};
use service::server;

/// Connections to databases, to the broker and between services; logs.
const BESIDES_CLIENTS: usize = 1_000;

/// What a process needs that serves so many WebSockets: with less, a flood of clients would leave none to reach the
/// database with.
pub fn needed(websockets: usize) -> u64 {
    (server::MAX_CONNECTIONS + websockets + BESIDES_CLIENTS) as u64
}

/// Lets this process serve so many WebSockets, as far as the hard limit allows.
pub fn allow(websockets: usize) {
    let needed = needed(websockets);
    match raise(needed) {
        Ok(limit) if limit >= needed => tracing::debug!(limit, "the open file limit is sufficient"),
        Ok(limit) => tracing::warn!(
            limit,
            needed,
            "the open file limit is too low: many concurrent clients could use up the descriptors needed for other clients and the database. Raise the hard limit (ulimit -Hn, LimitNOFILE)"
        ),
        Err(error) => tracing::warn!(%error, needed, "cannot raise the open file limit"),
    }
}

/// Raises the soft limit to what is needed, if the hard one allows, and returns what it is then. No further: servers that
/// this process starts inherit it, and some begin with a look at every file that they may have.
fn raise(needed: u64) -> nix::Result<u64> {
    let (soft, hard) = getrlimit(Resource::RLIMIT_NOFILE)?;
    let limit = needed.min(hard);
    if limit <= soft {
        return Ok(soft);
    }
    setrlimit(Resource::RLIMIT_NOFILE, limit, hard)?;
    Ok(limit)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_soft_limit_rises_to_what_is_needed_and_never_falls() {
        let (_, hard) = getrlimit(Resource::RLIMIT_NOFILE).expect("read it");
        let low = hard.min(2048) / 2;
        setrlimit(Resource::RLIMIT_NOFILE, low, hard).expect("lower it");
        for (needed, limit) in [(low + 1, low + 1), (low, low + 1)] {
            assert_eq!(raise(needed), Ok(limit));
            assert_eq!(getrlimit(Resource::RLIMIT_NOFILE), Ok((limit, hard)));
        }
    }
}
