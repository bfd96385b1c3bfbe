//! The input types of a draft order's content.

use async_graphql::{ID, InputObject};
use cart_client::staff_orders::{EnteredItem, ManualDiscount, OrderTerms};
use gateway_core::scalars::{Decimal, MoneyInput, id_of};
use gateway_shop::checkout::address::Address;
use service::Error;

/// The items, addresses and special prices of a draft order.
#[derive(InputObject)]
pub struct OrderTermsInput {
    /// 1 to 100 lines, naming each product at most once.
    items: Vec<DraftOrderItemInput>,
    /// The shipping address.
    shipping_address: Address,
    /// The billing address, if it differs.
    billing_address: Option<Address>,
    /// A discount on all items. The shop's automatic discounts do not apply to a draft.
    discount: Option<ManualDiscountInput>,
    /// The shipping method; by default the zone's default method.
    shipping_method_id: Option<ID>,
    /// Replaces the shipping method's price and limits.
    shipping_price: Option<MoneyInput>,
}

/// A line of a draft order: a product, or a custom line with a name and a price.
#[derive(InputObject)]
struct DraftOrderItemInput {
    /// The product's id; null for a custom line.
    product_id: Option<ID>,
    /// The number of units.
    quantity: i32,
    /// The price of one unit; by default the product's when the draft is saved. It includes tax where catalogue prices do.
    unit_price: Option<MoneyInput>,
    /// The name of a custom line, at most 200 characters.
    name: Option<String>,
    /// The tax class of a custom line; by default the standard class.
    tax_class: Option<String>,
    /// Whether a custom line is shipped; true by default.
    requires_shipping: Option<bool>,
}

/// A discount that staff give on one order. Give either `percent` or `amount`.
#[derive(InputObject)]
struct ManualDiscountInput {
    /// The percentage off, above 0 and up to 100.
    percent: Option<Decimal>,
    /// The amount off, at most the sum of the items.
    amount: Option<MoneyInput>,
    /// The name that the customer sees, at most 100 characters.
    name: Option<String>,
}

impl OrderTermsInput {
    /// Parses the ids and amounts.
    pub fn terms(self) -> Result<OrderTerms, Error> {
        let money = |input: Option<MoneyInput>, field: &str| input.map(|input| input.money(field)).transpose();
        let item = |(at, item): (usize, DraftOrderItemInput)| {
            Ok(EnteredItem {
                product_id: item.product_id.map(|id| id_of(&id, &format!("items[{at}].product_id"))).transpose()?,
                quantity: item.quantity,
                unit_price: money(item.unit_price, &format!("items[{at}].unit_price"))?,
                name: item.name,
                tax_class: item.tax_class,
                requires_shipping: item.requires_shipping,
            })
        };
        let discount = |ManualDiscountInput { percent, amount, name }| {
            let percent = percent.map(|Decimal(text)| text.parse()).transpose();
            let percent = percent.map_err(|error: String| Error::invalid("discount.percent", "invalid", error))?;
            Ok::<_, Error>(ManualDiscount { percent, amount: money(amount, "discount.amount")?, name })
        };
        Ok(OrderTerms {
            items: self.items.into_iter().enumerate().map(item).collect::<Result<_, Error>>()?,
            shipping_address: self.shipping_address.into(),
            billing_address: self.billing_address.map(Into::into),
            discount: self.discount.map(discount).transpose()?,
            shipping_method_id: self.shipping_method_id.map(|id| id_of(&id, "shipping_method_id")).transpose()?,
            shipping_price: money(self.shipping_price, "shipping_price")?,
        })
    }
}
