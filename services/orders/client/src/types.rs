//! Request and response types of the orders service.

use chrono::{DateTime, Utc};
use domain::{
    Address, AppliedDiscount, AppliedRate, BundleComponent, CartId, ChosenShipping, CorrelationId, CustomerId,
    Language, LineInput, LocationId, Metadata, Money, OrderEditId, OrderId, OrderItemId, OrderStatus, ProductId,
    TaxLine, Tracking, UserId, payment_method,
};
use garde::Validate;
use graphql::InputObject;
use openapi::{IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::Page;
use uuid::Uuid;

use crate::current::CurrentOrder;
use crate::fulfillments::{FulfillmentStatus, ItemUnits};
use crate::summaries::{OrderPaymentStatus, OrderView};
use crate::{BankTransferInstructions, OrderNumber, PaymentMethodKind};

/// Request to place an order from a cart.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct PlaceOrder {
    /// The cart to check out.
    pub cart_id: CartId,
    /// The payment method: `hosted`, `paypal`, a payment app's `app_…`, `bank_transfer`, `cash_on_delivery`,
    /// `pay_at_pickup`, `none` (if nothing is left to pay), or a card token such as `pm_card_visa`. If the shop does
    /// not accept it, the request fails with `payment_method_unavailable`. If the shopper has the most orders that may
    /// await payment, another fails with `too_many_open_orders`.
    #[schema(example = "pm_card_visa", min_length = 1, max_length = 100)]
    pub payment_method: String,
    /// Shipping address. If nothing is shipped, give the billing address here.
    #[graphql(skip)]
    pub shipping_address: Address,
    /// Billing address, if it differs from the shipping address. It decides the tax on products that are not shipped.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub billing_address: Option<Address>,
    /// The total that the shopper was shown, including shipping and tax. If the total has changed since, no order is
    /// placed and the request fails with `cart_changed`, also if the cart is already being checked out for another
    /// total. The order never costs more; it costs less if a price has fallen.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expected_total: Option<Money>,
    /// Language of the order's emails, e.g. de or de-AT; English if it is unsupported. In GraphQL the default is the
    /// Prost-Language header, or else the best supported match for Accept-Language.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub language: Option<Language>,
    /// The version of the terms that the shopper accepted, which the order stores. If it is not the current version of
    /// the published terms, no order is placed and the request fails with `terms_changed`.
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
    /// Without it, the downloads are delivered all the same, and the right remains.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub download_consent: bool,
    /// The buyer's EU VAT ID, checked as a cart's is; by default the cart's. A blank removes it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 30)]
    pub vat_id: Option<String>,
    /// The id of a `ShippingOption`; by default the zone's default method. If the method does not apply to this cart
    /// and address, no order is placed and the request fails with `shipping_method_unavailable`. Ignored if nothing is
    /// shipped.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shipping_method_id: Option<domain::ShippingMethodId>,
    /// The codes of up to 5 gift cards, which pay first. If they cover the total, `payment_method` is not used.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 5, max_length = 100)]
    #[graphql(secret)]
    pub gift_card_codes: Vec<String>,
}

/// Request to cancel an order.
#[derive(Debug, Clone, Default, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
pub struct CancelOrder {
    /// Reason for the cancellation, at most 500 characters.
    #[serde(default)]
    #[schema(max_length = 500)]
    pub reason: Option<String>,
}

/// Request to change an order's addresses.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema, Validate, InputObject)]
#[serde(deny_unknown_fields)]
pub struct CorrectAddress {
    /// New shipping address.
    #[garde(dive)]
    pub shipping_address: Address,
    /// The new billing address. If omitted, the billing address is unchanged.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(dive)]
    pub billing_address: Option<Address>,
}

/// Request to mark an order as shipped.
#[derive(Debug, Clone, Default, Serialize, Deserialize, ToSchema, Validate, InputObject)]
#[serde(deny_unknown_fields)]
pub struct ShipOrder {
    /// The shipment's tracking details. If the order is already shipped, only these are updated.
    #[serde(default)]
    #[garde(dive)]
    pub tracking: Option<Tracking>,
    /// Fingerprint of the address on the shipping label, as the order states it. If the address has changed since, the
    /// request fails with `address_changed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    #[schema(example = "5D41402A")]
    pub expected_address_stamp: Option<String>,
    /// Confirms the shipment of an order whose payment is disputed or refunded at the provider, or whose card hold is lost
    /// or not captured. Without it, the request fails with `payment_disputed`, `payment_hold_lost` or `unavailable`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[garde(skip)]
    pub ship_anyway: bool,
    /// The location that the goods leave. If it lacks them, the request fails with 409 `insufficient_stock`. Defaults to
    /// the location of the order's pickup method, or else to the default location and then the others that sell online.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub location_id: Option<LocationId>,
}

/// Request to mark an order as delivered or picked up.
#[derive(Debug, Clone, Default, Serialize, Deserialize, ToSchema, InputObject)]
pub struct DeliverOrder {
    /// Confirms the pickup of an order whose payment is disputed or refunded at the provider, or whose card hold is lost
    /// or not captured. Without it, the request fails with `payment_disputed`, `payment_hold_lost` or `unavailable`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub ship_anyway: bool,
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
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Order {
    /// The order's id.
    pub id: OrderId,
    /// Unique order number, for people to quote. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "P-100001")]
    #[graphql(skip)]
    pub number: Option<String>,
    /// Id of the customer.
    #[graphql(skip)]
    pub user_id: UserId,
    /// Id of the cart that the order was placed from.
    #[graphql(skip)]
    pub cart_id: CartId,
    /// The order's status.
    pub status: OrderStatus,
    /// Whether no real money moved: a provider's test mode or a test gift card paid, or staff marked the order as a
    /// test.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub test: bool,
    /// How much of the order has been shipped. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub fulfillment_status: Option<FulfillmentStatus>,
    /// Whether the order can still be cancelled; false once a parcel has left. The request can still fail if a parcel
    /// ships at the same time.
    pub cancellable: bool,
    /// The kind of payment method chosen at checkout.
    #[serde(default)]
    pub payment_method_kind: PaymentMethodKind,
    /// Whether staff entered the order as already paid. Its kind of payment is `BANK_TRANSFER`, because staff also send
    /// its refunds.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub paid_to_staff: bool,
    /// `paypal`, a payment app's `app_…`, `cash_on_delivery`, `pay_at_pickup` or `gift_card`; absent if
    /// `payment_method_kind` names the method.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub payment_method: Option<String>,
    /// True while the result of a delayed checkout payment, such as a SEPA debit, is awaited; otherwise absent.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[graphql(skip)]
    pub payment_processing: bool,
    /// Amount that is still due for a confirmed order, or after a short transfer; otherwise absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub balance_due: Option<Money>,
    /// The amount that is reserved on the customer's card, to be charged when the order ships; null if there is none.
    /// It is not part of the balance due.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub amount_held: Option<Money>,
    /// Whether a card hold has ended without a charge, and its amount is still due.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub hold_lost: bool,
    /// Amount that gift cards pay; absent if there are none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub gift_card_total: Option<Money>,
    /// True if staff have edited the order; otherwise absent.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[graphql(skip)]
    pub edited: bool,
    /// True if staff chose store credit for a refund; otherwise absent.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[graphql(skip)]
    pub has_store_credit: bool,
    /// The language of the checkout; absent if it named none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub language: Option<Language>,
    /// Whether stock is reserved and the shopper has to pay, on the hosted page or by bank transfer.
    #[serde(default)]
    pub awaiting_payment: bool,
    /// When the order expires unless it is paid; null unless it awaits payment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub payment_due_at: Option<DateTime<Utc>>,
    /// How to pay; null unless a bank transfer is awaited.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bank_transfer: Option<BankTransferInstructions>,
    /// Version number, incremented on every change.
    #[graphql(skip)]
    pub version: i64,
    /// The order after its edits, cancellations and refunds. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub current: Option<Box<CurrentOrder>>,
    /// Line items, including cancelled and replaced ones.
    #[graphql(skip)]
    pub items: Vec<OrderItem>,
    /// Sum of the line totals, before discounts. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub items_total: Option<Money>,
    /// Sum of the product and order discounts. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub discount_total: Option<Money>,
    /// Sum of the shipping discounts. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub shipping_discount: Option<Money>,
    /// The discounts, in the order in which they were applied.
    #[serde(default)]
    #[graphql(skip)]
    pub discounts: Vec<AppliedDiscount>,
    /// One line per tax and rate. Empty if no rate was recorded.
    #[serde(default)]
    #[graphql(skip)]
    pub tax_lines: Vec<TaxLine>,
    /// The shipping method; null if nothing is shipped, or for a zone's default method without any details.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shipping_method: Option<ChosenShipping>,
    /// Whether any line item is shipped or picked up.
    #[serde(default = "is_shipped_by_default")]
    pub requires_shipping: bool,
    /// The sum of the line totals, after product and order discounts.
    pub subtotal: Money,
    /// The shipping cost after discounts, with any that edits added; zero if shipping was free.
    pub shipping_total: Money,
    /// Tax added on top of the prices; zero if prices include tax.
    pub tax_total: Money,
    /// Tax included in the prices; zero if tax is added to them. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub included_tax: Option<Money>,
    /// The subtotal, shipping and added tax. It includes cancelled and removed units; see `current`.
    pub total: Money,
    /// The shipping address.
    pub shipping_address: Option<Address>,
    /// The billing address; null if the shopper gave none, or once it is erased.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub billing_address: Option<Address>,
    /// A fingerprint of the shipping address. Pass it as the expected one when shipping, to detect a changed address.
    #[serde(default)]
    #[schema(example = "5D41402A")]
    pub address_stamp: Option<String>,
    /// The correlation id of the order's saga, which appears in every event and log line about the order.
    pub correlation_id: CorrelationId,
    /// Machine-readable reason why the order failed, e.g. PAYMENT_DECLINED, OUT_OF_STOCK, PRICE_CHANGED or EXPIRED.
    pub failure_code: Option<String>,
    /// Why the order failed, in words for the shopper.
    pub failure_reason: Option<String>,
    /// The version of the terms that the shopper accepted; null if the checkout named none. Read it with the query
    /// `terms`, or at `/terms/{version}` of the cart service.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub terms_version: Option<Uuid>,
    /// The shopper's note from the checkout; null if there is none, or once the order's address is erased.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub customer_note: Option<String>,
    /// When the shopper agreed at checkout to receive the newsletter; null without consent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub newsletter_consent_at: Option<DateTime<Utc>>,
    /// When the shopper gave up the right of withdrawal for the checkout's downloads; null without that consent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub download_consent_at: Option<DateTime<Utc>>,
    /// The buyer's VAT ID and its check; null if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub vat_id_check: Option<Box<domain::VatIdCheck>>,
    /// When the order was placed.
    pub created_at: DateTime<Utc>,
    /// When the order last changed.
    pub updated_at: DateTime<Utc>,
    /// When the order became SHIPPED, with no unit left to ship.
    pub shipped_at: Option<DateTime<Utc>>,
    /// Tracking information of the newest parcel, if provided.
    #[graphql(skip)]
    pub tracking: Option<Tracking>,
    /// When the order was delivered.
    pub delivered_at: Option<DateTime<Utc>>,
    /// When the order was cancelled.
    #[graphql(skip)]
    pub cancelled_at: Option<DateTime<Utc>>,
    /// Public metadata, sorted by key; at first that of the cart. Erased with the address.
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

    /// Returns the amount that is not paid yet: that which is due, and that which is held on a card.
    pub fn unpaid(&self) -> Money {
        let due = self.amount_due();
        self.amount_held.map_or(due, |held| due.plus(held).expect("at most the order's total"))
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
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct OrderItem {
    /// Id of the line item. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub id: Option<OrderItemId>,
    /// The product's id, even if the product is no longer in the catalogue.
    pub product_id: ProductId,
    /// The line's key, if an earlier line has the same product or an edit added the line; otherwise absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub line_key: Option<ProductId>,
    /// The product's name when it was ordered.
    pub name: String,
    /// The product's SKU when it was ordered; null in older orders.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sku: Option<String>,
    /// The number of units.
    pub quantity: u32,
    /// The price per unit when the order was placed.
    pub unit_price: Money,
    /// The struck-out price per unit at checkout, such as the regular price during a sale. Null if there was none, if
    /// the shop had no price lists, or if staff added the line.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub compare_at_price: Option<Money>,
    /// The unit price multiplied by the quantity, before discounts.
    pub line_total: Money,
    /// The line's share of the product and order discounts. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub discount: Option<Money>,
    /// The tax in `total`. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub tax: Option<Money>,
    /// Amount paid for the line, including tax. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub total: Option<Money>,
    /// The line's tax rate; absent if none was recorded.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub tax_rate: Option<AppliedRate>,
    /// Whether each unit is a gift card.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub gift_card: bool,
    /// Whether the variant had files when it was ordered.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub download: bool,
    /// Whether the variant was excluded from returns when it was ordered. A shopper can then return it only as damaged,
    /// wrong or not as described.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub final_sale: bool,
    /// The id of the edit that added the line; null for a line of the checkout.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub edit_id: Option<OrderEditId>,
    /// Whether the product is shipped or picked up.
    #[serde(default = "is_shipped_by_default")]
    pub requires_shipping: bool,
    /// The numbers of shipped, cancelled, returned and refunded units. Absent only in responses from the previous
    /// release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub units: Option<ItemUnits>,
    /// Public metadata, sorted by key; at first that of the cart line. Erased with the address.
    #[serde(default, skip_serializing_if = "Metadata::is_empty")]
    pub metadata: Metadata,
    /// The inputs that the metadata fills in. `unit_price` includes their surcharges. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[graphql(skip)]
    pub inputs: Vec<LineInput>,
    /// The contents of one unit of a bundle, as they were sold. Absent for other products, and until stock is reserved.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[graphql(skip)]
    pub components: Vec<BundleComponent>,
}

impl OrderItem {
    /// Returns the quantity that a list names for this line, or 0.
    pub fn quantity_in(&self, items: &[ItemQuantity]) -> u32 {
        items.iter().find(|it| self.id == Some(it.item_id)).map_or(0, |it| it.quantity)
    }

    /// Returns the key that identifies the line in its order's parcels, returns and private metadata.
    pub fn line_key(&self) -> ProductId {
        // Release 0.3.0 omits the key of an added line.
        let added = || self.edit_id.map(|edit| ProductId(Uuid::new_v5(&edit.0, self.product_id.0.as_bytes())));
        self.line_key.or_else(added).unwrap_or(self.product_id)
    }
}

/// Some units of an order's line item. A list may name each line item once.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema, InputObject)]
#[serde(deny_unknown_fields)]
#[graphql(input_name = "OrderItemQuantityInput")]
pub struct ItemQuantity {
    /// The id of the `OrderItem`.
    pub item_id: OrderItemId,
    /// Number of units.
    #[schema(example = 1, minimum = 1, maximum = 2_147_483_647)]
    pub quantity: u32,
}

/// The previous release ships every product.
pub(crate) fn is_shipped_by_default() -> bool {
    true
}

/// An entry in an order's history.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct TimelineEntry {
    /// The event's type, e.g. StockReserved.
    pub event: String,
    /// When the event happened.
    pub at: DateTime<Utc>,
    /// The service that reported the event.
    pub service: String,
    /// Further details, if any. The reason that staff gave for a cancellation is null without ORDERS_READ.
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
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Saga {
    /// The saga's id.
    pub id: Uuid,
    /// The id of the saga's order.
    pub order_id: OrderId,
    /// Order number. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(example = "P-100001")]
    #[graphql(skip)]
    pub order_number: Option<String>,
    /// Id of the customer.
    #[graphql(skip)]
    pub user_id: UserId,
    /// The id that the saga's events and log lines share.
    pub correlation_id: CorrelationId,
    /// The saga's status: an OrderStatus value, or STUCK.
    pub status: String,
    /// Pending compensations, in the order in which they will run.
    pub owed: Vec<String>,
    /// The number of times the next compensation has been requested.
    pub asked: i32,
    /// When the saga started.
    pub created_at: DateTime<Utc>,
    /// When the saga last changed.
    pub updated_at: DateTime<Utc>,
    /// When the current step times out and the watchdog checks the saga; null if the saga is not waiting.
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

/// A compensation: a step that reverses part of a failed or cancelled order.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Compensation {
    /// The event that requests the compensation, e.g. RefundRequested.
    pub event: String,
    /// The compensation's status: `requested` or `completed`.
    pub status: String,
    /// When the compensation was first requested.
    pub created_at: DateTime<Utc>,
    /// When the compensation completed; null until then.
    pub completed_at: Option<DateTime<Utc>>,
}
