//! The apps' checks of an order that is not a cart: a draft, an edit or an address correction.

use domain::{
    ChosenShipping, Language, MetadataItem, Money, MoneyError, OrderLine, PriceBreakdown, PricedLine, ProductId,
    StaffLine, UserId,
};
use events::CartCheckoutInitiated;
use garde::Validate;
use openapi::{Bounds, ToSchema};
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::{CartClient, SendTo};

/// The capabilities of the enabled apps.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ActiveApps {
    /// Whether an app has checkout rules.
    pub checkout_rules: bool,
    /// Whether an app has shipping rates.
    pub shipping_rates: bool,
    /// Whether an app has the tax rates.
    pub tax: bool,
    /// Whether the shop's own shipping methods depend on the address, by their places or because an app hides them.
    #[serde(default)]
    pub methods_by_address: bool,
    /// Whether an app has discounts.
    #[serde(default)]
    pub discounts: bool,
}

/// An order, as apps see it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct OrderSummary {
    /// The customer.
    pub user_id: UserId,
    /// The customer's email address.
    #[garde(length(chars, max = 254))]
    pub email: Option<String>,
    /// The customer's verified VAT ID.
    #[garde(length(chars, max = 50))]
    pub vat_id: Option<String>,
    /// The customer's language.
    pub language: Option<Language>,
    /// The lines that the customer gets.
    #[garde(length(max = 100), dive)]
    pub lines: Vec<LineSummary>,
    /// The codes of the discounts.
    #[serde(default)]
    #[garde(length(max = 5), inner(length(chars, max = 500)))]
    #[schema(max_length = 500)]
    pub discount_codes: Vec<String>,
    /// Shipping address.
    #[garde(dive)]
    pub shipping_address: SendTo,
    /// Billing address, if it differs.
    #[garde(dive)]
    pub billing_address: Option<SendTo>,
    /// Method and price of shipping.
    #[garde(dive)]
    pub shipping: ShippingSummary,
    /// The payment method.
    #[garde(length(chars, max = 100))]
    pub payment_method: Option<String>,
    /// Whether prices include tax.
    pub tax_included: bool,
    /// The total, with shipping and tax.
    pub total: Money,
    /// Public metadata.
    #[serde(default)]
    #[garde(length(max = 100))]
    pub metadata: Vec<MetadataItem>,
}

/// A line of an order, as apps see it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct LineSummary {
    /// The variant; null for a custom line.
    pub product_id: Option<ProductId>,
    /// Stock keeping unit.
    #[garde(length(chars, max = 500))]
    pub sku: Option<String>,
    /// Name of the product.
    #[garde(length(chars, max = 2000))]
    pub name: String,
    /// Number of units.
    #[garde(range(max = 1_000_000))]
    pub quantity: u32,
    /// Price of one unit, before discounts.
    pub unit_price: Money,
    /// Price of all units, after discounts.
    pub total: Money,
    /// Whether the line is shipped.
    pub requires_shipping: bool,
    /// The tax class; by default the product's.
    #[garde(length(chars, max = 200))]
    pub tax_class: Option<String>,
    /// Public metadata.
    #[serde(default)]
    #[garde(length(max = 100))]
    pub metadata: Vec<MetadataItem>,
}

/// The shipping of an order, as apps see it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate, Bounds)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct ShippingSummary {
    /// Name of the method.
    #[garde(length(chars, max = 500))]
    pub name: Option<String>,
    /// The id that a shipping app gave the rate.
    #[garde(length(chars, max = 100))]
    pub app_option_id: Option<String>,
    /// Whether the customer collects the order.
    #[serde(default)]
    pub pickup: bool,
    /// The price after discounts.
    pub price: Money,
}

impl ShippingSummary {
    /// Describes a method at a price.
    pub fn of(method: Option<&ChosenShipping>, price: Money) -> ShippingSummary {
        ShippingSummary {
            name: method.and_then(|method| method.name.clone()),
            app_option_id: method.and_then(|method| method.app_option_id.clone()),
            pickup: method.is_some_and(|method| method.pickup),
            price,
        }
    }
}

impl OrderSummary {
    /// Describes a new order. `email` is empty if the customer has none.
    pub fn of(checkout: &CartCheckoutInitiated, price: &PriceBreakdown, email: &str) -> Result<OrderSummary, Error> {
        let line = |(line, priced): (&OrderLine, &PricedLine)| {
            Ok(LineSummary {
                product_id: (line.by_staff != Some(StaffLine::Custom)).then_some(line.product_id),
                sku: line.sku.clone(),
                name: line.name.clone(),
                quantity: line.quantity,
                unit_price: line.unit_price,
                total: if price.tax_included { priced.gross } else { priced.gross.minus(priced.tax)? },
                requires_shipping: !priced.needs_no_shipping,
                tax_class: priced.tax_class.clone(),
                metadata: checkout.metadata.line(line.line_key()).map(|it| it.items().to_vec()).unwrap_or_default(),
            })
        };
        let lines: Result<_, MoneyError> = checkout.lines.iter().zip(&price.lines).map(line).collect();
        Ok(OrderSummary {
            user_id: checkout.user_id,
            email: (!email.is_empty()).then(|| email.to_owned()),
            vat_id: checkout.vat.buyer.as_ref().filter(|check| check.verified).map(|check| check.vat_id.clone()),
            language: checkout.language,
            lines: lines.map_err(Error::internal)?,
            discount_codes: price.discounts.iter().filter_map(|discount| discount.code.clone()).collect(),
            shipping_address: SendTo::address(&checkout.shipping_address),
            billing_address: checkout.billing_address.as_ref().map(SendTo::address),
            shipping: ShippingSummary::of(price.shipping_method.as_ref(), price.charges.shipping_total),
            payment_method: Some(checkout.payment_method.clone()),
            tax_included: price.tax_included,
            total: checkout.total,
            metadata: checkout.metadata.entries.items().to_vec(),
        })
    }
}

/// The origin of an order check.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum OrderSource {
    /// The customer changes the order, so the rules for carts apply.
    Customer,
    /// Staff complete a draft.
    Draft,
    /// Staff change the order.
    Edit,
}

/// Request to check an order with the apps.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, Validate)]
#[serde(deny_unknown_fields)]
#[garde(allow_unvalidated)]
pub struct OrderCheck {
    /// The origin of the order or change.
    pub source: OrderSource,
    /// The order as it will be.
    #[garde(dive)]
    pub order: OrderSummary,
    /// An earlier address, at which the tax app must give the same rates.
    #[garde(dive)]
    pub same_tax_as: Option<SendTo>,
    /// An earlier address with the order's shipping method. The method must stay available, and not cost more than there.
    #[garde(dive)]
    pub same_shipping_as: Option<SendTo>,
}

/// Asks apps about orders.
#[service::api(client = CartClient)]
pub trait OrderChecksApi: Send + Sync {
    /// Returns the capabilities of the enabled apps ({access}). For the orders service.
    #[get("/active-apps", admin)]
    async fn active_apps(&self, caller: &Caller) -> Result<ActiveApps, Error>;

    /// Runs the apps' checkout rules on an order ({access}). Stores nothing. For the orders service.
    #[post("/order-checks", admin, ignores_key, idempotent, errors(409))]
    async fn check_order(&self, caller: &Caller, check: OrderCheck) -> Result<(), Error>;
}

/// Returns whether an error comes from an app, whose next reply may differ. It is not stored under an idempotency key.
pub fn is_from_app(error: &Error) -> bool {
    matches!(
        &*error.code,
        "app_discount_unavailable" | "checkout_refused" | "checkout_rules_unavailable" | "tax_unavailable"
    )
}

/// Returns the 409 error for an address correction that would change an order's tax.
pub fn order_tax_fixed() -> Error {
    Error::conflict(
        "order_tax_fixed",
        "the new address has other tax rates than those paid; cancel this order and place a new one",
    )
}
