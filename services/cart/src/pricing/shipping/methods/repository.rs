//! SQL that changes shipping methods. They are read with their zones.

use cart_client::shipping::ShippingMethod;
use database::{Command, Transaction};
use events::{Money, ShippingMethodId};
use json::Json;
use service::Error;
use uuid::Uuid;

database::statements! {
    SAVE = "INSERT INTO shipping_methods (id, destination_id, name, pickup, description, price, free_from,
             min_weight_grams, max_weight_grams, min_subtotal, max_subtotal, min_days, max_days, currency, pickup_place,
             surcharges)
         VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16)
         ON CONFLICT (id) DO UPDATE
        SET name = $3, pickup = $4, description = $5, price = $6, free_from = $7, min_weight_grams = $8,
             max_weight_grams = $9, min_subtotal = $10, max_subtotal = $11, min_days = $12, max_days = $13,
             pickup_place = $15, surcharges = $16";
    SAVE_RATE = "UPDATE destinations SET shipping = $2, free_from = $3, updated_at = now() WHERE id = $1 OR zone_id = $1";
    DELETE = "DELETE FROM shipping_methods WHERE id = $1";
}

/// Creates or replaces a method. The price of a default method is stored in its zone.
pub async fn save(tx: &Transaction, zone_id: Uuid, method: &ShippingMethod) -> Result<(), Error> {
    let terms = &method.terms;
    let (price, free_from) = (terms.price.decimal(), terms.free_from.map(Money::decimal));
    if method.is_default {
        tx.execute(SAVE_RATE, &[&zone_id, &price, &free_from]).await?;
    }
    let command = Command::new(SAVE)
        .with(method.id)
        .with(zone_id)
        .with(terms.name.as_deref())
        .with(terms.pickup)
        .with(terms.description.as_deref())
        .with((!method.is_default).then_some(price))
        .with(free_from.filter(|_| !method.is_default))
        .with(terms.min_weight_grams)
        .with(terms.max_weight_grams)
        .with(terms.min_subtotal.map(Money::decimal))
        .with(terms.max_subtotal.map(Money::decimal))
        .with(terms.min_days)
        .with(terms.max_days)
        .with(terms.price.currency().code())
        .with(terms.pickup_place.as_ref().map(Json))
        .with(terms.surcharges.as_ref().map(Json));
    tx.run(&command).await?;
    Ok(())
}

pub async fn delete(tx: &Transaction, id: ShippingMethodId) -> Result<(), Error> {
    tx.execute(DELETE, &[&id]).await?;
    Ok(())
}
