//! The implementation of [`TrialsApi`]. Each order is priced as a cart that is never stored.

use apps::Capability;
use cart_client::shipping::ShippingMethod;
use cart_client::trials::{PriceTrials, Trial, TrialPrice, TrialPrices, TrialsApi};
use domain::{CartId, DiscountId, DiscountTarget, DiscountValue, Metadata, Money, PriceBreakdown, ProductId};
use pricing::{Discount, Selection};
use service::{Caller, Error, async_methods, validate};

use crate::carts::Carts;
use crate::carts::model::{Pricer, Sources, StoredCart};
use crate::catalogue::{CatalogueProduct, ProductDetails};
use crate::pricing::shipping::tariff::AppTerms;

#[async_methods]
impl TrialsApi for Carts {
    async fn price_trials(&self, _: &Caller, input: PriceTrials) -> Result<TrialPrices, Error> {
        validate(&input)?;
        let (shop, rules) = (self.config.shop.get(), self.pricing.current_rules().await?);
        let sources = Sources { shop: &shop, rules: &rules, prices: None, language: None, inquiry: None };
        Ok(TrialPrices {
            items: input.orders.iter().map(|trial| prices(trial, sources).unwrap_or_default()).collect(),
            has_apps: rules.has_app(Capability::Tax) || rules.has_app(Capability::ShippingRates),
        })
    }
}

/// `None` for lines that no cart could hold.
fn prices(trial: &Trial, sources: Sources<'_>) -> Option<Vec<TrialPrice>> {
    let currency = trial.lines.first()?.unit_price.currency();
    let (mut cart, mut discounts) = (StoredCart::new(CartId::new(), None, currency), Vec::new());
    for line in &trial.lines {
        let product = CatalogueProduct {
            id: ProductId::new(),
            name: String::new(),
            price: Some(line.unit_price).filter(|price| !price.is_negative())?,
            sku: String::new(),
            image_url: None,
            version: 1,
            deleted: false,
            rules: Default::default(),
        };
        let details = ProductDetails {
            tax_class: line.tax_class.clone(),
            shipping_class: line.shipping_class.clone(),
            weight_grams: line.weight_grams,
            needs_no_shipping: !line.requires_shipping,
            ..ProductDetails::default()
        };
        cart.details.insert(product.id, details);
        cart.add_line(&product, line.quantity, Metadata::default()).ok()?;
        discounts.extend(line.discount.map(|amount| (amount, Some(product.id))));
    }
    cart.shipping_price = trial.waives_shipping.then_some(Money::zero(currency));
    let amounts = discounts.into_iter().chain(trial.discount.map(|amount| (amount, None)));
    let discounts: Vec<Discount> =
        amounts.filter(|(amount, _)| amount.currency() == currency && amount.minor() > 0).map(discount).collect();
    let pricer = Pricer::new(&cart, sources, &Vec::from_iter(&discounts)).billed_to(trial.billing.clone());
    let offered = pricer.tariff(AppTerms::NONE).methods(trial.place.country_code);
    let mut methods: Vec<_> = offered.iter().map(|method| Some(&**method)).collect();
    if methods.is_empty() || !cart.requires_shipping() {
        methods = vec![None];
    }
    let priced = |method: Option<&ShippingMethod>| {
        let id = method.map(|it| it.id);
        let priced = pricer.price(AppTerms::NONE, &trial.place, id).ok().filter(|it| it.unavailable.is_none())?;
        summary(priced.breakdown, method)
    };
    Some(methods.into_iter().filter_map(priced).collect())
}

fn discount((amount, product): (Money, Option<ProductId>)) -> Discount {
    Discount {
        id: DiscountId::new(),
        name: None,
        code: None,
        app: None,
        target: product.map_or(DiscountTarget::Order, |_| DiscountTarget::Product),
        value: DiscountValue::Amount(amount),
        priority: 0,
        combinable: true,
        selection: product.map(|id| Selection { product_ids: [id].into(), ..Selection::default() }),
        min_subtotal: None,
        min_quantity: None,
        buy_x_get_y: None,
        exclude_sale_items: false,
        country_codes: Vec::new(),
    }
}

fn summary(price: PriceBreakdown, method: Option<&ShippingMethod>) -> Option<TrialPrice> {
    let (currency, parts) = (price.total.currency(), &price.shipping_parts);
    Some(TrialPrice {
        method: method.and_then(|it| it.terms.name.clone()),
        method_id: method.map(|it| it.id),
        pickup: method.is_some_and(|it| it.terms.pickup),
        shipping: Money::sum(currency, parts.iter().map(|part| part.gross)).ok()?,
        shipping_tax: Money::sum(currency, parts.iter().map(|part| part.tax)).ok()?,
        tax: price.charges.tax_total.plus(price.charges.included_tax).ok()?,
        total: price.total,
        rates: price.lines.into_iter().map(|line| line.rate).collect(),
    })
}
