//! Details of a variant, as output and as input: options, stock policy, net content and past prices.

use async_graphql::{Enum, ID, InputObject, MaybeUndefined, SimpleObject};
use events::CategoryId;
use products_client::UpdateProduct;
use service::Error;

use crate::scalars::{DateTime, Decimal, Money, MoneyInput, id_of};

/// Whether stock limits the sales of a variant.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[graphql(remote = "products_client::StockPolicy")]
pub enum StockPolicy {
    /// Stock is counted, and sales stop at zero.
    Tracked,
    /// Stock is not counted: orders neither need nor change it.
    Untracked,
    /// Stock is counted, and sales continue when it runs out.
    Backorder,
}

/// A unit of net content.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[graphql(remote = "products_client::ContentUnit")]
pub enum ContentUnit {
    /// Grams.
    G,
    /// Kilograms.
    Kg,
    /// Millilitres.
    Ml,
    /// Litres.
    L,
    /// Metres.
    M,
    /// Square metres.
    #[graphql(name = "M2")]
    M2,
    /// Items in a pack.
    Item,
}

/// One choice that distinguishes a variant, such as Size: M.
#[derive(Debug, SimpleObject, InputObject)]
#[graphql(input_name = "ProductOptionInput")]
pub struct ProductOption {
    /// The option's name, 1 to 255 characters.
    pub name: String,
    /// The variant's value, 1 to 255 characters.
    pub value: String,
}

/// Converts options to the products service's type.
pub fn service_options(options: &[ProductOption]) -> Vec<products_client::ProductOption> {
    options.iter().map(|option| products_client::ProductOption::new(&option.name, &option.value)).collect()
}

/// The quantity in one unit of a variant, such as 750 ml.
#[derive(Debug, SimpleObject, InputObject)]
#[graphql(input_name = "NetContentInput")]
pub struct NetContent {
    /// The amount, from 0.001 to 1,000,000.
    pub amount: Decimal,
    /// The unit of the amount.
    pub unit: ContentUnit,
}

impl NetContent {
    fn content(&self) -> Result<products_client::NetContent, Error> {
        let invalid = |_| Error::invalid("net_content.amount", "invalid", "must be a decimal number");
        Ok(products_client::NetContent { amount: self.amount.0.parse().map_err(invalid)?, unit: self.unit.into() })
    }
}

/// The price per kilogram, litre, metre, square metre or item.
#[derive(Debug, SimpleObject)]
pub struct UnitPrice {
    /// The price of one unit, rounded half up.
    pub price: Money,
    /// KG, L, M, M2 or ITEM.
    pub unit: ContentUnit,
}

/// A price at which a variant was on sale.
#[derive(Debug, SimpleObject)]
pub struct PastPrice {
    /// The price.
    pub price: Money,
    /// When the price was changed or the variant was unpublished.
    pub ended_at: DateTime,
}

/// Input fields that creating and updating a product have in common.
#[derive(Debug, InputObject)]
pub struct DetailsInput {
    /// Up to 3 options, with the same names as the other variants have. Their values are appended to the name.
    options: Option<Vec<ProductOption>>,
    /// Shoppers cannot list, find or buy a draft.
    draft: Option<bool>,
    /// The struck-out price: higher than the price, in the same currency.
    compare_at_price: MaybeUndefined<MoneyInput>,
    /// Whether stock limits sales; TRACKED for a new product by default.
    stock_policy: Option<StockPolicy>,
    /// Shipping weight in grams.
    weight_grams: MaybeUndefined<i32>,
    /// Tax class of up to 100 characters, such as reduced-rate. Null or blank is the standard class. A new variant
    /// inherits it by default.
    tax_class: MaybeUndefined<String>,
    /// False for a product that is not shipped, such as a download. True for a new product by default; a new variant
    /// inherits it.
    requires_shipping: Option<bool>,
    /// GTIN, ISBN or another barcode, up to 255 characters.
    barcode: MaybeUndefined<String>,
    /// The quantity in one unit, for the unit price.
    net_content: MaybeUndefined<NetContent>,
    /// Brand or vendor, up to 255 characters.
    brand: MaybeUndefined<String>,
    /// Up to 250 tags for search and filters.
    tags: Option<Vec<String>>,
    /// Up to 50 categories, the main one first. Use this or categoryId.
    category_ids: Option<Vec<ID>>,
    /// The group's unique URL name: lower-case letters, digits and hyphens. A new product derives it from its name.
    slug: Option<String>,
    /// Formatted description, up to 100,000 characters. It is sanitised, and its text becomes the description unless that
    /// is given. For a product with several variants, use updateProductGroup.
    description_html: MaybeUndefined<String>,
}

impl DetailsInput {
    /// Converts these fields to a product update.
    pub fn change(&self) -> Result<UpdateProduct, Error> {
        Ok(UpdateProduct {
            options: self.options.as_deref().map(service_options),
            draft: self.draft,
            compare_at_price: converted(&self.compare_at_price, |price| price.money("compare_at_price"))?,
            stock_policy: self.stock_policy.map(Into::into),
            weight_grams: self.weight_grams.into(),
            tax_class: self.tax_class.clone().into(),
            requires_shipping: self.requires_shipping,
            barcode: self.barcode.clone().into(),
            net_content: converted(&self.net_content, NetContent::content)?,
            brand: self.brand.clone().into(),
            tags: self.tags.clone(),
            category_ids: category_ids(self.category_ids.as_deref())?,
            slug: self.slug.clone(),
            description_html: self.description_html.clone().into(),
            ..UpdateProduct::default()
        })
    }
}

/// Converts a field that may be absent, null or a value.
pub fn converted<T, U>(
    field: &MaybeUndefined<T>,
    convert: impl FnOnce(&T) -> Result<U, Error>,
) -> Result<Option<Option<U>>, Error> {
    field.as_opt_ref().map(|value| value.map(convert).transpose()).transpose()
}

/// Parses the field `categoryIds`.
pub fn category_ids(ids: Option<&[ID]>) -> Result<Option<Vec<CategoryId>>, Error> {
    ids.map(|ids| ids.iter().map(|id| id_of(id, "category_ids")).collect()).transpose()
}
