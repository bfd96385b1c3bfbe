//! SQL for the texts of discounts and taxes that shoppers read, and that the merchant can translate.

use database::Connection;
use service::Error;

database::statements! {
    PRICING_NAMES = "SELECT name FROM (
            SELECT terms ->> 'name' FROM discounts WHERE NOT disabled
            UNION SELECT unnest(ARRAY[name, exemption_reason]) FROM tax_rates
            UNION SELECT exemption_reason FROM destinations) AS texts (name)
        WHERE name <> '' ORDER BY name LIMIT 50000";
}

/// Reads the distinct names of discounts and taxes, and the exemption reasons.
pub async fn read(db: &Connection) -> Result<Vec<String>, Error> {
    Ok(db.query(PRICING_NAMES, &[]).await?.iter().map(|row| row.get("name")).collect())
}
