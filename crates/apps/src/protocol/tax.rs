//! `tax.rates`.

use domain::Percent;
use openapi::ToSchema;
use serde::Serialize;
use serde_json::Value;

use super::Request;
use super::purchase::{Line, Purchase, Shipping};
use super::reply::{Field, Read};
use crate::capability::Capability;

/// Asks for tax rates, from which the shop computes the amounts. Without a valid reply the order is refused.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct GetTaxRates {
    /// The purchase.
    #[serde(flatten)]
    pub purchase: Purchase,
    /// The shipping method; null if nothing is shipped.
    pub shipping: Option<Shipping>,
}

/// The reply to `tax.rates`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TaxRates {
    /// One entry for each line of the request.
    // `read_reply` puts them in the request's order.
    pub lines: Vec<LineTax>,
    /// Required if the request has `shipping`.
    pub shipping: Option<ShippingTax>,
}

/// The taxes on a line.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct LineTax {
    /// The line's id in the request.
    pub id: String,
    /// The rates, which add up. An empty list means no tax.
    #[schema(max_items = 8)]
    pub rates: Vec<TaxRate>,
}

/// The taxes on shipping.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct ShippingTax {
    /// The rates, which add up. An empty list means no tax.
    #[schema(max_items = 8)]
    pub rates: Vec<TaxRate>,
}

/// One tax.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct TaxRate {
    /// The name on the order and its invoice.
    #[schema(min_length = 1, max_length = 50)]
    pub name: String,
    /// The rate.
    pub percent: Percent,
}

impl Request for GetTaxRates {
    const TYPE: &'static str = "tax.rates";
    const CAPABILITY: Capability = Capability::Tax;
    type Reply = TaxRates;

    fn read_reply(&self, reply: &Value) -> Read<TaxRates> {
        let (reply, asked) = (Field::root(reply), &self.purchase.lines);
        let given = reply.get("lines").list(asked.len(), |line, earlier: &[LineTax]| {
            Ok(LineTax { id: line.get("id").unique_text(100, earlier.iter().map(|it| &it.id))?, rates: rates(line)? })
        })?;
        let tax_of = |line: &Line| {
            let missing = || reply.get("lines").invalid(&format!("must have an entry with the id \"{}\"", line.id));
            given.iter().find(|tax| tax.id == line.id).cloned().ok_or_else(missing)
        };
        let lines = asked.iter().map(tax_of).collect::<Read<_>>()?;
        let shipping = self.shipping.is_some().then(|| rates(&reply.get("shipping"))).transpose()?;
        Ok(TaxRates { lines, shipping: shipping.map(|rates| ShippingTax { rates }) })
    }
}

fn rates(taxed: &Field<'_>) -> Read<Vec<TaxRate>> {
    let rule = r#"must be a decimal string from "0" to "100" with at most 4 decimal places"#;
    let rates = taxed.get("rates").list(8, |rate, _| {
        let percent = rate.get("percent").parsed(rule, |text| text.parse().ok())?;
        Ok(TaxRate { name: rate.get("name").text(50)?, percent })
    })?;
    match Percent::from_millionths(rates.iter().map(|rate| rate.percent.millionths()).sum()) {
        Some(_) => Ok(rates),
        None => Err(taxed.get("rates").invalid("must add up to at most 100 percent")),
    }
}
