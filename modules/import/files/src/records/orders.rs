//! Shopify's orders: a row for each item, with the order's name. One of them has the order's cells, and in a sorted
//! file it need not be the first.

use std::collections::HashMap;

use domain::{Currency, Money};
use orders_client::imported::{ImportedFulfillment, ImportedItem, ImportedPayment, OrderRecord};

use super::{Fault, address, at, repeated};
use crate::IssueCode;
use crate::columns::{Column, Side};
use crate::issue::Rejection;
use crate::sheet::Row;
use crate::values::{invalid, keyword, list, missing, price, quantity, text, time};

const ITEM_NAME_CHARS: usize = 1000;

const PAYMENTS: &[(&str, ImportedPayment)] = &[
    ("paid", ImportedPayment::Paid),
    ("pending", ImportedPayment::Pending),
    ("authorized", ImportedPayment::Pending),
    ("unpaid", ImportedPayment::Pending),
    ("due", ImportedPayment::Pending),
    ("overdue", ImportedPayment::Pending),
    ("partially_paid", ImportedPayment::PartiallyPaid),
    ("partially_refunded", ImportedPayment::PartiallyRefunded),
    ("refunded", ImportedPayment::Refunded),
    ("voided", ImportedPayment::Voided),
    ("expired", ImportedPayment::Voided),
];

const FULFILLMENTS: &[(&str, ImportedFulfillment)] = &[
    ("fulfilled", ImportedFulfillment::Fulfilled),
    ("partial", ImportedFulfillment::PartiallyFulfilled),
    ("partially_fulfilled", ImportedFulfillment::PartiallyFulfilled),
    ("unfulfilled", ImportedFulfillment::Unfulfilled),
    ("pending", ImportedFulfillment::Unfulfilled),
    ("restocked", ImportedFulfillment::Unfulfilled),
    ("scheduled", ImportedFulfillment::Unfulfilled),
    ("on_hold", ImportedFulfillment::Unfulfilled),
    ("in_progress", ImportedFulfillment::Unfulfilled),
    ("not_eligible", ImportedFulfillment::Unfulfilled),
    ("null", ImportedFulfillment::Unfulfilled),
];

fn has_order_cells(row: &Row<'_>) -> bool {
    row.peek(Column::Total).or(row.peek(Column::FinancialStatus)).is_some()
}

/// The total of an order that is refused, if it can be read.
pub(super) fn total(rows: &[Row<'_>]) -> Option<Money> {
    let head = rows.iter().copied().find(has_order_cells).filter(|row| row.check_width().is_ok())?;
    price::money(head, Column::Total, currency(head).ok()?).ok()?
}

pub(super) fn read(rows: &[Row<'_>]) -> Result<OrderRecord, Fault> {
    let head = rows.iter().copied().find(has_order_cells).ok_or_else(|| {
        let message = "No row with this name has the order's total. Check that the file is complete.";
        (rows[0].line(), Rejection::refused(IssueCode::MissingParent, message))
    })?;
    let mut order = order(head).map_err(at(head))?;
    let currency = order.total.currency();
    let mut item_discounts = 0;
    for row in without_repeats(head, rows)? {
        order.items.extend(item(row, currency).map_err(at(row))?);
        item_discounts += minor(amount(row, Column::ItemDiscount, currency).map_err(at(row))?);
    }
    check_items(&order, head, rows).map_err(at(head))?;
    let duties = amount(head, Column::Duties, currency).map_err(at(head))?;
    if !duties.is_zero() {
        order.items.push(ImportedItem { name: "Duties".to_owned(), sku: None, quantity: 1, total: duties });
    }
    reconcile(&mut order, head, item_discounts);
    Ok(order)
}

/// Joined exports can have an order several times. Order cells that were filled down are no repeat.
fn without_repeats<'a>(head: Row<'a>, rows: &[Row<'a>]) -> Result<Vec<Row<'a>>, Fault> {
    use Column::{CancelledAt, CreatedAt, Email, FinancialStatus, FulfillmentStatus, Refunded, Total};
    let item = |row: Row<'a>| {
        [Column::ItemName, Column::Sku, Column::ItemQuantity, Column::Price].map(|column| row.peek(column))
    };
    let mut copies = 1_usize;
    for row in rows.iter().copied().filter(has_order_cells).skip(1) {
        let differs = |column| row.peek(column).is_some_and(|text| Some(text) != head.peek(column));
        if [Email, CreatedAt, Total, FinancialStatus, FulfillmentStatus, Refunded, CancelledAt].into_iter().any(differs)
        {
            return Err((row.line(), repeated(row, head)));
        }
        if item(row) == item(head) {
            row.notice(
                IssueCode::DuplicateRecord,
                format!("The order of line {} is repeated, and imported once.", head.line()),
            );
            copies += 1;
        }
    }
    let mut counts: HashMap<_, usize> = HashMap::new();
    let mut kept = rows.to_vec();
    kept.retain(|&row| counts.entry(item(row)).and_modify(|count| *count += 1).or_insert(0).is_multiple_of(copies));
    Ok(kept)
}

pub(super) fn currency(row: Row<'_>) -> Result<Currency, Rejection> {
    if !row.sheet.has(Column::Currency) {
        return Ok(row.sheet.options.currency);
    }
    let code = row.get(Column::Currency).ok_or_else(|| missing(row, Column::Currency))?;
    code.to_uppercase().parse().map_err(|_| invalid(row, Column::Currency, "is not a currency code such as EUR."))
}

/// An empty cell is zero.
pub(super) fn amount(row: Row<'_>, column: Column, currency: Currency) -> Result<Money, Rejection> {
    let money = price::money(row, column, currency)?.unwrap_or(Money::zero(currency));
    if money.is_negative() { Err(invalid(row, column, "is negative. It must be 0 or more.")) } else { Ok(money) }
}

/// The order without its items.
fn order(row: Row<'_>) -> Result<OrderRecord, Rejection> {
    if let Some(column) = [Column::Name, Column::Total].into_iter().find(|&column| row.get(column).is_none()) {
        return Err(missing(row, column));
    }
    let name = text::digits(row, Column::Name);
    if text::is_rounded(name) {
        return Err(invalid(row, Column::Name, text::LOST_DIGITS));
    }
    let currency = currency(row)?;
    let total = amount(row, Column::Total, currency)?;
    let payment = keyword(row, Column::FinancialStatus, PAYMENTS)?.or(total.is_zero().then_some(ImportedPayment::Paid));
    let payment = payment.ok_or_else(|| missing(row, Column::FinancialStatus))?;
    let is_refund_implied = payment == ImportedPayment::Refunded && row.get(Column::Refunded).is_none();
    Ok(OrderRecord {
        key: name.to_owned(),
        number: name.to_owned(),
        placed_at: time::read(row, Column::CreatedAt)?.ok_or_else(|| missing(row, Column::CreatedAt))?,
        customer_source_id: None,
        email: row.get(Column::Email).map(str::to_owned),
        phone: text::intact(row, Column::Phone),
        payment,
        fulfillment: keyword(row, Column::FulfillmentStatus, FULFILLMENTS)?.unwrap_or(ImportedFulfillment::Unfulfilled),
        is_cancelled: time::written(row, Column::CancelledAt)?.is_some(),
        items: Vec::new(),
        discount: amount(row, Column::DiscountAmount, currency)?,
        shipping: amount(row, Column::ShippingPrice, currency)?,
        tax: amount(row, Column::Taxes, currency)?,
        tax_included: false,
        total,
        refunded: if is_refund_implied { total } else { amount(row, Column::Refunded, currency)? },
        discount_codes: list::tags(row, list::items(text::digits(row, Column::DiscountCode))),
        shipping_method: text::short(row, Column::ShippingMethod),
        payment_method: text::short(row, Column::PaymentMethod),
        shipping_address: address::read(row, Side::Shipping),
        billing_address: address::read(row, Side::Billing),
        note: text::note(row),
    })
}

/// `None` for the row of an order without items.
fn item(row: Row<'_>, currency: Currency) -> Result<Option<ImportedItem>, Rejection> {
    if has_order_cells(&row)
        && [Column::ItemName, Column::ItemQuantity, Column::Price].iter().all(|&column| row.get(column).is_none())
    {
        return Ok(None);
    }
    let units = quantity::whole_number(row, Column::ItemQuantity)?.ok_or_else(|| missing(row, Column::ItemQuantity))?;
    let quantity = u32::try_from(units).map_err(|_| invalid(row, Column::ItemQuantity, "is negative."))?;
    let price = price::money(row, Column::Price, currency)?.ok_or_else(|| missing(row, Column::Price))?;
    let name = row.get(Column::ItemName).and_then(|name| text::line(row, name, ITEM_NAME_CHARS));
    Ok(Some(ImportedItem {
        name: name.ok_or_else(|| missing(row, Column::ItemName))?,
        sku: text::intact(row, Column::Sku),
        quantity,
        total: price.times(quantity).map_err(|_| invalid(row, Column::Price, "is too large."))?,
    }))
}

fn minor(money: Money) -> i128 {
    money.minor().into()
}

fn items_minor(order: &OrderRecord) -> i128 {
    order.items.iter().map(|item| minor(item.total)).sum()
}

/// Refuses the last order of a file that was cut off between two of its rows.
fn check_items(order: &OrderRecord, head: Row<'_>, rows: &[Row<'_>]) -> Result<(), Rejection> {
    let subtotal = amount(head, Column::Subtotal, order.total.currency())?;
    // The last row of such a file may have only the start of the name.
    let last = head.sheet.rows().rev().take(2).find(|row| row.check_width().is_ok()).map(Row::line);
    let was_edited = order.items.iter().any(|item| item.quantity == 0);
    if items_minor(order) < minor(subtotal) && !was_edited && rows.iter().any(|row| Some(row.line()) == last) {
        return Err(invalid(
            head,
            Column::Subtotal,
            "is more than the order's items cost. If the file is complete, clear this cell.",
        ));
    }
    Ok(())
}

/// The file says neither whether prices include the tax, nor whether the discount includes those of the items. This
/// takes the reading that gives the total.
fn reconcile(order: &mut OrderRecord, head: Row<'_>, item_discounts: i128) {
    let tax = minor(order.tax);
    let added = minor(order.total) - (items_minor(order) - minor(order.discount) + minor(order.shipping));
    let found = [0, item_discounts].into_iter().find(|further| [tax, 0].contains(&(added + further)));
    let discount = found.and_then(|further| i64::try_from(minor(order.discount) + further).ok());
    match discount.and_then(|discount| Money::from_minor(discount, order.total.currency()).ok()) {
        Some(discount) => order.discount = discount,
        None => {
            let message =
                "The amounts do not add up to the total, as in an edited order. They are imported as written.";
            head.notice(IssueCode::CheckValues, message);
        }
    }
    let subtotal = || price::money(head, Column::Subtotal, order.total.currency()).ok().flatten();
    let added = match found {
        Some(further) => added + further,
        None => subtotal().map_or(added, |subtotal| minor(order.total) - minor(subtotal) - minor(order.shipping)),
    };
    order.tax_included = added.abs() < (added - tax).abs();
}
