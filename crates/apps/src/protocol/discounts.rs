//! `discounts.list`.

use std::collections::BTreeMap;

use domain::{Currency, Language, Money};
use openapi::ToSchema;
use serde::Serialize;
use serde_json::Value;

use super::Request;
use super::amount::Amount;
use super::purchase::{Customer, Line, Source};
use super::reply::{Field, Read};
use crate::capability::Capability;

/// Asks for amounts off lines or shipping. Without a valid reply the app gives none. A cart shows its discounts before
/// its address and shipping method are known, so the request has neither.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ListDiscounts {
    /// The origin of the purchase.
    pub source: Source,
    /// The currency of all amounts.
    #[schema(value_type = String, example = "EUR")]
    pub currency_code: Currency,
    /// The language for the names in the reply.
    pub language: Language,
    /// The lines. Their totals are after the shop's own discounts, and before those of apps.
    pub lines: Vec<Line>,
    /// The sum of the lines' totals.
    #[serde(serialize_with = "Amount::write")]
    #[schema(value_type = Amount)]
    pub subtotal: Money,
    /// The shop's discount codes that were entered.
    pub discount_codes: Vec<String>,
    /// The ISO 3166-1 alpha-2 code of the shipping country, if it is known.
    pub country_code: Option<String>,
    /// The buyer, if known.
    pub customer: Option<Customer>,
    /// The public metadata, which shoppers can set.
    pub metadata: BTreeMap<String, String>,
}

/// The reply to `discounts.list`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
pub struct DiscountList {
    /// The discounts, which apply after the shop's own.
    #[schema(max_items = 20)]
    pub discounts: Vec<OfferedDiscount>,
}

/// An amount off lines or shipping.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct OfferedDiscount {
    /// Unique in the reply, and the same for all purchases: checkout looks for it, and reports group by it.
    #[schema(min_length = 1, max_length = 100)]
    pub id: String,
    /// The name for the shopper.
    #[schema(min_length = 1, max_length = 100)]
    pub name: String,
    /// The most that it saves, in the request's currency. It includes tax if the lines' prices do.
    #[serde(serialize_with = "Amount::write")]
    #[schema(value_type = Amount)]
    pub amount: Money,
    /// The price that it reduces; `lines` by default.
    pub target: Option<Reduced>,
    /// The ids of the lines that share the amount; all lines by default. Not allowed for `shipping`.
    #[schema(min_items = 1, max_items = 1000)]
    pub line_ids: Option<Vec<String>>,
    /// The redemption key, which only one order can hold at a time. Unique in the reply.
    #[schema(min_length = 1, max_length = 100, pattern = "^[A-Za-z0-9_.:-]+$")]
    pub key: Option<String>,
}

/// The price that a discount reduces.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "lowercase")]
pub enum Reduced {
    /// The lines, in proportion to their totals.
    Lines,
    /// The shipping cost.
    Shipping,
}

impl Request for ListDiscounts {
    const TYPE: &'static str = "discounts.list";
    const CAPABILITY: Capability = Capability::Discounts;
    type Reply = DiscountList;

    fn read_reply(&self, reply: &Value) -> Read<DiscountList> {
        let discounts = Field::root(reply).get("discounts").list(20, |discount, earlier: &[OfferedDiscount]| {
            let target = discount.get("target").optional(target)?;
            Ok(OfferedDiscount {
                id: discount.get("id").unique_text(100, earlier.iter().map(|it| &it.id))?,
                name: discount.get("name").text(100)?,
                amount: discount.get("amount").money_in(self.currency_code)?,
                target,
                line_ids: discount.get("lineIds").optional(|ids| self.line_ids(ids, target))?,
                key: discount.get("key").optional(|field| key(field, earlier))?,
            })
        })?;
        Ok(DiscountList { discounts })
    }
}

impl ListDiscounts {
    fn line_ids(&self, field: &Field<'_>, target: Option<Reduced>) -> Read<Vec<String>> {
        if target == Some(Reduced::Shipping) {
            return Err(field.invalid("must be left out for shipping"));
        }
        let known = |id: &str| self.lines.iter().find(|line| line.id == id).map(|line| line.id.clone());
        let ids = field.list(1000, |id, _| id.parsed("must be the id of a line in the request", known))?;
        if ids.is_empty() { Err(field.invalid("must name a line, or be left out for all lines")) } else { Ok(ids) }
    }
}

fn target(field: &Field<'_>) -> Read<Reduced> {
    field.parsed(r#"must be "lines" or "shipping""#, |text| match text {
        "lines" => Some(Reduced::Lines),
        "shipping" => Some(Reduced::Shipping),
        _ => None,
    })
}

/// An order keeps its keys after its customer is erased, so they have no room for an email address.
fn key(field: &Field<'_>, earlier: &[OfferedDiscount]) -> Read<String> {
    let key = field.unique_text(100, earlier.iter().filter_map(|it| it.key.as_ref()))?;
    let is_plain = key.chars().all(|c| c.is_ascii_alphanumeric() || "_.:-".contains(c));
    if is_plain { Ok(key) } else { Err(field.invalid("must have only ASCII letters, digits and _ . : -")) }
}
