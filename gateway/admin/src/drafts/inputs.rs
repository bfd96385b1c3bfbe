//! The input types of a draft order's content.

use cart_client::staff_orders::{EnteredItem, ManualDiscount, OrderTerms};
use domain::{Address, Language};
use gateway_core::scalars::{MoneyInput, id_of};
use gateway_shop::checkout::markets;
use gateway_shop::integrations::metadata::{self, MetadataInput};
use graphql::{Decimal, ID, InputObject};
use orders_client::drafts::DraftContent;
use service::Error;

/// The customer, items, addresses and special prices of a draft order.
#[derive(InputObject)]
pub struct OrderTermsInput {
    /// The customer's email address. The customer group of its account sets the prices. Without it and `customerId`,
    /// the order belongs to a new customer, who gets no email.
    email: Option<String>,
    /// The id of the customer, or of their account, instead of `email`.
    customer_id: Option<ID>,
    /// 1 to 100 lines.
    items: Vec<DraftOrderItemInput>,
    /// The shipping address; by default the billing address.
    shipping_address: Option<Address>,
    /// The billing address, if it differs. It decides the tax on items that are not shipped.
    billing_address: Option<Address>,
    /// A discount on all items, after the shop's automatic discounts and the codes.
    discount: Option<ManualDiscountInput>,
    /// The shipping method; by default the zone's default method.
    shipping_method_id: Option<ID>,
    /// Replaces the shipping method's price and limits.
    shipping_price: Option<MoneyInput>,
    /// Up to 5 discount codes. A code that cannot be used is an error.
    discount_codes: Option<Vec<String>>,
    /// Whether the shop's automatic discounts apply; true by default.
    automatic_discounts: Option<bool>,
    /// The buyer's EU VAT ID, up to 30 characters. It is checked as at checkout.
    vat_id: Option<String>,
    /// The currency, e.g. CHF; by default that of the given amounts, or else that of the shipping country.
    currency_code: Option<String>,
    /// The customer's note on the order, up to 1,000 characters.
    note: Option<String>,
    /// The order's public metadata, which holds its custom fields. Staff may leave out required ones.
    metadata: Option<Vec<MetadataInput>>,
}

/// A line of a draft order: a product, or a custom line with a name and a price.
#[derive(InputObject)]
struct DraftOrderItemInput {
    /// The product's id; null for a custom line.
    product_id: Option<ID>,
    /// The number of units.
    quantity: i32,
    /// The price of one unit; by default the customer's when the draft is saved.
    /// It includes tax where catalogue prices do. Codes and `discount` reduce it, but automatic discounts do not.
    unit_price: Option<MoneyInput>,
    /// The name of a custom line, at most 200 characters.
    name: Option<String>,
    /// The tax class of a custom line; by default the standard class.
    tax_class: Option<String>,
    /// Whether a custom line is shipped; true by default.
    requires_shipping: Option<bool>,
    /// The line's public metadata, such as an engraving.
    metadata: Option<Vec<MetadataInput>>,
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
    pub fn content(self, language: Option<Language>) -> Result<DraftContent, Error> {
        let money = |input: Option<MoneyInput>, field: &str| input.map(|input| input.money(field)).transpose();
        let item = |(at, item): (usize, DraftOrderItemInput)| {
            Ok(EnteredItem {
                product_id: item.product_id.map(|id| id_of(&id, &format!("items[{at}].product_id"))).transpose()?,
                quantity: item.quantity,
                unit_price: money(item.unit_price, &format!("items[{at}].unit_price"))?,
                name: item.name,
                tax_class: item.tax_class,
                requires_shipping: item.requires_shipping,
                metadata: metadata::changes(item.metadata),
            })
        };
        let discount = |ManualDiscountInput { percent, amount, name }| {
            let percent = percent.map(|Decimal(text)| text.parse()).transpose();
            let percent = percent.map_err(|error: String| Error::invalid("discount.percent", "invalid", error))?;
            Ok::<_, Error>(ManualDiscount { percent, amount: money(amount, "discount.amount")?, name })
        };
        let billing_address = self.billing_address;
        let address = self.shipping_address.or_else(|| billing_address.clone());
        let missing = || Error::invalid("shipping_address", "required", "give a shipping or a billing address");
        let terms = OrderTerms {
            items: self.items.into_iter().enumerate().map(item).collect::<Result<_, Error>>()?,
            shipping_address: address.ok_or_else(missing)?,
            billing_address,
            discount: self.discount.map(discount).transpose()?,
            shipping_method_id: self.shipping_method_id.map(|id| id_of(&id, "shipping_method_id")).transpose()?,
            shipping_price: money(self.shipping_price, "shipping_price")?,
            discount_codes: self.discount_codes.unwrap_or_default(),
            without_automatic_discounts: self.automatic_discounts == Some(false),
            vat_id: self.vat_id,
            currency_code: markets::choice(None, self.currency_code.as_deref())?.currency_code,
            note: self.note,
        };
        let customer_id = self.customer_id.map(|id| id_of(&id, "customer_id")).transpose()?;
        let metadata = metadata::changes(self.metadata);
        Ok(DraftContent { email: self.email.unwrap_or_default(), customer_id, language, terms, metadata })
    }
}
