//! The view of a cart that discounts have. It depends neither on the order of the lines, nor on how a variant's units
//! are split over them.

use domain::AppliedDiscount;

use crate::Line;

/// The lines with one product and unit price.
pub(crate) struct Variant<'a> {
    /// The first of the lines.
    pub line: &'a Line,
    /// The units of all lines.
    pub quantity: u32,
    /// The positions of the lines in the cart.
    pub positions: Vec<usize>,
}

/// Groups the lines. The order of the result decides ties. It ignores tax rates, because a cart has none before its
/// address is known, and reverse charge removes them.
///
/// Lines that got different `agreed` discounts stay apart, even if their prices are now equal.
pub(crate) fn variants<'a>(lines: &'a [Line], agreed: &[AppliedDiscount]) -> Vec<Variant<'a>> {
    let key = |at: &usize| {
        let line = &lines[*at];
        let is_left_out = |discount: &AppliedDiscount| discount.lines.iter().all(|listed| *listed as usize != *at);
        (
            line.tax_class.as_deref(),
            !line.requires_shipping,
            line.product_id,
            line.unit_price.minor(),
            line.priced_by_staff,
            Vec::from_iter(agreed.iter().map(is_left_out)),
        )
    };
    let mut positions = Vec::from_iter(0..lines.len());
    positions.sort_by_key(key);
    let variant = |positions: &[usize]| Variant {
        line: &lines[positions[0]],
        quantity: positions.iter().map(|at| lines[*at].quantity).sum(),
        positions: positions.to_vec(),
    };
    positions.chunk_by(|one, next| key(one) == key(next)).map(variant).collect()
}
