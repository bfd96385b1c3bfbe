//! Today's shipping cost of an existing order. It is priced as a cart with the amounts that were paid. No I/O.

use apps::protocol::Source;
use cart_client::order_checks::OrderSummary;
use cart_client::order_edits::EditShippingTerms;
use chrono::{DateTime, Utc};
use domain::{CartId, DiscountTarget, Money, ProductId, ShippingMethodId, ShippingPart, VatIdCheck};
use pricing::{Discount, tax_on};
use service::Error;

use crate::carts::model::{Pricer, Sources, StoredCart};
use crate::catalogue::CatalogueProduct;
use crate::pricing::apps::purchase::Details;
use crate::pricing::apps::{Inquiry, Replies};
use crate::pricing::discounts::Rule;
use crate::pricing::discounts::model::Uses;

/// An edit, with the data that its shipping depends on.
pub struct ShippingQuoter<'a> {
    terms: &'a EditShippingTerms,
    sources: Sources<'a>,
    details: Details,
    discounts: Vec<&'a Discount>,
    now: DateTime<Utc>,
}

impl<'a> ShippingQuoter<'a> {
    /// `stored` are today's terms of the order's discounts. Those on shipping apply even if they have ended, and so do
    /// the running automatic ones that need no redemption. All of them keep their minimums.
    pub fn new(
        terms: &'a EditShippingTerms,
        sources: Sources<'a>,
        details: Details,
        stored: &'a [Rule],
        now: DateTime<Utc>,
    ) -> ShippingQuoter<'a> {
        let today = now.with_timezone(&sources.shop.time_zone).date_naive();
        let combines = |it: &Discount| it.combinable && stored.iter().all(|rule| rule.discount.combinable);
        let running = sources.rules.automatic.iter().filter(|rule| {
            !rule.is_limited()
                && rule.check(today, Uses::default()).is_ok()
                && stored.iter().all(|own| own.discount.id != rule.discount.id)
                && (terms.discount_ids.is_empty() || combines(&rule.discount))
        });
        let all = stored.iter().chain(running).map(|rule| &rule.discount);
        let discounts = all.filter(|discount| discount.target == DiscountTarget::Shipping).collect();
        ShippingQuoter { terms, sources, details, discounts, now }
    }

    /// Subtracts two quotes. `None` if a discount or a product that they depend on was deleted.
    pub fn change(&self, before: &[ShippingPart], after: &[ShippingPart]) -> Option<Money> {
        let order = &self.terms.after;
        let cost = |parts: &[ShippingPart]| -> i64 {
            parts.iter().map(|part| part.gross.minor() - if order.tax_included { 0 } else { part.tax.minor() }).sum()
        };
        let is_known = self.terms.shipping_discount_ids.iter().all(|id| self.discounts.iter().any(|it| it.id == *id));
        let shipped = self.terms.before.lines.iter().chain(&order.lines).filter(|line| line.requires_shipping);
        let has_details = shipped.filter_map(|line| line.product_id).all(|id| self.details.contains_key(&id));
        Money::from_minor(cost(after) - cost(before), order.total.currency()).ok().filter(|_| is_known && has_details)
    }

    /// Returns an order's shipping by tax rate, at the method's price or at `price`. Errors: as [`Pricer::quote`].
    pub fn quote(
        &self,
        order: &OrderSummary,
        method_id: Option<ShippingMethodId>,
        price: Option<Money>,
        replies: &Replies,
    ) -> Result<Vec<ShippingPart>, Error> {
        if !order.lines.iter().any(|line| line.requires_shipping) {
            return Ok(Vec::new());
        }
        let (address, user_id, email) = (&order.shipping_address, Some(order.user_id), order.email.as_deref());
        let inquiry = Inquiry { source: Source::Edit, address, user_id, email, saved: None, replies };
        let (place, billing) = (address.place()?, order.billing_address.as_ref().map(|it| it.place()).transpose()?);
        let (sources, discounts) = (Sources { inquiry: Some(inquiry), ..self.sources }, &self.discounts[..]);
        let quote = |cart: &StoredCart, discounts: &[&Discount]| {
            Pricer::new(cart, sources, discounts).billed_to(billing.clone()).quote(&place, method_id)
        };
        let mut cart = StoredCart { shipping_price: price, ..self.cart(order)? };
        if let Some(vat_id) = order.vat_id.clone() {
            // Limits apply to a consumer's prices, so the tax that reverse charge took off is added again.
            let free = Some(Money::zero(order.total.currency()));
            let consumer = quote(&StoredCart { shipping_price: free, ..cart.clone() }, &[])?;
            let lines = cart.cart.items.iter_mut().zip(&consumer.lines);
            for (item, line) in lines.filter(|_| consumer.tax_included && !order.tax_included) {
                let (net, currency) = (item.unit_price.minor(), item.unit_price.currency());
                let gross = net + tax_on(net, line.rate.as_ref(), false);
                item.unit_price = Money::from_minor(gross, currency).map_err(Error::internal)?;
            }
            cart.cart.vat_id_check = Some(VatIdCheck {
                vat_id,
                verified: true,
                checked_at: self.now,
                name: None,
                consultation_number: None,
            });
        }
        Ok(quote(&cart, if price.is_some() { &[] } else { discounts })?.shipping_parts)
    }

    /// A line whose amount does not divide evenly becomes two, so that the subtotal is exact.
    fn cart(&self, order: &OrderSummary) -> Result<StoredCart, Error> {
        let mut cart = StoredCart::new(CartId::new(), None, order.total.currency());
        cart.cart.market.country_code.clone_from(&self.terms.context.market.country_code);
        for (line, at) in order.lines.iter().zip(0..).filter(|(line, _)| line.quantity > 0) {
            let id = line.product_id.unwrap_or(ProductId(uuid::Uuid::from_u128(at)));
            let mut details = self.details.get(&id).cloned().unwrap_or_default();
            details.needs_no_shipping = !line.requires_shipping;
            details.tax_class = line.tax_class.clone().or(details.tax_class);
            cart.details.insert(id, details);
            let (amount, units) = (line.total.minor().max(0), i64::from(line.quantity));
            let rest = amount % units;
            for (price, units) in [(amount / units, units - rest), (amount / units + 1, rest)] {
                let price = Money::from_minor(price, line.total.currency()).map_err(Error::internal)?;
                let (name, sku, rules) = (line.name.clone(), line.sku.clone().unwrap_or_default(), Default::default());
                let product =
                    CatalogueProduct { id, name, sku, price, image_url: None, version: 1, deleted: false, rules };
                if let Ok(quantity @ 1..) = i32::try_from(units) {
                    cart.add_line(&product, quantity, Default::default())?;
                }
            }
        }
        Ok(cart)
    }
}
