//! Input types of the catalogue mutations.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use domain::ProductGroupId;
use gateway_core::scalars::{MoneyInput, id_of};
use gateway_shop::integrations::metadata;
use gateway_shop::integrations::metadata::MetadataInput;
use graphql::{ID, InputObject, MaybeUndefined};
use products_client::{
    CategoryRules, CategorySort, CreateCategory, CreateProduct, NewPicture, Precondition, StockAdjustment,
    UpdateCategory, UpdateProduct,
};
use service::Error;

use crate::catalogue::details::{DetailsInput, converted, replaced_list};

/// Input for `createProduct`.
#[derive(Debug, InputObject)]
pub struct CreateProductInput {
    /// The display name, 1 to 200 characters.
    name: String,
    /// Stock keeping unit, 1 to 255 characters. Must be unique, and is stored as written.
    sku: String,
    /// The price per unit; must not be negative.
    price: MoneyInput,
    /// The description as plain text.
    description: Option<String>,
    /// The initial number of units in stock.
    #[graphql(default = 0)]
    stock_quantity: Option<i32>,
    /// The id of the product's category.
    category_id: Option<ID>,
    /// The main image: a path on this server, or an https URL.
    image_url: Option<String>,
    /// Up to 250 additional images, in gallery order.
    images: Option<Vec<String>>,
    /// Adds a variant to this group, up to 2,048. It inherits description, brand, tags, categories and images unless they
    /// are given, and is a draft by default if all other variants are.
    group_id: Option<ID>,
    /// Public metadata, which anyone can read. A new variant inherits none.
    metadata: Option<Vec<MetadataInput>>,
    /// Private metadata, which shoppers cannot read.
    private_metadata: Option<Vec<MetadataInput>>,
    #[graphql(flatten)]
    details: DetailsInput,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    pub idempotency_key: Option<String>,
}

/// Input for `updateProduct`. Omitted fields keep their value; null clears the description, category or image.
#[derive(Debug, InputObject)]
pub struct UpdateProductInput {
    /// The product's id.
    pub id: ID,
    /// The display name, 1 to 200 characters.
    name: Option<String>,
    /// Stock keeping unit, 1 to 255 characters. Must be unique, and is stored as written.
    sku: Option<String>,
    /// The price per unit; must not be negative.
    price: Option<MoneyInput>,
    /// The description as plain text.
    description: MaybeUndefined<String>,
    /// The new number of units available for sale, without those that are sold and not yet shipped. For the units on the
    /// shelf, use `countStock`.
    stock_quantity: Option<i32>,
    /// The stock at which it counts as low, 0 to 1,000,000. Null returns to the shop's threshold.
    low_stock_threshold: MaybeUndefined<i32>,
    /// The id of the product's category.
    category_id: MaybeUndefined<ID>,
    /// The main image: a path on this server, or an https URL.
    image_url: MaybeUndefined<String>,
    /// Up to 250 additional images, in gallery order. Replaces the existing list.
    images: Option<Vec<String>>,
    /// Changes to the public metadata. Other keys keep their values.
    metadata: Option<Vec<MetadataInput>>,
    /// Changes to the private metadata. Other keys keep their values.
    private_metadata: Option<Vec<MetadataInput>>,
    #[graphql(flatten)]
    details: DetailsInput,
    /// The `Product.version` that the client last read. If it has changed since, nothing is updated and the userError
    /// is PRODUCT_CHANGED.
    expected_version: Option<i32>,
    /// The stock quantity that the client last read. If it has changed since, nothing is updated and the userError is
    /// STOCK_CHANGED, or PRODUCT_CHANGED if both expectedVersion and stockQuantity are given.
    expected_stock: Option<i32>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    pub idempotency_key: Option<String>,
}

impl CreateProductInput {
    /// Converts the input to the products service's request.
    pub fn product(self) -> Result<CreateProduct, Error> {
        let details = self.details.change()?;
        Ok(CreateProduct {
            name: self.name,
            sku: self.sku,
            price: self.price.money("price")?,
            description: self.description,
            stock_quantity: self.stock_quantity.unwrap_or(0),
            category_id: self.category_id.map(|id| id_of(&id, "category_id")).transpose()?,
            image_url: self.image_url,
            images: self.images.unwrap_or_default(),
            supplier_id: None,
            group_id: self.group_id.map(|id| id_of(&id, "group_id")).transpose()?,
            options: details.options,
            draft: details.draft,
            cost: details.cost.flatten(),
            compare_at_price: details.compare_at_price.flatten(),
            stock_policy: details.stock_policy,
            weight_grams: details.weight_grams.flatten(),
            // Null becomes blank, which overrides the value that a new variant inherits.
            tax_class: details.tax_class.map(Option::unwrap_or_default),
            shipping_class: details.shipping_class.map(Option::unwrap_or_default),
            tariff_code: details.tariff_code.map(Option::unwrap_or_default),
            origin_country: details.origin_country.map(Option::unwrap_or_default),
            requires_shipping: details.requires_shipping,
            final_sale: details.final_sale,
            barcode: details.barcode.flatten(),
            net_content: details.net_content.flatten(),
            brand: details.brand.flatten(),
            tags: details.tags,
            category_ids: details.category_ids,
            slug: details.slug,
            description_html: details.description_html.flatten(),
            metadata: metadata::changes(self.metadata),
            private_metadata: metadata::changes(self.private_metadata),
        })
    }
}

impl UpdateProductInput {
    /// Returns the precondition given by `expectedVersion` and `expectedStock`.
    pub fn seen(&self) -> Precondition {
        match (self.expected_version, self.expected_stock) {
            (Some(version), Some(stock)) => Precondition::Representation(version.into(), stock),
            (Some(version), None) => Precondition::Version(version.into()),
            (None, _) => Precondition::Exists,
        }
    }

    /// Converts the input to the products service's request.
    pub fn change(&self) -> Result<UpdateProduct, Error> {
        let is_checked_by_seen = self.expected_version.is_some() && self.stock_quantity.is_some();
        Ok(UpdateProduct {
            name: self.name.clone(),
            sku: self.sku.clone(),
            price: self.price.as_ref().map(|price| price.money("price")).transpose()?,
            description: self.description.clone().into(),
            category_id: converted(&self.category_id, |id| id_of(id, "category_id"))?,
            image_url: self.image_url.clone().into(),
            images: self.images.clone(),
            stock_quantity: self.stock_quantity,
            low_stock_threshold: self.low_stock_threshold.into(),
            expected_stock: self.expected_stock.filter(|_| !is_checked_by_seen),
            metadata: metadata::changes(self.metadata.clone()),
            private_metadata: metadata::changes(self.private_metadata.clone()),
            ..self.details.change()?
        })
    }
}

/// Input for `updateProductMetadata`. Keys that it does not name keep their values.
#[derive(Debug, InputObject)]
pub struct UpdateProductMetadataInput {
    /// The product's id.
    pub id: ID,
    /// Changes to the public metadata, which anyone can read.
    metadata: Option<Vec<MetadataInput>>,
    /// Changes to the private metadata, which shoppers cannot read.
    private_metadata: Option<Vec<MetadataInput>>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    pub idempotency_key: Option<String>,
}

impl UpdateProductMetadataInput {
    /// Converts the input to the products service's request.
    pub fn change(self) -> UpdateProduct {
        UpdateProduct {
            metadata: metadata::changes(self.metadata),
            private_metadata: metadata::changes(self.private_metadata),
            ..UpdateProduct::default()
        }
    }
}

/// Input for `deleteProduct`.
#[derive(Debug, InputObject)]
pub struct DeleteProductInput {
    /// The product's id.
    pub id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    pub idempotency_key: Option<String>,
}

/// Input for `adjustStock`. Give exactly one of change and setTo.
#[derive(Debug, InputObject)]
pub struct AdjustStockInput {
    /// The product's id.
    pub product_id: ID,
    /// The number of units to add; negative to remove units.
    change: Option<i32>,
    /// The new number of units available for sale, without those that are sold and not yet shipped. For the units on the
    /// shelf, use `countStock`.
    set_to: Option<i32>,
    /// The stock quantity that the client last read. If it has changed since, nothing is updated and the userError is
    /// STOCK_CHANGED.
    expected_stock: Option<i32>,
    /// The reason, for the stock history; 1 to 500 characters.
    reason: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    pub idempotency_key: Option<String>,
}

impl AdjustStockInput {
    /// Converts the input to the products service's request.
    pub fn adjustment(self) -> StockAdjustment {
        StockAdjustment {
            set: self.set_to,
            adjust: self.change,
            expected_stock: self.expected_stock,
            reason: self.reason,
        }
    }
}

/// Input for `createCategory`.
#[derive(Debug, InputObject)]
pub struct CreateCategoryInput {
    /// The category's name, 1 to 100 characters. Must be unique among its siblings, ignoring case.
    name: String,
    /// A short description of the category.
    description: Option<String>,
    /// The id of the parent category. Categories nest up to 10 levels deep.
    parent_id: Option<ID>,
    /// Unique name for URLs: lower-case letters, digits and hyphens, but not "all".
    /// Derived from the name by default.
    slug: Option<String>,
    /// The category's image: a path on this server, or an https URL.
    image_url: Option<String>,
    /// Formatted description, up to 20,000 characters. It is sanitised, and the start of its text becomes the
    /// description unless that is given.
    description_html: Option<String>,
    /// The default order of the category's products.
    sort: Option<CategorySort>,
    /// The ids of up to 1,000 product groups that come first if the sort is MANUAL. This adds none to the category.
    product_order: Option<Vec<ID>>,
    /// Products that match these rules are in the category too. A discount on the category does not cover them.
    rules: Option<CategoryRulesInput>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    pub idempotency_key: Option<String>,
}

impl CreateCategoryInput {
    /// Converts the input to the products service's request.
    pub fn category(self) -> Result<CreateCategory, Error> {
        let parent_id = self.parent_id.map(|id| id_of(&id, "parent_id")).transpose()?;
        Ok(CreateCategory {
            name: self.name,
            description: self.description,
            parent_id,
            slug: self.slug,
            image_url: self.image_url,
            description_html: self.description_html,
            sort: self.sort,
            product_order: product_order(self.product_order)?,
            rules: self.rules.map(CategoryRulesInput::rules),
        })
    }
}

/// Input for `updateCategory`. Omitted fields keep their value; null clears it.
#[derive(Debug, InputObject)]
pub struct UpdateCategoryInput {
    /// The category's id.
    pub id: ID,
    /// The category's name, 1 to 100 characters. Must be unique among its siblings, ignoring case.
    name: Option<String>,
    /// A short description of the category.
    description: MaybeUndefined<String>,
    /// The id of the parent category; null moves the category to the top level.
    parent_id: MaybeUndefined<ID>,
    /// Unique name for URLs: lower-case letters, digits and hyphens, but not "all".
    /// A change adds a redirect; null derives it from the name again.
    slug: MaybeUndefined<String>,
    /// The category's image: a path on this server, or an https URL.
    image_url: MaybeUndefined<String>,
    /// Formatted description, up to 20,000 characters. It is sanitised, and the start of its text becomes the
    /// description unless that is given.
    description_html: MaybeUndefined<String>,
    /// The default order of the category's products.
    sort: MaybeUndefined<CategorySort>,
    /// The ids of up to 1,000 product groups that come first if the sort is MANUAL. This adds none to the category.
    product_order: MaybeUndefined<Vec<ID>>,
    /// Products that match these rules are in the category too. A discount on the category does not cover them.
    rules: MaybeUndefined<CategoryRulesInput>,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    pub idempotency_key: Option<String>,
}

impl UpdateCategoryInput {
    /// Converts the input to the products service's request.
    pub fn change(self) -> Result<UpdateCategory, Error> {
        let parent_id = converted(&self.parent_id, |id| id_of(id, "parent_id"))?;
        Ok(UpdateCategory {
            name: self.name,
            description: self.description.into(),
            parent_id,
            slug: self.slug.into(),
            image_url: self.image_url.into(),
            description_html: self.description_html.into(),
            sort: self.sort.into(),
            product_order: product_order(replaced_list(self.product_order))?,
            rules: self.rules.map_value(CategoryRulesInput::rules).into(),
        })
    }
}

/// Conditions that fill a category. Set at least one; a product must meet each one that is set.
#[derive(Debug, InputObject)]
pub struct CategoryRulesInput {
    /// The product must have one of these tags, ignoring case and accents; 50 at most.
    tags: Option<Vec<String>>,
    /// The product must be of one of these brands, ignoring case and accents; 50 at most.
    brands: Option<Vec<String>>,
    /// If true, the product must have a compare-at price.
    on_sale: Option<bool>,
}

impl CategoryRulesInput {
    fn rules(self) -> CategoryRules {
        CategoryRules {
            tags: self.tags.unwrap_or_default(),
            brands: self.brands.unwrap_or_default(),
            on_sale: self.on_sale.unwrap_or_default(),
        }
    }
}

fn product_order(ids: Option<Vec<ID>>) -> Result<Option<Vec<ProductGroupId>>, Error> {
    ids.map(|ids| ids.iter().map(|id| id_of(id, "product_order")).collect()).transpose()
}

/// Input for `deleteCategory`.
#[derive(Debug, InputObject)]
pub struct DeleteCategoryInput {
    /// The category's id.
    pub id: ID,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    pub idempotency_key: Option<String>,
}

/// Input for `uploadPicture`: a product image.
#[derive(Debug, InputObject)]
pub struct UploadPictureInput {
    /// The image file in Base64; up to 700 kB before encoding.
    content_base64: String,
    /// The media type: image/png, image/jpeg, image/webp or image/avif.
    content_type: String,
    /// Idempotency key: repeating the mutation with the same key has no further effect.
    pub idempotency_key: Option<String>,
}

impl UploadPictureInput {
    /// Decodes the input into the products service's request.
    pub fn picture(self) -> Result<NewPicture, Error> {
        let not_base64 = |_| Error::invalid("content_base64", "invalid", "must be valid Base64");
        let bytes = STANDARD.decode(self.content_base64.as_bytes()).map_err(not_base64)?;
        Ok(NewPicture { content_type: self.content_type, bytes: bytes.into() })
    }
}
