//! The period of a report, the arithmetic of the sales summary, and the CSV format of the books.

use std::ops::Range;
use std::sync::Arc;

use chrono::{DateTime, Utc};
use domain::{Currency, Money, MoneyError, Percent, TaxLine, TaxRegion};
use orders_client::books::{DecimalSeparator, SalesSummary};
use orders_client::tax_report::TaxPeriod;
use rust_decimal::{Decimal, RoundingStrategy};
use service::Error;
use shop_settings::{CurrentShop, Shop};
use spreadsheets::{BYTE_ORDER_MARK, CsvWriter};

use crate::accounting::tax_report::model::instants;

/// The last columns of every file.
const LAST_COLUMNS: [&str; 7] = ["currency", "tax_percent", "vat_category", "net", "tax", "gross", "test"];

/// The time that a report covers.
pub struct Period {
    pub days: TaxPeriod,
    pub start: DateTime<Utc>,
    /// Exclusive.
    pub end: DateTime<Utc>,
    /// The settings, which give the time zone and decide whether test orders count.
    pub shop: Arc<Shop>,
}

impl Period {
    /// Errors: 422 for invalid days.
    pub fn new(days: TaxPeriod, settings: &CurrentShop) -> Result<Period, Error> {
        let shop = settings.get();
        let Range { start, end } = instants(days, &shop.time_zone)?;
        Ok(Period { days, start, end, shop })
    }

    /// Ends the period early, if a time is given.
    pub fn until(self, time: Option<DateTime<Utc>>) -> Period {
        Period { end: time.map_or(self.end, |time| time.clamp(self.start, self.end)), ..self }
    }
}

/// A period's sums in one currency. Those without tax can have fractions of a cent.
pub struct Sums {
    pub currency: Currency,
    pub orders: i64,
    /// Products after discounts, without tax.
    pub goods: Decimal,
    /// Discounts on products, without tax.
    pub discounts: Decimal,
    /// Products that were refunded or exchanged, without tax.
    pub credited: Decimal,
    /// The part of `credited` that paid for other products in `goods`.
    pub exchanges: Decimal,
    /// Tax after refunds.
    pub tax: Decimal,
    /// Order totals after refunds.
    pub total: Decimal,
}

impl Sums {
    /// Rounds the sums and derives the other figures from them, so that all add up.
    pub fn summary(&self) -> Result<SalesSummary, MoneyError> {
        let money = |amount: Decimal| {
            let rounded = amount.round_dp_with_strategy(self.currency.digits(), RoundingStrategy::MidpointAwayFromZero);
            Money::from_decimal(rounded, self.currency)
        };
        let (discounts, exchanges) = (money(self.discounts)?, money(self.exchanges)?);
        let (goods, refunds) = (money(self.goods)?.minus(exchanges)?, money(self.credited)?.minus(exchanges)?);
        let (net_sales, tax, total) = (goods.minus(refunds)?, money(self.tax)?, money(self.total)?);
        Ok(SalesSummary {
            orders: self.orders,
            gross_sales: goods.plus(discounts)?,
            discounts,
            refunds,
            exchanges: (!exchanges.is_zero()).then_some(exchanges),
            net_sales,
            shipping: total.minus(tax)?.minus(net_sales)?,
            tax,
            total,
        })
    }
}

/// An order, refund or invoice in a file.
pub struct Entry {
    /// The columns that identify it, which each of its rows repeats.
    pub cells: Vec<String>,
    /// One row per tax rate.
    pub amounts: Vec<Taxed>,
    /// Whether it belongs to a test order.
    pub test: bool,
}

/// Gives each amount an entry of its own, with the country and region to which its tax is owed.
pub fn per_place(entries: Vec<Entry>, columns: &[&str]) -> Vec<Entry> {
    let at = columns.iter().position(|name| *name == "country").expect("the file has a country and then a region");
    let split = |Entry { cells, amounts, test }: Entry| {
        amounts.into_iter().map(move |mut amount| {
            let mut cells = cells.clone();
            if let Some(place) = amount.owed_to.take() {
                (cells[at], cells[at + 1]) = (place.country_code, place.region_code.unwrap_or_default());
            }
            Entry { cells, amounts: vec![amount], test }
        })
    };
    entries.into_iter().flat_map(split).collect()
}

/// An amount at one tax rate. It is negative if it reduces sales.
pub struct Taxed {
    /// The percentage and the VAT category code; `None` if no rate was recorded.
    pub rate: Option<(Percent, &'static str)>,
    pub net: Money,
    pub tax: Money,
    /// The place to which the tax is owed, if it is not the order's.
    pub owed_to: Option<Box<TaxRegion>>,
}

impl From<&TaxLine> for Taxed {
    fn from(line: &TaxLine) -> Taxed {
        Taxed {
            rate: Some((line.rate.percent, line.rate.code())),
            net: line.net,
            tax: line.amount,
            owed_to: line.rate.owed_to.clone(),
        }
    }
}

impl Taxed {
    /// Reverses the sign.
    pub fn negated(self) -> Result<Taxed, MoneyError> {
        let zero = Money::zero(self.net.currency());
        Ok(Taxed { net: zero.minus(self.net)?, tax: zero.minus(self.tax)?, ..self })
    }
}

/// Splits the amounts that an edit credited into those that paid for its added lines, and the rest.
pub fn split_exchange(
    credited: Vec<Taxed>,
    added: Money,
    added_tax: Money,
) -> Result<(Vec<Taxed>, Vec<Taxed>), MoneyError> {
    let (mut exchanged, mut refunded) = (Vec::new(), Vec::new());
    let (mut left, mut tax_left) = (added, added_tax);
    for whole in credited {
        let gross = whole.net.plus(whole.tax)?;
        if gross.minor() <= left.minor() {
            (left, tax_left) = (left.minus(gross)?, tax_left.minus(whole.tax)?);
            exchanged.push(whole);
        } else if left.is_zero() {
            refunded.push(whole);
        } else {
            // At the same rate, the added lines' rounding counts, as it does in the summary.
            let own = pricing::share(whole.tax.minor(), left.minor(), gross.minor());
            let is_same_rate =
                (own - tax_left.minor()).abs() <= 1 && (0..=whole.tax.minor()).contains(&tax_left.minor());
            let tax = if is_same_rate { tax_left } else { Money::from_minor(own, left.currency())? };
            let (rate, net) = (whole.rate, left.minus(tax)?);
            exchanged.push(Taxed { rate, net, tax, owed_to: whole.owed_to.clone() });
            refunded.push(Taxed { rate, net: whole.net.minus(net)?, tax: whole.tax.minus(tax)?, ..whole });
            left = Money::zero(left.currency());
        }
    }
    Ok((exchanged, refunded))
}

/// Returns an empty file, and the decimal separator of its numbers.
pub fn csv_writer(decimal: DecimalSeparator) -> (CsvWriter, &'static str) {
    match decimal {
        DecimalSeparator::Point => (CsvWriter::new(b','), "."),
        DecimalSeparator::Comma => (CsvWriter::new(b';'), ","),
    }
}

/// Writes a page of a file. `heading` names the entries' cells, and is given for the first page only.
pub fn to_csv(heading: Option<&[&str]>, entries: &[Entry], decimal: DecimalSeparator) -> Result<String, Error> {
    let (mut file, point) = csv_writer(decimal);
    if let Some(heading) = heading {
        file.texts(heading).texts(LAST_COLUMNS).end_row();
    }
    for entry in entries {
        for Taxed { rate, net, tax, .. } in &entry.amounts {
            let gross = net.plus(*tax).map_err(Error::internal)?;
            file.shopper_texts(&entry.cells)
                .texts([net.currency().code()])
                .numbers([rate.map(|(percent, _)| String::from(percent).replace('.', point)).unwrap_or_default()])
                .texts([rate.map_or("", |(_, code)| code)])
                .numbers([*net, *tax, gross].map(|money| money.amount().replace('.', point)))
                .texts([entry.test.to_string()])
                .end_row();
        }
    }
    Ok(format!("{}{}", heading.map_or("", |_| BYTE_ORDER_MARK), file.finish()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn refund(customer: &str) -> [Entry; 1] {
        let eur = |amount| Money::parse(amount, Currency::EUR).unwrap();
        let rate = Some(("5.5".parse().unwrap(), "S"));
        let amount = Taxed { rate, net: eur("10.00"), tax: eur("0.55"), owed_to: None }.negated().unwrap();
        [Entry { cells: vec![customer.to_owned()], amounts: vec![amount], test: false }]
    }

    #[test]
    fn text_is_never_a_formula_and_negative_amounts_stay_numbers() {
        assert_eq!(
            to_csv(Some(&["customer"]), &refund("=1+1, \"李\""), DecimalSeparator::Point).unwrap(),
            "\u{feff}customer,currency,tax_percent,vat_category,net,tax,gross,test\n\
             \"'=1+1, \"\"李\"\"\",EUR,5.5,S,-10.00,-0.55,-10.55,false\n"
        );
    }

    #[test]
    fn decimal_commas_come_with_semicolons() {
        let page = to_csv(None, &refund("A. Smith,=1"), DecimalSeparator::Comma).unwrap();
        assert_eq!(page, "A. Smith, =1;EUR;5,5;S;-10,00;-0,55;-10,55;false\n");
    }
}
