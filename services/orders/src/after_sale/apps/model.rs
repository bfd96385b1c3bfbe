//! The description of an existing order for apps. No I/O.

use cart_client::order_checks::{LineSummary, OrderSummary, ShippingSummary};
use domain::{Money, MoneyError};
use events::CartCheckoutInitiated;
use service::Error;

use crate::after_sale::sale::Sale;

/// Describes the units that the customer keeps. The rest comes from the order's checkout.
pub fn summary(sale: &Sale, checkout: &CartCheckoutInitiated, email: Option<&str>) -> Result<OrderSummary, Error> {
    let price = pricing::breakdown_of(checkout).map_err(Error::internal)?;
    let placed = OrderSummary::of(checkout, &price, email.unwrap_or_default())?;
    with_current_lines(placed, sale, checkout).map_err(Error::internal)
}

fn with_current_lines(
    placed: OrderSummary,
    sale: &Sale,
    checkout: &CartCheckoutInitiated,
) -> Result<OrderSummary, MoneyError> {
    let (mut lines, mut total) = (Vec::new(), Money::zero(placed.total.currency()));
    for (at, balance) in sale.balances().into_iter().enumerate() {
        let (paid, refunded) = (balance.paid, balance.refunded);
        let (quantity, gross) = (paid.quantity - refunded.quantity, paid.gross.minus(refunded.gross)?);
        total = total.plus(gross)?;
        let Some(item) = sale.order.items.get(at).filter(|_| quantity > 0) else { continue };
        let position = checkout.lines.iter().position(|line| line.line_key() == item.line_key());
        let ordered = position.and_then(|at| placed.lines.get(at));
        lines.push(LineSummary {
            product_id: ordered.map_or(Some(item.product_id), |line| line.product_id),
            sku: item.sku.clone(),
            name: item.name.clone(),
            quantity,
            unit_price: item.unit_price,
            total: if placed.tax_included { gross } else { gross.minus(paid.tax.minus(refunded.tax)?)? },
            requires_shipping: item.requires_shipping,
            tax_class: ordered.and_then(|line| line.tax_class.clone()),
            metadata: item.metadata.items().to_vec(),
        });
    }
    let price = if sale.order.edited { sale.shipping_left() } else { placed.shipping.price };
    Ok(OrderSummary {
        shipping: ShippingSummary { price, ..placed.shipping },
        user_id: sale.order.user_id,
        // The stored checkout has no VAT ID, which is personal data.
        vat_id: sale.order.vat_id_check.as_ref().filter(|check| check.verified).map(|check| check.vat_id.clone()),
        lines,
        total,
        metadata: sale.order.metadata.items().to_vec(),
        ..placed
    })
}
