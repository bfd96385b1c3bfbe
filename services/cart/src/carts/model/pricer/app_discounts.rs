//! The discounts that apps give a cart.

use std::borrow::Cow;

use apps::Capability;
use apps::protocol::{ListDiscounts, Source};
use cart_client::Region;
use domain::{DiscountId, DiscountTarget, UserId};
use pricing::Discount;
use service::Error;

use super::Pricer;
use super::app_terms::customer;
use crate::pricing::apps::{Replies, discounts, purchase};

/// The buyer for whom apps are asked, and their replies so far.
#[derive(Clone, Copy)]
pub struct Buyer<'a> {
    pub source: Source,
    pub user_id: Option<UserId>,
    pub email: Option<&'a str>,
    /// The shipping country; by default that of the cart's market.
    pub country: Option<Region>,
    pub replies: &'a Replies,
}

impl Pricer<'_> {
    /// Adds the apps' discounts, unless the cart has an order, whose discounts are agreed. Errors: `Pending`.
    pub fn with_app_discounts(mut self, buyer: Buyer<'_>) -> Result<Self, Error> {
        let of_apps = self.app_discounts(buyer)?;
        self.discounts.extend(of_apps.into_iter().map(Cow::Owned));
        Ok(self)
    }

    /// Returns the discounts that [`Pricer::with_app_discounts`] adds.
    pub fn app_discounts(&self, buyer: Buyer<'_>) -> Result<Vec<Discount>, Error> {
        let rules = self.sources.rules;
        if !rules.has_app(Capability::Discounts) || self.cart.cart.items.is_empty() || self.cart.order_id.is_some() {
            return Ok(Vec::new());
        }
        let mut stored = self.cart.clone();
        if let Some(country) = buyer.country {
            stored.cart.market.country_code = (country != Region::Elsewhere).then(|| country.to_string());
        }
        // A discount that is not combinable never applies together with an app's.
        let combinable = Vec::from_iter(self.discounts()?.into_iter().filter(|it| it.combinable));
        let (price, cart) = (stored.price(&combinable, None)?.breakdown, &stored.cart);
        let mut excluded = Vec::from_iter(stored.gift_card_items().map(|item| item.id));
        excluded.extend(&stored.priced_by_staff);
        let lines = self.lines(&price, None)?.into_iter().zip(&cart.items);
        let (lines, products): (Vec<_>, Vec<_>) =
            lines.filter(|(_, item)| !excluded.contains(&item.id)).map(|(line, item)| (line, item.product_id)).unzip();
        let request = ListDiscounts {
            source: buyer.source,
            currency_code: cart.total.currency(),
            language: self.sources.shop.language(self.sources.language),
            subtotal: purchase::subtotal(&lines, cart.total.currency())?,
            lines,
            discount_codes: self.codes(),
            country_code: cart.market.country_code.clone(),
            customer: customer(buyer.user_id, buyer.email),
            metadata: purchase::metadata(cart.metadata.items()),
        };
        discounts::for_cart(rules, buyer.replies, request, &products)
    }

    /// Returns the apps' discounts that a quote promises, in the order of their ids. One on shipping counts even before
    /// shipping has a price.
    pub fn promised(&self) -> Result<Vec<DiscountId>, Error> {
        let mut of_apps = Vec::from_iter(self.discounts.iter().filter(|it| it.app.is_some()));
        if !of_apps.is_empty() {
            let (applied, is_shipped) = (self.goods()?.breakdown.discounts, self.cart.requires_shipping());
            of_apps.retain(|it| {
                (it.target == DiscountTarget::Shipping && is_shipped) || applied.iter().any(|one| one.id == it.id)
            });
        }
        let mut ids = Vec::from_iter(of_apps.iter().map(|it| it.id));
        ids.sort_unstable();
        Ok(ids)
    }

    /// Returns whether the cart's last quote had a discount that no app offers now.
    pub fn breaks_promise(&self) -> bool {
        self.cart.quoted_discounts.iter().any(|id| self.discounts.iter().all(|it| it.id != *id))
    }
}
