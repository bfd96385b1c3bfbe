//! GraphQL types for products and categories.

use std::sync::Arc;

use domain::{MetadataItem, Money, QuantityRule};
use futures_util::future::try_join_all;
use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::{fault, or_null};
use graphql::{ComplexObject, Context, Decimal, Result, SimpleObject};
use products_client::stockroom::StockroomApi;
use products_client::{Availability, PastPrice, StockEntry};
use service::{Found, Permission};

use crate::catalogue::bundles::BundleComponent;
use crate::catalogue::details::{NetContent, ProductOption, UnitPrice, label};
use crate::catalogue::fields::ProductField;
use crate::catalogue::groups::ProductGroup;
use crate::catalogue::list::{ListSource, ProductConnection};
use crate::catalogue::stock::{Stock, StockMovement};
use crate::checkout::net_prices;
use crate::integrations::metadata::items;
use crate::scope::Scope;

/// One variant of a product: the thing that has a SKU, a price and stock, and goes into a cart.
#[derive(Debug, Clone, SimpleObject)]
#[graphql(complex)]
pub struct Product(#[graphql(flatten)] pub(crate) Arc<products_client::Product>);

impl From<products_client::Product> for Product {
    fn from(product: products_client::Product) -> Self {
        Self(Arc::new(product))
    }
}

#[ComplexObject]
impl Product {
    /// The unit price without included tax; null unless the caller's customer group sees net prices.
    async fn net_price(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 1, desc = "The quantity that selects the price tier.")] quantity: i32,
    ) -> Option<Money> {
        or_null(ctx, net_prices::of(&Scope::of_catalogue(ctx), &self.0, quantity).await).flatten()
    }

    /// The price without price lists, which `updateProduct` sets.
    fn base_price(&self) -> Money {
        self.0.base_prices().price
    }

    /// The struck-out price without price lists, which `updateProduct` sets.
    fn base_compare_at_price(&self) -> Option<Money> {
        self.0.base_prices().compare_at_price
    }

    /// The lowest base price of the 30 days before the current one began. Null without baseCompareAtPrice.
    fn base_lowest_prior_price(&self) -> Option<Money> {
        self.0.base_prices().lowest_prior_price
    }

    /// The group that it shares with its other variants. Every product has one, unless it was deleted.
    async fn group(&self, ctx: &Context<'_>) -> Option<ProductGroup> {
        let scope = Scope::of_catalogue(ctx);
        or_null(ctx, scope.loaders.group(&scope.caller, self.0.group_id).await).flatten()
    }

    /// The choices that distinguish it within its group; empty for a simple product.
    fn options(&self) -> Vec<ProductOption> {
        let options = self.0.options.iter().cloned();
        let labels = &self.0.option_labels;
        options
            .map(|option| ProductOption {
                label: label(labels, &option.name),
                value_label: label(labels, &option.value),
                name: option.name,
                value: option.value,
            })
            .collect()
    }

    /// The quantities that a shopper can order; null if there is no rule.
    fn quantity_rule(&self) -> Option<QuantityRule> {
        self.0.rules.quantity
    }

    /// The cost of one unit without tax; null if none was entered (CATALOGUE_READ).
    async fn cost(&self, ctx: &Context<'_>) -> Option<Money> {
        let scope = Scope::of_catalogue(ctx);
        let load = async {
            scope.caller.require(Permission::CatalogueRead)?;
            scope.loaders.cost(&scope.caller, self.0.id).await
        };
        or_null(ctx, load.await).flatten()
    }

    /// Its last 100 prices before the current one, newest first (CATALOGUE_READ).
    #[graphql(complexity = "1 + 20 * child_complexity")]
    async fn price_history(&self, ctx: &Context<'_>) -> Option<Vec<PastPrice>> {
        let scope = Scope::of_catalogue(ctx);
        or_null(ctx, scope.loaders.past_prices(&scope.caller, self.0.id).await)
    }

    /// The quantity in one unit, such as 750 ml.
    fn net_content(&self) -> Option<NetContent> {
        let content = self.0.net_content?;
        Some(NetContent { amount: Decimal(content.amount.to_string()), unit: content.unit })
    }

    /// The price per kilogram, litre, metre, square metre or item; null without a net content.
    fn unit_price(&self) -> Option<UnitPrice> {
        let (price, unit) = self.0.net_content?.unit_price(self.0.price)?;
        Some(UnitPrice { price, unit })
    }

    /// Whether each unit is a gift card worth its price. Such a product has the tax class prost-gift-card.
    fn gift_card(&self) -> bool {
        self.0.tax_class.as_deref() == Some(domain::GIFT_CARD_TAX_CLASS)
    }

    /// Whether the variant has files, which its buyers can download.
    fn download(&self) -> bool {
        self.0.rules.download
    }

    /// Whether the variant is excluded from returns, unless it is damaged, wrong or not as described.
    fn final_sale(&self) -> bool {
        self.0.rules.final_sale
    }

    /// The `tags` for display, in the same order, and in the request's language if they are translated.
    fn tag_labels(&self) -> Vec<String> {
        self.0.tags.iter().map(|tag| label(&self.0.option_labels, tag)).collect()
    }

    /// The visible custom fields that have a value in `metadata`, in the order of their definitions.
    fn fields(&self, ctx: &Context<'_>) -> graphql::Result<Vec<ProductField>> {
        let scope = Scope::of_catalogue(ctx);
        Ok(ProductField::all(&scope, &*scope.shop().map_err(fault)?, &self.0))
    }

    /// Private metadata, sorted by key (CATALOGUE_READ).
    async fn private_metadata(&self, ctx: &Context<'_>) -> Option<Vec<MetadataItem>> {
        let scope = Scope::of_catalogue(ctx);
        let load = async {
            scope.caller.require(Permission::CatalogueRead)?;
            scope.loaders.private_product_metadata(&scope.caller, self.0.id).await
        };
        or_null(ctx, load.await).as_ref().map(items)
    }

    /// The categories that it is assigned to, the main one first. Those that list it only by their rules are left out.
    #[graphql(complexity = "1 + 4 * child_complexity")]
    async fn categories(&self, ctx: &Context<'_>) -> Result<Vec<Category>> {
        let scope = Scope::of_catalogue(ctx);
        let loads = self.0.category_ids.iter().map(|id| scope.loaders.category(&scope.caller, *id));
        Ok(try_join_all(loads).await.map_err(fault)?.into_iter().flatten().collect())
    }

    /// Its main category, if it has one.
    async fn category(&self, ctx: &Context<'_>) -> Result<Option<Category>> {
        let Some(id) = self.0.category_id else { return Ok(None) };
        let scope = Scope::of_catalogue(ctx);
        Ok(or_null(ctx, scope.loaders.category(&scope.caller, id).await).flatten())
    }

    /// The hand-picked related products, then others of its main category, in stock first. One variant of each.
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn related(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 4, desc = "Maximum number of products, 1 to 24.")] first: Option<i32>,
    ) -> Result<Vec<Product>> {
        let scope = Scope::of_catalogue(ctx);
        scope.loaders.related(&scope.caller, self.0.id, first.map(i64::from)).await.map_err(fault)
    }

    /// Whether and how soon it can be bought. It is SOLD_OUT exactly if inStock is false.
    fn availability(&self) -> Availability {
        self.0.availability()
    }

    /// The contents of one unit of a bundle, from which its stock follows; empty for other variants.
    #[graphql(complexity = "1 + 4 * child_complexity")]
    fn components(&self) -> Vec<BundleComponent> {
        self.0.components.iter().cloned().map(Into::into).collect()
    }

    /// The weight of one unit in a parcel: `weightGrams`, or else that of a bundle's contents. Null if it is unknown.
    fn shipping_weight_grams(&self) -> Option<u32> {
        self.0.parcel_grams()
    }

    /// Its units on hand, committed, available and incoming (CATALOGUE_READ).
    async fn stock(&self, ctx: &Context<'_>) -> Option<Stock> {
        let scope = Scope::of_catalogue(ctx);
        let load = async {
            scope.caller.require(Permission::CatalogueRead)?;
            scope.loaders.stock(&scope.caller, self.0.id).await
        };
        or_null(ctx, load.await).flatten()
    }

    /// The changes of its stock on hand, newest first (CATALOGUE_READ).
    // Not batched, so each product costs a call.
    #[graphql(complexity = "cost(first, child_complexity).saturating_add(100)")]
    async fn stock_movements(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 20, desc = "Page size, 0 to 100.")] first: Option<i32>,
        #[graphql(desc = "Returns the items after this cursor.")] after: Option<String>,
    ) -> Option<Connection<StockMovement>> {
        let scope = Scope::of_catalogue(ctx);
        let load = async {
            scope.caller.require(Permission::CatalogueRead)?;
            let page = PageArguments::new(ctx, first, after)?;
            let found =
                scope.clients.products.stock_movements(&scope.caller, self.0.id, &page.query()).await.found()?;
            Ok(found.map_or_else(|| page.nothing(), |found| page.connection(found, StockMovement)))
        };
        or_null(ctx, load.await)
    }

    /// The manual changes of its available stock, newest first (CATALOGUE_READ). For the units on hand, use stockMovements.
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn stock_history(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 20, desc = "Page size, 0 to 100.")] first: Option<i32>,
        #[graphql(desc = "Returns the items after this cursor.")] after: Option<String>,
    ) -> Result<Option<Connection<StockEntry>>> {
        let scope = Scope::of_catalogue(ctx);
        let history = async {
            scope.caller.require(Permission::CatalogueRead)?;
            let page = PageArguments::new(ctx, first, after)?;
            scope.loaders.stock_history(&scope.caller, self.0.id, page).await
        };
        Ok(or_null(ctx, history.await))
    }
}

/// A category of the catalogue.
#[derive(Debug, Clone, SimpleObject)]
#[graphql(complex)]
pub struct Category(#[graphql(flatten)] Arc<products_client::Category>);

impl From<products_client::Category> for Category {
    fn from(category: products_client::Category) -> Self {
        Self(Arc::new(category))
    }
}

#[ComplexObject]
impl Category {
    /// The parent category; null at the top level.
    async fn parent(&self, ctx: &Context<'_>) -> Option<Category> {
        let scope = Scope::of_catalogue(ctx);
        or_null(ctx, scope.loaders.category(&scope.caller, self.0.parent_id?).await).flatten()
    }

    /// The category's own image, or else that of one of its products that can be bought.
    async fn cover_url(&self, ctx: &Context<'_>) -> Option<String> {
        if self.0.image_url.is_some() {
            return self.0.image_url.clone();
        }
        let scope = Scope::of_catalogue(ctx);
        or_null(ctx, scope.loaders.category_cover(&scope.caller, self.0.id).await).flatten()
    }

    /// The products in this category and its subcategories, in the category's order or else by name.
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn products(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 20, desc = "Page size, 0 to 100.")] first: Option<i32>,
        #[graphql(desc = "Returns the items after this cursor.")] after: Option<String>,
    ) -> Result<ProductConnection> {
        let scope = Scope::of_catalogue(ctx);
        let page = PageArguments::new(ctx, first, after).map_err(fault)?;
        let products = scope.loaders.products_of_category(&scope.caller, self.0.id, page);
        Ok(ProductConnection::new(products.await.map_err(fault)?, ListSource::Category(self.0.id)))
    }
}
