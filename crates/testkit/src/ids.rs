//! Backdated ids, for tests of age-dependent behaviour.

use uuid::Uuid;

const DAY_MS: u128 = 24 * 60 * 60 * 1000;

/// Returns a UUIDv7 whose timestamp (the first 48 bits) is `days` days in the past.
pub fn id_of_days_ago(days: u32) -> Uuid {
    Uuid::from_u128(Uuid::now_v7().as_u128() - ((u128::from(days) * DAY_MS) << 80))
}
