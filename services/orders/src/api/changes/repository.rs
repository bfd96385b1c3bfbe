//! SQL for the change feed of orders.

use service::changes::Feed;

database::statements! {
    CHANGES_AFTER = "SELECT id, change_position FROM orders WHERE change_position > $1 ORDER BY change_position LIMIT $2";
    NUMBER_CHANGES: WriteSql = "SELECT number_changes($1)";
}

/// The change feed of orders.
pub const FEED: Feed = Feed { name: "orders", after: CHANGES_AFTER, number: NUMBER_CHANGES };
