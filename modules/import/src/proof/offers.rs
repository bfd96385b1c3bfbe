//! The shipping methods that checkout would offer an old order: the one that its buyer chose, and any that gives
//! delivery away.

use std::cmp::Reverse;

use cart_client::trials::TrialPrice;
use catalogue_files::PastSale;
use domain::Money;

use crate::settings::proposal::ENOUGH;

/// A paid method is usual if at least one in this many buyers chose it over a more expensive one.
const USUAL_ONE_IN: usize = 10;

/// An old order with its trial prices.
pub struct Offer<'a> {
    pub sale: &'a PastSale,
    prices: &'a [TrialPrice],
    /// The price with the method that is most like the buyer's; `None` if checkout would refuse the order.
    pub chosen: Option<&'a TrialPrice>,
}

impl<'a> Offer<'a> {
    pub fn new(sale: &'a PastSale, prices: &'a [TrialPrice]) -> Offer<'a> {
        let is_named = |price: &TrialPrice| has_name(sale, price.method.as_deref());
        // A pickup does not replace a delivery.
        let is_usable = |price: &&TrialPrice| !price.pickup || sale.pickup || sale.waives_shipping || is_named(price);
        // The merchant may have given the method another name.
        let likeness = |price: &&TrialPrice| {
            let is_same_kind = price.pickup == sale.pickup;
            Reverse((
                is_same_kind && is_named(price),
                is_same_kind && price.total == sale.total,
                is_named(price),
                is_same_kind,
            ))
        };
        Offer { sale, prices, chosen: prices.iter().filter(is_usable).min_by_key(likeness) }
    }

    /// The name of the method that the buyer would get, after that of the buyer's own if it is another.
    pub fn method(&self) -> Option<String> {
        let new = self.chosen.and_then(|price| price.method.as_deref());
        let old = self.sale.method.as_deref().filter(|_| !has_name(self.sale, new));
        Some(Vec::from_iter(old.into_iter().chain(new)).join(" → ")).filter(|names| !names.is_empty())
    }

    /// A method's shipping as the old shop stated it: with tax if its prices included tax.
    pub fn shipping(&self, price: &TrialPrice) -> Money {
        if self.sale.tax_included { price.shipping } else { net_shipping(price) }
    }

    /// The minor units by which a method costs less than the buyer paid.
    pub fn saving(&self, price: &TrialPrice) -> i64 {
        self.sale.shipping.minor() - self.shipping(price).minor()
    }

    /// The cheapest delivery that undercuts the buyer's, or matches a pickup, and that the old shop is not known to
    /// have offered.
    pub fn new_delivery(&self, all: &[Offer<'_>]) -> Option<&'a TrialPrice> {
        let least_saving = if self.sale.pickup { 0 } else { 2 };
        let is_stated = |price: &TrialPrice| {
            self.sale.cheapest_delivery.is_some_and(|lowest| net_shipping(price).minor() >= lowest.minor() - 1)
        };
        let deliveries = self.prices.iter().filter(|price| !price.pickup && !self.sale.waives_shipping);
        deliveries
            .filter(|price| self.saving(price) >= least_saving && !is_stated(price) && !self.is_usual(price, all))
            .min_by_key(|price| price.shipping.minor())
    }

    /// Whether the delivered orders show that a method was open to everybody, at its price. A few orders that used it
    /// do not: they may have had a code.
    fn is_usual(&self, method: &TrialPrice, all: &[Offer<'_>]) -> bool {
        let is_free = method.shipping.is_zero();
        let is_alike = |it: &&TrialPrice| it.method_id == method.method_id && it.shipping.is_zero() == is_free;
        // The subtotals of the orders that used it, and of those that took another.
        let (mut used, mut declined) = (Vec::new(), Vec::new());
        for other in all.iter().filter(|it| !it.sale.pickup && !it.sale.waives_shipping) {
            let Some(price) = other.prices.iter().find(is_alike) else { continue };
            let is_chosen = other.chosen.is_some_and(|it| it.method_id == price.method_id);
            match other.saving(price) {
                -1..=1 if is_chosen => used.push(other.sale.goods()),
                // Its own terms are gone, which is a difference already.
                _ if is_chosen => {}
                2.. => declined.push(other.sale.goods()),
                // The buyer's own method was free for this order, so it is the shop's way to give free shipping.
                _ if is_free && has_name(other.sale, self.sale.method.as_deref()) => declined.push(other.sale.goods()),
                _ => {}
            }
        }
        let Some(&lowest) = used.iter().min() else { return false };
        let is_majority = used.len() >= declined.len();
        if !is_free {
            // If only larger or only smaller orders paid more, they had no choice.
            let is_tier = declined.iter().all(|it| *it < lowest) || declined.iter().min() > used.iter().max();
            if is_tier && declined.len() >= ENOUGH {
                return false;
            }
            return is_majority || (used.len() > 1 && used.len() * USUAL_ONE_IN >= used.len() + declined.len());
        }
        // If the smallest orders all paid, the old shop had a higher threshold. A single one may have wanted express.
        is_majority && (self.sale.goods() >= lowest || declined.iter().filter(|it| **it < lowest).count() < 2)
    }
}

fn has_name(sale: &PastSale, method: Option<&str>) -> bool {
    method.is_some() && sale.method.as_deref().map(str::to_lowercase) == method.map(str::to_lowercase)
}

pub fn net_shipping(price: &TrialPrice) -> Money {
    price.shipping.minus(price.shipping_tax).unwrap_or(price.shipping)
}
