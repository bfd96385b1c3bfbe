//! GraphQL types for products and categories.

use std::sync::Arc;

use events::Money;
use futures_util::future::try_join_all;
use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::{fault, or_null};
use graphql::{Context, DateTime, Decimal, ID, Object, Result};
use products_client::{CategorySort, StockPolicy};
use service::Permission;

use crate::catalogue::category_rules::CategoryRules;
use crate::catalogue::details::{NetContent, PastPrice, PriceTier, ProductOption, QuantityRule, UnitPrice, label};
use crate::catalogue::fields::ProductField;
use crate::catalogue::groups::ProductGroup;
use crate::catalogue::list::{ListSource, ProductConnection};
use crate::catalogue::stock::StockChange;
use crate::checkout::net_prices;
use crate::integrations::metadata::{MetadataItem, items};
use crate::scope::Scope;

/// A product of the catalogue. Cheap to clone.
#[derive(Debug, Clone)]
pub struct Product(pub(crate) Arc<products_client::Product>);

impl From<products_client::Product> for Product {
    fn from(product: products_client::Product) -> Self {
        Self(Arc::new(product))
    }
}

/// One variant of a product: the thing that has a SKU, a price and stock, and goes into a cart.
#[Object]
impl Product {
    /// The product's id.
    fn id(&self) -> ID {
        self.0.id.to_string().into()
    }

    /// The name, including the values of its options.
    fn name(&self) -> &str {
        &self.0.name
    }

    /// The description as plain text; see also ProductGroup.descriptionHtml.
    fn description(&self) -> Option<&str> {
        self.0.description.as_deref()
    }

    /// Stock keeping unit, unique in the catalogue.
    fn sku(&self) -> &str {
        &self.0.sku
    }

    /// The price per unit, after the price lists of the caller's country, currency and customer group.
    fn price(&self) -> Money {
        self.0.price
    }

    /// The unit price without included tax; null unless the caller's customer group sees net prices.
    async fn net_price(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 1, desc = "The quantity that selects the price tier.")] quantity: i32,
    ) -> Option<Money> {
        or_null(ctx, net_prices::of(&Scope::of_catalogue(ctx), &self.0, quantity).await).flatten()
    }

    /// Lower unit prices for larger quantities, smallest quantity first.
    fn price_tiers(&self) -> Vec<PriceTier> {
        self.0.price_tiers.iter().map(|tier| PriceTier { min_quantity: tier.min_quantity, price: tier.price }).collect()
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

    /// Units in stock that are not reserved; never negative. It limits sales only if stockPolicy is TRACKED.
    fn stock_quantity(&self) -> i32 {
        self.0.stock_quantity
    }

    /// Whether at least one unit can be bought now.
    fn in_stock(&self) -> bool {
        self.0.in_stock
    }

    /// The main image: a path on this server, or an https URL.
    fn image_url(&self) -> Option<&str> {
        self.0.image_url.as_deref()
    }

    /// All images of the product, starting with imageUrl.
    fn images(&self) -> &[String] {
        &self.0.images
    }

    /// Increases with every change to the product except stock movements. Pass it to `updateProduct` as
    /// `expectedVersion`.
    fn version(&self) -> Result<i32> {
        Ok(i32::try_from(self.0.version)?)
    }

    /// The id of the group that it shares with its other variants.
    fn group_id(&self) -> ID {
        self.0.group_id.to_string().into()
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

    /// Whether the product is a draft. Shoppers cannot list, find or buy a draft.
    fn draft(&self) -> bool {
        self.0.draft
    }

    /// Whether the product sells only by its link, and is in no list, search, sitemap or feed.
    fn unlisted(&self) -> bool {
        self.0.unlisted
    }

    /// The quantities that a shopper can order; null if there is no rule.
    fn quantity_rule(&self) -> Option<QuantityRule> {
        self.0.rules.quantity.map(|rule| QuantityRule { min: rule.min, max: rule.max, step: rule.step })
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

    /// The struck-out price; always higher than the price.
    fn compare_at_price(&self) -> Option<Money> {
        self.0.compare_at_price
    }

    /// The lowest price of the 30 days before the current price began, which EU shops must show beside a reduction. Null
    /// without a compare-at price, or if the price has never changed.
    fn lowest_prior_price(&self) -> Option<Money> {
        self.0.lowest_prior_price
    }

    /// Its last 100 prices before the current one, newest first (CATALOGUE_READ).
    #[graphql(complexity = "1 + 20 * child_complexity")]
    async fn price_history(&self, ctx: &Context<'_>) -> Option<Vec<PastPrice>> {
        let scope = Scope::of_catalogue(ctx);
        let prices = or_null(ctx, scope.loaders.past_prices(&scope.caller, self.0.id).await)?;
        Some(prices.iter().map(|past| PastPrice { price: past.price, ended_at: past.ended_at }).collect())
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

    /// Whether stock limits its sales.
    fn stock_policy(&self) -> StockPolicy {
        self.0.stock_policy
    }

    /// Units sold beyond the stock.
    fn backordered_quantity(&self) -> i32 {
        self.0.backordered_quantity
    }

    /// Shipping weight in grams.
    fn weight_grams(&self) -> Option<i32> {
        self.0.weight_grams
    }

    /// Tax class, which selects the tax rate. Null is the standard class.
    fn tax_class(&self) -> Option<&str> {
        self.0.tax_class.as_deref()
    }

    /// Shipping class, for which shipping methods can have a price; null if the variant has none.
    fn shipping_class(&self) -> Option<&str> {
        self.0.shipping_class.as_deref()
    }

    /// Whether each unit is a gift card worth its price. Such a product has the tax class prost-gift-card.
    fn gift_card(&self) -> bool {
        self.0.tax_class.as_deref() == Some(events::GIFT_CARD_TAX_CLASS)
    }

    /// Whether the variant has files, which its buyers can download.
    fn download(&self) -> bool {
        self.0.rules.download
    }

    /// False for a product that is not shipped, such as a download.
    fn requires_shipping(&self) -> bool {
        self.0.requires_shipping
    }

    /// GTIN, ISBN or another barcode.
    fn barcode(&self) -> Option<&str> {
        self.0.barcode.as_deref()
    }

    /// Brand or vendor.
    fn brand(&self) -> Option<&str> {
        self.0.brand.as_deref()
    }

    /// Tags for search and filters.
    fn tags(&self) -> &[String] {
        &self.0.tags
    }

    /// The `tags` for display, in the same order, and in the request's language if they are translated.
    fn tag_labels(&self) -> Vec<String> {
        self.0.tags.iter().map(|tag| label(&self.0.option_labels, tag)).collect()
    }

    /// The visible custom fields that have a value in `metadata`, in the order of their definitions.
    fn fields(&self, ctx: &Context<'_>) -> Vec<ProductField> {
        ProductField::all(&Scope::of_catalogue(ctx), &self.0)
    }

    /// Public metadata, sorted by key.
    fn metadata(&self) -> Vec<MetadataItem> {
        items(&self.0.metadata)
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

    /// The product's manual stock adjustments, newest first (CATALOGUE_READ).
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn stock_history(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 20, desc = "Page size, 0 to 100.")] first: Option<i32>,
        #[graphql(desc = "Returns the items after this cursor.")] after: Option<String>,
    ) -> Result<Option<Connection<StockChange>>> {
        let scope = Scope::of_catalogue(ctx);
        let history = async {
            scope.caller.require(Permission::CatalogueRead)?;
            let page = PageArguments::new(ctx, first, after)?;
            scope.loaders.stock_history(&scope.caller, self.0.id, page).await
        };
        Ok(or_null(ctx, history.await))
    }

    /// When the product was created.
    fn created_at(&self) -> DateTime {
        self.0.created_at
    }

    /// When the product was last changed.
    fn updated_at(&self) -> DateTime {
        self.0.updated_at
    }
}

/// A category of the catalogue. Cheap to clone.
#[derive(Debug, Clone)]
pub struct Category(Arc<products_client::Category>);

impl From<products_client::Category> for Category {
    fn from(category: products_client::Category) -> Self {
        Self(Arc::new(category))
    }
}

/// A category of the catalogue.
#[Object]
impl Category {
    /// The category's id.
    fn id(&self) -> ID {
        self.0.id.to_string().into()
    }

    /// The id of the parent category; null at the top level.
    fn parent_id(&self) -> Option<ID> {
        self.0.parent_id.map(|id| id.to_string().into())
    }

    /// The parent category; null at the top level.
    async fn parent(&self, ctx: &Context<'_>) -> Option<Category> {
        let scope = Scope::of_catalogue(ctx);
        or_null(ctx, scope.loaders.category(&scope.caller, self.0.parent_id?).await).flatten()
    }

    /// The category's name, unique among its siblings, ignoring case.
    fn name(&self) -> &str {
        &self.0.name
    }

    /// A short description of the category.
    fn description(&self) -> Option<&str> {
        self.0.description.as_deref()
    }

    /// The description as sanitised HTML; null if there is only plain text.
    fn description_html(&self) -> Option<&str> {
        self.0.description_html.as_deref()
    }

    /// Unique name for URLs, as in /collections/SLUG. A rename does not change it.
    fn slug(&self) -> &str {
        &self.0.slug
    }

    /// The category's own image: a path on this server, or an https URL.
    fn image_url(&self) -> Option<&str> {
        self.0.image_url.as_deref()
    }

    /// The category's own image, or else that of one of its products that can be bought.
    async fn cover_url(&self, ctx: &Context<'_>) -> Option<String> {
        if self.0.image_url.is_some() {
            return self.0.image_url.clone();
        }
        let scope = Scope::of_catalogue(ctx);
        or_null(ctx, scope.loaders.category_cover(&scope.caller, self.0.id).await).flatten()
    }

    /// The order of the category's products in a list without a sort order or search text.
    fn sort(&self) -> Option<CategorySort> {
        self.0.sort
    }

    /// The ids of the product groups that come first if the sort is MANUAL.
    fn product_order(&self) -> Vec<ID> {
        self.0.product_order.iter().map(|id| id.to_string().into()).collect()
    }

    /// Products that match these rules are in the category, besides those assigned by hand.
    fn rules(&self) -> Option<CategoryRules> {
        let products_client::CategoryRules { tags, brands, on_sale } = self.0.rules.clone()?;
        Some(CategoryRules { tags, brands, on_sale })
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
