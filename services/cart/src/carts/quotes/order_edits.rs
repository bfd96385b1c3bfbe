//! The implementation of [`EditPricesApi`].

mod model;
mod shipping;

use std::collections::BTreeSet;
use std::future::ready;

use cart_client::order_checks::{OrderSummary, is_from_app};
use cart_client::order_edits::{EditPrices, EditPricesApi, EditShipping, EditShippingTerms, EditTerms, EditedVariant};
use cart_client::taxes::Place;
use chrono::Utc;
use domain::{Money, PricingContext, ShippingMethodId, ShippingPart};
use products_client::prices::{LineToPrice, PriceLookup, RegularPriceLookup};
use service::{Caller, Error, async_methods, validate};
use shop_settings::Shop;

use self::model::EditPricer;
use self::shipping::ShippingQuoter;
use crate::carts::Carts;
use crate::carts::model::Sources;
use crate::pricing::discounts::repository as discounts;

#[async_methods]
impl EditPricesApi for Carts {
    async fn edit_prices(&self, caller: &Caller, terms: EditTerms) -> Result<EditPrices, Error> {
        validate(&terms)?;
        let sale = terms.tax.as_ref().map(|tax| (&tax.place, tax.vat_id.as_deref()));
        let shop = with_scheme(&self.config.shop.get(), &terms.context, sale);
        let lists = &self.pricing.price_lists;
        let ids = Vec::from_iter(terms.variants.iter().map(|variant| variant.product_id));
        let products = self.catalogue.on_sale(caller, &ids).await?;
        let prices = lists.prices_in_context(caller, &terms.context, ids).await?;
        let then = RegularPriceLookup { lookup: lookup(&terms, |it| it.ordered), bought_at: terms.placed_at };
        let now = RegularPriceLookup { lookup: lookup(&terms, |it| it.quantity), bought_at: None };
        let (at_checkout, regular) =
            tokio::try_join!(lists.regular_prices(caller, then), lists.regular_prices(caller, now))?;
        let rules = self.pricing.current_rules().await?;
        let discount_ids = Vec::from_iter(terms.context.discounts.iter().map(|discount| discount.id));
        let stored_discounts = discounts::rules(&self.database.read().await?, &discount_ids).await?;
        let mut pricer = EditPricer {
            terms: &terms,
            sources: Sources { shop: &shop, rules: &rules, prices: Some(&prices), language: None, inquiry: None },
            prices: &prices,
            products,
            regular,
            at_checkout,
            stored_discounts,
            app_rates: Default::default(),
            now: Utc::now(),
        };
        pricer.app_rates = self.pricing.apps.resolve(None, |replies| ready(pricer.rates_of_app(&replies))).await?;
        let priced = pricer.price()?;
        let app_discounts =
            self.pricing.apps.resolve(None, |replies| ready(pricer.app_discounts(&priced, &replies))).await?;
        Ok(EditPrices { app_discounts, ..priced })
    }

    async fn edit_shipping(&self, caller: &Caller, terms: EditShippingTerms) -> Result<EditShipping, Error> {
        validate(&terms)?;
        let EditShippingTerms { context, before, after, method_id, entered, .. } = &terms;
        let place = after.shipping_address.place()?;
        let shop = with_scheme(&self.config.shop.get(), context, Some((&place, after.vat_id.as_deref())));
        // The lines have the prices that were paid, which already include the buyer's VAT.
        let shop = Shop { same_net_prices: false, ..shop };
        let lines = before.lines.iter().chain(&after.lines);
        let ids = Vec::from_iter(BTreeSet::from_iter(lines.filter_map(|line| line.product_id)));
        let details = self.catalogue.details(caller, &ids).await?;
        let prices = self.pricing.price_lists.prices_in_context(caller, context, ids).await?;
        let rules = self.pricing.current_rules().await?;
        let discount_ids = [&terms.discount_ids[..], &terms.shipping_discount_ids[..]].concat();
        let stored = discounts::rules(&self.database.read().await?, &discount_ids).await?;
        let sources = Sources { shop: &shop, rules: &rules, prices: Some(&prices), language: None, inquiry: None };
        let quoter = ShippingQuoter::new(&terms, sources, details, &stored, Utc::now());
        let (method_id, entered) = (*method_id, *entered);
        let (before, mut after_edit) = (
            self.shipping_of(&quoter, before, method_id, None).await?,
            self.shipping_of(&quoter, after, method_id, None).await?,
        );
        let change = before.zip(after_edit.as_ref()).and_then(|(before, after)| quoter.change(&before, after));
        if entered.is_some() {
            after_edit = match self.shipping_of(&quoter, after, method_id, entered).await? {
                None => self.shipping_of(&quoter, after, None, entered).await?,
                parts => parts,
            };
        }
        Ok(EditShipping { change, parts: after_edit.unwrap_or_default() })
    }
}

impl Carts {
    /// Returns [`ShippingQuoter::quote`] once the apps have replied, or `None` if a checkout would be refused.
    async fn shipping_of(
        &self,
        quoter: &ShippingQuoter<'_>,
        order: &OrderSummary,
        method_id: Option<ShippingMethodId>,
        price: Option<Money>,
    ) -> Result<Option<Vec<ShippingPart>>, Error> {
        match self.pricing.apps.resolve(None, |replies| ready(quoter.quote(order, method_id, price, &replies))).await {
            Err(error) if error.status.is_client_error() && !is_from_app(&error) => Ok(None),
            parts => parts.map(Some),
        }
    }
}

/// Returns the shop with an order's VAT scheme, which only a `sale` (its place and VAT ID) to another member state
/// shows. Under reverse charge, the scheme only decides which rate comes off today's prices.
fn with_scheme(shop: &Shop, context: &PricingContext, sale: Option<(&Place, Option<&str>)>) -> Shop {
    let home = shop.seller.vat_area().state_for_goods();
    let is_open = sale
        .is_some_and(|(place, vat_id)| vat_id.is_some() || [None, home].contains(&place.vat_area().state_for_goods()));
    let home_vat = context.home_vat || (is_open && shop.home_vat);
    Shop { home_vat, same_net_prices: context.same_net_prices, ..shop.clone() }
}

fn lookup(terms: &EditTerms, units: fn(&EditedVariant) -> u32) -> PriceLookup {
    let line = |variant: &EditedVariant| LineToPrice { product_id: variant.product_id, quantity: units(variant) };
    PriceLookup {
        market: terms.context.market.clone(),
        user_id: terms.context.group_of,
        customer_group_id: terms.context.customer_group_id,
        lines: terms.variants.iter().map(line).collect(),
    }
}
