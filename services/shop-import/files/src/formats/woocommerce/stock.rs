//! Stock: counted per row, counted on the parent for several variations, or only marked as in stock.

use crate::columns::Column;
use crate::formats::{assumed_untracked, stock_policy};
use crate::issue::Rejection;
use crate::sheet::Row;
use crate::values::{self, quantity};
use crate::{Assumed, IssueCode, StockPolicy, Variant};

/// The stock cells of a row.
#[derive(Clone, Copy)]
pub(super) struct Stock {
    pub units: Option<u32>,
    pub policy: Option<StockPolicy>,
    pub assumed: Assumed,
    pub in_stock: Option<bool>,
}

impl Stock {
    fn new(units: Option<u32>, (policy, assumed): (Option<StockPolicy>, Assumed)) -> Self {
        Stock { units, policy, assumed, in_stock: None }
    }
}

/// The stock of a variable row, if it counts any.
pub(super) struct ParentStock(Option<Stock>);

impl ParentStock {
    pub fn read(row: Row<'_>) -> Result<Self, Rejection> {
        counted(row).map(ParentStock)
    }

    pub fn is_shared_by(&self, variation: Row<'_>) -> bool {
        self.0.is_some() && !has_own_count(variation)
    }
}

fn has_own_count(row: Row<'_>) -> bool {
    row.get(Column::Stock).is_some_and(|stock| !values::is_any(stock, &["parent"]))
}

fn allows_backorders(row: Row<'_>) -> Result<Option<bool>, Rejection> {
    values::flag(row, Column::Backorders, &[("notify", true)])
}

fn counted(row: Row<'_>) -> Result<Option<Stock>, Rejection> {
    let policy = stock_policy(Some(true), allows_backorders(row)?);
    Ok(if has_own_count(row) { Some(Stock::new(quantity::stock(row)?, policy)) } else { None })
}

/// A variation that shares its parent's stock gets all of it here. [`divide`] then gives it its share.
pub(super) fn read(row: Row<'_>, parent: Option<&ParentStock>) -> Result<Stock, Rejection> {
    let status = row.get(Column::InStock);
    if let Some(stock) = counted(row)?.or(parent.and_then(|parent| parent.0)) {
        return Ok(stock);
    }
    if status.is_some_and(|status| values::is_any(status, &["backorder", "onbackorder"])) {
        return Ok(Stock::new(Some(0), stock_policy(Some(true), Some(true))));
    }
    Ok(match values::flag(row, Column::InStock, &[("instock", true), ("outofstock", false)])? {
        Some(false) => Stock { in_stock: Some(false), ..Stock::new(Some(0), stock_policy(Some(true), Some(false))) },
        // The parent that counts this row's stock is not in the file.
        _ if parent.is_none() && row.get(Column::Stock).is_some() => Stock::new(None, stock_policy(None, None)),
        None if !row.sheet.has(Column::Stock) => Stock::new(None, stock_policy(None, allows_backorders(row)?)),
        in_stock => Stock { in_stock, ..Stock::new(None, assumed_untracked(allows_backorders(row)?)) },
    })
}

/// Divides the parent's stock evenly among the variants on the `sharing` lines, which ascend. Prost counts stock per
/// variant, and giving each the whole would oversell.
pub(super) fn divide(parent: Row<'_>, variants: &mut [Variant], sharing: &[u32]) {
    let shares: Vec<&mut Variant> =
        variants.iter_mut().filter(|variant| sharing.binary_search(&variant.line).is_ok()).collect();
    let count = shares.len() as u32;
    let Some(total) = shares.first().and_then(|variant| variant.stock).filter(|_| count > 1) else { return };
    for (index, variant) in (0..).zip(shares) {
        variant.stock = Some(total / count + u32::from(index < total % count));
    }
    let message = format!("{count} variations share a stock of {total}. It is divided evenly among them: check it.");
    parent.notice(IssueCode::SharedStock, message);
}
