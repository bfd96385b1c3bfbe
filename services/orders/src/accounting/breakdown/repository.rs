//! SQL of the sales reports. Each statement groups the books' entries, and takes their parameters `$1` to `$3`.
//! The groups of a statement add up to the books. Those that are not `known` hold what has no row.
//!
//! The statements are planned for each call: a day is read by index, and a year by joining whole tables.

use chrono::{DateTime, Utc};
use database::{Connection, Row, ToSql};
use orders_client::breakdown::SalesDimension;
use service::Error;

use super::model::{self, Amounts, Group};
use crate::accounting::books::model::Period;
use crate::accounting::books::repository::{
    currency, entries, exchanged_for, is_counted, is_revenue, refund_movements, refunded, sold,
};

/// With the default of 4 MB, a year's joins and sorts spill to disk.
const RAISE_WORK_MEM: &str = "SELECT set_config('work_mem', '48MB', true)";

/// The sums of a group of entries, with no more digits than a `Decimal` holds.
macro_rules! sums {
    () => {
        "currency::text AS currency, sum(orders)::bigint AS orders, round(sum(goods), 14) AS goods,
         round(sum(discounts), 14) AS discounts, round(sum(credited), 14) AS credited, round(sum(exchanges), 14) AS exchanges"
    };
}

/// Groups the entries by an expression of their own columns.
macro_rules! sales_by {
    ($key:literal) => {
        concat!(
            "SELECT true AS known, (",
            $key,
            ")::text AS key, NULL::text AS name, 0::bigint AS units, ",
            sums!(),
            "
            FROM ",
            entries!(),
            " GROUP BY ",
            $key,
            ", entry.currency"
        )
    };
}

const SALES_BY_COUNTRY: &str = sales_by!("country_code");
const SALES_BY_PAYMENT_METHOD: &str = sales_by!("payment_method");
/// `$4` has the start of each day or hour. The key is the position in it, from 1.
const SALES_BY_TIME: &str = sales_by!("width_bucket(at, $4::timestamptz[])");

/// The lines with which the period's orders were confirmed, as `i`.
macro_rules! sold_lines {
    () => {
        concat!(
            "(SELECT order_id, goods, tax AS order_tax, gift_card_products FROM sales
              WHERE sold_at >= $1 AND sold_at < $2 AND ",
            is_counted!(),
            ") AS sale
            JOIN order_items AS i USING (order_id) WHERE edit_id IS NULL AND ",
            is_revenue!()
        )
    };
}

/// The condition that a line's own amounts do not show whether its price or discount includes tax.
macro_rules! needs_order {
    () => {
        "CASE WHEN gross IS NULL THEN order_tax > 0 ELSE discount > 0 AND tax = 0 AND tax_percent > 0 END"
    };
}

/// Sold lines count as in `record_sales`. They are summed without their orders, which allows a parallel plan, and those that
/// need theirs are corrected afterwards. The books less the lines are the unknown group.
const SALES_BY_VARIANT: &str = concat!("WITH refund AS MATERIALIZED (
        SELECT id, order_id, sign, gift_card_products, currency, credited, exchanges FROM ", refunded!(), "),
    confirmed AS MATERIALIZED (
        SELECT product_id, currency, max(id) AS item_id, sum(quantity) AS units, bool_or(", needs_order!(), ") AS needs_orders,
               sum(coalesce(gross - tax, price * quantity)) AS goods,
               coalesce(sum(CASE WHEN gross - tax = price * quantity - discount THEN discount
                   ELSE discount * 100 / (100 + coalesce(tax_percent, 0)) END) FILTER (WHERE discount > 0), 0) AS discounts
        FROM ", sold_lines!(), " GROUP BY 1, 2),
    line AS MATERIALIZED (
        SELECT product_id, currency, item_id, units, goods, discounts, 0 AS credited, 0 AS exchanges FROM confirmed
        UNION ALL
        SELECT product_id, currency, id, 0, CASE WHEN gross IS NOT NULL THEN 0 ELSE coalesce((
                   SELECT price * quantity * (goods / nullif(subtotal, 0) - 1) FROM orders WHERE id = i.order_id), 0) END,
               coalesce((SELECT discount * 100 / (100 + tax_percent) - discount FROM orders
                         WHERE id = i.order_id AND price_details -> 'tax_included' = 'true'), 0), 0, 0
        FROM ", sold_lines!(), " AND ", needs_order!(), " AND (SELECT bool_or(needs_orders) FROM confirmed)
        UNION ALL
        SELECT product_id, currency, id, quantity, net, discounts * share, 0, 0
        FROM sale_additions AS added, LATERAL (
            SELECT product_id, id, quantity, gross - tax AS net,
                   coalesce(discount / nullif(sum(discount) OVER (), 0), 1.0 / count(*) OVER ()) AS share
            FROM order_items WHERE order_id = added.order_id AND edit_id = added.edit_id) AS item
        WHERE sold_at >= $1 AND sold_at < $2 AND (SELECT ", is_counted!(), " FROM sales WHERE order_id = added.order_id)
        UNION ALL
        SELECT product_id, currency, item_id, sign * quantity, 0, 0, -sign * net,
               CASE WHEN exchanges = 0 THEN 0 ELSE -sign * net * exchanges / credited END
        FROM refund, LATERAL (
            SELECT product_id, quantity, gross - tax AS net,
                   (SELECT id FROM order_items WHERE order_id = refund.order_id AND product_id = p.product_id LIMIT 1) AS item_id
            FROM order_refund_parts AS p
            WHERE refund_id = refund.id AND product_id IS NOT NULL AND ", is_revenue!(), " OFFSET 0) AS part
        WHERE item_id IS NOT NULL)
    SELECT product_id IS NOT NULL AS known, product_id::text AS key, sum(units)::bigint AS units,
           (SELECT name FROM order_items WHERE id = max(item_id)) AS name, ", sums!(), "
    FROM (SELECT product_id, currency, item_id, units, goods, discounts, credited, exchanges, 0 AS orders FROM line
        UNION ALL SELECT NULL, currency, NULL, 0, -goods, -discounts, -credited, -exchanges, 0 FROM line
        UNION ALL SELECT NULL, currency, NULL, 0, 0, 0, credited, exchanges, 0 FROM refund
        UNION ALL SELECT NULL, currency, NULL, 0, sum(goods), sum(discounts), 0, 0, sum(orders) FROM ", sold!(), " GROUP BY currency) AS part
    GROUP BY product_id, part.currency");

/// Orders with one discount are summed by its id, and those with several by their list, which then splits the sums. The
/// highest id is no discount: with it, a swapped line keeps an earlier refund. A name comes before a code, which may be
/// one of many single-use codes.
const SALES_BY_DISCOUNT: &str = concat!("SELECT known, applied ->> 'id' AS key, 0::bigint AS units,
        max(coalesce(applied ->> 'name', applied ->> 'code')) AS name, ", sums!(), "
    FROM (SELECT known, applied, currency, CASE WHEN place > 1 THEN 0 ELSE orders END AS orders,
            goods * coalesce(share, 1) AS goods, discounts * coalesce(goods_share, share, 1) AS discounts,
            credited * coalesce(share, 1) AS credited, exchanges * coalesce(share, 1) AS exchanges
        FROM (SELECT used IS NOT NULL AS known, max(order_id::text COLLATE \"C\") FILTER (WHERE used <> '')::uuid AS example, ", sums!(), "
            FROM (SELECT order_id, currency, orders, goods, discounts, credited, exchanges, used FROM ", entries!(), " LEFT JOIN (
                SELECT id, CASE WHEN (price_details ? 'discounts') IS NOT TRUE THEN ''
                    WHEN price_details #> '{discounts,1}' IS NULL THEN price_details #>> '{discounts,0,id}'
                    ELSE price_details ->> 'discounts' END AS used FROM orders) AS placed ON id = order_id OFFSET 0) AS keyed
            GROUP BY used, keyed.currency) AS alike
        LEFT JOIN LATERAL (
            SELECT applied, row_number() OVER (ORDER BY saved DESC, applied ->> 'id') AS place,
                   coalesce(saved / nullif(sum(saved) OVER (), 0), 1.0 / count(*) OVER ()) AS share,
                   saved * on_goods / nullif(sum(saved * on_goods) OVER (), 0) AS goods_share
            FROM jsonb_array_elements((SELECT price_details -> 'discounts' FROM orders WHERE id = example)) AS applied,
                 LATERAL (SELECT (applied #>> '{amount,amount}')::numeric, (applied ->> 'target' <> 'shipping')::int) AS it (saved, on_goods)
            WHERE applied ->> 'id' <> 'ffffffff-ffff-ffff-ffff-ffffffffffff') AS split ON true) AS part
    GROUP BY 1, 2, part.currency");

/// A user without a customer record is a customer of their own. The window finds each customer's first order of the period.
/// Only the refunds and edits of those who bought before it look up their very first order.
const SALES_BY_CUSTOMER_TYPE: &str = concat!("WITH earlier AS NOT MATERIALIZED (
        SELECT user_id FROM sales JOIN orders ON id = order_id WHERE sold_at < $1 AND NOT (sales.test AND $3)),
    imported AS NOT MATERIALIZED (SELECT customer_id FROM customer_users JOIN imported_totals USING (user_id) WHERE sold > 0),
    typed AS (
        SELECT currency, orders, goods, discounts, credited, exchanges, CASE
            WHEN user_id IS NULL THEN NULL
            WHEN orders = 1 AND order_id <> first_id OR EXISTS (SELECT FROM imported WHERE customer_id = own.customer_id) THEN false
            WHEN CASE WHEN customer_id IS NULL THEN NOT EXISTS (SELECT FROM earlier WHERE user_id = own.user_id)
                ELSE NOT EXISTS (SELECT FROM customer_users JOIN earlier USING (user_id) WHERE customer_id = own.customer_id) END
                THEN order_id = first_id
            ELSE orders = 0 AND order_id = (
                SELECT id FROM unnest(ARRAY(
                        SELECT user_id FROM customer_users WHERE customer_id = own.customer_id AND user_id <> own.user_id) || own.user_id) AS buyer,
                    LATERAL (SELECT id, (SELECT sold_at FROM sales WHERE order_id = orders.id AND ", is_counted!(), ")
                             FROM orders WHERE user_id = buyer OFFSET 0) AS placed
                ORDER BY sold_at, id LIMIT 1) END AS is_new
        FROM (SELECT order_id, user_id, customer_id, currency, orders, goods, discounts, credited, exchanges, first_value(order_id) OVER (
                PARTITION BY coalesce(customer_id, user_id) ORDER BY at, order_id ROWS UNBOUNDED PRECEDING) AS first_id
            FROM ", entries!(), " LEFT JOIN (SELECT id, user_id FROM orders) AS placed ON id = order_id
            LEFT JOIN customer_users USING (user_id)) AS own OFFSET 0)
    SELECT is_new IS NOT NULL AS known, CASE WHEN is_new THEN 'NEW' ELSE 'RETURNING' END AS key, NULL::text AS name,
        0::bigint AS units, ", sums!(), "
    FROM typed GROUP BY is_new, typed.currency");

/// Sums a period's entries by `dimension`, but by variant for products and categories.
pub async fn groups(db: &Connection, period: &Period, dimension: SalesDimension) -> Result<Vec<Group>, Error> {
    let buckets = model::buckets(dimension, period.days, &period.shop.time_zone);
    let starts: Vec<DateTime<Utc>> = buckets.iter().map(|bucket| bucket.start).collect();
    let (sql, parameter_count) = match dimension {
        SalesDimension::Product | SalesDimension::Variant | SalesDimension::Category => (SALES_BY_VARIANT, 3),
        SalesDimension::Country => (SALES_BY_COUNTRY, 3),
        SalesDimension::Discount => (SALES_BY_DISCOUNT, 3),
        SalesDimension::PaymentMethod => (SALES_BY_PAYMENT_METHOD, 3),
        SalesDimension::CustomerType => (SALES_BY_CUSTOMER_TYPE, 3),
        SalesDimension::Day | SalesDimension::Hour => (SALES_BY_TIME, 4),
    };
    let read = async {
        db.query(RAISE_WORK_MEM, &[]).await?;
        let parameters: [&(dyn ToSql + Sync); 4] = [&period.start, &period.end, &period.shop.live, &starts];
        db.query_replanned(sql, &parameters[..parameter_count]).await
    };
    let group = |row: &Row| {
        let key: Option<String> = row.get("key");
        let bucket = key.as_ref().and_then(|nth| buckets.get(nth.parse::<usize>().ok()?.checked_sub(1)?));
        let (key, name) = bucket.map_or_else(|| (key, row.get("name")), |it| (Some(it.key.clone()), it.name.clone()));
        let sums = ["goods", "discounts", "credited", "exchanges"].map(|column| row.get(column));
        let amounts = Amounts { orders: row.get("orders"), units: row.get("units"), sums };
        Ok(Group { currency: currency(row)?, is_known: row.get("known"), key, name, sku: None, amounts })
    };
    db.snapshot(Box::pin(read)).await?.iter().map(group).collect()
}
