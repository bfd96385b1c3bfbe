//! SQL for address corrections.

use database::{Connection, Error, Row, Transaction};
use domain::{Address, EventId, OrderId};
use events::CartCheckoutInitiated;
use json::Json;

database::statements! {
    /// Also updates the saga snapshot, so that the old address is not kept. The timeline entry contains no address,
    /// because timelines are retained longer than addresses.
    CORRECT_ADDRESS = "WITH snapshot AS (
            UPDATE saga_states SET payload = jsonb_set(payload, '{shipping_address}', $2)
                || jsonb_strip_nulls(jsonb_build_object('billing_address', $4::jsonb))
            WHERE order_id = $1 RETURNING payload #> '{vat,owed_to}'),
        entry AS (
            INSERT INTO timeline (order_id, event_id, event, service, at)
            VALUES ($1, $3, 'AddressCorrected', 'orders', now()))
        UPDATE orders SET shipping_address = $2, billing_address = coalesce($4::jsonb, billing_address),
            tax_country = coalesce((TABLE snapshot), price_details #> '{shipping_method,taxed_at}', $2::jsonb) ->> 'country_code',
            tax_region = coalesce((TABLE snapshot), price_details #> '{shipping_method,taxed_at}', $2::jsonb) ->> 'region_code',
            version = version + 1, updated_at = now()
        WHERE id = $1";
    SNAPSHOT = "SELECT payload FROM saga_states WHERE order_id = $1";
    SERVICE_TAX_CLASSES = "SELECT DISTINCT price_details ->> 'tax_class' AS class FROM order_items
         WHERE order_id = $1 AND price_details ? 'needs_no_shipping' AND tax_percent IS NOT NULL";
    ADDED_TAX_CLASSES = "SELECT DISTINCT price_details ->> 'tax_class' AS class FROM order_items
         WHERE order_id = $1 AND edit_id IS NOT NULL";
}

/// Loads an order's checkout snapshot without locking it.
pub async fn snapshot(db: &Connection, id: OrderId) -> Result<Option<CartCheckoutInitiated>, Error> {
    let Some(row) = db.query(SNAPSHOT, &[&id]).await?.pop() else { return Ok(None) };
    Ok(Some(row.try_get::<_, Json<CartCheckoutInitiated>>("payload")?.0))
}

/// Returns the tax classes of the lines that edits added, which the snapshot lacks.
pub async fn added_tax_classes(db: &Connection, id: OrderId) -> Result<Vec<String>, Error> {
    Ok(db.query(ADDED_TAX_CLASSES, &[&id]).await?.iter().map(class).collect())
}

/// Returns the tax classes of the taxed lines that need no shipping.
pub async fn service_tax_classes(db: &Connection, id: OrderId) -> Result<Vec<String>, Error> {
    Ok(db.query(SERVICE_TAX_CLASSES, &[&id]).await?.iter().map(class).collect())
}

fn class(row: &Row) -> String {
    row.get::<_, Option<&str>>("class").unwrap_or(domain::STANDARD_TAX_CLASS).to_owned()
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
