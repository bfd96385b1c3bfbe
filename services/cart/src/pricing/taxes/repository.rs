//! SQL for tax rates.

use cart_client::taxes::TaxRate;
use database::{Connection, Row, Transaction};
use domain::{Percent, TaxCategory, TaxRateId};
use rust_decimal::Decimal;
use serde_json::{Value, json};
use service::Error;
use uuid::Uuid;

use super::model::{Area, Peaks, scope};

/// Number of rates written per statement.
const WRITE_BATCH: usize = 2000;

/// The sort key of the list: country, region and id.
pub type ListKey = (String, String, Uuid);

database::statements! {
    ALL_TAX_RATES = "SELECT id, country_code, region_code, postal_codes, cities, tax_class, priority, percent, name,
            category, exemption_reason, taxes_shipping, exact_percent
        FROM tax_rates ORDER BY id";
    /// Serialises changes, so that the number of rates and their sums can be checked.
    LOCK_TAX_RATES: WriteSql = "SELECT pg_advisory_xact_lock(hashtext('cart.tax_rates')::bigint)";
    LIST_TAX_RATES = "SELECT id, country_code, region_code, postal_codes, cities, tax_class, priority, percent, name,
            category, exemption_reason, taxes_shipping, exact_percent
        FROM tax_rates
        WHERE (country_code, region_code, id) > ($1, $2, $3) AND country_code BETWEEN $4 AND $5
        ORDER BY country_code, region_code, id LIMIT $6";
    TAX_CLASSES = "SELECT DISTINCT tax_class FROM tax_rates ORDER BY tax_class";
    COUNT_TAX_RATES = "SELECT count(*) AS rates FROM tax_rates";
    TAX_RATE_PEAKS = "SELECT tax_class, country_code, region_code, priority, max(percent) AS percent FROM tax_rates
        GROUP BY tax_class, country_code, region_code, priority";
    TAX_RATE_OF_SCOPE = "SELECT id FROM tax_rates WHERE scope = sha256(convert_to($1, 'UTF8'))";
    PUT_TAX_RATES = "INSERT INTO tax_rates (id, scope, country_code, region_code, postal_codes, cities, tax_class,
            priority, percent, name, category, exemption_reason, taxes_shipping, exact_percent)
        SELECT id, sha256(convert_to(scope, 'UTF8')), country_code, region_code, postal_codes, cities, tax_class,
            priority, percent, name, category, exemption_reason, taxes_shipping, percent
        FROM jsonb_to_recordset($1) AS given (id uuid, scope text, country_code text, region_code text,
            postal_codes text[], cities text[], tax_class text, priority integer, percent numeric, name text,
            category text, exemption_reason text, taxes_shipping boolean)
        ON CONFLICT (scope) DO UPDATE
        SET cities = excluded.cities, percent = excluded.percent, name = excluded.name, category = excluded.category,
            exemption_reason = excluded.exemption_reason, taxes_shipping = excluded.taxes_shipping,
            exact_percent = excluded.exact_percent";
    DELETE_TAX_RATE = "DELETE FROM tax_rates WHERE id = $1 RETURNING id";
    DELETE_TAX_RATES = "DELETE FROM tax_rates";
}

/// Blocks other changes to tax rates until the transaction ends.
pub async fn lock(tx: &Transaction) -> Result<(), Error> {
    tx.execute(LOCK_TAX_RATES, &[]).await?;
    Ok(())
}

/// Lists the rates that follow `after`, of one stored country code or of all.
pub async fn list(db: &Connection, country: Option<&str>, after: &ListKey, rows: i64) -> Result<Vec<TaxRate>, Error> {
    let (first, last) = country.map_or(("*", "ZZ"), |country| (country, country));
    let rows = db.query(LIST_TAX_RATES, &[&after.0, &after.1, &after.2, &first, &last, &rows]).await?;
    rows.iter().map(tax_rate).collect()
}

/// Returns a rate's position in the list.
pub fn list_key(rate: &TaxRate) -> ListKey {
    let country = rate.country_code.as_deref().unwrap_or("*");
    (country.to_owned(), rate.region_code.clone().unwrap_or_default(), rate.id.uuid())
}

/// Lists the classes that have a rate, in alphabetical order.
pub async fn classes(db: &Connection) -> Result<Vec<String>, Error> {
    Ok(db.query(TAX_CLASSES, &[]).await?.iter().map(|row| row.get("tax_class")).collect())
}

/// Counts the rates.
pub async fn count(db: &Connection) -> Result<usize, Error> {
    usize::try_from(db.query_one(COUNT_TAX_RATES, &[]).await?.get::<_, i64>("rates")).map_err(Error::internal)
}

/// Reads the highest rate of each area and priority.
pub async fn peaks(db: &Connection) -> Result<Peaks, Error> {
    let mut peaks = Peaks::new();
    for row in db.query(TAX_RATE_PEAKS, &[]).await? {
        peaks.entry(area(&row)).or_default().push((row.get("priority"), percent(&row)?));
    }
    Ok(peaks)
}

/// Finds the stored rate that has the same place, class and priority.
pub async fn with_same_scope(db: &Connection, rate: &TaxRate) -> Result<Option<TaxRateId>, Error> {
    Ok(db.query_opt(TAX_RATE_OF_SCOPE, &[&scope(rate)]).await?.map(|row| row.get("id")))
}

/// Stores rates with distinct scopes. A stored rate with the same scope is overwritten, and keeps its id.
pub async fn put(tx: &Transaction, rates: &[TaxRate]) -> Result<(), Error> {
    for batch in rates.chunks(WRITE_BATCH) {
        let records: Value = batch.iter().map(record).collect();
        tx.execute(PUT_TAX_RATES, &[&records]).await?;
    }
    Ok(())
}

/// Deletes a rate, and returns whether it existed.
pub async fn delete(tx: &Transaction, id: TaxRateId) -> Result<bool, Error> {
    Ok(tx.query_opt(DELETE_TAX_RATE, &[&id]).await?.is_some())
}

/// Deletes all rates.
pub async fn delete_all(tx: &Transaction) -> Result<(), Error> {
    tx.execute(DELETE_TAX_RATES, &[]).await?;
    Ok(())
}

/// Reads all rates, oldest first.
pub async fn all(db: &Connection) -> Result<Vec<TaxRate>, Error> {
    db.query(ALL_TAX_RATES, &[]).await?.iter().map(tax_rate).collect()
}

fn record(rate: &TaxRate) -> Value {
    let (country_code, region_code, id) = list_key(rate);
    json!({
        "id": id, "scope": scope(rate), "country_code": country_code, "region_code": region_code,
        "postal_codes": rate.postal_codes, "cities": rate.cities, "tax_class": rate.tax_class,
        "priority": rate.priority, "percent": rate.percent, "name": rate.name, "category": rate.category.code(),
        "exemption_reason": rate.exemption_reason, "taxes_shipping": rate.taxes_shipping,
    })
}

fn area(row: &Row) -> Area {
    Area {
        tax_class: row.get("tax_class"),
        country_code: Some(row.get::<_, String>("country_code")).filter(|code| code != "*"),
        region_code: Some(row.get::<_, String>("region_code")).filter(|code| !code.is_empty()),
    }
}

fn percent(row: &Row) -> Result<Percent, Error> {
    Percent::from_decimal(row.get("percent")).ok_or_else(|| Error::internal("a stored tax rate is not a percentage"))
}

/// Returns a rate with four decimals, unless an earlier release has since changed its `rounded` column.
pub fn exact_or(exact: Option<Decimal>, rounded: Percent) -> Percent {
    let exact = exact.and_then(Percent::from_decimal);
    exact.filter(|exact| exact.thousandths() == rounded.thousandths()).unwrap_or(rounded)
}

fn tax_rate(row: &Row) -> Result<TaxRate, Error> {
    let Area { tax_class, country_code, region_code } = area(row);
    let category = TaxCategory::from_code(row.get("category"));
    Ok(TaxRate {
        id: row.get("id"),
        country_code,
        region_code,
        postal_codes: row.get("postal_codes"),
        cities: row.get("cities"),
        tax_class,
        priority: u16::try_from(row.get::<_, i32>("priority")).map_err(Error::internal)?,
        percent: exact_or(row.get("exact_percent"), percent(row)?),
        name: row.get("name"),
        category: category.ok_or_else(|| Error::internal("a stored tax category is unknown"))?,
        exemption_reason: row.get("exemption_reason"),
        taxes_shipping: row.get("taxes_shipping"),
    })
}
