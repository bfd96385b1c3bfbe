//! SQL for shipping zones.

use cart_client::{Destination, Percent, Rate, Region};
use database::{Connection, Row, Transaction};
use events::{Currency, Money};
use service::Error;
use uuid::Uuid;

database::statements! {
    /// Returns at least one row once a revision exists, even without zones.
    READ = "SELECT revision, country_code, currency, shipping, free_from, tax_percent, tax_included, updated_at
         FROM destination_revisions LEFT JOIN destinations ON true
         ORDER BY country_code = '*', country_code COLLATE \"C\", currency";
    REVISE = "INSERT INTO destination_revisions (revision) VALUES ($1)
         ON CONFLICT (latest) DO UPDATE SET revision = excluded.revision";
    PUT = "INSERT INTO destinations (id, country_code, currency, shipping, free_from, tax_percent, tax_included)
         VALUES ($1, $2, $3, $4, $5, $6, $7)
         ON CONFLICT (country_code, currency) DO UPDATE
         SET shipping = excluded.shipping, free_from = excluded.free_from, tax_percent = excluded.tax_percent,
             tax_included = excluded.tax_included, updated_at = now()
         RETURNING id, country_code, currency, shipping, free_from, tax_percent, tax_included, updated_at";
    DELETE = "DELETE FROM destinations WHERE country_code = $1 AND currency = $2 RETURNING id";
}

/// A snapshot of all shipping zones.
#[derive(Debug, Default)]
pub struct Revision {
    /// Revision id, replaced on every change. `None` before the first change.
    pub id: Option<Uuid>,
    /// Zones sorted by country and currency, with the rest of the world last.
    pub destinations: Vec<Destination>,
}

/// Reads all shipping zones and their revision.
pub async fn read(db: &Connection) -> Result<Revision, Error> {
    let rows = db.query(READ, &[]).await?;
    let is_one = |row: &&Row| row.get::<_, Option<&str>>("country_code").is_some();
    let destinations = rows.iter().filter(is_one).map(destination).collect::<Result<_, _>>()?;
    Ok(Revision { id: rows.first().map(|row| row.get("revision")), destinations })
}

/// Creates or updates a shipping zone and returns it with its row id.
pub async fn put(tx: &Transaction, region: Region, rate: &Rate) -> Result<(Uuid, Destination), Error> {
    let Rate { shipping, free_from, tax_percent, tax_included } = rate;
    let (country, currency) = (region.to_string(), shipping.currency().code());
    let (shipping, free_from) = (shipping.decimal(), free_from.map(Money::decimal));
    let params: [&(dyn database::ToSql + Sync); 7] =
        [&Uuid::now_v7(), &country, &currency, &shipping, &free_from, &tax_percent.decimal(), tax_included];
    let row = tx.query_one(PUT, &params).await?;
    tx.execute(REVISE, &[&Uuid::new_v4()]).await?;
    Ok((row.get("id"), destination(&row)?))
}

/// Deletes a shipping zone. Returns its row id if it existed.
pub async fn delete(tx: &Transaction, region: Region, currency: Currency) -> Result<Option<Uuid>, Error> {
    let deleted = tx.query_opt(DELETE, &[&region.to_string(), &currency.code()]).await?;
    tx.execute(REVISE, &[&Uuid::new_v4()]).await?;
    Ok(deleted.map(|row| row.get("id")))
}

fn destination(row: &Row) -> Result<Destination, Error> {
    let currency: Currency = row.get::<_, &str>("currency").parse().map_err(Error::internal)?;
    let money = |amount| Money::from_decimal(amount, currency).map_err(Error::internal);
    let tax_percent = Percent::from_decimal(row.get("tax_percent"));
    Ok(Destination {
        country_code: row.get::<_, &str>("country_code").parse().map_err(|error: String| Error::internal(error))?,
        rate: Rate {
            shipping: money(row.get("shipping"))?,
            free_from: row.get::<_, Option<_>>("free_from").map(money).transpose()?,
            tax_percent: tax_percent.ok_or_else(|| Error::internal("a stored tax rate is not a valid percentage"))?,
            tax_included: row.get("tax_included"),
        },
        updated_at: row.get("updated_at"),
    })
}
