//! Stock rules for order edits. No I/O.

use domain::{ProductId, StockLine};
use products_client::StockPolicy;
use products_client::order_stock::AddedUnits;
use service::Error;

use crate::stock::reservations::model::bundles::goods;
use crate::stock::reservations::model::{Reservation, Shelf, units_of};

/// The change to one line of a reservation.
pub struct Taken {
    /// The units that leave the available stock.
    pub line: StockLine,
    /// Further added units, which take the place of removed ones. Those count as restocked at once.
    pub advanced: u32,
    /// Earlier units of the order that were sold untracked. They join the line, and count as received, because restock
    /// requests have one total per product.
    pub untracked: u32,
    /// Those of `untracked` that have come back already.
    pub restocked: u32,
}

/// Gives the products that are new to an order their current contents. The others keep those that were sold.
pub fn add_bundles(shelf: &Shelf, hold: &mut Reservation, lines: &[AddedUnits]) {
    let is_new = |id| lines.iter().any(|line| line.product_id == id && line.ordered_before == 0);
    hold.bundles.retain(|bundle| !is_new(bundle.product_id));
    hold.bundles.extend(shelf.bundles.iter().filter(|bundle| is_new(bundle.product_id)).cloned());
}

/// Takes all lines or none. An untracked product needs no stock, nor do units for which the same goods are `removed`.
///
/// Errors: `out_of_stock`.
pub fn take(
    shelf: &Shelf,
    hold: &Reservation,
    lines: &[AddedUnits],
    removed: &[StockLine],
) -> Result<Vec<Taken>, Error> {
    let gone = |id| Error::conflict("out_of_stock", format!("product {id} is no longer on sale"));
    for line in lines {
        shelf.products.get(&line.product_id).filter(|it| !it.is_deleted).ok_or_else(|| gone(line.product_id))?;
    }
    let earlier = goods(&hold.bundles, lines.iter().map(|line| (line.product_id, line.ordered_before)));
    let mut taken = Vec::new();
    for StockLine { product_id, quantity } in goods(&hold.bundles, lines.iter().map(|it| (it.product_id, it.quantity)))
    {
        let product = shelf.products.get(&product_id).ok_or_else(|| gone(product_id))?;
        let of = |lines: &[StockLine]| lines.iter().find(|it| it.product_id == product_id).map_or(0, |it| it.quantity);
        let advanced = quantity.min(of(removed)).min(open_units(hold, product_id));
        let (name, left, quantity) = (&product.name, product.sellable().max(0), quantity - advanced);
        if left < quantity.into() {
            return Err(Error::conflict("out_of_stock", format!("{name}: {quantity} requested, but {left} in stock")));
        }
        if product.policy != StockPolicy::Untracked {
            // A component may have been restocked through another line.
            let back = units_of(&hold.restocked, product_id);
            let untracked = if hold.reserved(product_id).is_some() { 0 } else { of(&earlier).max(back) };
            let restocked = back.min(untracked);
            taken.push(Taken { line: StockLine { product_id, quantity }, advanced, untracked, restocked });
        }
    }
    Ok(taken)
}

fn open_units(hold: &Reservation, product_id: ProductId) -> u32 {
    let gone = units_of(&hold.restocked, product_id) + units_of(&hold.written_off, product_id);
    hold.reserved(product_id).unwrap_or(0).saturating_sub(gone)
}

/// Returns the units of an abandoned edit that the reservation still has.
pub fn give_back(hold: &Reservation, taken: &[StockLine]) -> Vec<StockLine> {
    let open = |&StockLine { product_id, quantity }: &StockLine| {
        hold.reserved(product_id)
            .map(|_| StockLine { product_id, quantity: quantity.min(open_units(hold, product_id)) })
    };
    taken.iter().filter_map(open).collect()
}
