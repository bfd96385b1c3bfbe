//! Interface of the products service: its operations, their types, and [`ProductsClient`].

pub mod bundles;
mod categories;
pub mod costs;
pub mod customer_groups;
pub mod demo_data;
mod edits;
pub mod files;
mod groups;
pub mod headings;
pub mod imports;
pub mod locations;
pub mod missed_searches;
pub mod order_stock;
pub mod price_lists;
pub mod prices;
pub mod redirects;
mod rest;
pub mod reviews;
mod rules;
mod search;
pub mod stockroom;
pub mod sync;
pub mod translations;
mod types;
mod uploads;
mod variant;
pub mod woocommerce;

pub use categories::{
    Category, CategoryCover, CategoryList, CategoryProducts, CategoryRules, CategorySort, CreateCategory,
    UpdateCategory,
};
use domain::{CategoryId, ProductId};
pub use edits::{CreateProduct, UpdateProduct};
pub use groups::{
    AffectedVariants, BulkUpdate, DuplicateGroup, GroupOption, GroupsApi, ImageAlt, OptionChange, ProductGroup,
    SlugQuery, Swatch, UpdateGroup,
};
pub use rest::product_changed;
pub use rules::{
    MAX_CATEGORIES, MAX_DESCRIPTION_CHARS, MAX_HTML_CHARS, MAX_IMAGES, MAX_LABEL_CHARS, MAX_PRICE_MINOR, MAX_TAGS,
    MAX_VARIANTS, tariff_digits,
};
pub use search::{
    AttributeFacets, CategoryCount, CategoryFacets, OptionFacet, ProductFacets, ProductFilter, ProductSort,
    RelatedProducts, RelatedQuery, SuggestionQuery, ValueCount,
};
use service::{Caller, Error, Page, PageQuery};
pub use types::{
    BasePrices, CatalogueVersion, NewPicture, Picture, Precondition, Product, StockAdjustment, StockEntry,
    StockHistory, UPLOADS, UploadedPicture, is_picture_name, is_upload_name,
};
pub use uploads::{
    MAX_PICTURE_BYTES, PICTURE_UPLOAD, PictureFile, PictureQuery, check_picture_name, picture_too_large,
};
pub use variant::{Availability, ContentUnit, NetContent, PastPrice, ProductOption, StockPolicy};

service::client! {
    /// Calls the products service, in this process or over HTTP.
    ProductsClient, "products"
}

/// Maximum number of ids in a batch read.
pub const MAX_IDS: usize = 1000;
/// Maximum number of ids in a batch read that returns a list for each id.
pub const MAX_LISTS: usize = 100;

/// The catalogue and its stock.
#[service::api(client = ProductsClient, tag = "products")]
pub trait ProductsApi: Send + Sync {
    /// Returns the version of the public catalogue without its stock, for response caching. A response requested after
    /// reading a version stays valid while this returns the same version and the response's `cache::Dependencies` are
    /// current. `None` during a change, and when the version cannot be known immediately and reliably: over HTTP, with
    /// the Redis cache, or when other processes write too.
    fn version(&self) -> Option<CatalogueVersion> {
        None
    }

    /// Lists the products that match a filter, with pagination.
    // Errors: 400 `invalid_cursor` (also for a cursor of another sort order), 422 if the limit or a price filter is
    // invalid.
    #[get("/products", public, id = "list_products", errors(403 = "Drafts need CATALOGUE_READ"))]
    async fn products(&self, caller: &Caller, filter: &ProductFilter, page: &PageQuery)
    -> Result<Page<Product>, Error>;

    /// Returns the facets of the products that match a filter: total count, categories, availability and price range.
    // Ignores its sort order. Errors: 422 if a price filter or the search text is invalid.
    #[get("/products/facets", public, errors(403 = "Drafts need CATALOGUE_READ"))]
    async fn facets(&self, caller: &Caller, filter: &ProductFilter) -> Result<ProductFacets, Error>;

    /// Returns the product facets of each of several categories.
    #[get("/categories/facets", public, tag = "categories")]
    async fn facets_by_categories(
        &self,
        caller: &Caller,
        #[param(service::ids::UpTo100, description = "Comma-separated category ids, at most 100")] ids: &[CategoryId],
    ) -> Result<Vec<CategoryFacets>, Error>;

    /// Returns search suggestions for partly typed text, best first. Tolerates small typos.
    // Errors: 422 if the limit or the text is invalid.
    #[get("/products/suggestions", public)]
    async fn suggestions(&self, caller: &Caller, query: &SuggestionQuery) -> Result<Vec<Product>, Error>;

    /// Returns related products for each given product: the hand-picked ones, then others of its category.
    // Omits products that do not exist. Errors: 422 if the limit is invalid.
    #[get("/products/related", public,
        params(("ids" = inline(service::ids::UpTo100), Query, description = "Comma-separated ids, at most 100"),
            ("limit" = Option<i64>, Query, minimum = 1, maximum = 24, description = "Maximum per product, 1 to 24. Defaults to 4.")))]
    async fn related_products(&self, caller: &Caller, query: &RelatedQuery) -> Result<Vec<RelatedProducts>, Error>;

    /// Returns a product, or 304 if `If-None-Match` matches its ETag.
    #[get("/products/{id}", public, id = "get_product", respond = rest::product,
        responses((status = 200, body = Product, headers(("ETag" = String))), (status = 304)))]
    async fn product(&self, caller: &Caller, #[param(Uuid)] id: ProductId) -> Result<Product, Error>;

    /// Returns several products by id, omitting those that do not exist.
    #[get("/products/batch", public)]
    async fn products_by_ids(
        &self,
        caller: &Caller,
        #[param(service::ids::UpTo1000, description = "Comma-separated ids, at most 1000")] ids: &[ProductId],
    ) -> Result<Vec<Product>, Error>;

    /// Returns one page of products for each of several categories, in its default order or else by name.
    #[get("/categories/products", public, tag = "categories")]
    async fn products_by_categories(
        &self,
        caller: &Caller,
        #[param(service::ids::UpTo100, description = "Comma-separated category ids, at most 100")] ids: &[CategoryId],
        page: &PageQuery,
    ) -> Result<Vec<CategoryProducts>, Error>;

    /// Creates a product ({access}).
    #[post("/products", staff(CatalogueWrite), status = 201, respond = rest::create_product,
        errors(409 = "`sku_already_exists`"))]
    async fn create_product(&self, caller: &Caller, product: CreateProduct) -> Result<Product, Error>;

    /// Updates a product ({access}). `If-Match` is required: the ETag that was read, a list of ETags, or `*`.
    ///
    /// An ETag has the form `"VERSION.STOCK"`. The stock part is checked only if the update replaces the stock, so a sale
    /// does not block other edits.
    // Errors: 404 `product_not_found`, 412 `product_changed`, and those of `ProductsApi::create_product`.
    #[patch("/products/{id}", staff(CatalogueWrite), respond = rest::update_product, send = rest::send_update,
        params(("id" = Uuid, Path), ("If-Match" = String, Header)), request_body(content = UpdateProduct),
        responses((status = 200, body = Product, headers(("ETag" = String)))), errors(409, 412, 428))]
    async fn update_product(
        &self,
        caller: &Caller,
        id: ProductId,
        seen: Precondition,
        change: UpdateProduct,
    ) -> Result<Product, Error>;

    /// Deletes a product ({access}). With `Prefer: return=representation`, returns the deleted product.
    ///
    /// With `If-Match`, the product must still have this ETag.
    #[delete("/products/{id}", staff(CatalogueWrite), id = "delete_product", status = 204,
        respond = rest::delete_product, send = rest::send_delete_if,
        params(("id" = Uuid, Path), ("Prefer" = Option<String>, Header), ("If-Match" = Option<String>, Header)),
        responses((status = 200, body = Product), (status = 204)), errors(412 = "`product_changed`"))]
    async fn delete_product_if(&self, caller: &Caller, id: ProductId, seen: Precondition) -> Result<Product, Error>;

    /// Deletes a product, whatever its ETag.
    async fn delete_product(&self, caller: &Caller, id: ProductId) -> Result<Product, Error> {
        self.delete_product_if(caller, id, Precondition::Exists).await
    }

    /// Lists categories, sorted by name.
    #[get("/categories", public, id = "list_categories", tag = "categories")]
    async fn categories(&self, caller: &Caller, page: &PageQuery) -> Result<Page<Category>, Error>;

    /// Returns a category.
    #[get("/categories/{id}", public, id = "get_category", tag = "categories")]
    async fn category(&self, caller: &Caller, #[param(Uuid)] id: CategoryId) -> Result<Category, Error>;

    /// Returns the category with a slug.
    #[get("/categories/by-slug", public, tag = "categories", errors(404))]
    async fn category_by_slug(
        &self,
        caller: &Caller,
        #[query(SlugQuery.slug)]
        #[param(String)]
        slug: &str,
    ) -> Result<Category, Error>;

    /// Lists up to 12 top-level categories by their number of products that can be bought, omitting those without any.
    ///
    /// If there is only one, its subcategories take its place.
    #[get("/categories/largest", public, tag = "categories")]
    async fn largest_categories(&self, caller: &Caller) -> Result<CategoryList, Error>;

    /// Returns for each category the image of a product that can be bought, omitting categories without one.
    #[get("/categories/covers", public, tag = "categories")]
    async fn category_covers(
        &self,
        caller: &Caller,
        #[param(service::ids::UpTo100, description = "Comma-separated category ids, at most 100")] ids: &[CategoryId],
    ) -> Result<Vec<CategoryCover>, Error>;

    /// Returns several categories by id, omitting those that do not exist.
    #[get("/categories/batch", public, tag = "categories")]
    async fn categories_by_ids(
        &self,
        caller: &Caller,
        #[param(service::ids::UpTo1000, description = "Comma-separated ids, at most 1000")] ids: &[CategoryId],
    ) -> Result<Vec<Category>, Error>;

    /// Creates a category ({access}).
    #[post("/categories", staff(CatalogueWrite), status = 201, tag = "categories", respond = rest::create_category,
        errors(409 = "`category_name_already_exists`, `slug_already_exists`"))]
    async fn create_category(&self, caller: &Caller, category: CreateCategory) -> Result<Category, Error>;

    /// Updates a category ({access}).
    // Search finds the category's products by its new name as soon as this returns.
    #[patch("/categories/{id}", staff(CatalogueWrite), tag = "categories",
        errors(409 = "`category_name_already_exists`, `slug_already_exists`"))]
    async fn update_category(
        &self,
        caller: &Caller,
        #[param(Uuid)] id: CategoryId,
        change: UpdateCategory,
    ) -> Result<Category, Error>;

    /// Deletes an empty category ({access}). With `Prefer: return=representation`, returns the deleted category.
    // Its name becomes available again.
    #[delete("/categories/{id}", staff(CatalogueWrite), tag = "categories", status = 204,
        respond = rest::delete_category, send = rest::send_delete,
        params(("id" = Uuid, Path), ("Prefer" = Option<String>, Header)),
        responses((status = 200, body = Category), (status = 204)),
        errors(409 = "`category_not_empty`: it has products or subcategories"))]
    async fn delete_category(&self, caller: &Caller, id: CategoryId) -> Result<Category, Error>;

    /// Sets or adjusts a product's available stock ({access}). With `If-Match`, the product must still have this
    /// ETag.
    #[post("/products/{id}/stock", staff(CatalogueWrite), id = "adjust_stock", tag = "stock",
        respond = rest::adjust_stock, send = rest::send_adjustment,
        params(("id" = Uuid, Path), ("If-Match" = Option<String>, Header)), request_body(content = StockAdjustment),
        errors(412 = "`product_changed`", 409 = "`insufficient_stock`, `stock_changed`"))]
    async fn adjust_stock_if(
        &self,
        caller: &Caller,
        id: ProductId,
        seen: Precondition,
        adjustment: StockAdjustment,
    ) -> Result<StockEntry, Error>;

    /// Sets or adjusts a product's stock, whatever its ETag.
    async fn adjust_stock(
        &self,
        caller: &Caller,
        id: ProductId,
        adjustment: StockAdjustment,
    ) -> Result<StockEntry, Error> {
        self.adjust_stock_if(caller, id, Precondition::Exists, adjustment).await
    }

    /// Lists a product's stock adjustments, newest first ({access}).
    #[get("/products/{id}/stock", staff(CatalogueRead), tag = "stock")]
    async fn stock_history(
        &self,
        caller: &Caller,
        #[param(Uuid)] id: ProductId,
        page: &PageQuery,
    ) -> Result<Page<StockEntry>, Error>;

    /// Returns one page of stock history for each of several products ({access}).
    // The page is empty for an unknown product.
    #[get("/products/stock", staff(CatalogueRead), tag = "stock")]
    async fn stock_histories(
        &self,
        caller: &Caller,
        #[param(service::ids::UpTo100, description = "Comma-separated ids, at most 100")] ids: &[ProductId],
        page: &PageQuery,
    ) -> Result<Vec<StockHistory>, Error>;

    /// Uploads a product image ({access}): PNG, JPEG, WebP, GIF or AVIF, up to 25 MB and 110
    /// megapixels.
    // Identical files are stored once. An unused image is deleted a day after it was uploaded or removed from its last
    // product. Errors: 413 `picture_too_large`, 415 `unsupported_picture`, 422 if the bytes do not match the content
    // type.
    #[post("/pictures", staff(CatalogueWrite, SettingsWrite), status = 201, tag = "pictures",
        timeout = PICTURE_UPLOAD.timeout, respond = rest::upload_picture, send = rest::send_picture,
        request_body(content = Vec<u8>, content_type = "image/*"), errors(415, 422))]
    async fn upload_picture(&self, caller: &Caller, picture: NewPicture) -> Result<UploadedPicture, Error>;

    /// Returns an image of the demo catalogue. It may be cached for an hour and revalidated with `If-None-Match`.
    #[get("/images/{file}", public, id = "get_demo_picture", tag = "pictures", respond = rest::demo_picture,
        send = rest::fetch_picture,
        responses((status = 200, content_type = "image/svg+xml", body = String), (status = 304)))]
    async fn demo_picture(&self, caller: &Caller, #[check(check_picture_name)] file: &str) -> Result<Picture, Error>;

    /// Returns an uploaded image. Uploads are immutable.
    #[get("/pictures/{file}", public, id = "get_picture", tag = "pictures", respond = rest::uploaded_picture,
        send = rest::fetch_sized_picture,
        responses((status = 200, content_type = "image/*", body = Vec<u8>), (status = 304)))]
    async fn uploaded_picture(
        &self,
        caller: &Caller,
        #[check(check_picture_name)] file: &str,
        query: PictureQuery,
    ) -> Result<Picture, Error>;

    /// Returns an uploaded or a demo image. Errors: `picture_not_found`.
    async fn picture(&self, caller: &Caller, file: &str, query: PictureQuery) -> Result<Picture, Error> {
        if is_upload_name(file) {
            self.uploaded_picture(caller, file, query).await
        } else {
            self.demo_picture(caller, file).await
        }
    }

    /// Returns all categories, sorted by name, by reading every page of [`ProductsApi::categories`].
    async fn all_categories(&self, caller: &Caller) -> Result<Vec<Category>, Error> {
        let mut all = Vec::new();
        let mut query = PageQuery::first(service::pagination::MAX_LIMIT);
        loop {
            let page = self.categories(caller, &query).await?;
            all.extend(page.items);
            match page.next_cursor {
                Some(cursor) => query.cursor = Some(cursor),
                None => return Ok(all),
            }
        }
    }
}
