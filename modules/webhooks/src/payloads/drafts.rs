//! The public payload of a draft order.

use chrono::{DateTime, Utc};
use domain::{CustomerId, DraftOrderId, Metadata, MetadataItem, Money, OrderId, OrderLine, ProductId};
use serde::Serialize;

use super::{Address, ShippingMethod, address, shipping_method};

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct DraftOrder<'a> {
    id: DraftOrderId,
    email: &'a str,
    customer_id: Option<CustomerId>,
    shipping_address: Address<'a>,
    billing_address: Option<Address<'a>>,
    shipping_method: Option<ShippingMethod<'a>>,
    items: Vec<Item<'a>>,
    discount_total: Money,
    subtotal: Money,
    shipping_total: Money,
    tax_total: Money,
    included_tax: Money,
    total: Money,
    note: Option<&'a str>,
    metadata: &'a Metadata,
    order_id: Option<OrderId>,
    order_number: Option<&'a str>,
    created_at: DateTime<Utc>,
    updated_at: DateTime<Utc>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Item<'a> {
    product_id: Option<ProductId>,
    sku: Option<&'a str>,
    name: &'a str,
    quantity: u32,
    unit_price: Money,
    metadata: &'a [MetadataItem],
}

impl<'a> DraftOrder<'a> {
    pub fn new(draft: &'a orders_client::drafts::DraftOrder) -> Self {
        let (terms, snapshot, price) = (&draft.content.terms, &draft.priced.snapshot, &draft.priced.breakdown);
        let item = |(product_id, line): (Option<ProductId>, &'a OrderLine)| Item {
            product_id,
            sku: line.sku.as_deref(),
            name: &line.name,
            quantity: line.quantity,
            unit_price: line.unit_price,
            metadata: snapshot.metadata.line(line.line_key()).map(Metadata::items).unwrap_or_default(),
        };
        DraftOrder {
            id: draft.id,
            email: &draft.content.email,
            customer_id: draft.content.customer_id,
            shipping_address: address(&snapshot.shipping_address),
            billing_address: snapshot.billing_address.as_ref().map(address),
            shipping_method: price.shipping_method.as_ref().map(shipping_method),
            items: terms.items.iter().map(|entered| entered.product_id).zip(&snapshot.lines).map(item).collect(),
            discount_total: price.discount_total,
            subtotal: price.subtotal,
            shipping_total: price.charges.shipping_total,
            tax_total: price.charges.tax_total,
            included_tax: price.charges.included_tax,
            total: price.total,
            note: terms.note.as_deref(),
            metadata: &snapshot.metadata.entries,
            order_id: draft.order_id,
            order_number: draft.order_number.as_deref(),
            created_at: draft.created_at,
            updated_at: draft.updated_at,
        }
    }
}
