//! The planner settings of pooled connections. They stay with a session, and change only when its use does.

use std::sync::{Arc, Mutex, Weak};

use deadpool_postgres::{Object, StatementCache};
use futures_util::FutureExt;

use crate::connection::lock;

/// Forces one generic plan that finds rows by index, whatever the number of keys and however small the tables were at
/// the last ANALYZE. By default the server replans for each number of keys, or keeps a sequential scan chosen while a
/// table was small. With sequential scans disabled it scans a whole index instead, unless each index entry has a high
/// cost.
///
/// The lock timeout is much longer than Prost holds any lock, but shorter than an operator's index build may. One
/// blocked item stalls its whole batch, and is identified when the items are retried one by one.
const BY_KEYS: &str = "SELECT set_config('plan_cache_mode', 'force_generic_plan', false),
    set_config('enable_seqscan', 'off', false), set_config('cpu_index_tuple_cost', '1', false),
    set_config('lock_timeout', '5s', false)";
const DEFAULT: &str = "SELECT set_config('plan_cache_mode', NULL, false), set_config('enable_seqscan', NULL, false),
    set_config('cpu_index_tuple_cost', NULL, false), set_config('lock_timeout', NULL, false)";

/// How a connection plans its statements.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Plans {
    /// With the server's settings.
    Default,
    /// For statements that find all their rows by key.
    ByKeys,
    /// Whichever the session has, for statements that do not depend on them.
    Any,
}

/// The sessions of a pool that have [`Plans::ByKeys`]. A statement cache identifies its session, and ends with it.
#[derive(Default)]
pub(crate) struct SessionPlans(Mutex<Vec<Weak<StatementCache>>>);

impl SessionPlans {
    /// Gives a session these plans, unless it has them.
    pub fn apply(&self, session: &Object, plans: Plans) {
        if plans == Plans::Any {
            return;
        }
        let (id, mut by_keys) = (Arc::downgrade(&session.statement_cache), lock(&self.0));
        if by_keys.iter().any(|known| known.ptr_eq(&id)) == (plans == Plans::ByKeys) {
            return;
        }
        by_keys.retain(|known| known.strong_count() > 0 && !known.ptr_eq(&id));
        by_keys.extend((plans == Plans::ByKeys).then_some(id));
        drop(by_keys);
        // The first poll sends it. Waiting would cost a round trip, and it fails only with its connection, which the
        // caller's first statement reports.
        drop(session.batch_execute(if plans == Plans::ByKeys { BY_KEYS } else { DEFAULT }).now_or_never());
    }
}
