//! Ids of the past, for what depends on age.

use uuid::Uuid;

const DAY_MS: u128 = 24 * 60 * 60 * 1000;

/// A UUIDv7 as it was made so many days ago: its first 48 bits are the time.
pub fn id_of_days_ago(days: u32) -> Uuid {
    Uuid::from_u128(Uuid::now_v7().as_u128() - ((u128::from(days) * DAY_MS) << 80))
}
