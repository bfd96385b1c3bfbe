//! The apps' checks of an order and of its new address. No I/O.

use apps::Capability;
use apps::protocol::Purchase;
use cart_client::SendTo;
use cart_client::order_checks::{OrderCheck, order_tax_fixed};
use cart_client::places::{postal_key, region_of};
use service::Error;

use crate::pricing::apps::tax::TaxApp;
use crate::pricing::apps::{Pending, Replies, app_methods, check_rules, purchase};
use crate::pricing::rules::Rules;
use crate::pricing::shipping::tariff::{AppTerms, Tariff};
use crate::pricing::taxes::LineRates;

/// A check, with the data that it depends on.
pub struct Checker<'a> {
    pub check: &'a OrderCheck,
    pub purchase: Purchase,
    pub rules: &'a Rules,
    pub tariff: Tariff<'a>,
}

impl Checker<'_> {
    /// Runs all checks, in one round of calls.
    pub fn run(&self, replies: &Replies) -> Result<(), Error> {
        let rules = check_rules(self.rules, replies, self.purchase.clone(), &self.check.order);
        Pending::join([rules, self.check_tax(replies), self.check_shipping(replies)]).map(drop)
    }

    fn check_tax(&self, replies: &Replies) -> Result<(), Error> {
        let OrderCheck { order, same_tax_as, .. } = self.check;
        let Some((from, app)) = same_tax_as.as_ref().zip(self.rules.apps_with(Capability::Tax).next()) else {
            return Ok(());
        };
        let app = TaxApp { app, replies, tariff: self.tariff };
        let percents = |(goods, shipping): LineRates| (goods.percent, shipping.unwrap_or(goods).percent);
        let billing = order.billing_address.as_ref().map(SendTo::place).transpose()?;
        let taxes =
            Pending::join([(from, from.billing_place()), (&order.shipping_address, billing)].map(|(to, billing)| {
                let rates = app.rates(&self.sent_to(to)?, &order.shipping, &to.place()?, None, billing.as_ref())?;
                Ok(Vec::from_iter(rates.into_iter().flatten().map(percents)))
            }))?;
        if taxes[0] == taxes[1] { Ok(()) } else { Err(order_tax_fixed()) }
    }

    fn check_shipping(&self, replies: &Replies) -> Result<(), Error> {
        let OrderCheck { order, same_shipping_as: Some(from), .. } = self.check else { return Ok(()) };
        let (is_rate, places) =
            (order.shipping.app_option_id.is_some(), [from.place()?, order.shipping_address.place()?]);
        let stored = self.tariff.methods(places[0].country_code);
        // The zone's default stands in for a deleted method.
        let stored = stored.iter().find(|it| Some(it.id) == from.shipping_method_id).or(stored.first());
        let id = if is_rate { from.shipping_method_id } else { stored.map(|it| it.id) };
        let prices = Pending::join([from, &order.shipping_address].into_iter().zip(&places).map(|(to, place)| {
            let apps = match is_rate || self.rules.has_hiding_app() {
                true => app_methods(self.rules, replies, self.sent_to(to)?, self.tariff, place)?,
                false => AppTerms::default(),
            };
            let offered = Tariff { apps: &apps, ..self.tariff }.methods_at(place);
            Ok(offered.iter().find(|it| Some(it.id) == id).map(|it| it.terms.price))
        }))?;
        // A method that was not on offer at the old address either, as staff may choose, can stay within its area.
        let [old, new] = places.map(|it| (region_of(&it), it.postal_code.map(|code| postal_key(&code, None))));
        let stays = !is_rate && (id.is_none() || prices[0].is_none() && old == new);
        let most = prices[0].unwrap_or(order.shipping.price);
        if stays || prices[1].is_some_and(|price| !is_rate || price.minor() <= most.minor()) {
            return Ok(());
        }
        let message =
            "the order's shipping method is not available at this price for the new address; contact the shop";
        Err(Error::conflict("shipping_method_unavailable", message))
    }

    fn sent_to(&self, to: &SendTo) -> Result<Purchase, Error> {
        Ok(Purchase { shipping_address: purchase::address(to)?, ..self.purchase.clone() })
    }
}
