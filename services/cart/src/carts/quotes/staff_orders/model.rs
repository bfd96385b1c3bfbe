//! The cart and the price of an order that staff enter. No I/O.

use std::borrow::Cow;
use std::collections::HashMap;

use cart_client::staff_orders::{ConsumerAmounts, EnteredItem, ManualDiscount, OrderTerms, PricedOrder};
use cart_client::taxes::Place;
use cart_client::{CheckoutCart, plain_metadata};
use domain::{
    CartId, Currency, DiscountId, DiscountTarget, DiscountValue, Metadata, Money, Percent, ProductId, ShippingMethodId,
    StaffLine, UserId,
};
use pricing::{Discount, Priced, Skipped};
use products_client::MAX_PRICE_MINOR;
use service::Error;
use uuid::Uuid;

use crate::carts::model::{Pricer, Sources, StoredCart};
use crate::catalogue::{CatalogueProduct, ProductDetails};
use crate::pricing::discounts::skipped_error;
use crate::pricing::shipping::tariff::AppTerms;

type Product = (CatalogueProduct, ProductDetails);

/// Builds a cart with one line per item.
pub fn cart_of(
    terms: &OrderTerms,
    products: &HashMap<ProductId, Product>,
    sources: Sources<'_>,
) -> Result<StoredCart, Error> {
    let mut cart = StoredCart::new(CartId::new(), None, terms.currency_code.unwrap_or(sources.shop.currency));
    cart.cart.market.currency = terms.currency_code;
    let rates = sources.prices.map(|prices| prices.rates.clone()).unwrap_or_default();
    for (at, item) in terms.items.iter().enumerate() {
        let field = format!("items[{at}]");
        let (mut product, details) = match item.product_id {
            Some(id) => listed_product(item, products.get(&id), &field)?,
            None => custom_product(item, &field)?,
        };
        cart.details.insert(product.id, details);
        if let Some(prices) = sources.prices {
            let same = terms.items.iter().filter(|other| other.product_id == item.product_id);
            product = prices.offer(&product, same.map(|other| other.quantity).sum());
        }
        if let Some(price) = item.unit_price {
            product.price = checked(price, product.price.currency(), format!("{field}.unit_price"))?;
        }
        let limit = Metadata::line_limit(product.rules.inputs.len());
        let metadata = Metadata::default().apply_within(&format!("{field}.metadata"), &item.metadata, limit)?;
        let metadata = plain_metadata::accept(&product.rules.inputs, &format!("{field}.metadata"), &metadata)?;
        let line = cart.add_line(&product, item.quantity, metadata)?;
        match item.unit_price {
            Some(_) => cart.priced_by_staff.push(line.id),
            None => cart.apply_surcharges(line.id, &rates)?,
        }
    }
    if let Some(price) = terms.shipping_price {
        if !price.is_zero() && !cart.requires_shipping() {
            return Err(Error::invalid("shipping_price", "invalid", "no item of this order is shipped"));
        }
        cart.shipping_price = Some(checked(price, cart.cart.total.currency(), "shipping_price".to_owned())?);
    }
    Ok(cart)
}

/// Prices the cart with the shop's `offered` discounts, and then with the manual one.
pub fn price(
    cart: &StoredCart,
    terms: OrderTerms,
    sources: Sources<'_>,
    offered: &[&Discount],
) -> Result<PricedOrder, Error> {
    let place = Place::of(&terms.shipping_address.clone().tidy());
    let place = place.ok_or_else(|| Error::internal("a valid address has no country"))?;
    let mut consumer = cart.clone();
    consumer.cart.vat_id_check = None;
    let is_overridden =
        |it: &Discount| cart.shipping_price.is_some() && it.target == DiscountTarget::Shipping && it.code.is_none();
    let offered = &Vec::from_iter(offered.iter().copied().filter(|it| !is_overridden(it)));
    let pricer = Pricer::new(&consumer, sources, offered);
    let method_for = |pricer: &Pricer<'_>| match terms.shipping_method_id {
        None if cart.shipping_price.is_none() => stand_in(pricer, &place),
        named => Ok(named),
    };
    let shipping_method_id = method_for(&pricer)?;
    let as_cart = match offered.is_empty() {
        true => pricer.goods()?,
        false => pricer.price(&pricer.app_shipping_for(&place, shipping_method_id)?, &place, shipping_method_id)?,
    };
    let mut granted = granted(offered, &as_cart)?;
    granted.extend(terms.discount.map(|entered| manual(entered, cart, as_cart.breakdown.subtotal)).transpose()?);
    let discounts = Vec::from_iter(&granted);
    // A manual discount changes the subtotal that limits apply to.
    let shipping_method_id = method_for(&Pricer::new(&consumer, sources, &discounts))?;
    let consumer_amounts = match cart.cart.vat_id_check {
        Some(_) => {
            Some(ConsumerAmounts::of(&Pricer::new(&consumer, sources, &discounts).quote(&place, shipping_method_id)?)?)
        }
        None => None,
    };
    let pricer = Pricer::new(cart, sources, &discounts);
    let (billing_address, note) = (terms.billing_address, terms.note);
    let input = CheckoutCart { billing_address, shipping_method_id, note, ..CheckoutCart::to(terms.shipping_address) };
    let mut snapshot = pricer.snapshot(UserId(Uuid::nil()), input)?;
    for (line, item) in snapshot.lines.iter_mut().zip(&terms.items) {
        line.by_staff = Some(item.product_id.map_or(StaffLine::Custom, |_| StaffLine::Product));
        line.sku.take_if(|sku| sku.is_empty());
    }
    let is_completion = sources.inquiry.is_some_and(|inquiry| inquiry.saved.is_some());
    let apps = if is_completion { AppTerms::default() } else { pricer.app_shipping(&place)? };
    let tariff = pricer.tariff(&apps);
    let is_net = tariff.zone(place.country_code).is_some_and(|it| it.destination.rate.shipping_excludes_tax.is_some());
    let mut shipping_methods = Vec::from_iter(tariff.methods_at(&place).into_iter().map(Cow::into_owned));
    for method in shipping_methods.iter_mut().filter(|method| is_net || method.terms.surcharges.is_some()) {
        let by_method = Pricer::new(&StoredCart { shipping_price: None, ..cart.clone() }, sources, &discounts);
        method.terms.price = by_method.price(&apps, &place, Some(method.id))?.breakdown.charges.shipping_total;
        method.terms.surcharges = None;
    }
    Ok(PricedOrder {
        rates: sources.prices.map(|prices| prices.rates.clone()).unwrap_or_default(),
        group_ids: snapshot.lines.iter().map(|line| cart.details.get(&line.product_id)?.group_id).collect(),
        shipping_methods,
        breakdown: pricing::breakdown_of(&snapshot).map_err(Error::internal)?,
        consumer_amounts,
        snapshot,
    })
}

/// Returns the first method that delivers to a place where the zone's default is not on offer, preferring one whose
/// limits the cart meets. Without a price, staff would not see the methods that they can choose.
fn stand_in(pricer: &Pricer<'_>, place: &Place) -> Result<Option<ShippingMethodId>, Error> {
    let apps = pricer.app_shipping_for(place, None)?;
    let tariff = pricer.tariff(&apps);
    let default = tariff.zone(place.country_code).and_then(|zone| zone.methods.first());
    let is_needed = default.is_some_and(|method| !tariff.offers(method, place));
    let mut found = Vec::new();
    for method in tariff.methods_at(place).iter().filter(|method| is_needed && !method.terms.pickup) {
        found.push((method.id, pricer.price(&apps, place, Some(method.id))?.unavailable));
    }
    Ok(found.iter().find(|(_, limit)| limit.is_none()).or(found.first()).map(|(id, _)| *id))
}

/// Returns the discounts that the customer's cart gets, in a form that a manual discount cannot displace.
///
/// Errors: 409 for a code that the cart would refuse.
fn granted(offered: &[&Discount], as_cart: &Priced) -> Result<Vec<Discount>, Error> {
    let mut granted = Vec::new();
    for &discount in offered {
        let skipped = as_cart.skipped.iter().find(|(id, _)| *id == discount.id).map(|(_, reason)| *reason);
        let applies = match (skipped, &discount.code) {
            (None, _) => true,
            // Shipping may cease to be free after a manual discount.
            (Some(Skipped::NothingToSave), _) => {
                discount.target == DiscountTarget::Shipping && as_cart.breakdown.charges.shipping_total.is_zero()
            }
            (Some(reason), Some(code)) => return Err(skipped_error(code, reason)),
            (Some(_), None) => false,
        };
        granted.extend(applies.then(|| Discount { combinable: true, min_subtotal: None, ..discount.clone() }));
    }
    Ok(granted)
}

fn listed_product(item: &EnteredItem, found: Option<&Product>, field: &str) -> Result<Product, Error> {
    let invalid = |code, message: &'static str| Error::invalid(format!("{field}.product_id"), code, message);
    if item.name.is_some() || item.tax_class.is_some() || item.requires_shipping.is_some() {
        return Err(invalid("invalid", "only a custom line has its own name, tax class and shipping setting"));
    }
    found.cloned().ok_or_else(|| invalid("not_found", "this product does not exist, or is not on sale"))
}

fn custom_product(item: &EnteredItem, field: &str) -> Result<Product, Error> {
    let missing =
        |name| Error::invalid(format!("{field}.{name}"), "required", "a custom line needs a name and a price");
    let product = CatalogueProduct {
        id: ProductId::new(),
        name: filled(item.name.as_deref()).ok_or_else(|| missing("name"))?,
        price: item.unit_price.ok_or_else(|| missing("unit_price"))?,
        sku: String::new(),
        image_url: None,
        version: 1,
        deleted: false,
        rules: Default::default(),
    };
    let (tax_class, needs_no_shipping) = (filled(item.tax_class.as_deref()), item.requires_shipping == Some(false));
    Ok((product, ProductDetails { tax_class, needs_no_shipping, ..ProductDetails::default() }))
}

/// Returns the text as one line, unless it is blank.
fn filled(text: Option<&str>) -> Option<String> {
    let words = text?.split(|c: char| c.is_whitespace() || c.is_control()).filter(|word| !word.is_empty());
    Some(words.collect::<Vec<_>>().join(" ")).filter(|line| !line.is_empty())
}

fn checked(price: Money, currency: Currency, field: String) -> Result<Money, Error> {
    if price.currency() == currency && (0..=MAX_PRICE_MINOR).contains(&price.minor()) {
        return Ok(price);
    }
    let most = Money::from_minor(MAX_PRICE_MINOR, currency).map_err(Error::internal)?;
    Err(Error::invalid(field, "out_of_range", format!("the price must be from {} to {most}", Money::zero(currency))))
}

/// A manual discount has the nil id and no redemptions. It reduces the `subtotal` that the others leave.
fn manual(entered: ManualDiscount, cart: &StoredCart, subtotal: Money) -> Result<Discount, Error> {
    let goods = cart.gift_card_items().try_fold(subtotal, |rest, item| rest.minus(item.line_total));
    let items_total = goods.map_err(Error::internal)?;
    if items_total.is_zero() && !subtotal.is_zero() {
        return Err(Error::invalid("discount", "invalid", "gift cards cannot be discounted"));
    }
    let fits = |amount: Money| {
        amount.currency() == items_total.currency() && (1..=items_total.minor()).contains(&amount.minor())
    };
    let value = match (entered.percent, entered.amount) {
        (Some(percent), None) if percent != Percent::ZERO => DiscountValue::Percent(percent),
        (None, Some(amount)) if fits(amount) => DiscountValue::Amount(amount),
        _ => {
            let message = format!("give either a percentage or an amount up to {items_total}, above zero");
            return Err(Error::invalid("discount", "invalid", message));
        }
    };
    Ok(Discount {
        id: DiscountId(Uuid::nil()),
        name: filled(entered.name.as_deref()),
        code: None,
        app: None,
        target: DiscountTarget::Order,
        value,
        priority: i32::MAX,
        combinable: true,
        selection: None,
        min_subtotal: None,
        min_quantity: None,
        buy_x_get_y: None,
        country_codes: Vec::new(),
        exclude_sale_items: false,
    })
}
