//! The tax report: tax charged by country, region and rate.

use axum::http::header::{ACCEPT, CONTENT_TYPE};
use axum::response::{IntoResponse, Response};
use chrono::{Datelike, NaiveDate};
use domain::{Money, Percent, ReverseCharge, TaxCategory};
use openapi::{IntoParams, ToSchema};
use serde::{Deserialize, Serialize};
use service::api::Incoming;
use service::{Caller, Error, Json};

use crate::OrdersClient;

/// Maximum length of a period.
const MAX_DAYS: i64 = 366;

/// The days that a report covers, in the shop's time zone.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct TaxPeriod {
    /// First day in the shop's time zone.
    pub from: NaiveDate,
    /// Last day in the shop's time zone, inclusive. The period can have up to 366 days.
    pub to: NaiveDate,
}

impl TaxPeriod {
    /// Errors: 422 if the period is reversed, is longer than 366 days, or is not in the years 2000 to 9999.
    pub fn validate(self) -> Result<(), Error> {
        let TaxPeriod { from, to } = self;
        for (field, day) in [("from", from), ("to", to)] {
            if !(2000..=9999).contains(&day.year()) {
                return Err(Error::invalid(field, "invalid", format!("{field} must be in the years 2000 to 9999")));
            }
        }
        if to < from {
            return Err(Error::invalid("to", "invalid", "to must not be before from"));
        }
        if (to - from).num_days() >= MAX_DAYS {
            return Err(Error::invalid("to", "invalid", format!("the period must be at most {MAX_DAYS} days")));
        }
        Ok(())
    }
}

/// The tax on the orders that were confirmed in a period, minus the refunds that succeeded in it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
pub struct TaxReport {
    /// The rows, by currency, country, region and falling rate. At most 10,000.
    pub rows: Vec<TaxReportRow>,
    /// The same rows as a CSV file.
    pub csv: String,
}

/// The sales with one currency, country, region, tax rate and VAT category.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(complex)]
pub struct TaxReportRow {
    /// The country of the shipping address or pickup place; null if it was erased before it could be recorded.
    pub country_code: Option<String>,
    /// The state or province of the shipping address or pickup place, if it has one.
    pub region_code: Option<String>,
    /// The tax rate in percent, e.g. "19"; null for orders without a recorded rate.
    pub percent: Option<Percent>,
    /// The VAT category; null for orders without a recorded rate.
    pub category: Option<TaxCategory>,
    /// Set if the buyers account for the VAT. The category is then `exempt`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[graphql(skip)]
    pub reverse_charge: Option<ReverseCharge>,
    /// The name of the tax, e.g. GST, where several taxes add up; otherwise null.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The net amount on which this tax was charged. A sale with several taxes counts in that of each.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub taxable: Option<Money>,
    /// Goods and shipping after discounts and refunds, without tax. A sale with several taxes counts only with its
    /// first, so that the rows add up.
    pub net: Money,
    /// The tax.
    pub tax: Money,
    /// The sum of `net` and `tax`.
    pub gross: Money,
    /// The number of orders. An order with several rates counts in each of their rows.
    pub orders: i64,
}

#[graphql::ComplexObject]
impl TaxReportRow {
    /// The category's code in EN 16931: S, Z, E or G, and with reverse charge K for goods or AE for services.
    pub fn category_code(&self) -> Option<&'static str> {
        self.reverse_charge.map(ReverseCharge::code).or(self.category.map(TaxCategory::code))
    }
}

/// Reports the tax on orders.
#[service::api(client = OrdersClient)]
pub trait TaxReportApi: Send + Sync {
    /// Report the tax by country, region and rate ({access}). With `Accept: text/csv`, the response is the CSV file.
    // Errors: 422 if the period is reversed, is longer than 366 days, or has more than 10,000 rows.
    #[get("/tax-report", staff(ReportsRead), respond = tax_report,
        responses((status = 200, content((TaxReport = "application/json"), (String = "text/csv")))))]
    async fn tax_report(&self, caller: &Caller, period: TaxPeriod) -> Result<TaxReport, Error>;
}

async fn tax_report(reports: &dyn TaxReportApi, caller: Caller, request: Incoming) -> Result<Response, Error> {
    let wants_csv = request.headers().get(ACCEPT).is_some_and(|accept| accept.as_bytes().starts_with(b"text/csv"));
    let period = request.query()?;
    let report = reports.tax_report(&caller, period).await?;
    if wants_csv {
        return Ok(([(CONTENT_TYPE, "text/csv; charset=utf-8")], report.csv).into_response());
    }
    Ok(Json(report).into_response())
}
