//! Request and response types of the cart REST API.

use std::fmt;
use std::str::FromStr;

use chrono::{DateTime, Utc};
use domain::{
    Address, CartId, CartItemId, GiftCardUse, Language, LineInput, Market, Metadata, MetadataChange, Money, ProductId,
    ShippingMethodId, UserId, VatIdCheck,
};
use garde::Validate;
use graphql::InputObject;
use openapi::{Bounds, IntoParams, ToSchema};
use serde::{Deserialize, Serialize};

/// Maximum quantity of one product in a cart.
pub const MAX_QUANTITY: i32 = 999;

/// The status of a cart.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema, graphql::Enum, domain::Named)]
#[serde(rename_all = "snake_case")]
pub enum CartStatus {
    /// Open for changes and checkout.
    Active,
    /// Its order is being processed. The cart cannot be changed meanwhile.
    CheckingOut,
    /// Its order was confirmed. This status is final.
    Ordered,
    /// Unchanged for a long time. Any change makes it active again.
    Abandoned,
}

impl fmt::Display for CartStatus {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl FromStr for CartStatus {
    type Err = String;
    fn from_str(text: &str) -> Result<Self, String> {
        Self::from_name(text).ok_or_else(|| format!("`{text}` is not a valid cart status"))
    }
}

/// A cart with its lines.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Cart {
    /// The cart's id. Anyone who knows the id of an anonymous cart can use that cart.
    pub id: CartId,
    /// Id of the owner. Null for an anonymous cart.
    #[graphql(skip)]
    pub user_id: Option<UserId>,
    /// The cart's status.
    pub status: CartStatus,
    /// The cart's lines, in the order in which they were first added.
    #[graphql(skip)]
    pub items: Vec<CartItem>,
    /// The sum of the line totals before discounts, without shipping or added tax.
    pub total: Money,
    /// The total quantity of all line items.
    pub item_count: i64,
    /// When the cart was created.
    #[graphql(skip)]
    pub created_at: DateTime<Utc>,
    /// When the cart last changed.
    #[graphql(skip)]
    pub updated_at: DateTime<Utc>,
    /// Public metadata, sorted by key. Checkout copies it to the order.
    #[serde(default, skip_serializing_if = "Metadata::is_empty")]
    pub metadata: Metadata,
    /// The shopper's country, and the currency if it is not the shop's; absent for the base market.
    #[serde(default, skip_serializing_if = "Market::is_default")]
    #[graphql(skip)]
    pub market: Market,
    /// Whether a price list has priced the cart. Its items then take the current prices whenever its shopper reads it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_list_prices: bool,
    /// The buyer's VAT ID and the result of its check; null without a VAT ID.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub vat_id_check: Option<VatIdCheck>,
}

impl Cart {
    /// Returns a product's units on all lines.
    pub fn units_of(&self, product_id: ProductId) -> u32 {
        self.items.iter().filter(|item| item.product_id == product_id).map(|item| item.quantity.unsigned_abs()).sum()
    }
}

/// One line of a cart.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct CartItem {
    /// The line item's id.
    pub id: CartItemId,
    /// Product id.
    #[graphql(skip)]
    pub product_id: ProductId,
    /// The line's key, if an earlier line has the same product; otherwise absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub line_key: Option<ProductId>,
    /// Product name, as last seen by the cart service.
    #[graphql(skip)]
    pub name: String,
    /// Product SKU, as last seen by the cart service.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub sku: Option<String>,
    /// The number of units.
    pub quantity: i32,
    /// The price per unit that the shopper sees, including the surcharges of inputs. The order is charged this price,
    /// or the current one if that is lower.
    pub unit_price: Money,
    /// The unit price multiplied by the quantity.
    pub line_total: Money,
    /// Public metadata, sorted by key. Checkout copies it to the order item.
    #[serde(default, skip_serializing_if = "Metadata::is_empty")]
    pub metadata: Metadata,
    /// The inputs that the metadata fills in. `unit_price` includes their surcharges. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[graphql(skip)]
    pub inputs: Vec<LineInput>,
}

impl CartItem {
    /// Returns the unit price without surcharges, which all lines of a product share.
    pub fn product_price(&self) -> Money {
        LineInput::taken_from(&self.inputs, self.unit_price)
    }

    /// Returns the key that identifies the line in its cart.
    pub fn line_key(&self) -> ProductId {
        self.line_key.unwrap_or(self.product_id)
    }
}

/// Request to add a product to a cart.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct AddItem {
    /// The cart to add to. If omitted, a new cart is always created.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cart_id: Option<CartId>,
    /// Product to add.
    pub product_id: ProductId,
    /// Number of units, 1 to 999. Defaults to 1.
    #[serde(default = "one")]
    #[schema(default = 1)]
    #[garde(range(min = 1, max = MAX_QUANTITY))]
    #[graphql(default = 1)]
    pub quantity: i32,
    /// Public metadata of the line, such as an engraving. If the cart already has the product with other metadata, the
    /// units get a line of their own. The order of the entries and empty values make no difference. It must satisfy
    /// `ProductGroup.inputs`, whose surcharges are added to the unit price. At most 2,048 characters, plus 2,100 for
    /// each of the product's inputs.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schema(max_items = 100)]
    pub metadata: Vec<MetadataChange>,
}

fn one() -> i32 {
    1
}

/// Request to update a cart line.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds, InputObject)]
#[serde(deny_unknown_fields)]
pub struct UpdateItem {
    /// New quantity, 1 to 999.
    #[garde(range(min = 1, max = MAX_QUANTITY))]
    pub quantity: i32,
    /// true updates the line item to the product's current price. By default it keeps the price that the shopper was
    /// shown.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[garde(skip)]
    pub take_present_price: bool,
}

/// Request to check out a cart.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
pub struct CheckoutCart {
    /// Payment method: `hosted`, `paypal`, `bank_transfer`, `cash_on_delivery`, `pay_at_pickup`, `none` (if nothing is
    /// left to pay), a payment app's `app_…`, or a card token such as `pm_card_visa`.
    #[schema(min_length = 1)]
    #[garde(custom(names_a_method), length(chars, max = 100))]
    pub payment_method: String,
    /// Shipping address. If nothing is shipped, give the billing address here.
    #[garde(dive)]
    pub shipping_address: Address,
    /// Billing address, if it differs from the shipping address. It decides the tax on products that are not shipped.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(dive)]
    pub billing_address: Option<Address>,
    /// Total shown to the shopper, including shipping and tax. The checkout fails with 409 `cart_changed` unless it is
    /// the cart's total, or its total at prices that have since fallen. The shopper never pays more.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub expected_total: Option<Money>,
    /// Language of the order's emails. Defaults to English.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub language: Option<Language>,
    /// Version of the terms that the shopper accepted. The request fails with 409 `terms_changed` unless it is the
    /// current version of the published terms.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub terms_version: Option<uuid::Uuid>,
    /// The shopper's note on the order, at most 1,000 characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 1000)]
    #[garde(inner(custom(fits_a_note)))]
    pub note: Option<String>,
    /// Whether the shopper agrees to receive the newsletter. The order stores the time of the consent.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[garde(skip)]
    pub newsletter_consent: bool,
    /// Whether the shopper asks for the downloads at once, and accepts that this ends the right of withdrawal for them.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[garde(skip)]
    pub download_consent: bool,
    /// The shipping method; by default the zone's default method. The request fails with 409
    /// `shipping_method_unavailable` if the method does not apply to this cart and address. Ignored if nothing is shipped.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[garde(skip)]
    pub shipping_method_id: Option<ShippingMethodId>,
    /// The gift cards that pay first, as `POST /gift-cards/resolve` returns them. Cards that the total does not need
    /// stay untouched.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[garde(length(max = 5))]
    pub gift_cards: Vec<GiftCardUse>,
    /// The payment method's minimum in each currency, from `GET /payment-provider/minimum-charges`. Gift cards leave at
    /// least that much to pay, unless they cover the total.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[garde(length(max = 200))]
    pub minimum_charges: Vec<Money>,
    /// The buyer's VAT ID; by default the cart's.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 30)]
    #[garde(skip)]
    pub vat_id: Option<String>,
}

impl CheckoutCart {
    /// Returns a request that has only a shipping address.
    pub fn to(shipping_address: Address) -> CheckoutCart {
        CheckoutCart {
            payment_method: String::new(),
            shipping_address,
            billing_address: None,
            expected_total: None,
            language: None,
            terms_version: None,
            note: None,
            newsletter_consent: false,
            download_consent: false,
            shipping_method_id: None,
            gift_cards: Vec::new(),
            minimum_charges: Vec::new(),
            vat_id: None,
        }
    }

    /// Returns the note without surrounding whitespace; `None` if it is blank.
    pub fn trimmed_note(&self) -> Option<&str> {
        self.note.as_deref().map(str::trim).filter(|note| !note.is_empty())
    }
}

pub(crate) fn fits_a_note(text: &str, (): &()) -> garde::Result {
    if domain::rules::length(text) > 1000 {
        return Err(garde::Error::new("must be at most 1,000 characters"));
    }
    if text.contains(|c: char| c.is_control() && !c.is_whitespace()) {
        return Err(garde::Error::new("must not contain control characters"));
    }
    Ok(())
}

/// Minimum number of digits in a card number.
const CARD_DIGITS: usize = 13;

/// Rejects card numbers, which would otherwise be stored with the order and its events for years.
fn names_a_method(text: &str, (): &()) -> garde::Result {
    let text = text.trim();
    let is_name = text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-".contains(&byte));
    let is_card = text.replace('-', "").split(|c: char| !c.is_ascii_digit()).any(|run| run.len() >= CARD_DIGITS);
    if !text.is_empty() && is_name && (!is_card || domain::payment_method::app_of(text).is_some()) {
        return Ok(());
    }
    Err(garde::Error::new("must be a payment method id such as pm_card_visa, never a card number"))
}

/// Query for a user's active cart.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct WhoseCart {
    /// User id. Defaults to the caller.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub user_id: Option<UserId>,
}

/// Query for several carts by id.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct ListCarts {
    /// Comma-separated cart ids, at most 100.
    #[serde(with = "service::ids")]
    #[param(value_type = service::ids::UpTo100, inline)]
    pub ids: Vec<CartId>,
}

/// Query that says whether a cart's shopper gets to see its price.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct Visibility {
    /// True if the shopper will not see this price. Checkout then still requires the apps' discounts of the last quote.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub unseen: bool,
}

/// Query for the active carts of several users.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct ListActiveCarts {
    /// Comma-separated user ids, at most 100.
    #[serde(with = "service::ids")]
    #[param(value_type = service::ids::UpTo100, inline)]
    pub user_ids: Vec<UserId>,
}

/// Several carts.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct CartList {
    /// The carts, in no particular order.
    pub items: Vec<Cart>,
}
