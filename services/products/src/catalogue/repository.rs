//! SQL for the catalogue: functions on a connection, unqualified table names (`search_path` is the schema).
//!
//! Lookups by id write `num_nulls(deleted_at) = 1` for "not deleted". With `deleted_at IS NULL` and no statistics
//! yet, the planner expects the partial indexes to be almost empty, and scans one of them instead of the primary key.

pub mod batch;
pub mod categories;
pub mod groups;
pub mod headings;
pub mod metadata;
pub mod products;
pub mod seed;

use std::collections::BTreeMap;

use chrono::NaiveDate;
use database::Row;
use domain::{BundleComponent, CategoryId, Currency, Money, ProductId};
use json::Json;
use products_client::{NetContent, Product, StockPolicy};
use rust_decimal::Decimal;
use serde::Deserialize;
use service::Error;

use crate::catalogue::model::entry;

/// The columns that [`product`] reads.
macro_rules! product_columns {
    () => {
        "p.id, p.name, p.description, p.sku, p.price, p.currency, p.stock_quantity, p.category_id, p.image_url, \
         p.images, p.supplier_id, p.version, p.created_at, p.updated_at, p.group_id, p.options, p.is_draft, \
         p.compare_at_price, p.stock_policy, p.weight_grams, p.barcode, p.net_content, p.brand, p.tags, \
         p.other_category_ids, p.is_unlisted, p.tax_class, p.shipping_class, p.requires_shipping, p.metadata, p.rules, \
         p.tariff_code, p.origin_country, p.contents_weight, \
         CASE WHEN p.compare_at_price > p.price THEN lowest_prior_price(p.id, p.price, p.currency) END \
             AS lowest_prior_price, p.low_stock_threshold, CASE WHEN p.is_bundle THEN bundle_of(p.id) END AS bundle, \
         can_be_bought(p.id, p.is_bundle, p.stock_quantity, p.stock_policy, p.rules) AS in_stock, \
         CASE WHEN p.stock_policy = 'backorder' AND p.stock_quantity < least_quantity(p.rules) \
             THEN next_delivery(p.id, least_quantity(p.rules) - p.stock_quantity) END AS expected_on"
    };
}
pub(crate) use product_columns;

/// Whether the variant `p` is in stock.
pub(crate) const CAN_BE_BOUGHT: &str = "can_be_bought(p.id, p.is_bundle, p.stock_quantity, p.stock_policy, p.rules)";
/// The available stock of the variant `p`; null if it is not tracked.
pub(crate) const COUNTED_STOCK: &str = "counted_stock(p.id, p.is_bundle, p.stock_quantity, p.stock_policy)";

/// The result of the SQL function `bundle_of`.
#[derive(Deserialize)]
pub(crate) struct Bundle {
    pub(crate) components: Vec<BundleComponent>,
    pub(crate) stock: Option<i32>,
    pub(crate) limit: Option<i32>,
    expected_on: Option<NaiveDate>,
    /// Whether a component was deleted.
    pub(crate) is_broken: bool,
}

impl Bundle {
    pub(crate) fn of(row: &Row) -> Option<Bundle> {
        row.get::<_, Option<Json<Bundle>>>("bundle").map(|Json(bundle)| bundle)
    }

    /// The policy of the component that runs out first.
    pub(crate) fn policy(&self) -> StockPolicy {
        match self.stock {
            None => StockPolicy::Untracked,
            stock if stock == self.limit => StockPolicy::Tracked,
            Some(_) => StockPolicy::Backorder,
        }
    }
}

/// Reads a product from [`product_columns`].
pub(crate) fn product(row: &Row) -> Result<Product, Error> {
    let (available, stock_policy, expected_on, components) = match Bundle::of(row) {
        Some(bundle) => (bundle.stock.unwrap_or(0), bundle.policy(), bundle.expected_on, bundle.components),
        None => (row.get("stock_quantity"), stock_policy(row)?, row.get("expected_on"), Vec::new()),
    };
    let image_url: Option<String> = row.get("image_url");
    let other_categories: Vec<CategoryId> = row.get("other_category_ids");
    let category_ids = entry::distinct(row.get::<_, Option<_>>("category_id").into_iter().chain(other_categories));
    let price = price(row)?;
    // An older process may have changed the price or currency without knowing of these amounts.
    let amount = |column| Money::from_decimal(row.get::<_, Option<Decimal>>(column)?, price.currency()).ok();
    Ok(Product {
        id: row.get::<_, ProductId>("id"),
        name: row.get("name"),
        description: row.get("description"),
        sku: row.get("sku"),
        price,
        stock_quantity: available.max(0),
        in_stock: row.get("in_stock"),
        category_id: category_ids.first().copied(),
        images: entry::gallery(image_url.as_deref(), row.get("images")),
        image_url,
        supplier_id: row.get("supplier_id"),
        version: row.get("version"),
        created_at: row.get("created_at"),
        updated_at: row.get("updated_at"),
        group_id: row.get("group_id"),
        options: row.get::<_, Json<_>>("options").0,
        draft: row.get("is_draft"),
        unlisted: row.get("is_unlisted"),
        compare_at_price: amount("compare_at_price").filter(|compare_at| compare_at.minor() > price.minor()),
        lowest_prior_price: amount("lowest_prior_price"),
        stock_policy,
        backordered_quantity: (-available).max(0),
        weight_grams: row.get("weight_grams"),
        tax_class: row.get("tax_class"),
        shipping_class: row.get("shipping_class"),
        tariff_code: row.get("tariff_code"),
        origin_country: row.get("origin_country"),
        requires_shipping: row.get("requires_shipping"),
        barcode: row.get("barcode"),
        net_content: row.get::<_, Option<Json<NetContent>>>("net_content").map(|content| content.0),
        brand: row.get("brand"),
        tags: row.get("tags"),
        category_ids,
        metadata: row.get("metadata"),
        rules: row.get("rules"),
        base: None,
        price_tiers: Vec::new(),
        option_labels: BTreeMap::new(),
        field_texts: BTreeMap::new(),
        contents_weight: row
            .get::<_, Option<Json<_>>>("contents_weight")
            .filter(|_| !components.is_empty())
            .map(|it| it.0),
        components,
        expected_on,
        low_stock_threshold: row.get("low_stock_threshold"),
    })
}

pub(crate) fn stock_policy(row: &Row) -> Result<StockPolicy, Error> {
    let name = row.get("stock_policy");
    StockPolicy::from_name(name).ok_or_else(|| Error::internal(format!("unknown stock policy {name}")))
}

/// Reads `price` and `currency`. Fails if they are not a valid amount, which this service never writes.
pub(crate) fn price(row: &Row) -> Result<Money, Error> {
    let currency: Currency = row.get::<_, &str>("currency").parse().map_err(Error::internal)?;
    Money::from_decimal(row.get("price"), currency).map_err(Error::internal)
}
