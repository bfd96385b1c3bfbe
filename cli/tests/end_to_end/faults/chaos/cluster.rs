//! Cluster tests: lose, replace or separate real servers under checkout load, then ask the oracle.
//!
//! `./prost chaos cluster` selects each scenario in turn with `CHAOS_CLUSTER`. `./prost test` runs only `split`, the
//! shortest, which keeps the harness working.

mod deployment;
mod failover;
mod load;
mod rabbitmq;
mod split;
mod upgrade;

use std::env;
use std::time::Duration;

/// Longest time without a confirmed order after a node is lost.
const OUTAGE_LIMIT: Duration = Duration::from_secs(30);

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_order_is_lost_or_doubled() {
    match env::var("CHAOS_CLUSTER").as_deref().unwrap_or("split") {
        "rabbitmq" => Box::pin(rabbitmq::run()).await,
        "failover" => Box::pin(failover::run()).await,
        "upgrade" => Box::pin(upgrade::run()).await,
        "split" => Box::pin(split::run()).await,
        "backup" => Box::pin(crate::data::backup::storm::run()).await,
        other => panic!("CHAOS_CLUSTER names no scenario: {other}"),
    }
}
