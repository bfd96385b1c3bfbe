//! The responses to quote requests, built from a [`Pricer`]. No I/O.

use apps::Capability;
use cart_client::Quote;
use cart_client::quotes::{CartPrice, CartShippingOptions, CodeStatus, ShippingLimit, ShippingOption, unpaid_order};
use cart_client::shipping::ShippingMethod;
use cart_client::taxes::Place;
use domain::{DiscountTarget, ShippingMethodId};
use pricing::{Discount, Priced, Skipped, Unavailable};
use service::Error;

use crate::carts::model::{Pricer, Sources};
use crate::pricing::apps::Pending;
use crate::pricing::discounts::{Offers, code_key, skipped_error};

/// Quotes a cart for an address. Errors: as [`Pricer::quote`].
pub fn quote(
    pricer: &Pricer<'_>,
    offers: &Offers<'_>,
    place: &Place,
    method_id: Option<ShippingMethodId>,
) -> Result<Quote, Error> {
    let breakdown = pricer.quote(place, method_id)?;
    let item_ids = pricer.cart().cart.items.iter().map(|item| item.id).collect();
    let discount_codes = match pricer.cart().codes.is_empty() {
        true => Vec::new(),
        false => code_statuses(pricer, offers, &pricer.price(&pricer.app_terms(place, method_id)?, place, method_id)?),
    };
    Ok(Quote {
        charges: breakdown.charges,
        total: breakdown.total,
        breakdown: Some(breakdown),
        item_ids,
        discount_codes,
    })
}

/// Prices a cart's goods, and explains each of its codes.
pub fn cart_price(pricer: &Pricer<'_>, offers: &Offers<'_>) -> Result<CartPrice, Error> {
    let (stored, priced) = (pricer.cart(), pricer.goods()?);
    Ok(CartPrice {
        cart_id: stored.cart.id,
        discount_codes: code_statuses(pricer, offers, &priced),
        discount_total: priced.breakdown.discount_total,
        subtotal: priced.breakdown.subtotal,
        discounts: priced.breakdown.discounts,
        requires_shipping: stored.requires_shipping(),
        below_minimum: pricer.below_minimum()?,
    })
}

fn code_statuses(pricer: &Pricer<'_>, offers: &Offers<'_>, priced: &Priced) -> Vec<CodeStatus> {
    let (stored, requires_shipping) = (pricer.cart(), pricer.cart().requires_shipping());
    let skipped = |discount: Option<&Discount>| {
        // A code without an offer is refused, or the cart's order did not use it.
        let Some(discount) = discount else { return Some(Skipped::NothingToSave) };
        let (_, reason) = priced.skipped.iter().find(|(id, _)| *id == discount.id)?;
        // Shipping may have no price yet, or cost more with another method.
        let saves_later = discount.target == DiscountTarget::Shipping && requires_shipping;
        Some(*reason).filter(|reason| !(saves_later && *reason == Skipped::NothingToSave))
    };
    let status = |code: &String| {
        let discount =
            offers.discounts.iter().copied().find(|it| it.code.as_deref().map(code_key) == Some(code_key(code)));
        let refusal = offers.refused.iter().find(|(refused, _)| refused == code).map(|(_, error)| error.clone());
        let (blocks_checkout, skipped) = (refusal.is_some(), skipped(discount));
        let unpaid_order_id = refusal.as_ref().and_then(unpaid_order);
        let problem = refusal.or_else(|| skipped.map(|reason| skipped_error(code, reason)));
        let (min_subtotal, min_quantity) = match skipped {
            Some(Skipped::BelowSubtotal(minimum)) => (Some(minimum), None),
            Some(Skipped::BelowQuantity(minimum)) => (None, Some(minimum)),
            _ => (None, None),
        };
        let limited = discount.filter(|_| skipped == Some(Skipped::OtherCountry));
        let (problem_code, problem) = problem.map(|error| (error.code.to_string(), error.message.to_string())).unzip();
        CodeStatus {
            code: code.clone(),
            blocks_checkout,
            problem_code,
            problem,
            min_subtotal,
            min_quantity,
            country_codes: limited.map(|it| it.country_codes.clone()).unwrap_or_default(),
            unpaid_order_id,
        }
    };
    stored.codes.iter().map(status).collect()
}

/// Prices a cart with each method on offer, or `only` with one.
pub fn shipping_options(
    pricer: &Pricer<'_>,
    place: &Place,
    only: Option<ShippingMethodId>,
) -> Result<CartShippingOptions, Error> {
    let apps = pricer.app_shipping(place)?;
    let (stored, tariff) = (pricer.cart(), pricer.tariff(&apps));
    let Sources { shop, rules, language, .. } = pricer.sources();
    let own = tariff.zone(place.country_code);
    let option = |method: &ShippingMethod| -> Result<ShippingOption, Error> {
        let mut priced = pricer.price(&apps, place, Some(method.id))?;
        // The price depends on the tax only if included tax is removed, replaced or added.
        let is_reversed = priced.breakdown.tax_lines.iter().any(|line| line.rate.reverse_charge.is_some());
        let needs_tax = own.map(|zone| &zone.destination.rate).is_some_and(|rate| {
            rate.tax_included && (is_reversed || shop.same_net_prices || rate.shipping_excludes_tax == Some(true))
        });
        if needs_tax && priced.unavailable.is_none() && rules.has_app(Capability::Tax) {
            match pricer.quote(place, Some(method.id)) {
                // The options stay readable, and the quote reports the failure.
                Err(error) if error.code == "tax_unavailable" => {}
                taxed => priced.breakdown = taxed?,
            }
        }
        let mut method = method.clone();
        rules.method_texts.translate(language, &mut method.terms);
        let unavailable_reason = priced.unavailable.map(|limit| match limit {
            Unavailable::BelowWeight(_) => ShippingLimit::MinWeight,
            Unavailable::AboveWeight(_) => ShippingLimit::MaxWeight,
            Unavailable::BelowSubtotal(_) => ShippingLimit::MinSubtotal,
            Unavailable::AboveSubtotal(_) => ShippingLimit::MaxSubtotal,
            Unavailable::ShippingClass => ShippingLimit::ShippingClass,
        });
        Ok(ShippingOption {
            // Another zone's default is not that of this address.
            method: ShippingMethod { is_default: own.is_some_and(|zone| zone.id == method.id.uuid()), ..method },
            price: priced.breakdown.charges.shipping_total,
            unavailable_reason,
        })
    };
    let mut methods = tariff.methods_at(place);
    methods.retain(|method| stored.requires_shipping() && only.is_none_or(|id| id == method.id));
    Ok(CartShippingOptions { cart_id: stored.cart.id, options: Pending::join(methods.iter().map(|it| option(it)))? })
}
