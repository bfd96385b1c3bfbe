//! The change in shipping between two quotes of an order.

use domain::ShippingPart;

/// The shipping of one version of an order.
#[derive(Default)]
pub struct QuotedShipping {
    /// The cost by tax rate.
    pub parts: Vec<ShippingPart>,
    /// Whether the tax was added to a net price, although the prices of goods include it.
    pub is_net: bool,
}

impl QuotedShipping {
    fn gross(&self) -> i64 {
        self.parts.iter().map(|part| part.gross.minor()).sum()
    }

    fn net(&self) -> i64 {
        self.parts.iter().map(|part| part.gross.minor() - part.tax.minor()).sum()
    }

    /// Returns what to charge or credit for a change to `new`, in minor units.
    ///
    /// A net price's gross follows the goods' tax rates. The order keeps the tax that it was charged, so only a change of
    /// the net price counts. An increase has the new rates, and a decrease the old ones.
    pub fn change_to(&self, new: &QuotedShipping, tax_included: bool) -> i64 {
        let (net_change, parts) = (new.net() - self.net(), Vec::from_iter(self.parts.iter().chain(&new.parts)));
        if !tax_included {
            return net_change;
        }
        if !(self.is_net && new.is_net) || parts.iter().all(|part| part.rate == parts[0].rate) {
            return new.gross() - self.gross();
        }
        // Each part's tax is rounded by up to half a unit.
        if 2 * net_change.unsigned_abs() <= parts.len() as u64 {
            return 0;
        }
        let higher = if net_change > 0 { new } else { self };
        net_change.signum() * pricing::share(higher.gross(), net_change.abs(), higher.net())
    }
}

#[cfg(test)]
mod tests {
    use domain::{AppliedRate, Currency, Money};
    use serde::Deserialize;

    use super::*;

    /// Takes the percent, gross and tax of each part.
    fn quoted(is_net: bool, parts: &[(u8, i64, i64)]) -> QuotedShipping {
        let eur = |minor| Money::from_minor(minor, Currency::EUR).unwrap();
        let part = |&(percent, gross, tax): &(u8, i64, i64)| {
            let rate = serde_json::json!({"category": "standard", "percent": percent.to_string()});
            ShippingPart { rate: Some(AppliedRate::deserialize(rate).unwrap()), gross: eur(gross), tax: eur(tax) }
        };
        QuotedShipping { parts: parts.iter().map(part).collect(), is_net }
    }

    #[test]
    fn other_tax_rates_alone_change_no_net_price() {
        let (shirts, mixed) = ([(19, 490, 78)], [(19, 245, 39), (7, 220, 14)]);
        let doubled = [(19, 490, 78), (7, 441, 29)];
        for (is_net, old, new, change) in [
            (true, &shirts[..], &mixed[..], 0),
            (true, &mixed, &shirts, 0),
            (true, &shirts, &[(19, 981, 157)], 491),
            (true, &shirts, &doubled, 466),
            (true, &doubled, &shirts, -466),
            (true, &mixed, &[], -465),
            (false, &shirts, &mixed, -25),
        ] {
            assert_eq!(quoted(is_net, old).change_to(&quoted(is_net, new), true), change, "{old:?} to {new:?}");
        }
    }
}
