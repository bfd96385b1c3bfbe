//! Stock: counted per row, counted on the parent for several variations, or only marked as in stock.

use std::collections::BTreeMap;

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

/// Divides a stock that several variants share evenly among those that are for sale: the parent's, or that of a
/// variation with an "any" attribute. Prost counts stock per variant, and giving each the whole would oversell.
pub(super) fn divide(parent: Row<'_>, variations: &[Row<'_>], variants: &mut [Variant]) {
    let mut pools: BTreeMap<u32, Vec<(bool, &mut Variant)>> = BTreeMap::new();
    for variant in variants {
        let Ok(index) = variations.binary_search_by_key(&variant.line, |row| row.line()) else { continue };
        let row = variations[index];
        if has_own_count(row) || has_own_count(parent) {
            let line = if has_own_count(row) { row.line() } else { parent.line() };
            pools.entry(line).or_default().push((super::is_draft(row) == Some(true), variant));
        }
    }
    for (line, mut shares) in pools {
        let Some(total) = shares.first().and_then(|(_, variant)| variant.stock) else { continue };
        shares.sort_by_key(|(is_disabled, _)| *is_disabled);
        let for_sale = shares.iter().filter(|(is_disabled, _)| !is_disabled).count();
        let count = if for_sale == 0 { shares.len() } else { for_sale } as u32;
        for (index, (_, variant)) in (0..).zip(shares) {
            variant.stock = Some(if index < count { total / count + u32::from(index < total % count) } else { 0 });
        }
        if count > 1 {
            let message =
                format!("{count} variants share a stock of {total}. It is divided evenly among them: check it.");
            parent.sheet.report.notice(line, IssueCode::SharedStock, message);
        }
    }
}
