//! The price of a unit that replaces another variant of the same product. No I/O.

use events::{Money, MoneyError, ProductGroupId};

/// Units that an edit takes out of one line.
#[derive(Debug, Clone, Copy)]
pub struct Replaced {
    pub group_id: ProductGroupId,
    pub quantity: u32,
    /// The amount paid per unit, after discounts.
    pub paid: Money,
    /// The price of a unit today.
    pub today: Money,
}

/// Returns the unit price of an added line. Each unit that replaces one of its group keeps that unit's saving as a share
/// of today's price, so another size costs the same after a discount or a sale. The line's average is rounded down.
pub fn unit_price(
    group_id: Option<ProductGroupId>,
    today: Money,
    quantity: u32,
    replaced: &mut [Replaced],
) -> Result<Money, MoneyError> {
    let (mut left, mut total) = (quantity, 0);
    for old in replaced.iter_mut().filter(|old| Some(old.group_id) == group_id && old.paid.minor() < old.today.minor())
    {
        let units = left.min(old.quantity);
        let price = i128::from(today.minor()) * i128::from(old.paid.minor()) / i128::from(old.today.minor());
        total += i64::try_from(price).expect("at most today's price") * i64::from(units);
        left -= units;
        old.quantity -= units;
    }
    Money::from_minor((total + today.minor() * i64::from(left)) / i64::from(quantity), today.currency())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_replacing_units_of_the_same_product_keep_the_saving() {
        let (eur, shirt) = (|amount| Money::parse(amount, events::Currency::EUR).unwrap(), ProductGroupId::new());
        let mut replaced = [Replaced { group_id: shirt, quantity: 3, paid: eur("16"), today: eur("20") }];
        let mut price =
            |group, today, units| unit_price(Some(group), eur(today), units, &mut replaced).unwrap().amount();
        assert_eq!(price(ProductGroupId::new(), "20", 1), "20.00");
        assert_eq!(price(shirt, "20", 1), "16.00");
        assert_eq!(price(shirt, "25", 1), "20.00");
        assert_eq!(price(shirt, "20", 2), "18.00");
        assert_eq!(price(shirt, "20", 1), "20.00");
    }
}
