//! SQL for tax rates.

use cart_client::taxes::TaxRate;
use database::{Connection, Row};
use events::{Percent, TaxCategory, TaxRateId};
use service::Error;
use uuid::Uuid;

database::statements! {
    ALL_TAX_RATES = "SELECT id, country_code, region_code, postal_codes, cities, tax_class, priority, percent, name,
            category, exemption_reason, taxes_shipping
        FROM tax_rates ORDER BY id";
}

/// Reads all rates, oldest first.
pub async fn all(db: &Connection) -> Result<Vec<TaxRate>, Error> {
    db.query(ALL_TAX_RATES, &[]).await?.iter().map(tax_rate).collect()
}

fn tax_rate(row: &Row) -> Result<TaxRate, Error> {
    let invalid = || Error::internal("a stored tax rate is invalid");
    Ok(TaxRate {
        id: TaxRateId::from(row.get::<_, Uuid>("id")),
        country_code: Some(row.get::<_, String>("country_code")).filter(|code| code != "*"),
        region_code: Some(row.get::<_, String>("region_code")).filter(|code| !code.is_empty()),
        postal_codes: row.get("postal_codes"),
        cities: row.get("cities"),
        tax_class: row.get("tax_class"),
        priority: u16::try_from(row.get::<_, i32>("priority")).map_err(Error::internal)?,
        percent: Percent::from_decimal(row.get("percent")).ok_or_else(invalid)?,
        name: row.get("name"),
        category: TaxCategory::from_code(row.get("category")).ok_or_else(invalid)?,
        exemption_reason: row.get("exemption_reason"),
        taxes_shipping: row.get("taxes_shipping"),
    })
}
