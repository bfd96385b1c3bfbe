//! Checks of the locations that parcels leave and that restocked units go to. Call them outside a transaction.

use std::collections::{BTreeMap, HashMap};

use domain::{ChosenShipping, LocationId, OrderId};
use orders_client::{ItemQuantity, Order, OrderItem};
use products_client::order_stock::{ParcelCheck, PlannedParcel, ShortParcel};
use service::{Error, Found};

use super::{Stockroom, is_unknown_route};
use crate::record::units::per_product;
use crate::{Orders, record};

/// The locations that the parcels of a request leave.
#[derive(Default)]
pub struct Origins {
    locations: HashMap<OrderId, LocationId>,
    short: Vec<ShortParcel>,
}

impl Origins {
    /// Returns the location of an order's parcel, if it has one.
    ///
    /// Errors: `insufficient_stock`.
    pub fn of(&self, id: OrderId) -> Result<Option<LocationId>, Error> {
        match self.short.iter().find(|parcel| parcel.order_id == id) {
            Some(parcel) => Err(Error::conflict("insufficient_stock", parcel.message.clone())),
            None => Ok(self.locations.get(&id).copied()),
        }
    }
}

impl Orders {
    /// Finds the location of one parcel per order, and whether it has the goods: the `named` one, or else that of the
    /// order's pickup method. Without `items`, a parcel has all unshipped units.
    ///
    /// Errors: `location_not_found`.
    pub(crate) async fn origins(
        &self,
        ids: &[OrderId],
        items: Option<&[ItemQuantity]>,
        named: Option<LocationId>,
    ) -> Result<Origins, Error> {
        let mut origins = Origins::default();
        let Some(stockroom) = &self.stockroom else { return Ok(origins) };
        let found = record::repository::by_id(&self.database.read().await?, ids).await?;
        let mut methods = None;
        if named.is_none() && found.values().any(|order| pickup(order).is_some()) {
            match stockroom.cart.shipping_methods(&stockroom.caller()?).await {
                Ok(found) => methods = Some(found),
                // A customer at the counter must not wait for the cart service.
                Err(error) => tracing::warn!(?error, "failed to read a pickup's location; using that of its checkout"),
            }
        }
        let mut parcels: BTreeMap<LocationId, Vec<PlannedParcel>> = BTreeMap::new();
        for order in ids.iter().filter_map(|id| found.get(id)) {
            let of_pickup = pickup(order).and_then(|chosen| match &methods {
                Some(methods) => methods.iter().find(|method| method.id == chosen.id)?.terms.location_id,
                None => chosen.location_id,
            });
            if let Some(location) = named.or(of_pickup) {
                parcels.entry(location).or_default().push(planned(order, items));
            }
        }
        for (location, parcels) in parcels {
            let orders = Vec::from_iter(parcels.iter().map(|parcel| (parcel.order_id, location)));
            let checked = stockroom.check(location, parcels).await;
            // A pickup method can outlive its location.
            if let Some(short) = if named.is_some() { Some(checked?) } else { checked.found()? } {
                origins.locations.extend(orders);
                origins.short.extend(short);
            }
        }
        Ok(origins)
    }

    /// Checks that a location exists, if one is named.
    ///
    /// Errors: `location_not_found`.
    pub(crate) async fn check_location(&self, named: Option<LocationId>) -> Result<(), Error> {
        let (Some(stockroom), Some(location)) = (&self.stockroom, named) else { return Ok(()) };
        stockroom.check(location, Vec::new()).await.map(drop)
    }
}

impl Stockroom {
    async fn check(&self, location_id: LocationId, parcels: Vec<PlannedParcel>) -> Result<Vec<ShortParcel>, Error> {
        match self.products.check_parcels(&self.caller()?, ParcelCheck { location_id, parcels }).await {
            Err(error) if is_unknown_route(&error) => Err(Error::unavailable("the products service is being upgraded")),
            result => result,
        }
    }
}

fn pickup(order: &Order) -> Option<&ChosenShipping> {
    order.shipping_method.as_ref().filter(|method| method.pickup)
}

/// Returns the goods of a parcel. Invalid `items` are left to the shipment, which rejects them.
fn planned(order: &Order, items: Option<&[ItemQuantity]>) -> PlannedParcel {
    let packed = |line: &OrderItem| {
        let asked = items.map_or(u32::MAX, |items| line.quantity_in(items));
        if line.requires_shipping { asked.min(line.units.unwrap_or_default().unshipped) } else { 0 }
    };
    PlannedParcel { order_id: order.id, lines: per_product(order, packed) }
}
