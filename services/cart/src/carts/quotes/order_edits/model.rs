//! The terms on which variants join an existing order. Each is priced as a cart that is never stored. No I/O.

use std::collections::HashMap;

use apps::Capability;
use apps::protocol::Source;
use cart_client::MAX_QUANTITY;
use cart_client::order_checks::OrderSummary;
use cart_client::order_edits::{
    EditPrices, EditTerms, EditedVariant, FilledInput, OrderTax, VariantOffer, VariantPrice,
};
use cart_client::taxes::Place;
use chrono::{DateTime, Utc};
use domain::{
    AppliedDiscount, CartId, DiscountId, DiscountTarget, DiscountValue, Metadata, Money, Percent, PricedLine,
    ProductId, STANDARD_TAX_CLASS, VatIdCheck, tax_class_key,
};
use pricing::{Discount, Priced, Skipped};
use products_client::prices::RegularPrice;
use service::Error;

use super::quoter::running;
use crate::carts::model::{Pricer, Sources, StoredCart};
use crate::catalogue::{CatalogueProduct, ProductDetails};
use crate::pricing::apps::tax::{TaxApp, tax_unavailable};
use crate::pricing::apps::{Pending, Replies, purchase};
use crate::pricing::discounts::Rule;
use crate::pricing::markets::ListPrices;
use crate::pricing::shipping::tariff::{AppMethod, AppTerms, seller_place};
use crate::pricing::shipping::zones::plain_method;
use crate::pricing::taxes::LineRates;

/// The tax app's rates for one line: the order's, and those at the seller's address.
type AppRates = [Option<LineRates>; 2];

/// An edit, with the data that its prices depend on.
pub struct EditPricer<'a> {
    pub terms: &'a EditTerms,
    pub sources: Sources<'a>,
    pub prices: &'a ListPrices,
    /// The variants that are for sale.
    pub products: HashMap<ProductId, (CatalogueProduct, ProductDetails)>,
    /// The regular prices, with today's percentages.
    pub regular: Vec<RegularPrice>,
    /// The regular prices, with the percentages of the order's checkout.
    pub at_checkout: Vec<RegularPrice>,
    /// Today's terms of the order's discounts.
    pub stored_discounts: Vec<Rule>,
    /// The result of [`EditPricer::rates_of_app`].
    pub app_rates: Vec<(Option<ProductId>, AppRates)>,
    pub now: DateTime<Utc>,
}

impl EditPricer<'_> {
    /// Returns each line of the order's versions, as its variant and the tax app's rates.
    ///
    /// Errors: 409 `tax_unavailable`; [`Pending`].
    pub fn rates_of_app(&self, replies: &Replies) -> Result<Vec<(Option<ProductId>, AppRates)>, Error> {
        let Sources { shop, rules, .. } = self.sources;
        let Some((app, tax)) = rules.apps_with(Capability::Tax).next().zip(self.terms.tax.as_ref()) else {
            return Ok(Default::default());
        };
        let versions = self.terms.versions.as_ref().ok_or_else(tax_unavailable)?;
        let app = TaxApp { app, replies, tariff: rules.tariff(shop, &self.prices.rates, self.prices.found.currency) };
        let details = self.products.iter().map(|(id, (_, details))| (*id, details.clone())).collect();
        let place = self.place(tax);
        let found = Pending::join(versions.iter().map(|order| {
            let purchase = purchase::of_order(Source::Edit, order, &details, shop)?;
            let own = app.rates(&purchase, &order.shipping, &place, tax.pickup.then_some(&place), tax.billing.as_ref());
            Pending::join([own, app.home_rates(&purchase, &order.shipping, &place)])
        }))?;
        let lines = versions.iter().zip(&found).flat_map(|(order, rates)| {
            let of_line = move |at: usize| [0_usize, 1].map(|place| rates[place].get(at).cloned().flatten());
            order.lines.iter().enumerate().map(move |(at, line)| (line.product_id, of_line(at)))
        });
        Ok(lines.collect())
    }

    /// Returns the positions of an order's lines whose variant has a discount in `prices` that is not combinable.
    pub fn exclusive_lines(&self, prices: &EditPrices, order: &OrderSummary) -> Vec<u32> {
        let is_exclusive = |id: Option<ProductId>| {
            let offers = prices.variants.iter().filter(|it| Some(it.product_id) == id).flat_map(|it| &it.offer);
            offers.flat_map(|it| &it.discounts).any(|it| !self.is_combinable(it.id))
        };
        order.lines.iter().zip(0..).filter(|(line, _)| is_exclusive(line.product_id)).map(|(_, at)| at).collect()
    }

    fn is_combinable(&self, id: DiscountId) -> bool {
        let mut rules = self.stored_discounts.iter().chain(&self.sources.rules.automatic);
        rules.all(|rule| rule.discount.id != id || rule.discount.combinable)
    }

    /// Prices all variants. Without a zone it leaves out the tax, because a swap can keep the order's.
    pub fn price(&self) -> Result<EditPrices, Error> {
        let choices = self.discount_choices()?;
        let last = |id: ProductId| self.app_rates.iter().rfind(|(of, _)| *of == Some(id)).map(|(_, rates)| rates);
        let price_with = |tax: Option<&OrderTax>| -> Result<EditPrices, Error> {
            let price = |units: &EditedVariant, rates: Option<&AppRates>| {
                let regular = self.regular.iter().find(|it| it.product_id == units.product_id)?;
                Some(self.variant(units, regular, &choices, tax, rates))
            };
            let line = |(id, rates): &(Option<ProductId>, AppRates)| {
                let units = self.terms.variants.iter().find(|it| Some(it.product_id) == *id);
                units.filter(|it| last(it.product_id) != Some(rates)).and_then(|it| price(it, Some(rates))).transpose()
            };
            let variants = self.terms.variants.iter().filter_map(|it| price(it, last(it.product_id)));
            Ok(EditPrices {
                variants: variants.collect::<Result<_, _>>()?,
                lacks_zone: false,
                app_discounts: Vec::new(),
                lines: self.app_rates.iter().map(line).collect::<Result<_, _>>()?,
            })
        };
        match price_with(self.terms.tax.as_ref()) {
            Err(error) if error.code == "destination_not_served" => {
                Ok(EditPrices { lacks_zone: true, ..price_with(None)? })
            }
            prices => prices,
        }
    }

    fn variant(
        &self,
        units: &EditedVariant,
        regular: &RegularPrice,
        choices: &[Vec<Discount>],
        tax: Option<&OrderTax>,
        app_rates: Option<&AppRates>,
    ) -> Result<VariantPrice, Error> {
        let (product_id, currency) = (units.product_id, self.prices.found.currency);
        let in_order_terms = |price: Money| match tax.filter(|_| price.currency() == currency) {
            Some(tax) => {
                let line = self.taxed(regular, price, tax, app_rates)?;
                if tax.included { Ok(line.gross) } else { line.gross.minus(line.tax).map_err(Error::internal) }
            }
            None => Ok(price),
        };
        let offer = |(product, details): &(CatalogueProduct, ProductDetails)| -> Result<VariantOffer, Error> {
            let struck_out = self.prices.line(product_id).and_then(|line| line.compare_at_price);
            let mut inputs =
                Vec::from_iter(product.rules.inputs.iter().map(|it| it.converted(&self.prices.rates, currency)));
            for surcharge in inputs.iter_mut().filter_map(|input| input.surcharge.as_mut()) {
                *surcharge = in_order_terms(*surcharge)?;
            }
            Ok(VariantOffer {
                download: details.rules.download,
                final_sale: details.rules.final_sale,
                inputs,
                name: product.name.clone(),
                sku: product.sku.clone(),
                requires_shipping: details.is_shipped(),
                unit_price: in_order_terms(self.prices.at(product_id, units.quantity).unwrap_or(product.price))?,
                compare_at_price: struck_out.map(in_order_terms).transpose()?,
                percent_off: regular.percent_off,
                discounts: self.best_discounts(*units, choices)?,
            })
        };
        let at_checkout = self.at_checkout.iter().find(|it| it.product_id == product_id);
        let taxed = tax.map(|tax| self.taxed(regular, Money::zero(currency), tax, app_rates)).transpose()?;
        Ok(VariantPrice {
            product_id,
            group_id: regular.group_id,
            base_price: in_order_terms(regular.price)?,
            regular_price: in_order_terms(regular.compare_at_price.unwrap_or(regular.price))?,
            percent_off_at_checkout: at_checkout.map_or(Percent::ZERO, |it| it.percent_off),
            tax_class: regular.tax_class.as_deref().map(tax_class_key).filter(|class| class != STANDARD_TAX_CLASS),
            rate: taxed.and_then(|line| line.rate),
            offer: self.products.get(&product_id).map(offer).transpose()?,
        })
    }

    /// Returns the two sets of discounts that a variant can get: the order's, or those that its buyer or staff entered
    /// together with today's automatic ones.
    fn discount_choices(&self) -> Result<[Vec<Discount>; 2], Error> {
        let (mut agreed, mut current) = (pricing::percent_discounts(&self.terms.context), self.automatic_discounts()?);
        for discount in &mut agreed {
            let stored = self.stored_discounts.iter().map(|rule| &rule.discount).find(|it| it.id == discount.id);
            if let Some(stored) = stored.filter(|_| self.terms.context_is_derived) {
                discount.selection.clone_from(&stored.selection);
            }
            if discount.code.is_some() || discount.id.0.is_nil() {
                current.retain(|automatic| automatic.id != discount.id);
                current.push(Discount { combinable: self.is_combinable(discount.id), ..discount.clone() });
            }
        }
        for choice in [&mut agreed, &mut current] {
            choice.retain(|it| !self.terms.combinable_only || self.is_combinable(it.id));
        }
        Ok([agreed, current])
    }

    /// Returns the running percentages whose minimums the edited order meets.
    fn automatic_discounts(&self) -> Result<Vec<Discount>, Error> {
        let mut running = Vec::from_iter(running(self.sources, self.now));
        running.retain(|it| {
            matches!(it.value, DiscountValue::Percent(_))
                && it.target != DiscountTarget::Shipping
                && it.buy_x_get_y.is_none()
        });
        let skipped = self.goods(&self.terms.variants, &running)?.skipped;
        running.retain(|it| skipped.iter().all(|(id, reason)| *id != it.id || *reason == Skipped::NotCombinable));
        Ok(running.into_iter().map(|it| Discount { min_subtotal: None, min_quantity: None, ..it.clone() }).collect())
    }

    /// Returns the discounts of the cheapest choice; in a tie, of the first.
    fn best_discounts(&self, units: EditedVariant, choices: &[Vec<Discount>]) -> Result<Vec<AppliedDiscount>, Error> {
        let prices = choices.iter().map(|discounts| self.goods(&[units], &Vec::from_iter(discounts)));
        let prices = prices.collect::<Result<Vec<Priced>, Error>>()?;
        let best = prices.into_iter().min_by_key(|priced| priced.breakdown.subtotal.minor());
        Ok(best.map(|priced| priced.breakdown.discounts).unwrap_or_default())
    }

    /// Prices those of the variants that are for sale in the order's currency, without tax.
    fn goods(&self, variants: &[EditedVariant], discounts: &[&Discount]) -> Result<Priced, Error> {
        let mut cart = StoredCart::new(CartId::new(), None, self.prices.found.currency);
        cart.cart.market.country_code.clone_from(&self.terms.context.market.country_code);
        for &EditedVariant { product_id, quantity, .. } in variants.iter().filter(|units| units.quantity > 0) {
            if let Some(((product, details), price)) =
                self.products.get(&product_id).zip(self.prices.at(product_id, quantity))
            {
                cart.details.insert(product_id, details.clone());
                let price = self.with_surcharges(product, price, quantity)?;
                let quantity = quantity.cast_signed().min(MAX_QUANTITY);
                cart.add_line(&CatalogueProduct { price, ..product.clone() }, quantity, Metadata::default())?;
            }
        }
        Pricer::new(&cart, self.sources, discounts).goods()
    }

    /// Adds the average surcharge of a variant's units to its price, rounded up.
    fn with_surcharges(&self, product: &CatalogueProduct, price: Money, quantity: u32) -> Result<Money, Error> {
        let of_line = |filled: &FilledInput| {
            let input = product.rules.inputs.iter().find(|input| input.key == filled.key)?;
            let surcharge = self.prices.rates.convert(input.surcharge?, price.currency())?;
            Some(surcharge.minor().unsigned_abs() * u64::from(filled.quantity))
        };
        let all: u64 = self.terms.inputs.iter().filter(|it| it.product_id == product.id).filter_map(of_line).sum();
        let average = all.div_ceil(quantity.into()).cast_signed();
        Money::from_minor(price.minor() + average, price.currency()).map_err(Error::internal)
    }

    /// Taxes one unit at a catalogue price, as the order's checkout would today.
    fn taxed(
        &self,
        variant: &RegularPrice,
        price: Money,
        tax: &OrderTax,
        app_rates: Option<&AppRates>,
    ) -> Result<PricedLine, Error> {
        let id = variant.product_id;
        let mut cart = StoredCart::new(CartId::new(), None, price.currency());
        let needs_no_shipping = self.products.get(&id).is_some_and(|(_, details)| details.needs_no_shipping);
        cart.details.insert(
            id,
            ProductDetails { tax_class: variant.tax_class.clone(), needs_no_shipping, ..ProductDetails::default() },
        );
        let (name, sku) = (String::new(), String::new());
        cart.add_line(
            &CatalogueProduct {
                id,
                name,
                sku,
                price,
                image_url: None,
                version: 1,
                deleted: false,
                rules: Default::default(),
            },
            1,
            Metadata::default(),
        )?;
        cart.shipping_price = Some(Money::zero(price.currency()));
        cart.cart.vat_id_check = tax.vat_id.clone().map(|vat_id| VatIdCheck {
            vat_id,
            verified: true,
            checked_at: self.now,
            name: None,
            consultation_number: None,
        });
        let (pricer, place) = (Pricer::new(&cart, self.sources, &[]).billed_to(tax.billing.clone()), self.place(tax));
        // An app's rate is not stored. Without a stand-in the zone's default would apply, which may be a pickup.
        let shipped = tax.shipping_method_id.filter(|_| !tax.pickup);
        let stand_in = |id| AppMethod { method: plain_method(id, place.country_code, price), option_id: String::new() };
        let [rates, home_rates] =
            app_rates.cloned().unwrap_or_default().map(|rates| Vec::from_iter(rates.map(|rates| (id, rates))));
        let apps = AppTerms { methods: Vec::from_iter(shipped.map(stand_in)), hidden: Vec::new(), rates, home_rates };
        let mut priced = match pricer.price(&apps, &place, tax.shipping_method_id) {
            Err(error) if error.code == "shipping_method_unavailable" => pricer.price(&apps, &place, None)?,
            priced => priced?,
        };
        priced.breakdown.lines.pop().ok_or_else(|| Error::internal("a priced cart has lost its line"))
    }

    /// An order stores only the region of its pickup, and local rates need the whole address.
    fn place(&self, tax: &OrderTax) -> Place {
        let mut methods = self.sources.rules.zones.iter().flat_map(|zone| &zone.methods);
        let method = methods.find(|method| Some(method.id) == tax.shipping_method_id);
        let pickup = method.and_then(|it| it.terms.pickup_place.clone()).or_else(|| seller_place(self.sources.shop));
        pickup.filter(|it| tax.pickup && it.country_code == tax.place.country_code).unwrap_or_else(|| tax.place.clone())
    }
}
