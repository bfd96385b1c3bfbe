//! SQL that finds orders by an id, a number, or the filters that staff have.

use database::{Connection, Error, Row};
use domain::{OrderId, OrderStatus};
use orders_client::OrderFilter;
use orders_client::fulfillments::FulfillmentStatus;
use orders_client::summaries::{OrderPaymentStatus, OrderView};
use orders_client::test_orders::SAMPLE_TAG;
use shop_settings::Shop;

use super::listing::{Listing, RECENT_ROWS, Words};
use super::payment_status;

database::statements! {
    /// Each branch uses its own index.
    ABOUT = "SELECT id FROM orders WHERE id = $1
        UNION SELECT id FROM orders WHERE saga_correlation_id = $1
        UNION SELECT order_id FROM timeline WHERE event_id = $1";
    /// Every order answers to its short number too, because the previous release may have emailed it.
    NUMBERED = "SELECT order_id AS id FROM order_keys WHERE number = $1
        UNION SELECT order_id FROM order_keys WHERE right(order_id::text, 8) = lower($1)";
    WITH_INVOICE = "SELECT order_id AS id FROM invoices WHERE number IN ($1, upper($1))";
    /// Apart from the listing, whose planner would scan all orders for those of a customer with few.
    OF_CUSTOMER = "SELECT id FROM customer_users u, LATERAL (SELECT id FROM orders WHERE user_id = u.user_id OFFSET 0) AS own
        WHERE customer_id = $1";
}

const RECIPIENTS: Words = Words {
    table: "order_keys",
    key: "order_id",
    column: "recipient",
    queries: &["name_query"],
    recent_rows: RECENT_ROWS,
};
const ALL_WORDS: Words = Words { column: "words", queries: &["code_query", "words_query"], ..RECIPIENTS };

const FAILED: &str = "status IN ('FAILED', 'COMPENSATED')";
const CANCELLED: &str = "status IN ('CANCELLING', 'CANCELLED')";
const IN_CHECKOUT: &str = "status IN ('PENDING', 'CART_VALIDATED', 'INVENTORY_RESERVED')";
const HAS_BALANCE: &str =
    "(balance_due IS NOT NULL AND balance_due > coalesce(hold, 0) AND status IN ('CONFIRMED', 'SHIPPED', 'DELIVERED'))";
/// A failed order that staff have known of.
const LAPSED: &str = "(entered_by IS NOT NULL OR payment_method = 'bank_transfer' AND failure_code = 'EXPIRED')";
/// A provider's refund is complete when its order is cancelled, unless it fails later or has yet to be booked.
const MAY_OWE_REFUND: &str = "id = ANY (ARRAY(
    SELECT id FROM orders WHERE status = 'CANCELLING' OR status = 'CANCELLED' AND (edited
        OR payment_method IN ('bank_transfer', 'paid', 'cash_on_delivery', 'pay_at_pickup'))
    UNION ALL SELECT order_id FROM order_refunds WHERE succeeded_at IS NULL OR failed_at IS NOT NULL
    UNION ALL SELECT order_id FROM sale_checks))";
const HAS_OFFSET: &str = "id IN (SELECT order_id FROM order_refunds WHERE offset_amount > 0)";
/// Units are only ever cancelled with a refund.
const HAS_UNITS: &str =
    "(refunds_revision = 0 OR (SELECT bool_or(cancelled < quantity) FROM order_items WHERE order_id = orders.id))";

/// Returns the ids to which `about`, `number` and the filters for staff limit a page; `None` if none of them is set.
pub async fn candidates(
    db: &Connection,
    shop: &Shop,
    filter: &OrderFilter,
    after: Option<OrderId>,
    rows: i64,
) -> Result<Option<Vec<OrderId>>, Error> {
    let ids = |rows: Vec<Row>| rows.iter().map(|row| row.get("id")).collect::<Vec<OrderId>>();
    let mut found: Option<Vec<OrderId>> = None;
    if let Some(id) = &filter.about {
        found = Some(ids(db.query(ABOUT, &[id]).await?));
    }
    if let Some(number) = &filter.number {
        let mut numbered = ids(db.query(NUMBERED, &[&number.as_str()]).await?);
        numbered.retain(|id| found.as_ref().is_none_or(|found| found.contains(id)));
        found = Some(numbered);
    }
    if let Some(customer) = &filter.customer_id {
        let mut own = ids(db.query(OF_CUSTOMER, &[customer]).await?);
        own.retain(|id| found.as_ref().is_none_or(|found| found.contains(id)));
        found = Some(own);
    }
    if !filter.is_for_staff() {
        return Ok(found);
    }
    let mut text = filter.q.as_deref().map(str::trim);
    let mut invoiced = None;
    if let Some(number) = text {
        invoiced = ids(db.query(WITH_INVOICE, &[&number]).await?).pop();
        text = text.filter(|_| invoiced.is_none());
    }
    let hidden = (shop.demo_removed && filter.tag.is_none()).then_some(SAMPLE_TAG);
    let (status, (first, last)) = (filter.status.map(OrderStatus::as_str), super::id_range(filter.from, filter.to));
    let mut listing = Listing::new("orders", &after, rows);
    listing.with("id = ANY (?)", &found);
    listing.with("id = ?", &invoiced);
    listing.with(
        "(test AND (SELECT ?::text = ANY (keys) FROM order_tags WHERE order_id = orders.id)) IS NOT TRUE",
        &hidden,
    );
    listing.with("user_id = ?", &filter.user_id);
    listing.with("status = ?", &status);
    listing.with("created_at >= ?", &filter.from);
    listing.with("created_at < ?", &filter.to);
    listing.with("id >= ?", &first);
    listing.with("id < ?", &last);
    listing.with(concat!(awaiting_payment!(), " = ?"), &filter.awaiting_payment);
    listing.with("test = ?", &filter.test);
    listing.with("id IN (SELECT order_id FROM order_tags WHERE keys @> ARRAY[fold_text(trim(?))])", &filter.tag);
    let balance = filter.balance_due.map(|is_due| format!("{HAS_BALANCE} = {is_due}"));
    let conditions =
        [balance, filter.view.map(in_view), filter.payment_status.map(paid), filter.fulfillment_status.map(fulfilled)];
    conditions.iter().flatten().for_each(|condition| listing.and(condition));
    let listed = match (&text, &filter.recipient) {
        (Some(text), name) => {
            listing.with("(SELECT recipient FROM order_keys WHERE order_id = orders.id) @@ name_query(?)", name);
            listing.search(db, &ALL_WORDS, text).await?
        }
        (None, Some(name)) => listing.search(db, &RECIPIENTS, name).await?,
        (None, None) => listing.ids(db).await?,
    };
    Ok(Some(listed.into_iter().map(OrderId).collect()))
}

fn in_view(view: OrderView) -> String {
    match view {
        OrderView::All => format!("NOT {FAILED} OR {LAPSED}"),
        OrderView::ToShip => format!("status = 'CONFIRMED' AND {HAS_UNITS}"),
        OrderView::Unpaid => format!("{} OR {HAS_BALANCE}", awaiting_payment!()),
        OrderView::Returns => "id IN (SELECT order_id FROM returns)".to_owned(),
        OrderView::ShippingProblems => "id IN (SELECT order_id FROM labels WHERE needs_attention)".to_owned(),
        OrderView::Cancelled => format!("{CANCELLED} OR {FAILED} AND {LAPSED}"),
        OrderView::FailedCheckouts => format!("{FAILED} AND {LAPSED} IS NOT TRUE"),
    }
}

/// The first condition only lets an index narrow the search. The planner expects `IS NOT NULL` to hold for most rows, so
/// it stops at a full page.
fn paid(status: OrderPaymentStatus) -> String {
    let refunded = "id IN (SELECT order_id FROM order_refunds)".to_owned();
    let (narrowed, name) = match status {
        OrderPaymentStatus::Pending => (IN_CHECKOUT.to_owned(), "PENDING"),
        OrderPaymentStatus::Unpaid => (HAS_BALANCE.to_owned(), "UNPAID"),
        OrderPaymentStatus::PartiallyPaid => ("balance_due IS NOT NULL".to_owned(), "PARTIALLY_PAID"),
        OrderPaymentStatus::Authorized => ("balance_due IS NOT NULL".to_owned(), "AUTHORIZED"),
        OrderPaymentStatus::Paid => (format!("NOT {FAILED}"), "PAID"),
        OrderPaymentStatus::RefundPending => (MAY_OWE_REFUND.to_owned(), "REFUND_PENDING"),
        OrderPaymentStatus::PartiallyRefunded => (refunded, "PARTIALLY_REFUNDED"),
        OrderPaymentStatus::Refunded => (refunded, "REFUNDED"),
        OrderPaymentStatus::Voided => (format!("{FAILED} OR {CANCELLED} OR {HAS_OFFSET}"), "VOIDED"),
    };
    format!("({narrowed}) AND nullif({} = '{name}', false) IS NOT NULL", payment_status!())
}

/// Agrees with [`FulfillmentStatus::of`].
fn fulfilled(status: FulfillmentStatus) -> String {
    match status {
        FulfillmentStatus::Unfulfilled => {
            format!("({IN_CHECKOUT} OR status = 'CONFIRMED') AND NOT has_parcels AND {HAS_UNITS}")
        }
        FulfillmentStatus::PartiallyFulfilled => "status = 'CONFIRMED' AND has_parcels".to_owned(),
        FulfillmentStatus::Fulfilled => "status IN ('SHIPPED', 'DELIVERED')".to_owned(),
        FulfillmentStatus::NothingToShip => {
            format!("{FAILED} OR {CANCELLED} OR status = 'CONFIRMED' AND NOT {HAS_UNITS}")
        }
    }
}
