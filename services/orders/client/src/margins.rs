//! The margin report: net sales less the cost of the goods.

use domain::{Money, ProductId};
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use service::{Caller, Error};

use crate::OrdersClient;
use crate::tax_report::TaxPeriod;

/// The margin of a period's orders in one currency.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct MarginReport {
    /// The sum of all variants.
    pub total: Margin,
    /// The 100 variants with the highest net sales, highest first.
    pub products: Vec<ProductMargin>,
}

/// The margin of one variant.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct ProductMargin {
    /// The variant's id.
    pub product_id: ProductId,
    /// The variant's name in its latest order.
    pub name: String,
    /// The variant's figures.
    pub margin: Margin,
}

/// Sales after discounts and refunds, without tax and shipping, and their cost.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct Margin {
    /// Sales of variants that had a cost when they were sold.
    pub net_sales: Money,
    /// The cost of the sold units at that time, except restocked and cancelled ones.
    pub cost: Money,
    /// Net sales minus cost.
    pub profit: Money,
    /// Sales of variants that had no cost. They count in no other figure.
    pub sales_without_cost: Money,
}

/// Reports margins.
#[service::api(client = OrdersClient)]
pub trait MarginsApi: Send + Sync {
    /// Get the margin of the orders that were confirmed in a period ({access}). Also needs CATALOGUE_READ.
    #[get("/margin-report", staff(ReportsRead))]
    async fn margin_report(&self, caller: &Caller, period: TaxPeriod) -> Result<Vec<MarginReport>, Error>;
}
