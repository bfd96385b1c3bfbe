//! Order links: the signed links in order emails, which show one order without a login. Emails get forwarded, so a
//! link changes nothing except to pay a balance and to request a return. It also reveals the order's gift cards.

mod token;

use std::sync::Arc;

use chrono::Utc;
use events::{Money, OrderId, UserId};
use orders_client::{LinkedOrder, OpenLink, Order, OrderLinksApi};
use service::{Caller, Error, TokenKeys, async_methods};
pub use token::sign;
use users_client::{User, UsersApi};

use crate::api::handlers::not_found;
use crate::{Orders, SERVICE};

/// Opens order links, and signs them for emails.
pub struct Links {
    pub(crate) orders: Arc<Orders>,
    pub(crate) keys: TokenKeys,
    pub(crate) users: Arc<dyn UsersApi>,
}

impl Links {
    /// Creates the feature. `users` is asked for the customer each time that a link is signed or opened.
    pub fn new(orders: Arc<Orders>, users: Arc<dyn UsersApi>, keys: TokenKeys) -> Arc<Links> {
        Arc::new(Links { orders, keys, users })
    }

    /// Returns the order of a valid link. Errors: 404.
    pub(crate) async fn order_of(&self, id: OrderId, token: &str) -> Result<Order, Error> {
        let order = self.orders.by_id.find(id).await?.ok_or_else(not_found)?;
        let customer = self.customer(order.user_id).await?.ok_or_else(not_found)?;
        if token::is_valid(&self.keys, token, id, &customer.email, Utc::now()) { Ok(order) } else { Err(not_found()) }
    }

    /// Returns a customer's account; `None` if it is closed.
    pub(crate) async fn customer(&self, id: UserId) -> Result<Option<User>, Error> {
        let caller = Caller::of_service(SERVICE, &self.keys)?;
        Ok(self.users.users_by_ids(&caller, &[id]).await?.pop())
    }
}

#[async_methods]
impl OrderLinksApi for Links {
    async fn open(&self, _: &Caller, id: OrderId, link: OpenLink) -> Result<LinkedOrder, Error> {
        self.order_of(id, &link.token).await?;
        let (db, shop) = (self.orders.database.read().await?, self.orders.config.shop.get());
        db.snapshot(Box::pin(async {
            let mut order = crate::record::repository::order(&db, id).await?.ok_or_else(not_found)?;
            crate::checkout::model::add_instructions(&mut order, &shop);
            let refunds = crate::after_sale::refunds::for_shopper(&db, &order).await?;
            let invoices = crate::accounting::invoices::repository::of_orders(&db, &[id], None).await?;
            let fulfillments = crate::after_sale::fulfillments::repository::of_orders(&db, &[id], None).await?;
            let found = crate::after_sale::returns::repository::of_orders(&db, &shop, &[id], None).await?.pop();
            let (returns, returnable_until) = found.map(|it| (it.returns, it.returnable_until)).unwrap_or_default();
            let edits = if order.edited {
                crate::after_sale::edits::repository::of_orders(&db, &[id], None).await?
            } else {
                Vec::new()
            };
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
        created_at: order.created_at,
    }
}
