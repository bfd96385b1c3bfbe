//! SQL that stores a checkout as an order. Batches are passed as array parameters.

use std::collections::{BTreeMap, HashMap};
use std::time::Duration;

use chrono::{DateTime, Utc};
use database::{Command, Error, Row, Transaction};
use domain::{Money, OrderId, OrderLine, PricedLine};
use events::CartCheckoutInitiated;
use json::Json;
use uuid::Uuid;

use super::model;
use crate::record::prices::{LineDetails, Prices};

database::statements! {
    /// Inserts orders with their items and sagas. Existing orders are left unchanged. A trigger numbers the new ones.
    /// The saga's snapshot has no metadata, note, consent, network or VAT ID, so that the order holds the only copy.
    INSERT: NamedSql = "WITH placed AS (
            INSERT INTO orders (id, user_id, cart_id, currency, subtotal, shipping_total, tax_total, included_tax, total,
                                status, saga_correlation_id, payment_method, shipping_address, billing_address,
                                terms_version, priced_subtotal, price_details, tax_country, tax_region, metadata,
                                customer_note, newsletter_consent_at, network, gift_card_total, vat_id_check, download_consent_at)
            SELECT id, user_id, cart_id, currency, total - shipping_total - tax_total, shipping_total, tax_total,
                   included_tax, total, 'PENDING', correlation_id, payment_method, address::jsonb, billing::jsonb,
                   terms_version, CASE WHEN is_priced THEN total - shipping_total - tax_total END, details::jsonb,
                   country, region, metadata, note, consent_at, network, gift_cards, vat_id, download_consent_at
             FROM unnest($id::uuid[], $user_id::uuid[], $cart_id::uuid[], $currency::text[], $total::numeric[],
                 $correlation_id::uuid[], $payment_method::text[], $address::text[], $shipping_total::numeric[],
                 $tax_total::numeric[], $included_tax::numeric[], $billing::text[], $terms_version::uuid[],
                 $is_priced::boolean[], $details::text[], $country::text[], $region::text[], $metadata::jsonb[],
                 $note::text[], $consent_at::timestamptz[], $network::uuid[], $gift_cards::numeric[], $vat_id::jsonb[],
                 $download_consent_at::timestamptz[])
                AS o (id, user_id, cart_id, currency, total, correlation_id, payment_method, address, shipping_total,
                      tax_total, included_tax, billing, terms_version, is_priced, details, country, region, metadata,
                      note, consent_at, network, gift_cards, vat_id, download_consent_at)
            ON CONFLICT DO NOTHING RETURNING id, created_at),
        items AS (
            INSERT INTO order_items (order_id, product_id, name, quantity, price, currency, sku, discount, gross, tax,
                                     tax_percent, tax_category, price_details, metadata, compare_at_price, line_key, download)
            SELECT order_id, product_id, name, quantity, price, currency, sku, coalesce(discount, 0), gross, tax,
                   tax_percent, tax_category, details::jsonb, metadata, compare_at_price, line_key, download
            FROM unnest($line_order_id::uuid[], $product_id::uuid[], $name::text[], $quantity::int[], $price::numeric[],
                $line_currency::text[], $sku::text[], $discount::numeric[], $gross::numeric[], $tax::numeric[],
                $tax_percent::numeric[], $tax_category::text[], $line_details::text[], $line_metadata::jsonb[],
                $compare_at_price::numeric[], $line_key::uuid[], $download::boolean[])
                WITH ORDINALITY AS i (order_id, product_id, name, quantity, price, currency, sku, discount, gross, tax,
                                      tax_percent, tax_category, details, metadata, compare_at_price, line_key, download, nth)
            WHERE order_id IN (SELECT id FROM placed)
            ORDER BY nth), -- discounts refer to lines by position
        sagas AS (
            INSERT INTO saga_states (id, correlation_id, status, order_id, payload, expires_at)
            SELECT id, correlation_id, 'PENDING', order_id,
                payload::jsonb - '{metadata,private_metadata,customer_note,newsletter_consent_at,download_consent_at,network}'::text[]
                #- '{vat,buyer}',
                now() + $timeout_s::float8 * interval '1 second'
            FROM unnest($saga_id::uuid[], $correlation_id::uuid[], $id::uuid[], $payload::text[]) AS s (id,
                correlation_id, order_id, payload)
            WHERE order_id IN (SELECT id FROM placed))
        SELECT id, created_at FROM placed";
    NUMBERS = "SELECT order_id, number FROM order_keys WHERE order_id = ANY ($1)";
    REPRICE: NamedSql = "WITH snapshot AS (
            UPDATE saga_states SET payload = $payload::text::jsonb WHERE order_id = $order_id),
        items AS (
            UPDATE order_items i
            SET price = line.price, discount = coalesce(line.discount, 0), gross = line.gross, tax = line.tax,
                tax_percent = line.tax_percent, tax_category = line.tax_category, price_details = line.details::jsonb
            FROM unnest($line_key::uuid[], $price::numeric[], $discount::numeric[], $gross::numeric[], $tax::numeric[],
                $tax_percent::numeric[], $tax_category::text[], $line_details::text[])
                AS line (line_key, price, discount, gross, tax, tax_percent, tax_category, details)
            WHERE i.order_id = $order_id AND coalesce(i.line_key, i.product_id) = line.line_key)
        UPDATE orders
        SET total = $total::numeric, tax_total = $tax_total::numeric, included_tax = $included_tax::numeric,
            subtotal = $total::numeric - shipping_total - $tax_total::numeric,
            priced_subtotal = CASE WHEN $is_priced::boolean
                THEN $total::numeric - shipping_total - $tax_total::numeric END,
            price_details = $details::text::jsonb, gift_card_total = $gift_card_total::numeric
        WHERE id = $order_id";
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
    let priced: Vec<_> =
        checkouts.values().zip(&breakdowns).flat_map(|(it, prices)| priced_lines(it, prices.as_ref())).collect();
    let orders = || checkouts.values();
    let line_metadata = orders().flat_map(|it| it.lines.iter().map(|line| it.metadata.line(line.line_key())));
    let insert = Command::named(INSERT)
        .set_column("id", orders(), |it| it.order_id)
        .set_column("user_id", orders(), |it| it.user_id)
        .set_column("cart_id", orders(), |it| it.cart_id)
        .set_column("currency", orders(), |it| it.total.currency().code())
        .set_column("total", orders(), |it| it.total.decimal())
        .set_column("correlation_id", orders(), |it| it.correlation_id)
        .set_column("payment_method", orders(), |it| it.payment_method.as_str())
        .set_column("address", orders(), |it| json(&it.shipping_address))
        .set_column("shipping_total", charges(), |it| it.shipping_total.decimal())
        .set_column("tax_total", charges(), |it| it.tax_total.decimal())
        .set_column("included_tax", charges(), |it| it.included_tax.decimal())
        .set_column("billing", orders(), |it| it.billing_address.as_ref().map(json))
        .set_column("terms_version", orders(), |it| it.terms_version)
        .set_column("is_priced", &breakdowns, Option::is_some)
        .set_column("details", &breakdowns, |it| it.as_ref().and_then(|prices| json_unless_default(&prices.details)))
        .set_column("country", orders(), |it| {
            it.tax_region().map_or(&it.shipping_address.country_code, |at| &at.country_code)
        })
        .set_column("region", orders(), |it| {
            it.tax_region().map_or(&it.shipping_address.region_code, |at| &at.region_code)
        })
        .set_column("metadata", orders(), |it| it.metadata.entries.non_empty())
        .set_column("note", orders(), |it| it.customer_note.as_deref())
        .set_column("consent_at", orders(), |it| it.newsletter_consent_at)
        .set_column("network", orders(), |it| it.network)
        .set_column("gift_cards", orders(), |it| model::gift_card_total(it).map(Money::decimal))
        .set_column("vat_id", orders(), |it| it.vat.buyer.as_ref().map(Json))
        .set_column("download_consent_at", orders(), |it| it.download_consent_at)
        .set_column("saga_id", orders(), |_| Uuid::now_v7())
        .set_column("payload", orders(), json)
        .set("timeout_s", patience.as_secs_f64());
    let insert = with_priced_lines(insert, &priced)
        .set_column("line_order_id", lines(), |(order_id, _)| order_id)
        .set_column("product_id", lines(), |(_, line)| line.product_id)
        .set_column("name", lines(), |(_, line)| line.name.as_str())
        .set_column("quantity", lines(), |(_, line)| line.quantity.cast_signed())
        .set_column("price", lines(), |(_, line)| line.unit_price.decimal())
        .set_column("line_currency", lines(), |(_, line)| line.unit_price.currency().code())
        .set_column("sku", lines(), |(_, line)| line.sku.as_deref())
        .set("line_metadata", line_metadata.collect::<Vec<_>>())
        .set_column("compare_at_price", lines(), |(_, line)| line.compare_at_price.map(Money::decimal))
        .set_column("line_key", lines(), |(_, line)| line.line_key)
        .set_column("download", lines(), |(_, line)| line.download);
    let rows = tx.all(&[insert, Command::new(NUMBERS).column(checkouts.keys(), |id| *id)]).await?;
    let mut numbers: HashMap<OrderId, String> =
        rows[1].iter().map(|row| (row.get("order_id"), row.get("number"))).collect();
    let inserted = |row: &Row| {
        let id: OrderId = row.get("id");
        (id, Inserted { number: numbers.remove(&id), at: row.get("created_at") })
    };
    Ok(rows[0].iter().map(inserted).collect())
}

/// Builds the command that replaces an order's prices and amounts with those of this snapshot.
pub fn reprice(snapshot: &CartCheckoutInitiated) -> Command<'_> {
    let breakdown = Prices::of(snapshot);
    let command = Command::named(REPRICE)
        .set("order_id", snapshot.order_id)
        .set("payload", json(snapshot))
        .set_column("line_key", &snapshot.lines, OrderLine::line_key)
        .set_column("price", &snapshot.lines, |line| line.unit_price.decimal())
        .set("total", snapshot.total.decimal())
        .set("tax_total", snapshot.due().tax_total.decimal())
        .set("included_tax", snapshot.due().included_tax.decimal())
        .set("is_priced", breakdown.is_some())
        .set("details", breakdown.as_ref().and_then(|prices| json_unless_default(&prices.details)));
    with_priced_lines(command, &priced_lines(snapshot, breakdown.as_ref()))
        .set("gift_card_total", model::gift_card_total(snapshot).map(Money::decimal))
}

fn json(value: &impl serde::Serialize) -> String {
    serde_json::to_string(value).expect("event types serialise to JSON")
}

fn json_unless_default<T: serde::Serialize + Default + PartialEq>(value: &T) -> Option<String> {
    (*value != T::default()).then(|| json(value))
}

/// Returns each line of the checkout with its price.
fn priced_lines<'a>(
    checkout: &'a CartCheckoutInitiated,
    prices: Option<&'a Prices>,
) -> Vec<(&'a OrderLine, Option<&'a PricedLine>)> {
    checkout.lines.iter().zip((0_usize..).map(|at| prices?.lines.get(at))).collect()
}

/// Sets the array parameters for the lines' prices.
pub fn with_priced_lines<'a>(command: Command<'a>, pairs: &[(&OrderLine, Option<&PricedLine>)]) -> Command<'a> {
    let lines = || pairs.iter().map(|(_, line)| *line);
    command
        .set_column("discount", lines(), |line| line.map(|line| line.discount.decimal()))
        .set_column("gross", lines(), |line| line.map(|line| line.gross.decimal()))
        .set_column("tax", lines(), |line| line.map(|line| line.tax.decimal()))
        .set_column("tax_percent", lines(), |line| Some(line?.rate.as_ref()?.percent.decimal()))
        .set_column("tax_category", lines(), |line| Some(line?.rate.as_ref()?.category.code()))
        .set_column("line_details", pairs, |(ordered, line)| json_unless_default(&LineDetails::of(ordered, (*line)?)))
}
