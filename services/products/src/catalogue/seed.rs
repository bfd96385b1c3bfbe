//! Seeding of the demo catalogue: categories, products and images.

use std::collections::{HashMap, HashSet};

use database::{Transaction, outbox};
use domain::{CategoryId, CorrelationId, Currency, Money, ProductGroupId, ProductId};
use events::Draft;
use products_client::{CreateProduct, Product, ProductOption};
use service::Error;

use crate::Products;
use crate::cached::{CATALOGUE, CATEGORIES};
use crate::catalogue::demo_data::file::{DEMO, DemoGroup, DemoProduct, DemoVariant, IMAGES};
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
    let (cache, version) = (service.cached.backend.clone(), service.config.event_version);
    service
        .database
        .write(move |tx| {
            Box::pin(async move {
                tx.keep_until_end(cache.changing(vec![CATALOGUE, CATEGORIES]).await);
                rows::lock(tx).await?;
                let (missing, missing_groups) = missing(tx).await?;
                let categories = add_categories(tx, &missing, &missing_groups).await?;
                let products = add_products(tx, &missing, &missing_groups, version).await?;
                let pictures = add_images(tx).await?;
                Ok(SeedReport { categories, products, pictures })
            })
        })
        .await
}

async fn add_images(tx: &Transaction) -> Result<u64, Error> {
    let files: Vec<String> = IMAGES.files().map(|file| file.path().display().to_string()).collect();
    let known: HashSet<String> = rows::known_pictures(tx, &files).await?.into_iter().collect();
    let images = files.iter().zip(IMAGES.files()).filter(|(name, _)| !known.contains(*name));
    let missing: Vec<_> = images.map(|(name, file)| (name.as_str(), file.contents())).collect();
    if missing.is_empty() { Ok(0) } else { rows::insert_pictures(tx, &missing).await }
}

/// A group is added whole or not at all: it is left out if its slug or any of its SKUs is taken.
async fn missing(tx: &Transaction) -> Result<(Vec<&'static DemoProduct>, Vec<&'static DemoGroup>), Error> {
    let slugs: Vec<&str> = DEMO.groups.iter().map(|group| group.slug.as_str()).collect();
    let skus: HashSet<String> = rows::known_skus(tx, &Vec::from_iter(DEMO.skus())).await?.into_iter().collect();
    let slugs: HashSet<String> = rows::known_slugs(tx, &slugs).await?.into_iter().collect();
    let is_new =
        |group: &&DemoGroup| !slugs.contains(&group.slug) && !group.variants.iter().any(|one| skus.contains(&one.sku));
    let products = DEMO.products.iter().filter(|product| !skus.contains(&product.sku));
    Ok((products.collect(), DEMO.groups.iter().filter(is_new).collect()))
}

/// Adds only the categories that the missing products need. Otherwise a renamed or deleted one would come back.
async fn add_categories(tx: &Transaction, products: &[&DemoProduct], groups: &[&DemoGroup]) -> Result<u64, Error> {
    let used: HashSet<&String> =
        products.iter().map(|product| &product.category).chain(groups.iter().map(|group| &group.category)).collect();
    let needed = DEMO.categories.iter().filter(|category| used.contains(&category.name));
    let needed: Vec<_> = needed.map(|category| (category.name.as_str(), category.description.as_str())).collect();
    if needed.is_empty() { Ok(0) } else { rows::insert_categories(tx, &needed).await }
}

async fn add_products(
    tx: &Transaction,
    missing: &[&DemoProduct],
    missing_groups: &[&DemoGroup],
    version: EventVersion,
) -> Result<u64, Error> {
    if missing.is_empty() && missing_groups.is_empty() {
        return Ok(0);
    }
    let names: Vec<String> = DEMO.categories.iter().map(|category| category.name.to_lowercase()).collect();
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
        name: demo.name.clone(),
        slug: demo.slug.clone(),
        description_html: None,
        images: demo.images.iter().map(|file| image_url(file)).collect(),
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

fn new_product(product: &DemoProduct, categories: &HashMap<String, CategoryId>) -> Result<CreateProduct, Error> {
    let mut images = product.images.iter().map(|file| image_url(file));
    Ok(CreateProduct {
        description: Some(product.description.clone()),
        stock_quantity: product.stock,
        category_id: categories.get(&product.category.to_lowercase()).copied(),
        image_url: images.next(),
        images: images.collect(),
        tax_class: product.tax_class.clone(),
        weight_grams: Some(product.weight_grams),
        ..CreateProduct::new(&product.name, &product.sku, euros(&product.price)?)
    })
}

fn new_variant(
    group: &DemoGroup,
    variant: &DemoVariant,
    group_id: ProductGroupId,
    category_id: Option<CategoryId>,
) -> Result<Product, Error> {
    let options: Vec<ProductOption> =
        group.options.iter().zip(&variant.values).map(|(name, value)| ProductOption::new(name, value)).collect();
    let name = variant_name(&group.name, &options);
    Ok(Product {
        group_id,
        options,
        description: Some(group.description.clone()),
        stock_quantity: variant.stock,
        category_id,
        image_url: Some(image_url(&variant.image)),
        compare_at_price: variant.compare_at_price.as_deref().map(euros).transpose()?,
        net_content: variant.net_content,
        category_ids: category_id.into_iter().collect(),
        tax_class: variant.tax_class.clone(),
        weight_grams: Some(variant.weight_grams),
        brand: Some(group.brand.clone()),
        tags: group.tags.clone(),
        ..Product::new(ProductId::new(), name, &variant.sku, euros(&variant.price)?)
    })
}

fn euros(amount: &str) -> Result<Money, Error> {
    Money::parse(amount, Currency::EUR).map_err(Error::internal)
}

fn image_url(file: &str) -> String {
    format!("/images/{file}")
}
