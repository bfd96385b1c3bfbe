//! The choice of the discounts whose amounts convert to a cart's currency. No I/O.

use std::borrow::Cow;

use domain::{Currency, DiscountValue, ExchangeRates};
use pricing::Discount;

/// Converts discounts to the currency `to`. An automatic discount keeps its currency, so that pricing skips it, if that
/// is not the `shop`'s, or if the merchant has entered the same offer in `to`.
pub fn in_currency<'a>(
    discounts: &[&'a Discount],
    to: Currency,
    shop: Currency,
    rates: &ExchangeRates,
) -> Vec<Cow<'a, Discount>> {
    let has_amount = |it: &Discount| it.min_subtotal.is_some() || matches!(it.value, DiscountValue::Amount(_));
    // A draft's manual discount has the nil id.
    let is_automatic = |it: &Discount| it.code.is_none() && !it.id.uuid().is_nil() && it.app.is_none();
    let local = Vec::from_iter(discounts.iter().filter(|it| has_amount(it) && it.is_in(to) && is_automatic(it)));
    let convert = |&discount: &&'a Discount| {
        let is_replaced = || local.iter().any(|other| is_same_offer(discount, other));
        let converts = !discount.is_in(to) && (discount.code.is_some() || (discount.is_in(shop) && !is_replaced()));
        if converts { discount.converted(rates, to) } else { Cow::Borrowed(discount) }
    };
    discounts.iter().map(convert).collect()
}

/// Returns whether two discounts reduce the same things in the same way, whatever their amounts.
fn is_same_offer(one: &Discount, other: &Discount) -> bool {
    let are_fixed = matches!((one.value, other.value), (DiscountValue::Amount(_), DiscountValue::Amount(_)));
    (are_fixed || one.value == other.value)
        && (one.target, &one.selection, &one.buy_x_get_y) == (other.target, &other.selection, &other.buy_x_get_y)
}

#[cfg(test)]
mod tests {
    use cart_client::discounts::DiscountTerms;
    use domain::{DiscountId, DiscountTarget, Money, SellerRate};

    use super::*;
    use crate::pricing::discounts::Rule;

    #[test]
    fn an_offer_that_was_entered_for_each_currency_applies_once() {
        let [eur, sek, dkk] = ["EUR", "SEK", "DKK"].map(|code| code.parse::<Currency>().unwrap());
        let rates = ExchangeRates::from_iter([sek, dkk].map(|it| (it, SellerRate { currency: eur, rate: 11.into() })));
        let discount = |(percent, currency): (&str, Currency)| {
            let (percent, min_subtotal) = (percent.parse().ok(), Money::parse("50", currency).ok());
            let terms = DiscountTerms {
                percent,
                min_subtotal,
                amount: min_subtotal,
                ..DiscountTerms::new(DiscountTarget::Order)
            };
            Rule::new(DiscountId::new(), &terms).unwrap().discount
        };
        let all = [("fixed", eur), ("fixed", sek), ("10", eur), ("10", sek), ("5", eur)].map(discount);
        let usable = |to| Vec::from_iter(in_currency(&all.each_ref(), to, eur, &rates).iter().map(|it| it.is_in(to)));
        assert_eq!(usable(sek), [false, true, false, true, true]);
        assert_eq!([usable(eur), usable(dkk)], [[true, false, true, false, true]; 2]);
        let codes = [&all[0], &all[1]].map(|it| Discount { code: Some(it.id.to_string()), ..it.clone() });
        assert!(in_currency(&codes.each_ref(), sek, eur, &rates).iter().all(|it| it.is_in(sek)));
    }
}
