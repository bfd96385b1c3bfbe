//! The arithmetic of the sales reports, and their CSV files.

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap};

use chrono::{DateTime, SecondsFormat, TimeDelta, TimeZone, Utc};
use domain::{Currency, Money, MoneyError};
use orders_client::books::DecimalSeparator;
use orders_client::breakdown::{SalesBreakdown, SalesDimension, SalesRow};
use orders_client::tax_report::TaxPeriod;
use products_client::headings::VariantHeadings;
use rust_decimal::{Decimal, RoundingStrategy};
use spreadsheets::BYTE_ORDER_MARK;

use crate::accounting::books::model::csv_writer;
use crate::record::model::start_of;

/// The position of the discounts in [`Amounts::sums`].
const DISCOUNTS: usize = 1;

/// The figures of some entries.
#[derive(Default, Clone, Copy)]
pub struct Amounts {
    pub orders: i64,
    pub units: i64,
    /// Goods, discounts, credited and exchanges, as in the summary's `Sums`.
    pub sums: [Decimal; 4],
}

impl Amounts {
    fn plus(self, other: &Amounts) -> Amounts {
        let sums = std::array::from_fn(|at| self.sums[at] + other.sums[at]);
        Amounts { orders: self.orders + other.orders, units: self.units + other.units, sums }
    }

    /// The sums must be whole minor units.
    fn row(&self, (key, name, sku): Heading, by: SalesDimension, currency: Currency) -> Result<SalesRow, MoneyError> {
        let [goods, discounts, credited, exchanges] = self.sums;
        let money = |amount| Money::from_decimal(amount, currency);
        Ok(SalesRow {
            key,
            name,
            sku,
            orders: (!is_by_line(by)).then_some(self.orders),
            units: is_by_line(by).then_some(self.units),
            gross_sales: money(goods - exchanges + discounts)?,
            discounts: money(discounts)?,
            refunds: money(credited - exchanges)?,
            net_sales: money(goods - credited)?,
        })
    }
}

/// A row's key, name and SKU.
type Heading = (Option<String>, Option<String>, Option<String>);

/// Entries that belong in the same row.
pub struct Group {
    pub currency: Currency,
    /// False if they are unassigned.
    pub is_known: bool,
    pub key: Option<String>,
    pub name: Option<String>,
    pub sku: Option<String>,
    pub amounts: Amounts,
}

impl Group {
    /// Names a variant, or replaces it by its product or category. A product that the catalogue lacks keeps its name in the order.
    pub fn list_under(&mut self, by: SalesDimension, variants: &HashMap<String, VariantHeadings>) {
        (self.key, self.name) = match (self.key.as_ref().and_then(|id| variants.get(id)), by) {
            (Some(it), SalesDimension::Product) => (Some(it.group_id.to_string()), Some(it.group_name.clone())),
            (Some(it), SalesDimension::Variant) => {
                self.sku.clone_from(&it.sku);
                (self.key.take(), it.name.clone().or(self.name.take()))
            }
            (None, SalesDimension::Product | SalesDimension::Variant) => (None, self.name.take()),
            (Some(it), _) => it.category_id.map_or((None, None), |id| (Some(id.to_string()), it.category_name.clone())),
            (None, _) => (None, None),
        };
    }
}

/// Whether a report splits orders into their lines.
pub fn is_by_line(by: SalesDimension) -> bool {
    matches!(by, SalesDimension::Product | SalesDimension::Variant | SalesDimension::Category)
}

/// A day or an hour of a report.
pub struct Bucket {
    pub start: DateTime<Utc>,
    pub key: String,
    pub name: Option<String>,
}

/// Divides a period into its days or hours, whose keys sort by time. Other dimensions have no buckets.
pub fn buckets(by: SalesDimension, TaxPeriod { from, to }: TaxPeriod, zone: &impl TimeZone) -> Vec<Bucket> {
    let days = from.iter_days().take_while(|day| *day <= to);
    match by {
        SalesDimension::Day => {
            days.map(|day| Bucket { start: start_of(day, zone), key: day.to_string(), name: None }).collect()
        }
        SalesDimension::Hour => {
            let hours = days.flat_map(|day| {
                let (start, end) = (start_of(day, zone), start_of(day + TimeDelta::days(1), zone));
                (0..).map(move |hour| start + TimeDelta::hours(hour)).take_while(move |hour| *hour < end)
            });
            let bucket = |start: DateTime<Utc>| Bucket {
                start,
                key: start.to_rfc3339_opts(SecondsFormat::Secs, true),
                name: Some(start.with_timezone(zone).fixed_offset().format("%F %R %:z").to_string()),
            };
            hours.map(bucket).collect()
        }
        _ => Vec::new(),
    }
}

/// Builds one report per currency, with up to `first` rows. The groups must add up to the books.
pub fn reports(mut groups: Vec<Group>, by: SalesDimension, first: usize) -> Result<Vec<SalesBreakdown>, MoneyError> {
    groups.sort_by(|a, b| a.currency.code().cmp(b.currency.code()));
    groups.chunk_by(|a, b| a.currency == b.currency).map(|groups| report(groups, by, first)).collect()
}

fn report(groups: &[Group], by: SalesDimension, first: usize) -> Result<SalesBreakdown, MoneyError> {
    let currency = groups[0].currency;
    let (mut known, mut unknown) = (BTreeMap::<Heading, Amounts>::new(), Amounts::default());
    for Group { is_known, key, name, sku, amounts, .. } in groups {
        // Staff name their discount in each order. It has the nil id.
        let heading = match key.as_deref() {
            Some("00000000-0000-0000-0000-000000000000") => (key.clone(), Some("Manual discount".into()), None),
            _ => (key.clone(), name.clone(), sku.clone()),
        };
        let sum = if *is_known { known.entry(heading).or_default() } else { &mut unknown };
        *sum = sum.plus(amounts);
    }
    let mut total = known.values().fold(unknown, Amounts::plus);
    total.sums = total.sums.map(|sum| rounded(sum, currency));
    if is_by_line(by) {
        // The books round each order's discounts to four decimals. The unknown group has the count of all orders.
        let is_rounding = unknown.sums[DISCOUNTS].abs() <= Decimal::new(5, 5) * Decimal::from(unknown.orders);
        if is_rounding && rounded(unknown.sums[0], currency).is_zero() {
            unknown.sums[DISCOUNTS] = Decimal::ZERO;
        }
        unknown.orders = 0;
    }
    let is_empty = unknown.orders == 0 && unknown.sums.iter().all(|sum| rounded(*sum, currency).is_zero());
    let mut unassigned = (!is_empty).then_some(unknown);
    for (at, target) in total.sums.into_iter().enumerate() {
        round_to(target, known.values_mut().chain(&mut unassigned).map(|it| &mut it.sums[at]).collect(), currency);
    }

    let mut rows = Vec::from_iter(known);
    if !matches!(by, SalesDimension::Day | SalesDimension::Hour) {
        rows.sort_by_key(|(_, Amounts { sums: [goods, _, credited, _], .. })| Reverse(*goods - *credited));
    }
    let row_count = i64::try_from(rows.len()).unwrap_or(i64::MAX);
    let others = rows.split_off(first.min(rows.len())).into_iter().map(|(_, it)| it).reduce(|sum, it| sum.plus(&it));
    let sum_row = |amounts: Amounts| amounts.row((None, None, None), by, currency);
    Ok(SalesBreakdown {
        rows: rows.into_iter().map(|(heading, it)| it.row(heading, by, currency)).collect::<Result<_, _>>()?,
        row_count,
        others: others.map(sum_row).transpose()?,
        unassigned: unassigned.map(sum_row).transpose()?.map(|row| SalesRow { units: None, ..row }),
        total: sum_row(total)?,
    })
}

/// Rounds as the summary does. The first step removes what divisions have lost, which could tip half a cent.
fn rounded(amount: Decimal, currency: Currency) -> Decimal {
    amount.round_dp(8).round_dp_with_strategy(currency.digits(), RoundingStrategy::MidpointAwayFromZero)
}

/// Rounds amounts so that they add up to `target`. The difference goes to those that rounding moved furthest the other
/// way, and not to a zero while there are others.
fn round_to(target: Decimal, mut amounts: Vec<&mut Decimal>, currency: Currency) {
    if amounts.iter().any(|amount| !amount.is_zero()) {
        amounts.retain(|amount| !amount.is_zero());
    }
    let mut missing = target - amounts.iter().map(|amount| rounded(**amount, currency)).sum::<Decimal>();
    let step = Decimal::new(if missing.is_sign_negative() { -1 } else { 1 }, currency.digits());
    amounts.sort_by_cached_key(|amount| (rounded(**amount, currency) - **amount) / step);
    for (left, amount) in (1..=amounts.len()).rev().zip(amounts) {
        let share = (missing / step / Decimal::from(left)).ceil() * step;
        *amount = rounded(*amount, currency) + share;
        missing -= share;
    }
}

/// Writes all rows of the reports, each currency's followed by its unassigned amounts.
pub fn to_csv(reports: &[SalesBreakdown], by: SalesDimension, decimal: DecimalSeparator) -> String {
    let (mut file, point) = csv_writer(decimal);
    file.texts(["key", "name", "currency", "orders", "units", "gross_sales", "discounts", "refunds", "net_sales"]);
    if by == SalesDimension::Variant {
        file.texts(["sku"]);
    }
    file.end_row();
    let nameless = match by {
        SalesDimension::Category => "No category",
        SalesDimension::Country => "No country",
        SalesDimension::Discount => "No discount",
        _ => "",
    };
    for report in reports {
        let rows = report.rows.iter().map(|row| (row, if row.key.is_none() { nameless } else { "" }));
        for (row, fallback) in rows.chain(report.unassigned.iter().map(|row| (row, "Unassigned"))) {
            let amounts = [row.gross_sales, row.discounts, row.refunds, row.net_sales];
            file.shopper_texts([row.key.as_deref().unwrap_or_default(), row.name.as_deref().unwrap_or(fallback)])
                .texts([row.net_sales.currency().code()])
                .numbers([row.orders, row.units].map(|count| count.map(|it| it.to_string()).unwrap_or_default()))
                .numbers(amounts.map(|money| money.amount().replace('.', point)));
            if by == SalesDimension::Variant {
                file.shopper_texts([row.sku.as_deref().unwrap_or_default()]);
            }
            file.end_row();
        }
    }
    format!("{BYTE_ORDER_MARK}{}", file.finish())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn group(name: Option<&str>, orders: i64, sums: [&str; 4]) -> Group {
        let amounts = Amounts { orders, units: i64::from(name.is_some()), sums: sums.map(|sum| sum.parse().unwrap()) };
        Group {
            currency: Currency::EUR,
            is_known: name.is_some(),
            key: None,
            name: name.map(str::to_owned),
            sku: None,
            amounts,
        }
    }

    #[test]
    fn rounding_stays_in_the_rows_and_text_stays_text() {
        let groups = vec![
            group(Some("=Tea"), 0, ["10", "0.334", "0", "0"]),
            group(Some("Jug"), 0, ["30", "0", "5", "2"]),
            group(Some("Cup"), 0, ["20", "0.333", "0", "0"]),
            group(None, 1000, ["0", "0.03", "0", "0"]),
        ];
        let reports = reports(groups, SalesDimension::Product, usize::MAX).unwrap();
        assert_eq!(reports[0].total.discounts.amount(), "0.70");
        assert_eq!(
            Vec::from_iter(to_csv(&reports, SalesDimension::Product, DecimalSeparator::Comma).lines().skip(1)),
            [
                ";Jug;EUR;;1;28,00;0,00;3,00;25,00",
                ";Cup;EUR;;1;20,35;0,35;0,00;20,00",
                ";'=Tea;EUR;;1;10,35;0,35;0,00;10,00"
            ]
        );
    }

    #[test]
    fn a_day_has_the_hours_of_the_shops_clock() {
        let shop = shop_settings::Shop { time_zone: "Europe/Berlin".parse().unwrap(), ..Default::default() };
        let hours = |day: &str| {
            let day = day.parse().unwrap();
            buckets(SalesDimension::Hour, TaxPeriod { from: day, to: day }, &shop.time_zone)
        };
        let names = |hours: &[Bucket]| Vec::from_iter(hours.iter().map(|hour| hour.name.clone().unwrap()));
        let (spring, autumn) = (hours("2027-03-28"), hours("2027-10-31"));
        assert_eq!((spring.len(), autumn.len()), (23, 25));
        assert_eq!(names(&spring[1..3]), ["2027-03-28 01:00 +01:00", "2027-03-28 03:00 +02:00"]);
        assert_eq!(names(&autumn[2..4]), ["2027-10-31 02:00 +02:00", "2027-10-31 02:00 +01:00"]);
        assert_eq!(autumn[0].key, "2027-10-30T22:00:00Z");
    }

    #[test]
    fn a_variants_row_has_its_present_name_and_its_sku() {
        let (product_id, group_id) = (domain::ProductId::new(), domain::ProductGroupId::new());
        let (name, sku) = (Some("Cap - S".to_owned()), Some("=CAP-S".to_owned()));
        let group_name = "Cap".to_owned();
        let found =
            VariantHeadings { product_id, name, sku, group_id, group_name, category_id: None, category_name: None };
        let mut sold = Group { key: Some(product_id.to_string()), ..group(Some("Hat - S"), 0, ["10", "0", "0", "0"]) };
        sold.list_under(SalesDimension::Variant, &HashMap::from([(product_id.to_string(), found)]));
        let reports = reports(vec![sold], SalesDimension::Variant, 1).unwrap();
        let file = to_csv(&reports, SalesDimension::Variant, DecimalSeparator::Comma);
        assert!(file.contains(";net_sales;sku"), "{file}");
        assert_eq!(file.lines().nth(1).unwrap(), format!("{product_id};Cap - S;EUR;;1;10,00;0,00;0,00;10,00;'=CAP-S"));
    }

    #[test]
    fn rows_beyond_the_first_are_summed_apart_from_the_unassigned() {
        let groups = [Some("a"), Some("b"), Some("c"), None].map(|name| group(name, 1, ["3.3333", "0", "0", "0"]));
        let report = reports(groups.into(), SalesDimension::Discount, 1).unwrap().remove(0);
        let rows = [&report.rows[0], &report.others.unwrap(), &report.unassigned.unwrap(), &report.total]
            .map(|row| format!("{} {}", row.orders.unwrap(), row.net_sales.amount()));
        assert_eq!((report.row_count, rows.join(", ").as_str()), (3, "1 3.34, 2 6.66, 1 3.33, 4 13.33"));
    }
}
