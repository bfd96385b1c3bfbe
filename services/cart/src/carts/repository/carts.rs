//! SQL for carts and their lines.

use std::collections::HashMap;
use std::time::Duration;

use cart_client::{Cart, CartItem};
use chrono::{DateTime, Utc};
use database::outbox::Recorded;
use database::{Attempt, Command, Connection, ReadSql, Row, Transaction};
use domain::{CartId, CartItemId, Currency, LineInput, Market, MetadataWithLines, Money, ProductId, UserId};
use events::Draft;
use futures_util::try_join;
use json::Json;
use service::Error;
use traces::TraceParent;
use uuid::Uuid;

use crate::carts::model::StoredCart;
use crate::catalogue::ProductDetails;

macro_rules! select_carts {
    ($condition:literal) => {
        select_carts!("", $condition)
    };
    ($columns:literal, $condition:literal) => {
        concat!(
            "SELECT c.id, c.user_id, c.status, c.total, c.currency, c.version, c.order_id, c.created_at, c.updated_at,
                    c.discount_codes, c.quoted_discounts, i.id AS item_id, i.quantity, i.price, coalesce(p.name, '') AS name,
                    coalesce(i.variant_id, i.product_id) AS product_id,
                    CASE WHEN i.variant_id IS NOT NULL THEN i.product_id END AS line_key,
                    c.metadata, c.private_metadata, i.metadata AS item_metadata, i.inputs,
                    i.private_metadata AS item_private_metadata, c.market, c.has_list_prices, c.vat_id_check,
                    p.sku, CASE WHEN p.details_version = p.version THEN p.details END AS details",
            $columns,
            " FROM carts c
             LEFT JOIN cart_items i ON i.cart_id = c.id
             LEFT JOIN products p ON p.product_id = coalesce(i.variant_id, i.product_id)
             WHERE ",
            $condition,
            " ORDER BY c.id, i.created_at, i.id"
        )
    };
}

/// Inserts carts, each with its first line and its event. `$leaves` is the SQL that publishes the events. Carts whose
/// product version has changed are skipped. The scalar subquery forces a lookup by key, even if the statement was
/// planned while the catalogue was small.
macro_rules! create_with_items {
    ($leaves:literal) => {
        concat!(
            "WITH wanted AS MATERIALIZED (
             SELECT * FROM unnest($1::uuid[], $2::uuid[], $3::numeric[], $4::text[], $5::uuid[], $6::uuid[], $7::bigint[],
                                  $8::int[], $9::numeric[], $10::uuid[], $11::text[], $12::text[], $13::uuid[],
                                  $14::text[], $15::text[], $16::text[], $17::text[], $18::jsonb[], $19::jsonb[],
                                  $20::bool[], $21::jsonb[])
                 AS wanted (id, user_id, total, currency, item_id, product_id, product_version, quantity, price, event_id,
                            event_type, aggregate_type, correlation_id, exchange, routing_key, envelope, traceparent,
                            metadata, market, has_list_prices, inputs)
             WHERE product_version = (
                 SELECT version FROM products WHERE product_id = wanted.product_id AND NOT deleted)),
         cart AS (
             INSERT INTO carts (id, user_id, total, currency, market, has_list_prices)
             SELECT id, user_id, total, currency, market, has_list_prices FROM wanted RETURNING id, created_at),
         item AS (
             INSERT INTO cart_items (id, cart_id, product_id, quantity, price, currency, metadata, inputs)
             SELECT item_id, id, product_id, quantity, price, currency, metadata, inputs FROM wanted),
         recorded AS (
             INSERT INTO events (event_id, event_type, aggregate_type, aggregate_id, correlation_id, exchange, routing_key,
                                 envelope, traceparent)
             SELECT event_id, event_type, aggregate_type, id, correlation_id, exchange, routing_key, envelope::json,
                    traceparent
             FROM wanted
             RETURNING event_id, recorded_at),
         ",
            $leaves
        )
    };
}

database::statements! {
    /// Carts with their lines, one row per line.
    READ = select_carts!("c.id = ANY($1)");
    /// Like `READ`, plus the revision of the pricing rules. This saves every checkout a separate statement.
    READ_WITH_REVISION = select_carts!(", (SELECT revision FROM destination_revisions) AS revision", "c.id = ANY($1)");
    READ_LATEST_OF_USERS = select_carts!("c.id = ANY (ARRAY(
        SELECT (SELECT id FROM carts WHERE user_id = wanted AND status = 'active' ORDER BY updated_at DESC LIMIT 1)
        FROM unnest($1::uuid[]) AS wanted))");
    LATEST_OF_USER = "SELECT id FROM carts WHERE user_id = $1 AND status = 'active' ORDER BY updated_at DESC LIMIT 1";
    OF_ITEM = "SELECT cart_id FROM cart_items WHERE id = $1";
    /// Locks in id order to avoid deadlocks. `NO KEY` keeps foreign key checks from blocking. A second statement reads
    /// the lines: after waiting for a lock, this one would see the current cart but its old lines.
    LOCK = "SELECT id FROM carts WHERE id = ANY($1) ORDER BY id FOR NO KEY UPDATE";
    /// Like `LOCK` and `READ_WITH_REVISION`, but skips carts that another transaction has locked. It also skips those
    /// that change while it runs, because it cannot see their locked version. Every change of lines updates the cart,
    /// except for a change of their metadata by staff in 0.3.0.
    LOCK_FREE = select_carts!(", (SELECT revision FROM destination_revisions) AS revision", "c.ctid = ANY(ARRAY(
        SELECT ctid FROM carts WHERE id = ANY($1) ORDER BY id FOR NO KEY UPDATE SKIP LOCKED))");
    CREATE = "INSERT INTO carts (id, user_id, currency, metadata, market, has_list_prices)
         VALUES ($1, $2, $3, $4, $5, $6) RETURNING created_at";
    /// The hot path: inserts carts, lines, events and outbox rows in one statement, if the price is still current.
    CREATE_WITH_ITEMS = create_with_items!(
        "unsent AS (
             INSERT INTO outbox (event_id, recorded_at, lease, next_attempt_at)
             SELECT event_id, recorded_at, $22::uuid, coalesce(clock_timestamp() + $23::float8 * interval '1 second', now())
             FROM recorded)
         SELECT id, created_at, '{}'::text[] AS queues FROM cart");
    /// Like `CREATE_WITH_ITEMS`, with direct enqueue for queues in the same database.
    CREATE_WITH_ITEMS_AND_SEND = create_with_items!(
        "message AS (
             SELECT array_agg(event_id) AS ids, array_agg(event_type) AS types, array_agg(exchange) AS exchanges,
                    array_agg(routing_key) AS keys, array_agg(envelope) AS bodies, array_agg(traceparent) AS traces
             FROM wanted),
         sent AS MATERIALIZED (
             SELECT event_id, queue, is_durable FROM message, messaging.send(ids, types, exchanges, keys, bodies, traces)),
         unsent AS (
             INSERT INTO outbox (event_id, recorded_at)
             SELECT event_id, recorded_at FROM recorded
             WHERE event_id NOT IN (SELECT event_id FROM sent WHERE is_durable))
         SELECT id, created_at, ARRAY(SELECT DISTINCT queue FROM sent) AS queues FROM cart");
    SAVE: NamedSql = "UPDATE carts SET user_id = $user_id, status = $status, total = $total, currency = $currency,
            version = $version, order_id = $order_id, discount_codes = $discount_codes, metadata = $metadata,
            private_metadata = $private_metadata, market = $market, has_list_prices = $has_list_prices,
            updated_at = now(), abandoned_at = NULL
         WHERE id = $id RETURNING updated_at";
    /// Leaves `updated_at` alone, which decides a user's latest cart. The lines are updated under the cart's lock.
    SAVE_PRICES = "WITH cart AS (
             UPDATE carts SET total = $3, market = $4, has_list_prices = $7, version = version + 1
             WHERE id = $1 AND version = $2 RETURNING id)
         UPDATE cart_items SET price = ($6::numeric[])[array_position($5::uuid[], id)],
             inputs = ($8::jsonb[])[array_position($5::uuid[], id)], updated_at = now()
         WHERE cart_id = (SELECT id FROM cart)";
    SAVE_METADATA = "UPDATE carts SET metadata = $2, private_metadata = $3 WHERE id = $1";
    PUT_ITEMS = "INSERT INTO cart_items
             (id, cart_id, product_id, quantity, price, currency, metadata, private_metadata, variant_id, inputs)
         SELECT id, $2, line_key, quantity, price, $6, metadata, private_metadata, variant_id, inputs
         FROM unnest($1::uuid[], $3::uuid[], $4::int[], $5::numeric[], $7::jsonb[], $8::jsonb[], $9::uuid[], $10::jsonb[])
             AS item (id, line_key, quantity, price, metadata, private_metadata, variant_id, inputs)
         ON CONFLICT (id) DO UPDATE
         SET quantity = excluded.quantity, price = excluded.price, currency = excluded.currency,
             product_id = excluded.product_id, variant_id = excluded.variant_id, inputs = excluded.inputs,
             metadata = excluded.metadata, private_metadata = excluded.private_metadata, updated_at = now()";
    /// Saves carts that gained a line or a code. A cart's codes are given as a JSON array, because their number varies.
    SAVE_ADDITIONS: NamedSql = "WITH items AS (
             INSERT INTO cart_items (id, cart_id, product_id, quantity, price, currency, metadata, variant_id, inputs)
             SELECT * FROM unnest($item_id::uuid[], $cart_id::uuid[], $line_key::uuid[], $quantity::int[],
                 $price::numeric[], $item_currency::text[], $metadata::jsonb[], $variant_id::uuid[], $inputs::jsonb[])
             ON CONFLICT (cart_id, product_id) DO UPDATE
             SET quantity = excluded.quantity, price = excluded.price, currency = excluded.currency,
                 inputs = excluded.inputs, updated_at = now())
         UPDATE carts SET status = 'active', total = changed.total, currency = changed.currency, version = changed.version,
             discount_codes = nullif(ARRAY(SELECT json_array_elements_text(changed.codes::json)), '{}'),
             has_list_prices = changed.has_list_prices, updated_at = now(), abandoned_at = NULL
         FROM unnest($id::uuid[], $total::numeric[], $currency::text[], $version::bigint[], $codes::text[],
             $has_list_prices::bool[])
             AS changed (id, total, currency, version, codes, has_list_prices)
         WHERE carts.id = changed.id AND carts.id = ANY($id) RETURNING updated_at";
    KEEP_ITEMS = "DELETE FROM cart_items WHERE cart_id = $1 AND id <> ALL($2)";
    DELETE = "DELETE FROM carts WHERE id = $1";
    /// Finds idle carts among the old ones, because an index of `updated_at` would be written at every change.
    ABANDON = "UPDATE carts SET status = 'abandoned', abandoned_at = now(), version = version + 1
         WHERE id = ANY(ARRAY(
             SELECT id FROM carts
             WHERE status = 'active' AND created_at < now() - $1::float8 * interval '1 second'
                 AND updated_at < now() - $1::float8 * interval '1 second'
             ORDER BY created_at LIMIT $2 FOR NO KEY UPDATE SKIP LOCKED))";
}

/// Reads carts with their lines, omitting ids that do not exist.
pub async fn read(db: &Connection, ids: &[CartId]) -> Result<Vec<StoredCart>, Error> {
    carts_from_rows(&db.query_by_keys(READ, ids).await?)
}

/// Like [`read`], and also returns the current revision of the pricing rules if any of the carts exists.
pub async fn read_for_quote(db: &Connection, ids: &[CartId]) -> Result<(Vec<StoredCart>, Option<Uuid>), Error> {
    let rows = db.query_by_keys(READ_WITH_REVISION, ids).await?;
    Ok((carts_from_rows(&rows)?, rows.first().and_then(|row| row.get("revision"))))
}

/// Reads the latest active cart of each user who has one.
pub async fn read_latest_of_users(db: &Connection, user_ids: &[UserId]) -> Result<Vec<StoredCart>, Error> {
    carts_from_rows(&db.query(READ_LATEST_OF_USERS, &[&user_ids]).await?)
}

/// Returns the id of a user's latest active cart.
pub async fn latest_of_user(db: &Connection, user_id: UserId) -> Result<Option<CartId>, Error> {
    Ok(db.query_opt(LATEST_OF_USER, &[&user_id]).await?.map(|row| row.get("id")))
}

/// Returns the id of the cart that contains this line.
pub async fn of_item(db: &Connection, item_id: CartItemId) -> Result<Option<CartId>, Error> {
    Ok(db.query_opt(OF_ITEM, &[&item_id]).await?.map(|row| row.get("cart_id")))
}

/// Locks carts and reads them, with both statements pipelined. Opens the transaction if it is not open yet.
pub async fn lock(tx: &Transaction, ids: &[CartId]) -> Result<Vec<StoredCart>, Error> {
    carts_from_rows(&lock_and_read(tx, READ, ids).await?)
}

async fn lock_and_read(tx: &Transaction, read: &ReadSql, ids: &[CartId]) -> Result<Vec<Row>, Error> {
    // Prepare both first, or the read could overtake the lock.
    tx.prepare(LOCK).await?;
    tx.prepare(read).await?;
    let params: [&(dyn database::ToSql + Sync); 1] = [&ids];
    Ok(try_join!(tx.open_with(LOCK, &params), tx.query(read, &params))?.1)
}

/// Locks and reads carts like [`lock`], and also returns the current revision of the pricing rules. A batch skips
/// carts that another transaction has locked; a request that runs alone waits for them.
pub async fn lock_with_revision(
    tx: &Transaction,
    ids: &[CartId],
    attempt: Attempt,
) -> Result<(Vec<StoredCart>, Option<Uuid>), Error> {
    let rows = match attempt {
        Attempt::Together => tx.open_with(LOCK_FREE, &[&ids]).await?,
        Attempt::Alone => lock_and_read(tx, READ_WITH_REVISION, ids).await?,
    };
    Ok((carts_from_rows(&rows)?, rows.first().and_then(|row| row.get("revision"))))
}

/// Stores a new cart without lines.
pub async fn create(tx: &Transaction, cart: &mut StoredCart) -> Result<(), Error> {
    let (currency, metadata) = (cart.cart.total.currency().code(), cart.cart.metadata.non_empty());
    let created = tx
        .query_one(
            CREATE,
            &[&cart.cart.id, &cart.cart.user_id, &currency, &metadata, &market(&cart.cart), &cart.cart.has_list_prices],
        )
        .await?;
    cart.cart.created_at = created.get("created_at");
    cart.cart.updated_at = cart.cart.created_at;
    Ok(())
}

/// A cart to be stored with its first line.
#[derive(Debug, Clone)]
pub struct NewCart {
    /// The cart.
    pub cart: Cart,
    /// The line.
    pub item: CartItem,
    /// Product version that the line's price came from.
    pub product_version: i64,
    /// The `ItemAddedToCart` event.
    pub draft: Draft,
    /// The trace that the request belongs to.
    pub trace: Option<TraceParent>,
}

/// Stores new carts with their first lines and records their events. Returns the creation time of each stored cart.
/// Skips carts whose product version has changed.
pub async fn create_with_items(tx: &Transaction, new: &[&NewCart]) -> Result<HashMap<CartId, DateTime<Utc>>, Error> {
    if new.is_empty() {
        return Ok(HashMap::new());
    }
    tx.note_traces(new.iter().filter_map(|new| Some((new.draft.envelope.event_id, new.trace?))));
    let traces = tx.traces_of(new.iter().map(|new| &new.draft));
    let is_sent = tx.has_direct_enqueue();
    let envelopes: Vec<String> = new
        .iter()
        .map(|new| serde_json::to_string(&new.draft.envelope))
        .collect::<Result<_, _>>()
        .map_err(Error::internal)?;
    let command = Command::new(if is_sent { CREATE_WITH_ITEMS_AND_SEND } else { CREATE_WITH_ITEMS })
        .column(new, |new| new.cart.id)
        .column(new, |new| new.cart.user_id)
        .column(new, |new| new.cart.total.decimal())
        .column(new, |new| new.cart.total.currency().code())
        .column(new, |new| new.item.id)
        .column(new, |new| new.item.product_id)
        .column(new, |new| new.product_version)
        .column(new, |new| new.item.quantity)
        .column(new, |new| new.item.unit_price.decimal())
        .column(new, |new| new.draft.envelope.event_id)
        .column(new, |new| new.draft.envelope.event_type.as_str())
        .column(new, |new| new.draft.envelope.aggregate_type.as_str())
        .column(new, |new| new.draft.envelope.correlation_id)
        .column(new, |new| new.draft.exchange.name())
        .column(new, |new| new.draft.routing_key)
        .with(&envelopes)
        .with(&traces)
        .column(new, |new| new.item.metadata.non_empty())
        .column(new, |new| market(&new.cart))
        .column(new, |new| new.cart.has_list_prices)
        .column(new, |new| inputs(&new.item));
    let (lease, seconds) = tx.pre_lease().unzip();
    let command = if is_sent { command } else { command.with(lease).with(seconds) };
    let rows = tx.run(&command).await?;
    let stored: HashMap<CartId, DateTime<Utc>> =
        rows.iter().map(|row| (row.get("id"), row.get("created_at"))).collect();
    match rows.first() {
        Some(row) if is_sent => tx.note_filled_queues(row.get::<_, Vec<String>>("queues")),
        Some(_) => {
            let drafts = new.iter().zip(&envelopes).enumerate();
            let recorded = drafts.filter(|(_, (new, _))| stored.contains_key(&new.cart.id));
            let trace = |index: usize| traces.as_ref()?[index].clone();
            tx.note_recorded(recorded.map(|(index, (new, envelope))| Recorded::of(&new.draft, envelope, trace(index))));
        }
        None => {}
    }
    Ok(stored)
}

/// Saves a cart, except for its lines, and returns the new update time.
pub async fn save(tx: &Transaction, stored: &StoredCart) -> Result<DateTime<Utc>, Error> {
    let cart = &stored.cart;
    let save = Command::named(SAVE)
        .set("id", cart.id)
        .set("user_id", cart.user_id)
        .set("status", cart.status.as_str())
        .set("total", cart.total.decimal())
        .set("currency", cart.total.currency().code())
        .set("version", stored.version)
        .set("order_id", stored.order_id)
        .set("discount_codes", Some(&stored.codes).filter(|codes| !codes.is_empty()))
        .set("metadata", cart.metadata.non_empty())
        .set("private_metadata", stored.private_metadata.entries.non_empty())
        .set("market", market(cart))
        .set("has_list_prices", cart.has_list_prices);
    let saved = tx.run(&save).await?;
    saved.first().map(|row| row.get("updated_at")).ok_or_else(|| Error::internal("a locked cart no longer exists"))
}

/// Saves the market and prices of a cart that has lines. Returns false if the cart has changed since it was read.
pub async fn save_prices(tx: &Transaction, stored: &StoredCart) -> Result<bool, Error> {
    let cart = &stored.cart;
    let (ids, prices): (Vec<_>, Vec<_>) = cart.items.iter().map(|item| (item.id, item.unit_price.decimal())).unzip();
    let (total, market, inputs) = (cart.total.decimal(), market(cart), Vec::from_iter(cart.items.iter().map(inputs)));
    Ok(tx
        .execute(
            SAVE_PRICES,
            &[&cart.id, &stored.version, &total, &market, &ids, &prices, &cart.has_list_prices, &inputs],
        )
        .await?
        > 0)
}

fn inputs(item: &CartItem) -> Option<Json<&Vec<LineInput>>> {
    (!item.inputs.is_empty()).then_some(Json(&item.inputs))
}

fn market(cart: &Cart) -> Option<Json<&Market>> {
    (!cart.market.is_default()).then_some(Json(&cart.market))
}

/// Saves only the cart's own metadata. Its update time stays.
pub async fn save_metadata(tx: &Transaction, stored: &StoredCart) -> Result<(), Error> {
    let (public, private) = (stored.cart.metadata.non_empty(), stored.private_metadata.entries.non_empty());
    tx.execute(SAVE_METADATA, &[&stored.cart.id, &public, &private]).await?;
    Ok(())
}

/// Inserts new lines, and updates the key, quantity, price and metadata of existing ones.
pub async fn put_items(tx: &Transaction, stored: &StoredCart, items: &[CartItem]) -> Result<(), Error> {
    let cart = &stored.cart;
    let command = Command::new(PUT_ITEMS)
        .column(items, |item| item.id)
        .with(cart.id)
        .column(items, CartItem::line_key)
        .column(items, |item| item.quantity)
        .column(items, |item| item.unit_price.decimal())
        .with(cart.total.currency().code())
        .column(items, |item| item.metadata.non_empty())
        .column(items, |item| stored.private_metadata.line(item.line_key()))
        .column(items, variant_id)
        .column(items, inputs);
    tx.run(&command).await?;
    Ok(())
}

/// The column `product_id` holds a line's key. `variant_id` holds its product, if that is not the key.
fn variant_id(item: &CartItem) -> Option<ProductId> {
    item.line_key.and(Some(item.product_id))
}

/// Deletes the stored lines that are no longer in `cart`.
pub async fn drop_other_items(tx: &Transaction, cart: &Cart) -> Result<(), Error> {
    let kept: Vec<CartItemId> = cart.items.iter().map(|item| item.id).collect();
    tx.execute(KEEP_ITEMS, &[&cart.id, &kept]).await?;
    Ok(())
}

/// Deletes a cart with its lines.
pub async fn delete(tx: &Transaction, id: CartId) -> Result<(), Error> {
    tx.execute(DELETE, &[&id]).await?;
    Ok(())
}

/// Marks up to `limit` carts that were unchanged for `idle` as abandoned, and returns their number.
pub async fn abandon(tx: &Transaction, idle: Duration, limit: i64) -> Result<u64, Error> {
    Ok(tx.execute(ABANDON, &[&idle.as_secs_f64(), &limit]).await?)
}

fn carts_from_rows(rows: &[Row]) -> Result<Vec<StoredCart>, Error> {
    let mut carts: Vec<StoredCart> = Vec::new();
    for row in rows {
        let id: CartId = row.get("id");
        if carts.last().is_none_or(|last| last.cart.id != id) {
            carts.push(cart(row, id)?);
        }
        let Some(last) = carts.last_mut() else { continue };
        if let Some(item_id) = row.get::<_, Option<CartItemId>>("item_id") {
            let item = item(row, item_id, last.cart.total.currency())?;
            last.cart.item_count += i64::from(item.quantity);
            if let Some(Json(details)) =
                row.try_get::<_, Option<Json<ProductDetails>>>("details").map_err(Error::internal)?
            {
                last.details.insert(item.product_id, details);
            }
            last.private_metadata.set_line(item.line_key(), row.get("item_private_metadata"));
            last.cart.items.push(item);
        }
    }
    Ok(carts)
}

fn cart(row: &Row, id: CartId) -> Result<StoredCart, Error> {
    let currency: Currency = row.get::<_, &str>("currency").parse().map_err(Error::internal)?;
    let cart = Cart {
        id,
        user_id: row.get("user_id"),
        status: row.get::<_, &str>("status").parse().map_err(|error: String| Error::internal(error))?,
        items: Vec::new(),
        total: Money::from_decimal(row.get("total"), currency).map_err(Error::internal)?,
        item_count: 0,
        created_at: row.get("created_at"),
        updated_at: row.get("updated_at"),
        metadata: row.get("metadata"),
        market: row.get::<_, Option<Json<_>>>("market").map(|Json(market)| market).unwrap_or_default(),
        has_list_prices: row.get("has_list_prices"),
        vat_id_check: row.get::<_, Option<Json<_>>>("vat_id_check").map(|Json(check)| check),
    };
    let codes = row.get::<_, Option<Vec<String>>>("discount_codes").unwrap_or_default();
    Ok(StoredCart {
        shipping_price: None,
        priced_by_staff: Vec::new(),
        cart,
        version: row.get("version"),
        order_id: row.get("order_id"),
        codes,
        quoted_discounts: row.get::<_, Option<_>>("quoted_discounts").unwrap_or_default(),
        details: HashMap::new(),
        private_metadata: MetadataWithLines { entries: row.get("private_metadata"), lines: Vec::new() },
    })
}

fn item(row: &Row, id: CartItemId, currency: Currency) -> Result<CartItem, Error> {
    let quantity: i32 = row.get("quantity");
    let unit_price = Money::from_decimal(row.get("price"), currency).map_err(Error::internal)?;
    Ok(CartItem {
        id,
        product_id: row.get("product_id"),
        line_key: row.get("line_key"),
        name: row.get("name"),
        sku: row.get("sku"),
        quantity,
        unit_price,
        line_total: unit_price.times(quantity.unsigned_abs()).map_err(Error::internal)?,
        metadata: row.get("item_metadata"),
        inputs: row.get::<_, Option<Json<_>>>("inputs").map(|Json(inputs)| inputs).unwrap_or_default(),
    })
}

/// Stores locked carts that gained a line or a code, and the changed `items`. Sets each cart's `updated_at`.
pub async fn save_additions(
    tx: &Transaction,
    changed: &mut [&mut StoredCart],
    items: &[(CartId, CartItem)],
) -> Result<(), Error> {
    if changed.is_empty() {
        return Ok(());
    }
    let rows = {
        let carts: &[&mut StoredCart] = changed;
        let command = Command::named(SAVE_ADDITIONS)
            .set_column("id", carts, |stored| stored.cart.id)
            .set_column("total", carts, |stored| stored.cart.total.decimal())
            .set_column("currency", carts, |stored| stored.cart.total.currency().code())
            .set_column("version", carts, |stored| stored.version)
            .set_column("codes", carts, |stored| serde_json::json!(stored.codes).to_string())
            .set_column("item_id", items, |(_, item)| item.id)
            .set_column("cart_id", items, |(cart_id, _)| *cart_id)
            .set_column("line_key", items, |(_, item)| item.line_key())
            .set_column("quantity", items, |(_, item)| item.quantity)
            .set_column("price", items, |(_, item)| item.unit_price.decimal())
            .set_column("item_currency", items, |(_, item)| item.unit_price.currency().code())
            .set_column("metadata", items, |(_, item)| item.metadata.non_empty())
            .set_column("has_list_prices", carts, |stored| stored.cart.has_list_prices)
            .set_column("variant_id", items, |(_, item)| variant_id(item))
            .set_column("inputs", items, |(_, item)| inputs(item));
        tx.run(&command).await?
    };
    let saved = rows.first().ok_or_else(|| Error::internal("a locked cart no longer exists"))?;
    for stored in changed {
        stored.cart.updated_at = saved.get("updated_at");
    }
    Ok(())
}
