//! Decisions about fulfilments, and the contents of their emails. No I/O.

use std::collections::BTreeSet;

use domain::{FulfillmentId, Money, OrderId};
use mail::Mail;
use orders_client::fulfillments::{CreateFulfillment, Fulfillment, FulfillmentItem, MAX_FULFILLMENTS};
use orders_client::{ItemQuantity, Order, OrderItem};
use serde_json::{Value, json};
use service::Error;
use shop_settings::Shop;

use crate::after_sale::sale::Sale;
use crate::record::invoicing::Reason;
use crate::record::model::check_address_kept;
use crate::record::occasions;

/// Ships units of a sale that has `earlier` fulfilments, and returns the new one. The last goods take along the units
/// that need no shipping.
pub fn ship(sale: &mut Sale, earlier: usize, input: CreateFulfillment) -> Result<Fulfillment, Error> {
    let CreateFulfillment { items, tracking, expected_address_stamp, .. } = input;
    let mut items = items.unwrap_or_else(|| sale.unshipped());
    sale.ship(&items, tracking.clone())?;
    let has_goods = sale.positions(&items)?.iter().any(|(at, _)| sale.order.items[*at].requires_shipping);
    if has_goods && has_only_services_left(sale) {
        let rest = sale.unshipped();
        sale.ship(&rest, tracking.clone())?;
        items.extend(rest);
    }
    check_label(&sale.order, expected_address_stamp.as_deref())?;
    if earlier >= MAX_FULFILLMENTS {
        return Err(Error::conflict("too_many_fulfillments", "an order can have at most 100 fulfilments"));
    }
    // Otherwise `OrderShipped` would carry an earlier parcel's tracking if this one has none.
    sale.order.tracking.clone_from(&tracking);
    let packed = |line: &OrderItem| {
        let item_id = line.id?;
        let quantity: u32 = items.iter().filter(|item| item.item_id == item_id).map(|item| item.quantity).sum();
        (quantity > 0).then(|| FulfillmentItem { item_id, name: line.name.clone(), sku: line.sku.clone(), quantity })
    };
    let parcel = Fulfillment {
        id: FulfillmentId::new(),
        order_id: sale.order.id,
        number: u32::try_from(earlier + 1).map_err(Error::internal)?,
        items: sale.order.items.iter().filter_map(packed).collect(),
        amount_to_collect: amount_to_collect(sale, &items),
        tracking,
        location_id: None,
        delivery_status: None,
        delivery_status_at: None,
        created_at: sale.now,
        cancelled_at: None,
    };
    // `OrderShipped` alone describes an order that ships whole.
    if has_goods && !is_whole_order(&sale.order, &parcel) {
        sale.note("ParcelShipped", None);
    }
    Ok(parcel)
}

/// Refuses to hand over the goods of an order that is among the `disputed` ones.
pub fn check_undisputed(id: OrderId, disputed: &[OrderId]) -> Result<(), Error> {
    let message =
        "a payment of this order is disputed, or was refunded at the provider; check it, and confirm with ship_anyway";
    if disputed.contains(&id) { Err(Error::conflict("payment_disputed", message)) } else { Ok(()) }
}

/// Returns whether units are left to fulfil, and none of them needs shipping.
pub fn has_only_services_left(sale: &Sale) -> bool {
    let mut open = sale.order.items.iter().zip(&sale.lines).filter(|(_, line)| line.units.unshipped() > 0);
    !sale.unshipped().is_empty() && open.all(|(item, _)| !item.requires_shipping)
}

/// Returns the amount that no earlier parcel collects, less the value of the units that stay behind. So cancelling those
/// later leaves nothing to pay back.
fn amount_to_collect(sale: &Sale, packed: &[ItemQuantity]) -> Option<Money> {
    let mut amount = sale.order.current().amount_to_collect?;
    let (mut is_handed_over, zero) = (false, Money::zero(amount.currency()));
    for ((item, line), balance) in sale.order.items.iter().zip(&sale.lines).zip(sale.balances()) {
        if item.requires_shipping {
            is_handed_over |= packed.iter().any(|units| item.id == Some(units.item_id));
            amount = amount.minus(balance.units(line.units.unshipped(), zero).map_or(zero, |rest| rest.gross)).ok()?;
        }
    }
    (is_handed_over && amount.minor() > 0).then_some(amount)
}

/// Makes the units of a parcel unshipped again.
pub fn cancel(sale: &mut Sale, parcel: &Fulfillment) -> Result<(), Error> {
    let units = |item: &FulfillmentItem| ItemQuantity { item_id: item.item_id, quantity: item.quantity };
    sale.unship(&Vec::from_iter(parcel.items.iter().map(units)))?;
    check_address_kept(&sale.order)?;
    sale.note("ParcelCancelled", None);
    Ok(())
}

/// Returns the newest of an order's fulfilments that is not cancelled.
pub fn newest(parcels: &[Fulfillment]) -> Option<&Fulfillment> {
    parcels.iter().rfind(|parcel| parcel.cancelled_at.is_none())
}

fn is_whole_order(order: &Order, parcel: &Fulfillment) -> bool {
    parcel.items.iter().map(|item| item.quantity).eq(order.items.iter().map(|item| item.quantity))
}

/// Rejects a bulk shipment that names an order twice.
pub fn check_distinct(orders: &[OrderId]) -> Result<(), Error> {
    let mut seen = BTreeSet::new();
    match orders.iter().position(|order| !seen.insert(order)) {
        Some(at) => Err(Error::invalid(format!("orders[{at}].order_id"), "invalid", "this order is listed twice")),
        None => Ok(()),
    }
}

/// Returns the shopper's email about a new parcel.
pub fn email(sale: &Sale, parcel: &Fulfillment, shop: &Shop) -> Mail {
    let template = if is_whole_order(&sale.order, parcel) { "order_shipped" } else { "parcel_shipped" };
    let data = json!({ "order_id": parcel.order_id, "fulfillment_id": parcel.id });
    let email = Mail::new(template, parcel.id.uuid(), sale.order.user_id, shop.language(sale.language), data);
    occasions::announcing(email, Reason::Shipment.occasion(shop).filter(|_| sale.has_first_parcel()).as_slice())
}

/// Adds `parcel` and `to_come` to the template data of a parcel's email. `None` if the parcel is cancelled.
pub fn with_parcel(order: &Order, parcels: &[Fulfillment], id: FulfillmentId, mut data: Value) -> Option<Value> {
    let active = || parcels.iter().filter(|parcel| parcel.cancelled_at.is_none());
    let parcel = active().find(|parcel| parcel.id == id)?;
    // Later parcels may have left before this email is sent. They count as still to come, as they get their own.
    let to_come = |line: &OrderItem| {
        let so_far = active().filter(|other| other.number <= parcel.number).flat_map(|other| &other.items);
        let sent: u32 = so_far.filter(|item| line.id == Some(item.item_id)).map(|item| item.quantity).sum();
        let quantity = line.quantity.saturating_sub(sent + line.units.unwrap_or_default().cancelled);
        (quantity > 0 && line.requires_shipping)
            .then(|| json!({ "item_id": line.id, "name": line.name, "quantity": quantity }))
    };
    data["to_come"] = order.items.iter().filter_map(to_come).collect();
    let is_packed =
        |item: &FulfillmentItem| order.items.iter().any(|line| line.id == Some(item.item_id) && line.requires_shipping);
    let mut parcel = parcel.clone();
    if parcel.items.iter().any(is_packed) {
        parcel.items.retain(is_packed);
    }
    data["parcel"] = json!(parcel);
    Some(data)
}

/// Rejects a shipment whose label has an outdated address.
pub fn check_label(order: &Order, expected_stamp: Option<&str>) -> Result<(), Error> {
    if expected_stamp.is_none_or(|expected| order.address_stamp.as_deref() == Some(expected)) {
        return Ok(());
    }
    let message = "the shipping address changed after this label was printed; reload the order and print a new label";
    Err(Error::conflict("address_changed", message))
}
