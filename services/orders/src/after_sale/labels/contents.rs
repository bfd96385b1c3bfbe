//! The goods in a parcel, as a label declares them. No I/O.

use std::collections::HashMap;

use apps::protocol::LabelItem;
use domain::{BundleComponent, Currency, Money, ProductId};
use orders_client::OrderItem;
use pricing::allocate;
use products_client::Product;
use service::Error;

/// The products of an order in this currency.
pub struct Catalogue<'a> {
    pub products: &'a HashMap<(Currency, ProductId), Product>,
    pub currency: Currency,
}

pub fn has_customs_data(item: &LabelItem) -> bool {
    item.weight_grams.is_some() && item.tariff_code.is_some() && item.origin_country.is_some()
}

impl Catalogue<'_> {
    /// Describes units of lines, each with whether it is in the catalogue. A bundle without customs data of its own is
    /// declared as the contents that were sold, which share its value by their prices.
    pub fn contents(&self, goods: &[(&OrderItem, u32)]) -> Result<Vec<(LabelItem, bool)>, Error> {
        let mut contents = Vec::new();
        for &(line, quantity) in goods {
            let (parts, value) = (self.shipped_components(line), self.unit_value(line));
            let mut own = self.item(line.product_id, &line.name, line.sku.clone(), quantity, value)?;
            own.0.weight_grams = self.unit_weight(line);
            if parts.is_empty() || has_customs_data(&own.0) {
                contents.push(own);
                continue;
            }
            let worth = |part: &&BundleComponent| self.regular_price(part.product_id).max(1) * i64::from(part.quantity);
            for (part, value) in parts.iter().zip(allocate(value, &Vec::from_iter(parts.iter().map(worth)))) {
                let (units, value) = (quantity.saturating_mul(part.quantity), value / i64::from(part.quantity));
                contents.push(self.item(part.product_id, &part.name, Some(part.sku.clone()), units, value)?);
            }
        }
        Ok(contents)
    }

    /// Returns the grams of units of lines. Errors: 409 `weight_missing`.
    pub fn weight(&self, goods: &[(&OrderItem, u32)]) -> Result<u32, Error> {
        goods.iter().try_fold(0_u32, |sum, (line, quantity)| match self.unit_weight(line) {
            Some(grams) => Ok(sum.saturating_add(grams.saturating_mul(*quantity))),
            None => Err(Error::conflict("weight_missing", format!("{} has no weight; enter the parcel's", line.name))),
        })
    }

    fn unit_weight(&self, line: &OrderItem) -> Option<u32> {
        let of_part = |part: &BundleComponent| Some(self.own_weight(part.product_id)?.saturating_mul(part.quantity));
        let parts = self.shipped_components(line).into_iter().map(of_part);
        self.own_weight(line.product_id).or_else(|| parts.reduce(|sum, part| Some(sum?.saturating_add(part?)))?)
    }

    /// Returns the minor units that were paid without tax. A gift has its price before discounts, or else its regular one.
    fn unit_value(&self, line: &OrderItem) -> i64 {
        let net = line.total.unwrap_or(line.line_total).minor() - line.tax.map_or(0, Money::minor);
        let values = [net / i64::from(line.quantity), line.unit_price.minor(), self.regular_price(line.product_id)];
        values.into_iter().find(|value| *value > 0).unwrap_or(0)
    }

    fn item(
        &self,
        id: ProductId,
        name: &str,
        sku: Option<String>,
        quantity: u32,
        value: i64,
    ) -> Result<(LabelItem, bool), Error> {
        let product = self.product(id);
        let item = LabelItem {
            name: name.to_owned(),
            sku,
            quantity,
            unit_value: Money::from_minor(value, self.currency).map_err(Error::internal)?,
            weight_grams: self.own_weight(id),
            tariff_code: product.and_then(|it| it.tariff_code.clone()),
            origin_country: product.and_then(|it| it.origin_country.clone()),
        };
        Ok((item, product.is_some()))
    }

    fn shipped_components<'b>(&self, line: &'b OrderItem) -> Vec<&'b BundleComponent> {
        line.components.iter().filter(|it| self.product(it.product_id).is_none_or(|it| it.requires_shipping)).collect()
    }

    fn own_weight(&self, id: ProductId) -> Option<u32> {
        self.product(id)?.weight_grams.filter(|grams| *grams > 0).map(i32::cast_unsigned)
    }

    /// Returns minor units; 0 without a price in the order's currency.
    fn regular_price(&self, id: ProductId) -> i64 {
        let price = self.product(id).map(|it| it.compare_at_price.unwrap_or(it.price));
        price.filter(|price| price.currency() == self.currency).map_or(0, Money::minor)
    }

    fn product(&self, id: ProductId) -> Option<&Product> {
        self.products.get(&(self.currency, id))
    }
}
