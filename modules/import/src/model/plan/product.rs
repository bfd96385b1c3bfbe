//! Plans one product of a file.

use std::collections::HashSet;

use catalogue_files::{self as file, Field};
use catalogue_values::limits;
use domain::{CategoryId, ProductGroupId};
use products::catalogue::model::entry;
use products::catalogue::model::variants::{Group, variant_name};
use products_client::{MAX_VARIANTS, Product};

use super::Rules;
use super::row::{self, PlannedRow};
use crate::model::categories::Node;
use crate::model::changes::Changes;
use crate::model::matching::{self, Target};
use crate::model::snapshot::{Safety, ShopProduct, Snapshot};
use crate::model::{merge, related};

/// The result for one product.
#[derive(Debug, Default)]
pub struct PlannedProduct {
    /// The group, if it is new or changes.
    pub group: Option<Group>,
    /// The group's safety fields, if they change.
    pub safety: Option<Safety>,
    pub new_categories: Vec<Node>,
    /// One for each variant in the file; an error is the reason why the row is refused.
    pub rows: Vec<Result<PlannedRow, String>>,
    /// Variants without an accepted row whose shared fields change.
    pub siblings: Vec<Product>,
    /// Variants to delete, because the source has withdrawn them and their options conflict with those of the rows.
    pub replaced: Vec<Product>,
}

/// A product after the import: the context in which its rows are planned.
pub struct Context<'a> {
    pub product: &'a file::Product,
    pub shop: Option<&'a ShopProduct>,
    pub snapshot: &'a Snapshot,
    pub rules: &'a Rules,
    /// Its name and images are the product's, with or without options.
    pub group: Group,
    pub safety: Safety,
    category_ids: Option<Vec<CategoryId>>,
    new_categories: Vec<Node>,
    lost_related: Option<String>,
}

/// Errors: why all rows of the product are refused.
pub fn plan(
    product: &file::Product,
    target: Target<'_>,
    snapshot: &Snapshot,
    rules: &Rules,
) -> Result<PlannedProduct, String> {
    match target {
        Target::New => whole(Context::new(product, None, snapshot, rules)?),
        Target::Product(shop) => whole(Context::new(product, Some(shop), snapshot, rules)?),
        Target::Variant(shop, existing) => one_variant(&Context::new(product, Some(shop), snapshot, rules)?, existing),
    }
}

fn whole(context: Context<'_>) -> Result<PlannedProduct, String> {
    let Context { product, shop, .. } = context;
    let existing = shop.map_or(&[][..], |shop| &shop.variants);
    let matches = matching::variants(product, existing, context.snapshot, context.rules);
    let mut rows: Vec<_> =
        product.variants.iter().zip(&matches).map(|(row, old)| row::plan(&context, row, *old)).collect();
    let accepted: HashSet<_> = rows.iter().flatten().map(|row| row.variant.id).collect();
    if accepted.is_empty() {
        return Ok(PlannedProduct { rows, ..PlannedProduct::default() });
    }
    let is_replaced = |other: &&Product| {
        let names = |variant: &Product| Vec::from_iter(variant.options.iter().map(|option| option.name.clone()));
        let conflicts = |new: &Product| new.options == other.options || names(new) != names(other);
        context.snapshot.baselines.get(&other.id).is_some_and(|last| context.rules.offer.withdraws(last).is_some())
            && rows.iter().flatten().any(|row| conflicts(&row.variant))
    };
    let (replaced, others): (Vec<&Product>, Vec<&Product>) =
        existing.iter().filter(|other| !accepted.contains(&other.id)).partition(is_replaced);
    check_variants(rows.iter().flatten().map(|row| &row.variant).chain(others.iter().copied()))?;
    let mut siblings = Vec::new();
    for other in others {
        let changed = context.with_shared_fields(other.clone(), Some(other), &Field::Absent);
        if changed == *other {
            continue;
        }
        let is_outdated = |(row, old): &(&file::Variant, &Option<&Product>)| {
            old.is_some_and(|old| old.id == other.id) && row.version.is_some_and(|version| version != other.version)
        };
        if let Some((row, _)) = product.variants.iter().zip(&matches).find(is_outdated) {
            return Err(format!("The variant on line {} has changed since the export. Export again.", row.line));
        }
        siblings.push(changed);
    }
    if let Some(first) = rows.iter_mut().flatten().next() {
        first.notices.extend(
            context.doubtful_id().into_iter().chain(context.missing_upload()).chain(context.lost_related.clone()),
        );
    }
    let is_changed = |shop: &ShopProduct| {
        let has_options = rows.iter().flatten().any(|row| !row.variant.options.is_empty());
        let (old, new) = (&shop.group, &context.group);
        (&old.slug, &old.description_html) != (&new.slug, &new.description_html)
            || old.presentation != new.presentation
            || (has_options && (&old.name, &old.images) != (&new.name, &new.images))
    };
    // Writing the group raises its version, so that an editor who loaded it before the import gets a conflict.
    let mut updates = rows.iter().flatten().filter_map(|row| row.update.as_ref());
    let changes_safety = context.safety != shop.map(|shop| shop.safety.clone()).unwrap_or_default();
    let is_written = changes_safety
        || shop.is_none_or(is_changed)
        || !siblings.is_empty()
        || !replaced.is_empty()
        || updates.any(|update| update.changes_variant);
    let Context { mut group, safety, new_categories, .. } = context;
    group.images.truncate(limits::IMAGES);
    Ok(PlannedProduct {
        group: is_written.then_some(group),
        safety: changes_safety.then_some(safety),
        new_categories,
        rows,
        siblings,
        replaced: replaced.into_iter().cloned().collect(),
    })
}

/// Plans a row without its product's fields, and says so if the file has other values for them.
fn one_variant(full: &Context<'_>, existing: &Product) -> Result<PlannedProduct, String> {
    let bare = file::Product::default();
    let context = Context::new(&bare, full.shop, full.snapshot, full.rules)?;
    let mut ignored = full.with_shared_fields(existing.clone(), Some(existing), &Field::Absent);
    if full.product.name.as_ref() == Some(&existing.name) {
        ignored.name.clone_from(&existing.name);
    }
    let mut changes = Changes::default();
    changes.compare_variants(existing, &ignored, |_| String::new());
    changes.compare_presentation(&context.group.presentation, &full.group.presentation);
    changes.compare_safety(&context.safety, &full.safety);
    let fields: Vec<String> = changes.0.into_iter().map(|change| change.field).collect();
    let notice = format!(
        "Not changed: {}. This SKU is one variant of \"{}\", and the row has no handle or options.",
        fields.join(", "),
        context.group.name
    );
    let plan_row = |row| {
        let mut planned = row::plan(&context, row, Some(existing))?;
        planned.notices.extend((!fields.is_empty()).then(|| notice.clone()));
        Ok(planned)
    };
    Ok(PlannedProduct { rows: full.product.variants.iter().map(plan_row).collect(), ..PlannedProduct::default() })
}

/// Checks the variants that the product would have, including those that are not in the file.
fn check_variants<'a>(variants: impl Iterator<Item = &'a Product>) -> Result<(), String> {
    let variants: Vec<&Product> = variants.collect();
    if variants.len() > MAX_VARIANTS {
        return Err(format!("The product would have more than {MAX_VARIANTS} variants."));
    }
    let Some(first) = variants.first() else { return Ok(()) };
    let (mut options, mut skus) = (HashSet::new(), HashSet::new());
    for variant in &variants {
        let names = variant.options.iter().map(|option| &option.name);
        let problem = if !names.eq(first.options.iter().map(|option| &option.name)) {
            "has other option names than"
        } else if !options.insert(&variant.options) {
            "has the same option values as"
        } else if !skus.insert(&variant.sku) {
            "has the same SKU as"
        } else {
            continue;
        };
        return Err(format!(
            "The variant \"{}\" {problem} another variant of this product. Correct it in the file, or delete it from the shop.",
            variant.sku
        ));
    }
    Ok(())
}

impl<'a> Context<'a> {
    fn new(
        product: &'a file::Product,
        shop: Option<&'a ShopProduct>,
        snapshot: &'a Snapshot,
        rules: &'a Rules,
    ) -> Result<Context<'a>, String> {
        let name = product.name.as_deref().or(shop.map(ShopProduct::title));
        let name = name.ok_or("This SKU is not in the shop, and a new product needs a name.")?.to_owned();
        let reserved = rules.reserved_ids.get(&file::Product::reference_to(product.line));
        let new_id = || reserved.map_or_else(ProductGroupId::new, |id| *id);
        let id = shop.map_or_else(new_id, |shop| shop.group.id);
        let slug = product.handle.clone().or_else(|| shop.map(|shop| shop.group.slug.clone()));
        let mut description_html = shop.and_then(|shop| shop.group.description_html.clone());
        let old_text = shop.and_then(|shop| shop.variants.first()).and_then(|first| first.description.as_ref());
        // The product page would show the outdated HTML instead of a new text.
        description_html.take_if(|_| product.description.value().is_some_and(|text| Some(text) != old_text));
        merge::apply(&product.description_html, &mut description_html);
        let mut presentation = shop.map(|shop| shop.group.presentation.clone()).unwrap_or_default();
        let mut lost_related = None;
        if let Some(slugs) = product.related.as_ref().filter(|slugs| shop.is_none_or(|shop| shop.related != **slugs)) {
            (presentation.related_ids, lost_related) = related::resolve(slugs, |slug| {
                let existing = snapshot.related.get(slug).or_else(|| rules.referenced.get(slug)?.as_ref());
                existing.or(rules.reserved_ids.get(slug)).copied().filter(|other| *other != id)
            });
        }
        let group = Group {
            id,
            slug: slug.unwrap_or_else(|| free_slug(id, &name, snapshot, rules)),
            name,
            description_html,
            images: product.images.as_deref().or(shop.map(ShopProduct::gallery)).unwrap_or_default().to_vec(),
            presentation: merge::presentation(presentation, product),
            version: shop.map_or(1, |shop| shop.group.version),
        };
        let mut safety = shop.map(|shop| shop.safety.clone()).unwrap_or_default();
        merge::apply(&product.manufacturer, &mut safety.manufacturer);
        merge::apply(&product.safety_information, &mut safety.information);
        let (category_ids, new_categories) =
            product.categories.as_ref().map(|all| snapshot.categories.resolve(all)).unzip();
        Ok(Context {
            product,
            shop,
            snapshot,
            rules,
            group,
            safety,
            category_ids,
            lost_related,
            new_categories: new_categories.unwrap_or_default(),
        })
    }

    /// The variant with the product's fields, name and images. `old` is its state in the shop.
    pub fn with_shared_fields(&self, mut variant: Product, old: Option<&Product>, image: &Field<String>) -> Product {
        // Only Prost's own export names the collections.
        let is_member = |id: &&CategoryId| self.snapshot.memberships.contains(&(self.group.id, **id));
        let collections =
            variant.category_ids.iter().filter(is_member).filter(|_| self.rules.format != file::Format::Prost);
        let ids = self.category_ids.as_ref().map(|ids| Vec::from_iter(ids.iter().chain(collections).copied()));
        merge::shared_fields(&mut variant, self.product, ids.as_deref());
        let (old, Group { name, images, .. }) = (self.shop.zip(old), &self.group);
        // A name or gallery that was edited for one variant stays until the file changes its parts.
        if old.is_none_or(|(shop, old)| shop.title() != name || old.options != variant.options) {
            variant.name = variant_name(name, &variant.options);
        }
        let old_image = old.and_then(|(shop, old)| shop.own_image(old));
        let image = if image.is_absent() { old_image } else { image.value() };
        if old.is_none_or(|(shop, _)| shop.gallery() != images || image != old_image) {
            variant.image_url = image.or(images.first()).cloned();
            variant.images = entry::gallery(variant.image_url.as_deref(), images.clone());
        }
        variant
    }

    /// A category as a preview shows it.
    pub fn category_path(&self, id: CategoryId) -> String {
        match self.new_categories.iter().find(|node| node.id == id) {
            Some(Node { parent_id: Some(parent), name, .. }) => format!("{} > {name}", self.category_path(*parent)),
            Some(Node { parent_id: None, name, .. }) => name.clone(),
            None => self.snapshot.categories.path(id).join(" > "),
        }
    }

    /// An id alone does not tell a changed product from another shop's product that has the same id.
    fn doubtful_id(&self) -> Option<String> {
        let file::Source { id, sku } = self.product.source.as_ref()?;
        let (_, known) = self.snapshot.sources.get(id)?.first()?;
        let Some(shop) = self.shop else {
            let other = self.snapshot.products.get(known)?.title();
            return Some(format!(
                "\"{other}\" was imported with the ID {id} too, but is a different product, so this one is new."
            ));
        };
        let old = shop.title();
        (sku.is_none() && old != self.group.name && old != variant_name(&self.group.name, &[])).then(|| {
            format!(
                "\"{old}\" was imported with the ID {id}, so it is renamed. If this file is from another shop, give its \
                 products SKUs."
            )
        })
    }

    fn missing_upload(&self) -> Option<String> {
        let own = self.product.variants.iter().filter_map(|row| row.image.value());
        let missing =
            self.group.images.iter().chain(own).find(|image| self.snapshot.missing_uploads.contains(*image))?;
        Some(format!("The image {missing} is not stored in this shop. Upload it again in the product editor."))
    }
}

/// The slug of a name, with the end of the id if it is taken, as `create_product_group` does in SQL.
fn free_slug(id: ProductGroupId, name: &str, snapshot: &Snapshot, rules: &Rules) -> String {
    let slug = snapshot.derived_slugs.get(name).map_or("product", String::as_str);
    if snapshot.taken_slugs.contains(slug) || rules.handles.contains(slug) {
        format!("{slug}-{}", hex::encode(&id.uuid().as_bytes()[10..]))
    } else {
        slug.to_owned()
    }
}
