//! GraphQL query for the signed links in order emails.

use events::{Money, OrderId, OrderStatus};
use gateway_core::errors::{found, or_null};
use graphql::{Context, DateTime, ID, Object, Result};
use orders_client::fulfillments::FulfillmentStatus;
use orders_client::{OpenLink, OrderLinksApi};
use payments_client::PaymentsApi;
use payments_client::gift_cards::{self, GiftCardsApi};
use payments_client::hosted::HostedPaymentsApi;
use service::{Caller, Error};

use crate::after_sale::edits::OrderEdit;
use crate::after_sale::fulfillments::Fulfillment;
use crate::after_sale::refunds::{OrderRefund, current_total};
use crate::after_sale::returns::Return;
use crate::books::invoices::Invoice;
use crate::checkout::address::Address;
use crate::gift_cards::types::GiftCard;
use crate::integrations::metadata;
use crate::integrations::metadata::MetadataItem;
use crate::orders::current::CurrentOrder;
use crate::orders::downloads::{self, Download};
use crate::orders::order::{OrderItem, Tracking, or_zero};
use crate::orders::payments::{Payment, name_of_method, open_page};
use crate::orders::waiting::BankTransferInstructions;
use crate::pricing::prices::{AppliedDiscount, ChosenShippingMethod, TaxLine};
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
pub struct LinkedOrder(orders_client::LinkedOrder, OpenLink);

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

/// The part of an order that the link in its emails shows.
#[Object]
impl LinkedOrder {
    /// The order's id.
    fn id(&self) -> ID {
        self.0.id.to_string().into()
    }

    /// The order's unique number, e.g. P-100001.
    fn number(&self) -> &str {
        &self.0.number
    }

    /// The version of the terms that the shopper accepted; null if the checkout named none. Read it with `terms`.
    fn terms_version(&self) -> Option<ID> {
        self.0.terms_version.map(|version| version.to_string().into())
    }

    /// The order's status.
    fn status(&self) -> OrderStatus {
        self.0.status
    }

    /// How much of the order has been shipped.
    fn fulfillment_status(&self) -> FulfillmentStatus {
        FulfillmentStatus::of(self.0.status, &self.0.items)
    }

    /// The order's parcels, oldest first, including cancelled ones.
    fn fulfillments(&self) -> Vec<Fulfillment> {
        self.0.fulfillments.iter().map(|it| Fulfillment::new(it.clone(), self.0.shipping_address.as_ref())).collect()
    }

    /// Machine-readable reason why the order failed, e.g. PAYMENT_DECLINED.
    fn failure_code(&self) -> Option<&str> {
        self.0.failure_code.as_deref()
    }

    /// Whether stock is reserved and the shopper has to pay, on the hosted page or by bank transfer.
    fn awaiting_payment(&self) -> bool {
        self.0.payment_due_at.is_some()
    }

    /// When the order expires unless it is paid; null unless `awaitingPayment` is true.
    fn payment_due_at(&self) -> Option<DateTime> {
        self.0.payment_due_at
    }

    /// How to pay; null unless a bank transfer is awaited.
    fn bank_transfer(&self) -> Option<BankTransferInstructions> {
        self.0.bank_transfer.clone().map(Into::into)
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
    fn fields(&self, ctx: &Context<'_>) -> Vec<OrderField> {
        OrderField::list(Scope::of(ctx), &self.0.metadata)
    }

    /// Public metadata, sorted by key; at first that of the cart. Erased with the address.
    fn metadata(&self) -> Vec<MetadataItem> {
        metadata::items(&self.0.metadata)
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

    /// The shipping method; null if nothing is shipped, or for a zone's default method without any details.
    fn shipping_method(&self) -> Option<ChosenShippingMethod> {
        self.0.shipping_method.clone().map(Into::into)
    }

    /// Whether any line item is shipped or picked up.
    fn requires_shipping(&self) -> bool {
        self.0.requires_shipping
    }

    /// The sum of the line totals, after product and order discounts.
    fn subtotal(&self) -> Money {
        self.0.subtotal
    }

    /// The shipping cost after discounts; zero if shipping was free.
    fn shipping_total(&self) -> Money {
        self.0.shipping_total
    }

    /// Tax added on top of the prices; zero if prices include tax.
    fn tax_total(&self) -> Money {
        self.0.tax_total
    }

    /// Tax included in the prices; zero if tax was added on top.
    fn included_tax(&self) -> Money {
        self.0.included_tax
    }

    /// The subtotal, shipping and added tax. It includes cancelled and removed units; see `current`.
    fn total(&self) -> Money {
        self.0.total
    }

    /// The amount that the customer has yet to pay; zero once the order is paid, has failed or is cancelled.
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

    /// The payment method chosen at checkout: card, hosted, paypal, bank_transfer, cash_on_delivery, pay_at_pickup,
    /// gift_card (if gift cards cover the total), paid (as entered by staff), none, or a payment app's app_….
    /// Later releases may add methods.
    fn payment_method(&self) -> &str {
        &self.0.payment_method
    }

    /// The name of `paymentMethod` for people, if it is PayPal or a payment app. An app's is null while the payments
    /// service is unavailable.
    async fn payment_method_name(&self, ctx: &Context<'_>) -> Option<String> {
        let scope = Scope::of(ctx);
        name_of_method(scope, &self.0.payment_method, Box::pin(self.read_payments(scope))).await
    }

    /// Whether a delayed payment, such as a SEPA debit, is under way for the checkout or the balance.
    async fn payment_processing(&self, ctx: &Context<'_>) -> bool {
        if !self.has_balance() {
            return self.0.payment_processing;
        }
        self.read_payments(Scope::of(ctx)).await.is_ok_and(|payments| payments.iter().any(|payment| payment.processing))
    }

    /// The order's edits and exchanges, oldest first.
    fn edits(&self) -> Vec<OrderEdit> {
        self.0.edits.iter().cloned().map(Into::into).collect()
    }

    /// The files that the customer can download. Empty until the order is paid in full, after a refund, and for a test
    /// order in a live shop. Null if a service is unavailable.
    #[graphql(complexity = "10 + child_complexity")]
    async fn downloads(&self, ctx: &Context<'_>) -> Option<Vec<Download>> {
        downloads::of_order(ctx, &Scope::of(ctx).caller, self.0.id, &self.0.items, Some(self.1.token.clone())).await
    }

    /// When the shopper gave up the right of withdrawal for the checkout's downloads; null without that consent.
    fn download_consent_at(&self) -> Option<DateTime> {
        self.0.download_consent_at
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
        Some(
            cards
                .into_iter()
                .map(|card| gift_cards::GiftCard { note: None, transactions: None, ..card }.into())
                .collect(),
        )
    }

    /// The order's refunds, oldest first. One of a plain amount may be missing while it is pending.
    fn refunds(&self) -> Vec<OrderRefund> {
        self.0.refunds.iter().cloned().map(OrderRefund::from).collect()
    }

    /// The shipping address; null once it is erased.
    fn shipping_address(&self) -> Option<Address> {
        self.0.shipping_address.clone().map(Address::from)
    }

    /// The order's returns, oldest first.
    fn returns(&self) -> Vec<Return> {
        self.0.returns.iter().cloned().map(Return::from).collect()
    }

    /// The end of the return period; null unless the shopper can request a return now.
    fn returnable_until(&self) -> Option<DateTime> {
        self.0.returnable_until
    }

    /// The billing address; null if the shopper gave none, or once it is erased.
    fn billing_address(&self) -> Option<Address> {
        self.0.billing_address.clone().map(Address::from)
    }

    /// The newest parcel's tracking details; null if none were given, and once they are erased.
    #[graphql(deprecation = "Use `fulfillments.tracking`, which covers every parcel.")]
    fn tracking(&self) -> Option<Tracking> {
        self.0.tracking.clone().map(|it| Tracking::linked(it, self.0.shipping_address.as_ref()))
    }

    /// The order's invoice and credit notes, oldest first.
    #[graphql(complexity = "1 + 2 * child_complexity")]
    fn invoices(&self) -> Vec<Invoice> {
        self.0.invoices.iter().cloned().map(Invoice::from).collect()
    }

    /// When the order was placed.
    fn created_at(&self) -> DateTime {
        self.0.created_at
    }
}
