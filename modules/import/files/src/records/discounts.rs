//! Shopify's discounts. The export lacks their products and customers, so a discount that has any is disabled.

use cart_client::discounts::{DiscountTerms, MAX_CODE_CHARS};
use cart_client::imports::ImportedDiscount;
use domain::{DiscountTarget, Money, Percent};

use crate::IssueCode;
use crate::columns::Column;
use crate::issue::Rejection;
use crate::sheet::{Row, Sheet};
use crate::values::{describe, flag, invalid, is_any, keyword, missing, number, price, quantity, text, time};

const NAME_CHARS: usize = 100;

/// The meaning of `Type` or `Value Type`.
#[derive(Clone, Copy, PartialEq)]
enum Offer {
    AmountOff(Option<DiscountTarget>),
    Percentage,
    FixedAmount,
    FreeShipping,
    Unsupported,
}

const OFFERS: &[(&str, Offer)] = &[
    ("percentage", Offer::Percentage),
    ("fixed_amount", Offer::FixedAmount),
    ("amount_off", Offer::AmountOff(None)),
    ("amount_off_order", Offer::AmountOff(Some(DiscountTarget::Order))),
    ("amount_off_products", Offer::AmountOff(Some(DiscountTarget::Product))),
    ("free_shipping", Offer::FreeShipping),
    ("shipping", Offer::FreeShipping),
    ("buy_x_get_y", Offer::Unsupported),
    ("app", Offer::Unsupported),
    ("app_discount", Offer::Unsupported),
];
const CLASSES: &[(&str, DiscountTarget)] =
    &[("order", DiscountTarget::Order), ("product", DiscountTarget::Product), ("shipping", DiscountTarget::Shipping)];
/// With whether the discount is over.
const STATUSES: &[(&str, bool)] = &[("active", false), ("scheduled", false), ("expired", true), ("disabled", true)];
const COMBINATIONS: [Column; 3] =
    [Column::CombinesWithOrder, Column::CombinesWithProduct, Column::CombinesWithShipping];

/// How a file writes whole numbers. Only `30.0` and `30` tell a minimum amount from a minimum quantity, and a program
/// that saves the file again may write both the same way.
#[derive(Clone, Copy)]
pub(super) struct Notation {
    amounts_have_decimals: bool,
    counts_have_decimals: bool,
}

impl Notation {
    pub fn of(sheet: &Sheet) -> Notation {
        let has_decimals =
            |column| sheet.has(column) && sheet.rows().filter_map(|row| row.peek(column)).any(has_zero_decimals);
        let mut counts =
            [Column::TimesUsed, Column::UsageLimit, Column::OncePerCustomer].into_iter().chain(COMBINATIONS);
        Notation {
            amounts_have_decimals: has_decimals(Column::Value) || has_decimals(Column::Minimum),
            counts_have_decimals: counts.any(has_decimals),
        }
    }
}

fn has_zero_decimals(text: &str) -> bool {
    text.rsplit_once(['.', ',']).is_some_and(|(_, decimals)| matches!(decimals, "0" | "00"))
}

pub(super) fn name_column(row: Row<'_>) -> Column {
    if row.get(Column::DiscountCode).is_some() || !row.sheet.has(Column::Name) {
        Column::DiscountCode
    } else {
        Column::Name
    }
}

/// `number` tells apart discounts with one name.
pub(super) fn read(row: Row<'_>, notation: Notation, number: Option<usize>) -> Result<ImportedDiscount, Rejection> {
    let mut discount = offer(row)?;
    discount.used = count(row, Column::TimesUsed)?.unwrap_or(0).unsigned_abs();
    discount.terms.usage_limit = count(row, Column::UsageLimit)?;
    discount.terms.per_customer_limit = (flag(row, Column::OncePerCustomer, &[])? == Some(true)).then_some(1);
    discount.terms.combinable = is_combinable(row, discount.terms.target)?;
    discount.starts_at = time::read(row, Column::Start)?;
    discount.ends_at = time::read(row, Column::End)?;
    let has_ended = discount.ends_at.is_some_and(|end| end.date_naive() < row.sheet.options.today);
    discount.disabled = keyword(row, Column::Status, STATUSES)? == Some(true) && !has_ended;
    let mut audiences = [Column::CustomerSelection, Column::Context].into_iter().filter_map(|column| row.get(column));
    if audiences.any(|audience| !is_any(audience, &["all", "all customers", "everyone"])) {
        discount.unsupported.push("It is limited to some customers or markets, which the file does not name.".into());
    }
    set_name(row, number, &mut discount)?;
    set_minimum(row, notation, &mut discount)?;
    Ok(discount)
}

/// A discount with only its target and value.
fn offer(row: Row<'_>) -> Result<ImportedDiscount, Rejection> {
    let offers = [Column::RowType, Column::ValueType].map(|column| keyword(row, column, OFFERS));
    if offers.iter().any(|offer| matches!(offer, Ok(Some(Offer::Unsupported)))) {
        let message =
            "The file lacks the rules of buy X, get Y discounts and of apps' discounts. Create this one again.";
        return Err(Rejection::skipped(IssueCode::UnsupportedType, message));
    }
    let [offer, value_type] = offers;
    let (offer, value_type) = (offer?, value_type?);
    let is_free_shipping = [offer, value_type].contains(&Some(Offer::FreeShipping));
    let target = match offer {
        _ if is_free_shipping => Some(DiscountTarget::Shipping),
        Some(Offer::AmountOff(Some(target))) => Some(target),
        _ => keyword(row, Column::DiscountClass, CLASSES)?,
    };
    let mut discount = ImportedDiscount::new(DiscountTerms::new(target.unwrap_or(DiscountTarget::Order)));
    match value_type.or(offer) {
        _ if is_free_shipping => discount.terms.percent = Some(Percent::HUNDRED),
        Some(Offer::Percentage) => discount.terms.percent = Some(percent(row)?),
        Some(Offer::FixedAmount) => discount.terms.amount = Some(fixed_amount(row)?),
        _ => {
            return Err(Rejection::refused(
                IssueCode::MissingValue,
                "Write percentage or fixed_amount in \"Value Type\".",
            ));
        }
    }
    if discount.terms.percent == Some(Percent::ZERO) || discount.terms.amount.is_some_and(Money::is_zero) {
        return Err(Rejection::skipped(IssueCode::UnsupportedType, "The discount's value is 0."));
    }
    match target {
        None => discount.unsupported.push("The file does not say whether it is limited to some products.".into()),
        Some(DiscountTarget::Product) => discount.unsupported.push("The file does not name its products.".into()),
        Some(DiscountTarget::Shipping) => {
            row.notice(IssueCode::CheckValues, "The file has no limits on countries or rates, so it applies to all.")
        }
        Some(DiscountTarget::Order) => {}
    }
    Ok(discount)
}

fn percent(row: Row<'_>) -> Result<Percent, Rejection> {
    let number = number::read(row, Column::Value, Some)?.ok_or_else(|| missing(row, Column::Value))?;
    let percent = Percent::from_decimal(number.value.abs().round_dp(4)).filter(|_| is_any(&number.label, &["", "%"]));
    percent.ok_or_else(|| invalid(row, Column::Value, "is not a percentage from 0 to 100."))
}

fn fixed_amount(row: Row<'_>) -> Result<Money, Rejection> {
    let currency = row.sheet.options.currency;
    let money = price::money(row, Column::Value, currency)?.ok_or_else(|| missing(row, Column::Value))?;
    Money::from_minor(money.minor().abs(), currency).map_err(|_| invalid(row, Column::Value, "is too large."))
}

fn count(row: Row<'_>, column: Column) -> Result<Option<i32>, Rejection> {
    let Some(number) = quantity::whole_number(row, column)? else { return Ok(None) };
    let count = i32::try_from(number).ok().filter(|&count| count >= 0);
    count.map(Some).ok_or_else(|| invalid(row, column, "is negative. It must be 0 or more."))
}

/// In Prost a discount combines with all others or with none.
fn is_combinable(row: Row<'_>, target: DiscountTarget) -> Result<bool, Rejection> {
    // Shopify never combines two shipping discounts.
    let columns = if target == DiscountTarget::Shipping { &COMBINATIONS[..2] } else { &COMBINATIONS[..] };
    let flags = columns.iter().map(|&column| flag(row, column, &[])).collect::<Result<Vec<_>, _>>()?;
    let combines_with_all = flags.iter().all(|&flag| flag == Some(true));
    if !combines_with_all && flags.contains(&Some(true)) {
        row.notice(IssueCode::ValueIgnored, "It combined with some kinds of discounts, and now combines with none.");
    }
    Ok(combines_with_all)
}

/// One column has the codes and the titles of automatic discounts. Only a code can have usage limits.
fn set_name(row: Row<'_>, number: Option<usize>, discount: &mut ImportedDiscount) -> Result<(), Rejection> {
    let column = name_column(row);
    let name = text::line(row, text::digits(row, column), NAME_CHARS).ok_or_else(|| missing(row, column))?;
    if text::is_rounded(&name) {
        return Err(invalid(row, column, text::LOST_DIGITS));
    }
    let terms = &mut discount.terms;
    let is_title = name.contains(char::is_whitespace) || name.chars().count() > MAX_CODE_CHARS;
    if let Some(number) = number {
        terms.name = Some(format!("{} ({number})", text::cut(&name, NAME_CHARS - 10).unwrap_or(&name)));
        discount.unsupported.push("An older discount has its name. If it needs a code, add that first.".into());
    } else if is_title && column == Column::Name && terms.usage_limit.or(terms.per_customer_limit).is_none() {
        terms.name = Some(name);
        discount
            .unsupported
            .push("Its name suggests an automatic discount. If it needs a code, add that first.".into());
    } else {
        terms.code = Some(name);
    }
    Ok(())
}

fn set_minimum(row: Row<'_>, notation: Notation, discount: &mut ImportedDiscount) -> Result<(), Rejection> {
    let Some(text) = row.get(Column::Minimum).filter(|text| !is_any(text, &["none"])) else { return Ok(()) };
    let minimum = price::money(row, Column::Minimum, row.sheet.options.currency)?;
    let Some(minimum) = minimum.filter(|minimum| !minimum.is_zero()) else { return Ok(()) };
    if text.parse::<u32>().is_ok() && notation.amounts_have_decimals {
        discount.terms.min_quantity = count(row, Column::Minimum)?;
        row.notice(
            IssueCode::CheckValues,
            describe(row, Column::Minimum, "has no decimals, so it is a number of items."),
        );
        return Ok(());
    }
    discount.terms.min_subtotal = Some(minimum);
    let has_currency = text.contains(|c: char| !c.is_numeric() && !c.is_whitespace() && !".,'+Ee".contains(c));
    let is_amount =
        has_currency || !minimum.decimal().is_integer() || (has_zero_decimals(text) && !notation.counts_have_decimals);
    if !is_amount {
        let problem = "can be an amount or a number of items, because the file was saved again. Check the minimum.";
        discount.unsupported.push(describe(row, Column::Minimum, problem));
    }
    Ok(())
}
