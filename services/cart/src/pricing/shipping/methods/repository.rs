//! SQL that changes shipping methods. They are read with their zones.

use cart_client::shipping::ShippingMethod;
use database::{Command, Transaction};
use domain::{Money, ShippingMethodId};
use json::Json;
use service::Error;
use uuid::Uuid;

database::statements! {
    SAVE: NamedSql = "INSERT INTO shipping_methods (id, destination_id, name, pickup, description, price, free_from,
             min_weight_grams, max_weight_grams, min_subtotal, max_subtotal, min_days, max_days, currency, pickup_place,
             surcharges, location_id, regions, excluded_regions, postal_codes, excluded_postal_codes)
         VALUES ($id, $destination_id, $name, $pickup, $description, $price, $free_from, $min_weight_grams,
             $max_weight_grams, $min_subtotal, $max_subtotal, $min_days, $max_days, $currency, $pickup_place,
             $surcharges, $location_id, $regions, $excluded_regions, $postal_codes, $excluded_postal_codes)
         ON CONFLICT (id) DO UPDATE
        SET name = $name, pickup = $pickup, description = $description, price = $price, free_from = $free_from,
            min_weight_grams = $min_weight_grams, max_weight_grams = $max_weight_grams, min_subtotal = $min_subtotal,
            max_subtotal = $max_subtotal, min_days = $min_days, max_days = $max_days, pickup_place = $pickup_place,
            surcharges = $surcharges, location_id = $location_id, regions = $regions, excluded_regions = $excluded_regions,
            postal_codes = $postal_codes, excluded_postal_codes = $excluded_postal_codes";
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
    let command = Command::named(SAVE)
        .set("id", method.id)
        .set("destination_id", zone_id)
        .set("name", terms.name.as_deref())
        .set("pickup", terms.pickup)
        .set("description", terms.description.as_deref())
        .set("price", (!method.is_default).then_some(price))
        .set("free_from", free_from.filter(|_| !method.is_default))
        .set("min_weight_grams", terms.min_weight_grams)
        .set("max_weight_grams", terms.max_weight_grams)
        .set("min_subtotal", terms.min_subtotal.map(Money::decimal))
        .set("max_subtotal", terms.max_subtotal.map(Money::decimal))
        .set("min_days", terms.min_days)
        .set("max_days", terms.max_days)
        .set("currency", terms.price.currency().code())
        .set("pickup_place", terms.pickup_place.as_ref().map(Json))
        .set("location_id", terms.location_id)
        .set("regions", &terms.regions)
        .set("excluded_regions", &terms.excluded_regions)
        .set("postal_codes", &terms.postal_codes)
        .set("excluded_postal_codes", &terms.excluded_postal_codes)
        .set("surcharges", terms.surcharges.as_ref().map(Json));
    tx.run(&command).await?;
    Ok(())
}

pub async fn delete(tx: &Transaction, id: ShippingMethodId) -> Result<(), Error> {
    tx.execute(DELETE, &[&id]).await?;
    Ok(())
}
