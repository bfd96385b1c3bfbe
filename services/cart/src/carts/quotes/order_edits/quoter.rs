//! An existing order, quoted as a cart is today. No I/O. See ADR 60.

use apps::protocol::Source;
use cart_client::order_checks::{LineSummary, OrderSummary};
use cart_client::order_edits::{QuotedDiscounts, QuotedOrder, ShippingDiscount, UsedDiscount};
use chrono::{DateTime, Utc};
use domain::{
    CartId, CartItemId, DiscountId, DiscountTarget, DiscountValue, Metadata, MetadataItem, Money, PriceBreakdown,
    PricingContext, ProductId, ShippingMethodId, VatIdCheck,
};
use pricing::{Discount, tax_on};
use service::Error;

use super::shipping::QuotedShipping;
use crate::carts::model::{Buyer, Pricer, Sources, StoredCart};
use crate::catalogue::CatalogueProduct;
use crate::pricing::apps::purchase::Details;
use crate::pricing::apps::{Inquiry, Replies};
use crate::pricing::discounts::Rule;
use crate::pricing::discounts::model::Uses;

/// The data that the quotes of an order depend on.
pub struct Quoter<'a> {
    pub context: &'a PricingContext,
    pub sources: Sources<'a>,
    pub details: &'a Details,
    /// Today's terms of the order's discounts. They apply even if they have ended, and keep their minimums.
    pub stored: &'a [Rule],
    pub now: DateTime<Utc>,
}

/// Returns the automatic discounts that an edit can use. It records no redemption, so none has a limit.
pub fn running(sources: Sources<'_>, now: DateTime<Utc>) -> impl Iterator<Item = &Discount> {
    let today = now.with_timezone(&sources.shop.time_zone).date_naive();
    let is_usable = move |rule: &&Rule| !rule.is_limited() && rule.check(today, Uses::default()).is_ok();
    sources.rules.automatic.iter().filter(is_usable).map(|rule| &rule.discount)
}

impl Quoter<'_> {
    /// Returns the discounts of a cart with the order's unit prices, in their terms. Errors: as [`Pricer::goods`]; `Pending`.
    pub fn discounts(
        &self,
        QuotedOrder { order, priced_by_staff }: &QuotedOrder,
        used: &[UsedDiscount],
        method_id: Option<ShippingMethodId>,
        replies: &Replies,
    ) -> Result<QuotedDiscounts, Error> {
        let own = self.at_unit_prices(order, priced_by_staff)?;
        let cart = match self.for_consumer(own.clone(), order, method_id, replies) {
            Err(error) if error.status.is_client_error() => own.clone(),
            cart => cart?,
        };
        let with_code = |rule: &Rule| {
            let code = used.iter().find(|it| it.id == rule.discount.id).and_then(|it| it.code.clone());
            Discount { code, ..rule.discount.clone() }
        };
        let mut offered = Vec::from_iter(self.stored.iter().map(with_code));
        // As in a draft, apps do not see the manual discount, which has the nil id.
        let agreed = pricing::percent_discounts(self.context).into_iter().filter(|it| !it.id.0.is_nil());
        for discount in agreed.chain(running(self.sources, self.now).cloned()) {
            if offered.iter().all(|it| it.id != discount.id) {
                offered.push(discount);
            }
        }
        let (sources, place) = (self.sources_for(order, replies), order.shipping_address.place()?);
        let (user_id, email, country) = (Some(order.user_id), order.email.as_deref(), Some(place.country_code));
        let buyer = Buyer { source: Source::Edit, user_id, email, country, replies };
        let mut of_apps = Pricer::new(&cart, sources, &Vec::from_iter(&offered)).app_discounts(buyer)?;
        of_apps.retain(|it| it.app.as_ref().is_some_and(|app| app.key.is_none()));

        let pricer = Pricer::new(&cart, sources, &Vec::from_iter(offered.iter().chain(&of_apps)));
        let priced =
            match pricer.app_shipping_for(&place, method_id).and_then(|it| pricer.price(&it, &place, method_id)) {
                Err(error) if error.status.is_client_error() => pricer.goods()?,
                priced => priced?,
            };
        let mut applied = priced.breakdown.discounts;
        for discount in applied.iter_mut().filter(|it| it.target != DiscountTarget::Shipping) {
            let is_covered = |at: &u32| discount.lines.is_empty() || discount.lines.contains(at);
            let [net, gross] = [&own, &cart].map(|it| {
                let covered = it.cart.items.iter().zip(0..).filter(|(_, at)| is_covered(at));
                covered.map(|(item, _)| item.unit_price.minor() * i64::from(item.quantity)).sum::<i64>()
            });
            let saved = pricing::share(discount.amount.minor(), net, gross.max(1));
            discount.amount = Money::from_minor(saved, order.total.currency()).map_err(Error::internal)?;
        }
        for discount in applied.iter_mut().filter(|it| !it.lines.is_empty()) {
            let products = Vec::from_iter(discount.lines.iter().map(|at| cart.cart.items[*at as usize].product_id));
            let covered = order.lines.iter().zip(0..).filter(|(line, at)| products.contains(&id_of(line, *at)));
            (discount.lines, discount.discounted_units) = (covered.map(|(_, at)| at).collect(), Vec::new());
        }
        let is_exclusive = offered.iter().any(|it| !it.combinable && applied.iter().any(|one| one.id == it.id));
        let on_shipping = |it: &Discount| match (it.target, it.value) {
            (DiscountTarget::Shipping, DiscountValue::Amount(amount)) if !is_exclusive => {
                Some(ShippingDiscount { id: it.id, percent: None, amount })
            }
            _ => None,
        };
        Ok(QuotedDiscounts { applied, is_exclusive, shipping: of_apps.iter().filter_map(on_shipping).collect() })
    }

    /// Returns the discounts on an order's shipping: its own, the running ones that combine with those `on_goods`, and `others`.
    pub fn shipping_discounts(&self, on_goods: &[DiscountId], others: &[ShippingDiscount]) -> Vec<Discount> {
        let own = || self.stored.iter().map(|rule| &rule.discount);
        let combines = |it: &&Discount| on_goods.is_empty() || it.combinable && own().all(|it| it.combinable);
        // After the shop's own, as in a cart.
        let plain = |it: &ShippingDiscount| Discount {
            priority: i32::MAX,
            ..Discount::plain(
                it.id,
                DiscountTarget::Shipping,
                it.percent.map_or(DiscountValue::Amount(it.amount), DiscountValue::Percent),
            )
        };
        let mut discounts: Vec<Discount> = Vec::new();
        for discount in
            own().chain(running(self.sources, self.now).filter(combines)).cloned().chain(others.iter().map(plain))
        {
            if discount.target == DiscountTarget::Shipping && discounts.iter().all(|it| it.id != discount.id) {
                discounts.push(discount);
            }
        }
        discounts
    }

    /// Returns an order's shipping by tax rate, at the method's price or at `price`. Its limits apply to the amounts
    /// that were paid. Errors: as [`Pricer::quote`].
    pub fn shipping(
        &self,
        order: &OrderSummary,
        discounts: &[Discount],
        method_id: Option<ShippingMethodId>,
        price: Option<Money>,
        replies: &Replies,
    ) -> Result<QuotedShipping, Error> {
        if !order.lines.iter().any(|line| line.requires_shipping) {
            return Ok(QuotedShipping::default());
        }
        let mut cart = self.for_consumer(self.at_paid_amounts(order)?, order, method_id, replies)?;
        cart.shipping_price = price;
        cart.cart.vat_id_check = order.vat_id.clone().map(|vat_id| VatIdCheck {
            vat_id,
            verified: true,
            checked_at: self.now,
            name: None,
            consultation_number: None,
        });
        let parts = self.quote(&cart, order, &Vec::from_iter(discounts), method_id, replies)?.shipping_parts;
        let pricer = Pricer::new(&cart, self.sources_for(order, replies), &[]);
        Ok(QuotedShipping { parts, is_net: pricer.has_net_shipping(&order.shipping_address.place()?, method_id)? })
    }

    /// Limits and fixed amounts apply to a consumer's prices, so this adds the tax that reverse charge took off.
    fn for_consumer(
        &self,
        mut cart: StoredCart,
        order: &OrderSummary,
        method_id: Option<ShippingMethodId>,
        replies: &Replies,
    ) -> Result<StoredCart, Error> {
        if order.vat_id.is_none() || cart.cart.items.is_empty() {
            return Ok(cart);
        }
        let free = StoredCart { shipping_price: Some(Money::zero(order.total.currency())), ..cart.clone() };
        let consumer = self.quote(&free, order, &[], method_id, replies)?;
        let lines = Vec::from_iter(cart.cart.items.iter().cloned().zip(&consumer.lines));
        for (at, (item, line)) in lines.into_iter().enumerate().filter(|_| consumer.tax_included && !order.tax_included)
        {
            let (net, currency) = (item.unit_price.minor(), item.unit_price.currency());
            let gross = net + tax_on(net, line.rate.as_ref(), false);
            cart.cart.items[at].unit_price = Money::from_minor(gross, currency).map_err(Error::internal)?;
            // This recomputes the totals.
            cart.set_quantity(item.id, item.quantity, None)?;
        }
        Ok(cart)
    }

    fn quote(
        &self,
        cart: &StoredCart,
        order: &OrderSummary,
        discounts: &[&Discount],
        method_id: Option<ShippingMethodId>,
        replies: &Replies,
    ) -> Result<PriceBreakdown, Error> {
        let billing = order.billing_address.as_ref().map(|it| it.place()).transpose()?;
        let pricer = Pricer::new(cart, self.sources_for(order, replies), discounts).billed_to(billing);
        pricer.quote(&order.shipping_address.place()?, method_id)
    }

    fn sources_for<'b>(&'b self, order: &'b OrderSummary, replies: &'b Replies) -> Sources<'b> {
        let (address, user_id, email) = (&order.shipping_address, Some(order.user_id), order.email.as_deref());
        let inquiry = Inquiry { source: Source::Edit, address, user_id, email, saved: None, replies };
        Sources { inquiry: Some(inquiry), language: self.sources.shop.foreign_language(order.language), ..self.sources }
    }

    /// Equal units share a line, as they would in a shopper's cart.
    fn at_unit_prices(&self, order: &OrderSummary, priced_by_staff: &[u32]) -> Result<StoredCart, Error> {
        let mut cart = self.empty_cart(order);
        for (line, at) in order.lines.iter().zip(0..).filter(|(line, _)| line.quantity > 0) {
            let is_by_staff = line.product_id.is_none() || priced_by_staff.contains(&at);
            let (id, units, entries) = (id_of(line, at), line.quantity.cast_signed(), metadata(&line.metadata));
            let same = cart.cart.items.iter().find(|it| {
                (it.product_id, it.unit_price, cart.priced_by_staff.contains(&it.id))
                    == (id, line.unit_price, is_by_staff)
                    && it.metadata.is_equivalent(&entries)
            });
            match same.map(|it| (it.id, it.quantity + units)) {
                Some((item_id, quantity)) => drop(cart.set_quantity(item_id, quantity, None)?),
                None => {
                    let item_id = self.add(&mut cart, line, id, line.unit_price, units)?;
                    cart.priced_by_staff.extend(is_by_staff.then_some(item_id));
                }
            }
        }
        Ok(cart)
    }

    /// A line whose amount does not divide evenly becomes two, so that the subtotal is exact.
    fn at_paid_amounts(&self, order: &OrderSummary) -> Result<StoredCart, Error> {
        let mut cart = self.empty_cart(order);
        for (line, at) in order.lines.iter().zip(0..).filter(|(line, _)| line.quantity > 0) {
            let (amount, units) = (line.total.minor().max(0), i64::from(line.quantity));
            let rest = amount % units;
            for (price, units) in [(amount / units, units - rest), (amount / units + 1, rest)] {
                let price = Money::from_minor(price, line.total.currency()).map_err(Error::internal)?;
                if let Ok(quantity @ 1..) = i32::try_from(units) {
                    self.add(&mut cart, line, id_of(line, at), price, quantity)?;
                }
            }
        }
        Ok(cart)
    }

    fn empty_cart(&self, order: &OrderSummary) -> StoredCart {
        let mut cart = StoredCart::new(CartId::new(), None, order.total.currency());
        cart.cart.market.country_code.clone_from(&self.context.market.country_code);
        cart.cart.metadata = metadata(&order.metadata);
        cart
    }

    fn add(
        &self,
        cart: &mut StoredCart,
        line: &LineSummary,
        id: ProductId,
        price: Money,
        quantity: i32,
    ) -> Result<CartItemId, Error> {
        let mut details = self.details.get(&id).cloned().unwrap_or_default();
        details.needs_no_shipping = !line.requires_shipping;
        details.tax_class = line.tax_class.clone().or(details.tax_class);
        cart.details.insert(id, details);
        let (name, sku, rules) = (line.name.clone(), line.sku.clone().unwrap_or_default(), Default::default());
        let product = CatalogueProduct { id, name, sku, price, image_url: None, version: 1, deleted: false, rules };
        Ok(cart.add_line(&product, quantity, metadata(&line.metadata))?.id)
    }
}

/// A custom line has no product, so its position stands for one.
fn id_of(line: &LineSummary, position: u32) -> ProductId {
    line.product_id.unwrap_or(ProductId(uuid::Uuid::from_u128(position.into())))
}

fn metadata(items: &[MetadataItem]) -> Metadata {
    items.iter().map(|item| (item.key.as_str(), item.value.as_str())).collect()
}
