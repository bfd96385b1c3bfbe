//! Mutations for products, stock, categories and images.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use domain::{CategoryId, ProductId, UpdateMetadata};
use gateway_macros::mutations;
use gateway_shop::catalogue::types::{Category, Product};
use gateway_shop::scope::Scope;
use products_client::{
    CreateCategory, CreateProduct, NewPicture, Precondition, ProductsApi, ProductsClient, StockAdjustment,
    UpdateCategory, UpdateProduct,
};
use service::{Caller, Error};

/// Catalogue mutations.
#[derive(Default)]
pub struct ProductMutations;

#[mutations]
impl ProductMutations {
    /// Creates a product (CATALOGUE_WRITE).
    #[mutation(ProductsClient::CREATE_PRODUCT, returns(product = "The new product"))]
    async fn create_product(scope: &Scope, caller: &Caller, input: CreateProduct) -> Result<Product, Error> {
        scope.clients.products.create_product(caller, input).await.map(Product::from)
    }

    /// Updates a product atomically (CATALOGUE_WRITE). Without expectedVersion, the last write wins. Omitted fields
    /// keep their value; null clears the description, category or image.
    #[mutation(ProductsClient::UPDATE_PRODUCT, returns(product = "The product after the change"))]
    async fn update_product(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The product's id.")] id: ProductId,
        input: UpdateProduct,
        #[graphql(desc = "The `Product.version` that the client last read. If it has changed since, nothing is \
                             updated and the userError is PRODUCT_CHANGED.")]
        expected_version: Option<i32>,
    ) -> Result<Product, Error> {
        let seen = match (expected_version, input.expected_stock) {
            (Some(version), Some(stock)) => Precondition::Representation(version.into(), stock),
            (Some(version), None) => Precondition::Version(version.into()),
            (None, _) => Precondition::Exists,
        };
        let is_checked_by_seen = expected_version.is_some() && input.stock_quantity.is_some();
        let change = UpdateProduct { expected_stock: input.expected_stock.filter(|_| !is_checked_by_seen), ..input };
        if change == UpdateProduct::default() && seen == Precondition::Exists {
            return scope.clients.products.product(caller, id).await.map(Product::from);
        }
        scope.clients.products.update_product(caller, id, seen, change).await.map(Product::from)
    }

    /// Sets or removes metadata entries of a product (CATALOGUE_WRITE). A change to the public list raises its version.
    /// Keys that it does not name keep their values.
    #[mutation(ProductsClient::UPDATE_PRODUCT, returns(product = "The product after the change"))]
    async fn update_product_metadata(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The product's id.")] id: ProductId,
        input: UpdateMetadata,
    ) -> Result<Product, Error> {
        let UpdateMetadata { metadata, private_metadata } = input;
        let change = UpdateProduct { metadata, private_metadata, ..UpdateProduct::default() };
        scope.clients.products.update_product(caller, id, Precondition::Exists, change).await.map(Product::from)
    }

    /// Deletes a product (CATALOGUE_WRITE). Existing orders keep their line items, and the SKU can be reused.
    #[mutation(ProductsClient::DELETE_PRODUCT_IF, returns(product = "The deleted product"))]
    async fn delete_product(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The product's id.")] id: ProductId,
    ) -> Result<Product, Error> {
        scope.clients.products.delete_product(caller, id).await.map(Product::from)
    }

    /// Sets or adjusts the stock that is available for sale (CATALOGUE_WRITE). Committed units are not affected, and
    /// the difference is recorded at the default location. To record a count, use `countStock`. Give exactly one of
    /// `change` and `setTo`.
    #[mutation(ProductsClient::ADJUST_STOCK_IF, returns(product = "The product after the change"))]
    async fn adjust_stock(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The product's id.")] product_id: ProductId,
        input: StockAdjustment,
    ) -> Result<Product, Error> {
        scope.clients.products.adjust_stock(caller, product_id, input).await.map_err(with_input_field_names)?;
        scope.clients.products.product(caller, product_id).await.map(Product::from)
    }

    /// Creates a category (CATALOGUE_WRITE).
    #[mutation(ProductsClient::CREATE_CATEGORY, returns(category = "The new category"))]
    async fn create_category(scope: &Scope, caller: &Caller, input: CreateCategory) -> Result<Category, Error> {
        scope.clients.products.create_category(caller, input).await.map(Category::from)
    }

    /// Changes a category (CATALOGUE_WRITE). Omitted fields keep their value; null clears it.
    #[mutation(ProductsClient::UPDATE_CATEGORY, returns(category = "The category after the change"))]
    async fn update_category(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The category's id.")] id: CategoryId,
        input: UpdateCategory,
    ) -> Result<Category, Error> {
        scope.clients.products.update_category(caller, id, input).await.map(Category::from)
    }

    /// Deletes a category (CATALOGUE_WRITE). If it has products or subcategories, the userError is CATEGORY_NOT_EMPTY.
    #[mutation(ProductsClient::DELETE_CATEGORY, returns(category = "The deleted category"))]
    async fn delete_category(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The category's id.")] id: CategoryId,
    ) -> Result<Category, Error> {
        scope.clients.products.delete_category(caller, id).await.map(Category::from)
    }

    /// Uploads a product image in PNG, JPEG, WebP or AVIF format (CATALOGUE_WRITE or SETTINGS_WRITE). An image that no
    /// product uses is deleted after a day.
    #[mutation(
        ProductsClient::UPLOAD_PICTURE,
        returns(url = "The image's path on this server, for use in a product's imageUrl or images")
    )]
    async fn upload_picture(
        scope: &Scope,
        caller: &Caller,
        #[graphql(desc = "The image file in Base64; up to 700 kB before encoding.")] content_base64: String,
        #[graphql(desc = "The media type: image/png, image/jpeg, image/webp or image/avif.")] content_type: String,
    ) -> Result<String, Error> {
        let not_base64 = |_| Error::invalid("content_base64", "invalid", "must be valid Base64");
        let picture = NewPicture { content_type, bytes: STANDARD.decode(content_base64).map_err(not_base64)?.into() };
        Ok(scope.clients.products.upload_picture(caller, picture).await.map_err(with_input_field_names)?.url)
    }
}

/// Translates REST field names in an error (`set`, `adjust`, `content`) to those of the GraphQL inputs (`setTo`,
/// `change`, `contentBase64`).
fn with_input_field_names(mut error: Error) -> Error {
    for field in &mut error.fields {
        match field.field.as_str() {
            "set" => field.field = "set_to".to_owned(),
            "adjust" => field.field = "change".to_owned(),
            "content" => field.field = "content_base64".to_owned(),
            _ => {}
        }
    }
    error
}
