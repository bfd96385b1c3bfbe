//! Corrections of an order's addresses before it is shipped.

mod model;
pub mod repository;

use cart_client::SendTo;
use cart_client::order_checks::{OrderCheck, OrderSource, order_tax_fixed};
use cart_client::taxes::{CompareTaxes, Place, TaxComparison};
use database::Transaction;
use database::audit::Action;
use domain::{Address, OrderId};
use orders_client::Order;
use service::{Caller, Error, Permission};

use super::apps;
use super::sale::Sale;
use crate::record::model::own_or;
use crate::record::updates::{publish_update, record_audit_entry};
use crate::{Orders, checkout, record};

const CORRECT_ADDRESS: Action = Action::named("order.correct_address");

/// Changes the shipping address, and the billing address if one is given, for the owner or for staff. Unchanged
/// addresses are not recorded anywhere.
pub async fn correct(
    tx: &Transaction,
    caller: &Caller,
    id: OrderId,
    address: &Address,
    billing: Option<&Address>,
    taxes: TaxComparison,
) -> Result<Order, Error> {
    // Shipping and cancelling take the same lock, so concurrent requests see each other's changes.
    let locked = checkout::repository::lock(tx, &[id]).await?;
    let order = record::repository::order(tx, id).await?;
    own_or(caller, order.user_id, Permission::OrdersWrite)?;
    if !order.requires_shipping && order.delivered_at.is_some() {
        return Err(Error::conflict("order_already_shipped", "this order is complete, so its address cannot change"));
    }
    model::check_redirectable(order.status)?;
    if let Some(Ok(saga)) = locked.get(&id) {
        model::check_country(&saga.snapshot, address)?;
    }
    if !taxes.same {
        return Err(order_tax_fixed());
    }
    // The checkout may have derived the region, which the tax report must not lose.
    let has_region = order.shipping_address.as_ref().is_some_and(|it| it.region_code.is_some());
    let address = &if has_region && address.region_code.is_none() {
        address.clone().with_derived_region()
    } else {
        address.clone()
    };
    let billing = billing.filter(|&billing| order.billing_address.as_ref() != Some(billing));
    if order.shipping_address.as_ref() == Some(address) && billing.is_none() {
        return Ok(order);
    }
    repository::correct_address(tx, id, address, billing).await?;
    if !caller.owns(order.user_id) {
        record_audit_entry(tx, caller, CORRECT_ADDRESS, &order, None).await?;
    }
    publish_update(tx, id).await
}

/// Asks the cart service whether an order's taxes are the same at a new address. Call it outside the transaction: a
/// correction in between keeps the taxes too, so the result stays valid.
pub async fn compare_taxes(
    orders: &Orders,
    caller: &Caller,
    id: OrderId,
    to: &Address,
    billing: Option<&Address>,
) -> Result<TaxComparison, Error> {
    let order = orders.by_id.find(id).await?.filter(|it| own_or(caller, it.user_id, Permission::OrdersWrite).is_ok());
    if let Some(order) = order
        && let Some((from, to)) = model::moved_buyer(&order, to, billing)
    {
        let db = orders.database.read().await?;
        let tax_classes = repository::service_tax_classes(&db, id).await?;
        drop(db);
        let is_abroad = from.country_code != to.country_code;
        let places = CompareTaxes { from, to, tax_classes, currency: order.total.currency() };
        if is_abroad || !orders.taxes.compare_taxes(&caller.with_idempotency_key(None), places).await?.same {
            return Ok(TaxComparison { same: false });
        }
    }
    let db = orders.database.read().await?;
    let snapshot =
        repository::snapshot(&db, id).await?.filter(|it| own_or(caller, it.user_id, Permission::OrdersWrite).is_ok());
    let Some(mut places) = snapshot.and_then(|it| model::tax_comparison(&it, to)) else {
        return Ok(TaxComparison { same: true });
    };
    for class in repository::added_tax_classes(&db, id).await? {
        if places.tax_classes.is_empty() {
            places.tax_classes.push(domain::STANDARD_TAX_CLASS.to_owned());
        }
        if !places.tax_classes.contains(&class) {
            places.tax_classes.push(class);
        }
    }
    drop(db);
    match orders.taxes.compare_taxes(&caller.with_idempotency_key(None), places).await {
        // A cart service of the previous release lacks the route, and has one rate per country.
        Err(error) if error.is_not_found() => Ok(TaxComparison { same: true }),
        result => result,
    }
}

/// Checks that the apps allow new addresses and tax them alike. Only staff may move an order to a place where its
/// shipping method is unavailable or costs more. Call it outside the transaction, which reports all other refusals.
pub async fn check_with_apps(
    orders: &Orders,
    caller: &Caller,
    id: OrderId,
    to: &Address,
    billing: Option<&Address>,
) -> Result<(), Error> {
    let db = orders.database.read().await?;
    let Some(checkout) = repository::snapshot(&db, id).await? else { return Ok(()) };
    let sale = Sale::read(&db, id).await?;
    drop(db);
    own_or(caller, sale.order.user_id, Permission::OrdersWrite)?;
    let is_moved = checkout.shipping_address.clone().with_derived_region() != to.clone().with_derived_region();
    let is_changed = is_moved || billing.is_some_and(|new| checkout.billing_address.as_ref() != Some(new));
    if !is_changed || model::check_redirectable(sale.order.status).and(model::check_country(&checkout, to)).is_err() {
        return Ok(());
    }
    let active = orders.active_apps().await?;
    if !(active.checkout_rules || active.tax || active.shipping_rates || active.methods_by_address) {
        return Ok(());
    }
    let mut order = apps::summary(&sale, &checkout, orders.email_for_apps(sale.order.user_id).await?.as_deref())?;
    let from = std::mem::replace(&mut order.shipping_address, SendTo::address(to));
    order.billing_address = billing.map(SendTo::address).or(order.billing_address);
    let is_taxed_by_address = checkout.charges.is_some() && checkout.pickup_region().is_none();
    let source = if caller.can(Permission::OrdersWrite) { OrderSource::Edit } else { OrderSource::Customer };
    let depends_on_address = match order.shipping.app_option_id {
        Some(_) => active.shipping_rates,
        None => active.methods_by_address && sale.order.requires_shipping && !order.shipping.pickup,
    };
    let shipping_method_id = sale.order.shipping_method.as_ref().map(|method| method.id);
    let keeps_method = is_moved && depends_on_address && source == OrderSource::Customer;
    let same_shipping_as = keeps_method.then(|| SendTo { shipping_method_id, ..from.clone() });
    let may_differ = is_moved && is_taxed_by_address || model::moved_buyer(&sale.order, to, billing).is_some();
    let buyer = Place::of(checkout.billing_address.as_ref().unwrap_or(&checkout.shipping_address));
    let taxed_at = if is_taxed_by_address { from } else { SendTo::address(to) };
    let same_tax_as = may_differ.then(|| taxed_at.billed_to(buyer));
    orders.check_with_apps(OrderCheck { source, order, same_tax_as, same_shipping_as }).await
}
