//! Open file limit (`RLIMIT_NOFILE`). Each connection uses one file descriptor.
//!
//! Many systems default to a soft limit of 1024, which a process may raise up to the hard limit.

use nix::sys::resource::{Resource, getrlimit, setrlimit};
use service::server;

/// Descriptors reserved for logs and for connections to databases, the broker and other services.
const BESIDES_CLIENTS: usize = 1_000;

/// Returns the limit needed to serve `websockets` WebSockets. With less, a flood of clients could leave no descriptors
/// for the database.
pub fn needed(websockets: usize) -> u64 {
    (server::MAX_CONNECTIONS + websockets + BESIDES_CLIENTS) as u64
}

/// Raises the limit enough for `websockets` WebSockets, and warns if the hard limit is too low.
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

/// Raises the soft limit to `needed`, capped by the hard limit, and returns the result. It goes no higher because child
/// servers inherit the limit, and some scan every possible descriptor at startup.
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
    fn the_soft_limit_is_raised_as_needed_and_never_lowered() {
        let (_, hard) = getrlimit(Resource::RLIMIT_NOFILE).expect("read it");
        let low = hard.min(2048) / 2;
        setrlimit(Resource::RLIMIT_NOFILE, low, hard).expect("lower it");
        for (needed, limit) in [(low + 1, low + 1), (low, low + 1)] {
            assert_eq!(raise(needed), Ok(limit));
            assert_eq!(getrlimit(Resource::RLIMIT_NOFILE), Ok((limit, hard)));
        }
    }
}
