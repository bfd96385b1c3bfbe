//! SQL for orders, sagas and timelines. Batches are passed as array parameters.

/// The condition on a row of `orders` that it waits for the shopper to pay.
macro_rules! awaiting_payment {
    () => {
        "(status = 'INVENTORY_RESERVED' AND payment_method IN ('hosted', 'paypal', 'bank_transfer') AND total > 0)"
    };
}

pub mod listing;
pub mod search;

use std::collections::{BTreeMap, HashMap};
use std::time::Duration;

use chrono::{DateTime, TimeDelta, Utc};
use database::{Command, Connection, Error, ReadSql, Row, ToSql, Transaction};
use events::{
    Address, AppliedRate, CartCheckoutInitiated, Charges, Currency, Envelope, EventId, Money, OrderId, OrderLine,
    OrderStatus, Percent, PricedLine, StockLine, StockReserved, TaxCategory, Tracking, UserId,
};
use orders_client::fulfillments::FulfillmentStatus;
use orders_client::{Order, OrderFilter, PaymentMethodKind, Timeline, TimelineEntry, is_cancellable};
use tokio_postgres::types::Json;
use uuid::Uuid;

use crate::OrdersConfig;
use crate::after_sale::fulfillments::model::item_units;
use crate::checkout::model::{self, Cause, Stored};
use crate::checkout::saga::State;
use crate::record::prices::{self, LineDetails, OrderDetails, Prices};
use crate::record::units::Units;

/// The columns that [`order_from`] reads. Never use `*`: PostgreSQL rejects a prepared statement whose result type has
/// changed, and the previous release keeps running after a migration.
macro_rules! order_columns {
    () => {
        concat!("payment_method, CASE WHEN ", awaiting_payment!(), "
             THEN (SELECT expires_at FROM saga_states WHERE order_id = orders.id) END AS payment_due_at, \
         id, user_id, cart_id, currency, status, test, version, subtotal, shipping_total, tax_total, included_tax, total, \
         shipping_address, saga_correlation_id, failure_code, failure_reason, created_at, updated_at, shipped_at, \
         delivered_at, cancelled_at, (SELECT tracking FROM parcels WHERE order_id = orders.id) AS tracking, \
         billing_address, terms_version, (SELECT number FROM order_keys WHERE order_id = orders.id) AS number, \
         priced_subtotal IS NOT DISTINCT FROM subtotal AS is_priced, price_details, metadata, customer_note, \
         newsletter_consent_at, balance_due, gift_card_total, payment_processing, edited, has_store_credit, vat_id_check")
    };
}

/// The columns that [`line_from`], [`priced_line_from`] and [`Units::of_row`] read.
macro_rules! item_columns {
    () => {
        "order_id, product_id, name, quantity, price, currency, sku, discount, gross, tax, tax_percent, tax_category, \
         price_details, shipped, cancelled, in_return, returned, credited, refunded, refund_failed, restocked, \
         metadata, edit_id, compare_at_price"
    };
}

/// The column for [`Stored::written_off`], of the order `o`. An order that can be cancelled has no parcel, so all its
/// restocked units are cancelled ones. The counts no longer change once its cancellation has begun.
macro_rules! written_off {
    () => {
        "CASE WHEN o.refunds_revision > 0 THEN (
            SELECT jsonb_agg(jsonb_build_object('product_id', product_id, 'quantity', units))
             FROM (SELECT product_id, sum(cancelled - restocked) AS units FROM order_items
                   WHERE order_id = o.id AND cancelled > restocked GROUP BY product_id) AS lost) END AS written_off"
    };
}

database::statements! {
    /// Inserts orders with their items and sagas. Existing orders are left unchanged. A trigger numbers the new ones.
    /// The saga's snapshot has no metadata, note, consent, network or VAT ID, so that the order holds the only copy.
    INSERT = "WITH placed AS (
            INSERT INTO orders (id, user_id, cart_id, currency, subtotal, shipping_total, tax_total, included_tax, total,
                                status, saga_correlation_id, payment_method, shipping_address, billing_address,
                                terms_version, priced_subtotal, price_details, tax_country, tax_region, metadata,
                                customer_note, newsletter_consent_at, network, gift_card_total, vat_id_check)
            SELECT id, user_id, cart_id, currency, total - shipping_total - tax_total, shipping_total, tax_total,
                   included_tax, total, 'PENDING', correlation_id, payment_method, address::jsonb, billing::jsonb,
                   terms_version, CASE WHEN is_priced THEN total - shipping_total - tax_total END, details::jsonb,
                   country, region, metadata, note, consent_at, network, gift_cards, vat_id
             FROM unnest($1::uuid[], $2::uuid[], $3::uuid[], $4::text[], $5::numeric[], $6::uuid[], $7::text[], $8::text[],
                        $19::numeric[], $20::numeric[], $21::numeric[], $22::text[], $23::uuid[], $24::boolean[],
                        $25::text[], $26::text[], $27::text[], $34::jsonb[], $36::text[], $37::timestamptz[], $38::uuid[], $39::numeric[],
                        $40::jsonb[])
                AS o (id, user_id, cart_id, currency, total, correlation_id, payment_method, address, shipping_total,
                      tax_total, included_tax, billing, terms_version, is_priced, details, country, region, metadata,
                      note, consent_at, network, gift_cards, vat_id)
            ON CONFLICT DO NOTHING RETURNING id, created_at),
        items AS (
            INSERT INTO order_items (order_id, product_id, name, quantity, price, currency, sku, discount, gross, tax,
                                     tax_percent, tax_category, price_details, metadata, compare_at_price)
            SELECT order_id, product_id, name, quantity, price, currency, sku, coalesce(discount, 0), gross, tax,
                   tax_percent, tax_category, details::jsonb, metadata, compare_at_price
            FROM unnest($9::uuid[], $10::uuid[], $11::text[], $12::int[], $13::numeric[], $14::text[], $18::text[],
                        $28::numeric[], $29::numeric[], $30::numeric[], $31::numeric[], $32::text[], $33::text[],
                        $35::jsonb[], $41::numeric[])
                WITH ORDINALITY AS i (order_id, product_id, name, quantity, price, currency, sku, discount, gross, tax,
                                      tax_percent, tax_category, details, metadata, compare_at_price, nth)
            WHERE order_id IN (SELECT id FROM placed)
            ORDER BY nth), -- discounts refer to lines by position
        sagas AS (
            INSERT INTO saga_states (id, correlation_id, status, order_id, payload, expires_at)
            SELECT id, correlation_id, 'PENDING', order_id,
                   payload::jsonb - '{metadata,private_metadata,customer_note,newsletter_consent_at,network}'::text[]
                       #- '{vat,buyer}',
                   now() + $17::float8 * interval '1 second'
            FROM unnest($15::uuid[], $6::uuid[], $1::uuid[], $16::text[]) AS s (id, correlation_id, order_id, payload)
            WHERE order_id IN (SELECT id FROM placed))
        SELECT id, created_at FROM placed";
    /// Locks in key order to avoid deadlocks between batches. Also locks the order row: if it were only joined, a
    /// transaction that waited for the lock would read a stale version.
    LOCK = concat!("SELECT s.order_id, s.correlation_id, s.status, s.ending, s.compensation_log, s.asked, o.version,
                   o.cancel_reason, o.has_parcels, s.payload, now() AS locked_at, ", written_off!(), ",
                   CASE WHEN o.payment_method IN ('hosted', 'paypal', 'bank_transfer', 'paid', 'cash_on_delivery',
                                                'pay_at_pickup', 'gift_card')
                        THEN (SELECT number FROM order_keys WHERE order_id = o.id) END AS number
        FROM saga_states s JOIN orders o ON o.id = s.order_id
        WHERE s.order_id = ANY ($1) ORDER BY s.order_id FOR NO KEY UPDATE OF s, o");
    LOCK_EXPIRED = concat!("SELECT s.order_id, s.correlation_id, s.status, s.ending, s.compensation_log, s.asked, o.version,
                           o.cancel_reason, o.has_parcels, s.payload, now() AS locked_at, NULL::text AS number,
                           ", written_off!(), "
        FROM saga_states s JOIN orders o ON o.id = s.order_id
        WHERE s.expires_at <= now() AND ($2::text[] IS NULL OR s.status = ANY ($2))
            AND s.status NOT IN ('CONFIRMED', 'SHIPPED', 'DELIVERED', 'COMPENSATED', 'CANCELLED') -- as the index has it
        ORDER BY s.expires_at LIMIT $1 FOR NO KEY UPDATE OF s, o SKIP LOCKED");
    /// Also updates the saga snapshot, so that the old address is not kept. The timeline entry contains no address,
    /// because timelines are retained longer than addresses.
    CORRECT_ADDRESS = "WITH snapshot AS (
            UPDATE saga_states SET payload = jsonb_set(payload, '{shipping_address}', $2)
                || jsonb_strip_nulls(jsonb_build_object('billing_address', $4::jsonb))
            WHERE order_id = $1),
        told AS (
            INSERT INTO timeline (order_id, event_id, event, service, at)
            VALUES ($1, $3, 'AddressCorrected', 'orders', now()))
        UPDATE orders SET shipping_address = $2, billing_address = coalesce($4::jsonb, billing_address),
            tax_country = coalesce(price_details #> '{shipping_method,taxed_at}', $2::jsonb) ->> 'country_code',
            tax_region = coalesce(price_details #> '{shipping_method,taxed_at}', $2::jsonb) ->> 'region_code',
            version = version + 1, updated_at = now()
        WHERE id = $1";
    REPRICE = "WITH snapshot AS (UPDATE saga_states SET payload = $2::text::jsonb WHERE order_id = $1),
        items AS (
            UPDATE order_items i
            SET price = line.price, discount = coalesce(line.discount, 0), gross = line.gross, tax = line.tax,
                tax_percent = line.tax_percent, tax_category = line.tax_category, price_details = line.details::jsonb
            FROM unnest($3::uuid[], $4::numeric[], $10::numeric[], $11::numeric[], $12::numeric[], $13::numeric[],
                        $14::text[], $15::text[])
                AS line (product_id, price, discount, gross, tax, tax_percent, tax_category, details)
            WHERE i.order_id = $1 AND i.product_id = line.product_id)
        UPDATE orders
        SET total = $5::numeric, tax_total = $6::numeric, included_tax = $7::numeric,
            subtotal = $5::numeric - shipping_total - $6::numeric,
            priced_subtotal = CASE WHEN $8::boolean THEN $5::numeric - shipping_total - $6::numeric END,
            price_details = $9::text::jsonb,
             gift_card_total = CASE WHEN gift_card_total > $5::numeric THEN $5::numeric ELSE gift_card_total END
        WHERE id = $1";
    SNAPSHOT = "SELECT payload FROM saga_states WHERE order_id = $1";
    ADDED_TAX_CLASSES = "SELECT DISTINCT price_details ->> 'tax_class' AS class FROM order_items
         WHERE order_id = $1 AND edit_id IS NOT NULL";
    POSTPONE = "UPDATE saga_states SET expires_at = now() + $2::float8 * interval '1 second' WHERE order_id = ANY ($1)";
    /// Saves the new saga and order states, and their timeline entries.
    SAVE = "WITH moved AS (
            SELECT * FROM unnest($1::uuid[], $2::text[], $3::text[], $4::text[], $5::int[], $6::float8[], $7::text[],
                                 $8::bigint[], $9::text[], $10::text[], $11::text[], $18::boolean[])
                AS m (order_id, saga_status, ending, owed, asked, patience_s, status, version, failure_code,
                      failure_reason, cancel_reason, test)),
        saga AS (
            UPDATE saga_states s
            SET status = m.saga_status, ending = m.ending, compensation_log = string_to_array(m.owed, ','),
                asked = m.asked, updated_at = now(), expires_at = now() + m.patience_s * interval '1 second'
            FROM moved m WHERE s.order_id = m.order_id),
        told AS (
            INSERT INTO timeline (order_id, event_id, event, service, detail, at)
            SELECT * FROM unnest($12::uuid[], $13::uuid[], $14::text[], $15::text[], $16::text[], $17::timestamptz[])
            ON CONFLICT DO NOTHING)
        UPDATE orders o
        SET status = m.status, version = m.version, updated_at = now(), test = o.test OR m.test, payment_processing = false,
             balance_due = CASE WHEN o.status <> 'INVENTORY_RESERVED' AND m.status IN ('CONFIRMED', 'SHIPPED', 'DELIVERED')
                                THEN o.balance_due END,
            network = CASE WHEN m.status IN ('PENDING', 'CART_VALIDATED', 'INVENTORY_RESERVED') THEN o.network END,
            failure_code = coalesce(o.failure_code, m.failure_code),
            failure_reason = coalesce(o.failure_reason, m.failure_reason),
            cancel_reason = coalesce(o.cancel_reason, m.cancel_reason),
            shipped_at = CASE WHEN m.status IN ('SHIPPED', 'DELIVERED') THEN coalesce(o.shipped_at, now()) ELSE o.shipped_at END,
            delivered_at = CASE WHEN m.status = 'DELIVERED' THEN coalesce(o.delivered_at, now()) ELSE o.delivered_at END,
            cancelled_at = CASE WHEN m.status = 'CANCELLED' THEN coalesce(o.cancelled_at, now()) ELSE o.cancelled_at END
        FROM moved m WHERE o.id = m.order_id";
    SET_BALANCE = "UPDATE orders SET balance_due = $2 WHERE id = $1 AND status = 'CONFIRMED'";
    /// The payment's result may have arrived in the same batch.
    DELAY = "WITH saga AS (
             UPDATE saga_states SET expires_at = greatest(expires_at, $2) WHERE order_id = $1 AND status = 'INVENTORY_RESERVED')
         UPDATE orders SET payment_processing = true WHERE id = $1 AND status = 'INVENTORY_RESERVED'";
    BEGIN_COMPENSATIONS = "INSERT INTO compensation_log (order_id, saga_correlation_id, compensation_event, compensation_payload, status)
        SELECT order_id, correlation_id, event, payload::jsonb, 'requested'
        FROM unnest($1::uuid[], $2::uuid[], $3::text[], $4::text[]) AS u (order_id, correlation_id, event, payload)
        ON CONFLICT (order_id, compensation_event) DO NOTHING";
    END_COMPENSATIONS = "UPDATE compensation_log l SET status = 'completed', completed_at = now()
        FROM unnest($1::uuid[], $2::text[]) AS u (order_id, event)
        WHERE l.order_id = u.order_id AND l.compensation_event = u.event AND l.status = 'requested'";
    HOLD = "INSERT INTO inventory_reservations (order_id, product_id, quantity, reservation_id, expires_at, status,
                                            fulfilled_at, released_at)
        SELECT order_id, product_id, quantity, reservation_id, expires_at, status,
               CASE WHEN status = 'committed' THEN now() END, CASE WHEN status = 'released' THEN now() END
        FROM unnest($1::uuid[], $2::uuid[], $3::int[], $4::uuid[], $5::timestamptz[], $6::text[])
            AS h (order_id, product_id, quantity, reservation_id, expires_at, status)
        ON CONFLICT (order_id, product_id) DO NOTHING";
    COMMIT_HOLDS = "UPDATE inventory_reservations SET status = 'committed', fulfilled_at = now()
        WHERE order_id = ANY ($1) AND status = 'held'";
    RELEASE_HOLDS = "UPDATE inventory_reservations SET status = 'released', released_at = now()
        WHERE order_id = ANY ($1) AND status IN ('held', 'committed')";
    ORDER = concat!("SELECT ", order_columns!(), " FROM orders WHERE id = $1");
    BY_ID = concat!("SELECT ", order_columns!(), " FROM orders WHERE id = ANY ($1)");
    ORDERS = concat!("SELECT ", order_columns!(), " FROM orders
        WHERE ($1::uuid IS NULL OR user_id = $1) AND ($2::text IS NULL OR status = $2) AND ($3::uuid IS NULL OR id < $3)
          AND ($5::uuid[] IS NULL OR id = ANY ($5))
          AND ($6::timestamptz IS NULL OR created_at >= $6) AND ($7::timestamptz IS NULL OR created_at < $7)
          AND ($8::uuid IS NULL OR id >= $8) AND ($9::uuid IS NULL OR id < $9)
          AND ($10::boolean IS NULL OR ", awaiting_payment!(), " = $10) AND ($11::boolean IS NULL OR test = $11)
        ORDER BY id DESC LIMIT $4");
    COUNT_AWAITING_PAYMENT = concat!("SELECT count(*) AS orders FROM orders WHERE ", awaiting_payment!());
    ORDERS_OF_USERS = concat!("SELECT of_user.* FROM unnest($1::uuid[]) AS users (id) CROSS JOIN LATERAL (
            SELECT ", order_columns!(), " FROM orders WHERE user_id = users.id AND ($2::uuid IS NULL OR id < $2)
            ORDER BY id DESC LIMIT $3) AS of_user
        ORDER BY id DESC");
    NUMBERS = "SELECT order_id, number FROM order_keys WHERE order_id = ANY ($1)";
    /// Separate statement for a single order, so that one generic plan serves every order.
    ITEMS_OF_ONE = concat!("SELECT ", item_columns!(), " FROM order_items
        WHERE order_id = $1 ORDER BY id");
    ITEMS = concat!("SELECT ", item_columns!(), " FROM order_items
        WHERE order_id = ANY ($1) ORDER BY order_id, id");
    /// Sorted by arrival rather than by timestamp, because the services' clocks differ.
    TIMELINE = "SELECT event, service, detail, at FROM timeline WHERE order_id = $1 ORDER BY heard";
    MARK_CANCELLED_BY_STAFF = "UPDATE orders SET cancelled_by_staff = true WHERE id = $1";
    /// A shopper does not get the reason of a cancellation by staff. For one that an earlier release made, only the
    /// audit entry shows that.
    TIMELINES = "SELECT t.order_id, o.user_id, t.event, t.service, t.at, t.detail,
               t.event = 'OrderCancelled' AND (o.cancelled_by_staff OR EXISTS (
                   SELECT FROM operator_acts a WHERE a.subject_id = o.id AND a.action = 'order.cancel' OFFSET 0))
               AS has_staff_detail
        FROM orders o CROSS JOIN LATERAL (SELECT * FROM timeline WHERE order_id = o.id OFFSET 0) t
        WHERE o.id = ANY ($1) ORDER BY t.order_id, t.heard";
}

/// The values that the database gives a new order.
pub struct Inserted {
    /// Order number.
    pub number: Option<String>,
    /// Creation time.
    pub at: DateTime<Utc>,
}

/// Inserts the orders that do not exist yet, in one round trip. Returns the new ones.
pub async fn insert(
    tx: &Transaction,
    checkouts: impl IntoIterator<Item = &CartCheckoutInitiated>,
    patience: Duration,
) -> Result<HashMap<OrderId, Inserted>, Error> {
    // Sort by key to avoid deadlocks between batches, and drop duplicates.
    let checkouts: BTreeMap<OrderId, &CartCheckoutInitiated> =
        checkouts.into_iter().map(|it| (it.order_id, it)).collect();
    let lines = || checkouts.values().flat_map(|it| it.lines.iter().map(|line| (it.order_id, line)));
    let charges = || checkouts.values().map(|it| it.due());
    let breakdowns: Vec<Option<Prices>> = checkouts.values().copied().map(Prices::of).collect();
    let priced: Vec<Option<&PricedLine>> =
        checkouts.values().zip(&breakdowns).flat_map(|(it, prices)| priced_lines(it, prices.as_ref())).collect();
    let insert = Command::new(INSERT)
        .column(checkouts.keys(), |id| *id)
        .column(checkouts.values(), |it| it.user_id)
        .column(checkouts.values(), |it| it.cart_id)
        .column(checkouts.values(), |it| it.total.currency().code())
        .column(checkouts.values(), |it| it.total.decimal())
        .column(checkouts.values(), |it| it.correlation_id)
        .column(checkouts.values(), |it| it.payment_method.as_str())
        .column(checkouts.values(), |it| json(&it.shipping_address))
        .column(lines(), |(order_id, _)| order_id)
        .column(lines(), |(_, line)| line.product_id)
        .column(lines(), |(_, line)| line.name.as_str())
        .column(lines(), |(_, line)| line.quantity.cast_signed())
        .column(lines(), |(_, line)| line.unit_price.decimal())
        .column(lines(), |(_, line)| line.unit_price.currency().code())
        .column(checkouts.values(), |_| Uuid::now_v7())
        .column(checkouts.values(), json)
        .with(patience.as_secs_f64())
        .column(lines(), |(_, line)| line.sku.as_deref())
        .column(charges(), |it| it.shipping_total.decimal())
        .column(charges(), |it| it.tax_total.decimal())
        .column(charges(), |it| it.included_tax.decimal())
        .column(checkouts.values(), |it| it.billing_address.as_ref().map(json))
        .column(checkouts.values(), |it| it.terms_version)
        .column(&breakdowns, Option::is_some)
        .column(&breakdowns, |it| it.as_ref().and_then(|prices| json_unless_default(&prices.details)))
        .column(checkouts.values(), |it| {
            it.pickup_region().map_or(&it.shipping_address.country_code, |at| &at.country_code)
        })
        .column(checkouts.values(), |it| {
            it.pickup_region().map_or(&it.shipping_address.region_code, |at| &at.region_code)
        });
    let line_metadata = checkouts.values().flat_map(|it| it.lines.iter().map(|line| it.metadata.line(line.product_id)));
    let insert = with_priced_lines(insert, &priced)
        .column(checkouts.values(), |it| it.metadata.entries.non_empty())
        .with(line_metadata.collect::<Vec<_>>())
        .column(checkouts.values(), |it| it.customer_note.as_deref())
        .column(checkouts.values(), |it| it.newsletter_consent_at)
        .column(checkouts.values(), |it| it.network)
        .column(checkouts.values(), |it| model::gift_card_total(it).map(Money::decimal))
        .column(checkouts.values(), |it| it.vat.buyer.as_ref().map(Json))
        .column(lines(), |(_, line)| line.compare_at_price.map(Money::decimal));
    let rows = tx.all(&[insert, Command::new(NUMBERS).column(checkouts.keys(), |id| *id)]).await?;
    let mut numbers: HashMap<OrderId, String> =
        rows[1].iter().map(|row| (row.get("order_id"), row.get("number"))).collect();
    let inserted = |row: &Row| {
        let id: OrderId = row.get("id");
        (id, Inserted { number: numbers.remove(&id), at: row.get("created_at") })
    };
    Ok(rows[0].iter().map(inserted).collect())
}

/// Reads a column whose text names a variant of an enum.
pub fn variant<T: serde::de::DeserializeOwned>(row: &Row, column: &str) -> T {
    serde_json::from_value(row.get::<_, &str>(column).into()).expect("the statement returns only known names")
}

fn json(value: &impl serde::Serialize) -> String {
    serde_json::to_string(value).expect("event types serialise to JSON")
}

fn json_unless_default<T: serde::Serialize + Default + PartialEq>(value: &T) -> Option<String> {
    (*value != T::default()).then(|| json(value))
}

/// Returns one entry for each line of the checkout.
fn priced_lines<'a>(checkout: &CartCheckoutInitiated, prices: Option<&'a Prices>) -> Vec<Option<&'a PricedLine>> {
    (0..checkout.lines.len()).map(|at| prices?.lines.get(at)).collect()
}

/// Adds the array parameters `discount`, `gross`, `tax`, `tax_percent`, `tax_category` and `price_details`.
pub fn with_priced_lines<'a>(command: Command<'a>, lines: &[Option<&PricedLine>]) -> Command<'a> {
    let lines = || lines.iter().copied();
    command
        .column(lines(), |line| line.map(|line| line.discount.decimal()))
        .column(lines(), |line| line.map(|line| line.gross.decimal()))
        .column(lines(), |line| line.map(|line| line.tax.decimal()))
        .column(lines(), |line| Some(line?.rate.as_ref()?.percent.decimal()))
        .column(lines(), |line| Some(line?.rate.as_ref()?.category.code()))
        .column(lines(), |line| json_unless_default(&LineDetails::of(line?)))
}

/// Locked sagas by order id. A saga with an invalid row maps to the error, and cannot advance until it is repaired.
pub type Locked = BTreeMap<OrderId, Result<Stored, String>>;

/// Locks the sagas of these orders until the transaction ends.
pub async fn lock(tx: &Transaction, orders: &[OrderId]) -> Result<Locked, Error> {
    locked(&tx.query(LOCK, &[&orders]).await?)
}

/// Locks up to `limit` expired sagas, skipping locked ones. `only` restricts them to the given states.
pub async fn lock_expired(tx: &Transaction, only: Option<&[&str]>, limit: i64) -> Result<Locked, Error> {
    locked(&tx.query(LOCK_EXPIRED, &[&limit, &only]).await?)
}

/// Parses rows individually, so that one invalid row does not block the others.
fn locked(rows: &[Row]) -> Result<Locked, Error> {
    rows.iter().map(|row| Ok((row.try_get("order_id")?, stored(row)))).collect()
}

fn stored(row: &Row) -> Result<Stored, String> {
    let read = || -> Result<Option<Stored>, tokio_postgres::Error> {
        let status: String = row.try_get("status")?;
        let ending: Option<String> = row.try_get("ending")?;
        let pending: Vec<String> = row.try_get("compensation_log")?;
        let Some(state) = model::state_from(&status, ending.as_deref(), &pending, row.try_get("asked")?) else {
            return Ok(None);
        };
        let is_partly_shipped = state == State::Confirmed && row.try_get("has_parcels")?;
        let state = if is_partly_shipped { State::PartlyShipped } else { state };
        let Json(snapshot) = row.try_get::<_, Json<CartCheckoutInitiated>>("payload")?;
        let written_off: Option<Json<Vec<StockLine>>> = row.try_get("written_off")?;
        Ok(Some(Stored {
            written_off: written_off.map(|Json(lines)| lines).unwrap_or_default(),
            order_id: row.try_get("order_id")?,
            correlation_id: row.try_get("correlation_id")?,
            state,
            version: row.try_get("version")?,
            failure: None,
            test: false,
            cancel_reason: row.try_get("cancel_reason")?,
            number: row.try_get("number")?,
            locked_at: row.try_get("locked_at")?,
            snapshot,
        }))
    };
    read()
        .map_err(|error| error.to_string())?
        .ok_or_else(|| "the columns status, ending, compensation_log and asked are inconsistent".to_owned())
}

/// Loads an order's checkout snapshot without locking it.
pub async fn snapshot(db: &Connection, id: OrderId) -> Result<Option<CartCheckoutInitiated>, Error> {
    let Some(row) = db.query(SNAPSHOT, &[&id]).await?.pop() else { return Ok(None) };
    Ok(Some(row.try_get::<_, Json<CartCheckoutInitiated>>("payload")?.0))
}

/// Returns the tax classes of the lines that edits added, which the snapshot lacks.
pub async fn added_tax_classes(db: &Connection, id: OrderId) -> Result<Vec<String>, Error> {
    let class = |row: &Row| row.get::<_, Option<&str>>("class").unwrap_or(events::STANDARD_TAX_CLASS).to_owned();
    Ok(db.query(ADDED_TAX_CLASSES, &[&id]).await?.iter().map(class).collect())
}

/// Changes an order's shipping address, and its billing address if one is given.
pub async fn correct_address(
    tx: &Transaction,
    id: OrderId,
    address: &Address,
    billing: Option<&Address>,
) -> Result<(), Error> {
    tx.execute(CORRECT_ADDRESS, &[&id, &Json(address), &EventId::new(), &billing.map(Json)]).await?;
    Ok(())
}

/// Sets the deadline of these sagas to `patience` from now.
pub async fn postpone(tx: &Transaction, orders: &[OrderId], patience: Duration) -> Result<(), Error> {
    if !orders.is_empty() {
        tx.execute(POSTPONE, &[&orders, &patience.as_secs_f64()]).await?;
    }
    Ok(())
}

/// Builds the command that saves new saga and order states and appends timeline entries.
pub fn save<'a>(config: &OrdersConfig, moved: &[&'a Stored], happened: &'a [NewTimelineEntry]) -> Command<'a> {
    let states: Vec<_> = moved.iter().map(|saga| model::columns(&saga.state)).collect();
    Command::new(SAVE)
        .column(moved, |saga| saga.order_id)
        .column(&states, |(status, ..)| *status)
        .column(&states, |(_, ending, ..)| *ending)
        .column(&states, |(_, _, pending, _)| pending.join(","))
        .column(&states, |(.., asked)| *asked)
        .column(moved, |saga| model::deadline_of(saga, config).map(|patience| patience.as_secs_f64()))
        .column(moved, |saga| saga.state.order_status().as_str())
        .column(moved, |saga| saga.version)
        .column(moved, |saga| saga.failure.as_ref().map(|failure| failure.code.as_str()))
        .column(moved, |saga| saga.failure.as_ref().map(|failure| failure.reason.as_str()))
        .column(moved, |saga| saga.cancel_reason.as_deref())
        .column(happened, |it| it.order_id)
        .column(happened, |it| it.cause.event_id)
        .column(happened, |it| it.cause.event.as_str())
        .column(happened, |it| it.cause.service.as_str())
        .column(happened, |it| it.detail.as_deref())
        .column(happened, |it| it.cause.at)
        .column(moved, |saga| saga.test)
}

/// Builds the command that replaces an order's prices and amounts with those of this snapshot.
pub fn reprice(snapshot: &CartCheckoutInitiated) -> Command<'_> {
    let breakdown = Prices::of(snapshot);
    let command = Command::new(REPRICE)
        .with(snapshot.order_id)
        .with(json(snapshot))
        .column(&snapshot.lines, |line| line.product_id)
        .column(&snapshot.lines, |line| line.unit_price.decimal())
        .with(snapshot.total.decimal())
        .with(snapshot.due().tax_total.decimal())
        .with(snapshot.due().included_tax.decimal())
        .with(breakdown.is_some())
        .with(breakdown.as_ref().and_then(|prices| json_unless_default(&prices.details)));
    with_priced_lines(command, &priced_lines(snapshot, breakdown.as_ref()))
}

/// Builds the command that gives a newly confirmed order its balance.
pub fn set_balance(id: OrderId, due: Money) -> Command<'static> {
    Command::new(SET_BALANCE).with(id).with(due.decimal())
}

/// Builds the command that lets an order wait for its delayed payment.
pub fn delay(id: OrderId, due_at: DateTime<Utc>) -> Command<'static> {
    Command::new(DELAY).with(id).with(due_at)
}

/// A new timeline entry.
pub struct NewTimelineEntry {
    /// Order id.
    pub order_id: OrderId,
    /// The event to record.
    pub cause: Cause,
    /// Additional detail, such as a failure code or cancellation reason.
    pub detail: Option<String>,
}

/// Builds the command that logs compensation requests. A repeated request is logged once.
pub fn begin_compensations(requests: &[Envelope]) -> Option<Command<'_>> {
    (!requests.is_empty()).then(|| {
        Command::new(BEGIN_COMPENSATIONS)
            .column(requests, |it| it.aggregate_id)
            .column(requests, |it| it.correlation_id)
            .column(requests, |it| it.event_type.as_str())
            .column(requests, |it| it.payload.get())
    })
}

/// Builds the command that marks compensations as completed, given order ids and request event types.
pub fn end_compensations<'a>(completed: &[(OrderId, &'a str)]) -> Option<Command<'a>> {
    (!completed.is_empty()).then(|| {
        Command::new(END_COMPENSATIONS).column(completed, |(id, _)| *id).column(completed, |(_, event)| *event)
    })
}

/// Builds the command that records stock reservations on their orders, each with its status.
pub fn record_reservations<'a>(holds: &[(&'a StockReserved, &'a str)]) -> Option<Command<'a>> {
    let lines = || holds.iter().flat_map(|(hold, status)| hold.lines.iter().map(move |line| (hold, line, *status)));
    (!holds.is_empty()).then(|| {
        Command::new(HOLD)
            .column(lines(), |(hold, ..)| hold.order_id)
            .column(lines(), |(_, line, _)| line.product_id)
            .column(lines(), |(_, line, _)| line.quantity.cast_signed())
            .column(lines(), |(hold, ..)| hold.reservation_id)
            .column(lines(), |(hold, ..)| hold.expires_at)
            .column(lines(), |(.., status)| status)
    })
}

/// Builds the command that marks these orders' stock reservations as committed.
pub fn commit_reservations(orders: &[OrderId]) -> Option<Command<'_>> {
    (!orders.is_empty()).then(|| Command::new(COMMIT_HOLDS).with(orders))
}

/// Builds the command that marks these orders' stock reservations as released.
pub fn release_reservations(orders: &[OrderId]) -> Option<Command<'_>> {
    (!orders.is_empty()).then(|| Command::new(RELEASE_HOLDS).with(orders))
}

/// Loads one order with its items.
pub async fn order(db: &Connection, id: OrderId) -> Result<Option<Order>, Error> {
    Ok(by_id(db, &[id]).await?.remove(&id))
}

/// Loads orders with their items in one round trip. Unknown ids are omitted.
pub async fn by_id(db: &Connection, ids: &[OrderId]) -> Result<HashMap<OrderId, Order>, Error> {
    let rows = match ids {
        [] => return Ok(HashMap::new()),
        [id] => db.all(&[ORDER, ITEMS_OF_ONE].map(|sql| Command::read(sql).with(id))).await?,
        _ => db.all_by_keys(&[BY_ID, ITEMS].map(|sql| Command::read(sql).with(ids))).await?,
    };
    Ok(orders_from(&rows[0], &rows[1])?.into_iter().map(|order| (order.id, order)).collect())
}

/// Lists the orders that match `filter`, newest first, with their items.
pub async fn orders(
    db: &Connection,
    filter: &OrderFilter,
    after: Option<OrderId>,
    rows: i64,
) -> Result<Vec<Order>, Error> {
    let about = search::candidates(db, filter, after, rows).await?;
    let status = filter.status.map(OrderStatus::as_str);
    let (first, last) = id_range(filter.from, filter.to);
    let parameters: [&(dyn ToSql + Sync); 11] = [
        &filter.user_id,
        &status,
        &after,
        &rows,
        &about,
        &filter.from,
        &filter.to,
        &first,
        &last,
        &filter.awaiting_payment,
        &filter.test,
    ];
    with_items(db, ORDERS, &parameters).await
}

/// Counts the orders that wait for the shopper to pay.
pub async fn count_awaiting_payment(db: &Connection) -> Result<i64, Error> {
    Ok(db.query_one(COUNT_AWAITING_PAYMENT, &[]).await?.get("orders"))
}

/// Returns bounds for the ids of orders placed in a period, to narrow an index scan. The id is generated at checkout,
/// and the order is stored at most a month later (if its event was replayed). Clock skew is less than a day.
pub fn id_range(from: Option<DateTime<Utc>>, to: Option<DateTime<Utc>>) -> (Option<Uuid>, Option<Uuid>) {
    let first = from.and_then(|from| from.checked_sub_signed(TimeDelta::days(32))).map(first_id_of);
    let last = to.and_then(|to| to.checked_add_signed(TimeDelta::days(1))).map(first_id_of);
    (first, last)
}

/// Returns a lower bound for UUIDv7 values generated at or after `time`.
pub fn first_id_of(time: DateTime<Utc>) -> Uuid {
    Uuid::from_u128(u128::from(u64::try_from(time.timestamp_millis()).unwrap_or(0)) << 80)
}

/// Lists up to `rows` orders for each user, newest first, with their items.
pub async fn orders_of_users(
    db: &Connection,
    users: &[UserId],
    after: Option<OrderId>,
    rows: i64,
) -> Result<Vec<Order>, Error> {
    with_items(db, ORDERS_OF_USERS, &[&users, &after, &rows]).await
}

/// Loads the orders that `sql` selects, with their items.
async fn with_items(db: &Connection, sql: &ReadSql, parameters: &[&(dyn ToSql + Sync)]) -> Result<Vec<Order>, Error> {
    db.snapshot(Box::pin(async {
        let rows = db.query(sql, parameters).await?;
        let ids: Vec<OrderId> = rows.iter().map(|row| row.get("id")).collect();
        orders_from(&rows, &db.query(ITEMS, &[&ids]).await?)
    }))
    .await
}

fn orders_from(rows: &[Row], items: &[Row]) -> Result<Vec<Order>, Error> {
    let mut of_orders: HashMap<OrderId, Vec<&Row>> = HashMap::with_capacity(rows.len());
    for item in items {
        of_orders.entry(item.try_get("order_id")?).or_default().push(item);
    }
    rows.iter().map(|row| order_from(row, &of_orders.remove(&row.get("id")).unwrap_or_default())).collect()
}

fn order_from(row: &Row, items: &[&Row]) -> Result<Order, Error> {
    let money = |column: &str| money(row, column);
    let status: OrderStatus =
        row.try_get::<_, String>("status")?.parse().expect("the column's CHECK allows only known states");
    let id: OrderId = row.try_get("id")?;
    let lines: Vec<OrderLine> = items.iter().copied().map(line_from).collect::<Result<_, _>>()?;
    let charges = Charges {
        shipping_total: money("shipping_total")?,
        tax_total: money("tax_total")?,
        included_tax: money("included_tax")?,
    };
    let breakdown = stored_prices(row, items)?.or_else(|| Prices::allocated(&lines, charges));
    let shipping_address: Option<Json<Address>> = row.try_get("shipping_address")?;
    let shipping_address = shipping_address.map(|Json(address)| address);
    let payment_due_at: Option<DateTime<Utc>> = row.try_get("payment_due_at")?;
    let optional =
        |column: &str| row.try_get::<_, Option<rust_decimal::Decimal>>(column)?.map(|_| money(column)).transpose();
    let mut order = Order {
        id,
        number: row.try_get("number")?,
        user_id: row.try_get("user_id")?,
        cart_id: row.try_get("cart_id")?,
        status,
        test: row.try_get("test")?,
        cancellable: is_cancellable(status),
        fulfillment_status: None,
        payment_method_kind: PaymentMethodKind::of(row.try_get("payment_method")?),
        paid_to_staff: row.try_get::<_, &str>("payment_method")? == events::payment_method::PAID,
        payment_method: method_beyond_kind(row.try_get("payment_method")?),
        payment_processing: row.try_get("payment_processing")?,
        balance_due: optional("balance_due")?,
        gift_card_total: optional("gift_card_total")?,
        edited: row.try_get("edited")?,
        has_store_credit: row.try_get("has_store_credit")?,
        awaiting_payment: payment_due_at.is_some(),
        payment_due_at,
        bank_transfer: None,
        version: row.try_get("version")?,
        items: lines.into_iter().map(|line| prices::item(id, line)).collect(),
        items_total: None,
        discount_total: None,
        shipping_discount: None,
        discounts: Vec::new(),
        tax_lines: Vec::new(),
        shipping_method: None,
        requires_shipping: true,
        subtotal: money("subtotal")?,
        shipping_total: charges.shipping_total,
        tax_total: charges.tax_total,
        included_tax: Some(charges.included_tax),
        total: money("total")?,
        address_stamp: shipping_address.as_ref().map(model::address_fingerprint),
        shipping_address,
        billing_address: row.try_get::<_, Option<Json<Address>>>("billing_address")?.map(|Json(address)| address),
        correlation_id: row.try_get("saga_correlation_id")?,
        failure_code: row.try_get("failure_code")?,
        failure_reason: row.try_get("failure_reason")?,
        terms_version: row.try_get("terms_version")?,
        customer_note: row.try_get("customer_note")?,
        newsletter_consent_at: row.try_get("newsletter_consent_at")?,
        vat_id_check: row.try_get::<_, Option<Json<_>>>("vat_id_check")?.map(|Json(check)| check),
        created_at: row.try_get("created_at")?,
        updated_at: row.try_get("updated_at")?,
        shipped_at: row.try_get("shipped_at")?,
        tracking: row.try_get::<_, Option<Json<Tracking>>>("tracking")?.map(|Json(tracking)| tracking),
        delivered_at: row.try_get("delivered_at")?,
        cancelled_at: row.try_get("cancelled_at")?,
        metadata: row.try_get("metadata")?,
    };
    if let Some(breakdown) = breakdown {
        breakdown.fill(&mut order);
    }
    for (item, row) in order.items.iter_mut().zip(items) {
        let units = item_units(status, Units::of_row(row)?);
        order.cancellable &= units.shipped == 0;
        item.units = Some(units);
        if let Some(edit_id) = row.try_get("edit_id")? {
            prices::mark_added(item, id, edit_id);
        }
        item.metadata = row.try_get("metadata")?;
    }
    order.fulfillment_status = Some(FulfillmentStatus::of(status, &order.items));
    Ok(order)
}

/// Returns [`Order::payment_method`].
pub fn method_beyond_kind(method: &str) -> Option<String> {
    use events::payment_method::{GIFT_CARD, PAYPAL, is_pay_later};
    (is_pay_later(method) || matches!(method, PAYPAL | GIFT_CARD)).then(|| method.to_owned())
}

fn line_from(item: &Row) -> Result<OrderLine, Error> {
    let compare_at_price: Option<rust_decimal::Decimal> = item.try_get("compare_at_price")?;
    Ok(OrderLine {
        product_id: item.try_get("product_id")?,
        name: item.try_get("name")?,
        sku: item.try_get("sku")?,
        quantity: item.try_get::<_, i32>("quantity")?.cast_unsigned(),
        unit_price: money(item, "price")?,
        compare_at_price: compare_at_price.map(|_| money(item, "compare_at_price")).transpose()?,
        discount: None,
        by_staff: None,
    })
}

/// Reads an order's breakdown. `None` if the previous release stored or repriced the order.
fn stored_prices(row: &Row, items: &[&Row]) -> Result<Option<Prices>, Error> {
    if !row.try_get::<_, bool>("is_priced")? {
        return Ok(None);
    }
    let details = row.try_get::<_, Option<Json<OrderDetails>>>("price_details")?.map(|Json(details)| details);
    let lines = items.iter().copied().map(priced_line_from).collect::<Result<_, _>>()?;
    Ok(Some(Prices { lines, details: details.unwrap_or_default() }))
}

fn priced_line_from(item: &Row) -> Result<PricedLine, Error> {
    let details = item.try_get::<_, Option<Json<LineDetails>>>("price_details")?.map(|Json(details)| details);
    let LineDetails {
        tax_name,
        exact_percent,
        tax_components,
        exemption_reason,
        reverse_charge,
        shipping_rate,
        tax_class,
        needs_no_shipping,
    } = details.unwrap_or_default();
    let percent = item.try_get::<_, Option<rust_decimal::Decimal>>("tax_percent")?.and_then(Percent::from_decimal);
    let category = item.try_get::<_, Option<&str>>("tax_category")?.and_then(TaxCategory::from_code);
    let rate = |(percent, category)| AppliedRate {
        percent,
        category,
        name: tax_name,
        exemption_reason,
        components: tax_components,
        reverse_charge,
    };
    Ok(PricedLine {
        discount: money(item, "discount")?,
        gross: money(item, "gross")?,
        tax: money(item, "tax")?,
        rate: exact_percent.or(percent).zip(category).map(rate),
        shipping_rate,
        tax_class,
        needs_no_shipping,
    })
}

/// Reads an amount in the currency of the row's column `currency`.
pub fn money(row: &Row, column: &str) -> Result<Money, Error> {
    let currency: Currency = row.try_get::<_, String>("currency")?.parse().expect("only known currencies are written");
    Ok(Money::from_decimal(row.try_get(column)?, currency).expect("amounts are written with their currency's digits"))
}

/// Loads an order's timeline, oldest first.
pub async fn timeline(db: &Connection, id: OrderId) -> Result<Vec<TimelineEntry>, Error> {
    Ok(db.query(TIMELINE, &[&id]).await?.iter().map(entry).collect())
}

/// Records that staff cancelled a locked order, so that its shopper cannot read the reason.
pub async fn mark_cancelled_by_staff(tx: &Transaction, id: OrderId) -> Result<(), Error> {
    tx.execute(MARK_CANCELLED_BY_STAFF, &[&id]).await?;
    Ok(())
}

/// The key of a timeline: its order, and the shopper who reads it, or `None` for staff.
pub type TimelineKey = (OrderId, Option<UserId>);

/// Loads several timelines, each oldest first. A shopper gets only those of their own orders.
pub async fn timelines(db: &Connection, keys: &[TimelineKey]) -> Result<HashMap<TimelineKey, Timeline>, Error> {
    let ids: Vec<OrderId> = keys.iter().map(|(id, _)| *id).collect();
    let mut timelines: HashMap<TimelineKey, Timeline> = HashMap::new();
    for row in &db.query_by_keys(TIMELINES, &ids).await? {
        let order_id = row.try_get("order_id")?;
        for key in [(order_id, None), (order_id, Some(row.try_get("user_id")?))].iter().filter(|key| keys.contains(key))
        {
            let mut entry = entry(row);
            entry.detail.take_if(|_| key.1.is_some() && row.get("has_staff_detail"));
            timelines.entry(*key).or_insert_with(|| Timeline { order_id, entries: Vec::new() }).entries.push(entry);
        }
    }
    Ok(timelines)
}

fn entry(row: &Row) -> TimelineEntry {
    TimelineEntry { event: row.get("event"), at: row.get("at"), service: row.get("service"), detail: row.get("detail") }
}
