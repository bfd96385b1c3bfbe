//! Refund amounts, computed from what was paid for each part of an order: its lines and its shares of shipping.
//!
//! Each refund takes from what is left of a part, so refunding everything returns exactly the part's amount and tax.

use domain::{Currency, Money};

use crate::arithmetic::{allocate, share};

/// Units of one part, and their amount.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Share {
    /// Number of units; 0 for shipping, and for a share of a plain amount.
    pub quantity: u32,
    /// The amount, including tax.
    pub gross: Money,
    /// The tax in `gross`.
    pub tax: Money,
}

impl Share {
    /// Returns a share of nothing.
    pub fn zero(currency: Currency) -> Share {
        Share { quantity: 0, gross: Money::zero(currency), tax: Money::zero(currency) }
    }

    /// Returns whether this share has neither units nor an amount.
    pub fn is_empty(&self) -> bool {
        self.quantity == 0 && self.gross.is_zero()
    }

    /// Adds up shares of one order.
    pub fn sum(currency: Currency, shares: impl IntoIterator<Item = Share>) -> Share {
        shares.into_iter().fold(Share::zero(currency), |sum, share| Share {
            quantity: sum.quantity + share.quantity,
            gross: money(sum.gross.minor() + share.gross.minor(), currency),
            tax: money(sum.tax.minor() + share.tax.minor(), currency),
        })
    }
}

/// The amount paid for one part, and how much of it is refunded.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Balance {
    /// The whole part.
    pub paid: Share,
    /// The sum of its pending and succeeded refunds.
    pub refunded: Share,
}

impl Balance {
    /// Returns the refund for `quantity` of the remaining units, or `None` if fewer remain.
    ///
    /// `granted` is the part of the refunded amount that staff gave for a defect of this line. It comes off the last
    /// units, so that an intact unit is refunded in full while the customer keeps the defective one.
    pub fn units(&self, quantity: u32, granted: Money) -> Option<Share> {
        let remaining = self.paid.quantity - self.refunded.quantity;
        (1..=remaining).contains(&quantity).then(|| {
            let gross = share(self.left() + granted.minor(), quantity.into(), remaining.into());
            Share { quantity, ..self.amount(gross.min(self.left())) }
        })
    }

    /// Returns the refund of an amount without units, or `None` if less than that is left.
    pub fn part(&self, amount: Money) -> Option<Share> {
        (0..=self.left()).contains(&amount.minor()).then(|| self.amount(amount.minor()))
    }

    /// Returns the refund of the whole remaining amount, without units.
    pub fn rest(&self) -> Share {
        self.amount(self.left())
    }

    fn left(&self) -> i64 {
        self.paid.gross.minor() - self.refunded.gross.minor()
    }

    /// The refunded tax follows the refunded amount, so rounding errors do not add up. The limits only apply after an
    /// earlier refund has failed, which can leave the two a few units apart.
    fn amount(&self, gross: i64) -> Share {
        let (paid, currency) = (self.paid, self.paid.gross.currency());
        if gross == 0 {
            return Share::zero(currency);
        }
        let target = share(paid.tax.minor(), self.refunded.gross.minor() + gross, paid.gross.minor());
        let tax_left = paid.tax.minor() - self.refunded.tax.minor();
        let least = (tax_left - (self.left() - gross)).max(0);
        let tax = (target - self.refunded.tax.minor()).max(least).min(gross).min(tax_left);
        Share { quantity: 0, gross: money(gross, currency), tax: money(tax, currency) }
    }
}

/// Splits a plain amount among the parts, in proportion to what is left of each. `None` if less than that is left.
pub fn split(amount: Money, parts: &[Balance]) -> Option<Vec<Share>> {
    let left: Vec<i64> = parts.iter().map(Balance::left).collect();
    let shares = (0..=left.iter().sum()).contains(&amount.minor()).then(|| allocate(amount.minor(), &left))?;
    Some(parts.iter().zip(shares).map(|(part, gross)| part.amount(gross)).collect())
}

fn money(minor: i64, currency: Currency) -> Money {
    Money::from_minor(minor, currency).expect("the parts of an order are at most its total")
}
