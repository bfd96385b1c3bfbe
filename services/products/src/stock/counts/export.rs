//! The stock as a CSV file, with its value at cost.

use catalogue_values::number::escape_code;
use database::Connection;
use domain::ProductId;
use products_client::stockroom::StockExport;
use rust_decimal::Decimal;
use service::{Error, pagination};
use spreadsheets::CsvWriter;
use uuid::Uuid;

use super::repository;
use crate::prices::costs::repository as costs;

const HEADINGS: &str =
    "sku,barcode,name,location,on_hand,expected_on_hand,committed,available,incoming,cost,value,currency";
/// Variants in one part.
const PART: usize = 500;

database::statements! {
    COUNTED_VARIANTS = "SELECT id, sku, barcode, name FROM products
        WHERE id > $1 AND num_nulls(deleted_at) = 1 AND NOT is_bundle AND stock_policy <> 'untracked' ORDER BY id LIMIT $2";
}

/// Writes a row for each variant and location. Committed and available units belong to no location, and stand in the
/// default one's row.
pub async fn part(db: &Connection, after: Option<Uuid>) -> Result<StockExport, Error> {
    let rows = db.query(COUNTED_VARIANTS, &[&after.unwrap_or_default(), &(PART as i64)]).await?;
    let ids: Vec<ProductId> = rows.iter().map(|row| row.get("id")).collect();
    let (room, costs) = (repository::read(db, &ids).await?, costs::current(db, &ids).await?);
    let mut writer = CsvWriter::new(b',');
    if after.is_none() {
        writer.texts(HEADINGS.split(',')).end_row();
    }
    for (row, id) in rows.iter().zip(&ids) {
        let (Some(stock), cost) = (room.stock(*id), costs.get(id)) else { continue };
        for (level, location) in stock.levels.iter().zip(room.locations()) {
            let once = |units: i32| if location.is_default { units.to_string() } else { String::new() };
            let times =
                |units: i32| cost.map(|it| (it.decimal() * Decimal::from(units)).to_string()).unwrap_or_default();
            let barcode: Option<&str> = row.get("barcode");
            writer.texts([row.get("sku"), barcode.unwrap_or_default()].map(escape_code));
            writer.texts([row.get("name"), location.name.as_str()]);
            writer.numbers([level.on_hand.to_string(), level.on_hand.to_string(), once(stock.committed)]);
            writer.numbers([once(stock.available), level.incoming.to_string(), times(1), times(level.on_hand)]);
            writer.texts([cost.map_or("", |cost| cost.currency().code())]).end_row();
        }
    }
    Ok(StockExport { csv: writer.finish(), next_cursor: ids.get(PART - 1).map(pagination::encode).transpose()? })
}
