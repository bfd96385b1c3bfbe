//! The tax app's rates. They replace the rate table; the place of supply and exemptions stay Prost's decisions. No I/O.

use apps::App;
use apps::protocol::{Address, GetTaxRates, Line, Purchase, TaxRate};
use cart_client::order_checks::ShippingSummary;
use cart_client::taxes::Place;
use domain::{AppliedRate, GIFT_CARD_TAX_CLASS, Percent, TaxComponent};
use service::Error;

use super::{Pending, Replies, purchase};
use crate::pricing::shipping::tariff::{Tariff, seller_address};
use crate::pricing::shipping::zones::Zone;
use crate::pricing::taxation::Taxation;
use crate::pricing::taxes::{LineRates, components, region_of};

/// The tax app, with its replies.
#[derive(Clone, Copy)]
pub struct TaxApp<'a> {
    pub app: &'a App,
    pub replies: &'a Replies,
    pub tariff: Tariff<'a>,
}

impl TaxApp<'_> {
    /// Returns the rates of each line of a purchase to `to`; `None` for a gift card. A `pickup` is taxed at that place,
    /// and products that are not shipped at `billing`.
    ///
    /// Errors: 409 `tax_unavailable`; [`Pending`].
    pub fn rates(
        self,
        purchase: &Purchase,
        shipping: &ShippingSummary,
        to: &Place,
        pickup: Option<&Place>,
        billing: Option<&Place>,
    ) -> Result<Vec<Option<LineRates>>, Error> {
        let implicit = [Zone::implicit(self.tariff.currency)];
        let tariff =
            if self.tariff.zones.is_empty() { Tariff { zones: &implicit, ..self.tariff } } else { self.tariff };
        let zone = tariff.zone(to.country_code).filter(|_| !shipping.pickup);
        let billed = Taxation::billed(tariff, billing.unwrap_or(to), None);
        let billing = billing.filter(|place| billed.is_some() && *place != to);
        // Goods and services can be taxed in different places. Otherwise their requests are equal, and one call.
        let kinds = [
            (false, billed.and_then(Taxation::home).or_else(|| billing.cloned())),
            (true, pickup.cloned().or_else(|| Taxation::shipped(tariff, zone?, to, None).home())),
        ];
        let mut rates = vec![None; purchase.lines.len()];
        Pending::join(kinds.map(|(is_shipped, elsewhere)| {
            if !purchase.lines.iter().any(|line| is_taxed(line) && line.requires_shipping == is_shipped) {
                return Ok(());
            }
            let elsewhere = elsewhere.as_ref();
            let reply = self
                .replies
                .to(self.app, &self.request(purchase, shipping, elsewhere)?)?
                .ok_or_else(tax_unavailable)?;
            let place = elsewhere.unwrap_or(to);
            let taxed = purchase.lines.iter().zip(&mut rates).filter(|(line, _)| is_taxed(line));
            for ((_, rate), tax) in
                taxed.zip(&reply.lines).filter(|((line, _), _)| line.requires_shipping == is_shipped)
            {
                let goods = applied(&tax.rates, place);
                let shipping = reply.shipping.as_ref().map(|tax| applied(&tax.rates, place));
                let shipping = shipping.filter(|shipping| is_shipped && *shipping != goods);
                *rate = Some((goods, shipping));
            }
            Ok(())
        }))?;
        Ok(rates)
    }

    /// Like [`TaxApp::rates`], at the seller's address. Empty unless those rates come off the prices.
    pub fn home_rates(
        self,
        purchase: &Purchase,
        shipping: &ShippingSummary,
        to: &Place,
    ) -> Result<Vec<Option<LineRates>>, Error> {
        match Taxation::replaced(self.tariff).and_then(|_| seller_address(self.tariff.shop)) {
            Some(home) => self.rates(purchase, shipping, to, Some(&home), Some(&home)),
            None => Ok(Vec::new()),
        }
    }

    fn request(
        self,
        purchase: &Purchase,
        shipping: &ShippingSummary,
        elsewhere: Option<&Place>,
    ) -> Result<GetTaxRates, Error> {
        // The tax report groups by the names of taxes, so they must not depend on the shopper's language.
        let mut purchase = Purchase { language: self.tariff.shop.language(None), ..purchase.clone() };
        purchase.lines.retain(is_taxed);
        purchase.subtotal = purchase::subtotal(&purchase.lines, purchase.currency_code)?;
        if let Some(place) = elsewhere {
            purchase.shipping_address = Address {
                country_code: place.country_code.to_string(),
                region_code: region_of(place),
                postal_code: place.postal_code.clone(),
                city: place.city.clone(),
                ..Address::default()
            };
        }
        Ok(GetTaxRates { shipping: purchase::shipping(&purchase, shipping), purchase })
    }
}

/// Returns the 409 error for a price whose tax the app has not given.
pub fn tax_unavailable() -> Error {
    Error::conflict("tax_unavailable", "the tax cannot be calculated now; check the address, or try again in a moment")
}

/// Returns whether a place can have regional taxes, and several at once. The EU's VAT area has neither.
pub fn has_local_taxes(place: &Place) -> bool {
    place.vat_area().state_for_goods().is_none()
}

fn is_taxed(line: &Line) -> bool {
    line.tax_class.as_deref() != Some(GIFT_CARD_TAX_CLASS)
}

/// Adds up taxes. Where other places can have several, a single one is itemised too, so that reports can add up each.
fn applied(rates: &[TaxRate], place: &Place) -> AppliedRate {
    let taxes =
        components(rates.iter().map(|rate| TaxComponent { name: Some(rate.name.clone()), percent: rate.percent }));
    let percent = Percent::from_millionths(taxes.iter().map(|tax| tax.percent.millionths()).sum());
    let names = Vec::from_iter(taxes.iter().filter_map(|tax| tax.name.as_deref()));
    AppliedRate {
        name: (!names.is_empty()).then(|| names.join(" + ")),
        components: if taxes.len() > 1 || has_local_taxes(place) { taxes } else { Vec::new() },
        ..AppliedRate::plain(percent.unwrap_or(Percent::HUNDRED))
    }
}
