//! GraphQL types and queries for orders.

use domain::{Currency, MetadataItem, Money, OrderId, OrderItemId, OrderStatus, Tracking};
use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::{fault, found, or_null};
use gateway_core::scalars::id_of;
use graphql::{ComplexObject, Context, DateTime, Decimal, ID, Object, Result, SimpleObject};
use orders_client::downloads::Download;
use orders_client::edits::OrderEdit;
use orders_client::fulfillments::{Fulfillment, FulfillmentStatus};
use orders_client::labels::Label;
use orders_client::notes::OrderNote;
use orders_client::refunds::OrderRefund;
use orders_client::returns::Return;
use orders_client::summaries::{CustomerSummary, OrderPaymentStatus, OrderView};
use orders_client::{OrderFilter, OrdersApi, TimelineEntry};
use payments_client::gift_cards::GiftCard;
use products_client::stockroom::{ShippedStock, Shortage};
use service::{Caller, Error, Page, PageQuery, Permission};

use crate::accounts::permissions::is_own_or;
use crate::accounts::user::User;
use crate::after_sale::fulfillments::{parcel_with_link, with_link};
use crate::after_sale::refunds::current_total;
use crate::books::invoices::Invoice;
use crate::catalogue::bundles::BundleComponent;
use crate::catalogue::product_inputs::{self, LineDetail};
use crate::catalogue::types::Product;
use crate::integrations::metadata;
use crate::orders::current::CurrentOrder;
use crate::orders::payments::{Payment, name_of_method, open_page};
use crate::orders::{by_address, downloads};
use crate::pricing::prices::{AppliedDiscount, TaxLine};
use crate::scope::Scope;
use crate::settings::fields::OrderField;

/// An order.
#[derive(Debug, Clone, SimpleObject)]
#[graphql(complex)]
pub struct Order {
    #[graphql(flatten)]
    order: orders_client::Order,
    #[graphql(skip)]
    caller: Caller,
}

impl Order {
    async fn summary(&self, ctx: &Context<'_>) -> Option<orders_client::summaries::OrderSummary> {
        or_null(ctx, Scope::of(ctx).loaders.summary(&self.caller, self.order.id).await).flatten()
    }

    /// Whether the order is not confirmed yet, so that it has no parcels, refunds, returns or invoices to load.
    fn is_in_checkout(&self) -> bool {
        use OrderStatus::{CartValidated, InventoryReserved, Pending};
        matches!(self.order.status, Pending | CartValidated | InventoryReserved)
    }

    fn has_balance(&self) -> bool {
        !self.is_in_checkout() && !self.order.amount_due().is_zero()
    }

    /// Wraps an order for a caller who is authorised to see it.
    pub fn new(order: orders_client::Order, caller: Caller) -> Self {
        Self { order, caller }
    }
}

#[ComplexObject]
impl Order {
    /// The order's unique number, for people to quote, e.g. P-100001. Older orders have one like 420BB03E.
    fn number(&self) -> String {
        self.order.number_or_short()
    }

    /// Whether the buyer accounts for the VAT on the goods, the services or both. Their amounts are then net.
    fn reverse_charge(&self) -> bool {
        self.order.is_reverse_charged()
    }

    /// How much of the order has been shipped.
    fn fulfillment_status(&self) -> FulfillmentStatus {
        FulfillmentStatus::of(self.order.status, &self.order.items)
    }

    /// The order's parcels, oldest first, including cancelled ones.
    #[graphql(complexity = "10 + child_complexity")]
    async fn fulfillments(&self, ctx: &Context<'_>) -> Result<Vec<Fulfillment>> {
        if self.is_in_checkout() {
            return Ok(Vec::new());
        }
        let parcels = Scope::of(ctx).loaders.fulfillments(&self.caller, self.order.id).await.map_err(fault)?;
        Ok(parcels.into_iter().map(|it| parcel_with_link(it, self.order.shipping_address.as_ref())).collect())
    }

    /// The order's shipping labels, oldest first, including failed and voided ones (ORDERS_READ).
    #[graphql(complexity = "10 + child_complexity")]
    async fn labels(&self, ctx: &Context<'_>) -> Option<Vec<Label>> {
        or_null(ctx, self.caller.require(Permission::OrdersRead).map(|_| ()))?;
        or_null(ctx, Scope::of(ctx).loaders.labels(&self.caller, self.order.id).await)
    }

    /// The unshipped units that the stock on hand does not cover, such as backorders (ORDERS_READ). Older orders are
    /// served first. Null, without an error, while the products service does not respond.
    #[graphql(complexity = "5 + child_complexity")]
    async fn stock_shortages(&self, ctx: &Context<'_>) -> Option<Vec<Shortage>> {
        or_null(ctx, self.caller.require(Permission::OrdersRead).map(|_| ()))?;
        if self.order.status != OrderStatus::Confirmed {
            return Some(Vec::new());
        }
        let found = Scope::of(ctx).loaders.shortages(&self.caller, self.order.id).await;
        found.inspect_err(|error| tracing::warn!(%error, "an order's stock shortages are unknown")).ok()
    }

    /// The locations that gave the tracked units of the parcels without a `locationId`, newest first (ORDERS_READ).
    /// Null, without an error, while the products service does not respond.
    #[graphql(complexity = "5 + child_complexity")]
    async fn shipped_stock(&self, ctx: &Context<'_>) -> Option<Vec<ShippedStock>> {
        or_null(ctx, self.caller.require(Permission::OrdersRead).map(|_| ()))?;
        let found = Scope::of(ctx).loaders.shipped_stock(&self.caller, self.order.id).await;
        found.inspect_err(|error| tracing::warn!(%error, "an order's shipped stock is unknown")).ok()
    }

    /// The staff notes on the order, oldest first (ORDERS_READ).
    #[graphql(complexity = "10 + child_complexity")]
    async fn notes(&self, ctx: &Context<'_>) -> Option<Vec<OrderNote>> {
        or_null(ctx, self.caller.require(Permission::OrdersRead).map(|_| ()))?;
        let notes = Scope::of(ctx).loaders.notes(&self.caller, self.order.id).await;
        or_null(ctx, notes)
    }

    /// Whether the order is paid or refunded.
    async fn payment_status(&self, ctx: &Context<'_>) -> Option<OrderPaymentStatus> {
        Some(self.summary(ctx).await?.payment_status)
    }

    /// The tags that staff gave the order, in alphabetical order (ORDERS_READ).
    async fn tags(&self, ctx: &Context<'_>) -> Option<Vec<String>> {
        or_null(ctx, self.caller.require(Permission::OrdersRead).map(|_| ()))?;
        Some(self.summary(ctx).await?.tags)
    }

    /// The record of the order's customer (ORDERS_READ). Null without CUSTOMERS_READ, or once the customer is erased.
    async fn customer_record(&self, ctx: &Context<'_>) -> Option<CustomerSummary> {
        or_null(ctx, self.caller.require(Permission::OrdersRead).map(|_| ()))?;
        self.summary(ctx).await?.customer
    }

    /// The visible custom fields that have a public value, except rich text and pages.
    fn fields(&self, ctx: &Context<'_>) -> graphql::Result<Vec<OrderField>> {
        OrderField::list(Scope::of(ctx), &self.order.metadata)
    }

    /// Private metadata, sorted by key (ORDERS_READ).
    #[graphql(complexity = "5 + child_complexity")]
    async fn private_metadata(&self, ctx: &Context<'_>) -> Option<Vec<MetadataItem>> {
        let scope = Scope::of(ctx);
        let lists = or_null(ctx, scope.loaders.private_order_metadata(&self.caller, self.order.id).await)?;
        Some(metadata::items(&lists.entries))
    }

    /// The order after its edits, cancellations and refunds: its items, its totals, and the amounts paid and due.
    fn current(&self) -> CurrentOrder<'_> {
        CurrentOrder { id: self.order.id, lines: &self.order.items, current: self.order.current() }
    }

    /// The order's line items, including cancelled and replaced ones; see `current`.
    #[graphql(complexity = "1 + 5 * child_complexity")]
    fn items(&self) -> Vec<OrderItem<'_>> {
        self.order.items.iter().map(|item| OrderItem(item, self.order.id)).collect()
    }

    /// The sum of the line totals, before discounts.
    fn items_total(&self) -> Money {
        self.order.items_total.unwrap_or(self.order.subtotal)
    }

    /// The sum of the product and order discounts.
    fn discount_total(&self) -> Money {
        or_zero(self.order.discount_total, self.order.total.currency())
    }

    /// The sum of the shipping discounts, which `shippingTotal` already reflects.
    fn shipping_discount(&self) -> Money {
        or_zero(self.order.shipping_discount, self.order.total.currency())
    }

    /// The discounts, in the order in which they were applied.
    #[graphql(complexity = "1 + 2 * child_complexity")]
    fn discounts(&self) -> Vec<AppliedDiscount> {
        self.order.discounts.iter().cloned().map(Into::into).collect()
    }

    /// One line per tax and rate; empty if no rate was recorded.
    #[graphql(complexity = "1 + 2 * child_complexity")]
    fn tax_lines(&self) -> Vec<TaxLine> {
        self.order.tax_lines.iter().cloned().map(Into::into).collect()
    }

    /// Tax included in the prices; zero if tax was added on top.
    fn included_tax(&self) -> Money {
        self.order.included_tax.unwrap_or_else(|| Money::zero(self.order.total.currency()))
    }

    /// The amount that the customer has yet to pay; zero once the order is paid, has failed or is cancelled. It excludes
    /// `amountHeld`.
    fn balance_due(&self) -> Money {
        self.order.amount_due()
    }

    /// The total less the pending and succeeded refunds, which include the units that edits removed.
    #[graphql(deprecation = "Use `current.total`.")]
    async fn current_total(&self, ctx: &Context<'_>) -> Result<Money> {
        if self.is_in_checkout() {
            return Ok(self.order.total);
        }
        let refunds = Scope::of(ctx).loaders.refunds(&self.caller, self.order.id).await.map_err(fault)?;
        current_total(self.order.total, &refunds)
    }

    /// The amount that gift cards pay.
    fn gift_card_total(&self) -> Money {
        or_zero(self.order.gift_card_total, self.order.total.currency())
    }

    /// The payment method chosen at checkout: card, hosted, paypal, bank_transfer, cash_on_delivery, pay_at_pickup,
    /// gift_card (if gift cards cover the total), paid (as entered by staff), none, or a payment app's app_….
    /// Later releases may add methods.
    fn payment_method(&self) -> &str {
        self.order.payment_method_name()
    }

    /// The name of `paymentMethod` for people, if it is PayPal or a payment app. An app's is null while the payments
    /// service is unavailable.
    async fn payment_method_name(&self, ctx: &Context<'_>) -> Option<String> {
        let scope = Scope::of(ctx);
        name_of_method(
            scope,
            self.order.payment_method_name(),
            Box::pin(scope.loaders.payments(&self.caller, self.order.id)),
        )
        .await
    }

    /// Whether a delayed payment, such as a SEPA debit, is under way for the checkout or the balance.
    /// While the payments service is unavailable, an order with a balance has an error for this field.
    async fn payment_processing(&self, ctx: &Context<'_>) -> bool {
        if !self.has_balance() {
            return self.order.payment_processing;
        }
        let payments = Scope::of(ctx).loaders.payments(&self.caller, self.order.id).await;
        or_null(ctx, payments).map_or(self.order.payment_processing, |all| all.iter().any(|it| it.processing))
    }

    /// The order's edits and exchanges, oldest first.
    async fn edits(&self, ctx: &Context<'_>) -> Result<Vec<OrderEdit>> {
        if !self.order.edited {
            return Ok(Vec::new());
        }
        Scope::of(ctx).loaders.edits(&self.caller, self.order.id).await.map_err(fault)
    }

    /// The files of the lines that are paid and not refunded. The balance of an edit holds back only the files that it
    /// added. Empty for a test order in a live shop. Null if a service is unavailable.
    #[graphql(complexity = "10 + child_complexity")]
    async fn downloads(&self, ctx: &Context<'_>) -> Option<Vec<Download>> {
        downloads::of_order(ctx, &self.caller, self.order.id, &self.order.items, None).await
    }

    /// The gift cards that the order bought or got as store credit; null if the payments service is unavailable.
    #[graphql(complexity = "5 + child_complexity")]
    async fn gift_cards(&self, ctx: &Context<'_>) -> Option<Vec<GiftCard>> {
        if !self.order.has_gift_cards() {
            return Some(Vec::new());
        }
        or_null(ctx, Scope::of(ctx).loaders.gift_cards(&self.caller, self.order.id).await)
    }

    /// Whether `editOrder` can add and remove units. A return can be exchanged later, too.
    fn editable(&self) -> bool {
        self.order.is_editable()
    }

    /// The customer. Null unless the caller is that customer or has CUSTOMERS_READ, and null once the account is
    /// closed.
    #[graphql(complexity = "5 + child_complexity")]
    async fn customer(&self, ctx: &Context<'_>) -> Result<Option<User>> {
        if !is_own_or(&self.caller, self.order.user_id, Permission::CustomersRead) {
            return Ok(None);
        }
        let scope = Scope::of(ctx);
        let user = scope.loaders.user(&self.caller, self.order.user_id).await;
        Ok(or_null(ctx, user).flatten().map(|user| User::new(user, self.caller.clone())))
    }

    /// The order's payments with their refunds. Empty until payment is requested; null if the payments service is
    /// unavailable.
    #[graphql(complexity = "5 + child_complexity")]
    async fn payments(&self, ctx: &Context<'_>) -> Result<Option<Vec<Payment>>> {
        let scope = Scope::of(ctx);
        let payments = scope.loaders.payments(&self.caller, self.order.id).await;
        Ok(or_null(ctx, payments).map(Payment::list))
    }

    /// The order's refunds, oldest first. One of a plain amount may be missing while it is pending.
    #[graphql(complexity = "10 + child_complexity")]
    async fn refunds(&self, ctx: &Context<'_>) -> Result<Vec<OrderRefund>> {
        if self.is_in_checkout() {
            return Ok(Vec::new());
        }
        Scope::of(ctx).loaders.refunds(&self.caller, self.order.id).await.map_err(fault)
    }

    /// The order's returns, oldest first.
    #[graphql(complexity = "5 + child_complexity")]
    async fn returns(&self, ctx: &Context<'_>) -> Result<Vec<Return>> {
        if self.is_in_checkout() {
            return Ok(Vec::new());
        }
        let found = Scope::of(ctx).loaders.returns(&self.caller, self.order.id).await.map_err(fault)?;
        Ok(found.into_iter().flat_map(|found| found.returns).collect())
    }

    /// The end of the return period; null unless the shopper can request a return now.
    async fn returnable_until(&self, ctx: &Context<'_>) -> Result<Option<DateTime>> {
        if self.is_in_checkout() {
            return Ok(None);
        }
        let found = Scope::of(ctx).loaders.returns(&self.caller, self.order.id).await.map_err(fault)?;
        Ok(found.and_then(|found| found.returnable_until))
    }

    /// The URL of the open page on which the shopper pays the order or its balance. It appears shortly after the stock
    /// is reserved, without a change of status. Without BACKEND_URL, the test provider's is relative to the gateway.
    #[graphql(complexity = 5)]
    async fn payment_url(&self, ctx: &Context<'_>) -> Option<String> {
        if self.order.status != OrderStatus::InventoryReserved && !self.has_balance() {
            return None;
        }
        let payments = Scope::of(ctx).loaders.payments(&self.caller, self.order.id).await;
        open_page(&or_null(ctx, payments)?)
    }

    /// The tracking details of the newest parcel, if any were given.
    #[graphql(deprecation = "Use `fulfillments.tracking`, which covers every parcel.")]
    fn tracking(&self) -> Option<Tracking> {
        self.order.tracking.clone().map(|it| with_link(it, self.order.shipping_address.as_ref()))
    }

    /// The order's invoice and credit notes, oldest first.
    #[graphql(complexity = "10 + child_complexity")]
    async fn invoices(&self, ctx: &Context<'_>) -> Result<Vec<Invoice>> {
        if self.is_in_checkout() {
            return Ok(Vec::new());
        }
        Scope::of(ctx).loaders.invoices(&self.caller, self.order.id).await.map_err(fault)
    }

    /// The order's history across services, oldest first.
    #[graphql(complexity = "10 + child_complexity")]
    async fn timeline(&self, ctx: &Context<'_>) -> Result<Vec<TimelineEntry>> {
        let scope = Scope::of(ctx);
        scope.loaders.timeline(&self.caller, self.order.id).await.map_err(fault)
    }
}

/// Returns an amount that responses from the previous release lack.
pub fn or_zero(amount: Option<Money>, currency: Currency) -> Money {
    amount.unwrap_or_else(|| Money::zero(currency))
}

/// A line item of an order.
#[derive(SimpleObject)]
#[graphql(complex)]
pub struct OrderItem<'a>(#[graphql(flatten)] pub(crate) &'a orders_client::OrderItem, pub(crate) OrderId);

#[ComplexObject]
impl OrderItem<'_> {
    /// The line item's id.
    fn id(&self) -> ID {
        self.0.id.unwrap_or_else(|| OrderItemId::of(self.1, self.0.product_id)).to_string().into()
    }

    /// The product; null if it is no longer in the catalogue.
    async fn product(&self, ctx: &Context<'_>) -> Result<Option<Product>> {
        let scope = Scope::of(ctx);
        Ok(or_null(ctx, scope.loaders.product(&scope.caller, self.0.product_id).await).flatten())
    }

    /// The contents of one unit of a bundle, as they were sold. Empty for other products, and until stock is reserved.
    async fn components(&self, ctx: &Context<'_>) -> Vec<BundleComponent> {
        let (scope, mut components) = (Scope::of(ctx), self.0.components.clone());
        let is_foreign = || scope.shop().is_ok_and(|shop| shop.foreign_language(scope.caller.language).is_some());
        // While products is down, the original names will do.
        if !components.is_empty()
            && is_foreign()
            && let Ok(Some(Product(bundle))) = scope.loaders.product(&scope.caller, self.0.product_id).await
        {
            bundle.name_components(&mut components);
        }
        components.into_iter().map(Into::into).collect()
    }

    /// The public metadata for display: first the inputs, with the labels that the buyer saw, and then the other entries.
    fn details(&self, ctx: &Context<'_>) -> graphql::Result<Vec<LineDetail>> {
        let scope = Scope::of(ctx);
        Ok(product_inputs::details(
            &self.0.inputs,
            &self.0.metadata,
            scope.shop().map_err(fault)?.language(scope.caller.language),
        ))
    }

    /// Private metadata, sorted by key (ORDERS_READ).
    #[graphql(complexity = "5 + child_complexity")]
    async fn private_metadata(&self, ctx: &Context<'_>) -> Option<Vec<MetadataItem>> {
        let scope = Scope::of(ctx);
        let lists = or_null(ctx, scope.loaders.private_order_metadata(&scope.caller, self.1).await)?;
        Some(lists.line(self.0.line_key()).map(metadata::items).unwrap_or_default())
    }

    /// The number of units in fulfilments that are not cancelled.
    fn shipped_quantity(&self) -> u32 {
        self.0.units.unwrap_or_default().shipped
    }

    /// The number of units that can be shipped now; 0 until the order is confirmed.
    fn unshipped_quantity(&self) -> u32 {
        self.0.units.unwrap_or_default().unshipped
    }

    /// The number of units that were cancelled by line before they shipped.
    fn cancelled_quantity(&self) -> u32 {
        self.0.units.unwrap_or_default().cancelled
    }

    /// The number of units that were received back.
    fn returned_quantity(&self) -> u32 {
        self.0.units.unwrap_or_default().returned
    }

    /// The number of units that were refunded by line or exchanged, including pending refunds.
    fn refunded_quantity(&self) -> u32 {
        self.0.units.unwrap_or_default().refunded
    }

    /// The number of units that `refundOrderItems` can refund now.
    fn refundable_quantity(&self) -> u32 {
        self.0.units.unwrap_or_default().refundable
    }

    /// The number of units that a new return can include.
    fn returnable_quantity(&self) -> u32 {
        self.0.units.unwrap_or_default().returnable
    }

    /// The number of units whose refund failed and has not been repeated.
    fn refund_failed_quantity(&self) -> u32 {
        self.0.units.unwrap_or_default().refund_failed
    }

    /// The line's share of the product and order discounts.
    fn discount(&self) -> Money {
        or_zero(self.0.discount, self.0.line_total.currency())
    }

    /// The tax in `total`.
    fn tax(&self) -> Money {
        or_zero(self.0.tax, self.0.line_total.currency())
    }

    /// The amount paid for the line: after discounts, including tax.
    fn total(&self) -> Money {
        self.0.total.unwrap_or(self.0.line_total)
    }

    /// The line's tax rate in percent, e.g. "19"; null if no rate was recorded.
    fn tax_percent(&self) -> Option<Decimal> {
        self.0.tax_rate.as_ref().map(|rate| Decimal(rate.percent.to_string()))
    }
}

/// Order queries.
#[derive(Default)]
pub struct OrderQueries;

#[Object]
impl OrderQueries {
    /// The caller's orders, newest first. With ORDERS_READ, the orders of all customers.
    #[graphql(complexity = "cost(first, child_complexity)")]
    #[expect(clippy::too_many_arguments, reason = "they are the GraphQL field's arguments")]
    async fn orders(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 20, desc = "Page size, 0 to 100.")] first: Option<i32>,
        #[graphql(desc = "Returns the items after this cursor.")] after: Option<String>,
        #[graphql(desc = "Only orders with this status.")] status: Option<OrderStatus>,
        #[graphql(
            desc = "Finds an order by its number, its id, its correlation id, or the id of an event that changed it. \
                    Eight hexadecimal digits find every order whose id ends in them. With ORDERS_READ, it can be an \
                    invoice, phone or tracking number, a SKU, or the starts of words in the order's addresses and \
                    product names, ignoring case and accents. With \
                    CUSTOMERS_READ too, it can be an exact email address."
        )]
        q: Option<String>,
        #[graphql(desc = "Only orders placed at or after this time.")] from: Option<DateTime>,
        #[graphql(desc = "Only orders placed before this time.")] to: Option<DateTime>,
        #[graphql(desc = "Only orders that wait for a hosted payment or a bank transfer; if false, only the others.")]
        awaiting_payment: Option<bool>,
        #[graphql(
            desc = "Only confirmed orders with a balance due, shipped or not; if false, the others (ORDERS_READ)."
        )]
        balance_due: Option<bool>,
        #[graphql(desc = "Only test orders; if false, only the others.")] test: Option<bool>,
        #[graphql(desc = "If true, only the caller's own orders, even with ORDERS_READ.")] own: Option<bool>,
        #[graphql(desc = "Only the orders of this list (ORDERS_READ).")] view: Option<OrderView>,
        #[graphql(desc = "Only orders with this payment status (ORDERS_READ).")] payment_status: Option<
            OrderPaymentStatus,
        >,
        #[graphql(desc = "Only orders with this fulfilment status (ORDERS_READ).")] fulfillment_status: Option<
            FulfillmentStatus,
        >,
        #[graphql(desc = "Only orders with this tag, ignoring case and accents (ORDERS_READ).")] tag: Option<String>,
        #[graphql(desc = "Only the orders of this customer record (ORDERS_READ).")] customer_id: Option<ID>,
    ) -> Result<Connection<Order>> {
        let scope = Scope::of(ctx);
        scope.caller.authenticated().map_err(fault)?;
        let user_id = if own == Some(true) { Some(scope.caller.user().map_err(fault)?.user_id) } else { None };
        let page = PageArguments::new(ctx, first, after).map_err(fault)?;
        let filter = OrderFilter {
            status,
            awaiting_payment,
            test,
            balance_due,
            user_id,
            tag,
            view,
            payment_status,
            fulfillment_status,
            customer_id: customer_id.map(|id| id_of(&id, "customer_id")).transpose().map_err(fault)?,
            from,
            to,
            ..OrderFilter::default()
        };
        let orders = match q.as_deref().map(str::trim).filter(|text| !text.is_empty()) {
            None => scope.clients.orders.orders(&scope.caller, filter, page.query()).await,
            Some(text) => searched(scope, filter, text, page.query()).await,
        };
        let orders = orders.map_err(fault)?;
        Ok(page.connection(orders, |order| Order::new(order, scope.caller.clone())))
    }

    /// The number of orders that wait for a hosted payment or a bank transfer (ORDERS_READ).
    #[graphql(complexity = 10)]
    async fn awaiting_payment_count(&self, ctx: &Context<'_>) -> Result<i64> {
        let scope = Scope::of(ctx);
        Ok(scope.clients.orders.count_awaiting_payment(&scope.caller).await.map_err(fault)?.count)
    }

    /// An order by id; null unless it belongs to the caller or the caller has ORDERS_READ.
    async fn order(&self, ctx: &Context<'_>, #[graphql(desc = "The order's id.")] id: ID) -> Option<Order> {
        let Ok(id) = id.parse::<OrderId>() else { return None };
        let scope = Scope::of(ctx);
        let order = found(ctx, scope.clients.orders.order(&scope.caller, id).await);
        order.map(|order| Order::new(order, scope.caller.clone()))
    }
}

/// Finds orders by an id, an order number, a customer's email address or their words.
async fn searched(
    scope: &Scope,
    filter: OrderFilter,
    text: &str,
    page: PageQuery,
) -> Result<Page<orders_client::Order>, Error> {
    let filter = match (text.parse(), text.parse()) {
        (Ok(about), _) => OrderFilter { about: Some(about), ..filter },
        (_, Ok(number)) => {
            let numbered = OrderFilter { number: Some(number), ..filter.clone() };
            let found = scope.clients.orders.orders(&scope.caller, numbered, page.clone()).await?;
            if !found.items.is_empty() || !scope.caller.can(Permission::OrdersRead) {
                return Ok(found);
            }
            // A phone number or a SKU can look like an order number.
            OrderFilter { q: Some(text.to_owned()), ..filter }
        }
        _ if text.contains('@') => return by_address::orders(scope, &filter, text, page).await,
        _ => OrderFilter { q: Some(text.to_owned()), ..filter },
    };
    scope.clients.orders.orders(&scope.caller, filter, page).await
}
