//! Implementation of [`ProductsApi`]. Each write validates the input and runs one transaction.

use std::sync::Arc;

use database::Connection;
use domain::{CategoryId, ProductId};
use futures_util::future::try_join_all;
use products_client::{
    CatalogueVersion, Category, CategoryCover, CategoryFacets, CategoryList, CategoryProducts, CreateCategory,
    CreateProduct, MAX_IDS, MAX_LISTS, NewPicture, Picture, PictureQuery, Precondition, Product, ProductFacets,
    ProductFilter, ProductsApi, ProductsClient, RelatedProducts, RelatedQuery, StockAdjustment, StockEntry,
    StockHistory, SuggestionQuery, UpdateCategory, UpdateProduct, UploadedPicture, check_picture_name, is_upload_name,
};
use service::idempotency::{self, Operation};
use service::{Caller, Error, Found, Page, PageQuery, Permission, async_methods, validate};

use crate::Products;
use crate::cached::{AVAILABILITY, CATALOGUE, CATEGORIES, CategoryPage, FacetsKey, ListKey, product_tag};
use crate::catalogue::categories::{edits, reads};
use crate::catalogue::editor::{Editor, no_product};
use crate::catalogue::model::category::no_category;
use crate::catalogue::model::entry::{self, StockChange};
use crate::catalogue::model::variants::Visibility;
use crate::catalogue::repository::{categories, products};
use crate::media::images;
use crate::media::images::model::{self as picture, Upload, no_picture};
use crate::media::images::repository as pictures;
use crate::search::model::list::{Search, Unit, related, visibility};
use crate::search::model::words::Words;
use crate::search::repository::{facets, list};
use crate::stock::reservations::repository as reservations;

/// Candidates fetched per requested related product, because some may be sold out.
const NEIGHBOURS: i64 = 3;

#[async_methods]
impl ProductsApi for Products {
    fn version(&self) -> Option<CatalogueVersion> {
        let version = self.cached.backend.local_version(&[CATALOGUE, CATEGORIES])?;
        // The settings define the custom fields.
        let settings = u128::from(self.config.shop.get().revision.unsigned_abs()) << 104;
        Some(CatalogueVersion(u128::from(version).wrapping_add(u128::from(self.prices.epoch()) << 64) ^ settings))
    }

    async fn products(
        &self,
        caller: &Caller,
        filter: &ProductFilter,
        page: &PageQuery,
    ) -> Result<Page<Product>, Error> {
        check_may_list(caller, filter)?;
        let filter = &self.with_category_id(caller, filter).await?;
        let view = self.view(caller).await?;
        let list = || async {
            let category = match filter.category.filter(|_| filter.sort.is_none()) {
                Some(id) => categories::find_many(&self.database.read().await?, &[id]).await?.pop(),
                None => None,
            };
            let search = Search::in_category(filter, category.as_ref(), page, view.prices.currency)?;
            let search = self.search_in(&view, search).await?;
            let db = self.database.read().await?;
            Ok(vec![search.page(page, list::list(&db, &search).await?)?])
        };
        let key = ListKey::Filter(Box::new(filter.clone()), page.clone(), view.key());
        let mut pages = self.cached.list(key, list, |ids| self.find_many(ids)).await?;
        self.show(&view, pages.iter_mut().flat_map(|page| &mut page.items).collect()).await?;
        if page.cursor.is_none() && pages.iter().all(|page| page.items.is_empty()) {
            self.count_missed_search(filter);
        }
        pages.pop().ok_or_else(|| Error::internal("the product list query returned no page"))
    }

    async fn facets(&self, caller: &Caller, filter: &ProductFilter) -> Result<ProductFacets, Error> {
        check_may_list(caller, filter)?;
        let filter = ProductFilter { sort: None, ..self.with_category_id(caller, filter).await? };
        let view = self.view(caller).await?;
        let search = Search::of_facets(&filter, view.prices.currency)?;
        let count = || async {
            let prices = self.price_index(&view.prices).await?;
            let search = Search { prices, ..self.search_in(&view, search).await? };
            facets::facets(&self.database.read().await?, &[search]).await
        };
        let key = FacetsKey::Filter(Box::new(filter), view.key());
        let tags = key.tags();
        let found = self.cached.facets.get_or_load(key, tags, count).await?;
        found.first().cloned().ok_or_else(|| Error::internal("the facet query returned no row"))
    }

    async fn facets_by_categories(&self, caller: &Caller, ids: &[CategoryId]) -> Result<Vec<CategoryFacets>, Error> {
        check_count(ids.len(), MAX_LISTS)?;
        let view = self.view(caller).await?;
        let of_category = |id| {
            let filter = ProductFilter { category: Some(id), ..Default::default() };
            Search::of_facets(&filter, view.prices.currency)
        };
        let wanted = entry::distinct(ids.iter().copied());
        let searches = wanted.iter().copied().map(of_category).collect::<Result<Vec<_>, _>>()?;
        let count = || async {
            let prices = self.price_index(&view.prices).await?;
            let db = self.database.read().await?;
            let searches =
                try_join_all(searches.into_iter().map(|search| resolved(&db, Search { prices, ..search }))).await?;
            facets::facets(&db, &searches).await
        };
        let key = FacetsKey::Categories(wanted.clone(), view.key());
        let tags = key.tags();
        let found = self.cached.facets.get_or_load(key, tags, count).await?;
        let of_category = |id: &CategoryId| {
            let facets = found.get(wanted.iter().position(|wanted| wanted == id)?)?.clone();
            Some(CategoryFacets { category_id: *id, facets })
        };
        Ok(ids.iter().filter_map(of_category).collect())
    }

    async fn suggestions(&self, caller: &Caller, query: &SuggestionQuery) -> Result<Vec<Product>, Error> {
        let page = PageQuery::first(query.limit()?);
        let Some(words) = Words::parse(&query.q)? else { return Ok(Vec::new()) };
        let view = self.view(caller).await?;
        let list = || async {
            let db = self.database.read().await?;
            let mut words = words.clone();
            self.interpret(&db, &mut words, view.language, Visibility::Listed).await?;
            let found =
                list::suggest(&db, &words, view.language, Unit::of(query.grouped), page.limit()?.into()).await?;
            Ok(vec![Page::new(&page, found, |_| ())?.map(|row| row.product)])
        };
        let key = ListKey::Suggestions(query.clone(), view.key());
        let mut pages = self.cached.list(key, list, |ids| self.find_many(ids)).await?;
        self.show(&view, pages.iter_mut().flat_map(|page| &mut page.items).collect()).await?;
        Ok(pages.pop().map(|page| page.items).unwrap_or_default())
    }

    async fn related_products(&self, caller: &Caller, query: &RelatedQuery) -> Result<Vec<RelatedProducts>, Error> {
        check_count(query.ids.len(), MAX_LISTS)?;
        let limit = query.limit()?;
        let list = || async {
            let db = self.database.read().await?;
            products::related(&db, &query.ids, i64::from(limit) * NEIGHBOURS).await
        };
        let pages = self.cached.list(ListKey::Neighbours(query.clone()), list, |ids| self.find_many(ids)).await?;
        let of_product = |(product_id, [picked, neighbours]): (&ProductId, &[Page<Product>; 2])| RelatedProducts {
            product_id: *product_id,
            products: related(picked.items.clone(), neighbours.items.clone(), limit),
        };
        let mut found: Vec<RelatedProducts> = query.ids.iter().zip(pages.as_chunks::<2>().0).map(of_product).collect();
        let view = self.view(caller).await?;
        self.show(&view, found.iter_mut().flat_map(|one| &mut one.products).collect()).await?;
        Ok(found)
    }

    async fn product(&self, caller: &Caller, id: ProductId) -> Result<Product, Error> {
        let find = || async {
            let db = self.database.read().await?;
            products::find(&db, id).await?.ok_or_else(no_product)
        };
        let product = self.cached.products.get_or_load(id, &[product_tag(&id)], find).await?;
        self.shown_to(caller, vec![Product::clone(&product)]).await?.pop().ok_or_else(no_product)
    }

    async fn products_by_ids(&self, caller: &Caller, ids: &[ProductId]) -> Result<Vec<Product>, Error> {
        check_count(ids.len(), MAX_IDS)?;
        let found = self.cached.products.get_many(ids, product_tag, |ids| self.find_many(ids)).await?;
        self.shown_to(caller, found.into_values().map(|product| Product::clone(&product)).collect()).await
    }

    async fn products_by_categories(
        &self,
        caller: &Caller,
        ids: &[CategoryId],
        page: &PageQuery,
    ) -> Result<Vec<CategoryProducts>, Error> {
        check_count(ids.len(), MAX_LISTS)?;
        let view = self.view(caller).await?;
        let list = || reads::pages(self, &view, ids, page);
        let key = ListKey::Categories(ids.to_vec(), page.clone(), view.key());
        let mut pages = self.cached.list(key, list, |ids| self.find_many(ids)).await?;
        self.show(&view, pages.iter_mut().flat_map(|page| &mut page.items).collect()).await?;
        let of_category =
            |(category_id, products): (&CategoryId, _)| CategoryProducts { category_id: *category_id, products };
        Ok(ids.iter().zip(pages).map(of_category).collect())
    }

    async fn create_product(&self, caller: &Caller, new: CreateProduct) -> Result<Product, Error> {
        validate(&new)?;
        entry::check_units(new.stock_quantity)?;
        let operation = Operation::new(ProductsClient::CREATE_PRODUCT, caller, None, &new)?;
        let (editor, version) = (Editor::new(self, caller)?, self.config.event_version);
        idempotency::write(&self.database, operation, move |tx| Box::pin(editor.create(tx, new, version))).await
    }

    async fn update_product(
        &self,
        caller: &Caller,
        id: ProductId,
        seen: Precondition,
        change: UpdateProduct,
    ) -> Result<Product, Error> {
        validate(&change)?;
        change.stock_quantity.map_or(Ok(()), entry::check_units)?;
        let input = (id, seen.header(), &change);
        let operation = Operation::new(ProductsClient::UPDATE_PRODUCT, caller, None, &input)?;
        let editor = Editor::new(self, caller)?;
        idempotency::write(&self.database, operation, move |tx| Box::pin(editor.update(tx, id, seen, change))).await
    }

    async fn delete_product_if(&self, caller: &Caller, id: ProductId, seen: Precondition) -> Result<Product, Error> {
        let editor = Editor::new(self, caller)?;
        // Without a precondition, the idempotency fingerprint is that of the previous release.
        let operation = match seen {
            Precondition::Exists => Operation::new(ProductsClient::DELETE_PRODUCT_IF, caller, None, &id),
            _ => Operation::new(ProductsClient::DELETE_PRODUCT_IF, caller, None, &(id, seen.header())),
        }?;
        idempotency::write(&self.database, operation, move |tx| Box::pin(editor.delete(tx, id, seen))).await
    }

    async fn categories(&self, caller: &Caller, page: &PageQuery) -> Result<Page<Category>, Error> {
        let (visibility, tags) = category_view(caller);
        let read = || async {
            let db = self.database.read().await?;
            categories::list(&db, page, visibility).await
        };
        let pages = &self.cached.category_pages;
        let page = pages.get_or_load(CategoryPage(page.clone(), visibility), tags, read).await?;
        let mut page = Page::clone(&page);
        self.translate_categories(caller.language, &mut page.items).await?;
        Ok(page)
    }

    async fn category(&self, caller: &Caller, id: CategoryId) -> Result<Category, Error> {
        let found = self.categories_by_ids(caller, &[id]).await?;
        found.into_iter().next().ok_or_else(no_category)
    }

    async fn category_by_slug(&self, caller: &Caller, slug: &str) -> Result<Category, Error> {
        if slug.contains('\0') {
            return Err(no_category());
        }
        let (visibility, tags) = category_view(caller);
        let find = || async {
            categories::find_by_slug(&self.database.read().await?, slug, visibility).await?.ok_or_else(no_category)
        };
        let id = self.cached.category_slugs.get_or_load(format!("{visibility:?} {slug}"), tags, find).await?;
        self.category(caller, *id).await
    }

    async fn largest_categories(&self, caller: &Caller) -> Result<CategoryList, Error> {
        let view = self.view(caller).await?;
        let rank = || async {
            let facets = self.facets(caller, &reads::for_sale(None)).await?;
            let prices = self.price_index(&view.prices).await?;
            reads::largest(&self.database.read().await?, &facets, prices).await
        };
        let found = self
            .cached
            .largest_categories
            .get_or_load(view.prices.key().unwrap_or_default(), &[CATALOGUE, CATEGORIES, AVAILABILITY], rank)
            .await?;
        let mut items = Vec::clone(&found);
        self.translate_categories(view.language, &mut items).await?;
        Ok(CategoryList { items })
    }

    async fn category_covers(&self, caller: &Caller, ids: &[CategoryId]) -> Result<Vec<CategoryCover>, Error> {
        check_count(ids.len(), MAX_LISTS)?;
        let view = self.view(caller).await?;
        let find = || async {
            let prices = self.price_index(&view.prices).await?;
            reads::covers(&self.database.read().await?, ids, view.prices.currency, prices).await
        };
        let key = FacetsKey::Categories(ids.to_vec(), view.key());
        let tags = key.tags();
        let found = self.cached.covers.get_or_load(key, tags, find).await?;
        Ok(Vec::clone(&found))
    }

    async fn categories_by_ids(&self, caller: &Caller, ids: &[CategoryId]) -> Result<Vec<Category>, Error> {
        check_count(ids.len(), MAX_IDS)?;
        let find = async |ids: Vec<CategoryId>| {
            let db = self.database.read().await?;
            let found = categories::find_many(&db, &ids).await?;
            Ok::<_, Error>(found.into_iter().map(|category| (category.id, category)).collect())
        };
        let found = self.cached.categories.get_many(ids, |_| CATEGORIES, find).await?;
        let mut found: Vec<Category> = found.into_values().map(|category| Category::clone(&category)).collect();
        self.translate_categories(caller.language, &mut found).await?;
        Ok(found)
    }

    async fn create_category(&self, caller: &Caller, new: CreateCategory) -> Result<Category, Error> {
        validate(&new)?;
        let operation = Operation::new(ProductsClient::CREATE_CATEGORY, caller, None, &new)?;
        let cache = self.cached.backend.clone();
        idempotency::write(&self.database, operation, move |tx| Box::pin(edits::create(tx, cache, new))).await
    }

    async fn update_category(
        &self,
        caller: &Caller,
        id: CategoryId,
        change: UpdateCategory,
    ) -> Result<Category, Error> {
        validate(&change)?;
        let input = (id, &change);
        let operation = Operation::new(ProductsClient::UPDATE_CATEGORY, caller, None, &input)?;
        let cache = self.cached.backend.clone();
        idempotency::write(&self.database, operation, move |tx| Box::pin(edits::update(tx, cache, id, change))).await
    }

    async fn delete_category(&self, caller: &Caller, id: CategoryId) -> Result<Category, Error> {
        let operation = Operation::new(ProductsClient::DELETE_CATEGORY, caller, None, &id)?;
        let cache = self.cached.backend.clone();
        idempotency::write(&self.database, operation, move |tx| Box::pin(edits::delete(tx, cache, id))).await
    }

    async fn adjust_stock_if(
        &self,
        caller: &Caller,
        id: ProductId,
        seen: Precondition,
        adjustment: StockAdjustment,
    ) -> Result<StockEntry, Error> {
        let editor = Editor::new(self, caller)?;
        validate(&adjustment)?;
        let change = StockChange::parse(&adjustment)?;
        let operation = match seen {
            Precondition::Exists => Operation::new(ProductsClient::ADJUST_STOCK_IF, caller, None, &(id, &adjustment)),
            _ => Operation::new(ProductsClient::ADJUST_STOCK_IF, caller, None, &(id, &adjustment, seen.header())),
        }?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let product = products::find_locked(tx, id).await?.ok_or_else(no_product)?;
                entry::check_tag(&product, &seen)?;
                adjustment.expected_stock.map_or(Ok(()), |expected| entry::check_stock(&product, expected))?;
                entry::check_own_stock(&product)?;
                let adjusted = reservations::adjust(tx, id, change, &adjustment.reason, editor.actor())
                    .await?
                    .ok_or_else(no_product)?;
                if adjusted.change == 0 {
                    editor.invalidate_with_bundles(tx, &[id]).await?;
                } else {
                    editor.write_with_stock(tx, &[], &[product]).await?;
                }
                Ok(adjusted)
            })
        })
        .await
    }

    async fn stock_history(
        &self,
        _caller: &Caller,
        id: ProductId,
        page: &PageQuery,
    ) -> Result<Page<StockEntry>, Error> {
        let db = self.database.read().await?;
        products::find(&db, id).await?.ok_or_else(no_product)?;
        reservations::history(&db, id, page).await
    }

    async fn stock_histories(
        &self,
        _caller: &Caller,
        ids: &[ProductId],
        page: &PageQuery,
    ) -> Result<Vec<StockHistory>, Error> {
        check_count(ids.len(), MAX_LISTS)?;
        let db = self.database.read().await?;
        reservations::histories(&db, ids, page).await
    }

    async fn upload_picture(&self, caller: &Caller, picture: NewPicture) -> Result<UploadedPicture, Error> {
        let by = caller.authenticated()?.user_id;
        let upload = Upload::parse(picture)?;
        let operation = Operation::new(ProductsClient::UPLOAD_PICTURE, caller, None, &upload.file)?;
        let upload = self.incoming_images.run(move || upload.accepted()).await??;
        let content = self.save_upload(&upload.bytes).await;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move { pictures::store(tx, &upload, &content, by).await })
        })
        .await
    }

    async fn demo_picture(&self, _caller: &Caller, file: &str) -> Result<Picture, Error> {
        self.find_picture(file, PictureQuery::default()).await
    }

    async fn uploaded_picture(&self, _caller: &Caller, file: &str, query: PictureQuery) -> Result<Picture, Error> {
        if is_upload_name(file) { self.find_picture(file, query).await } else { Err(no_picture()) }
    }
}

impl Products {
    /// The filter with its category's id in place of the slug, and with the shop's low-stock threshold.
    pub(crate) async fn with_category_id(
        &self,
        caller: &Caller,
        filter: &ProductFilter,
    ) -> Result<ProductFilter, Error> {
        let mut filter = filter.clone();
        if filter.low_stock.is_some() {
            filter.max_stock.get_or_insert(self.config.shop.get().low_stock_threshold.cast_signed());
        }
        let Some(slug) = filter.category_slug.take() else { return Ok(filter) };
        if filter.category.is_some() {
            return Err(Error::invalid("category_slug", "one_of", "give the category's id or its slug, not both"));
        }
        match self.category_by_slug(caller, &slug).await.found()? {
            Some(category) => filter.category = Some(category.id),
            None => filter.categories = Some(Vec::new()),
        }
        Ok(filter)
    }

    async fn find_picture(&self, file: &str, query: PictureQuery) -> Result<Picture, Error> {
        check_picture_name(file)?;
        let size = picture::size(file, query);
        let key = (file.to_owned(), size);
        if let Some(picture) = self.cached.pictures.get(&key).await {
            return Ok(picture);
        }
        let read = Box::pin(images::read(&self.image_store, &self.served_images, file, size));
        self.cached.pictures.try_get_with(key, read).await.map_err(Arc::unwrap_or_clone)
    }

    pub(crate) async fn find_many(&self, ids: Vec<ProductId>) -> Result<Vec<(ProductId, Product)>, Error> {
        Ok(self.by_id.find_each(&ids).await?.into_iter().map(|product| (product.id, product)).collect())
    }
}

/// Errors: 401 or 403 if the filter asks for drafts or unlisted products and the caller is no admin.
pub(crate) fn check_may_list(caller: &Caller, filter: &ProductFilter) -> Result<(), Error> {
    if visibility(filter) != Visibility::Listed {
        caller.require(Permission::CatalogueRead)?;
    }
    Ok(())
}

/// Shoppers do not see a category whose products are all drafts or unlisted. Also returns the cache tags of that view.
fn category_view(caller: &Caller) -> (Visibility, &'static [cache::Tag]) {
    if caller.is_staff() { (Visibility::All, &[CATEGORIES]) } else { (Visibility::Listed, &[CATALOGUE, CATEGORIES]) }
}

/// Adds subcategories and rules to a search.
pub(crate) async fn resolved(db: &Connection, mut search: Search) -> Result<Search, Error> {
    for set in &mut search.categories {
        *set = categories::expand(db, &set.ids).await?;
    }
    Ok(search)
}

pub(crate) fn check_count(count: usize, most: usize) -> Result<(), Error> {
    if count <= most {
        return Ok(());
    }
    Err(Error::invalid("ids", "too_many", format!("request at most {most} ids at a time")))
}
