//! RabbitMQ scenario: of three nodes, a queue leader is killed and restarted, and then the connected node is killed.

use std::time::Duration;

use testkit::{PrivatePostgres, PrivateRabbit, eventually};
use tokio::time::timeout;

use super::OUTAGE_LIMIT;
use super::deployment::Deployment;
use super::load::Load;

/// Time for a restarted node's replicas to come back.
const REJOIN_LIMIT: Duration = Duration::from_secs(60);
/// Orders to confirm in each phase. Far more than are in flight when a node is killed.
const ORDERS: usize = 30;

pub async fn run() {
    let (postgres, first) = tokio::join!(PrivatePostgres::start(), PrivateRabbit::start());
    let (second, third) = (first.start_peer().await, first.start_peer().await);
    let nodes = [first, second, third];
    let addresses = nodes.each_ref().map(PrivateRabbit::address);
    let mut shop = Deployment::on(&postgres).await;
    shop.set("AMQP_URL", &nodes[0].url("/").replacen(&addresses[0], &addresses.join(","), 1));
    shop.open().await;

    let leaders = count_per_node(&nodes, &["list_queues", "leader"]).await;
    let queues: usize = leaders.iter().sum();
    assert!(leaders.iter().all(|led| *led > queues / 4), "leaders per node: {leaders:?}");

    let load = Load::start(&shop).await;
    load.confirms(ORDERS).await;

    // With the fewest connections, so that this phase tests the election and the next tests the reconnection.
    let connections = count_per_node(&nodes, &["list_connections", "pid"]).await;
    let leader = (0..nodes.len()).min_by_key(|node| connections[*node]).expect("three nodes");
    load.note(&format!("killing node {}, the leader of {} of {queues} queues", leader + 1, leaders[leader]));
    sells_after_kill(&load, &nodes, leader).await;
    load.note("restarting it");
    nodes[leader].revive().await;
    eventually(REJOIN_LIMIT, || all_replicas_are_online(&nodes[leader], queues)).await;

    let connections = count_per_node(&nodes, &["list_connections", "pid"]).await;
    let connected = (0..nodes.len()).max_by_key(|node| connections[*node]).expect("three nodes");
    assert!(connections[connected] > 0, "no connections are listed");
    load.note(&format!("killing node {}, which has {} connections", connected + 1, connections[connected]));
    sells_after_kill(&load, &nodes, connected).await;

    // The node stays down, so the queues must empty without it.
    let failures =
        load.finish(&shop, "Three RabbitMQ nodes, with a leader and the connected node killed in turn").await;
    assert!(failures.is_empty(), "{failures:#?}");
}

/// Kills a node and waits for more orders. If they stall, prints the queues as another node sees them.
async fn sells_after_kill(load: &Load, nodes: &[PrivateRabbit], killed: usize) {
    nodes[killed].kill();
    let mut confirmed = std::pin::pin!(load.confirms(ORDERS));
    if timeout(OUTAGE_LIMIT, &mut confirmed).await.is_err() {
        let listing = ["list_queues", "name", "state", "leader", "online", "messages", "messages_ready", "consumers"];
        let listed = timeout(OUTAGE_LIMIT, nodes[(killed + 1) % nodes.len()].query(&listing)).await;
        let (Ok(queues) | Err(queues)) = listed.unwrap_or_else(|elapsed| Err(elapsed.to_string()));
        load.note(&format!("stalled; {}:\n{queues}", listing.join(" ")));
        confirmed.await;
    }
}

/// Counts how often each node's name occurs in a listing of `rabbitmqctl`.
async fn count_per_node(nodes: &[PrivateRabbit], listing: &[&str]) -> Vec<usize> {
    let output = nodes[0].query(listing).await.expect("run rabbitmqctl");
    nodes.iter().map(|node| output.matches(node.name().as_str()).count()).collect()
}

async fn all_replicas_are_online(node: &PrivateRabbit, queues: usize) -> Result<(), String> {
    let output = node.query(&["list_queues", "online"]).await?;
    let complete = output.lines().filter(|replicas| replicas.matches('@').count() == 3).count();
    if complete == queues { Ok(()) } else { Err(format!("{complete} of {queues} queues have three replicas online")) }
}
