//! Shopify's collections and variant ids, which refer to imported products by their handles.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use catalogue_values::{limits, slug};
use database::Transaction;
use domain::{CategoryId, ProductGroupId};
use products::catalogue::model::entry::distinct;
use products::{Products, importing};
use products_client::{Category, CategorySort, CreateCategory, ProductsApi, UpdateCategory};
use serde_json::{Value, json};
use service::imports::{Effect, Outcome};
use service::{Error, validate};

use super::Run;
use super::model::{Collection, Variant, cut};
use super::repository::{self, ShopVariant};
use crate::model::baseline;
use crate::remembered::Decision;

const MAX_ORDERED: usize = 1000;
const MEMBERS_PER_TRANSACTION: usize = 200;
/// The parts of a category that are kept or imported separately.
const PARTS: [&str; 4] = ["name", "description", "image", "order"];

fn parts(category: &Category) -> [Value; 4] {
    let description = category.description_html.as_ref().or(category.description.as_ref());
    let order = category.sort.map(|sort| (sort, &category.product_order));
    [json!(category.name), json!(description), json!(category.image_url), json!(order)]
}

impl Run<'_> {
    pub(super) async fn save_collection(&mut self, collection: Collection) -> Result<Outcome, Error> {
        let Collection { handle, title, html, image, members } = collection;
        let (imports, path) = (self.imports, format!("/collections/{handle}"));
        let slug = if slug::is_valid(&handle) { handle.clone() } else { slug::from_name(&handle) };
        let db = imports.database.read().await?;
        let known = repository::category(&db, &path).await?;
        let mut old = self.categories.iter().find(|one| known.map_or(one.slug == slug, |id| one.id == id)).cloned();
        let (mut default_name, mut slug) = (None, Some(slug));
        match (known, &old) {
            (Some(_), None) => return Ok(Decision::Deleted.outcome()),
            (None, Some(namesake)) => default_name = repository::unclaimed_name(&db, namesake.id).await?,
            _ => {}
        }
        // Another collection, or the merchant's own category, has the slug.
        if known.is_none() && default_name.is_none() && old.take().is_some() {
            if slug.as_ref() == Some(&handle) {
                return Ok(Outcome::skipped("The category that was made in Prost at this address is kept."));
            }
            slug = None;
        }
        let found = repository::variants(&db, members.as_deref().unwrap_or_default()).await?;
        let last = repository::members(&db, old.as_ref().map_or_else(CategoryId::new, |old| old.id)).await?;
        drop(db);
        self.name_missing(
            "These products are not in the shop",
            members.iter().flatten().filter(|one| !found.contains_key(*one)),
        );
        let order = members.map(|all| distinct(all.iter().filter_map(|one| Some(found.get(one)?[0].group_id))));
        if order.as_ref().is_none_or(|order| order.len() > MAX_ORDERED) {
            self.notices.push(match order {
                None => "Shopify did not list all its products, so its members stay as they are.".to_owned(),
                Some(_) => format!("Only its first {MAX_ORDERED} products keep their order."),
            });
        }
        let (mut html, image_url) = self.localise(&html, image).await?;
        if html.chars().count() > 20_000 {
            self.notices.push("The description has over 20000 characters, and is left out.".to_owned());
            html.clear();
        }
        let wanted = Category {
            description_html: Some(html).filter(|html| !html.is_empty()),
            image_url,
            sort: order.as_ref().map(|_| CategorySort::Manual),
            product_order: order.iter().flatten().take(MAX_ORDERED).copied().collect(),
            ..Category::new(CategoryId::new(), self.free_name(&title, &handle, old.as_ref()))
        };
        let (is_new, name) = (old.is_none(), wanted.name.clone());
        let category = match old {
            Some(old) => old,
            None if self.writes() => {
                imports
                    .products
                    .create_category(&self.caller, CreateCategory { name, slug, ..Default::default() })
                    .await?
            }
            None => Category { slug: slug.unwrap_or_default(), ..Category::new(wanted.id, name) },
        };
        let id = category.id;
        if self.writes() {
            imports.database.write(move |tx| Box::pin(repository::store_collection(tx, path, id))).await?;
        }
        let mut is_changed = self.update_category(&handle, category, wanted, default_name).await?;
        if let Some(order) = order {
            let listed: HashSet<_> = order.into_iter().collect();
            let changes =
                Vec::from_iter(listed.symmetric_difference(&last).map(|group| (*group, listed.contains(group))));
            is_changed |= !changes.is_empty();
            let written = if self.writes() { changes.as_slice() } else { &[] };
            for changes in written.chunks(MEMBERS_PER_TRANSACTION) {
                let (products, changes) = (Arc::clone(&imports.products), changes.iter().copied().collect());
                let full =
                    imports.database.write(move |tx| Box::pin(change_members(tx, products, id, changes))).await?;
                self.name_missing("These variants have too many categories to join", full.iter());
            }
        }
        Ok(Outcome::new(if is_new {
            Effect::Created
        } else if is_changed {
            Effect::Changed
        } else {
            Effect::Unchanged
        }))
    }

    /// Categories beside each other need different names.
    fn free_name(&mut self, title: &str, handle: &str, own: Option<&Category>) -> String {
        let name = cut(if title.trim().is_empty() { handle } else { title }, limits::CATEGORY_NAME_CHARS);
        let is_sibling = |other: &&Category| {
            own.map_or(other.parent_id.is_none(), |own| own.id != other.id && own.parent_id == other.parent_id)
        };
        if self.categories.iter().filter(is_sibling).all(|other| other.name.to_lowercase() != name.to_lowercase()) {
            return name;
        }
        self.notices.push(format!("Another category is named \"{name}\", so this one has its handle in its name."));
        format!("{} ({})", cut(&name, 50), cut(handle, 47))
    }

    /// Saves the parts that the merchant has left alone. Returns whether any has changed.
    async fn update_category(
        &mut self,
        handle: &str,
        old: Category,
        new: Category,
        default_name: Option<String>,
    ) -> Result<bool, Error> {
        let (in_source, in_shop, mut decisions) = (parts(&new), parts(&old), [Decision::Unchanged; 4]);
        let keys = PARTS.map(|part| format!("collection {handle} {part}"));
        for index in 0..PARTS.len() - usize::from(new.sort.is_none()) {
            let is_default = in_shop[index].is_null() || (index == 0 && default_name.as_ref() == Some(&old.name));
            let current = (!is_default || self.remembered.contains_key(&keys[index])).then_some(&in_shop[index]);
            decisions[index] = self.decide(&keys[index], &in_source[index], current)?;
            if decisions[index] == Decision::Kept {
                self.notices.push(format!("The {} that was set in Prost is kept.", PARTS[index]));
            }
        }
        let saves: [bool; 4] =
            std::array::from_fn(|index| decisions[index].saves() && in_source[index] != in_shop[index]);
        let change = UpdateCategory {
            name: saves[0].then_some(new.name),
            description: (saves[1] && new.description_html.is_none()).then_some(None),
            description_html: saves[1].then_some(new.description_html),
            image_url: saves[2].then_some(new.image_url),
            sort: saves[3].then_some(new.sort),
            product_order: saves[3].then_some(new.product_order),
            ..UpdateCategory::default()
        };
        validate(&change)?;
        let saved = if self.writes() && saves.contains(&true) {
            self.imports.products.update_category(&self.caller, old.id, change).await?
        } else {
            products::catalogue::model::category::changed(&old, change)?
        };
        for (index, key) in keys.into_iter().enumerate().filter(|(index, _)| decisions[*index].is_remembered()) {
            self.remember(key, &in_source[index], &parts(&saved)[index]).await?;
        }
        self.categories.retain(|other| other.id != saved.id);
        self.categories.push(saved);
        Ok(saves.contains(&true))
    }

    pub(super) async fn save_variant_ids(&mut self, products: Vec<(String, Vec<Variant>)>) -> Result<Outcome, Error> {
        let db = self.imports.database.read().await?;
        let found =
            repository::variants(&db, &Vec::from_iter(products.iter().map(|(handle, _)| handle.clone()))).await?;
        let (mut ids, mut missing) = (HashMap::new(), Vec::new());
        for (handle, variants) in &products {
            for variant in variants {
                match found.get(handle).and_then(|shop| same_variant(variant, variants.len(), shop)) {
                    Some(same) => drop(ids.insert(variant.id.clone(), same.id)),
                    None => missing.push(format!("{handle} ({})", variant.options.join(", "))),
                }
            }
        }
        let known = repository::variant_ids(&db, &Vec::from_iter(ids.keys())).await?;
        drop(db);
        if ids.is_empty() {
            return Ok(Outcome::skipped("The shop has none of these products. Import them, and then fetch again."));
        }
        self.name_missing("Links cannot select these variants, which are not in the shop", missing.iter());
        let effect = if known == ids {
            Effect::Unchanged
        } else if known.is_empty() {
            Effect::Created
        } else {
            Effect::Changed
        };
        if self.writes() && effect != Effect::Unchanged {
            self.imports.database.write(move |tx| Box::pin(repository::store_variant_ids(tx, ids))).await?;
        }
        Ok(Outcome::new(effect))
    }

    fn name_missing<'a>(&mut self, subject: &str, names: impl Iterator<Item = &'a String>) {
        let names = Vec::from_iter(names.map(String::as_str));
        self.notices.extend(names.chunks(50).map(|names| format!("{subject}: {}.", names.join(", "))));
    }
}

/// Finds a variant by its option values, or else by a SKU that only one has, or as the only one on both sides.
fn same_variant<'a>(wanted: &Variant, count: usize, shop: &'a [ShopVariant]) -> Option<&'a ShopVariant> {
    let only = |fits: &dyn Fn(&ShopVariant) -> bool| {
        let mut found = shop.iter().filter(|one| fits(one));
        found.next().filter(|_| found.next().is_none())
    };
    let slugs = |values: &[String]| Vec::from_iter(values.iter().map(|value| slug::from_name(value)));
    only(&|one| one.options == wanted.options)
        .or_else(|| only(&|one| slugs(&one.options) == slugs(&wanted.options)))
        .or_else(|| only(&|one| one.sku == wanted.sku))
        .or_else(|| only(&|_| count == 1))
}

/// Adds the products that map to `true` to a category, and removes the others. Returns the SKUs that have no room.
async fn change_members(
    tx: &Transaction,
    products: Arc<Products>,
    id: CategoryId,
    changes: HashMap<ProductGroupId, bool>,
) -> Result<Vec<String>, Error> {
    let mut group_ids = Vec::from_iter(changes.keys().copied());
    importing::use_categories(tx, "category_id", &[id]).await?;
    let groups = importing::lock_groups(tx, &group_ids).await?;
    let (mut edited, mut fingerprints, mut full) = (Vec::new(), Vec::new(), Vec::new());
    for mut variant in importing::lock_variants(tx, &group_ids).await? {
        let (before, joins) = (baseline::fingerprint(&json!(variant.category_ids)), changes[&variant.group_id]);
        if joins == variant.category_ids.contains(&id) {
            continue;
        } else if joins && variant.category_ids.len() >= limits::CATEGORIES {
            group_ids.retain(|other| *other != variant.group_id);
            full.push(variant.sku);
            continue;
        }
        variant.category_ids.retain(|other| *other != id);
        variant.category_ids.extend(joins.then_some(id));
        variant.category_id = variant.category_ids.first().copied();
        fingerprints.push((variant.id, [before, baseline::fingerprint(&json!(variant.category_ids))]));
        edited.push(variant);
    }
    // The new versions keep an editor who loaded a product earlier from undoing the change.
    importing::update_groups(tx, &groups).await?;
    products.edit_variants(tx, &edited).await?;
    let (added, removed) = group_ids.into_iter().partition(|group| changes[group]);
    repository::store_members(tx, id, [added, removed], fingerprints).await?;
    Ok(full)
}
