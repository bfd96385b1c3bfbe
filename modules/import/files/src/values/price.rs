//! Prices, compare-at prices and sale prices.

use catalogue_values::limits;
use catalogue_values::number::is_sign_of;
use domain::{Currency, Money};
use rust_decimal::{Decimal, RoundingStrategy};

use super::{date, describe, ignore, invalid, number};
use crate::columns::Column;
use crate::issue::Rejection;
use crate::sheet::{Row, Sheet};
use crate::{Field, Format, IssueCode, Sale};

/// A row's `price` and `compare_at_price`.
pub(crate) type Prices = (Option<Money>, Field<Money>);

/// Whether the file leaves the regular prices to the shop.
pub(crate) fn has_only_sale_prices(sheet: &Sheet) -> bool {
    sheet.has(Column::SalePrice) && !sheet.has(Column::Price) && !sheet.has(Column::RegionPrice)
}

/// The price apart from a [`sale`] with dates, and the struck-out one. Skips the row if its price cell is empty.
pub(crate) fn read(row: Row<'_>, currency: Currency) -> Result<Prices, Rejection> {
    let regular = match amount(row, Column::Price, currency)? {
        None => amount(row, Column::RegionPrice, currency)?,
        price => price,
    };
    if regular.is_none() && (row.sheet.has(Column::Price) || row.sheet.has(Column::RegionPrice)) {
        return Err(Rejection::skipped(IssueCode::NoPrice, "The row has no price. Add one to import it."));
    }
    if let Some(sale) = amount(row, Column::SalePrice, currency)? {
        if regular.is_some_and(|regular| sale.minor() > regular.minor()) {
            ignore(row, Column::SalePrice, "is higher than the regular price.");
        } else {
            match date::sale_period(row)? {
                None => ignore(row, Column::SalePrice, "is for a sale that has ended."),
                Some([None, None]) if regular != Some(sale) => {
                    return Ok((Some(sale), regular.map_or(Field::Absent, Field::Value)));
                }
                Some(_) => {}
            }
        }
    }
    let compare_at = match amount(row, Column::CompareAtPrice, currency)? {
        Some(compare_at) if compare_at.minor() > regular.map_or(0, Money::minor) => Field::Value(compare_at),
        Some(compare_at) => {
            // Zero and the price itself are common ways to say that there is no reduction.
            if !compare_at.is_zero() && Some(compare_at) != regular {
                ignore(row, Column::CompareAtPrice, "is lower than the price.");
            }
            Field::Empty
        }
        None if row.sheet.has(Column::CompareAtPrice) => Field::Empty,
        None if row.sheet.has(Column::SalePrice) && regular.is_some() => Field::Empty,
        None => Field::Absent,
    };
    Ok((regular, compare_at))
}

/// The sale with dates, in a row that [`read`] has accepted with this price.
pub(crate) fn sale(row: Row<'_>, currency: Currency, regular: Option<Money>) -> Field<Sale> {
    let read = || {
        let [starts_at, ends_at] = date::sale_period(row).ok()?.filter(|period| *period != [None, None])?;
        let value = decimal(row, Column::SalePrice, currency).ok()??;
        let rounded = value.round_dp_with_strategy(currency.digits(), RoundingStrategy::MidpointAwayFromZero);
        let price = Money::from_decimal(rounded, currency).ok()?;
        regular.is_none_or(|regular| price.minor() < regular.minor()).then_some(Sale { price, starts_at, ends_at })
    };
    if row.sheet.has(Column::SalePrice) {
        row.peek(Column::SalePrice).and_then(|_| read()).into()
    } else {
        Field::Absent
    }
}

/// The cost per unit. An invalid one is only a notice.
pub(crate) fn cost(row: Row<'_>, currency: Currency) -> Field<Money> {
    let cost = amount(row, Column::Cost, currency).inspect_err(|rejection| {
        row.notice(IssueCode::ValueIgnored, format!("{} The value is not imported.", rejection.message));
    });
    cost.ok().filter(|_| row.sheet.has(Column::Cost)).map_or(Field::Absent, Field::from)
}

fn decimal(row: Row<'_>, column: Column, currency: Currency) -> Result<Option<Decimal>, Rejection> {
    let digits = currency.digits();
    let fallback = |written| match digits {
        0 => number::for_whole_numbers(row, column, written),
        3 => Some(written),
        _ => None,
    };
    let Some(number) = number::read(row, column, fallback)? else { return Ok(None) };
    if !is_sign_of(&number.label, currency) {
        let problem = format!("is not an amount in {currency}. Write only the number, or choose the file's currency.");
        return Err(invalid(row, column, &problem));
    }
    Ok(Some(number.value))
}

/// An amount that is not a product's price, so it can be negative or very large.
pub(crate) fn money(row: Row<'_>, column: Column, currency: Currency) -> Result<Option<Money>, Rejection> {
    let money =
        decimal(row, column, currency)?.map(|value| Money::from_decimal(round(row, column, value, currency), currency));
    money.transpose().map_err(|_| invalid(row, column, "is too large."))
}

fn amount(row: Row<'_>, column: Column, currency: Currency) -> Result<Option<Money>, Rejection> {
    let Some(value) = decimal(row, column, currency)? else { return Ok(None) };
    if value.is_sign_negative() {
        return Err(invalid(row, column, "is negative. A price must be 0 or more."));
    }
    let digits = currency.digits();
    // Other shops store net prices with more digits. In a list made for Prost they are a mistake.
    if value.scale() > digits && row.sheet.layout.format == Format::Prost {
        return Err(invalid(
            row,
            column,
            &format!("has more than the {digits} decimal places of {currency}. Round it."),
        ));
    }
    let money = Money::from_decimal(round(row, column, value, currency), currency).ok();
    money.filter(|money| money.minor() <= limits::PRICE_MINOR).map(Some).ok_or_else(|| {
        let highest = limits::PRICE_MINOR / 10_i64.pow(digits);
        invalid(row, column, &format!("is above the highest price, {highest} {currency}."))
    })
}

fn round(row: Row<'_>, column: Column, value: Decimal, currency: Currency) -> Decimal {
    let digits = currency.digits();
    let rounded = value.round_dp_with_strategy(digits, RoundingStrategy::MidpointAwayFromZero);
    if rounded != value {
        let problem =
            format!("has more than the {digits} decimal places of {currency}. It is rounded to {rounded} {currency}.");
        row.notice(IssueCode::PriceRounded, describe(row, column, &problem));
    }
    rounded
}
