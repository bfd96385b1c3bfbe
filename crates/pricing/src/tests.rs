//! Builders for the pricing tests.

mod buy_x_get_y;
mod examples;
mod properties;

use domain::*;
use events::*;

use crate::*;

fn euros(amount: &str) -> Money {
    Money::parse(amount, Currency::EUR).unwrap()
}

fn rate(percent: &str) -> Option<AppliedRate> {
    Some(AppliedRate::plain(percent.parse().unwrap()))
}

fn line(quantity: u32, unit_price: Money, rate: Option<AppliedRate>) -> Line {
    Line {
        product_id: ProductId::new(),
        group_id: None,
        category_ids: Vec::new(),
        unit_price,
        quantity,
        on_sale: false,
        priced_by_staff: false,
        weight_grams: 0,
        requires_shipping: true,
        tax_class: None,
        rate,
        shipping_rate: None,
    }
}

fn discount(target: DiscountTarget, value: DiscountValue) -> Discount {
    Discount {
        id: DiscountId::new(),
        name: None,
        code: None,
        app: None,
        target,
        value,
        priority: 0,
        combinable: true,
        selection: None,
        min_subtotal: None,
        min_quantity: None,
        exclude_sale_items: false,
        buy_x_get_y: None,
        country_codes: Vec::new(),
    }
}

fn offer(buy: u32, get: u32) -> BuyXGetY {
    BuyXGetY {
        buy: buy.try_into().unwrap(),
        get: get.try_into().unwrap(),
        max_per_order: None,
        selection: None,
        agreed_units: Vec::new(),
    }
}

fn only<'a>(lines: impl IntoIterator<Item = &'a Line>) -> Option<Selection> {
    Some(Selection { product_ids: lines.into_iter().map(|line| line.product_id).collect(), ..Selection::default() })
}

/// A basket that owns its parts.
#[derive(Debug, Clone)]
struct Case {
    lines: Vec<Line>,
    discounts: Vec<Discount>,
    shipping: Option<ShippingMethod>,
    tax_included: bool,
    shipping_tax: ShippingTax,
}

impl Case {
    fn of(lines: Vec<Line>) -> Case {
        let shipping_tax = ShippingTax::Proportional;
        Case { lines, discounts: Vec::new(), shipping: None, tax_included: false, shipping_tax }
    }

    fn price(&self) -> Priced {
        price(&Basket {
            currency: self.lines[0].unit_price.currency(),
            lines: &self.lines,
            discounts: &Vec::from_iter(&self.discounts),
            shipping: self.shipping.as_ref(),
            tax_included: self.tax_included,
            shipping_tax: self.shipping_tax,
        })
        .unwrap()
    }

    /// Returns the checkout's snapshot, in a zone with the first line's rate.
    fn checkout(&self) -> CartCheckoutInitiated {
        let line = |line: &Line| {
            serde_json::json!({
                "product_id": line.product_id, "name": "Tea", "quantity": line.quantity, "unit_price": line.unit_price,
            })
        };
        let breakdown = self.price().breakdown;
        let zone =
            |rate: &AppliedRate| TaxRate { thousandths: rate.percent.thousandths(), included: self.tax_included };
        let mut checkout = serde_json::from_value(serde_json::json!({
            "cart_id": CartId::new(), "order_id": OrderId::new(), "correlation_id": CorrelationId::new(),
            "user_id": UserId::new(), "lines": Vec::from_iter(self.lines.iter().map(line)), "total": breakdown.total,
            "charges": breakdown.charges, "tax_rate": self.lines[0].rate.as_ref().map(zone), "payment_method": "none",
            "shipping_address": {"full_name": "", "line1": "", "city": "", "postal_code": "", "country_code": "DE"},
        }))
        .unwrap();
        attach(&mut checkout, breakdown).unwrap();
        checkout
    }
}
