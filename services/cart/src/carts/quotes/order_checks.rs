//! The implementation of [`OrderChecksApi`].

mod model;

use std::future::ready;

use apps::Capability;
use apps::protocol::Source;
use cart_client::order_checks::{ActiveApps, OrderCheck, OrderChecksApi, OrderSource};
use service::{Caller, Error, async_methods, validate};

use self::model::Checker;
use crate::carts::Carts;
use crate::pricing::apps::purchase;

#[async_methods]
impl OrderChecksApi for Carts {
    async fn active_apps(&self, _: &Caller) -> Result<ActiveApps, Error> {
        let rules = self.pricing.current_rules().await?;
        let mut methods = rules.zones.iter().flat_map(|zone| &zone.methods);
        Ok(ActiveApps {
            methods_by_address: rules.has_hiding_app() || methods.any(|method| method.terms.depends_on_place()),
            checkout_rules: rules.has_app(Capability::CheckoutRules),
            shipping_rates: rules.has_app(Capability::ShippingRates),
            discounts: rules.has_app(Capability::Discounts),
            tax: rules.has_app(Capability::Tax),
        })
    }

    async fn check_order(&self, caller: &Caller, check: OrderCheck) -> Result<(), Error> {
        validate(&check)?;
        if check.order.total.is_negative() || check.order.shipping.price.is_negative() {
            return Err(Error::invalid("order", "invalid", "the total and the shipping price must not be negative"));
        }
        let (shop, rules) = (self.config.shop.get(), self.pricing.current_rules().await?);
        let ids = Vec::from_iter(check.order.lines.iter().filter_map(|line| line.product_id));
        let products = self.catalogue.on_sale(caller, &ids).await?;
        let details = products.into_iter().map(|(id, (_, details))| (id, details)).collect();
        let source = match check.source {
            OrderSource::Customer => Source::Cart,
            OrderSource::Draft => Source::Draft,
            OrderSource::Edit => Source::Edit,
        };
        let purchase = purchase::of_order(source, &check.order, &details, &shop)?;
        let rates = self.pricing.price_lists.rates(Some(&purchase.shipping_address.country_code)).await;
        let tariff = rules.tariff(&shop, &rates, purchase.currency_code);
        let checker = Checker { check: &check, purchase, rules: &rules, tariff };
        self.pricing.apps.resolve(None, |replies| ready(checker.run(&replies))).await
    }
}
