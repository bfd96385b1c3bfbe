//! An edit's change in shipping, from the cart service's quotes and the choice of staff. No I/O.

use cart_client::order_checks::OrderSummary;
use cart_client::order_edits::{EditDiscounts, EditShipping, EditShippingTerms, QuotedDiscounts, ShippingDiscount};
use domain::{DiscountTarget, Money, MoneyError, PricingContext, ShippingPart};
use orders_client::Order;
use orders_client::edits::EditOrder;
use pricing::{allocate, tax_on};
use products_client::MAX_PRICE_MINOR;
use service::Error;

use super::price::Stored;
use super::terms::{has_rates, is_taxed};
use crate::after_sale::sale::Sale;

/// The change in an order's shipping cost. Single amounts include tax if the order's prices do.
#[derive(Default)]
pub struct ShippingChange {
    pub proposed: Option<Money>,
    /// An increase, by tax rate.
    pub added: Vec<ShippingPart>,
    /// A decrease.
    pub refunded: Option<Money>,
}

/// Builds the request for the quotes. Errors: 422 for an entered amount that is out of range.
pub fn terms(
    order: &Order,
    context: PricingContext,
    [before, after]: [OrderSummary; 2],
    quotes: Option<&EditDiscounts>,
    entered: Option<Money>,
) -> Result<EditShippingTerms, Error> {
    let most = Money::from_minor(MAX_PRICE_MINOR, order.total.currency()).map_err(Error::internal)?;
    if entered.is_some_and(|it| it.currency() != most.currency() || it.minor().abs() > most.minor()) {
        return Err(Error::invalid("shipping_change", "out_of_range", format!("the change must be at most {most}")));
    }
    let (on_shipping, on_goods): (Vec<_>, Vec<_>) =
        order.discounts.iter().partition(|discount| discount.target == DiscountTarget::Shipping);
    // A discount that neither the shop nor an app offers any more stays as it was agreed.
    let with_agreed = |quotes: &EditDiscounts, quoted: &QuotedDiscounts| {
        let is_offered = |id| quotes.before.shipping.iter().chain(&quotes.after.shipping).any(|it| it.id == id);
        let agreed = on_shipping.iter().filter(|it| !is_offered(it.id));
        let agreed = agreed.map(|it| ShippingDiscount { id: it.id, percent: it.percent, amount: it.amount });
        Vec::from_iter(agreed.chain(quoted.shipping.iter().copied()))
    };
    let [discounts_before, discounts_after] =
        quotes.map(|it| [&it.before, &it.after].map(|quoted| with_agreed(it, quoted))).unwrap_or_default();
    let [discount_ids, shipping_discount_ids] = [on_goods, on_shipping].map(|all| all.iter().map(|it| it.id).collect());
    let (method_id, entered) = (order.shipping_method.as_ref().map(|it| it.id), entered.filter(|it| it.minor() > 0));
    Ok(EditShippingTerms {
        context,
        before,
        after,
        method_id,
        discount_ids,
        shipping_discount_ids,
        discounts_before,
        discounts_after,
        entered,
    })
}

/// Decides the change for a sale that is not edited yet. Errors: 422 for an increase that cannot be taxed.
pub fn decide(sale: &Sale, stored: &Stored, input: &EditOrder, quoted: &EditShipping) -> Result<ShippingChange, Error> {
    let (order, left) = (&sale.order, sale.shipping_left().minor());
    let money = |minor| Money::from_minor(minor, order.total.currency()).map_err(Error::internal);
    let proposed = quoted.change.filter(|_| input.return_id.is_none() && !stored.has_staff_shipping);
    let proposed = proposed.map(|change| money(change.minor().max(-left))).transpose()?;
    let amount = input.shipping_change.or(proposed).map_or(0, Money::minor);
    if amount <= 0 {
        return Ok(ShippingChange {
            proposed,
            added: Vec::new(),
            refunded: (amount < 0).then(|| money(-amount)).transpose()?,
        });
    }
    let untaxed = [ShippingPart { rate: None, gross: money(amount)?, tax: money(0)? }];
    let has_tax = |parts: &&[ShippingPart]| !parts.is_empty() && parts.iter().all(|part| part.rate.is_some());
    // Without a zone, the order's own shipping still has rates.
    let model = if is_taxed(order) {
        [&quoted.parts[..], &sale.shipping[..]].into_iter().find(has_tax)
    } else {
        Some(&untaxed[..])
    };
    let message = "the tax on shipping is unknown, because nothing is shipped or no shipping zone covers this order";
    let model = model.ok_or_else(|| Error::invalid("shipping_change", "invalid", message))?;
    let mut added = split_like(model, money(amount)?, stored.details.tax_included).map_err(Error::internal)?;
    // Tax lines must cover all of an order or none of it.
    added.iter_mut().filter(|_| !has_rates(order)).for_each(|part| part.rate = None);
    Ok(ShippingChange { proposed, added, refunded: None })
}

/// Divides an amount among the rates of `model`, in the same proportions, and taxes it.
fn split_like(model: &[ShippingPart], amount: Money, tax_included: bool) -> Result<Vec<ShippingPart>, MoneyError> {
    let on_top = |tax| if tax_included { 0 } else { tax };
    let weights = Vec::from_iter(model.iter().map(|part| part.gross.minor() - on_top(part.tax.minor())));
    let part = |(like, base): (&ShippingPart, i64)| {
        let (tax, currency) = (tax_on(base, like.rate.as_ref(), tax_included), amount.currency());
        let (gross, tax) = (Money::from_minor(base + on_top(tax), currency)?, Money::from_minor(tax, currency)?);
        Ok(ShippingPart { rate: like.rate.clone(), gross, tax })
    };
    model.iter().zip(allocate(amount.minor(), &weights)).filter(|(_, base)| *base > 0).map(part).collect()
}
