//! The price breakdown of a cart or order: discounts, shipping and tax, per line. The `pricing` crate computes it.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{AppId, Charges, DiscountId, LocationId, Money, Percent, ReverseCharge, ShippingMethodId};

/// The tax class of a product that names none.
pub const STANDARD_TAX_CLASS: &str = "standard";

/// The tax class that is untaxed wherever it has no rate of its own.
pub const ZERO_TAX_CLASS: &str = "zero-rate";

/// Maximum length of a tax class, in characters.
pub const MAX_TAX_CLASS_CHARS: usize = 100;

/// Returns the form in which tax classes are compared: `Reduced rate` is `reduced-rate`, and a blank is `standard`.
pub fn tax_class_key(class: &str) -> String {
    let key = class.split_whitespace().collect::<Vec<_>>().join("-").to_lowercase();
    if key.is_empty() { STANDARD_TAX_CLASS.to_owned() } else { key }
}

/// A VAT category of EN 16931. Only the standard category has a rate above zero.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum TaxCategory {
    /// Taxed at a standard or reduced rate (S).
    Standard,
    /// Taxed at 0 % (Z).
    Zero,
    /// Exempt from tax (E).
    Exempt,
    /// Exported without tax (G).
    Export,
}

impl TaxCategory {
    /// Returns the category of a rate that names none.
    pub fn of(percent: Percent) -> TaxCategory {
        if percent == Percent::ZERO { TaxCategory::Zero } else { TaxCategory::Standard }
    }

    /// Returns the category's code in EN 16931.
    pub fn code(self) -> &'static str {
        match self {
            TaxCategory::Standard => "S",
            TaxCategory::Zero => "Z",
            TaxCategory::Exempt => "E",
            TaxCategory::Export => "G",
        }
    }

    /// Finds the category with this code.
    pub fn from_code(code: &str) -> Option<TaxCategory> {
        let all = [TaxCategory::Standard, TaxCategory::Zero, TaxCategory::Exempt, TaxCategory::Export];
        all.into_iter().find(|category| category.code() == code)
    }
}

/// A tax rate as it was applied.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AppliedRate {
    /// The rate in percent.
    pub percent: Percent,
    /// The VAT category.
    pub category: TaxCategory,
    /// Name of the tax; absent if the shop gave none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("VAT"))]
    pub name: Option<String>,
    /// Legal reason for an exemption.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("Small business"))]
    pub exemption_reason: Option<String>,
    /// The separate taxes that add up to `percent`, such as GST and PST. Absent where the shop charges only one tax.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub components: Vec<TaxComponent>,
    /// Set if the buyer accounts for the VAT. The category is then `exempt`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reverse_charge: Option<ReverseCharge>,
    /// True if this is the seller's home rate, charged to a consumer in another EU state. Absent if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub home_vat: bool,
    /// The place to which this tax is owed, for a product that is not shipped. Absent if it is that of the whole order.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub owed_to: Option<Box<TaxRegion>>,
}

/// One of the taxes that add up to a rate.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct TaxComponent {
    /// Name of the tax; absent if the shop gave none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("GST"))]
    pub name: Option<String>,
    /// The rate in percent.
    pub percent: Percent,
}

impl AppliedRate {
    /// Returns a rate without a name or an exemption.
    pub fn plain(percent: Percent) -> AppliedRate {
        let category = TaxCategory::of(percent);
        AppliedRate {
            percent,
            category,
            name: None,
            exemption_reason: None,
            components: Vec::new(),
            reverse_charge: None,
            home_vat: false,
            owed_to: None,
        }
    }

    /// Returns the VAT category code in EN 16931.
    pub fn code(&self) -> &'static str {
        self.reverse_charge.map_or(self.category.code(), ReverseCharge::code)
    }
}

/// The tax on all goods and shipping with one category and rate.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct TaxLine {
    /// The rate.
    pub rate: AppliedRate,
    /// The taxed amount, without tax.
    pub net: Money,
    /// The tax.
    pub amount: Money,
}

impl TaxLine {
    /// Returns one line per tax, as people read them: a line with components gives one for each, on its whole net
    /// amount. Each component is rounded by itself, and the last takes the rest, so the amounts keep their sum. The SQL
    /// of the tax report repeats this arithmetic.
    pub fn per_tax(lines: &[TaxLine]) -> Vec<TaxLine> {
        let money = |minor: i64, like: Money| Money::from_minor(minor, like.currency()).expect("at most the total");
        let mut taxes: Vec<TaxLine> = Vec::new();
        let mut add = |rate: AppliedRate, net: Money, amount: i64| match taxes.iter_mut().find(|tax| tax.rate == rate) {
            Some(tax) => {
                tax.net = money(tax.net.minor() + net.minor(), net);
                tax.amount = money(tax.amount.minor() + amount, net);
            }
            None => taxes.push(TaxLine { rate, net, amount: money(amount, net) }),
        };
        for TaxLine { rate, net, amount } in lines {
            if rate.components.is_empty() {
                add(AppliedRate { owed_to: None, ..rate.clone() }, *net, amount.minor());
            }
            let mut left = amount.minor();
            for (at, TaxComponent { name, percent }) in rate.components.iter().enumerate() {
                let rounded = (i128::from(net.minor()) * i128::from(percent.millionths()) + 500_000) / 1_000_000;
                let is_last = at + 1 == rate.components.len();
                let own = i64::try_from(rounded).ok().filter(|own| !is_last && *own < left).unwrap_or(left);
                left -= own;
                add(AppliedRate { name: name.clone(), ..AppliedRate::plain(*percent) }, *net, own);
            }
        }
        taxes
    }
}

/// The price of one line item after discounts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PricedLine {
    /// The line's share of all product and order discounts.
    pub discount: Money,
    /// Amount paid for the line, including tax.
    pub gross: Money,
    /// The tax in `gross`.
    pub tax: Money,
    /// The line's tax rate; absent if the shop has no shipping zones, or the rate was not recorded.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rate: Option<AppliedRate>,
    /// The tax rate of the line's share of shipping; absent if it is `rate`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shipping_rate: Option<AppliedRate>,
    /// The product's tax class; absent for the standard class.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("reduced-rate"))]
    pub tax_class: Option<String>,
    /// True if the product is not shipped. Absent if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub needs_no_shipping: bool,
}

/// The shipping method of a quote or order, as the shopper saw it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(name = "ChosenShippingMethod")]
pub struct ChosenShipping {
    /// The method's id.
    #[graphql(name = "methodId")]
    pub id: ShippingMethodId,
    /// The id that a shipping app gave this rate; null for a stored method.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("dhl-express"))]
    pub app_option_id: Option<String>,
    /// The method's name; null for a zone's default method that has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("Express"))]
    pub name: Option<String>,
    /// Whether the shopper collects the order.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub pickup: bool,
    /// The stock location that a pickup method had at checkout; absent if it had none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub location_id: Option<LocationId>,
    /// The place at which a pickup is taxed; absent if the shipping address decides the tax.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub taxed_at: Option<TaxRegion>,
    /// Text for the shopper, such as the pickup address and opening hours.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("Order by noon for dispatch on the same day."))]
    pub description: Option<String>,
    /// The shortest estimated delivery time, in business days.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples(1))]
    pub min_days: Option<u16>,
    /// The longest estimated delivery time, in business days.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples(2))]
    pub max_days: Option<u16>,
}

/// The country and region to which tax is owed.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct TaxRegion {
    /// Two-letter country code.
    #[schema(examples("US"))]
    pub country_code: String,
    /// State or province code, without the country; absent if it is not known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("UT"))]
    pub region_code: Option<String>,
}

/// The share of shipping that one tax line covers.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct ShippingPart {
    /// The tax rate; absent if the lines have none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rate: Option<AppliedRate>,
    /// Amount paid, including tax.
    pub gross: Money,
    /// The tax in `gross`.
    pub tax: Money,
}

/// The amount that a discount reduces.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, ToSchema, graphql::Enum)]
#[serde(rename_all = "snake_case")]
pub enum DiscountTarget {
    /// The eligible line items. These discounts apply first.
    Product,
    /// The eligible line items, after product discounts.
    Order,
    /// The shipping cost.
    Shipping,
}

/// The size of a discount.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum DiscountValue {
    /// A percentage of the eligible amount.
    Percent(Percent),
    /// A fixed amount, once per order, and at most the eligible amount.
    Amount(Money),
}

/// A discount that lowered the price.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AppliedDiscount {
    /// Id of the discount.
    pub id: DiscountId,
    /// Name shown to the shopper; absent if the shop gave none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("Summer sale"))]
    pub name: Option<String>,
    /// The code that the shopper entered; absent for an automatic discount.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("SUMMER10"))]
    pub code: Option<String>,
    /// The app's identifiers; absent for the shop's own discounts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub app: Option<Box<AppDiscount>>,
    /// The amount that it reduces.
    pub target: DiscountTarget,
    /// The percentage, for a percentage discount.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub percent: Option<Percent>,
    /// The amount saved.
    pub amount: Money,
    /// Positions of the eligible line items, from 0. Absent if all are eligible.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub lines: Vec<u32>,
    /// For buy X, get Y: the number of discounted units of each line item. Otherwise absent.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub discounted_units: Vec<u32>,
}

/// The origin of a discount that an app gave.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct AppDiscount {
    /// Id of the app.
    pub app_id: AppId,
    /// The app's own id for the discount.
    #[schema(examples("points"))]
    pub id: String,
    /// The app's redemption key; absent if the discount has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("0199a1f0:3"))]
    pub key: Option<String>,
}

impl AppDiscount {
    /// Returns the key in a form that is unique among all apps.
    pub fn redemption_key(&self) -> Option<String> {
        self.key.as_ref().map(|key| format!("{}:{key}", self.app_id))
    }
}

/// The complete price of a cart or order. Amounts include tax if `tax_included` is true.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PriceBreakdown {
    /// True if prices include tax, false if it is added.
    pub tax_included: bool,
    /// One entry per line item, in the same order.
    pub lines: Vec<PricedLine>,
    /// The discounts, in the order in which they were applied.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub discounts: Vec<AppliedDiscount>,
    /// The shipping method; absent if nothing is shipped, or for a zone's default method without any details.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub shipping_method: Option<ChosenShipping>,
    /// The shipping cost, split by tax rate. Absent if shipping is free.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub shipping_parts: Vec<ShippingPart>,
    /// The tax per category and rate, highest rate first. Absent if the lines have no rate.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub tax_lines: Vec<TaxLine>,
    /// Sum of the line items before discounts.
    pub items_total: Money,
    /// Sum of the product and order discounts.
    pub discount_total: Money,
    /// Sum of the line items after discounts.
    pub subtotal: Money,
    /// Sum of the shipping discounts.
    pub shipping_discount: Money,
    /// Shipping after discounts, and tax.
    pub charges: Charges,
    /// Amount to pay: subtotal, shipping and added tax.
    pub total: Money,
}

impl PriceBreakdown {
    /// Returns whether any line item is shipped.
    pub fn requires_shipping(&self) -> bool {
        self.lines.iter().any(|line| !line.needs_no_shipping)
    }
}

/// The amount that one discount saved on an order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct DiscountSaving {
    /// Id of the discount.
    pub discount_id: DiscountId,
    /// The amount saved.
    pub amount: Money,
}
