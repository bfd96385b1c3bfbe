//! Stock: counted per row, counted on the parent for several variations, or only marked as in stock.

use crate::columns::Column;
use crate::issue::Rejection;
use crate::sheet::Row;
use crate::values::{self, quantity};
use crate::{IssueCode, StockPolicy, Variant};

/// The stock of a variable row, with its policy, if it counts any.
pub(super) struct ParentStock(Option<(u32, StockPolicy)>);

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

fn counted(row: Row<'_>) -> Result<Option<(u32, StockPolicy)>, Rejection> {
    let allows_backorders = values::flag(row, Column::Backorders, &[("notify", true)])? == Some(true);
    let policy = if allows_backorders { StockPolicy::Backorder } else { StockPolicy::Tracked };
    Ok(if has_own_count(row) { quantity::stock(row)?.map(|units| (units, policy)) } else { None })
}

/// A variation that shares its parent's stock gets all of it here. [`divide`] then gives it its share.
pub(super) fn read(
    row: Row<'_>,
    parent: Option<&ParentStock>,
) -> Result<(Option<u32>, Option<StockPolicy>), Rejection> {
    let status = row.get(Column::InStock);
    if let Some((units, policy)) = counted(row)?.or(parent.and_then(|parent| parent.0)) {
        return Ok((Some(units), Some(policy)));
    }
    if status.is_some_and(|status| values::is_any(status, &["backorder", "onbackorder"])) {
        return Ok((Some(0), Some(StockPolicy::Backorder)));
    }
    Ok(match values::flag(row, Column::InStock, &[("instock", true), ("outofstock", false)])? {
        Some(false) => (Some(0), Some(StockPolicy::Tracked)),
        // The parent that counts this row's stock is not in the file.
        _ if parent.is_none() && row.get(Column::Stock).is_some() => (None, None),
        None if !row.sheet.has(Column::Stock) => (None, None),
        _ => (None, Some(StockPolicy::Untracked)),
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
