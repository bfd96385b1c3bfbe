//! SQL for shipping zones.

use cart_client::shipping::{ShippingMethod, ShippingTerms, Surcharges};
use cart_client::{Destination, Percent, Rate, Region, ShippingTax};
use database::{Command, Connection, Row, Transaction};
use domain::{Currency, Money, ShippingMethodId, TaxCategory};
use json::Json;
use rust_decimal::Decimal;
use service::Error;
use uuid::Uuid;

use super::Zone;
use crate::pricing::repository::revision;
use crate::pricing::taxes::repository::exact_or;

database::statements! {
    /// One row per method and country. The first branch is each zone's default method, which may have no row.
    READ = "SELECT listed.owner_id AS id, zone_id, zone_name, left_zone_id, country_code,
            d.currency, shipping, d.free_from, tax_percent, tax_included, shipping_tax, updated_at,
             tax_category, exemption_reason, listed.method_id, m.name, coalesce(m.pickup, false) AS pickup, m.description,
             coalesce(m.price, shipping) AS price,
             CASE WHEN listed.method_id = owner_id THEN d.free_from ELSE m.free_from END AS method_free_from,
             m.min_weight_grams, m.max_weight_grams, m.min_subtotal, m.max_subtotal, m.min_days, m.max_days,
             CASE WHEN m.pickup THEN m.pickup_place END AS pickup_place, exact_tax_percent,
             shipping_excludes_tax, shipping_tax_class, m.surcharges, CASE WHEN m.pickup THEN m.location_id END AS location_id,
             m.regions, m.excluded_regions, m.postal_codes, m.excluded_postal_codes
         FROM (SELECT id AS owner_id, id AS method_id FROM destinations
               UNION SELECT destination_id, id FROM shipping_methods) AS listed
         JOIN destinations d ON coalesce(d.zone_id, d.id) = owner_id
         LEFT JOIN shipping_methods m ON m.id = listed.method_id
         ORDER BY country_code = '*', country_code COLLATE \"C\", d.currency, listed.method_id <> owner_id, listed.method_id";
    PUT: NamedSql = "INSERT INTO destinations (id, country_code, currency, shipping, free_from, tax_percent,
            tax_included, shipping_tax, tax_category, exemption_reason, exact_tax_percent, shipping_excludes_tax,
            shipping_tax_class)
         VALUES ($id, $country_code, $currency, $shipping, $free_from, $tax_percent, $tax_included,
             coalesce($shipping_tax::text, 'proportional'), $tax_category::text, $exemption_reason::text, $tax_percent,
             coalesce($shipping_excludes_tax::bool, false), nullif($shipping_tax_class::text, ''))
         ON CONFLICT (country_code, currency) DO UPDATE
         SET shipping = excluded.shipping, free_from = excluded.free_from, tax_percent = excluded.tax_percent,
             tax_included = excluded.tax_included,
             shipping_tax = coalesce($shipping_tax::text, destinations.shipping_tax),
             tax_category = CASE WHEN $tax_category::text IS NULL AND excluded.tax_percent + destinations.tax_percent = 0
                 THEN destinations.tax_category ELSE $tax_category::text END,
             exemption_reason = CASE WHEN $tax_category::text IS NULL AND excluded.tax_percent + destinations.tax_percent = 0
                 THEN destinations.exemption_reason ELSE $exemption_reason::text END,
             shipping_excludes_tax = coalesce($shipping_excludes_tax::bool, destinations.shipping_excludes_tax),
             shipping_tax_class = nullif(coalesce($shipping_tax_class::text, destinations.shipping_tax_class), ''),
             exact_tax_percent = excluded.exact_tax_percent, updated_at = now()
         RETURNING id";
    RENAME_UK = "UPDATE destinations SET country_code = 'GB' WHERE country_code = 'UK' AND currency = $1
         AND NOT EXISTS (SELECT 1 FROM destinations WHERE country_code = 'GB' AND currency = $1)";
    DELETE = "DELETE FROM destinations WHERE country_code = $1 AND currency = $2 RETURNING id";
    /// Removes the country whose row has a zone's methods. Another country moves into that row, so all ids stay.
    HAND_OVER = "WITH heir AS (
            DELETE FROM destinations WHERE id = (
                SELECT id FROM destinations
                WHERE id <> zone_id AND zone_id = (SELECT id FROM destinations WHERE country_code = $1 AND currency = $2)
                LIMIT 1)
            RETURNING *)
        UPDATE destinations d
        SET country_code = heir.country_code, shipping = heir.shipping, free_from = heir.free_from,
            tax_percent = heir.tax_percent, exact_tax_percent = heir.exact_tax_percent, tax_included = heir.tax_included,
            shipping_tax = heir.shipping_tax, tax_category = heir.tax_category, exemption_reason = heir.exemption_reason,
            shipping_excludes_tax = heir.shipping_excludes_tax, shipping_tax_class = heir.shipping_tax_class,
            updated_at = heir.updated_at, left_zone_id = heir.left_zone_id
        FROM heir WHERE d.id = heir.zone_id RETURNING d.id";
    JOIN_ZONE = "UPDATE destinations SET zone_id = $2, zone_name = $3 WHERE id = ANY ($1)";
    LEAVE_ZONE = "UPDATE destinations SET left_zone_id = $3 WHERE country_code = $1 AND currency = $2";
    SPLIT_ZONES: WriteSql = "SELECT split_zones()";
    DELETE_ZONE = "DELETE FROM destinations WHERE zone_id = $1 RETURNING country_code";
}

/// Reads all shipping zones with their methods, sorted by country and currency, with the rest of the world last.
pub async fn read(db: &Connection) -> Result<Vec<Zone>, Error> {
    let mut zones: Vec<Zone> = Vec::new();
    for row in db.query(READ, &[]).await? {
        let id: Uuid = row.get("id");
        if id == row.get::<_, Uuid>("method_id") {
            zones.push(Zone {
                id,
                destination: destination(&row)?,
                methods: Vec::new(),
                left_zone_id: row.get("left_zone_id"),
            });
        }
        let Some(zone) = zones.last_mut() else { continue };
        let method = method(&row, zone)?;
        zone.destination.has_surcharges |= method.is_default && method.terms.depends_on_place();
        zone.destination.is_local |= method.is_default && method.terms.is_local();
        zone.methods.push(method);
    }
    Ok(zones)
}

/// Like [`read`], after revising the pricing rules, which locks them.
pub async fn lock(tx: &Transaction) -> Result<Vec<Zone>, Error> {
    revision::revise(tx).await?;
    // Release 0.3.0 leaves a country with other terms in its zone, also during an upgrade.
    split(tx).await?;
    read(tx).await
}

/// Reads the methods of all zones.
pub async fn methods(db: &Connection) -> Result<Vec<ShippingMethod>, Error> {
    Ok(read(db).await?.into_iter().flat_map(|zone| zone.methods).collect())
}

/// Creates or updates a shipping zone and returns its row id. A zone for `GB` replaces one stored as `UK`, and
/// keeps its methods.
pub async fn put(tx: &Transaction, region: Region, rate: &Rate) -> Result<Uuid, Error> {
    let Rate { shipping, free_from, tax_percent, tax_included, shipping_tax, tax_category, exemption_reason, .. } =
        rate;
    let (country, currency) = (region.to_string(), shipping.currency().code());
    revision::revise(tx).await?;
    if region == Region::GB {
        tx.execute(RENAME_UK, &[&currency]).await?;
        tx.query_opt(DELETE, &[&"UK", &currency]).await?;
    }
    let put = Command::named(PUT)
        .set("id", Uuid::now_v7())
        .set("country_code", country)
        .set("currency", currency)
        .set("shipping", shipping.decimal())
        .set("free_from", free_from.map(Money::decimal))
        .set("tax_percent", tax_percent.decimal())
        .set("tax_included", tax_included)
        .set("shipping_tax", shipping_tax.map(ShippingTax::as_str))
        .set("tax_category", tax_category.map(TaxCategory::code))
        .set("exemption_reason", exemption_reason)
        .set("shipping_excludes_tax", rate.shipping_excludes_tax)
        .set("shipping_tax_class", &rate.shipping_tax_class);
    Ok(tx.run(&put).await?[0].get("id"))
}

/// Removes a country from its zone, and the last one with the methods. Returns its row id if it existed.
pub async fn delete(tx: &Transaction, region: Region, currency: Currency) -> Result<Option<Uuid>, Error> {
    revision::revise(tx).await?;
    let (country, currency) = (region.to_string(), currency.code());
    let deleted = match tx.query_opt(HAND_OVER, &[&country, &currency]).await? {
        None => tx.query_opt(DELETE, &[&country, &currency]).await?,
        handed_over => handed_over,
    };
    Ok(deleted.map(|row| row.get("id")))
}

/// Makes these rows the countries of one zone.
pub async fn join(tx: &Transaction, rows: &[Uuid], zone_id: Uuid, name: Option<&str>) -> Result<(), Error> {
    tx.execute(JOIN_ZONE, &[&rows, &zone_id, &name]).await?;
    Ok(())
}

/// Records the zone that a country has left.
pub async fn leave(tx: &Transaction, region: Region, currency: Currency, zone_id: Uuid) -> Result<(), Error> {
    tx.execute(LEAVE_ZONE, &[&region.to_string(), &currency.code(), &zone_id]).await?;
    Ok(())
}

/// Gives each country whose terms differ from those of its zone a zone of its own, with copies of the methods.
pub async fn split(tx: &Transaction) -> Result<(), Error> {
    tx.execute(SPLIT_ZONES, &[]).await?;
    Ok(())
}

/// Deletes a zone of many countries, and returns their codes.
pub async fn delete_zone(tx: &Transaction, zone_id: Uuid) -> Result<Vec<String>, Error> {
    revision::revise(tx).await?;
    Ok(tx.query(DELETE_ZONE, &[&zone_id]).await?.iter().map(|row| row.get("country_code")).collect())
}

fn destination(row: &Row) -> Result<Destination, Error> {
    let currency: Currency = row.get::<_, &str>("currency").parse().map_err(Error::internal)?;
    let money = |amount| Money::from_decimal(amount, currency).map_err(Error::internal);
    let tax_percent =
        Percent::from_decimal(row.get("tax_percent")).map(|it| exact_or(row.get("exact_tax_percent"), it));
    let shipping_tax: &str = row.get("shipping_tax");
    let reason = |column: &str| row.get::<_, Option<String>>(column).filter(|_| tax_percent == Some(Percent::ZERO));
    Ok(Destination {
        country_code: row.get::<_, &str>("country_code").parse().map_err(|error: String| Error::internal(error))?,
        rate: Rate {
            shipping: money(row.get("shipping"))?,
            free_from: row.get::<_, Option<_>>("free_from").map(money).transpose()?,
            tax_percent: tax_percent.ok_or_else(|| Error::internal("a stored tax rate is not a valid percentage"))?,
            tax_included: row.get("tax_included"),
            // The default is left out, because released clients refuse unknown fields.
            shipping_tax: [ShippingTax::HighestRate, ShippingTax::Untaxed]
                .into_iter()
                .find(|rule| rule.as_str() == shipping_tax),
            shipping_excludes_tax: row.get::<_, bool>("shipping_excludes_tax").then_some(true),
            shipping_tax_class: row.get("shipping_tax_class"),
            tax_category: reason("tax_category").as_deref().and_then(TaxCategory::from_code),
            exemption_reason: reason("exemption_reason"),
        },
        taxed_by_rates: false,
        has_surcharges: row.get::<_, Option<Json<Surcharges>>>("surcharges").is_some()
            || row.get::<_, Option<Decimal>>("min_subtotal").is_some()
            || row.get::<_, bool>("pickup"),
        is_local: false,
        zone_id: row.get("zone_id"),
        zone_name: row.get("zone_name"),
        updated_at: row.get("updated_at"),
    })
}

fn method(row: &Row, zone: &Zone) -> Result<ShippingMethod, Error> {
    let currency = zone.destination.rate.shipping.currency();
    let money = |amount| Money::from_decimal(amount, currency).map_err(Error::internal);
    let optional = |column: &str| row.get::<_, Option<_>>(column).map(money).transpose();
    let list = |column: &str| row.get::<_, Option<Vec<String>>>(column).unwrap_or_default();
    let id: ShippingMethodId = row.get("method_id");
    let terms = ShippingTerms {
        name: row.get("name"),
        pickup: row.get("pickup"),
        pickup_place: row.get::<_, Option<Json<_>>>("pickup_place").map(|Json(place)| place),
        location_id: row.get("location_id"),
        description: row.get("description"),
        price: money(row.get("price"))?,
        surcharges: row.get::<_, Option<Json<_>>>("surcharges").map(|Json(surcharges)| surcharges),
        free_from: optional("method_free_from")?,
        min_weight_grams: row.get("min_weight_grams"),
        max_weight_grams: row.get("max_weight_grams"),
        min_subtotal: optional("min_subtotal")?,
        max_subtotal: optional("max_subtotal")?,
        min_days: row.get("min_days"),
        max_days: row.get("max_days"),
        regions: list("regions"),
        excluded_regions: list("excluded_regions"),
        postal_codes: list("postal_codes"),
        excluded_postal_codes: list("excluded_postal_codes"),
    };
    Ok(ShippingMethod { id, country_code: zone.destination.country_code, is_default: id.uuid() == zone.id, terms })
}
