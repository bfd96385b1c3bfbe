//! Decides which products an order entitles its customer to review. No I/O.

use std::collections::HashSet;

use domain::{OrderStatus, ProductGroupId, ProductId};
use orders_client::reviews::ReviewableProduct;
use orders_client::{Order, OrderItem};
use products_client::reviews::FoundReviews;
use service::Error;
use shop_settings::Shop;

/// Checks that the shop takes reviews for this order.
pub fn check_open(order: &Order, shop: &Shop) -> Result<(), Error> {
    if !shop.reviews.enabled {
        return Err(Error::conflict("reviews_disabled", "this shop does not take reviews"));
    }
    if order.test && shop.live {
        return Err(Error::conflict("not_reviewable", "a live shop takes no review for a test order"));
    }
    Ok(())
}

/// Returns the lines that were shipped, or paid if they need no shipping. A return does not undo that: a shop must not
/// exclude unhappy buyers.
fn received<'a>(order: &'a Order, found: &FoundReviews) -> Vec<(&'a OrderItem, ProductGroupId)> {
    let is_sold = matches!(order.status, OrderStatus::Confirmed | OrderStatus::Shipped | OrderStatus::Delivered);
    let is_received = |item: &OrderItem| {
        let is_provided = !item.requires_shipping && order.unpaid().is_zero();
        item.units.as_ref().is_some_and(|units| units.shipped > 0 || is_provided && units.cancelled < item.quantity)
    };
    let lines = order.items.iter().zip(&found.group_ids).filter(|(item, _)| is_sold && is_received(item));
    lines.filter_map(|(item, group)| Some((item, (*group)?))).collect()
}

/// Returns the received variant with this id, or else one of the group with this id.
pub fn bought_variant(order: &Order, found: &FoundReviews, id: ProductId) -> Result<ProductId, Error> {
    let line = received(order, found).into_iter().find(|(item, group)| item.product_id == id || group.0 == id.0);
    let refusal =
        || Error::conflict("not_reviewable", "this order has not shipped this product, or the product was deleted");
    line.map(|(item, _)| item.product_id).ok_or_else(refusal)
}

/// Lists each received product once. A guest has not proved their address, so another order's review stays private.
pub fn reviewable(order: &Order, found: &FoundReviews) -> Vec<ReviewableProduct> {
    let (mut seen, mut products) = (HashSet::new(), Vec::new());
    for (item, group_id) in received(order, found) {
        let review = found.reviews.iter().find(|it| it.group_id == group_id && (order.test || !it.test)).cloned();
        if seen.insert(group_id) && review.as_ref().is_none_or(|it| it.order_id == Some(order.id)) {
            products.push(ReviewableProduct { product_id: item.product_id, group_id, name: item.name.clone(), review });
        }
    }
    products
}

/// Lists the products that the customer has kept and not yet reviewed, except gift cards.
pub fn awaited(order: &Order, found: &FoundReviews) -> Vec<ReviewableProduct> {
    let is_kept = |item: &OrderItem| item.units.as_ref().is_some_and(|it| it.refunded.max(it.returned) < item.quantity);
    let is_repaid = !order.total.is_zero() && order.current().total.is_zero();
    let (mut kept, mut products) = (received(order, found), reviewable(order, found));
    kept.retain(|(item, _)| !is_repaid && !item.gift_card && is_kept(item));
    products.retain(|it| it.review.is_none() && kept.iter().any(|(_, group)| *group == it.group_id));
    products
}
