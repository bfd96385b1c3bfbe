//! SQL for draft orders. For a customer without an address, the column `email` has their user id, as in `customers`.

use cart_client::staff_orders::PricedOrder;
use database::{Connection, Error, OldRows, Row, Transaction};
use domain::{DraftOrderId, MetadataChange, OrderId, UserId};
use json::Json;
use orders_client::drafts::{DraftContent, DraftOrder};

macro_rules! columns {
    () => {
        "id, content, priced, order_id, created_at, updated_at,
         (SELECT number FROM order_keys WHERE order_id = draft_orders.order_id) AS order_number,
         (SELECT status FROM orders WHERE id = order_id) AS order_status"
    };
}

database::statements! {
    LIST_DRAFTS = concat!("SELECT ", columns!(), " FROM draft_orders WHERE $1::uuid IS NULL OR id < $1 ORDER BY id DESC LIMIT $2");
    FIND_DRAFT = concat!("SELECT ", columns!(), " FROM draft_orders WHERE id = $1");
    DRAFTS_BY_IDS = concat!("SELECT ", columns!(), " FROM draft_orders WHERE id = ANY ($1)");
    LOCK_DRAFT = concat!("SELECT ", columns!(), " FROM draft_orders WHERE id = $1 FOR UPDATE");
    DRAFTS_OF_ADDRESS = concat!("SELECT ", columns!(), " FROM draft_orders
        WHERE lower(email) = ANY ($2::uuid[]::text[] || lower($1::text))
           OR order_id = ANY (ARRAY(SELECT id FROM orders WHERE user_id = ANY ($2))) ORDER BY created_at");
    READDRESS_DRAFTS = "UPDATE draft_orders
        SET email = $2, content = jsonb_set(content - 'customer_id', '{email}', to_jsonb($2::text)), updated_at = clock_timestamp()
        WHERE lower(email) = ANY ($3::uuid[]::text[] || lower($1::text))";
    SAVE_DRAFT = concat!("INSERT INTO draft_orders (id, email, content, priced) VALUES ($1, $2, $3, $4)
        ON CONFLICT (id) DO UPDATE SET email = $2, content = $3, priced = $4, order_id = NULL, updated_at = clock_timestamp()
        RETURNING ", columns!());
    COMPLETE_DRAFT = "WITH entered AS (UPDATE orders SET entered_by = $3 WHERE id = $2)
        UPDATE draft_orders SET order_id = $2 WHERE id = $1";
    BEGIN_COMPLETION = "INSERT INTO draft_completions (order_id, draft_id, saved_at, due_at)
        VALUES ($1, $2, $3, now() + interval '30 seconds')
        ON CONFLICT (draft_id, saved_at) DO UPDATE SET due_at = excluded.due_at RETURNING order_id";
    HAS_COMPLETION = "SELECT EXISTS (SELECT FROM draft_completions WHERE draft_id = $1 AND saved_at = $2)";
    END_COMPLETION = "DELETE FROM draft_completions WHERE order_id = $1";
    OVERDUE_COMPLETIONS = "SELECT order_id FROM draft_completions WHERE due_at <= now() ORDER BY due_at LIMIT 100";
    ABANDON_COMPLETIONS = "DELETE FROM draft_completions WHERE order_id = ANY ($1) AND due_at <= now() RETURNING order_id";
    /// Edits of its order need to know which prices staff entered.
    DELETE_DRAFT = "WITH kept AS (
            UPDATE orders SET price_details = coalesce(price_details, '{}') || (
                SELECT jsonb_build_object('draft_prices', jsonb_build_object('shipping_price', content #> '{terms,shipping_price}',
                    'items', (SELECT jsonb_agg(jsonb_build_object('product_id', item -> 'product_id', 'unit_price', item -> 'unit_price'))
                              FROM jsonb_array_elements(content #> '{terms,items}') AS item)))
                FROM draft_orders WHERE id = $1)
            WHERE id = (SELECT order_id FROM draft_orders WHERE id = $1))
        DELETE FROM draft_orders WHERE id = $1";
    FORGET_DRAFTS = concat!("WITH page AS MATERIALIZED (
            SELECT id, updated_at > now() - make_interval(days => $2) AS waits FROM draft_orders
            WHERE id > $1 AND id < ", database::first_id_days_ago!("$2"), " ORDER BY id LIMIT 1000),
        forgotten AS (DELETE FROM draft_orders WHERE id = ANY (ARRAY(SELECT id FROM page WHERE NOT waits)) RETURNING id)
        SELECT (SELECT id FROM page ORDER BY id DESC LIMIT 1) AS last,
               (SELECT id FROM page WHERE waits ORDER BY id LIMIT 1) AS waits, (SELECT count(*) FROM forgotten) AS done");
}

/// Creates the job that deletes the drafts which were last saved more than `kept_days` days ago.
pub fn old(kept_days: i32) -> OldRows {
    OldRows::new(FORGET_DRAFTS, kept_days)
}

/// Lists drafts, newest first.
pub async fn list(db: &Connection, after: Option<DraftOrderId>, rows: i64) -> Result<Vec<DraftOrder>, Error> {
    db.query(LIST_DRAFTS, &[&after, &rows]).await?.iter().map(draft).collect()
}

/// Loads a draft.
pub async fn find(db: &Connection, id: DraftOrderId) -> Result<Option<DraftOrder>, Error> {
    db.query_opt(FIND_DRAFT, &[&id]).await?.as_ref().map(draft).transpose()
}

/// Loads those of these drafts that exist.
pub async fn by_ids(db: &Connection, ids: &[DraftOrderId]) -> Result<Vec<DraftOrder>, Error> {
    db.query(DRAFTS_BY_IDS, &[&ids]).await?.iter().map(draft).collect()
}

/// Loads a draft, and locks it until the transaction ends.
pub async fn lock(tx: &Transaction, id: DraftOrderId) -> Result<Option<DraftOrder>, Error> {
    tx.query_opt(LOCK_DRAFT, &[&id]).await?.as_ref().map(draft).transpose()
}

/// Lists the content of the drafts for an email address, and of these users' orders.
pub async fn of_customer(db: &Connection, email: &str, users: &[UserId]) -> Result<Vec<DraftContent>, Error> {
    db.query(DRAFTS_OF_ADDRESS, &[&email, &users]).await?.iter().map(|row| Ok(draft(row)?.content)).collect()
}

/// Moves the drafts of an email address, and of users without one, to another address.
pub async fn readdress(tx: &Transaction, from: &str, users: &[UserId], to: &str) -> Result<(), Error> {
    tx.execute(READDRESS_DRAFTS, &[&from, &to, &users]).await.map(drop)
}

/// Creates or replaces a draft, which then has no order.
pub async fn save(
    tx: &Transaction,
    id: DraftOrderId,
    customer_key: &str,
    content: &DraftContent,
    priced: &PricedOrder,
) -> Result<DraftOrder, Error> {
    // Release 0.4.0 cannot read a content with metadata, so only the priced snapshot has it.
    let content = DraftContent { metadata: Vec::new(), ..content.clone() };
    draft(&tx.query_one(SAVE_DRAFT, &[&id, &customer_key, &Json(&content), &Json(priced)]).await?)
}

/// Records a draft's order, and who entered it.
pub async fn complete(tx: &Transaction, id: DraftOrderId, order: OrderId, actor: &str) -> Result<(), Error> {
    tx.execute(COMPLETE_DRAFT, &[&id, &order, &actor]).await.map(drop)
}

/// Records that discounts may be redeemed for a locked draft. Returns the order id, which all attempts share.
pub async fn begin_completion(tx: &Transaction, draft: &DraftOrder) -> Result<OrderId, Error> {
    Ok(tx.query_one(BEGIN_COMPLETION, &[&OrderId::new(), &draft.id, &draft.updated_at]).await?.get(0))
}

/// Returns whether a completion of this version of a draft has begun, and may hold redemptions.
pub async fn has_completion(db: &Connection, draft: &DraftOrder) -> Result<bool, Error> {
    Ok(db.query_one(HAS_COMPLETION, &[&draft.id, &draft.updated_at]).await?.get(0))
}

/// Leaves the redemptions to the order. Returns false if they have been released.
pub async fn end_completion(tx: &Transaction, id: OrderId) -> Result<bool, Error> {
    Ok(tx.execute(END_COMPLETION, &[&id]).await? > 0)
}

/// Lists completions that have not stored their order in time.
pub async fn overdue_completions(db: &Connection) -> Result<Vec<OrderId>, Error> {
    Ok(db.query(OVERDUE_COMPLETIONS, &[]).await?.iter().map(|row| row.get(0)).collect())
}

/// Deletes those of these completions that are still overdue, and returns them.
pub async fn abandon_completions(tx: &Transaction, ids: &[OrderId]) -> Result<Vec<OrderId>, Error> {
    Ok(tx.query(ABANDON_COMPLETIONS, &[&ids]).await?.iter().map(|row| row.get(0)).collect())
}

/// Deletes a draft. Returns whether it existed.
pub async fn delete(tx: &Transaction, id: DraftOrderId) -> Result<bool, Error> {
    Ok(tx.execute(DELETE_DRAFT, &[&id]).await? > 0)
}

fn draft(row: &Row) -> Result<DraftOrder, Error> {
    let Json(priced) = row.try_get::<_, Json<PricedOrder>>("priced")?;
    let entries = priced.snapshot.metadata.entries.items().iter();
    let metadata = entries.map(|it| MetadataChange::set(&it.key, &it.value)).collect();
    Ok(DraftOrder {
        id: row.get("id"),
        content: DraftContent { metadata, ..row.try_get::<_, Json<DraftContent>>("content")?.0 },
        priced,
        order_id: row.get("order_id"),
        order_number: row.get("order_number"),
        order_status: row.get::<_, Option<&str>>("order_status").and_then(|status| status.parse().ok()),
        created_at: row.get("created_at"),
        updated_at: row.get("updated_at"),
    })
}
