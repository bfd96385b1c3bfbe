//! Mutations for products, stock, categories and images.

use domain::ProductId;
use gateway_core::payload;
use gateway_core::scalars::id_of;
use gateway_shop::catalogue::types::{Category, Product};
use gateway_shop::scope::Scope;
use graphql::{Context, Object, Result};
use products_client::{Precondition, ProductsApi, ProductsClient, UpdateProduct};
use service::Error;

use crate::catalogue::inputs::{
    AdjustStockInput, CreateCategoryInput, CreateProductInput, DeleteCategoryInput, DeleteProductInput,
    UpdateCategoryInput, UpdateProductInput, UpdateProductMetadataInput, UploadPictureInput,
};

payload! {
    /// The result of `createProduct`.
    CreateProductPayload {
        /// The new product; null if there are userErrors.
        product: Product
    }
}

payload! {
    /// The result of `updateProduct`.
    UpdateProductPayload {
        /// The product after the change; null if there are userErrors.
        product: Product
    }
}

payload! {
    /// The result of `updateProductMetadata`.
    UpdateProductMetadataPayload {
        /// The product after the change; null if there are userErrors.
        product: Product
    }
}

payload! {
    /// The result of `deleteProduct`.
    DeleteProductPayload {
        /// The deleted product; null if there are userErrors.
        product: Product
    }
}

payload! {
    /// The result of `adjustStock`.
    AdjustStockPayload {
        /// The product after the change; null if there are userErrors.
        product: Product
    }
}

payload! {
    /// The result of `createCategory`.
    CreateCategoryPayload {
        /// The new category; null if there are userErrors.
        category: Category
    }
}

payload! {
    /// The result of `updateCategory`.
    UpdateCategoryPayload {
        /// The category after the change; null if there are userErrors.
        category: Category
    }
}

payload! {
    /// The result of `deleteCategory`.
    DeleteCategoryPayload {
        /// The deleted category; null if there are userErrors.
        category: Category
    }
}

payload! {
    /// The result of `uploadPicture`.
    UploadPicturePayload {
        /// The image's path on this server, for use in a product's imageUrl or images; null if there are userErrors.
        url: String
    }
}

/// Catalogue mutations.
#[derive(Default)]
pub struct ProductMutations;

#[Object]
impl ProductMutations {
    /// Creates a product (CATALOGUE_WRITE).
    async fn create_product(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The new product.")] input: CreateProductInput,
    ) -> Result<CreateProductPayload> {
        let scope = Scope::of_mutation(ctx);
        let create = async {
            let caller = scope.caller_for(ProductsClient::CREATE_PRODUCT, input.idempotency_key.as_deref())?;
            scope.clients.products.create_product(&caller, input.product()?).await
        };
        CreateProductPayload::new(create.await.map(Product::from))
    }

    /// Updates a product atomically (CATALOGUE_WRITE). Without expectedVersion, the last write wins.
    async fn update_product(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The product and the fields to change.")] input: UpdateProductInput,
    ) -> Result<UpdateProductPayload> {
        let scope = Scope::of_mutation(ctx);
        UpdateProductPayload::new(update(scope, input).await.map(Product::from))
    }

    /// Sets or removes metadata entries of a product (CATALOGUE_WRITE). A change to the public list raises its version.
    async fn update_product_metadata(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The product and the entries to change.")] input: UpdateProductMetadataInput,
    ) -> Result<UpdateProductMetadataPayload> {
        let scope = Scope::of_mutation(ctx);
        let update = async {
            let caller = scope.caller_for(ProductsClient::UPDATE_PRODUCT, input.idempotency_key.as_deref())?;
            let id: ProductId = id_of(&input.id, "id")?;
            scope.clients.products.update_product(&caller, id, Precondition::Exists, input.change()).await
        };
        UpdateProductMetadataPayload::new(update.await.map(Product::from))
    }

    /// Deletes a product (CATALOGUE_WRITE). Existing orders keep their line items, and the SKU can be reused.
    async fn delete_product(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The product to delete.")] input: DeleteProductInput,
    ) -> Result<DeleteProductPayload> {
        let scope = Scope::of_mutation(ctx);
        let delete = async {
            let caller = scope.caller_for(ProductsClient::DELETE_PRODUCT_IF, input.idempotency_key.as_deref())?;
            scope.clients.products.delete_product(&caller, id_of(&input.id, "id")?).await
        };
        DeleteProductPayload::new(delete.await.map(Product::from))
    }

    /// Sets or adjusts the stock that is available for sale (CATALOGUE_WRITE). Committed units are not affected, and the
    /// difference is recorded at the default location. To record a count, use `countStock`.
    async fn adjust_stock(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The stock adjustment.")] input: AdjustStockInput,
    ) -> Result<AdjustStockPayload> {
        let scope = Scope::of_mutation(ctx);
        let adjust = async {
            let caller = scope.caller_for(ProductsClient::ADJUST_STOCK_IF, input.idempotency_key.as_deref())?;
            let id: ProductId = id_of(&input.product_id, "product_id")?;
            let adjusted = scope.clients.products.adjust_stock(&caller, id, input.adjustment()).await;
            adjusted.map_err(with_input_field_names)?;
            scope.clients.products.product(&caller, id).await
        };
        AdjustStockPayload::new(adjust.await.map(Product::from))
    }

    /// Creates a category (CATALOGUE_WRITE).
    async fn create_category(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The new category.")] input: CreateCategoryInput,
    ) -> Result<CreateCategoryPayload> {
        let scope = Scope::of_mutation(ctx);
        let create = async {
            let caller = scope.caller_for(ProductsClient::CREATE_CATEGORY, input.idempotency_key.as_deref())?;
            scope.clients.products.create_category(&caller, input.category()?).await
        };
        CreateCategoryPayload::new(create.await.map(Category::from))
    }

    /// Changes a category (CATALOGUE_WRITE).
    async fn update_category(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The category and the fields to change.")] input: UpdateCategoryInput,
    ) -> Result<UpdateCategoryPayload> {
        let scope = Scope::of_mutation(ctx);
        let update = async {
            let caller = scope.caller_for(ProductsClient::UPDATE_CATEGORY, input.idempotency_key.as_deref())?;
            scope.clients.products.update_category(&caller, id_of(&input.id, "id")?, input.change()?).await
        };
        UpdateCategoryPayload::new(update.await.map(Category::from))
    }

    /// Deletes a category (CATALOGUE_WRITE). If it has products or subcategories, the userError is CATEGORY_NOT_EMPTY.
    async fn delete_category(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The category to delete.")] input: DeleteCategoryInput,
    ) -> Result<DeleteCategoryPayload> {
        let scope = Scope::of_mutation(ctx);
        let delete = async {
            let caller = scope.caller_for(ProductsClient::DELETE_CATEGORY, input.idempotency_key.as_deref())?;
            scope.clients.products.delete_category(&caller, id_of(&input.id, "id")?).await
        };
        DeleteCategoryPayload::new(delete.await.map(Category::from))
    }

    /// Uploads a product image in PNG, JPEG, WebP or AVIF format (CATALOGUE_WRITE or SETTINGS_WRITE). An image that no
    /// product uses is deleted after a day.
    async fn upload_picture(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The image file.")] input: UploadPictureInput,
    ) -> Result<UploadPicturePayload> {
        let scope = Scope::of_mutation(ctx);
        let upload = async {
            ProductsClient::UPLOAD_PICTURE.authorise(&scope.caller)?;
            let caller = scope.caller_with_key(input.idempotency_key.as_deref())?;
            let uploaded = scope.clients.products.upload_picture(&caller, input.picture()?).await;
            uploaded.map_err(with_input_field_names)
        };
        UploadPicturePayload::new(upload.await.map(|picture| picture.url))
    }
}

async fn update(scope: &Scope, input: UpdateProductInput) -> Result<products_client::Product, Error> {
    let products = &scope.clients.products;
    let caller = scope.caller_for(ProductsClient::UPDATE_PRODUCT, input.idempotency_key.as_deref())?;
    let id: ProductId = id_of(&input.id, "id")?;
    let change = input.change()?;
    if change == UpdateProduct::default() && input.seen() == Precondition::Exists {
        return products.product(&caller, id).await;
    }
    products.update_product(&caller, id, input.seen(), change).await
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
