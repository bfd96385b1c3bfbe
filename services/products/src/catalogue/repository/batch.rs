//! Inserts and updates of products: any number in one statement.

use database::audit::Operator;
use database::{Row, Transaction};
use domain::{CategoryId, ProductGroupId, ProductId, PurchaseRules};
use json::Json;
use products_client::{NetContent, Product, ProductOption, StockPolicy};
use serde::Serialize;
use service::{Error, OnConstraint};
use uuid::Uuid;

use super::{product, product_columns};
use crate::catalogue::model::entry;
use crate::prices::audit;

database::statements! {
    /// New products. The rows travel as JSON, because `unnest` cannot carry array columns.
    INSERT = "INSERT INTO products
            (id, group_id, stock_quantity, name, sku, price, currency, description, category_id, other_category_ids,
             image_url, images, supplier_id, options, is_draft, compare_at_price, stock_policy, weight_grams, barcode,
             net_content, brand, tags, is_unlisted, tax_class, shipping_class, rules, requires_shipping,
             low_stock_threshold, tariff_code, origin_country, category_name)
        SELECT id, group_id, stock_quantity, name, sku, price, currency, description, category_id, other_category_ids,
             image_url, images, supplier_id, options, is_draft, compare_at_price, stock_policy, weight_grams, barcode,
             net_content, brand, tags, is_unlisted, tax_class, shipping_class, rules, requires_shipping,
             low_stock_threshold, tariff_code, origin_country, (SELECT c.name FROM categories c WHERE c.id = r.category_id)
        FROM jsonb_populate_recordset(NULL::products, $1) r";
    /// Changed products; stock is not touched.
    UPDATE = concat!("UPDATE products p
        SET (name, sku, price, currency, description, category_id, other_category_ids, image_url, images, supplier_id,
             options, is_draft, compare_at_price, stock_policy, weight_grams, barcode, net_content, brand, tags,
             is_unlisted, tax_class, shipping_class, rules, requires_shipping, low_stock_threshold, tariff_code,
             origin_country)
          = (r.name, r.sku, r.price, r.currency, r.description, r.category_id, r.other_category_ids, r.image_url,
             r.images, r.supplier_id, r.options, r.is_draft, r.compare_at_price,
             CASE WHEN p.is_bundle THEN p.stock_policy ELSE r.stock_policy END, r.weight_grams,
             r.barcode, r.net_content, r.brand, r.tags, r.is_unlisted, r.tax_class, r.shipping_class, r.rules,
             r.requires_shipping, r.low_stock_threshold, r.tariff_code, r.origin_country),
            category_name = (SELECT c.name FROM categories c WHERE c.id = r.category_id),
            version = p.version + 1, updated_at = now(), change_position = NULL
        FROM jsonb_populate_recordset(NULL::products, $1) r
        WHERE p.id = r.id AND p.id = ANY($2)
        RETURNING ", product_columns!());
}

/// A product under the names of its columns.
#[derive(Debug, Serialize)]
struct Columns<'a> {
    id: ProductId,
    group_id: ProductGroupId,
    stock_quantity: i32,
    name: &'a str,
    sku: &'a str,
    price: String,
    currency: &'static str,
    description: Option<&'a str>,
    category_id: Option<CategoryId>,
    other_category_ids: Vec<CategoryId>,
    image_url: Option<&'a str>,
    images: Vec<&'a str>,
    supplier_id: Option<Uuid>,
    options: &'a [ProductOption],
    is_draft: bool,
    is_unlisted: bool,
    compare_at_price: Option<String>,
    stock_policy: StockPolicy,
    low_stock_threshold: Option<i32>,
    weight_grams: Option<i32>,
    tax_class: Option<&'a str>,
    shipping_class: Option<&'a str>,
    tariff_code: Option<&'a str>,
    origin_country: Option<&'a str>,
    rules: Option<&'a PurchaseRules>,
    requires_shipping: bool,
    barcode: Option<&'a str>,
    net_content: Option<NetContent>,
    brand: Option<&'a str>,
    tags: &'a [String],
}

fn columns(product: &Product) -> Columns<'_> {
    Columns {
        id: product.id,
        group_id: product.group_id,
        stock_quantity: product.stock_quantity,
        name: &product.name,
        sku: &product.sku,
        price: product.price.amount(),
        currency: product.price.currency().code(),
        description: product.description.as_deref(),
        category_id: product.category_id,
        other_category_ids: entry::other_categories(product),
        image_url: product.image_url.as_deref(),
        images: entry::further_images(product.image_url.as_deref(), &product.images),
        supplier_id: product.supplier_id,
        options: &product.options,
        is_draft: product.draft,
        is_unlisted: product.unlisted,
        compare_at_price: product.compare_at_price.map(|price| price.amount()),
        stock_policy: product.stock_policy,
        low_stock_threshold: product.low_stock_threshold,
        weight_grams: product.weight_grams,
        tax_class: product.tax_class.as_deref(),
        shipping_class: product.shipping_class.as_deref(),
        tariff_code: product.tariff_code.as_deref(),
        origin_country: product.origin_country.as_deref(),
        rules: Some(&product.rules).filter(|rules| !rules.is_empty()),
        requires_shipping: product.requires_shipping,
        barcode: product.barcode.as_deref(),
        net_content: product.net_content,
        brand: product.brand.as_deref(),
        tags: &product.tags,
    }
}

/// Inserts products at version 1. Their groups must exist, and the caller records their opening stock.
///
/// Errors: 409 `sku_already_exists` or `variant_already_exists`.
pub async fn insert(tx: &Transaction, products: &[Product]) -> Result<(), Error> {
    products.iter().try_for_each(entry::check_surcharges)?;
    let rows = Json(products.iter().map(columns).collect::<Vec<_>>());
    conflicts(tx.query(INSERT, &[&rows]).await).map(drop)
}

/// Writes locked products, except their stock, and audits their changed prices. Returns them with their new versions in
/// no particular order.
///
/// Errors: as [`insert`], and 409 `insufficient_stock` if a product with backordered units becomes tracked.
pub async fn update(tx: &Transaction, operator: &Operator, products: &[Product]) -> Result<Vec<Product>, Error> {
    products.iter().try_for_each(entry::check_surcharges)?;
    audit::record_edits(tx, operator, products).await?;
    let rows = Json(products.iter().map(columns).collect::<Vec<_>>());
    let ids: Vec<ProductId> = products.iter().map(|product| product.id).collect();
    conflicts(tx.query(UPDATE, &[&rows, &ids]).await)?.iter().map(product).collect()
}

fn conflicts(rows: Result<Vec<Row>, database::Error>) -> Result<Vec<Row>, Error> {
    rows.on_constraint("products_sku_living", || Error::conflict("sku_already_exists", "another product has this SKU"))
        .on_constraint("products_variant_living", || {
            Error::conflict("variant_already_exists", "another variant of this product has the same option values")
        })
        .on_constraint("products_stock_not_negative", || {
            Error::conflict(
                "insufficient_stock",
                "units are on backorder; add stock for them before sales stop at zero",
            )
        })
}
