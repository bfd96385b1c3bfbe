//! Order links: the signed links in order emails, which show one order without a login.

use std::fmt;

use chrono::{DateTime, Utc};
use domain::{Address, AppliedDiscount, ChosenShipping, Metadata, Money, OrderId, OrderStatus, TaxLine, Tracking};
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::current::CurrentOrder;
use crate::fulfillments::{Fulfillment, FulfillmentStatus};
use crate::refunds::OrderRefund;
use crate::{BankTransferInstructions, OrderItem, OrdersClient};

/// Request to read the order of a link. `Debug` does not print the token.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct OpenLink {
    /// The `token` in the fragment of the link.
    pub token: String,
}

impl fmt::Debug for OpenLink {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("OpenLink(…)")
    }
}

/// The part of an order that its link shows. It does not identify the account, cart or payment.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct LinkedOrder {
    /// The order's id.
    pub id: OrderId,
    /// The order's unique number, e.g. P-100001.
    #[schema(example = "P-100001")]
    pub number: String,
    /// The order's status.
    pub status: OrderStatus,
    /// How much of the order has been shipped. Absent only in responses from the previous release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub fulfillment_status: Option<FulfillmentStatus>,
    /// The order's parcels, oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[graphql(skip)]
    pub fulfillments: Vec<Fulfillment>,
    /// Machine-readable reason why the order failed, e.g. PAYMENT_DECLINED.
    pub failure_code: Option<String>,
    /// When the order expires unless it is paid; null unless it awaits payment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub payment_due_at: Option<DateTime<Utc>>,
    /// How to pay; null unless a bank transfer is awaited.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bank_transfer: Option<BankTransferInstructions>,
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
    #[serde(default = "crate::types::is_shipped_by_default")]
    pub requires_shipping: bool,
    /// The sum of the line totals, after product and order discounts.
    pub subtotal: Money,
    /// The shipping cost after discounts; zero if shipping was free.
    pub shipping_total: Money,
    /// Tax added on top of the prices; zero if prices include tax.
    pub tax_total: Money,
    /// Tax included in the prices; zero if tax was added on top.
    pub included_tax: Money,
    /// The subtotal, shipping and added tax. It includes cancelled and removed units; see `current`.
    pub total: Money,
    /// Amount that the customer has yet to pay; absent if nothing is due.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub balance_due: Option<Money>,
    /// The amount that is reserved on the customer's card, to be charged when the order ships; null if there is none.
    /// It is not part of the balance due.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub amount_held: Option<Money>,
    /// Amount that gift cards pay; absent if there are none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub gift_card_total: Option<Money>,
    /// The payment method chosen at checkout: card, hosted, paypal, bank_transfer, cash_on_delivery, pay_at_pickup,
    /// gift_card (if gift cards cover the total), paid (as entered by staff), none, or a payment app's app_….
    /// Later releases may add methods.
    #[serde(default)]
    pub payment_method: String,
    /// True while the result of a delayed checkout payment is awaited; otherwise absent.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[graphql(skip)]
    pub payment_processing: bool,
    /// True if the order bought gift cards or got store credit; otherwise absent.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[graphql(skip)]
    pub has_gift_cards: bool,
    /// The order's edits and exchanges, oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub edits: Vec<crate::edits::OrderEdit>,
    /// The order's refunds, oldest first. One of a plain amount may be missing while it is pending.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub refunds: Vec<OrderRefund>,
    /// The order's returns, oldest first.
    #[serde(default)]
    pub returns: Vec<crate::returns::Return>,
    /// The end of the return period; null unless the shopper can request a return now.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub returnable_until: Option<DateTime<Utc>>,
    /// The shipping address; null once it is erased.
    pub shipping_address: Option<Address>,
    /// The billing address; null if the shopper gave none, or once it is erased.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub billing_address: Option<Address>,
    /// Tracking information, if provided and not erased.
    #[graphql(skip)]
    pub tracking: Option<Tracking>,
    /// Invoices and credit notes, oldest first.
    #[serde(default)]
    #[graphql(skip)]
    pub invoices: Vec<crate::invoices::Invoice>,
    /// The version of the terms that the shopper accepted; null if the checkout named none. Read it with the query
    /// `terms`, or at `/terms/{version}` of the cart service.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub terms_version: Option<uuid::Uuid>,
    /// When the shopper gave up the right of withdrawal for the checkout's downloads; null without that consent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub download_consent_at: Option<DateTime<Utc>>,
    /// When the order was placed.
    pub created_at: DateTime<Utc>,
    /// Public metadata, sorted by key; at first that of the cart. Erased with the address.
    #[serde(default, skip_serializing_if = "Metadata::is_empty")]
    pub metadata: Metadata,
}

/// Reads orders through their links. The token is the only credential.
#[service::api(client = OrdersClient)]
pub trait OrderLinksApi: Send + Sync {
    /// Read an order with the token of the link in its emails. Changes nothing; POST keeps the token out of access logs.
    #[post("/orders/{id}/view", public, id = "view_order", ignores_key, idempotent)]
    async fn open(&self, caller: &Caller, id: OrderId, link: OpenLink) -> Result<LinkedOrder, Error>;
}
