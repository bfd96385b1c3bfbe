//! The implementation of [`EditPricesApi`].

mod model;

use std::future::ready;

use cart_client::order_edits::{EditPrices, EditPricesApi, EditTerms, EditedVariant};
use chrono::Utc;
use products_client::prices::{LineToPrice, PriceLookup, RegularPriceLookup};
use service::{Caller, Error, async_methods, validate};
use shop_settings::Shop;

use self::model::EditPricer;
use crate::carts::Carts;
use crate::carts::model::Sources;
use crate::pricing::discounts::repository as discounts;

#[async_methods]
impl EditPricesApi for Carts {
    async fn edit_prices(&self, caller: &Caller, terms: EditTerms) -> Result<EditPrices, Error> {
        validate(&terms)?;
        // An order keeps its scheme, which only a sale to another member state shows.
        // Under reverse charge, the scheme only decides which rate comes off today's prices.
        let mut shop = Shop::clone(&self.config.shop.get());
        let home = shop.seller.vat_area().state_for_goods();
        let is_open = terms
            .tax
            .as_ref()
            .is_some_and(|tax| tax.vat_id.is_some() || [None, home].contains(&tax.place.vat_area().state_for_goods()));
        shop.home_vat = terms.context.home_vat || (is_open && shop.home_vat);
        shop.same_net_prices = terms.context.same_net_prices;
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
        pricer.price()
    }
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
