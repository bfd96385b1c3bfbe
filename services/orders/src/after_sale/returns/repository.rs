//! SQL for returns.

use database::{Command, Connection, Error, OldRows, Row, Transaction};
use domain::{OrderId, OrderItemId, ProductId, ReturnId, UserId};
use json::Json;
use orders_client::returns::{OrderReturns, Return, ReturnItem, ReturnStatus};
use orders_client::{Order, OrderItem};
use shop_settings::Shop;

use super::model::Eligibility;

macro_rules! select_returns {
    () => {
        "SELECT r.id, r.order_id, r.number, to_jsonb(r.status) AS status, to_jsonb(r.reason) AS reason, r.comment,
                r.staff_message, r.withdrawal_id, r.created_at, r.updated_at,
                (SELECT id FROM order_refunds WHERE return_id = r.id) AS refund_id,
                (SELECT coalesce(jsonb_agg(jsonb_build_array(t.product_id, i.name, i.sku, t.quantity, t.received,
                                                             t.restocked, t.exchange_product_id, t.exchange_name)
                                           ORDER BY i.id), '[]')
                 FROM return_items t JOIN order_items i ON i.order_id = r.order_id
            AND coalesce(i.line_key, i.product_id) = t.product_id
                 WHERE t.return_id = r.id) AS items
         FROM returns r "
    };
}

database::statements! {
    FIND_RETURN = concat!(select_returns!(), "WHERE r.id = $1");
    RETURNS_OF_ORDERS = concat!(select_returns!(), "WHERE r.order_id = ANY ($1) ORDER BY r.id");
    LIST_RETURNS = concat!(select_returns!(), "
        WHERE ($1::jsonb IS NULL OR r.status = ($1::jsonb #>> '{}')) AND ($2::uuid IS NULL OR r.id < $2)
          AND NOT ($4 AND (SELECT test FROM orders WHERE id = r.order_id))
        ORDER BY r.id DESC LIMIT $3");
    COUNT_OPEN_RETURNS = "SELECT count(*)::int FROM returns
        WHERE status IN ('REQUESTED', 'APPROVED', 'RECEIVED')
          AND NOT ($1 AND (SELECT test FROM orders WHERE id = returns.order_id))";
    /// The previous release ships an order without counting its units, and without a fulfilment.
    RETURN_ELIGIBILITY = "SELECT o.id, now() AS now,
            coalesce(o.delivered_at,
                     (SELECT max(created_at) FROM fulfillments WHERE order_id = o.id AND cancelled_at IS NULL),
                     o.shipped_at) AS since,
            EXISTS (SELECT FROM order_items i WHERE i.order_id = o.id
                AND (i.download AND i.price_details ? 'needs_no_shipping' AND i.edit_id IS NULL
                     AND o.download_consent_at IS NOT NULL AND o.balance_due IS NULL) IS NOT TRUE
                AND i.price_details ->> 'tax_class' IS DISTINCT FROM $3 AND i.in_return + i.returned + i.credited <
                    CASE WHEN o.status IN ('SHIPPED', 'DELIVERED') THEN i.quantity - i.cancelled ELSE i.shipped END)
                AS has_units
        FROM orders o WHERE o.id = ANY ($1) AND ($2::uuid[] IS NULL OR o.user_id = ANY ($2))";
    SAVE_RETURN: NamedSql = "WITH saved AS (
            INSERT INTO returns (id, order_id, number, status, reason, comment, staff_message, withdrawal_id, created_at,
                                 updated_at)
            VALUES ($id, $order_id, $number, $status::jsonb #>> '{}', $reason::jsonb #>> '{}', $comment, $staff_message,
                $withdrawal_id, $created_at, $updated_at)
            ON CONFLICT (id) DO UPDATE
            SET status = excluded.status, staff_message = excluded.staff_message, updated_at = excluded.updated_at)
        INSERT INTO return_items (return_id, product_id, quantity, received, restocked, exchange_product_id, exchange_name)
        SELECT $id, item.* FROM unnest($product_id::uuid[], $quantity::int[], $received::int[], $restocked::int[],
            $exchange_product_id::uuid[], $exchange_name::text[]) AS item
        ON CONFLICT (return_id, product_id) DO UPDATE
        SET quantity = excluded.quantity, received = excluded.received, restocked = excluded.restocked";
    /// For texts that were written after the order's address was erased. Open returns keep theirs until a later run.
    FORGET_RETURN_TEXTS = concat!("WITH page AS MATERIALIZED (
            SELECT id, status NOT IN ('DECLINED', 'CLOSED') AS waits FROM returns
            WHERE id > $1 AND id < ", database::first_id_days_ago!("$2"), "
            ORDER BY id LIMIT 1000),
        forgotten AS (
            UPDATE returns SET comment = NULL, staff_message = NULL
            WHERE id = ANY (ARRAY(SELECT id FROM page WHERE NOT waits))
              AND (comment IS NOT NULL OR staff_message IS NOT NULL)
            RETURNING id)
        SELECT (SELECT id FROM page ORDER BY id DESC LIMIT 1) AS last,
               (SELECT id FROM page WHERE waits ORDER BY id LIMIT 1) AS waits,
               (SELECT count(*) FROM forgotten) AS done");
}

/// Creates the job that erases the texts of finished returns that were requested more than `kept_days` days ago.
pub fn old_texts(kept_days: i32) -> OldRows {
    OldRows::new(FORGET_RETURN_TEXTS, kept_days)
}

/// Loads a return. To change it, lock its order first.
pub async fn find(db: &Connection, id: ReturnId) -> Result<Option<Return>, Error> {
    Ok(db.query_opt(FIND_RETURN, &[&id]).await?.as_ref().map(return_from))
}

/// Lists the returns before the id `after`, newest first. A live shop's lists of an open status leave test orders out.
pub async fn list(
    db: &Connection,
    shop: &Shop,
    status: Option<ReturnStatus>,
    after: Option<ReturnId>,
    rows: i64,
) -> Result<Vec<Return>, Error> {
    let is_open = matches!(status, Some(ReturnStatus::Requested | ReturnStatus::Approved | ReturnStatus::Received));
    Ok(db
        .query(LIST_RETURNS, &[&status.map(Json), &after, &rows, &(shop.live && is_open)])
        .await?
        .iter()
        .map(return_from)
        .collect())
}

/// Counts the open returns. A live shop leaves test orders out.
pub async fn count_open(db: &Connection, shop: &Shop) -> Result<i32, Error> {
    Ok(db.query_one(COUNT_OPEN_RETURNS, &[&shop.live]).await?.get(0))
}

/// Lists the returns of an order, oldest first.
pub async fn of_order(db: &Connection, id: OrderId) -> Result<Vec<Return>, Error> {
    Ok(db.query(RETURNS_OF_ORDERS, &[&vec![id]]).await?.iter().map(return_from).collect())
}

/// Loads the returns and the return period of several orders. With an `owner`, omits other users' orders.
pub async fn of_orders(
    db: &Connection,
    shop: &Shop,
    ids: &[OrderId],
    owner: Option<&[UserId]>,
) -> Result<Vec<OrderReturns>, Error> {
    let orders = db.query(RETURN_ELIGIBILITY, &[&ids, &owner, &domain::GIFT_CARD_TAX_CLASS]).await?;
    let ids: Vec<OrderId> = orders.iter().map(|order| order.get("id")).collect();
    let mut all: Vec<Return> = db.query(RETURNS_OF_ORDERS, &[&ids]).await?.iter().map(return_from).collect();
    let with_returns = |order: &Row| {
        let order_id: OrderId = order.get("id");
        let returns: Vec<Return> = all.extract_if(.., |one| one.order_id == order_id).collect();
        let eligibility =
            Eligibility { since: order.get("since"), has_units: order.get("has_units"), returns: returns.len() };
        OrderReturns { order_id, returnable_until: eligibility.until(shop.returns.days, order.get("now")), returns }
    };
    Ok(orders.iter().map(with_returns).collect())
}

/// Stores a new or changed return of `order`.
pub async fn save(tx: &Transaction, order: &Order, saved: &Return) -> Result<(), Error> {
    let product =
        |item: &ReturnItem| order.items.iter().find(|line| line.id == Some(item.item_id)).map(OrderItem::line_key);
    let command = Command::named(SAVE_RETURN)
        .set("id", saved.id)
        .set("order_id", saved.order_id)
        .set("number", &saved.number)
        .set("status", Json(saved.status))
        .set("reason", Json(saved.reason))
        .set("comment", &saved.comment)
        .set("staff_message", &saved.staff_message)
        .set("withdrawal_id", saved.withdrawal_id)
        .set("created_at", saved.created_at)
        .set("updated_at", saved.updated_at)
        .set_column("product_id", &saved.items, product)
        .set_column("quantity", &saved.items, |item| item.quantity.cast_signed())
        .set_column("received", &saved.items, |item| item.received_quantity.cast_signed())
        .set_column("restocked", &saved.items, |item| item.restocked_quantity.cast_signed())
        .set_column("exchange_product_id", &saved.items, |item| item.exchange_product_id)
        .set_column("exchange_name", &saved.items, |item| item.exchange_name.clone());
    tx.run(&command).await?;
    Ok(())
}

/// Line key, name, SKU, the requested, received and restocked quantities, and the id and name of the wanted variant.
type StoredItem = (ProductId, String, Option<String>, u32, u32, u32, Option<ProductId>, Option<String>);

fn return_from(row: &Row) -> Return {
    let (order_id, number): (OrderId, String) = (row.get("order_id"), row.get("number"));
    let item = |(key, name, sku, quantity, received, restocked, wanted_id, wanted_name): StoredItem| ReturnItem {
        item_id: OrderItemId::of(order_id, key),
        name,
        sku,
        quantity,
        received_quantity: received,
        restocked_quantity: restocked,
        exchange_product_id: wanted_id,
        exchange_name: wanted_name,
    };
    Return {
        id: row.get("id"),
        order_id,
        order_number: number.rsplit_once("-R").unwrap_or_default().0.to_owned(),
        number,
        status: row.get::<_, Json<_>>("status").0,
        reason: row.get::<_, Json<_>>("reason").0,
        comment: row.get("comment"),
        staff_message: row.get("staff_message"),
        items: row.get::<_, Json<Vec<StoredItem>>>("items").0.into_iter().map(item).collect(),
        refund_id: row.get("refund_id"),
        withdrawal_id: row.get("withdrawal_id"),
        created_at: row.get("created_at"),
        updated_at: row.get("updated_at"),
    }
}
