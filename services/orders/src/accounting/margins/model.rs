//! The arithmetic of the margin report.

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap};

use domain::{BundleComponent, Currency, Money, MoneyError, ProductId, SellerRate};
use orders_client::margins::{Margin, MarginReport, ProductMargin};
use products_client::costs::CostKey;
use rust_decimal::{Decimal, RoundingStrategy};

const MAX_PRODUCTS: usize = 100;

/// A line of a confirmed order, as it stands now.
pub struct SoldLine {
    pub key: CostKey,
    pub name: String,
    /// The contents of a bundle, as they were sold.
    pub components: Vec<BundleComponent>,
    /// The units that were neither restocked nor cancelled.
    pub units: i32,
    /// After discounts and refunds, without tax.
    pub net: Decimal,
    pub currency: Currency,
    pub rate: Option<SellerRate>,
}

impl SoldLine {
    /// Returns the keys of its own cost and of its components' costs.
    pub fn keys(&self) -> impl Iterator<Item = CostKey> {
        let of_components = self.components.iter().map(|it| CostKey { product_id: it.product_id, ..self.key });
        std::iter::once(self.key).chain(of_components)
    }

    /// Takes one cost for each of its keys. A bundle without a cost has that of its contents, if all of them have one.
    pub fn unit_cost(&self, costs: &mut dyn Iterator<Item = Option<Money>>) -> Option<Money> {
        let own = costs.next().flatten();
        let parts = Vec::from_iter(self.components.iter().map(|it| costs.next()??.times(it.quantity).ok()));
        own.or_else(|| parts.into_iter().reduce(|sum, part| sum?.plus(part?).ok())?)
    }
}

#[derive(Default)]
struct Sums {
    name: String,
    net_sales: Decimal,
    cost: Decimal,
    without_cost: Decimal,
}

/// Sums by currency and variant.
#[derive(Default)]
pub struct Tally(HashMap<Currency, BTreeMap<ProductId, Sums>>);

impl Tally {
    /// Adds a line, in the shop's currency if its order has an exchange rate.
    pub fn add(&mut self, line: &SoldLine, unit_cost: Option<Money>) {
        if line.units == 0 && line.net.is_zero() {
            return;
        }
        let SellerRate { currency, rate } =
            line.rate.unwrap_or(SellerRate { currency: line.currency, rate: Decimal::ONE });
        let converted = |amount: Decimal| {
            (amount / rate).round_dp_with_strategy(currency.digits(), RoundingStrategy::MidpointAwayFromZero)
        };
        let sums = self.0.entry(currency).or_default().entry(line.key.product_id).or_default();
        sums.name.clone_from(&line.name);
        match unit_cost.filter(|cost| [currency, line.currency].contains(&cost.currency())) {
            Some(unit_cost) => {
                let cost = unit_cost.decimal() * Decimal::from(line.units);
                sums.cost += if unit_cost.currency() == currency { cost } else { converted(cost) };
                sums.net_sales += converted(line.net);
            }
            None => sums.without_cost += converted(line.net),
        }
    }

    /// Returns the reports in the order of their currency codes.
    pub fn reports(self) -> Result<Vec<MarginReport>, MoneyError> {
        let mut reports = Vec::new();
        for (currency, variants) in self.0 {
            let (mut total, mut products) = (Sums::default(), Vec::new());
            for (product_id, sums) in variants {
                total.net_sales += sums.net_sales;
                total.cost += sums.cost;
                total.without_cost += sums.without_cost;
                products.push(ProductMargin { product_id, margin: sums.margin(currency)?, name: sums.name });
            }
            products.sort_by_key(|it| Reverse(it.margin.net_sales.minor() + it.margin.sales_without_cost.minor()));
            products.truncate(MAX_PRODUCTS);
            reports.push(MarginReport { total: total.margin(currency)?, products });
        }
        reports.sort_by_key(|report| report.total.cost.currency().code());
        Ok(reports)
    }
}

impl Sums {
    fn margin(&self, currency: Currency) -> Result<Margin, MoneyError> {
        Ok(Margin {
            net_sales: Money::from_decimal(self.net_sales, currency)?,
            cost: Money::from_decimal(self.cost, currency)?,
            profit: Money::from_decimal(self.net_sales - self.cost, currency)?,
            sales_without_cost: Money::from_decimal(self.without_cost, currency)?,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn foreign_sales_are_converted_at_their_own_rate_or_stay_apart() {
        let mut tally = Tally::default();
        for rate in [Some(160), Some(150), None] {
            let line = SoldLine {
                key: CostKey { product_id: ProductId::new(), at: None },
                name: String::new(),
                components: Vec::new(),
                units: 2,
                net: Decimal::from(1600),
                currency: "JPY".parse().unwrap(),
                rate: rate.map(|rate: i32| SellerRate { currency: Currency::EUR, rate: rate.into() }),
            };
            tally.add(&line, Some(Money::parse("6", Currency::EUR).unwrap()));
        }
        let figures = |MarginReport { total, .. }| {
            [total.net_sales, total.cost, total.profit, total.sales_without_cost].map(Money::amount).join(" ")
        };
        assert_eq!(
            Vec::from_iter(tally.reports().unwrap().into_iter().map(figures)),
            ["20.67 24.00 -3.33 0.00", "0 0 0 1600"]
        );
    }
}
