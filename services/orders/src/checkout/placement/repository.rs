//! SQL that stores a checkout as an order. Batches are passed as array parameters.

use std::collections::{BTreeMap, HashMap};
use std::time::Duration;

use chrono::{DateTime, Utc};
use database::{Command, Error, Row, Transaction};
use events::{CartCheckoutInitiated, Money, OrderId, OrderLine, PricedLine};
use json::Json;
use uuid::Uuid;

use super::model;
use crate::record::prices::{LineDetails, Prices};

database::statements! {
    /// Inserts orders with their items and sagas. Existing orders are left unchanged. A trigger numbers the new ones.
    /// The saga's snapshot has no metadata, note, consent, network or VAT ID, so that the order holds the only copy.
    INSERT = "WITH placed AS (
            INSERT INTO orders (id, user_id, cart_id, currency, subtotal, shipping_total, tax_total, included_tax, total,
                                status, saga_correlation_id, payment_method, shipping_address, billing_address,
                                terms_version, priced_subtotal, price_details, tax_country, tax_region, metadata,
                                customer_note, newsletter_consent_at, network, gift_card_total, vat_id_check, download_consent_at)
            SELECT id, user_id, cart_id, currency, total - shipping_total - tax_total, shipping_total, tax_total,
                   included_tax, total, 'PENDING', correlation_id, payment_method, address::jsonb, billing::jsonb,
                   terms_version, CASE WHEN is_priced THEN total - shipping_total - tax_total END, details::jsonb,
                   country, region, metadata, note, consent_at, network, gift_cards, vat_id, download_consent_at
             FROM unnest($1::uuid[], $2::uuid[], $3::uuid[], $4::text[], $5::numeric[], $6::uuid[], $7::text[], $8::text[],
                        $19::numeric[], $20::numeric[], $21::numeric[], $22::text[], $23::uuid[], $24::boolean[],
                        $25::text[], $26::text[], $27::text[], $34::jsonb[], $36::text[], $37::timestamptz[], $38::uuid[], $39::numeric[],
                        $40::jsonb[], $44::timestamptz[])
                AS o (id, user_id, cart_id, currency, total, correlation_id, payment_method, address, shipping_total,
                      tax_total, included_tax, billing, terms_version, is_priced, details, country, region, metadata,
                      note, consent_at, network, gift_cards, vat_id, download_consent_at)
            ON CONFLICT DO NOTHING RETURNING id, created_at),
        items AS (
            INSERT INTO order_items (order_id, product_id, name, quantity, price, currency, sku, discount, gross, tax,
                                     tax_percent, tax_category, price_details, metadata, compare_at_price, line_key, download)
            SELECT order_id, product_id, name, quantity, price, currency, sku, coalesce(discount, 0), gross, tax,
                   tax_percent, tax_category, details::jsonb, metadata, compare_at_price, line_key, download
            FROM unnest($9::uuid[], $10::uuid[], $11::text[], $12::int[], $13::numeric[], $14::text[], $18::text[],
                        $28::numeric[], $29::numeric[], $30::numeric[], $31::numeric[], $32::text[], $33::text[],
                        $35::jsonb[], $41::numeric[], $42::uuid[], $43::boolean[])
                WITH ORDINALITY AS i (order_id, product_id, name, quantity, price, currency, sku, discount, gross, tax,
                                      tax_percent, tax_category, details, metadata, compare_at_price, line_key, download, nth)
            WHERE order_id IN (SELECT id FROM placed)
            ORDER BY nth), -- discounts refer to lines by position
        sagas AS (
            INSERT INTO saga_states (id, correlation_id, status, order_id, payload, expires_at)
            SELECT id, correlation_id, 'PENDING', order_id,
                   payload::jsonb - '{metadata,private_metadata,customer_note,newsletter_consent_at,download_consent_at,network}'::text[]
                       #- '{vat,buyer}',
                   now() + $17::float8 * interval '1 second'
            FROM unnest($15::uuid[], $6::uuid[], $1::uuid[], $16::text[]) AS s (id, correlation_id, order_id, payload)
            WHERE order_id IN (SELECT id FROM placed))
        SELECT id, created_at FROM placed";
    NUMBERS = "SELECT order_id, number FROM order_keys WHERE order_id = ANY ($1)";
    REPRICE = "WITH snapshot AS (UPDATE saga_states SET payload = $2::text::jsonb WHERE order_id = $1),
        items AS (
            UPDATE order_items i
            SET price = line.price, discount = coalesce(line.discount, 0), gross = line.gross, tax = line.tax,
                tax_percent = line.tax_percent, tax_category = line.tax_category, price_details = line.details::jsonb
            FROM unnest($3::uuid[], $4::numeric[], $10::numeric[], $11::numeric[], $12::numeric[], $13::numeric[],
                        $14::text[], $15::text[])
                AS line (line_key, price, discount, gross, tax, tax_percent, tax_category, details)
            WHERE i.order_id = $1 AND coalesce(i.line_key, i.product_id) = line.line_key)
        UPDATE orders
        SET total = $5::numeric, tax_total = $6::numeric, included_tax = $7::numeric,
            subtotal = $5::numeric - shipping_total - $6::numeric,
            priced_subtotal = CASE WHEN $8::boolean THEN $5::numeric - shipping_total - $6::numeric END,
            price_details = $9::text::jsonb,
            gift_card_total = $16::numeric
        WHERE id = $1";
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
            it.tax_region().map_or(&it.shipping_address.country_code, |at| &at.country_code)
        })
        .column(checkouts.values(), |it| {
            it.tax_region().map_or(&it.shipping_address.region_code, |at| &at.region_code)
        });
    let line_metadata = checkouts.values().flat_map(|it| it.lines.iter().map(|line| it.metadata.line(line.line_key())));
    let insert = with_priced_lines(insert, &priced)
        .column(checkouts.values(), |it| it.metadata.entries.non_empty())
        .with(line_metadata.collect::<Vec<_>>())
        .column(checkouts.values(), |it| it.customer_note.as_deref())
        .column(checkouts.values(), |it| it.newsletter_consent_at)
        .column(checkouts.values(), |it| it.network)
        .column(checkouts.values(), |it| model::gift_card_total(it).map(Money::decimal))
        .column(checkouts.values(), |it| it.vat.buyer.as_ref().map(Json))
        .column(lines(), |(_, line)| line.compare_at_price.map(Money::decimal))
        .column(lines(), |(_, line)| line.line_key)
        .column(lines(), |(_, line)| line.download)
        .column(checkouts.values(), |it| it.download_consent_at);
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
    let command = Command::new(REPRICE)
        .with(snapshot.order_id)
        .with(json(snapshot))
        .column(&snapshot.lines, OrderLine::line_key)
        .column(&snapshot.lines, |line| line.unit_price.decimal())
        .with(snapshot.total.decimal())
        .with(snapshot.due().tax_total.decimal())
        .with(snapshot.due().included_tax.decimal())
        .with(breakdown.is_some())
        .with(breakdown.as_ref().and_then(|prices| json_unless_default(&prices.details)));
    with_priced_lines(command, &priced_lines(snapshot, breakdown.as_ref()))
        .with(model::gift_card_total(snapshot).map(Money::decimal))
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

/// Adds the array parameters `discount`, `gross`, `tax`, `tax_percent`, `tax_category` and `price_details`.
pub fn with_priced_lines<'a>(command: Command<'a>, pairs: &[(&OrderLine, Option<&PricedLine>)]) -> Command<'a> {
    let lines = || pairs.iter().map(|(_, line)| *line);
    command
        .column(lines(), |line| line.map(|line| line.discount.decimal()))
        .column(lines(), |line| line.map(|line| line.gross.decimal()))
        .column(lines(), |line| line.map(|line| line.tax.decimal()))
        .column(lines(), |line| Some(line?.rate.as_ref()?.percent.decimal()))
        .column(lines(), |line| Some(line?.rate.as_ref()?.category.code()))
        .column(pairs, |(ordered, line)| json_unless_default(&LineDetails::of(ordered, (*line)?)))
}
