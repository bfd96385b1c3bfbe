//! The shipping methods that checkout would offer an old order: the one that its buyer chose, and any that gives
//! delivery away.

use std::cmp::Reverse;

use cart_client::trials::TrialPrice;
use catalogue_files::PastSale;
use domain::Money;

use crate::settings::proposal::is_fast;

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
        let name = sale.method.as_deref().map(str::to_lowercase);
        let is_named = |price: &TrialPrice| name.is_some() && price.method.as_deref().map(str::to_lowercase) == name;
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
        // The subtotals of the orders that used it, and of those that paid more for another.
        let (mut used, mut declined) = (Vec::new(), Vec::new());
        let is_ordinary = |sale: &PastSale| !sale.method.as_deref().is_some_and(is_fast);
        for other in all.iter().filter(|it| !it.sale.pickup && !it.sale.waives_shipping) {
            let Some(price) = other.prices.iter().find(is_alike) else { continue };
            match other.saving(price) {
                -1..=1 if other.chosen.is_some_and(|it| it.method_id == price.method_id) => {
                    used.push(other.sale.goods())
                }
                2.. => declined.push(other.sale),
                _ => {}
            }
        }
        let Some(&lowest) = used.iter().min() else { return false };
        let is_majority = used.len() >= declined.len();
        if !is_free {
            // If only larger or only smaller orders paid more for ordinary shipping, they had no choice.
            let others = Vec::from_iter(declined.iter().filter(|it| is_ordinary(it)).map(|it| it.goods()));
            let is_tier = others.iter().all(|it| *it < lowest) || others.iter().min() > used.iter().max();
            if is_tier && others.len() > 1 && is_ordinary(self.sale) {
                return false;
            }
            return is_majority || (used.len() > 1 && used.len() * USUAL_ONE_IN >= used.len() + declined.len());
        }
        // If the smallest orders all paid, the old shop had a higher threshold. A single one may have wanted express.
        is_majority && (self.sale.goods() >= lowest || declined.iter().filter(|it| it.goods() < lowest).count() < 2)
    }
}

pub fn net_shipping(price: &TrialPrice) -> Money {
    price.shipping.minus(price.shipping_tax).unwrap_or(price.shipping)
}
