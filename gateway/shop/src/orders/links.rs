//! GraphQL query for the signed links in order emails.

use domain::{Money, OrderId, OrderStatus, Tracking};
use gateway_core::errors::{found, or_null};
use graphql::{ComplexObject, Context, ID, Object, Result, SimpleObject};
use orders_client::downloads::Download;
use orders_client::fulfillments::{Fulfillment, FulfillmentStatus};
use orders_client::{OpenLink, OrderLinksApi};
use payments_client::PaymentsApi;
use payments_client::gift_cards::{GiftCard, GiftCardsApi};
use payments_client::hosted::HostedPaymentsApi;
use service::{Caller, Error};

use crate::after_sale::fulfillments::{parcel_with_link, with_link};
use crate::after_sale::refunds::current_total;
use crate::books::invoices::Invoice;
use crate::orders::current::CurrentOrder;
use crate::orders::downloads;
use crate::orders::order::{OrderItem, or_zero};
use crate::orders::payments::{Payment, name_of_method, open_page};
use crate::pricing::prices::{AppliedDiscount, TaxLine};
use crate::scope::Scope;
use crate::settings::fields::OrderField;

/// Order link queries.
#[derive(Default)]
pub struct OrderLinkQueries;

#[Object]
impl OrderLinkQueries {
    /// The order that the link in an order email opens; needs no login. Null if the token is invalid or older than 90
    /// days, or if the customer's account has since been closed or has another email address. Use POST, which keeps the
    /// token out of access logs.
    #[graphql(complexity = "10 + child_complexity")]
    async fn linked_order(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The order's id, from the path of the link.")] id: ID,
        #[graphql(desc = "The token in the fragment of the link.", secret)] token: String,
    ) -> Option<LinkedOrder> {
        let Ok(id) = id.parse::<OrderId>() else { return None };
        let scope = Scope::of(ctx);
        let link = OpenLink { token };
        found(ctx, scope.clients.orders.open(&scope.caller, id, link.clone()).await)
            .map(|order| LinkedOrder(order, link))
    }
}

/// The part of an order that the link in its emails shows.
#[derive(SimpleObject)]
#[graphql(complex)]
pub struct LinkedOrder(#[graphql(flatten)] orders_client::LinkedOrder, OpenLink);

impl LinkedOrder {
    fn has_balance(&self) -> bool {
        use OrderStatus::{Confirmed, Delivered, Shipped};
        matches!(self.0.status, Confirmed | Shipped | Delivered) && self.0.balance_due.is_some_and(|due| !due.is_zero())
    }

    /// Reads the payments as their customer sees them. A loader would share the service's view with other fields.
    async fn read_payments(&self, scope: &Scope) -> Result<Vec<payments_client::Payment>, Error> {
        let caller = Caller::of_service("gateway", &scope.keys)?;
        let mut payments = scope.clients.payments.payments_of_orders(&caller, &[self.0.id]).await?;
        for refund in payments.iter_mut().flat_map(|payment| &mut payment.refunds) {
            (refund.reason, refund.failure_reason) = (String::new(), None);
        }
        Ok(payments)
    }
}

#[ComplexObject]
impl LinkedOrder {
    /// How much of the order has been shipped.
    fn fulfillment_status(&self) -> FulfillmentStatus {
        FulfillmentStatus::of(self.0.status, &self.0.items)
    }

    /// The order's parcels, oldest first, including cancelled ones.
    fn fulfillments(&self) -> Vec<Fulfillment> {
        self.0.fulfillments.iter().map(|it| parcel_with_link(it.clone(), self.0.shipping_address.as_ref())).collect()
    }

    /// Whether stock is reserved and the shopper has to pay, on the hosted page or by bank transfer.
    fn awaiting_payment(&self) -> bool {
        self.0.payment_due_at.is_some()
    }

    /// The open page on which to pay the order or its balance, if there is one. Reading it makes the shop check for the
    /// payment.
    #[graphql(complexity = 5)]
    async fn payment_url(&self, ctx: &Context<'_>) -> Option<String> {
        if !self.has_balance() {
            self.0.payment_due_at.filter(|_| self.0.bank_transfer.is_none())?;
        }
        let scope = Scope::of(ctx);
        let caller = or_null(ctx, Caller::of_service("gateway", &scope.keys))?;
        found(ctx, scope.clients.payments.check_payment(&caller, self.0.id).await)?;
        open_page(&or_null(ctx, self.read_payments(scope).await)?)
    }

    /// The order's payments with their refunds; null if the payments service is unavailable.
    #[graphql(complexity = "5 + child_complexity")]
    async fn payments(&self, ctx: &Context<'_>) -> Option<Vec<Payment>> {
        or_null(ctx, self.read_payments(Scope::of(ctx)).await).map(Payment::list)
    }

    /// The visible custom fields that have a public value, except rich text and pages.
    fn fields(&self, ctx: &Context<'_>) -> graphql::Result<Vec<OrderField>> {
        OrderField::list(Scope::of(ctx), &self.0.metadata)
    }

    /// The order after its edits, cancellations and refunds: its items, its totals, and the amounts paid and due.
    fn current(&self) -> CurrentOrder<'_> {
        CurrentOrder { id: self.0.id, lines: &self.0.items, current: self.0.current() }
    }

    /// The order's line items, including cancelled and replaced ones; see `current`.
    #[graphql(complexity = "1 + 5 * child_complexity")]
    fn items(&self) -> Vec<OrderItem<'_>> {
        self.0.items.iter().map(|item| OrderItem(item, self.0.id)).collect()
    }

    /// The sum of the line totals, before discounts.
    fn items_total(&self) -> Money {
        self.0.items_total.unwrap_or(self.0.subtotal)
    }

    /// The sum of the product and order discounts.
    fn discount_total(&self) -> Money {
        or_zero(self.0.discount_total, self.0.total.currency())
    }

    /// The sum of the shipping discounts, which `shippingTotal` already reflects.
    fn shipping_discount(&self) -> Money {
        or_zero(self.0.shipping_discount, self.0.total.currency())
    }

    /// The discounts, in the order in which they were applied.
    #[graphql(complexity = "1 + 2 * child_complexity")]
    fn discounts(&self) -> Vec<AppliedDiscount> {
        self.0.discounts.iter().cloned().map(Into::into).collect()
    }

    /// One line per tax and rate; empty if no rate was recorded.
    #[graphql(complexity = "1 + 2 * child_complexity")]
    fn tax_lines(&self) -> Vec<TaxLine> {
        self.0.tax_lines.iter().cloned().map(Into::into).collect()
    }

    /// The amount that the customer has yet to pay; zero once the order is paid, has failed or is cancelled. It excludes
    /// `amountHeld`.
    fn balance_due(&self) -> Money {
        or_zero(self.0.balance_due, self.0.total.currency())
    }

    /// The total less the pending and succeeded refunds, which include the units that edits removed.
    #[graphql(deprecation = "Use `current.total`.")]
    fn current_total(&self) -> Result<Money> {
        current_total(self.0.total, &self.0.refunds)
    }

    /// The amount that gift cards pay.
    fn gift_card_total(&self) -> Money {
        or_zero(self.0.gift_card_total, self.0.total.currency())
    }

    /// The name of `paymentMethod` for people, if it is PayPal or a payment app. An app's is null while the payments
    /// service is unavailable.
    async fn payment_method_name(&self, ctx: &Context<'_>) -> Option<String> {
        let scope = Scope::of(ctx);
        name_of_method(scope, &self.0.payment_method, Box::pin(self.read_payments(scope))).await
    }

    /// Whether a delayed payment, such as a SEPA debit, is under way for the checkout or the balance.
    /// While the payments service is unavailable, an order with a balance has an error for this field.
    async fn payment_processing(&self, ctx: &Context<'_>) -> bool {
        if !self.has_balance() {
            return self.0.payment_processing;
        }
        let payments = self.read_payments(Scope::of(ctx)).await;
        or_null(ctx, payments).map_or(self.0.payment_processing, |all| all.iter().any(|it| it.processing))
    }

    /// The files of the lines that are paid and not refunded. The balance of an edit holds back only the files that it
    /// added. Empty for a test order in a live shop. Null if a service is unavailable.
    #[graphql(complexity = "10 + child_complexity")]
    async fn downloads(&self, ctx: &Context<'_>) -> Option<Vec<Download>> {
        downloads::of_order(ctx, &Scope::of(ctx).caller, self.0.id, &self.0.items, Some(self.1.token.clone())).await
    }

    /// The gift cards that the order bought or got as store credit; null if the payments service is unavailable.
    #[graphql(complexity = "5 + child_complexity")]
    async fn gift_cards(&self, ctx: &Context<'_>) -> Option<Vec<GiftCard>> {
        if !self.0.has_gift_cards {
            return Some(Vec::new());
        }
        let scope = Scope::of(ctx);
        let caller = or_null(ctx, Caller::of_service("gateway", &scope.keys))?;
        let cards = or_null(ctx, scope.clients.payments.gift_cards_of_orders(&caller, &[self.0.id]).await)?;
        Some(cards.into_iter().map(|card| GiftCard { note: None, transactions: None, ..card }).collect())
    }

    /// The newest parcel's tracking details; null if none were given, and once they are erased.
    #[graphql(deprecation = "Use `fulfillments.tracking`, which covers every parcel.")]
    fn tracking(&self) -> Option<Tracking> {
        self.0.tracking.clone().map(|it| with_link(it, self.0.shipping_address.as_ref()))
    }

    /// The order's invoice and credit notes, oldest first.
    #[graphql(complexity = "1 + 2 * child_complexity")]
    fn invoices(&self) -> Vec<Invoice> {
        self.0.invoices.iter().cloned().map(Invoice).collect()
    }
}
