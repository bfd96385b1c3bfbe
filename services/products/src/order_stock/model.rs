//! Stock rules for order edits. No I/O.

use events::StockLine;
use products_client::StockPolicy;
use products_client::order_stock::AddedUnits;
use service::Error;

use crate::model::stock::{Reservation, Shelf, units_of};

/// The change to one line of a reservation.
pub struct Taken {
    /// The units that leave the available stock.
    pub line: StockLine,
    /// Earlier units of the order that were sold untracked. They join the line, and count as received, because restock
    /// requests have one total per product.
    pub untracked: u32,
    /// Those of `untracked` that have come back already.
    pub restocked: u32,
}

/// Takes all lines or none. An untracked product needs no stock.
///
/// Errors: `out_of_stock`.
pub fn take(shelf: &Shelf, hold: &Reservation, lines: &[AddedUnits]) -> Result<Vec<Taken>, Error> {
    let mut taken = Vec::new();
    for &AddedUnits { product_id, quantity, ordered_before } in lines {
        let Some(product) = shelf.products.get(&product_id).filter(|product| !product.is_deleted) else {
            return Err(Error::conflict("out_of_stock", format!("product {product_id} is no longer on sale")));
        };
        let (name, left) = (&product.name, product.sellable());
        if left < quantity.into() {
            return Err(Error::conflict("out_of_stock", format!("{name}: {quantity} requested, but {left} in stock")));
        }
        if product.policy != StockPolicy::Untracked {
            let untracked = if hold.reserved(product_id).is_some() { 0 } else { ordered_before };
            let restocked = units_of(&hold.restocked, product_id).min(untracked);
            taken.push(Taken { line: StockLine { product_id, quantity }, untracked, restocked });
        }
    }
    Ok(taken)
}

/// Returns the units of an abandoned edit that the reservation still has.
pub fn give_back(hold: &Reservation, taken: &[StockLine]) -> Vec<StockLine> {
    let open = |&StockLine { product_id, quantity }: &StockLine| {
        let gone = units_of(&hold.restocked, product_id) + units_of(&hold.written_off, product_id);
        Some(StockLine { product_id, quantity: quantity.min(hold.reserved(product_id)?.saturating_sub(gone)) })
    };
    taken.iter().filter_map(open).collect()
}
