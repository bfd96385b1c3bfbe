//! Pagination test helper: checks that concurrent writes neither skip nor repeat existing rows.

use std::collections::HashSet;
use std::fmt::Display;
use std::sync::atomic::{AtomicU64, Ordering};

use tokio_postgres::Client;
use uuid::Uuid;

/// The row ids of a page, and the cursor of the next page.
pub type PageOfIds = (Vec<Uuid>, Option<String>);

/// Number of pages that are followed by a write; limited so that the list ends.
const ROUNDS: usize = 4;

/// Unused ids, for rows inserted while a list is being read.
#[derive(Debug, Clone, Copy)]
pub struct NewIds {
    /// Ids just before and just after the last row read.
    pub beside: [Uuid; 2],
    /// Ids before and after all other rows, provided that those have UUIDv7 ids.
    pub at_the_ends: [Uuid; 2],
}

/// Reads a list to its end, calling `write` after each of the first pages. `write` gets the id of the last row read; it
/// should insert rows with the new ids and update existing rows.
///
/// `read` returns the page after a cursor, with about two rows. The list must start with at least four rows.
///
/// # Panics
/// If a row that was present throughout is skipped, repeated or out of order. Also unless rows were inserted before,
/// between and after the existing ones, because the check would then prove nothing.
pub async fn pages_survive_writes(read: impl AsyncFn(Option<String>) -> PageOfIds, write: impl AsyncFn(Uuid, NewIds)) {
    let before = read_to_the_end(&read).await;
    assert!(before.len() >= 4, "too short a list to be read in pages: {before:?}");
    let (mut read_now, mut cursor, mut rounds) = (Vec::new(), None, 0);
    loop {
        let (ids, next) = read(cursor).await;
        let last = ids.last().copied().filter(|last| before.contains(last));
        read_now.extend(ids);
        if next.is_none() {
            break;
        }
        if let Some(last) = last.filter(|_| rounds < ROUNDS) {
            write(last, new_ids(last)).await;
            rounds += 1;
        }
        cursor = next;
    }
    let after = read_to_the_end(&read).await;

    let stayed: Vec<Uuid> = before.iter().copied().filter(|id| after.contains(id)).collect();
    let shown: Vec<Uuid> = read_now.iter().copied().filter(|id| stayed.contains(id)).collect();
    assert_eq!(shown, stayed, "an existing row was skipped, repeated or reordered");
    let once: HashSet<Uuid> = read_now.iter().copied().collect();
    assert_eq!(once.len(), read_now.len(), "a new row came twice: {read_now:?}");

    let is_new = |id: &Uuid| !before.contains(id);
    let place = |id: Option<&Uuid>| after.iter().position(|other| Some(other) == id).expect("it stayed");
    let (first, last) = (place(stayed.first()), place(stayed.last()));
    for (where_, rows) in [("before", &after[..first]), ("between", &after[first..last]), ("behind", &after[last..])] {
        assert!(rows.iter().any(is_new), "no row was inserted {where_} the existing ones: {after:?}");
    }
}

async fn read_to_the_end(read: &impl AsyncFn(Option<String>) -> PageOfIds) -> Vec<Uuid> {
    let (mut all, mut cursor) = (Vec::new(), None);
    loop {
        let (ids, next) = read(cursor).await;
        all.extend(ids);
        match next {
            Some(next) => cursor = Some(next),
            None => return all,
        }
    }
}

fn new_ids(row: Uuid) -> NewIds {
    /// Counter that moves each new pair of outer ids further out, beyond any id generated beside the earlier ones.
    static MADE: AtomicU64 = AtomicU64::new(1);
    let made = u128::from(MADE.fetch_add(1, Ordering::Relaxed)) << 33;
    let distance = u128::from(Uuid::new_v4().as_fields().0) + 1;
    NewIds {
        beside: [row.as_u128() - distance, row.as_u128() + distance].map(Uuid::from_u128),
        at_the_ends: [u128::from(u64::MAX) - made, u128::MAX - u128::from(u64::MAX) + made].map(Uuid::from_u128),
    }
}

/// Copies the row whose `key` is `id`. `other` is a JSON object of column overrides, and must include the new key.
pub async fn copy_row(owner: &Client, table: &str, key: &str, id: Uuid, other: impl Display) {
    let own = "SELECT string_agg(quote_ident(attname), ', ') FROM pg_attribute
        WHERE attrelid = $1::text::regclass AND attnum > 0 AND NOT attisdropped
          AND attgenerated = '' AND attidentity = ''";
    let columns: String = owner.query_one(own, &[&table]).await.expect("list the columns").get(0);
    let copy = format!(
        "INSERT INTO {table} ({columns}) SELECT {columns} FROM (
            SELECT (jsonb_populate_record(original, $2::text::jsonb)).* FROM {table} original WHERE {key} = $1) copy"
    );
    let copied = owner.execute(&copy, &[&id, &other.to_string()]).await.expect("copy the row");
    assert_eq!(copied, 1, "{table} has no row {id}");
}
