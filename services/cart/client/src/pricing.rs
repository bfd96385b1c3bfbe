//! Tax and total of a checkout. Cart computes them at checkout, and orders again if a price has fallen since.

use events::{CartCheckoutInitiated, Charges, Money, MoneyError, ProductPrice, TaxRate};

use crate::Quote;

const HUNDRED_PERCENT: i64 = 100_000;

impl Quote {
    /// Computes tax and total. The tax is rounded once, half up, on goods and shipping together.
    pub fn new(subtotal: Money, shipping_total: Money, tax: TaxRate) -> Result<Quote, MoneyError> {
        let (gross, nothing) = (subtotal.plus(shipping_total)?, Money::zero(subtotal.currency()));
        let rate = i64::from(tax.thousandths);
        let (tax_total, included_tax) = match tax.included {
            true => (nothing, share(gross, rate, HUNDRED_PERCENT + rate)?),
            false => (share(gross, rate, HUNDRED_PERCENT)?, nothing),
        };
        Ok(Quote { charges: Charges { shipping_total, tax_total, included_tax }, total: gross.plus(tax_total)? })
    }
}

/// Returns the checkout with those of `prices` that are lower than its own, and with the resulting tax and total.
///
/// The shipping cost stays as agreed, also below the limit for free shipping. So no amount ever rises.
pub fn with_lower_prices(
    agreed: &CartCheckoutInitiated,
    prices: &[ProductPrice],
) -> Result<CartCheckoutInitiated, MoneyError> {
    let mut lowered = agreed.clone();
    let currency = agreed.total.currency();
    let mut subtotal = Money::zero(currency);
    for line in &mut lowered.lines {
        let current = prices.iter().find(|price| price.product_id == line.product_id).map(|price| price.unit_price);
        let is_lower =
            |price: &Money| price.currency() == currency && (0..line.unit_price.minor()).contains(&price.minor());
        line.unit_price = current.filter(is_lower).unwrap_or(line.unit_price);
        subtotal = subtotal.plus(line.unit_price.times(line.quantity)?)?;
    }
    if lowered.lines == agreed.lines {
        return Ok(lowered);
    }
    let quote = match agreed.tax_rate {
        Some(rate) => Quote::new(subtotal, agreed.due().shipping_total, rate)?,
        None => in_proportion(agreed, subtotal)?,
    };
    lowered.charges = agreed.charges.and(Some(quote.charges));
    lowered.total = quote.total;
    Ok(lowered)
}

/// Scales the tax of a checkout without a tax rate: one that has no tax, or that an earlier release started.
fn in_proportion(agreed: &CartCheckoutInitiated, subtotal: Money) -> Result<Quote, MoneyError> {
    let Charges { shipping_total, tax_total, included_tax } = agreed.due();
    let (gross, before) = (subtotal.plus(shipping_total)?, agreed.total.minus(tax_total)?);
    let scaled = |tax| share(tax, gross.minor(), before.minor().max(1));
    let charges = Charges { shipping_total, tax_total: scaled(tax_total)?, included_tax: scaled(included_tax)? };
    Ok(Quote { total: gross.plus(charges.tax_total)?, charges })
}

/// Computes `amount * parts / whole`, rounded half up. No argument may be negative.
fn share(amount: Money, parts: i64, whole: i64) -> Result<Money, MoneyError> {
    let (parts, whole) = (i128::from(parts), i128::from(whole));
    let minor = (2 * i128::from(amount.minor()) * parts + whole) / (2 * whole);
    Money::from_minor(i64::try_from(minor).map_err(|_| MoneyError::OutOfRange)?, amount.currency())
}
