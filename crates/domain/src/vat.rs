//! VAT across borders: the buyer's VAT ID, reverse charge, and the exchange rate that invoices state.

use chrono::{DateTime, Utc};
use rust_decimal::{Decimal, RoundingStrategy};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{Currency, Money, OrderLine, Percent, ProductId};

/// A buyer's VAT ID, with the result of its check in the EU's VIES service.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct VatIdCheck {
    /// The VAT ID, in upper case and without separators.
    #[schema(examples("FR40303265045"))]
    pub vat_id: String,
    /// Whether VIES confirmed the ID. If false, VIES did not respond, and VAT is charged.
    pub verified: bool,
    /// When VIES was asked.
    pub checked_at: DateTime<Utc>,
    /// The registered name; null if VIES gave none, or once the order's address is erased.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("Maison du Thé SARL"))]
    pub name: Option<String>,
    /// The reference with which the seller can prove the check; null if VIES gave none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(examples("WAPIAAAAW1234567"))]
    pub consultation_number: Option<String>,
}

/// A kind of supply for which the buyer accounts for the VAT.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ReverseCharge {
    /// Goods that are shipped to another EU state (K).
    Goods,
    /// Products that are not shipped (AE).
    Services,
}

impl ReverseCharge {
    /// Returns the VAT category code in EN 16931.
    pub fn code(self) -> &'static str {
        match self {
            ReverseCharge::Goods => "K",
            ReverseCharge::Services => "AE",
        }
    }

    /// Finds the kind with this code.
    pub fn from_code(code: &str) -> Option<ReverseCharge> {
        [ReverseCharge::Goods, ReverseCharge::Services].into_iter().find(|kind| kind.code() == code)
    }
}

/// The exchange rate between the seller's currency and an order's.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct SellerRate {
    /// The seller's currency.
    #[schema(value_type = String, pattern = "^[A-Z]{3}$", examples("EUR"))]
    pub currency: Currency,
    /// Units of the order's currency for one unit of the seller's.
    #[serde(with = "decimal_text")]
    #[schema(value_type = String, pattern = "^[0-9]+([.][0-9]+)?$", examples("0.95"))]
    pub rate: Decimal,
}

impl SellerRate {
    /// Converts an amount of the order to the seller's currency, rounding half up. `None` if it is out of range.
    pub fn convert(self, amount: Money) -> Option<Money> {
        let exact = amount.decimal().checked_div(self.rate)?;
        let rounded = exact.round_dp_with_strategy(self.currency.digits(), RoundingStrategy::MidpointAwayFromZero);
        Money::from_decimal(rounded, self.currency).ok()
    }
}

mod decimal_text {
    use rust_decimal::Decimal;
    use serde::{Deserialize, Deserializer, Serializer};

    pub(super) fn serialize<S: Serializer>(number: &Decimal, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(&number.normalize())
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Decimal, D::Error> {
        String::deserialize(deserializer)?.parse().map_err(serde::de::Error::custom)
    }
}

/// Replaces the tax that a unit price includes with `local` taxes. The net amount and each tax are rounded for the whole
/// `quantity`, and the result is the nearest unit price.
pub fn with_local_tax(price: Money, quantity: u32, included: Percent, local: &[Percent]) -> Money {
    let rounded = |amount: i128, divisor: i128| (2 * amount + divisor) / (2 * divisor);
    let (units, parts) = (i128::from(quantity.max(1)), |percent: &Percent| i128::from(percent.millionths()));
    let (line, whole) = (i128::from(price.minor()) * units, parts(&Percent::HUNDRED) + parts(&included));
    let total = local.iter().chain([&Percent::HUNDRED]).map(|percent| rounded(line * parts(percent), whole)).sum();
    let minor = i64::try_from(rounded(total, units)).ok();
    minor.and_then(|minor| Money::from_minor(minor, price.currency()).ok()).unwrap_or(price)
}

/// A catalogue price whose included tax was removed by reverse charge, or replaced with that of the place of supply.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct GrossPrice {
    /// Id of the product.
    pub product_id: ProductId,
    /// The line's key, if an earlier line has the same product; otherwise absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub line_key: Option<ProductId>,
    /// Price of one unit, including tax.
    pub unit_price: Money,
    /// The included tax rate.
    pub percent: Percent,
    /// The taxes at the place of supply that replace `percent`. Absent unless the shop keeps its net prices abroad.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub local_percents: Vec<Percent>,
    /// True if reverse charge removes `local_percents` again. Absent if false.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub charged_net: bool,
}

impl GrossPrice {
    /// Returns the key that identifies the line in its order.
    pub fn line_key(&self) -> ProductId {
        self.line_key.unwrap_or(self.product_id)
    }
}

/// The VAT details of a sale to a business, across a border or in a foreign currency.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct OrderVat {
    /// The buyer's VAT ID; absent if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub buyer: Option<VatIdCheck>,
    /// The exchange rate; absent in the seller's currency, or if the shop has set none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub exchange_rate: Option<SellerRate>,
    /// The catalogue prices of the lines that are charged net, or with another tax than they include.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub gross_prices: Vec<GrossPrice>,
    /// The place to which VAT is owed, such as France for Monaco; absent if that is the address or pickup place.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub owed_to: Option<crate::TaxRegion>,
}

impl OrderVat {
    /// Returns the catalogue price of a line that is charged with less or other tax.
    pub fn gross_price(&self, line: &OrderLine) -> Option<&GrossPrice> {
        self.gross_prices.iter().find(|gross| gross.line_key() == line.line_key())
    }

    /// Returns whether there are no details.
    pub fn is_empty(&self) -> bool {
        *self == OrderVat::default()
    }
}
