//! The implementation of [`EditPricesApi`].

mod model;
mod quoter;
mod shipping;

use std::collections::BTreeSet;
use std::future::ready;
use std::sync::Arc;

use cart_client::order_checks::{OrderSummary, is_from_app};
use cart_client::order_edits::{
    EditDiscountTerms, EditDiscounts, EditPrices, EditPricesApi, EditShipping, EditShippingTerms, EditTerms,
    EditedVariant, QuotedOrder, UsedDiscount,
};
use cart_client::taxes::Place;
use chrono::Utc;
use domain::{DiscountId, DiscountTarget, Money, PricingContext, ShippingMethodId};
use pricing::Discount;
use products_client::prices::{LineToPrice, PriceLookup, RegularPriceLookup};
use service::{Caller, Error, async_methods, validate};
use shop_settings::Shop;

use self::model::EditPricer;
use self::quoter::Quoter;
use self::shipping::QuotedShipping;
use crate::carts::Carts;
use crate::carts::model::Sources;
use crate::pricing::apps::Pending;
use crate::pricing::apps::purchase::Details;
use crate::pricing::discounts::{Rule, repository as discounts};
use crate::pricing::markets::ListPrices;
use crate::pricing::rules::Rules;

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
        let Some(order) = terms.undiscounted.clone() else { return Ok(priced) };
        let after = QuotedOrder { priced_by_staff: pricer.exclusive_lines(&priced, &order), order };
        let discounts = terms.context.discounts.iter().map(|it| UsedDiscount { id: it.id, code: it.code.clone() });
        let (context, discounts) = (terms.context.clone(), discounts.collect());
        let terms = EditDiscountTerms { context, before: after.clone(), after, kept: None, method_id: None, discounts };
        let mut app_discounts = self.edit_discounts(caller, terms).await?.after.applied;
        app_discounts.retain(|it| it.app.is_some() && it.target != DiscountTarget::Shipping);
        Ok(EditPrices { app_discounts, ..priced })
    }

    async fn edit_discounts(&self, caller: &Caller, terms: EditDiscountTerms) -> Result<EditDiscounts, Error> {
        validate(&terms)?;
        let EditDiscountTerms { context, before, after, kept, method_id, discounts } = &terms;
        let ids = Vec::from_iter(discounts.iter().map(|it| it.id));
        let inputs = self.quote_inputs(caller, context, [&before.order, &after.order], &ids).await?;
        let quoter = inputs.quoter(context);
        let versions = [before, after, kept.as_ref().unwrap_or(before)];
        let quote =
            |replies| ready(Pending::join(versions.map(|it| quoter.discounts(it, discounts, *method_id, &replies))));
        let mut quotes = self.pricing.apps.resolve(None, quote).await?.into_iter();
        let [before, after, kept] = versions.map(|_| quotes.next().unwrap_or_default());
        Ok(EditDiscounts { before, after, kept })
    }

    async fn edit_shipping(&self, caller: &Caller, terms: EditShippingTerms) -> Result<EditShipping, Error> {
        validate(&terms)?;
        let EditShippingTerms { context, before, after, method_id, entered, .. } = &terms;
        let discount_ids = [&terms.discount_ids[..], &terms.shipping_discount_ids[..]].concat();
        let inputs = self.quote_inputs(caller, context, [before, after], &discount_ids).await?;
        let (quoter, method_id) = (inputs.quoter(context), *method_id);
        let [old, new] = [&terms.discounts_before, &terms.discounts_after]
            .map(|it| quoter.shipping_discounts(&terms.discount_ids, it));
        let before_edit = self.shipping_of(&quoter, before, &old, method_id, None).await?;
        let mut after_edit = self.shipping_of(&quoter, after, &new, method_id, None).await?;

        let shipped = before.lines.iter().chain(&after.lines).filter(|line| line.requires_shipping);
        let is_known = shipped.filter_map(|line| line.product_id).all(|id| inputs.details.contains_key(&id))
            && terms.shipping_discount_ids.iter().all(|id| old.iter().chain(&new).any(|it| it.id == *id));
        let quotes = before_edit.zip(after_edit.as_ref()).filter(|_| is_known);
        let change = quotes.map(|(old, new)| old.change_to(new, after.tax_included));
        let change = change.and_then(|minor| Money::from_minor(minor, after.total.currency()).ok());
        if entered.is_some() {
            after_edit = match self.shipping_of(&quoter, after, &[], method_id, *entered).await? {
                None => self.shipping_of(&quoter, after, &[], None, *entered).await?,
                quoted => quoted,
            };
        }
        Ok(EditShipping { change, parts: after_edit.unwrap_or_default().parts })
    }
}

/// The data of a [`Quoter`].
struct QuoteInputs {
    shop: Shop,
    rules: Arc<Rules>,
    prices: ListPrices,
    details: Details,
    stored: Vec<Rule>,
}

impl QuoteInputs {
    fn quoter<'a>(&'a self, context: &'a PricingContext) -> Quoter<'a> {
        let QuoteInputs { shop, rules, prices, details, stored } = self;
        let sources = Sources { shop, rules, prices: Some(prices), language: None, inquiry: None };
        Quoter { context, sources, details, stored, now: Utc::now() }
    }
}

impl Carts {
    async fn quote_inputs(
        &self,
        caller: &Caller,
        context: &PricingContext,
        [before, after]: [&OrderSummary; 2],
        discount_ids: &[DiscountId],
    ) -> Result<QuoteInputs, Error> {
        let place = after.shipping_address.place()?;
        let shop = with_scheme(&self.config.shop.get(), context, Some((&place, after.vat_id.as_deref())));
        let lines = before.lines.iter().chain(&after.lines);
        let ids = Vec::from_iter(BTreeSet::from_iter(lines.filter_map(|line| line.product_id)));
        Ok(QuoteInputs {
            // An order's prices already include the buyer's VAT.
            shop: Shop { same_net_prices: false, ..shop },
            rules: self.pricing.current_rules().await?,
            details: self.catalogue.details(caller, &ids).await?,
            prices: self.pricing.price_lists.prices_in_context(caller, context, ids).await?,
            stored: discounts::rules(&self.database.read().await?, discount_ids).await?,
        })
    }

    /// Returns [`Quoter::shipping`] once the apps have replied, or `None` if a checkout would be refused.
    async fn shipping_of(
        &self,
        quoter: &Quoter<'_>,
        order: &OrderSummary,
        discounts: &[Discount],
        method_id: Option<ShippingMethodId>,
        price: Option<Money>,
    ) -> Result<Option<QuotedShipping>, Error> {
        let quote = |replies| ready(quoter.shipping(order, discounts, method_id, price, &replies));
        match self.pricing.apps.resolve(None, quote).await {
            Err(error) if error.status.is_client_error() && !is_from_app(&error) => Ok(None),
            quoted => quoted.map(Some),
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
