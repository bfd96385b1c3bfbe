//! Request and response types of the orders service.

use chrono::{DateTime, Utc};
use events::{
    Address, AppliedDiscount, AppliedRate, CartId, ChosenShipping, CorrelationId, CustomerId, Language, LineInput,
    Metadata, Money, OrderEditId, OrderId, OrderItemId, OrderStatus, ProductId, TaxLine, Tracking, UserId,
    payment_method,
};
use garde::Validate;
use openapi::{IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::Page;
use uuid::Uuid;

use crate::current::CurrentOrder;
use crate::fulfillments::{FulfillmentStatus, ItemUnits};
use crate::summaries::{OrderPaymentStatus, OrderView};
use crate::{BankTransferInstructions, OrderNumber, PaymentMethodKind};

/// Request to place an order from a cart.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PlaceOrder {
    /// The cart to check out.
    pub cart_id: CartId,
    /// Payment method: `hosted`, `paypal`, `bank_transfer`, `cash_on_delivery`, `pay_at_pickup`, `none` (if nothing is
    /// left to pay), a payment app's `app_…`, or a card token such as `pm_card_visa`.
    #[schema(example = "pm_card_visa", min_length = 1, max_length = 100)]
    pub payment_method: String,
    /// Shipping address. If nothing is shipped, give the billing address here.
    pub shipping_address: Address,
    /// Billing address, if it differs from the shipping address. It decides the tax on products that are not shipped.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub billing_address: Option<Address>,
    /// Total shown to the shopper, including shipping and tax. If the actual total differs, the request fails with 409
    /// `cart_changed`, so that the shopper never pays a price that was not shown.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_total: Option<Money>,
    /// Language of the order's emails: `en`, `de` or a tag such as `de-AT`. English if absent or unsupported.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub language: Option<Language>,
    /// Version of the terms that the shopper accepted. The request fails with 409 `terms_changed` unless it is the
    /// current version of the published terms.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub terms_version: Option<Uuid>,
    /// The shopper's note on the order, at most 1,000 characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 1000)]
    pub note: Option<String>,
    /// Whether the shopper agrees to receive the newsletter. The order stores the time of the consent.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub newsletter_consent: bool,
    /// Whether the shopper asks for the downloads at once, and accepts that this ends the right of withdrawal for them.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub download_consent: bool,
    /// The buyer's EU VAT ID; by default the cart's. A blank removes it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 30)]
    pub vat_id: Option<String>,
    /// The shipping method; by default the zone's default method. The request fails with 409
    /// `shipping_method_unavailable` if the method does not apply to this cart and address. Ignored if nothing is shipped.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shipping_method_id: Option<events::ShippingMethodId>,
    /// Codes of up to 5 gift cards, which pay first and in this order.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 5, max_length = 100)]
    pub gift_card_codes: Vec<String>,
}

/// Request to cancel an order.
#[derive(Debug, Clone, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CancelOrder {
    /// Reason for the cancellation, at most 500 characters.
    #[serde(default)]
    #[schema(max_length = 500)]
    pub reason: Option<String>,
}

/// Request to change an order's addresses.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, Validate)]
#[serde(deny_unknown_fields)]
pub struct CorrectAddress {
    /// New shipping address.
    #[garde(dive)]
    pub shipping_address: Address,
    /// New billing address. If absent, the billing address is unchanged.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(dive)]
    pub billing_address: Option<Address>,
}

/// Request to mark an order as shipped.
#[derive(Debug, Clone, Default, Serialize, Deserialize, ToSchema, Validate)]
#[serde(deny_unknown_fields)]
pub struct ShipOrder {
    /// Tracking information for the shipment.
    #[serde(default)]
    #[garde(dive)]
    pub tracking: Option<Tracking>,
    /// Fingerprint (`address_stamp`) of the address printed on the shipping label. If the address has changed since,
    /// the request fails with 409 `address_changed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    #[schema(example = "5D41402A")]
    pub expected_address_stamp: Option<String>,
}

/// Filter for listing orders.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams, ToSchema)]
#[into_params(parameter_in = Query)]
pub struct OrderFilter {
    /// Only orders with this status.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub status: Option<OrderStatus>,
    /// Only orders that wait for a hosted payment or a bank transfer; if false, only the others.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub awaiting_payment: Option<bool>,
    /// Only confirmed, shipped or delivered orders with a balance due; if false, only the others.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub balance_due: Option<bool>,
    /// Only test orders; if false, only the others.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub test: Option<bool>,
    /// Only this user's orders. Another user's orders need ORDERS_READ.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub user_id: Option<UserId>,
    /// Only the order with this order id, saga correlation id or timeline event id.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub about: Option<Uuid>,
    /// Only the order with this number; case and a leading `#` are ignored. Eight hexadecimal digits find every order
    /// whose id ends in them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(value_type = Option<String>, example = "P-100001")]
    #[schema(value_type = Option<String>, example = "P-100001")]
    pub number: Option<OrderNumber>,
    /// Only orders to this recipient (ORDERS_READ). Each word must start a word of the name in the shipping address,
    /// ignoring case and accents. At most 254 bytes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(example = "Ines Probst", max_length = 254)]
    pub recipient: Option<String>,
    /// Only orders that match this text (ORDERS_READ): an invoice, phone or tracking number, a SKU, or the starts of
    /// words in its addresses and product names. At most 254 bytes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(example = "Probst 10115", max_length = 254)]
    pub q: Option<String>,
    /// Only orders placed at or after this time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<DateTime<Utc>>,
    /// Only orders placed before this time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub to: Option<DateTime<Utc>>,
    /// Only the orders of this list (ORDERS_READ).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(inline)]
    pub view: Option<OrderView>,
    /// Only orders with this payment status (ORDERS_READ).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(inline)]
    pub payment_status: Option<OrderPaymentStatus>,
    /// Only orders with this fulfilment status (ORDERS_READ).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fulfillment_status: Option<FulfillmentStatus>,
    /// Only orders with this tag, ignoring case and accents (ORDERS_READ). At most 40 characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[param(max_length = 40)]
    pub tag: Option<String>,
    /// Only this customer's orders (ORDERS_READ).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub customer_id: Option<CustomerId>,
}

impl OrderFilter {
    /// Returns whether any filter is set that needs ORDERS_READ.
    pub fn is_for_staff(&self) -> bool {
        self.recipient.is_some()
            || self.q.is_some()
            || self.view.is_some()
            || self.payment_status.is_some()
            || self.fulfillment_status.is_some()
            || self.tag.is_some()
            || self.balance_due.is_some()
            || self.customer_id.is_some()
    }
}

/// Query for the orders of several users.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct ListOfUsers {
    /// Comma-separated user ids, at most 100.
    #[serde(with = "service::ids")]
    #[param(value_type = service::ids::UpTo100, inline)]
    pub user_ids: Vec<UserId>,
}

/// A page of a user's orders.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OrdersOfUser {
    /// User id.
    pub user_id: UserId,
    /// The user's orders, newest first.
    pub orders: Page<Order>,
}

/// An order.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct Order {
    /// Order id.
    pub id: OrderId,
    /// Unique order number, for people to quote. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "P-100001")]
    pub number: Option<String>,
    /// Id of the customer.
    pub user_id: UserId,
    /// Id of the cart that the order was placed from.
    pub cart_id: CartId,
    /// Current status.
    pub status: OrderStatus,
    /// True if it was paid with test money, or staff marked it as a test; otherwise absent.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub test: bool,
    /// How much of the order has been shipped. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fulfillment_status: Option<FulfillmentStatus>,
    /// Whether the order can still be cancelled; false once a parcel has left. The request can still fail if a parcel
    /// ships at the same time.
    pub cancellable: bool,
    /// The kind of payment method chosen at checkout.
    #[serde(default)]
    pub payment_method_kind: PaymentMethodKind,
    /// True if staff entered the order as already paid; otherwise absent. Its kind of payment is `BANK_TRANSFER`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub paid_to_staff: bool,
    /// `paypal`, a payment app's `app_…`, `cash_on_delivery`, `pay_at_pickup` or `gift_card`; absent if
    /// `payment_method_kind` names the method.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub payment_method: Option<String>,
    /// True while the result of a delayed checkout payment, such as a SEPA debit, is awaited; otherwise absent.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub payment_processing: bool,
    /// Amount that is still due for a confirmed order, or after a short transfer; otherwise absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub balance_due: Option<Money>,
    /// Amount that gift cards pay; absent if there are none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub gift_card_total: Option<Money>,
    /// True if staff have edited the order; otherwise absent.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub edited: bool,
    /// True if staff chose store credit for a refund; otherwise absent.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_store_credit: bool,
    /// The language of the checkout; absent if it named none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub language: Option<Language>,
    /// Whether stock is reserved and the shopper has to pay, on the hosted page or by bank transfer.
    #[serde(default)]
    pub awaiting_payment: bool,
    /// When the order expires unless it is paid. Absent unless `awaiting_payment` is true.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub payment_due_at: Option<DateTime<Utc>>,
    /// How to pay. Absent unless a bank transfer is awaited.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bank_transfer: Option<BankTransferInstructions>,
    /// Version number, incremented on every change.
    pub version: i64,
    /// The order after its edits, cancellations and refunds. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub current: Option<Box<CurrentOrder>>,
    /// Line items, including cancelled and replaced ones.
    pub items: Vec<OrderItem>,
    /// Sum of the line totals, before discounts. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub items_total: Option<Money>,
    /// Sum of the product and order discounts. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub discount_total: Option<Money>,
    /// Sum of the shipping discounts. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shipping_discount: Option<Money>,
    /// The discounts, in the order in which they were applied.
    #[serde(default)]
    pub discounts: Vec<AppliedDiscount>,
    /// One line per tax and rate. Empty if no rate was recorded.
    #[serde(default)]
    pub tax_lines: Vec<TaxLine>,
    /// The shipping method; absent if nothing is shipped, or for a zone's default method without any details.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shipping_method: Option<ChosenShipping>,
    /// Whether any line item is shipped or picked up.
    #[serde(default = "is_shipped_by_default")]
    pub requires_shipping: bool,
    /// Sum of the line totals, after product and order discounts.
    pub subtotal: Money,
    /// Shipping cost after discounts; zero for free shipping.
    pub shipping_total: Money,
    /// Tax added to the prices; zero if prices include tax.
    pub tax_total: Money,
    /// Tax included in the prices; zero if tax is added to them. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub included_tax: Option<Money>,
    /// Amount to pay: subtotal, shipping and added tax.
    pub total: Money,
    /// Shipping address.
    pub shipping_address: Option<Address>,
    /// Billing address; absent if the shopper gave none, or once it is erased.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub billing_address: Option<Address>,
    /// Fingerprint of the shipping address. Pass it as `expected_address_stamp` when shipping to detect an outdated
    /// label.
    #[serde(default)]
    #[schema(example = "5D41402A")]
    pub address_stamp: Option<String>,
    /// Correlation id of the order's saga, included in every log line and event.
    pub correlation_id: CorrelationId,
    /// Machine-readable failure code: `PAYMENT_DECLINED`, `OUT_OF_STOCK`, `PRICE_CHANGED`, `EXPIRED`, …
    pub failure_code: Option<String>,
    /// Failure message for the shopper.
    pub failure_reason: Option<String>,
    /// Version of the terms that the shopper accepted, if any. The cart service returns them at `/terms/{version}`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub terms_version: Option<Uuid>,
    /// The shopper's note from the checkout. Absent if there is none, or once the address is erased.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub customer_note: Option<String>,
    /// When the shopper agreed at checkout to receive the newsletter; absent without consent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub newsletter_consent_at: Option<DateTime<Utc>>,
    /// When the shopper gave up the right of withdrawal for the downloads; absent without that consent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub download_consent_at: Option<DateTime<Utc>>,
    /// The buyer's VAT ID and its check; absent if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub vat_id_check: Option<Box<events::VatIdCheck>>,
    /// When the order was placed.
    pub created_at: DateTime<Utc>,
    /// When the order last changed.
    pub updated_at: DateTime<Utc>,
    /// When the order was shipped.
    pub shipped_at: Option<DateTime<Utc>>,
    /// Tracking information of the newest parcel, if provided.
    pub tracking: Option<Tracking>,
    /// When the order was delivered.
    pub delivered_at: Option<DateTime<Utc>>,
    /// When the order was cancelled.
    pub cancelled_at: Option<DateTime<Utc>>,
    /// Public metadata, copied from the cart at checkout; absent if empty, and once the address is erased.
    #[serde(default, skip_serializing_if = "Metadata::is_empty")]
    pub metadata: Metadata,
}

impl Order {
    /// Returns the address to which parcels go; `None` for a pickup, if nothing is shipped, or once it is erased.
    pub fn delivery_address(&self) -> Option<&Address> {
        let is_pickup = self.shipping_method.as_ref().is_some_and(|method| method.pickup);
        self.shipping_address.as_ref().filter(|_| self.requires_shipping && !is_pickup)
    }

    /// Returns whether the buyer accounts for the VAT.
    pub fn is_reverse_charged(&self) -> bool {
        self.tax_lines.iter().any(|line| line.rate.reverse_charge.is_some())
    }

    /// Returns the order's number, or its short number if the previous release produced this response.
    pub fn number_or_short(&self) -> String {
        self.number.clone().unwrap_or_else(|| OrderNumber::short(self.id).into())
    }

    /// Returns the name of the checkout's payment method, which is `card` for any card token.
    pub fn payment_method_name(&self) -> &str {
        self.payment_method.as_deref().unwrap_or(match self.payment_method_kind {
            PaymentMethodKind::Card => "card",
            PaymentMethodKind::Hosted => payment_method::HOSTED,
            PaymentMethodKind::BankTransfer if self.paid_to_staff => payment_method::PAID,
            PaymentMethodKind::BankTransfer => payment_method::BANK_TRANSFER,
            PaymentMethodKind::None => payment_method::NONE,
        })
    }

    /// Returns the amount that the customer has yet to pay, before or after the confirmation.
    pub fn amount_due(&self) -> Money {
        let zero = Money::zero(self.total.currency());
        let is_open =
            matches!(self.status, OrderStatus::Pending | OrderStatus::CartValidated | OrderStatus::InventoryReserved);
        let rest = self.total.minus(self.gift_card_total.unwrap_or(zero)).ok();
        self.balance_due.or(rest.filter(|rest| is_open && !rest.is_negative())).unwrap_or(zero)
    }

    /// Returns whether staff can add and remove units. An exchange is possible later, too.
    pub fn is_editable(&self) -> bool {
        self.status == OrderStatus::Confirmed && self.shipping_address.is_some()
    }

    /// Returns whether the order bought gift cards, or was refunded with store credit.
    pub fn has_gift_cards(&self) -> bool {
        self.has_store_credit || self.items.iter().any(|item| item.gift_card)
    }
}

/// Returns whether an order with this status can be cancelled, provided that it has no parcel. Matches the saga's
/// decision, unless the status changes in the meantime.
pub fn is_cancellable(status: OrderStatus) -> bool {
    match status {
        OrderStatus::Pending
        | OrderStatus::CartValidated
        | OrderStatus::InventoryReserved
        | OrderStatus::PaymentProcessed
        | OrderStatus::Confirmed => true,
        OrderStatus::Shipped
        | OrderStatus::Delivered
        | OrderStatus::Failed
        | OrderStatus::Compensated
        | OrderStatus::Cancelling
        | OrderStatus::Cancelled => false,
    }
}

/// Line item of an order.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct OrderItem {
    /// Id of the line item. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub id: Option<OrderItemId>,
    /// Product id.
    pub product_id: ProductId,
    /// The line's key, if an earlier line has the same product or an edit added the line; otherwise absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub line_key: Option<ProductId>,
    /// Product name at the time of the order.
    pub name: String,
    /// SKU at the time of the order; absent on older orders.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sku: Option<String>,
    /// Quantity ordered.
    pub quantity: u32,
    /// Price per unit.
    pub unit_price: Money,
    /// The struck-out price of one unit at checkout; absent if there was none, or the shop had no price lists.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub compare_at_price: Option<Money>,
    /// Unit price multiplied by quantity, before discounts.
    pub line_total: Money,
    /// The line's share of the product and order discounts. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub discount: Option<Money>,
    /// The tax in `total`. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tax: Option<Money>,
    /// Amount paid for the line, including tax. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub total: Option<Money>,
    /// The line's tax rate; absent if none was recorded.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tax_rate: Option<AppliedRate>,
    /// True if the line sells gift cards; otherwise absent.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub gift_card: bool,
    /// True if the variant had files when it was ordered; otherwise absent.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub download: bool,
    /// The edit that added the line; absent for a line of the checkout.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub edit_id: Option<OrderEditId>,
    /// Whether the product is shipped or picked up.
    #[serde(default = "is_shipped_by_default")]
    pub requires_shipping: bool,
    /// The numbers of shipped, cancelled, returned and refunded units. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub units: Option<ItemUnits>,
    /// Public metadata, copied from the cart line at checkout; absent if empty, and once the address is erased.
    #[serde(default, skip_serializing_if = "Metadata::is_empty")]
    pub metadata: Metadata,
    /// The inputs that the metadata fills in. `unit_price` includes their surcharges. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub inputs: Vec<LineInput>,
}

impl OrderItem {
    /// Returns the key that identifies the line in its order's parcels, returns and private metadata.
    pub fn line_key(&self) -> ProductId {
        // Release 0.3.0 omits the key of an added line.
        let added = || self.edit_id.map(|edit| ProductId(Uuid::new_v5(&edit.0, self.product_id.0.as_bytes())));
        self.line_key.or_else(added).unwrap_or(self.product_id)
    }
}

/// Some units of one line item.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ItemQuantity {
    /// Id of the line item.
    pub item_id: OrderItemId,
    /// Number of units.
    #[schema(example = 1, minimum = 1, maximum = 2_147_483_647)]
    pub quantity: u32,
}

/// The previous release ships every product.
pub(crate) fn is_shipped_by_default() -> bool {
    true
}

/// Event in an order's timeline.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct TimelineEntry {
    /// Event type, e.g. `StockReserved`.
    pub event: String,
    /// When the event occurred.
    pub at: DateTime<Utc>,
    /// Service that published the event.
    pub service: String,
    /// Additional detail, such as a failure code or cancellation reason. A reason that staff gave needs ORDERS_READ.
    pub detail: Option<String>,
}

/// Query for the timelines of several orders.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct ListTimelines {
    /// Comma-separated order ids, at most 100.
    #[serde(with = "service::ids")]
    #[param(value_type = service::ids::UpTo100, inline)]
    pub ids: Vec<OrderId>,
}

/// Timeline of an order.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct Timeline {
    /// Order id.
    pub order_id: OrderId,
    /// The order's events, oldest first.
    pub entries: Vec<TimelineEntry>,
}

/// Filter for listing sagas.
#[derive(Debug, Clone, Default, Serialize, Deserialize, IntoParams, ToSchema)]
#[into_params(parameter_in = Query)]
pub struct SagaFilter {
    /// Only sagas with this status: an order status or `STUCK`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub status: Option<String>,
    /// Only sagas of this user's orders.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub user_id: Option<UserId>,
}

/// Summary of an order's saga.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct Saga {
    /// Saga id.
    pub id: Uuid,
    /// Order id.
    pub order_id: OrderId,
    /// Order number. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "P-100001")]
    pub order_number: Option<String>,
    /// Id of the customer.
    pub user_id: UserId,
    /// Correlation id used in events and logs.
    pub correlation_id: CorrelationId,
    /// Saga status: an order status or `STUCK`.
    pub status: String,
    /// Pending compensations, in execution order.
    pub owed: Vec<String>,
    /// Number of attempts at the first pending compensation.
    pub asked: i32,
    /// When the saga started.
    pub created_at: DateTime<Utc>,
    /// When the saga last changed.
    pub updated_at: DateTime<Utc>,
    /// Deadline of the current state, after which the watchdog handles the saga.
    pub expires_at: Option<DateTime<Utc>>,
}

impl Saga {
    /// Returns the order's number, or its short number if the previous release produced this response.
    pub fn number_or_short(&self) -> String {
        self.order_number.clone().unwrap_or_else(|| OrderNumber::short(self.order_id).into())
    }
}

/// Saga with its timeline and compensations.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct SagaDetail {
    /// Saga summary.
    pub saga: Saga,
    /// The order's events, oldest first.
    pub timeline: Vec<TimelineEntry>,
    /// Compensations requested so far, oldest first.
    pub compensations: Vec<Compensation>,
}

/// Progress of one compensation.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct Compensation {
    /// Event that requests the compensation, e.g. `RefundRequested`.
    pub event: String,
    /// `requested` or `completed`.
    pub status: String,
    /// When the compensation was first requested.
    pub created_at: DateTime<Utc>,
    /// When the compensation completed.
    pub completed_at: Option<DateTime<Utc>>,
}
