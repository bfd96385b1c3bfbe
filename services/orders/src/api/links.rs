//! The order that a link shows: the implementation of [`OrderLinksApi`].

use domain::{Money, OrderId};
use orders_client::{LinkedOrder, OpenLink, Order, OrderLinksApi};
use service::{Caller, Error, async_methods};

use crate::accounting::invoices;
use crate::after_sale::links::Links;
use crate::after_sale::{edits, fulfillments, refunds, returns};
use crate::record;

#[async_methods]
impl OrderLinksApi for Links {
    async fn open(&self, _: &Caller, id: OrderId, link: OpenLink) -> Result<LinkedOrder, Error> {
        self.order_of(id, &link.token).await?;
        let (db, shop) = (self.orders.database.read().await?, self.orders.config.shop.get());
        db.snapshot(Box::pin(async {
            let mut order = record::repository::order(&db, id).await?;
            record::model::add_shop_texts(&mut order, &shop);
            let refunds = refunds::for_shopper(&db, &order).await?;
            let invoices = invoices::repository::of_orders(&db, &[id], None).await?;
            let fulfillments = fulfillments::repository::of_orders(&db, &[id], Some(&[order.user_id])).await?;
            let found = returns::repository::of_orders(&db, &shop, &[id], None).await?.pop();
            let (returns, returnable_until) = found.map(|it| (it.returns, it.returnable_until)).unwrap_or_default();
            let edits = if order.edited { edits::repository::of_orders(&db, &[id], None).await? } else { Vec::new() };
            Ok(LinkedOrder { returns, edits, returnable_until, fulfillments, invoices, refunds, ..linked(order) })
        }))
        .await
    }
}

fn linked(order: Order) -> LinkedOrder {
    LinkedOrder {
        id: order.id,
        number: order.number_or_short(),
        status: order.status,
        balance_due: Some(order.amount_due()).filter(|due| !due.is_zero()),
        amount_held: order.amount_held,
        gift_card_total: order.gift_card_total,
        payment_method: order.payment_method_name().to_owned(),
        payment_processing: order.payment_processing,
        has_gift_cards: order.has_gift_cards(),
        edits: Vec::new(),
        fulfillment_status: order.fulfillment_status,
        fulfillments: Vec::new(),
        failure_code: order.failure_code,
        metadata: order.metadata,
        payment_due_at: order.payment_due_at,
        bank_transfer: order.bank_transfer,
        current: order.current,
        items: order.items,
        items_total: order.items_total,
        discount_total: order.discount_total,
        shipping_discount: order.shipping_discount,
        discounts: order.discounts,
        tax_lines: order.tax_lines,
        shipping_method: order.shipping_method,
        requires_shipping: order.requires_shipping,
        subtotal: order.subtotal,
        shipping_total: order.shipping_total,
        tax_total: order.tax_total,
        included_tax: order.included_tax.unwrap_or_else(|| Money::zero(order.total.currency())),
        total: order.total,
        refunds: Vec::new(),
        returns: Vec::new(),
        returnable_until: None,
        shipping_address: order.shipping_address,
        billing_address: order.billing_address,
        tracking: order.tracking,
        invoices: Vec::new(),
        terms_version: order.terms_version,
        download_consent_at: order.download_consent_at,
        created_at: order.created_at,
    }
}
