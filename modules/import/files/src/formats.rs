//! Readers of the formats. Each groups rows into products and interprets their cells.

mod group;
pub(crate) mod medusa;
mod prost;
mod shopify;
mod vendure;
pub(crate) mod woocommerce;

use crate::columns::Column;
use crate::issue::quoted;
use crate::sheet::Sheet;
use crate::values::date;
use crate::{Assumed, Format, IssueCode, Product, ReadError, StockPolicy};

/// The products in file order. Their slugs and SKUs are not unique yet.
pub(crate) fn read(sheet: &Sheet) -> Result<Vec<Product>, ReadError> {
    let products = match sheet.layout.format {
        Format::Shopify => shopify::read(sheet),
        Format::WooCommerce => woocommerce::read(sheet),
        Format::Vendure => vendure::read(sheet),
        Format::Medusa => medusa::read(sheet)?,
        Format::Prost => prost::read(sheet),
    };
    report_missing_stock_column(sheet, &products);
    report_unknown_sale_dates(sheet);
    Ok(products)
}

/// A file that cannot create variants, such as a price list, needs no stock.
fn report_missing_stock_column(sheet: &Sheet, products: &[Product]) {
    let named = products.iter().filter(|product| product.name.is_some());
    let mut creatable = named.flat_map(|product| &product.variants).filter(|variant| variant.price.is_some());
    if !sheet.has(Column::Stock)
        && creatable.any(|variant| variant.stock.or(variant.stock_counted).or(variant.on_hand).is_none())
    {
        let message = "No column of stock quantities is recognised, so new variants start sold out, or untracked if \
                       the file says so. If there is such a column, map it to \"Stock\".";
        sheet.report.notice(sheet.heading_line(), IssueCode::NoStockColumn, message);
    }
}

/// A sale would run regardless of a date whose heading is not recognised.
fn report_unknown_sale_dates(sheet: &Sheet) {
    if sheet.has(Column::SaleStart) && sheet.has(Column::SaleEnd) {
        return;
    }
    let on_sale = sheet.rows().filter(|row| row.peek(Column::SalePrice).is_some());
    let mut cells = on_sale.flat_map(|row| row.unknown_cells().map(move |cell| (row, cell)));
    if let Some((row, cell)) = cells.find(|(_, cell)| date::is_date(cell.text)) {
        let message = format!(
            "Column {} has dates and is not read. If sales start or end on them, map it to \"Date sale price starts\" \
             or \"Date sale price ends\".",
            quoted(&sheet.layout.label(cell.column))
        );
        row.notice(IssueCode::CheckPrices, message);
    }
}

/// The policy that two optional flags give, and its assumed parts. `None` if the file has neither.
fn stock_policy(is_tracked: Option<bool>, allows_backorders: Option<bool>) -> (Option<StockPolicy>, Assumed) {
    let policy = match (is_tracked, allows_backorders) {
        (None, None) => None,
        (Some(false), _) => Some(StockPolicy::Untracked),
        (_, Some(true)) => Some(StockPolicy::Backorder),
        _ => Some(StockPolicy::Tracked),
    };
    (policy, Assumed { tracking: is_tracked.is_none(), backorders: allows_backorders.is_none(), ..Assumed::default() })
}

/// For a row with an empty quantity or tracker: a new variant is not counted, and an existing one keeps its tracking.
fn assumed_untracked(allows_backorders: Option<bool>) -> (Option<StockPolicy>, Assumed) {
    let (_, assumed) = stock_policy(None, allows_backorders);
    (Some(StockPolicy::Untracked), Assumed { untracked_despite_backorders: allows_backorders == Some(true), ..assumed })
}
