//! SQL that reads orders. Batches are passed as array parameters.

/// The condition on a row of `orders` that it waits for the shopper to pay.
macro_rules! awaiting_payment {
    () => {
        "(status = 'INVENTORY_RESERVED' AND (has_payment_page(payment_method) OR payment_method = 'bank_transfer') AND total > 0)"
    };
}

pub mod invoice_queue;
pub mod listing;
pub mod reminder_queue;
pub mod search;
pub mod timelines;

use std::collections::HashMap;

use chrono::{DateTime, TimeDelta, Utc};
use database::{Connection, Error, ReadSql, Row, ToSql};
use domain::{
    Address, AppliedRate, Charges, Currency, Language, Money, OrderId, OrderLine, OrderStatus, Percent, PricedLine,
    TaxCategory, Tracking, UserId,
};
use json::Json;
use orders_client::fulfillments::FulfillmentStatus;
use orders_client::{Order, OrderFilter, PaymentMethodKind, is_cancellable};
use uuid::Uuid;

use super::prices::{self, LineDetails, OrderDetails, Prices};
use super::units::{Units, item_units};
use super::{current, model};

/// The columns that [`order_from`] reads. Never use `*`: PostgreSQL rejects a prepared statement whose result type has
/// changed, and the previous release keeps running after a migration.
macro_rules! order_columns {
    () => {
        concat!("payment_method, CASE WHEN ", awaiting_payment!(), "
             THEN (SELECT expires_at FROM saga_states WHERE order_id = orders.id) END AS payment_due_at, \
         CASE WHEN edited OR refunds_revision > 0 OR has_parcels AND balance_due IS NOT NULL
                   OR status IN ('CANCELLING', 'CANCELLED')
             THEN order_ledger(id, currency::text) END AS ledger, \
         id, user_id, cart_id, currency, status, test, version, subtotal, shipping_total, tax_total, included_tax, total, \
         shipping_address, saga_correlation_id, failure_code, failure_reason, created_at, updated_at, shipped_at, \
         delivered_at, cancelled_at, (SELECT tracking FROM parcels WHERE order_id = orders.id) AS tracking, \
         billing_address, terms_version, (SELECT number FROM order_keys WHERE order_id = orders.id) AS number, \
         priced_subtotal IS NOT DISTINCT FROM subtotal AS is_priced, price_details, metadata, customer_note, \
         (SELECT payload ->> 'language' FROM saga_states WHERE order_id = orders.id) AS language, \
         download_consent_at, newsletter_consent_at, balance_due, hold, hold_lost, gift_card_total, payment_processing, edited, has_store_credit, vat_id_check")
    };
}

/// The columns that [`line_from`], [`priced_line_from`] and [`Units::of_row`] read.
macro_rules! item_columns {
    () => {
        "order_id, product_id, name, quantity, price, currency, sku, discount, gross, tax, tax_percent, tax_category, \
         price_details AS item_details, shipped, cancelled, in_return, returned, credited, refunded, refund_failed, \
         restocked, download, metadata AS item_metadata, edit_id, line_key, compare_at_price, components, id AS item_id"
    };
}

/// Reads orders and their items in one snapshot. Each row has the columns of either an order or an item.
macro_rules! orders_and_items {
    ($ids:literal) => {
        concat!(
            "SELECT coalesce(o.currency, i.currency) AS currency, o.*, i.*
            FROM (SELECT ",
            order_columns!(),
            " FROM orders WHERE id = ",
            $ids,
            ") AS o
            FULL JOIN (SELECT ",
            item_columns!(),
            " FROM order_items WHERE order_id = ",
            $ids,
            ") AS i ON false
            ORDER BY item_id NULLS FIRST"
        )
    };
}

/// The payment status of a row of `orders`. A refund's offset moved no money.
macro_rules! payment_status {
    () => {
        "CASE WHEN status IN ('PENDING', 'CART_VALIDATED', 'INVENTORY_RESERVED')
                  THEN CASE WHEN balance_due < total - coalesce(gift_card_total, 0) THEN 'PARTIALLY_PAID' ELSE 'PENDING' END
              WHEN status NOT IN ('CONFIRMED', 'SHIPPED', 'DELIVERED')
                  AND (SELECT sales.total > 0 OR orders.edited FROM sales WHERE order_id = orders.id) IS NOT TRUE THEN 'VOIDED'
              ELSE (SELECT CASE
                  WHEN sum(r.offset_amount) FILTER (WHERE r.status <> 'failed') >= orders.total THEN 'VOIDED'
                  WHEN sum(r.amount) FILTER (WHERE r.status = 'succeeded') >= orders.total THEN 'REFUNDED'
                  WHEN bool_or(r.status = 'pending' AND r.amount > r.offset_amount)
                      OR orders.status IN ('CANCELLING', 'CANCELLED') THEN 'REFUND_PENDING'
                  WHEN orders.hold >= orders.balance_due THEN 'AUTHORIZED'
                  WHEN orders.balance_due + coalesce(sum(r.offset_amount) FILTER (WHERE r.status <> 'failed'), 0) >= orders.total
                      THEN 'UNPAID'
                  WHEN orders.balance_due IS NOT NULL THEN 'PARTIALLY_PAID'
                  WHEN bool_or(r.status = 'succeeded' AND r.amount > r.offset_amount) THEN 'PARTIALLY_REFUNDED'
                  ELSE 'PAID' END
              FROM order_refunds r WHERE r.order_id = orders.id AND r.amount > 0) END"
    };
}
pub(crate) use payment_status;

database::statements! {
    /// Separate statement for a single order, so that one generic plan serves every order.
    ORDER = orders_and_items!("$1");
    BY_ID = orders_and_items!("ANY ($1)");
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
    ITEMS = concat!("SELECT ", item_columns!(), " FROM order_items
        WHERE order_id = ANY ($1) ORDER BY order_id, id");
}

/// Reads a column whose text names a variant of an enum.
pub fn variant<T: serde::de::DeserializeOwned>(row: &Row, column: &str) -> T {
    json::from_value(row.get::<_, &str>(column).into()).expect("the statement returns only known names")
}

/// Loads one order with its items. Errors: `order_not_found`.
pub async fn order(db: &Connection, id: OrderId) -> Result<Order, service::Error> {
    by_id(db, &[id]).await?.remove(&id).ok_or_else(model::not_found)
}

/// Loads orders with their items in one statement. Unknown ids are omitted.
pub async fn by_id(db: &Connection, ids: &[OrderId]) -> Result<HashMap<OrderId, Order>, Error> {
    let rows = match ids {
        [] => return Ok(HashMap::new()),
        [id] => db.query(ORDER, &[id]).await?,
        _ => db.query_by_keys(BY_ID, ids).await?,
    };
    let (orders, items) = rows.split_at(rows.partition_point(|row| row.get::<_, Option<OrderId>>("id").is_some()));
    Ok(orders_from(orders, items)?.into_iter().map(|order| (order.id, order)).collect())
}

/// Lists the orders that match `filter`, newest first, with their items.
pub async fn orders(
    db: &Connection,
    shop: &shop_settings::Shop,
    filter: &OrderFilter,
    after: Option<OrderId>,
    rows: i64,
) -> Result<Vec<Order>, Error> {
    let about = search::candidates(db, shop, filter, after, rows).await?;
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
    let (unpaid, hold) = (optional("balance_due")?, optional("hold")?);
    let (balance_due, amount_held) = unpaid.map_or((None, None), |unpaid| model::divide_balance(unpaid, hold));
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
        paid_to_staff: row.try_get::<_, &str>("payment_method")? == domain::payment_method::PAID,
        payment_method: model::method_beyond_kind(row.try_get("payment_method")?),
        payment_processing: row.try_get("payment_processing")?,
        balance_due,
        amount_held,
        hold_lost: unpaid.is_some() && row.try_get("hold_lost")?,
        gift_card_total: optional("gift_card_total")?,
        edited: row.try_get("edited")?,
        has_store_credit: row.try_get("has_store_credit")?,
        language: row.try_get::<_, Option<&str>>("language")?.and_then(Language::spoken),
        awaiting_payment: payment_due_at.is_some(),
        payment_due_at,
        bank_transfer: None,
        version: row.try_get("version")?,
        items: lines.into_iter().map(|line| prices::item(id, line)).collect(),
        current: None,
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
        download_consent_at: row.try_get("download_consent_at")?,
        vat_id_check: row.try_get::<_, Option<Json<_>>>("vat_id_check")?.map(|Json(check)| check),
        created_at: row.try_get("created_at")?,
        updated_at: row.try_get("updated_at")?,
        shipped_at: row.try_get("shipped_at")?,
        tracking: row.try_get::<_, Option<Json<Tracking>>>("tracking")?.map(|Json(tracking)| tracking),
        delivered_at: row.try_get("delivered_at")?,
        cancelled_at: row.try_get("cancelled_at")?,
        metadata: row.try_get("metadata")?,
    };
    let mut shipping = Vec::new();
    if let Some(mut breakdown) = breakdown {
        shipping = std::mem::take(&mut breakdown.details.shipping_parts);
        breakdown.fill(&mut order);
    }
    for (item, row) in order.items.iter_mut().zip(items) {
        let units = item_units(status, Units::of_row(row)?);
        order.cancellable &= units.shipped == 0;
        item.units = Some(units);
        item.edit_id = row.try_get("edit_id")?;
        item.components = row.try_get::<_, Option<Json<_>>>("components")?.map_or_else(Vec::new, |Json(all)| all);
        item.metadata = row.try_get("item_metadata")?;
    }
    order.fulfillment_status = Some(FulfillmentStatus::of(status, &order.items));
    order.current = Some(Box::new(match row.try_get::<_, Option<Json<current::Ledger>>>("ledger")? {
        Some(Json(ledger)) => current::derive(&order, &shipping, &ledger),
        None => order.current().into_owned(),
    }));
    Ok(order)
}

fn line_from(item: &Row) -> Result<OrderLine, Error> {
    let compare_at_price: Option<rust_decimal::Decimal> = item.try_get("compare_at_price")?;
    let details: Option<Json<LineDetails>> = item.try_get("item_details")?;
    Ok(OrderLine {
        product_id: item.try_get("product_id")?,
        line_key: item.try_get("line_key")?,
        name: item.try_get("name")?,
        sku: item.try_get("sku")?,
        quantity: item.try_get::<_, i32>("quantity")?.cast_unsigned(),
        unit_price: money(item, "price")?,
        compare_at_price: compare_at_price.map(|_| money(item, "compare_at_price")).transpose()?,
        discount: None,
        download: item.try_get("download")?,
        final_sale: details.as_ref().is_some_and(|Json(details)| details.final_sale),
        by_staff: None,
        inputs: details.map(|Json(details)| details.inputs).unwrap_or_default(),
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
    let details = item.try_get::<_, Option<Json<LineDetails>>>("item_details")?.map(|Json(details)| details);
    let LineDetails {
        tax_name,
        exact_percent,
        tax_components,
        exemption_reason,
        reverse_charge,
        home_vat,
        owed_to,
        shipping_rate,
        tax_class,
        needs_no_shipping,
        ..
    } = details.unwrap_or_default();
    let percent = item.try_get::<_, Option<rust_decimal::Decimal>>("tax_percent")?.and_then(Percent::from_decimal);
    let category = item.try_get::<_, Option<&str>>("tax_category")?.and_then(TaxCategory::from_code);
    let rate = |(percent, category)| AppliedRate {
        percent,
        category,
        name: tax_name,
        exemption_reason,
        components: tax_components,
        home_vat,
        owed_to,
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

impl Units {
    /// Reads the counts from a row of `order_items`.
    pub(crate) fn of_row(item: &Row) -> Result<Units, database::Error> {
        let count = |column: &str| item.try_get::<_, i32>(column).map(i32::cast_unsigned);
        Ok(Units {
            ordered: count("quantity")?,
            shipped: count("shipped")?,
            cancelled: count("cancelled")?,
            returning: count("in_return")?,
            returned: count("returned")?,
            credited: count("credited")?,
            refunded: count("refunded")?,
            refund_failed: count("refund_failed")?,
            restocked: count("restocked")?,
        })
    }
}
