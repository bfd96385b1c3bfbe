//! Seeding of the demo catalogue: categories, products and images.

use std::collections::{HashMap, HashSet};

use database::{Transaction, outbox};
use demo_catalogue::{Content, DemoCategory, DemoGroup, DemoProduct, DemoVariant, View};
use domain::{CategoryId, CorrelationId, Currency, Money, ProductGroupId, ProductId};
use events::Draft;
use products_client::{ContentUnit, CreateProduct, NetContent, Product, ProductOption};
use service::Error;

use crate::Products;
use crate::cached::{CATALOGUE, CATEGORIES};
use crate::catalogue::model::entry::{self, EventVersion};
use crate::catalogue::model::presentation::Presentation;
use crate::catalogue::model::variants::{Group, variant_name};
use crate::catalogue::repository::{batch, groups, seed as rows};
use crate::presence::Presence;
use crate::stock::reservations::repository as reservations;

/// Counts of what a seed run added. All zero if nothing was missing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SeedReport {
    /// Categories.
    pub categories: u64,
    /// Products, counting each variant.
    pub products: u64,
    /// Images.
    pub pictures: u64,
}

/// Adds the missing parts of the demo catalogue in one transaction. Keeps admins' edits and deletions.
pub async fn seed(service: &Products) -> Result<SeedReport, Error> {
    let presence = Presence::join(&service.database).await?;
    let seeded = add_missing(service).await;
    presence.leave().await?;
    seeded
}

async fn add_missing(service: &Products) -> Result<SeedReport, Error> {
    let pictures = missing_pictures(service).await?;
    let (cache, version) = (service.cached.backend.clone(), service.config.event_version);
    service
        .database
        .write(move |tx| {
            Box::pin(async move {
                tx.keep_until_end(cache.changing(vec![CATALOGUE, CATEGORIES]).await);
                rows::lock(tx).await?;
                let missing = missing_products(tx).await?;
                let missing_groups = missing_groups(tx).await?;
                let categories = add_categories(tx, &missing, &missing_groups).await?;
                let products = add_products(tx, &missing, &missing_groups, version).await?;
                let pictures = if pictures.is_empty() { 0 } else { rows::insert_pictures(tx, &pictures).await? };
                Ok(SeedReport { categories, products, pictures })
            })
        })
        .await
}

/// Renders the missing images, as (file name, SVG).
async fn missing_pictures(service: &Products) -> Result<Vec<(String, String)>, Error> {
    let wanted = demo_catalogue::pictures();
    let files: Vec<String> = wanted.iter().map(|(product, view)| product.file_name(*view)).collect();
    let db = service.database.read().await?;
    let known: HashSet<String> = rows::known_pictures(&db, &files).await?.into_iter().collect();
    drop(db);
    let draw = move || {
        let missing = files.into_iter().zip(wanted).filter(|(file, _)| !known.contains(file));
        missing.map(|(file, (product, view))| (file, product.view(view))).collect()
    };
    erased::spawn_blocking(draw).await.map_err(Error::internal)
}

async fn missing_products(tx: &Transaction) -> Result<Vec<DemoProduct>, Error> {
    let mut demo = mixed(demo_catalogue::products());
    let skus: Vec<&str> = demo.iter().map(|product| product.sku).collect();
    let known: HashSet<String> = rows::known_skus(tx, &skus).await?.into_iter().collect();
    demo.retain(|product| !known.contains(product.sku));
    Ok(demo)
}

/// A group is added whole or not at all: it is left out if its slug or any of its SKUs is taken.
async fn missing_groups(tx: &Transaction) -> Result<Vec<DemoGroup>, Error> {
    let mut demo = demo_catalogue::groups().to_vec();
    let skus: Vec<&str> = demo.iter().flat_map(|group| group.variants).map(|variant| variant.sku).collect();
    let slugs: Vec<&str> = demo.iter().map(|group| group.slug).collect();
    let skus: HashSet<String> = rows::known_skus(tx, &skus).await?.into_iter().collect();
    let slugs: HashSet<String> = rows::known_slugs(tx, &slugs).await?.into_iter().collect();
    demo.retain(|group| !slugs.contains(group.slug) && !group.variants.iter().any(|one| skus.contains(one.sku)));
    Ok(demo)
}

/// Adds only the categories that the missing products need. Otherwise a renamed or deleted one would come back.
async fn add_categories(tx: &Transaction, products: &[DemoProduct], groups: &[DemoGroup]) -> Result<u64, Error> {
    let used: HashSet<&str> =
        products.iter().map(|product| product.category).chain(groups.iter().map(|group| group.category)).collect();
    let is_needed = |category: &&DemoCategory| used.contains(category.name);
    let needed = demo_catalogue::categories().iter().filter(is_needed);
    let needed: Vec<_> = needed.map(|category| (category.name, category.description)).collect();
    if needed.is_empty() { Ok(0) } else { rows::insert_categories(tx, &needed).await }
}

async fn add_products(
    tx: &Transaction,
    missing: &[DemoProduct],
    missing_groups: &[DemoGroup],
    version: EventVersion,
) -> Result<u64, Error> {
    if missing.is_empty() && missing_groups.is_empty() {
        return Ok(0);
    }
    let names: Vec<String> = demo_catalogue::categories().iter().map(|category| category.name.to_lowercase()).collect();
    let categories: HashMap<String, CategoryId> = rows::category_ids(tx, &names).await?.into_iter().collect();
    let new = missing.iter().map(|product| new_product(product, &categories)).collect::<Result<Vec<_>, _>>()?;
    // Products with variants come right after the newest product of each category, so the first page shows both kinds.
    let (older, newest) = new.split_at(new.len().saturating_sub(names.len()));
    let mut products = rows::insert_products(tx, older).await?;
    for group in missing_groups {
        products.extend(add_group(tx, group, categories.get(&group.category.to_lowercase()).copied()).await?);
    }
    products.extend(rows::insert_products(tx, newest).await?);
    let correlation_id = CorrelationId::new();
    let created: Vec<Draft> =
        products.iter().map(|product| entry::created_event(product, version, correlation_id)).collect();
    outbox::record(tx, &created).await?;
    Ok(created.len() as u64)
}

/// Adds a product group and returns its variants.
async fn add_group(tx: &Transaction, demo: &DemoGroup, category: Option<CategoryId>) -> Result<Vec<Product>, Error> {
    let group = Group {
        id: ProductGroupId::new(),
        name: demo.name.to_owned(),
        slug: demo.slug.to_owned(),
        description_html: None,
        images: demo.gallery().iter().map(|(package, view)| image_url(package, *view)).collect(),
        presentation: Presentation::default(),
        version: 1,
    };
    let variants = demo.variants.iter().map(|variant| new_variant(demo, variant, group.id, category));
    let variants = variants.collect::<Result<Vec<_>, _>>()?;
    groups::insert(tx, &[group]).await?;
    batch::insert(tx, &variants).await?;
    for variant in variants.iter().filter(|variant| variant.stock_quantity > 0) {
        reservations::open(tx, variant.id, variant.stock_quantity, "initial stock", "seed").await?;
    }
    Ok(variants)
}

/// Interleaves the categories, so that the newest products include some of each.
fn mixed(products: Vec<DemoProduct>) -> Vec<DemoProduct> {
    let mut seen: HashMap<&str, u32> = HashMap::new();
    let mut ranked: Vec<(u32, DemoProduct)> = Vec::with_capacity(products.len());
    for product in products {
        let rank = seen.entry(product.category).or_default();
        ranked.push((*rank, product));
        *rank += 1;
    }
    ranked.sort_by_key(|(rank, _)| std::cmp::Reverse(*rank));
    ranked.into_iter().map(|(_, product)| product).collect()
}

fn new_product(product: &DemoProduct, categories: &HashMap<String, CategoryId>) -> Result<CreateProduct, Error> {
    Ok(CreateProduct {
        description: Some(product.description.to_owned()),
        stock_quantity: i32::try_from(product.stock).map_err(Error::internal)?,
        category_id: categories.get(&product.category.to_lowercase()).copied(),
        image_url: Some(image_url(product, View::Front)),
        images: vec![image_url(product, View::Detail), image_url(product, View::Served)],
        tax_class: product.tax_class().map(str::to_owned),
        weight_grams: Some(product.weight_grams()),
        ..CreateProduct::new(product.name, product.sku, euros(product.price)?)
    })
}

fn new_variant(
    group: &DemoGroup,
    variant: &DemoVariant,
    group_id: ProductGroupId,
    category_id: Option<CategoryId>,
) -> Result<Product, Error> {
    let options: Vec<ProductOption> =
        group.options.iter().zip(variant.values).map(|(name, value)| ProductOption::new(*name, *value)).collect();
    let name = variant_name(group.name, &options);
    Ok(Product {
        group_id,
        options,
        description: Some(group.description.to_owned()),
        stock_quantity: i32::try_from(variant.stock).map_err(Error::internal)?,
        category_id,
        image_url: Some(image_url(&variant.package, View::Front)),
        compare_at_price: variant.compare_at_price.map(euros).transpose()?,
        net_content: variant.content.map(|content| match content {
            Content::Grams(amount) => NetContent { amount: amount.into(), unit: ContentUnit::G },
            Content::Millilitres(amount) => NetContent { amount: amount.into(), unit: ContentUnit::Ml },
        }),
        category_ids: category_id.into_iter().collect(),
        tax_class: variant.package.tax_class().map(str::to_owned),
        weight_grams: Some(variant.package.weight_grams()),
        brand: Some(group.brand.to_owned()),
        tags: group.tags.iter().map(|tag| (*tag).to_owned()).collect(),
        ..Product::new(ProductId::new(), name, variant.sku, euros(variant.price)?)
    })
}

fn euros(amount: &str) -> Result<Money, Error> {
    Money::parse(amount, Currency::EUR).map_err(Error::internal)
}

fn image_url(product: &DemoProduct, view: View) -> String {
    format!("/images/{}", product.file_name(view))
}
