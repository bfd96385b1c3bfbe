//! Details of a variant, as input.

use domain::CategoryId;
use gateway_core::scalars::{MoneyInput, id_of};
use gateway_shop::catalogue::details::{NetContent, ProductOption, service_options};
use graphql::{ID, InputObject, MaybeUndefined};
use products_client::{StockPolicy, UpdateProduct};
use service::Error;

/// Input fields that creating and updating a product have in common.
#[derive(Debug, InputObject)]
pub struct DetailsInput {
    /// Up to 3 options, with the same names as the other variants have. Their values are appended to the name.
    options: Option<Vec<ProductOption>>,
    /// Shoppers cannot list, find or buy a draft.
    draft: Option<bool>,
    /// The struck-out price: higher than the price, in the same currency.
    compare_at_price: MaybeUndefined<MoneyInput>,
    /// The cost of one unit without tax, in the currency of the price. Only staff can read it. Earlier sales keep their cost.
    cost: MaybeUndefined<MoneyInput>,
    /// Whether stock limits sales; TRACKED for a new product by default.
    stock_policy: Option<StockPolicy>,
    /// Shipping weight in grams.
    weight_grams: MaybeUndefined<i32>,
    /// Tax class of up to 100 characters, such as reduced-rate. Null or blank is the standard class. A new variant
    /// inherits it by default.
    tax_class: MaybeUndefined<String>,
    /// Shipping class of up to 100 characters, such as bulky. Null or blank is none. A new variant inherits it by default.
    shipping_class: MaybeUndefined<String>,
    /// Customs tariff (HS) code of 6 to 12 digits; dots and spaces are removed. Null or blank is none. A new variant
    /// inherits it by default.
    tariff_code: MaybeUndefined<String>,
    /// ISO 3166-1 alpha-2 code of the country of origin. Null or empty is none. A new variant inherits it by default.
    origin_country: MaybeUndefined<String>,
    /// False for a product that is not shipped, such as a download. True for a new product by default; a new variant
    /// inherits it.
    requires_shipping: Option<bool>,
    /// True excludes the variant from returns in later orders, unless it is damaged, wrong or not as described. False
    /// for a new product by default; a new variant inherits it.
    final_sale: Option<bool>,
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
            cost: converted(&self.cost, |cost| cost.money("cost"))?,
            stock_policy: self.stock_policy,
            weight_grams: self.weight_grams.into(),
            tax_class: self.tax_class.clone().into(),
            shipping_class: self.shipping_class.clone().into(),
            tariff_code: self.tariff_code.clone().into(),
            origin_country: self.origin_country.clone().into(),
            requires_shipping: self.requires_shipping,
            final_sale: self.final_sale,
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

/// A list that null empties; `None` if the field is left out.
pub fn replaced_list<T>(field: MaybeUndefined<Vec<T>>) -> Option<Vec<T>> {
    (!field.is_undefined()).then(|| field.take().unwrap_or_default())
}

/// Parses the field `categoryIds`.
pub fn category_ids(ids: Option<&[ID]>) -> Result<Option<Vec<CategoryId>>, Error> {
    ids.map(|ids| ids.iter().map(|id| id_of(id, "category_ids")).collect()).transpose()
}
