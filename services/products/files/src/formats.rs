//! Readers of the formats. Each groups rows into products and interprets their cells.

mod group;
pub(crate) mod medusa;
mod prost;
mod shopify;
mod vendure;
pub(crate) mod woocommerce;

use crate::columns::Column;
use crate::sheet::Sheet;
use crate::{Assumed, Format, IssueCode, Product, ReadError, StockPolicy};

/// The products in file order. Their slugs and SKUs are not unique yet.
pub(crate) fn read(sheet: &Sheet<'_>) -> Result<Vec<Product>, ReadError> {
    let products = match sheet.layout.format {
        Format::Shopify => shopify::read(sheet),
        Format::WooCommerce => woocommerce::read(sheet),
        Format::Vendure => vendure::read(sheet),
        Format::Medusa => medusa::read(sheet)?,
        Format::Prost => prost::read(sheet),
    };
    let mut variants = products.iter().flat_map(|product| &product.variants);
    if !sheet.has(Column::Stock) && variants.any(|v| v.stock_policy == Some(StockPolicy::Tracked) && v.stock.is_none())
    {
        let message = "The file has no column of stock quantities, so new variants with tracked stock start sold out.";
        sheet.report.notice(sheet.heading_line(), IssueCode::NoStockColumn, message);
    }
    Ok(products)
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
