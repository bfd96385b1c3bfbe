//! The data that rules, discounts, shipping rates and tax rates depend on.

use std::collections::BTreeMap;

use domain::{Currency, Language, Money, ProductId, UserId};
use openapi::ToSchema;
use serde::Serialize;
use uuid::Uuid;

use super::amount::Amount;

/// A cart, a draft order or an edited order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct Purchase {
    /// The origin of the purchase.
    pub source: Source,
    /// The currency of all amounts.
    #[schema(value_type = String, example = "EUR")]
    pub currency_code: Currency,
    /// The language for names and messages in the reply.
    pub language: Language,
    /// Whether all prices include tax, also those of the reply.
    pub prices_include_tax: bool,
    /// The lines.
    pub lines: Vec<Line>,
    /// The sum of the lines, after discounts.
    #[serde(serialize_with = "Amount::write")]
    #[schema(value_type = Amount)]
    pub subtotal: Money,
    /// The discount codes that were entered.
    pub discount_codes: Vec<String>,
    /// The shipping address. In `tax.rates` it is the place where the sale is taxed, such as the pickup place.
    pub shipping_address: Address,
    /// The billing address, if one was entered. Only in `checkout.validate`.
    pub billing_address: Option<Address>,
    /// The buyer, if known.
    pub customer: Option<Customer>,
    /// The public metadata, which shoppers can set.
    pub metadata: BTreeMap<String, String>,
}

/// The origin of a purchase.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "lowercase")]
pub enum Source {
    /// A shopper's cart.
    Cart,
    /// An order that staff enter.
    Draft,
    /// An order that staff edit, exchange items of, or give another address.
    Edit,
}

/// A line of a purchase.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct Line {
    /// Identifies the line within this request.
    pub id: String,
    /// The variant; null for a custom line.
    pub product_id: Option<ProductId>,
    /// The variant's SKU.
    pub sku: Option<String>,
    /// The product's name.
    pub name: String,
    /// The number of units.
    pub quantity: u32,
    /// The price of one unit, before discounts.
    #[serde(serialize_with = "Amount::write")]
    #[schema(value_type = Amount)]
    pub unit_price: Money,
    /// The price of all units, after discounts.
    #[serde(serialize_with = "Amount::write")]
    #[schema(value_type = Amount)]
    pub total: Money,
    /// The weight of one unit; 0 if it is unknown.
    pub weight_grams: u32,
    /// Whether the product is shipped.
    pub requires_shipping: bool,
    /// The product's tax class; null for the standard one.
    pub tax_class: Option<String>,
    /// The line's public metadata, which shoppers can set.
    pub metadata: BTreeMap<String, String>,
    /// The categories that list the product, also through a subcategory or a rule. Only in `checkout.validate` and
    /// `discounts.list`.
    pub categories: Option<Vec<Named>>,
}

/// A category or a customer group.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
pub struct Named {
    /// The id.
    pub id: Uuid,
    /// The name, in the shop's first language.
    pub name: String,
}

/// An address. Before checkout, only the country may be known.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct Address {
    /// ISO 3166-1 alpha-2 code.
    pub country_code: String,
    /// The recipient.
    pub full_name: Option<String>,
    /// The company.
    pub company: Option<String>,
    /// Street and number.
    pub line1: Option<String>,
    /// Apartment, floor or similar.
    pub line2: Option<String>,
    /// The city.
    pub city: Option<String>,
    /// The state or province.
    pub region_code: Option<String>,
    /// The postal code.
    pub postal_code: Option<String>,
    /// The phone number.
    pub phone: Option<String>,
}

impl From<&domain::Address> for Address {
    fn from(address: &domain::Address) -> Address {
        let known = |text: &str| (!text.is_empty()).then(|| text.to_owned());
        Address {
            country_code: address.country_code.clone(),
            full_name: known(&address.full_name),
            company: address.company.clone(),
            line1: known(&address.line1),
            line2: address.line2.clone(),
            city: known(&address.city),
            region_code: address.region_code.clone(),
            postal_code: known(&address.postal_code),
            phone: address.phone.clone(),
        }
    }
}

/// A buyer.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct Customer {
    /// The id of the account or guest.
    pub id: Option<UserId>,
    /// The email address, which may be unverified.
    pub email: Option<String>,
    /// The verified VAT ID. Only in `checkout.validate`.
    pub vat_id: Option<String>,
    /// The account's customer group, if it has one. Only in `checkout.validate` and `discounts.list`.
    pub group: Option<Named>,
    /// The tags that staff gave the customer; empty for a guest's cart. Only in `checkout.validate` and `discounts.list`.
    pub tags: Option<Vec<String>>,
}

/// The chosen shipping method.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct Shipping {
    /// The method's name, if it has one.
    pub name: Option<String>,
    /// The option's id, if an app offered it.
    pub option_id: Option<String>,
    /// Whether the buyer collects the order.
    pub pickup: bool,
    /// The price.
    #[serde(serialize_with = "Amount::write")]
    #[schema(value_type = Amount)]
    pub price: Money,
}
