//! HTTP client for the products service.

use std::fmt::Display;
use std::str::FromStr;

use async_trait::async_trait;
use axum::http::header::{CONTENT_TYPE, ETAG, HeaderMap, HeaderName, IF_MATCH};
use events::{CategoryId, ProductId};
use serde::Serialize;
use serde::de::DeserializeOwned;
use service::{Caller, ConfigError, Error, HttpClient, IdsQuery, Page, PageQuery};

use crate::{
    Category, CategoryFacets, CategoryProducts, CreateCategory, CreateProduct, NewPicture, PICTURE_UPLOAD, Picture,
    PictureQuery, Precondition, Product, ProductFacets, ProductFilter, ProductsApi, RelatedProducts, RelatedQuery,
    StockAdjustment, StockEntry, StockHistory, SuggestionQuery, UPLOADS, UpdateCategory, UpdateProduct,
    UploadedPicture, is_picture_name, is_upload_name,
};

/// The `Prefer` request header of RFC 7240.
pub const PREFER: HeaderName = HeaderName::from_static("prefer");
/// `Prefer` value that makes a DELETE return the deleted resource.
pub const REPRESENTATION: &str = "return=representation";

/// Ids per request: keeps the address short enough for any proxy.
const IDS_PER_REQUEST: usize = 100;

/// Calls the REST API of the products service.
#[derive(Debug, Clone)]
pub struct Http {
    pub(crate) client: HttpClient,
}

impl Http {
    /// Creates a client for the service at `base_url`, e.g. `http://127.0.0.1:8081`.
    pub fn new(base_url: &str) -> Result<Http, ConfigError> {
        Ok(Http { client: HttpClient::new("products", base_url)? })
    }

    /// Runs a batch read, split into as many requests as the ids need.
    pub(crate) async fn of_each<I, T>(
        &self,
        caller: &Caller,
        path: &str,
        ids: &[I],
        query: &(impl Serialize + Sync),
    ) -> Result<Vec<T>, Error>
    where
        I: Clone + Display + FromStr + Send + Sync,
        T: DeserializeOwned + Send,
    {
        let mut found = Vec::with_capacity(ids.len());
        for ids in ids.chunks(IDS_PER_REQUEST) {
            let request = self.client.get(caller, path).query(&IdsQuery { ids: ids.to_vec() }).query(query);
            found.extend(request.send::<Vec<T>>().await?);
        }
        Ok(found)
    }
}

#[async_trait]
impl ProductsApi for Http {
    async fn products(
        &self,
        caller: &Caller,
        filter: &ProductFilter,
        page: &PageQuery,
    ) -> Result<Page<Product>, Error> {
        self.client.get(caller, "/products").query(filter).query(page).send().await
    }

    async fn facets(&self, caller: &Caller, filter: &ProductFilter) -> Result<ProductFacets, Error> {
        self.client.get(caller, "/products/facets").query(filter).send().await
    }

    async fn facets_by_categories(&self, caller: &Caller, ids: &[CategoryId]) -> Result<Vec<CategoryFacets>, Error> {
        self.of_each(caller, "/categories/facets", ids, &()).await
    }

    async fn suggestions(&self, caller: &Caller, query: &SuggestionQuery) -> Result<Vec<Product>, Error> {
        self.client.get(caller, "/products/suggestions").query(query).send().await
    }

    async fn related_products(&self, caller: &Caller, query: &RelatedQuery) -> Result<Vec<RelatedProducts>, Error> {
        self.of_each(caller, "/products/related", &query.ids, &[("limit", query.limit)]).await
    }

    async fn product(&self, caller: &Caller, id: ProductId) -> Result<Product, Error> {
        self.client.get(caller, &format!("/products/{id}")).send().await
    }

    async fn products_by_ids(&self, caller: &Caller, ids: &[ProductId]) -> Result<Vec<Product>, Error> {
        self.of_each(caller, "/products/batch", ids, &()).await
    }

    async fn products_by_categories(
        &self,
        caller: &Caller,
        ids: &[CategoryId],
        page: &PageQuery,
    ) -> Result<Vec<CategoryProducts>, Error> {
        self.of_each(caller, "/categories/products", ids, page).await
    }

    async fn create_product(&self, caller: &Caller, product: CreateProduct) -> Result<Product, Error> {
        self.client.post(caller, "/products").json(&product).send().await
    }

    async fn update_product(
        &self,
        caller: &Caller,
        id: ProductId,
        seen: Precondition,
        change: UpdateProduct,
    ) -> Result<Product, Error> {
        let request = self.client.patch(caller, &format!("/products/{id}"));
        request.header(IF_MATCH, &seen.header()).json(&change).send().await
    }

    async fn delete_product(&self, caller: &Caller, id: ProductId) -> Result<Product, Error> {
        let request = self.client.delete(caller, &format!("/products/{id}"));
        request.header(PREFER, REPRESENTATION).send().await
    }

    async fn categories(&self, caller: &Caller, page: &PageQuery) -> Result<Page<Category>, Error> {
        self.client.get(caller, "/categories").query(page).send().await
    }

    async fn category(&self, caller: &Caller, id: CategoryId) -> Result<Category, Error> {
        self.client.get(caller, &format!("/categories/{id}")).send().await
    }

    async fn categories_by_ids(&self, caller: &Caller, ids: &[CategoryId]) -> Result<Vec<Category>, Error> {
        self.of_each(caller, "/categories/batch", ids, &()).await
    }

    async fn create_category(&self, caller: &Caller, category: CreateCategory) -> Result<Category, Error> {
        self.client.post(caller, "/categories").json(&category).send().await
    }

    async fn update_category(
        &self,
        caller: &Caller,
        id: CategoryId,
        change: UpdateCategory,
    ) -> Result<Category, Error> {
        self.client.patch(caller, &format!("/categories/{id}")).json(&change).send().await
    }

    async fn delete_category(&self, caller: &Caller, id: CategoryId) -> Result<Category, Error> {
        let request = self.client.delete(caller, &format!("/categories/{id}"));
        request.header(PREFER, REPRESENTATION).send().await
    }

    async fn adjust_stock(
        &self,
        caller: &Caller,
        id: ProductId,
        adjustment: StockAdjustment,
    ) -> Result<StockEntry, Error> {
        self.client.post(caller, &format!("/products/{id}/stock")).json(&adjustment).send().await
    }

    async fn stock_history(&self, caller: &Caller, id: ProductId, page: &PageQuery) -> Result<Page<StockEntry>, Error> {
        self.client.get(caller, &format!("/products/{id}/stock")).query(page).send().await
    }

    async fn stock_histories(
        &self,
        caller: &Caller,
        ids: &[ProductId],
        page: &PageQuery,
    ) -> Result<Vec<StockHistory>, Error> {
        self.of_each(caller, "/products/stock", ids, page).await
    }

    async fn upload_picture(&self, caller: &Caller, picture: NewPicture) -> Result<UploadedPicture, Error> {
        let request = self.client.post(caller, PICTURE_UPLOAD.path).timeout(PICTURE_UPLOAD.timeout);
        request.bytes(&picture.content_type, picture.bytes).send().await
    }

    async fn picture(&self, caller: &Caller, file: &str, query: PictureQuery) -> Result<Picture, Error> {
        if !is_picture_name(file) {
            return Err(Error::not_found("picture_not_found", "image not found"));
        }
        let path = if is_upload_name(file) { format!("{UPLOADS}{file}") } else { format!("/images/{file}") };
        let (headers, bytes) = self.client.get(caller, &path).query(&query).send_raw().await?;
        Ok(Picture { content_type: text(&headers, CONTENT_TYPE)?, etag: text(&headers, ETAG)?, bytes })
    }
}

fn text(headers: &HeaderMap, name: HeaderName) -> Result<String, Error> {
    let value = headers.get(&name).and_then(|value| value.to_str().ok());
    value.map(str::to_owned).ok_or_else(|| Error::internal(format!("the image response has no {name} header")))
}
