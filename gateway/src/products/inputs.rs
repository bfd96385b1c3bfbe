//! What changes of the catalogue are asked for.

use async_graphql::{ID, InputObject, MaybeUndefined};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use products_client::{
    CreateCategory, CreateProduct, NewPicture, Precondition, StockAdjustment, UpdateCategory, UpdateProduct,
};
use service::Error;

use super::details::{DetailsInput, converted};
use crate::scalars::{MoneyInput, id_of};

/// A new product.
#[derive(Debug, InputObject)]
pub struct CreateProductInput {
    /// Name as shown, 1 to 200 characters.
    name: String,
    /// Stock keeping unit, unique and kept as written; 1 to 255 characters.
    sku: String,
    /// Price of one; not negative.
    price: MoneyInput,
    /// What there is to say about it.
    description: Option<String>,
    /// Units on hand.
    #[graphql(default = 0)]
    stock_quantity: Option<i32>,
    /// Its category.
    category_id: Option<ID>,
    /// Where its picture lies: a path on this server, or an https URL.
    image_url: Option<String>,
    /// Further pictures, in the order of the gallery; 250 at most.
    images: Option<Vec<String>>,
    /// Adds a variant to this group, up to 2,048. It inherits description, brand, tags, categories and images unless they
    /// are given, and is a draft by default if all other variants are.
    group_id: Option<ID>,
    #[graphql(flatten)]
    details: DetailsInput,
    /// Repeating the mutation with the same key has no second effect.
    pub idempotency_key: Option<String>,
}

/// What to change of a product; what is left out stays, null takes a description, category or picture away.
#[derive(Debug, InputObject)]
pub struct UpdateProductInput {
    /// The product.
    pub id: ID,
    /// Name as shown, 1 to 200 characters.
    name: Option<String>,
    /// Stock keeping unit, unique and kept as written; 1 to 255 characters.
    sku: Option<String>,
    /// Price of one; not negative.
    price: Option<MoneyInput>,
    /// What there is to say about it.
    description: MaybeUndefined<String>,
    /// Units that can be sold from now on; what is on hold is not touched.
    stock_quantity: Option<i32>,
    /// Its category.
    category_id: MaybeUndefined<ID>,
    /// Where its picture lies: a path on this server, or an https URL.
    image_url: MaybeUndefined<String>,
    /// Further pictures, in the order of the gallery, all of them anew; 250 at most.
    images: Option<Vec<String>>,
    #[graphql(flatten)]
    details: DetailsInput,
    /// The version that was read: if it is another by now, nothing is changed, and the userError is PRODUCT_CHANGED.
    expected_version: Option<i32>,
    /// With expectedVersion: the stock that was read. If it is another by now, it is not replaced, and nothing else is.
    expected_stock: Option<i32>,
    /// Repeating the mutation with the same key has no second effect.
    pub idempotency_key: Option<String>,
}

impl CreateProductInput {
    /// The same for the service.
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
            compare_at_price: details.compare_at_price.flatten(),
            stock_policy: details.stock_policy,
            weight_grams: details.weight_grams.flatten(),
            barcode: details.barcode.flatten(),
            net_content: details.net_content.flatten(),
            brand: details.brand.flatten(),
            tags: details.tags,
            category_ids: details.category_ids,
            slug: details.slug,
            description_html: details.description_html.flatten(),
        })
    }
}

impl UpdateProductInput {
    /// What must not have changed meanwhile.
    pub fn seen(&self) -> Precondition {
        match (self.expected_version, self.expected_stock) {
            (Some(version), Some(stock)) => Precondition::Representation(version.into(), stock),
            (Some(version), None) => Precondition::Version(version.into()),
            (None, _) => Precondition::Exists,
        }
    }

    /// The same for the service.
    pub fn change(&self) -> Result<UpdateProduct, Error> {
        Ok(UpdateProduct {
            name: self.name.clone(),
            sku: self.sku.clone(),
            price: self.price.as_ref().map(|price| price.money("price")).transpose()?,
            description: self.description.clone().into(),
            category_id: converted(&self.category_id, |id| id_of(id, "category_id"))?,
            image_url: self.image_url.clone().into(),
            images: self.images.clone(),
            stock_quantity: self.stock_quantity,
            ..self.details.change()?
        })
    }
}

/// Which product leaves the catalogue.
#[derive(Debug, InputObject)]
pub struct DeleteProductInput {
    /// The product.
    pub id: ID,
    /// Repeating the mutation with the same key has no second effect.
    pub idempotency_key: Option<String>,
}

/// A change of what can be sold: exactly one of change and setTo.
#[derive(Debug, InputObject)]
pub struct AdjustStockInput {
    /// The product.
    pub product_id: ID,
    /// So many more; fewer if negative.
    change: Option<i32>,
    /// What can be sold from now on, e.g. after a stock-take.
    set_to: Option<i32>,
    /// The stock that was read. If it is another by now, nothing is changed, and the userError is STOCK_CHANGED.
    expected_stock: Option<i32>,
    /// Why, for the history; 1 to 500 characters.
    reason: String,
    /// Repeating the mutation with the same key has no second effect.
    pub idempotency_key: Option<String>,
}

impl AdjustStockInput {
    /// The same for the service.
    pub fn adjustment(self) -> StockAdjustment {
        StockAdjustment {
            set: self.set_to,
            adjust: self.change,
            expected_stock: self.expected_stock,
            reason: self.reason,
        }
    }
}

/// A new category.
#[derive(Debug, InputObject)]
pub struct CreateCategoryInput {
    /// Unique among its siblings, ignoring case; 1 to 100 characters.
    name: String,
    /// A sentence or two.
    description: Option<String>,
    /// The category that contains it; categories nest up to 10 levels deep.
    parent_id: Option<ID>,
    /// Repeating the mutation with the same key has no second effect.
    pub idempotency_key: Option<String>,
}

impl CreateCategoryInput {
    /// The same for the service.
    pub fn category(self) -> Result<CreateCategory, Error> {
        let parent_id = self.parent_id.map(|id| id_of(&id, "parent_id")).transpose()?;
        Ok(CreateCategory { name: self.name, description: self.description, parent_id })
    }
}

/// What to change of a category; what is left out stays, null takes the description away.
#[derive(Debug, InputObject)]
pub struct UpdateCategoryInput {
    /// The category.
    pub id: ID,
    /// Unique among its siblings, ignoring case; 1 to 100 characters.
    name: Option<String>,
    /// A sentence or two.
    description: MaybeUndefined<String>,
    /// The category that contains it; null moves it to the top.
    parent_id: MaybeUndefined<ID>,
    /// Repeating the mutation with the same key has no second effect.
    pub idempotency_key: Option<String>,
}

impl UpdateCategoryInput {
    /// The same for the service.
    pub fn change(self) -> Result<UpdateCategory, Error> {
        let parent_id = converted(&self.parent_id, |id| id_of(id, "parent_id"))?;
        Ok(UpdateCategory { name: self.name, description: self.description.into(), parent_id })
    }
}

/// Which category to delete.
#[derive(Debug, InputObject)]
pub struct DeleteCategoryInput {
    /// The category.
    pub id: ID,
    /// Repeating the mutation with the same key has no second effect.
    pub idempotency_key: Option<String>,
}

/// A picture for products to show.
#[derive(Debug, InputObject)]
pub struct UploadPictureInput {
    /// The file in Base64, at most 700 kB before it was encoded.
    content_base64: String,
    /// What it is: image/png, image/jpeg, image/webp or image/avif.
    content_type: String,
    /// Repeating the mutation with the same key has no second effect.
    pub idempotency_key: Option<String>,
}

impl UploadPictureInput {
    /// The same for the service.
    pub fn picture(self) -> Result<NewPicture, Error> {
        let not_base64 = |_| Error::invalid("content_base64", "invalid", "this is not Base64");
        let bytes = STANDARD.decode(self.content_base64.as_bytes()).map_err(not_base64)?;
        Ok(NewPicture { content_type: self.content_type, bytes: bytes.into() })
    }
}
